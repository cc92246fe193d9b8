//! Reads the records of a text or a sheet, each with its line.

use std::collections::VecDeque;
use std::io::{Cursor, Read};

use csv::StringRecord;
use encoding_rs::Encoding;

use crate::error::ListError;
use crate::formats::input::{DecodedText, ListSource};
use crate::formats::lines::{LineBreakRecordingReader, LineCounter};
use crate::formats::records::{OpenQuote, Record};
use crate::formats::stray_quotes::{may_hold_row, split_swallowed_rows};

/// The records of a table, one after the other.
pub(crate) enum RecordReader {
    Text(Box<TextReader>),
    Sheet(Box<csv::Reader<Cursor<Vec<u8>>>>),
    Parsed(std::vec::IntoIter<Record>),
}

pub(crate) struct TextReader {
    reader: csv::Reader<LineBreakRecordingReader<DecodedText>>,
    lines: LineCounter,
    delimiter: u8,
    /// Number of cells in the previous record.
    width: usize,
    /// Rows that were recovered from the last record.
    recovered: VecDeque<Record>,
}

impl RecordReader {
    /// Opens a text whose cells are separated by `delimiter`.
    pub(crate) fn from_text(
        input: &ListSource,
        encoding: &'static Encoding,
        delimiter: u8,
    ) -> Result<Self, ListError> {
        let (text, lines) = LineBreakRecordingReader::new(input.open_decoded(encoding)?);
        Ok(Self::Text(Box::new(TextReader {
            reader: csv_reader(text, delimiter),
            lines,
            delimiter,
            width: 0,
            recovered: VecDeque::new(),
        })))
    }

    /// Reads the CSV text to which a sheet was converted.
    pub(crate) fn from_sheet(sheet_as_csv: Vec<u8>) -> Self {
        Self::Sheet(Box::new(csv_reader(Cursor::new(sheet_as_csv), b',')))
    }

    /// The next record that is not empty.
    pub(crate) fn next_record(&mut self) -> Result<Option<Record>, ListError> {
        loop {
            let record = match self {
                Self::Text(text) => text.next_record()?,
                Self::Parsed(records) => records.next(),
                Self::Sheet(reader) => read_cells(reader)?.map(|mut cells| {
                    cells.trim();
                    let row_number = cells.get(0).and_then(|number| number.parse().ok());
                    Record {
                        leading_cells: 1,
                        ..Record::new(row_number.unwrap_or_default(), cells)
                    }
                }),
            };

            if record
                .as_ref()
                .is_none_or(|record| record.non_empty_cells().next().is_some())
            {
                return Ok(record);
            }
        }
    }
}

impl TextReader {
    fn next_record(&mut self) -> Result<Option<Record>, ListError> {
        if let Some(record) = self.recovered.pop_front() {
            return Ok(Some(record));
        }
        let Some(mut cells) = read_cells(&mut self.reader)? else {
            return Ok(None);
        };

        let line = self
            .lines
            .line_number_at_byte(cells.position().map_or(0, csv::Position::byte));
        let Some(rows) = split_swallowed_rows(&cells, self.delimiter, self.width) else {
            let open_quote =
                may_hold_row(&cells, self.delimiter, self.width).then_some(OpenQuote::Followed);
            self.width = cells.len();
            cells.trim();
            return Ok(Some(Record {
                open_quote,
                ..Record::new(line, cells)
            }));
        };

        self.recovered
            .extend(rows.into_iter().map(|(offset, cells)| Record {
                open_quote: (offset == 0).then_some(OpenQuote::Ignored),
                ..Record::new(line + offset, cells)
            }));
        Ok(self.recovered.pop_front())
    }
}

fn read_cells<R: Read>(reader: &mut csv::Reader<R>) -> Result<Option<StringRecord>, ListError> {
    let mut cells = StringRecord::new();
    let has_record = reader
        .read_record(&mut cells)
        .map_err(std::io::Error::from)?;
    Ok(has_record.then_some(cells))
}

/// A CSV reader that accepts records of any length, and treats the first line like any other.
fn csv_reader<R: Read>(text: R, delimiter: u8) -> csv::Reader<R> {
    csv::ReaderBuilder::new()
        .delimiter(delimiter)
        .flexible(true)
        .has_headers(false)
        .from_reader(text)
}
