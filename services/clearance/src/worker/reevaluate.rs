//! Re-evaluates decided cases after events, and applies the result to case and certificate.

use std::collections::BTreeMap;

use time::Date;
use tongguan_vocabulary::{Tenant, day_in_china};

use super::Worker;
use crate::cases::domain::decision::{ChangeAfterDecision, ENGINE};
use crate::cases::domain::journal::{StepKind, StepOutcome};
use crate::cases::domain::{Case, Event, State, correction};
use crate::cases::service::judge::current_evidence::{CurrentEvidence, PackDigests};
use crate::cases::service::judge::evidence_set::EvidenceSet;
use crate::cases::service::judge::judging::Purpose;
use crate::cases::service::judge::reevaluation::{ApprovedCase, Reevaluation};
use crate::cases::store::AuditEvent;
use crate::cases::store::case::{AuditEntry, TrackedCase};
use crate::cases::store::claim::CaseClaim;
use crate::cases::store::work::{CaseUpdate, ClaimAction, ClaimedCase};
use crate::error::Error;

impl Worker {
    /// Re-evaluates cases of one tenant after events, applies the results, and returns how many cases were processed.
    pub(super) async fn reevaluate_cases(
        &self,
        tenant: &Tenant,
        claimed: Vec<ClaimedCase>,
    ) -> usize {
        let now = self.clock.now();
        let trusted_day = match self.trusted_time().await {
            Ok(time) => day_in_china(time),
            Err(error) => {
                tracing::warn!(%error, "cases are re-evaluated when their leases end");
                return 0;
            }
        };

        // A suspension ends by itself when a wrong clock is corrected, but a reopened case stays so.
        let (reopenable, others): (Vec<_>, Vec<_>) =
            claimed.into_iter().partition(|(_, tracked)| {
                trusted_day < day_in_china(now) && tracked.case.state == State::Ready
            });

        let mut processed = 0;
        for (cases, day) in [(others, day_in_china(now)), (reopenable, trusted_day)] {
            if !cases.is_empty() {
                processed += self.reevaluate_on_day(tenant, cases, day).await;
            }
        }
        processed
    }

    async fn reevaluate_on_day(
        &self,
        tenant: &Tenant,
        claimed: Vec<ClaimedCase>,
        day: Date,
    ) -> usize {
        let cases: Vec<&Case> = claimed.iter().map(|(_, tracked)| &tracked.case).collect();
        let current = match self
            .judge
            .read_current_evidence(tenant, &cases, Purpose::Review)
            .await
        {
            Ok(current) => current,
            Err(error) => {
                tracing::warn!(%error, "cases could not be re-evaluated after events; they are tried again when their leases end");
                return 0;
            }
        };

        let mut reevaluated = Vec::with_capacity(claimed.len());
        let mut processed = 0;
        for (claim, tracked, result) in self
            .reevaluate_claimed_cases(tenant, claimed, current, day)
            .await
        {
            let applied = match result {
                Ok(result) => self.apply_reevaluation(&claim, tracked, result).await,
                Err(error) => Err(error),
            };
            match applied {
                Ok(()) => reevaluated.push(claim),
                Err(error) => processed += self.finish_claim(&claim, Err(error)).await,
            }
        }

        match self.queue.finish_reevaluations(&reevaluated).await {
            Ok(()) => processed + reevaluated.len(),
            Err(error) => {
                tracing::warn!(%error, "finished re-evaluations could not be recorded; they are repeated when the leases end");
                processed
            }
        }
    }

