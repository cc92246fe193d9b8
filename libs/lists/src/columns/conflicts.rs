//! Leaves out columns whose cells do not fit their heading, or whose field another column states.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use tongguan_language::text;

use super::{Column, ColumnLookup, Columns, TableOrigin};
use crate::columns::lenient;
use crate::error::ListError;
use crate::formats::records::Record;
use crate::notes::ListNotes;
use crate::quotes::in_quotes;
use crate::values::fields::{HeadingConfidence, can_block_export};
use crate::values::units::{BareUnit, UnitEvidence};
use crate::values::value;
use crate::values::value::values_agree;
use crate::values::written::clean_cell;

impl Columns {
    /// Decides which recognised columns are really read. Drops a guessed column whose cells do not fit, and the less
    /// certain of two columns for one field. Fails if the cars are to be stored (`plan.needs_vin`) and two equally certain
    /// columns disagree.
    pub(crate) fn resolve_conflicts(
        &mut self,
        lookup: ColumnLookup,
        records: &[Record],
        origin: TableOrigin,
        notes: &mut ListNotes,
    ) -> Result<(), ListError> {
        let plan = lookup.plan;
        self.leave_out_misnamed_numbers(records);
        // For cars that are to be stored, the caller says what a column is.
        if !plan.needs_vin {
            self.leave_out_columns_of_other_kinds(records);
        }

        let mut candidates = std::mem::take(&mut self.recognised);
        // Of two columns that agree, the first one counts. A named unit is more exact than an inferred one.
        candidates.sort_by_key(|column| {
            let has_inferred_unit = matches!(
                column.format.bare_unit,
                BareUnit::Inferred(_, UnitEvidence::OtherColumn)
            );
            (std::cmp::Reverse(column.confidence), has_inferred_unit)
        });

        let mut strongest_by_field: HashMap<Arc<str>, Column> = HashMap::new();
        for mut column in candidates {
            // In a listing, a heading such as "Страна" (country) means where the car comes from, not its destination.
            let is_location = &*column.field == "destination" && !plan.needs_vin;
            if column.confidence == HeadingConfidence::Guess
                && (is_location || !column.most_cells_fit_field(records))
            {
                self.unknown
                    .push((column.index, column.heading.to_string()));
                continue;
            }

            let strongest = strongest_by_field
                .entry(column.field.clone())
                .or_insert_with(|| column.clone());
            // A second column for a field is simply kept if it is optional, if it may bar the export, or in JSON, where
            // each object may use another name.
            let competes = strongest.index != column.index
                && !column.is_optional
                && !can_block_export(&column.field)
                && !matches!(origin, TableOrigin::Json);
            let is_weaker = column.confidence == HeadingConfidence::Loose
                || column.confidence < strongest.confidence;
            if competes && is_weaker && &*column.field == "model" && (plan.wants_field)("title") {
                // A second model column usually holds the full name of the car.
                column.field = "title".into();
            } else if competes && is_weaker {
                self.unknown
                    .push((column.index, column.heading.to_string()));
                continue;
            } else if competes && plan.needs_vin && column.contradicts(strongest, records) {
                return Err(ListError::TwoColumns {
                    language: notes.language,
                    first: strongest.heading.to_string(),
                    second: column.heading.to_string(),
                });
            }
            self.recognised.push(column);
        }

        if !plan.needs_vin {
            // The columns that were left out just now may hold another field.
            self.read_plain_columns(lookup, records, notes);
            self.find_mixed_columns(lookup, records, notes);
        }
        self.note_omitted_columns(notes);
        Ok(())
    }

    /// Leaves out a column of measurements whose cells do not fit its heading, if those of a less certain column do. Indian
    /// sites give the fuel economy under `mileage`, and the distance under `km_driven`.
    fn leave_out_misnamed_numbers(&mut self, records: &[Record]) {
        let fields_stated_loosely: HashSet<Arc<str>> = self
            .recognised
            .iter()
            .filter(|column| {
                column.confidence == HeadingConfidence::Loose
                    && column
                        .kind
                        .quantity()
                        .is_some_and(|quantity| !quantity.is_money)
                    && column.non_blank_cells(records).next().is_some()
                    && column.most_cells_fit_field(records)
            })
            .map(|column| column.field.clone())
            .collect();

        for column in std::mem::take(&mut self.recognised) {
            if column.confidence == HeadingConfidence::Firm
                && fields_stated_loosely.contains(&column.field)
                && !column.most_cells_fit_field(records)
            {
                self.unknown
                    .push((column.index, column.heading.to_string()));
            } else {
                self.recognised.push(column);
            }
        }
    }

    /// Tells the user which columns are not read, because their headings are unknown or doubtful.
    fn note_omitted_columns(&mut self, notes: &mut ListNotes) {
        self.unknown.sort();
        let is_omitted =
            |(index, _): &&(usize, String)| self.mixed.iter().all(|column| column.index != *index);
        let headings: Vec<&str> = self
            .unknown
            .iter()
            .filter(is_omitted)
            .map(|(_, heading)| heading.as_str())
            .collect();
        if !headings.is_empty() {
            let headings = headings.join(", ");
            notes.add(
                "columns",
                text!(
                    notes.language,
                    "lists-note-columns-left-out",
                    headings = headings
                ),
            );
        }

        for (_, heading) in self.doubtful.iter().filter(is_omitted) {
            notes.add(
                heading,
                text!(
                    notes.language,
                    "lists-note-doubtful-column",
                    heading = in_quotes(heading, notes.language)
                ),
            );
        }
    }
}

impl Column {
    /// True if most cells are values of the column's field.
    fn most_cells_fit_field(&self, records: &[Record]) -> bool {
        self.check_most_cells(records, |text| lenient::is_readable(self, text))
            .unwrap_or(true)
    }

    /// True if a car has different values in the two columns.
    fn contradicts(&self, other: &Self, records: &[Record]) -> bool {
        let parse = |column: &Self, record: &Record| {
            value::parse_cell(
                column.kind,
                &clean_cell(record.get(column.index)),
                column.format,
            )
            .ok()?
        };
        records.iter().any(|record| {
            parse(self, record)
                .zip(parse(other, record))
                .is_some_and(|(first, second)| !values_agree(&first.value, &second.value))
        })
    }
}
