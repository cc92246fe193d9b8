//! The command line: all commands and their exit codes.
//!
//! Exit codes: 0 success · 1 the answer is no (not VALID, refused, another decision than expected) · 2 wrong usage or unreadable
//! input · 3 something could not be reached or started · 4 no answer is possible (only `tongguan verify`).

mod account;
mod backup;
mod certificate;
mod check;
mod clear;
mod config;
mod demo;
mod doctor;
mod files;
mod help;
mod identity;
mod import;
mod list_args;
mod load;
mod log;
mod migrate;
mod output;
mod rates;
mod ready;
mod record;
mod report_args;
mod restore;
mod row_messages;
mod rules;
mod secrets;
mod serve;
mod simulate;
mod source;
mod template;
mod token;
mod verify;

use std::net::{Ipv4Addr, Ipv6Addr, SocketAddr};
use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::LazyLock;

use clap::{CommandFactory, FromArgMatches, Parser, Subcommand};
use tongguan_rpc::{Channel, remote_with};
use tongguan_runtime::Installation as _;
use tongguan_runtime::ServerConfig;
use tongguan_runtime::cli::token::TokenArgs;
use tongguan_runtime::cli::{
    CommandError, allow_long_statements, block_on_new_runtime, to_exit_code,
};
use tongguan_runtime::config::{Layers, Loaded};
use tongguan_runtime::settings::url_scheme;
use tongguan_storage::{Database, connect};

use crate::{Role, Settings};

static VERSION_TEXT: LazyLock<String> = LazyLock::new(|| crate::VERSION.to_string());

/// Decide whether used cars may be exported from China, and issue certificates for those that may.
///
/// Nothing here is an official permit.
#[derive(Debug, Parser)]
#[command(name = "tongguan", version = VERSION_TEXT.as_str())]
struct Cli {
    /// Configuration file; by default ./tongguan.toml, if it exists.
    #[arg(long, global = true, value_name = "FILE")]
    config: Option<PathBuf>,
    #[command(subcommand)]
    command: Option<Command>,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Start all services, or only the named ones (the default command).
    Serve(serve::ServeArgs),
    /// Take the built-in sample cars through all steps, and compare each decision with the expected one.
    Demo(demo::DemoArgs),
    /// Try the whole export of your own cars, without a server and with a simulated licence.
    ///
    /// Exit codes: 0 every car is certified; 1 at least one car is not, or a row of a list cannot be read; 2 a file or a market
    /// cannot be used; 3 a service did not answer.
    Clear(clear::ClearArgs),
    /// Check whether a car, or each car of a list, may be exported to one or more markets.
    ///
    /// Example: tongguan check cars.xlsx --to KZ,RU
    ///
    /// Exit codes: 0 no market prohibits a car; 1 at least one market, or China, prohibits a car; 2 the facts, the VIN, a
    /// market, the token, the list or one of its rows cannot be used (the other rows are still answered); 3 the suite, or a
    /// service behind it, did not answer.
    Check(check::CheckArgs),
    /// Verify a certificate from its QR text, or from a file such as a picture or PDF.
    Verify(verify::VerifyArgs),
    /// Save an issued certificate as files, such as QR picture and PDF.
    Certificate(certificate::CertificateArgs),
    /// Check the transparency log or an audit log, or print the log's keys.
    Log(log::LogArgs),
    /// Show, test, compare and write the rules of the markets (rule packs).
    Rules(rules::RulesArgs),
    /// Update, load or list the exchange rates with which import charges are estimated.
    Rates(rates::RatesArgs),
    /// Register the cars of a list in a running suite.
    ///
    /// Exit codes: 0 every car is stored as the list has it; 1 some rows were refused or differ from the registry; 2 the file,
    /// the token or the import cannot be used; 3 the suite did not answer, so run the same command again.
    Import(import::ImportArgs),
    /// Create an empty car list (.xlsx) to fill in or print.
    Template(template::TemplateArgs),
    /// Print a link to the set-up, or to choose a new password.
    Account(account::AccountArgs),
    /// Create an access token, signed with the key of this installation.
    Token(TokenArgs),
    /// Create the identity of a process, so that it needs no token issuer's key.
    Identity(identity::IdentityArgs),
    /// Create all keys and passwords of an installation on Kubernetes, and print them as its secrets.
    ///
    /// Pass the output to `kubectl create -f -`, which replaces no secret. Keep the folder as you keep keys.
    Secrets(secrets::SecretsArgs),
    /// Print the configuration in use, with secrets hidden.
    Config(config::ConfigArgs),
    /// Update the database schemas of the services to this version.
    Migrate(migrate::MigrateArgs),
    /// Print stored database rows as JSON, with packed records unpacked.
    Record(record::RecordArgs),
    /// Copy the services' databases, keys and evidence into a new folder.
    ///
    /// The suite can keep running. SQLite is copied directly, PostgreSQL with `pg_dump`. The folder contains keys: protect it
    /// as well as the keys themselves.
    Backup(backup::BackupArgs),
    /// Restore all services or some from a backup, and check them. Nothing is overwritten.
    ///
    /// Before anything is written, every file is compared with the backup's list. The backup can be older than this program. If
    /// no witness watches the log, nobody can tell which certificates were issued after the backup. New certificates then use
    /// another status list, and the log gets another key.
    Restore(restore::RestoreArgs),
    /// Check whether a running process is ready to serve (for health checks).
    Ready(ready::ReadyArgs),
    /// Find problems in this installation without changing it; the exit code is 1 if there are any.
    Doctor(doctor::DoctorArgs),
    /// Measure the suite under load, and compare it with the limit of this machine.
    Load(load::LoadArgs),
    /// Try the adapter of a provider of maintenance records.
    Source(source::SourceArgs),
    /// Start a SIMULATED external system, for tests.
    Simulate(simulate::SimulateArgs),
    /// Print a completion script for a shell.
    Completions {
        /// Shell that the script is for.
        shell: clap_complete::Shell,
    },
}

