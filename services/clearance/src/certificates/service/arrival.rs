//! Customs of the destination country records that a certificate was presented with its car, or
//! takes that back.

use time::OffsetDateTime;
use tongguan_access::{Caller, Role};
use tongguan_certificate::{Reason, SeenOnCar, Side};
use tongguan_vocabulary::FieldFault;
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::abroad::{caller_country, ensure_not_stolen};
use super::requests::{ArrivalRequest, CertificateActionRequest};
use super::reservations::office_name;
use super::stops::refuse_move;
use super::verified::{ExportRecord, PresentedCertificate, Verification, Verifications, Viewer};
use crate::cases::store::AuditEvent;
use crate::certificates::error::CertificateError;
use crate::certificates::store::IssuedCertificate;
use crate::domain::cases::Case;
use crate::domain::cases::RecordId;
use crate::domain::certificates::car::match_results_by_field;
use crate::domain::certificates::car::{Arrival, CarComparison};
use crate::domain::certificates::certificate::CertificateRefusal;
use crate::error::Error;

impl Verifications {
    /// Records that an exported car arrived, when customs at its destination presents the certificate. This is possible once, and
    /// not for a stolen car.
    pub(crate) async fn record_arrival(
        &self,
        caller: &Caller,
        request: ArrivalRequest,
    ) -> Result<ExportRecord, Error> {
        let ArrivalRequest {
            request_id,
            presented,
            seen,
            accepts_test,
        } = request;

        self.issuer.ensure_signing_not_blocked()?;

        let mut verified = self.verify_abroad(caller, &presented, &seen).await;
        self.add_background(&mut verified);
        self.issuer.knowledge.ensure_not_held().await?;
        let reason = verified.report.reason;
        let id = verified.id.unwrap_or_default();
        let has_arrived = verified
            .exported
            .as_ref()
            .is_some_and(|export| export.arrival.is_some());
        // The certificate must be that of an exported car. One that has arrived already passes too, so that a repeated request
        // gets its stored answer.
        if !has_arrived && reason != Reason::Exported {
            return Err(verification_to_error(verified));
        }

        let owner = self.authorize_importing_office(caller, id).await?;
        self.ensure_presented_at_destination(caller, &verified)
            .await?;
        ensure_not_stolen(&verified)?;
        if let Some(background) = &verified.background
            && !(accepts_test || verified.accepts_test)
        {
            refuse_move(&background.list_test_refusals())?;
        }

        let is_attested = owner.tenant != caller.tenant;
        let caller = &owner;
        let context = self.callers.change_context(caller);
        let idempotency =
            self.callers
                .idempotent_request(caller, "RecordArrival", &request_id, &(id, &seen));
        let arrival = build_arrival(caller, context.at);
        let change = |issued: &mut IssuedCertificate, case: &mut Case| {
            match &issued.arrival {
                Some(earlier) if earlier.is_on_record() => {
                    return Err(CertificateRefusal::Presented.into());
                }
                Some(_) => return Err(CertificateRefusal::ArrivalTakenBack.into()),
                None => {}
            }
            case.has_attested_arrival = is_attested;
            issued.arrival = Some(arrival.clone());
            Ok(AuditEvent::with_reason("ARRIVED", &arrival.country).with_certificate(issued.id))
        };

        let issued = self
            .store
            .change_certificate_notes(&idempotency, &context, id, &change)
            .await?;
        ExportRecord::from_certificate(&issued).ok_or_else(|| CertificateError::NotUsed.into())
    }

    /// Takes back the arrival of a car that did not arrive, and the result of its import. Returns
    /// no export if the certificate was revoked after its use.
    #[tracing::instrument(skip_all)]
    pub(crate) async fn take_back_arrival(
        &self,
        caller: &Caller,
        request: CertificateActionRequest,
    ) -> Result<Option<ExportRecord>, Error> {
        let CertificateActionRequest {
            request_id,
            certificate_id: id,
            reason,
        } = request;
        let caller = &self.authorize_importing_office(caller, id).await?;

        let context = self.callers.change_context(caller);
        let idempotency =
            self.callers
                .idempotent_request(caller, "TakeBackArrival", &request_id, &(id, &reason));
        let change = |issued: &mut IssuedCertificate, case: &mut Case| {
            let arrival = issued
                .arrival
                .as_mut()
                .filter(|arrival| arrival.is_on_record());
            let arrival = arrival.ok_or(CertificateError::NoRecordedArrival)?;
            if !is_recording_office(caller, arrival, case) {
                return Err(CertificateRefusal::ArrivedAtOtherOffice.into());
            }

            arrival.taken_back_at = Some(context.at);
            arrival.imported = None;
            case.has_attested_arrival = false;
            Ok(AuditEvent::with_reason("ARRIVAL_TAKEN_BACK", &reason).with_certificate(issued.id))
        };

        let issued = self
            .store
            .change_certificate_notes(&idempotency, &context, id, &change)
            .await?;
        Ok(ExportRecord::from_certificate(&issued))
    }

