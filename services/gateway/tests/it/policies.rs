//! Policies at the gateway: quotas, message limits, the audit log, and the fields that callers abroad may see.

use http::Request;
use prost::Message as _;
use serde_json::{Value, json};
use tongguan_access::{Delegate, Grant};
use tongguan_api::registry::v1 as registry;
use tongguan_gateway::{Config, Quota, Quotas};
use tongguan_rpc::{Body, Tasks};
use tonic::{Code, Status};
use tonic_types::StatusExt as _;

use crate::fakes::{
    FakePeers, FakeService, TestEnv, VIN, framed_message, test_env, test_env_on, test_env_with,
    text_body,
};

tongguan_testkit::on_every_database! {
    tongguan_gateway::migrations();
    caller_abroad_gets_personal_fields_only_with_purpose_and_legal_basis_and_transfer_is_counted,
    vehicle_read_is_audited_with_caller_subject_and_purpose,
}

const GET_VEHICLE: &str = "/tongguan.registry.v1.VehicleRegistry/GetVehicle";

async fn env_with_small_read_quota() -> TestEnv {
    let config = Config {
        quotas: Quotas {
            read: Quota {
                per_second: 1,
                burst: 2,
            },
            ..Quotas::default()
        },
        ..Config::default()
    };
    let database = tongguan_testkit::databases::sqlite(&tongguan_gateway::migrations()).await;
    test_env_with(FakePeers::default(), database, &Tasks::new(), config).await
}

fn grpc_request(env: &TestEnv, path: &str, kind: &str, message: &[u8]) -> Request<Body> {
    Request::post(path)
        .version(http::Version::HTTP_2)
        .header("content-type", kind)
        .header("authorization", env.token(&["*.*"]))
        .body(Body::new(http_body_util::Full::new(framed_message(
            message,
        ))))
        .unwrap()
}

fn bearer_header(env: &TestEnv, grant: &Grant) -> String {
    format!("Bearer {}", env.access.mint_token(grant))
}

#[tokio::test]
async fn exhausted_quota_is_reported_with_retry_delay_in_every_protocol() {
    let env = env_with_small_read_quota().await;
    let (status, _) = env.json("GET", "/v1/vehicles/LSVAU2A37N2100005", "").await;
    assert_eq!(status, 200);
    let answer = env
        .send(grpc_request(&env, GET_VEHICLE, "application/grpc", &[]))
        .await;
    assert_eq!(answer.headers()["ratelimit"], "\"read\";r=0;t=2");
    assert_eq!(answer.headers()["ratelimit-policy"], "\"read\";q=2;w=2");

    let request =
        Request::get("/v1/vehicles/LSVAU2A37N2100005").header("authorization", env.token(&["*.*"]));
    let answer = env.send(request.body(text_body("")).unwrap()).await;
    assert_eq!(answer.status(), 429);
    assert_eq!(answer.headers()["retry-after"], "1");
    assert_eq!(answer.headers()["ratelimit"], "\"read\";r=0;t=2");
    let error: Value = serde_json::from_slice(answer.body()).unwrap();
    assert_eq!(error["details"][0]["reason"], "QUOTA_EXCEEDED");
    assert_eq!(error["details"][0]["metadata"], json!({"class": "read"}));
    assert_eq!(error["details"][1]["retryDelay"], "1s");

    let answer = env
        .send(grpc_request(&env, GET_VEHICLE, "application/grpc", &[]))
        .await;
    assert_eq!(answer.headers()["grpc-status"], "8");
    assert_eq!(answer.headers()["grpc-retry-pushback-ms"], "1000");
    let status = Status::from_header_map(answer.headers()).unwrap();
    assert!(status.get_details_retry_info().is_some());

    let answer = env
        .send(grpc_request(
            &env,
            GET_VEHICLE,
            "application/grpc-web+proto",
            &[],
        ))
        .await;
    assert!(answer.headers().contains_key("ratelimit"));
    let is_exhausted = answer
        .headers()
        .get("grpc-status")
        .is_some_and(|code| code == "8")
        || String::from_utf8_lossy(answer.body()).contains("grpc-status:8");
    assert!(is_exhausted, "{answer:?}");

    // Writes have a bucket of their own, and another tenant has its own read bucket.
    let (status, _) = env.json("POST", "/v1/vehicles", "{}").await;
    assert_eq!(status, 200);
    let other = Grant::new("other".parse().unwrap(), "wang").scope("*.*");
    let request = Request::get("/v1/vehicles/LSVAU2A37N2100005")
        .header("authorization", bearer_header(&env, &other));
    assert_eq!(
        env.send(request.body(text_body("")).unwrap())
            .await
            .status(),
        200
    );

    env.clock.advance(time::Duration::seconds(1));
    let (status, _) = env.json("GET", "/v1/vehicles/LSVAU2A37N2100005", "").await;
    assert_eq!(status, 200);
}

