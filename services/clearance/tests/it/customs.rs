//! Customs records why a car may leave although certificate and car differ; repeated requests take effect once.

use tokio_stream::StreamExt as _;
use tongguan_access::Role;
use tongguan_api::clearance::v1 as pb;
use tongguan_storage::Database;
use tongguan_testkit::on_every_database;
use tonic::{Code, Response};
use tonic_types::StatusExt as _;

use crate::test_env::{
    CUSTOMS, EXPORTER, EXPORTER_CODE, OFFICER, TestCaller, TestEnv, VIN, date, licence_request,
};

on_every_database! { tongguan_clearance::migrations();
    override_reason_for_a_mismatching_car_is_recorded,
    release_and_revocation_are_idempotent,
    only_the_reserving_organisation_can_consume_or_release,
    request_id_of_one_officer_is_not_replayed_for_another,
    car_comparison_tolerates_spelling_variants,
    manifest_is_verified_in_one_call,
    authority_acts_on_any_exporters_case_and_receives_its_later_events,
    authority_lists_waiting_cases_of_all_exporters,
    non_authority_officer_cannot_see_other_tenants,
}

async fn override_reason_for_a_mismatching_car_is_recorded(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, id) = env.certified_case().await;
    let reservation = env
        .reserve_certificate(&id, "310120260000000001")
        .await
        .unwrap();
    let mut client = env.client.clone();
    let seen = pb::SeenOnCar {
        vin: VIN.into(),
        colour: "black 黑".into(),
        ..Default::default()
    };
    let check = pb::CheckCertificateRequest {
        accept_test: true,
        certificate_id: id.clone(),
        seen: Some(seen),
    };
    let checked = client
        .check_certificate(env.request_as(CUSTOMS, check))
        .await;
    let differ = |line: &pb::Comparison| line.result() == pb::comparison::Result::Differs;
    assert!(checked.unwrap().into_inner().comparisons.iter().any(differ));

    let reason = "repainted in Urumqi; the change is on the registration certificate";
    let consume = pb::ConsumeCertificateRequest {
        accept_test: true,
        request_id: "c-1".into(),
        certificate_id: id.clone(),
        reservation_id: reservation.reservation_id,
        override_reason: reason.into(),
        ..Default::default()
    };
    let used = client
        .consume_certificate(env.request_as(CUSTOMS, consume.clone()))
        .await;
    assert_eq!(
        used.unwrap().into_inner().state(),
        pb::certificate::State::Used
    );

    let event = env.wait_for_event(&case_id, "CONSUMED").await;
    assert_eq!(
        (event.reason.as_str(), event.actor.as_str()),
        (reason, CUSTOMS.0)
    );
    assert_eq!(
        (event.certificate_id, event.exporter.as_str()),
        (id, EXPORTER_CODE)
    );

    // The reason is part of the request, so it cannot be changed under the same request id.
    let another = pb::ConsumeCertificateRequest {
        accept_test: true,
        override_reason: String::new(),
        ..consume
    };
    let refused = client
        .consume_certificate(env.request_as(CUSTOMS, another))
        .await
        .unwrap_err();
    assert_eq!(
        refused.get_details_error_info().unwrap().reason,
        "IDEMPOTENCY_KEY_REUSED"
    );
}

async fn release_and_revocation_are_idempotent(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, id) = env.certified_case().await;
    let reservation = env
        .reserve_certificate(&id, "310120260000000001")
        .await
        .unwrap();
    let release = || {
        let release = pb::ReleaseReservationRequest {
            request_id: "r-1".into(),
            certificate_id: id.clone(),
            reservation_id: reservation.reservation_id.clone(),
            reason: "the declaration was withdrawn".into(),
        };
        let mut client = env.client.clone();
        let request = env.request_as(CUSTOMS, release);
        async move { client.release_reservation(request).await }
    };
    let released = release().await.map(Response::into_inner).unwrap();
    // Another movement now holds the certificate; repeating the first release does not end that hold.
    env.reserve_certificate(&id, "310120260000000002")
        .await
        .unwrap();
    let again = release().await.map(Response::into_inner).unwrap();
    assert_eq!(again, released);

    let state = env.get_certificate(&id).await.state();
    assert_eq!(state, pb::certificate::State::Reserved);

    let invalidate = || {
        let invalidate = pb::InvalidateCertificateRequest {
            request_id: "i-1".into(),
            certificate_id: id.clone(),
            reason: "issued on a forged letter".into(),
            ..Default::default()
        };
        let mut client = env.client.clone();
        let request = env.request_as(OFFICER, invalidate);
        async move { client.invalidate_certificate(request).await }
    };
    let revoked = invalidate().await.map(Response::into_inner).unwrap();
    let version = env.get_case(&case_id).await.version;
    let again = invalidate().await.map(Response::into_inner).unwrap();
    assert_eq!(again, revoked);
    assert_eq!(env.get_case(&case_id).await.version, version);
}

