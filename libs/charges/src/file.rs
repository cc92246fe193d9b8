//! The `tariff` section of a pack file, as its author writes it.

use std::collections::BTreeMap;

use rust_decimal::Decimal;
use serde::Deserialize;
use serde_json::Value;
use time::Date;
use time::macros::format_description;

use crate::car::Powertrain;
use crate::money::Currency;
use crate::vehicle_class::{Body, VehicleClass};

/// The `tariff` section of a pack as it is written, before it is compiled.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct TariffFile {
    /// A layer that other tariffs extend has none.
    pub(crate) currency: Option<Currency>,
    /// The categories that pay the lines for cars.
    pub(crate) categories: Vec<String>,
    /// The other classes that the tariff covers. A layer does not pass them on, because it has only some of their charges.
    pub(crate) commercial_vehicles: Vec<VehicleClass>,
    pub(crate) from: Option<Day>,
    pub(crate) to: Option<Day>,
    pub(crate) review: Option<Day>,
    pub(crate) sources: BTreeMap<String, Source>,
    pub(crate) names: BTreeMap<String, Text>,
    pub(crate) notes: BTreeMap<String, Text>,
    pub(crate) routes: Vec<RouteFile>,
    pub(crate) tables: BTreeMap<String, TableFile>,
    pub(crate) values: BTreeMap<String, ValueFile>,
    pub(crate) lines: Vec<LineFile>,
    pub(crate) thresholds: Vec<ThresholdFile>,
    pub(crate) examples: Vec<ExampleFile>,
}

impl TariffFile {
    /// Adds the content of a layer. The tariff's own names win, and its own cases of a line are tried first.
    pub(crate) fn inherit(&mut self, layer: &Self) {
        fn inherit_entries<T: Clone>(own: &mut BTreeMap<String, T>, layer: &BTreeMap<String, T>) {
            for (name, entry) in layer {
                own.entry(name.clone()).or_insert_with(|| entry.clone());
            }
        }

        inherit_entries(&mut self.sources, &layer.sources);
        inherit_entries(&mut self.names, &layer.names);
        inherit_entries(&mut self.notes, &layer.notes);
        inherit_entries(&mut self.tables, &layer.tables);
        inherit_entries(&mut self.values, &layer.values);
        self.lines.extend_from_slice(&layer.lines);
        self.thresholds.extend_from_slice(&layer.thresholds);
        if self.categories.is_empty() {
            self.categories.clone_from(&layer.categories);
        }
    }
}

/// A text in several languages, by language code. English is required.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(try_from = "BTreeMap<String, String>")]
pub struct Text(pub(crate) BTreeMap<String, String>);

impl Text {
    /// The text in the language with this code, or else in English.
    pub fn in_language(&self, code: &str) -> &str {
        self.0
            .get(code)
            .or_else(|| self.0.get("en"))
            .map_or("", String::as_str)
    }
}

impl TryFrom<BTreeMap<String, String>> for Text {
    type Error = &'static str;

    fn try_from(translations: BTreeMap<String, String>) -> Result<Self, Self::Error> {
        if translations.contains_key("en") {
            Ok(Self(translations))
        } else {
            Err("the English text `en` is missing")
        }
    }
}

/// The page from which a figure was taken.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Source {
    /// The title of the page, or a short description.
    pub title: String,
    /// Its address.
    pub url: String,
    /// Whether it is the law, the authority's word, or somebody's account of them.
    pub kind: SourceKind,
}

/// The kind of a source.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SourceKind {
    /// The text of the act, also as a copy.
    LegalText,
    /// The authority's own page, workbook or calculator.
    OfficialPage,
    /// Anything else.
    Secondary,
}

/// How far a figure can be trusted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Confidence {
    /// A draft, an inference, or sources that disagree.
    Low,
    /// One secondary source.
    Medium,
    /// The law, the authority, or two independent sources.
    High,
}

/// The unit of a line's base and rate.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Unit {
    /// The base is money, and the rate a percentage of it.
    Percent,
    /// The base is money, and the rate a multiple of it.
    Coefficient,
    /// The base is a displacement, and the rate money per cc.
    Cc,
    /// The base is a power in tax horsepower, and the rate money per horsepower.
    Horsepower,
    /// The base is a battery's capacity, and the rate money per kWh.
    Kwh,
    /// The base is the amount itself.
    Fixed,
}

/// A day written as YYYY-MM-DD.
#[derive(Debug, Clone, Copy, Deserialize)]
#[serde(try_from = "String")]
pub(crate) struct Day(pub(crate) Date);

impl TryFrom<String> for Day {
    type Error = String;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        Date::parse(&text, format_description!("[year]-[month]-[day]"))
            .map(Self)
            .map_err(|_| format!("{text:?} is not a day; use YYYY-MM-DD"))
    }
}

/// A decimal number. YAML hands it over as a binary float, whose shortest spelling is what the author wrote.
#[derive(Debug, Clone, Copy, Deserialize)]
#[serde(try_from = "f64")]
pub(crate) struct Number(pub(crate) Decimal);

impl TryFrom<f64> for Number {
    type Error = String;

    fn try_from(number: f64) -> Result<Self, Self::Error> {
        const MAX_NUMBER: f64 = 1e15;

        match number.to_string().parse() {
            Ok(decimal) if number.abs() <= MAX_NUMBER => Ok(Self(decimal)),
            _ => Err(format!("{number} is beyond {MAX_NUMBER}")),
        }
    }
}

/// The text of a formula. A plain number needs no quotes.
#[derive(Debug, Clone, Deserialize)]
#[serde(from = "Value")]
pub(crate) struct FormulaText(pub(crate) String);

