//! One form for all that the selected cars still lack: registered values, police status, transfer, facts, commodity codes and prices.

mod customs;
pub(super) mod fact_controls;
mod proposed_codes;
pub(super) mod questions;
mod registration;
mod sets;

use axum::body::Body;
use http::Response;
use serde_json::Map;
use tongguan_api::clearance::v1::{BatchUpdateCarsRequest, Car, CarUpdate, Company, TaskKind};
use tongguan_api::registry::v1::RecordStatusRequest;
use tongguan_rules::{FACTS, Fact};

use self::proposed_codes::{
    ProposedCodes, accept_shown_codes, list_shown_codes, propose_commodity_codes,
};
use self::questions::{
    ACCEPT_CODES, COMMODITY_CODE, COMPANY_FACT_PREFIX, DRIVEN_WHEELS, FACT_PREFIX, POLICE_STATUS,
    PRICE, TRANSFER_DATE, UNDO_TRANSFER, build_form, build_price_form,
};
use super::car_grid::Entries;
use super::form_page::{FormPage, Link};
use super::outcome::{BulkActionOutcome, describe_saved_cars};
use super::selection::{
    CarExt as _, PREPARATION_STAGES, Vehicles, fetch_cars, fetch_selected_cars, fetch_vehicles,
    is_incomplete,
};
use super::transfer::{record_transfer_day, undo_transfer};
use crate::address::{self, Address as _, Url, safe_redirect_target};
use crate::api::{ApiError, to_struct};
use crate::controls::{Control, Form, Input};
use crate::driven_wheels::to_fact_word;
use crate::missing_facts::parse_fact_value;
use crate::pages::selection::{
    explain_that_no_car_is_ready, find_ready_cars, selected_ids, url_with_cars,
};
use crate::pages::{Page, PageContext};
use crate::texts::text;

const COMMODITY_CODE_DIGITS: usize = 10;
/// The hidden fields with the version of each price that the form showed, as `CASE:ETAG`.
const PRICE_ETAG: &str = "price_etag";
/// Cars on a page. The API tries the rules and the papers on each.
const PAGE_CARS: usize = 50;
/// The field with the address of the following cars.
const REST: &str = "rest";
/// The field of a page that shows the codes which the saved values have brought.
const NEW_CODES: &str = "codes";
/// The field that limits the page to one question.
const ONLY: &str = "only";

/// The cars of one page, with the records from which its form is built.
struct GridPage {
    cars: Vec<Car>,
    company: Company,
    vehicles: Vehicles,
    proposals: ProposedCodes,
    /// The page with the selected cars that follow; empty if there are none.
    rest: String,
}

impl GridPage {
    async fn fetch(context: &PageContext, cars: Vec<Car>, rest: String) -> Result<Self, ApiError> {
        let vins = cars.iter().map(|car| car.vin.clone()).collect();
        Ok(Self {
            company: context.gateway.find_company().await?.unwrap_or_default(),
            vehicles: fetch_vehicles(context, vins).await?,
            proposals: propose_commodity_codes(context, &cars, |_| None).await?,
            cars,
            rest,
        })
    }

    async fn fetch_as_sent(context: &PageContext) -> Result<Self, ApiError> {
        let cars = fetch_selected_cars(context).await?;
        Self::fetch(context, cars, context.request.field(REST).to_owned()).await
    }

    async fn build_form(&self, context: &PageContext) -> Result<Form, ApiError> {
        if is_only_price(context) {
            return Ok(build_price_form(context, &self.cars));
        }
        build_form(context, &self.cars, &self.vehicles, &self.proposals).await
    }

    /// Where the user goes on after saving: to the codes that are still to be seen, or else to the following cars.
    fn find_next_page(&self, with_unseen_code: &[&Car]) -> Option<Url> {
        if with_unseen_code.is_empty() {
            return (!self.rest.is_empty()).then(|| safe_redirect_target(&self.rest));
        }
        let page = url_with_cars(address::CarDetails.into(), with_unseen_code);
        Some(page.with_query(&[(NEW_CODES, "yes"), (REST, &self.rest)]))
    }
}

fn is_only_price(context: &PageContext) -> bool {
    context.request.field(ONLY) == PRICE
}

