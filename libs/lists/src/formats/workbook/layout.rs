//! What the workbook library does not report about a sheet: hidden rows, formulas without a result, comments and number formats.
//!
//! Each kind of workbook has its own reader of layouts. One that meets damage gives `None`, and leaves the error to the library.

use std::collections::{BTreeMap, HashMap};
use std::rc::Rc;

use calamine::Dimensions;

use super::number_format::NumberFormat;

/// The layout of one sheet.
#[derive(Debug, Default)]
pub(super) struct SheetLayout {
    pub(super) merged: Vec<Dimensions>,
    /// For .xlsx, whose merged cells the library finds by reading the whole sheet again.
    pub(super) has_merged_cells: bool,
    /// Number of hidden rows that have a value.
    pub(super) hidden_rows: usize,
    pub(super) formulas_without_result: usize,
    pub(super) comments: Comments,
    /// `None` if the formats could not be read, and for .xlsx, whose formats the library reports.
    pub(super) formats: Option<CellFormats>,
}

/// The comments on the cells of a sheet.
#[derive(Debug, Default)]
pub(crate) struct Comments {
    /// Their texts by the number of their row, from 1.
    pub(crate) by_row: BTreeMap<u64, String>,
    /// True if the sheet has comments whose texts cannot be read.
    pub(crate) are_unread: bool,
}

impl Comments {
    /// Adds a piece of text to the comments of a row.
    pub(super) fn append(&mut self, row: u64, text: &str) {
        const MAX_BYTES_OF_ROW: usize = 32_768;

        let comment = self.by_row.entry(row).or_default();
        if comment.len() < MAX_BYTES_OF_ROW {
            comment.push_str(text);
        }
    }
}

/// The layouts of a workbook by the names of its sheets.
pub(super) type SheetLayouts = HashMap<String, SheetLayout>;

/// The formats of the numbers and dates of a sheet, by the first row and column of each run of repeated cells.
#[derive(Debug, Default)]
pub(super) struct CellFormats(BTreeMap<(u32, u32), Rc<NumberFormat>>);

impl CellFormats {
    pub(super) fn insert(&mut self, position: (u32, u32), format: Rc<NumberFormat>) {
        self.0.insert(position, format);
    }

    /// The format of a cell that holds a number or a date: that of the nearest run of cells that begins at or before it.
    pub(super) fn get(&self, (row, column): (u32, u32)) -> Option<&NumberFormat> {
        // Repeated rows and cells are stored once: find the last stored row at or above the cell, then its last stored
        // column at or before the cell.
        let (&(first_row, _), _) = self.0.range(..=(row, u32::MAX)).next_back()?;
        let (_, format) = self
            .0
            .range((first_row, 0)..=(first_row, column))
            .next_back()?;
        Some(format)
    }
}
