//! Tests of the subscriptions on every supported database.

use tongguan_storage::Database;
use tongguan_testkit::{noon, on_every_database};
use tongguan_vocabulary::StreamPosition;
use uuid::Uuid;

use super::SupervisionStore;
use crate::cases::store::subscribers::Subscription;
use crate::cases::store::tests::{VIN, change_context, no_idempotency_key, sample_case};
use crate::cases::store::{CaseStore, ChangeContext};
use crate::domain::cases::Case;
use crate::samples::sample_certification;

on_every_database! { crate::migrations();
    office_with_a_domestic_and_a_foreign_subscription_gets_each_event_once,
}

async fn office_with_a_domestic_and_a_foreign_subscription_gets_each_event_once(db: Database) {
    let store = CaseStore::new(db);
    let supervision_store = SupervisionStore::new(&store);
    let office = ChangeContext {
        tenant: "customs-kz".parse().unwrap(),
        ..change_context()
    };
    for (id, abroad) in [(1, false), (2, true)] {
        let every_car = Subscription {
            id: Uuid::from_u128(id),
            destination: String::new(),
            vin: String::new(),
            exporter: String::new(),
            abroad,
            created_at: noon(),
        };
        supervision_store
            .insert_subscription(&no_idempotency_key(), &office, &every_car)
            .await
            .unwrap();
    }

    let certified = Case {
        certification: Some(sample_certification(Uuid::from_u128(9), noon())),
        ..sample_case(1, VIN)
    };
    store
        .open_case(&no_idempotency_key(), &change_context(), &certified)
        .await
        .unwrap();

    let events = store
        .read_events(&office.tenant, StreamPosition::default(), 10)
        .await
        .unwrap();
    let events = events
        .iter()
        .map(|(_, event)| (&*event.kind, &*event.actor));
    assert_eq!(events.collect::<Vec<_>>(), [("OPENED", "")]);
}
