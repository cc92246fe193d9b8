//! A sale that changes after its application or its licence has a way on.

use serde_json::{Value, json};
use tongguan::Settings;
use tongguan_access::{Grant, Role};

use super::office::{
    CLERK, EXPORTER, Office, Party, electric_car, refusal_of, text, today, vin_of,
};
use super::read_as_buyer;
use super::yard::{
    DECLARATION, LICENCE, assert_page_says, items, warning_codes, yard_car,
    yard_car_under_other_vin,
};

on_both_databases! { crate::trade::on_own_installation;
    corrected_vin_takes_its_place_on_the_amended_licence,
    late_price_is_marked_and_removed_pages_free_their_places,
    car_that_was_left_behind_applies_again_with_its_papers,
    only_the_authority_confirms_the_name_on_its_licence,
    corrected_name_and_price_keep_link_and_certificate,
    licence_goes_on_without_its_cancelled_cars,
    simultaneous_amendments_both_hold,
    automatic_revision_keeps_the_printed_row_of_a_corrected_car,
    erasure_forgets_the_names_of_files,
    officer_sees_changes_of_a_waiting_application_and_gets_its_new_scan,
}

const OFFICER: Party = (Role::LicenceOfficer, EXPORTER);

impl Office {
    pub(super) async fn amend(&self, batch: &str, amendment: Value) -> Value {
        self.post_as(
            CLERK,
            &format!("/v1/licenceBatches/{batch}:amendReportedLicence"),
            amendment,
        )
        .await
    }

    async fn post_as_authority(&self, path: &str, body: Value) {
        let grant = Grant::new("commerce".parse().unwrap(), "officer")
            .role(Role::LicenceOfficer)
            .person();
        let response = reqwest::Client::new()
            .post(format!("{}{path}", self.server.address))
            .bearer_auth(self.server.suite.access.mint_token(&grant))
            .header("grpc-timeout", crate::test_server::CALL_TIMEOUT)
            .json(&body)
            .send()
            .await
            .unwrap();
        assert_eq!(response.status(), 200, "{}", response.text().await.unwrap());
    }

    async fn read_first_applied_car(&self, batch: &str) -> Value {
        self.get_as(OFFICER, &format!("/v1/licenceBatches/{batch}/application"))
            .await["cars"][0]
            .take()
    }
}

async fn car_that_was_left_behind_applies_again_with_its_papers(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let (batch, [gone, left]) = office.sell_cars().await;
    office
        .set_paper_value(&[&gone, &left], "shipment.vessel", "FIRST SHIP")
        .await;
    let link = office.link_with_invoices(&left).await;
    let console = office.open_console_in_chinese().await;

    office.report_exit(&gone, DECLARATION).await;

    assert_eq!(
        office.car(&left).await["nextStep"]["action"],
        "TASK_ACTION_ENTER_EXIT"
    );

    assert_page_says(console.get("/console").await, "未随行：重新申领").await;
    assert_page_says(
        console
            .post("/console/cars/expired", &format!("case={left}"))
            .await,
        "将撤销以下车辆的证书",
    )
    .await;
    assert_eq!(office.car(&left).await["certificateState"], "STATE_LIVE");

    console
        .post(
            "/console/cars/expired",
            &format!("case={left}&move:revoke=true"),
        )
        .await;
    let renewed = text(&office.car(&left).await["currentCaseId"]);
    office.certify(&renewed, "26-65-100002").await;

    let car = office.car(&renewed).await;
    assert_eq!(car["saleId"], left);
    assert_eq!(
        read_as_buyer(&office, &link).await["shipment"]["vessel"],
        Value::Null
    );
    assert_eq!(
        office
            .paper(
                &format!("/v1/licenceBatches/{batch}/papers"),
                "customs-declaration"
            )
            .await["caseIds"],
        json!([gone])
    );
    assert_eq!(car["invoiceNumbers"], json!(["HY-2026-0041"]));
    assert_eq!(
        read_as_buyer(&office, &link).await["certificateState"],
        "STATE_LIVE"
    );
    office.server.stop().await;
}

