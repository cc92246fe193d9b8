//! Submits the selected cars for a decision.

use tongguan_api::clearance::v1::{BatchSubmitCarsRequest, TaskAction, TaskKind};

use super::form_page::FormPage;
use super::outcome::BulkActionOutcome;
use super::selection::{
    CarExt as _, fetch_selected_cars, fetch_selected_or_ready_cars, is_ready_to_submit,
};
use super::steps::Step;
use crate::address;
use crate::controls::Form;
use crate::pages::selection::explain_that_no_car_is_ready;
use crate::pages::{Page, PageContext};
use crate::texts::text;

/// Asks the user to confirm that the selected cars are submitted for a decision.
pub(super) async fn show_form(_: address::SubmitCars, context: PageContext) -> Page {
    let language = context.request.language;
    let Some(cars) = fetch_selected_or_ready_cars(&context, is_ready_to_submit).await? else {
        return Ok(explain_that_no_car_is_ready(&context));
    };
    let title = text!(language, "exporter-task-action-submit");

    let mut page =
        FormPage::new(&context, "cars", title, Form::new(language), title).for_cars(&cars);
    text!(language, "exporter-submit-lead").clone_into(&mut page.lead);
    Ok(page.into_response())
}

/// Submits the selected cars that are complete for a decision. An incomplete car is not submitted, because corrections are
/// harder afterwards; the result page tells the user its next step.
pub(super) async fn submit_cars(_: address::SubmitCars, context: PageContext) -> Page {
    let language = context.request.language;
    let cars = fetch_selected_cars(&context).await?;

    let mut outcome = BulkActionOutcome::new(language).with_notice_for("submission");
    let mut case_ids = Vec::new();
    for car in &cars {
        let decision = car.task(TaskKind::Decision);
        if decision.is_some_and(|task| task.action() == TaskAction::Submit) {
            case_ids.push(car.case_id.clone());
            continue;
        }

        let reason = match &car.next_step {
            Some(task) if car.is_in_preparation() => {
                text!(
                    language,
                    "exporter-submit-first",
                    step = Step::new(task, car, &context).action
                )
            }
            _ => text!(language, "exporter-submit-already").to_owned(),
        };
        outcome.add_failure(&car.vin, &car.case_id, reason);
    }

    if !case_ids.is_empty() {
        let request = BatchSubmitCarsRequest {
            case_ids,
            ..Default::default()
        };
        outcome
            .post_batch_and_record_results(&context, &request)
            .await?;
    }
    Ok(outcome.into_response(&context))
}
