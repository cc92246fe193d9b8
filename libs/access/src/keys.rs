//! Public keys of issuers, each bound to one algorithm.

use std::collections::HashMap;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, RwLock};

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use jsonwebtoken::jwk::{AlgorithmParameters, EllipticCurve, Jwk, KeyAlgorithm, PublicKeyUse};
use jsonwebtoken::{Algorithm, DecodingKey};

/// A key or key set that can not be used.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum KeyError {
    /// The bytes are not an EC P-256 private key in PKCS#8.
    #[error("the issuer's key is not an EC P-256 key in PKCS#8")]
    NotP256,
    /// The text is not a JSON Web Key Set.
    #[error("not a JSON Web Key Set: {0}")]
    NotJwks(String),
    /// The set holds no key for ES256, EdDSA or RS256 (2048 bits or more) with a `kid` of its own.
    #[error(
        "the key set has no usable key (ES256, EdDSA, or RS256 of at least 2048 bits), or two with the same kid"
    )]
    NoUsableKey,
    /// The bytes are not an identity file.
    #[error(
        "the file is not a service's identity, or is damaged: create it again with `tongguan identity`"
    )]
    NotAnIdentity,
    /// This process does not hold the issuer's private key.
    #[error("only a process with the token issuer's key can create an identity")]
    NotTheIssuer,
    /// The system could not generate a key.
    #[error("a new key could not be generated")]
    NotMade,
}

/// The key set of an issuer (RFC 7517), which can be replaced while in use. Cheap to clone; all
/// clones see the replacement.
///
/// The code that fetches the set calls [`Jwks::replace`] on a timer. It does so sooner (at most once a minute) if
/// [`Jwks::take_refresh_request`] reports that a token named an unknown key.
#[derive(Clone)]
pub struct Jwks(Arc<JwksState>);

static GENERATION: AtomicU64 = AtomicU64::new(0);

/// Most ids of missing keys that one issuer's set remembers. Anybody can send a token with a new one.
const MAX_MISSING_KEYS: usize = 256;
/// A generation that no key set has.
const WITHDRAWN: u64 = u64::MAX;

struct JwksState {
    key_set: RwLock<Arc<KeySet>>,
    refresh_requested: AtomicBool,
    /// The ids of keys that tokens named in vain, each with the generation of the key set at that
    /// time, and of those that the issuer withdrew, each with [`WITHDRAWN`].
    missing_keys: Mutex<HashMap<String, u64>>,
}

/// The keys at one time; `generation` is unique in a process.
pub(crate) struct KeySet {
    pub(crate) generation: u64,
    keys: HashMap<String, Key>,
}

/// A public key with its only allowed algorithm.
pub(crate) struct Key {
    pub(crate) algorithm: Algorithm,
    pub(crate) key: DecodingKey,
}

impl Jwks {
    /// Parses a key set. Leaves out keys for other purposes: encryption, shared secrets, other algorithms.
    pub fn parse(json: &str) -> Result<Self, KeyError> {
        KeySet::parse(json).map(Self::from_key_set)
    }

    /// A set without keys, until the first [`Jwks::replace`].
    pub fn empty() -> Self {
        Self::from_key_set(KeySet::new(HashMap::new()))
    }

    fn from_key_set(key_set: KeySet) -> Self {
        Self(Arc::new(JwksState {
            key_set: RwLock::new(Arc::new(key_set)),
            refresh_requested: AtomicBool::new(false),
            missing_keys: Mutex::default(),
        }))
    }

    /// True if the set has no key.
    pub fn is_empty(&self) -> bool {
        self.key_set().keys.is_empty()
    }

    /// Replaces the keys; an unusable set leaves the old one in place.
    pub fn replace(&self, json: &str) -> Result<(), KeyError> {
        let key_set = Arc::new(KeySet::parse(json)?);
        let previous = std::mem::replace(
            &mut *self
                .0
                .key_set
                .write()
                .unwrap_or_else(PoisonError::into_inner),
            Arc::clone(&key_set),
        );

        let withdrawn = previous
            .keys
            .keys()
            .filter(|kid| key_set.find(kid).is_none());
        self.lock_missing_keys()
            .extend(withdrawn.map(|kid| (kid.clone(), WITHDRAWN)));
        Ok(())
    }

