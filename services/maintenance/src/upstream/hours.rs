//! Opening hours of a source in China time.

use time::{Duration, OffsetDateTime, Time};
use tongguan_vocabulary::CHINA_OFFSET;

/// Opening hours such as `08:00-20:00`; `22:00-06:00` passes midnight.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct OpeningHours {
    from: Time,
    to: Time,
}

impl OpeningHours {
    /// Parses `HH:MM-HH:MM`; an empty text means always open.
    pub(crate) fn parse(text: &str) -> Result<Option<Self>, String> {
        if text.is_empty() {
            return Ok(None);
        }

        let format_error = || format!("must have the form HH:MM-HH:MM, not {text:?}");
        let parse_time = |text: &str| {
            let (hour, minute) = text.trim().split_once(':')?;
            Time::from_hms(hour.parse().ok()?, minute.parse().ok()?, 0).ok()
        };

        let (from, to) = text.split_once('-').ok_or_else(format_error)?;
        let from = parse_time(from).ok_or_else(format_error)?;
        let to = parse_time(to).ok_or_else(format_error)?;
        Ok(Some(Self { from, to }))
    }

    /// Time until the source opens; `None` while it is open.
    pub(crate) fn time_until_open(&self, now: OffsetDateTime) -> Option<Duration> {
        let time = now.to_offset(CHINA_OFFSET).time();
        let passes_midnight = self.from > self.to;
        let is_open = if passes_midnight {
            time >= self.from || time < self.to
        } else {
            self.from <= time && time < self.to
        };
        if is_open {
            return None;
        }

        // If today's opening time has passed, the source opens tomorrow.
        let wait = self.from - time;
        Some(if wait.is_negative() {
            wait + Duration::DAY
        } else {
            wait
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use time::macros::datetime;

    #[test]
    fn time_until_open_is_computed_from_opening_hours() {
        let hours = OpeningHours::parse("08:30-20:00").unwrap().unwrap();
        // 04:00 UTC is noon in China.
        assert_eq!(hours.time_until_open(datetime!(2026-03-02 04:00 UTC)), None);
        assert_eq!(
            hours.time_until_open(datetime!(2026-03-02 12:30 UTC)),
            Some(Duration::hours(12))
        );
        let night = OpeningHours::parse("22:00-06:00").unwrap().unwrap();
        assert_eq!(night.time_until_open(datetime!(2026-03-02 20:00 UTC)), None);
        assert_eq!(
            night.time_until_open(datetime!(2026-03-02 04:00 UTC)),
            Some(Duration::hours(10))
        );
        assert!(
            OpeningHours::parse("8-20").is_err() && OpeningHours::parse("25:00-26:00").is_err()
        );
    }
}
