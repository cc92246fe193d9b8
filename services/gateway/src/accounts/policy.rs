//! The rules for passwords, sessions and cookies that are in force.

use time::Duration;

use crate::SignInConfig;

const MIN_PASSWORD_CHARS: usize = 10;
/// OWASP's minimum for a password without a second factor.
const MIN_STRICT_PASSWORD_CHARS: usize = 15;

/// The configuration, completed by what the set-up chose.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SignInPolicy {
    /// See [`SignInConfig::strict_passwords`].
    pub strict_passwords: bool,
    /// See [`SignInConfig::idle_minutes`].
    pub idle_minutes: u32,
    /// See [`SignInConfig::strict_https`].
    pub strict_https: bool,
}

impl SignInPolicy {
    /// The idle time-out of a strict set-up.
    pub const STRICT_IDLE_MINUTES: u32 = 60;

    /// Completes the configuration. `is_set_up_strict` decides each rule that it leaves open.
    pub fn new(config: SignInConfig, is_set_up_strict: bool) -> Self {
        let idle_minutes = if is_set_up_strict {
            Self::STRICT_IDLE_MINUTES
        } else {
            0
        };

        Self {
            strict_passwords: config.strict_passwords.unwrap_or(is_set_up_strict),
            idle_minutes: config.idle_minutes.unwrap_or(idle_minutes),
            strict_https: config.strict_https.unwrap_or(is_set_up_strict),
        }
    }

    pub(crate) fn min_password_chars(self) -> usize {
        if self.strict_passwords {
            MIN_STRICT_PASSWORD_CHARS
        } else {
            MIN_PASSWORD_CHARS
        }
    }

    pub(crate) fn idle_timeout(self) -> Option<Duration> {
        (self.idle_minutes > 0).then(|| Duration::minutes(self.idle_minutes.into()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn configuration_overrules_the_set_up_rule_by_rule() {
        let relaxed = SignInConfig {
            idle_minutes: Some(0),
            ..SignInConfig::default()
        };
        let tightened = SignInConfig {
            strict_passwords: Some(true),
            ..SignInConfig::default()
        };

        let describe = |policy: SignInPolicy| {
            (
                policy.min_password_chars(),
                policy.idle_timeout(),
                policy.strict_https,
            )
        };

        assert_eq!(describe(SignInPolicy::new(relaxed, true)), (15, None, true));
        assert_eq!(
            describe(SignInPolicy::new(tightened, false)),
            (15, None, false)
        );
    }
}
