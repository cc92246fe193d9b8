//! The calendar of an export: when a day begins and ends in China, and whether the clock can be trusted.

use time::{Date, Duration, OffsetDateTime, Time};
use tongguan_vocabulary::{CHINA_OFFSET, day_in_china};

/// The beginning of a day in China.
pub fn start_of_day_in_china(day: Date) -> OffsetDateTime {
    day.with_time(Time::MIDNIGHT).assume_offset(CHINA_OFFSET)
}

/// The first instant after a day in China.
pub fn end_of_day_in_china(day: Date) -> OffsetDateTime {
    start_of_day_in_china(day) + Duration::DAY
}

/// The machine's time, with the time that the clock guard trusts.
#[derive(Debug, Clone, Copy)]
pub struct GuardedTime {
    /// What the machine's clock shows.
    pub now: OffsetDateTime,
    /// The time before a jump ahead while that is held, and otherwise `now`.
    pub trusted: OffsetDateTime,
}

impl GuardedTime {
    /// For a sandbox, whose clock is meant to jump, and for a reader who ends nothing.
    pub fn unguarded(now: OffsetDateTime) -> Self {
        Self { now, trusted: now }
    }

    /// The machine's day in China.
    pub fn today(self) -> Date {
        day_in_china(self.now)
    }

    /// True if this time has passed by the machine's clock.
    pub fn has_passed(self, time: Option<OffsetDateTime>) -> bool {
        time.is_some_and(|time| time <= self.now)
    }

    /// True if this time has passed only by a jump of the clock that is still held.
    pub fn is_in_jump(self, time: Option<OffsetDateTime>) -> bool {
        time.is_some_and(|time| self.trusted < time && time <= self.now)
    }
}
