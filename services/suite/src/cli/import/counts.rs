//! Counts the rows of an import and prints the progress and the summary.

use std::collections::{HashMap, HashSet, VecDeque};

use serde_json::json;
use tongguan_api::common::v1::{ErrorReason, Problem};
use tongguan_api::registry::v1 as pb;
use tongguan_cars::listed::ListedVehicle;
use tongguan_rpc::reason_name;

use super::registered_rows::AlreadyRegisteredRow;
use super::{ImportRun, output, refusals};
use crate::texts::text;

/// Counts of rows by result.
#[derive(Default)]
pub(super) struct ImportCounts {
    pub(super) stored: u64,
    pub(super) stored_before: u64,
    pub(super) refused: u64,
    /// Registered cars that differ from the list; `updated` counts those that were corrected.
    pub(super) changed: u64,
    pub(super) updated: u64,
    /// Unreadable rows that were already printed. The registry also refuses the empty cars sent in their place.
    pub(super) unreadable: HashSet<u64>,
    /// Position of the import before this run; `None` until the registry has named it.
    pub(super) start_row: Option<u64>,
    /// The first row of each VIN that was not refused.
    pub(super) first_row_by_vin: HashMap<[u8; 17], u64>,
    /// Messages without an answer, in order: the row after each message, and its cars.
    pub(super) sent: VecDeque<(u64, Vec<ListedVehicle>)>,
    /// Registered cars that are not compared yet.
    pub(super) registered_rows: Vec<AlreadyRegisteredRow>,
    /// Notes on the file that were already printed.
    pub(super) printed_notes: HashSet<String>,
    /// First line of each row in the file; empty lines are no rows.
    pub(super) lines: Vec<u64>,
    /// Required fields that refused rows lacked.
    pub(super) missing_fields: HashSet<&'static str>,
}

impl ImportCounts {
    pub(super) fn file_line_of_row(&self, row_index: u64) -> u64 {
        self.lines
            .get(row_index as usize)
            .copied()
            .unwrap_or_default()
    }
}

impl ImportRun {
    /// Counts the rows of the response to a message with these `cars`; `next_row` is the row after them.
    pub(super) fn count_response(
        &self,
        response: pb::ImportVehiclesResponse,
        next_row: u64,
        cars: Vec<ListedVehicle>,
    ) {
        self.lock_counts().stored += response.stored;

        for row in &response.noticed {
            let line = self.lock_counts().file_line_of_row(row.row);
            // The reader has already named a wrong check digit, in the language of the list.
            for notice in row
                .notices
                .iter()
                .filter(|notice| notice.code != "VIN_CHECK_DIGIT_WRONG")
            {
                self.print_notice(&format!("line {line} {}: {}", row.vin, notice.message));
            }
        }

        let first_row = next_row - cars.len() as u64;
        let mut cars: Vec<Option<ListedVehicle>> = cars.into_iter().map(Some).collect();
        for result in response.results {
            let car = result
                .row
                .checked_sub(first_row)
                .and_then(|index| cars.get_mut(index as usize)?.take());
            match result.problem {
                Some(problem) => self.count_refused_row(result.row, &result.vin, problem, car),
                None => self.count_stored_row(result.row, &result.vin, car),
            }
        }
    }

    /// Counts a row that the registry refused. If the VIN was registered before the import, the row waits for a comparison.
    fn count_refused_row(&self, row: u64, vin: &str, problem: Problem, car: Option<ListedVehicle>) {
        let mut counts = self.lock_counts();

        // Only the first row of a VIN can stand for the registered car.
        if let Some(key) =
            vin_as_bytes(vin).filter(|key| counts.first_row_by_vin.get(key) == Some(&row))
        {
            if problem.reason() == ErrorReason::VinTaken
                && let Some(car) = car
            {
                counts
                    .registered_rows
                    .push(AlreadyRegisteredRow { row, car, problem });
                return;
            }
            counts.first_row_by_vin.remove(&key);
        }

        let is_reported = counts.unreadable.contains(&row);
        drop(counts);
        if !is_reported {
            self.report_registry_refusal(row, vin, &problem, car.as_ref());
        }
    }

