//! The worker: claims due cases, gathers evidence step by step, decides, certifies and handles expired timers.
//!
//! It keeps nothing of its own, and may call [`cases`](crate::cases), [`certificates`](crate::certificates) and
//! [`trade`](crate::trade). No feature calls it: they wake it.

mod case_in_progress;
mod certify;
pub(crate) mod follow;
mod gather;
pub(crate) mod knowledge;
pub(crate) mod publish_mandates;
pub(crate) mod publish_stop_orders;
pub(crate) mod queue_length;
mod reevaluate;
mod reset;
mod standing;
mod steps;
mod suspension;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration as StdDuration;

use futures::StreamExt as _;
use time::{Duration, OffsetDateTime};
use tokio::sync::Notify;
use tongguan_rpc::link_span;
use tongguan_rpc::{PeerError, Tasks};
use tongguan_storage::lease::{LeaseTerms, TakeoverLimit};
use tongguan_vocabulary::{Clock, Ids, Tenant};
use tracing::{Instrument as _, info_span};

use crate::cases::error::CaseError;
use crate::cases::service::callers::Callers;
use crate::cases::service::judge::Judge;
use crate::cases::store::case::{AuditEntry, TrackedCase};
use crate::cases::store::claim::{CaseClaim, ClaimFilter, MAX_CLAIMS};
use crate::cases::store::document_files::DocumentFileStore;
use crate::cases::store::work::{CaseUpdate, ClaimAction, ClaimedCase, WorkQueue};
use crate::cases::store::{AuditEvent, CaseChange, CaseStore};
use crate::certificates::issuer::Issuer;
use crate::certificates::service::Certificates;
use crate::certificates::store::{CertificateStore, IssuedCertificate};
use crate::config::Config;
use crate::domain::cases::case::RetryWait;
use crate::domain::cases::exit::{describe_reminder, next_reminder_time};
use crate::domain::cases::{Case, Event, State};
use crate::domain::certificates::certificate::CertificateState;
use crate::domain::certificates::standing::{Standing, StandingInput, find_standing};
use crate::error::Error;
use crate::peers::PeerClients;
use crate::trade::service::Trade;

/// How many cases, or groups of cases, are processed concurrently.
const MAX_CONCURRENT: usize = 8;
/// How long the worker waits for further due cases. A commit for many cases costs hardly more than a commit for a few.
const BATCH_DELAY: StdDuration = StdDuration::from_millis(25);
/// Longest retry delay of a parked case.
const MAX_RETRY_DELAY: Duration = Duration::HOUR;

/// The work that is done for all claimed cases of a tenant together.
#[derive(Debug, Clone, Copy)]
enum TenantWork {
    Gather,
    Reevaluate,
}

/// What became of a timer that was due.
enum TimerOutcome {
    Handled,
    /// It is due only because the clock has jumped ahead.
    Held,
}

/// Groups claimed cases by tenant, because a call to a peer is for one tenant.
fn group_by_tenant(claimed: Vec<ClaimedCase>) -> BTreeMap<Tenant, Vec<ClaimedCase>> {
    let mut groups: BTreeMap<Tenant, Vec<_>> = BTreeMap::new();
    for claimed_case in claimed {
        groups
            .entry(claimed_case.0.tenant.clone())
            .or_default()
            .push(claimed_case);
    }
    groups
}

/// Processes due cases in a loop until the process stops. When none is due, it sleeps until it is woken or its interval ends.
pub(crate) async fn run_worker(worker: Worker) {
    let owner = format!("clearance-{}", worker.ids.next());
    let stopping = worker.tasks.stopping();
    let interval = StdDuration::from_millis(worker.config.worker_interval_ms.max(1));
    let mut resets = reset::ClockTracker::default();
    let mut takeovers = TakeoverLimit::default();

    while !stopping.is_cancelled() {
        worker.retry_waiting_cases(&mut resets).await;
        let terms = takeovers.next_terms(worker.clock.now(), worker.lease_duration());
        let processed = worker
            .process_due_cases(&owner, terms)
            .await
            .unwrap_or_else(|error| {
                tracing::warn!(%error, "the worker could not look for due cases");
                0
            });

        if processed == 0 {
            tokio::select! {
                () = stopping.cancelled() => {}
                () = worker.wake_up.notified() => {}
                () = tokio::time::sleep(interval) => {}
            }
        }
        // After a round that was not full, wait briefly so that more cases can share the next commit.
        if processed < MAX_CLAIMS as usize {
            tokio::time::sleep(BATCH_DELAY).await;
        }
    }
}

