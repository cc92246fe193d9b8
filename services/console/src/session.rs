//! Sessions: the cookie with the user's token or session, and links that sign in once.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use aws_lc_rs::aead::{AES_256_GCM, Aad, Nonce, RandomizedNonceKey};
use aws_lc_rs::rand;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

use crate::Error;
use crate::address;
use crate::browser_request::SESSION_COOKIE;

/// How long a sign-in link is valid.
const LINK_LIFETIME: Duration = Duration::from_hours(1);
const NONCE_BYTES: usize = 12;
/// Prefix of the secret of a session that the gateway keeps.
const ACCOUNT_SESSION_PREFIX: &str = "tgs_";

/// Creates the token of the user who signs in with a link.
pub type Mint = Arc<dyn Fn() -> String + Send + Sync>;

/// Encrypts and authenticates the data in cookies.
pub(crate) struct CookieSealer(RandomizedNonceKey);

impl CookieSealer {
    /// Takes a key of 64 hexadecimal digits; an empty text means a new random key.
    pub(crate) fn new(key: &str) -> Result<Self, Error> {
        let mut bytes = [0; 32];
        if key.is_empty() {
            rand::fill(&mut bytes).map_err(|_| Error::Random)?;
        } else {
            hex::decode_to_slice(key, &mut bytes).map_err(|_| Error::Key(key.len()))?;
        }
        let key = RandomizedNonceKey::new(&AES_256_GCM, &bytes);
        key.map(Self).map_err(|_| Error::Random)
    }

    /// Seals a text for one purpose; it cannot be opened for another purpose.
    pub(crate) fn seal(&self, purpose: &str, text: &str) -> Option<String> {
        let mut bytes = text.as_bytes().to_vec();
        let nonce = self
            .0
            .seal_in_place_append_tag(Aad::from(purpose), &mut bytes)
            .ok()?;

        bytes.extend_from_slice(nonce.as_ref());
        Some(URL_SAFE_NO_PAD.encode(bytes))
    }

    /// Returns the value of the session cookie. The session of an account is only a random number, so it is not sealed. It thus
    /// outlasts a restart, and works in every replica, without `console.session_key`.
    pub(crate) fn encode_session(&self, token: &str) -> String {
        if is_account_session(token) {
            return token.to_owned();
        }
        self.seal(SESSION_COOKIE, token).unwrap_or_default()
    }

    /// Returns the token or the session in the value of a session cookie.
    pub(crate) fn decode_session(&self, value: &str) -> Option<String> {
        if is_account_session(value) {
            return Some(value.to_owned());
        }
        self.open(SESSION_COOKIE, value)
    }

    /// Returns the text if this key sealed it for this purpose.
    pub(crate) fn open(&self, purpose: &str, sealed: &str) -> Option<String> {
        let mut bytes = URL_SAFE_NO_PAD.decode(sealed).ok()?;
        let nonce = bytes.split_off(bytes.len().checked_sub(NONCE_BYTES)?);
        let nonce = Nonce::try_assume_unique_for_key(&nonce).ok()?;
        let text = self.0.open_in_place(nonce, Aad::from(purpose), &mut bytes);
        String::from_utf8(text.ok()?.to_vec()).ok()
    }
}

/// True for the secret of a session that began with a password.
pub(crate) fn is_account_session(token: &str) -> bool {
    token
        .strip_prefix(ACCOUNT_SESSION_PREFIX)
        .is_some_and(|digits| digits.bytes().all(|digit| digit.is_ascii_hexdigit()))
}

/// A random secret for URLs, 32 characters.
pub(crate) fn random_secret() -> Result<String, Error> {
    let mut bytes = [0; 24];
    rand::fill(&mut bytes).map_err(|_| Error::Random)?;
    Ok(URL_SAFE_NO_PAD.encode(bytes))
}

/// A random UUID (version 4).
pub(crate) fn random_uuid() -> Result<String, Error> {
    let mut bytes = [0; 16];
    rand::fill(&mut bytes).map_err(|_| Error::Random)?;

    // The version and the variant replace six of the random bits (RFC 9562, 5.4).
    let number = u128::from_be_bytes(bytes) & !(0xf << 76 | 0x3 << 62) | 4 << 76 | 2 << 62;
    let hex = format!("{number:032x}");
    let parts = [0..8, 8..12, 12..16, 16..20, 20..32].map(|part| &hex[part]);
    Ok(parts.join("-"))
}

/// Links that sign in one user, each once and within one hour. Clones share the links.
#[derive(Clone, Default)]
pub struct Links(Arc<Mutex<HashMap<String, (Instant, Mint)>>>);

impl Links {
    /// Creates a link and returns its path. `mint` creates the user's token when the link is used.
    pub fn add(&self, mint: Mint) -> Result<String, Error> {
        let code = random_secret()?;
        let mut links = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let path = address::SignInLink(&code).to_string();
        links.insert(code, (Instant::now(), mint));
        Ok(path)
    }

    /// True if the link is neither used nor expired.
    pub(crate) fn is_open(&self, code: &str) -> bool {
        let links = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        links
            .get(code)
            .is_some_and(|(created_at, _)| created_at.elapsed() < LINK_LIFETIME)
    }

    /// Returns the token of an unused link, and removes the link.
    pub(crate) fn take(&self, code: &str) -> Option<String> {
        let mut links = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        links.retain(|_, (created_at, _)| created_at.elapsed() < LINK_LIFETIME);
        let (_, mint) = links.remove(code)?;
        Some(mint())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sealed_cookie_decrypts_only_with_the_same_key_and_purpose() {
        let sealer = CookieSealer::new(&"0f".repeat(32)).unwrap();
        let sealed = sealer.seal("session", "токен 令牌").unwrap();
        assert_eq!(sealer.open("session", &sealed).unwrap(), "токен 令牌");
        assert_eq!(sealer.open("login", &sealed), None);
        assert_eq!(
            CookieSealer::new("").unwrap().open("session", &sealed),
            None
        );
        assert_eq!(sealer.open("session", &sealed[1..]), None);
        for nothing in ["", "AAAA", "%", &"A".repeat(16)] {
            assert_eq!(sealer.open("session", nothing), None, "{nothing}");
        }
    }

    #[test]
    fn random_uuid_has_version_4() {
        let id = random_uuid().unwrap();
        assert_eq!((id.len(), &id[14..15]), (36, "4"), "{id}");
        assert!("89ab".contains(&id[19..20]), "{id}");
    }

    #[test]
    fn malformed_session_key_is_refused() {
        for key in ["0f", &"zz".repeat(32), &"é".repeat(32)] {
            assert!(
                matches!(CookieSealer::new(key), Err(Error::Key(_))),
                "{key}"
            );
        }
    }

    #[test]
    fn sign_in_link_works_only_once() {
        let links = Links::default();
        let path = links.add(Arc::new(|| "token".to_owned())).unwrap();
        let code = path.strip_prefix("/console/enter/").unwrap();
        assert_eq!(links.take("another"), None);
        assert_eq!(links.take(code).unwrap(), "token");
        assert_eq!(links.take(code), None);
    }
}
