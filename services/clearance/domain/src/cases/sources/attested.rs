//! The facts that a party other than the exporter stated or compared.

use tongguan_certificate::sources::{AdmittedBy, Attestation, Party};
use tongguan_facts::Fact;
use tongguan_vocabulary::evidence::{self, Author, IssuingBody, normalise_identifier};

use super::build_attestation;
use crate::cases::case::Case;
use crate::cases::evidence::{
    FactMap, GatheredEvidence, InspectionEvidence, MaintenanceEvidence, VehicleEvidence,
};
use crate::cases::reconcile::Reconciliation;

/// Fields of the registry, each with the facts that follow from it alone.
pub(super) const REGISTRY_FIELDS: [(&str, &[&str]); 20] = [
    (
        "first_registered",
        &[Fact::FirstRegistered.name(), Fact::EverRegistered.name()],
    ),
    ("manufactured", &[Fact::Manufactured.name()]),
    (
        "model_year",
        &[Fact::ModelYear.name(), Fact::TitleModelYear.name()],
    ),
    ("use_nature", &[Fact::UseNature.name()]),
    ("steering", &[Fact::Steering.name()]),
    ("category", &[Fact::Category.name()]),
    ("brand", &[Fact::Make.name()]),
    ("model", &[Fact::Model.name()]),
    ("colour", &[Fact::Colour.name()]),
    ("seats", &[Fact::Seats.name()]),
    ("axle_count", &[Fact::Axles.name()]),
    ("gross_mass_kg", &[Fact::GrossMassKg.name()]),
    ("curb_mass_kg", &[Fact::CurbMassKg.name()]),
    ("engine_cc", &[Fact::EngineCc.name()]),
    ("power_kw", &[Fact::PowerKw.name()]),
    ("powertrain", &[Fact::Powertrain.name()]),
    ("fuel", &[Fact::Fuel.name()]),
    (
        "emission_stage",
        &[Fact::EmissionChina.name(), Fact::EmissionEuro.name()],
    ),
    (
        "status_letters",
        &[Fact::StatusLetters.name(), Fact::Stolen.name()],
    ),
    ("transfer", &[Fact::TransferPendingExport.name()]),
];

/// Fields of a reconciliation, each with the registry's field that the documents are compared with.
const RECONCILED_FIELDS: [(&str, &str); 9] = [
    ("owner_name", "transfer"),
    ("transfer_pending_export", "transfer"),
    ("brand", "brand"),
    ("model", "model"),
    ("first_registered", "first_registered"),
    ("manufactured", "manufactured"),
    ("engine_number", "engine_number"),
    ("battery_id", "battery_id"),
    ("colour", "colour"),
];

/// Lists the facts that each third party attests: authorities, outside registers, the inspection body and the repair records, in
/// this order. A fact can appear under several.
pub(super) fn collect_attestations(
    case: &Case,
    gathered: &GatheredEvidence,
    facts: &FactMap,
) -> Vec<Attestation> {
    let written_by = |author| {
        gathered
            .vehicle
            .as_ref()
            .map_or_default(|vehicle| registry_facts_written_by(author, case, vehicle, facts))
    };

    let mut by_authority = written_by(Author::Authority);
    by_authority.extend(attested_compliance_facts(case));
    let by_register = written_by(Author::OutsideRegister);

    let mut attestations = vec![
        build_attestation(Party::Authority, "", AdmittedBy::Operator, by_authority),
        build_attestation(Party::Register, "", AdmittedBy::Operator, by_register),
    ];
    attestations.extend(attested_by_inspection_body(case, gathered, facts));
    if let Some(records) = &gathered.maintenance {
        attestations.extend(attested_by_repair_records(facts, records));
    }
    attestations
}

