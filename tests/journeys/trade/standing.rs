//! Pages and guards compute the standing of a car afresh, and leave no car without a way on.

use serde_json::{Value, json};
use time::Duration;
use tongguan::Settings;
use tongguan_access::Role;

use super::office::{
    CLERK, EXPORTER, OFFICER, Office, march, refusal_of, task, text, today, vin_of,
};
use super::yard::{DECLARATION, LICENCE, eventually, items, with_open_ended_report, yard_car};

on_both_databases! { crate::trade::on_own_installation;
    stolen_car_never_verifies_as_valid,
    officer_decides_on_a_report_that_grew_too_old_while_its_car_was_ready,
    licence_that_was_issued_in_time_is_entered_after_the_report_grew_too_old,
    expired_cars_can_be_settled_after_the_office_was_closed_for_twelve_days,
    new_submission_forgets_a_planned_day_that_has_passed,
    exported_car_is_cleared_when_its_seizure_is_lifted,
}

impl Office {
    /// Puts a car into a batch whose report names no last day, and is 176 days old.
    async fn batch_car_with_old_report(&self, car: Value) -> (String, String) {
        let id = self
            .prepare(&with_open_ended_report(car, self.day_after(-176)))
            .await;
        let facts =
            json!({ "caseId": id, "facts": { "vehicle.emission_standard.euro": "euro.5" } });
        self.post("/v1/cars:batchUpdate", json!({ "cars": [facts] }))
            .await;

        let batch = self.submit_and_batch(&id).await;
        (id, batch)
    }

    async fn read_listed_car(&self, id: &str) -> Value {
        self.get(&format!("/v1/cars?caseIds={id}")).await["cars"][0].take()
    }
}

async fn officer_decides_on_a_report_that_grew_too_old_while_its_car_was_ready(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let (id, batch) = office.batch_car_with_old_report(yard_car(1)).await;
    let cars = json!({ "caseIds": [id] });
    assert_eq!(office.car(&id).await["nextStep"]["due"], march(6));
    assert_eq!(
        office.read_listed_car(&id).await["nextStep"]["due"],
        march(6)
    );

    // In the last minutes of its last day, the car can apply, and so is not submitted again.
    office
        .server
        .clock
        .advance(Duration::days(4) + Duration::minutes(11 * 60 + 55));
    assert_eq!(
        office.car(&id).await["nextStep"]["action"],
        "TASK_ACTION_APPLY_FOR_LICENCE"
    );
    let refused = office
        .post_as(CLERK, "/v1/cars:batchSubmit", cars.clone())
        .await;
    assert_eq!(
        refused["results"][0]["problem"]["reason"],
        "ERROR_REASON_ILLEGAL_TRANSITION"
    );

    office.server.clock.advance(Duration::minutes(10));
    let path = format!("/v1/licenceBatches/{batch}:submit");
    let refusal = office.post_as(CLERK, &path, json!({})).await;
    assert!(
        refusal.to_string().contains("submit the case again"),
        "{refusal}"
    );
    let car = office.car(&id).await;
    assert_eq!(car["caseState"], "CASE_STATE_READY");
    assert!(
        task(&car, "LICENCE")
            .to_string()
            .contains("CHECK-REPORT-TOO-OLD"),
        "{car:#}"
    );
    for car in [car, office.read_listed_car(&id).await] {
        assert_eq!(car["nextStep"]["action"], "TASK_ACTION_SUBMIT");
    }

    office.post("/v1/cars:batchSubmit", cars.clone()).await;
    office
        .wait_for(&id, "caseState", "CASE_STATE_NEEDS_INFORMATION")
        .await;
    office.permit(&id).await;

    office.server.clock.advance(Duration::days(2));
    let batch = text(&office.post("/v1/licenceBatches:form", cars).await["batches"][0]["batchId"]);
    let licence = json!({ "licenceNumber": LICENCE, "issued": office.day_after(0) });
    office
        .post(
            &format!("/v1/licenceBatches/{batch}:reportLicence"),
            licence,
        )
        .await;
    office
        .wait_for(&id, "caseState", "CASE_STATE_CERTIFIED")
        .await;
    office.server.stop().await;
}

