//! Limits the number of running calls; the limit adapts to latency, and urgent calls go first.
//!
//! The limit uses additive increase and multiplicative decrease. It rises while calls are about as fast as their method's best
//! time. It falls if the median call takes more than twice that time and more than a tenth of a second. A slow peer slows only
//! some methods and does not change the median; an overloaded machine slows all methods.
//! Calls over the limit wait briefly in the queue of their priority, and the most urgent queue goes first. A call is refused if
//! the queue is full or the wait takes too long, because an answer is useless after the caller gave up.

mod latency;

use std::collections::VecDeque;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use tokio::sync::oneshot;
use tokio::time::Instant;
use tongguan_access::Priority;

use latency::LatencyTracker;

/// The limit is multiplied by this when calls have slowed down.
const DECREASE_FACTOR: f64 = 0.85;

/// A limit on running calls. Cheap to clone; all clones share it.
#[derive(Clone)]
pub struct AdaptiveLimit(Arc<Mutex<LimiterState>>);

/// The current limit with its bounds, the running calls, and a queue of waiting calls for each priority.
struct LimiterState {
    min: f64,
    max: f64,
    current: f64,
    in_flight: usize,
    waiting: [VecDeque<oneshot::Sender<Permit>>; 3],
    latencies: LatencyTracker,
}

/// The permit of a running call; dropping it passes the permit to a waiting call.
pub struct Permit {
    limit: Option<AdaptiveLimit>,
    started_at: Instant,
}

/// How calls of one priority are admitted.
struct AdmissionPolicy {
    /// Their share of the permits; the rest is kept for more urgent calls.
    share: f64,
    /// Shorter than their callers wait.
    max_wait: Duration,
    /// In multiples of the limit.
    queue_length: f64,
}

const fn admission_policy_for(priority: Priority) -> AdmissionPolicy {
    match priority {
        Priority::Officer => AdmissionPolicy {
            share: 1.0,
            max_wait: Duration::from_secs(1),
            queue_length: 8.0,
        },
        Priority::Clearance => AdmissionPolicy {
            share: 0.95,
            max_wait: Duration::from_millis(200),
            queue_length: 2.0,
        },
        Priority::Badge => AdmissionPolicy {
            share: 0.85,
            max_wait: Duration::from_millis(50),
            queue_length: 0.5,
        },
    }
}

impl AdaptiveLimit {
    /// Creates a limit that stays between `min` and `max` calls; equal bounds make it fixed.
    pub fn new(min: usize, max: usize) -> Self {
        let min = min.clamp(1, max.max(1)) as f64;
        let max = max.max(1) as f64;

        Self(Arc::new(Mutex::new(LimiterState {
            min,
            max,
            // Starts at twenty times the minimum, from where the limit quickly finds its level, up or down.
            current: (min * 20.0).min(max),
            in_flight: 0,
            waiting: Default::default(),
            latencies: LatencyTracker::new(),
        })))
    }

    /// Returns a permit for a call of this priority, at once or after a wait of at most a second. `None` if too many calls run for
    /// too long; the caller should retry later.
    pub async fn acquire(&self, priority: Priority) -> Option<Permit> {
        let admission = admission_policy_for(priority);
        let receiver = {
            let mut state = self.lock_state();
            if state.has_capacity_for(priority) && !state.would_overtake_waiting_call(priority) {
                state.in_flight += 1;
                return Some(self.new_permit());
            }

            let max_waiting = (state.current * admission.queue_length).max(1.0) as usize;
            let waiting = &mut state.waiting[priority as usize];
            waiting.retain(|sender| !sender.is_closed());
            if waiting.len() >= max_waiting {
                return None;
            }

            let (sender, receiver) = oneshot::channel();
            waiting.push_back(sender);
            receiver
        };

        // If the permit arrives just as the wait ends, it is dropped with its channel and thus passed on.
        let mut permit = tokio::time::timeout(admission.max_wait, receiver)
            .await
            .ok()?
            .ok()?;
        permit.started_at = Instant::now();
        Some(permit)
    }

    /// The current limit on running calls.
    pub fn current(&self) -> usize {
        self.lock_state().current as usize
    }

    /// The number of running calls.
    pub fn in_flight(&self) -> usize {
        self.lock_state().in_flight
    }

    fn new_permit(&self) -> Permit {
        Permit {
            limit: Some(self.clone()),
            started_at: Instant::now(),
        }
    }

    fn lock_state(&self) -> std::sync::MutexGuard<'_, LimiterState> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Passes a free permit to the most urgent waiting call, if there is one.
    fn release_permit(&self) {
        let mut state = self.lock_state();
        state.in_flight = state.in_flight.saturating_sub(1);

        // Several calls may start if the limit has risen meanwhile.
        while let Some(sender) = state.next_waiter() {
            state.in_flight += 1;
            drop(state);
            if let Err(mut unwanted) = sender.send(self.new_permit()) {
                // The call no longer waits: pass its permit to the next one without a recursive call through `drop`.
                unwanted.limit = None;
                state = self.lock_state();
                state.in_flight = state.in_flight.saturating_sub(1);
            } else {
                state = self.lock_state();
            }
        }
    }
}

impl LimiterState {
    /// True if fewer calls are running than this priority's share of the limit allows.
    fn has_capacity_for(&self, priority: Priority) -> bool {
        let permits = (self.current * admission_policy_for(priority).share)
            .floor()
            .max(1.0);
        (self.in_flight as f64) < permits
    }

    /// True if a call of the same or a higher priority is still waiting. Removes callers that gave up from the front of the
    /// queues.
    fn would_overtake_waiting_call(&mut self, priority: Priority) -> bool {
        Priority::ALL
            .into_iter()
            .filter(|other| *other >= priority)
            .any(|other| {
                let waiting = &mut self.waiting[other as usize];
                while waiting.front().is_some_and(oneshot::Sender::is_closed) {
                    waiting.pop_front();
                }
                !waiting.is_empty()
            })
    }

    /// Takes the most urgent waiting call that may start now from its queue.
    fn next_waiter(&mut self) -> Option<oneshot::Sender<Permit>> {
        Priority::ALL.into_iter().find_map(|priority| {
            self.has_capacity_for(priority)
                .then(|| self.waiting[priority as usize].pop_front())
                .flatten()
        })
    }
}

impl Permit {
    /// Records how long the call took, and adapts the limit at the end of each measurement: down if calls have slowed, up if at
    /// least half of it was used. `method` names the method without any ids. Cancelled calls must not report.
    pub fn record_completion(&self, method: &str) {
        let Some(limit) = &self.limit else { return };
        let now = Instant::now();
        let latency = self.started_at.elapsed();

        let mut state = limit.lock_state();
        let in_flight = state.in_flight;
        let Some(median_slowdown) = state.latencies.record_call(method, latency, in_flight, now)
        else {
            return;
        };

        let is_well_used = state.latencies.peak_concurrency() as f64 >= state.current / 2.0;
        if median_slowdown > latency::MAX_SLOWDOWN {
            state.current = (state.current * DECREASE_FACTOR).max(state.min);
        } else if is_well_used {
            state.current = (state.current + state.current.sqrt()).min(state.max);
        }
        state.latencies.start_window(now);
    }
}

impl Drop for Permit {
    fn drop(&mut self) {
        if let Some(limit) = self.limit.take() {
            limit.release_permit();
        }
    }
}
