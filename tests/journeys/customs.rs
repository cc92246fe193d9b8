//! A customs office in China: its own reservation, a mistyped number, and a certificate that turns out to be forged.

use serde_json::{Value, json};
use tongguan_access::Role;

use crate::platform::{
    AUTHORITY, CUSTOMS, EXPORTER, OTHER_COMPANY, OWN_OFFICER, Person, Platform, TO_KAZAKHSTAN,
    person, refusal_of, sample_car, text, today,
};

const DECLARATION: &str = "940220260000000001";

/// The credit code of a customs office, invented.
const OFFICE: &str = "11650000MB1K000005";

const OFFICER: Person = CUSTOMS.of(OFFICE);
const COLLEAGUE: Person = person("customs", "ma", Role::CustomsOfficer).of(OFFICE);
const OTHER_OFFICE: Person = person("customs", "he", Role::CustomsOfficer).of(OTHER_COMPANY);
const OWN_CUSTOMS: Person = person("demo", "zhou", Role::CustomsOfficer);

impl Platform {
    /// Calls a method of the car's certificate. Returns the response, also if it is a refusal.
    async fn call(&self, caller: Person, verb: &str, request: Value) -> Value {
        let path = self.certificate_path(verb).await;
        self.try_post(caller, &path, request).await
    }

    async fn clear(&self, officer: Person, movement: &str) {
        let reservation = self
            .call(officer, ":reserve", json!({ "movement": movement }))
            .await;
        let request = json!({ "reservationId": reservation["reservationId"] });
        let used = self.call(officer, ":consume", request).await;
        assert_eq!(used["state"], "STATE_USED", "{used}");
    }

    /// Leaves the use under the number 123, as a release up to 0.7.0 stored it.
    async fn clear_under_mistyped_number(&self) {
        self.clear(OFFICER, "940220260000000123").await;
        self.change_clearance_database(&[
            "update certificates set body = replace(body, '940220260000000123', '123')",
            "update licence_batches set body = replace(body, '940220260000000123', '123')",
        ])
        .await;
    }

    async fn record_exit(&self, officer: Person, day: Value, declaration: &str) -> Value {
        let exit = json!({ "date": day, "declarationNumber": declaration });
        self.try_post(officer, &self.case_path(":recordExit"), exit)
            .await
    }

    /// Returns the problem of the car; null if its deregistration is recorded.
    async fn report_deregistration(&self) -> Value {
        let request =
            json!({ "caseIds": [self.case_id], "date": today(), "document": "ZX-000001" });
        let mut reported = self
            .post(EXPORTER, "/v1/cars:batchReportDeregistrations", request)
            .await;
        reported["results"][0]["problem"].take()
    }

    async fn revoke_after_use(&self, officer: Person) -> Value {
        let request = json!({ "reason": "the title deed is forged", "afterUse": true });
        self.call(officer, ":invalidate", request).await
    }
}

