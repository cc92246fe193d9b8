//! Corrects the status of unreadable messages: tonic reports a server fault, but the caller is at fault.
//!
//! Only the text distinguishes these errors from our own faults. One test per text fails if tonic or prost change it.

use std::time::Duration;

use bytes::Bytes;
use http::HeaderMap;
use http::header::CONTENT_TYPE;
use http_body::Frame;
use http_body_util::BodyExt as _;
use tongguan_api::common::v1::ErrorReason;
use tongguan_vocabulary::FieldFault;
use tonic::{Code, Status};

use crate::{Body, Failure, Violation, violation};

/// Beginning of every decoding error of prost.
const DECODE_ERROR_PREFIX: &str = "failed to decode Protobuf message: ";

/// An error in the message that the caller sent.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
enum MalformedMessage {
    /// The bytes are not a message of the expected type.
    #[error("the message cannot be read: {cause}")]
    Undecoded {
        /// The field of the request that can not be read; empty if no single field is at fault.
        field: String,
        cause: String,
    },
    /// prost reads at most a hundred nested messages, and one level of a free-form value takes three.
    #[error("the message is nested too deeply; about 30 levels of a free-form value are read")]
    TooDeep { field: String },
    /// The gRPC frames are invalid or shorter than announced.
    #[error("the message is not framed as gRPC requires: {cause}")]
    Misframed { cause: &'static str },
    /// The message is larger than the server accepts, as sent or after decompression.
    #[error("the message is larger than this method allows")]
    TooLarge,
}

/// tonic reports an unreadable request as a server fault. Replaces such a status, in the headers or in the trailers of a
/// response, with one that blames the request.
pub(crate) fn correct_response_status(response: http::Response<Body>) -> http::Response<Body> {
    if response.headers().contains_key("grpc-status") {
        return status_for_malformed_request(response.headers())
            .map_or(response, Status::into_http);
    }
    response.map(|body| Body::new(body.map_frame(correct_trailer_status)))
}

/// Replaces the status in the trailers, where a streaming method reports messages that it could not read.
fn correct_trailer_status(frame: Frame<Bytes>) -> Frame<Bytes> {
    match frame.into_trailers() {
        Ok(trailers) => {
            let into_trailers = |status: Status| {
                let mut headers = status.into_http::<Body>().into_parts().0.headers;
                headers.remove(CONTENT_TYPE);
                headers
            };
            Frame::trailers(status_for_malformed_request(&trailers).map_or(trailers, into_trailers))
        }
        Err(data) => data,
    }
}

/// If the gRPC status in these headers is tonic's report of an unreadable request, returns our own status for it.
fn status_for_malformed_request(headers: &HeaderMap) -> Option<Status> {
    let code = headers.get("grpc-status")?;
    // RESOURCE_EXHAUSTED, OUT_OF_RANGE and INTERNAL: the codes that tonic gives to unreadable messages.
    if !["8", "11", "13"].iter().any(|suspect| code == suspect) {
        return None;
    }

    let malformed = detect_malformed_request(&Status::from_header_map(headers)?)?;
    Some(crate::status(&malformed))
}

/// Recognises, by its text, a status with which tonic reports an unreadable request. `None` for any other status.
fn detect_malformed_request(status: &Status) -> Option<MalformedMessage> {
    let message = status.message();
    if !status.details().is_empty() {
        // A status with details comes from our services, because tonic adds none.
        return None;
    }

    match status.code() {
        Code::OutOfRange if message.starts_with("Error, decoded message length too large") => {
            Some(MalformedMessage::TooLarge)
        }
        Code::ResourceExhausted if message.starts_with("Error decompressing: size limit") => {
            Some(MalformedMessage::TooLarge)
        }
        Code::Internal => {
            classify_decode_error(message).or_else(|| classify_framing_error(message))
        }
        _ => None,
    }
}

/// Extracts the top-level field and the cause from prost's error text, which reads `failed to decode Protobuf message:
/// Request.field: Inner.field: cause`.
fn classify_decode_error(message: &str) -> Option<MalformedMessage> {
    let text = message.strip_prefix(DECODE_ERROR_PREFIX)?;
    let (field_path, cause) = text.rsplit_once(": ").unwrap_or(("", text));
    let outermost = field_path.split(": ").next().unwrap_or_default();
    let field = outermost.rsplit('.').next().unwrap_or_default().to_owned();
    Some(if cause == "recursion limit reached" {
        MalformedMessage::TooDeep { field }
    } else {
        let cause = cause.to_owned();
        MalformedMessage::Undecoded { field, cause }
    })
}

/// Translates tonic's error texts about broken gRPC frames into our own explanation.
fn classify_framing_error(message: &str) -> Option<MalformedMessage> {
    let texts = [
        (
            "protocol error: received message with compressed-flag",
            "it is marked as compressed, but `grpc-encoding` is missing",
        ),
        (
            "protocol error: received message with invalid compression flag",
            "its compression flag is neither 0 nor 1",
        ),
        (
            "Unexpected EOF decoding stream.",
            "it is shorter than its stated length",
        ),
        ("Missing request message.", "it is missing"),
        ("Error decompressing: ", "it cannot be decompressed"),
    ];

    let (_, cause) = texts.iter().find(|(text, _)| message.starts_with(text))?;
    Some(MalformedMessage::Misframed { cause })
}

impl Failure for MalformedMessage {
    fn code(&self) -> Code {
        match self {
            Self::TooLarge => Code::ResourceExhausted,
            _ => Code::InvalidArgument,
        }
    }

