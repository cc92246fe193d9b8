//! Tests which fields are compared, and the severity of each difference.

use time::macros::date;
use uuid::Uuid;

use super::*;
use crate::cases::document::DocumentContent;
use crate::samples::{sample_case, sample_vehicle, test_document};

#[test]
fn severity_of_a_document_mismatch_depends_on_the_field() {
    use Severity::{Blocking, Note, Warning};
    type Change = fn(&mut DocumentContent);
    let differences_after = |change: Change| -> Vec<(String, Severity)> {
        let mut statements = DocumentContent::default();
        change(&mut statements);
        let mut case = sample_case();
        case.documents = vec![test_document(DocumentKind::Invoice, statements)];
        let differences = reconcile_sources(&case, Some(&sample_vehicle()), None).differences;
        differences
            .into_iter()
            .map(|difference| (difference.field, difference.severity))
            .collect()
    };

    let table: [(Change, &str, Severity); 10] = [
        (
            |s| s.owner_name = "王某某贸易行".into(),
            "owner_name",
            Blocking,
        ),
        (
            |s| s.vins = vec!["LBEHDAEB58Y038860".parse().unwrap()],
            "vin",
            Blocking,
        ),
        (|s| s.brand = "BYD".into(), "brand", Warning),
        (|s| s.brand = "吉利".into(), "brand", Blocking),
        (|s| s.model = "byd 7152".into(), "model", Note),
        (|s| s.model = "BYD7150".into(), "model", Blocking),
        (
            |s| s.transfer_pending_export = "2026-02-21".parse().ok(),
            "transfer_pending_export",
            Blocking,
        ),
        (
            |s| s.first_registered = "2021-04".parse().ok(),
            "first_registered",
            Blocking,
        ),
        (
            |s| s.first_registered = "2021".parse().ok(),
            "first_registered",
            Note,
        ),
        (
            |s| s.destination = "RU".parse().ok(),
            "destination",
            Blocking,
        ),
    ];

    for (change, field, severity) in table {
        assert_eq!(differences_after(change), [(field.to_owned(), severity)]);
    }
    assert!(differences_after(|_| {}).is_empty());
}

#[test]
fn five_documents_are_required_for_every_case() {
    let compared = reconcile_sources(&sample_case(), Some(&sample_vehicle()), None);
    let missing: Vec<&str> = compared
        .faults
        .iter()
        .filter(|fault| fault.fault == "MISSING")
        .map(|fault| fault.code.as_str())
        .collect();
    assert_eq!(
        missing,
        [
            "exporter-declaration",
            "inspection-body-declaration",
            "inspection-report",
            "registration-certificate",
            "sales-contract"
        ]
    );
    assert!(!compared.is_consistent());
}

#[test]
fn a_contract_needs_after_sales_terms_and_a_translation() {
    let mut case = sample_case();
    case.documents.push(test_document(
        DocumentKind::Contract,
        DocumentContent {
            language: "ru".into(),
            ..DocumentContent::default()
        },
    ));
    let faults = reconcile_sources(&case, None, None).faults;
    let codes: Vec<&str> = faults
        .iter()
        .filter(|fault| fault.document.is_some())
        .map(|fault| fault.fault.as_str())
        .collect();
    assert_eq!(codes, ["NO_AFTER_SALES_TERMS", "NO_CHINESE_TRANSLATION"]);
}

