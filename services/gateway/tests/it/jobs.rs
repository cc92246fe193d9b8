//! Readiness jobs: durable, resumable, answered row by row.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use futures::StreamExt as _;
use tongguan_api::common::v1::operation::State;
use tongguan_api::destinations::v1 as destinations;
use tongguan_api::gateway::v1 as pb;
use tongguan_api::gateway::v1::export_readiness_client::ExportReadinessClient;
use tongguan_rpc::{Channel, Tasks};
use tongguan_storage::{Database, execute};
use tonic::{Code, Status};
use tonic_types::StatusExt as _;

use crate::events::{recompute_hash, wait_for_events};
use crate::fakes::{FakePeers, TestEnv, VIN, test_env_on, test_env_with};
use crate::readiness::healthy_fakes;

tongguan_testkit::on_every_database! {
    tongguan_gateway::migrations();
    job_submitted_in_parts_answers_every_row_in_order,
    repeated_start_request_returns_the_same_job_even_if_its_market_no_longer_exists,
    part_without_a_row_is_appended_once_and_a_changed_repetition_is_named,
    job_resumes_after_a_restart,
    cancel_is_idempotent_and_job_is_hidden_from_other_tenants,
    job_results_contain_ids_of_deciding_rules_but_not_their_texts,
    retention_deletes_old_job_and_keeps_recent_one,
    finished_or_cancelled_job_emits_one_event,
    results_say_in_a_header_whether_rows_are_still_to_come,
}

pub(crate) fn sample_listing(key: &str, vin: &str) -> pb::Listing {
    pb::Listing {
        key: key.into(),
        vin: vin.into(),
        ..Default::default()
    }
}

fn readiness_client(env: &TestEnv) -> ExportReadinessClient<Channel> {
    ExportReadinessClient::new(env.gateway.clone())
}

pub(crate) fn start_request(
    listings: Vec<pb::Listing>,
    more: bool,
) -> pb::StartReadinessJobRequest {
    pb::StartReadinessJobRequest {
        request_id: "r-1".into(),
        markets: vec!["KE".into()],
        listings,
        more,
    }
}

/// Starts a job as the storage format JSON stored it, with a table row for each car.
pub(crate) async fn start_job_in_rows(
    env: &TestEnv,
    database: &Database,
    start: pb::StartReadinessJobRequest,
) -> String {
    const UNPACK: &str = "update readiness_jobs set packed = false where row_count = 0";
    let mut client = readiness_client(env);

    let empty = pb::StartReadinessJobRequest {
        listings: Vec::new(),
        more: true,
        ..start.clone()
    };
    let started = client.start_readiness_job(env.request(empty)).await;
    let job = started.unwrap().into_inner().result;
    execute!(database, |pool| sqlx::query(UNPACK).execute(pool)).unwrap();

    let cars = pb::AddToReadinessJobRequest {
        job: job.clone(),
        listings: start.listings,
        ..Default::default()
    };
    client
        .add_to_readiness_job(env.request(cars))
        .await
        .unwrap();
    job
}

/// Waits until the job is over; the worker starts when cars arrive.
pub(crate) async fn wait_until_done(env: &TestEnv, job: &str) -> pb::ReadinessJob {
    loop {
        let request = pb::GetReadinessJobRequest {
            job: job.to_owned(),
        };
        let current = readiness_client(env)
            .get_readiness_job(env.request(request))
            .await
            .unwrap()
            .into_inner();
        if current.operation.as_ref().unwrap().done {
            return current;
        }
        tokio::task::yield_now().await;
    }
}

pub(crate) async fn read_rows(env: &TestEnv, job: &str, first_row: u64) -> Vec<pb::ReadinessRow> {
    let request = pb::ReadReadinessResultsRequest {
        job: job.to_owned(),
        first_row,
        ..Default::default()
    };
    let rows = readiness_client(env)
        .read_readiness_results(env.request(request))
        .await
        .unwrap()
        .into_inner();
    rows.map(Result::unwrap).collect().await
}

async fn read_row_summaries(env: &TestEnv, job: &str, first_row: u64) -> Vec<(u64, String, bool)> {
    read_rows(env, job, first_row)
        .await
        .into_iter()
        .map(|row| (row.row, row.readiness.unwrap().key, row.problem.is_some()))
        .collect()
}