    fn reason(&self) -> ErrorReason {
        match self {
            Self::TooLarge => ErrorReason::MessageTooLarge,
            _ => ErrorReason::MessageUnreadable,
        }
    }

    fn violations(&self) -> Vec<Violation> {
        match self {
            Self::Undecoded { field, .. } | Self::TooDeep { field } => {
                vec![violation(field, FieldFault::malformed(self.to_string()))]
            }
            Self::Misframed { .. } | Self::TooLarge => Vec::new(),
        }
    }

    /// A retry can not help, because the same message fails again.
    fn retry_after(&self) -> Option<Duration> {
        None
    }
}

#[cfg(test)]
mod tests {
    use std::convert::Infallible;
    use std::future::{Ready, ready};

    use http_body_util::Full;
    use pbjson_types::{Struct, Value, value::Kind};
    use prost::Message as _;
    use tonic::server::{Grpc, UnaryService};
    use tonic_prost::ProstCodec;
    use tonic_types::StatusExt as _;
    use tower::{Service as _, service_fn};

    use super::*;
    use crate::guard::DeadlineAndPanicGuard;

    #[derive(Clone)]
    struct EchoService;

    impl UnaryService<Struct> for EchoService {
        type Response = Struct;
        type Future = Ready<Result<tonic::Response<Struct>, Status>>;

        fn call(&mut self, request: tonic::Request<Struct>) -> Self::Future {
            ready(Ok(tonic::Response::new(request.into_inner())))
        }
    }

    /// Sends these bytes to a guarded server of `Struct` and returns its status.
    async fn send_bytes(bytes: Vec<u8>) -> Status {
        let server_fn = service_fn(|request: http::Request<Body>| {
            Box::pin(async move {
                let codec = ProstCodec::<Struct, Struct>::default();
                let mut server = Grpc::new(codec).max_decoding_message_size(10_000);
                Ok::<_, Infallible>(server.unary(EchoService, request).await)
            })
        });
        let request = http::Request::post("/a.B/C")
            .header("content-type", "application/grpc")
            .body(Body::new(Full::new(Bytes::from(bytes))))
            .unwrap();
        let response = DeadlineAndPanicGuard {
            server: server_fn,
            tasks: crate::Tasks::new(),
        }
        .call(request)
        .await
        .unwrap();
        Status::from_header_map(response.headers()).unwrap_or_else(|| Status::ok(""))
    }

    fn grpc_frame(flag: u8, length: usize, message: &[u8]) -> Vec<u8> {
        let mut bytes = vec![flag];
        bytes.extend((length as u32).to_be_bytes());
        bytes.extend(message);
        bytes
    }

    fn nested_struct(levels: usize) -> Struct {
        (0..levels).fold(Struct::default(), |inner, _| Struct {
            fields: [(
                "a".to_owned(),
                Value {
                    kind: Some(Kind::StructValue(inner)),
                },
            )]
            .into(),
        })
    }

    #[tokio::test]
    async fn unreadable_message_is_invalid_argument_with_a_reason() {
        let deep = nested_struct(60).encode_to_vec();
        let cases = [
            ("garbage", grpc_frame(0, 2, &[0xff, 0xff])),
            ("a field of another type", grpc_frame(0, 2, &[0x08, 0x01])),
            ("nesting", grpc_frame(0, deep.len(), &deep)),
            ("no message", Vec::new()),
            ("half a head", vec![0, 0]),
            ("half a message", grpc_frame(0, 100, &[0x0a])),
            ("compressed without a way", grpc_frame(1, 1, &[0])),
            ("a flag that is none", grpc_frame(7, 1, &[0])),
        ];

        for (name, bytes) in cases {
            let status = send_bytes(bytes).await;
            assert_eq!(status.code(), Code::InvalidArgument, "{name}: {status:?}");
            let info = status.get_details_error_info().unwrap();
            assert_eq!(info.reason, "MESSAGE_UNREADABLE", "{name}");
        }
    }

    #[tokio::test]
    async fn too_deeply_nested_field_is_named() {
        let deep = nested_struct(60).encode_to_vec();
        let status = send_bytes(grpc_frame(0, deep.len(), &deep)).await;
        assert!(status.message().contains("nested too deeply"), "{status:?}");
        let violations = status.get_details_bad_request().unwrap().field_violations;
        assert_eq!(violations[0].field, "fields");

        let shallow = nested_struct(25).encode_to_vec();
        let status = send_bytes(grpc_frame(0, shallow.len(), &shallow)).await;
        assert_eq!(status.code(), Code::Ok, "{status:?}");
    }

    #[tokio::test]
    async fn oversized_message_is_resource_exhausted_without_retry_info() {
        let status = send_bytes(grpc_frame(0, 20_000, &vec![0; 20_000])).await;
        assert_eq!(status.code(), Code::ResourceExhausted);
        let details = status.get_error_details();
        assert_eq!(details.error_info().unwrap().reason, "MESSAGE_TOO_LARGE");
        assert!(details.retry_info().is_none());
    }

    #[test]
    fn server_faults_are_not_blamed_on_the_caller() {
        for message in ["a fault on our side", "protocol error: something else"] {
            assert_eq!(detect_malformed_request(&Status::internal(message)), None);
        }
        let service_status = crate::status(&MalformedMessage::TooLarge);
        assert_eq!(
            detect_malformed_request(&service_status),
            None,
            "what has details was said by a service"
        );
    }
}
