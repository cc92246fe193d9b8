//! The issuer's own tables: the transparency log, its checkpoints, trust bundles and counters.
//!
//! The tables belong to the issuer, not to a tenant. Rows about a certificate contain its tenant, all others `issuer`. Log
//! entries consist of ids and digests, and contain no VIN.

use std::ops::Range;

use serde_json::Value;
use sqlx::types::Json;
use time::OffsetDateTime;
use tongguan_certificate::{Digest, HexBytes};
use tongguan_storage::{
    self as storage, Column, Database, Instant, PushRows as _, Result, Tx, WriteLock as _,
    build_query, chunks_for_bulk_insert, execute, fault_injection, on,
};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use crate::cases::store::ISSUER;
use crate::certificates::error::IssuerError;
use crate::error::Error;
use crate::failpoints::with_fail_points;

const INSERT_CHECKPOINT: &str = "
    insert into log_checkpoints (tenant_id, size, note)
    values ($1, $2, $3)
    on conflict (size) do nothing";

const SELECT_LEAVES: &str = "
    select leaf_hash
    from log_entries
    where log_index >= $1
    order by log_index
    limit $2";

#[derive(sqlx::FromRow)]
pub(crate) struct LogEntryRow {
    pub(crate) log_index: i64,
    pub(crate) certificate_id: Uuid,
    pub(crate) entry: Vec<u8>,
    pub(crate) leaf_hash: Vec<u8>,
}

/// A certificate's row with the state of its case. All of them must match the log and each other.
#[derive(sqlx::FromRow)]
pub(crate) struct CertificateRow {
    pub(crate) id: Uuid,
    pub(crate) state: String,
    pub(crate) cose: Option<Vec<u8>>,
    pub(crate) status_index: i64,
    /// The source of the answers to verifiers. It is not decoded yet, because it may be damaged.
    pub(crate) body: Json<Value>,
    /// `None` if the case does not exist.
    pub(crate) case_state: Option<String>,
}

/// The SQL of the issuer's log, trust bundles and status lists.
#[derive(Clone)]
pub(crate) struct LogStore {
    pub(super) db: Database,
}

impl LogStore {
    pub(crate) fn database(&self) -> &Database {
        &self.db
    }

    pub(crate) fn new(db: Database) -> Self {
        Self { db }
    }

    /// Returns the highest status index allocated so far; `None` before the first.
    pub(crate) async fn last_status_index(&self) -> Result<Option<u32>> {
        const READ: &str = "
            select next - 1
            from counters
            where tenant_id = $1 and name = 'status_index'";
        let last: Option<i64> = on!(&self.db, |pool| sqlx::query_scalar(READ)
            .bind(ISSUER)
            .fetch_optional(pool)
            .await)?;
        let last = last.map(u32::try_from).transpose();
        last.map_err(|error| storage::Error::corrupt("counters.next", error))
    }

    /// Leaf hashes from an index on, in order.
    pub(crate) async fn list_leaf_hashes(&self, from: u64, limit: u32) -> Result<Vec<Vec<u8>>> {
        on!(&self.db, |pool| sqlx::query_scalar(SELECT_LEAVES)
            .bind(from as i64)
            .bind(i64::from(limit))
            .fetch_all(pool)
            .await)
    }

    /// Stores a signed checkpoint, unless one of the same size exists.
    pub(crate) async fn store_checkpoint(&self, size: u64, note: &str) -> Result<()> {
        // A deliberate bug that only test builds can switch on. Without this check, a health check could mend it by chance.
        if fault_injection::is_enabled("lost-checkpoint") {
            return Ok(());
        }

        with_fail_points!(
            "checkpoint",
            execute!(&self.db, |pool| sqlx::query(INSERT_CHECKPOINT)
                .bind(ISSUER)
                .bind(size as i64)
                .bind(note)
                .execute(pool))
        )?;
        Ok(())
    }

    /// Rows of the log from an index on, in order.
    pub(crate) async fn list_log_entries(&self, from: u64, limit: u32) -> Result<Vec<LogEntryRow>> {
        const READ: &str = "
            select log_index, certificate_id, entry, leaf_hash
            from log_entries
            where log_index >= $1
            order by log_index
            limit $2";
        on!(&self.db, |pool| sqlx::query_as(READ)
            .bind(from as i64)
            .bind(i64::from(limit))
            .fetch_all(pool)
            .await)
    }

