//! Compares a car with its certificate at a border, and lets it pass or stops it.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;
use tongguan_certificate::{Comparison, MatchResult};
use tongguan_vocabulary::evidence::normalise_identifier;

use super::certificate::CertificateRefusal;
use crate::cases::border_record::SeenValues;
pub use crate::cases::border_record::{BorderRecord, CarComparison, OpenDifference};

/// Most readings of a car that one certificate keeps.
const MAX_READINGS: usize = 20;

/// Who compared a car with its certificate, and in which kind of call.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Witness {
    /// An officer of the exporter's own tenant.
    Tenant,
    /// An authority's officer, in a check, a reservation or a use.
    Authority,
    /// An authority's officer, in a verification.
    VerifyingAuthority,
}

impl BorderRecord {
    /// Records a comparison, which is the case's event with the number `event`. A field that agrees ends its difference,
    /// unless it was read on a car with another VIN.
    pub fn record_comparison(
        &mut self,
        car: &mut CarComparison,
        comparisons: &[Comparison],
        witness: Witness,
        event: u64,
    ) {
        // Once an authority has found that the car differs, only an authority compares it again.
        if witness == Witness::Tenant && self.is_disputed_by_authority {
            return;
        }

        let has_ended_difference = !self.readings.is_empty() && self.open_difference(car).is_none();

        let differs = |comparison: &Comparison| comparison.result == MatchResult::Differs;
        let mut comparisons = comparisons.to_vec();
        if comparisons
            .iter()
            .any(|comparison| comparison.field == "vin" && differs(comparison))
        {
            comparisons.retain(differs);
        }
        let comparisons = comparisons.as_slice();

        // A reason covers the car that the officer had in front of them, and no third one.
        if comparisons
            .iter()
            .any(|comparison| differs(comparison) && self.has_read_other_number(comparison))
        {
            car.overridden.clear();
        }

        for (field, agrees) in match_results_by_field(comparisons) {
            if witness != Witness::VerifyingAuthority || agrees == Some(true) {
                car.record_results([(field, agrees)]);
            }
        }
        if witness != Witness::Tenant {
            self.record_authoritys_results(car, comparisons, witness);
        }
        if has_ended_difference && self.open_difference(car).is_some() {
            self.ended_differences += 1;
        }
        self.add_reading(comparisons, event);
    }

    /// True if the last reading of this VIN, engine or battery number was another one. Officers may type only a number's end.
    fn has_read_other_number(&self, comparison: &Comparison) -> bool {
        let is_number = !matches!(comparison.field, "colour" | "make");
        let last = self
            .readings
            .iter()
            .rev()
            .find_map(|reading| reading.values.get(comparison.field));
        last.filter(|_| is_number).is_some_and(|last| {
            let [last, seen] = [last, &comparison.seen].map(|number| normalise_identifier(number));
            !last.ends_with(&seen) && !seen.ends_with(&last)
        })
    }

    fn record_authoritys_results(
        &mut self,
        car: &CarComparison,
        comparisons: &[Comparison],
        witness: Witness,
    ) {
        let is_checking = witness == Witness::Authority && !comparisons.is_empty();
        self.is_disputed_by_authority =
            !car.has_no_difference() && (self.is_disputed_by_authority || is_checking);

        for (field, agrees) in match_results_by_field(comparisons) {
            // A reason that the exporter's own officer gave does not cover what an authority sees.
            let is_accepted = car.differs.contains(field) && !car.overridden.is_empty();
            let is_uncovered = if is_accepted {
                !self.is_moved_by_authority
            } else {
                witness == Witness::VerifyingAuthority
            };

            match agrees {
                Some(true) => {
                    self.refused_for.remove(field);
                }
                Some(false) if is_uncovered => {
                    self.refused_for.insert(field.to_owned());
                }
                _ => {}
            }
        }
    }

    fn add_reading(&mut self, comparisons: &[Comparison], event: u64) {
        let values: BTreeMap<String, String> = comparisons
            .iter()
            .filter(|comparison| comparison.result == MatchResult::Differs)
            .map(|comparison| (comparison.field.to_owned(), comparison.seen.clone()))
            .collect();
        if values.is_empty()
            || self
                .readings
                .last()
                .is_some_and(|last| last.values == values)
        {
            return;
        }

        if self.readings.len() == MAX_READINGS {
            self.readings.remove(0);
        }
        self.readings.push(SeenValues { event, values });
    }

