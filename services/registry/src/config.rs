//! The registry's section of the configuration.

use std::path::PathBuf;

use serde::{Deserialize, Serialize};
use tongguan_vocabulary::Tenant;

/// Settings of the registry; the defaults work.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Config {
    /// Tenants of authorities. Their officers read and mark the vehicles of all exporters, and exporters see who looked.
    pub authorities: Vec<Tenant>,
    /// Tenants of outside registers, such as a feed of the police. Their callers read and mark vehicles as an authority does.
    pub outside_registers: Vec<Tenant>,
    /// Maximum size of a request in bytes; batches of 1,000 vehicles fit.
    pub max_message_bytes: usize,
    /// Interval at which a watch checks for new events, in milliseconds.
    pub watch_interval_ms: u64,
    /// Master key of the vault that holds owners: 64 hex digits, the same in every process. Takes precedence over
    /// `vault_key_file`.
    pub vault_key: String,
    /// File with the master key; created with a random key if it is missing. Without key and file, vault data cannot be read
    /// after the process ends.
    pub vault_key_file: Option<PathBuf>,
    /// Previous master keys, latest first, 64 hex digits each. After each start, a background task rewraps their data under the
    /// current key. Remove the old keys once the log says that this is done.
    pub vault_old_key: Vec<String>,
    /// Files with previous master keys, latest first. The files must exist.
    pub vault_old_key_files: Vec<PathBuf>,
}

impl Default for Config {
    fn default() -> Self {
        Self {
            authorities: tongguan_access::default_authorities(),
            outside_registers: Vec::new(),
            max_message_bytes: 2 * 1024 * 1024,
            watch_interval_ms: 250,
            vault_key: String::new(),
            vault_key_file: None,
            vault_old_key: Vec::new(),
            vault_old_key_files: Vec::new(),
        }
    }
}
