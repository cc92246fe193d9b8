//! A stop order lasts: no resubmission, new case, second tenant or officer of the exporter gets round it.

use serde_json::json;
use tongguan_api::clearance::v1 as pb;
use tongguan_api::clearance::v1::CaseState::{Certified, NeedsInformation, Ready, Refused};
use tongguan_api::clearance::v1::decision::{Decider, Outcome as Wanted};
use tongguan_api::inspection::v1 as inspection;
use tongguan_api::registry::v1 as registry;
use tongguan_certificate::Digest;
use tongguan_clearance::Config;
use tongguan_storage::{Database, on};
use tongguan_testkit::on_every_database;
use tonic::{Code, Status};

use crate::decisions::{error_reason, prohibiting_verdict};
use crate::replay::read_case_and_decision;
use crate::test_env::{
    EXPORTER, EXPORTER_CODE, OFFICER, SECOND_OFFICER, TestEnv, VIN, date, licence_request,
    open_request, required_documents, test_document,
};

on_every_database! { tongguan_clearance::migrations();
    authority_refusal_survives_resubmission_and_a_change_of_tenant,
    proposed_refusal_of_an_authority_outlasts_the_withdrawal_of_the_case,
    proposed_refusal_of_an_authority_stops_the_certificate_of_a_licensed_case,
    only_an_authority_can_permit_a_car_that_shares_an_identifier_with_a_banned_car,
    tenant_refusal_is_lifted_by_two_officers_on_a_new_document,
    revocation_blocks_the_car_unless_it_corrects_a_clerical_error,
    authority_stops_a_car_whose_certificate_the_exporter_revoked_first,
    proposed_refusal_is_entered_in_the_register,
    refusal_stored_by_an_earlier_release_still_blocks_the_car,
    refusal_suspends_the_certificate_of_another_tenant,
    stop_order_reaches_the_registry_after_an_outage,
    only_an_authority_can_waive_a_stop_order_from_another_tenant,
    without_an_authority_two_officers_can_waive_anything_but_a_ban,
    registry_bans_refuse_or_need_review_depending_on_their_origin,
    changed_document_values_need_a_new_document_and_an_officer,
    value_stated_only_by_the_exporter_needs_an_officer,
    file_reused_from_another_car_needs_an_officer,
    reusing_another_tenants_licence_number_needs_an_authoritys_approval,
    inspector_confirms_a_changed_first_registration_with_a_new_document,
    first_registration_changed_in_another_tenant_needs_an_authority,
    car_with_changed_first_registration_is_listed_as_zero_km,
    ban_overridden_before_the_upgrade_is_certified_only_if_an_authority_did_it,
}

fn has_reason(case: &pb::Case, rule: &str) -> bool {
    let reasons = &case.decision.as_ref().unwrap().reasons;
    reasons.iter().any(|reason| reason.rule_id == rule)
}

impl TestEnv {
    /// Two officers of an office override the decision.
    pub(crate) async fn override_by_two_officers(
        &self,
        office: &str,
        case_id: &str,
        outcome: Wanted,
    ) -> Result<pb::Case, Status> {
        let mut case = pb::Case::default();
        for officer in [OFFICER, SECOND_OFFICER] {
            let request = pb::OverrideDecisionRequest {
                case_id: case_id.into(),
                outcome: outcome.into(),
                reason: "we compared the papers with the originals".into(),
                ..Default::default()
            };
            let request = self.request_in_tenant(office, officer, request);
            case = self
                .client
                .clone()
                .override_decision(request)
                .await?
                .into_inner();
        }
        Ok(case)
    }

    /// Makes a READY case, which one officer of the authority proposes to refuse.
    async fn case_with_proposed_refusal(&self) -> String {
        let case_id = self.ready_case().await;
        let request = pb::OverrideDecisionRequest {
            case_id: case_id.clone(),
            outcome: Wanted::Refused.into(),
            reason: "the registration certificate looks forged".into(),
            ..Default::default()
        };
        let request = self.request_in_tenant("commerce", OFFICER, request);
        self.client
            .clone()
            .override_decision(request)
            .await
            .unwrap();
        case_id
    }

