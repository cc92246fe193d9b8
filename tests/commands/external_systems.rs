//! Checks `doctor` outside the suite: a bucket with a pod's identity, sources, issuers, the collector, clocks.

use std::collections::HashMap;
use std::sync::{Arc, Mutex};

use axum::body::Bytes;
use axum::extract::State;
use axum::http::{HeaderMap, Method, StatusCode, Uri, header};
use axum::response::{IntoResponse as _, Response};
use serde_json::{Value, json};
use time::Duration;
use tongguan::doctor::{Severity, examine_all};
use tongguan::{Role, Settings};
use tongguan_language::Language;
use tongguan_maintenance::SourceConfig;
use tongguan_rpc::Tasks;
use tongguan_runtime::issuers::IssuerConfig;
use tongguan_vocabulary::Clock;

use crate::process::{fresh_folder, tongguan_command};

/// Token that the cluster mounts into a pod, and the session token that the cluster's agent returns for it.
const MOUNTED_TOKEN: &str = "mounted-token";
const SESSION_TOKEN: &str = "session-of-the-pod";

type Objects = Arc<Mutex<HashMap<String, Bytes>>>;

/// Simulates the agent of a cluster, and a bucket that accepts only the cluster's pods.
async fn simulate_cloud(
    State(objects): State<Objects>,
    method: Method,
    uri: Uri,
    headers: HeaderMap,
    body: Bytes,
) -> Response {
    let text = |name: &str| headers.get(name).and_then(|value| value.to_str().ok());
    if uri.path() == "/identity" {
        if text("authorization") != Some(MOUNTED_TOKEN) {
            return StatusCode::UNAUTHORIZED.into_response();
        }
        let credentials = json!({
            "AccessKeyId": "made-up-id",
            "SecretAccessKey": "made-up-secret",
            "Token": SESSION_TOKEN,
            "Expiration": "2099-01-01T00:00:00Z",
        });
        return axum::Json(credentials).into_response();
    }

    if text("x-amz-security-token") != Some(SESSION_TOKEN) {
        return StatusCode::FORBIDDEN.into_response();
    }

    let mut objects = objects.lock().unwrap();
    let tag = [
        (header::ETAG, "\"1\""),
        (header::LAST_MODIFIED, "Mon, 02 Mar 2026 04:00:00 GMT"),
    ];
    match method {
        Method::PUT => {
            objects.insert(uri.path().to_owned(), body);
            (tag, StatusCode::OK).into_response()
        }
        Method::GET => match objects.get(uri.path()) {
            Some(bytes) => (tag, bytes.clone()).into_response(),
            None => StatusCode::NOT_FOUND.into_response(),
        },
        Method::DELETE => {
            objects.remove(uri.path());
            StatusCode::NO_CONTENT.into_response()
        }
        _ => StatusCode::METHOD_NOT_ALLOWED.into_response(),
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn doctor_checks_bucket_access_with_the_pods_service_account_token() {
    let folder = fresh_folder();
    let objects = Objects::default();
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = format!("http://{}", listener.local_addr().unwrap());
    let router = axum::Router::new()
        .fallback(simulate_cloud)
        .with_state(objects.clone());
    // The server ends with the test's runtime.
    Tasks::new().spawn("cloud", async move {
        axum::serve(listener, router).await.unwrap();
    });

    let token = folder.join("token");
    for (mounted, weight) in [(MOUNTED_TOKEN, "good"), ("of another cluster", "wrong")] {
        std::fs::write(&token, mounted).unwrap();
        let output = tongguan_command(&folder)
            .args(["doctor", "inspection", "--json"])
            .env(
                "AWS_CONTAINER_CREDENTIALS_FULL_URI",
                format!("{address}/identity"),
            )
            .env("AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE", &token)
            .env(
                "TONGGUAN_INSPECTION__SERVICE__EVIDENCE_BUCKET__NAME",
                "evidence",
            )
            .env(
                "TONGGUAN_INSPECTION__SERVICE__EVIDENCE_BUCKET__ENDPOINT",
                &address,
            )
            .output()
            .unwrap();

        let findings: Value = serde_json::from_slice(&output.stdout).unwrap();
        let of_evidence = |finding: &&Value| finding["what"] == "store of evidence";
        let finding = findings.as_array().unwrap().iter().find(of_evidence);
        assert_eq!(finding.unwrap()["weight"], weight, "{finding:?}");
    }

    assert!(objects.lock().unwrap().is_empty(), "nothing stays behind");
    std::fs::remove_dir_all(folder).unwrap();
}

#[tokio::test]
async fn unreachable_record_source_token_issuer_and_telemetry_collector_are_reported() {
    let folder = fresh_folder();
    let mut settings = Settings::in_folder(&folder.join("data"));
    // Port 1 is reserved: nothing listens there.
    let unreachable = "http://127.0.0.1:1";
    let source = SourceConfig {
        base_url: unreachable.to_owned(),
        ..SourceConfig::default()
    };
    let sources = &mut settings.maintenance.service.sources;
    sources.insert("310000".parse().unwrap(), source);
    settings.access.issuers = vec![IssuerConfig {
        name: "https://login.example".to_owned(),
        keys_url: format!("{unreachable}/keys"),
        ..IssuerConfig::default()
    }];
    unreachable.clone_into(&mut settings.telemetry.endpoint);

    let mut findings = examine_all(
        &settings,
        &[Role::Maintenance],
        &Clock::system(),
        Language::English,
    )
    .await;
    findings.retain(|finding| finding.severity == Severity::Wrong);
    let parts: Vec<&str> = findings
        .iter()
        .map(|finding| finding.part.as_str())
        .collect();
    assert_eq!(
        parts,
        [
            "tokens of https://login.example",
            "telemetry collector",
            "maintenance source 310000",
        ],
        "{findings:#?}"
    );
    std::fs::remove_dir_all(folder).unwrap();
}

#[tokio::test]
#[ignore = "needs a PostgreSQL cluster: tests/run all starts one"]
async fn database_clock_skew_is_reported() {
    let folder = fresh_folder();
    let mut settings = Settings::in_folder(&folder.join("data"));
    settings.registry.database.url = tongguan_testkit::databases::postgres_url().await;

    let clock_ahead = Clock::fixed(Clock::system().now() + Duration::minutes(5));
    for (clock, is_expected) in [(Clock::system(), false), (clock_ahead, true)] {
        let findings = examine_all(&settings, &[Role::Registry], &clock, Language::English).await;
        let is_reported = findings
            .iter()
            .any(|finding| finding.message.contains("s apart from this machine's"));
        assert_eq!(is_reported, is_expected, "{findings:#?}");
    }
    std::fs::remove_dir_all(folder).unwrap();
}