async fn job_submitted_in_parts_answers_every_row_in_order(database: Database) {
    let env = test_env_on(healthy_fakes(), database, &Tasks::new()).await;
    let first: Vec<_> = (0..300)
        .map(|index| {
            sample_listing(
                &format!("ad-{index}"),
                if index == 7 { "nonsense" } else { VIN },
            )
        })
        .collect();

    let started = readiness_client(&env)
        .start_readiness_job(env.request(start_request(first.clone(), true)))
        .await
        .unwrap()
        .into_inner();
    let repeated = readiness_client(&env)
        .start_readiness_job(env.request(start_request(first, true)))
        .await
        .unwrap()
        .into_inner();
    assert_eq!(
        started.name, repeated.name,
        "the same key and body start one job"
    );

    let job = started.result;
    let part = |first_row, more| pb::AddToReadinessJobRequest {
        request_id: String::new(),
        job: job.clone(),
        first_row,
        listings: vec![
            sample_listing("last", VIN),
            sample_listing("very last", VIN),
        ],
        more,
    };

    let gap = readiness_client(&env)
        .add_to_readiness_job(env.request(part(301, false)))
        .await
        .unwrap_err();
    assert_eq!(
        gap.get_details_bad_request().unwrap().field_violations[0].field,
        "first_row"
    );

    readiness_client(&env)
        .add_to_readiness_job(env.request(part(300, false)))
        .await
        .unwrap();
    let done = wait_until_done(&env, &job).await;
    assert_eq!(done.operation.as_ref().unwrap().state(), State::Succeeded);
    assert_eq!(
        (done.rows, done.rows_done, done.rows_refused, done.open),
        (302, 302, 1, false)
    );

    let rows = read_row_summaries(&env, &job, 0).await;
    assert_eq!(rows.len(), 302);
    assert!(
        rows.iter()
            .enumerate()
            .all(|(index, row)| row.0 == index as u64 && row.2 == (index == 7))
    );
    assert_eq!(
        read_row_summaries(&env, &job, 301).await,
        [(301, "very last".to_owned(), false)]
    );

    let late = readiness_client(&env)
        .add_to_readiness_job(env.request(part(302, false)))
        .await
        .unwrap_err();
    assert_eq!(
        (
            late.code(),
            late.get_details_error_info().unwrap().reason.as_str()
        ),
        (Code::FailedPrecondition, "OPERATION_DONE")
    );
}

async fn part_without_a_row_is_appended_once_and_a_changed_repetition_is_named(database: Database) {
    let env = test_env_on(healthy_fakes(), database, &Tasks::new()).await;
    let listings = |keys: &[&str]| keys.iter().map(|key| sample_listing(key, VIN)).collect();
    let started = readiness_client(&env)
        .start_readiness_job(env.request(start_request(listings(&["a", "b", "c"]), true)))
        .await
        .unwrap();
    let job = started.into_inner().result;
    let add = async |listings, more| {
        let request = pb::AddToReadinessJobRequest {
            job: job.clone(),
            listings,
            more,
            ..Default::default()
        };
        let added = readiness_client(&env)
            .add_to_readiness_job(env.request(request))
            .await;
        let added = added.unwrap().into_inner();
        (added.rows, added.differing_rows)
    };

    let changed_repetition = vec![sample_listing("a", VIN), sample_listing("b", "")];
    assert_eq!(add(changed_repetition, true).await, (3, vec![1]));
    assert_eq!(add(listings(&["d", "e"]), true).await, (5, vec![]));
    assert_eq!(add(listings(&["d", "e"]), false).await, (5, vec![]));

    wait_until_done(&env, &job).await;
    let rows = read_row_summaries(&env, &job, 0).await;
    let keys: Vec<&str> = rows.iter().map(|(_, key, _)| key.as_str()).collect();
    assert_eq!(keys, ["a", "b", "c", "d", "e"]);
}

