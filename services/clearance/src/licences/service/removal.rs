//! Takes single cars out of a batch that has no licence yet.

use tongguan_access::Caller;
use uuid::Uuid;

use super::{Licences, ensure_own_batch};
use crate::domain::licences::Batch;
use crate::error::Error;
use crate::licences::error::LicenceError;

impl Licences {
    /// Takes cases out of a batch. Only its exporter may do so.
    #[tracing::instrument(skip_all)]
    pub(crate) async fn remove_from_own_batch(
        &self,
        caller: &Caller,
        id: Uuid,
        case_ids: Vec<Uuid>,
    ) -> Result<Batch, Error> {
        let batch = self.store.find_batch(&caller.tenant, id).await?;
        ensure_own_batch(caller, &batch.ok_or(LicenceError::BatchNotFound { id })?)?;
        self.store
            .remove_cases(&self.callers.change_context(caller), id, &case_ids)
            .await
    }
}
