//! Customs corrects its own mistakes: a mistyped declaration number, a use that did not take place.

use time::OffsetDateTime;
use tongguan_access::Caller;
use tongguan_border::Reason;

use super::Certificates;
use super::requests::{CertificateActionRequest, CorrectDeclarationRequest};
use crate::cases::store::AuditEvent;
use crate::certificates::store::IssuedCertificate;
use crate::domain::cases::{Case, Event, State};
use crate::domain::certificates::certificate::{CertificateRefusal, CertificateState};
use crate::error::Error;

impl Certificates {
    /// Corrects a mistyped number of the export declaration under which a certificate was reserved or used.
    pub(crate) async fn correct_declaration(
        &self,
        caller: &Caller,
        request: CorrectDeclarationRequest,
    ) -> Result<IssuedCertificate, Error> {
        let CorrectDeclarationRequest {
            request_id,
            certificate_id: id,
            correct_number,
            reason,
        } = request;

        let context = self.callers.change_context(caller);
        let hashed_fields = (id, &correct_number, &reason);
        let idempotency = self.callers.idempotent_request(
            caller,
            "CorrectDeclaration",
            &request_id,
            &hashed_fields,
        );

        let is_authority = caller.is_authority_officer(&self.config.authorities);

        let tenant = &caller.tenant;
        if let Some(issued) = self.store.find_certificate(tenant, id).await?
            && let Some(case) = self.case_store.find_case(tenant, issued.case).await?
        {
            // The other cars of the licence get the new number too.
            let is_of_other_licence = |reason: &Reason| *reason == Reason::NumberUsed;
            self.ensure_no_conflict(tenant, &case, &correct_number, is_of_other_licence)
                .await?;
        }

        self.store
            .correct_declaration(
                &idempotency,
                &context,
                id,
                &correct_number,
                &reason,
                is_authority,
            )
            .await
    }

    /// Undoes a mistaken use, so that the certificate is live again. If the tenant itself recorded the use and what followed, an
    /// authority takes all of it back, and the certificate is revoked.
    pub(crate) async fn undo_certificate_use(
        &self,
        caller: &Caller,
        request: CertificateActionRequest,
    ) -> Result<IssuedCertificate, Error> {
        let CertificateActionRequest {
            request_id,
            certificate_id: id,
            reason,
        } = request;

        let context = self.callers.change_context(caller);
        let idempotency =
            self.callers
                .idempotent_request(caller, "UndoUse", &request_id, &(id, &reason));

        let is_authority = caller.is_authority_officer(&self.config.authorities);
        let may_annul = self
            .callers
            .authorities()
            .may_annul_export(caller.home_tenant(), &caller.tenant);
        let change = |issued: &mut IssuedCertificate, case: &mut Case| {
            let event = AuditEvent::with_reason("USE_UNDONE", &reason).with_certificate(issued.id);

            let is_past_use = case.state != State::Reserved || issued.recorded_arrival().is_some();
            if may_annul
                && is_past_use
                && case.certificate() == Some(issued.id)
                && case.annul_export()
            {
                issued.state = CertificateState::revoked(&reason, context.at);
                return Ok(event);
            }

            issued.undo_use()?;
            issued
                .border
                .ensure_may_change_reservation_or_use(is_authority)?;
            case.apply_event(Event::UndoUse)?;
            issued.resume_case(case, context.at)?;
            Ok(event)
        };

        let issued = self
            .store
            .undo_certificate_use(&idempotency, &context, id, &change)
            .await?;
        self.wake_worker.notify_one();
        Ok(self.with_expiry_applied(issued))
    }
}

impl IssuedCertificate {
    /// Takes the use from the certificate. The caller then takes it from the case, and calls
    /// [`Self::resume_case`].
    pub(super) fn undo_use(&mut self) -> Result<(), CertificateRefusal> {
        if self.recorded_arrival().is_some() {
            return Err(CertificateRefusal::Arrived);
        }

        self.arrival = None;
        self.state = self.state.undo_use()?;
        Ok(())
    }

    /// What happened after the use was only recorded. Now a problem suspends the certificate, and
    /// a revocation ends its case.
    pub(super) fn resume_case(&mut self, case: &mut Case, at: OffsetDateTime) -> Result<(), Error> {
        case.take_back_customs_values();

        if matches!(self.state, CertificateState::Revoked { .. }) {
            case.apply_event(Event::Invalidate)?;
        } else if let Some(why) = case.suspended_because() {
            self.state = self.state.suspend(why, at)?;
        }
        Ok(())
    }
}