#[tokio::test]
async fn message_over_the_method_limit_is_refused_as_too_large() {
    let env = test_env(FakePeers::default()).await;
    let fits = registry::GetVehicleRequest {
        vin: "x".repeat(60 << 10),
        ..Default::default()
    };
    let large = registry::GetVehicleRequest {
        vin: "x".repeat(65 << 10),
        ..Default::default()
    };

    let answer = env
        .send(grpc_request(
            &env,
            GET_VEHICLE,
            "application/grpc",
            &fits.encode_to_vec(),
        ))
        .await;
    assert!(!answer.headers().contains_key("grpc-status"));

    let answer = env
        .send(grpc_request(
            &env,
            GET_VEHICLE,
            "application/grpc",
            &large.encode_to_vec(),
        ))
        .await;
    let status = Status::from_header_map(answer.headers()).unwrap();
    assert_eq!(status.code(), Code::ResourceExhausted);
    let info = status.get_details_error_info().unwrap();
    assert_eq!(info.reason, "MESSAGE_TOO_LARGE");
    assert_eq!(info.metadata["most_bytes"], "65536");

    let body = json!({"reason": "y".repeat(70 << 10)}).to_string();
    let path = "/v1/vehicles/LSVAU2A37N2100005:deregister";
    let (status, error) = env.json("POST", path, &body).await;
    assert_eq!(status, 413, "{error}");
    assert_eq!(error["details"][0]["reason"], "MESSAGE_TOO_LARGE");
}

pub(crate) async fn wait_for_audit_entries(env: &TestEnv) -> Vec<Value> {
    // Audit entries are committed in parallel to their calls, so read the log until they are there.
    for _ in 0..10_000 {
        let (status, page) = env.json("GET", "/v1/audit/entries", "").await;
        assert_eq!(status, 200, "{page}");
        let recorded = page["entries"].as_array().cloned().unwrap_or_default();
        if !recorded.is_empty() {
            return recorded;
        }
        tokio::task::yield_now().await;
    }
    panic!("nothing was recorded");
}

async fn vehicle_read_is_audited_with_caller_subject_and_purpose(
    database: tongguan_storage::Database,
) {
    let env = test_env_on(FakePeers::default(), database, &Tasks::new()).await;
    let delegated = Grant::new("acme".parse().unwrap(), "exporter-7")
        .organisation("91310000MA1FL0AB1X")
        .role(tongguan_access::Role::Exporter)
        .delegate(Delegate {
            subject: "agent-9".into(),
            organisation: None,
        });
    let request = Request::get(format!("/v1/vehicles/{VIN}"))
        .header("authorization", bearer_header(&env, &delegated))
        .header("x-purpose", "buyer asked");
    assert_eq!(
        env.send(request.body(text_body("")).unwrap())
            .await
            .status(),
        200
    );

    let entry = &wait_for_audit_entries(&env).await[0];
    let text_of = |field: &str| entry[field].as_str().unwrap_or_default().to_owned();
    assert_eq!(text_of("caller"), "agent-9");
    assert_eq!(text_of("onBehalfOf"), "exporter-7");
    assert_eq!(text_of("organisation"), "91310000MA1FL0AB1X");
    assert_eq!(text_of("method"), &GET_VEHICLE[1..]);
    assert_eq!(text_of("purpose"), "buyer asked");
    assert_eq!(entry["subjects"], json!([VIN]));
    assert!(text_of("time").ends_with('Z'), "{entry}");

    for (subject, count) in [(VIN, 1), ("LSVTGD019N0000109", 0)] {
        let (_, page) = env
            .json("GET", &format!("/v1/audit/entries?subject={subject}"), "")
            .await;
        assert_eq!(
            page["entries"].as_array().map_or(0, Vec::len),
            count,
            "{page}"
        );
    }

    let (_, proof) = env.json("GET", "/v1/audit:prove", "").await;
    assert_eq!(proof["whole"], true, "{proof}");

    let other = Grant::new("other".parse().unwrap(), "eve").scope("*.*");
    let request =
        Request::get("/v1/audit/entries").header("authorization", bearer_header(&env, &other));
    let answer = env.send(request.body(text_body("")).unwrap()).await;
    let page: Value = serde_json::from_slice(answer.body()).unwrap();
    assert!(
        page["entries"].as_array().is_none_or(Vec::is_empty),
        "{page}"
    );
}

#[tokio::test]
async fn write_is_audited_even_if_its_client_disconnects() {
    let registry = FakeService::default().never_answers("RegisterVehicle");
    let seen = registry.seen.clone();
    let env = test_env(FakePeers {
        registry,
        ..FakePeers::default()
    })
    .await;
    let body = json!({ "vehicle": { "vin": VIN } }).to_string();

    let arrived = async {
        while seen.lock().unwrap().is_empty() {
            tokio::task::yield_now().await;
        }
    };
    tokio::select! {
        answer = env.json("POST", "/v1/vehicles", &body) => panic!("{answer:?}"),
        () = arrived => {}
    }

    let entry = &wait_for_audit_entries(&env).await[0];
    assert_eq!((&entry["code"], &entry["write"]), (&json!(1), &json!(true)));
    assert_eq!(entry["subjects"], json!([VIN]));
}

