//! The suite: all roles or the named ones in one process, the command line, and the demo.

pub mod answer;
pub mod authority;
pub mod backup;
pub mod cli;
pub mod client;
pub mod demo_env;
pub mod doctor;
pub mod dossier;
pub mod journey;
pub mod load;
mod lost_data;
mod program_name;
pub mod report;
pub mod settings;
pub mod start;
mod texts;
pub mod witness;

pub use settings::Settings;
pub use tongguan_runtime::{Installation, Role, Suite};

/// The version of this program.
pub const VERSION: tongguan_gateway::Version =
    tongguan_gateway::Version::of_commit(env!("TONGGUAN_BUILT_FROM"));
