//! Licence batches: their rules, and what happens between licence and certificate.

use tongguan_api::clearance::v1 as pb;
use tongguan_api::registry::v1 as registry;
use tongguan_storage::Database;
use tongguan_testkit::on_every_database;
use tonic::Code;
use tonic_types::StatusExt as _;

use crate::decisions::error_reason;
use crate::filing::{self, OTHER};
use crate::later_changes::theft_prohibition;
use crate::test_env::{
    CODE, CUSTOMS, EXPORTER, OFFICER, OTHER_EXPORTER, TestEnv, VIN, date, licence_request,
    open_request, test_document,
};

on_every_database! { tongguan_clearance::migrations();
    batch_error_lists_every_problem,
    repeated_forming_names_its_batch_once_after_a_late_car_was_added,
    licence_schedule_has_registration_and_transfer_dates,
    licence_schedule_names_the_after_sales_letter_of_its_own_manufacturer_only,
    quantity_dates_and_number_of_a_licence_are_checked,
    open_batch_warns_of_a_licence_that_would_end_before_the_departure,
    cancelled_batch_releases_its_cases,
    batch_error_names_a_case_that_left_it_and_is_ready_again,
    car_stolen_just_before_the_licence_gets_no_licence,
    car_stolen_before_a_licence_during_an_outage_gets_no_certificate,
    certification_is_postponed_while_the_registry_is_down,
    a_case_in_a_batch_is_not_withdrawn,
    licence_covers_only_one_declaration,
}

async fn open_batch_warns_of_a_licence_that_would_end_before_the_departure(db: Database) {
    let env = TestEnv::with_database(db).await;
    let mut client = env.client.clone();
    let mut open = open_request(VIN);
    let trip = open.trip.as_mut().unwrap();
    trip.departure = Some(date(2026, 9, 20));
    trip.arrival = Some(date(2026, 9, 30));
    let opened = client.open_case(env.request_as(EXPORTER, open)).await;
    let case_id = opened.unwrap().into_inner().case_id;
    for document in crate::test_env::required_documents() {
        env.attach_document(&case_id, document).await.unwrap();
    }
    env.submit_case(&case_id).await;
    env.wait_for_state(&case_id, pb::CaseState::Ready).await;

    let batch_id = env.create_batch(vec![case_id]).await;
    let get = env.request_as(EXPORTER, pb::GetLicenceBatchRequest { batch_id });
    let warnings = client
        .get_licence_batch(get)
        .await
        .unwrap()
        .into_inner()
        .warnings;

    assert_eq!(warnings.len(), 1);
    assert_eq!(warnings[0].code, "LICENCE_ENDS_BEFORE_DEPARTURE");
    assert!(warnings[0].text.contains("2026-09-02"), "{warnings:?}");
    assert!(warnings[0].text_zh.contains(VIN), "{warnings:?}");
}

async fn batch_error_lists_every_problem(db: Database) {
    let env = TestEnv::with_database(db).await;
    let batch_id = env.create_batch(vec![env.ready_case().await]).await;
    let mut client = env.client.clone();
    let mut open = open_request(OTHER);
    open.destination = "RU".into();
    open.trip.as_mut().unwrap().commodity_code = "8703234190".into();
    let opened = client.open_case(env.request_as(EXPORTER, open)).await;
    let add = pb::AddToLicenceBatchRequest {
        batch_id,
        case_ids: vec![opened.unwrap().into_inner().case_id],
        ..Default::default()
    };

    let refused = client.add_to_licence_batch(env.request_as(EXPORTER, add.clone()));
    let refused = refused.await.unwrap_err();
    let foreign = client.add_to_licence_batch(env.request_as(OTHER_EXPORTER, add));

    assert_eq!(foreign.await.unwrap_err().code(), Code::NotFound);
    assert_eq!(error_reason(&refused), "BATCH_RULE");
    let problems = refused.get_details_bad_request().unwrap().field_violations;
    for part in ["DRAFT", "goes to RU", CODE, "licence schedule"] {
        assert!(
            problems
                .iter()
                .any(|problem| problem.description.contains(part)),
            "{part}: {problems:?}"
        );
    }
}

