//! Issue, amendment, reservation and use judge the car themselves. No peer sends an event here, so the worker knows of no change.

use tongguan_api::clearance::v1 as pb;
use tongguan_api::inspection::v1::Verdict;
use tongguan_storage::Database;
use tongguan_testkit::on_every_database;
use tonic::Code;

use crate::decisions::error_reason;
use crate::later_changes::theft_prohibition;
use crate::test_env::{CUSTOMS, OFFICER, TestEnv, licence_request};

on_every_database! { tongguan_clearance::migrations();
    withdrawn_inspection_stops_a_reservation,
    failed_inspection_stops_the_use_of_a_reserved_certificate,
    stolen_car_gets_no_amended_certificate,
    outage_of_the_inspection_service_approves_no_car_and_hides_no_theft,
    car_that_differs_from_its_licence_application_gets_no_licence,
    only_the_licensing_authority_amends_what_its_licence_names,
}

impl TestEnv {
    fn change_manufacturer_without_event(&self) {
        let mut script = self.mock_peers.lock_script();
        let details = script.vehicle.as_mut().unwrap().details.as_mut().unwrap();
        details.manufacturer = "一汽-大众汽车有限公司".into();
    }

    fn record_theft_without_event(&self) {
        let mut script = self.mock_peers.lock_script();
        script.vehicle.as_mut().unwrap().prohibitions = theft_prohibition();
    }
}

async fn withdrawn_inspection_stops_a_reservation(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, id) = env.certified_case().await;
    env.mock_peers.lock_script().inspection = None;

    let refusal = env
        .reserve_certificate(&id, "310120260000000001")
        .await
        .unwrap_err();

    assert_eq!(error_reason(&refusal), "CERTIFICATE_NOT_LIVE");
    assert!(
        env.get_case(&case_id)
            .await
            .suspended_because
            .contains("was withdrawn")
    );
}

async fn failed_inspection_stops_the_use_of_a_reserved_certificate(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (_, certificate_id) = env.certified_case().await;
    let reservation = env
        .reserve_certificate(&certificate_id, "310120260000000001")
        .await
        .unwrap();
    if let Some(inspection) = &mut env.mock_peers.lock_script().inspection {
        inspection.id = "second".into();
        inspection.set_verdict(Verdict::Failed);
    }

    let request = pb::ConsumeCertificateRequest {
        accept_test: true,
        certificate_id,
        reservation_id: reservation.reservation_id,
        ..Default::default()
    };
    let response = env
        .client
        .clone()
        .consume_certificate(env.request_as(CUSTOMS, request))
        .await;

    assert_eq!(error_reason(&response.unwrap_err()), "CERTIFICATE_NOT_LIVE");
}

async fn stolen_car_gets_no_amended_certificate(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (_, certificate_id) = env.certified_case().await;
    env.record_theft_without_event();

    let request = pb::AmendCertificateRequest {
        certificate_id,
        reason: "the car was repainted".into(),
        ..Default::default()
    };
    let response = env
        .client
        .clone()
        .amend_certificate(env.request_as(OFFICER, request))
        .await;

    assert_eq!(error_reason(&response.unwrap_err()), "CERTIFICATE_NOT_LIVE");
}

async fn outage_of_the_inspection_service_approves_no_car_and_hides_no_theft(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (_, id) = env.certified_case().await;
    env.mock_peers.inspection.fail_next(100, Code::Unavailable);

    let outage = env
        .reserve_certificate(&id, "310120260000000001")
        .await
        .unwrap_err();
    assert_eq!(outage.code(), Code::Unavailable);
    assert_eq!(
        env.get_certificate(&id).await.state(),
        pb::certificate::State::Live
    );

    env.record_theft_without_event();
    let refusal = env
        .reserve_certificate(&id, "310120260000000001")
        .await
        .unwrap_err();
    assert_eq!(error_reason(&refusal), "CERTIFICATE_NOT_LIVE");
}

async fn car_that_differs_from_its_licence_application_gets_no_licence(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.ready_case().await;
    let batch_id = env.submit_new_batch(&case_id).await;
    env.change_manufacturer_without_event();

    let refusal = env.record_licence(&batch_id).await.unwrap_err();
    assert_eq!(error_reason(&refusal), "LICENCE_RULE");

    let case = env
        .wait_for_state(&case_id, pb::CaseState::NeedsInformation)
        .await;
    assert_eq!(
        case.suspended_because,
        "the car differs from its licence application in manufacturer"
    );
}

async fn only_the_licensing_authority_amends_what_its_licence_names(db: Database) {
    let env = TestEnv::with_database(db).await;
    let mut client = env.client.clone();
    let case_id = env.ready_case().await;
    let licence = licence_request(&env.submit_new_batch(&case_id).await);
    client
        .record_licence(env.request_in_tenant("commerce", OFFICER, licence))
        .await
        .unwrap();
    let case = env.wait_for_state(&case_id, pb::CaseState::Certified).await;
    env.change_manufacturer_without_event();

    let request = pb::AmendCertificateRequest {
        certificate_id: case.certificate_id,
        reason: "a typing error".into(),
        ..Default::default()
    };
    let from_office = |office| env.request_in_tenant(office, OFFICER, request.clone());
    let by_other_authority = client.amend_certificate(from_office("customs")).await;
    let by_licensing_authority = client.amend_certificate(from_office("commerce")).await;

    assert_eq!(
        error_reason(&by_other_authority.unwrap_err()),
        "AUTHORITY_REQUIRED"
    );
    assert_eq!(
        by_licensing_authority.unwrap().into_inner().state(),
        pb::certificate::State::Live
    );
}
