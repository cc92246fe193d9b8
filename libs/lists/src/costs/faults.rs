//! Collects the faults of a cost sheet, each with its line.

use std::collections::BTreeSet;

use tongguan_language::{Language, text};

use crate::error::ListError;
use crate::quotes::in_quotes;

/// A message repeats at most this many characters of a cell.
const MAX_QUOTED_CHARS: usize = 40;

/// A cost sheet that cannot be used.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{}", faults.join("\n"))]
pub struct CostSheetError {
    /// Each fault as a sentence, in the order of the lines.
    pub faults: Vec<String>,
}

impl CostSheetError {
    /// A fault of the whole file.
    pub(super) fn of_file(fault: impl Into<String>) -> Self {
        Self {
            faults: vec![fault.into()],
        }
    }
}

impl From<ListError> for CostSheetError {
    fn from(error: ListError) -> Self {
        Self::of_file(error.to_string())
    }
}

/// A cell as the user wrote it, with its place.
#[derive(Debug, Clone, Copy)]
pub(super) struct SheetCell<'a> {
    pub(super) line: u64,
    pub(super) heading: &'a str,
    pub(super) text: &'a str,
}

/// The faults that were found so far. A line that several routes share has each fault once.
pub(super) struct Faults {
    pub(super) language: Language,
    by_line: BTreeSet<(u64, String)>,
}

impl Faults {
    pub(super) fn new(language: Language) -> Self {
        Self {
            language,
            by_line: BTreeSet::new(),
        }
    }

    pub(super) fn add(&mut self, line: u64, fault: impl Into<String>) {
        self.by_line.insert((line, fault.into()));
    }

    pub(super) fn add_for_cell(&mut self, cell: SheetCell<'_>, reason: &str) {
        let fault = text!(
            self.language,
            "lists-cell-fault",
            column = cell.heading,
            value = self.quote(cell.text),
            reason = reason
        );
        self.add(cell.line, fault);
    }

    /// The value of a cell, or `None` after its fault was added.
    pub(super) fn check<T>(&mut self, cell: SheetCell<'_>, value: Result<T, String>) -> Option<T> {
        value
            .map_err(|reason| self.add_for_cell(cell, &reason))
            .ok()
    }

    /// The beginning of a user's text, in quotation marks.
    pub(super) fn quote(&self, text: &str) -> String {
        let beginning: String = text.chars().take(MAX_QUOTED_CHARS).collect();
        in_quotes(&beginning, self.language)
    }

    pub(super) fn finish(self) -> Result<(), CostSheetError> {
        if self.by_line.is_empty() {
            return Ok(());
        }

        let describe = |(line, fault)| {
            text!(
                self.language,
                "lists-line-fault",
                line = line,
                fault = fault
            )
        };
        Err(CostSheetError {
            faults: self.by_line.into_iter().map(describe).collect(),
        })
    }
}
