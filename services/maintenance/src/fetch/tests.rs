//! Tests of what a new answer is compared with, whether it is kept, and which requests are shared.

use serde_json::{Value, json};
use tokio::sync::Notify;
use tongguan_storage::IdempotentRequest;
use tongguan_testkit::{databases, noon};
use uuid::Uuid;

use super::*;
use crate::domain::lookup::{Consent, ConsentBasis, LookupPurpose};
use crate::upstream::provinces;
use crate::upstream::tests::scripted_source;

const VIN: &str = "LSVWY4180KN246094";

fn answer_key() -> SourceAnswerKey {
    SourceAnswerKey {
        tenant: "acme".parse().unwrap(),
        vin: VIN.parse().unwrap(),
        source: "zhejiang".to_owned(),
    }
}

fn request() -> FetchRequest {
    let SourceAnswerKey { tenant, vin, .. } = answer_key();
    FetchRequest {
        is_from_clearance: false,
        tenant,
        records: RecordsRequest {
            vin,
            plate: String::new(),
            consent: Consent {
                id: "c1".to_owned(),
                basis: ConsentBasis::Owner,
                given: noon().date().into(),
                valid_until: None,
                document_sha256: String::new(),
            },
            purpose: LookupPurpose::ExportClearance,
        },
        max_age: None,
        wait: Duration::ZERO,
    }
}

async fn build_fetcher(clock_and_ids: &ClockAndIds) -> Arc<SourceFetcher> {
    let database = databases::sqlite(&crate::migrations()).await;
    let tasks = Tasks::new();
    let store = Store::start(database, &tasks);
    let fetcher = SourceFetcher::new(&Config::default(), store, clock_and_ids.clone(), tasks);
    Arc::new(fetcher.unwrap())
}

/// A source that holds `total` records, but sends only those with the list numbers `sent`.
fn source_sending(total: usize, sent: &'static [&'static str]) -> Arc<Source> {
    let upstream = scripted_source(provinces::find("zhejiang").unwrap(), move |request| {
        let first = request.body.contains("\"pageNo\":1,");
        let row = |list: &&str| json!({"vin": VIN, "companyname": "甲", "costlistcode": list});
        let rows: Vec<Value> = sent.iter().filter(|_| first).map(row).collect();
        Ok(json!({"code": "0", "total": total, "items": rows}))
    });
    Arc::new(Source::Province(upstream))
}

/// A source with one record, which reports each request to `queried`.
fn notifying_source(queried: &Arc<Notify>) -> Arc<Source> {
    let notify = queried.clone();
    let upstream = scripted_source(provinces::find("zhejiang").unwrap(), move |_| {
        notify.notify_one();
        Ok(json!({"code": "0", "total": 1, "items": [{"vin": VIN, "costlistcode": "1"}]}))
    });
    Arc::new(Source::Province(upstream))
}

async fn fetch(
    fetcher: &SourceFetcher,
    stored: Result<StoredResponseAndPurgeNumber, Error>,
    source: &Source,
) -> Arc<SourceResponse> {
    let erased = CancellationToken::new();
    fetcher
        .query_and_store(source, answer_key(), &request(), stored, &erased)
        .await
}

#[tokio::test]
async fn a_vanished_record_is_found_even_if_the_first_read_failed() {
    let clock_and_ids = ClockAndIds::fixed(noon());
    let fetcher = build_fetcher(&clock_and_ids).await;
    let before = fetch(&fetcher, Ok((None, 0)), &source_sending(2, &["1", "2"])).await;

    clock_and_ids.clock.advance(time::Duration::DAY);
    let failed = Err(Error::Storage(tongguan_storage::Error::Taken));
    let now = fetch(&fetcher, failed, &source_sending(1, &["1"])).await;

    assert_eq!(now.changes.vanished, [before.records[1].key.clone()]);
}

#[tokio::test]
async fn a_vanished_record_is_found_even_if_a_partial_answer_came_between() {
    let clock_and_ids = ClockAndIds::fixed(noon());
    let fetcher = build_fetcher(&clock_and_ids).await;
    let before = fetch(&fetcher, Ok((None, 0)), &source_sending(2, &["1", "2"])).await;

    clock_and_ids.clock.advance(time::Duration::DAY);
    let stored = fetcher.load_stored_answer(&answer_key()).await;
    let partial = fetch(&fetcher, stored, &source_sending(2, &["1"])).await;
    assert_eq!(partial.outcome, Outcome::FoundPartial);
    assert!(partial.changes.vanished.is_empty());

    clock_and_ids.clock.advance(time::Duration::DAY);
    let stored = fetcher.load_stored_answer(&answer_key()).await;
    let now = fetch(&fetcher, stored, &source_sending(1, &["1"])).await;
    assert_eq!(now.changes.vanished, [before.records[1].key.clone()]);
}

