//! Checks that the crash tests find each bug of `storage::fault_injection`, built into the real binary.
//!
//! `services/clearance/tests/it/model.rs` injects two other bugs: writes without a fence, and writes without a version.

use tongguan::Role;
use tongguan_storage::fault_injection::BUGS;

use crate::crash::{KillSchedule, run_crash_test};
use crate::deployment::Deployment;
use crate::process::fresh_folder;

/// Generates one test per bug, with words that the findings must contain.
macro_rules! detection_tests {
    ($($test:ident: $bug:literal by $words:literal,)+) => {
        $(#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
        async fn $test() {
            assert_bug_is_detected($bug, $words).await;
        })+

        #[test]
        fn every_injectable_bug_has_a_test() {
            let looked_for = [$($bug),+];
            assert!(BUGS.iter().all(|(name, _)| looked_for.contains(name)), "{BUGS:?}");
        }
    };
}

detection_tests! {
    response_before_the_commit_is_detected: "early-answer" by " and then ",
    change_without_its_event_is_detected: "lost-event" by "I5",
    forgotten_request_id_is_detected: "forgotten-request" by " and is NOT_FILED",
    request_id_that_accepts_any_body_is_detected: "any-body" by "another request under a known id",
    change_without_its_audit_line_is_detected: "lost-line" by "audit lines",
    lost_checkpoint_is_detected: "lost-checkpoint" by "I4",
}

async fn assert_bug_is_detected(bug: &str, words: &str) {
    let variables = [("TONGGUAN_TEST_BUG", bug)];
    let mut other_faults = Vec::new();

    // One kill is nearly always enough. On a slow machine, too few certificates may exist by then to reveal the bug.
    for kills in 1..=3 {
        let folder = fresh_folder();
        let start = Deployment::start_with_variables(
            folder.clone(),
            &[&Role::ALL],
            &variables,
            async |_| None,
        );
        let faults = run_crash_test(start.await, None, KillSchedule::with_kills(kills)).await;
        std::fs::remove_dir_all(folder).unwrap();

        if faults.iter().any(|fault| fault.contains(words)) {
            return;
        }
        other_faults.extend(faults);
    }
    panic!("{bug} was not found: {}", other_faults.join("\n"));
}
