//! An issued paper is a record, and a car is on one live invoice.

use serde_json::{Value, json};
use tongguan::Settings;

use super::RIVAL;
use super::corrections::create_second_contract;
use super::invoices::numbered_car;
use super::office::{CLERK, Office, refusal_of, text, vin_of};
use super::papers::assert_contains_all;
use super::shipments::lines_of;

on_both_databases! { crate::trade::on_own_installation;
    revisions_stay_as_issued_and_a_void_number_is_not_used_again,
    download_never_bills_a_car_twice,
    renewed_car_keeps_its_invoice,
    invoice_outlasts_a_renewal_and_a_corrected_vin,
    car_renewed_for_another_buyer_gets_another_invoice,
    invoice_follows_a_corrected_vin,
    resold_car_leaves_its_first_invoice,
    ordinary_progress_leaves_the_pro_forma_invoice_with_the_buyer,
}

impl Office {
    /// The register of invoices, such as `HY-2026-0041/1 void`. It is read one paper a page.
    pub(super) async fn list_invoices(&self) -> Vec<String> {
        let mut invoices = Vec::new();
        let mut token = String::new();
        loop {
            let page = self
                .get(&format!(
                    "/v1/issuedPapers?kind=invoice&pageSize=1&pageToken={token}"
                ))
                .await;
            assert_eq!(refusal_of(&page), "not refused", "{page}");
            for paper in page["papers"].as_array().into_iter().flatten() {
                let revision = paper["revisions"][0]["revision"].as_u64().unwrap_or(0);
                let state = if paper["voidTime"].is_null() {
                    ""
                } else {
                    " void"
                };
                invoices.push(format!("{}/{revision}{state}", text(&paper["paperNumber"])));
            }
            match page["nextPageToken"].as_str() {
                Some(next) => next.clone_into(&mut token),
                None => return invoices,
            }
        }
    }

    pub(super) async fn try_to_issue_invoice(&self, ids: &[&str]) -> Value {
        self.post_as(
            CLERK,
            "/v1/papers:issue",
            json!({ "kind": "invoice", "caseIds": ids }),
        )
        .await
    }

    /// Moves a car to a new contract, with all that an invoice needs. Returns the id of its new case.
    pub(super) async fn sell_again(&self, id: &str) -> String {
        let request = json!({ "contractId": create_second_contract(self, "USD").await, "cars": [{ "caseId": id }] });
        let id = text(&self.post("/v1/cars:batchMove", request).await["results"][0]["caseId"]);
        self.set_paper_value(&[&id], "buyer.address", "Астана")
            .await;
        self.set_paper_value(&[&id], "contract.incoterm", "FCA")
            .await;
        id
    }
}

async fn download_never_bills_a_car_twice(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let mut ids = Vec::new();
    for number in 1..=3 {
        ids.push(office.take_on_for_invoice(&numbered_car(number)).await);
    }
    let [first, shared, third] = [0, 1, 2].map(|index| ids[index].as_str());
    office
        .download(&format!("/v1/papers.zip?caseIds={first}"), "zip")
        .await;
    assert!(office.list_invoices().await.is_empty());

    let pairs = [[first, shared], [shared, third]];
    let at_once = tokio::join!(
        office.try_to_issue_invoice(&pairs[0]),
        office.try_to_issue_invoice(&pairs[1])
    );
    let of_one_car = office.issue("invoice", &[shared]).await;
    let mixed = office
        .read_pdf(&format!(
            "/v1/papers/invoice?language=en&caseIds={}",
            ids.join(",")
        ))
        .await;

    let mut outcomes = [&at_once.0, &at_once.1];
    outcomes.sort_by_key(|response| refusal_of(response));
    assert_eq!(
        outcomes.map(refusal_of),
        ["PAPER_NOT_OFFERED", "not refused"]
    );
    assert_eq!(of_one_car, "HY-2026-0041/0");
    assert_contains_all(&mixed, &["Draft", "HY-2026-0041 already has"]);

    office
        .post(
            "/v1/papers:issue",
            json!({ "paperId": outcomes[1]["paperId"], "caseIds": ids }),
        )
        .await;
    assert_eq!(office.list_invoices().await, ["HY-2026-0041/1"]);
    office.server.stop().await;
}

async fn revisions_stay_as_issued_and_a_void_number_is_not_used_again(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let id = office.take_on_for_invoice(&numbered_car(1)).await;
    let paper_id = text(&office.try_to_issue_invoice(&[&id]).await["paperId"]);
    office.issue("packing-list", &[&id]).await;
    let link = office.link_with_invoices(&id).await;
    let first_path = format!("/v1/paperPrints/{paper_id}/paper.pdf");
    let void_path = format!("/v1/issuedPapers/{paper_id}:void");
    let first = office.download(&first_path, "pdf").await;

    office.set_price(&id, "9900").await;
    assert_eq!(
        refusal_of(&office.try_to_issue_invoice(&[&id]).await),
        "PAPER_NOT_OFFERED"
    );
    for (path, body) in [
        ("/v1/papers:issue", json!({ "paperId": paper_id })),
        (&void_path, json!({ "reason": "wrong price" })),
    ] {
        assert_eq!(
            refusal_of(&office.post_as(RIVAL, path, body.clone()).await),
            "NOT_FOUND"
        );
        assert_eq!(
            office.post(path, body).await["revisions"][0]["total"],
            "9900"
        );
    }

    assert!(office.download(&first_path, "pdf").await == first);
    assert_eq!(office.download_as(RIVAL, &first_path).await.status(), 404);
    assert_eq!(office.get_as(RIVAL, "/v1/issuedPapers").await, json!({}));
    assert_eq!(
        refusal_of(&office.download_as_buyer(&link, "invoice").await),
        "NOT_FOUND"
    );
    assert_eq!(office.issue("invoice", &[&id]).await, "HY-2026-0042/0");

    // A typed number replaces the invoice, unless another has had it.
    for (typed, issued) in [("HY-2026-0041", "HY-2026-0042/0"), ("ST-7", "ST-7/0")] {
        office
            .set_paper_value(&[&id], "invoice.number", typed)
            .await;
        assert_eq!(office.issue("invoice", &[&id]).await, issued);
    }
    assert_eq!(
        office.list_invoices().await,
        ["ST-7/0", "HY-2026-0042/0 void", "HY-2026-0041/1 void"]
    );
    office.server.stop().await;
}