async fn repeated_forming_names_its_batch_once_after_a_late_car_was_added(db: Database) {
    let env = TestEnv::with_database(db).await;
    let late = env.prepared_case().await;
    let ready = env.file_case(OTHER, filing::documents_of(OTHER)).await;
    env.wait_for_state(&ready, pb::CaseState::Ready).await;
    let form = async || {
        let request = pb::FormLicenceBatchesRequest {
            request_id: "form".into(),
            case_ids: vec![ready.clone(), late.clone()],
        };
        let mut trade = env.trade.clone();
        let formed = trade.form_licence_batches(env.request_as(EXPORTER, request));
        formed.await.unwrap().into_inner().batches
    };
    let add = pb::AddToLicenceBatchRequest {
        batch_id: form().await.remove(0).batch_id,
        case_ids: vec![late.clone()],
        ..Default::default()
    };
    env.submit_case(&late).await;
    env.wait_for_state(&late, pb::CaseState::Ready).await;
    let mut client = env.client.clone();
    client
        .add_to_licence_batch(env.request_as(EXPORTER, add))
        .await
        .unwrap();

    let repeated = form().await;

    let sizes: Vec<usize> = repeated.iter().map(|batch| batch.schedule.len()).collect();
    assert_eq!(sizes, [2]);
}

async fn licence_schedule_has_registration_and_transfer_dates(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.ready_case().await;
    let batch_id = env.create_batch(vec![case_id.clone()]).await;
    let get = pb::GetLicenceBatchRequest {
        batch_id: batch_id.clone(),
    };
    let batch = env
        .client
        .clone()
        .get_licence_batch(env.request_as(EXPORTER, get))
        .await
        .unwrap()
        .into_inner();
    let line = &batch.schedule[0];
    assert_eq!(
        (line.vin.as_str(), line.first_registered),
        (VIN, Some(date(2021, 3, 15)))
    );
    assert_eq!(line.transfer_pending_export, Some(date(2026, 2, 20)));
    assert_eq!(env.get_case(&case_id).await.batch_id, batch_id);

    let add = pb::AddToLicenceBatchRequest {
        batch_id,
        case_ids: vec![case_id],
        ..Default::default()
    };
    let twice = env
        .client
        .clone()
        .add_to_licence_batch(env.request_as(EXPORTER, add))
        .await
        .unwrap_err();
    assert!(twice.message().contains("already"));
}

/// Files a car that was first registered 56 days ago, and waits until it is READY. The letter is always the same file, but the
/// exporter states that this manufacturer issued it.
async fn ready_young_car(env: &TestEnv, vin: &str, manufacturer: &str) -> String {
    let first_registered = Some(date(2026, 1, 5));
    {
        let mut script = env.mock_peers.lock_script();
        let details = script.vehicle.as_mut().unwrap().details.as_mut().unwrap();
        details.manufacturer = manufacturer.into();
        details.manufactured = Some(date(2025, 12, 0));
        details.first_registered = first_registered;
    }
    let letter = pb::Document {
        sha256: "1e".repeat(32),
        issuer: manufacturer.into(),
        issuer_kind: pb::document::IssuerKind::Manufacturer.into(),
        statements: Some(pb::Statements {
            vins: vec![VIN.into(), OTHER.into()],
            destination: "KZ".into(),
            service_outlets: vec![pb::ServiceOutlet {
                provider: "Almaty Auto".into(),
                address: "Almaty".into(),
                country: "KZ".into(),
            }],
            ..Default::default()
        }),
        ..test_document(pb::document::Kind::AfterSalesConfirmation)
    };
    let mut documents = filing::documents_of(vin);
    let certificate = documents[1].statements.as_mut().unwrap();
    certificate.first_registered = first_registered;
    documents.push(letter);
    let case_id = env.file_case(vin, documents).await;
    env.wait_for_state(&case_id, pb::CaseState::Ready).await;
    case_id
}

