//! Trust after incidents at the issuer: keys change, backups are restored, and the tables are checked.

use std::path::PathBuf;

use tongguan_api::clearance::v1 as pb;
use tongguan_certificate::{
    Algorithm, Certificate, FileKey, HexBytes, Live, PublicKey, Reason, Signer as _, StatusList,
    TrustBundle, VerifyOptions, verify,
};
use tongguan_clearance::fsck::{RecordKind, fsck};
use tongguan_clearance::restored::{continue_with_new_log_key, resume_issuing, suspend_issuing};
use tongguan_clearance::{Config, Error, IssuerError};
use tongguan_storage::{Database, execute};
use tongguan_testkit::{noon, on_every_database};
use tongguan_vocabulary::{ClockOffset, Ids};
use uuid::Uuid;

use crate::test_env::{EXPORTER, OFFICER, TestEnv, date};

on_every_database! { tongguan_clearance::migrations();
    fsck_finds_every_injected_fault_and_no_others,
    status_list_fault_names_its_index_and_certificate,
    key_rotation_announces_the_new_key_and_keeps_old_certificates_valid,
    restored_installation_does_not_reuse_indexes_of_lost_certificates,
    a_restored_copy_issues_nothing_until_its_original_is_stopped,
    sandbox_clock_does_not_affect_shared_signatures,
    startup_rejects_settings_that_would_invalidate_old_certificates,
}

/// A folder for one test, removed at the end.
pub(crate) struct TempFolder(pub(crate) PathBuf);

impl TempFolder {
    pub(crate) fn new() -> Self {
        let folder = std::env::temp_dir().join(format!("tongguan-trust-{}", Ids::random().next()));
        std::fs::create_dir_all(&folder).unwrap();
        Self(folder)
    }

    pub(crate) fn config(&self) -> Config {
        Config {
            keys: self.0.display().to_string(),
            ..TestEnv::config()
        }
    }
}

impl Drop for TempFolder {
    fn drop(&mut self) {
        let _ = std::fs::remove_dir_all(&self.0);
    }
}

pub(crate) async fn start_service(db: &Database, config: Config) -> TestEnv {
    TestEnv::try_with_config(db.clone(), config).await.unwrap()
}

/// Returns the reason why the service does not start.
pub(crate) async fn startup_error(db: &Database, config: Config) -> String {
    let error = TestEnv::try_with_config(db.clone(), config)
        .await
        .err()
        .unwrap();
    match std::error::Error::source(&error) {
        Some(source) => format!("{error}: {source}"),
        None => error.to_string(),
    }
}

/// Amends a certificate; returns the new one.
pub(crate) async fn amend_certificate(env: &TestEnv, id: &str, day: u32) -> pb::Certificate {
    let amend = pb::AmendCertificateRequest {
        request_id: format!("amend-{day}"),
        certificate_id: id.to_owned(),
        reason: "the ship leaves earlier".into(),
        valid_until: Some(date(2026, 4, day as i32)),
    };
    let amended = env.client.clone();
    let amended = { amended }
        .amend_certificate(env.request_as(OFFICER, amend))
        .await;
    amended.unwrap().into_inner()
}

