//! Cases are sorted by deadline over all pages of the API.

use serde_json::{Value, json};
use tongguan_console::Config;

use crate::test_env;

/// Returns 250 cases on two pages of the API; the case with the first deadline is last.
fn gateway_response(call: &str) -> (u16, Value) {
    let case = |number: u32| {
        let day = json!({ "year": 2026 + (250 - number) / 28, "month": 5, "day": 1 + (250 - number) % 28 });
        json!({ "caseId": format!("c-{number}"), "vin": format!("VIN{number}"), "state": "CASE_STATE_READY", "decision": { "shipBy": day } })
    };
    if !call.starts_with("GET /v1/cases?") {
        return (404, json!({}));
    }
    let (cases, next) = if call.contains("pageToken=next") {
        (200..=250, "")
    } else {
        (1..=199, "next")
    };
    let cases: Vec<Value> = cases.map(case).collect();
    (200, json!({ "cases": cases, "nextPageToken": next }))
}

#[tokio::test]
async fn cases_are_sorted_by_deadline_across_api_pages() {
    let env = test_env(Config::default(), gateway_response);
    let vins = |page: &str| -> Vec<String> {
        let cells = page.split("class=\"code\" href=\"/console/cars/").skip(1);
        let vin = |cell: &str| Some(cell.split_once('>')?.1.split_once('<')?.0.to_owned());
        cells.filter_map(vin).collect()
    };
    let first = env.open("/console/cases").await.text;
    let shown = vins(&first);
    assert_eq!((shown.len(), shown[0].as_str()), (100, "VIN250"));
    assert!(first.contains("1–100 / 250"), "{first}");
    let last = env.open("/console/cases?page=2").await.text;
    let shown = vins(&last);
    assert_eq!((shown.len(), shown[49].as_str()), (50, "VIN1"));
}

#[tokio::test]
async fn part_of_a_vin_finds_its_cases() {
    let env = test_env(Config::default(), gateway_response);
    let page = env.open("/console/cases?vin=n-25").await.text;
    assert!(page.contains("1–2 / 2"), "{page}");
    let calls = env.calls.lock().unwrap();
    let whole = calls.iter().any(|(call, ..)| call.contains("vin="));
    assert!(!whole, "the API refuses a part of a VIN");
}

#[tokio::test]
async fn reasons_of_the_service_are_shown_in_russian_and_chinese() {
    let env = test_env(Config::default(), |_| {
        let reasons = json!([
            { "ruleId": "HOLD-SEIZED-BY-AUTHORITY", "weight": "WEIGHT_REFUSES", "textEn": "seized", "textZh": "通过OverrideDecision解除" },
            { "ruleId": "CHECK-SEATS-OF-CAR", "weight": "WEIGHT_ASKS", "textEn": "12 seats", "textZh": "座位数为12" },
            { "ruleId": "CHECK-OF-A-LATER-VERSION", "weight": "WEIGHT_ASKS", "textEn": "unusual" },
        ]);
        (200, json!({ "decision": { "reasons": reasons } }))
    });

    let russian = env.open_in("ru", "/console/cars/c-1").await;
    let chinese = env.open_in("zh", "/console/cars/c-1").await;

    russian.assert_shows(&[
        "Запись ведомства: машина арестована",
        "Число мест не подходит",
        "должен проверить человек",
    ]);
    chinese.assert_shows(&["主管机关记录：该车已被查封", "座位数为12"]);
    assert!(!chinese.text.contains("OverrideDecision"));
}

#[tokio::test]
async fn licensed_car_is_not_reloaded_while_it_waits_for_an_unavailable_service() {
    let env = test_env(Config::default(), |call| {
        let parked = call
            .ends_with("/cases/c-2")
            .then(|| json!({ "message": "away" }));
        (
            200,
            json!({ "caseState": "CASE_STATE_LICENSED", "parkedBecause": parked }),
        )
    });

    assert!(
        env.open("/console/cars/c-1")
            .await
            .text
            .contains("data-again")
    );
    assert!(
        !env.open("/console/cars/c-2")
            .await
            .text
            .contains("data-again")
    );
}

#[tokio::test]
async fn value_changed_after_a_submission_is_named_with_both_values() {
    let env = test_env(Config::default(), |_| {
        let reason = json!({
            "ruleId": "CORRECTION-UNCONFIRMED", "weight": "WEIGHT_ASKS",
            "textEn": "vehicle.engine_cc was changed after a submission.",
            "facts": ["vehicle.engine_cc (before) = 2000", "vehicle.engine_cc = 1500"],
        });
        (200, json!({ "tasks": [{ "reasons": [reason] }] }))
    });

    let page = env.open("/console/cars/c-1").await;

    page.assert_shows(&["2000 → 1500"]);
    assert!(!page.text.contains("engine_cc"), "{}", page.text);
}