async fn only_the_authority_confirms_the_name_on_its_licence(mut settings: Settings) {
    settings.clearance.service.no_authority = false;
    let office = Office::open_for_invoices(settings).await;
    let (batch, [id]) = office.apply_for_cars().await;
    let path = format!("/v1/licenceBatches/{batch}");
    office.post_as_authority(&format!("{path}:recordLicence"), json!({ "licenceNumber": LICENCE, "issuer": "示例商务厅", "issued": today(), "quantity": 1 })).await;
    let link = office.link_with_invoices(&id).await;
    let amendment = json!({ "cars": [{ "caseId": id, "buyerName": "Sample LLP" }] });

    office
        .edit_buyer("name", "Sample LLP", json!({ "sameBuyer": true }))
        .await;
    for refusal in [
        office.amend(&batch, amendment.clone()).await,
        office
            .post_as(OFFICER, &format!("{path}:amendLicence"), amendment.clone())
            .await,
    ] {
        assert_eq!(refusal_of(&refusal), "AUTHORITY_REQUIRED");
    }
    assert_eq!(office.car(&id).await["buyerName"], "ТОО «Алатау Моторс»");

    office
        .post_as_authority(&format!("{path}:amendLicence"), amendment)
        .await;

    assert_eq!(
        office.try_to_issue_invoice(&[&id]).await["revisions"][0]["buyerName"],
        "Sample LLP"
    );
    assert_eq!(warning_codes(&office.car(&id).await), [""; 0]);
    assert_eq!(
        office.download_as_buyer(&link, "invoice").await["paperNumber"],
        "HY-2026-0041"
    );
    office.server.stop().await;
}

async fn corrected_name_and_price_keep_link_and_certificate(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let (batch, [id]) = office.sell_cars().await;
    let link = office.link_with_invoices(&id).await;
    let console = office.open_console_in_chinese().await;
    assert_page_says(
        console
            .post(
                &format!("/console/contracts/{}/terms", office.contract_id),
                "contract.buyer.name=Sample",
            )
            .await,
        "请选择是同一买方",
    )
    .await;
    assert_page_says(
        console
            .get(&format!("/console/batches/{batch}/licence"))
            .await,
        "确认撤销上列全部",
    )
    .await;

    office
        .edit_buyer("name", "Sample", json!({ "sameBuyer": true }))
        .await;
    office.set_price(&id, "9100").await;
    assert_eq!(
        warning_codes(&office.car(&id).await),
        ["CHANGED_AFTER_LICENCE"; 2]
    );
    assert_eq!(
        office.download_as_buyer(&link, "invoice").await["paperNumber"],
        "HY-2026-0041"
    );

    let amend = async |name| {
        console
            .post(
                &format!("/console/batches/{batch}/amendment"),
                &format!("amend:buyer={name}&price:{id}=9100"),
            )
            .await
    };
    assert_page_says(amend("Sampel").await, "与合同中的买方名称不一致").await;
    assert_eq!(amend("Sample").await.status(), 303);

    assert_eq!(warning_codes(&office.car(&id).await), [""; 0]);
    assert!(
        office
            .get(&format!("/v1/cases/{id}/events"))
            .await
            .to_string()
            .contains("9400.50 → 9100.00 USD")
    );
    assert_eq!(
        office.report_exit(&id, DECLARATION).await["results"][0]["problem"],
        Value::Null
    );
    office.server.stop().await;
}

