//! Use cases of issued certificates: check, reserve, use, release and revoke; and what the issuer publishes.

pub(crate) mod abroad;
mod amend;
mod arrival;
pub(crate) mod border_facts;
pub(crate) mod check;
pub(crate) mod conditions;
mod corrections;
pub(crate) mod declaration;
mod exit_corrections;
pub(crate) mod exits;
pub(crate) mod find;
pub(crate) mod import;
pub(crate) mod issue;
mod late_exit;
mod lookup;
mod moves;
mod printing;
pub(crate) mod requests;
mod reservations;
mod rivals;
pub(crate) mod sources;
pub(crate) mod standing;
mod stops;
mod taking_back;
pub(crate) mod verified;

use std::sync::Arc;

use serde::Serialize;
use tokio::sync::Notify;
use tongguan_access::Caller;
use tongguan_certificate::{
    Certificate, Comparison, Record, SeenOnCar, SignedCheckpoint, Signer as _, Verifier, car,
};
use tongguan_vocabulary::{Clock, Ids};
use uuid::Uuid;

use crate::cases::service::Cases;
use crate::cases::service::callers::Callers;
use crate::cases::service::judge::Judge;
use crate::cases::store::CaseStore;
use crate::certificates::error::CertificateError;
use crate::certificates::issuer::{Issuer, SignedStatusList};
use crate::certificates::store::{CertificateStore, IssuedCertificate};
use crate::config::Config;
use crate::domain::cases::Case;
use crate::domain::certificates::certificate::{CertificateRefusal, CertificateState};
use crate::error::Error;
use crate::licences::store::LicenceStore;
use crate::peers::PeerClients;
use requests::{ConsumeRequest, ReleaseRequest, ReserveRequest};
use stops::refuse_move;

/// Values read on the car, and the reason to accept a car that differs from its certificate.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub(crate) struct CustomsInput {
    pub(crate) seen: SeenOnCar,
    pub(crate) override_reason: String,
    /// Customs office of the declaration; if empty, the exporter's value stays.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub(crate) customs_office: String,
    /// Unique consignment reference; if empty, the exporter's value stays.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub(crate) consignment: String,
}

/// Compares the signed values with those read on the car.
fn compare_with_car(
    issued: &IssuedCertificate,
    seen: &SeenOnCar,
) -> Result<Vec<Comparison>, Error> {
    if seen.is_empty() {
        return Ok(Vec::new());
    }
    let record: Record = serde_json::from_value(issued.record.clone())
        .map_err(|error| tongguan_storage::Error::corrupt("certificates.body", error))?;
    Ok(car::compare(&record, seen))
}

/// The use cases of a certificate, from its issue to the exit and deregistration of its car.
#[derive(Clone)]
pub(crate) struct Certificates {
    pub(crate) store: CertificateStore,
    pub(crate) case_store: CaseStore,
    pub(crate) licence_store: LicenceStore,
    pub(crate) callers: Arc<Callers>,
    pub(crate) cases: Arc<Cases>,
    pub(crate) judge: Arc<Judge>,
    pub(crate) peers: PeerClients,
    pub(crate) issuer: Arc<Issuer>,
    pub(crate) config: Arc<Config>,
    pub(crate) clock: Clock,
    pub(crate) ids: Ids,
    /// Wakes the worker at once.
    pub(crate) wake_worker: Arc<Notify>,
}

impl Certificates {
    /// Reads an issued certificate in its current state.
    pub(crate) async fn get_certificate(
        &self,
        caller: &Caller,
        id: Uuid,
    ) -> Result<IssuedCertificate, Error> {
        let issued = self
            .store
            .find_certificate(&caller.tenant, id)
            .await?
            .ok_or(CertificateError::NotFound { id })?;

        let exporter = issued.record["exporter"].as_str().unwrap_or_default();
        if !self
            .callers
            .may_read_record(caller, exporter, vec![issued.case])
            .await?
        {
            return Err(CertificateError::NotFound { id }.into());
        }
        Ok(self.with_expiry_applied(issued))
    }

    /// Returns the certificate as a newly signed W3C credential. Empty if it is not requested, or if the key that signed the
    /// certificate is no longer the issuer's current key.
    pub(crate) async fn sign_credential_if_requested(
        &self,
        issued: &IssuedCertificate,
        is_requested: bool,
    ) -> Result<String, Error> {
        if !is_requested {
            return Ok(String::new());
        }

        let key = &self.issuer.keys.issuer;
        let certificate = Certificate::from_cose(&issued.cose)?;
        if certificate.record().key_id != *key.key_id() {
            return Ok(String::new());
        }
        key.run_signing(move |key| certificate.to_vc_jwt(key)).await
    }

    /// The certificate with its state as of now: an expired reservation is released, and a certificate past its last day is
    /// expired.
    fn with_expiry_applied(&self, mut issued: IssuedCertificate) -> IssuedCertificate {
        issued.state = issued.state.as_of(self.clock.now(), issued.expires_at);
        issued
    }