    /// Acts on the result of a re-evaluation. An invalid decision reopens the case, or suspends its certificate if it has one. An
    /// outdated decision is updated, and a suspended certificate whose decision holds again is reinstated.
    async fn apply_reevaluation(
        &self,
        claim: &CaseClaim,
        tracked: TrackedCase,
        result: Reevaluation,
    ) -> Result<(), Error> {
        let case = &tracked.case;
        match (result, case.state) {
            (Reevaluation::Invalid(change), State::Ready | State::Licensed) => {
                self.reopen_case(claim, &change).await
            }
            (Reevaluation::Invalid(change), State::Certified | State::Reserved) => {
                self.suspend_case(claim, case, &change).await
            }
            (
                Reevaluation::Approved(ApprovedCase {
                    update: Some(evidence),
                    ..
                }),
                State::Ready | State::Licensed,
            ) => self
                .store_updated_decision(claim, tracked, evidence)
                .await
                .map(drop),
            (Reevaluation::Deregistered(day), _) => {
                self.handle_deregistration(claim, case, day).await
            }
            (Reevaluation::Approved(approved), State::Certified)
                if case.suspended_because.is_some() =>
            {
                self.reinstate_certificate(claim, case, &approved).await
            }
            (Reevaluation::Approved(approved), _)
                if approved.inspection_to_confirm != case.inspection_to_confirm =>
            {
                self.record_inspection_to_confirm(claim, case, &approved.inspection_to_confirm)
                    .await
            }
            _ => Ok(()),
        }
    }

    /// Re-evaluates claimed cases of one tenant with the evidence that was just read. Leaves out cases that cannot be read now.
    ///
    /// For most cases, nothing has changed since the decision. Only the others are read completely and evaluated again.
    pub(super) async fn reevaluate_claimed_cases(
        &self,
        tenant: &Tenant,
        claimed: Vec<ClaimedCase>,
        (current, in_force): (Vec<CurrentEvidence>, PackDigests),
        today: Date,
    ) -> Vec<(CaseClaim, TrackedCase, Result<Reevaluation, Error>)> {
        let mut evaluated = Vec::with_capacity(claimed.len());
        let mut changed_cases = Vec::new();
        let mut changed_evidence = BTreeMap::new();
        for ((claim, tracked), current) in claimed.into_iter().zip(current) {
            if let Some(approved) =
                current.approve_if_unchanged(tenant, &tracked.case, &in_force, today)
            {
                evaluated.push((claim, tracked, Ok(Reevaluation::Approved(approved))));
            } else {
                changed_evidence.insert(claim.id, current);
                changed_cases.push(claim);
            }
        }

        if changed_cases.is_empty() {
            return evaluated;
        }

        let changed_cases = self.queue.load_claimed_cases(changed_cases).await.unwrap_or_else(|error| {
            tracing::warn!(%error, "cases could not be read to evaluate them again; they are tried again when their leases end");
            Vec::new()
        });

        let mut reloaded_cases: Vec<ClaimedCase> = Vec::new();
        let mut reloaded_evidence = Vec::new();
        for (claim, tracked) in changed_cases {
            if let Some(evidence) = changed_evidence.remove(&claim.id) {
                reloaded_cases.push((claim, tracked));
                reloaded_evidence.push(evidence);
            }
        }

        let cases: Vec<&Case> = reloaded_cases
            .iter()
            .map(|(_, tracked)| &tracked.case)
            .collect();
        let results = self
            .judge
            .compute_reevaluations(tenant, &cases, reloaded_evidence, &in_force, today)
            .await;
        for ((claim, tracked), result) in reloaded_cases.into_iter().zip(results) {
            evaluated.push((claim, tracked, result));
        }
        evaluated
    }

    /// Reopens a case whose decision is no longer valid.
    pub(super) async fn reopen_case(
        &self,
        claim: &CaseClaim,
        change: &ChangeAfterDecision,
    ) -> Result<(), Error> {
        let reopen = |case: &mut Case| {
            case.apply_event(Event::EvidenceChanged)?;
            case.record_change_after_decision(change);
            Ok(AuditEvent::with_reason("EVIDENCE_CHANGED", &change.reason))
        };
        self.change_case(claim, &reopen).await
    }

