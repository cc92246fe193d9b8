//! An officer reads, returns and grants applications, and stops single cars.

use serde_json::{Value, json};
use tongguan_api::clearance::v1::LicenceBatch;

use super::{COLLEAGUE, give_to_rival, pluck, start_platform};
use crate::platform::{
    AUTHORITY, EXPORTER, OWN_OFFICER, Person, Platform, refusal_of, text, today,
};

fn batch_path(batch: &LicenceBatch, verb: &str) -> String {
    format!("/v1/licenceBatches/{}{verb}", batch.batch_id)
}

async fn grant(platform: &Platform, officer: Person, batch: &LicenceBatch, quantity: u32) -> Value {
    let licence = json!({ "licenceNumber": "26-65-100001", "issuer": "示例商务厅", "issued": today(), "quantity": quantity });
    platform
        .try_post(officer, &batch_path(batch, ":recordLicence"), licence)
        .await
}

async fn refuse_as_pair(platform: &Platform, case_id: &str) {
    for officer in [AUTHORITY, COLLEAGUE] {
        let refusal = json!({ "outcome": "OUTCOME_REFUSED", "reason": "the registration certificate has another date" });
        platform
            .post(officer, &format!("/v1/cases/{case_id}:override"), refusal)
            .await;
    }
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

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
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
