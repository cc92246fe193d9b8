//! Doubts about a car before its licence. They stop nothing.

use time::Date;
use tongguan_facts::Fact;
use tongguan_facts::words::HARD_DOCUMENTS;
use tongguan_language::text;
use tongguan_papers::{TemplateLibrary, Vehicle};

use super::warning::SaleWarning;
use crate::cases::Case;
use crate::cases::decision::RequestedDocument;
use crate::cases::evidence::{RuleReason, VehicleEvidence};
use crate::cases::verdict::RuleVerdict;

/// The facts of a vehicle that decide its commodity code.
pub fn to_tariff_vehicle(vehicle: &VehicleEvidence, has_four_wheel_drive: Option<bool>) -> Vehicle {
    Vehicle {
        category: vehicle.category.clone(),
        vehicle_type: vehicle.vehicle_type.clone(),
        powertrain: vehicle.powertrain.clone(),
        fuel: vehicle.fuel.clone(),
        engine_cc: vehicle.engine_cc,
        seats: vehicle.seats,
        gross_mass_kg: vehicle.gross_mass_kg,
        has_four_wheel_drive,
    }
}

/// Warns if the case's commodity code stands for other goods than its vehicle.
pub fn warn_of_misfit_code(
    library: &TemplateLibrary,
    case: &Case,
    vehicle: &VehicleEvidence,
    today: Date,
) -> Option<SaleWarning> {
    let drive = case.declared.get(Fact::DrivenWheels.name());
    let has_four_wheel_drive = drive.and_then(|drive| Some(drive.as_str()? == "four_wheel"));

    let code = case.trip.commodity_code.as_str();
    library
        .is_ruled_out(
            code,
            &to_tariff_vehicle(vehicle, has_four_wheel_drive),
            today,
        )
        .then(|| {
            SaleWarning::new("COMMODITY_CODE_MISFIT", |language| {
                text!(language, "licence-code-misfit", code = code)
            })
        })
}

/// Warns if the rules ask for a paper that makes a check of the car say "doubtful".
/// A rule that still lacks a fact does not count.
pub fn warn_of_hard_document<'a>(
    missing: &[RequestedDocument],
    rules: impl IntoIterator<Item = &'a RuleReason>,
) -> Option<SaleWarning> {
    let hard = missing
        .iter()
        .filter(|document| HARD_DOCUMENTS.contains(&document.code.as_str()));
    let asking_rules: Vec<&String> = hard.flat_map(|document| &document.rules).collect();
    rules
        .into_iter()
        .any(|rule| rule.verdict == RuleVerdict::Violated && asking_rules.contains(&&rule.rule))
        .then(|| {
            SaleWarning::new("HARD_DOCUMENT", |language| {
                text!(language, "licence-hard-document")
            })
        })
}
