//! The facts that a stored file shows. The service does not read the file: it knows what each kind of document shows.
//!
//! A file cannot show a value that was changed after its upload.

use tongguan_facts::Fact;
use tongguan_vocabulary::evidence::{inspection_facts, vehicle_facts};

use super::attested::REGISTRY_FIELDS;
use crate::cases::case::Case;
use crate::cases::document::{Document, DocumentKind, MAINTENANCE_PRINTOUT};
use crate::cases::evidence::{GatheredEvidence, VehicleEvidence};
use crate::cases::reconcile::{Reconciliation, Severity};

/// The facts of the registry that are printed on a registration certificate (机动车登记证书).
const ON_REGISTRATION_CERTIFICATE: [&str; 14] = [
    Fact::TransferPendingExport.name(),
    Fact::Colour.name(),
    Fact::EngineCc.name(),
    Fact::EngineNumberPresent.name(),
    Fact::EverRegistered.name(),
    Fact::FirstRegistered.name(),
    Fact::Fuel.name(),
    Fact::GrossMassKg.name(),
    Fact::Make.name(),
    Fact::Manufactured.name(),
    Fact::Model.name(),
    Fact::PowerKw.name(),
    Fact::Seats.name(),
    Fact::UseNature.name(),
];

/// The names of the facts that the case's uploaded files show. Only the newest document of each kind counts, and only if nothing
/// disputes it.
pub(super) fn documented_facts(
    case: &Case,
    gathered: &GatheredEvidence,
    reconciliation: &Reconciliation,
) -> Vec<String> {
    let Some(provenance) = case.decision_records.provenance() else {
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
    let field = match Fact::from_name(fact) {
        Some(Fact::OwnerIsExporter) => Some("transfer"),
        Some(Fact::EngineNumberPresent) => Some("engine_number"),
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
        // The result of a report is often entered after its file was attached.
        .filter(|earlier| earlier.is_paper_report() || !document.is_paper_report())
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
                .map_or_default(|vehicle| vehicle_facts(case.vin, vehicle));
            ON_REGISTRATION_CERTIFICATE
                .into_iter()
                .filter(|name| registered.contains_key(*name))
                .chain([
                    Fact::OwnerIsExporter.name(),
                    Fact::CertificatesComplete.name(),
                ])
                .collect()
        }
        DocumentKind::Contract => vec![Fact::ContractAfterSales.name()],
        DocumentKind::InspectionReport => facts_shown_by_report(gathered),
        DocumentKind::InspectionBodyDeclaration => vec![Fact::BodyDeclared.name()],
        DocumentKind::ModificationProof => vec![Fact::ModificationProved.name()],
        DocumentKind::AfterSalesConfirmation => {
            vec![
                Fact::LetterByManufacturer.name(),
                Fact::LetterNamesVin.name(),
            ]
        }
        DocumentKind::Other if document.code == MAINTENANCE_PRINTOUT => {
            vec![Fact::LookupOutcome.name(), Fact::OdometerVerdict.name()]
        }
        DocumentKind::DestinationStandardDeclaration
        | DocumentKind::Mandate
        | DocumentKind::Invoice
        | DocumentKind::ContractTranslation
        | DocumentKind::Other => Vec::new(),
    }
}

/// The file shows the seal, and all that the exporter entered from a report on paper.
fn facts_shown_by_report(gathered: &GatheredEvidence) -> Vec<&'static str> {
    let Some(report) = gathered
        .inspection
        .as_ref()
        .filter(|report| report.is_on_paper())
    else {
        return vec![Fact::ReportSealed.name()];
    };

    inspection_facts(report)
        .keys()
        .filter_map(|name| Fact::from_name(name))
        .chain([
            Fact::ReportSealed,
            Fact::ReportClientIsExporter,
            Fact::CertificateMatches,
        ])
        .chain((!report.damage.is_empty()).then_some(Fact::Damage))
        .map(Fact::name)
        .collect()
}
