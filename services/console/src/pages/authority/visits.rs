//! The exporter's record of what authorities viewed and changed in its cases.

use askama::Template;
use tongguan_api::clearance::v1::{AuthorityVisit, ListAuthorityVisitsRequest};

use crate::address;
use crate::locale::Locale;
use crate::page::{Layout, render_page};
use crate::pages::{Page, PageContext};
use crate::texts::text;

/// Entries of the tenant's list that one page covers.
const PAGE_SIZE: u64 = 1_000;

#[derive(PartialEq, Eq)]
struct VisitRow {
    time: String,
    office: String,
    officer: String,
    action: String,
    case_id: String,
}

impl VisitRow {
    fn new(visit: AuthorityVisit, locale: &Locale) -> Self {
        let language = locale.language;
        let action = match visit.action.as_str() {
            event if visit.write => locale.case_event_label(event),
            "ReadDocumentFile" | "PrintPaper" | "DownloadIssuedPaper" | "ListPapers" => {
                text!(language, "authority-viewed-papers")
            }
            "GetLicenceBatch" | "GetLicenceApplication" => {
                text!(language, "authority-viewed-application")
            }
            "GetCertificate" | "CheckCertificate" | "GetDeclarationData" => {
                text!(language, "authority-viewed-certificate")
            }
            _ if visit.case_id.is_empty() => text!(language, "authority-viewed-list"),
            _ => text!(language, "authority-viewed-car"),
        };

        Self {
            time: locale.format_timestamp(visit.time.as_ref()),
            action: action.to_owned(),
            office: visit.office,
            officer: visit.actor,
            case_id: visit.case_id,
        }
    }
}

#[derive(Template)]
#[template(path = "authority/visits.html")]
struct VisitsPage {
    layout: Layout,
    visits: Vec<VisitRow>,
    /// The number of the latest entry before this page; 0 if there is none.
    earlier: u64,
}

pub(super) async fn show_visits(_: address::Visits, context: PageContext) -> Page {
    let locale = context.request.locale();
    let first_query = ListAuthorityVisitsRequest {
        page_size: 1,
        after: 0,
    };
    let latest = context.gateway.call(&first_query).await?.latest_number;
    let until = context.request.field("until").parse().unwrap_or(latest);

    let query = ListAuthorityVisitsRequest {
        page_size: PAGE_SIZE as i32,
        after: until.saturating_sub(PAGE_SIZE),
    };
    let listed = context.gateway.call(&query).await?.visits;
    let mut visits: Vec<VisitRow> = listed
        .into_iter()
        .rev()
        .filter(|visit| visit.number <= until)
        .map(|visit| VisitRow::new(visit, &locale))
        .collect();
    // One page of an officer makes several calls.
    visits.dedup();

    Ok(render_page(&VisitsPage {
        layout: context.layout("overview"),
        visits,
        earlier: query.after,
    }))
}
