//! Judges decided cases again, and says what follows for their decisions. It changes no case: the caller acts on the result.

use futures::{FutureExt as _, StreamExt as _};
use time::Date;
use tongguan_vocabulary::Tenant;

use super::Judge;
use super::current_evidence::{CurrentEvidence, PackDigests};
use super::evidence_set::EvidenceSet;
use super::judging::{JudgingContext, MAX_CONCURRENT, Purpose};
use crate::cases::domain::decision::{ChangeAfterDecision, ENGINE};
use crate::cases::domain::judgement::Approval;
use crate::cases::domain::{Case, State};
use crate::error::Error;

/// The result of comparing a decided case with its current evidence.
pub(crate) enum Reevaluation {
    /// The decision holds.
    Approved(ApprovedCase),
    /// The decision is no longer valid, for this reason.
    Invalid(ChangeAfterDecision),
    /// The certificate was used, and the registry says that the vehicle was deregistered on this day.
    Deregistered(Date),
    /// The car has left, so no change but its deregistration affects the case.
    Exited,
}

/// A case against whose car nothing stands.
pub(crate) struct ApprovedCase {
    pub(crate) approval: Approval,
    /// The evidence for an updated decision, if packs, trip, application date, compliance status or vehicle data changed.
    pub(crate) update: Option<Box<EvidenceSet>>,
    /// The inspection whose body must still confirm values; empty if there is none.
    pub(crate) inspection_to_confirm: String,
}

impl CurrentEvidence {
    /// The shortcut for most cases: approves one whose evidence and rule packs are still those of its decision. It needs only the
    /// summary of the decision, and asks no service.
    pub(crate) fn approve_if_unchanged(
        &self,
        tenant: &Tenant,
        case: &Case,
        in_force: &PackDigests,
        day: Date,
    ) -> Option<ApprovedCase> {
        // A stored judgement must be deleted once the decision is current again.
        if !self.matches_decision(case, in_force) || self.stored_judgement.is_some() {
            return None;
        }

        Some(ApprovedCase {
            approval: self
                .judge_without_rules(tenant, case, day)
                .approve(case)
                .ok()?,
            update: None,
            inspection_to_confirm: self.inspection_to_confirm(case).unwrap_or_default(),
        })
    }
}

impl Judge {
    /// Judges complete cases of one tenant again. Returns one result per case, in order.
    pub(crate) async fn compute_reevaluations(
        &self,
        tenant: &Tenant,
        cases: &[&Case],
        current: Vec<CurrentEvidence>,
        in_force: &PackDigests,
        day: Date,
    ) -> Vec<Result<Reevaluation, Error>> {
        let context = JudgingContext {
            tenant,
            in_force,
            purpose: Purpose::Review,
            day,
        };

        let mut results = Vec::with_capacity(cases.len());
        for (case, evidence) in cases.iter().zip(current) {
            results.push(self.reevaluate_case(context, case, evidence).boxed());
        }
        futures::stream::iter(results)
            .buffered(MAX_CONCURRENT)
            .collect()
            .await
    }

    async fn reevaluate_case(
        &self,
        context: JudgingContext<'_>,
        case: &Case,
        current: CurrentEvidence,
    ) -> Result<Reevaluation, Error> {
        let vehicle = current.gathered.vehicle.as_ref();
        if case.is_certificate_used
            && let Some(day) = vehicle.and_then(|vehicle| vehicle.deregistered)
        {
            return Ok(Reevaluation::Deregistered(day.last()));
        }
        if case.state == State::Exited {
            return Ok(Reevaluation::Exited);
        }

        let inspection_to_confirm = current.inspection_to_confirm(case).unwrap_or_default();
        let judged = self.judge_case(context, case, current).await?;

        Ok(match judged.judgement.approve(case) {
            Ok(approval) => Reevaluation::Approved(ApprovedCase {
                approval,
                update: judged
                    .evidence
                    .filter(|evidence| is_outdated(case, evidence)),
                inspection_to_confirm,
            }),
            Err(change) => Reevaluation::Invalid(change),
        })
    }
}

/// True if the case stores other vehicle data, or a decision on other inputs, than this evidence has.
fn is_outdated(case: &Case, evidence: &EvidenceSet) -> bool {
    // Decisions by people stay valid under all packs.
    let needs_new_decision = case.decision.as_ref().is_some_and(|decision| {
        decision.decided_by == ENGINE
            && (evidence.compliance != case.compliance
                || evidence.rule_pack_references() != decision.packs
                || !decision.is_for_application_date(case.application_date()))
    });
    needs_new_decision || case.has_unjudged_trip || evidence.vehicle_summary() != case.vehicle
}
