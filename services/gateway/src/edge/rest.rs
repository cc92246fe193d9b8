//! JSON over HTTP: finds the method of a call, reads its message, and writes the response as proto3 JSON.

mod call;
mod encoding;
pub(crate) mod message;
mod query;

pub(super) use call::MAX_PAPER_FILE_BYTES;

use bytes::Bytes;
use futures::{Stream, StreamExt as _};
use http::request::Parts;
use http::{HeaderMap, HeaderName, Response, StatusCode, header};
use http_body::Frame;
use http_body_util::{BodyExt as _, Full, LengthLimitError, Limited, StreamBody};
use prost_reflect::{DynamicMessage, ReflectMessage as _};
use serde_json::json;
use tongguan_rpc::{Body, ErrorReason, Routes};
use tongguan_vocabulary::FieldFault;
use tonic::metadata::MetadataMap;
use tonic::{Code, Request, Status, Streaming};

use super::catalogue::{ApiMethod, catalogue};
use super::compress::LiveStreamMarker;
use super::failure;
use super::response::{response_with_content_type, with_header};
use crate::Error;
use crate::events::wire::write_events_as_json;
use crate::idempotency::{derive_request_id, shorten_key};
use crate::readiness::wire::jobs::MORE_ROWS_HEADER;
use call::MethodResponse;
use encoding::StreamEncoding;

/// Request headers that are forwarded to a service. All others are dropped.
const FORWARDED_HEADERS: [&str; 7] = [
    "authorization",
    "accept-language",
    "traceparent",
    "tracestate",
    "x-request-id",
    "grpc-timeout",
    // The HTTP server sets this header itself, and removes a value from the client.
    tongguan_access::CLOCK_HEADER,
];
/// The header with the client's idempotency key (the IETF draft of that name).
const IDEMPOTENCY_KEY: &str = "idempotency-key";

/// Answers REST calls by calling the services. Cheap to clone.
#[derive(Clone)]
pub(crate) struct RestTranscoder {
    routes: Routes,
    pub(super) max_body_bytes: usize,
}

impl RestTranscoder {
    pub(crate) fn new(routes: &Routes, max_body_bytes: usize) -> Self {
        Self {
            routes: routes.clone(),
            max_body_bytes,
        }
    }

    /// Answers one call of `method`; `None` means that no method has this path and HTTP method.
    pub(crate) async fn handle_call(
        &self,
        method: Option<&ApiMethod>,
        parts: Parts,
        body: Body,
    ) -> Response<Body> {
        let Some(method) = method else {
            return no_route_response(parts.uri.path());
        };

        let body = read_body(body, self.max_body_bytes).await;
        let message = match body.and_then(|body| build_request_message(method, &parts, &body)) {
            Ok(message) => message,
            Err(error) => return failure::grpc_status_to_http_response(&error.into()),
        };

        let mut request = Request::new(message);
        *request.metadata_mut() = MetadataMap::from_headers(forwarded_headers(&parts.headers));

        match call::call_grpc_method(&self.routes, method, request).await {
            Ok(MethodResponse::Unary(unary)) => {
                let mut response = json_response(unary.get_ref());
                copy_public_headers(unary.metadata(), &mut response);
                response
            }
            Ok(MethodResponse::Stream(stream)) => {
                let (metadata, messages, _) = stream.into_parts();
                let accepted = parts
                    .headers
                    .get_all(header::ACCEPT)
                    .into_iter()
                    .filter_map(|accept| accept.to_str().ok());
                let mut response =
                    streaming_response(messages, StreamEncoding::from_accept_headers(accepted));
                copy_public_headers(&metadata, &mut response);
                // Live streams send messages as events happen. The results of a job exist already.
                if method.name != "ReadReadinessResults" {
                    response.extensions_mut().insert(LiveStreamMarker);
                }
                response
            }
            Err(status) => failure::grpc_status_to_http_response(&status),
        }
    }
}

/// Passes on those metadata of a service's response that are meant for its caller.
pub(super) fn copy_public_headers(metadata: &MetadataMap, response: &mut Response<Body>) {
    for name in [MORE_ROWS_HEADER, tongguan_rpc::REPLAYED_HEADER] {
        if let Some(value) = metadata.as_ref().get(name) {
            response.headers_mut().insert(name, value.clone());
        }
    }
}

/// Reads a request body of at most `max_bytes`.
pub(super) async fn read_body(body: Body, max_bytes: usize) -> Result<Bytes, Error> {
    match Limited::new(body, max_bytes).collect().await {
        Ok(body) => Ok(body.to_bytes()),
        Err(error) => Err(body_error(&error, max_bytes)),
    }
}

/// Why a body that is limited to `max_bytes` broke off.
pub(super) fn body_error(error: &tower::BoxError, max_bytes: usize) -> Error {
    if error.is::<LengthLimitError>() {
        Error::BodyTooLarge(max_bytes)
    } else {
        Error::BodyIncomplete
    }
}

