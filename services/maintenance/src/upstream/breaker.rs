//! Circuit breaker of one source: opens after consecutive failures, then allows one probe at a time. Callers pass the time.

use time::{Duration, OffsetDateTime};

/// Longest time that the breaker stays open before the next probe; a recovered source is noticed within it.
const MAX_OPEN_TIME: Duration = Duration::minutes(2);
/// Longest wait that other requests are told while the probe is on its way.
const MAX_WAIT_FOR_PROBE: Duration = Duration::seconds(5);

/// Decides whether a source may be queried.
#[derive(Debug, Clone)]
pub(crate) struct CircuitBreaker {
    threshold: u32,
    first_open_time: Duration,
    failures: u32,
    open: Option<OpenBreakerState>,
}

#[derive(Debug, Clone, Copy)]
struct OpenBreakerState {
    until: OffsetDateTime,
    duration: Duration,
    probing: bool,
}

impl CircuitBreaker {
    pub(crate) fn new(threshold: u32, first_open_time: Duration) -> Self {
        Self {
            threshold: threshold.max(1),
            first_open_time,
            failures: 0,
            open: None,
        }
    }

    /// Time until which the source must not be queried; `None` if a request is allowed now.
    pub(crate) fn blocked_until(&self, now: OffsetDateTime) -> Option<OffsetDateTime> {
        let open = self.open?;
        if now < open.until
            && open.until <= tongguan_vocabulary::latest_credible_end(now, open.duration)
        {
            Some(open.until)
        } else if open.probing {
            Some(now + open.duration.min(MAX_WAIT_FOR_PROBE))
        } else {
            None
        }
    }

    /// Lets a request through, or returns the time until which the source is blocked. `Ok(true)` means that the breaker is
    /// open and this request is the one probe that tests the source.
    pub(crate) fn admit_request(&mut self, now: OffsetDateTime) -> Result<bool, OffsetDateTime> {
        if let Some(until) = self.blocked_until(now) {
            return Err(until);
        }

        let Some(open) = &mut self.open else {
            return Ok(false);
        };
        open.probing = true;
        Ok(true)
    }

    /// Notes that the source answered, whatever it said.
    pub(crate) fn record_success(&mut self) {
        self.failures = 0;
        self.open = None;
    }

    /// Counts a request without an answer. Opens the breaker at the threshold; a failed probe doubles the time that it
    /// stays open.
    pub(crate) fn record_failure(&mut self, now: OffsetDateTime, is_probe: bool) {
        self.failures = self.failures.saturating_add(1);
        let duration = match self.open {
            Some(open) if is_probe => open.duration.saturating_mul(2).min(MAX_OPEN_TIME),
            None if self.failures >= self.threshold => self.first_open_time,
            // Too few failures so far, or a request that was in flight when the breaker opened, which says nothing new.
            _ => return,
        };
        self.open = Some(OpenBreakerState {
            until: now + duration,
            duration,
            probing: false,
        });
    }

    /// Notes that the probe was never sent, so that another request may be the probe.
    pub(crate) fn cancel_probe(&mut self) {
        if let Some(open) = &mut self.open {
            open.probing = false;
        }
    }

    pub(crate) fn failures(&self) -> u32 {
        self.failures
    }

    /// Time until which the source is not queried; `None` if it may be queried.
    pub(crate) fn open_until(&self, now: OffsetDateTime) -> Option<OffsetDateTime> {
        self.open
            .map(|open| open.until)
            .filter(|until| now < *until)
    }

    pub(crate) fn is_open(&self) -> bool {
        self.open.is_some()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use time::macros::datetime;

    #[test]
    fn breaker_opens_after_consecutive_failures_and_closes_after_a_good_probe() {
        let start = datetime!(2026-03-02 04:00 UTC);
        let mut breaker = CircuitBreaker::new(3, Duration::seconds(30));
        for _ in 0..2 {
            breaker.record_failure(start, false);
        }
        breaker.record_success();

        for _ in 0..3 {
            assert_eq!(breaker.admit_request(start), Ok(false));
            breaker.record_failure(start, false);
        }
        assert_eq!(
            breaker.admit_request(start),
            Err(start + Duration::seconds(30))
        );

        let later = start + Duration::seconds(31);
        assert_eq!(breaker.admit_request(later), Ok(true), "the probe");
        assert!(breaker.admit_request(later).is_err(), "only one");
        breaker.record_failure(later, false);
        assert!(
            breaker.open_until(later).is_none(),
            "a straggler says nothing about the probe"
        );

        breaker.record_failure(later, true);
        assert_eq!(
            breaker.admit_request(later),
            Err(later + Duration::seconds(60)),
            "twice as long"
        );

        let much_later = later + Duration::seconds(61);
        assert_eq!(breaker.admit_request(much_later), Ok(true));
        breaker.cancel_probe();
        assert_eq!(
            breaker.admit_request(much_later),
            Ok(true),
            "the next may be it"
        );

        breaker.record_success();
        assert_eq!(
            (
                breaker.admit_request(much_later),
                breaker.admit_request(much_later)
            ),
            (Ok(false), Ok(false))
        );
    }

    #[test]
    fn recovered_source_is_detected_within_two_minutes() {
        let mut now = datetime!(2026-03-02 04:00 UTC);
        let mut breaker = CircuitBreaker::new(1, Duration::seconds(30));
        breaker.record_failure(now, false);
        for _ in 0..20 {
            let until = breaker.admit_request(now).unwrap_err();
            assert!(until - now <= MAX_OPEN_TIME);
            now = until;
            assert_eq!(breaker.admit_request(now), Ok(true));
            breaker.record_failure(now, true);
        }
    }
}
