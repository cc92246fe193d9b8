//! Two promises that hold for every method of the OpenAPI document: a token without a company finds
//! no company's records, and no GET writes.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::time::Duration;

use futures::{StreamExt as _, stream};
use reqwest::{Client, Method};
use serde_json::{Map, Value, json};
use tongguan::{Installation as _, Settings};
use tongguan_access::{Grant, Role};
use tongguan_storage::sqlx::{self, AssertSqlSafe};
use tongguan_storage::{On, close, connect};

use super::invoices::numbered_car;
use super::office::{CLERK, EXPORTER, OFFICER, Office, Party, petrol_car, text, vin_of};
use super::yard::eventually;
use super::{TempFolder, own_installation};
use crate::browser::Session;
use crate::console_walk::kind_of_page;
use crate::console_walk::page::list_links;

const SECOND_EXPORTER: Party = (Role::Exporter, "91440300MA5DA1XX2P");
const AGENT: Party = (Role::MarketplaceAgent, "91110105MA00AAAA1C");

/// A stream that is silent for this long has sent all that it has.
const STREAM_SILENCE: Duration = Duration::from_millis(500);

/// The tables that a read may change: logs, records of access, and what the background work keeps.
const LOGS: [&str; 12] = [
    "audit_entries",
    "audit_logs",
    "audit_subjects",
    "requests",
    "vault_looks",
    "paper_prints",
    "paper_print_cases",
    "sessions",
    "leases",
    "event_feeds",
    "followed",
    "database_marks",
];

/// The values that a request gets for its parameters and fields, by their JSON names.
type Ids = BTreeMap<&'static str, Value>;

struct Call {
    method: Method,
    path: String,
    body: Option<Value>,
}

impl Call {
    fn mentions(&self, value: &str) -> bool {
        self.path.contains(value)
            || self
                .body
                .as_ref()
                .is_some_and(|body| body.to_string().contains(value))
    }

    /// Returns the status and all that the answer has to say.
    async fn send(&self, client: &Client, address: &str, token: &str) -> (u16, String) {
        let mut request = client.request(self.method.clone(), format!("{address}{}", self.path));
        if let Some(body) = &self.body {
            request = request
                .header("content-type", "application/json")
                .body(body.to_string());
        }
        let sending = request
            .bearer_auth(token)
            .header("x-purpose", "a test")
            .send();

        // A stream without events may not even send its head.
        let timeout = if self.path.contains(":watch") {
            STREAM_SILENCE
        } else {
            Duration::from_mins(1)
        };
        let Ok(response) = tokio::time::timeout(timeout, sending).await else {
            return (200, String::new());
        };
        let mut response = response.unwrap();
        let mut content = Vec::new();
        while let Ok(Ok(Some(chunk))) = tokio::time::timeout(timeout, response.chunk()).await {
            content.extend(chunk);
        }
        (
            response.status().as_u16(),
            String::from_utf8_lossy(&content).into_owned(),
        )
    }
}

/// For each operation, one call that names only what its path needs, and one for each further id that it takes.
fn list_calls(document: &Value, ids: &Ids) -> Vec<Call> {
    let as_text = |value: &Value| text(value.get(0).unwrap_or(value));
    let mut calls = Vec::new();

    for (template, operations) in document["paths"].as_object().unwrap() {
        for (method, operation) in operations.as_object().unwrap() {
            let method: Method = method.to_uppercase().parse().unwrap();
            let mut path = template.clone();
            let mut queries = vec![String::new()];
            for parameter in operation["parameters"].as_array().into_iter().flatten() {
                let name = parameter["name"].as_str().unwrap_or_default();
                if parameter["in"] == "path" {
                    let id = ids
                        .get(name.rsplit('.').next().unwrap())
                        .unwrap_or(&ids["caseId"]);
                    path = path.replace(&format!("{{{name}}}"), &as_text(id));
                } else if let Some(id) = ids.get(name) {
                    queries.push(format!("?{name}={}", as_text(id)));
                }
            }

            let schema = &operation["requestBody"]["content"]["application/json"]["schema"];
            let schema = match schema["$ref"].as_str() {
                Some(reference) => document.pointer(&reference[1..]).unwrap(),
                None => schema,
            };
            let mut bodies = vec![(method != Method::GET).then(|| json!({}))];
            for name in schema["properties"]
                .as_object()
                .into_iter()
                .flat_map(Map::keys)
            {
                bodies.extend(ids.get(name.as_str()).map(|id| Some(json!({ name: id }))));
            }

            for query in &queries {
                calls.extend(bodies.iter().map(|body| Call {
                    method: method.clone(),
                    path: format!("{path}{query}"),
                    body: body.clone(),
                }));
            }
        }
    }
    calls
}

