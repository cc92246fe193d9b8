//! Asks the maintenance service for repair records. Only a submission's lookup can reach a source.

use std::time::Duration;

use tongguan_api::maintenance::v1 as pb;
use tongguan_api::maintenance::v1::maintenance_lookup_client::MaintenanceLookupClient;
use tongguan_cars::evidence;
use tongguan_rpc::{PeerError, wire};
use tongguan_vocabulary::{Tenant, Vin, day_in_china};
use tonic::Code;

use super::{MAX_RESPONSE_BYTES, PeerClients, call_unless_silent, collect_one_result_per_vin};
use crate::domain::cases::car_history::CarHistory;
use crate::domain::cases::car_history::readings::SettledReadings;
use crate::domain::cases::document::Document;
use crate::domain::cases::evidence::{GatheredEvidence, MaintenanceEvidence};
use crate::domain::cases::{Case, maintenance_printout};

const PEER: &str = "maintenance";
/// Most VINs that the maintenance service accepts in one call.
const MAX_VINS_PER_CALL: usize = 500;

/// A car whose repair records are compared with its other odometer readings.
#[derive(Clone, Copy)]
pub(crate) struct CarToLookUp<'a> {
    pub(crate) case: &'a Case,
    pub(crate) gathered: &'a GatheredEvidence,
    pub(crate) history: &'a CarHistory,
}

impl CarToLookUp<'_> {
    fn to_request(self, wait: Duration) -> pb::LookupHistoryRequest {
        let settled = self.history.find_settled_readings(self.case, self.gathered);
        build_history_request(self.case, self.gathered, &settled, wait)
    }

    fn convert_history(self, history: pb::History) -> MaintenanceEvidence {
        let ignored = self
            .history
            .find_readings_settled_by_authority(self.case, self.gathered);
        evidence::convert_history_without(history, |reading| ignored.covers(reading))
    }
}

impl PeerClients {
    /// Looks up a car's repair records, which may place a paid order. A rejected request counts as
    /// an answer without records, because a retry would be rejected too.
    pub(crate) async fn look_up_maintenance(
        &self,
        tenant: &Tenant,
        car: CarToLookUp<'_>,
    ) -> Result<MaintenanceEvidence, PeerError> {
        let wait = self.maintenance_wait;
        let request = self.build_request(tenant, car.to_request(wait), self.timeout + wait);
        let mut client = MaintenanceLookupClient::new(self.peers.maintenance.clone());

        match client.lookup_history(request).await {
            Ok(response) => {
                let history = response.into_inner();
                let has_source = evidence::has_configured_source(&history);
                let mut records = car.convert_history(history);
                maintenance_printout::add_finding_if_records_unavailable(
                    &mut records,
                    car.case,
                    has_source,
                );
                Ok(records)
            }
            Err(status) if status.code() == Code::InvalidArgument => {
                Ok(MaintenanceEvidence::unanswered("bad_input"))
            }
            Err(status) if status.code() == Code::FailedPrecondition => {
                Ok(MaintenanceEvidence::unanswered("not_authorised"))
            }
            Err(status) => Err(PeerError::from_status(PEER, &status)),
        }
    }

    /// The content ids of the answers that are stored for each car, in the order of `vins`.
    pub(crate) async fn find_stored_answers(
        &self,
        tenant: &Tenant,
        vins: &[Vin],
    ) -> Result<Vec<Vec<String>>, PeerError> {
        let mut client = MaintenanceLookupClient::new(self.peers.maintenance.clone())
            .max_decoding_message_size(MAX_RESPONSE_BYTES);

        let mut results = Vec::with_capacity(vins.len());
        for chunk in vins.chunks(MAX_VINS_PER_CALL) {
            let request = pb::BatchFindAnswersRequest {
                vins: chunk.iter().map(Vin::to_string).collect(),
            };
            let call = client.batch_find_answers(self.build_request(tenant, request, self.timeout));
            results.extend(call_unless_silent(PEER, call).await?.into_inner().results);
        }

        let content_ids = results.into_iter().map(|result| Ok(result.content_ids));
        collect_one_result_per_vin(PEER, vins, content_ids)
    }