async fn fsck_finds_every_injected_fault_and_no_others(db: Database) {
    let folder = TempFolder::new();
    let env = start_service(&db, folder.config()).await;
    let (_, id) = env.certified_case().await;
    let second = amend_certificate(&env, &id, 30).await;
    let third = amend_certificate(&env, &second.certificate_id, 20).await;
    env.stop().await;
    // A certificate that was discarded before it was issued is no fault.
    let given_up = "insert into certificates (tenant_id, id, case_id, state, live, version, body, to_be_signed, signature, cose, \
                    status_index, created_at, updated_at) select tenant_id, $1, case_id, 'DISCARDED', live, version, body, \
                    to_be_signed, signature, null, 3, created_at, updated_at from certificates where status_index = 0";
    let drawn = "update counters set next = next + 1 where name = 'status_index'";
    execute!(&db, |pool| sqlx::query(given_up)
        .bind(Ids::random().next())
        .execute(pool))
    .unwrap();
    execute!(&db, |pool| sqlx::query(drawn).execute(pool)).unwrap();
    let clean = fsck(&folder.config(), db.clone()).await.unwrap();
    assert_eq!(clean.faults, []);
    assert_eq!((clean.entries, clean.certificates), (3, 4));
    assert!(clean.tiles >= 1 && clean.checkpoints >= 3 && clean.trust_bundles == 1);

    let first = id.parse::<Uuid>().unwrap();
    let third = third.certificate_id.parse::<Uuid>().unwrap();
    for (damage, part, problem) in [
        (
            "update log_entries set leaf_hash = (select leaf_hash from log_entries where log_index = 0) where log_index = 1",
            RecordKind::Entry,
            "leaf hash",
        ),
        (
            "update log_checkpoints set note = (select note from log_checkpoints where size = 1) where size = 3",
            RecordKind::Checkpoint,
            "signs 1 entries",
        ),
        (
            "update certificates set cose = (select c.cose from certificates c where c.id = $1) where id = $2",
            RecordKind::Certificate,
            "its envelope belongs to",
        ),
        (
            "update certificates set status_index = 77 where id = $1 and id <> $2",
            RecordKind::Status,
            "its row has 77",
        ),
        (
            "delete from log_entries where log_index = 2 and certificate_id <> $1 and certificate_id = $2",
            RecordKind::Certificate,
            "is missing in the log",
        ),
    ] {
        if damage.contains("$1") {
            execute!(&db, |pool| sqlx::query(damage)
                .bind(first)
                .bind(third)
                .execute(pool))
            .unwrap();
        } else {
            execute!(&db, |pool| sqlx::query(damage).execute(pool)).unwrap();
        }
        let found = fsck(&folder.config(), db.clone()).await.unwrap();
        let named = found
            .faults
            .iter()
            .any(|fault| fault.part == part && fault.problem.contains(problem));
        assert!(named, "{damage}: {:#?}", found.faults);
    }
    // The check never creates keys; it also finds certificates whose state contradicts the published one or the case.
    let found = fsck(&TestEnv::config(), db.clone()).await.unwrap();
    let keys = found
        .faults
        .iter()
        .filter(|fault| fault.part == RecordKind::Key);
    assert_eq!(keys.count(), 3, "{:#?}", found.faults);

    let nowhere = folder.0.join("nowhere");
    let elsewhere = Config {
        keys: nowhere.display().to_string(),
        ..folder.config()
    };
    let found = fsck(&elsewhere, db.clone()).await.unwrap();
    assert!(!nowhere.exists(), "keys were made");
    assert!(
        found
            .faults
            .iter()
            .any(|fault| fault.part == RecordKind::Key)
    );

    for (damage, problem) in [
        (
            "update certificates set state = 'USED' where state = 'LIVE'",
            "is published as USED, but the certificate is LIVE",
        ),
        (
            "update cases set state = 'INVALIDATED'",
            "is LIVE and its case is INVALIDATED",
        ),
    ] {
        execute!(&db, |pool| sqlx::query(damage).execute(pool)).unwrap();
        let found = fsck(&folder.config(), db.clone()).await.unwrap();
        let named = found
            .faults
            .iter()
            .any(|fault| fault.problem.contains(problem));
        assert!(named, "{damage}: {:#?}", found.faults);
    }
    // One check names all faults and their consequences: a tile, and a log shorter than its checkpoint.
    let found = fsck(&folder.config(), db.clone()).await.unwrap();
    for part in [
        RecordKind::Entry,
        RecordKind::Tile,
        RecordKind::Checkpoint,
        RecordKind::Certificate,
        RecordKind::Status,
    ] {
        assert!(
            found.faults.iter().any(|fault| fault.part == part),
            "{part:?}"
        );
    }
}

async fn status_list_fault_names_its_index_and_certificate(db: Database) {
    let folder = TempFolder::new();
    let env = start_service(&db, folder.config()).await;
    let (_, id) = env.certified_case().await;
    env.stop().await;
    for damage in [
        "update certificates set status_index = 77",
        "update cases set state = 'INVALIDATED'",
    ] {
        execute!(&db, |pool| sqlx::query(damage).execute(pool)).unwrap();
    }
    let mut faults = fsck(&folder.config(), db).await.unwrap().faults;
    faults.retain(|fault| fault.part == RecordKind::Status);
    assert_eq!(faults.len(), 4, "{faults:#?}");

    for fault in faults {
        assert_eq!(fault.place, "77", "{fault}");
        assert!(fault.problem.contains(&id), "{fault}");
    }
}

pub(crate) async fn fetch_trust_bundle(env: &TestEnv) -> TrustBundle {
    let request = env.client.clone();
    let request = { request }
        .get_trust_bundle(pb::GetTrustBundleRequest {})
        .await;
    let published = request.unwrap().into_inner();
    let root = PublicKey::new(Algorithm::Es256, &published.root_key).unwrap();
    TrustBundle::open(&published.bundle, &[root]).unwrap()
}

