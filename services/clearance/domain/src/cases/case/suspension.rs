//! Records in a case why its decision no longer holds.

use time::Date;

use super::Case;
use crate::cases::blocker::ExportBlocker;
use crate::cases::decision::ChangeAfterDecision;
use crate::cases::ground::{Ground, parse_missed_last_day};
use crate::cases::{Event, IllegalTransition};

/// Why a decision no longer holds. It has no grounds if version 0.6.0 or earlier wrote the case.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Suspension(pub(super) ChangeAfterDecision);

impl Suspension {
    /// A suspension of which only the ban and the blockers are known. `None` if it has neither.
    pub(super) fn with_unknown_ground(
        bans_export: bool,
        blockers: Vec<ExportBlocker>,
    ) -> Option<Self> {
        (bans_export || !blockers.is_empty()).then(|| {
            Self(ChangeAfterDecision {
                bans_export,
                blockers,
                ..ChangeAfterDecision::question(Ground::Unknown)
            })
        })
    }

    /// Reduces it to what the car's other cases may read.
    pub(in crate::cases) fn into_history(self) -> Option<Self> {
        Self::with_unknown_ground(self.0.bans_export, self.0.blockers)
    }
}

impl Case {
    /// True if the decision no longer holds.
    pub fn is_suspended(&self) -> bool {
        self.suspension.is_some()
    }

    /// Why the decision no longer holds, as the sentence that people read.
    pub fn suspended_because(&self) -> Option<&str> {
        Some(&self.recorded_change()?.reason)
    }

    /// The grounds from which that sentence was made.
    pub fn grounds_of_suspension(&self) -> &[Ground] {
        self.recorded_change().map_or(&[], |change| &change.grounds)
    }

    /// True if the suspension forbids the export. Then no officer can release the vehicle while its
    /// cause lasts.
    pub fn is_barred(&self) -> bool {
        self.recorded_change()
            .is_some_and(|change| change.bans_export)
    }

    /// Blockers that were found after the decision.
    pub fn late_blockers(&self) -> &[ExportBlocker] {
        self.recorded_change()
            .map_or(&[], |change| &change.blockers)
    }

    fn recorded_change(&self) -> Option<&ChangeAfterDecision> {
        self.suspension.as_ref().map(|suspension| &suspension.0)
    }

    /// Records why the decision no longer holds.
    pub fn record_change_after_decision(&mut self, change: &ChangeAfterDecision) {
        self.suspension = Some(Suspension(change.clone()));

        // Officers confirmed the removal of an earlier mark, not of this one.
        if change.grounds.iter().any(Ground::is_theft) {
            self.officer_answers
                .reopen_question(&Ground::removed_theft().to_string());
        }
    }

    /// True if the case has recorded this very change.
    pub fn has_recorded(&self, change: &ChangeAfterDecision) -> bool {
        self.suspended_because() == Some(&change.reason) && self.is_barred() == change.bans_export
    }

    /// Takes the permission from a case without a certificate, which must then be submitted again.
    pub fn reopen(&mut self, change: &ChangeAfterDecision) -> Result<(), IllegalTransition> {
        self.apply_event(Event::EvidenceChanged)?;
        self.record_change_after_decision(change);
        Ok(())
    }

    /// Reopens a READY case that cannot be applied for because of this obstacle, so that it can be
    /// submitted.
    pub fn reopen_for_submission(
        &mut self,
        obstacle: Option<&ChangeAfterDecision>,
    ) -> Result<(), IllegalTransition> {
        let Some(change) = obstacle.filter(|_| self.awaits_application()) else {
            return Ok(());
        };
        self.reopen(change)
    }

    /// Makes a decided case need a new submission. An earlier ground for that stays.
    pub fn mark_decision_as_outdated(&mut self, ground: Ground) {
        if self.decision.is_some() && !self.is_suspended() {
            self.record_change_after_decision(&ChangeAfterDecision::question(ground));
        }
    }

    /// Records that nothing stands against the decision any more.
    pub fn clear_change_after_decision(&mut self) {
        self.suspension = None;
    }

    /// The last day to ship, if nothing but its passing has suspended the certificate.
    pub fn missed_last_day(&self) -> Option<Date> {
        match self.grounds_of_suspension() {
            [Ground::MissedLastDay { last_day }] => Some(*last_day),
            [] => parse_missed_last_day(self.suspended_because()?),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;
    use time::macros::date;

    use super::*;
    use crate::samples::sample_case;

    const LAST_DAY: Date = date!(2026 - 03 - 20);
    const MISSED: &str = "the destination admits this car only if it was shipped by 2026-03-20";

    #[test]
    fn missed_last_day_counts_only_as_the_only_ground() {
        let mut case = sample_case();
        let mut change =
            ChangeAfterDecision::export_ban(Ground::MissedLastDay { last_day: LAST_DAY });

        case.record_change_after_decision(&change);
        assert_eq!(case.missed_last_day(), Some(LAST_DAY));

        change.grounds.push(Ground::Deregistered);
        case.record_change_after_decision(&change);
        assert_eq!(case.missed_last_day(), None);
    }

    #[test]
    fn sentence_of_an_earlier_release_keeps_its_meaning() {
        let with_ban = format!("{MISSED}; the vehicle was deregistered");

        for (sentence, expected) in [(MISSED, Some(LAST_DAY)), (&with_ban, None)] {
            let mut stored = json!(sample_case());
            stored["suspended_because"] = json!(sentence);

            let case: Case = serde_json::from_value(stored).unwrap();

            assert_eq!(case.missed_last_day(), expected, "{sentence}");
        }
    }

    #[test]
    fn stored_grounds_are_read_again_also_beside_one_of_a_later_release() {
        let missed = Ground::MissedLastDay { last_day: LAST_DAY };
        let mut stored = json!(sample_case());
        stored["suspended_because"] = json!(MISSED);
        stored["grounds"] = json!([missed, { "ground": "recalled", "campaign": "R-1" }]);

        let case: Case = serde_json::from_value(stored).unwrap();

        assert_eq!(case.grounds_of_suspension(), [missed, Ground::Unknown]);
    }
}
