//! Tests that issuing writes log, certificates and cases in one commit, on every supported database.

use std::future::ready;

use futures::FutureExt as _;
use time::Duration;
use tongguan_certificate::record::{Decision, Outcome, PackRef, StatusRef, Vehicle};
use tongguan_certificate::{
    Algorithm, Certificate, Checkpoint, Digest, FileKey, HexBytes, NoteKey, NoteKeyKind, Record,
    Signer as _, Tree,
};
use tongguan_storage::Database;
use tongguan_testkit::{noon, on_every_database};
use uuid::Uuid;

use super::issued_certificate;
use crate::cases::store::case::{AuditEntry, TrackedCase};
use crate::cases::store::claim::CaseClaim;
use crate::cases::store::tests::{
    VIN, change_case, change_context, claim_due_cases, no_idempotency_key, read_case, sample_case,
    submit_change, tenant,
};
use crate::cases::store::work::WorkQueue;
use crate::cases::store::{AuditEvent, CaseStore};
use crate::certificates::error::IssuerError;
use crate::certificates::store::issue::{LogSigningContext, PendingCertificate};
use crate::certificates::store::log::LogStore;
use crate::certificates::store::{CertificateStore, IssuedCertificate, SignedCertificate};
use crate::domain::cases::{Case, Event};
use crate::domain::certificates::certificate::CertificateState;
use crate::error::Error;

on_every_database! { crate::migrations();
    status_indexes_are_allocated_once,
    concurrent_issuers_log_without_gaps_and_with_valid_proofs,
    issuing_skips_cases_changed_or_reclaimed_since_they_were_read,
    failure_to_sign_the_checkpoint_rolls_the_issue_back,
}

pub(super) const VINS: [&str; 3] = [VIN, "LSVWY4180KN246095", "LSVWY4180KN246096"];

/// Signs certificates and their log.
pub(super) struct TestIssuer {
    key: FileKey,
    log_key: FileKey,
    log: NoteKey,
}

impl TestIssuer {
    pub(super) fn new() -> Self {
        let log_key = FileKey::generate(Algorithm::Ed25519).unwrap();
        let log = NoteKey::new("test/log", NoteKeyKind::Log, log_key.public_key().clone());
        Self {
            key: FileKey::generate(Algorithm::Es256).unwrap(),
            log_key,
            log: log.unwrap(),
        }
    }

    fn signing_context(&self, tree: Tree) -> LogSigningContext<'_> {
        let sign = |tree: &Tree| {
            let checkpoint = Checkpoint::from_tree(self.log.name(), tree);
            let signed = checkpoint.sign(&self.log, &self.log_key);
            ready(signed.map_err(Error::from)).boxed()
        };
        LogSigningContext {
            tree,
            sign: Box::new(sign),
        }
    }

    /// Signs a certificate whose id ends in `number`.
    pub(super) fn sign_certificate(&self, number: u32, case: &Case) -> SignedCertificate {
        let pack = |name: &str| PackRef {
            name: name.to_owned(),
            digest: Digest::of(name.as_bytes()),
        };
        let record = Record {
            id: numbered_id(number),
            issuer: "test".to_owned(),
            key_id: self.key.key_id().clone(),
            issued_at: noon().into(),
            expires_at: (noon() + Duration::DAY).into(),
            simulated: true,
            vehicle: Vehicle {
                vin: case.vin,
                vin_salt: HexBytes([7; 16]),
                make: "大众".to_owned(),
                model: "途安".to_owned(),
                colour: "white 白".to_owned(),
                model_year: None,
                first_registration: "2019-03".parse().unwrap(),
                engine_tail: None,
                battery_tail: None,
                photograph: None,
            },
            destination: case.destination,
            decision: Decision {
                outcome: Outcome::Permitted,
                china_pack: pack("CN-EXPORT@1"),
                market_pack: pack("KZ@1"),
                engine_version: "1".to_owned(),
                ship_by: None,
            },
            exporter: case.exporter.code.clone(),
            licence_number: None,
            compared: [].into(),
            evidence: [].into(),
            status: StatusRef {
                list: "test/status/0".to_owned(),
                index: number,
            },
        };
        let held = IssuedCertificate {
            id: record.id,
            case: case.id,
            status_index: number,
            ..issued_certificate()
        };
        let certificate = record.sign(&self.key).unwrap();
        SignedCertificate {
            issued: held,
            certificate,
            leaf: None,
        }
    }

    fn pending_certificate(
        &self,
        number: u32,
        (claim, loaded): (CaseClaim, TrackedCase),
    ) -> PendingCertificate {
        PendingCertificate {
            signed: self.sign_certificate(number, &loaded.case),
            line: AuditEntry::new(&loaded.case, AuditEvent::new("CERTIFIED")),
            claim,
            tracked: loaded,
            is_isolated: false,
        }
    }
}

