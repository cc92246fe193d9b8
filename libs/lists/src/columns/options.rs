//! What a caller states about a file: its key column, the meaning and unit of columns, and values for all cars.
//!
//! Flags, query parameters and form fields share one syntax: `key CID`, `column 名称=title`, `unit 表显里程=万公里` and
//! `default category=M1`.

use tongguan_language::Language;

use crate::columns::Column;
use crate::proposed_setting::SettingFormat;
use crate::values::spelling::normalize;

/// A caller's settings for one file.
#[derive(Debug, Clone, Default)]
pub struct Options {
    /// The language of messages; `None` for the language of the headings.
    pub language: Option<Language>,
    /// How notes write a setting; `None` for its name and its value, such as `unit Power=hp`.
    pub format_setting: Option<SettingFormat>,
    pub(crate) key: Option<String>,
    pub(crate) reads_all_sheets: bool,
    /// The encoding of a text file; `None` if the reader is to find it.
    pub(crate) encoding: Option<&'static tongguan_text::Encoding>,
    pub(crate) mappings: Vec<ColumnMapping>,
    pub(crate) units: Vec<ColumnUnit>,
    pub(crate) defaults: Vec<StatedDefault>,
}

/// The meaning of a column.
#[derive(Debug, Clone)]
pub(crate) struct ColumnMapping {
    pub(crate) heading: String,
    /// The heading as [`normalize`] writes it.
    pub(crate) normalized_heading: String,
    /// How the column is read; `None` if it is ignored.
    pub(crate) target: Option<Column>,
}

/// The unit of the numbers in a column.
#[derive(Debug, Clone)]
pub(crate) struct ColumnUnit {
    pub(crate) heading: String,
    pub(crate) unit: String,
}

/// A value for all cars, as it was written.
#[derive(Debug, Clone)]
pub(crate) struct StatedDefault {
    /// Its line in the file; 0 for a default of the caller.
    pub(crate) line: u64,
    pub(crate) column: Column,
    pub(crate) text: String,
}

impl Options {
    /// These settings without those about some columns.
    pub(crate) fn without_headings(&self, is_left_out: impl Fn(&str) -> bool) -> Self {
        let mut options = self.clone();
        options.key.take_if(|heading| is_left_out(heading));
        options
            .mappings
            .retain(|mapping| !is_left_out(&mapping.heading));
        options.units.retain(|unit| !is_left_out(&unit.heading));
        options
    }

    /// True if the caller has said what the column with this heading is.
    pub(crate) fn names_column(&self, heading: &str) -> bool {
        self.mappings
            .iter()
            .any(|mapping| mapping.normalized_heading == normalize(heading))
    }

    /// True if the caller has named a column for this field.
    pub(crate) fn sets_column_as(&self, field: &str) -> bool {
        self.mappings
            .iter()
            .flat_map(|mapping| &mapping.target)
            .any(|column| &*column.field == field)
    }

    /// The highest column that a setting names by its number, as `#2`. Only a file without headings is addressed so.
    pub(crate) fn highest_column_number(&self) -> Option<usize> {
        self.mappings
            .iter()
            .filter_map(|mapping| mapping.heading.strip_prefix('#')?.parse().ok())
            .max()
    }
}
