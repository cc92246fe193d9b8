//! Records the answers to callers by request id, and compares them with later answers to the same request.
//!
//! A ledger wraps a channel. Like a careful client, it repeats failed requests with the same bytes and the same id. So a journey
//! continues although every process on its way may die.

use std::collections::HashMap;
use std::sync::{Arc, LazyLock, Mutex};
use std::time::Duration;

use http::{HeaderMap, HeaderValue, Request, Response};
use http_body_util::{BodyExt, Full};
use prost::Message as _;
use prost_reflect::{DynamicMessage, MethodDescriptor};
use tokio::sync::watch;
use tokio::time::Instant;
use tongguan_api::clearance::v1::{FormLicenceBatchesResponse, LicenceBatch};
use tongguan_api::common::v1::Problem;
use tongguan_rpc::{Body, Channel};
use tonic::{Code, Status};
use tower::ServiceExt;

/// Time during which a failed request is repeated.
const RETRY_WINDOW: Duration = Duration::from_mins(1);
/// Time limit of an attempt that may be repeated; longer than the server's own deadline.
const ATTEMPT_TIMEOUT: Duration = Duration::from_secs(10);
/// Deadline of a call that must not fail, as the header `grpc-timeout` takes it. A busy machine can exceed the default deadline.
const STRICT_DEADLINE: &str = "30S";
/// Time limit of such a call; longer than its deadline.
const STRICT_TIMEOUT: Duration = Duration::from_secs(40);

static METHODS: LazyLock<HashMap<String, MethodDescriptor>> = LazyLock::new(|| {
    let pool = tongguan_api::descriptors();
    let methods = pool.services().flat_map(|service| {
        let methods: Vec<_> = service.methods().collect();
        methods.into_iter().map(move |method| {
            (
                format!("/{}/{}", service.full_name(), method.name()),
                method,
            )
        })
    });
    methods.collect()
});

/// Method and request id.
type RequestKey = (String, String);

/// The ledger that all wrapped channels share.
#[derive(Clone)]
pub(crate) struct CallLedger(Arc<LedgerState>);

struct LedgerState {
    answers: Mutex<HashMap<RequestKey, DynamicMessage>>,
    /// Faults: a different answer to the same request, or a failed call where none may fail.
    faults: Mutex<Vec<String>>,
    acknowledged: watch::Sender<usize>,
    /// True if failed requests are repeated; otherwise each failure is a fault.
    retries: bool,
}

impl CallLedger {
    /// Returns a ledger for callers that tolerate outages.
    pub(crate) fn retrying() -> Self {
        Self::new(true)
    }

    /// Returns a ledger for callers that count every failure as a fault.
    pub(crate) fn strict() -> Self {
        Self::new(false)
    }

    fn new(retries: bool) -> Self {
        Self(Arc::new(LedgerState {
            answers: Mutex::default(),
            faults: Mutex::default(),
            acknowledged: watch::channel(0).0,
            retries,
        }))
    }

    /// Wraps a channel with this ledger.
    pub(crate) fn wrap_channel(&self, channel: Channel) -> Channel {
        let ledger = self.clone();
        Channel::from_service(tower::service_fn(move |request| {
            let ledger = ledger.clone();
            let channel = channel.clone();
            async move { ledger.0.call(channel, request).await }
        }))
    }

    /// Returns the number of acknowledged writes.
    pub(crate) fn acknowledged_count(&self) -> usize {
        *self.0.acknowledged.borrow()
    }

    /// Waits until `count` writes are acknowledged.
    pub(crate) async fn wait_for_writes(&self, count: usize) {
        let mut acknowledged = self.0.acknowledged.subscribe();
        acknowledged.wait_for(|now| *now >= count).await.unwrap();
    }

    /// Records a fault that was seen outside the answers.
    pub(crate) fn record_fault(&self, fault: String) {
        self.0.faults.lock().unwrap().push(fault);
    }

    /// Records an outage, which is a fault only in a strict ledger.
    pub(crate) fn record_outage(&self, description: String) {
        if !self.0.retries {
            self.record_fault(description);
        }
    }

    /// Returns all faults so far.
    pub(crate) fn faults(&self) -> Vec<String> {
        self.0.faults.lock().unwrap().clone()
    }
}

