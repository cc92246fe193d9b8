//! One form for all that the selected cars still lack: registered values, police status, transfer, facts, commodity codes and prices.

mod customs;
mod proposed_codes;
pub(super) mod questions;
mod registration;
mod sets;

use axum::body::Body;
use http::Response;
use serde_json::Map;
use tongguan_api::clearance::v1::{BatchUpdateCarsRequest, Car, CarUpdate, Company, TaskKind};
use tongguan_api::registry::v1::RecordStatusRequest;
use tongguan_rules::FACTS;

use self::proposed_codes::{ProposedCodes, propose_commodity_codes};
use self::questions::{
    ACCEPT_CODES, COMMODITY_CODE, COMPANY_FACT_PREFIX, DRIVEN_WHEELS, FACT_PREFIX, POLICE_STATUS,
    PRICE, TRANSFER_DATE, UNDO_TRANSFER, build_form,
};
use super::car_grid::Entries;
use super::form_page::{FormPage, Link};
use super::outcome::BulkActionOutcome;
use super::selection::{
    CarExt as _, Vehicles, fetch_selected_cars, fetch_selected_or_ready_cars, fetch_vehicles,
    is_incomplete,
};
use super::transfer::{record_transfer_day, undo_transfer};
use crate::address::{self, Address as _};
use crate::api::{ApiError, to_struct};
use crate::controls::{Control, Form, Input};
use crate::missing_facts::parse_fact_value;
use crate::pages::selection::{explain_that_no_car_is_ready, url_with_cars};
use crate::pages::{Page, PageContext};
use crate::texts::text;

const COMMODITY_CODE_DIGITS: usize = 10;
/// The hidden fields with the version of each price that the form showed, as `CASE:ETAG`.
const PRICE_ETAG: &str = "price_etag";

pub(super) async fn show_form(_: address::CarDetails, context: PageContext) -> Page {
    let Some(cars) = fetch_selected_or_ready_cars(&context, is_incomplete).await? else {
        return Ok(explain_that_no_car_is_ready(&context));
    };
    let company = context.gateway.find_company().await?.unwrap_or_default();
    let vehicles =
        fetch_vehicles(&context, cars.iter().map(|car| car.vin.clone()).collect()).await?;
    let form = build_form(&context, &cars, &vehicles).await?;
    Ok(render_form(&context, &cars, &company, form, |car| {
        &car.price_etag
    }))
}

/// Saves what the user entered for the cars that the form names: facts, codes and prices with the cars, police status and
/// transfer in the registry.
pub(super) async fn save(_: address::CarDetails, context: PageContext) -> Page {
    let language = context.request.language;
    let cars = fetch_selected_cars(&context).await?;
    let company = context.gateway.find_company().await?.unwrap_or_default();
    let vehicles =
        fetch_vehicles(&context, cars.iter().map(|car| car.vin.clone()).collect()).await?;

    let mut form = build_form(&context, &cars, &vehicles).await?;
    form.read_submitted_fields(&context.request.fields);
    validate_transfer_dates_and_codes(&mut form, &company, &context);
    form.refuse_duplicates("vehicle.engine_number");
    if !form.check() {
        return Ok(render_form(&context, &cars, &company, form, |car| {
            shown_price_etag(&context, car)
        }));
    }

    let entries = Entries::new(&form, &context.request.fields);
    let mut outcome = BulkActionOutcome::new(language);
    save_in_registry(&context, &cars, &vehicles, &company, &entries, &mut outcome).await?;
    customs::save(&context, &cars, &entries, &mut outcome).await?;

    // A code depends on the values that were just saved.
    let accepted = if entries.is_ticked(ACCEPT_CODES) {
        propose_commodity_codes(&context, &cars, |car| {
            entries.text(DRIVEN_WHEELS, car).parse().ok()
        })
        .await?
    } else {
        ProposedCodes::new()
    };
    let (rows, updates): (Vec<&Car>, Vec<CarUpdate>) = cars
        .iter()
        .filter_map(|car| Some((car, build_update(&context, car, &entries, &accepted)?)))
        .unzip();
    if !updates.is_empty() {
        outcome
            .post_rows(
                &context,
                &BatchUpdateCarsRequest {
                    cars: updates,
                    ..Default::default()
                },
                &rows,
            )
            .await?;
    }

    if outcome.has_failures() {
        return show_unsaved_values(&context, &form, outcome).await;
    }
    Ok(outcome.into_response(&context))
}

/// Shows the form again without the cells that are saved, which could no longer be changed here.
async fn show_unsaved_values(
    context: &PageContext,
    sent: &Form,
    outcome: BulkActionOutcome,
) -> Page {
    let cars = fetch_selected_cars(context).await?;
    let company = context.gateway.find_company().await?.unwrap_or_default();
    let vehicles =
        fetch_vehicles(context, cars.iter().map(|car| car.vin.clone()).collect()).await?;

    let mut form = build_form(context, &cars, &vehicles).await?;
    form.keep_typed_values(sent);
    outcome.show_in(&mut form);
    Ok(render_form(context, &cars, &company, form, |car| {
        &car.price_etag
    }))
}

