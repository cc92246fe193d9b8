//! The reasons why a cell cannot be read, in the language of the list.

use tongguan_language::{Language, text};
use tongguan_vocabulary::Vin;

use crate::quotes::character_in_quotes;
use crate::values::units::{Quantity, Unit};
use crate::values::words::{FUEL, POWERTRAIN, Word, Words};

/// Maximum number of choices listed in a message.
const MAX_CHOICES: usize = 14;

/// Fault of a cell.
#[derive(Debug, Clone)]
pub(crate) enum CellError {
    NoNumber {
        whole: bool,
    },
    NotWhole,
    SeveralNumbers,
    OutOfRange {
        maximum: f64,
    },
    /// A number that is too large in the unit of its heading or its cell, but possible in the API's unit.
    TooLargeInUnit {
        number: f64,
        unit: Unit,
        quantity: Quantity,
    },
    UnknownUnit {
        quantity: Quantity,
    },
    AmbiguousNumber {
        large: String,
        small: String,
    },
    NoDate,
    NotInCalendar,
    JanuaryOrOctober {
        year: u32,
    },
    ShortYear,
    SerialDate {
        day: String,
    },
    AmbiguousDate {
        day_first: String,
        month_first: String,
    },
    NoYesOrNo,
    NoEmissionStage,
    UnknownWord {
        words: &'static Words,
    },
    NotInList {
        words: &'static [&'static str],
    },
    VinLength {
        length: usize,
    },
    VinCharacter {
        character: char,
        likely: Option<String>,
    },
    VinCyrillic {
        character: char,
        /// The VIN that looks the same in Latin letters.
        latin: Option<Vin>,
    },
    /// An error of the spreadsheet, such as #REF!.
    SpreadsheetError,
    /// A long number that a spreadsheet rounded or changed.
    RoundedNumber,
    /// The number may mean kilometres or 10,000 kilometres, and the heading has no unit.
    AmbiguousDistance,
    /// The number may mean kilometres or miles.
    KilometresOrMiles,
    /// The number may mean kilowatts or horsepower.
    AmbiguousPower {
        number: f64,
    },
}

impl CellError {
    /// The fault, the allowed values and the solution, as one sentence.
    pub(crate) fn describe(&self, language: Language) -> String {
        match self {
            Self::NoNumber { whole: true } => {
                text!(language, "lists-cell-no-whole-number").to_owned()
            }
            Self::NoNumber { whole: false } => text!(language, "lists-cell-no-number").to_owned(),
            Self::SeveralNumbers => text!(language, "lists-cell-several-numbers").to_owned(),
            Self::NotWhole => text!(language, "lists-cell-fraction").to_owned(),
            Self::OutOfRange { maximum } => {
                text!(language, "lists-cell-out-of-range", maximum = *maximum)
            }
            Self::TooLargeInUnit {
                number,
                unit,
                quantity,
            } => text!(
                language,
                "lists-cell-too-large-in-unit",
                number = *number,
                unit = unit.name,
                converted = (number * unit.factor).round(),
                target = quantity.api_unit()
            ),
            Self::UnknownUnit { quantity } => {
                let unit = quantity.api_unit();
                let units = quantity.unit_names().collect::<Vec<_>>().join(", ");
                text!(
                    language,
                    "lists-cell-unknown-unit",
                    unit = unit,
                    units = units
                )
            }
            Self::AmbiguousNumber { large, small } => text!(
                language,
                "lists-cell-ambiguous-number",
                large = large,
                small = small
            ),
            Self::NoDate => text!(language, "lists-cell-no-date").to_owned(),
            Self::NotInCalendar => text!(language, "lists-cell-not-in-calendar").to_owned(),
            Self::JanuaryOrOctober { year } => {
                text!(language, "lists-cell-january-or-october", year = *year)
            }
            Self::ShortYear => text!(language, "lists-cell-short-year").to_owned(),
            Self::SerialDate { day } => text!(language, "lists-cell-serial-date", day = day),
            Self::AmbiguousDate {
                day_first,
                month_first,
            } => text!(
                language,
                "lists-cell-ambiguous-date",
                day_first = day_first,
                month_first = month_first
            ),
            Self::NoEmissionStage => text!(language, "lists-cell-no-emission-stage").to_owned(),
            Self::NoYesOrNo => text!(language, "lists-cell-no-yes-or-no").to_owned(),
            Self::UnknownWord { words } => text!(
                language,
                "lists-cell-unknown-word",
                choices = format_allowed_choices(words, language)
            ),
            Self::NotInList { words } => text!(
                language,
                "lists-cell-unknown-word",
                choices = words.join(", ")
            ),
            Self::VinLength { length } => {
                text!(language, "lists-cell-vin-length", length = *length)
            }
            Self::VinCharacter { character, likely } => {
                let character = character_in_quotes(*character, language);
                let fault = text!(language, "lists-cell-vin-character", character = character);
                with_probable_vin(fault, likely.as_deref(), language)
            }
            Self::VinCyrillic { character, latin } => {
                let character = character_in_quotes(*character, language);
                let fault = text!(language, "lists-cell-vin-cyrillic", character = character);
                with_probable_vin(fault, latin.as_ref().map(Vin::as_str), language)
            }
            Self::SpreadsheetError => text!(language, "lists-cell-spreadsheet-error").to_owned(),
            Self::RoundedNumber => text!(language, "lists-cell-rounded-number").to_owned(),
            Self::AmbiguousDistance => text!(language, "lists-cell-ambiguous-distance").to_owned(),
            Self::KilometresOrMiles => text!(language, "lists-cell-km-or-miles").to_owned(),
            Self::AmbiguousPower { .. } => text!(language, "lists-cell-ambiguous-power").to_owned(),
        }
    }
}

/// The fault of a VIN, followed by the VIN that was probably meant.
fn with_probable_vin(fault: String, vin: Option<&str>, language: Language) -> String {
    match vin {
        Some(vin) => text!(
            language,
            "lists-cell-probable-vin",
            fault = fault,
            vin = vin
        ),
        None => fault,
    }
}

/// The words that a person may write, each with its code.
fn format_allowed_choices(words: &Words, language: Language) -> String {
    // A column of fuels may say "electric", which is read as the powertrain.
    let electric = POWERTRAIN
        .list
        .iter()
        .filter(|word| words.name == FUEL.name && word.code == "BEV");

    let mut choices: Vec<String> = words
        .list
        .iter()
        .chain(electric)
        .take(MAX_CHOICES)
        .map(|word| format_choice(word, language))
        .collect();
    if words.list.len() > MAX_CHOICES {
        choices.push("…".to_owned());
    }

    choices.join(text!(language, "lists-choice-separator"))
}

/// The word that stands for a code in a language, with the code.
fn format_choice(word: &Word, language: Language) -> String {
    match word.name(language) {
        Some(name) if name != word.code => format!("{name} ({})", word.code),
        _ => word.code.to_owned(),
    }
}
