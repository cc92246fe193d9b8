//! The cases whose mandates the registry has not received yet. They are noted in the commit that changes a mandate.

use tongguan_storage::{self as storage, Result, Tx, execute, on};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::CaseStore;
use super::case_write::CaseWrite;

/// A case whose mandates the registry lacks in this revision.
#[derive(sqlx::FromRow)]
pub(crate) struct UnpublishedMandate {
    #[sqlx(try_from = "String")]
    pub(crate) tenant_id: Tenant,
    pub(crate) case_id: Uuid,
    revision: i64,
}

impl CaseStore {
    /// One page of the cases that wait, the latest revisions first, so that those of a migration do not hold them up.
    pub(crate) async fn list_unpublished_mandates(&self) -> Result<Vec<UnpublishedMandate>> {
        const READ: &str = "
            select tenant_id, case_id, revision
            from unpublished_mandates
            order by revision desc
            limit 1000";

        on!(&self.db, |pool| sqlx::query_as(READ).fetch_all(pool).await)
    }

    pub(crate) async fn find_unpublished_mandate(
        &self,
        tenant: &Tenant,
        id: Uuid,
    ) -> Result<Option<UnpublishedMandate>> {
        const READ: &str = "
            select tenant_id, case_id, revision
            from unpublished_mandates
            where tenant_id = $1 and case_id = $2";

        on!(&self.db, |pool| sqlx::query_as(READ)
            .bind(tenant.as_str())
            .bind(id)
            .fetch_optional(pool)
            .await)
    }

    /// Records that the registry has this revision. A later one stays noted.
    pub(crate) async fn mark_mandate_published(&self, mandate: &UnpublishedMandate) -> Result<()> {
        const DELETE: &str = "
            delete from unpublished_mandates
            where tenant_id = $1 and case_id = $2 and revision = $3";

        storage::transaction!(self.db, storage::Error, |tx| {
            execute!(&mut *tx, |connection| sqlx::query(DELETE)
                .bind(mandate.tenant_id.as_str())
                .bind(mandate.case_id)
                .bind(mandate.revision)
                .execute(&mut **connection))?;
            Ok(())
        })
    }
}

/// Notes those of the written cases whose mandates have changed.
pub(super) async fn note_changed_mandates(tx: &mut Tx, writes: &[CaseWrite<'_>]) -> Result<()> {
    const NOTE: &str = "
        insert into unpublished_mandates (tenant_id, case_id, revision)
        values ($1, $2, $3)
        on conflict (tenant_id, case_id) do update set revision = excluded.revision";

    for write in writes
        .iter()
        .filter(|write| write.tracked.mandates_changed())
    {
        let case = &write.tracked.case;
        execute!(&mut *tx, |connection| sqlx::query(NOTE)
            .bind(write.tenant.as_str())
            .bind(case.id)
            .bind(i64::from(case.mandates.revision()))
            .execute(&mut **connection))?;
    }
    Ok(())
}
