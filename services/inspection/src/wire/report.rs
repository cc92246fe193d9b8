//! Decodes inspection reports.

use time::{Date, OffsetDateTime};
use tongguan_api::inspection::v1 as pb;
use tongguan_rpc::{Violations, wire};
use tongguan_vocabulary::{FieldFault, PartialDate, day_in_china};

use super::{attestation, check_and_truncate_list, is_sha256, vehicle};
use crate::domain::report::{Evidence, Finding, FindingResult, Measurement, Report};
use crate::domain::standard::normalise_standard_name;

const MAX_REPORT_NUMBER_CHARS: usize = 64;
const MAX_STANDARD_CHARS: usize = 40;
const MAX_INSPECTOR_CHARS: usize = 32;
const MAX_ITEM_CHARS: usize = 64;
const MAX_POSITION_CHARS: usize = 32;
const MAX_UNIT_CHARS: usize = 16;
const MAX_NOTE_CHARS: usize = 500;
const MAX_SHOT_CHARS: usize = 40;

/// Decodes a report and notes every wrong field. A wrong body, day or VIN gets a placeholder: a report with errors is judged
/// only to name the other errors.
pub(super) fn decode_report(
    violations: &mut Violations,
    message: pb::InspectionReport,
) -> Option<Report> {
    let body = violations.parse("report.body", &message.body);
    let report_number = violations.text(
        "report.report_number",
        &message.report_number,
        MAX_REPORT_NUMBER_CHARS,
    );
    let standard = normalise_standard_name(&violations.text(
        "report.standard",
        &message.standard,
        MAX_STANDARD_CHARS,
    ));
    let date = violations.day("report.date", message.date);
    let times = decode_start_and_end_time(violations, &message, date);

    let inspector = violations.text("report.inspector", &message.inspector, MAX_INSPECTOR_CHARS);
    // A code in ASCII cannot be a Chinese name, and a name in Latin letters has a space.
    let is_code = inspector
        .bytes()
        .all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
    violations.check(is_code, "report.inspector", || {
        FieldFault::wrong_characters(
            "A–Z a–z 0–9 -",
            "must be a code of letters, digits and dashes, not a name",
        )
    });

    let vehicle = violations
        .required("report.vehicle", message.vehicle)
        .and_then(|vehicle| vehicle::decode_vehicle(violations, vehicle));
    let measurements = decode_measurements(violations, message.measurements);
    let findings = decode_findings(violations, message.findings);
    let evidence = decode_evidence(violations, message.evidence);

    let claimed =
        violations.optional_enumeration("report.claimed_verdict", message.claimed_verdict);
    let reinspection_of =
        violations.optional_parse("report.reinspection_of", &message.reinspection_of);
    let valid_until = violations.optional_day("report.valid_until", message.valid_until);
    if let (Some(date), Some(until)) = (date, valid_until) {
        violations.check(date <= until, "report.valid_until", || {
            FieldFault::too_early(until, date, format!("{until} is before the test of {date}"))
        });
    }
    if !message.client.is_empty() {
        violations.credit_code("report.client", &message.client);
    }

    Some(Report {
        body: body.unwrap_or_default(),
        report_number,
        standard,
        date: date.unwrap_or(Date::MAX).into(),
        times,
        inspector,
        vehicle: vehicle?,
        measurements,
        findings,
        evidence,
        claimed,
        reinspection_of,
        valid_until: valid_until.map(PartialDate::from),
        client: message.client,
        registration: attestation::decode_registration(violations, message.registration, date),
    })
}

