//! The program of one service, such as `tongguan-registry`.

mod settings;

use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::Arc;

use clap::{CommandFactory as _, FromArgMatches as _, Parser, Subcommand};
use serde::Serialize;
use serde::de::DeserializeOwned;
use tongguan_language::Language;
use tongguan_vocabulary::ClockAndIds;

pub use self::settings::ProgramSettings;
use crate::cli::migrate::migrate_service;
use crate::cli::serve::{describe_failed_start, start_and_serve};
use crate::cli::token::TokenArgs;
use crate::cli::welcome::{GatewayLines, format_welcome};
use crate::cli::{self, CommandError, LanguageArgs, block_on_new_runtime, output};
use crate::config::Layers;
use crate::lost_data::ensure_databases_are_whole;
use crate::{Installation, Role, Service, StartOptions, StartedProcess};

/// One service of Tongguan, with the same settings and data as in the program `tongguan`.
///
/// Only `tongguan` has the other commands, such as backup, restore, doctor and identity.
#[derive(Debug, Parser)]
#[command(version)]
struct Cli {
    /// Configuration file; by default ./tongguan.toml, if it exists.
    #[arg(long, global = true, value_name = "FILE")]
    config: Option<PathBuf>,
    #[command(flatten)]
    language_args: LanguageArgs,
    #[command(subcommand)]
    command: Option<Command>,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Start the service (the default command).
    Serve,
    /// Update the schema of the service's database to this version. This makes no backup.
    Migrate,
    /// Create an access token, signed with the key of this installation.
    Token(TokenArgs),
}

/// Runs the program of the service whose settings are `S`.
pub fn main<S: Service + Default + Serialize + DeserializeOwned>() -> ExitCode {
    cli::run_program(|| {
        let name = format!("tongguan-{}", S::default().role());
        let command = Cli::command()
            .name(&*name.leak())
            .mut_arg("lang", |argument| argument.global(true));
        let arguments = Cli::from_arg_matches(&command.get_matches());

        cli::to_exit_code(run::<S>(arguments.unwrap_or_else(|error| error.exit())))
    })
}

fn run<S: Service + Default + Serialize + DeserializeOwned>(
    arguments: Cli,
) -> Result<(), CommandError> {
    let layers = Layers::of_process(arguments.config.as_deref());
    let settings = ProgramSettings::<S>::load(&layers).map_err(CommandError::invalid_input)?;
    let role = settings.service().role();
    let language = arguments.language_args.language();

    match arguments.command.unwrap_or(Command::Serve) {
        Command::Serve => {
            for warning in &settings.warnings {
                output::print_notice(warning);
            }
            serve(Arc::new(settings), role, language)
        }
        Command::Migrate => migrate(&settings, settings.service(), language),
        Command::Token(options) => options.run(&settings),
    }
}

fn serve(
    settings: Arc<dyn Installation>,
    role: Role,
    language: Language,
) -> Result<(), CommandError> {
    let serve = async |started: StartedProcess, log_filter| {
        output::print_line(&format_welcome(&started, GatewayLines::default(), language).await);
        Ok(started.serve_grpc(Some(log_filter)).await?)
    };

    block_on_new_runtime(async {
        let options = StartOptions::new(ClockAndIds::default());
        start_and_serve(settings.clone(), &[role], options, language, serve)
            .await?
            .map_err(|error| describe_failed_start(&*settings, &error, language))
    })
}

fn migrate(
    settings: &dyn Installation,
    service: &dyn Service,
    language: Language,
) -> Result<(), CommandError> {
    cli::allow_long_statements();
    block_on_new_runtime(async {
        ensure_databases_are_whole(settings, &[service.role()])
            .await
            .map_err(|advice| CommandError::Unreachable(advice.in_language(language)))?;
        migrate_service(settings, service).await
    })
}
