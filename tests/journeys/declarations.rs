//! A whole declaration in the console, and the events that offices get of it.

use reqwest::Method;
use serde_json::{Value, json};
use tongguan_access::{Grant, Role};

use crate::browser::Session;
use crate::console_walk::forms::list_forms;
use crate::platform::{
    AUTHORITY, CUSTOMS, EXPORTER, Platform, TO_KAZAKHSTAN, sample_car, text, today,
};

const NUMBER: &str = "940220260000000001";
const PAGE: &str = "/console/declaration";

/// Returns the declaration of a new licence of two cars.
async fn license_two_cars(platform: &Platform) -> Value {
    let batch = platform
        .apply_for_licence("demo", &platform.build_applied_cars()[1..3])
        .await;
    let licence = json!({ "licenceNumber": "26-65-700001", "issuer": "商务厅", "issued": today(), "quantity": 2 });
    let path = format!("/v1/licenceBatches/{}:recordLicence", batch.batch_id);
    platform.post(AUTHORITY, &path, licence).await;

    for line in &batch.schedule {
        let is_certified = |case: &Value| case["state"] == "CASE_STATE_CERTIFIED";
        platform
            .wait_for(
                AUTHORITY,
                &format!("/v1/cases/{}", line.case_id),
                is_certified,
            )
            .await;
    }
    json!({
        "declarationNumber": NUMBER,
        "licenceNumber": "26-65-700001",
        "exporterCode": batch.exporter_code,
        "destination": batch.destination,
        "commodityCode": batch.commodity_code,
        "quantity": 2,
        "cars": batch.schedule.iter().map(|line| json!({ "vin": line.vin })).collect::<Vec<_>>(),
    })
}

/// Types a declaration into the form of the border page, and returns the answer.
async fn check_in_console(session: &Session, declaration: &Value, cars: &str) -> String {
    let border_page = session.get("/console/border").await.text().await.unwrap();
    let mut form = list_forms(&border_page, "")
        .into_iter()
        .find(|form| form.action == PAGE)
        .unwrap();
    for (control, field) in [
        ("declaration_number", "declarationNumber"),
        ("licence_number", "licenceNumber"),
        ("exporter_code", "exporterCode"),
        ("destination", "destination"),
        ("commodity_code", "commodityCode"),
    ] {
        form.set(&format!("declaration.{control}"), text(&declaration[field]));
    }
    form.set("declaration.quantity", "2");
    form.set("declaration:cars", cars);
    form.send(session).await.text().await.unwrap()
}

async fn press_next_step(session: &Session, page: &str) -> String {
    let (_, from_step) = page.split_once(r#"<form id="next-step""#).unwrap();
    let form = list_forms(&format!("<form {from_step}"), PAGE).remove(0);
    form.send(session).await.text().await.unwrap()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn officer_takes_a_declaration_abroad_with_one_button_and_sees_a_stolen_car_first() {
    let car = sample_car(TO_KAZAKHSTAN);
    let platform =
        Platform::with_car_and_settings(car, |settings| settings.console.is_demo = true).await;
    let declaration = license_two_cars(&platform).await;
    let [first, second] = [0, 1].map(|car| text(&declaration["cars"][car]["vin"]));
    let session = platform.sign_in(CUSTOMS).await;

    let mistyped = check_in_console(&session, &declaration, &format!("{first}\nLSV123")).await;
    assert!(mistyped.contains("Check: LSV123"), "{mistyped}");
    let partial = check_in_console(&session, &declaration, first).await;
    assert!(partial.contains("missing from the declaration") && !partial.contains("next-step"));

    let mut page = check_in_console(
        &session,
        &declaration,
        &format!("{first}, {second}").to_lowercase(),
    )
    .await;
    for button in ["Reserve all cars", "Clear all cars"] {
        assert!(page.contains(button), "{page}");
        page = press_next_step(&session, &page).await;
    }
    let theft = json!({ "letters": ["C"] });
    platform
        .post(
            AUTHORITY,
            &format!("/v1/vehicles/{second}:recordStatus"),
            theft,
        )
        .await;
    let page = press_next_step(&session, &page).await;

    let (_, table) = page.split_once("<tbody>").unwrap();
    assert!(
        table.find(second) < table.find(first),
        "the stolen car stands first"
    );
    assert!(
        page.contains(&format!(
            r#"left as they were: <span class="code">{second}</span>"#
        )),
        "{page}"
    );
    assert!(table.contains("The exit is recorded") && !page.contains("next-step"));
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn only_an_authority_reads_vin_and_declaration_in_events() {
    let platform = Platform::with_car(sample_car(TO_KAZAKHSTAN)).await;
    let mut grant =
        Grant::new("customs-abroad".parse().unwrap(), "aigerim").role(Role::CustomsOfficer);
    grant.region = Some("KZ".to_owned());
    let abroad = platform.mint_token_for(&grant);
    let client = reqwest::Client::new();
    let call_from_abroad = async |method, path: &str| {
        let request = client
            .request(method, platform.url(path))
            .bearer_auth(&abroad);
        let request = if path.contains('?') {
            request
        } else {
            request.body("{}")
        };
        request.send().await.unwrap().json::<Value>().await.unwrap()
    };
    call_from_abroad(Method::POST, "/v1/subscriptions").await;
    let declaration = license_two_cars(&platform).await;
    let vin = text(&declaration["cars"][0]["vin"]);

    for verb in ["reserve", "cancelReservation", "reserve", "clear"] {
        let request = json!({ "declaration": declaration });
        platform
            .post(CUSTOMS, &format!("/v1/exportDeclarations:{verb}"), request)
            .await;
    }

    let events_of = |log: &Value| log["events"].as_array().cloned().unwrap_or_default();
    let has_both_uses = |log: &Value| {
        events_of(log)
            .iter()
            .filter(|event| event["kind"] == "case.consumed")
            .count()
            == 2
    };
    let path = "/v1/events?pageSize=1000&kindPrefix=case.";
    let of_authority = events_of(&platform.wait_for(CUSTOMS, path, has_both_uses).await);
    let steps: Vec<String> = of_authority
        .iter()
        .map(|event| &event["data"])
        .filter(|data| {
            data["vin"] == vin && data["declaration"] == NUMBER && data["version"].is_u64()
        })
        .map(|data| text(&data["certificate_state"]).to_owned())
        .collect();
    assert_eq!(
        steps,
        [
            "STATE_RESERVED",
            "STATE_LIVE",
            "STATE_RESERVED",
            "STATE_USED"
        ]
    );

    let mut ticks = tokio::time::interval(std::time::Duration::from_millis(50));
    let of_abroad = loop {
        ticks.tick().await;
        let log = call_from_abroad(Method::GET, path).await;
        assert!(log["code"].is_null(), "{log}");
        if has_both_uses(&log) {
            break log.to_string();
        }
    };
    assert!(
        of_abroad.contains("STATE_USED") && !of_abroad.contains(vin) && !of_abroad.contains(NUMBER)
    );

    let search = format!("/v1/certificates?vin={vin}");
    assert_eq!(
        call_from_abroad(Method::GET, &search).await["warnings"][0]["code"],
        "OWN_TENANT_ONLY"
    );
    assert!(platform.get(EXPORTER, &search).await["warnings"].is_null());
    platform.stop().await;
}