/// The fields on which the exporter's data agrees with an independent source: a registry value that the exporter did not write,
/// or the inspector's reading.
pub(super) fn independently_confirmed_fields(
    case: &Case,
    gathered: &GatheredEvidence,
    reconciliation: &Reconciliation,
) -> Vec<String> {
    let Some(vehicle) = &gathered.vehicle else {
        return Vec::new();
    };

    let mut fields: Vec<&str> = RECONCILED_FIELDS
        .into_iter()
        .filter(|(_, source)| vehicle.author_of(source).is_independent())
        .filter(|(_, source)| registry_has_value(vehicle, source))
        .map(|(field, _)| field)
        .filter(|field| {
            reconciliation
                .agreed_fields
                .iter()
                .any(|agreed| agreed == field)
        })
        .collect();
    if let Some((inspection, _)) = find_independent_inspection(case, gathered) {
        fields.extend(fields_confirmed_by_inspector(vehicle, inspection));
    }

    fields.sort_unstable();
    fields.dedup();
    fields.into_iter().map(str::to_owned).collect()
}

/// Attributes the `maintenance.` facts to the register of repair records. `None` unless that register was read; its answer that
/// the car has no records counts too.
pub(super) fn attested_by_repair_records(
    facts: &FactMap,
    records: &MaintenanceEvidence,
) -> Option<Attestation> {
    let outcome = facts.get(Fact::LookupOutcome.name())?.as_str()?;
    if !matches!(outcome, "found" | "found_partial" | "no_record") {
        return None;
    }

    let names = facts
        .keys()
        .filter(|name| name.starts_with("maintenance."))
        .cloned()
        .collect();
    let simulated = if records.simulated { "SIMULATED " } else { "" };
    let kind = if records.commercial {
        " (commercial provider)"
    } else {
        ""
    };
    let name = format!("{simulated}{}{kind}", records.provider);
    Some(build_attestation(
        Party::Register,
        &name,
        AdmittedBy::Operator,
        names,
    ))
}

/// Returns true if the registry has a value for this field of the vehicle.
fn registry_has_value(vehicle: &VehicleEvidence, field: &str) -> bool {
    match field {
        "transfer" => vehicle
            .transfer
            .as_ref()
            .is_some_and(|transfer| transfer.date.is_some()),
        "first_registered" => vehicle.first_registered.is_some(),
        "manufactured" => vehicle.manufactured.is_some(),
        "brand" => !vehicle.brand.is_empty(),
        "model" => !vehicle.model.is_empty(),
        "engine_number" => !vehicle.engine_number.is_empty(),
        "battery_id" => !vehicle.battery_id.is_empty(),
        "colour" => !vehicle.colour.is_empty(),
        _ => false,
    }
}

/// The names of the facts that come from registry fields which this kind of author wrote.
fn registry_facts_written_by(
    author: Author,
    case: &Case,
    vehicle: &VehicleEvidence,
    facts: &FactMap,
) -> Vec<String> {
    let names: Vec<&str> = REGISTRY_FIELDS
        .into_iter()
        .filter(|(field, _)| vehicle.author_of(field) == author)
        .flat_map(|(_, names)| names.iter().copied())
        .collect();
    if names.is_empty() {
        return Vec::new();
    }

    // A fact counts only if the decision used the registry's value. Where the registry has none, the exporter declared it.
    let stated = evidence::vehicle_facts(case.vin, vehicle);
    let mut names: Vec<String> = names
        .into_iter()
        .filter(|name| stated.contains_key(*name) && stated.get(*name) == facts.get(*name))
        .map(str::to_owned)
        .collect();

    if vehicle.transfer.is_some() && vehicle.author_of("transfer") == author {
        names.push(Fact::OwnerIsExporter.name().to_owned());
    }
    names
}

/// The facts of the exporter's compliance status, if an authority recorded it.
fn attested_compliance_facts(case: &Case) -> Vec<String> {
    let is_recorded_by_authority = case
        .decision_records
        .provenance()
        .is_some_and(|provenance| provenance.standing_by_authority);
    let Some(compliance) = case
        .decision_records
        .compliance()
        .filter(|_| is_recorded_by_authority)
    else {
        return Vec::new();
    };

    let mut fact_names = vec![Fact::CreditState.name().to_owned()];
    if compliance.unrectified_violations.is_some() {
        fact_names.push(Fact::UnrectifiedViolations.name().to_owned());
    }
    if compliance.appraisers.is_some() {
        fact_names.push(Fact::Appraisers.name().to_owned());
    }
    if compliance.filing_valid_until.is_some() {
        fact_names.push(Fact::FilingExpires.name().to_owned());
    }
    fact_names
}

