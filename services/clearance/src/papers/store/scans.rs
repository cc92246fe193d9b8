//! The files that are scans of prints.

use time::OffsetDateTime;
use tongguan_storage::{self as storage, Instant, Result, build_query, chunks, execute, push_list};
use tongguan_vocabulary::Tenant;

use super::PaperStore;

/// A file, and a print whose scan it is.
#[derive(sqlx::FromRow)]
pub(super) struct PrintScan {
    pub(super) sha256: String,
}

impl PaperStore {
    pub(crate) async fn record_print_scan(
        &self,
        tenant: &Tenant,
        number: &str,
        sha256: &str,
        now: OffsetDateTime,
    ) -> Result<()> {
        const SAVE: &str = "
            update paper_prints
            set scan_sha256 = $3, scanned_at = $4
            where number = $1 and tenant_id = $2 and (scan_sha256 is null or scan_sha256 <> $3)";

        storage::transaction!(self.db, storage::Error, |tx| {
            execute!(&mut *tx, |c| sqlx::query(SAVE)
                .bind(number)
                .bind(tenant.as_str())
                .bind(sha256)
                .bind(Instant(now))
                .execute(&mut **c))?;
            Ok(())
        })
    }

    /// The prints of which these files are scans.
    pub(super) async fn find_scans(
        &self,
        tenant: &Tenant,
        hashes: &[&str],
    ) -> Result<Vec<PrintScan>> {
        const READ: &str = "select scan_sha256 as sha256 from paper_prints where tenant_id = ";

        let mut scans: Vec<PrintScan> = Vec::new();
        for chunk in chunks(hashes) {
            scans.append(&mut build_query!(
                &self.db,
                READ,
                |query| {
                    query
                        .push_bind(tenant.as_str())
                        .push(" and scan_sha256 in (");
                    push_list(&mut query, chunk.iter().copied());
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?);
        }
        Ok(scans)
    }
}
