//! Certificates: signed, logged, verified, used once, replaced, revoked; and the steps after the border.

use tongguan_api::clearance::v1 as pb;
use tongguan_certificate::log::NoteKeyKind;
use tongguan_certificate::{
    Algorithm, PublicKey, StatusList, TrustBundle, Verdict, VerifyOptions, verify,
};
use tongguan_storage::Database;
use tongguan_testkit::on_every_database;
use tonic::Code;
use tonic_types::StatusExt as _;

use crate::bad_input::invalid_fields;
use crate::test_env::{CUSTOMS, EXPORTER, OFFICER, TestEnv, VIN, date};

on_every_database! { tongguan_clearance::migrations();
    a_certificate_is_signed_logged_and_verifies_online,
    a_verifier_with_bundle_and_status_list_agrees_offline,
    any_flipped_byte_is_refused,
    verification_detects_a_different_car,
    one_concurrent_reservation_wins_and_later_expires,
    a_certificate_is_used_once_and_the_car_leaves_under_it,
    return_of_an_exported_car_is_refused_and_deregistration_stays_due,
    a_revoked_certificate_is_never_valid_again,
    amended_certificate_supersedes_the_old_one,
    an_unused_certificate_expires_with_its_licence,
}

async fn a_certificate_is_signed_logged_and_verifies_online(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, id) = env.certified_case().await;
    let certificate = env.get_certificate(&id).await;
    assert_eq!(certificate.case_id, case_id);
    assert_eq!(
        (certificate.state(), certificate.log_index),
        (pb::certificate::State::Live, 0)
    );
    assert!(certificate.simulated && certificate.qr_text.starts_with("TG1:"));
    assert!(certificate.html.contains(&certificate.qr_text));
    assert_eq!(certificate.expire_time.unwrap().seconds, 1_788_364_800); // 2026-09-03T00:00+08:00

    let answer = env.verify(&certificate.qr_text).await;
    assert_eq!(
        answer.verdict(),
        pb::Verdict::Valid,
        "{:?}",
        answer.findings
    );
    assert!(answer.record_json.contains(VIN));

    let checkpoint = env
        .client
        .clone()
        .get_checkpoint(pb::GetCheckpointRequest {})
        .await
        .unwrap()
        .into_inner();
    assert_eq!(checkpoint.size, 1);

    let tile = pb::GetLogTileRequest {
        path: "tile/0/000.p/1".into(),
    };
    assert_eq!(
        env.client
            .clone()
            .get_log_tile(tile)
            .await
            .unwrap()
            .into_inner()
            .content
            .len(),
        32
    );
}

async fn a_verifier_with_bundle_and_status_list_agrees_offline(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (_, id) = env.certified_case().await;
    let certificate = env.get_certificate(&id).await;
    let fetched = env
        .client
        .clone()
        .get_trust_bundle(pb::GetTrustBundleRequest {})
        .await
        .unwrap()
        .into_inner();
    let root = PublicKey::new(Algorithm::Es256, &fetched.root_key).unwrap();
    let bundle = TrustBundle::open(&fetched.bundle, &[root]).unwrap();
    assert_eq!(bundle.trust().logs[0].kind(), NoteKeyKind::Log);

    let check = |list: &StatusList| {
        let against = VerifyOptions {
            status: Some(list),
            ..VerifyOptions::default()
        };
        verify(
            certificate.qr_text.as_bytes(),
            &bundle,
            &against,
            env.clock.now().into(),
        )
        .verdict
    };
    let list = env.status_list(&bundle).await;
    assert_eq!(check(&list), Verdict::Valid);

    let invalidate = pb::InvalidateCertificateRequest {
        certificate_id: id,
        reason: "issued on a forged letter".into(),
        ..Default::default()
    };
    env.client
        .clone()
        .invalidate_certificate(env.request_as(OFFICER, invalidate))
        .await
        .unwrap();
    assert_eq!(check(&env.status_list(&bundle).await), Verdict::Revoked);
}

async fn any_flipped_byte_is_refused(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (_, id) = env.certified_case().await;
    let cose = env.get_certificate(&id).await.cose;
    for place in (0..cose.len()).step_by(7) {
        let mut bytes = cose.to_vec();
        bytes[place] ^= 1;
        let shown = pb::verify_certificate_request::Presented::Cose(bytes.into());
        let verify = pb::VerifyCertificateRequest {
            presented: Some(shown),
            seen: None,
            ..Default::default()
        };
        let answer = env
            .client
            .clone()
            .verify_certificate(verify)
            .await
            .unwrap()
            .into_inner();
        assert_ne!(answer.verdict(), pb::Verdict::Valid, "byte {place}");
    }
}

