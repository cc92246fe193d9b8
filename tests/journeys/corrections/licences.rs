//! An authority takes back a licence that it recorded on the wrong batch, or amends its price.

use serde_json::{Value, json};

use super::car::{Car, READY, list_objections, start_platform};
use crate::platform::{
    AUTHORITY, CUSTOMS, EXPORTER, OWN_OFFICER, Person, Platform, TO_KAZAKHSTAN, refusal_of, text,
    today,
};

const REASON: &str = "the licence is for another batch";

/// Returns the car, and the path of its submitted batch.
async fn apply_for_car(platform: &Platform) -> (Car<'_>, String) {
    let mut car = Car::take_on(platform, TO_KAZAKHSTAN).await;
    car.submit().await;
    let batch = car.apply().await;
    (car, batch)
}

async fn record_licence(platform: &Platform, batch: &str) -> Value {
    let licence = json!({ "licenceNumber": "26-65-700001", "issuer": "商务厅", "issued": today(), "quantity": 1 });
    platform
        .try_post(AUTHORITY, &format!("{batch}:recordLicence"), licence)
        .await
}

/// Records the licence of a second car on the batch of the first. Returns the first car, its
/// batch, and the batch of the second.
async fn license_wrong_batch(platform: &Platform) -> (Car<'_>, String, String) {
    let (car, wrong) = apply_for_car(platform).await;
    let (_, right) = apply_for_car(platform).await;
    record_licence(platform, &wrong).await;
    let is_certified = |case: &Value| case["state"] == "CASE_STATE_CERTIFIED";
    platform
        .wait_for(EXPORTER, &car.case_path(""), is_certified)
        .await;

    let refused = record_licence(platform, &right).await;
    assert!(
        text(&refused["message"]).contains("TakeBackLicence"),
        "{refused}"
    );
    (car, wrong, right)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn recording_authority_frees_the_number_of_a_licence_on_the_wrong_batch() {
    let platform = start_platform(|_| {}).await;
    let (car, wrong, right) = license_wrong_batch(&platform).await;
    let certificate = car.certificate_path("").await;
    for (caller, reason, refusal) in [
        (EXPORTER, REASON, "AUTHORITY_REQUIRED"),
        (OWN_OFFICER, REASON, "AUTHORITY_REQUIRED"),
        (
            Person {
                tenant: "customs",
                ..AUTHORITY
            },
            REASON,
            "AUTHORITY_REQUIRED",
        ),
        (
            Person {
                tenant: "second",
                ..AUTHORITY
            },
            REASON,
            "NOT_FOUND",
        ),
        (CUSTOMS, REASON, "SCOPE_MISSING"),
        (AUTHORITY, "", "INVALID_FIELDS"),
    ] {
        let path = format!("{wrong}:takeBackLicence");
        let refused = platform
            .try_post(caller, &path, json!({ "reason": reason }))
            .await;
        assert_eq!(refusal_of(&refused), refusal, "{caller:?}");
    }

    let page = wrong.replace("/v1/licenceBatches", "/console/batches") + "/licence";
    assert!(
        platform
            .open_page(AUTHORITY, &page)
            .await
            .contains(r#"name="reason""#)
    );
    let form = format!("take_back=yes&confirmed=on&reason={REASON}");
    let response = platform.sign_in(AUTHORITY).await.post(&page, &form).await;

    assert_eq!(response.status(), 303);
    assert_eq!(
        record_licence(&platform, &right).await["state"],
        "STATE_LICENSED"
    );
    assert_eq!(
        platform.get(EXPORTER, &certificate).await["state"],
        "STATE_REVOKED"
    );
    assert_eq!(car.case().await["state"], READY);
    let sources = platform.get(EXPORTER, &certificate).await["sources"].take();
    assert_eq!(sources["licence"], "RECORDER_AUTHORITY");
    let record = car.find_entry(AUTHORITY, "LICENCE_TAKEN_BACK").await;
    assert_eq!(
        (text(&record["actor"]), text(&record["text"])),
        (AUTHORITY.name, REASON)
    );
    assert_eq!(car.grant(&wrong).await["verdict"], "VERDICT_VALID");
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn number_is_freed_also_after_its_certificates_were_revoked() {
    let platform = start_platform(|_| {}).await;
    let (car, wrong, right) = license_wrong_batch(&platform).await;
    let revocation = json!({ "reason": REASON, "clericalError": true });
    platform
        .post(
            AUTHORITY,
            &car.certificate_path(":invalidate").await,
            revocation,
        )
        .await;
    let (path, reason) = (
        format!("{wrong}:takeBackLicence"),
        json!({ "reason": REASON }),
    );

    let by_company = platform.try_post(OWN_OFFICER, &path, reason.clone()).await;
    platform.post(AUTHORITY, &path, reason).await;

    assert_eq!(refusal_of(&by_company), "AUTHORITY_REQUIRED");
    assert_eq!(
        record_licence(&platform, &right).await["state"],
        "STATE_LICENSED"
    );
    assert_eq!(
        car.find_entry(AUTHORITY, "LICENCE_TAKEN_BACK").await["text"],
        REASON
    );
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn customs_reads_an_amended_price_that_the_exporter_had_entered_for_its_papers() {
    let platform = start_platform(|_| {}).await;
    let (car, batch) = apply_for_car(&platform).await;
    car.grant(&batch).await;
    let values = json!([{ "name": "car.price", "value": "4000" }, { "name": "contract.currency", "value": "USD" }]);
    car.post(
        "/v1/papers:setValues",
        json!({ "caseIds": [car.case_id], "values": values }),
    )
    .await;

    let amendment = json!({ "cars": [{ "caseId": car.case_id, "price": "4000" }] });
    platform
        .post(AUTHORITY, &format!("{batch}:amendLicence"), amendment)
        .await;

    let data = platform
        .get(CUSTOMS, &car.certificate_path("/declarationData").await)
        .await;
    assert_eq!(data["valueUsd"], "4000");
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn expired_certificate_of_a_licence_that_was_taken_back_clears_no_late_exit() {
    let platform = start_platform(|_| {}).await;
    let (car, wrong, _) = license_wrong_batch(&platform).await;
    let certificate = car.certificate_path("").await;
    platform.advance_days(75);
    let is_expired = |case: &Value| case["state"] == "CASE_STATE_EXPIRED";
    platform
        .wait_for(EXPORTER, &car.case_path(""), is_expired)
        .await;

    let path = format!("{wrong}:takeBackLicence");
    platform
        .post(AUTHORITY, &path, json!({ "reason": REASON }))
        .await;

    let exit =
        json!({ "date": today(), "port": "霍尔果斯", "declarationNumber": "940220260000000001" });
    let late = platform
        .try_post(CUSTOMS, &car.case_path(":recordExit"), exit)
        .await;
    assert_eq!(refusal_of(&late), "ILLEGAL_TRANSITION");
    assert_eq!(
        platform.get(EXPORTER, &certificate).await["state"],
        "STATE_REVOKED"
    );
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn difference_that_customs_saw_outlasts_a_licence_that_is_taken_back() {
    let platform = start_platform(|_| {}).await;
    let (mut car, wrong, _) = license_wrong_batch(&platform).await;
    let seen = json!({ "seen": { "engineTail": "ZZ999999" } });
    platform
        .post(CUSTOMS, &car.certificate_path(":check").await, seen)
        .await;

    let path = format!("{wrong}:takeBackLicence");
    platform
        .post(AUTHORITY, &path, json!({ "reason": REASON }))
        .await;

    assert_eq!(
        refusal_of(&record_licence(&platform, &wrong).await),
        "ILLEGAL_TRANSITION"
    );
    assert_eq!(
        list_objections(&car.submit().await),
        ["HOLD-ALARM-IN-REGISTER"]
    );
    platform.stop().await;
}
