//! Each car keeps the sums of the last release, unless its sheet has a doubtful row.
//! `tests/released/cost_sheets.py` recorded them.

use serde::Deserialize;
use serde_json::{Value, json};
use tongguan::Settings;

use super::{Caller, UpgradedSuite};
use crate::dossiers::TempFolder;

#[derive(Deserialize)]
struct Recording {
    cars: Vec<Value>,
    sheets: Vec<RecordedSheet>,
}

#[derive(Deserialize)]
struct RecordedSheet {
    rows: Vec<String>,
    /// The sums of each car; `None` if it got no price to the door.
    sums: Vec<Option<String>>,
}

fn format_sums(price: &Value) -> Option<String> {
    let sums = ["fob", "freight", "destinationCosts"]
        .map(|name| price[name]["value"].as_str().unwrap_or("0"));
    price["landed"].is_object().then(|| sums.join(" "))
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn car_keeps_the_sums_of_the_last_release() {
    let recording: Recording =
        serde_json::from_str(include_str!("../../released/cost-sheets.json")).unwrap();
    let folder = TempFolder::fresh();
    let suite = UpgradedSuite::start(Settings::in_folder(&folder.0)).await;
    let seller = Caller {
        tenant: "acme".into(),
        roles: vec!["exporter".into()],
        organisation: String::new(),
    };

    for sheet in &recording.sheets {
        let text = sheet.rows.join("\n");
        assert_eq!(sheet.sums.len(), recording.cars.len(), "{text}");

        for (car, recorded_sums) in recording.cars.iter().zip(&sheet.sums) {
            let request = json!({ "facts": car, "markets": ["AE"], "costs": { "text": text, "seller": true } });
            let response = suite.post(&seller, "/v1/charges:estimate", request).await;

            let price = &response["estimates"][0]["price"];
            if price["gap"] == "PRICE_GAP_DOUBTFUL_COSTS" {
                assert!(response["costWarnings"][0].is_string(), "{text}");
                assert_eq!(format_sums(price), None, "{text}");
            } else {
                assert_eq!(&format_sums(price), recorded_sums, "{text}\n{car}");
            }
        }
    }
    suite.stop().await;
    folder.remove();
}
