//! Gathers evidence in steps and journals each answer; a peer that is down parks the case, never decides it.

use tongguan_certificate::Digest;
use tongguan_rpc::{link_span, tag_trace};
use tongguan_vocabulary::Tenant;
use tracing::{Span, instrument};

use super::Worker;
use super::case_in_progress::{CaseInProgress, GatherStatus};
use super::steps::{StepResult, WaitReason};
use crate::cases::service::judge::evidence_set::StepOutput;
use crate::cases::service::judge::screening::ScreeningRecords;
use crate::cases::store::AuditEvent;
use crate::cases::store::case::AuditEntry;
use crate::cases::store::work::{CaseUpdate, ClaimAction, ClaimedCase};
use crate::domain::cases::case::RetryWait;
use crate::domain::cases::decision::DecisionOutcome;
use crate::domain::cases::journal::{JournalEntry, StepKind, StepOutcome};
use crate::domain::cases::{Case, Event};
use crate::error::Error;
use crate::metrics;

impl Worker {
    /// Runs the gathering steps for cases of one tenant, decides the cases, and returns how many were processed. Steps with
    /// stored answers are skipped. Peers are asked for all cases together. One commit stores the answers with the decisions or
    /// the parking. If the process dies before it, the peers are asked again.
    pub(super) async fn gather_evidence(
        &self,
        tenant: &Tenant,
        claimed: Vec<ClaimedCase>,
    ) -> usize {
        let cases: Vec<&Case> = claimed.iter().map(|(_, tracked)| &tracked.case).collect();
        let own_records = match self.judge.read_own_records(tenant, &cases).await {
            Ok(own_records) => own_records,
            Err(error) => {
                tracing::warn!(%error, "the records of exporters and sales could not be read; their cases are tried again when their leases end");
                return 0;
            }
        };

        let histories = match self.judge.read_screening_records(tenant, &cases).await {
            Ok(histories) => histories,
            Err(error) => {
                tracing::warn!(%error, "the histories of cars could not be read; their cases are tried again when their leases end");
                return 0;
            }
        };

        let mut in_progress: Vec<CaseInProgress> =
            claimed.into_iter().map(CaseInProgress::new).collect();
        for (progress, records) in in_progress.iter_mut().zip(own_records) {
            records.copy_into(&mut progress.update.tracked.case);
            let begun = progress.start_gathering();
            progress.ok_or_mark_failed(begun);
        }

        let cases = in_progress
            .iter_mut()
            .map(|progress| &mut progress.update.tracked.case);
        if let Err(error) = self
            .file_store
            .note_provenance_and_release_quota(tenant, cases.collect())
            .await
        {
            tracing::warn!(%error, "the stored files of cases could not be read; they are tried again when their leases end");
            return 0;
        }

        for kind in StepKind::ALL {
            self.run_step(tenant, kind, &mut in_progress, &histories)
                .await;
        }

        for progress in &mut in_progress {
            if progress.status == GatherStatus::InProgress {
                let concluded = self
                    .screen_and_decide_case(tenant, progress, &histories)
                    .await;
                progress.ok_or_mark_failed(concluded);
            }
        }

        in_progress.retain(|progress| progress.status != GatherStatus::Failed);
        self.save_updates(
            in_progress
                .into_iter()
                .map(|progress| progress.update)
                .collect(),
        )
        .await
    }

    /// Runs one gathering step for all cases that are still in progress. A case whose answer is stored from an earlier attempt
    /// reuses it; for the others the responsible service is asked.
    #[instrument(name = "gather evidence", skip_all, fields(step = ?kind))]
    async fn run_step(
        &self,
        tenant: &Tenant,
        kind: StepKind,
        in_progress: &mut [CaseInProgress],
        histories: &ScreeningRecords,
    ) {
        let mut unanswered = Vec::with_capacity(in_progress.len());
        for progress in in_progress
            .iter_mut()
            .filter(|progress| progress.status == GatherStatus::InProgress)
        {
            let lookup = self
                .judge
                .stored_step_output(tenant, progress.case(), kind)
                .await;
            let Some(stored_output) = progress.ok_or_mark_failed(lookup) else {
                continue;
            };
            let Some(json) = stored_output else {
                unanswered.push(progress);
                continue;
            };

            progress.is_evidence_fresh = false;
            if let Some(output) = progress.ok_or_mark_failed(StepOutput::parse(kind, &json)) {
                progress
                    .evidence
                    .add_output(output, &progress.update.tracked.case);
            }
        }

        if unanswered.is_empty() {
            return;
        }
        let answers = self.query_peers(tenant, kind, &unanswered, histories).await;
        for (progress, answer) in unanswered.into_iter().zip(answers) {
            let recorded = self.record_step_result(kind, progress, answer);
            progress.ok_or_mark_failed(recorded);
        }
    }

    /// Adds an answer to the journal, or parks the case if there is none.
    fn record_step_result(
        &self,
        kind: StepKind,
        progress: &mut CaseInProgress,
        answer: StepResult,
    ) -> Result<(), Error> {
        let input = progress.evidence.input_json(kind, progress.case());
        let CaseUpdate {
            tracked,
            outputs,
            lines,
            ..
        } = &mut progress.update;

        let (entry, output) = match answer {
            StepResult::Completed {
                outcome,
                output: step_output,
                pinned,
            } => {
                progress.evidence.add_output(step_output, &tracked.case);
                let output = progress.evidence.output_json(kind).to_owned();
                let entry =
                    self.build_journal_entry(&tracked.case, kind, outcome, &input, &output, pinned);
                if kind == StepKind::Inspection
                    && let Some(vehicle) = progress.evidence.vehicle_summary()
                {
                    tracked.case.vehicle = Some(vehicle);
                }
                (entry, output)
            }
            StepResult::Wait(reason) => {
                let outcome = StepOutcome::Unreachable;
                let entry = self.build_journal_entry(
                    &tracked.case,
                    kind,
                    outcome,
                    &input,
                    "",
                    reason.peer.to_owned(),
                );
                let event = self.park_case(&mut tracked.case, reason)?;
                lines.push(AuditEntry::new(&tracked.case, event));
                progress.status = GatherStatus::Parked;
                (entry, String::new())
            }
        };

        outputs.push((entry.number, output));
        tracked.case.steps.push(entry);
        Ok(())
    }

