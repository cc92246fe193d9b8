//! Good reports, and reports that contradict the registry or themselves.

use tongguan_api::common::v1 as common;
use tongguan_api::inspection::v1 as pb;
use tongguan_inspection::{Config, MismatchPolicy};
use tongguan_storage::Database;
use tongguan_testkit::on_every_database;
use tonic::Code;

use crate::test_env::{
    OTHER_VIN, TestEnv, VIN, assert_refused, measurement, passing_report, registered_vehicle,
    set_measurement,
};

on_every_database! { tongguan_inspection::migrations();
    a_report_is_judged_stored_and_read_back,
    claimed_pass_is_refused_if_the_measurements_fail,
    body_may_fail_a_car_that_meets_the_catalogue,
    recorded_verdict_mismatch_raises_an_anomaly_and_never_improves_the_verdict,
    value_between_two_interpretations_of_a_limit_needs_review,
    a_dry_run_judges_and_stores_nothing,
    repeated_request_is_replayed_even_if_the_registry_is_down,
    concurrent_requests_with_one_idempotency_key_store_one_report,
    registry_outage_is_retryable_and_stores_nothing,
    vehicle_that_differs_from_the_registry_is_refused,
    vehicle_mismatch_needs_review_if_configured_to_be_recorded,
    report_of_an_unregistered_vehicle_is_refused,
    electric_car_records_state_of_health_and_must_match_its_battery_id,
    inspection_list_is_paged_and_filtered,
    the_catalogue_shows_limits_with_source_and_confidence,
    another_tenants_inspection_looks_like_a_missing_one,
}

async fn a_report_is_judged_stored_and_read_back(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let mut sent = passing_report(&body, "R-1", VIN);
    sent.start_time = Some(pbjson_types::Timestamp {
        seconds: 1_772_150_400,
        nanos: 123_456_000,
    });
    sent.end_time = Some(pbjson_types::Timestamp {
        seconds: 1_772_152_200,
        nanos: 0,
    });

    let stored = env.submit(sent.clone()).await.unwrap();
    assert_eq!(stored.verdict(), pb::Verdict::Passed);
    assert_eq!(stored.state(), pb::inspection::State::Current);
    assert_eq!(stored.accreditations, ["CMA-310"]);
    assert_eq!(stored.report_sha256.len(), 64);

    let read = env.get_inspection(&stored.id).await;
    assert_eq!(read, stored);
    let stored_report = read.report.unwrap();
    assert_eq!(stored_report.measurements, sent.measurements);
    assert_eq!(
        (stored_report.start_time, stored_report.end_time),
        (sent.start_time, sent.end_time)
    );

    let brake = read
        .items
        .iter()
        .find(|item| item.item == "brake.axle_ratio")
        .unwrap();
    assert_eq!(
        (brake.limit.as_str(), brake.confidence.as_str()),
        ("at least 60 %", "B")
    );

    assert_eq!(
        env.event_kinds().await,
        ["BODY_REGISTERED", "INSPECTION_SUBMITTED"]
    );
    assert_eq!(env.list_anomalies().await, []);
}

async fn claimed_pass_is_refused_if_the_measurements_fail(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let mut weak = passing_report(&body, "R-1", VIN);
    set_measurement(&mut weak, "brake.axle_ratio", "axle1", 40.0);
    weak.claimed_verdict = pb::Verdict::Passed.into();

    let fields = assert_refused(
        env.submit(weak.clone()).await,
        Code::InvalidArgument,
        "VERDICT_MISMATCH",
    );
    assert_eq!(
        fields,
        ["report.claimed_verdict", "report[brake.axle_ratio@axle1]"]
    );
    assert_eq!(env.count_inspections().await, 0);

    weak.claimed_verdict = pb::Verdict::Failed.into();
    assert_eq!(
        env.submit(weak).await.unwrap().verdict(),
        pb::Verdict::Failed
    );
}

async fn body_may_fail_a_car_that_meets_the_catalogue(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let mut report = passing_report(&body, "R-1", VIN);
    report.claimed_verdict = pb::Verdict::Failed.into();

    let inspection = env.submit(report).await.unwrap();

    assert_eq!(inspection.verdict(), pb::Verdict::Referred);
}

