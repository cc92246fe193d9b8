//! Steps that a case allows: those of the state chart, less the ones that the case itself rules out.

use super::Case;
use crate::cases::decision::{Decision, DecisionOutcome};
use crate::cases::state_chart::{Event, Transition, allowed_transitions};

/// Why people may not permit an export, although the state chart has this step.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum PermissionObstacle {
    /// The evidence changed after the decision, so nobody can permit the export on the old evidence.
    #[error(
        "the evidence changed after the decision ({why}): the exporter must submit the case again"
    )]
    EvidenceChanged {
        /// The new evidence, as one sentence.
        why: String,
    },
    /// An officer cannot permit an export that a rule prohibits.
    #[error(
        "a rule prohibits this export: remove its cause and submit again; only two officers of an authority can override a legal ban"
    )]
    RuleProhibits,
    /// A ban is no open question, so no officer can reinstate the certificate.
    #[error(
        "no officer can reinstate this certificate while the ban lasts ({why}): remove its cause, or revoke the certificate as a clerical error with InvalidateCertificate and open a new case, for example for another destination"
    )]
    CertifiedCarBanned {
        /// The ban, as one sentence.
        why: String,
    },
    /// An officer alone cannot waive a requirement of the licence.
    #[error(
        "the licence's requirements are not met ({rules}); an officer alone cannot waive them: meet them, or let two officers decide with OverrideDecision"
    )]
    RequirementNotMet {
        /// The rules that are not met.
        rules: String,
    },
    /// Officers of the exporter's tenant never lift a legal ban.
    #[error(
        "the law prohibits this export, and officers of the exporter's tenant cannot lift a ban: remove its cause and submit again, or ask two officers of an authority"
    )]
    LegalBan,
    /// Only an authority lifts its own stop order.
    #[error(
        "an authority refused this car or revoked its certificate: only two officers of an authority can lift that, with OverrideDecision"
    )]
    StoppedByAuthority,
    /// Only an authority settles its own officer's proposal.
    #[error(
        "an authority's officer has proposed to refuse this car: only an authority's officer can decide it now"
    )]
    RefusalProposedByAuthority,
    /// An authority's ban is lifted in the registry.
    #[error(
        "an authority has barred this car in the registry: ask it to lift the bar there, then submit again"
    )]
    BarredByAuthority,
    /// The matter is for an authority's officer.
    #[error(
        "an authority's officer must decide this ({matter}); an installation without an authority sets clearance.service.no_authority"
    )]
    AuthorityRequired {
        /// What is to be decided.
        matter: String,
    },
    /// One officer is not enough.
    #[error("two officers must decide this ({matter}): use OverrideDecision")]
    TwoOfficersRequired {
        /// What is to be decided.
        matter: String,
    },
    /// One officer is not enough to record this licence.
    #[error("{matter}: a second officer must record the same licence")]
    SecondRecordingRequired {
        /// What is doubted.
        matter: String,
    },
    /// Nothing new supports the permission.
    #[error(
        "{matter}, and the case has no new document since: upload its file with UploadDocumentFile, attach it with AttachDocument, then decide again"
    )]
    NewDocumentRequired {
        /// What the document must answer.
        matter: String,
    },
    /// An amendment would change what the licence names.
    #[error(
        "the car now differs from its licence in {values}, which only the licensing authority can amend: ask it, or revoke the certificate as a clerical error with InvalidateCertificate and open a new case"
    )]
    NamedByLicence {
        /// The changed values.
        values: String,
    },
    /// An amendment would confirm a change without a new document.
    #[error(
        "{fact} was changed in the exporter's favour: ask an authority to amend the certificate, or revoke it as a clerical error with InvalidateCertificate and open a new case with a new document"
    )]
    AmendmentFavoursExporter {
        /// The changed fact.
        fact: String,
    },
    /// Nobody confirms their own correction.
    #[error("you prepared this case or changed {fact}: another officer must confirm the change")]
    OfficerIsAuthor {
        /// The changed fact.
        fact: String,
    },
}