    /// Adds blockers and corrections to a case, and decides it. Parks the case if a service does not answer.
    #[instrument(name = "decide case", skip_all, fields(tongguan.case_id = %progress.case().id))]
    async fn screen_and_decide_case(
        &self,
        tenant: &Tenant,
        progress: &mut CaseInProgress,
        histories: &ScreeningRecords,
    ) -> Result<(), Error> {
        link_span(&Span::current(), &progress.update.claim.traceparent);

        let case = &mut progress.update.tracked.case;
        match self
            .judge
            .screen_case(tenant, case, &progress.evidence, histories)
            .await
        {
            Ok(()) => self.decide_gathered_case(tenant, progress),
            Err(Error::Peer(error)) => {
                let event = self.park_case(case, WaitReason::for_peer(error.peer(), &error))?;
                progress.update.lines.push(AuditEntry::new(case, event));
                Ok(())
            }
            Err(error) => Err(error),
        }
    }

    /// Decides a case whose evidence is complete.
    fn decide_gathered_case(
        &self,
        tenant: &Tenant,
        progress: &mut CaseInProgress,
    ) -> Result<(), Error> {
        let no_judgement = || tongguan_storage::Error::corrupt("case_steps.output", "no judgement");
        let evidence = std::mem::take(&mut progress.evidence);
        let decision = self
            .judge
            .build_decision(tenant, progress.case(), evidence)
            .ok_or_else(no_judgement)?;

        let (event, kind) = match decision.outcome {
            DecisionOutcome::Ready => (Event::DecidedReady, "DECIDED_READY"),
            DecisionOutcome::Refused => (Event::DecidedRefused, "DECIDED_REFUSED"),
            DecisionOutcome::NeedsInformation => {
                (Event::DecidedNeedsInformation, "DECIDED_NEEDS_INFORMATION")
            }
        };

        let CaseUpdate { tracked, lines, .. } = &mut progress.update;
        tracked.case.apply_event(event)?;
        tracked.case.decision = Some(decision);
        tag_trace("tongguan.case_state", tracked.case.state.as_str());
        // A stored answer may be for an earlier trip.
        tracked.case.has_unjudged_trip &= !progress.is_evidence_fresh;
        lines.push(AuditEntry::new(&tracked.case, AuditEvent::new(kind)));
        // If no stored answer was reused, the decision has seen every change up to the claim, and needs no re-evaluation for
        // them.
        progress.update.claim_action = ClaimAction::Release {
            reevaluated: progress.is_evidence_fresh,
        };
        Ok(())
    }

    /// Stores the results of cases, and returns how many were processed. If the commit fails as a whole, each case is stored
    /// separately, so that one bad case stops no other.
    pub(super) async fn save_updates(&self, mut updates: Vec<CaseUpdate>) -> usize {
        let Some(first) = updates.first() else {
            return 0;
        };
        let context = self.callers.system_context(&first.claim.tenant);
        let bulk_result = self.queue.save_updates(&context, &mut updates).await;

        let mut processed = 0;
        for update in &mut updates {
            let saved = if let Ok(saved) = &bulk_result {
                Ok(saved.contains(&update.claim.id))
            } else {
                let single_result = self
                    .queue
                    .save_updates(&context, std::slice::from_mut(update))
                    .await;
                single_result.map(|saved| !saved.is_empty())
            };

            let case = &update.tracked.case;
            // A case that waits for a retry has no new decision to count.
            if matches!(saved, Ok(true)) && case.retry_wait.is_none() {
                case.decision.iter().for_each(metrics::record_decision);
            }
            processed += self.finish_claim(&update.claim, saved).await;
        }
        processed
    }

    /// Builds the next entry of a case's journal. `pinned` names the version of the evidence that the step used.
    pub(super) fn build_journal_entry(
        &self,
        case: &Case,
        kind: StepKind,
        outcome: StepOutcome,
        input: &str,
        output: &str,
        pinned: String,
    ) -> JournalEntry {
        JournalEntry {
            number: case.steps.len() as u32 + 1,
            round: case.round,
            kind,
            outcome,
            input_sha256: Digest::of(input.as_bytes()).to_string(),
            output_sha256: Digest::of(output.as_bytes()).to_string(),
            pinned,
            at: self.clock.now(),
        }
    }

    /// Parks a case because `peer` did not answer, and sets the time of its next attempt.
    fn park_case(&self, case: &mut Case, reason: WaitReason) -> Result<AuditEvent, Error> {
        let earlier_attempts = case
            .steps
            .iter()
            .filter(|step| step.round == case.round && step.outcome == StepOutcome::Unreachable)
            .count();
        let attempts = earlier_attempts as u32 + 1;

        case.apply_event(Event::Park)?;
        let event = AuditEvent::with_reason("PARKED", &reason.message);
        case.retry_wait = Some(RetryWait {
            peer: reason.peer.to_owned(),
            message: reason.message,
            attempts,
            retry_at: self.next_retry_time(attempts, reason.retry_after_seconds),
            details: reason.details,
        });
        Ok(event)
    }
}
