//! A sale changes whole or not at all, and its papers and links follow.

use serde_json::{Value, json};
use tongguan::Settings;
use tongguan_access::Role;

use super::corrections::create_second_contract;
use super::invoices::numbered_car;
use super::office::{CLERK, EXPORTER, Office, refusal_of, text};
use super::outage::FlakyRegistry;
use super::papers::assert_contains_all;
use super::read_as_buyer;
use super::yard::{DECLARATION, assert_page_says, eventually, items, warning_codes};

on_both_databases! { crate::trade::on_own_installation;
    one_buyer_is_erased_without_the_next,
    move_is_refused_whole_or_takes_only_its_car_off_the_invoice,
    invoice_follows_a_cancellation_after_an_outage,
    invoice_that_is_issued_during_a_cancellation_is_refused_or_void,
    second_tab_cannot_overwrite_a_price_and_the_invoice_gets_its_task,
    simultaneous_contract_updates_conflict_only_by_their_etag,
    departed_car_keeps_its_invoice_until_its_buyer_is_corrected,
    scan_of_the_sale_to_another_country_is_named_as_such,
}

impl Office {
    pub(super) async fn set_bank(&self, account: &str) {
        let mut company = self.get("/v1/company").await;
        company["bankDetails"] = json!(account);
        self.post("/v1/company:save", json!({ "company": company }))
            .await;
    }
}

async fn move_is_refused_whole_or_takes_only_its_car_off_the_invoice(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    office.set_bank("Account 1111").await;
    let (_, [moved, staying]) = office.sell_cars().await;
    let link = office.link_with_invoices(&moved).await;
    let contract = create_second_contract(&office, "USD").await;
    let console = office.open_console_in_chinese().await;
    let move_at = async |price| {
        console
            .post(
                "/console/cars/move",
                &format!(
                    "case={moved}&move:contract={contract}&move:revoke=true&price:{moved}={price}"
                ),
            )
            .await
    };

    assert_page_says(move_at("9400.555").await, "小数").await;
    assert_eq!(office.car(&moved).await["certificateState"], "STATE_LIVE");
    assert_eq!(office.list_invoices().await, ["HY-2026-0041/0"]);

    office.set_bank("Account 2222").await;
    office.set_price(&staying, "9900").await;
    assert_eq!(move_at("9500").await.status(), 303);

    let invoice = office.review_invoices().await.remove(0);
    let revision = &invoice["revisions"][0];
    assert_eq!(
        (items(&revision["vins"]).len(), &revision["total"]),
        (1, &json!("9400.5"))
    );
    assert_contains_all(
        &office
            .read_pdf(&format!(
                "/v1/paperPrints/{}/paper.pdf",
                text(&revision["printNumber"])
            ))
            .await,
        &["Account 1111"],
    );
    assert!(invoice["changes"].to_string().contains("Account 2222"));
    assert_eq!(
        office.car(&moved).await["certificateState"],
        "STATE_REVOKED"
    );
    assert_eq!(
        refusal_of(&read_as_buyer(&office, &link).await),
        "BUYER_LINK_INVALID"
    );
    office.server.stop().await;
}

async fn invoice_follows_a_cancellation_after_an_outage(settings: Settings) {
    let (office, registry) = FlakyRegistry::open_office(settings).await;
    let cancelled = office.take_on_for_invoice(&numbered_car(1)).await;
    let staying = office.take_on_for_invoice(&numbered_car(2)).await;
    office.issue("invoice", &[&cancelled, &staying]).await;
    let link = office.link_with_invoices(&staying).await;

    registry
        .while_down(async {
            let response = office
                .post(
                    "/v1/cars:batchCancelSales",
                    json!({ "caseIds": [cancelled] }),
                )
                .await;
            assert_eq!(warning_codes(&response["results"][0]), ["PAPERS_PENDING"]);
            assert_eq!(
                refusal_of(&office.download_as_buyer(&link, "invoice").await),
                "NOT_FOUND"
            );
        })
        .await;

    eventually(async || {
        let file = office.download_as_buyer(&link, "invoice").await;
        if file["revision"] == 1 {
            Ok(())
        } else {
            Err(file.to_string())
        }
    })
    .await;
    office.server.stop().await;
    registry.stop().await;
}

async fn invoice_that_is_issued_during_a_cancellation_is_refused_or_void(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;

    for number in 1..=6 {
        let id = office.take_on_for_invoice(&numbered_car(number)).await;
        let cancelling = async {
            // Each round meets the issuing at a later moment.
            for _ in 1..number {
                office.get("/v1/company").await;
            }
            office.cancel_sale_as(CLERK, &id).await
        };
        let ids = [id.as_str()];
        assert_eq!(
            tokio::join!(office.try_to_issue_invoice(&ids), cancelling).1,
            Value::Null
        );
    }

    let invoices = office.list_invoices().await;
    assert!(
        invoices.iter().all(|invoice| invoice.ends_with("void")),
        "{invoices:?}"
    );
    office.server.stop().await;
}

