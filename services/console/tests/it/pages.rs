//! Pages show users' text as text, an outage as an outage, and only what the person may do.

use http::Request;
use serde_json::{Value, json};
use tongguan_console::Config;

use crate::{SCRIPT_INJECTION, test_env};

fn cases(call: &str) -> (u16, Value) {
    let case = json!({
        "caseId": "c-1", "vin": "LSVTGD014N0000001", "destination": "KZ", "state": "CASE_STATE_NEEDS_INFORMATION",
        "exporter": { "name": SCRIPT_INJECTION }, "reference": SCRIPT_INJECTION, "next": [{ "rpc": "BatchSubmitCars" }, { "rpc": "DecideCase" }],
        "trip": { "departure": { "year": 2026, "month": 3, "day": 20 } },
        "decision": {
            "outcome": "OUTCOME_NEEDS_INFORMATION",
            "reasons": [{ "ruleId": "KZ-1", "weight": "WEIGHT_ASKS", "textEn": "Which steering?", "textZh": "转向？", "sourceUrl": "javascript:alert(1)", "instrument": SCRIPT_INJECTION }],
            "missingFacts": [{ "name": "trip.arrival", "textEn": "arrival" }, { "name": "trip.region", "textEn": "region" }],
        },
    });
    match call {
        "GET /v1/cases/c-1" => (200, case),
        call if call.starts_with("GET /v1/cases?") => (200, json!({ "cases": [case] })),
        _ => (200, json!({})),
    }
}

#[tokio::test]
async fn user_input_is_escaped() {
    let env = test_env(Config::default(), cases);
    for path in ["/console/cases", "/console/cars/c-1"] {
        let page = env.open(path).await;
        assert_eq!(page.status, 200, "{}", page.text);
        assert!(
            page.text.contains("script&#62;") || page.text.contains("script&gt;"),
            "{}",
            page.text
        );
        for markup in ["<script>alert", "href=\"javascript:"] {
            assert!(!page.text.contains(markup), "{path}: {markup}");
        }
        let policy = page.header("content-security-policy");
        assert!(
            policy.contains("default-src 'none'") && !policy.contains("unsafe"),
            "{policy}"
        );
    }
    let page = env
        .open(&format!("/console/border?vin={}", "%22%3E%3Cscript%3E"))
        .await;
    assert!(!page.text.contains("\"><script>"), "{}", page.text);
}

#[tokio::test]
async fn case_page_offers_only_the_actions_of_the_role() {
    let env = test_env(Config::default(), cases);
    let page = env.open("/console/cars/c-1").await.text;
    assert!(
        page.contains("action=\"/console/cases/c-1/submit\""),
        "{page}"
    );
    assert!(
        !page.contains("/c-1/decide"),
        "an exporter decides nothing: {page}"
    );
    let field = |fact: &str| {
        let field = page.split(&format!("name=\"fact:{fact}\"")).nth(1);
        field.unwrap().split_once('>').unwrap().0.to_owned()
    };
    assert!(field("trip.arrival").contains("type=\"date\""));
    assert!(!field("trip.region").contains("type=\"date\""));
}

#[tokio::test]
async fn case_reopened_for_changed_evidence_can_be_submitted_again() {
    let env = test_env(Config::default(), |_| {
        let case = json!({
            "caseId": "c-1", "state": "CASE_STATE_NEEDS_INFORMATION", "next": [{ "rpc": "BatchSubmitCars" }],
            "decision": { "outcome": "OUTCOME_READY" }, "suspendedBecause": "the car was mortgaged",
        });
        (200, case)
    });
    let page = env.open("/console/cars/c-1").await.text;
    for part in ["action=\"/console/cases/c-1/submit\"", "mortgaged"] {
        assert!(page.contains(part), "{part}: {page}");
    }
    assert!(!page.contains("certificate is suspended"), "{page}");
}

#[tokio::test]
async fn exporter_sees_its_certificate_without_the_customs_actions() {
    let env = test_env(Config::default(), |call| match call {
        "GET /v1/certificates/k-1" => {
            let found = json!({ "certificateId": "k-1", "caseId": "c-1", "state": "STATE_LIVE" });
            (200, found)
        }
        _ => (403, json!({ "code": 7, "message": "no" })),
    });
    let page = env.open("/console/certificates/k-1").await;
    assert_eq!(page.status, 200, "{}", page.text);
    let pdf = "href=\"/console/certificates/k-1/certificate.pdf\"";
    assert!(page.text.contains(pdf), "{}", page.text);
    assert!(!page.text.contains("/k-1/reserve"), "{}", page.text);
}

#[tokio::test]
async fn entered_trip_date_is_merged_into_the_existing_trip() {
    let env = test_env(Config::default(), cases);
    let cookie = env.signed_in().await;
    let form = Request::post("/console/cases/c-1/submit").header("cookie", cookie);
    let body = "fact%3Atrip.arrival=2026-04-02&fact%3Avehicle.seats=5&fact%3Aimporter.kind=\
                &fact%3Atrip.payment_date=2026-02-27";
    assert_eq!(env.send(form, body).await.status, 303);
    let calls = env.calls.lock().unwrap();
    let (_, _, sent) = calls
        .iter()
        .find(|(call, ..)| call.ends_with(":batchUpdate"))
        .unwrap();
    let sent = &sent["cars"][0];
    assert!(calls.last().unwrap().0.ends_with(":batchSubmit"));
    assert_eq!(
        sent["trip"]["arrival"],
        json!({ "year": 2026, "month": 4, "day": 2 })
    );
    assert_eq!(sent["trip"]["departure"]["day"], 20);
    // The trip of the API has no day of payment.
    assert_eq!(
        sent["facts"],
        json!({ "vehicle.seats": 5.0, "trip.payment_date": "2026-02-27" })
    );
}