impl Case {
    /// The transitions of the state chart that this case allows now, given its decision, batch and pending override.
    pub fn allowed_next_steps(&self) -> impl Iterator<Item = &'static Transition> {
        allowed_transitions(self.state, self.history())
            .filter(move |row| self.allows_event(row.event))
    }

    /// Fails if `event` is an officer's permission to export and the case rules it out. One officer cannot overrule a ban or an
    /// unmet requirement, and nobody can permit on outdated evidence. Other events always pass.
    pub fn ensure_officers_may_permit(&self, event: Event) -> Result<(), PermissionObstacle> {
        let is_single_officer = event == Event::OfficerReady;
        if !is_single_officer && event != Event::OverriddenReady {
            return Ok(());
        }

        let decision = self.decision.as_ref();
        if is_single_officer && (self.is_barred() || decision.is_some_and(Decision::is_prohibited))
        {
            return Err(PermissionObstacle::RuleProhibits);
        }

        // A permission would keep the old evidence, and the next re-evaluation would find the same change and reopen the case.
        if let Some(why) = self.suspended_because().map(str::to_owned) {
            return Err(PermissionObstacle::EvidenceChanged { why });
        }
        if self.has_unjudged_paper_report() {
            let why = "the inspection report was replaced".to_owned();
            return Err(PermissionObstacle::EvidenceChanged { why });
        }

        let unmet = decision.map_or_default(Decision::requirements_one_officer_cannot_waive);
        if is_single_officer && !unmet.is_empty() {
            let rules = unmet.join(", ");
            return Err(PermissionObstacle::RequirementNotMet { rules });
        }
        Ok(())
    }

    /// Whether the case's own data allows an event that the state chart has for its state.
    fn allows_event(&self, event: Event) -> bool {
        let is_suspended = self.is_suspended();
        let pending_override = self.officer_answers.pending_override();
        // A second officer can only confirm the outcome that the first one proposed.
        let fits_pending_override = |outcome: DecisionOutcome| {
            pending_override.is_none_or(|proposal| proposal.outcome == outcome)
        };

        match event {
            Event::OverriddenReady => {
                fits_pending_override(DecisionOutcome::Ready)
                    && self.ensure_officers_may_permit(event).is_ok()
            }
            Event::OverriddenRefused => fits_pending_override(DecisionOutcome::Refused),
            // Only a submitted batch gets a licence.
            Event::LicenceRecorded => self.applied_on.is_some(),
            Event::Withdraw => self.batch.is_none(),
            Event::Reserve | Event::Amend => !is_suspended,
            // Offered even while the export is banned, because the service reinstates the certificate once the ban is gone.
            Event::Reinstate => is_suspended,
            _ => self.ensure_officers_may_permit(event).is_ok(),
        }
    }
}

#[cfg(test)]
mod tests {
    use time::macros::{date, datetime};
    use uuid::Uuid;

    use super::*;
    use crate::cases::State;
    use crate::cases::case::OverrideProposal;
    use crate::cases::decision::ChangeAfterDecision;
    use crate::cases::ground::Ground;
    use crate::samples::sample_case;
    use crate::samples::sample_decision;

    fn suspend(case: &mut Case) {
        case.record_change_after_decision(&ChangeAfterDecision::question(Ground::Deregistered));
    }

    /// The events that a case in this state offers after a change.
    fn offered_events(state: State, change: impl FnOnce(&mut Case)) -> Vec<Event> {
        let mut case = Case {
            state,
            ..sample_case()
        };
        change(&mut case);
        case.allowed_next_steps().map(|row| row.event).collect()
    }

    #[test]
    fn allowed_steps_omit_officer_approvals_that_would_be_rejected() {
        use Event::{
            OfficerReady, OfficerRefused, OverriddenReady, OverriddenRefused, Submit, Withdraw,
        };
        let asks = State::NeedsInformation;
        let left = [Submit, OfficerRefused, OverriddenRefused, Withdraw];
        assert_eq!(offered_events(asks, suspend), left);
        assert_eq!(offered_events(State::Refused, suspend), [Submit, Withdraw]);

        let prohibited = |case: &mut Case| {
            case.decision = Some(Decision {
                market_verdict: "PROHIBITED".into(),
                ..sample_decision(DecisionOutcome::NeedsInformation)
            });
        };
        let left = [
            Submit,
            OfficerRefused,
            OverriddenReady,
            OverriddenRefused,
            Withdraw,
        ];
        assert_eq!(offered_events(asks, prohibited), left);

        let proposed = |case: &mut Case| {
            case.officer_answers.record_override(OverrideProposal {
                outcome: DecisionOutcome::Ready,
                reason: String::new(),
                proposed_by: "li".to_owned(),
                proposed_at_office: None,
                proposed_at: datetime!(2026-03-02 04:00 UTC),
                confirmed: None,
            });
        };
        let left = [
            Submit,
            OfficerReady,
            OfficerRefused,
            OverriddenReady,
            Withdraw,
        ];
        assert_eq!(offered_events(asks, proposed), left);
    }

    #[test]
    fn batched_case_cannot_be_withdrawn_and_is_licensed_only_after_submission() {
        use Event::{EvidenceChanged, LicenceRecorded, OverriddenRefused, Withdraw};
        let free = offered_events(State::Ready, |_| {});
        assert_eq!(free, [OverriddenRefused, EvidenceChanged, Withdraw]);
        let batched = offered_events(State::Ready, |case| case.batch = Some(Uuid::nil()));
        assert_eq!(batched, [OverriddenRefused, EvidenceChanged]);
        let submitted = offered_events(State::Ready, |case| {
            case.batch = Some(Uuid::nil());
            case.applied_on = Some(date!(2026 - 03 - 02));
        });
        let next = [OverriddenRefused, EvidenceChanged, LicenceRecorded];
        assert_eq!(submitted, next);
    }

    #[test]
    fn a_suspended_certificate_is_reinstated_before_it_is_reserved_or_amended() {
        use Event::{Amend, Expire, Invalidate, Reinstate, Reserve, Suspend};
        let live = offered_events(State::Certified, |_| {});
        assert_eq!(live, [Reserve, Amend, Suspend, Invalidate, Expire]);
        let suspended = offered_events(State::Certified, suspend);
        assert_eq!(suspended, [Suspend, Reinstate, Invalidate, Expire]);
    }
}
