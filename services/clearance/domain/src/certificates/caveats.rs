//! What stands against a genuine certificate beyond its state. Verification, manifest, car and buyer's page all show it.

use time::Date;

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
