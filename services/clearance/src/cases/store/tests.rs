//! Tests of the store on every supported database.

mod query_plans;
mod single_export;
mod unresponsive_database;

use sqlx::types::Json;
use time::{Duration, OffsetDateTime};
use tongguan_storage::lease::{LeaseTerms, TakeoverLimit};
use tongguan_storage::{Database, IdempotentRequest, execute, on, outbox};
use tongguan_testkit::{noon, on_every_database};
use tongguan_vocabulary::{StreamPosition, Tenant};
use uuid::Uuid;

use super::case::AuditEntry;
use super::claim::CaseClaim;
use super::work::{CaseUpdate, ClaimAction, WorkQueue};
use super::{AuditEvent, CaseChange, CaseStore, ChangeContext, STREAM};
use crate::cases::error::CaseError;
use crate::domain::cases::document::{DocumentContent, DocumentKind};
use crate::domain::cases::journal::{JournalEntry, StepKind, StepOutcome};
use crate::domain::cases::{Case, Document, Event, State};
use crate::error::Error;

on_every_database! { crate::migrations();
    opened_case_is_read_back_only_by_its_tenant,
    one_open_case_per_vin_and_tenant,
    each_change_is_one_audit_line_and_one_event,
    worker_with_stale_epoch_cannot_change_the_case,
    step_output_is_stored_under_its_own_step,
    leased_case_is_claimed_again_only_after_release,
    worker_takes_over_a_lease_from_the_future_once_in_a_lease_period,
    a_damaged_row_does_not_stop_the_claims_of_other_cases,
    legacy_inline_documents_move_to_their_own_row_on_write,
    failed_change_is_rolled_back,
}

pub(crate) fn tenant() -> Tenant {
    "acme".parse().unwrap()
}

pub(crate) fn change_context() -> ChangeContext {
    ChangeContext {
        office: None,
        tenant: tenant(),
        actor: "tester".into(),
        at: noon(),
    }
}

pub(crate) fn sample_case(id: u128, vin: &str) -> Case {
    Case {
        id: Uuid::from_u128(id),
        vin: vin.parse().unwrap(),
        ..crate::samples::sample_case()
    }
}

pub(crate) fn no_idempotency_key() -> IdempotentRequest {
    IdempotentRequest::new(&tenant(), "test", "", &[], noon())
}

pub(crate) const VIN: &str = "LSVWY4180KN246094";

pub(crate) fn submit_change(case: &mut Case) -> Result<AuditEvent, Error> {
    case.apply_event(Event::Submit)?;
    Ok(AuditEvent::new("SUBMITTED"))
}

fn start_gathering_change(case: &mut Case) -> Result<AuditEvent, Error> {
    case.apply_event(Event::GatherStarted)?;
    Ok(AuditEvent::new("GATHERING"))
}

async fn open_case(store: &CaseStore) -> Case {
    let idempotency = no_idempotency_key();
    let entry = change_context();
    store
        .open_case(&idempotency, &entry, &sample_case(1, VIN))
        .await
        .unwrap()
}

pub(crate) async fn change_case(
    store: &CaseStore,
    id: Uuid,
    change: CaseChange<'_>,
) -> Result<Case, Error> {
    store
        .change_case(&no_idempotency_key(), &change_context(), id, change)
        .await
}

async fn submit_new_case(store: &CaseStore) -> Case {
    let case = open_case(store).await;
    change_case(store, case.id, &submit_change).await.unwrap()
}

pub(crate) async fn read_case(store: &CaseStore, id: Uuid) -> Case {
    store.find_case(&tenant(), id).await.unwrap().unwrap()
}

const LEASE: Duration = Duration::seconds(30);

pub(crate) async fn claim_due_cases(
    store: &CaseStore,
    owner: &str,
    now: OffsetDateTime,
) -> Vec<CaseClaim> {
    let queue = WorkQueue::new(store);
    let terms = LeaseTerms::new(now, LEASE);
    queue.claim_due_cases(owner, terms).await.unwrap()
}

async fn opened_case_is_read_back_only_by_its_tenant(db: Database) {
    let store = CaseStore::new(db);
    let case = open_case(&store).await;
    assert_eq!(read_case(&store, case.id).await, case);
    let open = store.find_open_case(&tenant(), case.vin).await.unwrap();
    assert_eq!(open, Some(case.id));
    let other = store.find_case(&"other".parse().unwrap(), case.id).await;
    assert_eq!(other.unwrap(), None);
}

