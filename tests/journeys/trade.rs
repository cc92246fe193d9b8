//! An exporter and its inspection body take cars from the registration to the deregistration, by the API alone.

mod advice;
mod amendments;
mod changed_sales;
mod corrections;
mod deals;
mod drafts;
mod every_method;
mod expiry;
mod form_mistakes;
mod grids;
mod invoices;
mod issued;
mod many_cars;
mod new_rules;
mod office;
mod outage;
mod packing_lists;
mod pages;
mod papers;
mod partial_updates;
mod precedence;
mod repeats;
mod reports;
mod required_fields;
mod restores;
mod sales;
mod sales_contracts;
mod scans;
mod selections;
pub(crate) mod shipments;
mod signed_papers;
mod slips;
mod standing;
mod stock_lists;
mod terms;
mod trips;
mod walk;
mod wrong_clock;
mod yard;

use reqwest::Method;
use serde_json::{Value, json};
use tongguan::{Installation as _, Settings};
use tongguan_access::Role;

use crate::databases::Engine;
use crate::dossiers::TempFolder;
use office::{
    CLERK, EXPORTER, INSPECTOR, Office, Party, blocking_requirements, electric_car, petrol_car,
    refusal_of, task, text, today, vin_of, young_car,
};

const RIVAL: Party = (Role::Exporter, "91310000MA1FL0AB1X");
const OTHER_INSPECTOR: Party = (Role::InspectionBody, "91310000MA1FL0AB1X");

on_both_databases! { crate::trade::on_own_installation;
    lists_are_searched_paged_and_private,
    stolen_car_is_shown_suspended_and_cannot_be_reported_as_exited,
    buyer_link_opens_until_it_expires_or_is_withdrawn,
    honest_cars_go_the_whole_way_without_an_officer,
}

fn own_installation(folder: &TempFolder) -> Settings {
    let mut settings = Settings::in_folder(&folder.0);
    settings.clearance.service.no_authority = true;
    settings
}

/// Runs a journey with the settings of a company's own installation.
async fn on_own_installation(engine: Engine, journey: impl AsyncFnOnce(Settings)) {
    let folder = TempFolder::fresh();
    let mut settings = own_installation(&folder);
    engine.configure(&mut settings).await;

    Box::pin(journey(settings)).await;
    folder.remove();
}

fn count_of(list: &Value, stage: &str) -> u64 {
    let counts = list["counts"].as_array().unwrap();
    let count = counts.iter().find(|count| count["stage"] == stage).unwrap();
    count["cars"].as_u64().unwrap_or_default()
}

fn length_of(list: &Value) -> usize {
    list.as_array().map_or(0, Vec::len)
}