impl Office {
    /// Certifies a car, which has no packing list yet and an outdated invoice. Returns the ids of its records.
    async fn prepare_records(&self) -> Ids {
        let company = json!({ "company": { "bankDetails": "Account 6222 0000" } });
        self.post("/v1/company:save", company).await;
        let (batch, [id]) = self.sell_cars::<1>().await;
        self.set_price(&id, "9876").await;

        let case = self.get(&format!("/v1/cases/{id}")).await;
        let invoice = self.get("/v1/issuedPapers").await["papers"][0]["paperId"].take();
        let inspection = self.get("/v1/inspections").await["inspections"][0]["id"].take();
        Ids::from([
            ("caseId", json!(id)),
            ("caseIds", json!([id])),
            ("vin", case["vin"].clone()),
            ("vins", json!([case["vin"]])),
            ("batchId", json!(batch)),
            ("contractId", json!(self.contract_id)),
            ("certificateId", case["certificateId"].clone()),
            ("exporterCode", json!(EXPORTER)),
            ("code", json!(EXPORTER)),
            ("id", inspection),
            ("paperId", invoice.clone()),
            ("printNumber", invoice),
            ("sha256", case["documents"][0]["sha256"].clone()),
            ("kind", json!("packing-list")),
            ("market", json!("KZ")),
        ])
    }

    /// Sends the calls, some at a time, and returns each with its status and its answer.
    async fn send_all<'a>(&self, calls: &'a [Call], token: &str) -> Vec<(&'a Call, u16, String)> {
        let client = Client::new();
        let send = async |call: &'a Call| {
            let (status, answer) = call.send(&client, &self.server.address, token).await;
            assert_ne!(status, 429, "{}: {answer}", call.path);
            (call, status, answer)
        };
        stream::iter(calls).map(send).buffered(4).collect().await
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn token_without_a_company_finds_no_record_of_any_company() {
    let folder = TempFolder::fresh();
    let office = Box::pin(Office::open_for_invoices(own_installation(&folder))).await;
    let mut ids = Box::pin(office.prepare_records()).await;
    let mut company = petrol_car()["exporter"].take();
    company["code"] = json!(SECOND_EXPORTER.1);
    let contract = json!({ "contract": Office::contract_terms() });
    let [second_car, agents_car] = [7, 8].map(numbered_car);
    for (party, path, body) in [
        (
            SECOND_EXPORTER,
            "/v1/company:save",
            json!({ "company": company }),
        ),
        (SECOND_EXPORTER, "/v1/contracts", contract),
        (
            SECOND_EXPORTER,
            "/v1/vehicles",
            json!({ "vehicle": second_car["vehicle"] }),
        ),
        (
            AGENT,
            "/v1/vehicles",
            json!({ "vehicle": agents_car["vehicle"] }),
        ),
    ] {
        let response = office.post_as(party, path, body).await;
        assert!(response["message"].is_null(), "{path}: {response}");
    }
    let request = json!({ "markets": ["KZ"], "listings": [{ "key": "1", "vin": ids["vin"] }] });
    let staffs_job = office
        .post_as((Role::Integrator, ""), "/v1/readinessJobs", request)
        .await;
    ids.insert("job", json!(text(&staffs_job["name"]).rsplit('/').next()));
    let case_path = format!("/v1/cases/{}", text(&ids["caseId"]));
    let case = office.get(&case_path).await;

    let mut secrets = [
        "caseId",
        "vin",
        "batchId",
        "contractId",
        "certificateId",
        "id",
        "job",
    ]
    .map(|name| text(&ids[name]))
    .to_vec();
    secrets.extend(
        [
            EXPORTER,
            SECOND_EXPORTER.1,
            AGENT.1,
            vin_of(&second_car),
            vin_of(&agents_car),
            "Account 6222",
            "Алатау",
            "ENGINE00",
        ]
        .map(str::to_owned),
    );
    let mut calls = list_calls(&office.get("/openapi.json").await, &ids);
    // The log of requests would repeat the ids that these very calls send, so it is read only now.
    calls.retain(|call| !call.path.starts_with("/v1/requests"));
    let mint_token = |role| {
        let grant = Grant::new(office.server.tenant.clone(), "nobody").role(role);
        office.server.suite.access.mint_token(&grant)
    };
    let own_log = Call {
        method: Method::GET,
        path: "/v1/requests".to_owned(),
        body: None,
    };
    let (status, log) = own_log
        .send(
            &Client::new(),
            &office.server.address,
            &mint_token(Role::Exporter),
        )
        .await;
    assert!(status == 200 && !log.contains("/v1/c"), "{log}");
    let list_leaks = async |token: String| {
        let mut leaks = BTreeSet::new();
        for (call, _, answer) in office.send_all(&calls, &token).await {
            let leaked = secrets
                .iter()
                .filter(|secret| answer.contains(*secret) && !call.mentions(secret));
            leaks.extend(leaked.map(|secret| format!("{} {}: {secret}", call.method, call.path)));
        }
        leaks
    };

    for role in [Role::Exporter, Role::MarketplaceAgent] {
        let leaks = list_leaks(mint_token(role)).await;

        assert!(leaks.is_empty(), "{role}: {leaks:#?}");
    }
    assert_eq!(office.get(&case_path).await, case);
    // The same calls do find the records for somebody who may read them.
    let found = list_leaks(office.server.token(Role::Auditor)).await;
    assert!(found.len() > 50, "{found:#?}");
    office.server.stop().await;
    folder.remove();
}

