//! Decisions by the rules, by one officer, and by two people.

use tongguan_api::clearance::v1 as pb;
use tongguan_api::clearance::v1::decision::Outcome as Wanted;
use tongguan_api::destinations::v1::{
    Confidence, Effect, MarketVerdict, Outcome, RuleVerdict, Source,
};
use tongguan_storage::Database;
use tongguan_testkit::on_every_database;
use tonic::{Code, Response, Status};
use tonic_types::StatusExt as _;

use crate::later_changes::theft_prohibition;
use crate::peers::{permitting_verdict, verdict_with_unmet_rule};
use crate::test_env::{
    EXPORTER, OFFICER, SECOND_OFFICER, TestCaller, TestEnv, VIN, required_documents,
};

on_every_database! { tongguan_clearance::migrations();
    a_prohibiting_rule_refuses_with_its_id_and_is_counted,
    incomplete_case_lists_what_is_missing_and_can_be_resubmitted,
    officer_decides_a_case_that_the_rules_leave_undetermined,
    one_officer_never_permits_what_a_rule_prohibits,
    one_officer_never_waives_what_the_licence_requires,
    override_needs_two_people_with_the_same_outcome,
    same_subject_in_two_offices_counts_as_two_people,
    override_proposal_is_dropped_when_the_decision_changes,
    officer_cannot_permit_an_export_after_the_evidence_changed,
    case_permitted_after_leaving_its_batch_is_not_listed_as_waiting,
}

async fn a_prohibiting_rule_refuses_with_its_id_and_is_counted(db: Database) {
    let env = TestEnv::with_database(db).await;
    env.mock_peers.lock_script().verdicts[0] = verdict_with_unmet_rule(
        "CN-EXPORT",
        Outcome::Prohibited,
        "CN-BAN-2",
        RuleVerdict::Violated,
        Effect::Prohibit,
    );
    let case_id = env.prepared_case().await;
    env.submit_case(&case_id).await;
    let decision = env
        .wait_for_state(&case_id, pb::CaseState::Refused)
        .await
        .decision
        .unwrap();
    assert_eq!(decision.reasons[0].rule_id, "CN-BAN-2");
    assert_eq!(decision.reasons[0].weight(), pb::reason::Weight::Refuses);
    assert_eq!(decision.china_verdict, "PROHIBITED");

    let figures = env
        .client
        .clone()
        .get_statistics(env.request_as(EXPORTER, pb::GetStatisticsRequest::default()))
        .await
        .unwrap()
        .into_inner();
    assert_eq!(
        figures.refusals,
        [pb::RefusalCount {
            rule_id: "CN-BAN-2".into(),
            cases: 1
        }]
    );
    assert_eq!(
        (
            figures.rows[0].month.as_str(),
            figures.rows[0].refused,
            figures.rows[0].value_usd
        ),
        ("2026-03", 1, 9_800)
    );
    assert_eq!(figures.young_percent, Some(0.0));
}

async fn incomplete_case_lists_what_is_missing_and_can_be_resubmitted(db: Database) {
    let env = TestEnv::with_database(db).await;
    env.make_age_rule_undetermined();
    let case_id = env.open_case().await;
    env.submit_case(&case_id).await;
    let decision = env
        .wait_for_state(&case_id, pb::CaseState::NeedsInformation)
        .await
        .decision
        .unwrap();
    let blocking: Vec<&str> = decision
        .missing_documents
        .iter()
        .filter(|document| document.blocks)
        .map(|document| document.code.as_str())
        .collect();
    assert_eq!(
        blocking,
        [
            "exporter-declaration",
            "inspection-body-declaration",
            "inspection-report",
            "registration-certificate",
            "sales-contract"
        ]
    );
    assert!(
        decision
            .reasons
            .iter()
            .any(|reason| reason.rule_id == "KZ-AGE-1"
                && reason.weight() == pb::reason::Weight::Asks)
    );

    for document in required_documents() {
        env.attach_document(&case_id, document).await.unwrap();
    }
    env.mock_peers.lock_script().verdicts[1] = permitting_verdict("KZ");
    env.clock.advance(time::Duration::hours(1));
    env.submit_case(&case_id).await;

    let case = env.wait_for_state(&case_id, pb::CaseState::Ready).await;
    assert_eq!(case.steps.iter().map(|step| step.round).max(), Some(2));

    let late = env
        .attach_document(&case_id, required_documents().remove(0))
        .await
        .unwrap_err();
    assert_eq!(
        late.get_details_error_info().unwrap().reason,
        "ILLEGAL_TRANSITION"
    );
}

impl TestEnv {
    /// One officer decides; repeating the decision repeats the same request.
    pub(crate) async fn decide_as_officer(
        &self,
        case_id: &str,
        outcome: Wanted,
    ) -> Result<pb::Case, Status> {
        let decide = pb::DecideCaseRequest {
            case_id: case_id.into(),
            request_id: format!("decide-{outcome:?}"),
            outcome: outcome.into(),
            reason: "looked at the file and the vehicle".into(),
        };
        let mut client = self.client.clone();
        let decided = client.decide_case(self.request_as(OFFICER, decide)).await;
        decided.map(Response::into_inner)
    }

