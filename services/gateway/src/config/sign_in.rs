//! The setting for the sessions of people who sign in.

use serde::{Deserialize, Serialize};
use time::Duration;

/// Rules for people who sign in.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct SignInConfig {
    /// Minutes without a call after which the session of an account ends; 0 sets no limit.
    pub idle_minutes: u32,
}

impl Default for SignInConfig {
    fn default() -> Self {
        Self { idle_minutes: 60 }
    }
}

impl SignInConfig {
    pub(crate) fn idle_timeout(self) -> Option<Duration> {
        (self.idle_minutes > 0).then(|| Duration::minutes(self.idle_minutes.into()))
    }
}
