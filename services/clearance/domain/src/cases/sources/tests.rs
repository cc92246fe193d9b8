//! Tests which level follows from which author.

use serde_json::json;
use tongguan_vocabulary::Odometer;
use tongguan_vocabulary::evidence::{self, AttestedRegistration, Author, IssuingBody};

use super::*;
use crate::cases::case::DecisionRecords;
use crate::cases::compliance::ComplianceStatus;
use crate::cases::document::{Document, DocumentContent, DocumentKind};
use crate::cases::evidence::{InspectionEvidence, MaintenanceEvidence};
use crate::cases::facts;
use crate::cases::reconcile::reconcile_sources;
use crate::samples::{sample_case, sample_vehicle, test_document};

const FIRST_REGISTERED: &str = "vehicle.first_registered";

/// A car that the exporter registered, with a registration certificate that repeats the registry's values.
fn honest_car() -> (Case, GatheredEvidence) {
    let mut vehicle = sample_vehicle();
    vehicle.registered_by = Author::Exporter;
    vehicle.status_known = true;
    vehicle.steering = "LHD".to_owned();

    let mut case = sample_case();
    case.decision_records
        .record_provenance(Provenance::default());
    let statements = DocumentContent {
        vins: vec![case.vin],
        model: vehicle.model.clone(),
        first_registered: vehicle.first_registered,
        ..DocumentContent::default()
    };
    case.documents = vec![test_document(
        DocumentKind::RegistrationCertificate,
        statements,
    )];

    let gathered = GatheredEvidence {
        vehicle: Some(vehicle),
        ..GatheredEvidence::default()
    };
    (case, gathered)
}

/// An inspection by a third party that attests the registered date of the first registration.
fn inspection_of(gathered: &GatheredEvidence) -> InspectionEvidence {
    InspectionEvidence {
        verdict: "PASSED".to_owned(),
        accredited: true,
        odometer: Some(Odometer::km(41_000)),
        body: Some(IssuingBody {
            name: "某某检测有限公司".to_owned(),
            organisation: "91310000MA1FL0CD2Y".to_owned(),
            admitted_by: evidence::AdmittedBy::OwnTenant,
            is_admitted_but_unsigned: false,
        }),
        registration: Some(AttestedRegistration {
            first_registered: gathered.vehicle.as_ref().unwrap().first_registered,
            ..AttestedRegistration::default()
        }),
        ..InspectionEvidence::default()
    }
}

fn derive_facts_and_sources(case: &Case, gathered: &GatheredEvidence) -> (FactMap, FactSources) {
    let reconciliation = reconcile_sources(
        case,
        gathered.vehicle.as_ref(),
        gathered.inspection.as_ref(),
    );
    let facts = facts::build_facts(case, gathered, &reconciliation);
    let fact_sources = derive_fact_sources(case, gathered, &reconciliation, &facts);
    (facts, fact_sources)
}

#[test]
fn two_values_from_the_exporter_do_not_corroborate_each_other() {
    let (case, gathered) = honest_car();
    let agreed = reconcile_sources(&case, gathered.vehicle.as_ref(), None).agreed_fields;
    assert!(agreed.contains(&"first_registered".to_owned()));

    let (_, fact_sources) = derive_facts_and_sources(&case, &gathered);

    assert_eq!(fact_sources, FactSources::default());
}

#[test]
fn uploaded_certificate_supports_only_the_facts_it_shows() {
    let (mut case, gathered) = honest_car();
    case.decision_records.record_provenance(Provenance {
        uploaded_documents: vec![0],
        ..Provenance::default()
    });

    let (facts, backing) = derive_facts_and_sources(&case, &gathered);

    assert_eq!(backing.level_of(FIRST_REGISTERED), Level::Documented);
    assert_eq!(backing.level_of("vehicle.steering"), Level::Declared);
    assert_eq!(backing.level_of("registry.status"), Level::Declared);
    assert!(
        facts[DOCUMENTED_FACT]
            .as_array()
            .unwrap()
            .contains(&json!("first_registered"))
    );
    assert_eq!(facts[ATTESTED_FACT], json!([]));
}

