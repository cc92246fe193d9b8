//! Customs corrects an exit that it recorded, or takes it back.

use serde_json::{Value, json};
use tongguan_access::Role;

use super::car::{Car, READY, date, start_platform};
use super::reopening::Reopening;
use crate::platform::{
    AUTHORITY, CUSTOMS, EXPORTER, OWN_OFFICER, Person, Platform, TO_KAZAKHSTAN, refusal_of, text,
};

const REASON: &str = "the clerk took the wrong line";
const DECLARATION: &str = "940220260000000001";
const OWN_CUSTOMS: Person = Person {
    role: Role::CustomsOfficer,
    ..OWN_OFFICER
};

/// A car that was certified on 2 March, and whose exit on that day is recorded on 7 March.
pub(super) async fn export_car(platform: &Platform) -> Car<'_> {
    let mut car = Car::take_on(platform, TO_KAZAKHSTAN).await;
    car.submit().await;
    car.certify().await;
    car.clear_at_customs().await;

    platform.advance_days(5);
    car.record_exit(date(2026, 3, 2)).await;
    car
}

impl Car<'_> {
    pub(super) async fn clear_at_customs(&self) {
        let reserve = self.certificate_path(":reserve").await;
        let reserved = self
            .platform
            .post(CUSTOMS, &reserve, json!({ "movement": DECLARATION }))
            .await;
        let consume = self.certificate_path(":consume").await;
        let reservation = json!({ "reservationId": reserved["reservationId"] });
        self.platform.post(CUSTOMS, &consume, reservation).await;
    }

    pub(super) async fn record_exit(&self, day: Value) {
        let exit = json!({ "date": day, "port": "霍尔果斯", "declarationNumber": DECLARATION });
        self.platform
            .post(CUSTOMS, &self.case_path(":recordExit"), exit)
            .await;
    }

    async fn correct_exit(&self, officer: Person, day: u32) -> Value {
        let request = json!({ "date": date(2026, 3, day), "reason": REASON });
        let path = self.case_path(":correctExit");
        self.platform.try_post(officer, &path, request).await
    }

    async fn take_back_exit(&self, officer: Person) -> Value {
        let path = self.case_path(":takeBackExit");
        let request = json!({ "reason": REASON });
        self.platform.try_post(officer, &path, request).await
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn recording_authority_corrects_the_day_of_an_exit() {
    let platform = start_platform(|_| {}).await;
    let car = export_car(&platform).await;
    for (officer, day, refusal) in [
        (OWN_CUSTOMS, 4, "RECORDED_BY_AUTHORITY"),
        (CUSTOMS, 1, "INVALID_FIELDS"),
        (CUSTOMS, 2, "INVALID_FIELDS"),
        (CUSTOMS, 8, "INVALID_FIELDS"),
    ] {
        assert_eq!(refusal_of(&car.correct_exit(officer, day).await), refusal);
    }

    car.post_form(CUSTOMS, "correct-exit", "date=2026-03-05&port=")
        .await;

    let case = car.case().await;
    assert_eq!(case["exited"], date(2026, 3, 5));
    assert_eq!(case["deregisterBy"], date(2026, 5, 5));
    let record = car.find_entry(AUTHORITY, "EXIT_CORRECTED").await;
    assert!(text(&record["text"]).starts_with("2026-03-02 霍尔果斯 → 2026-03-05 霍尔果斯"));

    let deregistration =
        json!({ "caseIds": [case["caseId"]], "date": date(2026, 3, 6), "document": "注销 000001" });
    car.post("/v1/cars:batchReportDeregistrations", deregistration)
        .await;
    assert_eq!(
        refusal_of(&car.correct_exit(CUSTOMS, 7).await),
        "INVALID_FIELDS"
    );
    assert_eq!(
        refusal_of(&car.take_back_exit(CUSTOMS).await),
        "INVALID_FIELDS"
    );
    assert_eq!(
        car.correct_exit(CUSTOMS, 4).await["exited"],
        date(2026, 3, 4)
    );
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn car_that_was_shut_out_of_its_ship_gets_a_new_case() {
    let platform = start_platform(|_| {}).await;
    let mut car = export_car(&platform).await;
    let certificate = car.certificate_path("").await;
    let used = platform.get(EXPORTER, &certificate).await;
    assert_eq!(
        refusal_of(&car.take_back_exit(OWN_CUSTOMS).await),
        "RECORDED_BY_AUTHORITY"
    );

    car.post_form(CUSTOMS, "take-back-exit", "").await;

    let unused = platform.get(EXPORTER, &certificate).await;
    assert_eq!(unused["state"], "STATE_LIVE");
    assert_eq!(unused["qrText"], used["qrText"]);
    assert!(car.case().await["deregisterBy"].is_null());
    assert!(car.find_entry(AUTHORITY, "EXIT_TAKEN_BACK").await["text"].is_string());
    assert_eq!(
        refusal_of(&car.take_back_exit(CUSTOMS).await),
        "ILLEGAL_TRANSITION"
    );
    car.reopen(Reopening::Renewal).await;
    assert_eq!(car.submit().await["state"], READY);
    platform.stop().await;
}
