//! The log filter, which can change while the process runs.

use std::str::FromStr;
use std::sync::{Arc, Mutex, PoisonError};

use tracing::Metadata;
use tracing_subscriber::filter::{FilterExt as _, LevelFilter, dynamic_filter_fn, filter_fn};
use tracing_subscriber::layer::{Context, Filter};
use tracing_subscriber::{EnvFilter, Layer, Registry, reload};

use crate::{BoxedLayer, Error, TASK_SPAN_NAME};

/// Targets of the transport itself. At `info` their events would drown ours, and their export would create further events.
const TRANSPORT_TARGETS: [&str; 8] = [
    "h2",
    "hyper",
    "hyper_util",
    "tonic",
    "tower",
    "opentelemetry",
    "opentelemetry_sdk",
    "opentelemetry_otlp",
];

type FilterReloadHandle = reload::Handle<EnvFilter, Registry>;

/// The log filter of the process; cheap to clone. Applies to both standard error and the OTLP logs.
#[derive(Clone)]
pub struct LogFilter {
    /// Filter handle of each layer, with the level of the [`TRANSPORT_TARGETS`] targets there.
    handles: Arc<Vec<(FilterReloadHandle, &'static str)>>,
    directives: Arc<Mutex<String>>,
}

impl LogFilter {
    /// The active directives, as they were set.
    pub fn current(&self) -> String {
        self.directives
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .clone()
    }

    /// Applies new directives at once. An invalid filter returns an error and changes nothing.
    pub fn set(&self, directives: &str) -> Result<(), Error> {
        let filters = self
            .handles
            .iter()
            .map(|(_, transport_level)| parse_directives(directives, transport_level))
            .collect::<Result<Vec<_>, _>>()?;

        let mut current = self
            .directives
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        for ((handle, _), filter) in self.handles.iter().zip(filters) {
            handle.reload(filter).map_err(|_| Error::NotInstalled)?;
        }
        directives.clone_into(&mut current);
        Ok(())
    }
}

/// Builds the filters of the layers that share one [`LogFilter`].
pub(crate) struct LogFilterBuilder {
    directives: String,
    handles: Vec<(FilterReloadHandle, &'static str)>,
}

impl LogFilterBuilder {
    pub(crate) fn new(directives: &str) -> Self {
        Self {
            directives: directives.to_owned(),
            handles: Vec::new(),
        }
    }

    /// Creates the filter of one more layer, in which events of the transport need at least level `transport_level`.
    pub(crate) fn add_layer(
        &mut self,
        transport_level: &'static str,
    ) -> Result<reload::Layer<EnvFilter, Registry>, Error> {
        let (layer, handle) =
            reload::Layer::new(parse_directives(&self.directives, transport_level)?);
        self.handles.push((handle, transport_level));
        Ok(layer)
    }

