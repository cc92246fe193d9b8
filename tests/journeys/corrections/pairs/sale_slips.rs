//! Slips in the company, the sale and its papers.

use serde_json::{Value, json};
use tongguan_access::Role;

use super::super::car::{next_number, unique_hash};
use super::slip::{Slip, slip};
use super::twin::Installation::{OnePerson, WithAuthority};
use super::twin::{PRICE, REASON, Start, Twin, describe_company, record_standing};
use super::way::Stage::{Applied, Draft, Exited, Licensed, Ready, Used};
use crate::platform::{AUTHORITY, EXPORTER, OTHER_COMPANY, person, text};

pub(super) fn list() -> Vec<Slip> {
    vec![
        slip!("the company", admit_bad_credit).at_each_stage(),
        slip!("the company", mistype_company_name).made_at(Draft, &[Ready, Licensed, Exited]),
        slip!("the exporter's standing", record_bad_standing).at_each_stage(),
        slip!("a contract", mistype_buyer).made_at(Draft, &[Ready, Licensed, Used, Exited]),
        slip!("a car under a contract", move_to_wrong_contract).made_at(Draft, &[Ready, Licensed]),
        slip!("a case without a contract", open_case_for_wrong_country)
            .starting(Start::WithoutContract)
            .made_at(Draft, &[Ready]),
        slip!("a cancelled sale", cancel_sale).at(&[Ready, Licensed]),
        slip!("a price, a commodity code or a fact", mistype_price)
            .made_at(Draft, &[Ready, Licensed, Used, Exited])
            .on(&[WithAuthority, OnePerson])
            .in_short_form(),
        slip!(
            "a price, a commodity code or a fact",
            change_price_after_licence
        )
        .made_at(Licensed, &[Licensed, Exited]),
        slip!(
            "a price, a commodity code or a fact",
            mistype_commodity_code
        )
        .made_at(Draft, &[Ready, Applied]),
        slip!("a request for an inspection", ask_wrong_body).at(&[Draft]),
        slip!("a document", attach_other_cars_paper).made_at(Draft, &[Ready]),
        slip!("a mandate", appoint_wrong_agent).made_at(Draft, &[Ready, Licensed, Exited]),
        slip!("a submission", submit_wrong_fact)
            .made_at(Draft, &[Ready])
            .on(&[WithAuthority, OnePerson])
            .leaves_changed_fact(),
        slip!("a licence batch", cancel_batch).at(&[Applied]),
        slip!("a value for papers", mistype_paper_value).made_at(Draft, &[Ready, Licensed, Exited]),
        slip!("an issued paper", void_invoice).made_at(Licensed, &[Licensed, Used, Exited]),
        slip!("a buyer's link", send_link_to_stranger).made_at(Draft, &[Licensed]),
    ]
}

async fn admit_bad_credit(twin: &mut Twin<'_>) {
    twin.change_company("creditState", "CREDIT_STATE_SERIOUS_DISHONESTY")
        .await;
}

async fn mistype_company_name(twin: &mut Twin<'_>) {
    twin.change_company("nameEn", "Silk Raod Motors Co., Ltd.")
        .await;
    twin.revise_papers().await;
}

async fn record_bad_standing(twin: &mut Twin<'_>) {
    record_standing(twin.platform, "CREDIT_STATE_SERIOUS_DISHONESTY").await;
    twin.go_on().await;
    record_standing(twin.platform, "CREDIT_STATE_CLEAN").await;
}

async fn mistype_buyer(twin: &mut Twin<'_>) {
    const RIGHT: &str = "Alatau Motors";

    twin.rename_buyer("Altau Motors").await;
    twin.go_on().await;
    twin.rename_buyer(RIGHT).await;
    twin.amend_licence(json!({ "buyerName": RIGHT })).await;
}

async fn move_to_wrong_contract(twin: &mut Twin<'_>) {
    let wrong = twin.create_contract("Caspian Cars").await;
    twin.move_to(&wrong).await;
    twin.go_on().await;
    twin.move_to(&twin.contract_id.clone()).await;
    twin.number = next_number();
}

async fn open_case_for_wrong_country(twin: &mut Twin<'_>) {
    for destination in ["UZ", "KZ"] {
        twin.post(&twin.case_path(":withdraw"), json!({ "reason": REASON }))
            .await;
        twin.data["destination"] = json!(destination);
        twin.open_case().await;
        twin.create_link().await;
        twin.go_on().await;
    }
}

async fn cancel_sale(twin: &mut Twin<'_>) {
    twin.post("/v1/cars:batchCancelSales", twin.select()).await;
    twin.move_to(&twin.contract_id.clone()).await;
    twin.number = next_number();
}

async fn mistype_price(twin: &mut Twin<'_>) {
    twin.update(json!({ "price": "4900" })).await;
    twin.go_on().await;
    twin.update(json!({ "price": PRICE })).await;
    twin.amend_licence(json!({ "price": PRICE })).await;
}

async fn change_price_after_licence(twin: &mut Twin<'_>) {
    twin.update(json!({ "price": "4900" })).await;
    twin.go_on().await;
    twin.update(json!({ "price": PRICE })).await;
}

async fn mistype_commodity_code(twin: &mut Twin<'_>) {
    twin.update(json!({ "commodityCode": "8703224010" })).await;
    twin.go_on().await;
    twin.update(json!({ "commodityCode": twin.data["trip"]["commodity_code"] }))
        .await;
}

