//! The worker's writes under its claims: the journal, and changes that a stale claim cannot make.

use std::collections::{BTreeMap, BTreeSet};

use tongguan_storage::{Database, Result};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::case::{self, AuditEntry, CaseRow, TrackedCase, lock_case};
use super::case_write::CaseWrite;
use super::claim::CaseClaim;
use super::write::{lock_cases_if_unchanged, write_case, write_cases};
use super::{CaseChange, CaseStore, ChangeContext};
use crate::cases::error::CaseError;
use crate::domain::cases::Case;
use crate::error::Error;
use crate::failpoints::transaction;

/// Whether a worker keeps or releases its claim when it stores a case.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ClaimAction {
    /// The worker keeps its claim.
    Keep,
    /// The worker releases its claim. `reevaluated` is true if it handled all re-evaluations requested before the claim.
    Release { reevaluated: bool },
}

/// A claim with its case as it was read.
pub(crate) type ClaimedCase = (CaseClaim, TrackedCase);

/// A worker's result for a case: all changes, and the answers to be stored.
pub(crate) struct CaseUpdate {
    pub(crate) claim: CaseClaim,
    pub(crate) tracked: TrackedCase,
    /// Outputs of new steps, each with the step's number in the case's journal.
    pub(crate) outputs: Vec<(u32, String)>,
    pub(crate) lines: Vec<AuditEntry>,
    pub(crate) claim_action: ClaimAction,
}

/// The cases that are due, the workers' claims on them, and the positions in the peers' event streams.
#[derive(Clone)]
pub(crate) struct WorkQueue {
    pub(super) db: Database,
    case_store: CaseStore,
}

impl WorkQueue {
    pub(crate) fn new(case_store: &CaseStore) -> Self {
        Self {
            db: case_store.db.clone(),
            case_store: case_store.clone(),
        }
    }

    /// Reads claimed cases, in no order. Missing cases are left out.
    pub(crate) async fn load_claimed_cases(
        &self,
        claims: Vec<CaseClaim>,
    ) -> Result<Vec<ClaimedCase>> {
        self.read_claimed_cases(claims, case::SELECT_CASES).await
    }

    /// Like [`WorkQueue::load_claimed_cases`], but cheaper: a decided case comes without documents, and with only a summary of its
    /// decision.
    pub(crate) async fn load_claimed_case_summaries(
        &self,
        claims: Vec<CaseClaim>,
    ) -> Result<Vec<ClaimedCase>> {
        self.read_claimed_cases(claims, case::SELECT_CLAIMED).await
    }

    async fn read_claimed_cases(
        &self,
        claims: Vec<CaseClaim>,
        select: &'static str,
    ) -> Result<Vec<ClaimedCase>> {
        let keys: Vec<(&Tenant, Uuid)> = claims
            .iter()
            .map(|claim| (&claim.tenant, claim.id))
            .collect();
        let rows = self.case_store.read_case_rows(&keys, select).await?;

        let mut by_id: BTreeMap<Uuid, CaseClaim> =
            claims.into_iter().map(|claim| (claim.id, claim)).collect();
        let tracked = rows.into_iter().map(CaseRow::into_tracked);
        Ok(tracked
            .filter_map(|tracked| Some((by_id.remove(&tracked.case.id)?, tracked)))
            .collect())
    }

    /// Changes a claimed case. Fails if the epoch is stale (I7), or if the case is no longer
    /// `as_read`: the change could discard what another writer has entered.
    pub(crate) async fn change_claimed_case(
        &self,
        claim: &CaseClaim,
        as_read: &Case,
        context: &ChangeContext,
        change: CaseChange<'_>,
    ) -> Result<(), Error> {
        transaction!("advance", self.db, Error, |tx| {
            let mut tracked = lock_case(tx, &claim.tenant, claim.id).await?;
            if tracked.case.version != as_read.version {
                return Err(CaseError::WriteConflict { id: claim.id }.into());
            }

            let event = change(&mut tracked.case)?;
            write_case(tx, context, &mut tracked, event, Some(claim)).await
        })
    }

    /// Stores a worker's results in one transaction, and returns the stored cases. Skips a case that another writer changed
    /// meanwhile, or whose epoch is stale (I7).
    pub(crate) async fn save_updates(
        &self,
        context: &ChangeContext,
        updates: &mut [CaseUpdate],
    ) -> Result<BTreeSet<Uuid>, Error> {
        transaction!("settle", self.db, Error, |tx| {
            let claimed: Vec<_> = updates
                .iter()
                .map(|update| (&update.claim, &update.tracked))
                .collect();
            let unchanged = lock_cases_if_unchanged(tx, &claimed).await?;

            let mut writes: Vec<CaseWrite<'_>> = updates
                .iter_mut()
                .filter(|update| unchanged.contains(&update.claim.id))
                .map(|update| CaseWrite {
                    tenant: &update.claim.tenant,
                    tracked: &mut update.tracked,
                    lines: &update.lines,
                    claim: Some((&update.claim, update.claim_action)),
                    outputs: &update.outputs,
                })
                .collect();

            write_cases(tx, context, &mut writes).await?;
            Ok(unchanged)
        })
    }
}
