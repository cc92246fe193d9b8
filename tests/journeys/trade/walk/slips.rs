//! The slips of an honest company of one person, each with its correction.

use serde_json::json;

use super::Walk;
use crate::trade::office::{CLERK, OFFICER, refusal_of, text};
use crate::trade::yard::items;

#[derive(Debug, Clone, Copy)]
pub(super) enum Slip {
    /// A mileage with a zero too many is submitted.
    ExtraDigit,
    /// The exit of another car is entered for this one.
    WrongExit,
    /// The car is taken out of its batch, and added again.
    OutOfBatch,
    /// A second clerk moves the car once more, at another price.
    SecondMove,
}

impl Walk {
    pub(super) async fn slip_and_correct(&mut self, slip: Slip, index: usize) {
        let stale_id = self.ledger.cars[index].case_id.clone();
        self.begin_new_sale(index).await;
        let contract = self.ledger.cars[index].contract;

        match slip {
            Slip::ExtraDigit => self.mistype_mileage_and_settle_it(index).await,
            Slip::WrongExit => {
                let cars = json!({ "caseIds": [self.follow_tasks_until(index, "ENTER_EXIT").await["caseId"]] });
                self.follow_task(index).await;
                self.office.post("/v1/cars:batchTakeBackExits", cars).await;
                self.ledger.cars[index].has_left = false;
            }
            Slip::OutOfBatch => {
                let car = self.follow_tasks_until(index, "APPLY_FOR_LICENCE").await;
                let batch = format!("/v1/licenceBatches/{}", text(&car["batchId"]));
                let cars = json!({ "caseIds": [car["caseId"]] });
                let rest = self
                    .office
                    .post(&format!("{batch}:remove"), cars.clone())
                    .await;
                if rest["state"] == "STATE_OPEN" {
                    self.office.post(&format!("{batch}:add"), cars).await;
                }
            }
            Slip::SecondMove => {
                let request = json!({ "contractId": self.contracts[contract.unwrap()], "cars": [{ "caseId": stale_id, "price": "1" }] });
                let response = self
                    .office
                    .post_as(CLERK, "/v1/cars:batchMove", request)
                    .await;
                assert_eq!(
                    response["results"][0]["problem"]["reason"],
                    "ERROR_REASON_ETAG_MISMATCH"
                );
            }
        }
    }

    async fn mistype_mileage_and_settle_it(&mut self, index: usize) {
        let id = text(&self.follow_tasks_until(index, "SUBMIT").await["caseId"]);
        let (office, vin) = (&self.office, &self.ledger.cars[index].vin);
        let wrong_km = 400_000 + self.taken.len();
        let reading = json!({
            "odometer": { "value": wrong_km, "unit": "UNIT_KM" },
            "date": { "year": 2025, "month": 6, "day": 1 },
            "source": "SOURCE_REGISTRATION",
        });
        let request = json!({ "reading": reading });
        office
            .post(&format!("/v1/vehicles/{vin}/odometerReadings"), request)
            .await;
        office
            .post("/v1/cars:batchSubmit", json!({ "caseIds": [id] }))
            .await;
        office
            .wait_for(&id, "caseState", "CASE_STATE_NEEDS_INFORMATION")
            .await;

        office.attach(&id, &["odometer-explanation"]).await;
        let history = office.get(&format!("/v1/cases/{id}/history")).await;
        let entry = items(&history["entries"])
            .iter()
            .find(|entry| entry["reading"]["odometer"]["value"] == wrong_km)
            .unwrap();
        let request = json!({ "entryId": entry["entryId"], "reason": "one zero too many" });
        let path = format!("/v1/cases/{id}/history:settle");
        let settled = office.post_as(OFFICER, &path, request).await;
        assert_eq!(refusal_of(&settled), "not refused", "{settled}");
    }
}
