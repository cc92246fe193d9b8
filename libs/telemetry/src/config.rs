//! The `[telemetry]` section of the configuration, with defaults that work and export nothing.

use std::path::PathBuf;

use serde::{Deserialize, Serialize};

/// Stands for the collector of a signal that is not exported.
pub(crate) const NO_EXPORT: &str = "none";

/// Log settings, and the collector for traces, metrics and logs.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Config {
    /// Log filter with directives of `tracing_subscriber::EnvFilter`, such as `info,tongguan_clearance=debug`.
    pub log: String,
    /// Format of log lines on standard error.
    pub format: Format,
    /// OTLP collector (gRPC) for traces, metrics and logs, such as `http://127.0.0.1:4317`; empty disables the export.
    pub endpoint: String,
    /// Collector for traces alone. Empty means `endpoint`, and `none` exports no traces.
    pub traces_endpoint: String,
    /// The same for metrics.
    pub metrics_endpoint: String,
    /// The same for logs.
    pub logs_endpoint: String,
    /// PEM file of the authorities that signed an `https` collector's certificate. `system` stands for the system's trust store,
    /// and `public` for the built-in public authorities. Empty trusts both.
    pub authorities: PathBuf,
    /// Share of calls whose traces are recorded, 0 to 1. A caller's decision takes precedence. The issue of certificates is
    /// always recorded.
    pub sample: f64,
    /// A sampler of OpenTelemetry: `always_on`, `always_off` or `traceidratio`, each also with the prefix `parentbased_`.
    pub sampler: String,
    /// `service.name` of traces and logs; empty uses the role. Metrics always use the role.
    pub service_name: String,
    /// Further attributes of the process, as `key=value,key=value` with percent-encoded values.
    pub resource_attributes: String,
    /// Seconds between two exports of metrics.
    pub metrics_interval: u64,
    /// Distinguishes replicas of one role, such as by the pod's name; empty uses the host's name and the process id.
    pub instance: String,
}

impl Default for Config {
    fn default() -> Self {
        Self {
            log: "info".to_owned(),
            format: Format::Auto,
            endpoint: String::new(),
            traces_endpoint: String::new(),
            metrics_endpoint: String::new(),
            logs_endpoint: String::new(),
            authorities: PathBuf::new(),
            // One percent has no measurable cost; recording everything costs a third of the CPU.
            sample: 0.01,
            sampler: "parentbased_traceidratio".to_owned(),
            service_name: String::new(),
            resource_attributes: String::new(),
            metrics_interval: 10,
            instance: String::new(),
        }
    }
}

impl Config {
    /// The address to which traces are exported, if any.
    pub fn traces_collector(&self) -> Option<&str> {
        self.choose_collector(&self.traces_endpoint)
    }

    /// The address for one signal, given its own setting.
    pub(crate) fn choose_collector<'a>(&'a self, of_signal: &'a str) -> Option<&'a str> {
        [of_signal.trim(), self.endpoint.trim()]
            .into_iter()
            .find(|endpoint| !endpoint.is_empty())
            .filter(|_| of_signal != NO_EXPORT)
    }
}

/// Format of log lines.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Format {
    /// Readable text on a terminal, JSON elsewhere.
    #[default]
    Auto,
    /// Readable text.
    Human,
    /// One JSON object per line.
    Json,
}
