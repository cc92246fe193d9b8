//! Changes at peers after the decision: a case is reopened, a certificate is suspended and reinstated.

use tokio_stream::StreamExt as _;
use tongguan_api::clearance::v1 as pb;
use tongguan_api::destinations::v1::{Effect, MarketVerdict, Outcome, RuleVerdict};
use tongguan_api::inspection::v1 as inspection;
use tongguan_api::registry::v1 as registry;
use tongguan_storage::Database;
use tongguan_testkit::on_every_database;
use tonic::Code;

use crate::decisions::error_reason;
use crate::peers::{permitting_verdict, verdict_with_unmet_rule, with_pack_version};
use crate::test_env::{CUSTOMS, EXPORTER, OFFICER, OTHER_EXPORTER, TestCaller, TestEnv, VIN};

on_every_database! { tongguan_clearance::migrations();
    stolen_flag_event_reopens_a_ready_case,
    seizure_suspends_a_certificate_until_it_is_lifted,
    withdrawn_inspection_reopens_a_ready_case,
    replaced_inspection_suspends_the_certificate_until_an_officer_reinstates_it,
    officer_cannot_accept_a_newer_failed_inspection,
    report_awaiting_confirmation_blocks_open_cases_but_not_certificates,
    confirmed_report_replaces_the_one_behind_a_certificate,
    officer_can_revoke_a_suspended_certificate_permanently,
    suspension_ends_a_customs_reservation,
    suspending_an_inspection_body_reevaluates_every_case,
    new_pack_reopens_a_case_or_updates_its_decision_if_it_agrees,
    scheduled_pack_reopens_a_case_before_it_takes_effect,
    reinstated_certificate_is_suspended_again_by_a_new_prohibition,
    rule_effective_after_the_application_does_not_reopen_a_case,
    events_sent_during_downtime_are_processed_once,
    peer_outage_does_not_change_a_decision,
    irrelevant_event_does_not_change_the_case,
}

pub(crate) fn theft_prohibition() -> Vec<registry::Prohibition> {
    vec![registry::Prohibition {
        number: 4,
        code: "OBTAINED_BY_CRIME".into(),
        fact: "police status C".into(),
    }]
}

/// A ban whose end, unlike that of a theft, needs no confirmation.
pub(crate) fn seizure_prohibition() -> Vec<registry::Prohibition> {
    vec![registry::Prohibition {
        number: 3,
        code: "SEIZED".into(),
        fact: "police status K".into(),
    }]
}

impl TestEnv {
    /// Sets the vehicle's prohibitions in the registry, which sends an event.
    pub(crate) fn set_prohibitions(&self, prohibitions: Vec<registry::Prohibition>) {
        let mut script = self.mock_peers.lock_script();
        script.vehicle.as_mut().unwrap().prohibitions = prohibitions;
        script.vehicle_events.push(VIN.into());
    }

    /// Withdraws the inspection and sends an event.
    pub(crate) fn withdraw_inspection(&self) {
        let mut script = self.mock_peers.lock_script();
        script.inspection = None;
        script.inspection_events.push(VIN.into());
    }

    /// Replaces the inspection with another pass, and sends an event.
    pub(crate) fn replace_inspection(&self) {
        let mut script = self.mock_peers.lock_script();
        script.inspection.as_mut().unwrap().id = "second".into();
        script.inspection_events.push(VIN.into());
    }

    /// Waits for the first event of a kind.
    pub(crate) async fn wait_for_event(&self, case_id: &str, kind: &str) -> pb::CaseEvent {
        let mut events = self.watch_events(case_id).await;
        let first_match = async {
            loop {
                let event = events.next().await.unwrap().unwrap();
                if event.kind == kind {
                    return event;
                }
            }
        };
        tokio::time::timeout(std::time::Duration::from_mins(1), first_match)
            .await
            .unwrap()
    }

    pub(crate) async fn verification_verdict(&self, certificate_id: &str) -> pb::Verdict {
        let certificate = self.get_certificate(certificate_id).await;
        self.verify(&certificate.qr_text).await.verdict()
    }

    async fn decide_and_assert_idempotent(
        &self,
        case_id: &str,
        outcome: pb::decision::Outcome,
    ) -> pb::Case {
        let decided = self.decide_as_officer(case_id, outcome).await.unwrap();
        let again = self.decide_as_officer(case_id, outcome).await.unwrap();
        assert_eq!(again, decided);
        decided
    }
}

