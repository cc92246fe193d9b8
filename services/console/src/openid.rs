//! Sign-in by OpenID Connect with authorization code flow and PKCE; the gateway checks the token.

use std::time::Duration;

use aws_lc_rs::digest::{SHA256, digest};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use reqwest::StatusCode;
use reqwest::redirect::Policy;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use tongguan_rpc::build_http_client;

use crate::session::random_secret;
use crate::url_encoding::{encode_query, percent_encode};
use crate::{Config, Error, OpenId};

/// The error with which a provider refuses the client's ID or secret (RFC 6749, 5.2).
const INVALID_CLIENT: &str = "invalid_client";
/// Maximum lengths of a provider's error in pages and logs, in characters.
const MAX_CODE_CHARS: usize = 64;
const MAX_DESCRIPTION_CHARS: usize = 500;

/// Client of an identity provider.
pub(crate) struct Client {
    http: reqwest::Client,
    config: OpenId,
}

/// State of a started sign-in, which the browser keeps until the user returns.
#[derive(Serialize, Deserialize)]
pub(crate) struct PendingSignIn {
    state: String,
    verifier: String,
    /// The page to open afterwards.
    pub(crate) next: String,
}

/// The query with which the provider sends the browser back (RFC 6749, 4.1.2). An absent parameter is empty.
pub(crate) struct AuthorizationResponse<'a> {
    pub(crate) state: &'a str,
    pub(crate) code: &'a str,
    pub(crate) error: &'a str,
    pub(crate) error_description: &'a str,
}

#[derive(Deserialize)]
pub(crate) struct Tokens {
    pub(crate) access_token: String,
    #[serde(default)]
    pub(crate) id_token: String,
}

/// Why a sign-in failed.
#[derive(Debug, thiserror::Error)]
pub(crate) enum SignInError {
    #[error("the cookie of the started sign-in is missing, or belongs to another sign-in")]
    NotStarted,
    #[error("the provider answered {code}: {description}")]
    Refused { code: String, description: String },
    #[error(
        "the gateway refuses the provider's access token: {0}; check `access.issuers`, and that `console.openid.scope` asks for \
         a token for this API"
    )]
    TokenRefused(String),
    #[error("{0}")]
    Failed(String),
}

impl SignInError {
    /// Creates the error for a provider's refusal. Its texts come from outside, so they are shortened and lose control
    /// characters.
    fn refused(code: &str, description: &str) -> Self {
        let shorten = |text: &str, max| -> String {
            text.chars()
                .filter(|character| !character.is_control())
                .take(max)
                .collect()
        };

        Self::Refused {
            code: shorten(code, MAX_CODE_CHARS),
            description: shorten(description, MAX_DESCRIPTION_CHARS),
        }
    }
}

impl From<reqwest::Error> for SignInError {
    fn from(error: reqwest::Error) -> Self {
        // The URL can contain the authorization code.
        Self::Failed(error.without_url().to_string())
    }
}

impl From<Error> for SignInError {
    fn from(error: Error) -> Self {
        Self::Failed(error.to_string())
    }
}

/// Endpoints of the provider, from its discovery document.
#[derive(Deserialize)]
struct ProviderMetadata {
    issuer: String,
    authorization_endpoint: String,
    token_endpoint: String,
    end_session_endpoint: Option<String>,
    token_endpoint_auth_methods_supported: Option<Vec<String>>,
}

/// How the client proves its secret at the token endpoint.
#[derive(Clone, Copy)]
enum ClientAuthentication {
    /// A public client has no secret.
    None,
    Basic,
    Post,
}

/// An error response of the token endpoint (RFC 6749, 5.2).
#[derive(Deserialize)]
struct ErrorResponse {
    error: String,
    error_description: Option<String>,
}

