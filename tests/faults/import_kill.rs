//! Kill -9 during an import: no acknowledged row is lost, the import can be resumed, and no vehicle is stored twice.

use std::collections::BTreeSet;

use futures::{StreamExt, stream};
use tongguan_api::registry::v1 as pb;

use crate::process::fresh_folder;
use crate::registry::{Exporter, RegistryProcess, sample_car, vin};

const ROWS: u32 = 6_000;
const ROWS_PER_MESSAGE: u32 = 100;

fn import_messages(from: u32) -> impl Iterator<Item = pb::ImportVehiclesRequest> {
    (from..ROWS)
        .step_by(ROWS_PER_MESSAGE as usize)
        .map(|first| {
            let last = (first + ROWS_PER_MESSAGE).min(ROWS);
            pb::ImportVehiclesRequest {
                import_id: "year".into(),
                first_row: u64::from(first),
                vehicles: (first..last).map(sample_car).collect(),
                known: Vec::new(),
            }
        })
}

/// Returns the VINs of all vehicles, read page by page.
async fn list_vins(suite: &RegistryProcess, exporter: &Exporter) -> Vec<String> {
    let mut listed_vins = Vec::new();
    let mut page_token = String::new();

    loop {
        let request = pb::ListVehiclesRequest {
            page_size: 500,
            page_token,
            ..Default::default()
        };
        let mut request = exporter.request(request);
        request.set_timeout(std::time::Duration::from_mins(1));
        let page = suite.client.clone().list_vehicles(request).await.unwrap();
        let page = page.into_inner();
        let details = page
            .vehicles
            .into_iter()
            .filter_map(|vehicle| vehicle.details);
        listed_vins.extend(details.map(|details| details.vin));
        page_token = page.next_page_token;
        if page_token.is_empty() {
            return listed_vins;
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn import_resumes_after_a_server_kill_without_losing_acknowledged_rows() {
    let folder = fresh_folder();
    let suite = RegistryProcess::start(&folder);
    let exporter = Exporter::for_installation(&folder);
    let mut client = suite.client.clone();

    // Send half of the import and keep the stream open, so that the kill always comes in the middle.
    let half = stream::iter(import_messages(0).take(30)).chain(stream::pending());
    let responses = client.import_vehicles(exporter.request(half)).await;
    let mut responses = responses.unwrap().into_inner();
    let mut acknowledged = 0;
    for _ in 0..5 {
        acknowledged = responses.next().await.unwrap().unwrap().next_row;
    }

    suite.kill();
    // Acknowledgements from before the kill may still arrive after it.
    while let Some(Ok(response)) = responses.next().await {
        acknowledged = response.next_row;
    }
    assert!((500..=3_000).contains(&acknowledged), "{acknowledged}");

    let suite = RegistryProcess::start(&folder);
    let stored: BTreeSet<String> = list_vins(&suite, &exporter).await.into_iter().collect();
    for number in 0..acknowledged as u32 {
        assert!(
            stored.contains(&vin(number)),
            "row {number} was acknowledged"
        );
    }

    let mut client = suite.client.clone();
    let position_query = pb::ImportVehiclesRequest {
        import_id: "year".into(),
        ..Default::default()
    };
    let response = client
        .import_vehicles(exporter.request(stream::iter([position_query])))
        .await;
    let position = response
        .unwrap()
        .into_inner()
        .next()
        .await
        .unwrap()
        .unwrap();
    assert_eq!(
        position.next_row as usize,
        stored.len(),
        "complete messages only, and the position says how many"
    );

    // The client resumes after the last acknowledgement it received; the registry may already hold more rows.
    let request = exporter.request(stream::iter(import_messages(acknowledged as u32)));
    let mut responses = client.import_vehicles(request).await.unwrap().into_inner();
    let mut already_stored = 0;
    let mut newly_stored = 0;
    while let Some(response) = responses.next().await {
        let response = response.unwrap();
        assert!(response.results.iter().all(|row| row.already_stored));
        already_stored += response.results.len();
        newly_stored += response.stored as usize;
    }
    assert_eq!(already_stored, stored.len() - acknowledged as usize);
    assert_eq!(newly_stored, ROWS as usize - stored.len());

    let listed_vins = list_vins(&suite, &exporter).await;
    assert_eq!(listed_vins.len(), ROWS as usize);
    assert!(
        listed_vins.windows(2).all(|pair| pair[0] < pair[1]),
        "each VIN once"
    );
    suite.kill();
    std::fs::remove_dir_all(folder).unwrap();
}
