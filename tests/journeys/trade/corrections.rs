//! Mistakes and cancelled sales before the licence.

use serde_json::{Value, json};
use tongguan::Settings;

use super::office::{
    CLERK, Office, blocking_requirements, electric_car, refusal_of, task, text, vin_of, young_car,
};

on_both_databases! { crate::trade::on_own_installation;
    corrected_vin_gets_a_new_case_that_awaits_its_inspection,
    resold_car_keeps_its_own_papers_and_needs_no_officer,
    vin_corrected_after_a_submission_keeps_its_title,
    vin_of_a_replaced_case_is_not_corrected,
    removed_document_reopens_a_ready_car_and_its_submitted_batch,
}

pub(super) async fn create_second_contract(office: &Office, currency: &str) -> String {
    let mut terms = Office::contract_terms();
    terms["number"] = json!("HT-2026-0002");
    terms["date"]["day"] = json!(25);
    terms["currency"] = json!(currency);

    let contract = office
        .post("/v1/contracts", json!({ "contract": terms }))
        .await;
    text(&contract["contractId"])
}

async fn find_document(office: &Office, id: &str, code: &str) -> Value {
    let case = office.get(&format!("/v1/cases/{id}")).await;
    let mut documents = case["documents"].as_array().unwrap().iter();
    documents
        .find(|document| document["code"] == code)
        .cloned()
        .unwrap_or_default()
}

async fn resold_car_keeps_its_own_papers_and_needs_no_officer(settings: Settings) {
    let office = Office::open(settings).await;
    let old_id = office.prepare_electric_car().await;
    let old_batch = office.submit_and_batch(&old_id).await;
    let contract = create_second_contract(&office, "CNY").await;

    let request = json!({ "contractId": contract, "cars": [{ "caseId": old_id }] });
    let moved = office.post("/v1/cars:batchMove", request.clone()).await;
    assert_eq!(office.post("/v1/cars:batchMove", request).await, moved);

    let id = text(&moved["results"][0]["caseId"]);
    let car = office.car(&id).await;
    assert_eq!(car["contractNumber"], "HT-2026-0002");
    assert_eq!(car["price"], Value::Null);
    assert_eq!(
        car["listedPrice"],
        json!({ "amount": "9400.50", "currency": "USD" })
    );
    assert_eq!(
        blocking_requirements(task(&car, "DOCUMENTS")),
        ["exporter-declaration", "sales-contract"]
    );
    assert_eq!(
        office.car(&old_id).await["caseState"],
        "CASE_STATE_WITHDRAWN"
    );
    assert_eq!(
        office.get(&format!("/v1/licenceBatches/{old_batch}")).await["state"],
        "STATE_CANCELLED"
    );

    office
        .attach(&id, &["sales-contract", "exporter-declaration"])
        .await;
    let batch = office.submit_and_batch(&id).await;
    office.report_licence(&batch, "26-65-000001").await;
    let too_late = office
        .post_as(
            CLERK,
            "/v1/cars:batchMove",
            json!({ "cars": [{ "caseId": id }] }),
        )
        .await;
    assert_eq!(
        too_late["results"][0]["problem"]["reason"],
        "ERROR_REASON_ILLEGAL_TRANSITION"
    );
    office.server.stop().await;
}

async fn corrected_vin_gets_a_new_case_that_awaits_its_inspection(settings: Settings) {
    let office = Office::open(settings).await;
    let old_id = office.prepare_electric_car().await;
    let right = young_car();
    let path = format!("/v1/cars/{old_id}:correctVin");
    let request = json!({ "vin": vin_of(&right) });

    let unregistered = office.post_as(CLERK, &path, request.clone()).await;
    assert_eq!(refusal_of(&unregistered), "VEHICLE_NOT_REGISTERED");
    office
        .post("/v1/vehicles", json!({ "vehicle": right["vehicle"] }))
        .await;
    let car = office.post(&path, request.clone()).await;

    let id = text(&car["caseId"]);
    assert_eq!(office.post(&path, request).await["caseId"], id);
    assert_eq!(
        (&car["vin"], &car["price"]),
        (&json!(vin_of(&right)), &json!("9400.50"))
    );
    assert_eq!(car["stage"], "STAGE_INSPECTION");
    let title = find_document(&office, &id, "registration-certificate").await;
    assert_eq!(title["statements"]["vins"], json!([vin_of(&right)]));
    assert_eq!(
        find_document(&office, &id, "inspection-report").await,
        Value::Null
    );
    let listed = office
        .get(&format!("/v1/cars?vins={}", vin_of(&electric_car())))
        .await;
    assert_eq!(listed["cars"], Value::Null);
    office.server.stop().await;
}

