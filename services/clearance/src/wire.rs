//! Conversions between protobuf and domain types that all features use; decoding reports all invalid fields at once.

pub(crate) mod numbers;
pub(crate) mod pages;

use std::pin::Pin;

use futures::Stream;
use time::Date;
use tongguan_api::google::r#type::Date as PbDate;
use tongguan_rpc::{Invalid, Violations, wire};
use tongguan_vocabulary::{FieldFault, PartialDate};
use tonic::{Response, Status};
use uuid::Uuid;

pub(crate) type ResponseStream<T> = Pin<Box<dyn Stream<Item = Result<T, Status>> + Send>>;
pub(crate) type RpcResult<T> = Result<Response<T>, Status>;

const MAX_REQUEST_ID_CHARS: usize = 64;
pub(crate) const MAX_REASON_CHARS: usize = 1_000;

/// Decodes the id of a request that has no other field to check.
pub(crate) fn decode_id(field: &str, text: &str) -> Result<Uuid, Invalid> {
    let mut violations = Violations::default();
    let id = violations.parse(field, text);
    violations.finish_with(id)
}

/// Decodes an id.
pub(crate) fn decode_uuid(violations: &mut Violations, field: &str, text: &str) -> Uuid {
    violations.parse(field, text).unwrap_or_default()
}

/// Decodes the idempotency key of a write.
pub(crate) fn decode_request_id(violations: &mut Violations, text: String) -> String {
    violations.optional_text("request_id", &text, MAX_REQUEST_ID_CHARS);
    text
}

/// Decodes a reason and checks its minimum length.
pub(crate) fn decode_reason(violations: &mut Violations, text: &str, min_length: usize) -> String {
    let text = violations.text("reason", text, MAX_REASON_CHARS);
    let length = text.chars().count();
    violations.check(length == 0 || length >= min_length, "reason", || {
        FieldFault::too_short(
            min_length,
            format!("has {length} characters, at least {min_length} are required"),
        )
    });
    text
}

/// Decodes the reason for going on despite an objection; empty if none is given.
pub(crate) fn decode_override_reason(violations: &mut Violations, text: &str) -> String {
    const MIN_REASON_CHARS: usize = 10;

    let reason = violations.optional_text("override_reason", text, MAX_REASON_CHARS);
    let length = reason.chars().count();
    violations.check(
        length == 0 || length >= MIN_REASON_CHARS,
        "override_reason",
        || {
            FieldFault::too_short(
                MIN_REASON_CHARS,
                format!("has {length} characters, at least {MIN_REASON_CHARS} are required"),
            )
        },
    );
    reason
}

pub(crate) fn encode_day(date: Option<Date>) -> Option<PbDate> {
    date.map(|date| wire::date(PartialDate::from(date)))
}

pub(crate) fn encode_partial_date(date: Option<PartialDate>) -> Option<PbDate> {
    date.map(wire::date)
}

/// Encodes an optional value as text; empty if there is none.
pub(crate) fn text_or_empty(value: Option<impl ToString>) -> String {
    value.map_or_default(|value| value.to_string())
}
