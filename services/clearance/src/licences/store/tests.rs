//! Tests of changes to a batch and its cases.

use time::macros::date;
use tongguan_storage::Database;
use tongguan_testkit::{noon, on_every_database};
use tongguan_vocabulary::StreamPosition;
use uuid::Uuid;

use super::LicenceStore;
use crate::cases::store::tests::{VIN, change_context, no_idempotency_key, sample_case, tenant};
use crate::cases::store::{AuditEvent, CaseStore};
use crate::domain::cases::{Case, Event, State};
use crate::domain::licences::Batch;

on_every_database! { crate::migrations();
    steps_in_one_write_keep_their_own_events_and_versions,
}

fn empty_batch() -> Batch {
    Batch::open(
        Uuid::from_u128(900),
        String::new(),
        String::new(),
        "KZ".parse().unwrap(),
        1,
        noon(),
    )
}

async fn steps_in_one_write_keep_their_own_events_and_versions(db: Database) {
    let case_store = CaseStore::new(db);
    let store = LicenceStore::new(&case_store);
    let (idempotency, context) = (no_idempotency_key(), change_context());
    let case = Case {
        state: State::Ready,
        ..sample_case(1, VIN)
    };
    case_store
        .open_case(&idempotency, &context, &case)
        .await
        .unwrap();
    let leave_unchanged = |_: &mut Batch, _: &mut [Case]| Ok(None);
    let batch = store
        .create_batch(
            &idempotency,
            &context,
            &empty_batch(),
            &[],
            &leave_unchanged,
        )
        .await
        .unwrap();

    let submit = |_: &mut Batch, cases: &mut [Case]| {
        cases[0].applied_on = Some(date!(2026 - 03 - 02));
        Ok(Some(AuditEvent::with_reason("BATCH_SUBMITTED", "")))
    };
    let license = |_: &mut Batch, cases: &mut [Case]| {
        cases[0].apply_event(Event::LicenceRecorded)?;
        Ok(Some(AuditEvent::with_reason("LICENSED", "")))
    };
    store
        .change_batch_in_steps(
            &idempotency,
            &context,
            batch.id,
            &[case.id],
            &[&submit, &leave_unchanged, &license],
        )
        .await
        .unwrap();

    let events = case_store
        .read_events(
            &tenant(),
            StreamPosition {
                number: 1,
                event_id: None,
            },
            10,
        )
        .await
        .unwrap();
    let events: Vec<_> = events
        .iter()
        .map(|(_, line)| (line.version, line.kind.as_str(), line.state.as_str()))
        .collect();
    assert_eq!(
        events,
        [(2, "BATCH_SUBMITTED", "READY"), (3, "LICENSED", "LICENSED")]
    );
    let stored = case_store
        .find_case(&tenant(), case.id)
        .await
        .unwrap()
        .unwrap();
    assert_eq!(
        (stored.version, stored.applied_on),
        (3, Some(date!(2026 - 03 - 02)))
    );
}
