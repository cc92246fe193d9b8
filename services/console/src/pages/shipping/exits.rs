//! The exit from China: the exporter reports it for many cars, or customs records it for one.

use std::collections::BTreeMap;

use tongguan_api::clearance::v1::certificate::State;
use tongguan_api::clearance::v1::{
    BatchReportExitsRequest, Car, CaseState, RecordExitRequest, Stage,
};
use tongguan_language::Language;

use super::licence_recorder::reports_own_steps;
use super::selection::{
    CarRow, fetch_selected_cars, fetch_selected_or_eligible_cars, list_failures,
};
use super::step_page::BulkStep;
use super::with_success_notice;
use crate::address;
use crate::api::{ApiError, default_if_refused, field_error};
use crate::api_date::{ApiDate, parse_api_date};
use crate::controls::{Control, Form, Shape};
use crate::page::redirect_to;
use crate::pages::{Page, PageContext, validate_id};
use crate::texts::text;

fn exit_step(language: Language) -> BulkStep {
    BulkStep {
        part: "certificates",
        title: text!(language, "shipping-report-exit"),
        lead: text!(language, "shipping-report-exit-lead"),
        empty_hint: text!(language, "shipping-report-exit-empty"),
        action: address::ReportExits.into(),
        button: text!(language, "shipping-report-exit-button"),
    }
}

/// True if the car has a usable certificate and no recorded exit.
fn can_leave(car: &Car) -> bool {
    matches!(car.case_state(), CaseState::Certified | CaseState::Reserved)
        && matches!(
            car.certificate_state(),
            State::Live | State::Reserved | State::Used
        )
}

/// True if the car can leave, or may have left before its certificate expired.
fn can_report_exit(car: &Car) -> bool {
    can_leave(car) || car.certificate_state() == State::Expired
}

/// The last day on which all those cars could leave whose certificates have expired; `None` if none has.
fn last_day_of_expired_certificates(cars: &[Car]) -> Option<ApiDate> {
    cars.iter()
        .filter(|car| car.certificate_state() == State::Expired)
        .filter_map(|car| car.certificate_last_day.map(ApiDate::from))
        .min()
}

/// Why a car's exit from China cannot be reported; `None` if it can.
fn reason_exit_cannot_be_reported(car: &Car, language: Language) -> Option<&'static str> {
    match car.case_state() {
        _ if can_report_exit(car) => None,
        CaseState::Exited | CaseState::Deregistered => {
            Some(text!(language, "shipping-already-left"))
        }
        _ => Some(text!(language, "shipping-no-valid-certificate")),
    }
}

/// The cars of each licence, by the id of its batch. One declaration clears one licence.
fn group_by_licence(cars: &[Car]) -> BTreeMap<&str, Vec<&Car>> {
    let mut groups: BTreeMap<&str, Vec<&Car>> = BTreeMap::new();
    for car in cars.iter().filter(|car| can_report_exit(car)) {
        groups.entry(&car.batch_id).or_default().push(car);
    }
    groups
}

fn declaration_field_name(batch_id: &str) -> String {
    format!("declaration:{batch_id}")
}

/// The declaration under which other cars of each licence have left, by the id of its batch.
async fn fetch_declarations(
    context: &PageContext,
    cars: &[Car],
) -> Result<BTreeMap<String, String>, ApiError> {
    let mut declarations = BTreeMap::new();
    for id in group_by_licence(cars).into_keys() {
        declarations.insert(id.to_owned(), fetch_declaration(context, id).await?);
    }
    Ok(declarations)
}

async fn fetch_declaration(context: &PageContext, batch_id: &str) -> Result<String, ApiError> {
    let batch = default_if_refused(context.gateway.get_licence_batch(batch_id).await)?;
    Ok(batch.declaration_number)
}

/// The form that reports an exit: one customs declaration number for each licence, the day and the port.
fn build_form(
    context: &PageContext,
    cars: &[Car],
    declarations: &BTreeMap<String, String>,
) -> Form {
    let language = context.request.language;

    let numbers = group_by_licence(cars).into_iter().map(|(batch_id, group)| {
        let licence = group.first().map_or("", |car| car.licence_number.as_str());
        let label = text!(
            language,
            "shipping-declaration-of-licence",
            licence = licence,
            count = group.len()
        );
        let known = declarations.get(batch_id).map_or("", String::as_str);
        Control::number(
            Shape::Declaration,
            &declaration_field_name(batch_id),
            &label,
        )
        .with_stored_value(known)
    });

    // The API takes the port from the contract, if the car has one.
    let port = Control::text("port", text!(language, "console-field-port"));
    let port = if cars.iter().any(|car| car.contract_id.is_empty()) {
        port.required()
    } else {
        port.with_hint(text!(language, "shipping-port-hint"))
    };
    let day = Control::date("date", text!(language, "shipping-exit-day")).required();
    let day = match last_day_of_expired_certificates(cars) {
        Some(last_day) => {
            let last_day = context.request.locale().format_date(&last_day.to_string());
            day.with_hint(&text!(language, "shipping-exit-day-by", day = last_day))
        }
        None => day.with_value(&context.user.today),
    };

    Form::new(language)
        .section(text!(language, "console-field-declaration-number"), numbers)
        .section("", [day, port])
}

