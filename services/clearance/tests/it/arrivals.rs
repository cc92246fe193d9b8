//! The importing side: a lawfully exported car is accepted there once, and so is its ship.

use tongguan_access::{Grant, Role};
use tongguan_api::clearance::v1 as pb;
use tongguan_certificate::{StatusList, TrustBundle};
use tongguan_storage::{Database, On};
use tongguan_testkit::on_every_database;
use tonic::{Code, Request, Response, Status};
use tonic_types::StatusExt as _;

use crate::test_env::{CUSTOMS, OFFICER, TestEnv, VIN};
use crate::trust::fetch_trust_bundle;

on_every_database! { tongguan_clearance::migrations();
    exported_car_verifies_abroad_until_its_arrival_is_recorded,
    car_not_cleared_by_customs_fails_verification_abroad,
    manifest_of_exported_cars_is_valid,
    only_the_importing_country_can_record_an_arrival,
    database_outage_does_not_report_a_certificate_as_unknown,
    status_list_is_valid_for_a_week_and_shows_changes_immediately,
}

/// Makes a request of a customs officer in Kazakhstan.
pub(crate) fn request_from_abroad<M>(env: &TestEnv, tenant: &str, message: M) -> Request<M> {
    let mut grant = Grant::new(tenant.parse().unwrap(), "aigerim").role(Role::CustomsOfficer);
    grant.region = Some("KZ".to_owned());
    let mut request = Request::new(message);
    let token = format!("Bearer {}", env.access.mint_token(&grant));
    let metadata = request.metadata_mut();
    metadata.insert("authorization", token.parse().unwrap());
    request
}

async fn verify_on_side(env: &TestEnv, qr: &str, side: pb::Side) -> pb::Verification {
    let request = pb::VerifyCertificateRequest {
        side: side.into(),
        ..Default::default()
    };
    env.verify_with(qr, request).await
}

pub(crate) async fn record_arrival(
    env: &TestEnv,
    tenant: &str,
    qr: &str,
    request_id: &str,
    vin: &str,
) -> Result<pb::Export, Status> {
    let arrival = pb::RecordArrivalRequest {
        accept_test: true,
        request_id: request_id.into(),
        presented: Some(pb::record_arrival_request::Presented::QrText(qr.into())),
        seen: Some(pb::SeenOnCar {
            vin: vin.into(),
            ..Default::default()
        }),
    };
    let mut client = env.client.clone();
    let arrived = client
        .record_arrival(request_from_abroad(env, tenant, arrival))
        .await;
    arrived.map(Response::into_inner)
}

/// Uses the certificate for the export of its car.
pub(crate) async fn export_car(env: &TestEnv, id: &str) {
    let reservation = env
        .reserve_certificate(id, "220120260000012345")
        .await
        .unwrap();
    let consume = pb::ConsumeCertificateRequest {
        accept_test: true,
        certificate_id: id.into(),
        reservation_id: reservation.reservation_id,
        ..Default::default()
    };
    let mut client = env.client.clone();
    let used = client.consume_certificate(env.request_as(CUSTOMS, consume));
    used.await.unwrap();
}

async fn exported_car_verifies_abroad_until_its_arrival_is_recorded(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, id) = env.certified_case().await;
    let qr = env.get_certificate(&id).await.qr_text;
    export_car(&env, &id).await;
    let cleared = env.clock.now().unix_timestamp();
    // The car arrives long after its certificate has ended.
    env.clock.advance(time::Duration::days(200));
    let answer = verify_on_side(&env, &qr, pb::Side::Import).await;
    assert_eq!(
        (answer.verdict(), answer.side()),
        (pb::Verdict::Exported, pb::Side::Import)
    );
    assert_eq!(answer.findings, ["exported"]);
    let left = answer.export.unwrap();
    assert_eq!(left.clear_time.unwrap().seconds, cleared);
    assert_eq!(left.declaration_number, "220120260000012345");
    assert_eq!(left.arrival_time, None);

    // On the exporting side the verdict stays the same, also if the caller names no side.
    for side in [pb::Side::Unspecified, pb::Side::Export] {
        let answer = verify_on_side(&env, &qr, side).await;
        assert_eq!(answer.verdict(), pb::Verdict::Used);
        assert_eq!(
            (answer.findings[0].as_str(), answer.side()),
            ("used", pb::Side::Export)
        );
    }

    let first = record_arrival(&env, "customs-abroad", &qr, "a-1", VIN)
        .await
        .unwrap();
    assert_eq!(first.arrival_country, "KZ");
    assert_eq!(env.wait_for_event(&case_id, "ARRIVED").await.reason, "KZ");

    let again = record_arrival(&env, "customs-abroad", &qr, "a-1", VIN)
        .await
        .unwrap();
    assert_eq!(again, first);

    let second = record_arrival(&env, "customs-abroad", &qr, "a-2", VIN)
        .await
        .unwrap_err();
    let reason = second.get_details_error_info().unwrap().reason;
    assert_eq!(reason, "CERTIFICATE_USED");

    let answer = verify_on_side(&env, &qr, pb::Side::Import).await;
    assert_eq!(answer.verdict(), pb::Verdict::Used);
    assert_eq!(answer.findings, ["presented"]);
    assert_eq!(answer.export, Some(first));
}

