//! Exchanges the secret of a session for a short-lived token, so that the services need no sessions.

use std::collections::HashMap;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use http::header::AUTHORIZATION;
use http::request::Parts;
use http::{HeaderMap, HeaderValue};
use time::OffsetDateTime;
use tokio::time::timeout;
use tongguan_access::Access;
use tongguan_vocabulary::Clock;
use uuid::Uuid;

use crate::accounts::domain::{Account, Membership, SESSION_PREFIX};
use crate::accounts::store::AccountStore;
use crate::secret::hash_secret;
use crate::{Error, SignInConfig};

/// Lifetime of the token for a session. The token never leaves the installation.
const TOKEN_LIFETIME: Duration = Duration::from_mins(5);
/// How long a token is used for new calls; the rest of its lifetime covers the longest call.
const REUSE_PERIOD: Duration = Duration::from_mins(1);
/// How old the stored time of a session's last call may be. A page makes many calls, and only the first one writes.
const USE_RECORD_INTERVAL: Duration = Duration::from_secs(20);
const USE_RECORD_TIMEOUT: Duration = Duration::from_secs(1);

pub(crate) struct SessionExchange {
    store: AccountStore,
    config: SignInConfig,
    access: Access,
    clock: Clock,
    /// The token of each account that was active within [`REUSE_PERIOD`].
    tokens: Mutex<HashMap<Uuid, CachedToken>>,
}

struct CachedToken {
    header: HeaderValue,
    membership: Membership,
    reuse_until: OffsetDateTime,
}

impl SessionExchange {
    pub(crate) fn new(
        store: AccountStore,
        config: SignInConfig,
        access: Access,
        clock: Clock,
    ) -> Self {
        Self {
            store,
            config,
            access,
            clock,
            tokens: Mutex::default(),
        }
    }

    /// Replaces the secret of a session with a token, and adds the [`Account`] to the request. The secret of a session that has
    /// ended stays, and every service refuses it. Each request reads the database, so a session ends at once in all processes.
    pub(crate) async fn replace_session_with_token(&self, parts: &mut Parts) -> Result<(), Error> {
        let Some(secret_sha256) = session_secret_from_headers(&parts.headers).map(hash_secret)
        else {
            return Ok(());
        };

        let now = self.clock.now();
        let Some(account) = self.use_session(&secret_sha256, now).await? else {
            return Ok(());
        };

        let token = self.token_for_account(&account, now)?;
        parts.headers.insert(AUTHORIZATION, token);
        parts.extensions.insert(account);
        Ok(())
    }

    /// Returns the account of a session, and notes the call. Ends a session that was idle for too long.
    async fn use_session(
        &self,
        secret_sha256: &str,
        now: OffsetDateTime,
    ) -> Result<Option<Account>, Error> {
        let Some(session) = self.store.find_session(secret_sha256, now).await? else {
            return Ok(None);
        };

        if let Some(last_used_at) = session.last_used_at {
            let idle_time = now - last_used_at;
            if idle_time.abs() < USE_RECORD_INTERVAL {
                return Ok(Some(session.account));
            }

            if self
                .config
                .idle_timeout()
                .is_some_and(|limit| idle_time >= limit)
            {
                self.store.delete_session(secret_sha256).await?;
                return Ok(None);
            }
        }

        // A database that takes no writes must not stop reads. The next call tries again.
        let recording = self.store.record_session_use(secret_sha256, now);
        match timeout(USE_RECORD_TIMEOUT, recording).await {
            Ok(Ok(())) => {}
            Ok(Err(error)) => tracing::warn!(%error, "the use of a session was not recorded"),
            Err(_) => tracing::warn!("the use of a session was not recorded in time"),
        }
        Ok(Some(session.account))
    }

    /// Returns the `Authorization` header with a short-lived token for an account. A cached token is reused unless the
    /// account's roles have changed.
    fn token_for_account(
        &self,
        account: &Account,
        now: OffsetDateTime,
    ) -> Result<HeaderValue, Error> {
        let mut tokens = self.tokens.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(cached) = tokens.get(&account.id)
            && (cached.reuse_until - REUSE_PERIOD..cached.reuse_until).contains(&now)
            && cached.membership == account.membership
        {
            return Ok(cached.header.clone());
        }

        let grant = account.to_token_grant().lifetime(TOKEN_LIFETIME);
        let bearer = format!("Bearer {}", self.access.mint_token(&grant));
        let mut header = HeaderValue::try_from(bearer).map_err(|_| Error::Interrupted)?;
        header.set_sensitive(true);

        let cached = CachedToken {
            header: header.clone(),
            membership: account.membership.clone(),
            reuse_until: now + REUSE_PERIOD,
        };
        tokens.retain(|_, cached| now < cached.reuse_until);
        tokens.insert(account.id, cached);
        Ok(header)
    }
}

fn session_secret_from_headers(headers: &HeaderMap) -> Option<&str> {
    let authorization = headers.get(AUTHORIZATION)?.to_str().ok()?;
    let (scheme, credential) = authorization.split_once(' ')?;

    let credential = credential.trim();
    let is_session =
        scheme.eq_ignore_ascii_case("bearer") && credential.starts_with(SESSION_PREFIX);
    is_session.then_some(credential)
}
