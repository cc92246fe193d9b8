//! Counts calls on the caller's side. A server that is frozen or out of reach counts nothing itself.

use std::mem;
use std::pin::Pin;
use std::task::{Context, Poll, ready};
use std::time::{Duration, Instant};

use bytes::Bytes;
use http::{HeaderMap, Request, Response};
use http_body::{Frame, SizeHint};
use tongguan_meters::{API_CALL_DURATION, CLIENT_CALL_DURATION, label};
use tonic::{Code, Status};
use tracing::Span;
use tracing_opentelemetry::OpenTelemetrySpanExt as _;

use crate::codes::{code_name, is_server_fault};
use crate::metrics::method_label;
use crate::trace::{end_client_span, mark_as_error};
use crate::{Body, deadline};

/// A caller's own timer ends a little before ours. One who leaves after this share of the timeout has met the deadline.
const TIMED_OUT_SHARE: f64 = 0.9;

enum CallKind {
    Api,
    /// A call to another process.
    Peer {
        /// The span that waits for the response.
        caller: Span,
        /// The span of the call itself.
        client: Span,
    },
}

/// A running call, which is recorded when this value is dropped.
pub struct ObservedCall {
    kind: CallKind,
    method: &'static str,
    started_at: Instant,
    timeout: Duration,
    /// The time until the response began.
    duration: Option<Duration>,
    /// `None` until there is a response.
    code: Option<Code>,
}

impl ObservedCall {
    /// Begins a gRPC call that the gateway passes on for a caller of the API.
    pub fn of_api(request: &Request<Body>) -> Self {
        Self::begin(
            CallKind::Api,
            request.uri().path(),
            deadline::effective_timeout(request),
        )
    }

    /// Records a call of the API that the gateway refused before it looked for the method.
    pub fn record_api_refusal(started_at: Instant, code: Code) {
        let mut call = Self::begin(CallKind::Api, "", Duration::ZERO);
        call.started_at = started_at;
        call.code = Some(code);
    }

    pub(crate) fn to_peer(request: &Request<Body>, client: Span) -> Self {
        let caller = Span::current();
        Self::begin(
            CallKind::Peer { caller, client },
            request.uri().path(),
            deadline::effective_timeout(request),
        )
    }

    fn begin(kind: CallKind, path: &str, timeout: Duration) -> Self {
        Self {
            kind,
            method: method_label(path),
            started_at: Instant::now(),
            timeout,
            duration: None,
            code: None,
        }
    }

    /// Records the call as answered, whatever its response says. This is for an error that its caller asked for.
    pub fn record_success(mut self) {
        self.code = Some(Code::Ok);
    }

    /// Passes the outcome on, and records the call when its response ends, because a stream can still fail.
    pub fn record_outcome(
        mut self,
        outcome: Result<Response<Body>, Status>,
    ) -> Result<Response<Body>, Status> {
        self.duration = Some(self.started_at.elapsed());
        self.code = match &outcome {
            // The console calls the gateway with plain HTTP.
            Ok(response) if response.status().is_server_error() => Some(Code::Unavailable),
            Ok(response) => grpc_code(response.headers()),
            Err(status) => Some(status.code()),
        };
        if self.code.is_some() {
            return outcome;
        }

        self.code = Some(Code::Ok);
        // A long stream must not keep its caller's span open.
        if let CallKind::Peer { caller, client } = &mut self.kind {
            end_client_span(mem::replace(client, Span::none()), Code::Ok as usize);
            *caller = Span::none();
        }
        Ok(outcome?.map(|body| Body::new(ObservedBody { body, call: self })))
    }
}

impl Drop for ObservedCall {
    fn drop(&mut self) {
        let duration = self.duration.unwrap_or_else(|| self.started_at.elapsed());
        let code = match self.code {
            Some(code) => code,
            None if duration >= self.timeout.mul_f64(TIMED_OUT_SHARE) => Code::DeadlineExceeded,
            None => Code::Cancelled,
        } as usize;

        let mut labels = vec![
            label("rpc.method", self.method),
            label("rpc.status_code", code_name(code)),
        ];
        if is_server_fault(code) {
            labels.push(label("error.type", code_name(code)));
        }
        match &mut self.kind {
            CallKind::Api => API_CALL_DURATION.record(duration.as_secs_f64(), &labels),
            CallKind::Peer { caller, client } => {
                end_client_span(mem::replace(client, Span::none()), code);
                if is_server_fault(code) {
                    caller.set_attribute("tongguan.failed_call", self.method);
                    mark_as_error(caller, code_name(code).to_owned());
                }

                labels.push(label("rpc.system.name", "grpc"));
                CLIENT_CALL_DURATION.record(duration.as_secs_f64(), &labels);
            }
        }
    }
}

fn grpc_code(headers: &HeaderMap) -> Option<Code> {
    headers
        .get("grpc-status")
        .map(|code| Code::from_bytes(code.as_bytes()))
}

/// A response that notes the code with which it ends.
struct ObservedBody {
    body: Body,
    call: ObservedCall,
}

impl http_body::Body for ObservedBody {
    type Data = Bytes;
    type Error = Status;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, Status>>> {
        let frame = ready!(Pin::new(&mut self.body).poll_frame(context));

        let final_code = match &frame {
            Some(Ok(frame)) => frame.trailers_ref().and_then(grpc_code),
            Some(Err(status)) => Some(status.code()),
            None => None,
        };
        self.call.code = final_code.or(self.call.code);
        Poll::Ready(frame)
    }

    fn is_end_stream(&self) -> bool {
        self.body.is_end_stream()
    }

    fn size_hint(&self) -> SizeHint {
        self.body.size_hint()
    }
}
