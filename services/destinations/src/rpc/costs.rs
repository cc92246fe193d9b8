//! Reads the cost sheet of a request.

use std::sync::Arc;

use tongguan_answer::{PriceView, Pricing};
use tongguan_api::common::v1::CostSheet;
use tongguan_lists::CheckedCostSheet;
use tongguan_rpc::{Invalid, run_blocking};

use crate::error::Error;

/// Reads a sheet on another thread, because it may be a workbook. Each of its faults is a violation of `field`.
pub(super) async fn read_pricing(
    field: &str,
    costs: Option<CostSheet>,
    language: &str,
) -> Result<Option<Arc<Pricing>>, Error> {
    let Some(CostSheet { text, file, seller }) = costs else {
        return Ok(None);
    };

    let language = language.parse().unwrap_or_default();
    let checked = run_blocking(move || CheckedCostSheet::from_request(text, &file, language))
        .await
        .map_err(|error| Invalid::of_file(field, error.faults))?;

    Ok(Some(Arc::new(Pricing {
        sheet: checked.sheet,
        view: PriceView::of(seller),
        warnings: checked.warnings,
    })))
}
