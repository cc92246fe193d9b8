//! The rows of a checked list that one page offers.

use tongguan_api::gateway::v1::{ReadReadinessResultsRequest, ReadinessRow};

use crate::address::{self, Url};
use crate::api::ApiError;
use crate::pages::PageContext;
use crate::pages::selection::{MAX_SEARCHED_CARS, Portion};
use crate::texts::text;

/// A longer list is a stock, of which only some cars are sold.
pub(super) const MAX_ROWS_OF_SALE: usize = 50;
/// Rows on a page of a stock.
const PAGE_ROWS: usize = 30;
/// A shorter word could be a part of any VIN.
const MIN_NUMBER_CHARACTERS: usize = 5;

pub(super) struct RowPage {
    pub(super) rows: Vec<ReadinessRow>,
    /// `None` if the page has the whole list.
    pub(super) portion: Option<Portion>,
}

fn count_rows_per_page(total: usize) -> usize {
    if total > MAX_ROWS_OF_SALE {
        PAGE_ROWS
    } else {
        MAX_ROWS_OF_SALE
    }
}

pub(super) fn read_first_row(context: &PageContext) -> usize {
    context.request.field("from").parse().unwrap_or(0)
}

fn url_of_page(context: &PageContext, job: &str) -> Url {
    let fields = ["contract", "text"].map(|name| (name, context.request.field(name)));
    Url::from(address::TakeOn(job)).with_query(&fields)
}

/// Says which rows a page without a search has.
pub(super) fn describe_portion(context: &PageContext, job: &str, total: usize) -> Option<Portion> {
    let from = read_first_row(context);
    let shown = from..from.saturating_add(count_rows_per_page(total));
    Portion::new(
        url_of_page(context, job),
        shown,
        total,
        context.request.language,
    )
}

pub(super) async fn fetch_page(
    context: &PageContext,
    job: &str,
    total: usize,
) -> Result<RowPage, ApiError> {
    let search = context.request.field("text").to_uppercase();
    let from = read_first_row(context);
    let max_rows = if search.is_empty() {
        count_rows_per_page(total)
    } else {
        MAX_SEARCHED_CARS
    };
    let query = ReadReadinessResultsRequest {
        job: job.to_owned(),
        short: true,
        cells: true,
        language: context.request.language.code().to_owned(),
        first_row: from as u64,
        max_rows: max_rows as u64,
    };

    let mut rows = Vec::new();
    let mut end = from;
    let take_row = |row: ReadinessRow| {
        end = row.row as usize + 1;
        if matches_search(&row, &search) {
            rows.push(row);
        }
        rows.len() < count_rows_per_page(total)
    };
    context.gateway.read_stream(&query, take_row).await?;

    let portion = if search.is_empty() {
        describe_portion(context, job, total)
    } else {
        Some(Portion {
            sentence: text!(
                context.request.language,
                "exporter-take-on-found",
                count = rows.len(),
                first = from.saturating_add(1),
                last = end
            ),
            rest: (end < total)
                .then(|| url_of_page(context, job).with_query(&[("from", &end.to_string())])),
        })
    };
    Ok(RowPage { rows, portion })
}

/// True if the row has all words of the search, or if any word is a part of its VIN or stock number.
fn matches_search(row: &ReadinessRow, search: &str) -> bool {
    let numbers = row
        .readiness
        .as_ref()
        .map(|car| format!("{} {}", car.vin, car.key));
    let numbers = numbers.unwrap_or_default().to_uppercase();
    let name = row
        .source
        .as_ref()
        .map_or_default(|source| source.name.to_uppercase());

    let words = search.split(|sign: char| sign.is_whitespace() || ",，、;；".contains(sign));
    words
        .clone()
        .all(|word| name.contains(word) || numbers.contains(word))
        || words
            .filter(|word| word.len() >= MIN_NUMBER_CHARACTERS)
            .any(|word| numbers.contains(word))
}
