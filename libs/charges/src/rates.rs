//! Exchange rates: dated tables from the caller, the operator or the program itself.

use std::collections::BTreeMap;

use rust_decimal::Decimal;
use time::{Date, Duration};

use crate::money::{Currency, Money};

/// The source of the rates that a caller states.
const STATED_SOURCE: &str = "request";
/// Banks publish the rates of the next working day, and none pauses longer than this over its holidays.
const MAX_DAYS_BETWEEN_TABLES: Duration = Duration::days(14);
/// A rate that rises or falls by more than this factor, 1.25, is more likely a mistake than news.
const MAX_PLAUSIBLE_CHANGE: Decimal = Decimal::from_parts(125, 0, 0, false, 2);
/// A stated rate may differ more, by a factor of 1.5, because the reference rates may be a year old.
const MAX_STATED_DEVIATION: Decimal = Decimal::from_parts(15, 0, 0, false, 1);

pub(crate) const MAIN_CURRENCIES: [Currency; 3] = [Currency::USD, Currency::EUR, Currency::CNY];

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
    /// True if every bank has published newer rates since this day.
    pub fn is_old(day: Date, today: Date) -> bool {
        today - day > MAX_DAYS_BETWEEN_TABLES
    }

    /// True if no bank can have published this day yet. Such a table would hide all others until its day.
    pub fn is_too_far_ahead(&self, today: Date) -> bool {
        self.day - today > MAX_DAYS_BETWEEN_TABLES
    }

    /// True if the table prices its base like a foreign currency, so that it must be another bank's.
    pub fn quotes_own_base(&self) -> bool {
        self.prices
            .get(&self.base)
            .is_some_and(|price| *price != Decimal::ONE)
    }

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
    /// The program's own rates. They count only where `tables` do not connect two currencies.
    pub reference: Option<&'static RateTable>,
}

