//! Client of the gateway's JSON API; it sends the user's own token.

mod json;

use std::collections::BTreeMap;

use bytes::Bytes;
use futures::StreamExt as _;
use http::{HeaderValue, Method, Request, Response, header};
use http_body_util::{BodyExt as _, Full, LengthLimitError, Limited};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use tongguan_api::common::v1::FieldViolation;
use tongguan_api::gateway::v1::SignInPolicy;
use tongguan_rpc::{Body, Channel};
use tower::ServiceExt as _;

#[cfg(test)]
pub(crate) use json::message_from_json;
pub(crate) use json::{
    ApiMessage, ForwardCompatible, request_from_json, request_to_json, to_struct,
};

use self::json::ItemPage;
use crate::Peer;
use crate::browser_request::BrowserRequest;
use crate::locale::Language;
use crate::url_encoding::percent_encode;

/// Maximum size of a response that is read completely, in bytes.
const MAX_RESPONSE_BYTES: usize = 64 << 20;

/// Starts of the paths whose calls work on up to 200 cars. They can need more than the API's default deadline of five seconds.
const PATHS_FOR_MANY_CARS: [&str; 8] = [
    "/v1/accounts:correctCompanyCode",
    "/v1/cars",
    "/v1/commodityCodes",
    "/v1/contracts/",
    "/v1/licenceBatches",
    "/v1/paperPrints",
    "/v1/papers",
    "/v1/vehicles:batch",
];
/// Deadline of these calls, as the header `grpc-timeout` takes it.
const TIMEOUT_FOR_MANY_CARS: &str = "50S";

/// Why a call to the gateway failed.
#[derive(Debug, Clone)]
pub(crate) enum ApiError {
    /// The gateway or a service behind it is unavailable, so nothing was decided.
    Unavailable,
    /// A change got no answer, so nobody knows whether it was made.
    OutcomeUnknown,
    /// The token is invalid or has expired.
    Unauthenticated,
    /// The gateway refused the request.
    Refused(ApiRefusal),
}

/// An error response of the API.
#[derive(Debug, Default, Clone)]
pub(crate) struct ApiRefusal {
    /// HTTP status.
    pub(crate) status: u16,
    /// The API's own sentence. It names the particulars, and is mostly English.
    pub(crate) message: String,
    /// What is wrong and what to do, in the user's language; empty if the gateway sent no such text.
    pub(crate) localized_message: String,
    /// Reason from the API's catalogue, such as `INVALID_FIELDS`.
    pub(crate) reason: String,
    /// Invalid fields, each with a description, which is in the user's language if the gateway has one.
    pub(crate) fields: Vec<FieldViolation>,
    /// Values that belong to the reason, such as `oldest_cursor`.
    pub(crate) metadata: BTreeMap<String, String>,
}

impl ApiRefusal {
    /// The sentence that the user reads first.
    pub(crate) fn headline(&self) -> &str {
        match self.localized_message.as_str() {
            "" => &self.message,
            localized => localized,
        }
    }

    /// The technical details of the refusal in one line, for support staff: its reason, the English message, and the invalid
    /// fields.
    pub(crate) fn technical_details(&self) -> String {
        let mut parts = vec![self.reason.clone()];
        if self.headline() != self.message {
            parts.push(self.message.clone());
        }
        for violation in &self.fields {
            parts.push(format!("{}: {}", violation.field, violation.description));
        }

        parts.retain(|part| !part.is_empty());
        parts.join(" · ")
    }

    /// Converts the gateway's JSON error (`google.rpc.Status`) into a refusal. Prefers the texts in the user's language.
    fn from_status(http_status: u16, status: RpcStatus) -> Self {
        let mut refusal = Self {
            status: http_status,
            message: status.message,
            ..Self::default()
        };

        for detail in status.details {
            if refusal.reason.is_empty() {
                refusal.reason = detail.reason;
            }
            if !detail.locale.is_empty() {
                refusal.localized_message = detail.message;
            }
            refusal.metadata.extend(detail.metadata);

            for violation in detail.field_violations {
                refusal.fields.push(FieldViolation {
                    field: violation.field,
                    description: violation
                        .localized_message
                        .map_or(violation.description, |localized| localized.message),
                });
            }
        }
        refusal
    }
}

