//! Converts verifications of one certificate or a whole manifest from and to protobuf.

use std::collections::BTreeMap;

use tongguan_api::clearance::v1 as pb;
use tongguan_border::wire::{
    encode_comparisons, encode_decision, encode_decision_without_texts, encode_verdict,
    identify_car,
};
use tongguan_border::{BorderFacts, NextCall, ShipDecision, decide_at_border, list_facts_of_lines};
use tongguan_cars::evidence::encode_findings;
use tongguan_certificate::verify::Outcome as CheckOutcome;
use tongguan_certificate::{Reason, Report, SeenOnCar, Side, Verdict};
use tongguan_meters::count_answer;
use tongguan_rpc::{Invalid, Violations, wire};
use tongguan_vocabulary::FieldFault;

use super::alerts::{VerificationOutcome, encode_alerts};
use super::background::{encode_background, encode_decision_about_car, encode_headline};
use super::next_step;
use crate::certificates::service::requests::{ArrivalRequest, ManifestRequest};
use crate::certificates::service::verified::{
    ExportRecord, ManifestCheck, PresentedCertificate, Verification,
};
use crate::certificates::wire::warnings::{encode_caveats, warn_of_mistyped_vin};
use crate::wire::{decode_request_id, text_or_empty};

const MAX_VIN_CHARS: usize = 32;
const MAX_COLOUR_CHARS: usize = 40;
const MAX_ENGINE_TAIL_CHARS: usize = 40;
const MAX_BATTERY_TAIL_CHARS: usize = 40;
const MAX_MAKE_CHARS: usize = 100;

/// Maximum number of QR texts in one manifest.
const MAX_QR_TEXTS: usize = 5_000;

pub(crate) fn decode_verify_request(
    message: pb::VerifyCertificateRequest,
) -> Result<(PresentedCertificate, SeenOnCar, Option<Side>), Invalid> {
    use pb::verify_certificate_request::Presented;
    let mut violations = Violations::default();
    let presented = violations
        .required("presented", message.presented)
        .map(|presented| match presented {
            Presented::QrText(text) => PresentedCertificate::Text(normalise_scanned_code(text)),
            Presented::Cose(cose) => PresentedCertificate::Cose(cose.to_vec()),
        });
    let seen = decode_observed_values(&mut violations, message.seen);
    let side = decode_border_side(&mut violations, message.side);
    Ok((violations.finish_with(presented)?, seen, side))
}

pub(crate) fn decode_arrival(message: pb::RecordArrivalRequest) -> Result<ArrivalRequest, Invalid> {
    use pb::record_arrival_request::Presented;
    let mut violations = Violations::default();
    let request_id = decode_request_id(&mut violations, message.request_id);
    let presented = violations
        .required("presented", message.presented)
        .map(|presented| match presented {
            Presented::QrText(text) => PresentedCertificate::Text(normalise_scanned_code(text)),
            Presented::Cose(cose) => PresentedCertificate::Cose(cose.to_vec()),
        });
    let seen = decode_observed_values(&mut violations, message.seen);
    Ok(ArrivalRequest {
        accepts_test: message.accept_test,
        request_id,
        presented: violations.finish_with(presented)?,
        seen,
    })
}

/// Decodes the side of the border; `None` if the request names none.
fn decode_border_side(violations: &mut Violations, side: i32) -> Option<Side> {
    match pb::Side::try_from(side) {
        Ok(pb::Side::Unspecified) => None,
        Ok(pb::Side::Export) => Some(Side::Export),
        Ok(pb::Side::Import) => Some(Side::Import),
        Err(_) => {
            violations.add(
                "side",
                FieldFault::unknown_value(format!(
                    "{side} is no side: 1 is SIDE_EXPORT, 2 is SIDE_IMPORT"
                )),
            );
            None
        }
    }
}

/// Normalises a scanned code. Hand scanners add a line end, and type small letters under Caps Lock. No code contains either.
pub(crate) fn normalise_scanned_code(mut text: String) -> String {
    text.retain(|character| !matches!(character, '\r' | '\n'));
    text.make_ascii_uppercase();
    text
}

pub(crate) fn decode_observed_values(
    violations: &mut Violations,
    message: Option<pb::SeenOnCar>,
) -> SeenOnCar {
    let message = message.unwrap_or_default();
    SeenOnCar {
        vin: violations.optional_text("seen.vin", &message.vin, MAX_VIN_CHARS),
        colour: violations.optional_text("seen.colour", &message.colour, MAX_COLOUR_CHARS),
        engine_tail: violations.optional_text(
            "seen.engine_tail",
            &message.engine_tail,
            MAX_ENGINE_TAIL_CHARS,
        ),
        battery_tail: violations.optional_text(
            "seen.battery_tail",
            &message.battery_tail,
            MAX_BATTERY_TAIL_CHARS,
        ),
        make: violations.optional_text("seen.make", &message.make, MAX_MAKE_CHARS),
    }
}

