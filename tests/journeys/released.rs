//! The databases and REST calls of the released program (commit 91a9dda) still work. `tests/released/record.py` recorded them.

use std::process::Command;
use std::time::Duration;

use reqwest::Client;
use serde::Deserialize;
use serde_json::{Value, json};
use time::macros::datetime;
use tokio::task::JoinSet;
use tongguan::start::Started;
use tongguan::{Role, Settings, compose, demo_env};
use tongguan_access::{Access, Grant};
use tongguan_runtime::Shutdown;
use tongguan_storage::sqlx::{AssertSqlSafe, raw_sql};
use tongguan_storage::{Config, Form, connect, execute, invariants, migrate};
use tongguan_testkit::databases::postgres_database;
use tongguan_vocabulary::{Clock, Ids, World};

use crate::dossiers::Folder;
use crate::split_suite::place_all;

/// Fields that are worked out for each answer, and may change: sentences for people, the steps that a case offers, and the
/// compression of a QR text. The release's own QR text is verified instead.
const DERIVED: [&str; 3] = ["message", "next", "qrText"];

/// The calls that the release answered.
#[derive(Deserialize)]
struct Calls {
    writes: Vec<Call>,
    /// Reads of everything that the writes stored.
    reads: Vec<Call>,
    /// One call of each route in the release's OpenAPI document.
    routes: Vec<Call>,
}

#[derive(Deserialize)]
struct Call {
    caller: Caller,
    method: String,
    path: String,
    body: Option<Value>,
    status: u16,
    answer: Value,
}

#[derive(Clone, Deserialize)]
struct Caller {
    tenant: String,
    roles: Vec<String>,
    organisation: String,
}

/// This version, serving the data of the release.
struct Upgraded {
    address: String,
    access: Access,
    client: Client,
    shutdown: Shutdown,
    serving: JoinSet<()>,
}

/// Unpacks an archive of the release into a new folder.
fn unpacked(engine: &str) -> (Folder, Calls) {
    let folder = Folder::fresh();
    let archive = format!(
        "{}/released/91a9dda-{engine}.tar.gz",
        env!("CARGO_MANIFEST_DIR")
    );
    let mut tar = Command::new("tar");
    let tar = tar.args(["-xzf", &archive, "-C"]).arg(&folder.0);
    assert!(tar.status().unwrap().success());
    let calls = std::fs::read(folder.0.join("calls.json")).unwrap();
    (folder, serde_json::from_slice(&calls).unwrap())
}

impl Upgraded {
    async fn start(settings: Settings) -> Self {
        // An hour after the release stopped, so its leases have ended.
        let clock = Clock::fixed(datetime!(2026-03-02 05:00 UTC));
        let world = World {
            clock,
            ids: Ids::random(),
        };
        let records = Some(demo_env::records(&[]));
        let started = Box::pin(Started::start(settings, &Role::ALL, world, records));
        let started = started.await.unwrap();
        let mut upgraded = Self {
            address: format!("http://{}", started.process.address()),
            access: started.suite.access.clone(),
            client: Client::new(),
            shutdown: started.process.shutdown.clone(),
            serving: JoinSet::new(),
        };
        upgraded
            .serving
            .spawn(async move { Box::pin(started.serve(None)).await.unwrap() });
        upgraded
    }

    async fn stop(self) {
        self.shutdown.stop();
        self.serving.join_all().await;
    }

    /// Returns status and JSON of the answer. An endless stream is not read.
    async fn send(
        &self,
        caller: &Caller,
        method: &str,
        path: &str,
        body: Option<&Value>,
    ) -> (u16, Value) {
        let mut grant = Grant::new(caller.tenant.parse().unwrap(), "cli").person();
        if !caller.organisation.is_empty() {
            grant = grant.organisation(&caller.organisation);
        }
        let roles = caller.roles.iter().map(|role| role.parse().unwrap());
        let token = self.access.mint(&roles.fold(grant, Grant::role));
        let request = self
            .client
            .request(method.parse().unwrap(), format!("{}{path}", self.address));
        let request = body
            .into_iter()
            .fold(request, reqwest::RequestBuilder::json);
        let answer = request.bearer_auth(token).send().await.unwrap();
        let status = answer.status().as_u16();
        if status == 200 && (path.ends_with(":watch") || path.ends_with(":stream")) {
            return (status, Value::Null);
        }
        (status, answer.json().await.unwrap())
    }

