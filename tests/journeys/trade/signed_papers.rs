//! A signed paper counts: a void or replaced one holds its car, and an outdated one warns clerk and officer.

use serde_json::{Value, json};
use tongguan::Settings;

use super::office::{CLERK, OFFICER, Office, task, text, today, vin_of};
use super::yard::{
    DECLARATION, LICENCE, assert_page_says, eventually, items, warning_codes, with_flood_report,
    yard_car,
};

on_both_databases! { crate::trade::on_own_installation;
    invoice_that_only_lost_a_car_warns_and_one_with_a_new_price_holds,
    new_price_or_buyer_after_the_signature_warns_at_application_and_licence,
    renewed_car_is_not_certified_on_a_replaced_contract,
    void_contract_sends_a_ready_car_to_an_officer,
    licence_on_a_contract_voided_after_the_application_needs_a_reason,
    void_paper_is_known_by_an_earlier_scan_under_another_name,
    flood_after_the_signed_declaration_warns_the_officer,
    withdrawn_after_sales_terms_warn_clerk_and_officer,
    contract_that_was_signed_for_other_cars_warns,
    file_that_was_not_sent_to_its_print_warns_after_a_change,
    car_that_joins_a_returned_batch_is_held_for_a_void_contract,
}

pub(super) const OBSOLETE_SCAN: &str = "CHECK-OBSOLETE-SCAN";
const OUTDATED: &str = "SIGNED_PAPER_OUTDATED";
const NO_WARNING: [&str; 0] = [];

impl Office {
    /// Prepares cars whose contract we printed, and the buyer signed.
    async fn prepare_with_signed_contract<const N: usize>(&self) -> [String; N] {
        let ids = self.prepare_cars().await;
        self.print_contract().await;
        self.send_signed_contract().await;
        ids
    }

    /// Prints a paper of one car, and sends its sealed scan. Returns the hash of the scan.
    pub(super) async fn sign(&self, kind: &str, id: &str) -> String {
        let request = json!({ "kind": kind, "caseIds": [id] });
        let list = format!("/v1/papers?caseIds={id}");
        let number = text(&self.issue_or_revise(&list, request).await["printNumber"]);
        self.send_scan_of_print(&number).await
    }

    pub(super) async fn send_scan_of_print(&self, number: &str) -> String {
        let sha256 = self.upload(number).await;
        let scan = json!({ "sha256": sha256, "sealed": true });
        self.post(&format!("/v1/paperPrints/{number}:attachScan"), scan)
            .await;
        sha256
    }

    async fn void_contract(&self) {
        let paper_id = text(&self.issued_contract().await["paperId"]);
        let reason = json!({ "reason": "the buyer has stepped back" });
        self.post(&format!("/v1/issuedPapers/{paper_id}:void"), reason)
            .await;
    }

    async fn apply(&self, batch: &str) -> Value {
        self.post(&format!("/v1/licenceBatches/{batch}:submit"), json!({}))
            .await
    }

    /// The cars of an application, as its officer reads them.
    pub(super) async fn read_application(&self, batch: &str) -> Vec<Value> {
        let path = format!("/v1/licenceBatches/{batch}/application");
        let application = self.get_as(OFFICER, &path).await;
        assert!(application["cars"].is_array(), "{application}");
        items(&application["cars"]).to_vec()
    }

    /// Reads only the stored case, so the worker must find the reason by itself.
    async fn wait_until_reopened(&self, id: &str) {
        eventually(async || {
            let case = self.get(&format!("/v1/cases/{id}")).await;
            (case["state"] == "CASE_STATE_NEEDS_INFORMATION")
                .then_some(())
                .ok_or(case.to_string())
        })
        .await;
    }

    /// Submits a car, and returns it when it waits for an officer because of a scan.
    async fn submit_and_expect_hold(&self, id: &str) -> Value {
        self.post("/v1/cars:batchSubmit", json!({ "caseIds": [id] }))
            .await;
        let car = self
            .wait_until(id, |car| car["nextStep"]["party"] != "TASK_PARTY_SERVICE")
            .await;

        let decision = task(&car, "DECISION");
        assert_eq!(decision["action"], "TASK_ACTION_DECIDE", "{car:#}");
        assert_eq!(decision["reasons"][0]["ruleId"], OBSOLETE_SCAN);
        car
    }
}

