//! An exporter's office for the tests: its installation, its cars, and the calls that it makes over HTTP.

use std::time::{Duration, Instant};

use reqwest::{Client, Method};
use serde_json::{Value, json};
use tongguan::{Settings, dossier};
use tongguan_access::Role;
use tongguan_certificate::Digest;
use tongguan_vocabulary::Vin;

use super::yard::eventually;
use crate::test_server::{CALL_TIMEOUT, TestServer};

pub(super) const EXPORTER: &str = "91654004MA8TGD002K";
pub(super) const BODY: &str = "91654004MA8TGD012L";

/// A caller: its role and the credit code of its organisation.
pub(super) type Party = (Role, &'static str);

pub(super) const CLERK: Party = (Role::Exporter, EXPORTER);
pub(super) const OFFICER: Party = (Role::LicenceOfficer, EXPORTER);
pub(super) const INSPECTOR: Party = (Role::InspectionBody, BODY);

/// The day of the test's clock.
pub(super) fn today() -> Value {
    json!({ "year": 2026, "month": 3, "day": 2 })
}

/// A day of the month of the test's clock.
pub(super) fn march(day: u32) -> Value {
    json!({ "year": 2026, "month": 3, "day": day })
}

/// The data of a sample dossier, with a VIN for which no maintenance records are simulated.
fn sample_car(number: &str) -> Value {
    let (_, text) = dossier::samples()
        .into_iter()
        .find(|(name, _)| name.starts_with(number))
        .unwrap();

    let sample: Value = serde_json::from_str(text).unwrap();
    let sample_vin = sample["vehicle"]["vin"].as_str().unwrap();
    let vin: Vin = sample_vin.replace("TGD", "AB2").parse().unwrap();
    serde_json::from_str(&text.replace(sample_vin, vin.with_check_digit().as_str())).unwrap()
}

pub(super) fn petrol_car() -> Value {
    sample_car("01")
}

pub(super) fn electric_car() -> Value {
    sample_car("02")
}

/// An electric car that was first registered four months ago.
pub(super) fn young_car() -> Value {
    let mut car = sample_car("17");
    car["vehicle"]["first_registered"] = json!({ "year": 2025, "month": 11, "day": 2 });
    car
}

pub(super) fn vin_of(car: &Value) -> &str {
    car["vehicle"]["vin"].as_str().unwrap()
}

pub(super) fn text(value: &Value) -> String {
    value.as_str().unwrap().to_owned()
}

/// The reason of a refused call.
pub(super) fn refusal_of(response: &Value) -> &str {
    response["details"][0]["reason"]
        .as_str()
        .unwrap_or("not refused")
}

/// The task of this kind, such as `DOCUMENTS`.
pub(super) fn task<'a>(car: &'a Value, kind: &str) -> &'a Value {
    let tasks = car["tasks"].as_array().unwrap();
    let name = format!("TASK_KIND_{kind}");
    tasks.iter().find(|task| task["kind"] == name).unwrap()
}

/// The codes of the requirements that block a task.
pub(super) fn blocking_requirements(task: &Value) -> Vec<String> {
    let requirements = task["requirements"].as_array().into_iter().flatten();
    requirements
        .filter(|requirement| requirement["blocks"] == true)
        .map(|requirement| text(&requirement["code"]))
        .collect()
}

/// A PDF with this title, as a scanner writes it.
pub(super) fn small_pdf(title: &str) -> Vec<u8> {
    format!(
            "%PDF-1.7\n1 0 obj << /Title ({title}) >> endobj\n2 0 obj << >> stream\nBT (A scan) Tj ET\nendstream endobj\nstartxref\n9\n%%EOF\n"
        ).into()
}

pub(super) struct Office {
    pub(super) server: TestServer,
    client: Client,
    pub(super) contract_id: String,
    pub(super) body_id: String,
    /// If set, `post_as` sends each write twice.
    pub(super) repeater: Option<super::repeats::Repeater>,
}

impl Office {
    /// Starts an installation with a company, an inspection body and a contract.
    pub(super) async fn open(settings: Settings) -> Self {
        Self::open_on(Box::pin(TestServer::start(settings, &[])).await.unwrap()).await
    }

    pub(super) async fn open_on(server: TestServer) -> Self {
        let mut office = Self {
            server,
            client: Client::new(),
            contract_id: String::new(),
            body_id: String::new(),
            repeater: None,
        };

        let body = json!({ "body": petrol_car()["inspection_body"] });
        let operator = (Role::Operator, EXPORTER);
        let body = office.post_as(operator, "/v1/inspectionBodies", body).await;
        office.body_id = text(&body["id"]);

        office.save_company("CREDIT_STATE_CLEAN").await;
        let contract = json!({ "contract": Self::contract_terms() });
        let contract = office.post("/v1/contracts", contract).await;
        office.contract_id = text(&contract["contractId"]);
        office
    }