/// While the console runs, its only own error is a lack of random numbers.
impl From<crate::Error> for ApiError {
    fn from(_: crate::Error) -> Self {
        Self::Unavailable
    }
}

/// `google.rpc.Status`. It and its details are not in `proto/`, so they have no generated messages.
#[derive(Deserialize, Default)]
#[serde(default)]
struct RpcStatus {
    message: String,
    details: Vec<ErrorDetail>,
}

/// The fields of `ErrorInfo`, `BadRequest` and `LocalizedMessage`.
#[derive(Deserialize, Default)]
#[serde(default, rename_all = "camelCase")]
struct ErrorDetail {
    reason: String,
    metadata: BTreeMap<String, String>,
    field_violations: Vec<JsonFieldViolation>,
    locale: String,
    message: String,
}

#[derive(Deserialize, Default)]
#[serde(default, rename_all = "camelCase")]
struct JsonFieldViolation {
    field: String,
    description: String,
    localized_message: Option<LocalizedMessage>,
}

#[derive(Deserialize, Default)]
#[serde(default)]
struct LocalizedMessage {
    message: String,
}

/// The channel to the gateway, from which each request gets its [`GatewayClient`].
pub(crate) struct Api(Channel);

/// Gateway client for one request, with the user's token.
#[derive(Clone)]
pub(crate) struct GatewayClient {
    channel: Channel,
    language: Language,
    /// Address of the browser.
    peer: Option<Peer>,
    /// Empty for calls that need no token.
    token: String,
}

impl Api {
    pub(crate) const fn new(gateway: Channel) -> Self {
        Self(gateway)
    }

    /// Returns a client that sends `token` and the language of `request`.
    pub(crate) fn client_for(&self, request: &BrowserRequest, token: &str) -> GatewayClient {
        GatewayClient {
            channel: self.0.clone(),
            language: request.language,
            peer: request.peer.clone(),
            token: token.to_owned(),
        }
    }
}

impl GatewayClient {
    /// Sends a GET request and parses the JSON response.
    pub(crate) async fn get<T: DeserializeOwned>(&self, path: &str) -> Result<T, ApiError> {
        parse_body(&self.get_file(path).await?)
    }

    /// Sends a GET request and returns the response body.
    pub(crate) async fn get_file(&self, path: &str) -> Result<Bytes, ApiError> {
        self.send_for_bytes(Method::GET, path, Bytes::new()).await
    }

    /// Sends a GET request for a generated message.
    pub(crate) async fn get_message<M: ApiMessage>(&self, path: &str) -> Result<M, ApiError> {
        let ForwardCompatible(message) = self.get(path).await?;
        Ok(message)
    }

    /// Reads the rules for passwords, sessions and cookies. A gateway of an earlier release has none.
    pub(crate) async fn read_sign_in_policy(&self) -> Result<SignInPolicy, ApiError> {
        match self.get_message("/v1/signInPolicy").await {
            Err(ApiError::Refused(refusal)) if refusal.status == 404 => Ok(SignInPolicy::default()),
            response => response,
        }
    }

    /// Reads the first page of a list of generated messages.
    pub(crate) async fn list_messages<M: ApiMessage>(
        &self,
        path: &str,
    ) -> Result<Vec<M>, ApiError> {
        Ok(self.get::<ItemPage<M>>(path).await?.items)
    }

    /// Reads the pages of a list until it has `max_items`. Also returns whether there are more. `path` must have a query.
    pub(crate) async fn list_across_pages<M: ApiMessage>(
        &self,
        path: &str,
        max_items: usize,
    ) -> Result<(Vec<M>, bool), ApiError> {
        let mut items = Vec::new();
        let mut token = String::new();

        loop {
            let path = format!("{path}&pageToken={}", percent_encode(&token));
            let page: ItemPage<M> = self.get(&path).await?;
            items.extend(page.items);
            token = page.next_page_token;
            if token.is_empty() || items.len() >= max_items {
                return Ok((items, !token.is_empty()));
            }
        }
    }

