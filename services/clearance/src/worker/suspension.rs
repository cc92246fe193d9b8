//! Effects of a re-evaluation on a certificate: suspension, reinstatement, or the end of its case by deregistration.

use time::Date;
use tongguan_vocabulary::day_in_china;

use super::Worker;
use crate::cases::error::CaseError;
use crate::cases::store::AuditEvent;
use crate::cases::store::claim::CaseClaim;
use crate::certificates::error::CertificateError;
use crate::certificates::service::exits::find_doubt_about_exit;
use crate::certificates::service::standing::suspend_certificate;
use crate::certificates::store::{CertificateChange, IssuedCertificate};
use crate::domain::cases::Case;
use crate::domain::cases::decision::ChangeAfterDecision;
use crate::domain::cases::ground::Ground;
use crate::domain::cases::judgement::{Approval, CaseStamp};
use crate::domain::certificates::approved;
use crate::error::Error;

impl Worker {
    /// Ends the case of a car that the registry shows as deregistered on `day`, if its certificate was used. A deregistration
    /// before the car left, or while that is in doubt, is only reported as a change of evidence, and the case stays open.
    pub(super) async fn handle_deregistration(
        &self,
        claim: &CaseClaim,
        case: &Case,
        day: Date,
    ) -> Result<(), Error> {
        let mut certificates = self
            .certificate_store
            .find_current_certificates(&[case])
            .await?;
        let Some(certificate_state) = certificates.remove(&case.id).map(|issued| issued.state)
        else {
            return Ok(());
        };
        let Some(used_at) = certificate_state.used_at() else {
            return Ok(());
        };

        let exit_day = case
            .way_out
            .exit()
            .map_or_else(|| day_in_china(used_at), |exit| exit.date);
        let too_early = (day < exit_day).then_some(Ground::DeregisteredBeforeExit {
            deregistered: day,
            exit: exit_day,
        });
        if let Some(ground) = too_early.or_else(|| find_doubt_about_exit(case, &certificate_state))
        {
            let change = ChangeAfterDecision::question(ground);
            if !case.has_recorded(&change) {
                self.suspend_case(claim, case, &change).await?;
            }
            return Ok(());
        }

        let deregister = |case: &mut Case| {
            case.deregister(day)?;
            Ok(AuditEvent::with_reason(
                "DEREGISTERED",
                "as the registry has it",
            ))
        };
        self.change_case(claim, case, &deregister).await
    }

    /// Suspends the certificate of a case as it was `judged`. If the certificate was already used, only an event is recorded.
    pub(super) async fn suspend_case(
        &self,
        claim: &CaseClaim,
        judged: &Case,
        change: &ChangeAfterDecision,
    ) -> Result<(), Error> {
        let suspend = |issued: &mut IssuedCertificate, case: &mut Case| {
            suspend_certificate(issued, case, change, self.clock.now())
        };
        self.change_certificate(claim, judged, &suspend).await
    }

    /// Records the id of the inspection whose values its body is asked to confirm. An empty `inspection` records that the request
    /// has ended. The certificate stays valid either way.
    pub(super) async fn record_inspection_to_confirm(
        &self,
        claim: &CaseClaim,
        case: &Case,
        inspection: &str,
    ) -> Result<(), Error> {
        let (kind, reason) = if inspection.is_empty() {
            ("INSPECTION_CONFIRMED", &*case.inspection_to_confirm)
        } else {
            ("INSPECTION_TO_CONFIRM", inspection)
        };

        let Some(certificate) = case.certificate().filter(|_| case.is_certified()) else {
            return Ok(());
        };

        let record = |case: &mut Case| {
            inspection.clone_into(&mut case.inspection_to_confirm);
            Ok(AuditEvent::with_reason(kind, reason).with_certificate(certificate))
        };
        self.change_case(claim, case, &record).await
    }

    /// Reinstates a suspended certificate once the reason is gone. A used one only loses its recorded change.
    pub(super) async fn reinstate_certificate(
        &self,
        claim: &CaseClaim,
        case: &Case,
        approval: &Approval,
        inspection_to_confirm: &str,
    ) -> Result<(), Error> {
        // After a loss of data, the reason may only be forgotten. An officer can still reinstate the certificate.
        if self.may_have_lost_evidence(&claim.tenant).await? {
            return Ok(());
        }

        let reinstate = |issued: &mut IssuedCertificate, case: &mut Case| {
            let why = format!("gone: {}", case.suspended_because().unwrap_or_default());
            let kind = if case.way_out.is_certificate_used() {
                approval.ensure_covers(case)?;
                case.clear_change_after_decision();
                "EVIDENCE_CLEARED_AFTER_USE"
            } else {
                approved::reinstate(approval, &mut issued.state, case)?;
                inspection_to_confirm.clone_into(&mut case.inspection_to_confirm);
                "CERTIFICATE_REINSTATED"
            };
            Ok(AuditEvent::with_reason(kind, &why).with_certificate(issued.id))
        };
        self.change_certificate(claim, case, &reinstate).await
    }

    /// Changes the certificate of a claimed case in the name of the service. The case may have been
    /// edited since it was `judged`, because no edit may delay a suspension or an expiry.
    pub(super) async fn change_certificate(
        &self,
        claim: &CaseClaim,
        judged: &Case,
        change: CertificateChange<'_>,
    ) -> Result<(), Error> {
        let Some(id) = judged.certificate() else {
            return Ok(());
        };
        let stamp = CaseStamp::of(judged);
        let change = |issued: &mut IssuedCertificate, case: &mut Case| {
            stamp.ensure_matches(case)?;
            change(issued, case)
        };
        let context = self.callers.system_context(&claim.tenant);
        let store = &self.certificate_store;

        match store
            .change_claimed_certificate(claim, &context, id, &change)
            .await
        {
            // Another caller has changed the certificate or its standing, so the car is judged again.
            Err(error)
                if matches!(error.downcast_ref(), Some(CertificateError::Refused(_)))
                    || matches!(error.downcast_ref(), Some(CaseError::Stale(_))) =>
            {
                Err(CaseError::WriteConflict { id: claim.id }.into())
            }
            result => result,
        }
    }
}
