//! Who can stop a car whose case is closed, and who can end what its history holds against it.

use serde_json::json;
use tongguan_access::Role;

use super::actions::Action;
use super::car::{Car, READY, list_objections, start_platform, start_without_authority};
use super::defects::Defect;
use super::observers::{Observation, SUSPICION};
use super::reopening::Reopening;
use crate::platform::{
    AUTHORITY, CUSTOMS, EXPORTER, OTHER_COMPANY, OWN_OFFICER, Person, TO_KAZAKHSTAN, list_findings,
    refusal_of, text, today,
};

impl Car<'_> {
    /// Ends the certificate today, and lets the day pass.
    async fn let_certificate_expire(&self) {
        let amendment = json!({ "validUntil": today(), "reason": "the buyer wants it today" });
        self.platform
            .post(
                OWN_OFFICER,
                &self.certificate_path(":amend").await,
                amendment,
            )
            .await;
        self.platform.advance_days(1);
        self.platform
            .wait_for(EXPORTER, &self.case_path(""), |case| {
                case["state"] == "CASE_STATE_EXPIRED"
            })
            .await;
    }

    pub(super) async fn post_form(&self, officer: Person, page: &str, fields: &str) {
        let session = self.platform.sign_in(officer).await;
        let path = format!("/console/cars/{}", self.case_id);
        let car_page = session.get(&path).await.text().await.unwrap();
        assert!(
            car_page.contains(&format!("{path}/{page}")),
            "{page} is not offered"
        );

        let response = session
            .post(
                &format!("{path}/{page}"),
                &format!("reason={SUSPICION}&{fields}"),
            )
            .await;
        assert_eq!(response.status(), 303, "{}", response.text().await.unwrap());
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn difference_outlasts_an_amendment_and_an_expiry() {
    let platform = start_platform(|_| {}).await;
    let mut car = Observation::OtherEngineAtCheck.make(&platform).await;

    car.let_certificate_expire().await;
    car.reopen(Reopening::Renewal).await;

    assert!(list_objections(&car.submit().await).contains(&"HOLD-ALARM-IN-REGISTER"));
    assert_eq!(
        refusal_of(&car.settle(OWN_OFFICER, "DIFFERENCE").await),
        "AUTHORITY_REQUIRED"
    );
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn difference_ends_when_customs_sees_the_right_car() {
    let platform = start_platform(|_| {}).await;

    for observation in [
        Observation::OtherEngineAtCheck,
        Observation::OtherEngineAtReservation,
    ] {
        let mut car = observation.make(&platform).await;
        let seen = json!({ "seen": { "engineTail": car.data["vehicle"]["engine_number"] } });

        platform
            .post(CUSTOMS, &car.certificate_path(":check").await, seen)
            .await;
        car.reopen(Reopening::Renewal).await;

        assert_eq!(list_objections(&car.submit().await), [""; 0]);
    }
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn authority_stops_the_car_of_an_expired_certificate_and_lifts_the_stop_at_once() {
    let platform = start_platform(|_| {}).await;
    let mut car = Observation::Returned.make(&platform).await;
    car.let_certificate_expire().await;
    let pair = [
        AUTHORITY,
        Person {
            name: "colleague",
            ..AUTHORITY
        },
    ];

    car.post_form(AUTHORITY, "revoke", "").await;
    assert_ne!(refusal_of(&car.permit_as_pair(OWN_OFFICER).await), "");
    for officer in pair {
        car.post_form(officer, "lift-stop", "").await;
    }
    for officer in pair {
        car.post_form(officer, "refuse", "").await;
    }
    car.reopen(Reopening::Renewal).await;

    assert_eq!(
        list_objections(&car.submit().await),
        ["HOLD-REFUSED-BY-AUTHORITY"]
    );
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn authority_dismisses_a_mistyped_finding_but_no_later_one() {
    let platform = start_platform(|_| {}).await;
    let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    let right = car.scan_paper_report().await;
    let mut wrong = right.clone();
    wrong["statements"]["inspectionResult"]["damage"] = json!(["flood"]);
    for scan in [wrong, right] {
        car.enter_paper_report(scan).await;
        car.submit().await;
    }
    car.permit(AUTHORITY).await;
    assert_eq!(list_findings(&car.certify().await), ["FLOOD TAKEN_BACK"]);
    assert_eq!(
        refusal_of(&car.settle(OWN_OFFICER, "FINDING").await),
        "AUTHORITY_REQUIRED"
    );

    let entry = car.find_entry(AUTHORITY, "FINDING").await;
    car.post_form(
        AUTHORITY,
        &format!("history/{}/settle", text(&entry["entryId"])),
        "",
    )
    .await;

    assert_eq!(list_findings(&car.verify().await), [""; 0]);
    assert!(
        !platform
            .open_buyers_page_of(&car.case_id)
            .await
            .contains("Flood damage")
    );
    car.reopen(Reopening::NewCase).await;
    assert_eq!(list_objections(&car.submit().await), [""; 0]);
    car.enter_paper_result("damage", json!(["flood"])).await;
    assert!(list_objections(&car.submit().await).contains(&"CHECK-FINDING-ON-PAPER"));
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn authority_ends_the_alarm_of_a_strangers_claim() {
    let platform = start_platform(|_| {}).await;
    let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    let mut claimed = car.data["vehicle"].clone();
    claimed["engine_number"] = json!("ZZ0000000009");
    platform
        .try_post(
            EXPORTER.of(OTHER_COMPANY),
            "/v1/vehicles",
            json!({ "vehicle": claimed }),
        )
        .await;
    assert_eq!(
        list_objections(&car.submit().await),
        ["REGISTRY-CLAIMED-BY-OTHER-PARTY"]
    );

    car.settle(AUTHORITY, "HOLD").await;
    car.play(Action::MoveToOtherContract).await;

    assert_eq!(list_objections(&car.submit().await), [""; 0]);
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn company_of_one_ends_its_own_stop_and_its_holds_on_a_new_file() {
    let platform = start_without_authority().await;
    let owner = Person {
        role: Role::LicenceOfficer,
        ..EXPORTER
    };

    for (way, kind) in [(Reopening::Renewal, "STOP"), (Reopening::OtherVin, "HOLD")] {
        let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
        car.submit().await;
        car.certify().await;
        platform
            .post(
                owner,
                &car.certificate_path(":invalidate").await,
                json!({ "reason": SUSPICION }),
            )
            .await;
        platform
            .wait_for(owner, &car.vehicle_path(""), |vehicle| {
                vehicle["bars"].is_array()
            })
            .await;
        car.reopen(way).await;
        assert_ne!(car.submit().await["state"], READY);
        assert_eq!(
            refusal_of(&car.settle(owner, kind).await),
            "NEW_DOCUMENT_REQUIRED"
        );

        car.play(Action::ReplacePrintout).await;
        let history = platform.get(owner, &car.case_path("/history")).await;
        for entry in history["entries"]
            .as_array()
            .unwrap()
            .iter()
            .filter(|entry| entry["callerCanSettle"] == true)
        {
            car.post_form(
                owner,
                &format!("history/{}/settle", text(&entry["entryId"])),
                "",
            )
            .await;
        }
        if car.submit().await["state"] != READY {
            assert_eq!(refusal_of(&car.permit(owner).await), "");
        }

        assert!(
            car.certify().await["headline"]
                .to_string()
                .contains("SECOND_PERSON")
        );
    }
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn bar_for_false_data_refuses_the_car_until_it_is_lifted() {
    let platform = start_platform(|_| {}).await;
    let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;

    car.post_form(AUTHORITY, "bar", "kind=KIND_FALSE_DATA&reference=A-1")
        .await;
    let barred = car.submit().await;
    let lifting = json!({ "kind": "KIND_FALSE_DATA", "reason": "the papers are genuine" });
    platform
        .post(AUTHORITY, &car.vehicle_path("/bars:lift"), lifting)
        .await;

    assert_eq!(list_objections(&barred), ["HOLD-FALSE-DATA-BY-AUTHORITY"]);
    assert_eq!(car.submit().await["state"], READY);
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn readiness_names_a_finding_that_was_taken_back() {
    let platform = start_platform(|_| {}).await;
    let mut car = Defect::Flood.show(&platform).await;
    car.play(Action::WithdrawReport).await;
    car.play(Action::InspectAgain).await;
    let listing = json!({ "key": "1", "vin": car.vin() });

    let single = car
        .post(
            "/v1/readiness:check",
            json!({ "listing": listing, "markets": ["SA"], "wait": "20s", "language": "en" }),
        )
        .await;
    let job = car
        .post(
            "/v1/readinessJobs",
            json!({ "listings": [listing], "markets": ["SA"] }),
        )
        .await;
    let (_, id) = text(&job["name"]).rsplit_once('/').unwrap();
    let path = format!("/v1/readinessJobs/{id}");
    platform
        .wait_for(EXPORTER, &path, |job| job["operation"]["done"] == true)
        .await;
    let rows = platform
        .get(EXPORTER, &format!("{path}/results?language=en"))
        .await;

    for answer in [&single["answer"]["markets"][0]["line"], &rows] {
        assert!(
            answer
                .to_string()
                .contains("Flood damage: stated earlier, and taken back since"),
            "{answer}"
        );
    }
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn own_officer_neither_forestalls_nor_passes_what_customs_sees() {
    let platform = start_platform(|_| {}).await;
    let own_customs = Person {
        role: Role::CustomsOfficer,
        ..OWN_OFFICER
    };
    let seen = json!({ "engineTail": "ZZZZ" });
    let reservation = json!({ "seen": seen, "movement": "940220260000000001", "overrideReason": "the plate is hard to read" });

    let refused = Observation::OtherEngineAtReservation.make(&platform).await;
    let passed = platform
        .try_post(
            own_customs,
            &refused.certificate_path(":reserve").await,
            reservation.clone(),
        )
        .await;
    assert_eq!(refusal_of(&passed), "RECORDED_BY_AUTHORITY");

    let mut car = Observation::Returned.make(&platform).await;
    let reserved = platform
        .post(
            own_customs,
            &car.certificate_path(":reserve").await,
            reservation,
        )
        .await;
    platform
        .post(
            own_customs,
            &car.certificate_path(":release").await,
            json!({ "reservationId": reserved["reservationId"] }),
        )
        .await;
    platform
        .post(
            CUSTOMS,
            &car.certificate_path(":check").await,
            json!({ "seen": seen }),
        )
        .await;
    car.reopen(Reopening::Renewal).await;

    assert_eq!(
        list_objections(&car.submit().await),
        ["HOLD-ALARM-IN-REGISTER"]
    );
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn alarm_about_another_car_is_settled_for_one_case() {
    let platform = start_platform(|_| {}).await;
    let mut car = Observation::Revoked.make(&platform).await;
    platform
        .wait_for(EXPORTER, &car.vehicle_path(""), |vehicle| {
            vehicle["bars"].is_array()
        })
        .await;
    car.reopen(Reopening::OtherVin).await;
    car.submit().await;

    let history = platform.get(AUTHORITY, &car.case_path("/history")).await;
    for hold in history["entries"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|entry| entry["kind"] == "HOLD")
    {
        assert_eq!(hold["byAuthority"], true);
        car.post_form(
            AUTHORITY,
            &format!("history/{}/settle", text(&hold["entryId"])),
            "",
        )
        .await;
    }
    car.reopen(Reopening::NewCase).await;

    let case = car.submit().await;
    let mut holds = list_objections(&case);
    holds.retain(|rule| rule.starts_with("HOLD"));
    assert_eq!(holds, ["HOLD-BARRED-IDENTIFIER-IN-REGISTER"]);
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn authority_dismisses_the_finding_of_a_withdrawn_report_in_the_console() {
    let platform = start_platform(|_| {}).await;
    let mut car = Defect::Flood.show(&platform).await;
    let reports = platform
        .get(AUTHORITY, &format!("/v1/inspections?vin={}", car.vin()))
        .await;
    car.play(Action::WithdrawReport).await;
    assert!(car.find_entry(AUTHORITY, "FINDING").await.is_object());

    car.post_form(
        AUTHORITY,
        "dismiss",
        &format!("id={}", text(&reports["inspections"][0]["id"])),
    )
    .await;

    assert!(car.find_entry(AUTHORITY, "FINDING").await.is_null());
    platform.stop().await;
}
