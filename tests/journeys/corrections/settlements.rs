//! A settlement covers only what it named, and can be taken back.

use serde_json::{Value, json};

use super::actions::Action;
use super::car::{Car, READY, list_current_documents, list_objections, start_platform};
use super::defects::Defect;
use super::observers::Observation;
use super::reopening::Reopening;
use crate::platform::{
    AUTHORITY, EXPORTER, OWN_OFFICER, Person, TO_KAZAKHSTAN, list_findings, refusal_of, text,
};

impl Car<'_> {
    /// Settles or reopens an entry. Returns the case or the refusal.
    pub(super) async fn change_entry(&self, officer: Person, verb: &str, entry: &Value) -> Value {
        let request = json!({ "entryId": entry["entryId"], "reason": "we have looked at the car" });
        let path = self.case_path(&format!("/history:{verb}"));
        self.platform.try_post(officer, &path, request).await
    }

    async fn list_disclosed_findings(&self) -> Vec<String> {
        let path = self.case_path("?withFindings=true");
        list_findings(&self.platform.get(AUTHORITY, &path).await)
    }

    async fn declare_flood_and_remove_it(&mut self) {
        for damage in [json!(["flood"]), json!([])] {
            self.reopen_if_ready().await;
            self.facts["vehicle.damage"] = damage;
            self.submit().await;
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn reopened_difference_takes_the_permission_back_and_asks_only_once() {
    let platform = start_platform(|_| {}).await;
    let mut car = Observation::OtherEngineAtCheck.make(&platform).await;
    car.reopen(Reopening::Renewal).await;
    car.submit().await;
    let entry = car.find_entry(AUTHORITY, "DIFFERENCE").await;
    let too_early = car.change_entry(AUTHORITY, "reopen", &entry).await;
    car.change_entry(AUTHORITY, "settle", &entry).await;
    assert_eq!(car.permit(OWN_OFFICER).await["state"], READY);

    car.change_entry(AUTHORITY, "reopen", &entry).await;

    assert_eq!(refusal_of(&too_early), "ILLEGAL_TRANSITION");
    platform
        .wait_for(EXPORTER, &car.case_path(""), |case| case["state"] != READY)
        .await;
    assert_eq!(
        list_objections(&car.submit().await),
        ["HOLD-ALARM-IN-REGISTER"]
    );
    assert_eq!(
        refusal_of(&car.permit(OWN_OFFICER).await),
        "AUTHORITY_REQUIRED"
    );
    car.permit(AUTHORITY).await;
    assert_eq!(car.certify().await["verdict"], "VERDICT_VALID");
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn settled_flood_hides_no_later_one_and_can_be_reopened() {
    let platform = start_platform(|_| {}).await;
    let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    car.declare_flood_and_remove_it().await;
    let first = car.find_entry(AUTHORITY, "FINDING").await;
    car.change_entry(AUTHORITY, "settle", &first).await;
    assert_eq!(car.list_disclosed_findings().await, [""; 0]);
    car.change_entry(AUTHORITY, "reopen", &first).await;
    assert_eq!(car.list_disclosed_findings().await, ["FLOOD TAKEN_BACK"]);
    car.change_entry(AUTHORITY, "settle", &first).await;

    car.declare_flood_and_remove_it().await;

    assert_eq!(car.list_disclosed_findings().await, ["FLOOD TAKEN_BACK"]);
    let second = car.find_entry(AUTHORITY, "FINDING").await;
    assert_ne!(second["entryId"], first["entryId"]);
    car.change_entry(AUTHORITY, "settle", &second).await;
    assert_eq!(car.list_disclosed_findings().await, [""; 0]);
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn dismissed_flood_hides_no_later_one() {
    let platform = start_platform(|_| {}).await;
    let mut car = Defect::AdmittedFlood.show(&platform).await;
    let id = text(&car.reports[0]["id"]).to_owned();
    car.play(Action::SupersedeReport).await;
    car.post_form(AUTHORITY, "dismiss", &format!("id={id}"))
        .await;
    assert_eq!(car.list_disclosed_findings().await, [""; 0]);

    car.declare_flood_and_remove_it().await;

    assert_eq!(car.list_disclosed_findings().await, ["FLOOD TAKEN_BACK"]);
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn authority_lets_dismissed_findings_count_again() {
    let platform = start_platform(|_| {}).await;
    let car = Defect::Flood.show(&platform).await;
    let id = text(&car.reports[0]["id"]);
    let stated = car.list_disclosed_findings().await;
    car.post_form(AUTHORITY, "dismiss", &format!("id={id}"))
        .await;
    assert_ne!(car.list_disclosed_findings().await, stated);

    car.post_form(AUTHORITY, "dismiss", &format!("id=undo:{id}"))
        .await;

    assert_eq!(car.list_disclosed_findings().await, stated);
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn car_keeps_its_files_and_its_typed_report_under_a_corrected_vin() {
    let platform = start_platform(|_| {}).await;

    for is_on_paper in [true, false] {
        let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
        if is_on_paper {
            car.enter_paper_report(car.scan_paper_report().await).await;
        }
        let before = car.submit().await;
        let scan = car.find_document("KIND_INSPECTION_REPORT")["sha256"].clone();

        car.play(Action::CorrectVin).await;

        let case = car.case().await;
        let has_typed_report = list_current_documents(&case)
            .any(|document| document["statements"]["inspectionResult"].is_object());
        assert_eq!(has_typed_report, is_on_paper);
        car.find_document("KIND_INSPECTION_REPORT")["sha256"] = scan;
        car.relies_on_paper = is_on_paper;
        assert_eq!(
            list_objections(&car.submit().await),
            list_objections(&before)
        );
    }
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn mistyped_fact_lets_no_officer_permit_a_stolen_car() {
    let platform = start_platform(|_| {}).await;
    let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    car.facts["vehicle.emission_standard.euro"] = json!(5);
    car.facts["vehicle.stolen"] = json!(true);
    assert!(list_objections(&car.submit().await).contains(&"INVALID_FIELDS"));

    let refusal = car.permit(AUTHORITY).await;

    assert!(refusal.to_string().contains("CN-BAN-4"), "{refusal}");
    assert_ne!(car.case().await["state"], READY);
    platform.stop().await;
}
