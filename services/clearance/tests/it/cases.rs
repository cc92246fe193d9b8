//! Cases: prepared, filed, evidence gathered, decided, parked, refused, overridden.

use tongguan_api::clearance::v1 as pb;
use tongguan_api::clearance::v1::difference::Severity;
use tongguan_api::maintenance::v1 as maintenance;
use tongguan_clearance::{Config, Error};
use tongguan_storage::Database;
use tongguan_testkit::on_every_database;
use tonic::Code;
use tonic_types::StatusExt as _;

use crate::mandates::sample_mandate;
use crate::test_env::{
    AGENT, EXPORTER, OTHER_EXPORTER, TestEnv, VIN, date, open_request, required_documents,
    test_document,
};
use crate::trust::TempFolder;

on_every_database! { tongguan_clearance::migrations();
    complete_case_becomes_ready_and_journals_every_step,
    only_the_exporter_of_record_submits,
    a_second_open_case_for_a_vin_is_refused_until_the_first_is_over,
    peer_outage_postpones_the_case_without_a_decision,
    inspection_outage_is_not_treated_as_a_missing_inspection,
    maintenance_outage_postpones_the_case,
    documents_are_compared_field_by_field_before_filing,
    a_document_without_a_kind_is_checked_by_its_code,
    after_sales_letter_must_come_from_a_listed_manufacturer,
    illegal_transition_error_lists_the_allowed_steps,
    another_tenants_case_looks_like_a_missing_one,
    a_list_is_paged_and_filtered,
    repeated_request_id_returns_the_same_case,
}

async fn complete_case_becomes_ready_and_journals_every_step(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.prepared_case().await;
    env.submit_case(&case_id).await;

    let case = env.wait_for_state(&case_id, pb::CaseState::Ready).await;
    let kinds: Vec<&str> = case.steps.iter().map(|step| step.kind.as_str()).collect();
    assert_eq!(
        kinds,
        [
            "REGISTRY",
            "INSPECTION",
            "MAINTENANCE",
            "RECONCILIATION",
            "RULES"
        ]
    );
    assert!(case.steps.iter().all(|step| step.output_sha256.len() == 64));
    let decision = case.decision.unwrap();
    assert_eq!(decision.outcome(), pb::decision::Outcome::Ready);
    assert_eq!(decision.packs[0].market, "CN-EXPORT");
    assert!(decision.reconciliation.unwrap().consistent);

    let asked = env.mock_peers.lock_script().asked.clone().unwrap();
    let facts = serde_json::to_value(asked).unwrap();
    assert_eq!(facts["vehicle.first_registered"], "2021-03-15");
    assert_eq!(facts["trip.application_date"], "2026-03-02");
    assert_eq!(facts["registry.prohibited"], serde_json::json!([]));
    assert_eq!(facts["inspection.passed"], true);
    assert_eq!(facts["vehicle.odometer_km"], 61_000.0);
    assert_eq!(facts["vehicle.body"], "sedan");
}

async fn only_the_exporter_of_record_submits(db: Database) {
    let env = TestEnv::with_database(db).await;
    let mut client = env.client.clone();
    let prepared = pb::OpenCaseRequest {
        mandate: Some(sample_mandate()),
        ..open_request(VIN)
    };
    let case_id = client
        .open_case(env.request_as(AGENT, prepared))
        .await
        .unwrap()
        .into_inner()
        .case_id;
    // An agent may prepare a case, but has no scope to submit it.
    assert_eq!(
        env.try_submit_as(AGENT, &case_id).await.unwrap_err().code(),
        Code::PermissionDenied
    );

    let foreign = client
        .open_case(env.request_as(OTHER_EXPORTER, open_request("LBEHDAEB58Y038860")))
        .await
        .unwrap_err();
    assert_eq!(
        foreign.get_details_error_info().unwrap().reason,
        "NOT_EXPORTER_OF_RECORD"
    );
    assert_eq!(env.get_case(&case_id).await.state(), pb::CaseState::Draft);
}

