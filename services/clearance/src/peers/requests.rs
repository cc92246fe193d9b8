//! Converts domain types to the peers' messages.

use std::time::Duration;

use tongguan_api::maintenance::v1 as pb;
use tongguan_cars::evidence;
use tongguan_rpc::wire;

use crate::domain::cases::Case;
use crate::domain::cases::car_history::readings::SettledReadings;
use crate::domain::cases::document::Document;
use crate::domain::cases::evidence::GatheredEvidence;

/// Builds the request for a car's repair records, with the odometer readings known so far. The case serves as the exporter's
/// consent.
pub(super) fn build_history_request(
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

    pb::LookupHistoryRequest {
        vin: case.vin.to_string(),
        consent: Some(pb::Consent {
            id: format!("case-{}", case.id),
            basis: pb::consent::Basis::ExporterMandate.into(),
            given: case.submitted_on.map(|day| wire::date(day.into())),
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
