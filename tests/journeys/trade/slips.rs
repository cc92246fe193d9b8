//! Papers, moves and figures stay right when a sale changes, or a clerk slips.

use serde_json::{Value, json};
use tongguan::Settings;
use tongguan_access::Role;

use super::invoices::numbered_car;
use super::office::{CLERK, EXPORTER, Office, Party, text, vin_of};
use super::papers::assert_contains_all;
use super::yard::{DECLARATION, LICENCE, items, yard_car};
use crate::pdf_text::contains_text;

on_both_databases! { crate::trade::on_own_installation;
    agent_of_a_cancelled_sale_never_reads_the_next_buyer,
    new_bank_account_outdates_no_paper_of_a_car_that_has_left,
    papers_print_the_route_of_each_car,
    moved_car_keeps_what_describes_it,
    second_clerk_learns_that_the_car_has_changed,
    quantity_of_an_open_batch_follows_its_cars,
    amendment_states_the_price_of_a_case_without_a_contract,
    figures_count_each_sale_once_and_say_what_they_leave_out,
}

const AGENT: Party = (Role::MarketplaceAgent, "91310000MA1FL0AB1X");
const OFFICER: Party = (Role::LicenceOfficer, EXPORTER);

impl Office {
    async fn create_contract(&self, number: &str, destination: &str, currency: &str) -> String {
        let mut terms = Self::contract_terms();
        terms["number"] = json!(number);
        terms["buyer"]["name"] = json!("Second LLP");
        terms["destination"] = json!(destination);
        terms["currency"] = json!(currency);
        let created = self
            .post("/v1/contracts", json!({ "contract": terms }))
            .await;
        text(&created["contractId"])
    }

    /// Returns the result for the car, which may be a refusal.
    pub(super) async fn try_to_move(&self, id: &str, contract: &str, price: &str) -> Value {
        let request = json!({ "contractId": contract, "cars": [{ "caseId": id, "price": price }], "revokeCertificate": true });
        self.post_as(CLERK, "/v1/cars:batchMove", request).await["results"][0].take()
    }

    async fn try_to_renew(&self, id: &str) -> Value {
        let request = json!({ "caseIds": [id], "revokeCertificate": true });
        self.post_as(CLERK, "/v1/cars:batchRenew", request).await["results"][0].take()
    }

    /// The revision and the number of pending changes of each issued paper.
    async fn review_papers(&self) -> Vec<(u64, usize)> {
        let register = self.get("/v1/issuedPapers?withChanges=true").await;
        let review = |paper: &Value| {
            let revision = paper["revisions"][0]["revision"].as_u64().unwrap_or(0);
            (revision, items(&paper["changes"]).len())
        };
        items(&register["papers"]).iter().map(review).collect()
    }

    async fn give_mandate(&self, id: &str) {
        let mandate = json!({
            "kind": "KIND_MANDATE", "issuer": "丝途", "issuerKind": "ISSUER_KIND_EXPORTER", "sha256": "ab".repeat(32), "sealed": true,
            "statements": { "mandate": {
                "exporterCode": EXPORTER, "agentCode": AGENT.1, "scopes": ["SCOPE_PREPARE"],
                "validFrom": { "year": 2026, "month": 1, "day": 1 }, "validUntil": { "year": 2026, "month": 12, "day": 31 },
            } },
        });
        self.post(
            &format!("/v1/cases/{id}/documents"),
            json!({ "document": mandate }),
        )
        .await;
    }
}

async fn new_bank_account_outdates_no_paper_of_a_car_that_has_left(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    office.set_bank("Account 1111").await;
    let (_, [id]) = office.sell_cars::<1>().await;
    office.issue("packing-list", &[&id]).await;
    office.report_exit(&id, DECLARATION).await;
    let mut company = office.get("/v1/company").await;
    company["bankDetails"] = json!("Account 2222");
    company["addressEn"] = json!("1 New Road, Khorgos");
    office
        .post("/v1/company:save", json!({ "company": company }))
        .await;

    assert_eq!(office.review_papers().await, [(0, 0); 2]);
    let invoice = format!("/v1/papers/invoice?caseIds={id}&language=en");
    assert_contains_all(&office.read_pdf(&invoice).await, &["Account 1111"]);

    let paper_id = office.review_invoices().await[0]["paperId"].take();
    office
        .post("/v1/papers:issue", json!({ "paperId": paper_id }))
        .await;
    assert_eq!(office.list_invoices().await, ["HY-2026-0041/1"]);
    assert_contains_all(&office.read_pdf(&invoice).await, &["Account 2222"]);
    office.server.stop().await;
}

