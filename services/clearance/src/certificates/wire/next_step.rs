//! The fields that spare a customs system a table of verdicts: the car, and what to do next.

use serde::Deserialize as _;
use tongguan_api::clearance::v1 as pb;
use tongguan_border::{Decision, NextCall, Reason};
use tongguan_certificate::{Record, make_in_two_scripts};
use tongguan_language::Language;

use crate::wire::encode_partial_date;

pub(super) fn encode_car(record: &Record) -> pb::CertifiedCar {
    let car = record.vehicle.clone();
    pb::CertifiedCar {
        vin: car.vin.to_string(),
        display_make: make_in_two_scripts(&car.make),
        make: car.make,
        model: car.model,
        colour: record
            .vehicle
            .stated_colour()
            .unwrap_or_default()
            .to_owned(),
        model_year: car.model_year.unwrap_or_default().into(),
        first_registered: encode_partial_date(Some(car.first_registration)),
        engine_tail: car.engine_tail.unwrap_or_default(),
        battery_tail: car.battery_tail.unwrap_or_default(),
        destination: record.destination.to_string(),
        exporter_code: record.exporter.clone(),
        licence_number: record.licence_number.clone().unwrap_or_default(),
    }
}

pub(super) fn encode_stored_car(record: &serde_json::Value) -> Option<pb::CertifiedCar> {
    Record::deserialize(record).ok().as_ref().map(encode_car)
}

/// The decision in English sentences, with the hints that only a program needs.
pub(super) fn write_advice(
    decision: &Decision,
    next_call: Option<NextCall>,
    warnings: &[pb::LicenceBatchWarning],
) -> String {
    const HINTS: [(Reason, &str); 4] = [
        (
            Reason::TestRefused,
            "To try the service with it, set accept_test.",
        ),
        (
            Reason::Used,
            "Abroad, ask with SIDE_IMPORT. If your office cleared the car, CheckCertificate says whether RecordExit is due.",
        ),
        (Reason::Reserved, "Ask with the token of your office."),
        (Reason::Findings, "See car_findings."),
    ];

    let mut sentences = decision.list_objections(Language::English);
    sentences.push(decision.severity().instruction(Language::English));
    let hints = HINTS
        .into_iter()
        .filter(|(reason, _)| decision.has(*reason));
    sentences.extend(hints.map(|(_, hint)| hint));

    // A warning has the particulars of its reason, such as a day.
    for warning in warnings {
        if !sentences.contains(&warning.text.as_str()) {
            sentences.push(&warning.text);
        }
    }

    let advice = sentences.join(" ");
    match next_call {
        Some(call) => format!("{advice} The next call is {}.", call.name()),
        None => advice,
    }
}
