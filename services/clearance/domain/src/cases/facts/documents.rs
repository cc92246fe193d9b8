//! Derives facts from the documents of a case.

use serde_json::{Value, json};
use tongguan_facts::Fact;
use tongguan_vocabulary::evidence::FactCollector;
use tongguan_vocabulary::{PartialDate, day_in_china};

use crate::cases::case::Case;
use crate::cases::document::{Document, DocumentKind};
use crate::cases::evidence::VehicleEvidence;
use crate::cases::reconcile::Reconciliation;
use crate::cases::text::is_foreign_language;

/// Adds the list of acceptable documents, and the facts that follow from them, such as whether they agree with the registry.
pub(super) fn add_document_facts(
    facts: &mut FactCollector,
    case: &Case,
    vehicle: Option<&VehicleEvidence>,
    reconciliation: &Reconciliation,
) {
    let applied_on = case.application_date();
    let is_acceptable = |document: &&Document| {
        !reconciliation.rejects_document(document.id)
            && applied_on.is_none_or(|day| document.is_valid_on(day))
    };

    let mut documents: Vec<&Document> = case.current_documents().filter(is_acceptable).collect();
    // Sorted by code and dates, so that equal entries can be dropped and the newest of a code comes last.
    documents.sort_by_key(|document| (&document.code, document.issued, document.valid_until));
    documents.dedup_by_key(|document| (&document.code, document.issued, document.valid_until));
    let mut descriptions: Vec<Value> = documents.into_iter().map(document_to_fact).collect();

    if let Some(day) = applied_on {
        // The submitted case serves as the licence application form.
        descriptions.push(json!({ "code": "licence-application", "issued": day.to_string() }));
    }
    if case
        .latest_document(DocumentKind::Contract)
        .is_some_and(|contract| is_foreign_language(&contract.statements.language))
    {
        descriptions.push(json!({ "code": "foreign-contract" }));
    }
    facts
        .0
        .insert("documents".to_owned(), (descriptions).into());

    facts.set(Fact::Reconciled, reconciliation.all_fields_agree());
    let is_exact = |date: Option<PartialDate>| date.is_some_and(|date| date.exact().is_some());
    if let Some(vehicle) = vehicle {
        let transfer = vehicle.transfer.as_ref().and_then(|transfer| transfer.date);
        let has_names = !vehicle.brand.is_empty() && !vehicle.model.is_empty();
        facts.set(
            Fact::ScheduleComplete,
            has_names && is_exact(vehicle.first_registered) && is_exact(transfer),
        );
    }

    let has_acceptable = |kind| {
        case.latest_document(kind)
            .as_ref()
            .is_some_and(is_acceptable)
    };
    // A missing certificate is unknown, not "incomplete", which would prohibit the export.
    facts.set_optional(
        Fact::CertificatesComplete,
        has_acceptable(DocumentKind::RegistrationCertificate).then_some(true),
    );
    facts.set(
        Fact::BodyDeclared,
        has_acceptable(DocumentKind::InspectionBodyDeclaration),
    );
    facts.set(
        Fact::ModificationProved,
        has_acceptable(DocumentKind::ModificationProof),
    );

    if let Some(letter) = case.latest_document(DocumentKind::AfterSalesConfirmation) {
        add_after_sales_letter_facts(facts, letter, reconciliation);
    }
}

/// Adds two facts about the manufacturer's after-sales letter, derived from its faults: whether it covers this car, and whether
/// the manufacturer issued it.
fn add_after_sales_letter_facts(
    facts: &mut FactCollector,
    letter: &Document,
    reconciliation: &Reconciliation,
) {
    let has_none_of = |codes: &[&str]| {
        !reconciliation
            .faults
            .iter()
            .any(|fault| fault.document == Some(letter.id) && codes.contains(&fault.fault.as_str()))
    };
    facts.set(
        Fact::LetterNamesVin,
        has_none_of(&[
            "VIN_NOT_LISTED",
            "DESTINATION_MISSING",
            "DESTINATION_DIFFERS",
        ]),
    );

    let issuer_faults = [
        "ISSUER_IS_SUBSIDIARY",
        "ISSUER_IS_DEALER",
        "ISSUER_IS_MODIFIER",
        "ISSUER_IS_NOT_MANUFACTURER",
        "ISSUER_NAME_DIFFERS",
        "ISSUER_NOT_LISTED",
        "NOT_SEALED",
        "OWN_PRINT",
    ];
    // A fault makes the fact false. Without a fault it is true only if the issuer was compared with the registry, and otherwise
    // unknown.
    let was_issuer_compared = has_none_of(&["ISSUER_NOT_COMPARED"]);
    let by_manufacturer = has_none_of(&issuer_faults);
    facts.set_optional(
        Fact::LetterByManufacturer,
        (was_issuer_compared || !by_manufacturer).then_some(by_manufacturer),
    );
}

/// A document as the rules read it.
fn document_to_fact(document: &Document) -> Value {
    // Without a date of issue, the document is known to exist since the day it was attached.
    let seen = document
        .issued
        .is_none()
        .then(|| day_in_china(document.attached_at));
    let dates = [
        ("issued", document.issued),
        ("seen", seen),
        ("expires", document.valid_until),
    ];

    let mut object = json!({ "code": document.code });
    for (name, date) in dates {
        if let Some(date) = date {
            object[name] = date.to_string().into();
        }
    }
    object
}