    /// Lets the car pass a reservation, which needs its own reason for a car that differs.
    pub fn pass_reservation(
        &mut self,
        car: &mut CarComparison,
        is_authority: bool,
        reason: &str,
    ) -> Result<(), CertificateRefusal> {
        car.overridden.clear();
        self.pass_use(car, is_authority, reason)
    }

    /// Lets the car pass the use of its certificate. A `reason` ends the open difference. If it is empty, that of the
    /// reservation counts.
    pub fn pass_use(
        &mut self,
        car: &mut CarComparison,
        is_authority: bool,
        reason: &str,
    ) -> Result<(), CertificateRefusal> {
        self.record_mover(is_authority)?;

        if !reason.is_empty() {
            if is_authority {
                self.is_disputed_by_authority |= !self.refused_for.is_empty();
                car.differs.append(&mut self.refused_for);
            }
            reason.clone_into(&mut car.overridden);
        }
        self.ensure_car_may_pass(car)
    }

    /// Fails if an open difference stops the car.
    pub fn ensure_car_may_pass(&self, car: &CarComparison) -> Result<(), CertificateRefusal> {
        match self.open_difference(car) {
            Some(difference) if difference.stops_car => Err(CertificateRefusal::OtherCar {
                fields: Vec::from_iter(difference.fields).join(", "),
            }),
            _ => Ok(()),
        }
    }

    /// Records whether an authority makes the reservation or use. Fails if an authority found that the car differs, and the caller
    /// is none.
    pub fn record_mover(&mut self, is_authority: bool) -> Result<(), CertificateRefusal> {
        if (self.is_disputed_by_authority || self.has_verification_stopped_car()) && !is_authority {
            return Err(CertificateRefusal::RecordedByAuthority);
        }
        self.is_moved_by_authority = is_authority;
        Ok(())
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
}

/// For each field, whether it agrees; `None` if a person must compare it.
pub fn match_results_by_field(
    comparisons: &[Comparison],
) -> impl Iterator<Item = (&'static str, Option<bool>)> {
    comparisons.iter().map(|comparison| {
        let agrees = match comparison.result {
            MatchResult::Agrees => Some(true),
            MatchResult::Differs => Some(false),
            MatchResult::PersonCompares => None,
        };
        (comparison.field, agrees)
    })
}

/// Presentation of a certificate in the destination country.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Arrival {
    /// Tenant and name of the office that recorded it; empty if unknown.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub office: String,
    /// True if that name is an organisation's, and false if it is one officer's.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub by_organisation: bool,
    /// Time of the presentation.
    pub at: OffsetDateTime,
    /// Country from the officer's token; empty if the token names none.
    pub country: String,
    /// Latest import result reported for the car.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub imported: Option<ImportResult>,
    /// When the office took the arrival back. The certificate still counts as presented until its
    /// use is taken back too, so that no second car enters under it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub taken_back_at: Option<OffsetDateTime>,
}

impl Arrival {
    /// True unless it was taken back.
    pub fn is_on_record(&self) -> bool {
        self.taken_back_at.is_none()
    }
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

    #[derive(Default)]
    struct Border {
        record: BorderRecord,
        car: CarComparison,
    }

    impl Border {
        fn see(&mut self, witness: Witness, field: &'static str, result: MatchResult) {
            self.read(witness, &[(field, result, "seen")]);
        }

