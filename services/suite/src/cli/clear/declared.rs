//! Declares the facts of a listed car that have no field of their own in a dossier, such as damage.

use serde_json::Value;
use tongguan_language::Language;
use tongguan_lists::Listing;
use tongguan_rules::{Fact, is_declarable};
use tongguan_vocabulary::evidence::known_set_members;

use crate::dossier::Dossier;
use crate::texts::text;

/// Facts that a case takes from the vehicle, its odometer readings, its police status, the exporter, the papers or the trip of the dossier.
const DOSSIER_FACTS: [&str; 34] = [
    Fact::Make.name(),
    Fact::Model.name(),
    Fact::ModelYear.name(),
    Fact::Category.name(),
    Fact::Body.name(),
    Fact::ContainerChassis.name(),
    Fact::UseNature.name(),
    Fact::Colour.name(),
    Fact::Powertrain.name(),
    Fact::Fuel.name(),
    Fact::Steering.name(),
    Fact::EngineCc.name(),
    Fact::PowerKw.name(),
    Fact::GrossMassKg.name(),
    Fact::CurbMassKg.name(),
    Fact::Seats.name(),
    Fact::Axles.name(),
    Fact::Manufactured.name(),
    Fact::FirstRegistered.name(),
    Fact::EverRegistered.name(),
    Fact::OdometerKm.name(),
    Fact::Stolen.name(),
    Fact::HsHeading.name(),
    Fact::HsSubheading.name(),
    Fact::ExporterKind.name(),
    Fact::FilingExpires.name(),
    Fact::ContractAfterSales.name(),
    Fact::ContractDate.name(),
    Fact::Departure.name(),
    Fact::Arrival.name(),
    Fact::EntryMode.name(),
    Fact::BillOfLading.name(),
    Fact::Declaration.name(),
    Fact::RegistrationAtDestination.name(),
];

/// Facts that can bar a car, and for which a dossier has no field.
const UNDECLARABLE_RESTRICTIONS: [&str; 6] = [
    Fact::Prohibitions.name(),
    Fact::CustomsSupervision.name(),
    Fact::Deregistered.name(),
    Fact::FloodOnRecord.name(),
    Fact::FireOnRecord.name(),
    Fact::StructuralDamage.name(),
];

/// True for a yes, and for a set that has a member.
fn is_true_or_non_empty(value: &Value) -> bool {
    *value == true || !known_set_members(value).is_empty()
}

/// Copies the listing's facts that have no field in a dossier into its declared facts. Fails if the list has a column that was
/// not understood, or a restriction that a dossier cannot carry, because the car could then be certified wrongly.
pub(super) fn add_declared_facts(
    dossier: &mut Dossier,
    listing: &Listing,
    language: Language,
) -> Result<(), String> {
    if let Some(Value::String(column)) = listing.facts.get(Fact::UnreadColumn.name()) {
        let quoted_column = format!("{column:?}");
        return Err(text!(
            language,
            "cli-clear-unread-column",
            column = column,
            quoted_column = quoted_column
        ));
    }

    let undeclarable_restriction = UNDECLARABLE_RESTRICTIONS
        .iter()
        .find(|name| listing.facts.get(**name).is_some_and(is_true_or_non_empty));
    if let Some(name) = undeclarable_restriction {
        return Err(text!(language, "cli-clear-undeclarable-fact", name = *name));
    }

    for (name, value) in &listing.facts {
        if is_declared_by_exporter(name, value, listing, dossier) {
            dossier.facts.entry(name).or_insert_with(|| value.clone());
        }
    }
    Ok(())
}

/// True if a fact of the listing is the exporter's own statement, and the dossier has no other place for it.
fn is_declared_by_exporter(
    name: &str,
    value: &Value,
    listing: &Listing,
    dossier: &Dossier,
) -> bool {
    // These can bar a car, so they count even if the list reader derived them from other columns.
    if matches!(
        Fact::from_name(name),
        Some(Fact::Damage | Fact::PreviousUse | Fact::OdometerTampered)
    ) {
        return true;
    }

    // The vehicle type of a pickup is that of any light truck.
    if name == Fact::Body.name() && value == "pickup" {
        return true;
    }

    // A default of the caller has no column. It is a statement like any cell.
    let is_derived = listing
        .derived
        .iter()
        .any(|derived| derived.fact == name && !derived.column.is_empty());
    // The emission stage is recognised by its value instead of a fact's name.
    let is_in_dossier =
        DOSSIER_FACTS.contains(&name) || *value == dossier.vehicle.emission_stage.as_str();

    // Listed documents go on too, so that the service refuses them instead of their being lost.
    !is_derived && !is_in_dossier && (is_declarable(name) || name == "documents")
}