async fn ask_wrong_body(twin: &mut Twin<'_>) {
    let mut other = twin.data["inspection_body"].clone();
    other["organisation"] = json!(OTHER_COMPANY);
    twin.post_as(
        crate::platform::OWN_OFFICER,
        "/v1/inspectionBodies",
        json!({ "body": other }),
    )
    .await;

    for body in [
        OTHER_COMPANY,
        text(&twin.data["inspection_body"]["organisation"]),
    ] {
        let request = json!({ "caseIds": [twin.case_id], "inspectionBody": body });
        twin.post("/v1/cars:batchRequestInspections", request).await;
    }
    let report = twin.write_report();
    twin.inspect(report).await;
}

async fn attach_other_cars_paper(twin: &mut Twin<'_>) {
    let statements = json!({ "vins": [twin.platform.car["vehicle"]["vin"]] });
    let paper =
        json!({ "kind": "KIND_INVOICE", "sha256": unique_hash(), "statements": statements });
    let attached = twin
        .post(&twin.case_path("/documents"), json!({ "document": paper }))
        .await;
    twin.go_on().await;

    let path = format!(
        "/v1/cars/{}/documents/{}:remove",
        twin.case_id,
        text(&attached["documentId"])
    );
    twin.post(&path, json!({})).await;
}

async fn appoint_wrong_agent(twin: &mut Twin<'_>) {
    let agent = person("demo", "zhou", Role::MarketplaceAgent).of("91110105MA00AAAA1C");
    let mut mandate = crate::rights::parties::mandate_for(agent);
    mandate["sha256"] = json!(unique_hash());
    let attached = twin
        .post_as(
            agent,
            &twin.case_path("/documents"),
            json!({ "document": mandate }),
        )
        .await;
    let request = json!({ "documentId": attached["documentId"] });
    twin.post(&twin.case_path(":confirmMandate"), request).await;
    twin.go_on().await;

    let request = json!({ "agentCode": agent.organisation });
    twin.post(&twin.case_path(":revokeMandate"), request).await;
}

async fn submit_wrong_fact(twin: &mut Twin<'_>) {
    let stage = |stage: &str| json!({ "facts": { "vehicle.emission_standard.euro": stage } });
    twin.update(stage("euro.2")).await;
    twin.go_on().await;
    twin.update(stage("euro.5")).await;
}

async fn cancel_batch(twin: &mut Twin<'_>) {
    twin.post(
        &twin.batch_path(":cancel").await,
        json!({ "reason": REASON }),
    )
    .await;
}

async fn mistype_paper_value(twin: &mut Twin<'_>) {
    let set_colour = |value: &str, id: &str| json!({ "caseIds": [id], "values": [{ "name": "car.name_en", "value": value }] });
    twin.post("/v1/papers:setValues", set_colour("Tractor", &twin.case_id))
        .await;
    twin.go_on().await;
    twin.post("/v1/papers:setValues", set_colour("", &twin.case_id))
        .await;
    twin.revise_papers().await;
}

async fn void_invoice(twin: &mut Twin<'_>) {
    let papers = twin.list_live_papers().await;
    let invoice = papers
        .iter()
        .find(|paper| paper["kind"] == "invoice")
        .unwrap();
    let path = format!("/v1/issuedPapers/{}:void", text(&invoice["paperId"]));
    twin.post(&path, json!({ "reason": REASON })).await;
    twin.go_on().await;
    twin.issue_papers().await;
}

async fn send_link_to_stranger(twin: &mut Twin<'_>) {
    let path = format!("/v1/buyerLinks/{}:withdraw", text(&twin.link["linkId"]));
    twin.go_on().await;
    twin.post(&path, json!({})).await;
    twin.create_link().await;
}

impl Twin<'_> {
    /// Saves the company with a wrong value, and later with the right one.
    async fn change_company(&mut self, field: &str, wrong_value: &str) {
        let right = describe_company(self.platform);
        let mut wrong = right.clone();
        wrong[field] = json!(wrong_value);

        self.post("/v1/company:save", json!({ "company": wrong }))
            .await;
        self.go_on().await;
        self.post("/v1/company:save", json!({ "company": right }))
            .await;
    }

    async fn rename_buyer(&self, name: &str) {
        let path = format!("/v1/contracts/{}", self.contract_id);
        let mut contract = self.platform.get(EXPORTER, &path).await;
        contract["buyer"]["name"] = json!(name);

        let request =
            json!({ "contract": contract, "sameBuyer": true, "correctDepartedCars": true });
        self.post(&format!("{path}:update"), request).await;
    }

    /// Enters the amendment of the licence, if the car has one, and revises its papers.
    async fn amend_licence(&self, mut amended: Value) {
        if self.corrected_at < Licensed {
            return;
        }
        amended["caseId"] = json!(self.case_id);
        let (caller, verb) = match self.installation {
            WithAuthority => (AUTHORITY, ":amendLicence"),
            OnePerson => (EXPORTER, ":amendReportedLicence"),
        };
        self.post_as(
            caller,
            &self.batch_path(verb).await,
            json!({ "cars": [amended] }),
        )
        .await;
        self.revise_papers().await;
    }

    async fn revise_papers(&self) {
        for paper in self.list_live_papers().await {
            self.post("/v1/papers:issue", json!({ "paperId": paper["paperId"] }))
                .await;
        }
    }
}