async fn only_the_reserving_organisation_can_consume_or_release(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (_, id) = env.certified_case().await;
    let officer = |name, organisation| TestCaller(name, Role::CustomsOfficer, organisation);
    let reserve = pb::ReserveCertificateRequest {
        accept_test: true,
        certificate_id: id.clone(),
        movement: "310120260000000001".into(),
        ..Default::default()
    };
    let mut client = env.client.clone();
    let port = Some("port-a");
    let reservation = client.reserve_certificate(env.request_as(officer("sun", port), reserve));
    let reservation_id = reservation.await.unwrap().into_inner().reservation_id;
    let consume = pb::ConsumeCertificateRequest {
        accept_test: true,
        certificate_id: id.clone(),
        reservation_id: reservation_id.clone(),
        ..Default::default()
    };
    let release = pb::ReleaseReservationRequest {
        certificate_id: id,
        reservation_id,
        ..Default::default()
    };
    for stranger in [CUSTOMS, officer("qian", Some("port-b"))] {
        let used = client.consume_certificate(env.request_as(stranger, consume.clone()));
        let used = used.await.unwrap_err();
        let ended = client.release_reservation(env.request_as(stranger, release.clone()));
        for refused in [used, ended.await.unwrap_err()] {
            assert_eq!(refused.code(), Code::FailedPrecondition);
            let reason = refused.get_details_error_info().unwrap().reason;
            assert_eq!(reason, "CERTIFICATE_RESERVED");
        }
    }
    let colleague = env.request_as(officer("zhou", port), consume);
    let used = client.consume_certificate(colleague).await.unwrap();
    assert_eq!(used.into_inner().state(), pb::certificate::State::Used);
}

async fn request_id_of_one_officer_is_not_replayed_for_another(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (_, certificate_id) = env.certified_case().await;
    let mut client = env.client.clone();
    for [first, second] in [[Some("port-a"), Some("port-b")], [None, None]] {
        let reserve = pb::ReserveCertificateRequest {
            accept_test: true,
            request_id: "r-1".into(),
            certificate_id: certificate_id.clone(),
            movement: "310120260000000001".into(),
            ..Default::default()
        };
        let sun = TestCaller("sun", Role::CustomsOfficer, first);
        let qian = TestCaller("qian", Role::CustomsOfficer, second);
        let reservation = client.reserve_certificate(env.request_as(sun, reserve.clone()));
        let reservation = reservation.await.unwrap().into_inner();
        let other = client.reserve_certificate(env.request_as(qian, reserve.clone()));
        let refused = other.await.unwrap_err().get_details_error_info().unwrap();
        assert_eq!(refused.reason, "CERTIFICATE_RESERVED");
        let again = client.reserve_certificate(env.request_as(sun, reserve));
        assert_eq!(again.await.unwrap().into_inner(), reservation);
        let release = pb::ReleaseReservationRequest {
            certificate_id: certificate_id.clone(),
            reservation_id: reservation.reservation_id,
            ..Default::default()
        };
        let released = client.release_reservation(env.request_as(sun, release));
        released.await.unwrap();
    }
}

