//! The four steps of customs on one car: reserve, use, release and record the exit. The calls for
//! one certificate and those for a whole declaration share them.

use time::OffsetDateTime;
use tongguan_access::Caller;
use tongguan_certificate::SeenOnCar;
use tongguan_vocabulary::{FieldFault, day_in_china};
use uuid::Uuid;

use super::exits::check_event_date;
use super::reservations::holder_name;
use super::{Certificates, CustomsInput, compare_with_car};
use crate::cases::store::AuditEvent;
use crate::certificates::error::CertificateError;
use crate::certificates::store::IssuedCertificate;
use crate::domain::cases::exit::VehicleExit;
use crate::domain::cases::judgement::Approval;
use crate::domain::cases::{Case, Event, State};
use crate::domain::certificates::approved;
use crate::domain::certificates::car::Witness;
use crate::domain::certificates::certificate::Reservation;
use crate::error::Error;
use crate::licences::error::LicenceError;

/// The officer who takes a step, and its time.
pub(super) struct Mover<'a> {
    caller: &'a Caller,
    witness: Witness,
    reminder_days: &'a [u16],
    at: OffsetDateTime,
}

impl Certificates {
    pub(super) fn mover<'a>(&'a self, caller: &'a Caller, at: OffsetDateTime) -> Mover<'a> {
        Mover {
            caller,
            witness: self.witness_of(caller),
            reminder_days: &self.config.deregistration_reminder_days,
            at,
        }
    }
}

impl Mover<'_> {
    /// A reservation of this officer that begins now.
    pub(super) fn new_reservation(
        &self,
        id: Uuid,
        movement: &str,
        duration: time::Duration,
    ) -> Reservation {
        Reservation {
            id,
            holder: holder_name(self.caller).to_owned(),
            organisation: self.caller.organisation.is_some(),
            movement: movement.to_owned(),
            until: self.at + duration,
            since: self.at,
        }
    }

    pub(super) fn reserve(
        &self,
        issued: &mut IssuedCertificate,
        case: &mut Case,
        approval: Option<&Approval>,
        reservation: Reservation,
        input: &CustomsInput,
    ) -> Result<AuditEvent, Error> {
        self.compare(issued, case, &input.seen)?;
        issued.border.pass_reservation(
            &mut issued.car,
            self.is_authority(),
            &input.override_reason,
        )?;

        let why = match input.override_reason.as_str() {
            "" => reservation.movement.clone(),
            reason => format!("{}: {reason}", reservation.movement),
        };
        let reservation = reservation.limited_to_expiry(issued.expires_at);
        approved::reserve(approval, &mut issued.state, case, reservation)?;
        case.record_customs_values(&input.customs_office, &input.consignment);
        Ok(AuditEvent::with_reason("RESERVED", &why))
    }

    pub(super) fn consume(
        &self,
        issued: &mut IssuedCertificate,
        case: &mut Case,
        approval: Option<&Approval>,
        reservation_id: Uuid,
        input: &CustomsInput,
    ) -> Result<AuditEvent, Error> {
        self.ensure_not_reserved_by_other_office(issued)?;
        approved::consume(
            approval,
            &mut issued.state,
            case,
            reservation_id,
            self.reminder_days,
            self.at,
        )?;

        self.compare(issued, case, &input.seen)?;
        issued
            .border
            .pass_use(&mut issued.car, self.is_authority(), &input.override_reason)?;
        Ok(AuditEvent::with_reason("CONSUMED", &issued.car.overridden))
    }

    pub(super) fn release(
        &self,
        issued: &mut IssuedCertificate,
        case: &mut Case,
        reservation_id: Uuid,
        reason: &str,
    ) -> Result<AuditEvent, Error> {
        self.ensure_not_reserved_by_other_office(issued)?;
        issued.state = issued.state.release(reservation_id)?;
        issued
            .border
            .ensure_may_change_reservation_or_use(self.is_authority())?;
        case.apply_event(Event::Release)?;
        Ok(AuditEvent::with_reason("RELEASED", reason))
    }

    /// Records the exit, and restarts the deregistration deadline from its day.
    pub(super) fn record_exit(
        &self,
        issued: Option<&IssuedCertificate>,
        case: &mut Case,
        exit: &VehicleExit,
    ) -> Result<AuditEvent, Error> {
        if !case.way_out.is_certificate_used() && case.state == State::Reserved {
            // A reservation is not enough: the certificate must have been used.
            return Err(CertificateError::NotUsed.into());
        }
        case.ensure_allows(Event::Exit)?;

        // The exit may be dated before the certificate's use, because a use that was checked
        // offline is recorded after the car left.
        let earliest_day = case
            .certified_at()
            .map(|at| (day_in_china(at), "it was certified"));
        check_event_date(exit.date, earliest_day, day_in_china(self.at))?;

        if let Some(recorded) = issued.and_then(|issued| issued.state.declaration_number())
            && recorded != exit.declaration
        {
            let problem = FieldFault::declaration_differs(format!(
                "declaration {recorded} cleared the car, not {}. If {recorded} was mistyped, correct it with CorrectDeclaration",
                exit.declaration
            ));
            return Err(LicenceError::LicenceRule {
                problems: vec![problem],
            }
            .into());
        }

        case.record_exit(exit.clone(), self.reminder_days, self.at)?;
        Ok(AuditEvent::with_reason("EXITED", &exit.declaration))
    }

    fn is_authority(&self) -> bool {
        self.witness == Witness::Authority
    }

    fn compare(
        &self,
        issued: &mut IssuedCertificate,
        case: &Case,
        seen: &SeenOnCar,
    ) -> Result<(), Error> {
        let comparisons = compare_with_car(issued, seen)?;
        issued.border.record_comparison(
            &mut issued.car,
            &comparisons,
            self.witness,
            case.version + 1,
        );
        Ok(())
    }

    fn ensure_not_reserved_by_other_office(&self, issued: &IssuedCertificate) -> Result<(), Error> {
        let organisation = self.caller.organisation.as_deref();
        Ok(issued
            .state
            .ensure_not_reserved_by_other_organisation(organisation)?)
    }
}
