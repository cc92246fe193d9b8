//! Odometer page: the odometer history of a car and, with consent, the readings of repair shops.

use askama::Template;
use http::Method;
use tongguan_api::clearance::v1::ListCasesRequest;
use tongguan_api::common::v1::CarReading;
use tongguan_api::inspection::v1::{ListInspectionsRequest, inspection};
use tongguan_api::maintenance::v1::consent::Basis;
use tongguan_api::maintenance::v1::odometer_analysis::Verdict;
use tongguan_api::maintenance::v1::{
    AnalyseOdometerRequest, Consent, History, JudgedReading, LookupHistoryRequest,
    OdometerAnalysis, Purpose, Reading,
};
use tongguan_api::registry::v1::Vehicle;
use tongguan_cars::evidence::{
    convert_inspection, convert_vehicle, downsample_odometer_readings, encode_car_readings,
    to_reading_source,
};
use tongguan_vocabulary::evidence::{
    self, FindingKind, GatheredEvidence, OdometerHistory, ReadingOrigin,
};

use super::{Page, PageContext, home};
use crate::address;
use crate::api::{ApiError, default_if_refused};
use crate::api_date::parse_api_date;
use crate::odometer::{JudgedReadingExt, OdometerAnalysisExt as _};
use crate::page::{Layout, render_page};
use crate::texts::text;

#[derive(Template)]
#[template(path = "odometer.html")]
struct OdometerPage {
    layout: Layout,
    vin: String,
    /// Empty unless the user came from a case.
    case_id: String,
    /// The odometer history.
    known: Vec<CarReading>,
    analysis: OdometerAnalysis,
    /// Result of the lookup in the repair records; absent if there was no lookup.
    history: Option<History>,
}

impl OdometerPage {
    /// True if the judgement sees a drop that the analysis of the same readings does not call one. The page then leaves out the
    /// analysis's guesses, such as a digit too many.
    fn has_unnamed_drop(&self) -> bool {
        self.analysis.verdict() != Verdict::LikelyRollback
            && self.analysis.verdict() != Verdict::MeterReplaced
            && self.known.iter().any(|entry| entry.disputed)
    }

    /// The entry of the odometer history behind an analysed reading; `None` for one of a fresh look into the repair records.
    fn find_entry(&self, judged: &JudgedReading) -> Option<&CarReading> {
        let reading = judged.reading.as_ref()?;
        self.known
            .iter()
            .find(|entry| entry.date == reading.date && entry.odometer == reading.odometer)
    }
}

/// The odometer history of the named case, or else of the car's newest submitted case. Empty if the user sees none.
async fn fetch_history_of_case(
    context: &PageContext,
    vin: &str,
) -> Result<Vec<CarReading>, ApiError> {
    let query = ListCasesRequest {
        page_size: 100,
        vin: vin.to_owned(),
        ..Default::default()
    };
    let cases = default_if_refused(context.gateway.call(&query).await)?.cases;
    let named = cases
        .iter()
        .find(|case| case.case_id == context.request.field("case"));
    // Anybody can open a draft for a VIN.
    let submitted = cases.iter().find(|case| case.decision.is_some());
    let Some(case) = named.or(submitted).or(cases.first()) else {
        return Ok(Vec::new());
    };

    let case = default_if_refused(context.gateway.get_case_with_findings(&case.case_id).await)?;
    // A part of the readings must not pass for a consistent history.
    if case
        .car_findings
        .iter()
        .any(|finding| finding.kind == FindingKind::NotChecked.as_str())
    {
        return Err(ApiError::Unavailable);
    }
    Ok(case.odometer_history)
}

/// The odometer history of a car without a case: the readings of its vehicle, and of the reports that the user sees.
async fn fetch_history_of_vehicle(
    context: &PageContext,
    vin: &str,
    vehicle: Vehicle,
) -> Result<Vec<CarReading>, ApiError> {
    let query = ListInspectionsRequest {
        vin: vin.to_owned(),
        ..Default::default()
    };
    let inspections = default_if_refused(context.gateway.call(&query).await)?.inspections;

    let inspected = inspections.into_iter().filter_map(|inspection| {
        Some(evidence::CarReading {
            is_taken_back: inspection.state() != inspection::State::Current,
            is_settled: false,
            origin: ReadingOrigin::Report,
            reading: convert_inspection(inspection).reading()?,
        })
    });
    let gathered = GatheredEvidence {
        vehicle: Some(convert_vehicle(vehicle)),
        ..GatheredEvidence::default()
    };
    Ok(encode_car_readings(
        OdometerHistory::new(&gathered, inspected).into_readings(),
    ))
}

/// The readings that the analysis takes: those whose day is known.
fn to_analysed_readings(history: &[CarReading]) -> Vec<Reading> {
    let readings = history
        .iter()
        .filter(|entry| entry.date.is_some_and(|date| date.day > 0))
        .map(|entry| Reading {
            odometer: entry.odometer,
            date: entry.date,
            source: to_reading_source(&entry.source).into(),
            document: entry.document.clone(),
            ..Reading::default()
        });
    downsample_odometer_readings(readings.collect())
}

/// Shows a car's odometer readings with the analysis of whether the meter was turned back. With the owner's consent in the
/// form, repair records are searched too.
pub(super) async fn show_odometer_analysis(_: address::Odometer, context: PageContext) -> Page {
    let request = &context.request;
    let has_consent = request.method == Method::POST;
    let vin = request.vin();
    if !home::is_vin(&vin) {
        return home::show_home(&context, text!(request.language, "console-vin-invalid")).await;
    }

    let vehicle = default_if_refused(context.gateway.get_vehicle(&vin).await)?;
    let first_registered = vehicle
        .details
        .as_ref()
        .and_then(|details| details.first_registered);

    // The plate chooses the source, so with it this page asks the same one as the case.
    let plate = vehicle
        .details
        .as_ref()
        .map(|details| details.plate.clone());

    let mut known = fetch_history_of_case(&context, &vin).await?;
    if known.is_empty() {
        known = fetch_history_of_vehicle(&context, &vin, vehicle).await?;
    }
    let readings = to_analysed_readings(&known);
    let today = parse_api_date(&context.user.today);

    let mut history: Option<History> = if has_consent {
        let basis = match request.field("basis") {
            "owner" => Basis::Owner,
            "authority" => Basis::Authority,
            _ => Basis::ExporterMandate,
        };
        let consent = Consent {
            id: request.field("consent").to_owned(),
            basis: basis.into(),
            given: today,
            ..Default::default()
        };
        let request_body = LookupHistoryRequest {
            vin: vin.clone(),
            plate: plate.unwrap_or_default(),
            readings: readings.clone(),
            first_registered,
            purpose: Purpose::ExportClearance.into(),
            consent: Some(consent),
            ..Default::default()
        };
        Some(context.gateway.call(&request_body).await?)
    } else {
        None
    };

    let looked_up = history.as_mut().and_then(|history| history.odometer.take());
    let mut analysis = if let Some(analysis) = looked_up {
        analysis
    } else {
        let request_body = AnalyseOdometerRequest {
            readings,
            first_registered,
            as_of: today,
            ..Default::default()
        };
        context.gateway.call(&request_body).await?
    };
    analysis.readings.sort_by_key(JudgedReadingExt::reading_day);

    Ok(render_page(&OdometerPage {
        layout: context.layout("home"),
        vin,
        case_id: request.field("case").to_owned(),
        known,
        analysis,
        history,
    }))
}
