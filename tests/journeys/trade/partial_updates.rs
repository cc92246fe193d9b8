//! Single fields of a company or a contract are changed, and the contract's scan follows.

use serde_json::{Value, json};
use tongguan::Settings;

use super::RIVAL;
use super::office::{CLERK, Office, electric_car, refusal_of, task};

on_both_databases! { crate::trade::on_own_installation;
    without_a_mask_only_the_stated_fields_change,
    mask_changes_only_the_named_fields_of_a_company,
    mask_changes_only_the_named_fields_of_a_contract,
    after_sales_terms_need_only_an_update_before_the_submission,
    after_sales_terms_are_a_correction_after_the_submission,
    update_that_omits_terms_or_language_takes_nothing_from_the_scan,
}

async fn update_contract(office: &Office, mask: &str, contract: Value) -> Value {
    let path = format!("/v1/contracts/{}:update", office.contract_id);
    office
        .post_as(
            CLERK,
            &path,
            json!({ "contract": contract, "updateMask": mask }),
        )
        .await
}

async fn without_a_mask_only_the_stated_fields_change(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let facts = json!({ "facts": { "trip.exchange_rates": "USD/KZT=500" } });
    let mut contract = update_contract(&office, "", facts).await;
    let mut company = office.get("/v1/company").await;

    let phone = json!({ "company": { "phone": "0999 1234" } });
    let saved = office.post("/v1/company:save", phone).await;
    let terms = json!({ "incoterm": "FCA", "buyer": { "taxNumber": "123456" }, "facts": { "trip.freight": 900 } });
    let updated = update_contract(&office, "", terms).await;

    company["phone"] = json!("0999 1234");
    company["etag"] = saved["etag"].clone();
    assert_eq!(saved, company);
    contract["incoterm"] = json!("FCA");
    contract["buyer"]["taxNumber"] = json!("123456");
    contract["facts"]["trip.freight"] = json!(900.0);
    contract["etag"] = updated["etag"].clone();
    assert_eq!(updated, contract);

    let buyer = json!({ "name": "Steppe Cars", "kind": "company", "purpose": "commercial" });
    let unclear = update_contract(&office, "", json!({ "buyer": buyer })).await;
    assert_eq!(refusal_of(&unclear), "INVALID_FIELDS");
    let path = format!("/v1/contracts/{}:update", office.contract_id);
    let request = json!({ "contract": { "buyer": buyer, "facts": { "trip.freight": null } }, "sameBuyer": false });
    let resold = office.post(&path, request).await;
    assert_eq!(
        resold["facts"],
        json!({ "trip.exchange_rates": "USD/KZT=500" })
    );
    assert!(resold["buyer"]["address"].is_null(), "{resold}");
    assert_eq!(resold["incoterm"], "FCA");
    let replaced = update_contract(&office, "*", Office::contract_terms()).await;
    assert!(
        replaced["incoterm"].is_null() && replaced["number"].is_string(),
        "{replaced}"
    );
    office.server.stop().await;
}

async fn mask_changes_only_the_named_fields_of_a_company(settings: Settings) {
    const PATH: &str = "/v1/company:save";
    let office = Office::open(settings).await;
    let before = office.get("/v1/company").await;
    let change = |mask: &str, company: Value| json!({ "company": company, "updateMask": mask });

    // Two changes at once, of which neither may undo the other.
    tokio::join!(
        office.post(
            PATH,
            change(
                "phone",
                json!({ "phone": "0999 1234", "name": "not named" })
            )
        ),
        office.post(
            PATH,
            change(
                "bankDetails,commerceAuthority",
                json!({ "bankDetails": "Account 7" })
            )
        ),
    );

    let after = office.get("/v1/company").await;
    let mut expected = before.clone();
    expected["phone"] = json!("0999 1234");
    expected["bankDetails"] = json!("Account 7");
    expected["etag"] = after["etag"].clone();
    expected
        .as_object_mut()
        .unwrap()
        .remove("commerceAuthority");
    assert_eq!(after, expected);

    let mut outdated = change("phone", json!({}));
    outdated["etag"] = before["etag"].clone();
    for (party, request, refusal) in [
        (CLERK, outdated, "ETAG_MISMATCH"),
        (
            CLERK,
            change("phone", json!({ "etag": before["etag"] })),
            "ETAG_MISMATCH",
        ),
        (CLERK, change("fone", json!({})), "INVALID_FIELDS"),
        (CLERK, change("name", json!({})), "INVALID_FIELDS"),
        (
            RIVAL,
            change("phone", json!({ "code": before["code"] })),
            "NOT_FOUND",
        ),
        (RIVAL, change("phone", json!({})), "NOT_FOUND"),
    ] {
        assert_eq!(
            refusal_of(&office.post_as(party, PATH, request).await),
            refusal
        );
    }
    assert_eq!(office.get("/v1/company").await, after);
    office.server.stop().await;
}