    /// One of two people overrides the decision of the rule engine.
    pub(crate) async fn override_as(
        &self,
        caller: TestCaller,
        case_id: &str,
        outcome: Wanted,
    ) -> Result<pb::Case, Status> {
        let wants = pb::OverrideDecisionRequest {
            case_id: case_id.into(),
            outcome: outcome.into(),
            reason: "the ministry's letter 12/2026 exempts this vehicle".into(),
            ..Default::default()
        };
        let mut client = self.client.clone();
        let overruled = client
            .override_decision(self.request_as(caller, wants))
            .await;
        overruled.map(Response::into_inner)
    }
}

pub(crate) fn error_reason(refused: &Status) -> String {
    refused.get_details_error_info().unwrap().reason
}

/// A violated rule that no document can resolve.
pub(crate) fn prohibiting_verdict() -> MarketVerdict {
    verdict_with_unmet_rule(
        "KZ",
        Outcome::Prohibited,
        "KZ-STE-1",
        RuleVerdict::Violated,
        Effect::Prohibit,
    )
}

/// A rule that a person must decide.
fn referring_verdict() -> MarketVerdict {
    verdict_with_unmet_rule(
        "KZ",
        Outcome::Undetermined,
        "KZ-CON-1",
        RuleVerdict::Undetermined,
        Effect::Refer,
    )
}

/// Returns a case that waits for a person's decision.
pub(crate) async fn start_with_referred_case(db: Database) -> (TestEnv, String) {
    let env = TestEnv::with_database(db).await;
    env.mock_peers.lock_script().verdicts[1] = referring_verdict();
    let case_id = env.prepared_case().await;
    env.submit_case(&case_id).await;
    env.wait_for_state(&case_id, pb::CaseState::NeedsInformation)
        .await;
    (env, case_id)
}

async fn officer_decides_a_case_that_the_rules_leave_undetermined(db: Database) {
    let (env, case_id) = start_with_referred_case(db).await;
    let by_exporter = pb::DecideCaseRequest {
        case_id: case_id.clone(),
        outcome: Wanted::Ready.into(),
        reason: "we are sure".into(),
        ..Default::default()
    };
    let mut client = env.client.clone();
    let scope = client
        .decide_case(env.request_as(EXPORTER, by_exporter))
        .await;
    assert_eq!(scope.unwrap_err().code(), Code::PermissionDenied);

    let decided = env
        .decide_as_officer(&case_id, Wanted::Ready)
        .await
        .unwrap();
    assert_eq!(decided.state(), pb::CaseState::Ready);
    let decision = decided.decision.unwrap();
    assert_eq!(
        (decision.decided_by.as_str(), decision.by_override),
        ("li", false)
    );
    assert_eq!(decision.market_verdict, "UNDETERMINED");
}

async fn one_officer_never_permits_what_a_rule_prohibits(db: Database) {
    let env = TestEnv::with_database(db).await;
    env.mock_peers.lock_script().verdicts[1] = prohibiting_verdict();
    let case_id = env.prepared_case().await;
    env.submit_case(&case_id).await;
    env.wait_for_state(&case_id, pb::CaseState::Refused).await;
    let refused = env
        .decide_as_officer(&case_id, Wanted::Ready)
        .await
        .unwrap_err();
    assert_eq!(error_reason(&refused), "ILLEGAL_TRANSITION");

    env.override_by_two_officers("commerce", &case_id, Wanted::Ready)
        .await
        .unwrap();
    // A late change reopens the case. One officer alone cannot permit again what two people permitted.
    env.set_prohibitions(theft_prohibition());
    env.wait_for_state(&case_id, pb::CaseState::NeedsInformation)
        .await;
    let refused = env
        .decide_as_officer(&case_id, Wanted::Ready)
        .await
        .unwrap_err();
    assert_eq!(error_reason(&refused), "RULE_PROHIBITS");

    let decided = env
        .decide_as_officer(&case_id, Wanted::Refused)
        .await
        .unwrap();
    assert_eq!(decided.state(), pb::CaseState::Refused);
}

async fn one_officer_never_waives_what_the_licence_requires(db: Database) {
    let env = TestEnv::with_database(db).await;
    let requires = |confidence: Confidence| {
        let outcome = Outcome::Conditional;
        let effect = Effect::Require;
        let violated = RuleVerdict::Violated;
        let mut china =
            verdict_with_unmet_rule("CN-EXPORT", outcome, "CN-AGE-180", violated, effect);
        china.reasons[0].source = Some(Source {
            confidence: confidence.into(),
            ..Default::default()
        });
        china
    };
    let case_id = env.prepared_case().await;
    let inspection = env.mock_peers.lock_script().inspection.clone();
    for (confidence, inspected, waived) in [
        (Confidence::High, true, false),
        (Confidence::Low, false, false),
        (Confidence::Low, true, true),
    ] {
        {
            let mut script = env.mock_peers.lock_script();
            script.verdicts[0] = requires(confidence);
            script.inspection = inspection.clone().filter(|_| inspected);
        }
        env.submit_case(&case_id).await;
        env.wait_for_state(&case_id, pb::CaseState::NeedsInformation)
            .await;
        let decided = env.decide_as_officer(&case_id, Wanted::Ready).await;
        let refused = decided.err().map(|refused| error_reason(&refused));
        let expected = (!waived).then(|| "RULE_PROHIBITS".to_owned());
        assert_eq!(refused, expected, "{confidence:?}, {inspected}");
    }
}

