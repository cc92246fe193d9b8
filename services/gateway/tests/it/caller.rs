//! Calls of user interfaces: who the caller is, and one car of a job as it was submitted.

use http::Request;
use serde_json::{Value, json};
use tongguan_rpc::Tasks;
use tongguan_storage::{execute, sqlx};

use crate::fakes::{FakePeers, TestEnv, VIN, test_env, test_env_on, text_body};
use crate::jobs::{sample_listing, start_job_in_rows, start_request};

tongguan_testkit::on_every_database! {
    tongguan_gateway::migrations();
    reading_a_corrupted_stored_listing_fails_with_500,
}

async fn get_json(env: &TestEnv, token: &str, path: &str) -> (u16, Value) {
    let request = Request::get(path).header("authorization", token);
    let response = env.send(request.body(text_body("")).unwrap()).await;
    let json = serde_json::from_slice(response.body()).unwrap();
    (response.status().as_u16(), json)
}

#[tokio::test]
async fn caller_route_describes_a_valid_token_and_refuses_an_invalid_one() {
    let env = test_env(FakePeers::default()).await;
    let token = env.token(&["gateway.read", "clearance.customs"]);

    let (status, caller) = get_json(&env, &token, "/v1/caller").await;

    assert_eq!(status, 200, "{caller}");
    assert_eq!(
        caller["scopes"],
        json!(["gateway.read", "clearance.customs"])
    );
    assert_eq!(caller["time"].as_str().unwrap().len(), 20, "{caller}");
    assert_eq!(caller["today"].as_str().unwrap().len(), 10, "{caller}");

    let (status, _) = get_json(&env, "Bearer none", "/v1/caller").await;
    assert_eq!(status, 401);
}

#[tokio::test]
async fn reading_a_jobs_listing_returns_it_as_submitted_and_is_audited() {
    let env = test_env(FakePeers::default()).await;
    let token = env.token(&["gateway.read", "gateway.write"]);
    let facts = json!({ "vehicle.first_registered": "2021-05" });
    let doubts = json!([{ "place": "备注", "remark": "疑似泡水", "damage": "flood" }]);
    let source = json!({ "vehicle": { "doubts": doubts } });
    let car = json!({ "key": "ad-7", "vin": VIN, "facts": facts, "source": source });
    let request = Request::post("/v1/readinessJobs")
        .header("authorization", &token)
        .header("content-type", "application/json")
        .body(text_body(&json!({ "listings": [car] }).to_string()));
    let started = env.send(request.unwrap()).await;
    let started: Value = serde_json::from_slice(started.body()).unwrap();
    let job = started["result"].as_str().unwrap();

    let (status, listing) = get_json(&env, &token, &format!("/v1/{job}/listings/0")).await;
    assert_eq!((status, &listing["facts"]), (200, &facts), "{listing}");
    assert_eq!(
        (&listing["key"], &listing["vin"]),
        (&car["key"], &car["vin"])
    );
    assert_eq!(listing["source"]["vehicle"]["doubts"], doubts);

    let auditor = env.token(&["gateway.audit"]);
    let entry = loop {
        let (status, log) = get_json(&env, &auditor, "/v1/audit/entries").await;
        assert_eq!(status, 200, "{log}");
        let entries = log["entries"].as_array().cloned().unwrap_or_default();
        let is_listing_read =
            |entry: &Value| entry["method"] == "tongguan.gateway.v1.ExportReadiness/GetJobListing";
        if let Some(entry) = entries.into_iter().find(is_listing_read) {
            break entry;
        }
        tokio::task::yield_now().await;
    };
    assert_eq!(entry["subjects"], json!([VIN]), "{entry}");

    for (path, expected) in [
        (format!("/v1/{job}/listings/1"), 404),
        (format!("/v1/{job}/listings/x"), 400),
        (
            "/v1/readinessJobs/01a29bea-6014-7182-bcb7-2a3f9de34ede/listings/0".to_owned(),
            404,
        ),
    ] {
        let (status, refused) = get_json(&env, &token, &path).await;
        assert_eq!(status, expected, "{path}: {refused}");
    }

    let (status, _) = get_json(
        &env,
        &env.token(&["registry.read"]),
        &format!("/v1/{job}/listings/0"),
    )
    .await;
    assert_eq!(status, 403);
}

async fn reading_a_corrupted_stored_listing_fails_with_500(database: tongguan_storage::Database) {
    const DAMAGE: &str = r#"update readiness_rows set listing = '{"vin": [1]}'"#;
    let env = test_env_on(FakePeers::default(), database.clone(), &Tasks::new()).await;
    let start = start_request(vec![sample_listing("", VIN)], false);
    let path = format!(
        "/v1/{}/listings/0",
        start_job_in_rows(&env, &database, start).await
    );
    let (status, listing) = env.json("GET", &path, "").await;
    assert_eq!((status, &listing["vin"]), (200, &json!(VIN)));

    execute!(&database, |pool| sqlx::query(DAMAGE).execute(pool)).unwrap();
    let (status, refused) = env.json("GET", &path, "").await;
    assert_eq!(status, 500, "{refused}");
}