    pub(super) fn contract_terms() -> Value {
        json!({
            "number": "HT-2026-0001",
            "date": { "year": 2026, "month": 2, "day": 5 },
            "buyer": { "name": "ТОО «Алатау Моторс»", "kind": "company", "purpose": "commercial" },
            "destination": "KZ",
            "currency": "USD",
            "transportMode": "road",
            "customsOffice": "霍尔果斯海关",
            "departure": { "year": 2026, "month": 3, "day": 20 },
            "arrival": { "year": 2026, "month": 3, "day": 26 },
            "afterSalesTerms": true,
            "inspectionBody": BODY,
        })
    }

    /// The day that lies this many days after the server's today.
    pub(super) fn day_after(&self, days: i64) -> Value {
        let day = self.server.clock.today_in_china() + time::Duration::days(days);
        json!({ "year": day.year(), "month": u8::from(day.month()), "day": day.day() })
    }

    /// Gives the contract another departure and arrival.
    pub(super) async fn move_trip(&self, departure: Value, arrival: Value) {
        let mut terms = Self::contract_terms();
        terms["departure"] = departure;
        terms["arrival"] = arrival;

        let path = format!("/v1/contracts/{}:update", self.contract_id);
        self.post(&path, json!({ "contract": terms })).await;
    }

    pub(super) async fn save_company(&self, credit_state: &str) {
        self.save_exporter(petrol_car()["exporter"].take(), credit_state)
            .await;
    }

    pub(super) async fn save_exporter(&self, mut company: Value, credit_state: &str) {
        company["creditState"] = json!(credit_state);
        company["unrectifiedViolations"] = json!(false);
        company["appraisers"] = json!(5);
        company["commerceAuthority"] = json!("新疆维吾尔自治区商务厅");
        self.post("/v1/company:save", json!({ "company": company }))
            .await;
    }

    /// Returns the response, also if it is a refusal.
    pub(super) async fn send(
        &self,
        party: Option<Party>,
        method: Method,
        path: &str,
        body: Vec<u8>,
    ) -> Value {
        // The server's clock stands still, so its quotas would not refill.
        self.server.clock.advance(time::Duration::milliseconds(100));

        let url = format!("{}{path}", self.server.address);
        let mut request = self
            .client
            .request(method, url)
            .header("grpc-timeout", CALL_TIMEOUT)
            .body(body);
        if let Some((role, organisation)) = party {
            request = request.bearer_auth(self.server.token_of(role, organisation));
        }
        request.send().await.unwrap().json().await.unwrap()
    }

    pub(super) async fn get_as(&self, party: Party, path: &str) -> Value {
        self.send(Some(party), Method::GET, path, Vec::new()).await
    }

    pub(super) async fn get(&self, path: &str) -> Value {
        self.get_as(CLERK, path).await
    }

    pub(super) async fn post_as(&self, party: Party, path: &str, body: Value) -> Value {
        let body = crate::platform::accept_test_by_default(path, body);
        if let Some(repeater) = &self.repeater {
            return Box::pin(repeater.send_twice(self, party, path, &body)).await;
        }
        self.send(Some(party), Method::POST, path, body.to_string().into())
            .await
    }

    /// A call of the clerk that must succeed, for every car that it names.
    pub(super) async fn post(&self, path: &str, body: Value) -> Value {
        let response = self.post_as(CLERK, path, body).await;

        assert_eq!(refusal_of(&response), "not refused", "{path}: {response}");
        for result in response["results"].as_array().into_iter().flatten() {
            assert!(result["problem"].is_null(), "{path}: {result}");
        }
        response
    }

    pub(super) async fn car(&self, id: &str) -> Value {
        self.get(&format!("/v1/cars/{id}")).await
    }

    /// Waits until a field of the car has this value, which a background task sets.
    pub(super) async fn wait_for(&self, id: &str, field: &str, value: &str) -> Value {
        // `GetCar` finds a suspension by itself. Only a list shows that the worker has found it.
        if value == "STATE_SUSPENDED" {
            let path = format!("/v1/cars?caseIds={id}");
            eventually(async || {
                let listed = self.get(&path).await["cars"][0].take();
                (listed[field] == value)
                    .then_some(())
                    .ok_or(listed.to_string())
            })
            .await;
        }
        self.wait_until(id, |car| car[field] == value).await
    }

    /// Waits until a background task has brought the car into this condition.
    pub(super) async fn wait_until(&self, id: &str, is_reached: impl Fn(&Value) -> bool) -> Value {
        const TIMEOUT: Duration = Duration::from_mins(1);

        let started_at = Instant::now();
        loop {
            let car = self.car(id).await;
            if is_reached(&car) {
                return car;
            }
            assert!(
                started_at.elapsed() < TIMEOUT,
                "the car stays as it is: {car:#}"
            );
        }
    }

