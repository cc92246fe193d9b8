//! Customs checks a certificate, and uses one although its car differs.

use http::Request;
use serde_json::{Value, json};
use tongguan_console::Config;

use crate::test_env;

const VIN: &str = "LSVTGD014N0000001";

fn gateway_response(call: &str) -> (u16, Value) {
    let compared =
        json!({ "field": "vin", "result": "RESULT_AGREES", "certificate": VIN, "seen": VIN });
    let reservation = json!({ "reservationId": "r-1", "movement": "D-1" });
    let certificate =
        json!({ "certificateId": "k-1", "state": "STATE_RESERVED", "reservation": reservation });
    let answer = match call {
        "POST /v1/certificates:verify" => {
            json!({ "verdict": "VERDICT_VALID", "comparisons": [compared] })
        }
        // The API leaves out the use of a certificate whose car differs.
        "POST /v1/certificates/k-1:check" => {
            json!({ "certificate": certificate, "next": ["ReleaseReservation"] })
        }
        _ => json!({}),
    };
    (200, answer)
}

#[tokio::test]
async fn next_car_is_not_compared_with_the_vin_of_the_last_one() {
    let env = test_env(Config::default(), gateway_response);
    for (code, kept) in [("TG1:ABC", false), ("", true)] {
        let texts = [("text", code), ("vin", VIN)];
        let form = Request::post("/console/border");
        let page = env.send_form(form, &texts, &[]).await.text;
        assert_eq!(page.contains("RELEASE</h1>"), !kept, "{page}");
        assert_eq!(page.contains(&format!("value=\"{VIN}\"")), kept, "{page}");
    }
}

#[tokio::test]
async fn officer_can_use_a_certificate_for_a_mismatching_car_by_giving_a_reason() {
    let env = test_env(Config::default(), gateway_response);
    let cookie = env.signed_in_with("customs").await;
    let page = Request::get("/console/certificates/k-1").header("cookie", &cookie);
    let page = env.send(page, "").await.text;
    assert!(page.contains("The car differs"), "{page}");
    assert!(
        page.contains("action=\"/console/certificates/k-1/consume\""),
        "{page}"
    );
    let form = Request::post("/console/certificates/k-1/consume").header("cookie", &cookie);
    let sent = env.send(form, "reservation=r-1&reason=painted+again");
    assert_eq!(sent.await.status, 303);
    let calls = env.calls.lock().unwrap();
    let used = calls.iter().find(|(call, ..)| call.ends_with(":consume"));
    assert_eq!(used.unwrap().2["overrideReason"], "painted again");
}

#[tokio::test]
async fn russian_border_page_shows_which_facts_the_exporter_only_declared() {
    let env = test_env(Config::default(), |_| {
        let sources = json!({ "declared": ["registry.status"], "decidedBy": "DECIDED_BY_RULES", "licence": "RECORDER_AUTHORITY" });
        (
            200,
            json!({ "verdict": "VERDICT_VALID", "sources": sources }),
        )
    });

    let form = Request::post("/console/border").header("accept-language", "ru");
    let page = env.send_form(form, &[("text", "TG1:ABC")], &[]).await.text;

    assert!(
        page.contains("Только со слов экспортёра</span> статус в полиции"),
        "{page}"
    );
    assert!(
        page.contains("Внесено государственным органом</span> экспортная лицензия"),
        "{page}"
    );
}

#[tokio::test]
async fn offline_verification_says_that_it_cannot_show_the_sources_of_facts() {
    let env = test_env(Config::default(), gateway_response);

    let page = env.send(Request::get("/console/verify"), "").await.text;

    assert!(
        page.contains("This check has not seen which facts"),
        "{page}"
    );
}

#[tokio::test]
async fn fallback_verifies_an_arrival_for_a_browser_whose_session_has_ended() {
    let env = test_env(Config::default(), gateway_response);
    let cookie = env.signed_in_with("expired").await;

    let form = Request::post("/console/border").header("cookie", cookie);
    let texts = [
        ("text", "TG1:ABC"),
        ("vin", VIN),
        ("fallback", "yes"),
        ("side", "IMPORT"),
        ("engine", "123456"),
    ];
    let page = env.send_form(form, &texts, &[]).await;

    page.assert_shows(&["RELEASE</h1>", "The server made this check"]);
    let calls = env.calls.lock().unwrap();
    let (call, bearer, body) = calls.last().unwrap();
    assert_eq!(
        (&body["side"], &body["seen"]["engineTail"]),
        (&json!("SIDE_IMPORT"), &json!("123456"))
    );
    assert_eq!(
        (call.as_str(), bearer.as_str()),
        ("POST /v1/certificates:verify", "")
    );
}

#[tokio::test]
async fn officer_whose_session_has_ended_signs_in_again_instead_of_checking_without_alerts() {
    let env = test_env(Config::default(), gateway_response);
    let cookie = env.signed_in_with("expired").await;

    let form = Request::post("/console/border").header("cookie", cookie);
    let page = env
        .send_form(form, &[("text", "TG1:ABC"), ("vin", VIN)], &[])
        .await;

    assert!(page.header("location").starts_with("/console/sign-in"));
}
