//! The pages on which a reported licence, exit or deregistration gets its right number, or is taken back.

pub(super) mod deregistration;
pub(super) mod exit;
pub(super) mod licence;

use askama::Template;
use axum::body::Body;
use http::{Response, StatusCode};
use tongguan_api::clearance::v1::Car;

use super::selection::CarRow;
use crate::address::{self, Address as _, Url};
use crate::controls::{Control, Form, Shape};
use crate::page::{Layout, redirect_to, render_page};
use crate::pages::PageContext;
use crate::texts::text;

/// The name of the button that takes a report back.
const TAKE_BACK: &str = "take_back";

/// A part that is not possible holds the reason, which also says who can help.
#[derive(Template)]
#[template(path = "shipping/correction.html")]
struct CorrectionPage {
    layout: Layout,
    title: &'static str,
    action: Url,
    cars: Vec<CarRow>,
    number: Result<Form, &'static str>,
    take_back_title: &'static str,
    /// What follows from taking the report back.
    take_back: Result<&'static str, &'static str>,
    /// The checkbox that names what this revokes; `None` if it revokes nothing.
    confirmation: Option<String>,
    /// Only an officer must say why.
    reason: Option<Form>,
}

impl CorrectionPage {
    fn into_response(self) -> Response<Body> {
        let has_errors = self.number.as_ref().is_ok_and(Form::has_errors)
            || self.reason.as_ref().is_some_and(Form::has_errors)
            || self.cars.iter().any(|car| !car.problem.is_empty());

        let mut response = render_page(&self);
        if has_errors {
            *response.status_mut() = StatusCode::BAD_REQUEST;
        }
        response
    }

    /// Reads the submitted number. `None` if it cannot be corrected, or if the form now shows an error.
    fn read_number(&mut self, context: &PageContext) -> Option<&mut Form> {
        let form = self.number.as_mut().ok()?;
        form.read_submitted_fields(&context.request.fields);
        form.check().then_some(form)
    }
}

fn is_taking_back(context: &PageContext) -> bool {
    !context.request.field(TAKE_BACK).is_empty()
}

fn build_number_form(
    context: &PageContext,
    shape: Shape,
    name: &str,
    label: &str,
    stored: &str,
    hint: &str,
) -> Form {
    let control = Control::number(shape, name, label)
        .with_stored_value(stored)
        .with_hint(hint);
    Form::new(context.request.language).section("", [control.required()])
}

fn list_rows(context: &PageContext, cars: &[Car]) -> Vec<CarRow> {
    let locale = context.request.locale();
    cars.iter().map(|car| CarRow::new(car, &locale)).collect()
}

/// Leads to the car, or to the list of cars, with the notice `exporter-done-ACTION`.
fn redirect_to_cars(cars: &[Car], action: &str) -> Response<Body> {
    let notice = [("saved", &*cars.len().to_string()), ("done", action)];
    match cars {
        [car] => redirect_to(address::Car(&car.case_id).with_query(&notice)),
        _ => redirect_to(address::Cars.with_query(&notice)),
    }
}