async fn recorded_verdict_mismatch_raises_an_anomaly_and_never_improves_the_verdict(db: Database) {
    let config = Config {
        on_verdict_mismatch: MismatchPolicy::Record,
        ..Config::default()
    };
    let env = TestEnv::start_with(db, config).await;
    let body = env.register_station().await;

    let mut weak = passing_report(&body, "R-1", VIN);
    set_measurement(&mut weak, "brake.axle_ratio", "axle1", 40.0);
    weak.claimed_verdict = pb::Verdict::Passed.into();
    assert_eq!(
        env.submit(weak).await.unwrap().verdict(),
        pb::Verdict::Failed,
        "a claim saves nobody"
    );

    // A body may fail a car that passes with a warning.
    let mut strict = passing_report(&body, "R-2", VIN);
    strict.findings.push(pb::Finding {
        item: "safety.periodic_inspection".into(),
        result: pb::finding::Result::Nonconforming.into(),
        ..Default::default()
    });
    strict.claimed_verdict = pb::Verdict::Failed.into();
    let strict = env.submit(strict).await.unwrap();
    assert_eq!(strict.verdict(), pb::Verdict::Referred);
    assert_eq!(
        strict
            .notices
            .iter()
            .filter(|notice| notice.code == "BODY_IS_STRICTER")
            .count(),
        1
    );

    let kinds: Vec<_> = env
        .list_anomalies()
        .await
        .iter()
        .map(pb::Anomaly::kind)
        .collect();
    let expected = [
        pb::anomaly::Kind::ItemsReferred,
        pb::anomaly::Kind::VerdictMismatch,
    ];
    assert_eq!(kinds, expected);
}

async fn value_between_two_interpretations_of_a_limit_needs_review(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let mut truck = registered_vehicle(OTHER_VIN, 0);
    truck.details.as_mut().unwrap().category = common::VehicleCategory::N1.into();
    env.fake_registry.add_vehicle(truck);

    for (number, rear, expected) in [
        ("R-1", 35.0, pb::Verdict::Referred),
        ("R-2", 15.0, pb::Verdict::Failed),
    ] {
        let mut sent = passing_report(&body, number, OTHER_VIN);
        sent.standard = "WM/T 9-2022".into();
        sent.vehicle.as_mut().unwrap().category = common::VehicleCategory::N1.into();
        set_measurement(&mut sent, "brake.axle_ratio", "axle2", rear);
        let stored = env.submit(sent).await.unwrap();
        assert_eq!(stored.verdict(), expected, "{rear} %");
    }
}

async fn a_dry_run_judges_and_stores_nothing(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let request = pb::SubmitInspectionRequest {
        request_id: "dry".into(),
        report: Some(passing_report(&body, "R-1", VIN)),
        validate_only: true,
        ..Default::default()
    };

    let judged = env
        .client
        .clone()
        .submit_inspection(env.request(request))
        .await
        .unwrap()
        .into_inner();

    assert_eq!(
        (judged.id.as_str(), judged.verdict()),
        ("", pb::Verdict::Passed)
    );
    assert_eq!(env.count_inspections().await, 0);
    assert_eq!(env.event_kinds().await, ["BODY_REGISTERED"]);
}

async fn repeated_request_is_replayed_even_if_the_registry_is_down(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let mut sent = passing_report(&body, "R-1", VIN);
    // A number whose shortest text has seventeen digits.
    set_measurement(&mut sent, "brake.imbalance", "axle1", 0.1 + 0.2);
    let request = pb::SubmitInspectionRequest {
        request_id: "once".into(),
        report: Some(sent),
        validate_only: false,
        ..Default::default()
    };

    let first = env
        .client
        .clone()
        .submit_inspection(env.request(request.clone()))
        .await
        .unwrap()
        .into_inner();

    env.clock.advance(time::Duration::hours(1));
    env.registry_faults.fail_next(1, Code::Unavailable);
    let again = env
        .client
        .clone()
        .submit_inspection(env.request(request.clone()))
        .await
        .unwrap()
        .into_inner();
    assert_eq!(first, again);
    assert_eq!(env.count_inspections().await, 1);

    env.registry_faults.clear();
    let mut other = request;
    other.report.as_mut().unwrap().report_number = "R-2".into();
    let response = env
        .client
        .clone()
        .submit_inspection(env.request(other))
        .await;
    assert_refused(response, Code::InvalidArgument, "IDEMPOTENCY_KEY_REUSED");
}