impl LedgerState {
    async fn call(
        &self,
        channel: Channel,
        request: Request<Body>,
    ) -> Result<Response<Body>, Status> {
        let (mut head, body) = request.into_parts();
        let bytes = body.collect().await?.to_bytes();
        let path = head.uri.path().to_owned();

        let time_limit = if self.retries {
            ATTEMPT_TIMEOUT
        } else {
            let deadline = HeaderValue::from_static(STRICT_DEADLINE);
            head.headers.insert("grpc-timeout", deadline);
            STRICT_TIMEOUT
        };

        let started_at = Instant::now();
        let mut pause = tokio::time::interval(Duration::from_millis(50));
        loop {
            pause.tick().await;
            let request = Request::from_parts(head.clone(), Body::new(Full::new(bytes.clone())));
            let result = tokio::time::timeout(time_limit, read_response(&channel, request)).await;
            let timed_out = |_| Err(Status::new(Code::DeadlineExceeded, "no answer at all"));
            let result = result
                .unwrap_or_else(timed_out)
                .and_then(|response| fail_on_outage_of_a_car(&path, response));

            match result {
                Ok(response) => {
                    self.record_response(&path, &bytes, &response.body);
                    let trailers = std::future::ready(Some(Ok(response.trailers)));
                    let body = Full::new(response.body).with_trailers(trailers);
                    return Ok(Response::from_parts(response.head, Body::new(body)));
                }
                Err(status) if !is_outage(&status) => return Err(status),
                Err(status) if self.retries && started_at.elapsed() < RETRY_WINDOW => {
                    tracing::debug!(%status, path, "sent again");
                }
                Err(status) => {
                    let failure =
                        format!("{path} failed: {:?} {}", status.code(), status.message());
                    self.faults.lock().unwrap().push(failure);
                    return Err(status);
                }
            }
        }
    }

    /// Stores the first answer to a request id, and compares every later answer with it (I8).
    fn record_response(&self, path: &str, request: &[u8], response_frame: &[u8]) {
        let method = &METHODS[path];
        let request = DynamicMessage::decode(method.input(), strip_frame_header(request)).unwrap();
        let id = request.get_field_by_name("request_id");
        let id = id.as_ref().and_then(|id| id.as_str()).unwrap_or_default();
        if id.is_empty() {
            return;
        }

        // Compare decoded messages, because maps have no order on the wire.
        let mut response =
            DynamicMessage::decode(method.output(), strip_frame_header(response_frame)).unwrap();
        if method.name() == "FormLicenceBatches" {
            keep_only_ids_of_batches(&mut response);
        }
        let key = (path.to_owned(), id.to_owned());
        let mut answers = self.answers.lock().unwrap();
        match answers.get(&key) {
            None => {
                answers.insert(key, response);
                self.acknowledged.send_modify(|count| *count += 1);
            }
            Some(first_response) if *first_response == response => {}
            Some(first_response) => {
                let fault = format!("{path} of {id} answered {first_response} and then {response}");
                self.faults.lock().unwrap().push(fault);
            }
        }
    }
}

/// A repetition shows the batches as they are then, so only their ids must stay the same.
fn keep_only_ids_of_batches(response: &mut DynamicMessage) {
    let mut formed: FormLicenceBatchesResponse = response.transcode_to().unwrap();
    for batch in &mut formed.batches {
        *batch = LicenceBatch {
            batch_id: batch.batch_id.clone(),
            ..LicenceBatch::default()
        };
    }
    response.clear();
    response.transcode_from(&formed).unwrap();
}

struct CompleteResponse {
    head: http::response::Parts,
    body: bytes::Bytes,
    trailers: HeaderMap,
}

/// Reads a response to its last byte; returns a gRPC error as `Err`.
async fn read_response(
    channel: &Channel,
    request: Request<Body>,
) -> Result<CompleteResponse, Status> {
    let (head, body) = channel.clone().oneshot(request).await?.into_parts();
    if let Some(status) = Status::from_header_map(&head.headers) {
        return Err(status);
    }

    let broken = |_| Status::new(Code::Unavailable, "the connection broke in the answer");
    let body = body.collect().await.map_err(broken)?;
    let trailers = body.trailers().cloned().unwrap_or_default();
    match Status::from_header_map(&trailers) {
        Some(status) if status.code() == Code::Ok => Ok(CompleteResponse {
            head,
            body: body.to_bytes(),
            trailers,
        }),
        Some(status) => Err(status),
        None => Err(Status::new(Code::Unavailable, "the answer has no end")),
    }
}

/// A call about many cars reports an outage in the result of the car that met it. A careful client
/// then repeats the whole request.
fn fail_on_outage_of_a_car(
    path: &str,
    response: CompleteResponse,
) -> Result<CompleteResponse, Status> {
    let message =
        DynamicMessage::decode(METHODS[path].output(), strip_frame_header(&response.body)).unwrap();
    let outage = message
        .get_field_by_name("results")
        .iter()
        .flat_map(|results| results.as_list().unwrap_or_default())
        .filter_map(|result| result.as_message()?.get_field_by_name("problem"))
        .filter_map(|problem| problem.as_message()?.transcode_to::<Problem>().ok())
        .map(|problem| Status::new(problem.code.into(), problem.message))
        .find(is_outage);

    outage.map_or(Ok(response), Err)
}

/// Returns true if the outcome of the request is unknown and the same request may be sent again.
fn is_outage(status: &Status) -> bool {
    use Code::{Aborted, Cancelled, DeadlineExceeded, ResourceExhausted, Unavailable};
    matches!(
        status.code(),
        Aborted | Cancelled | DeadlineExceeded | ResourceExhausted | Unavailable
    )
}

/// Returns a gRPC frame without its header: one byte of flag, four of length.
fn strip_frame_header(frame: &[u8]) -> &[u8] {
    frame.get(5..).unwrap_or_default()
}