    /// Adds to `records` those of the `stored` answers that they do not cover yet.
    pub(crate) async fn add_stored_answers(
        &self,
        tenant: &Tenant,
        car: CarToLookUp<'_>,
        stored: &[String],
        records: &mut MaintenanceEvidence,
    ) -> Result<(), PeerError> {
        if stored.iter().all(|id| records.answers.contains(id)) {
            return Ok(());
        }

        let read = async |lookup| {
            let request = pb::ReadStoredHistoriesRequest {
                lookup: Some(lookup),
                known_content_ids: records.answers.iter().cloned().collect(),
            };
            let mut client = MaintenanceLookupClient::new(self.peers.maintenance.clone())
                .max_decoding_message_size(MAX_RESPONSE_BYTES);
            let request = self.build_request(tenant, request, self.timeout);
            call_unless_silent(PEER, client.read_stored_histories(request)).await
        };
        let response = match read(car.to_request(Duration::ZERO)).await {
            // A value that the service rejects must not hide the damage in the records.
            Err(PeerError::Refused {
                code: Code::InvalidArgument,
                ..
            }) => read(build_request_without_values(car.case)).await?,
            response => response?,
        };

        for history in response.into_inner().histories {
            records.add_lookup(car.convert_history(history));
        }
        records.answers.extend(stored.iter().cloned());
        Ok(())
    }
}

fn build_request_without_values(case: &Case) -> pb::LookupHistoryRequest {
    let nothing = GatheredEvidence::default();
    pb::LookupHistoryRequest {
        readings: Vec::new(),
        ..build_history_request(case, &nothing, &SettledReadings::default(), Duration::ZERO)
    }
}

/// Builds the request for a car's repair records, with the odometer readings known so far. The case serves as the exporter's
/// consent.
fn build_history_request(
    case: &Case,
    gathered: &GatheredEvidence,
    settled: &SettledReadings,
    wait: Duration,
) -> pb::LookupHistoryRequest {
    let mut known = evidence::build_history_request(&settled.remove_from(gathered));
    if let Some(printout) = case.maintenance_printout() {
        let mut readings = convert_printed_readings(printout, settled);
        readings.append(&mut known.readings);
        known.readings = evidence::downsample_odometer_readings(readings);
    }

    let consented_on = case
        .submitted_on
        .unwrap_or_else(|| day_in_china(case.created_at));
    pb::LookupHistoryRequest {
        vin: case.vin.to_string(),
        consent: Some(pb::Consent {
            id: format!("case-{}", case.id),
            basis: pb::consent::Basis::ExporterMandate.into(),
            given: Some(wire::date(consented_on.into())),
            valid_until: None,
            ..pb::Consent::default()
        }),
        purpose: pb::Purpose::ExportClearance.into(),
        wait: Some(pbjson_types::Duration {
            seconds: wait.as_secs() as i64,
            nanos: wait.subsec_nanos() as i32,
        }),
        skip_details: true,
        ..known
    }
}

/// Converts the odometer readings of the exporter's printout. They count as a repair shop's, so that a rollback is detected.
fn convert_printed_readings(printout: &Document, settled: &SettledReadings) -> Vec<pb::Reading> {
    let readings = &printout.statements.odometer_readings;
    readings
        .iter()
        .filter(|printed| !settled.covers(&printed.to_reading()))
        .map(|reading| pb::Reading {
            odometer: Some(wire::odometer(reading.odometer)),
            date: Some(wire::date(reading.date.into())),
            source: pb::ReadingSource::Shop.into(),
            party: evidence::PRINTOUT_PARTY.to_owned(),
            ..pb::Reading::default()
        })
        .collect()
}