/// Moves cases on in the background.
#[derive(Clone)]
pub(crate) struct Worker {
    pub(crate) queue: WorkQueue,
    pub(crate) file_store: DocumentFileStore,
    pub(crate) case_store: CaseStore,
    pub(crate) certificate_store: CertificateStore,
    pub(crate) callers: Arc<Callers>,
    pub(crate) judge: Arc<Judge>,
    pub(crate) certificates: Arc<Certificates>,
    pub(crate) trade: Arc<Trade>,
    pub(crate) peers: PeerClients,
    pub(crate) issuer: Arc<Issuer>,
    pub(crate) config: Arc<Config>,
    pub(crate) clock: Clock,
    pub(crate) ids: Ids,
    pub(crate) tasks: Tasks,
    /// The signal by which the other features wake the worker at once.
    pub(crate) wake_up: Arc<Notify>,
    /// Signals that there may be a new tenant, whose peer streams must be followed.
    pub(crate) tenant_added: Arc<Notify>,
}

impl Worker {
    fn lease_duration(&self) -> Duration {
        Duration::seconds(self.config.lease_seconds.max(1))
    }

    /// Claims and processes due cases, and returns how many were processed. A failed case keeps its lease, which delays its
    /// retry.
    async fn process_due_cases(&self, owner: &str, terms: LeaseTerms) -> Result<usize, Error> {
        let claims = self.queue.claim_due_cases(owner, terms).await?;
        let mut processed = self.process_claims(claims).await;

        // Sandbox clocks can be ahead. Cases there are due by the sandbox's own time.
        for (tenant, shift) in self.peers.identity().shifts() {
            let due = ClaimFilter::DueInSandbox(&tenant, shift);
            let claims = self.queue.claim_cases(owner, terms, due);
            processed += self.process_claims(claims.await?).await;
        }
        Ok(processed)
    }

    /// Sorts claimed cases by the work that they need (gathering evidence, certifying, re-evaluating or an expired timer), does
    /// all of it concurrently, and returns how many cases were processed.
    async fn process_claims(&self, claims: Vec<CaseClaim>) -> usize {
        if claims.is_empty() {
            return 0;
        }

        let claimed_cases = match self.queue.load_claimed_case_summaries(claims).await {
            Ok(claimed_cases) => claimed_cases,
            Err(error) => {
                tracing::warn!(%error, "claimed cases could not be read; they are tried again when their leases end");
                return 0;
            }
        };

        let mut to_gather = Vec::new();
        let mut to_certify = Vec::new();
        let mut to_reevaluate = Vec::new();
        let mut timers = Vec::new();
        for (claim, tracked) in claimed_cases {
            let queue = match tracked.case.state {
                State::Submitted | State::Parked | State::Gathering => &mut to_gather,
                State::Licensed => &mut to_certify,
                state
                    if claim.reevaluation_pending
                        && (state.is_cleared_for_export() || state == State::Exited) =>
                {
                    &mut to_reevaluate
                }
                _ => &mut timers,
            };
            queue.push((claim, tracked));
        }

        let handle_timers = futures::stream::iter(timers)
            .map(|(claim, tracked)| async move {
                let clock_offset = self.peers.identity().shift(&claim.tenant);
                let result = clock_offset
                    .scope(self.handle_timer(&claim, &tracked.case))
                    .await;
                match result {
                    // The case keeps its lease, so that its timer is looked at again when the lease ends.
                    Ok(TimerOutcome::Held) => 0,
                    // `false`: handling a timer has not released the claim.
                    result => self.finish_claim(&claim, result.map(|_| false)).await,
                }
            })
            .buffer_unordered(MAX_CONCURRENT)
            .fold(0, |sum, count: usize| async move { sum + count });

        let tenant_groups = |work, cases| {
            group_by_tenant(cases)
                .into_iter()
                .map(move |group| (work, group))
        };
        let groups = tenant_groups(TenantWork::Gather, to_gather)
            .chain(tenant_groups(TenantWork::Reevaluate, to_reevaluate));
        let process_groups = futures::stream::iter(groups)
            .map(|(work, (tenant, cases))| self.process_tenant_cases(work, tenant, cases))
            .buffer_unordered(MAX_CONCURRENT)
            .fold(0, |sum, count: usize| async move { sum + count });

        let (timer_count, group_count, certified_count) = futures::join!(
            handle_timers,
            process_groups,
            self.certify_unless_issuing_suspended(to_certify)
        );
        timer_count + group_count + certified_count
    }

