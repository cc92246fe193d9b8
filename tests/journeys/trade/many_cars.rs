//! A clerk works on more cars than one step takes, and on several batches at once.

use serde_json::{Value, json};
use tongguan::Settings;

use super::invoices::numbered_car;
use super::office::{Office, text, vin_of};
use super::yard::{DECLARATION, LICENCE, assert_page_says, items};
use crate::browser::{Session, list_invalid_fields};
use crate::console_walk::forms::list_forms;
use crate::console_walk::page::list_links;

on_both_databases! { crate::trade::on_own_installation;
    every_car_of_a_yard_of_205_is_counted_and_offered,
    batches_are_handled_together_and_their_faults_stand_at_their_fields,
    refused_cell_keeps_its_value_while_the_other_rows_are_saved,
}

pub(super) async fn read_page(console: &Session, path: &str) -> String {
    let response = console.get(path).await;
    assert_eq!(response.status(), 200, "{path}");
    response.text().await.unwrap()
}

fn count_selected_cars(page: &str) -> usize {
    page.matches("name=\"case\"").count()
}

async fn every_car_of_a_yard_of_205_is_counted_and_offered(settings: Settings) {
    let office = Office::open(settings).await;
    let cars: Vec<Value> = (1..=205).map(numbered_car).collect();
    for chunk in cars.chunks(200) {
        let vehicles: Vec<&Value> = chunk.iter().map(|car| &car["vehicle"]).collect();
        let added: Vec<Value> = chunk
            .iter()
            .map(|car| json!({ "vin": vin_of(car), "price": "9400" }))
            .collect();
        office
            .post(
                "/v1/vehicles:batchRegister",
                json!({ "vehicles": vehicles }),
            )
            .await;
        office
            .post(
                &format!("/v1/contracts/{}/cars:batchAdd", office.contract_id),
                json!({ "cars": added }),
            )
            .await;
    }
    let console = office.open_console_in_chinese().await;

    assert!(
        read_page(&console, "/console")
            .await
            .contains("href=\"/console/next-steps\"")
    );
    let start_page = read_page(&console, "/console/next-steps").await;
    assert!(start_page.contains("205 辆 · 补充信息"), "{start_page}");
    let mut offered = Vec::new();
    for link in list_links(&start_page, "/console")
        .iter()
        .filter(|link| link.contains("/cars/details"))
    {
        offered.push(count_selected_cars(&read_page(&console, link).await));
    }
    assert_eq!(offered, [50, 5]);

    let mut next_page = Some("/console/cars/details".to_owned());
    let mut pages = Vec::new();
    while let Some(path) = next_page {
        let page = read_page(&console, &path).await;
        pages.push(count_selected_cars(&page));
        next_page = list_links(&page, &path)
            .into_iter()
            .find(|link| link.starts_with("/console/cars/details?cases="));
    }
    assert_eq!(pages, [50; 4]);

    let deal = read_page(
        &console,
        &format!("/console/contracts/{}", office.contract_id),
    )
    .await;
    assert!(
        deal.contains("1,927,000.00 USD") && deal.contains("查看全部 205 辆车"),
        "{deal}"
    );

    let last_cars = read_page(&console, "/console/cars/scans?from=200").await;
    assert_eq!(count_selected_cars(&last_cars), 5);
    assert!(last_cars.contains("共 205 辆，本次办理第 201 至 205 辆"));
    office.server.stop().await;
}