pub(crate) fn decode_manifest(
    message: pb::VerifyManifestRequest,
) -> Result<ManifestRequest, Invalid> {
    let mut violations = Violations::default();
    let count = message.qr_texts.len();
    violations.check((1..=MAX_QR_TEXTS).contains(&count), "qr_texts", || {
        FieldFault::wrong_count(
            count,
            1,
            MAX_QR_TEXTS,
            format!("has {count} texts, 1 to {MAX_QR_TEXTS} are allowed"),
        )
    });
    violations.check(message.vins.len() <= MAX_QR_TEXTS, "vins", || {
        FieldFault::too_many(MAX_QR_TEXTS, format!("has more than {MAX_QR_TEXTS} VINs"))
    });
    violations.parse_each::<tongguan_vocabulary::Vin>("vins", &message.vins, MAX_QR_TEXTS);
    let side = decode_border_side(&mut violations, message.side);
    violations.finish()?;

    let texts = message
        .qr_texts
        .into_iter()
        .map(normalise_scanned_code)
        .collect();
    Ok(ManifestRequest {
        qr_texts: texts,
        vins: message.vins,
        side,
        accepts_test: message.accept_test,
    })
}

impl From<ExportRecord> for pb::Export {
    fn from(exported: ExportRecord) -> Self {
        let taken_back_at = exported
            .arrival
            .as_ref()
            .and_then(|arrival| arrival.taken_back_at);
        // Released verifiers refuse a second car by the time of the arrival, so that stays.
        let arrival = exported.arrival;
        let imported = arrival
            .as_ref()
            .and_then(|arrival| arrival.imported.clone());
        let outcome = match &imported {
            None => pb::ImportOutcome::Unspecified,
            Some(imported) if imported.accepted => pb::ImportOutcome::Accepted,
            Some(_) => pb::ImportOutcome::Refused,
        };

        Self {
            clear_time: Some(wire::timestamp(exported.at)),
            declaration_number: exported.declaration,
            arrival_time: arrival.as_ref().map(|arrival| wire::timestamp(arrival.at)),
            arrival_country: arrival.map_or_default(|arrival| arrival.country),
            arrival_take_back_time: taken_back_at.map(wire::timestamp),
            import_outcome: outcome.into(),
            import_report_time: imported
                .as_ref()
                .map(|imported| wire::timestamp(imported.at)),
            import_reason: imported.map_or_default(|imported| imported.reason),
        }
    }
}

/// The code of every check that failed; the verdict's reason first.
fn finding_codes(report: &Report) -> Vec<String> {
    let other_reasons = report
        .checks
        .iter()
        .filter(|check| check.outcome == CheckOutcome::Failed)
        .filter_map(|check| check.reason)
        .filter(|reason| *reason != report.reason);
    std::iter::once(report.reason)
        .chain(other_reasons)
        .map(|reason| reason.code().to_owned())
        .collect()
}

/// Returns the verdict and findings that the caller gets, and counts the answer.
fn summarise_verification(verified: &Verification) -> VerificationOutcome {
    let outcome = VerificationOutcome {
        verdict: encode_verdict(verified.report.verdict),
        findings: finding_codes(&verified.report),
    };
    let mut outcome = outcome.with_alerts(&verified.alerts);

    if verified.is_unconfirmed()
        && matches!(outcome.verdict, pb::Verdict::Valid | pb::Verdict::Exported)
    {
        outcome.verdict = pb::Verdict::CouldNotCheck;
        outcome
            .findings
            .insert(0, Reason::StatusUnavailable.code().to_owned());
    }

    count_answer("verification", verified.met_outage());
    outcome
}

