//! Checks the rules for passwords, sessions and cookies.

use tongguan_gateway::{OperatorAccounts, SignInPolicy};
use tongguan_language::Language;
use tongguan_vocabulary::ClockAndIds;

use super::{Finding, connect_to_existing_database};
use crate::texts::text;
use crate::{Role, Settings};

/// Recommends each rule that is off. `None` if the gateway's database cannot tell what the set-up chose; its own check says why.
pub(super) async fn check_sign_in_policy(
    settings: &Settings,
    language: Language,
) -> Option<Finding> {
    let database = connect_to_existing_database(settings, Role::Gateway).await?;
    let accounts = OperatorAccounts::new(database, ClockAndIds::default());
    let config = settings.gateway.service.sign_in;
    let policy = accounts.load_sign_in_policy(config).await.ok()?;

    let mut weaknesses = Vec::new();
    let mut remedies = Vec::new();
    if !policy.strict_passwords {
        weaknesses.push(text!(language, "cli-doctor-weak-passwords"));
        remedies.push("strict_passwords = true".to_owned());
    }
    if policy.idle_minutes == 0 {
        weaknesses.push(text!(language, "cli-doctor-idle-sessions"));
        remedies.push(format!(
            "idle_minutes = {}",
            SignInPolicy::STRICT_IDLE_MINUTES
        ));
    }
    if !policy.strict_https {
        weaknesses.push(text!(language, "cli-doctor-no-hsts"));
        remedies.push("strict_https = true".to_owned());
    }

    let part = text!(language, "cli-doctor-sign-in");
    if weaknesses.is_empty() {
        let minutes = policy.idle_minutes;
        let message = text!(
            language,
            "cli-doctor-strict-sign-in",
            minutes = minutes.to_string()
        );
        return Some(Finding::passed(part, message));
    }

    let message = text!(
        language,
        "cli-doctor-weak-sign-in",
        weaknesses = weaknesses.join("; "),
        settings = remedies.join(", ")
    );
    Some(Finding::notice(part, message))
}
