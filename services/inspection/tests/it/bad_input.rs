//! Refused reports: the answer names all reasons at once, and nothing is stored.

use tongguan_api::inspection::v1 as pb;
use tongguan_storage::Database;
use tongguan_testkit::on_every_database;
use tonic::Code;
use tonic_types::StatusExt as _;

use crate::test_env::{
    TestEnv, VIN, assert_refused, date, measurement, passing_report, registered_vehicle,
    sample_station,
};

on_every_database! { tongguan_inspection::migrations();
    all_invalid_fields_are_reported_together,
    all_missing_items_are_reported_together,
    measurements_with_wrong_unit_or_position_are_reported,
    decoding_and_assessment_errors_are_reported_together,
    invalid_vin_date_or_body_id_does_not_hide_other_errors,
    report_dated_in_the_future_is_refused,
    a_test_before_the_first_registration_is_refused,
    standard_that_does_not_cover_the_vehicle_category_is_refused,
    inspection_body_with_invalid_accreditation_is_refused,
    request_without_a_token_is_unauthenticated,
}

async fn all_invalid_fields_are_reported_together(db: Database) {
    let env = TestEnv::start(db).await;
    let mut sent = passing_report(&sample_station(), "R-1", "LSVWY4180KN24609");
    sent.body = "none".into();
    sent.date = Some(date(2026, 2, 0));
    sent.inspector = "Zhang San".into();
    sent.client = "short".into();
    sent.claimed_verdict = 99;
    sent.start_time = Some(pbjson_types::Timestamp {
        seconds: 1,
        nanos: 0,
    });
    sent.measurements[0].value = Some(f64::NAN);
    sent.findings[0].result = 0;
    sent.evidence.push(pb::Evidence {
        sha256: "XYZ".into(),
        shot: String::new(),
        stored: true,
    });
    let vehicle = sent.vehicle.as_mut().unwrap();
    vehicle.category = 0;
    vehicle.colour = "Z".into();
    vehicle.headlamps = Some(3);
    vehicle.odometer.as_mut().unwrap().unit = 0;
    vehicle.battery_chemistry = "lead".into();

    let fields = assert_refused(
        env.submit(sent).await,
        Code::InvalidArgument,
        "INVALID_FIELDS",
    );

    for field in [
        "body",
        "date",
        "end_time",
        "inspector",
        "client",
        "claimed_verdict",
        "measurements[0].value",
        "findings[0].result",
        "evidence[0].sha256",
        "evidence[0].shot",
        "vehicle.vin",
        "vehicle.category",
        "vehicle.colour",
        "vehicle.headlamps",
        "vehicle.odometer",
        "vehicle.battery_chemistry",
    ] {
        assert!(
            fields.contains(&format!("report.{field}")),
            "{field} missing in {fields:?}"
        );
    }
}

async fn all_missing_items_are_reported_together(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let mut sent = passing_report(&body, "R-1", VIN);
    sent.findings.clear();
    sent.measurements
        .retain(|measured| measured.item != "tyre.tread");

    let fields = assert_refused(
        env.submit(sent).await,
        Code::InvalidArgument,
        "REPORT_INCOMPLETE",
    );

    assert_eq!(
        fields
            .iter()
            .filter(|field| *field == "report.findings")
            .count(),
        3
    );
    assert_eq!(
        fields
            .iter()
            .filter(|field| *field == "report.measurements")
            .count(),
        4
    );
    assert_eq!(env.count_inspections().await, 0);
}

async fn measurements_with_wrong_unit_or_position_are_reported(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let mut sent = passing_report(&body, "R-1", VIN);
    sent.measurements[0].unit = "kg".into();
    sent.measurements[1].value = Some(300.0);
    sent.measurements
        .push(measurement("tyre.tread", "axle7.left", 5.0, "mm"));
    sent.measurements
        .push(measurement("warp.drive", "", 5.0, "mm"));

    let fields = assert_refused(
        env.submit(sent).await,
        Code::InvalidArgument,
        "INVALID_FIELDS",
    );

    for field in [
        "measurements[0].unit",
        "measurements[1].value",
        "measurements[12].position",
        "measurements[13].item",
    ] {
        assert!(
            fields.contains(&format!("report.{field}")),
            "{field} missing in {fields:?}"
        );
    }
}

async fn decoding_and_assessment_errors_are_reported_together(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let mut sent = passing_report(&body, "R-1", VIN);
    sent.inspector = "Zhang San".into();
    sent.date = Some(date(2026, 3, 3));
    sent.measurements[0].unit = "kg".into();
    sent.measurements[1].value = Some(f64::NAN);
    sent.findings[0].result = 0;
    sent.findings[2].item = "identity.smell".into();

    let fields = assert_refused(
        env.submit(sent).await,
        Code::InvalidArgument,
        "INVALID_FIELDS",
    );

    assert_eq!(
        fields,
        [
            "report.inspector",
            "report.measurements[1].value",
            "report.findings[0].result",
            "report.date",
            "report.measurements[0].unit",
            "report.findings[2].item",
            "report.findings",
            "report.measurements",
        ],
        "unread first, then wrong, then missing: the appearance, and the ratio in no unit"
    );
}