    /// Sends a POST request and parses the JSON response.
    pub(crate) async fn post<T: DeserializeOwned>(
        &self,
        path: &str,
        request: &impl ApiMessage,
    ) -> Result<T, ApiError> {
        self.post_json(path, &request_to_json(request)?).await
    }

    /// Like [`Self::post`], for a request that is JSON already.
    pub(crate) async fn post_json<T: DeserializeOwned>(
        &self,
        path: &str,
        body: &Value,
    ) -> Result<T, ApiError> {
        self.upload(path, Bytes::from(body.to_string())).await
    }

    /// Sends a PATCH request.
    pub(crate) async fn patch(
        &self,
        path: &str,
        request: &impl ApiMessage,
    ) -> Result<(), ApiError> {
        let body = Bytes::from(request_to_json(request)?.to_string());
        self.send_for_bytes(Method::PATCH, path, body)
            .await
            .map(drop)
    }

    /// Sends a POST request, and reads the response as a generated message.
    pub(crate) async fn post_for_message<M: ApiMessage>(
        &self,
        path: &str,
        request: &impl ApiMessage,
    ) -> Result<M, ApiError> {
        let ForwardCompatible(message) = self.post(path, request).await?;
        Ok(message)
    }

    /// Sends a POST request with a file and parses the JSON response.
    pub(crate) async fn upload<T: DeserializeOwned>(
        &self,
        path: &str,
        file: Bytes,
    ) -> Result<T, ApiError> {
        parse_body(&self.send_for_bytes(Method::POST, path, file).await?)
    }

    /// Sends a file that starts work. The gateway starts it only once for the same idempotency key.
    pub(crate) async fn upload_idempotently<T: DeserializeOwned>(
        &self,
        path: &str,
        file: Bytes,
        idempotency_key: &str,
    ) -> Result<T, ApiError> {
        let mut request = self.build_request(Method::POST, path, file, "application/json")?;
        let headers = request.headers_mut();
        let media_type = HeaderValue::from_static("application/octet-stream");
        headers.insert(header::CONTENT_TYPE, media_type);
        if let Ok(key) = HeaderValue::try_from(idempotency_key) {
            headers.insert("idempotency-key", key);
        }

        let response = self.send_request(request).await?;
        parse_body(&collect_body(response).await?)
    }

    /// Sends a request and returns the response body.
    pub(crate) async fn send_for_bytes(
        &self,
        method: Method,
        path: &str,
        body: Bytes,
    ) -> Result<Bytes, ApiError> {
        let response = self.send(method, path, body, "application/json").await?;
        collect_body(response).await
    }

    /// Returns the gateway's reason for refusing this token; empty if it gives none.
    pub(crate) async fn explain_refused_token(&self) -> String {
        let read_reason = async {
            let request = self
                .build_request(Method::GET, "/v1/caller", Bytes::new(), "application/json")
                .ok()?;
            let response = self.channel.clone().oneshot(request).await.ok()?;
            let status: RpcStatus = parse_body(&collect_body(response).await.ok()?).ok()?;
            Some(status.message)
        };
        read_reason.await.unwrap_or_default()
    }

    /// True if a GET request for this path succeeds. The body is not read.
    pub(crate) async fn can_read(&self, path: &str) -> bool {
        let response = self.send(Method::GET, path, Bytes::new(), "*/*");
        response.await.is_ok()
    }

    /// Requests a stream of JSON lines, and passes each line's bytes to `on_line` until that returns false.
    async fn read_raw_lines(
        &self,
        method: Method,
        path: &str,
        body: Bytes,
        mut on_line: impl FnMut(&[u8]) -> Result<bool, ApiError> + Send,
    ) -> Result<(), ApiError> {
        let response = self
            .send(method, path, body, "application/x-ndjson")
            .await?;
        let mut chunks = response.into_body().into_data_stream();

        let mut buffer = Vec::new();
        while let Some(chunk) = chunks.next().await {
            buffer.extend_from_slice(&chunk.map_err(|_| ApiError::Unavailable)?);
            let Some(end) = buffer.iter().rposition(|byte| *byte == b'\n') else {
                continue;
            };

            let incomplete_line = buffer.split_off(end + 1);
            for line in buffer.split(|byte| *byte == b'\n') {
                if !line.is_empty() && !on_line(line)? {
                    return Ok(());
                }
            }
            buffer = incomplete_line;
        }

        if !buffer.is_empty() {
            on_line(&buffer)?;
        }
        Ok(())
    }

