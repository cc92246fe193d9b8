//! Errors while telemetry is set up, changed or flushed.

use opentelemetry_otlp::ExporterBuildError;
use opentelemetry_sdk::error::OTelSdkError;

/// A failure of telemetry itself; it never makes a call fail.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// The directives are not a valid log filter.
    #[error("\"{directives}\" is not a log filter: {cause}")]
    Filter {
        /// The text given.
        directives: String,
        /// Message of the parser.
        cause: String,
    },
    /// The share of recorded traces is not between 0 and 1.
    #[error("telemetry.sample is {0}, but must be between 0 and 1")]
    Sample(f64),
    /// No sampler has this name.
    #[error(
        "telemetry.sampler is {0:?}, but must be always_on, always_off or traceidratio, with or without parentbased_"
    )]
    Sampler(String),
    /// The attributes of the process cannot be read.
    #[error("telemetry.resource_attributes must be written as key=value,key=value")]
    ResourceAttributes,
    /// The address of the collector is no URI.
    #[error("telemetry.endpoint is not an address such as http://collector:4317")]
    Endpoint,
    /// The address of the collector cannot be used.
    #[error("the telemetry exporter cannot be built")]
    Exporter(#[from] ExporterBuildError),
    /// The metrics cannot be offered to Prometheus.
    #[error("the metrics for Prometheus cannot be set up")]
    Prometheus(#[source] OTelSdkError),
    /// The metrics cannot be written in the format of Prometheus.
    #[error("the metrics cannot be written: {0}")]
    Encoding(#[from] prometheus::Error),
    /// The collector does not accept an export.
    #[error("the collector does not accept spans: {0}")]
    Collector(OTelSdkError),
    /// The file of authorities can not be read.
    #[error("telemetry.authorities: cannot read {}", .0.display())]
    Authorities(std::path::PathBuf, #[source] std::io::Error),
    /// Other code in this process has already installed a subscriber.
    #[error("logging is already set up in this process")]
    AlreadyInstalled,
    /// The subscriber of this filter no longer exists.
    #[error("logging is not set up in this process")]
    NotInstalled,
    /// The last spans, metrics or logs could not be delivered.
    #[error("telemetry could not be flushed: {}", .0.iter().map(ToString::to_string).collect::<Vec<_>>().join("; "))]
    Flush(Vec<OTelSdkError>),
}
