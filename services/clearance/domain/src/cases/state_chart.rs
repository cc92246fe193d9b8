//! The state chart of a case as data: `state + event → new state`.
//!
//! To add a transition, add a row to [`TRANSITIONS`], and an event if it is new. The published chart, the refusals and the model tests
//! all read this table.

use crate::named_enum::named_enum;

named_enum! {
    /// State of a case.
    State {
        /// Being prepared.
        Draft "DRAFT",
        /// Submitted by the exporter.
        Submitted "SUBMITTED",
        /// Evidence is being gathered.
        Gathering "GATHERING",
        /// Another service is unavailable; the case waits for a timer.
        Parked "PARKED",
        /// Facts or documents are missing.
        NeedsInformation "NEEDS_INFORMATION",
        /// It may leave.
        Ready "READY",
        /// It may not leave.
        Refused "REFUSED",
        /// The official licence is recorded.
        Licensed "LICENSED",
        /// The certificate is signed and logged.
        Certified "CERTIFIED",
        /// Customs holds the certificate.
        Reserved "RESERVED",
        /// It left.
        Exited "EXITED",
        /// Deregistered after exit.
        Deregistered "DEREGISTERED",
        /// Withdrawn by the exporter.
        Withdrawn "WITHDRAWN",
        /// Certificate or licence invalidated.
        Invalidated "INVALIDATED",
        /// Licence or certificate expired unused.
        Expired "EXPIRED",
    }
}

named_enum! {
    /// Event of a case.
    Event {
        /// The exporter of record submits the case.
        Submit "SUBMIT",
        /// The worker starts to gather evidence.
        GatherStarted "GATHER_STARTED",
        /// Another service did not answer.
        Park "PARK",
        /// The timer of a parked case ended.
        Resume "RESUME",
        /// The decision is that it may leave.
        DecidedReady "DECIDED_READY",
        /// The decision is that it may not leave.
        DecidedRefused "DECIDED_REFUSED",
        /// The decision asks for facts or documents.
        DecidedNeedsInformation "DECIDED_NEEDS_INFORMATION",
        /// An officer lets it leave.
        OfficerReady "OFFICER_READY",
        /// An officer refuses it.
        OfficerRefused "OFFICER_REFUSED",
        /// Two people let it leave.
        OverriddenReady "OVERRIDDEN_READY",
        /// Two people refuse it.
        OverriddenRefused "OVERRIDDEN_REFUSED",
        /// Evidence changed after the decision.
        EvidenceChanged "EVIDENCE_CHANGED",
        /// The official licence is recorded.
        LicenceRecorded "LICENCE_RECORDED",
        /// The certificate is signed and logged.
        Certified "CERTIFIED",
        /// Customs holds the certificate.
        Reserve "RESERVE",
        /// The reservation ended.
        Release "RELEASE",
        /// The certificate was used.
        Consume "CONSUME",
        /// A mistaken use was undone.
        UndoUse "UNDO_USE",
        /// A new certificate replaced the old one.
        Amend "AMEND",
        /// The certificate is suspended, because evidence changed.
        Suspend "SUSPEND",
        /// The reason for the suspension is gone, or an officer ended it.
        Reinstate "REINSTATE",
        /// It left China.
        Exit "EXIT",
        /// It was deregistered.
        Deregister "DEREGISTER",
        /// The exporter withdraws the case.
        Withdraw "WITHDRAW",
        /// The certificate or licence is invalidated.
        Invalidate "INVALIDATE",
        /// Licence or certificate expired.
        Expire "EXPIRE",
    }
}

named_enum! {
    /// Who triggers an event.
    Actor {
        /// The exporter of record.
        Exporter "EXPORTER",
        /// A licence officer.
        Officer "OFFICER",
        /// Customs.
        Customs "CUSTOMS",
        /// The service itself.
        System "SYSTEM",
    }
}