async fn renewed_car_keeps_its_invoice(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let expired = office.certify_until_20_march().await;
    office
        .set_paper_value(&[&expired], "car.freight", "650")
        .await;
    office.issue("invoice", &[&expired]).await;
    office.wait_for_expiry(&expired).await;

    let renewed = office.renew(&expired).await;

    assert_eq!(office.issue("invoice", &[&renewed]).await, "HY-2026-0041/0");
    office.set_price(&renewed, "9900").await;
    for id in [&renewed, &expired] {
        assert_eq!(office.issue("invoice", &[id]).await, "HY-2026-0041/1");
    }
    office.server.stop().await;
}

async fn resold_car_leaves_its_first_invoice(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let staying = office.take_on_for_invoice(&numbered_car(1)).await;
    let moved = office.take_on_for_invoice(&numbered_car(2)).await;
    office.issue("invoice", &[&staying, &moved]).await;
    let link = office.link_with_invoices(&moved).await;

    let resold = office.sell_again(&moved).await;
    office.issue("invoice", &[&resold]).await;

    assert_eq!(
        office.list_invoices().await,
        ["HY-2026-0042/0", "HY-2026-0041/1"]
    );
    assert_eq!(
        refusal_of(&office.download_as_buyer(&link, "invoice").await),
        "BUYER_LINK_INVALID"
    );
    office.server.stop().await;
}

async fn ordinary_progress_leaves_the_pro_forma_invoice_with_the_buyer(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let car = numbered_car(1);
    let id = office.take_on(&car).await;
    office.issue("proforma-invoice", &[&id]).await;
    let offer = office
        .read_pdf(&format!(
            "/v1/papers/proforma-invoice?language=en&caseIds={id}"
        ))
        .await;
    let link = office.link_with_invoices(&id).await;
    let list_changes = async || {
        office
            .paper(&format!("/v1/papers?caseIds={id}"), "proforma-invoice")
            .await["issued"][0]["changes"]
            .take()
    };

    office.enter_data(&id, &car).await;
    office.inspect(&car).await;

    assert_eq!(list_changes().await, Value::Null);
    assert_eq!(
        lines_of(&office.download_as_buyer(&link, "proforma-invoice").await),
        offer
    );
    office.set_price(&id, "9900").await;
    assert_eq!(list_changes().await[0]["name"], "total.price");
    office.server.stop().await;
}

async fn car_renewed_for_another_buyer_gets_another_invoice(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let expired = office.certify_until_20_march().await;
    office.issue("invoice", &[&expired]).await;
    office
        .edit_contract(|contract| contract["buyer"]["name"] = json!("ООО Второй"))
        .await;
    office.wait_for_expiry(&expired).await;

    office
        .issue("invoice", &[&office.renew(&expired).await])
        .await;

    assert_eq!(
        office.list_invoices().await,
        ["HY-2026-0042/0", "HY-2026-0041/0 void"]
    );
    office.server.stop().await;
}

async fn invoice_follows_a_corrected_vin(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let mistyped = office.take_on_for_invoice(&numbered_car(1)).await;
    let other = office.take_on_for_invoice(&numbered_car(2)).await;
    office.issue("invoice", &[&mistyped, &other]).await;
    let right = numbered_car(3);
    office
        .post("/v1/vehicles", json!({ "vehicle": right["vehicle"] }))
        .await;
    office.record_mileage(&right).await;

    let corrected = office
        .post(
            &format!("/v1/cars/{mistyped}:correctVin"),
            json!({ "vin": vin_of(&right) }),
        )
        .await;
    office
        .post("/v1/cars:batchCancelSales", json!({ "caseIds": [other] }))
        .await;

    assert_eq!(corrected["invoiceNumbers"], json!(["HY-2026-0041"]));
    assert_eq!(office.list_invoices().await, ["HY-2026-0041/1"]);
    assert_eq!(
        office.get("/v1/issuedPapers").await["papers"][0]["revisions"][0]["vins"],
        json!([vin_of(&right)])
    );
    office.server.stop().await;
}

async fn invoice_outlasts_a_renewal_and_a_corrected_vin(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let expired = office.certify_until_20_march().await;
    office.issue("invoice", &[&expired]).await;
    office.wait_for_expiry(&expired).await;
    let renewed = office.renew(&expired).await;
    let right = numbered_car(3);
    office
        .post("/v1/vehicles", json!({ "vehicle": right["vehicle"] }))
        .await;

    let refusal = office.cancel_sale_as(CLERK, &expired).await;
    let corrected = office
        .post(
            &format!("/v1/cars/{renewed}:correctVin"),
            json!({ "vin": vin_of(&right) }),
        )
        .await;

    assert_eq!(refusal, "ERROR_REASON_CASE_OPEN");
    assert_eq!(corrected["invoiceNumbers"], json!(["HY-2026-0041"]));
    office.server.stop().await;
}
