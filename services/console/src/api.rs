//! Client of the gateway's JSON API; it sends the user's own token.
//!
//! Pages write no paths. They pass a generated request to [`GatewayClient::call`], or use a method of `routes` for the few
//! routes that are not in `proto/`.

mod call;
mod error;
mod json;
mod records;
mod routes;

use bytes::Bytes;
use futures::StreamExt as _;
use http::{HeaderValue, Method, Request, Response, header};
use http_body_util::{BodyExt as _, Full, LengthLimitError, Limited};
use serde::de::DeserializeOwned;
use serde_json::Value;
use std::time::Duration;
use tongguan_api::rest::{PagedRequest, StreamingRequest, UnaryRequest};
use tongguan_rpc::{Body, Channel};
use tower::ServiceExt as _;

pub(crate) use call::RestCall;
pub(crate) use error::{
    ApiError, ApiRefusal, default_if_refused, field_error, not_found, refusal_error,
};
#[cfg(test)]
pub(crate) use json::message_from_json;
pub(crate) use json::{request_from_json, to_struct};

use self::error::RpcStatus;
use crate::Peer;
use crate::browser_request::BrowserRequest;
use crate::locale::Language;

/// Maximum size of a response that is read completely, in bytes.
const MAX_RESPONSE_BYTES: usize = 64 << 20;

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
    /// A method has its own. The routes outside the proto carry files, and get the longest.
    timeout: Duration,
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
            timeout: tongguan_rpc::MAX_TIMEOUT,
        }
    }
}

impl GatewayClient {
    fn within(&self, timeout: Duration) -> Self {
        Self {
            timeout,
            ..self.clone()
        }
    }

    /// Calls the method that takes this request.
    pub(crate) async fn call<R: UnaryRequest>(&self, request: &R) -> Result<R::Response, ApiError> {
        parse_message(&self.call_for_bytes(request).await?)
    }

    /// Returns the response as JSON, which keeps the fields that only a newer gateway knows.
    pub(crate) async fn call_for_json(
        &self,
        request: &impl UnaryRequest,
    ) -> Result<Value, ApiError> {
        parse_body(&self.call_for_bytes(request).await?)
    }

    /// Returns the response as the gateway wrote it.
    pub(crate) async fn call_for_bytes<R: UnaryRequest>(
        &self,
        request: &R,
    ) -> Result<Bytes, ApiError> {
        let call = RestCall::new(request)?;
        self.within(R::TIMEOUT)
            .send_for_bytes(R::VERB, call.path(), call.encode_body())
            .await
    }

    /// Like [`Self::call`], for a request that is JSON already.
    pub(crate) async fn send_call<R: UnaryRequest>(
        &self,
        call: RestCall<R>,
    ) -> Result<R::Response, ApiError> {
        let response = self
            .within(R::TIMEOUT)
            .send_for_bytes(R::VERB, call.path(), call.encode_body())
            .await?;
        parse_message(&response)
    }

    /// Reads the pages of a list until it has `max_items`. Also returns whether there are more.
    pub(crate) async fn list_across_pages<R: PagedRequest>(
        &self,
        mut request: R,
        max_items: usize,
    ) -> Result<(Vec<R::Item>, bool), ApiError> {
        let mut items = Vec::new();

        loop {
            let (page, next_page_token) = R::split_page(self.call(&request).await?);
            items.extend(page);
            if next_page_token.is_empty() || items.len() >= max_items {
                return Ok((items, !next_page_token.is_empty()));
            }
            request.set_page_token(next_page_token);
        }
    }

    /// Passes each message of a stream to `on_message` until that returns false.
    pub(crate) async fn read_stream<R: StreamingRequest<Response: DeserializeOwned>>(
        &self,
        request: &R,
        mut on_message: impl FnMut(R::Response) -> bool + Send,
    ) -> Result<(), ApiError> {
        let call = RestCall::new(request)?;
        self.within(R::TIMEOUT)
            .read_raw_lines(R::VERB, call.path(), call.encode_body(), |line| {
                // The generated mapping is faster than reflection, but refuses what a newer gateway adds.
                let message = serde_json::from_slice(line).or_else(|_| parse_message(line))?;
                Ok(on_message(message))
            })
            .await
    }

    /// Sends a request and returns the response body.
    async fn send_for_bytes(
        &self,
        method: Method,
        path: &str,
        body: Bytes,
    ) -> Result<Bytes, ApiError> {
        let response = self.send(method, path, body, "application/json").await?;
        collect_body(response).await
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
        tongguan_rpc::set_timeout(headers, self.timeout);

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

fn parse_body<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, ApiError> {
    serde_json::from_slice(bytes).map_err(unreadable_response)
}

fn parse_message<M: prost::Name + Default>(bytes: &[u8]) -> Result<M, ApiError> {
    json::response_from_json(parse_body(bytes)?).map_err(unreadable_response)
}

/// A response that cannot be parsed counts as an outage.
fn unreadable_response(error: serde_json::Error) -> ApiError {
    tracing::warn!(%error, "an answer of the gateway cannot be read");
    ApiError::Unavailable
}

#[cfg(test)]
mod tests {
    use http::{HeaderMap, StatusCode};
    use serde_json::json;
    use tongguan_testkit::log::Log;

    use super::*;

    fn client_of(gateway: Channel) -> GatewayClient {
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
            is_demo: false,
        };
        Api::new(gateway).client_for(&request, "")
    }

    #[tokio::test]
    async fn lists_and_files_get_more_time_than_a_single_record() {
        let gateway = tower::service_fn(|request: Request<Body>| async move {
            let timeout = request.headers()["grpc-timeout"].to_str().unwrap();
            let response = json!({ "name": timeout, "caseId": timeout, "sha256": timeout });
            Ok(Response::new(Body::new(Full::<Bytes>::from(
                response.to_string(),
            ))))
        });
        let client = client_of(Channel::from_service(gateway));

        let list = client.check_list(&[], Bytes::new(), "form").await.unwrap();
        let photograph = client.store_photograph(Bytes::new()).await.unwrap();
        let case = client.get_case("c-1").await.unwrap();

        assert_eq!(
            [list.name, photograph, case.case_id],
            ["60000m", "60000m", "5000m"]
        );
    }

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
        let client = client_of(Channel::from_service(gateway));
        let log = Log::default();
        let _guard = tracing::subscriber::set_default(log.clone());

        let response = client.get_vehicle("LSVWY4180KN246094").await;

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
