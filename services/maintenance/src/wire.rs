//! Decodes requests of the maintenance lookup and reports all wrong fields at once; the modules below encode responses.

mod enums;
pub(crate) mod history;
pub(crate) mod odometer;
pub(crate) mod operation;
pub(crate) mod provider;
pub(crate) mod sources;

use std::time::Duration;

use prost::Message;
use tongguan_api::maintenance::v1 as pb;
use tongguan_rpc::{Violations, wire as shared};
use tongguan_vocabulary::{FieldFault, PartialDate, StreamCursor, Vin};
use uuid::Uuid;

use crate::domain::history::CallerSuppliedFacts;
use crate::domain::lookup::{Consent, LookupRequest};
use crate::domain::text;
use crate::error::Error;
use crate::service::{PurgeRequest, StartLookupRequest};

const MAX_REQUEST_ID_CHARS: usize = 64;
const MAX_PLATE_CHARS: usize = 12;
const MAX_ID_CHARS: usize = 64;
const MAX_CONSENT_CHARS: usize = 64;
const MAX_REASON_CHARS: usize = 200;

/// Maximum number of readings in one lookup request.
const MAX_READINGS: usize = 200;

pub(crate) fn decode_lookup_request(
    message: pb::LookupHistoryRequest,
) -> Result<LookupRequest, Error> {
    decode_lookup_fields("", message, Violations::default())
}

pub(crate) fn decode_vins(message: &pb::BatchFindAnswersRequest) -> Result<Vec<Vin>, Error> {
    const MAX_VINS: usize = 500;

    let mut violations = Violations::default();
    violations.check(message.vins.len() <= MAX_VINS, "vins", || {
        FieldFault::too_many(MAX_VINS, format!("has more than {MAX_VINS} VINs"))
    });
    let vins = violations.parse_each("vins", &message.vins, MAX_VINS);
    violations.finish()?;
    Ok(vins)
}

/// Decodes the field `lookup` of a request, adding to the `violations` found so far.
pub(crate) fn decode_inner_lookup(
    message: Option<pb::LookupHistoryRequest>,
    mut violations: Violations,
) -> Result<LookupRequest, Error> {
    match violations.required("lookup", message) {
        Some(lookup) => decode_lookup_fields("lookup.", lookup, violations),
        None => Ok(violations.finish_with(None)?),
    }
}

pub(crate) fn encode_answer_event(vin: String, cursor: StreamCursor) -> pb::AnswerEvent {
    pb::AnswerEvent {
        vin,
        resume_token: cursor.token,
    }
}

pub(crate) fn decode_start_request(
    mut message: pb::StartLookupRequest,
) -> Result<StartLookupRequest, Error> {
    let mut violations = Violations::default();
    let request_id = std::mem::take(&mut message.request_id);
    let request_id = violations.optional_text("request_id", &request_id, MAX_REQUEST_ID_CHARS);
    let canonical = message.encode_to_vec();

    let deadline = message.deadline.as_ref().and_then(|deadline| {
        let instant = shared::instant(deadline);
        violations.check(instant.is_some(), "deadline", || {
            FieldFault::malformed("out of range")
        });
        instant
    });

    let request = LookupRequest {
        wait_ms: None,
        ..decode_inner_lookup(message.lookup, violations)?
    };
    Ok(StartLookupRequest {
        request_id,
        canonical,
        lookup: request,
        deadline,
    })
}