async fn licence_schedule_names_the_after_sales_letter_of_its_own_manufacturer_only(db: Database) {
    let env = TestEnv::with_database(db).await;
    let mut client = env.client.clone();
    // The registry has one answer for all cars, so the first car must not be re-evaluated once the second is filed.
    let draft = env.request_as(EXPORTER, open_request("LBEHDAEB58Y038860"));
    client.open_case(draft).await.unwrap();
    env.wait_for_known_rule_packs().await;

    let case_id = ready_young_car(&env, VIN, "上汽大众汽车有限公司").await;
    let batch_id = env.create_batch(vec![case_id.clone()]).await;

    let other = ready_young_car(&env, OTHER, "一汽-大众汽车有限公司").await;
    let add = pb::AddToLicenceBatchRequest {
        batch_id: batch_id.clone(),
        case_ids: vec![other.clone()],
        ..Default::default()
    };
    let added = client.add_to_licence_batch(env.request_as(EXPORTER, add));
    let refused = added.await.unwrap_err();
    let problems = refused.get_details_bad_request().unwrap().field_violations;
    let problems: Vec<&str> = problems
        .iter()
        .map(|element| element.description.as_str())
        .collect();
    let rule = format!(
        "case {other} uses the after-sales confirmation of another manufacturer, not of 一汽-大众汽车有限公司"
    );
    assert_eq!(problems, [rule]);

    let get = pb::GetLicenceBatchRequest { batch_id };
    let batch = client
        .get_licence_batch(env.request_as(EXPORTER, get))
        .await;
    let schedule = batch.unwrap().into_inner().schedule;
    // The case still has its documents after the batch changed it.
    let mut papers = env.get_case(&case_id).await.documents.into_iter();
    let letter =
        papers.find(|element| element.kind() == pb::document::Kind::AfterSalesConfirmation);
    let named: Vec<String> = schedule
        .into_iter()
        .map(|line| line.confirmation_document_id)
        .collect();
    assert_eq!(named, [letter.unwrap().document_id]);
}

async fn quantity_dates_and_number_of_a_licence_are_checked(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.ready_case().await;
    let batch_id = env.submit_new_batch(&case_id).await;
    let invalid = pb::RecordLicenceRequest {
        quantity: 2,
        issued: Some(date(2026, 3, 3)),
        valid_until: Some(date(2027, 1, 1)),
        ..licence_request(&batch_id)
    };
    let refused = env
        .client
        .clone()
        .record_licence(env.request_as(OFFICER, invalid))
        .await
        .unwrap_err();
    assert_eq!(
        refused.get_details_error_info().unwrap().reason,
        "LICENCE_RULE"
    );
    assert_eq!(
        refused
            .get_details_bad_request()
            .unwrap()
            .field_violations
            .len(),
        3
    );

    let batch = env.record_licence(&batch_id).await.unwrap().into_inner();
    assert_eq!(batch.state(), pb::licence_batch::State::Licensed);
    assert_eq!(batch.licence_valid_until, Some(date(2026, 9, 2)));

    let again = env.record_licence(&batch_id).await.unwrap_err();
    assert_eq!(
        again.get_details_error_info().unwrap().reason,
        "ILLEGAL_TRANSITION"
    );

    env.wait_for_state(&case_id, pb::CaseState::Certified).await;
}

async fn cancelled_batch_releases_its_cases(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.ready_case().await;
    let batch_id = env.submit_new_batch(&case_id).await;
    let cancel = pb::CancelLicenceBatchRequest {
        batch_id: batch_id.clone(),
        reason: "wrong consignee".into(),
        ..Default::default()
    };
    env.client
        .clone()
        .cancel_licence_batch(env.request_as(EXPORTER, cancel))
        .await
        .unwrap();
    let free = env.get_case(&case_id).await;
    assert_eq!(
        (free.state(), free.batch_id.as_str()),
        (pb::CaseState::Ready, "")
    );
    assert_eq!(
        env.record_licence(&batch_id).await.unwrap_err().code(),
        Code::FailedPrecondition
    );

    env.create_batch(vec![case_id]).await;
}