pub(super) fn numbered_id(number: u32) -> Uuid {
    Uuid::from_u64_pair(0x0198_0000_0000_7000, 1 << 63 | u64::from(number))
}

/// Three filed cases in the order of their ids, claimed and read.
async fn claim_three_cases(store: &CaseStore) -> Vec<(CaseClaim, TrackedCase)> {
    let queue = WorkQueue::new(store);
    for (id, vin) in (1..).zip(VINS) {
        let opened = store
            .open_case(
                &no_idempotency_key(),
                &change_context(),
                &sample_case(id, vin),
            )
            .await
            .unwrap();
        change_case(store, opened.id, &submit_change).await.unwrap();
    }
    let claims = claim_due_cases(store, "one", noon()).await;
    let mut loaded = queue.load_claimed_cases(claims).await.unwrap();
    loaded.sort_by_key(|(claim, _)| claim.id);
    loaded
}

async fn find_issued(store: &CaseStore, number: u32) -> Option<IssuedCertificate> {
    let certificate_store = CertificateStore::new(store);
    certificate_store
        .find_certificate(&tenant(), numbered_id(number))
        .await
        .unwrap()
}

async fn status_indexes_are_allocated_once(db: Database) {
    let store = CaseStore::new(db);
    let certificate_store = CertificateStore::new(&store);
    let log_store = LogStore::new(store.db.clone());
    assert_eq!(
        certificate_store.allocate_status_indexes(2).await.unwrap(),
        0
    );
    assert_eq!(
        certificate_store.allocate_status_indexes(1).await.unwrap(),
        2
    );
    assert_eq!(log_store.last_status_index().await.unwrap(), Some(2));
}

async fn concurrent_issuers_log_without_gaps_and_with_valid_proofs(db: Database) {
    let store = CaseStore::new(db);
    let certificate_store = CertificateStore::new(&store);
    let log_store = LogStore::new(store.db.clone());
    let issuer = TestIssuer::new();
    let mut cases = claim_three_cases(&store).await;
    let last = cases.pop().unwrap();
    let mut first: Vec<_> = (1..)
        .zip(cases)
        .map(|(number, case)| issuer.pending_certificate(number, case))
        .collect();
    // The second issuer looked at the log before the first one appended to it.
    let contexts = [Tree::new(), Tree::new()].map(|tree| issuer.signing_context(tree));
    let mut second = [issuer.pending_certificate(3, last)];

    let issued = certificate_store
        .issue_certificates(&change_context(), &mut first, &contexts[0])
        .await
        .unwrap();
    assert_eq!(issued.certified.len(), 2);
    certificate_store
        .issue_certificates(&change_context(), &mut second, &contexts[1])
        .await
        .unwrap();

    let mut tree = Tree::new();
    let mut note = String::new();
    let leaves = log_store.list_leaf_hashes(0, 10).await.unwrap();
    for leaf in &leaves[..2] {
        tree.append(crate::certificates::store::log::parse_leaf_hash(leaf.clone()).unwrap());
    }
    for number in 1..=3 {
        if number == 3 {
            tree.append(
                crate::certificates::store::log::parse_leaf_hash(leaves[2].clone()).unwrap(),
            );
        }
        let held = find_issued(&store, number).await.unwrap();
        assert_eq!(held.log_index, u64::from(number) - 1);
        let certificate = Certificate::from_cose(&held.cose).unwrap();
        assert_eq!(tree.leaf(held.log_index), Some(&certificate.leaf_hash()));
        let checkpoint = Checkpoint::from_tree(issuer.log.name(), &tree);
        let signed = checkpoint.sign(&issuer.log, &issuer.log_key).unwrap();
        let proof = signed.prove(&tree, held.log_index).unwrap();
        assert_eq!(certificate.proof(), Some(&proof));
        signed.note().clone_into(&mut note);
    }

    assert_eq!(leaves.len(), 3);
    // The first checkpoint of a size is kept.
    log_store.store_checkpoint(3, "second").await.unwrap();
    assert_eq!(log_store.last_checkpoint().await.unwrap(), Some(note));
    let entries: Vec<_> = log_store
        .list_log_entries(0, 2)
        .await
        .unwrap()
        .into_iter()
        .map(|row| row.entry)
        .collect();
    let logged = [&first[0], &first[1]].map(|one| one.signed.certificate.log_entry());
    assert_eq!(entries, logged);
}

