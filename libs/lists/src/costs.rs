//! Reads a seller's cost sheet: a small table with one cost in each row.
//!
//! [`cost_sheet_to_text`] turns any file into CSV, and [`parse_cost_sheet`] reads that text and reports all its faults at once.

mod amount;
mod faults;
mod routes;
mod rows;
mod table;
mod words;

use tongguan_charges::CostSheet;
use tongguan_language::Language;

pub use self::faults::CostSheetError;
use self::faults::Faults;
use self::table::Table;
pub use self::table::{MAX_COST_SHEET_BYTES, cost_sheet_to_text};

/// Reads a cost sheet in CSV. Its faults are described in `language`.
pub fn parse_cost_sheet(text: &str, language: Language) -> Result<CostSheet, CostSheetError> {
    let table = Table::read(text, language)?;
    let mut faults = Faults::new(language);

    table.check_headings(&mut faults);
    let rows = rows::read_rows(&table, &mut faults);
    let routes = routes::build_routes(&rows, &mut faults);

    faults.finish()?;
    Ok(CostSheet { routes })
}
