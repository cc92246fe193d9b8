//! One HTTP exchange with a source: limited in time and size, retried only after transport errors and 5xx.

use std::time::Duration;

use backon::{BackoffBuilder, ExponentialBuilder, Retryable};
use reqwest::{Client, StatusCode, Url};
use serde_json::Value;
use tongguan_rpc::build_http_client;
use tongguan_vocabulary::Ids;

use super::observe::observe_request;
use super::profile::SourceRequest;
use super::response::SourceRefusal;
use super::source_limits::{AdmissionError, RequestPermit};
use super::{SourceClient, read};
use crate::config::SourceConfig;
use crate::domain::outcome::Outcome;

/// Largest accepted answer in bytes: 500 records of ordinary size.
const MAX_RESPONSE_BYTES: usize = 4 * 1024 * 1024;

/// Why an exchange returned no JSON.
#[derive(Debug)]
pub(crate) enum SourceRequestError {
    /// Transport error, timeout or 5xx: a retry is allowed.
    Transport(&'static str),
    /// An unusable answer, or a refusal.
    Refused(SourceRefusal, &'static str, Option<Duration>),
    /// Not sent, because of our own limits.
    NotAdmitted(AdmissionError),
}

impl SourceRequestError {
    /// True if a new token would help.
    pub(crate) fn is_expired_token(&self) -> bool {
        matches!(self, Self::Refused(SourceRefusal::TokenExpired, ..))
    }
}

/// HTTP client for all sources. No redirects and no proxies, so that a plate reaches only the configured address.
pub(crate) fn build_client() -> Result<Client, reqwest::Error> {
    build_http_client(|builder| {
        builder
            .no_proxy()
            .redirect(reqwest::redirect::Policy::none())
            .connect_timeout(Duration::from_secs(3))
            .user_agent("tongguan-maintenance")
    })
}

#[derive(Clone)]
pub(crate) enum Transport {
    Http(Client),
    /// A script in place of a source, for tests with paused time.
    #[cfg(test)]
    Script(std::sync::Arc<dyn Fn(&SourceRequest) -> ScriptedReplyFuture + Send + Sync>),
}

#[cfg(test)]
pub(crate) type ScriptedReplyFuture =
    futures::future::BoxFuture<'static, Result<HttpReply, SourceRequestError>>;

#[derive(Debug)]
pub(crate) struct HttpReply {
    pub(crate) status: StatusCode,
    pub(crate) retry_after: Option<Duration>,
    pub(crate) bytes: Vec<u8>,
}

impl SourceClient {
    /// Sends a request, retrying after transport errors, and parses the JSON response. Appends the raw bytes to `raw`.
    pub(super) async fn send_with_retries(
        &self,
        permit: &RequestPermit<'_>,
        request: &SourceRequest,
        raw: &mut Vec<u8>,
    ) -> Result<Value, SourceRequestError> {
        let delays = ExponentialBuilder::default()
            .with_min_delay(Duration::from_millis(self.config.retry_delay_ms))
            .with_max_times(self.config.retries)
            .build();
        // Full jitter: a random factor from 0 to 1 shortens each delay, so that callers who failed together do not retry together.
        let ids = self.clock_and_ids.ids.clone();
        let delays = delays.map(move |delay| delay.mul_f64(random_fraction(&ids)));

        let bytes = (|| self.send_once(permit, request))
            .retry(delays)
            .when(|error| {
                matches!(error, SourceRequestError::Transport(_))
                    && permit.try_consume_retry_budget()
            })
            .await?;

        raw.extend_from_slice(&bytes);
        raw.push(b'\n');
        read::parse_json(&bytes).map_err(|refusal| {
            SourceRequestError::Refused(refusal, "the source sent an answer that is not JSON", None)
        })
    }

    /// Sends one HTTP request within the rate limit, and returns the body. The breaker counts a transport error.
    async fn send_once(
        &self,
        permit: &RequestPermit<'_>,
        request: &SourceRequest,
    ) -> Result<Vec<u8>, SourceRequestError> {
        permit
            .wait_for_rate_limit()
            .await
            .map_err(SourceRequestError::NotAdmitted)?;
        let reply = match &self.transport {
            Transport::Http(client) => {
                observe_request(
                    &self.province.id,
                    send_request(client, &self.config, request),
                )
                .await
            }
            #[cfg(test)]
            Transport::Script(script) => {
                let timeout = Duration::from_millis(self.config.timeout_ms);
                tokio::time::timeout(timeout, script(request))
                    .await
                    .unwrap_or(Err(SourceRequestError::Transport(
                        "the source did not answer in time",
                    )))
            }
        };

        let result = reply.and_then(body_or_status_error);
        if matches!(result, Err(SourceRequestError::Transport(_))) {
            permit.record_failure();
        }
        result
    }
}

/// Random number from 0 to 1, from the bits of a new id. SplitMix64's finaliser also mixes ids that only count up.
fn random_fraction(ids: &Ids) -> f64 {
    let mut bits = ids.next().as_u128() as u64;
    bits = (bits ^ (bits >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    bits = (bits ^ (bits >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    let upper_half = (bits >> 32) as u32;
    f64::from(upper_half) / f64::from(u32::MAX)
}

/// Returns the body, or the error that the HTTP status means. Status 400 passes, because its body may name the reason.
fn body_or_status_error(reply: HttpReply) -> Result<Vec<u8>, SourceRequestError> {
    let refused = |refusal, detail| {
        Err(SourceRequestError::Refused(
            refusal,
            detail,
            reply.retry_after,
        ))
    };
    match reply.status {
        StatusCode::UNAUTHORIZED => refused(
            SourceRefusal::TokenExpired,
            "the source does not accept our token",
        ),
        StatusCode::FORBIDDEN => refused(
            SourceRefusal::Reported(Outcome::NotAuthorised),
            "the source refuses us access",
        ),
        StatusCode::TOO_MANY_REQUESTS => refused(
            SourceRefusal::Reported(Outcome::Quota),
            "the source's quota is used up",
        ),
        status if status.is_server_error() => Err(SourceRequestError::Transport(
            "the source answered with a server error",
        )),
        // A wrong path or a redirect to a login page says nothing about the vehicle.
        status if !status.is_success() && status != StatusCode::BAD_REQUEST => refused(
            SourceRefusal::InvalidResponse,
            "the source answered with an unexpected status",
        ),
        _ => Ok(reply.bytes),
    }
}

/// Builds the HTTP request for the source's address.
fn build_request(
    client: &Client,
    config: &SourceConfig,
    request: &SourceRequest,
) -> Result<reqwest::RequestBuilder, SourceRequestError> {
    let address = format!("{}{}", config.base_url, request.path);
    let url = Url::parse(&address)
        .map_err(|_| SourceRequestError::Transport("the source's base_url is not a valid URL"))?;

    let mut builder = client
        .post(url)
        .header("content-type", "application/json;charset=UTF-8")
        .body(request.body.clone())
        .timeout(Duration::from_millis(config.timeout_ms));
    for (name, value) in &request.headers {
        builder = builder.header(*name, value);
    }
    Ok(builder)
}

/// Sends a request and reads the response, up to [`MAX_RESPONSE_BYTES`].
async fn send_request(
    client: &Client,
    config: &SourceConfig,
    request: &SourceRequest,
) -> Result<HttpReply, SourceRequestError> {
    let mut response = build_request(client, config, request)?
        .send()
        .await
        .map_err(transport_error)?;
    let status = response.status();
    let retry_after = response
        .headers()
        .get("retry-after")
        .and_then(|value| value.to_str().ok())
        .and_then(|text| text.parse().ok())
        .map(Duration::from_secs);

    let mut bytes = Vec::new();
    while let Some(chunk) = response.chunk().await.map_err(transport_error)? {
        if bytes.len() + chunk.len() > MAX_RESPONSE_BYTES {
            return Err(SourceRequestError::Refused(
                SourceRefusal::InvalidResponse,
                "the source's answer is larger than allowed",
                retry_after,
            ));
        }
        bytes.extend_from_slice(&chunk);
    }
    Ok(HttpReply {
        status,
        retry_after,
        bytes,
    })
}

fn transport_error(error: reqwest::Error) -> SourceRequestError {
    // The error text contains the URL and perhaps a VIN, so only the kind of error is reported.
    SourceRequestError::Transport(if error.is_timeout() {
        "the source did not answer in time"
    } else if error.is_connect() {
        "the source could not be reached"
    } else {
        "the connection to the source broke"
    })
}
