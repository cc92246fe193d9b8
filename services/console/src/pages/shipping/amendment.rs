//! Enters what the authority has amended in a licence: the buyer's name, a price, a VIN or the quantity.

use axum::body::Body;
use http::Response;
use tongguan_api::clearance::v1::licence_batch::State;
use tongguan_api::clearance::v1::{
    AmendLicenceRequest, AmendReportedLicenceRequest, AmendedCar, Car, LicenceBatch, Stage,
};
use tongguan_language::Language;

use super::batches::translate_warnings;
use super::licence_recorder::{LicenceRecorder, fetch_licence_recorder_role};
use super::selection::{fetch_cars, format_price};
use super::with_success_notice;
use crate::address::{self};
use crate::api::ApiError;
use crate::controls::{Control, Form, Input};
use crate::page::redirect_to;
use crate::pages::exporter::form_page::{FormPage, Link};
use crate::pages::{Page, PageContext, validate_id};
use crate::texts::text;

const BUYER: &str = "amend:buyer";
const QUANTITY: &str = "quantity";

/// The cars that an amendment can concern.
struct LicensedCars {
    batch: LicenceBatch,
    /// The cars that hold the licence.
    holders: Vec<Car>,
    /// The new cases of the cars whose VIN was corrected, each with the VIN on the licence.
    corrected: Vec<(String, Car)>,
}

fn price_control_name(car: &Car) -> String {
    format!("price:{}", car.case_id)
}

fn vin_control_name(car: &Car) -> String {
    format!("vin:{}", car.case_id)
}

pub(super) async fn show_form(
    address::AmendLicence(id): address::AmendLicence,
    context: PageContext,
) -> Page {
    let cars = fetch_licensed_cars(&context, &id).await?;
    if cars.batch.state() != State::Licensed {
        return Ok(redirect_to(address::Batch(&id)));
    }

    let language = context.request.language;
    if fetch_licence_recorder_role(&context).await? == LicenceRecorder::SomebodyElse {
        return Ok(FormPage::explain_obstacle(
            &context,
            "batches",
            text!(language, "shipping-amend-licence"),
            text!(language, "shipping-amend-by-officer"),
        )
        .into_response());
    }
    Ok(render_form(&context, &cars, build_form(&cars, language)))
}

pub(super) async fn save(
    address::AmendLicence(id): address::AmendLicence,
    context: PageContext,
) -> Page {
    let language = context.request.language;
    let licensed = fetch_licensed_cars(&context, &id).await?;
    let mut form = build_form(&licensed, language);
    form.read_submitted_fields(&context.request.fields);
    if !form.is_touched() {
        form.add_problem(text!(language, "shipping-amend-nothing"));
    }
    if !form.check() {
        return Ok(render_form(&context, &licensed, form));
    }

    let request = AmendLicenceRequest {
        batch_id: id.clone(),
        cars: list_amended_cars(&licensed, &form),
        ..form.to_request()?
    };
    let response = if fetch_licence_recorder_role(&context).await? == LicenceRecorder::Officer {
        context.post_change_without_key(&request).await
    } else {
        let AmendLicenceRequest {
            batch_id,
            cars,
            quantity,
        } = request;
        context
            .post_change_without_key(&AmendReportedLicenceRequest {
                batch_id,
                cars,
                quantity,
            })
            .await
    };

    let Err(error) = response else {
        return Ok(redirect_to(with_success_notice(
            address::Batch(&id),
            "licence-amended",
            1,
        )));
    };
    for (car, refusal) in error.into_refusal()?.split_by_row(&licensed.holders) {
        form.show_refusal_of_car(refusal, car.map_or("", |car| &car.case_id), "", "");
    }
    Ok(render_form(&context, &licensed, form))
}

fn list_amended_cars(cars: &LicensedCars, form: &Form) -> Vec<AmendedCar> {
    let terms = cars.holders.iter().map(|car| AmendedCar {
        case_id: car.case_id.clone(),
        buyer_name: form.value(BUYER).to_owned(),
        price: form.value(&price_control_name(car)).to_owned(),
    });
    let vins = cars
        .corrected
        .iter()
        .filter(|(_, car)| !form.value(&vin_control_name(car)).is_empty())
        .map(|(_, car)| AmendedCar {
            case_id: car.case_id.clone(),
            buyer_name: form.value(BUYER).to_owned(),
            ..Default::default()
        });
    terms.chain(vins).collect()
}

async fn fetch_licensed_cars(context: &PageContext, id: &str) -> Result<LicensedCars, ApiError> {
    let batch = context.gateway.get_licence_batch(validate_id(id)?).await?;
    let ids: Vec<&str> = batch
        .schedule
        .iter()
        .map(|line| line.case_id.as_str())
        .collect();
    let (holders, others): (Vec<Car>, Vec<Car>) = fetch_cars(context, &ids)
        .await?
        .into_iter()
        .partition(|car| car.batch_id == id && car.stage() != Stage::Closed);

    let mut corrected = Vec::new();
    for old in others.into_iter().filter(|car| !car.sale_cancelled) {
        let current_id = context.gateway.get_car(&old.case_id).await?.current_case_id;
        if !current_id.is_empty() {
            let current = fetch_cars(context, &[&current_id]).await?.pop();
            corrected.extend(
                current
                    .filter(|car| {
                        car.vin != old.vin
                            && car.licence_number.is_empty()
                            && car.stage() != Stage::Closed
                    })
                    .map(|car| (old.vin, car)),
            );
        }
    }
    Ok(LicensedCars {
        batch,
        holders,
        corrected,
    })
}

fn build_form(cars: &LicensedCars, language: Language) -> Form {
    let buyer = Control::text(BUYER, text!(language, "exporter-contract-buyer-name"))
        .explaining("buyer_name", text!(language, "shipping-amend-other-name"));
    let quantity = Control::new(
        Input::Integer,
        QUANTITY,
        text!(language, "shipping-amend-quantity"),
    )
    .with_hint(&text!(
        language,
        "shipping-amend-quantity-hint",
        licensed = cars.batch.schedule.len(),
        remaining = cars.holders.len() + cars.corrected.len()
    ));
    let vins = cars.corrected.iter().map(|(old_vin, car)| {
        Control::checkbox(&vin_control_name(car), &format!("{old_vin} → {}", car.vin))
            .with_hint(text!(language, "shipping-amend-vin-hint"))
    });
    let prices = cars
        .holders
        .iter()
        .filter(|car| !car.price.is_empty())
        .map(|car| {
            Control::new(Input::Amount, &price_control_name(car), &car.vin)
                .explaining("price", text!(language, "shipping-amend-other-price"))
                .with_hint(&format_price(&car.price, &car.currency, language))
        });

    Form::new(language)
        .section("", [buyer, quantity])
        .section(text!(language, "exporter-vin-title"), vins)
        .section(text!(language, "exporter-move-price"), prices)
}

fn render_form(context: &PageContext, cars: &LicensedCars, form: Form) -> Response<Body> {
    let locale = context.request.locale();
    let language = locale.language;
    let mut page = FormPage::new(
        context,
        "batches",
        text!(language, "shipping-amend-licence"),
        form,
        text!(language, "exporter-save"),
    );
    page.lead = text!(
        language,
        "shipping-amend-lead",
        number = cars.batch.licence_number.as_str()
    );

    for car in &cars.holders {
        for warning in translate_warnings(&car.warnings, &locale) {
            if page.notes.iter().all(|note| note.label != warning) {
                page.notes
                    .push(Link::new(address::Car(&car.case_id), warning));
            }
        }
    }
    page.into_response()
}