async fn start() -> Platform {
    Platform::with_car(sample_car(TO_KAZAKHSTAN)).await
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn own_reservation_is_no_refusal_but_stops_everybody_else() {
    let platform = start().await;
    let code = platform.qr_text().await;
    let manifest = json!({ "qrTexts": [code], "vins": [platform.car["vehicle"]["vin"]], "side": "SIDE_EXPORT" });

    platform
        .call(OFFICER, ":reserve", json!({ "movement": DECLARATION }))
        .await;

    let namesake = OWN_CUSTOMS.of(OFFICE);
    let licence_officer = AUTHORITY.of(OFFICE);
    for (caller, is_holder) in [
        (OFFICER, true),
        (COLLEAGUE, true),
        (OTHER_OFFICE, false),
        (namesake, false),
        (licence_officer, false),
    ] {
        let verdict = if is_holder {
            "VERDICT_VALID"
        } else {
            "VERDICT_RESERVED"
        };
        let verification = platform.verify(caller, "SIDE_EXPORT").await;
        assert_eq!(verification["verdict"], verdict, "{caller:?}");
        assert_eq!(
            verification["reservation"]["movement"] == DECLARATION,
            is_holder
        );

        let ship = platform
            .post(caller, "/v1/certificates:verifyManifest", manifest.clone())
            .await;
        assert_eq!(ship["allValid"] == true, is_holder, "{caller:?}");
    }

    let own_check = platform.call(COLLEAGUE, ":check", json!({})).await;
    assert_eq!(own_check["verdict"], "VERDICT_VALID");
    assert_eq!(
        own_check["next"],
        json!(["ConsumeCertificate", "ReleaseReservation"])
    );
    let other_check = platform.call(OTHER_OFFICE, ":check", json!({})).await;
    assert_eq!(other_check["verdict"], "VERDICT_RESERVED");
    assert_eq!(other_check["next"], Value::Null);

    let abroad = platform.verify(OFFICER, "SIDE_IMPORT").await;
    assert_eq!(abroad["verdict"], "VERDICT_NOT_EXPORTED");
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn terminal_accepts_a_reservation_only_with_the_token_of_its_office() {
    let platform = start().await;
    let code = platform.qr_text().await;

    platform
        .call(OFFICER, ":reserve", json!({ "movement": DECLARATION }))
        .await;

    let (own, other) = (
        platform.mint_token(COLLEAGUE),
        platform.mint_token(OTHER_OFFICE),
    );
    for (options, expected_code, words) in [
        (
            vec![
                "--token",
                &own,
                "--vin",
                text(&platform.car["vehicle"]["vin"]),
            ],
            0,
            "reserved by your office for declaration",
        ),
        (vec!["--token", &other], 1, "RESERVED"),
        (vec![], 1, "verify with a current --token"),
    ] {
        let (exit_code, output) = platform.verify_in_terminal(&code, &options).await;
        assert_eq!(exit_code, expected_code, "{output}");
        assert!(output.contains(words), "{words}: {output}");
    }
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn check_shows_the_reason_for_which_a_differing_car_was_accepted() {
    let platform = start().await;
    let reason = "resprayed, see the workshop bill";
    let reservation = json!({ "movement": DECLARATION, "seen": { "colour": "purple" }, "overrideReason": reason });

    platform.call(OFFICER, ":reserve", reservation).await;

    let check = platform.call(COLLEAGUE, ":check", json!({})).await;
    assert_eq!(check["differingFields"], json!(["colour"]));
    assert_eq!(check["overrideReason"], reason);
    assert_eq!(check["next"][0], "ConsumeCertificate");
    let path = platform
        .certificate_path("")
        .await
        .replace("/v1/", "/console/");
    let page = platform.open_page(COLLEAGUE, &path).await;
    assert!(page.contains(reason), "{page}");
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn case_follows_the_use_and_its_undoing() {
    let platform = start().await;
    let page = format!("/console/cars/{}", platform.case_id);

    platform.clear(OFFICER, DECLARATION).await;

    assert_eq!(platform.case().await["certificateUsed"], true);
    assert!(
        platform
            .open_page(EXPORTER, &page)
            .await
            .contains("cleared by customs")
    );

    platform
        .call(
            OFFICER,
            ":undoUse",
            json!({ "reason": "the next car was meant" }),
        )
        .await;

    assert_eq!(platform.case().await["certificateUsed"], Value::Null);
    assert!(
        !platform
            .open_page(EXPORTER, &page)
            .await
            .contains("cleared by customs")
    );
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn exit_corrects_a_mistyped_number_and_no_deregistration_comes_before() {
    let platform = start().await;
    platform.clear_under_mistyped_number().await;

    let too_early = platform.report_deregistration().await;
    assert_eq!(too_early["reason"], "ERROR_REASON_LICENCE_RULE");

    // Neither an exit that is refused nor the exporter's own officer changes the number.
    let tomorrow = json!({ "year": 2026, "month": 3, "day": 3 });
    let in_future = platform.record_exit(OFFICER, tomorrow, DECLARATION).await;
    assert_eq!(refusal_of(&in_future), "INVALID_FIELDS");
    let by_exporter = platform
        .record_exit(OWN_CUSTOMS, today(), DECLARATION)
        .await;
    assert_eq!(refusal_of(&by_exporter), "RECORDED_BY_AUTHORITY");
    let abroad = platform.verify(EXPORTER, "SIDE_IMPORT").await;
    assert_eq!(abroad["export"]["declarationNumber"], "123");

    let exited = platform.record_exit(OFFICER, today(), DECLARATION).await;

    assert_eq!(exited["state"], "CASE_STATE_EXITED", "{exited}");
    let abroad = platform.verify(EXPORTER, "SIDE_IMPORT").await;
    assert_eq!(abroad["export"]["declarationNumber"], DECLARATION);
    assert_eq!(platform.report_deregistration().await, Value::Null);
    assert_eq!(platform.case().await["state"], "CASE_STATE_DEREGISTERED");
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn exit_under_another_well_formed_number_names_the_correction() {
    let platform = start().await;
    platform.clear(OFFICER, "940220260000000010").await;

    let refused = platform.record_exit(OFFICER, today(), DECLARATION).await;

    assert_eq!(refusal_of(&refused), "LICENCE_RULE");
    assert!(
        text(&refused["message"]).contains("CorrectDeclaration"),
        "{refused}"
    );
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn authority_revokes_a_forged_certificate_after_its_use_and_the_export_stays() {
    let platform = start().await;
    platform.export().await;

    let plain = json!({ "reason": "the title deed is forged" });
    let refused = platform.call(AUTHORITY, ":invalidate", plain).await;
    assert_eq!(refusal_of(&refused), "CERTIFICATE_USED");
    assert!(text(&refused["message"]).contains("after_use"), "{refused}");
    assert_eq!(
        refusal_of(&platform.revoke_after_use(OWN_OFFICER).await),
        "RECORDED_BY_AUTHORITY"
    );

    let revoked = platform.revoke_after_use(AUTHORITY).await;

    assert_eq!(revoked["state"], "STATE_REVOKED", "{revoked}");
    assert_eq!(
        platform.verify(EXPORTER, "SIDE_IMPORT").await["verdict"],
        "VERDICT_REVOKED"
    );
    let arrival = json!({ "qrText": platform.qr_text().await });
    let arrival = platform
        .try_post(CUSTOMS, "/v1/certificates:recordArrival", arrival)
        .await;
    assert_eq!(refusal_of(&arrival), "CERTIFICATE_NOT_LIVE");
    let page = platform.open_buyers_page().await;
    assert!(page.contains("The certificate is revoked"), "{page}");

    // The car has left all the same: it gets no second certificate, and must be deregistered.
    assert_eq!(platform.case().await["state"], "CASE_STATE_EXITED");
    let request = platform.case_request(text(&platform.car["vehicle"]["vin"]), OTHER_COMPANY);
    let second = platform
        .try_post(
            person("other", "liu", Role::Exporter).of(OTHER_COMPANY),
            "/v1/cases",
            request,
        )
        .await;
    assert_eq!(refusal_of(&second), "VEHICLE_EXPORTED");
    assert_eq!(platform.report_deregistration().await, Value::Null);
    assert_eq!(platform.case().await["state"], "CASE_STATE_DEREGISTERED");
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn own_revocation_after_use_does_not_keep_an_authority_from_taking_the_export_back() {
    let platform = start().await;
    platform.clear(OWN_CUSTOMS, DECLARATION).await;
    assert_eq!(
        platform.revoke_after_use(OWN_OFFICER).await["state"],
        "STATE_REVOKED"
    );

    let request = json!({ "reason": "the car is still in the yard" });
    let annulled = platform.call(AUTHORITY, ":invalidate", request).await;

    assert_eq!(annulled["state"], "STATE_REVOKED", "{annulled}");
    assert_eq!(platform.case().await["state"], "CASE_STATE_INVALIDATED");
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn revocation_after_use_keeps_the_declaration_and_lets_an_authority_add_its_own() {
    let platform = start().await;
    platform.clear(OWN_CUSTOMS, DECLARATION).await;
    platform.revoke_after_use(OWN_OFFICER).await;

    let by_authority = platform.revoke_after_use(AUTHORITY).await;
    let other_number = platform
        .record_exit(OFFICER, today(), "940220260000000010")
        .await;
    let exited = platform.record_exit(OFFICER, today(), DECLARATION).await;

    assert_eq!(by_authority["state"], "STATE_REVOKED", "{by_authority}");
    assert_eq!(refusal_of(&other_number), "LICENCE_RULE");
    assert_eq!(exited["state"], "CASE_STATE_EXITED", "{exited}");
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn deregistration_in_the_registry_does_not_end_a_case_with_a_mistyped_number() {
    let platform = start().await;
    platform.clear_under_mistyped_number().await;

    let request = json!({ "date": today(), "reason": "EXPORTED" });
    platform
        .post(EXPORTER, &platform.vehicle_path(":deregister"), request)
        .await;

    platform.wait_for_suspension("18 digits").await;
    assert_eq!(platform.case().await["state"], "CASE_STATE_RESERVED");
    platform.stop().await;
}
