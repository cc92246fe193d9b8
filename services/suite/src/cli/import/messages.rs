//! Converts the rows of a list to the messages of an import.

use std::sync::Arc;

use tongguan_api::registry::v1 as pb;
use tongguan_cars::listed::ListedVehicle;

use super::rows::{ConvertedRow, VehicleRows};
use super::{ImportRun, output};

/// Vehicles per message.
const VEHICLES_PER_MESSAGE: usize = 500;

impl ImportRun {
    /// Lazily converts the rows from `first_unanswered_row` on to the requests of the import stream. Each request is remembered
    /// until its response arrives.
    pub(super) fn build_import_requests(
        self: Arc<Self>,
        mut rows: VehicleRows,
        first_unanswered_row: u64,
    ) -> impl Iterator<Item = pb::ImportVehiclesRequest> {
        let mut next_row = 0;
        std::iter::from_fn(move || {
            let mut first_row = next_row;
            let mut cars = Vec::with_capacity(VEHICLES_PER_MESSAGE);
            while cars.len() < VEHICLES_PER_MESSAGE
                && let Some(entry) = rows.next()
            {
                // An unreadable row keeps its number and is sent empty. The registry refuses the row; the reason is printed here.
                if next_row < first_unanswered_row {
                    first_row = next_row + 1;
                } else {
                    cars.push(self.vehicle_to_send_for_row(next_row, entry));
                }
                next_row += 1;
            }

            self.print_new_notes(rows.take_notes());
            if cars.is_empty() {
                return None;
            }

            let message = self.build_import_request(first_row, &cars);
            self.lock_counts().sent.push_back((next_row, cars));
            Some(message)
        })
    }

    /// The vehicle to send for a row; an empty one if the row is unreadable. The row's problems are printed only the first
    /// time, because a retry reads the file again.
    fn vehicle_to_send_for_row(
        &self,
        row_index: u64,
        converted_row: ConvertedRow,
    ) -> ListedVehicle {
        let mut counts = self.lock_counts();
        let is_first_reading = counts.lines.len() as u64 == row_index;
        if is_first_reading {
            counts.lines.push(converted_row.line);
        }

        match converted_row.car {
            Ok(car) => {
                if let Ok(vin) = car.details.vin.as_bytes().try_into() {
                    counts.first_row_by_vin.entry(vin).or_insert(row_index);
                }
                drop(counts);
                for warning in converted_row.warnings.iter().filter(|_| is_first_reading) {
                    self.print_notice(&format!("line {}: {warning}", converted_row.line));
                }
                car
            }
            Err(unreadable) => {
                let is_unreported = counts.unreadable.insert(row_index);
                drop(counts);
                if is_unreported {
                    self.count_and_print_refusal(
                        row_index,
                        &unreadable.vin,
                        unreadable.code,
                        &unreadable.reason,
                    );
                }
                ListedVehicle::default()
            }
        }
    }

    /// Prints each note on omitted, converted or assumed values once.
    fn print_new_notes(&self, notes: Vec<String>) {
        for note in notes {
            if self.lock_counts().printed_notes.insert(note.clone()) {
                self.print_notice(&note);
            }
        }
    }

    pub(super) fn print_notice(&self, message: &str) {
        self.bar.suspend(|| output::print_notice(message));
    }

    /// One request of the import stream. The list of further facts is left out if no car has any.
    pub(super) fn build_import_request(
        &self,
        first_row: u64,
        cars: &[ListedVehicle],
    ) -> pb::ImportVehiclesRequest {
        let mut known_facts: Vec<pb::KnownFacts> =
            cars.iter().map(ListedVehicle::known_facts).collect();
        if known_facts
            .iter()
            .all(|facts| *facts == pb::KnownFacts::default())
        {
            known_facts.clear();
        }

        pb::ImportVehiclesRequest {
            import_id: self.id.clone(),
            first_row,
            vehicles: cars.iter().map(|car| car.details.clone()).collect(),
            known: known_facts,
        }
    }
}