async fn concurrent_requests_with_one_idempotency_key_store_one_report(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let request = pb::SubmitInspectionRequest {
        request_id: "at-once".into(),
        report: Some(passing_report(&body, "R-1", VIN)),
        validate_only: false,
        ..Default::default()
    };

    let mut left = env.client.clone();
    let mut right = env.client.clone();
    let (left, right) = tokio::join!(
        left.submit_inspection(env.request(request.clone())),
        right.submit_inspection(env.request(request.clone())),
    );

    assert_eq!(left.unwrap().into_inner(), right.unwrap().into_inner());
    assert_eq!(env.count_inspections().await, 1);
    assert_eq!(env.event_kinds().await.len(), 2);
}

async fn registry_outage_is_retryable_and_stores_nothing(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;

    env.registry_faults.fail_next(1, Code::Unavailable);
    let request = pb::SubmitInspectionRequest {
        request_id: "retry".into(),
        report: Some(passing_report(&body, "R-1", VIN)),
        validate_only: false,
        ..Default::default()
    };

    let response = env
        .client
        .clone()
        .submit_inspection(env.request(request.clone()))
        .await;
    let status = response.as_ref().unwrap_err().clone();
    assert_refused(response, Code::Unavailable, "PEER_UNAVAILABLE");
    let retry = tonic_types::StatusExt::get_details_retry_info(&status);
    assert!(retry.unwrap().retry_delay.is_some());
    assert_eq!(env.count_inspections().await, 0);

    env.client
        .clone()
        .submit_inspection(env.request(request))
        .await
        .unwrap();
    assert_eq!(env.count_inspections().await, 1);
}

async fn vehicle_that_differs_from_the_registry_is_refused(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let mut car = registered_vehicle(VIN, 0);
    car.details.as_mut().unwrap().axle_count = Some(3);
    env.fake_registry.add_vehicle(car);

    let mut sent = passing_report(&body, "R-1", VIN);
    let vehicle = sent.vehicle.as_mut().unwrap();
    vehicle.engine_number = "EA888-1".into();
    vehicle.colour = "J".into();
    vehicle.curb_mass_kg = Some(2_000);

    let fields = assert_refused(
        env.submit(sent).await,
        Code::FailedPrecondition,
        "VEHICLE_MISMATCH",
    );
    assert_eq!(
        fields,
        [
            "report.vehicle.engine_number",
            "report.vehicle.colour",
            "report.vehicle.axles",
            "report.vehicle.curb_mass_kg"
        ]
    );
    assert_eq!(env.count_inspections().await, 0);
}

async fn vehicle_mismatch_needs_review_if_configured_to_be_recorded(db: Database) {
    let config = Config {
        on_vehicle_mismatch: MismatchPolicy::Record,
        ..Config::default()
    };
    let env = TestEnv::start_with(db, config).await;
    let body = env.register_station().await;
    let mut sent = passing_report(&body, "R-1", VIN);
    sent.vehicle.as_mut().unwrap().colour = "J".into();

    let stored = env.submit(sent).await.unwrap();
    assert_eq!(stored.verdict(), pb::Verdict::Referred);
    assert_eq!(
        (
            stored.differences[0].reported.as_str(),
            stored.differences[0].registered.as_str()
        ),
        ("J", "A")
    );

    assert_eq!(
        env.list_anomalies().await[0].kind(),
        pb::anomaly::Kind::VehicleMismatch
    );
}

async fn report_of_an_unregistered_vehicle_is_refused(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let response = env
        .submit(passing_report(&body, "R-1", "1M8GDM9AXKP042788"))
        .await;
    assert_refused(response, Code::FailedPrecondition, "VEHICLE_NOT_REGISTERED");
}

async fn electric_car_records_state_of_health_and_must_match_its_battery_id(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let mut car = registered_vehicle(OTHER_VIN, 0);
    let details = car.details.as_mut().unwrap();
    details.powertrain = common::Powertrain::Bev.into();
    details.battery_id = "04QPE12345678".into();
    env.fake_registry.add_vehicle(car);

    let mut sent = passing_report(&body, "R-1", OTHER_VIN);
    let vehicle = sent.vehicle.as_mut().unwrap();
    vehicle.powertrain = common::Powertrain::Bev.into();
    vehicle.fuel = 0;
    vehicle.battery_id = "04QPE12345678".into();
    vehicle.battery_chemistry = "lfp".into();
    sent.measurements
        .push(measurement("ev.state_of_health", "", 71.5, "%"));

    let stored = env.submit(sent.clone()).await.unwrap();
    let health = stored
        .items
        .iter()
        .find(|item| item.item == "ev.state_of_health")
        .unwrap();
    assert_eq!(
        (health.value, health.verdict()),
        (Some(71.5), pb::ItemVerdict::Recorded)
    );

    sent.report_number = "R-2".into();
    sent.vehicle.as_mut().unwrap().battery_id = "OTHER".into();
    let fields = assert_refused(
        env.submit(sent).await,
        Code::FailedPrecondition,
        "VEHICLE_MISMATCH",
    );
    assert_eq!(fields, ["report.vehicle.battery_id"]);
}

