//! Refusals by the listener itself, as gRPC, as JSON and as a page.

use std::time::Duration;

use http::{HeaderMap, HeaderValue, Method, Response, StatusCode, header};
use serde_json::json;
use tongguan_rpc::{Body, ErrorReason, Failure, reason_name, status};
use tonic::Code;

/// Retry delay for refused callers: about the time that a fully loaded server needs to answer all calls.
const RETRY_DELAY: Duration = Duration::from_millis(500);

/// Writes the HTML for a browser whose request, with this method and these headers, the listener refuses with this status.
pub type RefusalPage = fn(&Method, &HeaderMap, StatusCode) -> String;

/// A call that did not reach a service, or that no service finished.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub(super) enum Refusal {
    #[error("too many calls are running; retry later")]
    Overloaded,
    #[error("the body is larger than {max} bytes")]
    TooLarge { max: usize },
    #[error("the answer took too long")]
    TooSlow,
    #[error("a fault on our side")]
    Panicked,
}

impl Failure for Refusal {
    fn code(&self) -> Code {
        match self {
            Self::Overloaded | Self::TooLarge { .. } => Code::ResourceExhausted,
            Self::TooSlow => Code::DeadlineExceeded,
            Self::Panicked => Code::Internal,
        }
    }

    fn reason(&self) -> ErrorReason {
        match self {
            Self::Overloaded => ErrorReason::Overloaded,
            Self::TooLarge { .. } => ErrorReason::MessageTooLarge,
            Self::TooSlow => ErrorReason::DeadlineExceeded,
            Self::Panicked => ErrorReason::Internal,
        }
    }

    fn retry_after(&self) -> Option<Duration> {
        (*self == Self::Overloaded).then_some(RETRY_DELAY)
    }
}

impl Refusal {
    /// The reason in the metric of refused calls.
    pub(super) fn label(self) -> &'static str {
        match self {
            Self::Overloaded => "overloaded",
            Self::TooLarge { .. } => "too_large",
            Self::TooSlow => "too_slow",
            Self::Panicked => "panicked",
        }
    }

    /// A trailers-only answer with the rich status. gRPC's own retries obey `grpc-retry-pushback-ms` (gRFC A6).
    pub(super) fn as_grpc(self) -> Response<Body> {
        let mut response = status(&self).into_http();
        if let Some(wait) = self.retry_after() {
            let millis = HeaderValue::from(wait.as_millis() as u64);
            response
                .headers_mut()
                .insert("grpc-retry-pushback-ms", millis);
        }
        response
    }

    /// `google.rpc.Status` as JSON, in the format of the transcoder.
    pub(super) fn as_json(self) -> Response<Body> {
        let reason = reason_name(self.reason());
        let kind = |name: &str| format!("type.googleapis.com/google.rpc.{name}");
        let info = json!({"@type": kind("ErrorInfo"), "reason": reason, "domain": "tongguan", "metadata": {}});
        let retry = self.retry_after().map(|wait| {
            json!({"@type": kind("RetryInfo"), "retryDelay": format!("{}s", wait.as_secs_f64())})
        });
        let details: Vec<_> = std::iter::once(info).chain(retry).collect();

        let text =
            json!({"code": self.code() as i32, "message": self.to_string(), "details": details});

        self.to_http_response("application/json", text.to_string())
    }

    pub(super) fn as_page(self, html: String) -> Response<Body> {
        self.to_http_response("text/html; charset=utf-8", html)
    }

    pub(super) fn http_status(self) -> StatusCode {
        match self {
            Self::Overloaded => StatusCode::TOO_MANY_REQUESTS,
            Self::TooLarge { .. } => StatusCode::PAYLOAD_TOO_LARGE,
            Self::TooSlow => StatusCode::GATEWAY_TIMEOUT,
            Self::Panicked => StatusCode::INTERNAL_SERVER_ERROR,
        }
    }

    fn to_http_response(self, media_type: &'static str, text: String) -> Response<Body> {
        let mut response = Response::new(Body::new(http_body_util::Full::from(text)));
        *response.status_mut() = self.http_status();

        let headers = response.headers_mut();
        headers.insert(header::CONTENT_TYPE, HeaderValue::from_static(media_type));
        if self == Self::Overloaded {
            headers.insert(header::RETRY_AFTER, HeaderValue::from_static("1"));
        }
        response
    }
}
