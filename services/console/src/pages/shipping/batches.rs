//! Licence batches: forming them from chosen cars, their list, and the page of one batch.

use askama::Template;
use tongguan_api::clearance::v1::licence_batch::State;
use tongguan_api::clearance::v1::{
    CancelLicenceBatchRequest, Car, CaseState, FormLicenceBatchesRequest,
    GetLicenceApplicationRequest, LicenceBatch, LicenceBatchWarning, ListLicenceBatchesRequest,
    RemoveFromLicenceBatchRequest, Stage, SubmitLicenceBatchRequest, TaskAction,
};
use tongguan_language::Language;

use super::licence_recorder::{LicenceRecorder, fetch_licence_recorder_role};
use super::paper_rows::{MainAction, ScanUpload};
use super::papers::{PaperList, PaperScope};
use super::selection::{
    CarRow, awaits_deregistration, awaits_exit, case_ids, fetch_cars, fetch_selected_cars,
    fetch_selected_or_eligible_cars, first_day_to_apply, format_car_name, list_failures,
};
use super::step_page::BulkStep;
use super::{success_notice_from_query, with_success_notice};
use crate::address::{self, Address as _, Url, cars_query};
use crate::api::default_if_refused;
use crate::controls::Form;
use crate::locale::Locale;
use crate::page::{Layout, redirect_to, render_page};
use crate::pages::authority::show_application;
use crate::pages::exporter::steps::{label_stage_of_car, stage_css_class};
use crate::pages::{Page, PageContext, validate_id};
use crate::texts::text;

/// The tabs of the list, after the one for all batches.
const STATES: [State; 4] = [
    State::Open,
    State::Submitted,
    State::Licensed,
    State::Cancelled,
];

/// A batch in a table.
pub(in crate::pages) struct BatchRow {
    pub(in crate::pages) id: String,
    pub(in crate::pages) title: String,
    pub(in crate::pages) created: String,
    pub(in crate::pages) submitted: String,
    pub(in crate::pages) exporter_name: String,
    pub(in crate::pages) exporter_code: String,
    pub(in crate::pages) commodity_code: String,
    pub(in crate::pages) state: &'static str,
    pub(in crate::pages) class: &'static str,
    pub(in crate::pages) licence_number: String,
    pub(in crate::pages) valid_until: String,
    pub(in crate::pages) awaits_licence: bool,
    pub(in crate::pages) is_returned: bool,
    is_open: bool,
    first_vin: String,
}

impl BatchRow {
    pub(in crate::pages) fn new(batch: &LicenceBatch, locale: &Locale) -> Self {
        let is_returned = batch.state() == State::Open && !batch.returned_because.is_empty();

        Self {
            id: batch.batch_id.clone(),
            title: batch_title(batch, locale),
            created: locale.format_timestamp(batch.create_time.as_ref()),
            submitted: locale.format_timestamp(batch.submit_time.or(batch.update_time).as_ref()),
            exporter_name: batch.exporter_name.clone(),
            exporter_code: batch.exporter_code.clone(),
            commodity_code: batch.commodity_code.clone(),
            state: if is_returned {
                text!(locale.language, "authority-returned")
            } else {
                locale.batch_state_label(batch.state().as_str_name())
            },
            class: match batch.state() {
                State::Open => "todo",
                State::Submitted => "waiting",
                State::Licensed => "done",
                State::Cancelled | State::Unspecified => "",
            },
            licence_number: batch.licence_number.clone(),
            valid_until: locale.format_day(batch.licence_valid_until.as_ref()),
            awaits_licence: awaits_licence(batch),
            is_open: batch.state() == State::Open,
            first_vin: first_vin(batch).to_owned(),
            is_returned,
        }
    }
}

/// A name by which a clerk tells batches apart: destination, first car and number of cars.
pub(super) fn batch_title(batch: &LicenceBatch, locale: &Locale) -> String {
    let first_car = batch
        .schedule
        .first()
        .map_or_default(|line| format_car_name(&line.brand, &line.model, 0, locale));

    text!(
        locale.language,
        "shipping-batch-name",
        destination = locale.country_name(&batch.destination),
        car = first_car,
        count = batch.schedule.len()
    )
}

/// Tells batches of equal cars apart.
pub(super) fn first_vin(batch: &LicenceBatch) -> &str {
    batch.schedule.first().map_or("", |line| &line.vin)
}

pub(super) fn awaits_licence(batch: &LicenceBatch) -> bool {
    matches!(batch.state(), State::Open | State::Submitted)
}

/// A text that changes whenever the batch is submitted anew.
pub(in crate::pages) fn identify_submission(batch: &LicenceBatch) -> String {
    let time = batch.submit_time.unwrap_or_default();
    format!("{}.{}", time.seconds, time.nanos)
}

/// The things to check before the application and the licence, in the reader's language.
pub(in crate::pages) fn list_warnings(batch: &LicenceBatch, locale: &Locale) -> Vec<String> {
    let mut warnings = translate_warnings(&batch.warnings, locale);
    warnings.extend(batch.numbers_to_confirm.iter().map(|number| {
        text!(
            locale.language,
            "authority-number-to-confirm",
            number = number
        )
    }));
    warnings
}

