//! Collects the values that papers print about a car, from the record to which each belongs.

use tongguan_facts::Fact;
use tongguan_papers::{Car, Conflict, Values};
use tongguan_vocabulary::{Odometer, PartialDate, find_type_code, latin_name_of_make};

use super::price::add_price;
use crate::cases::case::Case;
use crate::cases::document::DocumentKind;
use crate::cases::evidence::{GatheredEvidence, VehicleEvidence};
use crate::cases::{State, after_sales_letter};
use crate::licences::LicenceScheduleLine;
use crate::trade::clauses::Clauses;
use crate::trade::entered::{EnteredValues, PRICE, is_same_value};
use crate::trade::kept_terms::SaleTerms;
use crate::trade::{Company, Contract, TradeData};

/// The name under which a sales contract prints its after-sales clauses.
pub const AFTER_SALES: &str = "contract.after_sales";

/// The kind of trade (贸易方式) of an ordinary sale.
const GENERAL_TRADE: &str = "一般贸易";

/// Each value that a case can declare as a fact, and the name of that fact.
const DECLARED_VALUES: [(&str, &str); 4] = [
    ("contract.incoterm", Fact::Incoterm.name()),
    ("car.battery_kwh", Fact::BatteryKwh.name()),
    ("car.payload_kg", Fact::PayloadKg.name()),
    ("car.origin_country", Fact::OriginCountry.name()),
];

/// Each field of the registry that a sales title can suggest, with a value of the papers that rests on it.
const GUESSABLE_VALUES: [(&str, &str); 8] = [
    ("brand", "car.brand"),
    ("model", "car.model"),
    ("powertrain", "car.powertrain"),
    ("powertrain", "car.engine_type"),
    ("fuel", "car.engine_type"),
    ("engine_cc", "car.engine_cc"),
    ("power_kw", "car.power_kw"),
    ("seats", "car.seats"),
];

/// Collects the values that the papers print about a car.
pub fn collect_paper_values(case: &Case, trade: &TradeData, gathered: &GatheredEvidence) -> Car {
    let mut car = describe_car_under(&trade.terms_of_sale(), case, trade, gathered);

    if let Some(terms) = trade.terms_of_licence() {
        let mut licensed = describe_car_under(terms, case, trade, gathered).values;
        licensed.fill_gaps_from(&car.values);
        car.licensed_values = Some(licensed);
    }
    car.changes_after_licence = trade
        .find_changes_after_licence(case.vin)
        .into_iter()
        .map(|(name, warning)| (name, warning.text))
        .collect();
    car.is_revoked = case.state == State::Invalidated;
    car.is_sale_cancelled = case.is_sale_cancelled || case.state == State::Withdrawn;
    car
}

/// Collects the values that a sales contract takes from its contract instead of its cars.
pub fn collect_contract_values(
    seller: Option<&Company>,
    terms: Option<&Contract>,
    clauses: &Clauses,
) -> Values {
    let mut values = Values::default();
    if let Some(seller) = seller {
        values.set("exporter.name", seller.name.as_str());
        values.set("exporter.code", seller.code.as_str());
    }
    if let Some(terms) = terms {
        add_contract_values(&mut values, terms);
        values.set_optional("contract.departure", terms.departure);
    }
    values.set(AFTER_SALES, clauses.after_sales.to_printed_text());
    values.set("contract.other_clauses", clauses.other.to_printed_text());
    values
}

