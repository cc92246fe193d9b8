//! Gives a licence to its cars, and changes which cars it covers after the authority has amended it.

use time::Date;
use tongguan_vocabulary::{FieldFault, Tenant};
use uuid::Uuid;

use super::{Batch, LicenceScheduleLine, RecordedLicence, build_schedule_line};
use crate::cases::case::Licence;
use crate::cases::state_chart::IllegalTransition;
use crate::cases::{Case, Event, checks};

impl RecordedLicence {
    /// Makes a READY case LICENSED. `office` is the authority that records this, if it is another tenant.
    pub fn grant_to(
        &self,
        case: &mut Case,
        office: Option<Tenant>,
    ) -> Result<(), IllegalTransition> {
        case.apply_event(Event::LicenceRecorded)?;
        // The application cannot have been later than the licence.
        case.applied_on = case.applied_on.min(Some(self.issued));
        case.licence = Some(Licence {
            number: self.number.clone(),
            valid_until: self.valid_until,
            simulated: self.simulated,
            office,
        });
        Ok(())
    }
}

impl Batch {
    /// Gives the line of a case whose VIN was mistyped to its successor. On failure, the caller discards the batch.
    pub fn replace_line(
        &mut self,
        replaced: Uuid,
        successor: &Case,
        today: Date,
    ) -> Result<(), Vec<FieldFault>> {
        self.lines.retain(|line| line.case != replaced);
        let mut problems = self
            .add_cases(std::slice::from_ref(successor))
            .err()
            .unwrap_or_default();

        if !self.declaration.is_empty() {
            problems.push(FieldFault::other_declaration(format!(
                "the licence was already used for declaration {}, so the car needs a new one",
                self.declaration
            )));
        }
        if let Some(licence) = &self.licence {
            problems.extend(self.find_licence_problems(licence, None, today));
            problems.extend(check_licence_covers_trip(successor, licence));
        }
        if problems.is_empty() {
            Ok(())
        } else {
            Err(problems)
        }
    }

    /// True if the licence still has this line, and [can give it](Self::replace_line) to the successor.
    pub fn can_replace_line(&self, replaced: Uuid, successor: &Case, today: Date) -> bool {
        self.licence.is_some()
            && self.lines.iter().any(|line| line.case == replaced)
            && self
                .clone()
                .replace_line(replaced, successor, today)
                .is_ok()
    }

    /// Takes the values of an amended certificate's car into its line. Returns true if any changed.
    pub fn amend_line(&mut self, case: &Case) -> bool {
        let line = self.lines.iter_mut().find(|line| line.case == case.id);
        let Some((line, current)) = line.zip(build_schedule_line(case)) else {
            return false;
        };

        let amended = LicenceScheduleLine {
            confirmation: line.confirmation,
            letter: line.letter.clone(),
            shipment: line.shipment.clone(),
            ..current
        };
        let is_changed = amended != *line;
        *line = amended;
        is_changed
    }

    /// Lowers the licence's quantity by the cars that no longer hold it, and removes their lines.
    pub fn amend_quantity(&mut self, quantity: u32, dropped: &[Uuid]) -> Result<(), FieldFault> {
        let remaining = self
            .lines
            .iter()
            .filter(|line| !dropped.contains(&line.case))
            .count();
        if quantity as usize != remaining {
            return Err(FieldFault::wrong_quantity(
                quantity,
                remaining,
                format!(
                    "the amended licence is for {quantity} vehicles, but {remaining} still hold it; first cancel or renew the cars that it no longer covers"
                ),
            ));
        }

        self.remove_lines(dropped);
        if let Some(licence) = &mut self.licence {
            licence.quantity = quantity;
        }
        Ok(())
    }
}

/// Returns the problem if the licence ends too early for the planned trip of a case.
pub fn check_licence_covers_trip(case: &Case, licence: &RecordedLicence) -> Option<FieldFault> {
    let contradiction = checks::check_licence_covers_departure(&case.trip, licence.valid_until)?;
    Some(FieldFault::licence_ends_before_departure(format!(
        "case {}: {}; give its contract a departure that fits, or cancel the batch and apply later",
        case.id, contradiction.en
    )))
}
