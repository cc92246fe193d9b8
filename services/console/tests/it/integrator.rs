//! Pages for integrators: a receiver's answer is shown as plain text, and the event log begins with the newest event.

use serde_json::{Value, json};
use tongguan_console::Config;

use crate::{SCRIPT_INJECTION, test_env};

fn gateway_response(call: &str) -> (u16, Value) {
    let event = |number: u64| json!({ "sequence": number.to_string(), "kind": "test", "subject": SCRIPT_INJECTION, "data": { "a": SCRIPT_INJECTION } });
    match call {
        "GET /v1/webhooks/endpoints?pageSize=100" => (
            200,
            json!({ "endpoints": [{ "id": "e-1", "url": SCRIPT_INJECTION }] }),
        ),
        call if call.contains("/e-1/deliveries") => (
            200,
            json!({ "deliveries": [{ "id": "d-1", "kind": "test" }] }),
        ),
        call if call.ends_with("/d-1/attempts") => {
            let attempt =
                json!({ "status": 500, "failure": SCRIPT_INJECTION, "response": SCRIPT_INJECTION });
            (200, json!({ "attempts": [attempt] }))
        }
        call if call.contains("after=9223372036854775807") => {
            let newest = json!([{ "metadata": { "newest_cursor": "1000" } }]);
            (
                400,
                json!({ "code": 11, "message": "beyond", "details": newest }),
            )
        }
        "GET /v1/events?after=800&pageSize=200" => {
            (200, json!({ "events": [event(801), event(999)] }))
        }
        "GET /v1/events?after=700&pageSize=200" => {
            let oldest = json!([{ "metadata": { "oldest_cursor": "950" } }]);
            (
                400,
                json!({ "code": 11, "message": "deleted", "details": oldest }),
            )
        }
        "GET /v1/events?after=950&pageSize=200" => (
            200,
            json!({ "events": [event(951)], "anchorSequence": "950" }),
        ),
        _ => (404, json!({})),
    }
}

#[tokio::test]
async fn webhook_response_is_escaped() {
    let env = test_env(Config::default(), gateway_response);
    let page = env.open("/console/integrator/endpoints/e-1").await;
    assert!(page.text.contains("HTTP 500"), "{}", page.text);
    assert!(!page.text.contains("<script>alert"), "{}", page.text);
}

#[tokio::test]
async fn event_log_begins_with_the_newest() {
    let env = test_env(Config::default(), gateway_response);
    let page = env.open("/console/integrator/events").await.text;
    let place = |number: &str| page.find(&format!("<b>{number}</b>"));
    assert!(
        place("999").is_some() && place("999") < place("801"),
        "{page}"
    );
    assert!(
        page.contains("?after=600") && !page.contains("<script>alert"),
        "{page}"
    );
}

#[tokio::test]
async fn after_deleted_events_the_log_begins_with_the_oldest_one() {
    let env = test_env(Config::default(), gateway_response);
    let page = env.open("/console/integrator/events?after=700").await;
    assert_eq!(page.status, 200, "{}", page.text);
    assert!(page.text.contains("<b>951</b>"), "{}", page.text);
    assert!(
        !page
            .text
            .split("</main>")
            .next()
            .unwrap()
            .contains("?after="),
        "{}",
        page.text
    );
}
