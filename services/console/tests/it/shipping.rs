//! From the licence batch to the deregistration: many cars at once, failures beside each car, and the buyer's page.

use http::Request;
use serde_json::{Value, json};
use tongguan_console::Config;

use crate::{BrowserResponse, SCRIPT_INJECTION, TestEnv, test_env};

fn certified_car(case_id: &str, batch_id: &str, certificate_state: &str) -> Value {
    json!({
        "caseId": case_id, "vin": format!("VIN-{case_id}"), "model": SCRIPT_INJECTION, "destination": "KZ", "contractId": "t-1",
        "batchId": batch_id, "licenceNumber": format!("L-{batch_id}"), "certificateId": format!("k-{case_id}"),
        "stage": "STAGE_LICENSED", "caseState": "CASE_STATE_CERTIFIED", "certificateState": certificate_state,
    })
}

fn refusal(reason: &str) -> (u16, Value) {
    let details = json!([{ "reason": reason }]);
    (400, json!({ "message": "refused", "details": details }))
}

fn gateway_response(call: &str) -> (u16, Value) {
    let batch = |id: &str| json!({ "batchId": id, "state": "STATE_OPEN", "destination": "KZ", "declaredQuantity": 2 });

    let response = match call.split(['?', ' ']).nth(1).unwrap() {
        "/v1/company" => json!({ "reportsOwnSteps": true }),
        "/v1/cars" if call.contains("caseState=") => json!({}),
        "/v1/cars" => json!({ "cars": [
            certified_car("c-1", "b-1", "STATE_LIVE"),
            certified_car("c-2", "b-2", "STATE_LIVE"),
            certified_car("c-3", "b-2", "STATE_SUSPENDED"),
        ] }),
        "/v1/cars:batchReportExits" => {
            let problem = json!({ "reason": "ERROR_REASON_CERTIFICATE_RESERVED", "message": "held by another office" });
            json!({ "results": [{ "caseId": "c-2", "problem": problem }] })
        }
        "/v1/licenceBatches/b-1" | "/v1/licenceBatches/b-1:reportLicence" => batch("b-1"),
        "/v1/licenceBatches/b-2" => batch("b-2"),
        "/v1/licenceBatches/b-2:reportLicence" => return refusal("LICENCE_RULE"),
        "/v1/licenceBatches/b-1/papers" => return (503, json!({})),
        "/v1/certificates/k-c-3" => {
            let record = json!({ "vehicle": { "vin": "VIN-c-3" }, "destination": "KZ" });
            json!({
                "caseId": "c-3", "state": "STATE_SUSPENDED", "qrText": "TG1:TEXT", "recordJson": record.to_string(),
                "issueTime": "2026-03-01T20:30:00Z",
            })
        }
        _ => return (404, json!({})),
    };
    (200, response)
}

async fn post_in_chinese(env: &TestEnv, path: &str, form: &str) -> BrowserResponse {
    let request = Request::post(path)
        .header("cookie", env.signed_in().await)
        .header("accept-language", "zh");
    env.send(request, form).await
}

fn count_calls(env: &TestEnv, call_end: &str) -> usize {
    let calls = env.calls.lock().unwrap();
    calls
        .iter()
        .filter(|(call, ..)| call.ends_with(call_end))
        .count()
}

#[tokio::test]
async fn suspended_certificate_is_not_green_in_the_list_or_on_its_page() {
    let env = test_env(Config::default(), gateway_response);

    let list = env.open_in("zh", "/console/certificates").await;
    let page = env.open_in("zh", "/console/certificates/k-c-3").await;

    assert_eq!(list.text.matches("tag done").count(), 2, "{}", list.text);
    list.assert_shows(&["tag blocked\">已暂停", "哈萨克斯坦"]);
    assert!(!list.text.contains("<script>alert"));
    page.assert_shows(&["tag blocked\">已暂停", "qr-code void", "VIN-c-3"]);
    assert!(!page.text.contains("/console/exits"));
}

#[tokio::test]
async fn time_is_shown_in_the_readers_zone_and_else_in_that_of_china() {
    let env = test_env(Config::default(), gateway_response);
    let session = env.signed_in().await;

    for (zone, expected) in [
        ("330", "2 March 2026, 02:00 UTC+5:30"),
        ("-300", "1 March 2026, 15:30 UTC−5"),
        ("9999", "2 March 2026, 04:30 Beijing time"),
    ] {
        let request = Request::get("/console/certificates/k-c-3")
            .header("cookie", format!("{session}; tongguan_zone={zone}"));

        env.send(request, "").await.assert_shows(&[expected]);
    }
}

#[tokio::test]
async fn refused_licence_number_stays_in_the_form_while_the_valid_one_is_saved() {
    let env = test_env(Config::default(), gateway_response);
    let form = "batch=b-1&batch=b-2&number%3Ab-1=26-65-000001&number%3Ab-2=26-65-000002&issuer=Office&issued=2026-03-02";

    let page = post_in_chinese(&env, "/console/licences", form).await;

    assert_eq!(page.status, 400);
    assert_eq!(
        env.last_body("b-1:reportLicence")["licenceNumber"],
        "26-65-000001"
    );
    page.assert_shows(&[
        "已录入 1 份许可证",
        "value=\"26-65-000002\"",
        "该许可证无法录入",
    ]);
    assert!(!page.text.contains("number:b-1"));
}

#[tokio::test]
async fn exit_is_reported_only_for_licences_with_a_declaration() {
    let env = test_env(Config::default(), gateway_response);
    let form = "case=c-1&case=c-2&case=c-3&declaration%3Ab-2=940420260000000001&date=2026-03-02";

    let page = post_in_chinese(&env, "/console/exits/report", form).await;

    assert_eq!(count_calls(&env, ":batchReportExits"), 1);
    let sent = env.last_body(":batchReportExits");
    assert_eq!(sent["caseIds"], json!(["c-2"]));
    assert_eq!(sent["declarationNumber"], "940420260000000001");
    page.assert_shows(&[
        "VIN-c-2",
        "该证书已被其他运输",
        "value=\"940420260000000001\"",
    ]);
    assert!(!page.text.contains("held by another office"));
}