async fn issuing_skips_cases_changed_or_reclaimed_since_they_were_read(db: Database) {
    let store = CaseStore::new(db);
    let queue = WorkQueue::new(&store);
    let certificate_store = CertificateStore::new(&store);
    let log_store = LogStore::new(store.db.clone());
    let issuer = TestIssuer::new();
    let cases = claim_three_cases(&store).await;
    let ids: Vec<Uuid> = cases.iter().map(|(claim, _)| claim.id).collect();
    // One case is withdrawn meanwhile, and another worker claims another case after its release.
    let withdraw = |case: &mut Case| {
        case.apply_event(Event::Withdraw)?;
        Ok(AuditEvent::new("WITHDRAWN"))
    };
    change_case(&store, ids[0], &withdraw).await.unwrap();
    queue.release_claim(&cases[2].0).await.unwrap();
    let rival = claim_due_cases(&store, "two", noon()).await;
    assert_eq!(rival.len(), 1);
    assert_eq!(rival[0].id, ids[2]);

    let mut batch: Vec<_> = (1..)
        .zip(cases)
        .map(|(number, case)| issuer.pending_certificate(number, case))
        .collect();
    let log = issuer.signing_context(Tree::new());
    let issued = certificate_store
        .issue_certificates(&change_context(), &mut batch, &log)
        .await
        .unwrap();
    assert_eq!(issued.certified.into_iter().collect::<Vec<_>>(), ids[1..2]);

    let mut versions = Vec::new();
    for id in &ids {
        versions.push(read_case(&store, *id).await.version);
    }
    assert_eq!(versions, [3, 3, 2]);
    assert_eq!(log_store.list_leaf_hashes(0, 10).await.unwrap().len(), 1);
    assert!(find_issued(&store, 1).await.is_none() && find_issued(&store, 3).await.is_none());
    assert_eq!(
        find_issued(&store, 2).await.unwrap().state,
        CertificateState::Live
    );
    // The issue also released the claim.
    let again = certificate_store
        .issue_certificates(&change_context(), &mut batch, &log)
        .await
        .unwrap();
    assert!(again.certified.is_empty());
}

async fn failure_to_sign_the_checkpoint_rolls_the_issue_back(db: Database) {
    let store = CaseStore::new(db);
    let certificate_store = CertificateStore::new(&store);
    let log_store = LogStore::new(store.db.clone());
    let issuer = TestIssuer::new();
    let case = claim_three_cases(&store).await.swap_remove(0);
    let mut batch = [issuer.pending_certificate(1, case)];
    let barred = LogSigningContext {
        tree: Tree::new(),
        sign: Box::new(|_| {
            ready(Err(IssuerError::Barred {
                why: "a fork".into(),
            }
            .into()))
            .boxed()
        }),
    };

    let refused = certificate_store
        .issue_certificates(&change_context(), &mut batch, &barred)
        .await;
    assert!(matches!(
        refused.as_ref().err().and_then(Error::downcast_ref),
        Some(IssuerError::Barred { .. })
    ));
    assert!(log_store.list_leaf_hashes(0, 10).await.unwrap().is_empty());
    assert!(find_issued(&store, 1).await.is_none());

    let log = issuer.signing_context(Tree::new());
    let issued = certificate_store
        .issue_certificates(&change_context(), &mut batch, &log)
        .await
        .unwrap();
    assert_eq!(issued.certified.len(), 1);
    assert_eq!(find_issued(&store, 1).await.unwrap().log_index, 0);
}
