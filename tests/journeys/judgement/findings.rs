//! A finding belongs to the car: no later report, case or tenant removes it.

use serde_json::{Value, json};

use crate::platform::{
    AUTHORITY, EXPORTER, INSPECTOR, OTHER_COMPANY, OWN_OFFICER, Person, Platform, TO_KAZAKHSTAN,
    TO_SAUDI_ARABIA, list_findings, mark_as_not_met, names_rule, refusal_of, sample_car,
    sample_car_with_defect, text,
};

const FLOOD_RULE: &str = "SA-COND-01";
const IDENTITY_RULE: &str = "CN-BAN-5";

async fn dismiss_findings(platform: &Platform, caller: Person, inspection: &Value) -> Value {
    let path = format!(
        "/v1/inspections/{}:dismissFindings",
        text(&inspection["id"])
    );
    let request = json!({ "reason": "our own expert found the carpets dry" });
    platform.try_post(caller, &path, request).await
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn pass_of_an_invited_body_erases_neither_a_flood_nor_a_false_vin() {
    for (market, item, rule) in [
        (TO_SAUDI_ARABIA, "history.flood", FLOOD_RULE),
        (TO_KAZAKHSTAN, "identity.vin", IDENTITY_RULE),
    ] {
        let platform = Platform::with_car(sample_car_with_defect(market, item)).await;

        let pass = platform.report_of_other_body(OWN_OFFICER, 25).await;
        let pass = platform.submit_report(pass).await;
        let case = platform.submit_again().await;

        assert_eq!(pass["verdict"], "VERDICT_PASSED");
        assert_eq!(case["state"], "CASE_STATE_REFUSED", "{item}");
        assert!(names_rule(&case, rule), "{}", case["decision"]["reasons"]);
        assert_ne!(refusal_of(&platform.permit_as_pair(OWN_OFFICER).await), "");
        platform.stop().await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn flood_outlasts_a_later_pass_until_its_body_takes_it_back() {
    let platform = Platform::with_car(sample_car(TO_SAUDI_ARABIA)).await;
    let flood = platform.report_defect("history.flood").await;
    let pass = platform.submit_report(platform.report_of_day(26)).await;
    platform.wait_for_suspension(text(&pass["id"])).await;

    let with_flood = platform.permit_as_pair(AUTHORITY).await;
    platform.withdraw_report(INSPECTOR, &flood).await;
    platform
        .wait_for_case(|case| !text(&case["suspendedBecause"]).contains(FLOOD_RULE))
        .await;
    let without_flood = platform.permit_alone(OWN_OFFICER).await;

    assert_eq!(refusal_of(&with_flood), "RULE_PROHIBITS");
    assert_eq!(refusal_of(&without_flood), "", "{without_flood}");
    assert_eq!(platform.findings().await, ["FLOOD TAKEN_BACK"]);
    dismiss_findings(&platform, AUTHORITY, &flood).await;
    assert_eq!(platform.findings().await, [""; 0]);
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn only_an_authority_dismisses_the_finding_of_a_body() {
    let platform =
        Platform::with_car(sample_car_with_defect(TO_SAUDI_ARABIA, "history.flood")).await;

    let by_own_officer = dismiss_findings(&platform, OWN_OFFICER, &platform.inspection).await;
    let by_authority = dismiss_findings(&platform, AUTHORITY, &platform.inspection).await;
    let case = platform.submit_again().await;

    assert_eq!(refusal_of(&by_own_officer), "NOT_AN_AUTHORITY");
    assert!(text(&by_authority["findingsDismissedBecause"]).contains("carpets"));
    assert_eq!(platform.findings().await, [""; 0]);
    assert!(!names_rule(&case, FLOOD_RULE));
    // The flood was among the facts of a submission, so an officer confirms that it is gone.
    assert_eq!(case["state"], "CASE_STATE_NEEDS_INFORMATION");
    assert!(names_rule(&case, "CORRECTION-UNCONFIRMED"));
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn flood_follows_the_car_into_another_tenant_and_asks_an_authority() {
    let platform =
        Platform::with_car(sample_car_with_defect(TO_SAUDI_ARABIA, "history.flood")).await;
    let exporter = Person {
        tenant: "second",
        ..EXPORTER
    };
    let own_officer = Person {
        tenant: "second",
        ..OWN_OFFICER
    };

    let id = platform
        .run(exporter.tenant, &sample_car(TO_SAUDI_ARABIA))
        .await;
    let case = platform
        .get(exporter, &format!("/v1/cases/{id}?withFindings=true"))
        .await;
    let permission = json!({ "outcome": "OUTCOME_READY", "reason": "we have looked at the car" });
    let refusal = platform
        .try_post(own_officer, &format!("/v1/cases/{id}:decide"), permission)
        .await;

    assert_eq!(case["state"], "CASE_STATE_NEEDS_INFORMATION");
    assert!(
        names_rule(&case, "HOLD-FLOOD-ELSEWHERE"),
        "{}",
        case["decision"]["reasons"]
    );
    assert_eq!(case["carFindings"][0]["source"], "OTHER_TENANT");
    assert!(!case.to_string().contains(text(&platform.inspection["id"])));
    assert_eq!(refusal_of(&refusal), "AUTHORITY_REQUIRED");
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn repaired_defect_ends_at_its_own_body_and_asks_a_person_after_another() {
    let platform =
        Platform::with_car(sample_car_with_defect(TO_KAZAKHSTAN, "identity.appearance")).await;

    let pass = platform.report_of_other_body(OWN_OFFICER, 25).await;
    platform.submit_report(pass).await;
    let after_other_body = platform.submit_again().await;
    let shown = platform.findings().await;
    platform.submit_report(platform.report_of_day(26)).await;
    let after_own_body = platform.submit_again().await;

    assert_eq!(after_other_body["state"], "CASE_STATE_NEEDS_INFORMATION");
    assert!(names_rule(
        &after_other_body,
        "HOLD-PASSED-BY-OTHER-BODY-IN-REPORTS"
    ));
    assert_eq!(shown, ["PASSED_BY_OTHER_BODY INSPECTION"]);
    assert_eq!(after_own_body["state"], "CASE_STATE_READY");
    assert_eq!(platform.findings().await, [""; 0]);
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn report_that_the_holder_did_not_order_asks_an_authority_and_bans_nothing() {
    let platform = Platform::with_car(sample_car(TO_SAUDI_ARABIA)).await;
    let mut report = platform.report_of_other_body(OWN_OFFICER, 25).await;
    report["client"] = json!(OTHER_COMPANY);
    mark_as_not_met(&mut report, "history.flood");
    mark_as_not_met(&mut report, "identity.appearance");

    platform.submit_report(report).await;
    platform.wait_for_suspension("did not order").await;
    let by_own_officer = platform.permit_alone(OWN_OFFICER).await;
    let by_authority = platform.permit_alone(AUTHORITY).await;

    assert_eq!(refusal_of(&by_own_officer), "AUTHORITY_REQUIRED");
    assert_eq!(refusal_of(&by_authority), "", "{by_authority}");
    assert_eq!(refusal_of(&platform.reserve().await), "");
    assert_eq!(
        platform.findings().await,
        [
            "FLOOD UNORDERED_REPORT",
            "FAILED_INSPECTION UNORDERED_REPORT"
        ]
    );
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn failure_in_an_unordered_report_holds_in_every_tenant_until_its_body_passes_the_car() {
    let platform = Platform::with_car(sample_car(TO_KAZAKHSTAN)).await;
    let stranger = Person {
        tenant: "second",
        ..OWN_OFFICER
    };
    let request = json!({ "vins": [platform.car["vehicle"]["vin"]] });
    let mut failure = platform.report_of_day(25);
    failure["client"] = json!(OTHER_COMPANY);
    mark_as_not_met(&mut failure, "identity.appearance");

    platform.submit_report(failure).await;
    let elsewhere = platform
        .post(stranger, "/v1/inspections:batchFind", request)
        .await;
    platform.submit_report(platform.report_of_day(26)).await;

    assert_eq!(
        list_findings(&elsewhere["results"][0]),
        ["FAILED_INSPECTION OTHER_TENANT"]
    );
    assert_eq!(platform.findings().await, [""; 0]);
    platform.stop().await;
}
