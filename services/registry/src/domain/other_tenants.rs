//! Compares a vehicle with the records of other tenants. No notice says who the other tenant is, or which VIN it has.
//!
//! A car that is sold from one tenant to another has the same VIN and identifiers in both, which raises no alarm.

use tongguan_vocabulary::evidence::{normalise_identifier, reading_tolerance_km};

use super::identifier::IdentifierKind;
use super::notice::Notice;
use super::odometer_reading::OdometerReading;
use super::vehicle::{Vehicle, VehicleState};

/// The identifiers of a vehicle that another tenant has on another VIN.
#[expect(
    clippy::struct_excessive_bools,
    reason = "the identifiers are independent of each other"
)]
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct CrossTenantDuplicates {
    pub(crate) engine: bool,
    pub(crate) battery: bool,
    pub(crate) plate: bool,
    pub(crate) title_number: bool,
}

/// Other tenants' data about one vehicle.
#[derive(Debug, Clone, Default)]
pub(crate) struct OtherTenantRecords {
    pub(crate) shared: CrossTenantDuplicates,
    /// Other tenants' records of the same VIN.
    pub(crate) records: Vec<Vehicle>,
}

impl OtherTenantRecords {
    /// The alarms for conflicts between a vehicle and other tenants' records. A deregistered vehicle has none.
    pub(crate) fn conflict_notices(&self, vehicle: &Vehicle) -> Vec<Notice> {
        if vehicle.state == VehicleState::Deregistered {
            return Vec::new();
        }

        let mut notices = self.duplicate_identifier_notices(vehicle);
        notices.extend(self.odometer_rollback_notice(vehicle));
        notices.extend(self.conflicting_details_notice(vehicle));
        notices.extend(self.missing_restriction_notice(vehicle));
        notices
    }

    /// The highest odometer reading that other tenants have for this VIN. If this tenant recorded a reason for a lower
    /// reading, such as a replaced odometer, only readings after that day count.
    pub(crate) fn highest_odometer_reading(&self, vehicle: &Vehicle) -> Option<&OdometerReading> {
        let explained_on = vehicle
            .readings
            .iter()
            .rfind(|reading| reading.explained)
            .map(|reading| reading.date);

        self.records
            .iter()
            .flat_map(Vehicle::readings_of_current_odometer)
            .filter(|reading| explained_on.is_none_or(|day| reading.date > day))
            .max_by_key(|reading| reading.odometer.to_km())
    }

    /// One notice for each identifier of the vehicle that another tenant has on another VIN.
    fn duplicate_identifier_notices(&self, vehicle: &Vehicle) -> Vec<Notice> {
        let mut notices = Vec::new();
        let mut add_notice = |code: &'static str, is_hard_evidence: bool, identifier: &str| {
            let message = format!(
                "another tenant has a different VIN with the same {identifier}; an officer must check which car has it"
            );
            notices.push(Notice::new(code, is_hard_evidence, message));
        };

        if self.shared.engine {
            add_notice("ENGINE_ELSEWHERE", true, "engine or motor number");
        }
        if self.shared.battery {
            add_notice("BATTERY_ELSEWHERE", true, "battery id");
        }
        if self.shared.plate {
            // An owner may keep a plate for the next car, so a plate that was handed in is only a hint.
            add_notice(
                "PLATE_ELSEWHERE",
                !vehicle.details.plate.is_empty(),
                "plate",
            );
        }
        if self.shared.title_number {
            add_notice(
                "TITLE_NUMBER_ELSEWHERE",
                true,
                "registration certificate number",
            );
        }
        notices
    }

    /// An alarm if another tenant recorded a clearly higher mileage before this vehicle's newest reading.
    fn odometer_rollback_notice(&self, vehicle: &Vehicle) -> Option<Notice> {
        let higher = self.highest_odometer_reading(vehicle)?;
        let newest = vehicle.readings_of_current_odometer().last()?;

        let tolerance = reading_tolerance_km(higher.odometer.to_km());
        let went_back = higher.date <= newest.date && higher.drop_km_to(newest) > tolerance;

        went_back.then(|| {
            let message = format!(
                "another tenant recorded a higher odometer reading before the reading {} of {}; an officer must check which is right",
                newest.odometer, newest.date
            );
            Notice::alarm("ODOMETER_HIGHER_ELSEWHERE", message)
        })
    }

    /// An alarm if an authority restricted this VIN in another tenant, and this record lacks the restriction. An
    /// authority's entry reaches only existing records, and registering the VIN again must not escape it.
    fn missing_restriction_notice(&self, vehicle: &Vehicle) -> Option<Notice> {
        let is_restricted = self
            .records
            .iter()
            .any(|other| other.has_authority_restriction_absent_from(vehicle));

        is_restricted.then(|| {
            let message = "an authority has recorded an encumbrance or a police status for this VIN in another tenant; \
                           an authority's officer must lift it, or record it here";
            Notice::alarm("RESTRICTED_ELSEWHERE", message)
        })
    }

    /// An alarm if another tenant has this VIN with other values in fields that cannot change, such as the first
    /// registration.
    fn conflicting_details_notice(&self, vehicle: &Vehicle) -> Option<Notice> {
        let mut fields: Vec<&str> = self
            .records
            .iter()
            .flat_map(|other| vehicle.contradicting_permanent_fields(other))
            .collect();
        fields.sort_unstable();
        fields.dedup();

        (!fields.is_empty()).then(|| {
            let message = format!(
                "another tenant has this VIN with different values of {}; an officer must check which are right",
                fields.join(", ")
            );
            Notice::alarm("VIN_DIFFERS_ELSEWHERE", message)
        })
    }
}

