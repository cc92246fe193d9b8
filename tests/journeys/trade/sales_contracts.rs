//! The printed sales contract has the company's clauses, follows its sale, and counts only as a signed scan.

use std::io::Cursor;

use calamine::{Reader as _, Xlsx};
use serde_json::{Value, json};
use tongguan::Settings;
use tongguan_access::Role;

use super::corrections::create_second_contract;
use super::invoices::numbered_car;
use super::office::{CLERK, Office, blocking_requirements, refusal_of, task, text, vin_of};
use super::papers::assert_contains_all;
use super::yard::{assert_page_says, items, yard_car};
use crate::browser::list_invalid_fields;
use crate::pdf_text::contains_text;

on_both_databases! { crate::trade::on_own_installation;
    contract_invoice_and_application_agree_after_a_move_and_a_cancellation,
    erasing_the_first_buyer_spares_the_revision_for_the_next,
    clauses_are_kept_when_omitted_and_stay_with_an_issued_contract,
    only_the_signed_scan_is_evidence,
    revision_takes_the_earlier_scan_off_a_ready_car,
    returned_application_gets_the_revision_that_was_issued_meanwhile,
    revision_is_due_for_a_new_price_car_or_damage_but_not_for_a_short_drive,
    buyers_name_with_markup_or_a_formula_stays_text,
    console_offers_the_sample_and_names_a_translation_that_does_not_fit,
}

const REVISE_CONTRACT: &str = "TASK_ACTION_REVISE_SALES_CONTRACT";

fn clauses(english: &str) -> Value {
    json!({ "afterSales": { "zh": "卖方供应配件。", "en": english } })
}

impl Office {
    pub(super) async fn open_for_contracts(settings: Settings) -> Self {
        let office = Self::open_for_invoices(settings).await;
        office.set_company_clauses("Parts for a year.").await;
        office
    }

    pub(super) async fn set_company_clauses(&self, english: &str) {
        let request =
            json!({ "company": { "clauses": clauses(english) }, "updateMask": "clauses" });
        self.post("/v1/company:save", request).await;
    }

    fn contract_papers(&self) -> String {
        format!("/v1/contracts/{}/papers", self.contract_id)
    }

    /// Issues or revises the contract, and returns its lines.
    pub(super) async fn print_contract(&self) -> Vec<String> {
        self.issue_sales_contract(&self.contract_id).await;
        self.read_pdf(&format!(
            "{}/sales-contract?language=en",
            self.contract_papers()
        ))
        .await
    }

    pub(super) async fn issued_contract(&self) -> Value {
        self.paper(&self.contract_papers(), "sales-contract").await["issued"][0].take()
    }

    /// The names of the values that call for a revision.
    async fn contract_changes(&self) -> Vec<String> {
        let issued = self.issued_contract().await;
        items(&issued["changes"])
            .iter()
            .map(|change| text(&change["name"]))
            .collect()
    }

    pub(super) async fn send_signed_contract(&self) -> Value {
        let number = text(&self.issued_contract().await["revisions"][0]["printNumber"]);
        self.send_as_signed_contract(&self.upload(&number).await)
            .await
    }

    pub(super) async fn send_as_signed_contract(&self, sha256: &str) -> Value {
        let number = text(&self.issued_contract().await["revisions"][0]["printNumber"]);
        let scan = json!({ "sha256": sha256, "sealed": true });
        self.post_as(CLERK, &format!("/v1/paperPrints/{number}:attachScan"), scan)
            .await
    }

    async fn record_later_mileage(&self, car: &Value, km: u32) {
        let reading = json!({ "odometer": { "value": km, "unit": "UNIT_KM" }, "date": super::today(), "source": "SOURCE_DECLARED" });
        let path = format!("/v1/vehicles/{}/odometerReadings", vin_of(car));
        self.post(&path, json!({ "reading": reading })).await;
    }
}