async fn same_subject_in_two_offices_counts_as_two_people(db: Database) {
    let (mut env, case_id) = start_with_referred_case(db).await;
    for (office, state) in [
        ("commerce", pb::CaseState::NeedsInformation),
        ("customs", pb::CaseState::Ready),
    ] {
        env.tenant = office;
        let decided = env.override_as(OFFICER, &case_id, Wanted::Ready).await;
        assert_eq!(decided.unwrap().state(), state, "{office}");
    }
}

async fn override_needs_two_people_with_the_same_outcome(db: Database) {
    let (env, case_id) = start_with_referred_case(db).await;
    let proposed = env.override_as(OFFICER, &case_id, Wanted::Ready).await;
    assert_eq!(proposed.unwrap().state(), pb::CaseState::NeedsInformation);

    for (caller, outcome, why) in [
        (OFFICER, Wanted::Ready, "SECOND_PERSON_REQUIRED"),
        (SECOND_OFFICER, Wanted::Refused, "OVERRIDE_DIFFERS"),
    ] {
        let refused = env
            .override_as(caller, &case_id, outcome)
            .await
            .unwrap_err();
        assert_eq!(error_reason(&refused), why);
    }
    let confirmed = env
        .override_as(SECOND_OFFICER, &case_id, Wanted::Ready)
        .await;
    let confirmed = confirmed.unwrap();
    assert_eq!(confirmed.state(), pb::CaseState::Ready);
    let overridden = confirmed.r#override.unwrap();
    assert_eq!(
        (
            overridden.proposed_by.as_str(),
            overridden.confirmed_by.as_str()
        ),
        ("li", "chen")
    );
    assert!(confirmed.decision.unwrap().by_override);
}

async fn override_proposal_is_dropped_when_the_decision_changes(db: Database) {
    let (env, case_id) = start_with_referred_case(db).await;
    let proposed = env.override_as(OFFICER, &case_id, Wanted::Ready).await;
    assert!(proposed.unwrap().r#override.is_some());
    let decided = env
        .decide_as_officer(&case_id, Wanted::Ready)
        .await
        .unwrap();
    assert_eq!(decided.r#override, None);
    for caller in [OFFICER, SECOND_OFFICER] {
        let overruled = env.override_as(caller, &case_id, Wanted::Refused).await;
        overruled.unwrap();
    }
    let case = env.get_case(&case_id).await;
    assert_eq!(case.state(), pb::CaseState::Refused);
}

async fn officer_cannot_permit_an_export_after_the_evidence_changed(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.ready_case().await;
    let under_review = |is_held: bool| {
        let mut script = env.mock_peers.lock_script();
        script.inspection.as_mut().unwrap().under_review = is_held;
        script.inspection_events.push(VIN.into());
    };
    under_review(true);
    let case = env
        .wait_for_state(&case_id, pb::CaseState::NeedsInformation)
        .await;
    let ready = pb::CaseState::Ready;
    assert!(case.next.iter().all(|step| step.to() != ready));

    for refused in [
        env.decide_as_officer(&case_id, Wanted::Ready).await,
        env.override_as(OFFICER, &case_id, Wanted::Ready).await,
    ] {
        let refused = refused.unwrap_err();
        assert_eq!(error_reason(&refused), "ILLEGAL_TRANSITION");
        for part in ["under review", "must submit the case again"] {
            assert!(refused.message().contains(part), "{refused}");
        }
    }
    under_review(false);
    env.submit_case(&case_id).await;
    env.wait_for_state(&case_id, pb::CaseState::Ready).await;
}

async fn case_permitted_after_leaving_its_batch_is_not_listed_as_waiting(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.ready_case().await;
    env.submit_new_batch(&case_id).await;
    let waiting = async || {
        let list = pb::ListCasesRequest::default();
        let mut client = env.client.clone();
        let listed = client.list_cases(env.request_in_tenant("commerce", OFFICER, list));
        listed.await.unwrap().into_inner().cases.len()
    };
    assert_eq!(waiting().await, 1);

    for outcome in [Wanted::Refused, Wanted::Ready] {
        env.override_by_two_officers("commerce", &case_id, outcome)
            .await
            .unwrap();
    }
    let free = env.get_case(&case_id).await;
    assert_eq!((free.state(), &*free.batch_id), (pb::CaseState::Ready, ""));
    assert_eq!(waiting().await, 0);
}