async fn honest_cars_go_the_whole_way_without_an_officer(settings: Settings) {
    let office = Office::open(settings).await;
    let cars = [petrol_car(), electric_car(), young_car()];
    let mut ids = Vec::new();
    for car in &cars {
        ids.push(office.take_on(car).await);
    }
    let petrol = &ids[0];
    let young = &ids[2];

    // What is unknown is to do, and nothing is banned.
    let new_car = office.car(petrol).await;
    assert_eq!(new_car["price"], "9400.50");
    assert_eq!(new_car["stage"], "STAGE_INSPECTION");
    assert_eq!(task(&new_car, "POLICE_STATUS")["state"], "TASK_STATE_TO_DO");
    assert_eq!(task(&new_car, "INSPECTION")["state"], "TASK_STATE_WAITING");
    assert!(!new_car.to_string().contains("BLOCKED"), "{new_car:#}");

    // The body finds the cars, and they leave its list with their reports.
    let orders = office.get_as(INSPECTOR, "/v1/inspectionOrders").await;
    assert_eq!(length_of(&orders["orders"]), 3);
    assert_eq!(orders["orders"][0]["exporterCode"], EXPORTER);
    for ((id, car), still_waiting) in ids.iter().zip(&cars).zip([2, 1, 0]) {
        office.enter_data(id, car).await;
        office.inspect(car).await;
        let orders = office.get_as(INSPECTOR, "/v1/inspectionOrders").await;
        assert_eq!(length_of(&orders["orders"]), still_waiting);

        office.attach(id, &["registration-certificate"]).await;
        office.wait_for(id, "stage", "STAGE_PREPARATION").await;
    }
    office.attach_shared_documents().await;

    // Before any submission, the tasks name what the rules still want.
    let documents = task(&office.car(young).await, "DOCUMENTS").clone();
    assert_eq!(
        blocking_requirements(&documents),
        ["after-sales-confirmation"]
    );
    let letter = json!({
        "sha256": office.upload("letter").await,
        "code": "after-sales-confirmation",
        "caseIds": [young],
        "sealed": true,
        "issuer": cars[2]["vehicle"]["manufacturer"],
        "serviceOutlets": [{ "provider": "Almaty EV Care LLP", "address": "Almaty, Suyunbay Ave. 700" }],
    });
    office
        .post("/v1/cars:batchAttachScans", json!({ "scans": [letter] }))
        .await;

    let facts = task(&office.car(petrol).await, "FACTS").clone();
    assert_eq!(
        blocking_requirements(&facts),
        ["vehicle.emission_standard.euro"]
    );
    let update =
        json!({ "caseId": petrol, "facts": { "vehicle.emission_standard.euro": "euro.5" } });
    office
        .post("/v1/cars:batchUpdate", json!({ "cars": [update] }))
        .await;

    for id in &ids {
        let car = office.car(id).await;
        assert_eq!(car["nextStep"]["action"], "TASK_ACTION_SUBMIT", "{car:#}");
    }

    let all_cars = json!({ "caseIds": ids });
    office.post("/v1/cars:batchSubmit", all_cars.clone()).await;
    for id in &ids {
        office.wait_for(id, "caseState", "CASE_STATE_READY").await;
    }

    // Both electric cars have one commodity code, and so share a licence.
    let formed = office
        .post("/v1/licenceBatches:form", all_cars.clone())
        .await;
    assert_eq!(length_of(&formed["batches"]), 2);
    for (index, batch) in formed["batches"].as_array().unwrap().iter().enumerate() {
        let number = format!("26-65-00000{index}");
        let licensed = office
            .report_licence(&text(&batch["batchId"]), &number)
            .await;
        assert_eq!(licensed["state"], "STATE_LICENSED", "{licensed}");
    }
    let batches = office.get("/v1/licenceBatches?state=STATE_LICENSED").await;
    assert_eq!(length_of(&batches["batches"]), 2);

    for id in &ids {
        let car = office.wait_for(id, "certificateState", "STATE_LIVE").await;
        let declaration = format!("940220260000{}", &text(&car["licenceNumber"])[6..]);
        for _repetition in 0..2 {
            let exit = office.report_exit(id, &declaration).await;
            assert_eq!(
                exit["results"],
                json!([{ "caseId": id, "vin": car["vin"] }])
            );
        }
    }
    assert_eq!(count_of(&office.get("/v1/cars").await, "STAGE_EXITED"), 3);

    office.server.clock.advance(time::Duration::days(40));
    let due = office.get("/v1/cars?stage=STAGE_DEREGISTRATION_DUE").await;
    let deadline = json!({ "year": 2026, "month": 5, "day": 2 });
    assert_eq!(length_of(&due["cars"]), 3);
    assert_eq!(due["cars"][0]["nextStep"]["due"], deadline);

    let report = json!({ "caseIds": ids, "date": today(), "document": "注销证明 0001" });
    office
        .post("/v1/cars:batchReportDeregistrations", report)
        .await;
    assert_eq!(count_of(&office.get("/v1/cars").await, "STAGE_DONE"), 3);

    // No person decided, and the certificate does not pass the exporter's word off as an authority's.
    for id in &ids {
        let case = office.get(&format!("/v1/cases/{id}")).await;
        assert_eq!(case["decision"]["decidedBy"], "engine");

        let path = format!("/v1/certificates/{}", text(&case["certificateId"]));
        let sources = office.get(&path).await["sources"].take();
        assert_eq!(sources["licence"], "RECORDER_EXPORTER", "{sources}");
        assert_eq!(sources["exit"], "RECORDER_EXPORTER", "{sources}");
    }
    office.server.stop().await;
}