    /// Registers a car and takes it on under the contract. Returns the id of its case.
    pub(super) async fn take_on(&self, car: &Value) -> String {
        self.post("/v1/vehicles", json!({ "vehicle": car["vehicle"] }))
            .await;

        let path = format!("/v1/contracts/{}/cars:batchAdd", self.contract_id);
        let new_car = json!({ "vin": vin_of(car), "price": "9400.5" });
        let added = self.post(&path, json!({ "cars": [new_car] })).await;
        text(&added["results"][0]["caseId"])
    }

    /// Enters police status, transfer and commodity code.
    pub(super) async fn enter_data(&self, id: &str, car: &Value) {
        let vehicle = format!("/v1/vehicles/{}", vin_of(car));
        let status = json!({ "letters": ["A"] });
        self.post(&format!("{vehicle}:recordStatus"), status).await;

        let transfer = json!({ "transfer": car["transfer"], "document": "TG0000000001" });
        self.post(&format!("{vehicle}:recordTransferPendingExport"), transfer)
            .await;

        let update = json!({ "caseId": id, "commodityCode": car["trip"]["commodity_code"] });
        self.post("/v1/cars:batchUpdate", json!({ "cars": [update] }))
            .await;
    }

    pub(super) async fn inspect(&self, car: &Value) {
        let mut report = car["inspection"].clone();
        report["body"] = json!(self.body_id);

        let request = json!({ "report": report });
        let response = self.post_as(INSPECTOR, "/v1/inspections", request).await;
        assert_eq!(refusal_of(&response), "not refused", "{response}");
    }

    /// Stores a small PDF with this title, and returns its hash.
    pub(super) async fn upload(&self, title: &str) -> String {
        self.upload_bytes(small_pdf(title)).await
    }

    pub(super) async fn upload_bytes(&self, file: Vec<u8>) -> String {
        let sha256 = Digest::of(&file).to_string();

        let path = format!("/v1/documentFiles/{sha256}");
        let stored = self.send(Some(CLERK), Method::PUT, &path, file).await;
        assert_eq!(stored["sha256"], sha256, "{stored}");
        sha256
    }

    /// Attaches a scan of its own to a car for each of these codes.
    pub(super) async fn attach(&self, id: &str, codes: &[&str]) {
        let mut scans = Vec::new();
        for code in codes {
            let sha256 = self.upload(&format!("{code} {id}")).await;
            scans.push(json!({ "sha256": sha256, "code": code, "caseIds": [id], "sealed": true }));
        }
        self.post("/v1/cars:batchAttachScans", json!({ "scans": scans }))
            .await;
    }

    /// Attaches the documents that all cars of the contract share, and the reports that the inspection body sent.
    pub(super) async fn attach_shared_documents(&self) {
        let contract = &self.contract_id;
        let mut scans =
            vec![json!({ "code": "inspection-report", "contractId": contract, "sealed": true })];
        for code in [
            "sales-contract",
            "exporter-declaration",
            "inspection-body-declaration",
        ] {
            let sha256 = self.upload(code).await;
            scans.push(
                json!({ "sha256": sha256, "code": code, "contractId": contract, "sealed": true }),
            );
        }
        self.post("/v1/cars:batchAttachScans", json!({ "scans": scans }))
            .await;
    }

    /// Takes the electric car as far as its submission. Returns the id of its case.
    pub(super) async fn prepare_electric_car(&self) -> String {
        self.prepare(&electric_car()).await
    }

    /// Takes a car as far as its submission. Returns the id of its case.
    pub(super) async fn prepare(&self, car: &Value) -> String {
        let id = self.take_on(car).await;
        self.enter_data(&id, car).await;
        self.inspect(car).await;
        self.attach(&id, &["registration-certificate"]).await;
        self.attach_shared_documents().await;
        id
    }

    /// Submits one car, and puts it into a batch. Returns the id of the batch.
    pub(super) async fn submit_and_batch(&self, id: &str) -> String {
        let cars = json!({ "caseIds": [id] });
        self.post("/v1/cars:batchSubmit", cars.clone()).await;
        self.wait_for(id, "caseState", "CASE_STATE_READY").await;

        let formed = self.post("/v1/licenceBatches:form", cars).await;
        text(&formed["batches"][0]["batchId"])
    }

    pub(super) async fn report_licence(&self, batch: &str, number: &str) -> Value {
        let path = format!("/v1/licenceBatches/{batch}:reportLicence");
        let licence = json!({ "licenceNumber": number, "issued": today() });
        self.post_as(CLERK, &path, licence).await
    }

    /// The company's own officer permits a car, or reinstates its certificate.
    pub(super) async fn permit(&self, id: &str) {
        let decision = json!({ "outcome": "OUTCOME_READY", "reason": "we have seen the papers" });
        let path = format!("/v1/cases/{id}:decide");
        let response = self.post_as(OFFICER, &path, decision).await;
        assert_eq!(refusal_of(&response), "not refused", "{response}");
    }

    pub(super) async fn report_exit(&self, id: &str, declaration: &str) -> Value {
        let exit = json!({ "caseIds": [id], "date": today(), "declarationNumber": declaration });
        self.post_as(CLERK, "/v1/cars:batchReportExits", exit).await
    }
}
