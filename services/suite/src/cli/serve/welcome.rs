//! What a process prints when it starts: its ports, and one link for people. Scripts find a line by its first word.

use tongguan_gateway::OperatorAccounts;
use tongguan_language::Language;
use tongguan_vocabulary::ClockAndIds;

use crate::Role;
use crate::backup::automatic::BackupFolder;
use crate::cli::account::{DEFAULT_TENANT, console_origin, describe_set_up_command, set_up_link};
use crate::cli::{CommandError, join_texts, program_name};
use crate::lost_data::watch::is_unreleased_copy;
use crate::lost_data::{ALL_SERVICES, list_losses};
use crate::start::StartedSuite;
use crate::texts::text;

/// Returns the text with which these roles start.
pub(super) async fn format_welcome(
    started: &StartedSuite,
    roles: &[Role],
    language: Language,
) -> String {
    let mut lines = vec![format_ports(started, roles)];

    if started.serves_gateway() {
        let command = format!("{} token", program_name());
        let api = text!(language, "accounts-start-api", command = command);
        lines.push(format!("  API     {api}"));
    }
    if let Some(simulator) = started.simulator {
        let description = text!(language, "accounts-start-simulator");
        lines.push(format!("  records {simulator}   {description}"));
    }
    if started.backups.is_some() {
        let folder = started.settings.backup_folder().display().to_string();
        lines.push(format!(
            "  backups {}",
            text!(language, "accounts-start-backups", folder = folder)
        ));
    }

    lines.extend(list_data_warnings(started, language).await);
    if started.console.is_some() {
        lines.push(format!(
            "\n{}\n",
            format_console_link(started, language).await
        ));
    }

    lines.push(text!(language, "accounts-start-end").to_owned());
    lines.join("\n")
}

/// Returns the lines with the version, the roles and the addresses of both ports.
pub(in crate::cli) fn format_ports(started: &StartedSuite, roles: &[Role]) -> String {
    format!(
        "tongguan {} serves {}\n  gRPC    {}   (also gRPC-Web; reflection and health on {})",
        env!("CARGO_PKG_VERSION"),
        join_texts(roles, ", "),
        started.process.address(),
        started.process.admin_address()
    )
}

/// Says that this is a restored copy, or that data were lost. A database that does not respond must not stop the start.
async fn list_data_warnings(started: &StartedSuite, language: Language) -> Vec<String> {
    let databases = &started.suite.databases;
    let program = program_name();
    let mut warnings = Vec::new();

    if is_unreleased_copy(databases).await.unwrap_or_default() {
        warnings.push(text!(
            language,
            "accounts-start-restored",
            command = format!("{program} restore --original-is-stopped")
        ));
    }
    for (service, noticed_at) in list_losses(databases).await.unwrap_or_default() {
        let earlier_copy = BackupFolder::new(&started.settings).find_newest_before(noticed_at);
        warnings.push(match earlier_copy.filter(|_| service == ALL_SERVICES) {
            Some(copy) => text!(
                language,
                "accounts-start-empty",
                folder = started.settings.data.folder.display().to_string(),
                restore = format!(
                    "{program} restore \"{}\" --original-is-stopped",
                    copy.path.display()
                ),
                acknowledge = format!("{program} restore --acknowledge-loss")
            ),
            None => text!(
                language,
                "accounts-start-loss",
                service = service,
                command = format!("{program} doctor")
            ),
        });
    }
    warnings
        .iter()
        .map(|warning| format!("\n! {warning}"))
        .collect()
}

/// The first thing that a person does in the console of a started installation.
enum FirstStep {
    SignIn,
    /// Open the set-up with this secret.
    SetUp(String),
    /// Ask the command line for a link to the set-up.
    RunCommand,
}

/// The instruction and link that lead a person into the console: to sign in, or to set up the installation.
async fn format_console_link(started: &StartedSuite, language: Language) -> String {
    let origin = console_origin(&started.settings, &started.url());
    let sign_in_link = format!("{origin}/console");

    // A database that does not respond must not stop the start.
    let first_step = find_first_step(started).await.unwrap_or_else(|error| {
        tracing::warn!(?error, "cannot tell whether the installation is set up");
        FirstStep::SignIn
    });

    let (instruction, link) = match first_step {
        FirstStep::SignIn => (
            text!(language, "accounts-start-sign-in").to_owned(),
            sign_in_link,
        ),
        FirstStep::RunCommand => (describe_set_up_command(language), sign_in_link),
        FirstStep::SetUp(secret) => (
            text!(language, "accounts-start-set-up").to_owned(),
            set_up_link(&origin, &secret, language),
        ),
    };
    format!("{instruction}\n  console {link}")
}

/// Finds out whether the installation still needs its set-up. The secret link to it is shown only if no other machine can reach
/// the console.
async fn find_first_step(started: &StartedSuite) -> Result<FirstStep, CommandError> {
    let console = &started.settings.console;
    let databases = &started.suite.databases;
    let Some((_, database)) = databases.iter().find(|(role, _)| *role == Role::Gateway) else {
        return Ok(FirstStep::SignIn);
    };

    let accounts = OperatorAccounts::new(database.clone(), ClockAndIds::default());
    if !console.openid.issuer.is_empty() || accounts.is_set_up().await? {
        return Ok(FirstStep::SignIn);
    }

    // The output of a server in a network goes to logs, whose readers must not be able to take it over.
    let is_local = started.process.address().ip().is_loopback() && console.public_url.is_empty();
    if !is_local {
        return Ok(FirstStep::RunCommand);
    }

    let tenant = DEFAULT_TENANT
        .parse()
        .map_err(CommandError::invalid_input)?;
    let secret = accounts.create_set_up_secret(tenant).await?;
    Ok(secret.map_or(FirstStep::SignIn, FirstStep::SetUp))
}
