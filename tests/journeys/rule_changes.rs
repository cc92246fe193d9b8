//! A marketplace hears that rules, tariffs or exchange rates have changed, and runs its stored job again.

use std::time::Duration;

use serde_json::{Value, json};
use tongguan::Settings;
use tongguan_access::{Grant, Role};

use crate::dossiers::TempFolder;
use crate::platform::text;
use crate::test_server::{CALL_TIMEOUT, TestServer};

pub(crate) struct Installation<'a>(pub(crate) &'a TestServer);

impl Installation<'_> {
    /// A GET without a body, and otherwise a POST. It must succeed.
    async fn send(&self, grant: Grant, path: &str, body: Option<&Value>) -> Value {
        // The server's clock stands still, so its quotas would not refill.
        self.0.clock.advance(time::Duration::SECOND);

        let url = format!("{}/v1/{path}", self.0.address);
        let request = match body {
            Some(body) => reqwest::Client::new().post(url).json(body),
            None => reqwest::Client::new().get(url),
        };
        let token = self.0.suite.access.mint_token(&grant);
        let response = request
            .bearer_auth(token)
            .header("grpc-timeout", CALL_TIMEOUT)
            .send()
            .await
            .unwrap();

        assert!(
            response.status().is_success(),
            "{path}: {}",
            response.text().await.unwrap()
        );
        response.json().await.unwrap()
    }

    async fn get(&self, path: &str) -> Value {
        self.send(marketplace(), path, None).await
    }

    async fn post(&self, path: &str, body: Value) -> Value {
        self.send(marketplace(), path, Some(&body)).await
    }

    /// Reads `path` until it has a value at this JSON pointer, and returns that value.
    async fn wait_for(&self, path: &str, pointer: &str) -> Value {
        let poll = async {
            let mut pause = tokio::time::interval(Duration::from_millis(200));
            loop {
                pause.tick().await;
                if let Some(value) = self.get(path).await.pointer(pointer) {
                    return value.clone();
                }
            }
        };
        tokio::time::timeout(Duration::from_mins(1), poll)
            .await
            .unwrap()
    }

    async fn wait_for_event(&self, kind: &str) -> Value {
        self.wait_for(&format!("events?kindPrefix={kind}"), "/events/0")
            .await
    }

    async fn read_figure(&self, job: &str) -> Value {
        self.wait_for(job, "/operation/done").await;
        let rows = self
            .get(&format!("{job}/results?short=true&language=en"))
            .await;
        rows.pointer("/0/readiness/answer/markets/0/charges/likely")
            .unwrap()
            .clone()
    }

    /// Confirms a pack under a new version, which comes into force after the notice period. `new_rules` come before its rules.
    pub(crate) async fn schedule_new_version(&self, code: &str, new_rules: &str) {
        let pack = self.get(&format!("markets/{code}/pack")).await;
        let old_version = format!("version: {}", text(&pack["pack"]["version"]));
        let yaml = text(&pack["yaml"])
            .replace(&old_version, "version: 2099.1.1")
            .replacen("\nrules:\n", &format!("\nrules:\n{new_rules}"), 1);

        let report = self
            .send(
                editor("ada"),
                "packs:simulate",
                Some(&json!({ "yaml": yaml })),
            )
            .await;
        let proposal = json!({ "yaml": yaml, "impactReport": report["impactReport"], "reason": "a new decree" });
        for name in ["ada", "bo"] {
            self.send(editor(name), "packs:publish", Some(&proposal))
                .await;
        }
    }
}

fn marketplace() -> Grant {
    Grant::new("acme".parse().unwrap(), "shop")
        .role(Role::MarketplaceAgent)
        .organisation("91310000MA1FL0AB1X")
}

fn editor(name: &str) -> Grant {
    Grant::new("commerce".parse().unwrap(), name)
        .role(Role::RuleEditor)
        .person()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn new_rates_and_scheduled_packs_are_announced_and_outdate_a_job() {
    let folder = TempFolder::fresh();
    let mut settings = Settings::in_folder(&folder.0);
    settings.destinations.service.refresh_seconds = 0;
    let server = Box::pin(TestServer::start(settings, &[])).await.unwrap();
    let suite = Installation(&server);
    suite.get("events").await;
    let facts = json!({
        "vehicle.fuel": "petrol", "vehicle.first_registered": "2022-05", "vehicle.engine_cc": 1498, "vehicle.power_kw": 83,
        "trip.price": 70_000, "trip.currency": "CNY",
    });
    let job = json!({ "markets": ["RU", "KE", "GE"], "listings": [{ "facts": facts }] });
    let first = text(&suite.post("readinessJobs", job).await["result"]).to_owned();
    let first_figure = suite.read_figure(&first).await;
    assert_eq!(suite.get(&first).await["outdated"], false);

    let rates = "<ValCurs Date='02.03.2026'><Valute><CharCode>EUR</CharCode><Value>150</Value></Valute>\
        <Valute><CharCode>CNY</CharCode><Value>19</Value></Valute></ValCurs>";
    let file =
        json!({ "file": pbjson_types::BytesValue { value: rates.into() }, "acceptJumps": true });
    suite
        .send(editor("ada"), "exchangeRates:load", Some(&file))
        .await;
    suite.wait_for_event("exchange_rates.changed").await;
    assert_eq!(suite.get(&first).await["ratesChanged"], true);
    let second = text(&suite.post(&format!("{first}:rerun"), json!({})).await["name"]).to_owned();
    assert_ne!(suite.read_figure(&second).await, first_figure);
    assert_eq!(suite.read_figure(&first).await, first_figure);
    assert_eq!(suite.get(&second).await["outdated"], false);

    suite.schedule_new_version("KE", "").await;
    suite.schedule_new_version("RU-TARIFF", "").await;
    suite.wait_for_event("market.rules_scheduled").await;
    suite.wait_for_event("market.tariff_scheduled").await;
    assert_eq!(
        suite.get(&second).await["changedMarkets"],
        json!(["KE", "RU"])
    );

    server.clock.advance(time::Duration::days(3));
    for (kind, subject) in [
        ("market.rules_changed", "markets/KE"),
        ("market.tariff_changed", "markets/RU"),
    ] {
        let event = suite.wait_for_event(kind).await;
        assert_eq!(event["subject"], subject);
        assert_eq!(event["data"]["pack_version"], "2099.1.1");
    }
    let events = suite.get("events?kindPrefix=market.").await;
    assert_eq!(events["events"].as_array().unwrap().len(), 4);
    server.stop().await;
    folder.remove();
}
