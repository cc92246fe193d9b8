//! The fault of a field. Programs read its kind and its arguments; its English description is only for people.

mod kinds;

use std::borrow::Borrow;
use std::fmt::Display;
use std::num::ParseIntError;
use std::str::ParseBoolError;

pub use self::kinds::ViolationKind;
use crate::partial_date::{FIRST_YEAR, LAST_YEAR};
use crate::{CountryError, Doubt, PartialDateError, TenantError, VinError};

/// The fault of one value. Each [`ViolationKind`] has a constructor, such as [`FieldFault::too_long`].
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{description}")]
pub struct FieldFault {
    kind: ViolationKind,
    /// In the order of the kind's argument names.
    values: Vec<String>,
    /// The English words that follow the name of the field. Released ones stay as they are.
    pub description: String,
}

impl FieldFault {
    /// A required value is absent.
    pub fn missing() -> Self {
        Self::required("is required")
    }

    /// A word is none of these.
    pub fn not_one_of(choices: &[impl Borrow<str>]) -> Self {
        let choices = choices.join(", ");
        Self::not_a_choice(&choices, format!("must be one of {choices}"))
    }

    /// A date of the past has not come yet.
    pub fn after_today(date: impl Display, today: impl Display) -> Self {
        Self::in_future(
            &date,
            &today,
            format!("{date} is in the future: today in China is {today}"),
        )
    }

    /// Makes it the fault of a missing value if `text` is empty. The description stays.
    #[must_use]
    pub fn or_required(self, text: &str) -> Self {
        if text.is_empty() {
            Self::required(self.description)
        } else {
            self
        }
    }

    /// Its kind.
    pub fn kind(&self) -> ViolationKind {
        self.kind
    }

    /// The name and the value of each argument.
    pub fn arguments(&self) -> impl Iterator<Item = (&'static str, &str)> {
        let names = self.kind.argument_names().iter().copied();
        names.zip(self.values.iter().map(String::as_str))
    }
}

impl From<VinError> for FieldFault {
    fn from(error: VinError) -> Self {
        let description = error.to_string();
        match error {
            VinError::Length { length } => Self::vin_length(length, description),
            VinError::Character {
                character,
                position,
            } => Self::vin_character(character.escape_debug(), position, description),
            VinError::Cyrillic {
                character,
                position,
            } => Self::vin_cyrillic(character, position, description),
        }
    }
}

impl From<PartialDateError> for FieldFault {
    fn from(error: PartialDateError) -> Self {
        let description = error.to_string();
        match error {
            PartialDateError::Shape(text) => Self::invalid_date(text, description),
            PartialDateError::Year(_) => Self::out_of_range(FIRST_YEAR, LAST_YEAR, description),
            PartialDateError::Calendar { year, month, day } => {
                Self::no_such_day(format!("{year:04}-{month:02}-{day:02}"), description)
            }
        }
    }
}

impl From<CountryError> for FieldFault {
    fn from(error: CountryError) -> Self {
        Self::invalid_country(&error.0, error.to_string())
    }
}

impl From<Doubt> for FieldFault {
    fn from(doubt: Doubt) -> Self {
        match doubt {
            Doubt::PlaceholderVin => Self::vin_placeholder(doubt.to_string()),
            Doubt::FutureDate { date, today, .. } => {
                Self::in_future(date, today, doubt.to_string())
            }
        }
    }
}

impl From<TenantError> for FieldFault {
    fn from(error: TenantError) -> Self {
        Self::wrong_format("acme-export", error.to_string())
    }
}

impl From<uuid::Error> for FieldFault {
    fn from(error: uuid::Error) -> Self {
        Self::malformed(error.to_string())
    }
}

impl From<ParseIntError> for FieldFault {
    fn from(error: ParseIntError) -> Self {
        Self::wrong_characters("0–9", error.to_string())
    }
}

impl From<ParseBoolError> for FieldFault {
    fn from(error: ParseBoolError) -> Self {
        Self::not_a_choice("true, false", error.to_string())
    }
}