async fn new_price_or_buyer_after_the_signature_warns_at_application_and_licence(
    settings: Settings,
) {
    let office = Office::open_for_contracts(settings).await;
    let [repriced, untouched] = office.prepare_with_signed_contract().await;
    let batch = office.submit_and_batch(&repriced).await;
    let other_batch = office.submit_and_batch(&untouched).await;
    assert_eq!(warning_codes(&office.car(&repriced).await), NO_WARNING);

    office.set_price(&repriced, "4000").await;

    let applied = office.apply(&batch).await;
    assert_eq!(warning_codes(&applied), [OUTDATED]);
    let warning = text(&applied["warnings"][0]["text"]);
    assert!(warning.contains(vin_of(&yard_car(1))), "{warning}");
    assert!(warning.to_lowercase().contains("price"), "{warning}");
    assert_eq!(
        warning_codes(&office.read_application(&batch).await[0]),
        [OUTDATED]
    );
    assert_eq!(warning_codes(&office.car(&repriced).await), [OUTDATED]);
    let console = office.open_console_in_chinese().await;
    let page = console.get(&format!("/console/batches/{batch}")).await;
    assert_page_says(page, &text(&applied["warnings"][0]["textZh"])).await;
    assert_eq!(
        warning_codes(&office.report_licence(&batch, LICENCE).await),
        [OUTDATED]
    );

    // The other car's sale is as it was signed, until it has another buyer.
    assert_eq!(warning_codes(&office.car(&untouched).await), NO_WARNING);
    office
        .edit_buyer("name", "Next LLP", json!({ "sameBuyer": false }))
        .await;
    let applied = office.apply(&other_batch).await;
    assert_eq!(warning_codes(&applied), [OUTDATED]);
    assert!(!applied["warnings"].to_string().contains("Next LLP"));

    let form = format!("number:{other_batch}=26-65-100002&issuer=商务厅&issued=2026-03-02");
    let page = console.post("/console/licences", &form).await;
    assert_page_says(page, &text(&applied["warnings"][0]["textZh"])).await;
    office.server.stop().await;
}

async fn renewed_car_is_not_certified_on_a_replaced_contract(settings: Settings) {
    let office = Office::open_for_contracts(settings).await;
    let [shipped, left_behind] = office.prepare_with_signed_contract().await;
    let cars = json!({ "caseIds": [shipped, left_behind] });
    office.post("/v1/cars:batchSubmit", cars.clone()).await;
    for id in [&shipped, &left_behind] {
        office.wait_for(id, "caseState", "CASE_STATE_READY").await;
    }
    let batch = text(&office.post("/v1/licenceBatches:form", cars).await["batches"][0]["batchId"]);
    office.report_licence(&batch, LICENCE).await;
    for id in [&shipped, &left_behind] {
        office
            .wait_for(id, "caseState", "CASE_STATE_CERTIFIED")
            .await;
    }

    office.set_price(&left_behind, "7000").await;
    office.print_contract().await;
    office.send_signed_contract().await;
    let exit = office.report_exit(&shipped, DECLARATION).await;
    assert!(exit["results"][0]["problem"].is_null(), "{exit}");
    let renewal = json!({ "caseIds": [left_behind], "revokeCertificate": true });
    let renewed = text(&office.post("/v1/cars:batchRenew", renewal).await["results"][0]["caseId"]);

    let held = office.submit_and_expect_hold(&renewed).await;
    assert!(
        text(&held["warnings"][0]["text"]).contains("once more"),
        "{held:#}"
    );
    assert_eq!(
        held["revisionTask"]["action"],
        "TASK_ACTION_REVISE_SALES_CONTRACT"
    );

    // The signed revision ends the hold without an officer.
    office.send_signed_contract().await;
    let batch = office.submit_and_batch(&renewed).await;
    assert_eq!(warning_codes(&office.apply(&batch).await), NO_WARNING);
    office.server.stop().await;
}

async fn void_contract_sends_a_ready_car_to_an_officer(settings: Settings) {
    let office = Office::open_for_contracts(settings).await;
    let [id] = office.prepare_with_signed_contract().await;
    let batch = office.submit_and_batch(&id).await;

    office.void_contract().await;

    let path = format!("/v1/licenceBatches/{batch}:submit");
    let refusal = office.post_as(CLERK, &path, json!({})).await;
    assert_eq!(super::refusal_of(&refusal), "BATCH_RULE");
    office.wait_until_reopened(&id).await;
    office.submit_and_expect_hold(&id).await;

    // The officer's answer holds up to the certificate, and the next officer still reads of the scan.
    office.permit(&id).await;
    let formed = office
        .post("/v1/licenceBatches:form", json!({ "caseIds": [id] }))
        .await;
    let batch = text(&formed["batches"][0]["batchId"]);
    office.server.clock.advance(time::Duration::DAY);
    assert_eq!(
        warning_codes(&office.apply(&batch).await),
        ["SIGNED_PAPER_VOID"]
    );
    office.report_licence(&batch, LICENCE).await;
    office
        .wait_for(&id, "caseState", "CASE_STATE_CERTIFIED")
        .await;
    office.server.stop().await;
}

