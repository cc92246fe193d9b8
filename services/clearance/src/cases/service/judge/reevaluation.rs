//! Judges decided cases again for the worker, and asks it to do so.

use futures::{FutureExt as _, StreamExt as _};
use time::Date;
use tongguan_vocabulary::{Tenant, Vin};
use uuid::Uuid;

use super::Judge;
use super::current_evidence::{CurrentEvidence, PackDigests};
use super::evidence_set::EvidenceSet;
use super::judging::{JudgedCase, JudgingContext, MAX_CONCURRENT, Purpose};
use crate::domain::cases::Case;
use crate::domain::cases::decision::ENGINE;
use crate::error::Error;

impl JudgedCase {
    /// The evidence for an updated decision, if packs, trip, application date, compliance status,
    /// repair records or vehicle data changed.
    pub(crate) fn find_update(&self, case: &Case) -> Option<Box<EvidenceSet>> {
        self.evidence
            .as_ref()
            .filter(|evidence| is_outdated(case, evidence))
            .cloned()
    }
}

impl Judge {
    /// Judges complete cases of one tenant again. Returns one result per case, in order.
    pub(crate) async fn judge_for_review(
        &self,
        tenant: &Tenant,
        cases: &[&Case],
        current: &[CurrentEvidence],
        in_force: &PackDigests,
        day: Date,
    ) -> Vec<Result<JudgedCase, Error>> {
        let context = JudgingContext {
            tenant,
            in_force,
            purpose: Purpose::Review,
            day,
        };

        let mut results = Vec::with_capacity(cases.len());
        for (case, evidence) in cases.iter().zip(current) {
            results.push(self.judge_case(context, case, evidence).boxed());
        }
        futures::stream::iter(results)
            .buffered(MAX_CONCURRENT)
            .collect()
            .await
    }

    /// Stores the last day and the conditions of a car, if they have changed.
    pub(crate) async fn save_current_judgement(
        &self,
        tenant: &Tenant,
        case_id: Uuid,
        judged: &JudgedCase,
    ) -> Result<(), Error> {
        if !judged.is_current_stored {
            let current = judged.current.as_ref();
            self.store
                .save_current_judgement(tenant, case_id, current)
                .await?;
        }
        Ok(())
    }

    /// Asks the worker to store the standing of these cars. A failure delays only lists and events.
    pub(crate) async fn request_reevaluation(&self, tenant: &Tenant, vins: Vec<Vin>) {
        if vins.is_empty() {
            return;
        }

        let (store, tenant) = (self.store.clone(), tenant.clone());
        let marking = async move { store.mark_cars_for_reevaluation(&tenant, &vins).await };
        match self.callers.tasks.run_to_completion(marking).await {
            Ok(()) => self.wake_worker.notify_one(),
            Err(error) => tracing::warn!(%error, "cars could not be marked to be judged again"),
        }
    }
}

/// True if the case stores other vehicle data, or a decision on other inputs, than this evidence has.
fn is_outdated(case: &Case, evidence: &EvidenceSet) -> bool {
    // Decisions by people stay valid under all packs.
    let needs_new_decision = case.decision.as_ref().is_some_and(|decision| {
        decision.decided_by == ENGINE
            && (evidence.compliance.as_ref() != case.decision_records.compliance()
                || evidence.rule_pack_references() != decision.packs
                || evidence.has_answers_unknown_to(decision)
                || !decision.is_for_application_date(case.application_date()))
    });
    needs_new_decision || case.has_unjudged_trip || evidence.vehicle_summary() != case.vehicle
}
