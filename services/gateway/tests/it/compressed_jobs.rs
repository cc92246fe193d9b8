//! Compressed jobs are stored without verdicts, which the gateway computes again with the rule packs of that time.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use futures::StreamExt as _;
use serde_json::json;
use tongguan_answer::{Answer, CarAnswer, MarketAnswer};
use tongguan_api::common::v1::operation;
use tongguan_api::destinations::v1 as destinations;
use tongguan_api::gateway::v1 as pb;
use tongguan_api::gateway::v1::export_readiness_client::ExportReadinessClient;
use tongguan_api::gateway::v1::source_state::State;
use tongguan_api::google::r#type::Date;
use tongguan_rpc::Tasks;
use tongguan_storage::sqlx::types::Json;
use tongguan_storage::{Database, Instant, execute, sqlx};
use tonic::{Code, Status};

use crate::fakes::{FakePeers, FakeService, TestEnv, VIN, test_env_on};
use crate::jobs::{start_job_in_rows, start_request, wait_until_done};
use crate::readiness::healthy_fakes;

tongguan_testkit::on_every_database! {
    tongguan_gateway::migrations();
    job_verdicts_are_recomputed_with_the_original_rule_packs_or_reported_missing,
    repeated_start_with_reordered_facts_returns_the_same_job,
    reading_far_beyond_the_last_row_gives_nothing,
    job_started_by_an_earlier_version_is_finished_and_readable,
    damaged_job_ends_without_blocking_other_jobs,
    job_that_fails_in_each_round_lets_a_later_one_go_first,
    corrupted_job_row_is_marked_refused_and_the_next_row_is_still_checked,
}

const PACKS: [&str; 2] = ["c0", "ke"];

/// Fake rules: short answers for lists, and full verdicts as long as the rule packs of that time exist.
fn fake_rules(packs_deleted: Arc<AtomicBool>) -> FakeService {
    let short = |request: destinations::EvaluateMatrixRequest| {
        assert!(request.short);
        assert_eq!(request.markets, ["CN-EXPORT", "KE"]);
        let row = |item: destinations::MatrixItem| destinations::MatrixRow {
            key: item.key,
            outcomes: vec![destinations::Outcome::Conditional.into(); 2],
            pack_digests: PACKS.map(str::to_owned).to_vec(),
            answer: Some(CarAnswer {
                markets: vec![MarketAnswer {
                    market: "KE".to_owned(),
                    answer: Answer::Yes.into(),
                    ..Default::default()
                }],
                ..Default::default()
            }),
            ..Default::default()
        };
        Ok(destinations::EvaluateMatrixResponse {
            batch: request.batch,
            rows: request.items.into_iter().map(row).collect(),
        })
    };

    let whole = move |request: destinations::EvaluateRequest| {
        assert_eq!(request.pack_digests, PACKS);
        let facts = request.facts.unwrap_or_default().fields;
        assert!(facts.contains_key("trip.application_date"), "as judged");
        if packs_deleted.load(Ordering::Relaxed) {
            return Err(Status::not_found("no pack has the digest ke"));
        }
        let verdict = |market: String| destinations::MarketVerdict {
            outcome: destinations::Outcome::Conditional.into(),
            outcome_after: destinations::Outcome::Prohibited.into(),
            ship_by: Some(Date {
                year: 2027,
                month: 5,
                day: 31,
            }),
            ship_by_event: "trip.arrival".to_owned(),
            market,
            ..Default::default()
        };
        Ok(destinations::EvaluateResponse {
            verdicts: request.markets.into_iter().map(verdict).collect(),
            ..Default::default()
        })
    };

    FakeService::default()
        .on("EvaluateMatrix", short)
        .on("Evaluate", whole)
}

fn fake_peers(packs_deleted: &Arc<AtomicBool>) -> FakePeers {
    FakePeers {
        destinations: fake_rules(packs_deleted.clone()),
        ..healthy_fakes()
    }
}

fn sample_listing(key: &str) -> pb::Listing {
    let facts = json!({
        "vehicle.seats": 5, "vehicle.fuel": "petrol", "vehicle.body": "suv", "vehicle.make": "大众", "vehicle.doors": 4,
    });
    pb::Listing {
        key: key.to_owned(),
        vin: VIN.to_owned(),
        facts: serde_json::from_value(facts).unwrap(),
        ..Default::default()
    }
}

async fn start_job(env: &TestEnv, request: pb::StartReadinessJobRequest) -> Result<String, Status> {
    let mut client = ExportReadinessClient::new(env.gateway.clone());
    let started = client.start_readiness_job(env.request(request)).await?;
    Ok(started.into_inner().result)
}

async fn read_rows(env: &TestEnv, job: &str) -> Vec<pb::ReadinessRow> {
    read_rows_from(env, job, 0).await
}