async fn licence_on_a_contract_voided_after_the_application_needs_a_reason(settings: Settings) {
    let office = Office::open_for_contracts(settings).await;
    let [id] = office.prepare_with_signed_contract().await;
    let batch = office.submit_and_batch(&id).await;
    office.apply(&batch).await;

    office.void_contract().await;

    let void = ["SIGNED_PAPER_VOID"];
    assert_eq!(
        warning_codes(&office.read_application(&batch).await[0]),
        void
    );
    let reason = json!({ "reason": "The contract is void." });
    let path = format!("/v1/licenceBatches/{batch}:return");
    let returned = office.post_as(OFFICER, &path, reason).await;
    assert_eq!(returned["state"], "STATE_OPEN", "{returned}");
    assert_eq!(warning_codes(&office.apply(&batch).await), void);

    let path = format!("/v1/licenceBatches/{batch}:reportLicence");
    let mut licence = json!({ "licenceNumber": LICENCE, "issued": office.day_after(0) });
    let refusal = office.post_as(CLERK, &path, licence.clone()).await;
    assert!(
        refusal.to_string().contains("the signed sales-contract"),
        "{refusal}"
    );
    licence["overrideReason"] = json!("the buyer has signed again");
    assert_eq!(warning_codes(&office.post(&path, licence).await), void);
    office
        .wait_for(&id, "caseState", "CASE_STATE_CERTIFIED")
        .await;
    assert_eq!(office.verify_car(&id).await["verdict"], "VERDICT_VALID");
    office.server.stop().await;
}

async fn void_paper_is_known_by_an_earlier_scan_under_another_name(settings: Settings) {
    let office = Office::open_for_contracts(settings).await;
    let [id] = office.prepare_cars().await;
    office.print_contract().await;
    let first_scan = text(&office.send_signed_contract().await["print"]["scanSha256"]);
    let better_scan = office.upload("a better scan").await;
    office.send_as_signed_contract(&better_scan).await;
    office.void_contract().await;

    let scan = json!({ "sha256": first_scan, "code": "sales-contract", "caseIds": [id], "sealed": true, "fileName": "new.pdf" });
    office
        .post("/v1/cars:batchAttachScans", json!({ "scans": [scan] }))
        .await;

    office.submit_and_expect_hold(&id).await;

    // The company's own contract ends the hold.
    office.attach(&id, &["sales-contract"]).await;
    office.submit_and_batch(&id).await;
    assert_eq!(warning_codes(&office.car(&id).await), NO_WARNING);
    office.server.stop().await;
}

async fn flood_after_the_signed_declaration_warns_the_officer(settings: Settings) {
    let office = Office::open_for_contracts(settings).await;
    let [id] = office.prepare_cars().await;
    office.sign("conformity-declaration", &id).await;
    office.submit_and_batch(&id).await;
    assert_eq!(warning_codes(&office.car(&id).await), NO_WARNING);

    office
        .inspect(&with_flood_report(yard_car(1), 2, today()))
        .await;
    office
        .wait_for(&id, "caseState", "CASE_STATE_NEEDS_INFORMATION")
        .await;
    let report = json!({ "code": "inspection-report", "caseIds": [id], "sealed": true });
    office
        .post("/v1/cars:batchAttachScans", json!({ "scans": [report] }))
        .await;
    let cars = json!({ "caseIds": [id] });
    office.post("/v1/cars:batchSubmit", cars.clone()).await;
    office
        .wait_for(&id, "caseState", "CASE_STATE_NEEDS_INFORMATION")
        .await;
    office.permit(&id).await;

    let batch = text(&office.post("/v1/licenceBatches:form", cars).await["batches"][0]["batchId"]);
    assert_eq!(warning_codes(&office.apply(&batch).await), [OUTDATED]);
    let application = office.read_application(&batch).await;
    let warning = text(&application[0]["warnings"][0]["text"]);
    assert!(warning.contains("declaration of conformity"), "{warning}");

    // The application keeps its documents, so its officer is told of the newer declaration.
    office.sign("conformity-declaration", &id).await;
    assert_eq!(
        warning_codes(&office.read_application(&batch).await[0]),
        ["SIGNED_PAPER_REPLACED"]
    );
    assert_eq!(
        warning_codes(&office.report_licence(&batch, LICENCE).await),
        NO_WARNING
    );
    office.server.stop().await;
}