    /// Gathers evidence for cases of one tenant, or re-evaluates them after events. The tenant's clock applies.
    async fn process_tenant_cases(
        &self,
        work: TenantWork,
        tenant: Tenant,
        cases: Vec<ClaimedCase>,
    ) -> usize {
        let span = match work {
            TenantWork::Gather => info_span!(parent: None, "decide cases", cases = cases.len()),
            TenantWork::Reevaluate => {
                info_span!(parent: None, "re-evaluate cases", cases = cases.len())
            }
        };
        link_span(
            &span,
            cases.iter().flat_map(|(claim, _)| &claim.traceparent),
        );

        let processing = async {
            match work {
                TenantWork::Gather => self.gather_evidence(&tenant, cases).await,
                TenantWork::Reevaluate => self.reevaluate_cases(&tenant, cases).await,
            }
        };
        self.peers
            .identity()
            .shift(&tenant)
            .scope(processing)
            .instrument(span)
            .await
    }

    /// Releases the worker's claim on a case where that is still needed, and returns the number of cases to count as processed:
    /// 1, or 0 after a failure. `result` is `Ok(true)` if the last write has released the claim already, and `Ok(false)` if not.
    async fn finish_claim(&self, claim: &CaseClaim, result: Result<bool, Error>) -> usize {
        let (count, should_release) = match result {
            Ok(released) => (1, !released),
            // Another caller may have changed the case meanwhile, such as an exporter who withdrew it. Nothing is lost.
            Err(error) if error.downcast_ref().is_some_and(CaseError::is_overtaken) => (1, true),
            Err(error) => {
                tracing::warn!(%error, case = %claim.id, "a case could not be processed; it is tried again");
                // A conflict with another writer ends soon. After other errors, the case keeps its lease, which delays the retry.
                (0, tongguan_storage::is_contended(&error))
            }
        };

        if should_release && let Err(error) = self.queue.release_claim(claim).await {
            tracing::warn!(%error, "a lease could not be released; it expires by itself");
        }
        count
    }

    /// Handles a case that is due by its timer: sends a deregistration reminder, or expires a reservation or certificate.
    async fn handle_timer(&self, claim: &CaseClaim, case: &Case) -> Result<TimerOutcome, Error> {
        let time = self.case_store.guard_time(self.clock.now()).await?;

        match case.state {
            State::Reserved | State::Exited if case.way_out.is_certificate_used() => {
                if time.is_in_jump(case.way_out.remind_at()) {
                    return Ok(TimerOutcome::Held);
                }
                self.remind_of_deregistration(claim, case).await?;
            }
            State::Certified | State::Reserved => {
                match find_standing(StandingInput::without_judgement(case, time)) {
                    Standing::HeldByClock => return Ok(TimerOutcome::Held),
                    _ => self.handle_expiry(claim, case).await?,
                }
            }
            _ => {}
        }
        Ok(TimerOutcome::Handled)
    }

    /// Ends a reservation or a certificate that has expired.
    async fn handle_expiry(&self, claim: &CaseClaim, case: &Case) -> Result<(), Error> {
        let expire = |issued: &mut IssuedCertificate, case: &mut Case| {
            issued.state = issued
                .state
                .clone()
                .as_of(self.clock.now(), issued.expires_at);
            expire_reservation_or_certificate(issued, case)
        };
        self.change_certificate(claim, case, &expire).await
    }

