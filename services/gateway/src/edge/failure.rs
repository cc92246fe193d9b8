//! JSON errors in the form of `google.rpc.Status`, with the same details as for gRPC clients.

use std::collections::{BTreeMap, HashMap};
use std::time::Duration;

use http::{HeaderValue, Response, StatusCode, header};
use http_body_util::Full;
use serde_json::{Value, json};
use tongguan_rpc::{Body, ErrorReason, reason_name};
use tonic::{Code, Status};
use tonic_types::{ErrorDetails, FieldViolation, StatusExt as _};

use super::response::{response_with_content_type, set_header};

const DOMAIN: &str = "tongguan";

/// The status in the body of a JSON error, as an extension of the response, for the request log and for the translation.
///
/// A bare `Status` would not tell the protocol: tonic attaches one to its gRPC responses.
#[derive(Debug, Clone)]
pub(super) struct JsonErrorStatus(pub(super) Status);

/// The reason of a failed response, for the request log.
#[derive(Debug, Clone)]
pub(crate) struct FailureSummary {
    pub(crate) code: Code,
    pub(crate) message: String,
}

/// Returns an error response of the HTTP server itself.
pub(crate) fn error_response(
    http_status: StatusCode,
    code: Code,
    reason: ErrorReason,
    message: &str,
) -> Response<Body> {
    let details = ErrorDetails::with_error_info(reason_name(reason), DOMAIN, HashMap::new());
    json_error_response(
        http_status,
        &Status::with_error_details(code, message, details),
    )
}

pub(crate) fn bad_request(message: &str) -> Response<Body> {
    error_response(
        StatusCode::BAD_REQUEST,
        Code::InvalidArgument,
        ErrorReason::InvalidFields,
        message,
    )
}

/// Returns the response for a path that only takes the HTTP methods in `allow`, and HEAD with GET.
pub(crate) fn method_not_allowed(message: &str, allow: &str) -> Response<Body> {
    let mut response = error_response(
        StatusCode::METHOD_NOT_ALLOWED,
        Code::Unimplemented,
        ErrorReason::NotImplemented,
        message,
    );
    let allow = allow.replace("GET", "GET, HEAD");
    set_header(response.headers_mut(), header::ALLOW, allow);
    response
}

/// Returns the response for a status, with all its details.
pub(crate) fn grpc_status_to_http_response(status: &Status) -> Response<Body> {
    let too_large = status
        .get_details_error_info()
        .is_some_and(|info| info.reason == reason_name(ErrorReason::MessageTooLarge));
    let http_status = match status.code() {
        _ if too_large => StatusCode::PAYLOAD_TOO_LARGE,
        Code::InvalidArgument | Code::FailedPrecondition | Code::OutOfRange => {
            StatusCode::BAD_REQUEST
        }
        Code::Unauthenticated => StatusCode::UNAUTHORIZED,
        Code::PermissionDenied => StatusCode::FORBIDDEN,
        Code::NotFound => StatusCode::NOT_FOUND,
        Code::AlreadyExists | Code::Aborted => StatusCode::CONFLICT,
        Code::ResourceExhausted => StatusCode::TOO_MANY_REQUESTS,
        // Other gateways also use 499 for a call that its client cancelled.
        Code::Cancelled => StatusCode::from_u16(499).unwrap_or(StatusCode::REQUEST_TIMEOUT),
        Code::Unavailable => StatusCode::SERVICE_UNAVAILABLE,
        Code::DeadlineExceeded => StatusCode::GATEWAY_TIMEOUT,
        Code::Unimplemented => StatusCode::NOT_IMPLEMENTED,
        _ => StatusCode::INTERNAL_SERVER_ERROR,
    };

    json_error_response(http_status, status)
}

/// Returns the response, or the one for the status that refuses the call.
pub(crate) fn unwrap_or_error_response(result: Result<Response<Body>, Status>) -> Response<Body> {
    result.unwrap_or_else(|status| grpc_status_to_http_response(&status))
}

/// Returns the details of a status. A status without a reason, such as a transport error, gets the one of its code.
pub(super) fn error_details_with_default_reason(status: &Status) -> ErrorDetails {
    let mut details = status.get_error_details();
    if details.error_info().is_some() {
        return details;
    }

    let reason = reason_name(default_reason_for_code(status.code()));
    details.set_error_info(reason, DOMAIN, HashMap::new());

    let retry_helps = matches!(status.code(), Code::Unavailable | Code::ResourceExhausted);
    if retry_helps && details.retry_info().is_none() {
        // The same delay as the services name.
        details.set_retry_info(Some(Duration::from_secs(1)));
    }
    details
}

/// Returns the reason of a failed gRPC call, with the same text as in JSON.
pub(crate) fn summarize_status(status: &Status) -> FailureSummary {
    FailureSummary {
        code: status.code(),
        message: message_with_violations(&status_to_json(status)),
    }
}

/// Formats a status as JSON.
pub(crate) fn status_to_json(status: &Status) -> Value {
    json!({
        "code": status.code() as i32,
        "message": status.message(),
        "details": details_to_json(&error_details_with_default_reason(status)),
    })
}

