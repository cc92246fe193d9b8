//! How far a caller reaches, and the record of what an authority viewed.

use std::borrow::Cow;
use std::collections::BTreeSet;

use tongguan_access::{Caller, Reach};
use uuid::Uuid;

use super::callers::{Callers, RecordId};
use crate::cases::store::owning_tenant::RecordOwner;
use crate::error::Error;

impl Callers {
    /// The tenants whose records the caller finds, in every list and by id.
    pub(crate) fn reach<'a>(&self, caller: &'a Caller) -> Reach<'a> {
        caller.reach(&self.config.authorities)
    }

    /// If the caller reads nationwide, records that it opens this record with `method`, and returns a caller that reads within the
    /// owning tenant. Other callers stay unchanged.
    pub(crate) async fn switch_for_reading<'a>(
        &self,
        caller: &'a Caller,
        method: &str,
        record: RecordId,
    ) -> Result<Cow<'a, Caller>, Error> {
        if !self.reach(caller).is_nationwide() {
            return Ok(Cow::Borrowed(caller));
        }

        let reader = self.enter_owning_tenant(caller, record).await?;
        let exporter = self
            .case_store
            .find_exporter_of(&reader.tenant, record)
            .await?;
        let owner = exporter.map(|exporter| RecordOwner::new(reader.tenant.as_str(), &exporter));
        let case = match record {
            RecordId::Case(id) => Some(id),
            RecordId::Batch(_) | RecordId::Certificate(_) => None,
        };
        self.record_access(caller, method, case, owner.into_iter().collect())
            .await?;
        Ok(reader)
    }

    /// If the caller reads nationwide, records for each of these owners that its data were in a list.
    pub(crate) async fn record_list_access(
        &self,
        caller: &Caller,
        method: &str,
        owners: Vec<RecordOwner>,
    ) -> Result<(), Error> {
        if !self.reach(caller).is_nationwide() {
            return Ok(());
        }
        self.record_access(caller, method, None, owners).await
    }

    async fn record_access(
        &self,
        caller: &Caller,
        method: &str,
        case: Option<Uuid>,
        owners: Vec<RecordOwner>,
    ) -> Result<(), Error> {
        let others: BTreeSet<RecordOwner> = owners
            .into_iter()
            .filter(|owner| owner.tenant_id != caller.tenant.as_str())
            .collect();
        if others.is_empty() {
            return Ok(());
        }

        let store = self.authority_store.clone();
        let context = self.change_context(caller);
        let ids = self.ids.clone();
        let method = method.to_owned();
        let recording = async move {
            store
                .record_officer_access(&context, &ids, &method, case, others)
                .await
        };
        Ok(self.tasks.run_to_completion(recording).await?)
    }
}