#[tokio::test]
async fn tampered_audit_entry_fails_the_hash_chain_check() {
    let database = tongguan_testkit::databases::sqlite(&tongguan_gateway::migrations()).await;
    let tasks = Tasks::new();
    let env = test_env_with(
        FakePeers::default(),
        database.clone(),
        &tasks,
        Config::default(),
    )
    .await;
    for _ in 0..3 {
        env.json("GET", &format!("/v1/vehicles/{VIN}"), "").await;
    }
    wait_for_audit_entries(&env).await;
    tasks.stop().await;

    tongguan_storage::execute!(&database, |pool| sqlx::query(
        "update audit_entries set body = replace(body, 'li.wei', 'nobody') where sequence = 2"
    )
    .execute(pool))
    .unwrap();

    let (_, proof) = env.json("GET", "/v1/audit:prove", "").await;
    assert_eq!(
        (&proof["whole"], &proof["brokenAt"]),
        (&Value::Null, &json!("2")),
        "{proof}"
    );
}

/// Returns peers with a personal field in an answer; callers abroad see this field only with a purpose and a legal basis.
fn fakes_with_owner() -> FakePeers {
    let registry = FakeService::default().on("ReadOwner", |_: registry::ReadOwnerRequest| {
        Ok(registry::ReadOwnerResponse {
            owner: Some(registry::Owner {
                name: "某某".into(),
                ..Default::default()
            }),
            ..Default::default()
        })
    });
    FakePeers {
        registry,
        ..FakePeers::default()
    }
}

/// Returns the answer to a caller in Kenya with all scopes that asks for a car's owner.
async fn read_owner_from_abroad(env: &TestEnv, purpose: &str, basis: &str) -> (u16, String) {
    let abroad = Grant::new("acme".parse().unwrap(), "kra")
        .scope("*.*")
        .region("KE");
    let mut request = Request::post(format!("/v1/vehicles/{VIN}:readOwner"))
        .header("authorization", bearer_header(env, &abroad));
    for (name, value) in [("x-purpose", purpose), ("x-legal-basis", basis)] {
        if !value.is_empty() {
            request = request.header(name, value);
        }
    }
    let answer = env.send(request.body(text_body("{}")).unwrap()).await;
    let body = String::from_utf8(answer.body().to_vec()).unwrap();
    (answer.status().as_u16(), body)
}

async fn caller_abroad_gets_personal_fields_only_with_purpose_and_legal_basis_and_transfer_is_counted(
    database: tongguan_storage::Database,
) {
    let env = test_env_on(fakes_with_owner(), database, &Tasks::new()).await;

    for (purpose, basis) in [("", ""), ("clearance at Mombasa", ""), ("", "contract")] {
        let (code, body) = read_owner_from_abroad(&env, purpose, basis).await;
        assert!(
            code == 200 && !body.contains("某某"),
            "{purpose:?} {basis:?}: {body}"
        );
    }

    for basis in ["contract", "treaty", "contract"] {
        let (_, body) = read_owner_from_abroad(&env, "clearance at Mombasa", basis).await;
        assert!(body.contains("某某"), "{body}");
    }

    let ledger = async |filter: &str| {
        let target = format!("/v1/audit/disclosures?legalBasis={filter}");
        env.json("GET", &target, "").await.1
    };
    for _ in 0..10_000 {
        let report = ledger("LEGAL_BASIS_UNSPECIFIED").await;
        let counts = report["counts"].as_array().cloned().unwrap_or_default();
        let shown = |basis: &str| {
            let matching = counts.iter().find(|count| count["legalBasis"] == basis);
            matching.map_or("0".into(), |count| count["personalFields"].clone())
        };
        if shown("LEGAL_BASIS_CONTRACT") == "2" && shown("LEGAL_BASIS_TREATY") == "1" {
            assert!(
                counts.iter().all(|count| count["region"] == "KE"),
                "{report}"
            );
            assert_eq!(
                report["subjects"], "1",
                "one car, whatever the grounds: {report}"
            );
            assert_eq!(report["year"], 2026);
            let filtered = ledger("LEGAL_BASIS_TREATY").await;
            assert_eq!(
                filtered["counts"].as_array().unwrap().len(),
                1,
                "{filtered}"
            );
            assert_eq!(filtered["counts"][0]["answers"], "1");
            let (_, log) = env.json("GET", "/v1/audit/entries", "").await;
            assert!(log.to_string().contains("LEGAL_BASIS_TREATY"), "{log}");
            return;
        }
        tokio::task::yield_now().await;
    }
    panic!("nothing was counted");
}

#[tokio::test]
async fn unknown_legal_basis_is_refused_and_the_error_lists_valid_values() {
    let env = test_env(fakes_with_owner()).await;

    let (code, body) = read_owner_from_abroad(&env, "clearance", "because").await;

    assert_eq!(code, 400);
    assert!(
        body.contains("x-legal-basis") && body.contains("standard_contract"),
        "{body}"
    );
}
