//! A sale is found, gets its shipping documents, is cancelled after its licence, or loses its buyer's data.

use serde_json::{Value, json};
use tongguan::Settings;
use tongguan_access::Role;

use super::invoices::numbered_car;
use super::office::{CLERK, EXPORTER, Office, Party, electric_car, refusal_of, text, vin_of};
use super::papers::assert_contains_all;
use super::{RIVAL, read_as_buyer};

on_both_databases! { crate::trade::on_own_installation;
    sale_of_an_expired_car_is_cancelled,
    car_is_found_by_its_sale_and_takes_its_shipping_documents,
    licensed_sale_is_cancelled_and_the_car_sold_again_without_an_officer,
    cancelling_is_no_way_around_a_theft,
    officers_revocation_leaves_the_car_on_its_invoice,
    erased_buyer_leaves_only_number_and_amount,
}

impl Office {
    /// Returns the reason of the refusal, which is null if there is none.
    pub(super) async fn cancel_sale_as(&self, party: Party, id: &str) -> Value {
        let mut response = self
            .post_as(
                party,
                "/v1/cars:batchCancelSales",
                json!({ "caseIds": [id] }),
            )
            .await;
        assert_eq!(response["results"][0]["caseId"], id, "{response}");
        response["results"][0]["problem"]["reason"].take()
    }

    async fn find_cars(&self, query: &str) -> Vec<String> {
        let list = self.get(&format!("/v1/cars?query={query}")).await;
        assert_eq!(refusal_of(&list), "not refused", "{list}");
        list["cars"]
            .as_array()
            .into_iter()
            .flatten()
            .map(|car| text(&car["caseId"]))
            .collect()
    }
}

async fn licensed_sale_is_cancelled_and_the_car_sold_again_without_an_officer(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let id = office.prepare_electric_car().await;
    let batch = office.certify(&id, "26-65-100001").await;
    let staying = office.take_on_for_invoice(&numbered_car(1)).await;
    office.issue("invoice", &[&id, &staying]).await;
    let link = office.link_with_invoices(&id).await;

    assert_eq!(
        office.cancel_sale_as(RIVAL, &id).await,
        "ERROR_REASON_NOT_FOUND"
    );
    for _repetition in 0..2 {
        assert_eq!(office.cancel_sale_as(CLERK, &id).await, Value::Null);
    }

    assert_eq!(office.car(&id).await["certificateState"], "STATE_REVOKED");
    assert_eq!(
        refusal_of(&read_as_buyer(&office, &link).await),
        "BUYER_LINK_INVALID"
    );
    let papers = format!("/v1/licenceBatches/{batch}/papers");
    assert_contains_all(
        &office.read_pdf(&format!("{papers}/licence-annex")).await,
        &[vin_of(&electric_car())],
    );
    assert_contains_all(
        &office.read_pdf(&format!("{papers}/invoice")).await,
        &["草稿"],
    );
    assert_eq!(office.list_invoices().await, ["HY-2026-0041/1"]);

    let resold = office.sell_again(&id).await;
    office
        .attach(&resold, &["sales-contract", "exporter-declaration"])
        .await;
    office.certify(&resold, "26-65-100002").await;
    assert_eq!(office.issue("invoice", &[&resold]).await, "HY-2026-0042/0");
    assert_eq!(office.find_cars("HY-2026-0041").await, [staying]);

    office.report_exit(&resold, "940220260000000001").await;
    assert_eq!(
        office.cancel_sale_as(CLERK, &resold).await,
        "ERROR_REASON_CERTIFICATE_USED"
    );
    office.server.stop().await;
}

async fn cancelling_is_no_way_around_a_theft(settings: Settings) {
    let office = Office::open(settings).await;
    let id = office.prepare_electric_car().await;
    office.certify(&id, "26-65-100001").await;
    office
        .post(
            &format!("/v1/vehicles/{}:recordStatus", vin_of(&electric_car())),
            json!({ "letters": ["C"] }),
        )
        .await;
    office
        .wait_for(&id, "certificateState", "STATE_SUSPENDED")
        .await;

    assert_eq!(office.cancel_sale_as(CLERK, &id).await, Value::Null);
    let resold = office.sell_again(&id).await;
    office
        .attach(&resold, &["sales-contract", "exporter-declaration"])
        .await;
    office
        .post("/v1/cars:batchSubmit", json!({ "caseIds": [resold] }))
        .await;

    office
        .wait_for(&resold, "caseState", "CASE_STATE_REFUSED")
        .await;
    office.server.stop().await;
}

