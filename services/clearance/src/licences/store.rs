//! Licence batches, changed together with their cases.

pub(crate) mod numbers;
pub(crate) mod removal;
#[cfg(test)]
mod tests;

use std::collections::BTreeSet;

use sqlx::types::Json;
use tongguan_storage::{
    Database, Dictionary, IdempotentRequest, Instant, Packed, RecordColumns, Result, Tx,
    decode_record, execute, locking, on,
};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use crate::cases::error::CaseError;
use crate::cases::store::case::{AuditEntry, TrackedCase, lock_cases};
use crate::cases::store::case_write::CaseWrite;
use crate::cases::store::write::write_cases;
use crate::cases::store::{AuditEvent, CaseStore, ChangeContext, answer_once};
use crate::domain::cases::Case;
use crate::domain::licences::{Batch, BatchState};
use crate::error::Error;
use crate::licences::error::LicenceError;

const SELECT_BATCH: &str = "
    select case when packed is null then body end, packed
    from licence_batches
    where tenant_id = $1 and id = $2";

/// The two columns of a batch, of which one is null.
type BatchColumns = (Option<Json<Batch>>, Option<Packed<Batch>>);

/// A change to a batch and its cases. Returns the event for the changed cases, or `None` if no case changes.
pub(crate) type BatchChange<'a> =
    &'a (dyn Fn(&mut Batch, &mut [Case]) -> Result<Option<AuditEvent>, Error> + Send + Sync);

/// The SQL of licence batches.
#[derive(Clone)]
pub(crate) struct LicenceStore {
    db: Database,
    case_store: CaseStore,
}

impl LicenceStore {
    pub(crate) fn new(case_store: &CaseStore) -> Self {
        Self {
            db: case_store.db.clone(),
            case_store: case_store.clone(),
        }
    }

    /// Stores a new batch, after `change` has added these cases to it.
    pub(crate) async fn create_batch(
        &self,
        idempotency: &IdempotentRequest,
        context: &ChangeContext,
        batch: &Batch,
        cases: &[Uuid],
        change: BatchChange<'_>,
    ) -> Result<Batch, Error> {
        const INSERT: &str = "
            insert into licence_batches (tenant_id, id, exporter, state, licence_number, version, body, packed,
                   created_at, updated_at)
            values ($1, $2, $3, 'OPEN', '', 1, $4, $6, $5, $5)";

        answer_once!("create", self.db, idempotency, |tx| {
            let mut batch = Batch {
                version: 1,
                ..batch.clone()
            };
            apply_batch_changes(tx, context, &mut batch, cases, &[change]).await?;

            let record = RecordColumns::encode(Dictionary::Case, &batch)?;
            execute!(&mut *tx, |connection| sqlx::query(INSERT)
                .bind(context.tenant.as_str())
                .bind(batch.id)
                .bind(&batch.exporter)
                .bind(&record.text)
                .bind(Instant(context.at))
                .bind(record.packed.as_slice())
                .execute(&mut **connection))?;

            batch
        })
    }

    /// Changes a batch together with its own cases and the named ones.
    pub(crate) async fn change_batch(
        &self,
        idempotency: &IdempotentRequest,
        context: &ChangeContext,
        id: Uuid,
        cases: &[Uuid],
        change: BatchChange<'_>,
    ) -> Result<Batch, Error> {
        self.change_batch_in_steps(idempotency, context, id, cases, &[change])
            .await
    }