async fn a_second_open_case_for_a_vin_is_refused_until_the_first_is_over(db: Database) {
    let env = TestEnv::with_database(db).await;
    let mut client = env.client.clone();
    let first = env.open_case().await;
    let refused = client
        .open_case(env.request_as(EXPORTER, open_request(VIN)))
        .await
        .unwrap_err();
    assert_eq!(refused.code(), Code::AlreadyExists);
    assert_eq!(
        refused.get_details_error_info().unwrap().reason,
        "CASE_OPEN"
    );

    let withdraw = pb::WithdrawCaseRequest {
        case_id: first,
        reason: "sold elsewhere".into(),
        ..Default::default()
    };
    let withdrawn = client
        .withdraw_case(env.request_as(EXPORTER, withdraw))
        .await
        .unwrap()
        .into_inner();
    assert_eq!(withdrawn.state(), pb::CaseState::Withdrawn);
    assert!(withdrawn.next.is_empty());

    env.open_case().await;
}

async fn peer_outage_postpones_the_case_without_a_decision(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.prepared_case().await;
    env.mock_peers.registry.fail_next(2, Code::Unavailable);
    env.submit_case(&case_id).await;
    let parked = env.wait_for_state(&case_id, pb::CaseState::Parked).await;
    assert!(parked.decision.is_none());
    assert!(parked.retry_time.is_some());
    assert!(parked.parked_because.unwrap().message.contains("registry"));

    env.clock.advance(time::Duration::seconds(31));
    let again = env.wait_for_attempt(&case_id, 2).await;
    assert_eq!(again.state(), pb::CaseState::Parked);

    env.clock.advance(time::Duration::seconds(61));
    let case = env.wait_for_state(&case_id, pb::CaseState::Ready).await;
    assert!(case.parked_because.is_none());

    let unreachable = case
        .steps
        .iter()
        .filter(|step| step.outcome() == pb::step::Outcome::Unreachable)
        .count();
    assert_eq!(unreachable, 2);
}

async fn inspection_outage_is_not_treated_as_a_missing_inspection(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.prepared_case().await;
    env.mock_peers.inspection.fail_next(1, Code::Unavailable);
    env.submit_case(&case_id).await;
    let parked = env.wait_for_state(&case_id, pb::CaseState::Parked).await;
    assert!(parked.decision.is_none() && parked.retry_time.is_some());
    let reason = parked.parked_because.unwrap().message;
    assert!(reason.contains("inspection did not answer"), "{reason}");
    env.clock.advance(time::Duration::seconds(31));
    env.wait_for_state(&case_id, pb::CaseState::Ready).await;
}

async fn maintenance_outage_postpones_the_case(db: Database) {
    let env = TestEnv::with_database(db).await;
    env.mock_peers.lock_script().history.outcome = maintenance::Outcome::UpstreamDown.into();
    let case_id = env.prepared_case().await;
    env.submit_case(&case_id).await;
    let parked = env.wait_for_state(&case_id, pb::CaseState::Parked).await;
    assert!(
        parked
            .parked_because
            .unwrap()
            .message
            .contains("upstream_down")
    );

    // Pinned answers are not requested again; rules that are unavailable park the case once more.
    env.mock_peers.registry.fail_next(1, Code::Unavailable);
    env.mock_peers
        .destinations
        .fail_next(1, Code::DeadlineExceeded);
    env.mock_peers.lock_script().history.outcome = maintenance::Outcome::NoRecord.into();
    env.clock.advance(time::Duration::seconds(31));
    env.wait_for_attempt(&case_id, 2).await;
    env.clock.advance(time::Duration::seconds(61));
    let case = env.wait_for_state(&case_id, pb::CaseState::Ready).await;
    assert_eq!(
        case.steps
            .iter()
            .filter(|step| step.kind == "REGISTRY")
            .count(),
        1
    );
}

