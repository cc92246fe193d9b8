//! Mandates: an agent prepares cases only with a mandate, and cannot submit them even then.

use tongguan_api::clearance::v1 as pb;
use tongguan_storage::{Database, execute};
use tongguan_testkit::on_every_database;
use tonic::{Code, Status};
use tonic_types::StatusExt as _;

use crate::decisions::error_reason;
use crate::replay::read_case_and_decision;
use crate::test_env::{
    AGENT, EXPORTER, EXPORTER_CODE, TestCaller, TestEnv, VIN, date, open_request,
    required_documents, test_document,
};

on_every_database! { tongguan_clearance::migrations();
    agent_needs_a_mandate_to_prepare_a_case,
    all_faults_of_a_mandate_are_reported_together,
    agent_with_an_expired_mandate_can_attach_only_a_new_mandate,
    the_exporter_needs_no_mandate_and_submits_what_its_agent_prepared,
    agent_sees_only_the_cases_and_events_of_its_mandates,
    agent_reads_a_certificate_only_of_a_case_that_it_handles,
    case_of_the_first_release_is_open_only_to_the_agent_of_its_mandate,
}

/// Returns the exporter's mandate for the agent, valid for one year.
pub(crate) fn sample_mandate() -> pb::Document {
    pb::Document {
        issuer_kind: pb::document::IssuerKind::Exporter.into(),
        statements: Some(pb::Statements {
            mandate: Some(pb::Mandate {
                exporter_code: EXPORTER_CODE.into(),
                agent_code: AGENT.2.unwrap().into(),
                scopes: vec![pb::mandate::Scope::Prepare.into()],
                valid_from: Some(date(2026, 1, 1)),
                valid_until: Some(date(2026, 12, 31)),
            }),
            ..Default::default()
        }),
        ..test_document(pb::document::Kind::Mandate)
    }
}

async fn open_as_agent(
    env: &TestEnv,
    caller: TestCaller,
    mandate: Option<pb::Document>,
) -> Result<pb::Case, Status> {
    let request = pb::OpenCaseRequest {
        mandate,
        ..open_request(VIN)
    };
    let opened = env
        .client
        .clone()
        .open_case(env.request_as(caller, request))
        .await;
    Ok(opened?.into_inner())
}

async fn attach_as_agent(
    env: &TestEnv,
    case_id: &str,
    document: pb::Document,
) -> Result<(), Status> {
    let attach = pb::AttachDocumentRequest {
        case_id: case_id.into(),
        document: Some(document),
        ..Default::default()
    };
    let attached = env
        .client
        .clone()
        .attach_document(env.request_as(AGENT, attach))
        .await;
    attached.map(|_| ())
}

async fn agent_needs_a_mandate_to_prepare_a_case(db: Database) {
    let env = TestEnv::with_database(db).await;
    let refused = open_as_agent(&env, AGENT, None).await.unwrap_err();
    assert_eq!(
        (refused.code(), error_reason(&refused).as_str()),
        (Code::PermissionDenied, "MANDATE_MISSING")
    );

    let nameless = TestCaller("market", AGENT.1, None);
    let refused = open_as_agent(&env, nameless, Some(sample_mandate()))
        .await
        .unwrap_err();
    assert_eq!(error_reason(&refused), "MANDATE_MISSING");

    let other = TestCaller("rival", AGENT.1, Some("91110105MA00BBBB2D"));
    let refused = open_as_agent(&env, other, Some(sample_mandate()))
        .await
        .unwrap_err();
    assert!(
        refused.message().contains("empowers"),
        "{}",
        refused.message()
    );

    let case = open_as_agent(&env, AGENT, Some(sample_mandate()))
        .await
        .unwrap();
    assert_eq!(case.documents.len(), 1);
    assert_eq!(case.documents[0].attached_by, "market");

    for document in required_documents() {
        attach_as_agent(&env, &case.case_id, document)
            .await
            .unwrap();
    }
}

