//! The terms of a sale are judged until the licence, and kept from then on.

use serde_json::{Value, json};
use tongguan::Settings;
use tongguan_access::Role;

use super::invoices::numbered_car;
use super::office::{CLERK, EXPORTER, Office, petrol_car, refusal_of, text, vin_of};
use super::papers::assert_contains_all;
use super::read_as_buyer;
use super::shipments::lines_of;
use crate::pdf_text::contains_text;

on_both_databases! { crate::trade::on_own_installation;
    ready_car_is_judged_again_for_a_new_price_and_buyer,
    licensed_car_keeps_its_application_and_its_buyer,
    contract_does_not_rewrite_the_invoice_of_a_car_that_left,
    link_reaches_only_the_sale_of_its_buyer,
    officer_cannot_permit_a_car_for_a_buyer_that_it_no_longer_has,
    third_decimal_needs_a_currency_that_has_one,
}

impl Office {
    /// Changes the stored contract, and returns the response.
    pub(super) async fn edit_contract(&self, edit: impl FnOnce(&mut Value)) -> Value {
        let path = format!("/v1/contracts/{}", self.contract_id);
        let mut contract = self.get(&path).await;
        edit(&mut contract);
        self.post(
            &format!("{path}:update"),
            json!({ "contract": contract, "updateMask": "*" }),
        )
        .await
    }

    /// Takes a prepared car to its certificate, and returns its batch.
    pub(super) async fn certify(&self, id: &str, licence: &str) -> String {
        let batch = self.submit_and_batch(id).await;
        self.report_licence(&batch, licence).await;
        self.wait_for(id, "caseState", "CASE_STATE_CERTIFIED").await;
        batch
    }

    pub(super) async fn link_with_invoices(&self, id: &str) -> Value {
        self.post(
            &format!("/v1/cars/{id}/buyerLinks"),
            json!({ "downloads": ["invoice", "proforma-invoice"] }),
        )
        .await
    }
}

async fn ready_car_is_judged_again_for_a_new_price_and_buyer(settings: Settings) {
    let office = Office::open(settings).await;
    // Kazakhstan limits a private person to one car a year.
    office
        .edit_contract(|contract| contract["facts"] = json!({ "importer.imports_this_period": 1 }))
        .await;
    let id = office.prepare_electric_car().await;
    let batch = office.submit_and_batch(&id).await;

    office.set_price(&id, "9900").await;
    let repriced = office.get(&format!("/v1/cases/{id}")).await;
    office
        .edit_contract(|contract| {
            contract["buyer"]["kind"] = json!("individual");
            contract["buyer"]["purpose"] = json!("personal");
        })
        .await;

    assert_eq!(repriced["trip"]["valueUsd"], "9900", "{repriced}");
    assert_eq!(repriced["batchId"], batch);
    office
        .wait_for(&id, "caseState", "CASE_STATE_NEEDS_INFORMATION")
        .await;
    assert_ne!(
        refusal_of(&office.report_licence(&batch, "26-65-100001").await),
        "not refused"
    );
    office.server.stop().await;
}

async fn licensed_car_keeps_its_application_and_its_buyer(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let id = office.prepare_electric_car().await;
    let batch = format!(
        "/v1/licenceBatches/{}",
        office.certify(&id, "26-65-100001").await
    );
    let application = format!("{batch}/papers/licence-application");
    let granted = office.read_pdf(&application).await;
    let link = office.link_with_invoices(&id).await;

    let repriced = office
        .post(
            "/v1/cars:batchUpdate",
            json!({ "cars": [{ "caseId": id, "price": "94000" }] }),
        )
        .await;
    let edited = office
        .edit_contract(|contract| {
            contract["buyer"]["name"] = json!("ООО Второй");
            contract["number"] = json!("HT-OTHER");
        })
        .await;

    assert!(
        text(&repriced["results"][0]["warnings"][0]["text"]).contains("from 9400.50 to 94000.00")
    );
    assert_eq!(edited["warnings"][0]["code"], "CHANGED_AFTER_LICENCE");
    assert_eq!(office.car(&id).await["warnings"], edited["warnings"]);
    assert_eq!(office.read_pdf(&application).await, granted);
    office.issue("invoice", &[&id]).await;
    let invoice = lines_of(&office.download_as_buyer(&link, "invoice").await);
    assert_contains_all(&invoice, &["Алатау Моторс", "HT-2026-0001", "94,000.00"]);
    assert!(!contains_text(&invoice, "Второй"));

    // Without its licence, the car follows its contract again.
    office
        .post(&format!("{batch}:takeBackLicence"), json!({}))
        .await;
    assert_eq!(
        office.get(&format!("/v1/cases/{id}")).await["trip"]["valueUsd"],
        "94000"
    );
    assert_eq!(
        refusal_of(&read_as_buyer(&office, &link).await),
        "BUYER_LINK_INVALID"
    );
    office.server.stop().await;
}

