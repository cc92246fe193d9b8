//! Corrects the number of a deregistration document, or takes deregistrations back.

use tongguan_api::clearance::v1::{
    BatchTakeBackDeregistrationsRequest, Car, CorrectDeregistrationRequest,
};
use tongguan_api::registry::v1::DeregisterVehicleRequest;

use super::{CorrectionPage, build_number_form, is_taking_back, list_rows, redirect_to_cars};
use crate::address;
use crate::api::ApiError;
use crate::controls::Shape;
use crate::pages::selection::url_with_cars;
use crate::pages::shipping::selection::{case_ids, fetch_selected_cars, list_failures};
use crate::pages::{Page, PageContext};
use crate::texts::text;

const NUMBER: &str = "document";

pub(in crate::pages::shipping) async fn show_form(
    _: address::CorrectDeregistrations,
    context: PageContext,
) -> Page {
    let cars = fetch_deregistered_cars(&context).await?;
    Ok(build_page(&context, &cars).into_response())
}

pub(in crate::pages::shipping) async fn correct(
    _: address::CorrectDeregistrations,
    context: PageContext,
) -> Page {
    let cars = fetch_deregistered_cars(&context).await?;
    let mut page = build_page(&context, &cars);

    if is_taking_back(&context) && page.take_back.is_ok() {
        for car in &cars {
            undo_in_registry(&context, car).await?;
        }
        let request = BatchTakeBackDeregistrationsRequest {
            case_ids: case_ids(&cars),
            ..Default::default()
        };
        let response = context.post_change_without_key(&request).await?;

        page.cars = list_failures(&cars, &response.results, &context.request.locale());
        return Ok(if page.cars.is_empty() {
            redirect_to_cars(&cars, "deregistration-taken-back")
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

    let mut request: CorrectDeregistrationRequest = form.to_request()?;
    for car in &cars {
        request.case_id.clone_from(&car.case_id);
        if form
            .accept_at(NUMBER, context.post_change_without_key(&request).await)?
            .is_none()
        {
            return Ok(page.into_response());
        }
    }
    Ok(redirect_to_cars(&cars, "number"))
}

async fn fetch_deregistered_cars(context: &PageContext) -> Result<Vec<Car>, ApiError> {
    let mut cars = fetch_selected_cars(context).await?;
    cars.retain(|car| car.deregistered.is_some());
    Ok(cars)
}

async fn undo_in_registry(context: &PageContext, car: &Car) -> Result<(), ApiError> {
    let vehicle = context.gateway.get_vehicle(&car.vin).await?;
    if vehicle.deregistered.is_none() {
        return Ok(());
    }

    let reason = text!(
        context.request.language,
        "shipping-take-back-deregistration"
    );
    let request = DeregisterVehicleRequest {
        vin: car.vin.clone(),
        date: vehicle.deregistered,
        reason: "EXPORTED".to_owned(),
        document: reason.to_owned(),
        undo_because: reason.to_owned(),
        ..Default::default()
    };
    context.post_idempotent_change(&request).await.map(drop)
}

fn build_page(context: &PageContext, cars: &[Car]) -> CorrectionPage {
    let language = context.request.language;

    let first = cars
        .first()
        .ok_or(text!(language, "shipping-correct-deregistration-none"));
    let number = first.and_then(|first| {
        let stored = &first.deregistration_document;
        if cars
            .iter()
            .any(|car| car.deregistration_document != *stored)
        {
            return Err(text!(language, "shipping-correct-deregistration-several"));
        }
        let label = text!(language, "shipping-deregistration-document");
        Ok(build_number_form(
            context,
            Shape::Deregistration,
            NUMBER,
            label,
            stored,
            "",
        ))
    });

    CorrectionPage {
        layout: context.layout("cars"),
        title: text!(language, "shipping-correct-deregistration"),
        action: url_with_cars(address::CorrectDeregistrations.into(), cars),
        cars: list_rows(context, cars),
        number,
        confirmation: None,
        reason: None,
        take_back_title: text!(language, "shipping-take-back-deregistration"),
        take_back: first.and(if context.user.has_scope("registry.supervise") {
            Ok(text!(language, "shipping-take-back-deregistration-hint"))
        } else {
            Err(text!(
                language,
                "shipping-take-back-deregistration-by-officer"
            ))
        }),
    }
}
