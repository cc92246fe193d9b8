//! Model check of a case and its certificates over the pure domain, in every order of events.
//!
//! Two workers, one with a clock an hour ahead, claim, pause, crash and return. Customs and the exporter act meanwhile, and
//! evidence changes late. Without the fence, the check must find a counterexample.

mod dishonest;
mod state;
mod walk;

use std::hash::{DefaultHasher, Hash as _, Hasher as _};

use stateright::{Checker as _, Expectation, HasDiscoveries, Model, Property};
use tongguan_clearance_domain::cases::{DecisionOutcome, State};
use tongguan_clearance_domain::certificates::certificate::CertificateState;

use state::{CommitPart, ModelAction, ModelState, SIBLING_CERTIFICATE, WorkerId, WriteGuards};

/// The model, with the conditions that its writes check.
struct ClearanceModel(WriteGuards);

impl Model for ClearanceModel {
    type State = ModelState;
    type Action = ModelAction;

    fn init_states(&self) -> Vec<ModelState> {
        vec![ModelState::new(self.0)]
    }

    fn actions(&self, state: &ModelState, actions: &mut Vec<ModelAction>) {
        actions.extend([
            ModelAction::Submit,
            ModelAction::SubmitAgain,
            ModelAction::Tick,
            ModelAction::EvidenceTurnsBad,
            ModelAction::EvidenceTurnsGood,
            ModelAction::License,
            ModelAction::Reserve(1),
            ModelAction::Reserve(2),
            ModelAction::Consume,
            ModelAction::Release,
            ModelAction::Invalidate,
            ModelAction::Amend,
            ModelAction::Exit,
            ModelAction::Deregister,
            ModelAction::ChangeSibling,
        ]);
        for worker_id in [WorkerId::One, WorkerId::Two] {
            actions.push(ModelAction::Claim(worker_id));
            if state.has_claim(worker_id) {
                actions.extend([
                    ModelAction::Work(worker_id),
                    ModelAction::PeerDown(worker_id),
                    ModelAction::Crash(worker_id),
                ]);
            }
        }
    }

    fn next_state(&self, state: &ModelState, action: ModelAction) -> Option<ModelState> {
        let mut next = state.clone();
        next.apply_action(action).then_some(next)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![
            Property::always(
                "I1: at most one live certificate",
                |_, state: &ModelState| {
                    let live = |certificate_state: &CertificateState| {
                        matches!(
                            certificate_state,
                            CertificateState::Live
                                | CertificateState::Reserved { .. }
                                | CertificateState::Suspended { .. }
                        )
                    };
                    state
                        .issued
                        .values()
                        .filter(|certificate_state| live(certificate_state))
                        .count()
                        <= 1
                },
            ),
            Property::always(
                "I2: a decision rests on the evidence of its own submission",
                |_, state: &ModelState| {
                    state.case.state != State::Ready || state.evidence_round == state.case.round
                },
            ),
            Property::always(
                "I2: the evidence of a certificate was pinned before",
                |_, state: &ModelState| {
                    state.issued.is_empty() || state.evidence_round == state.case.round
                },
            ),
            Property::always(
                "I2: a certificate rests on a decision that lets the vehicle leave",
                |_, state: &ModelState| {
                    state.issued.is_empty()
                        || state
                            .case
                            .decision
                            .as_ref()
                            .is_some_and(|decision| decision.outcome == DecisionOutcome::Ready)
                },
            ),
            Property::always(
                "I3: a submission that was acknowledged always has somebody who moves it",
                |_, state: &ModelState| {
                    !walk::is_worker_due(state.case.state) || state.due.is_some()
                },
            ),
            Property::always(
                "I3: a submission that was acknowledged comes to one decision",
                |_, state: &ModelState| {
                    state.decided_submissions + u32::from(state.awaits_decision())
                        == state.case.round
                },
            ),
            Property::always("I4: the log only grows", |_, state: &ModelState| {
                !state.is_log_forked
            }),
            Property::always(
                "I4: every certificate is in the log, once",
                |_, state: &ModelState| {
                    state.issued.keys().all(|id| {
                        state
                            .log
                            .iter()
                            .map(|entry| u32::from(entry == id))
                            .sum::<u32>()
                            == 1
                    })
                },
            ),
            Property::always(
                "of a batch each case has at most one certificate, and it is in the log, once",
                |_, state: &ModelState| {
                    let logged = state
                        .log
                        .iter()
                        .map(|entry| usize::from(*entry == SIBLING_CERTIFICATE))
                        .sum::<usize>();
                    state.sibling.issued <= 1 && logged == usize::from(state.sibling.issued)
                },
            ),
            Property::sometimes(
                "of a batch one is issued and one is not, for it was changed meanwhile",
                |_, state: &ModelState| {
                    state.sibling.changed && state.sibling.issued == 0 && !state.issued.is_empty()
                },
            ),
            Property::sometimes("a whole batch is issued", |_, state: &ModelState| {
                state.sibling.issued == 1 && !state.issued.is_empty()
            }),
            Property::always(
                "I5: one audit line and one event per state change",
                |_, state: &ModelState| state.has_audit_line_per_change(),
            ),
            Property::always(
                "I6: revoked is never valid again",
                |_, state: &ModelState| {
                    state.revoked.iter().all(|id| {
                        matches!(state.issued.get(id), Some(CertificateState::Revoked { .. }))
                    })
                },
            ),
            Property::always(
                "I7: a stale epoch never changes state",
                |_, state: &ModelState| !state.has_stale_write,
            ),
            Property::always("I8: the same key files once", |_, state: &ModelState| {
                state.case.round == state.accepted_submissions
            }),
            Property::always("a certificate is used once", |_, state: &ModelState| {
                state.uses <= 1
            }),
            Property::always(
                "I11: every parked case has a timer",
                |_, state: &ModelState| state.case.state != State::Parked || state.due.is_some(),
            ),
            Property::always(
                "no case breaks its own invariants",
                |_, state: &ModelState| walk::find_broken_invariants(&state.case).is_empty(),
            ),
            Property::sometimes("a vehicle leaves", |_, state: &ModelState| {
                state.case.state == State::Exited
            }),
            Property::sometimes("a certificate is suspended", |_, state: &ModelState| {
                state.issued.values().any(|certificate_state| {
                    matches!(certificate_state, CertificateState::Suspended { .. })
                })
            }),
            Property::sometimes(
                "a case is opened again after a decision",
                |_, state: &ModelState| state.case.round == 2,
            ),
        ]
    }