pub(super) async fn show_form(_: address::CarDetails, context: PageContext) -> Page {
    let request = &context.request;
    let ready;
    let mut ids = selected_ids(&context)?;
    if ids.is_empty() {
        ready = find_ready_cars(&context, &PREPARATION_STAGES, is_incomplete).await?;
        ids.extend(ready.iter().map(|car| car.case_id.as_str()));
    }
    if ids.is_empty() {
        return Ok(explain_that_no_car_is_ready(&context));
    }

    // Ids rise with time, so the pages follow the clerk's own list.
    ids.sort_unstable();
    let (shown, later) = ids.split_at(ids.len().min(PAGE_CARS));
    let rest = match later {
        [] => request.field(REST).to_owned(),
        _ => Url::from(address::CarDetails).with_cars(later).to_string(),
    };
    let page = GridPage::fetch(&context, fetch_cars(&context, shown).await?, rest).await?;

    let mut form = page.build_form(&context).await?;
    form.notices
        .extend(Some(describe_saved_cars(&context)).filter(|notice| !notice.is_empty()));
    if !later.is_empty() {
        form.notices.push(text!(
            request.language,
            "exporter-details-page",
            shown = shown.len(),
            total = ids.len()
        ));
    }
    if !request.field(NEW_CODES).is_empty() {
        form.notices
            .push(text!(request.language, "exporter-details-new-codes").to_owned());
        if let Some(accept) = form
            .controls_mut()
            .find(|control| control.name == ACCEPT_CODES)
        {
            accept.values = vec!["yes".to_owned()];
        }
    }
    Ok(render_form(&context, &page, form, |car| &car.price_etag))
}

/// Saves what the user entered for the cars that the form names: facts, codes and prices with the cars, police status and
/// transfer in the registry.
pub(super) async fn save(_: address::CarDetails, context: PageContext) -> Page {
    let language = context.request.language;
    let page = GridPage::fetch_as_sent(&context).await?;
    let GridPage {
        cars,
        company,
        vehicles,
        ..
    } = &page;

    let mut form = page.build_form(&context).await?;
    form.read_submitted_fields(&context.request.fields);
    validate_transfer_dates_and_codes(&mut form, company, &context);
    form.refuse_duplicates("vehicle.engine_number");
    if !form.check() {
        return Ok(render_form(&context, &page, form, |car| {
            shown_price_etag(&context, car)
        }));
    }

    let entries = Entries::new(&form, &context.request.fields);
    let mut outcome = BulkActionOutcome::new(language);
    save_in_registry(&context, cars, vehicles, company, &entries, &mut outcome).await?;
    customs::save(&context, cars, &entries, &mut outcome).await?;

    let (accepted, with_unseen_code) = accept_shown_codes(&context, cars, &entries).await?;
    let (rows, updates): (Vec<&Car>, Vec<CarUpdate>) = cars
        .iter()
        .filter_map(|car| Some((car, build_update(&context, car, &entries, &accepted)?)))
        .unzip();
    if !updates.is_empty() {
        let request = BatchUpdateCarsRequest {
            cars: updates,
            ..Default::default()
        };
        outcome.post_rows(&context, &request, &rows).await?;
    }

    if outcome.has_failures() {
        return show_unsaved_values(&context, &form, outcome).await;
    }
    Ok(outcome
        .continuing_at(page.find_next_page(&with_unseen_code))
        .into_response(&context))
}

/// Shows the form again without the cells that are saved, which could no longer be changed here.
async fn show_unsaved_values(
    context: &PageContext,
    sent: &Form,
    outcome: BulkActionOutcome,
) -> Page {
    let page = GridPage::fetch_as_sent(context).await?;

    let mut form = page.build_form(context).await?;
    form.keep_typed_values(sent);
    outcome.show_in(&mut form);
    Ok(render_form(context, &page, form, |car| &car.price_etag))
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

    if let Some(word) = to_fact_word(entries.text(DRIVEN_WHEELS, car)) {
        facts.insert(Fact::DrivenWheels.name().to_owned(), word.into());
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
        trip: None,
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
    grid: &'a GridPage,
    form: Form,
    price_etag_of: impl Fn(&'a Car) -> &'a str,
) -> Response<Body> {
    let language = context.request.language;
    let GridPage { cars, company, .. } = grid;
    let lead = match form.controls().next() {
        Some(_) if is_only_price(context) => "",
        Some(_) => text!(language, "exporter-details-lead"),
        None => text!(language, "exporter-details-nothing"),
    };

    let title = if is_only_price(context) {
        text!(language, "exporter-change-price")
    } else {
        text!(language, "exporter-task-action-state-facts")
    };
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

    if is_only_price(context) {
        page.hidden.push((ONLY.into(), PRICE.to_owned()));
        return page.into_response();
    }

    page.hidden.extend(list_shown_codes(&grid.proposals));
    if !grid.rest.is_empty() {
        page.hidden.push((REST.into(), grid.rest.clone()));
        page.links.push(Link::new(
            safe_redirect_target(&grid.rest),
            text!(language, "console-next-page"),
        ));
    }

    let lacks_company_fact = (cars.iter())
        .flat_map(|car| car.requirements(TaskKind::Facts))
        .any(|fact| fact.blocks && fact.code.starts_with(COMPANY_FACT_PREFIX));
    if lacks_company_fact || company.filing_valid_until.is_none() {
        let selected: Vec<&Car> = cars.iter().collect();
        let back = url_with_cars(address::CarDetails.into(), &selected)
            .with_query(&[(REST, &grid.rest)])
            .to_string();
        let label = text!(language, "exporter-details-company-first");
        page.notes.push(Link::new(
            address::Company.with_query(&[("next", &back)]),
            label,
        ));
    }
    page.into_response()
}
