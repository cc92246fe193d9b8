//! Random walks over the state chart: no order of events breaks an invariant of a case.

use std::sync::Arc;

use proptest::prelude::*;
use time::macros::date;
use tongguan_clearance_domain::cases::case::{Case, Licence, RetryWait};
use tongguan_clearance_domain::cases::exit::VehicleExit;
use tongguan_clearance_domain::cases::{DecisionOutcome, Event, State};
use uuid::Uuid;

use super::GUARDED;
use super::state::{ModelState, sample_decision};

/// Returns true if the worker must process cases in this state.
pub(super) fn is_worker_due(state: State) -> bool {
    matches!(
        state,
        State::Submitted | State::Gathering | State::Parked | State::Licensed
    )
}

/// Returns true if a certificate was issued before this state.
fn is_certified_or_further(state: State) -> bool {
    matches!(
        state,
        State::Certified | State::Reserved | State::Exited | State::Deregistered
    )
}

/// Returns the broken invariants by name.
pub(super) fn find_broken_invariants(case: &Case) -> Vec<&'static str> {
    let mut broken = Vec::new();
    let mut check = |name, holds: bool| {
        if !holds {
            broken.push(name);
        }
    };
    let decided = case
        .decision
        .as_ref()
        .is_some_and(|decision| decision.outcome == DecisionOutcome::Ready);
    let needs_decision =
        matches!(case.state, State::Ready | State::Licensed) || is_certified_or_further(case.state);
    check(
        "I2: no certificate without a decision that lets it leave",
        !needs_decision || decided,
    );
    check(
        "I2: no certificate without a licence",
        case.certificate().is_none() || case.licence.is_some(),
    );
    check(
        "I11: every parked case has a timer",
        case.state != State::Parked || case.next_processing_time().is_some(),
    );
    check(
        "only cases that the worker moves wait for it",
        case.retry_wait.is_none() || is_worker_due(case.state),
    );
    check(
        "a car whose certificate was used has a last day for its deregistration",
        !case.way_out.is_certificate_used() || case.way_out.deregister_by().is_some(),
    );
    check(
        "a certified case names its certificate",
        !matches!(case.state, State::Certified | State::Reserved) || case.certificate().is_some(),
    );
    check(
        "an invalidated case has no live certificate",
        case.state != State::Invalidated || case.certificate().is_none(),
    );
    broken
}

fn draft_case() -> Case {
    Arc::unwrap_or_clone(ModelState::new(GUARDED).case)
}

/// Applies an event with the other changes that the service makes along with it.
fn apply_event(case: &mut Case, event: Event) -> bool {
    let exit = VehicleExit {
        date: date!(2026 - 03 - 10),
        declaration: "D".into(),
        port: String::new(),
    };
    let now = case.updated_at;
    let applied = match event {
        Event::Certified | Event::Amend => {
            case.record_certificate(event, Uuid::from_u128(7), now, now)
        }
        Event::Consume => case.record_certificate_use(&[], now),
        Event::Exit => case.record_exit(exit, &[], now),
        Event::Deregister => case.deregister(exit.date),
        _ => case.apply_event(event),
    };
    if applied.is_err() {
        return false;
    }
    match event {
        Event::Park => {
            case.retry_wait = Some(RetryWait {
                details: std::collections::BTreeMap::new(),
                peer: "registry".into(),
                message: String::new(),
                attempts: 1,
                retry_at: case.updated_at,
            });
        }
        Event::DecidedReady | Event::OfficerReady | Event::OverriddenReady => {
            case.decision = Some(sample_decision(DecisionOutcome::Ready));
        }
        Event::DecidedRefused | Event::OfficerRefused | Event::OverriddenRefused => {
            case.decision = Some(sample_decision(DecisionOutcome::Refused));
        }
        Event::DecidedNeedsInformation => {
            case.decision = Some(sample_decision(DecisionOutcome::NeedsInformation));
        }
        Event::LicenceRecorded => {
            case.licence = Some(Licence {
                number: "1".into(),
                valid_until: date!(2026 - 09 - 02),
                simulated: true,
                office: None,
            });
        }
        _ => {}
    }
    true
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(2_000))]

    #[test]
    fn no_order_of_events_breaks_an_invariant(events in prop::collection::vec(prop::sample::select(Event::ALL.to_vec()), 0..60)) {
        let mut case = draft_case();
        for event in events {
            let before = case.clone();
            if !apply_event(&mut case, event) {
                prop_assert_eq!(&case, &before, "a refused event changes nothing");
                continue;
            }
            prop_assert!(!before.state.is_terminal() || case.state == before.state, "nothing leaves {}", before.state);
            prop_assert_eq!(find_broken_invariants(&case), Vec::<&str>::new(), "{} from {}", event, before.state);
            if is_certified_or_further(case.state) {
                prop_assert!(case.licence.is_some());
            }
        }
    }
}

#[test]
fn successful_export_ends_in_deregistration() {
    let mut case = draft_case();
    let way = [
        Event::Submit,
        Event::GatherStarted,
        Event::Park,
        Event::Resume,
        Event::DecidedReady,
        Event::LicenceRecorded,
        Event::Certified,
        Event::Reserve,
        Event::Consume,
        Event::Exit,
        Event::Deregister,
    ];
    for event in way {
        assert!(apply_event(&mut case, event), "{event} from {}", case.state);
    }
    assert_eq!(case.state, State::Deregistered);
}
