//! Invoices and packing lists get the company's numbers, keep them, and agree with the other papers of their sale.

use serde_json::{Value, json};
use tongguan::Settings;
use tongguan_vocabulary::Vin;

use super::office::{CLERK, Office, petrol_car, refusal_of, text, vin_of};
use super::papers::assert_contains_all;
use crate::pdf_text::contains_text;

on_both_databases! { crate::trade::on_own_installation;
    invoice_keeps_its_number_and_a_changed_one_is_a_revision,
    series_gives_each_sale_one_number_and_skips_typed_ones,
    invoice_is_revised_when_a_car_drops_out,
    zip_for_some_cars_has_the_whole_invoice_of_their_sale,
    packing_list_follows_the_invoice_that_its_car_gets,
    pro_forma_invoice_needs_only_buyer_and_price_and_has_its_own_series,
}

/// A petrol car with a VIN and an engine of its own.
pub(super) fn numbered_car(number: usize) -> Value {
    let car = petrol_car();
    let old_vin = vin_of(&car);
    let vin: Vin = format!("{}{number:03}", &old_vin[..14]).parse().unwrap();

    let mut car: Value = serde_json::from_str(
        &car.to_string()
            .replace(old_vin, vin.with_check_digit().as_str()),
    )
    .unwrap();
    car["vehicle"]["engine_number"] = json!(format!("ENGINE{number:03}"));
    car["inspection"]["vehicle"]["engine_number"] = car["vehicle"]["engine_number"].clone();
    car["vehicle"]["plate"] = json!(format!("新A{number:05}"));
    car["vehicle"]["certificate_number"] = json!(format!("650000000{number:03}"));
    car
}

impl Office {
    /// Opens an office whose company and contract have all that an invoice needs. Its series begins at HY-2026-0041.
    pub(super) async fn open_for_invoices(settings: Settings) -> Self {
        let office = Self::open(settings).await;
        office.complete_for_invoices().await;
        office
    }

    pub(super) async fn complete_for_invoices(&self) {
        let mut company = petrol_car()["exporter"].take();
        company["address"] = json!("霍尔果斯市亚欧路28号");
        company["nameEn"] = json!("Silk Road Motors Co., Ltd.");
        company["addressEn"] = json!("28 Yaou Road, Khorgos");
        company["invoiceSeries"] = json!("HY-{year}-0041");
        self.save_exporter(company, "CREDIT_STATE_CLEAN").await;

        let mut terms = Self::contract_terms();
        terms["buyer"]["address"] = json!("Алматы, пр. Райымбека 200");
        terms["incoterm"] = json!("DAP");
        terms["payment"] = json!("remittance");
        let path = format!("/v1/contracts/{}:update", self.contract_id);
        self.post(&path, json!({ "contract": terms })).await;
    }

    /// Takes a car on with its mileage, and returns the id of its case.
    pub(super) async fn take_on_for_invoice(&self, car: &Value) -> String {
        let id = self.take_on(car).await;
        self.record_mileage(car).await;
        id
    }

    pub(super) async fn record_mileage(&self, car: &Value) {
        let reading = json!({ "odometer": { "value": 45_200, "unit": "UNIT_KM" }, "date": super::today(), "source": "SOURCE_DECLARED" });
        self.post(
            &format!("/v1/vehicles/{}/odometerReadings", vin_of(car)),
            json!({ "reading": reading }),
        )
        .await;
    }

    /// Issues a paper, or revises the live one of this list if that is due. Returns its download.
    pub(super) async fn issue_or_revise(&self, list: &str, selection: Value) -> Value {
        let issued = self
            .post_as(CLERK, "/v1/papers:issue", selection.clone())
            .await;
        if issued["paperId"].is_null() {
            let papers = self.paper(list, &text(&selection["kind"])).await["issued"].take();
            let is_due =
                |paper: &&Value| paper["voidTime"].is_null() && !paper["changes"].is_null();
            if let Some(paper) = papers.as_array().into_iter().flatten().find(is_due) {
                let mut revision = selection.clone();
                revision["paperId"] = paper["paperId"].clone();
                self.post_as(CLERK, "/v1/papers:issue", revision).await;
            }
        }
        self.post("/v1/papers:print", selection).await
    }

    pub(super) async fn issue_sales_contract(&self, contract_id: &str) -> Value {
        let selection = json!({ "kind": "sales-contract", "contractId": contract_id });
        self.issue_or_revise(&format!("/v1/contracts/{contract_id}/papers"), selection)
            .await
    }

