//! Returns an application to its exporter for correction.

use tongguan_access::Caller;

use super::requests::BatchStepRequest;
use super::{Licences, ensure_state};
use crate::cases::store::AuditEvent;
use crate::domain::cases::Case;
use crate::domain::licences::{Batch, BatchReturn, BatchState};
use crate::error::Error;

impl Licences {
    /// Opens a submitted batch again, with a reason for its exporter. No car is stopped.
    #[tracing::instrument(skip_all)]
    pub(crate) async fn return_batch(
        &self,
        caller: &Caller,
        request: BatchStepRequest,
    ) -> Result<Batch, Error> {
        const METHOD: &str = "ReturnLicenceBatch";
        let BatchStepRequest {
            request_id,
            batch_id,
            reason,
        } = request;

        let context = self.callers.change_context(caller);
        let idempotency =
            self.callers
                .idempotent_request(caller, METHOD, &request_id, &(batch_id, &reason));

        let change = |batch: &mut Batch, cases: &mut [Case]| {
            ensure_state(batch, BatchState::Submitted, METHOD)?;

            let applied: Vec<_> = batch.lines.iter().map(|line| line.case).collect();
            batch.reopen(cases);
            // With the line of a refused car, the exporter could not submit the batch again.
            batch.remove_lines(&batch.list_departed_cases(cases));
            batch.returned = Some(BatchReturn {
                reason: reason.clone(),
                line_count: applied.len(),
                cases: applied,
                at: context.at,
            });
            Ok(Some(AuditEvent::with_reason("BATCH_RETURNED", &reason)))
        };

        self.store
            .change_batch(&idempotency, &context, batch_id, &[], &change)
            .await
    }
}
