//! Drafts of reports.

use time::Duration;
use tongguan_storage::{
    self as storage, IdempotentRequest, Instant, build_query, execute, on, transaction,
};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::{ChangeContext, Store, push_optional_filter};

/// How long a draft is kept after its last change.
const RETENTION: Duration = Duration::days(90);

/// Idempotency key of the submission of a draft.
pub(crate) fn draft_idempotency_key(draft: Uuid) -> String {
    format!("draft-{draft}")
}

/// A draft as the client sends it.
pub(crate) struct NewDraft {
    pub(crate) id: Uuid,
    pub(crate) body: Uuid,
    pub(crate) revision: i64,
    /// The report in proto3 JSON.
    pub(crate) report: String,
}

/// A draft as its table holds it.
#[derive(Debug, Clone, sqlx::FromRow)]
pub(crate) struct DraftRow {
    pub(crate) id: Uuid,
    pub(crate) body_id: Uuid,
    pub(crate) revision: i64,
    /// The report in proto3 JSON; empty after the submission.
    pub(crate) report: String,
    pub(crate) inspection_id: Option<Uuid>,
    pub(crate) updated_at: Instant,
}

impl Store {
    /// Stores a draft, unless it was submitted or the stored revision is not older. Deletes drafts older than [`RETENTION`].
    pub(crate) async fn save_draft(
        &self,
        context: &ChangeContext,
        draft: &NewDraft,
    ) -> storage::Result<()> {
        const DELETE_EXPIRED: &str = "delete from inspection_drafts where updated_at < $1";
        const UPSERT: &str = "\
            insert into inspection_drafts (tenant_id, id, body_id, revision, report, updated_at) \
            values ($1, $2, $3, $4, $5, $6) \
            on conflict (tenant_id, id) do update set body_id = excluded.body_id, revision = excluded.revision, \
                report = excluded.report, updated_at = excluded.updated_at \
            where inspection_drafts.revision < excluded.revision and inspection_drafts.inspection_id is null";

        let trusted_time =
            tongguan_storage::clock_guard::trusted_time(&self.db, context.at).await?;
        transaction!(self.db, storage::Error, |tx| {
            execute!(&mut *tx, |connection| sqlx::query(DELETE_EXPIRED)
                .bind(Instant(trusted_time - RETENTION))
                .execute(&mut **connection))?;

            execute!(&mut *tx, |connection| sqlx::query(UPSERT)
                .bind(context.tenant.as_str())
                .bind(draft.id)
                .bind(draft.body)
                .bind(draft.revision)
                .bind(&draft.report)
                .bind(Instant(context.at))
                .execute(&mut **connection))?;
            Ok(())
        })
    }

    pub(crate) async fn find_draft(
        &self,
        tenant: &Tenant,
        id: Uuid,
    ) -> storage::Result<Option<DraftRow>> {
        const READ: &str = "\
            select id, body_id, revision, report, inspection_id, updated_at \
            from inspection_drafts \
            where tenant_id = $1 and id = $2";
        on!(&self.db, |pool| sqlx::query_as(READ)
            .bind(tenant.as_str())
            .bind(id)
            .fetch_optional(pool)
            .await)
    }

    /// Id of the inspection that was created from a draft, even if the draft was deleted: idempotency keys are never deleted.
    pub(crate) async fn find_inspection_created_from_draft(
        &self,
        tenant: &Tenant,
        draft: Uuid,
    ) -> storage::Result<Option<Uuid>> {
        IdempotentRequest::find_response(
            &self.db,
            tenant,
            "SubmitInspection",
            &draft_idempotency_key(draft),
        )
        .await
    }

    /// Drafts that were not submitted, of one body if given: the latest id first, starting before the id `before`.
    pub(crate) async fn list_drafts(
        &self,
        tenant: &Tenant,
        body: Option<Uuid>,
        before: Uuid,
        limit: u32,
    ) -> storage::Result<Vec<DraftRow>> {
        build_query!(
            &self.db,
            "select id, body_id, revision, report, inspection_id, updated_at from inspection_drafts where tenant_id = ",
            |query| {
                query.push_bind(tenant.as_str());
                query.push(" and inspection_id is null and id < ");
                query.push_bind(before);
                push_optional_filter(&mut query, " and body_id = ", body);
                query.push(" order by id desc limit ");
                query.push_bind(i64::from(limit));
            },
            |pool| query.build_query_as().fetch_all(pool).await
        )
    }

    /// Links a draft to its inspection, which holds the content from then on.
    pub(crate) async fn mark_draft_submitted(
        &self,
        context: &ChangeContext,
        id: Uuid,
        inspection: Uuid,
    ) -> storage::Result<()> {
        const SAVE: &str = "\
            update inspection_drafts \
            set inspection_id = $3, report = '', updated_at = $4 \
            where tenant_id = $1 and id = $2";
        execute!(&self.db, |pool| sqlx::query(SAVE)
            .bind(context.tenant.as_str())
            .bind(id)
            .bind(inspection)
            .bind(Instant(context.at))
            .execute(pool))?;
        Ok(())
    }
}
