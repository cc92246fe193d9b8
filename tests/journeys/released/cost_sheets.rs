//! Each car keeps the sums of the newest release that priced it. `tests/released/cost_sheets.py` recorded them.

use serde::Deserialize;
use serde_json::{Map, Value, json};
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
    /// The sums of each car by release, the oldest first.
    sums: Map<String, Value>,
    /// A release whose sums were wrong, because it added the rates of several bodies.
    counted_twice_by: Option<String>,
}

impl RecordedSheet {
    fn find_promised_sums(&self, car_index: usize) -> Option<&str> {
        self.sums
            .iter()
            .rev()
            .filter(|(release, _)| Some(*release) != self.counted_twice_by.as_ref())
            .find_map(|(_, sums)| sums[car_index].as_str())
    }
}

fn format_sums(price: &Value) -> Option<String> {
    let sums = ["fob", "freight", "destinationCosts"]
        .map(|name| price[name]["value"].as_str().unwrap_or("0"));
    price["landed"].is_object().then(|| sums.join(" "))
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn car_keeps_the_sums_of_the_newest_release_that_priced_it() {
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
        assert!(sheet.find_promised_sums(0).is_some(), "{text}");

        for (index, car) in recording.cars.iter().enumerate() {
            let request = json!({ "facts": car, "markets": ["AE"], "costs": { "text": text } });
            let response = suite.post(&seller, "/v1/charges:estimate", request).await;

            let sums = format_sums(&response["estimates"][0]["price"]);
            assert_eq!(
                sums.as_deref(),
                sheet.find_promised_sums(index),
                "{text}\n{car}"
            );
        }
    }
    suite.stop().await;
    folder.remove();
}
