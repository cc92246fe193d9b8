//! Builds the record of a paper from its cars: shared values, totals, declaration elements and dangerous goods.

use std::collections::BTreeMap;

use std::collections::BTreeSet;

use rust_decimal::Decimal;
use time::Date;

use super::incoterms::{COSTS, DeliveryTerms, EDITION, find_edition};
use super::unshared::list_unshared_values;
use super::{Car, Consignment, shipment};
use crate::amount_in_words::amount_in_words;
use crate::dangerous_goods::DangerousGoods;
use crate::draft::FINDINGS;
use crate::fill::TemplateFiller;
use crate::kind::Kind;
use crate::library::TemplateLibrary;
use crate::record::{MissingCarValue, Record, TemplateValue, Values};
use crate::text::Text;
use crate::values::is_per_car;

/// Each total, and the value of the cars that it adds up.
const TOTALS: [(&str, &str); 5] = [
    ("total.price", "car.price"),
    ("total.freight", "car.freight"),
    ("total.insurance", "car.insurance"),
    ("total.price_usd", "car.price_usd"),
    ("total.mass_kg", "car.mass_kg"),
];

/// The values that only say which car is meant. Commercial papers print them even if they come from a sales title.
const DESCRIPTIONS: [&str; 3] = ["car.brand", "car.model", "car.powertrain"];

/// The buyer's tax number with its label.
pub(crate) const TAX_LINE: &str = "buyer.tax_line";

/// Customs separates the declaration elements by this sign.
const ELEMENT_SEPARATOR: &str = "|";

impl TemplateLibrary {
    pub(super) fn dangerous_goods_of(&self, car: &Car) -> Option<DangerousGoods> {
        self.find_dangerous_goods(
            car.values.get("car.powertrain")?,
            &car.fuel,
            car.values.get("car.battery_type"),
        )
    }
}

/// Builds the input of a paper's template: one row for each car, the values that all cars share, and the totals.
pub(super) fn build_template_input(
    library: &TemplateLibrary,
    consignment: &Consignment,
    kind: Kind,
    cars: &[&Car],
) -> Record {
    let mut rows: Vec<Values> = cars
        .iter()
        .enumerate()
        .map(|(index, car)| car_values_with_derived(library, kind, car, index))
        .collect();
    if kind == Kind::CustomsDeclaration {
        for row in &mut rows {
            add_customs_declaration_elements(library, consignment.day, row);
        }
    }

    if kind == Kind::SalesContract {
        for (row, car) in rows.iter_mut().zip(cars) {
            row.set(FINDINGS, car.describe_findings());
        }
    }

    let mut values = Values::default();
    for name in library.shared_value_names() {
        // A value of the whole paper, such as the contract number, must be the same for all cars.
        let value = match value_shared_by_all_cars(&rows, name) {
            TemplateValue::Lacking(gaps) if holds_for_added_cars(library, kind, name) => rows
                .iter()
                .find_map(|row| row.get(name))
                .map_or(TemplateValue::Lacking(gaps), |value| {
                    TemplateValue::Known(value.into())
                }),
            value => value,
        };
        values.insert(name, value);
    }
    values.0.extend(consignment.contract.0.clone());
    shipment::spread_differing_values(&mut values, &mut rows);
    // One sale can have cars of several commodity codes, which then stand in their rows.
    if values.get("shipment.commodity_code").is_none() {
        for row in &mut rows {
            let code = phrase_with_value(
                library,
                "with-commodity-code",
                row.get("shipment.commodity_code"),
            );
            row.set("car.commodity_code", code.unwrap_or_default());
        }
    }
    values.insert(
        "maker.name",
        value_shared_by_all_cars(&rows, "car.manufacturer"),
    );
    values.insert(
        "total.cars",
        TemplateValue::Known(rows.len().to_string().into()),
    );
    add_totals(&mut values, &rows);
    let terms = DeliveryTerms::read(values.get("contract.incoterm").unwrap_or_default());
    for cost in COSTS.iter().filter(|cost| cost.can_be_in_price(terms)) {
        values.insert(cost.included_total, sum_over_cars(&rows, cost.of_car));
    }
    if let Some(edition) = find_edition(&values) {
        values.insert(EDITION, TemplateValue::Known(edition.into()));
    }
    if let Some(line) =
        phrase_with_value(library, "with-tax-number", values.get("buyer.tax_number"))
    {
        values.insert(TAX_LINE, TemplateValue::Known(line));
    }

    let mut unshared_values = BTreeMap::new();
    if kind.is_issuable() {
        unshared_values = list_unshared_values(&values, &rows);
    }

    for row in &mut rows {
        // The shared values are in `values` now, so each row keeps only those of its own car.
        row.0.retain(|name, _| is_per_car(name));
    }
    Record {
        values,
        unshared_values,
        lists: [
            ("cars", rows),
            (
                "carrier_requirements",
                list_carrier_requirements(library, cars),
            ),
        ]
        .into(),
        photographs: Vec::new(),
        is_simulated: consignment.is_simulated,
    }
}

