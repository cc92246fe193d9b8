//! JSON through the gateway: the same answers and details as in gRPC, and only client errors for invalid input.

use http::Request;
use serde_json::{Value, json};
use tongguan_api::registry::v1 as registry;
use tonic::{Code, Status};
use tonic_types::{ErrorDetails, StatusExt as _};

use crate::fakes::{FakePeers, FakeService, VIN, test_env, text_body};

fn find_detail<'a>(error: &'a Value, kind: &str) -> Option<&'a Value> {
    let name = format!("type.googleapis.com/google.rpc.{kind}");
    error["details"]
        .as_array()?
        .iter()
        .find(|detail| detail["@type"] == name.as_str())
}

/// A registry that answers a registration with the request id as its etag.
fn registry_echoing_request_id() -> FakeService {
    FakeService::default().on(
        "RegisterVehicle",
        |request: registry::RegisterVehicleRequest| {
            Ok(registry::Vehicle {
                etag: request.request_id,
                ..Default::default()
            })
        },
    )
}

#[tokio::test]
async fn json_error_has_the_same_details_as_grpc() {
    let registry = FakeService::default().on(
        "RegisterVehicle",
        |_: registry::RegisterVehicleRequest| -> Result<registry::Vehicle, Status> {
            let mut details = ErrorDetails::with_error_info(
                "INVALID_FIELDS",
                "tongguan",
                [("vin".to_owned(), VIN.to_owned())],
            );
            details.add_bad_request_violation("vehicle.vin", "check digit is 7, must be 3");
            details.add_bad_request_violation("vehicle.seats", "is 900");
            details.add_precondition_failure_violation(
                "LEGAL_TRANSITION",
                "SUBMIT",
                "this step is legal from here",
            );
            details.set_retry_info(Some(std::time::Duration::from_millis(1500)));
            Err(Status::with_error_details(
                Code::InvalidArgument,
                "two fields of the request are wrong",
                details,
            ))
        },
    );
    let env = test_env(FakePeers {
        registry,
        ..FakePeers::default()
    })
    .await;

    let request = Request::post("/v1/vehicles")
        .header("authorization", env.token(&["registry.write"]))
        .body(text_body("{}"))
        .unwrap();

    let response = env.send(request).await;

    assert_eq!(response.status(), 400);
    assert_eq!(
        response.headers()["retry-after"],
        "2",
        "whole seconds, rounded up"
    );
    assert!(
        !response
            .headers()
            .keys()
            .any(|name| name.as_str().starts_with("grpc-"))
    );
    let error: Value = serde_json::from_slice(response.body()).unwrap();
    assert_eq!(
        error,
        json!({
            "code": 3,
            "message": "two fields of the request are wrong",
            "details": [
                {"@type": "type.googleapis.com/google.rpc.ErrorInfo", "reason": "INVALID_FIELDS", "domain": "tongguan", "metadata": {"vin": VIN}},
                {"@type": "type.googleapis.com/google.rpc.BadRequest", "fieldViolations": [
                    {"field": "vehicle.vin", "description": "check digit is 7, must be 3"},
                    {"field": "vehicle.seats", "description": "is 900"},
                ]},
                {"@type": "type.googleapis.com/google.rpc.PreconditionFailure", "violations": [
                    {"type": "LEGAL_TRANSITION", "subject": "SUBMIT", "description": "this step is legal from here"},
                ]},
                {"@type": "type.googleapis.com/google.rpc.RetryInfo", "retryDelay": "1.5s"},
            ],
        })
    );
}

#[tokio::test]
async fn missing_token_is_401_and_missing_scope_is_403() {
    let env = test_env(FakePeers::default()).await;
    let response = env
        .send(Request::get("/v1/vehicles").body(text_body("")).unwrap())
        .await;
    assert_eq!(response.status(), 401);
    assert_eq!(
        response.headers()["www-authenticate"],
        "Bearer realm=\"tongguan\""
    );
    let error: Value = serde_json::from_slice(response.body()).unwrap();
    assert_eq!(
        find_detail(&error, "ErrorInfo").unwrap()["reason"],
        "UNAUTHENTICATED"
    );

    let request =
        Request::get("/v1/vehicles").header("authorization", env.token(&["clearance.read"]));
    let response = env.send(request.body(text_body("")).unwrap()).await;
    assert_eq!(response.status(), 403);
    let error: Value = serde_json::from_slice(response.body()).unwrap();
    let info = find_detail(&error, "ErrorInfo").unwrap();
    assert_eq!(
        (&info["reason"], &info["metadata"]["scope"]),
        (&json!("SCOPE_MISSING"), &json!("registry.read"))
    );
}

#[tokio::test]
async fn public_methods_need_no_token() {
    let env = test_env(FakePeers::default()).await;
    for path in [
        "/v1/trustBundle",
        "/.well-known/tongguan/trust-bundle",
        "/.well-known/tongguan/status-list",
        "/.well-known/tongguan/checkpoint",
    ] {
        assert_eq!(
            env.send(Request::get(path).body(text_body("")).unwrap())
                .await
                .status(),
            200,
            "{path}"
        );
    }
}