async fn contract_does_not_rewrite_the_invoice_of_a_car_that_left(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let id = office.prepare_electric_car().await;
    office.certify(&id, "26-65-100001").await;
    office
        .edit_contract(|contract| contract["buyer"]["taxNumber"] = json!("990140000385"))
        .await;
    let path = format!("/v1/papers/invoice?caseIds={id}");
    let issued = office.read_pdf(&path).await;
    let exit = office.report_exit(&id, "940220261000000001").await;

    office
        .edit_contract(|contract| contract["incoterm"] = json!("FCA"))
        .await;
    office
        .edit_contract(|contract| contract["buyer"]["name"] = json!("ООО Второй"))
        .await;

    assert_contains_all(&issued, &["990140000385"]);
    assert_eq!(office.read_pdf(&path).await, issued);
    assert!(text(&exit["results"][0]["warnings"][0]["text"]).contains("ninth digit"));
    office.server.stop().await;
}

async fn link_reaches_only_the_sale_of_its_buyer(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let id = office.take_on_for_invoice(&numbered_car(1)).await;
    office.issue("invoice", &[&id]).await;
    let first = office.link_with_invoices(&id).await;

    office
        .edit_contract(|contract| contract["buyer"]["name"] = json!("ООО Второй"))
        .await;
    let second = office.link_with_invoices(&id).await;

    assert_eq!(
        refusal_of(&office.download_as_buyer(&second, "invoice").await),
        "NOT_FOUND"
    );
    office.issue("invoice", &[&id]).await;
    assert_eq!(
        refusal_of(&office.download_as_buyer(&first, "invoice").await),
        "BUYER_LINK_INVALID"
    );
    assert_contains_all(
        &lines_of(&office.download_as_buyer(&second, "invoice").await),
        &["ООО Второй"],
    );
    office.server.stop().await;
}

async fn third_decimal_needs_a_currency_that_has_one(settings: Settings) {
    let office = Office::open(settings).await;
    let car = petrol_car();
    office
        .post("/v1/vehicles", json!({ "vehicle": car["vehicle"] }))
        .await;
    let path = format!("/v1/contracts/{}/cars:batchAdd", office.contract_id);
    let cars = json!({ "cars": [{ "vin": vin_of(&car), "price": "3250.125" }] });

    let in_dollars = office.post_as(CLERK, &path, cars.clone()).await;
    office
        .edit_contract(|contract| contract["currency"] = json!("KWD"))
        .await;
    let id = text(&office.post(&path, cars).await["results"][0]["caseId"]);

    assert_eq!(
        in_dollars["results"][0]["problem"]["fieldViolations"][0]["field"],
        "price"
    );
    let offer = office
        .read_pdf(&format!("/v1/papers/proforma-invoice?caseIds={id}"))
        .await;
    assert_contains_all(&offer, &["KWD 3,250.125"]);
    office.server.stop().await;
}

async fn officer_cannot_permit_a_car_for_a_buyer_that_it_no_longer_has(settings: Settings) {
    let office = Office::open(settings).await;
    let id = office.prepare_electric_car().await;
    // So long a trip is a question for an officer.
    office
        .edit_contract(|contract| contract["arrival"]["month"] = json!(10))
        .await;
    office
        .post("/v1/cars:batchSubmit", json!({ "caseIds": [id] }))
        .await;
    office
        .wait_for(&id, "caseState", "CASE_STATE_NEEDS_INFORMATION")
        .await;

    office
        .edit_contract(|contract| {
            contract["buyer"] =
                json!({ "name": "A private buyer", "kind": "individual", "purpose": "personal" });
            contract["facts"] = json!({ "importer.imports_this_period": 1 });
        })
        .await;
    let permission =
        json!({ "outcome": "OUTCOME_READY", "reason": "the car is exhibited on its way" });
    let decided = office
        .post_as(
            (Role::LicenceOfficer, EXPORTER),
            &format!("/v1/cases/{id}:decide"),
            permission,
        )
        .await;

    assert_eq!(refusal_of(&decided), "ILLEGAL_TRANSITION");
    assert!(text(&decided["message"]).contains("KZ-OTH-01"), "{decided}");
    office.server.stop().await;
}
