//! The price of a car.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};
use tongguan_vocabulary::FieldFault;
use tongguan_vocabulary::decimals_of_currency;

/// A price in the currency of its contract.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Price {
    /// The amount in whole hundredths of the currency's unit.
    pub hundredths: u64,
    /// The third decimal of a currency such as KWD, if it was stated.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    third_decimal: Option<u64>,
}

/// The text is not a price.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("is not a price; use up to 12 digits and 2 decimals, such as 9400.50")]
pub struct PriceError;

impl Price {
    /// Fails if the price has a third decimal, and the currency has none.
    pub fn check_decimals(self, currency: &str) -> Result<(), PriceError> {
        if self.third_decimal.is_some() && decimals_of_currency(currency) < 3 {
            return Err(PriceError);
        }
        Ok(())
    }

    /// True for equal amounts, however many decimals they were written with.
    pub fn is_same_amount(self, other: Self) -> bool {
        self.hundredths == other.hundredths
            && self.third_decimal.unwrap_or(0) == other.third_decimal.unwrap_or(0)
    }

    /// The sum of prices.
    pub fn sum(prices: &[Self]) -> Self {
        let thousandths = prices
            .iter()
            .map(|price| price.hundredths * 10 + price.third_decimal.unwrap_or(0))
            .fold(0, u64::saturating_add);
        Self {
            hundredths: thousandths / 10,
            third_decimal: Some(thousandths % 10).filter(|digit| *digit > 0),
        }
    }

    /// The amount as the rules read it.
    pub fn to_number(self) -> f64 {
        (self.hundredths * 10 + self.third_decimal.unwrap_or(0)) as f64 / 1000.0
    }
}

impl From<PriceError> for FieldFault {
    fn from(error: PriceError) -> Self {
        Self::invalid_price(error.to_string())
    }
}

impl FromStr for Price {
    type Err = PriceError;

    fn from_str(text: &str) -> Result<Self, PriceError> {
        let text = text.trim();
        let (units, decimals) = text.split_once('.').unwrap_or((text, ""));
        // The decimals are padded to three digits, so "9400.5" becomes "9400500" thousandths.
        let digits = format!("{units}{decimals:0<3}");

        let has_allowed_length = (1..=12).contains(&units.len()) && decimals.len() <= 3;
        if !has_allowed_length || !digits.bytes().all(|byte| byte.is_ascii_digit()) {
            return Err(PriceError);
        }

        let thousandths: u64 = digits.parse().map_err(|_| PriceError)?;
        Ok(Self {
            hundredths: thousandths / 10,
            third_decimal: (decimals.len() == 3).then_some(thousandths % 10),
        })
    }
}

impl fmt::Display for Price {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{:02}", self.hundredths / 100, self.hundredths % 100)?;
        self.third_decimal
            .map_or(Ok(()), |digit| write!(f, "{digit}"))
    }
}
