//! A genuine certificate shown with another car has its own verdict, and its use needs a reason.

use tongguan_api::clearance::v1 as pb;
use tongguan_storage::Database;
use tongguan_testkit::on_every_database;
use tonic::{Code, Response, Status};
use tonic_types::StatusExt as _;

use crate::test_env::{CUSTOMS, TestEnv, VIN};

on_every_database! { tongguan_clearance::migrations();
    check_with_another_car_reports_a_mismatch,
    recorded_car_mismatch_requires_an_override_reason,
    request_with_a_mismatching_car_requires_an_override_reason,
    values_that_cannot_be_compared_automatically_are_left_to_the_officer,
}

const OTHER: &str = "LSVWY4180KN246095";

fn seen_with_vin(vin: &str) -> pb::SeenOnCar {
    pb::SeenOnCar {
        vin: vin.into(),
        ..Default::default()
    }
}

async fn check_certificate(env: &TestEnv, id: &str, seen: pb::SeenOnCar) -> pb::CertificateCheck {
    let check = pb::CheckCertificateRequest {
        accept_test: true,
        certificate_id: id.into(),
        seen: Some(seen),
    };
    let mut client = env.client.clone();
    let checked = client
        .check_certificate(env.request_as(CUSTOMS, check))
        .await;
    checked.unwrap().into_inner()
}

async fn reserve_with_car(
    env: &TestEnv,
    id: &str,
    seen: Option<pb::SeenOnCar>,
    override_reason: &str,
) -> Result<pb::Reservation, Status> {
    let reserve = pb::ReserveCertificateRequest {
        accept_test: true,
        certificate_id: id.into(),
        movement: "310120260000000001".into(),
        seen,
        override_reason: override_reason.into(),
        ..Default::default()
    };
    let mut client = env.client.clone();
    let reservation = client.reserve_certificate(env.request_as(CUSTOMS, reserve));
    reservation.await.map(Response::into_inner)
}

async fn consume_with_car(
    env: &TestEnv,
    held: &pb::Reservation,
    seen: Option<pb::SeenOnCar>,
    override_reason: &str,
) -> Result<pb::Certificate, Status> {
    let consume = pb::ConsumeCertificateRequest {
        accept_test: true,
        certificate_id: held.certificate_id.clone(),
        reservation_id: held.reservation_id.clone(),
        seen,
        override_reason: override_reason.into(),
        ..Default::default()
    };
    let mut client = env.client.clone();
    let used = client.consume_certificate(env.request_as(CUSTOMS, consume));
    used.await.map(Response::into_inner)
}

#[track_caller]
fn assert_refused_as_other_car(refused: &Status, fields: &str) {
    assert_eq!(refused.code(), Code::FailedPrecondition);
    let info = refused.get_details_error_info().unwrap();
    assert_eq!(
        (info.reason.as_str(), info.metadata["fields"].as_str()),
        ("OTHER_CAR", fields)
    );
    assert!(refused.message().contains("genuine, but not for this car"));
}

async fn check_with_another_car_reports_a_mismatch(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (_, id) = env.certified_case().await;
    let qr = env.get_certificate(&id).await.qr_text;
    let colour = pb::SeenOnCar {
        colour: "чёрный".into(),
        ..Default::default()
    };
    let engine = pb::SeenOnCar {
        engine_tail: "123457".into(),
        ..Default::default()
    };
    for seen in [seen_with_vin(OTHER), colour, engine] {
        let request = pb::VerifyCertificateRequest {
            seen: Some(seen.clone()),
            ..Default::default()
        };
        let answer = env.verify_with(&qr, request).await;
        assert_eq!(answer.verdict(), pb::Verdict::OtherCar, "{seen:?}");
        assert_eq!(answer.findings[0], "other_car");
        assert!(!answer.record_json.is_empty());
        let result = answer.comparisons[0].result();
        assert_eq!(result, pb::comparison::Result::Differs);
        assert_eq!(
            check_certificate(&env, &id, seen).await.verdict(),
            pb::Verdict::OtherCar
        );
    }
    // The same values in other spellings, as officers write them.
    let same = pb::SeenOnCar {
        vin: VIN.to_lowercase(),
        colour: "белый".into(),
        engine_tail: "CLS123456".into(),
        make: "Volkswagen".into(),
        ..Default::default()
    };
    let request = pb::VerifyCertificateRequest {
        seen: Some(same.clone()),
        ..Default::default()
    };
    let answer = env.verify_with(&qr, request).await;
    assert_eq!(answer.verdict(), pb::Verdict::Valid);
    let agrees = |line: &pb::Comparison| line.result() == pb::comparison::Result::Agrees;
    assert!(
        !answer.comparisons.is_empty() && answer.comparisons.iter().all(agrees),
        "{:?}",
        answer.comparisons
    );

    // A later match clears the earlier difference.
    let checked = check_certificate(&env, &id, same).await;
    assert_eq!(checked.verdict(), pb::Verdict::Valid);
    assert_eq!(checked.next[0], "ReserveCertificate");
}

