//! Converts webhooks to and from proto, and formats the body of a message.

use std::mem::take;

use serde_json::json;
use time::{Duration, OffsetDateTime};
use tongguan_api::gateway::v1 as pb;
use tongguan_api::gateway::v1::{delivery, endpoint};
use tongguan_rpc::{Invalid, Violations, convert_enum, wire};
use tongguan_vocabulary::{FieldFault, Tenant};
use uuid::Uuid;

use super::encode_event;
use crate::Error;
use crate::events::domain::{
    Delivery, DeliveryState, Endpoint, EndpointState, Event, KeyRotation, LoggedAttempt,
    NewEndpoint, SignatureScheme, event_kinds_with_descriptions, format_rfc3339,
};
use crate::idempotency::{IdempotencyKey, parse_idempotency_key};
use crate::paging::PageRequest;
use crate::unix_micros::from_unix_micros;

const MAX_URL_CHARS: usize = 2_000;
const MAX_NOTE_CHARS: usize = 200;
const MAX_REQUEST_ID_CHARS: usize = 64;

convert_enum!(EndpointState, endpoint::State { Active Failing Deleted });
convert_enum!(SignatureScheme, endpoint::Signature { V1a V2a V1 });
convert_enum!(DeliveryState, delivery::State { Pending Delivered Dead });

pub(crate) fn parse_create_endpoint_request(
    mut request: pb::CreateEndpointRequest,
    caller_may_see_vins: bool,
) -> Result<(IdempotencyKey, NewEndpoint), Invalid> {
    const MAX_PREFIXES: usize = 20;

    let mut violations = Violations::default();
    let key = parse_idempotency_key(&mut violations, take(&mut request.request_id), &request);
    let url = violations.text("url", &request.url, MAX_URL_CHARS);
    let note = violations.optional_text("note", &request.note, MAX_NOTE_CHARS);

    let count = request.kind_prefixes.len();
    violations.check(count <= MAX_PREFIXES, "kind_prefixes", || {
        FieldFault::too_many(
            MAX_PREFIXES,
            format!("has {count} prefixes, at most {MAX_PREFIXES} are taken"),
        )
    });
    let mut kind_prefixes = Vec::new();
    for (index, prefix) in request.kind_prefixes.iter().take(MAX_PREFIXES).enumerate() {
        let field = format!("kind_prefixes[{index}]");
        let prefix = violations.text(&field, prefix, 100);
        let matches_a_kind = prefix.is_empty()
            || event_kinds_with_descriptions().any(|(kind, _)| kind.starts_with(&prefix));
        violations.check(matches_a_kind, &field, || {
            FieldFault::unknown_value(format!(
                "is {prefix}, and no kind of event starts with that; /docs lists them"
            ))
        });
        kind_prefixes.push(prefix);
    }

    let mut signatures = parse_signature_schemes(&mut violations, &request.signatures);
    if signatures.is_empty() {
        signatures.push(SignatureScheme::V1a);
    }
    violations.finish()?;

    let new_endpoint = NewEndpoint {
        url,
        kind_prefixes,
        note,
        sees_vins: caller_may_see_vins,
        signatures,
    };
    Ok((key, new_endpoint))
}

/// Returns each requested signature once, in the requested order.
fn parse_signature_schemes(violations: &mut Violations, numbers: &[i32]) -> Vec<SignatureScheme> {
    let mut signatures = Vec::new();
    for (index, number) in numbers.iter().enumerate() {
        match SignatureScheme::try_from(*number) {
            Ok(signature) if signatures.contains(&signature) => {}
            Ok(signature) => signatures.push(signature),
            Err(()) => violations.add(
                format!("signatures[{index}]"),
                FieldFault::unknown_value("is not SIGNATURE_V1A, SIGNATURE_V2A or SIGNATURE_V1"),
            ),
        }
    }
    signatures
}

pub(crate) fn parse_delete_request(request: &pb::DeleteEndpointRequest) -> Result<Uuid, Invalid> {
    let mut violations = Violations::default();
    violations.optional_text("request_id", &request.request_id, MAX_REQUEST_ID_CHARS);
    let id = violations.parse("endpoint", &request.endpoint);
    violations.finish_with(id)
}

