//! Forms for inspectors, numbers as they are typed, and repeated tests of only the failed items.

use tongguan_api::common::v1 as common;
use tongguan_api::inspection::v1 as pb;
use tongguan_storage::Database;
use tongguan_testkit::on_every_database;
use tonic::Code;

use crate::corrections::correction_request;
use crate::test_env::{
    OTHER_VIN, TestEnv, VIN, assert_refused, date, passing_report, sample_station, set_measurement,
};

on_every_database! { tongguan_inspection::migrations();
    form_has_a_translated_field_for_each_item_and_position,
    a_form_takes_the_vehicle_from_the_registry,
    typed_numbers_are_converted_with_a_notice,
    partial_retest_is_allowed_only_within_the_retest_period,
    failed_retest_does_not_extend_the_retest_period,
    partial_retest_is_refused_after_another_item_failed_in_a_later_inspection,
    partial_retest_is_refused_if_no_single_item_failed,
    retest_is_put_under_review_when_its_first_test_is_withdrawn,
    retest_that_supersedes_its_first_test_is_put_under_review,
    retest_is_refused_if_changed_vehicle_data_would_fail_a_reused_result,
}

async fn get_form(env: &TestEnv, request: pb::GetInspectionFormRequest) -> pb::InspectionForm {
    let mut client = env.client.clone();
    let form = client.get_inspection_form(env.request(request)).await;
    form.unwrap().into_inner()
}

async fn form_has_a_translated_field_for_each_item_and_position(db: Database) {
    let env = TestEnv::start(db).await;
    let request = pb::GetInspectionFormRequest {
        category: common::VehicleCategory::N3.into(),
        powertrain: common::Powertrain::Ice.into(),
        fuel: common::Fuel::Diesel.into(),
        axles: 3,
        ..Default::default()
    };

    let form = get_form(&env, request).await;
    assert_eq!(form.standard, "WM/T 9-2022");
    assert!(!form.title_ru.is_empty() && form.shots.len() == 8);

    let field = |item: &str, position: &str| {
        form.fields
            .iter()
            .find(|field| field.item == item && field.position == position)
    };
    let force = field("brake.force_left", "axle3").unwrap();
    assert_eq!(force.unit, "daN");
    assert_eq!(force.other_units, ["N", "kN", "kgf"]);
    assert_eq!((force.lowest, force.highest), (Some(0.0), Some(20_000.0)));

    let tread = field("tyre.tread", "axle2.left").unwrap();
    assert_eq!(tread.text_en, "Depth of the tyre tread: axle 2, left");
    assert_eq!(tread.text_zh, "轮胎花纹深度：第2轴左轮");
    assert_eq!(tread.text_ru, "Глубина протектора: ось 2, слева");

    // The form asks for diesel smoke, but not for values that only petrol engines have.
    assert!(field("emission.opacity", "").is_some());
    assert!(field("emission.idle_co", "").is_none());

    // The standard requires 50 to 60 % per axle, but the form must not reveal these limits.
    let ratio = field("brake.axle_ratio", "axle1").unwrap();
    assert_eq!((ratio.lowest, ratio.highest), (Some(0.0), Some(150.0)));
}

async fn a_form_takes_the_vehicle_from_the_registry(db: Database) {
    let env = TestEnv::start(db).await;
    let request = pb::GetInspectionFormRequest {
        vin: VIN.into(),
        ..Default::default()
    };

    let registered_form = get_form(&env, request).await;
    assert_eq!(registered_form.standard, "WM/T 8-2022");
    assert!(
        registered_form
            .fields
            .iter()
            .all(|field| !field.item.starts_with("ev."))
    );

    let mut client = env.client.clone();
    let request = pb::GetInspectionFormRequest::default();
    let nothing = client.get_inspection_form(env.request(request)).await;
    assert_eq!(
        assert_refused(nothing, Code::InvalidArgument, "INVALID_FIELDS"),
        ["category"]
    );
}

