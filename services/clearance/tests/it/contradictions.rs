//! Contradictions need a person's decision, and a certificate ends with the first of its limits.

use sqlx::types::Json;
use tongguan_api::clearance::v1 as pb;
use tongguan_api::clearance::v1::certificate_end::Limit;
use tongguan_api::clearance::v1::decision::Outcome as Wanted;
use tongguan_api::common::v1 as common;
use tongguan_api::destinations::v1 as destinations;
use tongguan_api::google::r#type::Date;
use tongguan_api::maintenance::v1 as maintenance;
use tongguan_api::registry::v1 as registry;
use tongguan_clearance::Config;
use tongguan_storage::{Database, on};
use tongguan_testkit::on_every_database;
use tonic::Response;
use uuid::Uuid;

use crate::bad_input::invalid_fields;
use crate::decisions::error_reason;
use crate::replay::read_case_and_decision;
use crate::test_env::{
    CUSTOMS, EXPORTER, OFFICER, SECOND_OFFICER, TestEnv, VIN, date, licence_request, open_request,
};

on_every_database! { tongguan_clearance::migrations();
    impossible_trip_is_rejected_by_every_method_that_takes_one,
    lower_odometer_reading_at_inspection_needs_an_officer,
    odometer_reading_refused_by_the_registry_still_counts_as_evidence,
    inconclusive_odometer_readings_need_an_officer_and_give_the_reason,
    impossible_value_needs_two_officers,
    contradictions_are_shown_before_a_case_is_submitted,
    certificate_expires_at_its_earliest_limit_and_names_it,
    a_licence_that_ends_before_the_departure_is_refused,
    certificate_issued_before_the_checks_existed_stays_valid,
    what_was_taken_back_stops_no_certificate_of_an_earlier_release,
    damaged_car_that_an_earlier_release_permitted_gets_no_certificate,
}

/// A trip that leaves in May and arrives in June.
fn planned_trip() -> pb::Trip {
    pb::Trip {
        departure: Some(date(2026, 5, 4)),
        arrival: Some(date(2026, 6, 3)),
        ..open_request(VIN).trip.unwrap()
    }
}

fn reading(km: u32, day: Date, disputed: bool) -> registry::OdometerReading {
    registry::OdometerReading {
        odometer: Some(common::Odometer {
            value: Some(km),
            unit: common::odometer::Unit::Km.into(),
        }),
        date: Some(day),
        source: registry::odometer_reading::Source::Registration.into(),
        disputed,
        ..Default::default()
    }
}

impl TestEnv {
    async fn submit_with_trip(&self, trip: Option<pb::Trip>) -> String {
        let case_id = self.prepared_case().await;
        let update = pb::CarUpdate {
            case_id: case_id.clone(),
            trip,
            ..Default::default()
        };
        self.update_car(update).await.unwrap();
        self.submit_case(&case_id).await;
        case_id
    }

    /// Returns the reasons why a case needs a person's decision.
    async fn blocking_reasons(&self, case_id: &str) -> Vec<pb::Reason> {
        let case = self
            .wait_for_state(case_id, pb::CaseState::NeedsInformation)
            .await;
        let mut reasons = case.decision.unwrap().reasons;
        reasons.retain(|reason| reason.weight() == pb::reason::Weight::Asks);
        reasons
    }

    fn change_vehicle(&self, change: impl FnOnce(&mut registry::Vehicle)) {
        change(self.mock_peers.lock_script().vehicle.as_mut().unwrap());
    }
}

async fn impossible_trip_is_rejected_by_every_method_that_takes_one(db: Database) {
    let env = TestEnv::with_database(db).await;
    let impossible_trip = || {
        Some(pb::Trip {
            arrival: Some(date(2026, 4, 3)),
            registration_at_destination: Some(date(2026, 3, 0)),
            ..planned_trip()
        })
    };
    let expected = [
        "trip.arrival",
        "trip.registration_at_destination",
        "trip.registration_at_destination",
    ];
    let mut client = env.client.clone();
    let open = pb::OpenCaseRequest {
        trip: impossible_trip(),
        ..open_request(VIN)
    };
    let refused = client.open_case(env.request_as(EXPORTER, open)).await;
    assert_eq!(invalid_fields(&refused.unwrap_err()), expected);

    let case_id = env.prepared_case().await;
    let update = pb::CarUpdate {
        case_id,
        trip: impossible_trip(),
        ..Default::default()
    };
    let refused = env.update_car(update).await.unwrap_err();
    assert_eq!(
        invalid_fields(&refused),
        expected.map(|field| format!("cars[0].{field}"))
    );
}

