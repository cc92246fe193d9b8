//! Cars at the turn of the year: one whose certificate has expired, and one that waits for January.

use http::Request;
use serde_json::{Value, json};
use tongguan_console::Config;

use crate::test_env;

fn expired_car() -> Value {
    let question = json!({ "kind": "TASK_KIND_LICENCE", "state": "TASK_STATE_TO_DO", "action": "TASK_ACTION_SETTLE_EXPIRY" });
    let exit = json!({ "kind": "TASK_KIND_EXIT", "state": "TASK_STATE_TO_DO", "action": "TASK_ACTION_ENTER_EXIT" });

    json!({
        "caseId": "1", "vin": "LFV3A23C0N3100001", "destination": "KZ", "batchId": "b-1", "contractId": "t-1",
        "caseState": "CASE_STATE_EXPIRED", "stage": "STAGE_CLOSED", "nextStep": question, "tasks": [question, exit],
        "certificateState": "STATE_EXPIRED", "certificateLastDay": { "year": 2026, "month": 12, "day": 31 },
    })
}

fn waiting_car() -> Value {
    let step = json!({
        "kind": "TASK_KIND_LICENCE", "state": "TASK_STATE_WAITING", "action": "TASK_ACTION_FORM_BATCH",
        "notBefore": { "year": 2027, "month": 1, "day": 1 },
    });

    json!({
        "caseId": "2", "vin": "LFV3A23C2N3100002", "destination": "KZ", "contractId": "t-1",
        "caseState": "CASE_STATE_READY", "stage": "STAGE_LICENCE_APPLICATION", "nextStep": step, "tasks": [step],
    })
}

fn answer_call(call: &str) -> (u16, Value) {
    let response = match call.split(['?', ' ']).nth(1).unwrap() {
        "/v1/company" => json!({ "reportsOwnSteps": true }),
        "/v1/cars" if call.contains("STAGE_LICENCE_APPLICATION") => {
            json!({ "cars": [waiting_car()] })
        }
        "/v1/cars" => json!({ "cars": [expired_car()] }),
        "/v1/cars/1" => expired_car(),
        "/v1/cars/2" => waiting_car(),
        "/v1/cars:batchRenew" => json!({ "results": [{ "caseId": "3" }] }),
        _ => return (404, json!({})),
    };
    (200, response)
}

#[tokio::test]
async fn expired_car_says_why_it_is_closed_and_offers_both_answers() {
    let env = test_env(Config::default(), answer_call);

    let car = env.open_in("zh", "/console/cars/1").await;
    let question = env.open_in("zh", "/console/cars/expired?case=1").await;
    let exit_form = env.open_in("zh", "/console/exits?case=1").await;

    car.assert_shows(&["已到期", "2026年12月31日", "/console/cars/expired?case=1"]);
    question.assert_shows(&["/console/exits?case=1", "未出境，重新申领"]);
    exit_form.assert_shows(&["2026年12月31日及以前", r#"name="case" value="1""#]);
}

#[tokio::test]
async fn renewal_names_the_expired_case() {
    let env = test_env(Config::default(), answer_call);
    let request = Request::post("/console/cars/expired").header("cookie", env.signed_in().await);

    env.send(request, "case=1").await;

    assert_eq!(env.last_body(":batchRenew"), json!({ "caseIds": ["1"] }));
}

#[tokio::test]
async fn car_that_waits_for_january_is_not_ticked_for_a_batch() {
    let env = test_env(Config::default(), answer_call);

    let car = env.open_in("zh", "/console/cars/2").await;
    let batches = env.open_in("zh", "/console/batches/new").await;

    car.assert_shows(&["等待至2027年1月1日", "修改合同中的启运日期"]);
    batches.assert_shows(&["等待至2027年1月1日", r#"aria-label="LFV3A23C2N3100002">"#]);
}
