//! Converts jobs to and from proto, and stored cars and answers to and from proto3 JSON (in packed jobs: protobuf).

mod canonical;
pub(crate) mod storage_format;
mod wordless;

pub(crate) use canonical::{encode_listing_canonically, encode_sorted_fields};

use std::mem::take;
use std::time::Duration;

use serde_json::Value;
use tongguan_access::Caller;
use tongguan_answer::CarAnswer;
use tongguan_api::common::v1::CostSheet;
use tongguan_api::common::v1::Operation;
use tongguan_api::gateway::v1 as pb;
use tongguan_language::Language;
use tongguan_rpc::{Invalid, Violations, wire};
use tongguan_vocabulary::FieldFault;
use uuid::Uuid;

use super::lists::encode_car_list;
use super::{MAX_LISTINGS, encode_readiness_row, parse_listing_with_reference, parse_markets};
use crate::Error;
use crate::idempotency::{
    IdempotencyKey, parse_idempotency_key, parse_idempotency_key_with_encoded_request,
};
use crate::paging::PageRequest;
use crate::readiness::domain::{
    CheckedRow, CurrentBasis, Job, JobState, JobUploadPart, ParsedListDetails,
};
use crate::readiness::peers::{CarReadiness, Listing};

/// The response header that says whether a job will have more results.
pub(crate) const MORE_ROWS_HEADER: &str = "tongguan-more-rows";

/// A new job: its idempotency key, markets and encoded cars, and whether more cars follow.
pub(crate) struct JobSubmission {
    pub(crate) key: IdempotencyKey,
    pub(crate) markets: Vec<String>,
    pub(crate) rows: Vec<Vec<u8>>,
    pub(crate) open: bool,
}

/// Validates a request for a new job, and encodes its cars for storage.
pub(crate) fn parse_start_request(
    mut request: pb::StartReadinessJobRequest,
) -> Result<JobSubmission, Invalid> {
    const LISTINGS_FIELD: u32 = 3;

    let mut violations = Violations::default();
    let request_id = take(&mut request.request_id);
    let count = request.listings.len();
    let rows = encode_listings(take(&mut request.listings));

    // A repeated request must give the same bytes, so it is put together again around the canonically encoded listings.
    let trailing_fields = pb::StartReadinessJobRequest {
        more: take(&mut request.more),
        ..Default::default()
    };
    let canonical =
        canonical::encode_with_preencoded_field(&request, LISTINGS_FIELD, &rows, &trailing_fields);
    let key = parse_idempotency_key_with_encoded_request(&mut violations, request_id, canonical);

    let markets = parse_markets(&mut violations, request.markets);
    check_listing_count(&mut violations, count);
    let empty = rows.is_empty() && !trailing_fields.more;
    violations.check(!empty, "listings", || {
        FieldFault::required("is empty; send cars, or set `more` if they follow later")
    });
    violations.finish()?;

    Ok(JobSubmission {
        key,
        markets,
        rows,
        open: trailing_fields.more,
    })
}

/// Reads a further part of a job, with its idempotency key.
pub(crate) fn parse_add_cars_request(
    mut request: pb::AddToReadinessJobRequest,
) -> Result<(IdempotencyKey, JobUploadPart), Invalid> {
    const LISTINGS_FIELD: u32 = 4;

    let mut violations = Violations::default();

    let request_id = take(&mut request.request_id);
    let count = request.listings.len();
    let rows = encode_listings(take(&mut request.listings));

    // A repeated request must give the same bytes, so it is put together again around the canonically encoded listings.
    let trailing_fields = pb::AddToReadinessJobRequest {
        more: take(&mut request.more),
        ..Default::default()
    };
    let canonical =
        canonical::encode_with_preencoded_field(&request, LISTINGS_FIELD, &rows, &trailing_fields);
    let key = parse_idempotency_key_with_encoded_request(&mut violations, request_id, canonical);

    let job = parse_job_name(&mut violations, &request.job);
    check_listing_count(&mut violations, count);

    let part = job.map(|job| JobUploadPart {
        job,
        first: Some(request.first_row),
        rows,
        open: trailing_fields.more,
    });
    Ok((key, violations.finish_with(part)?))
}

/// Reads a request for another try of incomplete cars, with its idempotency key.
pub(crate) fn parse_retry_request(
    mut request: pb::RetryReadinessJobRequest,
) -> Result<(IdempotencyKey, Uuid), Invalid> {
    let mut violations = Violations::default();
    let request_id = take(&mut request.request_id);
    let key = parse_idempotency_key(&mut violations, request_id, &request);
    let job = parse_job_name(&mut violations, &request.job);
    Ok((key, violations.finish_with(job)?))
}

/// Reads a request to run a job again, with its idempotency key.
pub(crate) fn parse_rerun_request(
    request: pb::RerunReadinessJobRequest,
) -> Result<(IdempotencyKey, Uuid), Invalid> {
    let pb::RerunReadinessJobRequest { job, request_id } = request;
    parse_retry_request(pb::RetryReadinessJobRequest { job, request_id })
}