async fn recorded_car_mismatch_requires_an_override_reason(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, id) = env.certified_case().await;
    let checked = check_certificate(&env, &id, seen_with_vin(OTHER)).await;
    assert!(!checked.next.contains(&"ReserveCertificate".to_owned()));

    let event = env.wait_for_event(&case_id, "CAR_COMPARED").await;
    assert_eq!(event.reason, "another car, which differs in vin");

    // Repeating the same comparison adds no event.
    let version = env.get_case(&case_id).await.version;
    check_certificate(&env, &id, seen_with_vin(OTHER)).await;
    assert_eq!(env.get_case(&case_id).await.version, version);

    assert_refused_as_other_car(
        &reserve_with_car(&env, &id, None, "").await.unwrap_err(),
        "vin",
    );
    let short = reserve_with_car(&env, &id, None, "ok").await.unwrap_err();
    assert_eq!(short.code(), Code::InvalidArgument);

    let reason = "the plate was stamped anew after an accident";
    let reservation = reserve_with_car(&env, &id, None, reason).await.unwrap();
    // The reason also covers the use of the reservation, but no difference found later.
    let seen = pb::SeenOnCar {
        colour: "red".into(),
        ..Default::default()
    };
    let refused = consume_with_car(&env, &reservation, Some(seen), "")
        .await
        .unwrap_err();
    assert_refused_as_other_car(&refused, "colour, vin");
    consume_with_car(&env, &reservation, None, "")
        .await
        .unwrap();
    assert_eq!(
        env.wait_for_event(&case_id, "CONSUMED").await.reason,
        reason
    );
}

async fn request_with_a_mismatching_car_requires_an_override_reason(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (_, id) = env.certified_case().await;
    let refused = reserve_with_car(&env, &id, Some(seen_with_vin(OTHER)), "").await;
    assert_refused_as_other_car(&refused.unwrap_err(), "vin");
    // A refusal changes nothing: the right car needs no reason.
    let reservation = reserve_with_car(&env, &id, Some(seen_with_vin(VIN)), "")
        .await
        .unwrap();
    let refused = consume_with_car(&env, &reservation, Some(seen_with_vin(OTHER)), "").await;
    assert_refused_as_other_car(&refused.unwrap_err(), "vin");
    let used = consume_with_car(&env, &reservation, Some(seen_with_vin(VIN)), "")
        .await
        .unwrap();
    assert_eq!(used.state(), pb::certificate::State::Used);
}

async fn values_that_cannot_be_compared_automatically_are_left_to_the_officer(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (_, id) = env.certified_case().await;
    let seen = pb::SeenOnCar {
        make: "فولكس فاجن".into(),
        ..Default::default()
    };
    let checked = check_certificate(&env, &id, seen).await;
    assert_eq!(checked.verdict(), pb::Verdict::Valid);
    let line = &checked.comparisons[0];
    assert_eq!(line.result(), pb::comparison::Result::PersonCompares);

    reserve_with_car(&env, &id, None, "").await.unwrap();
}