/// Success if the answer is yes; all output is already printed.
fn succeed_if(answer_is_yes: bool) -> Result<(), CommandError> {
    if answer_is_yes {
        Ok(())
    } else {
        Err(CommandError::No)
    }
}

/// Runs the command of this process.
pub fn main() -> ExitCode {
    let matches = help::with_command_groups(Cli::command()).get_matches();
    let cli = Cli::from_arg_matches(&matches).unwrap_or_else(|error| error.exit());
    let layers = Layers::of_process(cli.config.as_deref());
    let command = cli
        .command
        .unwrap_or_else(|| Command::Serve(serve::ServeArgs::from_environment()));

    to_exit_code(run_command(command, &layers))
}

/// Loads the configuration if the command needs it, and runs the command to its end.
fn run_command(command: Command, config_layers: &Layers) -> Result<(), CommandError> {
    if let Command::Log(_) | Command::Migrate(_) | Command::Backup(_) | Command::Restore(_) =
        command
    {
        allow_long_statements();
    }

    if let Command::Serve(_) | Command::Config(_) | Command::Doctor(_) = command {
        for warning in config_layers
            .load::<Settings>()
            .iter()
            .flat_map(|loaded| &loaded.warnings)
        {
            output::print_notice(warning);
        }
    }

    match command {
        Command::Serve(command) => {
            block_on_new_runtime(command.run(load_settings(config_layers)?.settings))
        }
        Command::Demo(command) => block_on_new_runtime(command.run(config_layers)),
        Command::Clear(command) => block_on_new_runtime(command.run()),
        Command::Check(command) => command.run(&load_settings(config_layers)?.settings),
        Command::Verify(command) => block_on_new_runtime(command.run(load_settings(config_layers))),
        Command::Certificate(command) => {
            block_on_new_runtime(command.run(&load_settings(config_layers)?.settings))
        }
        Command::Log(command) => {
            block_on_new_runtime(command.run(load_settings(config_layers)?.settings))
        }
        Command::Rules(command) => command.run(config_layers),
        Command::Rates(command) => {
            block_on_new_runtime(command.run(&load_settings(config_layers)?.settings))
        }
        Command::Import(command) => {
            block_on_new_runtime(command.run(&load_settings(config_layers)?.settings))
        }
        Command::Template(command) => command.run(),
        Command::Account(command) => {
            block_on_new_runtime(command.run(load_settings(config_layers)?.settings))
        }
        Command::Token(command) => command.run(&load_settings(config_layers)?.settings),
        Command::Identity(command) => command.run(&load_settings(config_layers)?.settings),
        Command::Secrets(command) => block_on_new_runtime(command.run()),
        Command::Config(command) => command.run(&load_settings(config_layers)?),
        Command::Migrate(command) => {
            block_on_new_runtime(command.run(load_settings(config_layers)?.settings))
        }
        Command::Record(command) => {
            block_on_new_runtime(command.run(load_settings(config_layers)?.settings))
        }
        Command::Backup(command) => {
            block_on_new_runtime(command.run(load_settings(config_layers)?.settings))
        }
        Command::Restore(command) => {
            block_on_new_runtime(command.run(load_settings(config_layers)?.settings))
        }
        Command::Ready(command) => {
            block_on_new_runtime(command.run(&load_settings(config_layers)?.settings))
        }
        Command::Doctor(command) => {
            block_on_new_runtime(command.run(load_settings(config_layers)?.settings))
        }
        Command::Load(command) => block_on_new_runtime(command.run(config_layers)),
        Command::Source(command) => {
            block_on_new_runtime(command.run(&load_settings(config_layers)?.settings))
        }
        Command::Simulate(command) => block_on_new_runtime(command.run(config_layers)),
        Command::Completions { shell } => {
            let mut script = Vec::new();
            clap_complete::generate(shell, &mut Cli::command(), "tongguan", &mut script);
            output::print(&String::from_utf8_lossy(&script));
            Ok(())
        }
    }
}

