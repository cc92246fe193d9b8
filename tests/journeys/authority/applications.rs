//! An officer reads, returns and grants applications, and stops single cars.

use serde_json::{Value, json};
use tongguan_api::clearance::v1::LicenceBatch;

use super::{COLLEAGUE, give_to_rival, pluck, start_platform};
use crate::platform::{
    AUTHORITY, EXPORTER, OTHER_COMPANY, OWN_OFFICER, Person, Platform, SCAN, permission,
    refusal_of, text, today,
};

on_both_databases! { crate::databases::on_platform;
    officer_bars_lifts_and_revokes_from_the_page_of_a_car,
}

fn batch_path(batch: &LicenceBatch, verb: &str) -> String {
    format!("/v1/licenceBatches/{}{verb}", batch.batch_id)
}

async fn grant(platform: &Platform, officer: Person, batch: &LicenceBatch, quantity: u32) -> Value {
    // The rival's licence has the same number, as customs writes it.
    let number = if batch.exporter_code == OTHER_COMPANY {
        "2665100001"
    } else {
        "26-65-100001"
    };
    let licence = json!({ "licenceNumber": number, "issuer": "示例商务厅", "issued": today(), "quantity": quantity });
    platform
        .try_post(officer, &batch_path(batch, ":recordLicence"), licence)
        .await
}

async fn refuse(platform: &Platform, officer: Person, case_id: &str) {
    let refusal = json!({ "outcome": "OUTCOME_REFUSED", "reason": "the registration certificate has another date" });
    platform
        .post(officer, &format!("/v1/cases/{case_id}:override"), refusal)
        .await;
}

async fn refuse_as_pair(platform: &Platform, case_id: &str) {
    for officer in [AUTHORITY, COLLEAGUE] {
        refuse(platform, officer, case_id).await;
    }
}

