//! Asks an inspection body to inspect the selected cars.

use axum::body::Body;
use http::Response;
use tongguan_api::clearance::v1::{BatchRequestInspectionsRequest, Car};
use tongguan_api::inspection::v1::ListBodiesRequest;

use super::form_page::{FormPage, Link};
use super::outcome::BulkActionOutcome;
use super::selection::{fetch_selected_cars, fetch_selected_or_ready_cars, is_uninspected};
use crate::address;
use crate::api::{ApiError, default_if_refused};
use crate::controls::{Control, Form};
use crate::pages::selection::explain_that_no_car_is_ready;
use crate::pages::{Page, PageContext};
use crate::texts::text;

/// Credit codes and names of the inspection bodies that the exporter can ask.
pub(super) async fn list_body_choices(
    context: &PageContext,
) -> Result<Vec<(String, String)>, ApiError> {
    let query = ListBodiesRequest {
        page_size: 200,
        ..Default::default()
    };
    let bodies = default_if_refused(context.gateway.call(&query).await)?.bodies;
    Ok(bodies
        .into_iter()
        .filter(|body| body.invited_by.is_empty() || body.invited_by == context.user.organisation)
        .map(|body| (body.organisation, body.name))
        .collect())
}

pub(super) async fn show_form(_: address::RequestInspection, context: PageContext) -> Page {
    let Some(cars) = fetch_selected_or_ready_cars(&context, is_uninspected).await? else {
        return Ok(explain_that_no_car_is_ready(&context));
    };
    let bodies = list_body_choices(&context).await?;
    Ok(render_form(
        &context,
        &cars,
        build_form(&context, &bodies),
        &bodies,
    ))
}

/// Asks the chosen inspection body to inspect the selected cars, or shows the form again with its errors.
pub(super) async fn request_inspections(
    _: address::RequestInspection,
    context: PageContext,
) -> Page {
    let mut cars = fetch_selected_cars(&context).await?;
    let bodies = list_body_choices(&context).await?;
    let mut form = build_form(&context, &bodies);
    form.read_submitted_fields(&context.request.fields);
    form.refuse_past_day("due", &context.user.today);
    if !form.check() {
        return Ok(render_form(&context, &cars, form, &bodies));
    }

    let request = BatchRequestInspectionsRequest {
        case_ids: cars.iter().map(|car| car.case_id.clone()).collect(),
        ..form.to_request()?
    };

    let mut outcome =
        BulkActionOutcome::new(context.request.language).with_notice_for("inspection");
    outcome.post_rows(&context, &request, &[]).await?;
    if !outcome.has_failures() {
        return Ok(outcome.into_response(&context));
    }

    cars.retain(|car| !outcome.is_done(&car.vin));
    outcome.show_in(&mut form);
    Ok(render_form(&context, &cars, form, &bodies))
}

fn build_form(context: &PageContext, bodies: &[(String, String)]) -> Form {
    let language = context.request.language;
    let only_body = match bodies {
        [(code, _)] => code.as_str(),
        _ => "",
    };

    let controls = [
        Control::select(
            "inspection_body",
            text!(language, "console-inspection-body"),
            bodies.iter().cloned(),
        )
        .with_value(only_body)
        .required(),
        Control::date("due", text!(language, "exporter-inspection-due")),
    ];
    Form::new(language).section("", controls)
}

fn render_form(
    context: &PageContext,
    cars: &[Car],
    form: Form,
    bodies: &[(String, String)],
) -> Response<Body> {
    let language = context.request.language;
    let title = text!(language, "report-ask-body");

    let mut page = FormPage::new(context, "cars", title, form, title).for_cars(cars);
    let lead = match bodies {
        [] => text!(language, "exporter-inspection-no-body"),
        _ => text!(language, "exporter-inspection-lead"),
    };
    lead.clone_into(&mut page.lead);
    if bodies.is_empty() && context.user.has_scope("accounts.manage") {
        page.notes.push(Link::new(
            address::People,
            text!(language, "exporter-first-body"),
        ));
    }
    page.into_response()
}
