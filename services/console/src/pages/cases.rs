//! The list of cases, by state and deadline.

use askama::Template;
use tongguan_api::clearance::v1::{
    Case, CaseState, ListCasesRequest, ListOverridesRequest, OverrideStep,
};

use super::home::{MarketNameList, is_vin};
use super::{Page, PageContext};
use crate::address::{self, Address as _, Url};
use crate::cases::CaseExt as _;
use crate::page::{Layout, render_page};
use crate::texts::text;

/// States in the filter, in the order shown.
const STATES: [&str; 15] = [
    "NEEDS_INFORMATION",
    "READY",
    "PARKED",
    "REFUSED",
    "CERTIFIED",
    "RESERVED",
    "DRAFT",
    "SUBMITTED",
    "GATHERING",
    "LICENSED",
    "EXITED",
    "DEREGISTERED",
    "WITHDRAWN",
    "INVALIDATED",
    "EXPIRED",
];
/// Cases per page.
const PAGE_SIZE: usize = 100;
/// Maximum number of cases that are read and sorted; further cases are not shown.
const MAX_CASES: usize = 5_000;

#[derive(Template)]
#[template(path = "cases.html")]
struct CasesPage {
    layout: Layout,
    cases: Vec<Case>,
    markets: MarketNameList,
    states: Vec<&'static str>,
    state: String,
    vin: String,
    /// Page number from 0, then the numbers of its first and last case.
    page: usize,
    from: usize,
    to: usize,
    found: usize,
    /// True if there are more cases than were read.
    more: bool,
    /// Overrides of the rules that a second person must confirm.
    second: Vec<OverrideStep>,
    /// True if the user can put the shown cases into a licence batch.
    batch: bool,
}

impl CasesPage {
    /// Link to another page of the same cases.
    fn link(&self, page: usize) -> Url {
        address::Cases.with_query(&[
            ("state", &self.state),
            ("vin", &self.vin),
            ("page", &page.to_string()),
        ])
    }
}

/// Extra entry in the state filter: cases that wait for an officer's decision.
const OFFICER: &str = "OFFICER";

/// Shows one page of the cases that match the chosen state and VIN, the earliest deadline first.
pub(super) async fn show_case_list(_: address::Cases, context: PageContext) -> Page {
    let request = &context.request;
    let is_officer = context.user.has_scope("clearance.decide");
    let mut states = STATES.to_vec();
    if is_officer {
        states.insert(0, OFFICER);
    }
    let state = states
        .iter()
        .copied()
        .find(|state| *state == request.field("state"))
        .unwrap_or_default()
        .to_owned();
    let vin = request.vin();

    let api_state = match state.as_str() {
        OFFICER => CaseState::NeedsInformation,
        state => CaseState::from_str_name(&format!("CASE_STATE_{state}")).unwrap_or_default(),
    };
    let query = ListCasesRequest {
        page_size: 1_000,
        state: api_state.into(),
        // The API finds whole VINs only.
        vin: if is_vin(&vin) {
            vin.clone()
        } else {
            String::new()
        },
        ..Default::default()
    };
    let (mut cases, more) = context.gateway.list_across_pages(query, MAX_CASES).await?;

    cases.retain(|case| case.vin.contains(&vin) && (state != OFFICER || case.waits_for_officer()));
    // Cases without a deadline come last.
    cases.sort_by_key(|case| (case.deadline().is_none(), case.deadline()));

    let found = cases.len();
    let page = request.field("page").parse::<usize>().unwrap_or_default();
    // A page number beyond the end shows the last page.
    let page = page.min(found.saturating_sub(1) / PAGE_SIZE);
    let from = page * PAGE_SIZE;
    let cases: Vec<Case> = cases.into_iter().skip(from).take(PAGE_SIZE).collect();
    let batch = state == "READY" && context.user.has_scope("clearance.submit") && !cases.is_empty();

    Ok(render_page(&CasesPage {
        layout: context.layout("cases"),
        markets: context.market_names().await,
        page,
        from: (from + 1).min(found),
        to: from + cases.len(),
        found,
        more,
        cases,
        states,
        second: if state == OFFICER {
            list_unconfirmed_overrides(&context).await
        } else {
            Vec::new()
        },
        state,
        vin,
        batch,
    }))
}

/// Overrides that nobody has confirmed yet; empty if they cannot be read.
pub(super) async fn list_unconfirmed_overrides(context: &PageContext) -> Vec<OverrideStep> {
    let query = ListOverridesRequest {
        page_size: 200,
        ..Default::default()
    };
    let response = context.gateway.call(&query).await;
    let mut steps = response.unwrap_or_default().overrides;

    let mut seen_cases = std::collections::HashSet::new();
    // The API lists the newest steps first, so only the first step of each case is considered.
    steps
        .retain(|step| seen_cases.insert(step.case_id.clone()) && !step.confirmed && !step.settled);
    steps
}