    fn within_boundary(&self, state: &ModelState) -> bool {
        state.within_bounds()
    }
}

const GUARDED: WriteGuards = WriteGuards {
    fence: true,
    version: true,
    lost: None,
};

#[test]
#[ignore = "a long run: tests/run long"]
fn long_run_no_order_of_events_breaks_an_invariant_of_clearing() {
    let checker = ClearanceModel(GUARDED).checker().spawn_bfs().join();
    checker.assert_properties();
    assert!(
        checker.unique_state_count() > 5_000,
        "the model shrank to {} states",
        checker.unique_state_count()
    );
}

/// Random runs without the bounds of the full search: more rounds, certificates and hours than the search can visit.
#[test]
fn long_random_runs_break_no_invariant() {
    #[expect(
        clippy::disallowed_methods,
        reason = "whoever wants more says how many"
    )]
    let given = std::env::var("TONGGUAN_TEST_LIVES").ok();
    let lives: u64 = given.map_or(2_000, |lives| lives.parse().unwrap());
    let model = ClearanceModel(GUARDED);
    let properties = model.properties();
    let always = properties
        .iter()
        .filter(|property| matches!(property.expectation, Expectation::Always));
    let always: Vec<_> = always.collect();
    for seed in 0..lives {
        let mut state = ModelState::new(GUARDED);
        for step in 0..100_u32 {
            let mut random = DefaultHasher::new();
            (seed, step).hash(&mut random);
            let mut actions = Vec::new();
            model.actions(&state, &mut actions);
            let place = random.finish() % actions.len() as u64;
            let action = actions.swap_remove(place as usize);
            let Some(next) = model.next_state(&state, action.clone()) else {
                continue;
            };
            state = next;
            for property in &always {
                let holds = (property.condition)(&model, &state);
                assert!(
                    holds,
                    "{}: seed {seed}, step {step}, {action:?}",
                    property.name
                );
            }
        }
    }
}

fn assert_counterexample_exists(guards: WriteGuards, property: &'static str) {
    let discoveries = HasDiscoveries::AnyOf([property].into());
    let checker = ClearanceModel(guards).checker().finish_when(discoveries);
    assert!(
        checker.spawn_bfs().join().discovery(property).is_some(),
        "no counterexample to {property}"
    );
}

#[test]
fn incomplete_commit_breaks_the_invariants_that_depend_on_it() {
    for (part, property) in [
        (CommitPart::Certificate, "I1: at most one live certificate"),
        (
            CommitPart::Evidence,
            "I2: the evidence of a certificate was pinned before",
        ),
        (
            CommitPart::Timer,
            "I3: a submission that was acknowledged always has somebody who moves it",
        ),
        (
            CommitPart::Outcome,
            "I3: a submission that was acknowledged comes to one decision",
        ),
        (CommitPart::Place, "I4: the log only grows"),
        (
            CommitPart::Entry,
            "I4: every certificate is in the log, once",
        ),
        (
            CommitPart::Line,
            "I5: one audit line and one event per state change",
        ),
        (
            CommitPart::Event,
            "I5: one audit line and one event per state change",
        ),
        (CommitPart::Certificate, "I6: revoked is never valid again"),
        (CommitPart::Key, "I8: the same key files once"),
        (CommitPart::Retry, "I11: every parked case has a timer"),
    ] {
        let lost = Some(part);
        assert_counterexample_exists(WriteGuards { lost, ..GUARDED }, property);
    }
}

#[test]
fn without_epoch_fencing_a_paused_worker_can_write() {
    let guards = WriteGuards {
        fence: false,
        ..GUARDED
    };
    assert_counterexample_exists(guards, "I7: a stale epoch never changes state");
}

#[test]
fn without_fencing_and_versions_a_paused_worker_decides_on_stale_evidence() {
    let guards = WriteGuards {
        fence: false,
        version: false,
        ..GUARDED
    };
    assert_counterexample_exists(
        guards,
        "I2: a decision rests on the evidence of its own submission",
    );
}
