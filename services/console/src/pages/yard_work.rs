//! The work of an inspection body: the cars that wait for it, and the reports that it sent.

use tongguan_api::clearance::v1::{InspectionOrder, ListInspectionOrdersRequest};
use tongguan_api::inspection::v1::inspection::State;
use tongguan_api::inspection::v1::{Inspection, InspectionBody, ListInspectionsRequest, Verdict};

use super::PageContext;
use super::inspected::read_verdict_code;
use crate::api::ApiError;
use crate::inspection_form::InspectionReportExt as _;
use crate::locale::Locale;
use crate::texts::text;

/// The most waiting cars that are read.
const MAX_ORDERS: usize = 1_000;
/// Number of the latest reports that are shown for each station.
const REPORTS_SHOWN: i32 = 50;

/// A report in a table.
pub(super) struct SentReport {
    pub(super) id: String,
    pub(super) vin: String,
    pub(super) number: String,
    pub(super) day: String,
    pub(super) result: &'static str,
    pub(super) class: &'static str,
}

impl SentReport {
    fn new(inspection: Inspection, locale: &Locale) -> Self {
        let verdict = inspection.verdict();
        let verdict_label = locale.inspection_verdict_label(read_verdict_code(&inspection));

        let (result, class) = match verdict {
            _ if inspection.state() != State::Current => {
                (text!(locale.language, "shipping-report-replaced"), "")
            }
            _ if inspection.under_review => (
                text!(locale.language, "shipping-report-in-review"),
                "waiting",
            ),
            Verdict::Passed | Verdict::PassedWithWarnings => (verdict_label, "done"),
            Verdict::Failed | Verdict::DamageFound => (verdict_label, "blocked"),
            Verdict::Referred | Verdict::Unspecified => (verdict_label, "waiting"),
        };

        let report = inspection.report.unwrap_or_default();
        Self {
            id: inspection.id,
            vin: report.input_value("vin"),
            day: locale.format_day(report.date.as_ref()),
            number: report.report_number,
            result,
            class,
        }
    }
}

/// The cars that wait for an inspection body, and the latest reports that it sent.
#[derive(Default)]
pub(super) struct InspectorWorkload {
    pub(super) orders: Vec<InspectionOrder>,
    /// False if the orders could not be read, and on the page for offline use.
    pub(super) is_known: bool,
    pub(super) reports: Vec<SentReport>,
}

impl InspectorWorkload {
    /// Reads the open inspection orders, and the latest reports of each of the user's stations.
    pub(super) async fn fetch(
        context: &PageContext,
        stations: &[InspectionBody],
    ) -> Result<Self, ApiError> {
        // An inspector can go on working while the clearance service is away.
        let orders = list_orders(context).await.ok();

        // A user without an organisation sees all stations, and one list of all their reports.
        let station_ids: Vec<&str> = if context.user.organisation.is_empty() {
            vec![""]
        } else {
            stations.iter().map(|station| station.id.as_str()).collect()
        };

        let locale = context.request.locale();
        let mut reports = Vec::new();
        for id in station_ids {
            let query = ListInspectionsRequest {
                page_size: REPORTS_SHOWN,
                body: id.to_owned(),
                ..Default::default()
            };
            for inspection in context.gateway.call(&query).await?.inspections {
                reports.push(SentReport::new(inspection, &locale));
            }
        }

        Ok(Self {
            is_known: orders.is_some(),
            orders: orders.unwrap_or_default(),
            reports,
        })
    }
}

async fn list_orders(context: &PageContext) -> Result<Vec<InspectionOrder>, ApiError> {
    let query = ListInspectionOrdersRequest {
        page_size: 200,
        ..Default::default()
    };
    let (orders, _) = context.gateway.list_across_pages(query, MAX_ORDERS).await?;
    Ok(orders)
}

/// The credit code of the exporter that ordered the inspection of a car; empty if none is known.
pub(super) async fn find_ordering_exporter(context: &PageContext, vin: &str) -> String {
    let orders = list_orders(context).await.unwrap_or_default();
    orders
        .into_iter()
        .find(|order| order.vin == vin)
        .map_or_default(|order| order.exporter_code)
}