async fn documents_are_compared_field_by_field_before_filing(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.open_case().await;
    let mut papers = required_documents();
    papers[0].statements.as_mut().unwrap().destination = "RU".into();
    papers[0].statements.as_mut().unwrap().brand = "Volkswagen".into();
    papers[1].statements.as_mut().unwrap().first_registered = Some(date(2021, 3, 16));
    papers[1]
        .statements
        .as_mut()
        .unwrap()
        .transfer_pending_export = Some(date(2026, 2, 0));
    for document in papers {
        env.attach_document(&case_id, document).await.unwrap();
    }
    let reconcile = pb::ReconcileDocumentsRequest {
        case_id: case_id.clone(),
    };
    let compared = env
        .client
        .clone()
        .reconcile_documents(env.request_as(EXPORTER, reconcile.clone()))
        .await
        .unwrap()
        .into_inner();
    assert!(!compared.consistent);

    let reported: Vec<(&str, pb::difference::Severity)> = compared
        .differences
        .iter()
        .map(|difference| (difference.field.as_str(), difference.severity()))
        .collect();
    assert_eq!(
        reported,
        [
            ("destination", Severity::Blocking),
            ("first_registered", Severity::Blocking),
            ("brand", Severity::Warning),
            ("transfer_pending_export", Severity::Note)
        ]
    );
    assert!(compared.agreed.contains(&"vin".to_owned()));

    env.mock_peers.registry.fail_next(1, Code::Unavailable);
    let half = env
        .client
        .clone()
        .reconcile_documents(env.request_as(EXPORTER, reconcile))
        .await
        .unwrap()
        .into_inner();
    assert_eq!(half.unreachable, ["registry"]);
    assert_eq!(env.get_case(&case_id).await.state(), pb::CaseState::Draft);
}

async fn a_document_without_a_kind_is_checked_by_its_code(db: Database) {
    use pb::document::Kind;
    let env = TestEnv::with_database(db).await;
    let case_id = env.open_case().await;
    for (code, kind) in [
        ("after-sales-confirmation", Kind::AfterSalesConfirmation),
        ("filing-approval", Kind::Other),
    ] {
        let document = pb::Document {
            code: code.into(),
            ..test_document(Kind::Other)
        };
        let attached = env
            .attach_document(&case_id, document)
            .await
            .unwrap()
            .into_inner();
        assert_eq!((attached.kind(), attached.code.as_str()), (kind, code));
    }
}

async fn after_sales_letter_must_come_from_a_listed_manufacturer(db: Database) {
    let folder = TempFolder::new();
    let file = folder.0.join("manufacturers.txt");
    let config = Config {
        manufacturers: file.display().to_string(),
        ..folder.config()
    };
    let mut case_id = String::new();
    for (list, refused) in [
        ("# 2026\r\n比亚迪汽车有限公司\r\n", true),
        ("比亚迪汽车有限公司\r\n 上汽大众汽车有限公司\r\n", false),
    ] {
        std::fs::write(&file, list).unwrap();
        let env = TestEnv::try_with_config(db.clone(), config.clone())
            .await
            .unwrap();
        if case_id.is_empty() {
            let letter = pb::Document {
                issuer: "上汽大众汽车有限公司".into(),
                issuer_kind: pb::document::IssuerKind::Manufacturer.into(),
                ..test_document(pb::document::Kind::AfterSalesConfirmation)
            };
            case_id = env.open_case().await;
            env.attach_document(&case_id, letter).await.unwrap();
        }
        let reconcile = pb::ReconcileDocumentsRequest {
            case_id: case_id.clone(),
        };
        let mut client = env.client.clone();
        let compared = client.reconcile_documents(env.request_as(EXPORTER, reconcile));
        let faults = compared.await.unwrap().into_inner().faults;
        let reported = faults
            .iter()
            .any(|fault| fault.fault == "ISSUER_NOT_LISTED");
        assert_eq!(reported, refused, "{faults:?}");
        env.stop().await;
    }
    std::fs::write(&file, "# nobody\n").unwrap();
    let error = TestEnv::try_with_config(db, config).await.err();
    assert!(matches!(error, Some(Error::Manufacturers { .. })));
}

