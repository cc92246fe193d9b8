//! What stands against a genuine certificate beyond its state. Verification, manifest, car and buyer's page all show it.

use time::Date;
use tongguan_border::Reason;

use super::car::OpenDifference;

/// The caveats of one certificate.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Caveats {
    /// True if the car may no longer be exported, but customs has cleared it and no exit is recorded.
    pub is_banned_after_use: bool,
    /// The difference that customs found.
    pub difference: Option<OpenDifference>,
    /// The export declaration that has used the licence without this car so far; empty if none has.
    pub licence_used_for: String,
    /// True if it is reserved for another declaration than the one that has used its licence.
    pub is_reserved_for_other_declaration: bool,
    /// The last day to ship under today's rules and trip, if it is earlier than the signed one.
    pub earlier_last_day: Option<Date>,
    /// True if the car is planned to leave, or has left, after that day.
    pub misses_last_day: bool,
}

impl Caveats {
    /// The reason of each caveat, the gravest first.
    pub fn list_reasons(&self) -> Vec<Reason> {
        let has_earlier_day = self.earlier_last_day.is_some();
        [
            (self.is_banned_after_use, Reason::BannedAfterUse),
            (
                self.is_reserved_for_other_declaration,
                Reason::ReservedForOtherDeclaration,
            ),
            (self.is_stopped(), Reason::OpenDifference),
            (
                self.difference.is_some() && !self.is_stopped(),
                Reason::OtherColourSeen,
            ),
            (
                has_earlier_day && self.misses_last_day,
                Reason::MissesLastDay,
            ),
            (
                has_earlier_day && !self.misses_last_day,
                Reason::LastDayMoved,
            ),
            (!self.licence_used_for.is_empty(), Reason::LicenceUsed),
        ]
        .into_iter()
        .filter_map(|(holds, reason)| holds.then_some(reason))
        .collect()
    }

    /// The fields of the open difference.
    pub fn differing_fields(&self) -> Vec<String> {
        let difference = self.difference.iter();
        difference
            .flat_map(|difference| difference.fields.clone())
            .collect()
    }

    /// True if the open difference stops the car.
    pub fn is_stopped(&self) -> bool {
        self.difference
            .as_ref()
            .is_some_and(|difference| difference.stops_car)
    }
}
