//! The databases of every release still open, and the REST calls of the last release still work.
//! `tests/released/record.py` recorded both.

mod cost_sheets;
mod intended_breaks;
mod stored_cases;

use std::process::Command;
use std::time::Duration;

use reqwest::Client;
use serde::Deserialize;
use serde_json::{Value, json};
use time::macros::datetime;
use tokio::task::JoinSet;
use tongguan::start::StartedSuite;
use tongguan::{Installation as _, Role, Settings, demo_env};
use tongguan_access::{Access, Grant};
use tongguan_certificate::Digest;
use tongguan_maintenance::SourceConfig;
use tongguan_runtime::Shutdown;
use tongguan_storage::sqlx::{AssertSqlSafe, raw_sql};
use tongguan_storage::{Config, connect, execute, invariants, migrate};
use tongguan_testkit::databases::postgres_database;
use tongguan_vocabulary::{Clock, ClockAndIds, Ids};

use crate::dossiers::TempFolder;
use crate::pdf_text::contains_text;
use crate::platform::path_of_formed_batch;
use crate::split_suite::set_all_databases;
use crate::trade::shipments::lines_of;
use intended_breaks::is_intended_break;

/// Fields that are worked out for each answer, and may change: sentences for people, the steps that a case offers, and the
/// compression of a QR text. The release's own QR text is verified instead.
const DERIVED_FIELDS: [&str; 3] = ["message", "next", "qrText"];

/// The name of a release's archives: its version, or its commit if several releases share a version.
type Release = &'static str;

/// The only release whose writes and routes are replayed.
const LAST_RELEASE: Release = "0.7.0";
const ROUTES_OF_LAST_RELEASE: usize = 284;

/// The calls that the release answered.
#[derive(Deserialize)]
struct RecordedCalls {
    writes: Vec<Call>,
    /// Reads of everything that the writes stored.
    reads: Vec<Call>,
    /// One call of each route in the release's OpenAPI document.
    routes: Vec<Call>,
    /// Calls with the stored passwords, API keys and buyer links.
    #[serde(default)]
    access: Vec<Call>,
    /// Lookups at a provider: with its budget spent, of an open order, and of a paid report.
    #[serde(default)]
    orders: Vec<Call>,
}