async fn licence_that_was_issued_in_time_is_entered_after_the_report_grew_too_old(
    settings: Settings,
) {
    let office = Office::open_for_invoices(settings).await;
    let (in_time, batch) = office.batch_car_with_old_report(yard_car(1)).await;
    let (late, _) = office.batch_car_with_old_report(yard_car(2)).await;

    office.server.clock.advance(Duration::days(8));

    // Looking at a car reopens nothing.
    assert_eq!(
        office.car(&in_time).await["nextStep"]["action"],
        "TASK_ACTION_SUBMIT"
    );
    let licence = office.report_licence(&batch, LICENCE).await;
    assert_eq!(refusal_of(&licence), "not refused", "{licence}");
    office
        .wait_for(&in_time, "caseState", "CASE_STATE_CERTIFIED")
        .await;

    office
        .post("/v1/cars:batchSubmit", json!({ "caseIds": [late] }))
        .await;
    office
        .wait_for(&late, "caseState", "CASE_STATE_NEEDS_INFORMATION")
        .await;
    office.server.stop().await;
}

async fn expired_cars_can_be_settled_after_the_office_was_closed_for_twelve_days(
    settings: Settings,
) {
    let mut office = Office::open_on_office_computer(&settings).await;
    office.move_trip(march(5), march(11)).await;
    let (batch, [renewed, moved, cancelled]) = office.apply_for_cars().await;
    let licence = json!({ "licenceNumber": LICENCE, "issued": today(), "validUntil": march(8) });
    office
        .post(
            &format!("/v1/licenceBatches/{batch}:reportLicence"),
            licence,
        )
        .await;
    for id in [&renewed, &moved, &cancelled] {
        office
            .wait_for(id, "caseState", "CASE_STATE_CERTIFIED")
            .await;
    }
    let other_contract = super::corrections::create_second_contract(&office, "USD").await;

    office
        .server
        .restart_after(&settings, Duration::days(12))
        .await;

    let car = office.car(&renewed).await;
    assert_eq!(car["caseState"], "CASE_STATE_CERTIFIED");
    assert_eq!(car["nextStep"]["action"], "TASK_ACTION_SETTLE_EXPIRY");
    assert_eq!(car["nextStep"]["reasons"][0]["ruleId"], "CLOCK-JUMPED");

    let renewal = json!({ "caseIds": [renewed] });
    let sale = json!({ "contractId": other_contract, "cars": [{ "caseId": moved }] });
    for (path, mut request) in [
        ("/v1/cars:batchRenew", renewal),
        ("/v1/cars:batchMove", sale),
    ] {
        let refused = office.post_as(CLERK, path, request.clone()).await;
        let problem = &refused["results"][0]["problem"];
        assert_eq!(problem["reason"], "ERROR_REASON_ILLEGAL_TRANSITION");
        let message = text(&problem["message"]);
        assert!(
            message.contains("clock") && message.contains("revoke_certificate"),
            "{message}"
        );

        request["revokeCertificate"] = json!(true);
        let new_case = text(&office.post(path, request).await["results"][0]["caseId"]);
        assert_eq!(office.car(&new_case).await["caseState"], "CASE_STATE_DRAFT");
    }
    assert_eq!(office.cancel_sale_as(CLERK, &cancelled).await, Value::Null);
    office.server.stop().await;
}

async fn stolen_car_never_verifies_as_valid(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let (_, ids) = office.sell_cars::<4>().await;
    let mut qr_texts = Vec::new();
    for id in &ids {
        let certificate = text(&office.car(id).await["certificateId"]);
        qr_texts
            .push(office.get(&format!("/v1/certificates/{certificate}")).await["qrText"].take());
    }

    office.report_stolen(1).await;
    let verified = office
        .post("/v1/certificates:verify", json!({ "qrText": qr_texts[0] }))
        .await;
    assert_eq!(verified["verdict"], "VERDICT_REVOKED", "{verified}");
    assert!(
        verified["carFindings"].to_string().contains("STOLEN"),
        "{verified}"
    );
    assert_eq!(verified["nextCall"], Value::Null);

    office.report_stolen(2).await;
    let manifest = json!({ "qrTexts": [qr_texts[1], qr_texts[3]] });
    let manifest = office
        .post("/v1/certificates:verifyManifest", manifest)
        .await;
    let verdicts: Vec<&Value> = items(&manifest["lines"])
        .iter()
        .map(|line| &line["verdict"])
        .collect();
    assert_eq!(verdicts, ["VERDICT_REVOKED", "VERDICT_VALID"]);

    // A program that reads the suspension from the car finds it in the case too.
    office.report_stolen(3).await;
    assert_eq!(
        office.car(&ids[2]).await["certificateState"],
        "STATE_SUSPENDED"
    );
    let case = office.get(&format!("/v1/cases/{}", ids[2])).await;
    assert!(case["suspendedBecause"].is_string(), "{case}");
    office.server.stop().await;
}

