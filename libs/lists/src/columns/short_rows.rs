//! Notices rows that are all shorter than the line of headings. A bare comma in a heading does
//! that, and moves each later cell under the wrong heading.

use tongguan_language::text;

use super::{Column, Columns};
use crate::columns::plan::ReadPlan;
use crate::formats::records::Record;
use crate::notes::ListNotes;
use crate::quotes::in_quotes;
use crate::values::kind::FieldKind;
use crate::values::spelling::normalize;
use crate::values::units::{AMOUNT, DISTANCE, MASS, POWER, VOLUME};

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
        let rows = records
            .iter()
            .filter(|record| record.non_empty_cells().nth(1).is_some());
        let Some(cells) = rows
            .map(Record::len)
            .max()
            .filter(|cells| *cells < headings)
        else {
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
            .find_first_slid_column(records, cells)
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

    /// The first column that may be the second half of a heading, if anything shows a slide.
    fn find_first_slid_column(&self, records: &[Record], cells: usize) -> Option<usize> {
        let unknown = self
            .unknown
            .iter()
            .chain(&self.doubtful)
            .map(|(index, _)| *index);
        let first_unknown = unknown.filter(|index| (1..=cells).contains(index)).min();
        let first_unit = (1..=cells).find(|index| is_unit(&self.written[*index]));
        let first = first_unit.or(first_unknown).unwrap_or(1);

        let shows_slide = |column: &Column| {
            if column.index >= cells {
                first_unknown.is_some()
                    && matches!(
                        column.kind,
                        FieldKind::Number(_) | FieldKind::Odometer | FieldKind::Date
                    )
            } else {
                column.non_blank_cells(records).next().is_some()
                    && !column.most_cells_fit_field(records)
            }
        };
        let mut later_columns = self
            .recognised
            .iter()
            .filter(|column| column.index >= first);
        (first_unit.is_some() || later_columns.any(shows_slide)).then_some(first)
    }
}

/// True for a heading such as "l" or "USD".
fn is_unit(heading: &str) -> bool {
    let name = normalize(heading);
    !name.is_empty()
        && [VOLUME, POWER, DISTANCE, MASS, AMOUNT]
            .iter()
            .any(|quantity| quantity.find_unit(&name).is_some())
}