async fn read_rows_from(env: &TestEnv, job: &str, first_row: u64) -> Vec<pb::ReadinessRow> {
    let request = pb::ReadReadinessResultsRequest {
        job: job.to_owned(),
        first_row,
        ..Default::default()
    };
    let mut client = ExportReadinessClient::new(env.gateway.clone());
    let rows = client.read_readiness_results(env.request(request)).await;
    let rows = rows.unwrap().into_inner();
    rows.map(Result::unwrap).collect().await
}

async fn first_readiness(env: &TestEnv, job: &str) -> pb::Readiness {
    read_rows(env, job).await.remove(0).readiness.unwrap()
}

async fn job_verdicts_are_recomputed_with_the_original_rule_packs_or_reported_missing(
    database: Database,
) {
    let packs_deleted = Arc::default();
    let env = test_env_on(fake_peers(&packs_deleted), database, &Tasks::new()).await;
    let job = start_job(&env, start_request(vec![sample_listing("a")], false))
        .await
        .unwrap();
    assert_eq!(wait_until_done(&env, &job).await.rows_incomplete, 0);

    let whole = first_readiness(&env, &job).await;
    let market = &whole.markets[0];
    assert_eq!(market.verdict.as_ref().unwrap().market, "KE");
    assert_eq!(market.ship_by.as_ref().unwrap().year, 2027);
    assert_eq!(whole.china.unwrap().market, "CN-EXPORT");

    packs_deleted.store(true, Ordering::Relaxed);
    let bare = first_readiness(&env, &job).await;
    let market = &bare.markets[0];
    assert_eq!(market.outcome(), destinations::Outcome::Conditional);
    assert_eq!((&market.verdict, &bare.china), (&None, &None));
    assert_eq!(bare.answer, whole.answer, "as it was decided");
    let rules = bare
        .sources
        .iter()
        .find(|state| state.source == "destinations")
        .unwrap();
    assert_eq!(rules.state(), State::Refused);
    assert!(rules.detail.contains("no pack has the digest ke"));
}

async fn repeated_start_with_reordered_facts_returns_the_same_job(database: Database) {
    let env = test_env_on(fake_peers(&Arc::default()), database, &Tasks::new()).await;
    let first = start_job(&env, start_request(vec![sample_listing("a")], false))
        .await
        .unwrap();

    // Facts are a hash map, so each message has them in another order.
    for _ in 0..5 {
        let repeated = start_job(&env, start_request(vec![sample_listing("a")], false)).await;
        assert_eq!(repeated.unwrap(), first);
    }

    let other = start_job(&env, start_request(vec![sample_listing("b")], false)).await;
    assert_eq!(other.unwrap_err().code(), Code::InvalidArgument);
}

async fn reading_far_beyond_the_last_row_gives_nothing(database: Database) {
    let env = test_env_on(healthy_fakes(), database.clone(), &Tasks::new()).await;
    let request = |key: &str| pb::StartReadinessJobRequest {
        request_id: key.to_owned(),
        ..start_request(vec![sample_listing(key)], false)
    };
    let plain = start_job_in_rows(&env, &database, request("plain")).await;
    let packed = start_job(&env, request("packed")).await.unwrap();

    for job in [plain, packed] {
        wait_until_done(&env, &job).await;
        for first_row in [1 << 63, u64::MAX] {
            assert!(read_rows_from(&env, &job, first_row).await.is_empty());
        }
    }
}

async fn job_started_by_an_earlier_version_is_finished_and_readable(database: Database) {
    const JOB: &str = "insert into readiness_jobs (tenant_id, id, markets, state, open, row_count, done_count, refused_count, \
                       created_at, updated_at, exporter) values ('acme', $1, $2, 'running', $3, 2, 1, 0, $4, $4, '')";
    const ROW: &str = "insert into readiness_rows (tenant_id, job_id, row_number, listing, answer, tries) \
                       values ('acme', $1, $2, $3, $4, $5)";

    let env = test_env_on(healthy_fakes(), database.clone(), &Tasks::new()).await;
    let id = sqlx::types::Uuid::from_u128(26);
    let answer = json!({ "row": "0", "readiness": { "key": "a", "vin": VIN, "markets": [
        { "market": "KE", "outcome": "OUTCOME_PROHIBITED", "verdict": { "market": "KE", "engineVersion": "old" } },
    ] } });

    for (number, key, answer) in [(0_i64, "a", Some(Json(answer))), (1, "b", None)] {
        let tries = i32::from(answer.is_some());
        execute!(&database, |pool| sqlx::query(ROW)
            .bind(id)
            .bind(number)
            .bind(Json(json!({ "key": key, "vin": VIN })))
            .bind(&answer)
            .bind(tries)
            .execute(pool))
        .unwrap();
    }
    execute!(&database, |pool| sqlx::query(JOB)
        .bind(id)
        .bind(Json(["KE"]))
        .bind(false)
        .bind(Instant(env.clock.now()))
        .execute(pool))
    .unwrap();

    let job = format!("readinessJobs/{id}");
    assert_eq!(wait_until_done(&env, &job).await.rows_done, 2);
    let rows = read_rows(&env, &job).await;
    let old = &rows[0].readiness.as_ref().unwrap().markets[0];
    let new = &rows[1].readiness;
    assert_eq!(old.outcome(), destinations::Outcome::Prohibited);
    assert_eq!(old.verdict.as_ref().unwrap().engine_version, "old");
    assert_eq!(new.as_ref().unwrap().key, "b");
    assert!(new.as_ref().unwrap().markets[0].verdict.is_some());
}

