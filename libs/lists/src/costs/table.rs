//! Finds the table of a cost sheet in a file, and the meaning of its columns.

use encoding_rs::UTF_8;
use tongguan_language::{Language, text};

use super::faults::{CostSheetError, Faults, SheetCell};
use super::words::{COLUMNS, Column, STAGES};
use crate::error::ListError;
use crate::formats::file_format::FileFormat;
use crate::formats::input::ListSource;
use crate::formats::record_reader::RecordReader;
use crate::formats::records::{DELIMITERS, HEAD_RECORDS, Record};
use crate::formats::workbook;

/// Maximum size of a cost sheet in bytes, as a file and as text.
pub const MAX_COST_SHEET_BYTES: usize = 256 * 1024;
/// Maximum size of its workbook when it is unpacked.
const MAX_UNPACKED_BYTES: u64 = 8 * 1024 * 1024;
/// Maximum number of rows with content.
const MAX_ROWS: usize = 300;
/// Only this many columns are read. A cell beyond them is a fault.
const MAX_COLUMNS: usize = 40;

const REQUIRED_COLUMNS: [Column; 3] = [Column::Item, Column::Stage, Column::Amount];

/// The text of a cost sheet that is saved as a workbook, or as CSV in any encoding. Every row keeps its number.
pub(super) fn cost_sheet_to_text(
    file: &[u8],
    language: Language,
) -> Result<String, CostSheetError> {
    if file.len() > MAX_COST_SHEET_BYTES {
        return Err(too_large_error(language));
    }

    let input = ListSource::Bytes(file.into());
    let format = FileFormat::detect(file)?;
    if format == FileFormat::Text {
        return Ok(input.read_text()?);
    }
    if workbook::unpacks_to_more_than(&input, MAX_UNPACKED_BYTES) {
        return Err(too_large_error(language));
    }

    let mut cost_sheets = Vec::new();
    for sheet in workbook::read_sheets(&input, format)? {
        let records = read_records(RecordReader::from_sheet(sheet.text))?;
        if find_headings(&records).is_some() {
            cost_sheets.push(records);
        }
    }
    let fault = match cost_sheets.as_slice() {
        [records] => return write_csv(records).ok_or_else(|| too_large_error(language)),
        [] => text!(language, "costs-fault-no-headings"),
        _ => text!(language, "costs-fault-several-sheets"),
    };
    Err(CostSheetError::of_file(fault))
}

fn too_large_error(language: Language) -> CostSheetError {
    CostSheetError::of_file(text!(
        language,
        "costs-fault-too-large",
        kilobytes = MAX_COST_SHEET_BYTES / 1024,
        rows = MAX_ROWS
    ))
}

/// Writes each record on the line of its row; `None` if the text would be too large.
fn write_csv(records: &[Record]) -> Option<String> {
    let mut text = String::new();
    let mut line = 1;

    for record in records {
        let cells: Vec<String> = record
            .cells()
            .map(|cell| cell.replace(char::is_control, " ").replace('"', "\"\""))
            .collect();
        text += &"\n".repeat(record.line.saturating_sub(line) as usize);
        text.extend(["\"", &cells.join("\",\""), "\""]);
        line = record.line;

        if text.len() > MAX_COST_SHEET_BYTES {
            return None;
        }
    }
    Some(text)
}

/// Reads one record more than a sheet may have.
fn read_records(mut reader: RecordReader) -> Result<Vec<Record>, ListError> {
    let mut records = Vec::new();
    while records.len() <= MAX_ROWS
        && let Some(record) = reader.next_record()?
    {
        records.push(record);
    }
    Ok(records)
}

fn count_required_headings(record: &Record) -> usize {
    record
        .cells()
        .take(MAX_COLUMNS)
        .filter_map(|heading| COLUMNS.find(heading))
        .filter(|column| REQUIRED_COLUMNS.contains(column))
        .count()
}

/// The position of the first record that has most of the required headings.
fn find_headings(records: &[Record]) -> Option<usize> {
    records
        .iter()
        .take(HEAD_RECORDS)
        .position(|record| count_required_headings(record) >= 2)
}

/// The headings of a cost sheet, and the rows below them.
pub(super) struct Table {
    headings: Record,
    /// The meaning of each heading.
    columns: Vec<Option<Column>>,
    pub(super) records: Vec<Record>,
}

