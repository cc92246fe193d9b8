//! Tests of the worker: cases that others change meanwhile, and a certificate that cannot be created.

use std::sync::Arc;

use time::Duration;
use tongguan_access::{Access, generate_key};
use tongguan_rpc::{Body, Channel, Tasks};
use tongguan_storage::lease::LeaseTerms;
use tongguan_storage::{IdempotentRequest, execute};
use tongguan_testkit::noon;
use tongguan_vocabulary::ClockAndIds;
use tonic::Status;
use uuid::Uuid;

use super::certify::CertifiableCase;
use super::{Worker, expire_reservation_or_certificate};
use crate::cases::error::CaseError;
use crate::cases::store::case::TrackedCase;
use crate::cases::store::claim::CaseClaim;
use crate::cases::store::{AuditEvent, CaseChange, ChangeContext};
use crate::certificates::service::issue::ApprovedCar;
use crate::certificates::store::IssuedCertificate;
use crate::certificates::store::tests::issued_certificate;
use crate::config::Config;
use crate::domain::cases::case::OverrideProposal;
use crate::domain::cases::decision::{ChangeAfterDecision, DecisionOutcome};
use crate::domain::cases::evidence::GatheredEvidence;
use crate::domain::cases::ground::Ground;
use crate::domain::cases::judgement::{JudgementInput, judge_car};
use crate::domain::cases::{Case, Event, State};
use crate::domain::certificates::certificate::{CertificateState, Reservation};
use crate::error::Error;
use crate::peers::Peers;
use crate::samples::{sample_case, sample_certification};
use crate::services::Services;

/// A worker without running tasks, whose peers do not answer.
async fn idle_worker() -> Worker {
    let db = tongguan_testkit::databases::sqlite(&crate::migrations()).await;
    let config = Config {
        keys: String::new(),
        ..Config::default()
    };
    let clock_and_ids = ClockAndIds::fixed(noon());
    let access = Access::embedded(&generate_key().unwrap(), clock_and_ids.clock.clone()).unwrap();
    let silent = Channel::from_service(tower::service_fn(|_: http::Request<Body>| async {
        Err::<http::Response<Body>, _>(Status::unavailable("not running"))
    }));
    let peers = Peers {
        registry: silent.clone(),
        inspection: silent.clone(),
        maintenance: silent.clone(),
        destinations: silent,
    };
    let services = Services::open(config, db, peers, &access, clock_and_ids, &Tasks::new()).await;
    Arc::unwrap_or_clone(services.unwrap().worker)
}

fn change_context(worker: &Worker) -> ChangeContext {
    worker.callers.system_context(&"acme".parse().unwrap())
}

fn no_idempotency_key(worker: &Worker) -> IdempotentRequest {
    IdempotentRequest::new(&change_context(worker).tenant, "test", "", &[], noon())
}

async fn claim_due_cases(worker: &Worker) -> Vec<CaseClaim> {
    let terms = LeaseTerms::new(noon(), worker.lease_duration());
    worker.queue.claim_due_cases("worker", terms).await.unwrap()
}

/// Stores a case that is due, and claims it.
async fn store_and_claim(worker: &Worker, case: &Case) -> (CaseClaim, TrackedCase) {
    let once = no_idempotency_key(worker);
    let entry = change_context(worker);
    worker
        .case_store
        .open_case(&once, &entry, case)
        .await
        .unwrap();
    let claims = claim_due_cases(worker).await;
    worker
        .queue
        .load_claimed_cases(claims)
        .await
        .unwrap()
        .remove(0)
}

/// Changes a case as a caller does, who has no claim on it.
async fn change_as_caller(worker: &Worker, id: Uuid, change: CaseChange<'_>) -> Case {
    worker
        .case_store
        .change_case(
            &no_idempotency_key(worker),
            &change_context(worker),
            id,
            change,
        )
        .await
        .unwrap()
}

#[tokio::test]
async fn a_case_whose_certificate_cannot_be_created_waits_until_its_lease_ends() {
    let worker = idle_worker().await;
    let undecided = Case {
        state: State::Licensed,
        ..sample_case()
    };
    let (claim, tracked) = store_and_claim(&worker, &undecided).await;

    let judgement = judge_car(&JudgementInput {
        tenant: &claim.tenant,
        case: &undecided,
        gathered: &GatheredEvidence::default(),
        blocker: None,
        rules: None,
        day: noon().date(),
    });
    let batch = vec![CertifiableCase {
        claim,
        tracked,
        approved: ApprovedCar {
            approval: judgement.approve(&undecided).unwrap(),
            current_decision: None,
        },
        expires_at: noon() + Duration::DAY,
    }];
    assert_eq!(worker.issue_batch_or_individually(batch).await, 0);
    assert!(claim_due_cases(&worker).await.is_empty());
}

#[tokio::test]
async fn revoked_certificate_needs_no_inspection_confirmation() {
    let worker = idle_worker().await;
    let certified = Case {
        state: State::Certified,
        certification: Some(sample_certification(Uuid::nil(), noon())),
        ..sample_case()
    };
    let (claim, tracked) = store_and_claim(&worker, &certified).await;
    let revoke = |case: &mut Case| {
        case.apply_event(Event::Invalidate)?;
        Ok(AuditEvent::new("INVALIDATED"))
    };
    change_as_caller(&worker, claim.id, &revoke).await;

    let noted = worker
        .record_inspection_to_confirm(&claim, &tracked.case, "report-1")
        .await;
    assert!(
        matches!(
            noted.as_ref().err().and_then(Error::downcast_ref),
            Some(CaseError::WriteConflict { .. })
        ),
        "{noted:?}"
    );
}

