//! Page of a car list: progress of the job, and the answers, filtered and sorted.

use std::sync::Arc;

use askama::Template;
use tongguan_api::gateway::v1::{
    CancelReadinessJobRequest, ReadinessJob, RetryReadinessJobRequest,
};

use super::{Page, PageContext, validate_id};
use crate::address;
use crate::answers::{AnswerKind, CarAnswerExt as _};
use crate::api::ApiError;
use crate::car_list::{self, AnsweredList, CarFilter, CarOrder, ListedCar};
use crate::content::download_response;
use crate::page::{Layout, redirect_to, render_page};
use crate::recent_lists;
use crate::texts::text;
use crate::url_encoding::percent_encode;

/// Cars per page.
pub(super) const PAGE_SIZE: usize = 100;
/// Maximum number of cars that the pages of a list show. The workbook has all of them.
const MAX_CARS: usize = 50_000;
pub(super) const WORKBOOK_TYPE: &str =
    "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

#[derive(Template)]
#[template(path = "list.html")]
struct ListPage<'a> {
    layout: Layout,
    /// Name of the file; empty if it is not known.
    name: String,
    /// How the columns were understood.
    notes: &'a [String],
    /// True if the job has more cars than the pages show.
    is_cut: bool,
    /// True if the list names destinations.
    has_destinations: bool,
    job: &'a str,
    done: bool,
    /// When the job last changed.
    time: Option<pbjson_types::Timestamp>,
    rows: u64,
    rows_done: u64,
    incomplete: u64,
    total: usize,
    counts: Vec<(&'static str, usize)>,
    missing: &'a [(String, usize)],
    markets: Vec<(&'a str, &'a str)>,
    car_filter: CarFilter,
    cars: Vec<&'a ListedCar>,
    page: usize,
    found: usize,
    from: usize,
    to: usize,
}

impl ListPage<'_> {
    fn caveats(&self) -> String {
        let answers = self.cars.iter().map(|car| &car.answer);
        tongguan_answer::list_caveats(answers, self.layout.locale.language).join(" ")
    }

    fn filter_label(&self, code: &'static str) -> &'static str {
        let locale = &self.layout.locale;
        match AnswerKind::ALL.into_iter().find(|kind| kind.code() == code) {
            Some(kind) => kind.label(locale),
            None => locale.short_answer_label(code),
        }
    }

    /// Link to the same list with another answer or page.
    fn link_to(&self, answer: &str, page: usize) -> String {
        let car_filter = &self.car_filter;
        let sort = car_filter.order.code();
        format!(
            "{}?answer={}&market={}&text={}&sort={sort}&page={page}",
            address::List(self.job),
            percent_encode(answer),
            percent_encode(&car_filter.market),
            percent_encode(&car_filter.text)
        )
    }
}

/// Reads a job and its cars: all cars if the job is done, otherwise only the first ones.
async fn fetch_job_with_cars(
    context: &PageContext,
    job: &str,
) -> Result<(ReadinessJob, Arc<AnsweredList>), ApiError> {
    let job = validate_id(job)?;
    // This call also checks whether the user may see the job.
    let readiness_job = context.gateway.get_job(job).await?;
    let operation = readiness_job.operation.clone().unwrap_or_default();

    let language = context.request.language;
    if !operation.done {
        let first = car_list::fetch_cars(&context.gateway, job, language, PAGE_SIZE).await?;
        return Ok((readiness_job, Arc::new(AnsweredList::from(first))));
    }

    let tag = format!("{job} {} {:?}", language.code(), operation.update_time);
    let cached = context.console.list_cache.get(&tag);
    let list = if let Some(list) = cached {
        list
    } else {
        let cars = car_list::fetch_cars(&context.gateway, job, language, MAX_CARS).await?;
        context.console.list_cache.insert(tag, cars)
    };
    Ok((readiness_job, list))
}

