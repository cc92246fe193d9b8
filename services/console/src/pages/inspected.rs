//! Page of a submitted inspection report with its result.

use askama::Template;
use tongguan_api::inspection::v1::{
    Inspection, InspectionReport, ItemResult, ItemVerdict, ListAnomaliesRequest, Verdict, finding,
};
use tongguan_language::Language;
use tongguan_language::findings::describe_unmet_item;

use super::anomalies::{AnomalyRow, list_anomalies_to_review};
use super::inspector::{fetch_inspection_checklist, inspection_form_url, inspector_layout};
use super::{Page, PageContext, validate_id};
use crate::address::{self, Url};
use crate::inspection_form::{
    AXLES_ITEM, FormFieldExt as _, FormShotExt as _, InspectionReportExt as _, VehicleKind,
    describe_read_value,
};
use crate::page::{Layout, render_page};
use crate::texts::text;

/// The codes of the notices that the page puts into its own words.
const SHOTS_MISSING: &str = "SHOTS_MISSING";
const VEHICLE_MISMATCH: &str = "VEHICLE_MISMATCH";

/// A submitted report with its result.
#[derive(Template)]
#[template(path = "inspected.html")]
struct InspectionResultPage {
    layout: Layout,
    inspection: Inspection,
    report: InspectionReport,
    /// Each item with its text.
    items: Vec<(String, ItemResult)>,
    /// The names of the items that were not measured, because the periodic inspection is valid.
    unmeasured: Vec<String>,
    /// The fields in which the car differs from the registry, each with the value that was read.
    differences: Vec<String>,
    /// What the missing photographs should show.
    missing_photographs: Vec<String>,
    /// URL of the form for a reinspection.
    again: Url,
    /// URL of the form for a whole new inspection.
    anew: Url,
    /// Why the report does not count yet.
    anomalies: Vec<AnomalyRow>,
}

pub(super) fn read_verdict_code(inspection: &Inspection) -> &'static str {
    inspection
        .verdict()
        .as_str_name()
        .trim_start_matches("VERDICT_")
}

impl InspectionResultPage {
    fn verdict_code(&self) -> &'static str {
        read_verdict_code(&self.inspection)
    }

    fn verdict_css_class(&self) -> &'static str {
        match self.inspection.verdict() {
            Verdict::Passed => "yes",
            Verdict::PassedWithWarnings => "if",
            Verdict::Failed | Verdict::DamageFound => "no",
            Verdict::Referred | Verdict::Unspecified => "need",
        }
    }

    fn can_be_repeated(&self) -> bool {
        matches!(
            self.inspection.verdict(),
            Verdict::Failed | Verdict::Referred
        )
    }
}

/// Helpers with which the templates display an [`ItemResult`].
trait ItemResultExt {
    /// The limit and the reason for the verdict, in the English of the API.
    fn describe_limit(&self) -> String;

    fn short_code(&self) -> &'static str;

    /// True if somebody has to check the item. A verdict that this version does not know is not in order.
    fn needs_attention(&self) -> bool;

    fn css_class(&self) -> &'static str;
}

impl ItemResultExt for ItemResult {
    fn describe_limit(&self) -> String {
        let mut parts = vec![self.limit.as_str(), self.reason.as_str()];
        parts.retain(|part| !part.is_empty());
        parts.join(" · ")
    }

    fn short_code(&self) -> &'static str {
        self.verdict()
            .as_str_name()
            .trim_start_matches("ITEM_VERDICT_")
    }

    fn needs_attention(&self) -> bool {
        !matches!(
            self.verdict(),
            ItemVerdict::Pass | ItemVerdict::Recorded | ItemVerdict::NotApplicable
        )
    }

    fn css_class(&self) -> &'static str {
        match self.verdict() {
            ItemVerdict::Pass => "yes",
            ItemVerdict::Warn => "if",
            ItemVerdict::Fail => "no",
            _ => "need",
        }
    }
}

/// The name of an item beside its verdict. The checklist names the sound state, so an item that is not met states its defect.
fn name_result(
    item: &ItemResult,
    label: &str,
    report: &InspectionReport,
    language: Language,
) -> String {
    if !item.needs_attention() || item.value.is_some() {
        return label.to_owned();
    }

    let is_marked_not_met = report
        .findings
        .iter()
        .any(|found| found.item == item.item && found.result() == finding::Result::Nonconforming);
    let is_taken_over = !item.taken_from.is_empty() && !item.unanswered();
    if is_marked_not_met || is_taken_over {
        describe_unmet_item(&item.item, label, language)
    } else {
        text!(language, "inspection-item-not-checked", item = label)
    }
}

/// Shows a submitted inspection report with the verdict of each item, and a link for a reinspection.
pub(super) async fn show_result(
    address::Inspection(id): address::Inspection,
    context: PageContext,
) -> Page {
    let mut inspection = context.gateway.get_inspection(validate_id(&id)?).await?;
    let report = inspection.report.take().unwrap_or_default();
    let mut kind = report.vehicle_kind();
    let sheet = fetch_inspection_checklist(&context, &kind).await?;

    // If the axles of this report are in doubt, the next form takes them from the registry anew, or asks for them.
    if inspection
        .items
        .iter()
        .any(|item| item.item == AXLES_ITEM && item.needs_attention())
    {
        kind.axles.clear();
    }

    let locale = context.request.locale();
    let with_text = |item: ItemResult| {
        let name = format!("{}@{}", item.item, item.position);
        let field = sheet.fields.iter().find(|field| field.input_name() == name);
        let text = field.map_or(name.as_str(), |field| field.localized_text(&locale));
        (name_result(&item, text, &report, locale.language), item)
    };

    let anomalies = if inspection.under_review || inspection.verdict() == Verdict::Referred {
        let query = ListAnomaliesRequest {
            inspection: id.clone(),
            ..Default::default()
        };
        list_anomalies_to_review(&context, query).await?
    } else {
        Vec::new()
    };

    let (exempt, items): (Vec<_>, Vec<_>) = std::mem::take(&mut inspection.items)
        .into_iter()
        .map(with_text)
        .partition(|(_, item)| item.verdict() == ItemVerdict::NotApplicable && item.unanswered());
    let differences = inspection
        .differences
        .iter()
        .map(|difference| describe_read_value(difference, &locale))
        .collect();

    // A partial retest needs no photographs, and then has no such notice.
    let lacks_photographs = inspection
        .notices
        .iter()
        .any(|notice| notice.code == SHOTS_MISSING);
    let missing_photographs = sheet
        .shots
        .iter()
        .filter(|shot| lacks_photographs && report.photograph_hashes(&shot.shot).is_empty())
        .map(|shot| shot.localized_text(&locale).to_owned())
        .collect();
    inspection
        .notices
        .retain(|notice| ![SHOTS_MISSING, VEHICLE_MISMATCH].contains(&notice.code.as_str()));

    let vin = report.input_value("vin");
    // `again` holds the id of the inspection to repeat; empty starts a whole new one.
    let whole = VehicleKind {
        again: String::new(),
        ..kind.clone()
    };
    let again = VehicleKind {
        again: inspection.id.clone(),
        ..kind
    };
    Ok(render_page(&InspectionResultPage {
        layout: inspector_layout(&context, false),
        again: inspection_form_url(&again, &[("vin", &vin)]),
        anew: inspection_form_url(&whole, &[("vin", &vin)]),
        anomalies,
        items,
        unmeasured: exempt.into_iter().map(|(name, _)| name).collect(),
        differences,
        missing_photographs,
        inspection,
        report,
    }))
}