/// One row of the chart.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Transition {
    /// State before.
    pub from: State,
    /// Event that triggers the transition.
    pub event: Event,
    /// State after.
    pub to: State,
    /// Who triggers the event.
    pub actor: Actor,
    /// RPC that triggers the event; empty if the service does.
    pub rpc: &'static str,
}

const fn transition(from: State, event: Event, to: State) -> Transition {
    let (actor, rpc) = actor_and_rpc_of(event);
    Transition {
        from,
        event,
        to,
        actor,
        rpc,
    }
}

/// Who triggers an event, and the RPC; empty if the service triggers it itself.
const fn actor_and_rpc_of(event: Event) -> (Actor, &'static str) {
    match event {
        Event::Submit => (Actor::Exporter, "BatchSubmitCars"),
        Event::Withdraw => (Actor::Exporter, "WithdrawCase"),
        Event::Deregister => (Actor::Exporter, "BatchReportDeregistrations"),
        Event::OfficerReady | Event::OfficerRefused | Event::Reinstate => {
            (Actor::Officer, "DecideCase")
        }
        Event::OverriddenReady | Event::OverriddenRefused => (Actor::Officer, "OverrideDecision"),
        Event::LicenceRecorded => (Actor::Officer, "RecordLicence"),
        Event::Amend => (Actor::Officer, "AmendCertificate"),
        Event::Invalidate => (Actor::Officer, "InvalidateCertificate"),
        Event::Reserve => (Actor::Customs, "ReserveCertificate"),
        Event::Release => (Actor::Customs, "ReleaseReservation"),
        Event::Consume => (Actor::Customs, "ConsumeCertificate"),
        Event::UndoUse => (Actor::Customs, "UndoUse"),
        Event::Exit => (Actor::Customs, "RecordExit"),
        Event::GatherStarted
        | Event::Park
        | Event::Resume
        | Event::DecidedReady
        | Event::DecidedRefused
        | Event::DecidedNeedsInformation
        | Event::EvidenceChanged
        | Event::Certified
        | Event::Suspend
        | Event::Expire => (Actor::System, ""),
    }
}

/// All allowed transitions.
pub const TRANSITIONS: &[Transition] = {
    use Event as E;
    use State as S;
    &[
        transition(S::Draft, E::Submit, S::Submitted),
        transition(S::NeedsInformation, E::Submit, S::Submitted),
        transition(S::Refused, E::Submit, S::Submitted),
        transition(S::Submitted, E::GatherStarted, S::Gathering),
        transition(S::Gathering, E::Park, S::Parked),
        transition(S::Parked, E::Resume, S::Gathering),
        transition(S::Gathering, E::DecidedReady, S::Ready),
        transition(S::Gathering, E::DecidedRefused, S::Refused),
        transition(
            S::Gathering,
            E::DecidedNeedsInformation,
            S::NeedsInformation,
        ),
        transition(S::NeedsInformation, E::OfficerReady, S::Ready),
        transition(S::NeedsInformation, E::OfficerRefused, S::Refused),
        transition(S::NeedsInformation, E::OverriddenReady, S::Ready),
        transition(S::NeedsInformation, E::OverriddenRefused, S::Refused),
        transition(S::Refused, E::OverriddenReady, S::Ready),
        transition(S::Ready, E::OverriddenRefused, S::Refused),
        transition(S::Ready, E::EvidenceChanged, S::NeedsInformation),
        transition(S::Ready, E::LicenceRecorded, S::Licensed),
        transition(S::Licensed, E::EvidenceChanged, S::NeedsInformation),
        transition(S::Licensed, E::Certified, S::Certified),
        transition(S::Certified, E::Reserve, S::Reserved),
        transition(S::Certified, E::Amend, S::Certified),
        transition(S::Certified, E::Suspend, S::Certified),
        transition(S::Reserved, E::Suspend, S::Certified),
        transition(S::Certified, E::Reinstate, S::Certified),
        transition(S::Reserved, E::Release, S::Certified),
        transition(S::Reserved, E::Consume, S::Reserved),
        transition(S::Reserved, E::Exit, S::Exited),
        transition(S::Reserved, E::Deregister, S::Deregistered),
        transition(S::Reserved, E::UndoUse, S::Certified),
        transition(S::Exited, E::Deregister, S::Deregistered),
        // A case can be deregistered before customs records the exit.
        transition(S::Deregistered, E::Exit, S::Deregistered),
        transition(S::Draft, E::Withdraw, S::Withdrawn),
        transition(S::Submitted, E::Withdraw, S::Withdrawn),
        transition(S::Gathering, E::Withdraw, S::Withdrawn),
        transition(S::Parked, E::Withdraw, S::Withdrawn),
        transition(S::NeedsInformation, E::Withdraw, S::Withdrawn),
        transition(S::Ready, E::Withdraw, S::Withdrawn),
        transition(S::Refused, E::Withdraw, S::Withdrawn),
        transition(S::Certified, E::Invalidate, S::Invalidated),
        transition(S::Reserved, E::Invalidate, S::Invalidated),
        transition(S::Licensed, E::Expire, S::Expired),
        transition(S::Certified, E::Expire, S::Expired),
    ]
};

