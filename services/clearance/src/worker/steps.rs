//! Asks the peers for cases of one tenant: in one call if the peer takes many, otherwise concurrently.

use std::collections::BTreeMap;

use futures::future::BoxFuture;
use futures::{FutureExt as _, StreamExt as _};
use tongguan_rpc::PeerError;
use tongguan_vocabulary::{Tenant, Vin};

use super::Worker;
use super::case_in_progress::CaseInProgress;
use crate::cases::service::judge::evidence_set::{EvidenceSet, StepOutput};
use crate::cases::service::judge::screening::ScreeningRecords;
use crate::domain::cases::Case;
use crate::domain::cases::evidence::{
    InspectionHistory, MaintenanceEvidence, RulesEvaluation, VehicleEvidence,
};
use crate::domain::cases::journal::{StepKind, StepOutcome};
use crate::domain::cases::reconcile::reconcile_sources;
use crate::domain::cases::sandbox::{self, ForcedState};
use crate::error::Error;
use crate::peers::CarToLookUp;

/// Concurrent evaluations for one tenant. The rules service records concurrent ones in one commit.
const MAX_CONCURRENT_EVALUATIONS: usize = 32;

/// The result of a step: an answer to store, or a reason to wait.
pub(super) enum StepResult {
    Completed {
        outcome: StepOutcome,
        output: StepOutput,
        /// Names the version of the evidence in the journal.
        pinned: String,
    },
    Wait(WaitReason),
}

/// Why a case must wait.
pub(super) struct WaitReason {
    pub(super) peer: &'static str,
    pub(super) message: String,
    pub(super) retry_after_seconds: Option<u64>,
    pub(super) details: BTreeMap<String, String>,
}

impl WaitReason {
    fn new(peer: &'static str, message: String) -> Self {
        Self {
            peer,
            message,
            retry_after_seconds: None,
            details: BTreeMap::new(),
        }
    }

    /// A peer's failure says nothing about the vehicle, so the case waits.
    pub(super) fn for_peer(peer: &'static str, error: &PeerError) -> Self {
        Self::new(peer, format!("{peer} did not answer: {error}"))
    }

    /// The source of maintenance records is down, or has not finished its report.
    fn for_records(records: &MaintenanceEvidence) -> Self {
        let mut reason = Self::new("maintenance records", records.describe_outage());
        reason.retry_after_seconds = records.retry_after;
        if !records.provider.is_empty() {
            // An operator may raise the budget long before midnight, and asking costs nothing.
            reason.retry_after_seconds = records.retry_after.filter(|_| records.order_pending);
            reason.details = BTreeMap::from([
                ("provider".to_owned(), records.provider.clone()),
                ("outcome".to_owned(), records.latest_outcome().to_owned()),
            ]);
        }
        reason
    }
}

impl StepResult {
    /// Builds a completed step from an optional answer. `pinned` names the version of the evidence in the journal.
    fn from_lookup<T>(
        value: Option<T>,
        to_output: fn(Option<T>) -> StepOutput,
        pinned: String,
    ) -> Self {
        let outcome = if value.is_some() {
            StepOutcome::Answered
        } else {
            StepOutcome::NothingFound
        };
        Self::Completed {
            outcome,
            output: to_output(value),
            pinned,
        }
    }
}

impl Worker {
    /// Runs one gathering step for these cases, mostly by asking another service, and returns one result per case, in order.
    pub(super) async fn query_peers(
        &self,
        tenant: &Tenant,
        kind: StepKind,
        cases: &[&mut CaseInProgress],
        histories: &ScreeningRecords,
    ) -> Vec<StepResult> {
        let vins = || -> Vec<Vin> { cases.iter().map(|progress| progress.case().vin).collect() };
        match kind {
            StepKind::Registry => {
                let mut answers: Vec<StepResult> =
                    match self.peers.get_vehicles(tenant, &vins()).await {
                        Ok(vehicles) => vehicles.into_iter().map(step_result_of_vehicle).collect(),
                        Err(error) => cases
                            .iter()
                            .map(|_| wait_for_peer("registry", &error))
                            .collect(),
                    };

                // In a sandbox, one magic VIN simulates an outage of the registry.
                for (answer, progress) in answers.iter_mut().zip(cases) {
                    if sandbox::forced_state(tenant, progress.case().vin)
                        == Some(ForcedState::Parked)
                    {
                        let peer = "registry";
                        *answer = wait_for_peer(peer, &PeerError::Unavailable { peer });
                    }
                }
                answers
            }
            StepKind::Inspection => match self.peers.find_inspections(tenant, &vins()).await {
                Ok(histories) => histories
                    .into_iter()
                    .map(step_result_of_inspection)
                    .collect(),
                Err(error) => cases
                    .iter()
                    .map(|_| wait_for_peer("inspection", &error))
                    .collect(),
            },
            StepKind::Maintenance => {
                let stored_answers = match self.peers.find_stored_answers(tenant, &vins()).await {
                    Ok(stored_answers) => stored_answers,
                    Err(error) => {
                        let wait = |_| wait_for_peer("maintenance", &error);
                        return cases.iter().map(wait).collect();
                    }
                };

                let mut lookups = Vec::with_capacity(cases.len());
                for (progress, stored) in cases.iter().zip(&stored_answers) {
                    lookups.push(
                        self.look_up_maintenance(tenant, progress, stored, histories)
                            .boxed(),
                    );
                }
                // No limit applies here: only the maintenance service knows how much load its sources can take.
                let limit = lookups.len();
                run_concurrently(lookups, limit).await
            }
            StepKind::Reconciliation => cases
                .iter()
                .map(|progress| reconcile_documents(progress))
                .collect(),
            StepKind::Rules => {
                let mut evaluations = Vec::with_capacity(cases.len());
                for progress in cases {
                    evaluations.push(
                        self.evaluate_rules(tenant, progress.case(), &progress.evidence)
                            .boxed(),
                    );
                }
                run_concurrently(evaluations, MAX_CONCURRENT_EVALUATIONS).await
            }
        }
    }

