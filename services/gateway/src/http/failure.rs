//! JSON errors in the form of `google.rpc.Status`, with the same details as for gRPC clients.

use std::collections::BTreeMap;
use std::time::Duration;

use http::{HeaderValue, Response, StatusCode, header};
use http_body_util::Full;
use serde_json::{Value, json};
use tongguan_rpc::{Body, ErrorReason, reason_name};
use tonic::{Code, Status};
use tonic_types::{ErrorDetails, StatusExt as _};

use super::answer::{set_header, typed};

/// The reason of a failed response, attached to it for the request log.
#[derive(Debug, Clone)]
pub(crate) struct Failure {
    pub(crate) code: Code,
    pub(crate) message: String,
}

/// Returns an error response of the HTTP server itself.
pub(crate) fn refuse(
    http: StatusCode,
    code: Code,
    reason: ErrorReason,
    message: &str,
) -> Response<Body> {
    let error = json!({"code": code as i32, "message": message, "details": [error_info(reason)]});
    answer(http, &error, None)
}

pub(crate) fn invalid(message: &str) -> Response<Body> {
    refuse(
        StatusCode::BAD_REQUEST,
        Code::InvalidArgument,
        ErrorReason::InvalidFields,
        message,
    )
}

/// Returns the response for a path that only takes the HTTP methods in `allow`.
pub(crate) fn not_allowed(message: &str, allow: &str) -> Response<Body> {
    let mut response = refuse(
        StatusCode::METHOD_NOT_ALLOWED,
        Code::Unimplemented,
        ErrorReason::NotImplemented,
        message,
    );
    set_header(response.headers_mut(), header::ALLOW, allow.to_owned());
    response
}

/// Returns the response for a status, with all its details.
pub(crate) fn of_status(status: &Status) -> Response<Body> {
    let (error, wait) = described(status);
    let too_large = error["details"][0]["reason"] == "MESSAGE_TOO_LARGE";
    let http = match status.code() {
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
    answer(http, &error, wait)
}

/// Returns the response, or the one for the status that refuses the call.
pub(crate) fn or_refusal(answer: Result<Response<Body>, Status>) -> Response<Body> {
    answer.unwrap_or_else(|status| of_status(&status))
}

/// Formats a status as JSON, and returns the delay before a retry. A status without details gets a reason.
fn described(status: &Status) -> (Value, Option<Duration>) {
    let details = status.get_error_details();
    let mut wait = details.retry_info().and_then(|info| info.retry_delay);
    let mut objects = objects(&details);
    if objects.is_empty() {
        objects.push(error_info(reason_of(status.code())));
        if matches!(status.code(), Code::Unavailable | Code::ResourceExhausted) {
            // A transport error names no delay before a retry, so it gets one second, as from the services.
            wait = Some(Duration::from_secs(1));
            objects.push(
                json!({"@type": "type.googleapis.com/google.rpc.RetryInfo", "retryDelay": "1s"}),
            );
        }
    }
    let error = json!({
        "code": status.code() as i32,
        "message": status.message(),
        "details": objects,
    });
    (error, wait)
}

/// Returns the reason of a failed gRPC call, with the same text as in JSON.
pub(crate) fn of_call(status: &Status) -> Failure {
    Failure {
        code: status.code(),
        message: explained(&json_of(status)),
    }
}

/// Formats a status as JSON, for the end of a stream.
pub(crate) fn json_of(status: &Status) -> Value {
    described(status).0
}

/// Returns the error message, followed by the problem of each field.
fn explained(error: &Value) -> String {
    let details = error["details"].as_array().into_iter().flatten();
    let wrong =
        details.flat_map(|detail| detail["fieldViolations"].as_array().into_iter().flatten());
    let wrong =
        wrong.map(|one| format!("; {}: {}", text(&one["field"]), text(&one["description"])));
    text(&error["message"]).to_owned() + &wrong.collect::<String>()
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

fn answer(http: StatusCode, error: &Value, wait: Option<Duration>) -> Response<Body> {
    let body = Body::new(Full::from(error.to_string()));
    let mut response = typed("application/json", body);
    *response.status_mut() = http;
    response.extensions_mut().insert(Failure {
        code: Code::from_i32(error["code"].as_i64().unwrap_or_default() as i32),
        message: explained(error),
    });
    let headers = response.headers_mut();
    if http == StatusCode::UNAUTHORIZED {
        let scheme = HeaderValue::from_static("Bearer realm=\"tongguan\"");
        headers.insert(header::WWW_AUTHENTICATE, scheme);
    }
    if let Some(wait) = wait {
        // The header counts whole seconds. They are rounded up, so that no client retries too early.
        let seconds = wait.as_secs() + u64::from(wait.subsec_nanos() > 0);
        headers.insert(header::RETRY_AFTER, seconds.into());
    }
    response
}

fn error_info(reason: ErrorReason) -> Value {
    let reason = reason_name(reason);
    json!({"@type": "type.googleapis.com/google.rpc.ErrorInfo", "reason": reason, "domain": "tongguan", "metadata": {}})
}

/// Formats details as proto3 JSON writes an `Any`. Kinds that our services never send are left out.
fn objects(details: &ErrorDetails) -> Vec<Value> {
    let mut objects = Vec::new();
    if let Some(info) = details.error_info() {
        let metadata: BTreeMap<_, _> = info.metadata.iter().collect();
        objects.push(json!({
            "@type": "type.googleapis.com/google.rpc.ErrorInfo",
            "reason": info.reason, "domain": info.domain, "metadata": metadata,
        }));
    }
    if let Some(wrong) = details.bad_request() {
        let fields = wrong.field_violations.iter();
        let fields = fields.map(|one| json!({"field": one.field, "description": one.description}));
        objects.push(json!({
            "@type": "type.googleapis.com/google.rpc.BadRequest",
            "fieldViolations": fields.collect::<Vec<_>>(),
        }));
    }
    if let Some(failure) = details.precondition_failure() {
        let steps = failure.violations.iter();
        let steps = steps.map(|one| json!({"type": one.r#type, "subject": one.subject, "description": one.description}));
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
    objects
}

fn reason_of(code: Code) -> ErrorReason {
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_error_at_the_end_of_a_stream_has_a_reason_too() {
        let broken = json_of(&Status::unavailable("the connection broke"));
        assert_eq!(broken["details"][0]["reason"], "PEER_UNAVAILABLE");
        assert_eq!(broken["details"][1]["retryDelay"], "1s");
    }
}