/// Builds the gRPC request of a REST call. The query replaces fields of the body, and the path replaces both. An
/// `Idempotency-Key` header fills an empty `request_id`.
fn build_request_message(
    method: &ApiMethod,
    parts: &Parts,
    body: &[u8],
) -> Result<DynamicMessage, Error> {
    let path = parts.uri.path();
    let binding = method.find_rest_binding(parts.method.as_str(), path);
    let mut fields = match binding {
        Some(binding) if binding.has_body => message::parse_json_object(body)?,
        _ => message::parse_json_object(b"")?,
    };

    let input = &method.input;
    query::apply_query_parameters(&mut fields, input, parts.uri.query().unwrap_or_default())?;
    let variables = binding
        .into_iter()
        .flat_map(|binding| binding.path_variables(path));
    query::apply_path_variables(&mut fields, input, variables)?;

    let has_id = |name: &str| matches!(fields.get(name), Some(id) if !id.is_null() && id != "");
    if let Some(key) = parts.headers.get(IDEMPOTENCY_KEY)
        && method.idempotent
        && !["requestId", "request_id"].into_iter().any(has_id)
    {
        let key = match std::str::from_utf8(key.as_bytes()) {
            _ if method.usage.key_includes_request => derive_request_id(key.as_bytes(), &fields),
            Ok(key) => shorten_key(key),
            Err(_) => {
                return Err(query::invalid_field(
                    IDEMPOTENCY_KEY,
                    FieldFault::malformed("is not UTF-8"),
                ));
            }
        };
        fields.remove("request_id");
        fields.insert("requestId".to_owned(), json!(key));
    }

    message::json_to_dynamic_message(input, fields)
}

fn write_json(message: &DynamicMessage) -> serde_json::Result<String> {
    match message.descriptor().full_name() {
        "tongguan.gateway.v1.Event" | "tongguan.gateway.v1.ListEventsResponse" => {
            write_events_as_json(message)
        }
        _ => serde_json::to_string(message),
    }
}

pub(super) fn json_response(message: &DynamicMessage) -> Response<Body> {
    match write_json(message) {
        Ok(json) => response_with_content_type("application/json", Body::new(Full::from(json))),
        Err(error) => failure::grpc_status_to_http_response(&Status::internal(error.to_string())),
    }
}

/// Streams the messages. An error becomes a last NDJSON line or an SSE event `error`. A JSON array is cut short instead, so that
/// no reader takes it for complete.
fn streaming_response(
    messages: Streaming<DynamicMessage>,
    encoding: StreamEncoding,
) -> Response<Body> {
    let body = Body::new(StreamBody::new(
        encode_stream_as_json_frames(messages, encoding).fuse(),
    ));
    let response = response_with_content_type(encoding.content_type(), body);
    with_header(response, header::CACHE_CONTROL, "no-store")
}

/// Turns the messages of a gRPC stream into the chunks of an HTTP body in the given encoding. The first error ends the stream.
fn encode_stream_as_json_frames(
    messages: Streaming<DynamicMessage>,
    encoding: StreamEncoding,
) -> impl Stream<Item = Result<Frame<Bytes>, Status>> {
    // The separator before the next message of a JSON array; `None` once the stream has ended.
    let start = (messages, Some("["));
    futures::stream::unfold(start, move |(mut messages, separator)| async move {
        let separator = separator?;
        let encoded = match messages.next().await {
            Some(encoded) => encoded.and_then(|message| {
                write_json(&message).map_err(|error| Status::internal(error.to_string()))
            }),
            None if encoding == StreamEncoding::JsonArray => {
                // If the opening bracket was never sent, the array is empty.
                let end = if separator == "[" { "[]" } else { "]" };
                return Some((Ok(Frame::data(end.into())), (messages, None)));
            }
            None => return None,
        };

        let (frame, next_separator) = match encoded {
            Ok(json) => (
                Ok(wrap_json_for_stream(encoding, separator, &json)),
                Some(","),
            ),
            Err(status) => (encode_stream_error(encoding, status), None),
        };
        Some((
            frame.map(|text| Frame::data(text.into())),
            (messages, next_separator),
        ))
    })
}

fn wrap_json_for_stream(encoding: StreamEncoding, separator: &str, json: &str) -> String {
    match encoding {
        StreamEncoding::Sse => format!("data: {json}\n\n"),
        StreamEncoding::NdJson => format!("{json}\n"),
        StreamEncoding::JsonArray => format!("{separator}{json}"),
    }
}

fn encode_stream_error(encoding: StreamEncoding, status: Status) -> Result<String, Status> {
    let error = failure::status_to_json(&status);
    match encoding {
        StreamEncoding::Sse => Ok(format!("event: error\ndata: {error}\n\n")),
        StreamEncoding::NdJson => Ok(format!("{}\n", json!({ "error": error }))),
        StreamEncoding::JsonArray => Err(status),
    }
}

fn no_route_response(path: &str) -> Response<Body> {
    let verbs = catalogue().allowed_http_methods(path);
    if verbs.is_empty() {
        let message = "this path does not exist; see /docs for all paths";
        return failure::error_response(
            StatusCode::NOT_FOUND,
            Code::NotFound,
            ErrorReason::NotFound,
            message,
        );
    }
    failure::method_not_allowed("the path does not take this method", &verbs.join(", "))
}

/// Returns the headers that are forwarded to a service.
pub(super) fn forwarded_headers(headers: &HeaderMap) -> HeaderMap {
    let mut forwarded = HeaderMap::new();
    for name in FORWARDED_HEADERS {
        for value in headers.get_all(name) {
            forwarded.append(HeaderName::from_static(name), value.clone());
        }
    }
    forwarded
}
