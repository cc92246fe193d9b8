//! Certifies cases: a final check of what can change late, then many certificates in a few commits.

use std::collections::BTreeMap;

use futures::StreamExt as _;
use time::OffsetDateTime;
use tongguan_rpc::{background_work_span, link_span};
use tongguan_storage::losses;
use tongguan_vocabulary::{ClockOffset, Tenant};
use tracing::Instrument as _;
use uuid::Uuid;

use super::standing::StoredStanding;
use super::{MAX_CONCURRENT, Worker, group_by_tenant};
use crate::cases::service::judge::judging::Purpose;
use crate::cases::store::case::{AuditEntry, TrackedCase};
use crate::cases::store::claim::CaseClaim;
use crate::cases::store::restored_copy::find_hold;
use crate::cases::store::work::ClaimedCase;
use crate::certificates::error::IssuerError;
use crate::certificates::service::Certificates;
use crate::certificates::service::issue::{ApprovedCar, SigningRequest};
use crate::certificates::store::issue::PendingCertificate;
use crate::domain::cases::decision::ChangeAfterDecision;
use crate::domain::cases::ground::Ground;
use crate::domain::cases::{Case, Event, State};
use crate::error::Error;
use crate::metrics;
use crate::peers::{clock_jump_error, hold_error};
use crate::restored::hold_after_loss;

/// A case that may be certified, and the expiry of its certificate.
pub(super) struct CertifiableCase {
    pub(super) claim: CaseClaim,
    pub(super) tracked: TrackedCase,
    pub(super) approved: ApprovedCar,
    pub(super) expires_at: OffsetDateTime,
}

impl CertifiableCase {
    /// `None` if another caller has changed the case, so that it is no longer LICENSED.
    fn new(claim: CaseClaim, tracked: TrackedCase, approved: ApprovedCar) -> Option<Self> {
        let expires_at = tracked.case.certificate_expiry()?;
        (tracked.case.state == State::Licensed).then_some(Self {
            claim,
            tracked,
            approved,
            expires_at,
        })
    }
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

        match find_hold(self.queue.database()).await {
            Ok(None) => {}
            Ok(Some(hold)) => {
                let waiting = licensed
                    .into_iter()
                    .map(|(claim, tracked)| (claim, tracked, hold_error(&hold)));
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
        let mut approvals: BTreeMap<Uuid, ApprovedCar> = batch
            .iter()
            .map(|certifiable| (certifiable.claim.id, certifiable.approved.clone()))
            .collect();
        let is_single_case = batch.len() == 1;

        let mut processed = 0;
        match self.issue_batch(batch).await {
            Ok(mut results) => {
                // A case whose certificate cannot be created keeps its lease, which delays the next try.
                for claim in claims {
                    if let Some(result) = results.remove(&claim.id) {
                        processed += self.finish_claim(&claim, result).await;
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
                    let certifiable = approvals.remove(&claim.id).and_then(|approved| {
                        CertifiableCase::new(claim.clone(), tracked, approved)
                    });
                    let Some(certifiable) = certifiable else {
                        processed += self.finish_claim(&claim, Ok(false)).await;
                        continue;
                    };
                    let single = vec![certifiable];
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
        let reading = async {
            let (current, in_force) = self
                .judge
                .read_current_evidence(tenant, &cases, Purpose::Review)
                .await?;
            let time = self.case_store.guard_time(self.clock.now()).await?;
            Ok((current, in_force, time))
        };
        let (current, in_force, time) = match reading.await {
            Ok(read) => read,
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
        let with_evidence = licensed.into_iter().zip(current).collect();
        for ((claim, tracked), judged) in self
            .judge_claimed_cases(tenant, with_evidence, &in_force, time.today())
            .await
        {
            let stored = match judged {
                Ok(judged) => {
                    self.store_standing(&claim, tracked, judged, None, time)
                        .await
                }
                Err(Error::Peer(error)) => {
                    waiting.push((claim, tracked, error));
                    continue;
                }
                Err(error) => Err(error),
            };

            match stored {
                Ok(StoredStanding::Approved(tracked, approved)) => {
                    let certifiable = CertifiableCase::new(claim.clone(), tracked, approved);
                    checked.push((claim, Ok(certifiable)));
                }
                Ok(StoredStanding::HeldByClock(tracked)) => {
                    waiting.push((claim, tracked, clock_jump_error()));
                }
                Ok(StoredStanding::Done) => checked.push((claim, Ok(None))),
                Err(error) => checked.push((claim, Err(error))),
            }
        }
        (self.postpone_cases(waiting).await, checked)
    }

    /// Signs, logs and certifies a batch. Returns for each case whether it was certified, and leaves out cases whose certificate
    /// cannot be created.
    async fn issue_batch(
        &self,
        batch: Vec<CertifiableCase>,
    ) -> Result<BTreeMap<Uuid, Result<bool, Error>>, Error> {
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
                approved: &certifiable.approved,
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
            if case.certified_at().is_none()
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
            .await;
        if let Err(error) = &outcome
            && let Some(IssuerError::LogDamaged) = error.downcast_ref()
        {
            // This process knows entries of the log that the database lacks.
            let database = self.queue.database();
            hold_after_loss(database).await?;
            losses::record(database, "clearance", self.clock.now()).await?;
        }
        let outcome = outcome?;

        // The batch is committed, so an error from here on concerns only its own case.
        let mut results = BTreeMap::new();
        for PendingCertificate { claim, tracked, .. } in &pending_issues {
            let result = if outcome.already_exported.contains(&claim.id) {
                let change = ChangeAfterDecision::export_ban(Ground::OtherCertificate);
                let reopened = self.reopen_case(claim, &tracked.case, &change).await;
                reopened.map(|()| false)
            } else {
                Ok(outcome.certified.contains(&claim.id))
            };
            results.insert(claim.id, result);
        }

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
        Ok(results)
    }
}
