//! The definitions of the values that templates print, and how each is checked when it is entered.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use serde::Deserialize;
use time::Date;
use time::macros::format_description;

use crate::amount::USUAL_DECIMALS;
use crate::text::Text;

/// Maximum length of an entered text.
pub const MAX_TEXT_CHARACTERS: usize = 300;
const MAX_WHOLE_DIGITS: usize = 12;
/// A few currencies have three decimals. A paper checks its amounts against its currency.
const MAX_DECIMALS: usize = 3;
const COMMODITY_CODE_DIGITS: usize = 10;

/// Names by country code, in English, Chinese, Russian and further languages. Certificates print the same names.
static COUNTRIES: LazyLock<BTreeMap<String, Vec<String>>> = LazyLock::new(|| {
    serde_json::from_str(include_str!("../../certificate/countries.json")).unwrap_or_default()
});

/// The record to which a value belongs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Source {
    /// The exporter's company.
    Company,
    /// The contract, or the car's price in it.
    Contract,
    /// The vehicle in the registry.
    Registry,
    /// The case.
    Case,
    /// The values that the clerk enters for papers alone.
    PaperValues,
}

/// The form of a value.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ValueFormat {
    /// Any text.
    #[default]
    Text,
    /// A decimal number.
    Number,
    /// An amount of money, shown with the decimals of its currency.
    Amount,
    /// A day, as YYYY-MM-DD.
    Date,
    /// A country code, shown as the country's name.
    Country,
    /// Any text. A known Chinese port or border crossing is shown with its name abroad.
    Place,
    /// Letters of GA/T 24, shown as the names of the colours.
    Colour,
    /// A currency code.
    Currency,
    /// Ten digits.
    CommodityCode,
    /// One of the listed choices.
    Choice,
}

impl ValueFormat {
    /// The name in the API.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Text | Self::Place | Self::Colour => "text",
            Self::Number => "number",
            Self::Amount => "amount",
            Self::Date => "date",
            Self::Country => "country",
            Self::Currency => "currency",
            Self::CommodityCode => "commodity-code",
            Self::Choice => "choice",
        }
    }
}

/// One allowed value of a choice.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Choice {
    /// The stored value.
    pub value: String,
    /// The printed value.
    pub label: Text,
}

/// What a value means, and where it comes from.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct ValueDefinition {
    /// Name of the value for people.
    pub label: Text,
    /// The record that holds the value; `None` if the program derives it.
    pub source: Option<Source>,
    /// Form of the value.
    pub form: ValueFormat,
    /// True if the clerk may enter the value for papers alone.
    pub settable: bool,
    /// True if the clerk is offered the value although no paper lacks it.
    pub offered: bool,
    /// True if a change of the value does not make a print outdated.
    pub untracked: bool,
    /// The allowed values of a choice.
    pub choices: Vec<Choice>,
}

impl ValueDefinition {
    /// Checks a value that a clerk entered. The error says what is allowed.
    pub fn check_entry(&self, value: &str) -> Result<(), String> {
        let (is_valid, allowed) = match self.form {
            ValueFormat::Text | ValueFormat::Place | ValueFormat::Colour => (
                value.chars().count() <= MAX_TEXT_CHARACTERS && !value.contains(char::is_control),
                format!("one line of at most {MAX_TEXT_CHARACTERS} characters"),
            ),
            ValueFormat::Number | ValueFormat::Amount => (
                is_positive_number(value),
                format!(
                    "a number above 0 with at most {MAX_WHOLE_DIGITS} digits and {USUAL_DECIMALS} decimals, such as 9400.50"
                ),
            ),
            ValueFormat::Date => (
                parse_day(value).is_some(),
                "a day such as 2026-03-02".to_owned(),
            ),
            ValueFormat::Country => (
                COUNTRIES.contains_key(value),
                "a country code such as KZ".to_owned(),
            ),
            ValueFormat::Currency => (
                value.len() == 3 && value.bytes().all(|letter| letter.is_ascii_uppercase()),
                "a currency code such as USD".to_owned(),
            ),
            ValueFormat::CommodityCode => (
                value.len() == COMMODITY_CODE_DIGITS && is_digits(value),
                "ten digits".to_owned(),
            ),
            ValueFormat::Choice => {
                let choices = self.list_choice_values();
                (
                    choices.contains(&value),
                    format!("one of {}", choices.join(", ")),
                )
            }
        };

        if is_valid {
            Ok(())
        } else {
            Err(format!("must be {allowed}"))
        }
    }

    /// The values that a user may choose from.
    pub fn list_choice_values(&self) -> Vec<&str> {
        self.choices
            .iter()
            .map(|choice| choice.value.as_str())
            .collect()
    }
}

/// True if each car has its own value of this name, such as `car.vin`. All cars of a paper share the other values.
pub(crate) fn is_per_car(name: &str) -> bool {
    name.starts_with("car.")
}

pub(crate) fn parse_day(text: &str) -> Option<Date> {
    Date::parse(text, format_description!("[year]-[month]-[day]")).ok()
}

pub(crate) fn is_digits(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|digit| digit.is_ascii_digit())
}

/// True for a decimal number above zero that is within the limits on digits and decimals.
fn is_positive_number(text: &str) -> bool {
    let (whole, decimals) = text.split_once('.').unwrap_or((text, "0"));
    let is_short = whole.len() <= MAX_WHOLE_DIGITS && decimals.len() <= MAX_DECIMALS;
    let is_zero = text.bytes().all(|digit| matches!(digit, b'0' | b'.'));
    // In much of the world, 9.400 is nine thousand four hundred.
    let may_be_thousands = whole.len() <= 3 && decimals.len() == 3 && decimals.ends_with('0');
    is_digits(whole) && is_digits(decimals) && is_short && !is_zero && !may_be_thousands
}

pub(crate) fn country_name(code: &str) -> Option<Text> {
    match COUNTRIES.get(code)?.as_slice() {
        [en, zh, ru, ..] => Some(Text::new(zh, en, ru)),
        _ => None,
    }
}
