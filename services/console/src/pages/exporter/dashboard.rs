//! The top of an exporter's start page: what is due, or what to do first.

use askama::Template;
use futures::future::try_join_all;
use tongguan_api::clearance::v1::{
    Car, CaseState, LicenceBatch, ListCarsRequest, ListIssuedPapersRequest,
    ListLicenceBatchesRequest, Stage, licence_batch,
};

use super::cars::{StageTab, list_stage_tabs};
use super::form_page::Link;
use super::selection::MAX_CARS;
use super::steps::{StepGroup, group_by_next_step};
use super::{company, contracts};
use crate::address;
use crate::api::{ApiError, default_if_refused};
use crate::api_date::ApiDate;
use crate::locale::Locale;
use crate::pages::PageContext;
use crate::pages::shipping::url_to_revise;
use crate::texts::text;

/// Number of cars of each stage whose next steps are shown.
const CARS_PER_STAGE: u32 = 50;
/// Number of the latest invoices that are checked for a due revision. The register checks all.
const REVIEWED_INVOICES: i32 = 20;
/// How long the start page asks about an expired car. A car that was not sold after all never gets an answer.
const EXPIRY_REMINDER_DAYS: i32 = 90;
/// The stages in which somebody still has to act.
const OPEN_STAGES: [Stage; 7] = [
    Stage::Refused,
    Stage::Preparation,
    Stage::Inspection,
    Stage::LicenceApplication,
    Stage::Licensed,
    Stage::Exited,
    Stage::DeregistrationDue,
];

/// Something that is done once, before the first export.
struct OnboardingStep {
    link: Link,
    hint: &'static str,
    is_done: bool,
}

#[derive(Template)]
#[template(path = "exporter/dashboard.html")]
pub(crate) struct Dashboard {
    locale: Locale,
    can_add_cars: bool,
    is_review_waiting: bool,
    /// Empty once the exporter has a car and a complete company.
    first_steps: Vec<OnboardingStep>,
    /// Empty if there are no cars.
    stages: Vec<StageTab>,
    groups: Vec<StepGroup>,
    /// Applications that an officer returned for correction.
    returned: Vec<LicenceBatch>,
    /// The invoices that are due for revision.
    revisions: Vec<Link>,
    /// Says that some cars are not among the groups; empty if all are.
    cut_note: String,
}

impl Dashboard {
    /// Reads what an exporter's start page shows: the cars in open stages grouped by their next step, the counts by stage, and
    /// the steps for getting started.
    pub(crate) async fn fetch(context: &PageContext) -> Result<Self, ApiError> {
        let language = context.request.language;
        let query = ListCarsRequest {
            page_size: 1,
            with_expired: true,
            ..context.own_cars_query()
        };
        let overview = context.gateway.call(&query).await?;
        let has_cars = overview.counts.iter().any(|count| count.cars > 0);

        let open_counts: Vec<_> = overview
            .counts
            .iter()
            .filter(|count| count.cars > 0 && OPEN_STAGES.contains(&count.stage()))
            .collect();
        let requests: Vec<_> = open_counts
            .iter()
            .map(|count| fetch_cars_in_stage(context, count.stage()))
            .collect();
        let mut cars_by_stage = try_join_all(requests).await?;
        if overview
            .counts
            .iter()
            .any(|count| matches!(count.stage(), Stage::Expired | Stage::Closed) && count.cars > 0)
        {
            cars_by_stage.push(fetch_recently_expired_cars(context).await?);
        }

        // A group has cars of one stage, so that its link names at most one page of cars.
        let mut groups: Vec<StepGroup> = cars_by_stage
            .iter()
            .flat_map(|cars| group_by_next_step(cars, context))
            .collect();
        groups.sort_by_key(|group| (!group.step.is_due, group.button.is_none()));

        let has_unlisted_cars = open_counts.iter().any(|count| count.cars > CARS_PER_STAGE);
        let can_add_cars = context.user.has_scope("clearance.submit");
        let mut dashboard = Self {
            locale: context.request.locale(),
            can_add_cars,
            is_review_waiting: context.user.is_review_waiting,
            first_steps: Vec::new(),
            stages: Vec::new(),
            groups,
            returned: Vec::new(),
            revisions: Vec::new(),
            cut_note: String::new(),
        };
        if can_add_cars {
            dashboard.first_steps = list_onboarding_steps(context, has_cars).await?;
        }
        if open_counts
            .iter()
            .any(|count| count.stage() == Stage::LicenceApplication)
        {
            dashboard.returned = fetch_returned_batches(context).await?;
        }
        if has_cars {
            dashboard.stages = list_stage_tabs(&overview.counts, Stage::Unspecified, &[], language);
        }
        if has_cars && can_add_cars {
            dashboard.revisions = fetch_due_revisions(context).await;
        }
        if has_unlisted_cars {
            dashboard.cut_note = text!(language, "exporter-home-cut", count = CARS_PER_STAGE);
        }
        Ok(dashboard)
    }
}

