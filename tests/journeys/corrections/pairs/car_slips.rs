//! Slips in what the registry and the inspection body say about a car.

use reqwest::Method;
use serde_json::{Value, json};

use super::super::actions::Action;
use super::super::car::{date, next_number};
use super::slip::{Slip, slip};
use super::surfaces::OFFICERS;
use super::twin::Installation::{OnePerson, WithAuthority};
use super::twin::{HIGH_KM, REASON, Start, Twin};
use super::way::Stage::{Draft, Exited, Licensed, Ready, Used};
use crate::platform::{
    AUTHORITY, INSPECTOR, OTHER_COMPANY, OWN_OFFICER, mark_as_not_met, refusal_of, text, today,
};

pub(super) fn list() -> Vec<Slip> {
    vec![
        slip!("a vehicle's data", change_colour)
            .at_each_stage()
            .leaves_changed_fact(),
        slip!("a vehicle's data", mistype_manufacturer).made_at(Draft, &[Licensed]),
        slip!("a VIN", mistype_vin)
            .made_at(Draft, &[Ready, Licensed])
            .leaves_at(
                &[Ready, Licensed],
                &["headline.changedFacts[vin]"],
                "a submitted VIN stays evidence",
            ),
        slip!("a plate, engine number or battery id", record_other_engine).at_each_stage(),
        slip!("an odometer reading", add_digit_to_reading)
            .at_each_stage()
            .on(&[WithAuthority]),
        slip!("an odometer reading", add_digit_to_own_reading)
            .made_at(Draft, &[Ready])
            .on(&[OnePerson])
            .leaves(
                &[
                    "buyer.odometerHistory",
                    "documents.buyersPdf",
                    "headline.waivers",
                    "decision.reasons[WAIVERS]",
                ],
                "no second person has checked the settlement",
            ),
        slip!("the police status", report_stolen)
            .at_each_stage()
            .in_short_form()
            .leaves_confirmation()
            .leaves_at(
                &[Ready],
                &["[registry.status]", "[vehicle.stolen]"],
                "an authority has now stated the status",
            ),
        slip!("declared damage or a former use", declare_flood)
            .at_each_stage()
            .leaves_changed_fact(),
        slip!("the transfer to the exporter", undo_transfer).at_each_stage(),
        slip!("a mortgage or seizure", record_seizure).at_each_stage(),
        slip!("a bar", enter_bar)
            .at_each_stage()
            .leaves_confirmation(),
        slip!("a deregistration in the registry", deregister_vehicle)
            .made_at(Draft, &[Ready])
            .at(&[Licensed, Used, Exited]),
        slip!("an inspection body", end_accreditation).at_each_stage(),
        slip!("a body's suspension", suspend_body).at_each_stage(),
        slip!("a body's suspension", suspend_wrong_body).at(&[Licensed]),
        slip!("a body's suspension", replace_suspended_body)
            .starting(Start::NotInspected)
            .made_at(Draft, &[Licensed])
            .leaves_accepted_report(),
        slip!("an inspection report", report_too_low_mileage)
            .starting(Start::NotInspected)
            .made_at(Draft, &[Licensed])
            .leaves_accepted_report(),
        slip!("an inspection report", report_too_high_mileage)
            .starting(Start::NotInspected)
            .made_at(Draft, &[Licensed])
            .in_short_form()
            .leaves_accepted_report(),
        slip!("a draft of a report", draft_flood).at(&[Draft]),
        slip!("an inspection report", report_flood)
            .at_each_stage()
            .leaves_changed_fact(),
        slip!("a withdrawal of a report", withdraw_report)
            .at_each_stage()
            .leaves_accepted_report(),
        slip!("a review of an anomaly", confirm_anomaly).at_each_stage(),
        slip!("a dismissal of findings", dismiss_flood)
            .starting(Start::Flooded)
            .made_at(Draft, &[Ready, Licensed, Exited])
            .leaves_at(
                &[Licensed, Exited],
                &[
                    "[CHECK-INSPECTED-DAMAGE]",
                    "[vehicle.damage]",
                    "sources.decidedBy",
                    "headline.waivers",
                    "decision.reasons[WAIVERS]",
                ],
                "the decision did not know the flood, and a car that has left is not called back",
            )
            .leaves_at(
                &[Licensed],
                &[OFFICERS, "sources.reinstatement"],
                "an officer accepts the flood after the certificate",
            ),
        slip!("a settlement", settle_true_reading)
            .starting(Start::Clocked)
            .at(&[Ready, Licensed, Used, Exited]),
    ]
}

