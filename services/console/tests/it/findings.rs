//! Findings about a car on the console's pages.

use serde_json::{Value, json};
use tongguan_console::Config;

use crate::test_env;

fn flooded_car(call: &str) -> (u16, Value) {
    let findings = json!([{ "kind": "FLOOD", "source": "INSPECTION", "date": { "year": 2026, "month": 2, "day": 10 } }]);

    let answer = match call.split(['?', ' ']).nth(1).unwrap() {
        "/v1/cars/1" => json!({ "caseId": "1", "carFindings": findings }),
        "/v1/inspections/1" => json!({
            "id": "1", "verdict": "VERDICT_PASSED_WITH_WARNINGS", "carFindings": findings,
            "report": { "findings": [{ "item": "history.flood", "result": "RESULT_NONCONFORMING" }] },
            "items": [
                { "item": "history.flood", "verdict": "ITEM_VERDICT_WARN" },
                { "item": "history.fire", "verdict": "ITEM_VERDICT_WARN", "reason": "not reported", "unanswered": true },
            ],
        }),
        _ => json!({}),
    };
    (200, answer)
}

#[tokio::test]
async fn pages_of_car_and_report_state_a_flood() {
    let env = test_env(Config::default(), flooded_car);

    for path in ["/console/cars/1", "/console/yard/inspections/1"] {
        env.open(path)
            .await
            .assert_shows(&["Flood damage: found by an inspection body"]);
    }
}

#[tokio::test]
async fn report_tells_an_unmet_item_from_one_without_an_answer() {
    let env = test_env(Config::default(), flooded_car);

    let page = env.open("/console/yard/inspections/1").await;

    page.assert_shows(&["Signs of flooding", "Not checked: history.fire"]);
}
