//! The exporter reports that cars were deregistered after their exit.

use std::collections::BTreeMap;

use tongguan_api::clearance::v1::{BatchReportDeregistrationsRequest, Car, CarResult, Stage};
use tongguan_api::registry::v1::DeregisterVehicleRequest;
use tongguan_language::Language;

use super::selection::{
    CarRow, fetch_selected_cars, fetch_selected_or_eligible_cars, list_failures,
};
use super::step_page::BulkStep;
use super::with_success_notice;
use crate::address;
use crate::api::ApiError;
use crate::controls::{Control, Form, Shape};
use crate::page::redirect_to;
use crate::pages::{Page, PageContext};
use crate::texts::text;

/// The stages of cars that cleared customs and are still registered. The more urgent one comes first.
const STAGES: [Stage; 2] = [Stage::DeregistrationDue, Stage::Exited];
/// With more cars, their own fields are folded away.
const MAX_UNFOLDED_CARS: usize = 10;

fn deregistration_step(language: Language) -> BulkStep {
    BulkStep {
        part: "certificates",
        title: text!(language, "shipping-report-deregistration"),
        lead: text!(language, "shipping-report-deregistration-lead"),
        empty_hint: text!(language, "shipping-report-deregistration-empty"),
        action: address::ReportDeregistrations.into(),
        button: text!(language, "shipping-report-deregistration-button"),
    }
}

/// Why a car's deregistration cannot be reported; `None` if it can.
fn reason_car_cannot_be_deregistered(car: &Car, language: Language) -> Option<&'static str> {
    match car.stage() {
        stage if STAGES.contains(&stage) => None,
        Stage::Done => Some(text!(language, "shipping-already-deregistered")),
        _ => Some(text!(language, "shipping-not-left")),
    }
}

fn document_field_name(car: &Car) -> String {
    format!("document:{}", car.case_id)
}

/// The number of a car's own document, or else the common one.
fn document_of<'a>(car: &Car, form: &'a Form) -> &'a str {
    match form.value(&document_field_name(car)) {
        "" => form.value("document"),
        own => own,
    }
}

/// The form for the day and the documents: one for each car, and a common one.
fn build_form(context: &PageContext, cars: &[Car]) -> Form {
    let language = context.request.language;
    let controls = [
        Control::number(
            Shape::Deregistration,
            "document",
            text!(language, "shipping-deregistration-document"),
        )
        .with_hint(text!(language, "shipping-deregistration-document-hint")),
        Control::date("date", text!(language, "shipping-deregistration-day"))
            .required()
            .with_value(&context.user.today),
    ];
    let form = Form::new(language).section("", controls);

    let title = text!(language, "shipping-deregistration-own-documents");
    let own_documents = cars
        .iter()
        .filter(|car| STAGES.contains(&car.stage()))
        .map(|car| Control::number(Shape::Deregistration, &document_field_name(car), &car.vin));
    if cars.len() > MAX_UNFOLDED_CARS {
        form.collapsed_section(title, own_documents)
    } else {
        form.section(title, own_documents)
    }
}

fn list_rows(context: &PageContext, cars: &[Car]) -> Vec<CarRow> {
    let locale = context.request.locale();
    cars.iter()
        .map(|car| {
            CarRow::new(car, &locale)
                .exclude_if_blocked(reason_car_cannot_be_deregistered(car, locale.language))
        })
        .collect()
}

pub(super) async fn show_form(_: address::Deregistrations, context: PageContext) -> Page {
    let cars = fetch_selected_or_eligible_cars(&context, &STAGES, |_| true).await?;
    deregistration_step(context.request.language).show(
        &context,
        build_form(&context, &cars),
        list_rows(&context, &cars),
    )
}

/// Ends the cases of the chosen cars, and tells the registry.
pub(super) async fn report_deregistrations(
    _: address::ReportDeregistrations,
    context: PageContext,
) -> Page {
    let locale = context.request.locale();
    let step = deregistration_step(locale.language);
    let cars = fetch_selected_cars(&context).await?;

    let mut form = build_form(&context, &cars);
    form.read_submitted_fields(&context.request.fields);
    form.check();
    form.refuse_future_day("date", &context.user.today);
    if cars.iter().any(|car| document_of(car, &form).is_empty()) {
        form.add_error("document", text!(locale.language, "exporter-form-required"));
    }
    if form.has_errors() {
        return step.show(&context, form, list_rows(&context, &cars));
    }

    let response = report_by_document(&context, &cars, &form).await;
    let Some(results) = form.accept(response)? else {
        return step.show(&context, form, list_rows(&context, &cars));
    };

    // The case has checked the day against the exit, which the registry cannot do. So the registry comes second.
    let mut failures = list_failures(&cars, &results, &locale);
    for car in &cars {
        let has_failed = failures.iter().any(|row| row.case_id == car.case_id);
        if !has_failed && !deregister_vehicle(&context, car, &form).await {
            failures.push(CarRow {
                problem: text!(locale.language, "shipping-registry-not-told").to_owned(),
                ..CarRow::new(car, &locale)
            });
        }
    }

    let count = cars.len().saturating_sub(failures.len());
    if !failures.is_empty() {
        return step.show_failures(&context, form, failures, count);
    }
    Ok(redirect_to(with_success_notice(
        address::Certificates,
        "deregistrations",
        count,
    )))
}

/// Reports the deregistrations with one call for each document.
async fn report_by_document(
    context: &PageContext,
    cars: &[Car],
    form: &Form,
) -> Result<Vec<CarResult>, ApiError> {
    let mut cases_by_document: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for car in cars {
        let cases = cases_by_document.entry(document_of(car, form)).or_default();
        cases.push(car.case_id.clone());
    }

    let mut results = Vec::new();
    for (document, case_ids) in cases_by_document {
        let body = BatchReportDeregistrationsRequest {
            case_ids,
            date: form.day("date"),
            document: document.to_owned(),
            ..Default::default()
        };
        let response = context.post_change_without_key(&body).await?;
        results.extend(response.results);
    }
    Ok(results)
}

/// Records the deregistration in the registry. Returns true if the vehicle is deregistered there now.
async fn deregister_vehicle(context: &PageContext, car: &Car, form: &Form) -> bool {
    let body = DeregisterVehicleRequest {
        vin: car.vin.clone(),
        date: form.day("date"),
        document: document_of(car, form).to_owned(),
        reason: "EXPORTED".to_owned(),
        ..Default::default()
    };

    match context.post_idempotent_change(&body).await {
        Ok(_) => true,
        Err(error) => error.has_reason("VEHICLE_DEREGISTERED"),
    }
}