impl Client {
    /// Creates the client of the configured identity provider; `None` if there is none. Fails unless the provider uses HTTPS or
    /// runs on this machine.
    pub(crate) fn new(config: &Config) -> Result<Option<Self>, Error> {
        let config = config.openid.clone();
        if config.issuer.is_empty() {
            return Ok(None);
        }
        if !is_https_or_loopback(&config.issuer) {
            let message = format!("issuer is {:?}; it must begin with https://", config.issuer);
            return Err(Error::OpenId(message));
        }

        let http = build_http_client(|builder| {
            builder
                .timeout(Duration::from_secs(10))
                .redirect(Policy::none())
        })
        .map_err(|error| Error::OpenId(error.to_string()))?;
        Ok(Some(Self { http, config }))
    }

    /// Returns the URL for the redirect, and the state that the browser keeps meanwhile. With `must_log_in`, the provider asks for
    /// credentials even if it has a session.
    pub(crate) async fn begin_sign_in(
        &self,
        redirect_uri: &str,
        next: &str,
        must_log_in: bool,
    ) -> Result<(String, PendingSignIn), SignInError> {
        let provider = self.discover_provider().await?;

        let pending = PendingSignIn {
            state: random_secret()?,
            verifier: random_secret()? + &random_secret()?,
            next: next.to_owned(),
        };
        let challenge = URL_SAFE_NO_PAD.encode(digest(&SHA256, pending.verifier.as_bytes()));

        let parameters: [(&str, &str); 8] = [
            ("response_type", "code"),
            ("client_id", &self.config.client_id),
            ("redirect_uri", redirect_uri),
            ("scope", &self.config.scope),
            ("state", &pending.state),
            ("code_challenge", &challenge),
            ("code_challenge_method", "S256"),
            ("prompt", if must_log_in { "login" } else { "" }),
        ];
        let url = with_query(&provider.authorization_endpoint, &parameters);
        Ok((url, pending))
    }

    /// Exchanges the authorization code for the user's tokens.
    pub(crate) async fn complete_sign_in(
        &self,
        pending: &PendingSignIn,
        response: &AuthorizationResponse<'_>,
        redirect_uri: &str,
    ) -> Result<Tokens, SignInError> {
        if response.state != pending.state {
            return Err(SignInError::NotStarted);
        }
        if !response.error.is_empty() {
            return Err(SignInError::refused(
                response.error,
                response.error_description,
            ));
        }
        if response.code.is_empty() {
            return Err(SignInError::Failed("the provider sent no code".to_owned()));
        }

        let provider = self.discover_provider().await?;
        let grant = [
            ("grant_type", "authorization_code"),
            ("code", response.code),
            ("redirect_uri", redirect_uri),
            ("code_verifier", pending.verifier.as_str()),
        ];

        let (preferred_method, fallback_method) = self.authentication_methods(&provider);
        let tokens = self
            .request_tokens(&provider, &grant, preferred_method)
            .await;
        match (tokens, fallback_method) {
            (Err(SignInError::Refused { code, .. }), Some(fallback_method))
                if code == INVALID_CLIENT =>
            {
                self.request_tokens(&provider, &grant, fallback_method)
                    .await
            }
            (tokens, _) => tokens,
        }
    }

    /// Returns the URL that ends the provider's session (OpenID Connect RP-Initiated Logout), if the provider has one. It names no
    /// page to return to, because providers refuse one that is not registered.
    pub(crate) async fn sign_out_url(&self, id_token: &str) -> Result<Option<String>, SignInError> {
        let provider = self.discover_provider().await?;
        let parameters = [
            ("client_id", self.config.client_id.as_str()),
            ("id_token_hint", id_token),
        ];

        Ok(provider
            .end_session_endpoint
            .filter(|endpoint| is_https_or_loopback(endpoint))
            .map(|endpoint| with_query(&endpoint, &parameters)))
    }

