//! Issues, revises and voids papers, and lists all that the company has issued.

use askama::Template;
use tongguan_api::clearance::v1::{
    Car, IssuePaperRequest, IssuedPaper, ListIssuedPapersRequest, TaskAction, VoidPaperRequest,
};

use super::paper_rows::{label_state, link_to_revision};
use super::papers::{PaperScope, SALES_CONTRACT, url_of_sales_contract};
use super::selection::format_price;
use crate::address::{self, Address as _, Url};
use crate::api::refusal_error;
use crate::locale::Locale;
use crate::page::{Layout, redirect_to, render_page};
use crate::pages::exporter::form_page::{Link, label_choices};
use crate::pages::{Page, PageContext, validate_id};
use crate::texts::text;

const KINDS: [&str; 4] = [
    "invoice",
    "proforma-invoice",
    "packing-list",
    SALES_CONTRACT,
];

pub(super) async fn issue_paper(_: address::IssuePaper, context: PageContext) -> Page {
    let scope = PaperScope::from_request(&context)?;
    let takes_number = !matches!(scope, PaperScope::Contract(_));
    if takes_number && scope.fetch_papers(&context).await?.numbers_unconfirmed {
        if !context.user.has_scope("clearance.submit") {
            return Err(refusal_error(
                409,
                text!(context.request.language, "exporter-numbers-ask-exporter"),
            ));
        }

        return Ok(redirect_to(
            address::NextNumbers.with_query(&[("next", &scope.page_url().to_string())]),
        ));
    }

    let mut request = IssuePaperRequest {
        kind: context.request.field("kind").to_owned(),
        paper_id: context.request.field("paper").to_owned(),
        ..Default::default()
    };
    match &scope {
        PaperScope::Contract(id) => request.contract_id.clone_from(id),
        _ => request.case_ids = context.request.all("car").map(str::to_owned).collect(),
    }

    context.post_change_without_key(&request).await?;
    Ok(redirect_to(scope.return_url_after_step("issue")))
}

pub(super) async fn void_paper(_: address::VoidPaper, context: PageContext) -> Page {
    let scope = PaperScope::from_request(&context)?;
    let request = VoidPaperRequest {
        paper_id: validate_id(context.request.field("paper"))?.to_owned(),
        reason: context.request.field("reason").to_owned(),
    };

    context.post_change_without_key(&request).await?;
    Ok(redirect_to(scope.return_url_after_step("void")))
}

/// The page on which a paper is revised; `None` if no revision is due, or none of its cars is still sold.
pub(in crate::pages) fn url_to_revise(paper: &IssuedPaper) -> Option<Url> {
    (!paper.changes.is_empty() && !paper.case_ids.is_empty()).then(|| {
        match paper.contract_id.as_str() {
            "" => Url::from(address::Papers).with_cars(&paper.case_ids),
            contract_id => url_of_sales_contract(contract_id),
        }
    })
}

/// The link for a car's task to revise a paper; `None` if it has no such task.
pub(in crate::pages) fn link_to_due_revision(car: &Car, locale: &Locale) -> Option<Link> {
    let language = locale.language;
    Some(match car.revision_task.as_ref()?.action() {
        TaskAction::ReviseSalesContract => Link::new(
            url_of_sales_contract(&car.contract_id),
            text!(language, "exporter-task-action-revise-sales-contract"),
        ),
        _ => Link::new(
            Url::from(address::Papers).with_cars([&car.case_id]),
            text!(language, "exporter-task-action-revise-papers"),
        ),
    })
}

struct RegisterRow {
    revise: Option<Url>,
    number: String,
    date: String,
    buyer: String,
    vins: Vec<String>,
    total: String,
    state: &'static str,
    class: &'static str,
    void_reason: String,
    revisions: Vec<Link>,
}

impl RegisterRow {
    fn new(paper: &IssuedPaper, locale: &Locale) -> Option<Self> {
        let (latest, first) = (paper.revisions.first()?, paper.revisions.last()?);
        let (state, class) = label_state(paper, locale);
        Some(Self {
            revise: url_to_revise(paper),
            number: paper.paper_number.clone(),
            date: locale.format_day(first.date.as_ref()),
            buyer: latest.buyer_name.clone(),
            vins: latest.vins.clone(),
            total: format_price(&latest.total, &latest.currency, locale.language),
            state,
            class,
            void_reason: paper.void_reason.clone(),
            revisions: paper
                .revisions
                .iter()
                .filter(|_| !paper.erased)
                .map(|revision| link_to_revision(paper, revision, locale))
                .collect(),
        })
    }
}

#[derive(Template)]
#[template(path = "shipping/issued_papers.html")]
struct RegisterPage {
    layout: Layout,
    kind: &'static str,
    kinds: Vec<(String, String)>,
    rows: Vec<RegisterRow>,
    /// False if a service is down, so that due revisions are not known.
    is_reviewed: bool,
    next_page: Option<Url>,
}

pub(super) async fn show_register(_: address::IssuedPapers, context: PageContext) -> Page {
    let request = &context.request;
    let locale = request.locale();
    let kind = KINDS
        .into_iter()
        .find(|kind| *kind == request.field("kind"))
        .unwrap_or(KINDS[0]);

    let query = ListIssuedPapersRequest {
        kind: kind.to_owned(),
        page_token: request.field("page").to_owned(),
        ..Default::default()
    };
    let with_changes = ListIssuedPapersRequest {
        with_changes: true,
        ..query.clone()
    };
    let (response, is_reviewed) = match context.gateway.call(&with_changes).await {
        Ok(response) => (response, true),
        Err(_) => (context.gateway.call(&query).await?, false),
    };

    let token = response.next_page_token.as_str();
    Ok(render_page(&RegisterPage {
        layout: context.layout("cars"),
        kind,
        is_reviewed,
        kinds: label_choices("shipping-file", &KINDS, locale.language),
        rows: response
            .papers
            .iter()
            .filter_map(|paper| RegisterRow::new(paper, &locale))
            .collect(),
        next_page: (!token.is_empty())
            .then(|| address::IssuedPapers.with_query(&[("kind", kind), ("page", token)])),
    }))
}
