//! The table of rights of the inspection intake, on a report with a photograph; and the word of a rival's body.

use reqwest::Method;
use serde_json::{Value, json};
use tongguan_certificate::Digest;

use super::parties::{AGENT, BODY, HOLDER_CODE, OTHER_AGENT, RIVAL, RIVAL_CODE, RIVALS_BODY, day};
use super::table::{OFFICERS, OWN_OFFICERS, Row, assert_table_is_complete};
use crate::platform::{
    AUTHORITY, BLANK_PNG, EXPORTER, OWN_OFFICER, Platform, mark_as_not_met, refusal_of, text,
};

on_both_databases! { crate::databases::on_platform;
    each_method_reaches_an_inspection_only_for_those_with_the_right,
}

const SERVICES: [&str; 2] = [
    "tongguan.inspection.v1.InspectionIntake",
    "tongguan.inspection.v1.InspectionPapers",
];

/// Methods that name no party's record, that stream, or that need an anomaly. Their own tests check the right.
const ELSEWHERE: [&str; 11] = [
    "RegisterBody",
    "GetBody",
    "ListBodies",
    "GetCatalogue",
    "GetInspectionForm",
    "UploadEvidence",
    "GetEvidenceUpload",
    "ReadVinPlate",
    "WatchInspections",
    "ListAnomalies",
    "ResolveAnomaly",
];

const DRAFT: &str = "01a29436-3818-703f-958a-b54a1ccf8cba";

impl Platform {
    /// The car's body reports again, with a stored photograph. Returns the inspection and the photograph's path.
    async fn inspect_with_photograph(&self) -> (Value, String) {
        let sha256 = Digest::of(BLANK_PNG).to_string();
        let path = format!("/v1/evidence/{sha256}");
        let upload = self
            .send(BODY, Method::PUT, &path, BLANK_PNG.to_vec())
            .await;
        assert!(upload.status().is_success(), "{:?}", upload.text().await);

        let mut report = self.report_of_day(25);
        report["evidence"][0]["sha256"] = json!(sha256);
        (self.submit_report(report).await, path)
    }
}

fn reading_rows(platform: &Platform, id: &str, photograph: &str) -> Vec<Row> {
    let vin = platform.vin();
    let first_id = text(&platform.inspection["id"]);
    let in_lists = [&OWN_OFFICERS[..], &[EXPORTER, BODY]].concat();
    let in_tenant = [&in_lists[..], &[AGENT, OTHER_AGENT]].concat();
    let readers = [&OFFICERS[..], &[EXPORTER, BODY, AGENT, OTHER_AGENT]].concat();
    let supervised = [&OFFICERS[..], &[EXPORTER, BODY]].concat();
    let compare =
        format!("/v1/inspections:compare?vin={vin}&inspections={id}&inspections={first_id}");

    vec![
        Row::get("GetInspection", format!("/v1/inspections/{id}"), &readers),
        Row::get(
            "PrintInspectionReport",
            format!("/v1/inspections/{id}:print"),
            &readers,
        ),
        Row::get("CompareInspections", compare, &readers),
        Row::get("ReadEvidence", photograph, &readers),
        Row::post(
            "BatchFindInspections",
            "/v1/inspections:batchFind",
            &json!({ "vins": [vin] }),
            &in_tenant,
        )
        .showing(id),
        Row::get("ListInspections", "/v1/inspections", &supervised).showing(id),
        Row::get("ListInspectionVisits", "/v1/inspectionVisits", &in_lists).showing(id),
    ]
}

fn writing_rows(platform: &Platform, id: &str) -> Vec<Row> {
    let body_path = format!(
        "/v1/inspectionBodies/{}",
        text(&platform.inspection["report"]["body"])
    );
    let report = |day| json!({ "report": platform.report_of_day(day) });
    let draft =
        json!({ "draft": { "id": DRAFT, "revision": 1, "report": platform.report_of_day(28) } });
    let correction =
        json!({ "report": platform.report_of_day(25), "reason": "a value was mistyped" });
    let reason = json!({ "reason": "another car was on the bench" });
    let update = json!({ "body": { "name": "通达", "etag": "v9" }, "updateMask": "name" });
    let suspension =
        json!({ "suspension": { "from": day(3, 2), "reason": "its rollers are not calibrated" } });

    vec![
        Row::post("SubmitInspection", "/v1/inspections", &report(26), &[BODY]),
        Row::post(
            "BatchSubmitInspections",
            "/v1/inspections:batchSubmit",
            &json!({ "inspections": [report(27)] }),
            &[BODY],
        ),
        Row::post(
            "SaveInspectionDraft",
            "/v1/inspectionDrafts",
            &draft,
            &[BODY],
        ),
        Row::get(
            "GetInspectionDraft",
            format!("/v1/inspectionDrafts/{DRAFT}"),
            &[BODY],
        ),
        Row::get("ListInspectionDrafts", "/v1/inspectionDrafts", &[BODY]).showing(DRAFT),
        Row::post(
            "SubmitInspectionDraft",
            format!("/v1/inspectionDrafts/{DRAFT}:submit"),
            &json!({}),
            &[BODY],
        ),
        Row::post(
            "DismissFindings",
            format!("/v1/inspections/{id}:dismissFindings"),
            &reason,
            &[AUTHORITY],
        ),
        Row::post(
            "SupersedeInspection",
            format!("/v1/inspections/{id}:supersede"),
            &correction,
            &[BODY],
        ),
        Row::post(
            "WithdrawInspection",
            format!("/v1/inspections/{id}:withdraw"),
            &reason,
            &[BODY],
        ),
        Row::post("UpdateBody", &body_path, &update, &[OWN_OFFICER, AUTHORITY]).sent_as_patch(),
        Row::post(
            "SuspendBody",
            format!("{body_path}:suspend"),
            &suspension,
            &[OWN_OFFICER, AUTHORITY],
        ),
    ]
}

