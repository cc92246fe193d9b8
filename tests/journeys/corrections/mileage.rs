//! A mileage that was submitted counts, and one that was only mistyped does not.

use serde_json::{Value, json};

use super::actions::Action;
use super::car::{Car, READY, date, km, list_objections, start_platform};
use super::observers::Observation;
use crate::platform::{AUTHORITY, CUSTOMS, TO_KAZAKHSTAN, refusal_of};

const TOO_FAST: &str = "CHECK-ODOMETER-ROSE-TOO-FAST";
const SHARES: &str = "/v1/supervision/zeroKmShares";

impl Car<'_> {
    /// The next submission brings a new report with this reading, some days after the last one.
    pub(super) fn set_mileage(&mut self, reading_km: u32, days_later: u64) {
        let report = &mut self.data["inspection"];
        report["vehicle"]["odometer"] = km(reading_km);
        report["date"]["day"] = json!(report["date"]["day"].as_u64().unwrap() + days_later);

        self.find_document("KIND_INSPECTION_REPORT")["statements"]["odometer"] = km(reading_km);
        self.scan_again("KIND_INSPECTION_REPORT");
        self.reports.clear();
    }

    /// The mileage with which the case is among the 0-km cars; null if it is not.
    pub(super) async fn supervised_km(&self) -> Value {
        let listed = self
            .platform
            .get(AUTHORITY, "/v1/supervision/zeroKmCars")
            .await;
        let mut cars = listed["cars"].as_array().into_iter().flatten();
        cars.find(|car| car["caseId"] == self.case_id)
            .map_or(Value::Null, |car| car["odometerKm"].clone())
    }

    async fn declare_mileage(&self, reading_km: u32) {
        let reading = json!({ "odometer": km(reading_km), "date": date(2026, 1, 20), "source": "SOURCE_DECLARED" });
        self.post(
            &self.vehicle_path("/odometerReadings"),
            json!({ "reading": reading, "lowerBecause": "mistyped" }),
        )
        .await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn second_report_keeps_a_car_supervised_and_asks_only_if_nobody_drives_so_far() {
    let platform = start_platform(|_| {}).await;

    for (second_km, objections) in [(900, &[][..]), (5_200, &[TOO_FAST])] {
        let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
        car.set_mileage(12, 0);
        car.submit().await;

        car.reopen_if_ready().await;
        car.set_mileage(second_km, 1);
        let case = car.submit().await;
        car.permit(AUTHORITY).await;
        let application = car
            .apply()
            .await
            .replace("/v1/licenceBatches", "/console/batches");

        assert_eq!(list_objections(&case), objections);
        assert_eq!(car.supervised_km().await, 12);
        assert!(
            platform
                .open_page(AUTHORITY, &application)
                .await
                .contains("Submitted earlier with 12 km")
        );
    }
    assert_eq!(
        platform.get(AUTHORITY, SHARES).await["total"]["zeroKm"],
        "2"
    );
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn retyped_mileage_stays_supervised_until_an_officer_confirms_it_on_a_new_file() {
    let platform = start_platform(|_| {}).await;
    let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    let mut scan = car.scan_paper_report().await;
    for reading_km in [12, 5_200] {
        scan["statements"]["odometer"] = km(reading_km);
        car.enter_paper_report(scan.clone()).await;
        car.submit().await;
    }
    assert_eq!(car.supervised_km().await, 12);
    assert_eq!(
        refusal_of(&car.permit(AUTHORITY).await),
        "NEW_DOCUMENT_REQUIRED"
    );

    car.play(Action::ReplacePrintout).await;
    assert_eq!(car.permit(AUTHORITY).await["state"], READY);

    assert_eq!(car.supervised_km().await, Value::Null);
    car.play(Action::OpenNewCase).await;
    car.enter_paper_report(scan).await;
    assert_eq!(
        list_objections(&car.submit().await),
        ["HOLD-PAPER-REPORT-IN-REPORTS"]
    );
    assert_eq!(car.supervised_km().await, Value::Null);
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn exporter_corrects_its_own_figure_freely_only_before_a_submission() {
    let platform = start_platform(|_| {}).await;

    for is_submitted in [false, true] {
        let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
        car.set_mileage(41_010, 0);
        car.declare_mileage(42_000).await;
        if is_submitted {
            // The car has no inspection yet, so the rules read the exporter's figure.
            car.relies_on_paper = true;
            car.submit().await;
        }

        car.declare_mileage(41_000).await;
        let case = car.submit().await;

        assert_eq!(
            list_objections(&case),
            is_submitted
                .then_some("CHECK-ODOMETER-WENT-BACK")
                .as_slice()
        );
    }
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn export_counts_in_the_month_of_its_exit() {
    let platform = start_platform(|_| {}).await;
    let car = Observation::HardlyDriven.make(&platform).await;
    let declaration = "940220260000000001";

    platform.advance_days(30);
    let reserved = platform
        .post(
            CUSTOMS,
            &car.certificate_path(":reserve").await,
            json!({ "movement": declaration }),
        )
        .await;
    platform
        .post(
            CUSTOMS,
            &car.certificate_path(":consume").await,
            json!({ "reservationId": reserved["reservationId"] }),
        )
        .await;
    let exit =
        json!({ "date": date(2026, 4, 1), "port": "霍尔果斯", "declarationNumber": declaration });
    platform
        .post(CUSTOMS, &car.case_path(":recordExit"), exit)
        .await;

    let march = platform
        .get(AUTHORITY, &format!("{SHARES}?month=2026-03"))
        .await;
    let april = platform
        .get(AUTHORITY, &format!("{SHARES}?month=2026-04"))
        .await;
    assert_eq!(
        (&march["total"]["exportedZeroKm"], &march["exits"]),
        (&json!("1"), &Value::Null)
    );
    assert_eq!(
        april["exits"],
        json!([{ "month": "2026-04", "cars": "1", "zeroKm": "1" }])
    );
    assert!(
        platform
            .open_page(AUTHORITY, "/console/supervision?month=2026-04")
            .await
            .contains("Month of exit")
    );
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn small_corrections_in_a_row_hide_no_old_reading() {
    let platform = start_platform(|_| {}).await;
    let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    let reading =
        json!({ "odometer": km(150_000), "date": date(2025, 6, 1), "source": "SOURCE_DECLARED" });
    car.post(
        &car.vehicle_path("/odometerReadings"),
        json!({ "reading": reading }),
    )
    .await;

    car.declare_mileage(140_000).await;
    car.declare_mileage(52_000).await;
    car.submit().await;

    let case = platform
        .get(AUTHORITY, &car.case_path("?withFindings=true"))
        .await;
    let history = case["odometerHistory"].to_string();
    assert!(
        history.contains("150000") && !history.contains("140000"),
        "{history}"
    );
    platform.stop().await;
}
