//! A certificate expires before anybody has entered an exit. The car has left in time, or needs a new licence.

use serde_json::{Value, json};
use time::Duration;
use tongguan::Settings;
use tongguan_access::Role;

use super::office::{
    CLERK, EXPORTER, INSPECTOR, Office, electric_car, march, refusal_of, task, text, today, vin_of,
};
use super::{TempFolder, own_installation};
use crate::platform::{self, CUSTOMS, Platform, TO_KAZAKHSTAN, person, sample_car};

const DECLARATION: &str = "940220260000000001";

on_both_databases! { crate::trade::on_own_installation;
    exit_within_the_certificates_life_is_reported_after_its_expiry,
    renewed_car_keeps_its_terms_and_leaves_only_once,
}

impl Office {
    /// Certifies the electric car under a licence that ends on 20 March. Returns the id of its case.
    pub(super) async fn certify_until_20_march(&self) -> String {
        let id = self.prepare_electric_car().await;
        let batch = self.submit_and_batch(&id).await;
        let licence =
            json!({ "licenceNumber": "26-65-100001", "issued": today(), "validUntil": march(20) });
        self.post(
            &format!("/v1/licenceBatches/{batch}:reportLicence"),
            licence,
        )
        .await;
        self.wait_for(&id, "caseState", "CASE_STATE_CERTIFIED")
            .await;
        id
    }

    /// Moves the clock to 25 March. Returns the car once its case has expired.
    pub(super) async fn wait_for_expiry(&self, id: &str) -> Value {
        self.server.clock.advance(Duration::days(23));
        self.wait_for(id, "caseState", "CASE_STATE_EXPIRED").await
    }

    /// Reports an exit on this day of March. Returns the problem, which is null if there is none.
    async fn report_exit_on(&self, id: &str, day: u32) -> Value {
        let exit = json!({ "caseIds": [id], "date": march(day), "declarationNumber": DECLARATION });
        let mut response = self.post_as(CLERK, "/v1/cars:batchReportExits", exit).await;
        response["results"][0]["problem"].take()
    }

    pub(super) async fn renew(&self, id: &str) -> String {
        let renewed = self
            .post("/v1/cars:batchRenew", json!({ "caseIds": [id] }))
            .await;
        text(&renewed["results"][0]["caseId"])
    }

    async fn verify_on_arrival(&self, certificate_id: &Value) -> Value {
        let certificate = self
            .get(&format!("/v1/certificates/{}", text(certificate_id)))
            .await;
        let request = json!({ "qrText": certificate["qrText"], "side": "SIDE_IMPORT" });
        self.post("/v1/certificates:verify", request).await
    }
}

async fn exit_within_the_certificates_life_is_reported_after_its_expiry(settings: Settings) {
    let office = Office::open(settings).await;
    let id = office.certify_until_20_march().await;
    let expired = office.wait_for_expiry(&id).await;
    assert_eq!(expired["nextStep"]["action"], "TASK_ACTION_SETTLE_EXPIRY");
    assert_eq!(task(&expired, "EXIT")["state"], "TASK_STATE_TO_DO");
    assert_eq!(
        office.get("/v1/cars?withExpired=true").await["cars"][0]["stage"],
        "STAGE_EXPIRED"
    );
    assert!(!office.get("/v1/cars").await.to_string().contains("EXPIRED"));

    let too_late = office.report_exit_on(&id, 21).await;
    assert_eq!(too_late["metadata"]["last_day"], "2026-03-20");
    let too_early = office.report_exit_on(&id, 1).await;
    assert_eq!(too_early["fieldViolations"][0]["field"], "date");
    assert_eq!(office.car(&id).await["updateTime"], expired["updateTime"]);

    // The report can be repeated.
    for _ in 0..2 {
        assert_eq!(office.report_exit_on(&id, 20).await, Value::Null);
    }
    let case = office.get(&format!("/v1/cases/{id}")).await;
    assert_eq!(case["state"], "CASE_STATE_EXITED");
    assert_eq!(case["exitReportedAfterwards"], true);
    assert_eq!(
        case["deregisterBy"],
        json!({ "year": 2026, "month": 5, "day": 20 })
    );

    let verified = office.verify_on_arrival(&expired["certificateId"]).await;
    assert_eq!(verified["verdict"], "VERDICT_EXPORTED");
    assert_eq!(verified["export"]["clearTime"], "2026-03-20T04:00:00Z");
    assert_eq!(verified["sources"]["exit"], "RECORDER_EXPORTER");
    assert_eq!(verified["sources"]["exitReportedAfterwards"], true);

    let deregistration = json!({ "caseIds": [id], "date": march(23), "document": "ZX-000001" });
    office
        .post("/v1/cars:batchReportDeregistrations", deregistration)
        .await;
    assert_eq!(office.car(&id).await["stage"], "STAGE_DONE");
    office.server.stop().await;
}