/// Describes a car under these terms. The first source that has a value wins: company, contract, inspection, registry and case,
/// then the clerk's entries, then the defaults.
fn describe_car_under(
    sale: &SaleTerms,
    case: &Case,
    trade: &TradeData,
    gathered: &GatheredEvidence,
) -> Car {
    let vehicle = gathered.vehicle.as_ref();
    let mut values = Values::default();

    if let Some(company) = &trade.company {
        add_company_values(&mut values, company);
    }
    if let Some(contract) = &sale.contract {
        add_contract_values(&mut values, contract);
    }
    if let Some(inspection) = &gathered.inspection {
        values.set_optional("car.odometer_km", inspection.odometer.map(Odometer::to_km));
    }
    if let Some(vehicle) = vehicle {
        add_vehicle_values(&mut values, vehicle);
        values.set("car.title", trade.terms.name.as_str());
    }
    add_case_values(&mut values, case);

    let mut conflicts = Vec::from_iter(add_price(&mut values, case, sale));
    conflicts.extend(add_entered_values(&mut values, &sale.entered));
    add_default_values(&mut values, case, vehicle);

    Car {
        values,
        fuel: vehicle.map_or_default(|vehicle| vehicle.fuel.clone()),
        is_young: vehicle.is_some_and(|vehicle| {
            let transfer = vehicle.transfer.as_ref().and_then(|transfer| transfer.date);
            after_sales_letter::is_after_sales_letter_required(
                vehicle.first_registered,
                transfer,
                case.application_date(),
            )
        }),
        conflicts,
        guessed: vehicle.map_or_default(list_guessed_values),
        ..Car::default()
    }
}

fn list_guessed_values(vehicle: &VehicleEvidence) -> Vec<&'static str> {
    GUESSABLE_VALUES
        .into_iter()
        .filter(|(field, _)| {
            vehicle
                .guessed_fields
                .iter()
                .any(|guessed| guessed == field)
        })
        .map(|(_, name)| name)
        .collect()
}

/// Adds the entered values that no record has. Returns those that a record states differently.
fn add_entered_values(values: &mut Values, entered: &EnteredValues) -> Vec<Conflict> {
    let mut conflicts = Vec::new();
    for (name, value) in entered.iter().filter(|(name, _)| *name != PRICE) {
        match values.get(name) {
            None => values.set(name, value),
            Some(on_record) if is_same_value(on_record, value) => {}
            Some(on_record) => conflicts.push(Conflict {
                name: name.to_owned(),
                used: on_record.to_owned(),
                unused: value.to_owned(),
            }),
        }
    }
    conflicts
}

fn add_company_values(values: &mut Values, company: &Company) {
    values.set("exporter.name_en", company.name_en.as_str());
    values.set("exporter.address", company.address.as_str());
    values.set("exporter.address_en", company.address_en.as_str());
    values.set("exporter.phone", company.phone.as_str());
    values.set("exporter.authority", company.commerce_authority.as_str());
    values.set("exporter.bank", company.bank_details.as_str());
}

/// Adds the values about the buyer, the terms of sale and the shipment that the contract states.
fn add_contract_values(values: &mut Values, contract: &Contract) {
    values.set("buyer.name", contract.buyer.name.as_str());
    values.set("buyer.address", contract.buyer.address.as_str());
    values.set_optional("buyer.tax_number", contract.buyer.tax_number.as_ref());
    values.set(
        "buyer.country",
        contract
            .buyer
            .country
            .unwrap_or(contract.destination)
            .as_str(),
    );

    values.set("contract.number", contract.number.as_str());
    values.set("contract.date", contract.date.to_string());
    values.set("contract.incoterm", contract.incoterm.as_str());
    values.set("contract.incoterm_place", contract.incoterm_place.as_str());
    values.set("contract.payment", contract.payment.as_str());
    values.set("contract.trade_mode", contract.trade_mode.as_str());

    values.set("shipment.transport", contract.transport_mode.as_str());
    values.set("shipment.customs_office", contract.customs_office.as_str());
    values.set(
        "shipment.port_of_loading",
        contract.port_of_loading.as_str(),
    );
    values.set(
        "shipment.port_of_discharge",
        contract.port_of_discharge.as_str(),
    );
}

/// Lets the application and its annex print the line that the authority granted.
pub fn add_licensed_line(car: &mut Car, line: &LicenceScheduleLine) {
    let values = car
        .licensed_values
        .get_or_insert_with(|| car.values.clone());
    values.set("car.brand", line.brand.as_str());
    values.set("car.model", line.model.as_str());
    values.set("car.manufacturer", line.manufacturer.as_str());
    values.set_optional("car.first_registered", Some(line.first_registered));
    values.set_optional("car.transfer_date", Some(line.transfer_pending_export));
}