    pub(crate) fn build(self) -> LogFilter {
        LogFilter {
            handles: Arc::new(self.handles),
            directives: Arc::new(Mutex::new(self.directives)),
        }
    }
}

/// Wraps a log filter so that tracing evaluates it again for each event and span. Otherwise a mere check whether a level is
/// enabled, as sqlx makes after each statement, leaves its result to the next event, and a warning can get lost
/// (tokio-rs/tracing #2519).
pub(crate) fn disable_filter_caching<F: Filter<Registry>>(filter: F) -> impl Filter<Registry> {
    // With this hint, events that no layer wants are still skipped without a check.
    let always = dynamic_filter_fn(|_, _: &Context<'_, Registry>| true)
        .with_max_level_hint(LevelFilter::TRACE);
    filter.and(always)
}

/// Returns a layer that skips the spans of the steps inside a trace, for a process whose traces
/// nothing collects. A log line gets its trace id from the span that began the trace.
///
/// A step is a span without fields, as `#[instrument(skip_all)]` makes it. The layer skips it for
/// all layers: a span that only the log builds would hide its trace from calls to other services.
pub(crate) fn skip_step_spans() -> BoxedLayer {
    let may_be_step = filter_fn(|metadata| {
        metadata.is_span() && metadata.fields().is_empty() && *metadata.level() <= LevelFilter::INFO
    });
    let filter = disable_filter_caching(may_be_step.with_max_level_hint(LevelFilter::INFO));
    SkipInsideTrace.with_filter(filter).boxed()
}

/// Disables each span that its filter selects, unless the span would begin a trace.
struct SkipInsideTrace;

impl Layer<Registry> for SkipInsideTrace {
    fn enabled(&self, _: &Metadata<'_>, context: Context<'_, Registry>) -> bool {
        let parent = context.current_span().metadata();
        parent.is_none_or(|parent| parent.name() == TASK_SPAN_NAME)
    }
}

/// Finds a word in a log filter that stands alone and is neither a level nor a known module, such as `inof`. The filter's
/// parser would silently take it for a module name, and turn all other logging off.
fn find_misspelt_level(directives: &str) -> Option<&str> {
    let is_known_target =
        |word: &str| word.starts_with("tongguan") || TRANSPORT_TARGETS.contains(&word);
    directives
        .split(',')
        .map(str::trim)
        .filter(|word| !word.is_empty() && !word.contains(['=', '[', ']', '{', '}']))
        .find(|word| !is_known_target(word) && word.parse::<LevelFilter>().is_err())
}

/// Parses the directives. Limits the transport crates, such as `h2`, to `transport_level`, unless a directive names them.
fn parse_directives(directives: &str, transport_level: &str) -> Result<EnvFilter, Error> {
    if let Some(word) = find_misspelt_level(directives) {
        return Err(Error::Filter {
            directives: directives.to_owned(),
            cause: format!(
                "{word} is not a log level; a target needs a level, such as {word}=debug"
            ),
        });
    }

    let transport_directives = TRANSPORT_TARGETS
        .map(|target| format!("{target}={transport_level}"))
        .join(",");
    // Later directives win. Normally the user's come last. For the log exporter, `off` comes last instead, because exporting
    // the transport's own events would cause more of them.
    let text = if transport_level == "off" {
        format!("{directives},{transport_directives}")
    } else {
        format!("{transport_directives},{directives}")
    };
    // sqlx logs unknown parameters of a URL with their values, which may be the rest of a password.
    EnvFilter::from_str(&format!("{text},sqlx_postgres::options=off")).map_err(|error| {
        Error::Filter {
            directives: directives.to_owned(),
            cause: error.to_string(),
        }
    })
}

#[cfg(test)]
mod tests {
    use std::sync::{MutexGuard, PoisonError};

    use tracing::dispatcher::get_default;
    use tracing::subscriber::with_default;
    use tracing_subscriber::layer::SubscriberExt;

    use super::*;

    /// Runs tests one at a time, because `tracing` caches for the whole process whether a line is enabled.
    fn serialise_tests() -> MutexGuard<'static, ()> {
        static ALONE: Mutex<()> = Mutex::new(());
        ALONE.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Collects the events that reach this layer.
    #[derive(Clone, Default)]
    struct EventRecorder(Arc<Mutex<Vec<&'static Metadata<'static>>>>);

    impl Layer<Registry> for EventRecorder {
        fn on_event(&self, event: &tracing::Event<'_>, _: Context<'_, Registry>) {
            self.0.lock().unwrap().push(event.metadata());
        }
    }

    #[test]
    fn step_span_is_skipped_unless_it_begins_a_trace() {
        let _guard = serialise_tests();
        let log = EventRecorder::default().with_filter(LevelFilter::INFO);
        let subscriber = tracing_subscriber::registry().with(vec![log.boxed(), skip_step_spans()]);
        let is_step_built = || !tracing::info_span!("step").is_disabled();

        with_default(subscriber, || {
            let task = tracing::info_span!(TASK_SPAN_NAME, task = "update rates");
            let call = tracing::info_span!("rpc", otel.kind = "server");

            assert!(is_step_built());
            assert!(task.in_scope(is_step_built));
            assert!(!call.in_scope(is_step_built));
            assert!(!call.in_scope(|| tracing::info_span!("case", id = 1).is_disabled()));
        });
    }

    #[test]
    fn filter_changes_at_run_time_and_invalid_directives_change_nothing() {
        let _guard = serialise_tests();
        let mut filters = LogFilterBuilder::new("info");
        let layer = tracing_subscriber::fmt::layer()
            .with_writer(std::io::sink)
            .with_filter(filters.add_layer("warn").unwrap());
        let filter = filters.build();
        with_default(tracing_subscriber::registry().with(layer), || {
            assert!(!tracing::enabled!(tracing::Level::DEBUG));
            filter.set("debug").unwrap();
            assert!(tracing::enabled!(tracing::Level::DEBUG));
            assert!(!tracing::enabled!(target: "h2", tracing::Level::DEBUG));
            filter.set("info,h2=debug").unwrap();
            assert!(tracing::enabled!(target: "h2", tracing::Level::DEBUG));
            for invalid in ["tongguan=loud", "inof", "warn,debgu", "sqlx"] {
                let refused = filter.set(invalid);
                assert!(matches!(refused, Err(Error::Filter { .. })), "{invalid}");
            }
            assert_eq!(filter.current(), "info,h2=debug");
            for valid in [
                "",
                "WARN",
                "info, tongguan_clearance",
                "off,[call{id=7}]=trace",
            ] {
                filter.set(valid).unwrap();
            }
        });
    }

    #[test]
    fn checking_a_disabled_log_level_does_not_suppress_the_next_event() {
        let _guard = serialise_tests();
        let mut filters = LogFilterBuilder::new("info");
        let recorder = EventRecorder::default();
        let layer = recorder
            .clone()
            .with_filter(disable_filter_caching(filters.add_layer("warn").unwrap()));
        with_default(tracing_subscriber::registry().with(layer), || {
            tracing::info!("a statement");
            filters.build().set("warn").unwrap();
            let statement = recorder.0.lock().unwrap().remove(0);
            for _ in 0..3 {
                tracing::warn!("a call failed");
                // The bridge from `log` makes the same check for sqlx.
                get_default(|dispatcher| dispatcher.enabled(statement));
            }
        });
        assert_eq!(recorder.0.lock().unwrap().len(), 3);
    }

    #[test]
    fn transport_events_never_reach_the_exporter() {
        let _guard = serialise_tests();
        let mut filters = LogFilterBuilder::new("trace,h2=trace");
        let layer = tracing_subscriber::fmt::layer()
            .with_writer(std::io::sink)
            .with_filter(filters.add_layer("off").unwrap());
        with_default(tracing_subscriber::registry().with(layer), || {
            assert!(!tracing::enabled!(target: "h2", tracing::Level::ERROR));
            assert!(!tracing::enabled!(target: "opentelemetry_sdk", tracing::Level::ERROR));
            assert!(tracing::enabled!(target: "tongguan", tracing::Level::TRACE));
        });
    }
}
