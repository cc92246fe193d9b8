//! An unavailable source parks a case; the case resumes by itself when the source is back.

use serde_json::json;
use tongguan::Settings;
use tongguan::demo_env::DemoEnv;
use tongguan::journey::Actors;
use tongguan_api::clearance::v1 as clearance;
use tongguan_api::clearance::v1::export_clearance_client::ExportClearanceClient;

use crate::dossiers::{TempFolder, sample_dossiers};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn case_paused_by_an_outage_resumes_when_the_data_source_recovers() {
    let folder = TempFolder::fresh();
    let mut dossiers = sample_dossiers();
    dossiers.retain(|dossier| dossier.name.contains("records-system-down"));
    let dossier = &dossiers[0];
    let env = DemoEnv::set_up(Settings::in_folder(&folder.0), &dossiers)
        .await
        .unwrap();
    let outcome = env.run(dossier).await.unwrap();
    assert_eq!(outcome.state, "PARKED");
    let case = outcome.case.unwrap();
    assert!(case.decision.is_none(), "an outage decided something");
    assert!(case.retry_time.is_some(), "a parked case without a timer");

    let simulator = env.started.suite.simulator.unwrap();
    let recovery = json!({ "vin": dossier.vehicle.vin, "mood": "well" });
    let url = format!("http://{simulator}/_simulator/moods");
    let response = reqwest::Client::new()
        .post(url)
        .json(&recovery)
        .send()
        .await
        .unwrap();
    let response: serde_json::Value = response.json().await.unwrap();
    assert_eq!(response["ok"], true, "{response}");

    let actors = Actors::for_dossier(
        &env.started.suite,
        &"demo".parse().unwrap(),
        dossier,
        &env.clock,
    )
    .unwrap();
    let mut client = ExportClearanceClient::new(
        env.started
            .suite
            .routes
            .get("tongguan.clearance.v1.ExportClearance")
            .unwrap()
            .clone(),
    );
    let watch = clearance::WatchCasesRequest::default();
    let mut events = client
        .watch_cases(actors.as_exporter(watch))
        .await
        .unwrap()
        .into_inner();

    // Longer than the parked case's timer and the cached failure's lifetime, but shorter than the token's lifetime.
    env.clock.advance(time::Duration::minutes(20));
    let decided = async {
        loop {
            let event = events.message().await.unwrap().unwrap();
            if event.case_id == case.case_id && !is_undecided(event.state()) {
                break event.state();
            }
        }
    };
    let state = tokio::time::timeout(std::time::Duration::from_secs(30), decided)
        .await
        .unwrap();

    env.stop().await;
    assert_eq!(state, clearance::CaseState::Ready);
    folder.remove();
}

/// States on the way to a decision.
fn is_undecided(state: clearance::CaseState) -> bool {
    use clearance::CaseState::{Draft, Gathering, Parked, Submitted};
    matches!(state, Draft | Submitted | Gathering | Parked)
}
