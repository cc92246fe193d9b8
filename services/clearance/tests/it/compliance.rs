//! Compliance status of exporters: the record of an officer counts more than the exporter's own declaration.

use std::collections::HashMap;

use pbjson_types::Value;
use tongguan_api::clearance::v1 as pb;
use tongguan_api::clearance::v1::CreditState;
use tongguan_storage::Database;
use tongguan_testkit::on_every_database;
use tonic::{Code, Response, Status};

use crate::decisions::{error_reason, start_with_referred_case};
use crate::replay::assert_decision_replays;
use crate::test_env::{
    EXPORTER, EXPORTER_CODE, OFFICER, OTHER_EXPORTER, TestCaller, TestEnv, date, open_request,
};

on_every_database! { tongguan_clearance::migrations();
    suspended_exporter_cannot_declare_itself_compliant,
    expired_filing_on_record_overrides_the_exporters_own_date,
    bad_compliance_status_recorded_after_the_decision_blocks_the_batch,
    bad_compliance_status_recorded_during_officer_review_blocks_the_permission,
    compliance_warning_after_the_decision_triggers_a_new_decision,
    only_a_compliance_status_that_bans_export_suspends_a_certificate,
    officers_record_compliance_status_and_the_exporter_can_read_it,
    tenant_officer_records_compliance_status_only_for_the_own_tenant,
    omitted_value_stays_on_the_record_unless_the_mask_names_it,
}

const AUTHORITY: &str = "commerce";

fn compliance_request(credit: CreditState) -> pb::RecordExporterStandingRequest {
    pb::RecordExporterStandingRequest {
        exporter_code: EXPORTER_CODE.into(),
        credit_state: credit.into(),
        reason: "沪商贸函〔2026〕17号".into(),
        ..Default::default()
    }
}

impl TestEnv {
    async fn record_credit_state(&self, tenant: &str, credit: CreditState) -> pb::ExporterStanding {
        let mut client = self.client.clone();
        let record = self.request_in_tenant(tenant, OFFICER, compliance_request(credit));
        let recorded = client.record_exporter_standing(record).await;
        recorded.unwrap().into_inner()
    }

    async fn get_compliance_status(
        &self,
        tenant: &str,
        caller: TestCaller,
    ) -> Result<pb::ExporterStanding, Status> {
        let get = pb::GetExporterStandingRequest {
            exporter_code: EXPORTER_CODE.into(),
        };
        let mut client = self.client.clone();
        let read = client.get_exporter_standing(self.request_in_tenant(tenant, caller, get));
        read.await.map(Response::into_inner)
    }

    /// Submits a case and declares that the exporter's credit is clean.
    async fn submit_declaring_clean_credit(&self, case_id: &str) {
        let clean = HashMap::from([("exporter.credit_state".to_owned(), Value::from("clean"))]);
        let update = pb::CarUpdate {
            case_id: case_id.into(),
            facts: Some(clean.into()),
            ..Default::default()
        };
        self.update_car(update).await.unwrap();
        self.submit_case(case_id).await;
    }

    async fn try_submit_batch(&self, batch_id: String) -> Result<(), Status> {
        let submit = pb::SubmitLicenceBatchRequest {
            batch_id,
            ..Default::default()
        };
        let mut client = self.client.clone();
        let submitted = client.submit_licence_batch(self.request_as(EXPORTER, submit));
        submitted.await.map(drop)
    }

    /// Returns a fact from the last request to the rules.
    fn last_evaluated_fact(&self, fact: &str) -> serde_json::Value {
        let facts = serde_json::to_value(&self.mock_peers.lock_script().asked).unwrap();
        facts[fact].clone()
    }
}

