//! The worker's writes under its claims: the journal, and changes that a stale claim cannot make.

use std::collections::{BTreeMap, BTreeSet};

use tongguan_storage::{self as storage, PushRows as _, Result, build_query};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::case::{self, CaseRow, Line, TrackedCase, locked};
use super::write::{CaseWrite, keys, lock_unchanged, write, write_all};
use super::{Change, Claim, Entry, Store};
use crate::domain::Case;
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
pub(crate) type ClaimedCase = (Claim, TrackedCase);

/// A worker's result for a case: all changes, and the answers to be stored.
pub(crate) struct CaseUpdate {
    pub(crate) claim: Claim,
    pub(crate) loaded: TrackedCase,
    /// Outputs of new steps, each with the step's number in the case's journal.
    pub(crate) outputs: Vec<(u32, String)>,
    pub(crate) lines: Vec<Line>,
    pub(crate) claim_action: ClaimAction,
}

impl Store {
    /// Reads claimed cases, in no order. Missing cases are left out.
    pub(crate) async fn load(&self, claims: Vec<Claim>) -> Result<Vec<ClaimedCase>> {
        self.claimed(claims, case::READ).await
    }

    /// Like [`Store::load`], but decided cases have no documents, and only [a part](crate::domain::decision::Stated) of their
    /// decision.
    pub(crate) async fn load_for_work(&self, claims: Vec<Claim>) -> Result<Vec<ClaimedCase>> {
        self.claimed(claims, case::READ_CLAIMED).await
    }

    async fn claimed(&self, claims: Vec<Claim>, read: &'static str) -> Result<Vec<ClaimedCase>> {
        let keys: Vec<(&Tenant, Uuid)> = claims
            .iter()
            .map(|claim| (&claim.tenant, claim.id))
            .collect();
        let rows = self.read_all(&keys, read).await?;
        let mut by_id: BTreeMap<Uuid, Claim> =
            claims.into_iter().map(|claim| (claim.id, claim)).collect();
        let loaded = rows.into_iter().map(CaseRow::loaded);
        Ok(loaded
            .filter_map(|loaded| Some((by_id.remove(&loaded.case.id)?, loaded)))
            .collect())
    }

    /// Reads cases of a tenant, in no order. Missing cases are left out.
    pub(crate) async fn find_all(&self, tenant: &Tenant, ids: &[Uuid]) -> Result<Vec<Case>> {
        self.cases(tenant, ids, case::READ).await
    }

    /// Like [`Store::find_all`], but without documents and decisions.
    pub(crate) async fn find_without_parts(
        &self,
        tenant: &Tenant,
        ids: &[Uuid],
    ) -> Result<Vec<Case>> {
        self.cases(tenant, ids, case::READ_BARE).await
    }

    async fn cases(&self, tenant: &Tenant, ids: &[Uuid], read: &'static str) -> Result<Vec<Case>> {
        let keys: Vec<(&Tenant, Uuid)> = ids.iter().map(|id| (tenant, *id)).collect();
        let rows = self.read_all(&keys, read).await?;
        Ok(rows.into_iter().map(CaseRow::case).collect())
    }

    async fn read_all(
        &self,
        wanted: &[(&Tenant, Uuid)],
        read: &'static str,
    ) -> Result<Vec<CaseRow>> {
        let mut found = Vec::with_capacity(wanted.len());
        for chunk in storage::chunks(wanted) {
            let rows: Vec<CaseRow> = build_query!(
                &self.db,
                read,
                |query| {
                    query.push("(c.tenant_id, c.id) in (");
                    query.push_rows(keys(chunk.iter().copied())).push(")");
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;
            found.extend(rows);
        }
        Ok(found)
    }

    /// Changes a claimed case. Fails if the epoch is stale (I7).
    pub(crate) async fn change_claimed_case(
        &self,
        claim: &Claim,
        entry: &Entry,
        change: Change<'_>,
    ) -> Result<(), Error> {
        transaction!("advance", self.db, Error, |tx| {
            let mut loaded = locked(tx, &claim.tenant, claim.id).await?;
            let happened = change(&mut loaded.case)?;
            write(tx, self.form, entry, &mut loaded, happened, Some(claim)).await
        })
    }

    /// Stores a worker's results in one transaction, and returns the stored cases. Skips a case that another writer changed
    /// meanwhile, or whose epoch is stale (I7).
    pub(crate) async fn save_updates(
        &self,
        entry: &Entry,
        all: &mut [CaseUpdate],
    ) -> Result<BTreeSet<Uuid>, Error> {
        transaction!("settle", self.db, Error, |tx| {
            let claimed: Vec<_> = all.iter().map(|one| (&one.claim, &one.loaded)).collect();
            let unchanged = lock_unchanged(tx, &claimed).await?;
            let mut writes: Vec<CaseWrite<'_>> = all
                .iter_mut()
                .filter(|one| unchanged.contains(&one.claim.id))
                .map(|one| CaseWrite {
                    tenant: &one.claim.tenant,
                    loaded: &mut one.loaded,
                    lines: &one.lines,
                    claim: Some((&one.claim, one.claim_action)),
                    outputs: &one.outputs,
                })
                .collect();
            write_all(tx, self.form, entry, &mut writes).await?;
            Ok(unchanged)
        })
    }
}
