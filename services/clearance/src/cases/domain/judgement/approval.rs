//! The proof that nothing stands against a car.

use time::Date;
use uuid::Uuid;

use super::Judgement;
use crate::cases::domain::case::{Case, VehicleSummary};
use crate::cases::domain::correction::Correction;

/// Identifies the case as it was judged. A car is judged before the transaction that acts on it, which compares the stamp.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct CaseStamp {
    id: Uuid,
    round: u32,
    suspended_because: Option<String>,
}

impl CaseStamp {
    pub(super) fn of(case: &Case) -> Self {
        Self {
            id: case.id,
            round: case.round,
            suspended_because: case.suspended_because.clone(),
        }
    }
}

/// The case was submitted, suspended or reinstated after its car was judged.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("the case changed while its car was judged: read it again, then repeat the call")]
pub struct StaleJudgement;

/// The proof that a judgement found nothing against a car. Only [`Judgement::approve`] makes one.
#[derive(Debug, Clone)]
pub struct Approval {
    stamp: CaseStamp,
    vehicle: Option<Box<VehicleSummary>>,
    corrections: Vec<Correction>,
    ship_by: Option<Date>,
}

impl Approval {
    pub(super) fn from_judgement(judgement: &Judgement) -> Self {
        Self {
            stamp: judgement.stamp.clone(),
            vehicle: judgement.vehicle.clone().map(Box::new),
            corrections: judgement.corrections.clone(),
            ship_by: judgement.ship_by,
        }
    }

    /// An approval without a judgement, for tests of the steps that take one.
    #[cfg(test)]
    pub(crate) fn for_test(case: &Case, corrections: Vec<Correction>) -> Self {
        Self {
            stamp: CaseStamp::of(case),
            vehicle: case.vehicle.clone().map(Box::new),
            corrections,
            ship_by: None,
        }
    }

    /// Fails unless this is the case that was judged, as it was then.
    pub fn ensure_covers(&self, case: &Case) -> Result<(), StaleJudgement> {
        if self.stamp == CaseStamp::of(case) {
            Ok(())
        } else {
            Err(StaleJudgement)
        }
    }

    /// The vehicle as it was judged; `None` if the registry does not know it.
    pub fn vehicle(&self) -> Option<&VehicleSummary> {
        self.vehicle.as_deref()
    }

    /// The values that changed since the decision.
    pub fn corrections(&self) -> &[Correction] {
        &self.corrections
    }

    /// The last day to ship under the rules in force.
    pub fn ship_by(&self) -> Option<Date> {
        self.ship_by
    }
}
