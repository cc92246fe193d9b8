//! Checks a typed VIN, and corrects a mistyped one: a new vehicle and a new case replace the old ones.

use axum::body::Body;
use http::Response;
use tongguan_api::clearance::v1::{Car, CorrectCarVinRequest};
use tongguan_api::registry::v1::decode_vin_response::CheckDigit;
use tongguan_api::registry::v1::{
    BatchRegisterVehiclesRequest, DeregisterVehicleRequest, Encumbrance, KnownFacts,
    OdometerReading, Vehicle, VehicleDetails, vehicle,
};
use tongguan_language::Language;

use super::form_page::FormPage;
use super::revocation::{ask_to_confirm_revocation, has_left, is_revocation_confirmed};
use super::selection::{CarExt as _, fetch_cars};
use crate::address;
use crate::api::{ApiError, default_if_refused, refusal_error};
use crate::api_date::parse_api_date;
use crate::controls::{Control, Form, Input};
use crate::page::redirect_to;
use crate::pages::{Page, PageContext};
use crate::texts::text;

const VIN: &str = "vin";
/// The checkbox that lets a VIN with a wrong check digit pass.
const AS_STAMPED: &str = "vin:as_stamped";

/// Shows an error at the control `name` if its VIN has a wrong check digit, with a checkbox to confirm that the car bears it.
pub(super) async fn check_vin_digit(
    context: &PageContext,
    mut form: Form,
    name: &str,
) -> Result<Form, ApiError> {
    let language = context.request.language;
    if form.value(name).is_empty() || !context.request.field(AS_STAMPED).is_empty() {
        return Ok(form);
    }

    let vin = form.value(name).to_uppercase();
    let decoded = default_if_refused(context.gateway.decode_vin(&vin).await)?;
    if decoded.check_digit() != CheckDigit::WrongHard {
        return Ok(form);
    }

    form.add_error(name, text!(language, "exporter-vin-check-digit"));
    Ok(form.section(
        "",
        [Control::checkbox(
            AS_STAMPED,
            text!(language, "exporter-vin-as-stamped"),
        )],
    ))
}

pub(super) async fn show_form(
    address::CarVin(case_id): address::CarVin,
    context: PageContext,
) -> Page {
    let cars = fetch_cars(&context, &[&case_id]).await?;
    Ok(render_form(
        &context,
        &cars,
        build_form(&cars, context.request.language),
    ))
}

pub(super) async fn correct(
    address::CarVin(case_id): address::CarVin,
    context: PageContext,
) -> Page {
    let cars = fetch_cars(&context, &[&case_id]).await?;
    let car = cars.first().cloned().unwrap_or_default();

    let mut form = build_form(&cars, context.request.language);
    form.read_submitted_fields(&context.request.fields);
    form = check_vin_digit(&context, form, VIN).await?;
    if has_left(&car) || !form.check() {
        return Ok(render_form(&context, &cars, form));
    }

    let request = CorrectCarVinRequest {
        case_id: car.case_id.clone(),
        revoke_certificate: is_revocation_confirmed(&form),
        ..form.to_request()?
    };
    if request.vin == car.vin {
        return Ok(redirect_to(car.url()));
    }
    Ok(
        match form.accept_at(VIN, replace_car(&context, &car, &request).await)? {
            Some(new_car) => {
                redirect_to(new_car.url().with_query(&[("saved", "1"), ("done", "vin")]))
            }
            None => render_form(&context, &cars, form),
        },
    )
}

/// Registers the vehicle under the right VIN, moves the car to it, and deregisters the wrong one, whose engine number and plate
/// would otherwise stand on two vehicles. Sending the form again completes an interrupted correction.
async fn replace_car(
    context: &PageContext,
    car: &Car,
    request: &CorrectCarVinRequest,
) -> Result<Car, ApiError> {
    let old = context.gateway.get_vehicle(&car.vin).await?;
    let is_replaced = old.state() == vehicle::State::Deregistered;

    let language = context.request.language;
    let known = default_if_refused(context.gateway.get_vehicle(&request.vin).await)?;
    if known.state() == vehicle::State::Deregistered {
        return Err(refusal_error(400, text!(language, "exporter-vin-taken")));
    }

    // The API asks for the vehicle last, so a refused correction leaves no copy behind.
    let new_car = match context.gateway.call(request).await {
        Err(error) if error.has_reason("VEHICLE_NOT_REGISTERED") => {
            register_copy(context, &old, &request.vin).await?;
            context.gateway.call(request).await?
        }
        response => response?,
    };

    if !is_replaced {
        let deregistration = DeregisterVehicleRequest {
            vin: car.vin.clone(),
            date: parse_api_date(&context.user.today),
            reason: "OTHER".to_owned(),
            document: text!(context.request.language, "exporter-vin-reason").to_owned(),
            ..Default::default()
        };
        context.post_idempotent_change(&deregistration).await?;
    }
    Ok(new_car)
}

/// Registers all that is known about `old` under another VIN, restrictions included.
async fn register_copy(context: &PageContext, old: &Vehicle, vin: &str) -> Result<(), ApiError> {
    let locale = context.request.locale();
    let readings = old.odometer_readings.iter().map(|reading| OdometerReading {
        disputed: false,
        ..reading.clone()
    });
    let encumbrances = old.encumbrances.iter().map(|encumbrance| Encumbrance {
        id: String::new(),
        ..encumbrance.clone()
    });

    let request = BatchRegisterVehiclesRequest {
        vehicles: vec![VehicleDetails {
            vin: vin.to_owned(),
            ..old.details.clone().unwrap_or_default()
        }],
        known: vec![KnownFacts {
            odometer_readings: readings.collect(),
            encumbrances: encumbrances.collect(),
            status_letters: old.status_letters.clone(),
            transfer: old.transfer.clone(),
            history: old.history.clone(),
        }],
        ..Default::default()
    };
    let response = context.post_idempotent_change(&request).await?;

    let Some(problem) = response
        .results
        .into_iter()
        .find_map(|result| result.problem)
    else {
        return Ok(());
    };
    Err(ApiError::Refused(locale.translate_problem(&problem)))
}

fn build_form(cars: &[Car], language: Language) -> Form {
    let vin = cars.first().map_or("", |car| &car.vin);
    let control = Control::new(Input::Code, VIN, text!(language, "exporter-vin-right"))
        .with_value(vin)
        .explaining(VIN, text!(language, "exporter-vin-invalid"))
        .explaining("CASE_OPEN", text!(language, "exporter-vin-taken"))
        .explaining("VIN_TAKEN", text!(language, "exporter-vin-taken"));
    let confirmation =
        ask_to_confirm_revocation(cars, text!(language, "exporter-vin-licensed"), language);
    Form::new(language).section("", [control.required()].into_iter().chain(confirmation))
}

fn render_form(context: &PageContext, cars: &[Car], form: Form) -> Response<Body> {
    let language = context.request.language;
    let title = text!(language, "exporter-vin-title");
    if cars.iter().any(has_left) {
        let obstacle = text!(language, "exporter-after-licence");
        return FormPage::explain_obstacle(context, "cars", title, obstacle)
            .for_cars(cars)
            .into_response();
    }

    let mut page = FormPage::new(context, "cars", title, form, title).for_cars(cars);
    text!(language, "exporter-vin-lead").clone_into(&mut page.lead);
    page.into_response()
}
