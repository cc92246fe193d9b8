//! Registers the cars of an uploaded list, and takes them on under a contract.

use askama::Template;
use prost::Message as _;
use serde_json::{Map, Value, json};
use tongguan_answer::MarketView;
use tongguan_api::clearance::v1::{BatchAddCarsRequest, Company, Contract, NewCar};
use tongguan_api::common::v1::{ErrorReason, Powertrain};
use tongguan_api::gateway::v1::{ListedVehicle, Listing, ReadinessJob, ReadinessRow};
use tongguan_api::registry::v1::{
    BatchRegisterVehiclesRequest, BatchRegisterVehiclesResponse, KnownFacts,
    RegisterVehicleRequest, VehicleDetails,
};
use tongguan_language::text;

use super::company::{build_export_transfer_record, fetch_company, is_complete, link_to_company};
use super::contracts::{fetch_contracts, label_contracts, link_to_new_contract};
use super::outcome::BulkActionOutcome;
use super::selection::MAX_CARS;
use super::vehicle_form::build_control;
use crate::address::{self, Url};
use crate::answers::CarAnswerExt as _;
use crate::api::{ApiError, ForwardCompatible, refusal_error, to_camel_case, to_struct};
use crate::api_date::parse_api_date;
use crate::controls::Form;
use crate::locale::Locale;
use crate::page::{Layout, redirect_to, render_page};
use crate::pages::{Page, PageContext, market_name_or_code, validate_id};

/// Fields that lists often lack, and that are mostly the same for all their cars.
const COMMON_FIELDS: [&str; 5] = [
    "category",
    "vehicle_type",
    "use_nature",
    "powertrain",
    "steering",
];

/// A row of the list with its answer for the contract's destination.
struct CandidateCar {
    row: u64,
    name: String,
    vin: String,
    /// Why the row cannot be taken on; empty if it can.
    problem: String,
    /// The answer that decides: China's if the car may not leave, else the destination's. Absent if the list was not checked for it.
    answer: Option<MarketView>,
    /// Says that the list names another destination; empty if it does not.
    warning: String,
    is_selected: bool,
}

#[derive(Template)]
#[template(path = "exporter/take_on.html")]
struct AddToContractPage<'a> {
    layout: Layout,
    job: &'a str,
    file_name: String,
    contract: String,
    contracts: Vec<(String, String)>,
    new_contract_url: Url,
    destination: String,
    candidates: Vec<CandidateCar>,
    /// Values for the cars whose rows lack them.
    form: Form,
    /// First row of the next page; absent on the last one.
    next_row: Option<u64>,
}

/// Shows the cars of a checked list, from which the user chooses those to add to a contract. First redirects to whatever is
/// missing: the finished check, the company, or a contract.
pub(super) async fn show_list_rows_to_add(
    address::TakeOn(job): address::TakeOn,
    context: PageContext,
) -> Page {
    let request = &context.request;
    let job = validate_id(&job)?;
    let stored_job: ReadinessJob = context
        .gateway
        .get_message(&format!("/v1/readinessJobs/{job}"))
        .await?;
    if !stored_job
        .operation
        .as_ref()
        .is_some_and(|operation| operation.done)
    {
        return Ok(redirect_to(address::List(job)));
    }

    // The registry records a transfer only with the company's filing.
    if !fetch_company(&context)
        .await?
        .as_ref()
        .is_some_and(is_complete)
    {
        return Ok(redirect_to(link_to_company(&context)));
    }

    let contracts = fetch_contracts(&context).await?;
    let chosen = contracts
        .iter()
        .find(|contract| contract.contract_id == request.field("contract"));
    let Some(contract) = chosen.or(contracts.first()) else {
        return Ok(redirect_to(link_to_new_contract(&context)));
    };

    let first_row = request.field("from").parse::<u64>().unwrap_or_default();
    let rows = fetch_rows(&context, job, first_row).await?;
    let next_row = first_row.saturating_add(MAX_CARS as u64);
    let markets = context.market_names().await;

    Ok(render_page(&AddToContractPage {
        layout: context.layout("cars"),
        job,
        file_name: stored_job.list.map(|list| list.name).unwrap_or_default(),
        contract: contract.contract_id.clone(),
        contracts: label_contracts(&contracts, &markets),
        new_contract_url: link_to_new_contract(&context),
        destination: market_name_or_code(&markets, &contract.destination).to_owned(),
        form: build_default_values_form(&common_fields_missing_in_rows(&rows), &request.locale()),
        candidates: (rows.into_iter())
            .map(|row| build_candidate_car(row, contract, &request.locale()))
            .collect(),
        next_row: (next_row < stored_job.rows).then_some(next_row),
    }))
}