/// The rows of every table that is no log, by service and table. The index of the search is left
/// out: a search brings it up to date from the other columns.
async fn read_tables(settings: &Settings) -> BTreeMap<String, String> {
    const TABLES: &str = "
        select t.name, group_concat('quote(\"' || c.name || '\")', ' || ')
        from sqlite_master t, pragma_table_info(t.name) c
        where t.type = 'table' and c.name not in ('search_text', 'searched_version')
        group by t.name";

    let mut contents = BTreeMap::new();
    for role in tongguan::Role::ALL {
        let database = connect(&settings.database(role)).await.unwrap();
        let On::Sqlite(pool) = &database else {
            unreachable!("the test runs on SQLite")
        };
        let tables: Vec<(String, String)> = sqlx::query_as(TABLES).fetch_all(pool).await.unwrap();
        for (table, columns) in tables {
            let sql = format!("select coalesce(group_concat({columns}), '') from {table}");
            let rows = sqlx::query_scalar(AssertSqlSafe(sql))
                .fetch_one(pool)
                .await
                .unwrap();
            if !LOGS.contains(&table.as_str()) {
                contents.insert(format!("{role}.{table}"), rows);
            }
        }
        close(&database).await;
    }
    contents
}

/// Waits until the background work has left the tables unchanged for several reads, and returns them.
async fn read_settled_tables(settings: &Settings) -> BTreeMap<String, String> {
    let mut tables = BTreeMap::new();
    let mut equal_reads = 0;
    eventually(async || {
        let later = read_tables(settings).await;
        equal_reads = if later == tables { equal_reads + 1 } else { 0 };
        tables = later;
        (equal_reads >= 8).ok_or_else(|| "the background work goes on".to_owned())
    })
    .await;
    tables
}

/// Opens one page of each kind to which the console links, and every download.
async fn open_console_pages(session: &Session) -> usize {
    let mut queue = VecDeque::from(["/console/".to_owned()]);
    let mut opened = BTreeSet::new();

    while let Some(address) = queue.pop_front() {
        let kind = if address.contains("format=") {
            address.clone()
        } else {
            kind_of_page(&address)
        };
        if address.starts_with("/console") && opened.insert(kind) {
            let response = session.get(&address).await;
            let location = response
                .headers()
                .get("location")
                .and_then(|value| value.to_str().ok());
            queue.extend(location.map(str::to_owned));
            queue.extend(list_links(&response.text().await.unwrap(), &address));
        }
    }
    opened.len()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_get_writes_anything_but_logs() {
    let folder = TempFolder::fresh();
    let settings = own_installation(&folder);
    let office = Box::pin(Office::open_for_invoices(settings.clone())).await;
    let mut ids = Box::pin(office.prepare_records()).await;
    let document = office.get("/openapi.json").await;
    let mut calls = list_calls(&document, &ids);
    for kind in ["invoice", "proforma-invoice", "sales-contract"] {
        ids.insert("kind", json!(kind));
        calls.extend(
            list_calls(&document, &ids)
                .into_iter()
                .filter(|call| call.mentions(kind)),
        );
    }
    calls.retain(|call| call.method == Method::GET);
    let [clerk, officer] =
        [CLERK, OFFICER].map(|(role, company)| office.server.token_of(role, company));
    let session = Session::sign_in(&office.server.address, &clerk).await;
    // The first read of events starts to copy them into the gateway's log.
    office.get("/v1/events").await;
    let issued = office.get("/v1/issuedPapers").await;
    let before = read_settled_tables(&settings).await;

    let mut answers = office.send_all(&calls, &clerk).await;
    answers.extend(office.send_all(&calls, &officer).await);
    let pages = open_console_pages(&session).await;

    let after = read_settled_tables(&settings).await;
    let changed: Vec<&String> = after
        .keys()
        .filter(|table| after[*table] != before[*table])
        .collect();
    assert!(changed.is_empty(), "{changed:?}");
    assert_eq!(office.get("/v1/issuedPapers").await, issued);
    let downloads = answers
        .iter()
        .filter(|(call, status, _)| call.path.contains("/papers/") && *status == 200);
    assert!(downloads.count() >= 8 && pages >= 15, "{pages} pages");
    office.server.stop().await;
    folder.remove();
}