/// Returns the report with the typed text as measurement of an item at a position.
pub(crate) fn with_typed_measurement(
    mut report: pb::InspectionReport,
    item: &str,
    position: &str,
    text: &str,
    unit: &str,
) -> pb::InspectionReport {
    report.measurements.retain(|measurement| {
        (measurement.item.as_str(), measurement.position.as_str()) != (item, position)
    });
    report.measurements.push(pb::Measurement {
        item: item.into(),
        position: position.into(),
        value: None,
        unit: unit.into(),
        typed: text.into(),
    });
    report
}

async fn typed_numbers_are_converted_with_a_notice(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let good = passing_report(&body, "R-1", VIN);
    let good = with_typed_measurement(good, "brake.parking_ratio", "", "25,5", "%");
    let good = with_typed_measurement(good, "brake.force_left", "axle1", "2,5 kN", "daN");

    let stored = env.submit(good).await.unwrap();
    let messages: Vec<&str> = stored
        .notices
        .iter()
        .filter(|notice| notice.code == "NUMBER_CONVERTED")
        .map(|notice| notice.message.as_str())
        .collect();
    assert_eq!(
        messages,
        [
            "brake.parking_ratio: \"25,5\" was read as 25.5 %",
            "brake.force_left axle1: \"2,5 kN\" was read as 2.5 kN, which is 250 daN",
        ]
    );

    let measurements = stored.report.unwrap().measurements;
    let force = measurements
        .iter()
        .find(|measurement| measurement.item == "brake.force_left");
    let force = force.unwrap();
    assert_eq!((force.value, force.unit.as_str()), (Some(2.5), "kN"));
    assert_eq!(force.typed, "");

    let ambiguous = with_typed_measurement(
        passing_report(&body, "R-2", VIN),
        "headlamp.high_beam",
        "left",
        "22,000",
        "cd",
    );
    let index = ambiguous.measurements.len() - 1;
    assert_eq!(
        assert_refused(
            env.submit(ambiguous).await,
            Code::InvalidArgument,
            "INVALID_FIELDS"
        ),
        [format!("report.measurements[{index}].typed")]
    );
}

/// Registers a body that may repeat only the failed tests, within this number of days.
pub(crate) async fn register_retesting_station(
    env: &TestEnv,
    retest_days: u32,
) -> pb::InspectionBody {
    let request = pb::RegisterBodyRequest {
        request_id: String::new(),
        body: Some(pb::InspectionBody {
            retest_days,
            ..sample_station()
        }),
        tenant: String::new(),
    };
    let mut client = env.client.clone();
    let body = client.register_body(env.request(request)).await;
    body.unwrap().into_inner()
}

/// Submits a report of 10 February 2026 in which only the first axle's brakes fail.
pub(crate) async fn submit_weak_brakes(env: &TestEnv, body: &pb::InspectionBody) -> pb::Inspection {
    let mut weak = passing_report(body, "R-1", VIN);
    weak.date = Some(date(2026, 2, 10));
    set_measurement(&mut weak, "brake.axle_ratio", "axle1", 50.0);
    env.submit(weak).await.unwrap()
}

/// Returns a repeated test of only the first axle's brakes, on a day in February 2026.
pub(crate) fn brake_retest(
    body: &pb::InspectionBody,
    number: &str,
    first: &str,
    day: i32,
    ratio: f64,
) -> pb::InspectionReport {
    let mut again = passing_report(body, number, VIN);
    again.date = Some(date(2026, 2, day));
    again.reinspection_of = first.into();
    again.findings.clear();
    again.measurements.retain(|measurement| {
        measurement.item.starts_with("brake.") && measurement.position == "axle1"
    });
    set_measurement(&mut again, "brake.axle_ratio", "axle1", ratio);
    again
}