    async fn case_refused_by(&self, office: &str) -> String {
        let case_id = self.ready_case().await;
        self.override_by_two_officers(office, &case_id, Wanted::Refused)
            .await
            .unwrap();
        case_id
    }

    async fn submit_and_wait_for(&self, case_id: &str, state: pb::CaseState) -> pb::Case {
        self.submit_case(case_id).await;
        self.wait_for_state(case_id, state).await
    }

    async fn new_case_in_state(&self, state: pb::CaseState) -> pb::Case {
        self.submit_and_wait_for(&self.prepared_case().await, state)
            .await
    }

    /// Attaches a document that the case did not have, and stores its file.
    async fn attach_new_document(&self, case_id: &str) {
        const SCAN: &[u8] = b"%PDF-1.7\n1 0 obj << /Type /Catalog >> endobj\n2 0 obj << >> stream\nBT (A scan) Tj ET\nendstream endobj\nstartxref\n9\n%%EOF\n";
        let sha256 = Digest::of(SCAN).to_string();

        self.upload_file(EXPORTER, sha256.clone(), SCAN)
            .await
            .unwrap();
        let document = pb::Document {
            sha256,
            ..test_document(pb::document::Kind::Invoice)
        };
        self.attach_document(case_id, document).await.unwrap();
    }

    /// Attaches the hash of a file that nobody uploads.
    async fn attach_document_without_file(&self, case_id: &str) {
        let document = pb::Document {
            code: "explanation".into(),
            ..test_document(pb::document::Kind::Other)
        };
        self.attach_document(case_id, document).await.unwrap();
    }

    async fn revoke(&self, office: &str, certificate_id: String, clerical_error: bool) {
        let request = pb::InvalidateCertificateRequest {
            certificate_id,
            reason: "found in a later review".into(),
            clerical_error,
            ..Default::default()
        };
        let request = self.request_in_tenant(office, OFFICER, request);
        self.client
            .clone()
            .invalidate_certificate(request)
            .await
            .unwrap();
    }

    /// The rules refuse the car for its first registration, which the exporter then retypes. Returns the refused case.
    async fn change_registration_date_after_refusal(&self) -> String {
        let register_on = |day: i32| {
            let mut script = self.mock_peers.lock_script();
            let details = script.vehicle.as_mut().unwrap().details.as_mut().unwrap();
            details.first_registered = Some(date(2021, 3, day));
        };

        self.mock_peers.lock_script().banned_registration = Some("2021-03-01");
        register_on(1);
        let refused = self.new_case_in_state(Refused).await;
        register_on(15);
        refused.case_id
    }

    /// Files the papers of the sample car for a VIN, after a change.
    async fn file_with_changed_documents(
        &self,
        request: pb::OpenCaseRequest,
        change: impl Fn(&mut pb::Document),
    ) -> String {
        let opened = self
            .client
            .clone()
            .open_case(self.request_as(EXPORTER, request))
            .await;
        let case_id = opened.unwrap().into_inner().case_id;
        for mut document in required_documents() {
            change(&mut document);
            self.attach_document(&case_id, document).await.unwrap();
        }
        self.submit_case(&case_id).await;
        case_id
    }
}

async fn authority_refusal_survives_resubmission_and_a_change_of_tenant(db: Database) {
    let mut env = TestEnv::with_database(db).await;
    let case_id = env.case_refused_by("commerce").await;

    env.attach_new_document(&case_id).await;
    let again = env.submit_and_wait_for(&case_id, Refused).await;
    let by_own_officers = env
        .override_by_two_officers("acme", &case_id, Wanted::Ready)
        .await;
    env.tenant = "shell";
    let elsewhere = env.new_case_in_state(Refused).await;

    assert!(has_reason(&again, "HOLD-REFUSED-BY-AUTHORITY"));
    assert!(has_reason(&elsewhere, "HOLD-REFUSED-BY-AUTHORITY"));
    assert_eq!(
        error_reason(&by_own_officers.unwrap_err()),
        "AUTHORITY_REQUIRED"
    );

    let lifted = env
        .override_by_two_officers("commerce", &case_id, Wanted::Ready)
        .await;
    assert_eq!(
        lifted.unwrap().decision.unwrap().decider(),
        Decider::Authority
    );

    env.submit_and_wait_for(&elsewhere.case_id, Ready).await;
}

