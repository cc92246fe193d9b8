//! Settings for passwords, sessions and cookies.

use serde::{Deserialize, Serialize};

/// Rules for people who sign in. A rule that is not set is on if the installation was set up in the console, and off otherwise.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct SignInConfig {
    /// True if a new password needs 15 characters, and must not be easy to guess.
    pub strict_passwords: Option<bool>,
    /// Minutes without a call after which the session of an account ends; 0 sets no limit.
    pub idle_minutes: Option<u32>,
    /// True if the console, over HTTPS, sends `Strict-Transport-Security` and binds its session cookie to its host.
    pub strict_https: Option<bool>,
}
