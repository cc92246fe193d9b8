//! The inspector's form is kept as a draft, photographs first, and the copy for offline use names no person.

use http::Request;
use serde_json::{Value, json};
use tongguan_console::Config;

use crate::{SCRIPT_INJECTION, test_env};

fn gateway_response(call: &str) -> (u16, Value) {
    let path = call.split(['?', ' ']).nth(1).unwrap_or_default();
    let field = json!({ "item": "tyre.tread", "position": "axle1.left", "kind": "KIND_MEASURED", "textEn": SCRIPT_INJECTION, "unit": "mm" });
    let missing = json!([{ "field": "report.measurements", "reason": "ITEM_MISSING", "arguments": { "item": "tyre.tread", "position": "axle1.left" } }]);
    let report =
        json!({ "vehicle": { "vin": SCRIPT_INJECTION, "category": "VEHICLE_CATEGORY_M1" } });
    let draft = json!({ "id": "d-1", "revision": "4", "report": report, "missing": missing });
    let answer = match path {
        "/v1/inspectionForm" => {
            json!({ "standard": "WM/T 8-2022", "fields": [field], "shots": [{ "shot": "front_left" }] })
        }
        "/v1/inspectionBodies" => json!({ "bodies": [{ "id": "b-1", "name": SCRIPT_INJECTION }] }),
        "/v1/inspectionDrafts/d-1" | "/v1/inspectionDrafts" => draft,
        "/v1/vehicles/LSVTGD014N0000001" => {
            json!({ "details": { "category": "VEHICLE_CATEGORY_N3", "axleCount": 4 } })
        }
        "/v1/evidence" => json!({ "sha256": "ab" }),
        _ => return (404, json!({})),
    };
    (200, answer)
}

#[tokio::test]
async fn form_is_kept_as_a_draft_with_its_photographs() {
    let env = test_env(Config::default(), gateway_response);
    let cookie = env.signed_in().await;
    let request = Request::post("/console/yard/d-1").header("cookie", cookie);
    let fields = [
        ("revision", "4"),
        ("category", "M1"),
        ("body", "b-1"),
        ("tyre.tread@axle1.left", "5,5"),
        ("action", "send"),
    ];
    let photographs = [("photo:front_left", "bytes")];
    let sent = env.send_form(request, &fields, &photographs).await;
    // The form is incomplete, so the draft is saved and shown again, not submitted.
    assert_eq!(
        sent.header("location"),
        "/console/yard/form?category=M1&draft=d-1"
    );
    let calls = env.calls.lock().unwrap();
    let saved = calls
        .iter()
        .find(|(call, ..)| call == "POST /v1/inspectionDrafts");
    let draft = &saved.unwrap().2["draft"];
    assert_eq!(draft["revision"], "5");
    assert_eq!(
        draft["report"]["evidence"],
        json!([{ "sha256": "ab", "shot": "front_left" }])
    );
    assert_eq!(draft["report"]["measurements"][0]["typed"], "5,5");
    assert!(!calls.iter().any(|(call, ..)| call.ends_with(":submit")));
}

#[tokio::test]
async fn draft_links_its_missing_fields_and_escapes_input() {
    let env = test_env(Config::default(), gateway_response);
    let page = env.open("/console/yard/form?category=M1&draft=d-1").await;
    assert_eq!(page.status, 200, "{}", page.text);
    assert!(
        page.text.contains("href=\"#tyre.tread@axle1.left\""),
        "{}",
        page.text
    );
    assert!(!page.text.contains("<script>alert"), "{}", page.text);
    let kept = env.open("/console/yard/form?category=M1&offline=1").await;
    assert!(!kept.text.contains("li.wei"), "a kept page names a person");
}

#[tokio::test]
async fn form_of_a_registered_truck_has_its_number_of_axles() {
    let env = test_env(Config::default(), gateway_response);

    let response = env.open("/console/yard/form?vin=LSVTGD014N0000001").await;

    assert_eq!(
        response.header("location"),
        "/console/yard/form?category=N3&axles=4&vin=LSVTGD014N0000001"
    );
}