    /// Repeats calls, and returns the parts of the release's answers that are missing or different now.
    async fn differences(&self, calls: &[Call]) -> Vec<String> {
        let mut found = Vec::new();
        for call in calls {
            let (status, answer) = self
                .send(&call.caller, &call.method, &call.path, call.body.as_ref())
                .await;
            let place = format!("{} {} ", call.method, call.path);
            if status == call.status {
                compare(&place, &call.answer, &answer, &mut found);
            } else {
                found.push(format!("{place}was {}, is {status}: {answer}", call.status));
            }
        }
        found
    }

    async fn post(&self, caller: &Caller, path: &str, body: Value) -> Value {
        let (status, answer) = self.send(caller, "POST", path, Some(&body)).await;
        assert_eq!(status, 200, "{path}: {answer}");
        answer
    }

    /// Waits until a case has left these states.
    async fn after(&self, read: &Call, states: &[&str]) -> Value {
        let mut pause = tokio::time::interval(Duration::from_millis(20));
        loop {
            pause.tick().await;
            let (_, case) = self.send(&read.caller, "GET", &read.path, None).await;
            if !states
                .iter()
                .any(|state| case["state"] == format!("CASE_STATE_{state}"))
            {
                return case;
            }
        }
    }

    /// Takes a case that the release began to its certificate.
    async fn certify(&self, read: &Call) {
        let (exporter, begun) = (&read.caller, &read.answer);
        if begun["state"] == "CASE_STATE_DRAFT" {
            self.post(exporter, &format!("{}:submit", read.path), json!({}))
                .await;
        }
        let case = self.after(read, &["SUBMITTED", "GATHERING"]).await;
        assert_eq!(case["state"], "CASE_STATE_READY", "{case}");
        let batch = json!({
            "commodityCode": case["trip"]["commodityCode"], "destination": case["destination"],
            "declaredQuantity": 1, "caseIds": [case["caseId"]],
        });
        let batch = self.post(exporter, "/v1/licenceBatches", batch).await;
        let batch = format!("/v1/licenceBatches/{}", batch["batchId"].as_str().unwrap());
        self.post(exporter, &format!("{batch}:submit"), json!({}))
            .await;
        let officer = Caller {
            roles: vec!["licence_officer".into()],
            organisation: String::new(),
            ..exporter.clone()
        };
        let licence = json!({
            "licenceNumber": format!("SIMULATED-{}", case["vin"].as_str().unwrap()), "issuer": "SIMULATED",
            "issued": { "year": 2026, "month": 3, "day": 2 }, "quantity": 1, "simulated": true,
        });
        self.post(&officer, &format!("{batch}:recordLicence"), licence)
            .await;
        let case = self.after(read, &["LICENSED"]).await;
        assert_eq!(case["state"], "CASE_STATE_CERTIFIED", "{case}");
        let path = format!(
            "/v1/certificates/{}",
            case["certificateId"].as_str().unwrap()
        );
        let (_, certificate) = self.send(exporter, "GET", &path, None).await;
        self.verifies(exporter, &certificate).await;
    }

    async fn verifies(&self, exporter: &Caller, certificate: &Value) {
        let asked = json!({ "qrText": certificate["qrText"] });
        let verified = self.post(exporter, "/v1/certificates:verify", asked).await;
        assert_eq!(verified["verdict"], "VERDICT_VALID", "{verified}");
    }
}

