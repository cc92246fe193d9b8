//! The idempotency key of a write, which makes a repeated request return the first result.

use aws_lc_rs::digest::{SHA256, digest};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use prost::Message;
use serde_json::{Map, Value, json};
use time::OffsetDateTime;
use tongguan_access::Caller;
use tongguan_rpc::Violations;
use tongguan_storage::IdempotentRequest;

const MAX_REQUEST_ID_CHARS: usize = 64;

/// Idempotency key of a write, and the bytes that a repeated request must have again.
#[derive(Default)]
pub(crate) struct IdempotencyKey {
    pub(crate) request_id: String,
    pub(crate) canonical: Vec<u8>,
}

impl IdempotencyKey {
    /// Returns the idempotency record of this write, for the caller and the method.
    pub(crate) fn to_idempotent_request(
        &self,
        caller: &Caller,
        method: &'static str,
        now: OffsetDateTime,
    ) -> IdempotentRequest {
        let key = caller.scoped_request_id(&self.request_id);
        IdempotentRequest::new(&caller.tenant, method, &key, &self.canonical, now)
    }
}

/// Validates the idempotency key of a write. `request` is the request without the key.
pub(crate) fn parse_idempotency_key(
    violations: &mut Violations,
    request_id: String,
    request: &impl Message,
) -> IdempotencyKey {
    parse_idempotency_key_with_encoded_request(violations, request_id, request.encode_to_vec())
}

/// Validates the idempotency key of a write whose request is encoded already.
pub(crate) fn parse_idempotency_key_with_encoded_request(
    violations: &mut Violations,
    request_id: String,
    encoded_request: Vec<u8>,
) -> IdempotencyKey {
    violations.optional_text("request_id", &request_id, MAX_REQUEST_ID_CHARS);
    IdempotencyKey {
        request_id,
        canonical: encoded_request,
    }
}

/// The `request_id` for an `Idempotency-Key` of any length: the key itself if it fits, or else its hash.
pub(crate) fn shorten_key(key: &str) -> String {
    if key.chars().count() <= MAX_REQUEST_ID_CHARS {
        key.to_owned()
    } else {
        hash_to_request_id(key)
    }
}

/// The `request_id` for a header that must never be refused: with other fields, the same key is another write. Empty if the key
/// is empty.
pub(crate) fn derive_request_id(key: &[u8], fields: &Map<String, Value>) -> String {
    let key = match std::str::from_utf8(key) {
        Ok("") => return String::new(),
        Ok(text) => json!(text),
        Err(_) => json!(key),
    };

    let mut request = json!([key, fields]);
    request.sort_all_objects();
    hash_to_request_id(&request.to_string())
}

fn hash_to_request_id(text: &str) -> String {
    URL_SAFE_NO_PAD.encode(digest(&SHA256, text.as_bytes()))
}
