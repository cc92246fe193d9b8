//! The exporter's forms and lists.

use http::Request;
use serde_json::{Value, json};
use tongguan_console::Config;

use crate::{BrowserResponse, SCRIPT_INJECTION, TestEnv, test_env};

/// A car whose police status is unknown, and that lacks the fact `vehicle.doors`.
fn incomplete_car() -> Value {
    let police_status = json!({
        "kind": "TASK_KIND_POLICE_STATUS", "state": "TASK_STATE_TO_DO",
        "action": "TASK_ACTION_RECORD_POLICE_STATUS", "party": "TASK_PARTY_EXPORTER",
    });
    let facts = json!({
        "kind": "TASK_KIND_FACTS", "state": "TASK_STATE_TO_DO",
        "requirements": [{ "code": "vehicle.doors", "blocks": true, "callerCanSupply": true }],
    });

    json!({
        "caseId": "1", "vin": "LFV3A23C0N3100001", "brand": SCRIPT_INJECTION, "destination": "KZ", "commodityCode": "8703234110",
        "caseState": "CASE_STATE_DRAFT", "stage": "STAGE_PREPARATION", "nextStep": police_status, "tasks": [police_status, facts],
    })
}

fn complete_car() -> Value {
    let decision = json!({ "kind": "TASK_KIND_DECISION", "state": "TASK_STATE_TO_DO", "action": "TASK_ACTION_SUBMIT" });

    json!({
        "caseId": "2", "vin": "LFV3A23C2N3100002", "destination": "KZ", "commodityCode": "8703234110",
        "caseState": "CASE_STATE_DRAFT", "stage": "STAGE_PREPARATION", "nextStep": decision, "tasks": [decision],
    })
}

fn answer_call(call: &str) -> (u16, Value) {
    match call.split('?').next().unwrap() {
        "GET /v1/cars" => {
            let counts = json!([{ "stage": "STAGE_PREPARATION", "cars": 2 }]);
            (
                200,
                json!({ "cars": [incomplete_car(), complete_car()], "counts": counts }),
            )
        }
        "GET /v1/cars/1" => (200, incomplete_car()),
        "POST /v1/company:save" => {
            let violation = json!({ "field": "company.code", "description": "is no credit code" });
            (
                400,
                json!({ "details": [{ "reason": "INVALID_FIELDS", "fieldViolations": [violation] }] }),
            )
        }
        call if call.starts_with("POST") => (200, json!({})),
        _ => (404, json!({})),
    }
}

async fn post_form(env: &TestEnv, path: &str, fields: &str) -> BrowserResponse {
    let request = Request::post(path).header("cookie", env.signed_in().await);
    env.send(request, fields).await
}

#[tokio::test]
async fn car_list_and_task_list_show_the_next_step_and_escape_user_text() {
    let env = test_env(Config::default(), answer_call);

    for path in ["/console/cars", "/console/cars/1"] {
        let page = env.open_in("zh", path).await;

        page.assert_shows(&["录入机动车状态", "我方", "/console/cars/details?case=1"]);
        assert!(!page.text.contains(SCRIPT_INJECTION), "{path}");
    }
}

#[tokio::test]
async fn form_shows_all_mistakes_at_once_and_keeps_what_was_typed() {
    let env = test_env(Config::default(), answer_call);
    let fields = "company.name=Silk+Road&company.filing_valid_until=2026-02-30&company.appraisers=five&company.kind=KIND_NEW";

    let page = post_form(&env, "/console/company", fields).await;

    assert_eq!(page.status, 400);
    page.assert_shows(&[
        "value=\"Silk Road\"",
        "Enter a day such as",
        "Enter a whole number",
        "Choose one of the options",
        "Fill in this field",
    ]);
}

#[tokio::test]
async fn refusal_of_the_api_is_shown_at_its_field() {
    let env = test_env(Config::default(), answer_call);
    let fields = "company.name=Silk+Road&company.code=91&company.kind=KIND_TRADING&company.filing_valid_until=2026-11-15\
                  &company.credit_state=CREDIT_STATE_CLEAN&company.appraisers=5";

    let page = post_form(&env, "/console/company", fields).await;

    assert_eq!(page.status, 400);
    page.assert_shows(&[
        "<a href=\"#company.code\">",
        "<small class=\"error\">is no credit code",
    ]);
}

#[tokio::test]
async fn entered_values_go_only_to_the_cars_that_lack_them() {
    let env = test_env(Config::default(), answer_call);

    post_form(
        &env,
        "/console/cars/details",
        "case=1&case=2&police_status:1=A&fact:vehicle.doors:1=4&police_status:2=C&fact:vehicle.doors:2=3",
    )
    .await;

    let updated_cars = &env.last_body("/v1/cars:batchUpdate")["cars"];
    assert_eq!(updated_cars.as_array().unwrap().len(), 1);
    assert_eq!(updated_cars[0]["facts"]["vehicle.doors"], 4.0);

    let calls = env.calls.lock().unwrap();
    let status_calls: Vec<&str> = calls
        .iter()
        .map(|(call, ..)| call.as_str())
        .filter(|call| call.ends_with(":recordStatus"))
        .collect();
    assert_eq!(
        status_calls,
        ["POST /v1/vehicles/LFV3A23C0N3100001:recordStatus"]
    );
}

