//! How a paper shows a stored value: a code as its name, an amount with its separators.

use super::TemplateLibrary;
use crate::amount::{USUAL_DECIMALS, format_amount};
use crate::text::Text;
use crate::values::{ValueFormat, country_name};

/// These words may follow the name of a place: port, border crossing, station and city.
const KINDS_OF_PLACES: [&str; 5] = ["", "港", "口岸", "站", "市"];
/// The amounts that are not in the currency of their paper.
const IN_DOLLARS: [&str; 2] = ["car.price_usd", "total.price_usd"];

impl TemplateLibrary {
    /// The value of this name as a paper shows it. A code without a name stays a code.
    pub(crate) fn format_for_print(&self, name: &str, value: &Text) -> Text {
        self.format_with_decimals(name, value, USUAL_DECIMALS)
    }

    /// Like [`Self::format_for_print`], on a paper whose currency has this many decimals.
    pub(crate) fn format_with_decimals(&self, name: &str, value: &Text, decimals: u32) -> Text {
        let decimals = if IN_DOLLARS.contains(&name) {
            USUAL_DECIMALS
        } else {
            decimals
        };
        let definition = self.value_definition(name);
        let code = value.zh.as_str();

        let displayed = match definition.form {
            ValueFormat::Choice => definition
                .choices
                .iter()
                .find(|choice| choice.value == code)
                .map(|choice| choice.label.clone()),
            ValueFormat::Country => country_name(code),
            ValueFormat::Place => self.translate_place(code),
            ValueFormat::Colour => self.name_colours(code),
            ValueFormat::Amount => code
                .parse()
                .ok()
                .map(|amount| format_amount(amount, decimals).into()),
            _ => None,
        };
        displayed.unwrap_or_else(|| value.clone())
    }

    /// The place as it was written, with its names abroad.
    fn translate_place(&self, place: &str) -> Option<Text> {
        let names = KINDS_OF_PLACES
            .iter()
            .find_map(|kind| self.place_names.get(place.strip_suffix(kind)?))?;
        Some(Text {
            zh: place.to_owned(),
            ..names.clone()
        })
    }

    /// The names of the colours with these letters of GA/T 24.
    fn name_colours(&self, letters: &str) -> Option<Text> {
        let names: Option<Vec<Text>> = letters
            .chars()
            .map(|letter| self.find_phrase(&format!("colour-{letter}")))
            .collect();
        Some(Text::join(&names?, ", "))
    }
}