async fn sandbox_clock_does_not_affect_shared_signatures(db: Database) {
    let env = TestEnv::with_database(db).await;
    let ahead = ClockOffset::from_micros(time::Duration::days(200).whole_microseconds() as i64);
    let sandbox = "sandbox-a";
    env.access
        .set_clock_offset(&sandbox.parse().unwrap(), ahead);
    let mut client = env.client.clone();
    let request = env.request_in_tenant(sandbox, EXPORTER, pb::GetTrustBundleRequest {});
    client.get_trust_bundle(request).await.unwrap();
    let request = env.request_in_tenant(sandbox, EXPORTER, pb::GetStatusListRequest::default());
    let list = client.get_status_list(request).await.unwrap().into_inner();

    let bundle = fetch_trust_bundle(&env).await;
    let trust = bundle.trust();
    assert_eq!((trust.version, trust.issued_at), (1, noon().into()));
    let list = StatusList::open(&list.token, &bundle).unwrap();
    assert_eq!(list.issued_at(), noon().into());
}

pub(crate) fn signing_key_id(certificate: &pb::Certificate) -> String {
    let read = Certificate::from_qr_text(&certificate.qr_text).unwrap();
    read.record().key_id.to_string()
}

async fn restored_installation_does_not_reuse_indexes_of_lost_certificates(db: Database) {
    let folder = TempFolder::new();
    let config = Config {
        status_list_size: 4,
        ..folder.config()
    };
    let env = start_service(&db, config.clone()).await;
    let (_, id) = env.certified_case().await;
    let stored = env.get_certificate(&id).await;
    env.stop().await;
    // The original service continues after the copy: more log entries, the last ones on the next status list.
    let gone = tongguan_testkit::databases::sqlite(&tongguan_clearance::migrations()).await;
    let env = start_service(&gone, config.clone()).await;
    let (_, first) = env.certified_case().await;
    let mut lost = amend_certificate(&env, &first, 30).await;
    for days in 25..29 {
        lost = amend_certificate(&env, &lost.certificate_id, days).await;
    }
    env.stop().await;

    let aside = continue_with_new_log_key(&config, db.clone(), noon())
        .await
        .unwrap();
    assert!(aside.unwrap().is_file());
    assert_eq!(fsck(&config, db.clone()).await.unwrap().faults, []);

    let env = start_service(&db, config.clone()).await;
    let offline = async |certificate: &pb::Certificate| {
        let bundle = fetch_trust_bundle(&env).await;
        let read = Certificate::from_cose(&certificate.cose).unwrap();
        let list = pb::GetStatusListRequest {
            list: read.record().status.list.clone(),
        };
        let list = env.client.clone().get_status_list(list).await;
        let list = StatusList::open(&list.unwrap().into_inner().token, &bundle).unwrap();
        let against = VerifyOptions {
            status: Some(&list),
            ..VerifyOptions::default()
        };
        verify(&certificate.cose, &bundle, &against, noon().into()).reason
    };
    assert_eq!(offline(&stored).await, Reason::AllChecksPassed);
    assert_eq!(offline(&lost).await, Reason::Revoked);
    assert_eq!(
        env.verify(&lost.qr_text).await.verdict(),
        pb::Verdict::Revoked
    );

    let new = amend_certificate(&env, &id, 20).await;
    assert_eq!(offline(&new).await, Reason::AllChecksPassed);
    assert_eq!((lost.log_index, new.log_index), (5, 1));
    assert_eq!((lost.status_index, new.status_index), (5, 8));

    env.stop().await;
    assert_eq!(fsck(&config, db).await.unwrap().faults, []);
}

