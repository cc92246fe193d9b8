//! The hold on a restored copy. While its original may still run, both would use the same certificates and numbers.

use time::OffsetDateTime;
use tongguan_storage::{Database, Result, Tx, execute, on};

use super::ISSUER;
use crate::error::Error;

const READ_HOLD: &str =
    "select next from counters where tenant_id = $1 and name = 'held_back_since'";

/// Keeps every process on this database from issuing, reserving and using certificates, and from numbering papers.
pub async fn suspend_issuing(database: &Database, now: OffsetDateTime) -> Result<()> {
    const SET: &str = "
        insert into counters (tenant_id, name, next)
        values ($1, 'held_back_since', $2)
        on conflict (tenant_id, name) do nothing";
    execute!(database, |pool| sqlx::query(SET)
        .bind(ISSUER)
        .bind(now.unix_timestamp())
        .execute(pool))
    .map(drop)
}

/// Ends the hold, once the operator knows that the original is stopped. Returns false if there was none.
pub async fn resume_issuing(database: &Database) -> Result<bool> {
    const CLEAR: &str = "delete from counters where tenant_id = $1 and name = 'held_back_since'";
    let deleted = execute!(database, |pool| sqlx::query(CLEAR)
        .bind(ISSUER)
        .execute(pool))?;
    Ok(deleted > 0)
}

/// True from [`suspend_issuing`] until [`resume_issuing`].
pub async fn is_issuing_suspended(database: &Database) -> Result<bool> {
    let since: Option<i64> = on!(database, |pool| sqlx::query_scalar(READ_HOLD)
        .bind(ISSUER)
        .fetch_optional(pool)
        .await)?;
    Ok(since.is_some())
}

/// Every transaction that uses up a certificate or a number calls this.
pub(crate) async fn ensure_released(tx: &mut Tx) -> Result<(), Error> {
    let since: Option<i64> = on!(&mut *tx, |connection| sqlx::query_scalar(READ_HOLD)
        .bind(ISSUER)
        .fetch_optional(&mut **connection)
        .await)?;
    since.map_or(Ok(()), |_| Err(Error::RestoredCopy))
}