/// Decodes a lookup request, adding to the `violations` found so far. `path` is the prefix of its field names in errors.
fn decode_lookup_fields(
    path: &str,
    message: pb::LookupHistoryRequest,
    mut violations: Violations,
) -> Result<LookupRequest, Error> {
    const MAX_SOURCES: usize = 40;
    const MAX_WAIT_MS: u64 = 30_000;

    let field_path = |field: &str| format!("{path}{field}");
    let vin: Option<Vin> = violations.parse(&field_path("vin"), &message.vin);
    let plate = violations.optional_text(&field_path("plate"), &message.plate, MAX_PLATE_CHARS);
    let purpose = violations.enumeration(&field_path("purpose"), message.purpose);
    violations.check(
        message.sources.len() <= MAX_SOURCES,
        &field_path("sources"),
        || FieldFault::too_many(MAX_SOURCES, format!("has more than {MAX_SOURCES} ids")),
    );

    let wait_ms = decode_duration_as_millis(
        &mut violations,
        &field_path("wait"),
        message.wait,
        MAX_WAIT_MS,
    );
    let ten_years_ms = 3_650 * 86_400_000;
    let max_age = decode_duration_as_millis(
        &mut violations,
        &field_path("max_age"),
        message.max_age,
        ten_years_ms,
    );
    let readings = odometer::decode_readings(
        &mut violations,
        &field_path("readings"),
        message.readings,
        MAX_READINGS,
    );
    let first_registered =
        violations.optional_date(&field_path("first_registered"), message.first_registered);

    let consent = message
        .consent
        .and_then(|message| decode_consent(&mut violations, &field_path("consent"), message));

    let (vin, purpose) = violations.finish_with(vin.zip(purpose))?;
    Ok(LookupRequest {
        vin,
        // A missing consent has an error of its own, because no field is wrong.
        consent: consent.ok_or(Error::ConsentRequired)?,
        purpose,
        sources: message.sources,
        wait_ms,
        max_age_s: max_age.map(|millis| millis / 1_000),
        known: CallerSuppliedFacts {
            plate: text::normalise_plate(&plate),
            readings,
            first_registered,
            commercial: message.commercial,
            imported: message.imported,
        },
    })
}

fn decode_consent(
    violations: &mut Violations,
    field: &str,
    message: pb::Consent,
) -> Option<Consent> {
    let is_allowed =
        |character: char| character.is_ascii_alphanumeric() || "-_.:".contains(character);
    let id = violations.text(&format!("{field}.id"), &message.id, MAX_ID_CHARS);
    violations.check(
        message.id.chars().all(is_allowed),
        &format!("{field}.id"),
        || {
            FieldFault::wrong_characters(
                "A–Z a–z 0–9 - _ . :",
                "holds characters other than letters, digits, \"-\", \"_\", \".\" and \":\"",
            )
        },
    );

    let basis = violations.enumeration(&format!("{field}.basis"), message.basis);
    let day: Option<PartialDate> = violations.date(&format!("{field}.given"), message.given);
    let valid_until =
        violations.optional_date(&format!("{field}.valid_until"), message.valid_until);

    let length = message.document_sha256.len();
    violations.check(
        matches!(length, 0 | 32),
        &format!("{field}.document_sha256"),
        || FieldFault::malformed(format!("has {length} bytes, a SHA-256 has 32")),
    );

    Some(Consent {
        id,
        basis: basis?,
        given: day?,
        valid_until,
        document_sha256: hex::encode(&message.document_sha256),
    })
}

/// Converts an optional duration to milliseconds. A negative one, or one above `max_ms`, adds a violation.
fn decode_duration_as_millis(
    violations: &mut Violations,
    field: &str,
    duration: Option<pbjson_types::Duration>,
    max_ms: u64,
) -> Option<u64> {
    let millis = Duration::try_from(duration?)
        .ok()
        .and_then(|duration| u64::try_from(duration.as_millis()).ok())
        .filter(|millis| *millis <= max_ms);

    violations.check(millis.is_some(), field, || {
        FieldFault::out_of_range(
            0,
            max_ms / 1_000,
            format!("must be 0 to {} s", max_ms / 1_000),
        )
    });
    millis
}

/// Reads the id of a lookup, with or without the prefix `lookups/` or `operations/`.
pub(crate) fn decode_lookup_id(text: &str) -> Result<Uuid, Error> {
    let bare = text
        .strip_prefix("lookups/")
        .or_else(|| text.strip_prefix("operations/"))
        .unwrap_or(text);
    let mut violations = Violations::default();
    let id = violations.parse::<Uuid>("lookup", bare);
    Ok(violations.finish_with(id)?)
}

pub(crate) fn decode_purge_request(
    mut message: pb::PurgeHistoryRequest,
) -> Result<PurgeRequest, Error> {
    let mut violations = Violations::default();
    let request_id = std::mem::take(&mut message.request_id);
    let request_id = violations.optional_text("request_id", &request_id, MAX_REQUEST_ID_CHARS);
    let canonical = message.encode_to_vec();

    let vin = violations.parse("vin", &message.vin);
    let consent = violations.optional_text("consent", &message.consent, MAX_CONSENT_CHARS);
    let reason = violations.text("reason", &message.reason, MAX_REASON_CHARS);
    let vin = violations.finish_with(vin)?;

    Ok(PurgeRequest {
        request_id,
        canonical,
        vin,
        consent,
        reason,
    })
}