    /// Like [`LicenceStore::change_batch`], for several changes with an event each. If one fails, none is stored.
    pub(crate) async fn change_batch_in_steps(
        &self,
        idempotency: &IdempotentRequest,
        context: &ChangeContext,
        id: Uuid,
        cases: &[Uuid],
        changes: &[BatchChange<'_>],
    ) -> Result<Batch, Error> {
        let changed = answer_once!("batch", self.db, idempotency, |tx| {
            let mut batch = read_batch(tx, &context.tenant, id, true)
                .await?
                .ok_or(LicenceError::BatchNotFound { id })?;
            apply_batch_changes(tx, context, &mut batch, cases, changes).await?;
            save_batch(tx, context, &mut batch).await?;
            batch
        });

        match changed {
            Err(Error::Storage(error)) if error.is_unique_violation() => {
                Err(LicenceError::number_taken().into())
            }
            other => other,
        }
    }

    pub(crate) async fn find_batch(&self, tenant: &Tenant, id: Uuid) -> Result<Option<Batch>> {
        let batch: Option<BatchColumns> = on!(&self.db, |pool| sqlx::query_as(SELECT_BATCH)
            .bind(tenant.as_str())
            .bind(id)
            .fetch_optional(pool)
            .await)?;
        Ok(batch.and_then(|(text, packed)| decode_record(text, packed)))
    }
}

/// Reads a licence batch within a transaction. With `lock`, its row stays locked until the transaction ends.
pub(crate) async fn read_batch(
    tx: &mut Tx,
    tenant: &Tenant,
    id: Uuid,
    lock: bool,
) -> Result<Option<Batch>> {
    let read = if lock {
        locking!(
            tx,
            "select case when packed is null then body end, packed from licence_batches where tenant_id = $1 and id = $2"
        )
    } else {
        SELECT_BATCH
    };

    let batch: Option<BatchColumns> = on!(&mut *tx, |connection| sqlx::query_as(read)
        .bind(tenant.as_str())
        .bind(id)
        .fetch_optional(&mut **connection)
        .await)?;
    Ok(batch.and_then(|(text, packed)| decode_record(text, packed)))
}

/// Notes in a batch the customs declaration under which one of its certificates is reserved or used. Fails if another declaration
/// has cleared the licence.
///
/// Only a use locks the batch's row; otherwise the cars of a licence would wait for each other. Here the case's row is locked
/// before the batch's, elsewhere after it. This is safe: only a correction changes a licensed batch together with its cases,
/// and after a deadlock one transaction starts again.
pub(crate) async fn record_customs_clearance(
    tx: &mut Tx,
    context: &ChangeContext,
    id: Uuid,
    declaration: &str,
    used: bool,
) -> Result<(), Error> {
    let mut batch = read_batch(tx, &context.tenant, id, used)
        .await?
        .ok_or(LicenceError::BatchNotFound { id })?;

    let cleared = batch
        .record_customs_declaration(declaration, used)
        .map_err(|problem| LicenceError::LicenceRule {
            problems: vec![problem],
        })?;

    if cleared {
        save_batch(tx, context, &mut batch).await?;
    }
    Ok(())
}

/// Changes a batch and its cases in steps. Each case is read and written once, with an audit line for each step that concerned it.
async fn apply_batch_changes(
    tx: &mut Tx,
    context: &ChangeContext,
    batch: &mut Batch,
    added_cases: &[Uuid],
    changes: &[BatchChange<'_>],
) -> Result<(), Error> {
    // Rows are locked in id order, so that changes to two batches cannot deadlock.
    let ids: BTreeSet<Uuid> = added_cases
        .iter()
        .copied()
        .chain(batch.lines.iter().map(|line| line.case))
        .collect();
    let ids: Vec<Uuid> = ids.into_iter().collect();

    // Documents are needed only to compare the contracts and confirmation letters of added cases.
    let locked = lock_cases(tx, &context.tenant, &ids, added_cases).await?;
    let is_locked = |id: Uuid| locked.iter().any(|tracked| tracked.case.id == id);
    if let Some(id) = ids.iter().copied().find(|id| !is_locked(*id)) {
        return Err(CaseError::NotFound { id }.into());
    }

    let (mut cases, stored): (Vec<Case>, Vec<_>) = locked
        .into_iter()
        .map(|tracked| (tracked.case, tracked.stored))
        .unzip();
    let progress_of = |case: &Case| {
        (
            case.state,
            case.batch,
            case.applied_on,
            case.licence.clone(),
        )
    };

    let mut audit_lines: Vec<Vec<AuditEntry>> = vec![Vec::new(); cases.len()];
    for change in changes {
        let progress_before: Vec<_> = cases.iter().map(progress_of).collect();
        let Some(event) = change(batch, &mut cases)? else {
            continue;
        };

        for ((case, before), lines) in cases.iter().zip(progress_before).zip(&mut audit_lines) {
            // Submitting the batch concerns all its cases.
            if batch.state == BatchState::Submitted || progress_of(case) != before {
                lines.push(AuditEntry::new(case, event.clone()));
            }
        }
    }

    let mut tracked_cases: Vec<TrackedCase> = cases
        .into_iter()
        .zip(stored)
        .map(|(case, stored)| TrackedCase { case, stored })
        .collect();
    let mut writes: Vec<CaseWrite<'_>> = tracked_cases
        .iter_mut()
        .zip(&audit_lines)
        .filter(|(_, lines)| !lines.is_empty())
        .map(|(tracked, lines)| CaseWrite::new(&context.tenant, tracked, lines))
        .collect();
    write_cases(tx, context, &mut writes).await
}

/// Stores a changed licence batch as its next version.
pub(crate) async fn save_batch(
    tx: &mut Tx,
    context: &ChangeContext,
    batch: &mut Batch,
) -> Result<(), Error> {
    const UPDATE: &str = "
        update licence_batches
        set state = $3, licence_number = $4, version = $5, body = $6, updated_at = $7, packed = $8,
            number_vouched_for = $9, is_returned = $10
        where tenant_id = $1 and id = $2";

    batch.version += 1;
    batch.updated_at = context.at;
    let record = RecordColumns::encode(Dictionary::Case, batch)?;
    let number = batch
        .licence
        .as_ref()
        .map_or("", |licence| licence.number.as_str());
    let vouched_for = if batch.is_vouched_by_two(number) {
        batch.exporter.as_str()
    } else {
        ""
    };

    execute!(&mut *tx, |connection| sqlx::query(UPDATE)
        .bind(context.tenant.as_str())
        .bind(batch.id)
        .bind(batch.state.as_str())
        .bind(number)
        .bind(batch.version as i64)
        .bind(&record.text)
        .bind(Instant(batch.updated_at))
        .bind(record.packed.as_slice())
        .bind(vouched_for)
        .bind(batch.returned.is_some())
        .execute(&mut **connection))?;
    Ok(())
}

pub(crate) fn ensure_state(
    batch: &Batch,
    state: BatchState,
    step: &'static str,
) -> Result<(), Error> {
    if batch.state == state {
        Ok(())
    } else {
        Err(illegal_step_error(batch, step))
    }
}

pub(crate) fn illegal_step_error(batch: &Batch, step: &'static str) -> Error {
    Error::from(LicenceError::BatchIllegal {
        state: batch.state.as_str(),
        step,
        legal: batch.state.allowed_rpcs(),
    })
}