async fn mask_changes_only_the_named_fields_of_a_contract(settings: Settings) {
    let office = Office::open(settings).await;
    let before = office
        .get(&format!("/v1/contracts/{}", office.contract_id))
        .await;

    update_contract(
        &office,
        "buyer.taxNumber",
        json!({ "buyer": { "taxNumber": "123456" } }),
    )
    .await;
    let after = update_contract(
        &office,
        "incoterm",
        json!({ "incoterm": "DAP", "number": "not named" }),
    )
    .await;

    let mut expected = before.clone();
    expected["buyer"]["taxNumber"] = json!("123456");
    expected["incoterm"] = json!("DAP");
    expected["etag"] = json!("3");
    assert_eq!(after, expected);

    let outdated = update_contract(&office, "incoterm", json!({ "etag": before["etag"] })).await;
    assert_eq!(refusal_of(&outdated), "ETAG_MISMATCH");
    let unknown = update_contract(&office, "buyer.nmae", json!({})).await;
    assert_eq!(refusal_of(&unknown), "INVALID_FIELDS");

    let resold = update_contract(
        &office,
        "buyer.name",
        json!({ "buyer": { "name": "Steppe Cars" } }),
    )
    .await;
    assert_ne!(resold["buyer"]["buyerId"], before["buyer"]["buyerId"]);
    assert_ne!(
        resold["buyer"]["taxNumber"], "123456",
        "it is the first buyer's"
    );
    office.server.stop().await;
}

async fn set_after_sales_terms(office: &Office, has_terms: bool) {
    let response = update_contract(
        office,
        "afterSalesTerms",
        json!({ "afterSalesTerms": has_terms }),
    )
    .await;
    assert_eq!(refusal_of(&response), "not refused", "{response}");
}

async fn submit(office: &Office, id: &str) {
    office
        .post("/v1/cars:batchSubmit", json!({ "caseIds": [id] }))
        .await;
}

async fn after_sales_terms_need_only_an_update_before_the_submission(settings: Settings) {
    let office = Office::open(settings).await;
    set_after_sales_terms(&office, false).await;
    let id = office.prepare(&electric_car()).await;
    let car = office.car(&id).await;
    assert_eq!(
        task(&car, "DOCUMENTS")["action"],
        "TASK_ACTION_UPDATE_CONTRACT"
    );

    set_after_sales_terms(&office, true).await;
    submit(&office, &id).await;
    office.wait_for(&id, "caseState", "CASE_STATE_READY").await;
    office.server.stop().await;
}

async fn after_sales_terms_are_a_correction_after_the_submission(settings: Settings) {
    let office = Office::open(settings).await;
    set_after_sales_terms(&office, false).await;
    let id = office.prepare(&electric_car()).await;
    submit(&office, &id).await;
    let car = office
        .wait_for(&id, "caseState", "CASE_STATE_NEEDS_INFORMATION")
        .await;
    assert_eq!(
        task(&car, "DOCUMENTS")["action"],
        "TASK_ACTION_CORRECT_CONTRACT"
    );

    set_after_sales_terms(&office, true).await;
    let car = office.car(&id).await;
    assert_eq!(
        task(&car, "DOCUMENTS")["action"],
        "TASK_ACTION_CORRECT_CONTRACT"
    );

    office.attach_shared_documents().await;
    submit(&office, &id).await;
    let car = office
        .wait_for(&id, "caseState", "CASE_STATE_NEEDS_INFORMATION")
        .await;
    assert!(car.to_string().contains("CORRECTION-UNCONFIRMED"), "{car}");

    // An amended contract is another file, and no correction.
    office.attach(&id, &["sales-contract"]).await;
    submit(&office, &id).await;
    office.wait_for(&id, "caseState", "CASE_STATE_READY").await;
    office.server.stop().await;
}

async fn update_that_omits_terms_or_language_takes_nothing_from_the_scan(settings: Settings) {
    let office = Office::open(settings).await;
    update_contract(&office, "language", json!({ "language": "ru" })).await;
    let id = office.prepare(&electric_car()).await;
    let mut terms = Office::contract_terms();
    terms.as_object_mut().unwrap().remove("afterSalesTerms");

    office
        .post(
            &format!("/v1/contracts/{}:update", office.contract_id),
            json!({ "contract": terms }),
        )
        .await;
    submit(&office, &id).await;

    office
        .wait_for(&id, "caseState", "CASE_STATE_NEEDS_INFORMATION")
        .await;
    let decision = office.get(&format!("/v1/cases/{id}")).await["decision"].to_string();
    assert!(
        decision.contains("DOC-NO-CHINESE-TRANSLATION"),
        "{decision}"
    );
    assert!(!decision.contains("DOC-NO-AFTER-SALES-TERMS"), "{decision}");
    office.server.stop().await;
}