        fn read(&mut self, witness: Witness, values: &[(&'static str, MatchResult, &str)]) {
            let comparisons: Vec<Comparison> = values
                .iter()
                .map(|&(field, result, seen)| Comparison {
                    field,
                    result,
                    certificate: String::new(),
                    seen: seen.to_owned(),
                })
                .collect();
            self.record
                .record_comparison(&mut self.car, &comparisons, witness, 1);
        }

        /// The fields for which a step with this reason is refused. A refused step stores nothing.
        fn pass(
            &mut self,
            step: Step,
            is_authority: bool,
            reason: &str,
        ) -> Result<(), CertificateRefusal> {
            let (mut record, mut car) = (self.record.clone(), self.car.clone());
            step(&mut record, &mut car, is_authority, reason)?;
            *self = Self { record, car };
            Ok(())
        }
    }

    type Step =
        fn(&mut BorderRecord, &mut CarComparison, bool, &str) -> Result<(), CertificateRefusal>;
    const RESERVE: Step = BorderRecord::pass_reservation;
    const USE: Step = BorderRecord::pass_use;

    fn other_car(fields: &str) -> Result<(), CertificateRefusal> {
        Err(CertificateRefusal::OtherCar {
            fields: fields.to_owned(),
        })
    }

    #[test]
    fn difference_ends_only_when_the_same_field_agrees_for_an_authority() {
        const AUTHORITY: [Witness; 2] = [Witness::Authority, Witness::VerifyingAuthority];

        for (finder, ender) in AUTHORITY
            .into_iter()
            .flat_map(|finder| AUTHORITY.map(|ender| (finder, ender)))
        {
            let mut border = Border::default();
            border.see(finder, "vin", MatchResult::Differs);
            border.see(ender, "colour", MatchResult::Agrees);
            border.see(ender, "vin", MatchResult::PersonCompares);
            border.see(Witness::Tenant, "vin", MatchResult::Agrees);

            assert_eq!(border.pass(USE, true, ""), other_car("vin"));
            assert_eq!(border.pass(RESERVE, true, ""), other_car("vin"));
            assert_eq!(
                border.pass(RESERVE, false, "a reason"),
                Err(CertificateRefusal::RecordedByAuthority)
            );

            border.see(ender, "vin", MatchResult::Agrees);
            assert_eq!(border.pass(RESERVE, false, ""), Ok(()));
        }
    }

    #[test]
    fn engine_of_another_car_ends_no_difference() {
        use MatchResult::{Agrees, Differs};
        let mut border = Border::default();

        border.read(
            Witness::Authority,
            &[("vin", Agrees, "A"), ("engine_tail", Differs, "2")],
        );
        border.read(
            Witness::Authority,
            &[("vin", Differs, "B"), ("engine_tail", Agrees, "1")],
        );
        border.read(Witness::Authority, &[("vin", Agrees, "A")]);

        assert_eq!(border.pass(RESERVE, true, ""), other_car("engine_tail"));
    }

    #[test]
    fn override_reason_covers_only_the_number_that_was_read() {
        for witness in [Witness::Authority, Witness::VerifyingAuthority] {
            let mut border = Border::default();
            border.read(
                Witness::Authority,
                &[("engine_tail", MatchResult::Differs, "990099")],
            );
            border.pass(RESERVE, true, "new engine").unwrap();

            border.read(
                witness,
                &[("engine_tail", MatchResult::Differs, "CLS 990099")],
            );
            assert_eq!(border.pass(USE, true, ""), Ok(()));

            border.read(witness, &[("engine_tail", MatchResult::Differs, "770077")]);
            assert_eq!(border.pass(USE, true, ""), other_car("engine_tail"));
        }
    }

    #[test]
    fn colour_in_a_verification_is_open_but_stops_nobody() {
        let mut border = Border::default();

        border.see(Witness::VerifyingAuthority, "colour", MatchResult::Differs);

        assert_eq!(border.pass(RESERVE, true, ""), Ok(()));
        assert_eq!(border.pass(RESERVE, false, ""), Ok(()));
        assert!(border.record.open_difference(&border.car).is_some());
    }

    #[test]
    fn override_reason_covers_neither_a_later_difference_nor_the_next_reservation() {
        for witness in [Witness::Authority, Witness::VerifyingAuthority] {
            let mut border = Border::default();
            border.see(witness, "engine_tail", MatchResult::Differs);
            border.pass(RESERVE, true, "new engine").unwrap();
            border.see(witness, "engine_tail", MatchResult::Differs);

            assert_eq!(border.pass(USE, true, ""), Ok(()));
            assert_eq!(border.pass(RESERVE, true, ""), other_car("engine_tail"));

            border.see(witness, "vin", MatchResult::Differs);
            assert!(matches!(
                border.pass(USE, true, ""),
                Err(CertificateRefusal::OtherCar { .. })
            ));
            assert_eq!(border.pass(USE, true, "wrong VIN on the paper"), Ok(()));
        }
    }
}
