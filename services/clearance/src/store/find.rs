//! Finds cases and certificates by the numbers on customs documents.

use tongguan_storage::{Error, Result, build_query, chunks, on, push_list};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::certificates::IssuedCertificateRow;
use super::supervision::tenant_filter;
use super::{IssuedCertificate, Store};
use crate::domain::Case;

/// Maximum number of cases found by one number.
const MOST: usize = 5_000;

/// The text must match the index `certificates_by_declaration`, or SQLite does not use it.
const DECLARED: &str = concat!(
    "select case_id from certificates where \
     coalesce(body -> 'life' ->> 'movement', body -> 'life' -> 'reservation' ->> 'movement') = $2 \
     and state in ('RESERVED', 'USED') and ",
    tenant_filter!("")
);

impl Store {
    /// Cases under the licence with this official number. Without a tenant, searches all tenants except sandboxes.
    pub(crate) async fn under_licence(
        &self,
        tenant: Option<&Tenant>,
        number: &str,
    ) -> Result<Vec<Uuid>> {
        // The query goes tenant by tenant, because the index begins with the tenant.
        const READ: &str = "select b.tenant_id, b.id from followed f cross join licence_batches b \
                            where f.feed = 'vehicles' and b.tenant_id = f.tenant_id and b.licence_number = $2 \
                            and b.licence_number <> '' \
                            and case when $1 = '' then f.tenant_id not like 'sandbox-%' else f.tenant_id = $1 end";
        let batches: Vec<(String, Uuid)> = on!(&self.db, |pool| sqlx::query_as(READ)
            .bind(tenant.map_or("", Tenant::as_str))
            .bind(number)
            .fetch_all(pool)
            .await)?;
        let mut found = Vec::new();
        for (tenant, id) in batches {
            let corrupt = |error| Error::corrupt("licence_batches.tenant_id", error);
            let tenant: Tenant = tenant.parse().map_err(corrupt)?;
            let lines = self.find_batch(&tenant, id).await?.map(|batch| batch.lines);
            let lines: Vec<Uuid> = lines.iter().flatten().map(|line| line.case).collect();
            let mut cases = self.find_without_parts(&tenant, &lines).await?;
            // A case that left the licence still has its line.
            cases.retain(|case| case.batch == Some(id));
            found.extend(cases.into_iter().map(|case| case.id));
        }
        found.truncate(MOST);
        Ok(found)
    }

    /// Cases whose certificates are reserved for a declaration or were used under it.
    pub(crate) async fn under_declaration(
        &self,
        tenant: Option<&Tenant>,
        number: &str,
    ) -> Result<Vec<Uuid>> {
        let mut found: Vec<Uuid> = on!(&self.db, |pool| sqlx::query_scalar(DECLARED)
            .bind(tenant.map_or("", Tenant::as_str))
            .bind(number)
            .fetch_all(pool)
            .await)?;
        found.truncate(MOST);
        Ok(found)
    }

    /// Every certificate that was issued for these cases, the newest first.
    pub(crate) async fn certificates_of(&self, cases: &[Case]) -> Result<Vec<IssuedCertificate>> {
        const READ: &str = "select body, cose from certificates where state not in ('PREPARED', 'DISCARDED') and case_id in (";
        let mut found = Vec::with_capacity(cases.len());
        for chunk in chunks(cases) {
            let rows: Vec<IssuedCertificateRow> = build_query!(
                &self.db,
                READ,
                |query| {
                    push_list(&mut query, chunk.iter().map(|case| case.id));
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;
            found.extend(rows.into_iter().map(IssuedCertificateRow::certificate));
        }
        found.sort_by_key(|held| std::cmp::Reverse((held.issued_at, held.log_index)));
        Ok(found)
    }
}
