//! Reads the amounts and currencies of a cost sheet: 1,200 · $1200 · 1.2万元 · 8% · -13%.

use tongguan_charges::{Cost, Currency, Decimal, Money};
use tongguan_language::{Language, text};

use super::words::BASES;
use crate::values::cell_error::CellError;
use crate::values::money::{currencies_sharing, find_currency, to_currency_code};
use crate::values::number::parse_number;
use crate::values::phrases::normalise_case;
use crate::values::units::{AMOUNT, PLAIN, Quantity};

const SUM: Quantity = Quantity {
    decimals: 2,
    ..AMOUNT
};
/// The margin on a cheap car can be several times its price.
const PERCENT: Quantity = Quantity {
    decimals: 4,
    maximum: 1_000.0,
    ..PLAIN
};

/// The codes of ISO 4217 that name a national currency.
const CURRENCY_CODES: &str = "AED AFN ALL AMD AOA ARS AUD AWG AZN BAM BBD BDT BGN BHD BIF BMD BND BOB BRL BSD BTN BWP BYN BZD \
    CAD CDF CHF CLP CNY COP CRC CUP CVE CZK DJF DKK DOP DZD EGP ERN ETB EUR FJD FKP GBP GEL GHS GIP GMD GNF GTQ GYD HKD HNL HTG \
    HUF IDR ILS INR IQD IRR ISK JMD JOD JPY KES KGS KHR KMF KPW KRW KWD KYD KZT LAK LBP LKR LRD LSL LYD MAD MDL MGA MKD MMK MNT \
    MOP MRU MUR MVR MWK MXN MYR MZN NAD NGN NIO NOK NPR NZD OMR PAB PEN PGK PHP PKR PLN PYG QAR RON RSD RUB RWF SAR SBD SCR SDG \
    SEK SGD SHP SLE SOS SRD SSP STN SVC SYP SZL THB TJS TMT TND TOP TRY TTD TWD TZS UAH UGX USD UYU UZS VES VND VUV WST XAF XCD \
    XCG XOF XPF YER ZAR ZMW ZWG";

/// What the cell of an amount states by itself.
pub(super) enum WrittenAmount {
    Percent(Decimal),
    Sum(Decimal, Option<WrittenCurrency>),
}

/// A currency that stands beside its amount.
#[derive(Clone, Copy)]
pub(super) struct WrittenCurrency {
    pub(super) currency: Currency,
    word: &'static str,
}

impl WrittenCurrency {
    /// True if the word can mean this currency, as `$` can mean several.
    pub(super) fn can_mean(self, currency: Currency) -> bool {
        self.currency == currency
            || currencies_sharing(self.word).is_some_and(|codes| codes.contains(&currency.as_str()))
    }
}

/// Reads a sum or a share.
pub(super) fn parse_amount(text: &str, language: Language) -> Result<WrittenAmount, String> {
    let text = normalise_case(text);
    if let Some(per_mille) = text.strip_suffix('‰') {
        return Ok(WrittenAmount::Percent(
            parse_signed(per_mille, PERCENT, language)? / Decimal::TEN,
        ));
    }
    if let Some(percent) = text.strip_suffix('%') {
        return parse_signed(percent, PERCENT, language).map(WrittenAmount::Percent);
    }

    let Some((code, word)) = find_currency(&text) else {
        return Ok(WrittenAmount::Sum(
            parse_signed(&text, SUM, language)?,
            None,
        ));
    };
    let currency = parse_currency(code, language)?;
    let amount = parse_signed(&text.replacen(word, "", 1), SUM, language)?;
    Ok(WrittenAmount::Sum(
        amount,
        Some(WrittenCurrency { currency, word }),
    ))
}

fn parse_signed(text: &str, quantity: Quantity, language: Language) -> Result<Decimal, String> {
    let text = text.trim();
    let magnitude = text.strip_prefix(['-', '−', '–']);

    let no_amount = || text!(language, "costs-fault-no-amount").to_owned();
    let parsed = parse_number(magnitude.unwrap_or(text), quantity, None, false).map_err(
        |error| match error {
            CellError::NoNumber { .. } | CellError::UnknownUnit { .. } => no_amount(),
            other => other.describe(language),
        },
    )?;
    let number = Decimal::try_from(parsed.value)
        .map_err(|_| no_amount())?
        .round_dp(quantity.decimals.unsigned_abs());
    Ok(if magnitude.is_some() { -number } else { number })
}

pub(super) fn parse_currency(text: &str, language: Language) -> Result<Currency, String> {
    to_currency_code(text)
        .filter(|code| CURRENCY_CODES.split(' ').any(|known| known == code))
        .and_then(|code| code.parse().ok())
        .ok_or_else(|| text!(language, "lists-cell-no-currency").to_owned())
}

/// A cost as a warning names it.
pub(super) fn format_cost(cost: Cost, language: Language) -> String {
    match cost {
        Cost::Fixed(sum) => format_sum(sum, 1),
        Cost::Share { percent, base } => format!(
            "{}% × {}",
            percent.normalize(),
            BASES.list(language, |named| named == base)
        ),
    }
}

/// The part of a sum that each of so many cars pays.
pub(super) fn format_sum(sum: Money, cars: u32) -> String {
    let amount = sum.amount / Decimal::from(cars);
    format!("{} {}", amount.round_dp(2).normalize(), sum.currency)
}