/// Notes each value of `then` that `now` lacks. New fields are no difference.
fn compare(place: &str, then: &Value, now: &Value, found: &mut Vec<String>) {
    match (then, now) {
        (Value::Null, _) => {}
        (Value::Object(fields), Value::Object(_)) => {
            for (name, then) in fields
                .iter()
                .filter(|(name, _)| !DERIVED.contains(&name.as_str()))
            {
                compare(&format!("{place}.{name}"), then, &now[name], found);
            }
        }
        (Value::Array(then), Value::Array(now)) if then.len() <= now.len() => {
            for (index, (then, now)) in then.iter().zip(now).enumerate() {
                compare(&format!("{place}[{index}]"), then, now, found);
            }
        }
        _ if then == now => {}
        _ => found.push(format!("{place} was {then}, is {now}")),
    }
}

/// Reads everything, repeats every write and certifies a case in the release's format. Then confirms the upgrade, and does the
/// same in the newest format.
async fn opens_whole(settings: Settings, mut calls: Calls) {
    for (state, form) in [("READY", Form::First), ("DRAFT", Form::Compact)] {
        let mut databases = Vec::new();
        for role in Role::ALL {
            let database = connect(&settings.database(role)).await.unwrap();
            migrate(&database, &compose::migrations(role))
                .await
                .unwrap();
            if form == Form::Compact {
                Form::pack(&database).await.unwrap();
            }
            assert_eq!(Form::of(&database).await.unwrap(), form);
            databases.push((role, database));
        }
        let upgraded = Upgraded::start(settings.clone()).await;
        let state = format!("CASE_STATE_{state}");
        let begun = calls
            .reads
            .iter()
            .position(|read| read.answer["state"] == state);
        let begun = calls.reads.remove(begun.unwrap());
        let mut found = upgraded.differences(&calls.reads).await;
        found.extend(upgraded.differences(&calls.writes).await);
        assert!(found.is_empty(), "{}", found.join("\n"));
        upgraded.certify(&begun).await;
        let certified = calls
            .reads
            .iter()
            .find(|read| read.answer["qrText"].is_string())
            .unwrap();
        upgraded
            .verifies(&certified.caller, &certified.answer)
            .await;
        upgraded.stop().await;
        for (role, database) in databases {
            assert_eq!(invariants::check(&database).await.unwrap(), [], "{role}");
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_sqlite_files_of_the_release_open_whole_and_its_cases_are_certified() {
    let (folder, calls) = unpacked("sqlite");
    Box::pin(opens_whole(Settings::under(&folder.0), calls)).await;
    folder.remove();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs a PostgreSQL cluster: tests/run starts one"]
async fn the_postgres_dump_of_the_release_opens_whole_and_its_cases_are_certified() {
    let (folder, calls) = unpacked("postgres");
    let url = postgres_database().await;
    let dump = std::fs::read_to_string(folder.0.join("dump.sql")).unwrap();
    let config = Config {
        url: url.clone(),
        ..Config::default()
    };
    let database = connect(&config).await.unwrap();
    execute!(&database, |pool| raw_sql(AssertSqlSafe(dump.as_str()))
        .execute(pool))
    .unwrap();
    let mut settings = Settings::under(&folder.0);
    place_all(&mut settings, async |role| {
        format!("{url}?options=-csearch_path%3D{role}")
    })
    .await;
    Box::pin(opens_whole(settings, calls)).await;
    folder.remove();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_rest_route_of_the_release_answers_with_the_same_status_and_reason() {
    let (folder, calls) = unpacked("sqlite");
    assert_eq!(calls.routes.len(), 116);
    let upgraded = Upgraded::start(Settings::under(&folder.0)).await;
    let (_, no_route) = upgraded
        .send(&calls.routes[0].caller, "GET", "/v1/nothing", None)
        .await;
    let reason = |answer: &Value| answer["details"][0]["reason"].clone();
    let mut found = Vec::new();
    for call in &calls.routes {
        let (method, path) = (&call.method, &call.path);
        let (status, answer) = upgraded
            .send(&call.caller, method, path, call.body.as_ref())
            .await;
        // A missing route has the status and the reason of a missing record.
        if answer == no_route || (status, reason(&answer)) != (call.status, reason(&call.answer)) {
            found.push(format!(
                "{method} {path} was {}, is {status}: {answer}",
                call.status
            ));
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
    upgraded.stop().await;
    folder.remove();
}
