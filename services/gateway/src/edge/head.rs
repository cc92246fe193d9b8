//! Serves HEAD wherever there is GET (RFC 9110, 9.1). The routes behind it see only GET.

use http::Method;
use http::request::Parts;

use super::file_routes;

/// Marks a GET that the client sent as HEAD.
#[derive(Clone, Copy)]
struct SentAsHead;

/// Turns HEAD into GET, unless the path answers HEAD by itself.
pub(super) fn route_head_as_get(parts: &mut Parts) {
    if parts.method == Method::HEAD && !file_routes::answers_head_itself(parts.uri.path()) {
        parts.method = Method::GET;
        parts.extensions.insert(SentAsHead);
    }
}

/// True if the client gets no content, so a route must not record a print.
pub(super) fn was_sent_as_head(parts: &Parts) -> bool {
    parts.extensions.get::<SentAsHead>().is_some()
}
