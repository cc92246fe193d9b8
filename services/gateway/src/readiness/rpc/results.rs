//! Streams the results of a readiness job, page by page.

use futures::{StreamExt as _, TryStreamExt as _, stream};
use tongguan_api::gateway::v1 as pb;
use tonic::metadata::MetadataValue;
use tonic::{Response, Status};

use super::ResponseStream;
use crate::Error;
use crate::readiness::jobs::{JobResultReader, StoredResult};
use crate::readiness::wire::jobs::{MORE_ROWS_HEADER, ResultOptions, storage_format};
use crate::readiness::wire::prices::{
    add_cost_warnings, check_key_of_listing, hide_purchase_price,
};
use crate::readiness::wire::readiness::add_verdicts;
use crate::readiness::wire::{jobs as wire, replace_oversized_row_with_error};

/// Maximum number of rows per page; one call gets the sentences for all of them.
const PAGE_SIZE: usize = 128;
/// Answers for single markets that get their sentences in one call. With 5 kB for both buyers, the response stays below 4 MiB.
const MAX_MARKETS_PER_PAGE: usize = 768;
/// The size of such an answer, and what each byte of a cost sheet can add to it: both buyers have each line up to three times.
const BYTES_PER_MARKET: usize = 5_000;
const BYTES_PER_BYTE_OF_SHEET: usize = 12;
/// Rows whose verdicts are computed in parallel.
const PARALLEL_ROWS: usize = 8;

/// Streams the answers, beginning with the requested row. The first one carries the warnings about the cost sheet.
pub(super) fn stream_results(
    reader: JobResultReader,
    mut options: ResultOptions,
    sheet_warnings: Vec<String>,
) -> Response<ResponseStream<pb::ReadinessRow>> {
    let more_rows = if reader.has_rows_to_come() {
        "true"
    } else {
        "false"
    };
    options.language = options.language.or(reader.list_language());

    let cursor = ResultCursor {
        reader,
        options,
        next_row: options.first_row,
        remaining: options.max_rows.unwrap_or(u64::MAX),
        buffered: Vec::new().into_iter(),
        sheet_warnings,
    };
    let pages = stream::try_unfold(cursor, |mut cursor| async move {
        let rows = cursor.next_page().await?;
        let page = (!rows.is_empty()).then(|| stream::iter(rows).map(Ok));
        Ok::<_, Status>(page.map(|page| (page, cursor)))
    });

    let mut response = Response::new(pages.try_flatten().boxed());
    response
        .metadata_mut()
        .insert(MORE_ROWS_HEADER, MetadataValue::from_static(more_rows));
    response
}

/// A position in the results of a job.
struct ResultCursor {
    reader: JobResultReader,
    options: ResultOptions,
    next_row: u64,
    /// Number of rows that the caller still wants.
    remaining: u64,
    /// Rows that were read from the store and not sent yet.
    buffered: std::vec::IntoIter<StoredResult>,
    /// Empty after the first row.
    sheet_warnings: Vec<String>,
}

impl ResultCursor {
    /// Returns the next rows; none at the end.
    async fn next_page(&mut self) -> Result<Vec<pb::ReadinessRow>, Error> {
        if self.buffered.len() == 0 && self.remaining > 0 {
            self.buffered = self
                .reader
                .read_results_from_row(self.next_row)
                .await?
                .into_iter();
        }

        // Cars with many markets get smaller pages, so that the translated answers fit into one gRPC message.
        let costs = self.reader.costs();
        let price_bytes = costs.map_or(0, |costs| costs.text.len() * BYTES_PER_BYTE_OF_SHEET);
        let max_markets =
            MAX_MARKETS_PER_PAGE * BYTES_PER_MARKET / (BYTES_PER_MARKET + price_bytes);
        let page_size = (max_markets / self.reader.max_markets_per_car()).clamp(1, PAGE_SIZE);
        let size = self.remaining.min(page_size as u64) as usize;
        let mut page: Vec<StoredResult> = self.buffered.by_ref().take(size).collect();
        if page.is_empty() {
            return Ok(Vec::new());
        }
        if costs.is_some() {
            page = self.reader.price_cars(self.next_row, page).await?;
        }
        self.next_row += page.len() as u64;
        self.remaining -= page.len() as u64;

        let reader = &self.reader;
        let options = self.options;
        let key_warnings: Vec<_> = page.iter().map(|stored| self.check_key(stored)).collect();
        let rows = page
            .into_iter()
            .map(|row| decode_stored_result(reader, row, options));
        let mut rows: Vec<_> = stream::iter(rows)
            .buffered(PARALLEL_ROWS)
            .try_collect()
            .await?;

        if let Some(language) = options.language {
            let answers = reader
                .translate_answers_to_text(wire::take_short_answers(&mut rows), language)
                .await?;
            wire::put_back_short_answers(&mut rows, answers);
        }
        if options.short {
            rows.iter_mut().for_each(wire::shorten_row);
        }
        if costs.is_some_and(|costs| !costs.seller) {
            rows.iter_mut().for_each(hide_purchase_price);
        }

        let finish_row = |(row, key_warning)| {
            let mut row = replace_oversized_row_with_error(row);
            add_cost_warnings(&mut row, self.sheet_warnings.drain(..).chain(key_warning));
            row
        };
        Ok(rows.into_iter().zip(key_warnings).map(finish_row).collect())
    }

    /// Warns the seller of a priced car whose key shows its purchase price.
    fn check_key(&self, priced: &StoredResult) -> Option<String> {
        match priced {
            StoredResult::Packed { listing, .. } if self.reader.costs()?.seller => {
                check_key_of_listing(listing, self.options.language.unwrap_or_default())
            }
            _ => None,
        }
    }
}

/// Converts a stored result of a job to a row of the API. A packed job stores no detailed verdicts, so they
/// are computed again unless only the short answer is wanted. The cells of the uploaded spreadsheet are kept only on request.
async fn decode_stored_result(
    reader: &JobResultReader,
    stored: StoredResult,
    options: ResultOptions,
) -> Result<pb::ReadinessRow, Error> {
    let mut row = match stored {
        StoredResult::Json { listing, answer } => pb::ReadinessRow {
            source: wire::spreadsheet_row_of_json_listing(listing),
            ..wire::row_from_json(answer)?
        },
        StoredResult::Packed { listing, answer } => {
            let mut answer = storage_format::decode_answer(&answer)?;
            if !options.short
                && let Some(inputs) = answer.verdict_inputs
            {
                match reader.recompute_verdicts(&listing, inputs).await? {
                    Ok(verdicts) => add_verdicts(&mut answer.row, verdicts)?,
                    Err(reason) => {
                        storage_format::add_reason_for_missing_verdicts(&mut answer.row, reason);
                    }
                }
            }
            pb::ReadinessRow {
                source: storage_format::decode_spreadsheet_row_of_listing(&listing),
                ..answer.row
            }
        }
    };

    if !options.cells
        && let Some(source) = &mut row.source
    {
        source.cells.clear();
        source.vehicle = None;
    }
    Ok(row)
}
