//! Things that the clerk should check, but that do not prevent printing a paper.

use std::collections::BTreeSet;

use rust_decimal::Decimal;
use tongguan_facts::words::INCOTERM;
use tongguan_fonts::is_full_width;

use super::conformity::describe_bars;
use super::derived::TAX_LINE;
use super::incoterms::{COSTS, DeliveryTerms, has_named_place};
use super::prices::describe_unusual_prices;
use super::shipment::is_container_number;
use super::{Car, Conflict, Consignment, is_limited_to_one_licence};
use crate::amount::decimals_of_currency;
use crate::draft::{Draft, FINDINGS};
use crate::kind::Kind;
use crate::library::TemplateLibrary;
use crate::text::Text;

/// The limit in the filling rules of 2009. Today's portal may allow more.
const MAX_CONTRACT_NUMBER_CHARACTERS: usize = 17;

pub(super) fn find_warnings(
    library: &TemplateLibrary,
    consignment: &Consignment,
    draft: &Draft,
    cars: &[&Car],
) -> Vec<Text> {
    let kind = draft.kind;
    let mut warnings = describe_conflicts(library, draft, cars);
    for (name, warning) in cars.iter().flat_map(|car| &car.changes_after_licence) {
        if draft.needs_value(name) && !warnings.contains(warning) {
            warnings.push(warning.clone());
        }
    }
    if kind.is_for_authority() {
        warnings.extend(describe_guesses(library, draft, cars));
    }
    if kind.is_issuable() {
        warnings.extend(describe_chinese_values(library, draft));
    }
    if draft.needs_value("car.price") || draft.needs_value("car.price_usd") {
        warnings.extend(describe_unusual_prices(library, consignment.day, cars));
    }
    // The buyer pays on these papers before any licence shows that the car may go.
    if matches!(kind, Kind::ProformaInvoice | Kind::SalesContract) {
        warnings.extend(cars.iter().flat_map(|car| describe_bars(library, car)));
        warnings.extend(check_place_and_transport(library, draft));
    }

    if consignment.contract.is_untranslated("contract.after_sales")
        || consignment
            .contract
            .is_untranslated("contract.other_clauses")
    {
        warnings.push(library.phrase("clauses-untranslated"));
    }

    if let Some(batch) = consignment.batch
        && is_limited_to_one_licence(kind)
        && cars.len() < batch.declared_quantity
    {
        let counts = [
            ("declared", batch.declared_quantity.to_string().into()),
            ("cars", cars.len().to_string().into()),
        ];
        warnings.push(library.phrase_with_arguments("batch-not-full", &counts));
    }

    let has_long_contract_number = cars
        .iter()
        .filter_map(|car| car.values.get("contract.number"))
        .any(|number| number.chars().count() > MAX_CONTRACT_NUMBER_CHARACTERS);
    if kind == Kind::LicenceApplication && has_long_contract_number {
        let limit = MAX_CONTRACT_NUMBER_CHARACTERS.to_string();
        warnings.push(
            library.phrase_with_arguments("contract-number-long", &[("limit", limit.into())]),
        );
    }

    if is_limited_to_one_licence(kind) {
        warnings.extend(describe_several_shipments(library, cars));
    }
    warnings.extend(check_terms_of_delivery(library, draft, cars));

    let mistyped: BTreeSet<&str> = cars
        .iter()
        .filter_map(|car| car.values.get("shipment.container"))
        .filter(|number| !is_container_number(number))
        .collect();
    if draft.needs_value("shipment.container") && !mistyped.is_empty() {
        let numbers = Vec::from_iter(mistyped).join(", ");
        warnings.push(
            library.phrase_with_arguments("container-mistyped", &[("numbers", numbers.into())]),
        );
    }

    let is_battery_type_assumed = cars
        .iter()
        .filter_map(|car| library.dangerous_goods_of(car))
        .any(|entry| entry.is_battery_type_assumed);
    if kind == Kind::DangerousGoods && is_battery_type_assumed {
        warnings.push(library.phrase("battery-type-assumed"));
    }
    warnings
}

