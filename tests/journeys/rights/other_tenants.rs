//! Another tenant exports the holder's car on its own word. That only asks an authority, and the car still leaves once.

use serde_json::{Value, json};

use super::parties::{HOLDER_CODE, OUTSIDE_OFFICER, OUTSIDER, OWN_CUSTOMS, day};
use crate::platform::{
    AUTHORITY, CUSTOMS, EXPORTER, OWN_OFFICER, Person, Platform, names_rule, path_of_formed_batch,
    refusal_of, text,
};

on_both_databases! { crate::databases::on_platform;
    exit_that_an_authority_recorded_is_neither_disputed_nor_undone,
}

const DECLARATION: &str = "940220260000000001";

/// In these tests the first tenant is the dishonest one, and the car's owner works in the second.
const OWNER: Person = OUTSIDER;

/// How far the first tenant takes the car with its own officers.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Claim {
    Certified,
    Used,
    Exited,
    Deregistered,
}

impl Platform {
    async fn with_claim(claim: Claim) -> Self {
        let platform = Self::with_certified_car().await;
        if claim >= Claim::Used {
            let movement = json!({ "movement": DECLARATION });
            let reserve = platform.certificate_path(":reserve").await;
            let reservation = platform.post(OWN_CUSTOMS, &reserve, movement).await;
            let request = json!({ "reservationId": reservation["reservationId"] });
            platform
                .post(
                    OWN_CUSTOMS,
                    &platform.certificate_path(":consume").await,
                    request,
                )
                .await;
        }
        if claim >= Claim::Exited {
            let exit =
                json!({ "date": day(3, 2), "port": "霍尔果斯", "declarationNumber": DECLARATION });
            platform
                .post(OWN_CUSTOMS, &platform.case_path(":recordExit"), exit)
                .await;
        }
        if claim >= Claim::Deregistered {
            let request = json!({ "caseIds": [platform.case_id], "date": day(3, 2), "document": "ZX-000001" });
            let reported = platform
                .post(EXPORTER, "/v1/cars:batchReportDeregistrations", request)
                .await;
            assert_eq!(reported["results"][0]["problem"], Value::Null);
            let request = json!({ "date": day(3, 2), "reason": "EXPORTED" });
            platform
                .post(EXPORTER, &platform.vehicle_path(":deregister"), request)
                .await;
        }
        platform
    }

    /// The owner takes the same car as far as it gets. Returns the path of its case.
    async fn submit_as_owner(&self) -> String {
        format!("/v1/cases/{}", self.run(OWNER.tenant, &self.car).await)
    }

    /// The owner applies for the licence of a READY case, and an authority records it. Returns the case once it is certified.
    async fn certify_as_owner(&self, case: &Value) -> Value {
        let cases = json!({ "caseIds": [case["caseId"]] });
        let path = path_of_formed_batch(&self.post(OWNER, "/v1/licenceBatches:form", cases).await);
        self.post(OWNER, &format!("{path}:submit"), json!({})).await;
        let licence = json!({ "licenceNumber": "26-AB-100002", "issuer": "商务厅", "issued": day(3, 2), "quantity": 1 });
        self.post(AUTHORITY, &format!("{path}:recordLicence"), licence)
            .await;

        let path = format!("/v1/cases/{}", text(&case["caseId"]));
        self.wait_for(OWNER, &path, |case| case["state"] != "CASE_STATE_LICENSED")
            .await
    }
}

