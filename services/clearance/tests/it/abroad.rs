//! Alerts at the border: another country, a theft after the export, an emergency ban, and acts of an authority.

use tongguan_access::{Grant, Role};
use tongguan_api::clearance::v1 as pb;
use tongguan_clearance::Config;
use tongguan_storage::Database;
use tongguan_testkit::on_every_database;
use tonic::Request;

use crate::arrivals::{export_car, record_arrival};
use crate::decisions::error_reason;
use crate::later_changes::{prohibiting_verdict, theft_prohibition};
use crate::peers::{permitting_verdict, with_pack_version};
use crate::test_env::{CUSTOMS, TestEnv, VIN};

on_every_database! { tongguan_clearance::migrations();
    certificate_presented_in_the_wrong_country_alerts_officer_and_issuer,
    a_car_reported_stolen_after_its_export_is_stopped_abroad,
    no_certificate_is_used_after_an_emergency_ban,
    a_tenants_own_officer_cannot_undo_what_an_authority_recorded,
}

fn as_officer_in<M>(env: &TestEnv, country: &str, message: M) -> Request<M> {
    let mut grant =
        Grant::new("customs-abroad".parse().unwrap(), "timur").role(Role::CustomsOfficer);
    grant.region = Some(country.to_owned());

    let mut request = Request::new(message);
    let token = format!("Bearer {}", env.access.mint_token(&grant));
    request
        .metadata_mut()
        .insert("authorization", token.parse().unwrap());
    request
}

fn import_side_request(qr: &str) -> pb::VerifyCertificateRequest {
    pb::VerifyCertificateRequest {
        presented: Some(pb::verify_certificate_request::Presented::QrText(qr.into())),
        side: pb::Side::Import.into(),
        ..Default::default()
    }
}

async fn certificate_presented_in_the_wrong_country_alerts_officer_and_issuer(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, id) = env.certified_case().await;
    let qr = env.get_certificate(&id).await.qr_text;
    export_car(&env, &id).await;
    let mut client = env.client.clone();

    let request = as_officer_in(&env, "RU", import_side_request(&qr));
    let verification = client
        .verify_certificate(request)
        .await
        .unwrap()
        .into_inner();
    let arrival = pb::RecordArrivalRequest {
        accept_test: true,
        presented: Some(pb::record_arrival_request::Presented::QrText(qr.clone())),
        ..Default::default()
    };
    let refusal = client
        .record_arrival(as_officer_in(&env, "RU", arrival))
        .await;

    assert_eq!(verification.findings, ["exported", "other_destination"]);
    assert_eq!(error_reason(&refusal.unwrap_err()), "OTHER_DESTINATION");

    let event = env
        .wait_for_event(&case_id, "PRESENTED_IN_OTHER_COUNTRY")
        .await;
    assert_eq!(event.reason, "RU");

    // The certificate is still good at its destination.
    let export = record_arrival(&env, "customs-abroad", &qr, "", VIN)
        .await
        .unwrap();
    assert_eq!(export.arrival_country, "KZ");
}

async fn a_car_reported_stolen_after_its_export_is_stopped_abroad(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (_, id) = env.certified_case().await;
    let qr = env.get_certificate(&id).await.qr_text;
    export_car(&env, &id).await;
    let mut client = env.client.clone();

    env.set_prohibitions(theft_prohibition());
    let verification = client
        .verify_certificate(import_side_request(&qr))
        .await
        .unwrap()
        .into_inner();
    let ship = pb::VerifyManifestRequest {
        qr_texts: vec![qr.clone()],
        side: pb::Side::Import.into(),
        ..Default::default()
    };
    let ship = client.verify_manifest(ship).await.unwrap().into_inner();
    let arrival = record_arrival(&env, "customs-abroad", &qr, "", VIN).await;

    assert_eq!(verification.verdict(), pb::Verdict::Revoked);
    assert_eq!(verification.findings[0], "reported_stolen");
    assert!(!ship.all_valid);
    assert_eq!(ship.lines[0].finding, "reported_stolen");
    assert_eq!(error_reason(&arrival.unwrap_err()), "REPORTED_STOLEN");

    // The police found that the report was a mistake.
    env.set_prohibitions(Vec::new());
    record_arrival(&env, "customs-abroad", &qr, "", VIN)
        .await
        .unwrap();
}

async fn no_certificate_is_used_after_an_emergency_ban(db: Database) {
    let config = Config {
        pack_interval_ms: 3_600_000,
        ..TestEnv::config()
    };
    let env = TestEnv::try_with_config(db, config).await.unwrap();
    let (_, id) = env.certified_case().await;
    env.mock_peers.lock_script().verdicts[1] =
        with_pack_version(permitting_verdict("KZ"), "2026.12.1", "ef");
    let reservation = env
        .reserve_certificate(&id, "220120260000012345")
        .await
        .unwrap();

    env.mock_peers.lock_script().verdicts[1] =
        with_pack_version(prohibiting_verdict(), "2026.12.2", "01");
    let request = pb::ConsumeCertificateRequest {
        accept_test: true,
        certificate_id: id.clone(),
        reservation_id: reservation.reservation_id,
        ..Default::default()
    };
    let mut client = env.client.clone();
    let refusal = client
        .consume_certificate(env.request_as(CUSTOMS, request))
        .await;

    assert_eq!(error_reason(&refusal.unwrap_err()), "CERTIFICATE_NOT_LIVE");

    let certificate = env.get_certificate(&id).await;
    assert_eq!(certificate.state(), pb::certificate::State::Suspended);
}

async fn a_tenants_own_officer_cannot_undo_what_an_authority_recorded(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (_, id) = env.certified_case().await;
    let mut client = env.client.clone();
    let check = |colour: &str| pb::CheckCertificateRequest {
        accept_test: true,
        certificate_id: id.clone(),
        seen: Some(pb::SeenOnCar {
            colour: colour.into(),
            ..Default::default()
        }),
    };

    // A difference that the authority found stays until the authority sees the right car.
    client
        .check_certificate(env.request_in_tenant("customs", CUSTOMS, check("red")))
        .await
        .unwrap();
    client
        .check_certificate(env.request_as(CUSTOMS, check("white")))
        .await
        .unwrap();
    let refusal = env
        .reserve_certificate(&id, "310120260000000001")
        .await
        .unwrap_err();
    assert_eq!(error_reason(&refusal), "RECORDED_BY_AUTHORITY");

    client
        .check_certificate(env.request_in_tenant("customs", CUSTOMS, check("white")))
        .await
        .unwrap();

    let reservation = env
        .reserve_certificate(&id, "310120260000000001")
        .await
        .unwrap();
    let consume = pb::ConsumeCertificateRequest {
        accept_test: true,
        certificate_id: id.clone(),
        reservation_id: reservation.reservation_id,
        ..Default::default()
    };
    client
        .consume_certificate(env.request_in_tenant("customs", CUSTOMS, consume))
        .await
        .unwrap();

    let undo = pb::UndoUseRequest {
        certificate_id: id.clone(),
        reason: "the car never left the yard, says the forwarder".into(),
        ..Default::default()
    };
    let refusal = client.undo_use(env.request_as(CUSTOMS, undo.clone())).await;
    assert_eq!(error_reason(&refusal.unwrap_err()), "RECORDED_BY_AUTHORITY");

    client
        .undo_use(env.request_in_tenant("customs", CUSTOMS, undo))
        .await
        .unwrap();
}