async fn repeated_start_request_returns_the_same_job_even_if_its_market_no_longer_exists(
    database: Database,
) {
    let dropped = Arc::new(AtomicBool::new(false));
    let is_dropped = dropped.clone();
    let market = move |_: destinations::GetMarketRequest| {
        if is_dropped.load(Ordering::Relaxed) {
            return Err(Status::not_found("no rule pack for KE"));
        }
        Ok(destinations::Market::default())
    };
    let fakes = healthy_fakes();
    let fakes = FakePeers {
        destinations: fakes.destinations.on("GetMarket", market),
        ..fakes
    };
    let env = test_env_on(fakes, database, &Tasks::new()).await;

    let begin = async |request_id: &str| {
        let request = pb::StartReadinessJobRequest {
            request_id: request_id.to_owned(),
            ..start_request(vec![sample_listing("a", VIN)], false)
        };
        let started = readiness_client(&env)
            .start_readiness_job(env.request(request))
            .await;
        started.map(tonic::Response::into_inner)
    };
    let first = begin("r-1").await.unwrap();

    dropped.store(true, Ordering::Relaxed);
    assert_eq!(begin("r-1").await.unwrap(), first);
    assert_eq!(begin("r-2").await.unwrap_err().code(), Code::NotFound);
}

async fn job_resumes_after_a_restart(database: Database) {
    let stopped = Tasks::new();
    stopped.stop().await;
    // This process is already stopped: it accepts the job, but works on nothing.
    let before = test_env_on(healthy_fakes(), database.clone(), &stopped).await;
    let started = readiness_client(&before)
        .start_readiness_job(before.request(start_request(vec![sample_listing("a", VIN)], false)))
        .await
        .unwrap()
        .into_inner();
    assert!(
        read_row_summaries(&before, &started.result, 0)
            .await
            .is_empty()
    );

    let after = test_env_on(healthy_fakes(), database, &Tasks::new()).await;
    assert_eq!(wait_until_done(&after, &started.result).await.rows_done, 1);
}

async fn cancel_is_idempotent_and_job_is_hidden_from_other_tenants(database: Database) {
    let env = test_env_on(healthy_fakes(), database, &Tasks::new()).await;
    let started = readiness_client(&env)
        .start_readiness_job(env.request(start_request(Vec::new(), true)))
        .await
        .unwrap()
        .into_inner();

    let cancel = || pb::CancelReadinessJobRequest {
        job: started.result.clone(),
        ..Default::default()
    };
    for _ in 0..2 {
        let job = readiness_client(&env)
            .cancel_readiness_job(env.request(cancel()))
            .await
            .unwrap()
            .into_inner();
        assert_eq!(job.operation.unwrap().state(), State::Cancelled);
    }

    let mut foreign = tonic::Request::new(cancel());
    let grant =
        tongguan_access::Grant::new("other".parse().unwrap(), "mallory").scope("gateway.write");
    foreign.metadata_mut().insert(
        "authorization",
        format!("Bearer {}", env.access.mint_token(&grant))
            .parse()
            .unwrap(),
    );
    let status = readiness_client(&env)
        .cancel_readiness_job(foreign)
        .await
        .unwrap_err();
    assert_eq!(status.code(), Code::NotFound);
}

async fn job_results_contain_ids_of_deciding_rules_but_not_their_texts(database: Database) {
    let env = test_env_on(healthy_fakes(), database, &Tasks::new()).await;
    let started = readiness_client(&env)
        .start_readiness_job(env.request(start_request(vec![sample_listing("a", VIN)], false)))
        .await
        .unwrap()
        .into_inner();
    wait_until_done(&env, &started.result).await;

    let row = read_rows(&env, &started.result, 0).await.remove(0);
    let ready = row.readiness.unwrap();
    let verdicts = [
        ready.china.unwrap(),
        ready.markets[0].verdict.clone().unwrap(),
    ];
    for verdict in verdicts {
        let reason = &verdict.reasons[0];
        assert_eq!((reason.rule.as_str(), reason.decisive), ("XX-AGE-1", true));
        assert_eq!((&reason.text, reason.facts.len()), (&None, 0));
    }
}