pub(in crate::pages) fn translate_warnings(
    warnings: &[LicenceBatchWarning],
    locale: &Locale,
) -> Vec<String> {
    warnings
        .iter()
        .map(|warning| {
            locale
                .select_translation(&warning.text, &warning.text_zh, &warning.text_ru)
                .to_owned()
        })
        .collect()
}

/// The texts and the form's target of the page that groups cars into batches for licence applications.
fn batch_creation_step(language: Language) -> BulkStep {
    BulkStep {
        part: "batches",
        title: text!(language, "shipping-form-batches"),
        lead: text!(language, "shipping-form-batches-lead"),
        empty_hint: text!(language, "shipping-form-batches-empty"),
        action: address::Batches.into(),
        button: text!(language, "shipping-form-batches-button"),
    }
}

/// Why a car cannot join a batch, if so.
fn reason_car_cannot_join_batch(car: &Car, language: Language) -> Option<&'static str> {
    if !car.batch_id.is_empty() {
        Some(text!(language, "shipping-already-in-batch"))
    } else if car.case_state() == CaseState::Ready {
        None
    } else {
        Some(text!(language, "shipping-not-ready"))
    }
}

/// Why a licence of today would not fit the car's trip, if so.
fn reason_to_postpone_batch(car: &Car, locale: &Locale) -> Option<String> {
    if car.next_step.as_ref()?.action() == TaskAction::ChangeTrip {
        return Some(text!(locale.language, "exporter-task-action-change-trip").to_owned());
    }

    let day = locale.format_day(Some(first_day_to_apply(car)?));
    Some(text!(locale.language, "exporter-waits-until", day = day))
}

/// Shows the cars that can be grouped into batches for a licence application, and why others cannot.
pub(super) async fn show_new_batches(_: address::NewBatches, context: PageContext) -> Page {
    let locale = context.request.locale();
    let stages = [Stage::LicenceApplication];
    let cars =
        fetch_selected_or_eligible_cars(&context, &stages, |car| car.batch_id.is_empty()).await?;

    let rows = cars
        .iter()
        .map(|car| {
            let mut row = CarRow::new(car, &locale);
            if let Some(reason) = reason_to_postpone_batch(car, &locale) {
                row.is_ticked = false;
                row.problem = reason;
            }
            row.exclude_if_blocked(reason_car_cannot_join_batch(car, locale.language))
        })
        .collect();
    batch_creation_step(locale.language).show(&context, Form::new(locale.language), rows)
}

/// Puts the chosen cars into batches. The API splits them where they may not share a licence.
pub(super) async fn create_batches(_: address::Batches, context: PageContext) -> Page {
    let locale = context.request.locale();
    let mut cars = fetch_selected_cars(&context).await?;

    // After a second click on the button, the cars are in their batches already.
    cars.retain(|car| car.batch_id.is_empty());
    if cars.is_empty() {
        return Ok(redirect_to(address::Batches));
    }

    let body = FormLicenceBatchesRequest {
        case_ids: case_ids(&cars),
        ..Default::default()
    };
    let response = context.post_change_without_key(&body).await?;

    let failures = list_failures(&cars, &response.results, &locale);
    if !failures.is_empty() {
        let successes = cars.len().saturating_sub(failures.len());
        let form = Form::new(locale.language);
        return batch_creation_step(locale.language)
            .show_failures(&context, form, failures, successes);
    }

    Ok(redirect_to(match response.batches.as_slice() {
        [batch] => address::Batch(&batch.batch_id).into(),
        batches => with_success_notice(address::Batches, "batches", batches.len()),
    }))
}

struct Tab {
    url: Url,
    label: &'static str,
    is_current: bool,
}

#[derive(Template)]
#[template(path = "shipping/batches.html")]
struct BatchListPage {
    layout: Layout,
    notice: String,
    tabs: Vec<Tab>,
    batches: Vec<BatchRow>,
    can_enter_licences: bool,
    /// Link to the next page; empty on the last one.
    next_page: String,
}

/// Shows one page of the licence batches, with a tab for each state.
pub(super) async fn list_batches(_: address::Batches, context: PageContext) -> Page {
    let request = &context.request;
    let locale = request.locale();
    let chosen_state = STATES
        .iter()
        .map(State::as_str_name)
        .find(|name| *name == request.field("state"))
        .unwrap_or_default();

    let query = ListLicenceBatchesRequest {
        state: State::from_str_name(chosen_state)
            .unwrap_or_default()
            .into(),
        page_token: request.field("page").to_owned(),
        ..Default::default()
    };
    let response = context.gateway.call(&query).await?;

    let mut tabs = vec![Tab {
        url: address::Batches.into(),
        label: text!(locale.language, "console-all"),
        is_current: chosen_state.is_empty(),
    }];
    tabs.extend(STATES.iter().map(State::as_str_name).map(|name| Tab {
        url: address::Batches.with_query(&[("state", name)]),
        label: locale.batch_state_label(name),
        is_current: name == chosen_state,
    }));

    let next_page = match response.next_page_token.as_str() {
        "" => String::new(),
        token => address::Batches
            .with_query(&[("state", chosen_state), ("page", token)])
            .to_string(),
    };
    // An officer grants each licence from its application.
    let can_enter_licences = context.user.has_scope("clearance.submit")
        && response.batches.iter().any(awaits_licence)
        && fetch_licence_recorder_role(&context).await? != LicenceRecorder::SomebodyElse;

    Ok(render_page(&BatchListPage {
        layout: context.layout("batches"),
        notice: success_notice_from_query(&context),
        tabs,
        batches: response
            .batches
            .iter()
            .map(|batch| BatchRow::new(batch, &locale))
            .collect(),
        can_enter_licences,
        next_page,
    }))
}