async fn stolen_flag_event_reopens_a_ready_case(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.ready_case().await;
    env.set_prohibitions(theft_prohibition());
    let case = env
        .wait_for_state(&case_id, pb::CaseState::NeedsInformation)
        .await;
    assert!(case.suspended_because.contains("police status C"));
    let refused = env
        .decide_as_officer(&case_id, pb::decision::Outcome::Ready)
        .await;
    assert_eq!(error_reason(&refused.unwrap_err()), "RULE_PROHIBITS");
    env.set_prohibitions(Vec::new());
    env.submit_case(&case_id).await;
    let case = env.wait_for_state(&case_id, pb::CaseState::Ready).await;
    assert_eq!(case.suspended_because, "");
}

async fn seizure_suspends_a_certificate_until_it_is_lifted(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, id) = env.certified_case().await;
    env.set_prohibitions(seizure_prohibition());
    let event = env.wait_for_event(&case_id, "CERTIFICATE_SUSPENDED").await;
    assert_eq!(event.certificate_id, id);
    assert_eq!(env.verification_verdict(&id).await, pb::Verdict::Revoked);

    let certificate = env.get_certificate(&id).await;
    assert_eq!(certificate.state(), pb::certificate::State::Suspended);

    let refused = env
        .reserve_certificate(&id, "310120260000000001")
        .await
        .unwrap_err();
    assert_eq!(refused.code(), Code::FailedPrecondition);

    let case = env.get_case(&case_id).await;
    assert_eq!(case.state(), pb::CaseState::Certified);
    assert!(case.suspended_because.contains("police status K"));

    let refused = env
        .decide_as_officer(&case_id, pb::decision::Outcome::Ready)
        .await;
    assert_eq!(error_reason(&refused.unwrap_err()), "RULE_PROHIBITS");

    env.set_prohibitions(Vec::new());
    let event = env.wait_for_event(&case_id, "CERTIFICATE_REINSTATED").await;
    assert_eq!(event.certificate_id, id);
    assert_eq!(env.verification_verdict(&id).await, pb::Verdict::Valid);
    assert_eq!(env.get_case(&case_id).await.suspended_because, "");

    env.reserve_certificate(&id, "310120260000000001")
        .await
        .unwrap();
}

async fn withdrawn_inspection_reopens_a_ready_case(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.ready_case().await;
    env.withdraw_inspection();
    let case = env
        .wait_for_state(&case_id, pb::CaseState::NeedsInformation)
        .await;
    let reason = case.suspended_because;
    assert!(reason.contains("was withdrawn"), "{reason}");
}

async fn replaced_inspection_suspends_the_certificate_until_an_officer_reinstates_it(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, id) = env.certified_case().await;
    env.replace_inspection();
    env.wait_for_event(&case_id, "CERTIFICATE_SUSPENDED").await;
    // A more serious finding follows, and is then lifted.
    let suspended = "CERTIFICATE_SUSPENDED";
    env.set_prohibitions(seizure_prohibition());
    env.wait_for_event_count(&case_id, suspended, 2).await;
    let refused = env
        .decide_as_officer(&case_id, pb::decision::Outcome::Ready)
        .await;
    assert_eq!(error_reason(&refused.unwrap_err()), "RULE_PROHIBITS");

    env.set_prohibitions(Vec::new());
    env.wait_for_event_count(&case_id, suspended, 3).await;
    let case = env
        .decide_and_assert_idempotent(&case_id, pb::decision::Outcome::Ready)
        .await;
    assert_eq!(
        (case.state(), case.suspended_because.as_str()),
        (pb::CaseState::Certified, "")
    );

    // The officer accepted this finding, so the same event does not suspend the certificate again.
    env.set_prohibitions(Vec::new());
    env.wait_for_event(&case_id, "CERTIFICATE_REINSTATED").await;
    assert_eq!(env.verification_verdict(&id).await, pb::Verdict::Valid);

    env.set_prohibitions(seizure_prohibition());
    env.wait_for_event_count(&case_id, suspended, 4).await;
}

impl TestEnv {
    /// Asks the inspection body to confirm values of the inspection, and sends an event.
    fn ask_to_confirm_inspection(&self) {
        let mut script = self.mock_peers.lock_script();
        let report = script.inspection.as_mut().unwrap();
        report.verdict = inspection::Verdict::Referred.into();
        report.confirmation_asked = true;
        script.inspection_events.push(VIN.into());
    }

    /// Returns certified cases whose inspection must be confirmed.
    async fn list_cases_awaiting_confirmation(
        &self,
        tenant: &str,
        caller: TestCaller,
    ) -> Vec<pb::Case> {
        let request = pb::ListCasesRequest {
            inspection_to_confirm: true,
            ..Default::default()
        };
        let mut client = self.client.clone();
        let answer = client
            .list_cases(self.request_in_tenant(tenant, caller, request))
            .await;
        answer.unwrap().into_inner().cases
    }
}

