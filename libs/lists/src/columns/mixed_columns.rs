//! Finds the values that a list lacks in the parts of its unknown columns, such as the displacement in `自动 / 2L`.

use std::collections::BTreeMap;
use std::sync::Arc;

use tongguan_language::text;
use tongguan_vocabulary::PartialDate;

use super::column_guess::{heading_objects_to, is_only_electric};
use super::{ColumnLookup, Columns, FIT_SAMPLE};
use crate::formats::records::Record;
use crate::notes::ListNotes;
use crate::quotes::in_quotes;
use crate::values::cell::Cell;
use crate::values::parts::{RANGE, classify_value, split_into_parts};
use crate::values::title::parse_title;
use crate::values::value::Value;
use crate::values::wording::field_label;
use crate::values::written::clean_cell;

/// A column without a known heading, with the fields that only it offers.
#[derive(Debug)]
pub(crate) struct MixedColumn {
    pub(crate) index: usize,
    pub(crate) heading: Arc<str>,
    fields: Vec<Arc<str>>,
}

impl MixedColumn {
    /// The values in one of its cells, each with its part of the text.
    pub(crate) fn read_values<'a>(&self, text: &'a str) -> Vec<(Cell, &'a str)> {
        let mut values = classify_parts(text);
        values.retain(|(cell, _)| self.fields.contains(&cell.field));
        values
    }
}

/// A value of a column, with what the title and the year of its row say.
struct SampleValue<'a> {
    value: Value,
    of_row: &'a [Cell],
}

impl Columns {
    /// Adopts a field, with a note, if the list lacks it, one column offers it, and the heading does not object.
    pub(super) fn find_mixed_columns(
        &mut self,
        lookup: ColumnLookup,
        records: &[Record],
        notes: &mut ListNotes,
    ) {
        // A heading such as 排量/续航 names two fields. Any other addition may change the meaning of the one that it names.
        let combined = self
            .doubtful
            .iter()
            .filter(|(_, heading)| heading.contains(['/', '／']));
        let open_columns: Vec<_> = self
            .unknown
            .iter()
            .chain(combined)
            .filter(|(_, heading)| !lookup.options.names_column(heading))
            .collect();
        if open_columns.is_empty() {
            return;
        }
        let sample: Vec<_> = records
            .iter()
            .step_by(records.len() / FIT_SAMPLE + 1)
            .map(|record| (record, self.read_title_and_year(record)))
            .collect();
        let offers: Vec<_> = open_columns
            .iter()
            .map(|(index, heading)| self.list_offered_fields(*index, heading, &sample))
            .collect();

        let language = notes.language;
        for ((index, heading), offered) in open_columns.into_iter().zip(&offers) {
            let has_no_rival = |field: &&Arc<str>| {
                offers.iter().filter(|offer| offer.contains(field)).count() == 1
            };
            let fields: Vec<_> = offered.iter().filter(has_no_rival).cloned().collect();
            if fields.is_empty() {
                continue;
            }

            let labels: Vec<_> = fields
                .iter()
                .map(|field| field_label(field, language))
                .collect();
            let note = text!(
                language,
                "lists-note-guessed-column",
                heading = in_quotes(heading, language),
                fields = labels.join(text!(language, "charges-list-separator")),
                setting = notes.setting("column", &format!("{heading}=ignore"))
            );
            notes.add(&format!("{heading} mixed"), note);
            self.mixed.push(MixedColumn {
                index: *index,
                heading: heading.as_str().into(),
                fields,
            });
        }
    }

    fn read_title_and_year(&self, record: &Record) -> Vec<Cell> {
        self.recognised
            .iter()
            .filter(|column| matches!(&*column.field, "title" | "model" | "year" | "model_year"))
            .flat_map(|column| parse_title(record.get(column.index)))
            .collect()
    }

