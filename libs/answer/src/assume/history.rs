//! The history of a car: what its stated facts imply, and the conditions that stand for what nobody stated.

use time::Date;
use tongguan_language::user_text::to_single_line;
use tongguan_rules::{Fact, Facts, day};

use super::CarWithAssumptions;
use crate::codes::{
    FUTURE_REGISTRATION, NOT_REGISTERED, UNREAD_COLUMN, VIN_PLACEHOLDER, need_from_code,
    remark_with_value,
};

/// Maximum number of characters of a heading in a remark.
const MAX_HEADING_CHARS: usize = 40;

/// The words that are surely in a set.
pub(crate) fn known_set_members(facts: &Facts, fact: Fact) -> Vec<&'static str> {
    // For a set, `lo` has one bit for each word that is certainly a member.
    let bits = facts.slot(fact).lo;
    let words = fact.kind().words().iter().enumerate();

    words
        .filter(|(index, _)| bits & (1 << index) != 0)
        .map(|(_, word)| *word)
        .collect()
}

impl CarWithAssumptions {
    /// Adds a remark for each doubtful input: a registration in the future or none at all, a placeholder VIN, an unread
    /// column. A registration after the application is dropped, because it would pass every age limit.
    pub(super) fn add_data_quality_remarks(&mut self, today: Date) {
        let today = day::from_date(today);
        let registered = self.facts.slot(Fact::FirstRegistered);

        if registered.lo > today {
            let remark = remark_with_value(FUTURE_REGISTRATION, &day::format_interval(registered));
            self.remarks.push(remark);
            if self.facts.slot(Fact::ApplicationDate).lo < registered.lo {
                self.facts.forget(Fact::FirstRegistered);
                self.infer_silently_if_unknown(Fact::EverRegistered, |facts| {
                    facts.set_flag(Fact::EverRegistered, true)
                });
            }
        } else if self.facts.is_known(Fact::FirstRegistered) && registered.hi > today {
            // The current month or year means its days up to today.
            self.facts.forget(Fact::FirstRegistered);
            self.infer_range_silently(Fact::FirstRegistered, registered.lo, today);
        }

        if self.is_unregistered() {
            self.remarks.push(need_from_code(NOT_REGISTERED));
        }
        // A flag whose lowest possible value is 1 is known to be true.
        if self.facts.slot(Fact::VinPlaceholder).lo == 1 {
            self.remarks.push(need_from_code(VIN_PLACEHOLDER));
        }
        if let Some(heading) = self.unreadable_column_heading() {
            self.remarks
                .push(remark_with_value(UNREAD_COLUMN, &heading));
        }
    }

    /// The heading of a column that can bar the car and was not understood, fit to be shown.
    pub(crate) fn unreadable_column_heading(&self) -> Option<String> {
        let heading = to_single_line(self.facts.text(Fact::UnreadColumn)?);

        Some(heading.chars().take(MAX_HEADING_CHARS).collect())
    }

    /// Whether the car is stated to have never been registered.
    pub(crate) fn is_unregistered(&self) -> bool {
        self.facts.slot(Fact::EverRegistered).hi == 0
    }

    /// Copies a stated theft, damage or former use to the other facts by which rules ask about the same thing.
    pub(super) fn propagate_theft_damage_and_use(&mut self) {
        // A flag whose lowest possible value is 1 is known to be true.
        if self.facts.slot(Fact::Stolen).lo == 1 {
            self.add_set_member(Fact::Prohibitions, "obtained_by_crime");
        }
        // C is the police status of a stolen vehicle.
        if known_set_members(&self.facts, Fact::StatusLetters).contains(&"C") {
            self.infer_silently_if_unknown(Fact::Stolen, |facts| {
                facts.set_flag(Fact::Stolen, true)
            });
        }

        for (record, damage) in [(Fact::FloodOnRecord, "flood"), (Fact::FireOnRecord, "fire")] {
            if self.facts.slot(record).lo == 1 {
                self.add_set_member(Fact::Damage, damage);
            }
        }

        let former_use = match self.facts.word(Fact::UseNature) {
            Some("taxi" | "taxi_to_non_operating") => "taxi",
            Some("ride_hailing" | "ride_hailing_to_non_operating") => "ride_hailing",
            Some("training") => "driving_school",
            Some("school_bus") => "school_transport",
            Some("city_bus" | "road_passenger" | "tourist") => "bus_service",
            Some(word @ ("rental" | "police" | "ambulance" | "freight")) => word,
            _ => return,
        };
        self.add_set_member(Fact::PreviousUse, former_use);
    }

    /// Adds a word to a set, and keeps what else is known about the set.
    fn add_set_member(&mut self, fact: Fact, word: &'static str) {
        // For a set, `hi` has one bit for each word that may be a member.
        let possible_bits = self.facts.slot(fact).hi;
        let absent: Vec<&str> = fact
            .kind()
            .words()
            .iter()
            .enumerate()
            .filter(|(index, _)| possible_bits & (1 << index) == 0)
            .map(|(_, absent)| *absent)
            .collect();

        let mut present = known_set_members(&self.facts, fact);
        present.push(word);

        if self.facts.set_bounds(fact, &present, &absent).is_err() {
            self.facts.forget(fact);
        }
    }

    /// Assumes that a passenger car is in private use, unless it is known to have had another use.
    pub(super) fn assume_private_use(&mut self) {
        let uses = known_set_members(&self.facts, Fact::PreviousUse);
        if self.facts.word(Fact::Category) == Some("M1")
            && uses.iter().all(|word| *word == "private")
            && !self.is_in_commercial_use()
        {
            self.assume_text(Fact::UseNature, "non_operating");
        }
    }

    /// Whether the car is known to be in some commercial use, without saying which. The facts express this by excluding
    /// `private` from the former uses and leaving the others open.
    fn is_in_commercial_use(&self) -> bool {
        let uses = self.facts.slot(Fact::PreviousUse);
        let private = Fact::PreviousUse
            .kind()
            .words()
            .iter()
            .position(|word| *word == "private");

        // `hi` has one bit for each use that is still possible.
        let excludes_private = private.is_some_and(|index| uses.hi & (1 << index) == 0);
        !uses.is_exact() && excludes_private
    }

    /// Assumes that the car runs and has no damage or former use beyond what is stated. These facts are recorded as
    /// conditions, which a positive answer names.
    pub(super) fn assume_undamaged(&mut self) {
        let was_operating = self.is_in_commercial_use()
            || self.facts.word(Fact::UseNature) == Some("operating_to_non_operating");

        for fact in [Fact::Damage, Fact::PreviousUse] {
            // Nothing is assumed if the set is fully known, or if the car had a commercial use of an unknown kind.
            if self.facts.slot(fact).is_exact() || (fact == Fact::PreviousUse && was_operating) {
                continue;
            }
            // Treat the stated members as the complete set.
            let stated = known_set_members(&self.facts, fact);
            if self.facts.set_members(fact, &stated).is_ok() {
                self.conditions.push(fact);
            }
        }

        for fact in [Fact::Roadworthy, Fact::Runs] {
            if !self.facts.is_known(fact) && self.facts.set_flag(fact, true).is_ok() {
                self.conditions.push(fact);
            }
        }
    }
}
