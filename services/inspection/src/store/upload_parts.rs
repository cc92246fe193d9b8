//! Received parts of uploads that broke off.

use time::Duration;
use tongguan_storage::{self as storage, Instant, execute, on, transaction};
use tongguan_vocabulary::Tenant;

use super::{ChangeContext, Store, parse_column};
use crate::domain::evidence::MediaType;
use crate::error::Error;

/// How long parts are kept for a resumption.
const RETENTION: Duration = Duration::DAY;
/// Most interrupted uploads of one tenant.
const MAX_INTERRUPTED_UPLOADS: i64 = 500;

impl Store {
    /// The number of bytes of an interrupted upload that are stored without a gap from its start.
    pub(crate) async fn count_received_bytes(
        &self,
        tenant: &Tenant,
        sha256: &str,
    ) -> storage::Result<u64> {
        const READ: &str = "\
            select start, size \
            from evidence_parts \
            where tenant_id = $1 and sha256 = $2 \
            order by start";
        let parts: Vec<(i64, i64)> = on!(&self.db, |pool| sqlx::query_as(READ)
            .bind(tenant.as_str())
            .bind(sha256)
            .fetch_all(pool)
            .await)?;

        let mut end = 0;
        for (start, size) in parts {
            if start == end {
                end += size;
            }
        }
        Ok(end.unsigned_abs())
    }

    /// The first `size` bytes of an upload.
    pub(crate) async fn read_upload_parts(
        &self,
        tenant: &Tenant,
        sha256: &str,
        size: u64,
    ) -> storage::Result<Vec<u8>> {
        const READ: &str = "\
            select start, bytes \
            from evidence_parts \
            where tenant_id = $1 and sha256 = $2 \
            order by start";
        let parts: Vec<(i64, Vec<u8>)> = on!(&self.db, |pool| sqlx::query_as(READ)
            .bind(tenant.as_str())
            .bind(sha256)
            .fetch_all(pool)
            .await)?;

        let mut bytes = Vec::with_capacity(size as usize);
        for (start, part) in parts {
            if start.unsigned_abs() == bytes.len() as u64 {
                bytes.extend(part);
            }
        }
        bytes.truncate(size as usize);
        Ok(bytes)
    }

    /// Stores a part of an upload. The first part of an upload also deletes all expired parts.
    pub(crate) async fn save_upload_part(
        &self,
        context: &ChangeContext,
        sha256: &str,
        start: u64,
        bytes: &[u8],
    ) -> Result<(), Error> {
        const DELETE_EXPIRED: &str = "delete from evidence_parts where stored_at < $1";
        const COUNT_UPLOADS: &str = "\
            select count(start) \
            from evidence_parts \
            where tenant_id = $1 and start = 0";
        const INSERT: &str = "\
            insert into evidence_parts (tenant_id, sha256, start, size, stored_at, bytes) \
            values ($1, $2, $3, $4, $5, $6) \
            on conflict (tenant_id, sha256, start) do nothing";

        let trusted_time =
            tongguan_storage::clock_guard::trusted_time(&self.db, context.at).await?;
        transaction!(self.db, |tx| {
            if start == 0 {
                execute!(&mut *tx, |connection| sqlx::query(DELETE_EXPIRED)
                    .bind(Instant(trusted_time - RETENTION))
                    .execute(&mut **connection))?;
                let waiting: i64 = on!(&mut *tx, |connection| sqlx::query_scalar(COUNT_UPLOADS)
                    .bind(context.tenant.as_str())
                    .fetch_one(&mut **connection)
                    .await)?;
                if waiting >= MAX_INTERRUPTED_UPLOADS {
                    return Err(Error::Busy);
                }
            }

            execute!(&mut *tx, |connection| sqlx::query(INSERT)
                .bind(context.tenant.as_str())
                .bind(sha256)
                .bind(start as i64)
                .bind(bytes.len() as i64)
                .bind(Instant(context.at))
                .bind(bytes)
                .execute(&mut **connection))?;
            Ok::<_, Error>(())
        })
    }

    /// Deletes the parts of an upload that is stored or invalid.
    pub(crate) async fn delete_upload_parts(
        &self,
        tenant: &Tenant,
        sha256: &str,
    ) -> storage::Result<()> {
        const DROP: &str = "\
            delete from evidence_parts \
            where tenant_id = $1 and sha256 = $2";
        execute!(&self.db, |pool| sqlx::query(DROP)
            .bind(tenant.as_str())
            .bind(sha256)
            .execute(pool))?;
        Ok(())
    }

    /// Media type and size of stored evidence.
    pub(crate) async fn find_evidence(
        &self,
        tenant: &Tenant,
        sha256: &str,
    ) -> storage::Result<Option<(MediaType, u64)>> {
        const READ: &str = "\
            select media_type, size \
            from evidence \
            where tenant_id = $1 and sha256 = $2";
        let row: Option<(String, i64)> = on!(&self.db, |pool| sqlx::query_as(READ)
            .bind(tenant.as_str())
            .bind(sha256)
            .fetch_optional(pool)
            .await)?;

        let Some((media, size)) = row else {
            return Ok(None);
        };
        let media = parse_column("evidence.media_type", &media)?;
        Ok(Some((media, size.unsigned_abs())))
    }
}
