//! The cost sheet of a request, and the rows that a buyer may see.

use pbjson_types::value::Kind;
use prost::Message as _;
use tongguan_api::common::v1::{CostSheet, Problem};
use tongguan_api::gateway::v1 as pb;
use tongguan_language::{Language, text};
use tongguan_lists::{CheckedCostSheet, names_purchase_price, remove_prices_from_title};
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
        .map_err(|error| Invalid::of_file("costs", error.faults))?;

    Ok(Some(CostSheet {
        text: checked.text,
        seller,
        ..CostSheet::default()
    }))
}

/// Refuses to price a list that 0.3.0 stored without its purchase prices.
pub(crate) fn check_purchase_price_is_read(
    list: &ParsedListDetails,
    language: Language,
) -> Result<(), Invalid> {
    let is_read = list.has_both_prices
        || list
            .columns
            .iter()
            .filter_map(|column| list.headings.get(column.index as usize))
            .any(|heading| names_purchase_price(heading));
    let Some(heading) = list
        .headings
        .iter()
        .find(|heading| !is_read && names_purchase_price(heading))
    else {
        return Ok(());
    };

    let fault = text!(language, "costs-fault-purchase-column", heading = heading);
    Err(Invalid::of_file("job", vec![fault]))
}

/// Removes the prices from the title of a stored listing. Even the seller gets this title, because the text to send begins with it.
pub(crate) fn remove_prices_from_listing(stored: Vec<u8>) -> Vec<u8> {
    let Ok(mut listing) = pb::Listing::decode(stored.as_slice()) else {
        return stored;
    };

    if let Some(source) = &mut listing.source {
        source.name = remove_prices_from_title(&source.name, |fact| {
            match listing.facts.as_ref()?.fields.get(fact.name())?.kind {
                Some(Kind::NumberValue(price)) => Some(price),
                _ => None,
            }
        });
    }
    listing.encode_to_vec()
}

/// Removes every text that may quote the seller's list, which has the purchase price.
pub(crate) fn hide_purchase_price(row: &mut pb::ReadinessRow) {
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
