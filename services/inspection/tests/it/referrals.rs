//! Reports that need a person's decision: values are missing, or an older version did not tell missing values from 0.

use std::time::Duration;

use serde_json::Value;
use sqlx::types::Json;
use tokio_stream::StreamExt as _;
use tongguan_api::inspection::v1 as pb;
use tongguan_api::inspection::v1::anomaly::{Kind, State};
use tongguan_storage::{Database, Parts, on};
use tongguan_testkit::on_every_database;
use tonic::Status;
use uuid::Uuid;

use crate::reviews::review_anomaly;
use crate::test_env::{TestEnv, VIN, odometer, passing_report, set_measurement};

on_every_database! { tongguan_inspection::migrations();
    report_without_a_mandatory_value_needs_review_until_confirmed,
    dismissing_the_referral_lets_the_report_pass,
    background_scan_flags_an_old_report_whose_zeros_may_be_missing_values,
    background_scan_skips_a_report_with_explicit_zeros,
    referral_that_was_stored_under_another_kind_is_listed_by_its_own,
}

const ITEM: &str = "brake.imbalance";

/// Returns a report without the values of one item, as from a client that omits zeros or never had the values.
fn report_without_values(body: &pb::InspectionBody, number: &str) -> pb::InspectionReport {
    let mut sent = passing_report(body, number, VIN);
    for measured in &mut sent.measurements {
        measured.value = measured.value.filter(|_| measured.item != ITEM);
    }
    sent
}

fn add_conforming_finding(report: &mut pb::InspectionReport) {
    report.findings.push(pb::Finding {
        item: ITEM.into(),
        result: pb::finding::Result::Conforming.into(),
        note: String::new(),
    });
}

async fn supersede(
    env: &TestEnv,
    id: &str,
    report: pb::InspectionReport,
) -> Result<pb::Inspection, Status> {
    let request = pb::SupersedeInspectionRequest {
        id: id.into(),
        report: Some(report),
        reason: "the bench showed 0".into(),
        ..Default::default()
    };
    let mut client = env.client.clone();
    let response = client.supersede_inspection(env.request(request)).await?;
    Ok(response.into_inner())
}

async fn list_referrals(env: &TestEnv, state: State) -> Vec<pb::Anomaly> {
    let request = pb::ListAnomaliesRequest {
        kind: Kind::ItemsReferred.into(),
        state: state.into(),
        ..Default::default()
    };
    let response = env
        .client
        .clone()
        .list_anomalies(env.request(request))
        .await;
    response.unwrap().into_inner().anomalies
}

async fn report_without_a_mandatory_value_needs_review_until_confirmed(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;

    let stored = env
        .submit(report_without_values(&body, "R-1"))
        .await
        .unwrap();
    assert_eq!(stored.verdict(), pb::Verdict::Referred);
    let items = stored.items.iter().filter(|item| item.item == ITEM);
    let items: Vec<_> = items.map(|item| (item.verdict(), item.value)).collect();
    assert_eq!(items, [(pb::ItemVerdict::Refer, None); 2]);

    let referral = list_referrals(&env, State::Open).await.remove(0);
    assert_eq!((&referral.inspection, referral.holds), (&stored.id, false));
    let explanation = &referral.explanation;
    assert!(
        explanation.contains("brake.imbalance axle2: no value"),
        "{explanation}"
    );

    let mut confirmed = report_without_values(&body, "R-2");
    add_conforming_finding(&mut confirmed);
    let confirmed = supersede(&env, &stored.id, confirmed).await.unwrap();
    assert_eq!(confirmed.verdict(), pb::Verdict::Passed);
    assert_eq!(
        confirmed.confirms, "",
        "nothing rests on a report that never passed"
    );

    let mut stated = passing_report(&body, "R-3", VIN);
    set_measurement(&mut stated, ITEM, "axle1", 0.0);
    let stated = env.submit(stated).await.unwrap();
    assert_eq!(stated.verdict(), pb::Verdict::Passed);
    let read = env.get_inspection(&stated.id).await;
    let values: Vec<_> = read
        .report
        .unwrap()
        .measurements
        .into_iter()
        .filter(|entry| entry.item == ITEM)
        .collect();
    assert_eq!(values[0].value, Some(0.0), "a 0 stays a 0");
}

