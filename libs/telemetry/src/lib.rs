//! Sets up traces, metrics and logs, and returns a guard that flushes them.
//!
//! Services only write `#[instrument]` and `tracing` events, and record into the instruments of `meters`. This crate decides
//! where the data goes. Readable log lines go to standard error, because standard output belongs to results. If a collector is
//! configured, OTLP traces, metrics and logs with the same trace ids go there. W3C Trace Context is always read and passed on,
//! exported or not. Prometheus can scrape the metrics with or without a collector. This crate adds no
//! VIN, plate or person to a span or a label.

mod config;
mod error;
mod export;
mod filter;
mod log_line;
mod resource;
mod sampler;
mod scrape;
mod variables;

use std::io::IsTerminal;
use std::sync::OnceLock;

use opentelemetry::global;
use opentelemetry::trace::TracerProvider;
use opentelemetry_appender_tracing::layer::OpenTelemetryTracingBridge;
use opentelemetry_sdk::logs::SdkLoggerProvider;
use opentelemetry_sdk::metrics::SdkMeterProvider;
use opentelemetry_sdk::propagation::TraceContextPropagator;
use opentelemetry_sdk::trace::{SdkTracerProvider, SpanProcessor};
use tracing::Level;
use tracing_appender::non_blocking::{ErrorCounter, NonBlockingBuilder, WorkerGuard};
use tracing_subscriber::filter::{LevelFilter, filter_fn};
use tracing_subscriber::fmt::writer::BoxMakeWriter;
use tracing_subscriber::layer::SubscriberExt;
use tracing_subscriber::util::SubscriberInitExt;
use tracing_subscriber::{Layer, Registry};

pub use config::{Config, Format};
pub use error::Error;
pub use export::check_collector_connection;
pub use filter::LogFilter;
pub use scrape::{PROMETHEUS_CONTENT_TYPE, prometheus_text};
pub use variables::{StandardSetting, StandardVariables};

use log_line::WithTraceId;
use sampler::TraceSampler;

/// Name of the span around background work that lives as long as its process. The span appears only in log lines, because in a
/// trace it would collect all background work of the process without end.
const TASK_SPAN_NAME: &str = "task";

static DROPPED_LINES: OnceLock<ErrorCounter> = OnceLock::new();

type BoxedLayer = Box<dyn Layer<Registry> + Send + Sync>;

/// Active telemetry; [`Telemetry::shutdown`] delivers queued data.
pub struct Telemetry {
    filter: LogFilter,
    traces: SdkTracerProvider,
    metrics: SdkMeterProvider,
    logs: Option<SdkLoggerProvider>,
    /// Writes the queued log lines when it is dropped.
    _log_thread: WorkerGuard,
}

/// Sets telemetry up for this process, which serves `role` (such as `registry`, or `tongguan` for all roles).
///
/// Must run inside a Tokio runtime if a collector is configured, because the exporter's connection needs the runtime.
pub fn init(config: &Config, role: &str) -> Result<Telemetry, Error> {
    let Some(endpoint) = config.traces_collector() else {
        let traces = export::non_recording_provider(resource::describe_process(config, role)?);
        return install(config, role, traces, Some(filter::skip_step_spans()));
    };
    // An invalid sampler is refused before the exporter starts.
    TraceSampler::new(&config.sampler, config.sample)?;
    let spans = export::build_span_exporter(config, endpoint)?;
    init_with(config, role, export::batch_processor(spans))
}

/// Like [`init`], but sends finished spans to `processor` instead of the collector.
pub fn init_with(
    config: &Config,
    role: &str,
    processor: impl SpanProcessor + 'static,
) -> Result<Telemetry, Error> {
    let traces = export::sampling_provider(
        TraceSampler::new(&config.sampler, config.sample)?,
        resource::describe_process(config, role)?,
        processor,
    );
    install(config, role, traces, None)
}

