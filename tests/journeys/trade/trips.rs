//! The trip of a contract changes after its car was submitted.

use serde_json::{Value, json};
use tongguan::Settings;
use tongguan_access::Role;

use super::office::{CLERK, EXPORTER, Office, electric_car, march, refusal_of, task, today};
use super::{TempFolder, own_installation};

on_both_databases! { crate::trade::on_own_installation;
    car_that_ships_earlier_keeps_its_batch_and_gets_its_licence,
}

impl Office {
    /// Reports a licence that ends on 15 March, before the contract's first departure.
    async fn report_short_licence(&self, batch: &str) -> Value {
        let licence =
            json!({ "licenceNumber": "26-65-100001", "issued": today(), "validUntil": march(15) });
        let path = format!("/v1/licenceBatches/{batch}:reportLicence");
        self.post_as(CLERK, &path, licence).await
    }
}

async fn car_that_ships_earlier_keeps_its_batch_and_gets_its_licence(settings: Settings) {
    let office = Office::open(settings).await;
    let id = office.prepare_electric_car().await;
    let batch = office.submit_and_batch(&id).await;
    let batch_path = format!("/v1/licenceBatches/{batch}");

    let before = office.get(&batch_path).await;
    let refused = office.report_short_licence(&batch).await;
    assert_eq!(refusal_of(&refused), "LICENCE_RULE");
    assert_eq!(office.get(&batch_path).await, before);

    office.move_trip(march(15), march(21)).await;
    let licensed = office.report_short_licence(&batch).await;
    assert_eq!(licensed["state"], "STATE_LICENSED", "{licensed}");

    let car = office
        .wait_for(&id, "caseState", "CASE_STATE_CERTIFIED")
        .await;
    assert_eq!(car["price"], "9400.50");
    let case = office.get(&format!("/v1/cases/{id}")).await;
    let facts: Value =
        serde_json::from_str(case["decision"]["factsJson"].as_str().unwrap()).unwrap();
    assert_eq!(facts["trip.departure"], "2026-03-15");
    office.server.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn impossible_trip_reopens_the_case_and_loses_nothing() {
    let folder = TempFolder::fresh();
    let office = Office::open(own_installation(&folder)).await;
    let id = office.prepare_electric_car().await;
    office.submit_and_batch(&id).await;

    office.move_trip(march(1), march(7)).await;
    let reopened = office
        .wait_for(&id, "caseState", "CASE_STATE_NEEDS_INFORMATION")
        .await;
    assert_eq!(reopened["nextStep"]["action"], "TASK_ACTION_CHANGE_TRIP");
    assert_eq!(task(&reopened, "DOCUMENTS")["state"], "TASK_STATE_DONE");

    office.move_trip(march(20), march(26)).await;
    assert_eq!(
        office.car(&id).await["nextStep"]["action"],
        "TASK_ACTION_SUBMIT"
    );
    office.submit_and_batch(&id).await;
    office.server.stop().await;
    folder.remove();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn car_waits_for_the_first_day_whose_licence_lasts_until_its_departure() {
    let folder = TempFolder::fresh();
    let office = Office::open(own_installation(&folder)).await;
    let september = |day: u32| json!({ "year": 2026, "month": 9, "day": day });
    let mut car = electric_car();
    car["inspection"]["valid_until"] = september(30);
    let id = office.prepare(&car).await;
    let batch = office.submit_and_batch(&id).await;

    office.move_trip(september(4), september(9)).await;

    let step = office.car(&id).await["nextStep"].take();
    assert_eq!(step["state"], "TASK_STATE_WAITING", "{step}");
    assert_eq!(step["notBefore"], march(4));
    let batch = office.get(&format!("/v1/licenceBatches/{batch}")).await;
    assert_eq!(
        batch["warnings"][0]["code"],
        "LICENCE_ENDS_BEFORE_DEPARTURE"
    );
    let compared = office.get(&format!("/v1/cases/{id}:reconcile")).await;
    assert!(!compared.to_string().contains("licence"), "{compared}");
    office.server.stop().await;
    folder.remove();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn officers_permission_for_one_trip_does_not_cover_another() {
    let folder = TempFolder::fresh();
    let office = Office::open(own_installation(&folder)).await;
    let id = office.prepare_electric_car().await;
    let arrival_in = |month: u32| json!({ "year": 2026, "month": month, "day": 1 });
    office.move_trip(march(20), arrival_in(10)).await;
    office
        .post("/v1/cars:batchSubmit", json!({ "caseIds": [id] }))
        .await;
    office
        .wait_for(&id, "caseState", "CASE_STATE_NEEDS_INFORMATION")
        .await;
    let permission =
        json!({ "outcome": "OUTCOME_READY", "reason": "the car is exhibited on its way" });
    let path = format!("/v1/cases/{id}:decide");
    let decided = office
        .post_as((Role::LicenceOfficer, EXPORTER), &path, permission)
        .await;
    assert_eq!(decided["state"], "CASE_STATE_READY", "{decided}");

    office.move_trip(march(20), arrival_in(12)).await;

    office
        .wait_for(&id, "caseState", "CASE_STATE_NEEDS_INFORMATION")
        .await;
    office.server.stop().await;
    folder.remove();
}