async fn report_awaiting_confirmation_blocks_open_cases_but_not_certificates(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.ready_case().await;
    env.ask_to_confirm_inspection();
    let case = env
        .wait_for_state(&case_id, pb::CaseState::NeedsInformation)
        .await;
    let reason = &case.suspended_because;
    assert!(reason.contains("asked to confirm"), "{reason}");
    assert_eq!(
        env.list_cases_awaiting_confirmation("acme", EXPORTER).await,
        []
    );
}

async fn confirmed_report_replaces_the_one_behind_a_certificate(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, id) = env.certified_case().await;
    let before = env.mock_peers.lock_script().inspection.clone().unwrap();
    env.ask_to_confirm_inspection();
    let event = env.wait_for_event(&case_id, "INSPECTION_TO_CONFIRM").await;
    assert_eq!(
        (event.certificate_id, event.reason),
        (id.clone(), before.id.clone())
    );
    assert_eq!(env.verification_verdict(&id).await, pb::Verdict::Valid);
    // The issuer's authority sees these cases of every exporter; another exporter sees none.
    assert_eq!(
        env.list_cases_awaiting_confirmation("commerce", OFFICER)
            .await
            .len(),
        1
    );
    assert_eq!(
        env.list_cases_awaiting_confirmation("acme", OTHER_EXPORTER)
            .await,
        []
    );

    let listed = env.list_cases_awaiting_confirmation("acme", EXPORTER).await;
    assert_eq!(listed.len(), 1);
    assert_eq!(
        (&listed[0].case_id, &listed[0].inspection_to_confirm),
        (&case_id, &before.id)
    );

    // The corrected report contains the values, and the certificate stayed valid all the time.
    let confirms = before.id.clone();
    {
        let mut script = env.mock_peers.lock_script();
        script.inspection = Some(inspection::Inspection {
            id: "018f0000-0000-7000-8000-00000000c0de".into(),
            confirms,
            ..before
        });
        script.inspection_events.push(VIN.into());
    }
    env.wait_for_event(&case_id, "INSPECTION_CONFIRMED").await;
    assert_eq!(
        env.list_cases_awaiting_confirmation("acme", EXPORTER).await,
        []
    );

    let case = env.get_case(&case_id).await;
    assert_eq!(
        (case.suspended_because, case.inspection_to_confirm),
        Default::default()
    );
    assert_eq!(env.verification_verdict(&id).await, pb::Verdict::Valid);
}

async fn officer_cannot_accept_a_newer_failed_inspection(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, _) = env.certified_case().await;
    let tested = |id: &str, verdict: inspection::Verdict| {
        let mut script = env.mock_peers.lock_script();
        let report = script.inspection.as_mut().unwrap();
        (report.id, report.verdict) = (id.into(), verdict.into());
        script.inspection_events.push(VIN.into());
    };
    tested("second", inspection::Verdict::Failed);
    let event = env.wait_for_event(&case_id, "CERTIFICATE_SUSPENDED").await;
    assert!(event.reason.contains("inspection failed"), "{event:?}");

    let refused = env
        .decide_as_officer(&case_id, pb::decision::Outcome::Ready)
        .await;
    assert_eq!(error_reason(&refused.unwrap_err()), "RULE_PROHIBITS");

    // After repair and a passed inspection, the officer may decide.
    tested("third", inspection::Verdict::Passed);
    env.wait_for_event_count(&case_id, "CERTIFICATE_SUSPENDED", 2)
        .await;
    env.decide_and_assert_idempotent(&case_id, pb::decision::Outcome::Ready)
        .await;
}

async fn officer_can_revoke_a_suspended_certificate_permanently(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, id) = env.certified_case().await;
    env.set_prohibitions(theft_prohibition());
    env.wait_for_event(&case_id, "CERTIFICATE_SUSPENDED").await;
    let case = env
        .decide_and_assert_idempotent(&case_id, pb::decision::Outcome::Refused)
        .await;
    assert_eq!(case.state(), pb::CaseState::Invalidated);
    let event = env.wait_for_event(&case_id, "INVALIDATED").await;
    assert_eq!(event.certificate_id, id, "the holder is told which");
    env.set_prohibitions(Vec::new());
    assert_eq!(env.verification_verdict(&id).await, pb::Verdict::Revoked);
}