async fn car_not_cleared_by_customs_fails_verification_abroad(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (_, id) = env.certified_case().await;
    let qr = env.get_certificate(&id).await.qr_text;
    for _ in 0..2 {
        let answer = verify_on_side(&env, &qr, pb::Side::Import).await;
        assert_eq!(answer.verdict(), pb::Verdict::NotExported);
        assert_eq!(answer.export, None);
        let refused = record_arrival(&env, "customs-abroad", &qr, "", VIN).await;
        let reason = refused
            .unwrap_err()
            .get_details_error_info()
            .unwrap()
            .reason;
        assert_eq!(reason, "CERTIFICATE_NOT_USED");
        // A reservation alone does not let the car leave.
        let _ = env.reserve_certificate(&id, "310120260000000001").await;
    }
}

async fn manifest_of_exported_cars_is_valid(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (_, id) = env.certified_case().await;
    let qr = env.get_certificate(&id).await.qr_text;
    let ship = async |side: pb::Side| {
        let ship = pb::VerifyManifestRequest {
            qr_texts: vec![qr.clone()],
            vins: vec![VIN.to_owned()],
            side: side.into(),
            accept_test: true,
            ..Default::default()
        };
        let answer = env.client.clone().verify_manifest(ship).await.unwrap();
        let answer = answer.into_inner();
        (answer.all_valid, answer.lines[0].verdict())
    };
    use pb::{Side, Verdict};
    assert_eq!(ship(Side::Unspecified).await, (true, Verdict::Valid));
    assert_eq!(ship(Side::Import).await, (false, Verdict::NotExported));

    export_car(&env, &id).await;
    assert_eq!(ship(Side::Unspecified).await, (true, Verdict::Used));
    assert_eq!(ship(Side::Import).await, (true, Verdict::Exported));
    assert_eq!(ship(Side::Export).await, (false, Verdict::Used));

    // A certificate that was already presented abroad is not accepted on a ship again.
    record_arrival(&env, "customs-abroad", &qr, "", VIN)
        .await
        .unwrap();
    for side in [Side::Unspecified, Side::Import] {
        assert_eq!(ship(side).await, (false, Verdict::Used));
    }
}

async fn only_the_importing_country_can_record_an_arrival(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (_, id) = env.certified_case().await;
    let qr = env.get_certificate(&id).await.qr_text;
    export_car(&env, &id).await;
    for stranger in ["rival", "sandbox-toy"] {
        let refused = record_arrival(&env, stranger, &qr, "", VIN)
            .await
            .unwrap_err();
        assert_eq!(refused.code(), Code::NotFound, "{stranger}");
    }
    let other = record_arrival(&env, "customs-abroad", &qr, "", "LSVWY4180KN246095").await;
    let reason = other.unwrap_err().get_details_error_info().unwrap().reason;
    assert_eq!(reason, "OTHER_CAR");

    let damaged = record_arrival(&env, "customs-abroad", &qr[..99], "", VIN).await;
    assert_eq!(damaged.unwrap_err().code(), Code::InvalidArgument);

    record_arrival(&env, "customs-abroad", &qr, "", VIN)
        .await
        .unwrap();
    // The importing side cannot change anything else of an exporter.
    let check = pb::CheckCertificateRequest {
        accept_test: true,
        certificate_id: id,
        ..Default::default()
    };
    let check = request_from_abroad(&env, "customs-abroad", check);
    let refused = env.client.clone().check_certificate(check).await;
    assert_eq!(refused.unwrap_err().code(), Code::NotFound);
}

async fn database_outage_does_not_report_a_certificate_as_unknown(db: Database) {
    let env = TestEnv::with_database(db.clone()).await;
    let (_, id) = env.certified_case().await;
    let qr = env.get_certificate(&id).await.qr_text;
    export_car(&env, &id).await;
    match &db {
        On::Sqlite(pool) => pool.close().await,
        On::Postgres(pool) => pool.close().await,
    }
    let answer = verify_on_side(&env, &qr, pb::Side::Import).await;
    assert_eq!(answer.verdict(), pb::Verdict::CouldNotCheck);
    let arrival = record_arrival(&env, "customs-abroad", &qr, "", VIN).await;
    assert_eq!(arrival.unwrap_err().code(), Code::Unavailable);
}

async fn status_list_is_valid_for_a_week_and_shows_changes_immediately(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (_, id) = env.certified_case().await;
    let trust = fetch_trust_bundle(&env).await;
    let list = async |trust: &TrustBundle| -> (StatusList, pb::StatusList) {
        let mut client = env.client.clone();
        let fetched = client.get_status_list(pb::GetStatusListRequest::default());
        let fetched = fetched.await.unwrap().into_inner();
        (StatusList::open(&fetched.token, trust).unwrap(), fetched)
    };
    let (first, published) = list(&trust).await;
    let week = 7 * 86_400;
    assert_eq!(first.fresh_until(), first.issued_at().plus(week));
    assert_eq!(published.time_to_live.unwrap().seconds, week);
    assert_eq!(published.renewal_interval.unwrap().seconds, 300);

    env.clock.advance(time::Duration::seconds(299));
    assert_eq!(list(&trust).await.0, first);

    env.clock.advance(time::Duration::seconds(1));
    let renewed = list(&trust).await.0;
    assert_eq!(renewed.issued_at(), first.issued_at().plus(300));

    let invalidate = pb::InvalidateCertificateRequest {
        certificate_id: id,
        reason: "issued on a forged letter".into(),
        ..Default::default()
    };
    let mut client = env.client.clone();
    let revoked = client.invalidate_certificate(env.request_as(OFFICER, invalidate));
    revoked.await.unwrap();
    let changed = list(&trust).await.0;
    assert_eq!(changed.issued_at(), renewed.issued_at());
    assert_ne!(changed, renewed);
}
