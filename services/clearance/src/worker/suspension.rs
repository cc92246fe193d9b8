//! Effects of a re-evaluation on a certificate: suspension, reinstatement, or the end of its case by deregistration.

use time::Date;

use tongguan_vocabulary::day_in_china;
use uuid::Uuid;

use super::Worker;
use crate::cases::domain::Case;
use crate::cases::domain::decision::ChangeAfterDecision;
use crate::cases::domain::ground::Ground;
use crate::cases::service::judge::reevaluation::ApprovedCase;
use crate::cases::store::AuditEvent;
use crate::cases::store::claim::CaseClaim;
use crate::certificates::domain::approved;
use crate::certificates::domain::certificate::CertificateState;
use crate::certificates::service::approval::suspend_certificate;
use crate::certificates::service::exits::find_doubt_about_exit;
use crate::certificates::store::IssuedCertificate;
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
        let Some((_, certificate_state)) = self.current_certificate_state(claim, case).await?
        else {
            return Ok(());
        };
        let Some(used_at) = certificate_state.used_at() else {
            return Ok(());
        };

        let exit_day = case
            .exit
            .as_ref()
            .map_or_else(|| day_in_china(used_at), |exit| exit.date);
        let too_early = (day < exit_day).then_some(Ground::DeregisteredBeforeExit {
            deregistered: day,
            exit: exit_day,
        });
        if let Some(ground) = too_early.or_else(|| find_doubt_about_exit(case, &certificate_state))
        {
            return self
                .suspend_case(claim, case, &ChangeAfterDecision::question(ground))
                .await;
        }

        let deregister = |case: &mut Case| {
            case.deregister(day)?;
            Ok(AuditEvent::with_reason(
                "DEREGISTERED",
                "as the registry has it",
            ))
        };
        self.change_case(claim, &deregister).await
    }

    /// Suspends the certificate. If it was already used, only an event is recorded.
    pub(super) async fn suspend_case(
        &self,
        claim: &CaseClaim,
        case: &Case,
        change: &ChangeAfterDecision,
    ) -> Result<(), Error> {
        let reason = change.reason.as_str();
        let is_same_reason = case.suspended_because.as_deref() == Some(reason);
        let Some((id, certificate_state)) = self.current_certificate_state(claim, case).await?
        else {
            return Ok(());
        };

        // Officers may have settled this very reason while the car was judged. Their decision is the later one.
        if is_same_reason && certificate_state.is_usable() && self.is_reinstated(claim).await? {
            return Ok(());
        }

        // The certificate may only seem expired, by a clock that is ahead. It must not be valid again when the clock is corrected.
        let is_valid_before_jump = certificate_state == CertificateState::Expired
            && self.is_in_clock_jump(case.certificate_until).await?;

        match certificate_state {
            CertificateState::Expired
                if is_valid_before_jump && change.bans_export && !is_same_reason =>
            {
                self.store_suspension(claim, id, change).await
            }
            CertificateState::Used { .. } if !is_same_reason => {
                let record = |case: &mut Case| {
                    case.record_change_after_decision(change);
                    Ok(
                        AuditEvent::with_reason("EVIDENCE_CHANGED_AFTER_USE", reason)
                            .with_certificate(id),
                    )
                };
                self.change_case(claim, &record).await
            }
            // The certificate is already suspended for this reason. Only a change of `bans_export` would need a write.
            CertificateState::Suspended { .. }
                if is_same_reason && case.barred == change.bans_export =>
            {
                Ok(())
            }
            CertificateState::Live
            | CertificateState::Reserved { .. }
            | CertificateState::Suspended { .. } => self.store_suspension(claim, id, change).await,
            _ => Ok(()),
        }
    }

    async fn store_suspension(
        &self,
        claim: &CaseClaim,
        id: Uuid,
        change: &ChangeAfterDecision,
    ) -> Result<(), Error> {
        let context = self.callers.system_context(&claim.tenant);
        let suspend = |issued: &mut IssuedCertificate, case: &mut Case| {
            suspend_certificate(issued, case, change, context.at)
        };
        self.certificate_store
            .change_claimed_certificate(claim, &context, id, &suspend)
            .await
    }

    /// True if the stored case has no reason for a suspension any more.
    async fn is_reinstated(&self, claim: &CaseClaim) -> Result<bool, Error> {
        let stored = self.queue.load_claimed_cases(vec![claim.clone()]).await?;
        Ok(stored
            .iter()
            .any(|(_, tracked)| tracked.case.suspended_because.is_none()))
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

        let record = |case: &mut Case| {
            // The certificate may have ended since the case was read.
            let has_certificate = case.is_certified();
            let certificate = case
                .certificate
                .filter(|_| has_certificate)
                .ok_or(Error::LeaseLost { id: case.id })?;
            inspection.clone_into(&mut case.inspection_to_confirm);
            Ok(AuditEvent::with_reason(kind, reason).with_certificate(certificate))
        };
        self.change_case(claim, &record).await
    }

    /// Reinstates a suspended certificate once the reason is gone.
    pub(super) async fn reinstate_certificate(
        &self,
        claim: &CaseClaim,
        case: &Case,
        approved_case: &ApprovedCase,
    ) -> Result<(), Error> {
        let Some((id, CertificateState::Suspended { reason, .. })) =
            self.current_certificate_state(claim, case).await?
        else {
            return Ok(());
        };

        // After a loss of data, the reason may only be forgotten. An officer can still reinstate the certificate.
        if self.may_have_lost_evidence(&claim.tenant).await? {
            return Ok(());
        }

        let change = |issued: &mut IssuedCertificate, case: &mut Case| {
            approved::reinstate(&approved_case.approval, &mut issued.state, case)?;
            case.inspection_to_confirm
                .clone_from(&approved_case.inspection_to_confirm);
            let why = format!("gone: {reason}");
            Ok(AuditEvent::with_reason("CERTIFICATE_REINSTATED", &why).with_certificate(issued.id))
        };
        let context = self.callers.system_context(&claim.tenant);
        self.certificate_store
            .change_claimed_certificate(claim, &context, id, &change)
            .await
    }

    /// The id of the case's certificate, and its state as of now. `None` if the case has no certificate.
    async fn current_certificate_state(
        &self,
        claim: &CaseClaim,
        case: &Case,
    ) -> Result<Option<(Uuid, CertificateState)>, Error> {
        let Some(id) = case.certificate else {
            return Ok(None);
        };
        let issued = self
            .certificate_store
            .find_certificate(&claim.tenant, id)
            .await?;
        let now = self.clock.now();
        Ok(issued.map(|issued| (id, issued.state.as_of(now, issued.expires_at))))
    }
}