async fn inspection_list_is_paged_and_filtered(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    for number in 1..=5 {
        let vin = if number == 3 { OTHER_VIN } else { VIN };
        env.submit(passing_report(&body, &format!("R-{number}"), vin))
            .await
            .unwrap();
    }

    let mut request = pb::ListInspectionsRequest {
        page_size: 2,
        vin: VIN.into(),
        body: body.id.clone(),
        state: pb::inspection::State::Current.into(),
        tested_from: Some(crate::test_env::date(2026, 2, 1)),
        ..Default::default()
    };

    let mut numbers = vec![];
    loop {
        let page = env
            .client
            .clone()
            .list_inspections(env.request(request.clone()))
            .await
            .unwrap()
            .into_inner();
        numbers.extend(
            page.inspections
                .into_iter()
                .map(|inspection| inspection.report.unwrap().report_number),
        );
        if page.next_page_token.is_empty() {
            break;
        }
        request.page_token = page.next_page_token;
    }
    assert_eq!(numbers, ["R-5", "R-4", "R-2", "R-1"]);

    request.page_token = "AAAA".into();
    let response = env
        .client
        .clone()
        .list_inspections(env.request(request))
        .await;
    assert_refused(response, Code::InvalidArgument, "PAGE_TOKEN_INVALID");
}

async fn the_catalogue_shows_limits_with_source_and_confidence(db: Database) {
    let env = TestEnv::start(db).await;
    let request = pb::GetCatalogueRequest {
        standard: "WM/T 9-2022".into(),
        category: common::VehicleCategory::N1.into(),
        version: String::new(),
    };

    let catalogue = env
        .client
        .clone()
        .get_catalogue(env.request(request.clone()))
        .await
        .unwrap()
        .into_inner();

    assert!(!catalogue.open_questions.is_empty());
    assert_eq!(catalogue.versions, ["2026.11.1", "2026.12.1", "2027.1.1"]);
    assert_eq!(catalogue.version, "2027.1.1");
    assert_eq!(
        catalogue.effective_from,
        Some(crate::test_env::date(2022, 12, 1))
    );

    let brake = catalogue
        .items
        .iter()
        .find(|item| item.id == "brake.axle_ratio")
        .unwrap();
    let rear = brake
        .limits
        .iter()
        .find(|limit| limit.disputed_min.is_some())
        .unwrap();
    assert_eq!((rear.min, rear.disputed_min), (Some(50.0), Some(20.0)));

    for item in &catalogue.items {
        assert!(
            !item.source.is_empty() && !item.confidence.is_empty() && !item.since.is_empty(),
            "{}",
            item.id
        );
        for limit in item.limits.iter().filter(|limit| limit.confidence == "C") {
            assert_ne!(limit.breach(), pb::ItemVerdict::Fail, "{}", item.id);
        }
    }

    let other = pb::GetCatalogueRequest {
        standard: "WM/T 10-2022".into(),
        ..request
    };
    let response = env.client.clone().get_catalogue(env.request(other)).await;
    assert_refused(response, Code::NotFound, "NOT_FOUND");
}

async fn another_tenants_inspection_looks_like_a_missing_one(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let stored = env.submit(passing_report(&body, "R-1", VIN)).await.unwrap();

    let get = pb::GetInspectionRequest { id: stored.id };
    let response = env
        .client
        .clone()
        .get_inspection(env.request_in("rival", get))
        .await;
    assert_refused(response, Code::NotFound, "NOT_FOUND");

    let list = pb::ListInspectionsRequest::default();
    let page = env
        .client
        .clone()
        .list_inspections(env.request_in("rival", list))
        .await
        .unwrap()
        .into_inner();
    assert_eq!(page.inspections, []);

    let get = pb::GetBodyRequest { id: body.id };
    let response = env
        .client
        .clone()
        .get_body(env.request_in("rival", get))
        .await;
    assert_refused(response, Code::NotFound, "NOT_FOUND");
}
