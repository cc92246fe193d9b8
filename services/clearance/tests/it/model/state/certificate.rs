//! Changes of a certificate in the model: reserved, used, revoked, replaced; and the exit afterwards.

use time::Duration;
use tongguan_clearance_domain::cases::Event;
use tongguan_clearance_domain::cases::exit::VehicleExit;
use tongguan_clearance_domain::certificates::certificate::{CertificateState, Reservation};
use uuid::Uuid;

use super::{CommitPart, DAY, ModelState, START};

impl ModelState {
    pub(super) fn live_certificate(&self) -> Option<(u8, CertificateState)> {
        let id = self.case.certificate()?.as_u128() as u8;
        let certificate_state = self.issued.get(&id)?.clone();
        Some((
            id,
            certificate_state.as_of(self.current_time(), START + Duration::days(30)),
        ))
    }

    pub(super) fn reserve(&mut self, movement: u8) -> bool {
        let Some((id, certificate_state)) = self.live_certificate() else {
            return false;
        };
        let reservation = Reservation {
            id: Uuid::from_u128(movement.into()),
            holder: "customs".into(),
            organisation: false,
            movement: movement.to_string(),
            until: self.current_time() + Duration::HOUR,
            since: self.current_time(),
        };
        let Ok(reserved_state) = certificate_state.reserve(reservation) else {
            return false;
        };
        let until = self.current_time() + Duration::HOUR;
        if self.case_mut().reserve_certificate(until).is_err() {
            return false;
        }
        self.issued.insert(id, reserved_state);
        self.commit_change()
    }

    pub(super) fn consume(&mut self) -> bool {
        let Some((id, CertificateState::Reserved { reservation })) = self.live_certificate() else {
            return false;
        };
        let reserved = CertificateState::Reserved {
            reservation: reservation.clone(),
        };
        let Ok(used) = reserved.consume(reservation.id, self.current_time()) else {
            return false;
        };
        let now = self.current_time();
        if self.case_mut().record_certificate_use(&[], now).is_err() {
            return false;
        }
        self.uses += 1;
        self.issued.insert(id, used);
        self.commit_change()
    }

    pub(super) fn release(&mut self) -> bool {
        let Some((id, CertificateState::Reserved { reservation })) = self.live_certificate() else {
            return false;
        };
        if !self.try_event(Event::Release) {
            return false;
        }
        let reserved = CertificateState::Reserved {
            reservation: reservation.clone(),
        };
        self.issued
            .insert(id, reserved.release(reservation.id).unwrap());
        self.commit_change()
    }

    pub(super) fn invalidate(&mut self) -> bool {
        let Some((id, certificate_state)) = self.live_certificate() else {
            return false;
        };
        let Ok(revoked) = certificate_state.revoke("why", self.current_time()) else {
            return false;
        };
        if !self.try_event(Event::Invalidate) {
            return false;
        }
        self.store_ended_certificate(id, revoked);
        self.revoked.insert(id);
        self.commit_change()
    }

    fn store_ended_certificate(&mut self, id: u8, certificate_state: CertificateState) {
        if self.is_part_written(CommitPart::Certificate) {
            self.issued.insert(id, certificate_state);
        }
    }

    pub(super) fn amend(&mut self) -> bool {
        let Some((old, certificate_state)) = self.live_certificate() else {
            return false;
        };
        let new = Uuid::from_u128((self.allocated_ids + 1).into());
        let Ok(superseded) = certificate_state.supersede(new) else {
            return false;
        };
        if !self.try_certify(Event::Amend, new) {
            return false;
        }
        self.allocated_ids += 1;
        self.store_ended_certificate(old, superseded);
        self.issue(self.allocated_ids);
        self.commit_change()
    }

    /// Gives the case this certificate. Returns false if its state does not allow the event.
    pub(super) fn try_certify(&mut self, event: Event, id: Uuid) -> bool {
        let expires_at = START + Duration::days(30);
        self.case_mut()
            .record_certificate(event, id, START, expires_at)
            .is_ok()
    }

    /// Issues a certificate with its entry in the log.
    pub(super) fn issue(&mut self, id: u8) {
        self.issued.insert(id, CertificateState::Live);
        self.append_log_entry(id);
    }

    /// Appends an entry; without a position of its own, the entry replaces the last one.
    pub(super) fn append_log_entry(&mut self, id: u8) {
        if !self.is_part_written(CommitPart::Place) {
            self.log.pop();
        }
        if self.is_part_written(CommitPart::Entry) {
            self.log.push(id);
        }
    }

    pub(super) fn record_exit(&mut self) -> bool {
        let exit = VehicleExit {
            date: DAY,
            declaration: "D".into(),
            port: String::new(),
        };
        if self.case_mut().record_exit(exit, &[], START).is_err() {
            return false;
        }
        self.commit_change()
    }
}