async fn car_comparison_tolerates_spelling_variants(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (_, id) = env.certified_case().await;
    let mut client = env.client.clone();
    let seen = |vin: &str, engine_tail: &str, colour: &str, make: &str| pb::SeenOnCar {
        vin: vin.into(),
        engine_tail: engine_tail.into(),
        colour: colour.into(),
        make: make.into(),
        ..Default::default()
    };
    // The certificate contains only the last six characters of the engine number CLS123456.
    let numbers = [
        (VIN, "123456", true),
        ("lsvwy4180 kn246094", "cls 123456", true),
        (VIN, "3456", true),
        ("LSVWY4180KN246095", "6", false),
        ("246094", "654321", false),
    ];
    let looks = [
        ("white 白", "大众", true),
        ("White", "大众牌", true),
        ("白", "大众", true),
        ("A", "大众", true),
        ("J", "丰田牌", false),
        ("black", "丰田", false),
    ];
    let numbers = numbers.map(|(vin, tail, agree)| (seen(vin, tail, "", ""), agree));
    let looks = looks.map(|(colour, make, agree)| (seen("", "", colour, make), agree));
    for (seen, agree) in numbers.into_iter().chain(looks) {
        let check = pb::CheckCertificateRequest {
            accept_test: true,
            certificate_id: id.clone(),
            seen: Some(seen),
        };
        let checked = client
            .check_certificate(env.request_as(CUSTOMS, check))
            .await;
        let lines = checked.unwrap().into_inner().comparisons;
        assert_eq!(lines.len(), 2);
        assert!(
            lines
                .iter()
                .all(|line| (line.result() == pb::comparison::Result::Agrees) == agree),
            "{lines:?}"
        );
    }
}

async fn authority_acts_on_any_exporters_case_and_receives_its_later_events(db: Database) {
    let env = TestEnv::with_database(db).await;
    let mut client = env.client.clone();
    let case_id = env.ready_case().await;
    let batch_id = env.submit_new_batch(&case_id).await;
    let licence = env.request_in_tenant("commerce", OFFICER, licence_request(&batch_id));
    client.record_licence(licence).await.unwrap();
    let case = env.wait_for_state(&case_id, pb::CaseState::Certified).await;
    let certificate_id = case.certificate_id;

    let reserve = pb::ReserveCertificateRequest {
        accept_test: true,
        request_id: "r-1".into(),
        certificate_id: certificate_id.clone(),
        movement: "310120260000000001".into(),
        ..Default::default()
    };
    let reservation =
        client.reserve_certificate(env.request_in_tenant("customs", CUSTOMS, reserve));
    let reservation = reservation.await.unwrap().into_inner();
    assert_eq!(reservation.holder, "customs");

    let consume = pb::ConsumeCertificateRequest {
        accept_test: true,
        certificate_id: certificate_id.clone(),
        reservation_id: reservation.reservation_id,
        ..Default::default()
    };
    // Officers in the exporter's tenant cannot use the hold of another authority.
    let stranger = client.consume_certificate(env.request_as(CUSTOMS, consume.clone()));
    assert_eq!(stranger.await.unwrap_err().code(), Code::FailedPrecondition);

    let used = client.consume_certificate(env.request_in_tenant("customs", CUSTOMS, consume));
    used.await.unwrap();
    let exit = || pb::RecordExitRequest {
        request_id: "x-1".into(),
        case_id: case_id.clone(),
        date: Some(date(2026, 3, 2)),
        declaration_number: "310120260000000001".into(),
        ..Default::default()
    };
    for _ in 0..2 {
        let left = client.record_exit(env.request_in_tenant("customs", CUSTOMS, exit()));
        assert_eq!(
            left.await.unwrap().into_inner().state(),
            pb::CaseState::Exited
        );
    }
    env.deregister(&case_id, date(2026, 3, 2)).await.unwrap();

    // Both authorities get events from their own first step on, and none from before.
    for (office, first) in [("commerce", "LICENSED"), ("customs", "RESERVED")] {
        let watch = pb::WatchCasesRequest::default();
        let events = client.watch_cases(env.request_in_tenant(office, CUSTOMS, watch));
        let mut events = events.await.unwrap().into_inner();
        let mut kinds = Vec::new();
        while kinds.last().is_none_or(|kind| kind != "DEREGISTERED") {
            let event = events.next().await.unwrap().unwrap();
            assert_eq!(event.case_id, case_id);
            kinds.push(event.kind);
        }
        assert_eq!(kinds[0], first);
        assert!(kinds.ends_with(&["CONSUMED", "EXITED", "DEREGISTERED"].map(str::to_owned)));
    }
}