async fn invalid_vin_date_or_body_id_does_not_hide_other_errors(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let first = env.submit(passing_report(&body, "R-0", VIN)).await.unwrap();
    let mut sent = passing_report(&body, "R-1", VIN);
    sent.standard = "WM/T 10-2022".into();
    sent.measurements.clear();

    let other_fields = assert_refused(
        env.submit(sent.clone()).await,
        Code::InvalidArgument,
        "INVALID_FIELDS",
    );
    assert_eq!(
        other_fields.len(),
        11,
        "the standard and ten values: {other_fields:?}"
    );

    for field in ["report.vehicle.vin", "report.date", "report.body"] {
        let mut spoilt = sent.clone();
        match field {
            "report.date" => spoilt.date = None,
            "report.body" => spoilt.body = "none".into(),
            _ => {
                spoilt.vehicle.as_mut().unwrap().vin.truncate(16);
                spoilt.reinspection_of.clone_from(&first.id);
            }
        }
        let response = env.submit(spoilt).await;
        let fields = assert_refused(response, Code::InvalidArgument, "INVALID_FIELDS");
        let expected: Vec<String> = std::iter::once(field.to_owned())
            .chain(other_fields.clone())
            .collect();
        assert_eq!(fields, expected);
    }
}

async fn a_test_before_the_first_registration_is_refused(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;

    for (day, expected) in [(28, Some("report.date")), (27, None)] {
        let mut car = registered_vehicle(VIN, 0);
        car.details.as_mut().unwrap().first_registered = Some(date(2026, 2, day));
        env.fake_registry.add_vehicle(car);
        let response = env.submit(passing_report(&body, "R-1", VIN)).await;
        match expected {
            Some(field) => {
                let fields = assert_refused(response, Code::InvalidArgument, "INVALID_FIELDS");
                assert_eq!(fields, [field]);
            }
            None => assert!(response.is_ok()),
        }
    }
}

async fn report_dated_in_the_future_is_refused(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let mut sent = passing_report(&body, "R-1", VIN);
    sent.date = Some(date(2026, 3, 3));

    assert_eq!(
        assert_refused(
            env.submit(sent).await,
            Code::InvalidArgument,
            "INVALID_FIELDS"
        ),
        ["report.date"]
    );

    let mut endless = passing_report(&body, "R-1", VIN);
    let at = |seconds| Some(pbjson_types::Timestamp { seconds, nanos: 0 });
    (endless.start_time, endless.end_time) = (at(1_772_150_400), at(1_940_000_000));
    let response = env.submit(endless).await;
    let details = response.as_ref().unwrap_err().get_details_bad_request();
    assert_eq!(
        details.unwrap().field_violations[0].reason,
        "TIME_IN_FUTURE"
    );
    let fields = assert_refused(response, Code::InvalidArgument, "INVALID_FIELDS");
    assert_eq!(fields, ["report.end_time"]);
}

async fn standard_that_does_not_cover_the_vehicle_category_is_refused(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;

    for standard in ["WM/T 9-2022", "WM/T 10-2022"] {
        let mut sent = passing_report(&body, "R-1", VIN);
        sent.standard = standard.into();
        let fields = assert_refused(
            env.submit(sent).await,
            Code::InvalidArgument,
            "INVALID_FIELDS",
        );
        assert_eq!(fields, ["report.standard"], "{standard}");
    }
}

async fn inspection_body_with_invalid_accreditation_is_refused(db: Database) {
    let env = TestEnv::start(db).await;
    let mut body = sample_station();
    body.organisation = "91310000MA1K00000I".into();
    body.name = String::new();
    body.accreditations[0].scheme = 0;
    body.accreditations[0].valid_until = Some(date(2020, 1, 1));
    body.accreditations[0].scopes[0].categories = vec![];
    let request = pb::RegisterBodyRequest {
        request_id: String::new(),
        body: Some(body),
        tenant: String::new(),
    };

    let fields = assert_refused(
        env.client.clone().register_body(env.request(request)).await,
        Code::InvalidArgument,
        "INVALID_FIELDS",
    );

    assert_eq!(
        fields,
        [
            "body.name",
            "body.organisation",
            "body.accreditations[0].scheme",
            "body.accreditations[0].valid_until",
            "body.accreditations[0].scopes[0].categories",
        ]
    );
}

async fn request_without_a_token_is_unauthenticated(db: Database) {
    let env = TestEnv::start(db).await;
    let response = env
        .client
        .clone()
        .list_bodies(pb::ListBodiesRequest::default())
        .await;
    assert_refused(response, Code::Unauthenticated, "UNAUTHENTICATED");
}
