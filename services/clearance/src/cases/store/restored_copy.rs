//! The hold on a restored copy. While its original may still run, both would use the same certificates and numbers.

use time::OffsetDateTime;
use tongguan_storage::{self as storage, Database, Result, Tx, execute, on};

use super::follow::mark_for_reevaluation;
use super::{CaseStore, ISSUER};
use crate::cases::domain::peer_events::AffectedCases;
use crate::error::Error;

const HOLD: &str = "held_back_since";
const LOG_IN_DOUBT: &str = "log_in_doubt";

pub(crate) const READ_COUNTER: &str =
    "select next from counters where tenant_id = $1 and name = $2";

/// Keeps every process on this database from issuing, reserving and using certificates, and from numbering papers.
pub async fn suspend_issuing(database: &Database, now: OffsetDateTime) -> Result<()> {
    set_counter(database, ISSUER, HOLD, now.unix_timestamp()).await
}

/// Ends the hold, once the operator knows that the original is stopped. Returns false if there was none.
pub async fn resume_issuing(database: &Database) -> Result<bool> {
    clear_counter(database, ISSUER, HOLD).await
}

/// True from [`suspend_issuing`] until [`resume_issuing`].
pub async fn is_issuing_suspended(database: &Database) -> Result<bool> {
    has_flag(database, HOLD).await
}

/// Every transaction that uses up a certificate, a number or a revision calls this.
pub(crate) async fn ensure_released(tx: &mut Tx) -> Result<(), Error> {
    let since: Option<i64> = on!(&mut *tx, |connection| sqlx::query_scalar(READ_COUNTER)
        .bind(ISSUER)
        .bind(HOLD)
        .fetch_optional(&mut **connection)
        .await)?;
    since.map_or(Ok(()), |_| Err(Error::RestoredCopy))
}

/// Stores whether the log's key may have signed entries that this database lacks.
pub async fn set_log_in_doubt(database: &Database, is_in_doubt: bool) -> Result<()> {
    if is_in_doubt {
        set_counter(database, ISSUER, LOG_IN_DOUBT, 1).await
    } else {
        clear_counter(database, ISSUER, LOG_IN_DOUBT)
            .await
            .map(drop)
    }
}

/// Reads what [`set_log_in_doubt`] has stored.
pub async fn is_log_in_doubt(database: &Database) -> Result<bool> {
    has_flag(database, LOG_IN_DOUBT).await
}

/// Lets the worker judge all cars again. It reinstates no certificate while a loss is on record, so this follows the acknowledgement.
pub async fn check_all_cars_again(database: &Database) -> Result<()> {
    for tenant in CaseStore::new(database.clone()).followed_tenants().await? {
        let marked: Result<u64> = storage::transaction!(*database, storage::Error, |tx| {
            mark_for_reevaluation(tx, &tenant, &[AffectedCases::All]).await
        });
        marked?;
    }
    Ok(())
}

/// Stores a value in the table of counters, unless it has one under this name.
pub(crate) async fn set_counter(
    database: &Database,
    tenant: &str,
    name: &str,
    value: i64,
) -> Result<()> {
    const SET: &str = "
        insert into counters (tenant_id, name, next)
        values ($1, $2, $3)
        on conflict (tenant_id, name) do nothing";
    execute!(database, |pool| sqlx::query(SET)
        .bind(tenant)
        .bind(name)
        .bind(value)
        .execute(pool))
    .map(drop)
}

/// Returns false if there was no such counter.
pub(crate) async fn clear_counter(database: &Database, tenant: &str, name: &str) -> Result<bool> {
    const CLEAR: &str = "delete from counters where tenant_id = $1 and name = $2";
    let deleted = execute!(database, |pool| sqlx::query(CLEAR)
        .bind(tenant)
        .bind(name)
        .execute(pool))?;
    Ok(deleted > 0)
}

pub(crate) async fn read_counter(
    database: &Database,
    tenant: &str,
    name: &str,
) -> Result<Option<i64>> {
    on!(database, |pool| sqlx::query_scalar(READ_COUNTER)
        .bind(tenant)
        .bind(name)
        .fetch_optional(pool)
        .await)
}

async fn has_flag(database: &Database, name: &str) -> Result<bool> {
    Ok(read_counter(database, ISSUER, name).await?.is_some())
}
