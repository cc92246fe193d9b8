//! The gateway's section of the configuration.

mod nats;
mod quotas;
mod sign_in;

use std::path::PathBuf;

use serde::{Deserialize, Serialize};

pub use nats::NatsConfig;
pub use quotas::{ParseQuotaMultiplierError, Quota, Quotas, TenantQuotaMultiplier};
pub use sign_in::SignInConfig;

/// Settings of the gateway; the defaults work.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Config {
    /// Maximum size of a JSON body in bytes; a batch of 1,000 vehicles fits.
    pub max_json_bytes: usize,
    /// Maximum size in bytes of a gRPC request to the gateway's own services.
    pub max_message_bytes: usize,
    /// Origins whose scripts may call the API. `*` is safe, because tokens travel in a header and never in a cookie.
    pub cors_origins: Vec<String>,
    /// Time limit of CheckReadiness in milliseconds, if the caller names none.
    pub readiness_wait_ms: u64,
    /// Maximum number of cars of one stream that are checked in parallel.
    pub readiness_parallel: usize,
    /// Allows webhooks to plain HTTP and private networks. This is for tests and closed networks only, because the owner of an
    /// endpoint can read the responses.
    pub webhook_private_addresses: bool,
    /// Key that encrypts webhook signing keys at rest and derives the secrets of API keys. It has 64 hex digits, is the same for
    /// every replica, and takes precedence over the file.
    pub webhook_key: String,
    /// File with that key. If the file is missing, it is created with a random key. By default the file is in the data folder.
    pub webhook_key_file: Option<PathBuf>,
    /// Previous keys, 64 hex digits each. After the start, the gateway encrypts their data again under the current key. Old keys
    /// can be removed once the log says so.
    pub webhook_old_key: Vec<String>,
    /// Files with previous keys; the files must exist.
    pub webhook_old_key_files: Vec<PathBuf>,
    /// States that the key that encrypted the signing keys is lost for good. The gateway then starts without it, and sends
    /// nothing to the affected endpoints until their secrets are rotated. Otherwise it refuses to start.
    pub webhook_key_lost: bool,
    /// Days to keep finished webhook deliveries.
    pub keep_deliveries_days: u32,
    /// Days to keep events after they were recorded; 0 keeps them for ever. A reader with an older cursor gets OUT_OF_RANGE and
    /// the oldest valid cursor.
    pub keep_events_days: u32,
    /// Maximum number of events kept per tenant, newest first; 0 keeps all.
    pub keep_events: u64,
    /// Days to keep a readiness job with its cars and answers after its last change; 0 keeps it for ever.
    pub keep_jobs_days: u32,
    /// Days to keep a request in the request log; 0 keeps it for ever.
    pub keep_requests_days: u32,
    /// Distinct subjects shown abroad per year from which a standard contract or a certification is required. The limit is
    /// 100,000 for ordinary personal data (CAC Order No. 16 of 2024, article 8). The VIN of an identifiable owner is such data.
    pub export_contract_threshold: u64,
    /// The same limit for a security assessment; 1,000,000 (article 7).
    pub export_assessment_threshold: u64,
    /// The message broker that also receives events.
    pub nats: NatsConfig,
    /// Quotas of each tenant.
    pub quotas: Quotas,
    /// Rules for passwords, sessions and cookies.
    pub sign_in: SignInConfig,
}

impl Config {
    /// False if the process has only a temporary webhook key, which decrypts nothing that was stored before.
    pub(crate) fn has_webhook_key(&self) -> bool {
        !self.webhook_key.is_empty() || self.webhook_key_file.is_some()
    }
}

impl Default for Config {
    fn default() -> Self {
        Self {
            max_json_bytes: 2 * 1024 * 1024,
            max_message_bytes: 2 * 1024 * 1024,
            cors_origins: vec!["*".to_owned()],
            readiness_wait_ms: 2_000,
            readiness_parallel: 16,
            webhook_private_addresses: false,
            webhook_key: String::new(),
            webhook_key_file: None,
            webhook_old_key: Vec::new(),
            webhook_old_key_files: Vec::new(),
            webhook_key_lost: false,
            keep_deliveries_days: 90,
            keep_events_days: 400,
            keep_events: 0,
            keep_jobs_days: 30,
            keep_requests_days: 7,
            export_contract_threshold: 100_000,
            export_assessment_threshold: 1_000_000,
            nats: NatsConfig::default(),
            quotas: Quotas::default(),
            sign_in: SignInConfig::default(),
        }
    }
}