pub(crate) fn parse_job_id(name: &str) -> Result<Uuid, Invalid> {
    let mut violations = Violations::default();
    let id = parse_job_name(&mut violations, name);
    violations.finish_with(id)
}

fn parse_job_name(violations: &mut Violations, name: &str) -> Option<Uuid> {
    let id = name
        .strip_prefix("readinessJobs/")
        .or_else(|| name.strip_prefix("operations/"));
    violations.parse("job", id.unwrap_or(name))
}

/// Encodes cars for storage. Each car is validated later by itself, when the worker checks it.
fn encode_listings(listings: Vec<pb::Listing>) -> Vec<Vec<u8>> {
    listings
        .into_iter()
        .take(MAX_LISTINGS)
        .map(encode_listing_canonically)
        .collect()
}

fn check_listing_count(violations: &mut Violations, count: usize) {
    violations.check(count <= MAX_LISTINGS, "listings", || {
        FieldFault::too_many(
            MAX_LISTINGS,
            format!("has {count} cars, at most {MAX_LISTINGS} are taken"),
        )
    });
}

/// Validates a car that a job has stored as JSON, and returns it with the caller's reference for it.
pub(crate) fn parse_stored_json_listing(stored: Value) -> (String, Result<Listing, Error>) {
    match serde_json::from_value::<pb::Listing>(stored) {
        Ok(listing) => parse_listing_with_reference(listing),
        Err(error) => (
            String::new(),
            Err(tongguan_storage::Error::corrupt("readiness_rows.listing", error).into()),
        ),
    }
}

/// Returns whether an answer refuses its car, and whether it is incomplete. If a service was unavailable, the car is not refused
/// but checked again.
fn flags_for_checked_car(answer: &Result<CarReadiness, Error>) -> RowFlags {
    let incomplete = match answer {
        Ok(readiness) => readiness.has_unreachable_service(),
        Err(error) => error.is_peer_outage(),
    };
    RowFlags {
        refused: answer.is_err() && !incomplete,
        incomplete,
    }
}

/// How a checked car counts in the totals of its job.
struct RowFlags {
    refused: bool,
    incomplete: bool,
}

pub(crate) fn encode_checked_row_as_json(
    row_number: u64,
    key: String,
    answer: Result<CarReadiness, Error>,
) -> CheckedRow {
    let RowFlags {
        refused,
        incomplete,
    } = flags_for_checked_car(&answer);
    let row = encode_readiness_row(row_number, key, answer);

    CheckedRow {
        answer: serde_json::to_value(row).unwrap_or_default(),
        refused,
        incomplete,
    }
}

pub(crate) fn row_from_json(stored: Value) -> Result<pb::ReadinessRow, Error> {
    serde_json::from_value(stored)
        .map_err(|error| tongguan_storage::Error::corrupt("readiness_rows.answer", error).into())
}

/// Returns the line, cells and notes of the uploaded spreadsheet row from which a listing was made. The listing is stored JSON.
pub(crate) fn spreadsheet_row_of_json_listing(listing: String) -> Option<pb::ListRow> {
    #[derive(serde::Deserialize)]
    struct OnlySource {
        source: Option<pb::ListRow>,
    }

    serde_json::from_str::<OnlySource>(&listing).ok()?.source
}

/// Options for reading the results of a job.
#[derive(Clone, Copy)]
pub(crate) struct ResultOptions {
    pub(crate) job: Uuid,
    pub(crate) first_row: u64,
    pub(crate) max_rows: Option<u64>,
    pub(crate) short: bool,
    /// True if rows of a car list come with their cells.
    pub(crate) cells: bool,
    /// Without a language, short answers have only codes.
    pub(crate) language: Option<Language>,
}

pub(crate) fn parse_results_request(
    request: &pb::ReadReadinessResultsRequest,
) -> Result<ResultOptions, Invalid> {
    let mut violations = Violations::default();
    let job = parse_job_name(&mut violations, &request.job);
    let language = violations.optional_parse("language", &request.language);
    violations.finish_with(job.map(|job| ResultOptions {
        job,
        first_row: request.first_row,
        max_rows: Some(request.max_rows).filter(|rows| *rows > 0),
        short: request.short,
        cells: request.cells,
        language,
    }))
}

/// Validates a request for prices. Only the seller gets the cells.
pub(crate) fn parse_price_request(
    request: pb::PriceReadinessResultsRequest,
) -> Result<(ResultOptions, CostSheet), Invalid> {
    let mut violations = Violations::default();
    let job = parse_job_name(&mut violations, &request.job);
    let language = violations.optional_parse("language", &request.language);
    let costs = violations.required("costs", request.costs);

    violations.finish_with(job.zip(costs).map(|(job, costs)| {
        let options = ResultOptions {
            job,
            first_row: request.first_row,
            max_rows: Some(request.max_rows).filter(|rows| *rows > 0),
            short: true,
            cells: costs.seller,
            language,
        };
        (options, costs)
    }))
}

/// Takes the short answers out of the rows. A row without one gives an empty answer.
pub(crate) fn take_short_answers(rows: &mut [pb::ReadinessRow]) -> Vec<CarAnswer> {
    rows.iter_mut()
        .map(|row| row.readiness.as_mut()?.answer.take())
        .map(Option::unwrap_or_default)
        .collect()
}