async fn partial_retest_is_allowed_only_within_the_retest_period(db: Database) {
    let env = TestEnv::start(db).await;
    let body = register_retesting_station(&env, 10).await;
    let failed = submit_weak_brakes(&env, &body).await;
    assert_eq!(failed.verdict(), pb::Verdict::Failed);

    let request = pb::GetInspectionFormRequest {
        reinspection_of: failed.id.clone(),
        date: Some(date(2026, 2, 20)),
        ..Default::default()
    };
    let again = get_form(&env, request.clone()).await;
    let fields = again
        .fields
        .iter()
        .map(|field| (field.item.as_str(), field.position.as_str()));
    assert_eq!(
        fields.collect::<Vec<_>>(),
        [("brake.axle_ratio", "axle1"), ("brake.imbalance", "axle1")]
    );
    assert_eq!(again.retest_until, Some(date(2026, 2, 20)));

    let late = pb::GetInspectionFormRequest {
        date: Some(date(2026, 2, 21)),
        ..request
    };
    let late = get_form(&env, late).await;
    assert!(late.fields.len() > 20 && late.retest_until.is_none());
    assert_eq!(late.whole_because, "the retest period ended on 2026-02-20");

    let late = env.submit(brake_retest(&body, "R-3", &failed.id, 21, 70.0));
    let refused_fields = assert_refused(late.await, Code::InvalidArgument, "REPORT_INCOMPLETE");
    assert!(
        refused_fields.contains(&"report.reinspection_of".to_owned()),
        "{refused_fields:?}"
    );

    // A repeated test must include what failed.
    let mut tyres = brake_retest(&body, "R-4", &failed.id, 20, 70.0);
    tyres.measurements.clear();
    assert_refused(
        env.submit(tyres).await,
        Code::InvalidArgument,
        "REPORT_INCOMPLETE",
    );

    let passed = env
        .submit(brake_retest(&body, "R-2", &failed.id, 20, 70.0))
        .await
        .unwrap();
    assert_eq!(passed.verdict(), pb::Verdict::Passed);

    let from = |item: &str| {
        passed
            .items
            .iter()
            .find(|result| result.item == item)
            .unwrap()
            .taken_from
            .clone()
    };
    assert_eq!(from("brake.axle_ratio"), "");
    assert_eq!(
        (from("identity.vin"), from("tyre.tread")),
        (failed.id.clone(), failed.id.clone())
    );
}

async fn failed_retest_does_not_extend_the_retest_period(db: Database) {
    let env = TestEnv::start(db).await;
    let body = register_retesting_station(&env, 10).await;
    let first = submit_weak_brakes(&env, &body).await;

    let second = brake_retest(&body, "R-2", &first.id, 18, 55.0);
    let second = env.submit(second).await.unwrap();
    assert_eq!(second.verdict(), pb::Verdict::Failed);

    let late = brake_retest(&body, "R-3", &second.id, 22, 70.0);
    assert_refused(
        env.submit(late).await,
        Code::InvalidArgument,
        "REPORT_INCOMPLETE",
    );

    // The second test found no other faults, so the first one can still be named.
    let fields = brake_retest(&body, "R-6", &first.id, 20, 70.0);
    let fields = env.submit(fields).await.unwrap();
    assert_eq!(fields.verdict(), pb::Verdict::Passed);
    let third = brake_retest(&body, "R-4", &second.id, 20, 70.0);
    let third = env.submit(third).await.unwrap();
    assert_eq!(third.verdict(), pb::Verdict::Passed);

    // A body without such a period repeats all tests, and a repeated test cannot refer to another car.
    let mut other = passing_report(&body, "R-5", OTHER_VIN);
    other.reinspection_of = first.id;
    assert_eq!(
        assert_refused(
            env.submit(other).await,
            Code::InvalidArgument,
            "INVALID_FIELDS"
        ),
        ["report.reinspection_of"]
    );
}

