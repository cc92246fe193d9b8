//! Calls between services, with a short-lived token of the calling service for one tenant.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use http::header::AUTHORIZATION;
use http::{HeaderMap, HeaderValue};
use time::OffsetDateTime;
use tongguan_vocabulary::{ClockOffset, Tenant};
use tonic::Request;

use crate::caller::PEER;
use crate::{Access, CLOCK_HEADER, Grant};

/// Lifetime of a token between services.
const LIFETIME: Duration = Duration::from_mins(5);
/// How long a token is reused; the rest of its lifetime is longer than the longest deadline.
const REUSE_PERIOD: Duration = Duration::from_secs(210);
/// Maximum number of tenants whose tokens are cached.
const MAX_CACHED_TOKENS: usize = 4096;

/// A service's own identity. Cheap to clone; all clones share the cached tokens.
#[derive(Clone)]
pub struct Identity {
    access: Access,
    subject: String,
    scopes: Vec<String>,
    tokens: Arc<Mutex<HashMap<Tenant, CachedToken>>>,
}

struct CachedToken {
    value: HeaderValue,
    reuse_until: OffsetDateTime,
}

impl Identity {
    /// Creates the identity with which `service` calls other services, limited to `scopes`. For each scope `x.read` it also
    /// gets `x.peer`, the scope of the methods that only our own services may call.
    pub fn new(access: &Access, service: &str, scopes: &[&str]) -> Self {
        let peer_scopes = scopes
            .iter()
            .filter_map(|scope| scope.strip_suffix(".read"))
            .map(|peer| format!("{peer}.{PEER}"));
        let scopes = scopes.iter().map(|scope| (*scope).to_owned());

        Self {
            access: access.clone(),
            subject: format!("service:{service}"),
            scopes: scopes.chain(peer_scopes).collect(),
            tokens: Arc::default(),
        }
    }

    /// Creates a request that carries the service's token for this tenant.
    pub fn request<M>(&self, tenant: &Tenant, message: M) -> Request<M> {
        let mut request = Request::new(message);
        let headers: &mut HeaderMap = request.metadata_mut().as_mut();
        if let Some(value) = self.authorization_header(tenant) {
            headers.insert(AUTHORIZATION, value);
        }

        let offset = self.shift(tenant);
        if offset != ClockOffset::NONE
            && let Some(value) = self.access.sign_clock_offset_header(tenant, offset)
        {
            headers.insert(CLOCK_HEADER, value);
        }
        request
    }

    /// How far the tenant's clock is ahead; zero for tenants that are not sandboxes. Background work for a tenant must run under
    /// this offset.
    pub fn shift(&self, tenant: &Tenant) -> ClockOffset {
        self.access.shift(tenant)
    }

    /// Every sandbox whose clock is ahead, because work can be due there that is not due elsewhere.
    pub fn shifts(&self) -> Vec<(Tenant, ClockOffset)> {
        self.access.shifts()
    }

    /// Returns `Bearer …` with this service's token for a tenant. Reuses a cached token while it has enough time left. `None`
    /// if signing fails.
    fn authorization_header(&self, tenant: &Tenant) -> Option<HeaderValue> {
        let now = self.access.0.clock.now();
        let mut tokens = self.tokens.lock().unwrap_or_else(PoisonError::into_inner);
        // After the clock was set back, a cached token is not valid yet.
        let is_reusable = |cached: &&CachedToken| {
            (cached.reuse_until - REUSE_PERIOD..cached.reuse_until).contains(&now)
        };
        if let Some(cached) = tokens.get(tenant).filter(is_reusable) {
            return Some(cached.value.clone());
        }

        let mut grant = Grant::new(tenant.clone(), self.subject.clone()).lifetime(LIFETIME);
        grant.scopes.clone_from(&self.scopes);
        let value = format!("Bearer {}", self.access.0.signer.sign_grant(&grant, now)?);
        let mut value = HeaderValue::try_from(value).ok()?;
        value.set_sensitive(true);

        if tokens.len() >= MAX_CACHED_TOKENS {
            tokens.clear();
        }
        let cached = CachedToken {
            value: value.clone(),
            reuse_until: now + REUSE_PERIOD,
        };
        tokens.insert(tenant.clone(), cached);
        Some(value)
    }
}
