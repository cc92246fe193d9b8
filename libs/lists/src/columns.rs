//! The third stage: which field each column holds, by its heading and its values together.

pub(crate) mod catalogue;
mod cell_formats;
mod column_guess;
mod conflicts;
pub(crate) mod dealer_lines;
pub(crate) mod dealer_text;
pub(crate) mod feed;
mod feed_headings;
pub(crate) mod heading;
pub(crate) mod lenient;
mod lookup;
mod mixed_columns;
mod month_columns;
pub(crate) mod options;
mod plain_columns;
pub(crate) mod plan;
mod preamble;
pub(crate) mod proposals;
mod settings;
mod short_rows;
mod unit_columns;
mod units;
mod unread;

use std::collections::HashMap;
use std::sync::Arc;

use tongguan_language::Language;

use crate::formats::records::Record;
use crate::values::fields::{HeadingConfidence, can_block_export};
use crate::values::kind::FieldKind;
use crate::values::mentions::RestrictionQuestion;
use crate::values::spelling::is_chinese;
use crate::values::value::ColumnFormat;
use crate::values::written::{clean_cell, is_blank_value};

use self::column_guess::ColumnGuess;
pub use self::lookup::field_of_heading;
pub(crate) use self::lookup::{ColumnLookup, UnrecognisedHeading};
pub(crate) use self::mixed_columns::{MixedColumn, follows_model_year};
pub(crate) use self::preamble::{join_heading_lines, read_list_wide_values};
pub(crate) use self::unread::UnreadColumn;

/// Number of cells that decide whether a column fits its heading.
const FIT_SAMPLE: usize = 50;
/// The origin of a table: a sheet stores numbers without marks, and dates as numbers.
#[derive(Debug, Clone, Copy)]
pub(crate) enum TableOrigin {
    Text,
    Sheet { uses_1900_dates: bool },
    Json,
}

/// A column that is read.
#[derive(Debug, Clone)]
pub(crate) struct Column {
    pub(crate) index: usize,
    pub(crate) heading: Arc<str>,
    pub(crate) field: Arc<str>,
    pub(crate) kind: FieldKind,
    pub(crate) format: ColumnFormat,
    pub(crate) confidence: HeadingConfidence,
    /// True if the column only adds detail, so that an unreadable cell is a warning.
    pub(crate) is_optional: bool,
    /// The restrictions that the heading asks about.
    pub(crate) question: Option<Arc<RestrictionQuestion>>,
    /// The columns that name its unit or its currency row by row, each with its heading.
    unit_columns: Vec<(usize, Arc<str>)>,
    /// The position of the column that has the months of its years.
    month_index: Option<usize>,
}

impl Column {
    fn new(index: usize, heading: &str, field: &str, kind: FieldKind) -> Self {
        Self {
            index,
            heading: heading.into(),
            field: field.into(),
            kind,
            format: ColumnFormat::default(),
            confidence: HeadingConfidence::Firm,
            is_optional: false,
            question: None,
            unit_columns: Vec::new(),
            month_index: None,
        }
    }

    /// A column for free text that stands outside the table, under this name.
    pub(crate) fn for_remarks(name: &str) -> Self {
        Self {
            is_optional: true,
            ..Self::new(0, name, "remarks", FieldKind::Text)
        }
    }

    /// True if this column is evidence that its line is the line of headings. A remark, a key or a word such as "flooded" is
    /// not, because cells contain them too.
    pub(crate) fn is_evidence_of_heading_line(&self) -> bool {
        let is_word_of_cells = self.is_optional && can_block_export(&self.field);
        self.confidence == HeadingConfidence::Stated
            || !is_word_of_cells && !matches!(&*self.field, "remarks" | "key")
    }

    /// Whether at least half of a sample of the cells pass a test; `None` if all are blank.
    fn check_most_cells(&self, records: &[Record], passes: impl Fn(&str) -> bool) -> Option<bool> {
        let cells: Vec<String> = self.non_blank_cells(records).take(FIT_SAMPLE).collect();
        let passing = cells.iter().filter(|text| passes(text)).count();
        (!cells.is_empty()).then_some(2 * passing >= cells.len())
    }

