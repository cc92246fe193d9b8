//! Fetches and refreshes the key sets of outside issuers (RFC 7517 over HTTPS). Tokens cause at most one request a minute.

use std::time::Duration;

use serde::{Deserialize, Serialize};
use tokio::time::Instant;
use tongguan_access::{ClaimNames, Issuer, IssuerLimits, Jwks, KeyError, RoleError};
use tongguan_rpc::{LogThrottle, Tasks, build_http_client, root_cause};

/// A key set is fetched again after this time. Withdrawn keys stop counting then at the latest.
const REFRESH_INTERVAL: Duration = Duration::from_mins(10);
/// Shortest time between two requests to one issuer, however many tokens name unknown keys.
const MIN_FETCH_INTERVAL: Duration = Duration::from_mins(1);
/// The same while no key is known, because all tokens of the issuer are refused until then.
const FIRST_FETCH_INTERVAL: Duration = Duration::from_secs(5);
/// How often [`KeySetRefresher::run`] checks whether a request is due.
const CHECK_INTERVAL: Duration = Duration::from_secs(1);
/// In a list of tenants, every tenant that is not an authority's.
const OTHER_TENANTS: &str = "*";
/// Timeout of a request.
const FETCH_TIMEOUT: Duration = Duration::from_secs(5);
/// Maximum size of a key set, bytes.
const MAX_KEY_SET_BYTES: usize = 256 * 1_024;

/// A trusted outside issuer.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct IssuerConfig {
    /// The exact `iss` claim of its tokens.
    pub name: String,
    /// Address of its key set: `https://…`; plain HTTP on loopback only.
    pub keys_url: String,
    /// The tenants that its tokens may name. `*`, or an empty list, stands for all but those of authorities, which must be named.
    pub tenants: Vec<String>,
    /// The roles that its tokens may have; empty means all. Other roles in a token do not count.
    pub roles: Vec<String>,
    /// The scopes that the `scope` claim of its tokens may add to those of their roles; `*` stands for any service or any verb.
    pub grantable_scopes: Vec<String>,
    /// The audience that `aud` of its tokens must contain; empty means `tongguan`.
    pub audience: String,
    /// The claim with the tenant; empty means `tenant`. If a token lacks it and `tenants` names only one, that tenant counts.
    pub tenant_claim: String,
    /// The claim with the roles, such as `realm_access.roles`; empty means `roles`.
    pub roles_claim: String,
    /// The claim with the organisation's unified social credit code; empty means `org`.
    pub organisation_claim: String,
    /// The claim that is true for a natural person, as two-person steps need; empty means `person`.
    pub person_claim: String,
    /// The claim with the holder's country; empty means `region`.
    pub region_claim: String,
}

impl IssuerConfig {
    /// Parses the roles and scopes that the issuer may grant. Fails on an unknown one.
    pub fn limits(&self) -> Result<IssuerLimits, IssuerError> {
        let roles = self
            .roles
            .iter()
            .map(|role| role.parse())
            .collect::<Result<_, _>>()
            .map_err(|error| IssuerError::Role {
                name: self.name.clone(),
                error,
            })?;

        let mut scopes = self.grantable_scopes.iter();
        if let Some(scope) = scopes.find(|scope| !IssuerLimits::is_grantable(scope)) {
            return Err(IssuerError::Scope {
                name: self.name.clone(),
                scope: scope.clone(),
            });
        }

        Ok(IssuerLimits {
            roles,
            grantable_scopes: self.grantable_scopes.iter().cloned().collect(),
            closed_tenants: Vec::new(),
        })
    }
}

/// An issuer configuration that can not be used.
#[derive(Debug, thiserror::Error)]
pub enum IssuerError {
    /// The name is missing.
    #[error("an issuer has no `name`: set it to the exact `iss` of its tokens")]
    Nameless,
    /// The address is invalid or not encrypted.
    #[error("the key set of {name} must be at an https address: {url:?}")]
    Address {
        /// Name of the issuer.
        name: String,
        /// The configured address.
        url: String,
    },
    /// A tenant name is invalid.
    #[error("the issuer {name} lists {tenant:?} in `tenants`, which is not a tenant name")]
    Tenant {
        /// Name of the issuer.
        name: String,
        /// The configured tenant.
        tenant: String,
    },
    /// A role is unknown.
    #[error("`roles` of the issuer {name}: {error}")]
    Role {
        /// Name of the issuer.
        name: String,
        /// The unknown role, with the known ones.
        error: RoleError,
    },
    /// A scope is unknown, or only for services.
    #[error(
        "the issuer {name} lists {scope:?} in `grantable_scopes`, which is not a user's scope such as `registry.read`"
    )]
    Scope {
        /// Name of the issuer.
        name: String,
        /// The configured scope.
        scope: String,
    },
    /// The client could not be built.
    #[error("the client that fetches key sets could not be built")]
    Client,
}