async fn all_faults_of_a_mandate_are_reported_together(db: Database) {
    let env = TestEnv::with_database(db).await;
    let mut faulty = sample_mandate();
    faulty.sealed = false;
    let terms = faulty
        .statements
        .as_mut()
        .unwrap()
        .mandate
        .as_mut()
        .unwrap();
    terms.valid_until = Some(date(2026, 3, 1));
    terms.scopes.clear();
    let refused = open_as_agent(&env, AGENT, Some(faulty)).await.unwrap_err();
    let faults = refused.get_details_bad_request().unwrap().field_violations;
    assert_eq!(faults.len(), 3, "{faults:?}");

    let mut invalid = sample_mandate();
    let terms = invalid
        .statements
        .as_mut()
        .unwrap()
        .mandate
        .as_mut()
        .unwrap();
    terms.agent_code = "nobody".into();
    let refused = open_as_agent(&env, AGENT, Some(invalid)).await.unwrap_err();
    assert_eq!(refused.code(), Code::InvalidArgument);
}

async fn agent_with_an_expired_mandate_can_attach_only_a_new_mandate(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case = open_as_agent(&env, AGENT, Some(sample_mandate()))
        .await
        .unwrap();
    env.clock.advance(time::Duration::days(310));
    let contract = required_documents().remove(0);
    let refused = attach_as_agent(&env, &case.case_id, contract.clone())
        .await
        .unwrap_err();
    assert_eq!(error_reason(&refused), "MANDATE_MISSING");

    let mut renewed = sample_mandate();
    let terms = renewed
        .statements
        .as_mut()
        .unwrap()
        .mandate
        .as_mut()
        .unwrap();
    terms.valid_until = Some(date(2027, 12, 31));
    attach_as_agent(&env, &case.case_id, renewed).await.unwrap();
    attach_as_agent(&env, &case.case_id, contract)
        .await
        .unwrap();
}

async fn the_exporter_needs_no_mandate_and_submits_what_its_agent_prepared(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case = open_as_agent(&env, AGENT, Some(sample_mandate()))
        .await
        .unwrap();
    for document in required_documents() {
        attach_as_agent(&env, &case.case_id, document)
            .await
            .unwrap();
    }
    let refused = env.try_submit_as(AGENT, &case.case_id).await;
    assert_eq!(refused.unwrap_err().code(), Code::PermissionDenied);

    env.submit_case(&case.case_id).await;
    env.wait_for_state(&case.case_id, pb::CaseState::Ready)
        .await;
    let list = pb::ListCasesRequest::default();
    let listed = env
        .client
        .clone()
        .list_cases(env.request_as(EXPORTER, list))
        .await;
    assert_eq!(listed.unwrap().into_inner().cases.len(), 1);
}

async fn list_case_ids(env: &TestEnv, caller: TestCaller) -> Vec<String> {
    let request = env.request_as(caller, pb::ListCasesRequest::default());
    let response = env.client.clone().list_cases(request).await;
    let cases = response.unwrap().into_inner().cases;
    cases.into_iter().map(|case| case.case_id).collect()
}