    /// Has the rules service judge the facts of a case. If it does not answer, the case waits.
    async fn evaluate_rules(
        &self,
        tenant: &Tenant,
        case: &Case,
        evidence: &EvidenceSet,
    ) -> StepResult {
        let judged = self
            .peers
            .evaluate_case(tenant, &evidence.facts, case)
            .await;
        match judged {
            Ok(judgement) => step_result_of_evaluation(judgement),
            Err(error) => wait_for_peer("destinations", &error),
        }
    }

    /// Looks up the car's maintenance records, and adds what the `stored` answers know besides. The
    /// case waits if the maintenance service or its source is down. Nothing is looked up for a car
    /// that the registry does not know.
    async fn look_up_maintenance(
        &self,
        tenant: &Tenant,
        progress: &CaseInProgress,
        stored: &[String],
        histories: &ScreeningRecords,
    ) -> StepResult {
        let (case, gathered) = (progress.case(), &progress.evidence.gathered);
        let to_output = |records| StepOutput::Maintenance(Box::new(records));
        if gathered.vehicle.is_none() {
            return StepResult::from_lookup(None, to_output, String::new());
        }

        let car_history = match self
            .judge
            .read_whole_history(histories, case, gathered)
            .await
        {
            Ok(car_history) => car_history,
            Err(Error::Peer(error)) => return wait_for_peer(error.peer(), &error),
            Err(error) => {
                let message = format!("the car's history could not be read: {error}");
                return StepResult::Wait(WaitReason::new("clearance", message));
            }
        };
        let car = CarToLookUp {
            case,
            gathered,
            history: &car_history,
        };
        let mut records = match self.peers.look_up_maintenance(tenant, car).await {
            Ok(records) if records.is_outage() => {
                return StepResult::Wait(WaitReason::for_records(&records));
            }
            Ok(records) => records,
            Err(error) => return wait_for_peer("maintenance", &error),
        };

        if let Err(error) = self
            .peers
            .add_stored_answers(tenant, car, stored, &mut records)
            .await
        {
            return wait_for_peer("maintenance", &error);
        }
        let pinned = format!("{} ({})", records.outcome, records.freshness);
        StepResult::from_lookup(Some(records), to_output, pinned)
    }
}

fn wait_for_peer(peer: &'static str, error: &PeerError) -> StepResult {
    StepResult::Wait(WaitReason::for_peer(peer, error))
}

/// Runs single calls, at most `limit` at a time, and returns their results in order.
async fn run_concurrently(calls: Vec<BoxFuture<'_, StepResult>>, limit: usize) -> Vec<StepResult> {
    futures::stream::iter(calls).buffered(limit).collect().await
}

/// Runs the step that compares the case's documents with the registry and the inspection. It calls no other service.
fn reconcile_documents(progress: &CaseInProgress) -> StepResult {
    let gathered = &progress.evidence.gathered;
    let reconciliation = reconcile_sources(
        progress.case(),
        gathered.vehicle.as_ref(),
        gathered.inspection.as_ref(),
    );
    StepResult::Completed {
        outcome: StepOutcome::Answered,
        output: StepOutput::Reconciliation(reconciliation),
        pinned: String::new(),
    }
}

/// Converts the answer of the registry into a completed step. The journal notes the version of the vehicle.
fn step_result_of_vehicle(vehicle: Option<VehicleEvidence>) -> StepResult {
    let pinned = vehicle
        .as_ref()
        .map(|vehicle| format!("version {}", vehicle.version));
    let to_output = |vehicle| StepOutput::Vehicle(Box::new(vehicle));
    StepResult::from_lookup(vehicle, to_output, pinned.unwrap_or_default())
}

/// Converts the answer of the inspection service into a completed step. The journal notes the id of the inspection that counts.
fn step_result_of_inspection(history: InspectionHistory) -> StepResult {
    let (outcome, pinned) = match &history.current {
        Some(inspection) => (StepOutcome::Answered, inspection.id.clone()),
        None => (StepOutcome::NothingFound, String::new()),
    };

    StepResult::Completed {
        outcome,
        output: StepOutput::Inspection(Box::new(history)),
        pinned,
    }
}

/// Converts the answer of the rules service into a completed step. The journal notes the versions of the packs, or the error code
/// if the facts were rejected.
fn step_result_of_evaluation(judgement: RulesEvaluation) -> StepResult {
    let (outcome, pinned) = match &judgement {
        RulesEvaluation::Verdicts(verdicts) => {
            let packs: Vec<String> = verdicts
                .iter()
                .map(|verdict| format!("{}@{}", verdict.market, verdict.version))
                .collect();
            (StepOutcome::Answered, packs.join(" "))
        }
        RulesEvaluation::Refused { code, .. } => (StepOutcome::Refused, code.clone()),
    };

    StepResult::Completed {
        outcome,
        output: StepOutput::Rules(judgement),
        pinned,
    }
}