    /// Issues or revises a paper, and returns the number and revision of its download, such as `HY-2026-0041/1`.
    pub(super) async fn issue(&self, kind: &str, case_ids: &[&str]) -> String {
        let list = format!("/v1/papers?caseIds={}", case_ids.join(","));
        let file = self
            .issue_or_revise(&list, json!({ "kind": kind, "caseIds": case_ids }))
            .await;
        format!(
            "{}/{}",
            text(&file["paperNumber"]),
            file["revision"].as_u64().unwrap_or(0)
        )
    }

    pub(super) async fn set_paper_value(
        &self,
        case_ids: &[&str],
        name: &str,
        value: &str,
    ) -> Value {
        let request = json!({ "caseIds": case_ids, "values": [{ "name": name, "value": value }] });
        self.post("/v1/papers:setValues", request).await
    }

    pub(super) async fn set_price(&self, id: &str, price: &str) {
        let update = json!({ "cars": [{ "caseId": id, "price": price }] });
        self.post("/v1/cars:batchUpdate", update).await;
    }
}

async fn invoice_keeps_its_number_and_a_changed_one_is_a_revision(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let id = office.take_on_for_invoice(&numbered_car(1)).await;
    let path = format!("/v1/papers/invoice?caseIds={id}&language=en");

    // A download takes no number, and the packing list can come first.
    assert_contains_all(&office.read_pdf(&path).await, &["Draft", "not issued yet"]);
    assert_eq!(office.issue("packing-list", &[&id]).await, "HY-2026-0041/0");
    assert_eq!(office.issue("invoice", &[&id]).await, "HY-2026-0041/0");
    let first = office.read_pdf(&path).await;
    assert_contains_all(
        &first,
        &[
            "HY-2026-0041",
            "Silk Road Motors",
            "nine thousand four hundred and 50/100",
        ],
    );
    assert!(!contains_text(&first, "Draft"));

    // Neither a later day nor typing the same number changes it.
    office.server.clock.advance(time::Duration::days(1));
    office
        .set_paper_value(&[&id], "invoice.number", "HY-2026-0041")
        .await;
    assert_eq!(office.issue("invoice", &[&id]).await, "HY-2026-0041/0");
    assert_contains_all(&office.read_pdf(&path).await, &["2026-03-02"]);

    // Each change is a revision, also the one back to the first price.
    office.set_price(&id, "9900").await;
    assert_eq!(office.read_pdf(&path).await, first);
    assert_contains_all(
        &office.read_pdf(&format!("{path}&preview=true")).await,
        &["Draft", "9,900"],
    );
    office.issue("invoice", &[&id]).await;
    assert_contains_all(
        &office.read_pdf(&path).await,
        &["HY-2026-0041", "Revision 1 of 2026-03-03", "2026-03-02"],
    );
    office.set_price(&id, "9400.50").await;
    assert_eq!(office.issue("invoice", &[&id]).await, "HY-2026-0041/2");
    assert_eq!(office.issue("packing-list", &[&id]).await, "HY-2026-0041/0");

    office.server.stop().await;
}

async fn series_gives_each_sale_one_number_and_skips_typed_ones(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let mut ids = Vec::new();
    for number in 1..=4 {
        ids.push(office.take_on_for_invoice(&numbered_car(number)).await);
    }
    let [first, second, third, fourth] = [0, 1, 2, 3].map(|index| ids[index].as_str());
    let both = [first, second];

    let at_once = tokio::join!(
        office.issue("invoice", &both),
        office.issue("packing-list", &both),
        office.issue("invoice", &both)
    );
    office
        .set_paper_value(&[third], "invoice.number", "HY-2026-0042")
        .await;
    let next = office.issue("invoice", &[fourth]).await;
    let typed = office.issue("invoice", &[third]).await;
    let of_two_invoices = office.issue("packing-list", &[second, third]).await;
    let of_first = office
        .paper(&format!("/v1/papers?caseIds={first}"), "invoice")
        .await;

    assert_eq!(<[String; 3]>::from(at_once), ["HY-2026-0041/0"; 3]);
    assert_eq!([typed, next], ["HY-2026-0042/0", "HY-2026-0043/0"]);
    assert_eq!(of_two_invoices, "HY-2026-0041, HY-2026-0042/0");
    assert_eq!(of_first["issued"][0]["paperNumber"], "HY-2026-0041");

    let company = json!({ "company": { "code": CLERK.1, "name": "甲", "invoiceSeries": "HY-" } });
    assert_eq!(
        refusal_of(&office.post_as(CLERK, "/v1/company:save", company).await),
        "INVALID_FIELDS"
    );

    office.server.stop().await;
}