    /// Reserves a certificate for one export declaration, so that nobody else can use it meanwhile. First suspends it if
    /// anything stands against its car now.
    pub(crate) async fn reserve_certificate(
        &self,
        caller: &Caller,
        request: ReserveRequest,
    ) -> Result<IssuedCertificate, Error> {
        let ReserveRequest {
            request_id,
            certificate_id: id,
            movement,
            duration,
            input,
            accepts_test,
        } = request;

        self.issuer.ensure_signing_not_blocked()?;
        let approval = self.approve_or_suspend(caller, id).await?;
        let stops = self
            .list_stops_of_move(caller, id, Some(&movement), accepts_test)
            .await?;

        let context = self.callers.change_context(caller);
        let hashed_fields = (id, &movement, duration.whole_seconds());
        // An empty input is left out of the request's hash, so that the hash equals the one that earlier versions stored.
        let idempotency = if input == CustomsInput::default() {
            self.callers.idempotent_request(
                caller,
                "ReserveCertificate",
                &request_id,
                &hashed_fields,
            )
        } else {
            let hashed_fields = (hashed_fields, &input);
            self.callers.idempotent_request(
                caller,
                "ReserveCertificate",
                &request_id,
                &hashed_fields,
            )
        };

        let mover = self.mover(caller, context.at);
        let reservation = mover.new_reservation(self.ids.next(), &movement, duration);
        let holder = reservation.holder.clone();
        let change = |issued: &mut IssuedCertificate, case: &mut Case| {
            let event =
                mover.reserve(issued, case, approval.as_ref(), reservation.clone(), &input)?;
            refuse_move(&stops)?;
            Ok(event)
        };

        let result = self
            .store
            .change_certificate(&idempotency, &context, id, &change)
            .await;
        let issued = self
            .note_refused_car(caller, id, &input.seen, result)
            .await?;
        match &issued.state {
            // Officers without an organisation share idempotency keys, so this may be the stored answer to another officer's
            // request.
            CertificateState::Reserved { reservation } if reservation.holder != holder => {
                let until = reservation.until;
                Err(CertificateRefusal::Reserved { until }.into())
            }
            _ => Ok(issued),
        }
    }

    /// Marks a reserved certificate as used when customs clears its car, which is possible only once. This starts the deadline
    /// for deregistering the car.
    pub(crate) async fn consume_certificate(
        &self,
        caller: &Caller,
        request: ConsumeRequest,
    ) -> Result<IssuedCertificate, Error> {
        let ConsumeRequest {
            request_id,
            certificate_id: id,
            reservation_id: reservation,
            input,
            accepts_test,
        } = request;

        self.issuer.ensure_signing_not_blocked()?;
        let approval = self.approve_or_suspend(caller, id).await?;
        let stops = self
            .list_stops_of_move(caller, id, None, accepts_test)
            .await?;

        let context = self.callers.change_context(caller);
        let seen = &input.seen;
        let hashed_fields = (id, reservation, &input.override_reason);
        // If nothing was read on the car, that is left out of the request's hash, so that it equals the one that earlier versions
        // stored.
        let idempotency = if seen.is_empty() {
            self.callers.idempotent_request(
                caller,
                "ConsumeCertificate",
                &request_id,
                &hashed_fields,
            )
        } else {
            self.callers.idempotent_request(
                caller,
                "ConsumeCertificate",
                &request_id,
                &(hashed_fields, seen),
            )
        };

        let mover = self.mover(caller, context.at);
        let change = |issued: &mut IssuedCertificate, case: &mut Case| {
            let event = mover.consume(issued, case, approval.as_ref(), reservation, &input)?;
            refuse_move(&stops)?;
            Ok(event)
        };

        let result = self
            .store
            .change_certificate(&idempotency, &context, id, &change)
            .await;
        self.note_refused_car(caller, id, seen, result).await
    }

    /// Ends a reservation without using the certificate, which can then be reserved again.
    pub(crate) async fn release_reservation(
        &self,
        caller: &Caller,
        request: ReleaseRequest,
    ) -> Result<IssuedCertificate, Error> {
        let ReleaseRequest {
            request_id,
            certificate_id: id,
            reservation_id: reservation,
            reason,
        } = request;

        let context = self.callers.change_context(caller);
        let hashed_fields = (id, reservation, &reason);
        let idempotency = self.callers.idempotent_request(
            caller,
            "ReleaseReservation",
            &request_id,
            &hashed_fields,
        );

        let mover = self.mover(caller, context.at);
        let change = |issued: &mut IssuedCertificate, case: &mut Case| {
            mover.release(issued, case, reservation, &reason)
        };

        self.store
            .change_certificate(&idempotency, &context, id, &change)
            .await
    }

    /// The current trust bundle. Everything signed for all tenants carries the real time, never a sandbox's time.
    pub(crate) async fn trust_bundle(&self) -> Result<Arc<Verifier>, Error> {
        self.issuer
            .current_verifier(self.clock.without_offset().now())
            .await
    }

    /// The current version of a status list. An empty name means the newest list.
    pub(crate) async fn status_list(&self, name: String) -> Result<Arc<SignedStatusList>, Error> {
        let now = self.clock.without_offset().now();
        let list = self.issuer.status_list(&name, now).await?;
        list.ok_or_else(|| CertificateError::StatusListNotFound { name }.into())
    }

    pub(crate) async fn read_log_tile(&self, path: &str) -> Result<Vec<u8>, Error> {
        self.issuer
            .read_tile(path)
            .await?
            .ok_or_else(|| CertificateError::TileNotFound.into())
    }

    pub(crate) async fn log_checkpoint(&self) -> Result<SignedCheckpoint, Error> {
        self.issuer.latest_checkpoint().await
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::certificates::store::tests::issued_certificate;

    #[test]
    fn unreadable_record_fails_the_car_comparison() {
        let issued = issued_certificate();
        let seen = SeenOnCar {
            vin: "LSVWY4180KN246094".to_owned(),
            ..SeenOnCar::default()
        };
        assert!(compare_with_car(&issued, &seen).is_err());
        assert!(
            compare_with_car(&issued, &SeenOnCar::default())
                .unwrap()
                .is_empty()
        );
    }
}