/// Installs the global subscriber and providers: logs on standard error, traces, metrics for Prometheus, and the OTLP export of
/// metrics and logs if a collector is configured.
fn install(
    config: &Config,
    role: &str,
    traces: SdkTracerProvider,
    step_filter: Option<BoxedLayer>,
) -> Result<Telemetry, Error> {
    let mut filters = filter::LogFilterBuilder::new(&config.log);
    let resource = resource::describe_process(config, role)?;
    let (stderr, log_thread) = open_stderr();
    let mut layers: Vec<BoxedLayer> = vec![
        stderr_layer(config.format, stderr)
            .with_filter(filter::disable_filter_caching(filters.add_layer("warn")?))
            .boxed(),
        // Spans do not follow the log filter: a quiet log must not cut traces in two.
        tracing_opentelemetry::layer()
            .with_tracer(traces.tracer("tongguan"))
            .with_location(false)
            .with_threads(false)
            .with_tracked_inactivity(false)
            .with_filter(
                filter_fn(|metadata| {
                    *metadata.level() <= Level::INFO && metadata.name() != TASK_SPAN_NAME
                })
                .with_max_level_hint(LevelFilter::INFO),
            )
            .boxed(),
    ];
    layers.extend(step_filter);

    let scraped_metrics = prometheus::Registry::new();
    let mut metrics = SdkMeterProvider::builder()
        .with_resource(resource::for_metrics(&resource, role))
        .with_reader(scrape::build_reader(scraped_metrics.clone())?);
    if let Some(endpoint) = config.choose_collector(&config.metrics_endpoint) {
        metrics = metrics.with_reader(export::build_metrics_reader(config, endpoint)?);
    }

    let mut logs = None;
    if let Some(endpoint) = config.choose_collector(&config.logs_endpoint) {
        let provider = export::build_logger_provider(config, endpoint, resource)?;
        layers.push(
            OpenTelemetryTracingBridge::new(&provider)
                .with_filter(filters.add_layer("off")?)
                .boxed(),
        );
        logs = Some(provider);
    }

    tracing_subscriber::registry()
        .with(layers)
        .try_init()
        .map_err(|_| Error::AlreadyInstalled)?;
    global::set_text_map_propagator(TraceContextPropagator::new());
    global::set_tracer_provider(traces.clone());
    let metrics = metrics.build();
    global::set_meter_provider(metrics.clone());
    scrape::set_global_registry(scraped_metrics);

    Ok(Telemetry {
        filter: filters.build(),
        traces,
        metrics,
        logs,
        _log_thread: log_thread,
    })
}

/// The reader of a pipe can hang, and a window of Windows takes no output while its user selects
/// text. The log then waits on a thread of its own, and no call does.
fn open_stderr() -> (BoxMakeWriter, WorkerGuard) {
    const MAX_WAITING_LINES: usize = 20_000;

    let (writer, thread) = NonBlockingBuilder::default()
        .buffered_lines_limit(MAX_WAITING_LINES)
        .finish(std::io::stderr());
    DROPPED_LINES.get_or_init(|| writer.error_counter());
    (BoxMakeWriter::new(writer), thread)
}

/// How many log lines were dropped, because too many waited for standard error.
pub fn count_dropped_log_lines() -> u64 {
    DROPPED_LINES
        .get()
        .map_or(0, |counter| counter.dropped_lines() as u64)
}

/// The layer that writes log lines to standard error, as JSON or as readable text.
fn stderr_layer(format: Format, stderr: BoxMakeWriter) -> BoxedLayer {
    let terminal = std::io::stderr().is_terminal();
    let layer = tracing_subscriber::fmt::layer().with_writer(stderr);
    if format == Format::Json || format == Format::Auto && !terminal {
        layer
            .json()
            .flatten_event(true)
            .map_event_format(WithTraceId::Json)
            .boxed()
    } else {
        // The old console of Windows prints the codes of colours as text.
        let has_colours = terminal && !cfg!(windows);
        layer
            .with_target(false)
            .with_ansi(has_colours)
            .map_event_format(|format| WithTraceId::Text(format.with_ansi(has_colours)))
            .boxed()
    }
}

impl Telemetry {
    /// The log filter, which can be read and changed.
    pub fn filter(&self) -> LogFilter {
        self.filter.clone()
    }

    /// Delivers queued data and stops exporting. Blocks for some seconds if the collector does not answer. On a Tokio runtime,
    /// call it in `spawn_blocking`, because the exporter's connection still needs the runtime.
    pub fn shutdown(self) -> Result<(), Error> {
        let outcomes = [
            Some(self.traces.shutdown()),
            Some(self.metrics.shutdown()),
            self.logs.map(|logs| logs.shutdown()),
        ];
        let failures: Vec<_> = outcomes
            .into_iter()
            .flatten()
            .filter_map(Result::err)
            .collect();
        if failures.is_empty() {
            Ok(())
        } else {
            Err(Error::Flush(failures))
        }
    }
}
