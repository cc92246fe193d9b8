//! Amounts of money, with the decimals of their currency.

use rust_decimal::Decimal;
pub(crate) use tongguan_vocabulary::{USUAL_DECIMALS, decimals_of_currency};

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