async fn partial_retest_is_refused_after_another_item_failed_in_a_later_inspection(db: Database) {
    let env = TestEnv::start(db).await;
    let body = register_retesting_station(&env, 10).await;
    let tested = |number: &str, day: i32, item: &str, position: &str, value: f64| {
        let mut report = passing_report(&body, number, VIN);
        report.date = Some(date(2026, 2, day));
        set_measurement(&mut report, item, position, value);
        env.submit(report)
    };

    let brakes = tested("R-1", 10, "brake.axle_ratio", "axle1", 50.0);
    let brakes = brakes.await.unwrap();
    let lamps = tested("R-2", 12, "headlamp.high_beam", "left", 9_000.0);
    let lamps = lamps.await.unwrap();
    assert_eq!(lamps.verdict(), pb::Verdict::Failed);

    // The lamps were still good on the day of the first report.
    let again = env.submit(brake_retest(&body, "R-3", &brakes.id, 14, 70.0));
    let fields = assert_refused(again.await, Code::InvalidArgument, "REPORT_INCOMPLETE");
    assert!(fields.contains(&"report.reinspection_of".to_owned()));

    let form_request = |id: &str| pb::GetInspectionFormRequest {
        reinspection_of: id.into(),
        date: Some(date(2026, 2, 14)),
        ..Default::default()
    };
    let whole = get_form(&env, form_request(&brakes.id)).await;
    let reason = "a later inspection of the vehicle found other faults";
    assert_eq!(whole.whole_because, reason);
    assert_eq!(
        get_form(&env, form_request(&lamps.id)).await.fields.len(),
        1
    );

    let mut mended = passing_report(&body, "R-4", VIN);
    mended.date = Some(date(2026, 2, 14));
    mended.reinspection_of.clone_from(&lamps.id);
    mended.findings.clear();
    mended
        .measurements
        .retain(|measurement| measurement.item == "headlamp.high_beam");
    let passed = env.submit(mended.clone()).await.unwrap();
    assert_eq!(passed.verdict(), pb::Verdict::Passed);

    // The lamps failed after the first report, so a correction cannot take their results from it either.
    let brakes_only = brake_retest(&body, "R-8", &brakes.id, 14, 70.0);
    let request = env.request(correction_request(&passed.id, brakes_only));
    let refused = env.client.clone().supersede_inspection(request).await;
    let fields = assert_refused(refused, Code::InvalidArgument, "REPORT_INCOMPLETE");
    assert!(fields.contains(&"report.reinspection_of".to_owned()));

    // A corrected report replaces the one that counts.
    mended.report_number = "R-5".into();
    let request = env.request(correction_request(&passed.id, mended.clone()));
    let corrected = env.client.clone().supersede_inspection(request).await;
    let corrected = corrected.unwrap().into_inner();
    assert_eq!(corrected.verdict(), pb::Verdict::Passed);

    // A fault that is found two days later does not change the earlier test, which is reported late.
    let worn = tested("R-6", 16, "tyre.tread", "axle1.left", 1.0);
    assert_eq!(worn.await.unwrap().verdict(), pb::Verdict::Failed);
    mended.report_number = "R-7".into();
    let late = env.submit(mended).await.unwrap();
    assert_eq!(late.verdict(), pb::Verdict::Passed);

    // On the day before the lamps were repaired, their fault still counted.
    let early = env.submit(brake_retest(&body, "R-9", &brakes.id, 13, 70.0));
    let fields = assert_refused(early.await, Code::InvalidArgument, "REPORT_INCOMPLETE");
    assert!(fields.contains(&"report.reinspection_of".to_owned()));
}

async fn partial_retest_is_refused_if_no_single_item_failed(db: Database) {
    let env = TestEnv::start(db).await;
    let body = register_retesting_station(&env, 10).await;

    // All values are good, but the body states a failure.
    let mut doubted = passing_report(&body, "R-1", VIN);
    doubted.claimed_verdict = pb::Verdict::Failed.into();
    let doubted = env.submit(doubted).await.unwrap();
    assert_eq!(doubted.verdict(), pb::Verdict::Referred);

    let mut empty = brake_retest(&body, "R-2", &doubted.id, 27, 70.0);
    empty.measurements.clear();
    let response = env.submit(empty).await;
    let fields = assert_refused(response, Code::InvalidArgument, "REPORT_INCOMPLETE");
    assert!(fields.contains(&"report.reinspection_of".to_owned()));
    assert_eq!(env.count_inspections().await, 1);
}

