//! The losses of data that a service has noticed, its own and those of its peers. Each stays until the operator acknowledges it.

use time::OffsetDateTime;

use crate::migrate::has_table;
use crate::{Database, Instant, Result, execute, on};

/// Stands for the name of a service if an installation began empty, although backups exist.
pub const ALL_SERVICES: &str = "all";

/// A service has gone back in time.
#[derive(Debug, Clone, PartialEq, Eq, sqlx::FromRow)]
pub struct DataLoss {
    /// The name of that service.
    pub service: String,
    /// When this was first noticed.
    #[sqlx(try_from = "Instant")]
    pub noticed_at: OffsetDateTime,
}

/// Stores and logs that `service` has lost data.
pub async fn record(database: &Database, service: &str, now: OffsetDateTime) -> Result<()> {
    const INSERT: &str = "
        insert into data_losses (service, noticed_at)
        values ($1, $2)
        on conflict (service) do nothing";
    let inserted = execute!(database, |pool| sqlx::query(INSERT)
        .bind(service)
        .bind(Instant(now))
        .execute(pool))?;

    if inserted > 0 {
        tracing::error!(
            service,
            "a service has lost data; `tongguan doctor` says what to do"
        );
    }
    Ok(())
}

/// The losses that are not acknowledged.
pub async fn list(database: &Database) -> Result<Vec<DataLoss>> {
    const READ: &str = "select service, noticed_at from data_losses order by service";
    if !has_table(database, "data_losses").await? {
        return Ok(Vec::new());
    }
    on!(database, |pool| sqlx::query_as(READ).fetch_all(pool).await)
}

/// True if a loss is not acknowledged.
pub async fn has_any(database: &Database) -> Result<bool> {
    Ok(!list(database).await?.is_empty())
}

/// Ends the report of all losses, and returns their number.
pub async fn acknowledge(database: &Database) -> Result<u64> {
    const DELETE: &str = "delete from data_losses";

    // Without a loss on record, this must not hide one that the next start would notice.
    if has_any(database).await? {
        crate::process_mark::settle_losses(database).await?;
    }
    execute!(database, |pool| sqlx::query(DELETE).execute(pool))
}
