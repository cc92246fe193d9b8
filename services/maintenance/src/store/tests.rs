//! Tests of the store, run on every database.

use std::pin::pin;
use std::task::Poll;

use futures::poll;
use time::macros::date;
use tongguan_storage::seal::Sealer;
use tongguan_storage::{GroupCommit as _, outbox};
use tongguan_testkit::log::Log;
use tongguan_testkit::noon;

use super::*;
use crate::config::Config;
use crate::domain::findings::HistoryChanges;
use crate::domain::history::CallerSuppliedFacts;
use crate::domain::lookup::{Consent, ConsentBasis, LookupPurpose};
use crate::domain::record::RepairRecord;
use crate::encryption;

tongguan_testkit::on_every_database! { crate::migrations();
    the_newest_answer_round_trips,
    repeated_request_returns_the_open_lookup,
    only_one_worker_claims_a_lookup,
    answer_and_lease_from_a_clock_that_was_ahead_hide_nothing,
    worker_with_a_stale_lease_changes_nothing,
    retention_erases_raw_bytes_before_parsed_responses,
    an_answer_is_not_stored_if_its_vehicle_was_purged_since_its_request,
    a_purge_erases_an_answer_that_is_being_stored,
    key_rotation_is_complete_only_if_every_raw_answer_can_be_decrypted,
}

const VIN: &str = "LSVWY4180KN246094";

fn tenant() -> Tenant {
    "acme".parse().unwrap()
}

fn vin() -> Vin {
    VIN.parse().unwrap()
}

fn sample_response(id: u128, at: OffsetDateTime) -> SourceResponse {
    SourceResponse {
        id: Uuid::from_u128(id),
        source: "zhejiang".to_owned(),
        outcome: Outcome::Found,
        detail: "told".to_owned(),
        profile: "lcippro_flat/1".to_owned(),
        simulated: true,
        raw_sha256: "00".repeat(32),
        consent: "c1".to_owned(),
        fetched_at: at,
        as_of: Some(date!(2026 - 03 - 01)),
        rows: 1,
        unreadable: 0,
        retry_after: None,
        provider: None,
        records: vec![RepairRecord {
            key: format!("key {id}"),
            intake: Some(date!(2024 - 02 - 29)),
            ..RepairRecord::default()
        }],
        changes: HistoryChanges::default(),
    }
}

fn sample_lookup(id: u128) -> Lookup {
    Lookup {
        party: String::new(),
        id: Uuid::from_u128(id),
        request: LookupRequest {
            vin: vin(),
            consent: Consent {
                id: "c1".to_owned(),
                basis: ConsentBasis::Owner,
                given: "2026-02".parse().unwrap(),
                valid_until: None,
                document_sha256: String::new(),
            },
            purpose: LookupPurpose::Sale,
            sources: vec!["zhejiang".to_owned()],
            wait_ms: None,
            max_age_s: None,
            known: CallerSuppliedFacts::default(),
        },
        state: LookupState::Running,
        outcome: None,
        failures: Vec::new(),
        attempts: 0,
        next_attempt_at: noon(),
        deadline_at: noon() + time::Duration::DAY,
        created_at: noon(),
        updated_at: noon(),
    }
}

fn idempotency_key(key: &str) -> IdempotentRequest {
    IdempotentRequest::new(&tenant(), "StartLookup", key, b"body", noon())
}

fn open_store(db: Database) -> Store {
    Store::start(db, &Tasks::new())
}

/// Starts the lookup `id` and returns the id of the lookup that answers it.
async fn start_lookup(store: &Store, key: &str, id: u128) -> Uuid {
    let event = Uuid::from_u128(90 + id);
    store
        .start_lookup(
            &idempotency_key(key),
            &tenant(),
            &sample_lookup(id),
            noon(),
            event,
        )
        .await
        .unwrap()
        .id
}

async fn save_answer(store: &Store, answer: &SourceResponse, raw: &[u8]) {
    let (record, _) = Store::encode_answer(answer, raw).unwrap();
    let stored = store
        .save_answer(
            &tenant(),
            &vin(),
            answer.clone().into(),
            (record, raw.to_vec()),
            0,
            false,
        )
        .await;
    assert!(stored.unwrap());
}

async fn purge_vehicle(store: &Store, event: u128, consent: &str) -> PurgeCounts {
    let event = (Uuid::from_u128(event), noon());
    store
        .purge_vehicle(
            &idempotency_key(""),
            &tenant(),
            &vin(),
            consent,
            "over",
            event,
        )
        .await
        .unwrap()
}

async fn the_newest_answer_round_trips(db: Database) {
    let store = open_store(db);
    let later = noon() + time::Duration::HOUR;
    for (id, at) in [(2, later), (1, noon())] {
        save_answer(&store, &sample_response(id, at), b"sealed").await;
    }

    let rival: Tenant = "rival".parse().unwrap();
    for (tenant, source, expected) in [
        (&tenant(), "zhejiang", Some(sample_response(2, later))),
        (&rival, "zhejiang", None),
        (&tenant(), "hunan", None),
    ] {
        let (found, _) = store
            .find_answer_and_purge_number(tenant, &vin(), source, later)
            .await
            .unwrap();
        assert_eq!(found, expected);
    }
}