async fn contract_invoice_and_application_agree_after_a_move_and_a_cancellation(
    settings: Settings,
) {
    let office = Office::open_for_contracts(settings).await;
    let ids = office.prepare_cars::<4>().await;
    let [moved, cancelled, first, second] = &ids;
    let cars = [1, 2, 3, 4].map(yard_car);
    office.set_price(second, "11000").await;
    assert_contains_all(&office.print_contract().await, &["39,201.50"]);
    office
        .issue("invoice", &ids.each_ref().map(String::as_str))
        .await;

    let other_contract = create_second_contract(&office, "USD").await;
    let result = office.try_to_move(moved, &other_contract, "9500").await;
    assert!(result["problem"].is_null(), "{result}");
    assert!(office.cancel_sale_as(CLERK, cancelled).await.is_null());

    // The invoice follows by itself. The contract waits, because the buyer must sign it again.
    assert_eq!(
        office.car(first).await["revisionTask"]["action"],
        REVISE_CONTRACT
    );
    assert!(office.car(&text(&result["caseId"])).await["revisionTask"].is_null());
    assert_eq!(items(&office.issued_contract().await["revisions"]).len(), 1);
    assert_eq!(
        refusal_of(&office.send_signed_contract().await),
        "PAPER_OUTDATED"
    );

    let contract = office.print_contract().await;
    let staying = json!({ "caseIds": [first, second] });
    assert_eq!(
        office.send_signed_contract().await["attachedCaseIds"],
        staying["caseIds"]
    );
    office.post("/v1/cars:batchSubmit", staying.clone()).await;
    for id in [first, second] {
        let car = office.wait_for(id, "caseState", "CASE_STATE_READY").await;
        assert!(car["revisionTask"].is_null(), "{car}");
    }
    let formed = office.post("/v1/licenceBatches:form", staying).await;
    let papers = format!(
        "/v1/licenceBatches/{}/papers",
        text(&formed["batches"][0]["batchId"])
    );

    assert_contains_all(&contract, &["Revision 1"]);
    let invoice = office.read_pdf(&format!("{papers}/invoice")).await;
    let application = office
        .read_pdf(&format!("{papers}/licence-application"))
        .await;
    for paper in [&contract, &invoice, &application] {
        assert_contains_all(
            paper,
            &["HT-2026-0001", "9,400.50", "11,000.00", "20,400.50"],
        );
        let named = cars.each_ref().map(|car| contains_text(paper, vin_of(car)));
        assert_eq!(named, [false, false, true, true], "{paper:?}");
    }
    assert!(
        !office
            .get(&papers)
            .await
            .to_string()
            .contains("sales-contract")
    );
    let archive = office.download(&format!("{papers}.zip"), "zip").await;
    assert!(!String::from_utf8_lossy(&archive).contains("sales-contract"));
    office.server.stop().await;
}

async fn only_the_signed_scan_is_evidence(settings: Settings) {
    let office = Office::open_for_contracts(settings).await;
    // The print is in Chinese and has after-sales terms, whatever was stated for an own contract.
    office
        .edit_contract(|contract| {
            contract["language"] = json!("ru");
            contract["afterSalesTerms"] = json!(false);
        })
        .await;
    let id = office.take_on_for_invoice(&numbered_car(1)).await;
    let lacks_contract = async || {
        let codes = blocking_requirements(task(&office.car(&id).await, "DOCUMENTS"));
        codes.iter().any(|code| code.contains("contract"))
    };

    office.issue_sales_contract(&office.contract_id).await;
    let path = format!("{}/sales-contract", office.contract_papers());
    let print = office
        .upload_bytes(office.download(&path, "pdf").await)
        .await;
    let refusal = office.send_as_signed_contract(&print).await;
    assert!(refusal.to_string().contains("UNSIGNED_PRINT"), "{refusal}");
    assert!(lacks_contract().await);

    office.send_signed_contract().await;
    assert!(!lacks_contract().await);
    let document = office.get(&format!("/v1/cases/{id}")).await["documents"][0].take();
    assert_eq!(document["code"], "sales-contract");
    assert_eq!(document["number"], "HT-2026-0001");
    assert_eq!(document["issued"], Office::contract_terms()["date"]);

    let stranger = (Role::Exporter, "91310000MA1FL0AB1X");
    let refusal = office.get_as(stranger, &office.contract_papers()).await;
    assert_eq!(refusal["code"], 5, "{refusal}");
    office.server.stop().await;
}