    fn list_offered_fields(
        &self,
        index: usize,
        heading: &str,
        sample: &[(&Record, Vec<Cell>)],
    ) -> Vec<Arc<str>> {
        let mut values: BTreeMap<Arc<str>, Vec<SampleValue>> = BTreeMap::new();
        let (mut filled_cells, mut classified_cells) = (0, 0);
        for (record, of_row) in sample {
            let text = clean_cell(record.get(index));
            let cells = classify_parts(&text);
            filled_cells += usize::from(text.contains(char::is_alphanumeric));
            classified_cells += usize::from(!cells.is_empty());
            for (Cell { field, value }, _) in cells {
                values
                    .entry(field)
                    .or_default()
                    .push(SampleValue { value, of_row });
            }
        }
        if 2 * classified_cells <= filled_cells {
            return Vec::new();
        }

        // A short distance is a range only if the mileage stands elsewhere.
        if values.contains_key("odometer")
            || !self.states("odometer") && !heading_objects_to("odometer", heading)
        {
            values.remove(RANGE);
        }
        let is_stated = |field| self.states(if field == "powertrain" { "fuel" } else { field });
        values
            .iter()
            .filter(|(field, values)| {
                !is_stated(field)
                    && !heading_objects_to(field, heading)
                    && fit_their_cars(field, heading, values)
            })
            .map(|(field, _)| field.clone())
            .collect()
    }
}

/// If two parts give one field, neither counts.
fn classify_parts(text: &str) -> Vec<(Cell, &str)> {
    let values: Vec<_> = split_into_parts(text)
        .filter(|part| !is_only_electric(part))
        .filter_map(|part| Some((classify_value(part)?, part)))
        .collect();
    let is_alone = |cell: &Cell| {
        values
            .iter()
            .filter(|(other, _)| other.field == cell.field)
            .count()
            == 1
    };
    values
        .iter()
        .filter(|(cell, _)| is_alone(cell))
        .cloned()
        .collect()
}

/// Most cars are registered between the year before their model year and the second year after it.
pub(crate) fn follows_model_year(date: PartialDate, model_year: i32) -> bool {
    (-1..=2).contains(&(date.year() - model_year))
}

/// Litres may be a consumption, kilowatts a charger, and a date that of the advertisement. The rest of the rows can show that.
fn fit_their_cars(field: &str, heading: &str, values: &[SampleValue]) -> bool {
    const MAX_USUAL_CC: f64 = 4_000.0;

    let comparisons: Vec<bool> = values
        .iter()
        .filter_map(|sample| sample.agrees_with_row(field))
        .collect();
    if !comparisons.is_empty() {
        return 4 * comparisons.iter().filter(|agrees| **agrees).count() >= 3 * comparisons.len();
    }
    match field {
        // A dealer who writes no headings and no model year gives the month of registration.
        "first_registered" => {
            heading.starts_with('#')
                && values
                    .iter()
                    .all(|sample| matches!(sample.value, Value::Date(date) if date.day() == 0))
        }
        "engine_cc" => {
            2 * values
                .iter()
                .filter(|sample| matches!(sample.value, Value::Number(cc) if cc <= MAX_USUAL_CC))
                .count()
                > values.len()
        }
        // The limit of a warranty is round.
        "odometer" => values
            .iter()
            .filter_map(|sample| sample.value.kilometres())
            .any(|kilometres| kilometres % 10_000 != 0),
        _ => true,
    }
}

impl SampleValue<'_> {
    /// `None` if the row has nothing to compare it with.
    fn agrees_with_row(&self, field: &str) -> Option<bool> {
        self.of_row
            .iter()
            .find_map(|cell| match (&self.value, &*cell.field, &cell.value) {
                (Value::Date(date), "model_year", Value::Number(year)) => {
                    Some(follows_model_year(*date, *year as i32))
                }
                (Value::Date(date), "year", Value::Date(year)) => {
                    Some(follows_model_year(*date, year.year()))
                }
                (Value::Number(own), name, Value::Number(other)) if name == field => {
                    Some((own - other).abs() <= 0.1 * other)
                }
                _ => None,
            })
    }
}