async fn lower_odometer_reading_at_inspection_needs_an_officer(db: Database) {
    let env = TestEnv::with_database(db).await;
    env.change_vehicle(|car| {
        car.odometer_readings = vec![reading(88_400, date(2026, 1, 20), false)];
    });
    let case_id = env.submit_with_trip(None).await;
    let reasons = env.blocking_reasons(&case_id).await;
    let [reason] = &reasons[..] else {
        panic!("{reasons:?}");
    };
    assert_eq!(reason.rule_id, "CHECK-ODOMETER-WENT-BACK");
    assert_eq!(
        reason.facts,
        [
            "odometer registration authority 2026-01-20 = 88400 km",
            "odometer inspection body 2026-02-25 = 61000 km"
        ]
    );

    let decided = env
        .decide_as_officer(&case_id, Wanted::Ready)
        .await
        .unwrap();
    assert_eq!(decided.state(), pb::CaseState::Ready);

    // A contradiction that an officer accepted does not reopen the case.
    let batch_id = env.submit_new_batch(&case_id).await;
    env.record_licence(&batch_id).await.unwrap();
    env.wait_for_state(&case_id, pb::CaseState::Certified).await;
}

async fn odometer_reading_refused_by_the_registry_still_counts_as_evidence(db: Database) {
    let env = TestEnv::with_database(db).await;
    env.mock_peers
        .lock_script()
        .inspection
        .as_mut()
        .unwrap()
        .report = None;
    env.change_vehicle(|car| {
        car.odometer_readings = vec![
            reading(88_400, date(2024, 1, 20), false),
            reading(61_000, date(2026, 1, 20), true),
        ];
    });
    let case_id = env.submit_with_trip(None).await;
    let reasons = env.blocking_reasons(&case_id).await;
    let mut reasons = reasons.iter();
    let reason = reasons.find(|reason| reason.rule_id == "CHECK-ODOMETER-WENT-BACK");
    let text = &reason.unwrap().text_en;
    assert!(text.contains("88400 km on 2024-01-20"), "{text}");
    assert!(text.contains("refused by the registry"), "{text}");
}

async fn inconclusive_odometer_readings_need_an_officer_and_give_the_reason(db: Database) {
    let env = TestEnv::with_database(db).await;
    env.mock_peers.lock_script().history.odometer = Some(maintenance::OdometerAnalysis {
        verdict: maintenance::odometer_analysis::Verdict::NoVerdict.into(),
        summary: "no verdict: there are more than 24 months without a reading".into(),
        summary_zh: "无法判定：超过24个月没有读数".into(),
        ..Default::default()
    });
    let case_id = env.submit_with_trip(None).await;
    let reasons = env.blocking_reasons(&case_id).await;
    assert_eq!(reasons.len(), 1, "{reasons:?}");
    assert_eq!(reasons[0].rule_id, "CHECK-ODOMETER-WITHOUT-VERDICT");
    assert!(reasons[0].text_en.contains("24 months"));
    assert!(reasons[0].text_zh.contains("24个月"));

    // If no records were found, the rule CN-MNT-2 asks for nothing.
    env.mock_peers.lock_script().history.outcome = maintenance::Outcome::NoRecord.into();
    env.submit_case(&case_id).await;
    env.wait_for_state(&case_id, pb::CaseState::Ready).await;
}

async fn impossible_value_needs_two_officers(db: Database) {
    let env = TestEnv::with_database(db).await;
    env.change_vehicle(|car| car.details.as_mut().unwrap().seats = Some(55));
    let case_id = env.submit_with_trip(None).await;
    let reasons = env.blocking_reasons(&case_id).await;
    assert_eq!(reasons[0].rule_id, "CHECK-SEATS-OF-CAR");
    assert_eq!(
        reasons[0].facts,
        ["vehicle.category = M1", "vehicle.seats = 55"]
    );

    let refused = env
        .decide_as_officer(&case_id, Wanted::Ready)
        .await
        .unwrap_err();
    assert_eq!(error_reason(&refused), "RULE_PROHIBITS");
    assert!(refused.message().contains("CHECK-SEATS-OF-CAR"));

    for caller in [OFFICER, SECOND_OFFICER] {
        env.override_as(caller, &case_id, Wanted::Ready)
            .await
            .unwrap();
    }
    assert_eq!(env.get_case(&case_id).await.state(), pb::CaseState::Ready);
}

