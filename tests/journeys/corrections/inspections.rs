//! What a report says against a car, or fails to say for it, keeps the car from a certificate until a person decides.

use serde_json::{Value, json};

use super::car::{Car, READY, date, list_objections, start_platform, start_without_authority};
use crate::platform::{
    AUTHORITY, EXPORTER, OWN_OFFICER, Person, SCAN, TO_KAZAKHSTAN, list_findings, mark_as_not_met,
    refusal_of, text,
};

const DAMAGE: &str = "CHECK-INSPECTED-DAMAGE";
const SHARED_NUMBER: &str = "HOLD-SHARED-NUMBER-IN-TENANT";

/// The exporter of a company of one person, in its role as an officer.
const OWNER: Person = Person {
    name: EXPORTER.name,
    ..OWN_OFFICER
};

fn list_waivers(verification: &Value) -> Vec<&str> {
    let waivers = verification["headline"]["waivers"]
        .as_array()
        .into_iter()
        .flatten();
    waivers.map(|waiver| text(&waiver["kind"])).collect()
}

fn read_reason<'a>(case: &'a Value, rule: &str) -> &'a str {
    let mut reasons = case["decision"]["reasons"].as_array().unwrap().iter();
    text(&reasons.find(|reason| reason["ruleId"] == rule).unwrap()["textEn"])
}

