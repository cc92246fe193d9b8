//! Tests of the choice of a price.

use std::collections::BTreeMap;

use serde_json::json;
use tongguan_papers::Car;

use super::*;
use crate::cases::evidence::GatheredEvidence;
use crate::papers::values::collect_paper_values;
use crate::samples::sample_case;
use crate::trade::entered::EnteredValues;
use crate::trade::{Buyer, CarTerms, Contract, TradeData};

const DOLLARS: (&str, &str) = (CURRENCY, "USD");
const AMOUNT: (&str, &str) = (PRICE, "18400");

/// The car of a case with these facts, after the clerk has sent these requests with values.
fn car_after(facts: Value, trade: &TradeData, requests: &[&[(&str, &str)]]) -> Car {
    let case = Case {
        declared: serde_json::from_value(facts).unwrap(),
        ..sample_case()
    };

    let mut stored = EnteredValues::default();
    for request in requests {
        let changes = request
            .iter()
            .map(|(name, value)| ((*name).to_owned(), (*value).to_owned()))
            .collect();
        let changes = EnteredValues(changes).with_price_currency(
            &stored,
            currency_on_record(&case, &trade.terms_of_sale()).as_deref(),
        );
        stored.0.extend(changes.0);
    }
    let trade = TradeData {
        entered: stored,
        ..trade.clone()
    };
    collect_paper_values(&case, &trade, &GatheredEvidence::default())
}

/// The currency and the price on the papers; `-` stands for a missing value.
fn printed_price(car: &Car) -> String {
    [CURRENCY, PRICE]
        .map(|name| car.values.get(name).unwrap_or("-"))
        .join(" ")
}

fn unused_values(car: &Car) -> Vec<&str> {
    car.conflicts
        .iter()
        .map(|conflict| conflict.unused.as_str())
        .collect()
}

fn sale_in_dollars(price: Option<&str>) -> TradeData {
    let contract = Contract {
        id: uuid::Uuid::nil(),
        exporter: String::new(),
        number: "HT-1".to_owned(),
        date: time::macros::date!(2026 - 03 - 02),
        buyer: Buyer {
            kept_id: None,
            tax_number: None,
            name: String::new(),
            address: String::new(),
            country: None,
            kind: String::new(),
            purpose: String::new(),
        },
        destination: "KZ".parse().unwrap(),
        currency: "USD".to_owned(),
        incoterm: String::new(),
        incoterm_place: String::new(),
        payment: String::new(),
        transport_mode: String::new(),
        customs_office: String::new(),
        port_of_loading: String::new(),
        port_of_discharge: String::new(),
        trade_mode: String::new(),
        departure: None,
        arrival: None,
        after_sales_terms: true,
        language: String::new(),
        facts: BTreeMap::new(),
        inspection_body: String::new(),
        version: 1,
        created_at: time::OffsetDateTime::UNIX_EPOCH,
    };
    TradeData {
        entered: EnteredValues::default(),
        kept: None,
        company: None,
        contract: Some(contract),
        terms: CarTerms {
            price: price.map(|price| price.parse().unwrap()),
            ..CarTerms::default()
        },
    }
}

#[test]
fn declared_price_is_printed_with_its_own_currency() {
    let no_contract = TradeData::default();
    let euros = json!({ "trip.price": 16_500.5, "trip.currency": "EUR" });

    let in_yuan = car_after(json!({ "trip.price": 130_000 }), &no_contract, &[]);
    let in_euros = car_after(euros, &no_contract, &[&[DOLLARS]]);

    assert_eq!(printed_price(&in_yuan), "CNY 130000");
    assert_eq!(printed_price(&in_euros), "EUR 16500.5");
    assert_eq!(unused_values(&in_euros), ["USD"]);
}

#[test]
fn yuan_are_not_printed_as_the_dollars_that_the_clerk_entered() {
    let yuan = json!({ "trip.price": 130_000 });

    let car = car_after(yuan, &TradeData::default(), &[&[DOLLARS]]);

    assert_eq!(printed_price(&car), "USD -");
}

#[test]
fn entered_price_keeps_its_entered_currency_in_any_order_of_entry() {
    let yuan = json!({ "trip.price": 130_000, "trip.currency": "CNY" });
    let orders: [&[&[(&str, &str)]]; 3] = [
        &[&[DOLLARS, AMOUNT]],
        &[&[DOLLARS], &[AMOUNT]],
        &[&[AMOUNT], &[DOLLARS]],
    ];

    for requests in orders {
        let car = car_after(yuan.clone(), &TradeData::default(), requests);

        assert_eq!(printed_price(&car), "USD 18400");
        assert_eq!(unused_values(&car), ["CNY 130000"]);
    }
}

#[test]
fn declared_currency_without_a_price_is_named_beside_the_entered_one() {
    let yuan = json!({ "trip.currency": "CNY" });

    let car = car_after(yuan, &TradeData::default(), &[&[DOLLARS, AMOUNT]]);

    assert_eq!(printed_price(&car), "USD 18400");
    assert_eq!(unused_values(&car), ["CNY"]);
}

#[test]
fn another_entered_currency_does_not_relabel_the_entered_price() {
    let requests: &[&[_]] = &[&[DOLLARS, AMOUNT], &[(CURRENCY, "EUR")]];

    let car = car_after(json!({}), &TradeData::default(), requests);

    assert_eq!(printed_price(&car), "USD 18400");
    assert_eq!(unused_values(&car), ["EUR"]);
}

#[test]
fn yuan_are_not_printed_as_the_dollars_of_a_contract() {
    let yuan = json!({ "trip.price": 130_000, "trip.currency": "CNY" });
    let entered_yuan: &[&[_]] = &[&[(CURRENCY, "CNY"), AMOUNT]];

    let declared = car_after(yuan.clone(), &sale_in_dollars(None), &[]);
    let entered = car_after(json!({}), &sale_in_dollars(None), entered_yuan);
    let priced = car_after(yuan, &sale_in_dollars(Some("18400.5")), &[]);

    assert_eq!(printed_price(&declared), "USD -");
    assert_eq!(printed_price(&entered), "USD -");
    assert_eq!(unused_values(&entered), ["CNY 18400", "CNY"]);
    assert_eq!(printed_price(&priced), "USD 18400.50");
    assert_eq!(priced.conflicts, []);
}

#[test]
fn entered_value_conflicts_only_if_it_differs_from_the_record() {
    let sale = sale_in_dollars(Some("18400.00"));

    let same = car_after(json!({}), &sale, &[&[AMOUNT, ("contract.number", "HT-1")]]);
    let other = car_after(
        json!({}),
        &sale,
        &[&[(PRICE, "17000"), ("contract.number", "HT-2")]],
    );

    assert_eq!(same.conflicts, []);
    assert_eq!(printed_price(&other), "USD 18400.00");
    assert_eq!(unused_values(&other), ["USD 17000", "HT-2"]);
}