async fn suspended_exporter_cannot_declare_itself_compliant(db: Database) {
    let mut env = TestEnv::with_database(db).await;
    env.record_credit_state(AUTHORITY, CreditState::ApplicationsStopped)
        .await;
    for tenant in ["acme", "rival"] {
        env.tenant = tenant;
        let case_id = env.prepared_case().await;
        for _ in 0..2 {
            env.submit_declaring_clean_credit(&case_id).await;
            let case = env.wait_for_state(&case_id, pb::CaseState::Refused).await;
            assert_eq!(case.decision.unwrap().reasons[0].rule_id, "CN-FIL-4");
        }
    }
    env.record_credit_state(AUTHORITY, CreditState::RectificationDone)
        .await;
    env.tenant = "acme";
    let cases = pb::ListCasesRequest::default();
    let mut client = env.client.clone();
    let cases = client.list_cases(env.request_as(EXPORTER, cases)).await;
    let case_id = cases.unwrap().into_inner().cases.remove(0).case_id;
    env.submit_case(&case_id).await;
    env.wait_for_state(&case_id, pb::CaseState::Ready).await;
    assert_eq!(
        env.last_evaluated_fact("exporter.credit_state"),
        "rectification_done"
    );
}

async fn expired_filing_on_record_overrides_the_exporters_own_date(db: Database) {
    let env = TestEnv::with_database(db).await;
    let ended = pb::RecordExporterStandingRequest {
        filing_valid_until: Some(date(2026, 3, 1)),
        ..compliance_request(CreditState::Clean)
    };
    let record = env.request_in_tenant(AUTHORITY, OFFICER, ended);
    let recorded = env.client.clone().record_exporter_standing(record).await;
    recorded.unwrap();
    let stated = open_request("").exporter.unwrap().filing_valid_until;
    assert_eq!(stated, Some(date(2026, 12, 31)));

    env.ready_case().await;
    assert_eq!(
        env.last_evaluated_fact("exporter.filing_expires"),
        "2026-03-01"
    );
    assert_eq!(env.last_evaluated_fact("exporter.filed"), false);
    // Without a record, a fact stays as declared, or unknown if not declared.
    assert!(
        env.last_evaluated_fact("exporter.unrectified_violations")
            .is_null()
    );
}

async fn bad_compliance_status_recorded_after_the_decision_blocks_the_batch(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.ready_case().await;
    let batch_id = env.create_batch(vec![case_id.clone()]).await;
    env.record_credit_state(AUTHORITY, CreditState::ApplicationsStopped)
        .await;
    // The result does not depend on whether the worker has checked the case again.
    let refused = env.try_submit_batch(batch_id).await.unwrap_err();
    assert_eq!(error_reason(&refused), "BATCH_RULE");
    let case = env
        .wait_for_state(&case_id, pb::CaseState::NeedsInformation)
        .await;
    assert!(case.suspended_because.contains("CN-FIL-4"));
    let refused = env
        .decide_as_officer(&case_id, pb::decision::Outcome::Ready)
        .await;
    assert_eq!(error_reason(&refused.unwrap_err()), "RULE_PROHIBITS");
}

async fn bad_compliance_status_recorded_during_officer_review_blocks_the_permission(db: Database) {
    let (env, case_id) = start_with_referred_case(db).await;
    env.record_credit_state(AUTHORITY, CreditState::ApplicationsStopped)
        .await;
    let decided = env
        .decide_as_officer(&case_id, pb::decision::Outcome::Ready)
        .await;

    let refusal = decided.unwrap_err();
    assert_eq!(error_reason(&refusal), "ILLEGAL_TRANSITION");
    assert!(refusal.message().contains("CN-FIL-4"), "{refusal}");
}

async fn compliance_warning_after_the_decision_triggers_a_new_decision(db: Database) {
    let env = TestEnv::with_database(db.clone()).await;
    let case_id = env.ready_case().await;
    env.record_credit_state(AUTHORITY, CreditState::Interviewed)
        .await;
    env.wait_for_event(&case_id, "DECIDED_AGAIN").await;
    assert_eq!(
        env.last_evaluated_fact("exporter.credit_state"),
        "interviewed"
    );
    assert_decision_replays(&db, &case_id).await;
}

