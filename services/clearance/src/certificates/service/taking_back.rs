//! Takes back a step that was entered by mistake. The caller has checked who may do so.

use tongguan_access::Caller;
use tongguan_storage::IdempotentRequest;
use tongguan_vocabulary::{FieldFault, day_in_china};
use uuid::Uuid;

use super::Certificates;
use crate::cases::store::AuditEvent;
use crate::certificates::store::IssuedCertificate;
use crate::domain::cases::decision::ChangeAfterDecision;
use crate::domain::cases::ground::Ground;
use crate::domain::cases::{Case, State};
use crate::domain::certificates::certificate::{CertificateRefusal, CertificateState};
use crate::domain::licences::Batch;
use crate::error::Error;

impl Certificates {
    /// Revokes the certificates of a licence, and makes its batch wait for a licence again, if
    /// `check` accepts each of its cases.
    pub(crate) async fn take_back_licence(
        &self,
        caller: &Caller,
        batch: Uuid,
        reason: &str,
        check: &(dyn Fn(&Case) -> Result<(), Error> + Sync),
    ) -> Result<Batch, Error> {
        const REVOKED_BECAUSE: &str = "the licence was entered by mistake";

        let context = self.callers.change_context(caller);
        let change = |case: &mut Case, issued: Option<&mut IssuedCertificate>| {
            check(case)?;

            let mut event = AuditEvent::with_reason("LICENCE_TAKEN_BACK", reason);
            let is_closed = case.state.is_closed();
            let has_difference = issued
                .as_deref()
                .is_some_and(IssuedCertificate::has_difference_of_authority);
            if let Some(issued) = issued.filter(|_| !is_closed || case.state == State::Expired) {
                if !is_closed {
                    issued.state.ensure_live()?;
                }
                issued.state = CertificateState::revoked(REVOKED_BECAUSE, context.at);
                // Otherwise a late exit could still use an expired certificate.
                case.record_revocation();
                event = event.with_certificate(issued.id);
            }
            if case.batch == Some(batch) && !is_closed {
                case.take_back_licence();
                // The next certificate would not have the difference. A submission asks an authority.
                if has_difference {
                    case.reopen(&ChangeAfterDecision::question(Ground::DifferenceSeen))?;
                }
            }
            Ok(event)
        };
        self.store.take_back_licence(&context, batch, &change).await
    }

    /// Takes back an exit that the exporter reported itself.
    pub(crate) async fn take_back_reported_exit(
        &self,
        caller: &Caller,
        certificate: Uuid,
    ) -> Result<(), Error> {
        let idempotency = self
            .callers
            .idempotent_request(caller, "BatchTakeBackExits", "", &());
        let check = |case: &Case| {
            if case.state == State::Deregistered {
                return Err(deregistered_error("case_ids"));
            }
            if case.may_have_left_by_authority() {
                return Err(CertificateRefusal::RecordedByAuthority.into());
            }
            Ok(())
        };
        self.take_back_exit(caller, &idempotency, certificate, "", &check)
            .await
    }

    /// Takes back the use of a certificate and the exit of its car, if `check` accepts the case.
    pub(super) async fn take_back_exit(
        &self,
        caller: &Caller,
        idempotency: &IdempotentRequest,
        certificate: Uuid,
        reason: &str,
        check: &(dyn Fn(&Case) -> Result<(), Error> + Sync),
    ) -> Result<(), Error> {
        let context = self.callers.change_context(caller);
        let change = |issued: &mut IssuedCertificate, case: &mut Case| {
            if issued.recorded_arrival().is_some() {
                return Err(CertificateRefusal::Arrived.into());
            }
            check(case)?;
            if case.state == State::Deregistered {
                return Err(deregistered_error("case_id"));
            }

            issued.undo_use()?;
            case.take_back_exit();
            issued.resume_case(case, context.at)?;
            Ok(AuditEvent::with_reason("EXIT_TAKEN_BACK", reason).with_certificate(issued.id))
        };

        self.store
            .undo_certificate_use(idempotency, &context, certificate, &change)
            .await?;
        self.wake_worker.notify_one();
        Ok(())
    }

    pub(crate) async fn take_back_deregistration(
        &self,
        caller: &Caller,
        id: Uuid,
    ) -> Result<(), Error> {
        let reminder_days = self.config.deregistration_reminder_days.clone();
        let now = self.clock.now();

        self.change_deregistered_case(caller, id, move |case, issued| {
            let used_on = issued
                .and_then(|issued| issued.state.used_at())
                .map(day_in_china);
            let left_on = case.way_out.exit().map(|exit| exit.date).or(used_on);
            case.take_back_deregistration(
                left_on.unwrap_or_else(|| day_in_china(now)),
                &reminder_days,
                now,
            );
            AuditEvent::new("DEREGISTRATION_TAKEN_BACK")
        })
        .await
    }

    pub(crate) async fn correct_deregistration(
        &self,
        caller: &Caller,
        id: Uuid,
        document: String,
    ) -> Result<(), Error> {
        self.change_deregistered_case(caller, id, move |case, _| {
            case.record_deregistration_document(&document);
            AuditEvent::with_reason("DEREGISTRATION_CORRECTED", &document)
        })
        .await
    }

    async fn change_deregistered_case(
        &self,
        caller: &Caller,
        id: Uuid,
        change: impl Fn(&mut Case, Option<&IssuedCertificate>) -> AuditEvent + Send + Sync + 'static,
    ) -> Result<(), Error> {
        let context = self.callers.change_context(caller);
        let idempotency = self
            .callers
            .idempotent_request(caller, "CorrectDeregistration", "", &());

        let change = |case: &mut Case, issued: Option<&mut IssuedCertificate>| {
            if case.state != State::Deregistered {
                return Err(Error::invalid_field(
                    "case_id",
                    FieldFault::unmet_condition("names a car that is not deregistered"),
                ));
            }
            Ok(change(case, issued.as_deref()))
        };
        self.store
            .change_case_and_certificate(&idempotency, &context, id, &change)
            .await
            .map(drop)
    }
}

fn deregistered_error(field: &str) -> Error {
    let description = "names a deregistered car: the exporter takes its deregistration back first";
    Error::invalid_field(field, FieldFault::car_deregistered(description))
}
