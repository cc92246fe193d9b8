//! The exchange rates that come with the program: one day's market rates of the currencies of all tariffs.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use rust_decimal::Decimal;
use serde::Deserialize;

use crate::file::{Day, Number};
use crate::money::Currency;
use crate::rates::{RateTable, Rates};

/// With a broken file, estimates would ask for rates. The tests read the file.
static REFERENCE_TABLE: LazyLock<Option<RateTable>> = LazyLock::new(read_reference_table);

#[derive(Deserialize)]
struct ReferenceFile {
    source: String,
    day: Day,
    /// How many units of each currency one US dollar buys.
    per_dollar: BTreeMap<Currency, Number>,
}

impl Rates {
    /// These tables, with the program's own rates for the currencies that they do not connect.
    pub fn with_reference(tables: Vec<RateTable>) -> Self {
        Self {
            tables,
            reference: REFERENCE_TABLE.as_ref(),
        }
    }
}

fn read_reference_table() -> Option<RateTable> {
    /// Enough for nine digits of the weakest currency. More would slow every conversion down.
    const DECIMALS: u32 = 13;

    let file: ReferenceFile = serde_json::from_str(include_str!("../reference-rates.json")).ok()?;
    let prices = file
        .per_dollar
        .into_iter()
        .map(|(currency, Number(units))| {
            Some((
                currency,
                Decimal::ONE.checked_div(units)?.round_dp(DECIMALS),
            ))
        });

    Some(RateTable {
        source: file.source,
        day: file.day.0,
        base: Currency::USD,
        prices: prices.collect::<Option<_>>()?,
    })
}