async fn one_open_case_per_vin_and_tenant(db: Database) {
    let store = CaseStore::new(db);
    open_case(&store).await;

    let second = store
        .open_case(
            &no_idempotency_key(),
            &change_context(),
            &sample_case(2, VIN),
        )
        .await;
    assert!(matches!(
        second.as_ref().err().and_then(Error::downcast_ref),
        Some(CaseError::AlreadyOpen { .. })
    ));
    let other = ChangeContext {
        tenant: "other".parse().unwrap(),
        ..change_context()
    };
    store
        .open_case(&no_idempotency_key(), &other, &sample_case(3, VIN))
        .await
        .unwrap();
}

async fn each_change_is_one_audit_line_and_one_event(db: Database) {
    let store = CaseStore::new(db.clone());
    let case = submit_new_case(&store).await;

    let events = outbox::read_after(&db, &tenant(), STREAM, 0, 10)
        .await
        .unwrap();
    let numbers = events.iter().map(|event| event.seq);
    assert_eq!(numbers.collect::<Vec<_>>(), [1, 2]);
    let lines = store
        .read_events(&tenant(), StreamPosition::default(), 10)
        .await
        .unwrap();
    let versions = lines.iter().map(|(_, line)| line.version);
    assert_eq!(versions.collect::<Vec<_>>(), [1, 2]);
    assert_eq!((case.version, lines[1].1.state.as_str()), (2, "SUBMITTED"));
}

async fn worker_with_stale_epoch_cannot_change_the_case(db: Database) {
    let store = CaseStore::new(db);
    let queue = WorkQueue::new(&store);
    let case = submit_new_case(&store).await;
    let paused = claim_due_cases(&store, "one", noon()).await.remove(0);
    let later = noon() + Duration::seconds(31);
    let taken = claim_due_cases(&store, "two", later).await.remove(0);
    assert!(taken.epoch > paused.epoch);

    let refused = queue
        .change_claimed_case(&paused, &case, &change_context(), &start_gathering_change)
        .await;
    assert!(
        matches!(
            refused.as_ref().err().and_then(Error::downcast_ref),
            Some(CaseError::WriteConflict { .. })
        ),
        "{refused:?}"
    );

    assert_eq!(read_case(&store, case.id).await.state, State::Submitted);
    queue
        .change_claimed_case(&taken, &case, &change_context(), &start_gathering_change)
        .await
        .unwrap();
}

async fn step_output_is_stored_under_its_own_step(db: Database) {
    let store = CaseStore::new(db);
    let queue = WorkQueue::new(&store);
    let id = submit_new_case(&store).await.id;
    let claims = claim_due_cases(&store, "one", noon()).await;
    let (claim, mut loaded) = queue.load_claimed_cases(claims).await.unwrap().remove(0);

    for (number, kind) in [(1, StepKind::Registry), (2, StepKind::Inspection)] {
        loaded.case.steps.push(JournalEntry {
            number,
            round: 1,
            kind,
            outcome: StepOutcome::Answered,
            input_sha256: String::new(),
            output_sha256: String::new(),
            pinned: String::new(),
            at: noon(),
        });
    }
    let update = CaseUpdate {
        claim,
        lines: vec![AuditEntry::new(&loaded.case, AuditEvent::new("GATHERING"))],
        tracked: loaded,
        outputs: vec![(1, "a vehicle".to_owned())],
        claim_action: ClaimAction::Keep,
    };

    let saved = queue
        .save_updates(&change_context(), &mut [update])
        .await
        .unwrap();
    assert!(saved.contains(&id));

    let stored = async |kind| {
        store
            .find_step_output(&tenant(), id, 1, kind)
            .await
            .unwrap()
    };
    assert_eq!(stored(StepKind::Registry).await.unwrap(), "a vehicle");
    assert_eq!(stored(StepKind::Inspection).await, None);
}

async fn leased_case_is_claimed_again_only_after_release(db: Database) {
    let store = CaseStore::new(db);
    let queue = WorkQueue::new(&store);
    submit_new_case(&store).await;
    let claims = claim_due_cases(&store, "one", noon()).await;
    assert!(claim_due_cases(&store, "two", noon()).await.is_empty());
    queue.release_claim(&claims[0]).await.unwrap();
    assert_eq!(claim_due_cases(&store, "two", noon()).await.len(), 1);
}

