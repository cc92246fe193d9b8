//! A company's series of numbers for its invoices.

use std::str::FromStr;

use serde::{Deserialize, Serialize};
use tongguan_vocabulary::FieldFault;

const YEAR: &str = "{year}";
const MAX_CHARACTERS: usize = 30;
/// A longer row of digits at the end is not all counter.
const MAX_COUNTER_DIGITS: usize = 9;

/// A series, written as its first number, such as `HY-{year}-0041`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NumberSeries(String);

/// The text is no first number of a series.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("must end in digits and have at most {MAX_CHARACTERS} characters, such as INV-{YEAR}-0001")]
pub struct NumberSeriesError;

/// The number that a series gave last.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SeriesPosition {
    /// The text before the counter, with the year filled in.
    pub prefix: String,
    /// The counter.
    pub counter: i64,
}

impl From<NumberSeriesError> for FieldFault {
    fn from(error: NumberSeriesError) -> Self {
        Self::wrong_format(format!("INV-{YEAR}-0001"), error.to_string())
    }
}

impl FromStr for NumberSeries {
    type Err = NumberSeriesError;

    fn from_str(text: &str) -> Result<Self, NumberSeriesError> {
        let text = text.trim();
        let has_unknown_placeholder = text.replace(YEAR, "").contains(['{', '}']);
        let is_valid = text.ends_with(|digit: char| digit.is_ascii_digit())
            && text.chars().count() <= MAX_CHARACTERS
            && !text.contains(char::is_control)
            && !has_unknown_placeholder;
        is_valid
            .then(|| Self(text.to_owned()))
            .ok_or(NumberSeriesError)
    }
}

impl NumberSeries {
    /// The series of a company that has none of its own for invoices.
    pub fn usual_for_invoices() -> Self {
        Self(format!("INV-{YEAR}-0001"))
    }

    /// The same for pro forma invoices.
    pub fn usual_for_proformas() -> Self {
        Self(format!("PI-{YEAR}-0001"))
    }

    /// The rest of this series, written as its first number.
    #[must_use]
    pub fn continued_after(&self, last: Option<&SeriesPosition>, year: i32) -> Self {
        let prefix = self.split().0.to_owned();
        Self(self.number_at(&SeriesPosition {
            prefix,
            ..self.next_position(last, year)
        }))
    }

    /// The series as the company wrote it.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// The position after `last`. The series begins at its first number, and each new year at 1 if the year is a part of it.
    pub fn next_position(&self, last: Option<&SeriesPosition>, year: i32) -> SeriesPosition {
        let (pattern, digits) = self.split();
        let prefix = pattern.replace(YEAR, &year.to_string());

        let counter = match last {
            None => digits.parse().unwrap_or(1),
            Some(last) if last.prefix == prefix => last.counter + 1,
            Some(_) => 1,
        };
        SeriesPosition { prefix, counter }
    }

    /// The number at a position, with as many digits as the first one.
    pub fn number_at(&self, position: &SeriesPosition) -> String {
        let width = self.split().1.len();
        format!("{}{:0width$}", position.prefix, position.counter)
    }

    /// The text before the counter, and the counter's digits.
    fn split(&self) -> (&str, &str) {
        let from_end = self.0.bytes().rev().take(MAX_COUNTER_DIGITS);
        let digits = from_end.take_while(u8::is_ascii_digit).count();
        self.0.split_at(self.0.len() - digits)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The numbers that a series gives in these years, one after the other.
    fn numbers(series: &str, years: &[i32]) -> Vec<String> {
        let series: NumberSeries = series.parse().unwrap();
        let mut last = None;
        years
            .iter()
            .map(|year| {
                let position = series.next_position(last.as_ref(), *year);
                series.number_at(last.insert(position))
            })
            .collect()
    }

    #[test]
    fn series_counts_from_its_first_number_and_restarts_with_its_year() {
        assert_eq!(
            numbers("HY-{year}-041", &[2026, 2026, 2027]),
            ["HY-2026-041", "HY-2026-042", "HY-2027-001"]
        );
        assert_eq!(numbers("发票99", &[2026, 2027]), ["发票99", "发票100"]);
    }

    #[test]
    fn series_without_a_counter_or_with_an_unknown_placeholder_is_refused() {
        for text in ["HY-", "HY-{year}", "HY-{month}-1", "HY\n1"] {
            assert_eq!(
                text.parse::<NumberSeries>(),
                Err(NumberSeriesError),
                "{text}"
            );
        }
    }
}
