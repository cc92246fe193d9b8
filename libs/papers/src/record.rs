//! The input of a template: named values, lists of rows, and photographs.

use std::collections::{BTreeMap, BTreeSet};

use crate::amount::decimals_of_currency;
use crate::text::Text;

/// The name of a number of decimals that replaces that of the currency.
pub(crate) const DECIMALS: &str = "print.decimals";

/// A value that one car lacks.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct MissingCarValue {
    pub(crate) name: String,
    pub(crate) vin: String,
}

/// A value for a template, or the reason why there is none.
#[derive(Debug, Clone)]
pub(crate) enum TemplateValue {
    Known(Text),
    /// The value follows from others, and these are missing.
    Lacking(Vec<MissingCarValue>),
    /// The cars must share the value, but have these different ones.
    Differing(Vec<Text>),
}

/// Values by the names in `data/values.yaml`.
#[derive(Debug, Clone, Default)]
pub struct Values(pub(crate) BTreeMap<String, TemplateValue>);

impl Values {
    /// Sets a value, unless it is empty or already set. So the source that is asked first takes precedence.
    pub fn set(&mut self, name: &str, value: impl Into<Text>) {
        let value: Text = value.into();
        let value = Text::build_per_language(|language| {
            trim_and_replace_control_characters(language(&value))
        });
        if !value.is_empty() {
            self.0
                .entry(name.to_owned())
                .or_insert(TemplateValue::Known(value));
        }
    }

    /// Like [`Values::set`], for a number, a date or another value that may be unknown.
    pub fn set_optional(&mut self, name: &str, value: Option<impl ToString>) {
        if let Some(value) = value {
            self.set(name, value.to_string());
        }
    }

    /// Takes from `other` the values that are not set here.
    pub fn fill_gaps_from(&mut self, other: &Self) {
        for (name, value) in &other.0 {
            self.0.entry(name.clone()).or_insert_with(|| value.clone());
        }
    }

    /// The value as it was set; its Chinese text if it is translated.
    pub fn get(&self, name: &str) -> Option<&str> {
        match self.0.get(name)? {
            TemplateValue::Known(text) => Some(&text.zh),
            TemplateValue::Lacking(_) | TemplateValue::Differing(_) => None,
        }
    }

    /// True if the value is set, and has neither an English nor a Russian text.
    pub(crate) fn is_untranslated(&self, name: &str) -> bool {
        matches!(self.0.get(name), Some(TemplateValue::Known(text)) if text.en.is_empty() && text.ru.is_empty())
    }

    pub(crate) fn insert(&mut self, name: &str, value: TemplateValue) {
        self.0.insert(name.to_owned(), value);
    }

    /// The number of decimals with which amounts are printed.
    pub(crate) fn decimals_of_amounts(&self) -> u32 {
        self.get(DECIMALS)
            .and_then(|decimals| decimals.parse().ok())
            .unwrap_or_else(|| {
                decimals_of_currency(self.get("contract.currency").unwrap_or_default())
            })
    }

    /// The VIN of the car that these values describe; empty if they describe none.
    pub(crate) fn vin(&self) -> &str {
        self.get("car.vin").unwrap_or_default()
    }
}

/// Trims a text, and replaces its control characters but line breaks by spaces.
fn trim_and_replace_control_characters(text: &str) -> String {
    text.trim().replace(
        |character: char| character.is_control() && character != '\n',
        " ",
    )
}

/// A JPEG picture with three colour channels.
#[derive(Debug, Clone)]
pub struct Jpeg {
    /// The file.
    pub bytes: Vec<u8>,
    /// Width in pixels.
    pub width: u32,
    /// Height in pixels.
    pub height: u32,
}

/// A photograph of an inspection.
#[derive(Debug, Clone)]
pub struct Photograph {
    /// What it shows.
    pub caption: Text,
    /// SHA-256 of the original, which stands in for a picture that cannot be printed.
    pub sha256: String,
    /// The picture, if it can be printed.
    pub picture: Option<Jpeg>,
}

/// A value of the whole paper that holds only for some of its cars.
#[derive(Debug, Clone, Default)]
pub struct ValueOfCars {
    pub(crate) value: String,
    /// Counted from 1.
    pub(crate) row_numbers: Vec<usize>,
    pub(crate) vins: BTreeSet<String>,
}

/// All that one paper can print.
#[derive(Debug, Clone, Default)]
pub struct Record {
    /// The values of the whole paper.
    pub values: Values,
    /// The values in which the cars of an issued paper differ, by name.
    pub unshared_values: BTreeMap<String, Vec<ValueOfCars>>,
    /// The rows of tables, by the name of their list.
    pub lists: BTreeMap<&'static str, Vec<Values>>,
    /// The photographs.
    pub photographs: Vec<Photograph>,
    /// True if the data comes from a sandbox. Each page then says so.
    pub is_simulated: bool,
}

impl Record {
    /// The value of the car with this VIN, or of the whole paper if the VIN is empty.
    pub(crate) fn find_value(&self, vin: &str, name: &str) -> Option<&str> {
        if vin.is_empty() {
            return self.values.get(name);
        }
        let cars = self.lists.get("cars")?;
        cars.iter().find(|car| car.vin() == vin)?.get(name)
    }
}