async fn key_rotation_announces_the_new_key_and_keeps_old_certificates_valid(db: Database) {
    let folder = TempFolder::new();
    let env = start_service(&db, folder.config()).await;
    let (_, id) = env.certified_case().await;
    let old = env.get_certificate(&id).await;
    env.stop().await;

    let next = FileKey::generate(Algorithm::Es256).unwrap();
    let file = folder.0.join("issuer-es256.next.pk8");
    std::fs::write(&file, next.to_pkcs8().unwrap()).unwrap();
    let env = start_service(&db, folder.config()).await;
    let announced = fetch_trust_bundle(&env).await;
    assert_eq!(announced.trust().version, 2);
    assert!(announced.key(next.key_id()).is_some());
    assert_eq!(env.verify(&old.qr_text).await.verdict(), pb::Verdict::Valid);

    env.stop().await;

    let current = folder.0.join("issuer-es256.pk8");
    let former = std::fs::read(&current).unwrap();
    let former = FileKey::from_pkcs8(Algorithm::Es256, &former).unwrap();
    std::fs::rename(&file, current).unwrap();
    let env = start_service(&db, folder.config()).await;
    // The former key can no longer sign certificates or status lists that verifiers accept.
    let published = fetch_trust_bundle(&env).await;
    let ended = published.key(former.key_id()).unwrap().not_after;
    assert!(ended <= (noon() + time::Duration::DAY).into());

    let forged = StatusList::new("any", 4, noon().into(), 300).unwrap();
    let forged = forged.sign(&former).unwrap();
    assert!(StatusList::open(&forged, &announced).is_ok());
    assert!(StatusList::open(&forged, &published).is_err());
    assert_eq!(env.verify(&old.qr_text).await.verdict(), pb::Verdict::Valid);

    let new = amend_certificate(&env, &id, 30).await;
    assert_eq!(signing_key_id(&new), next.key_id().to_string());

    // A verifier with the announced edition of the trust bundle already knows the new key.
    let unused = VerifyOptions {
        live: Some(Live::Unused),
        ..VerifyOptions::default()
    };
    let report = verify(&new.cose, &announced, &unused, noon().into());
    assert_eq!(report.reason, Reason::AllChecksPassed);
    assert_ne!(signing_key_id(&old), signing_key_id(&new));
    assert_eq!(env.verify(&new.qr_text).await.verdict(), pb::Verdict::Valid);
    assert_eq!(
        env.verify(&old.qr_text).await.verdict(),
        pb::Verdict::Superseded
    );

    env.stop().await;
    assert_eq!(fsck(&folder.config(), db).await.unwrap().faults, []);
}

async fn startup_rejects_settings_that_would_invalidate_old_certificates(db: Database) {
    let folder = TempFolder::new();
    let env = start_service(&db, folder.config()).await;
    let (_, id) = env.certified_case().await;
    let old = env.get_certificate(&id).await;
    let request = pb::GetTrustBundleRequest {};
    let published = env.client.clone().get_trust_bundle(request).await;
    let former = published.unwrap().into_inner().root_key;
    env.stop().await;

    let smaller = Config {
        status_list_size: 4_096,
        ..folder.config()
    };
    let refused = TestEnv::try_with_config(db.clone(), smaller).await.err();
    assert!(matches!(
        refused.as_ref().and_then(Error::downcast_ref),
        Some(IssuerError::ListSize { .. })
    ));

    let another = FileKey::generate(Algorithm::Es256).unwrap();
    let file = folder.0.join("root-es256.pk8");
    std::fs::write(&file, another.to_pkcs8().unwrap()).unwrap();
    let refused = TestEnv::try_with_config(db.clone(), folder.config())
        .await
        .err();
    assert!(matches!(
        refused.as_ref().and_then(Error::downcast_ref),
        Some(IssuerError::RootChanged)
    ));

    let named = Config {
        former_roots: vec![HexBytes(former.as_ref().try_into().unwrap())],
        ..folder.config()
    };
    let env = start_service(&db, named).await;
    assert_eq!(fetch_trust_bundle(&env).await.trust().version, 2);

    let verdict = env.verify(&old.qr_text).await.verdict();
    assert_eq!(verdict, pb::Verdict::Valid);
}

async fn a_restored_copy_issues_nothing_until_its_original_is_stopped(db: Database) {
    let env = TestEnv::with_database(db.clone()).await;
    suspend_issuing(&db, noon()).await.unwrap();
    let case_id = env.ready_case().await;
    let batch_id = env.submit_new_batch(&case_id).await;
    env.record_licence(&batch_id).await.unwrap();
    let mut events = env.watch_events(&case_id).await;
    while events.message().await.unwrap().unwrap().kind != "POSTPONED" {}
    let waiting = env.get_case(&case_id).await;
    assert_eq!(waiting.state(), pb::CaseState::Licensed);
    let reason = waiting.parked_because.unwrap().message;
    assert!(reason.contains("restored copy"), "{reason}");
    assert!(resume_issuing(&db).await.unwrap());

    env.clock.advance(time::Duration::hours(2));
    env.wait_for_state(&case_id, pb::CaseState::Certified).await;
    assert!(!resume_issuing(&db).await.unwrap());
}
