//! The cost sheet of a request, and the rows that a buyer may see.

use pbjson_types::Struct;
use pbjson_types::value::Kind;
use prost::Message as _;
use tongguan_api::common::v1::{CostSheet, Problem};
use tongguan_api::gateway::v1 as pb;
use tongguan_facts::Fact;
use tongguan_language::{Language, text};
use tongguan_lists::{
    CheckedCostSheet, names_purchase_price, remove_prices_from_title, warn_of_price_in_key,
};
use tongguan_rpc::{Invalid, run_blocking};

use crate::Error;
use crate::readiness::domain::ParsedListDetails;

/// The cost sheet of a request, after its check.
#[derive(Default)]
pub(crate) struct CheckedCosts {
    pub(crate) sheet: Option<CostSheet>,
    /// Empty unless the request asks for the seller's view.
    pub(crate) warnings: Vec<String>,
}

/// Refuses a faulty sheet before any car is checked, and returns a good one as text. It may be a workbook, so it is read on
/// another thread.
pub(crate) async fn check_cost_sheet(
    costs: Option<CostSheet>,
    language: Option<Language>,
) -> Result<CheckedCosts, Error> {
    let Some(CostSheet { text, file, seller }) = costs else {
        return Ok(CheckedCosts::default());
    };

    let read = move || CheckedCostSheet::from_request(text, &file, language.unwrap_or_default());
    let checked = run_blocking(read)
        .await
        .map_err(|error| Invalid::of_file("costs", error.faults))?;

    Ok(CheckedCosts {
        sheet: Some(CostSheet {
            text: checked.text,
            seller,
            ..CostSheet::default()
        }),
        warnings: if seller { checked.warnings } else { Vec::new() },
    })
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
            read_number(listing.facts.as_ref()?, fact)
        });
    }
    listing.encode_to_vec()
}

/// A warning if the key of a stored listing shows its purchase price.
pub(crate) fn check_key_of_listing(stored: &[u8], language: Language) -> Option<String> {
    let listing = pb::Listing::decode(stored).ok()?;
    warn_of_price_in_key(
        &listing.key,
        |fact| read_number(listing.facts.as_ref()?, fact),
        language,
    )
}

fn read_number(facts: &Struct, fact: Fact) -> Option<f64> {
    match facts.fields.get(fact.name())?.kind {
        Some(Kind::NumberValue(number)) => Some(number),
        _ => None,
    }
}

/// Adds warnings for the seller to a row, also to that of a car without an answer.
pub(crate) fn add_cost_warnings(
    row: &mut pb::ReadinessRow,
    warnings: impl IntoIterator<Item = String>,
) {
    for warning in warnings {
        row.readiness
            .get_or_insert_default()
            .cost_warnings
            .push(warning);
    }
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
