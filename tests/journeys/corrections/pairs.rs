//! After a slip and its correction, every surface answers as if the slip had not happened.
//!
//! Two like cars take the same way from the registration to a second sale. One of them has a slip
//! and its correction. Each difference between their answers must be listed with its reason.

mod border_slips;
mod car_slips;
mod documents;
mod sale_slips;
mod slip;
mod surfaces;
mod twin;
mod way;

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use std::panic::AssertUnwindSafe;
use std::time::Instant;

use futures::FutureExt as _;

use super::reference::PAGE;
use crate::platform::Platform;
use slip::{Slip, Timing};
use surfaces::Answers;
use twin::{Installation, Start, Twin};
use way::{Stage, WORKER_TIMEOUT};

/// The entries of corrections.md that concern no car.
const OTHER_ENTRIES: [&str; 8] = [
    "a subscription",
    "a webhook",
    "an account",
    "an invitation",
    "a password",
    "an API key",
    "a rule pack",
    "exchange rates",
];

/// The answers about a car without a slip, at each stage of its way.
async fn record_flawless_way(
    platform: &Platform,
    installation: Installation,
    start: Start,
) -> BTreeMap<Stage, Answers> {
    let mut twin = Twin::take_on(platform, installation, start).await;
    let mut answers = BTreeMap::new();
    for stage in Stage::ALL {
        twin.go_to(stage).await;
        answers.insert(stage, twin.read_answers().await);
    }
    answers
}

/// Plays a slip and its correction. Returns the differences that have no reason, and adds the
/// reasons that it needed to `used_reasons`.
async fn play_pair(
    twin: &mut Twin<'_>,
    slip: &Slip,
    timing: Timing,
    flawless: &BTreeMap<Stage, Answers>,
    used_reasons: &mut BTreeSet<&'static str>,
) -> Vec<String> {
    twin.go_to(timing.made).await;
    twin.corrected_at = timing.corrected;
    twin.expects_officer = slip.find_reason(surfaces::OFFICERS, timing).is_some();
    (slip.play)(twin).await;
    twin.wait_until_change_is_noticed().await;

    let mut faults = Vec::new();
    for stage in slip.list_compared_stages(timing) {
        twin.go_to(stage).await;

        // The worker may need a moment to end what the slip began.
        let started_at = Instant::now();
        let differences = loop {
            let mut differences = twin.read_answers().await.compare(&flawless[&stage]);
            let count = differences.len();
            differences.retain(|difference| {
                let reason = slip.find_reason(&difference.path, timing);
                used_reasons.extend(reason);
                reason.is_none()
            });
            // Documents put a meant difference into words. Their figures and names must still agree.
            if differences.len() < count {
                differences.retain(|difference| !difference.path.contains(documents::WORDING));
            }
            if differences.is_empty() || started_at.elapsed() > WORKER_TIMEOUT {
                break differences;
            }
        };
        faults.extend(
            differences
                .iter()
                .map(|difference| format!("at {stage:?}, {difference}")),
        );
    }
    faults
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Length {
    /// Each slip that is marked for it, at its last timing.
    Short,
    Whole,
}

/// Plays slips one after the other, because some of them change the company or the body.
async fn find_faults_of_slips(
    installation: Installation,
    mut slips: Vec<Slip>,
    length: Length,
) -> Vec<String> {
    slips.retain(|slip| slip.installations.contains(&installation));
    slips.retain(|slip| length == Length::Whole || slip.is_in_short_form);
    let platform = installation.start().await;

    let mut flawless = BTreeMap::new();
    let mut faults = Vec::new();
    for slip in &slips {
        if let Entry::Vacant(entry) = flawless.entry(slip.start) {
            let answers = record_flawless_way(&platform, installation, slip.start).await;
            entry.insert(answers);
        }

        let skipped = match length {
            Length::Short => slip.timings.len() - 1,
            Length::Whole => 0,
        };
        let mut used_reasons = BTreeSet::new();
        for &timing in &slip.timings[skipped..] {
            let mut twin = Twin::take_on(&platform, installation, slip.start).await;
            let pair = play_pair(
                &mut twin,
                slip,
                timing,
                &flawless[&slip.start],
                &mut used_reasons,
            );
            let found = AssertUnwindSafe(Box::pin(pair)).catch_unwind().await;

            let found = found.unwrap_or_else(|panic| {
                vec![format!("dead end: {:?}", panic.downcast_ref::<String>())]
            });
            if !found.is_empty() {
                faults.push(format!(
                    "{}, {installation:?}, {timing:?}:\n    {}",
                    slip.name,
                    found.join("\n    ")
                ));
            }
        }

        if length == Length::Whole && installation == slip.installations[0] {
            let unused = slip
                .list_reasons()
                .filter(|reason| !used_reasons.contains(reason));
            faults.extend(
                unused.map(|reason| format!("{}: no difference needs {reason:?}", slip.name)),
            );
        }
    }

    platform.stop().await;
    faults
}

fn list_all_slips() -> Vec<Slip> {
    [car_slips::list, sale_slips::list, border_slips::list]
        .into_iter()
        .flat_map(|list| list())
        .collect()
}

#[test]
fn every_entry_that_concerns_a_car_has_a_pair() {
    let (_, from_entries) = PAGE.split_once("## Entries and their corrections").unwrap();
    let (table, _) = from_entries
        .split_once("## Writes that have no correction")
        .unwrap();
    let rows = table.lines().filter(|line| line.starts_with("| ")).skip(1);
    let entries: BTreeSet<&str> = rows
        .filter_map(|row| row.split('|').nth(1))
        .map(str::trim)
        .collect();

    let slips = list_all_slips();
    let covered: BTreeSet<&str> = slips
        .iter()
        .map(|slip| slip.entry)
        .chain(OTHER_ENTRIES)
        .collect();

    let differences: Vec<_> = entries.symmetric_difference(&covered).collect();
    assert!(
        differences.is_empty(),
        "give {differences:?} a slip, or list it as concerning no car"
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn corrected_slip_leaves_no_trace() {
    let faults =
        find_faults_of_slips(Installation::WithAuthority, list_all_slips(), Length::Short).await;

    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "a long run: tests/run long"]
async fn long_run_no_corrected_slip_leaves_a_trace_at_any_stage() {
    let groups = [
        (Installation::WithAuthority, car_slips::list()),
        (Installation::WithAuthority, sale_slips::list()),
        (Installation::WithAuthority, border_slips::list()),
        (Installation::OnePerson, list_all_slips()),
    ];

    let runs = groups
        .map(|(installation, slips)| find_faults_of_slips(installation, slips, Length::Whole));
    let faults = futures::future::join_all(runs).await.concat();

    assert!(faults.is_empty(), "{}", faults.join("\n"));
}
