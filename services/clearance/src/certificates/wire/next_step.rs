//! The fields that spare a customs system a table of verdicts: the car, whether it is this one, and what to do next.

use serde::Deserialize as _;
use tongguan_api::clearance::v1 as pb;
use tongguan_api::clearance::v1::{CarIdentity, Verdict};
use tongguan_certificate::{Comparison, MatchResult, Record, make_in_two_scripts};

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

pub(super) fn identify_car(comparisons: &[Comparison]) -> CarIdentity {
    let has_result = |result| {
        comparisons
            .iter()
            .any(|comparison| comparison.result == result)
    };
    if has_result(MatchResult::Differs) {
        CarIdentity::Other
    } else if has_result(MatchResult::PersonCompares)
        || comparisons
            .iter()
            .all(|comparison| comparison.field != "vin")
    {
        CarIdentity::Unconfirmed
    } else {
        CarIdentity::Same
    }
}

/// Of the calls that a certificate allows, the one that takes its car on.
pub(super) fn choose_next_call(
    verdict: Verdict,
    allowed: &[&'static str],
    has_exited: bool,
) -> &'static str {
    let is_next = |call: &&str| match verdict {
        Verdict::Valid => ["ReserveCertificate", "ConsumeCertificate"].contains(call),
        Verdict::Used => *call == "RecordExit" && !has_exited,
        _ => false,
    };
    allowed.iter().copied().find(is_next).unwrap_or_default()
}

/// Fills `next_call` and `advice` from the other fields.
pub(super) fn add_next_step(mut verification: pb::Verification) -> pb::Verification {
    let (call, advice) = advise(&verification);
    call.clone_into(&mut verification.next_call);

    let caution = match verification.headline.as_ref().map(pb::Headline::kind) {
        Some(pb::headline::Kind::Test) => {
            "This is a test certificate, which proves nothing about a real car. "
        }
        Some(pb::headline::Kind::RecordedByAuthority) | None => "",
        Some(_) => "This rests on the exporter's word; see headline. ",
    };
    let findings = if verification.car_findings.is_empty() {
        ""
    } else {
        " Read car_findings first."
    };
    verification.advice = format!("{caution}{advice}{findings}");
    for warning in &verification.warnings {
        verification.advice = format!("{} {}", verification.advice, warning.text);
    }
    verification
}

fn advise(verification: &pb::Verification) -> (&'static str, &'static str) {
    const AGAIN: &str = "VerifyCertificate";

    let has_alert = |alert| verification.alerts().any(|raised| raised == alert);
    let is_import_reported = verification
        .export
        .as_ref()
        .is_some_and(|export| export.import_report_time.is_some());
    let is_arrival_taken_back = verification
        .export
        .as_ref()
        .is_some_and(|export| export.arrival_take_back_time.is_some());
    let mut warnings = verification.warnings.iter();
    let is_vin_mistyped = warnings.any(|warning| warning.code == super::warnings::VIN_MISTYPED);
    match verification.verdict() {
        Verdict::CouldNotCheck | Verdict::StaleStatus => (
            AGAIN,
            "The check is incomplete, which says nothing against the car. Ask again.",
        ),
        Verdict::UnknownIssuer if verification.genuine => {
            ("", "It is refused because you set refuse_test.")
        }
        Verdict::Malformed | Verdict::UnknownIssuer | Verdict::NotLogged | Verdict::Unspecified => {
            (
                "",
                "This is no certificate of this issuer. Scan it again, or refuse the car.",
            )
        }
        Verdict::Revoked => (
            "",
            "The certificate is revoked or suspended, or the car is reported stolen. Refuse the car.",
        ),
        Verdict::OtherCar if is_vin_mistyped => (AGAIN, "Check the VIN, and ask again."),
        Verdict::OtherCar => (
            "",
            "The certificate is for another car. Compare again, or refuse the car.",
        ),
        Verdict::Expired => (
            "",
            "The last day to leave China has passed. Refuse the car.",
        ),
        Verdict::Superseded => ("", "Ask the exporter for the newer certificate."),
        Verdict::Reserved => (
            "",
            "A customs office has reserved it. If that is yours, ask with its token.",
        ),
        Verdict::NotExported => (
            "",
            "No exit from China is recorded. Refuse the car, and ask the exporter.",
        ),
        Verdict::Used if verification.own_arrival && is_import_reported => (
            "",
            "Your office has recorded arrival and import. No second car may enter under it.",
        ),
        Verdict::Used if verification.own_arrival => (
            "ReportImport",
            "Your office has recorded the arrival; report the result of the import. No second car may enter under it.",
        ),
        Verdict::Used if verification.side() == pb::Side::Export => (
            "",
            "Customs has cleared a car under it, so no other may leave. If your office did, CheckCertificate says whether \
             RecordExit is still due. If the car is arriving abroad, ask again with SIDE_IMPORT.",
        ),
        Verdict::Used if is_arrival_taken_back => (
            "",
            "An arrival under it was taken back. Refuse the car until Chinese customs has taken the exit back and cleared it again.",
        ),
        Verdict::Used => (
            "",
            "A car has arrived under it before. Refuse a second one.",
        ),
        Verdict::Valid | Verdict::Exported if has_alert(pb::BorderAlert::OtherDestination) => (
            "",
            "The certificate is for another country, and says nothing about your rules.",
        ),
        Verdict::Valid if has_alert(pb::BorderAlert::OpenDifference) => (
            "CheckCertificate",
            "A difference between car and certificate is on record. Compare the car again.",
        ),
        Verdict::Valid if has_alert(pb::BorderAlert::MissesLastDay) => (
            "",
            "The destination would refuse the car. Ask the exporter for an earlier departure.",
        ),
        Verdict::Valid | Verdict::Exported if has_alert(pb::BorderAlert::TheftNotChecked) => {
            (AGAIN, "See the alerts, and ask again.")
        }
        Verdict::Valid | Verdict::Exported if verification.car_identity() != CarIdentity::Same => (
            AGAIN,
            "Have a person compare the car, and ask again with only its VIN.",
        ),
        Verdict::Valid if verification.reservation.is_some() => (
            "ConsumeCertificate",
            "Your office has reserved it. Use it when the car is cleared.",
        ),
        Verdict::Valid => (
            "ReserveCertificate",
            "Reserve it for the export declaration.",
        ),
        Verdict::Exported if !verification.alerts.is_empty() => (
            "RecordArrival",
            "Do not rely on the certificate alone. Record the arrival, and decide by your own rules.",
        ),
        Verdict::Exported => (
            "RecordArrival",
            "Record the arrival, and decide by your own rules.",
        ),
    }
}