fn report_under_review(call: &str) -> (u16, Value) {
    let cloned = json!({ "id": "a-1", "kind": "KIND_CLONED_VALUES", "inspection": "i-1", "state": "STATE_OPEN", "holds": true });
    let repeated = json!({ "id": "a-3", "kind": "KIND_CLONED_VALUES", "inspection": "i-1", "state": "STATE_OPEN", "holds": true });
    let harmless =
        json!({ "id": "a-2", "kind": "KIND_ALL_PASS", "inspection": "i-1", "state": "STATE_OPEN" });

    let answer = match call.split(['?', ' ']).nth(1).unwrap() {
        "/v1/inspections/i-1" => {
            json!({ "id": "i-1", "verdict": "VERDICT_PASSED", "underReview": true })
        }
        "/v1/inspectionAnomalies" => json!({ "anomalies": [repeated, cloned, harmless] }),
        "/v1/inspectionAnomalies/a-3:resolve" => repeated,
        "/v1/inspectionAnomalies/a-1:resolve" => cloned,
        _ => json!({}),
    };
    (200, answer)
}

#[tokio::test]
async fn report_under_review_names_its_reason_and_a_reviewer_decides() {
    const REPORT: &str = "/console/yard/inspections/i-1";
    let env = test_env(Config::default(), report_under_review);
    let reviewer = env.signed_in_with("reviewer").await;
    let open = |path: &str| Request::get(path).header("cookie", &reviewer);

    let for_exporter = env.open(REPORT).await;
    let desk = env.send(open("/console/desk"), "").await;
    let for_reviewer = env.send(open(REPORT), "").await;
    let decision = Request::post("/console/anomalies/a-1").header("cookie", &reviewer);
    let decided = env
        .send(
            decision,
            "verdict=STATE_DISMISSED&reason=same+model&also=a-3",
        )
        .await;

    for_exporter.assert_shows(&["The measured values are the same", "A reviewer decides"]);
    assert!(!for_exporter.text.contains("/console/anomalies/"));
    desk.assert_shows(&[REPORT, "The measured values are the same"]);
    for_reviewer.assert_shows(&["/console/anomalies/a-1", r#"name="also" value="a-3""#]);
    assert!(!for_reviewer.text.contains("/console/anomalies/a-3"));
    assert_eq!(env.last_body("a-3:resolve")["reason"], "same model");
    assert!(!for_reviewer.text.contains("/console/anomalies/a-2"));
    assert_eq!(decided.header("location"), REPORT);
    assert_eq!(env.last_body(":resolve")["verdict"], "STATE_DISMISSED");
}

fn truck_without_axles(call: &str) -> (u16, Value) {
    let answer = match call.split(['?', ' ']).nth(1).unwrap() {
        "/v1/inspectionForm" => {
            json!({ "fields": [{ "item": "vehicle.axles", "kind": "KIND_CHECKED" }] })
        }
        path if path.starts_with("/v1/vehicles/") => {
            json!({ "details": { "category": "VEHICLE_CATEGORY_N3", "powertrain": "POWERTRAIN_ICE" } })
        }
        _ => json!({}),
    };
    (200, answer)
}

#[tokio::test]
async fn form_of_a_heavy_vehicle_asks_for_its_axles_and_its_fuel_first() {
    const FORM: &str = "/console/yard/form?vin=LSVTGD014N0000001";
    let env = test_env(Config::default(), truck_without_axles);

    let unstated = env.open(&format!("{FORM}&category=N3&drive=ICE")).await;
    let chosen = env.open(&format!("{FORM}&axles=3")).await;
    let without_fuel = env.open(chosen.header("location")).await;
    let stated = env
        .open(&format!("{}&fuel=DIESEL", chosen.header("location")))
        .await;

    unstated.assert_shows(&["How many axles", r#"name="category" value="N3""#]);
    assert!(!unstated.text.contains(r#"id="inspection""#));
    without_fuel.assert_shows(&[r#"<select id="fuel""#]);
    stated.assert_shows(&[r#"id="inspection""#, r#"name="axles" value="3""#]);
}
