//! Notices rows that are all shorter than the line of headings. A bare comma in a heading does
//! that, and moves each later cell under the wrong heading.

use tongguan_language::text;
use tongguan_rules::Fact;

use super::{Column, Columns, lenient};
use crate::columns::heading::find_unit;
use crate::columns::plan::ReadPlan;
use crate::formats::records::Record;
use crate::notes::ListNotes;
use crate::quotes::in_quotes;
use crate::values::cell_error::CellError;
use crate::values::kind::FieldKind;
use crate::values::money::PRICE;
use crate::values::parts::PLAUSIBLE_KW;
use crate::values::spelling::normalize;
use crate::values::value::{ParsedValue, Value, parse_cell};

impl Columns {
    /// Names both counts. Some programs merely omit empty cells at the end of a row, so columns are
    /// set aside only if something shows that they slid.
    pub(crate) fn check_width_of_rows(
        &mut self,
        plan: ReadPlan,
        records: &[Record],
        notes: &mut ListNotes,
    ) {
        let headings = self
            .written
            .iter()
            .rposition(|heading| !heading.is_empty())
            .map_or(0, |last| last + 1);
        let Some(cells) = count_cells_of_rows(records).filter(|cells| *cells < headings) else {
            return;
        };

        let language = notes.language;
        let question = text!(
            language,
            "lists-question-short-rows",
            headings = headings,
            cells = cells
        );
        // A row that is to be stored is refused for each cell that does not fit.
        let Some(first) = self
            .find_first_slid_column(records, headings - cells)
            .filter(|_| !plan.needs_vin)
        else {
            return notes.ask("short rows", |_| question);
        };

        let heading = in_quotes(&self.written[first], language);
        notes.ask("short rows", |_| {
            text!(
                language,
                "lists-question-slid-columns",
                question = question,
                heading = heading
            )
        });
        self.slid = self
            .recognised
            .extract_if(.., |column| column.index >= first)
            .collect();
        self.first_slid_index = Some(first);
        self.unknown.retain(|(index, _)| *index < first);
        self.doubtful.retain(|(index, _)| *index < first);
    }

    /// The first column that may be the second half of a heading, if anything shows a slide by so many places.
    fn find_first_slid_column(&self, records: &[Record], places: usize) -> Option<usize> {
        let unit_after_heading = self.recognised.iter().find_map(|column| {
            let next = self.written.get(column.index + 1)?;
            find_unit(column.kind, &normalize(next)).map(|_| column.index + 1)
        });
        unit_after_heading.or_else(|| self.find_slide_in_values(records, places))
    }

    /// Values show a slide if a column does not fit its heading, and the later ones would fit further to the left.
    fn find_slide_in_values(&self, records: &[Record], places: usize) -> Option<usize> {
        let mut typed: Vec<&Column> = self
            .recognised
            .iter()
            .filter(|column| !matches!(column.kind, FieldKind::Text))
            .collect();
        typed.sort_by_key(|column| column.index);

        let misfit = typed
            .iter()
            .position(|column| column.fits_cells(records, 0) == Some(false))?;
        let before = &typed[..misfit];
        let after = &typed[misfit + 1..];
        let fits_to_left = |column: &&Column| column.fits_cells(records, places) == Some(true);
        let has_slid = match after {
            [] => fits_to_left(&typed[misfit]),
            _ => after
                .iter()
                .all(|column| column.fits_cells(records, places) != Some(false)),
        };

        let last_in_place = before.iter().rfind(|column| !fits_to_left(column));
        has_slid.then(|| last_in_place.map_or(1, |column| column.index + 1))
    }
}

impl Column {
    /// Whether most cells so many places to the left are usual values of this column; `None` if they are blank.
    fn fits_cells(&self, records: &[Record], places: usize) -> Option<bool> {
        let moved = Self {
            index: self.index.checked_sub(places)?,
            ..self.clone()
        };
        moved.check_most_cells(records, |text| self.is_usual_value(text))
    }

    fn is_usual_value(&self, text: &str) -> bool {
        let usual = match &*self.field {
            "seats" => 1.0..=80.0,
            field if field == Fact::Doors.name() => 1.0..=6.0,
            "engine_cc" => 500.0..=20_000.0,
            field if field == "power_kw" || field == Fact::PowerHp.name() => PLAUSIBLE_KW,
            PRICE => return text.contains(|digit: char| digit.is_ascii_digit()),
            _ => return lenient::is_readable(self, text),
        };

        match parse_cell(self.kind, text, self.format) {
            Ok(Some(ParsedValue {
                value: Value::Number(number),
                ..
            }))
            | Err(CellError::AmbiguousPower { number }) => number == 0.0 || usual.contains(&number),
            _ => lenient::is_readable(self, text),
        }
    }
}

/// The usual number of cells in a row; `None` if a row has a value beyond them.
fn count_cells_of_rows(records: &[Record]) -> Option<usize> {
    let rows = records
        .iter()
        .filter(|record| record.non_empty_cells().nth(1).is_some());
    let mut lengths: Vec<usize> = rows.clone().map(Record::len).collect();
    lengths.sort_unstable();
    let median = *lengths.get(lengths.len().saturating_sub(1) / 2)?;

    let mut values = rows.flat_map(Record::non_empty_cells);
    values.all(|(index, _)| index < median).then_some(median)
}
