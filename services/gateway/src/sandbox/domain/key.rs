//! API keys of a sandbox: an id, a secret that is stored as a hash, and the roles of the key.

use aws_lc_rs::constant_time::verify_slices_are_equal;
use aws_lc_rs::hmac;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use time::OffsetDateTime;
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use crate::secret::hash_secret;

/// Prefix of every key, so that scanners for leaked secrets can find it.
pub(crate) const API_KEY_PREFIX: &str = "tgk_";

/// Maximum number of active keys in one sandbox.
pub(crate) const MAX_ACTIVE_KEYS: usize = 20;

/// An API key without its secret.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct ApiKey {
    pub(crate) tenant: Tenant,
    pub(crate) id: Uuid,
    pub(crate) label: String,
    pub(crate) roles: Vec<String>,
    pub(crate) organisation: Option<String>,
    pub(crate) secret_sha256: String,
    pub(crate) created: OffsetDateTime,
    /// The subject who created the key; empty if it is not known.
    pub(crate) created_by: String,
    pub(crate) revoked: Option<OffsetDateTime>,
}

impl ApiKey {
    /// The subject in the tokens of this key.
    pub(crate) fn subject(&self) -> String {
        format!("key:{}", self.id)
    }

    /// True if the secret is correct and the key is not revoked.
    pub(crate) fn accepts_secret(&self, secret: &str) -> bool {
        let comparison = verify_slices_are_equal(
            self.secret_sha256.as_bytes(),
            hash_secret(secret).as_bytes(),
        );
        comparison.is_ok() && self.revoked.is_none()
    }
}

/// Derives the 256-bit secret of a key from its id and the gateway's own key. So a repeated request gets the same secret, and the
/// gateway need not store it.
pub(crate) fn derive_secret(master_key: &hmac::Key, id: Uuid) -> String {
    let tag = hmac::sign(master_key, format!("api key {id}").as_bytes());
    URL_SAFE_NO_PAD.encode(tag.as_ref())
}

/// Formats a key for the client.
pub(crate) fn format_api_key(id: Uuid, secret: &str) -> String {
    format!("{API_KEY_PREFIX}{}_{secret}", id.simple())
}

/// Splits the text of a key into id and secret.
pub(crate) fn parse_api_key(text: &str) -> Option<(Uuid, &str)> {
    /// Length of 256 bits in base64 without padding.
    const SECRET_LENGTH: usize = 43;

    let (id, secret) = text.strip_prefix(API_KEY_PREFIX)?.split_once('_')?;
    let id = Uuid::try_parse(id).ok()?;
    (secret.len() == SECRET_LENGTH).then_some((id, secret))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn key_accepts_its_secret_until_it_is_revoked() {
        let master_key = |byte| hmac::Key::new(hmac::HMAC_SHA256, &[byte; 32]);
        let secret = derive_secret(&master_key(1), Uuid::from_u128(7));
        assert_eq!(secret, derive_secret(&master_key(1), Uuid::from_u128(7)));
        assert_ne!(secret, derive_secret(&master_key(1), Uuid::from_u128(8)));
        assert_ne!(secret, derive_secret(&master_key(2), Uuid::from_u128(7)));

        let mut key = ApiKey {
            tenant: "sandbox-a".parse().unwrap(),
            id: Uuid::from_u128(7),
            label: String::new(),
            roles: Vec::new(),
            organisation: None,
            secret_sha256: hash_secret(&secret),
            created: OffsetDateTime::UNIX_EPOCH,
            created_by: String::new(),
            revoked: None,
        };
        let text = format_api_key(key.id, &secret);
        assert_eq!(parse_api_key(&text), Some((key.id, secret.as_str())));
        assert!(
            key.accepts_secret(&secret)
                && !key.accepts_secret(&"b".repeat(43))
                && !key.accepts_secret("")
        );

        key.revoked = Some(OffsetDateTime::UNIX_EPOCH);
        assert!(!key.accepts_secret(&secret));

        for malformed in ["", "tgk_", "tgk_x_y", &text[..40], &text[4..]] {
            assert_eq!(parse_api_key(malformed), None, "{malformed}");
        }
    }
}
