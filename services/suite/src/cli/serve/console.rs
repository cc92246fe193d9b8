//! Serves the web console alone, and creates links that sign in to the console of the demo.

use std::sync::Arc;
use std::time::Duration;

use tongguan_access::{Grant, Role};
use tongguan_console::{Console, Links};
use tongguan_rpc::remote_with_tls_reload;
use tongguan_runtime::cli::serve::run_with_telemetry;
use tongguan_runtime::settings::url_scheme;
use tongguan_telemetry::LogFilter;
use tongguan_vocabulary::Tenant;

use super::super::{CommandError, output};
use super::bind_ready_process;
use crate::Settings;
use crate::start::StartedSuite;

/// How long a user stays signed in after opening a link.
const SESSION_LIFETIME: Duration = Duration::from_hours(12);

/// Output line with the console's URL. If only this machine can open the console, the URL signs the user in.
pub(in crate::cli) fn format_exporter_sign_in_line(
    started: &StartedSuite,
    tenant: Tenant,
    organisation: &str,
) -> String {
    let grant = Grant::new(tenant, "示例文员 Demo clerk")
        .role(Role::Exporter)
        .organisation(organisation);
    create_sign_in_link(started, grant).map_or_else(
        || format!("  console {}/   opens in a browser", started.url()),
        |link| format!("  console {link}   the clerk of an exporter; each link signs in once"),
    )
}

/// Output lines with links for two licence officers of an authority, because a refusal takes two, and for a customs officer.
pub(in crate::cli) fn format_officer_lines(started: &StartedSuite) -> Vec<String> {
    let officers = [
        (
            "officer",
            ("commerce", "officer-1", Role::LicenceOfficer),
            "an authority's officer, with an application waiting",
        ),
        (
            "second ",
            ("commerce", "officer-2", Role::LicenceOfficer),
            "the colleague who confirms a refusal",
        ),
        (
            "customs",
            ("customs", "customs-1", Role::CustomsOfficer),
            "a customs officer, who records exits",
        ),
    ];

    officers
        .into_iter()
        .filter_map(|(label, (tenant, subject, role), description)| {
            let grant = Grant::new(tenant.parse().ok()?, subject).role(role);
            let url = create_sign_in_link(started, grant)?;
            Some(format!("  {label} {url}   the same for {description}"))
        })
        .collect()
}

/// Output lines with links for an inspector of this inspection body, and for an integrator with an empty sandbox.
pub(in crate::cli) fn format_inspector_and_sandbox_lines(
    started: &StartedSuite,
    tenant: &Tenant,
    inspection_body: &str,
) -> Vec<String> {
    let mut lines = Vec::new();

    let inspector = Grant::new(tenant.clone(), "inspector")
        .role(Role::InspectionBody)
        .organisation(inspection_body);
    if let Some(url) = create_sign_in_link(started, inspector) {
        lines.push(format!(
            "  yard    {url}   the same for an inspector, with cars waiting"
        ));
    }

    if let Ok(sandbox) = format!("sandbox-{tenant}").parse()
        && let Some(url) = create_sign_in_link(
            started,
            Grant::new(sandbox, "integrator").role(Role::Integrator),
        )
    {
        lines.push(format!("  sandbox {url}   the same for an integrator"));
    }
    lines
}

/// A link that signs a user in; `None` if other machines can reach the port.
fn create_sign_in_link(started: &StartedSuite, grant: Grant) -> Option<String> {
    let links = started.console.as_ref()?;
    if !started.process.address().ip().is_loopback() {
        return None;
    }

    let grant = grant.person().lifetime(SESSION_LIFETIME);
    let access = started.suite.access.clone();
    let path = links
        .add(Arc::new(move || access.mint_token(&grant)))
        .ok()?;
    Some(format!("{}{path}", started.url()))
}

/// Serves the console alone, in front of a gateway in another process.
pub(super) async fn serve_console(settings: Settings) -> Result<(), CommandError> {
    let address = &settings.gateway.address;
    if address.is_empty() {
        let problem = "the console needs the address of the gateway: set TONGGUAN_GATEWAY__ADDRESS, such as http://gateway:7070";
        return Err(CommandError::Input(problem.to_owned()));
    }

    let work = async |log_filter: LogFilter| {
        let tls_files = settings.peers.clone();
        let gateway = remote_with_tls_reload("gateway", address, move || tls_files.load_tls())?;
        let scheme = url_scheme(&settings.server);
        let uses_tls = scheme == "https";
        let console = Console::new(
            settings.console.clone(),
            gateway,
            Links::default(),
            uses_tls,
        )
        .map_err(CommandError::invalid_input)?;

        // The console is ready even without the gateway, because its pages report the outage.
        let process = bind_ready_process(&settings, "console").await?;
        output::print_line(&format!(
            "tongguan {} serves console\n  console {scheme}://{}/   in front of {address}",
            env!("CARGO_PKG_VERSION"),
            process.address()
        ));
        Ok(process.serve(console, Some(log_filter)).await?)
    };
    run_with_telemetry(&settings.telemetry, "console", work).await
}
