//! Collects the faults of a cost sheet and the warnings about it, each with its line.

use std::collections::{BTreeMap, BTreeSet};

use tongguan_language::{Language, text};

use super::words::Column;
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

/// The faults and warnings that were found so far. A line that several routes share has each of them once.
pub(super) struct Faults {
    pub(super) language: Language,
    by_line: BTreeSet<(u64, String)>,
    warnings: BTreeMap<(u64, Column), String>,
    doubtful_lines: BTreeSet<u64>,
}

impl Faults {
    pub(super) fn new(language: Language) -> Self {
        Self {
            language,
            by_line: BTreeSet::new(),
            warnings: BTreeMap::new(),
            doubtful_lines: BTreeSet::new(),
        }
    }

    pub(super) fn add(&mut self, line: u64, fault: impl Into<String>) {
        self.by_line.insert((line, fault.into()));
    }

    pub(super) fn add_for_cell(&mut self, cell: SheetCell<'_>, reason: &str) {
        self.add(cell.line, self.describe_cell(cell, reason));
    }

    /// Notes a doubt, which stops the prices of the line's routes until a column settles it.
    pub(super) fn warn(&mut self, cell: SheetCell<'_>, settled_by: Column, reason: &str) {
        self.doubtful_lines.insert(cell.line);
        self.remind(cell, settled_by, reason);
    }

    pub(super) fn has_doubt_about(&self, line: u64) -> bool {
        self.doubtful_lines.contains(&line)
    }

    /// Adds a warning that stops no price. A line keeps its first one for each column.
    pub(super) fn remind(&mut self, cell: SheetCell<'_>, settled_by: Column, reason: &str) {
        let warning = self.describe_cell(cell, reason);
        self.warnings
            .entry((cell.line, settled_by))
            .or_insert(warning);
    }

    fn describe_cell(&self, cell: SheetCell<'_>, reason: &str) -> String {
        text!(
            self.language,
            "lists-cell-fault",
            column = cell.heading,
            value = self.quote(cell.text),
            reason = reason
        )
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

    /// The warnings of a sheet without faults.
    pub(super) fn finish(self) -> Result<Vec<String>, CostSheetError> {
        let describe = |(line, fault)| {
            text!(
                self.language,
                "lists-line-fault",
                line = line,
                fault = fault
            )
        };

        if self.by_line.is_empty() {
            let warnings = self
                .warnings
                .into_iter()
                .map(|((line, _), warning)| (line, warning));
            return Ok(warnings.map(describe).collect());
        }
        Err(CostSheetError {
            faults: self.by_line.into_iter().map(describe).collect(),
        })
    }
}