async fn verification_detects_a_different_car(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (_, id) = env.certified_case().await;
    let seen = pb::SeenOnCar {
        vin: VIN.into(),
        engine_tail: "123456".into(),
        colour: "black 黑".into(),
        make: String::new(),
        ..Default::default()
    };
    let check = pb::CheckCertificateRequest {
        accept_test: true,
        certificate_id: id,
        seen: Some(seen),
    };
    let checked = env
        .client
        .clone()
        .check_certificate(env.request_as(CUSTOMS, check))
        .await
        .unwrap()
        .into_inner();
    let compared: Vec<(&str, bool)> = checked
        .comparisons
        .iter()
        .map(|line| {
            (
                line.field.as_str(),
                line.result() == pb::comparison::Result::Agrees,
            )
        })
        .collect();
    assert_eq!(
        compared,
        [("vin", true), ("colour", false), ("engine_tail", true)]
    );
    assert_eq!(checked.verdict(), pb::Verdict::OtherCar);
    // Only licence officers can take the next step.
    assert!(checked.next.is_empty(), "{:?}", checked.next);
}

async fn one_concurrent_reservation_wins_and_later_expires(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, id) = env.certified_case().await;
    let movements: Vec<String> = (0..8).map(|n| format!("31012026000000000{n}")).collect();
    let tries = movements
        .iter()
        .map(|movement| env.reserve_certificate(&id, movement));
    let answers = futures::future::join_all(tries).await;
    let won: Vec<_> = answers
        .iter()
        .filter_map(|answer| answer.as_ref().ok())
        .collect();
    assert_eq!(won.len(), 1);

    for refused in answers.iter().filter_map(|answer| answer.as_ref().err()) {
        assert_eq!(
            refused.get_details_error_info().unwrap().reason,
            "CERTIFICATE_RESERVED"
        );
    }
    let qr = env.get_certificate(&id).await.qr_text;
    assert_eq!(env.verify(&qr).await.verdict(), pb::Verdict::Reserved);

    env.clock.advance(time::Duration::hours(25));
    env.wait_for_state(&case_id, pb::CaseState::Certified).await;
    assert_eq!(env.verify(&qr).await.verdict(), pb::Verdict::Valid);

    let reservation = env
        .reserve_certificate(&id, "310120260000000009")
        .await
        .unwrap();
    let release = pb::ReleaseReservationRequest {
        certificate_id: id.clone(),
        reservation_id: reservation.reservation_id,
        ..Default::default()
    };
    let released = env
        .client
        .clone()
        .release_reservation(env.request_as(CUSTOMS, release))
        .await
        .unwrap()
        .into_inner();
    assert_eq!(released.state(), pb::certificate::State::Live);
}

async fn a_certificate_is_used_once_and_the_car_leaves_under_it(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, id) = env.certified_case().await;
    let reservation = env
        .reserve_certificate(&id, "310120260000000001")
        .await
        .unwrap();
    let exit = pb::RecordExitRequest {
        case_id,
        date: Some(date(2026, 3, 2)),
        declaration_number: "310120260000000001".into(),
        ..Default::default()
    };
    let early = env
        .client
        .clone()
        .record_exit(env.request_as(CUSTOMS, exit.clone()))
        .await
        .unwrap_err();
    assert_eq!(
        early.get_details_error_info().unwrap().reason,
        "CERTIFICATE_NOT_USED"
    );

    let consume = pb::ConsumeCertificateRequest {
        accept_test: true,
        request_id: "c-1".into(),
        certificate_id: id.clone(),
        reservation_id: reservation.reservation_id,
        ..Default::default()
    };
    let used = env
        .client
        .clone()
        .consume_certificate(env.request_as(CUSTOMS, consume.clone()))
        .await
        .unwrap()
        .into_inner();
    assert_eq!(used.state(), pb::certificate::State::Used);

    let again = env
        .client
        .clone()
        .consume_certificate(env.request_as(CUSTOMS, consume.clone()))
        .await
        .unwrap()
        .into_inner();
    assert_eq!(used, again);

    let other = pb::ConsumeCertificateRequest {
        accept_test: true,
        request_id: "c-2".into(),
        ..consume
    };
    let twice = env
        .client
        .clone()
        .consume_certificate(env.request_as(CUSTOMS, other))
        .await
        .unwrap_err();
    assert_eq!(
        twice.get_details_error_info().unwrap().reason,
        "CERTIFICATE_USED"
    );
    assert_eq!(env.verify(&used.qr_text).await.verdict(), pb::Verdict::Used);

    let tomorrow = pb::RecordExitRequest {
        date: Some(date(2026, 3, 3)),
        ..exit.clone()
    };
    let early = env.request_as(CUSTOMS, tomorrow);
    let early = env.client.clone().record_exit(early).await;
    assert_eq!(early.unwrap_err().code(), Code::InvalidArgument);

    let left = env
        .client
        .clone()
        .record_exit(env.request_as(CUSTOMS, exit))
        .await
        .unwrap()
        .into_inner();
    assert_eq!(
        (left.state(), left.deregister_by),
        (pb::CaseState::Exited, Some(date(2026, 5, 2)))
    );
}