/// Reads the settings from defaults, file and environment, and moves paths that nobody set into the data folder.
fn load_settings(config_layers: &Layers) -> Result<Loaded<Settings>, CommandError> {
    let mut loaded = config_layers
        .load::<Settings>()
        .map_err(CommandError::invalid_input)?;

    loaded.settings = loaded.settings.with_default_paths();
    Ok(loaded)
}

/// URL of a running suite: the given address, or else the configured port on this machine.
fn server_url(address: Option<String>, settings: &Settings) -> String {
    address.unwrap_or_else(|| local_url(&settings.server))
}

/// URL of a local port, as seen from this machine.
fn local_url(server: &ServerConfig) -> String {
    let authority = match server.listen.parse::<SocketAddr>() {
        Ok(address) if address.ip() == Ipv4Addr::UNSPECIFIED => {
            format!("127.0.0.1:{}", address.port())
        }
        Ok(address) if address.ip() == Ipv6Addr::UNSPECIFIED => format!("[::1]:{}", address.port()),
        _ => server.listen.clone(),
    };

    format!("{}://{authority}", url_scheme(server))
}

/// Channel to a running suite. An `https` address uses the authorities and the certificate of `[peers]`.
fn open_channel(address: &str, settings: &Settings) -> Result<Channel, CommandError> {
    let tls = settings
        .peers
        .load_tls()
        .map_err(CommandError::invalid_input)?;
    remote_with(address, Some(&tls)).map_err(CommandError::invalid_input)
}

/// Opens the database of a role that was started before.
async fn open_existing_database(settings: &Settings, role: Role) -> Result<Database, CommandError> {
    let config = settings
        .existing_database(role)
        .map_err(CommandError::Unreachable)?;
    Ok(connect(&config).await?)
}

/// The named roles, or all if none is named.
fn named_or_all_roles(roles: Vec<Role>) -> Vec<Role> {
    if roles.is_empty() {
        Role::ALL.to_vec()
    } else {
        roles
    }
}