    /// True if a token has named an unknown key since the last call of this function.
    pub fn take_refresh_request(&self) -> bool {
        self.0.refresh_requested.swap(false, Ordering::Relaxed)
    }

    /// Notes that a token named an unknown key, so that the key set is fetched again soon.
    pub(crate) fn request_refresh(&self) {
        self.0.refresh_requested.store(true, Ordering::Relaxed);
    }

    /// True if the set lacks this key, and has not been fetched since a token first named the key. The
    /// issuer may have just begun to use it.
    pub(crate) fn may_be_new_key(&self, kid: &str) -> bool {
        let key_set = self.key_set();
        if key_set.find(kid).is_some() {
            return false;
        }

        let mut missing_keys = self.lock_missing_keys();
        if missing_keys.len() >= MAX_MISSING_KEYS {
            missing_keys.retain(|_, generation| *generation == WITHDRAWN);
        }
        let first_missed_in = missing_keys
            .entry(kid.to_owned())
            .or_insert(key_set.generation);
        *first_missed_in == key_set.generation
    }

    fn lock_missing_keys(&self) -> MutexGuard<'_, HashMap<String, u64>> {
        self.0
            .missing_keys
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn key_set(&self) -> Arc<KeySet> {
        Arc::clone(
            &self
                .0
                .key_set
                .read()
                .unwrap_or_else(PoisonError::into_inner),
        )
    }
}

impl KeySet {
    fn new(keys: HashMap<String, Key>) -> Self {
        let generation = GENERATION.fetch_add(1, Ordering::Relaxed);
        Self { generation, keys }
    }

    /// Parses a JSON Web Key Set, and keeps the keys that can verify tokens. Fails if none is left, or if two have the same id.
    fn parse(json: &str) -> Result<Self, KeyError> {
        #[derive(serde::Deserialize)]
        struct Set {
            keys: Vec<serde_json::Value>,
        }

        let set: Set =
            serde_json::from_str(json).map_err(|error| KeyError::NotJwks(error.to_string()))?;

        let mut keys = HashMap::new();
        for value in set.keys {
            if let Some((kid, key)) = serde_json::from_value::<Jwk>(value)
                .ok()
                .and_then(usable_signing_key)
                && keys.insert(kid, key).is_some()
            {
                // Two keys have the same `kid`, and their order must not decide which one counts.
                return Err(KeyError::NoUsableKey);
            }
        }

        if keys.is_empty() {
            return Err(KeyError::NoUsableKey);
        }
        Ok(Self::new(keys))
    }

    /// The key with exactly this `kid`, an opaque text.
    pub(crate) fn find(&self, kid: &str) -> Option<&Key> {
        self.keys.get(kid)
    }
}

/// Converts a JSON Web Key into its id and a key that verifies signatures. `None` unless it has an id and is meant for signing
/// with ES256, EdDSA, or RS256 of at least 2048 bits.
fn usable_signing_key(jwk: Jwk) -> Option<(String, Key)> {
    let common = &jwk.common;
    let kid = common.key_id.clone().filter(|kid| !kid.is_empty())?;
    let algorithm = match &jwk.algorithm {
        AlgorithmParameters::EllipticCurve(key) if key.curve == EllipticCurve::P256 => {
            Algorithm::ES256
        }
        AlgorithmParameters::OctetKeyPair(key) if key.curve == EllipticCurve::Ed25519 => {
            Algorithm::EdDSA
        }
        AlgorithmParameters::RSA(key) if modulus_bits(&key.n) >= 2048 => Algorithm::RS256,
        _ => return None,
    };

    let is_for_signing = common
        .public_key_use
        .as_ref()
        .is_none_or(|purpose| *purpose == PublicKeyUse::Signature);
    let names_other_algorithm = common
        .key_algorithm
        .is_some_and(|named| named != KeyAlgorithm::from(algorithm));
    if !is_for_signing || names_other_algorithm {
        return None;
    }

    let key = DecodingKey::from_jwk(&jwk).ok()?;
    Some((kid, Key { algorithm, key }))
}

/// The length in bits of an RSA modulus in base64url; 0 if it cannot be decoded.
fn modulus_bits(modulus: &str) -> usize {
    URL_SAFE_NO_PAD
        .decode(modulus)
        .map_or(0, |bytes| bytes.len() * 8)
}
