//! Alarms if an engine, motor or battery is recorded on two vehicles, because it can be in only one car.
//!
//! Each maker numbers its engines independently. An equal number is hard evidence within one maker, and only a hint across
//! makers. A battery id is unique in the country (GB/T 34014-2017).

use std::collections::BTreeSet;

use tongguan_vocabulary::Vin;

use super::identifier::{DuplicateIdentifier, IdentifierKind};
use super::notice::Notice;
use super::vehicle::{Vehicle, VehicleState};

impl Vehicle {
    /// Current engine or motor numbers and battery ids; empty after deregistration.
    pub(crate) fn current_engine_and_battery_ids(&self) -> BTreeSet<(IdentifierKind, String)> {
        if self.state == VehicleState::Deregistered {
            return BTreeSet::new();
        }

        [IdentifierKind::Engine, IdentifierKind::Battery]
            .into_iter()
            .flat_map(|kind| {
                self.current_identifiers(kind)
                    .into_iter()
                    .map(move |value| (kind, value))
            })
            .collect()
    }

    /// The certificate's identifier of this kind, for lookups by column; empty after deregistration.
    pub(crate) fn identifier_on_certificate(&self, kind: IdentifierKind) -> &str {
        if self.state == VehicleState::Deregistered {
            ""
        } else {
            self.details.identifier(kind)
        }
    }

    /// Returns true if the identifier is recorded as shared with another vehicle.
    pub(crate) fn has_duplicate_identifier(&self, kind: IdentifierKind, value: &str) -> bool {
        self.shared
            .iter()
            .any(|shared| shared.kind == kind && shared.value == value)
    }

    /// Returns true if this car has `vin` stamped on its body. Then both records are one car and share their identifiers rightly.
    pub(crate) fn has_other_vin_stamped(&self, vin: Vin) -> bool {
        let number = vin.as_str();
        self.details.vin != vin
            && self
                .current_identifiers(IdentifierKind::StampedVin)
                .iter()
                .any(|stamped| stamped == number)
    }

    /// One notice for each kind of identifier that another vehicle also has.
    pub(crate) fn duplicate_component_notices(&self) -> Vec<Notice> {
        let duplicates = || {
            self.shared
                .iter()
                .filter(|shared| !self.is_strangers_claim(shared))
        };
        let is_shared = |kind: IdentifierKind| duplicates().any(|shared| shared.kind == kind);
        let own_maker = self.details.vin.wmi();
        let shares_engine_within_maker = duplicates().any(|shared| {
            shared.kind == IdentifierKind::Engine && shared.other_vin.wmi() == own_maker
        });

        let mut notices = Vec::new();
        if shares_engine_within_maker {
            let message = "another living vehicle of this maker shows the same engine or motor number: a person must find which bears it";
            notices.push(Notice::alarm("ENGINE_ON_TWO_VINS", message));
        } else if is_shared(IdentifierKind::Engine) {
            let message = "a living vehicle of another maker shows the same engine or motor number; makers number theirs each on its own";
            notices.push(Notice::hint("ENGINE_ON_TWO_VINS", message));
        }

        if is_shared(IdentifierKind::Battery) {
            let message = "another living vehicle shows the same battery id: a person must find which bears it";
            notices.push(Notice::alarm("BATTERY_ON_TWO_VINS", message));
        }

        notices
    }

    /// The alarm for a vehicle whose VIN, engine number or battery id a stranger has entered for a different car. It has a code of
    /// its own, because it asks an officer at the next submission and must end no permission.
    pub(crate) fn strangers_claim_notice(&self) -> Option<Notice> {
        let message = "another company has entered this VIN, engine number or battery id for a different car: \
                       an officer must check which car bears it";
        let is_claimed = self.provenance.is_contradicted_by_stranger
            || self
                .shared
                .iter()
                .any(|shared| self.is_strangers_claim(shared));
        is_claimed.then(|| Notice::alarm("CLAIMED_BY_OTHER_PARTY", message))
    }

    /// True if the duplicate would be an alarm, but rests on a stranger's word.
    fn is_strangers_claim(&self, shared: &DuplicateIdentifier) -> bool {
        shared.by_stranger
            && (shared.kind == IdentifierKind::Battery
                || shared.other_vin.wmi() == self.details.vin.wmi())
    }

    /// The alarm for a vehicle that shares an identifier with a banned vehicle under another VIN; the caller has already
    /// found that match. `None` if this vehicle is deregistered.
    pub(crate) fn banned_identifier_alarm(&self) -> Option<Notice> {
        let message = "a barred vehicle with another VIN has the same engine number, battery id, plate or registration certificate number: \
                       an authority's officer must check that this is another car";
        (self.state != VehicleState::Deregistered)
            .then(|| Notice::alarm("IDENTIFIER_OF_BARRED_VEHICLE", message))
    }

    /// Clears the duplicates that no longer apply from `shared`, the identifiers that another vehicle also has. That is the
    /// case if this vehicle no longer has the identifier, or if the other VIN is stamped on this car, so that both records
    /// are one car.
    pub(super) fn remove_resolved_duplicate_identifiers(&mut self) {
        if self.shared.is_empty() {
            return;
        }

        let identifiers = self.current_engine_and_battery_ids();
        let mut shared = std::mem::take(&mut self.shared);
        shared.retain(|identifier| {
            identifiers.contains(&(identifier.kind, identifier.value.clone()))
                && !self.has_other_vin_stamped(identifier.other_vin)
        });
        self.shared = shared;
    }
}

#[cfg(test)]
mod tests;
