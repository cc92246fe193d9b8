//! The link that leads a person into the console: to sign in, or to set up the installation.

use std::fmt;

use tongguan_gateway::OperatorAccounts;
use tongguan_language::Language;
use tongguan_storage::Database;
use tongguan_vocabulary::ClockAndIds;

use crate::Settings;
use crate::cli::CommandError;
use crate::cli::account::{DEFAULT_TENANT, console_origin, describe_set_up_command, set_up_link};
use crate::texts::text;

/// An address, and what to do there.
pub(super) struct ConsoleLink {
    instruction: String,
    pub(super) url: String,
}

/// The port on which a suite serves its console.
pub(super) struct ConsolePort {
    pub(super) url: String,
    pub(super) is_loopback: bool,
}

/// The first thing that a person does in the console of a started installation.
enum FirstStep {
    SignIn,
    /// Open the set-up with this secret.
    SetUp(String),
    /// Ask the command line for a link to the set-up.
    RunCommand,
}

impl ConsoleLink {
    pub(super) async fn create(
        settings: &Settings,
        port: &ConsolePort,
        gateway_database: &Database,
        language: Language,
    ) -> Self {
        let origin = console_origin(settings, &port.url);
        let sign_in_url = format!("{origin}/console");

        // A database that does not respond must not stop the start.
        let first_step = find_first_step(settings, port, gateway_database)
            .await
            .unwrap_or_else(|error| {
                tracing::warn!(?error, "cannot tell whether the installation is set up");
                FirstStep::SignIn
            });

        let (instruction, url) = match first_step {
            FirstStep::SignIn => (
                text!(language, "accounts-start-sign-in").to_owned(),
                sign_in_url,
            ),
            FirstStep::RunCommand => (describe_set_up_command(language), sign_in_url),
            FirstStep::SetUp(secret) => (
                text!(language, "accounts-start-set-up").to_owned(),
                set_up_link(&origin, &secret, language),
            ),
        };
        Self { instruction, url }
    }
}

impl fmt::Display for ConsoleLink {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}\n  console {}", self.instruction, self.url)
    }
}

/// Finds out whether the installation still needs its set-up. The secret link to it is shown only if no other machine can reach
/// the console.
async fn find_first_step(
    settings: &Settings,
    port: &ConsolePort,
    gateway_database: &Database,
) -> Result<FirstStep, CommandError> {
    let console = &settings.console;
    let accounts = OperatorAccounts::new(gateway_database.clone(), ClockAndIds::default());
    if !console.openid.issuer.is_empty() || accounts.is_set_up().await? {
        return Ok(FirstStep::SignIn);
    }

    // The output of a server in a network goes to logs, whose readers must not be able to take it over.
    if !port.is_loopback || !console.public_url.is_empty() {
        return Ok(FirstStep::RunCommand);
    }

    let tenant = DEFAULT_TENANT
        .parse()
        .map_err(CommandError::invalid_input)?;
    let secret = accounts.create_set_up_secret(tenant).await?;
    Ok(secret.map_or(FirstStep::SignIn, FirstStep::SetUp))
}
