//! `tongguan serve`: serves the roles on their ports until a stop signal.

mod browser;
pub(super) mod console;
mod console_link;
pub(super) mod welcome;

use std::str::FromStr;

use clap::Parser;
use tongguan_language::Language;
use tongguan_maintenance::simulator;
use tongguan_runtime::{Process, start_unless_signalled};
use tongguan_telemetry::LogFilter;
use tongguan_vocabulary::ClockAndIds;

use self::console_link::{ConsoleLink, ConsolePort};
use super::language::LanguageArgs;
use super::{CommandError, output};
use crate::backup::schedule::BackupSchedule;
use crate::compose::{ComposeError, format_error_chain};
use crate::lost_data::MANUAL;
use crate::lost_data::keys::find_missing_token_key;
use crate::lost_data::open_files::OpenFiles;
use crate::program_name::{find_bypassed_starter, program_name};
use crate::settings::url_scheme;
use crate::start::{StartError, StartOptions, StartedSuite};
use crate::texts::text;
use crate::witness::Witness;
use crate::{Role, Settings};

#[derive(Debug, Default, Parser)]
pub(super) struct ServeArgs {
    /// Services to start: registry, inspection, maintenance, destinations, clearance, gateway; by default all.
    ///
    /// `console`, the web pages, starts with the gateway or alone; if no service is named, it starts too. `witness`, which
    /// watches the log of another installation, starts only alone.
    #[arg(value_name = "SERVICE")]
    roles: Vec<Component>,
    /// Open the console in the browser. If this installation runs already, do only that.
    #[arg(long, conflicts_with = "roles")]
    open: bool,
    #[command(flatten)]
    language_args: LanguageArgs,
}

/// A part that a process can serve.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Component {
    Role(Role),
    Console,
    Witness,
}

/// Whether a process serves the web console, and opens it in the browser.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ConsoleMode {
    Off,
    Serve,
    ServeAndOpen,
}

impl FromStr for Component {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        match text {
            "witness" => Ok(Self::Witness),
            "console" => Ok(Self::Console),
            role => match role.parse::<Role>() {
                Ok(role) => Ok(Self::Role(role)),
                Err(unknown) => Err(format!("{unknown}; `serve` also takes console and witness")),
            },
        }
    }
}

impl ServeArgs {
    /// The command without arguments, with the locale of the environment.
    pub(super) fn from_environment() -> Self {
        Self::try_parse_from(["serve"]).unwrap_or_default()
    }

    /// Serves the named roles, or all of them. The witness must run alone; the console runs alone or with the gateway.
    pub(super) async fn run(self, settings: Settings) -> Result<(), CommandError> {
        // The data would lie in the program's folder, which the user deletes after an upgrade.
        if let Some(starter) =
            find_bypassed_starter().filter(|_| settings.data.folder.is_relative())
        {
            let language = self.language_args.language();
            let starter = starter.display().to_string();
            return Err(CommandError::Input(text!(
                language,
                "accounts-start-use-starter",
                starter = starter
            )));
        }

        let as_role = |component: &Component| match component {
            Component::Role(role) => Some(*role),
            Component::Console | Component::Witness => None,
        };
        let roles: Vec<Role> = match self.roles.as_slice() {
            [] => Role::ALL.to_vec(),
            [Component::Witness] => return serve_witness(settings).await,
            [Component::Console] => return console::serve_console(settings).await,
            components if components.contains(&Component::Witness) => {
                let problem = "the witness must run in its own process, apart from the services: start `witness` alone";
                return Err(CommandError::Input(problem.to_owned()));
            }
            components => components.iter().filter_map(as_role).collect(),
        };

        let with_console =
            roles.len() == Role::ALL.len() || self.roles.contains(&Component::Console);
        if with_console && !roles.contains(&Role::Gateway) {
            let problem = "the console needs the gateway in the same process: add `gateway`, or start `console` alone";
            return Err(CommandError::Input(problem.to_owned()));
        }

        let console_mode = match (with_console, self.open) {
            (false, _) => ConsoleMode::Off,
            (true, false) => ConsoleMode::Serve,
            (true, true) => ConsoleMode::ServeAndOpen,
        };
        Box::pin(serve_roles(
            settings,
            &roles,
            console_mode,
            ClockAndIds::default(),
            None,
            self.language_args.language(),
        ))
        .await
    }
}

/// Serves the roles until a stop signal. `simulator_config` gives the bundled maintenance-record simulator its records.
pub(super) async fn serve_roles(
    settings: Settings,
    roles: &[Role],
    console_mode: ConsoleMode,
    clock_and_ids: ClockAndIds,
    simulator_config: Option<simulator::Config>,
    language: Language,
) -> Result<(), CommandError> {
    let name = if roles.len() == 1 {
        roles[0].name()
    } else {
        "tongguan"
    };
    let telemetry = settings.telemetry.clone();

    let work = async move |log_filter: LogFilter| {
        let options = StartOptions {
            backups: BackupSchedule::for_roles(&settings, roles, &clock_and_ids.clock),
            ..StartOptions::new(clock_and_ids, simulator_config)
        };
        let former_token_key = find_missing_token_key(&settings, roles);
        let start = Box::pin(StartedSuite::start_with(settings.clone(), roles, options));
        let Some(started) = start_unless_signalled(start).await? else {
            return Ok(());
        };
        let mut started = match started {
            Err(StartError::Runtime(tongguan_runtime::Error::Bind(address, error)))
                if console_mode == ConsoleMode::ServeAndOpen && browser::is_port_taken(&error) =>
            {
                return Box::pin(browser::open_running_console(&settings, &address, language))
                    .await;
            }
            started => started.map_err(|error| describe_failed_start(&error, language))?,
        };
        if let Some(key) = former_token_key {
            let (file, remedy) = (
                key.file.display().to_string(),
                key.describe_remedy(language),
            );
            let warning = text!(
                language,
                "cli-recovery-new-token-key",
                file = file,
                remedy = remedy
            );
            output::print_notice(&format!("! {warning}"));
        }
        let open_files = OpenFiles::for_roles(&settings, roles);
        started.console = (console_mode != ConsoleMode::Off).then(Default::default);

        let link = create_console_link(&started, language).await;
        output::print_line(
            &Box::pin(welcome::format_welcome(
                &started,
                roles,
                link.as_ref(),
                language,
            ))
            .await,
        );
        if let Some(link) = link.filter(|_| console_mode == ConsoleMode::ServeAndOpen) {
            browser::open_new_console(link, &settings, language)?;
        }

        serve_until_files_are_replaced(started, &open_files, log_filter, language).await
    };

    run_with_telemetry(&telemetry, name, work).await
}

