//! Tests with random walks that no order of events uses a certificate twice.

use proptest::prelude::*;
use time::macros::datetime;
use time::{Duration, OffsetDateTime};
use uuid::Uuid;

use super::certificate::{CertificateState, Reservation};
use crate::cases::case::Case;
use crate::cases::state_chart::{Event, State};
use crate::samples::sample_case;

const NOW: OffsetDateTime = datetime!(2026-03-02 04:00 UTC);

proptest! {
    #![proptest_config(ProptestConfig::with_cases(2_000))]

    #[test]
    fn a_certificate_is_used_at_most_once(steps in prop::collection::vec((0_u8..8, 0_u128..3, 0_i64..40), 0..40)) {
        let expires = NOW + Duration::days(1);
let mut life = CertificateState::Live;
let mut now = NOW;
let mut used = 0;
let mut revoked = false;
        for (step, id, hours) in steps {
            now += Duration::hours(hours);
            life = life.as_of(now, expires);
            let id = Uuid::from_u128(id);
            let next = match step {
                0 => life.reserve(Reservation { id, holder: "c".into(), organisation: false, movement: "m".into(), until: now + Duration::hours(5), since: now }),
                1 => life.consume(id, now),
                2 => life.release(id),
                3 => life.revoke("why", now),
                4 => life.supersede(id),
                5 => life.suspend("why", now),
                6 => life.reinstate(),
                _ => Ok(life.clone()),
            };
            let Ok(next) = next else { continue };
            used += u8::from(matches!(next, CertificateState::Used { .. }) && !matches!(life, CertificateState::Used { .. }));
            prop_assert!(!revoked || matches!(next, CertificateState::Revoked { .. }), "revoked is never valid again");
            revoked |= matches!(next, CertificateState::Revoked { .. });
            life = next;
            prop_assert!(used <= 1);
        }
    }
}

#[test]
fn request_to_confirm_an_inspection_is_cleared_when_the_certificate_ends() {
    use Event::{Consume, Exit, Expire, Invalidate, Reserve};
    let certified = Case {
        state: State::Certified,
        inspection_to_confirm: "report-1".into(),
        ..sample_case()
    };
    for events in [&[Expire][..], &[Invalidate], &[Reserve, Consume, Exit]] {
        let mut case = certified.clone();
        for event in events {
            assert_eq!(case.inspection_to_confirm, "report-1", "{event}");
            case.apply_event(*event).unwrap();
        }
        assert_eq!(case.inspection_to_confirm, "", "{events:?}");
    }
}
