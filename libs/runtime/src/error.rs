//! Errors that keep a process from running.

use std::io;
use std::path::PathBuf;

use crate::ConfigError;

/// A failure of the process outside its services.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// The configuration cannot be used.
    #[error(transparent)]
    Config(#[from] ConfigError),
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