    /// Reads a stream of a message that has a generated JSON mapping, and passes each to `on_message` until that returns false.
    pub(crate) async fn read_message_lines<M: ApiMessage + DeserializeOwned>(
        &self,
        path: &str,
        mut on_message: impl FnMut(M) -> bool + Send,
    ) -> Result<(), ApiError> {
        self.read_raw_lines(Method::GET, path, Bytes::new(), |line| {
            // The generated mapping is faster than reflection, but refuses what a newer gateway adds.
            let message = serde_json::from_slice(line)
                .or_else(|_| parse_body(line).map(|ForwardCompatible(message)| message))?;
            Ok(on_message(message))
        })
        .await
    }

    /// Sends a POST request, and collects its short stream of generated messages.
    pub(crate) async fn post_for_messages<M: ApiMessage + Send>(
        &self,
        path: &str,
        request: &impl ApiMessage,
    ) -> Result<Vec<M>, ApiError> {
        let body = Bytes::from(request_to_json(request)?.to_string());

        let mut messages = Vec::new();
        self.read_raw_lines(Method::POST, path, body, |line| {
            let ForwardCompatible(message) = parse_body(line)?;
            messages.push(message);
            Ok(true)
        })
        .await?;
        Ok(messages)
    }

    async fn send(
        &self,
        method: Method,
        path: &str,
        body: Bytes,
        accept: &'static str,
    ) -> Result<Response<Body>, ApiError> {
        self.send_request(self.build_request(method, path, body, accept)?)
            .await
    }

    /// Builds a request with the user's token and language.
    fn build_request(
        &self,
        method: Method,
        path: &str,
        body: Bytes,
        accept: &'static str,
    ) -> Result<Request<Body>, ApiError> {
        let mut request = Request::new(Body::new(Full::new(body)));
        *request.method_mut() = method;
        *request.uri_mut() = path.parse().map_err(|_| not_found())?;

        // A gateway in the same process counts anonymous calls per client address, so it needs the browser's address.
        if let Some(peer) = self.peer.clone() {
            request.extensions_mut().insert(peer);
        }

        let headers = request.headers_mut();
        let json = HeaderValue::from_static("application/json");
        headers.insert(header::CONTENT_TYPE, json);
        headers.insert(header::ACCEPT, HeaderValue::from_static(accept));
        let language = HeaderValue::from_static(self.language.code());
        headers.insert(header::ACCEPT_LANGUAGE, language);
        headers.insert("x-purpose", HeaderValue::from_static("web console"));
        if PATHS_FOR_MANY_CARS
            .iter()
            .any(|start| path.starts_with(start))
        {
            headers.insert(
                "grpc-timeout",
                HeaderValue::from_static(TIMEOUT_FOR_MANY_CARS),
            );
        }

        if !self.token.is_empty() {
            let mut bearer = HeaderValue::try_from(format!("Bearer {}", self.token))
                .map_err(|_| ApiError::Unauthenticated)?;
            bearer.set_sensitive(true);
            headers.insert(header::AUTHORIZATION, bearer);
        }
        Ok(request)
    }

    /// Sends a request, and turns a response without success into an error.
    async fn send_request(&self, request: Request<Body>) -> Result<Response<Body>, ApiError> {
        let response = self
            .channel
            .clone()
            .oneshot(request)
            .await
            .map_err(|status| {
                tracing::warn!(%status, "the gateway cannot be reached");
                ApiError::Unavailable
            })?;

        let status = response.status();
        if status.is_success() {
            return Ok(response);
        }
        if status.as_u16() == 401 {
            return Err(ApiError::Unauthenticated);
        }

        let body: RpcStatus = parse_body(&collect_body(response).await?).unwrap_or_default();
        let refusal = ApiRefusal::from_status(status.as_u16(), body);

        // A server error is an outage, except 501, with which an older gateway refuses a call that it does not know.
        if status.is_server_error() && status.as_u16() != 501 {
            // Path, fields and metadata can contain personal data, so they are not logged.
            tracing::warn!(%status, reason = refusal.reason, error = refusal.message, "a call to the gateway failed");
            return Err(ApiError::Unavailable);
        }
        Err(ApiError::Refused(refusal))
    }
}

