//! Mistyped numbers and mistaken reports of licence, exit and deregistration.

use serde_json::{Value, json};
use tongguan::Settings;

use super::office::{CLERK, Office, electric_car, refusal_of, text, today, vin_of};

on_both_databases! { crate::trade::on_own_installation;
    corrected_licence_number_supersedes_the_certificate,
    licence_taken_back_revokes_the_certificate_and_can_be_reported_again,
    exit_and_deregistration_are_corrected_and_taken_back,
    readiness_says_that_a_car_has_left_until_its_exit_is_taken_back,
    stolen_car_gets_no_certificate_with_a_corrected_number,
}

const DECLARATION: &str = "940220260000000001";

/// Returns the id of the case, the path of its batch, and the response to the report.
async fn certify_car(office: &Office, licence: &str) -> (String, String, Value) {
    let id = office.prepare_electric_car().await;
    let batch = office.submit_and_batch(&id).await;
    let reported = office.report_licence(&batch, licence).await;
    office.wait_for(&id, "certificateState", "STATE_LIVE").await;
    (id, format!("/v1/licenceBatches/{batch}"), reported)
}

async fn certificate_of(office: &Office, car: &Value) -> Value {
    office
        .get(&format!("/v1/certificates/{}", text(&car["certificateId"])))
        .await
}

async fn corrected_licence_number_supersedes_the_certificate(settings: Settings) {
    let office = Office::open(settings).await;
    let (id, batch, _) = certify_car(&office, "26-65-000010").await;
    let before = office.car(&id).await;

    let path = format!("{batch}:correctReportedLicence");
    let odd = office
        .post_as(CLERK, &path, json!({ "licenceNumber": "123" }))
        .await;
    assert_eq!(refusal_of(&odd), "INVALID_FIELDS");
    let corrected = office
        .post(&path, json!({ "licenceNumber": "26-65-000001" }))
        .await;
    let after = office.car(&id).await;
    office
        .post(&path, json!({ "licenceNumber": "26-65-000001" }))
        .await;

    assert_eq!(corrected["warnings"], Value::Null);
    assert_eq!(
        office.car(&id).await["certificateId"],
        after["certificateId"]
    );
    assert_eq!(
        certificate_of(&office, &before).await["supersededBy"],
        after["certificateId"]
    );
    let certificate = certificate_of(&office, &after).await;
    assert!(
        text(&certificate["recordJson"]).contains("26-65-000001"),
        "{certificate}"
    );
    assert_eq!(certificate["sources"]["licence"], "RECORDER_EXPORTER");
    office.server.stop().await;
}

async fn licence_taken_back_revokes_the_certificate_and_can_be_reported_again(settings: Settings) {
    let office = Office::open(settings).await;
    let (id, batch, _) = certify_car(&office, "26-65-000001").await;
    let before = office.car(&id).await;

    office
        .post(&format!("{batch}:takeBackLicence"), json!({}))
        .await;

    assert_eq!(
        certificate_of(&office, &before).await["state"],
        "STATE_REVOKED"
    );
    assert_eq!(
        office.car(&id).await["nextStep"]["action"],
        "TASK_ACTION_ENTER_LICENCE"
    );
    office
        .report_licence(&text(&before["batchId"]), "26-65-000002")
        .await;
    let after = office.wait_for(&id, "certificateState", "STATE_LIVE").await;
    assert_eq!(after["licenceNumber"], "26-65-000002");
    office.server.stop().await;
}

async fn exit_and_deregistration_are_corrected_and_taken_back(settings: Settings) {
    let office = Office::open(settings).await;
    let (id, batch, _) = certify_car(&office, "26-65-000001").await;
    let cars = json!({ "caseIds": [id] });

    office.report_exit(&id, "940220260000000099").await;
    let car = office
        .post(
            &format!("/v1/cars/{id}:correctExit"),
            json!({ "declarationNumber": DECLARATION }),
        )
        .await;
    assert_eq!(
        (&car["declarationNumber"], &car["warnings"]),
        (&json!(DECLARATION), &Value::Null)
    );

    let report = json!({ "caseIds": [id], "date": today(), "document": "ZX-2026-0010" });
    office
        .post("/v1/cars:batchReportDeregistrations", report)
        .await;
    let car = office
        .post(
            &format!("/v1/cars/{id}:correctDeregistration"),
            json!({ "document": "ZX-2026-0001" }),
        )
        .await;
    assert_eq!(car["deregistrationDocument"], "ZX-2026-0001");

    let too_early = office
        .post_as(CLERK, "/v1/cars:batchTakeBackExits", cars.clone())
        .await;
    assert_eq!(
        too_early["results"][0]["problem"]["reason"],
        "ERROR_REASON_INVALID_FIELDS"
    );
    let used = office
        .post_as(CLERK, &format!("{batch}:takeBackLicence"), json!({}))
        .await;
    assert_eq!(refusal_of(&used), "CERTIFICATE_USED");

    office
        .post("/v1/cars:batchTakeBackDeregistrations", cars.clone())
        .await;
    assert_eq!(
        office.car(&id).await["nextStep"]["due"],
        json!({ "year": 2026, "month": 5, "day": 2 })
    );
    for _repetition in 0..2 {
        office
            .post("/v1/cars:batchTakeBackExits", cars.clone())
            .await;
    }
    let car = office.car(&id).await;
    assert_eq!(
        (&car["stage"], &car["certificateState"]),
        (&json!("STAGE_LICENSED"), &json!("STATE_LIVE"))
    );

    let again = office.report_exit(&id, "940220260000000002").await;
    assert_eq!(again["results"][0]["problem"], Value::Null, "{again}");
    office.server.stop().await;
}