async fn contradictions_are_shown_before_a_case_is_submitted(db: Database) {
    let env = TestEnv::with_database(db).await;
    env.change_vehicle(|car| {
        car.details.as_mut().unwrap().first_registered = Some(date(2026, 3, 3));
    });
    let case_id = env.prepared_case().await;
    let compare = pb::ReconcileDocumentsRequest { case_id };
    let mut client = env.client.clone();
    let compared = client.reconcile_documents(env.request_as(EXPORTER, compare));
    let compared = compared.await.unwrap().into_inner();
    let mut differences = compared.differences.iter();
    let difference = differences.find(|candidate| candidate.field == "case.submitted");
    let difference = difference.unwrap();
    assert_eq!(
        (difference.expected.as_str(), difference.actual.as_str()),
        ("2026-03-03", "2026-03-02")
    );
    assert!(!compared.consistent);
}

async fn certificate_expires_at_its_earliest_limit_and_names_it(db: Database) {
    let april = date(2026, 4, 30);
    let may = date(2026, 5, 11);
    let july = date(2026, 7, 1);
    let table = [
        (
            Some(april),
            may,
            Some(july),
            (april, Limit::InspectionReport),
        ),
        (Some(may), april, Some(july), (april, Limit::Licence)),
        (Some(july), may, Some(april), (april, Limit::Market)),
        (None, may, None, (may, Limit::Licence)),
    ];
    let env = TestEnv::with_database(db).await;
    for (report, licensed, market, (last, limit)) in table {
        {
            let mut script = env.mock_peers.lock_script();
            let inspection = script.inspection.as_mut().unwrap();
            inspection.report.as_mut().unwrap().valid_until = report;
            let verdict = &mut script.verdicts[1];
            verdict.ship_by = market;
            verdict.outcome_after = destinations::Outcome::Prohibited.into();
        }
        let case_id = env.ready_case().await;
        let batch_id = env.submit_new_batch(&case_id).await;
        let mut client = env.client.clone();
        let record = pb::RecordLicenceRequest {
            licence_number: format!("26-AB-{:03}{:03}", limit as i32, last.month),
            valid_until: Some(licensed),
            ..licence_request(&batch_id)
        };
        client
            .record_licence(env.request_as(OFFICER, record))
            .await
            .unwrap();
        let case = env.wait_for_state(&case_id, pb::CaseState::Certified).await;
        let end = case.certificate_end.unwrap();
        assert_eq!((end.last_day, end.limit()), (Some(last), limit));
        let certificate = env.get_certificate(&case.certificate_id).await;
        // Midnight in China after the last day.
        let expires = certificate.expire_time.unwrap().seconds;
        let midnight = time::Date::from_calendar_date(
            last.year,
            u8::try_from(last.month).unwrap().try_into().unwrap(),
            u8::try_from(last.day).unwrap(),
        );
        let midnight = midnight.unwrap().midnight().assume_utc() + time::Duration::hours(16);
        assert_eq!(expires, midnight.unix_timestamp());
        let invalidate = pb::InvalidateCertificateRequest {
            certificate_id: case.certificate_id,
            reason: "the next row of the table".into(),
            clerical_error: true,
            ..Default::default()
        };
        let ended = client.invalidate_certificate(env.request_as(OFFICER, invalidate));
        ended.await.map(Response::into_inner).unwrap();
    }
}

async fn a_licence_that_ends_before_the_departure_is_refused(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.submit_with_trip(Some(planned_trip())).await;
    env.wait_for_state(&case_id, pb::CaseState::Ready).await;
    let batch_id = env.submit_new_batch(&case_id).await;
    let record = |last: Date| {
        let record = pb::RecordLicenceRequest {
            valid_until: Some(last),
            ..licence_request(&batch_id)
        };
        env.request_as(OFFICER, record)
    };
    let mut client = env.client.clone();
    let refused = client.record_licence(record(date(2026, 5, 3))).await;
    let refused = refused.unwrap_err();
    assert_eq!(error_reason(&refused), "LICENCE_RULE");
    let reason = refused.message();
    assert!(
        reason.contains("2026-05-03 lies before departure 2026-05-04"),
        "{reason}"
    );

    client
        .record_licence(record(date(2026, 5, 4)))
        .await
        .unwrap();
    env.wait_for_state(&case_id, pb::CaseState::Certified).await;
}

