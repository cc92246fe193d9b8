//! The calendar of an export: when a day begins in China.

use time::{Date, OffsetDateTime, Time};
use tongguan_vocabulary::CHINA_OFFSET;

/// The beginning of a day in China.
pub fn start_of_day_in_china(day: Date) -> OffsetDateTime {
    day.with_time(Time::MIDNIGHT).assume_offset(CHINA_OFFSET)
}