    /// True if the log has an entry for this certificate.
    pub(crate) async fn is_certificate_logged(&self, certificate: Uuid) -> Result<bool> {
        const READ: &str = "select log_index from log_entries where certificate_id = $1";
        let index: Option<i64> = on!(&self.db, |pool| sqlx::query_scalar(READ)
            .bind(certificate)
            .fetch_optional(pool)
            .await)?;
        Ok(index.is_some())
    }

    /// Every signed checkpoint with its size, smallest first.
    pub(crate) async fn list_checkpoints(&self) -> Result<Vec<(u64, String)>> {
        const READ: &str = "select size, note from log_checkpoints order by size";
        let rows: Vec<(i64, String)> =
            on!(&self.db, |pool| sqlx::query_as(READ).fetch_all(pool).await)?;
        Ok(rows
            .into_iter()
            .map(|(size, note): (i64, String)| (size.unsigned_abs(), note))
            .collect())
    }

    /// Every edition of the trust bundle, oldest first.
    pub(crate) async fn list_trust_bundles(&self) -> Result<Vec<(u64, Vec<u8>)>> {
        const READ: &str = "select version, bundle from trust_bundles order by version";
        let rows: Vec<(i64, Vec<u8>)> =
            on!(&self.db, |pool| sqlx::query_as(READ).fetch_all(pool).await)?;
        Ok(rows
            .into_iter()
            .map(|(version, bundle): (i64, Vec<u8>)| (version.unsigned_abs(), bundle))
            .collect())
    }

    /// Rows of all tenants' certificates after an id, in order.
    pub(crate) async fn list_certificate_rows(
        &self,
        after: Uuid,
        limit: u32,
    ) -> Result<Vec<CertificateRow>> {
        const READ: &str = "
            select c.id, c.state, c.cose, c.status_index, c.body, k.state as case_state
            from certificates c
            left join cases k on k.tenant_id = c.tenant_id and k.id = c.case_id
            where c.id > $1
            order by c.id
            limit $2";
        on!(&self.db, |pool| sqlx::query_as(READ)
            .bind(after)
            .bind(i64::from(limit))
            .fetch_all(pool)
            .await)
    }

    pub(crate) async fn last_checkpoint(&self) -> Result<Option<String>> {
        const READ: &str = "select note from log_checkpoints order by size desc limit 1";
        on!(&self.db, |pool| sqlx::query_scalar(READ)
            .fetch_optional(pool)
            .await)
    }

    /// Returns the size of status lists, which the first start sets to `configured`.
    pub(crate) async fn init_status_list_size(&self, configured: u32) -> Result<u32> {
        const SET: &str = "
            insert into counters (tenant_id, name, next)
            values ($1, 'status_list_size', $2)
            on conflict (tenant_id, name) do update set next = counters.next
            returning next";
        let _write_lock = self.db.lock_for_writing().await;
        let size: i64 = on!(&self.db, |pool| sqlx::query_scalar(SET)
            .bind(ISSUER)
            .bind(i64::from(configured))
            .fetch_one(pool)
            .await)?;
        u32::try_from(size).map_err(|error| storage::Error::corrupt("counters.next", error))
    }

    pub(crate) async fn latest_trust_bundle(&self) -> Result<Option<Vec<u8>>> {
        const READ: &str = "select bundle from trust_bundles order by version desc limit 1";
        on!(&self.db, |pool| sqlx::query_scalar(READ)
            .fetch_optional(pool)
            .await)
    }

    /// Stores an edition of the trust bundle, unless it exists already.
    pub(crate) async fn store_trust_bundle(
        &self,
        version: u64,
        bundle: &[u8],
        expires_at: OffsetDateTime,
    ) -> Result<()> {
        const INSERT: &str = "
            insert into trust_bundles (tenant_id, version, bundle, expires_at)
            values ($1, $2, $3, $4)
            on conflict (version) do nothing";
        with_fail_points!(
            "bundle",
            execute!(&self.db, |pool| sqlx::query(INSERT)
                .bind(ISSUER)
                .bind(version as i64)
                .bind(bundle)
                .bind(Instant(expires_at))
                .execute(pool))
        )?;
        Ok(())
    }

