//! Keeps the variable `PGHOSTADDR` from overriding the host that a database's URL names.
//!
//! For us it is only the default host. sqlx and `pg_dump` would send every connection there, and
//! sqlx cannot be told to ignore it. A process cannot safely change its own environment, so it
//! starts again with the value in `PGHOST`.

use std::process::{Command, ExitCode};
use std::{env, io};

use super::output::print_error;

const HOST_ADDRESS: &str = "PGHOSTADDR";

/// If the variable is set, runs this program again without it, and returns its exit code.
pub(super) fn restart_if_set() -> Option<ExitCode> {
    let address = env::var_os(HOST_ADDRESS).filter(|address| !address.is_empty())?;

    let outcome = env::current_exe().and_then(|program| {
        let mut command = Command::new(program);
        command
            .args(env::args_os().skip(1))
            .env_remove(HOST_ADDRESS)
            .env("PGHOST", address);
        hand_over(&mut command)
    });

    Some(outcome.unwrap_or_else(|error| {
        print_error(&format!(
            "cannot start again without {HOST_ADDRESS}: {error}; set PGHOST in its place"
        ));
        ExitCode::FAILURE
    }))
}

/// Replaces this process, so that signals reach the program. Returns only on failure.
#[cfg(unix)]
fn hand_over(command: &mut Command) -> io::Result<ExitCode> {
    use std::os::unix::process::CommandExt;

    Err(command.exec())
}

#[cfg(not(unix))]
fn hand_over(command: &mut Command) -> io::Result<ExitCode> {
    let status = command.status()?;
    let code = status.code().and_then(|code| u8::try_from(code).ok());
    Ok(code.map_or(ExitCode::FAILURE, ExitCode::from))
}
