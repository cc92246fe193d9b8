//! Searches the licences of all tenants by their official number.

use tongguan_storage::{Error, Result, on};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::LicenceStore;
use crate::cases::store::owning_tenant::RecordKey;
use crate::licences::domain::Batch;

/// Maximum number of cases found by one number.
pub(crate) const MAX_CASES: usize = 5_000;

impl LicenceStore {
    /// Finds the batches whose licence has this number: those of the tenant, and real licences of other tenants. Sandboxes
    /// stay apart. Hyphens, spaces and letter case make no difference.
    pub(crate) async fn find_batches_with_licence_number(
        &self,
        tenant: &Tenant,
        number: &str,
    ) -> Result<Vec<(Tenant, Batch)>> {
        const READ: &str = "
            select tenant_id, id
            from licence_batches
            where upper(replace(replace(licence_number, '-', ''), ' ', '')) = upper(replace(replace($2, '-', ''), ' ', ''))
              and licence_number <> ''
              and (tenant_id = $1 or tenant_id not like 'sandbox-%' and $1 not like 'sandbox-%')";

        let keys: Vec<RecordKey> = on!(&self.db, |pool| sqlx::query_as(READ)
            .bind(tenant.as_str())
            .bind(number)
            .fetch_all(pool)
            .await)?;

        let mut batches = Vec::new();
        for key in keys {
            let Some(batch) = self.find_batch(&key.tenant_id, key.id).await? else {
                continue;
            };
            let is_real = batch
                .licence
                .as_ref()
                .is_some_and(|licence| !licence.simulated);
            if is_real || key.tenant_id == *tenant {
                batches.push((key.tenant_id, batch));
            }
        }
        Ok(batches)
    }

    /// Cases under the licence with this official number. Without a tenant, searches all tenants except sandboxes.
    pub(crate) async fn find_cases_by_licence(
        &self,
        tenant: Option<&Tenant>,
        number: &str,
    ) -> Result<Vec<Uuid>> {
        // The query goes tenant by tenant, because the index begins with the tenant.
        const READ: &str = "
            select b.tenant_id, b.id
            from followed f
            cross join licence_batches b
            where f.feed = 'vehicles'
              and b.tenant_id = f.tenant_id
              and b.licence_number = $2
              and b.licence_number <> ''
              and case when $1 = '' then f.tenant_id not like 'sandbox-%' else f.tenant_id = $1 end";

        let batches: Vec<(String, Uuid)> = on!(&self.db, |pool| sqlx::query_as(READ)
            .bind(tenant.map_or("", Tenant::as_str))
            .bind(number)
            .fetch_all(pool)
            .await)?;

        let mut case_ids = Vec::new();
        for (tenant, batch_id) in batches {
            let tenant: Tenant = tenant
                .parse()
                .map_err(|error| Error::corrupt("licence_batches.tenant_id", error))?;

            let Some(batch) = self.find_batch(&tenant, batch_id).await? else {
                continue;
            };

            let scheduled_case_ids: Vec<Uuid> = batch.lines.iter().map(|line| line.case).collect();
            let mut cases = self
                .case_store
                .find_cases_without_documents(&tenant, &scheduled_case_ids)
                .await?;
            // A case that left the licence still has its line.
            cases.retain(|case| case.batch == Some(batch_id));
            case_ids.extend(cases.into_iter().map(|case| case.id));
        }

        case_ids.truncate(MAX_CASES);
        Ok(case_ids)
    }
}
