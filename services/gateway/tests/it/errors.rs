//! The details of a refusal reach the caller complete: from the rules, and equally in gRPC, JSON and bulk rows.

use http::Request;
use prost::Message as _;
use serde_json::{Value, json};
use tongguan_api::common::v1::ErrorReason;
use tongguan_api::destinations::v1 as destinations;
use tongguan_api::gateway::v1 as pb;
use tongguan_api::gateway::v1::export_readiness_client::ExportReadinessClient;
use tongguan_rpc::{Failure, Violation};
use tonic::{Code, Status};
use tonic_types::StatusExt as _;

use crate::fakes::{FakePeers, FakeService, TestEnv, VIN, framed_message, test_env, text_body};
use crate::grpc::channel_through_gateway;

/// A refusal as the destination rules make it.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
struct RulesRefusal(&'static str);

impl Failure for RulesRefusal {
    fn code(&self) -> Code {
        match self.0 {
            "no such market" => Code::NotFound,
            _ => Code::InvalidArgument,
        }
    }

    fn reason(&self) -> ErrorReason {
        match self.code() {
            Code::NotFound => ErrorReason::MarketUnknown,
            _ => ErrorReason::InvalidFields,
        }
    }

    fn metadata(&self) -> Vec<(&'static str, String)> {
        match self.code() {
            Code::NotFound => vec![("market", "KN".into()), ("nearest", "KE,KG".into())],
            _ => Vec::new(),
        }
    }

    fn violations(&self) -> Vec<Violation> {
        let violation = |name: &str| Violation {
            field: format!("facts.{name}"),
            description: "is no number".to_owned(),
            ..Violation::default()
        };
        match self.code() {
            Code::InvalidArgument => {
                vec![violation("vehicle.seats"), violation("vehicle.engine_cc")]
            }
            _ => Vec::new(),
        }
    }
}

async fn env_with_refusing_rules(text: &'static str) -> TestEnv {
    let refusal = move || tongguan_rpc::status(&RulesRefusal(text));
    let rules = FakeService::default()
        .on("Evaluate", move |_: destinations::EvaluateRequest| {
            Err::<destinations::EvaluateResponse, _>(refusal())
        })
        .on("GetMarket", move |_: destinations::GetMarketRequest| {
            Err::<destinations::Market, _>(refusal())
        });
    test_env(FakePeers {
        destinations: rules,
        ..FakePeers::default()
    })
    .await
}

async fn check_by_grpc(env: &TestEnv) -> Status {
    let request = env.request(pb::CheckReadinessRequest {
        listing: Some(pb::Listing {
            vin: VIN.into(),
            ..Default::default()
        }),
        markets: vec!["KN".into()],
        ..Default::default()
    });
    let mut client = ExportReadinessClient::new(env.gateway.clone());
    client.check_readiness(request).await.unwrap_err()
}

async fn check_by_json(env: &TestEnv) -> Value {
    let body = format!(r#"{{"listing": {{"vin": "{VIN}"}}, "markets": ["KN"]}}"#);
    env.json("POST", "/v1/readiness:check", &body).await.1
}

fn find_detail(json: &Value, kind: &str) -> Value {
    let details = json["details"].as_array().unwrap();
    let kind = format!("type.googleapis.com/google.rpc.{kind}");
    details
        .iter()
        .find(|detail| detail["@type"] == kind.as_str())
        .cloned()
        .unwrap_or(Value::Null)
}

#[tokio::test]
async fn unknown_market_error_suggests_similar_codes_in_grpc_json_streams_and_jobs() {
    let env = env_with_refusing_rules("no such market").await;

    let status = check_by_grpc(&env).await;
    let info = status.get_details_error_info().unwrap();
    assert_eq!(
        (status.code(), info.reason.as_str()),
        (Code::NotFound, "MARKET_UNKNOWN")
    );
    assert_eq!(info.metadata["nearest"], "KE,KG");

    let error = check_by_json(&env).await;
    assert_eq!(
        find_detail(&error, "ErrorInfo")["metadata"],
        json!({"market": "KN", "nearest": "KE,KG"})
    );

    let body = format!(r#"{{"listings": [{{"vin": "{VIN}"}}], "markets": ["KN"]}}"#);
    let (_, rows) = env.json("POST", "/v1/readiness:stream", &body).await;
    assert_eq!(rows[0]["problem"]["metadata"]["nearest"], "KE,KG", "{rows}");

    let (status, error) = env.json("POST", "/v1/readinessJobs", &body).await;
    assert_eq!(status, 404, "the whole job is refused: {error}");
    assert_eq!(
        find_detail(&error, "ErrorInfo")["metadata"]["nearest"],
        "KE,KG"
    );
}

#[tokio::test]
async fn invalid_facts_are_reported_with_their_field_path_in_the_listing() {
    let env = env_with_refusing_rules("facts are wrong").await;

    let status = check_by_grpc(&env).await;
    let field_violations = status.get_details_bad_request().unwrap().field_violations;
    let fields: Vec<_> = field_violations
        .iter()
        .map(|violation| violation.field.as_str())
        .collect();
    assert_eq!(
        fields,
        [
            "listing.facts.vehicle.seats",
            "listing.facts.vehicle.engine_cc"
        ]
    );

    assert!(status.message().ends_with(&fields.join(", ")), "{status}");

    let error = check_by_json(&env).await;
    let violations = &find_detail(&error, "BadRequest")["fieldViolations"];
    assert_eq!(violations.as_array().unwrap().len(), 2, "{error}");
    assert_eq!(violations[1]["field"], "listing.facts.vehicle.engine_cc");
}

#[tokio::test]
async fn facts_nested_too_deeply_are_refused_with_a_reason_in_both_protocols() {
    let env = env_with_refusing_rules("facts are wrong").await;
    let deep = format!("{}1{}", "{\"a\":".repeat(50), "}".repeat(50));
    let body =
        format!("{{\"listing\": {{\"key\": \"a\", \"facts\": {deep}}}, \"markets\": [\"KN\"]}}");

    let (code, error) = env.json("POST", "/v1/readiness:check", &body).await;
    assert_eq!(code, 400, "{error}");
    assert_eq!(
        find_detail(&error, "ErrorInfo")["reason"],
        "MESSAGE_UNREADABLE"
    );
    assert!(
        error["message"]
            .as_str()
            .unwrap()
            .contains("nested too deeply")
    );

    let facts = serde_json::from_str::<pbjson_types::Struct>(&deep).unwrap();
    let request = env.request(pb::CheckReadinessRequest {
        listing: Some(pb::Listing {
            key: "a".into(),
            facts: Some(facts),
            ..Default::default()
        }),
        ..Default::default()
    });
    let mut client = ExportReadinessClient::new(env.gateway.clone());
    let status = client.check_readiness(request).await.unwrap_err();
    assert_eq!(status.code(), Code::InvalidArgument);
    let info = status.get_details_error_info().unwrap();
    assert_eq!(info.reason, "MESSAGE_UNREADABLE");
}

/// Posts JSON with an `Accept-Language` header, and returns the JSON of the answer.
async fn post_in_language(env: &TestEnv, language: &str, path: &str, body: &str) -> Value {
    let request = Request::post(path)
        .header("authorization", env.token(&["*.*"]))
        .header("accept-language", language);
    let response = env.send(request.body(text_body(body)).unwrap()).await;
    serde_json::from_slice(response.body()).unwrap()
}

fn readiness_request(vin: &str) -> pb::CheckReadinessRequest {
    pb::CheckReadinessRequest {
        listing: Some(pb::Listing {
            vin: vin.into(),
            ..Default::default()
        }),
        markets: vec!["KN".into()],
        ..Default::default()
    }
}

#[tokio::test]
async fn accept_language_adds_a_localized_message_to_a_json_error_and_changes_nothing_else() {
    let env = env_with_refusing_rules("no such market").await;
    let body = format!(r#"{{"listing": {{"vin": "{VIN}"}}, "markets": ["KN"]}}"#);

    let mut error = post_in_language(&env, "kk, ru;q=0.8", "/v1/readiness:check", &body).await;

    let localized = error["details"].as_array_mut().unwrap().pop().unwrap();
    assert_eq!(
        localized,
        json!({
            "@type": "type.googleapis.com/google.rpc.LocalizedMessage",
            "locale": "ru",
            "message": "Для этого рынка нет правил. Проверьте его код или выберите рынок из списка. Рынок: KN. Похожие коды: KE,KG.",
        })
    );
    assert_eq!(error, check_by_json(&env).await);
}

#[tokio::test]
async fn error_raised_by_the_http_layer_is_localized() {
    let env = test_env(FakePeers::default()).await;

    let error = post_in_language(&env, "zh-CN", "/v1/nothing", "{}").await;

    assert_eq!(
        find_detail(&error, "LocalizedMessage")["message"],
        "未找到该名称或编号对应的内容。请核对拼写，并确认使用了正确的账户。"
    );
}

#[tokio::test]
async fn unknown_language_leaves_the_refusal_in_english() {
    let env = test_env(FakePeers::default()).await;

    let error = post_in_language(&env, "tlh", "/v1/nothing", "{}").await;

    assert_eq!(find_detail(&error, "ErrorInfo")["reason"], "NOT_FOUND");
    assert_eq!(find_detail(&error, "LocalizedMessage"), Value::Null);
}

#[tokio::test]
async fn wrong_field_is_explained_in_the_accepted_language_in_json_and_grpc() {
    let env = test_env(FakePeers::default()).await;
    let body = r#"{"listing": {"vin": "LSV"}, "markets": ["KN"]}"#;
    let mut request = env.request(readiness_request("LSV"));
    request
        .metadata_mut()
        .insert("accept-language", "zh".parse().unwrap());

    let error = post_in_language(&env, "zh", "/v1/readiness:check", body).await;
    let status = ExportReadinessClient::new(channel_through_gateway(&env))
        .check_readiness(request)
        .await
        .unwrap_err();

    let expected = "车架号应为 17 位，此处为 3 位。请对照登记证书核对。";
    let json_violation = &find_detail(&error, "BadRequest")["fieldViolations"][0];
    assert_eq!(
        json_violation["localizedMessage"]["message"], expected,
        "{error}"
    );

    let details = status.get_error_details();
    let grpc_violation = &details.bad_request().unwrap().field_violations[0];
    assert_eq!(
        grpc_violation.localized_message.as_ref().unwrap().message,
        expected
    );
    assert_eq!(details.localized_message().unwrap().locale, "zh");
    assert_eq!(error["message"], status.message());
}

#[tokio::test]
async fn grpc_web_refusal_is_localized() {
    let env = test_env(FakePeers::default()).await;
    let message = framed_message(&readiness_request(VIN).encode_to_vec());
    let request_without_token =
        Request::post("/tongguan.gateway.v1.ExportReadiness/CheckReadiness")
            .header("content-type", "application/grpc-web+proto")
            .header("accept-language", "ru")
            .body(tongguan_rpc::Body::new(http_body_util::Full::new(message)))
            .unwrap();

    let response = env.send(request_without_token).await;

    let status = Status::from_header_map(response.headers()).unwrap();
    let localized = status.get_details_localized_message().unwrap();
    assert_eq!(status.code(), Code::Unauthenticated);
    assert!(response.body().is_empty());
    assert!(
        localized.message.contains("Войдите заново"),
        "{localized:?}"
    );
}
