//! One form for all that the selected cars still lack: police status, transfer, facts, commodity codes and prices.

mod entries;
mod proposed_codes;
mod questions;

use std::collections::BTreeSet;

use axum::body::Body;
use http::Response;
use serde_json::Map;
use tongguan_api::clearance::v1::{BatchUpdateCarsRequest, Car, CarUpdate, Company, TaskKind};
use tongguan_api::registry::v1::{RecordStatusRequest, RecordTransferPendingExportRequest};

use self::entries::Entries;
use self::proposed_codes::{ProposedCodes, propose_commodity_codes};
use self::questions::{
    ACCEPT_CODES, COMMODITY_CODE, COMPANY_FACT_PREFIX, FACT_PREFIX, POLICE_STATUS, PRICE,
    TRANSFER_DATE, asks_for_code, build_form, facts_behind_objections,
};
use super::company::build_export_transfer_record;
use super::form_page::{FormPage, Link};
use super::outcome::BulkActionOutcome;
use super::selection::{CarExt as _, fetch_selected_cars};
use super::steps::url_with_selected_cars;
use crate::address::{self, Address as _};
use crate::api::{ApiError, to_struct};
use crate::controls::{Control, Form};
use crate::missing_facts::parse_fact_value;
use crate::pages::{Page, PageContext};
use crate::texts::text;

const COMMODITY_CODE_DIGITS: usize = 10;

pub(super) async fn show_form(_: address::CarDetails, context: PageContext) -> Page {
    let cars = fetch_selected_cars(&context).await?;
    let company = context.gateway.find_company().await?.unwrap_or_default();
    let proposals = propose_missing_codes(&context, &cars).await?;
    let form = build_form(&context, &cars, &proposals).await;
    Ok(render_form(&context, &cars, &company, form))
}

/// Saves what the user entered for the cars that the form names: facts, codes and prices with the cars, police status and
/// transfer in the registry.
pub(super) async fn save(_: address::CarDetails, context: PageContext) -> Page {
    let language = context.request.language;
    let cars = fetch_selected_cars(&context).await?;
    let company = context.gateway.find_company().await?.unwrap_or_default();
    let proposals = propose_missing_codes(&context, &cars).await?;

    let mut form = build_form(&context, &cars, &proposals).await;
    form.read_submitted_fields(&context.request.fields);
    validate_transfer_dates_and_codes(&mut form, &company, &context);
    if !form.check() {
        return Ok(render_form(&context, &cars, &company, form));
    }

    let entries = Entries::new(&form, &context.request.fields);
    let accepted = if form.value(ACCEPT_CODES).is_empty() {
        ProposedCodes::new()
    } else {
        proposals
    };
    let updates: Vec<CarUpdate> = cars
        .iter()
        .filter_map(|car| build_update(car, &entries, &accepted))
        .collect();

    let mut outcome = BulkActionOutcome::new(language);
    if !updates.is_empty() {
        let request = BatchUpdateCarsRequest { cars: updates };
        match outcome
            .post_batch_and_record_results(&context, &request)
            .await
        {
            Err(ApiError::Refused(refusal)) => {
                form.show_refusal(&refusal);
                return Ok(render_form(&context, &cars, &company, form));
            }
            response => response?,
        }
    }

    record_police_status_and_transfer(&context, &cars, &company, &entries, &mut outcome).await?;
    Ok(outcome.into_response(&context))
}

async fn propose_missing_codes(
    context: &PageContext,
    cars: &[Car],
) -> Result<ProposedCodes, ApiError> {
    let without_code: Vec<&Car> = cars
        .iter()
        .filter(|car| asks_for_code(car, cars) && car.commodity_code.is_empty())
        .collect();
    propose_commodity_codes(context, &without_code).await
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
                    text!(language, "violation-commodity-code")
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
fn build_update(car: &Car, entries: &Entries, accepted: &ProposedCodes) -> Option<CarUpdate> {
    let missing = car
        .requirements(TaskKind::Facts)
        .iter()
        .map(|fact| fact.code.as_str());
    let open_facts: BTreeSet<&str> = missing.chain(facts_behind_objections(car)).collect();

    let mut facts = Map::new();
    for fact in open_facts {
        if let Some(control) = entries.answer(&format!("{FACT_PREFIX}{fact}"), car) {
            let values: Vec<&str> = control.values.iter().map(String::as_str).collect();
            facts.insert(fact.to_owned(), parse_fact_value(fact, &values));
        }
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
        name: String::new(),
        listed_price: None,
        commodity_code: code.to_owned(),
        facts: Some(to_struct(facts)),
    })
}

/// Records police status and transfer where they were entered.
async fn record_police_status_and_transfer(
    context: &PageContext,
    cars: &[Car],
    company: &Company,
    entries: &Entries<'_>,
    outcome: &mut BulkActionOutcome,
) -> Result<(), ApiError> {
    for car in cars {
        let letter = entries.text(POLICE_STATUS, car);
        if !letter.is_empty() {
            let request = RecordStatusRequest {
                vin: car.vin.clone(),
                letters: vec![letter.to_owned()],
                ..Default::default()
            };
            let response = context.post_idempotent_change(&request).await;
            outcome.add_response(car, response)?;
        }

        if let Some(day) = entries.answer(TRANSFER_DATE, car).and_then(Control::day) {
            let request = RecordTransferPendingExportRequest {
                vin: car.vin.clone(),
                transfer: Some(build_export_transfer_record(company, day)),
                ..Default::default()
            };
            let response = context.post_idempotent_change(&request).await;
            outcome.add_response(car, response)?;
        }
    }
    Ok(())
}

fn render_form(
    context: &PageContext,
    cars: &[Car],
    company: &Company,
    form: Form,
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

    let lacks_company_fact = (cars.iter())
        .flat_map(|car| car.requirements(TaskKind::Facts))
        .any(|fact| fact.blocks && fact.code.starts_with(COMPANY_FACT_PREFIX));
    if lacks_company_fact || company.filing_valid_until.is_none() {
        let selected: Vec<&Car> = cars.iter().collect();
        let back = url_with_selected_cars(address::CarDetails.into(), &selected).to_string();
        let label = text!(language, "exporter-details-company-first");
        page.notes.push(Link::new(
            address::Company.with_query(&[("next", &back)]),
            label,
        ));
    }
    page.into_response()
}
