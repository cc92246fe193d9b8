//! Issues certificates in batches: one commit adds them to the log with their proofs and certifies their cases.
//!
//! Nobody sees a signature before the commit, and a signature that is not in the log is not a certificate.

use std::collections::BTreeSet;

use futures::future::BoxFuture;
use time::OffsetDateTime;
use tongguan_certificate::log::entry::leaf_hash;
use tongguan_certificate::{SignedCheckpoint, Tree};
use tongguan_storage::{self as storage, IdempotentRequest, Result, Tx, fault_injection};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::log::{
    NewLogEntry, allocate_numbers, append_log_entries, insert_checkpoint, read_leaf_hashes,
};
use super::{
    CertificateStore, IssuedCertificate, SignedCertificate, insert_certificates, read_certificate,
    record_as_json, save_certificate,
};
use crate::cases::store::case::{AuditEntry, TrackedCase, lock_case};
use crate::cases::store::case_write::CaseWrite;
use crate::cases::store::claim::CaseClaim;
use crate::cases::store::exports::PendingExport;
use crate::cases::store::restored_copy::ensure_released;
use crate::cases::store::stop_orders::read_stop_orders;
use crate::cases::store::work::ClaimAction;
use crate::cases::store::write::{lock_cases_if_unchanged, write_case, write_cases};
use crate::cases::store::{CaseChange, ChangeContext, answer_once};
use crate::certificates::error::{CertificateError, IssuerError};
use crate::domain::cases::case::PermissionObstacle;
use crate::domain::cases::{blocker, stop_order};
use crate::error::Error;
use crate::failpoints::transaction;
use crate::licences::store::{read_batch, save_batch};

/// A certificate about to be issued. Its case was read under the claim and is already changed.
pub(crate) struct PendingCertificate {
    pub(crate) claim: CaseClaim,
    pub(crate) tracked: TrackedCase,
    pub(crate) signed: SignedCertificate,
    pub(crate) line: AuditEntry,
    /// True if the certificate is simulated although the issuer is real.
    pub(crate) is_isolated: bool,
}

/// The Merkle tree of the log as last read, and the function that signs a checkpoint of the grown tree.
pub(crate) struct LogSigningContext<'a> {
    pub(crate) tree: Tree,
    pub(crate) sign: Box<dyn Fn(&Tree) -> CheckpointFuture<'a> + Send + Sync + 'a>,
}

/// A checkpoint of the log that is being signed.
pub(crate) type CheckpointFuture<'a> = BoxFuture<'a, Result<SignedCheckpoint, Error>>;

/// The ids of cases after [`CertificateStore::issue_certificates`]. A skipped case is in neither set.
pub(crate) struct IssueOutcome {
    pub(crate) certified: BTreeSet<Uuid>,
    /// Cases that got no certificate because their vehicle leaves under another case.
    pub(crate) already_exported: BTreeSet<Uuid>,
}

impl CertificateStore {
    /// Reserves indexes on the status list, and returns the first. An index that is never used stays valid.
    pub(crate) async fn allocate_status_indexes(&self, count: u32) -> Result<u32> {
        let first = transaction!("draw", self.db, storage::Error, |tx| {
            allocate_numbers(tx, "status_index", count).await
        });
        u32::try_from(first?).map_err(|error| storage::Error::corrupt("counters.next", error))
    }

    /// Issues certificates together with their cases. Skips a case whose claim is stale (I7) or that changed since it was read.
    pub(crate) async fn issue_certificates(
        &self,
        context: &ChangeContext,
        batch: &mut [PendingCertificate],
        log: &LogSigningContext<'_>,
    ) -> Result<IssueOutcome, Error> {
        transaction!("issue", self.db, Error, |tx| {
            let claimed: Vec<_> = batch
                .iter()
                .map(|pending| (&pending.claim, &pending.tracked))
                .collect();
            let mut unchanged = lock_cases_if_unchanged(tx, &claimed).await?;

            // A car may have been stopped since its final check. Its case is left as it is, and checked again.
            let vins: Vec<_> = batch
                .iter()
                .map(|pending| pending.tracked.case.vin)
                .collect();
            let stop_orders = read_stop_orders(tx, &vins).await?;
            for PendingCertificate { claim, tracked, .. } in &*batch {
                if !stop_order::stop_orders_allow_certificate(
                    &stop_orders,
                    &claim.tenant,
                    &tracked.case,
                ) {
                    unchanged.remove(&claim.id);
                }
            }

            let exports: Vec<_> = batch
                .iter()
                .filter(|pending| unchanged.contains(&pending.claim.id))
                .map(|pending| PendingExport {
                    tenant: &pending.claim.tenant,
                    case: &pending.tracked.case,
                    is_isolated: pending.is_isolated,
                })
                .collect();
            let allowed = self.case_store.reserve_exports(tx, &exports).await?;
            let already_exported = unchanged
                .extract_if(.., |id| !allowed.contains(id))
                .collect();

            let mut writes = Vec::new();
            let mut signed = Vec::new();
            for pending in batch
                .iter_mut()
                .filter(|pending| unchanged.contains(&pending.claim.id))
            {
                signed.push((&pending.claim.tenant, &mut pending.signed));
                writes.push(CaseWrite {
                    tenant: &pending.claim.tenant,
                    tracked: &mut pending.tracked,
                    lines: std::slice::from_ref(&pending.line),
                    claim: Some((&pending.claim, ClaimAction::Release { reevaluated: true })),
                    outputs: &[],
                });
            }

            write_cases(tx, context, &mut writes).await?;
            log_and_store_certificates(tx, context.at, &mut signed, log).await?;
            Ok(IssueOutcome {
                certified: unchanged,
                already_exported,
            })
        })
    }

