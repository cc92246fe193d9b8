//! The question about cars whose case has expired: have they left, or do they need a new licence?

use tongguan_api::clearance::v1::{BatchRenewCarsRequest, Car, TaskKind};

use super::form_page::{FormPage, Link};
use super::outcome::BulkActionOutcome;
use super::selection::{CarExt as _, fetch_selected_cars};
use super::steps::url_with_selected_cars;
use crate::address;
use crate::controls::Form;
use crate::pages::{Page, PageContext};
use crate::texts::text;

/// Offers both answers for the selected cars.
pub(super) async fn show_question(_: address::ExpiredCars, context: PageContext) -> Page {
    let language = context.request.language;
    let cars = fetch_selected_cars(&context).await?;

    let mut page = FormPage::new(
        &context,
        "cars",
        text!(language, "exporter-task-action-settle-expiry"),
        Form::new(language),
        text!(language, "exporter-expiry-renew"),
    )
    .for_cars(&cars);
    text!(language, "exporter-expiry-lead").clone_into(&mut page.lead);

    let certified: Vec<&Car> = cars
        .iter()
        .filter(|car| car.task(TaskKind::Exit).is_some())
        .collect();
    if !certified.is_empty() {
        let exit_form = url_with_selected_cars(address::Exits.into(), &certified);
        page.links.push(Link::new(
            exit_form,
            text!(language, "exporter-expiry-left"),
        ));
    }
    Ok(page.into_response())
}

/// Starts the selected cars again, for a new licence.
pub(super) async fn renew_cars(_: address::ExpiredCars, context: PageContext) -> Page {
    let cars = fetch_selected_cars(&context).await?;
    let request = BatchRenewCarsRequest {
        case_ids: cars.into_iter().map(|car| car.case_id).collect(),
    };

    let mut outcome = BulkActionOutcome::new(context.request.language).with_notice_for("renewal");
    outcome
        .post_batch_and_record_results(&context, &request)
        .await?;
    Ok(outcome.into_response(&context))
}
