//! The top of an exporter's start page: what is due, or what to do first.

use askama::Template;
use tongguan_api::clearance::v1::{
    LicenceBatch, ListCarsRequest, ListIssuedPapersRequest, ListLicenceBatchesRequest, Stage,
    licence_batch,
};

use super::cars::{StageTab, list_stage_tabs};
use super::form_page::Link;
use super::loose_ends::{fetch_loose_ends, is_within_days};
use super::next_steps::NextSteps;
use super::{company, contracts};
use crate::address;
use crate::api::{ApiError, default_if_refused};
use crate::locale::Locale;
use crate::pages::PageContext;
use crate::pages::shipping::{SALES_CONTRACT, url_to_revise};
use crate::texts::text;

/// Number of the latest invoices that are checked for a due revision. The register checks all.
const REVIEWED_INVOICES: i32 = 20;
/// How long the start page shows the return of an application in which no car remained.
const RETURN_REMINDER_DAYS: i64 = 14;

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
    steps: NextSteps,
    /// Applications that an officer returned for correction.
    returned: Vec<LicenceBatch>,
    /// The invoices that are due for revision; `None` while a service is down.
    revisions: Option<Vec<Link>>,
    /// Cars that lack a buyer or an invoice.
    loose_ends: Vec<Link>,
}

impl Dashboard {
    /// Reads what an exporter's start page shows: the cars in open stages grouped by their next step, the counts by stage, and
    /// the steps for getting started.
    pub(crate) async fn fetch(context: &PageContext) -> Result<Self, ApiError> {
        let language = context.request.language;
        let query = ListCarsRequest {
            page_size: 1,
            with_expired: true,
            only_latest: true,
            ..context.own_cars_query()
        };
        let overview = context.gateway.call(&query).await?;
        let has_cars = overview.counts.iter().any(|count| count.cars > 0);

        let can_add_cars = context.user.has_scope("clearance.submit");
        let mut dashboard = Self {
            locale: context.request.locale(),
            can_add_cars,
            is_review_waiting: context.user.is_review_waiting,
            first_steps: Vec::new(),
            stages: Vec::new(),
            steps: NextSteps::fetch_or_defer(context, &overview.counts).await?,
            returned: Vec::new(),
            revisions: Some(Vec::new()),
            loose_ends: Vec::new(),
        };
        if can_add_cars {
            dashboard.first_steps = list_onboarding_steps(context, has_cars).await?;
        }
        if has_cars {
            dashboard.returned = fetch_returned_batches(context).await?;
            dashboard.stages = list_stage_tabs(&overview.counts, Stage::Unspecified, &[], language);
        }
        if has_cars && can_add_cars {
            dashboard.revisions = fetch_due_revisions(context).await;
            dashboard.loose_ends = fetch_loose_ends(context, &overview.counts).await?;
        }

        Ok(dashboard)
    }
}

async fn fetch_returned_batches(context: &PageContext) -> Result<Vec<LicenceBatch>, ApiError> {
    let mut batches = Vec::new();
    for state in [licence_batch::State::Open, licence_batch::State::Cancelled] {
        let query = ListLicenceBatchesRequest {
            page_size: 200,
            state: state.into(),
            ..Default::default()
        };
        batches.extend(default_if_refused(context.gateway.call(&query).await)?.batches);
    }

    batches.retain(|batch| {
        let changed = batch.update_time.map(|time| time.seconds);
        let is_news = batch.state() == licence_batch::State::Open
            || batch.schedule.is_empty()
                && is_within_days(changed, RETURN_REMINDER_DAYS, &context.user.today);
        is_news
            && !batch.returned_because.is_empty()
            && batch.exporter_code == context.user.own_exporter_code()
    });
    Ok(batches)
}

async fn fetch_due_revisions(context: &PageContext) -> Option<Vec<Link>> {
    let mut links = Vec::new();
    for kind in ["invoice", SALES_CONTRACT] {
        let query = ListIssuedPapersRequest {
            kind: kind.to_owned(),
            page_size: REVIEWED_INVOICES,
            with_changes: true,
            ..Default::default()
        };
        let response = default_if_refused(context.gateway.call(&query).await).ok()?;
        links.extend(
            response
                .papers
                .iter()
                .filter_map(|paper| Some(Link::new(url_to_revise(paper)?, &paper.paper_number))),
        );
    }
    Some(links)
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