#[derive(Template)]
#[template(path = "shipping/batch.html")]
struct BatchPage {
    layout: Layout,
    notice: String,
    row: BatchRow,
    batch: LicenceBatch,
    warnings: Vec<String>,
    papers: PaperList,
    can_enter_licence: bool,
    /// The query that selects the cars of this batch on other pages.
    selection: String,
    /// Empty if the user may not read them.
    cars: Vec<Car>,
}

impl BatchPage {
    fn is_open(&self) -> bool {
        self.batch.state() == State::Open
    }

    /// The status of a car of the schedule, with its style class.
    fn status_of(&self, case_id: &str) -> Option<(String, &'static str)> {
        let car = self.cars.iter().find(|car| car.case_id == case_id)?;
        let label = label_stage_of_car(car, &self.layout.locale);
        Some((label, stage_css_class(car)))
    }

    /// The cars that have a line in the schedule, but no longer belong to the batch.
    fn departed_cars(&self) -> impl Iterator<Item = &Car> {
        self.cars
            .iter()
            .filter(|car| car.batch_id != self.batch.batch_id)
    }

    fn has_cars_to_leave(&self) -> bool {
        self.cars.iter().any(awaits_exit)
    }

    fn has_cars_to_deregister(&self) -> bool {
        self.cars.iter().any(awaits_deregistration)
    }

    fn is_licensed(&self) -> bool {
        self.batch.state() == State::Licensed
    }
}

/// Shows one licence batch with its cars, warnings and printable documents. An officer reads it as an application.
pub(super) async fn show_batch(address::Batch(id): address::Batch, context: PageContext) -> Page {
    let locale = context.request.locale();
    let id = validate_id(&id)?;
    let batch = context.gateway.get_licence_batch(id).await?;
    let context = context.for_exporter(&batch.exporter_code);

    if context.user.has_scope("clearance.licence") && !context.user.has_scope("clearance.submit") {
        let query = GetLicenceApplicationRequest {
            batch_id: id.to_owned(),
        };
        let application = context.gateway.call(&query).await?;
        return Ok(show_application(&context, application).await);
    }

    let papers = if batch.state() == State::Cancelled {
        PaperList::default()
    } else {
        PaperList::fetch(&context, &PaperScope::Batch(id.to_owned())).await?
    };
    let can_enter_licence = awaits_licence(&batch)
        && fetch_licence_recorder_role(&context).await? != LicenceRecorder::SomebodyElse;
    let ids: Vec<&str> = batch
        .schedule
        .iter()
        .map(|line| line.case_id.as_str())
        .collect();
    let selection = cars_query(&ids);
    let cars = default_if_refused(fetch_cars(&context, &ids).await)?;

    Ok(render_page(&BatchPage {
        layout: context.layout("batches"),
        notice: success_notice_from_query(&context),
        row: BatchRow::new(&batch, &locale),
        warnings: list_warnings(&batch, &locale),
        papers,
        can_enter_licence,
        selection,
        cars,
        batch,
    }))
}

/// Marks a batch as applied for.
pub(super) async fn submit_batch(
    address::SubmitBatch(id): address::SubmitBatch,
    context: PageContext,
) -> Page {
    let body = SubmitLicenceBatchRequest {
        batch_id: validate_id(&id)?.to_owned(),
        ..Default::default()
    };
    context.post_idempotent_change(&body).await?;
    Ok(redirect_to(address::Batch(id)))
}

pub(super) async fn cancel_batch(
    address::CancelBatch(id): address::CancelBatch,
    context: PageContext,
) -> Page {
    let body = CancelLicenceBatchRequest {
        batch_id: validate_id(&id)?.to_owned(),
        reason: context.request.field("reason").to_owned(),
        ..Default::default()
    };
    context.post_idempotent_change(&body).await?;
    Ok(redirect_to(address::Batch(id)))
}

pub(super) async fn remove_from_batch(
    address::RemoveFromBatch(id): address::RemoveFromBatch,
    context: PageContext,
) -> Page {
    let body = RemoveFromLicenceBatchRequest {
        batch_id: validate_id(&id)?.to_owned(),
        case_ids: vec![context.request.field("case").to_owned()],
        ..Default::default()
    };
    context.post_change_without_key(&body).await?;
    Ok(redirect_to(address::Batch(&id)))
}
