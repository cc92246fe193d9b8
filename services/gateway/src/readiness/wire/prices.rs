//! The cost sheet of a request, and the rows that a buyer may see.

use tongguan_api::common::v1::{CostSheet, Problem};
use tongguan_api::gateway::v1 as pb;
use tongguan_language::{Language, text};
use tongguan_lists::{CheckedCostSheet, find_unread_purchase_price, remove_prices_from_title};
use tongguan_rpc::Invalid;

use crate::Error;
use crate::readiness::domain::ParsedListDetails;

/// Refuses a faulty sheet before any car is checked, and returns a good one as text. It may be a workbook, so it is read on
/// another thread.
pub(crate) async fn check_cost_sheet(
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

/// Refuses to add costs to another price of a list that also has the purchase price.
pub(crate) fn check_purchase_price_is_read(
    list: &ParsedListDetails,
    language: Language,
) -> Result<(), Invalid> {
    let read_columns = list.columns.iter().map(|column| column.index as usize);
    let Some(heading) = find_unread_purchase_price(&list.headings, read_columns) else {
        return Ok(());
    };

    let fault = text!(language, "costs-fault-purchase-column", heading = heading);
    Err(Invalid::of_field("job", vec![fault]))
}

/// Removes every text that may quote the seller's list, which has the purchase price. Even the seller gets the title without
/// a price, because the text to send begins with it.
pub(crate) fn hide_purchase_price(row: &mut pb::ReadinessRow, is_for_seller: bool) {
    if let Some(source) = &mut row.source {
        source.name = remove_prices_from_title(&source.name);
    }
    if is_for_seller {
        return;
    }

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
