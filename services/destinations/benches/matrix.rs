//! Measures `EvaluateMatrix` with 100,000 vehicles and all markets: pairs per second and CPU per pair, by socket and in process.
//!
//! Run with `cargo bench -p tongguan-destinations --bench matrix`. The evaluator alone is measured in the same run with the same
//! vehicles, so that its share of the CPU is a reliable ratio.
#![expect(
    clippy::print_stdout,
    clippy::expect_used,
    reason = "a benchmark prints, and stops where it cannot go on"
)]

use std::hint::black_box;
use std::time::{Duration, Instant};

use pbjson_types::Struct;
use tongguan_access::{Access, Grant, Role, generate_key};
use tongguan_api::destinations::v1 as pb;
use tongguan_api::destinations::v1::destination_rules_client::DestinationRulesClient;
use tongguan_destinations::{Config, embedded_catalogue, serve};
use tongguan_rpc::{Channel, Routes, Tasks, remote};
use tongguan_rules::{Facts, decide};
use tongguan_runtime::{Server, ServerConfig, Shutdown};
use tongguan_vocabulary::ClockAndIds;
use tonic::Request;

#[path = "matrix/cars.rs"]
mod cars;
#[path = "matrix/threads.rs"]
mod threads;

/// The same allocator as in the program.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

const VEHICLES: usize = 100_000;
/// Vehicles per message.
const BATCH: usize = 250;
const SERVICE: &str = "tongguan.destinations.v1.DestinationRules";

fn main() {
    let vehicles = std::env::args()
        .find_map(|word| word.parse().ok())
        .unwrap_or(VEHICLES);
    let cars: Vec<serde_json::Value> = cars::generate_cars(vehicles);

    let evaluator_ns = measure_evaluator(&cars);
    println!(
        "evaluator alone, one core: {:.0} ns a pair, {:.2} million pairs a second",
        evaluator_ns,
        1_000.0 / evaluator_ns
    );

    let batches = build_batches(&cars);
    drop(cars);
    measure_over_socket(batches.clone(), evaluator_ns);
    measure_in_process(batches, evaluator_ns);
}

/// Returns the nanoseconds of CPU per pair for the evaluation alone, without reading the facts.
fn measure_evaluator(cars: &[serde_json::Value]) -> f64 {
    let catalogue = embedded_catalogue().as_ref().expect("the packs load");
    let packs: Vec<_> = catalogue.iter().filter(|pack| pack.is_country()).collect();
    let facts: Vec<Facts> = cars
        .iter()
        .take(10_000)
        .map(|car| Facts::from_json(car).expect("facts"))
        .collect();

    let mut counts = [0_usize; 4];
    let mut fastest_ns = f64::MAX;
    for _ in 0..3 {
        counts = [0; 4];
        let before = threads::cpu_time("");
        for block in facts.chunks(16) {
            for pack in &packs {
                for facts in block {
                    let decision = decide(pack.program(), black_box(facts));
                    counts[decision.outcome as usize] += 1;
                }
            }
        }
        let pairs = (facts.len() * packs.len()) as f64;
        fastest_ns =
            fastest_ns.min(threads::cpu_time("").saturating_sub(before).as_nanos() as f64 / pairs);
    }

    println!(
        "{} vehicles × {} markets; of the first {}: {:.0} % permitted, {:.0} % conditional, {:.0} % undetermined, {:.0} % prohibited",
        cars.len(),
        packs.len(),
        facts.len(),
        percent_of_outcome(counts, 0),
        percent_of_outcome(counts, 1),
        percent_of_outcome(counts, 2),
        percent_of_outcome(counts, 3),
    );
    fastest_ns
}

fn percent_of_outcome(counts: [usize; 4], outcome: usize) -> f64 {
    100.0 * counts[outcome] as f64 / counts.iter().sum::<usize>() as f64
}

fn build_batches(cars: &[serde_json::Value]) -> Vec<pb::EvaluateMatrixRequest> {
    let item = |car: &serde_json::Value| pb::MatrixItem {
        key: String::new(),
        facts: Some(serde_json::from_value::<Struct>(car.clone()).expect("an object")),
        ..pb::MatrixItem::default()
    };
    let mut batches: Vec<pb::EvaluateMatrixRequest> = cars
        .chunks(BATCH)
        .zip(0..)
        .map(|(cars, batch)| pb::EvaluateMatrixRequest {
            batch,
            items: cars.iter().map(item).collect(),
            brief: true,
            ..pb::EvaluateMatrixRequest::default()
        })
        .collect();
    batches[0].markets.push("*".to_owned());
    batches
}