/// Warns if the cars of one licence have different vessels or waybills.
fn describe_several_shipments(library: &TemplateLibrary, cars: &[&Car]) -> Option<Text> {
    ["shipment.vessel", "shipment.waybill"]
        .into_iter()
        .find_map(|name| {
            let values: BTreeSet<&str> =
                cars.iter().filter_map(|car| car.values.get(name)).collect();
            (values.len() > 1).then(|| {
                let arguments = [
                    ("label", library.value_definition(name).label.clone()),
                    ("values", Vec::from_iter(values).join(", ").into()),
                ];
                library.phrase_with_arguments("several-shipments", &arguments)
            })
        })
}

/// Compares the Incoterm with the entered costs, and with the terms that customs knows.
fn check_terms_of_delivery(library: &TemplateLibrary, draft: &Draft, cars: &[&Car]) -> Vec<Text> {
    let Some(incoterm) = draft
        .shared_value("contract.incoterm")
        .filter(|_| draft.needs_value("contract.incoterm"))
    else {
        return Vec::new();
    };
    let mut warnings = Vec::new();
    let terms = DeliveryTerms::read(incoterm);

    if terms == DeliveryTerms::Unknown {
        let arguments = [
            ("terms", incoterm.into()),
            ("allowed", INCOTERM.join(", ").as_str().into()),
        ];
        warnings.push(library.phrase_with_arguments("terms-unknown", &arguments));
    }

    for cost in &COSTS {
        let entered = cars
            .iter()
            .filter(|car| car.values.get(cost.of_car).is_some())
            .count();
        let phrase = match entered {
            0 => continue,
            _ if !cost.can_be_in_price(terms) => "cost-not-in-price",
            _ if entered < cars.len() => "cost-of-some-cars",
            _ => continue,
        };
        let label = library.value_definition(cost.total).label.clone();
        warnings.push(
            library.phrase_with_arguments(phrase, &[("label", label), ("terms", incoterm.into())]),
        );
    }

    if draft.kind == Kind::CustomsDeclaration {
        if terms.includes_freight() && draft.shared_value("total.freight").is_none() {
            warnings.push(library.phrase("freight-lacking"));
        }
        if terms.lacks_customs_code() {
            warnings.push(
                library.phrase_with_arguments(
                    "terms-unknown-to-customs",
                    &[("terms", incoterm.into())],
                ),
            );
        }
    }
    warnings
}

/// Warns of an Incoterm without its place, and of a term for ships if the cars go by another transport.
fn check_place_and_transport(library: &TemplateLibrary, draft: &Draft) -> Vec<Text> {
    const PLACE: &str = "contract.incoterm_place";
    const TRANSPORT: &str = "shipment.transport";

    let typed = draft.shared_value("contract.incoterm").unwrap_or_default();
    let DeliveryTerms::Incoterm(term) = DeliveryTerms::read(typed) else {
        return Vec::new();
    };
    let mut warnings = Vec::new();

    if !has_named_place(typed, draft.shared_value(PLACE)) && !draft.is_unshared(PLACE) {
        warnings.push(
            library.phrase_with_arguments("terms-without-place", &[("terms", term.code().into())]),
        );
    }

    if let Some(instead) = term.for_any_transport()
        && let Some(transport) = draft.shared_value(TRANSPORT).filter(|mode| *mode != "sea")
    {
        let arguments = [
            ("terms", term.code().into()),
            (
                "transport",
                library.format_for_print(TRANSPORT, &transport.into()),
            ),
            ("instead", instead.code().into()),
        ];
        warnings.push(library.phrase_with_arguments("terms-for-ships", &arguments));
    }
    warnings
}

/// Names each amount of a paper that has more decimals than its currency. Nobody could pay it.
pub(super) fn describe_impossible_amounts(library: &TemplateLibrary, draft: &Draft) -> Vec<Text> {
    let Some(currency) = draft.shared_value("contract.currency") else {
        return Vec::new();
    };
    let decimals = decimals_of_currency(currency);

    draft
        .printed
        .iter()
        .filter(|(key, _)| {
            key.name == "car.price" || COSTS.iter().any(|cost| cost.included_total == key.name)
        })
        .filter(|(_, amount)| {
            amount
                .parse::<Decimal>()
                .is_ok_and(|amount| amount.normalize().scale() > decimals)
        })
        .map(|(key, amount)| {
            let arguments = [
                ("label", library.value_definition(&key.name).label.clone()),
                ("amount", format!("{} {amount}", key.vin).trim().into()),
                ("currency", currency.into()),
                ("decimals", decimals.to_string().into()),
            ];
            library.phrase_with_arguments("too-many-decimals", &arguments)
        })
        .collect()
}

