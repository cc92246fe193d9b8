//! Reminds the exporter of cars that lack a buyer or an invoice. The API has no task for either.

use time::{Duration, OffsetDateTime};
use tongguan_api::clearance::v1::{Car, CaseState, ListCarsRequest, Stage, StageCount, document};

use super::form_page::Link;
use crate::address;
use crate::api::ApiError;
use crate::pages::PageContext;
use crate::pages::selection::{MAX_CARS, list_cars_by_id, url_with_cars};
use crate::texts::text;

/// How long a car without a buyer is offered a contract. A car that was sold at home never gets one.
const BUYER_REMINDER_DAYS: i64 = 90;
/// The stages between licence and deregistration.
const SHIPPING_STAGES: [Stage; 3] = [Stage::DeregistrationDue, Stage::Exited, Stage::Licensed];

/// Returns one link for the cars without a buyer and one for those without an invoice, if there are any.
pub(super) async fn fetch_loose_ends(
    context: &PageContext,
    counts: &[StageCount],
) -> Result<Vec<Link>, ApiError> {
    let language = context.request.language;
    let mut links = Vec::new();

    let mut unsold = list_newest_cars(context, counts, &[Stage::Closed]).await?;
    unsold.retain(|car| needs_buyer(car, &context.user.today));
    if !unsold.is_empty() {
        links.push(Link::new(
            url_with_cars(address::MoveCars.into(), &unsold),
            text!(language, "exporter-without-buyer", count = unsold.len()),
        ));
    }

    let unbilled = list_cars_without_invoice(context, counts).await?;
    if !unbilled.is_empty() {
        links.push(Link::new(
            url_with_cars(address::Papers.into(), &unbilled),
            text!(language, "exporter-without-invoice", count = unbilled.len()),
        ));
    }
    Ok(links)
}

/// As many cars of each stage as one step takes.
async fn list_newest_cars(
    context: &PageContext,
    counts: &[StageCount],
    stages: &[Stage],
) -> Result<Vec<Car>, ApiError> {
    let mut cars = Vec::new();
    for count in counts
        .iter()
        .filter(|count| count.cars > 0 && stages.contains(&count.stage()))
    {
        let query = ListCarsRequest {
            page_size: MAX_CARS as i32,
            stage: count.stage,
            with_expired: true,
            with_invoices: true,
            only_latest: true,
            ..context.own_cars_query()
        };
        cars.extend(context.gateway.call(&query).await?.cars);
    }
    Ok(cars)
}

fn needs_buyer(car: &Car, today: &str) -> bool {
    let changed = car.update_time.map(|time| time.seconds);
    (car.sale_cancelled || car.case_state() == CaseState::Withdrawn)
        && is_within_days(changed, BUYER_REMINDER_DAYS, today)
}

/// True if `today` is at most `days` after the day of this Unix time.
pub(super) fn is_within_days(unix_seconds: Option<i64>, days: i64, today: &str) -> bool {
    let last_day = unix_seconds
        .and_then(|seconds| OffsetDateTime::from_unix_timestamp(seconds).ok())
        .and_then(|time| time.date().checked_add(Duration::days(days)));
    last_day >= tongguan_vocabulary::parse_day(today)
}

async fn list_cars_without_invoice(
    context: &PageContext,
    counts: &[StageCount],
) -> Result<Vec<Car>, ApiError> {
    let shipping = list_newest_cars(context, counts, &SHIPPING_STAGES).await?;
    let ids: Vec<&str> = shipping
        .iter()
        .filter(|car| !car.contract_id.is_empty() && car.invoice_numbers.is_empty())
        .map(|car| car.case_id.as_str())
        .take(MAX_CARS)
        .collect();

    // A company that writes its invoices elsewhere files their scans, and a list has those only with the tasks.
    let with_documents = ListCarsRequest {
        with_tasks: true,
        ..context.own_cars_query()
    };
    let mut cars = list_cars_by_id(context, &ids, with_documents).await?;
    cars.retain(|car| {
        !car.filed_documents
            .iter()
            .any(|filed| filed.kind() == document::Kind::Invoice)
    });
    Ok(cars)
}
