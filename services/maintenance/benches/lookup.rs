//! Measures cached lookups relative to a bare tonic echo of the same message, and a healthy province while another one hangs.
#![expect(
    clippy::print_stdout,
    clippy::unwrap_used,
    reason = "a benchmark prints its figures and stops where something is wrong"
)]

use std::convert::Infallible;
use std::time::{Duration, Instant};

use futures::future::join_all;
use hyper_util::rt::{TokioExecutor, TokioIo};
use hyper_util::service::TowerToHyperService;
use tokio::net::TcpListener;
use tokio::task::JoinSet;
use tongguan_access::{Access, Grant, generate_key};
use tongguan_api::common::v1::Operation;
use tongguan_api::google::r#type::Date;
use tongguan_api::maintenance::v1 as pb;
use tongguan_api::maintenance::v1::maintenance_lookup_client::MaintenanceLookupClient;
use tongguan_api::maintenance::v1::maintenance_lookup_server::{
    MaintenanceLookup, MaintenanceLookupServer,
};
use tongguan_maintenance::simulator::{Config as Simulated, FaultMode};
use tongguan_maintenance::{Config, migrations, serve, simulate};
use tongguan_rpc::{Channel, Tasks, remote};
use tongguan_vocabulary::ClockAndIds;
use tonic::{Request, Response, Status};
use tower::ServiceExt;

const VIN: &str = "LSVWY4180KN246094";
/// Time slices per side, in alternating turns, so that other load on the machine affects both sides alike.
const SLICES: usize = 8;
const SLICE: Duration = Duration::from_millis(700);

/// A server that always returns the same history, to measure the cost of tonic and prost alone.
#[derive(Clone)]
struct EchoServer(pb::History);

macro_rules! bare {
    ($($name:ident($request:ty) -> $answer:ty;)*) => {
        #[tonic::async_trait]
        impl MaintenanceLookup for EchoServer {
            type WatchAnswersStream = futures::stream::Empty<Result<pb::AnswerEvent, Status>>;

            async fn lookup_history(
                &self,
                _: Request<pb::LookupHistoryRequest>,
            ) -> Result<Response<pb::History>, Status> {
                Ok(Response::new(self.0.clone()))
            }

            $(async fn $name(&self, _: Request<$request>) -> Result<Response<$answer>, Status> {
                Err(Status::unimplemented("a bare echo"))
            })*
        }
    };
}

bare! {
    start_lookup(pb::StartLookupRequest) -> Operation;
    get_lookup(pb::GetLookupRequest) -> pb::Lookup;
    cancel_lookup(pb::CancelLookupRequest) -> Operation;
    list_sources(pb::ListSourcesRequest) -> pb::ListSourcesResponse;
    get_source_health(pb::GetSourceHealthRequest) -> pb::SourceHealth;
    analyse_odometer(pb::AnalyseOdometerRequest) -> pb::OdometerAnalysis;
    purge_history(pb::PurgeHistoryRequest) -> pb::PurgeHistoryResponse;
    batch_find_answers(pb::BatchFindAnswersRequest) -> pb::BatchFindAnswersResponse;
    read_stored_histories(pb::ReadStoredHistoriesRequest) -> pb::ReadStoredHistoriesResponse;
    watch_answers(pb::WatchAnswersRequest) -> Self::WatchAnswersStream;
}

fn lookup_request(vin: &str, source: &str) -> pb::LookupHistoryRequest {
    pb::LookupHistoryRequest {
        vin: vin.to_owned(),
        plate: "浙A12345".to_owned(),
        consent: Some(pb::Consent {
            id: "consent-1".to_owned(),
            basis: pb::consent::Basis::Owner.into(),
            given: Some(Date {
                year: 2026,
                month: 2,
                day: 20,
            }),
            ..pb::Consent::default()
        }),
        purpose: pb::Purpose::ExportClearance.into(),
        sources: vec![source.to_owned()],
        ..pb::LookupHistoryRequest::default()
    }
}

struct BenchClient {
    client: MaintenanceLookupClient<Channel>,
    bearer: tonic::metadata::MetadataValue<tonic::metadata::Ascii>,
}