async fn revision_takes_the_earlier_scan_off_a_ready_car(settings: Settings) {
    let office = Office::open_for_contracts(settings).await;
    let [id] = office.prepare_cars().await;
    office.print_contract().await;
    let first_scan = text(&office.send_signed_contract().await["print"]["scanSha256"]);
    office.submit_and_batch(&id).await;

    // The submitted car keeps the company's old name, and the contract gets the new one.
    let renamed = json!({ "company": { "name": "新丝路汽车有限公司" }, "updateMask": "name" });
    let old_name = office.get("/v1/company").await["name"].take();
    office.post("/v1/company:save", renamed).await;
    assert_eq!(office.contract_changes().await, ["exporter.name"]);
    office
        .post(
            "/v1/company:save",
            json!({ "company": { "name": old_name }, "updateMask": "name" }),
        )
        .await;

    office.set_price(&id, "7000").await;
    office.print_contract().await;

    let car = office.car(&id).await;
    assert_eq!(car["caseState"], "CASE_STATE_NEEDS_INFORMATION");
    assert_eq!(
        blocking_requirements(task(&car, "DOCUMENTS")),
        ["sales-contract"]
    );
    let refusal = office.send_as_signed_contract(&first_scan).await;
    assert!(
        refusal.to_string().contains("SCAN_OF_OTHER_REVISION"),
        "{refusal}"
    );

    office.send_signed_contract().await;
    office.submit_and_batch(&id).await;
    office.server.stop().await;
}

async fn returned_application_gets_the_revision_that_was_issued_meanwhile(settings: Settings) {
    let office = Office::open_for_contracts(settings).await;
    let [id] = office.prepare_cars().await;
    office.print_contract().await;
    office.send_signed_contract().await;
    let batch = format!("/v1/licenceBatches/{}", office.submit_and_batch(&id).await);
    office.post(&format!("{batch}:submit"), json!({})).await;
    office.set_price(&id, "7000").await;
    office.print_contract().await;

    let reason = json!({ "reason": "The contract has another price." });
    let returned = office
        .post_as(
            (Role::LicenceOfficer, CLERK.1),
            &format!("{batch}:return"),
            reason,
        )
        .await;
    assert_eq!(refusal_of(&returned), "not refused", "{returned}");
    office.print_contract().await;

    let car = office.car(&id).await;
    assert_eq!(car["caseState"], "CASE_STATE_READY");
    assert_eq!(car["revisionTask"]["action"], REVISE_CONTRACT);
    assert_eq!(
        office.send_signed_contract().await["attachedCaseIds"],
        json!([id])
    );
    assert!(office.car(&id).await["revisionTask"].is_null());
    office.server.stop().await;
}

async fn erasing_the_first_buyer_spares_the_revision_for_the_next(settings: Settings) {
    let office = Office::open_for_contracts(settings).await;
    let first = office.take_on_for_invoice(&numbered_car(1)).await;
    office.print_contract().await;
    office.cancel_sale_as(CLERK, &first).await;
    office
        .edit_buyer("name", "Next LLP", json!({ "sameBuyer": false }))
        .await;
    office.take_on_for_invoice(&numbered_car(2)).await;
    office.print_contract().await;

    let request = json!({ "caseIds": [first] });
    office
        .post_as(
            (Role::Operator, CLERK.1),
            "/v1/cars:batchEraseBuyers",
            request,
        )
        .await;

    let issued = office.issued_contract().await;
    let buyers: Vec<_> = items(&issued["revisions"])
        .iter()
        .map(|revision| revision["buyerName"].as_str())
        .collect();
    assert_eq!(buyers, [Some("Next LLP"), None]);
    assert_contains_all(&office.print_contract().await, &["Next LLP", "Revision 1"]);
    office.server.stop().await;
}

