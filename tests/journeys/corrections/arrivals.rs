//! Customs abroad takes back the arrival of a car that never left China.

use serde_json::{Value, json};
use tongguan_access::Role;

use super::car::{Car, date, start_platform};
use super::exits::export_car;
use crate::platform::{
    AUTHORITY, CUSTOMS, EXPORTER, OWN_OFFICER, Person, person, refusal_of, text,
};

const REASON: &str = "the car was shut out of its ship";
const ALMATY: Person = person("customs-abroad", "aigerim", Role::CustomsOfficer).of("KZ-ALMATY");

impl Car<'_> {
    /// Presents the certificate on the importing side. Returns the response or the refusal.
    async fn present(&self, verb: &str, mut request: Value) -> Value {
        let certificate = self
            .platform
            .get(EXPORTER, &self.certificate_path("").await)
            .await;
        request["qrText"] = certificate["qrText"].clone();
        self.platform
            .try_post(ALMATY, &format!("/v1/certificates:{verb}"), request)
            .await
    }

    async fn take_back(&self, officer: Person, path: &str) -> String {
        let response = self
            .platform
            .try_post(officer, path, json!({ "reason": REASON }))
            .await;
        refusal_of(&response).to_owned()
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn both_borders_take_their_records_back_and_no_second_car_enters_meanwhile() {
    let platform = start_platform(|_| {}).await;
    let car = export_car(&platform).await;
    let arrival = car.certificate_path(":takeBackArrival").await;
    let exit = car.case_path(":takeBackExit");
    assert_eq!(car.take_back(ALMATY, &arrival).await, "ILLEGAL_TRANSITION");
    car.present("recordArrival", json!({})).await;
    assert_eq!(car.take_back(CUSTOMS, &exit).await, "CERTIFICATE_USED");
    for (officer, refusal) in [
        (ALMATY.of("KZ-AKTAU"), "RECORDED_BY_AUTHORITY"),
        (CUSTOMS, "RECORDED_BY_AUTHORITY"),
        (
            Person {
                role: Role::CustomsOfficer,
                ..OWN_OFFICER
            }
            .of("KZ-ALMATY"),
            "RECORDED_BY_AUTHORITY",
        ),
        (
            Person {
                tenant: "second",
                ..ALMATY
            },
            "NOT_FOUND",
        ),
    ] {
        assert_eq!(
            car.take_back(officer, &arrival).await,
            refusal,
            "{officer:?}"
        );
    }

    let colleague = Person {
        name: "dana",
        ..ALMATY
    };
    assert_eq!(car.take_back(colleague, &arrival).await, "");

    let record = car.find_entry(AUTHORITY, "ARRIVAL_TAKEN_BACK").await;
    assert_eq!(
        (text(&record["actor"]), text(&record["text"])),
        ("dana", REASON)
    );
    let verified = car
        .present("verify", json!({ "side": "SIDE_IMPORT" }))
        .await;
    assert_eq!(verified["verdict"], "VERDICT_USED");
    assert!(
        verified["export"]["arrivalTakeBackTime"].is_string() && verified["nextCall"].is_null()
    );
    let certificate = platform
        .get(EXPORTER, &car.certificate_path("").await)
        .await;
    let terminal = platform
        .verify_in_terminal(text(&certificate["qrText"]), &["--side", "import"])
        .await;
    assert_eq!(terminal.0, 1, "{}", terminal.1);
    assert!(text(&verified["advice"]).contains("was taken back"));
    let accepted = json!({ "outcome": "IMPORT_OUTCOME_ACCEPTED" });
    for (verb, request) in [("recordArrival", json!({})), ("reportImport", accepted)] {
        assert_eq!(
            refusal_of(&car.present(verb, request).await),
            "CERTIFICATE_USED"
        );
    }

    assert_eq!(car.take_back(CUSTOMS, &exit).await, "");
    let early = car.present("recordArrival", json!({})).await;
    assert_eq!(refusal_of(&early), "CERTIFICATE_NOT_USED");
    car.clear_at_customs().await;
    car.record_exit(date(2026, 3, 7)).await;
    assert!(car.present("recordArrival", json!({})).await["arrivalTime"].is_string());
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn officer_abroad_takes_an_arrival_back_from_the_border_page() {
    let platform = start_platform(|_| {}).await;
    let car = export_car(&platform).await;
    car.present("recordArrival", json!({})).await;
    let certificate = platform
        .get(EXPORTER, &car.certificate_path("").await)
        .await;
    let page = format!(
        "/console/certificates/{}/take-back-arrival",
        text(&certificate["certificateId"])
    );
    let session = platform.sign_in(ALMATY).await;
    let scanned = [("text", text(&certificate["qrText"])), ("side", "import")];
    assert!(
        !platform
            .submit_form("/console/border", &scanned)
            .await
            .contains(&page)
    );
    assert!(
        session
            .submit_form("/console/border", &scanned)
            .await
            .contains(&page)
    );

    let response = session.post(&page, &format!("reason={REASON}")).await;

    assert_eq!(response.status(), 303);
    let answer = session.submit_form("/console/border", &scanned).await;
    assert!(answer.contains("was taken back") && !answer.contains(&page));
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn company_cannot_take_back_its_own_arrival_once_an_office_abroad_has_confirmed_it() {
    let platform = start_platform(|_| {}).await;
    let car = export_car(&platform).await;
    let own_customs = Person {
        role: Role::CustomsOfficer,
        ..OWN_OFFICER
    };
    let certificate = platform
        .get(EXPORTER, &car.certificate_path("").await)
        .await;
    let presented = json!({ "qrText": certificate["qrText"] });
    platform
        .post(own_customs, "/v1/certificates:recordArrival", presented)
        .await;

    car.present(
        "reportImport",
        json!({ "outcome": "IMPORT_OUTCOME_ACCEPTED" }),
    )
    .await;

    let path = car.certificate_path(":takeBackArrival").await;
    assert_eq!(
        car.take_back(own_customs, &path).await,
        "RECORDED_BY_AUTHORITY"
    );
    assert_eq!(car.take_back(ALMATY, &path).await, "");
    platform.stop().await;
}
