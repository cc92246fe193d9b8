//! Bounds the size of an error. A gRPC status travels in headers, and a client that finds them too large sees an outage instead
//! of the refusal.

use http::{HeaderMap, Response};
use http_body_util::BodyExt as _;
use tongguan_vocabulary::FieldFault;
use tonic::Status;
use tonic_types::{ErrorDetails, StatusExt as _};

use crate::violation_details::write_violations;
use crate::{Body, Violation, read_violations, violation};

/// Maximum size of a status between our own processes, which accept 16 KiB of headers.
pub const MAX_PEER_STATUS_BYTES: usize = 15_000;
/// Maximum size of a status for other gRPC clients, which commonly accept 8 KiB.
pub const MAX_PUBLIC_STATUS_BYTES: usize = 7_000;

/// Maximum size of one text of an error. Only a quoted value makes a text that long.
const MAX_TEXT_BYTES: usize = 2_000;
/// The same in a status that is too large. Percent-encoding can triple the size of its message.
const MAX_TEXT_BYTES_IN_LARGE_STATUS: usize = 500;

const STATUS_HEADERS: [&str; 2] = ["grpc-message", "grpc-status-details-bin"];

/// Shortens a text of an error that quotes a very long value.
pub(crate) fn limit_text(text: &str) -> String {
    omit_middle(text, MAX_TEXT_BYTES)
}

/// Shortens each text of a violation.
pub(crate) fn shorten_violation(
    mut violation: Violation,
    shorten: fn(&str) -> String,
) -> Violation {
    for text in [&mut violation.field, &mut violation.description]
        .into_iter()
        .chain(violation.arguments.values_mut())
    {
        *text = shorten(text);
    }
    violation
}

/// Keeps the beginning of a text, which names the value, and its end, which says what is allowed.
fn omit_middle(text: &str, max_bytes: usize) -> String {
    const ELLIPSIS: &str = "…";

    if text.len() <= max_bytes {
        return text.to_owned();
    }

    let start = &text[..text.floor_char_boundary(max_bytes / 4)];
    let room = max_bytes - start.len() - ELLIPSIS.len();
    let end = &text[text.ceil_char_boundary(text.len() - room)..];
    [start, end].join(ELLIPSIS)
}

/// Shortens the gRPC status in the headers or trailers of a response to `max_bytes`. Its code and its reason stay.
pub fn limit_status_size(mut response: Response<Body>, max_bytes: usize) -> Response<Body> {
    let headers = response.headers_mut();
    if headers.contains_key("grpc-status") {
        limit_status_headers(headers, max_bytes);
        return response;
    }

    // Other bodies have no trailers, and would lose their known length.
    let content_type = headers.get(http::header::CONTENT_TYPE);
    if !content_type.is_some_and(|value| value.as_bytes().starts_with(b"application/grpc")) {
        return response;
    }
    response.map(|body| {
        Body::new(body.map_frame(move |mut frame| {
            if let Some(trailers) = frame.trailers_mut() {
                limit_status_headers(trailers, max_bytes);
            }
            frame
        }))
    })
}

fn measure_status(headers: &HeaderMap) -> usize {
    STATUS_HEADERS
        .iter()
        .filter_map(|name| headers.get(*name))
        .map(http::HeaderValue::len)
        .sum()
}

fn limit_status_headers(headers: &mut HeaderMap, max_bytes: usize) {
    if measure_status(headers) <= max_bytes {
        return;
    }
    let Some(status) = Status::from_header_map(headers) else {
        return;
    };

    let shorten = |text: &str| omit_middle(text, MAX_TEXT_BYTES_IN_LARGE_STATUS);
    let mut details = status.get_error_details();
    let (violations, mut metadata) = read_violations(&details);
    if let Some(info) = details.error_info().cloned() {
        for value in metadata.values_mut() {
            *value = shorten(value);
        }
        details.set_error_info(info.reason, info.domain, metadata);
    }
    if let Some(localized) = details.localized_message().cloned() {
        details.set_localized_message(localized.locale, shorten(&localized.message));
    }

    // A wrong field loses its translation.
    let violations: Vec<Violation> = violations
        .into_iter()
        .map(|violation| shorten_violation(violation, shorten))
        .collect();

    let mut write_and_check_size = |details: ErrorDetails| {
        let shortened =
            Status::with_error_details(status.code(), shorten(status.message()), details);
        shortened.add_header(headers).is_ok() && measure_status(headers) <= max_bytes
    };

    // Each try lists a tenth fewer of the wrong fields.
    let counts = std::iter::successors(Some(violations.len()), |count| {
        (*count > 1).then_some(count * 9 / 10)
    });
    for count in counts {
        let mut details = details.clone();
        write_violations(&mut details, &list_first_violations(&violations, count));
        if write_and_check_size(details) {
            return;
        }
    }

    let reason_alone = details
        .error_info()
        .map(|info| ErrorDetails::with_error_info(&info.reason, &info.domain, []));
    write_and_check_size(reason_alone.unwrap_or_default());
}

/// The first `count` wrong fields. If there are more, a last entry says where they begin.
fn list_first_violations(violations: &[Violation], count: usize) -> Vec<Violation> {
    const MORE: &str = "is the first of further faults that do not fit into this error; correct the listed ones and send the request again";

    let more = violations
        .get(count)
        .map(|next| violation(&next.field, FieldFault::further_faults(MORE)));
    violations[..count].iter().cloned().chain(more).collect()
}

#[cfg(test)]
mod tests {
    use http_body::Frame;
    use http_body_util::StreamBody;
    use tonic::Code;

    use super::*;
    use crate::Invalid;

    fn send(status: Status) -> Status {
        let response = limit_status_size(status.into_http(), MAX_PUBLIC_STATUS_BYTES);

        assert!(measure_status(response.headers()) <= MAX_PUBLIC_STATUS_BYTES);
        Status::from_header_map(response.headers()).unwrap()
    }

    #[test]
    fn error_with_many_long_values_keeps_its_reason_and_first_faults() {
        let description = format!("\"{}\" is not petrol or diesel", "油".repeat(5_000));

        let received = send(Invalid::of_file("fuel", vec![description; 300]).into());

        assert_eq!(received.code(), Code::InvalidArgument);
        assert_eq!(
            received.get_details_error_info().unwrap().reason,
            "INVALID_FIELDS"
        );
        let violations = received.get_details_bad_request().unwrap().field_violations;
        assert!(
            violations[0]
                .description
                .ends_with("is not petrol or diesel")
        );
        assert!(
            violations
                .last()
                .unwrap()
                .description
                .contains("further faults")
        );
    }

    #[tokio::test]
    async fn long_message_at_the_end_of_a_stream_is_shortened() {
        let mut trailers = HeaderMap::new();
        Status::not_found("车".repeat(20_000))
            .add_header(&mut trailers)
            .unwrap();
        let frames =
            futures::stream::iter([Ok::<Frame<bytes::Bytes>, Status>(Frame::trailers(trailers))]);
        let response = Response::builder()
            .header("content-type", "application/grpc")
            .body(Body::new(StreamBody::new(frames)))
            .unwrap();

        let received = limit_status_size(response, MAX_PUBLIC_STATUS_BYTES)
            .collect()
            .await
            .unwrap();

        let trailers = received.trailers().unwrap();
        assert!(measure_status(trailers) <= MAX_PUBLIC_STATUS_BYTES);
        assert_eq!(
            Status::from_header_map(trailers).unwrap().code(),
            Code::NotFound
        );
    }
}