async fn change_colour(twin: &mut Twin<'_>) {
    let (platform, path) = (twin.platform, twin.vehicle_path(""));
    platform
        .change_vehicle_at(&path, "colour", json!("J"))
        .await;
    twin.go_on().await;
    platform
        .change_vehicle_at(&path, "colour", json!("A"))
        .await;
}

async fn mistype_manufacturer(twin: &mut Twin<'_>) {
    let (platform, path) = (twin.platform, twin.vehicle_path(""));
    let right = twin.data["vehicle"]["manufacturer"].clone();
    platform
        .change_vehicle_at(&path, "manufacturer", json!("示例汽车制造有限公司"))
        .await;
    twin.go_on().await;
    platform
        .change_vehicle_at(&path, "manufacturer", right)
        .await;
    twin.amend().await;
}

/// The car was registered, inspected and sold under a wrong VIN.
async fn mistype_vin(twin: &mut Twin<'_>) {
    twin.go_on().await;

    twin.register_under_new_vin().await;
    let path = format!("/v1/cars/{}:correctVin", twin.case_id);
    let request = json!({ "vin": twin.vin(), "revokeCertificate": true });
    let case = twin.post(&path, request).await;
    text(&case["caseId"]).clone_into(&mut twin.case_id);
    let report = twin.write_report();
    twin.inspect(report).await;
    twin.number = next_number();
}

async fn record_other_engine(twin: &mut Twin<'_>) {
    let right = twin.data["vehicle"]["engine_number"].clone();
    let wrong = json!(format!("AB{:010}", next_number()));
    let replace = |old: &Value, new: &Value| {
        let mark = json!({ "kind": "KIND_ENGINE", "value": new, "since": date(2026, 2, 1), "document": "A-2" });
        json!({ "mark": mark, "replaces": old, "reason": REASON })
    };

    let path = twin.vehicle_path("/identities");
    twin.post_as(AUTHORITY, &path, replace(&right, &wrong))
        .await;
    twin.go_on().await;
    twin.post_as(AUTHORITY, &path, replace(&wrong, &right))
        .await;
}

async fn add_digit_to_reading(twin: &mut Twin<'_>) {
    twin.record_high_reading().await;
    twin.go_on().await;
    twin.change_high_reading("settle").await;
}

async fn add_digit_to_own_reading(twin: &mut Twin<'_>) {
    twin.record_high_reading().await;
    twin.go_on().await;
    twin.attach_new_file().await;
    twin.change_high_reading("settle").await;
}

async fn settle_true_reading(twin: &mut Twin<'_>) {
    twin.change_high_reading("settle").await;
    twin.go_on().await;
    twin.change_high_reading("reopen").await;
}

async fn report_stolen(twin: &mut Twin<'_>) {
    let path = twin.vehicle_path(":recordStatus");
    twin.post_as(AUTHORITY, &path, json!({ "letters": ["C"] }))
        .await;
    twin.go_on().await;
    twin.post_as(AUTHORITY, &path, json!({ "letters": ["A"] }))
        .await;
}

async fn declare_flood(twin: &mut Twin<'_>) {
    let path = twin.vehicle_path(":recordHistory");
    twin.post(&path, json!({ "history": { "damage": ["flood"] } }))
        .await;
    twin.go_on().await;
    twin.post(&path, json!({ "history": {} })).await;

    let submitted = twin.find_entry(AUTHORITY, "FINDING").await;
    if submitted["entryId"].is_string() {
        let settled = twin.change_entry(AUTHORITY, "settle", &submitted).await;
        assert_eq!(refusal_of(&settled), "");
    }
}

async fn undo_transfer(twin: &mut Twin<'_>) {
    let path = twin.vehicle_path(":recordTransferPendingExport");
    let transfer = twin.data["transfer"].clone();
    twin.post(
        &path,
        json!({ "transfer": transfer, "undoBecause": REASON, "document": "A-1" }),
    )
    .await;
    twin.go_on().await;
    twin.post(&path, json!({ "transfer": transfer, "document": "A-1" }))
        .await;
}

async fn record_seizure(twin: &mut Twin<'_>) {
    let path = twin.vehicle_path("/encumbrances");
    let seizure = json!({ "kind": "KIND_SEIZURE", "legalBasis": "CF-1", "since": today() });
    let vehicle = twin
        .post_as(AUTHORITY, &path, json!({ "encumbrance": seizure }))
        .await;
    twin.go_on().await;

    let path = format!("{path}/{}:lift", text(&vehicle["encumbrances"][0]["id"]));
    twin.post_as(
        AUTHORITY,
        &path,
        json!({ "date": today(), "document": "CF-2" }),
    )
    .await;
}