impl From<Value> for FormulaText {
    fn from(value: Value) -> Self {
        match value {
            Value::String(text) => Self(text),
            other => Self(other.to_string()),
        }
    }
}

/// The currency of a formula's result.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(try_from = "String")]
pub(crate) enum CurrencyChoice {
    /// The destination's own currency.
    Local,
    /// The currency of the car's price, so that a percentage of it needs no exchange rate.
    Invoice,
    Fixed(Currency),
}

impl TryFrom<String> for CurrencyChoice {
    type Error = String;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        match text.as_str() {
            "local" => Ok(Self::Local),
            "invoice" => Ok(Self::Invoice),
            code => code
                .parse()
                .map(Self::Fixed)
                .map_err(|error| format!("{error}, or `local` or `invoice`")),
        }
    }
}

/// A customs procedure.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct RouteFile {
    pub(crate) id: String,
    pub(crate) when: Option<FormulaText>,
}

/// A table of rates as it is written.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct TableFile {
    /// The formulas that select a row. A row begins with its upper limit for each.
    pub(crate) by: Vec<FormulaText>,
    /// The currency in which money selects a row.
    pub(crate) currency: Option<CurrencyChoice>,
    pub(crate) columns: Vec<String>,
    pub(crate) rows: Vec<Vec<Value>>,
}

/// A named formula. With a currency it is money, which is converted wherever it is used.
#[derive(Debug, Clone, Deserialize)]
#[serde(
    untagged,
    deny_unknown_fields,
    expecting = "a formula, or { currency: …, amount: … }"
)]
pub(crate) enum ValueFile {
    Money {
        currency: CurrencyChoice,
        amount: FormulaText,
    },
    Number(f64),
    Formula(String),
}

/// One case of a line. Of the cases with one id, the first whose `when` holds is charged.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct LineFile {
    pub(crate) id: String,
    /// The classes of vehicles that the case is for; cars if it is left out.
    #[serde(rename = "for", default = "only_cars")]
    pub(crate) classes: Vec<VehicleClass>,
    pub(crate) when: Option<FormulaText>,
    pub(crate) currency: Option<CurrencyChoice>,
    /// A fixed amount, instead of `base` and a rate.
    pub(crate) amount: Option<FormulaText>,
    pub(crate) base: Option<FormulaText>,
    pub(crate) percent: Option<FormulaText>,
    pub(crate) rate: Option<FormulaText>,
    /// The unit of `rate`; a coefficient if it is left out.
    pub(crate) per: Option<Unit>,
    pub(crate) plus: Option<FormulaText>,
    pub(crate) at_least: Option<FormulaText>,
    pub(crate) at_most: Option<FormulaText>,
    /// True for a charge that is named beside the total, because it has no figure or is not due at import.
    #[serde(default)]
    pub(crate) outside_total: bool,
    /// True for a charge that goes by the day of the registration. One case says it for all cases of its id.
    #[serde(default)]
    pub(crate) due_at_registration: bool,
    pub(crate) sources: Vec<String>,
    pub(crate) confidence: Confidence,
    pub(crate) note: Option<String>,
}

fn only_cars() -> Vec<VehicleClass> {
    vec![VehicleClass::Car]
}

/// A limit at which the charges jump.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct ThresholdFile {
    pub(crate) id: String,
    pub(crate) of: String,
    /// The last value on the lower side.
    pub(crate) at: Number,
    /// How far from the limit a car counts as near.
    pub(crate) within: Number,
}

/// A car with the amounts that the tariff must give for it.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct ExampleFile {
    pub(crate) given: ExampleCar,
    /// The price of each currency in the tariff's own.
    #[serde(default)]
    pub(crate) rates: BTreeMap<Currency, Number>,
    /// The amount of lines by id, and of `total`, as the program prints them: `3400`, `3400 to 5200`, `at least 3400`, `none`.
    pub(crate) expect: BTreeMap<String, FormulaText>,
}

/// The facts of an example. Unless it says otherwise, it is a used petrol car with left-hand drive and no freight.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct ExampleCar {
    pub(crate) day: Day,
    pub(crate) category: Option<String>,
    pub(crate) body: Option<Body>,
    pub(crate) gross_mass_kg: Option<Number>,
    pub(crate) manufactured: Option<Day>,
    pub(crate) first_registered: Option<Day>,
    pub(crate) private: Option<bool>,
    pub(crate) licensed_carrier: Option<bool>,
    pub(crate) repeated_import: Option<bool>,
    pub(crate) powertrain: Option<Powertrain>,
    #[serde(default)]
    pub(crate) diesel: bool,
    pub(crate) lpg: Option<bool>,
    #[serde(default)]
    pub(crate) right_hand_drive: bool,
    pub(crate) converted_steering: Option<bool>,
    pub(crate) used: Option<bool>,
    pub(crate) quota_open: Option<bool>,
    pub(crate) engine_cc: Option<Number>,
    pub(crate) power_kw: Option<Number>,
    pub(crate) motor_power_kw: Option<Number>,
    pub(crate) power_30min_kw: Option<Number>,
    pub(crate) battery_kwh: Option<Number>,
    pub(crate) seats: Option<Number>,
    pub(crate) euro_class: Option<Number>,
    /// The currency of the sums; the tariff's own if it is left out.
    pub(crate) currency: Option<Currency>,
    pub(crate) price: Option<Number>,
    pub(crate) freight: Option<Number>,
    pub(crate) list_price: Option<Number>,
    pub(crate) customs_value: Option<Number>,
    pub(crate) route: Option<String>,
}