async fn suspension_ends_a_customs_reservation(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, id) = env.certified_case().await;
    let reservation = env
        .reserve_certificate(&id, "310120260000000001")
        .await
        .unwrap();
    env.set_prohibitions(theft_prohibition());
    env.wait_for_event(&case_id, "CERTIFICATE_SUSPENDED").await;
    let consume = pb::ConsumeCertificateRequest {
        accept_test: true,
        certificate_id: id.clone(),
        reservation_id: reservation.reservation_id,
        ..Default::default()
    };
    let refused = env
        .client
        .clone()
        .consume_certificate(env.request_as(CUSTOMS, consume))
        .await;
    assert_eq!(refused.unwrap_err().code(), Code::FailedPrecondition);
    assert_eq!(
        env.get_case(&case_id).await.state(),
        pb::CaseState::Certified
    );
}

async fn suspending_an_inspection_body_reevaluates_every_case(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, _) = env.certified_case().await;
    {
        let mut script = env.mock_peers.lock_script();
        script.inspection.as_mut().unwrap().under_review = true;
        script.inspection_events.push(String::new());
    }
    let event = env.wait_for_event(&case_id, "CERTIFICATE_SUSPENDED").await;
    assert!(event.reason.contains("under review"), "{}", event.reason);
}

async fn new_pack_reopens_a_case_or_updates_its_decision_if_it_agrees(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.ready_case().await;
    env.mock_peers.lock_script().verdicts[1] =
        with_pack_version(permitting_verdict("KZ"), "2026.12.1", "ef");
    env.wait_for_event(&case_id, "DECIDED_AGAIN").await;
    let case = env.get_case(&case_id).await;
    let decision = case.decision.unwrap();
    assert_eq!(decision.packs[1].version, "2026.12.1");
    assert_eq!(case.state, i32::from(pb::CaseState::Ready));

    env.mock_peers.lock_script().verdicts[1] =
        with_pack_version(prohibiting_verdict(), "2026.12.2", "01");
    let case = env
        .wait_for_state(&case_id, pb::CaseState::NeedsInformation)
        .await;
    assert!(case.suspended_because.contains("KZ-AGE-9"));
}

async fn scheduled_pack_reopens_a_case_before_it_takes_effect(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.ready_case().await;
    env.mock_peers.lock_script().later =
        Some(with_pack_version(prohibiting_verdict(), "2027.1.1", "ef"));
    let case = env
        .wait_for_state(&case_id, pb::CaseState::NeedsInformation)
        .await;
    assert!(case.suspended_because.contains("KZ-AGE-9"));
}

pub(crate) fn prohibiting_verdict() -> MarketVerdict {
    verdict_with_unmet_rule(
        "KZ",
        Outcome::Prohibited,
        "KZ-AGE-9",
        RuleVerdict::Violated,
        Effect::Prohibit,
    )
}

async fn reinstated_certificate_is_suspended_again_by_a_new_prohibition(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, _) = env.certified_case().await;
    env.replace_inspection();
    env.wait_for_event(&case_id, "CERTIFICATE_SUSPENDED").await;
    env.decide_and_assert_idempotent(&case_id, pb::decision::Outcome::Ready)
        .await;
    env.mock_peers.lock_script().verdicts[1] =
        with_pack_version(prohibiting_verdict(), "2026.12.1", "ef");
    env.set_prohibitions(Vec::new());
    env.wait_for_event_count(&case_id, "CERTIFICATE_SUSPENDED", 2)
        .await;
    let case = env.get_case(&case_id).await;
    assert!(case.suspended_because.contains("KZ-AGE-9"));
}

async fn rule_effective_after_the_application_does_not_reopen_a_case(db: Database) {
    let env = TestEnv::with_database(db).await;
    let case_id = env.ready_case().await; // applied for on 2 March
    env.clock.advance(time::Duration::days(45)); // 16 April
    let in_force = |version: &str, digest: &str, from: &'static str| {
        let mut script = env.mock_peers.lock_script();
        script.begins = Some((
            from,
            with_pack_version(prohibiting_verdict(), version, digest),
        ));
        script.verdicts[1] = with_pack_version(permitting_verdict("KZ"), version, digest);
    };
    in_force("2026.4.1", "ef", "2026-04-01");
    env.wait_for_event(&case_id, "DECIDED_AGAIN").await;
    let case = env.get_case(&case_id).await;
    assert_eq!(case.state(), pb::CaseState::Ready);
    assert_eq!(case.decision.unwrap().packs[1].version, "2026.4.1");

    in_force("2026.4.2", "01", "2026-03-02");
    env.wait_for_state(&case_id, pb::CaseState::NeedsInformation)
        .await;
}

