//! The queue of files that wait to be read, and their encrypted readings.

use time::{Duration, OffsetDateTime};
use tongguan_storage::{
    self as storage, Instant, Result, Tx, Vault, build_query, chunks, execute, on, push_list,
};
use tongguan_vocabulary::{Tenant, latest_credible_end};

use super::document_files::{DocumentFile, DocumentFileStore, EncryptedFile, FileId, READ_SEALED};

/// How often a file is tried whose reader was stopped or met an outage.
const MAX_ATTEMPTS: i64 = 3;
/// No reading takes longer, so another may then begin.
const LEASE: Duration = Duration::minutes(10);

#[derive(sqlx::FromRow)]
pub(crate) struct ReadingRow {
    pub(crate) sha256: String,
    pub(crate) attempts_left: i64,
    pub(crate) attempted_at: Option<Instant>,
    pub(crate) sealed: Option<Vec<u8>>,
}

impl DocumentFileStore {
    /// Puts files at the head of the queue. A reading that has begun goes on.
    pub(crate) async fn request_readings(&self, ids: &[FileId], now: OffsetDateTime) -> Result<()> {
        const INSERT: &str =
            "insert into scan_readings (tenant_id, sha256, exporter, wanted_at, attempts_left) ";
        const ON_CONFLICT: &str = "
            on conflict (tenant_id, sha256, exporter) do update
            set wanted_at = excluded.wanted_at";

        storage::transaction!(self.db, storage::Error, |tx| {
            for chunk in chunks(ids) {
                build_query!(&mut *tx, INSERT, |query| {
                    query.push_values(chunk, |mut row, id| {
                        row.push_bind(id.tenant.as_str())
                            .push_bind(id.sha256.as_str())
                            .push_bind(id.exporter.as_str())
                            .push_bind(Instant(now))
                            .push_bind(MAX_ATTEMPTS);
                    });
                    query.push(ON_CONFLICT);
                })?;
            }
            Ok(())
        })
    }

    /// Takes the next file from the queue. Of two replicas, only one gets it.
    pub(crate) async fn claim_unread_file(&self, now: OffsetDateTime) -> Result<Option<FileId>> {
        const NEXT: &str = "
            select tenant_id, sha256, exporter
            from scan_readings
            where attempts_left > 0 and (attempted_at is null or attempted_at < $1 or attempted_at > $2)
            order by wanted_at desc
            limit 1";
        const CLAIM: &str = "
            update scan_readings
            set attempts_left = attempts_left - 1, attempted_at = $5
            where tenant_id = $1 and sha256 = $2 and exporter = $3
              and attempts_left > 0 and (attempted_at is null or attempted_at < $4 or attempted_at > $6)";

        #[derive(sqlx::FromRow)]
        struct WaitingRow {
            tenant_id: String,
            sha256: String,
            exporter: String,
        }

        let expired = Instant(now - LEASE);
        let latest_credible = Instant(latest_credible_end(now, Duration::ZERO));
        loop {
            let next: Option<WaitingRow> = on!(&self.db, |pool| sqlx::query_as(NEXT)
                .bind(expired)
                .bind(latest_credible)
                .fetch_optional(pool)
                .await)?;
            let Some(row) = next else {
                return Ok(None);
            };
            let id = FileId {
                tenant: row.tenant_id.parse().map_err(|_| {
                    storage::Error::corrupt("scan_readings.tenant_id", "not a tenant")
                })?,
                exporter: row.exporter,
                sha256: row.sha256,
            };

            let claimed = execute!(&self.db, |pool| sqlx::query(CLAIM)
                .bind(id.tenant.as_str())
                .bind(&id.sha256)
                .bind(&id.exporter)
                .bind(expired)
                .bind(Instant(now))
                .bind(latest_credible)
                .execute(pool))?;
            if claimed == 1 {
                return Ok(Some(id));
            }
        }
    }

    /// Stores a reading, or with `None` that the file cannot be read. Stores nothing if the file was erased meanwhile.
    pub(crate) async fn finish_reading(&self, id: &FileId, sealed: Option<&[u8]>) -> Result<()> {
        const FINISH: &str = "
            update scan_readings
            set attempts_left = 0, sealed = $4
            where tenant_id = $1 and sha256 = $2 and exporter = $3";

        storage::transaction!(self.db, storage::Error, |tx| {
            execute!(&mut *tx, |connection| sqlx::query(FINISH)
                .bind(id.tenant.as_str())
                .bind(&id.sha256)
                .bind(&id.exporter)
                .bind(sealed)
                .execute(&mut **connection))
            .map(drop)
        })
    }

    pub(crate) async fn forget_reading(&self, id: &FileId) -> Result<()> {
        storage::transaction!(self.db, storage::Error, |tx| {
            delete_reading(tx, id).await
        })
    }

    pub(crate) async fn find_readings(
        &self,
        tenant: &Tenant,
        exporter: &str,
        hashes: &[&str],
    ) -> Result<Vec<ReadingRow>> {
        const READ: &str = "
            select sha256, attempts_left, attempted_at, sealed
            from scan_readings
            where tenant_id = ";

        let mut readings = Vec::new();
        for chunk in chunks(hashes) {
            let rows: Vec<ReadingRow> = build_query!(
                &self.db,
                READ,
                |query| {
                    query
                        .push_bind(tenant.as_str())
                        .push(" and exporter = ")
                        .push_bind(exporter)
                        .push(" and sha256 in (");
                    push_list(&mut query, chunk.iter().copied());
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;
            readings.extend(rows);
        }
        Ok(readings)
    }

    /// Reads a file with its key, and records no access. `None` if it is not stored.
    pub(crate) async fn open_file_for_reader(
        &self,
        vault: &Vault,
        id: &FileId,
    ) -> Result<Option<(DocumentFile, EncryptedFile)>> {
        let files = self
            .find_files_by_hash(&id.tenant, [id.sha256.as_str()].into())
            .await?;
        let file = files.into_iter().find(|file| file.exporter == id.exporter);
        let keys = vault
            .read_unrecorded(&self.db, &id.tenant, &[id.vault_id()])
            .await?;
        let (Some(file), Some(key)) = (file, keys.into_values().next()) else {
            return Ok(None);
        };

        let sealed = on!(&self.db, |pool| sqlx::query_scalar(READ_SEALED)
            .bind(id.tenant.as_str())
            .bind(&id.sha256)
            .bind(&id.exporter)
            .fetch_one(pool)
            .await)?;
        Ok(Some((file, EncryptedFile { key, sealed })))
    }
}

pub(super) async fn delete_reading(tx: &mut Tx, id: &FileId) -> Result<()> {
    const DELETE: &str =
        "delete from scan_readings where tenant_id = $1 and sha256 = $2 and exporter = $3";

    execute!(&mut *tx, |connection| sqlx::query(DELETE)
        .bind(id.tenant.as_str())
        .bind(&id.sha256)
        .bind(&id.exporter)
        .execute(&mut **connection))
    .map(drop)
}
