//! Records that a car left China under its certificate, and that it was deregistered afterwards.

use time::Date;
use tongguan_access::Caller;
use tongguan_rpc::Violations;
use tongguan_storage::IdempotentRequest;
use tongguan_vocabulary::{FieldFault, day_in_china};
use uuid::Uuid;

use super::Certificates;
use super::requests::{CorrectDeclarationRequest, ExitRequest};
use crate::cases::service::rights::{ensure_exporter_of_record, ensure_visible};
use crate::cases::store::AuditEvent;
use crate::certificates::error::CertificateError;
use crate::certificates::store::IssuedCertificate;
use crate::domain::cases::Case;
use crate::domain::cases::exit::VehicleExit;
use crate::domain::cases::ground::Ground;
use crate::domain::certificates::certificate::CertificateState;
use crate::domain::certificates::declaration;
use crate::error::Error;
use crate::licences::error::LicenceError;

impl Certificates {
    /// Records that a car left China under its used or expired certificate, and restarts the deregistration deadline from that day. A
    /// request to record a return is always refused.
    pub(crate) async fn record_exit(
        &self,
        caller: &Caller,
        request: ExitRequest,
    ) -> Result<Case, Error> {
        let ExitRequest {
            request_id,
            case_id,
            exit,
            is_return,
        } = request;

        let context = self.callers.change_context(caller);
        let idempotency = self.callers.idempotent_request(
            caller,
            "RecordExit",
            &request_id,
            &(case_id, &exit, is_return),
        );

        if !is_return
            && let Some(case) = self.case_store.find_case(&caller.tenant, case_id).await?
            && let Some(certificate_id) = case.lapsed_certificate(context.at)
        {
            return self
                .record_late_exit(caller, idempotency, &case, certificate_id, exit)
                .await;
        }

        // The number is compared last, so only an exit that is otherwise in order corrects a mistyped one.
        let store_exit = || {
            self.store_exit(
                caller,
                idempotency.clone(),
                case_id,
                exit.clone(),
                is_return,
            )
        };
        let result = store_exit().await;
        let is_other_number = result.as_ref().is_err_and(|error| {
            matches!(error.downcast_ref(), Some(LicenceError::LicenceRule { .. }))
        });
        if is_other_number
            && self
                .correct_mistyped_number(caller, case_id, &exit.declaration)
                .await?
        {
            return store_exit().await;
        }
        result
    }

    /// Replaces a mistyped declaration number of the case's certificate with this one. Returns false if it is no such
    /// correction.
    async fn correct_mistyped_number(
        &self,
        caller: &Caller,
        case_id: Uuid,
        number: &str,
    ) -> Result<bool, Error> {
        let case = self.case_store.find_case(&caller.tenant, case_id).await?;
        let Some(certificate_id) = case.and_then(|case| case.certificate()) else {
            return Ok(false);
        };

        let issued = self.get_certificate(caller, certificate_id).await?;
        let recorded = issued.state.declaration_number();
        if !recorded.is_some_and(|recorded| declaration::is_correction_of(number, recorded)) {
            return Ok(false);
        }

        let request = CorrectDeclarationRequest {
            request_id: String::new(),
            certificate_id,
            correct_number: number.to_owned(),
            reason: "the exit was recorded under this number".to_owned(),
        };
        self.correct_declaration(caller, request).await?;
        Ok(true)
    }

    async fn store_exit(
        &self,
        caller: &Caller,
        idempotency: IdempotentRequest,
        case_id: Uuid,
        exit: VehicleExit,
        is_return: bool,
    ) -> Result<Case, Error> {
        let context = self.callers.change_context(caller);
        let mover = self.mover(caller, context.at);
        let change = |case: &mut Case, issued: Option<&mut IssuedCertificate>| {
            if is_return {
                return Err(CertificateError::ReturnRefused.into());
            }
            mover.record_exit(issued.as_deref(), case, &exit)
        };

        self.store
            .change_case_and_certificate(&idempotency, &context, case_id, &change)
            .await
    }

    /// Records the exporter's report that an exported car was deregistered in China, which ends its case.
    pub(crate) async fn record_deregistration(
        &self,
        caller: &Caller,
        case_id: Uuid,
        date: Date,
        document: &str,
    ) -> Result<Case, Error> {
        let context = self.callers.change_context(caller);
        // It needs no key: the caller skips a car that is deregistered on this day.
        let idempotency =
            self.callers
                .idempotent_request(caller, "BatchReportDeregistrations", "", &());

        let today = self.clock.today_in_china();
        let change = |case: &mut Case, issued: Option<&mut IssuedCertificate>| {
            ensure_visible(caller, case)?;
            ensure_exporter_of_record(caller, &case.exporter.code)?;
            case.deregister(date)?;
            case.record_deregistration_document(document);

            let certificate_state = issued.map(|issued| &issued.state);
            if let Some(problem) =
                certificate_state.and_then(|state| find_doubt_about_exit(case, state))
            {
                return Err(LicenceError::LicenceRule {
                    problems: vec![FieldFault::exit_not_recorded(problem.to_string())],
                }
                .into());
            }

            let exit_day = case.way_out.exit().map(|exit| (exit.date, "the car left"));
            let use_day = certificate_state
                .and_then(CertificateState::used_at)
                .map(|at| (day_in_china(at), "its certificate was used"));
            check_event_date(date, exit_day.or(use_day), today)?;
            Ok(AuditEvent::with_reason("DEREGISTERED", document))
        };

        self.store
            .change_case_and_certificate(&idempotency, &context, case_id, &change)
            .await
    }
}

/// Why a car may not count as having left. Without an exit, only the use shows that, and a use under no real declaration does not.
pub(crate) fn find_doubt_about_exit(
    case: &Case,
    certificate_state: &CertificateState,
) -> Option<Ground> {
    let number = certificate_state
        .mistyped_declaration_number()
        .filter(|_| case.way_out.exit().is_none())?;
    Some(Ground::ExitInDoubt {
        declaration: number.to_owned(),
    })
}

/// Rejects a date in the future, or one before `earliest`, which is the day and the description of the event that must come
/// first.
pub(crate) fn check_event_date(
    date: Date,
    earliest: Option<(Date, &str)>,
    today: Date,
) -> Result<(), Error> {
    let mut violations = Violations::default();
    violations.check(date <= today, "date", || {
        FieldFault::after_today(date, today)
    });
    if let Some((earliest_day, earlier_event)) = earliest {
        violations.check(date >= earliest_day, "date", || {
            FieldFault::too_early(
                date,
                earliest_day,
                format!("{date} is before {earliest_day}, when {earlier_event}"),
            )
        });
    }
    Ok(violations.finish()?)
}