async fn fetch_returned_batches(context: &PageContext) -> Result<Vec<LicenceBatch>, ApiError> {
    let query = ListLicenceBatchesRequest {
        page_size: 200,
        state: licence_batch::State::Open.into(),
        ..Default::default()
    };
    let mut batches = default_if_refused(context.gateway.call(&query).await)?.batches;

    batches.retain(|batch| {
        !batch.returned_because.is_empty()
            && batch.exporter_code == context.user.own_exporter_code()
    });
    Ok(batches)
}

/// The start page does without these while a service is down.
async fn fetch_due_revisions(context: &PageContext) -> Vec<Link> {
    let query = ListIssuedPapersRequest {
        kind: "invoice".to_owned(),
        page_size: REVIEWED_INVOICES,
        with_changes: true,
        ..Default::default()
    };
    let invoices = context
        .gateway
        .call(&query)
        .await
        .unwrap_or_default()
        .papers;

    invoices
        .iter()
        .filter_map(|invoice| Some(Link::new(url_to_revise(invoice)?, &invoice.paper_number)))
        .collect()
}

async fn fetch_cars_in_stage(context: &PageContext, stage: Stage) -> Result<Vec<Car>, ApiError> {
    let query = ListCarsRequest {
        page_size: CARS_PER_STAGE as i32,
        stage: stage.into(),
        ..context.own_cars_query()
    };
    Ok(context.gateway.call(&query).await?.cars)
}

async fn fetch_recently_expired_cars(context: &PageContext) -> Result<Vec<Car>, ApiError> {
    let query = ListCarsRequest {
        page_size: MAX_CARS as i32,
        case_state: CaseState::Expired.into(),
        ..context.own_cars_query()
    };
    let mut response = context.gateway.call(&query).await?;

    let today = ApiDate::parse(&context.user.today).and_then(ApiDate::julian_day);
    response.cars.retain(|car| {
        let last_day = car
            .certificate_last_day
            .and_then(|day| ApiDate::from(day).julian_day());
        today
            .zip(last_day)
            .is_none_or(|(today, last_day)| today - last_day <= EXPIRY_REMINDER_DAYS)
    });
    Ok(response.cars)
}

/// The checklist for getting started: company, contract, first list. Empty once the exporter has cars and its
/// company is not incomplete.
async fn list_onboarding_steps(
    context: &PageContext,
    has_cars: bool,
) -> Result<Vec<OnboardingStep>, ApiError> {
    let language = context.request.language;
    let stored_company = context.gateway.find_company().await?;
    let is_company_complete = stored_company.as_ref().is_some_and(company::is_complete);

    // Programs can open cases without a stored company.
    if has_cars && (is_company_complete || stored_company.is_none()) {
        return Ok(Vec::new());
    }

    let mut steps = vec![OnboardingStep {
        link: Link::new(address::Company, text!(language, "exporter-first-company")),
        hint: text!(language, "exporter-first-company-hint"),
        is_done: is_company_complete,
    }];
    steps.push(OnboardingStep {
        link: Link::new(
            address::NewContract,
            text!(language, "exporter-first-contract"),
        ),
        hint: text!(language, "exporter-first-contract-hint"),
        is_done: !contracts::fetch_contracts(context).await?.is_empty(),
    });
    steps.push(OnboardingStep {
        link: Link::new(address::Import, text!(language, "exporter-first-import")),
        hint: text!(language, "exporter-first-import-hint"),
        is_done: has_cars,
    });
    Ok(steps)
}
