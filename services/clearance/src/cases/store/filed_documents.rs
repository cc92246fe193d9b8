//! The shipping documents that are filed beside a decided case.

use sqlx::types::Json;
use tongguan_storage::{self as storage, Result, execute, on};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::document_files::DocumentFileStore;
use crate::domain::cases::Document;

impl DocumentFileStore {
    /// Removed documents are listed too, so that their files can be found and erased.
    pub(crate) async fn list_filed_documents(
        &self,
        tenant: &Tenant,
        case_id: Uuid,
    ) -> Result<Vec<Document>> {
        const READ: &str =
            "select body from filed_documents where tenant_id = $1 and case_id = $2 order by id";

        let rows: Vec<Json<Document>> = on!(&self.db, |pool| sqlx::query_scalar(READ)
            .bind(tenant.as_str())
            .bind(case_id)
            .fetch_all(pool)
            .await)?;
        Ok(rows.into_iter().map(|row| row.0).collect())
    }

    pub(crate) async fn save_filed_document(
        &self,
        tenant: &Tenant,
        case_id: Uuid,
        document: &Document,
    ) -> Result<()> {
        const SAVE: &str = "
            insert into filed_documents (tenant_id, case_id, id, body)
            values ($1, $2, $3, $4)
            on conflict (tenant_id, case_id, id) do update set body = excluded.body";

        storage::transaction!(self.db, storage::Error, |tx| {
            execute!(&mut *tx, |c| sqlx::query(SAVE)
                .bind(tenant.as_str())
                .bind(case_id)
                .bind(document.id)
                .bind(Json(document))
                .execute(&mut **c))?;
            Ok(())
        })
    }
}