async fn retention_deletes_old_job_and_keeps_recent_one(database: Database) {
    let tasks = Tasks::new();
    let before = test_env_on(healthy_fakes(), database.clone(), &tasks).await;
    before.clock.advance(-time::Duration::days(2));
    let in_rows = start_request(vec![sample_listing("oldest", VIN)], false);
    let in_rows = start_job_in_rows(&before, &database, in_rows).await;
    wait_until_done(&before, &in_rows).await;
    let mut jobs = Vec::new();
    for key in ["old", "young"] {
        let request = pb::StartReadinessJobRequest {
            request_id: key.to_owned(),
            ..start_request(vec![sample_listing(key, VIN)], false)
        };
        let started = readiness_client(&before)
            .start_readiness_job(before.request(request))
            .await;
        jobs.push(started.unwrap().into_inner().result);
        wait_until_done(&before, &jobs[jobs.len() - 1]).await;
        before.clock.advance(time::Duration::days(2));
    }
    tasks.stop().await;

    let config = tongguan_gateway::Config {
        keep_jobs_days: 1,
        ..Default::default()
    };
    let env = test_env_with(healthy_fakes(), database, &Tasks::new(), config).await;
    let get_job = |job: &str| {
        let request = env.request(pb::GetReadinessJobRequest {
            job: job.to_owned(),
        });
        let mut client = readiness_client(&env);
        async move { client.get_readiness_job(request).await }
    };

    for old in [&in_rows, &jobs[0]] {
        while get_job(old).await.is_ok() {
            tokio::task::yield_now().await;
        }
        assert_eq!(get_job(old).await.unwrap_err().code(), Code::NotFound);
    }
    assert_eq!(get_job(&jobs[1]).await.unwrap().into_inner().rows_done, 1);
}

async fn finished_or_cancelled_job_emits_one_event(database: Database) {
    let env = test_env_on(healthy_fakes(), database, &Tasks::new()).await;
    // A tenant's event log begins with its first reader.
    wait_for_events(&env, 0).await;

    let listings = vec![sample_listing("a", VIN), sample_listing("b", "nonsense")];
    let answered = readiness_client(&env)
        .start_readiness_job(env.request(start_request(listings, false)))
        .await
        .unwrap()
        .into_inner();
    wait_until_done(&env, &answered.result).await;

    let open = pb::StartReadinessJobRequest {
        request_id: "r-2".into(),
        ..start_request(Vec::new(), true)
    };
    let cancelled = readiness_client(&env)
        .start_readiness_job(env.request(open))
        .await
        .unwrap()
        .into_inner();
    let cancel = pb::CancelReadinessJobRequest {
        job: cancelled.result.clone(),
        ..Default::default()
    };
    for _ in 0..2 {
        let request = env.request(cancel.clone());
        readiness_client(&env)
            .cancel_readiness_job(request)
            .await
            .unwrap();
    }

    let events = wait_for_events(&env, 2).await;
    let emitted: Vec<(&str, &str)> = events
        .iter()
        .map(|event| (event.kind.as_str(), event.subject.as_str()))
        .collect();
    assert_eq!(
        emitted,
        [
            ("readiness_job.succeeded", answered.result.as_str()),
            ("readiness_job.cancelled", cancelled.result.as_str()),
        ]
    );
    assert!(
        events
            .iter()
            .all(|event| recompute_hash(event) == event.sha256)
    );
    let data = serde_json::to_value(events[0].data.as_ref().unwrap()).unwrap();
    assert_eq!(
        data,
        serde_json::json!({"rows": 2.0, "rows_refused": 1.0, "rows_incomplete": 0.0})
    );
}

async fn results_say_in_a_header_whether_rows_are_still_to_come(database: Database) {
    let env = test_env_on(healthy_fakes(), database, &Tasks::new()).await;
    let (_, started) = env
        .json("POST", "/v1/readinessJobs", r#"{"more": true}"#)
        .await;
    let job = started["result"].as_str().unwrap();
    let read_results = || {
        let request = http::Request::get(format!("/v1/{job}/results"))
            .header("authorization", env.token(&["*.*"]));
        env.send(request.body(tongguan_rpc::Body::empty()).unwrap())
    };

    let early = read_results().await;
    let last_part = serde_json::json!({ "listings": [{ "vin": VIN }] });
    env.json("POST", &format!("/v1/{job}:add"), &last_part.to_string())
        .await;
    wait_until_done(&env, job).await;
    let late = read_results().await;

    assert_eq!(early.body(), "[]");
    assert_eq!(early.headers()["tongguan-more-rows"], "true");
    assert_eq!(late.headers()["tongguan-more-rows"], "false");
}