impl Table {
    /// Reads CSV with the first delimiter that gives a line of headings. Lines above it are titles.
    pub(super) fn read(text: &str, language: Language) -> Result<Self, CostSheetError> {
        if text.len() > MAX_COST_SHEET_BYTES {
            return Err(too_large_error(language));
        }

        let input = ListSource::Bytes(text.as_bytes().into());
        for delimiter in DELIMITERS {
            let mut records = read_records(RecordReader::from_text(&input, UTF_8, delimiter)?)?;
            let Some(position) = find_headings(&records) else {
                continue;
            };
            if records.len() > MAX_ROWS {
                return Err(too_large_error(language));
            }

            let below = records.split_off(position + 1);
            let headings = records.swap_remove(position);
            let columns = headings.cells().take(MAX_COLUMNS);
            return Ok(Self {
                columns: columns.map(|heading| COLUMNS.find(heading)).collect(),
                headings,
                records: below,
            });
        }

        let fault = text!(language, "costs-fault-no-headings");
        Err(CostSheetError::of_file(fault))
    }

    /// Removes the rows that begin with `#`. One that has a stage is a cost: numbered, switched off, or with a failed formula.
    pub(super) fn remove_comments(&mut self, faults: &mut Faults) {
        let is_first_column_read = self.columns[0].is_some_and(|column| column != Column::Remark);

        self.records.retain(|record| {
            if !record.get(0).starts_with('#') {
                return true;
            }

            let mut cells = record.cells().take(MAX_COLUMNS);
            let is_cost = cells.any(|cell| STAGES.find(cell).is_some());
            if is_cost && is_first_column_read {
                let reason = text!(faults.language, "costs-fault-commented-cost");
                faults.add(
                    record.line,
                    format!("{} {reason}", faults.quote(record.get(0))),
                );
            }
            is_cost && !is_first_column_read
        });
    }

    /// The line of the headings.
    pub(super) fn first_line(&self) -> u64 {
        self.headings.line
    }

    /// The cells of a record under a heading. Only remarks can have several.
    pub(super) fn cells<'a>(
        &'a self,
        record: &'a Record,
        column: Column,
    ) -> impl Iterator<Item = SheetCell<'a>> {
        (0..self.columns.len())
            .filter(move |index| self.columns[*index] == Some(column))
            .map(|index| SheetCell {
                line: record.line,
                heading: self.headings.get(index),
                text: record.get(index),
            })
    }

    /// The cell of a record in a column; `None` if the sheet has no such column.
    pub(super) fn cell<'a>(&'a self, record: &'a Record, column: Column) -> Option<SheetCell<'a>> {
        self.cells(record, column).next()
    }

    /// Like [`Self::cell`], and `None` for an empty cell.
    pub(super) fn filled_cell<'a>(
        &'a self,
        record: &'a Record,
        column: Column,
    ) -> Option<SheetCell<'a>> {
        self.cell(record, column)
            .filter(|cell| !cell.text.is_empty())
    }

    /// Reports missing, repeated and unknown columns, and cells without a heading. Nothing is skipped silently, because a
    /// misspelt heading could change a price or show a margin.
    pub(super) fn check_headings(&self, faults: &mut Faults) {
        let language = faults.language;
        let line = self.first_line();

        for required in REQUIRED_COLUMNS {
            if !self.columns.contains(&Some(required)) {
                let column = faults.quote(&COLUMNS.list(language, |column| column == required));
                let fault = text!(language, "costs-fault-missing-column", column = column);
                faults.add(line, fault);
            }
        }

        for (index, meaning) in self.columns.iter().enumerate() {
            let heading = self.headings.get(index);
            let column = faults.quote(heading);
            let fault = match meaning {
                // `#` and `№` number the rows.
                None if matches!(heading, "" | "#" | "№") => continue,
                None => text!(
                    language,
                    "costs-fault-unknown-column",
                    column = column,
                    choices = COLUMNS.list(language, |_| true)
                ),
                Some(Column::Remark) => continue,
                Some(_) if !self.columns[..index].contains(meaning) => continue,
                Some(_) => text!(language, "costs-fault-repeated-column", column = column),
            };
            faults.add(line, fault);
        }

        for record in &self.records {
            let stray = record
                .non_empty_cells()
                .find(|(index, _)| *index >= MAX_COLUMNS || self.headings.get(*index).is_empty());
            if let Some((_, text)) = stray {
                let fault = text!(
                    language,
                    "costs-fault-stray-cell",
                    value = faults.quote(text)
                );
                faults.add(record.line, fault);
            }
        }
    }
}