/// Adds the values that the registry has about the vehicle. Inexact dates and zeros count as missing.
fn add_vehicle_values(values: &mut Values, vehicle: &VehicleEvidence) {
    values.set("car.brand", vehicle.brand.as_str());
    values.set_optional(
        "car.brand_en",
        latin_name_of_make(&vehicle.brand).filter(|_| !vehicle.brand.is_ascii()),
    );
    values.set("car.model", vehicle.model.as_str());
    values.set_optional("car.type_code", find_type_code(&vehicle.model));
    values.set("car.colour", vehicle.colour.as_str());
    values.set("car.manufacturer", vehicle.manufacturer.as_str());
    values.set("car.engine_number", vehicle.engine_number.as_str());
    values.set("car.battery_id", vehicle.battery_id.as_str());
    values.set("car.powertrain", vehicle.powertrain.as_str());

    // The authority compares whole days, so a date that is known only to the month counts as missing.
    let transfer = vehicle.transfer.as_ref().and_then(|transfer| transfer.date);
    values.set_optional(
        "car.first_registered",
        vehicle.first_registered.and_then(PartialDate::exact),
    );
    values.set_optional("car.transfer_date", transfer.and_then(PartialDate::exact));
    values.set_optional("car.year", vehicle.manufactured.map(PartialDate::year));
    let made = vehicle.manufactured.map_or_default(|date| date.to_string());
    values.set_optional("car.month", made.get(.."YYYY-MM".len()));
    values.set("car.emission_stage", vehicle.emission_stage.as_str());

    // A 0 in the registry can stand for a value that nobody entered.
    let newest_reading = vehicle.readings.iter().rfind(|reading| !reading.disputed);
    for (name, number) in [
        ("car.engine_cc", vehicle.engine_cc),
        ("car.seats", vehicle.seats),
        ("car.mass_kg", vehicle.curb_mass_kg),
        ("car.gross_mass_kg", vehicle.gross_mass_kg),
        (
            "car.odometer_km",
            newest_reading.map(|reading| reading.odometer.to_km()),
        ),
    ] {
        values.set_optional(name, number.filter(|number| *number > 0));
    }
    values.set_optional(
        "car.power_kw",
        vehicle.power_kw.filter(|power| *power > 0.0),
    );
}

/// Adds the values that the case itself has: exporter, destination, licence, contract document and declared facts.
fn add_case_values(values: &mut Values, case: &Case) {
    values.set("car.vin", case.vin.as_str());
    values.set("exporter.name", case.exporter.name.as_str());
    values.set("exporter.code", case.exporter.code.as_str());
    values.set("shipment.destination", case.destination.as_str());
    values.set("shipment.commodity_code", case.trip.commodity_code.as_str());
    values.set("shipment.customs_office", case.trip.customs_office.as_str());

    // A simulated licence must not reach a real customs broker.
    let licence = case.licence.as_ref().filter(|licence| !licence.simulated);
    values.set_optional(
        "shipment.licence_number",
        licence.map(|licence| &licence.number),
    );

    let contract = case.latest_document(DocumentKind::Contract);
    values.set_optional("contract.number", contract.map(|contract| &contract.number));
    values.set_optional(
        "contract.date",
        case.trip.contract_date.and_then(PartialDate::exact),
    );
    values.set_optional(
        "contract.date",
        contract.and_then(|contract| contract.issued),
    );

    for (name, fact) in DECLARED_VALUES {
        if let Some(declared) = case.declared.get(fact) {
            // A declared fact is a number or a text, so at most one of these two lines sets a value.
            values.set_optional(name, declared.as_f64().filter(|number| *number > 0.0));
            values.set_optional(name, declared.as_str());
        }
    }
}

/// Adds the values that hold unless the clerk says otherwise.
fn add_default_values(values: &mut Values, case: &Case, vehicle: Option<&VehicleEvidence>) {
    values.set("contract.trade_mode", GENERAL_TRADE);
    values.set("buyer.country", case.destination.as_str());
    values.set_optional(
        "car.price_usd",
        Some(case.trip.value_usd).filter(|value| *value > 0),
    );

    // A car counts as made in China if it was not imported and its VIN begins with L, the letter for China.
    if vehicle.is_some_and(|vehicle| !vehicle.imported) && case.vin.as_str().starts_with('L') {
        values.set("car.origin_country", "CN");
        values.set("car.specification", "china");
    }
}