/// Puts answers back into their rows, except those of refused cars, which have none.
pub(crate) fn put_back_short_answers(rows: &mut [pb::ReadinessRow], answers: Vec<CarAnswer>) {
    for (row, answer) in rows.iter_mut().zip(answers) {
        if row.problem.is_none()
            && let Some(readiness) = &mut row.readiness
        {
            readiness.answer = Some(answer);
        }
    }
}

/// Shortens a row to the short answer and what identifies the car. Without a language, only codes, dates and missing facts
/// remain, for lists of a million cars.
pub(crate) fn shorten_row(row: &mut pb::ReadinessRow) {
    let Some(readiness) = row.readiness.take() else {
        return;
    };

    let mut readiness = super::to_short_readiness(readiness);
    // The caller's own reference is enough to identify the car. The key of a list's row may be just its line.
    if !readiness.key.is_empty() && row.source.is_none() {
        readiness.vin.clear();
    }
    if let Some(answer) = &mut readiness.answer
        && answer.language.is_empty()
    {
        wordless::minimise_answer_for_programs(answer);
        readiness.contradictions.clear();
    }

    row.readiness = Some(readiness);
}

pub(crate) fn parse_list_request(
    caller: &Caller,
    request: &pb::ListReadinessJobsRequest,
) -> Result<PageRequest, Error> {
    let query = ["jobs", caller.tenant.as_str()];
    PageRequest::parse(&query, &request.page_token, request.page_size, 1_000)
}

pub(crate) fn encode_job_page(
    page: &PageRequest,
    jobs: Vec<Job>,
    current: Option<&CurrentBasis>,
) -> pb::ListReadinessJobsResponse {
    let (jobs, next_page_token) = page.cut_to_page_with_next_token(jobs, |last| last.id);

    pb::ListReadinessJobsResponse {
        jobs: jobs
            .into_iter()
            .map(|job| encode_job_with_details(job, ParsedListDetails::default(), current))
            .collect(),
        next_page_token,
    }
}

/// Converts a job without the headings and notes of its list.
pub(crate) fn encode_job(job: Job) -> pb::ReadinessJob {
    encode_job_with_details(job, ParsedListDetails::default(), None)
}

/// Converts a job. With the `current` versions of the rules, it says whether it is outdated.
pub(crate) fn encode_job_with_details(
    job: Job,
    details: ParsedListDetails,
    current: Option<&CurrentBasis>,
) -> pb::ReadinessJob {
    let changes = job
        .basis
        .as_ref()
        .zip(current)
        .map(|(basis, current)| basis.find_changes(current, &job.party));

    pb::ReadinessJob {
        outdated: changes
            .as_ref()
            .map(|changes| changes.rates || changes.catalogue || !changes.markets.is_empty()),
        rates_changed: changes.as_ref().is_some_and(|changes| changes.rates),
        catalogue_changed: changes.as_ref().is_some_and(|changes| changes.catalogue),
        changed_markets: changes.unwrap_or_default().markets,
        name: format!("readinessJobs/{}", job.id),
        rows: job.rows,
        rows_done: job.done,
        rows_refused: job.refused,
        rows_incomplete: job.incomplete,
        open: job.open,
        differing_rows: Vec::new(),
        operation: Some(encode_operation(&job)),
        markets: job.markets,
        list: job.list.map(|origin| encode_car_list(origin, details)),
    }
}

pub(crate) fn encode_operation(job: &Job) -> Operation {
    use tongguan_api::common::v1::operation::State;
    let (state, done) = match job.state {
        JobState::Running => (State::Running, false),
        JobState::Succeeded => (State::Succeeded, true),
        JobState::Cancelled => (State::Cancelled, true),
    };

    Operation {
        name: format!("operations/{}", job.id),
        state: state.into(),
        done,
        result: format!("readinessJobs/{}", job.id),
        error: None,
        create_time: Some(wire::timestamp(job.created)),
        update_time: Some(wire::timestamp(job.updated)),
        poll_after: (!done).then(|| Duration::from_secs(1).into()),
    }
}

#[cfg(test)]
mod tests {
    use tongguan_api::common::v1::Problem;

    use super::*;

    #[test]
    fn job_is_found_by_its_id_its_name_and_the_name_of_its_operation() {
        let id = Uuid::from_u128(7);

        for prefix in ["", "readinessJobs/", "operations/"] {
            assert_eq!(parse_job_id(&format!("{prefix}{id}")).unwrap(), id);
        }
    }

    #[test]
    fn refused_car_has_no_answer_field_in_its_result_row() {
        let row = |problem| pb::ReadinessRow {
            readiness: Some(pb::Readiness::default()),
            problem,
            ..Default::default()
        };
        let mut rows = [row(None), row(Some(Problem::default()))];

        let taken = take_short_answers(&mut rows);
        put_back_short_answers(&mut rows, taken);

        let has = |row: &pb::ReadinessRow| row.readiness.as_ref().unwrap().answer.is_some();
        assert_eq!(rows.each_ref().map(has), [true, false]);
    }
}