async fn authority_lists_waiting_cases_of_all_exporters(db: Database) {
    let mut env = TestEnv::with_database(db).await;
    env.tenant = "rival";
    let undecided = env.open_case().await;
    env.submit_case(&undecided).await;
    env.wait_for_state(&undecided, pb::CaseState::NeedsInformation)
        .await;
    env.tenant = "sandbox-toy";
    let played = env.ready_case().await;
    env.submit_new_batch(&played).await;
    env.tenant = "acme";
    let applied = env.ready_case().await;
    // Lists the cases that an officer of this tenant sees, one case per page.
    let listed = async |tenant| {
        let mut found = Vec::new();
        let mut page_token = String::new();
        loop {
            let list = pb::ListCasesRequest {
                page_size: 1,
                page_token,
                ..Default::default()
            };
            let mut client = env.client.clone();
            let page = client
                .list_cases(env.request_in_tenant(tenant, OFFICER, list))
                .await;
            let page = page.unwrap().into_inner();
            found.extend(page.cases.into_iter().map(|case| case.case_id));
            page_token = page.next_page_token;
            if page_token.is_empty() {
                return found;
            }
        }
    };
    assert_eq!(listed("commerce").await, std::slice::from_ref(&undecided));

    let batch_id = env.submit_new_batch(&applied).await;
    assert_eq!(listed("commerce").await, [applied, undecided]);
    assert!(listed("other").await.is_empty());

    env.record_licence(&batch_id).await.unwrap();
    assert_eq!(listed("commerce").await.len(), 1);
}

async fn non_authority_officer_cannot_see_other_tenants(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, certificate_id) = env.certified_case().await;
    let mut client = env.client.clone();
    let check = pb::CheckCertificateRequest {
        accept_test: true,
        certificate_id,
        ..Default::default()
    };
    let case = pb::GetCaseRequest {
        case_id,
        ..Default::default()
    };
    // Customs of another exporter's tenant cannot read the case, nor can an exporter in customs' tenant.
    for (tenant, caller) in [("rival", CUSTOMS), ("customs", EXPORTER)] {
        let read = client.get_case(env.request_in_tenant(tenant, caller, case.clone()));
        assert_eq!(read.await.unwrap_err().code(), Code::NotFound);
    }
    let checked = client.check_certificate(env.request_in_tenant("rival", CUSTOMS, check.clone()));
    assert_eq!(checked.await.unwrap_err().code(), Code::NotFound);
    let checked = client.check_certificate(env.request_in_tenant("customs", CUSTOMS, check));
    assert_eq!(
        checked.await.unwrap().into_inner().verdict(),
        pb::Verdict::Valid
    );
}

async fn manifest_is_verified_in_one_call(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (_, id) = env.certified_case().await;
    let qr = env.get_certificate(&id).await.qr_text;
    let ask = async |qr_texts: &[&str], vins: &[&str]| {
        let ship = pb::VerifyManifestRequest {
            qr_texts: qr_texts.iter().map(|text| (*text).to_owned()).collect(),
            vins: vins.iter().map(|vin| (*vin).to_owned()).collect(),
            accept_test: true,
            ..Default::default()
        };
        let answer = env.client.clone().verify_manifest(ship).await;
        answer.unwrap().into_inner()
    };
    // A hand scanner adds a line break.
    let scanned = format!("{qr}\r\n");
    assert_eq!(env.verify(&scanned).await.verdict(), pb::Verdict::Valid);

    let good = ask(&[&scanned], &[VIN]).await;
    assert!(good.all_valid && good.simulated && good.lines[0].simulated);

    let another = "LBEHDAEB58Y038860";
    let invalid = ask(&[&qr, &qr, "TG1:NONSENSE"], &[another]).await;
    assert!(!invalid.all_valid);
    assert_eq!(invalid.vins_without_certificate, [another]);
    assert_eq!(invalid.vins_not_on_manifest, [VIN]);
    assert_eq!(invalid.vins_twice, [VIN]);
    assert_eq!(invalid.lines[2].verdict(), pb::Verdict::Malformed);
    assert!(!invalid.lines[2].simulated);

    // Two cars with the same VIN, and only one certificate.
    let twice = ask(&[&qr], &[VIN, VIN]).await;
    assert!(!twice.all_valid);
    assert_eq!(twice.vins_twice, [VIN]);
}
