//! Other inspections of a vehicle that are stored or withdrawn while a retest is judged.

use tongguan_api::common::v1 as common;
use tongguan_api::inspection::v1 as pb;
use tongguan_storage::Database;
use tongguan_testkit::on_every_database;
use tonic::Code;

use crate::forms::{
    brake_retest, register_retesting_station, submit_weak_brakes, withdrawal_request,
};
use crate::test_env::{TestEnv, VIN, assert_refused, date, passing_report, set_measurement};

on_every_database! { tongguan_inspection::migrations();
    retest_is_refused_if_the_first_test_is_withdrawn_before_the_commit,
    retest_is_refused_if_the_car_fails_again_before_the_commit,
    retest_is_refused_if_the_car_fails_again_earlier_in_the_same_batch,
    report_without_figures_does_not_end_a_failure_of_the_same_batch,
    report_without_figures_does_not_end_a_withdrawn_failure,
    failure_that_arrives_late_puts_a_pass_without_figures_under_review,
}

async fn retest_is_refused_if_the_first_test_is_withdrawn_before_the_commit(db: Database) {
    let env = TestEnv::start(db).await;
    let body = register_retesting_station(&env, 10).await;
    let withdraw_meanwhile = |id: &str| {
        let mut client = env.client.clone();
        let request = env.request(withdrawal_request(id));
        env.fake_registry.run_during_next_call(async move {
            client.withdraw_inspection(request).await.unwrap();
        });
    };

    let first = submit_weak_brakes(&env, &body).await;
    withdraw_meanwhile(&first.id);
    let alone = env.submit(brake_retest(&body, "R-2", &first.id, 12, 70.0));
    let fields = assert_refused(alone.await, Code::InvalidArgument, "REPORT_INCOMPLETE");
    assert!(fields.contains(&"report.reinspection_of".to_owned()));

    let mut weak = passing_report(&body, "R-3", VIN);
    weak.date = Some(date(2026, 2, 11));
    set_measurement(&mut weak, "brake.axle_ratio", "axle1", 50.0);
    let first = env.submit(weak).await.unwrap();
    withdraw_meanwhile(&first.id);
    let retest = pb::SubmitInspectionRequest {
        request_id: "again".into(),
        report: Some(brake_retest(&body, "R-4", &first.id, 12, 70.0)),
        ..Default::default()
    };
    let batch = pb::BatchSubmitInspectionsRequest {
        inspections: vec![retest],
    };

    // The refusal is not remembered, so the same request is judged again.
    for _ in 0..2 {
        let mut client = env.client.clone();
        let response = client.batch_submit_inspections(env.request(batch.clone()));
        let result = response.await.unwrap().into_inner().results.remove(0);
        let reason = result.problem.map(|problem| problem.reason());
        assert_eq!(reason, Some(common::ErrorReason::ReportIncomplete));
    }
    assert_eq!(env.count_inspections().await, 2);
}

/// Returns the request to submit a report of 11 February 2026 in which only a tyre fails.
fn worn_tyre(body: &pb::InspectionBody, number: &str) -> pb::SubmitInspectionRequest {
    let mut worn = passing_report(body, number, VIN);
    worn.date = Some(date(2026, 2, 11));
    set_measurement(&mut worn, "tyre.tread", "axle1.left", 1.0);
    pb::SubmitInspectionRequest {
        report: Some(worn),
        ..Default::default()
    }
}

async fn retest_is_refused_if_the_car_fails_again_before_the_commit(db: Database) {
    let env = TestEnv::start(db).await;
    let body = register_retesting_station(&env, 10).await;
    let first = submit_weak_brakes(&env, &body).await;
    let mut client = env.client.clone();
    let worn = env.request(worn_tyre(&body, "R-2"));
    env.fake_registry.run_during_next_call(async move {
        client.submit_inspection(worn).await.unwrap();
    });

    let again = env.submit(brake_retest(&body, "R-3", &first.id, 12, 70.0));
    let fields = assert_refused(again.await, Code::InvalidArgument, "REPORT_INCOMPLETE");
    assert!(fields.contains(&"report.reinspection_of".to_owned()));
    assert_eq!(env.count_inspections().await, 2);
}

async fn retest_is_refused_if_the_car_fails_again_earlier_in_the_same_batch(db: Database) {
    let env = TestEnv::start(db).await;
    let body = register_retesting_station(&env, 10).await;
    let first = submit_weak_brakes(&env, &body).await;
    let again = pb::SubmitInspectionRequest {
        report: Some(brake_retest(&body, "R-3", &first.id, 12, 70.0)),
        ..Default::default()
    };
    let batch = pb::BatchSubmitInspectionsRequest {
        inspections: vec![worn_tyre(&body, "R-2"), again],
    };

    let mut client = env.client.clone();
    let response = client.batch_submit_inspections(env.request(batch)).await;

    let results = response.unwrap().into_inner().results.into_iter();
    let reason = |problem: common::Problem| problem.reason();
    let reasons: Vec<_> = results.map(|result| result.problem.map(reason)).collect();
    assert_eq!(reasons, [None, Some(common::ErrorReason::ReportIncomplete)]);
}

/// Returns the request to submit a report of 12 February 2026 without measurements.
fn without_figures(body: &pb::InspectionBody, number: &str) -> pb::SubmitInspectionRequest {
    let mut report = passing_report(body, number, VIN);
    report.date = Some(date(2026, 2, 12));
    report.measurements.clear();
    report.findings.push(pb::Finding {
        item: "safety.periodic_inspection".into(),
        result: pb::finding::Result::Conforming.into(),
        ..Default::default()
    });
    pb::SubmitInspectionRequest {
        report: Some(report),
        ..Default::default()
    }
}

async fn report_without_figures_does_not_end_a_withdrawn_failure(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let mut client = env.client.clone();
    let worn = client.submit_inspection(env.request(worn_tyre(&body, "R-2")));
    let withdrawal = withdrawal_request(&worn.await.unwrap().into_inner().id);
    client
        .withdraw_inspection(env.request(withdrawal))
        .await
        .unwrap();

    for number in ["R-3", "R-4"] {
        let later = client.submit_inspection(env.request(without_figures(&body, number)));
        assert_eq!(
            later.await.unwrap().into_inner().verdict(),
            pb::Verdict::Referred
        );
    }
}

async fn failure_that_arrives_late_puts_a_pass_without_figures_under_review(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let passed = env
        .submit(without_figures(&body, "R-3").report.unwrap())
        .await
        .unwrap();

    env.submit(worn_tyre(&body, "R-2").report.unwrap())
        .await
        .unwrap();

    let request = env.request(pb::GetInspectionRequest { id: passed.id });
    let after = env.client.clone().get_inspection(request).await.unwrap();
    assert_eq!(
        (passed.under_review, after.into_inner().under_review),
        (false, true)
    );
}

async fn report_without_figures_does_not_end_a_failure_of_the_same_batch(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let later = without_figures(&body, "R-3");
    let batch = pb::BatchSubmitInspectionsRequest {
        inspections: vec![worn_tyre(&body, "R-2"), later],
    };

    let mut client = env.client.clone();
    let response = client.batch_submit_inspections(env.request(batch)).await;

    let results = response.unwrap().into_inner().results.into_iter();
    let verdicts: Vec<_> = results
        .map(|result| result.inspection.unwrap().verdict())
        .collect();
    assert_eq!(verdicts, [pb::Verdict::Failed, pb::Verdict::Referred]);
}