async fn proposed_refusal_of_an_authority_outlasts_the_withdrawal_of_the_case(db: Database) {
    let env = TestEnv::with_database(db).await;
    let request = pb::WithdrawCaseRequest {
        case_id: env.case_with_proposed_refusal().await,
        reason: "the buyer stepped back".into(),
        ..Default::default()
    };
    let request = env.request_as(EXPORTER, request);
    env.client.clone().withdraw_case(request).await.unwrap();

    let second = env.new_case_in_state(NeedsInformation).await;
    let by_own_officers = env
        .override_by_two_officers("acme", &second.case_id, Wanted::Ready)
        .await;

    assert!(has_reason(&second, "HOLD-REFUSAL-PROPOSED-BY-AUTHORITY"));
    assert_eq!(
        error_reason(&by_own_officers.unwrap_err()),
        "AUTHORITY_REQUIRED"
    );

    env.override_by_two_officers("commerce", &second.case_id, Wanted::Ready)
        .await
        .unwrap();
    env.record_licence(&env.submit_new_batch(&second.case_id).await)
        .await
        .unwrap();
    env.wait_for_state(&second.case_id, Certified).await;
}

async fn proposed_refusal_of_an_authority_stops_the_certificate_of_a_licensed_case(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.case_with_proposed_refusal().await;

    env.record_licence(&env.submit_new_batch(&case_id).await)
        .await
        .unwrap();

    let reopened = env.wait_for_state(&case_id, NeedsInformation).await;
    assert_eq!(reopened.certificate_id, "");
}

async fn only_an_authority_can_permit_a_car_that_shares_an_identifier_with_a_banned_car(
    db: Database,
) {
    let env = TestEnv::with_database(db).await;
    {
        let mut script = env.mock_peers.lock_script();
        script
            .vehicle
            .as_mut()
            .unwrap()
            .notices
            .push(registry::Notice {
                code: "IDENTIFIER_OF_BARRED_VEHICLE".into(),
                hard: true,
                ..Default::default()
            });
    }

    let case = env.new_case_in_state(NeedsInformation).await;
    let by_own_officers = env
        .override_by_two_officers("acme", &case.case_id, Wanted::Ready)
        .await;
    let by_authority = env
        .override_by_two_officers("commerce", &case.case_id, Wanted::Ready)
        .await;

    assert!(has_reason(&case, "HOLD-BARRED-IDENTIFIER-IN-REGISTER"));
    assert_eq!(
        error_reason(&by_own_officers.unwrap_err()),
        "AUTHORITY_REQUIRED"
    );
    assert_eq!(by_authority.unwrap().state(), Ready);
}

async fn tenant_refusal_is_lifted_by_two_officers_on_a_new_document(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.case_refused_by("acme").await;

    let again = env.submit_and_wait_for(&case_id, Refused).await;
    env.attach_document_without_file(&case_id).await;
    let without_document = env
        .override_by_two_officers("acme", &case_id, Wanted::Ready)
        .await;

    assert!(has_reason(&again, "HOLD-REFUSED-IN-TENANT"));
    assert_eq!(
        error_reason(&without_document.unwrap_err()),
        "NEW_DOCUMENT_REQUIRED"
    );

    env.attach_new_document(&case_id).await;
    let lifted = env
        .override_by_two_officers("acme", &case_id, Wanted::Ready)
        .await;
    assert_eq!(
        lifted.unwrap().decision.unwrap().decider(),
        Decider::ExporterOfficers
    );

    env.record_licence(&env.submit_new_batch(&case_id).await)
        .await
        .unwrap();
    env.wait_for_state(&case_id, Certified).await;
}

async fn revocation_blocks_the_car_unless_it_corrects_a_clerical_error(db: Database) {
    let mut env = TestEnv::with_database(db).await;

    let (_, mistyped) = env.certified_case().await;
    env.revoke("commerce", mistyped, true).await;
    env.tenant = "shell";
    let (_, forged) = env.certified_case().await;
    env.revoke("commerce", forged, false).await;

    assert!(has_reason(
        &env.new_case_in_state(Refused).await,
        "HOLD-REVOKED-BY-AUTHORITY"
    ));
}

