//! Changes of the rules: their events, outdated jobs, and reruns.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use serde_json::{Value, json};
use tongguan_access::{Grant, Role};
use tongguan_api::destinations::v1 as destinations;
use tongguan_rpc::Tasks;
use tongguan_storage::{Database, on};
use tonic::Status;

use crate::events::{recompute_hash, wait_for_events};
use crate::fakes::{TestEnv, VIN, test_env_on};
use crate::jobs::{start_job_in_rows, wait_until_done};
use crate::readiness::healthy_fakes;

tongguan_testkit::on_every_database! {
    tongguan_gateway::migrations();
    two_gateways_announce_a_change_and_its_rollback_once_to_every_party,
    job_is_outdated_only_by_its_own_markets_and_those_of_its_cars,
    job_without_known_versions_is_run_again_in_both_storage_formats,
    rerun_is_refused_for_an_open_job_and_for_another_exporter,
}

/// The digest of Ghana's rules; `None` during an outage. Kenya's rules never change.
#[derive(Clone)]
struct GhanaRules(Arc<Mutex<Option<&'static str>>>);

impl GhanaRules {
    fn new() -> Self {
        Self(Arc::new(Mutex::new(Some("first"))))
    }

    fn set(&self, digest: Option<&'static str>) {
        *self.0.lock().unwrap() = digest;
    }

    async fn start_gateway(&self, database: &Database) -> TestEnv {
        let ghana = self.0.clone();
        let mut fakes = healthy_fakes();
        fakes.destinations = fakes.destinations.on(
            "GetRuleVersions",
            move |_: destinations::GetRuleVersionsRequest| {
                let digest = ghana.lock().unwrap().ok_or(Status::unavailable("down"))?;
                Ok(destinations::RuleVersions {
                    markets: vec![
                        market_versions("GH", digest),
                        market_versions("KE", "first"),
                    ],
                    rates_digest: "rates".to_owned(),
                    refresh_seconds: 0,
                })
            },
        );
        test_env_on(fakes, database.clone(), &Tasks::new()).await
    }
}

fn market_versions(market: &str, digest: &str) -> destinations::MarketVersions {
    let pack = destinations::PackRef {
        digest: digest.to_owned(),
        ..Default::default()
    };
    destinations::MarketVersions {
        market: market.to_owned(),
        rules: Some(destinations::PackVersions {
            in_force: Some(pack),
            scheduled: Vec::new(),
        }),
        tariff: None,
    }
}

fn token_of(env: &TestEnv, role: Role, organisation: &str) -> String {
    let grant = Grant::new("acme".parse().unwrap(), "li.wei")
        .role(role)
        .organisation(organisation)
        .scope("gateway.read");
    format!("Bearer {}", env.access.mint_token(&grant))
}

/// Posts a request that must succeed, and returns the name of its job.
async fn post(env: &TestEnv, path: &str, body: Value) -> String {
    let (status, response) = env
        .json("POST", &format!("/v1/{path}"), &body.to_string())
        .await;

    assert_eq!(status, 200, "{response}");
    let operation = response.get("operation").unwrap_or(&response);
    operation["result"].as_str().unwrap().to_owned()
}

async fn wait_for_first_sight(database: &Database) {
    const SQL: &str = "select count(*) from announced_versions";

    let mut pause = tokio::time::interval(Duration::from_millis(20));
    while on!(database, |pool| sqlx::query_scalar::<_, i64>(SQL)
        .fetch_one(pool)
        .await)
    .unwrap()
        == 0
    {
        pause.tick().await;
    }
}

async fn two_gateways_announce_a_change_and_its_rollback_once_to_every_party(database: Database) {
    let ghana = GhanaRules::new();
    let env = ghana.start_gateway(&database).await;
    let _replica = ghana.start_gateway(&database).await;
    wait_for_events(&env, 0).await;
    wait_for_first_sight(&database).await;

    ghana.set(Some("second"));
    wait_for_events(&env, 1).await;
    ghana.set(Some("first"));
    let events = wait_for_events(&env, 2).await;

    assert_ne!(events[0].id, events[1].id);
    assert_eq!(recompute_hash(&events[1]), events[1].sha256);
    for role in [Role::Exporter, Role::MarketplaceAgent, Role::InspectionBody] {
        let token = token_of(&env, role, "91310000MA1FL0AB1X");
        let (_, page) = env.json_as(&token, "GET", "/v1/events", "").await;
        let digests: Vec<_> = page["events"]
            .as_array()
            .unwrap()
            .iter()
            .map(|event| &event["data"]["digest"])
            .collect();
        assert_eq!(digests, ["second", "first"], "{role:?}");
    }
}

async fn job_is_outdated_only_by_its_own_markets_and_those_of_its_cars(database: Database) {
    let ghana = GhanaRules::new();
    let env = ghana.start_gateway(&database).await;
    let to_kenya = post(
        &env,
        "readinessJobs",
        json!({ "markets": ["KE"], "listings": [{ "vin": VIN }] }),
    )
    .await;
    let also_to_ghana = post(
        &env,
        "readinessJobs",
        json!({ "markets": ["KE"], "more": true }),
    )
    .await;
    post(
        &env,
        &format!("{also_to_ghana}:add"),
        json!({ "listings": [{ "vin": VIN, "markets": ["gh"] }] }),
    )
    .await;

    ghana.set(Some("second"));

    assert_eq!(wait_until_done(&env, &to_kenya).await.outdated, Some(false));
    let job = wait_until_done(&env, &also_to_ghana).await;
    assert_eq!((job.outdated, job.rates_changed), (Some(true), false));
    assert_eq!(job.changed_markets, ["GH"]);
    ghana.set(None);
    assert_eq!(wait_until_done(&env, &to_kenya).await.outdated, None);
}

async fn job_without_known_versions_is_run_again_in_both_storage_formats(database: Database) {
    let ghana = GhanaRules::new();
    let env = ghana.start_gateway(&database).await;
    let listings =
        json!([{ "key": "a", "vin": VIN }, { "key": "b", "vin": VIN, "markets": ["GH"] }]);

    for format in ["packed", "json"] {
        ghana.set(None);
        let stored = if format == "json" {
            let start = tongguan_api::gateway::v1::StartReadinessJobRequest {
                listings: serde_json::from_value(listings.clone()).unwrap(),
                ..Default::default()
            };
            start_job_in_rows(&env, &database, start).await
        } else {
            post(&env, "readinessJobs", json!({ "listings": listings })).await
        };
        ghana.set(Some("first"));
        assert_eq!(wait_until_done(&env, &stored).await.outdated, None);

        let path = format!("{stored}:rerun");
        let rerun = post(&env, &path, json!({ "requestId": format })).await;

        assert_ne!(rerun, stored);
        assert_eq!(
            post(&env, &path, json!({ "requestId": format })).await,
            rerun
        );
        assert_eq!(wait_until_done(&env, &rerun).await.outdated, Some(false));
        let (_, rows) = env
            .json("GET", &format!("/v1/{rerun}/results?short=true"), "")
            .await;
        assert_eq!(rows[1]["readiness"]["key"], "b");
        ghana.set(Some("second"));
        assert_eq!(wait_until_done(&env, &rerun).await.changed_markets, ["GH"]);
    }
}

async fn rerun_is_refused_for_an_open_job_and_for_another_exporter(database: Database) {
    let env = GhanaRules::new().start_gateway(&database).await;
    let owner = token_of(&env, Role::Exporter, "91310000MA1FL0AB1X");
    let rival = token_of(&env, Role::Exporter, "91654004MA8TGD002K");
    let (_, started) = env
        .json_as(&owner, "POST", "/v1/readinessJobs", r#"{"more": true}"#)
        .await;
    let job = started["result"].as_str().unwrap();
    let path = format!("/v1/{job}:rerun");

    let (_, while_open) = env.json_as(&owner, "POST", &path, "{}").await;
    post(
        &env,
        &format!("{job}:add"),
        json!({ "listings": [{ "vin": VIN }] }),
    )
    .await;
    let (by_rival, _) = env.json_as(&rival, "POST", &path, "{}").await;
    let by_staff = post(&env, &format!("{job}:rerun"), json!({})).await;

    assert_eq!(while_open["details"][0]["reason"], "JOB_RUNNING");
    assert_eq!(by_rival, 404);
    for (token, expected) in [(owner, 200), (rival, 404)] {
        let (status, _) = env
            .json_as(&token, "GET", &format!("/v1/{by_staff}"), "")
            .await;
        assert_eq!(status, expected);
    }
}
