//! Two tenants claim one car. A certificate that rests on a tenant's own word only sends the other case to an authority.

use uuid::Uuid;

use super::Case;
use crate::cases::blocker::{BlockerKind, BlockerOrigin, ExportBlocker};
use crate::cases::decision::Decider;
use crate::cases::sources::ExportStep;
use crate::cases::state_chart::{ANNULLABLE_STATES, State};

/// Prefix of the id of a blocker that stands for another tenant's certificate.
const CERTIFIED_ELSEWHERE: &str = "certified-";

impl ExportBlocker {
    /// The blocker for the certificate of this case in another tenant.
    pub fn for_certified_case(case: Uuid) -> Self {
        let id = format!("{CERTIFIED_ELSEWHERE}{case}");
        Self::new(id, BlockerKind::Certified, BlockerOrigin::OtherTenant)
    }
}

impl Case {
    /// True if no authority recorded the licence, the use, the exit or the arrival.
    pub fn rests_on_own_word(&self) -> bool {
        !self.by_authority.contains(&ExportStep::Licence) && !self.may_have_left_by_authority()
    }

    /// Takes back the use, the exit and the deregistration that the tenant recorded itself, and ends the case. Returns false, and
    /// changes nothing, if the certificate is unused or an authority recorded the use, the exit or the arrival.
    pub fn annul_export(&mut self) -> bool {
        let has_left =
            self.way_out.is_certificate_used() && ANNULLABLE_STATES.contains(&self.state);
        if !has_left || self.may_have_left_by_authority() {
            return false;
        }

        self.state = State::Invalidated;
        self.record_revocation();
        self.inspection_to_confirm.clear();
        self.way_out.undo_use();
        true
    }

    /// True if an authority has permitted this case against the certificate of `other`, which must then be revoked.
    pub fn has_won_against(&self, other: Uuid) -> bool {
        self.is_permitted_by_authority()
            && self.has_waived_blocker(&ExportBlocker::for_certified_case(other))
    }

    /// The blocker for other tenants while this case has won a dispute and has no certificate yet. Otherwise the loser could
    /// certify the car again on its own word.
    pub fn to_award_blocker(&self) -> Option<ExportBlocker> {
        let has_won = self
            .officer_answers
            .waived_blockers()
            .iter()
            .any(|id| id.starts_with(CERTIFIED_ELSEWHERE));

        (has_won && self.is_permitted_by_authority()).then(|| {
            let id = format!("awarded-{}", self.id);
            ExportBlocker::new(id, BlockerKind::Awarded, BlockerOrigin::OtherTenant)
        })
    }

    fn is_permitted_by_authority(&self) -> bool {
        let decider = self.decision.as_ref().and_then(|decision| decision.decider);
        matches!(self.state, State::Ready | State::Licensed) && decider == Some(Decider::Authority)
    }

    /// True if an authority recorded the use, the exit or the arrival, or may have done so.
    pub fn may_have_left_by_authority(&self) -> bool {
        // Version 0.1.0 noted only that an authority acted on a case, not in which step.
        let is_unknown = !self.offices.is_empty()
            && self
                .decision
                .as_ref()
                .is_none_or(|decision| decision.fact_sources.is_none());

        is_unknown
            || self.has_attested_arrival
            || self.by_authority.contains(&ExportStep::CustomsUse)
            || self.by_authority.contains(&ExportStep::Exit)
    }
}
