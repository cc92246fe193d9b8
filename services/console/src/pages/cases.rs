//! Case pages: the list by state and deadline, and one case with its decision and events.

use askama::Template;
use tongguan_api::clearance::v1::case_mandate::State as MandateState;
use tongguan_api::clearance::v1::{
    Case, CaseEvent, Difference, Document, MissingDocument, OverrideStep, decision::Outcome,
};
use tongguan_language::text;

use super::home::{MarketNameList, is_vin};
use super::{Page, PageContext, validate_id};
use crate::address::{self, Address as _, Url};
use crate::api::{ApiError, ForwardCompatible};
use crate::api_date::format_api_date;
use crate::cases::CaseExt as _;
use crate::documents::DocumentNames;
use crate::missing_facts::MissingFacts;
use crate::page::{Layout, render_page};
use crate::reasons::ReasonCards;
use crate::rules::{CHINA_EXPORT, RuleIndex};
use crate::url_encoding::encode_query;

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

fn last_day_of_mandate(document: &Document) -> Option<String> {
    let terms = document.statements.as_ref()?.mandate.as_ref()?;
    terms.valid_until.as_ref().map(format_api_date)
}

#[derive(Template)]
#[template(path = "case.html")]
struct CasePage {
    /// Hashes of the files that can be opened.
    stored: std::collections::BTreeSet<String>,
    layout: Layout,
    destination: String,
    case: Case,
    events: Vec<CaseEvent>,
    differences: Vec<Difference>,
    /// Missing facts, and those that the rules could not read.
    facts: MissingFacts,
    /// Missing documents; those without which the case cannot proceed come first.
    missing: Vec<MissingDocument>,
    /// Documents that the user can attach, with their codes.
    choices: Vec<(String, String)>,
    names: DocumentNames,
    reasons: ReasonCards,
    /// True if a document was attached after the decision.
    has_unchecked_documents: bool,
    /// Code of the document that the user wants to attach.
    requested_document: String,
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
        "" => String::new(),
        OFFICER => "CASE_STATE_NEEDS_INFORMATION".to_owned(),
        state => format!("CASE_STATE_{state}"),
    };
    let parameters = encode_query(&[
        ("pageSize", "1000"),
        ("state", &api_state),
        // The API finds whole VINs only.
        ("vin", if is_vin(&vin) { vin.as_str() } else { "" }),
    ]);
    let path = format!("/v1/cases?{parameters}");
    let (mut cases, more) = context
        .gateway
        .list_across_pages::<Case>(&path, MAX_CASES)
        .await?;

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
    let path = "/v1/supervision/overrides?pageSize=200";
    let mut steps: Vec<OverrideStep> = context
        .gateway
        .list_messages(path)
        .await
        .unwrap_or_default();

    let mut seen_cases = std::collections::HashSet::new();
    // The API lists the newest steps first, so only the first step of each case is considered.
    steps.retain(|step| seen_cases.insert(step.case_id.clone()) && !step.confirmed);
    steps
}

/// Shows one case with its decision, what it still lacks, the differences between its documents, and its history.
pub(super) async fn show_case(address::Case(id): address::Case, context: PageContext) -> Page {
    let id = validate_id(&id)?;
    let case: Case = context
        .gateway
        .get_message(&format!("/v1/cases/{id}?withFindings=true"))
        .await?;
    let events = fetch_events(&context, &case).await?;

    let path = format!("/v1/cases/{id}:reconcile");
    let differences: Vec<Difference> = match context.gateway.list_messages(&path).await {
        // If the comparison fails, the page shows the case without differences.
        Err(ApiError::Refused(_) | ApiError::Unavailable) => Vec::new(),
        compared => compared?,
    };

    let locale = &context.request.locale();
    let decision = case.decision.clone().unwrap_or_default();

    let names = DocumentNames::fetch(&context.gateway, locale.language, &case.destination).await;
    // The page shows the reasons even without the kinds of their sources.
    let rules = RuleIndex::fetch(&context.gateway, [CHINA_EXPORT, &case.destination])
        .await
        .unwrap_or_default();
    let reasons = ReasonCards::new(&decision, locale, &names, &rules);
    let facts = MissingFacts::new(&decision, locale);

    let unchecked = documents_attached_after_decision(&case);
    let mut missing = decision.missing_documents;
    missing.retain(|document| !unchecked.contains(&document.code));
    // Documents that block the case come first.
    missing.sort_by_key(|document| !document.blocks);
    let codes = missing.iter().map(|document| document.code.as_str());

    Ok(render_page(&CasePage {
        stored: super::document_files::stored_hashes(&context, id).await?,
        layout: context.layout("cases"),
        destination: context.market_name(&case.destination).await,
        choices: names.choices(codes),
        requested_document: context.request.field("paper").to_owned(),
        facts,
        missing,
        differences,
        names,
        reasons,
        has_unchecked_documents: !unchecked.is_empty(),
        events,
        case,
    }))
}

/// Codes of the documents that were attached after the decision, which therefore still calls them missing.
fn documents_attached_after_decision(case: &Case) -> Vec<String> {
    let Some(decision) = &case.decision else {
        return Vec::new();
    };

    let was_checked = |document_id: &str| {
        let mut evidence = decision.evidence.iter();
        evidence.any(|reference| reference.id == document_id)
    };
    case.current_documents()
        .filter(|document| !was_checked(&document.document_id))
        .map(|document| document.code.clone())
        .collect()
}

/// Events of a case so far. The gateway's stream never ends, so reading stops at the case's current version.
async fn fetch_events(context: &PageContext, case: &Case) -> Result<Vec<CaseEvent>, ApiError> {
    let current_version = case.version;
    let mut events = Vec::new();
    if current_version > 0 {
        let path = format!("/v1/cases:watch?caseId={}", case.case_id);
        let add_event = |ForwardCompatible::<CaseEvent>(event)| {
            let is_before_last = (1..current_version).contains(&event.version);
            events.push(event);
            is_before_last
        };
        context.gateway.read_lines(&path, add_event).await?;
    }
    Ok(events)
}
