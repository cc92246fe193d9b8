//! Corrects the declaration number of cars that left, or takes their exits back.

use tongguan_api::clearance::v1::{BatchTakeBackExitsRequest, Car, CorrectReportedExitRequest};

use super::{CorrectionPage, build_number_form, is_taking_back, list_rows, redirect_to_cars};
use crate::address;
use crate::api::ApiError;
use crate::controls::Shape;
use crate::pages::selection::url_with_cars;
use crate::pages::shipping::licence_recorder::reports_own_steps;
use crate::pages::shipping::selection::{case_ids, fetch_selected_cars, list_failures};
use crate::pages::{Page, PageContext};
use crate::texts::text;

const NUMBER: &str = "declaration_number";

pub(in crate::pages::shipping) async fn show_form(
    _: address::CorrectExits,
    context: PageContext,
) -> Page {
    let cars = fetch_cars_that_left(&context).await?;
    Ok(build_page(&context, &cars).await?.into_response())
}

pub(in crate::pages::shipping) async fn correct(
    _: address::CorrectExits,
    context: PageContext,
) -> Page {
    let locale = context.request.locale();
    let cars = fetch_cars_that_left(&context).await?;
    let mut page = build_page(&context, &cars).await?;
    let Some(first) = cars.first() else {
        return Ok(page.into_response());
    };

    if is_taking_back(&context) {
        let request = BatchTakeBackExitsRequest {
            case_ids: case_ids(&cars),
            ..Default::default()
        };
        let response = context.post_change_without_key(&request).await?;
        page.cars = list_failures(&cars, &response.results, &locale);
        return Ok(if page.cars.is_empty() {
            redirect_to_cars(&cars, "exit-taken-back")
        } else {
            page.into_response()
        });
    }

    let Some(form) = page.read_number(&context) else {
        return Ok(page.into_response());
    };
    if !form.is_touched() {
        return Ok(redirect_to_cars(&cars, ""));
    }

    let request = CorrectReportedExitRequest {
        case_id: first.case_id.clone(),
        ..form.to_request()?
    };
    Ok(
        match form.accept_at(NUMBER, context.post_change_without_key(&request).await)? {
            Some(_) => redirect_to_cars(&cars, "number"),
            None => page.into_response(),
        },
    )
}

async fn fetch_cars_that_left(context: &PageContext) -> Result<Vec<Car>, ApiError> {
    let mut cars = fetch_selected_cars(context).await?;
    cars.retain(|car| car.exited.is_some());
    Ok(cars)
}

async fn build_page(context: &PageContext, cars: &[Car]) -> Result<CorrectionPage, ApiError> {
    let language = context.request.language;
    let reports_own_steps = reports_own_steps(context).await?;

    let first = match cars.first() {
        None => Err(text!(language, "shipping-correct-exit-none")),
        Some(_) if !reports_own_steps => Err(text!(language, "shipping-correct-exit-by-customs")),
        Some(first) => Ok(first),
    };
    let number = first.and_then(|first| {
        if cars.iter().any(|car| car.batch_id != first.batch_id) {
            return Err(text!(language, "shipping-correct-exit-several"));
        }
        let label = text!(language, "console-field-declaration-number");
        let hint = text!(
            language,
            "shipping-correct-exit-hint",
            licence = first.licence_number.as_str()
        );
        Ok(build_number_form(
            context,
            Shape::Declaration,
            NUMBER,
            label,
            &first.declaration_number,
            &hint,
        ))
    });

    Ok(CorrectionPage {
        layout: context.layout("cars"),
        title: text!(language, "shipping-correct-exit"),
        action: url_with_cars(address::CorrectExits.into(), cars),
        cars: list_rows(context, cars),
        number,
        confirmation: None,
        reason: None,
        take_back_title: text!(language, "shipping-take-back-exit"),
        take_back: first.and(if cars.iter().any(|car| car.deregistered.is_some()) {
            Err(text!(language, "shipping-take-back-exit-deregistered"))
        } else {
            Ok(text!(language, "shipping-take-back-exit-hint"))
        }),
    })
}