pub(super) fn status_to_json_body(status: &Status) -> Body {
    Body::new(Full::from(status_to_json(status).to_string()))
}

/// Returns the error message, followed by the problem of each field.
fn message_with_violations(error: &Value) -> String {
    let violations = error["details"]
        .as_array()
        .into_iter()
        .flatten()
        .flat_map(|detail| detail["fieldViolations"].as_array().into_iter().flatten())
        .map(|violation| {
            format!(
                "{}: {}",
                str_or_empty(&violation["field"]),
                str_or_empty(&violation["description"])
            )
        });

    let mut parts = vec![str_or_empty(&error["message"]).to_owned()];
    parts.extend(violations);
    parts.join("; ")
}

fn str_or_empty(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

/// Returns the status as a JSON response, with `WWW-Authenticate` and `Retry-After` where they apply.
fn json_error_response(http_status: StatusCode, status: &Status) -> Response<Body> {
    let mut response = response_with_content_type("application/json", status_to_json_body(status));
    *response.status_mut() = http_status;
    response
        .extensions_mut()
        .insert(JsonErrorStatus(status.clone()));

    let headers = response.headers_mut();
    if http_status == StatusCode::UNAUTHORIZED {
        let scheme = HeaderValue::from_static("Bearer realm=\"tongguan\"");
        headers.insert(header::WWW_AUTHENTICATE, scheme);
    }
    headers.append(header::VARY, HeaderValue::from_static("accept-language"));

    let details = error_details_with_default_reason(status);
    if let Some(retry_delay) = details.retry_info().and_then(|info| info.retry_delay) {
        // The header counts whole seconds. They are rounded up, so that no client retries too early.
        let seconds = retry_delay.as_secs() + u64::from(retry_delay.subsec_nanos() > 0);
        headers.insert(header::RETRY_AFTER, seconds.into());
    }

    response
}

/// Formats details as proto3 JSON writes an `Any`. Kinds that our services never send are left out.
fn details_to_json(details: &ErrorDetails) -> Vec<Value> {
    let mut objects = Vec::new();
    if let Some(info) = details.error_info() {
        let metadata: BTreeMap<_, _> = info.metadata.iter().collect();
        objects.push(json!({
            "@type": "type.googleapis.com/google.rpc.ErrorInfo",
            "reason": info.reason, "domain": info.domain, "metadata": metadata,
        }));
    }

    if let Some(bad_request) = details.bad_request() {
        let fields = bad_request.field_violations.iter().map(violation_to_json);
        objects.push(json!({
            "@type": "type.googleapis.com/google.rpc.BadRequest",
            "fieldViolations": fields.collect::<Vec<_>>(),
        }));
    }

    if let Some(failure) = details.precondition_failure() {
        let steps = failure.violations.iter().map(|step| {
            json!({"type": step.r#type, "subject": step.subject, "description": step.description})
        });
        objects.push(json!({
            "@type": "type.googleapis.com/google.rpc.PreconditionFailure",
            "violations": steps.collect::<Vec<_>>(),
        }));
    }

    if let Some(wait) = details.retry_info().and_then(|info| info.retry_delay) {
        let wait = format!("{}s", wait.as_secs_f64());
        objects
            .push(json!({"@type": "type.googleapis.com/google.rpc.RetryInfo", "retryDelay": wait}));
    }

    if let Some(localized) = details.localized_message() {
        objects.push(json!({
            "@type": "type.googleapis.com/google.rpc.LocalizedMessage",
            "locale": localized.locale, "message": localized.message,
        }));
    }

    objects
}

fn violation_to_json(violation: &FieldViolation) -> Value {
    let mut object = json!({"field": violation.field, "description": violation.description});
    if !violation.reason.is_empty() {
        object["reason"] = json!(violation.reason);
    }
    if let Some(localized) = &violation.localized_message {
        object["localizedMessage"] =
            json!({"locale": localized.locale, "message": localized.message});
    }
    object
}

fn default_reason_for_code(code: Code) -> ErrorReason {
    match code {
        Code::InvalidArgument | Code::OutOfRange => ErrorReason::InvalidFields,
        Code::NotFound => ErrorReason::NotFound,
        Code::Unauthenticated => ErrorReason::Unauthenticated,
        Code::PermissionDenied => ErrorReason::ScopeMissing,
        Code::ResourceExhausted => ErrorReason::QuotaExceeded,
        Code::Unimplemented => ErrorReason::NotImplemented,
        Code::Unavailable => ErrorReason::PeerUnavailable,
        Code::DeadlineExceeded | Code::Cancelled => ErrorReason::DeadlineExceeded,
        _ => ErrorReason::Internal,
    }
}

/// OpenAPI entry of the error response, for paths that are not methods of a service.
pub(crate) fn error_response_schema() -> Value {
    json!({ "description": "An error.", "content": { "application/json": {
        "schema": { "$ref": "#/components/schemas/google.rpc.Status" },
    }}})
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn transport_error_gets_a_reason_and_a_retry_delay() {
        let broken = status_to_json(&Status::unavailable("the connection broke"));
        assert_eq!(broken["details"][0]["reason"], "PEER_UNAVAILABLE");
        assert_eq!(broken["details"][1]["retryDelay"], "1s");
    }
}