/// Adds errors to the form for transfer dates that cannot be recorded, and for commodity codes that do not have ten digits.
fn validate_transfer_dates_and_codes(form: &mut Form, company: &Company, context: &PageContext) {
    let language = context.request.language;
    let is_code = |code: &str| {
        code.len() == COMMODITY_CODE_DIGITS && code.bytes().all(|digit| digit.is_ascii_digit())
    };

    let entered = form
        .controls()
        .filter(|control| control.is_touched() && !control.value().is_empty());
    let errors: Vec<(String, &str)> = entered
        .filter_map(|control| {
            let error = match control.name.split(':').next()? {
                TRANSFER_DATE if control.value() > context.user.today.as_str() => {
                    text!(language, "exporter-details-future")
                }
                TRANSFER_DATE if company.filing_valid_until.is_none() => {
                    text!(language, "exporter-details-company-first")
                }
                COMMODITY_CODE if !is_code(control.value()) => {
                    text!(language, "violation-invalid-commodity-code")
                }
                _ => return None,
            };
            Some((control.name.clone(), error))
        })
        .collect();

    for (name, error) in errors {
        form.add_error(&name, error);
    }
}

/// Builds the update request for one car; `None` if the form changes nothing for it.
fn build_update(
    context: &PageContext,
    car: &Car,
    entries: &Entries,
    accepted: &ProposedCodes,
) -> Option<CarUpdate> {
    let mut facts = Map::new();
    // The form has a cell only for the facts that this car was asked for.
    for fact in FACTS.iter().map(|fact| fact.name) {
        let question = format!("{FACT_PREFIX}{fact}");
        let (Some(cell), Some(answer)) =
            (entries.cell(&question, car), entries.answer(&question, car))
        else {
            continue;
        };

        let value = if cell.input == Input::Checkboxes && car.lacks(TaskKind::Facts, fact) {
            sets::read_set(fact, car, cell, &answer.values)
        } else {
            let values: Vec<&str> = answer.values.iter().map(String::as_str).collect();
            parse_fact_value(fact, &values)
        };
        facts.insert(fact.to_owned(), value);
    }

    let price = entries.text(PRICE, car);
    let proposal = entries
        .cell(COMMODITY_CODE, car)
        .and(accepted.get(&car.vin));
    let code = match (entries.text(COMMODITY_CODE, car), proposal) {
        ("", Some(proposal)) => &proposal.code,
        (typed, _) => typed,
    };

    let is_unchanged = facts.is_empty() && price.is_empty() && code.is_empty();
    (!is_unchanged).then(|| CarUpdate {
        case_id: car.case_id.clone(),
        price: price.to_owned(),
        price_etag: shown_price_etag(context, car).to_owned(),
        name: String::new(),
        listed_price: None,
        commodity_code: code.to_owned(),
        facts: Some(to_struct(facts)),
    })
}

/// The version of the price when the form was first shown.
fn shown_price_etag<'a>(context: &'a PageContext, car: &'a Car) -> &'a str {
    context
        .request
        .all(PRICE_ETAG)
        .find_map(|field| field.strip_prefix(&car.case_id)?.strip_prefix(':'))
        .unwrap_or(&car.price_etag)
}

/// Records registered values, police status and transfer where they were entered.
async fn save_in_registry(
    context: &PageContext,
    cars: &[Car],
    vehicles: &Vehicles,
    company: &Company,
    entries: &Entries<'_>,
    outcome: &mut BulkActionOutcome,
) -> Result<(), ApiError> {
    for car in cars {
        // The values go first, because any other call outdates the etag.
        if let Some(update) =
            registration::build_update(car, vehicles, entries, &context.request.locale())?
        {
            outcome.add_response(car, context.post_change_without_key(&update).await)?;
        }

        let letter = entries.text(POLICE_STATUS, car);
        if !letter.is_empty() {
            let request = RecordStatusRequest {
                vin: car.vin.clone(),
                letters: vec![letter.to_owned()],
                ..Default::default()
            };
            let response = context.post_idempotent_change(&request).await;
            outcome.add_response_about(POLICE_STATUS, car, response)?;
        }

        let Some(vehicle) = vehicles.0.get(&car.vin) else {
            continue;
        };
        if entries.is_ticked(UNDO_TRANSFER) {
            outcome.add_response_about(
                TRANSFER_DATE,
                car,
                undo_transfer(context, vehicle).await,
            )?;
        } else if let Some(day) = entries.answer(TRANSFER_DATE, car).and_then(Control::day) {
            outcome.add_response_about(
                TRANSFER_DATE,
                car,
                record_transfer_day(context, vehicle, company, day).await,
            )?;
        }
    }
    Ok(())
}

fn render_form<'a>(
    context: &PageContext,
    cars: &'a [Car],
    company: &Company,
    form: Form,
    price_etag_of: impl Fn(&'a Car) -> &'a str,
) -> Response<Body> {
    let language = context.request.language;
    let lead = match form.controls().next() {
        Some(_) => text!(language, "exporter-details-lead"),
        None => text!(language, "exporter-details-nothing"),
    };

    let title = text!(language, "exporter-task-action-state-facts");
    let mut page = FormPage::new(
        context,
        "cars",
        title,
        form,
        text!(language, "exporter-save"),
    )
    .for_cars(cars);
    lead.clone_into(&mut page.lead);
    page.hidden.extend(cars.iter().map(|car| {
        (
            PRICE_ETAG.into(),
            format!("{}:{}", car.case_id, price_etag_of(car)),
        )
    }));

    let lacks_company_fact = (cars.iter())
        .flat_map(|car| car.requirements(TaskKind::Facts))
        .any(|fact| fact.blocks && fact.code.starts_with(COMPANY_FACT_PREFIX));
    if lacks_company_fact || company.filing_valid_until.is_none() {
        let selected: Vec<&Car> = cars.iter().collect();
        let back = url_with_cars(address::CarDetails.into(), &selected).to_string();
        let label = text!(language, "exporter-details-company-first");
        page.notes.push(Link::new(
            address::Company.with_query(&[("next", &back)]),
            label,
        ));
    }
    page.into_response()
}