    /// Returns the method to try first, and the one to try if the provider refuses the client. The discovery document says what
    /// the provider supports, but not for which method this client is registered.
    fn authentication_methods(
        &self,
        provider: &ProviderMetadata,
    ) -> (ClientAuthentication, Option<ClientAuthentication>) {
        if self.config.client_secret.is_empty() {
            return (ClientAuthentication::None, None);
        }

        // Without a list, Basic is the default of OpenID Connect Discovery.
        let Some(supported) = &provider.token_endpoint_auth_methods_supported else {
            return (
                ClientAuthentication::Basic,
                Some(ClientAuthentication::Post),
            );
        };

        let supports = |method: &str| supported.iter().any(|name| name == method);
        if supports("client_secret_post") {
            let basic = supports("client_secret_basic").then_some(ClientAuthentication::Basic);
            (ClientAuthentication::Post, basic)
        } else {
            (ClientAuthentication::Basic, None)
        }
    }

    /// Posts an authorization grant to the provider's token endpoint, with one method of client authentication.
    async fn request_tokens(
        &self,
        provider: &ProviderMetadata,
        grant: &[(&str, &str)],
        authentication: ClientAuthentication,
    ) -> Result<Tokens, SignInError> {
        let client_id = self.config.client_id.as_str();
        let client_secret = self.config.client_secret.as_str();

        let mut fields = grant.to_vec();
        let mut request = self
            .http
            .post(provider.token_endpoint.as_str())
            .header("content-type", "application/x-www-form-urlencoded")
            .header("accept", "application/json");

        match authentication {
            ClientAuthentication::None => fields.push(("client_id", client_id)),
            ClientAuthentication::Post => {
                fields.extend([("client_id", client_id), ("client_secret", client_secret)]);
            }
            // RFC 6749, 2.3.1: both parts are form-encoded first.
            ClientAuthentication::Basic => {
                request = request.basic_auth(
                    percent_encode(client_id),
                    Some(percent_encode(client_secret)),
                );
            }
        }
        fetch_json(request.body(encode_query(&fields))).await
    }

    /// Reads the provider's OpenID discovery document. Refuses one that names another issuer, or endpoints without HTTPS.
    async fn discover_provider(&self) -> Result<ProviderMetadata, SignInError> {
        let issuer = self.config.issuer.trim_end_matches('/');
        let address = format!("{issuer}/.well-known/openid-configuration");
        let provider: ProviderMetadata = fetch_json(self.http.get(address)).await?;

        if provider.issuer.trim_end_matches('/') != issuer {
            return Err(SignInError::Failed(format!(
                "the provider's issuer is {}, which is not the configured one",
                provider.issuer
            )));
        }

        let endpoints = [&provider.authorization_endpoint, &provider.token_endpoint];
        if !endpoints
            .into_iter()
            .all(|endpoint| is_https_or_loopback(endpoint))
        {
            let message = "the provider names an address without https";
            return Err(SignInError::Failed(message.to_owned()));
        }
        Ok(provider)
    }
}

/// True for HTTPS and for addresses of this machine.
fn is_https_or_loopback(address: &str) -> bool {
    let local = ["http://127.0.0.1:", "http://localhost:", "http://[::1]:"];
    address.starts_with("https://") || local.iter().any(|start| address.starts_with(start))
}

/// Adds the parameters that are not empty to an endpoint, which may have a query already.
fn with_query(endpoint: &str, parameters: &[(&str, &str)]) -> String {
    let separator = if endpoint.contains('?') { '&' } else { '?' };
    format!("{endpoint}{separator}{}", encode_query(parameters))
}

/// Sends a request to the identity provider and parses its JSON. An OAuth error response becomes [`SignInError::Refused`].
async fn fetch_json<T: DeserializeOwned>(
    request: reqwest::RequestBuilder,
) -> Result<T, SignInError> {
    let response = request.send().await?;
    let status = response.status();
    if status.is_success() {
        return Ok(response.json().await?);
    }

    Err(match response.json::<ErrorResponse>().await {
        Ok(body) => SignInError::refused(&body.error, &body.error_description.unwrap_or_default()),
        Err(_) if status == StatusCode::UNAUTHORIZED => {
            SignInError::refused(INVALID_CLIENT, "401 Unauthorized")
        }
        Err(_) => SignInError::Failed(format!("the provider answered {status}")),
    })
}