async fn authority_stops_a_car_whose_certificate_the_exporter_revoked_first(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (_, certificate) = env.certified_case().await;
    env.revoke("acme", certificate.clone(), true).await;

    env.revoke("commerce", certificate, false).await;

    let next_case = env.new_case_in_state(Refused).await;
    assert!(has_reason(&next_case, "HOLD-REVOKED-BY-AUTHORITY"));
}

async fn proposed_refusal_is_entered_in_the_register(db: Database) {
    let env = TestEnv::with_database(db).await;

    env.case_with_proposed_refusal().await;

    let mut ticks = tokio::time::interval(std::time::Duration::from_millis(5));
    for _ in 0..12_000 {
        let latest = env.mock_peers.lock_script().bars.last().cloned();
        if let Some(bar) = latest {
            assert_eq!(bar.kind(), registry::bar::Kind::Refused);
            assert!(bar.by_authority && !bar.lifted);
            assert!(bar.reason.starts_with("proposed by one officer"));
            return;
        }
        ticks.tick().await;
    }
    panic!("the register never heard of the proposal");
}

async fn refusal_stored_by_an_earlier_release_still_blocks_the_car(db: Database) {
    let env = TestEnv::with_database(db.clone()).await;
    let case_id = env.case_refused_by("commerce").await;
    // An earlier release stored the same events, but no stop.
    on!(&db, |pool| sqlx::query("delete from stops")
        .execute(pool)
        .await
        .map(drop))
    .unwrap();

    let again = env.submit_and_wait_for(&case_id, Refused).await;

    assert!(has_reason(&again, "HOLD-REFUSED-BY-AUTHORITY"));
}

async fn refusal_suspends_the_certificate_of_another_tenant(db: Database) {
    let mut env = TestEnv::with_database(db).await;
    let first_case = env.ready_case().await;
    env.tenant = "shell";
    let (second_case, certificate) = env.certified_case().await;

    env.override_by_two_officers("commerce", &first_case, Wanted::Refused)
        .await
        .unwrap();

    let refused = env
        .reserve_certificate(&certificate, "310120260000000001")
        .await
        .unwrap_err();
    assert_eq!(error_reason(&refused), "CERTIFICATE_NOT_LIVE");

    // The first officer's proposal may have suspended the certificate already. The worker then notes the refusal a moment later.
    let mut ticks = tokio::time::interval(std::time::Duration::from_millis(20));
    for _ in 0..3_000 {
        let refused = env
            .decide_as_officer(&second_case, Wanted::Ready)
            .await
            .unwrap_err();
        if error_reason(&refused) == "RULE_PROHIBITS" {
            return;
        }
        assert_eq!(error_reason(&refused), "AUTHORITY_REQUIRED");
        ticks.tick().await;
    }
    panic!("the other tenant's case never noted the refusal");
}

async fn stop_order_reaches_the_registry_after_an_outage(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.ready_case().await;
    let until_published = async |lifted: bool| {
        let mut ticks = tokio::time::interval(std::time::Duration::from_millis(5));
        for _ in 0..12_000 {
            let bars = env.mock_peers.lock_script().bars.clone();
            let latest = bars
                .into_iter()
                .rfind(|bar| !bar.reason.starts_with("proposed"));
            if let Some(bar) = latest.filter(|bar| bar.lifted == lifted) {
                return bar;
            }
            ticks.tick().await;
        }
        panic!("the register never heard of the stop");
    };

    env.mock_peers.registry.fail_next(3, Code::Unavailable);
    env.override_by_two_officers("commerce", &case_id, Wanted::Refused)
        .await
        .unwrap();
    let entered = until_published(false).await;
    env.override_by_two_officers("commerce", &case_id, Wanted::Ready)
        .await
        .unwrap();
    let lifted = until_published(true).await;

    assert_eq!(entered.vin, VIN);
    assert_eq!(entered.kind(), registry::bar::Kind::Refused);
    assert!(entered.by_authority);
    assert_eq!(lifted.reference, entered.reference);
}