/// Returns the request to withdraw an inspection.
pub(crate) fn withdrawal_request(id: &str) -> pb::WithdrawInspectionRequest {
    pb::WithdrawInspectionRequest {
        id: id.into(),
        reason: "another car stood on the bench".into(),
        ..Default::default()
    }
}

async fn retest_is_put_under_review_when_its_first_test_is_withdrawn(db: Database) {
    let env = TestEnv::start(db).await;
    let body = register_retesting_station(&env, 10).await;
    let first = submit_weak_brakes(&env, &body).await;
    let again = |number: &str, first: &str, day: i32, ratio: f64| {
        env.submit(brake_retest(&body, number, first, day, ratio))
    };

    let second = again("R-2", &first.id, 12, 55.0).await.unwrap();
    let passed = again("R-3", &second.id, 14, 70.0).await.unwrap();
    assert!(!passed.under_review);

    let mut client = env.client.clone();
    let withdrawn = client.withdraw_inspection(env.request(withdrawal_request(&first.id)));
    withdrawn.await.unwrap();
    assert!(env.get_inspection(&passed.id).await.under_review);
    let anomalies = env.list_anomalies().await;
    let of = |id: &str| {
        anomalies
            .iter()
            .filter(|anomaly| anomaly.inspection == id)
            .count()
    };
    assert_eq!((of(&second.id), of(&passed.id)), (1, 1));
    assert!(
        anomalies
            .iter()
            .all(|anomaly| anomaly.related == [first.id.clone()])
    );

    // The second report is no basis for a retest either.
    let response = again("R-4", &second.id, 15, 71.0).await;
    assert_refused(response, Code::InvalidArgument, "REPORT_INCOMPLETE");
}

async fn retest_that_supersedes_its_first_test_is_put_under_review(db: Database) {
    let env = TestEnv::start(db).await;
    let body = register_retesting_station(&env, 10).await;
    let first = submit_weak_brakes(&env, &body).await;

    let again = brake_retest(&body, "R-2", &first.id, 12, 70.0);
    let request = env.request(correction_request(&first.id, again));
    let passed = env.client.clone().supersede_inspection(request).await;
    let passed = passed.unwrap().into_inner();

    assert_eq!(passed.verdict(), pb::Verdict::Passed);
    assert!(passed.under_review);
    let anomalies = env.list_anomalies().await;
    assert_eq!(
        (anomalies.len(), &anomalies[0].related[..]),
        (1, &[first.id][..])
    );
}

async fn retest_is_refused_if_changed_vehicle_data_would_fail_a_reused_result(db: Database) {
    let env = TestEnv::start(db).await;
    let body = register_retesting_station(&env, 10).await;

    // 13,000 cd are enough for each of four head lamps, but not for each of two.
    let mut dim = passing_report(&body, "R-1", VIN);
    dim.vehicle.as_mut().unwrap().headlamps = Some(4);
    set_measurement(&mut dim, "headlamp.high_beam", "left", 9_000.0);
    set_measurement(&mut dim, "headlamp.high_beam", "right", 13_000.0);
    let failed = env.submit(dim).await.unwrap();
    assert_eq!(failed.verdict(), pb::Verdict::Failed);

    let mut again = passing_report(&body, "R-2", VIN);
    again.reinspection_of = failed.id;
    again.findings.clear();
    again.measurements.retain(|measurement| {
        measurement.item == "headlamp.high_beam" && measurement.position == "left"
    });
    let refused = env.submit(again.clone()).await;
    let fields = assert_refused(refused, Code::InvalidArgument, "INVALID_FIELDS");
    assert_eq!(fields, ["report.vehicle.headlamps"]);

    again.vehicle.as_mut().unwrap().headlamps = Some(4);
    let passed = env.submit(again).await.unwrap();
    assert_eq!(passed.verdict(), pb::Verdict::Passed);
}