async fn batch_error_names_a_case_that_left_it_and_is_ready_again(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.ready_case().await;
    let batch_id = env.create_batch(vec![case_id.clone()]).await;
    env.set_prohibitions(theft_prohibition());
    env.wait_for_state(&case_id, pb::CaseState::NeedsInformation)
        .await;
    env.set_prohibitions(Vec::new());
    env.submit_case(&case_id).await;
    env.wait_for_state(&case_id, pb::CaseState::Ready).await;
    let submit = pb::SubmitLicenceBatchRequest {
        batch_id: batch_id.clone(),
        ..Default::default()
    };
    let mut client = env.client.clone();
    let submitted = client.submit_licence_batch(env.request_as(EXPORTER, submit.clone()));
    let refused = submitted.await.unwrap_err();
    let left = format!("case {case_id} is no longer in the batch: add it again");
    assert!(refused.message().contains(&left), "{refused}");

    let add = pb::AddToLicenceBatchRequest {
        batch_id: batch_id.clone(),
        case_ids: vec![case_id.clone()],
        ..Default::default()
    };
    let added = client
        .add_to_licence_batch(env.request_as(EXPORTER, add))
        .await;
    assert_eq!(added.unwrap().into_inner().schedule.len(), 1);
    assert_eq!(env.get_case(&case_id).await.batch_id, batch_id);

    let submitted = client
        .submit_licence_batch(env.request_as(EXPORTER, submit))
        .await;
    let state = submitted.unwrap().into_inner().state();
    assert_eq!(state, pb::licence_batch::State::Submitted);
}

/// Returns the ids of the case and of its batch too. No event tells the worker of the theft.
async fn apply_for_car_that_is_then_stolen(db: Database) -> (TestEnv, String, String) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.ready_case().await;
    let batch_id = env.submit_new_batch(&case_id).await;
    env.mock_peers
        .lock_script()
        .vehicle
        .as_mut()
        .unwrap()
        .prohibitions = vec![registry::Prohibition {
        number: 4,
        code: "OBTAINED_BY_CRIME".into(),
        fact: "police status C".into(),
    }];

    (env, case_id, batch_id)
}

async fn car_stolen_just_before_the_licence_gets_no_licence(db: Database) {
    let (env, _, batch_id) = apply_for_car_that_is_then_stolen(db).await;

    let refused = env.record_licence(&batch_id).await.unwrap_err();

    assert!(refused.message().contains("police status C"), "{refused}");
}

async fn car_stolen_before_a_licence_during_an_outage_gets_no_certificate(db: Database) {
    let (env, case_id, batch_id) = apply_for_car_that_is_then_stolen(db).await;

    // The licence is recorded while the registry is down; the final check then finds the theft.
    env.mock_peers.registry.fail_next(1, Code::Unavailable);
    env.record_licence(&batch_id).await.unwrap();
    let case = env
        .wait_for_state(&case_id, pb::CaseState::NeedsInformation)
        .await;
    assert!(case.suspended_because.contains("police status C"));
    assert_eq!(
        (case.certificate_id.as_str(), case.licence_number.as_str()),
        ("", "")
    );
}

async fn certification_is_postponed_while_the_registry_is_down(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.ready_case().await;
    let batch_id = env.submit_new_batch(&case_id).await;
    env.mock_peers.registry.fail_next(3, Code::Unavailable);
    env.record_licence(&batch_id).await.unwrap();
    env.wait_for_event_count(&case_id, "POSTPONED", 1).await;
    // An event in the meantime causes one more attempt, not a series of attempts.
    env.set_prohibitions(Vec::new());
    env.wait_for_event_count(&case_id, "POSTPONED", 2).await;
    let later = env.file_case(OTHER, filing::documents_of(OTHER)).await;
    env.wait_for_state(&later, pb::CaseState::Ready).await;
    assert_eq!(
        env.get_case(&case_id).await.state(),
        pb::CaseState::Licensed
    );

    env.clock.advance(time::Duration::minutes(2));
    env.wait_for_state(&case_id, pb::CaseState::Certified).await;
}