async fn car_is_found_by_its_sale_and_takes_its_shipping_documents(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let id = office.prepare_electric_car().await;
    office.certify(&id, "26-65-123456").await;
    office.issue("invoice", &[&id]).await;
    let other = office.take_on(&numbered_car(1)).await;
    office.set_price(&other, "7000").await;
    assert_eq!(office.find_cars("алатау").await.len(), 2);
    office
        .edit_contract(|contract| contract["buyer"]["name"] = json!("ООО Второй"))
        .await;

    office
        .attach(
            &id,
            &[
                "bill-of-lading",
                "export-licence",
                "export-declaration",
                "export-licence",
            ],
        )
        .await;

    for query in [
        "АЛАТАУ",
        "9,400.5",
        "hy-2026-0041",
        "26-65-123456",
        "123456",
    ] {
        assert_eq!(office.find_cars(query).await, [id.as_str()], "{query}");
    }
    assert_eq!(office.find_cars("второй").await, [other]);
    let car = office.car(&id).await;
    assert_eq!(car["invoiceNumbers"], json!(["HY-2026-0041"]));
    assert_eq!(car["certificateState"], "STATE_LIVE");

    let document = format!(
        "{id}/documents/{}",
        text(&car["filedDocuments"][0]["documentId"])
    );
    office
        .download(&format!("/v1/cases/{document}/file"), "pdf")
        .await;
    let after_removal = office
        .post(&format!("/v1/cars/{document}:remove"), json!({}))
        .await;
    assert_eq!(after_removal["filedDocuments"].as_array().unwrap().len(), 2);
    office.server.stop().await;
}

async fn erased_buyer_leaves_only_number_and_amount(settings: Settings) {
    const ERASE: &str = "/v1/cars:batchEraseBuyers";
    let office = Office::open_for_invoices(settings).await;
    let id = office.prepare_electric_car().await;
    office.certify(&id, "26-65-100001").await;
    let paper_id = text(&office.try_to_issue_invoice(&[&id]).await["paperId"]);
    office
        .edit_contract(|contract| {
            contract["buyer"] = json!({ "name": "erased", "address": "erased" });
        })
        .await;
    let cars = json!({ "caseIds": [id] });

    let by_clerk = office.post_as(CLERK, ERASE, cars.clone()).await;
    office
        .post_as((Role::Operator, EXPORTER), ERASE, cars)
        .await;

    assert_eq!(
        by_clerk["code"],
        tonic::Code::PermissionDenied as i32,
        "{by_clerk}"
    );
    for path in [
        format!("/v1/cars/{id}"),
        format!("/v1/papers?caseIds={id}"),
        "/v1/issuedPapers".to_owned(),
    ] {
        let response = office.get(&path).await.to_string();
        assert!(
            response.contains("HY-2026-0041")
                && !response.contains("Алатау")
                && !response.contains("Райымбека"),
            "{response}"
        );
    }
    assert_eq!(
        office
            .download_as(CLERK, &format!("/v1/paperPrints/{paper_id}/paper.pdf"))
            .await
            .status(),
        404
    );
    office.server.stop().await;
}

async fn sale_of_an_expired_car_is_cancelled(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let id = office.certify_until_20_march().await;
    office.issue("invoice", &[&id]).await;
    office.wait_for_expiry(&id).await;

    assert_eq!(office.cancel_sale_as(CLERK, &id).await, Value::Null);

    assert_eq!(office.list_invoices().await, ["HY-2026-0041/0 void"]);
    assert!(office.find_cars("&withExpired=true").await.is_empty());
    office.server.stop().await;
}

async fn officers_revocation_leaves_the_car_on_its_invoice(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let id = office.certify_until_20_march().await;
    let other = office.take_on_for_invoice(&numbered_car(1)).await;
    office.issue("invoice", &[&id, &other]).await;

    let path = format!(
        "/v1/certificates/{}:invalidate",
        text(&office.car(&id).await["certificateId"])
    );
    let revoked = office
        .post_as(
            (Role::LicenceOfficer, EXPORTER),
            &path,
            json!({ "reason": "the colour is wrong", "clericalError": true }),
        )
        .await;

    assert_eq!(revoked["state"], "STATE_REVOKED", "{revoked}");
    assert_eq!(office.issue("invoice", &[&other]).await, "HY-2026-0041/0");
    office.server.stop().await;
}
