//! A refused or foreign act at most asks an officer, and shows no owner's papers.

use reqwest::Method;
use serde_json::{Value, json};
use tongguan_access::Role;
use tongguan_vocabulary::Vin;

use super::parties::{
    AGENT, EXPORTER_WITHOUT_COMPANY, HOLDER_CODE, OWN_CUSTOMS, RIVAL, RIVAL_CODE, RIVALS_BODY,
};
use crate::platform::{
    AUTHORITY, EXPORTER, OWN_OFFICER, Person, Platform, names_rule, permission, refusal_of, text,
};

const OTHER_VIN: &str = "LSVWY4180KN246094";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn rivals_registration_leaves_the_certificate_valid_and_asks_at_the_next_submission() {
    for (field, value, refusal) in [
        ("engine_number", "OTHER12345", "VIN_TAKEN"),
        ("vin", OTHER_VIN, ""),
    ] {
        let mut platform = Platform::with_certified_car().await;
        let mut vehicle = platform.car["vehicle"].clone();
        vehicle[field] = json!(value);

        let registration = platform
            .try_post(RIVAL, "/v1/vehicles", json!({ "vehicle": vehicle }))
            .await;
        let reservation = platform.reserve().await;
        let revocation = json!({ "reason": "the case is opened again", "clericalError": true });
        platform
            .post(
                AUTHORITY,
                &platform.certificate_path(":invalidate").await,
                revocation,
            )
            .await;
        platform.open_case_again().await;
        let case = platform.submit_again().await;

        assert_eq!(refusal_of(&registration), refusal);
        assert_eq!(refusal_of(&reservation), "", "{reservation}");
        assert!(names_rule(&case, "REGISTRY-CLAIMED-BY-OTHER-PARTY"));
        assert_eq!(refusal_of(&platform.permit_alone(AUTHORITY).await), "");
        platform.stop().await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn officer_of_a_company_acts_only_on_its_cars() {
    let platform = Platform::with_certified_car().await;
    let revocation = platform.certificate_path(":invalidate").await;
    let reason = json!({ "reason": "we have looked at the car" });

    for (officer, path, request) in [
        (OWN_OFFICER, revocation.clone(), reason.clone()),
        (OWN_OFFICER, platform.case_path(":decide"), permission()),
        (OWN_OFFICER, platform.case_path(":override"), permission()),
        (
            OWN_OFFICER,
            platform.vehicle_path(":recordStatus"),
            json!({ "letters": ["C"] }),
        ),
        (
            OWN_OFFICER,
            platform.vehicle_path(":readOwner"),
            json!({ "purpose": "licence application" }),
        ),
        (
            OWN_CUSTOMS,
            platform.certificate_path(":reserve").await,
            json!({ "movement": "940220260000000002" }),
        ),
    ] {
        let response = platform
            .try_post(officer.of(RIVAL_CODE), &path, request)
            .await;

        assert!(
            ["NOT_EXPORTER_OF_RECORD", "NOT_FOUND"].contains(&refusal_of(&response)),
            "{path}: {response}"
        );
    }
    platform
        .post(OWN_OFFICER.of(HOLDER_CODE), &revocation, reason)
        .await;
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn agent_that_also_audits_reads_everything_and_writes_as_an_agent() {
    let platform = Platform::with_certified_car().await;
    let auditor = Person {
        second_role: Some(Role::Auditor),
        ..AGENT
    };

    let case = platform.get(auditor, &platform.case_path("")).await;
    let theft = platform
        .try_post(
            auditor,
            &platform.vehicle_path(":recordStatus"),
            json!({ "letters": ["C"] }),
        )
        .await;

    assert_eq!(case["state"], "CASE_STATE_CERTIFIED");
    assert_eq!(refusal_of(&theft), "MANDATE_MISSING");
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn body_that_a_rival_invited_gets_no_orders_of_the_holder() {
    let platform = Platform::with_certified_car().await;
    platform.invite_body(RIVALS_BODY, RIVAL_CODE).await;
    let case = platform
        .post(
            EXPORTER,
            "/v1/cases",
            platform.case_request(OTHER_VIN, HOLDER_CODE),
        )
        .await;

    let order = json!({ "caseIds": [case["caseId"]], "inspectionBody": RIVALS_BODY.organisation });
    let response = platform
        .try_post(EXPORTER, "/v1/cars:batchRequestInspections", order)
        .await;

    assert!(
        response.to_string().contains("invited by another company"),
        "{response}"
    );
    assert_eq!(
        platform.get(RIVALS_BODY, "/v1/inspectionOrders").await,
        json!({})
    );
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn only_an_officer_of_the_whole_tenant_opens_an_invited_body_to_all() {
    let platform = Platform::with_certified_car().await;
    let id = platform.invite_body(RIVALS_BODY, RIVAL_CODE).await;
    let path = format!("/v1/inspectionBodies/{}", text(&id));
    let etag = platform.get(OWN_OFFICER, &path).await["etag"].take();
    let request = json!({ "body": { "etag": etag }, "updateMask": "invitedBy" });

    for (officer, status) in [(OWN_OFFICER.of(RIVAL_CODE), 403), (OWN_OFFICER, 200)] {
        let response = platform
            .send(officer, Method::PATCH, &path, request.to_string().into())
            .await;

        assert_eq!(response.status(), status, "{:?}", response.text().await);
    }
    assert_eq!(
        platform.get(OWN_OFFICER, &path).await["invitedBy"],
        Value::Null
    );
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn exporter_reads_an_owner_only_if_the_author_or_an_officer_gave_it_the_car() {
    let platform = Platform::with_certified_car().await;
    let staff = EXPORTER_WITHOUT_COMPANY;
    let read_phone = async |reader, vin: &str| {
        let path = format!("/v1/vehicles/{vin}:readOwner");
        let purpose = json!({ "purpose": "licence application" });
        platform.try_post(reader, &path, purpose).await["owner"]["phone"].take()
    };
    let cases = [
        (RIVAL, None, true),
        (AGENT, Some(RIVAL), false),
        (AGENT, Some(AGENT), true),
        (OWN_OFFICER, None, false),
        (OWN_OFFICER, Some(RIVAL), false),
        (OWN_OFFICER, Some(AGENT), false),
        (OWN_OFFICER, Some(OWN_OFFICER), true),
        (staff, Some(staff), true),
        (staff, None, false),
    ];
    let vin_of = |index: usize| {
        let vin: Vin = format!("LSVWY4180KN24610{index}").parse().unwrap();
        vin.with_check_digit().to_string()
    };

    // Each author names the same person, with a phone number of its own.
    for (index, (author, recorder, _)) in cases.into_iter().enumerate() {
        let mut vehicle = platform.car["vehicle"].clone();
        vehicle["vin"] = json!(vin_of(index));
        let owner = json!({ "name": "试验用户甲", "documentType": "passport", "documentNumber": "E00000001", "phone": author.name });
        platform
            .post(
                author,
                "/v1/vehicles",
                json!({ "vehicle": vehicle, "owner": owner }),
            )
            .await;
        if let Some(recorder) = recorder {
            let mut transfer = platform.car["transfer"].clone();
            transfer["exporter"] = json!(RIVAL_CODE);
            let path = format!("/v1/vehicles/{}:recordTransferPendingExport", vin_of(index));
            platform
                .post(recorder, &path, json!({ "transfer": transfer }))
                .await;
        }
    }

    // To correct the day of a transfer, the exporter undoes it and records it again.
    for index in [4, 6] {
        let path = format!("/v1/vehicles/{}:recordTransferPendingExport", vin_of(index));
        let mut request = json!({ "transfer": platform.car["transfer"], "undoBecause": "the day was wrong", "document": "A-0" });
        request["transfer"]["exporter"] = json!(RIVAL_CODE);
        platform.post(RIVAL, &path, request.clone()).await;
        request["undoBecause"] = json!("");
        platform.post(RIVAL, &path, request).await;
    }

    for (index, (author, _, is_readable)) in cases.into_iter().enumerate() {
        let expected = json!(is_readable.then_some(author.name));
        assert_eq!(read_phone(RIVAL, &vin_of(index)).await, expected, "{index}");
    }
    let colleague = Person {
        name: "yang",
        ..staff
    };
    assert_eq!(read_phone(staff, &vin_of(8)).await, staff.name);
    assert_eq!(read_phone(colleague, &vin_of(8)).await, Value::Null);
    platform.stop().await;
}