    /// Verifies a certificate on the importing side, in the caller's country.
    pub(super) async fn verify_abroad(
        &self,
        caller: &Caller,
        presented: &PresentedCertificate,
        seen: &SeenOnCar,
    ) -> Verification {
        let viewer = Viewer {
            caller: Some(caller),
            side: Side::Import,
            country: caller_country(caller),
            accepts_test: false,
        };
        self.verify_certificate(viewer, presented, seen).await
    }

    /// Returns a caller that acts within the tenant that owns the certificate, if the caller is importing customs or an
    /// authority's officer. Anybody else from another tenant gets NotFound.
    pub(super) async fn authorize_importing_office(
        &self,
        caller: &Caller,
        id: Uuid,
    ) -> Result<Caller, Error> {
        let not_found = || Error::from(CertificateError::NotFound { id });
        let owner = self
            .case_store
            .find_owning_tenant(RecordId::Certificate(id))
            .await?
            .ok_or_else(not_found)?;
        self.act_as_importing_office(caller, &owner)
            .ok_or_else(not_found)
    }

    /// The caller as it acts on a certificate of the tenant `owner`; `None` if it may not.
    pub(super) fn act_as_importing_office(
        &self,
        caller: &Caller,
        owner: &Tenant,
    ) -> Option<Caller> {
        if *owner == caller.tenant {
            return Some(caller.clone());
        }

        let is_importing_customs = caller.has_role(Role::CustomsOfficer)
            && self.config.importing_authorities.contains(&caller.tenant);
        let is_authority = caller.is_authority_officer(&self.config.authorities);
        (!owner.is_sandbox() && (is_importing_customs || is_authority))
            .then(|| caller.acting_in_tenant(owner.clone()))
    }
}

/// The arrival that the caller's office records now.
pub(super) fn build_arrival(caller: &Caller, at: OffsetDateTime) -> Arrival {
    Arrival {
        office: office_name(caller),
        by_organisation: caller.organisation.is_some(),
        at,
        country: caller.region.clone().unwrap_or_default(),
        imported: None,
        taken_back_at: None,
    }
}

/// If the arrival names no organisation, its office is all officers of that tenant and country.
/// `caller` must already act within the owning tenant.
fn is_recording_office(caller: &Caller, arrival: &Arrival, case: &Case) -> bool {
    if arrival.by_organisation {
        return arrival.office == office_name(caller);
    }

    let is_same_tenant = match arrival.office.split_once('/') {
        Some((tenant, _)) => tenant == caller.home_tenant().as_str(),
        // Early versions stored no office.
        None => caller.office.is_some() || !case.has_attested_arrival,
    };
    is_same_tenant && arrival.country == caller.region.as_deref().unwrap_or_default()
}

/// Converts a failed verification abroad into the error that tells customs why the arrival cannot be recorded.
pub(super) fn verification_to_error(verified: Verification) -> Error {
    let state = match verified.report.reason {
        Reason::OtherCar => {
            let mut car = CarComparison::default();
            car.record_results(match_results_by_field(&verified.report.comparisons));
            let fields = car.differing_fields();
            return CertificateRefusal::OtherCar { fields }.into();
        }
        Reason::NotExported => return CertificateError::NotUsed.into(),
        Reason::StatusUnavailable => {
            let id = verified.id.unwrap_or_default();
            let unknown = Error::from(CertificateError::NotFound { id });
            return verified.failure.unwrap_or(unknown);
        }
        Reason::Revoked => "REVOKED",
        Reason::Suspended => "SUSPENDED",
        Reason::Superseded => "SUPERSEDED",
        other => {
            let description = format!("is not a valid certificate: {}", other.code());
            return Error::invalid_field("presented", FieldFault::unmet_condition(description));
        }
    };
    CertificateRefusal::NotLive { state }.into()
}
