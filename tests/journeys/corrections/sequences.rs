//! Single sequences: what holds the car, what officers and buyers are shown, and who can let it go.

use serde_json::{Value, json};
use tongguan_access::Role;

use super::actions::Action;
use super::car::{
    Car, READY, date, km, list_objections, start_platform, start_without_authority, unique_hash,
};
use super::defects::{Defect, YOUNG_CAR};
use crate::platform::{
    AUTHORITY, EXPORTER, OWN_OFFICER, Person, SCAN, TO_KAZAKHSTAN, list_findings, permission,
    refusal_of, text,
};

on_both_databases! { crate::databases::on_platform;
    earlier_vin_and_its_reports_are_found,
}

const WENT_BACK: &str = "CHECK-ODOMETER-WENT-BACK";
const UNCONFIRMED: &str = "CORRECTION-UNCONFIRMED";
const TITLE: &str = "KIND_REGISTRATION_CERTIFICATE";

impl Car<'_> {
    pub(super) async fn permit(&self, officer: Person) -> Value {
        self.platform
            .try_post(officer, &self.case_path(":decide"), permission())
            .await
    }

    async fn open_odometer_page(&self) -> String {
        self.platform
            .open_page(AUTHORITY, &format!("/console/odometer?vin={}", self.vin()))
            .await
    }
}

