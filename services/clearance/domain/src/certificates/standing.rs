//! The one standing of a permitted car: what follows from its judgement, its certificate and the time.
//!
//! The worker stores it. Guards and pages compute it afresh, so none of them depends on a write
//! path that remembered to tell the worker.

#[cfg(test)]
mod tests;

use time::OffsetDateTime;

use super::approved::ApprovedStepError;
use super::certificate::CertificateState;
use crate::cases::calendar::GuardedTime;
use crate::cases::current_judgement::CurrentJudgement;
use crate::cases::decision::ChangeAfterDecision;
use crate::cases::ground::Ground;
use crate::cases::judgement::{Approval, Judgement};
use crate::cases::{Case, Event, State};

/// How the stored state of a case differs from what its records say now.
#[derive(Debug, Clone)]
pub enum Standing {
    /// The stored state is right. That may be a suspension.
    Holds,
    /// The case has no certificate, and must be submitted again.
    Reopen(ChangeAfterDecision),
    /// The certificate must be suspended. A used one only gets the change recorded.
    Suspend(ChangeAfterDecision),
    /// The recorded change is gone.
    Reinstate(Approval),
    /// The last day of the certificate has passed, or would have if it were issued now.
    Lapse,
    /// That day has passed only by a jump of the clock, so the case does not end yet.
    HeldByClock,
}

/// Everything from which the standing of a car follows.
#[derive(Debug, Clone, Copy)]
pub struct StandingInput<'a> {
    /// The case as it is stored.
    pub case: &'a Case,
    /// The state of its certificate.
    pub certificate: Option<&'a CertificateState>,
    /// `None` if the car was not judged, as during an outage.
    pub judgement: Option<&'a Judgement>,
    /// What the rules said last. It counts only without a judgement.
    pub stored_judgement: Option<&'a CurrentJudgement>,
    /// The time.
    pub time: GuardedTime,
}

impl<'a> StandingInput<'a> {
    /// For the question whether the time has ended a case.
    pub fn without_judgement(case: &'a Case, time: GuardedTime) -> Self {
        Self {
            case,
            certificate: None,
            judgement: None,
            stored_judgement: None,
            time,
        }
    }

    /// `None` if nothing is known for or against the car.
    fn find_verdict(&self) -> Option<Result<Approval, ChangeAfterDecision>> {
        if let Some(judgement) = self.judgement {
            return Some(judgement.approve(self.case));
        }

        // An outage does not give a car its last day back. A recorded change may know more than this.
        let last_day = self.stored_judgement?.ship_by?;
        let is_missed = last_day < self.time.today()
            && self.certificate.is_some_and(CertificateState::is_usable);
        is_missed.then(|| {
            Err(ChangeAfterDecision::export_ban(Ground::MissedLastDay {
                last_day,
            }))
        })
    }
}

/// Finds the standing of a car.
pub fn find_standing(input: StandingInput<'_>) -> Standing {
    let StandingInput { case, time, .. } = input;
    let verdict = input.find_verdict();
    let is_banned = matches!(&verdict, Some(Err(change)) if change.bans_export);

    match case.state {
        State::Ready | State::Licensed => {
            let expiry = case.certificate_expiry();
            match verdict {
                _ if time.is_in_jump(expiry) && !is_banned => Standing::HeldByClock,
                Some(Err(change)) => Standing::Reopen(change),
                _ if time.has_passed(expiry) => Standing::Lapse,
                _ => Standing::Holds,
            }
        }
        State::Certified | State::Reserved => {
            let expiry = case
                .certificate_until()
                .filter(|_| !case.way_out.is_certificate_used());
            match compare_with_certificate(input, verdict) {
                // A banned car must not be valid again when the clock is corrected.
                suspension @ Standing::Suspend(_) if time.is_in_jump(expiry) && is_banned => {
                    suspension
                }
                _ if time.is_in_jump(expiry) => Standing::HeldByClock,
                _ if time.has_passed(expiry) => Standing::Lapse,
                standing => standing,
            }
        }
        // Nothing calls a car back, but it must not stay accused of what is gone.
        State::Exited => match compare_with_certificate(input, verdict) {
            cleared @ Standing::Reinstate(_) => cleared,
            _ => Standing::Holds,
        },
        _ => Standing::Holds,
    }
}

/// The standing of a certified car, if its last day is left aside.
fn compare_with_certificate(
    input: StandingInput<'_>,
    verdict: Option<Result<Approval, ChangeAfterDecision>>,
) -> Standing {
    let case = input.case;
    let is_usable = match input.certificate {
        Some(CertificateState::Live | CertificateState::Reserved { .. }) => true,
        Some(CertificateState::Suspended { .. } | CertificateState::Used { .. }) => false,
        _ => return Standing::Holds,
    };

    match verdict {
        Some(Err(change)) if is_usable || !case.has_recorded(&change) => Standing::Suspend(change),
        Some(Ok(approval)) if !is_usable && case.is_suspended() => Standing::Reinstate(approval),
        _ => Standing::Holds,
    }
}

/// Applies [`Standing::Suspend`], to the stored records or to a copy. This also ends a reservation.
pub fn suspend(
    change: &ChangeAfterDecision,
    certificate: &mut CertificateState,
    case: &mut Case,
    now: OffsetDateTime,
) -> Result<(), ApprovedStepError> {
    if !matches!(certificate, CertificateState::Used { .. }) {
        *certificate = certificate.suspend(&change.reason, now)?;
        case.apply_event(Event::Suspend)?;
    }
    case.record_change_after_decision(change);
    Ok(())
}