async fn dismissing_the_referral_lets_the_report_pass(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let mut sent = passing_report(&body, "R-1", VIN);
    set_measurement(&mut sent, "emission.idle_co", "", 0.9);
    let stored = env.submit(sent).await.unwrap();
    assert_eq!(stored.verdict(), pb::Verdict::Referred);
    let referral = list_referrals(&env, State::Open).await.remove(0);

    let reads = async || {
        let read = env.get_inspection(&stored.id).await;
        (read.verdict(), read.under_review)
    };
    for (standing, expected) in [
        (State::Dismissed, (pb::Verdict::PassedWithWarnings, false)),
        (State::Open, (pb::Verdict::Referred, false)),
        (State::Confirmed, (pb::Verdict::Referred, true)),
        (State::Dismissed, (pb::Verdict::PassedWithWarnings, false)),
    ] {
        let review = review_anomaly(&env, &referral.id, standing, "")
            .await
            .unwrap();
        assert_eq!(review.reviews.last().unwrap().reviewer, "tester");
        assert_eq!(reads().await, expected, "{standing:?}");
    }

    let passed = pb::ListInspectionsRequest {
        verdict: pb::Verdict::PassedWithWarnings.into(),
        ..Default::default()
    };
    let mut client = env.client.clone();
    let passed = client.list_inspections(env.request(passed)).await.unwrap();
    assert_eq!(passed.into_inner().inspections.len(), 1);
}

/// Removes from a stored document the fields that versions before 2026.12 did not write.
async fn downgrade_document(db: &Database, id: &str) {
    const READ: &str = "select packed from inspections where id = $1";
    const WRITE: &str = "update inspections set document = $1, packed = null where id = $2";

    let id: Uuid = id.parse().unwrap();
    let packed: Vec<u8> = on!(db, |pool| sqlx::query_scalar(READ)
        .bind(id)
        .fetch_one(pool)
        .await)
    .unwrap();
    let parts = Parts::unpack(&packed).unwrap();
    let [mut document, mut details]: [Value; 2] =
        [0, 1].map(|part| parts.read(part).unwrap().unwrap());

    document["assessment"]["items"] = details["items"].take();
    for list in ["measurements", "findings"] {
        document["report"][list] = details[list].take();
    }

    let report = &mut document["report"];
    let vehicle = report["vehicle"].as_object_mut().unwrap();
    assert_eq!(vehicle.remove("odometer_shows_zero"), Some(true.into()));
    let marked = report["measurements"]
        .as_array_mut()
        .unwrap()
        .iter_mut()
        .filter_map(|entry| entry.as_object_mut().unwrap().remove("is_zero"));
    assert_eq!(marked.count(), 1);

    on!(db, |pool| sqlx::query(WRITE)
        .bind(Json(&document))
        .bind(id)
        .execute(pool)
        .await
        .map(drop))
    .unwrap();
}

/// Starts another process of this version on the same tables.
async fn restart(env: TestEnv) -> TestEnv {
    let db = env.db.clone();
    drop(env);
    TestEnv::start(db).await
}

/// Waits until an inspection body is asked to confirm a report.
async fn wait_for_confirmation_request(env: &TestEnv) {
    let mut client = env.client.clone();
    let watch = pb::WatchInspectionsRequest::default();
    let events = client.watch_inspections(env.request(watch)).await;
    let mut events = events.unwrap().into_inner();
    let requested =
        async { while events.next().await.unwrap().unwrap().kind != "CONFIRMATION_ASKED" {} };
    tokio::time::timeout(Duration::from_mins(1), requested)
        .await
        .unwrap();
}

