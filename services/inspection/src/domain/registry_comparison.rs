//! Compares the inspected vehicle with the registered one.

use serde::{Deserialize, Serialize};
use tongguan_vocabulary::evidence::{
    CarFinding, identity_item_of_field, is_different_part_number, normalise_identifier,
};
use tongguan_vocabulary::{Odometer, PartialDate};

use super::attestation::AttestedRegistration;
use super::report::{FindingResult, Report, Vehicle};
use super::vehicle::{Category, Powertrain};

/// Data of the registry that a report is compared with.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct RegisteredVehicle {
    pub(crate) brand: String,
    pub(crate) model: String,
    /// Credit code and name of the exporter to which the vehicle was transferred; empty if there is none.
    pub(crate) exporter_code: String,
    pub(crate) exporter_name: String,
    /// Credit code of that exporter, or else of the one that registered the vehicle; empty if there is none.
    pub(crate) holder: String,
    pub(crate) category: Option<Category>,
    pub(crate) powertrain: Option<Powertrain>,
    /// Engine or motor number; empty if unknown.
    pub(crate) engine_number: String,
    /// Colour letters; empty if unknown.
    pub(crate) colour: String,
    /// Plate; empty if handed in.
    pub(crate) plate: String,
    /// Traction battery id; empty if unknown.
    pub(crate) battery_id: String,
    pub(crate) curb_mass_kg: Option<u32>,
    pub(crate) gross_mass_kg: Option<u32>,
    pub(crate) axles: Option<u32>,
    pub(crate) registration: AttestedRegistration,
    /// Odometer readings with their days.
    pub(crate) readings: Vec<(PartialDate, Odometer)>,
    /// Theft, seizure and scrapping.
    pub(crate) alerts: Vec<CarFinding>,
}

/// A field in which the inspected vehicle differs from the registered one.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct VehicleDifference {
    pub(crate) field: String,
    pub(crate) reported: String,
    pub(crate) registered: String,
}

impl VehicleDifference {
    /// The checklist item with which a body says that the car itself differs from its registration certificate in this field.
    pub(crate) fn identity_item(&self) -> &'static str {
        identity_item_of_field(&self.field)
    }

    /// True if the report fails the car for this difference, or for a false VIN or an illegal alteration, which explain any
    /// difference. Otherwise somebody has probably mistyped.
    pub(crate) fn is_confirmed_by(&self, report: &Report) -> bool {
        let items = [self.identity_item(), "identity.vin", "identity.assembly"];
        report.findings.iter().any(|finding| {
            finding.found == FindingResult::Nonconforming && items.contains(&finding.item.as_str())
        })
    }
}

/// Weighing and rounding explain this difference between a certificate and a report; a greater one may change a limit.
const MASS_TOLERANCE_PERCENT: u32 = 5;

/// All fields that differ between report and registry. Empty fields are not compared: plates are handed in before export, and
/// batteries can be unreadable.
pub(crate) fn find_differences_from_registry(
    inspected: &Vehicle,
    registered: &RegisteredVehicle,
) -> Vec<VehicleDifference> {
    let mut differences = Vec::new();
    let mut add_difference = |field: &str, reported: String, registered: String| {
        differences.push(VehicleDifference {
            field: field.to_owned(),
            reported,
            registered,
        });
    };

    for (field, reported, expected) in [
        (
            "engine_number",
            &inspected.engine_number,
            &registered.engine_number,
        ),
        ("plate", &inspected.plate, &registered.plate),
        ("battery_id", &inspected.battery_id, &registered.battery_id),
    ] {
        if is_different_part_number(expected, reported) {
            add_difference(field, reported.clone(), expected.clone());
        }
    }
    if !registered.colour.is_empty()
        && sorted_colour_letters(&inspected.colour) != sorted_colour_letters(&registered.colour)
    {
        add_difference(
            "colour",
            inspected.colour.clone(),
            registered.colour.clone(),
        );
    }

    // The category selects the limits: a truck reported as a car would be judged too mildly.
    if let Some(category) = registered.category
        && category != inspected.category
    {
        add_difference(
            "category",
            inspected.category.to_string(),
            category.to_string(),
        );
    }
    if let Some(powertrain) = registered.powertrain
        && powertrain != inspected.powertrain
    {
        add_difference(
            "powertrain",
            format!("{:?}", inspected.powertrain),
            format!("{powertrain:?}"),
        );
    }
    // Each axle is measured: an axle missing from the count would be missing from the test.
    if let Some(axles) = registered.axles
        && axles != u32::from(inspected.axles)
    {
        add_difference("axles", inspected.axles.to_string(), axles.to_string());
    }

    for (field, reported, expected) in [
        (
            "curb_mass_kg",
            inspected.curb_mass_kg,
            registered.curb_mass_kg,
        ),
        (
            "gross_mass_kg",
            inspected.gross_mass_kg,
            registered.gross_mass_kg,
        ),
    ] {
        if let (Some(reported), Some(expected)) = (reported, expected)
            && exceeds_mass_tolerance(reported, expected)
        {
            add_difference(field, reported.to_string(), expected.to_string());
        }
    }

    differences
}

fn exceeds_mass_tolerance(reported: u32, registered: u32) -> bool {
    u64::from(reported.abs_diff(registered)) * 100
        > u64::from(registered) * u64::from(MASS_TOLERANCE_PERCENT)
}

/// The distinct letters of a colour code, sorted. A vehicle can have several colours, written in any order.
fn sorted_colour_letters(text: &str) -> Vec<char> {
    let mut letters: Vec<char> = normalise_identifier(text).chars().collect();
    letters.sort_unstable();
    letters.dedup();
    letters
}