#[test]
fn wrong_commodity_code_blocks_and_doubtful_one_warns() {
    use Severity::{Blocking, Warning};
    let car = |category: &str, powertrain: &str, fuel: &str, engine_cc: Option<u32>| {
        let category = category.into();
        let powertrain = powertrain.into();
        let fuel = fuel.into();
        VehicleEvidence {
            category,
            powertrain,
            fuel,
            engine_cc,
            ..sample_vehicle()
        }
    };
    let petrol = || car("M1", "ICE", "petrol", Some(1_498));
    let electric = || car("M1", "BEV", "", None);
    let table = vec![
        (petrol(), "8703223010", None),
        // A knock-down kit.
        (petrol(), "8703223090", Some(Warning)),
        (petrol(), "8703234110", Some(Warning)),
        (petrol(), "8703800090", Some(Blocking)),
        (petrol(), "8703321290", Some(Blocking)),
        (petrol(), "8703401110", Some(Warning)),
        (petrol(), "8712003000", Some(Blocking)),
        (petrol(), "8704213000", Some(Blocking)),
        (petrol(), "", None),
        (electric(), "8703800090", None),
        (electric(), "8703223010", Some(Blocking)),
        (car("M1", "PHEV", "petrol", None), "8703600000", None),
        (
            car("M1", "EREV", "petrol", None),
            "8703800090",
            Some(Warning),
        ),
        (car("M3", "ICE", "diesel", None), "8702109210", None),
        // Possibly a motor home.
        (
            car("M2", "ICE", "diesel", None),
            "8703331010",
            Some(Warning),
        ),
        (
            car("N3", "ICE", "diesel", None),
            "8703331010",
            Some(Blocking),
        ),
        (
            car("N1", "ICE", "diesel", None),
            "8703331010",
            Some(Warning),
        ),
        (car("O4", "NONE", "", None), "8716391000", None),
        (car("", "", "", None), "8703223010", Some(Warning)),
    ];

    for (vehicle, code, severity) in table {
        let mut case = sample_case();
        case.trip.commodity_code = code.into();
        let compared = reconcile_sources(&case, Some(&vehicle), None);
        let found: Vec<_> = compared
            .differences
            .iter()
            .map(|difference| difference.severity)
            .collect();
        assert_eq!(found, Vec::from_iter(severity), "{code}: {vehicle:?}");
    }
}

#[test]
fn unneeded_letter_and_expired_optional_document_do_not_block() {
    let mut case = sample_case();
    let letter = DocumentContent {
        destination: "RU".parse().ok(),
        ..DocumentContent::default()
    };
    case.documents = vec![
        test_document(DocumentKind::AfterSalesConfirmation, letter),
        Document {
            valid_until: Some(date!(2026 - 03 - 01)),
            ..test_document(DocumentKind::Invoice, DocumentContent::default())
        },
    ];

    let rejected = |first_registered: &str| {
        let vehicle = VehicleEvidence {
            first_registered: first_registered.parse().ok(),
            ..sample_vehicle()
        };
        let compared = reconcile_sources(&case, Some(&vehicle), None);
        let rejected = |paper: &Document| compared.rejects_document(paper.id);
        let papers = [&case.documents[0], &case.documents[1]].map(rejected);
        (papers, compared.all_fields_agree())
    };

    assert_eq!(rejected("2021-03-15"), ([false, false], true));
    assert_eq!(rejected("2025-12-01"), ([true, false], false));
}

#[test]
fn expired_document_is_a_fault_until_it_is_replaced() {
    let mut case = sample_case();
    let ended = Document {
        valid_until: Some(date!(2026 - 03 - 01)),
        ..test_document(DocumentKind::InspectionReport, DocumentContent::default())
    };
    case.documents.push(ended);
    let expired = |case: &Case| {
        let faults = reconcile_sources(case, None, None).faults;
        faults.iter().any(|fault| fault.fault == "EXPIRED")
    };
    assert!(expired(&case));
    case.documents[0].replaced_by = Some(Uuid::from_u128(99));
    assert!(!expired(&case));
}

#[test]
fn report_expires_on_the_day_stated_by_the_inspection_body() {
    let mut case = sample_case();
    case.documents.push(test_document(
        DocumentKind::InspectionReport,
        DocumentContent::default(),
    ));
    let ended = |until: &str| {
        let inspection = InspectionEvidence {
            valid_until: until.parse().ok(),
            ..InspectionEvidence::default()
        };
        reconcile_sources(&case, None, Some(&inspection)).rejects_document(case.documents[0].id)
    };
    assert!(ended("2026-03-01"));
    assert!(!ended("2026-03-02"));
}

#[test]
fn inspector_readings_are_compared_with_the_registry() {
    let inspection = InspectionEvidence {
        engine_number: "E2".into(),
        client: "91440300MA5DA1XX2P".into(),
        ..InspectionEvidence::default()
    };
    let compared = reconcile_sources(&sample_case(), Some(&sample_vehicle()), Some(&inspection));
    assert!(compared.has_inspection_mismatch());
    assert!(
        compared
            .differences
            .iter()
            .any(|difference| difference.field == "exporter"
                && difference.severity == Severity::Blocking)
    );
}