#[tokio::test]
async fn late_review_does_not_discard_a_proposed_refusal() {
    let worker = idle_worker().await;
    let licensed = Case {
        state: State::Licensed,
        ..sample_case()
    };
    // Only a licensed case is due at once, but officers refuse a READY one.
    let (claim, _) = store_and_claim(&worker, &licensed).await;
    let make_ready = |case: &mut Case| {
        case.state = State::Ready;
        Ok(AuditEvent::new("DECIDED_AGAIN"))
    };
    let as_judged = change_as_caller(&worker, claim.id, &make_ready).await;
    let propose = |case: &mut Case| {
        case.officer_answers.record_override(OverrideProposal {
            outcome: DecisionOutcome::Refused,
            reason: "the contract is forged".to_owned(),
            proposed_by: "li".to_owned(),
            proposed_at_office: None,
            proposed_at: noon(),
            confirmed: None,
        });
        Ok(AuditEvent::new("OVERRIDE_PROPOSED"))
    };
    let proposed = change_as_caller(&worker, claim.id, &propose).await;
    let change = ChangeAfterDecision::export_ban(Ground::OtherCertificate);
    let read_case = async || {
        let found = worker.case_store.find_case(&claim.tenant, claim.id).await;
        found.unwrap().unwrap()
    };

    let late = worker.reopen_case(&claim, &as_judged, &change).await;

    assert!(
        matches!(
            late.as_ref().err().and_then(Error::downcast_ref),
            Some(CaseError::WriteConflict { .. })
        ),
        "{late:?}"
    );
    assert!(
        read_case()
            .await
            .officer_answers
            .pending_override()
            .is_some()
    );

    worker
        .reopen_case(&claim, &proposed, &change)
        .await
        .unwrap();

    assert_eq!(read_case().await.state, State::NeedsInformation);
}

#[tokio::test]
async fn late_review_does_not_undo_a_reinstatement() {
    const INSERT: &str = "\
        insert into certificates (tenant_id, id, case_id, state, live, version, body, to_be_signed, cose, status_index, \
            created_at, updated_at) \
        values ('acme', $1, $2, 'LIVE', 1, 1, $3, x'', x'', 0, 0, 0)";
    let worker = idle_worker().await;
    let reinstated = Case {
        state: State::Certified,
        certification: Some(sample_certification(Uuid::nil(), noon())),
        ..sample_case()
    };
    let (claim, _) = store_and_claim(&worker, &reinstated).await;
    execute!(&worker.case_store.db, |pool| sqlx::query(INSERT)
        .bind(Uuid::nil())
        .bind(reinstated.id)
        .bind(serde_json::to_string(&issued_certificate()).unwrap())
        .execute(pool))
    .unwrap();
    let question = |text: &str| {
        let text = text.to_owned();
        ChangeAfterDecision::question(Ground::Blocker { text })
    };
    let mut as_judged = reinstated.clone();
    as_judged.record_change_after_decision(&question("settled"));

    for (judged, reason, stays_usable) in
        [(&as_judged, "settled", true), (&reinstated, "new", false)]
    {
        let result = worker.suspend_case(&claim, judged, &question(reason)).await;

        let is_judged_again = matches!(
            result.as_ref().err().and_then(Error::downcast_ref),
            Some(CaseError::WriteConflict { .. })
        );
        assert_eq!(is_judged_again, stays_usable, "{result:?}");
        let issued = worker
            .certificate_store
            .find_certificate(&claim.tenant, Uuid::nil())
            .await;
        assert_eq!(
            issued.unwrap().unwrap().state.is_usable(),
            stays_usable,
            "{reason}"
        );
    }
}

#[test]
fn expiry_timer_ends_only_expired_reservations_and_certificates() {
    let reservation = Reservation {
        id: Uuid::nil(),
        holder: "customs-1".to_owned(),
        organisation: false,
        movement: "310120260000000002".to_owned(),
        until: noon() + Duration::HOUR,
        since: noon(),
    };
    let released = Some("RELEASED");
    let expired = Some("EXPIRED");
    for (state, certificate_state, kind, after) in [
        (
            State::Reserved,
            CertificateState::Live,
            released,
            State::Certified,
        ),
        (
            State::Reserved,
            CertificateState::Expired,
            expired,
            State::Expired,
        ),
        (
            State::Certified,
            CertificateState::Expired,
            expired,
            State::Expired,
        ),
        // Since the claim, customs reserved or released the certificate, or an officer replaced it.
        (
            State::Reserved,
            CertificateState::Reserved { reservation },
            None,
            State::Reserved,
        ),
        (
            State::Certified,
            CertificateState::Live,
            None,
            State::Certified,
        ),
        (
            State::Certified,
            CertificateState::Superseded { by: Uuid::nil() },
            None,
            State::Certified,
        ),
    ] {
        let mut case = Case {
            state,
            ..sample_case()
        };
        let mut issued = IssuedCertificate {
            state: certificate_state,
            ..issued_certificate()
        };
        let event = expire_reservation_or_certificate(&mut issued, &mut case);
        let actual = (event.ok().map(|event| event.kind), case.state);
        assert_eq!(actual, (kind, after), "{:?}", issued.state);
    }
}