async fn agent_sees_only_the_cases_and_events_of_its_mandates(db: Database) {
    let env = TestEnv::with_database(db).await;
    let mut client = env.client.clone();
    let rival = TestCaller("rival", AGENT.1, Some("91110105MA00BBBB2D"));
    let without_agent = env.request_as(EXPORTER, open_request("LSVTGD014N0000001"));
    let exporters_case = client
        .open_case(without_agent)
        .await
        .unwrap()
        .into_inner()
        .case_id;
    let agents_case = open_as_agent(&env, AGENT, Some(sample_mandate()))
        .await
        .unwrap()
        .case_id;

    let get = pb::GetCaseRequest {
        case_id: agents_case.clone(),
        ..Default::default()
    };
    let by_rival = client.get_case(env.request_as(rival, get)).await;
    let watch = env.request_as(AGENT, pb::WatchCasesRequest::default());
    let mut events = client.watch_cases(watch).await.unwrap().into_inner();
    let first_event = events.message().await.unwrap().unwrap();

    assert_eq!(by_rival.unwrap_err().code(), Code::NotFound);
    assert_eq!(list_case_ids(&env, rival).await, [""; 0]);
    assert_eq!(list_case_ids(&env, AGENT).await, [agents_case.as_str()]);
    assert_eq!(first_event.case_id, agents_case);
    assert_eq!(first_event.agent.as_deref(), AGENT.2);

    attach_as_agent(&env, &exporters_case, sample_mandate())
        .await
        .unwrap();
    assert_eq!(list_case_ids(&env, AGENT).await.len(), 1);

    env.attach_document(&exporters_case, sample_mandate())
        .await
        .unwrap();
    assert_eq!(list_case_ids(&env, AGENT).await.len(), 2);
}

async fn agent_reads_a_certificate_only_of_a_case_that_it_handles(db: Database) {
    let env = TestEnv::with_database(db).await;
    let rival = TestCaller("rival", AGENT.1, Some("91110105MA00BBBB2D"));
    let case_id = env.prepared_case().await;
    env.attach_document(&case_id, sample_mandate())
        .await
        .unwrap();
    env.submit_case(&case_id).await;
    env.wait_for_state(&case_id, pb::CaseState::Ready).await;
    let batch_id = env.submit_new_batch(&case_id).await;
    env.record_licence(&batch_id).await.unwrap();
    let case = env.wait_for_state(&case_id, pb::CaseState::Certified).await;

    for (caller, expected) in [(AGENT, None), (rival, Some(Code::NotFound))] {
        let mut client = env.client.clone();
        let get_certificate = pb::GetCertificateRequest {
            certificate_id: case.certificate_id.clone(),
            ..Default::default()
        };
        let get_batch = pb::GetLicenceBatchRequest {
            batch_id: batch_id.clone(),
        };

        let certificate = client
            .get_certificate(env.request_as(caller, get_certificate))
            .await;
        let batch = client
            .get_licence_batch(env.request_as(caller, get_batch))
            .await;

        assert_eq!(certificate.err().map(|status| status.code()), expected);
        assert_eq!(batch.err().map(|status| status.code()), expected);
    }
}

async fn case_of_the_first_release_is_open_only_to_the_agent_of_its_mandate(db: Database) {
    const STORE_AS_TEXT: &str = "update cases set body = $1, packed = null";
    const QUEUE_AS_THE_MIGRATION_DOES: &str = "
        insert into unpublished_mandates (tenant_id, case_id, revision)
        select tenant_id, id, 0 from cases";
    let env = TestEnv::with_database(db.clone()).await;
    let rival = TestCaller("rival", AGENT.1, Some("91110105MA00BBBB2D"));
    let case_id = env.prepared_case().await;
    env.attach_document(&case_id, sample_mandate())
        .await
        .unwrap();
    env.submit_case(&case_id).await;
    env.wait_for_state(&case_id, pb::CaseState::Ready).await;

    let (case, _) = read_case_and_decision(&db, &case_id).await;
    let mut fields = serde_json::json!(case).as_object().unwrap().clone();
    fields.remove("agent");
    fields.remove("mandate_history");
    let body = sqlx::types::Json(&fields);
    execute!(&db, |pool| sqlx::query(STORE_AS_TEXT)
        .bind(body)
        .execute(pool))
    .unwrap();
    assert_eq!(list_case_ids(&env, rival).await, [""; 0]);
    execute!(&db, |pool| sqlx::query(QUEUE_AS_THE_MIGRATION_DOES)
        .execute(pool))
    .unwrap();

    env.wait_for_event(&case_id, "MANDATE_KEPT").await;
    assert_eq!(list_case_ids(&env, AGENT).await, [case_id]);
    assert_eq!(list_case_ids(&env, rival).await, [""; 0]);
}