    /// Status indexes in this range of all certificates that are not simply valid, with their states. The status lists cover all
    /// tenants.
    pub(crate) async fn list_non_valid_statuses(
        &self,
        range: Range<i64>,
    ) -> Result<Vec<(i64, String)>> {
        const READ: &str = "
            select status_index, state
            from certificates
            where state in ('USED', 'REVOKED', 'SUPERSEDED', 'SUSPENDED')
              and status_index >= $1
              and status_index < $2
            order by status_index";
        on!(&self.db, |pool| sqlx::query_as(READ)
            .bind(range.start)
            .bind(range.end)
            .fetch_all(pool)
            .await)
    }
}

pub(super) struct NewLogEntry<'a> {
    pub(super) tenant: &'a Tenant,
    pub(super) index: u64,
    pub(super) certificate: Uuid,
    pub(super) entry: Vec<u8>,
    pub(super) leaf: Digest,
}

pub(super) async fn append_log_entries(tx: &mut Tx, entries: &[NewLogEntry<'_>]) -> Result<()> {
    const INSERT: &str = "
        insert into log_entries (tenant_id, log_index, certificate_id, entry, leaf_hash) ";
    for chunk in chunks_for_bulk_insert(tx, entries) {
        build_query!(&mut *tx, INSERT, |query| {
            query.push_rows(vec![
                Column::text(chunk.iter().map(|row| row.tenant.as_str())),
                Column::int(chunk.iter().map(|row| row.index as i64)),
                Column::Uuid(chunk.iter().map(|row| row.certificate).collect()),
                Column::Bytes(chunk.iter().map(|row| row.entry.as_slice()).collect()),
                Column::Bytes(chunk.iter().map(|row| row.leaf.0.as_slice()).collect()),
            ]);
        })?;
    }
    Ok(())
}

/// Leaf hashes from index `from` up to but without `to`, as the transaction sees them.
pub(super) async fn read_leaf_hashes(
    tx: &mut Tx,
    from: u64,
    to: u64,
) -> Result<Vec<Digest>, Error> {
    let missed = to.saturating_sub(from);
    if missed == 0 {
        return Ok(Vec::new());
    }

    let leaves: Vec<Vec<u8>> = on!(&mut *tx, |connection| sqlx::query_scalar(SELECT_LEAVES)
        .bind(from as i64)
        .bind(missed as i64)
        .fetch_all(&mut **connection)
        .await)?;
    leaves.into_iter().map(parse_leaf_hash).collect()
}

pub(crate) fn parse_leaf_hash(bytes: Vec<u8>) -> Result<Digest, Error> {
    let hash = bytes.try_into().map_err(|_| IssuerError::LogDamaged)?;
    Ok(Digest::from(HexBytes(hash)))
}

/// Reserves `count` numbers, and returns the first. The counter's row stays locked until the commit, so there are no gaps and
/// readers see the numbers in order.
pub(super) async fn allocate_numbers(tx: &mut Tx, name: &str, count: u32) -> Result<i64> {
    const DRAW: &str = "
        insert into counters (tenant_id, name, next)
        values ($1, $2, $3)
        on conflict (tenant_id, name) do update
        set next = counters.next + excluded.next
        returning next - $3";
    on!(&mut *tx, |connection| sqlx::query_scalar(DRAW)
        .bind(ISSUER)
        .bind(name)
        .bind(i64::from(count))
        .fetch_one(&mut **connection)
        .await)
}

/// Stores a signed checkpoint, unless one of the same size exists.
pub(super) async fn insert_checkpoint(tx: &mut Tx, size: u64, note: &str) -> Result<()> {
    execute!(&mut *tx, |connection| sqlx::query(INSERT_CHECKPOINT)
        .bind(ISSUER)
        .bind(size as i64)
        .bind(note)
        .execute(&mut **connection))?;
    Ok(())
}
