//! Settings of the console; the console can run with the defaults.

use serde::{Deserialize, Serialize};

/// Configuration of the console.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Config {
    /// Public URL, such as `https://console.example`; empty means the host that the browser sends.
    pub public_url: String,
    /// Key that encrypts session cookies: 64 hexadecimal digits, the same in every replica. Empty means a new key at each start,
    /// which signs out all users who have no account.
    pub session_key: String,
    /// Identity provider for the sign-in.
    pub openid: OpenId,
    /// True if each page says that its data are invented, and the border accepts test certificates. The demo sets it.
    #[serde(skip)]
    pub is_demo: bool,
}

/// An OpenID Connect provider. The gateway must trust its tokens (`access.issuers`).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct OpenId {
    /// Issuer URL, such as `https://id.example/realms/cars`; empty means no provider.
    pub issuer: String,
    /// Client ID of the console at the provider.
    pub client_id: String,
    /// Client secret; empty for a public client.
    pub client_secret: String,
    /// Requested scopes, separated by spaces.
    pub scope: String,
}

impl Default for OpenId {
    fn default() -> Self {
        Self {
            issuer: String::new(),
            client_id: "tongguan-console".to_owned(),
            client_secret: String::new(),
            scope: "openid".to_owned(),
        }
    }
}