fn permission() -> Value {
    json!({ "outcome": "OUTCOME_READY", "reason": "the owner has shown the car and its papers" })
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn export_on_a_tenants_own_word_asks_an_authority_whose_permission_revokes_it() {
    for claim in [Claim::Certified, Claim::Used, Claim::Deregistered] {
        let platform = Platform::with_claim(claim).await;
        let certificate = platform.certificate_path("").await;

        let path = platform.submit_as_owner().await;
        let held = platform.get(OWNER, &path).await;
        let decide = format!("{path}:decide");
        let by_own_officer = platform
            .try_post(OUTSIDE_OFFICER, &decide, permission())
            .await;

        assert_eq!(held["state"], "CASE_STATE_NEEDS_INFORMATION", "{claim:?}");
        assert!(names_rule(&held, "HOLD-CERTIFIED-ELSEWHERE"), "{held}");
        assert!(!held.to_string().contains(&platform.case_id));
        assert_eq!(refusal_of(&by_own_officer), "AUTHORITY_REQUIRED");

        let ready = platform.post(AUTHORITY, &decide, permission()).await;

        assert_eq!(platform.case().await["state"], "CASE_STATE_INVALIDATED");
        assert_eq!(
            platform.get(EXPORTER, &certificate).await["state"],
            "STATE_REVOKED"
        );
        let certified = platform.certify_as_owner(&ready).await;
        assert_eq!(certified["state"], "CASE_STATE_CERTIFIED", "{certified}");

        // The owner's certificate rests on an authority's licence, so nobody disputes it.
        let request = platform.case_request(platform.vin(), HOLDER_CODE);
        let again = platform.try_post(EXPORTER, "/v1/cases", request).await;
        assert_eq!(refusal_of(&again), "VEHICLE_EXPORTED");
        platform.stop().await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn tenant_that_lost_a_dispute_cannot_certify_the_car_again_on_its_own_word() {
    let mut platform = Platform::with_claim(Claim::Certified).await;
    let path = platform.submit_as_owner().await;
    platform
        .post(AUTHORITY, &format!("{path}:decide"), permission())
        .await;

    platform.open_case_again().await;
    let held = platform.submit_again().await;

    assert!(names_rule(&held, "HOLD-AWARDED-ELSEWHERE"), "{held}");
    assert_eq!(
        refusal_of(&platform.permit_as_pair(OWN_OFFICER).await),
        "AUTHORITY_REQUIRED"
    );
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn authority_undoes_an_exit_that_a_tenant_recorded_itself() {
    let reason = json!({ "reason": "this car never came to the border" });
    let clerical_error =
        json!({ "reason": "this car never came to the border", "clericalError": true });

    for (own, authority, verb, request) in [
        (OWN_CUSTOMS, CUSTOMS, ":undoUse", reason),
        (OWN_OFFICER, AUTHORITY, ":invalidate", clerical_error),
    ] {
        let platform = Platform::with_claim(Claim::Exited).await;
        let path = platform.certificate_path(verb).await;

        let by_own_officer = platform.try_post(own, &path, request.clone()).await;
        let certificate = platform.post(authority, &path, request).await;

        assert_ne!(refusal_of(&by_own_officer), "", "{verb}");
        assert_eq!(certificate["state"], "STATE_REVOKED", "{verb}");
        let movements = platform.get(AUTHORITY, "/v1/openMovements").await;
        assert!(
            !movements.to_string().contains(&platform.case_id),
            "{movements}"
        );
        let owners_case = platform.get(OWNER, &platform.submit_as_owner().await).await;
        assert!(
            !names_rule(&owners_case, "HOLD-CERTIFIED-ELSEWHERE"),
            "{owners_case}"
        );
        assert!(
            !owners_case["decision"].to_string().contains("HOLD-"),
            "{owners_case}"
        );
        platform.stop().await;
    }
}

async fn exit_that_an_authority_recorded_is_neither_disputed_nor_undone() {
    let platform = Platform::with_certified_car().await;
    platform.export().await;
    let reason = json!({ "reason": "this car never came to the border" });

    let request = platform.case_request(platform.vin(), HOLDER_CODE);
    let opened = platform.try_post(OWNER, "/v1/cases", request).await;
    let undone = platform
        .try_post(
            CUSTOMS,
            &platform.certificate_path(":undoUse").await,
            reason.clone(),
        )
        .await;
    let revoked = platform
        .try_post(
            AUTHORITY,
            &platform.certificate_path(":invalidate").await,
            reason,
        )
        .await;

    assert_eq!(refusal_of(&opened), "VEHICLE_EXPORTED");
    assert_eq!(refusal_of(&undone), "ILLEGAL_TRANSITION");
    assert_eq!(refusal_of(&revoked), "CERTIFICATE_USED");
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn export_on_a_tenants_own_word_stays_once_customs_abroad_has_seen_the_car() {
    let platform = Platform::with_claim(Claim::Exited).await;
    let path = platform.certificate_path("").await;
    let presented = json!({ "qrText": platform.get(EXPORTER, &path).await["qrText"] });
    let customs_abroad = Person {
        tenant: "customs-abroad",
        ..CUSTOMS
    };
    platform
        .post(customs_abroad, "/v1/certificates:recordArrival", presented)
        .await;

    let request = platform.case_request(platform.vin(), HOLDER_CODE);
    let opened = platform.try_post(OWNER, "/v1/cases", request).await;
    let reason = json!({ "reason": "this car never came to the border" });
    let undone = platform
        .try_post(CUSTOMS, &format!("{path}:undoUse"), reason)
        .await;

    assert_eq!(refusal_of(&opened), "VEHICLE_EXPORTED");
    assert_eq!(refusal_of(&undone), "CERTIFICATE_USED");
    platform.stop().await;
}
