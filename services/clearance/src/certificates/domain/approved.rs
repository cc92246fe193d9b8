//! The changes of a certificate that bring its car closer to the border. Each takes the judgement's [`Approval`].

use super::certificate::{CertificateRefusal, CertificateState};
use crate::cases::domain::judgement::{Approval, StaleJudgement};
use crate::cases::domain::{Case, Event, IllegalTransition};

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
