//! What a process prints when it starts. Scripts find a line by its first word.

use tongguan_language::{Language, text};
use tongguan_storage::losses::ALL_SERVICES;

use crate::lost_data::clock::{describe_clock_jump, find_clock_jump};
use crate::lost_data::keys::find_lost_keys;
use crate::lost_data::{is_unreleased_copy, list_losses};
use crate::{Service, StartedProcess};

/// The lines that only a process with the gateway prints.
#[derive(Debug, Default)]
pub struct GatewayLines {
    /// Where programs find the API.
    pub api: Option<String>,
    /// Where the backups go.
    pub backups: Option<String>,
    /// The link for people.
    pub console_link: Option<String>,
}

/// Returns the text with which a process starts.
pub async fn format_welcome(
    started: &StartedProcess,
    gateway: GatewayLines,
    language: Language,
) -> String {
    let mut lines = vec![format_ports(started)];

    lines.extend(gateway.api.map(|api| format!("  API     {api}")));
    if let Some(simulator) = started.suite.simulator {
        let description = text!(language, "accounts-start-simulator");
        lines.push(format!("  records {simulator}   {description}"));
    }
    lines.extend(
        gateway
            .backups
            .map(|backups| format!("  backups {backups}")),
    );

    lines.extend(Box::pin(list_data_warnings(started, language)).await);
    lines.extend(gateway.console_link.map(|link| format!("\n{link}\n")));

    lines.push(text!(language, "accounts-start-end").to_owned());
    lines.join("\n")
}

/// Returns the lines with the version, the roles and the addresses of both ports.
pub fn format_ports(started: &StartedProcess) -> String {
    let roles: Vec<&str> = started.roles.iter().map(|role| role.name()).collect();
    let web = if started.serves_gateway() {
        "also gRPC-Web; "
    } else {
        ""
    };
    format!(
        "tongguan {} serves {}\n  gRPC    {}   ({web}reflection and health on {})",
        env!("CARGO_PKG_VERSION"),
        roles.join(", "),
        started.process.address(),
        started.process.admin_address()
    )
}

/// Says that this is a restored copy, that data or keys were lost, or that the clock has jumped.
/// A database that does not respond must not stop the start.
async fn list_data_warnings(started: &StartedProcess, language: Language) -> Vec<String> {
    let databases = &started.suite.databases;
    let settings = &*started.installation;
    let program = settings.suite_program();
    let mut warnings = Vec::new();

    if is_unreleased_copy(settings, databases)
        .await
        .unwrap_or_default()
    {
        warnings.push(text!(
            language,
            "accounts-start-restored",
            command = format!("{program} restore --original-is-stopped")
        ));
    }
    if let Some(jump) = find_clock_jump(databases, &started.clock).await {
        warnings.push(describe_clock_jump(&jump, language));
    }
    for (role, database) in databases {
        if settings
            .find_service(*role)
            .and_then(Service::key_folder)
            .is_some()
        {
            let lost_keys = find_lost_keys(settings, *role, database).await;
            warnings.extend(lost_keys.iter().map(|key| key.describe(language)));
        }
    }
    let losses = list_losses(databases).await.unwrap_or_default();
    let services: Vec<&str> = losses.keys().map(String::as_str).collect();
    let of_all = losses.get(ALL_SERVICES);
    if let Some(noticed_at) = of_all.or_else(|| losses.values().next()) {
        let earlier_copy = settings.find_newest_backup(Some(*noticed_at));
        warnings.push(match earlier_copy.filter(|_| of_all.is_some()) {
            Some(copy) => text!(
                language,
                "accounts-start-empty",
                folder = settings.shared().data.folder.display().to_string(),
                restore = format!(
                    "{program} restore \"{}\" --original-is-stopped",
                    copy.display()
                ),
                acknowledge = format!("{program} restore --acknowledge-loss")
            ),
            None => text!(
                language,
                "accounts-start-loss",
                service = services.join(", "),
                command = format!("{program} doctor")
            ),
        });
    }
    warnings
        .iter()
        .map(|warning| format!("\n! {warning}"))
        .collect()
}
