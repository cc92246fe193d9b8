//! The question about cars whose case has expired, or whose licence others have used: have they left, or do they need a new licence?

use axum::body::Body;
use http::Response;
use tongguan_api::clearance::v1::{BatchRenewCarsRequest, Car, TaskKind};
use tongguan_language::Language;

use super::form_page::{FormPage, Link};
use super::outcome::BulkActionOutcome;
use super::revocation::{ask_to_confirm_revocation, is_revocation_confirmed};
use super::selection::{CarExt as _, fetch_selected_cars};
use crate::address;
use crate::controls::Form;
use crate::pages::selection::url_with_cars;
use crate::pages::{Page, PageContext};
use crate::texts::text;

/// Offers both answers for the selected cars.
pub(super) async fn show_question(_: address::ExpiredCars, context: PageContext) -> Page {
    let cars = fetch_selected_cars(&context).await?;
    Ok(render_form(
        &context,
        &cars,
        build_form(&cars, context.request.language),
    ))
}

fn build_form(cars: &[Car], language: Language) -> Form {
    Form::new(language).section(
        "",
        ask_to_confirm_revocation(
            cars,
            text!(language, "exporter-left-behind-confirm"),
            language,
        ),
    )
}

fn render_form(context: &PageContext, cars: &[Car], form: Form) -> Response<Body> {
    let language = context.request.language;
    let (title, lead) = if cars.iter().any(Car::has_licence) {
        (
            text!(language, "exporter-task-action-renew-left-behind"),
            text!(language, "exporter-left-behind-lead"),
        )
    } else {
        (
            text!(language, "exporter-task-action-settle-expiry"),
            text!(language, "exporter-expiry-lead"),
        )
    };
    let mut page = FormPage::new(
        context,
        "cars",
        title,
        form,
        text!(language, "exporter-expiry-renew"),
    )
    .for_cars(cars);
    lead.clone_into(&mut page.lead);

    let certified: Vec<&Car> = cars
        .iter()
        .filter(|car| car.task(TaskKind::Exit).is_some())
        .collect();
    if !certified.is_empty() {
        let exit_form = url_with_cars(address::Exits.into(), &certified);
        page.links.push(Link::new(
            exit_form,
            text!(language, "exporter-expiry-left"),
        ));
    }
    page.into_response()
}

/// Starts the selected cars again, for a new licence.
pub(super) async fn renew_cars(_: address::ExpiredCars, context: PageContext) -> Page {
    let cars = fetch_selected_cars(&context).await?;
    let mut form = build_form(&cars, context.request.language);
    form.read_submitted_fields(&context.request.fields);
    if !form.check() {
        return Ok(render_form(&context, &cars, form));
    }

    let request = BatchRenewCarsRequest {
        revoke_certificate: is_revocation_confirmed(&form),
        case_ids: cars.into_iter().map(|car| car.case_id).collect(),
        ..Default::default()
    };

    let mut outcome = BulkActionOutcome::new(context.request.language).with_notice_for("renewal");
    outcome
        .post_batch_and_record_results(&context, &request)
        .await?;
    Ok(outcome.into_response(&context))
}
