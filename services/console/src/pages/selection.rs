//! The cars that a step is taken for: those that the user selected, or else those that are ready for it.

use axum::response::Response;
use std::borrow::Borrow;
use std::collections::HashSet;
use tongguan_api::clearance::v1::{Car, ListCarsRequest, Stage, Task};
use tongguan_language::Language;

use super::exporter::selection::CarExt as _;
use crate::address::{self, Url, safe_redirect_target};
use crate::api::{ApiError, refusal_error};
use crate::api_date::ApiDate;
use crate::page::redirect_to;
use crate::pages::exporter::form_page::{FormPage, Link};
use crate::pages::{Page, PageContext, validate_id};
use crate::texts::text;

/// The most cars that the API takes in one call.
pub(super) const MAX_CARS: usize = 200;
/// The most cars of one stage that are read to find their next steps.
pub(super) const MAX_SEARCHED_CARS: usize = 10_000;
/// More ids would make the address of a call too long for a gateway in another process.
const IDS_PER_CALL: usize = 100;

/// Says that a page has only some of the cars.
#[derive(Clone)]
pub(crate) struct Portion {
    pub(crate) sentence: String,
    /// The page with the following cars; `None` after the last ones.
    pub(crate) rest: Option<Url>,
}

impl Portion {
    /// Describes the [`MAX_CARS`] cars from the index `from`; `None` if these are all.
    pub(super) fn new(page: Url, from: usize, total: usize, language: Language) -> Option<Self> {
        let end = from.saturating_add(MAX_CARS).min(total);
        (total > MAX_CARS && from < end).then(|| Self {
            sentence: text!(
                language,
                "exporter-portion",
                first = from + 1,
                last = end,
                total = total
            ),
            rest: (end < total).then(|| page.with_query(&[("from", &end.to_string())])),
        })
    }
}

/// The ids in the fields `case` of the request, each once.
pub(super) fn selected_ids(context: &PageContext) -> Result<Vec<&str>, ApiError> {
    let mut seen = HashSet::new();
    let ids: Vec<&str> = context
        .request
        .all("case")
        .filter(|id| !id.is_empty() && seen.insert(*id))
        .map(validate_id)
        .collect::<Result<_, _>>()?;

    if ids.len() > MAX_CARS {
        return Err(refusal_error(
            400,
            &text!(
                context.request.language,
                "shipping-too-many-cars",
                most = MAX_CARS
            ),
        ));
    }
    Ok(ids)
}

/// Reads the cars with these ids, the newest first. `options` says which of their parts.
pub(super) async fn list_cars_by_id(
    context: &PageContext,
    ids: &[&str],
    options: ListCarsRequest,
) -> Result<Vec<Car>, ApiError> {
    let mut cars = Vec::with_capacity(ids.len());
    for chunk in ids.chunks(IDS_PER_CALL) {
        let query = ListCarsRequest {
            page_size: MAX_CARS as i32,
            case_ids: chunk.iter().map(ToString::to_string).collect(),
            ..options.clone()
        };
        cars.extend(context.gateway.call(&query).await?.cars);
    }

    cars.sort_by(|left, right| right.case_id.cmp(&left.case_id));
    cars.dedup_by(|left, right| left.case_id == right.case_id);
    Ok(cars)
}

/// Reads the cars of these stages that are ready for a step, the earliest deadline first. If one step cannot take them all, the
/// page says so, and offers the rest.
pub(super) async fn find_ready_cars(
    context: &PageContext,
    stages: &[Stage],
    is_ready: fn(&Car) -> bool,
) -> Result<Vec<Car>, ApiError> {
    let request = &context.request;
    let mut ready = Vec::new();
    for stage in stages {
        let query = ListCarsRequest {
            page_size: MAX_CARS as i32,
            stage: (*stage).into(),
            ..context.own_cars_query()
        };
        let (cars, _) = context
            .gateway
            .list_across_pages(query, MAX_SEARCHED_CARS)
            .await?;
        if cars.iter().any(is_next_step_unknown) {
            return Err(ApiError::Unavailable);
        }
        ready.extend(cars.into_iter().filter(is_ready));
    }
    ready.sort_by_cached_key(|car| (rank_deadline(car.next_step.as_ref()), car.case_id.clone()));

    // Cars that have taken the step meanwhile shorten the list.
    let from = request
        .field("from")
        .parse()
        .ok()
        .filter(|from| *from < ready.len())
        .unwrap_or(0);
    if let Some(portion) = Portion::new(
        safe_redirect_target(&request.path),
        from,
        ready.len(),
        request.language,
    ) {
        context.portion.get_or_init(|| portion);
    }
    Ok(ready.into_iter().skip(from).take(MAX_CARS).collect())
}

/// True if the rules could not be tried on a car, because a service is down.
pub(super) fn is_next_step_unknown(car: &Car) -> bool {
    car.is_in_preparation() && !car.unreachable.is_empty()
}

pub(super) fn url_with_cars(page: Url, cars: &[impl Borrow<Car>]) -> Url {
    page.with_cars(cars.iter().map(|car| &car.borrow().case_id))
}

/// A key that sorts the earliest deadline first, and tasks without one last.
pub(super) fn rank_deadline(task: Option<&Task>) -> i32 {
    task.and_then(|task| ApiDate::from(task.due?).julian_day())
        .unwrap_or(i32::MAX)
}

/// The page of a step for which no car is ready.
pub(super) fn explain_that_no_car_is_ready(context: &PageContext) -> Response {
    let language = context.request.language;
    let mut page = FormPage::explain_obstacle(
        context,
        "cars",
        text!(language, "shipping-no-cars-for-step"),
        "",
    );
    page.links.push(Link::new(
        address::Cars,
        text!(language, "exporter-to-cars"),
    ));
    page.into_response()
}

/// Opens the page in the field `step` for the cars that were ticked.
pub(super) async fn open_step(_: address::OpenStep, context: PageContext) -> Page {
    Ok(redirect_to(
        safe_redirect_target(context.request.field("step")).with_cars(selected_ids(&context)?),
    ))
}