impl BenchClient {
    async fn look_up(&self, message: pb::LookupHistoryRequest) -> pb::History {
        let mut request = Request::new(message);
        request
            .metadata_mut()
            .insert("authorization", self.bearer.clone());
        request.set_timeout(Duration::from_mins(1));
        let mut client = self.client.clone();
        client.lookup_history(request).await.unwrap().into_inner()
    }

    /// Returns the calls per second, with `in_flight` concurrent calls.
    async fn calls_per_second(&self, in_flight: usize) -> f64 {
        let started = Instant::now();
        let worker = || async {
            let mut calls = 0_u32;
            while started.elapsed() < SLICE {
                self.look_up(lookup_request(VIN, "zhejiang")).await;
                calls += 1;
            }
            calls
        };
        let calls: u32 = join_all((0..in_flight).map(|_| worker()))
            .await
            .iter()
            .sum();
        f64::from(calls) / started.elapsed().as_secs_f64()
    }
}

/// Serves a gRPC service on loopback, in the same way for both sides, until the returned `JoinSet` is dropped.
async fn serve_on_loopback<S>(service: S) -> (Channel, JoinSet<()>)
where
    S: tower::Service<
            http::Request<tonic::body::Body>,
            Response = http::Response<tonic::body::Body>,
        > + Clone
        + Send
        + 'static,
    S::Future: Send,
    S::Error: Into<Box<dyn std::error::Error + Send + Sync>> + Send,
{
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();

    let mut server = JoinSet::new();
    server.spawn(async move {
        let mut connections = JoinSet::new();
        while let Ok((stream, _)) = listener.accept().await {
            stream.set_nodelay(true).unwrap();
            let service =
                service
                    .clone()
                    .map_request(|request: http::Request<hyper::body::Incoming>| {
                        request.map(tonic::body::Body::new)
                    });
            connections.spawn(async move {
                let builder = hyper_util::server::conn::auto::Builder::new(TokioExecutor::new());
                let service = TowerToHyperService::new(service);
                let _ended = builder
                    .serve_connection(TokioIo::new(stream), service)
                    .await;
            });
        }
    });
    (remote(&format!("http://{address}")).unwrap(), server)
}

async fn compare_with_echo(name: &str, ours: &BenchClient, bare: &BenchClient, in_flight: usize) {
    let mut pairs = Vec::new();
    for _ in 0..SLICES {
        let own = ours.calls_per_second(in_flight).await;
        pairs.push((own, bare.calls_per_second(in_flight).await));
    }

    pairs.sort_by(|a, b| (a.0 / a.1).total_cmp(&(b.0 / b.1)));
    let (own, echo) = pairs[SLICES / 2];
    println!(
        "{name:<28} {own:>9.0}/s, bare echo {echo:>9.0}/s: {:>5.1} % (least {:.1}, most {:.1})",
        own / echo * 100.0,
        pairs[0].0 / pairs[0].1 * 100.0,
        pairs[SLICES - 1].0 / pairs[SLICES - 1].1 * 100.0,
    );
}

/// Returns the times of uncached lookups at a healthy province, eight at once.
async fn time_healthy_lookups(client: &BenchClient, round: usize) -> Vec<Duration> {
    let time_caller = |caller: usize| async move {
        let mut times = Vec::new();
        for number in 0..60 {
            let vin = format!("LSVWY4180KN{:06}", round * 1_000 + caller * 100 + number);
            let started = Instant::now();
            let history = client.look_up(lookup_request(&vin, "hunan")).await;
            assert_eq!(history.outcome(), pb::Outcome::Found);
            times.push(started.elapsed());
        }
        times
    };
    join_all((0..8).map(time_caller)).await.concat()
}

fn p99(mut times: Vec<Duration>) -> Duration {
    times.sort_unstable();
    times[times.len() * 99 / 100]
}

async fn measure_beside_an_outage(client: &BenchClient) {
    let mut alone = Vec::new();
    let mut beside = Vec::new();

    for round in 0..6 {
        alone.extend(time_healthy_lookups(client, round * 2).await);

        let mut pace = tokio::time::interval(Duration::from_millis(2));
        let down = async {
            for number in 0..u32::MAX {
                let vin = format!("LSVWY4180KP{:06}", number % 1_000_000);
                let mut request = lookup_request(&vin, "sichuan");
                request.wait = Some(pbjson_types::Duration {
                    seconds: 0,
                    nanos: 50_000_000,
                });
                let history = client.look_up(request).await;
                assert_ne!(history.outcome(), pb::Outcome::NoRecord);
                pace.tick().await;
            }
        };
        tokio::select! {
            times = time_healthy_lookups(client, round * 2 + 1) => beside.extend(times),
            () = down => {}
        }
    }

    let alone = p99(alone);
    let beside = p99(beside);
    println!(
        "a healthy province, p99      {alone:.2?} alone, {beside:.2?} beside one that hangs: {:>5.1} %",
        beside.as_secs_f64() / alone.as_secs_f64() * 100.0
    );
}