async fn damaged_job_ends_without_blocking_other_jobs(database: Database) {
    let stopped = Tasks::new();
    stopped.stop().await;
    // This process is already stopped: it accepts jobs, but works on nothing.
    let before = test_env_on(healthy_fakes(), database.clone(), &stopped).await;
    let begin = async |key: &str| {
        let request = pb::StartReadinessJobRequest {
            request_id: key.to_owned(),
            ..start_request(vec![sample_listing(key)], false)
        };
        start_job(&before, request).await.unwrap()
    };
    let run = async |sql: &'static str| {
        execute!(&database, |pool| sqlx::query(sql).execute(pool)).unwrap();
    };

    let lost = begin("lost").await;
    run("delete from readiness_blocks").await;
    let damaged = begin("damaged").await;
    run("update readiness_blocks set listings = substr(listings, 1, 5)").await;
    let whole = begin("whole").await;
    let in_rows = start_request(vec![sample_listing("lost-rows")], false);
    let lost_rows = start_job_in_rows(&before, &database, in_rows).await;
    run("delete from readiness_rows").await;

    let after = test_env_on(healthy_fakes(), database, &Tasks::new()).await;
    assert_eq!(wait_until_done(&after, &whole).await.rows_refused, 0);
    assert_eq!(wait_until_done(&after, &damaged).await.rows_refused, 1);
    let problem = read_rows(&after, &damaged).await.remove(0).problem;
    assert_eq!(problem.unwrap().message, "a stored row is damaged");
    for lost in [lost, lost_rows] {
        let lost = wait_until_done(&after, &lost).await.operation.unwrap();
        assert_eq!(lost.state(), operation::State::Cancelled);
    }
}

async fn job_that_fails_in_each_round_lets_a_later_one_go_first(database: Database) {
    const BREAK_ROWS: &str = "alter table readiness_rows rename column listing to unreadable";
    let stopped = Tasks::new();
    stopped.stop().await;
    let before = test_env_on(healthy_fakes(), database.clone(), &stopped).await;
    let request = |key: &str| pb::StartReadinessJobRequest {
        request_id: key.to_owned(),
        ..start_request(vec![sample_listing(key)], false)
    };
    before.clock.advance(-2 * time::Duration::MINUTE);
    start_job_in_rows(&before, &database, request("failing")).await;
    before.clock.advance(time::Duration::MINUTE);
    let later = start_job(&before, request("later")).await.unwrap();
    execute!(&database, |pool| sqlx::query(BREAK_ROWS).execute(pool)).unwrap();

    let after = test_env_on(healthy_fakes(), database, &Tasks::new()).await;

    assert_eq!(wait_until_done(&after, &later).await.rows_done, 1);
}

async fn corrupted_job_row_is_marked_refused_and_the_next_row_is_still_checked(database: Database) {
    // PostgreSQL stores no invalid JSON, so there the row has another type.
    let damage = match &database {
        Database::Sqlite(_) => "update readiness_rows set listing = '{' where row_number = 0",
        Database::Postgres(_) => "update readiness_rows set listing = '[]' where row_number = 0",
    };

    let stopped = Tasks::new();
    stopped.stop().await;
    let before = test_env_on(healthy_fakes(), database.clone(), &stopped).await;
    let cars = vec![sample_listing("a"), sample_listing("b")];
    let job = start_job_in_rows(&before, &database, start_request(cars, false)).await;
    execute!(&database, |pool| sqlx::query(damage).execute(pool)).unwrap();

    let after = test_env_on(healthy_fakes(), database, &Tasks::new()).await;
    assert_eq!(wait_until_done(&after, &job).await.rows_refused, 1);
    let rows = read_rows(&after, &job).await;
    let problem = rows[0].problem.as_ref().unwrap();
    assert_eq!(problem.message, "a stored row is damaged");
    assert_eq!(rows[1].readiness.as_ref().unwrap().key, "b");
}