async fn second_tab_cannot_overwrite_a_price_and_the_invoice_gets_its_task(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let id = office.take_on_for_invoice(&numbered_car(1)).await;
    let paper = office.try_to_issue_invoice(&[&id]).await;
    let etag = text(&office.car(&id).await["priceEtag"]);
    let console = office.open_console_in_chinese().await;
    let save = async |price| {
        console
            .post(
                "/console/cars/details",
                &format!("case={id}&price:{id}={price}&price_etag={id}:{etag}"),
            )
            .await
    };

    assert_eq!(save("9500").await.status(), 303);
    assert_page_says(save("9600").await, "已被修改").await;

    let car = office.car(&id).await;
    assert_eq!(car["price"], "9500.00");
    assert_eq!(car["priceChanges"][0]["actor"], "exporter");
    assert_eq!(car["revisionTask"]["action"], "TASK_ACTION_REVISE_PAPERS");
    for (page, words) in [
        (format!("/console/cars/{id}").as_str(), "9400.50 → 9500.00"),
        ("/console", "出具修订版: HY-2026-0041"),
        ("/console/papers/issued", "待修订"),
    ] {
        assert_page_says(console.get(page).await, words).await;
    }

    office
        .post("/v1/papers:issue", json!({ "paperId": paper["paperId"] }))
        .await;
    assert_eq!(office.car(&id).await["revisionTask"], Value::Null);
    office.server.stop().await;
}

async fn simultaneous_contract_updates_conflict_only_by_their_etag(settings: Settings) {
    let office = Office::open(settings).await;
    let path = format!("/v1/contracts/{}:update", office.contract_id);
    let mut request = json!({ "contract": Office::contract_terms() });

    futures::future::join_all((0..4).map(|_| office.post(&path, request.clone()))).await;
    request["contract"]["etag"] = json!("1");
    let outdated = office.post_as(CLERK, &path, request).await;

    assert_eq!(refusal_of(&outdated), "ETAG_MISMATCH");
    assert!(text(&outdated["message"]).contains("the contract HT-2026-0001"));
    office.server.stop().await;
}

async fn departed_car_keeps_its_invoice_until_its_buyer_is_corrected(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let (_, [id]) = office.sell_cars().await;
    office.report_exit(&id, DECLARATION).await;

    office.set_bank("Account 2222").await;
    let edited = office.edit_buyer("address", "Астана 1", json!({})).await;
    assert_eq!(warning_codes(&edited), ["KEPT_AFTER_EXIT"]);
    assert_eq!(office.review_invoices().await[0]["changes"], Value::Null);

    office
        .edit_buyer(
            "address",
            "Астана 1",
            json!({ "correctDepartedCars": true }),
        )
        .await;
    assert!(
        office.review_invoices().await[0]["changes"]
            .to_string()
            .contains("Астана 1")
    );
    office.server.stop().await;
}

async fn one_buyer_is_erased_without_the_next(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let id = office.take_on_for_invoice(&numbered_car(1)).await;
    let first = office.try_to_issue_invoice(&[&id]).await;
    let paper_id = text(&first["paperId"]);
    let download = async |print: &str| {
        office
            .download_as(CLERK, &format!("/v1/paperPrints/{print}/paper.pdf"))
            .await
    };
    let erase = async |buyer: &Value| {
        let response = office
            .post_as(
                (Role::Operator, EXPORTER),
                "/v1/cars:batchEraseBuyers",
                json!({ "caseIds": [id], "buyerId": buyer }),
            )
            .await;
        warning_codes(&response["results"][0])
    };
    office
        .post(
            &format!("/v1/issuedPapers/{paper_id}:void"),
            json!({ "reason": "the buyer backed out" }),
        )
        .await;
    assert!(
        download(&paper_id).await.headers()["content-disposition"]
            .to_str()
            .unwrap()
            .contains("-VOID.pdf")
    );

    // The next invoice is revised for each further buyer.
    for buyer in ["Second LLP", "Third LLP", "Fourth LLP"] {
        office.edit_buyer("name", buyer, json!({})).await;
        office.issue("invoice", &[&id]).await;
    }
    let second = office.review_invoices().await[0]["revisions"][2].take();
    let link = office.link_with_invoices(&id).await;

    for revision in [&first["revisions"][0], &second] {
        assert_eq!(erase(&revision["buyerId"]).await, [""; 0]);
        assert_eq!(
            download(&text(&revision["printNumber"])).await.status(),
            404
        );
    }

    let register = json!(office.review_invoices().await).to_string();
    assert!(
        !register.contains("Алатау") && !register.contains("Second"),
        "{register}"
    );
    assert_eq!(
        office.download_as_buyer(&link, "invoice").await["revision"],
        2
    );
    assert_eq!(erase(&json!("")).await, ["SEVERAL_BUYERS_ERASED"]);
    office.server.stop().await;
}

async fn scan_of_the_sale_to_another_country_is_named_as_such(settings: Settings) {
    let mut office = Office::open(settings).await;
    let (_, [id]) = office.apply_for_cars().await;
    let mut terms = Office::contract_terms();
    terms["number"] = json!("HT-KG");
    terms["destination"] = json!("KG");
    office.contract_id = text(
        &office
            .post("/v1/contracts", json!({ "contract": terms }))
            .await["contractId"],
    );
    let moved = office
        .post(
            "/v1/cars:batchMove",
            json!({ "contractId": office.contract_id, "cars": [{ "caseId": id }] }),
        )
        .await;
    let id = text(&moved["results"][0]["caseId"]);

    office.attach_shared_documents().await;
    office
        .post("/v1/cars:batchSubmit", json!({ "caseIds": [id] }))
        .await;

    office
        .wait_for(&id, "caseState", "CASE_STATE_NEEDS_INFORMATION")
        .await;
    let page = office
        .open_console_in_chinese()
        .await
        .get(&format!("/console/cars/{id}"))
        .await
        .text()
        .await
        .unwrap();
    assert!(
        page.contains("此前销往哈萨克斯坦") && !page.contains("KZ → KG"),
        "{page}"
    );
    office.server.stop().await;
}
