//! Exchanges API keys of sandboxes for short-lived tokens, so that the services need no API keys.

use std::collections::HashMap;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use http::header::AUTHORIZATION;
use http::{HeaderMap, HeaderValue};
use time::OffsetDateTime;
use tongguan_access::{Access, Grant};
use tongguan_vocabulary::Clock;

use crate::Error;
use crate::sandbox::domain::{API_KEY_PREFIX, ApiKey, parse_api_key};
use crate::sandbox::store::SandboxStore;

/// How long a valid key is cached. A revocation takes effect everywhere after this time.
const CACHE_TTL: Duration = Duration::from_secs(10);
/// Lifetime of the token for a key. It covers the cache time and the longest call.
const TOKEN_LIFETIME: Duration = Duration::from_mins(5);
/// Maximum number of cached keys.
const MAX_CACHED_KEYS: usize = 4_096;

pub(crate) struct ApiKeyExchange {
    store: SandboxStore,
    access: Access,
    clock: Clock,
    /// The token of each key, and until when it is cached.
    cache: Mutex<HashMap<String, (HeaderValue, OffsetDateTime)>>,
}

impl ApiKeyExchange {
    pub(crate) fn new(store: SandboxStore, access: Access, clock: Clock) -> Self {
        Self {
            store,
            access,
            clock,
            cache: Mutex::default(),
        }
    }

    /// Replaces an API key in the headers with a token. An invalid key stays there, and every service refuses it.
    pub(crate) async fn replace_key_with_token(
        &self,
        headers: &mut HeaderMap,
    ) -> Result<(), Error> {
        let authorization = headers
            .get(AUTHORIZATION)
            .and_then(|value| value.to_str().ok());
        let Some((scheme, credential)) = authorization.and_then(|header| header.split_once(' '))
        else {
            return Ok(());
        };
        let credential = credential.trim();
        if !scheme.eq_ignore_ascii_case("bearer") || !credential.starts_with(API_KEY_PREFIX) {
            return Ok(());
        }

        let credential = credential.to_owned();
        if let Some(token) = self.token_for_key(&credential).await? {
            headers.insert(AUTHORIZATION, token);
        }
        Ok(())
    }

    /// Returns the `Authorization` header with a short-lived token for an API key, from the cache if possible; `None` if the
    /// key is invalid or revoked.
    async fn token_for_key(&self, key_text: &str) -> Result<Option<HeaderValue>, Error> {
        let now = self.clock.now();
        {
            let cache = self.cache.lock().unwrap_or_else(PoisonError::into_inner);
            if let Some((token, _)) = cache
                .get(key_text)
                .filter(|(_, expires_at)| (*expires_at - CACHE_TTL..*expires_at).contains(&now))
            {
                return Ok(Some(token.clone()));
            }
        }

        let Some((id, secret)) = parse_api_key(key_text) else {
            return Ok(None);
        };
        let key = self.store.find_api_key(id).await?;
        let Some(key) = key.filter(|key| key.accepts_secret(secret) && key.tenant.is_sandbox())
        else {
            return Ok(None);
        };

        let token = self.access.mint_token(&token_grant_for_api_key(&key));
        let Ok(mut token) = HeaderValue::try_from(format!("Bearer {token}")) else {
            return Ok(None);
        };
        token.set_sensitive(true);

        let mut cache = self.cache.lock().unwrap_or_else(PoisonError::into_inner);
        if cache.len() >= MAX_CACHED_KEYS {
            cache.retain(|_, (_, expires_at)| now < *expires_at);
            if cache.len() >= MAX_CACHED_KEYS {
                cache.clear();
            }
        }
        cache.insert(key_text.to_owned(), (token.clone(), now + CACHE_TTL));
        Ok(Some(token))
    }
}

fn token_grant_for_api_key(key: &ApiKey) -> Grant {
    let mut grant = Grant::new(key.tenant.clone(), key.subject()).lifetime(TOKEN_LIFETIME);
    grant.roles = key
        .roles
        .iter()
        .filter_map(|role| role.parse().ok())
        .collect();
    grant.organisation.clone_from(&key.organisation);
    grant
}