async fn enter_bar(twin: &mut Twin<'_>) {
    let bar = json!({ "kind": "KIND_STOLEN", "reference": "GA-1", "reason": REASON });
    twin.post_as(AUTHORITY, &twin.vehicle_path("/bars"), bar.clone())
        .await;
    twin.go_on().await;
    twin.post_as(AUTHORITY, &twin.vehicle_path("/bars:lift"), bar)
        .await;
}

async fn deregister_vehicle(twin: &mut Twin<'_>) {
    let path = twin.vehicle_path(":deregister");
    let mut request = json!({ "date": today(), "reason": "OTHER", "document": "ZX-000001" });
    twin.post(&path, request.clone()).await;
    twin.go_on().await;

    let ends_case = twin.corrected_at >= Used;
    if ends_case {
        let has_ended = |case: &Value| case["state"] == "CASE_STATE_DEREGISTERED";
        twin.platform
            .wait_for(AUTHORITY, &twin.case_path(""), has_ended)
            .await;
    }

    request["undoBecause"] = json!(REASON);
    twin.post_as(AUTHORITY, &path, request).await;
    if ends_case {
        twin.post("/v1/cars:batchTakeBackDeregistrations", twin.select())
            .await;
    }
}

async fn end_accreditation(twin: &mut Twin<'_>) {
    let right = twin.data["inspection_body"]["accreditations"].clone();
    let mut wrong = right.clone();
    for accreditation in wrong.as_array_mut().unwrap() {
        accreditation["valid_until"] = date(2025, 9, 14);
    }

    twin.update_accreditations(wrong).await;
    twin.go_on().await;
    twin.update_accreditations(right).await;
}

async fn suspend_body(twin: &mut Twin<'_>) {
    let path = format!("/v1/inspectionBodies/{}:suspend", text(&twin.body));
    let suspend_until = |day| json!({ "suspension": { "from": date(2026, 2, 1), "until": date(2026, 2, day), "reason": "its rollers are not calibrated" } });

    twin.post_as(AUTHORITY, &path, suspend_until(20)).await;
    twin.go_on().await;
    twin.post_as(AUTHORITY, &path, suspend_until(2)).await;
}

async fn suspend_wrong_body(twin: &mut Twin<'_>) {
    let path = format!("/v1/inspectionBodies/{}:suspend", text(&twin.body));
    let suspension = json!({ "from": date(2026, 2, 10), "reason": REASON });

    twin.post_as(AUTHORITY, &path, json!({ "suspension": suspension }))
        .await;
    twin.go_on().await;
    twin.post_as(
        AUTHORITY,
        &path,
        json!({ "suspension": suspension, "undo": true }),
    )
    .await;
}

/// The car was inspected by a body that is suspended after the certificate.
async fn replace_suspended_body(twin: &mut Twin<'_>) {
    let mut body = twin.data["inspection_body"].clone();
    body["organisation"] = json!(OTHER_COMPANY);
    body["name"] = json!("示例机动车检测有限公司");
    let body = twin
        .post_as(OWN_OFFICER, "/v1/inspectionBodies", json!({ "body": body }))
        .await;
    let mut report = twin.write_report();
    report["body"] = body["id"].clone();
    twin.inspect(report).await;
    twin.go_on().await;

    let path = format!("/v1/inspectionBodies/{}:suspend", text(&body["id"]));
    let suspension =
        json!({ "from": date(2026, 2, 1), "reason": "its rollers are not calibrated" });
    twin.post_as(AUTHORITY, &path, json!({ "suspension": suspension }))
        .await;
    twin.play(Action::InspectAgain).await;
    twin.amend().await;
}

async fn report_too_low_mileage(twin: &mut Twin<'_>) {
    swap_mileage(twin, 31_000).await;
}

async fn report_too_high_mileage(twin: &mut Twin<'_>) {
    swap_mileage(twin, 78_000).await;
}

/// The body gave the car the mileage of another one, and supersedes its report.
async fn swap_mileage(twin: &mut Twin<'_>, wrong_km: u32) {
    let right = twin.data.clone();
    twin.set_mileage(wrong_km, 0);
    twin.go_on().await;

    twin.data["inspection"] = right["inspection"].clone();
    twin.data["documents"] = right["documents"].clone();
    twin.play(Action::SupersedeReport).await;
    let entry = twin.find_reading(wrong_km).await;
    assert_eq!(
        refusal_of(&twin.change_entry(AUTHORITY, "settle", &entry).await),
        ""
    );
    twin.amend().await;
}