async fn return_of_an_exported_car_is_refused_and_deregistration_stays_due(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.exited_case().await;
    let back = pb::RecordExitRequest {
        case_id: case_id.clone(),
        date: Some(date(2026, 3, 20)),
        declaration_number: "310120261000000001".into(),
        direction: pb::record_exit_request::Direction::Return.into(),
        ..Default::default()
    };
    let refused = env
        .client
        .clone()
        .record_exit(env.request_as(CUSTOMS, back))
        .await
        .unwrap_err();
    assert_eq!(
        refused.get_details_error_info().unwrap().reason,
        "RETURN_REFUSED"
    );

    let list = pb::ListOpenMovementsRequest::default();
    let open = env
        .client
        .clone()
        .list_open_movements(env.request_as(EXPORTER, list.clone()))
        .await
        .unwrap()
        .into_inner();
    assert_eq!(
        (
            open.movements[0].days_left,
            open.scores[0].open,
            open.scores[0].score_percent
        ),
        (61, 1, None)
    );

    env.clock.advance(time::Duration::days(72));
    let late = env
        .client
        .clone()
        .list_open_movements(env.request_as(EXPORTER, list.clone()))
        .await
        .unwrap()
        .into_inner();
    assert_eq!(
        (
            late.movements[0].days_left,
            late.scores[0].overdue,
            late.scores[0].score_percent
        ),
        (-11, 1, Some(0.0))
    );

    let closed = env.deregister(&case_id, date(2026, 5, 21)).await.unwrap();
    assert_eq!(closed.state(), pb::CaseState::Deregistered);

    let none = env
        .client
        .clone()
        .list_open_movements(env.request_as(EXPORTER, list))
        .await
        .unwrap()
        .into_inner();
    assert!(none.movements.is_empty());
}

async fn a_revoked_certificate_is_never_valid_again(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, id) = env.certified_case().await;
    let invalidate = pb::InvalidateCertificateRequest {
        certificate_id: id.clone(),
        reason: "issued on a forged letter".into(),
        ..Default::default()
    };
    let revoked = env
        .client
        .clone()
        .invalidate_certificate(env.request_as(OFFICER, invalidate))
        .await
        .unwrap()
        .into_inner();
    assert_eq!(revoked.state(), pb::certificate::State::Revoked);
    assert_eq!(
        env.get_case(&case_id).await.state(),
        pb::CaseState::Invalidated
    );
    assert_eq!(
        env.verify(&revoked.qr_text).await.verdict(),
        pb::Verdict::Revoked
    );

    let refused = env
        .reserve_certificate(&id, "310120260000000001")
        .await
        .unwrap_err();
    assert_eq!(
        refused.get_details_error_info().unwrap().reason,
        "CERTIFICATE_NOT_LIVE"
    );
}

async fn amended_certificate_supersedes_the_old_one(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, id) = env.certified_case().await;
    let old = env.get_certificate(&id).await;
    let amend = pb::AmendCertificateRequest {
        request_id: "a-1".into(),
        certificate_id: id.clone(),
        reason: "the ship leaves earlier".into(),
        valid_until: Some(date(2026, 4, 30)),
    };
    let new = env
        .client
        .clone()
        .amend_certificate(env.request_as(OFFICER, amend.clone()))
        .await
        .unwrap()
        .into_inner();
    assert_ne!(new.certificate_id, id);
    assert_eq!(
        env.client
            .clone()
            .amend_certificate(env.request_as(OFFICER, amend))
            .await
            .unwrap()
            .into_inner(),
        new
    );
    assert_eq!(
        env.get_case(&case_id).await.certificate_id,
        new.certificate_id
    );
    assert_eq!(
        env.verify(&old.qr_text).await.verdict(),
        pb::Verdict::Superseded
    );
    assert_eq!(env.verify(&new.qr_text).await.verdict(), pb::Verdict::Valid);
    assert_eq!(new.expire_time.unwrap().seconds, 1_777_564_800); // 2026-05-01T00:00+08:00
    assert_eq!(new.log_index, 1);

    // An end after the limits is refused with the latest possible day, not shortened.
    let late = pb::AmendCertificateRequest {
        request_id: "a-2".into(),
        certificate_id: new.certificate_id,
        reason: "the ship leaves next year".into(),
        valid_until: Some(date(2027, 4, 30)),
    };
    let mut client = env.client.clone();
    let refused = client
        .amend_certificate(env.request_as(OFFICER, late))
        .await;
    assert_eq!(invalid_fields(&refused.unwrap_err()), ["valid_until"]);
}

async fn an_unused_certificate_expires_with_its_licence(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, id) = env.certified_case().await;
    env.clock.advance(time::Duration::days(186));
    env.wait_for_state(&case_id, pb::CaseState::Expired).await;
    let certificate = env.get_certificate(&id).await;
    assert_eq!(certificate.state(), pb::certificate::State::Expired);
    assert_eq!(
        env.reserve_certificate(&id, "310120260000000001")
            .await
            .unwrap_err()
            .code(),
        Code::FailedPrecondition
    );
}