async fn new_submission_forgets_a_planned_day_that_has_passed(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let mut sample = super::office::electric_car();
    sample["transfer"]["filing_valid_until"] = office.day_after(2);
    let id = office.prepare(&sample).await;
    let mut company = office.get("/v1/company").await;
    company["filingValidUntil"] = office.day_after(2);
    office
        .post("/v1/company:save", json!({ "company": company }))
        .await;
    // Only a case without a contract can plan the day of its application.
    let mut case = office.get(&format!("/v1/cases/{id}")).await;
    let reason = json!({ "reason": "it is sold without a contract" });
    office
        .post(&format!("/v1/cases/{id}:withdraw"), reason)
        .await;
    let opening = json!({
        "vin": case["vin"], "destination": case["destination"], "exporter": case["exporter"],
        "declaredFacts": case["declaredFacts"],
    });
    let id = text(&office.post("/v1/cases", opening).await["caseId"]);
    for document in case["documents"].as_array().unwrap() {
        let path = format!("/v1/cases/{id}/documents");
        office.post(&path, json!({ "document": document })).await;
    }
    case["trip"]["applicationDate"] = today();
    case["trip"]["commodityCode"] = sample["trip"]["commodity_code"].clone();
    let update = json!({ "cars": [{ "caseId": id, "trip": case["trip"] }] });
    office.post("/v1/cars:batchUpdate", update).await;
    office.submit_and_batch(&id).await;

    office.server.clock.advance(Duration::days(4));
    office
        .post("/v1/cars:batchSubmit", json!({ "caseIds": [id] }))
        .await;

    let car = office
        .wait_until(&id, |car| car["nextStep"]["party"] != "TASK_PARTY_SERVICE")
        .await;
    assert_ne!(car["caseState"], "CASE_STATE_READY", "{car:#}");
    assert!(car.to_string().contains("CN-FIL-"), "{car:#}");
    office.server.stop().await;
}

async fn exported_car_is_cleared_when_its_seizure_is_lifted(settings: Settings) {
    let office = Office::open_for_invoices(settings).await;
    let (_, [id]) = office.sell_cars().await;
    let case = format!("/v1/cases/{id}");
    let certificate = format!(
        "/v1/certificates/{}",
        text(&office.car(&id).await["certificateId"])
    );
    let customs = (Role::CustomsOfficer, EXPORTER);
    let movement = json!({ "movement": DECLARATION });
    let reserved = office
        .post_as(customs, &format!("{certificate}:reserve"), movement)
        .await;
    let reservation = json!({ "reservationId": reserved["reservationId"] });
    let used = office
        .post_as(customs, &format!("{certificate}:consume"), reservation)
        .await;
    assert_eq!(refusal_of(&used), "not refused", "{reserved} {used}");
    let wait_until_accused = async |is_accused: bool| {
        eventually(async || {
            let case = office.get(&case).await;
            (case["suspendedBecause"].is_string() == is_accused)
                .then_some(())
                .ok_or(case.to_string())
        })
        .await;
    };
    let vehicle = format!("/v1/vehicles/{}", vin_of(&yard_car(1)));
    let seizure = json!({ "encumbrance": { "kind": "KIND_SEIZURE", "legalBasis": "CF-1", "since": today() } });
    let seized = office
        .post(&format!("{vehicle}/encumbrances"), seizure)
        .await;
    wait_until_accused(true).await;
    let exit = office
        .post_as(
            customs,
            &format!("{case}:recordExit"),
            json!({ "date": today(), "declarationNumber": DECLARATION }),
        )
        .await;
    assert_eq!(exit["state"], "CASE_STATE_EXITED", "{exit}");

    let lift = format!(
        "{vehicle}/encumbrances/{}:lift",
        text(&seized["encumbrances"][0]["id"])
    );
    let lifted = office
        .post_as(OFFICER, &lift, json!({ "date": today() }))
        .await;
    assert_eq!(refusal_of(&lifted), "not refused", "{lifted}");

    wait_until_accused(false).await;
    office.server.stop().await;
}
