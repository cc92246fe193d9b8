//! A clerk who does only what the tasks of her cars say. Each of her calls must succeed.

use serde_json::{Value, json};

use super::ledger::list_current_documents;
use super::{MAX_TASKS, Walk};
use crate::trade::office::{CLERK, blocking_requirements, text};
use crate::trade::yard::{eventually, items};

const NEW_DOCUMENT: &str = "appraisal";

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

    pub(super) async fn follow_tasks_until(&mut self, index: usize, action: &str) -> Value {
        for _ in 0..MAX_TASKS {
            let car = self.read_settled_car(index).await;
            if car["nextStep"]["action"] == format!("TASK_ACTION_{action}") {
                return car;
            }
            self.follow_task(index).await;
        }
        unreachable!("the car never reaches {action} after {:?}", self.taken);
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
        let today = office.day_after(0);

        if action.ends_with("APPLY_FOR_LICENCE") || action.ends_with("ENTER_LICENCE") {
            self.remove_departed_cars(&batch).await;
        }

        let (path, request) = match action.trim_start_matches("TASK_ACTION_") {
            "ATTACH_DOCUMENTS" => {
                let codes = blocking_requirements(&car["nextStep"]);
                office
                    .attach(&id, &codes.iter().map(String::as_str).collect::<Vec<_>>())
                    .await;
                return true;
            }
            "DECIDE" if self.lacks_new_document(index, &car).await => {
                office.attach(&id, &[NEW_DOCUMENT]).await;
                return true;
            }
            "DECIDE" | "RESOLVE_SUSPENSION" => {
                office.permit(&id).await;
                return true;
            }
            "CHANGE_TRIP" => {
                self.plan_departure(index, 18).await;
                return true;
            }
            // A contract that was signed for a mistyped VIN gives way to the company's own.
            "RESOLVE_OBSTACLE" if self.has_contract_of_other_vin(index).await => {
                office.attach(&id, &["sales-contract"]).await;
                return true;
            }
            "SETTLE_EXPIRY" => {
                self.renew_expired_car(index).await;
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
                    .filter(|car| car["nextStep"]["action"] == action)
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
                json!({ "licenceNumber": format!("26-65-2{number:05}"), "issued": today }),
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
                    json!({ "caseIds": [id], "date": today, "declarationNumber": format!("940220260{number:09}") }),
                )
            }
            "ENTER_DEREGISTRATION" => (
                "/v1/cars:batchReportDeregistrations".to_owned(),
                json!({ "caseIds": [id], "date": today, "document": format!("注销 {number:06}") }),
            ),
            _ => unreachable!(
                "an honest car is at a dead end after {:?}: {car:#}",
                self.taken
            ),
        };

        let response = office.post(&path, request).await;
        if action.ends_with("LEFT_BEHIND") {
            self.ledger.cars[index].case_id = text(&response["results"][0]["caseId"]);
        }
        if action.ends_with("APPLY_FOR_LICENCE") || action.ends_with("ENTER_LICENCE") {
            self.check_clerk_is_told(index, &response).await;
        }
        true
    }

    /// A batch keeps the place of a car that was reopened, until the clerk takes it out on its page.
    async fn remove_departed_cars(&self, batch_path: &str) {
        let batch = self.office.get(batch_path).await;
        for line in items(&batch["schedule"]) {
            let id = text(&line["caseId"]);
            if self.office.get(&format!("/v1/cases/{id}")).await["batchId"] != batch["batchId"] {
                let path = format!("{batch_path}:remove");
                self.office.post(&path, json!({ "caseIds": [id] })).await;
            }
        }
    }

    /// True if the task asks for a new document, as it does when a newer report lifts an objection.
    async fn lacks_new_document(&self, index: usize, car: &Value) -> bool {
        let reasons = car["nextStep"]["reasons"].to_string();
        reasons.contains("CORRECTION-UNCONFIRMED")
            && list_current_documents(&self.read_case(index).await)
                .all(|document| document["code"] != NEW_DOCUMENT)
    }

    /// Starts an expired car again. A refusal must name the clock, and the way on.
    async fn renew_expired_car(&mut self, index: usize) {
        const PATH: &str = "/v1/cars:batchRenew";
        let mut request = json!({ "caseIds": [self.ledger.cars[index].case_id] });

        let mut response = self.office.post_as(CLERK, PATH, request.clone()).await;
        if let Some(message) = response["results"][0]["problem"]["message"].as_str() {
            assert!(message.contains("clock"), "{message}");
            request["revokeCertificate"] = json!(true);
            response = self.office.post(PATH, request).await;
        }
        self.ledger.cars[index].case_id = text(&response["results"][0]["caseId"]);
    }

    /// Changes the contract of a car.
    pub(super) async fn edit_contract(&self, index: usize, edit: impl FnOnce(&mut Value)) {
        let contract = self.ledger.cars[index].contract.unwrap();
        let path = format!("/v1/contracts/{}", self.contracts[contract]);
        let mut terms = self.office.get(&path).await;
        edit(&mut terms);
        self.office
            .post(
                &format!("{path}:update"),
                json!({ "contract": terms, "updateMask": "*" }),
            )
            .await;
    }

    pub(super) async fn plan_departure(&self, index: usize, in_days: i64) {
        self.edit_contract(index, |contract| {
            contract["departure"] = self.office.day_after(in_days);
            contract["arrival"] = self.office.day_after(in_days + 6);
        })
        .await;
    }
}