async fn answer_and_lease_from_a_clock_that_was_ahead_hide_nothing(db: Database) {
    let store = open_store(db);
    let (next_year, lease) = (noon() + time::Duration::days(365), time::Duration::MINUTE);
    start_lookup(&store, "a", 1).await;
    store
        .claim_due_lookups("one", LeaseTerms::new(next_year, lease), 1)
        .await
        .unwrap();
    for (id, at) in [(1, next_year), (2, noon())] {
        save_answer(&store, &sample_response(id, at), b"sealed").await;
    }

    let (answer, _) = store
        .find_answer_and_purge_number(&tenant(), &vin(), "zhejiang", noon())
        .await
        .unwrap();
    let claimed = store
        .claim_due_lookups("two", LeaseTerms::new(noon(), lease), 1)
        .await
        .unwrap();

    assert_eq!(answer, Some(sample_response(2, noon())));
    assert_eq!(claimed.len(), 1);
}

async fn repeated_request_returns_the_open_lookup(db: Database) {
    let store = open_store(db);
    let id = Uuid::from_u128(1);
    for (key, lookup_id) in [("a", 1), ("b", 2), ("a", 3)] {
        assert_eq!(
            start_lookup(&store, key, lookup_id).await,
            id,
            "lookup {lookup_id}"
        );
    }

    let found = store.find_lookup(&tenant(), id).await.unwrap();
    assert_eq!(found.request.consent, sample_lookup(1).request.consent);
    assert_eq!(
        (found.deadline_at, found.state),
        (sample_lookup(1).deadline_at, LookupState::Running)
    );

    let hidden = store.find_lookup(&"rival".parse().unwrap(), id).await;
    assert!(matches!(hidden, Err(Error::LookupNotFound(_))));

    let events = outbox::read_after(&store.db, &tenant(), STREAM, 0, 10)
        .await
        .unwrap();
    assert_eq!(
        events
            .iter()
            .map(|event| event.kind.as_str())
            .collect::<Vec<_>>(),
        ["STARTED"]
    );
}

async fn only_one_worker_claims_a_lookup(db: Database) {
    let store = open_store(db);
    start_lookup(&store, "a", 1).await;
    let now = noon();
    let terms = LeaseTerms::new(now, time::Duration::minutes(2));

    assert_eq!(store.count_due_lookups(now).await.unwrap(), 1);
    assert_eq!(
        store
            .claim_due_lookups("one", terms, 10)
            .await
            .unwrap()
            .len(),
        1
    );
    assert_eq!(store.count_due_lookups(now).await.unwrap(), 0);
    assert_eq!(
        store
            .claim_due_lookups("two", terms, 10)
            .await
            .unwrap()
            .len(),
        0,
        "the lease holds"
    );

    let later = LeaseTerms::new(terms.until + time::Duration::SECOND, time::Duration::MINUTE);
    assert_eq!(
        store
            .claim_due_lookups("two", later, 10)
            .await
            .unwrap()
            .len(),
        1,
        "the lease ran out"
    );
}

async fn worker_with_a_stale_lease_changes_nothing(db: Database) {
    let store = open_store(db);
    start_lookup(&store, "a", 1).await;
    let claimed = store
        .claim_due_lookups("one", LeaseTerms::new(noon(), time::Duration::MINUTE), 1)
        .await
        .unwrap()
        .remove(0);

    store
        .cancel_lookup(&tenant(), Uuid::from_u128(1), noon(), Uuid::from_u128(92))
        .await
        .unwrap();

    let failures = vec![SourceResponse {
        outcome: Outcome::UpstreamDown,
        ..sample_response(7, noon())
    }];
    let parked = claimed.lookup.clone().updated_after_attempt(
        Outcome::UpstreamDown,
        failures,
        time::Duration::SECOND,
        noon(),
    );
    assert!(
        !store
            .save_attempt_result(&claimed, &parked, Uuid::from_u128(93))
            .await
            .unwrap()
    );

    let found = store
        .find_lookup(&tenant(), Uuid::from_u128(1))
        .await
        .unwrap();
    assert_eq!((found.state, found.attempts), (LookupState::Cancelled, 0));
    assert_eq!(store.count_waiting_lookups("zhejiang").await.unwrap(), 0);
}

async fn retention_erases_raw_bytes_before_parsed_responses(db: Database) {
    let store = open_store(db);
    let days = time::Duration::days;
    save_answer(&store, &sample_response(1, noon() - days(100)), b"sealed").await;
    save_answer(&store, &sample_response(2, noon()), b"sealed").await;
    start_lookup(&store, "a", 1).await;

    let counts = |raw, answers, lookups| ExpiredRowCounts {
        raw,
        answers,
        lookups,
    };
    let erase = async |answer_days| {
        let whole = noon() + days(1) - days(answer_days);
        store
            .erase_expired_data(noon() - days(90), whole, noon())
            .await
            .unwrap()
    };

    assert_eq!(erase(400).await, counts(1, 0, 0));
    assert_eq!(erase(400).await, counts(0, 0, 0));
    assert_eq!(erase(50).await, counts(0, 1, 0));
    assert_eq!(erase(0).await, counts(0, 1, 0), "an open lookup stays");
    store
        .cancel_lookup(&tenant(), Uuid::from_u128(1), noon(), Uuid::from_u128(92))
        .await
        .unwrap();
    assert_eq!(erase(0).await, counts(0, 0, 1));
}