async fn each_method_reaches_an_inspection_only_for_those_with_the_right() {
    let platform = Platform::with_certified_car().await;
    let (inspection, photograph) = platform.inspect_with_photograph().await;
    let id = text(&inspection["id"]);

    let mut rows = reading_rows(&platform, id, &photograph);
    rows.extend(writing_rows(&platform, id));

    assert_table_is_complete(&SERVICES, &rows, &ELSEWHERE);
    platform.check_table(&rows).await;
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn body_that_a_rival_invited_only_asks_an_authority_and_opens_no_photograph() {
    let platform = Platform::with_certified_car().await;
    let (inspection, photograph) = platform.inspect_with_photograph().await;
    let mut report = platform.report_of_day(26);
    report["body"] = platform.invite_body(RIVALS_BODY, RIVAL_CODE).await;
    report["client"] = json!(HOLDER_CODE);
    report["evidence"] = inspection["report"]["evidence"].clone();
    mark_as_not_met(&mut report, "identity.vin");

    platform
        .post(RIVALS_BODY, "/v1/inspections", json!({ "report": report }))
        .await;

    platform.wait_for_suspension("did not order").await;
    let vehicle = platform.get(EXPORTER, &platform.vehicle_path("")).await;
    assert!(vehicle["bars"].is_null(), "{vehicle}");
    for person in [RIVAL, RIVALS_BODY] {
        assert_eq!(
            refusal_of(&platform.get(person, &photograph).await),
            "NOT_FOUND"
        );
    }
    let reinstated = platform.permit_as_pair(AUTHORITY).await;
    assert_eq!(refusal_of(&reinstated), "", "{reinstated}");
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn pass_by_a_rivals_body_does_not_replace_the_holders_report() {
    let platform = Platform::with_certified_car().await;
    let mut report = platform.report_of_day(26);
    report["body"] = platform.invite_body(RIVALS_BODY, RIVAL_CODE).await;
    report["vehicle"]["odometer"]["value"] = json!(300_000);

    platform
        .post(RIVALS_BODY, "/v1/inspections", json!({ "report": report }))
        .await;

    let request = json!({ "vins": [platform.vin()] });
    let found = platform
        .post(EXPORTER, "/v1/inspections:batchFind", request)
        .await;
    assert_eq!(
        found["results"][0]["inspection"]["id"], platform.inspection["id"],
        "{found}"
    );
    let reservation = platform.reserve().await;
    assert_eq!(
        refusal_of(&reservation),
        "",
        "{}",
        platform.case().await["suspendedBecause"]
    );
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn own_officers_do_not_waive_a_report_whose_body_an_authority_suspended() {
    let mut platform = Platform::with_certified_car().await;
    let body = text(&platform.inspection["report"]["body"]);
    let suspension =
        json!({ "suspension": { "from": day(2, 1), "reason": "its rollers are not calibrated" } });
    platform
        .post(
            AUTHORITY,
            &format!("/v1/inspectionBodies/{body}:suspend"),
            suspension,
        )
        .await;
    platform
        .wait_for_suspension("INSPECTION-UNDER-REVIEW")
        .await;

    let reinstatement = platform.permit_as_pair(OWN_OFFICER).await;
    let revocation = json!({ "reason": "the case is opened again", "clericalError": true });
    platform
        .post(
            OWN_OFFICER,
            &platform.certificate_path(":invalidate").await,
            revocation,
        )
        .await;
    platform.open_case_again().await;
    platform.submit_again().await;
    let permission = platform.permit_as_pair(OWN_OFFICER).await;

    assert_eq!(
        refusal_of(&reinstatement),
        "AUTHORITY_REQUIRED",
        "{reinstatement}"
    );
    assert_eq!(
        refusal_of(&permission),
        "AUTHORITY_REQUIRED",
        "{permission}"
    );
    platform.stop().await;
}
