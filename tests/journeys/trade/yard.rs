//! Several cars that share a contract, a licence and an invoice.

use std::time::{Duration, Instant};

use serde_json::{Value, json};

use super::invoices::numbered_car;
use super::office::{CLERK, Office, text};
use crate::browser::Session;
use crate::platform::mark_as_not_met;

pub(super) const LICENCE: &str = "26-65-100001";
pub(super) const DECLARATION: &str = "940220260000000001";

/// A petrol car with an inspection of its own.
pub(super) fn yard_car(number: usize) -> Value {
    let mut car = numbered_car(number);
    let report = &mut car["inspection"];
    report["inspector"] = json!(format!("TG-1{number:02}"));
    report["report_number"] = json!(format!("HGS-2026-1{number:04}"));
    for photograph in report["evidence"].as_array_mut().unwrap() {
        photograph["sha256"] = json!(format!("{number:02}{}", &text(&photograph["sha256"])[2..]));
    }
    for measurement in report["measurements"].as_array_mut().unwrap() {
        measurement["value"] =
            json!(measurement["value"].as_f64().unwrap() * (1.0 + 0.01 * number as f64));
    }
    car
}

/// A car of the yard as it is inspected again under the VIN of an unused number.
pub(super) fn yard_car_under_other_vin(number: usize, unused_number: usize) -> Value {
    let (mut car, mut unused) = (yard_car(number), yard_car(unused_number));
    car["vehicle"]["vin"] = unused["vehicle"]["vin"].take();
    car["inspection"] = unused["inspection"].take();
    car["inspection"]["vehicle"]["engine_number"] = car["vehicle"]["engine_number"].clone();
    car
}

/// A car whose report is of this day, and names no last day.
pub(super) fn with_open_ended_report(mut car: Value, tested_on: Value) -> Value {
    car["inspection"]["date"] = tested_on;
    car["inspection"]["valid_until"] = Value::Null;
    car
}

/// A car with a further report of this day, which finds a flood. The report has the photographs
/// and measurements of an unused number.
pub(super) fn with_flood_report(mut car: Value, unused_number: usize, day: Value) -> Value {
    let mut report = yard_car(unused_number)["inspection"].take();
    report["vehicle"] = car["inspection"]["vehicle"].take();
    report["date"] = day;
    mark_as_not_met(&mut report, "history.flood");
    car["inspection"] = report;
    car
}

/// The items of a list, which the API leaves out if it is empty.
pub(super) fn items(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}

pub(super) fn warning_codes(record: &Value) -> Vec<String> {
    items(&record["warnings"])
        .iter()
        .map(|warning| text(&warning["code"]))
        .collect()
}

/// Waits for work in the background until `check` finds no fault.
pub(super) async fn eventually(mut check: impl AsyncFnMut() -> Result<(), String>) {
    let started_at = Instant::now();
    let mut pause = tokio::time::interval(Duration::from_millis(200));
    while let Err(fault) = check().await {
        assert!(started_at.elapsed() < Duration::from_secs(40), "{fault}");
        pause.tick().await;
    }
}

impl Office {
    /// Takes cars as far as their submission.
    pub(super) async fn prepare_cars<const N: usize>(&self) -> [String; N] {
        let mut ids = Vec::new();
        for number in 1..=N {
            let id = self.prepare(&yard_car(number)).await;
            let update =
                json!({ "caseId": id, "facts": { "vehicle.emission_standard.euro": "euro.5" } });
            self.post("/v1/cars:batchUpdate", json!({ "cars": [update] }))
                .await;
            ids.push(id);
        }
        ids.try_into().unwrap()
    }

    /// Applies for one licence. Returns the id of the batch, and those of its cases.
    pub(super) async fn apply_for_cars<const N: usize>(&self) -> (String, [String; N]) {
        let ids = self.prepare_cars::<N>().await;
        let cars = json!({ "caseIds": ids.as_slice() });
        self.post("/v1/cars:batchSubmit", cars.clone()).await;
        for id in &ids {
            self.wait_for(id, "caseState", "CASE_STATE_READY").await;
        }

        let batch =
            text(&self.post("/v1/licenceBatches:form", cars).await["batches"][0]["batchId"]);
        self.post(&format!("/v1/licenceBatches/{batch}:submit"), json!({}))
            .await;
        (batch, ids)
    }

    /// Certifies cars under one licence, and puts them on one invoice.
    pub(super) async fn sell_cars<const N: usize>(&self) -> (String, [String; N]) {
        let (batch, ids) = self.apply_for_cars::<N>().await;
        self.report_licence(&batch, LICENCE).await;
        for id in &ids {
            self.wait_for(id, "caseState", "CASE_STATE_CERTIFIED").await;
        }

        self.post(
            "/v1/papers:issue",
            json!({ "kind": "invoice", "caseIds": ids.as_slice() }),
        )
        .await;
        (batch, ids)
    }

    /// All invoices with their pending changes, the highest number first.
    pub(super) async fn review_invoices(&self) -> Vec<Value> {
        let register = self
            .get("/v1/issuedPapers?kind=invoice&withChanges=true&pageSize=200")
            .await;
        assert!(register["code"].is_null(), "{register}");
        items(&register["papers"]).to_vec()
    }

    /// Sets one value of the buyer. `request` has the options of the update.
    pub(super) async fn edit_buyer(&self, field: &str, value: &str, mut request: Value) -> Value {
        let path = format!("/v1/contracts/{}", self.contract_id);
        request["contract"] = self.get(&path).await;
        request["contract"]["buyer"][field] = json!(value);
        self.post(&format!("{path}:update"), request).await
    }

    pub(super) async fn open_console_in_chinese(&self) -> Session {
        let mut session = Session::sign_in(
            &self.server.address,
            &self.server.token_of(CLERK.0, CLERK.1),
        )
        .await;
        session.language = "zh";
        session
    }
}

pub(super) async fn assert_page_says(response: reqwest::Response, words: &str) {
    let page = response.text().await.unwrap();
    assert!(page.contains(words), "{words} is not in {page}");
}