    /// The cleaned cells of this column that are not blank.
    fn non_blank_cells<'a>(&self, records: &'a [Record]) -> impl Iterator<Item = String> + use<'a> {
        let index = self.index;
        records
            .iter()
            .map(move |record| clean_cell(record.get(index)))
            .filter(|text| !is_blank_value(text))
    }
}

/// The columns of a table.
#[derive(Debug, Default)]
pub(crate) struct Columns {
    pub(crate) recognised: Vec<Column>,
    /// The line of headings.
    pub(crate) written: Vec<String>,
    /// Headings that match no field of the caller.
    unknown: Vec<(usize, String)>,
    /// Headings with an addition that may change their meaning.
    doubtful: Vec<(usize, String)>,
    /// The positions of the columns that the caller has mapped to nothing, or to a field that it does not take.
    set_aside: Vec<usize>,
    /// The other columns that are left out, with the fields that they may state.
    pub(crate) unread: Vec<UnreadColumn>,
    /// The unread columns whose cells give single values.
    pub(crate) mixed: Vec<MixedColumn>,
    /// The position from which the cells may stand under the wrong headings.
    pub(crate) first_slid_index: Option<usize>,
    /// The known columns from that position on. They are not read.
    pub(crate) slid: Vec<Column>,
    /// Number of cells in the line of headings.
    pub(crate) width: usize,
    /// The guess for each column that was examined in the sample of the cars, by its position.
    guesses: HashMap<usize, Option<ColumnGuess>>,
}

impl Columns {
    /// The columns of a table whose line of headings is this record.
    pub(crate) fn from_headings(lookup: ColumnLookup, record: &Record) -> Self {
        Self::from_headings_with(record, |index, text| lookup.find_column(index, text))
    }

    /// The columns that `find_column` gives for the headings of a record.
    pub(crate) fn from_headings_with(
        record: &Record,
        find_column: impl Fn(usize, &str) -> Result<Column, UnrecognisedHeading>,
    ) -> Self {
        let mut columns = Self {
            written: record.cells().map(str::to_owned).collect(),
            width: record.len(),
            ..Self::default()
        };

        for (index, text) in record.non_empty_cells() {
            match find_column(index, text) {
                Ok(column) => columns.recognised.push(column),
                Err(UnrecognisedHeading::Doubtful(_)) => {
                    columns.doubtful.push((index, text.to_owned()));
                }
                Err(UnrecognisedHeading::Unknown) => columns.unknown.push((index, text.to_owned())),
            }
        }
        columns
    }

    /// The heading of the first column of each field.
    pub(crate) fn headings_by_field(&self) -> HashMap<Arc<str>, Arc<str>> {
        let columns = self.recognised.iter().rev();
        columns
            .map(|column| (column.field.clone(), column.heading.clone()))
            .collect()
    }

    fn is_set_aside(&self, index: usize) -> bool {
        self.set_aside.contains(&index)
    }

    /// The first recognised column of a field.
    pub(crate) fn column_for_field(&self, field: &str) -> Option<&Column> {
        self.recognised
            .iter()
            .find(|column| &*column.field == field)
    }

    /// How much this line looks like the line of headings: the number of columns that describe a car. A line with the VIN
    /// always wins over a line without it.
    pub(crate) fn heading_line_score(&self) -> usize {
        const VIN_BONUS: usize = 1_000;

        let vin_bonus = if self.column_for_field("vin").is_some() {
            VIN_BONUS
        } else {
            0
        };
        self.recognised
            .iter()
            .filter(|column| column.is_evidence_of_heading_line())
            .count()
            + vin_bonus
    }

    /// The language of the headings.
    pub(crate) fn detect_language(&self) -> Language {
        let recognised = self.recognised.iter().map(|column| &*column.heading);
        let unknown = self.unknown.iter().map(|(_, heading)| heading.as_str());
        let headings: String = recognised.chain(unknown).collect();

        if headings.contains(is_chinese) {
            Language::Chinese
        } else if headings.contains(|letter| matches!(letter, 'а'..='я' | 'А'..='Я')) {
            Language::Russian
        } else {
            Language::English
        }
    }
}
