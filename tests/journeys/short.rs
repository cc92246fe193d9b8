//! Short answers with words are whole on every path, and the rows of a job without words keep their size.

use futures::StreamExt as _;
use pbjson_types::Struct;
use serde_json::{Value, json};
use tongguan::Settings;
use tongguan_access::Role as Actor;
use tongguan_api::destinations::v1::ListMarketsRequest;
use tongguan_api::destinations::v1::destination_rules_client::DestinationRulesClient;
use tongguan_api::gateway::v1 as pb;
use tongguan_api::gateway::v1::export_readiness_client::ExportReadinessClient;
use tongguan_vocabulary::Ids;

use crate::dossiers::TempFolder;
use crate::test_server::{TestServer, tongguan_command};

/// Cars of several ages, fuels and bodies, as a site lists them.
fn sample_listings() -> Vec<pb::Listing> {
    let cars = [
        ("大众", "petrol", "sedan"),
        ("比亚迪", "electric", "suv"),
        ("丰田", "petrol", "mpv"),
        ("福特", "diesel", "pickup"),
    ];

    (2016..=2026).flat_map(|year| cars.map(|car| (year, car))).enumerate()
        .map(|(number, (year, (make, fuel, body)))| {
            let facts = json!({
                "vehicle.make": make, "vehicle.fuel": fuel, "vehicle.body": body,
                "vehicle.first_registered": format!("{year}-03"), "vehicle.odometer_km": 12_000 * (2027 - year),
            });
            let facts: Struct = serde_json::from_value(facts).unwrap();
            pb::Listing {
                key: format!("ad-{number:08}"),
                facts: Some(facts),
                ..Default::default()
            }
        })
        .collect()
}

