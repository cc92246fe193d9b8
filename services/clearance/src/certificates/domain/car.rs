//! Differences between a certificate and the car shown with it, and the reason for accepting them.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use super::certificate::CertificateRefusal;

/// Result of customs comparing cars with a certificate. Stores only field names, never the values seen.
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

    /// Stores the officer's reason for accepting a car that differs from its certificate. Fails if the car differs and the reason
    /// is empty.
    pub fn accept_differences_for_reservation(
        &mut self,
        reason: &str,
    ) -> Result<(), CertificateRefusal> {
        reason.clone_into(&mut self.overridden);
        self.ensure_differences_accepted().map(drop)
    }

    /// Fails if the car differs from its certificate and no officer has given a reason to accept it. Returns the reason that
    /// applies: this one, or else the one given at the reservation.
    pub fn accept_differences_for_use(&mut self, reason: &str) -> Result<&str, CertificateRefusal> {
        if !reason.is_empty() {
            reason.clone_into(&mut self.overridden);
        }
        self.ensure_differences_accepted()
    }

    /// Fails if the car differs from its certificate and nobody gave an override reason. Returns that reason, which may be empty.
    fn ensure_differences_accepted(&self) -> Result<&str, CertificateRefusal> {
        if self.is_accepted() {
            return Ok(&self.overridden);
        }
        Err(CertificateRefusal::OtherCar {
            fields: self.differing_fields(),
        })
    }

    /// The fields that differ, separated by commas.
    pub fn differing_fields(&self) -> String {
        let fields: Vec<&str> = self.differs.iter().map(String::as_str).collect();
        fields.join(", ")
    }
}

/// What offices recorded about a certificate at the borders.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct BorderRecord {
    /// True if an authority made the current reservation or the use.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_moved_by_authority: bool,
    /// True if an authority found that the car differs, and has not seen the right car since.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_disputed_by_authority: bool,
    /// The fields for which an authority's verification, reservation or use failed. They hold the car's later cases, and keep the
    /// exporter's own officers from passing it. An authority can, because a released program may repeat its call without the values.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub refused_for: BTreeSet<String>,
    /// Countries other than the destination whose officers had the certificate.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub other_countries: BTreeSet<String>,
}

impl BorderRecord {
    /// Ends the refusals for the fields in which an authority has now seen the right car, or has accepted another.
    pub fn clear_refusals<'a>(
        &mut self,
        results: impl IntoIterator<Item = (&'a str, Option<bool>)>,
        override_reason: &str,
    ) {
        for (field, agrees) in results {
            if agrees == Some(true) || !override_reason.is_empty() {
                self.refused_for.remove(field);
            }
        }
    }

    /// Records an authority's check, whose results `car` has already. A reason that the exporter's own officer gave does not cover it.
    pub fn record_authoritys_check<'a>(
        &mut self,
        car: &CarComparison,
        results: impl IntoIterator<Item = (&'a str, Option<bool>)>,
    ) {
        let is_accepted_by_tenant = !car.overridden.is_empty() && !self.is_moved_by_authority;
        for (field, agrees) in results {
            self.is_disputed_by_authority = !car.has_no_difference();
            match agrees {
                Some(true) => {
                    self.refused_for.remove(field);
                }
                Some(false) if is_accepted_by_tenant => {
                    self.refused_for.insert(field.to_owned());
                }
                _ => {}
            }
        }
    }

    /// Fails if an authority reserved or used the certificate, and the caller is only an officer of the exporter's own tenant.
    pub fn ensure_may_change_reservation_or_use(
        &self,
        is_authority: bool,
    ) -> Result<(), CertificateRefusal> {
        if self.is_moved_by_authority && !is_authority {
            return Err(CertificateRefusal::RecordedByAuthority);
        }
        Ok(())
    }

    /// Records whether an authority made the reservation or use of the certificate. Fails if an authority found that the car
    /// differs from the certificate and the caller is no authority.
    pub fn record_reservation_or_use(
        &mut self,
        car: &CarComparison,
        is_authority: bool,
    ) -> Result<(), CertificateRefusal> {
        if (self.is_disputed_by_authority || !self.refused_for.is_empty()) && !is_authority {
            return Err(CertificateRefusal::RecordedByAuthority);
        }

        self.is_moved_by_authority = is_authority;
        // The authority's dispute ends once the car agrees with its certificate.
        self.is_disputed_by_authority &= !car.has_no_difference();
        Ok(())
    }
}

/// Presentation of a certificate in the destination country.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Arrival {
    /// Tenant and name of the office that recorded it; empty if unknown.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub office: String,
    /// Time of the presentation.
    pub at: OffsetDateTime,
    /// Country from the officer's token; empty if the token names none.
    pub country: String,
    /// Latest import result reported for the car.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub imported: Option<ImportResult>,
}

/// Import result reported by customs of the destination country.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportResult {
    /// False if customs refused the import.
    pub accepted: bool,
    /// Reason; may be empty if the car was accepted.
    pub reason: String,
    /// Time of the report.
    pub at: OffsetDateTime,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn mismatch_with_the_certificate_is_cleared_only_by_a_match_of_the_same_field() {
        let mut car = CarComparison::default();
        car.record_results([("vin", Some(false)), ("colour", Some(true))]);
        // Results for other fields, and comparisons left to a person, do not clear the difference.
        car.record_results([("colour", Some(true)), ("vin", None)]);
        let refused = CertificateRefusal::OtherCar {
            fields: "vin".to_owned(),
        };
        assert_eq!(car.accept_differences_for_use(""), Err(refused.clone()));
        assert_eq!(car.accept_differences_for_reservation(""), Err(refused));
        car.record_results([("vin", Some(true))]);
        assert_eq!(
            (
                car.accept_differences_for_reservation(""),
                car.accept_differences_for_use("")
            ),
            (Ok(()), Ok(""))
        );
    }

    #[test]
    fn override_reason_does_not_cover_a_later_mismatch() {
        let mut car = CarComparison::default();
        car.record_results([("colour", Some(false))]);
        car.accept_differences_for_reservation("repainted").unwrap();
        assert_eq!(car.accept_differences_for_use(""), Ok("repainted"));
        // Each reservation needs its own reason.
        assert!(car.accept_differences_for_reservation("").is_err());
        car.accept_differences_for_reservation("repainted").unwrap();
        car.record_results([("colour", Some(false))]);
        assert_eq!(car.accept_differences_for_use(""), Ok("repainted"));
        car.record_results([("vin", Some(false))]);
        assert!(car.accept_differences_for_use("").is_err());
        assert_eq!(
            car.accept_differences_for_use("wrong VIN on the paper"),
            Ok("wrong VIN on the paper")
        );
    }
}