impl Vehicle {
    /// The current plate, or the last one after the plates were handed in; empty if there never was one.
    pub(crate) fn current_or_last_plate(&self) -> &str {
        if !self.details.plate.is_empty() {
            return &self.details.plate;
        }
        self.identifiers
            .iter()
            .rfind(|identifier| identifier.kind == IdentifierKind::Plate)
            .map_or("", |identifier| &identifier.value)
    }

    /// Undisputed readings with a number since the odometer was last replaced, oldest first.
    fn readings_of_current_odometer(&self) -> impl Iterator<Item = &OdometerReading> {
        let replaced = self.readings.iter().rposition(|reading| reading.explained);
        self.readings
            .iter()
            .skip(replaced.unwrap_or_default())
            .filter(|reading| !reading.disputed && reading.odometer.value > 0)
    }

    /// True if an authority recorded a police status or an encumbrance here that is in force, and that the other record lacks.
    fn has_authority_restriction_absent_from(&self, other: &Self) -> bool {
        let lacks_status = self
            .provenance
            .authority_letters
            .iter()
            .any(|letter| !other.status_letters.contains(letter));

        let other_has_kind = |kind| {
            other
                .encumbrances
                .iter()
                .any(|encumbrance| encumbrance.lifted.is_none() && encumbrance.kind == kind)
        };
        let lacks_encumbrance = self
            .encumbrances
            .iter()
            .filter(|encumbrance| encumbrance.lifted.is_none())
            .filter(|encumbrance| {
                self.provenance
                    .authority_encumbrances
                    .contains(&encumbrance.id)
            })
            .any(|encumbrance| !other_has_kind(encumbrance.kind));

        lacks_status || lacks_encumbrance
    }

    /// Names the fields that cannot change in a car's life, but differ between two records of one VIN.
    fn contradicting_permanent_fields(&self, other: &Self) -> Vec<&'static str> {
        let mut fields = Vec::new();

        if !self
            .details
            .first_registered
            .overlaps(other.details.first_registered)
        {
            fields.push("first_registered");
        }

        let sides = [&self.details.steering, &other.details.steering];
        if sides.iter().all(|side| !side.is_empty()) && sides[0] != sides[1] {
            fields.push("steering");
        }

        // An engine can be replaced, so any number that both records ever had makes them one car.
        let own_engines = self.all_past_and_current_engine_numbers();
        let other_engines = other.all_past_and_current_engine_numbers();
        let have_common = own_engines
            .iter()
            .any(|number| other_engines.contains(number));
        if !own_engines.is_empty() && !other_engines.is_empty() && !have_common {
            fields.push("engine_number");
        }
        fields
    }

    fn all_past_and_current_engine_numbers(&self) -> Vec<String> {
        self.identifier_history()
            .into_iter()
            .filter(|identifier| identifier.kind == IdentifierKind::Engine)
            .map(|identifier| normalise_identifier(&identifier.value))
            .collect()
    }
}
