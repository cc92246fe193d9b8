//! Under the default settings, no car is certified or cleared against what is on record.

use serde_json::{Value, json};

use super::car::{Car, READY, list_objections, start_platform, unique_hash};
use crate::console_walk::forms::list_forms;
use crate::platform::{
    AUTHORITY, CUSTOMS, EXPORTER, OWN_OFFICER, Platform, TO_KAZAKHSTAN, permission, refusal_of,
    sample_car, text, today,
};

on_both_databases! { crate::databases::on_platform;
    document_needs_a_file_that_somebody_has_seen,
}

/// The boxes of a HEIC photograph of 512 by 512 pixels.
const HEIC: &[u8] = b"\0\0\0\x18ftypheic\0\0\0\0mif1heic\0\0\0\x28meta\0\0\0\0\0\0\0\x1ciprp\
    \0\0\0\x14ispe\0\0\0\0\0\0\x02\0\0\0\x02\0\0\0\0\x0emdatpixels";

impl Car<'_> {
    async fn record_history(&self, history: Value) {
        let path = self.vehicle_path(":recordHistory");
        self.post(&path, json!({ "history": history })).await;
    }

    /// Sends the form of a page whose address ends like this, with these values.
    async fn send_form(&self, page: &str, ending: &str, values: &[(&str, &str)]) {
        let session = self.platform.sign_in(EXPORTER).await;
        let html = session.get(page).await.text().await.unwrap();
        let mut forms = list_forms(&html, page).into_iter();
        let mut form = forms.find(|form| form.action.ends_with(ending)).unwrap();
        for (name, value) in values {
            form.set(name, value);
        }
        let response = form.send(&session).await;
        assert!(
            response.status().as_u16() < 400,
            "{:?}",
            response.text().await
        );
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn what_the_exporter_states_or_leaves_unclear_holds_the_car() {
    let platform = start_platform(|_| {}).await;

    let mut stolen = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    stolen.facts["vehicle.stolen"] = json!(true);
    assert_eq!(stolen.submit().await["state"], "CASE_STATE_REFUSED");

    let mut burnt = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    burnt.facts["vehicle.damage"] = json!(["fire"]);
    let case = burnt.submit().await;
    assert_eq!(list_objections(&case), ["CHECK-RECORDS-UNLIKE-INSPECTION"]);

    for (answer, objections) in [
        ("yes", &["CHECK-RECORDS-UNLIKE-INSPECTION"][..]),
        ("no", &[]),
    ] {
        let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
        let doubt = json!({ "place": "备注", "remark": "疑似泡水", "damage": "flood" });
        car.record_history(json!({ "unreadColumn": "备注", "doubts": [doubt] }))
            .await;
        assert_eq!(list_objections(&car.submit().await), ["CHECK-LIST-UNCLEAR"]);

        let page = format!("/console/cars/{}", car.case_id);
        assert!(
            platform
                .open_page(EXPORTER, &page)
                .await
                .contains("The list says “疑似泡水”")
        );
        car.send_form(
            &format!("{page}/vehicle"),
            "/vehicle",
            &[("answer:0:flood", answer)],
        )
        .await;
        assert_eq!(list_objections(&car.submit().await), objections);
    }
    platform.stop().await;
}

async fn document_needs_a_file_that_somebody_has_seen() {
    let platform = start_platform(|settings| settings.clearance.service.simulated = false).await;

    let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    car.data["documents"][0]["sha256"] = json!(unique_hash());
    assert_eq!(
        list_objections(&car.submit().await),
        ["CHECK-FILE-NOT-STORED"]
    );
    let path = car.case_path(":decide");
    let refusal = platform.try_post(OWN_OFFICER, &path, permission()).await;
    assert!(
        text(&refusal["message"]).contains("CHECK-FILE-NOT-STORED"),
        "{refusal}"
    );
    assert_eq!(
        platform.post(AUTHORITY, &path, permission()).await["state"],
        READY
    );

    let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    car.data["documents"][0]["sha256"] = json!(platform.upload_file(HEIC).await);
    assert_eq!(
        list_objections(&car.submit().await),
        ["CHECK-FILE-NOT-SEEN"]
    );
    let page = format!("/console/cars/{}", car.case_id);
    car.send_form(&page, "/confirm", &[]).await;
    assert_eq!(car.submit().await["state"], READY);
    assert!(
        platform
            .open_page(EXPORTER, &page)
            .await
            .contains("We could not look into this file")
    );
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn licence_is_refused_for_an_odd_number_and_right_after_an_order_to_rectify() {
    let platform = start_platform(|_| {}).await;
    let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    car.submit().await;
    let path = format!("{}:recordLicence", car.apply().await);
    let record = async |number: &str| {
        let licence = json!({ "licenceNumber": number, "issuer": "商务厅", "issued": today(), "quantity": 1 });
        platform.try_post(AUTHORITY, &path, licence).await
    };

    assert_eq!(refusal_of(&record("TODO").await), "INVALID_FIELDS");
    let reserve = platform.certificate_path(":reserve").await;
    let refusal = platform
        .try_post(CUSTOMS, &reserve, json!({ "movement": "123" }))
        .await;
    assert_eq!(refusal_of(&refusal), "INVALID_FIELDS");

    let standing = format!(
        "/v1/exporters/{}/standing",
        text(&car.data["exporter"]["code"])
    );
    let order = json!({ "creditState": "CREDIT_STATE_RECTIFICATION_ORDERED", "reason": "false data were found" });
    platform.post(AUTHORITY, &standing, order).await;
    assert_eq!(refusal_of(&record("26-AB-300002").await), "LICENCE_RULE");
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn each_theft_mark_that_the_exporter_removes_needs_a_confirmation() {
    let platform = Platform::with_car(sample_car(TO_KAZAKHSTAN)).await;
    let path = platform.vehicle_path(":recordStatus");

    for _ in 0..2 {
        platform
            .post(EXPORTER, &path, json!({ "letters": ["C"] }))
            .await;
        platform.wait_for_suspension("prohibited situation").await;
        platform
            .post(OWN_OFFICER, &path, json!({ "letters": ["A"] }))
            .await;
        assert_eq!(
            platform.verify(CUSTOMS, "SIDE_EXPORT").await["verdict"],
            "VERDICT_REVOKED"
        );
        platform
            .wait_for_suspension("in the exporter's favour")
            .await;

        let confirmed = platform.permit_as_pair(AUTHORITY).await;
        assert_eq!(refusal_of(&confirmed), "", "{confirmed}");
        assert_eq!(
            platform.verify(CUSTOMS, "SIDE_EXPORT").await["verdict"],
            "VERDICT_VALID"
        );
    }
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn customs_stops_a_real_car_of_a_simulated_issuer_and_names_that_cause() {
    let platform = start_platform(|_| {}).await;
    let mut car = Car::take_on(&platform, TO_KAZAKHSTAN).await;
    car.submit().await;
    car.certify().await;

    let path = car.certificate_path(":reserve").await;
    let request = json!({ "movement": "940220260000000001", "acceptTest": false });
    let refusal = platform.try_post(CUSTOMS, &path, request).await;

    assert_eq!(refusal_of(&refusal), "DECLARATION_REFUSED");
    assert!(
        text(&refusal["message"]).contains("ISSUER_SIMULATED"),
        "{refusal}"
    );
    platform.stop().await;
}
