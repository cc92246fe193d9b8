//! Takes single cars out of a batch that has no licence yet.

use tongguan_access::Caller;
use uuid::Uuid;

use super::{Licences, ensure_own_batch, ensure_state};
use crate::cases::domain::Case;
use crate::cases::store::AuditEvent;
use crate::error::Error;
use crate::licences::domain::{Batch, BatchState};

impl Licences {
    /// Like [`Licences::remove_from_batch`], for the batch's exporter alone.
    pub(crate) async fn remove_from_own_batch(
        &self,
        caller: &Caller,
        id: Uuid,
        case_ids: Vec<Uuid>,
    ) -> Result<Batch, Error> {
        let batch = self.store.find_batch(&caller.tenant, id).await?;
        ensure_own_batch(caller, &batch.ok_or(Error::BatchNotFound { id })?)?;
        self.remove_from_batch(caller, id, case_ids).await
    }

    /// Takes cases out of a batch. The other cars of a submitted batch must be applied for again.
    #[tracing::instrument(skip_all)]
    pub(crate) async fn remove_from_batch(
        &self,
        caller: &Caller,
        id: Uuid,
        case_ids: Vec<Uuid>,
    ) -> Result<Batch, Error> {
        let context = self.callers.change_context(caller);
        let idempotency =
            self.callers
                .idempotent_request(caller, "RemoveFromLicenceBatch", "", &());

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

            batch.remove_lines(&case_ids);
            for case in cases.iter_mut().filter(|case| case_ids.contains(&case.id)) {
                case.batch.take_if(|batch| *batch == id);
            }
            Ok(Some(AuditEvent::new("UNBATCHED")))
        };

        self.store
            .change_batch_in_steps(&idempotency, &context, id, &[], &[&reopen, &remove])
            .await
    }
}
