//! Queries across tenants: which have cases, and which owns a case, a batch or a certificate.

use tongguan_storage::{self as storage, Result, on};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::CaseStore;
use crate::domain::cases::RecordId;

// SQLite reads the tables of a `cross join` in the written order. Otherwise it would start with all cases.
pub(super) const SELECT_CASE_OWNER: &str = "
    select f.tenant_id
    from followed f
    cross join cases c
    where f.feed = 'vehicles' and c.tenant_id = f.tenant_id and c.id = $1";
pub(super) const SELECT_BATCH_OWNER: &str = "select tenant_id from licence_batches where id = $1";

/// Condition for rows of the tenant bound as `$1`. An empty tenant means all tenants except sandboxes.
macro_rules! tenant_filter {
    ($of:literal) => {
        concat!(
            "case when $1 = '' then ",
            $of,
            "tenant_id not like 'sandbox-%' else ",
            $of,
            "tenant_id = $1 end"
        )
    };
}
pub(crate) use tenant_filter;

/// The primary key of a case or a batch.
#[derive(sqlx::FromRow)]
pub(crate) struct RecordKey {
    #[sqlx(try_from = "String")]
    pub(crate) tenant_id: Tenant,
    pub(crate) id: Uuid,
}

/// The exporter to which a record belongs, with its tenant.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, sqlx::FromRow)]
pub(crate) struct RecordOwner {
    pub(crate) tenant_id: String,
    pub(crate) exporter: String,
}

impl RecordOwner {
    pub(crate) fn new(tenant_id: &str, exporter: &str) -> Self {
        Self {
            tenant_id: tenant_id.to_owned(),
            exporter: exporter.to_owned(),
        }
    }

    pub(crate) fn tenant(&self) -> Result<Tenant> {
        self.tenant_id
            .parse()
            .map_err(|error| storage::Error::corrupt("tenant_id", error))
    }
}

impl CaseStore {
    /// Returns the tenant that owns the record. Cases are searched tenant by tenant in their primary key, because an
    /// index by id alone would slow every write.
    pub(crate) async fn find_owning_tenant(&self, record: RecordId) -> Result<Option<Tenant>> {
        const CERTIFICATE: &str = "select tenant_id from certificates where id = $1";
        let (select, id) = match record {
            RecordId::Case(id) => (SELECT_CASE_OWNER, id),
            RecordId::Batch(id) => (SELECT_BATCH_OWNER, id),
            RecordId::Certificate(id) => (CERTIFICATE, id),
        };

        let name: Option<String> = on!(&self.db, |pool| sqlx::query_scalar(select)
            .bind(id)
            .fetch_optional(pool)
            .await)?;
        name.map(|name| name.parse())
            .transpose()
            .map_err(|error| storage::Error::corrupt("tenant_id", error))
    }

    /// The credit code of the exporter to which a tenant's record belongs.
    pub(crate) async fn find_exporter_of(
        &self,
        tenant: &Tenant,
        record: RecordId,
    ) -> Result<Option<String>> {
        const CASE: &str = "select exporter from cases where tenant_id = $1 and id = $2";
        const BATCH: &str = "select exporter from licence_batches where tenant_id = $1 and id = $2";
        const CERTIFICATE: &str = "
            select exporter
            from cases
            where tenant_id = $1 and id = (select case_id from certificates where tenant_id = $1 and id = $2)";
        let (select, id) = match record {
            RecordId::Case(id) => (CASE, id),
            RecordId::Batch(id) => (BATCH, id),
            RecordId::Certificate(id) => (CERTIFICATE, id),
        };

        Ok(on!(&self.db, |pool| sqlx::query_scalar(select)
            .bind(tenant.as_str())
            .bind(id)
            .fetch_optional(pool)
            .await)?)
    }

    /// Tenants that ever had a case.
    pub(crate) async fn followed_tenants(&self) -> Result<Vec<Tenant>> {
        const READ: &str = "select tenant_id from followed where feed = 'vehicles'";
        let names: Vec<String> = on!(&self.db, |pool| sqlx::query_scalar(READ)
            .fetch_all(pool)
            .await)?;
        names
            .iter()
            .map(|name| {
                name.parse()
                    .map_err(|error| storage::Error::corrupt("followed.tenant_id", error))
            })
            .collect()
    }
}