#[tokio::test]
async fn outage_gives_502_and_a_refusal_names_its_fields() {
    let gateway_response = |call: &str| {
        match call {
            "GET /v1/cars/away" => {
                return (503, json!({ "code": 14, "message": "away" }));
            }
            "GET /v1/cars/broken" => {
                return (500, json!({ "code": 13, "message": "broken" }));
            }
            _ => {}
        }
        let wrong = json!([{ "field": "case_id", "description": "is no UUID" }]);
        let details = json!([{ "reason": "INVALID_FIELDS" }, { "fieldViolations": wrong }]);
        (
            400,
            json!({ "code": 3, "message": "wrong", "details": details }),
        )
    };
    let env = test_env(Config::default(), gateway_response);
    for path in ["/console/cars/away", "/console/cars/broken"] {
        let away = env.open(path).await;
        assert_eq!(away.status, 502);
        assert!(away.text.contains("Nothing was decided"), "{}", away.text);
    }
    let refused = env.open("/console/cars/x").await;
    assert_eq!(refused.status, 400);
    assert!(refused.text.contains("is no UUID") && refused.text.contains("INVALID_FIELDS"));
    assert_eq!(env.open("/console/cars/..%2F..").await.status, 404);
}

#[tokio::test]
async fn fact_that_the_rules_could_not_read_can_be_corrected() {
    let env = test_env(Config::default(), |_| {
        let facts = json!(["facts.vehicle.damage: must be of type set, not a bool"]);
        let reason = json!({ "ruleId": "INVALID_FIELDS", "weight": "WEIGHT_ASKS", "textEn": "one field is wrong", "facts": facts });
        let decision = json!({ "outcome": "OUTCOME_NEEDS_INFORMATION", "reasons": [reason] });
        let next = json!([{ "rpc": "BatchSubmitCars" }]);
        (
            200,
            json!({ "caseId": "c-1", "decision": decision, "next": next }),
        )
    });
    let page = env.open("/console/cars/c-1").await.text;
    for part in ["name=\"fact:vehicle.damage\"", "must be of type set"] {
        assert!(page.contains(part), "{part}: {page}");
    }
    let form = Request::post("/console/cases/c-1/submit").header("cookie", env.signed_in().await);
    env.send(form, "fact%3Avehicle.damage=none").await;
    let calls = env.calls.lock().unwrap();
    let sent = calls
        .iter()
        .find(|(call, ..)| call.ends_with(":batchUpdate"));
    assert_eq!(
        sent.unwrap().2["cars"][0]["facts"],
        json!({ "vehicle.damage": [] })
    );
}

#[tokio::test]
async fn resubmitted_form_reuses_its_idempotency_key() {
    let env = test_env(Config::default(), cases);
    let cookie = env.signed_in().await;
    let page = env.open("/console/cars/c-1").await.text;
    let request = page.split("name=\"request\" value=\"").nth(1).unwrap();
    let request = request.split('"').next().unwrap();
    assert_eq!(request.len(), 32, "{page}");
    for reason in ["sold", "sold", "stolen"] {
        let form = Request::post("/console/cases/c-1/withdraw").header("cookie", &cookie);
        let body = format!("request={request}&reason={reason}");
        assert_eq!(env.send(form, &body).await.status, 303);
    }
    let calls = env.calls.lock().unwrap();
    let changes = calls
        .iter()
        .filter(|(call, ..)| call.ends_with(":withdraw"));
    let keys: Vec<&Value> = changes.map(|(_, _, body)| &body["requestId"]).collect();
    assert_eq!(keys.len(), 3);
    assert_eq!(keys[0], keys[1]);
    assert_ne!(keys[0], keys[2]);
}

#[tokio::test]
async fn outage_during_a_change_reports_an_unknown_outcome() {
    let env = test_env(Config::default(), |_| (503, json!({ "code": 14 })));
    let form = Request::post("/console/cases/c-1/withdraw");
    let form = form.header("cookie", env.signed_in().await);
    let page = env.send(form, "reason=sold").await;
    assert_eq!(page.status, 502);
    assert!(page.text.contains("may have been made"), "{}", page.text);
    assert!(!page.text.contains("Nothing was decided"), "{}", page.text);
}

#[tokio::test]
async fn refusal_is_shown_in_the_readers_language() {
    let env = test_env(Config::default(), |_| {
        let violations = json!([
            { "field": "case_id", "description": "is required", "localizedMessage": { "locale": "ru", "message": "обязательное поле" } },
            { "field": "etag", "description": "is odd" },
        ]);
        let details = json!([
            { "reason": "INVALID_FIELDS" },
            { "fieldViolations": violations },
            { "locale": "ru", "message": "Исправьте поля." },
        ]);
        (
            400,
            json!({ "message": "two fields are wrong", "details": details }),
        )
    });

    let page = env.open_in("ru", "/console/cars/x").await;

    page.assert_shows(&[
        "<p>Исправьте поля.</p>",
        "обязательное поле",
        "is odd",
        "two fields are wrong",
    ]);
    assert!(!page.text.contains("is required"));
}