async fn corrected_vin_takes_its_place_on_the_amended_licence(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let (batch, [mistyped, other]) = office.sell_cars().await;
    let others_certificate = office.car(&other).await["certificateId"].take();
    let right = yard_car_under_other_vin(1, 3);
    let console = office.open_console_in_chinese().await;

    console
        .post(
            &format!("/console/cars/{mistyped}/vin"),
            &format!("vin={}&move:revoke=true", vin_of(&right)),
        )
        .await;
    let id = text(&office.car(&mistyped).await["currentCaseId"]);
    let amendment = json!({ "cars": [{ "caseId": id }] });
    assert_eq!(
        refusal_of(&office.amend(&batch, amendment.clone()).await),
        "LICENCE_RULE"
    );

    let renewal = office
        .post(
            "/v1/cars:batchRenew",
            json!({ "caseIds": [mistyped], "revokeCertificate": true }),
        )
        .await;
    assert_eq!(renewal["results"][0]["caseId"], id);

    office.set_price(&id, "9900").await;
    office.inspect(&right).await;
    office.attach_shared_documents().await;
    office
        .post("/v1/cars:batchSubmit", json!({ "caseIds": [id] }))
        .await;
    let ready = office.wait_for(&id, "caseState", "CASE_STATE_READY").await;
    assert_eq!(ready["nextStep"]["action"], "TASK_ACTION_AMEND_LICENCE");
    assert_page_says(
        console.get("/console").await,
        &format!("/console/batches/{batch}/amendment"),
    )
    .await;
    console
        .post(
            &format!("/console/batches/{batch}/amendment"),
            &format!("vin:{id}=true"),
        )
        .await;

    let car = office.wait_for(&id, "certificateState", "STATE_LIVE").await;
    assert_eq!(car["licenceNumber"], LICENCE);
    assert_eq!(warning_codes(&car), ["CHANGED_AFTER_LICENCE"]);
    assert_eq!(car["revisionTask"]["state"], "TASK_STATE_TO_DO");
    assert_eq!(
        office.amend(&batch, amendment).await["schedule"][1]["vin"],
        vin_of(&right)
    );
    assert_eq!(
        office.car(&other).await["certificateId"],
        others_certificate
    );
    office.server.stop().await;
}

async fn licence_goes_on_without_its_cancelled_cars(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let (batch, [first, second, _]) = office.sell_cars().await;

    office.cancel_sale_as(CLERK, &first).await;
    assert_eq!(
        refusal_of(&office.amend(&batch, json!({ "quantity": 1 })).await),
        "INVALID_FIELDS"
    );
    let amended = office.amend(&batch, json!({ "quantity": 2 })).await;
    assert_eq!(
        (
            items(&amended["schedule"]).len(),
            &amended["declaredQuantity"]
        ),
        (2, &json!(2))
    );

    office.cancel_sale_as(CLERK, &second).await;
    office
        .post(
            &format!("/v1/licenceBatches/{batch}:takeBackLicence"),
            json!({}),
        )
        .await;
    assert_eq!(
        office.report_licence(&batch, LICENCE).await["state"],
        "STATE_LICENSED"
    );
    office.server.stop().await;
}

async fn late_price_is_marked_and_removed_pages_free_their_places(settings: Settings) {
    let office = Office::open(settings).await;
    let car = electric_car();
    office
        .post("/v1/vehicles", json!({ "vehicle": car["vehicle"] }))
        .await;
    let added = office
        .post(
            &format!("/v1/contracts/{}/cars:batchAdd", office.contract_id),
            json!({ "cars": [{ "vin": vin_of(&car) }] }),
        )
        .await;
    let id = text(&added["results"][0]["caseId"]);
    office.enter_data(&id, &car).await;
    office.inspect(&car).await;
    office.attach(&id, &["registration-certificate"]).await;
    office.attach_shared_documents().await;
    let batch = office.certify(&id, LICENCE).await;

    office.set_price(&id, "94000").await;
    office
        .edit_contract(|contract| contract["payment"] = json!("other"))
        .await;
    let applied = office.read_first_applied_car(&batch).await;
    assert!(
        text(&applied["warnings"][0]["text"])
            .contains("94000.00, was entered only after the licence")
    );

    let mut scans = Vec::new();
    for page in 0..30 {
        scans.push(json!({ "sha256": office.upload(&format!("page {page}")).await, "code": "export-licence", "caseIds": [id] }));
    }
    office
        .post("/v1/cars:batchAttachScans", json!({ "scans": scans }))
        .await;
    let wrong_page = text(&office.car(&id).await["filedDocuments"][0]["documentId"]);
    office
        .post(
            &format!("/v1/cars/{id}/documents/{wrong_page}:remove"),
            json!({}),
        )
        .await;
    office.attach(&id, &["bill-of-lading"]).await;
    assert_eq!(
        office.car(&id).await["filedDocuments"][29]["code"],
        "bill-of-lading"
    );
    office.server.stop().await;
}