async fn only_a_compliance_status_that_bans_export_suspends_a_certificate(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, id) = env.certified_case().await;
    env.record_credit_state(AUTHORITY, CreditState::ApplicationsStopped)
        .await;
    let event = env.wait_for_event(&case_id, "CERTIFICATE_SUSPENDED").await;
    assert_eq!(event.certificate_id, id);
    // An exporter that must rectify gets no new licence, but keeps the one it has.
    env.record_credit_state(AUTHORITY, CreditState::RectificationOrdered)
        .await;
    env.wait_for_event(&case_id, "CERTIFICATE_REINSTATED").await;
    assert_eq!(env.get_case(&case_id).await.suspended_because, "");
}

async fn officers_record_compliance_status_and_the_exporter_can_read_it(db: Database) {
    let env = TestEnv::with_database(db).await;
    let nothing = env
        .get_compliance_status("acme", EXPORTER)
        .await
        .unwrap_err();
    assert_eq!(nothing.code(), Code::NotFound);

    let by_itself = env.request_as(EXPORTER, compliance_request(CreditState::Clean));
    let mut client = env.client.clone();
    let refused = client.record_exporter_standing(by_itself);
    assert_eq!(refused.await.unwrap_err().code(), Code::PermissionDenied);

    let recorded = env
        .record_credit_state(AUTHORITY, CreditState::SeriousDishonesty)
        .await;
    assert_eq!(recorded.credit_state(), CreditState::SeriousDishonesty);
    assert_eq!(recorded.recorded_by, "li");

    for (tenant, caller) in [("acme", EXPORTER), ("acme", OFFICER), (AUTHORITY, OFFICER)] {
        assert_eq!(
            env.get_compliance_status(tenant, caller).await.unwrap(),
            recorded
        );
    }
    let other = env
        .get_compliance_status("acme", OTHER_EXPORTER)
        .await
        .unwrap_err();
    assert_eq!(other.code(), Code::PermissionDenied);

    // An authority's records do not apply to sandboxes.
    let sandbox = env
        .get_compliance_status("sandbox-1", EXPORTER)
        .await
        .unwrap_err();
    assert_eq!(sandbox.code(), Code::NotFound);
}

async fn tenant_officer_records_compliance_status_only_for_the_own_tenant(db: Database) {
    let env = TestEnv::with_database(db).await;
    let own = env.record_credit_state("acme", CreditState::Clean).await;
    assert_eq!(
        env.get_compliance_status("acme", EXPORTER).await.unwrap(),
        own
    );
    let elsewhere = env
        .get_compliance_status("rival", EXPORTER)
        .await
        .unwrap_err();
    assert_eq!(elsewhere.code(), Code::NotFound);
    let authoritys = env
        .record_credit_state(AUTHORITY, CreditState::ApplicationsStopped)
        .await;
    env.record_credit_state("acme", CreditState::Clean).await;
    assert_eq!(
        env.get_compliance_status("acme", EXPORTER).await.unwrap(),
        authoritys
    );
}

async fn omitted_value_stays_on_the_record_unless_the_mask_names_it(db: Database) {
    let env = TestEnv::with_database(db).await;
    let record = async |unrectified_violations, cleared: &[&str]| {
        let paths = cleared.iter().map(ToString::to_string).collect();
        let request = pb::RecordExporterStandingRequest {
            unrectified_violations,
            update_mask: Some(tongguan_api::FieldMask { paths }),
            ..compliance_request(CreditState::Clean)
        };
        let request = env.request_in_tenant(AUTHORITY, OFFICER, request);
        let recorded = env.client.clone().record_exporter_standing(request).await;
        recorded.unwrap().into_inner().unrectified_violations
    };

    assert_eq!(record(Some(true), &[]).await, Some(true));
    assert_eq!(record(None, &[]).await, Some(true));
    assert_eq!(record(None, &["appraisers"]).await, Some(true));
    assert_eq!(record(None, &["unrectified_violations"]).await, None);
}