/// Says why a paper lacks values that the registry shows, and names the models that read like a sales title.
fn describe_guesses(library: &TemplateLibrary, draft: &Draft, cars: &[&Car]) -> Vec<Text> {
    let lacks_guessed_value = |car: &Car| car.guessed.iter().any(|name| draft.needs_value(name));
    // A car that was made in China is registered under a type code, and none with its model year (款).
    let has_title_as_model = |car: &Car| {
        let lacks_code =
            car.values.vin().starts_with('L') && car.values.get("car.type_code").is_none();
        let is_title = |model: &str| lacks_code || model.contains('款');
        car.values.get("car.model").is_some_and(is_title) && !car.guessed.contains(&"car.model")
    };

    [
        warn_of_cars(library, "values-guessed", cars, lacks_guessed_value),
        warn_of_cars(library, "model-like-title", cars, has_title_as_model),
    ]
    .into_iter()
    .flatten()
    .collect()
}

/// Names the values that a reader abroad needs, and that the paper has only in Chinese.
fn describe_chinese_values(library: &TemplateLibrary, draft: &Draft) -> Option<Text> {
    let mut names: Vec<&str> = draft
        .printed
        .iter()
        .filter(|(key, value)| match key.name.as_str() {
            "exporter.name_en" | "exporter.address_en" if value.is_empty() => true,
            // These have a Latin twin, or a translation that the record of a print leaves out.
            "exporter.name" | "exporter.address" | "car.engine" | "car.commodity_code"
            | "car.brand" | "car.model" | FINDINGS | TAX_LINE => false,
            name => library
                .format_for_print(name, &value.as_str().into())
                .en
                .contains(|character: char| is_full_width(character) && character.is_alphabetic()),
        })
        .map(|(key, _)| key.name.as_str())
        .collect();
    names.sort_unstable();
    names.dedup();

    let labels: Vec<Text> = names
        .iter()
        .map(|name| library.value_definition(name).label.clone())
        .collect();
    (!labels.is_empty()).then(|| {
        library.phrase_with_arguments("only-in-chinese", &[("labels", Text::join(&labels, "; "))])
    })
}

/// A phrase with the VINs of the cars that it concerns; `None` if it concerns none.
fn warn_of_cars(
    library: &TemplateLibrary,
    phrase: &str,
    cars: &[&Car],
    concerns: impl Fn(&Car) -> bool,
) -> Option<Text> {
    let vins: Vec<&str> = cars
        .iter()
        .filter(|car| concerns(car))
        .map(|car| car.values.vin())
        .collect();
    (!vins.is_empty())
        .then(|| library.phrase_with_arguments(phrase, &[("vins", vins.join(", ").into())]))
}

/// Names each conflict about a value of this paper once, with its cars.
fn describe_conflicts(library: &TemplateLibrary, draft: &Draft, cars: &[&Car]) -> Vec<Text> {
    let mut groups: Vec<(&Conflict, Vec<&str>)> = Vec::new();
    for car in cars {
        for conflict in &car.conflicts {
            match groups.iter_mut().find(|(known, _)| *known == conflict) {
                Some((_, vins)) => vins.push(car.values.vin()),
                None => groups.push((conflict, vec![car.values.vin()])),
            }
        }
    }

    groups
        .into_iter()
        .filter(|(conflict, _)| draft.needs_value(&conflict.name))
        .map(|(conflict, vins)| {
            let definition = library.value_definition(&conflict.name);
            let format = |value: &str| library.format_for_print(&conflict.name, &value.into());
            library.phrase_with_arguments(
                "values-conflict",
                &[
                    ("label", definition.label.clone()),
                    ("vins", vins.join(", ").into()),
                    ("used", format(&conflict.used)),
                    ("unused", format(&conflict.unused)),
                ],
            )
        })
        .collect()
}