    /// Reminds the exporter that the deregistration is due, or overdue.
    async fn remind_of_deregistration(&self, claim: &CaseClaim, case: &Case) -> Result<(), Error> {
        let (Some(deadline), None) = (case.way_out.deregister_by(), case.way_out.deregistered())
        else {
            return Ok(());
        };
        let (kind, sentence) = describe_reminder(deadline, self.clock.today_in_china());
        let now = self.clock.now();
        let next = next_reminder_time(deadline, &self.config.deregistration_reminder_days, now);

        let change = |case: &mut Case| {
            case.schedule_reminder(next);
            Ok(AuditEvent::with_reason(kind, &sentence))
        };
        self.change_case(claim, case, &change).await
    }

    /// Changes a claimed case in the name of the service, unless another writer was faster.
    async fn change_case(
        &self,
        claim: &CaseClaim,
        as_read: &Case,
        change: CaseChange<'_>,
    ) -> Result<(), Error> {
        let context = self.callers.system_context(&claim.tenant);
        self.queue
            .change_claimed_case(claim, as_read, &context, change)
            .await
    }

    /// Schedules a retry for licensed cases whose final check before certification cannot run now, and returns how many were
    /// processed. Pending re-evaluations count as done, because that check will read all evidence again.
    async fn postpone_cases(&self, waiting: Vec<(CaseClaim, TrackedCase, PeerError)>) -> usize {
        let to_update = |(claim, mut tracked, error): (CaseClaim, TrackedCase, PeerError)| {
            let case = &mut tracked.case;
            let attempts = case
                .retry_wait
                .as_ref()
                .map_or(1, |parked| parked.attempts + 1);
            let message = error.to_string();
            let event = AuditEvent::with_reason("POSTPONED", &message);
            case.retry_wait = Some(RetryWait {
                peer: "evidence".to_owned(),
                message,
                attempts,
                retry_at: self.next_retry_time(attempts, None),
                details: BTreeMap::new(),
            });

            CaseUpdate {
                lines: vec![AuditEntry::new(case, event)],
                claim,
                tracked,
                outputs: Vec::new(),
                claim_action: ClaimAction::Release { reevaluated: true },
            }
        };

        self.save_updates(waiting.into_iter().map(to_update).collect())
            .await
    }

    /// Returns when to try again. The delay doubles up to one hour. A peer can ask for a longer delay, up to six hours.
    fn next_retry_time(&self, attempts: u32, retry_after_seconds: Option<u64>) -> OffsetDateTime {
        const MAX_DOUBLINGS: u32 = 20;
        const MAX_REQUESTED_SECONDS: u64 = 6 * 3_600;

        let doublings = attempts.saturating_sub(1).min(MAX_DOUBLINGS);
        let first_delay_seconds = self.config.retry_seconds.max(1);
        let backoff_seconds = first_delay_seconds.saturating_mul(2_i64.pow(doublings));
        let backoff = Duration::seconds(backoff_seconds).min(MAX_RETRY_DELAY);

        let requested_seconds = retry_after_seconds.unwrap_or(0).min(MAX_REQUESTED_SECONDS);
        let requested_delay = Duration::seconds(requested_seconds as i64);

        self.clock.now() + backoff.max(requested_delay)
    }
}

/// Ends a reservation or a certificate that has expired. Fails if neither has: another caller changed them since the claim.
fn expire_reservation_or_certificate(
    issued: &mut IssuedCertificate,
    case: &mut Case,
) -> Result<AuditEvent, Error> {
    let reserved = case.state == State::Reserved && !case.way_out.is_certificate_used();
    let expired = issued.state == CertificateState::Expired;
    // `issued.state` is already as of now, so a live certificate of a reserved case means that the reservation has run out.
    let has_ended = expired || reserved && issued.state == CertificateState::Live;
    if !has_ended {
        return Err(CaseError::WriteConflict { id: case.id }.into());
    }

    if reserved {
        case.apply_event(Event::Release)?;
    }
    if expired {
        case.apply_event(Event::Expire)?;
        return Ok(AuditEvent::new("EXPIRED"));
    }
    Ok(AuditEvent::with_reason(
        "RELEASED",
        "the hold ended by itself",
    ))
}

#[cfg(test)]
mod tests;
