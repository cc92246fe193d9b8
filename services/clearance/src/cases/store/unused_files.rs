//! Finds the uploads that may be unused.

use time::OffsetDateTime;
use tongguan_storage::{Instant, Result, on};
use tongguan_vocabulary::Tenant;

use super::document_files::{DocumentFile, DocumentFileStore};

impl DocumentFileStore {
    /// The files that no submission or shipping document names, the largest first. A draft or a print may still name them.
    pub(crate) async fn list_unattached_files(
        &self,
        tenant: &Tenant,
        exporter: &str,
        stored_before: OffsetDateTime,
    ) -> Result<Vec<DocumentFile>> {
        const READ: &str = "
            select f.sha256, f.exporter, f.media_type, f.size_bytes, f.stored_at, f.erased_at, f.object_name, f.content
            from unattached_files u
            join document_files f on f.tenant_id = u.tenant_id and f.exporter = u.exporter and f.sha256 = u.sha256
            where u.tenant_id = $1 and u.exporter = $2 and f.stored_at < $3
              and f.sha256 not in (select body ->> 'sha256' from filed_documents where tenant_id = $1)
            order by f.size_bytes desc, f.sha256";

        on!(&self.db, |pool| sqlx::query_as(READ)
            .bind(tenant.as_str())
            .bind(exporter)
            .bind(Instant(stored_before))
            .fetch_all(pool)
            .await)
    }
}
