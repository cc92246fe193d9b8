//! Metric instruments, built on first use, because telemetry is set up before the first call.

use std::sync::OnceLock;

use opentelemetry::metrics as otel;
use opentelemetry::{KeyValue, Value, global};

/// Instrumentation scope of all metrics.
const SCOPE: &str = "tongguan";

/// Kind of a metric.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    /// A number that only grows.
    Counter,
    /// A number that goes up and down by steps.
    UpDown,
    /// The current value of a number.
    Gauge,
    /// A distribution.
    Histogram,
}

/// Description of a metric.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Meter {
    /// Name in OpenTelemetry.
    pub name: &'static str,
    /// Unit (UCUM); in braces if it only names the things counted.
    pub unit: &'static str,
    /// Description in one line.
    pub description: &'static str,
    /// Kind of the metric.
    pub kind: Kind,
    /// Keys of the labels, such as `rpc.method`; each label has only a few values.
    pub labels: &'static [&'static str],
}

impl Meter {
    /// Name in Prometheus, as the OpenTelemetry collector translates it; histograms add `_bucket`, `_sum`, `_count`.
    pub fn prometheus_name(&self) -> String {
        let unit = match self.unit {
            "s" => "_seconds",
            "By" => "_bytes",
            _ => "",
        };
        let total = match self.kind {
            Kind::Counter => "_total",
            _ => "",
        };
        format!("{}{unit}{total}", self.name.replace('.', "_"))
    }
}

/// Creates a label; use it only for keys with few values.
pub fn label(key: &'static str, value: impl Into<Value>) -> KeyValue {
    KeyValue::new(key, value)
}

/// Defines an instrument. The name `bounds` at the end adds the bounds of its buckets.
macro_rules! instrument {
    ($(#[$doc:meta])* $name:ident, $inner:ty, $build:ident $(, $bounds:ident)?) => {
        $(#[$doc])*
        pub struct $name {
            meter: Meter,
            $($bounds: &'static [f64],)?
            inner: OnceLock<$inner>,
        }

        impl $name {
            pub(crate) const fn new(
                name: &'static str,
                unit: &'static str,
                description: &'static str,
                labels: &'static [&'static str],
                $($bounds: &'static [f64],)?
            ) -> Self {
                Self {
                    meter: Meter { name, unit, description, kind: Kind::$name, labels },
                    $($bounds,)?
                    inner: OnceLock::new(),
                }
            }

            /// Description of the metric.
            pub const fn meter(&self) -> &Meter {
                &self.meter
            }

            fn inner(&self) -> &$inner {
                self.inner.get_or_init(|| {
                    global::meter(SCOPE)
                        .$build(self.meter.name)
                        .with_unit(self.meter.unit)
                        .with_description(self.meter.description)
                        $(.with_boundaries(self.$bounds.to_vec()))?
                        .build()
                })
            }
        }
    };
}

instrument! {
    /// A number that only grows.
    Counter, otel::Counter<u64>, u64_counter
}

impl Counter {
    /// Adds `count`.
    pub fn add(&self, count: u64, labels: &[KeyValue]) {
        self.inner().add(count, labels);
    }
}

instrument! {
    /// A number that goes up and down by steps.
    UpDown, otel::UpDownCounter<i64>, i64_up_down_counter
}

impl UpDown {
    /// Adds `step`, which may be negative.
    pub fn add(&self, step: i64, labels: &[KeyValue]) {
        self.inner().add(step, labels);
    }
}

instrument! {
    /// The current value of a number.
    Gauge, otel::Gauge<u64>, u64_gauge
}

impl Gauge {
    /// Records the current value.
    pub fn set(&self, value: u64, labels: &[KeyValue]) {
        self.inner().record(value, labels);
    }
}

instrument! {
    /// A distribution, in fixed buckets.
    Histogram, otel::Histogram<f64>, f64_histogram, bounds
}

impl Histogram {
    /// Records one value.
    pub fn record(&self, value: f64, labels: &[KeyValue]) {
        self.inner().record(value, labels);
    }
}
