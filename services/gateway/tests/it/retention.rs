//! The event log deletes old and excess events: the chain starts at its anchor, and older cursors are refused.

use tongguan_api::gateway::v1 as pb;
use tongguan_gateway::Config;
use tongguan_rpc::Tasks;
use tongguan_storage::{Database, on};
use tonic::{Code, Status};
use tonic_types::StatusExt as _;

use crate::events::{
    FakeStreams, NOON, events_client, list_events, recompute_hash, wait_for_events, with_token,
};
use crate::fakes::{TestEnv, test_env_on, test_env_with};

tongguan_testkit::on_every_database! {
    tongguan_gateway::migrations();
    hash_chain_continues_from_the_last_pruned_event,
    only_the_newest_events_are_kept_up_to_the_limit,
    event_log_without_retention_limits_keeps_every_event,
}

fn reader_token(env: &TestEnv) -> String {
    env.token(&["gateway.read", "registry.read"])
}

/// Waits until `count` events are deleted; returns the first page of the log.
async fn wait_until_pruned(env: &TestEnv, count: u64) -> pb::ListEventsResponse {
    loop {
        let page = list_events(env, &reader_token(env), 0).await;
        if page.anchor_sequence >= count {
            return page;
        }
        tokio::task::yield_now().await;
    }
}

fn assert_cursor_pruned(status: &Status, oldest: &str) {
    assert_eq!(status.code(), Code::OutOfRange, "{status:?}");
    let info = status.get_details_error_info().unwrap();
    assert_eq!(info.reason, "CURSOR_PRUNED");
    assert_eq!(info.metadata["oldest_cursor"], oldest);
}

/// Returns the number of events that the inbox remembers as received.
async fn count_inbox_entries(database: &Database) -> i64 {
    const SQL: &str = "select count(event) from inbox";
    let count = on!(database, |pool| sqlx::query_scalar(SQL)
        .fetch_one(pool)
        .await);
    count.unwrap()
}

async fn hash_chain_continues_from_the_last_pruned_event(database: Database) {
    let streams = FakeStreams::default();
    for kind in ["OPENED", "SUBMITTED", "DECIDED"] {
        streams.push_case_event_at(kind, NOON - 2 * 86_400);
    }
    streams.push_case_event("LICENSED");
    streams.push_case_event("CERTIFIED");
    let tasks = Tasks::new();
    let before = test_env_on(streams.peers_with_events(9), database.clone(), &tasks).await;
    before.clock.advance(-time::Duration::days(2));
    let all = wait_for_events(&before, 5).await;
    tasks.stop().await;

    let config = Config {
        keep_events_days: 1,
        ..Config::default()
    };
    let env = test_env_with(
        streams.fakes_that_ignore_tokens(),
        database.clone(),
        &Tasks::new(),
        config,
    )
    .await;
    let page = wait_until_pruned(&env, 3).await;
    assert_eq!((page.anchor_sequence, page.events.len()), (3, 2));
    assert_eq!(page.anchor_sha256, all[2].sha256);
    assert_eq!(page.events[0].previous_sha256, page.anchor_sha256);
    for (kept, original) in page.events.iter().zip(&all[3..]) {
        assert_eq!(kept, original);
        assert_eq!(recompute_hash(kept), kept.sha256);
    }

    assert_eq!(
        list_events(&env, &reader_token(&env), 3).await.events.len(),
        2
    );
    let request = pb::ListEventsRequest {
        after: 2,
        ..Default::default()
    };
    let mut events_api = events_client(&env);
    let listed = events_api.list_events(with_token(&reader_token(&env), request));
    assert_cursor_pruned(&listed.await.unwrap_err(), "3");

    let request = pb::WatchEventsRequest {
        after: 1,
        ..Default::default()
    };
    let watched = events_api.watch_events(with_token(&reader_token(&env), request));
    assert_cursor_pruned(&watched.await.unwrap_err(), "3");

    let (code, error) = env.json("GET", "/v1/events?after=2", "").await;
    assert_eq!(code, 400);
    assert_eq!(error["details"][0]["metadata"]["oldest_cursor"], "3");

    // The inbox forgets deleted events too, and the log still does not receive them again.
    while count_inbox_entries(&database).await > 2 {
        tokio::task::yield_now().await;
    }
    streams.push_case_event("CONSUMED");
    let events = wait_for_events(&env, 3).await;
    assert_eq!(
        (events[2].sequence, events[2].kind.as_str()),
        (6, "case.consumed")
    );
    assert_eq!(events[2].previous_sha256, events[1].sha256);
}

async fn only_the_newest_events_are_kept_up_to_the_limit(database: Database) {
    let streams = FakeStreams::default();
    for kind in ["OPENED", "SUBMITTED", "DECIDED", "LICENSED"] {
        streams.push_case_event(kind);
    }
    let tasks = Tasks::new();
    let before = test_env_on(streams.peers_with_events(9), database.clone(), &tasks).await;
    let all = wait_for_events(&before, 4).await;
    tasks.stop().await;

    let config = Config {
        keep_events: 1,
        keep_events_days: 0,
        ..Config::default()
    };
    let env = test_env_with(
        streams.peers_with_events(9),
        database,
        &Tasks::new(),
        config,
    )
    .await;
    let page = wait_until_pruned(&env, 3).await;

    assert_eq!(page.events, &all[3..]);
    assert_eq!(page.anchor_sha256, all[2].sha256);
}

async fn event_log_without_retention_limits_keeps_every_event(database: Database) {
    let streams = FakeStreams::default();
    streams.push_case_event_at("OPENED", 0);
    let config = Config {
        keep_events_days: 0,
        ..Config::default()
    };
    let env = test_env_with(
        streams.peers_with_events(9),
        database,
        &Tasks::new(),
        config,
    )
    .await;

    wait_for_events(&env, 1).await;
    let page = list_events(&env, &reader_token(&env), 0).await;

    assert_eq!(page.anchor_sequence, 0);
    assert_eq!(page.anchor_sha256, page.events[0].previous_sha256);
}
