//! Proposes the car whose VIN was read in an uploaded file, and takes a file away from any other car.

use std::time::Duration;

use tokio::time::{interval, timeout};
use tongguan_api::clearance::v1::{Car, MatchScansRequest, ScanMatch, ScanState};

use super::ScanRow;
use crate::pages::PageContext;

/// How long an upload waits for the files whose names say too little.
const MAX_WAIT: Duration = Duration::from_secs(8);
const POLL_INTERVAL: Duration = Duration::from_millis(500);

pub(super) async fn wait_for_readings(context: &PageContext, rows: &mut [ScanRow], cars: &[Car]) {
    let polling = async {
        let mut pause = interval(POLL_INTERVAL);
        loop {
            pause.tick().await;
            apply_readings(context, rows, cars).await;
            if !rows
                .iter()
                .any(|row| row.is_waiting && (row.owner.is_empty() || row.document.is_empty()))
            {
                break;
            }
        }
    };
    let _ = timeout(MAX_WAIT, polling).await;
}

/// Returns the names of the files to be attached whose car has changed. Readings only help, so an outage changes nothing.
pub(super) async fn apply_readings(
    context: &PageContext,
    rows: &mut [ScanRow],
    cars: &[Car],
) -> Vec<String> {
    let request = MatchScansRequest {
        case_ids: cars.iter().map(|car| car.case_id.clone()).collect(),
        hashes: rows
            .iter()
            .map(|row| row.sha256.clone())
            .filter(|hash| !hash.is_empty())
            .collect(),
    };
    let matches = context
        .gateway
        .call(&request)
        .await
        .unwrap_or_default()
        .matches;

    let mut changed_files = Vec::new();
    for row in rows {
        if let Some(found) = matches.iter().find(|found| found.sha256 == row.sha256) {
            let owner_before = row.owner.clone();
            row.apply_reading(found, cars);
            if row.owner != owner_before && !row.document.is_empty() {
                changed_files.push(row.name.clone());
            }
        }
    }
    changed_files
}

impl ScanRow {
    fn apply_reading(&mut self, found: &ScanMatch, cars: &[Car]) {
        self.is_waiting = found.state() == ScanState::Waiting;
        self.lacks_vin = found.state() == ScanState::Read
            && found.case_ids.is_empty()
            && found.other_vins.is_empty();
        // Once the user has seen the VIN, their choice stands.
        if !self.read_vin.is_empty() {
            return;
        }

        let read_cars: Vec<&Car> = cars
            .iter()
            .filter(|car| found.case_ids.contains(&car.case_id))
            .collect();
        let (vin, case_id) = match (read_cars.as_slice(), found.other_vins.as_slice()) {
            ([car], []) => (&car.vin, car.case_id.as_str()),
            ([], [vin]) => (vin, ""),
            _ => return,
        };

        if self.owner.is_empty() {
            case_id.clone_into(&mut self.owner);
        } else if cars.iter().all(|car| car.case_id != self.owner) {
            // The file is for several cars, and recognition may have missed the other VINs.
            return;
        } else if self.owner != case_id {
            self.owner.clear();
        }
        self.read_vin.clone_from(vin);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn file_goes_to_the_car_that_it_shows_and_to_another_only_by_the_users_choice() {
        let cars = ["first", "second"].map(|id| Car {
            case_id: id.to_owned(),
            vin: id.to_uppercase(),
            ..Car::default()
        });
        let shows_second = ScanMatch {
            case_ids: vec!["second".to_owned()],
            ..ScanMatch::default()
        };

        for (owner, seen_vin, expected) in [
            ("", "", "second"),
            ("first", "", ""),
            ("first", "SECOND", "first"),
            ("all", "", "all"),
        ] {
            let mut row = ScanRow {
                owner: owner.to_owned(),
                read_vin: seen_vin.to_owned(),
                ..ScanRow::default()
            };

            row.apply_reading(&shows_second, &cars);

            assert_eq!(row.owner, expected);
        }
    }
}