/// True for a value such as a typed invoice number, which still holds when the paper gains a car that lacks it. A packing list
/// can have the cars of several invoices.
fn holds_for_added_cars(library: &TemplateLibrary, kind: Kind, name: &str) -> bool {
    library.value_definition(name).offered
        && !shipment::is_about_shipment(name)
        && kind != Kind::PackingList
}

/// The values of a car, with those that follow from them.
fn car_values_with_derived(
    library: &TemplateLibrary,
    kind: Kind,
    car: &Car,
    index: usize,
) -> Values {
    let stated = car
        .licensed_values
        .as_ref()
        .filter(|_| kind.is_part_of_application())
        .unwrap_or(&car.values);
    let mut values = stated.clone();
    // The car's row number in the paper, counted from 1.
    values.set("car.index", (index + 1).to_string());
    values.set_optional("car.engine_type", engine_type(car));
    for name in &car.guessed {
        if kind.is_for_authority() || !DESCRIPTIONS.contains(name) {
            values.0.remove(*name);
        }
    }

    match library.name_in_latin_letters(&values) {
        Some(name) => values.set("car.name_en", name),
        None if values.get("car.name_en").is_some() => {}
        None => {
            let gaps = find_cars_lacking_value(std::slice::from_ref(&values), "car.brand");
            values.insert("car.name_en", TemplateValue::Lacking(gaps));
        }
    }
    let fuel = (!car.guessed.contains(&"car.engine_type")).then_some(car.fuel.as_str());
    values.set("car.engine", describe_engine(library, &values, fuel));

    // A trailer has no odometer.
    if values.get("car.powertrain") == Some("NONE") && values.get("car.odometer_km").is_none() {
        values.set("car.odometer_km", "—");
    }

    // In a contract in US dollars, the price itself is the value in US dollars.
    if values.get("contract.currency") == Some("USD") {
        values.insert(
            "car.price_usd",
            value_shared_by_all_cars(std::slice::from_ref(stated), "car.price"),
        );
    }

    if let Some(entry) = library.dangerous_goods_of(car)
        && (kind == Kind::DangerousGoods || !car.is_combustion_car_over_land())
    {
        values.set("car.un_number", entry.un_number);
        values.set("car.shipping_name", entry.shipping_name);
        values.set("car.hazard_class", entry.hazard_class);
    }
    values
}

/// Powertrain, fuel, displacement, power, emission stage and engine number, as far as they are known.
fn describe_engine(library: &TemplateLibrary, car: &Values, fuel: Option<&str>) -> Text {
    let powertrain = car
        .get("car.powertrain")
        .filter(|code| !matches!(*code, "ICE" | "NONE"))
        .map(|code| library.format_for_print("car.powertrain", &code.into()))
        .map(|label| Text::build_per_language(|language| language(&label).to_lowercase()));
    let stage = match car
        .get("car.emission_stage")
        .and_then(|stage| stage.split_once('.'))
    {
        Some(("china", level)) => phrase_with_value(library, "with-china-stage", Some(level)),
        Some(("euro", level)) => phrase_with_value(library, "with-euro-stage", Some(level)),
        _ => None,
    };

    let parts = [
        powertrain,
        fuel.and_then(|fuel| library.find_phrase(&format!("fuel-{fuel}"))),
        phrase_with_value(library, "with-displacement", car.get("car.engine_cc")),
        phrase_with_value(library, "with-power", car.get("car.power_kw")),
        stage,
        phrase_with_value(library, "with-engine-number", car.get("car.engine_number")),
    ];
    let known: Vec<Text> = parts.into_iter().flatten().collect();
    Text::join(&known, ", ")
}

fn phrase_with_value(library: &TemplateLibrary, phrase: &str, value: Option<&str>) -> Option<Text> {
    Some(library.phrase_with_arguments(phrase, &[("value", value?.into())]))
}

pub(crate) fn add_totals(values: &mut Values, cars: &[Values]) {
    for (total, summand) in TOTALS {
        values.insert(total, sum_over_cars(cars, summand));
    }
    add_total_in_words(values);
}

/// True for a value that changes when a car leaves the paper.
pub(crate) fn depends_on_other_cars(name: &str) -> bool {
    name.starts_with("total.")
        || matches!(
            name,
            "car.index" | "car.commodity_code" | "shipment.commodity_code"
        )
        || shipment::is_about_shipment(name)
        || shipment::shared_name_of(name).is_some()
}

pub(crate) fn add_total_in_words(values: &mut Values) {
    if let Some(Ok(total)) = values.get("total.price").map(str::parse)
        && let Some(currency) = values.get("contract.currency")
        && let Some(words) = amount_in_words(total, currency, values.decimals_of_amounts())
    {
        values.insert("total.price_in_words", TemplateValue::Known(words));
    }
}

