//! Stores the standing of a judged car in its case and its certificate.

use tongguan_vocabulary::Tenant;

use super::Worker;
use crate::cases::error::CaseError;
use crate::cases::service::judge::evidence_set::EvidenceSet;
use crate::cases::service::judge::judging::JudgedCase;
use crate::cases::store::AuditEvent;
use crate::cases::store::case::{AuditEntry, TrackedCase};
use crate::cases::store::claim::CaseClaim;
use crate::cases::store::work::{CaseUpdate, ClaimAction};
use crate::certificates::service::issue::ApprovedCar;
use crate::domain::cases::calendar::GuardedTime;
use crate::domain::cases::decision::{ChangeAfterDecision, ENGINE};
use crate::domain::cases::journal::{StepKind, StepOutcome};
use crate::domain::cases::{Case, Event, State, correction};
use crate::domain::certificates::certificate::CertificateState;
use crate::domain::certificates::standing::{Standing, StandingInput, find_standing};
use crate::error::Error;

/// What is left to do for a case whose standing is stored.
pub(super) enum StoredStanding {
    /// Nothing stands against the car, so a licensed one gets its certificate.
    Approved(TrackedCase, ApprovedCar),
    /// The case waits until the clock can be trusted.
    HeldByClock(TrackedCase),
    Done,
}

impl Worker {
    pub(super) async fn store_standing(
        &self,
        claim: &CaseClaim,
        mut tracked: TrackedCase,
        judged: JudgedCase,
        certificate: Option<&CertificateState>,
        time: GuardedTime,
    ) -> Result<StoredStanding, Error> {
        self.judge
            .save_current_judgement(&claim.tenant, claim.id, &judged)
            .await?;

        // The update comes first, because it can move the last day of the certificate to come.
        let approval = judged.judgement.approve(&tracked.case).ok();
        if approval.is_some()
            && matches!(tracked.case.state, State::Ready | State::Licensed)
            && let Some(evidence) = judged.find_update(&tracked.case)
        {
            tracked = self
                .store_updated_decision(claim, tracked, evidence)
                .await?;
        }

        let case = &tracked.case;
        let standing = find_standing(StandingInput {
            certificate,
            judgement: Some(&judged.judgement),
            ..StandingInput::without_judgement(case, time)
        });
        let to_confirm = &judged.inspection_to_confirm;
        match (standing, approval) {
            (Standing::Holds, None) => {}
            (Standing::Holds, Some(approval)) => {
                if *to_confirm != case.inspection_to_confirm {
                    self.record_inspection_to_confirm(claim, case, to_confirm)
                        .await?;
                }
                let is_to_certify = case.state == State::Licensed;
                let current_decision = is_to_certify
                    .then(|| {
                        self.judge
                            .build_current_decision(&claim.tenant, case, &judged)
                    })
                    .flatten()
                    .map(Box::new);
                let approved = ApprovedCar {
                    approval,
                    current_decision,
                };
                return Ok(StoredStanding::Approved(tracked, approved));
            }
            (Standing::Reopen(change), _) => self.reopen_case(claim, case, &change).await?,
            (Standing::Suspend(change), _) => self.suspend_case(claim, case, &change).await?,
            (Standing::Reinstate(approval), _) => {
                self.reinstate_certificate(claim, case, &approval, to_confirm)
                    .await?;
            }
            (Standing::Lapse, _) if case.is_certified() => self.handle_expiry(claim, case).await?,
            (Standing::Lapse, _) => self.expire_uncertified_case(claim, case).await?,
            (Standing::HeldByClock, _) => return Ok(StoredStanding::HeldByClock(tracked)),
        }
        Ok(StoredStanding::Done)
    }

    /// Reopens a case whose decision is no longer valid.
    pub(super) async fn reopen_case(
        &self,
        claim: &CaseClaim,
        judged: &Case,
        change: &ChangeAfterDecision,
    ) -> Result<(), Error> {
        let reopen = |case: &mut Case| {
            case.reopen(change)?;
            Ok(AuditEvent::with_reason("EVIDENCE_CHANGED", &change.reason))
        };
        self.change_case(claim, judged, &reopen).await
    }

    async fn expire_uncertified_case(&self, claim: &CaseClaim, judged: &Case) -> Result<(), Error> {
        let expire = |case: &mut Case| {
            case.apply_event(Event::Expire)?;
            let limit = case
                .certificate_expiry_day_and_limit()
                .map_or("its last day", |(_, limit)| limit.description());
            let reason = format!("{limit} ended before the certificate was issued");
            Ok(AuditEvent::with_reason("EXPIRED", &reason))
        };
        self.change_case(claim, judged, &expire).await
    }

    /// Stores the result of a re-evaluation that confirmed the decision. If people decided, only the vehicle data and the last day
    /// to ship are updated.
    async fn store_updated_decision(
        &self,
        claim: &CaseClaim,
        mut tracked: TrackedCase,
        evidence: Box<EvidenceSet>,
    ) -> Result<TrackedCase, Error> {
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
            return Err(CaseError::WriteConflict { id: claim.id }.into());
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

        let has_new_answers = case
            .decision
            .as_ref()
            .is_some_and(|decision| evidence.has_answers_unknown_to(decision));
        let steps: Vec<StepKind> = StepKind::ALL
            .into_iter()
            .filter(|kind| *kind != StepKind::Maintenance || has_new_answers)
            .collect();

        case.decision_records
            .record_compliance(evidence.compliance.clone());
        let mut outputs = Vec::with_capacity(steps.len());
        for kind in steps {
            let source_version = if kind == StepKind::Rules {
                packs.as_str()
            } else {
                ""
            };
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