/// The states from which an authority takes back an export that a tenant recorded itself, to [`State::Invalidated`]. That corrects
/// the record and is no step of a case, so the chart does not offer it.
pub const ANNULLABLE_STATES: [State; 3] = [State::Reserved, State::Exited, State::Deregistered];

/// The states from which an exit that is reported after its certificate expired leads to [`State::Exited`]. That too corrects the
/// record. A case is still certified or reserved until the worker has seen the expiry.
pub const STATES_OF_LATE_EXIT: [State; 3] = [State::Certified, State::Reserved, State::Expired];

/// The states before and after a mistaken report of licence, exit or deregistration is taken back.
pub const REPORTS_TAKEN_BACK: [(State, State); 5] = [
    (State::Licensed, State::Ready),
    (State::Certified, State::Ready),
    (State::Exited, State::Certified),
    (State::Deregistered, State::Exited),
    (State::Deregistered, State::Reserved),
];

/// History of a case that its state does not show.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct CaseHistory {
    /// Its certificate was used.
    pub used: bool,
    /// Its exit is recorded.
    pub left: bool,
}

impl Transition {
    /// Whether this transition is open to a case with this history. A RESERVED case whose certificate was used allows only the
    /// steps after use, and an unused one only the others. An exit can be recorded only once.
    fn applies_to(&self, history: CaseHistory) -> bool {
        match self.from {
            State::Reserved => {
                let after_use = [Event::Exit, Event::Deregister, Event::UndoUse];
                let is_step_after_use = after_use.contains(&self.event);
                history.used == is_step_after_use
            }
            State::Deregistered => !history.left,
            _ => true,
        }
    }
}

/// An event that is not allowed in the current state.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("a case in state {state} does not allow {event}{}", self.next_call().map_or_default(|call| format!(": call {call} first")))]
pub struct IllegalTransition {
    /// State of the case.
    pub state: State,
    /// Requested event.
    pub event: Event,
    /// History of the case.
    pub past: CaseHistory,
}

impl IllegalTransition {
    /// The call that an exit which came too early has skipped.
    pub fn next_call(&self) -> Option<&'static str> {
        (self.state == State::Certified && self.event == Event::Exit)
            .then_some("ReserveCertificate")
    }

    /// Allowed transitions, as `EVENT → STATE (Rpc)`.
    pub fn describe_allowed_transitions(&self) -> Vec<String> {
        allowed_transitions(self.state, self.past)
            .map(|row| {
                let by = if row.rpc.is_empty() {
                    "by itself"
                } else {
                    row.rpc
                };
                format!("{} → {} ({by})", row.event, row.to)
            })
            .collect()
    }
}

/// Allowed transitions from a state, for a case with this history.
pub fn allowed_transitions(
    state: State,
    past: CaseHistory,
) -> impl Iterator<Item = &'static Transition> {
    TRANSITIONS
        .iter()
        .filter(move |row| row.from == state && row.applies_to(past))
}