async fn pro_forma_invoice_needs_only_buyer_and_price_and_has_its_own_series(settings: Settings) {
    let office = Office::open(settings).await;
    let car = numbered_car(1);
    let id = office.take_on(&car).await;

    office
        .set_paper_value(&[&id], "proforma.payment_terms", "30 % in advance")
        .await;
    office.issue("proforma-invoice", &[&id]).await;
    let offer = office
        .read_pdf(&format!("/v1/papers/proforma-invoice?caseIds={id}"))
        .await;
    let archive = office
        .download(&format!("/v1/papers.zip?caseIds={id}"), "application/zip")
        .await;

    assert_contains_all(
        &offer,
        &[
            "Счёт-проформа",
            "PI-2026-0001",
            vin_of(&car),
            "USD 9,400.50",
            "30 % in advance",
        ],
    );
    assert!(String::from_utf8_lossy(&archive).contains("proforma-invoice-"));
    assert_eq!(
        office.issue("proforma-invoice", &[&id]).await,
        "PI-2026-0001/0"
    );

    office.server.stop().await;
}

async fn invoice_is_revised_when_a_car_drops_out(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let staying = office.take_on_for_invoice(&numbered_car(1)).await;
    let dropped = office.take_on_for_invoice(&numbered_car(2)).await;
    // A client that knows no series saves the company.
    let mut company = office.get("/v1/company").await;
    company.as_object_mut().unwrap().remove("invoiceSeries");
    office
        .post("/v1/company:save", json!({ "company": company }))
        .await;
    office.issue("invoice", &[&staying, &dropped]).await;

    office
        .post(
            "/v1/cars:batchMove",
            json!({ "cars": [{ "caseId": dropped }] }),
        )
        .await;
    let listed = office
        .paper(&format!("/v1/papers?caseIds={staying}"), "invoice")
        .await;

    assert_eq!(
        listed["prints"][0]["changes"][0]["name"], "total.cars",
        "{listed}"
    );
    assert_eq!(office.issue("invoice", &[&staying]).await, "HY-2026-0041/1");
    assert_eq!(office.issue("invoice", &[&staying]).await, "HY-2026-0041/1");
    let of_dropped = office
        .paper(&format!("/v1/papers?caseIds={dropped}"), "invoice")
        .await;
    assert!(
        of_dropped["warnings"].as_array().is_none_or(Vec::is_empty),
        "{of_dropped}"
    );

    office.server.stop().await;
}

async fn packing_list_follows_the_invoice_that_its_car_gets(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let first = office.take_on_for_invoice(&numbered_car(1)).await;
    let second = office.take_on_for_invoice(&numbered_car(2)).await;
    let early = office.issue("packing-list", &[&first]).await;

    let invoice = office.issue("invoice", &[&first, &second]).await;
    let listed = office
        .paper(&format!("/v1/papers?caseIds={first}"), "packing-list")
        .await;

    assert_eq!([early, invoice], ["HY-2026-0041/0", "HY-2026-0042/0"]);
    assert_eq!(
        listed["prints"][0]["changes"][0]["current"], "HY-2026-0042",
        "{listed}"
    );
    assert_eq!(
        office.issue("packing-list", &[&first]).await,
        "HY-2026-0042/0"
    );

    office.server.stop().await;
}

async fn zip_for_some_cars_has_the_whole_invoice_of_their_sale(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let first = office.take_on_for_invoice(&numbered_car(1)).await;
    let second = office.take_on_for_invoice(&numbered_car(2)).await;
    let both = [first.as_str(), second.as_str()];
    office
        .set_paper_value(&both, "invoice.number", "ST-7")
        .await;
    office.issue("invoice", &both).await;
    office.issue("proforma-invoice", &both).await;

    let archive = office
        .download(
            &format!("/v1/papers.zip?caseIds={first}"),
            "application/zip",
        )
        .await;

    let archive = String::from_utf8_lossy(&archive);
    for paper in office.get("/v1/issuedPapers").await["papers"]
        .as_array()
        .unwrap()
    {
        let name = format!("{}-{}.pdf", text(&paper["kind"]), text(&paper["paperId"]));
        assert!(archive.contains(&name), "{name}");
    }
    assert_eq!(office.list_invoices().await, ["ST-7/0"]);
    assert_eq!(office.issue("invoice", &both).await, "ST-7/0");

    office.server.stop().await;
}