async fn officer_sees_changes_of_a_waiting_application_and_gets_its_new_scan(settings: Settings) {
    let office = Office::open(settings).await;
    let (batch, [id]) = office.apply_for_cars().await;

    office.set_price(&id, "94000").await;
    office.edit_buyer("name", "Second LLP", json!({})).await;
    let applied = office.read_first_applied_car(&batch).await;
    assert_eq!(warning_codes(&applied), ["CHANGED_AFTER_APPLICATION"; 2]);
    assert!(text(&applied["warnings"][0]["text"]).contains("from 9400.50 to 94000.00"));

    office
        .post_as(
            OFFICER,
            &format!("/v1/licenceBatches/{batch}:return"),
            json!({ "reason": "the contract is unreadable" }),
        )
        .await;
    let scan = json!({ "sha256": office.upload("readable").await, "code": "sales-contract", "contractId": office.contract_id, "sealed": true });
    let attached = office
        .post("/v1/cars:batchAttachScans", json!({ "scans": [scan] }))
        .await;
    assert_eq!(attached["results"][0]["caseId"], id);
    office.server.stop().await;
}

async fn simultaneous_amendments_both_hold(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let (batch, [id]) = office.sell_cars().await;
    office
        .edit_buyer("name", "Sample", json!({ "sameBuyer": true }))
        .await;
    office.set_price(&id, "9100").await;

    tokio::join!(
        office.amend(
            &batch,
            json!({ "cars": [{ "caseId": id, "buyerName": "Sample" }] })
        ),
        office.amend(
            &batch,
            json!({ "cars": [{ "caseId": id, "price": "9100" }] })
        )
    );

    assert_eq!(warning_codes(&office.car(&id).await), [""; 0]);
    office.server.stop().await;
}

async fn automatic_revision_keeps_the_printed_row_of_a_corrected_car(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let (_, [mistyped, cancelled]) = office.sell_cars().await;
    let console = office.open_console_in_chinese().await;
    console
        .post(
            &format!("/console/cars/{mistyped}/vin"),
            &format!("vin={}&move:revoke=true", vin_of(&yard_car(3))),
        )
        .await;
    let id = text(&office.car(&mistyped).await["currentCaseId"]);
    office.set_price(&id, "9900").await;

    office.cancel_sale_as(CLERK, &cancelled).await;

    let revision = office.review_invoices().await[0]["revisions"][0].take();
    assert_eq!(revision["vins"], json!([vin_of(&yard_car(3))]));
    assert_eq!(revision["total"], "9400.5");
    assert_eq!(
        office.car(&id).await["revisionTask"]["state"],
        "TASK_STATE_TO_DO"
    );
    office.server.stop().await;
}

async fn erasure_forgets_the_names_of_files(settings: Settings) {
    let office = Office::open(settings).await;
    let [id] = office.prepare_cars().await;
    let attach = async |code: &str| {
        let sha256 = office.upload(&format!("named {code}")).await;
        let scan = json!({ "sha256": sha256, "code": code, "caseIds": [id], "sealed": true, "fileName": "Sample LLP.pdf" });
        office
            .post("/v1/cars:batchAttachScans", json!({ "scans": [scan] }))
            .await;
    };
    let count_names = async || {
        let records = json!([
            office.get(&format!("/v1/cases/{id}")).await,
            office.car(&id).await
        ]);
        records.to_string().matches("Sample LLP.pdf").count()
    };
    attach("registration-certificate").await;
    office.certify(&id, LICENCE).await;
    attach("bill-of-lading").await;
    assert_eq!(count_names().await, 2);

    office
        .post_as(
            (Role::Operator, EXPORTER),
            "/v1/cars:batchEraseBuyers",
            json!({ "caseIds": [id] }),
        )
        .await;

    assert_eq!(count_names().await, 0);
    assert_eq!(
        office.report_exit(&id, DECLARATION).await["results"][0]["problem"],
        Value::Null
    );
    office.server.stop().await;
}