async fn worker_takes_over_a_lease_from_the_future_once_in_a_lease_period(db: Database) {
    let store = CaseStore::new(db);
    let queue = WorkQueue::new(&store);
    submit_new_case(&store).await;
    let mut takeovers = TakeoverLimit::default();

    // Before each round, a replica whose clock is ahead holds the case. At last the clock goes back.
    let mut claim_counts = Vec::new();
    for seconds in [0, 0, 29, 30, 31, 5] {
        let now = noon() + Duration::seconds(seconds);
        claim_due_cases(&store, "ahead", now + Duration::HOUR).await;

        let terms = takeovers.next_terms(now, LEASE);
        claim_counts.push(queue.claim_due_cases("right", terms).await.unwrap().len());
    }

    assert_eq!(claim_counts, [1, 0, 0, 1, 0, 1]);
}

async fn a_damaged_row_does_not_stop_the_claims_of_other_cases(db: Database) {
    const DAMAGE: &str = "update case_work set tenant_id = 'Not a tenant'";
    let store = CaseStore::new(db.clone());
    let queue = WorkQueue::new(&store);
    submit_new_case(&store).await;

    execute!(&db, |pool| sqlx::query(DAMAGE).execute(pool)).unwrap();
    let terms = LeaseTerms::new(noon(), LEASE);
    assert!(queue.claim_due_cases("one", terms).await.is_err());

    let other = sample_case(2, "LSVWY4180KN246095");
    let other = store
        .open_case(&no_idempotency_key(), &change_context(), &other)
        .await
        .unwrap();
    change_case(&store, other.id, &submit_change).await.unwrap();
    // When both leases have ended, one statement claims both rows.
    for now in [noon(), noon() + Duration::seconds(31)] {
        let claims = claim_due_cases(&store, "one", now).await;
        let ids: Vec<Uuid> = claims.iter().map(|claim| claim.id).collect();
        assert_eq!(ids, [other.id], "{now}");
    }
}

async fn legacy_inline_documents_move_to_their_own_row_on_write(db: Database) {
    let store = CaseStore::new(db.clone());
    let old = Case {
        documents: vec![sample_contract(5), sample_contract(6)],
        ..open_case(&store).await
    };
    const WRITE: &str = "update cases set body = $1, packed = null where id = $2";
    execute!(&db, |pool| sqlx::query(WRITE)
        .bind(Json(&old))
        .bind(old.id)
        .execute(pool))
    .unwrap();
    assert_eq!(read_case(&store, old.id).await, old);

    let filed = change_case(&store, old.id, &submit_change).await.unwrap();
    assert_eq!(filed.documents, old.documents);
    assert_eq!(read_case(&store, old.id).await, filed);

    let bodies: Vec<tongguan_storage::Packed<Case>> =
        on!(&db, |pool| sqlx::query_scalar("select packed from cases")
            .fetch_all(pool)
            .await)
        .unwrap();
    assert!(bodies[0].0.documents.is_empty());
    // The documents now have their own row, from which they are read after the next change.
    let drop_one = |case: &mut Case| {
        case.documents.pop();
        case.apply_event(Event::Withdraw)?;
        Ok(AuditEvent::new("WITHDRAWN"))
    };
    let dropped = change_case(&store, old.id, &drop_one).await.unwrap();
    assert_eq!(dropped.documents, old.documents[..1]);
    assert_eq!(read_case(&store, old.id).await, dropped);
}

fn sample_contract(id: u128) -> Document {
    Document {
        id: Uuid::from_u128(id),
        ..crate::samples::test_document(DocumentKind::Contract, DocumentContent::default())
    }
}

async fn failed_change_is_rolled_back(db: Database) {
    let store = CaseStore::new(db.clone());
    let case = open_case(&store).await;

    let refused = change_case(&store, case.id, &start_gathering_change).await;
    assert!(matches!(
        refused.as_ref().err().and_then(Error::downcast_ref),
        Some(CaseError::Illegal(_))
    ));
    assert_eq!(read_case(&store, case.id).await, case);
    let events = outbox::read_after(&db, &tenant(), STREAM, 0, 10).await;
    assert_eq!(events.unwrap().len(), 1);
}