/// Returns the state after an event.
pub fn next_state(
    state: State,
    past: CaseHistory,
    event: Event,
) -> Result<State, IllegalTransition> {
    allowed_transitions(state, past)
        .find(|row| row.event == event)
        .map(|row| row.to)
        .ok_or(IllegalTransition { state, event, past })
}

impl State {
    /// Returns true if no transition leaves this state.
    pub fn is_terminal(self) -> bool {
        TRANSITIONS
            .iter()
            .all(|row| row.from != self || row.to == self)
    }

    /// Returns true if a case in this state blocks a new case for the same VIN (invariant I1).
    pub fn is_open(self) -> bool {
        !self.is_terminal()
    }

    /// Returns true if the case has ended without an export.
    pub fn is_closed(self) -> bool {
        matches!(self, Self::Withdrawn | Self::Invalidated | Self::Expired)
    }

    /// Returns true if a decision to let the vehicle leave is in force, so that late changes of evidence matter.
    pub fn is_cleared_for_export(self) -> bool {
        matches!(
            self,
            Self::Ready | Self::Licensed | Self::Certified | Self::Reserved
        )
    }

    /// Finds a state by its name in the API.
    pub fn from_name(word: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|state| state.as_str() == word)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn exactly_four_states_are_terminal() {
        let names: Vec<&str> = State::ALL
            .into_iter()
            .filter(|state| state.is_terminal())
            .map(State::as_str)
            .collect();
        assert_eq!(
            names,
            ["DEREGISTERED", "WITHDRAWN", "INVALIDATED", "EXPIRED"]
        );
    }

    #[test]
    fn each_state_and_event_has_at_most_one_transition() {
        for (index, row) in TRANSITIONS.iter().enumerate() {
            let twin = TRANSITIONS
                .iter()
                .skip(index + 1)
                .find(|other| other.from == row.from && other.event == row.event);
            assert_eq!(twin, None, "{row:?}");
        }
    }

    #[test]
    fn every_state_is_reachable_from_draft() {
        let mut reached = vec![State::Draft];
        let mut next = 0;
        while let Some(state) = reached.get(next).copied() {
            next += 1;
            for row in TRANSITIONS.iter().filter(|row| row.from == state) {
                if !reached.contains(&row.to) {
                    reached.push(row.to);
                }
            }
        }
        assert_eq!(reached.len(), State::ALL.len());
    }

    #[test]
    fn illegal_transition_error_lists_the_allowed_ones() {
        let refused = next_state(State::Draft, CaseHistory::default(), Event::Reserve).unwrap_err();
        assert_eq!(
            refused.describe_allowed_transitions(),
            [
                "SUBMIT → SUBMITTED (BatchSubmitCars)",
                "WITHDRAW → WITHDRAWN (WithdrawCase)"
            ]
        );
        assert_eq!(
            refused.to_string(),
            "a case in state DRAFT does not allow RESERVE"
        );
    }

    #[test]
    fn after_customs_uses_the_certificate_only_exit_deregistration_or_undo_is_allowed() {
        let open = |used| -> Vec<Event> {
            let rows = allowed_transitions(State::Reserved, CaseHistory { used, left: false });
            rows.map(|row| row.event).collect()
        };
        let after = [Event::Exit, Event::Deregister, Event::UndoUse];
        assert_eq!(open(true), after);
        let before = [
            Event::Suspend,
            Event::Release,
            Event::Consume,
            Event::Invalidate,
        ];
        assert_eq!(open(false), before);
    }

    #[test]
    fn a_certificate_is_reached_only_through_a_licence() {
        let into = |state: State| {
            let mut from = TRANSITIONS
                .iter()
                .filter(|row| row.to == state && row.from != state)
                .map(|row| row.from)
                .collect::<Vec<_>>();
            from.sort_unstable();
            from
        };
        assert_eq!(into(State::Licensed), [State::Ready]);
        let mut before = into(State::Certified);
        before.dedup();
        assert_eq!(before, [State::Licensed, State::Reserved]);
    }
}
