//! Certifies cases: a final check of what can change late, then many certificates in a few commits.

use std::collections::BTreeMap;

use futures::StreamExt as _;
use time::OffsetDateTime;
use tongguan_rpc::{background_work_span, link_span};
use tongguan_vocabulary::{ClockOffset, Tenant};
use tracing::Instrument as _;
use uuid::Uuid;

use super::{MAX_CONCURRENT, Worker, group_by_tenant};
use crate::cases::domain::decision::ChangeAfterDecision;
use crate::cases::domain::ground::Ground;
use crate::cases::domain::judgement::Approval;
use crate::cases::domain::{Case, Event, State};
use crate::cases::service::judge::judging::Purpose;
use crate::cases::service::judge::reevaluation::Reevaluation;
use crate::cases::store::AuditEvent;
use crate::cases::store::case::{AuditEntry, TrackedCase};
use crate::cases::store::claim::CaseClaim;
use crate::cases::store::restored_copy::is_issuing_suspended;
use crate::cases::store::work::ClaimedCase;
use crate::certificates::service::Certificates;
use crate::certificates::service::issue::SigningRequest;
use crate::certificates::store::issue::PendingCertificate;
use crate::error::Error;
use crate::metrics;
use crate::peers::{clock_jump_error, restored_backup_error};

/// A case that may be certified, and the expiry of its certificate.
pub(super) struct CertifiableCase {
    pub(super) claim: CaseClaim,
    pub(super) tracked: TrackedCase,
    pub(super) approval: Approval,
    pub(super) expires_at: OffsetDateTime,
}

/// A case after its final check; `None` if it gets no certificate.
type FinalCheckResult = (CaseClaim, Result<Option<CertifiableCase>, Error>);

impl Worker {
    /// Certifies licensed cases, or postpones them while issuing is suspended after a restore. Returns how many were processed.
    pub(super) async fn certify_unless_issuing_suspended(
        &self,
        licensed: Vec<ClaimedCase>,
    ) -> usize {
        if licensed.is_empty() {
            return 0;
        }

        match is_issuing_suspended(self.queue.database()).await {
            Ok(false) => {}
            Ok(true) => {
                // A restored copy may not issue certificates yet.
                let waiting = licensed
                    .into_iter()
                    .map(|(claim, tracked)| (claim, tracked, restored_backup_error()));
                return self.postpone_cases(waiting.collect()).await;
            }
            Err(error) => {
                tracing::warn!(%error, "certificates wait until the database answers");
                return 0;
            }
        }

        let trace = background_work_span("issue certificates");
        self.certify_cases(licensed).instrument(trace).await
    }

    /// Checks licensed cases a last time, then signs, logs and certifies them in few commits. Returns how many were processed.
    async fn certify_cases(&self, licensed: Vec<ClaimedCase>) -> usize {
        let results = futures::stream::iter(group_by_tenant(licensed))
            .map(|(tenant, group)| async move {
                let clock_offset = self.peers.identity().shift(&tenant);
                let checks = clock_offset
                    .scope(self.run_final_checks(&tenant, group))
                    .await;
                (clock_offset, checks)
            })
            .buffer_unordered(MAX_CONCURRENT)
            .collect::<Vec<_>>()
            .await;

        // A batch is issued at one time, so cases are grouped by their tenant's clock offset. Only sandboxes have one.
        let mut batches: Vec<(ClockOffset, Vec<CertifiableCase>)> = Vec::new();
        let mut processed = 0;
        for (clock_offset, (postponed, checks)) in results {
            processed += postponed;
            for (claim, check) in checks {
                match check {
                    Ok(Some(certifiable)) => {
                        match batches
                            .iter_mut()
                            .find(|(batch_offset, _)| *batch_offset == clock_offset)
                        {
                            Some((_, batch)) => batch.push(certifiable),
                            None => batches.push((clock_offset, vec![certifiable])),
                        }
                    }
                    // The final check reopened or expired the case, so it gets no certificate.
                    Ok(None) => processed += self.finish_claim(&claim, Ok(false)).await,
                    Err(error) => processed += self.finish_claim(&claim, Err(error)).await,
                }
            }
        }

        for (clock_offset, batch) in batches {
            processed += clock_offset
                .scope(self.issue_batch_or_individually(batch))
                .await;
        }
        processed
    }