/// A platform on which an application for one car waits, and the id of its case.
async fn platform_with_application() -> (Platform, LicenceBatch, String) {
    let platform = start_platform().await;
    let batch = platform
        .apply_for_licence("demo", &platform.build_applied_cars()[..1])
        .await;
    let case_id = batch.schedule[0].case_id.clone();
    (platform, batch, case_id)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn application_shows_age_mileage_letter_and_retyped_date() {
    let platform = start_platform().await;
    let mut cars = platform.build_applied_cars();
    cars[1].dossier.files.clear();
    let batch = platform.apply_for_licence("demo", &cars).await;

    let application = platform
        .get(AUTHORITY, &batch_path(&batch, "/application"))
        .await;
    let page = platform
        .open_page(AUTHORITY, &format!("/console/batches/{}", batch.batch_id))
        .await;

    assert_eq!(
        pluck(&application["cars"], "days"),
        [181, 20, 200, 186, 395]
    );
    assert_eq!(
        pluck(&application["cars"], "odometerKm"),
        [12, 35, 48, 620, 21_400]
    );
    for words in [
        text(&platform.car["exporter"]["name"]),
        "霍尔果斯口岸通达机动车检测有限公司",
        "Declared, without its file",
        "was 10 February 2026, changed to 14 August 2025",
    ] {
        assert!(page.contains(words), "{words}: {page}");
    }
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn returned_application_shows_its_reason_and_can_be_submitted_again() {
    let platform = start_platform().await;
    let batch = platform
        .apply_for_licence("demo", &platform.build_applied_cars()[..2])
        .await;
    refuse_as_pair(&platform, &batch.schedule[0].case_id).await;

    platform
        .post(
            AUTHORITY,
            &batch_path(&batch, ":return"),
            json!({ "reason": "合同缺少盖章" }),
        )
        .await;

    assert!(
        platform
            .open_page(EXPORTER, "/console")
            .await
            .contains("合同缺少盖章")
    );
    let open = platform
        .get(AUTHORITY, "/v1/licenceBatches?state=STATE_OPEN")
        .await;
    assert_eq!(pluck(&open["batches"], "declaredQuantity"), [1]);
    assert_eq!(
        refusal_of(&grant(&platform, AUTHORITY, &batch, 1).await),
        "ILLEGAL_TRANSITION"
    );

    platform
        .post(EXPORTER, &batch_path(&batch, ":submit"), json!({}))
        .await;
    assert_eq!(
        grant(&platform, AUTHORITY, &batch, 1).await["state"],
        "STATE_LICENSED"
    );
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn licence_covers_the_cars_that_were_not_refused() {
    let platform = start_platform().await;
    let batch = platform
        .apply_for_licence("demo", &platform.build_applied_cars()[..2])
        .await;
    refuse_as_pair(&platform, &batch.schedule[0].case_id).await;

    let for_both = grant(&platform, AUTHORITY, &batch, 2).await;
    let for_one = grant(&platform, AUTHORITY, &batch, 1).await;

    assert_eq!(refusal_of(&for_both), "LICENCE_RULE");
    assert_eq!(
        pluck(&for_one["schedule"], "vin"),
        [batch.schedule[1].vin.as_str()]
    );
    for (line, state) in batch
        .schedule
        .iter()
        .zip(["CASE_STATE_REFUSED", "CASE_STATE_CERTIFIED"])
    {
        platform
            .wait_for(EXPORTER, &format!("/v1/cases/{}", line.case_id), |case| {
                case["state"] == state
            })
            .await;
    }
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn one_licence_number_for_two_exporters_takes_two_officers() {
    let platform = start_platform().await;
    let mut cars = platform.build_applied_cars();
    let first = platform.apply_for_licence("demo", &cars[..1]).await;
    grant(&platform, AUTHORITY, &first, 1).await;

    for (tenant, index) in [("demo", 3), ("north", 4)] {
        give_to_rival(&mut cars[index]);
        let batch = platform
            .apply_for_licence(tenant, &cars[index..=index])
            .await;

        for (officer, refusal) in [
            (
                Person {
                    tenant,
                    ..OWN_OFFICER
                },
                "AUTHORITY_REQUIRED",
            ),
            (AUTHORITY, "SECOND_PERSON_REQUIRED"),
            (AUTHORITY, "SECOND_PERSON_REQUIRED"),
            (COLLEAGUE, ""),
        ] {
            assert_eq!(
                refusal_of(&grant(&platform, officer, &batch, 1).await),
                refusal,
                "{tenant}"
            );
        }
    }
    platform.stop().await;
}

async fn officer_bars_lifts_and_revokes_from_the_page_of_a_car() {
    let platform = start_platform().await;
    let officer = platform.sign_in(AUTHORITY).await;
    let car = format!("/console/cars/{}", platform.case_id);

    officer
        .post(
            &format!("{car}/bar"),
            "kind=KIND_SEIZED&reference=2026-17&reason=court+order",
        )
        .await;
    platform
        .wait_for_case(|case| case["suspendedBecause"].is_string())
        .await;
    assert!(
        platform
            .open_page(AUTHORITY, "/console/desk")
            .await
            .contains(&car)
    );

    let bars = platform
        .get(AUTHORITY, &platform.vehicle_path("/bars"))
        .await;
    let lift = format!("{car}/bars/{}/lift", text(&bars["bars"][0]["id"]));
    assert!(platform.open_page(AUTHORITY, &car).await.contains(&lift));
    officer.post(&lift, "reason=released").await;
    platform
        .wait_for_case(|case| case["suspendedBecause"].is_null())
        .await;

    let too_short = officer
        .post(&format!("{car}/revoke"), "reason=forged")
        .await;
    assert!(
        too_short
            .text()
            .await
            .unwrap()
            .contains(r#"value="forged""#)
    );
    officer
        .post(&format!("{car}/revoke"), "reason=the+contract+is+forged")
        .await;
    assert_eq!(platform.case().await["state"], "CASE_STATE_INVALIDATED");
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn proposed_refusal_holds_the_licence_until_an_authority_drops_it() {
    let (platform, batch, case_id) = platform_with_application().await;
    let case = format!("/v1/cases/{case_id}");
    let bars = format!("/v1/vehicles/{}/bars", batch.schedule[0].vin);
    let drop_as = async |officer| {
        platform
            .try_post(
                officer,
                &format!("{case}:dropOverrideProposal"),
                json!({ "reason": "the wrong car" }),
            )
            .await
    };
    refuse(&platform, AUTHORITY, &case_id).await;
    platform
        .wait_for(AUTHORITY, &bars, |response| response["bars"].is_array())
        .await;

    assert_eq!(
        refusal_of(&grant(&platform, COLLEAGUE, &batch, 1).await),
        "LICENCE_RULE"
    );
    assert_eq!(
        refusal_of(&drop_as(OWN_OFFICER).await),
        "AUTHORITY_REQUIRED"
    );
    assert_eq!(refusal_of(&drop_as(COLLEAGUE).await), "");

    assert_eq!(
        refusal_of(&grant(&platform, COLLEAGUE, &batch, 1).await),
        ""
    );
    platform
        .wait_for(EXPORTER, &case, |case| {
            case["state"] == "CASE_STATE_CERTIFIED"
        })
        .await;
    assert!(
        !platform
            .open_page(AUTHORITY, "/console/desk")
            .await
            .contains(&case_id)
    );
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn refused_car_is_blocked_until_two_officers_lift_the_refusal() {
    let (platform, batch, case_id) = platform_with_application().await;
    refuse_as_pair(&platform, &case_id).await;
    let bars = format!("/v1/vehicles/{}/bars", batch.schedule[0].vin);
    platform
        .wait_for(AUTHORITY, &bars, |response| response["bars"].is_array())
        .await;
    let car = format!("/v1/cars/{case_id}");
    assert_eq!(
        platform.get(EXPORTER, &car).await["nextStep"]["state"],
        "TASK_STATE_BLOCKED"
    );

    for officer in [AUTHORITY, COLLEAGUE] {
        platform
            .post(
                officer,
                &format!("/v1/cases/{case_id}:override"),
                permission(),
            )
            .await;
    }

    platform
        .wait_for(AUTHORITY, &bars, |response| response["bars"].is_null())
        .await;
    assert_eq!(
        platform.get(EXPORTER, &car).await["caseState"],
        "CASE_STATE_READY"
    );
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn returned_car_takes_a_scan_and_its_next_application_shows_the_return() {
    let (platform, batch, case_id) = platform_with_application().await;
    platform
        .post(
            AUTHORITY,
            &batch_path(&batch, ":return"),
            json!({ "reason": "请补交发票" }),
        )
        .await;

    let scan = json!({ "sha256": platform.upload_file(SCAN).await, "code": "commercial-invoice", "caseIds": [case_id] });
    let attached = platform
        .post(
            EXPORTER,
            "/v1/cars:batchAttachScans",
            json!({ "scans": [scan] }),
        )
        .await;
    assert_eq!(attached["results"][0]["problem"], Value::Null);
    let case = format!("/v1/cases/{case_id}");
    platform.submit_car(EXPORTER, &case_id).await;
    platform.wait_for_decision(EXPORTER, &case).await;
    let formed = platform
        .post(
            EXPORTER,
            "/v1/licenceBatches:form",
            json!({ "caseIds": [case_id] }),
        )
        .await;

    let page = format!(
        "/console/batches/{}",
        text(&formed["batches"][0]["batchId"])
    );
    assert!(
        platform
            .open_page(AUTHORITY, &page)
            .await
            .contains("earlier application: 请补交发票")
    );
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn application_that_was_submitted_anew_is_not_granted_unread() {
    let (platform, batch, _) = platform_with_application().await;
    let read_at = batch.submit_time.unwrap();
    platform
        .post(
            COLLEAGUE,
            &batch_path(&batch, ":return"),
            json!({ "reason": "no seal" }),
        )
        .await;
    platform
        .post(EXPORTER, &batch_path(&batch, ":submit"), json!({}))
        .await;

    let form = format!(
        "batch={id}&number:{id}=26-65-100001&issuer=office&issued=2026-03-02&quantity=1&submission={}.{}",
        read_at.seconds,
        read_at.nanos,
        id = batch.batch_id
    );
    let response = platform
        .sign_in(AUTHORITY)
        .await
        .post("/console/licences", &form)
        .await;

    assert!(response.text().await.unwrap().contains("Read it again"));
    let record = async |submit_time: &Value| {
        let licence = json!({ "licenceNumber": "26-65-100001", "issuer": "示例商务厅", "issued": today(), "quantity": 1, "submitTime": submit_time });
        platform
            .try_post(AUTHORITY, &batch_path(&batch, ":recordLicence"), licence)
            .await
    };
    let current = platform.get(AUTHORITY, &batch_path(&batch, "")).await;
    assert_eq!(refusal_of(&record(&json!(read_at)).await), "ETAG_MISMATCH");
    assert_eq!(
        record(&current["submitTime"]).await["state"],
        "STATE_LICENSED"
    );
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn refusal_that_the_exporters_officer_proposed_does_not_hold_the_page() {
    let (platform, batch, case_id) = platform_with_application().await;

    refuse(&platform, OWN_OFFICER, &case_id).await;

    let page = platform
        .open_page(AUTHORITY, &format!("/console/batches/{}", batch.batch_id))
        .await;
    assert!(page.contains(r#"id="grant""#));
    assert_eq!(
        grant(&platform, AUTHORITY, &batch, 1).await["state"],
        "STATE_LICENSED"
    );
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn exporter_alone_sees_the_looks_at_its_vehicle_and_its_inspection() {
    let platform = start_platform().await;

    platform.get(AUTHORITY, &platform.vehicle_path("")).await;
    platform
        .get(
            AUTHORITY,
            &format!("/v1/inspections/{}", text(&platform.inspection["id"])),
        )
        .await;

    for (reader, is_shown) in [(EXPORTER, true), (EXPORTER.of(OTHER_COMPANY), false)] {
        let page = platform.open_page(reader, "/console/visits").await;
        assert_eq!(
            page.contains(text(&platform.car["vehicle"]["vin"])),
            is_shown
        );
        assert_eq!(page.contains("Viewed an inspection"), is_shown);
    }
    platform.stop().await;
}
