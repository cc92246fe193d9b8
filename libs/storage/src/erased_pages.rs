//! Removes erased data from SQLite's write-ahead log, which keeps the earlier versions of changed pages.

use crate::marks::Mark;
use crate::{Database, On, Result, SqlitePool, WriteLock as _};

/// Empties the write-ahead log after an erasure. If a long read prevents this, [`retry_truncation`] does it later.
pub async fn truncate_log(database: &Database) {
    let On::Sqlite(pool) = database else {
        return;
    };
    if matches!(try_to_truncate(pool).await, Ok(true)) {
        return;
    }

    tracing::warn!("cannot empty the write-ahead log after an erasure yet; it is tried again");
    if let Err(error) = Mark::ErasedPagesInLog.raise_to(database, 1).await {
        tracing::warn!(%error, "the write-ahead log keeps erased data until the next clean stop");
    }
}

/// True from an erasure that could not empty the log until a retry has done so.
pub async fn is_truncation_pending(database: &Database) -> Result<bool> {
    match database {
        On::Sqlite(_) => Ok(Mark::ErasedPagesInLog.read(database).await? != 0),
        On::Postgres(_) => Ok(false),
    }
}

/// Empties the write-ahead log, if an erasure could not. Call this at intervals.
pub async fn retry_truncation(database: &Database) -> Result<()> {
    let On::Sqlite(pool) = database else {
        return Ok(());
    };
    if !is_truncation_pending(database).await? {
        return Ok(());
    }

    // A truncation makes all writers wait for the reader. A passive checkpoint does not, and shows whether the reader is gone.
    let passive = run_checkpoint(pool, "pragma wal_checkpoint(passive)").await?;
    if passive.checkpointed == passive.log && try_to_truncate(pool).await? {
        Mark::ErasedPagesInLog.clear(database).await?;
    }
    Ok(())
}

/// SQLite reports a checkpoint that a reader has blocked in this row, not as an error.
#[derive(sqlx::FromRow)]
struct CheckpointResult {
    busy: bool,
    /// The pages in the log.
    log: i64,
    /// How many of them the database file has now.
    checkpointed: i64,
}

async fn try_to_truncate(pool: &SqlitePool) -> Result<bool> {
    let _write_lock = pool.lock_for_writing().await;
    let result = run_checkpoint(pool, "pragma wal_checkpoint(truncate)").await?;
    Ok(!result.busy)
}

async fn run_checkpoint(pool: &SqlitePool, pragma: &'static str) -> Result<CheckpointResult> {
    Ok(sqlx::query_as(pragma).fetch_one(pool).await?)
}
