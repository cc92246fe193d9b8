//! Who wrote the values of a vehicle, and what the values were before they were corrected.

use serde::{Deserialize, Serialize};

use super::Vehicle;

/// The party that wrote a value.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum Author {
    /// The value was stored before authors were recorded. It counts as declared.
    #[default]
    Unknown,
    /// The exporter, its agents, or officers inside its tenant.
    Exporter,
    /// An officer of an authority.
    Authority,
    /// An outside register that the operator connected.
    OutsideRegister,
}

impl Author {
    /// True if the party is independent of the exporter.
    pub fn is_independent(self) -> bool {
        matches!(self, Self::Authority | Self::OutsideRegister)
    }

    /// True if the party is not known.
    pub fn is_unknown(&self) -> bool {
        *self == Self::Unknown
    }
}

/// A change of a value after the registration.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Correction {
    /// Name of the field in the registry's API, such as `first_registered`, `status_letters` or `transfer`.
    pub field: String,
    /// Earlier value, written as in [`Vehicle`]: `2026-03-02`, `RHD`, `GK`. Empty if there was none.
    pub before: String,
    /// New value. Empty if the value was removed.
    pub after: String,
    /// Party that made the change.
    pub author: Author,
    /// Subject of the caller's token.
    pub actor: String,
    /// Document that the caller named; empty if none.
    pub document: String,
    /// Time of the change, in seconds since 1970.
    pub unix_time: i64,
    /// The fraction of that second; `None` in evidence that an earlier release gathered.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub microseconds: Option<u32>,
    /// Version of the registry record that first had the new value.
    pub version: u64,
}

impl Vehicle {
    /// The party that wrote the current value of a field, which is named as in [`Correction::field`].
    pub fn author_of(&self, field: &str) -> Author {
        self.authors
            .get(field)
            .copied()
            .unwrap_or(self.registered_by)
    }

    /// When the value of a field was last changed, in microseconds since 1970. Stating a value that was unknown is no change.
    pub fn last_change_of(&self, field: &str) -> Option<i64> {
        let had_other_value = self
            .corrections_of(field)
            .any(|correction| !correction.before.is_empty());
        let latest = self
            .corrections_of(field)
            .last()
            .filter(|_| had_other_value)?;

        let fraction = latest.microseconds.unwrap_or_default();
        Some(
            latest
                .unix_time
                .saturating_mul(1_000_000)
                .saturating_add(fraction.into()),
        )
    }

    /// The corrections of a field, oldest first.
    pub fn corrections_of<'a>(&'a self, field: &'a str) -> impl Iterator<Item = &'a Correction> {
        self.corrections
            .iter()
            .filter(move |correction| correction.field == field)
    }
}
