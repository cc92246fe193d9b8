//! Holds browsers to HTTPS if the gateway's sign-in policy asks for it: HSTS, and cookies that only this host can set.

use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use http::{HeaderMap, HeaderValue, header};
use tokio::time::{Instant, timeout};

use crate::api::GatewayClient;

/// How long the console goes on without asking for the policy again.
const POLICY_LIFETIME: Duration = Duration::from_mins(1);
/// Every page waits for the policy, also those that need no gateway.
const POLICY_TIMEOUT: Duration = Duration::from_secs(2);
/// How long cookies without the prefix still count: the lifetime of a session.
const TRANSITION: Duration = Duration::from_hours(12);

/// One year. Subdomains are left out, because they may belong to others.
const HSTS: HeaderValue = HeaderValue::from_static("max-age=31536000");

/// How strictly one request is held to HTTPS.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum HttpsMode {
    #[default]
    Lenient,
    /// As `Strict`, but a cookie without the prefix still counts, because its session may have begun before.
    Transition,
    Strict,
}

impl HttpsMode {
    pub(crate) fn add_hsts(self, headers: &mut HeaderMap) {
        if self != Self::Lenient {
            headers.insert(header::STRICT_TRANSPORT_SECURITY, HSTS);
        }
    }
}

/// What the gateway said last.
#[derive(Default)]
pub(crate) struct HttpsModeCache(Mutex<CachedPolicy>);

#[derive(Default)]
struct CachedPolicy {
    /// `None` until the gateway has answered.
    refresh_at: Option<Instant>,
    strict_since: Option<Instant>,
}

impl HttpsModeCache {
    /// Returns the mode for a request over HTTPS. While the gateway is away, its last answer holds.
    pub(crate) async fn load(&self, gateway: &GatewayClient) -> HttpsMode {
        if self.claim_refresh()
            && let Ok(Ok(policy)) = timeout(POLICY_TIMEOUT, gateway.read_sign_in_policy()).await
        {
            let mut cached = self.lock();
            let since = cached.strict_since.unwrap_or_else(Instant::now);
            cached.strict_since = policy.strict_https.then_some(since);
            cached.refresh_at = Some(Instant::now() + POLICY_LIFETIME);
        }

        match self.lock().strict_since {
            None => HttpsMode::Lenient,
            Some(since) if since.elapsed() < TRANSITION => HttpsMode::Transition,
            Some(_) => HttpsMode::Strict,
        }
    }

    /// Makes the next request ask the gateway.
    pub(crate) fn invalidate(&self) {
        self.lock().refresh_at = None;
    }

    /// True if this request is to ask the gateway: every request until there is an answer, and then one at a time.
    fn claim_refresh(&self) -> bool {
        let now = Instant::now();
        match &mut self.lock().refresh_at {
            None => true,
            Some(time) if *time <= now => {
                *time = now + POLICY_LIFETIME;
                true
            }
            Some(_) => false,
        }
    }

    fn lock(&self) -> MutexGuard<'_, CachedPolicy> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
