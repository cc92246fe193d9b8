//! Tests of webhook key rotation and event subscriptions, and a fixture that the sender's tests share.

use tongguan_storage::{Database, execute};
use tongguan_testkit::log::Log;
use tongguan_testkit::noon;

use super::*;
use crate::events::wire::webhooks::webhook_body;

tongguan_testkit::on_every_database! {
    crate::migrations();
    old_encryption_keys_are_declared_removable_only_if_every_signing_key_decrypts,
    stored_event_kind_prefix_is_trimmed_when_read,
    new_endpoint_gets_events_from_just_before_its_creation_but_not_older_ones,
    message_from_a_clock_that_was_ahead_is_due,
}

const KEY: IdempotencyKey = IdempotencyKey {
    request_id: String::new(),
    canonical: Vec::new(),
};

/// Creates a sender with waiting messages to one endpoint, in a private network that the sender may not reach.
pub(super) async fn webhook_fixture(
    db: Database,
    messages: usize,
) -> (WebhookService, Caller, Uuid) {
    let caller = Caller::new("acme".parse().unwrap(), "li.wei");
    let config = Config {
        webhook_private_addresses: true,
        ..Config::default()
    };
    let clock_and_ids = ClockAndIds::fixed(noon());
    let store = EventStore::new(db, clock_and_ids.ids.clone(), webhook_body);
    let sealer = Sealer::new(&[7; 32]).unwrap();
    let webhooks = WebhookService::new(store, clock_and_ids, &config, sealer).unwrap();

    let new_endpoint = NewEndpoint {
        url: "http://127.0.0.1/in".into(),
        kind_prefixes: Vec::new(),
        note: String::new(),
        sees_vins: false,
        signatures: vec![SignatureScheme::V1a],
    };
    let endpoint = webhooks
        .create_endpoint(&caller, &KEY, new_endpoint)
        .await
        .unwrap()
        .id;
    for _ in 0..messages {
        webhooks
            .send_test_event(&caller, &KEY, endpoint)
            .await
            .unwrap();
    }

    let guarded = WebhookService {
        allows_private_addresses: false,
        ..webhooks
    };
    (guarded, caller, endpoint)
}

async fn old_encryption_keys_are_declared_removable_only_if_every_signing_key_decrypts(
    db: Database,
) {
    let (webhooks, ..) = webhook_fixture(db, 0).await;
    let log = Log::default();
    let _guard = tracing::subscriber::set_default(log.clone());
    let logged = async |older: u8| {
        let sealer = Sealer::with_older_keys(&[8; 32], &[[older; 32]]).unwrap();
        let sealer = Arc::new(sealer);
        let webhooks = webhooks.clone();
        WebhookService { sealer, ..webhooks }
            .reencrypt_signing_keys()
            .await;
        log.take()
    };

    let incomplete = logged(9).await;
    assert!(incomplete.contains("unreadable: 1"), "{incomplete}");
    assert!(!incomplete.contains("older keys can go"), "{incomplete}");

    let complete = logged(7).await;
    assert!(complete.contains("endpoints: 1"), "{complete}");
    assert!(complete.contains("older keys can go"), "{complete}");
}

async fn message_from_a_clock_that_was_ahead_is_due(db: Database) {
    let (webhooks, caller, endpoint) = webhook_fixture(db, 1).await;
    let corrected = noon() - Duration::days(365);

    let endpoints = webhooks
        .store
        .list_due_endpoints(corrected, 10)
        .await
        .unwrap();
    let messages = webhooks
        .store
        .next_due_deliveries(&caller.tenant, endpoint, corrected)
        .await
        .unwrap();

    assert_eq!((endpoints.len(), messages.len()), (1, 1));
}

async fn stored_event_kind_prefix_is_trimmed_when_read(db: Database) {
    const SPACES: &str = r#"update webhook_endpoints set kind_prefixes = '[" case. "]'"#;
    let (webhooks, caller, endpoint) = webhook_fixture(db, 0).await;
    let store = &webhooks.store;
    execute!(store.database(), |pool| sqlx::query(SPACES).execute(pool)).unwrap();

    let read = store.get_endpoint(&caller.tenant, endpoint).await.unwrap();
    assert_eq!(read.kind_prefixes, ["case."]);
}

async fn new_endpoint_gets_events_from_just_before_its_creation_but_not_older_ones(db: Database) {
    let (webhooks, caller, id) = webhook_fixture(db, 0).await;
    let endpoint = webhooks
        .store
        .get_endpoint(&caller.tenant, id)
        .await
        .unwrap();
    let wants = |age: Duration| {
        endpoint.should_receive(&Event::for_test_delivery(id, id, noon() - age), noon())
    };

    assert!(wants(Duration::ZERO));
    assert!(wants(Duration::seconds(30)));
    assert!(!wants(Duration::HOUR));

    let clock_set_back = noon() - Duration::days(365);
    assert!(endpoint.should_receive(
        &Event::for_test_delivery(id, id, clock_set_back),
        clock_set_back
    ));
}
