//! Amounts of money, with the decimals of their currency.

use iso_currency::Currency;
use rust_decimal::Decimal;

pub(crate) const USUAL_DECIMALS: u32 = 2;

/// The number of decimals that ISO 4217 gives a currency; two for an unknown one.
pub fn decimals_of_currency(code: &str) -> u32 {
    Currency::from_code(code)
        .and_then(Currency::exponent)
        .map_or(USUAL_DECIMALS, u32::from)
}

/// Writes an amount such as `1,234,500.00`.
pub(crate) fn format_amount(amount: Decimal, decimals: u32) -> String {
    let mut text = format!("{amount:.0$}", decimals as usize);
    let mut position = text.find('.').unwrap_or(text.len());
    while position > 3 {
        position -= 3;
        text.insert(position, ',');
    }
    text
}