    /// Stores the result of a re-evaluation that confirmed the decision. If people decided, only the vehicle data and the last day
    /// to ship are updated.
    pub(super) async fn store_updated_decision(
        &self,
        claim: &CaseClaim,
        mut tracked: TrackedCase,
        evidence: Box<EvidenceSet>,
    ) -> Result<TrackedCase, Error> {
        if !matches!(tracked.case.state, State::Ready | State::Licensed) {
            return Err(Error::LeaseLost { id: claim.id });
        }
        if !evidence.corrections.is_empty() {
            tracked.case.remember_submission();
            correction::merge_corrections(
                &mut tracked.case.corrections,
                evidence.corrections.clone(),
            );
        }

        let vehicle = evidence.vehicle_summary();
        let decision = tracked.case.decision.as_ref();
        let (outputs, event) = if decision.is_none_or(|decision| decision.decided_by == ENGINE) {
            self.rebuild_decision(&claim.tenant, &mut tracked.case, *evidence)
        } else if tracked.case.has_unjudged_trip {
            self.update_last_day_to_ship(&claim.tenant, &mut tracked.case, *evidence);
            (Vec::new(), AuditEvent::new("DECIDED_AGAIN"))
        } else {
            (Vec::new(), AuditEvent::new("VEHICLE_CHANGED"))
        };
        tracked.case.vehicle = vehicle;
        tracked.case.has_unjudged_trip = false;

        let mut updates = [CaseUpdate {
            claim: claim.clone(),
            lines: vec![AuditEntry::new(&tracked.case, event)],
            tracked,
            outputs,
            claim_action: ClaimAction::Keep,
        }];

        let context = self.callers.system_context(&claim.tenant);
        let saved = self.queue.save_updates(&context, &mut updates).await?;
        let [CaseUpdate { tracked, .. }] = updates;
        if saved.is_empty() {
            return Err(Error::LeaseLost { id: claim.id });
        }
        Ok(tracked.mark_as_stored())
    }

    /// A longer voyage must begin earlier, also under a decision that people made. Their last day is never extended.
    fn update_last_day_to_ship(&self, tenant: &Tenant, case: &mut Case, evidence: EvidenceSet) {
        let for_new_trip = self.judge.build_decision(tenant, case, evidence);
        let last_day = for_new_trip.and_then(|decision| decision.ship_by);
        if let Some(decision) = &mut case.decision {
            decision.ship_by = decision.ship_by.into_iter().chain(last_day).min();
        }
    }

    /// Replaces the decision of a case by one under the rule packs now in force, and journals its steps. Returns the step outputs
    /// to store, and the audit event.
    fn rebuild_decision(
        &self,
        tenant: &Tenant,
        case: &mut Case,
        evidence: EvidenceSet,
    ) -> (Vec<(u32, String)>, AuditEvent) {
        let pack_versions: Vec<String> = evidence
            .rule_pack_references()
            .iter()
            .map(|pack| format!("{}@{}", pack.market, pack.version))
            .collect();
        let packs = pack_versions.join(" ");

        let steps = [
            (StepKind::Registry, ""),
            (StepKind::Inspection, ""),
            (StepKind::Reconciliation, ""),
            (StepKind::Rules, packs.as_str()),
        ];

        case.compliance.clone_from(&evidence.compliance);
        let mut outputs = Vec::with_capacity(steps.len());
        for (kind, source_version) in steps {
            let input = evidence.input_json(kind, case);
            let output = evidence.output_json(kind).to_owned();
            let entry = self.build_journal_entry(
                case,
                kind,
                StepOutcome::Answered,
                &input,
                &output,
                source_version.to_owned(),
            );
            outputs.push((entry.number, output));
            case.steps.push(entry);
        }

        // `build_decision` returns `None` only if the rules were not evaluated, and here they were.
        case.decision = self
            .judge
            .build_decision(tenant, case, evidence)
            .or(case.decision.take());
        (outputs, AuditEvent::with_reason("DECIDED_AGAIN", &packs))
    }
}
