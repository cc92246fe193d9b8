//! The checks of every car after a step: its signed papers count, its views agree, and it has a task.

use serde_json::Value;

use super::ledger::ScanState;
use super::{CARS, Walk};
use crate::trade::signed_papers::OBSOLETE_SCAN;
use crate::trade::yard::{eventually, items, warning_codes};

fn warns_of_signed_paper(record: &Value) -> bool {
    let mut codes = warning_codes(record).into_iter();
    codes.any(|code| code.starts_with("SIGNED_PAPER"))
}

impl Walk {
    pub(super) async fn read_case(&self, index: usize) -> Value {
        let id = &self.ledger.cars[index].case_id;
        self.office.get(&format!("/v1/cases/{id}")).await
    }

    pub(super) async fn check_cars(&self) {
        for index in 0..CARS {
            let car = &self.ledger.cars[index];
            if car.contract.is_none() || car.has_left {
                continue;
            }

            eventually(async || {
                // The case comes first, so that the worker must have found a hold by itself.
                let case = self.read_case(index).await;
                let checked = async {
                    self.check_obsolete_scan_holds(index, &case).await?;
                    let car = self.read_settled_car(index).await;
                    self.check_views_agree(&case, &car).await?;
                    self.check_warnings(index, &case, &car).await
                };
                checked
                    .await
                    .map_err(|fault| format!("car {index}: {fault} after {:?}", self.taken))
            })
            .await;
        }
    }

    /// A car with a void or replaced paper is READY only after its application, or by an officer's decision.
    async fn check_obsolete_scan_holds(&self, index: usize, case: &Value) -> Result<(), String> {
        if self.ledger.judge_scans(index, case) != ScanState::Obsolete
            || case["state"] != "CASE_STATE_READY"
            || case["decision"]["reasons"]
                .to_string()
                .contains(OBSOLETE_SCAN)
        {
            return Ok(());
        }

        if let Some(batch) = case["batchId"].as_str()
            && self
                .office
                .get(&format!("/v1/licenceBatches/{batch}"))
                .await["state"]
                == "STATE_SUBMITTED"
        {
            return Ok(());
        }
        Err("it is READY on a void or replaced paper".to_owned())
    }

    async fn check_views_agree(&self, case: &Value, car: &Value) -> Result<(), String> {
        let path = format!(
            "/v1/cars?withExpired=true&caseIds={}",
            car["caseId"].as_str().unwrap()
        );
        let listed = self.office.get(&path).await["cars"][0].take();

        let summarise = |view: &Value| {
            [
                "/caseState",
                "/stage",
                "/certificateState",
                "/nextStep/action",
                "/nextStep/due",
            ]
            .map(|field| view.pointer(field).cloned())
        };
        let is_suspended = car["certificateState"] == "STATE_SUSPENDED";
        if summarise(&listed) != summarise(car) {
            return Err(format!(
                "the list has {:?}, and the car {:?}",
                summarise(&listed),
                summarise(car)
            ));
        }
        if case["state"] != car["caseState"] || is_suspended && case["suspendedBecause"].is_null() {
            return Err(format!(
                "the case is {}, and the car {:?}",
                case["state"],
                summarise(car)
            ));
        }
        if car["nextStep"].is_null() {
            return Err(format!("it has no task: {:?}", summarise(car)));
        }
        Ok(())
    }

    /// The clerk and the officer are warned of an outdated paper, and of no other.
    async fn check_warnings(&self, index: usize, case: &Value, car: &Value) -> Result<(), String> {
        let scans = self.ledger.judge_scans(index, case);
        if scans == ScanState::Debatable || case["state"] == "CASE_STATE_EXPIRED" {
            return Ok(());
        }

        let mut views = vec![car.clone()];
        if let Some(batch) = case["batchId"].as_str() {
            let cars = self.office.read_application(batch).await.into_iter();
            views.extend(cars.filter(|applied| applied["exportCase"]["caseId"] == case["caseId"]));
        }
        for view in views {
            if warns_of_signed_paper(&view) != (scans > ScanState::Current) {
                return Err(format!(
                    "it is {}, and its scans are {scans:?}, with the warnings {}",
                    case["state"], view["warnings"]
                ));
            }
        }
        Ok(())
    }

    /// The response to an application or a licence names a car whose signed paper is outdated.
    pub(super) async fn check_clerk_is_told(&self, index: usize, batch: &Value) {
        let scans = self.ledger.judge_scans(index, &self.read_case(index).await);
        let vin = &self.ledger.cars[index].vin;

        let mut warnings = items(&batch["warnings"]).iter();
        let is_told = warns_of_signed_paper(batch)
            && warnings.any(|warning| warning.to_string().contains(vin));
        assert!(
            is_told || scans < ScanState::Outdated,
            "{scans:?} scans after {:?}: {batch}",
            self.taken
        );
    }
}