async fn an_answer_is_not_stored_if_its_vehicle_was_purged_since_its_request(db: Database) {
    let store = open_store(db);
    let latest = async || {
        let found = store
            .find_answer_and_purge_number(&tenant(), &vin(), "zhejiang", noon())
            .await;
        found.unwrap().1
    };
    let stored = async |id, purge| {
        let answer = sample_response(id, noon());
        let encoded = Store::encode_answer(&answer, b"").unwrap();
        store
            .save_answer(&tenant(), &vin(), answer.into(), encoded, purge, false)
            .await
            .unwrap()
    };

    let before = latest().await;
    purge_vehicle(&store, 91, "c2").await;
    assert!(stored(1, before).await, "only c2 was purged");

    for (event, consent) in [(92, "c1"), (93, "")] {
        let before = latest().await;
        let purged = purge_vehicle(&store, event, consent).await;
        assert_eq!(purged.answers, 1, "{consent:?}");
        assert!(!stored(2, before).await, "{consent:?}");
        assert!(stored(event, latest().await).await, "a later request");
    }

    let later = noon() + time::Duration::SECOND;
    store
        .erase_expired_data(noon(), noon(), later)
        .await
        .unwrap();
    assert_eq!(latest().await, 0);
}

/// True if a purge waits for answers that are being stored. On SQLite, every transaction waits for the one that runs.
async fn is_purge_waiting(db: &Database) -> bool {
    const WAITING: &str = "select count(pid) from pg_locks where locktype = 'tuple' and relation = 'purges'::regclass";
    match db {
        Database::Sqlite(_) => true,
        Database::Postgres(pool) => {
            let waiting: i64 = sqlx::query_scalar(WAITING).fetch_one(pool).await.unwrap();
            waiting > 0
        }
    }
}

async fn a_purge_erases_an_answer_that_is_being_stored(db: Database) {
    let store = open_store(db.clone());
    let answer = sample_response(1, noon());
    let new_answer = NewAnswer {
        tenant: tenant(),
        vin: vin(),
        record: Store::encode_answer(&answer, b"").unwrap().0,
        answer: answer.into(),
        raw: Vec::new(),
        vehicle: vehicle_hash(&tenant(), &vin()),
        purge: 0,
        is_announced: false,
    };

    let mut storing = storage::begin(&db).await.unwrap();
    let stored = AnswerBatchWriter.run(&mut storing, &[new_answer]).await;
    assert!(matches!(stored.unwrap()[..], [Ok(true)]));

    let mut purging = pin!(purge_vehicle(&store, 91, ""));
    let mut purged = None;
    while purged.is_none() && !is_purge_waiting(&db).await {
        if let Poll::Ready(done) = poll!(&mut purging) {
            purged = Some(done);
        }
    }

    storage::commit(storing).await.unwrap();
    let purged = match purged {
        Some(purged) => purged,
        None => purging.await,
    };
    assert_eq!(purged.answers, 1);
}

async fn key_rotation_is_complete_only_if_every_raw_answer_can_be_decrypted(db: Database) {
    let log = Log::default();
    let _guard = tracing::subscriber::set_default(log.clone());
    let sealer = |key: &str, older: &[&str]| {
        let config = Config {
            raw_key: key.repeat(64),
            raw_old_key: older.iter().map(|digit| digit.repeat(64)).collect(),
            ..Config::default()
        };
        encryption::build_encryptor(&config).unwrap()
    };

    let store = open_store(db.clone());
    for (id, key) in [(1, "1"), (2, "2")] {
        let answer = sample_response(id, noon());
        let context = format!("{}/{}", tenant(), answer.id);
        let sealed = sealer(key, &[]).seal(&context, b"raw").unwrap();
        save_answer(&store, &answer, &sealed).await;
    }

    let logged = async |sealer: Sealer| {
        encryption::reencrypt_raw_answers_and_log(&sealer, &store).await;
        log.take()
    };

    let incomplete = logged(sealer("3", &["2"])).await;
    assert!(incomplete.contains("keep all older keys"), "{incomplete}");
    assert!(!incomplete.contains("older keys can go"), "{incomplete}");
    let complete = logged(sealer("3", &["1", "2"])).await;
    assert!(complete.contains("older keys can go"), "{complete}");
    for (key, opens) in [("3", true), ("1", false)] {
        let result = super::can_decrypt_raw_answers(&db, &sealer(key, &[])).await;
        assert_eq!(result.unwrap(), opens, "key {key}");
    }
}