async fn vin_corrected_after_a_submission_keeps_its_title(settings: Settings) {
    let office = Office::open(settings).await;
    let old_id = office.prepare_electric_car().await;
    office.submit_and_batch(&old_id).await;
    let right = young_car();
    office
        .post("/v1/vehicles", json!({ "vehicle": right["vehicle"] }))
        .await;

    let path = format!("/v1/cars/{old_id}:correctVin");
    let car = office.post(&path, json!({ "vin": vin_of(&right) })).await;
    let id = text(&car["caseId"]);
    office
        .post("/v1/cars:batchSubmit", json!({ "caseIds": [id] }))
        .await;

    office
        .wait_for(&id, "caseState", "CASE_STATE_NEEDS_INFORMATION")
        .await;
    let case = office.get(&format!("/v1/cases/{id}")).await;
    assert!(case["decision"]["reasons"].is_array());
    assert!(
        !case["decision"].to_string().contains("SHARED-FILE"),
        "{case:#}"
    );
    office.server.stop().await;
}

async fn vin_of_a_replaced_case_is_not_corrected(settings: Settings) {
    let office = Office::open(settings).await;
    let old_id = office.prepare_electric_car().await;
    let right = young_car();
    office
        .post("/v1/vehicles", json!({ "vehicle": right["vehicle"] }))
        .await;
    let correct_vin = async |id: &str| {
        let path = format!("/v1/cars/{id}:correctVin");
        office
            .post_as(CLERK, &path, json!({ "vin": vin_of(&right) }))
            .await
    };

    let contract = create_second_contract(&office, "USD").await;
    let request = json!({ "contractId": contract, "cars": [{ "caseId": old_id }] });
    office.post("/v1/cars:batchMove", request).await;
    assert_eq!(
        refusal_of(&correct_vin(&old_id).await),
        "ILLEGAL_TRANSITION"
    );
    office.server.stop().await;
}

async fn removed_document_reopens_a_ready_car_and_its_submitted_batch(settings: Settings) {
    let office = Office::open(settings).await;
    let id = office.prepare_electric_car().await;
    let batch = format!("/v1/licenceBatches/{}", office.submit_and_batch(&id).await);
    office.post(&format!("{batch}:submit"), json!({})).await;
    let wrong = find_document(&office, &id, "registration-certificate").await;

    let path = format!(
        "/v1/cars/{id}/documents/{}:remove",
        text(&wrong["documentId"])
    );
    office.post(&path, json!({})).await;
    let car = office.post(&path, json!({})).await;

    assert_eq!(
        car["nextStep"]["action"], "TASK_ACTION_ATTACH_DOCUMENTS",
        "{car:#}"
    );
    assert_eq!(
        blocking_requirements(task(&car, "DOCUMENTS")),
        ["registration-certificate"]
    );
    assert_eq!(office.get(&batch).await["state"], "STATE_CANCELLED");

    let scan = json!({
        "sha256": office.upload("the right title").await,
        "code": "registration-certificate",
        "caseIds": [id],
        "fileName": "登记证书.pdf",
    });
    office
        .post("/v1/cars:batchAttachScans", json!({ "scans": [scan] }))
        .await;
    office.submit_and_batch(&id).await;
    let case = office.get(&format!("/v1/cases/{id}")).await;
    assert!(case["documents"].to_string().contains("登记证书.pdf"));
    office.server.stop().await;
}