pub(crate) fn parse_rotate_secret_request(
    mut request: pb::RotateSecretRequest,
) -> Result<(IdempotencyKey, KeyRotation), Invalid> {
    let mut violations = Violations::default();
    let key = parse_idempotency_key(&mut violations, take(&mut request.request_id), &request);
    let id = violations.parse("endpoint", &request.endpoint);

    let overlap = match request.overlap {
        None => Duration::DAY,
        Some(requested) => Duration::seconds(requested.seconds)
            .saturating_add(Duration::nanoseconds(requested.nanos.into())),
    };
    let is_in_range = (Duration::ZERO..=Duration::days(7)).contains(&overlap);
    violations.check(is_in_range, "overlap", || {
        FieldFault::out_of_range("0s", "604800s", "is not between 0 and 7 days")
    });

    let rotation = KeyRotation {
        signatures: parse_signature_schemes(&mut violations, &request.signatures),
        endpoint: violations.finish_with(id)?,
        overlap,
    };
    Ok((key, rotation))
}

pub(crate) fn parse_resend_request(
    mut request: pb::ResendDeliveryRequest,
) -> Result<(IdempotencyKey, Uuid), Invalid> {
    let mut violations = Violations::default();
    let key = parse_idempotency_key(&mut violations, take(&mut request.request_id), &request);
    let id = violations.parse("delivery", &request.delivery);
    Ok((key, violations.finish_with(id)?))
}

pub(crate) fn parse_send_test_event_request(
    mut request: pb::SendTestEventRequest,
) -> Result<(IdempotencyKey, Uuid), Invalid> {
    let mut violations = Violations::default();
    let key = parse_idempotency_key(&mut violations, take(&mut request.request_id), &request);
    let id = violations.parse("endpoint", &request.endpoint);
    Ok((key, violations.finish_with(id)?))
}

pub(crate) fn parse_delivery_id(request: &pb::ListAttemptsRequest) -> Result<Uuid, Invalid> {
    let mut violations = Violations::default();
    let id = violations.parse("delivery", &request.delivery);
    violations.finish_with(id)
}

pub(crate) fn encode_attempts(attempts: Vec<LoggedAttempt>) -> pb::ListAttemptsResponse {
    let attempts = attempts.into_iter().map(|attempt| pb::Attempt {
        time: Some(wire::timestamp(from_unix_micros(attempt.micros))),
        status: attempt.status.into(),
        failure: attempt.failure,
        response: attempt.response,
    });
    pb::ListAttemptsResponse {
        attempts: attempts.collect(),
    }
}

/// Returns the idempotency key, and the endpoint with the time from which its undelivered messages are to be sent again.
pub(crate) fn parse_resend_since_request(
    mut request: pb::RecoverSinceRequest,
) -> Result<(IdempotencyKey, (Uuid, OffsetDateTime)), Invalid> {
    let mut violations = Violations::default();
    let key = parse_idempotency_key(&mut violations, take(&mut request.request_id), &request);
    let id = violations.parse("endpoint", &request.endpoint);

    let since = violations.required("since", request.since);
    let instant = since.as_ref().and_then(wire::instant);
    violations.check(since.is_none() || instant.is_some(), "since", || {
        FieldFault::invalid_timestamp("is not a valid timestamp")
    });
    Ok((key, violations.finish_with(id.zip(instant))?))
}

pub(crate) fn parse_list_endpoints_request(
    tenant: &Tenant,
    request: &pb::ListEndpointsRequest,
) -> Result<PageRequest, Error> {
    let query = ["endpoints", tenant.as_str()];
    PageRequest::parse(&query, &request.page_token, request.page_size, 100)
}

/// A request for a page of an endpoint's deliveries.
pub(crate) struct DeliveriesQuery {
    pub(crate) endpoint: Uuid,
    pub(crate) state: Option<DeliveryState>,
    pub(crate) page: PageRequest,
}

pub(crate) fn parse_list_deliveries_request(
    tenant: &Tenant,
    request: &pb::ListDeliveriesRequest,
) -> Result<DeliveriesQuery, Error> {
    let mut violations = Violations::default();
    let id = violations.parse::<Uuid>("endpoint", &request.endpoint);
    let state = DeliveryState::try_from(request.state).ok();
    violations.check(request.state == 0 || state.is_some(), "state", || {
        FieldFault::unknown_value("is no state of a delivery")
    });
    let id = violations.finish_with(id)?;

    let state_name = state.map_or("", DeliveryState::as_str);
    let query = ["deliveries", tenant.as_str(), &id.to_string(), state_name];
    let page = PageRequest::parse(&query, &request.page_token, request.page_size, 1_000)?;
    Ok(DeliveriesQuery {
        endpoint: id,
        state,
        page,
    })
}

