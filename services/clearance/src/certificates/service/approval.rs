//! Judges the car before its certificate is checked, reserved, used or amended. The worker learns of changes only seconds later.

use time::OffsetDateTime;
use tongguan_access::Caller;
use tongguan_vocabulary::day_in_china;
use uuid::Uuid;

use super::Certificates;
use crate::cases::domain::decision::ChangeAfterDecision;
use crate::cases::domain::judgement::Approval;
use crate::cases::domain::{Case, Event};
use crate::cases::store::{AuditEvent, ChangeContext};
use crate::certificates::store::IssuedCertificate;
use crate::error::Error;

impl Certificates {
    /// Judges the car of a usable certificate, and suspends the certificate if anything stands against the car. `None` if the
    /// certificate is not usable afterwards. `caller` must already act within the owning tenant.
    pub(super) async fn approve_or_suspend(
        &self,
        caller: &Caller,
        id: Uuid,
    ) -> Result<Option<Approval>, Error> {
        let tenant = &caller.tenant;
        let now = self.clock.now();
        let is_usable = |issued: &IssuedCertificate| {
            issued
                .state
                .clone()
                .as_of(now, issued.expires_at)
                .is_usable()
        };

        let issued = self.store.find_certificate(tenant, id).await?;
        let Some(issued) = issued.filter(is_usable) else {
            return Ok(None);
        };
        let Some(case) = self.case_store.find_case(tenant, issued.case).await? else {
            return Ok(None);
        };

        let judgement = self
            .judge
            .judge_for_action(tenant, &case, day_in_china(now))
            .await?;
        let change = match judgement.approve(&case) {
            Ok(approval) => return Ok(Some(approval)),
            Err(change) => change,
        };

        let context = ChangeContext {
            at: now,
            ..self.callers.system_context(tenant)
        };
        let idempotency = self.callers.idempotent_request(caller, "Suspend", "", &id);
        let suspend = |issued: &mut IssuedCertificate, case: &mut Case| {
            suspend_certificate(issued, case, &change, now)
        };

        match self
            .store
            .change_certificate(&idempotency, &context, id, &suspend)
            .await
        {
            // Another call may have changed the certificate meanwhile. The next step of the caller checks its new state.
            Ok(_) | Err(Error::Certificate(_) | Error::Illegal(_)) => Ok(None),
            Err(error) => Err(error),
        }
    }
}

/// Suspends a certificate and its case. This also ends a reservation.
pub(crate) fn suspend_certificate(
    issued: &mut IssuedCertificate,
    case: &mut Case,
    change: &ChangeAfterDecision,
    at: OffsetDateTime,
) -> Result<AuditEvent, Error> {
    issued.state = issued.state.suspend(&change.reason, at)?;
    case.apply_event(Event::Suspend)?;
    case.record_change_after_decision(change);
    Ok(
        AuditEvent::with_reason("CERTIFICATE_SUSPENDED", &change.reason)
            .with_certificate(issued.id),
    )
}
