//! A Chinese clerk makes mistakes that pass the console's own checks, so that a service refuses them.

use tongguan::Settings;
use tongguan_access::Role;

use super::office::{EXPORTER, Office, text};
use crate::browser::Session;

on_both_databases! { crate::trade::on_own_installation;
    readiness_check_names_a_wrong_vin_and_a_wrong_fact_at_once,
    each_mistake_gets_its_own_chinese_sentence_at_its_field,
    reference_lists_the_code_that_a_refusal_names,
    second_entry_of_a_vin_says_that_its_values_were_not_saved,
}

const NEW_CAR: &str = "vehicle.vin=LSVTGD014N0000001&vehicle.brand=远行&vehicle.model=YX7150&vehicle.first_registered=2022-06-01\
    &vehicle.category=VEHICLE_CATEGORY_M1&vehicle.vehicle_type=K33&vehicle.use_nature=A&vehicle.powertrain=POWERTRAIN_ICE";
const COMPANY: &str = "company.name=远行汽车&company.kind=KIND_TRADING&company.filing_valid_until=2027-01-01\
    &company.credit_state=CREDIT_STATE_CLEAN&company.appraisers=3";
const CONTRACT: &str = "contract.number=HT-1&contract.date=2026-02-05&contract.currency=USD&contract.destination=KZ\
    &contract.buyer.name=Acme&buyer:identity=same&contract.buyer.kind=company&contract.buyer.purpose=commercial&contract.transport_mode=road\
    &contract.customs_office=9402&contract.departure=2026-03-20&contract.arrival=2026-03-26";

/// The error that a page shows at a control; empty if it shows none.
fn error_at<'a>(html: &'a str, control: &str) -> &'a str {
    let start = format!("id=\"{control}:about\"><small class=\"error\">");
    html.split_once(&start)
        .and_then(|(_, rest)| rest.split('<').next())
        .unwrap_or_default()
}

async fn each_mistake_gets_its_own_chinese_sentence_at_its_field(settings: Settings) {
    let office = Office::open(settings).await;
    let car_id = office.prepare_electric_car().await;
    let number = format!("number:{}", office.submit_and_batch(&car_id).await);
    let stored_contract = office
        .get(&format!("/v1/contracts/{}", office.contract_id))
        .await;
    let token = office.server.token_of(Role::Exporter, EXPORTER);
    let mut clerk = Session::sign_in(&office.server.address, &token).await;
    clerk.language = "zh";

    // Each form has an address and valid values. The first value of a field counts.
    let new_car = (
        "/console/cars/new".to_owned(),
        format!("sale:contract={}&{NEW_CAR}", office.contract_id),
    );
    let company = ("/console/company".to_owned(), COMPANY.to_owned());
    let contract = (
        format!("/console/contracts/{}/terms", office.contract_id),
        format!("etag={}&{CONTRACT}", text(&stored_contract["etag"])),
    );
    let licence = (
        "/console/licences".to_owned(),
        format!("{number}=26-65-123456&issuer=商务厅&issued=2026-03-02"),
    );
    let long = "长".repeat(2_000);
    #[rustfmt::skip]
    let mistakes = [
        (&new_car, "vehicle.vin", "LSVTGD014N", "此处为 10 位"),
        (&new_car, "vehicle.vin", "LSVTGD014N000000O", "不能含有 O（第 17 位）"),
        (&new_car, "vehicle.vin", "LSVТGD014N0000001", "西里尔字母"),
        (&new_car, "vehicle.first_registered", "2026-04-01", "2026-04-01 是未来的日期"),
        (&new_car, "vehicle.first_registered", "1022-06-01", "1886 至 2199"),
        (&new_car, "vehicle.manufactured", "2023-01", "晚于初次登记日期 2022-06-01"),
        (&new_car, "vehicle.model_year", "22", "超出范围"),
        (&new_car, "vehicle.engine_cc", "1500000", "超出范围"),
        (&new_car, "vehicle.seats", "5000", "超出范围"),
        (&new_car, "vehicle.brand", &long, "内容过长"),
        (&new_car, "vehicle.model", "YX%0A7150", "换行符"),
        (&company, "company.appraisers", "99999999", "数值过大"),
        (&company, "company.invoice_series", "HY-A", "数字"),
        (&contract, "contract.destination", "KG", "合同下已有车辆"),
        (&contract, "contract.buyer.name", &long, "内容过长"),
        (&licence, "issuer", "商务%09厅", "控制字符"),
        (&licence, "valid_until", "2026-12-01", "最长 6 个月"),
        (&licence, "valid_until", "2026-03-01", "2026-03-01 已经过去"),
        (&licence, &number, "26-65-123456&valid_until=2026-03-02", "计划启运日之前到期"),
        (&licence, "issued", "2025-11-03", "2025-11-03 不能早于 2026-03-02"),
    ];

    let mut unexplained = Vec::new();
    for ((path, valid), field, value, expected) in mistakes {
        office.server.clock.advance(time::Duration::SECOND);
        let response = clerk.post(path, &format!("{field}={value}&{valid}")).await;
        let html = response.text().await.unwrap();

        let error = error_at(&html, field);
        if !error.contains(expected) {
            unexplained.push(format!("{field}: {error:?} lacks {expected}"));
        }
    }
    assert!(unexplained.is_empty(), "{unexplained:#?}");
}

async fn reference_lists_the_code_that_a_refusal_names(settings: Settings) {
    let office = Office::open(settings).await;

    let refusal = office.get("/v1/vehicles/LSV").await;
    let reference = office.get("/openapi.json").await;

    assert_eq!(refusal["details"][0]["metadata"]["violation-0-count"], "3");
    assert_eq!(
        refusal["details"][1]["fieldViolations"][0]["reason"],
        "VIN_LENGTH"
    );
    let kinds = reference["x-violation-catalogue"].as_array().unwrap();
    let kind = kinds.iter().find(|kind| kind["reason"] == "VIN_LENGTH");
    assert_eq!(kind.unwrap()["arguments"][0], "count");
}

async fn second_entry_of_a_vin_says_that_its_values_were_not_saved(settings: Settings) {
    let office = Office::open(settings).await;
    let token = office.server.token_of(Role::Exporter, EXPORTER);
    let clerk = Session::sign_in(&office.server.address, &token).await;
    let form = format!(
        "vin:as_stamped=1&sale:contract={}&{NEW_CAR}",
        office.contract_id
    );
    clerk.post("/console/cars/new", &form).await;

    let response = clerk
        .post("/console/cars/new", &format!("vehicle.model=YX7200&{form}"))
        .await;

    let next_page = response.headers()["location"].to_str().unwrap();
    assert!(next_page.contains("done=registered-before"), "{next_page}");
}

async fn readiness_check_names_a_wrong_vin_and_a_wrong_fact_at_once(settings: Settings) {
    let office = Office::open(settings).await;
    let request = serde_json::json!({ "markets": ["KZ"], "listing": { "vin": "LSVTGD014N000", "facts": { "vehicle.powertrain": "steam" } } });

    let refusal = office
        .post_as((Role::Exporter, EXPORTER), "/v1/readiness:check", request)
        .await
        .to_string();

    assert!(
        refusal.contains("listing.vin") && refusal.contains("listing.facts.vehicle.powertrain"),
        "{refusal}"
    );
    office.server.stop().await;
}