async fn draft_flood(twin: &mut Twin<'_>) {
    let right = twin.write_report();
    let mut wrong = right.clone();
    mark_as_not_met(&mut wrong, "history.flood");

    let path = "/v1/inspectionDrafts";
    let id = format!("01890000-0000-7000-8000-{:012}", twin.number);
    let mut draft = twin
        .post_as(
            INSPECTOR,
            path,
            json!({ "draft": { "id": id, "revision": 1, "report": wrong } }),
        )
        .await;
    twin.go_on().await;
    draft["report"] = right;
    draft["revision"] = json!(2);
    twin.post_as(INSPECTOR, path, json!({ "draft": draft }))
        .await;
}

/// The body puts the flood of another car on this one. An authority then dismisses the finding.
async fn report_flood(twin: &mut Twin<'_>) {
    let mut report = twin.write_report();
    mark_as_not_met(&mut report, "history.flood");
    let wrong = twin
        .post_as(INSPECTOR, "/v1/inspections", json!({ "report": report }))
        .await;
    twin.go_on().await;

    let path = format!("/v1/inspections/{}", text(&wrong["id"]));
    for (caller, verb) in [(INSPECTOR, "withdraw"), (AUTHORITY, "dismissFindings")] {
        twin.post_as(
            caller,
            &format!("{path}:{verb}"),
            json!({ "reason": REASON }),
        )
        .await;
    }
}

async fn withdraw_report(twin: &mut Twin<'_>) {
    let withdrawn = twin.reports[0].clone();
    twin.play(Action::WithdrawReport).await;
    // Otherwise the next submission would bring a new report.
    twin.reports.push(withdrawn.clone());
    twin.go_on().await;

    let mut report = withdrawn["report"].clone();
    report["reportNumber"] = json!(format!("{}-2", text(&report["reportNumber"])));
    twin.inspect(report).await;
}

/// A short suspension of the body puts the report under review, and the officer picks the wrong verdict.
async fn confirm_anomaly(twin: &mut Twin<'_>) {
    let corrected_at = std::mem::replace(&mut twin.corrected_at, Draft);
    suspend_body(twin).await;
    twin.corrected_at = corrected_at;

    let list_path = format!("/v1/inspectionAnomalies?vin={}", twin.vin());
    let listed = twin.platform.get(AUTHORITY, &list_path).await;
    let path = format!(
        "/v1/inspectionAnomalies/{}:resolve",
        text(&listed["anomalies"][0]["id"])
    );
    let review =
        |verdict: &str| json!({ "verdict": verdict, "reason": "we have looked at the car" });
    twin.post_as(AUTHORITY, &path, review("STATE_CONFIRMED"))
        .await;
    twin.go_on().await;
    twin.post_as(AUTHORITY, &path, review("STATE_DISMISSED"))
        .await;
}

async fn dismiss_flood(twin: &mut Twin<'_>) {
    let path = format!(
        "/v1/inspections/{}:dismissFindings",
        text(&twin.reports[0]["id"])
    );
    twin.post_as(AUTHORITY, &path, json!({ "reason": REASON }))
        .await;
    twin.go_on().await;
    twin.post_as(AUTHORITY, &path, json!({ "reason": REASON, "undo": true }))
        .await;
}

impl Twin<'_> {
    /// Officers end a suspension, the authority amends the certificate, and the papers are revised.
    async fn amend(&mut self) {
        self.wait_until_change_is_noticed().await;
        self.go_to(Licensed).await;
        let path = self.certificate_path(":amend").await;
        self.post_as(AUTHORITY, &path, json!({ "reason": REASON }))
            .await;
        self.issue_papers().await;
    }

    /// Settles or reopens the reading of [`Twin::record_high_reading`].
    async fn change_high_reading(&self, verb: &str) {
        let request =
            json!({ "entryId": self.find_reading(HIGH_KM).await["entryId"], "reason": REASON });
        let path = self.case_path(&format!("/history:{verb}"));
        self.post_as(self.officer(), &path, request).await;
    }

    async fn update_accreditations(&self, accreditations: Value) {
        let path = format!("/v1/inspectionBodies/{}", text(&self.body));
        let etag = self.platform.get(AUTHORITY, &path).await["etag"].take();
        let request = json!({ "body": { "accreditations": accreditations, "etag": etag }, "updateMask": "accreditations" });

        let body = request.to_string().into();
        let response = self
            .platform
            .send(AUTHORITY, Method::PATCH, &path, body)
            .await;
        assert_eq!(response.status(), 200, "{:?}", response.text().await);
    }
}
