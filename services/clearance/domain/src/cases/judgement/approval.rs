//! The proof that nothing stands against a car.

use time::Date;
use uuid::Uuid;

use super::Judgement;
use crate::cases::case::{Case, VehicleSummary};
use crate::cases::correction::Correction;

/// The case as it was when its evidence was read. A car is judged before the transaction that acts
/// on it, which compares the stamp.
#[derive(Debug, Clone)]
pub struct CaseStamp {
    id: Uuid,
    round: u32,
    certificate: Option<Uuid>,
    suspended_because: Option<String>,
    version: u64,
}

impl CaseStamp {
    /// Stamps a case as it is now.
    pub fn of(case: &Case) -> Self {
        Self {
            id: case.id,
            round: case.round,
            certificate: case.certificate(),
            suspended_because: case.suspended_because().map(str::to_owned),
            version: case.version,
        }
    }

    /// Fails if the case was submitted, certified, suspended or reinstated since.
    pub fn ensure_matches(&self, case: &Case) -> Result<(), StaleJudgement> {
        let matches = self.id == case.id
            && self.round == case.round
            && self.certificate == case.certificate()
            && self.suspended_because.as_deref() == case.suspended_because();
        matches.then_some(()).ok_or(StaleJudgement)
    }

    /// Also fails for any other change, such as an officer's proposal, which older evidence must not
    /// undo. A valid certificate is exempt, so that its exporter cannot delay a suspension by edits.
    pub fn ensure_evidence_fits(&self, case: &Case) -> Result<(), StaleJudgement> {
        let has_valid_certificate = case.is_certified() && !case.is_suspended();
        if self.version != case.version && !has_valid_certificate {
            return Err(StaleJudgement);
        }
        self.ensure_matches(case)
    }
}

/// The case was submitted, certified, suspended or reinstated after its car was judged.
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
        self.stamp.ensure_matches(case)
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

#[cfg(test)]
mod tests {
    use time::OffsetDateTime;

    use super::*;
    use crate::cases::State;
    use crate::cases::decision::ChangeAfterDecision;
    use crate::cases::ground::Ground;
    use crate::samples::{sample_case, sample_certification};

    #[test]
    fn evidence_of_an_earlier_version_may_only_judge_a_valid_certificate() {
        let ready = |version| Case {
            version,
            state: State::Ready,
            ..sample_case()
        };
        let valid = |version| Case {
            state: State::Certified,
            certification: Some(sample_certification(
                Uuid::nil(),
                OffsetDateTime::UNIX_EPOCH,
            )),
            ..ready(version)
        };
        let suspended = |version| {
            let mut case = valid(version);
            case.record_change_after_decision(&ChangeAfterDecision::question(Ground::Deregistered));
            case
        };
        let fits =
            |earlier: &Case, case: &Case| CaseStamp::of(earlier).ensure_evidence_fits(case).is_ok();

        assert!(fits(&ready(1), &ready(1)));
        assert!(fits(&suspended(1), &suspended(1)));
        assert!(fits(&valid(1), &valid(2)));

        assert!(!fits(&ready(1), &ready(2)));
        assert!(!fits(&ready(1), &valid(2)));
        assert!(!fits(&valid(1), &suspended(2)));
        assert!(!fits(&suspended(1), &valid(2)));
    }
}
