//! The officer's work queue: licence batches, open questions, inspection reports, and overrides that need a second person.

use std::time::Duration;

use askama::Template;
use tongguan_api::clearance::v1::certificate::State;
use tongguan_api::clearance::v1::{
    Car, Case, CaseState, ListCarsRequest, ListCasesRequest, ListLicenceBatchesRequest,
    OverrideStep, Stage, licence_batch,
};
use tongguan_api::inspection::v1::{ListAnomaliesRequest, anomaly};

use super::batches::BatchRow;
use super::success_notice_from_query;
use crate::address;
use crate::api::{ApiError, default_if_refused};
use crate::cases::CaseExt as _;
use crate::page::{Layout, render_page};
use crate::pages::anomalies::{AnomalyRow, list_anomalies_to_review};
use crate::pages::cases::list_unconfirmed_overrides;
use crate::pages::{Page, PageContext};
use crate::texts::text;

/// The most records of each kind that are searched.
const MAX_RECORDS: usize = 1_000;

#[derive(Template)]
#[template(path = "shipping/desk.html")]
struct OfficerWorkQueuePage {
    layout: Layout,
    notice: String,
    batches: Vec<BatchRow>,
    reviews: Reviews,
}

/// Everything but licence applications that waits for an officer.
struct Reviews {
    cases: Vec<Case>,
    anomalies: Vec<AnomalyRow>,
    /// Cars whose certificate is suspended.
    suspended: Vec<Car>,
    /// Cars that customs found to differ from their certificates.
    differing: Vec<Car>,
    overrides: Vec<OverrideStep>,
    /// True if there are more records than were searched.
    is_incomplete: bool,
    /// True if the inspection reports could not be read.
    are_reports_unknown: bool,
}

impl Reviews {
    /// Searches at most `limit` records of each kind.
    async fn fetch(context: &PageContext, limit: usize) -> Result<Self, ApiError> {
        let gateway = &context.gateway;
        let cases_query = ListCasesRequest {
            page_size: limit as i32,
            state: CaseState::NeedsInformation.into(),
            ..Default::default()
        };
        let (mut cases, has_more_cases) = gateway.list_across_pages(cases_query, limit).await?;
        cases.retain(Case::waits_for_officer);

        let cars_query = ListCarsRequest {
            page_size: 200,
            stage: Stage::Licensed.into(),
            only_suspended: true,
            ..Default::default()
        };
        let (mut suspended, has_more_cars) =
            default_if_refused(gateway.list_across_pages(cars_query, limit).await)?;
        suspended.retain(|car| car.certificate_state() == State::Suspended);

        let differing_query = ListCarsRequest {
            page_size: 200,
            only_differing: true,
            ..Default::default()
        };
        let (mut differing, has_more_differing) =
            default_if_refused(gateway.list_across_pages(differing_query, limit).await)?;
        differing.retain(|car| !car.differing_fields.is_empty());

        // The other work can go on while the inspection service is away.
        let anomalies_query = ListAnomaliesRequest {
            state: anomaly::State::Open.into(),
            only_blocking: true,
            ..Default::default()
        };
        let anomalies = list_anomalies_to_review(context, anomalies_query).await;
        let overrides = list_unconfirmed_overrides(context).await;

        Ok(Self {
            cases,
            suspended,
            differing,
            overrides,
            is_incomplete: has_more_cases || has_more_cars || has_more_differing,
            are_reports_unknown: anomalies.is_err(),
            anomalies: anomalies.unwrap_or_default(),
        })
    }

    fn is_empty(&self) -> bool {
        self.cases.is_empty()
            && self.anomalies.is_empty()
            && self.suspended.is_empty()
            && self.differing.is_empty()
            && self.overrides.is_empty()
    }
}

/// True if a review waits among the newest records. An outage holds up no page.
pub(crate) async fn is_review_waiting(context: &PageContext) -> bool {
    const LIMIT: usize = 200;
    const TIMEOUT: Duration = Duration::from_secs(2);

    let reviews = tokio::time::timeout(TIMEOUT, Reviews::fetch(context, LIMIT)).await;
    matches!(reviews, Ok(Ok(reviews)) if !reviews.is_empty())
}

/// Shows what waits for an officer: licence applications, cases, inspection reports, suspended certificates, and overrides.
pub(super) async fn show_officer_work_queue(_: address::Desk, context: PageContext) -> Page {
    let locale = context.request.locale();
    let gateway = &context.gateway;

    let batches_query = ListLicenceBatchesRequest {
        page_size: 200,
        state: licence_batch::State::Submitted.into(),
        ..Default::default()
    };
    let (mut batches, has_more_batches) = gateway
        .list_across_pages(batches_query, MAX_RECORDS)
        .await?;

    let mut reviews = Reviews::fetch(&context, MAX_RECORDS).await?;
    reviews.is_incomplete |= has_more_batches;

    // The API lists the newest first, but whoever waits longest comes first here.
    reviews.cases.reverse();
    batches.sort_by_key(|batch| {
        batch
            .submit_time
            .or(batch.update_time)
            .map(|time| time.seconds)
    });
    Ok(render_page(&OfficerWorkQueuePage {
        layout: context.layout("desk"),
        notice: success_notice_from_query(&context),
        batches: batches
            .iter()
            .map(|batch| BatchRow::new(batch, &locale))
            .collect(),
        reviews,
    }))
}
