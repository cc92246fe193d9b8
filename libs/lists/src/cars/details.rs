//! Reads a cell with several facts, such as `5.2万公里／2022-08／成都` or `Mileage: 45,000 km; Fuel: diesel`.

use crate::cars::draft::RowDraft;
use crate::cars::row::{CarRow, CellFault};
use crate::columns::options::Options;
use crate::columns::plan::ReadPlan;
use crate::columns::{Column, ColumnLookup, Columns};
use crate::formats::records::Record;
use crate::notes::ListNotes;
use crate::proposed_setting::ProposedSetting;
use crate::values::cell::Cell;
use crate::values::class_words::BODY;
use crate::values::fields::is_vehicle_field;
use crate::values::makes::find_make;
use crate::values::parts::{classify_drive, split_into_parts};
use crate::values::title;
use crate::values::written::{clean_cell, is_blank_value};

/// Words that may stand beside a date of the car. A date with other words may be that of the advertisement.
const WORDS_OF_DATES: [&str; 5] = ["上牌", "注册", "初登", "出厂", "生产"];

impl RowDraft<'_> {
    /// Reads each part of a cell with several facts. A column for the fact takes precedence. If two parts give different
    /// values for one fact, neither counts.
    pub(crate) fn read_details(&mut self, column: &Column, text: &str) {
        if is_blank_value(text) || text.starts_with("http") {
            return;
        }
        self.read_remark(column, text);

        let mut values: Vec<(Cell, &str)> = Vec::new();
        for part in split_into_parts(text) {
            let cells = match part.split_once([':', '：']) {
                Some((label, value)) => self.read_labelled_part(column, label, value),
                None => read_part_without_label(part),
            };
            values.extend(cells.into_iter().map(|cell| (cell, part)));
        }

        for (cell, part) in &values {
            let is_contradicted = values
                .iter()
                .any(|(other, _)| other.field == cell.field && other != cell);
            if !is_contradicted {
                self.add_value_for_other_field(cell.clone(), column, part);
            }
        }
    }

    /// Reads a value as if its label were the heading of a column. An unknown label gives nothing, and an unreadable
    /// value gives a warning.
    fn read_labelled_part(&mut self, details: &Column, label: &str, value: &str) -> Vec<Cell> {
        let options = Options::default();
        let Ok(column) = ColumnLookup::new(self.plan, &options).find_column(0, label) else {
            return Vec::new();
        };

        let field = &*column.field;
        let describes_car = field != "vin"
            && (is_vehicle_field(field) || matches!(field, "odometer" | "year" | BODY));
        // No other cells of a column can tell the unit of this number.
        let lacks_unit = matches!(field, "odometer" | "power_kw")
            && column.format.unit.is_none()
            && !value.contains(char::is_alphabetic);
        if !describes_car || lacks_unit {
            return Vec::new();
        }

        let mut draft = RowDraft::new(self.plan, CarRow::default(), self.notes);
        draft.read_cell(&column, &clean_cell(value));
        let warnings = draft.row.faults.into_iter().map(|fault| CellFault {
            field: details.field.to_string(),
            ..fault
        });
        self.row.warnings.extend(warnings);

        let related = draft.related.into_iter().map(|related| related.cell);
        draft.row.cells.into_iter().chain(related).collect()
    }
}

/// Proposes to read a column of remarks as details, if most of its cells state several facts for which the list has no column.
pub(crate) fn propose_details(
    plan: ReadPlan,
    columns: &Columns,
    records: &[Record],
    notes: &mut ListNotes,
) {
    const SAMPLE_CELLS: usize = 20;
    const WANTED_FIELDS: [&str; 6] = [
        "year",
        "first_registered",
        "odometer",
        "fuel",
        "engine_cc",
        "power_kw",
    ];

    for column in columns
        .recognised
        .iter()
        .filter(|column| &*column.field == "remarks")
    {
        let states_new_facts = |text: &&str| {
            let mut unused_notes = ListNotes::default();
            let mut draft = RowDraft::new(plan, CarRow::default(), &mut unused_notes);
            draft.read_details(column, &clean_cell(text));

            let is_new = |field: &&str| {
                columns.column_for_field(field).is_none()
                    && draft
                        .related
                        .iter()
                        .any(|value| *value.cell.field == **field)
            };
            WANTED_FIELDS.into_iter().filter(is_new).count() > 1
        };

        let cells = records.iter().map(|record| record.get(column.index));
        let cells: Vec<&str> = cells
            .filter(|text| !text.is_empty())
            .take(SAMPLE_CELLS)
            .collect();
        let with_facts: Vec<&str> = cells.iter().copied().filter(states_new_facts).collect();
        if 2 * with_facts.len() > cells.len() {
            notes.propose(ProposedSetting::map_column(
                &column.heading,
                "details",
                with_facts[0],
                notes.language,
            ));
        }
    }
}

/// Reads a part like a title, or as a word for the fuel or the powertrain.
fn read_part_without_label(part: &str) -> Vec<Cell> {
    if is_blank_value(part) {
        return Vec::new();
    }
    if let Some(drive) = classify_drive(part) {
        return vec![drive];
    }

    let is_sentence = part
        .split(' ')
        .any(|word| word.chars().count() > 3 && word.chars().all(char::is_lowercase));
    let mut cells = if find_make(part).is_some() && !is_sentence {
        title::parse_title(part)
    } else {
        title::parse_running_text(part)
    };

    let has_other_words =
        part.contains(|letter: char| letter.is_alphabetic() && !"年月日г".contains(letter));
    let has_mileage = cells.iter().any(|cell| &*cell.field == "odometer");
    let may_date_the_car =
        !has_other_words || has_mileage || WORDS_OF_DATES.iter().any(|word| part.contains(word));

    cells.retain(|cell| may_date_the_car || !matches!(&*cell.field, "first_registered" | "year"));
    cells
}
