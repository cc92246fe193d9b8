//! A channel that measures the waiting time of its caller, per method.

use std::collections::BTreeMap;
use std::pin::Pin;
use std::sync::{Arc, Mutex, PoisonError};
use std::task::{Context, Poll};
use std::time::{Duration, Instant};

use http::{Request, Response};
use serde::Serialize;
use tongguan_rpc::{Body, Channel};
use tonic::Status;
use tonic::codegen::Service;

/// Durations of calls per method; shared by all channels that the meter wraps.
#[derive(Clone, Default)]
pub struct LatencyRecorder {
    times_by_method: Arc<Mutex<BTreeMap<String, CallTimes>>>,
}

#[derive(Default)]
struct CallTimes {
    micros: Vec<u32>,
    failed: u64,
}

/// Waiting times of one method.
#[derive(Debug, Clone, Serialize)]
pub struct LatencyStats {
    /// The method, such as `OpenCase`.
    pub method: String,
    /// Number of calls, including failed ones.
    pub calls: usize,
    /// Number of failed calls.
    pub failed: u64,
    /// Percentile in milliseconds.
    pub p50: f64,
    /// Percentile in milliseconds.
    pub p95: f64,
    /// Percentile in milliseconds.
    pub p99: f64,
    /// The longest time in milliseconds.
    pub max: f64,
}

impl LatencyRecorder {
    /// Wraps a channel to measure its calls.
    pub fn wrap_channel(&self, inner: Channel) -> Channel {
        Channel::from_service(MeteredChannel {
            inner,
            meter: self.clone(),
        })
    }

    /// Records one call.
    pub fn record_call(&self, method: &str, duration: Duration, failed: bool) {
        let mut methods = self
            .times_by_method
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        // Looking up first saves copying the name on every call.
        let times = match methods.get_mut(method) {
            Some(times) => times,
            None => methods.entry(method.to_owned()).or_default(),
        };
        times.failed += u64::from(failed);
        times
            .micros
            .push(u32::try_from(duration.as_micros()).unwrap_or(u32::MAX));
    }

    /// The measured times by method.
    pub fn latencies(&self) -> Vec<LatencyStats> {
        let methods = self
            .times_by_method
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        methods
            .iter()
            .map(|(method, times)| times.to_stats(method))
            .collect()
    }
}

impl CallTimes {
    /// The percentiles of the recorded times, in milliseconds.
    fn to_stats(&self, method: &str) -> LatencyStats {
        let mut sorted = self.micros.clone();
        sorted.sort_unstable();
        let percentile = |share: f64| {
            let rank = (sorted.len() as f64 * share).ceil() as usize;
            let micros = sorted.get(rank.saturating_sub(1)).copied().unwrap_or(0);
            f64::from(micros) / 1_000.0
        };

        LatencyStats {
            method: method.to_owned(),
            calls: sorted.len(),
            failed: self.failed,
            p50: percentile(0.50),
            p95: percentile(0.95),
            p99: percentile(0.99),
            max: percentile(1.0),
        }
    }
}

#[derive(Clone)]
struct MeteredChannel {
    inner: Channel,
    meter: LatencyRecorder,
}

impl Service<Request<Body>> for MeteredChannel {
    type Response = Response<Body>;
    type Error = Status;
    type Future = Pin<Box<dyn Future<Output = Result<Self::Response, Status>> + Send>>;

    fn poll_ready(&mut self, context: &mut Context<'_>) -> Poll<Result<(), Status>> {
        self.inner.poll_ready(context)
    }

    fn call(&mut self, request: Request<Body>) -> Self::Future {
        let meter = self.meter.clone();
        let method = request.uri().path().rsplit('/').next().unwrap_or_default();
        let method = method.to_owned();

        let started_at = Instant::now();
        let response = self.inner.call(request);
        Box::pin(async move {
            let response = response.await;
            meter.record_call(&method, started_at.elapsed(), response.is_err());
            response
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn percentiles_match_the_recorded_calls() {
        let meter = LatencyRecorder::default();
        for millis in (1..=100).rev() {
            meter.record_call("Get", Duration::from_millis(millis), millis > 98);
        }

        let latencies = meter.latencies();
        let [get] = latencies.as_slice() else {
            panic!("{latencies:?}")
        };

        assert_eq!((get.calls, get.failed), (100, 2));
        let percentiles = [get.p50, get.p95, get.p99, get.max].map(f64::round);
        assert_eq!(percentiles.map(|millis| millis as u32), [50, 95, 99, 100]);
    }
}
