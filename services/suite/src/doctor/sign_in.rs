//! Checks the rules for passwords, sessions and cookies.

use tongguan_gateway::{OperatorAccounts, SignInPolicy};
use tongguan_vocabulary::ClockAndIds;

use super::{Finding, connect_to_existing_database};
use crate::{Role, Settings};

/// Recommends each rule that is off. `None` if the gateway's database cannot tell what the set-up chose; its own check says why.
pub(super) async fn check_sign_in_policy(settings: &Settings) -> Option<Finding> {
    let database = connect_to_existing_database(settings, Role::Gateway).await?;
    let accounts = OperatorAccounts::new(database, ClockAndIds::default());
    let config = settings.gateway.service.sign_in;
    let policy = accounts.load_sign_in_policy(config).await.ok()?;

    let mut weaknesses = Vec::new();
    let mut remedies = Vec::new();
    if !policy.strict_passwords {
        weaknesses.push("short and common passwords are accepted");
        remedies.push("strict_passwords = true".to_owned());
    }
    if policy.idle_minutes == 0 {
        weaknesses.push("an idle session stays open");
        remedies.push(format!(
            "idle_minutes = {}",
            SignInPolicy::STRICT_IDLE_MINUTES
        ));
    }
    if !policy.strict_https {
        weaknesses.push("browsers are not held to HTTPS");
        remedies.push("strict_https = true".to_owned());
    }

    let part = "passwords and sessions";
    if weaknesses.is_empty() {
        let minutes = policy.idle_minutes;
        let message = format!(
            "strict passwords, an idle time-out of {minutes} minutes, and HSTS wherever TLS is on"
        );
        return Some(Finding::passed(part, message));
    }

    let message = format!(
        "{}: in [gateway.service.sign_in], set {}",
        weaknesses.join("; "),
        remedies.join(", ")
    );
    Some(Finding::notice(part, message))
}