async fn revision_is_due_for_a_new_price_car_or_damage_but_not_for_a_short_drive(
    settings: Settings,
) {
    let office = Office::open_for_contracts(settings).await;
    let car = numbered_car(1);
    let id = office.take_on_for_invoice(&car).await;

    // A company that only looks at our contract gets no task.
    office
        .read_pdf(&format!(
            "{}/sales-contract?preview=true",
            office.contract_papers()
        ))
        .await;
    office.set_price(&id, "9500").await;
    assert!(office.car(&id).await["revisionTask"].is_null());

    assert_contains_all(&office.print_contract().await, &["None on record", "45200"]);
    office.record_later_mileage(&car, 45_260).await;
    office
        .edit_contract(|contract| contract["departure"]["day"] = json!(22))
        .await;
    assert_eq!(office.contract_changes().await, [""; 0]);

    office.set_price(&id, "9600").await;
    assert_eq!(
        office.contract_changes().await,
        ["total.price", "car.price"]
    );
    office.print_contract().await;

    let flood = json!({ "caseId": id, "facts": { "vehicle.damage": ["flood"] } });
    office
        .post("/v1/cars:batchUpdate", json!({ "cars": [flood] }))
        .await;
    assert_eq!(
        refusal_of(&office.send_signed_contract().await),
        "PAPER_OUTDATED"
    );
    office.record_later_mileage(&car, 60_000).await;
    assert_eq!(
        office.contract_changes().await,
        ["car.findings", "car.odometer_km"]
    );
    assert_contains_all(&office.print_contract().await, &["Flood"]);

    // The contract keeps its revisions when it has none of its first cars left.
    office.cancel_sale_as(CLERK, &id).await;
    let added = office.take_on_for_invoice(&numbered_car(2)).await;
    assert_eq!(
        office.car(&added).await["revisionTask"]["action"],
        REVISE_CONTRACT
    );
    let paper_id = office.issued_contract().await["paperId"].take();
    let revised = office
        .post("/v1/papers:issue", json!({ "paperId": paper_id }))
        .await;
    assert_eq!(revised["revisions"][0]["revision"], 3);
    assert_eq!(
        revised["revisions"][0]["vins"],
        json!([vin_of(&numbered_car(2))])
    );

    // A company that goes back to its own contract voids ours, and may issue it again.
    office.set_price(&added, "9700").await;
    let void = format!("/v1/issuedPapers/{}:void", text(&paper_id));
    office
        .post(&void, json!({ "reason": "our own contract" }))
        .await;
    assert!(office.car(&added).await["revisionTask"].is_null());
    let request = json!({ "kind": "sales-contract", "contractId": office.contract_id });
    assert_eq!(
        office.post("/v1/papers:issue", request).await["paperNumber"],
        "HT-2026-0001"
    );
    office.server.stop().await;
}

async fn clauses_are_kept_when_omitted_and_stay_with_an_issued_contract(settings: Settings) {
    let office = Office::open_for_contracts(settings).await;
    office.take_on_for_invoice(&numbered_car(1)).await;
    let set_own_clauses = async |clauses: Value| {
        office
            .edit_contract(|contract| contract["clauses"] = clauses)
            .await
    };

    // This replaces company and contract, as a program does that knows no clauses.
    office.complete_for_invoices().await;
    assert_contains_all(&office.print_contract().await, &["Parts for a year."]);

    let stale = office.get("/v1/company").await;
    office.set_company_clauses("Parts for a month.").await;
    assert_eq!(office.contract_changes().await, [""; 0]);
    let overwrite = json!({ "etag": stale["etag"], "company": stale });
    assert_eq!(
        refusal_of(&office.post_as(CLERK, "/v1/company:save", overwrite).await),
        "ETAG_MISMATCH"
    );

    set_own_clauses(clauses("Parts for ever.")).await;
    office.complete_for_invoices().await;
    assert_eq!(office.contract_changes().await, ["contract.after_sales"]);
    assert_contains_all(&office.print_contract().await, &["Parts for ever."]);

    assert!(set_own_clauses(json!({})).await["clauses"].is_null());
    assert_contains_all(&office.print_contract().await, &["Parts for a month."]);
    office.server.stop().await;
}