/// The kind of engine as the forms name it, such as `diesel-hybrid`; `None` if the powertrain or the fuel is unknown.
fn engine_type(car: &Car) -> Option<&'static str> {
    match (car.values.get("car.powertrain")?, car.fuel.as_str()) {
        ("BEV" | "FCEV", _) => Some("electric"),
        ("NONE", _) => Some("none"),
        (_, "") => None,
        ("ICE", "diesel") => Some("diesel"),
        ("ICE", _) => Some("spark"),
        (_, "diesel") => Some("diesel-hybrid"),
        _ => Some("spark-hybrid"),
    }
}

/// Adds the declaration elements (申报要素) to a car's values: the description, separated by bars, that Chinese customs requires for
/// its commodity code.
fn add_customs_declaration_elements(library: &TemplateLibrary, day: Date, car: &mut Values) {
    let code = car.get("shipment.commodity_code").unwrap_or_default();
    let Some(list) = library
        .find_edition(day)
        .and_then(|edition| edition.find_declaration_elements(code))
    else {
        return;
    };

    let goods_name = library.name_goods(day, code);

    // Each element is a small template, which is filled from this car's values alone.
    let no_shared_values = Record::default();
    let mut filler = TemplateFiller::new(library, &no_shared_values);
    let labels: Vec<Text> = list
        .fields
        .iter()
        .map(|field| filler.fill_label(field))
        .collect();
    // Customs reads the elements in Chinese. A separator within a name would shift all later elements.
    let elements: Vec<String> = list
        .fields
        .iter()
        .map(|field| {
            filler
                .fill_field_value(field, Some(car))
                .zh
                .replace(ELEMENT_SEPARATOR, "/")
        })
        .collect();

    if filler.gaps.is_empty() {
        car.set("car.elements", elements.join(ELEMENT_SEPARATOR));
    } else {
        car.insert("car.elements", TemplateValue::Lacking(filler.gaps));
    }
    car.set("car.goods_name", goods_name.zh);
    car.set("shipment.element_order", Text::join(&labels, " | "));
    car.set(
        "shipment.element_note",
        list.note.clone().unwrap_or_default(),
    );
}

/// Returns `Known` if all cars have the same value under `name`, `Differing` with the distinct values if they disagree, and
/// otherwise `Lacking` with the cars that have none.
fn value_shared_by_all_cars(cars: &[Values], name: &str) -> TemplateValue {
    let mut distinct: Vec<Text> = Vec::new();
    for car in cars {
        if let Some(TemplateValue::Known(text)) = car.0.get(name)
            && !distinct.contains(text)
        {
            distinct.push(text.clone());
        }
    }
    if distinct.len() > 1 {
        return TemplateValue::Differing(distinct);
    }

    let gaps = find_cars_lacking_value(cars, name);
    match distinct.pop() {
        Some(text) if gaps.is_empty() => TemplateValue::Known(text),
        _ => TemplateValue::Lacking(gaps),
    }
}

/// The sum of a value over all cars. There is none if one car lacks the value.
fn sum_over_cars(cars: &[Values], name: &str) -> TemplateValue {
    let sum = cars.iter().try_fold(Decimal::ZERO, |sum, car| {
        sum.checked_add(car.get(name)?.parse().ok()?)
    });
    match sum {
        Some(sum) => TemplateValue::Known(sum.normalize().to_string().into()),
        None => TemplateValue::Lacking(find_cars_lacking_value(cars, name)),
    }
}

/// Lists the cars that lack the value `name`. For a derived value, it lists the missing inputs instead.
fn find_cars_lacking_value(cars: &[Values], name: &str) -> Vec<MissingCarValue> {
    let mut gaps = Vec::new();
    for car in cars {
        match car.0.get(name) {
            Some(TemplateValue::Known(_)) => {}
            Some(TemplateValue::Lacking(causes)) => gaps.extend(causes.iter().cloned()),
            Some(TemplateValue::Differing(_)) | None => gaps.push(MissingCarValue {
                name: name.to_owned(),
                vin: car.vin().to_owned(),
            }),
        }
    }
    gaps
}

/// Each requirement of the carrier once, with the UN numbers to which it applies.
fn list_carrier_requirements(library: &TemplateLibrary, cars: &[&Car]) -> Vec<Values> {
    let mut requirements: Vec<(Text, BTreeSet<String>)> = Vec::new();
    for entry in cars
        .iter()
        .filter_map(|car| library.dangerous_goods_of(car))
    {
        for text in entry.carrier_requirements {
            let un_number = entry.un_number.clone();
            match requirements.iter_mut().find(|(listed, _)| *listed == text) {
                Some((_, un_numbers)) => _ = un_numbers.insert(un_number),
                None => requirements.push((text, [un_number].into())),
            }
        }
    }

    requirements
        .into_iter()
        .map(|(text, un_numbers)| {
            let mut row = Values::default();
            row.set("requirement.text", text);
            row.set("requirement.entries", Vec::from_iter(un_numbers).join("\n"));
            row
        })
        .collect()
}