impl Car<'_> {
    async fn attach_appraisal(&self) {
        let file = String::from_utf8_lossy(SCAN).replace("Sealed", self.vin());
        let sha256 = self.platform.upload_file(file.as_bytes()).await;
        self.attach(&json!({ "kind": "KIND_OTHER", "code": "appraisal", "sha256": sha256 }))
            .await;
    }

    async fn submit_paper_with_number(&mut self, number: &str) -> Value {
        let mut scan = self.scan_paper_report().await;
        scan["number"] = json!(number);
        self.enter_paper_report(scan).await;
        self.submit().await
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn damage_in_a_report_waits_for_an_authoritys_officer_and_outlasts_a_clean_report() {
    let platform = start_platform(|_| {}).await;

    for (item, finding) in [
        ("history.flood", "FLOOD INSPECTION"),
        ("history.fire", "FIRE INSPECTION"),
        ("history.structure", "STRUCTURAL_DAMAGE INSPECTION"),
    ] {
        let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
        let mut report = car.write_report();
        mark_as_not_met(&mut report, item);
        car.inspect(report).await;
        car.inspect(car.write_report()).await;

        let case = car.submit().await;
        let by_own_officer = car.permit(OWN_OFFICER).await;
        car.permit(AUTHORITY).await;
        let verification = car.certify().await;

        assert_eq!(list_objections(&case), [DAMAGE], "{item}");
        assert_eq!(refusal_of(&by_own_officer), "AUTHORITY_REQUIRED");
        assert_eq!(list_findings(&verification), [finding]);
        assert_eq!(list_waivers(&verification), ["DAMAGE"]);
        assert_eq!(verification["headline"]["waivers"][0]["byAuthority"], true);
    }
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn company_of_one_person_accepts_damage_on_a_new_file_and_the_certificate_says_so() {
    let platform = start_without_authority().await;
    let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    car.enter_paper_result("damage", json!(["fire"])).await;

    let case = car.submit().await;
    let without_file = car.permit(OWNER).await;
    car.attach_appraisal().await;
    car.relies_on_paper = true;
    car.submit().await;
    let with_file = car.permit(OWNER).await;
    let verification = car.certify().await;

    assert_eq!(list_objections(&case), [DAMAGE]);
    assert_eq!(refusal_of(&without_file), "NEW_DOCUMENT_REQUIRED");
    assert_eq!(with_file["state"], READY, "{with_file}");
    assert_eq!(list_findings(&verification), ["FIRE EXPORTER"]);
    assert_eq!(list_waivers(&verification), ["DAMAGE", "SECOND_PERSON"]);
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn damage_that_is_found_after_the_certificate_suspends_it_for_an_authority() {
    let platform = start_platform(|_| {}).await;

    platform.report_defect("history.structure").await;
    platform.wait_for_suspension(DAMAGE).await;
    let by_own_officers = platform.permit_as_pair(OWN_OFFICER).await;
    let by_authority = platform.permit_alone(AUTHORITY).await;

    assert_eq!(refusal_of(&by_own_officers), "AUTHORITY_REQUIRED");
    assert_eq!(refusal_of(&by_authority), "", "{by_authority}");
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn officer_cannot_permit_damage_that_came_after_the_decision() {
    let platform = start_without_authority().await;
    let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    car.data["trip"]["declaration"] = date(2027, 9, 1);
    car.data["trip"]["registration_at_destination"] = date(2027, 9, 2);
    let waiting = car.submit().await;
    let mut earlier = car.write_report();
    earlier["date"] = date(2026, 2, 9);
    mark_as_not_met(&mut earlier, "history.flood");
    car.inspect(earlier).await;

    let refusal = car.permit(OWN_OFFICER).await;

    assert_eq!(list_objections(&waiting), ["CHECK-DECLARATION-TOO-LATE"]);
    assert!(
        text(&refusal["message"]).contains("must submit the case again"),
        "{refusal}"
    );
    assert!(list_objections(&car.submit().await).contains(&DAMAGE));
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn old_report_without_a_last_day_asks_an_officer() {
    let platform = start_without_authority().await;
    let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    let mut scan = car.scan_paper_report().await;
    scan["issued"] = date(2025, 6, 2);
    car.enter_paper_report(scan).await;

    let case = car.submit().await;
    let permitted = car.permit(OWN_OFFICER).await;

    let reason = read_reason(&case, "CHECK-REPORT-TOO-OLD");
    assert!(
        reason.contains("273 days") && reason.contains("own limit"),
        "{reason}"
    );
    assert_eq!(permitted["state"], READY, "{permitted}");
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn second_car_with_one_report_number_is_held_and_told_the_first() {
    let platform = start_without_authority().await;
    let mut first = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    let mut second = Car::take_on(&platform, TO_KAZAKHSTAN).await;

    let first_case = first.submit_paper_with_number("YN-2026-77").await;
    let held = second.submit_paper_with_number("ｙｎ-2026-77 ").await;
    let mut session = platform.sign_in(EXPORTER).await;
    session.language = "zh";
    let page = session
        .get(&format!("/console/cars/{}", second.case_id))
        .await;
    let corrected = second.submit_paper_with_number("YN-2026-78").await;

    assert_eq!(first_case["state"], READY);
    assert_eq!(list_objections(&held), [SHARED_NUMBER]);
    assert!(read_reason(&held, SHARED_NUMBER).contains(first.vin()));
    assert!(
        page.text()
            .await
            .unwrap()
            .contains(&format!("已用于车辆{}", first.vin()))
    );
    assert_eq!(list_objections(&corrected), [""; 0]);
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn clerk_and_officer_see_that_the_report_ended_while_the_application_waits() {
    let platform = start_platform(|_| {}).await;
    let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    car.submit().await;
    let batch = car.apply().await;
    let car_path = format!("/v1/cars/{}", car.case_id);

    // The report's last day is 11 May, 70 days after the application.
    platform.advance_days(70);
    let on_last_day = platform.get(AUTHORITY, &batch).await;
    platform.advance_days(1);
    let afterwards = platform.get(AUTHORITY, &batch).await;
    let next_step = platform.get(EXPORTER, &car_path).await["nextStep"].take();
    let page = platform
        .open_page(
            AUTHORITY,
            &format!("/console/batches/{}", text(&afterwards["batchId"])),
        )
        .await;

    assert_eq!(on_last_day["warnings"], Value::Null);
    assert_eq!(afterwards["warnings"][0]["code"], "REPORT_ENDED");
    assert_eq!(next_step["state"], "TASK_STATE_BLOCKED", "{next_step}");
    assert_eq!(next_step["reasons"][0]["ruleId"], "REPORT-ENDED");
    assert!(page.contains("The inspection report has ended"), "{page}");

    let path = format!("{batch}:recordLicence");
    let mut licence = json!({ "licenceNumber": "26-AB-300001", "issuer": "商务厅", "issued": date(2026, 5, 12), "quantity": 1 });
    let refusal = platform.try_post(AUTHORITY, &path, licence.clone()).await;
    assert!(
        refusal.to_string().contains("ended on 2026-05-11"),
        "{refusal}"
    );
    licence["overrideReason"] = json!("the licence is already printed");
    platform.post(AUTHORITY, &path, licence).await;
    let events = platform.get(AUTHORITY, &car.case_path("/events")).await;
    assert!(
        events
            .to_string()
            .contains("the licence is already printed"),
        "{events}"
    );
    platform.stop().await;
}