async fn illegal_transition_error_lists_the_allowed_steps(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.open_case().await;
    let exit = pb::RecordExitRequest {
        case_id,
        date: Some(date(2026, 3, 3)),
        declaration_number: "310120260000000001".into(),
        ..Default::default()
    };
    let refused = env
        .client
        .clone()
        .record_exit(env.request_as(crate::test_env::CUSTOMS, exit))
        .await
        .unwrap_err();
    assert_eq!(refused.code(), Code::FailedPrecondition);

    let steps: Vec<String> = refused
        .get_details_precondition_failure()
        .unwrap()
        .violations
        .into_iter()
        .map(|step| step.subject)
        .collect();
    assert_eq!(
        steps,
        [
            "SUBMIT → SUBMITTED (BatchSubmitCars)",
            "WITHDRAW → WITHDRAWN (WithdrawCase)"
        ]
    );

    let chart = env
        .client
        .clone()
        .get_state_chart(pb::GetStateChartRequest {})
        .await
        .unwrap()
        .into_inner();
    assert_eq!(chart.terminal.len(), 4);
}

async fn another_tenants_case_looks_like_a_missing_one(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.open_case().await;
    let get = pb::GetCaseRequest {
        case_id,
        ..Default::default()
    };
    let foreign = env
        .client
        .clone()
        .get_case(env.request_in_tenant("other", EXPORTER, get))
        .await
        .unwrap_err();
    let missing = pb::GetCaseRequest {
        case_id: "018f0000-0000-7000-8000-00000000dead".into(),
        ..Default::default()
    };
    let missing = env
        .client
        .clone()
        .get_case(env.request_in_tenant("other", EXPORTER, missing))
        .await
        .unwrap_err();
    assert_eq!(
        (foreign.code(), missing.code()),
        (Code::NotFound, Code::NotFound)
    );

    let list = env
        .client
        .clone()
        .list_cases(env.request_in_tenant("other", EXPORTER, pb::ListCasesRequest::default()))
        .await
        .unwrap()
        .into_inner();
    assert!(list.cases.is_empty());
}

async fn a_list_is_paged_and_filtered(db: Database) {
    let env = TestEnv::with_database(db).await;
    let mut client = env.client.clone();
    for vin in [VIN, "LBEHDAEB58Y038860", "1M8GDM9AXKP042788"] {
        client
            .open_case(env.request_as(EXPORTER, open_request(vin)))
            .await
            .unwrap();
    }
    let mut seen = Vec::new();
    let mut page_token = String::new();
    loop {
        let list = pb::ListCasesRequest {
            page_size: 2,
            page_token,
            ..Default::default()
        };
        let page = client
            .list_cases(env.request_as(EXPORTER, list))
            .await
            .unwrap()
            .into_inner();
        seen.extend(page.cases.into_iter().map(|case| case.vin));
        page_token = page.next_page_token;
        if page_token.is_empty() {
            break;
        }
    }
    assert_eq!(seen, ["1M8GDM9AXKP042788", "LBEHDAEB58Y038860", VIN]);

    let by_vin = pb::ListCasesRequest {
        vin: VIN.into(),
        state: pb::CaseState::Draft.into(),
        ..Default::default()
    };
    assert_eq!(
        client
            .list_cases(env.request_as(EXPORTER, by_vin))
            .await
            .unwrap()
            .into_inner()
            .cases
            .len(),
        1
    );

    let none = pb::ListCasesRequest {
        destination: "RU".into(),
        ..Default::default()
    };
    assert!(
        client
            .list_cases(env.request_as(EXPORTER, none))
            .await
            .unwrap()
            .into_inner()
            .cases
            .is_empty()
    );
}

async fn repeated_request_id_returns_the_same_case(db: Database) {
    let env = TestEnv::with_database(db).await;
    let mut client = env.client.clone();
    let open = pb::OpenCaseRequest {
        request_id: "o-1".into(),
        ..open_request(VIN)
    };
    let first = client
        .open_case(env.request_as(EXPORTER, open.clone()))
        .await
        .unwrap()
        .into_inner();
    let again = client
        .open_case(env.request_as(EXPORTER, open.clone()))
        .await
        .unwrap()
        .into_inner();
    assert_eq!(first, again);

    let other = pb::OpenCaseRequest {
        destination: "RU".into(),
        ..open
    };
    let refused = client
        .open_case(env.request_as(EXPORTER, other))
        .await
        .unwrap_err();
    assert_eq!(
        refused.get_details_error_info().unwrap().reason,
        "IDEMPOTENCY_KEY_REUSED"
    );
}
