//! The findings about a car, from all its reports in all tenants.

use tongguan_api::inspection::v1 as pb;
use tongguan_storage::Database;
use tongguan_testkit::on_every_database;

use crate::across_tenants::{register_station, submit_in};
use crate::signatures::{Signer, submit_signed};
use crate::test_env::{TestEnv, VIN, passing_report, sample_station};

on_every_database! { tongguan_inspection::migrations();
    finding_reaches_other_tenants_but_no_sandbox,
    failure_that_another_body_passed_is_shown_in_every_tenant,
    signed_finding_of_an_admitted_body_counts_in_every_tenant,
    dismissal_by_an_authority_ends_a_finding_and_tells_the_tenant,
}

fn report_with_flood(body: &pb::InspectionBody) -> pb::InspectionReport {
    let mut report = passing_report(body, "R-FLOOD", VIN);
    report
        .findings
        .retain(|finding| finding.item != "history.flood");
    report.findings.push(pb::Finding {
        item: "history.flood".into(),
        result: pb::finding::Result::Nonconforming.into(),
        // The service uses the same words for an item without an answer.
        note: "not reported".into(),
    });
    report
}

/// The findings about the sample car as a tenant sees them, each as `KIND SOURCE`.
async fn findings_in(env: &TestEnv, tenant: &str) -> Vec<String> {
    let request = pb::BatchFindInspectionsRequest {
        vins: vec![VIN.into()],
    };
    let mut client = env.client.clone();
    let response = client
        .batch_find_inspections(env.request_in(tenant, request))
        .await;

    let findings = response
        .unwrap()
        .into_inner()
        .results
        .remove(0)
        .car_findings;
    findings
        .iter()
        .map(|finding| format!("{} {}", finding.kind, finding.source))
        .collect()
}

async fn finding_reaches_other_tenants_but_no_sandbox(db: Database) {
    let env = TestEnv::start(db).await;
    let own_body = env.register_station().await;
    env.submit(passing_report(&own_body, "R-1", VIN))
        .await
        .unwrap();
    assert_eq!(findings_in(&env, "acme").await, [""; 0]);

    let other_body = register_station(&env, "other").await;
    submit_in(&env, "other", report_with_flood(&other_body))
        .await
        .unwrap();
    submit_in(&env, "other", passing_report(&other_body, "R-2", VIN))
        .await
        .unwrap();

    assert_eq!(findings_in(&env, "other").await, ["FLOOD INSPECTION"]);
    assert_eq!(findings_in(&env, "acme").await, ["FLOOD OTHER_TENANT"]);
    assert_eq!(
        findings_in(&env, "without-report").await,
        ["FLOOD OTHER_TENANT"]
    );
    assert_eq!(findings_in(&env, "sandbox-1").await, [""; 0]);
    assert_eq!(env.event_kinds().await.last().unwrap(), "FINDINGS_CHANGED");
}

async fn signed_finding_of_an_admitted_body_counts_in_every_tenant(db: Database) {
    let env = TestEnv::start(db).await;
    let signer = Signer::new();
    let admission = pb::RegisterBodyRequest {
        body: Some(pb::InspectionBody {
            keys: vec![signer.key("k-1")],
            ..sample_station()
        }),
        tenant: "acme".into(),
        ..Default::default()
    };
    let mut client = env.client.clone();
    let body = client
        .register_body(env.request_of_officer("commerce", admission))
        .await;
    let report = report_with_flood(&body.unwrap().into_inner());

    let dry_run = submit_signed(&env, &report, "", true).await.unwrap();
    let signature = signer.sign("k-1", &dry_run.canonical_report);
    submit_signed(&env, &report, &signature, false)
        .await
        .unwrap();

    assert_eq!(findings_in(&env, "other").await, ["FLOOD INSPECTION"]);
}

async fn dismissal_by_an_authority_ends_a_finding_and_tells_the_tenant(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let inspection = env.submit(report_with_flood(&body)).await.unwrap();
    assert_eq!(
        env.get_inspection(&inspection.id).await.car_findings[0].kind,
        "FLOOD"
    );

    let dismissal = pb::DismissFindingsRequest {
        id: inspection.id.clone(),
        reason: "the photographs show another car".into(),
        ..Default::default()
    };
    let mut client = env.client.clone();
    client
        .dismiss_findings(env.request_of_officer("commerce", dismissal))
        .await
        .unwrap();

    let stored = env.get_inspection(&inspection.id).await;
    assert_eq!(
        stored.findings_dismissed_because,
        "the photographs show another car"
    );
    assert_eq!(stored.car_findings, []);
    assert_eq!(env.event_kinds().await.last().unwrap(), "FINDINGS_CHANGED");
}

async fn failure_that_another_body_passed_is_shown_in_every_tenant(db: Database) {
    let env = TestEnv::start(db).await;
    let strict_body = env.register_station().await;
    let registration = pb::RegisterBodyRequest {
        body: Some(pb::InspectionBody {
            organisation: "91310000MA1K000002".into(),
            ..sample_station()
        }),
        ..Default::default()
    };
    let other_body = env
        .client
        .clone()
        .register_body(env.request(registration))
        .await
        .unwrap()
        .into_inner();
    // No item fails: the body fails the car by its own verdict.
    let mut failure = passing_report(&strict_body, "R-1", VIN);
    failure.set_claimed_verdict(pb::Verdict::Failed);

    env.submit(failure).await.unwrap();
    env.submit(passing_report(&other_body, "R-2", VIN))
        .await
        .unwrap();

    assert_eq!(
        findings_in(&env, "acme").await,
        ["PASSED_BY_OTHER_BODY INSPECTION"]
    );
    assert_eq!(
        findings_in(&env, "other").await,
        ["PASSED_BY_OTHER_BODY OTHER_TENANT"]
    );
}
