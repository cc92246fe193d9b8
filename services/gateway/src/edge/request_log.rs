//! The request log: requests of programs, written in the background.

use std::sync::Arc;
use std::time::Duration;

use http::request::Parts;
use http::{HeaderMap, HeaderValue, Method, Response, Uri};
use time::OffsetDateTime;
use tokio::sync::mpsc;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;
use tongguan_access::Caller;
use tongguan_rpc::{Body, tag_trace};
use tongguan_vocabulary::{Clock, Ids, Tenant};
use tonic::{Code, Status};

use super::Protocol;
use super::failure::{self, FailureSummary, JsonErrorStatus};
use crate::audit::service::receive_batch;
use crate::events::request_log::store::{LoggedRequest, RequestStore};
use crate::rights::owner_key;

pub(crate) const REQUEST_ID_HEADER: &str = "x-request-id";
/// Calls that read the log are not logged. Otherwise a program that polls for a request would fill the log.
const LOG_READING_PATHS: [&str; 2] = ["/v1/requests", "/tongguan.gateway.v1.Events/ListRequests"];
/// The purpose that the web console sends. Its requests are not logged, because it is not a program of the tenant.
const CONSOLE_PURPOSE: &[u8] = b"web console";
/// Capacity of the queue. Requests beyond it are not logged, because a log for developers must not delay calls.
const QUEUE_CAPACITY: usize = 256;
/// Minimum time between two commits; a single request is committed at once.
const FLUSH_INTERVAL: Duration = Duration::from_millis(250);
/// Maximum number of characters of an id.
const MAX_ID_CHARS: usize = 100;
/// Maximum number of characters of a message or a path.
const MAX_TEXT_CHARS: usize = 1_000;

pub(crate) struct RequestLog {
    sender: mpsc::Sender<(Tenant, LoggedRequest)>,
    clock: Clock,
    ids: Ids,
}

/// A request that may be logged after its response.
pub(crate) struct PendingRequest {
    caller: Arc<Caller>,
    id: HeaderValue,
    method: Option<Method>,
    uri: Uri,
    received: OffsetDateTime,
    started: Instant,
}

impl RequestLog {
    /// Returns the log and the worker that commits its requests. The worker must run until the process stops.
    pub(crate) fn new(
        store: RequestStore,
        clock: Clock,
        ids: Ids,
        stopping: CancellationToken,
    ) -> (Self, impl Future<Output = ()> + Send + 'static) {
        let (sender, receiver) = mpsc::channel(QUEUE_CAPACITY);
        let log = Self { sender, clock, ids };
        (log, commit_queued_requests(store, receiver, stopping))
    }

    /// Returns the id of a request. If the client sent none, the headers get a new one.
    pub(crate) fn ensure_request_id(&self, headers: &mut HeaderMap) -> HeaderValue {
        let new = || HeaderValue::try_from(self.ids.next().to_string());
        let empty = HeaderValue::from_static("");
        let id = headers
            .entry(REQUEST_ID_HEADER)
            .or_insert_with(|| new().unwrap_or(empty));
        id.clone()
    }

    /// Notes the start of an API client's request, to log it after the response. Returns `None` for requests that are never
    /// logged: those of people, of the web console, without a token, and those that read this log.
    pub(super) fn begin_entry(
        &self,
        protocol: Protocol,
        parts: &Parts,
        caller: Option<&Arc<Caller>>,
    ) -> Option<PendingRequest> {
        let is_console =
            parts.headers.get("x-purpose").map(HeaderValue::as_bytes) == Some(CONSOLE_PURPOSE);
        let caller = caller?;
        if is_console || caller.person || LOG_READING_PATHS.contains(&parts.uri.path()) {
            return None;
        }

        Some(PendingRequest {
            caller: Arc::clone(caller),
            id: parts.headers.get(REQUEST_ID_HEADER)?.clone(),
            method: (protocol == Protocol::Http).then(|| parts.method.clone()),
            uri: parts.uri.clone(),
            received: self.clock.now(),
            started: Instant::now(),
        })
    }

    /// Logs a request: in a sandbox always, elsewhere only if it failed.
    pub(crate) fn finish_entry(&self, pending: PendingRequest, response: &Response<Body>) {
        let (code, message) = grpc_code_and_message_of(response);
        let caller = pending.caller;
        if code == Code::Ok && !caller.tenant.is_sandbox() {
            return;
        }

        let method = pending.method.as_ref().map_or("gRPC", Method::as_str);
        // PostgreSQL stores no NUL.
        let message = message.chars().filter(|letter| *letter != '\0');
        let request = LoggedRequest {
            id: self.ids.next(),
            exporter: owner_key(&caller),
            request_id: format_request_id(&pending.id),
            caller: caller.subject.clone(),
            method: method.to_owned(),
            path: pending.uri.path().chars().take(MAX_TEXT_CHARS).collect(),
            http_status: response.status().as_u16().into(),
            code: i64::from(code as i32),
            message: message.take(MAX_TEXT_CHARS).collect(),
            duration_micros: pending.started.elapsed().as_micros() as i64,
            received_at: tongguan_storage::Instant(pending.received),
        };

        let sent = self.sender.try_send((caller.tenant.clone(), request));
        if sent.is_err() {
            tracing::debug!(
                "a request is missing from the request log: the queue is full or closed"
            );
        }
    }
}

fn format_request_id(id: &HeaderValue) -> String {
    let text = String::from_utf8_lossy(id.as_bytes());
    text.chars().take(MAX_ID_CHARS).collect()
}

/// Lets an operator find the trace of a request by its id, and the log line of one that failed
/// through our fault.
pub(super) fn record_for_operators(id: &HeaderValue, response: &Response<Body>) {
    let request_id = format_request_id(id);
    tag_trace("tongguan.request_id", &request_id);

    let (code, error) = grpc_code_and_message_of(response);
    if matches!(
        code,
        Code::Unknown
            | Code::DeadlineExceeded
            | Code::Internal
            | Code::Unavailable
            | Code::DataLoss
    ) {
        tracing::warn!(request_id, ?code, error, "a request failed");
    }
}

/// Returns the gRPC code and the error message of a response in any protocol. Only its head is read, so an error at the end of
/// a stream is not seen.
fn grpc_code_and_message_of(response: &Response<Body>) -> (Code, String) {
    let summary = response
        .extensions()
        .get::<JsonErrorStatus>()
        .map(|refusal| refusal.0.clone())
        .or_else(|| Status::from_header_map(response.headers()))
        .map(|status| failure::summarize_status(&status));

    match summary {
        Some(FailureSummary { code, message }) => (code, message),
        None if response.status().is_client_error() => (Code::InvalidArgument, String::new()),
        None if response.status().is_server_error() => (Code::Internal, String::new()),
        None => (Code::Ok, String::new()),
    }
}

async fn commit_queued_requests(
    store: RequestStore,
    mut receiver: mpsc::Receiver<(Tenant, LoggedRequest)>,
    stopping: CancellationToken,
) {
    let mut requests = Vec::with_capacity(QUEUE_CAPACITY);
    while receive_batch(&mut receiver, &mut requests, QUEUE_CAPACITY, &stopping).await > 0 {
        if let Err(error) = store.log_requests(&requests).await {
            tracing::warn!(%error, lost = requests.len(), "requests could not be written to the log");
        }
        requests.clear();
        let _stopping = tokio::time::timeout(FLUSH_INTERVAL, stopping.cancelled()).await;
    }
}