async fn events_sent_during_downtime_are_processed_once(db: Database) {
    let env = TestEnv::with_database(db.clone()).await;
    let case_id = env.ready_case().await;
    env.set_prohibitions(Vec::new());
    let first = env.wait_for_stream_resumed_after("vehicles", 1).await;
    let env = {
        let mock_peers = env.mock_peers.clone();
        let next = env.restart(db).await;
        let mut script = mock_peers.lock_script();
        script.vehicle.as_mut().unwrap().prohibitions = theft_prohibition();
        script.vehicle_events.push(VIN.into());
        drop(script);
        next
    };
    let case = env
        .wait_for_state(&case_id, pb::CaseState::NeedsInformation)
        .await;
    let count = |kind: &str, events: &[pb::CaseEvent]| {
        events.iter().filter(|event| event.kind == kind).count()
    };
    env.wait_for_stream_resumed_after("vehicles", 2).await;
    let events = env.read_events_up_to(&case_id, case.version).await;
    assert_eq!(count("EVIDENCE_CHANGED", &events), 1);

    let script = env.mock_peers.lock_script();
    let after_restart = script.watched.iter().skip(first);
    let begun: Vec<&str> = after_restart
        .filter(|(feed, _)| *feed == "vehicles")
        .map(|(_, token)| token.as_str())
        .collect();
    assert!(
        begun.iter().all(|token| matches!(*token, "1" | "2")),
        "a stream goes on from its last event: {begun:?}"
    );
}

async fn peer_outage_does_not_change_a_decision(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, id) = env.certified_case().await;
    env.mock_peers.registry.fail_next(1, Code::Unavailable);
    env.set_prohibitions(theft_prohibition());
    env.wait_for_stream_resumed_after("vehicles", 1).await;
    let failed = async {
        while !env.mock_peers.registry.is_exhausted() {
            tokio::task::yield_now().await;
        }
    };
    tokio::time::timeout(std::time::Duration::from_mins(1), failed)
        .await
        .unwrap();
    let case = env.get_case(&case_id).await;
    assert_eq!(case.suspended_because, "", "the worker knows nothing yet");
    assert_eq!(
        env.verification_verdict(&id).await,
        pb::Verdict::Revoked,
        "a verification reads the registry itself"
    );

    // The lease of the case serves as a pause; then the worker checks the case again.
    env.clock.advance(time::Duration::seconds(31));
    env.wait_for_event(&case_id, "CERTIFICATE_SUSPENDED").await;
}

async fn irrelevant_event_does_not_change_the_case(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, _) = env.certified_case().await;
    let before = env.get_case(&case_id).await;
    env.set_prohibitions(Vec::new());
    env.wait_for_stream_resumed_after("vehicles", 1).await;
    env.set_prohibitions(theft_prohibition());
    env.wait_for_event(&case_id, "CERTIFICATE_SUSPENDED").await;
    let events = env.read_events_up_to(&case_id, before.version + 1).await;
    assert_eq!(events.last().unwrap().kind, "CERTIFICATE_SUSPENDED");
}

impl TestEnv {
    /// Waits until a follower opens a stream after `events` events; returns the number of streams opened so far.
    async fn wait_for_stream_resumed_after(&self, feed: &str, events: usize) -> usize {
        let token = events.to_string();
        let reached = async {
            loop {
                let (begun, there) = {
                    let script = self.mock_peers.lock_script();
                    let mut watched = script.watched.iter();
                    let there = watched.any(|(one, at)| *one == feed && *at == token);
                    (script.watched.len(), there)
                };
                if there {
                    return begun;
                }
                tokio::task::yield_now().await;
            }
        };
        tokio::time::timeout(std::time::Duration::from_mins(1), reached)
            .await
            .unwrap()
    }

    /// The events of a case up to a version.
    async fn read_events_up_to(&self, case_id: &str, version: u64) -> Vec<pb::CaseEvent> {
        let mut stream = self.watch_events(case_id).await;
        let mut events = Vec::new();
        loop {
            let event = stream.next().await.unwrap().unwrap();
            let last = event.version >= version;
            events.push(event);
            if last {
                return events;
            }
        }
    }

    /// Waits until a case has `count` events of a kind.
    pub(crate) async fn wait_for_event_count(&self, case_id: &str, kind: &str, count: usize) {
        let mut stream = self.watch_events(case_id).await;
        let reached = async {
            let mut seen = 0;
            while seen < count {
                let event = stream.next().await.unwrap().unwrap();
                seen += usize::from(event.kind == kind);
            }
        };
        tokio::time::timeout(std::time::Duration::from_mins(1), reached)
            .await
            .unwrap();
    }
}