#[derive(Deserialize)]
struct Call {
    caller: Caller,
    /// The secret that stands in for the caller's token; empty for an anonymous call.
    bearer: Option<String>,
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
struct UpgradedSuite {
    address: String,
    access: Access,
    client: Client,
    shutdown: Shutdown,
    serving: JoinSet<()>,
}

/// Unpacks an archive of the release into a new folder.
fn unpack_release(release: Release, engine: &str) -> (TempFolder, RecordedCalls) {
    let folder = TempFolder::fresh();
    let archive = format!(
        "{}/released/{release}-{engine}.tar.gz",
        env!("CARGO_MANIFEST_DIR")
    );
    let mut tar = Command::new("tar");
    let tar = tar.args(["-xzf", &archive, "-C"]).arg(&folder.0);
    assert!(tar.status().unwrap().success());

    let calls = std::fs::read(folder.0.join("calls.json")).unwrap();
    (folder, serde_json::from_slice(&calls).unwrap())
}

impl UpgradedSuite {
    async fn start(mut settings: Settings) -> Self {
        // The recorded webhook has a loopback address. No call here causes an event that it receives.
        settings.gateway.service.webhook_private_addresses = true;

        // An hour after the release stopped, so its leases have ended.
        let clock = Clock::fixed(datetime!(2026-03-02 05:00 UTC));
        let world = ClockAndIds {
            clock,
            ids: Ids::random(),
        };
        // The simulator would replace the configured sources.
        let has_no_sources = settings.maintenance.service.sources.is_empty();
        let records = has_no_sources.then(|| demo_env::simulator_config(&[]));
        let started = Box::pin(StartedSuite::start(settings, &Role::ALL, world, records))
            .await
            .unwrap();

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

    async fn send(
        &self,
        caller: &Caller,
        method: &str,
        path: &str,
        body: Option<&Value>,
    ) -> (u16, Value) {
        self.send_with_token(&self.mint_token(caller), method, path, body)
            .await
    }

    fn mint_token(&self, caller: &Caller) -> String {
        let mut grant = Grant::new(caller.tenant.parse().unwrap(), "cli").person();
        if !caller.organisation.is_empty() {
            grant = grant.organisation(&caller.organisation);
        }
        let roles = caller.roles.iter().map(|role| role.parse().unwrap());
        self.access.mint_token(&roles.fold(grant, Grant::role))
    }

    /// Returns status and JSON of the answer, or the hash of a PDF. An endless stream or a table is not read.
    async fn send_with_token(
        &self,
        token: &str,
        method: &str,
        path: &str,
        body: Option<&Value>,
    ) -> (u16, Value) {
        let mut request = self
            .client
            .request(method.parse().unwrap(), format!("{}{path}", self.address));
        if let Some(body) = body {
            request = request.json(body);
        }
        if !token.is_empty() {
            request = request.bearer_auth(token);
        }
        let response = request.send().await.unwrap();

        let status = response.status().as_u16();
        let is_endless = status == 200 && (path.ends_with(":watch") || path.ends_with(":stream"));
        let is_table = status == 200 && path.contains(".csv");
        if is_endless || is_table || method == "HEAD" {
            return (status, Value::Null);
        }
        if response.headers()["content-type"] == "application/pdf" {
            return (
                status,
                Digest::of(&response.bytes().await.unwrap())
                    .to_string()
                    .into(),
            );
        }
        (status, response.json().await.unwrap())
    }

    /// Repeats calls, and returns the parts of the release's answers that are missing or different now.
    async fn replay_calls(&self, calls: &[Call]) -> Vec<String> {
        let mut differences = Vec::new();
        for call in calls {
            let token = call
                .bearer
                .clone()
                .unwrap_or_else(|| self.mint_token(&call.caller));
            let (status, response) = self
                .send_with_token(&token, &call.method, &call.path, call.body.as_ref())
                .await;
            let location = format!("{} {} ", call.method, call.path);
            if status == call.status {
                collect_differences(&location, &call.answer, &response, &mut differences);
            } else {
                differences.push(format!(
                    "{location}was {}, is {status}: {response}",
                    call.status
                ));
            }
        }

        differences.retain(|difference| !is_intended_break(difference));
        differences
    }

    async fn post(&self, caller: &Caller, path: &str, body: Value) -> Value {
        let (status, response) = self.send(caller, "POST", path, Some(&body)).await;
        assert_eq!(status, 200, "{path}: {response}");
        response
    }

    /// Waits until a case has left these states.
    async fn wait_to_leave(&self, read: &Call, states: &[&str]) -> Value {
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
    async fn certify_case(&self, read: &Call) {
        let exporter = &read.caller;
        if read.answer["state"] == "CASE_STATE_DRAFT" {
            self.post(
                exporter,
                "/v1/cars:batchSubmit",
                json!({ "caseIds": [read.answer["caseId"]] }),
            )
            .await;
        }

        let case = self.wait_to_leave(read, &["SUBMITTED", "GATHERING"]).await;
        assert_eq!(case["state"], "CASE_STATE_READY", "{case}");

        let cases = json!({ "caseIds": [case["caseId"]] });
        let batch =
            path_of_formed_batch(&self.post(exporter, "/v1/licenceBatches:form", cases).await);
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
        let case = self.wait_to_leave(read, &["LICENSED"]).await;
        assert_eq!(case["state"], "CASE_STATE_CERTIFIED", "{case}");

        let path = format!(
            "/v1/certificates/{}",
            case["certificateId"].as_str().unwrap()
        );
        let (_, certificate) = self.send(exporter, "GET", &path, None).await;
        self.assert_valid(exporter, &certificate).await;
    }

    async fn assert_valid(&self, exporter: &Caller, certificate: &Value) {
        let request = json!({ "qrText": certificate["qrText"] });
        let verified = self
            .post(exporter, "/v1/certificates:verify", request)
            .await;
        assert_eq!(verified["verdict"], "VERDICT_VALID", "{verified}");
    }
}

/// A job stores no full verdicts. A reader gets them computed again from the job's rule packs, with the name of today's engine.
fn is_engine_of_recomputed_verdict(location: &str) -> bool {
    location.starts_with("GET /v1/readinessJobs/") && location.ends_with(".engineVersion")
}

/// Notes each value of `then` that `now` lacks. New fields are no difference.
fn collect_differences(location: &str, then: &Value, now: &Value, differences: &mut Vec<String>) {
    match (then, now) {
        (Value::Null, _) => {}
        (Value::Object(fields), Value::Object(_)) => {
            for (name, then) in fields
                .iter()
                .filter(|(name, _)| !DERIVED_FIELDS.contains(&name.as_str()))
            {
                collect_differences(&format!("{location}.{name}"), then, &now[name], differences);
            }
        }
        (Value::Array(then), Value::Array(now)) if then.len() <= now.len() => {
            for (index, (then, now)) in then.iter().zip(now).enumerate() {
                collect_differences(&format!("{location}[{index}]"), then, now, differences);
            }
        }
        _ if then == now || is_engine_of_recomputed_verdict(location) => {}
        _ => differences.push(format!("{location} was {then}, is {now}")),
    }
}

/// A ready case is decided again when a rule pack is newer. Its state and reasons are still compared, but not what identifies
/// the decision.
fn allow_new_decision(case: &mut Value) {
    for field in ["etag", "version", "updateTime"] {
        case[field].take();
    }
    for field in ["decisionId", "inputsSha256", "decideTime"] {
        case["decision"][field].take();
    }
    for evidence in case["decision"]["evidence"].as_array_mut().unwrap() {
        // The stored repair records are read again, and get ids of their contents.
        if evidence["kind"].to_string().contains("MAINTENANCE") {
            evidence["id"].take();
            evidence["sha256"].take();
        }
    }
    for pack in case["decision"]["packs"].as_array_mut().unwrap() {
        for field in ["version", "sha256", "decision"] {
            pack[field].take();
        }
    }
}

/// Reads everything that the release stored, and certifies two cases that it left unfinished.
async fn assert_release_data_works(release: Release, settings: Settings, mut calls: RecordedCalls) {
    for read in &mut calls.reads {
        if read.answer["state"] == "CASE_STATE_READY" {
            allow_new_decision(&mut read.answer);
        }
    }

    let mut databases = Vec::new();
    for role in Role::ALL {
        let database = connect(&settings.database(role)).await.unwrap();
        migrate(&database, &Settings::default().service(role).migrations())
            .await
            .unwrap();
        if role == Role::Clearance {
            stored_cases::assert_cases_keep_their_content(release, &database).await;
        }
        databases.push((role, database));
    }
    let upgraded = UpgradedSuite::start(settings.clone()).await;

    // The ready case is decided again under today's rules, whose reasons may be others.
    let find_case = |reads: &[Call], state: &str| {
        let has_state = |read: &Call| read.answer["state"] == state;
        reads.iter().position(has_state).unwrap()
    };
    let ready = calls
        .reads
        .remove(find_case(&calls.reads, "CASE_STATE_READY"));
    let draft = &calls.reads[find_case(&calls.reads, "CASE_STATE_DRAFT")];

    let mut differences = upgraded.replay_calls(&calls.reads).await;
    if release == LAST_RELEASE {
        differences.extend(upgraded.replay_calls(&calls.writes).await);
    }
    differences.extend(upgraded.replay_calls(&calls.access).await);
    assert!(differences.is_empty(), "{}", differences.join("\n"));

    upgraded.certify_case(&ready).await;
    upgraded.certify_case(draft).await;
    let certified = calls
        .reads
        .iter()
        .find(|read| read.answer["qrText"].is_string())
        .unwrap();
    upgraded
        .assert_valid(&certified.caller, &certified.answer)
        .await;

    upgraded.stop().await;
    for (role, database) in databases {
        assert_eq!(invariants::check(&database).await.unwrap(), [], "{role}");
    }

    if !calls.orders.is_empty() {
        assert_orders_are_kept(settings, &calls.orders).await;
    }
}

/// Repeats the lookups with the provider of `tests/released/orders.py`, whose adapter is down.
async fn assert_orders_are_kept(mut settings: Settings, lookups: &[Call]) {
    let provider = SourceConfig {
        profile: "provider".to_owned(),
        base_url: "http://127.0.0.1:1".to_owned(),
        name: "Acme Reports".to_owned(),
        simulated: true,
        commercial: Some(true),
        daily_orders: Some(2),
        retries: 0,
        ..SourceConfig::default()
    };
    let sources = &mut settings.maintenance.service.sources;
    sources.insert("acme".to_owned(), provider);
    let upgraded = UpgradedSuite::start(settings).await;

    let differences = upgraded.replay_calls(lookups).await;

    assert!(differences.is_empty(), "{}", differences.join("\n"));
    upgraded.stop().await;
}

async fn assert_sqlite_data_works(release: Release) {
    let (folder, calls) = unpack_release(release, "sqlite");
    Box::pin(assert_release_data_works(
        release,
        Settings::in_folder(&folder.0),
        calls,
    ))
    .await;
    folder.remove();
}

async fn assert_postgres_dump_works(release: Release) {
    let (folder, calls) = unpack_release(release, "postgres");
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
    let mut settings = Settings::in_folder(&folder.0);
    set_all_databases(&mut settings, async |role| {
        format!("{url}?options=-csearch_path%3D{role}")
    })
    .await;
    Box::pin(assert_release_data_works(release, settings, calls)).await;
    folder.remove();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_rest_route_answers_with_the_status_and_reason_of_the_last_release() {
    let (folder, calls) = unpack_release(LAST_RELEASE, "sqlite");
    assert_eq!(calls.routes.len(), ROUTES_OF_LAST_RELEASE);
    let upgraded = UpgradedSuite::start(Settings::in_folder(&folder.0)).await;
    let (_, no_route) = upgraded
        .send(&calls.routes[0].caller, "GET", "/v1/nothing", None)
        .await;

    let reason = |response: &Value| response["details"][0]["reason"].clone();
    let mut differences = Vec::new();
    for call in &calls.routes {
        let (method, path) = (&call.method, &call.path);
        let (status, response) = upgraded
            .send(&call.caller, method, path, call.body.as_ref())
            .await;

        // A missing route has the status and the reason of a missing record.
        if response == no_route
            || (status, reason(&response)) != (call.status, reason(&call.answer))
        {
            differences.push(format!(
                "{method} {path} was {}, is {status}: {response}",
                call.status
            ));
        }
    }

    differences.retain(|difference| !is_intended_break(difference));
    assert!(differences.is_empty(), "{}", differences.join("\n"));
    upgraded.stop().await;
    folder.remove();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn invoice_of_version_0_3_0_keeps_its_number_and_content_after_a_change() {
    let (folder, calls) = unpack_release("0.3.0", "sqlite");
    let printed = calls
        .writes
        .iter()
        .find(|call| call.path == "/v1/papers:print")
        .unwrap();
    let (exporter, request) = (&printed.caller, printed.body.clone().unwrap());
    let upgraded = UpgradedSuite::start(Settings::in_folder(&folder.0)).await;

    let new_price = json!({ "cars": [{ "caseId": request["case_ids"][0], "price": "9900" }] });
    upgraded
        .post(exporter, "/v1/cars:batchUpdate", new_price)
        .await;
    let revision = json!({ "paperId": printed.answer["printNumber"] });
    upgraded.post(exporter, "/v1/papers:issue", revision).await;
    let revised = upgraded.post(exporter, &printed.path, request).await;
    let path = format!(
        "/v1/paperPrints/{}:download?language=en",
        printed.answer["printNumber"].as_str().unwrap()
    );
    let (_, first) = upgraded.send(exporter, "GET", &path, None).await;

    assert_eq!(revised["paperNumber"], printed.answer["paperNumber"]);
    assert_eq!(revised["revision"], 1);
    let lines = lines_of(&first);
    for text in [
        "Alatau Motors LLP",
        "USD 9,400.50",
        "nine thousand four hundred and 50/100",
    ] {
        assert!(contains_text(&lines, text), "{text} is not in {lines:?}");
    }
    upgraded.stop().await;
    folder.remove();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn each_invoice_revision_of_version_0_4_0_keeps_its_total() {
    let (folder, calls) = unpack_release("0.4.0", "sqlite");
    let downloads: Vec<_> = calls
        .reads
        .iter()
        .filter(|call| call.path.starts_with("/v1/paperPrints/"))
        .collect();
    // Both revisions of one invoice, a void invoice, and the invoice of another car.
    let totals = ["12,600.00", "12,500.00", "12,400.00", "9,400.50"];
    assert_eq!(downloads.len(), totals.len());
    let upgraded = UpgradedSuite::start(Settings::in_folder(&folder.0)).await;

    for (download, total) in downloads.into_iter().zip(totals) {
        let path = format!("{}?language=en", download.path);
        let (_, file) = upgraded.send(&download.caller, "GET", &path, None).await;

        let lines = lines_of(&file);
        assert!(contains_text(&lines, total), "{total} is not in {lines:?}");
    }
    upgraded.stop().await;
    folder.remove();
}

/// Defines the tests of one release.
macro_rules! release_tests {
    ($module:ident, $release:literal) => {
        mod $module {
            #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
            async fn sqlite_data_of_an_earlier_release_is_readable_and_its_cases_get_certified() {
                super::assert_sqlite_data_works($release).await;
            }

            #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
            #[ignore = "needs a PostgreSQL cluster: tests/run all starts one"]
            async fn postgres_dump_of_an_earlier_release_is_readable_and_its_cases_get_certified() {
                super::assert_postgres_dump_works($release).await;
            }
        }
    };
}

/// No release with an archive wrote this format. So the last program that could write it was run
/// on databases that allowed no newer one.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn data_in_the_storage_format_packed_is_readable_and_its_cases_get_certified() {
    assert_sqlite_data_works("packed").await;
}

release_tests!(commit_91a9dda, "91a9dda");
release_tests!(commit_732d9e0, "732d9e0");
release_tests!(commit_481b2513, "481b2513");
release_tests!(version_0_3_0, "0.3.0");
release_tests!(version_0_4_0, "0.4.0");
release_tests!(version_0_5_0, "0.5.0");
release_tests!(version_0_6_0, "0.6.0");
release_tests!(version_0_7_0, "0.7.0");
