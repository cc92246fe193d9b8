//! Measures the cost of issuing a certificate, relative to one signature and one durable set of rows.
//!
//! Licensed cases wait while a peer is down. When the peer answers again, the service issues all certificates. The benchmark
//! counts the CPU time of the whole process from then on: claiming and reading the cases, the last check with the peers (which
//! answer at once), deciding, signing, logging, committing. Only the ratio within one run is meaningful. SQLite is a file with
//! full sync, and the service runs with its default settings, not with the short intervals of the tests.
#![expect(
    clippy::unwrap_used,
    clippy::panic,
    reason = "a benchmark stops where something is wrong"
)]
#![expect(clippy::print_stdout, reason = "it prints its result")]

mod floor;

#[expect(dead_code, reason = "shared with the tests, which use other parts")]
#[path = "../../tests/it/filing.rs"]
mod filing;
#[expect(dead_code, reason = "shared with the tests, which use other parts")]
#[path = "../../tests/it/peers.rs"]
mod peers;
#[expect(dead_code, reason = "shared with the tests, which use other parts")]
#[path = "../../tests/it/test_env.rs"]
mod test_env;

use std::time::Duration;

use test_env::{EXPORTER, OFFICER, TestEnv, licence_request};
use tongguan_api::clearance::v1 as pb;
use tongguan_storage::{Config, Database, connect, migrate, on};
use tongguan_vocabulary::{Ids, Vin};
use tonic::Code;

/// The same allocator as in the program.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// Certificates per measurement.
const CARS: usize = 4_000;
/// Maximum number of cars in a licence batch.
const LICENCE: usize = 20;
const DECIDED: &str = "select count(case_id) from case_events where kind = 'DECIDED_READY'";
const WAITING: &str = "select count(case_id) from case_events where kind = 'POSTPONED'";
/// Reads a single row, because this statement runs often while CPU time is measured.
const LOGGED: &str = "select next from counters where name = 'log_index'";

fn vin(number: usize) -> String {
    let draft: Vin = format!("LSVWY4180KN{number:06}").parse().unwrap();
    draft.with_check_digit().into()
}

async fn open_database(folder: &std::path::Path, name: &str) -> Database {
    connect(&Config::file(&folder.join(name))).await.unwrap()
}

/// Returns the CPU time of this process so far, user and system, in hundredths of a second (proc(5), fields 14 and 15).
fn process_cpu_time() -> f64 {
    let stat = std::fs::read_to_string("/proc/self/stat").unwrap();
    let fields = stat.rsplit_once(')').unwrap().1.split_ascii_whitespace();
    fields
        .skip(11)
        .take(2)
        .map(|ticks| ticks.parse::<f64>().unwrap())
        .sum()
}

/// Returns the CPU time of `run`, in microseconds per certificate.
async fn cpu_micros_per_certificate(run: impl Future<Output = ()>) -> f64 {
    let before = process_cpu_time();
    run.await;
    (process_cpu_time() - before) * 10_000.0 / CARS as f64
}

/// Waits until the result of `count` reaches the number of cars.
async fn wait_for_count(db: &Database, count: &'static str) {
    let mut looks = tokio::time::interval(Duration::from_millis(50));
    loop {
        looks.tick().await;
        let done: Option<i64> = on!(db, |pool| sqlx::query_scalar(count)
            .fetch_optional(pool)
            .await)
        .unwrap();
        if done >= Some(CARS as i64) {
            return;
        }
    }
}

/// Files the cases, waits for their decisions and submits their licence batches; returns the batches' ids.
async fn submit_cases(env: &TestEnv, db: &Database) -> Vec<String> {
    let mut client = env.client.clone();
    let mut cases = Vec::with_capacity(CARS);
    for vin in (0..CARS).map(vin) {
        cases.push(env.file_case(&vin, filing::documents_of(&vin)).await);
    }
    wait_for_count(db, DECIDED).await;
    let mut batches = Vec::with_capacity(CARS / LICENCE);
    for cases in cases.chunks(LICENCE) {
        let batch = env.create_batch(cases.to_vec()).await;
        let submit = pb::SubmitLicenceBatchRequest {
            batch_id: batch.clone(),
            ..Default::default()
        };
        client
            .submit_licence_batch(env.request_as(EXPORTER, submit))
            .await
            .unwrap();
        batches.push(batch);
    }
    batches
}

#[tokio::main(worker_threads = 2)]
async fn main() {
    let folder = std::env::temp_dir().join(format!("clearance-issue-{}", Ids::random().next()));
    std::fs::create_dir_all(&folder).unwrap();
    let db = open_database(&folder, "clearance.db").await;
    migrate(&db, &tongguan_clearance::migrations())
        .await
        .unwrap();
    let config = tongguan_clearance::Config {
        keys: String::new(),
        // The service learns the current rules before the measurement, because new rules trigger a check of every case.
        pack_interval_ms: 1_000,
        ..tongguan_clearance::Config::default()
    };
    let env = TestEnv::try_with_config(db.clone(), config).await.unwrap();
    let batches = submit_cases(&env, &db).await;
    env.mock_peers.registry.fail_next(CARS, Code::Unavailable);
    let mut client = env.client.clone();
    for (number, batch) in batches.iter().enumerate() {
        let record = pb::RecordLicenceRequest {
            licence_number: format!("26-AB-{number:06}"),
            quantity: LICENCE as u32,
            ..licence_request(batch)
        };
        client
            .record_licence(env.request_as(OFFICER, record))
            .await
            .unwrap();
    }
    wait_for_count(&db, WAITING).await;
    env.mock_peers.registry.clear();
    let ours = cpu_micros_per_certificate(async {
        env.clock.advance(time::Duration::HOUR);
        wait_for_count(&db, LOGGED).await;
    })
    .await;

    tokio::time::timeout(Duration::from_secs(5), env.stop())
        .await
        .unwrap();
    let rows = floor::take_written_rows(&db).await;
    let floor =
        cpu_micros_per_certificate(Box::pin(floor::measure_baseline(&db, CARS, &rows))).await;
    println!("issue {CARS} certificates            {ours:6.0} µs CPU each");
    println!(
        "sign, and write the same rows plainly {floor:6.0} µs CPU each; ours is {:.1} times that (ask: at most 2)",
        ours / floor
    );
    std::fs::remove_dir_all(&folder).unwrap();
}
