//! The steps after a decision judge the car as a submission would.

use serde_json::json;

use crate::pdf_text::contains_text;
use crate::platform::{
    AUTHORITY, EXPORTER, INSPECTOR, OWN_OFFICER, Platform, TO_KAZAKHSTAN, TO_SAUDI_ARABIA,
    refusal_of, sample_car, text, today,
};

const FLOOD_RULE: &str = "SA-COND-01";

fn declaration_path(platform: &Platform) -> String {
    format!(
        "/v1/papers/conformity-declaration?caseIds={}",
        platform.case_id
    )
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn flooded_car_is_neither_reinstated_nor_declared_conforming() {
    let platform = Platform::with_car(sample_car(TO_SAUDI_ARABIA)).await;
    let declaration = platform.read_pdf(&declaration_path(&platform)).await;
    assert!(contains_text(&declaration, "ZATCA import conditions"));

    platform.report_defect("history.flood").await;
    platform.wait_for_suspension(FLOOD_RULE).await;

    for refusal in [
        platform.permit_alone(OWN_OFFICER).await,
        platform.permit_as_pair(AUTHORITY).await,
    ] {
        assert_eq!(refusal_of(&refusal), "RULE_PROHIBITS");
        assert!(
            text(&refusal["message"]).contains("open a new case"),
            "{refusal}"
        );
    }
    let refusal = platform.get(EXPORTER, &declaration_path(&platform)).await;
    assert_eq!(refusal_of(&refusal), "PAPER_NOT_OFFERED");
    assert!(text(&refusal["message"]).contains(FLOOD_RULE), "{refusal}");
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn flood_after_an_open_decision_stops_the_officers_and_the_withdrawn_cases_declaration() {
    let mut car = sample_car(TO_SAUDI_ARABIA);
    car["documents"].as_array_mut().unwrap().remove(0);
    let platform = Platform::with_car(car).await;

    platform.report_defect("history.flood").await;
    let permission = platform.permit_as_pair(AUTHORITY).await;
    let withdrawal = json!({ "reason": "the buyer has cancelled" });
    platform
        .post(EXPORTER, &platform.case_path(":withdraw"), withdrawal)
        .await;
    let declaration = platform.get(EXPORTER, &declaration_path(&platform)).await;

    assert_eq!(refusal_of(&permission), "ILLEGAL_TRANSITION");
    assert!(
        text(&permission["message"]).contains(FLOOD_RULE),
        "{permission}"
    );
    assert_eq!(refusal_of(&declaration), "PAPER_NOT_OFFERED");
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn question_needs_the_same_officers_after_the_certificate_as_before() {
    let platform = Platform::with_car(sample_car(TO_KAZAKHSTAN)).await;

    // A newer pass is a question for any officer.
    platform.advance_days(1);
    let mut report = platform.report_of_day(25);
    report["date"] = json!({ "year": 2026, "month": 3, "day": 3 });
    let newer = platform.submit_report(report).await;
    platform.wait_for_suspension("was replaced").await;
    let reinstated = platform.permit_alone(OWN_OFFICER).await;
    assert_eq!(refusal_of(&reinstated), "", "{reinstated}");

    // That answer does not cover a car without any inspection.
    for inspection in [&platform.inspection, &newer] {
        platform.withdraw_report(INSPECTOR, inspection).await;
    }
    platform.wait_for_suspension("INSPECTION-NONE").await;
    assert_eq!(
        refusal_of(&platform.permit_alone(OWN_OFFICER).await),
        "RULE_PROHIBITS"
    );
    assert_eq!(
        refusal_of(&platform.permit_as_pair(OWN_OFFICER).await),
        "AUTHORITY_REQUIRED"
    );
    assert_eq!(refusal_of(&platform.permit_as_pair(AUTHORITY).await), "");
    assert_eq!(refusal_of(&platform.reserve().await), "");
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn declaration_is_printed_again_after_export_and_deregistration() {
    let platform = Platform::with_car(sample_car(TO_KAZAKHSTAN)).await;

    platform.export().await;
    let deregistration = json!({ "date": today(), "reason": "EXPORTED", "document": "ZX-000001" });
    platform
        .post(
            EXPORTER,
            &platform.vehicle_path(":deregister"),
            deregistration,
        )
        .await;
    platform
        .wait_for_case(|case| case["state"] == "CASE_STATE_DEREGISTERED")
        .await;

    let declaration = platform.read_pdf(&declaration_path(&platform)).await;
    assert!(contains_text(&declaration, "TR CU 018/2011"));
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn own_officer_cannot_amend_what_the_licence_names() {
    // No document states brand or model, so nothing contradicts the change.
    let mut car = sample_car(TO_KAZAKHSTAN);
    for document in car["documents"].as_array_mut().unwrap() {
        document["statements"]["brand"] = json!("");
        document["statements"]["model"] = json!("");
    }
    let platform = Platform::with_car(car).await;
    platform.change_vehicle("brand", json!("奥迪牌")).await;
    platform.change_vehicle("model", json!("FV7201")).await;

    let path = platform.certificate_path(":amend").await;
    let amend_as =
        |officer| platform.try_post(officer, &path, json!({ "reason": "a typing error" }));
    let by_own_officer = amend_as(OWN_OFFICER).await;
    let by_authority = amend_as(AUTHORITY).await;

    assert_eq!(
        refusal_of(&by_own_officer),
        "AUTHORITY_REQUIRED",
        "{by_own_officer}"
    );
    assert!(text(&by_own_officer["message"]).contains("brand, model"));
    assert!(text(&by_authority["recordJson"]).contains("FV7201"));
    assert!(
        platform.case().await["corrections"]
            .to_string()
            .contains("SVW7147DRD")
    );
    platform.stop().await;
}