pub(crate) fn encode_verification(
    verified: Verification,
    token_warning: Option<pb::LicenceBatchWarning>,
    issuer_contact: &str,
) -> pb::Verification {
    let outcome = summarise_verification(&verified);
    let exporter_name = text_or_empty(
        verified
            .background
            .as_ref()
            .map(|background| &background.exporter_name),
    );
    let background = encode_background(verified.background.as_ref());
    let report = verified.report;
    let online = report.freshness.asked_online;
    let compared = encode_comparisons(&report.comparisons);

    let mut warnings = encode_caveats(&verified.caveats);
    warnings.extend(warn_of_mistyped_vin(&report.comparisons));
    warnings.extend(token_warning);

    let mut response = pb::Verification {
        genuine: report.record.is_some()
            && !matches!(
                report.verdict,
                Verdict::UnknownIssuer | Verdict::NotLogged | Verdict::Malformed
            ),
        car: report.record.as_ref().map(next_step::encode_car),
        car_identity: identify_car(&compared).into(),
        exporter_name,
        issuer_contact: issuer_contact.trim().to_owned(),
        own_arrival: verified.is_own_arrival,
        next_call: String::new(),
        advice: String::new(),
        alerts: encode_alerts(&verified.alerts),
        verdict: outcome.verdict.into(),
        findings: outcome.findings,
        car_findings: encode_findings(verified.findings),
        headline: background.headline,
        sources: background.sources,
        demands: background.demands,
        conditions: background.conditions,
        reservation: verified
            .id
            .zip(verified.own_reservation)
            .map(|(id, reservation)| super::encode_reservation(id, &reservation)),
        certificate_id: text_or_empty(verified.id),
        record_json: report
            .record
            .as_ref()
            .and_then(|record| serde_json::to_string(record).ok())
            .unwrap_or_default(),
        status_time: online.then(|| wire::timestamp(verified.at)),
        status_age: online.then(pbjson_types::Duration::default),
        comparisons: compared,
        verify_time: Some(wire::timestamp(verified.at)),
        simulated: report.simulated,
        export: verified.exported.map(Into::into),
        side: encode_side(verified.side).into(),
        decision: None,
        warnings,
        differing_fields: verified.caveats.differing_fields(),
        earlier_last_day: verified
            .caveats
            .earlier_last_day
            .map(|day| wire::date(day.into())),
    };

    let mut facts = BorderFacts::from_verification(&response);
    facts.accepts_test = verified.accepts_test;
    facts.remarks.extend(verified.remarks);
    if let Some(record) = &report.record {
        facts.add_outcome(record.decision.outcome);
    }
    let (decision, next_call) = decide_at_border(&facts);

    response.advice = next_step::write_advice(&decision, next_call, &response.warnings);
    next_call
        .map_or("", NextCall::name)
        .clone_into(&mut response.next_call);
    response.decision = Some(encode_decision_about_car(
        &decision,
        verified.background.as_ref(),
    ));
    response
}

fn encode_side(side: Side) -> pb::Side {
    match side {
        Side::Export => pb::Side::Export,
        Side::Import => pb::Side::Import,
    }
}

pub(crate) fn encode_manifest(
    manifest: ManifestCheck,
    token_warning: Option<pb::LicenceBatchWarning>,
) -> pb::ManifestVerification {
    let mut counts: BTreeMap<i32, u32> = BTreeMap::new();
    let lines: Vec<pb::ManifestLine> = manifest
        .lines
        .iter()
        .enumerate()
        .map(|(row, line)| {
            let outcome = summarise_verification(line);
            let verdict: i32 = outcome.verdict.into();
            *counts.entry(verdict).or_default() += 1;
            let record = line.report.record.as_ref();
            pb::ManifestLine {
                alerts: encode_alerts(&line.alerts),
                warnings: encode_caveats(&line.caveats),
                row: row as u32,
                verdict,
                vin: text_or_empty(record.map(|record| record.vehicle.vin)),
                certificate_id: text_or_empty(line.id),
                finding: outcome.findings.into_iter().next().unwrap_or_default(),
                simulated: line.report.simulated,
                headline: line
                    .background
                    .as_ref()
                    .map(|background| encode_headline(background.headline.clone())),
                export: line.exported.clone().map(Into::into),
                decision: None,
            }
        })
        .collect();

    let mut response = pb::ManifestVerification {
        simulated: lines.iter().any(|line| line.simulated),
        counts: counts
            .into_iter()
            .map(|(verdict, lines)| pb::VerdictCount { verdict, lines })
            .collect(),
        lines,
        vins_without_certificate: manifest.without_certificate,
        vins_not_on_manifest: manifest.unlisted,
        vins_twice: manifest.duplicates,
        warnings: Vec::from_iter(token_warning),
        verify_time: Some(wire::timestamp(manifest.at)),
        ..pb::ManifestVerification::default()
    };

    let side = manifest.side.map_or(pb::Side::Unspecified, encode_side);
    let mut all_facts = list_facts_of_lines(&response, side, manifest.has_vins);
    for (facts, line) in all_facts.iter_mut().zip(manifest.lines) {
        facts.add_findings(&encode_findings(line.findings));
        facts.accepts_test = line.accepts_test;
        facts.remarks.extend(line.remarks);
        if let Some(record) = &line.report.record {
            facts.add_outcome(record.decision.outcome);
        }
    }
    let ship = ShipDecision::decide(&response, &all_facts);

    for (line, decision) in response.lines.iter_mut().zip(&ship.lines) {
        line.decision = Some(encode_decision_without_texts(decision));
    }
    response.all_valid = ship.is_all_valid();
    response.decision = Some(encode_decision(&ship.whole));
    response
}