async fn batches_are_handled_together_and_their_faults_stand_at_their_fields(settings: Settings) {
    let office = Office::open(settings).await;
    let cars = office.prepare_cars::<2>().await;
    let [first, second] = [
        office.submit_and_batch(&cars[0]).await,
        office.submit_and_batch(&cars[1]).await,
    ];
    let both = format!("batch={first}&batch={second}");
    let console = office.open_console_in_chinese().await;

    assert_page_says(
        console.post("/console/batches/papers", &both).await,
        "申请表还缺少",
    )
    .await;
    let archive = console
        .post("/console/batches/papers", &format!("{both}&incomplete=yes"))
        .await
        .bytes()
        .await
        .unwrap();
    for number in [1, 2] {
        assert!(
            String::from_utf8_lossy(&archive)
                .contains(&format!("{}/", vin_of(&numbered_car(number))))
        );
    }
    console.post("/console/batches/submit", &both).await;
    assert_eq!(
        items(&office.get("/v1/licenceBatches?state=STATE_SUBMITTED").await["batches"]).len(),
        2
    );
    assert_page_says(console.get("/console/cars").await, "已申领").await;

    let one_number_twice = format!(
        "{both}&issuer=x&issued=2026-03-02&number:{first}={LICENCE}&number:{second}={LICENCE}"
    );
    let page = console
        .post("/console/licences", &one_number_twice)
        .await
        .text()
        .await
        .unwrap();
    assert_eq!(
        list_invalid_fields(&page),
        [format!("number:{first}"), format!("number:{second}")]
    );
    assert_eq!(office.car(&cars[0]).await["caseState"], "CASE_STATE_READY");

    office.report_licence(&first, LICENCE).await;
    office
        .wait_for(&cars[0], "caseState", "CASE_STATE_CERTIFIED")
        .await;
    let early_exit = format!(
        "case={}&declaration:{first}={DECLARATION}&date=2026-02-01",
        cars[0]
    );
    let page = console
        .post("/console/exits/report", &early_exit)
        .await
        .text()
        .await
        .unwrap();
    assert_eq!(list_invalid_fields(&page), ["date"]);
    office.server.stop().await;
}

async fn refused_cell_keeps_its_value_while_the_other_rows_are_saved(settings: Settings) {
    let office = Office::open(settings).await;
    let [right, wrong] = [
        office.take_on(&numbered_car(1)).await,
        office.take_on(&numbered_car(2)).await,
    ];
    let console = office.open_console_in_chinese().await;
    for step in [
        "details",
        "inspection",
        "reports",
        "scans",
        "letter",
        "move",
    ] {
        assert_eq!(
            count_selected_cars(&read_page(&console, &format!("/console/cars/{step}")).await),
            2,
            "{step}"
        );
    }
    assert_page_says(
        console.get("/console/cars/submit").await,
        "目前没有可办理的车辆",
    )
    .await;

    let days = format!(
        "case={right}&case={wrong}&transfer_date:{right}=2026-02-20&transfer_date:{wrong}=2001-01-01"
    );
    let page = console
        .post("/console/cars/details", &days)
        .await
        .text()
        .await
        .unwrap();
    assert_eq!(
        list_invalid_fields(&page),
        [format!("transfer_date:{wrong}")]
    );
    assert!(page.contains("value=\"2001-01-01\"") && page.contains("已保存 1 辆车"));

    let past_day = format!("case={right}&due=2026-03-01");
    let page = console
        .post("/console/cars/inspection", &past_day)
        .await
        .text()
        .await
        .unwrap();
    assert!(list_invalid_fields(&page).contains(&"due"));

    let mut upload = list_forms(&read_page(&console, "/console/import").await, "")
        .pop()
        .unwrap();
    assert_page_says(upload.send(&console).await, "这不是表格文件").await;
    upload.set("rates", "505");
    assert_eq!(
        list_invalid_fields(&upload.send(&console).await.text().await.unwrap()),
        ["rates"]
    );

    // The plate is corrected as the sentence at its field says.
    let correct_plate = async || {
        let path = format!("/console/cars/{right}/vehicle");
        let mut form = list_forms(&read_page(&console, &path).await, &path)
            .pop()
            .unwrap();
        form.set("vehicle.plate", "新B12345");
        form.send(&console).await
    };
    assert_eq!(
        list_invalid_fields(&correct_plate().await.text().await.unwrap()),
        ["vehicle.plate"]
    );
    console
        .post(
            "/console/cars/details",
            &format!("case={right}&undo_transfer=yes"),
        )
        .await;
    assert_eq!(correct_plate().await.status(), 303);
    assert_eq!(text(&office.car(&right).await["plate"]), "新B12345");
    office.server.stop().await;
}
