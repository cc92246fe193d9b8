//! A wrong odometer reading can be settled, and a clocked car gains nothing by that.

use serde_json::{Value, json};
use tongguan_access::Role;

use super::actions::Action;
use super::car::{Car, READY, date, km, list_objections, start_platform, start_without_authority};
use super::reopening::Reopening;
use crate::platform::{
    AUTHORITY, EXPORTER, OWN_OFFICER, Person, Platform, TO_KAZAKHSTAN, refusal_of, sample_car,
};

on_both_databases! { crate::databases::on_platform;
    permission_after_a_settlement_ends_with_its_reopening,
}

const WENT_BACK: &str = "CHECK-ODOMETER-WENT-BACK";
const TOO_FAST: &str = "CHECK-ODOMETER-ROSE-TOO-FAST";
const HIGH_KM: u32 = 523_000;
const OWNER: Person = Person {
    role: Role::LicenceOfficer,
    ..EXPORTER
};

#[derive(Debug, Clone, Copy)]
enum Slip {
    OtherCarsPrintout,
    ExtraDigitOnPaper,
    ExtraDigitInRegistry,
    ExtraDigitOfBody,
}

impl Car<'_> {
    /// Submits the car with a reading that is far too high, corrects it, and submits again.
    async fn make_slip(&mut self, slip: Slip) -> Value {
        let right = self.data["inspection"]["vehicle"]["odometer"].clone();
        match slip {
            Slip::OtherCarsPrintout => {
                self.attach_printout(HIGH_KM).await;
                self.submit().await;
                self.play(Action::RemoveDocuments).await;
            }
            Slip::ExtraDigitOnPaper => {
                let mut scan = self.scan_paper_report().await;
                scan["statements"]["odometer"] = km(HIGH_KM);
                self.enter_paper_report(scan.clone()).await;
                self.submit().await;
                scan["statements"]["odometer"] = right;
                self.enter_paper_report(scan).await;
            }
            Slip::ExtraDigitInRegistry => {
                self.record_reading(HIGH_KM, date(2025, 6, 1), "REGISTRATION")
                    .await;
                self.submit().await;
            }
            Slip::ExtraDigitOfBody => {
                let mut report = self.write_report();
                report["vehicle"]["odometer"] = km(HIGH_KM);
                self.inspect(report).await;
                self.submit().await;
                self.play(Action::SupersedeReport).await;
                self.reopen_if_ready().await;
            }
        }
        self.submit().await
    }

    async fn record_reading(&self, reading_km: u32, day: Value, source: &str) {
        let reading = json!({ "odometer": km(reading_km), "date": day, "source": format!("SOURCE_{source}") });
        let request = json!({ "reading": reading, "lowerBecause": "as the paper says" });
        self.post(&self.vehicle_path("/odometerReadings"), request)
            .await;
    }

    pub(super) async fn find_reading(&self, reading_km: u32) -> Value {
        let history = self
            .platform
            .get(self.exporter, &self.case_path("/history"))
            .await;
        let mut entries = history["entries"].as_array().unwrap().iter();
        let is_wanted = |entry: &&Value| {
            entry["kind"] == "READING" && entry["reading"]["odometer"]["value"] == reading_km
        };
        entries.find(is_wanted).cloned().unwrap_or_default()
    }

    /// The readings that officers and buyers are shown, each with its marks.
    async fn list_disclosed_readings(&self) -> String {
        let path = self.case_path("?withFindings=true");
        self.platform.get(self.exporter, &path).await["odometerHistory"].to_string()
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn authority_settles_a_mistyped_reading_for_the_buyer_and_the_next_sale() {
    let platform = start_platform(|_| {}).await;

    for slip in [
        Slip::OtherCarsPrintout,
        Slip::ExtraDigitOnPaper,
        Slip::ExtraDigitInRegistry,
        Slip::ExtraDigitOfBody,
    ] {
        let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
        let held = car.make_slip(slip).await;
        assert!(list_objections(&held).contains(&WENT_BACK), "{slip:?}");
        assert!(
            platform
                .open_buyers_page_of(&car.case_id)
                .await
                .contains("523,000")
        );
        let entry = car.find_reading(HIGH_KM).await;
        assert_eq!(
            refusal_of(&car.change_entry(OWN_OFFICER, "settle", &entry).await),
            "AUTHORITY_REQUIRED"
        );

        let settled = car.change_entry(AUTHORITY, "settle", &entry).await;

        assert_eq!(refusal_of(&settled), "");
        assert!(
            !platform
                .open_buyers_page_of(&car.case_id)
                .await
                .contains("523,000")
        );
        assert!(!car.list_disclosed_readings().await.contains("disputed"));
        car.reopen(Reopening::OtherContract).await;
        car.relies_on_paper = matches!(slip, Slip::ExtraDigitOnPaper);
        let next_sale = car.submit().await;
        let mut objections = list_objections(&next_sale);
        objections.retain(|rule| *rule != "HOLD-PAPER-REPORT-IN-REPORTS");
        assert_eq!(objections, [""; 0], "{slip:?}");
        assert_eq!(car.find_reading(HIGH_KM).await["settled"], true);
    }
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn reopened_reading_suspends_the_certificate_that_relied_on_it() {
    let platform = start_platform(|_| {}).await;
    let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    car.make_slip(Slip::OtherCarsPrintout).await;
    let entry = car.find_reading(HIGH_KM).await;
    car.change_entry(AUTHORITY, "settle", &entry).await;
    car.reopen(Reopening::OtherContract).await;
    assert_eq!(car.submit().await["state"], READY);
    assert_eq!(car.certify().await["verdict"], "VERDICT_VALID");

    let by_company = car.change_entry(OWN_OFFICER, "reopen", &entry).await;
    let page = format!("history/{}/reopen", entry["entryId"].as_str().unwrap());
    car.post_form(AUTHORITY, &page, "").await;

    assert_eq!(refusal_of(&by_company), "AUTHORITY_REQUIRED");
    platform
        .wait_for(EXPORTER, &car.certificate_path("").await, |certificate| {
            certificate["state"] == "STATE_SUSPENDED"
        })
        .await;
    assert!(car.list_disclosed_readings().await.contains("disputed"));
    let record = car.find_entry(AUTHORITY, "HISTORY_REOPENED").await;
    assert!(
        record["actor"].is_string() && record["text"].is_string(),
        "{record}"
    );
    car.reopen(Reopening::Renewal).await;
    assert_eq!(list_objections(&car.submit().await), [WENT_BACK]);
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn company_settles_only_its_own_reading_on_a_new_file_and_it_stays_visible() {
    let platform = start_without_authority().await;

    for (slip, is_own) in [
        (Slip::ExtraDigitOnPaper, true),
        (Slip::ExtraDigitInRegistry, true),
        (Slip::ExtraDigitOfBody, false),
    ] {
        let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
        car.make_slip(slip).await;
        let entry = car.find_reading(HIGH_KM).await;
        let without_file = car.change_entry(OWNER, "settle", &entry).await;
        car.play(Action::ReplacePrintout).await;

        let with_file = car.change_entry(OWNER, "settle", &entry).await;

        if !is_own {
            assert_eq!(refusal_of(&with_file), "AUTHORITY_REQUIRED");
            assert!(list_objections(&car.submit().await).contains(&WENT_BACK));
            continue;
        }
        assert_eq!(refusal_of(&without_file), "NEW_DOCUMENT_REQUIRED");
        assert_eq!(refusal_of(&with_file), "", "{slip:?}");
        car.relies_on_paper = matches!(slip, Slip::ExtraDigitOnPaper);
        assert_eq!(list_objections(&car.submit().await), [""; 0], "{slip:?}");
        let readings = car.list_disclosed_readings().await;
        assert!(readings.contains("523000") && readings.contains("takenBack"));
        assert!(!readings.contains("disputed"), "{readings}");
        let headline = car.certify().await["headline"].to_string();
        assert!(headline.contains("SECOND_PERSON"), "{headline}");
    }
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn reading_of_a_printout_that_the_company_settled_holds_no_later_sale() {
    let platform = start_without_authority().await;
    let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    car.make_slip(Slip::OtherCarsPrintout).await;
    car.play(Action::ReplacePrintout).await;
    let entry = car.find_reading(HIGH_KM).await;
    car.change_entry(OWNER, "settle", &entry).await;

    for way in [
        Reopening::OtherContract,
        Reopening::OtherContract,
        Reopening::NewCase,
        Reopening::NewCase,
    ] {
        assert_eq!(list_objections(&car.submit().await), [""; 0]);
        let entry = car.find_reading(HIGH_KM).await;
        assert_eq!(entry["settled"], true);
        assert_eq!(entry["reading"]["origin"], "PRINTOUT");
        car.reopen(way).await;
    }
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn company_cannot_settle_an_authoritys_reading_through_a_copy_of_its_own() {
    let platform = start_platform(|settings| {
        settings.clearance.service.no_authority = true;
    })
    .await;
    let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    let reading = json!({ "odometer": km(HIGH_KM), "date": date(2025, 6, 10), "source": "SOURCE_REGISTRATION" });
    let request = json!({ "reading": reading });
    platform
        .post(AUTHORITY, &car.vehicle_path("/odometerReadings"), request)
        .await;
    car.make_slip(Slip::OtherCarsPrintout).await;
    car.play(Action::ReplacePrintout).await;

    let entry = car.find_reading(HIGH_KM).await;
    let settled = car.change_entry(OWNER, "settle", &entry).await;

    assert_eq!(refusal_of(&settled), "AUTHORITY_REQUIRED");
    let inspected = car.data["inspection"]["vehicle"]["odometer"]["value"].as_u64();
    let stated = car.find_reading(inspected.unwrap() as u32).await;
    assert!(stated["entryId"].is_null(), "{stated}");
    platform.stop().await;
}

/// Starts a company's own installation, in which the repair records of every car that is taken on
/// have these readings, one for each month of 2025 from June on.
async fn start_with_repair_records(readings_km: &[u32]) -> Platform {
    let mut sample = sample_car(TO_KAZAKHSTAN);
    let visits: Vec<Value> = (6..)
        .zip(readings_km)
        .map(|(month, reading_km)| {
            let mut visit = sample["simulated_records"]["file"]["visits"][0].clone();
            visit["intake"] = json!(format!("2025{month:02}10"));
            visit["list"] = json!(format!("JS2025{month:02}100100"));
            visit["mileage"] = json!(reading_km.to_string());
            visit
        })
        .collect();
    sample["simulated_records"]["file"] = json!({ "vin": "LSVAB2*", "visits": visits });

    let platform = Platform::with_car_and_settings(sample, |settings| {
        settings.data.simulate_national_records = Some(true);
        settings.clearance.service.no_authority = true;
    })
    .await;
    let company = json!({ "company": platform.car["exporter"] });
    platform.post(EXPORTER, "/v1/company:save", company).await;
    platform
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn company_cannot_settle_the_repair_records_through_a_copy_of_its_own() {
    let platform = start_with_repair_records(&[150_000]).await;
    let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    car.record_reading(150_000, date(2025, 6, 10), "DECLARED")
        .await;
    car.inspect(car.write_report()).await;
    car.play(Action::ReplacePrintout).await;
    let entry = car.find_reading(150_000).await;
    assert_eq!(
        refusal_of(&car.change_entry(OWNER, "settle", &entry).await),
        ""
    );

    assert!(list_objections(&car.submit().await).contains(&WENT_BACK));

    car.reopen(Reopening::NewCase).await;
    assert_ne!(car.find_reading(150_000).await["settled"], true);
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn settled_reading_of_a_shop_hides_no_other() {
    let platform = start_with_repair_records(&[120_000, 125_000]).await;
    let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    car.submit().await;
    let entry = car.find_reading(125_000).await;
    assert_eq!(
        refusal_of(&car.change_entry(AUTHORITY, "settle", &entry).await),
        ""
    );

    assert!(list_objections(&car.submit().await).contains(&WENT_BACK));
    assert!(car.list_disclosed_readings().await.contains("120000"));
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn company_does_not_settle_again_what_an_authority_reopened() {
    let platform = start_without_authority().await;
    let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    car.make_slip(Slip::ExtraDigitInRegistry).await;
    car.play(Action::ReplacePrintout).await;
    let entry = car.find_reading(HIGH_KM).await;
    car.change_entry(OWNER, "settle", &entry).await;
    car.change_entry(AUTHORITY, "reopen", &entry).await;

    let again = car.change_entry(OWNER, "settle", &entry).await;

    assert_eq!(refusal_of(&again), "AUTHORITY_REQUIRED");
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn reopening_under_a_mistyped_vin_suspends_the_certificate_of_the_right_one() {
    let platform = start_platform(|_| {}).await;
    let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    car.make_slip(Slip::OtherCarsPrintout).await;
    let entry = car.find_reading(HIGH_KM).await;
    car.change_entry(AUTHORITY, "settle", &entry).await;
    let reopen_path = car.case_path("/history:reopen");
    car.play(Action::CorrectVin).await;
    if car.submit().await["state"] != READY {
        car.permit(AUTHORITY).await;
    }
    assert_eq!(car.certify().await["verdict"], "VERDICT_VALID");

    let request = json!({ "entryId": entry["entryId"], "reason": "the printout was this car's" });
    platform.post(AUTHORITY, &reopen_path, request).await;

    platform
        .wait_for(EXPORTER, &car.certificate_path("").await, |certificate| {
            certificate["state"] == "STATE_SUSPENDED"
        })
        .await;
    platform.stop().await;
}

async fn permission_after_a_settlement_ends_with_its_reopening() {
    let platform = start_platform(|_| {}).await;
    let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    car.make_slip(Slip::OtherCarsPrintout).await;
    let entry = car.find_reading(HIGH_KM).await;
    car.change_entry(AUTHORITY, "settle", &entry).await;
    assert_eq!(car.permit(AUTHORITY).await["state"], READY);

    car.change_entry(AUTHORITY, "reopen", &entry).await;

    platform
        .wait_for(EXPORTER, &car.case_path(""), |case| case["state"] != READY)
        .await;
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn mileage_that_is_settled_after_the_exit_is_marked_as_a_mistake_and_no_rollback() {
    let platform = start_platform(|_| {}).await;
    let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    let mut scan = car.scan_paper_report().await;
    scan["statements"]["odometer"] = km(25_300);
    car.enter_paper_report(scan).await;
    car.submit().await;
    car.permit(AUTHORITY).await;
    car.certify().await;
    car.clear_at_customs().await;
    car.record_exit(date(2026, 3, 2)).await;

    car.record_reading(52_300, car.data["inspection"]["date"].clone(), "INSPECTION")
        .await;
    let entry = car.find_reading(25_300).await;
    let settled = car.change_entry(AUTHORITY, "settle", &entry).await;

    assert_eq!(refusal_of(&settled), "");
    let readings = car.list_disclosed_readings().await;
    assert!(
        readings.contains("25300") && !readings.contains("disputed"),
        "{readings}"
    );
    let page = platform.open_buyers_page_of(&car.case_id).await;
    assert!(
        page.contains("This reading was settled as a mistake."),
        "{page}"
    );
    assert!(!page.contains("An earlier reading is higher"), "{page}");
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn exporter_retypes_a_registered_reading_freely_before_a_submission() {
    let platform = start_platform(|_| {}).await;

    for (wrong_km, right_km) in [(423_000, 42_300), (423, 42_300)] {
        let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
        car.set_mileage(42_400, 0);
        let day = car.data["inspection"]["date"].clone();
        for reading_km in [wrong_km, right_km] {
            car.record_reading(reading_km, day.clone(), "REGISTRATION")
                .await;
        }

        assert_eq!(list_objections(&car.submit().await), [""; 0]);
    }
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn authority_takes_a_car_with_a_new_meter_out_of_supervision() {
    let platform = start_platform(|_| {}).await;
    let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    let mut new_car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    for reading_km in [80_000, 3] {
        car.record_reading(reading_km, date(2026, 1, 10), "MAINTENANCE")
            .await;
    }
    for car in [&mut car, &mut new_car] {
        car.set_mileage(310, 0);
        car.submit().await;
    }
    assert_eq!(car.supervised_km().await, 310);
    let entry = car.find_entry(AUTHORITY, "LOW_MILEAGE").await;

    car.change_entry(AUTHORITY, "settle", &entry).await;

    assert_eq!(car.supervised_km().await, Value::Null);
    assert!(car.list_disclosed_readings().await.contains("80000"));
    assert!(new_car.find_entry(AUTHORITY, "LOW_MILEAGE").await.is_null());
    car.reopen(Reopening::NewCase).await;
    car.submit().await;
    assert_eq!(car.supervised_km().await, Value::Null);
    car.change_entry(AUTHORITY, "reopen", &entry).await;
    assert_eq!(car.supervised_km().await, 310);
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn rise_from_a_recent_low_reading_in_the_registry_asks_an_officer() {
    let platform = start_platform(|_| {}).await;

    for (registered_km, days_before, objections) in
        [(12, 3, &[TOO_FAST][..]), (12, 8, &[]), (5_200, 0, &[])]
    {
        let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
        car.set_mileage(9_500, 0);
        let mut day = car.data["inspection"]["date"].clone();
        day["day"] = json!(day["day"].as_u64().unwrap() - days_before);
        car.record_reading(registered_km, day, "REGISTRATION").await;

        assert_eq!(list_objections(&car.submit().await), objections);
        assert_eq!(car.supervised_km().await == 12, !objections.is_empty());
    }
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn car_counts_once_in_national_figures_and_in_each_exporters_share() {
    let platform = start_platform(|_| {}).await;

    for way in [Reopening::OtherTenant, Reopening::OtherVin] {
        let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
        car.set_mileage(15, 0);
        car.submit().await;
        car.reopen(way).await;
        car.submit().await;
    }

    let shares = platform
        .get(AUTHORITY, "/v1/supervision/zeroKmShares")
        .await;
    let figures = platform
        .get(AUTHORITY, "/v1/supervision/zeroKmFigures")
        .await;
    assert_eq!(shares["total"]["zeroKm"], "2", "{shares}");
    assert_eq!(shares["exporters"][0]["zeroKm"], "3", "{shares}");
    let month = &figures["figures"][0];
    assert_eq!(
        (&month["cars"], &month["zeroKm"]),
        (&json!("2"), &json!("2")),
        "{figures}"
    );
    platform.stop().await;
}
