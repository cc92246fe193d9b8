//! What a process prints when it starts: its ports, and one link for people. Scripts find a line by its first word.

use tongguan_language::Language;

use super::console_link::ConsoleLink;
use crate::Role;
use crate::backup::automatic::BackupFolder;
use crate::cli::join_texts;
use crate::lost_data::clock::{describe_clock_jump, find_clock_jump};
use crate::lost_data::keys::find_lost_keys;
use crate::lost_data::watch::is_unreleased_copy;
use crate::lost_data::{ALL_SERVICES, list_losses};
use crate::program_name::program_name;
use crate::start::StartedSuite;
use crate::texts::text;

/// Returns the text with which these roles start.
pub(super) async fn format_welcome(
    started: &StartedSuite,
    roles: &[Role],
    console_link: Option<&ConsoleLink>,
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
    lines.extend(console_link.map(|link| format!("\n{link}\n")));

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

/// Says that this is a restored copy, that data or keys were lost, or that the clock has jumped. A database that does not respond must not stop the start.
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
    if let Some(jump) = find_clock_jump(databases, &started.clock).await {
        warnings.push(describe_clock_jump(&jump, language));
    }
    // The other roles do not start with a wrong key, or do not need it for their work.
    if let Some(database) = started.suite.database(Role::Clearance) {
        let lost_keys = find_lost_keys(&started.settings, Role::Clearance, database).await;
        warnings.extend(lost_keys.iter().map(|key| key.describe(language)));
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