async fn lists_are_searched_paged_and_private(settings: Settings) {
    let office = Office::open(settings).await;
    let petrol = office.take_on(&petrol_car()).await;
    let electric = office.take_on(&electric_car()).await;

    for (query, expected) in [("大众", 1), ("volkswagen 0tg01", 1), ("ab2", 2), ("%25", 0)] {
        let found = office.get(&format!("/v1/cars?query={query}")).await;
        assert_eq!(length_of(&found["cars"]), expected, "{query}: {found}");
        assert_eq!(count_of(&found, "STAGE_INSPECTION"), expected as u64);
    }

    let path = format!("/v1/cars?pageSize=1&contractId={}", office.contract_id);
    let first = office.get(&path).await;
    let token = text(&first["nextPageToken"]);
    let second = office.get(&format!("{path}&pageToken={token}")).await;
    assert_eq!(first["cars"][0]["caseId"], electric);
    assert_eq!(second["cars"][0]["caseId"], petrol);
    assert!(second["nextPageToken"].is_null());

    // Each car has its own result, and taking a car on twice changes nothing.
    let contract = format!("/v1/contracts/{}", office.contract_id);
    let cars = json!({ "cars": [
        { "vin": vin_of(&petrol_car()) },
        { "vin": vin_of(&young_car()) },
        { "vin": "123", "price": "1.2345" },
    ] });
    let added = office
        .post_as(CLERK, &format!("{contract}/cars:batchAdd"), cars)
        .await;
    let results = &added["results"];
    assert_eq!(results[0]["caseId"], petrol);
    assert_eq!(
        results[1]["problem"]["reason"],
        "ERROR_REASON_VEHICLE_NOT_REGISTERED"
    );
    assert_eq!(length_of(&results[2]["problem"]["fieldViolations"]), 2);
    assert_eq!(
        office.get("/v1/contracts").await["contracts"][0]["carCount"],
        2
    );

    let mut terms = json!({ "contract": Office::contract_terms() });
    let twin = office.post_as(CLERK, "/v1/contracts", terms.clone()).await;
    assert_eq!(refusal_of(&twin), "CONTRACT_NUMBER_TAKEN");
    terms["contract"]["departure"]["day"] = json!(10);
    office
        .post(&format!("{contract}:update"), terms.clone())
        .await;
    // The licence authority has three working days until Tuesday, 10 March.
    assert_eq!(office.car(&petrol).await["nextStep"]["due"]["day"], 5);
    terms["contract"]["destination"] = json!("UZ");
    let moved = office
        .post_as(CLERK, &format!("{contract}:update"), terms)
        .await;
    assert_eq!(refusal_of(&moved), "INVALID_FIELDS");

    // A fact that the rules reject keeps its task open until it is removed.
    for (value, is_rejected) in [(json!(3), true), (Value::Null, false)] {
        let update = json!({ "caseId": petrol, "facts": { "vehicle.wings": value } });
        office
            .post("/v1/cars:batchUpdate", json!({ "cars": [update] }))
            .await;

        let facts = task(&office.car(&petrol).await, "FACTS").to_string();
        assert_eq!(facts.contains("vehicle.wings"), is_rejected, "{facts}");
    }

    // Another exporter and another body of the same tenant see nothing.
    assert_eq!(
        length_of(&office.get_as(RIVAL, "/v1/cars").await["cars"]),
        0
    );
    for path in [
        contract,
        format!("/v1/cars/{petrol}"),
        "/v1/company".to_owned(),
    ] {
        assert_eq!(refusal_of(&office.get_as(RIVAL, &path).await), "NOT_FOUND");
    }
    let submitted = office
        .post_as(
            RIVAL,
            "/v1/cars:batchSubmit",
            json!({ "caseIds": [petrol] }),
        )
        .await;
    assert_eq!(
        submitted["results"][0]["problem"]["reason"],
        "ERROR_REASON_NOT_FOUND"
    );
    let orders = office.get_as(OTHER_INSPECTOR, "/v1/inspectionOrders").await;
    assert_eq!(length_of(&orders["orders"]), 0);
    office.server.stop().await;
}

async fn stolen_car_is_shown_suspended_and_cannot_be_reported_as_exited(settings: Settings) {
    let office = Office::open(settings).await;
    let id = office.prepare_electric_car().await;
    let batch = office.submit_and_batch(&id).await;
    office.report_licence(&batch, "26-65-000001").await;
    office.wait_for(&id, "certificateState", "STATE_LIVE").await;

    let path = format!("/v1/vehicles/{}:recordStatus", vin_of(&electric_car()));
    office.post(&path, json!({ "letters": ["C"] })).await;
    let exit = office.report_exit(&id, "940220260000000001").await;

    let reason = &exit["results"][0]["problem"]["reason"];
    assert_eq!(reason, "ERROR_REASON_CERTIFICATE_NOT_LIVE", "{exit}");
    let listed = office.get("/v1/cars?withCertificate=true").await;
    assert_eq!(listed["cars"][0]["certificateState"], "STATE_SUSPENDED");
    assert_eq!(listed["cars"][0]["nextStep"]["state"], "TASK_STATE_BLOCKED");
    office.server.stop().await;
}

async fn read_as_buyer(office: &Office, link: &Value) -> Value {
    let body = json!({ "secret": link["secret"] }).to_string();
    office
        .send(None, Method::POST, "/v1/buyerLinks:read", body.into())
        .await
}