/// Why a key set was not replaced; the old one stays in force.
#[derive(Debug, thiserror::Error)]
pub enum FetchError {
    /// The issuer did not answer, or answered with an error.
    #[error("the key set could not be fetched: {}", root_cause(.0))]
    Http(reqwest::Error),
    /// The answer is too large.
    #[error("the key set is larger than {MAX_KEY_SET_BYTES} bytes")]
    TooLarge,
    /// The key set can not be used.
    #[error(transparent)]
    Keys(#[from] KeyError),
}

impl From<reqwest::Error> for FetchError {
    fn from(error: reqwest::Error) -> Self {
        // The address may contain a secret.
        Self::Http(error.without_url())
    }
}

/// Keeps the key set of one issuer up to date.
pub struct KeySetRefresher {
    name: String,
    url: reqwest::Url,
    client: reqwest::Client,
    keys: Jwks,
    last_fetch: Option<Instant>,
}

impl KeySetRefresher {
    /// Creates the issuer for [`tongguan_access::Access::trusting`], and the refresher of its keys. The key set is empty until
    /// the refresher runs.
    pub fn new(config: &IssuerConfig) -> Result<(Issuer, Self), IssuerError> {
        if config.name.is_empty() {
            return Err(IssuerError::Nameless);
        }

        let invalid_address = || IssuerError::Address {
            name: config.name.clone(),
            url: tongguan_rpc::redact_address(&config.keys_url),
        };
        let url: reqwest::Url = config.keys_url.parse().map_err(|_| invalid_address())?;
        // A name could resolve to another machine, which would then choose the keys.
        let is_loopback = url
            .host_str()
            .is_some_and(|host| host != "localhost" && tongguan_vocabulary::is_loopback_host(host));
        if url.scheme() != "https" && !(url.scheme() == "http" && is_loopback) {
            return Err(invalid_address());
        }

        let mut tenants: Vec<_> = config
            .tenants
            .iter()
            .filter(|tenant| *tenant != OTHER_TENANTS)
            .map(|tenant| {
                tenant.parse().map_err(|_| IssuerError::Tenant {
                    name: config.name.clone(),
                    tenant: tenant.clone(),
                })
            })
            .collect::<Result<_, _>>()?;
        if config.tenants.iter().any(|tenant| tenant == OTHER_TENANTS) {
            tenants.clear();
        }

        let client = build_http_client(|builder| {
            builder
                .timeout(FETCH_TIMEOUT)
                // A redirect could lead anywhere, so an issuer that moves needs a new configuration.
                .redirect(reqwest::redirect::Policy::none())
        })
        .map_err(|_| IssuerError::Client)?;

        let keys = Jwks::empty();
        let issuer = Issuer {
            name: config.name.clone(),
            keys: keys.clone(),
            tenants,
            claims: ClaimNames {
                audience: config.audience.clone(),
                tenant: config.tenant_claim.clone(),
                roles: config.roles_claim.clone(),
                organisation: config.organisation_claim.clone(),
                person: config.person_claim.clone(),
                region: config.region_claim.clone(),
            },
            limits: config.limits()?,
        };

        let refresher = Self {
            name: config.name.clone(),
            url,
            client,
            keys,
            last_fetch: None,
        };
        Ok((issuer, refresher))
    }

    /// Refreshes the keys until the process stops.
    pub fn run(mut self, tasks: &Tasks) {
        let stopping = tasks.stopping();
        let warned = LogThrottle::default();

        tasks.spawn("issuer keys", async move {
            let mut ticks = tokio::time::interval(CHECK_INTERVAL);
            while let Some(now) = stopping.run_until_cancelled(ticks.tick()).await {
                match self.refresh_if_due(now).await {
                    Some(Ok(())) => tracing::info!(issuer = self.name, "the issuer's keys were updated"),
                    Some(Err(error)) if warned.should_log() => tracing::warn!(issuer = self.name, %error, "the issuer's keys could not be fetched; known keys stay in use"),
                    _ => {}
                }
            }
        });
    }

    /// Fetches the key set if a request is due: while no key is known, after a token named an unknown key, or when the set is
    /// old. Returns `None` if no request was due.
    pub async fn refresh_if_due(&mut self, now: Instant) -> Option<Result<(), FetchError>> {
        let is_due = self.last_fetch.is_none_or(|last_fetch| {
            let elapsed = now.saturating_duration_since(last_fetch);
            // The regular refresh; a quick retry while there are no keys; or an early refresh after a token named an unknown
            // key.
            elapsed >= REFRESH_INTERVAL
                || elapsed >= FIRST_FETCH_INTERVAL && self.keys.is_empty()
                || elapsed >= MIN_FETCH_INTERVAL && self.keys.take_refresh_request()
        });
        if !is_due {
            return None;
        }

        self.last_fetch = Some(now);
        Some(self.fetch().await)
    }

    /// Downloads the issuer's key set, up to a size limit, and replaces the known keys with it.
    async fn fetch(&self) -> Result<(), FetchError> {
        let mut response = self
            .client
            .get(self.url.clone())
            .send()
            .await?
            .error_for_status()?;

        let mut text = Vec::new();
        while let Some(part) = response.chunk().await? {
            text.extend_from_slice(&part);
            if text.len() > MAX_KEY_SET_BYTES {
                return Err(FetchError::TooLarge);
            }
        }

        self.keys.replace(&String::from_utf8_lossy(&text))?;
        Ok(())
    }
}
