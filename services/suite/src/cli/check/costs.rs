//! The cost sheet of `tongguan check`.

use std::fs::File;
use std::io::Read as _;
use std::path::{Path, PathBuf};

use clap::Args;
use tongguan_answer::{PriceView, Pricing};
use tongguan_language::Language;
use tongguan_lists::{CostSheetError, MAX_COST_SHEET_BYTES, cost_sheet_to_text, parse_cost_sheet};

use crate::cli::{CommandError, join_texts};

/// Options for the price to the door.
#[derive(Debug, Clone, Default, Args)]
#[command(next_help_heading = "The price to the door")]
pub(super) struct CostArgs {
    /// Your cost sheet (.csv, .xlsx, …): adds FOB, CIF and landed price. docs/costs.csv is an example.
    ///
    /// The car's price is then your purchase price. Text, JSON and workbook are for the buyer, and do not show it.
    #[arg(long, value_name = "FILE")]
    costs: Option<PathBuf>,
    /// With --costs: also show the purchase price, the margin and every other line. Do not send this to a buyer.
    #[arg(long, requires = "costs")]
    seller: bool,
}

impl CostArgs {
    pub(super) fn path(&self) -> Option<&Path> {
        self.costs.as_deref()
    }

    /// Who reads the prices; `None` without a cost sheet.
    pub(super) fn view(&self) -> Option<PriceView> {
        self.costs.as_ref().map(|_| PriceView::of(self.seller))
    }

    /// True if nothing that is printed may reveal the purchase price.
    pub(super) fn is_for_buyer(&self) -> bool {
        self.view() == Some(PriceView::Buyer)
    }

    /// Reads the cost sheet. The error has every fault, each on a line of its own.
    pub(super) fn read_pricing(&self, language: Language) -> Result<Option<Pricing>, CommandError> {
        let Some((path, view)) = self.path().zip(self.view()) else {
            return Ok(None);
        };

        let text = read_text(path, language)?;
        let sheet = parse_cost_sheet(&text, language).map_err(sheet_error_mapper(path))?;
        Ok(Some(Pricing { sheet, view }))
    }
}

/// The cost sheet as CSV.
pub(super) fn read_text(path: &Path, language: Language) -> Result<String, CommandError> {
    // One byte more than the limit is enough to refuse a file.
    let mut bytes = Vec::new();
    File::open(path)
        .and_then(|file| {
            file.take(MAX_COST_SHEET_BYTES as u64 + 1)
                .read_to_end(&mut bytes)
        })
        .map_err(CommandError::file_error_mapper(path))?;

    cost_sheet_to_text(&bytes, language).map_err(sheet_error_mapper(path))
}

fn sheet_error_mapper(path: &Path) -> impl Fn(CostSheetError) -> CommandError {
    move |error| {
        let faults = error
            .faults
            .iter()
            .map(|fault| format!("{}: {fault}", path.display()));
        CommandError::Input(join_texts(faults, "\n"))
    }
}