/// Joins the texts of several items.
fn join_texts(items: impl IntoIterator<Item = impl ToString>, separator: &str) -> String {
    let texts: Vec<String> = items.into_iter().map(|item| item.to_string()).collect();
    texts.join(separator)
}

/// Does the work of a command whose embedded suite takes over the signals, which would otherwise end the process.
async fn stop_at_signal<T>(
    work: impl Future<Output = Result<T, CommandError>>,
    message: &str,
) -> Result<T, CommandError> {
    tongguan_runtime::start_unless_signalled(work)
        .await?
        .unwrap_or_else(|| Err(CommandError::Unreachable(message.to_owned())))
}

#[cfg(test)]
mod tests {
    use tongguan_runtime::{ComposeError, format_error_chain};
    use tongguan_vocabulary::Ids;

    use super::*;
    use crate::journey::JourneyError;
    use crate::witness::WitnessError;

    #[test]
    fn each_cause_of_an_error_is_named_once() {
        let cause = "the disk is full";
        let witness = WitnessError::State {
            file: "checkpoint".into(),
            source: std::io::Error::other(cause),
        };
        let certificate = tongguan_certificate::Error::Key(cause.to_owned());
        let certificate = JourneyError::Certificate(certificate);
        let database = tongguan_storage::sqlx::Error::Io(std::io::Error::other(cause));
        let database = ComposeError::Database(Role::Registry, database.into());

        for message in [
            format_error_chain(&witness),
            format_error_chain(&certificate),
            format_error_chain(&database),
        ] {
            assert_eq!(message.matches(cause).count(), 1, "{message}");
        }
    }

    #[test]
    fn command_line_definition_is_valid() {
        Cli::command().debug_assert();
    }

    #[test]
    fn restore_check_requires_a_folder() {
        let restore = &["tongguan", "restore"][..];
        let parse = |arguments: &[&str]| Cli::try_parse_from([restore, arguments].concat());

        assert!(parse(&["--check", "--original-is-stopped"]).is_err());
        assert!(parse(&["--check", "backup"]).is_ok());
        assert!(parse(&["--original-is-stopped"]).is_ok());
    }

    #[tokio::test]
    async fn command_reports_a_missing_database_and_creates_none() {
        let folder = std::env::temp_dir().join(format!("tongguan-bare-{}", Ids::random().next()));
        std::fs::create_dir(&folder).unwrap();

        for arguments in [
            &["tongguan", "restore", "--original-is-stopped"][..],
            &["tongguan", "record", "clearance", "cases", "1"],
        ] {
            let settings = Settings::in_folder(&folder);

            let result = match Cli::try_parse_from(arguments).unwrap().command {
                Some(Command::Restore(command)) => Box::pin(command.run(settings)).await,
                Some(Command::Record(command)) => Box::pin(command.run(settings)).await,
                _ => Ok(()),
            };

            let missing = matches!(&result, Err(CommandError::Unreachable(message)) if message.contains("does not exist"));
            assert!(missing, "{result:?}");
        }

        assert_eq!(std::fs::read_dir(&folder).unwrap().count(), 0);
        std::fs::remove_dir(&folder).unwrap();
    }

    #[test]
    fn server_url_defaults_to_the_configured_listen_address() {
        let mut settings = Settings::default();
        assert_eq!(server_url(None, &settings), "http://127.0.0.1:7070");

        for (listen, expected) in [
            ("10.0.0.7:7171", "http://10.0.0.7:7171"),
            ("0.0.0.0:7171", "http://127.0.0.1:7171"),
            ("[::]:7171", "http://[::1]:7171"),
        ] {
            listen.clone_into(&mut settings.server.listen);
            assert_eq!(server_url(None, &settings), expected);
        }

        settings.server.tls.certificate = "door.pem".into();
        assert_eq!(server_url(None, &settings), "https://[::1]:7171");

        let address = "http://elsewhere:1".to_owned();
        assert_eq!(server_url(Some(address.clone()), &settings), address);
    }
}