async fn stolen_car_gets_no_certificate_with_a_corrected_number(settings: Settings) {
    let office = Office::open(settings).await;
    let (id, batch, _) = certify_car(&office, "26-65-000001").await;
    let path = format!("/v1/vehicles/{}:recordStatus", vin_of(&electric_car()));
    office.post(&path, json!({ "letters": ["C"] })).await;

    let request = json!({ "licenceNumber": "26-65-000002" });
    let corrected = office
        .post_as(CLERK, &format!("{batch}:correctReportedLicence"), request)
        .await;
    let taken_back = office
        .post_as(CLERK, &format!("{batch}:takeBackLicence"), json!({}))
        .await;

    assert_eq!(
        [refusal_of(&corrected), refusal_of(&taken_back)],
        ["CERTIFICATE_NOT_LIVE"; 2]
    );
    assert_eq!(office.get(&batch).await["licenceNumber"], "26-65-000001");
    assert_eq!(office.car(&id).await["certificateState"], "STATE_SUSPENDED");
    office.server.stop().await;
}

async fn readiness_says_that_a_car_has_left_until_its_exit_is_taken_back(settings: Settings) {
    const LINE: &str = "Kazakhstan: may not go · The car has already left China.";

    let office = Office::open(settings).await;
    let (id, ..) = certify_car(&office, "26-65-000001").await;
    let vin = text(&office.car(&id).await["vin"]);
    let readiness = format!("/v1/readiness/{vin}?markets=KZ&wait=30s");

    office.report_exit(&id, DECLARATION).await;
    let called = office.get(&readiness).await;
    let job = json!({ "markets": ["KZ"], "listings": [{ "vin": vin }] });
    let job = text(&office.post("/v1/readinessJobs", job).await["result"]);
    while office.get(&format!("/v1/{job}")).await["operation"]["done"] != true {}
    let rows = office.get(&format!("/v1/{job}/results?language=en")).await;
    for result in [&called, &rows[0]["readiness"]] {
        assert_eq!(result["answer"]["markets"][0]["line"], LINE);
        assert_eq!(result["answer"]["leavingChina"]["answer"], "ANSWER_NO");
        assert_eq!(result["markets"][0]["outcome"], "OUTCOME_PROHIBITED");
        assert_eq!(result["china"]["outcome"], "OUTCOME_PROHIBITED");
    }
    let for_rival = office.get_as(super::RIVAL, &readiness).await;
    assert_eq!(
        for_rival["answer"]["markets"][0]["answer"],
        "ANSWER_NEED_FACT"
    );

    office
        .post("/v1/cars:batchTakeBackExits", json!({ "caseIds": [id] }))
        .await;
    let taken_back = office.get(&readiness).await;
    assert_eq!(taken_back["answer"]["leavingChina"]["answer"], "ANSWER_YES");

    // A listing with this VIN but another make gets this car's answer, and is told so.
    let listing = json!({ "vin": vin, "facts": { "vehicle.make": "Geely" } });
    let other_make = office
        .post(
            "/v1/readiness:check",
            json!({ "listing": listing, "short": true, "wait": "30s" }),
        )
        .await;
    assert_eq!(other_make["contradictions"][0]["fact"], "vehicle.make");

    // A caller may also tell the registry.
    office.report_exit(&id, DECLARATION).await;
    let report = json!({ "caseIds": [id], "date": today(), "document": "ZX-2026-0001" });
    office
        .post("/v1/cars:batchReportDeregistrations", report)
        .await;
    assert_eq!(
        office.get(&readiness).await["answer"]["markets"][0]["line"],
        LINE
    );
    let report = json!({ "date": today(), "reason": "EXPORTED", "document": "ZX-2026-0001" });
    office
        .post(&format!("/v1/vehicles/{vin}:deregister"), report)
        .await;
    assert_eq!(
        office.get(&readiness).await["answer"]["markets"][0]["line"],
        LINE
    );
    office.server.stop().await;
}
