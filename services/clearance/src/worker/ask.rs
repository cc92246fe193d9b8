//! Asks the peers for cases of one tenant: in one call if the peer takes many, otherwise concurrently.

use futures::future::BoxFuture;
use futures::{FutureExt as _, StreamExt as _};
use tongguan_rpc::PeerError;
use tongguan_vocabulary::{Tenant, Vin};

use crate::domain::Case;
use crate::domain::evidence::{InspectionEvidence, Judgement, VehicleEvidence};
use crate::domain::journal::{StepKind, StepOutcome};
use crate::domain::reconcile::reconcile;
use crate::domain::sandbox::{self, Forced};
use crate::service::Service;

use super::evidence_set::{EvidenceSet, StepOutput};
use super::gather::CaseInProgress;

/// Concurrent evaluations for one tenant. The rules service records concurrent ones in one commit.
const EVALUATIONS: usize = 32;

/// The result of a step: an answer to store, or a reason to wait.
pub(super) enum Answer {
    Pin {
        outcome: StepOutcome,
        found: StepOutput,
        pinned: String,
    },
    Wait {
        peer: &'static str,
        message: String,
        hint: Option<u64>,
    },
}

impl Answer {
    fn found<T>(value: Option<T>, of: fn(Option<T>) -> StepOutput, pinned: String) -> Self {
        let outcome = if value.is_some() {
            StepOutcome::Answered
        } else {
            StepOutcome::NothingFound
        };
        Self::Pin {
            outcome,
            found: of(value),
            pinned,
        }
    }
}

impl Service {
    /// Returns an answer for each case, in order.
    pub(super) async fn ask(
        &self,
        tenant: &Tenant,
        kind: StepKind,
        asking: &[&mut CaseInProgress],
    ) -> Vec<Answer> {
        let vins = || -> Vec<Vin> { asking.iter().map(|one| one.case().vin).collect() };
        match kind {
            StepKind::Registry => {
                let found = self.peers.vehicles(tenant, &vins()).await;
                let vehicle = |vehicle| StepOutput::Vehicle(Box::new(vehicle));
                let version = |vehicle: &VehicleEvidence| format!("version {}", vehicle.version);
                let mut answers = answers("registry", asking.len(), found, vehicle, version);
                for (answer, one) in answers.iter_mut().zip(asking) {
                    if sandbox::forced(tenant, one.case().vin) == Some(Forced::Parked) {
                        let peer = "registry";
                        *answer = wait(peer, &PeerError::Unavailable { peer });
                    }
                }
                answers
            }
            StepKind::Inspection => {
                let found = self.peers.inspections(tenant, &vins()).await;
                let inspection = |inspection| StepOutput::Inspection(Box::new(inspection));
                let id = |inspection: &InspectionEvidence| inspection.id.clone();
                answers("inspection", asking.len(), found, inspection, id)
            }
            StepKind::Maintenance => {
                let mut looks = Vec::with_capacity(asking.len());
                for one in asking {
                    looks.push(self.look_up(tenant, one.case(), &one.evidence).boxed());
                }
                // No limit applies here: only the maintenance service knows how much load the national system can take.
                let most = looks.len();
                run_concurrently(looks, most).await
            }
            StepKind::Reconciliation => asking.iter().map(|one| compare(one)).collect(),
            StepKind::Rules => {
                let mut judged = Vec::with_capacity(asking.len());
                for one in asking {
                    judged.push(self.judge(tenant, one.case(), &one.evidence).boxed());
                }
                run_concurrently(judged, EVALUATIONS).await
            }
        }
    }

    async fn judge(&self, tenant: &Tenant, case: &Case, evidence: &EvidenceSet) -> Answer {
        let judged = self
            .peers
            .judge(tenant, &evidence.facts, case, self.in_codes())
            .await;
        match judged {
            Ok(judgement) => judged_by(judgement),
            Err(error) => wait("destinations", &error),
        }
    }

    async fn look_up(&self, tenant: &Tenant, case: &Case, evidence: &EvidenceSet) -> Answer {
        if evidence.gathered.vehicle.is_none() {
            return Answer::found(None, StepOutput::Maintenance, String::new());
        }
        match self
            .peers
            .maintenance(tenant, case, &evidence.gathered)
            .await
        {
            Ok(history) if history.is_outage() => {
                let message = format!(
                    "the maintenance records could not be read: {}",
                    history.outcome
                );
                Answer::Wait {
                    peer: "maintenance records",
                    message,
                    hint: history.retry_after,
                }
            }
            Ok(history) => {
                let pinned = format!("{} ({})", history.outcome, history.freshness);
                Answer::found(Some(history), StepOutput::Maintenance, pinned)
            }
            Err(error) => wait("maintenance", &error),
        }
    }
}

fn wait(peer: &'static str, error: &PeerError) -> Answer {
    // A peer's failure says nothing about the vehicle, so the case waits.
    Answer::Wait {
        peer,
        message: format!("{peer} did not answer: {error}"),
        hint: None,
    }
}

/// Converts a peer's response about all cases into one answer per case.
fn answers<T>(
    peer: &'static str,
    count: usize,
    found: Result<Vec<Option<T>>, PeerError>,
    of: fn(Option<T>) -> StepOutput,
    pinned: impl Fn(&T) -> String,
) -> Vec<Answer> {
    match found {
        Ok(found) => found
            .into_iter()
            .map(|one| {
                let pinned = one.as_ref().map_or(String::new(), &pinned);
                Answer::found(one, of, pinned)
            })
            .collect(),
        Err(error) => (0..count).map(|_| wait(peer, &error)).collect(),
    }
}

/// Runs single calls, at most `most` at a time, and returns their answers in order.
async fn run_concurrently(asked: Vec<BoxFuture<'_, Answer>>, most: usize) -> Vec<Answer> {
    futures::stream::iter(asked).buffered(most).collect().await
}

fn compare(one: &CaseInProgress) -> Answer {
    let gathered = &one.evidence.gathered;
    let compared = reconcile(
        one.case(),
        gathered.vehicle.as_ref(),
        gathered.inspection.as_ref(),
    );
    Answer::Pin {
        outcome: StepOutcome::Answered,
        found: StepOutput::Reconciliation(compared),
        pinned: String::new(),
    }
}

fn judged_by(judgement: Judgement) -> Answer {
    let (outcome, pinned) = match &judgement {
        Judgement::Verdicts(verdicts) => {
            let packs: Vec<String> = verdicts
                .iter()
                .map(|verdict| format!("{}@{}", verdict.market, verdict.version))
                .collect();
            (StepOutcome::Answered, packs.join(" "))
        }
        Judgement::Refused { code, .. } => (StepOutcome::Refused, code.clone()),
    };
    Answer::Pin {
        outcome,
        found: StepOutput::Rules(judgement),
        pinned,
    }
}
