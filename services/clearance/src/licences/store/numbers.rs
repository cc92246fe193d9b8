//! Searches the licences of all tenants by their official number.

use tongguan_storage::{Result, on};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::LicenceStore;
use crate::cases::store::owning_tenant::RecordKey;
use crate::domain::licences::Batch;

/// Maximum number of cases found by one number.
pub(crate) const MAX_CASES: usize = 5_000;

impl LicenceStore {
    /// Finds the batches with this licence number in one tenant, or else in all but sandboxes. Hyphens, spaces and letter case make
    /// no difference.
    pub(crate) async fn find_licences(
        &self,
        tenant: Option<&Tenant>,
        number: &str,
    ) -> Result<Vec<(Tenant, Batch)>> {
        const READ: &str = "
            select tenant_id, id
            from licence_batches
            where upper(replace(replace(licence_number, '-', ''), ' ', '')) = upper(replace(replace($2, '-', ''), ' ', ''))
              and licence_number <> ''
              and case when $1 = '' then tenant_id not like 'sandbox-%' else tenant_id = $1 end";

        let keys: Vec<RecordKey> = on!(&self.db, |pool| sqlx::query_as(READ)
            .bind(tenant.map_or("", Tenant::as_str))
            .bind(number)
            .fetch_all(pool)
            .await)?;

        let mut batches = Vec::new();
        for key in keys {
            let batch = self.find_batch(&key.tenant_id, key.id).await?;
            batches.extend(batch.map(|batch| (key.tenant_id, batch)));
        }
        Ok(batches)
    }

    /// Finds the batches whose licence has this number: those of the tenant, and real licences of other tenants. Sandboxes
    /// stay apart.
    pub(crate) async fn find_batches_with_licence_number(
        &self,
        tenant: &Tenant,
        number: &str,
    ) -> Result<Vec<(Tenant, Batch)>> {
        let scope = Some(tenant).filter(|tenant| tenant.is_sandbox());
        let mut batches = self.find_licences(scope, number).await?;
        batches.retain(|(owner, batch)| {
            owner == tenant
                || batch
                    .licence
                    .as_ref()
                    .is_some_and(|licence| !licence.simulated)
        });
        Ok(batches)
    }

    /// Cases under the licence with this official number. Without a tenant, searches all tenants except sandboxes.
    pub(crate) async fn find_cases_by_licence(
        &self,
        tenant: Option<&Tenant>,
        number: &str,
    ) -> Result<Vec<Uuid>> {
        let mut case_ids = Vec::new();
        for (tenant, batch) in self.find_licences(tenant, number).await? {
            let scheduled_case_ids: Vec<Uuid> = batch.lines.iter().map(|line| line.case).collect();
            let mut cases = self
                .case_store
                .find_cases_without_documents(&tenant, &scheduled_case_ids)
                .await?;
            // A case that left the licence still has its line.
            cases.retain(|case| case.batch == Some(batch.id));
            case_ids.extend(cases.into_iter().map(|case| case.id));
        }

        case_ids.truncate(MAX_CASES);
        Ok(case_ids)
    }
}