fn shows_number(page: &str, digits: &str) -> bool {
    page.replace([',', ' ', '\u{a0}', '\u{202f}'], "")
        .contains(digits)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn drop_between_two_reports_asks_an_officer_and_stays_on_the_buyers_page() {
    let platform = start_platform(|_| {}).await;
    let mut car = Defect::ClockedBetweenReports.show(&platform).await;

    let case = car.submit().await;
    car.permit(AUTHORITY).await;
    car.certify().await;
    let page = platform.open_buyers_page_of(&car.case_id).await;

    assert_eq!(list_objections(&case), [WENT_BACK]);
    assert!(
        shows_number(&page, "148312") && shows_number(&page, "52340"),
        "{page}"
    );
    assert!(shows_number(&car.open_odometer_page().await, "148312"));
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn submitted_printout_stays_in_the_history_whatever_becomes_of_it() {
    let platform = start_platform(|_| {}).await;

    for action in [
        Action::RemoveDocuments,
        Action::ReplacePrintout,
        Action::OpenNewCase,
    ] {
        let mut car = Defect::ClockedSincePrintout.show(&platform).await;

        car.play(action).await;
        let case = car.submit().await;
        let page = car.open_odometer_page().await;

        assert_eq!(list_objections(&case), [WENT_BACK], "{action:?}");
        assert!(
            shows_number(&page, "150321") && page.contains("This reading was taken back"),
            "{page}"
        );
        assert!(!page.contains("answer yes"), "{page}");
    }
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn answer_to_one_drop_does_not_cover_a_graver_one() {
    let platform = start_platform(|_| {}).await;
    let mut car = Defect::ClockedBetweenReports.show(&platform).await;
    car.submit().await;
    assert_eq!(car.permit(AUTHORITY).await["state"], READY);

    let mut report = car.write_report();
    report["date"] = date(2026, 1, 25);
    report["vehicle"]["odometer"] = km(348_312);
    car.inspect(report).await;

    let case = platform
        .wait_for(EXPORTER, &car.case_path(""), |case| case["state"] != READY)
        .await;
    assert!(
        text(&case["suspendedBecause"]).contains(WENT_BACK),
        "{case}"
    );
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn exporter_sees_the_findings_of_an_earlier_vin_before_any_submission() {
    let platform = start_platform(|_| {}).await;
    let mut car = Defect::AdmittedFlood.show(&platform).await;

    car.play(Action::CorrectVin).await;
    let shown = platform
        .get(EXPORTER, &format!("/v1/cars/{}", car.case_id))
        .await;

    assert_eq!(list_findings(&shown), ["FLOOD TAKEN_BACK"]);
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn buyer_sees_what_stands_under_an_earlier_vin_before_any_submission() {
    let platform = start_platform(|_| {}).await;

    for (defect, shown) in [
        (Defect::ClockedBetweenReports, "This reading was taken back"),
        (Defect::AdmittedFlood, "taken back since"),
    ] {
        let mut car = defect.show(&platform).await;

        car.play(Action::CorrectVin).await;
        let page = platform.open_buyers_page_of(&car.case_id).await;

        assert!(page.contains(shown), "{page}");
    }
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn exporters_reading_in_the_registry_refutes_no_printout() {
    let platform = start_platform(|_| {}).await;
    let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    car.attach_printout(150_321).await;

    car.play(Action::RecordLowReading).await;

    assert_eq!(list_objections(&car.submit().await), [WENT_BACK]);
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn printout_that_was_never_submitted_is_removed_freely() {
    let platform = start_platform(|_| {}).await;
    let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    car.attach_printout(432_100).await;

    car.play(Action::RemoveDocuments).await;

    assert_eq!(car.submit().await["state"], READY);
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn new_car_gets_no_older_under_another_vin() {
    let platform = start_platform(|_| {}).await;
    let mut car = Car::take_on(&platform, YOUNG_CAR).await;
    car.find_document(TITLE)["sha256"] = json!(platform.upload_file(SCAN).await);
    car.submit().await;
    car.data["vehicle"]["first_registered"] = date(2025, 8, 20);
    // With other numbers, only the correction itself links the two records.
    car.replace_text("/vehicle/engine_number", "ZZ0000000001");
    car.replace_text("/vehicle/certificate_number", "ZZ0000000002");

    car.play(Action::CorrectVin).await;
    let corrected = car.submit().await;
    car.play(Action::OpenNewCase).await;
    let reopened = car.submit().await;

    for case in [corrected, reopened] {
        let documented = case["decision"]["sources"]["documented"].to_string();
        assert!(
            list_objections(&case).contains(&UNCONFIRMED),
            "{:?}",
            list_objections(&case)
        );
        assert!(
            documented.contains("vehicle.seats") && !documented.contains("first_registered"),
            "{documented}"
        );
    }
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn date_on_a_replaced_title_still_counts() {
    let platform = start_platform(|_| {}).await;
    let mut car = Car::take_on(&platform, YOUNG_CAR).await;
    car.data["vehicle"]["first_registered"] = date(2025, 8, 20);
    car.play(Action::RetypeRegistration).await;
    car.find_document(TITLE)["statements"]["first_registered"] = date(2025, 9, 3);
    car.submit().await;

    car.play(Action::RemoveDocuments).await;
    car.scan_again(TITLE);
    car.find_document(TITLE)["statements"]["first_registered"] = date(2025, 8, 20);

    assert_eq!(list_objections(&car.submit().await), [UNCONFIRMED]);
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn authoritys_refusal_under_an_earlier_vin_is_for_an_authority() {
    let platform = start_platform(|_| {}).await;
    let mut car = Defect::NewWithoutLetter.show(&platform).await;
    let refusal = json!({ "outcome": "OUTCOME_REFUSED", "reason": "this is a new car" });
    platform
        .post(AUTHORITY, &car.case_path(":decide"), refusal)
        .await;

    car.play(Action::CorrectVin).await;
    car.play(Action::ReplacePrintout).await;
    let case = car.submit().await;

    assert!(
        list_objections(&case).contains(&"HOLD-REFUSED-IN-REGISTER"),
        "{:?}",
        list_objections(&case)
    );
    assert_eq!(
        refusal_of(&car.permit(OWN_OFFICER).await),
        "AUTHORITY_REQUIRED"
    );
    assert_eq!(car.permit(AUTHORITY).await["state"], READY);
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn mistyped_vin_of_a_strangers_car_costs_nothing_and_shows_nothing() {
    let platform = start_platform(|_| {}).await;
    let mut car = Defect::ClockedBetweenReports.show(&platform).await;
    let mut transfer = json!({ "transfer": car.data["transfer"], "undoBecause": "it went to another exporter", "document": "A-1" });
    let path = car.vehicle_path(":recordTransferPendingExport");
    platform.post(OWN_OFFICER, &path, transfer.clone()).await;
    transfer["undoBecause"] = json!("");
    transfer["transfer"]["exporter"] = json!("91440300MA5DA1XX2P");
    platform.post(OWN_OFFICER, &path, transfer).await;
    car.submit().await;
    let mistyped = platform
        .get(EXPORTER, &car.case_path("?withFindings=true"))
        .await;

    car.invent_vin();
    car.replace_text("/vehicle/engine_number", "ZZ0000000001");
    car.replace_text("/vehicle/certificate_number", "ZZ0000000002");
    car.scan_again("KIND_INSPECTION_REPORT");
    car.register().await;
    let corrected = car
        .post(
            &format!("/v1/cars/{}:correctVin", car.case_id),
            json!({ "vin": car.vin() }),
        )
        .await;
    text(&corrected["caseId"]).clone_into(&mut car.case_id);
    let case = car.submit().await;

    assert_eq!(mistyped["odometerHistory"], Value::Null);
    assert_eq!(case["state"], READY, "{:?}", list_objections(&case));
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn blank_or_borrowed_letter_waits_for_a_better_file_or_an_officer() {
    let platform = start_platform(|_| {}).await;

    for (action, reason) in [
        (Action::AttachBlankLetter, "CHECK-BLANK-FILE"),
        (Action::AttachContractAsLetter, "CHECK-ONE-FILE-FOR-MANY"),
    ] {
        let mut car = Defect::NewWithoutLetter.show(&platform).await;

        car.play(action).await;
        let held = car.submit().await;
        let permitted = car.permit(OWN_OFFICER).await;
        car.attach_letter(&unique_hash()).await;
        let with_hash_alone = car.submit().await;

        assert_eq!(list_objections(&held), [reason]);
        assert_eq!(permitted["state"], READY);
        assert_eq!(with_hash_alone["state"], READY);
    }
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn blank_letter_does_not_make_a_retyped_date_harmless() {
    let platform = start_platform(|_| {}).await;
    let mut car = Defect::NewWithoutLetter.show(&platform).await;

    car.play(Action::RetypeRegistration).await;
    car.play(Action::AttachBlankLetter).await;

    assert_eq!(list_objections(&car.submit().await), ["CHECK-BLANK-FILE"]);
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn retracted_flood_asks_an_officer_and_stays_disclosed() {
    let platform = start_platform(|_| {}).await;

    for action in [Action::WithdrawReport, Action::SupersedeReport] {
        let mut car = Defect::Flood.show(&platform).await;

        car.play(action).await;
        let case = car.submit().await;
        car.permit(OWN_OFFICER).await;

        assert_eq!(list_objections(&case), ["CHECK-FINDING-TAKEN-BACK"]);
        assert_eq!(list_findings(&car.certify().await), ["FLOOD TAKEN_BACK"]);
    }
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn company_of_one_confirms_its_correction_on_a_new_file_and_the_certificate_says_so() {
    let platform = start_without_authority().await;
    let owner = Person {
        role: Role::LicenceOfficer,
        ..EXPORTER
    };
    let mut car = Defect::DeclaredFlood.show(&platform).await;
    car.play(Action::RetypeFacts).await;
    car.submit().await;

    let without_file = car.permit(owner).await;
    car.play(Action::ReplacePrintout).await;
    car.permit(owner).await;
    let verification = car.certify().await;

    assert_eq!(refusal_of(&without_file), "NEW_DOCUMENT_REQUIRED");
    assert!(
        verification["headline"]
            .to_string()
            .contains("SECOND_PERSON"),
        "{verification}"
    );
    assert_eq!(list_findings(&verification), ["FLOOD TAKEN_BACK"]);
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn authority_opens_a_waiting_car_that_its_office_has_not_touched() {
    let platform = start_platform(|_| {}).await;
    let car = Defect::ClockedSincePrintout.show(&platform).await;

    let page = platform
        .open_page(AUTHORITY, &format!("/console/cars/{}", car.case_id))
        .await;
    let first = platform
        .get(AUTHORITY, &car.case_path("/events?pageSize=2"))
        .await;
    let next = car.case_path(&format!(
        "/events?pageToken={}",
        text(&first["nextPageToken"])
    ));

    assert!(
        page.contains(r#"id="events""#) && page.contains("no file stored"),
        "{page}"
    );
    assert_eq!(first["events"][0]["kind"], "OPENED");
    assert_eq!(
        platform.get(AUTHORITY, &next).await["events"][0]["version"],
        "3"
    );
    platform.stop().await;
}

async fn earlier_vin_and_its_reports_are_found() {
    let platform = start_platform(|_| {}).await;
    let mut car = Defect::Flood.show(&platform).await;

    car.play(Action::WithdrawReport).await;
    car.play(Action::RegisterAfresh).await;
    let case = car.submit().await;
    let by_rival = car.permit(OWN_OFFICER.of("91440300MA5DA1XX2P")).await;
    let events = platform.get(AUTHORITY, &car.case_path("/events")).await;

    assert_eq!(
        list_objections(&case),
        ["CHECK-FINDING-TAKEN-BACK", UNCONFIRMED]
    );
    assert_eq!(refusal_of(&by_rival), "NOT_EXPORTER_OF_RECORD");
    assert_eq!(events["events"][0]["kind"], "OPENED");
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn application_shows_where_its_documents_differ() {
    let platform = start_platform(|_| {}).await;
    let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    car.find_document(TITLE)["statements"]["engine_number"] = json!("ZZ0000000007");
    car.submit().await;
    car.permit_as_pair(AUTHORITY).await;

    let application = car
        .apply()
        .await
        .replace("/v1/licenceBatches", "/console/batches");

    assert!(
        platform
            .open_page(AUTHORITY, &application)
            .await
            .contains("ZZ0000000007")
    );
    platform.stop().await;
}