#[tokio::test]
async fn an_answer_that_arrives_after_an_erasure_is_not_kept() {
    for (consent, is_stored) in [("", false), ("c1", false), ("c2", true)] {
        let fetcher = build_fetcher(&ClockAndIds::fixed(noon())).await;
        let SourceAnswerKey { tenant, vin, .. } = answer_key();

        let query_future = fetcher.join_or_start_request(
            &source_sending(1, &["1"]),
            &(answer_key(), String::new()),
            &request(),
        );
        fetcher.evict_vehicle(&tenant, &vin, consent).await;
        let (answer, _) = query_future.await;

        assert_eq!(answer.outcome, Outcome::Found);
        let (stored, _) = fetcher.load_stored_answer(&answer_key()).await.unwrap();
        assert_eq!(stored.is_some(), is_stored, "{consent:?}");
    }
}

#[tokio::test]
async fn an_answer_that_arrives_during_an_erasure_is_not_kept() {
    let fetcher = build_fetcher(&ClockAndIds::fixed(noon())).await;
    let SourceAnswerKey { tenant, vin, .. } = answer_key();
    let queried = Arc::new(Notify::new());

    let erasing = fetcher.erasure.write().await;
    let query_future = fetcher.join_or_start_request(
        &notifying_source(&queried),
        &(answer_key(), String::new()),
        &request(),
    );
    queried.notified().await;
    fetcher.evict_vehicle(&tenant, &vin, "").await;
    drop(erasing);

    assert_eq!(query_future.await.0.outcome, Outcome::Found);
    assert!(
        fetcher
            .find_latest_answer(&answer_key())
            .await
            .unwrap()
            .is_none()
    );
}

#[tokio::test]
async fn an_answer_is_not_kept_if_another_process_purges_its_vehicle_meanwhile() {
    for (consent, is_stored) in [("", false), ("c1", false), ("c2", true)] {
        let fetcher = build_fetcher(&ClockAndIds::fixed(noon())).await;
        let SourceAnswerKey { tenant, vin, .. } = answer_key();
        let queried = Arc::new(Notify::new());

        // Delays the answer, but not the request.
        let delay = fetcher.erasure.write().await;
        let query_future = fetcher.join_or_start_request(
            &notifying_source(&queried),
            &(answer_key(), String::new()),
            &request(),
        );
        queried.notified().await;

        // Another process changes only the database, not the memory of this one.
        let idempotency_key = IdempotentRequest::new(&tenant, "PurgeHistory", "", b"", noon());
        let event = (Uuid::from_u128(1), noon());
        let purge =
            fetcher
                .store
                .purge_vehicle(&idempotency_key, &tenant, &vin, consent, "over", event);
        purge.await.unwrap();
        drop(delay);

        assert_eq!(query_future.await.0.outcome, Outcome::Found);
        let latest = fetcher.find_latest_answer(&answer_key()).await.unwrap();
        assert_eq!(latest.is_some(), is_stored, "{consent:?}");
    }
}

#[tokio::test]
async fn finished_request_is_not_shared_with_later_callers() {
    let fetcher = build_fetcher(&ClockAndIds::fixed(noon())).await;
    let failure_key = (answer_key(), String::new());
    let source = source_sending(1, &["1"]);
    let answer = fetch(&fetcher, Ok((None, 0)), &source).await;

    let shared_request: SharedQueryFuture =
        futures::future::ready((answer, false)).boxed().shared();
    shared_request.clone().await;
    let ended = RunningRequest {
        query_future: shared_request,
        consent: String::new(),
        _guard: CancellationToken::new().drop_guard(),
    };
    fetcher
        .running_requests
        .lock()
        .unwrap()
        .insert(failure_key.clone(), ended);

    let forced = FetchRequest {
        max_age: Some(time::Duration::ZERO),
        ..request()
    };
    let (_, queried) = fetcher
        .join_or_start_request(&source, &failure_key, &forced)
        .await;
    assert!(queried);
}