async fn a_case_in_a_batch_is_not_withdrawn(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.ready_case().await;
    let batch_id = env.submit_new_batch(&case_id).await;
    let withdraw = async || {
        let withdraw = pb::WithdrawCaseRequest {
            case_id: case_id.clone(),
            reason: "changed my mind".into(),
            ..Default::default()
        };
        let mut client = env.client.clone();
        let refused = client
            .withdraw_case(env.request_as(EXPORTER, withdraw))
            .await;
        error_reason(&refused.unwrap_err())
    };
    assert_eq!(withdraw().await, "BATCH_RULE");

    env.record_licence(&batch_id).await.unwrap();
    env.wait_for_state(&case_id, pb::CaseState::Certified).await;
    // The batch can no longer be cancelled, so the refusal does not ask for that.
    assert_eq!(withdraw().await, "ILLEGAL_TRANSITION");
}

/// Certifies two cars on one licence; returns the batch, and the case and certificate of each car.
pub(crate) async fn certify_two_cars_on_one_licence(
    env: &TestEnv,
) -> (String, [(String, String); 2]) {
    let mut client = env.client.clone();
    let [one, other] = filing::wait_for_two_ready_cases(env).await;
    let batch_id = env.create_batch(vec![one.clone(), other.clone()]).await;
    let submit = pb::SubmitLicenceBatchRequest {
        batch_id: batch_id.clone(),
        ..Default::default()
    };
    let submitted = client.submit_licence_batch(env.request_as(EXPORTER, submit));
    submitted.await.unwrap();
    let record = pb::RecordLicenceRequest {
        quantity: 2,
        ..licence_request(&batch_id)
    };
    let recorded = client.record_licence(env.request_as(OFFICER, record)).await;
    recorded.unwrap();
    let first = env.wait_for_state(&one, pb::CaseState::Certified).await;
    let second = env.wait_for_state(&other, pb::CaseState::Certified).await;
    let cars = [(one, first.certificate_id), (other, second.certificate_id)];
    (batch_id, cars)
}

async fn licence_covers_only_one_declaration(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (batch_id, [(left, used), (_, stayed)]) = certify_two_cars_on_one_licence(&env).await;
    let consume = async |certificate_id: &str, held: &pb::Reservation| {
        let consume = pb::ConsumeCertificateRequest {
            accept_test: true,
            certificate_id: certificate_id.into(),
            reservation_id: held.reservation_id.clone(),
            ..Default::default()
        };
        let mut client = env.client.clone();
        let consumed = client.consume_certificate(env.request_as(CUSTOMS, consume));
        consumed.await.map(drop)
    };
    let refused = |status: tonic::Status| {
        let reason = status.get_details_error_info().unwrap().reason;
        assert_eq!(reason, "LICENCE_RULE");
        assert!(
            status.message().contains("declaration 310120260000000001"),
            "{status}"
        );
    };
    let first = env
        .reserve_certificate(&used, "310120260000000001")
        .await
        .unwrap();
    let second = env.reserve_certificate(&stayed, "310120260000000002").await;
    assert!(second.unwrap_err().message().contains("OTHER_DECLARATION"));
    consume(&used, &first).await.unwrap();
    let get = pb::GetLicenceBatchRequest { batch_id };
    let mut client = env.client.clone();
    let batch = client
        .get_licence_batch(env.request_as(EXPORTER, get))
        .await;
    assert_eq!(
        batch.unwrap().into_inner().declaration_number,
        "310120260000000001"
    );

    let exit = |declaration: &str| {
        let exit = pb::RecordExitRequest {
            case_id: left.clone(),
            date: Some(date(2026, 3, 2)),
            declaration_number: declaration.into(),
            ..Default::default()
        };
        env.request_as(CUSTOMS, exit)
    };
    refused(
        client
            .record_exit(exit("310120260000000002"))
            .await
            .unwrap_err(),
    );
    let exited = client
        .record_exit(exit("310120260000000001"))
        .await
        .unwrap()
        .into_inner();
    assert_eq!(exited.state(), pb::CaseState::Exited);

    // The unused certificate is invalidated, and the car can be on a new application.
    let invalidate = pb::InvalidateCertificateRequest {
        certificate_id: stayed,
        reason: "it was not on declaration 310120260000000001".into(),
        ..Default::default()
    };
    let revoked = client.invalidate_certificate(env.request_as(OFFICER, invalidate));
    revoked.await.unwrap();
    let anew = client
        .open_case(env.request_as(EXPORTER, open_request(OTHER)))
        .await;
    anew.unwrap();
}
