//! Exchange rates: dated tables that the caller or the operator supplies.

use std::collections::BTreeMap;

use rust_decimal::Decimal;
use time::Date;

use crate::money::{Currency, Money};

/// The rates of one day from one source.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RateTable {
    /// Who set the rates, such as CBR.
    pub source: String,
    /// The day of the rates.
    pub day: Date,
    /// The currency in which the prices are stated.
    pub base: Currency,
    /// The price of one unit of each currency.
    pub prices: BTreeMap<Currency, Decimal>,
}

impl RateTable {
    /// The price of one unit of a currency in the base currency; `None` if the table has no positive price for it.
    fn price_of(&self, currency: Currency) -> Option<Decimal> {
        if currency == self.base {
            return Some(Decimal::ONE);
        }
        self.prices
            .get(&currency)
            .copied()
            .filter(|price| price.is_sign_positive() && !price.is_zero())
    }
}

/// All rate tables that an estimate may use. Of two tables that serve alike, the first wins.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Rates {
    /// The tables, in the order of preference.
    pub tables: Vec<RateTable>,
}

/// The prices of two currencies in a common unit.
pub(crate) struct CrossRate<'a> {
    pub(crate) table: &'a RateTable,
    /// The table of the second currency, if no table has both.
    pub(crate) second_table: Option<&'a RateTable>,
    pub(crate) from_price: Decimal,
    pub(crate) to_price: Decimal,
}

impl Rates {
    /// Finds a table with both currencies. Customs converts at its own central bank's rate, so a table in `local_currency` is preferred.
    /// Without such a table, two tables are joined by a currency that they share.
    pub(crate) fn find_rate(
        &self,
        from: Currency,
        to: Currency,
        local_currency: Currency,
    ) -> Option<CrossRate<'_>> {
        let local_tables = self
            .tables
            .iter()
            .filter(|table| table.base == local_currency);

        let direct = local_tables.chain(&self.tables).find_map(|table| {
            Some(CrossRate {
                table,
                second_table: None,
                from_price: table.price_of(from)?,
                to_price: table.price_of(to)?,
            })
        });

        direct.or_else(|| {
            self.tables.iter().find_map(|first| {
                let mut tables = self.tables.iter();
                tables.find_map(|second| cross_rate_via_shared_currency(first, second, from, to))
            })
        })
    }
}

/// The rate from a currency of the first table to one of the second, through a currency of both.
fn cross_rate_via_shared_currency<'a>(
    first: &'a RateTable,
    second: &'a RateTable,
    from: Currency,
    to: Currency,
) -> Option<CrossRate<'a>> {
    let from_price = first.price_of(from)?;
    let to_price = second.price_of(to)?;
    let mut currencies = std::iter::once(&first.base).chain(first.prices.keys());
    let shared = *currencies.find(|currency| second.price_of(**currency).is_some())?;

    // In the shared currency, each price is divided by that currency's price in its own table. Both prices are multiplied by
    // the other divisor instead, which gives the same ratio without rounding.
    Some(CrossRate {
        table: first,
        second_table: Some(second),
        from_price: from_price.checked_mul(second.price_of(shared)?)?,
        to_price: to_price.checked_mul(first.price_of(shared)?)?,
    })
}

/// A text that does not state exchange rates.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error(
    "{0:?} is not an exchange rate; write the price of one unit, such as CNY/RUB=11.5, and separate rates by spaces"
)]
pub struct RateError(String);

impl Rates {
    /// Reads rates that a caller states, such as `CNY/RUB=11.5 EUR/RUB=95.3`: one yuan costs 11.5 roubles.
    pub fn parse(text: &str, day: Date) -> Result<Self, RateError> {
        let mut rates = Self::default();

        let entries = text
            .split([' ', ';'])
            .map(|entry| entry.trim_end_matches(','))
            .filter(|entry| !entry.is_empty());
        for entry in entries {
            let (currency, price) = parse_rate(entry).ok_or_else(|| RateError(entry.to_owned()))?;
            match rates
                .tables
                .iter_mut()
                .find(|table| table.base == price.currency)
            {
                Some(table) => {
                    table.prices.insert(currency, price.amount);
                }
                None => rates.tables.push(RateTable {
                    source: "request".to_owned(),
                    day,
                    base: price.currency,
                    prices: BTreeMap::from([(currency, price.amount)]),
                }),
            }
        }

        Ok(rates)
    }

    /// Converts a sum, if the tables connect both currencies.
    pub fn convert(&self, money: Money, to: Currency) -> Option<Decimal> {
        if money.currency == to {
            return Some(money.amount);
        }

        let rate = self.find_rate(money.currency, to, money.currency)?;
        money
            .amount
            .checked_mul(rate.from_price)?
            .checked_div(rate.to_price)
    }
}

/// Reads `CNY/RUB=11.5` as a currency and the price of one unit of it.
fn parse_rate(entry: &str) -> Option<(Currency, Money)> {
    let (pair, price) = entry.split_once('=')?;
    let (currency, base) = pair.split_once('/')?;
    let amount = price.parse().ok().filter(|price| *price > Decimal::ZERO)?;

    Some((
        currency.parse().ok()?,
        Money {
            amount,
            currency: base.parse().ok()?,
        },
    ))
}
