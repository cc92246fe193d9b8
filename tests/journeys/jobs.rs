//! Readiness jobs give the same answers in the packed format and in the format that older versions can read.

use futures::StreamExt as _;
use serde_json::json;
use tongguan::{Installation as _, Role, Settings, dossier};
use tongguan_access::Role as Actor;
use tongguan_api::gateway::v1 as pb;
use tongguan_api::gateway::v1::export_readiness_client::ExportReadinessClient;
use tongguan_api::maintenance::v1 as maintenance;
use tongguan_api::registry::v1 as registry;
use tongguan_api::registry::v1::vehicle_registry_client::VehicleRegistryClient;
use tongguan_storage::{Database, connect, execute, on};
use tongguan_vocabulary::Ids;

use crate::test_server::TestServer;

/// A registered car with contradicting facts, unknown cars with and without a VIN, wrong facts and a wrong VIN. One car has
/// consent to read its maintenance records.
fn sample_listings(registered_vin: &str) -> Vec<pb::Listing> {
    let consent = maintenance::Consent {
        id: "consent-1".to_owned(),
        basis: maintenance::consent::Basis::Owner.into(),
        ..Default::default()
    };
    let usual = json!({
        "vehicle.fuel": "petrol", "vehicle.body": "sedan", "vehicle.first_registered": "2021-05", "vehicle.odometer_km": 61_000,
    });
    let old = json!({ "vehicle": { "fuel": "diesel", "category": "M1", "first_registered": "2009-02-03" }, "trip.arrival": "2027-03" });

    let cars = [
        (
            registered_vin,
            json!({ "vehicle.seats": 9, "vehicle.damage": [] }),
            false,
        ),
        (" lsvau2a37n2999995", usual.clone(), false),
        ("", usual.clone(), false),
        ("", old, false),
        ("", json!({ "vehicle.wheels": 4 }), false),
        ("NONSENSE", usual.clone(), false),
        ("", json!({}), false),
        (registered_vin, usual, true),
    ];

    let listing =
        |(number, (vin, facts, has_consent)): (usize, (&str, serde_json::Value, bool))| {
            pb::Listing {
                key: format!("ad-{number}"),
                vin: vin.to_owned(),
                facts: serde_json::from_value(facts).unwrap(),
                consent: has_consent.then(|| consent.clone()),
                ..Default::default()
            }
        };
    cars.into_iter().enumerate().map(listing).collect()
}

/// Starts a job and waits for its end.
async fn run_job(
    test_server: &TestServer,
    listings: &[pb::Listing],
    markets: &[&str],
) -> pb::ReadinessJob {
    let mut client = ExportReadinessClient::new(test_server.gateway.clone());
    let start = pb::StartReadinessJobRequest {
        markets: markets.iter().map(|market| (*market).to_owned()).collect(),
        listings: listings.to_vec(),
        ..Default::default()
    };
    let job = client
        .start_readiness_job(test_server.request_as(Actor::Exporter, start))
        .await
        .unwrap()
        .into_inner()
        .result;

    let mut polls = tokio::time::interval(std::time::Duration::from_millis(50));
    loop {
        polls.tick().await;
        let request = pb::GetReadinessJobRequest { job: job.clone() };
        let state = client
            .get_readiness_job(test_server.request_as(Actor::Exporter, request))
            .await
            .unwrap()
            .into_inner();
        if state.operation.as_ref().unwrap().done {
            return state;
        }
    }
}

async fn read_results(
    test_server: &TestServer,
    job: &str,
    short: bool,
    language: &str,
) -> Vec<pb::ReadinessRow> {
    let results = pb::ReadReadinessResultsRequest {
        job: job.to_owned(),
        first_row: 0,
        short,
        language: language.to_owned(),
        ..Default::default()
    };
    let mut client = ExportReadinessClient::new(test_server.gateway.clone());
    client
        .read_readiness_results(test_server.request_as(Actor::Exporter, results))
        .await
        .unwrap()
        .into_inner()
        .map(Result::unwrap)
        .collect()
        .await
}

async fn count_rows(database: &Database, sql: &'static str) -> i64 {
    let count: Result<i64, tongguan_storage::Error> =
        on!(database, |pool| tongguan_storage::sqlx::query_scalar(sql)
            .fetch_one(pool)
            .await);
    count.unwrap()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn jobs_stored_compressed_and_uncompressed_give_the_same_results() {
    let name = format!("tongguan-jobs-{}", Ids::random().next());
    let settings = Settings::in_folder(&std::env::temp_dir().join(name));
    let folder = settings.data.folder.clone();
    let gateway = settings.database(Role::Gateway);
    let test_server = Box::pin(TestServer::start(settings, &[])).await.unwrap();

    let (file, text) = dossier::samples()[0];
    let vehicle = dossier::parse(file, text).unwrap().vehicle;
    let listings = sample_listings(&vehicle.vin);
    let register = registry::RegisterVehicleRequest {
        vehicle: Some(vehicle),
        ..Default::default()
    };
    let mut client = VehicleRegistryClient::new(test_server.gateway.clone());
    client
        .register_vehicle(test_server.request_as(Actor::Exporter, register))
        .await
        .unwrap();

    const ROWS: &str = "select count(row_number) from readiness_rows";
    const FORBID: &str = "delete from record_forms";
    const ALLOW: &str = "insert into record_forms (name) values ('packed')";
    let database = connect(&gateway).await.unwrap();
    for markets in [&["KZ", "RU", "AE", "GE", "KE"][..], &[]] {
        let packed = run_job(&test_server, &listings, markets).await;
        let before = count_rows(&database, ROWS).await;
        execute!(&database, |pool| tongguan_storage::sqlx::query(FORBID)
            .execute(pool))
        .unwrap();
        let plain = run_job(&test_server, &listings, markets).await;
        execute!(&database, |pool| tongguan_storage::sqlx::query(ALLOW)
            .execute(pool))
        .unwrap();
        assert_eq!(
            count_rows(&database, ROWS).await,
            before + listings.len() as i64,
            "only the job of the older form has rows"
        );

        let counts =
            |job: &pb::ReadinessJob| (job.rows_done, job.rows_refused, job.rows_incomplete);
        assert_eq!(counts(&packed), counts(&plain));
        for (short, language) in [
            (false, ""),
            (false, "zh"),
            (true, ""),
            (true, "en"),
            (true, "ru"),
        ] {
            let packed_rows = read_results(&test_server, &packed.name, short, language).await;
            let plain_rows = read_results(&test_server, &plain.name, short, language).await;
            assert_eq!(packed_rows.len(), listings.len());
            for (mut packed_row, plain_row) in packed_rows.into_iter().zip(plain_rows) {
                // JSON rows lack the codes of violations, which older replicas could not read.
                for violation in packed_row
                    .problem
                    .iter_mut()
                    .flat_map(|problem| &mut problem.field_violations)
                {
                    assert_ne!(std::mem::take(&mut violation.reason), "");
                    violation.arguments.clear();
                }

                let context = format!(
                    "row {} for {markets:?}, short {short}, {language:?}",
                    packed_row.row
                );
                assert_eq!(
                    serde_json::to_value(packed_row).unwrap(),
                    serde_json::to_value(plain_row).unwrap(),
                    "{context}"
                );
            }
        }
    }

    test_server.stop().await;
    std::fs::remove_dir_all(folder).unwrap();
}
