//! The facts that a stored file shows. The service does not read the file: it knows what each kind of document shows.
//!
//! A file cannot show a value that was changed after its upload.

use tongguan_vocabulary::evidence::vehicle_facts;

use super::attested::REGISTRY_FIELDS;
use crate::cases::domain::case::Case;
use crate::cases::domain::document::{Document, DocumentKind, MAINTENANCE_PRINTOUT};
use crate::cases::domain::evidence::{GatheredEvidence, VehicleEvidence};
use crate::cases::domain::reconcile::{Reconciliation, Severity};

/// The facts of the registry that are printed on a registration certificate (机动车登记证书).
const ON_REGISTRATION_CERTIFICATE: [&str; 14] = [
    "registry.transfer_pending_export",
    "vehicle.colour",
    "vehicle.engine_cc",
    "vehicle.engine_number_present",
    "vehicle.ever_registered",
    "vehicle.first_registered",
    "vehicle.fuel",
    "vehicle.gross_mass_kg",
    "vehicle.make",
    "vehicle.manufactured",
    "vehicle.model",
    "vehicle.power_kw",
    "vehicle.seats",
    "vehicle.use_nature",
];

/// The names of the facts that the case's uploaded files show. Only the newest document of each kind counts, and only if nothing
/// disputes it.
pub(super) fn documented_facts(
    case: &Case,
    gathered: &GatheredEvidence,
    reconciliation: &Reconciliation,
) -> Vec<String> {
    let Some(provenance) = &case.provenance else {
        return Vec::new();
    };

    let mut facts = Vec::new();
    for (position, index) in provenance.uploaded_documents.iter().enumerate() {
        let document = case.documents.get(*index).filter(|document| {
            case.is_newest_of_its_code(document) && !is_disputed(document, reconciliation)
        });
        let Some(document) = document else {
            continue;
        };

        let mut shown = facts_shown_by_document(document, case, gathered);
        // Earlier releases stored no times. Their decisions must still follow from their evidence.
        if let Some(&uploaded_at) = provenance.upload_times.get(position) {
            if document.kind == DocumentKind::RegistrationCertificate {
                let vehicle = gathered.vehicle.as_ref();
                shown.retain(|fact| {
                    !vehicle.is_some_and(|vehicle| is_changed_since(vehicle, fact, uploaded_at))
                });
            } else if is_retyped(document, &case.documents[..*index]) {
                shown.clear();
            }
        }
        facts.extend(shown.into_iter().map(str::to_owned));
    }
    facts
}

/// True if the registry's value behind a fact was changed at this time, in microseconds since 1970, or later.
fn is_changed_since(vehicle: &VehicleEvidence, fact: &str, time: i64) -> bool {
    let field = match fact {
        "exporter.is_owner" => Some("transfer"),
        "vehicle.engine_number_present" => Some("engine_number"),
        _ => REGISTRY_FIELDS
            .into_iter()
            .find(|(_, facts)| facts.contains(&fact))
            .map(|(field, _)| field),
    };
    field
        .and_then(|field| vehicle.last_change_of(field))
        .is_some_and(|changed_at| changed_at >= time)
}

/// True if the same file was attached before with other content, seal or issuer.
fn is_retyped(document: &Document, earlier: &[Document]) -> bool {
    earlier
        .iter()
        .filter(|earlier| earlier.sha256 == document.sha256 && earlier.code == document.code)
        .any(|earlier| {
            earlier.statements != document.statements
                || earlier.sealed != document.sealed
                || earlier.issuer != document.issuer
        })
}

/// True if the document is not acceptable, or says something else than the case or the registry.
fn is_disputed(document: &Document, reconciliation: &Reconciliation) -> bool {
    reconciliation.rejects_document(document.id)
        || reconciliation.differences.iter().any(|difference| {
            difference.document == Some(document.id) && difference.severity != Severity::Note
        })
}

/// The names of the facts that a document of this kind shows. The file itself is not read.
fn facts_shown_by_document(
    document: &Document,
    case: &Case,
    gathered: &GatheredEvidence,
) -> Vec<&'static str> {
    match document.kind {
        DocumentKind::RegistrationCertificate => {
            let registered = gathered
                .vehicle
                .as_ref()
                .map(|vehicle| vehicle_facts(case.vin, vehicle))
                .unwrap_or_default();
            ON_REGISTRATION_CERTIFICATE
                .into_iter()
                .filter(|name| registered.contains_key(*name))
                .chain(["exporter.is_owner", "registry.certificates_complete"])
                .collect()
        }
        DocumentKind::Contract => vec!["trip.contract_after_sales"],
        DocumentKind::InspectionReport => vec!["inspection.sealed"],
        DocumentKind::InspectionBodyDeclaration => vec!["inspection.body_declared"],
        DocumentKind::ModificationProof => vec!["registry.modification_proved"],
        DocumentKind::AfterSalesConfirmation => {
            vec!["case.letter_by_manufacturer", "case.letter_names_vin"]
        }
        DocumentKind::Other if document.code == MAINTENANCE_PRINTOUT => {
            vec!["maintenance.outcome", "maintenance.odometer_verdict"]
        }
        DocumentKind::DestinationStandardDeclaration
        | DocumentKind::Mandate
        | DocumentKind::Invoice
        | DocumentKind::ContractTranslation
        | DocumentKind::Other => Vec::new(),
    }
}