#[tokio::test]
async fn exit_in_the_future_is_refused_at_its_field() {
    let env = test_env(Config::default(), gateway_response);
    let form = "case=c-1&declaration%3Ab-1=940420260000000001&date=2026-03-03";

    let page = post_in_chinese(&env, "/console/exits/report", form).await;

    assert_eq!(count_calls(&env, ":batchReportExits"), 0);
    page.assert_shows(&["不能晚于今天", "value=\"2026-03-03\""]);
}

#[tokio::test]
async fn batch_page_opens_even_if_its_documents_cannot_be_loaded() {
    let env = test_env(Config::default(), gateway_response);

    let page = env.open("/console/batches/b-1").await;

    page.assert_shows(&[
        "The papers cannot be read now",
        "/console/licences?batch=b-1",
    ]);
}

#[tokio::test]
async fn outdated_printed_document_names_the_value_that_changed() {
    let env = test_env(Config::default(), |call| {
        if !call.starts_with("GET /v1/papers?") {
            return (200, json!({}));
        }
        let change =
            json!({ "label": { "en": "Buyer" }, "printed": "Old Ltd", "current": "New Ltd" });
        let print = json!({ "printNumber": "AB12", "outdated": true, "scanSha256": "ab", "changes": [change] });
        let paper =
            json!({ "kind": "customs-declaration", "state": "STATE_READY", "prints": [print] });
        (200, json!({ "papers": [paper] }))
    });

    let page = env.open("/console/papers?case=c-1").await;

    page.assert_shows(&[
        "tag blocked\">outdated",
        "Buyer: printed as “Old Ltd”, now “New Ltd”",
    ]);
}

#[tokio::test]
async fn buyer_reads_the_page_in_the_language_of_the_link_without_a_token() {
    let env = test_env(Config::default(), |_| {
        let view = json!({ "language": "ru", "model": SCRIPT_INJECTION, "destination": "KZ", "stage": "STAGE_INSPECTION" });
        (200, view)
    });
    let request = Request::get("/console/buyer/secret")
        .header("cookie", env.signed_in().await)
        .header("accept-language", "zh");

    let page = env.send(request, "").await;

    page.assert_shows(&["<html lang=\"ru\"", "Казахстан", "ждёт осмотра"]);
    assert!(!page.text.contains("<script>alert"));
    let calls = env.calls.lock().unwrap();
    let (_, bearer, body) = calls.last().unwrap();
    assert_eq!(bearer, "");
    assert_eq!(body["secret"], "secret");
}

#[tokio::test]
async fn outage_does_not_tell_the_buyer_that_the_link_has_ended() {
    let away = test_env(Config::default(), |_| (503, json!({})));
    let ended = test_env(Config::default(), |_| refusal("BUYER_LINK_INVALID"));

    let during_outage = away.send(Request::get("/console/buyer/s"), "").await;
    let after_end = ended.send(Request::get("/console/buyer/s"), "").await;

    assert_eq!(during_outage.status, 502);
    during_outage.assert_shows(&["Try again"]);
    assert_eq!(after_end.status, 404);
    after_end.assert_shows(&["expired or was withdrawn"]);
}

#[tokio::test]
async fn unknown_police_status_is_shown_as_a_task_not_as_a_ban_or_an_input() {
    let env = test_env(Config::default(), |_| {
        let reason = json!({ "ruleId": "CN-BAN-4", "weight": "WEIGHT_ASKS", "result": "UNKNOWN", "textZh": "禁止：通过盗窃取得。" });
        let facts = json!([
            { "name": "registry.status", "ruleIds": ["CN-BAN-4"] },
            { "name": "exporter.credit_state" },
        ]);
        let decision = json!({ "reasons": [reason], "missingFacts": facts });
        let next = json!([{ "rpc": "BatchSubmitCars" }]);
        let task =
            json!({ "state": "TASK_STATE_TO_DO", "action": "TASK_ACTION_RECORD_POLICE_STATUS" });
        (
            200,
            json!({ "decision": decision, "next": next, "nextStep": task }),
        )
    });

    let page = env.open_in("zh", "/console/cars/c-1").await;

    page.assert_shows(&["录入机动车状态", "<option value=\"clean\">"]);
    assert!(!page.text.contains("禁止：通过盗窃"));
    assert!(!page.text.contains("fact:registry.status"));
}

#[tokio::test]
async fn car_is_deregistered_with_its_own_document_or_else_the_common_one() {
    let env = test_env(Config::default(), |call| {
        let car =
            |id: &str| json!({ "caseId": id, "vin": format!("VIN{id}"), "stage": "STAGE_EXITED" });
        if call.starts_with("GET /v1/cars?") {
            return (200, json!({ "cars": [car("1"), car("2")] }));
        }
        (200, json!({}))
    });
    let path = "/console/deregistrations/report";
    let form = "case=1&case=2&date=2026-03-01&document:1=ZX-0001";

    let incomplete = post_in_chinese(&env, path, form).await;
    post_in_chinese(&env, path, &format!("{form}&document=ZX-0000")).await;

    assert_eq!(incomplete.status, 400);
    assert_eq!(count_calls(&env, ":batchReportDeregistrations"), 2);
    assert_eq!(env.last_body("VIN1:deregister")["document"], "ZX-0001");
    assert_eq!(env.last_body("VIN2:deregister")["document"], "ZX-0000");
}