async fn papers_print_the_route_of_each_car(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let route_through = async |place: &str| {
        let edit = |contract: &mut Value| {
            contract["incotermPlace"] = json!(place);
            contract["portOfLoading"] = json!(place);
        };
        office.edit_contract(edit).await;
    };
    route_through("霍尔果斯").await;
    let (_, [departed, left_behind]) = office.sell_cars::<2>().await;
    office.report_exit(&departed, DECLARATION).await;
    let renewed = text(&office.try_to_renew(&left_behind).await["caseId"]);

    route_through("阿拉山口").await;

    assert!(office.car(&renewed).await["revisionTask"].is_object());
    for kind in ["invoice", "packing-list"] {
        office.issue(kind, &[&departed, &renewed]).await;
        let path = format!("/v1/papers/{kind}?caseIds={departed}&caseIds={renewed}&language=en");
        let lines = office.read_pdf(&path).await;
        assert_contains_all(&lines, &["Khorgos (no. 1)", "Alashankou (no. 2)"]);
    }
    assert!(office.car(&renewed).await["revisionTask"].is_null());

    office
        .post("/v1/cars:batchCancelSales", json!({ "caseIds": [renewed] }))
        .await;
    let revision = office.review_invoices().await[0]["revisions"][0].take();
    let path = format!(
        "/v1/paperPrints/{}/paper.pdf?language=en",
        text(&revision["printNumber"])
    );
    let lines = office.read_pdf(&path).await;
    assert!(
        contains_text(&lines, "DAP Khorgos") && !contains_text(&lines, "Alashankou"),
        "{lines:?}"
    );
    office.server.stop().await;
}

async fn moved_car_keeps_what_describes_it(settings: Settings) {
    const OF_CAR: [&str; 3] = [
        "odometer-explanation",
        "scrap-clearance",
        "battery-safety-certificate",
    ];
    let office = Office::open_for_invoices(settings).await;
    let mut id = office.take_on(&numbered_car(1)).await;
    office.attach(&id, &OF_CAR).await;
    office
        .attach(
            &id,
            &["eaeu-emission-test", "import-permit", "identity-document"],
        )
        .await;
    office
        .set_paper_value(&[&id], "shipment.preference", "1")
        .await;

    for (destination, of_market) in [("KZ", Some("eaeu-emission-test")), ("UZ", None)] {
        let contract = office
            .create_contract(destination, destination, "USD")
            .await;
        id = text(&office.try_to_move(&id, &contract, "").await["caseId"]);

        let case = office.get(&format!("/v1/cases/{id}")).await;
        let codes: Vec<String> = items(&case["documents"])
            .iter()
            .map(|document| text(&document["code"]))
            .collect();
        let expected: Vec<_> = OF_CAR.into_iter().chain(of_market).collect();
        assert_eq!(codes, expected);
        let papers = office.get(&format!("/v1/papers?caseIds={id}")).await;
        let preference = items(&papers["editableValues"])
            .iter()
            .find(|value| value["name"] == "shipment.preference")
            .unwrap();
        assert_eq!(
            preference["cars"][0]["entered"] == "1",
            of_market.is_some(),
            "{preference}"
        );
    }
    office.server.stop().await;
}

async fn second_clerk_learns_that_the_car_has_changed(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let (_, [id]) = office.sell_cars::<1>().await;
    let contract = office.create_contract("HT-2", "KZ", "USD").await;
    let moved = office.try_to_move(&id, &contract, "9500").await;

    let repeated = office.try_to_move(&id, &contract, "9500.00").await;
    let repriced = office.try_to_move(&id, &contract, "9100").await;
    let renewed = office.try_to_renew(&id).await;

    assert_eq!(repeated, moved);
    for late in [repriced, renewed] {
        assert_eq!(
            late["problem"]["reason"], "ERROR_REASON_ETAG_MISMATCH",
            "{late}"
        );
    }
    assert_eq!(
        office.car(&text(&moved["caseId"])).await["price"],
        "9500.00"
    );
    office.server.stop().await;
}

async fn agent_of_a_cancelled_sale_never_reads_the_next_buyer(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let ids = office.prepare_cars::<3>().await;
    for id in &ids {
        office.give_mandate(id).await;
        office.issue("invoice", &[id]).await;
    }
    let [withdrawn, revoked, renewed] = &ids;
    office.certify(revoked, LICENCE).await;
    office.certify(renewed, "26-65-100002").await;
    office
        .post(
            "/v1/cars:batchCancelSales",
            json!({ "caseIds": [withdrawn, revoked] }),
        )
        .await;
    office.try_to_renew(renewed).await;

    office.edit_buyer("name", "Nextbuyer LLP", json!({})).await;

    for id in &ids {
        let car = office.get_as(AGENT, &format!("/v1/cars/{id}")).await;
        assert_eq!(car["caseId"], json!(id));
        for path in [
            format!("/v1/cars/{id}"),
            format!("/v1/cars?caseIds={id}&withTasks=true"),
            format!("/v1/papers?caseIds={id}"),
            format!("/v1/cases/{id}/history"),
        ] {
            let response = office.get_as(AGENT, &path).await.to_string();
            assert!(!response.contains("Nextbuyer"), "{path}: {response}");
        }
        assert_ne!(office.car(id).await["buyerName"], "Nextbuyer LLP");
        let search = format!("/v1/cars?caseIds={id}&query=Nextbuyer");
        assert!(office.get_as(AGENT, &search).await["cars"].is_null());
    }
    office.server.stop().await;
}

