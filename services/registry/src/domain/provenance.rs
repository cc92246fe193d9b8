//! Who wrote the values of a vehicle, what the values were before, and what only an authority may change.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;
use tongguan_vocabulary::evidence::Author;
use uuid::Uuid;

use super::party::Party;

/// Most corrections in one vehicle. The history keeps all of them.
const MAX_CORRECTIONS: usize = 100;

/// The origin of a vehicle's values. Vehicles of earlier releases have the default.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Provenance {
    #[serde(skip_serializing_if = "Author::is_unknown")]
    pub(crate) registered_by: Author,
    /// The exporter or agent that registered the vehicle, if its token named one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) party: Option<Party>,
    /// The subject that registered the vehicle, if its token was an exporter's or an agent's and named no company.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) registrant_without_company: Option<String>,
    /// Authors of values that were written after the registration, by field.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) authors: BTreeMap<String, Author>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) corrections: Vec<FieldCorrection>,
    /// Police status letters in force that only an authority removes.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) authority_letters: Vec<char>,
    /// Encumbrances that only an authority lifts.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) authority_encumbrances: Vec<Uuid>,
    /// True if a party that does not hold the vehicle has entered its VIN for a different car.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_contradicted_by_stranger: bool,
    /// The version with the transfer, if neither the vehicle's registrant nor the tenant's staff recorded it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) claimed_in_version: Option<i64>,
    /// The exporter that was given the vehicle and has undone that transfer itself, as to correct its day.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) earlier_recipient: Option<String>,
}

/// A change of a value after the registration.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct FieldCorrection {
    pub(crate) field: String,
    pub(crate) before: String,
    pub(crate) after: String,
    pub(crate) author: Author,
    pub(crate) actor: String,
    pub(crate) document: String,
    #[serde(with = "time::serde::rfc3339")]
    pub(crate) at: OffsetDateTime,
    pub(crate) version: i64,
}

impl Provenance {
    pub(super) fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    /// True if an independent party wrote or confirmed the field after the registration.
    pub(super) fn is_confirmed_by_authority(&self, field: &str) -> bool {
        self.authors
            .get(field)
            .is_some_and(|author| author.is_independent())
    }

    /// Records who wrote a field. A field without an entry counts as written by whoever registered the vehicle, so that
    /// author needs none. An independent author (an authority or outside register) always gets an entry, because it
    /// protects the field from changes.
    pub(super) fn set_author(&mut self, field: &str, author: Author) {
        if author == self.registered_by && !author.is_independent() {
            self.authors.remove(field);
        } else {
            self.authors.insert(field.to_owned(), author);
        }
    }

    /// Appends a correction. Beyond [`MAX_CORRECTIONS`], drops the oldest one that is neither the first nor the last of its
    /// field.
    pub(super) fn add_correction(&mut self, correction: FieldCorrection) {
        self.corrections.push(correction);
        if self.corrections.len() <= MAX_CORRECTIONS {
            return;
        }

        // The first and the latest correction of each field stay, so that many edits cannot hide the original value.
        let has_field = |corrections: &[FieldCorrection], field: &str| {
            corrections.iter().any(|other| other.field == field)
        };
        let expendable = self
            .corrections
            .iter()
            .enumerate()
            .position(|(index, correction)| {
                has_field(&self.corrections[..index], &correction.field)
                    && has_field(&self.corrections[index + 1..], &correction.field)
            });
        if let Some(index) = expendable {
            self.corrections.remove(index);
        }
    }
}
