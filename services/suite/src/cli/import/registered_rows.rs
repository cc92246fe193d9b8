//! Compares rows whose VIN is already registered with the registry, and updates the registry on request.

use std::collections::HashMap;

use serde_json::json;
use tongguan_api::common::v1::Problem;
use tongguan_api::registry::v1 as pb;
use tongguan_api::registry::v1::vehicle_registry_client::VehicleRegistryClient;
use tongguan_cars::listed::ListedVehicle;
use tongguan_cars::listed::comparison::{self, Difference, RegistryUpdate};
use tongguan_rpc::{Channel, ErrorReason, reason_name};
use tonic::Status;
use tonic_types::StatusExt as _;

use super::{ImportRun, output};
use crate::cli::join_texts;
use crate::client::is_refusal;
use crate::texts::text;

/// A row that the registry refused because its VIN is registered.
pub(super) struct AlreadyRegisteredRow {
    pub(super) row: u64,
    pub(super) car: ListedVehicle,
    pub(super) problem: Problem,
}

impl ImportRun {
    /// Compares cars with the registered ones. Equal cars count as stored; differences are named with both values. After an
    /// outage, the remaining cars wait for the next connection.
    pub(super) async fn compare_registered_rows(
        &self,
        client: &mut VehicleRegistryClient<Channel>,
    ) -> Result<(), Status> {
        let rows = std::mem::take(&mut self.lock_counts().registered_rows);
        if rows.is_empty() {
            return Ok(());
        }

        let vehicles = match self.fetch_vehicles(client, &rows).await {
            Ok(vehicles) => vehicles,
            Err(status) => {
                self.lock_counts().registered_rows = rows;
                return Err(status);
            }
        };

        let mut rows = rows.into_iter();
        while let Some(row) = rows.next() {
            let vehicle = vehicles.get(&row.car.details.vin);
            if let Err(status) = self.reconcile_row(client, &row, vehicle).await {
                self.lock_counts().registered_rows = std::iter::once(row).chain(rows).collect();
                return Err(status);
            }
        }
        Ok(())
    }

    /// The registered vehicles, by VIN.
    async fn fetch_vehicles(
        &self,
        client: &mut VehicleRegistryClient<Channel>,
        rows: &[AlreadyRegisteredRow],
    ) -> Result<HashMap<String, pb::Vehicle>, Status> {
        let vins = rows.iter().map(|row| row.car.details.vin.clone());
        let request = self.authorised_request(pb::BatchGetVehiclesRequest {
            vins: vins.collect(),
            only_listed: false,
        });
        let response = client.batch_get_vehicles(request).await?.into_inner();

        Ok(response
            .results
            .into_iter()
            .filter_map(|result| Some((result.vin, result.vehicle?)))
            .collect())
    }

    /// Compares a row with the registered vehicle, and counts it as unchanged, changed or refused. With `--update`, the
    /// registry is corrected. Only an outage is an error.
    async fn reconcile_row(
        &self,
        client: &mut VehicleRegistryClient<Channel>,
        registered_row: &AlreadyRegisteredRow,
        vehicle: Option<&pb::Vehicle>,
    ) -> Result<(), Status> {
        let AlreadyRegisteredRow { row, car, problem } = registered_row;
        let vin = &car.details.vin;

        // The registry does not show cars of other organisations.
        let Some(vehicle) = vehicle else {
            self.report_registry_refusal(*row, vin, problem, Some(car));
            return Ok(());
        };

        if self.update && comparison::has_unlisted_restriction(car, vehicle) {
            let line = self.lock_counts().file_line_of_row(*row);
            let note = text!(self.list_language, "cli-import-restriction-stays");
            self.print_notice(&format!("line {line} {vin}: {note}"));
        }

        let differences = comparison::find_differences(car, vehicle);
        if differences.is_empty() {
            self.lock_counts().stored_before += 1;
            return Ok(());
        }

        if !self.update {
            self.lock_counts().changed += 1;
            self.print_differences(*row, vin, "CHANGED", &differences);
            return Ok(());
        }

        match self
            .update_registry(client, comparison::list_updates(car, vehicle))
            .await
        {
            Ok(()) => {
                self.lock_counts().updated += 1;
                self.print_differences(*row, vin, "UPDATED", &differences);
            }
            Err(status) if is_refusal(status.code()) => {
                let message = explain_refused_update(&status, vin);
                self.count_and_print_refusal(*row, vin, "UPDATE_REFUSED", &message);
            }
            Err(status) => return Err(status),
        }
        Ok(())
    }

    async fn update_registry(
        &self,
        client: &mut VehicleRegistryClient<Channel>,
        updates: Vec<RegistryUpdate>,
    ) -> Result<(), Status> {
        for update in updates {
            match update {
                RegistryUpdate::Details(request) => {
                    client
                        .update_vehicle(self.authorised_request(*request))
                        .await?;
                }
                RegistryUpdate::Odometer(request) => {
                    client
                        .record_odometer(self.authorised_request(request))
                        .await?;
                }
                RegistryUpdate::Status(request) => {
                    client
                        .record_status(self.authorised_request(request))
                        .await?;
                }
                RegistryUpdate::Mortgage(request) => {
                    client
                        .record_encumbrance(self.authorised_request(request))
                        .await?;
                }
                RegistryUpdate::History(request) => {
                    client
                        .record_history(self.authorised_request(request))
                        .await?;
                }
            }
        }
        Ok(())
    }

    /// Prints the old and the new value of each field.
    fn print_differences(&self, row: u64, vin: &str, reason: &str, differences: &[Difference]) {
        let line = self.lock_counts().file_line_of_row(row);
        let message = join_texts(differences, "; ");
        self.bar.suspend(|| {
            if self.json {
                let changes: Vec<_> = differences
                    .iter()
                    .map(|Difference { field, old, new }| json!({ "field": field, "old": old, "new": new }))
                    .collect();
                let record = json!({
                    "line": line, "vin": vin, "reason": reason, "message": message, "changes": changes,
                });
                output::print_line(&record.to_string());
            } else {
                output::print_notice(&format!("line {line} {vin}: {reason}: {message}"));
            }
        });
    }
}

/// The registry's message. If it asks for a field that no list has, the call that takes the field is added.
fn explain_refused_update(status: &Status, vin: &str) -> String {
    let message = status.message();
    if status
        .get_details_error_info()
        .is_some_and(|info| info.reason == reason_name(ErrorReason::OdometerWentBack))
    {
        format!(
            "{message}. A list cannot give that reason: send `reading` and `lower_because` to POST /v1/vehicles/{vin}/odometerReadings"
        )
    } else {
        message.to_owned()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lower_reading_names_the_call_that_takes_a_reason() {
        let details =
            tonic_types::ErrorDetails::with_error_info("ODOMETER_WENT_BACK", "tongguan", []);
        let status =
            Status::with_error_details(tonic::Code::FailedPrecondition, "is lower", details);

        let message = explain_refused_update(&status, "VIN1");

        assert!(message.ends_with("POST /v1/vehicles/VIN1/odometerReadings"));
        assert_eq!(
            explain_refused_update(&Status::aborted("no scope"), "VIN1"),
            "no scope"
        );
    }
}