/// Starts the service on a new database.
async fn start_service() -> (Access, Channel) {
    let database = tongguan_testkit::databases::sqlite(&tongguan_destinations::migrations()).await;
    let world = ClockAndIds::fixed(tongguan_testkit::noon());
    let key = generate_key().expect("a key");
    let access = Access::embedded(&key, world.clock.clone()).expect("an issuer");
    let tasks = Tasks::new();
    let served = serve(Config::default(), database, &access, world, &tasks);
    let channel = served.await.expect("the service starts");
    (access, channel)
}

fn build_runtime(name: &str, workers: usize) -> tokio::runtime::Runtime {
    tokio::runtime::Builder::new_multi_thread()
        .worker_threads(workers)
        .thread_name(name)
        .enable_all()
        .build()
        .expect("a runtime")
}

/// Runs server and client on separate threads, to measure the CPU time of each.
fn measure_over_socket(batches: Vec<pb::EvaluateMatrixRequest>, evaluator_ns: f64) {
    let server = build_runtime("server", 2);
    let stop = Shutdown::new();
    let (access, address) = server.block_on(async {
        let (access, channel) = start_service().await;
        let config = ServerConfig {
            listen: "127.0.0.1:0".to_owned(),
            ..ServerConfig::default()
        };
        let bound = Server::bind(&config).await.expect("a port");
        let address = bound.address();
        let routes = Routes::new([(SERVICE.to_owned(), channel)]);
        server.spawn(bound.serve(routes, stop.clone()));
        (access, address)
    });

    let client = build_runtime("client", 1);
    let channel = {
        let _inside = client.enter();
        remote(&format!("http://{address}")).expect("an address")
    };

    measure_and_print(
        "loopback socket",
        &client,
        &access,
        channel,
        batches,
        evaluator_ns,
        "server",
    );
    stop.abandon();
}

/// Runs both on the same two threads, without HTTP/2.
fn measure_in_process(batches: Vec<pb::EvaluateMatrixRequest>, evaluator_ns: f64) {
    let both = build_runtime("both", 2);
    let (access, channel) = both.block_on(start_service());
    measure_and_print(
        "in process",
        &both,
        &access,
        channel,
        batches,
        evaluator_ns,
        "both",
    );
}

fn measure_and_print(
    name: &str,
    client: &tokio::runtime::Runtime,
    access: &Access,
    channel: Channel,
    batches: Vec<pb::EvaluateMatrixRequest>,
    evaluator_ns: f64,
    served_by: &str,
) {
    let token = access.mint_token(
        &Grant::new("acme".parse().expect("a tenant"), "lin")
            .role(Role::Exporter)
            .person(),
    );

    let total_cpu_before = threads::cpu_time("");
    let server_cpu_before = threads::cpu_time(served_by);
    let start = Instant::now();
    let work = client.spawn(send_batches(channel, token, batches));
    let pairs = client.block_on(work).expect("the client ends") as f64;
    let wall = start.elapsed().as_secs_f64();

    let ns_per_pair =
        |before: Duration, now: Duration| now.saturating_sub(before).as_nanos() as f64 / pairs;
    let all = ns_per_pair(total_cpu_before, threads::cpu_time(""));
    let server = ns_per_pair(server_cpu_before, threads::cpu_time(served_by));
    println!(
        "{name}: {:.2} million pairs a second ({pairs:.0} pairs in {wall:.1} s); CPU a pair {all:.0} ns, of it {served_by} {server:.0} ns; evaluator / {served_by} {:.2}, evaluator / all {:.2}",
        pairs / wall / 1e6,
        evaluator_ns / server,
        evaluator_ns / all,
    );
}

/// Sends every batch and reads every answer; returns the number of answered pairs.
async fn send_batches(
    channel: Channel,
    token: String,
    batches: Vec<pb::EvaluateMatrixRequest>,
) -> usize {
    let mut request = Request::new(tokio_stream::iter(batches));
    let bearer = format!("Bearer {token}").parse().expect("a header");
    request.metadata_mut().insert("authorization", bearer);
    let mut client = DestinationRulesClient::new(channel).max_decoding_message_size(16 << 20);
    let mut answers = client
        .evaluate_matrix(request)
        .await
        .expect("a stream")
        .into_inner();

    let mut pairs = 0;
    let mut next = 0;
    while let Some(answer) = answers.message().await.expect("an answer") {
        assert_eq!(answer.batch, next, "in order");
        next += 1;
        for row in &answer.rows {
            assert!(row.problem.is_none(), "{:?}", row.problem);
            pairs += row.outcomes.len();
        }
    }
    pairs
}