async fn fetch_rows(
    context: &PageContext,
    job: &str,
    first_row: u64,
) -> Result<Vec<ReadinessRow>, ApiError> {
    let language = context.request.language.code();
    let path = format!(
        "/v1/readinessJobs/{job}/results?short=true&unabridged=true&cells=true&language={language}&firstRow={first_row}&maxRows={MAX_CARS}"
    );

    let mut rows = Vec::new();
    let take_row = |row: ReadinessRow| {
        rows.push(row);
        rows.len() < MAX_CARS
    };
    context.gateway.read_message_lines(&path, take_row).await?;
    Ok(rows)
}

/// Converts a row of a checked list into a car that the user can add to the contract. It is ticked at first unless it is
/// unreadable, may not go, or names another destination.
fn build_candidate_car(row: ReadinessRow, contract: &Contract, locale: &Locale) -> CandidateCar {
    let source = row.source.unwrap_or_default();
    let readiness = row.readiness.unwrap_or_default();
    let car_answer = readiness.answer.unwrap_or_default();

    let market = if car_answer.is_barred() {
        car_answer.leaving_china.as_ref()
    } else {
        car_answer.find_market(&contract.destination)
    };
    let answer = market.map(|market| car_answer.view_of(market, locale));
    let is_refused = answer
        .as_ref()
        .is_some_and(|answer| answer.main.verdict.is_refusal());
    let goes_elsewhere =
        !source.destination.is_empty() && source.destination != contract.destination;

    let mut problems = Vec::new();
    if source.vehicle.is_none() {
        problems.push(text!(
            locale.language,
            "exporter-take-on-unreadable",
            line = source.line
        ));
        problems.extend(source.faults.into_iter().chain(source.notes));
    }

    let warning = if goes_elsewhere {
        let country = locale.country_name(&source.destination);
        text!(
            locale.language,
            "exporter-take-on-elsewhere",
            country = country
        )
    } else {
        String::new()
    };

    CandidateCar {
        warning,
        row: row.row,
        name: source.name,
        vin: readiness.vin,
        is_selected: problems.is_empty() && !is_refused && !goes_elsewhere,
        problem: problems.join(" "),
        answer,
    }
}

/// The [`COMMON_FIELDS`] that at least one car lacks.
fn common_fields_missing_in_rows(rows: &[ReadinessRow]) -> Vec<&'static str> {
    let vehicles: Vec<Value> = rows
        .iter()
        .filter_map(|row| row.source.as_ref()?.vehicle.as_ref())
        .map(|vehicle| json!(vehicle.details))
        .collect();

    COMMON_FIELDS
        .into_iter()
        .filter(|field| {
            vehicles
                .iter()
                .any(|details| details[to_camel_case(field)].is_null())
        })
        .collect()
}

/// A form for vehicle fields that rows of the list lack; one value applies to all such rows.
fn build_default_values_form(fields: &[&str], locale: &Locale) -> Form {
    let controls = fields
        .iter()
        .map(|field| build_control(field, locale).required());
    Form::new(locale.language).section(text!(locale.language, "exporter-take-on-common"), controls)
}

/// A selected row, with all that the list states about its car.
struct ListedCar {
    vin: String,
    /// The user's own reference; empty if the list has none.
    reference: String,
    vehicle: ListedVehicle,
    facts: Map<String, Value>,
}

/// Registers the ticked cars of a checked list, and adds them to the chosen contract. Values from the form fill in what their
/// rows lack.
pub(super) async fn add_list_rows_to_contract(
    address::TakeOn(job): address::TakeOn,
    context: PageContext,
) -> Page {
    let request = &context.request;
    let path = format!("/v1/contracts/{}", validate_id(request.field("contract"))?);
    let contract: Contract = context.gateway.get_message(&path).await?;
    let company = fetch_company(&context).await?.unwrap_or_default();
    let listed_cars = fetch_selected_cars(&context, validate_id(&job)?).await?;

    let mut form = build_default_values_form(&COMMON_FIELDS, &request.locale());
    form.read_submitted_fields(&request.fields);
    let common_values = form
        .to_request::<RegisterVehicleRequest>()?
        .vehicle
        .unwrap_or_default();

    let registration = BatchRegisterVehiclesRequest {
        vehicles: listed_cars
            .iter()
            .map(|car| car.to_details(&common_values))
            .collect(),
        known: listed_cars
            .iter()
            .map(|car| car.to_known_facts(&company))
            .collect(),
        ..Default::default()
    };
    let ForwardCompatible::<BatchRegisterVehiclesResponse>(registered) = context
        .post_idempotent_change("/v1/vehicles:batchRegister", &registration)
        .await?;

    let mut outcome = BulkActionOutcome::new(request.language);
    let mut new_cars = Vec::new();
    for (car, result) in listed_cars.iter().zip(&registered.results) {
        match &result.problem {
            // A car that is registered already is taken on with its stored data.
            Some(problem) if problem.reason() != ErrorReason::VinTaken => {
                outcome.add_problem(&car.vin, "", problem);
            }
            _ => new_cars.push(car.to_new_car(&contract)),
        }
    }

    if !new_cars.is_empty() {
        let cars = BatchAddCarsRequest {
            cars: new_cars,
            ..Default::default()
        };
        outcome
            .post_batch_and_record_results(&context, &format!("{path}/cars:batchAdd"), &cars)
            .await?;
    }
    Ok(outcome.into_response(&context))
}

