//! SQL that several features share. Each feature has a store of its own, and all use one database.

use time::{Duration, OffsetDateTime};
use tongguan_storage::{self as storage, Database, Instant, execute, on};
use tongguan_vocabulary::{StreamCursor, Tenant};

use crate::Error;

/// Releases the lease of a worker, so that the next worker need not wait for its end.
pub(crate) async fn release_lease(db: &Database, name: &str, owner: &str, now: OffsetDateTime) {
    const SQL: &str = "update leases set until_at = $3 where name = $1 and owner = $2";
    let released = execute!(db, |pool| sqlx::query(SQL)
        .bind(name)
        .bind(owner)
        .bind(Instant(now - Duration::SECOND))
        .execute(pool));
    if let Err(error) = released {
        tracing::warn!(%error, name, "cannot release a lease; it expires by itself");
    }
}

/// Returns how far a feed of another service was copied into a tenant's event log or audit log; empty at its beginning.
pub(crate) async fn read_cursor(
    db: &Database,
    tenant: &Tenant,
    feed: &str,
) -> Result<StreamCursor, Error> {
    const SQL: &str =
        "select resume_token, last_event from event_feeds where tenant_id = $1 and feed = $2";

    let row: Option<(String, String)> = on!(db, |pool| sqlx::query_as(SQL)
        .bind(tenant.as_str())
        .bind(feed)
        .fetch_optional(pool)
        .await)?;
    let (token, last_event) = row.unwrap_or_default();
    Ok(StreamCursor::from_stored(token, &last_event))
}

/// Parses the name of a tenant that was read from `column`.
pub(crate) fn parse_tenant(column: &'static str, name: &str) -> Result<Tenant, storage::Error> {
    name.parse()
        .map_err(|error| storage::Error::corrupt(column, error))
}