/// Shows the answers for an uploaded list of cars: the progress of its check, counts by answer, and one page of the filtered
/// cars.
pub(super) async fn show_list(address::List(job): address::List, context: PageContext) -> Page {
    let (readiness_job, list) = fetch_job_with_cars(&context, &job).await?;
    let cars = &list.cars;
    let request = &context.request;
    let car_filter = CarFilter {
        answer: request.field("answer").to_owned(),
        market: request.field("market").to_ascii_uppercase(),
        text: request.field("text").to_owned(),
        order: CarOrder::from_code(request.field("sort")),
    };
    let matching = car_filter.select_cars(cars);

    let last = matching.len().saturating_sub(1) / PAGE_SIZE;
    let page = request
        .field("page")
        .parse::<usize>()
        .unwrap_or_default()
        .min(last);
    let from = page * PAGE_SIZE;
    let shown: Vec<&ListedCar> = matching
        .iter()
        .skip(from)
        .take(PAGE_SIZE)
        .copied()
        .collect();

    let uploaded = recent_lists::read_from_cookie(&context)
        .into_iter()
        .find(|list| list.job == job);
    let operation = readiness_job.operation.clone().unwrap_or_default();
    let file = readiness_job.list.clone().unwrap_or_default();
    let name = uploaded.map_or(file.name, |list| list.name);

    Ok(render_page(&ListPage {
        layout: context.layout("home"),
        name,
        notes: &file.notes,
        is_cut: readiness_job.rows > MAX_CARS as u64,
        has_destinations: cars.iter().any(|car| !car.destination.is_empty()),
        job: &job,
        done: operation.done,
        time: operation.update_time,
        rows: readiness_job.rows,
        rows_done: readiness_job.rows_done,
        incomplete: readiness_job.rows_incomplete,
        total: cars.len(),
        counts: car_filter.count_answers(cars),
        missing: &list.missing,
        markets: market_columns(&readiness_job, cars),
        car_filter,
        page,
        found: matching.len(),
        from: (from + 1).min(matching.len()),
        to: from + shown.len(),
        cars: shown,
    }))
}

/// Code and name of each market that has a column.
fn market_columns<'a>(job: &'a ReadinessJob, cars: &'a [ListedCar]) -> Vec<(&'a str, &'a str)> {
    let Some(answered) = cars.iter().find(|car| !car.answer.markets.is_empty()) else {
        return Vec::new();
    };

    // A car's own destination has a column of its own, unless the job asks every car for that market.
    answered
        .answer
        .markets
        .iter()
        .filter(|answer| {
            answer.market != answered.destination || job.markets.contains(&answer.market)
        })
        .map(|answer| (answer.market.as_str(), answer.name.as_str()))
        .collect()
}

/// The user's rows with their answers, as the gateway writes them.
pub(super) async fn download_workbook(
    address::ListWorkbook(job): address::ListWorkbook,
    context: PageContext,
) -> Page {
    let job = validate_id(&job)?;
    let workbook = context.gateway.get_result_workbook(job).await?;
    Ok(download_response(
        WORKBOOK_TYPE,
        "tongguan-answers.xlsx",
        workbook,
    ))
}

/// Retries the cars that wait for an unavailable service.
pub(super) async fn retry_job(
    address::RetryList(job): address::RetryList,
    context: PageContext,
) -> Page {
    let request = RetryReadinessJobRequest {
        job: validate_id(&job)?.to_owned(),
        ..Default::default()
    };
    context.post_idempotent_change(&request).await?;
    Ok(redirect_to(address::List(job)))
}

pub(super) async fn cancel_job(
    address::CancelList(job): address::CancelList,
    context: PageContext,
) -> Page {
    let request = CancelReadinessJobRequest {
        job: validate_id(&job)?.to_owned(),
        ..Default::default()
    };
    context.post_idempotent_change(&request).await?;
    Ok(redirect_to(address::List(job)))
}
