//! A clerk follows the days that the tasks name, for taxis that are about to enter the last year of their service life.
//!
//! A longer run: `TONGGUAN_TEST_STEPS=60 TONGGUAN_TEST_SEED=5 cargo test --workspace --test journeys -- trade::advice`.

use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};
use serde_json::{Value, json};
use time::macros::date;
use time::{Date, Duration};
use tongguan_testkit::read_number;
use tongguan_vocabulary::{add_months, licence_due_day};

use super::office::{CLERK, Office, electric_car, refusal_of, text};
use super::{TempFolder, own_installation};

/// Which end of a period the clerk chooses.
#[derive(Debug, Clone, Copy)]
enum Choice {
    FirstDay,
    LastDay,
}

#[derive(Debug, Clone, Copy)]
struct Taxi {
    /// The day on which the clerk submits it.
    today: Date,
    /// The first day on which China bars it.
    barred_from: Date,
    departure: Date,
}

const BARRED_FROM_6_JANUARY: Taxi = Taxi {
    today: date!(2026 - 12 - 28),
    barred_from: date!(2027 - 01 - 06),
    departure: date!(2027 - 01 - 20),
};

fn to_json(day: Date) -> Value {
    json!({ "year": day.year(), "month": u8::from(day.month()), "day": day.day() })
}

fn to_day(value: &Value) -> Option<Date> {
    tongguan::answer::to_exact_day(serde_json::from_value(value.clone()).ok())
}

impl Taxi {
    fn to_car(self) -> Value {
        let registered = add_months(self.barred_from, -7 * 12);
        let mut car = electric_car();

        let vehicle = &mut car["vehicle"];
        vehicle["use_nature"] = json!("D");
        vehicle["manufactured"] = to_json(registered - Duration::days(30));
        vehicle["first_registered"] = to_json(registered);
        vehicle["model_year"] = json!(registered.year());
        let filing_end = to_json(self.today + Duration::days(300));
        car["exporter"]["filing_valid_until"] = filing_end.clone();
        car["transfer"]["filing_valid_until"] = filing_end;
        car["transfer"]["date"] = to_json(self.today);
        car["transfer"]["temporary_plate_until"] = to_json(self.today + Duration::days(45));
        car["inspection"]["date"] = to_json(self.today);
        car["inspection"]["valid_until"] = to_json(self.today + Duration::days(180));
        car
    }
}

impl Office {
    fn advance_to(&self, day: Date) {
        self.server
            .clock
            .advance(day - self.server.clock.today_in_china());
    }

    /// Returns the ids of the case and of its batch.
    async fn put_taxi_into_batch(&self, taxi: Taxi) -> (String, String) {
        self.advance_to(taxi.today);
        self.depart_on(taxi.departure).await;
        let car = taxi.to_car();
        self.save_exporter(car["exporter"].clone(), "CREDIT_STATE_CLEAN")
            .await;

        let id = self.prepare(&car).await;
        let batch = self.submit_and_batch(&id).await;
        (id, batch)
    }

    async fn depart_on(&self, day: Date) {
        self.move_trip(to_json(day), to_json(day + Duration::days(6)))
            .await;
    }
}