pub(crate) fn encode_endpoints(
    page: &PageRequest,
    rows: Vec<Endpoint>,
    now: OffsetDateTime,
) -> pb::ListEndpointsResponse {
    let (rows, next_page_token) = page.cut_to_page_with_next_token(rows, |last| last.id);
    pb::ListEndpointsResponse {
        endpoints: rows
            .into_iter()
            .map(|row| encode_endpoint(row, now))
            .collect(),
        next_page_token,
    }
}

pub(crate) fn encode_deliveries(
    page: &PageRequest,
    rows: Vec<Delivery>,
) -> pb::ListDeliveriesResponse {
    let (rows, next_page_token) = page.cut_to_page_with_next_token(rows, |last| last.id);
    pb::ListDeliveriesResponse {
        deliveries: rows.into_iter().map(encode_delivery).collect(),
        next_page_token,
    }
}

/// Converts an endpoint with its secret, for the caller who created or rotated it.
pub(crate) fn encode_endpoint_with_secret(
    secret: Option<String>,
    stored: Endpoint,
    now: OffsetDateTime,
) -> pb::Endpoint {
    pb::Endpoint {
        secret: secret.unwrap_or_default(),
        ..encode_endpoint(stored, now)
    }
}

pub(crate) fn encode_endpoint(endpoint: Endpoint, now: OffsetDateTime) -> pb::Endpoint {
    let keys = endpoint
        .active_keys(now)
        .map(|key| format!("whpk_{}", key.public));
    pb::Endpoint {
        id: endpoint.id.to_string(),
        public_keys: keys.collect(),
        url: endpoint.url,
        kind_prefixes: endpoint.kind_prefixes,
        state: endpoint.state.into(),
        note: endpoint.note,
        create_time: Some(wire::timestamp(endpoint.created)),
        delivered_through: endpoint.delivered_through,
        signatures: endpoint.signatures.into_iter().map(i32::from).collect(),
        secret: String::new(),
        created_by: endpoint.created_by,
    }
}

pub(crate) fn encode_delivery(delivery: Delivery) -> pb::Delivery {
    let is_pending = delivery.state == DeliveryState::Pending;
    pb::Delivery {
        id: delivery.id.to_string(),
        endpoint: delivery.endpoint.to_string(),
        event: delivery.event.to_string(),
        kind: delivery.kind,
        state: delivery.state.into(),
        attempts: delivery.attempts,
        next_attempt_time: is_pending.then(|| wire::timestamp(delivery.next_attempt)),
        last_status: delivery.last_status.into(),
        last_failure: delivery.last_failure,
        create_time: Some(wire::timestamp(delivery.created)),
    }
}

/// Returns the body in the format of Standard Webhooks: the event's kind and time, and the event as ListEvents shows it.
pub(crate) fn webhook_body(event: &Event, include_vins: bool) -> String {
    let encoded = encode_event(event.clone(), include_vins);
    let mut data = serde_json::to_value(encoded).unwrap_or_default();
    // Formats the time with `Z`, as in the event's hash and in REST responses.
    data["recordTime"] = json!(format_rfc3339(event.at));

    let body = json!({"type": event.kind, "timestamp": data["recordTime"], "data": data});
    super::write_events_as_json(&body).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn event_kind_prefix_of_an_endpoint_is_trimmed() {
        let request = pb::CreateEndpointRequest {
            url: "https://market.example/in".to_owned(),
            kind_prefixes: vec![" case. ".to_owned()],
            ..Default::default()
        };

        let (_, new_endpoint) = parse_create_endpoint_request(request, false).unwrap();
        assert_eq!(new_endpoint.kind_prefixes, ["case."]);
    }

    #[test]
    fn key_rotation_overlap_outside_0_to_7_days_is_refused() {
        let refusal = |seconds, nanos| {
            let request = pb::RotateSecretRequest {
                endpoint: Uuid::nil().to_string(),
                overlap: Some(pbjson_types::Duration { seconds, nanos }),
                ..Default::default()
            };
            parse_rotate_secret_request(request)
                .err()
                .map(|error| error.to_string())
        };

        assert_eq!(refusal(60, 0), None);
        for (seconds, nanos) in [(i64::MAX, i32::MAX), (i64::MIN, i32::MIN), (604_800, 1)] {
            let refusal = refusal(seconds, nanos).unwrap();
            assert!(refusal.contains("overlap"), "{refusal}");
        }
    }
}