async fn renewed_car_keeps_its_terms_and_leaves_only_once(settings: Settings) {
    let office = Office::open(settings).await;
    let id = office.certify_until_20_march().await;
    let expired = office.wait_for_expiry(&id).await;

    let new_id = office.renew(&id).await;
    assert_eq!(office.renew(&id).await, new_id);
    let renewed = office.car(&new_id).await;
    for field in ["price", "commodityCode", "contractId"] {
        assert_eq!(renewed[field], expired[field], "{field}");
    }
    assert_eq!(task(&renewed, "DOCUMENTS")["state"], "TASK_STATE_DONE");
    assert_eq!(office.car(&id).await["nextStep"], Value::Null);
    assert_eq!(
        office.report_exit_on(&id, 20).await["reason"],
        "ERROR_REASON_CASE_OPEN"
    );

    office.move_trip(march(30), march(31)).await;
    let batch = office.submit_and_batch(&new_id).await;
    let licence = json!({ "licenceNumber": "26-65-100002", "issued": march(25) });
    office
        .post(
            &format!("/v1/licenceBatches/{batch}:reportLicence"),
            licence,
        )
        .await;
    office
        .wait_for(&new_id, "caseState", "CASE_STATE_CERTIFIED")
        .await;
    assert_eq!(office.report_exit_on(&new_id, 25).await, Value::Null);

    let exit =
        json!({ "caseIds": [id], "date": march(20), "declarationNumber": "940220260000000020" });
    let refusal = office
        .post_as(CLERK, "/v1/cars:batchReportExits", exit)
        .await;
    assert_eq!(
        refusal["results"][0]["problem"]["reason"],
        "ERROR_REASON_VEHICLE_EXPORTED"
    );
    assert_eq!(office.car(&id).await["certificateState"], "STATE_EXPIRED");
    office.server.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn deregistration_after_the_exit_does_not_stop_a_late_report() {
    let folder = TempFolder::fresh();
    let office = Office::open(own_installation(&folder)).await;
    let id = office.certify_until_20_march().await;
    office.wait_for_expiry(&id).await;
    // By then the inspection report has ended too.
    office.server.clock.advance(Duration::days(60));
    let path = format!("/v1/vehicles/{}:deregister", vin_of(&electric_car()));
    office
        .post(
            &path,
            json!({ "date": march(23), "reason": "EXPORTED", "document": "ZX-000001" }),
        )
        .await;

    assert_eq!(office.report_exit_on(&id, 20).await, Value::Null);

    office.wait_for(&id, "stage", "STAGE_DONE").await;
    office.server.stop().await;
    folder.remove();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn late_report_is_no_way_around_a_theft() {
    let folder = TempFolder::fresh();
    let office = Office::open(own_installation(&folder)).await;
    let id = office.certify_until_20_march().await;
    office.wait_for_expiry(&id).await;
    let path = format!("/v1/vehicles/{}:recordStatus", vin_of(&electric_car()));
    office.post(&path, json!({ "letters": ["C"] })).await;

    let problem = office.report_exit_on(&id, 20).await;

    assert_eq!(problem["reason"], "ERROR_REASON_CERTIFICATE_NOT_LIVE");
    assert!(
        text(&problem["metadata"]["why"]).contains("police status C"),
        "{problem}"
    );
    office.server.stop().await;
    folder.remove();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn late_report_is_no_way_around_a_withdrawn_inspection() {
    let folder = TempFolder::fresh();
    let office = Office::open(own_installation(&folder)).await;
    let id = office.certify_until_20_march().await;
    let expired = office.wait_for_expiry(&id).await;
    let path = format!(
        "/v1/inspections/{}:withdraw",
        text(&expired["inspectionId"])
    );
    office
        .post_as(
            INSPECTOR,
            &path,
            json!({ "reason": "another car was on the bench" }),
        )
        .await;

    let problem = office.report_exit_on(&id, 20).await;

    assert!(
        text(&problem["metadata"]["why"]).contains("was withdrawn"),
        "{problem}"
    );
    office.server.stop().await;
    folder.remove();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn late_report_does_not_revive_a_revoked_certificate() {
    let folder = TempFolder::fresh();
    let office = Office::open(own_installation(&folder)).await;
    let id = office.certify_until_20_march().await;
    let certificate = text(&office.car(&id).await["certificateId"]);
    let path = format!("/v1/certificates/{certificate}:invalidate");
    let revoked = office
        .post_as(
            (Role::LicenceOfficer, EXPORTER),
            &path,
            json!({ "reason": "forged papers" }),
        )
        .await;
    assert_eq!(refusal_of(&revoked), "not refused");
    office.server.clock.advance(Duration::days(23));

    let problem = office.report_exit_on(&id, 20).await;

    assert_eq!(problem["reason"], "ERROR_REASON_ILLEGAL_TRANSITION");
    assert_eq!(office.car(&id).await["certificateState"], "STATE_REVOKED");
    office.server.stop().await;
    folder.remove();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn late_exit_waits_for_an_officer_where_an_authority_works() {
    let platform = Platform::with_car(sample_car(TO_KAZAKHSTAN)).await;
    platform.advance_days(200);
    let car_path = format!("/v1/cars/{}", platform.case_id);
    let is_expired = |car: &Value| car["caseState"] == "CASE_STATE_EXPIRED";
    let car = platform
        .wait_for(platform::EXPORTER, &car_path, is_expired)
        .await;
    assert_eq!(task(&car, "EXIT")["party"], "TASK_PARTY_CUSTOMS");

    let path = platform.case_path(":recordExit");
    let exit = json!({ "date": march(20), "declarationNumber": DECLARATION });
    let own_officer = person("demo", "li", Role::CustomsOfficer);
    let refused = platform.try_post(own_officer, &path, exit.clone()).await;
    platform.post(CUSTOMS, &path, exit).await;

    assert_eq!(refusal_of(&refused), "AUTHORITY_REQUIRED");
    let certificate = platform
        .get(platform::EXPORTER, &platform.certificate_path("").await)
        .await;
    assert_eq!(certificate["state"], "STATE_USED");
    assert_eq!(certificate["sources"]["customsUse"], "RECORDER_AUTHORITY");
    platform.stop().await;
}
