//! The commands that `tongguan` and the program of each service share, and their exit codes.

mod host_address;
mod language;
pub mod migrate;
pub mod output;
pub mod serve;
pub mod token;
pub mod welcome;

use std::fmt::Display;
use std::path::Path;
use std::process::ExitCode;
use std::time::Duration;
use std::{panic, thread};

use tongguan_rpc::PeerError;
use tonic::Status;

pub use self::language::LanguageArgs;
use crate::format_error_chain;

/// Windows gives the main thread 1 MiB, which is too little to start the services.
const STACK_BYTES: usize = 8 << 20;

/// Why a command did not succeed.
#[derive(Debug)]
pub enum CommandError {
    /// The command completed, and the answer is no; all output is already printed.
    No,
    /// Wrong usage or unreadable input.
    Input(String),
    /// Something could not be reached or started.
    Unreachable(String),
    /// The command completed without an answer; all output is already printed.
    Inconclusive,
    /// The command completed with a doubt that a person must check; all output is already printed.
    Doubtful,
}

impl CommandError {
    /// An error that the user has caused.
    pub fn invalid_input(error: impl std::error::Error) -> Self {
        Self::Input(format_error_chain(&error))
    }

    /// Returns a function for `map_err` that turns the error of an unusable file into an input error with the file's path.
    pub fn file_error_mapper<E: Display>(path: &Path) -> impl Fn(E) -> Self {
        move |error| Self::Input(format!("{}: {error}", path.display()))
    }

    /// Returns a function for `map_err` that reports every failed call to `server` as an outage, even a refusal.
    pub fn outage_mapper(server: &str) -> impl Fn(Status) -> Self {
        move |status| Self::Unreachable(format!("{server}: {}", status.message()))
    }

    /// Returns a function for `map_err` that reports a refused call as an input error, and any other failed call as an outage.
    pub fn call_error_mapper(server: &str, service_name: &'static str) -> impl Fn(Status) -> Self {
        move |status| {
            let message = format!("{server}: {}", status.message());
            match PeerError::from_status(service_name, &status) {
                PeerError::Refused { .. } => Self::Input(message),
                _ => Self::Unreachable(message),
            }
        }
    }
}

/// An error that the command does not classify is an outage.
impl<E: std::error::Error> From<E> for CommandError {
    fn from(error: E) -> Self {
        Self::Unreachable(format_error_chain(&error))
    }
}

/// Prints the error of a command, and returns its exit code.
pub fn to_exit_code(result: Result<(), CommandError>) -> ExitCode {
    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(CommandError::No) => ExitCode::from(1),
        Err(CommandError::Input(message)) => {
            output::print_error(&message);
            ExitCode::from(2)
        }
        Err(CommandError::Unreachable(message)) => {
            output::print_error(&message);
            ExitCode::from(3)
        }
        Err(CommandError::Inconclusive) => ExitCode::from(4),
        Err(CommandError::Doubtful) => ExitCode::from(5),
    }
}

/// Prepares the process of a program, and runs its command on a thread with a large stack.
pub fn run_program(command: fn() -> ExitCode) -> ExitCode {
    if let Some(exit_code) = host_address::restart_if_set() {
        return exit_code;
    }

    let thread = thread::Builder::new()
        .name("command".to_owned())
        .stack_size(STACK_BYTES);
    match thread.spawn(command) {
        Ok(running) => running
            .join()
            .unwrap_or_else(|cause| panic::resume_unwind(cause)),
        Err(_) => command(),
    }
}

/// Call this in a command that reads whole tables in one statement.
pub fn allow_long_statements() {
    tongguan_storage::set_statement_timeout(Duration::from_hours(1));
}

/// Runs the asynchronous work of a command.
pub fn block_on_new_runtime(
    work: impl Future<Output = Result<(), CommandError>>,
) -> Result<(), CommandError> {
    tokio::runtime::Runtime::new()?.block_on(work)
}