    /// Issues the certificates of several cases in one commit, and returns how many cases were processed. If that fails, tries
    /// each case separately, so that one bad case stops no other.
    pub(super) async fn issue_batch_or_individually(&self, batch: Vec<CertifiableCase>) -> usize {
        let claims: Vec<CaseClaim> = batch
            .iter()
            .map(|certifiable| certifiable.claim.clone())
            .collect();
        let mut approvals: BTreeMap<Uuid, Approval> = batch
            .iter()
            .map(|certifiable| (certifiable.claim.id, certifiable.approval.clone()))
            .collect();
        let is_single_case = batch.len() == 1;

        let mut processed = 0;
        match self.issue_batch(batch).await {
            Ok(outcomes) => {
                // A case whose certificate cannot be created keeps its lease, which delays the next try.
                for claim in claims {
                    if let Some(certified) = outcomes.get(&claim.id) {
                        processed += self.finish_claim(&claim, Ok(*certified)).await;
                    }
                }
            }
            Err(error) if is_single_case => {
                let case = claims
                    .first()
                    .map(|claim| tracing::field::display(claim.id));
                tracing::warn!(%error, case, "a certificate could not be issued; it is tried again when its lease ends");
            }
            Err(error) => {
                tracing::warn!(%error, "a batch of certificates could not be issued; each certificate is tried separately");
                let reloaded = self.queue.load_claimed_cases(claims).await.unwrap_or_else(|error| {
                    tracing::warn!(%error, "the cases of a failed batch could not be read; they are tried again when their leases end");
                    Vec::new()
                });

                for (claim, tracked) in reloaded {
                    let is_licensed = tracked.case.state == State::Licensed;
                    let Some(approval) = approvals.remove(&claim.id).filter(|_| is_licensed) else {
                        processed += self.finish_claim(&claim, Ok(false)).await;
                        continue;
                    };
                    let expires_at = Certificates::certificate_expiry(&tracked.case)
                        .unwrap_or_else(|| self.clock.now());
                    let single = vec![CertifiableCase {
                        claim,
                        tracked,
                        approval,
                        expires_at,
                    }];
                    processed += Box::pin(self.issue_batch_or_individually(single)).await;
                }
            }
        }
        processed
    }

    /// Checks cases a last time. Returns how many were postponed because a peer did not answer, and the result for each other
    /// case.
    async fn run_final_checks(
        &self,
        tenant: &Tenant,
        licensed: Vec<ClaimedCase>,
    ) -> (usize, Vec<FinalCheckResult>) {
        let cases: Vec<&Case> = licensed.iter().map(|(_, tracked)| &tracked.case).collect();
        let current = match self
            .judge
            .read_current_evidence(tenant, &cases, Purpose::Review)
            .await
        {
            Ok(current) => current,
            Err(Error::Peer(error)) => {
                // A peer did not answer, so none of the cases can be checked.
                let waiting = licensed
                    .into_iter()
                    .map(|(claim, tracked)| (claim, tracked, error.clone()));
                return (self.postpone_cases(waiting.collect()).await, Vec::new());
            }
            Err(error) => {
                tracing::warn!(%error, "the final check before certification failed; the cases are tried again when their leases end");
                return (0, Vec::new());
            }
        };

        let mut checked = Vec::with_capacity(licensed.len());
        let mut waiting = Vec::new();
        for (claim, tracked, result) in self
            .reevaluate_claimed_cases(tenant, licensed, current, self.clock.today_in_china())
            .await
        {
            let is_banned =
                matches!(&result, Ok(Reevaluation::Invalid(change)) if change.bans_export);
            let expiry = Certificates::certificate_expiry(&tracked.case);
            if !is_banned && self.is_in_clock_jump(expiry).await.unwrap_or(true) {
                waiting.push((claim, tracked, clock_jump_error()));
                continue;
            }

            match result {
                Err(Error::Peer(error)) => waiting.push((claim, tracked, error)),
                Err(error) => checked.push((claim, Err(error))),
                Ok(result) => {
                    let outcome = self.apply_final_check(&claim, tracked, result).await;
                    checked.push((claim, outcome));
                }
            }
        }
        (self.postpone_cases(waiting).await, checked)
    }

