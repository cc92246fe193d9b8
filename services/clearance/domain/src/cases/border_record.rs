//! What the offices at the borders have recorded about a car, and the difference from its certificate that is still open.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use uuid::Uuid;

use super::car_history::CustomsDifference;

/// Result of customs comparing cars with a certificate.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct CarComparison {
    /// Fields that currently differ, such as `vin`.
    pub differs: BTreeSet<String>,
    /// Reason for accepting a car that differs; empty if none was given.
    pub overridden: String,
}

impl CarComparison {
    /// True if no difference is on record.
    pub fn has_no_difference(&self) -> bool {
        self.differs.is_empty()
    }

    /// True if no difference is on record, or an officer has given a reason to accept it.
    pub fn is_accepted(&self) -> bool {
        self.has_no_difference() || !self.overridden.is_empty()
    }

    /// Updates the differing fields from a comparison of car and certificate. Each result is true if the field agrees, false if
    /// it differs, and `None` if a person must compare it.
    pub fn record_results<'a>(
        &mut self,
        results: impl IntoIterator<Item = (&'a str, Option<bool>)>,
    ) {
        for (field, agrees) in results {
            match agrees {
                Some(true) => {
                    self.differs.remove(field);
                }
                // `insert` is true for a field that did not differ before. The officer's earlier reason did not cover it, so it
                // is dropped.
                Some(false) if self.differs.insert(field.to_owned()) => self.overridden.clear(),
                _ => {}
            }
        }
        if self.differs.is_empty() {
            self.overridden.clear();
        }
    }

    /// The fields that differ, separated by commas.
    pub fn differing_fields(&self) -> String {
        let fields: Vec<&str> = self.differs.iter().map(String::as_str).collect();
        fields.join(", ")
    }
}

/// The border offices' notes on a certificate: who moved it, and which differences they saw.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct BorderRecord {
    /// True if an authority made the current reservation or the use.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_moved_by_authority: bool,
    /// True if an authority found that the car differs, and has not seen the right car since.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_disputed_by_authority: bool,
    /// The fields that differed in an authority's verification, or that only the exporter's own officer has accepted.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub refused_for: BTreeSet<String>,
    /// The latest values that differed, oldest first.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub readings: Vec<SeenValues>,
    /// Countries other than the destination whose officers had the certificate.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub other_countries: BTreeSet<String>,
    /// Rises between two differences, so that the settlement of one does not cover the next.
    #[serde(skip_serializing_if = "is_zero")]
    pub ended_differences: u32,
}

#[expect(
    clippy::trivially_copy_pass_by_ref,
    reason = "serde passes a reference"
)]
fn is_zero(count: &u32) -> bool {
    *count == 0
}

/// The values that an officer read on a car, as far as they differ from its certificate.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeenValues {
    /// The number of the case's event.
    pub event: u64,
    /// The values by field.
    pub values: BTreeMap<String, String>,
}

/// A difference between car and certificate that nobody has ended. Every border call and page reads this.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OpenDifference {
    /// The fields that differ.
    pub fields: BTreeSet<String>,
    /// The differing fields that an authority's officer saw.
    pub seen_by_authority: BTreeSet<String>,
    /// False for a colour that was seen only in a verification.
    pub stops_car: bool,
}

impl BorderRecord {
    /// True if an authority's verification found more than another colour.
    pub fn has_verification_stopped_car(&self) -> bool {
        self.refused_for.iter().any(|field| field != "colour")
    }

    /// The difference that is open; `None` if there is none.
    pub fn open_difference(&self, car: &CarComparison) -> Option<OpenDifference> {
        let mut fields = self.refused_for.clone();
        let stops_car = !car.is_accepted() || self.has_verification_stopped_car();

        let mut seen_by_authority = fields.clone();
        if !car.is_accepted() {
            fields.extend(car.differs.iter().cloned());
            if self.is_disputed_by_authority {
                seen_by_authority.clone_from(&fields);
            }
        }
        (!fields.is_empty()).then_some(OpenDifference {
            fields,
            seen_by_authority,
            stops_car,
        })
    }

    /// The open difference that an authority saw, as an entry of the car's history.
    pub fn to_customs_difference(
        &self,
        car: &CarComparison,
        case: Uuid,
        is_certificate_live: bool,
    ) -> Option<CustomsDifference> {
        let fields = self.open_difference(car)?.seen_by_authority;
        (!fields.is_empty()).then_some(CustomsDifference {
            case,
            fields,
            ended_before: self.ended_differences,
            is_certificate_live,
        })
    }

    /// Ends the difference that an authority saw, because it was settled.
    pub fn end_settled_difference(&mut self, car: &mut CarComparison) {
        if let Some(difference) = self.open_difference(car) {
            let settled = difference.seen_by_authority.iter();
            car.record_results(settled.map(|field| (field.as_str(), Some(true))));
        }
        self.refused_for.clear();
        self.is_disputed_by_authority &= !car.has_no_difference();
        self.ended_differences += 1;
    }
}