async fn buyer_link_opens_until_it_expires_or_is_withdrawn(settings: Settings) {
    const FORGET_BUYERS: &str = "update buyer_links set buyer = ''";
    const FORGET_AGAIN: &str = "update buyer_links set buyer = '' where buyer <> ''";
    let database = settings.database(tongguan::Role::Clearance);
    let office = Office::open(settings).await;
    let id = office.prepare_electric_car().await;
    let batch = office.submit_and_batch(&id).await;
    office.report_licence(&batch, "26-65-000001").await;
    office.wait_for(&id, "certificateState", "STATE_LIVE").await;
    let path = format!("/v1/cars/{id}/buyerLinks");
    let short = office
        .post(&path, json!({ "language": "ru", "validDays": 1 }))
        .await;
    let long = office.post(&path, json!({ "withoutCharges": true })).await;
    let database = tongguan_storage::connect(&database).await.unwrap();
    let count_changed = async |sql: &'static str| {
        tongguan_storage::execute!(&database, |pool| tongguan_storage::sqlx::query(sql)
            .execute(pool))
        .unwrap()
    };
    count_changed(FORGET_BUYERS).await;

    let view = read_as_buyer(&office, &short).await;
    assert_eq!(
        count_changed(FORGET_AGAIN).await,
        1,
        "a link without a buyer gets the first one"
    );
    assert_eq!(view["language"], "ru");
    assert_eq!(view["stage"], "STAGE_LICENSED");
    assert_eq!(view["inspection"]["verdict"], "PASSED");
    assert_eq!(view["odometerHistory"][0]["source"], "INSPECTION");
    assert_eq!(view["charges"]["market"], "KZ");
    assert_eq!(view["certificateState"], "STATE_LIVE");
    let plate = text(&electric_car()["vehicle"]["plate"]);
    for private in [plate.as_str(), "Алатау", "HT-2026-0001", id.as_str()] {
        assert!(!view.to_string().contains(private), "{private}: {view}");
    }

    office.server.clock.advance(time::Duration::days(1));
    let expired = read_as_buyer(&office, &short).await;
    assert_eq!(refusal_of(&expired), "BUYER_LINK_INVALID");
    let view = read_as_buyer(&office, &long).await;
    assert_eq!(view["language"], "en");
    assert!(view["charges"].is_null(), "{view}");

    let withdrawal = format!("/v1/buyerLinks/{}:withdraw", text(&long["linkId"]));
    let by_rival = office.post_as(RIVAL, &withdrawal, json!({})).await;
    assert_eq!(refusal_of(&by_rival), "NOT_FOUND");
    office.post(&withdrawal, json!({})).await;
    let withdrawn = read_as_buyer(&office, &long).await;
    assert_eq!(refusal_of(&withdrawn), "BUYER_LINK_INVALID");

    let listed = office.get(&path).await;
    assert_eq!(length_of(&listed["links"]), 2);
    assert!(!listed.to_string().contains("secret"), "{listed}");
    office.server.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn exporter_cannot_record_licence_or_exit_itself_if_the_installation_has_an_authority() {
    let folder = TempFolder::fresh();
    let office = Office::open(Settings::in_folder(&folder.0)).await;
    let id = office.prepare_electric_car().await;
    let batch = office.submit_and_batch(&id).await;
    let path = format!("/v1/licenceBatches/{batch}:submit");
    office.post(&path, json!({})).await;

    let licence = office.report_licence(&batch, "26-65-000001").await;
    let exit = office.report_exit(&id, "940220260000000001").await;

    assert_eq!(refusal_of(&licence), "AUTHORITY_REQUIRED");
    assert_eq!(refusal_of(&exit), "AUTHORITY_REQUIRED");
    let car = office.car(&id).await;
    assert_eq!(car["nextStep"]["party"], "TASK_PARTY_OFFICER");
    office.server.stop().await;
    folder.remove();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn changing_the_exporters_credit_state_after_a_refusal_needs_an_officers_confirmation() {
    let folder = TempFolder::fresh();
    let office = Office::open(own_installation(&folder)).await;
    let id = office.prepare_electric_car().await;
    let cars = json!({ "caseIds": [id] });
    office.save_company("CREDIT_STATE_SERIOUS_DISHONESTY").await;
    office.post("/v1/cars:batchSubmit", cars.clone()).await;
    office.wait_for(&id, "stage", "STAGE_REFUSED").await;

    office.save_company("CREDIT_STATE_CLEAN").await;
    office.post("/v1/cars:batchSubmit", cars).await;

    let car = office
        .wait_for(&id, "caseState", "CASE_STATE_NEEDS_INFORMATION")
        .await;
    assert_eq!(car["nextStep"]["party"], "TASK_PARTY_OFFICER", "{car:#}");
    assert_eq!(
        car["nextStep"]["reasons"][0]["ruleId"],
        "CORRECTION-UNCONFIRMED"
    );
    office.server.stop().await;
    folder.remove();
}
