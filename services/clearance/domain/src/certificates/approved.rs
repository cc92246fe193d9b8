//! The changes of a certificate that bring its car closer to the border. Each takes the judgement's [`Approval`].
//!
//! The car of a certificate that has ended or is suspended is not judged for customs. The certificate's own refusal comes first, so
//! that a missing approval shows only if the case changed meanwhile.

use time::OffsetDateTime;
use uuid::Uuid;

use super::certificate::{CertificateRefusal, CertificateState, Reservation};
use crate::cases::judgement::{Approval, StaleJudgement};
use crate::cases::{Case, Event, IllegalTransition};

/// Why an approved step cannot be taken.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ApprovedStepError {
    /// The certificate does not allow the step.
    #[error(transparent)]
    Certificate(#[from] CertificateRefusal),
    /// The state chart has no such step.
    #[error(transparent)]
    Illegal(#[from] IllegalTransition),
    /// The approval is not for the case as it is now.
    #[error(transparent)]
    Stale(#[from] StaleJudgement),
}

/// Ends the suspension of a certificate.
pub fn reinstate(
    approval: &Approval,
    certificate: &mut CertificateState,
    case: &mut Case,
) -> Result<(), ApprovedStepError> {
    *certificate = certificate.reinstate()?;
    approval.ensure_covers(case)?;
    Ok(case.apply_event(Event::Reinstate)?)
}

/// Reserves a certificate for one export declaration.
pub fn reserve(
    approval: Option<&Approval>,
    certificate: &mut CertificateState,
    case: &mut Case,
    reservation: Reservation,
) -> Result<(), ApprovedStepError> {
    let until = reservation.until;
    *certificate = certificate.reserve(reservation)?;
    approval.ok_or(StaleJudgement)?.ensure_covers(case)?;
    Ok(case.reserve_certificate(until)?)
}

/// Uses a reserved certificate. `reminder_days` are counted back from the deadline for the deregistration.
pub fn consume(
    approval: Option<&Approval>,
    certificate: &mut CertificateState,
    case: &mut Case,
    reservation: Uuid,
    reminder_days: &[u16],
    now: OffsetDateTime,
) -> Result<(), ApprovedStepError> {
    *certificate = certificate.consume(reservation, now)?;
    approval.ok_or(StaleJudgement)?.ensure_covers(case)?;
    Ok(case.record_certificate_use(reminder_days, now)?)
}
