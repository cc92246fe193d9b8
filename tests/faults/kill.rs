//! Kill -9 during writes: no acknowledged write is lost, and the same request gets the same answer.

use tongguan_api::registry::v1 as pb;

use crate::process::fresh_folder;
use crate::registry::{Exporter, RegistryProcess, vin};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn killed_process_keeps_every_acknowledged_write() {
    let folder = fresh_folder();
    let suite = RegistryProcess::start(&folder);
    let exporter = Exporter::for_installation(&folder);

    let mut acknowledged: Vec<(u32, pb::Vehicle)> = Vec::new();
    let mut writers = tokio::task::JoinSet::new();
    let kill_signal = tongguan_rpc::Tasks::new();
    for writer in 0..4_u32 {
        let mut client = suite.client.clone();
        let exporter = exporter.clone();
        let stop = kill_signal.stopping();
        writers.spawn(async move {
            let mut stored = Vec::new();
            for number in (writer * 1_000)..(writer * 1_000 + 1_000) {
                match client
                    .register_vehicle(exporter.register_request(number))
                    .await
                {
                    Ok(response) => stored.push((number, response.into_inner())),
                    // Without an answer, the car may be stored or not; repeating the request id shows which.
                    Err(_) => break,
                }
                if stored.len() == 40 {
                    stop.cancel();
                }
            }
            stored
        });
    }

    let stop = kill_signal.stopping();
    let timeout = std::time::Duration::from_mins(1);
    tokio::time::timeout(timeout, stop.cancelled())
        .await
        .unwrap();
    suite.kill();
    while let Some(stored) = writers.join_next().await {
        acknowledged.extend(stored.unwrap());
    }
    assert!(
        acknowledged.len() >= 40,
        "only {} writes before the kill",
        acknowledged.len()
    );
    assert!(
        acknowledged.len() < 4_000,
        "the kill came after the last write"
    );

    let suite = RegistryProcess::start(&folder);
    let mut client = suite.client.clone();
    for (number, before) in &acknowledged {
        let repeated = client
            .register_vehicle(exporter.register_request(*number))
            .await
            .unwrap()
            .into_inner();
        assert_eq!(
            &repeated, before,
            "the same request id answered something else"
        );
    }

    // Writes in flight at the kill are either complete or absent, and can be sent again.
    for writer in 0..4_u32 {
        let next = acknowledged
            .iter()
            .map(|(number, _)| *number)
            .filter(|number| number / 1_000 == writer)
            .max();
        let next = next.map_or(writer * 1_000, |last| last + 1);
        let stored = client
            .register_vehicle(exporter.register_request(next))
            .await
            .unwrap()
            .into_inner();
        assert_eq!(stored.version, 1);

        let events = pb::ListVehicleEventsRequest {
            vin: vin(next),
            ..Default::default()
        };
        let events = client
            .list_vehicle_events(exporter.request(events))
            .await
            .unwrap()
            .into_inner()
            .events;
        assert_eq!(events.len(), 1);
    }
    suite.kill();
    std::fs::remove_dir_all(folder).unwrap();
}