/// Reads the rows of a list that the user ticked. Fails if there are none, or more than one call of the API takes.
async fn fetch_selected_cars(context: &PageContext, job: &str) -> Result<Vec<ListedCar>, ApiError> {
    let rows: Vec<&str> = context.request.all("row").collect();
    if rows.is_empty() || rows.len() > MAX_CARS {
        let message = text!(
            context.request.language,
            "exporter-select-cars",
            max = MAX_CARS
        );
        return Err(refusal_error(400, &message));
    }

    let mut cars = Vec::new();
    for row in rows {
        let path = format!("/v1/readinessJobs/{job}/listings/{}", validate_id(row)?);
        let listing: Listing = context.gateway.get_message(&path).await?;

        // Without a column of references, the gateway uses the VIN as the key.
        let has_reference = listing.key != listing.vin;
        cars.push(ListedCar {
            reference: if has_reference {
                listing.key
            } else {
                String::new()
            },
            vin: listing.vin,
            vehicle: listing
                .source
                .and_then(|source| source.vehicle)
                .unwrap_or_default(),
            facts: serde_json::from_value(json!(listing.facts)).unwrap_or_default(),
        });
    }
    Ok(cars)
}

impl ListedCar {
    /// The vehicle for the registry. The row's own values take precedence over the common ones.
    fn to_details(&self, common_values: &VehicleDetails) -> VehicleDetails {
        let listed = self.vehicle.details.clone().unwrap_or_default();
        let mut common_values = common_values.clone();
        if self.rules_out_powertrain(common_values.powertrain()) {
            common_values.set_powertrain(Powertrain::Unspecified);
        }

        // Protobuf merges concatenated messages: each field that the second one states replaces that of the first.
        let merged = [common_values.encode_to_vec(), listed.encode_to_vec()].concat();
        VehicleDetails::decode(merged.as_slice()).unwrap_or(listed)
    }

    /// True if a vague word of the row excludes this powertrain, as "hybrid" excludes a combustion engine.
    fn rules_out_powertrain(&self, powertrain: Powertrain) -> bool {
        use Powertrain::{Bev, Erev, Fcev, Hev, Phev};

        let states = |flag: &str| self.facts.get(flag) == Some(&Value::Bool(true));
        let is_hybrid = matches!(powertrain, Hev | Phev | Erev);
        let is_new_energy = matches!(powertrain, Phev | Erev | Bev | Fcev);

        (states("vehicle.unspecified_hybrid") && !is_hybrid)
            || (states("vehicle.unspecified_new_energy") && !is_new_energy)
    }

    /// Mileage, police status and transfer, as far as the row states them.
    fn to_known_facts(&self, company: &Company) -> KnownFacts {
        // Only an exact list of police status letters can be stored, not a statement such as "not seized".
        let letters = self
            .facts
            .get("registry.status")
            .and_then(Value::as_array)
            .into_iter()
            .flatten()
            .filter_map(Value::as_str);
        let transfer_day = self
            .text_fact("registry.transfer_pending_export")
            .and_then(parse_api_date)
            .filter(|_| company.filing_valid_until.is_some());

        KnownFacts {
            odometer_readings: self.vehicle.odometer_reading.iter().cloned().collect(),
            status_letters: letters.map(str::to_owned).collect(),
            transfer: transfer_day.map(|day| build_export_transfer_record(company, day)),
            ..Default::default()
        }
    }

    /// The car for a contract. Facts about trip, buyer and exporter come from contract and company, not from the list.
    fn to_new_car(&self, contract: &Contract) -> NewCar {
        let mut facts = self.facts.clone();
        facts.retain(|name, _| name.starts_with("vehicle."));

        NewCar {
            vin: self.vin.clone(),
            reference: self.reference.clone(),
            price: self.price_in(&contract.currency),
            commodity_code: self.vehicle.commodity_code.clone(),
            facts: Some(to_struct(facts)),
        }
    }

    /// The row's price if it is in this currency; empty otherwise.
    fn price_in(&self, currency: &str) -> String {
        // A price without a currency is in yuan. A list may also have a separate price in dollars.
        let listed_currency = self.text_fact("trip.currency").unwrap_or("CNY");
        let price = match currency {
            "USD" if !self.vehicle.price_usd.is_empty() => self.vehicle.price_usd.parse().ok(),
            _ if currency == listed_currency => {
                self.facts.get("trip.price").and_then(Value::as_f64)
            }
            _ => None,
        };
        price
            .map(|price: f64| format!("{price:.2}"))
            .unwrap_or_default()
    }

    fn text_fact(&self, name: &str) -> Option<&str> {
        self.facts.get(name)?.as_str()
    }
}