fn list_rows(context: &PageContext, cars: &[Car]) -> Vec<CarRow> {
    let locale = context.request.locale();
    cars.iter()
        .map(|car| {
            CarRow::new(car, &locale)
                .exclude_if_blocked(reason_exit_cannot_be_reported(car, locale.language))
        })
        .collect()
}

/// Shows the form with which an exporter reports that cars left China, or a note if customs records that instead.
pub(super) async fn show_form(_: address::Exits, context: PageContext) -> Page {
    let language = context.request.language;

    let by_exporter = reports_own_steps(&context).await?;
    if !by_exporter || !context.user.has_scope("clearance.submit") {
        let step = BulkStep {
            empty_hint: if by_exporter {
                text!(language, "exporter-reports-exit-itself")
            } else {
                text!(language, "shipping-customs-records-exit")
            },
            ..exit_step(language)
        };
        return step.show(&context, Form::new(language), Vec::new());
    }

    let stages = [Stage::Licensed, Stage::Exited];
    let cars = fetch_selected_or_eligible_cars(&context, &stages, can_leave).await?;
    exit_step(language).show(
        &context,
        build_form(&context, &cars, &fetch_declarations(&context, &cars).await?),
        list_rows(&context, &cars),
    )
}

/// Reports the exit of the chosen cars of each licence that has a declaration number in the form.
pub(super) async fn report_exits(_: address::ReportExits, context: PageContext) -> Page {
    let locale = context.request.locale();
    let step = exit_step(locale.language);
    let cars = fetch_selected_cars(&context).await?;

    let declarations = fetch_declarations(&context, &cars).await?;
    let mut form = build_form(&context, &cars, &declarations);
    form.read_submitted_fields(&context.request.fields);
    form.check();
    form.refuse_duplicates("declaration");
    form.refuse_future_day("date", &context.user.today);

    let mut groups = group_by_licence(&cars);
    groups.retain(|batch_id, _| !form.value(&declaration_field_name(batch_id)).is_empty());
    if groups.is_empty() {
        form.add_problem(text!(locale.language, "shipping-declaration-missing"));
    }
    if form.has_errors() {
        return step.show(&context, form, list_rows(&context, &cars));
    }

    let mut results = Vec::new();
    for (batch_id, group) in &groups {
        let field = declaration_field_name(batch_id);
        let body = BatchReportExitsRequest {
            case_ids: group.iter().map(|car| car.case_id.clone()).collect(),
            declaration_number: form.value(&field).to_owned(),
            ..form.to_request()?
        };

        let response = form.accept_at(&field, context.post_change_without_key(&body).await)?;
        results.extend(response.unwrap_or_default().results);
    }

    // Cars of other licences may have left meanwhile, so the table is read again.
    if form.has_errors() {
        let cars = fetch_selected_cars(&context).await?;
        return step.show(&context, form, list_rows(&context, &cars));
    }

    let failures = list_failures(&cars, &results, &locale);
    let count = results.len() - failures.len();
    if !failures.is_empty() {
        // The page lists only the cars that failed, so it asks only for their declarations.
        let failed_cars: Vec<Car> = cars
            .iter()
            .filter(|car| failures.iter().any(|row| row.case_id == car.case_id))
            .cloned()
            .collect();
        let mut form = build_form(&context, &failed_cars, &declarations);
        form.read_submitted_fields(&context.request.fields);
        return step.show_failures(&context, form, failures, count);
    }
    Ok(redirect_to(with_success_notice(
        address::Certificates,
        "exits",
        count,
    )))
}

/// The declaration number in a field of the request. Fails if it has another shape.
pub(in crate::pages) fn read_declaration_number(
    context: &PageContext,
    field: &str,
) -> Result<String, ApiError> {
    let number = Shape::Declaration.normalise(context.request.field(field));
    Shape::Declaration
        .check(&number, context.request.language)
        .map_err(|error| field_error(field, error))?;
    Ok(number)
}

/// Records the exit of a car whose certificate customs has used.
pub(super) async fn record_exit(_: address::RecordExit, context: PageContext) -> Page {
    let request = &context.request;
    let case_id = validate_id(request.field("case"))?;
    let certificate_id = validate_id(request.field("certificate"))?;

    // The number under which the certificate was used passes as it is.
    let car = context.gateway.get_car(case_id).await?;
    let mut declaration = request.field("declaration").to_owned();
    if declaration != fetch_declaration(&context, &car.batch_id).await? {
        declaration = read_declaration_number(&context, "declaration")?;
    }

    let body = RecordExitRequest {
        case_id: case_id.to_owned(),
        date: parse_api_date(request.field("date")),
        declaration_number: declaration,
        port: request.field("port").to_owned(),
        ..Default::default()
    };
    context.post_idempotent_change(&body).await?;

    Ok(redirect_to(address::Certificate(certificate_id)))
}