async fn only_an_authority_can_waive_a_stop_order_from_another_tenant(db: Database) {
    let mut env = TestEnv::with_database(db).await;
    env.case_refused_by("acme").await;

    env.tenant = "rival";
    let case = env.new_case_in_state(NeedsInformation).await;
    let by_own_officers = env
        .override_by_two_officers("rival", &case.case_id, Wanted::Ready)
        .await;

    assert!(has_reason(&case, "HOLD-REFUSED-ELSEWHERE"));
    assert!(!format!("{case:?}").contains("acme"));
    assert_eq!(
        error_reason(&by_own_officers.unwrap_err()),
        "AUTHORITY_REQUIRED"
    );

    env.tenant = "commerce";
    env.decide_as_officer(&case.case_id, Wanted::Ready)
        .await
        .unwrap();
    env.tenant = "rival";
    env.record_licence(&env.submit_new_batch(&case.case_id).await)
        .await
        .unwrap();
    env.wait_for_state(&case.case_id, Certified).await;

    env.tenant = "sandbox-a";
    env.new_case_in_state(Ready).await;
}

async fn without_an_authority_two_officers_can_waive_anything_but_a_ban(db: Database) {
    let config = Config {
        no_authority: true,
        ..TestEnv::config()
    };
    let mut env = TestEnv::try_with_config(db, config).await.unwrap();
    env.case_refused_by("acme").await;
    env.tenant = "branch";
    let case_id = env.new_case_in_state(NeedsInformation).await.case_id;

    let by_one = env
        .decide_as_officer(&case_id, Wanted::Ready)
        .await
        .unwrap_err();
    let by_two = env
        .override_by_two_officers("branch", &case_id, Wanted::Ready)
        .await
        .unwrap();

    assert_eq!(error_reason(&by_one), "SECOND_PERSON_REQUIRED");
    assert!(has_reason(&by_two, "NO-AUTHORITY"));
    let decision = by_two.decision.unwrap();
    assert_eq!(decision.decider(), Decider::InPlaceOfAuthority);
    assert_eq!(
        decision.sources.unwrap().decided_by(),
        pb::sources::DecidedBy::ExporterWithoutAuthority
    );

    env.tenant = "third";
    env.mock_peers.lock_script().verdicts[1] = prohibiting_verdict();
    let banned = env.new_case_in_state(Refused).await.case_id;
    let refused = env
        .override_by_two_officers("third", &banned, Wanted::Ready)
        .await;
    assert_eq!(error_reason(&refused.unwrap_err()), "RULE_PROHIBITS");
}

async fn registry_bans_refuse_or_need_review_depending_on_their_origin(db: Database) {
    use registry::bar::{Kind, Origin};
    let env = TestEnv::with_database(db).await;
    let case_id = env.prepared_case().await;

    for (origin, state, rule, office) in [
        (
            Origin::AnotherTenant,
            NeedsInformation,
            "HOLD-STOLEN-ELSEWHERE",
            "acme",
        ),
        (
            Origin::Authority,
            Refused,
            "HOLD-STOLEN-BY-AUTHORITY",
            "commerce",
        ),
    ] {
        env.mock_peers.lock_script().vehicle.as_mut().unwrap().bars = vec![registry::Bar {
            kind: Kind::Stolen.into(),
            origin: origin.into(),
            ..Default::default()
        }];

        let case = env.submit_and_wait_for(&case_id, state).await;
        let refused = env
            .override_by_two_officers(office, &case_id, Wanted::Ready)
            .await;

        assert!(has_reason(&case, rule), "{rule}");
        assert_eq!(error_reason(&refused.unwrap_err()), "AUTHORITY_REQUIRED");
    }

    env.mock_peers
        .lock_script()
        .vehicle
        .as_mut()
        .unwrap()
        .bars
        .clear();
    env.submit_and_wait_for(&case_id, Ready).await;
}