/// Ten thousand concurrent lookups of a hundred vehicles that are not cached.
async fn measure_concurrent_lookups(client: &BenchClient, simulator: std::net::SocketAddr) {
    let calls = async || -> u64 {
        let url = format!("http://{simulator}/_simulator/calls");
        let text = reqwest::get(url).await.unwrap().text().await.unwrap();
        let calls: serde_json::Value = serde_json::from_str(&text).unwrap();
        calls["hubei"].as_u64().unwrap_or(0)
    };

    let before = calls().await;
    let started = Instant::now();
    let lookups = (0..10_000).map(|number| {
        let mut message = lookup_request(&format!("LSVWY4180KR{:06}", number % 100), "hubei");
        message.wait = Some(pbjson_types::Duration {
            seconds: 30,
            nanos: 0,
        });
        client.look_up(message)
    });
    let histories = join_all(lookups).await;

    assert!(
        histories
            .iter()
            .all(|history| history.outcome() == pb::Outcome::Found)
    );
    println!(
        "10,000 callers at once of 100 vehicles: {} questions upstream, all answered in {:.2?}",
        calls().await - before,
        started.elapsed()
    );
}

#[tokio::main]
async fn main() {
    let tasks = Tasks::new();
    let simulated = Simulated {
        invent: true,
        moods: [
            ("hunan".to_owned(), FaultMode::Slow(20)),
            ("hubei".to_owned(), FaultMode::Slow(50)),
            ("sichuan".to_owned(), FaultMode::Hang),
        ]
        .into(),
        ..Simulated::default()
    };
    let simulator = simulate(simulated, &tasks).await.unwrap();

    let config = Config {
        raw_key: "5a".repeat(32),
        ..Config::simulated(simulator)
    };
    let world = ClockAndIds::fixed(tongguan_testkit::noon());
    let access = Access::embedded(&generate_key().unwrap(), world.clock.clone()).unwrap();
    let database = tongguan_testkit::databases::sqlite(&migrations()).await;
    let channel = serve(config, database, &access, world, &tasks)
        .await
        .unwrap();

    let grant = Grant::new("acme".parse().unwrap(), "bench").scope("maintenance.read");
    let bearer: tonic::metadata::MetadataValue<_> = format!("Bearer {}", access.mint_token(&grant))
        .parse()
        .unwrap();
    let client = |channel: Channel| BenchClient {
        client: MaintenanceLookupClient::new(channel),
        bearer: bearer.clone(),
    };

    let ours = client(channel.clone());
    let history = ours.look_up(lookup_request(VIN, "zhejiang")).await;
    assert!(ours.look_up(lookup_request(VIN, "zhejiang")).await.cached);
    println!(
        "a history of {} records, {} bytes",
        history.records.len(),
        prost::Message::encoded_len(&history)
    );

    let echo = MaintenanceLookupServer::new(EchoServer(history));
    let never = |never: Infallible| -> Status { match never {} };
    let near = ServiceExt::<http::Request<tonic::body::Body>>::map_err(echo.clone(), never);
    let bare = client(Channel::from_service(near));
    compare_with_echo("in process, one at a time", &ours, &bare, 1).await;
    compare_with_echo("in process, 64 in flight", &ours, &bare, 64).await;

    let (channel, _ours) = serve_on_loopback(channel).await;
    let (echo, _bare) = serve_on_loopback(echo).await;
    let ours_far = client(channel);
    let bare_far = client(echo);
    compare_with_echo("loopback, one at a time", &ours_far, &bare_far, 1).await;
    compare_with_echo("loopback, 64 in flight", &ours_far, &bare_far, 64).await;

    measure_concurrent_lookups(&ours, simulator).await;
    measure_beside_an_outage(&ours).await;
    tasks.stop().await;
}
