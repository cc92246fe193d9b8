//! The holds on a restored database. While the original of a copy may still run, both would use the same certificates and
//! numbers. A database that went back in time by other tools lacks uses and revocations, until the operator has entered them.

use time::OffsetDateTime;
use tongguan_storage::{self as storage, Database, Result, Tx, execute, on};

use super::follow::mark_for_reevaluation;
use super::{CaseStore, ISSUER};
use crate::cases::error::CaseError;
use crate::domain::cases::peer_events::AffectedCases;
use crate::error::Error;

const HOLD: &str = "held_back_since";
const LOSS_HOLD: &str = "held_after_loss";
const LOSS_UNPREPARED: &str = "loss_unprepared";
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

/// Holds back every good verdict, status list, certificate and use, because the database went back in time.
pub async fn hold_after_loss(database: &Database) -> Result<()> {
    set_counter(database, ISSUER, LOSS_UNPREPARED, 1).await?;
    set_counter(database, ISSUER, LOSS_HOLD, 1).await
}

/// Stores that new certificates can no longer be mixed up with lost ones.
pub async fn record_preparation_after_loss(database: &Database) -> Result<()> {
    clear_counter(database, ISSUER, LOSS_UNPREPARED)
        .await
        .map(drop)
}

/// True from [`hold_after_loss`] until [`record_preparation_after_loss`].
pub async fn needs_preparation_after_loss(database: &Database) -> Result<bool> {
    has_flag(database, LOSS_UNPREPARED).await
}

/// True from [`hold_after_loss`] until [`lift_hold_after_loss`].
pub(crate) async fn is_held_after_loss(database: &Database) -> Result<bool> {
    has_flag(database, LOSS_HOLD).await
}

/// Ends that hold. Returns false if there was none.
pub async fn lift_hold_after_loss(database: &Database) -> Result<bool> {
    clear_counter(database, ISSUER, LOSS_HOLD).await
}

/// Every transaction that uses up a certificate, a number or a revision calls this.
pub(crate) async fn ensure_released(tx: &mut Tx) -> Result<(), Error> {
    const READ: &str = "select name from counters where tenant_id = $1 and name in ($2, $3)";
    let holds: Vec<String> = on!(&mut *tx, |connection| sqlx::query_scalar(READ)
        .bind(ISSUER)
        .bind(HOLD)
        .bind(LOSS_HOLD)
        .fetch_all(&mut **connection)
        .await)?;

    if holds.iter().any(|hold| hold == LOSS_HOLD) {
        Err(CaseError::HeldAfterLoss.into())
    } else if holds.is_empty() {
        Ok(())
    } else {
        Err(CaseError::RestoredCopy.into())
    }
}

/// The error of the hold that keeps certificates from being issued, if there is one.
pub(crate) async fn find_hold(database: &Database) -> Result<Option<Error>> {
    if is_held_after_loss(database).await? {
        return Ok(Some(Error::from(CaseError::HeldAfterLoss)));
    }
    Ok(is_issuing_suspended(database)
        .await?
        .then_some(Error::from(CaseError::RestoredCopy)))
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
