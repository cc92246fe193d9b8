//! Errors that keep a process from running.

use std::io;
use std::path::PathBuf;

use crate::{ComposeError, ConfigError};

/// A failure of the process outside its services.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// The configuration cannot be used.
    #[error(transparent)]
    Config(#[from] ConfigError),
    /// A role can not be built.
    #[error(transparent)]
    Compose(#[from] ComposeError),
    /// The port is in use, or the address does not belong to this machine.
    #[error("cannot listen on {0}: {1}")]
    Bind(String, io::Error),
    /// A TLS file of a listener cannot be used.
    #[error("{} cannot be used for TLS: {}", .0.display(), .1)]
    Tls(PathBuf, String),
    /// The process cannot receive signals.
    #[error("signals cannot be received: {0}")]
    Signals(io::Error),
    /// Telemetry cannot be set up.
    #[error(transparent)]
    Telemetry(#[from] tongguan_telemetry::Error),
}

/// An error with all of its causes. The text of some errors, such as those of sqlx, already contains their cause.
pub fn format_error_chain(error: &dyn std::error::Error) -> String {
    let mut text = error.to_string();
    let mut source = error.source();
    while let Some(cause) = source {
        let message = cause.to_string();
        if !text.contains(&message) {
            text.push_str(": ");
            text.push_str(&message);
        }
        source = cause.source();
    }
    tongguan_rpc::redact_message(&text)
}