    /// Returns the case with the expiry of its certificate if it may be certified. Otherwise reopens or expires the case, and
    /// returns `None`.
    async fn apply_final_check(
        &self,
        claim: &CaseClaim,
        tracked: TrackedCase,
        result: Reevaluation,
    ) -> Result<Option<CertifiableCase>, Error> {
        let approved = match result {
            Reevaluation::Approved(approved) => approved,
            Reevaluation::Invalid(change) => {
                self.reopen_case(claim, &change).await?;
                return Ok(None);
            }
            // Another worker has certified the case meanwhile.
            Reevaluation::Deregistered(_) | Reevaluation::Exited => return Ok(None),
        };
        let tracked = match approved.update {
            Some(evidence) => {
                self.store_updated_decision(claim, tracked, evidence)
                    .await?
            }
            None => tracked,
        };

        let now = self.clock.now();
        let until = Certificates::certificate_expiry(&tracked.case).unwrap_or(now);
        if until > now {
            return Ok(Some(CertifiableCase {
                claim: claim.clone(),
                tracked,
                approval: approved.approval,
                expires_at: until,
            }));
        }

        let change = |case: &mut Case| {
            case.apply_event(Event::Expire)?;
            let limit = case
                .certificate_expiry_day_and_limit()
                .map_or("its last day", |(_, limit)| limit.description());
            let reason = format!("{limit} ended before the certificate was issued");
            Ok(AuditEvent::with_reason("EXPIRED", &reason))
        };
        self.change_case(claim, &change).await?;
        Ok(None)
    }

    /// Signs, logs and certifies a batch. Returns for each case whether it was certified, and leaves out cases whose certificate
    /// cannot be created.
    async fn issue_batch(
        &self,
        batch: Vec<CertifiableCase>,
    ) -> Result<BTreeMap<Uuid, bool>, Error> {
        let Some(first) = batch.first() else {
            return Ok(BTreeMap::new());
        };

        // Reading the log fails while signing is blocked. It comes first, so that no indexes of the status list are reserved in
        // vain.
        let log = self.issuer.log_head().await?;
        let context = self.callers.system_context(&first.claim.tenant);
        let requests: Vec<_> = batch
            .iter()
            .map(|certifiable| SigningRequest {
                case: &certifiable.tracked.case,
                approval: &certifiable.approval,
                expires_at: certifiable.expires_at,
            })
            .collect();
        let certificates = self.certificates.sign_certificates(&requests).await?;

        let mut pending_issues = Vec::with_capacity(batch.len());
        let mut clearing_times = BTreeMap::new();
        for (certifiable, signed) in batch.into_iter().zip(certificates) {
            let Some(signed) = signed else { continue };
            let CertifiableCase {
                claim, mut tracked, ..
            } = certifiable;

            // The time from submission to certificate goes into a metric, once for each case.
            let case = &tracked.case;
            if case.certified_at.is_none()
                && let Some(submitted_at) = case.submitted_at
            {
                clearing_times.insert(case.id, signed.issued.issued_at - submitted_at);
            }

            let event =
                Certificates::certify_case(&signed.issued, Event::Certified, &mut tracked.case)?;
            let line = AuditEntry::new(&tracked.case, event);
            pending_issues.push(PendingCertificate {
                is_isolated: signed.issued.simulated && !self.issuer.simulated,
                claim,
                tracked,
                signed,
                line,
            });
        }

        let outcome = self
            .certificate_store
            .issue_certificates(&context, &mut pending_issues, &log)
            .await?;
        for pending in pending_issues
            .iter()
            .filter(|pending| outcome.already_exported.contains(&pending.claim.id))
        {
            let change = ChangeAfterDecision::export_ban(Ground::OtherCertificate);
            self.reopen_case(&pending.claim, &change).await?;
        }

        let is_certified_by_case = pending_issues
            .iter()
            .map(|pending| {
                (
                    pending.claim.id,
                    outcome.certified.contains(&pending.claim.id),
                )
            })
            .collect();
        pending_issues.retain(|pending| outcome.certified.contains(&pending.claim.id));
        let leaves = pending_issues
            .iter()
            .map(|pending| &pending.signed)
            .filter_map(|signed| Some((signed.issued.log_index, signed.leaf?)));
        self.issuer.cache_log_leaves(leaves).await;

        for pending in &pending_issues {
            let span = tracing::info_span!(
                "issue certificate",
                tongguan.case_id = %pending.claim.id,
                tongguan.certificate_id = %pending.signed.issued.id,
            );
            link_span(&span, &pending.claim.traceparent);
        }
        for duration in outcome
            .certified
            .iter()
            .filter_map(|id| clearing_times.get(id))
        {
            metrics::record_clearing_time(*duration);
        }
        Ok(is_certified_by_case)
    }
}
