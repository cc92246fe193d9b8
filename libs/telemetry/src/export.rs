//! Exports telemetry of one role with OTLP over gRPC to one collector.

use std::time::Duration;

use opentelemetry_otlp::tonic_types::transport::{Certificate, ClientTlsConfig};
use opentelemetry_otlp::{
    LogExporter, MetricExporter, SpanExporter as OtlpSpans, WithExportConfig, WithTonicConfig,
};
use opentelemetry_sdk::Resource;
use opentelemetry_sdk::logs::SdkLoggerProvider;
use opentelemetry_sdk::metrics::PeriodicReader;
use opentelemetry_sdk::trace::{
    BatchConfigBuilder, BatchSpanProcessor, Sampler, SdkTracerProvider, SpanExporter, SpanProcessor,
};

use crate::sampler::TraceSampler;
use crate::{Config, Error};

/// If the collector does not answer within this time, the batch is lost. Calls are never affected.
const TIMEOUT: Duration = Duration::from_secs(5);

/// A provider that records nothing, but still passes a caller's trace context on.
pub(crate) fn non_recording_provider(resource: Resource) -> SdkTracerProvider {
    SdkTracerProvider::builder()
        .with_sampler(Sampler::AlwaysOff)
        .with_resource(resource)
        .build()
}

/// A provider that records what the sampler selects.
pub(crate) fn sampling_provider(
    sampler: TraceSampler,
    resource: Resource,
    processor: impl SpanProcessor + 'static,
) -> SdkTracerProvider {
    SdkTracerProvider::builder()
        .with_sampler(sampler)
        .with_resource(resource)
        .with_span_processor(processor)
        .build()
}

/// Sends spans in batches. The SDK's queue of 2,048 drops spans silently above some 10,000 spans a second, so this queue is
/// larger.
pub(crate) fn batch_processor(exporter: impl SpanExporter + 'static) -> BatchSpanProcessor {
    let config = BatchConfigBuilder::default()
        .with_max_queue_size(16_384)
        .with_max_export_batch_size(2_048)
        .with_scheduled_delay(Duration::from_secs(1))
        .build();
    BatchSpanProcessor::builder(exporter)
        .with_batch_config(config)
        .build()
}

/// TLS settings for an `https` collector, with the authorities that the exporters trust.
fn collector_tls(config: &Config) -> Result<ClientTlsConfig, Error> {
    let tls = ClientTlsConfig::new();
    Ok(match config.authorities.to_str() {
        Some("") => tls.with_enabled_roots(),
        Some("system") => tls.with_native_roots(),
        Some("public") => tls.with_webpki_roots(),
        _ => {
            let file = &config.authorities;
            let pem =
                std::fs::read(file).map_err(|error| Error::Authorities(file.clone(), error))?;
            tls.ca_certificate(Certificate::from_pem(pem))
        }
    })
}

/// Applies the settings that all exporters share: endpoint, timeout and TLS.
fn configure_exporter<B: WithExportConfig + WithTonicConfig>(
    builder: B,
    config: &Config,
    endpoint: &str,
) -> Result<B, Error> {
    // The exporter's own error would quote the address with its password.
    endpoint.parse::<http::Uri>().map_err(|_| Error::Endpoint)?;
    let builder = builder.with_endpoint(endpoint).with_timeout(TIMEOUT);
    // The exporters use TLS for an address without a scheme too.
    let scheme = endpoint.split_once("://").map(|(scheme, _)| scheme);
    Ok(if scheme.unwrap_or("https").eq_ignore_ascii_case("https") {
        builder.with_tls_config(collector_tls(config)?)
    } else {
        builder
    })
}

/// Sends an empty batch of spans, with the TLS settings and the headers of real ones.
pub async fn check_collector_connection(config: &Config, endpoint: &str) -> Result<(), Error> {
    let exporter = build_span_exporter(config, endpoint)?;
    exporter.export(Vec::new()).await.map_err(Error::Collector)
}

pub(crate) fn build_span_exporter(config: &Config, endpoint: &str) -> Result<OtlpSpans, Error> {
    Ok(configure_exporter(OtlpSpans::builder().with_tonic(), config, endpoint)?.build()?)
}

pub(crate) fn build_metrics_reader(
    config: &Config,
    endpoint: &str,
) -> Result<PeriodicReader<MetricExporter>, Error> {
    let exporter =
        configure_exporter(MetricExporter::builder().with_tonic(), config, endpoint)?.build()?;
    Ok(PeriodicReader::builder(exporter)
        .with_interval(Duration::from_secs(config.metrics_interval.max(1)))
        .build())
}

pub(crate) fn build_logger_provider(
    config: &Config,
    endpoint: &str,
    resource: Resource,
) -> Result<SdkLoggerProvider, Error> {
    let exporter =
        configure_exporter(LogExporter::builder().with_tonic(), config, endpoint)?.build()?;
    Ok(SdkLoggerProvider::builder()
        .with_batch_exporter(exporter)
        .with_resource(resource)
        .build())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ca_setting_applies_to_every_form_of_tls_collector_address() {
        let config = Config {
            authorities: "/nowhere/ca.pem".into(),
            ..Config::default()
        };
        for endpoint in ["https://otel:4317", "HTTPS://otel:4317", "otel:4317"] {
            let built = build_span_exporter(&config, endpoint);
            assert!(matches!(built, Err(Error::Authorities(..))), "{endpoint}");
        }
    }
}