/// Converts a field name to its JSON form: `report_number` becomes `reportNumber`.
pub(crate) fn to_camel_case(name: &str) -> String {
    let mut words = name.split('_');
    let first = words.next().unwrap_or_default().to_owned();
    words.fold(first, |name, word| {
        let (initial, rest) = word.split_at(word.len().min(1));
        name + &initial.to_uppercase() + rest
    })
}

/// Replaces a refusal by the default value, for a part of a page that the user may not see.
pub(crate) fn default_if_refused<T: Default>(response: Result<T, ApiError>) -> Result<T, ApiError> {
    match response {
        Err(ApiError::Refused(_)) => Ok(T::default()),
        response => response,
    }
}

/// A refusal by the console itself.
pub(crate) fn refusal_error(status: u16, message: &str) -> ApiError {
    ApiError::Refused(ApiRefusal {
        status,
        message: message.to_owned(),
        ..ApiRefusal::default()
    })
}

/// A refusal with status 404.
pub(crate) fn not_found() -> ApiError {
    ApiError::Refused(ApiRefusal {
        status: 404,
        ..ApiRefusal::default()
    })
}

/// Reads a whole response of the gateway. One that is too long or breaks off counts as an outage.
async fn collect_body(response: Response<Body>) -> Result<Bytes, ApiError> {
    let body = Limited::new(response.into_body(), MAX_RESPONSE_BYTES)
        .collect()
        .await;
    let body = body.map_err(|error| {
        if error.is::<LengthLimitError>() {
            tracing::warn!("an answer of the gateway is longer than {MAX_RESPONSE_BYTES} bytes");
        }
        ApiError::Unavailable
    })?;
    Ok(body.to_bytes())
}

/// Parses the gateway's JSON. A response that cannot be parsed counts as an outage.
fn parse_body<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, ApiError> {
    serde_json::from_slice(bytes).map_err(|error| {
        tracing::warn!(%error, "an answer of the gateway cannot be read");
        ApiError::Unavailable
    })
}

#[cfg(test)]
mod tests {
    use http::{HeaderMap, StatusCode};
    use serde_json::json;
    use tongguan_testkit::log::Log;

    use super::*;

    #[tokio::test]
    async fn outage_is_logged_with_its_reason_and_without_personal_data() {
        let gateway = tower::service_fn(|_: Request<Body>| async {
            let error = json!({
                "message": "a fault on our side",
                "details": [{ "reason": "INTERNAL", "metadata": { "owner": "Li Wei" } }],
            });
            let mut response = Response::new(Body::new(Full::<Bytes>::from(error.to_string())));
            *response.status_mut() = StatusCode::INTERNAL_SERVER_ERROR;
            Ok(response)
        });
        let api = Api::new(Channel::from_service(gateway));
        let request = BrowserRequest {
            method: Method::GET,
            path: String::new(),
            return_path: String::new(),
            fields: Vec::new(),
            language: Language::English,
            token: String::new(),
            origin: String::new(),
            headers: HeaderMap::new(),
            peer: None,
            https_mode: crate::strict_https::HttpsMode::Lenient,
        };
        let log = Log::default();
        let _guard = tracing::subscriber::set_default(log.clone());

        let response = api
            .client_for(&request, "")
            .get_file("/v1/vehicles/LSVWY4180KN246094")
            .await;

        assert!(
            matches!(response, Err(ApiError::Unavailable)),
            "{response:?}"
        );
        let logged = log.take();
        for part in ["500", "INTERNAL", "a fault on our side"] {
            assert!(logged.contains(part), "{logged}");
        }
        for personal in ["Li Wei", "LSVWY4180KN246094"] {
            assert!(!logged.contains(personal), "{logged}");
        }
    }
}
