//! Converts between protobuf and domain types; decoding reports all wrong fields at once.

mod attestation;
mod batch;
mod bodies;
mod canonical;
mod catalogue;
mod drafts;
mod entered_numbers;
mod enums;
mod events;
mod evidence;
mod form;
mod report;
mod responses;
mod review;
mod vehicle;
mod vin_plate;

use tongguan_api::inspection::v1 as pb;
use tongguan_rpc::{Invalid, Violations, wire};
use tongguan_vocabulary::FieldFault;
use uuid::Uuid;

use crate::domain::inspection::Inspection;
use crate::domain::vehicle::Category;
use crate::service::{DismissRequest, ReviewRequest, SubmitRequest, WithdrawRequest};
use crate::store::{AnomalyFilter, InspectionFilter};

pub(crate) use batch::{decode_report_batch, decode_vin_batch};
pub(crate) use bodies::{
    decode_inspection_body_update, decode_new_inspection_body, decode_suspension,
};
pub(crate) use catalogue::encode_catalogue;
pub(crate) use drafts::{decode_draft, draft_to_submission, encode_draft};
pub(crate) use events::{encode_event, encode_officer_accesses};
pub(crate) use evidence::{decode_chunk, decode_sha256, decode_upload_header, encode_file_stream};
pub(crate) use form::{decode_comparison_request, decode_form_request, encode_comparison};
pub(crate) use responses::encode_verdict;
pub(crate) use vin_plate::decode_plate_request;

const MAX_REQUEST_ID_CHARS: usize = 64;
const MAX_REASON_CHARS: usize = 500;
const MAX_STANDARD_CHARS: usize = 40;

/// Refuses a period that ends before it begins.
fn check_period(
    violations: &mut Violations,
    field: &str,
    from: Option<time::Date>,
    until: Option<time::Date>,
) {
    if let (Some(from), Some(until)) = (from, until) {
        violations.check(from <= until, field, || {
            FieldFault::too_early(until, from, format!("{until} is before {from}"))
        });
    }
}

/// Refuses a list that is too long, and shortens it, so that the rest is still checked.
fn check_and_truncate_list<T>(
    violations: &mut Violations,
    field: &str,
    mut entries: Vec<T>,
    max_entries: usize,
) -> Vec<T> {
    let count = entries.len();
    violations.check(count <= max_entries, field, || {
        FieldFault::too_many(
            max_entries,
            format!("has {count} entries; at most {max_entries} are allowed"),
        )
    });
    entries.truncate(max_entries);
    entries
}

/// Reads the idempotency key.
fn decode_request_id(violations: &mut Violations, text: &str) -> String {
    violations.optional_text("request_id", text, MAX_REQUEST_ID_CHARS)
}

/// Parses the id in a request.
pub(crate) fn decode_id(text: &str) -> Result<Uuid, Invalid> {
    let mut violations = Violations::default();
    let id = violations.parse("id", text);
    violations.finish_with(id)
}

/// Parses an optional id.
pub(crate) fn decode_optional_id(field: &str, text: &str) -> Result<Option<Uuid>, Invalid> {
    let mut violations = Violations::default();
    let id = violations.optional_parse(field, text);
    violations.finish()?;
    Ok(id)
}

/// Decodes a report to submit. The second value is the canonical report that the body must sign; it is empty unless this is
/// a dry run.
pub(crate) fn decode_submission(
    message: pb::SubmitInspectionRequest,
) -> Result<(SubmitRequest, String), Invalid> {
    let mut violations = Violations::default();
    let key = decode_request_id(&mut violations, &message.request_id);
    let mut request = decode_signed_report(violations, key, message.report, message.signature)?;
    request.validate_only = message.validate_only;

    let canonical_report = if request.validate_only {
        String::from_utf8_lossy(&request.canonical).into_owned()
    } else {
        String::new()
    };
    Ok((request, canonical_report))
}

/// Decodes a corrected report that replaces another one.
pub(crate) fn decode_correction(
    message: pb::SupersedeInspectionRequest,
) -> Result<SubmitRequest, Invalid> {
    let mut violations = Violations::default();
    let key = decode_request_id(&mut violations, &message.request_id);
    let id: Option<Uuid> = violations.parse("id", &message.id);
    let reason = violations.text("reason", &message.reason, MAX_REASON_CHARS);
    let mut request = decode_signed_report(violations, key, message.report, message.signature)?;

    // Without an id nothing can be looked up, so only the errors so far are returned.
    let Some(id) = id else {
        return Err(Invalid(request.violations));
    };
    request.replaces = Some((id, reason));
    Ok(request)
}