/// Takes a taxi to its deregistration, and returns the first advice that it got once it was READY.
async fn follow_advice(taxi: Taxi, choice: Choice) -> Value {
    println!("{taxi:?} {choice:?}");
    let folder = TempFolder::fresh();
    let office = Office::open(own_installation(&folder)).await;
    let (id, batch) = office.put_taxi_into_batch(taxi).await;

    let first_advice = office.car(&id).await["nextStep"].take();
    let mut advice = first_advice.clone();
    let mut departure = taxi.departure;
    if advice["action"] == "TASK_ACTION_CHANGE_TRIP" {
        let sentence = text(&advice["reasons"][0]["textEn"]);
        let mut words = sentence.split([' ', ',']);
        departure = words.find_map(tongguan_vocabulary::parse_day).unwrap();
        office.depart_on(departure).await;
        advice = office.car(&id).await["nextStep"].take();
    }
    assert_eq!(
        advice["action"], "TASK_ACTION_APPLY_FOR_LICENCE",
        "{advice}"
    );

    let applied_on = match choice {
        Choice::FirstDay => to_day(&advice["notBefore"]).unwrap_or(taxi.today),
        Choice::LastDay => to_day(&advice["due"]).unwrap(),
    };
    office.advance_to(applied_on);
    office
        .post(&format!("/v1/licenceBatches/{batch}:submit"), json!({}))
        .await;

    // The authority takes all its days, unless the car could not wait for that.
    let issued_on = licence_due_day(applied_on).min(departure);
    office.advance_to(issued_on);
    let licence = json!({ "licenceNumber": "26-65-100001", "issued": to_json(issued_on) });
    office
        .post(
            &format!("/v1/licenceBatches/{batch}:reportLicence"),
            licence,
        )
        .await;
    office
        .wait_for(&id, "caseState", "CASE_STATE_CERTIFIED")
        .await;

    // The clerk reports the exit five days late, which may be in the next year.
    let reported_on = departure + Duration::days(5);
    office.advance_to(reported_on);
    let exit = json!({ "caseIds": [id], "date": to_json(departure), "declarationNumber": "940220260000000001" });
    office.post("/v1/cars:batchReportExits", exit).await;
    let deregistration =
        json!({ "caseIds": [id], "date": to_json(reported_on), "document": "ZX-000001" });
    office
        .post("/v1/cars:batchReportDeregistrations", deregistration)
        .await;

    office.server.stop().await;
    folder.remove();
    first_advice
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn taxi_that_is_barred_in_january_applies_before_that_day() {
    let taxi = BARRED_FROM_6_JANUARY;

    let advice = Box::pin(follow_advice(taxi, Choice::LastDay)).await;

    assert_eq!(to_day(&advice["notBefore"]), Some(date!(2027 - 01 - 01)));
    assert_eq!(to_day(&advice["due"]), Some(date!(2027 - 01 - 05)));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn taxi_that_is_barred_on_new_years_day_applies_today_and_leaves_in_december() {
    let taxi = Taxi {
        today: date!(2026 - 12 - 28),
        barred_from: date!(2027 - 01 - 01),
        departure: date!(2027 - 01 - 20),
    };

    let advice = Box::pin(follow_advice(taxi, Choice::LastDay)).await;

    assert_eq!(advice["action"], "TASK_ACTION_CHANGE_TRIP");
    assert_eq!(to_day(&advice["due"]), Some(taxi.today));
    assert!(text(&advice["reasons"][0]["textEn"]).contains("2026-12-31"));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn licence_that_was_issued_in_time_is_entered_after_the_last_day_to_apply() {
    let folder = TempFolder::fresh();
    let office = Office::open(own_installation(&folder)).await;
    let taxi = BARRED_FROM_6_JANUARY;
    let (id, batch) = office.put_taxi_into_batch(taxi).await;
    office.advance_to(date!(2027 - 01 - 07));

    let path = format!("/v1/licenceBatches/{batch}:reportLicence");
    let issued_on = |day| json!({ "licenceNumber": "27-65-100001", "issued": to_json(day) });
    let too_late = office
        .post_as(CLERK, &path, issued_on(taxi.barred_from))
        .await;
    office.post(&path, issued_on(date!(2027 - 01 - 05))).await;

    assert_eq!(refusal_of(&too_late), "BATCH_RULE");
    office
        .wait_for(&id, "caseState", "CASE_STATE_CERTIFIED")
        .await;
    office.server.stop().await;
    folder.remove();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn taxi_that_missed_its_train_sees_its_last_day_at_every_step() {
    let folder = TempFolder::fresh();
    let office = Office::open(own_installation(&folder)).await;
    let taxi = Taxi {
        today: date!(2026 - 12 - 28),
        barred_from: date!(2027 - 01 - 06),
        departure: date!(2026 - 12 - 31),
    };
    let (id, batch) = office.put_taxi_into_batch(taxi).await;
    let licence = json!({ "licenceNumber": "26-65-100001", "issued": to_json(taxi.today) });
    office
        .post(
            &format!("/v1/licenceBatches/{batch}:reportLicence"),
            licence,
        )
        .await;
    office
        .wait_for(&id, "caseState", "CASE_STATE_CERTIFIED")
        .await;

    office.depart_on(date!(2027 - 01 - 02)).await;
    let exit = office.car(&id).await["nextStep"].take();
    assert_eq!(exit["reasons"][0]["ruleId"], "DEPARTS-AFTER-CERTIFICATE");

    office.advance_to(date!(2027 - 01 - 04));
    let expired = office
        .wait_for(&id, "caseState", "CASE_STATE_EXPIRED")
        .await;
    let renewed = office
        .post("/v1/cars:batchRenew", json!({ "caseIds": [id] }))
        .await;
    let draft = office.car(&text(&renewed["results"][0]["caseId"])).await;

    assert_eq!(draft["nextStep"]["action"], "TASK_ACTION_CHANGE_TRIP");
    for car in [expired, draft] {
        assert_eq!(to_day(&car["nextStep"]["due"]), Some(date!(2027 - 01 - 05)));
    }
    office.server.stop().await;
    folder.remove();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_step_succeeds_on_the_first_and_the_last_day_that_is_named() {
    let mut random = StdRng::seed_from_u64(read_number("TONGGUAN_TEST_SEED").unwrap_or(81));

    for _ in 0..read_number("TONGGUAN_TEST_STEPS").unwrap_or(3) {
        let mut days = |range| Duration::days(random.random_range(range));
        let today = date!(2026 - 11 - 20) + days(0..80);
        let taxi = Taxi {
            today,
            barred_from: today + days(1..45),
            departure: today + days(1..75),
        };

        for choice in [Choice::FirstDay, Choice::LastDay] {
            Box::pin(follow_advice(taxi, choice)).await;
        }
    }
}
