//! Adds one car by a form, and corrects the data of its registration certificate.

use axum::body::Body;
use http::Response;
use serde_json::{Value, json};
use tongguan_api::FieldMask;
use tongguan_api::clearance::v1::{BatchAddCarsRequest, Car, NewCar};
use tongguan_api::registry::v1::{
    DeclaredHistory, GetVehicleRequest, RecordHistoryRequest, RegisterVehicleRequest,
    UpdateVehicleRequest,
};

use super::contracts::{fetch_contracts, label_contracts, link_to_new_contract};
use super::form_page::FormPage;
use super::history::{add_history_section, apply_form_to_history};
use super::outcome::BulkActionOutcome;
use super::selection::{CarExt as _, fetch_cars};
use super::vehicle_form::{
    CONTROL_PREFIX, OTHER_FIELDS, REQUIRED_FIELDS, USUAL_FIELDS, build_control,
};
use super::vin::check_vin_digit;
use crate::address::{self, Url};
use crate::api::{ApiError, default_if_refused};
use crate::controls::{Control, Form, Input};
use crate::locale::Locale;
use crate::page::redirect_to;
use crate::pages::{Page, PageContext};
use crate::texts::text;

const CONTRACT: &str = "sale:contract";
const PRICE: &str = "sale:price";
const CONFIRMATION: &str = "guessed:confirmed";

pub(super) async fn show_new_form(_: address::NewCar, context: PageContext) -> Page {
    Ok(match build_new_form(&context).await? {
        Some(form) => render_new_form(&context, form),
        None => redirect_to(link_to_new_contract(&context)),
    })
}

/// Registers the vehicle, and takes it on under the chosen contract.
pub(super) async fn add_car(_: address::NewCar, context: PageContext) -> Page {
    let Some(mut form) = build_new_form(&context).await? else {
        return Ok(redirect_to(link_to_new_contract(&context)));
    };
    form.read_submitted_fields(&context.request.fields);
    form = check_vin_digit(&context, form, "vehicle.vin").await?;
    if !form.check() {
        return Ok(render_new_form(&context, form));
    }

    let request: RegisterVehicleRequest = form.to_request()?;
    let car = NewCar {
        vin: request
            .vehicle
            .as_ref()
            .map_or_default(|vehicle| vehicle.vin.clone()),
        price: form.value(PRICE).to_owned(),
        ..Default::default()
    };
    let mut outcome = BulkActionOutcome::new(context.request.language);
    let registered = context.post_idempotent_change(&request).await;
    if registered
        .as_ref()
        .is_err_and(|error| error.has_reason("VIN_TAKEN"))
    {
        // A car that is registered already is taken on with its stored data.
        outcome = outcome.with_notice_for("registered-before");
    } else if form.accept(registered)?.is_none() {
        return Ok(render_new_form(&context, form));
    }

    let cars = BatchAddCarsRequest {
        contract_id: form.value(CONTRACT).to_owned(),
        cars: vec![car],
        ..Default::default()
    };
    outcome.post_rows(&context, &cars, &[]).await?;
    if !outcome.has_failures() {
        return Ok(outcome.into_response(&context));
    }

    outcome.show_in(&mut form);
    form.notices
        .push(text!(context.request.language, "exporter-vehicle-is-saved").to_owned());
    Ok(render_new_form(&context, form))
}

/// The form for a new car; `None` if there is no contract to put it under.
async fn build_new_form(context: &PageContext) -> Result<Option<Form>, ApiError> {
    let locale = context.request.locale();
    let language = locale.language;
    let contracts = fetch_contracts(context).await?;
    let Some(newest) = contracts.first() else {
        return Ok(None);
    };

    let markets = context.market_names().await;
    let sale = [
        Control::select(
            CONTRACT,
            text!(language, "exporter-contract"),
            label_contracts(&contracts, &markets),
        )
        .with_value(&newest.contract_id)
        .required(),
        Control::new(
            Input::Amount,
            PRICE,
            text!(language, "exporter-field-price"),
        )
        .concerning("price")
        .with_hint(text!(language, "exporter-price-hint")),
    ];

    let form = Form::new(language).section("", sale);
    Ok(Some(add_vehicle_sections(form, &REQUIRED_FIELDS, &locale)))
}

fn add_vehicle_sections(form: Form, required_fields: &[&str], locale: &Locale) -> Form {
    let language = locale.language;
    let required = required_fields
        .iter()
        .map(|field| build_control(field, locale).required());

    form.section(text!(language, "exporter-vehicle-certificate"), required)
        .section(
            text!(language, "exporter-vehicle-usual"),
            USUAL_FIELDS.map(|field| build_control(field, locale)),
        )
        .section(
            text!(language, "exporter-vehicle-other"),
            OTHER_FIELDS.map(|field| build_control(field, locale)),
        )
}

fn render_new_form(context: &PageContext, form: Form) -> Response<Body> {
    let language = context.request.language;
    let title = text!(language, "exporter-add-car");

    let mut page = FormPage::new(context, "cars", title, form, title);
    text!(language, "exporter-vehicle-lead").clone_into(&mut page.lead);
    page.into_response()
}

/// A car with its vehicle in the registry.
struct StoredCar {
    cars: Vec<Car>,
    vin: String,
    url: Url,
    /// Null if the vehicle is not registered.
    vehicle: Value,
}

