//! Converts the findings and odometer readings that services disclose about a car.

use tongguan_api::common::v1 as common;
use tongguan_rpc::wire::{self, parse_odometer};
use tongguan_vocabulary::evidence::{
    CarFinding, CarReading, FindingKind, FindingSource, Reading, ReadingOrigin,
};

use super::convert_date;

pub(super) fn convert_car_reading(entry: common::CarReading) -> Option<CarReading> {
    let odometer = parse_odometer(entry.odometer.as_ref()?).ok()?;
    Some(CarReading {
        reading: Reading::new(
            odometer,
            convert_date(entry.date),
            entry.source,
            entry.document,
        ),
        origin: ReadingOrigin::from_code(&entry.origin),
        is_taken_back: entry.taken_back,
        is_settled: false,
    })
}

/// Converts the readings of an odometer history into the messages of the API.
pub fn encode_car_readings(readings: Vec<CarReading>) -> Vec<common::CarReading> {
    readings
        .into_iter()
        .map(|entry| common::CarReading {
            odometer: Some(wire::odometer(entry.reading.odometer)),
            date: entry.reading.date.map(wire::date),
            source: entry.reading.source,
            document: entry.reading.document,
            origin: entry.origin.as_str().to_owned(),
            taken_back: entry.is_taken_back,
            disputed: entry.reading.disputed,
        })
        .collect()
}

pub(super) fn convert_finding(finding: common::CarFinding) -> CarFinding {
    CarFinding {
        kind: FindingKind::from_code(&finding.kind),
        source: FindingSource::from_code(&finding.source),
        date: convert_date(finding.date),
        id: finding.id,
    }
}

/// True if one of the findings is confirmed damage.
pub fn has_confirmed_damage(findings: &[common::CarFinding]) -> bool {
    findings
        .iter()
        .any(|finding| convert_finding(finding.clone()).is_confirmed_damage())
}

/// The day of a finding as `2026-02-25`; empty if it has none.
pub fn day_of_finding(finding: &common::CarFinding) -> String {
    convert_date(finding.date).map_or_default(|day| day.to_string())
}

/// Converts findings into the messages of the API.
pub fn encode_findings(findings: Vec<CarFinding>) -> Vec<common::CarFinding> {
    findings
        .into_iter()
        .map(|finding| common::CarFinding {
            kind: finding.kind.as_str().to_owned(),
            source: finding.source.as_str().to_owned(),
            date: finding.date.map(wire::date),
            id: finding.id,
        })
        .collect()
}
