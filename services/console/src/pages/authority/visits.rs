//! The exporter's record of what authorities viewed and changed in its cases, vehicles and inspections.

use askama::Template;
use pbjson_types::Timestamp;
use tongguan_api::clearance::v1::{AuthorityVisit, ListAuthorityVisitsRequest};
use tongguan_api::inspection::v1::ListInspectionVisitsRequest;
use tongguan_api::registry::v1::ListVehicleVisitsRequest;

use crate::address::{self, Address as _, Url};
use crate::api::ApiError;
use crate::locale::Locale;
use crate::page::{Layout, render_page};
use crate::pages::{Page, PageContext};
use crate::texts::text;

/// Entries of each service's list that one page covers.
const PAGE_SIZE: u64 = 1_000;

// The fields of the address that say where the page ends in each list.
const CASES: &str = "until";
const VEHICLES: &str = "vehicles";
const INSPECTIONS: &str = "inspections";

/// One look or change, from any of the three services that record them.
struct Visit {
    number: u64,
    time: Option<Timestamp>,
    is_tenant_wide: bool,
    row: VisitRow,
}

#[derive(PartialEq, Eq)]
struct VisitRow {
    office: String,
    officer: String,
    action: String,
    link: Option<String>,
}

/// The visits in one range of a service's list.
struct VisitRange {
    visits: Vec<Visit>,
    /// The number of the latest visit that the page may show.
    until: u64,
}

impl VisitRange {
    /// The last visit to show from a list: that which the address names, or else the latest.
    fn choose_end(context: &PageContext, field: &str, latest: u64) -> u64 {
        context.request.field(field).parse().unwrap_or(latest)
    }
}

async fn fetch_case_visits(context: &PageContext) -> Result<VisitRange, ApiError> {
    let query = |after| ListAuthorityVisitsRequest {
        page_size: PAGE_SIZE as i32,
        after,
    };
    let latest = context.gateway.call(&query(u64::MAX)).await?.latest_number;
    let until = VisitRange::choose_end(context, CASES, latest);
    let listed = context
        .gateway
        .call(&query(until.saturating_sub(PAGE_SIZE)))
        .await?
        .visits;

    let locale = context.request.locale();
    let visits = listed.into_iter().map(|visit| Visit {
        number: visit.number,
        time: visit.time,
        is_tenant_wide: visit.tenant_wide,
        row: VisitRow {
            action: describe_case_visit(&visit, &locale),
            link: (!visit.case_id.is_empty()).then(|| address::Car(&visit.case_id).to_string()),
            office: visit.office,
            officer: visit.actor,
        },
    });
    Ok(VisitRange {
        visits: visits.collect(),
        until,
    })
}

fn describe_case_visit(visit: &AuthorityVisit, locale: &Locale) -> String {
    let language = locale.language;
    let action = match visit.action.as_str() {
        event if visit.write => locale.case_event_label(event),
        "ReadDocumentFile" | "PrintPaper" | "DownloadIssuedPaper" | "ListPapers" => {
            text!(language, "authority-viewed-papers")
        }
        "GetLicenceBatch" | "GetLicenceApplication" | "ListBatchScans" => {
            text!(language, "authority-viewed-application")
        }
        "GetCertificate" | "CheckCertificate" | "GetDeclarationData" => {
            text!(language, "authority-viewed-certificate")
        }
        _ if visit.case_id.is_empty() && visit.action != "GetCarHistory" => {
            text!(language, "authority-viewed-list")
        }
        _ => text!(language, "authority-viewed-car"),
    };
    action.to_owned()
}

async fn fetch_vehicle_visits(context: &PageContext) -> Result<VisitRange, ApiError> {
    let query = |after| ListVehicleVisitsRequest {
        page_size: PAGE_SIZE as i32,
        after,
    };
    let latest = context.gateway.call(&query(u64::MAX)).await?.latest_number;
    let until = VisitRange::choose_end(context, VEHICLES, latest);
    let listed = context
        .gateway
        .call(&query(until.saturating_sub(PAGE_SIZE)))
        .await?
        .visits;

    let language = context.request.language;
    let visits = listed.into_iter().map(|visit| {
        let action = match visit.vin.as_str() {
            "" => text!(language, "authority-viewed-list").to_owned(),
            vin if visit.write => format!("{} {vin}", text!(language, "authority-changed-vehicle")),
            vin => format!("{} {vin}", text!(language, "authority-viewed-car")),
        };
        Visit {
            number: visit.number,
            time: visit.time,
            is_tenant_wide: visit.tenant_wide,
            row: VisitRow {
                action,
                link: None,
                office: visit.office,
                officer: visit.actor,
            },
        }
    });
    Ok(VisitRange {
        visits: visits.collect(),
        until,
    })
}

async fn fetch_inspection_visits(context: &PageContext) -> Result<VisitRange, ApiError> {
    let query = |after| ListInspectionVisitsRequest {
        page_size: PAGE_SIZE as i32,
        after,
    };
    let latest = context.gateway.call(&query(u64::MAX)).await?.latest_number;
    let until = VisitRange::choose_end(context, INSPECTIONS, latest);
    let listed = context
        .gateway
        .call(&query(until.saturating_sub(PAGE_SIZE)))
        .await?
        .visits;

    let language = context.request.language;
    let visits = listed.into_iter().map(|visit| {
        let (action, link) = match visit.inspection.as_str() {
            "" => (text!(language, "authority-viewed-list"), None),
            id => (
                text!(language, "authority-viewed-inspection"),
                Some(address::Inspection(id).to_string()),
            ),
        };
        Visit {
            number: visit.number,
            time: visit.time,
            is_tenant_wide: visit.tenant_wide,
            row: VisitRow {
                action: action.to_owned(),
                link,
                office: visit.office,
                officer: visit.actor,
            },
        }
    });
    Ok(VisitRange {
        visits: visits.collect(),
        until,
    })
}

#[derive(Template)]
#[template(path = "authority/visits.html")]
struct VisitsPage {
    layout: Layout,
    visits: Vec<Visit>,
    earlier: Option<Url>,
}

pub(super) async fn show_visits(_: address::Visits, context: PageContext) -> Page {
    let (cases, vehicles, inspections) = futures::try_join!(
        fetch_case_visits(&context),
        fetch_vehicle_visits(&context),
        fetch_inspection_visits(&context)
    )?;

    let starts =
        [&cases, &vehicles, &inspections].map(|range| range.until.saturating_sub(PAGE_SIZE));
    let earlier = (starts != [0; 3]).then(|| {
        let [cases, vehicles, inspections] = starts.map(|number| number.to_string());
        address::Visits.with_query(&[
            (CASES, &cases),
            (VEHICLES, &vehicles),
            (INSPECTIONS, &inspections),
        ])
    });

    let is_exporter = context.user.has_scope("clearance.submit");
    let mut visits: Vec<Visit> = [cases, vehicles, inspections]
        .into_iter()
        .flat_map(|VisitRange { visits, until }| {
            visits
                .into_iter()
                .filter(move |visit| visit.number <= until)
        })
        .filter(|visit| !(is_exporter && visit.is_tenant_wide))
        .collect();
    let minute_of = |visit: &Visit| visit.time.map(|time| time.seconds / 60);
    visits.sort_by_key(minute_of);
    visits.reverse();
    // One page of an officer makes several calls.
    visits
        .dedup_by(|first, second| first.row == second.row && minute_of(first) == minute_of(second));

    Ok(render_page(&VisitsPage {
        layout: context.layout("overview"),
        visits,
        earlier,
    }))
}
