//! The process around the services: its settings, its start, the hardened server, and shutdown.
//!
//! Each service implements [`Service`]. A program describes its services as an [`Installation`],
//! and [`StartedProcess::start`] starts them. [`main`] is the whole program of one service. This crate
//! imports no service.

mod admin;
pub mod certificates;
pub mod cli;
mod compose;
pub mod config;
pub mod duration;
mod error;
mod grpc_port;
mod health;
mod installation;
pub mod issuers;
pub mod limit;
pub mod lost_data;
mod program;
pub mod program_version;
pub mod providers;
mod role;
mod run;
pub mod server;
mod service;
pub mod settings;
mod shutdown;
mod start;
mod validity;
mod waiting;

pub use admin::AdminService;
pub use compose::{ComposeError, Suite, migrates_at_start, read_identity};
pub use config::ConfigError;
pub use error::{Error, format_error_chain};
pub use health::{Health, Readiness};
pub use installation::Installation;
pub use program::{ProgramSettings, main};
pub use role::{Role, UnknownRole};
pub use run::{Process, RuntimeConfig, ShutdownConfig, start_unless_signalled};
pub use server::{RefusalPage, Server, ServerConfig, TlsConfig};
pub use service::{PeerChannels, RunningService, Service, StartContext};
pub use shutdown::Shutdown;
pub use start::{BeforeMigration, StartOptions, StartedProcess};
pub use tonic::async_trait;
pub use validity::CertificateValidity;
