//! A clerk who does only what the tasks of her cars say. Each of her calls must succeed.

use serde_json::{Value, json};

use super::Walk;
use crate::trade::office::{blocking_requirements, text, today};
use crate::trade::yard::{eventually, items};

impl Walk {
    /// Reads a car when the service has nothing more to do for it.
    pub(super) async fn read_settled_car(&self, index: usize) -> Value {
        let mut car = Value::Null;
        eventually(async || {
            car = self.office.car(&self.ledger.cars[index].case_id).await;
            if car["nextStep"]["party"] != "TASK_PARTY_SERVICE" {
                return Ok(());
            }
            // A case that an outage has parked waits for the clock.
            self.office.server.clock.advance(time::Duration::seconds(2));
            Err(format!("the car still waits: {car}"))
        })
        .await;
        car
    }

    /// Takes the next step of a car. Returns false if it has none.
    pub(super) async fn follow_task(&mut self, index: usize) -> bool {
        let car = self.read_settled_car(index).await;
        let Some(action) = car.get("renewalTask").unwrap_or(&car["nextStep"])["action"].as_str()
        else {
            return false;
        };
        let (office, id) = (&self.office, text(&car["caseId"]));
        let batch = format!(
            "/v1/licenceBatches/{}",
            car["batchId"].as_str().unwrap_or_default()
        );
        self.last_number += 1;
        let number = self.last_number;

        let (path, request) = match action.trim_start_matches("TASK_ACTION_") {
            "ATTACH_DOCUMENTS" => {
                let codes = blocking_requirements(&car["nextStep"]);
                office
                    .attach(&id, &codes.iter().map(String::as_str).collect::<Vec<_>>())
                    .await;
                return true;
            }
            "SUBMIT" => (
                "/v1/cars:batchSubmit".to_owned(),
                json!({ "caseIds": [id] }),
            ),
            "FORM_BATCH" => {
                let ready = office.get("/v1/cars?caseState=CASE_STATE_READY").await;
                let ids: Vec<&Value> = items(&ready["cars"])
                    .iter()
                    .filter(|car| car["batchId"].is_null())
                    .map(|car| &car["caseId"])
                    .collect();
                (
                    "/v1/licenceBatches:form".to_owned(),
                    json!({ "caseIds": ids }),
                )
            }
            "AMEND_LICENCE" => (
                format!(
                    "/v1/licenceBatches/{}:amendReportedLicence",
                    text(&car["batchToAmend"])
                ),
                json!({ "cars": [{ "caseId": id }] }),
            ),
            "APPLY_FOR_LICENCE" => (format!("{batch}:submit"), json!({})),
            "ENTER_LICENCE" => (
                format!("{batch}:reportLicence"),
                json!({ "licenceNumber": format!("26-65-2{number:05}"), "issued": today() }),
            ),
            "RENEW_LEFT_BEHIND" => (
                "/v1/cars:batchRenew".to_owned(),
                json!({ "caseIds": [id], "revokeCertificate": true }),
            ),
            // Each car takes a ship of its own, so the others of its licence are left behind.
            "ENTER_EXIT" => {
                self.ledger.cars[index].has_left = true;
                (
                    "/v1/cars:batchReportExits".to_owned(),
                    json!({ "caseIds": [id], "date": today(), "declarationNumber": format!("940220260{number:09}") }),
                )
            }
            "ENTER_DEREGISTRATION" => (
                "/v1/cars:batchReportDeregistrations".to_owned(),
                json!({ "caseIds": [id], "date": today(), "document": format!("注销 {number:06}") }),
            ),
            _ => unreachable!("an honest car is at a dead end: {car:#}"),
        };

        let response = office.post(&path, request).await;
        if action.ends_with("LEFT_BEHIND") {
            self.ledger.cars[index].case_id = text(&response["results"][0]["caseId"]);
        }
        true
    }
}
