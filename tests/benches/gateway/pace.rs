//! Two load generators: as fast as answers arrive, and at a fixed rate.

use std::time::{Duration, Instant};

use futures::StreamExt as _;
use futures::stream::FuturesUnordered;
use tokio::task::JoinSet;
use tokio::time::{MissedTickBehavior, interval};
use tongguan_rpc::{Channel, remote};

use crate::bench_env::Call;

/// Number of concurrent callers, each with its own connection.
const CALLERS: usize = 4;
/// Calls in flight per caller.
const CALLS_IN_FLIGHT: usize = 16;

/// Returns one channel per caller to the same address.
pub(crate) fn connect_callers(uri: &str) -> Vec<Channel> {
    (0..CALLERS).map(|_| remote(uri).unwrap()).collect()
}

/// The calls of one measurement.
#[derive(Default)]
pub(crate) struct CallCounts {
    pub(crate) correct: u64,
    pub(crate) failed: u64,
}

impl CallCounts {
    /// The number of calls, of which none may have failed.
    pub(crate) fn expect_all_correct(self) -> u64 {
        assert_eq!(self.failed, 0, "calls went wrong");
        self.correct
    }
}

/// Calls as fast as responses arrive for a duration.
pub(crate) async fn run_closed_loop(
    channels: &[Channel],
    make_call: &Call,
    duration: Duration,
) -> CallCounts {
    let started_at = Instant::now();
    let mut callers_in_flight = JoinSet::new();

    // Each call in flight is its own task, as behind a connection. Joined futures would all be polled whenever one of them is.
    for channel in channels
        .iter()
        .flat_map(|channel| std::iter::repeat_n(channel, CALLS_IN_FLIGHT))
    {
        let channel = channel.clone();
        let make_call = make_call.clone();
        callers_in_flight.spawn(async move {
            let mut calls = CallCounts::default();
            while started_at.elapsed() < duration {
                if make_call(channel.clone()).await {
                    calls.correct += 1;
                } else {
                    calls.failed += 1;
                }
            }
            calls
        });
    }

    let callers = callers_in_flight.join_all().await;
    CallCounts {
        correct: callers.iter().map(|calls| calls.correct).sum(),
        failed: callers.iter().map(|calls| calls.failed).sum(),
    }
}

/// The result of one call: its number, whether its response was correct, and its duration.
pub(crate) struct CallResult {
    pub(crate) number: u64,
    pub(crate) is_correct: bool,
    pub(crate) latency: Duration,
}

/// Calls `per_second` times a second for a duration, without waiting for responses.
///
/// The calls run on their own thread, as real callers do, so an overloaded server does not slow them.
pub(crate) async fn run_open_loop(
    uri: &str,
    per_second: f64,
    duration: Duration,
    make_call: impl Fn(u64) -> Call + Send + 'static,
) -> Vec<CallResult> {
    let uri = uri.to_owned();
    let calling = move || {
        let runtime = tokio::runtime::Builder::new_current_thread()
            .enable_all()
            .build()
            .unwrap();
        runtime.block_on(async {
            let channels = connect_callers(&uri);
            // Open the connections before the measurement starts.
            for (number, channel) in channels.iter().enumerate() {
                make_call(number as u64)(channel.clone()).await;
            }
            send_at_rate(&channels, per_second, duration, &make_call).await
        })
    };
    tokio::task::spawn_blocking(calling).await.unwrap()
}

async fn send_at_rate(
    channels: &[Channel],
    per_second: f64,
    duration: Duration,
    make_call: &impl Fn(u64) -> Call,
) -> Vec<CallResult> {
    let total = (per_second * duration.as_secs_f64()) as u64;
    let mut results = Vec::with_capacity(total as usize);
    let mut calls = FuturesUnordered::new();
    let mut ticks = interval(Duration::from_millis(1));
    ticks.set_missed_tick_behavior(MissedTickBehavior::Skip);

    let started_at = Instant::now();
    let mut sent = 0;
    while sent < total || !calls.is_empty() {
        tokio::select! {
            biased;
            _ = ticks.tick(), if sent < total => {
                let due = (started_at.elapsed().as_secs_f64() * per_second) as u64;
                for number in sent..due.min(total) {
                    let call = make_call(number)(channels[number as usize % channels.len()].clone());
                    calls.push(async move {
                        let sent_at = Instant::now();
                        let is_correct = call.await;
                        CallResult { number, is_correct, latency: sent_at.elapsed() }
                    });
                }
                sent = sent.max(due.min(total));
            }
            Some(result) = calls.next(), if !calls.is_empty() => results.push(result),
        }
    }
    results
}