#[tokio::test]
async fn incomplete_car_is_not_submitted_with_the_others() {
    let env = test_env(Config::default(), answer_call);

    let page = post_form(&env, "/console/cars/submit", "case=1&case=2").await;

    assert_eq!(
        env.last_body("/v1/cars:batchSubmit")["caseIds"],
        json!(["2"])
    );
    page.assert_shows(&["LFV3A23C0N3100001", "First: Enter the police status"]);
}

#[tokio::test]
async fn one_registration_certificate_is_not_attached_to_two_cars() {
    let env = test_env(Config::default(), answer_call);
    let request =
        Request::post("/console/cars/scans/attach").header("cookie", env.signed_in().await);
    let fields = [
        ("case", "1"),
        ("case", "2"),
        ("name", "scan.pdf"),
        ("sha256-0", "ab"),
        ("document-0", "registration-certificate"),
        ("owner-0", "all"),
    ];

    let page = env.send_form(request, &fields, &[]).await;

    assert_eq!(page.status, 400);
    page.assert_shows(&["scan.pdf", "Each car needs its own file"]);
}

async fn open_start_page(env: &TestEnv) -> BrowserResponse {
    let request = Request::get("/console")
        .header("cookie", env.signed_in_with("clerk").await)
        .header("accept-language", "zh");
    env.send(request, "").await
}

fn answer_with_cars(call: &str, count: u32, cars: &[Value]) -> (u16, Value) {
    match call.split('?').next().unwrap() {
        "GET /v1/cars" => (
            200,
            json!({ "cars": cars, "counts": [{ "stage": "STAGE_PREPARATION", "cars": count }] }),
        ),
        _ => (404, json!({})),
    }
}

#[tokio::test]
async fn start_page_of_a_large_yard_loads_its_steps_later_with_the_earliest_deadline_first() {
    let env = test_env(Config::default(), |call| {
        let mut urgent = complete_car();
        urgent["nextStep"]["due"] = json!({ "year": 2026, "month": 4, "day": 1 });
        answer_with_cars(call, 2_000, &[incomplete_car(), urgent])
    });

    open_start_page(&env)
        .await
        .assert_shows(&["href=\"/console/next-steps\" data-load"]);
    let steps = env.open_in("zh", "/console/next-steps").await.text;

    assert!(steps.find("提交核验").unwrap() < steps.find("补充信息").unwrap());
}

#[tokio::test]
async fn outage_does_not_read_as_nothing_to_do() {
    let env = test_env(Config::default(), |call| {
        answer_with_cars(
            call,
            1,
            &[
                json!({ "caseId": "1", "caseState": "CASE_STATE_DRAFT", "unreachable": ["destinations"] }),
            ],
        )
    });

    let start_page = open_start_page(&env).await;

    start_page.assert_shows(&["1 辆车的下一步未能确定"]);
    assert!(!start_page.text.contains("没有待办"));
    assert_eq!(env.open("/console/cars/submit").await.status, 502);
}

#[tokio::test]
async fn returned_application_without_cars_is_shown_for_two_weeks() {
    let env = test_env(Config::default(), |call| {
        let batch = |reason, time| json!({ "state": "STATE_CANCELLED", "returnedBecause": reason, "updateTime": time });
        if call.contains("STATE_CANCELLED") {
            return (
                200,
                json!({ "batches": [batch("recent reason", "2026-02-20T00:00:00Z"), batch("old reason", "2026-02-01T00:00:00Z")] }),
            );
        }
        answer_call(call)
    });

    let page = open_start_page(&env).await;

    assert!(page.text.contains("recent reason") && !page.text.contains("old reason"));
}

#[tokio::test]
async fn only_those_who_may_record_a_licence_or_an_exit_get_its_form() {
    let env = test_env(Config::default(), |call| {
        match call.split('?').next().unwrap() {
            "GET /v1/licenceBatches" => (
                200,
                json!({ "reportsOwnSteps": false, "batches": [{ "batchId": "1", "state": "STATE_SUBMITTED" }] }),
            ),
            _ => answer_call(call),
        }
    });

    assert!(
        !env.open("/console/licences")
            .await
            .text
            .contains("number:1")
    );
    env.open_in("zh", "/console/exits")
        .await
        .assert_shows(&["由海关登记出境"]);
}

#[tokio::test]
async fn refused_decision_on_an_anomaly_comes_back_with_its_reason_and_verdict() {
    let env = test_env(Config::default(), |_| {
        (
            400,
            json!({ "details": [{ "fieldViolations": [{ "field": "reason", "description": "is too short" }] }] }),
        )
    });

    let page = post_form(
        &env,
        "/console/anomalies/1",
        "reason=ok&verdict=STATE_DISMISSED",
    )
    .await;

    page.assert_shows(&[
        "value=\"ok\"",
        "<small class=\"error\">is too short",
        "name=\"verdict\" value=\"STATE_DISMISSED\"",
    ]);
}