/// Decodes a report with its detached signature. Invalid fields do not fail the call as long as the report can be judged:
/// they are kept in the request, so that one response names all errors.
fn decode_signed_report(
    mut violations: Violations,
    request_id: String,
    report: Option<pb::InspectionReport>,
    jws: String,
) -> Result<SubmitRequest, Invalid> {
    let mut conversion_notices = Vec::new();
    let report = violations
        .required("report", report)
        .and_then(|mut report| {
            conversion_notices =
                entered_numbers::parse_entered_measurements(&mut violations, &mut report);
            report::decode_report(&mut violations, report)
        });
    let Some(report) = report else {
        return violations.finish_with(None);
    };

    let canonical = canonical::to_canonical_json(&report);
    violations.check(canonical.is_some(), "report", || {
        FieldFault::malformed("cannot be converted to JSON for signing")
    });

    let invalid = violations.finish().err();
    Ok(SubmitRequest {
        request_id,
        report,
        canonical: canonical.unwrap_or_default(),
        jws,
        conversion_notices,
        violations: invalid.map_or_else(Vec::new, |invalid| invalid.0),
        validate_only: false,
        replaces: None,
    })
}

/// Encodes an inspection as a dry run shows it, with the bytes to sign.
pub(crate) fn encode_with_canonical_report(
    inspection: Inspection,
    canonical_report: String,
) -> pb::Inspection {
    pb::Inspection {
        canonical_report,
        ..inspection.into()
    }
}

pub(crate) fn decode_review(message: &pb::ResolveAnomalyRequest) -> Result<ReviewRequest, Invalid> {
    let mut violations = Violations::default();
    let idempotency_key = decode_request_id(&mut violations, &message.request_id);
    let id = violations.parse("id", &message.id);
    let verdict = violations.enumeration("verdict", message.verdict);
    let reason = violations.text("reason", &message.reason, MAX_REASON_CHARS);
    let (id, verdict) = violations.finish_with(id.zip(verdict))?;

    Ok(ReviewRequest {
        request_id: idempotency_key,
        id,
        verdict,
        reason,
    })
}

pub(crate) fn decode_withdrawal(
    message: &pb::WithdrawInspectionRequest,
) -> Result<WithdrawRequest, Invalid> {
    let mut violations = Violations::default();
    let idempotency_key = decode_request_id(&mut violations, &message.request_id);
    let id = violations.parse("id", &message.id);
    let reason = violations.text("reason", &message.reason, MAX_REASON_CHARS);
    let id = violations.finish_with(id)?;

    Ok(WithdrawRequest {
        request_id: idempotency_key,
        id,
        reason,
    })
}

pub(crate) fn decode_dismissal(
    message: &pb::DismissFindingsRequest,
) -> Result<DismissRequest, Invalid> {
    let mut violations = Violations::default();
    let request_id = decode_request_id(&mut violations, &message.request_id);
    let id = violations.parse("id", &message.id);
    let reason = violations.text("reason", &message.reason, MAX_REASON_CHARS);
    let id = violations.finish_with(id)?;

    Ok(DismissRequest {
        request_id,
        id,
        reason,
        undo: message.undo,
    })
}

/// Decodes a filter of inspections.
pub(crate) fn decode_inspection_filter(
    message: &pb::ListInspectionsRequest,
) -> Result<InspectionFilter, Invalid> {
    let mut violations = Violations::default();
    let state = violations.optional_enumeration("state", message.state);
    let filter = InspectionFilter {
        vin: violations.optional_parse("vin", &message.vin),
        body: violations.optional_parse("body", &message.body),
        state,
        verdict: violations.optional_enumeration("verdict", message.verdict),
        // A month or year as a bound includes all of its days.
        tested_from: violations
            .optional_date("tested_from", message.tested_from)
            .map(|date| date.first().into()),
        tested_until: violations
            .optional_date("tested_until", message.tested_until)
            .map(|date| date.last().into()),
        under_review: message.under_review,
        usable_on: violations
            .optional_day("usable_on", message.usable_on)
            .map(Into::into),
    };

    violations.finish()?;
    Ok(filter)
}

/// Decodes a filter of anomalies.
pub(crate) fn decode_anomaly_filter(
    message: &pb::ListAnomaliesRequest,
) -> Result<AnomalyFilter, Invalid> {
    let mut violations = Violations::default();
    let kind = violations.optional_enumeration("kind", message.kind);
    let mut instant = |field: &str, at: &Option<pbjson_types::Timestamp>| {
        at.as_ref()
            .and_then(|at| violations.required(field, wire::instant(at)))
    };
    let found_from = instant("found_from", &message.found_from);
    let found_until = instant("found_until", &message.found_until);

    let filter = AnomalyFilter {
        only_blocking: message.only_blocking,
        kind,
        inspection: violations.optional_parse("inspection", &message.inspection),
        body: violations.optional_parse("body", &message.body),
        vin: violations.optional_parse("vin", &message.vin),
        standing: violations.optional_enumeration("state", message.state),
        found_from,
        found_until,
    };
    violations.finish()?;
    Ok(filter)
}

/// Validates a catalogue request; returns its category, or `None` for all categories.
pub(crate) fn decode_catalogue_request(
    message: &pb::GetCatalogueRequest,
) -> Result<Option<Category>, Invalid> {
    let mut violations = Violations::default();
    violations.text("standard", &message.standard, MAX_STANDARD_CHARS);
    let category = violations.optional_enumeration("category", message.category);
    violations.finish()?;
    Ok(category)
}

/// True if the text is a SHA-256 in lower-case hexadecimal.
fn is_sha256(text: &str) -> bool {
    text.len() == 64
        && text
            .bytes()
            .all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f'))
}
