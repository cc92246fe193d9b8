//! Process support around the services: layered configuration, the hardened server, and shutdown.
//!
//! A binary reads its settings with [`config::Layers`], binds its ports with [`Process::bind`], builds its roles, and passes one
//! service to [`Process::serve`]. This crate knows no role.

mod admin;
pub mod config;
pub mod duration;
mod error;
mod grpc_port;
mod health;
pub mod issuers;
pub mod limit;
mod run;
pub mod server;
mod shutdown;
mod validity;
mod waiting;

pub use admin::AdminService;
pub use config::ConfigError;
pub use error::Error;
pub use health::{Health, Readiness};
pub use run::{Process, RuntimeConfig, ShutdownConfig, start_unless_signalled};
pub use server::{RefusalPage, Server, ServerConfig, TlsConfig};
pub use shutdown::Shutdown;
pub use validity::CertificateValidity;
pub use waiting::serve_admin_while;
