//! Chooses the price that papers print. An amount is only ever printed with the currency in which it was stated.

use std::fmt;

use serde_json::Value;
use tongguan_facts::Fact;
use tongguan_papers::{Conflict, Values};

use crate::cases::case::Case;
use crate::trade::Price;
use crate::trade::entered::{CURRENCY, EnteredValues, PRICE, is_same_value};
use crate::trade::kept_terms::SaleTerms;

/// The currency of a declared price that names none.
const DEFAULT_CURRENCY: &str = "CNY";

#[derive(Clone)]
struct CarPrice {
    amount: String,
    currency: String,
}

impl fmt::Display for CarPrice {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{} {}", self.currency, self.amount)
    }
}

/// The currency that the contract, or else the case, names.
pub fn currency_on_record(case: &Case, sale: &SaleTerms) -> Option<String> {
    contract_currency(sale).or_else(|| declared_currency(case))
}

/// Adds the currency of the paper, and the first price that is stated in it: that of the contract, the case or the clerk. Without
/// one the price stays missing, so that the clerk is asked for it. Returns the conflict if the clerk's price and the record differ.
pub(super) fn add_price(values: &mut Values, case: &Case, sale: &SaleTerms) -> Option<Conflict> {
    let entered = &sale.entered;
    let on_record = price_under_contract(sale).or_else(|| declared_price(case));
    let currency = contract_currency(sale)
        .or_else(|| entered.price_currency().map(str::to_owned))
        .or_else(|| declared_currency(case))
        .or_else(|| entered.get(CURRENCY).map(str::to_owned))
        .or_else(|| on_record.as_ref().map(|price| price.currency.clone()));
    values.set_optional(CURRENCY, currency.as_ref());

    let currency = currency.unwrap_or_default();
    let entered_price = entered.get(PRICE).map(|amount| CarPrice {
        amount: amount.to_owned(),
        currency: entered.price_currency().unwrap_or(&currency).to_owned(),
    });
    let (fitting, others): (Vec<CarPrice>, Vec<CarPrice>) = on_record
        .into_iter()
        .chain(entered_price.clone())
        .partition(|price| price.currency == currency);
    let used = fitting.first();
    values.set_optional(PRICE, used.map(|price| &price.amount));
    if currency == "USD" {
        values.set_optional("car.price_usd", used.map(|price| &price.amount));
    }

    // Of two prices on record, the contract's replaces the declared one, so only an entered price can conflict.
    entered_price?;
    let differs =
        |price: &&CarPrice| used.is_some_and(|used| !is_same_value(&used.amount, &price.amount));
    if let Some(unused) = others.last().or_else(|| fitting.iter().find(differs)) {
        return Some(Conflict {
            name: PRICE.to_owned(),
            used: used.map_or(currency, CarPrice::to_string),
            unused: unused.to_string(),
        });
    }

    let unused = currency_on_record(case, sale).filter(|on_record| *on_record != currency)?;
    Some(Conflict {
        name: CURRENCY.to_owned(),
        used: currency,
        unused,
    })
}

/// Gives a case without a contract a new price, in the currency that its papers print. Returns the
/// change in words; `None` if the case has that price already.
pub fn restate_price(case: &mut Case, entered: &mut EnteredValues, price: Price) -> Option<String> {
    let sale = SaleTerms {
        contract: None,
        price: None,
        entered: entered.clone(),
    };
    let mut printed = Values::default();
    add_price(&mut printed, case, &sale);

    let currency = printed.get(CURRENCY).unwrap_or("USD");
    let is_in_dollars = currency == "USD";
    let amount = price.to_string();
    // The old value in dollars does not hold for another amount in another currency.
    let value_usd = if is_in_dollars {
        price.hundredths / 100
    } else {
        0
    };

    // Customs reads the case, and papers may print an entered price. Each must get the new one.
    let declared = declared_price(case).filter(|declared| declared.currency == currency);
    let has_value = is_in_dollars && case.trip.value_usd > 0;
    let on_record = match declared {
        Some(declared) if !has_value || !is_same_value(&declared.amount, &amount) => {
            declared.amount
        }
        // The value has no cents, so only a declared price can confirm those.
        Some(declared) if case.trip.value_usd == value_usd => declared.amount,
        _ if has_value => case.trip.value_usd.to_string(),
        _ => "—".to_owned(),
    };
    let old = [Some(on_record.as_str()), printed.get(PRICE)]
        .into_iter()
        .flatten()
        .find(|old| !is_same_value(old, &amount))?;

    case.declared.extend([
        (Fact::Price.name().to_owned(), price.to_number().into()),
        (Fact::Currency.name().to_owned(), currency.into()),
    ]);
    case.trip.value_usd = value_usd;
    if entered.get(PRICE).is_some() {
        entered.0.insert(PRICE.to_owned(), amount.clone());
    }
    Some(format!("{old} → {amount} {currency}"))
}

fn contract_currency(sale: &SaleTerms) -> Option<String> {
    Some(sale.contract.as_ref()?.currency.clone())
}

fn declared_currency(case: &Case) -> Option<String> {
    let currency = case.declared.get(Fact::Currency.name())?.as_str()?.trim();
    (!currency.is_empty()).then(|| currency.to_ascii_uppercase())
}

fn price_under_contract(sale: &SaleTerms) -> Option<CarPrice> {
    Some(CarPrice {
        amount: sale.price?.to_string(),
        currency: contract_currency(sale)?,
    })
}

fn declared_price(case: &Case) -> Option<CarPrice> {
    let amount = match case.declared.get(Fact::Price.name())? {
        Value::String(text) => text.clone(),
        number => number.as_f64().filter(|number| *number > 0.0)?.to_string(),
    };
    Some(CarPrice {
        amount,
        currency: declared_currency(case).unwrap_or_else(|| DEFAULT_CURRENCY.to_owned()),
    })
}

#[cfg(test)]
mod tests;
