//! The values that a clerk enters for papers alone.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

/// The name under which the price of a car is entered.
pub const PRICE: &str = "car.price";
/// The name under which the currency of a contract is entered.
pub(crate) const CURRENCY: &str = "contract.currency";
/// The currency in which [`PRICE`] was entered. It is stored beside the price, and cannot be entered itself.
const PRICE_CURRENCY: &str = "car.price_currency";

/// The entered values of one car, by name. An empty text stands for a value that is removed.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct EnteredValues(pub BTreeMap<String, String>);

impl EnteredValues {
    /// The value of this name, unless it is removed.
    pub fn get(&self, name: &str) -> Option<&str> {
        self.0
            .get(name)
            .map(String::as_str)
            .filter(|value| !value.is_empty())
    }

    /// The names and values that the clerk entered.
    pub fn iter(&self) -> impl Iterator<Item = (&str, &str)> {
        self.0
            .iter()
            .filter(|(name, value)| *name != PRICE_CURRENCY && !value.is_empty())
            .map(|(name, value)| (name.as_str(), value.as_str()))
    }

    /// Removes the values about the buyer.
    pub fn erase_buyer(&mut self) {
        for (_, value) in self.0.iter_mut().filter(|(name, _)| is_about_buyer(name)) {
            value.clear();
        }
    }

    /// Removes the vessel, the container and the waybill.
    pub fn drop_shipment(&mut self) {
        self.0
            .retain(|name, _| !tongguan_papers::is_about_shipment(name));
    }

    /// Keeps only the values that describe the car or its exporter, whoever buys it. Those about
    /// the car in its market stay if the destination does.
    pub fn drop_values_of_sale(&mut self, keeps_destination: bool) {
        const AMOUNTS: [&str; 5] = [
            PRICE,
            PRICE_CURRENCY,
            "car.price_usd",
            "car.freight",
            "car.insurance",
        ];
        self.0.retain(|name, _| match name.split_once('.') {
            Some(("car", _)) => !AMOUNTS.contains(&name.as_str()),
            Some(("exporter", _) | ("shipment", "commodity_code" | "domestic_source")) => true,
            Some(("outlet", _) | ("shipment", "preference")) => keeps_destination,
            _ => false,
        });
    }

    /// The currency of the entered price; `None` if there is no such price, or nobody has named a currency.
    pub(crate) fn price_currency(&self) -> Option<&str> {
        self.get(PRICE)?;
        self.get(PRICE_CURRENCY).or_else(|| self.get(CURRENCY))
    }

    /// Adds to these changes the currency of the entered price, so that a later change of currency does not relabel the amount.
    /// The price takes the currency that the clerk entered before it or with it, or the first one after it; else that on record.
    #[must_use]
    pub fn with_price_currency(mut self, stored: &Self, currency_on_record: Option<&str>) -> Self {
        let changes_currency = self.0.contains_key(CURRENCY);
        let entered_currency = if changes_currency { &self } else { stored }.get(CURRENCY);

        let currency = if self.0.contains_key(PRICE) {
            entered_currency.or(currency_on_record)
        } else if !changes_currency {
            return self;
        } else if stored.get(CURRENCY).is_some() {
            stored.price_currency()
        } else {
            entered_currency.or_else(|| stored.price_currency())
        };

        let currency = currency.unwrap_or_default().to_owned();
        self.0.insert(PRICE_CURRENCY.to_owned(), currency);
        self
    }
}

/// True for equal texts, and for equal numbers such as 9400.5 and 9400.50.
pub(crate) fn is_same_value(first: &str, second: &str) -> bool {
    let without_zeros = |text| match str::split_once(text, '.') {
        Some((whole, decimals)) => (whole, decimals.trim_end_matches('0')),
        None => (text, ""),
    };
    without_zeros(first) == without_zeros(second)
}

/// True for the name of a value that describes the buyer.
pub fn is_about_buyer(name: &str) -> bool {
    name.starts_with("buyer.")
}
