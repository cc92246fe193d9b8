//! Tests of the standing of a car, for each state, verdict and time.

use time::Duration;
use time::macros::{date, datetime};

use super::*;
use crate::cases::case::Licence;
use crate::samples::{sample_case, sample_certification};

const NOW: OffsetDateTime = datetime!(2026-03-02 04:00 UTC);
/// The first instant after 8 March in China.
const EXPIRY: OffsetDateTime = datetime!(2026-03-08 16:00 UTC);

fn case_in(state: State) -> Case {
    let licence = Licence {
        number: "26-65-100001".into(),
        valid_until: date!(2026 - 03 - 08),
        simulated: true,
        office: None,
    };
    Case {
        state,
        licence: (state != State::Ready).then_some(licence),
        certification: (state == State::Certified)
            .then(|| sample_certification(uuid::Uuid::nil(), EXPIRY)),
        ..sample_case()
    }
}

fn ban() -> ChangeAfterDecision {
    ChangeAfterDecision::export_ban(Ground::Deregistered)
}

fn name_standing(
    case: &Case,
    certificate: &CertificateState,
    objection: Option<ChangeAfterDecision>,
    time: GuardedTime,
) -> &'static str {
    let standing = find_standing(StandingInput {
        certificate: Some(certificate),
        judgement: Some(&Judgement::for_test(case, objection)),
        ..StandingInput::without_judgement(case, time)
    });
    match standing {
        Standing::Holds => "holds",
        Standing::Reopen(_) => "reopen",
        Standing::Suspend(_) => "suspend",
        Standing::Reinstate(_) => "reinstate",
        Standing::Lapse => "lapse",
        Standing::HeldByClock => "held",
    }
}

#[test]
fn standing_follows_from_state_verdict_and_time() {
    let last_second = GuardedTime::unguarded(EXPIRY - Duration::SECOND);
    let expired = GuardedTime::unguarded(EXPIRY);
    let jumped = GuardedTime {
        now: NOW + Duration::days(12),
        trusted: NOW,
    };
    let question = ChangeAfterDecision::question(Ground::UnnamedQuestion);

    for (state, time, expected) in [
        (State::Ready, jumped, ["holds", "reopen", "reopen"]),
        (State::Licensed, last_second, ["holds", "reopen", "reopen"]),
        (State::Licensed, expired, ["lapse", "reopen", "reopen"]),
        (State::Licensed, jumped, ["held", "held", "reopen"]),
        (
            State::Certified,
            last_second,
            ["holds", "suspend", "suspend"],
        ),
        (State::Certified, expired, ["lapse", "lapse", "lapse"]),
        (State::Certified, jumped, ["held", "held", "suspend"]),
        (State::Exited, expired, ["holds", "holds", "holds"]),
    ] {
        let case = case_in(state);

        let standings = [None, Some(question.clone()), Some(ban())]
            .map(|objection| name_standing(&case, &CertificateState::Live, objection, time));

        assert_eq!(standings, expected, "{state} at {time:?}");
    }
}

#[test]
fn recorded_change_holds_until_it_is_gone_also_after_the_use() {
    let time = GuardedTime::unguarded(NOW);
    let used = CertificateState::Used {
        movement: "D-1".into(),
        at: NOW,
    };

    for mut certificate in [CertificateState::Live, used] {
        let mut case = case_in(State::Certified);
        if certificate.used_at().is_some() {
            case = case.assume_certificate_used();
        }

        suspend(&ban(), &mut certificate, &mut case, NOW).unwrap();

        let other_ban = ChangeAfterDecision::export_ban(Ground::UnnamedBan);
        let standings = [Some(ban()), Some(other_ban), None]
            .map(|objection| name_standing(&case, &certificate, objection, time));
        assert_eq!(standings, ["holds", "suspend", "reinstate"]);
        assert_eq!(
            certificate.used_at().is_some(),
            case.way_out.is_certificate_used()
        );
    }
}

#[test]
fn outage_neither_reinstates_nor_hides_a_missed_last_day() {
    let mut case = case_in(State::Certified);
    let stored = CurrentJudgement {
        round: case.round,
        ship_by: Some(date!(2026 - 03 - 02)),
        departure: None,
        conditions: Vec::new(),
        documents: Vec::new(),
        demands: None,
    };
    let during_outage = |case: &Case, certificate: &CertificateState, now| {
        find_standing(StandingInput {
            certificate: Some(certificate),
            stored_judgement: Some(&stored),
            ..StandingInput::without_judgement(case, GuardedTime::unguarded(now))
        })
    };
    let midnight = datetime!(2026-03-02 16:00 UTC);
    let mut certificate = CertificateState::Live;

    let before = during_outage(&case, &certificate, midnight - Duration::SECOND);
    let after = during_outage(&case, &certificate, midnight);
    suspend(&ban(), &mut certificate, &mut case, NOW).unwrap();
    let while_suspended = during_outage(&case, &certificate, NOW);

    assert!(matches!(before, Standing::Holds));
    assert!(matches!(after, Standing::Suspend(change) if change.bans_export));
    assert!(matches!(while_suspended, Standing::Holds));
}
