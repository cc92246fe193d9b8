//! The cost sheet of `tongguan check`.

use std::fs::File;
use std::io::Read as _;
use std::path::{Path, PathBuf};

use clap::Args;
use tongguan_answer::{PriceView, Pricing};
use tongguan_api::common::v1::CostSheet;
use tongguan_language::Language;
use tongguan_lists::{CheckedCostSheet, CostSheetError, MAX_COST_SHEET_BYTES};

use crate::cli::{CommandError, join_texts, output};

/// Options for the price to the door.
#[derive(Debug, Clone, Default, Args)]
#[command(next_help_heading = "The price to the door")]
pub(super) struct CostArgs {
    /// Your cost sheet (.csv, .xlsx, …): adds FOB, CIF and landed price. docs/costs.csv is an example.
    ///
    /// The output is meant for the buyer, and shows no purchase price. See docs/guides/prices.md.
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

    /// The cost sheet for answers in this process.
    pub(super) fn read_pricing(&self, language: Language) -> Result<Option<Pricing>, CommandError> {
        Ok(self.read_sheet(language)?.map(|checked| Pricing {
            sheet: checked.sheet,
            view: PriceView::of(self.seller),
            warnings: checked.warnings,
        }))
    }

    /// The cost sheet for a request to a running suite.
    pub(super) fn read_for_request(
        &self,
        language: Language,
    ) -> Result<Option<CostSheet>, CommandError> {
        Ok(self.read_sheet(language)?.map(|checked| CostSheet {
            text: checked.text,
            seller: self.seller,
            ..CostSheet::default()
        }))
    }

    /// Prints the warnings to the error output, which the buyer does not get. The error has every fault of the sheet, each on a line of its own.
    fn read_sheet(&self, language: Language) -> Result<Option<CheckedCostSheet>, CommandError> {
        let Some(path) = self.path() else {
            return Ok(None);
        };

        // One byte more than the limit is enough to refuse a file.
        let mut bytes = Vec::new();
        File::open(path)
            .and_then(|file| {
                file.take(MAX_COST_SHEET_BYTES as u64 + 1)
                    .read_to_end(&mut bytes)
            })
            .map_err(CommandError::file_error_mapper(path))?;

        let checked =
            CheckedCostSheet::from_file(&bytes, language).map_err(sheet_error_mapper(path))?;
        for warning in &checked.warnings {
            output::print_notice(&format!("{}: {warning}", path.display()));
        }
        Ok(Some(checked))
    }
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