async fn quantity_of_an_open_batch_follows_its_cars(settings: Settings) {
    let office = Office::open(settings).await;
    let (batch, [_, id]) = office.apply_for_cars::<2>().await;
    let path = format!("/v1/licenceBatches/{batch}");
    let car = json!({ "caseIds": [id] });
    office.post(&format!("{path}:remove"), car.clone()).await;

    let added = office.post(&format!("{path}:add"), car).await;

    assert_eq!(added["declaredQuantity"], 2);
    assert_eq!(
        office.report_licence(&batch, LICENCE).await["state"],
        "STATE_LICENSED"
    );
    office.server.stop().await;
}

async fn amendment_states_the_price_of_a_case_without_a_contract(settings: Settings) {
    let office = Office::open(settings).await;
    let [drafted] = office.prepare_cars::<1>().await;
    let documents = office.get(&format!("/v1/cases/{drafted}")).await["documents"].take();
    office
        .post("/v1/cars:batchCancelSales", json!({ "caseIds": [drafted] }))
        .await;
    let car = yard_car(1);
    let request = json!({ "vin": vin_of(&car), "destination": "KZ", "exporter": car["exporter"] });
    let id = text(&office.post("/v1/cases", request).await["caseId"]);
    for document in items(&documents) {
        let request = json!({ "document": document });
        office
            .post(&format!("/v1/cases/{id}/documents"), request)
            .await;
    }
    let mut update = json!({ "caseId": id, "trip": car["trip"], "facts": car["facts"] });
    update["facts"]["vehicle.emission_standard.euro"] = json!("euro.5");
    office
        .post("/v1/cars:batchUpdate", json!({ "cars": [update] }))
        .await;
    office
        .post("/v1/cars:batchSubmit", json!({ "caseIds": [id] }))
        .await;
    office.wait_for(&id, "caseState", "CASE_STATE_READY").await;
    let formed = office
        .post("/v1/licenceBatches:form", json!({ "caseIds": [id] }))
        .await;
    let batch = text(&formed["batches"][0]["batchId"]);
    office.report_licence(&batch, LICENCE).await;
    office.wait_for(&id, "certificateState", "STATE_LIVE").await;

    for _repetition in 0..2 {
        let amendment = json!({ "cars": [{ "caseId": id, "price": "8700" }] });
        assert_eq!(
            office.amend(&batch, amendment).await["state"],
            "STATE_LICENSED"
        );
    }

    let case = office.get(&format!("/v1/cases/{id}")).await;
    assert_eq!(case["trip"]["valueUsd"], "8700");
    let events = office
        .get(&format!("/v1/cases/{id}/events"))
        .await
        .to_string();
    assert_eq!(events.matches("→ 8700.00 USD").count(), 1, "{events}");
    assert!(office.car(&id).await["warnings"].is_null());
    office.server.stop().await;
}

async fn figures_count_each_sale_once_and_say_what_they_leave_out(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let (_, [renewed, moved]) = office.sell_cars::<2>().await;
    office.try_to_renew(&renewed).await;
    let contract = office.create_contract("HT-2", "KZ", "CNY").await;
    let in_yuan = text(&office.try_to_move(&moved, &contract, "68000").await["caseId"]);
    office
        .attach(&in_yuan, &["sales-contract", "exporter-declaration"])
        .await;
    office.certify(&in_yuan, "26-65-100002").await;
    office.report_exit(&in_yuan, DECLARATION).await;

    let statistics = office.get_as(OFFICER, "/v1/statistics").await;
    let exports = office
        .get_as(OFFICER, "/v1/supervision/exports?month=2026-03")
        .await;

    let sum = |field: &str| -> u64 {
        let values = items(&statistics["rows"])
            .iter()
            .filter_map(|row| row[field].as_str());
        values.map(|value| value.parse::<u64>().unwrap()).sum()
    };
    assert_eq!(
        ["cases", "sales", "salesWithoutValue", "valueUsd"].map(sum),
        [4, 2, 1, 9400],
        "{statistics}"
    );
    assert_eq!(exports["figures"][0]["carsWithoutValue"], "1", "{exports}");
    office.server.stop().await;
}