impl StoredCar {
    async fn fetch(context: &PageContext, case_id: &str) -> Result<Self, ApiError> {
        let cars = fetch_cars(context, &[case_id]).await?;
        let car = cars.first().cloned().unwrap_or_default();
        let query = GetVehicleRequest {
            vin: car.vin.clone(),
            ..Default::default()
        };

        Ok(Self {
            vehicle: default_if_refused(context.gateway.call_for_json(&query).await)?,
            url: car.url(),
            vin: car.vin,
            cars,
        })
    }

    /// The form with the stored values. The VIN has a page of its own.
    fn build_form(&self, locale: &Locale) -> Form {
        let language = locale.language;
        let guessed_fields = self.guessed_fields();

        let mut form = Form::new(language);
        if !guessed_fields.is_empty() {
            let confirmation =
                Control::checkbox(CONFIRMATION, text!(language, "exporter-confirm-guessed"))
                    .with_hint(text!(language, "exporter-confirm-guessed-hint"));
            form = form.section("", [confirmation]);
        }

        let mut form = add_vehicle_sections(form, &REQUIRED_FIELDS[1..], locale);
        form.fill_from_json(&json!({ "vehicle": self.vehicle["details"] }));
        for control in form.controls_mut() {
            if field_of(control).is_some_and(|field| guessed_fields.contains(&field)) {
                *control = control
                    .clone()
                    .with_hint(text!(language, "exporter-guessed-hint"));
            }
        }
        add_history_section(form, &self.history(), locale)
    }

    /// The fields whose values a list's title suggested.
    fn guessed_fields(&self) -> Vec<String> {
        serde_json::from_value(self.vehicle["details"]["guessedFields"].clone()).unwrap_or_default()
    }

    fn history(&self) -> DeclaredHistory {
        serde_json::from_value(self.vehicle["history"].clone()).unwrap_or_default()
    }

    /// Records the history, if the form answers a question or takes a statement back.
    async fn save_history(&self, context: &PageContext, form: &Form) -> Result<(), ApiError> {
        let history = apply_form_to_history(&self.history(), form);
        if history == self.history() {
            return Ok(());
        }

        let request = RecordHistoryRequest {
            vin: self.vin.clone(),
            history: Some(history),
            ..Default::default()
        };
        context.post_idempotent_change(&request).await.map(drop)
    }

    fn render_form(&self, context: &PageContext, form: Form, etag: &str) -> Response<Body> {
        let language = context.request.language;
        let title = text!(language, "exporter-task-kind-vehicle");

        let mut page = FormPage::new(
            context,
            "cars",
            title,
            form,
            text!(language, "exporter-save"),
        )
        .for_cars(&self.cars);
        text!(language, "exporter-vehicle-lead").clone_into(&mut page.lead);
        page.hidden.push(("etag".into(), etag.to_owned()));
        page.into_response()
    }
}

/// The field of `VehicleDetails` that a control holds.
fn field_of(control: &Control) -> Option<String> {
    control.name.strip_prefix(CONTROL_PREFIX).map(str::to_owned)
}

pub(super) async fn show_edit_form(
    address::CarRegistration(case_id): address::CarRegistration,
    context: PageContext,
) -> Page {
    let stored = StoredCar::fetch(&context, &case_id).await?;
    let form = stored.build_form(&context.request.locale());
    let etag = stored.vehicle["etag"].as_str().unwrap_or_default();
    Ok(stored.render_form(&context, form, etag))
}

/// Saves the form with a car's registration data: registers the vehicle if it is new, and otherwise updates only the changed
/// fields.
pub(super) async fn save_changes(
    address::CarRegistration(case_id): address::CarRegistration,
    context: PageContext,
) -> Page {
    let stored = StoredCar::fetch(&context, &case_id).await?;
    let etag = context.request.field("etag");

    let mut form = stored.build_form(&context.request.locale());
    form.read_submitted_fields(&context.request.fields);
    if !form.check() {
        return Ok(stored.render_form(&context, form, etag));
    }

    let mut changed_fields: Vec<String> = form
        .controls()
        .filter(|control| control.is_touched())
        .filter_map(field_of)
        .collect();
    // The registry takes each field that an amendment names as stated.
    if !form.value(CONFIRMATION).is_empty() {
        changed_fields.extend(stored.guessed_fields());
    }
    let mut request: RegisterVehicleRequest = form.to_request()?;
    request
        .vehicle
        .get_or_insert_default()
        .vin
        .clone_from(&stored.vin);

    let response = if stored.vehicle.is_null() {
        context.post_idempotent_change(&request).await.map(drop)
    } else if changed_fields.is_empty() {
        Ok(())
    } else {
        let update = UpdateVehicleRequest {
            vehicle: request.vehicle,
            update_mask: Some(FieldMask {
                paths: changed_fields,
            }),
            etag: etag.to_owned(),
            reason: text!(context.request.language, "exporter-vehicle-change-reason").to_owned(),
            ..Default::default()
        };
        context.gateway.call(&update).await.map(drop)
    };

    let response = match response {
        Ok(()) => stored.save_history(&context, &form).await,
        failed => failed,
    };

    Ok(match form.accept(response)? {
        Some(()) => redirect_to(stored.url.with_query(&[("saved", "1")])),
        None => stored.render_form(&context, form, etag),
    })
}