async fn withdrawn_after_sales_terms_warn_clerk_and_officer(settings: Settings) {
    let office = Office::open_for_contracts(settings).await;
    let [id] = office.prepare_cars().await;
    let batch = office.submit_and_batch(&id).await;
    let set_terms = async |has_terms: bool| {
        office
            .edit_contract(|contract| contract["afterSalesTerms"] = json!(has_terms))
            .await
    };

    set_terms(false).await;

    assert_eq!(warning_codes(&office.car(&id).await), [OUTDATED]);
    assert_eq!(warning_codes(&office.apply(&batch).await), [OUTDATED]);
    let application = office.read_application(&batch).await;
    let warning = text(&application[0]["warnings"][0]["text"]);
    assert!(warning.contains("after-sales"), "{warning}");

    set_terms(true).await;
    assert_eq!(
        warning_codes(&office.report_licence(&batch, LICENCE).await),
        NO_WARNING
    );
    office.server.stop().await;
}

async fn contract_that_was_signed_for_other_cars_warns(settings: Settings) {
    let office = Office::open_for_contracts(settings).await;
    let [_] = office.prepare_cars().await;
    office.print_contract().await;
    let sha256 = text(&office.send_signed_contract().await["print"]["scanSha256"]);
    let added = office.prepare(&yard_car(2)).await;

    let scan =
        json!({ "sha256": sha256, "code": "sales-contract", "caseIds": [added], "sealed": true });
    office
        .post("/v1/cars:batchAttachScans", json!({ "scans": [scan] }))
        .await;

    let car = office.car(&added).await;
    assert_eq!(warning_codes(&car), [OUTDATED]);
    assert!(text(&car["warnings"][0]["text"]).contains("other cars"));
    office.server.stop().await;
}

async fn file_that_was_not_sent_to_its_print_warns_after_a_change(settings: Settings) {
    let office = Office::open_for_contracts(settings).await;
    let [id] = office.prepare_cars().await;
    office.print_contract().await;
    office.server.clock.advance(time::Duration::HOUR);
    office.attach(&id, &["sales-contract"]).await;
    let batch = office.submit_and_batch(&id).await;
    assert_eq!(warning_codes(&office.car(&id).await), NO_WARNING);

    office.set_price(&id, "4000").await;
    let car = office.car(&id).await;
    assert_eq!(warning_codes(&car), [OUTDATED]);
    assert!(text(&car["warnings"][0]["text"]).contains("may be outdated"));

    // That the file shows the print is a guess, so it holds no car.
    office.server.clock.advance(time::Duration::HOUR);
    office.void_contract().await;
    assert_eq!(
        warning_codes(&office.apply(&batch).await),
        ["SIGNED_PAPER_VOID"]
    );
    office.server.stop().await;
}

async fn invoice_that_only_lost_a_car_warns_and_one_with_a_new_price_holds(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let ids: [String; 3] = office.prepare_cars().await;
    let [cancelled, first, second] = &ids;
    let mut paper_ids = Vec::new();
    for kind in ["invoice", "packing-list"] {
        let issued = office
            .post("/v1/papers:issue", json!({ "kind": kind, "caseIds": ids }))
            .await;
        office.send_scan_of_print(&text(&issued["paperId"])).await;
        paper_ids.push(text(&issued["paperId"]));
    }
    let batch = office.submit_and_batch(first).await;
    office.submit_and_batch(second).await;

    assert_eq!(office.cancel_sale_as(CLERK, cancelled).await, Value::Null);
    assert_eq!(
        warning_codes(&office.apply(&batch).await),
        ["SIGNED_PAPER_REPLACED"; 2]
    );

    office.set_price(second, "4000").await;
    office
        .post("/v1/papers:issue", json!({ "paperId": paper_ids[0] }))
        .await;
    office.wait_until_reopened(second).await;
    office.submit_and_expect_hold(second).await;
    office.server.stop().await;
}

async fn car_that_joins_a_returned_batch_is_held_for_a_void_contract(settings: Settings) {
    let office = Office::open_for_contracts(settings).await;
    let [applied, joining] = office.prepare_with_signed_contract().await;
    let batch = office.submit_and_batch(&applied).await;
    office.apply(&batch).await;
    let path = format!("/v1/licenceBatches/{batch}");
    let reason = json!({ "reason": "A page is missing." });
    office
        .post_as(OFFICER, &format!("{path}:return"), reason)
        .await;
    let cars = json!({ "caseIds": [joining] });
    office.post("/v1/cars:batchSubmit", cars.clone()).await;
    office
        .wait_for(&joining, "caseState", "CASE_STATE_READY")
        .await;
    office.post(&format!("{path}:add"), cars).await;

    office.void_contract().await;

    office.wait_until_reopened(&joining).await;
    assert_eq!(
        office.car(&applied).await["nextStep"]["action"],
        "TASK_ACTION_APPLY_FOR_LICENCE"
    );
    office.server.stop().await;
}