/// Stores a decision as an earlier release did: with this version of the checks, or with none.
async fn store_version_of_checks(db: &Database, case_id: &str, version: Option<u32>) {
    const WRITE: &str =
        "update case_decisions set body = $1, packed = null, step = null where case_id = $2";
    let id: Uuid = case_id.parse().unwrap();
    let (_, decision) = read_case_and_decision(db, case_id).await;
    let mut decision = serde_json::to_value(&decision).unwrap();
    decision.as_object_mut().unwrap().remove("checks").unwrap();
    if let Some(version) = version {
        decision["checks"] = version.into();
    }
    // No earlier release knew this check.
    let reasons = decision["reasons"].as_array_mut().unwrap();
    reasons.retain(|reason| !reason.to_string().contains("CHECK-INSPECTED-DAMAGE"));

    on!(db, |pool| sqlx::query(WRITE)
        .bind(Json(&decision))
        .bind(id)
        .execute(pool)
        .await
        .map(|_| ()))
    .unwrap();
}

async fn damaged_car_that_an_earlier_release_permitted_gets_no_certificate(db: Database) {
    let config = Config {
        no_authority: true,
        ..TestEnv::config()
    };
    let env = TestEnv::try_with_config(db.clone(), config).await.unwrap();
    env.mock_peers.lock_script().other_reports.car_findings = vec![common::CarFinding {
        kind: "FIRE".into(),
        source: "INSPECTION".into(),
        ..Default::default()
    }];
    let case_id = env.submit_with_trip(None).await;
    env.blocking_reasons(&case_id).await;
    env.decide_as_officer(&case_id, Wanted::Ready)
        .await
        .unwrap();
    let batch_id = env.submit_new_batch(&case_id).await;
    store_version_of_checks(&db, &case_id, Some(6)).await;

    // The worker may reopen the case before the licence is recorded, or after it.
    let _licence = env.record_licence(&batch_id).await;

    let case = env
        .wait_for_state(&case_id, pb::CaseState::NeedsInformation)
        .await;
    assert!(
        case.suspended_because.contains("CHECK-INSPECTED-DAMAGE"),
        "{case:?}"
    );
    assert_eq!(case.certificate_id, "");
}

async fn what_was_taken_back_stops_no_certificate_of_an_earlier_release(db: Database) {
    let env = TestEnv::with_database(db.clone()).await;
    let (case_id, certificate_id) = env.certified_case().await;
    store_version_of_checks(&db, &case_id, Some(4)).await;
    let flood = common::CarFinding {
        kind: "FLOOD".into(),
        source: "TAKEN_BACK".into(),
        ..Default::default()
    };
    let higher = reading(548_312, date(2026, 1, 5), false);
    let higher = common::CarReading {
        odometer: higher.odometer,
        date: higher.date,
        origin: "REPORT".into(),
        ..Default::default()
    };
    env.mock_peers
        .lock_script()
        .other_reports
        .retracted_findings = vec![flood];
    env.mock_peers.lock_script().other_reports.other_readings = vec![higher];

    let request = pb::ReserveCertificateRequest {
        accept_test: true,
        certificate_id,
        movement: "310120260000000001".into(),
        ..Default::default()
    };
    let reservation = env
        .client
        .clone()
        .reserve_certificate(env.request_as(CUSTOMS, request))
        .await;

    assert_ne!(reservation.unwrap().into_inner().reservation_id, "");
}

async fn certificate_issued_before_the_checks_existed_stays_valid(db: Database) {
    let env = TestEnv::with_database(db.clone()).await;
    let (case_id, certificate_id) = env.certified_case().await;
    store_version_of_checks(&db, &case_id, None).await;
    let tell = |seats: u32| {
        env.change_vehicle(|car| car.details.as_mut().unwrap().seats = Some(seats));
        env.mock_peers.lock_script().vehicle_events.push(VIN.into());
    };
    tell(55);
    // Events are processed in order: the new number of seats must not suspend the certificate, only the seizure must.
    env.set_prohibitions(crate::later_changes::seizure_prohibition());
    let event = env.wait_for_event(&case_id, "CERTIFICATE_SUSPENDED").await;
    assert_eq!(event.certificate_id, certificate_id);
    assert!(event.reason.contains("police status K"), "{}", event.reason);

    env.set_prohibitions(Vec::new());
    env.wait_for_event(&case_id, "CERTIFICATE_REINSTATED").await;
}