/// Starts a job, waits for its end and returns its name.
async fn run_job(test_server: &TestServer, job: pb::StartReadinessJobRequest) -> String {
    let mut client = ExportReadinessClient::new(test_server.gateway.clone());
    let started = client.start_readiness_job(test_server.request_as(Actor::Exporter, job));
    let job = started.await.unwrap().into_inner().result;

    let get = || pb::GetReadinessJobRequest { job: job.clone() };
    let done = |job: &pb::ReadinessJob| {
        job.operation
            .as_ref()
            .is_some_and(|operation| operation.done)
    };
    let mut polls = tokio::time::interval(std::time::Duration::from_millis(50));
    while !done(
        client
            .get_readiness_job(test_server.request_as(Actor::Exporter, get()))
            .await
            .unwrap()
            .get_ref(),
    ) {
        polls.tick().await;
    }

    job
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn wordless_job_row_fits_600_bytes_excluding_charges() {
    let name = format!("tongguan-short-{}", Ids::random().next());
    let settings = Settings::in_folder(&std::env::temp_dir().join(name));
    let folder = settings.data.folder.clone();
    let test_server = Box::pin(TestServer::start(settings, &[])).await.unwrap();
    let mut client = ExportReadinessClient::new(test_server.gateway.clone());
    let codes = |markets: &[&str]| -> Vec<String> {
        markets.iter().map(|market| (*market).to_owned()).collect()
    };

    let job = pb::StartReadinessJobRequest {
        markets: codes(&["KZ", "RU", "AE", "GE", "KE"]),
        listings: sample_listings(),
        ..Default::default()
    };
    let job = run_job(&test_server, job).await;

    let results = pb::ReadReadinessResultsRequest {
        job: job.clone(),
        short: true,
        ..Default::default()
    };
    let rows = client.read_readiness_results(test_server.request_as(Actor::Exporter, results));
    let rows: Vec<_> = rows.await.unwrap().into_inner().collect().await;

    assert_eq!(rows.len(), sample_listings().len());
    for row in rows {
        let mut row = row.unwrap();
        let answer = row.readiness.as_mut().unwrap().answer.as_mut().unwrap();
        for market in &mut answer.markets {
            let charges = serde_json::to_string(&market.charges.take()).unwrap();
            assert!(r#","charges":"#.len() + charges.len() <= 300, "{charges}");
        }

        let json = serde_json::to_string(&row).unwrap();
        assert!(json.len() <= 600, "{} bytes: {json}", json.len());
    }
    test_server.stop().await;
    std::fs::remove_dir_all(folder).unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn job_results_for_the_maximum_number_of_markets_fit_the_default_grpc_message_limit() {
    let folder = TempFolder::fresh();
    let server = Box::pin(TestServer::start(Settings::in_folder(&folder.0), &[]))
        .await
        .unwrap();
    let request = server.request_as(Actor::Exporter, ListMarketsRequest::default());
    let page = DestinationRulesClient::new(server.gateway.clone())
        .list_markets(request)
        .await;
    let codes = page
        .unwrap()
        .into_inner()
        .markets
        .into_iter()
        .map(|market| market.market);
    let job = pb::StartReadinessJobRequest {
        markets: codes.filter(|code| code.len() == 2).take(64).collect(),
        listings: sample_listings(),
        ..Default::default()
    };
    let request = pb::ReadReadinessResultsRequest {
        job: run_job(&server, job).await,
        language: "ru".to_owned(),
        short: true,
        ..Default::default()
    };

    let mut client = ExportReadinessClient::new(server.gateway.clone());
    let rows = client.read_readiness_results(server.request_as(Actor::Exporter, request));
    let rows: Vec<_> = rows.await.unwrap().into_inner().collect().await;

    assert_eq!(rows.len(), sample_listings().len());
    for (number, row) in (0..).zip(rows) {
        let row = row.unwrap();
        let markets = row.readiness.unwrap().answer.unwrap().markets;
        assert_eq!((row.row, markets.len()), (number, 64));
    }
    server.stop().await;
    folder.remove();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn call_stream_job_and_command_give_the_same_whole_answer_for_one_market() {
    let folder = TempFolder::fresh();
    let server = Box::pin(TestServer::start(Settings::in_folder(&folder.0), &[]))
        .await
        .unwrap();
    let mut client = ExportReadinessClient::new(server.gateway.clone());
    let facts = json!({
        "vehicle.fuel": "petrol", "vehicle.body": "sedan", "vehicle.first_registered": "2018-01", "vehicle.engine_cc": 1798,
        "vehicle.power_kw": 103, "trip.price": 70_000, "trip.currency": "CNY", "trip.arrival": "2026-10-15",
    });
    let listing: pb::Listing = serde_json::from_value(json!({ "facts": facts })).unwrap();
    let markets = vec!["KZ".to_owned()];

    let call = pb::CheckReadinessRequest {
        listing: Some(listing.clone()),
        markets: markets.clone(),
        wait: Some(std::time::Duration::from_secs(30).into()),
        short: true,
        ..Default::default()
    };
    let stream = pb::StreamReadinessRequest {
        listings: vec![listing.clone()],
        markets: markets.clone(),
        wait: call.wait,
        short: true,
        ..Default::default()
    };
    let job = pb::StartReadinessJobRequest {
        listings: vec![listing],
        markets,
        ..Default::default()
    };
    let results = pb::ReadReadinessResultsRequest {
        job: run_job(&server, job).await,
        language: "en".to_owned(),
        short: true,
        ..Default::default()
    };
    let called = client
        .check_readiness(server.request_as(Actor::Exporter, call))
        .await
        .unwrap();
    let streamed = client
        .stream_readiness(server.request_as(Actor::Exporter, stream))
        .await
        .unwrap();
    let stored = client
        .read_readiness_results(server.request_as(Actor::Exporter, results))
        .await
        .unwrap();
    std::fs::write(folder.0.join("car.json"), facts.to_string()).unwrap();
    let printed = tongguan_command(&folder.0)
        .args("check car.json --to KZ --json --lang en --on 2026-03-02".split(' '))
        .output()
        .unwrap();

    let answer = called.into_inner().answer.unwrap();
    let market = &answer.markets[0];
    assert!(
        market.line.contains("for a private buyer, may not go"),
        "{}",
        market.line
    );
    assert!(market.charges.as_ref().unwrap().likely.is_some());
    for rows in [streamed, stored] {
        let row = rows.into_inner().message().await.unwrap().unwrap();
        assert_eq!(row.readiness.unwrap().answer.unwrap(), answer);
    }
    let printed: Vec<Value> = serde_json::from_slice(&printed.stdout).unwrap();
    let printed = printed
        .iter()
        .find(|object| object["answer"]["market"] == "KZ")
        .unwrap();
    assert_eq!(printed["answer"], json!(market));
    assert_eq!(printed["private_buyer"], json!(answer.private_buyer[0]));
    server.stop().await;
    folder.remove();
}
