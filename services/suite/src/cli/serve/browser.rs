//! `serve --open`: opens the console in the user's browser, also if another process serves it already.

use std::net::SocketAddr;
use std::time::Duration;
use std::{io, path, thread};

use serde::Deserialize;
use tongguan_access::Grant;
use tongguan_api::gateway::v1::ListAccountsRequest;
use tongguan_api::gateway::v1::accounts_client::AccountsClient;
use tongguan_language::Language;
use tongguan_rpc::Channel;
use tongguan_runtime::config::FILE as CONFIGURATION_FILE;
use tongguan_storage::close;
use tonic::Code;

use super::console_link::{ConsoleLink, ConsolePort};
use crate::cli::ready::get_page;
use crate::cli::token::load_token_issuer;
use crate::cli::{CommandError, local_url, open_channel, open_existing_database, output};
use crate::client::with_bearer;
use crate::texts::text;
use crate::{Role, Settings};

/// The longest wait for the process that has the port. It answers only after its start.
const START_TIMEOUT: Duration = Duration::from_secs(30);

/// The part of `/version` that tells releases apart.
#[derive(Deserialize)]
struct VersionPage {
    version: String,
}

/// Opens the console of this process. The browser's request waits at the port until the suite serves.
pub(super) fn open_new_console(
    link: ConsoleLink,
    settings: &Settings,
    language: Language,
) -> io::Result<()> {
    let folder = path::absolute(&settings.data.folder)?.display().to_string();
    output::print_line(&text!(language, "accounts-start-window", folder = folder));

    thread::spawn(move || {
        if let Err(problem) = open_link(&link, language) {
            output::print_notice(&problem);
        }
    });
    Ok(())
}

/// Blocks until the system has taken the link. The error tells the user to open it by hand.
fn open_link(link: &ConsoleLink, language: Language) -> Result<(), String> {
    // The system's error would repeat the link, whose secret must not reach a log.
    open::that_detached(&link.url)
        .map_err(|_| text!(language, "accounts-start-no-browser").to_owned())
}

/// Windows denies access to a port that it has reserved, or that another program holds exclusively.
pub(super) fn is_port_taken(error: &io::Error) -> bool {
    error.kind() == io::ErrorKind::AddrInUse
        || cfg!(windows) && error.kind() == io::ErrorKind::PermissionDenied
}

/// Opens the console of the process that has the configured port, if that process serves this installation.
pub(super) async fn open_running_console(
    settings: &Settings,
    taken_address: &str,
    language: Language,
) -> Result<(), CommandError> {
    let port = ConsolePort {
        url: local_url(&settings.server),
        is_loopback: settings
            .server
            .listen
            .parse()
            .is_ok_and(|address: SocketAddr| address.ip().is_loopback()),
    };
    let channel = open_channel(&port.url, settings)?;

    let identified = tokio::time::timeout(START_TIMEOUT, read_own_version(channel, settings));
    let Ok(Some(running_version)) = identified.await else {
        return Err(CommandError::Unreachable(text!(
            language,
            "accounts-start-port-taken",
            address = taken_address,
            file = path::absolute(CONFIGURATION_FILE)?.display().to_string()
        )));
    };

    let database = open_existing_database(settings, Role::Gateway).await?;
    let link = ConsoleLink::create(settings, &port, &database, language).await;
    close(&database).await;

    output::print_line(&format!(
        "{}\n{link}",
        text!(language, "accounts-start-running")
    ));
    open_link(&link, language).map_err(CommandError::Unreachable)?;

    // An error, because a starter closes its window after a success.
    if running_version != env!("CARGO_PKG_VERSION") {
        return Err(CommandError::Unreachable(text!(
            language,
            "accounts-start-other-version",
            running = running_version,
            own = env!("CARGO_PKG_VERSION")
        )));
    }
    Ok(())
}

/// The version of the suite behind a channel; `None` for another program, and for a suite with other data.
async fn read_own_version(channel: Channel, settings: &Settings) -> Option<String> {
    let (_, page) = get_page(channel.clone(), "/version").await?;
    let VersionPage { version } = serde_json::from_str(&page).ok()?;

    // Only this installation knows the key of the token. The token allows nothing, because a stranger may receive it.
    let grant = Grant::new("starter".parse().ok()?, "cli").lifetime(Duration::from_mins(1));
    let token = load_token_issuer(settings).ok()?.mint_token(&grant);
    let refusal = AccountsClient::new(channel)
        .list_accounts(with_bearer(&token, ListAccountsRequest::default()))
        .await
        .err()?;
    (refusal.code() == Code::PermissionDenied).then_some(version)
}