#[tokio::test]
async fn idempotency_key_header_is_used_only_if_request_id_is_empty() {
    let env = test_env(FakePeers {
        registry: registry_echoing_request_id(),
        ..FakePeers::default()
    })
    .await;
    let token = env.token(&["registry.write"]);

    for (body, expected) in [
        ("", "key 7"),
        ("{}", "key 7"),
        (r#"{"requestId": ""}"#, "key 7"),
        (r#"{"request_id": ""}"#, "key 7"),
        (r#"{"requestId": null}"#, "key 7"),
        (r#"{"requestId": "own"}"#, "own"),
        (r#"{"request_id": "own"}"#, "own"),
    ] {
        let request = Request::post("/v1/vehicles")
            .header("authorization", &token)
            .header("idempotency-key", "key 7");
        let response = env.send(request.body(text_body(body)).unwrap()).await;
        let vehicle: Value = serde_json::from_slice(response.body()).unwrap();
        assert_eq!(vehicle["etag"], expected, "{body}: {vehicle}");
    }
}

#[tokio::test]
async fn idempotency_key_may_be_non_ascii_but_must_be_valid_utf8() {
    let env = test_env(FakePeers {
        registry: registry_echoing_request_id(),
        ..FakePeers::default()
    })
    .await;
    let token = env.token(&["registry.write"]);
    let register = async |key: &[u8]| {
        let request = Request::post("/v1/vehicles")
            .header("authorization", &token)
            .header("idempotency-key", key);
        let response = env.send(request.body(text_body("{}")).unwrap()).await;
        let json: Value = serde_json::from_slice(response.body()).unwrap();
        (response.status().as_u16(), json)
    };

    let (status, vehicle) = register("заявка 7".as_bytes()).await;
    assert_eq!((status, &vehicle["etag"]), (200, &json!("заявка 7")));

    let (status, error) = register(b"caf\xe9").await;
    assert_eq!(status, 400, "{error}");
    assert!(error.to_string().contains("idempotency-key"), "{error}");
}

#[tokio::test]
async fn only_allowlisted_headers_reach_a_service() {
    let registry = FakeService::default();
    let seen = registry.seen.clone();
    let env = test_env(FakePeers {
        registry,
        ..FakePeers::default()
    })
    .await;

    let request = Request::get(format!("/v1/vehicles/{VIN}"))
        .header("authorization", env.token(&["registry.read"]))
        .header("x-request-id", "r-1")
        .header("tracestate", "a=b")
        .header("cookie", "session=secret")
        .header("x-forwarded-for", "203.0.113.9")
        .header("x-tenant", "other");

    let response = env.send(request.body(text_body("")).unwrap()).await;

    assert_eq!(response.status(), 200);
    assert_eq!(
        response.headers()["x-request-id"],
        "r-1",
        "told back, for support"
    );
    let seen = seen.lock().unwrap();
    let headers = &seen[0].1;
    assert_eq!(
        (&headers["x-request-id"], &headers["tracestate"]),
        (&"r-1".parse().unwrap(), &"a=b".parse().unwrap())
    );
    for name in ["cookie", "x-forwarded-for", "x-tenant"] {
        assert!(!headers.contains_key(name), "{name} came through");
    }
}

#[tokio::test]
async fn unknown_path_wrong_verb_and_large_body_get_their_http_status() {
    let env = test_env(FakePeers::default()).await;
    assert_eq!(env.json("GET", "/v1/nothing", "").await.0, 404);
    assert_eq!(env.json("GET", "/v1/vehicles/", "").await.0, 404);

    let request = Request::put("/v1/vehicles").body(text_body("{}")).unwrap();
    let response = env.send(request).await;
    assert_eq!(response.status(), 405);
    assert_eq!(response.headers()["allow"], "POST, GET, HEAD");

    let (status, error) = env.json("POST", "/v1/vehicles", &"x".repeat(3 << 20)).await;
    assert_eq!(status, 413);
    assert_eq!(
        find_detail(&error, "ErrorInfo").unwrap()["reason"],
        "MESSAGE_TOO_LARGE"
    );
}

#[tokio::test]
async fn malformed_input_is_a_client_error_on_every_route() {
    let env = test_env(FakePeers::default()).await;
    let document: Value = serde_json::from_slice(
        env.send(Request::get("/openapi.json").body(text_body("")).unwrap())
            .await
            .body(),
    )
    .unwrap();
    let bodies = [
        "",
        "{",
        "null",
        "[]",
        "7",
        "\"x\"",
        "{\"nothing\": 1}",
        "{\"requestId\": 7}",
        "{\"requestId\": {}}",
        "\u{0}\u{1}",
        "{\"a\":\"\\ud800\"}",
    ];

    let token = env.token(&["*.*"]);
    let mut tried = 0;
    for (path, item) in document["paths"].as_object().unwrap() {
        if path == "/v1/events:watch" {
            // A valid request to this method gets an endless stream.
            continue;
        }
        for verb in item.as_object().unwrap().keys() {
            for body in bodies {
                for (filled, query) in [
                    ("x", ""),
                    ("%00", "?pageSize=x"),
                    ("%FF", "?a.b.c=1&a=2"),
                    ("..", "?%"),
                    ("通关", "?requestId=1&requestId=2"),
                ] {
                    let target = fill_path_template(path, filled) + query;
                    let Ok(uri) = target.parse::<http::Uri>() else {
                        continue;
                    };
                    let request = Request::builder()
                        .method(verb.to_uppercase().as_str())
                        .uri(uri)
                        .header("authorization", token.clone());
                    let response = env.send(request.body(text_body(body)).unwrap()).await;
                    // 501 is the correct answer of a method that is not served yet.
                    let status = response.status().as_u16();
                    assert!(
                        status < 500 || status == 501,
                        "{verb} {target} {body}: {status} {:?}",
                        response.body()
                    );
                    if status >= 400 {
                        let error: Value = serde_json::from_slice(response.body()).unwrap();
                        assert!(
                            find_detail(&error, "ErrorInfo").is_some(),
                            "{verb} {target} {body}: {error}"
                        );
                    }
                    tried += 1;
                }
            }
        }
    }

    assert!(tried > 3_000, "only {tried}");
}

fn fill_path_template(template: &str, with: &str) -> String {
    let mut path = String::new();
    let mut rest = template;
    while let Some((before, after)) = rest.split_once('{') {
        path.push_str(before);
        path.push_str(with);
        rest = after.split_once('}').unwrap().1;
    }
    path + rest
}

#[tokio::test]
async fn stream_is_sent_as_json_array_ndjson_or_sse() {
    let events = |n: u64| registry::VehicleEvent {
        version: n,
        ..Default::default()
    };
    let registry = FakeService::default().streams("WatchVehicles", vec![events(1), events(2)]);
    let env = test_env(FakePeers {
        registry,
        ..FakePeers::default()
    })
    .await;
    let get = |accept: &'static str| {
        Request::get("/v1/vehicles:watch")
            .header("authorization", env.token(&["registry.read"]))
            .header("accept", accept)
            .body(text_body(""))
            .unwrap()
    };

    let array = env.send(get("application/json")).await;
    let list: Value = serde_json::from_slice(array.body()).unwrap();
    assert_eq!(
        (list[0]["version"].as_str(), list[1]["version"].as_str()),
        (Some("1"), Some("2"))
    );

    let lines = env.send(get("application/x-ndjson")).await;
    assert_eq!(lines.headers()["content-type"], "application/x-ndjson");
    assert_eq!(
        String::from_utf8(lines.body().to_vec())
            .unwrap()
            .lines()
            .count(),
        2
    );

    let events = env.send(get("text/event-stream")).await;
    assert_eq!(
        String::from_utf8(events.body().to_vec())
            .unwrap()
            .matches("data: ")
            .count(),
        2
    );
}

#[tokio::test]
async fn readiness_can_be_checked_with_a_get_request() {
    let env = test_env(crate::readiness::healthy_fakes()).await;
    let target = format!("/v1/readiness/{VIN}?markets=KE&markets=AE");
    let (status, ready) = env.json("GET", &target, "").await;
    assert_eq!(status, 200, "{ready}");
    assert_eq!(ready["markets"][0]["market"], "KE");
    assert_eq!(ready["markets"][0]["outcome"], "OUTCOME_CONDITIONAL");
    assert_eq!(ready["markets"][1]["market"], "AE");

    let (status, error) = env.json("GET", "/v1/readiness/short?markets=KE", "").await;
    assert_eq!(status, 400);
    let violations = &find_detail(&error, "BadRequest").unwrap()["fieldViolations"];
    assert_eq!(violations[0]["field"], "listing.vin");
}

#[tokio::test]
async fn invalid_field_is_reported_with_its_path() {
    let env = test_env(FakePeers::default()).await;
    let check = "/v1/readiness:check";
    let many = format!("/v1/cases?{}", "state=x&".repeat(257));

    for (verb, target, body, field) in [
        ("POST", check, r#"{"markets": ["KE"], "wait": "2"}"#, "wait"),
        ("POST", check, r#"{"listing": {"vim": ""}}"#, "listing.vim"),
        ("POST", check, r#"{"listing": {"vin": 7}}"#, "listing.vin"),
        (
            "GET",
            "/v1/events?kindPrefix=case.&pageSize=x",
            "",
            "pageSize",
        ),
        ("GET", "/v1/cases?pageSize=2&side=x", "", "side"),
        (
            "GET",
            "/v1/vehicles/LSVAU2A37N2100005?asOf=2026-12-20",
            "",
            "asOf",
        ),
        ("GET", many.as_str(), "", "query"),
    ] {
        let (status, error) = env.json(verb, target, body).await;
        assert_eq!(status, 400, "{target} {body}: {error}");
        let violations = &find_detail(&error, "BadRequest").unwrap()["fieldViolations"];
        assert_eq!(violations[0]["field"], field, "{error}");
    }
}
