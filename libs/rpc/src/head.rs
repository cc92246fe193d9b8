//! The response to HEAD (RFC 9110, 9.3.2).

use http::{Response, StatusCode, header};
use http_body::Body as _;

use crate::Body;

/// Removes the body from the response to a GET, and keeps its length if that is known. HTTP/2 would send the body, and the client
/// would take it for a protocol error.
pub fn into_head_response(response: Response<Body>) -> Response<Body> {
    let (mut parts, body) = response.into_parts();

    let has_no_length = matches!(
        parts.status,
        StatusCode::NO_CONTENT | StatusCode::NOT_MODIFIED
    );
    if let Some(length) = body.size_hint().exact().filter(|_| !has_no_length) {
        parts
            .headers
            .entry(header::CONTENT_LENGTH)
            .or_insert(length.into());
    }

    Response::from_parts(parts, Body::empty())
}
