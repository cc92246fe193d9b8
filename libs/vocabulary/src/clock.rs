//! Clock and id generator, so that no other code reads the time or creates ids by itself.
//!
//! Production uses the system clock and random ids; tests fix the clock and seed the ids. Clippy forbids every other source.

use std::sync::Arc;
use std::sync::atomic::{AtomicI64, AtomicU64, Ordering};

use time::{Date, Duration, OffsetDateTime, UtcOffset};
use uuid::Uuid;

use crate::ClockOffset;

/// Source of the current time; cheap to clone. An active [`ClockOffset`] moves it ahead.
#[derive(Clone, Default)]
pub struct Clock {
    fixed: Option<Arc<AtomicI64>>,
    ignores_offset: bool,
    /// True for a fixed clock whose jumps are intended.
    may_jump: bool,
}

impl Clock {
    /// The system clock.
    pub fn system() -> Self {
        Self::default()
    }

    /// A clock that stays at `now` until [`Clock::advance`] moves it.
    pub fn fixed(now: OffsetDateTime) -> Self {
        let micros = (now.unix_timestamp_nanos() / 1_000) as i64;
        Self {
            fixed: Some(Arc::new(AtomicI64::new(micros))),
            ignores_offset: false,
            may_jump: true,
        }
    }

    /// For tests of a wrong clock: like [`Clock::fixed`], but the program doubts its jumps as it doubts those of the system clock.
    pub fn simulating_system(now: OffsetDateTime) -> Self {
        Self {
            may_jump: false,
            ..Self::fixed(now)
        }
    }

    /// True if a jump of this clock is no sign of a wrong time.
    pub fn may_jump(&self) -> bool {
        self.may_jump
    }

    /// The same clock without any [`ClockOffset`], for times that do not belong to a tenant. Examples are the lifetime of a token and
    /// the next delivery attempt.
    #[must_use]
    pub fn without_offset(&self) -> Self {
        Self {
            ignores_offset: true,
            ..self.clone()
        }
    }

    /// The current time in UTC, to the microsecond, which both databases can store.
    pub fn now(&self) -> OffsetDateTime {
        const NANOS_PER_MICRO: i128 = 1_000;

        let micros = if let Some(fixed) = &self.fixed {
            i128::from(fixed.load(Ordering::SeqCst))
        } else {
            #[expect(
                clippy::disallowed_methods,
                reason = "this is the one place that reads the machine's clock"
            )]
            let now = OffsetDateTime::now_utc();
            now.unix_timestamp_nanos() / NANOS_PER_MICRO
        };

        let offset = if self.ignores_offset {
            ClockOffset::NONE
        } else {
            ClockOffset::current()
        };
        let nanos = (micros + i128::from(offset.micros())) * NANOS_PER_MICRO;
        OffsetDateTime::from_unix_timestamp_nanos(nanos).unwrap_or(OffsetDateTime::UNIX_EPOCH)
    }

    /// Today's date in China (UTC+8), used to date filings.
    pub fn today_in_china(&self) -> Date {
        day_in_china(self.now())
    }

    /// Moves a fixed clock ahead, or back by a negative time. Has no effect on the system clock.
    pub fn advance(&self, by: Duration) {
        if let Some(fixed) = &self.fixed {
            fixed.fetch_add(by.whole_microseconds() as i64, Ordering::SeqCst);
        }
    }
}

/// Largest difference between the clocks of two machines. The services refuse each other's tokens at half of it.
pub const CLOCK_TOLERANCE: Duration = Duration::MINUTE;

/// The latest end of a lease, a pause or a session that has begun by `now` and lasts at most `duration`. A later end was stored
/// under a clock that was ahead, and nobody waits for it.
pub fn latest_credible_end(now: OffsetDateTime, duration: Duration) -> OffsetDateTime {
    now.saturating_add(duration.saturating_add(CLOCK_TOLERANCE))
}

/// True if something that has happened bears a later time than `now`, so that one of the two clocks was wrong.
pub fn is_from_future(at: OffsetDateTime, now: OffsetDateTime) -> bool {
    at > latest_credible_end(now, Duration::ZERO)
}

/// China's time zone. It has no summer time.
pub const CHINA_OFFSET: UtcOffset = time::macros::offset!(+8);

/// The date in China (UTC+8) at an instant.
pub fn day_in_china(at: OffsetDateTime) -> Date {
    at.checked_to_offset(CHINA_OFFSET).unwrap_or(at).date()
}

/// The day and the minute in China at an instant, such as `2026-03-02 12:00`.
pub fn format_time_in_china(at: OffsetDateTime) -> String {
    let local = at.checked_to_offset(CHINA_OFFSET).unwrap_or(at);
    format!("{} {:02}:{:02}", local.date(), local.hour(), local.minute())
}

/// Source of new ids; cheap to clone.
#[derive(Clone, Default)]
pub struct Ids(Option<Arc<AtomicU64>>);

impl Ids {
    /// Time-ordered random ids (UUIDv7, RFC 9562).
    pub fn random() -> Self {
        Self(None)
    }

    /// A repeatable series of ids for tests.
    pub fn seeded(seed: u64) -> Self {
        Self(Some(Arc::new(AtomicU64::new(seed))))
    }

    /// Returns a new UUIDv7: a random one, or the next of the seeded series.
    pub fn next(&self) -> Uuid {
        if let Some(counter) = &self.0 {
            // The counter fills both the timestamp and the random part, so seeded ids repeat in each run and sort in order.
            let serial = counter.fetch_add(1, Ordering::SeqCst);
            let mut random_part = [0_u8; 10];
            random_part[2..].copy_from_slice(&serial.to_be_bytes());
            uuid::Builder::from_unix_timestamp_millis(serial, &random_part).into_uuid()
        } else {
            #[expect(
                clippy::disallowed_methods,
                reason = "this is the one place that draws random ids"
            )]
            let id = Uuid::now_v7();
            id
        }
    }
}

/// The clock and the ids together, as every service receives them.
#[derive(Clone, Default)]
pub struct ClockAndIds {
    /// Source of the current time.
    pub clock: Clock,
    /// Source of new ids.
    pub ids: Ids,
}

impl ClockAndIds {
    /// For tests: the clock stays at `now`, and ids count up from 1.
    pub fn fixed(now: OffsetDateTime) -> Self {
        Self {
            clock: Clock::fixed(now),
            ids: Ids::seeded(1),
        }
    }
}

#[cfg(test)]
mod tests {
    use time::macros::{date, datetime, offset};

    use super::*;

    #[test]
    fn day_in_china_is_the_same_for_every_offset_of_an_instant() {
        let midnight = datetime!(2027-01-02 00:00 +8);

        for hour in 0..24 {
            for offset in [offset!(UTC), CHINA_OFFSET, offset!(-11), offset!(+13)] {
                let at = (midnight + Duration::hours(hour)).to_offset(offset);
                assert_eq!(day_in_china(at), date!(2027 - 01 - 02), "{at}");
            }
        }
    }
}