    /// Issues a certificate that supersedes another, and updates its case and its line of the licence.
    pub(crate) async fn replace_certificate(
        &self,
        idempotency: &IdempotentRequest,
        context: &ChangeContext,
        signed: &SignedCertificate,
        replaced: Uuid,
        change: CaseChange<'_>,
        log: &LogSigningContext<'_>,
    ) -> Result<IssuedCertificate, Error> {
        answer_once!("issue", self.db, idempotency, |tx| {
            let mut signed = signed.clone();
            let mut tracked = lock_case(tx, &context.tenant, signed.issued.case).await?;

            let stop_orders = read_stop_orders(tx, &[tracked.case.vin]).await?;
            let blockers =
                stop_order::blockers_for_case(&stop_orders, &context.tenant, &tracked.case);
            if let Some(change) = blocker::change_caused_by_blockers(&tracked.case, blockers) {
                return Err(PermissionObstacle::EvidenceChanged { why: change.reason }.into());
            }

            let event = change(&mut tracked.case)?;
            let mut superseded = read_certificate(tx, &context.tenant, replaced)
                .await?
                .ok_or(CertificateError::NotFound { id: replaced })?;
            let amended_record = context
                .office
                .is_some()
                .then(|| record_as_json(&signed.certificate));
            signed
                .issued
                .inherit_differences(&superseded, amended_record.as_ref());

            let certificate_state = superseded.state.as_of(context.at, superseded.expires_at);
            superseded.state = certificate_state.supersede(signed.issued.id)?;
            // The event is about the new certificate.
            let _ = save_certificate(tx, context, &superseded).await?;
            write_case(tx, context, &mut tracked, event, None).await?;

            if let Some(id) = tracked.case.batch
                && let Some(mut batch) = read_batch(tx, &context.tenant, id, true).await?
                && batch.amend_line(&tracked.case)
            {
                save_batch(tx, context, &mut batch).await?;
            }

            let mut issued = [(&context.tenant, &mut signed)];
            log_and_store_certificates(tx, context.at, &mut issued, log).await?;
            IssuedCertificate {
                record: record_as_json(&signed.certificate),
                ..signed.issued
            }
        })
    }
}

/// Appends certificates to the log, proves them all under one new checkpoint, and stores everything.
///
/// The counter's row stays locked until the commit. So log indexes have no gaps, and readers see them in order. It is locked
/// after all other rows.
pub(super) async fn log_and_store_certificates(
    tx: &mut Tx,
    at: OffsetDateTime,
    signed: &mut [(&Tenant, &mut SignedCertificate)],
    log: &LogSigningContext<'_>,
) -> Result<(), Error> {
    if signed.is_empty() {
        return Ok(());
    }

    let first_index = allocate_numbers(tx, "log_index", signed.len() as u32)
        .await?
        .unsigned_abs();
    let mut tree = log.tree.clone();
    // Catch up with the entries that another process appended since the head was read.
    for leaf in read_leaf_hashes(tx, tree.size(), first_index).await? {
        tree.append(leaf);
    }
    if tree.size() != first_index {
        return Err(IssuerError::LogDamaged.into());
    }

    ensure_released(tx).await?;

    let mut entries = Vec::with_capacity(signed.len());
    for (tenant, pending) in signed.iter_mut() {
        let entry = pending.certificate.log_entry();
        let leaf = leaf_hash(&entry);
        pending.issued.log_index = tree.append(leaf);
        pending.leaf = Some(leaf);
        entries.push(NewLogEntry {
            tenant,
            index: pending.issued.log_index,
            certificate: pending.issued.id,
            entry,
            leaf,
        });
    }

    let checkpoint = (log.sign)(&tree).await?;
    for (_, pending) in signed.iter_mut() {
        let proof = checkpoint.prove(&tree, pending.issued.log_index)?;
        pending.issued.cose = pending.certificate.to_cose_with_proof(Some(&proof));
    }

    append_log_entries(tx, &entries).await?;
    let signed: Vec<(&Tenant, &SignedCertificate)> = signed
        .iter()
        .map(|(tenant, pending)| (*tenant, &**pending))
        .collect();
    insert_certificates(tx, at, &signed).await?;
    if !fault_injection::is_enabled("lost-checkpoint") {
        insert_checkpoint(tx, checkpoint.checkpoint().size, checkpoint.note()).await?;
    }
    Ok(())
}
