//! The clerk's pages agree about a car, and leave nothing undone unsaid.

use serde_json::json;
use tongguan::Settings;
use tongguan_access::Role;

use super::office::{EXPORTER, Office, text};
use crate::browser::Session;

on_both_databases! { crate::trade::on_own_installation;
    cancelled_car_is_listed_once_and_offered_a_contract,
    licensed_car_without_an_invoice_is_on_the_to_do_list,
}

async fn read_page(office: &Office, path: &str) -> String {
    let token = office.server.token_of(Role::Exporter, EXPORTER);
    let clerk = Session::sign_in(&office.server.address, &token).await;
    clerk.get(path).await.text().await.unwrap()
}

async fn license_car(office: &Office) -> String {
    let id = office.prepare_electric_car().await;
    let batch = office.submit_and_batch(&id).await;
    office.report_licence(&batch, "26-65-100001").await;
    office.wait_for(&id, "certificateState", "STATE_LIVE").await;
    id
}

async fn cancelled_car_is_listed_once_and_offered_a_contract(settings: Settings) {
    const CLOSED: &str = "/console/cars?stage=STAGE_CLOSED";
    let office = Office::open(settings).await;
    let first = license_car(&office).await;

    office
        .post("/v1/cars:batchCancelSales", json!({ "caseIds": [first] }))
        .await;
    assert!(
        read_page(&office, "/console")
            .await
            .contains("Cars without a buyer: 1")
    );
    assert!(read_page(&office, CLOSED).await.contains(&first));

    let request = json!({ "cars": [{ "caseId": first }], "contractId": office.contract_id });
    let moved = office.post("/v1/cars:batchMove", request).await;
    let second = text(&moved["results"][0]["caseId"]);
    assert!(
        !read_page(&office, "/console")
            .await
            .contains("without a buyer")
    );
    assert!(!read_page(&office, CLOSED).await.contains(&first));

    office
        .post("/v1/cars:batchCancelSales", json!({ "caseIds": [second] }))
        .await;
    let closed = read_page(&office, CLOSED).await;
    assert!(closed.contains(&second) && !closed.contains(&first));
    let all = office.get("/v1/cars?stage=STAGE_CLOSED").await;
    assert_eq!(all["cars"].as_array().unwrap().len(), 2);
    office.server.stop().await;
}

async fn licensed_car_without_an_invoice_is_on_the_to_do_list(settings: Settings) {
    const REMINDER: &str = "Licensed cars without an invoice: 1";
    let office = Office::open(settings).await;
    let id = license_car(&office).await;
    assert!(read_page(&office, "/console").await.contains(REMINDER));

    office.attach(&id, &["commercial-invoice"]).await;

    assert!(!read_page(&office, "/console").await.contains(REMINDER));
    office.server.stop().await;
}