async fn buyers_name_with_markup_or_a_formula_stays_text(settings: Settings) {
    const NAME: &str = "=SUM(1,2)<b>{car.vin}</b>";
    let office = Office::open_for_contracts(settings).await;
    office.set_company_clauses("=1+1 {buyer.name}").await;
    office.edit_buyer("name", NAME, json!({})).await;
    office.take_on_for_invoice(&numbered_car(1)).await;

    assert_contains_all(&office.print_contract().await, &[NAME, "=1+1 {buyer.name}"]);

    let path = format!("{}/sales-contract.xlsx", office.contract_papers());
    assert!(office.read_workbook(&path).await.contains(&NAME.to_owned()));
    let mut workbook =
        Xlsx::new(Cursor::new(office.download(&path, "spreadsheetml").await)).unwrap();
    let sheet = workbook.sheet_names().remove(0);
    assert!(workbook.worksheet_formula(&sheet).unwrap().is_empty());

    let console = office.open_console_in_chinese().await;
    let page = console
        .get(&format!(
            "/console/papers?of_contract={}",
            office.contract_id
        ))
        .await;
    let page = page.text().await.unwrap();
    assert!(
        page.contains("=SUM(1,2)") && !page.contains("<b>"),
        "{page}"
    );
    office.server.stop().await;
}

async fn console_offers_the_sample_and_names_a_translation_that_does_not_fit(settings: Settings) {
    const FORM: &str = "/console/company/clauses";
    let office = Office::open_for_invoices(settings).await;
    let id = office.take_on_for_invoice(&numbered_car(1)).await;
    let console = office.open_console_in_chinese().await;
    let scope = format!("of_contract={}", office.contract_id);
    assert_page_says(console.get(&format!("/console/papers?{scope}")).await, FORM).await;

    let sample = console
        .get(&format!("{FORM}?sample=1"))
        .await
        .text()
        .await
        .unwrap();
    assert!(sample.contains("未经律师审阅"), "{sample}");
    let mut url = reqwest::Url::parse("http://localhost").unwrap();
    for area in sample.split("<textarea").skip(1) {
        let (tag, rest) = area.split_once('>').unwrap();
        let name = crate::browser::find_attribute(tag, "name").unwrap();
        url.query_pairs_mut().append_pair(
            name,
            &rest
                .split_once("</textarea>")
                .unwrap()
                .0
                .replace('\n', "\r\n"),
        );
    }
    let fields = url.query().unwrap();
    assert!(office.get("/v1/company").await["clauses"].is_null());

    let too_long = fields.replace("after_sales.ru=", "after_sales.ru=more%0D%0A");
    let refused = console.post(FORM, &too_long).await.text().await.unwrap();
    assert_eq!(list_invalid_fields(&refused), ["after_sales.ru"]);
    assert!(refused.contains("此处有 5 段，中文有 4 段"), "{refused}");

    let only_chinese =
        "after_sales.zh=new&shown:after_sales.zh=old&after_sales.en=old&shown:after_sales.en=old";
    let refused = console.post(FORM, only_chinese).await.text().await.unwrap();
    assert_eq!(list_invalid_fields(&refused), ["after_sales.en"]);

    assert_eq!(console.post(FORM, fields).await.status(), 303);
    let issue = format!("/console/papers/issue?{scope}");
    assert_eq!(
        console.post(&issue, "kind=sales-contract").await.status(),
        303
    );
    office.set_price(&id, "9600").await;
    assert_page_says(console.get(&format!("/console/cars/{id}")).await, &scope).await;
    assert_page_says(console.get("/console").await, &scope).await;
    office.server.stop().await;
}
