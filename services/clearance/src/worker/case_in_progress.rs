//! A claimed case between the steps that gather its evidence.

use crate::cases::service::judge::evidence_set::EvidenceSet;
use crate::cases::store::AuditEvent;
use crate::cases::store::case::AuditEntry;
use crate::cases::store::work::{CaseUpdate, ClaimAction, ClaimedCase};
use crate::domain::cases::{Case, Event, State};
use crate::error::Error;

/// A case whose evidence is being gathered.
pub(super) struct CaseInProgress {
    pub(super) update: CaseUpdate,
    pub(super) evidence: EvidenceSet,
    /// True if every peer was asked since the claim.
    pub(super) is_evidence_fresh: bool,
    pub(super) status: GatherStatus,
}

/// Whether a case continues with the next step.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum GatherStatus {
    InProgress,
    /// A peer did not answer.
    Parked,
    /// A step failed. The case is tried again when its lease ends, and the other cases continue.
    Failed,
}

impl CaseInProgress {
    pub(super) fn new((claim, tracked): ClaimedCase) -> Self {
        Self {
            update: CaseUpdate {
                claim,
                tracked,
                outputs: Vec::new(),
                lines: Vec::new(),
                claim_action: ClaimAction::Release { reevaluated: false },
            },
            evidence: EvidenceSet::default(),
            is_evidence_fresh: true,
            status: GatherStatus::InProgress,
        }
    }

    /// Moves a submitted or parked case to GATHERING and adds the audit entry. Does nothing in other states.
    pub(super) fn start_gathering(&mut self) -> Result<(), Error> {
        let CaseUpdate { tracked, lines, .. } = &mut self.update;
        let (event, kind) = match tracked.case.state {
            State::Submitted => (Event::GatherStarted, "GATHERING"),
            State::Parked => (Event::Resume, "RESUMED"),
            _ => return Ok(()),
        };
        tracked.case.apply_event(event)?;
        lines.push(AuditEntry::new(&tracked.case, AuditEvent::new(kind)));
        Ok(())
    }

    pub(super) fn case(&self) -> &Case {
        &self.update.tracked.case
    }

    /// Returns the value. On an error, logs it, marks the case as failed and returns `None`.
    pub(super) fn ok_or_mark_failed<T>(&mut self, result: Result<T, Error>) -> Option<T> {
        result
            .inspect_err(|error| {
                tracing::warn!(%error, case = %self.case().id, "a case could not be processed; it is tried again");
                self.status = GatherStatus::Failed;
            })
            .ok()
    }
}
