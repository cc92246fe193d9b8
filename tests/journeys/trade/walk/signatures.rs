//! Signs contract and declaration, and then changes what they were signed for.

use rand::seq::IndexedRandom;
use serde_json::json;

use super::Walk;
use super::ledger::{Signature, list_current_documents};
use crate::trade::office::text;
use crate::trade::yard::{eventually, items, with_flood_report};

/// What happens to a car after its papers were signed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum PaperStep {
    /// Nothing, until a later step comes to the car.
    Sign,
    Reprice,
    VoidContract,
    /// The price of a licensed car changes, the buyer signs the revision, and the car is renewed.
    ReviseAfterLicence,
    ChangeBuyer,
    WithdrawAfterSalesTerms,
    /// The body finds a flood, and an officer permits the car.
    Flood,
}

impl Walk {
    pub(super) async fn change_signed_paper(&mut self, step: PaperStep, index: usize) {
        self.begin_new_sale(index).await;
        self.follow_tasks_until(index, "SUBMIT").await;
        self.sign_declaration(index).await;
        // A contract that we print has the company's clauses, whatever is stated for an own one.
        if step != PaperStep::WithdrawAfterSalesTerms {
            self.sign_contract(index).await;
        }

        let stages = [
            "FORM_BATCH",
            "APPLY_FOR_LICENCE",
            "ENTER_LICENCE",
            "ENTER_EXIT",
        ];
        let stage = match step {
            PaperStep::ReviseAfterLicence => "ENTER_EXIT",
            _ => stages.choose(&mut self.random).unwrap(),
        };
        self.follow_tasks_until(index, stage).await;

        let contract = self.ledger.cars[index].contract.unwrap();
        match step {
            PaperStep::Sign => {}
            PaperStep::Reprice => self.reprice(index).await,
            PaperStep::VoidContract => self.void_contract(contract).await,
            PaperStep::ReviseAfterLicence => self.revise_and_renew(index).await,
            PaperStep::Flood => self.report_and_permit_flood(index).await,
            // These two are undone again, because no other step expects them.
            PaperStep::ChangeBuyer => {
                let buyer = self.ledger.contracts[contract].buyer.clone();
                self.set_buyer(index, "Another LLP").await;
                self.check_cars().await;
                self.set_buyer(index, &buyer).await;
            }
            PaperStep::WithdrawAfterSalesTerms => {
                self.set_after_sales_terms(index, false).await;
                self.check_cars().await;
                self.set_after_sales_terms(index, true).await;
            }
        }
    }

    async fn sign_declaration(&mut self, index: usize) {
        let car = self.ledger.cars[index].clone();
        let scan = self
            .office
            .sign("conformity-declaration", &car.case_id)
            .await;
        let signature = Signature {
            cars: vec![car],
            contract: None,
            is_obsolete: false,
        };
        self.ledger.signatures.insert(scan, signature);
    }

    /// Issues or revises the contract of a car, and sends its signed scan.
    async fn sign_contract(&mut self, index: usize) {
        let contract = self.ledger.cars[index].contract.unwrap();
        let print = text(
            &self
                .office
                .issue_sales_contract(&self.contracts[contract])
                .await["printNumber"],
        );
        let scan = self.office.send_scan_of_print(&print).await;

        self.ledger.note_obsolete_contract(contract);
        self.ledger.contracts[contract].last_scan = Some(scan.clone());
        let signature = Signature {
            cars: self.ledger.cars.clone(),
            contract: Some((contract, self.ledger.contracts[contract].buyer.clone())),
            is_obsolete: false,
        };
        self.ledger.signatures.insert(scan, signature);
    }

    async fn void_contract(&mut self, contract: usize) {
        let papers = format!("/v1/contracts/{}/papers", self.contracts[contract]);
        let listed = self.office.paper(&papers, "sales-contract").await;
        let mut issued = items(&listed["issued"]).iter();
        let live = issued.find(|paper| paper["voidTime"].is_null()).unwrap();

        let path = format!("/v1/issuedPapers/{}:void", text(&live["paperId"]));
        self.office
            .post(&path, json!({ "reason": "by mistake" }))
            .await;
        self.ledger.note_obsolete_contract(contract);
    }

    async fn revise_and_renew(&mut self, index: usize) {
        self.reprice(index).await;
        self.sign_contract(index).await;

        let car = &mut self.ledger.cars[index];
        let renewal = json!({ "caseIds": [car.case_id], "revokeCertificate": true });
        car.case_id =
            text(&self.office.post("/v1/cars:batchRenew", renewal).await["results"][0]["caseId"]);
        self.follow_tasks_until(index, "FORM_BATCH").await;
    }

    async fn report_and_permit_flood(&mut self, index: usize) {
        let unused_number = self.take_unused_yard_number();
        let car = &mut self.ledger.cars[index];
        let flooded =
            with_flood_report(car.sample.clone(), unused_number, self.office.day_after(0));
        self.office.inspect(&flooded).await;
        car.is_flooded = true;

        eventually(async || {
            let case = self.read_case(index).await;
            case["suspendedBecause"]
                .is_string()
                .then_some(())
                .ok_or(format!("the flood stops nothing: {case}"))
        })
        .await;
        self.follow_tasks_until(index, "ENTER_EXIT").await;
    }

    async fn set_buyer(&mut self, index: usize, name: &str) {
        self.edit_contract(index, |contract| contract["buyer"]["name"] = json!(name))
            .await;
        let contract = self.ledger.cars[index].contract.unwrap();
        name.clone_into(&mut self.ledger.contracts[contract].buyer);
    }

    async fn set_after_sales_terms(&mut self, index: usize, has_terms: bool) {
        self.edit_contract(index, |contract| {
            contract["afterSalesTerms"] = json!(has_terms);
        })
        .await;
        let contract = self.ledger.cars[index].contract.unwrap();
        self.ledger.contracts[contract].has_after_sales_terms = has_terms;
    }

    /// True if the case has a contract that was signed before the car's VIN was corrected.
    pub(super) async fn has_contract_of_other_vin(&self, index: usize) -> bool {
        let vin = &self.ledger.cars[index].vin;
        list_current_documents(&self.read_case(index).await)
            .filter_map(|document| self.ledger.signatures.get(&text(&document["sha256"])))
            .any(|signature| signature.cars.iter().all(|signed| signed.vin != *vin))
    }
}