#[test]
fn file_documents_no_value_that_was_changed_after_its_upload() {
    const CHANGED_AT: i64 = 1_772_400_000_000_500;

    for (before, uploaded_at, expected) in [
        ("2015-01-01", CHANGED_AT - 1, Level::Declared),
        ("2015-01-01", CHANGED_AT + 1, Level::Documented),
        ("", CHANGED_AT - 1, Level::Documented),
    ] {
        let (mut case, mut gathered) = honest_car();
        case.decision_records.record_provenance(Provenance {
            uploaded_documents: vec![0],
            upload_times: vec![uploaded_at],
            ..Provenance::default()
        });
        gathered.vehicle.as_mut().unwrap().corrections =
            vec![tongguan_vocabulary::evidence::Correction {
                field: "first_registered".to_owned(),
                before: before.to_owned(),
                unix_time: 1_772_400_000,
                microseconds: Some(500),
                ..Default::default()
            }];

        let (_, sources) = derive_facts_and_sources(&case, &gathered);

        assert_eq!(
            sources.level_of(FIRST_REGISTERED),
            expected,
            "{before} {uploaded_at}"
        );
        assert_eq!(sources.level_of("vehicle.model"), Level::Documented);
    }
}

#[test]
fn file_documents_no_statement_that_was_retyped() {
    for (first_statement, expected) in [(true, Level::Documented), (false, Level::Declared)] {
        let (mut case, gathered) = honest_car();
        let contract = |id, has_terms| {
            let statements = DocumentContent {
                after_sales_terms: Some(has_terms),
                ..DocumentContent::default()
            };
            Document {
                id: uuid::Uuid::from_u128(id),
                ..test_document(DocumentKind::Contract, statements)
            }
        };
        let replaced = Document {
            replaced_by: Some(uuid::Uuid::from_u128(2)),
            ..contract(1, first_statement)
        };
        case.documents = vec![replaced, contract(2, true)];
        case.decision_records.record_provenance(Provenance {
            uploaded_documents: vec![0, 1],
            upload_times: vec![1, 1],
            ..Provenance::default()
        });

        let (_, sources) = derive_facts_and_sources(&case, &gathered);

        assert_eq!(sources.level_of("trip.contract_after_sales"), expected);
    }
}

#[test]
fn uploaded_file_that_contradicts_the_registry_supports_no_fact() {
    let (mut case, gathered) = honest_car();
    case.decision_records.record_provenance(Provenance {
        uploaded_documents: vec![0],
        ..Provenance::default()
    });
    case.documents[0].statements.first_registered = "2015-01-01".parse().ok();

    let (_, backing) = derive_facts_and_sources(&case, &gathered);

    assert_eq!(backing.level_of(FIRST_REGISTERED), Level::Declared);
}

#[test]
fn inspector_attestation_is_lost_when_the_exporter_changes_the_value() {
    let (case, mut gathered) = honest_car();
    gathered.inspection = Some(inspection_of(&gathered));

    let (_, before) = derive_facts_and_sources(&case, &gathered);
    gathered.vehicle.as_mut().unwrap().first_registered = "2015-01-01".parse().ok();
    let (_, after) = derive_facts_and_sources(&case, &gathered);

    assert_eq!(before.level_of(FIRST_REGISTERED), Level::Attested);
    assert_eq!(before.compared, ["first_registered", "vin"]);
    assert_eq!(after.level_of(FIRST_REGISTERED), Level::Declared);
    assert_eq!(after.compared, ["vin"]);
}

