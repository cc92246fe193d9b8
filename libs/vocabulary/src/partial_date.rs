//! Calendar dates whose month or day may be unknown, so that a date can stand for an interval of days.
//!
//! Documents often state only the month or the year of manufacture. A `PartialDate` keeps exactly what was written.
//! [`PartialDate::first`] and [`PartialDate::last`] return the bounds of the interval. The wire form is `google.type.Date`, where
//! a zero month or day means unknown.

use std::fmt;
use std::str::FromStr;

use time::{Date, Month};

pub(crate) const FIRST_YEAR: i64 = 1886;
pub(crate) const LAST_YEAR: i64 = 2199;

/// A Gregorian date known to the day, the month, or only the year.
///
/// Years run from 1886 (the first motor vehicle) to 2199. The text form is ISO 8601 of the known
/// precision: `2024`, `2024-03`, `2024-03-15`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct PartialDate {
    year: u16,
    month: u8,
    day: u8,
}

/// Why a date was refused.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum PartialDateError {
    /// Not `YYYY`, `YYYY-MM` or `YYYY-MM-DD`.
    #[error("{0:?} is not a date of the form YYYY, YYYY-MM or YYYY-MM-DD")]
    Shape(String),
    /// A year outside 1886–2199.
    #[error("year {0} is outside {FIRST_YEAR} to {LAST_YEAR}")]
    Year(i64),
    /// A month or day the calendar does not have, or a day without a month.
    #[error("{year:04}-{month:02}-{day:02} is not in the calendar")]
    Calendar {
        /// Year given.
        year: i64,
        /// Month given, 0 where unknown.
        month: i64,
        /// Day given, 0 where unknown.
        day: i64,
    },
}

impl PartialDate {
    /// Builds from `google.type.Date` parts: a zero month or day means unknown.
    pub fn from_parts(year: i64, month: i64, day: i64) -> Result<Self, PartialDateError> {
        if !(FIRST_YEAR..=LAST_YEAR).contains(&year) {
            return Err(PartialDateError::Year(year));
        }

        let not_in_calendar = PartialDateError::Calendar { year, month, day };
        let has_day_without_month = month == 0 && day != 0;
        if !(0..=12).contains(&month) || !(0..=31).contains(&day) || has_day_without_month {
            return Err(not_in_calendar);
        }
        if day != 0 {
            let calendar_month =
                Month::try_from(month as u8).map_err(|_| not_in_calendar.clone())?;
            Date::from_calendar_date(year as i32, calendar_month, day as u8)
                .map_err(|_| not_in_calendar)?;
        }

        Ok(Self {
            year: year as u16,
            month: month as u8,
            day: day as u8,
        })
    }

    /// The year, always known.
    pub fn year(self) -> i32 {
        i32::from(self.year)
    }

    /// The month 1–12, or 0 where unknown.
    pub fn month(self) -> u8 {
        self.month
    }

    /// The day of the month, or 0 where unknown.
    pub fn day(self) -> u8 {
        self.day
    }

    /// The earliest possible day.
    pub fn first(self) -> Date {
        self.fill_unknown_parts(1, 1)
    }

    /// The latest possible day.
    pub fn last(self) -> Date {
        self.fill_unknown_parts(12, 31)
    }

    /// True if both dates can mean the same day.
    pub fn overlaps(self, other: Self) -> bool {
        self.first() <= other.last() && other.first() <= self.last()
    }

    /// The exact day, if the date is known to the day.
    pub fn exact(self) -> Option<Date> {
        (self.day != 0).then(|| self.first())
    }

    /// Returns a full date, with `month` and `day` in place of the unknown parts. A `day` beyond the end of the month means its
    /// last day.
    fn fill_unknown_parts(self, month: u8, day: u8) -> Date {
        let month = if self.month == 0 { month } else { self.month };
        let calendar_month = Month::try_from(month).unwrap_or(Month::January);
        let length = calendar_month.length(self.year());
        let day = if self.day == 0 {
            day.min(length)
        } else {
            self.day
        };

        // The parts were checked on construction, so the calendar has this day.
        Date::from_calendar_date(self.year(), calendar_month, day).unwrap_or(Date::MIN)
    }
}

impl From<Date> for PartialDate {
    fn from(date: Date) -> Self {
        Self {
            year: i64::from(date.year()).clamp(FIRST_YEAR, LAST_YEAR) as u16,
            month: u8::from(date.month()),
            day: date.day(),
        }
    }
}

impl FromStr for PartialDate {
    type Err = PartialDateError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let shape_error = || PartialDateError::Shape(text.to_owned());
        let mut parts = [0_i64; 3];
        let widths = [4, 2, 2];
        let mut part_count = 0;

        for (index, part) in text.split('-').enumerate() {
            let is_well_formed = widths.get(index) == Some(&part.len())
                && part.bytes().all(|byte| byte.is_ascii_digit());
            if !is_well_formed {
                return Err(shape_error());
            }
            parts[index] = part.parse().map_err(|_| shape_error())?;
            part_count = index + 1;
        }

        // An unknown month or day is left out. It is never written as 00.
        if parts[1..part_count].contains(&0) {
            return Err(shape_error());
        }
        let [year, month, day] = parts;
        Self::from_parts(year, month, day)
    }
}

impl fmt::Display for PartialDate {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // Every stored record has dozens of dates, and padded formatting takes ten times as long.
        let digit = |number: u16, place: u16| b'0' + (number / place % 10) as u8;
        let [y0, y1, y2, y3] = [1_000, 100, 10, 1].map(|place| digit(self.year, place));
        let [m0, m1] = [10, 1].map(|place| digit(self.month.into(), place));
        let [d0, d1] = [10, 1].map(|place| digit(self.day.into(), place));
        let text = [y0, y1, y2, y3, b'-', m0, m1, b'-', d0, d1];

        let length = match (self.month, self.day) {
            (0, _) => "YYYY".len(),
            (_, 0) => "YYYY-MM".len(),
            _ => "YYYY-MM-DD".len(),
        };
        f.write_str(std::str::from_utf8(&text[..length]).map_err(|_| fmt::Error)?)
    }
}

impl fmt::Debug for PartialDate {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use time::macros::date;

    #[test]
    fn date_without_a_day_spans_its_whole_month() {
        let february: PartialDate = "2024-02".parse().unwrap();
        assert_eq!(february.first(), date!(2024 - 02 - 01));
        assert_eq!(february.last(), date!(2024 - 02 - 29));
        assert_eq!(february.exact(), None);
    }

    #[test]
    fn partial_date_round_trips_through_text() {
        for text in ["1886", "2024-02", "2024-02-29"] {
            assert_eq!(text.parse::<PartialDate>().unwrap().to_string(), text);
        }
    }

    #[test]
    fn nonexistent_calendar_dates_are_refused() {
        for text in [
            "2023-02-29",
            "2024-13",
            "2024-00",
            "2024-1",
            "24",
            "1850",
            "2024-02-30",
            "",
            "2024-02-01-01",
            "２０２４",
        ] {
            assert!(text.parse::<PartialDate>().is_err(), "{text}");
        }
    }
}
