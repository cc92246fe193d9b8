//! A car of a list: its values, and the problems with its cells.

use std::collections::HashMap;
use std::sync::Arc;

use tongguan_language::{Language, text};
use tongguan_vocabulary::evidence::ListDoubt;

use crate::quotes::in_quotes;
use crate::values::cell::Cell;
use crate::values::fields::{Field, PlaceInTemplate, can_block_export, find_field};
use crate::values::value::Value;
use crate::values::wording::field_label;

/// A problem with a cell.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CellFault {
    /// The field's name; empty if the problem concerns the whole row.
    pub field: String,
    /// The heading of its column; empty if the problem concerns the whole row.
    pub column: String,
    /// The cell as it was written.
    pub value: String,
    /// The fault, the allowed values and the cure.
    pub reason: String,
    pub(crate) language: Language,
}

impl std::fmt::Display for CellFault {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let Self {
            column,
            value,
            reason,
            language,
            ..
        } = self;
        if column.is_empty() {
            return formatter.write_str(reason);
        }

        let value = in_quotes(value, *language);
        formatter.write_str(&text!(
            *language,
            "lists-cell-fault",
            column = column,
            value = value,
            reason = reason
        ))
    }
}

impl CellFault {
    /// True if the car must not be stored or cleared. Any other fault costs only its cell.
    pub fn blocks_registration(&self) -> bool {
        let is_required = |field: &Field| field.template == PlaceInTemplate::Required;
        self.field.is_empty()
            || can_block_export(&self.field)
            || find_field(&self.field).is_some_and(is_required)
    }
}

/// The origin of a value that no cell states directly.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct ValueSource {
    pub(crate) field: Arc<str>,
    /// The heading of the column that the value follows from; `None` for a default of the caller.
    pub(crate) column: Option<Arc<str>>,
    pub(crate) text: String,
}

/// Maximum number of characters of a cell that a source or a note repeats.
const MAX_QUOTE_CHARS: usize = 120;

/// The beginning of a long text.
pub(crate) fn abbreviate_cell(text: &str) -> String {
    match text.char_indices().nth(MAX_QUOTE_CHARS) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

/// A car of the list.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct CarRow {
    /// The line of the text or the row of the sheet, from 1.
    pub line: u64,
    /// Its cells as the user wrote them, in the order of the list's headings.
    pub written: Vec<String>,
    /// Its values; cells without information are left out.
    pub cells: Vec<Cell>,
    /// Cells that cannot be read, and problems of the whole row. [`Listing`](crate::Listing) tells which prevent an answer.
    pub faults: Vec<CellFault>,
    /// Cells that somebody should check, such as a VIN with a wrong check digit, and unreadable cells that only add detail.
    pub warnings: Vec<CellFault>,
    /// The fields of the vehicle whose values come from a sales title, not from the registration certificate.
    pub guessed_fields: Vec<&'static str>,
    /// The texts that may bar the car and were not understood.
    pub doubts: Vec<ListDoubt>,
    /// The values that its titles state, whether or not a column beat them.
    pub(crate) title_values: Vec<Cell>,
    pub(crate) sources: Vec<ValueSource>,
    /// True if the mileage is a part of a cell under an unknown heading, which must not be registered.
    pub(crate) has_unlabelled_mileage: bool,
    /// The heading of the first column of each field.
    pub(crate) headings: Arc<HashMap<Arc<str>, Arc<str>>>,
    pub(crate) language: Language,
}

impl CarRow {
    /// The value of a field.
    pub fn get(&self, field: &str) -> Option<&Value> {
        self.cells
            .iter()
            .find(|cell| &*cell.field == field)
            .map(|cell| &cell.value)
    }

    /// The text or the code of a field.
    pub(crate) fn text(&self, field: &str) -> Option<&str> {
        match self.get(field)? {
            Value::Text(text) => Some(text),
            _ => None,
        }
    }

    /// The VIN; empty if it could not be read.
    pub fn vin(&self) -> &str {
        self.text("vin").unwrap_or_default()
    }

    /// True for a value that follows from another column, such as the title, and that the user did not state.
    pub fn is_derived(&self, field: &str) -> bool {
        self.source(field)
            .is_some_and(|source| source.column.is_some())
    }

    /// The cell or the default from which the value of a field was derived; `None` if a column states it.
    pub(crate) fn source(&self, field: &str) -> Option<&ValueSource> {
        self.sources.iter().find(|source| &*source.field == field)
    }

    /// The heading of a field's column, or else the usual heading in the language of the list.
    pub(crate) fn heading(&self, field: &str) -> Arc<str> {
        let heading = self.headings.get(field).cloned();
        heading.unwrap_or_else(|| field_label(field, self.language).into())
    }

    /// Sets or replaces the value of a field.
    pub(crate) fn set(&mut self, field: &str, value: Value) {
        match self.cells.iter_mut().find(|cell| &*cell.field == field) {
            Some(cell) => cell.value = value,
            None => self.cells.push(Cell::new(field, value)),
        }
    }

    pub(crate) fn remove(&mut self, field: &str) {
        self.cells.retain(|cell| &*cell.field != field);
    }

    /// Records that the value of a field follows from a cell of another column.
    pub(crate) fn record_source(
        &mut self,
        field: &str,
        source_heading: &Arc<str>,
        source_text: &str,
    ) {
        self.sources.push(ValueSource {
            field: field.into(),
            column: Some(source_heading.clone()),
            text: abbreviate_cell(source_text),
        });
    }

    /// A problem with the value of a field, in the language of the list.
    pub(crate) fn fault(&self, field: &str, value: &str, reason: impl Into<String>) -> CellFault {
        CellFault {
            field: field.to_owned(),
            column: self.heading(field).to_string(),
            value: abbreviate_cell(value),
            reason: reason.into(),
            language: self.language,
        }
    }
}