#[test]
fn attestation_names_the_inspection_body_and_who_approved_it() {
    let (case, mut gathered) = honest_car();
    gathered.inspection = Some(inspection_of(&gathered));

    let (_, invited) = derive_facts_and_sources(&case, &gathered);
    let body = gathered.inspection.as_mut().unwrap().body.as_mut().unwrap();
    body.admitted_by = evidence::AdmittedBy::Authority;
    let (_, registered) = derive_facts_and_sources(&case, &gathered);

    assert_eq!(invited.attested[0].name, "某某检测有限公司");
    assert_eq!(invited.attested[0].admitted_by, AdmittedBy::Exporter);
    assert_eq!(
        invited.level_of("inspection.body_accredited"),
        Level::Declared
    );
    assert_eq!(registered.attested[0].admitted_by, AdmittedBy::Authority);
    assert_eq!(
        registered.level_of("inspection.body_accredited"),
        Level::Attested
    );
}

#[test]
fn damage_that_the_inspector_found_is_attested() {
    let (case, mut gathered) = honest_car();
    let mut inspection = inspection_of(&gathered);
    inspection.damage = vec!["flood".to_owned()];
    gathered.inspection = Some(inspection);

    let (_, fact_sources) = derive_facts_and_sources(&case, &gathered);

    assert_eq!(fact_sources.level_of("vehicle.damage"), Level::Attested);
}

#[test]
fn exporter_that_inspects_its_own_car_attests_nothing() {
    let (case, mut gathered) = honest_car();
    let mut inspection = inspection_of(&gathered);
    inspection.body.as_mut().unwrap().organisation = case.exporter.code.clone();
    gathered.inspection = Some(inspection);

    let (_, fact_sources) = derive_facts_and_sources(&case, &gathered);

    assert_eq!(fact_sources, FactSources::default());
}

#[test]
fn only_registry_values_written_by_an_authority_count_as_attested() {
    let (mut case, mut gathered) = honest_car();
    let vehicle = gathered.vehicle.as_mut().unwrap();
    vehicle.registered_by = Author::Authority;
    vehicle
        .authors
        .insert("steering".to_owned(), Author::Exporter);
    case.declared
        .insert("vehicle.emission_standard.euro".to_owned(), json!("euro.6"));

    let (_, backing) = derive_facts_and_sources(&case, &gathered);

    assert_eq!(backing.attested[0].party, Party::Authority);
    assert_eq!(backing.level_of("registry.status"), Level::Attested);
    assert_eq!(backing.level_of("vehicle.steering"), Level::Declared);
    assert_eq!(
        backing.level_of("vehicle.emission_standard.euro"),
        Level::Declared
    );
    assert!(backing.compared.contains(&"first_registered".to_owned()));
}

#[test]
fn compliance_status_is_attested_only_if_an_authority_recorded_it() {
    let (mut case, gathered) = honest_car();
    case.decision_records
        .record_compliance(Some(ComplianceStatus {
            credit: "normal".to_owned(),
            filing_valid_until: None,
            unrectified_violations: None,
            appraisers: None,
        }));

    let (_, own) = derive_facts_and_sources(&case, &gathered);
    case.decision_records.record_provenance(Provenance {
        standing_by_authority: true,
        ..Provenance::default()
    });
    let (_, official) = derive_facts_and_sources(&case, &gathered);

    assert_eq!(own.level_of("exporter.credit_state"), Level::Declared);
    assert_eq!(official.attested[0].facts, ["exporter.credit_state"]);
}

#[test]
fn repair_records_attest_nothing_if_they_were_not_read() {
    let (case, mut gathered) = honest_car();

    for (outcome, level) in [
        ("found", Level::Attested),
        ("not_authorised", Level::Declared),
    ] {
        gathered.maintenance = Some(MaintenanceEvidence::unanswered(outcome));
        let (_, backing) = derive_facts_and_sources(&case, &gathered);
        assert_eq!(backing.level_of("maintenance.outcome"), level, "{outcome}");
    }
}

#[test]
fn case_from_an_older_release_gets_no_facts_about_source_levels() {
    let (mut case, gathered) = honest_car();
    case.decision_records = DecisionRecords::default();

    let (facts, _) = derive_facts_and_sources(&case, &gathered);

    assert!(!facts.contains_key(DOCUMENTED_FACT) && !facts.contains_key(ATTESTED_FACT));
}
