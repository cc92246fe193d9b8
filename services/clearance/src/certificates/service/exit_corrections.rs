//! Customs corrects the day or the port of an exit that it recorded, or takes the exit back.

use time::Date;
use tongguan_access::Caller;
use tongguan_vocabulary::{FieldFault, day_in_china};

use super::Certificates;
use super::exits::check_event_date;
use super::requests::{ExitCorrection, TakeBackExitRequest};
use crate::cases::error::CaseError;
use crate::cases::store::AuditEvent;
use crate::certificates::error::CertificateError;
use crate::certificates::store::IssuedCertificate;
use crate::domain::cases::Case;
use crate::domain::cases::exit::VehicleExit;
use crate::domain::certificates::certificate::{CertificateRefusal, CertificateState};
use crate::error::Error;

impl Certificates {
    #[tracing::instrument(skip_all)]
    pub(crate) async fn correct_exit(
        &self,
        caller: &Caller,
        request: ExitCorrection,
    ) -> Result<Case, Error> {
        let context = self.callers.change_context(caller);
        let idempotency = self.callers.idempotent_request(
            caller,
            "CorrectExit",
            &request.request_id,
            &(
                request.case_id,
                request.date,
                &request.port,
                &request.reason,
            ),
        );

        let change = |case: &mut Case, issued: Option<&mut IssuedCertificate>| {
            let recorded = case
                .way_out
                .exit()
                .cloned()
                .ok_or(CertificateError::NoRecordedExit)?;
            if case.may_have_left_by_authority() {
                self.ensure_recording_authority(caller, case)?;
            }

            let corrected = VehicleExit {
                date: request.date.unwrap_or(recorded.date),
                port: request.port.as_ref().unwrap_or(&recorded.port).clone(),
                ..recorded.clone()
            };
            if corrected == recorded {
                let fault = FieldFault::unchanged("the exit has this day and this port already");
                return Err(Error::invalid_field("date", fault));
            }

            if corrected.date != recorded.date {
                self.check_corrected_day(case, issued.as_deref(), corrected.date)?;

                // The use of an expired certificate was dated from the exit.
                if let Some(issued) = issued.filter(|_| case.way_out.is_exit_reported_afterwards())
                {
                    let cleared_at = issued.estimate_time_of_use(corrected.date, context.at);
                    if let CertificateState::Used { at, .. } = &mut issued.state {
                        *at = cleared_at;
                    }
                }
            }

            let description = format!(
                "{} {} → {} {}: {}",
                recorded.date, recorded.port, corrected.date, corrected.port, request.reason
            );
            let reminder_days = &self.config.deregistration_reminder_days;
            case.correct_exit(corrected, reminder_days, context.at);
            Ok(AuditEvent::with_reason("EXIT_CORRECTED", &description))
        };

        self.store
            .change_case_and_certificate(&idempotency, &context, request.case_id, &change)
            .await
    }

    /// The day must lie between the certificate and everything that followed the exit.
    fn check_corrected_day(
        &self,
        case: &Case,
        issued: Option<&IssuedCertificate>,
        day: Date,
    ) -> Result<(), Error> {
        let certified_on = case
            .certified_at()
            .map(|at| (day_in_china(at), "it was certified"));
        check_event_date(day, certified_on, self.clock.today_in_china())?;

        if case.way_out.is_exit_reported_afterwards()
            && let Some(last_day) = case.certificate_last_day().filter(|last| *last < day)
        {
            return Err(CertificateRefusal::ExitAfterLastDay { last_day }.into());
        }

        let arrived_on = issued
            .and_then(IssuedCertificate::recorded_arrival)
            .map(|arrival| day_in_china(arrival.at));
        let next_step_on = arrived_on
            .into_iter()
            .chain(case.way_out.deregistered())
            .min();
        if let Some(latest) = next_step_on.filter(|latest| *latest < day) {
            let description =
                format!("{day} is after {latest}, when the car arrived or was deregistered");
            return Err(Error::invalid_field(
                "date",
                FieldFault::contradictory(description),
            ));
        }
        Ok(())
    }

    #[tracing::instrument(skip_all)]
    pub(crate) async fn take_back_recorded_exit(
        &self,
        caller: &Caller,
        request: TakeBackExitRequest,
    ) -> Result<Case, Error> {
        let TakeBackExitRequest {
            request_id,
            case_id: id,
            reason,
        } = request;
        let idempotency =
            self.callers
                .idempotent_request(caller, "TakeBackExit", &request_id, &(id, &reason));
        let read_case = async || {
            let case = self.case_store.find_case(&caller.tenant, id).await?;
            case.ok_or_else(|| CaseError::NotFound { id }.into())
        };

        let certificate = read_case()
            .await?
            .certificate()
            .ok_or(CertificateError::NoRecordedExit)?;
        let check = |case: &Case| {
            case.way_out
                .exit()
                .ok_or(CertificateError::NoRecordedExit)?;
            if case.may_have_left_by_authority() {
                self.ensure_recording_authority(caller, case)?;
            }
            Ok(())
        };
        self.take_back_exit(caller, &idempotency, certificate, &reason, &check)
            .await?;
        read_case().await
    }

    /// A case notes the authorities that acted on it, but not which of them took which step.
    fn ensure_recording_authority(&self, caller: &Caller, case: &Case) -> Result<(), Error> {
        let office = caller.home_tenant();
        let has_acted = *office == caller.tenant || case.offices.contains(office);
        if caller.is_authority_officer(&self.config.authorities) && has_acted {
            return Ok(());
        }
        Err(CertificateRefusal::RecordedByAuthority.into())
    }
}