    /// Counts and prints a row that the registry refused, and remembers which required fields it lacked.
    pub(super) fn report_registry_refusal(
        &self,
        row: u64,
        vin: &str,
        problem: &Problem,
        car: Option<&ListedVehicle>,
    ) {
        let missing = car.map_or_else(Vec::new, |car| {
            refusals::missing_required_fields(problem, car)
        });
        self.lock_counts().missing_fields.extend(&missing);

        let message = refusals::describe_row_refusal(problem, &missing, self.list_language);
        self.count_and_print_refusal(row, vin, reason_name(problem.reason()), &message);
    }

    /// Counts a row that the registry reports as stored. Either an earlier run stored it, or this run did and lost the answer. If
    /// an earlier row has the same VIN, the row is refused here, because the registry no longer tells them apart.
    fn count_stored_row(&self, row: u64, vin: &str, car: Option<ListedVehicle>) {
        let mut counts = self.lock_counts();
        let first_row = vin_as_bytes(vin).map_or(row, |key| {
            *counts.first_row_by_vin.entry(key).or_insert(row)
        });

        if first_row < row {
            let message = text!(
                self.list_language,
                "cli-import-repeated-vin",
                line = counts.file_line_of_row(first_row)
            );
            drop(counts);
            self.count_and_print_refusal(row, vin, "VIN_TAKEN", &message);
        } else if counts.start_row.is_some_and(|start_row| row < start_row) {
            // The earlier run may have only reported a difference, or have read another file, so the car is compared.
            if let Some(car) = car {
                let problem = Problem::default();
                counts
                    .registered_rows
                    .push(AlreadyRegisteredRow { row, car, problem });
            } else {
                counts.stored_before += 1;
            }
        } else {
            counts.stored += 1;
        }
    }

    pub(super) fn count_and_print_refusal(&self, row: u64, vin: &str, reason: &str, message: &str) {
        let mut counts = self.lock_counts();
        counts.refused += 1;
        let line = counts.file_line_of_row(row);
        drop(counts);

        self.bar.suspend(|| {
            if self.json {
                let record =
                    json!({ "line": line, "vin": vin, "reason": reason, "message": message });
                output::print_line(&record.to_string());
            } else {
                output::print_error(&format!("line {line} {vin}: {reason}: {message}"));
            }
        });
    }

    /// Prints the totals, and how to supply the fields that rows lacked.
    pub(super) fn print_totals(&self) {
        let counts = self.lock_counts();
        let ImportCounts {
            stored,
            stored_before,
            refused,
            changed,
            updated,
            ..
        } = *counts;

        if !counts.missing_fields.is_empty() {
            let missing: Vec<&str> = counts.missing_fields.iter().copied().collect();
            output::print_notice(&refusals::suggest_default_options(
                &missing,
                self.list_language,
            ));
        }

        if self.json {
            let totals = json!({
                "import_id": self.id, "stored": stored, "stored_before": stored_before, "refused": refused,
                "changed": changed, "updated": updated,
            });
            output::print_line(&totals.to_string());
            return;
        }

        let language = self.user_language;
        let mut totals = text!(
            language,
            "cli-import-totals",
            stored = stored,
            stored_before = stored_before,
            refused = refused
        );
        if changed > 0 {
            totals = text!(
                language,
                "cli-import-totals-changed",
                totals = totals,
                changed = changed
            );
        }
        if updated > 0 {
            totals = text!(
                language,
                "cli-import-totals-updated",
                totals = totals,
                updated = updated
            );
        }
        output::print_line(&totals);
    }
}

/// A VIN as a compact key, because a list can have millions of rows.
fn vin_as_bytes(vin: &str) -> Option<[u8; 17]> {
    vin.as_bytes().try_into().ok()
}
