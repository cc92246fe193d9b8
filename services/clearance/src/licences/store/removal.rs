//! Takes cases out of a batch that has no licence yet.

use tongguan_storage::{self as storage, Tx};
use uuid::Uuid;

use super::apply_batch_changes;
use super::{LicenceStore, ensure_state, read_batch, save_batch};
use crate::cases::store::{AuditEvent, ChangeContext};
use crate::domain::cases::Case;
use crate::domain::licences::{Batch, BatchState};
use crate::error::Error;
use crate::licences::error::LicenceError;

impl LicenceStore {
    pub(crate) async fn remove_cases(
        &self,
        context: &ChangeContext,
        id: Uuid,
        case_ids: &[Uuid],
    ) -> Result<Batch, Error> {
        storage::transaction!(self.db, Error, |tx| {
            remove_cases_from_batch(tx, context, id, case_ids).await
        })
    }
}

/// The other cars of a submitted batch must be applied for again.
pub(crate) async fn remove_cases_from_batch(
    tx: &mut Tx,
    context: &ChangeContext,
    id: Uuid,
    case_ids: &[Uuid],
) -> Result<Batch, Error> {
    let has_any = |batch: &Batch| batch.lines.iter().any(|line| case_ids.contains(&line.case));
    let reopen = |batch: &mut Batch, cases: &mut [Case]| {
        if batch.state != BatchState::Submitted || !has_any(batch) {
            return Ok(None);
        }

        batch.reopen(cases);
        Ok(Some(AuditEvent::new("BATCH_REOPENED")))
    };
    let remove = |batch: &mut Batch, cases: &mut [Case]| {
        if !has_any(batch) {
            return Ok(None);
        }
        ensure_state(batch, BatchState::Open, "RemoveFromLicenceBatch")?;

        batch.remove_lines(case_ids);
        for case in cases.iter_mut().filter(|case| case_ids.contains(&case.id)) {
            case.batch.take_if(|batch| *batch == id);
        }
        Ok(Some(AuditEvent::new("UNBATCHED")))
    };

    let mut batch = read_batch(tx, &context.tenant, id, true)
        .await?
        .ok_or(LicenceError::BatchNotFound { id })?;
    apply_batch_changes(tx, context, &mut batch, &[], &[&reopen, &remove]).await?;
    save_batch(tx, context, &mut batch).await?;
    Ok(batch)
}
