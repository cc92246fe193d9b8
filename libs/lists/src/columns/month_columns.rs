//! Pairs a column of months with the column of their years.

use tongguan_language::text;

use crate::columns::{Column, Columns};
use crate::formats::records::Record;
use crate::notes::ListNotes;
use crate::quotes::in_quotes;
use crate::values::date::parse_date;
use crate::values::kind::FieldKind;
use crate::values::spelling::normalize;
use crate::values::written::{clean_cell, is_blank_value};

const MONTH_WORDS: [&str; 4] = ["month", "月份", "月", "месяц"];
const YEAR_WORDS: [&str; 4] = ["year", "年份", "年", "год"];

impl Columns {
    /// Gives each column of years the column of months that is about the same event, and says so.
    pub(super) fn attach_month_columns(&mut self, records: &[Record], notes: &mut ListNotes) {
        for (index, heading) in self.written.clone().iter().enumerate() {
            let Some(event) =
                name_event(heading, MONTH_WORDS).filter(|_| !self.is_set_aside(index))
            else {
                continue;
            };
            let mut cells = records
                .iter()
                .map(|record| record.get(index))
                .filter(|text| !is_blank_value(text) && *text != "0")
                .peekable();
            if cells.peek().is_none() || !cells.all(|text| parse_month(text).is_some()) {
                continue;
            }
            let Some(years) = self.find_years_of(&event, index) else {
                continue;
            };

            years.month_index = Some(index);
            let note = text!(
                notes.language,
                "lists-note-month-column",
                month = in_quotes(heading, notes.language),
                year = in_quotes(&years.heading, notes.language),
                setting = notes.setting("column", &format!("{heading}=ignore"))
            );
            notes.add(&format!("{heading} months"), note);

            self.recognised.retain(|column| column.index != index);
            self.unknown.retain(|(unknown, _)| *unknown != index);
        }
    }

    /// The column of this event's years. A bare "month" may also belong to the years on its left.
    fn find_years_of(&mut self, event: &str, month_index: usize) -> Option<&mut Column> {
        let fits = |column: &&mut Column| {
            matches!(column.kind, FieldKind::Date)
                && name_event(&column.heading, YEAR_WORDS).is_some_and(|own| {
                    own == event || event.is_empty() && column.index + 1 == month_index
                })
        };
        self.recognised
            .iter_mut()
            .filter(fits)
            .min_by_key(|column| column.index + 1 != month_index)
    }
}

impl Column {
    /// A year of this column with the month that its row states; `None` if there is none to add.
    pub(crate) fn join_with_month(&self, year: &str, record: &Record) -> Option<String> {
        let month = parse_month(record.get(self.month_index?))?;
        let date = parse_date(year, None)
            .ok()
            .filter(|date| date.month() == 0)?;
        Some(format!("{}-{month:02}", date.year()))
    }
}

/// A heading without its word for the month or the year; `None` if it has no such word.
fn name_event(heading: &str, words: [&str; 4]) -> Option<String> {
    let letters = normalize(heading);
    let word = words.into_iter().find(|word| letters.contains(word))?;
    Some(letters.replacen(word, "", 1))
}

/// Reads 5, 05, 5月 or the name of a month.
fn parse_month(text: &str) -> Option<u8> {
    let text = clean_cell(text);
    let month = match text
        .trim_end_matches(['月', '份'])
        .trim_end_matches(".0")
        .parse()
    {
        Ok(number) => number,
        Err(_) if text.contains(char::is_numeric) => return None,
        Err(_) => parse_date(&format!("{text} 2000"), None).ok()?.month(),
    };
    (1..=12).contains(&month).then_some(month)
}
