//! Checks the invariants in the database, which must hold after any crash of the processes that wrote it.
//!
//! [`fsck`](crate::certificates::fsck) checks entries, checkpoints and status lists. Some breaches of I8 to I10 are visible only to callers
//! that kept earlier responses: see `tests/faults`.

mod store;

use std::collections::BTreeSet;

use time::OffsetDateTime;
use tongguan_certificate::Certificate;
use tongguan_storage::Database;
use tongguan_vocabulary::{Invariant, InvariantViolation};
use uuid::Uuid;

use crate::cases::store::CaseStore;
use crate::certificates::store::log::LogStore;
use crate::domain::cases::state_chart::{
    ANNULLABLE_STATES, REPORTS_TAKEN_BACK, STATES_OF_LATE_EXIT, State, TRANSITIONS,
};
use crate::error::Error;
use store::{ChangeCounts, InvariantQueries};

/// Checks a database that no process is changing against the invariants, and returns every breach. A case counts as neglected by
/// the worker if it has been due since before `overdue_before`.
pub async fn find_invariant_breaches(
    database: Database,
    overdue_before: OffsetDateTime,
) -> Result<Vec<InvariantViolation>, Error> {
    use Invariant::{I1, I2, I3, I6, I7, I10, I11};
    let mut breaches = tongguan_storage::invariants::check(&database).await?;
    let store = InvariantQueries::new(database.clone());
    let has_real_certificates = store.has_real_certificates().await?;
    let case_store = CaseStore::new(database.clone()).with_real_issuer(has_real_certificates);
    let log_store = LogStore::new(database);

    let violations = [
        (
            I1,
            "is open, and so is another case of its vehicle",
            store.find_duplicate_open_cases().await?,
        ),
        (
            I1,
            "is live, and so is another certificate of its case",
            store.find_duplicate_live_certificates().await?,
        ),
        (
            I1,
            "was certified, and so was another case of its vehicle",
            case_store.find_double_exports().await?,
        ),
        (
            I2,
            "was issued before its evidence was recorded",
            store.find_certificates_lacking_evidence().await?,
        ),
        (
            I3,
            "is overdue: no worker processed it",
            store.find_overdue_cases(overdue_before).await?,
        ),
        (
            I6,
            "is live and its case ended",
            store.find_live_certificates_of_ended_cases().await?,
        ),
        (
            I7,
            "has a step recorded twice in one round",
            store.find_duplicate_steps().await?,
        ),
        (
            I10,
            "has no case of its tenant",
            store.find_orphaned_certificates().await?,
        ),
        (
            I11,
            "waits and has no timer",
            store.find_cases_without_due_time().await?,
        ),
    ];

    for (invariant, problem, rows) in violations {
        breaches.extend(rows.into_iter().map(|(tenant, id)| {
            InvariantViolation::new(invariant, format!("{id} of {tenant} {problem}"))
        }));
    }

    for counts in store.count_changes_per_case().await? {
        breaches.extend(check_audit_trail_of_case(&counts));
    }
    breaches.extend(check_checkpoints_are_stored(&store, &log_store).await?);
    Ok(breaches)
}

/// Checks that each change has one audit line and one event (I5), and is a step of the state chart (I6, I7).
fn check_audit_trail_of_case(counts: &ChangeCounts) -> Vec<InvariantViolation> {
    let ChangeCounts {
        tenant,
        case,
        version,
        lines,
        events,
    } = counts;
    let mut breaches = Vec::new();

    let is_numbered_in_order = lines.iter().map(|(number, _)| *number).eq(1..=*version);
    if !is_numbered_in_order || events != version {
        let problem = format!(
            "the case {case} of {tenant} is at version {version} with {} audit lines and {events} events",
            lines.len()
        );
        breaches.push(InvariantViolation::new(Invariant::I5, problem));
    }

    for pair in lines.windows(2) {
        let (_, from) = &pair[0];
        let (_, to) = &pair[1];
        let is_annulment = to == State::Invalidated.as_str()
            && ANNULLABLE_STATES.iter().any(|state| state.as_str() == from);
        let is_late_exit = to == State::Exited.as_str()
            && STATES_OF_LATE_EXIT
                .iter()
                .any(|state| state.as_str() == from);
        let is_taken_back = REPORTS_TAKEN_BACK
            .iter()
            .any(|(before, after)| before.as_str() == from && after.as_str() == to);
        let is_legal = from == to
            || is_taken_back
            || is_annulment
            || is_late_exit
            || TRANSITIONS
                .iter()
                .any(|transition| transition.from.as_str() == from && transition.to.as_str() == to);
        if !is_legal {
            let invariant = match from.as_str() {
                "INVALIDATED" => Invariant::I6,
                _ => Invariant::I7,
            };
            let problem = format!("the case {case} of {tenant} went from {from} to {to}");
            breaches.push(InvariantViolation::new(invariant, problem));
        }
    }
    breaches
}

/// Checks that the checkpoint behind each certificate's proof is stored. Without it, a restart could not detect a forked log.
async fn check_checkpoints_are_stored(
    store: &InvariantQueries,
    log_store: &LogStore,
) -> Result<Vec<InvariantViolation>, Error> {
    let stored_sizes: BTreeSet<u64> = log_store
        .list_checkpoints()
        .await?
        .into_iter()
        .map(|(size, _)| size)
        .collect();

    let mut breaches = Vec::new();
    let mut add_breach = |id: Uuid, problem: String| {
        breaches.push(InvariantViolation::new(
            Invariant::I4,
            format!("the certificate {id} {problem}"),
        ));
    };

    for (id, cose) in store.list_certificate_envelopes().await? {
        let proven_size = Certificate::from_cose(&cose)
            .ok()
            .and_then(|certificate| certificate.proof().map(|proof| proof.size));
        match proven_size {
            None => add_breach(id, "has no proof".to_owned()),
            Some(size) if !stored_sizes.contains(&size) => {
                add_breach(
                    id,
                    format!("is proven by a checkpoint of {size} entries that is not kept"),
                );
            }
            Some(_) => {}
        }
    }
    Ok(breaches)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn change_counts(version: i64, states: &[&str], events: i64) -> ChangeCounts {
        ChangeCounts {
            tenant: "acme".to_owned(),
            case: Uuid::nil(),
            version,
            lines: (1..).zip(states.iter().map(ToString::to_string)).collect(),
            events,
        }
    }

    fn broken_invariants(counts: &ChangeCounts) -> Vec<Invariant> {
        check_audit_trail_of_case(counts)
            .iter()
            .map(|breach| breach.invariant)
            .collect()
    }

    #[test]
    fn each_change_needs_one_audit_line_one_event_and_a_legal_transition() {
        let states = ["DRAFT", "DRAFT", "SUBMITTED", "GATHERING", "READY"];
        assert_eq!(broken_invariants(&change_counts(5, &states, 5)), []);
        assert_eq!(
            broken_invariants(&change_counts(5, &states, 4)),
            [Invariant::I5]
        );
        assert_eq!(
            broken_invariants(&change_counts(6, &states, 6)),
            [Invariant::I5]
        );
        assert_eq!(
            broken_invariants(&change_counts(2, &["DRAFT", "READY"], 2)),
            [Invariant::I7]
        );
        assert_eq!(
            broken_invariants(&change_counts(2, &["INVALIDATED", "CERTIFIED"], 2)),
            [Invariant::I6]
        );
    }
}
