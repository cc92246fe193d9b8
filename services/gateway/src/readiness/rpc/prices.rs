//! The cost sheet of a request, and the rows that a buyer may see.

use tongguan_api::common::v1::{CostSheet, Problem};
use tongguan_api::gateway::v1 as pb;
use tongguan_language::Language;
use tongguan_lists::CheckedCostSheet;
use tongguan_rpc::Invalid;

use crate::Error;

/// Refuses a faulty sheet before any car is checked, and returns a good one as text. It may be a workbook, so it is read on
/// another thread.
pub(super) async fn check_cost_sheet(
    costs: Option<CostSheet>,
    language: Option<Language>,
) -> Result<Option<CostSheet>, Error> {
    let Some(CostSheet { text, file, seller }) = costs else {
        return Ok(None);
    };

    let read = move || CheckedCostSheet::from_request(text, &file, language.unwrap_or_default());
    let checked = tokio::task::spawn_blocking(read)
        .await
        .map_err(|_| Error::Interrupted)?
        .map_err(|error| Invalid::of_field("costs", error.faults))?;

    Ok(Some(CostSheet {
        text: checked.text,
        seller,
        ..CostSheet::default()
    }))
}

/// Removes every text that may quote the seller's list, which has the purchase price.
pub(super) fn hide_list_from_buyer(row: &mut pb::ReadinessRow) {
    row.source = row.source.take().map(|source| pb::ListRow {
        line: source.line,
        name: source.name,
        destination: source.destination,
        ..pb::ListRow::default()
    });

    if let Some(problem) = &mut row.problem {
        *problem = Problem {
            reason: problem.reason,
            message: "this car has no answer; the seller's view says why".to_owned(),
            ..Problem::default()
        };
    }
}