/// A new price that is far from the last one. Both are in the base currency of the new table.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RateJump {
    /// The currency whose price jumps.
    pub currency: Currency,
    /// Its last known price.
    pub last: Decimal,
    /// Its new price.
    pub new: Decimal,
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
    /// True if there are tables of banks, and none of them is old.
    pub fn has_current_bank_tables(&self, today: Date) -> bool {
        let bank_tables = self
            .tables
            .iter()
            .filter(|table| table.source != STATED_SOURCE);
        bank_tables
            .map(|table| table.day)
            .min()
            .is_some_and(|day| !RateTable::is_old(day, today))
    }

    /// Finds a table with both currencies: a stated one, else one in `local_currency`, at whose rates customs converts, else any.
    /// Without such a table, two tables are joined by a currency that they share. The reference rates come last.
    pub(crate) fn find_rate(
        &self,
        from: Currency,
        to: Currency,
        local_currency: Currency,
    ) -> Option<CrossRate<'_>> {
        self.tables_by_preference(local_currency)
            .find_map(|table| direct_rate(table, from, to))
            .or_else(|| self.join_two_tables(from, to))
            .or_else(|| self.join_with_reference(from, to, local_currency))
            .or_else(|| direct_rate(self.reference?, from, to))
    }

    fn tables_by_preference(&self, local_currency: Currency) -> impl Iterator<Item = &RateTable> {
        let local = self
            .tables
            .iter()
            .filter(move |table| table.base == local_currency);
        let local_first = local.chain(&self.tables);

        let stated = local_first
            .clone()
            .filter(|table| table.source == STATED_SOURCE);
        stated.chain(local_first)
    }

    fn join_two_tables(&self, from: Currency, to: Currency) -> Option<CrossRate<'_>> {
        let mut first_tables = self
            .tables
            .iter()
            .filter(|table| table.price_of(from).is_some());

        first_tables.find_map(|first| {
            self.tables.iter().find_map(|second| {
                let mut currencies = std::iter::once(&first.base).chain(first.prices.keys());
                let shared = *currencies.find(|currency| second.price_of(**currency).is_some())?;
                cross_rate(first, second, shared, from, to)
            })
        })
    }

    /// Takes one currency from a table, and only the other from the reference rates. They are joined by the dollar or the
    /// destination's currency, so that a stated rate of the rouble does not move the charges in tenge.
    fn join_with_reference(
        &self,
        from: Currency,
        to: Currency,
        local_currency: Currency,
    ) -> Option<CrossRate<'_>> {
        let reference = self.reference?;

        self.tables_by_preference(local_currency).find_map(|table| {
            // A currency that the reference rates lack can only be reached through the table's base.
            let is_exotic = reference
                .price_of(from)
                .and(reference.price_of(to))
                .is_none();
            let mut bridges = [Currency::USD, local_currency]
                .into_iter()
                .chain(is_exotic.then_some(table.base));
            let shared = bridges.find(|currency| {
                table
                    .price_of(*currency)
                    .and(reference.price_of(*currency))
                    .is_some()
            })?;
            if shared == from || shared == to {
                return None;
            }

            cross_rate(table, reference, shared, from, to)
                .or_else(|| cross_rate(reference, table, shared, from, to))
        })
    }

    /// The rates that a caller stated and that are far from those of the banks or the program, each after its base currency.
    pub fn find_unlikely_stated_rates(&self) -> Vec<(Currency, RateJump)> {
        let is_stated = |table: &&RateTable| table.source == STATED_SOURCE;
        if !self.tables.iter().any(|table| is_stated(&table)) {
            return Vec::new();
        }

        let published = Self {
            tables: self
                .tables
                .iter()
                .filter(|table| !is_stated(table))
                .cloned()
                .collect(),
            reference: self.reference,
        };
        self.tables
            .iter()
            .filter(is_stated)
            .flat_map(|table| {
                published
                    .find_jumps(table)
                    .into_iter()
                    .map(|jump| (table.base, jump))
            })
            .filter(|(_, jump)| {
                jump.last.max(jump.new) / MAX_STATED_DEVIATION > jump.last.min(jump.new)
            })
            .collect()
    }

    /// The currencies that jump in a new table, if the table is useful without them. It is not if most rates jump, or that of a
    /// currency in which prices and duties are stated.
    pub fn find_isolated_jumps(&self, new_table: &RateTable) -> Option<Vec<Currency>> {
        let reference = self.reference?;
        let jumping: Vec<Currency> = self
            .find_jumps(new_table)
            .iter()
            .map(|jump| jump.currency)
            .collect();
        let compared = new_table
            .prices
            .keys()
            .filter(|currency| reference.price_of(**currency).is_some())
            .count();

        let has_main_currency = MAIN_CURRENCIES
            .iter()
            .any(|currency| jumping.contains(currency));
        (jumping.len() * 2 <= compared && !has_main_currency).then_some(jumping)
    }

    /// The prices of a new table that are far from these rates. Only currencies with a reference rate are compared: the fall
    /// of one that no tariff uses is no reason to keep old rates.
    pub fn find_jumps(&self, new_table: &RateTable) -> Vec<RateJump> {
        let find_jump = |(&currency, &new): (&Currency, &Decimal)| {
            self.reference?.price_of(currency)?;
            let rate = self.find_rate(currency, new_table.base, new_table.base)?;
            let last = rate.from_price.checked_div(rate.to_price)?;

            let is_far = last.max(new) / MAX_PLAUSIBLE_CHANGE > last.min(new);
            is_far.then_some(RateJump {
                currency,
                last,
                new,
            })
        };

        new_table.prices.iter().filter_map(find_jump).collect()
    }
}

fn direct_rate(table: &RateTable, from: Currency, to: Currency) -> Option<CrossRate<'_>> {
    Some(CrossRate {
        table,
        second_table: None,
        from_price: table.price_of(from)?,
        to_price: table.price_of(to)?,
    })
}

/// The rate from a currency of the first table to one of the second, through a currency of both.
fn cross_rate<'a>(
    first: &'a RateTable,
    second: &'a RateTable,
    shared: Currency,
    from: Currency,
    to: Currency,
) -> Option<CrossRate<'a>> {
    let from_price = first.price_of(from)?;
    let to_price = second.price_of(to)?;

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
                    source: STATED_SOURCE.to_owned(),
                    day,
                    base: price.currency,
                    prices: BTreeMap::from([(currency, price.amount)]),
                }),
            }
        }

        Ok(rates)
    }

    /// The day of the oldest table by which [`Self::convert`] converts between two currencies.
    pub fn find_day(&self, from: Currency, to: Currency) -> Option<Date> {
        let rate = self.find_rate(from, to, from)?;
        Some(
            rate.table
                .day
                .min(rate.second_table.unwrap_or(rate.table).day),
        )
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