async fn changed_document_values_need_a_new_document_and_an_officer(db: Database) {
    let env = TestEnv::with_database(db).await;
    let unsealed = |document: &mut pb::Document| {
        document.sealed = document.kind() != pb::document::Kind::InspectionReport;
    };
    let first_case = env
        .file_with_changed_documents(open_request(VIN), unsealed)
        .await;
    env.wait_for_state(&first_case, NeedsInformation).await;
    let withdrawal = pb::WithdrawCaseRequest {
        case_id: first_case,
        reason: "to begin again".into(),
        ..Default::default()
    };
    env.client
        .clone()
        .withdraw_case(env.request_as(EXPORTER, withdrawal))
        .await
        .unwrap();

    let case = env.new_case_in_state(NeedsInformation).await;
    env.attach_document_without_file(&case.case_id).await;
    let without_document = env.decide_as_officer(&case.case_id, Wanted::Ready).await;

    assert!(has_reason(&case, "CORRECTION-UNCONFIRMED"));
    assert_eq!(
        case.corrections[0].fact,
        "document.inspection-report.sealed"
    );
    assert_eq!(case.corrections[0].before, "false");
    assert_eq!(
        error_reason(&without_document.unwrap_err()),
        "NEW_DOCUMENT_REQUIRED"
    );

    env.attach_new_document(&case.case_id).await;
    let by_author = pb::DecideCaseRequest {
        case_id: case.case_id.clone(),
        outcome: Wanted::Ready.into(),
        reason: "I typed it myself".into(),
        ..Default::default()
    };
    let author = crate::test_env::TestCaller(EXPORTER.0, OFFICER.1, None);
    let refused = env
        .client
        .clone()
        .decide_case(env.request_as(author, by_author))
        .await;
    assert_eq!(
        error_reason(&refused.unwrap_err()),
        "SECOND_PERSON_REQUIRED"
    );

    let confirmed = env
        .decide_as_officer(&case.case_id, Wanted::Ready)
        .await
        .unwrap();
    assert_eq!(confirmed.corrections[0].confirmed_by, OFFICER.0);
}

async fn value_stated_only_by_the_exporter_needs_an_officer(db: Database) {
    let env = TestEnv::with_database(db).await;
    {
        let mut script = env.mock_peers.lock_script();
        script.inspection.as_mut().unwrap().issuing_body = Some(inspection::IssuingBody {
            organisation: EXPORTER_CODE.into(),
            ..Default::default()
        });
        let vehicle = script.vehicle.as_mut().unwrap();
        vehicle.transfer.as_mut().unwrap().filing_valid_until = Some(date(2026, 3, 1));
        vehicle.details.as_mut().unwrap().emission_stage = "china.3".into();
    }
    let euro_6 = serde_json::json!({ "vehicle.emission_standard.euro": "euro.6" });
    let request = pb::OpenCaseRequest {
        declared_facts: Some(serde_json::from_value(euro_6).unwrap()),
        ..open_request(VIN)
    };

    let one_file = |document: &mut pb::Document| document.sha256 = "00".repeat(32);
    let case_id = env.file_with_changed_documents(request, one_file).await;
    let case = env.wait_for_state(&case_id, NeedsInformation).await;

    for rule in [
        "CHECK-INSPECTED-BY-EXPORTER",
        "CHECK-FILING-RENEWAL-UNPROVEN",
        "CHECK-EURO-STAGE-UNPROVEN",
        "CHECK-ONE-FILE-FOR-MANY",
    ] {
        assert!(has_reason(&case, rule), "{rule}");
    }
}

async fn file_reused_from_another_car_needs_an_officer(db: Database) {
    const OTHER_VIN: &str = "LSVTGD014N0000001";
    let mut env = TestEnv::with_database(db).await;
    env.ready_case().await;
    let name_other_car = |document: &mut pb::Document| {
        if let Some(statements) = &mut document.statements {
            statements.vins = vec![OTHER_VIN.into()];
        }
    };

    for (tenant, rule) in [
        ("acme", "HOLD-SHARED-FILE-IN-TENANT"),
        ("shell", "HOLD-SHARED-FILE-ELSEWHERE"),
    ] {
        env.tenant = tenant;
        let case_id = env
            .file_with_changed_documents(open_request(OTHER_VIN), name_other_car)
            .await;

        assert!(
            has_reason(&env.wait_for_state(&case_id, NeedsInformation).await, rule),
            "{rule}"
        );
    }
}

async fn reusing_another_tenants_licence_number_needs_an_authoritys_approval(db: Database) {
    let mut env = TestEnv::with_database(db).await;
    let first_batch = env.submit_new_batch(&env.ready_case().await).await;
    env.tenant = "shell";
    let second_batch = env.submit_new_batch(&env.ready_case().await).await;
    let record = async |office: &str, batch_id: &str| {
        let request = pb::RecordLicenceRequest {
            simulated: false,
            ..licence_request(batch_id)
        };
        let request = env.request_in_tenant(office, OFFICER, request);
        env.client.clone().record_licence(request).await
    };

    record("acme", &first_batch).await.unwrap();
    let refused = record("shell", &second_batch).await.unwrap_err();

    assert_eq!(error_reason(&refused), "AUTHORITY_REQUIRED");

    record("commerce", &second_batch).await.unwrap();
}