/// Serves until a stop signal. If a database file is replaced, stops at once, because each further write would be lost.
async fn serve_until_files_are_replaced(
    started: StartedSuite,
    open_files: &OpenFiles,
    log_filter: LogFilter,
    language: Language,
) -> Result<(), CommandError> {
    let shutdown = started.process.shutdown.clone();
    let mut serving = Box::pin(started.serve(Some(log_filter)));
    let replaced_file = tokio::select! {
        result = &mut serving => return Ok(result?),
        file = open_files.wait_for_replacement() => file,
    };

    shutdown.abandon();
    let _less_important = serving.await;
    let file = replaced_file.display().to_string();
    Err(CommandError::Unreachable(text!(
        language,
        "cli-recovery-replaced-database",
        file = file,
        manual = MANUAL
    )))
}

/// The reason of a failed start. A cause that the system or the database reports is in English, so the way on follows it.
fn describe_failed_start(error: &StartError, language: Language) -> CommandError {
    if let StartError::Compose(ComposeError::Data(advice)) = error {
        return CommandError::Unreachable(advice.in_language(language));
    }

    let command = format!("{} doctor", program_name());
    let way_on = text!(language, "cli-recovery-start-failed", command = command);
    CommandError::Unreachable(format!("{}\n  {way_on}", format_error_chain(error)))
}

/// The link into the console, if this process serves it.
async fn create_console_link(started: &StartedSuite, language: Language) -> Option<ConsoleLink> {
    started.console.as_ref()?;
    let database = started.suite.database(Role::Gateway)?;

    let port = ConsolePort {
        url: started.url(),
        is_loopback: started.process.address().ip().is_loopback(),
    };
    Some(ConsoleLink::create(&started.settings, &port, database, language).await)
}

/// Serves a witness on the configured port.
async fn serve_witness(settings: Settings) -> Result<(), CommandError> {
    let work = async |log_filter: LogFilter| {
        let witness = Witness::open(&settings, ClockAndIds::default().clock)?;
        let process = bind_ready_process(&settings, "witness").await?;

        let log = witness.log_name();
        let seen = witness.entries_seen();
        let key = witness.verifier_key();
        let scheme = url_scheme(&settings.server);
        let address = process.address();
        output::print_line(&format!(
            "tongguan {} serves witness\n  watches {log} ({seen} entries seen)\n  key     {key}\n  \
               takes   {scheme}://{address}/add-checkpoint (C2SP tlog-witness)",
            env!("CARGO_PKG_VERSION"),
        ));

        Ok(process.serve(witness.routes(), Some(log_filter)).await?)
    };
    run_with_telemetry(&settings.telemetry, "witness", work).await
}

/// Runs the work of a server with telemetry, and then delivers the queued data. A collector that is down fails nothing.
pub(super) async fn run_with_telemetry(
    config: &tongguan_telemetry::Config,
    name: &str,
    work: impl AsyncFnOnce(LogFilter) -> Result<(), CommandError>,
) -> Result<(), CommandError> {
    let telemetry = tongguan_telemetry::init(config, name)?;
    let outcome = Box::pin(work(telemetry.filter())).await;
    let delivered = tokio::task::spawn_blocking(move || telemetry.shutdown()).await;
    if let Ok(Err(error)) = delivered {
        output::print_notice(&error.to_string());
    }
    outcome
}

/// Binds the ports of a server, and reports it as ready at once.
async fn bind_ready_process(settings: &Settings, name: &str) -> Result<Process, CommandError> {
    let process = Process::bind(&settings.runtime_config()).await?;
    process.health.set(name, true).await;
    Ok(process)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unknown_component_error_lists_all_valid_names() {
        let refused = "gatway".parse::<Component>().unwrap_err();
        let names = Role::ALL.map(Role::name);
        for name in names.into_iter().chain(["console", "witness"]) {
            assert!(refused.contains(name), "{name}: {refused}");
        }
    }

    #[tokio::test]
    async fn server_error_is_reported_even_if_the_telemetry_collector_is_down() {
        let port = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        let config = tongguan_telemetry::Config {
            endpoint: format!("http://{}", port.local_addr().unwrap()),
            ..Default::default()
        };
        drop(port);

        let error = run_with_telemetry(&config, "registry", async |_| {
            tongguan_meters::POOL_MAX_CONNECTIONS.set(1, &[]);
            Err(CommandError::Unreachable("the disk is full".to_owned()))
        });

        let error = error.await.unwrap_err();
        assert!(
            matches!(error, CommandError::Unreachable(message) if message == "the disk is full")
        );
    }
}