/// The inspection with its body, unless the body is the exporter itself, is not known, or its report is under review.
fn find_independent_inspection<'a>(
    case: &Case,
    gathered: &'a GatheredEvidence,
) -> Option<(&'a InspectionEvidence, &'a IssuingBody)> {
    let inspection = gathered.inspection.as_ref()?;
    let body = inspection.body.as_ref()?;
    (body.organisation != case.exporter.code && !inspection.under_review)
        .then_some((inspection, body))
}

/// The facts that an independent inspection body attests: its own findings, and the registry values that its inspector confirmed.
fn attested_by_inspection_body(
    case: &Case,
    gathered: &GatheredEvidence,
    facts: &FactMap,
) -> Option<Attestation> {
    let (inspection, body) = find_independent_inspection(case, gathered)?;
    let admitted_by = match body.admitted_by {
        evidence::AdmittedBy::OwnTenant => AdmittedBy::Exporter,
        evidence::AdmittedBy::Authority => AdmittedBy::Authority,
    };

    // The body's accreditation is entered by whoever admitted the body, so it is attested only if that was an authority.
    let mut fact_names: Vec<String> = evidence::inspection_facts(inspection)
        .into_iter()
        .filter(|(name, value)| facts.get(name) == Some(value))
        .map(|(name, _)| name)
        .filter(|name| name != Fact::BodyAccredited.name() || admitted_by == AdmittedBy::Authority)
        .collect();

    // Damage that the inspector found is not the exporter's word, whatever the exporter declared besides.
    if !inspection.damage.is_empty() {
        fact_names.push(Fact::Damage.name().to_owned());
    }

    if let Some(vehicle) = &gathered.vehicle {
        let confirmed_fields = fields_confirmed_by_inspector(vehicle, inspection);
        if confirmed_fields.contains(&"engine_number") {
            fact_names.push(Fact::CertificateMatches.name().to_owned());
        }
        for (field, field_facts) in REGISTRY_FIELDS {
            if confirmed_fields.contains(&field) {
                fact_names.extend(field_facts.iter().map(|name| (*name).to_owned()));
            }
        }
    }
    Some(build_attestation(
        Party::InspectionBody,
        &body.name,
        admitted_by,
        fact_names,
    ))
}

/// The fields of the registry for which the inspector read the same value on the car or on its registration certificate.
fn fields_confirmed_by_inspector(
    vehicle: &VehicleEvidence,
    inspection: &InspectionEvidence,
) -> Vec<&'static str> {
    let is_same = |registered: &str, observed: &str| {
        !normalise_identifier(observed).is_empty()
            && normalise_identifier(registered) == normalise_identifier(observed)
    };
    let observed = inspection.registration.clone().unwrap_or_default();

    [
        // The report was found by the VIN that the inspector read.
        ("vin", true),
        (
            "engine_number",
            is_same(&vehicle.engine_number, &inspection.engine_number),
        ),
        (
            "battery_id",
            is_same(&vehicle.battery_id, &inspection.battery_id),
        ),
        ("colour", is_same(&vehicle.colour, &inspection.colour)),
        (
            "first_registered",
            observed.first_registered.is_some()
                && observed.first_registered == vehicle.first_registered,
        ),
        (
            "manufactured",
            observed.manufactured.is_some() && observed.manufactured == vehicle.manufactured,
        ),
        (
            "use_nature",
            is_same(&vehicle.use_nature, &observed.use_nature),
        ),
        ("steering", is_same(&vehicle.steering, &observed.steering)),
    ]
    .into_iter()
    .filter(|(_, is_confirmed)| *is_confirmed)
    .map(|(field, _)| field)
    .collect()
}