async fn background_scan_flags_an_old_report_whose_zeros_may_be_missing_values(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let mut sent = passing_report(&body, "R-1", VIN);
    set_measurement(&mut sent, ITEM, "axle1", 0.0);
    sent.vehicle.as_mut().unwrap().odometer = Some(odometer(0));
    let stored = env.submit(sent.clone()).await.unwrap();
    assert_eq!(stored.verdict(), pb::Verdict::Passed);

    downgrade_document(&env.db, &stored.id).await;
    let env = restart(env).await;
    wait_for_confirmation_request(&env).await;

    let read = env.get_inspection(&stored.id).await;
    assert_eq!(
        (read.verdict(), read.confirmation_asked, read.under_review),
        (pb::Verdict::Referred, true, false)
    );
    assert_eq!(read.items, stored.items, "what was judged stays as it was");

    let referral = list_referrals(&env, State::Open).await.remove(0);
    for item in ["brake.imbalance axle1", "vehicle.odometer"] {
        assert!(
            referral.explanation.contains(item),
            "{}",
            referral.explanation
        );
    }
    assert!(
        !referral.explanation.contains("axle2"),
        "{}",
        referral.explanation
    );
    assert_eq!(
        env.event_kinds().await.last().unwrap(),
        "CONFIRMATION_ASKED"
    );

    // A reviewer can decide about the report, or the inspection body can confirm it.
    review_anomaly(&env, &referral.id, State::Dismissed, "")
        .await
        .unwrap();
    let read = env.get_inspection(&stored.id).await;
    let passed = (pb::Verdict::Passed, false);
    assert_eq!((read.verdict(), read.confirmation_asked), passed);

    review_anomaly(&env, &referral.id, State::Open, "")
        .await
        .unwrap();
    sent.report_number = "R-2".into();
    let confirmed = supersede(&env, &stored.id, sent).await.unwrap();
    assert_eq!(
        (confirmed.verdict(), confirmed.confirms),
        (passed.0, stored.id)
    );
}

async fn background_scan_skips_a_report_with_explicit_zeros(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let mut sent = passing_report(&body, "R-1", VIN);
    set_measurement(&mut sent, ITEM, "axle1", 0.0);
    let stated = env.submit(sent).await.unwrap();
    let mut confirmed = report_without_values(&body, "R-2");
    add_conforming_finding(&mut confirmed);
    let confirmed = env.submit(confirmed).await.unwrap();

    // Reports are checked in the order of their arrival, so this one is found after the other two.
    let mut last = passing_report(&body, "R-3", VIN);
    set_measurement(&mut last, ITEM, "axle1", 0.0);
    last.vehicle.as_mut().unwrap().odometer = Some(odometer(0));
    let last = env.submit(last).await.unwrap();

    downgrade_document(&env.db, &last.id).await;
    let env = restart(env).await;
    wait_for_confirmation_request(&env).await;

    let referred = list_referrals(&env, State::Unspecified).await;
    let referred: Vec<_> = referred.iter().map(|entry| &entry.inspection).collect();
    assert_eq!(referred, [&last.id]);
    for stored in [stated, confirmed] {
        assert_eq!(env.get_inspection(&stored.id).await, stored);
    }
}

async fn referral_that_was_stored_under_another_kind_is_listed_by_its_own(db: Database) {
    // Up to version 0.7.0, the column `kind` had a name that the first releases knew.
    const AS_BEFORE: &str = "update anomalies set kind = 'verdict_mismatch', newer_kind = kind";
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    env.submit(report_without_values(&body, "R-1"))
        .await
        .unwrap();
    on!(&env.db, |pool| sqlx::query(AS_BEFORE)
        .execute(pool)
        .await
        .map(drop))
    .unwrap();

    for (kind, count) in [(Kind::VerdictMismatch, 0), (Kind::ItemsReferred, 1)] {
        let request = pb::ListAnomaliesRequest {
            kind: kind.into(),
            ..Default::default()
        };
        let mut client = env.client.clone();
        let response = client.list_anomalies(env.request(request)).await;
        assert_eq!(response.unwrap().into_inner().anomalies.len(), count);
    }
}