/// Decodes the start and end of the test. Both or neither must be given, and the test must start on the report's `date` in
/// China.
fn decode_start_and_end_time(
    violations: &mut Violations,
    message: &pb::InspectionReport,
    date: Option<Date>,
) -> Option<(OffsetDateTime, OffsetDateTime)> {
    let (start, end) = match (&message.start_time, &message.end_time) {
        (None, None) => return None,
        (Some(start), Some(end)) => (start, end),
        (Some(_), None) => {
            violations.add(
                "report.end_time",
                FieldFault::required("is required with start_time"),
            );
            return None;
        }
        (None, Some(_)) => {
            violations.add(
                "report.start_time",
                FieldFault::required("is required with end_time"),
            );
            return None;
        }
    };

    let start = violations.required("report.start_time", wire::instant(start))?;
    let end = violations.required("report.end_time", wire::instant(end))?;
    violations.check(start < end, "report.end_time", || {
        FieldFault::dates_out_of_order("is not after start_time")
    });

    let day = day_in_china(start);
    let is_same_day = date.is_none_or(|date| date == day);
    violations.check(is_same_day, "report.start_time", || {
        FieldFault::contradictory(format!(
            "is on {day} in China, not on the day of the report"
        ))
    });
    Some((start, end))
}

/// Decodes the measurements of a report. An invalid one adds a violation but stays in the list, so that indices remain
/// right.
fn decode_measurements(
    violations: &mut Violations,
    messages: Vec<pb::Measurement>,
) -> Vec<Measurement> {
    const MAX_MEASUREMENTS: usize = 500;

    check_and_truncate_list(
        violations,
        "report.measurements",
        messages,
        MAX_MEASUREMENTS,
    )
    .into_iter()
    .enumerate()
    .map(|(index, message)| {
        let path = format!("report.measurements[{index}]");
        let value = message.value.unwrap_or_default();
        violations.check(value.is_finite(), &format!("{path}.value"), || {
            FieldFault::not_a_number("is not a number")
        });

        Measurement {
            item: violations.text(&format!("{path}.item"), &message.item, MAX_ITEM_CHARS),
            position: violations.optional_text(
                &format!("{path}.position"),
                &message.position,
                MAX_POSITION_CHARS,
            ),
            // Turns -0.0 into 0.0: both are equal, but print differently.
            value: value + 0.0,
            unit: violations.text(&format!("{path}.unit"), &message.unit, MAX_UNIT_CHARS),
            is_zero: message.value == Some(0.0),
        }
    })
    .collect()
}

fn decode_findings(violations: &mut Violations, messages: Vec<pb::Finding>) -> Vec<Finding> {
    const MAX_FINDINGS: usize = 200;

    let messages = check_and_truncate_list(violations, "report.findings", messages, MAX_FINDINGS);

    let mut findings = Vec::new();
    for (index, message) in messages.into_iter().enumerate() {
        let path = format!("report.findings[{index}]");
        let item = violations.text(&format!("{path}.item"), &message.item, MAX_ITEM_CHARS);
        let note = violations.optional_text(&format!("{path}.note"), &message.note, MAX_NOTE_CHARS);
        // A finding without a valid result stays, so that the others keep their numbers.
        let result = violations
            .enumeration(&format!("{path}.result"), message.result)
            .unwrap_or(FindingResult::Conforming);
        findings.push(Finding {
            item,
            found: result,
            note,
        });
    }
    findings
}

/// Decodes the references to photographs and documents; each hash may occur once.
fn decode_evidence(violations: &mut Violations, messages: Vec<pb::Evidence>) -> Vec<Evidence> {
    const MAX_FILES: usize = 100;

    let messages = check_and_truncate_list(violations, "report.evidence", messages, MAX_FILES);

    let mut evidence: Vec<Evidence> = Vec::new();
    for (index, message) in messages.into_iter().enumerate() {
        let path = format!("report.evidence[{index}]");
        violations.check(
            is_sha256(&message.sha256),
            &format!("{path}.sha256"),
            || FieldFault::invalid_sha256("is not 64 lower-case hexadecimal digits"),
        );
        let is_duplicate = evidence.iter().any(|other| other.sha256 == message.sha256);
        violations.check(!is_duplicate, &format!("{path}.sha256"), || {
            FieldFault::duplicate("is given twice")
        });

        evidence.push(Evidence {
            sha256: message.sha256,
            shot: violations.text(&format!("{path}.shot"), &message.shot, MAX_SHOT_CHARS),
        });
    }
    evidence
}