async fn inspector_confirms_a_changed_first_registration_with_a_new_document(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.change_registration_date_after_refusal().await;
    env.inspect_by_third_party();
    env.attest_first_registration();

    let without_document = env.submit_and_wait_for(&case_id, NeedsInformation).await;
    env.attach_new_document(&case_id).await;
    let confirmed = env.submit_and_wait_for(&case_id, Ready).await;

    assert!(has_reason(&without_document, "CORRECTION-UNCONFIRMED"));
    assert!(has_reason(&confirmed, "CORRECTION-CONFIRMED"));
    let correction = &confirmed.corrections[0];
    assert_eq!(correction.fact, "vehicle.first_registered");
    assert_eq!(correction.before, "2021-03-01");
    assert!(correction.confirmed_by.starts_with("inspection report"));
}

async fn first_registration_changed_in_another_tenant_needs_an_authority(db: Database) {
    let mut env = TestEnv::with_database(db).await;
    env.change_registration_date_after_refusal().await;

    env.tenant = "shell";
    let case = env.new_case_in_state(NeedsInformation).await;
    let by_own_officers = env
        .override_by_two_officers("shell", &case.case_id, Wanted::Ready)
        .await;

    assert!(has_reason(&case, "HOLD-OTHER-FACTS-ELSEWHERE"));
    assert_eq!(
        error_reason(&by_own_officers.unwrap_err()),
        "AUTHORITY_REQUIRED"
    );
}

async fn car_with_changed_first_registration_is_listed_as_zero_km(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.change_registration_date_after_refusal().await;
    let list_cars = async || {
        let list = pb::ListZeroKmCarsRequest::default();
        let request = env.request_in_tenant("commerce", OFFICER, list);
        let response = env.client.clone().list_zero_km_cars(request).await;
        response.unwrap().into_inner().cars
    };
    assert_eq!(list_cars().await, []);

    env.submit_and_wait_for(&case_id, NeedsInformation).await;

    let cars = list_cars().await;
    assert_eq!(cars.len(), 1);
    assert!(cars[0].registration_corrected);
}

async fn ban_overridden_before_the_upgrade_is_certified_only_if_an_authority_did_it(db: Database) {
    const STORE_CASE: &str = "update cases set body = $1, packed = null where id = $2";
    const STORE_DECISION: &str =
        "update case_decisions set body = $1, packed = null, step = null where case_id = $2";
    let mut env = TestEnv::with_database(db.clone()).await;
    env.mock_peers.lock_script().verdicts[1] = prohibiting_verdict();

    for (tenant, office, state) in [
        ("acme", "acme", NeedsInformation),
        ("zenith", "commerce", Certified),
    ] {
        env.tenant = tenant;
        let case_id = env.new_case_in_state(Refused).await.case_id;
        env.override_by_two_officers("commerce", &case_id, Wanted::Ready)
            .await
            .unwrap();
        let batch_id = env.submit_new_batch(&case_id).await;

        // An earlier release let any office override, and recorded no decider.
        env.stop().await;
        let (mut case, mut decision) = read_case_and_decision(&db, &case_id).await;
        let mut proposal = case.officer_answers.override_proposal().unwrap().clone();
        proposal.proposed_at_office = office.parse().ok();
        case.officer_answers.record_override(proposal);
        decision.decider = None;
        for (statement, body) in [(STORE_CASE, json!(case)), (STORE_DECISION, json!(decision))] {
            on!(&db, |pool| sqlx::query(statement)
                .bind(&body)
                .bind(case.id)
                .execute(pool)
                .await
                .map(drop))
            .unwrap();
        }
        env = env.restart(db.clone()).await;
        env.tenant = tenant;

        env.record_licence(&batch_id).await.unwrap();

        let case = env.wait_for_state(&case_id, state).await;
        assert_eq!(case.certificate_id.is_empty(), office == "acme");
    }
}
