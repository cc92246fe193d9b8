//! Reads a seller's cost sheet: a small table with one cost in each row.
//!
//! Any file is first turned into CSV. [`CheckedCostSheet::from_text`] reads that text and reports all its faults at once.
//!
//! A column decides what a row means. A name or a remark that says otherwise raises a warning, and its route
//! then gives no price.

mod amount;
mod choices;
mod double_counting;
mod faults;
mod items;
mod kinds;
mod rate;
mod routes;
mod rows;
mod table;
mod words;

use tongguan_charges::CostSheet;
use tongguan_language::{Language, text};

pub use self::faults::CostSheetError;
use self::faults::Faults;
pub use self::table::MAX_COST_SHEET_BYTES;
use self::table::{Table, cost_sheet_to_text};

/// A cost sheet without faults.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CheckedCostSheet {
    /// The sheet as CSV, which is quicker to read again than a workbook.
    pub text: String,
    /// Its routes.
    pub sheet: CostSheet,
    /// A sentence for each doubt, in the order of the lines. Only the seller may read them.
    pub warnings: Vec<String>,
}

impl CheckedCostSheet {
    /// Reads a workbook, or CSV in any encoding.
    pub fn from_file(file: &[u8], language: Language) -> Result<Self, CostSheetError> {
        Self::from_text(cost_sheet_to_text(file, language)?, language)
    }

    /// Reads the sheet of a request, which has either a text or a file.
    pub fn from_request(
        text: String,
        file: &[u8],
        language: Language,
    ) -> Result<Self, CostSheetError> {
        match (text.is_empty(), file.is_empty()) {
            (false, true) => Self::from_text(text, language),
            (true, false) => Self::from_file(file, language),
            _ => Err(CostSheetError::of_file(text!(
                language,
                "costs-fault-text-or-file"
            ))),
        }
    }

    /// Reads CSV. Faults and warnings are described in `language`.
    pub fn from_text(text: String, language: Language) -> Result<Self, CostSheetError> {
        let mut table = Table::read(&text, language)?;
        let mut faults = Faults::new(language);

        table.remove_comments(&mut faults);
        table.check_headings(&mut faults);
        let rows = rows::read_rows(&table, &mut faults);
        let routes = routes::build_routes(&rows, &mut faults);

        Ok(Self {
            text,
            sheet: CostSheet { routes },
            warnings: faults.finish()?,
        })
    }
}
