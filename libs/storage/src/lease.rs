//! Leases with fencing: at most one worker holds a lease of a given name.
//! A worker that was paused past the end of its lease finds that its epoch is stale.

use time::{Date, Duration, OffsetDateTime};
use tongguan_vocabulary::latest_credible_end;

use crate::{Database, Instant, Result, Tx, WriteLock as _, execute, on};

/// A held lease.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Lease {
    /// Name of the lease.
    pub name: String,
    /// Grows with every claim; every guarded write checks it.
    pub epoch: i64,
}

/// The times by which a worker claims rows of its queue in one round.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LeaseTerms {
    /// A stored lease that ends before this time has expired.
    pub now: OffsetDateTime,
    /// The end of the new leases.
    pub until: OffsetDateTime,
    /// A stored lease that ends after this time is free, because its clock was ahead.
    pub latest_respected_end: OffsetDateTime,
}

impl LeaseTerms {
    /// Terms that take over every lease that ends later than a new one would.
    pub fn new(now: OffsetDateTime, duration: Duration) -> Self {
        Self {
            now,
            until: now + duration,
            latest_respected_end: latest_credible_end(now, duration),
        }
    }
}

/// Lets a worker take over leases from the future only once in each lease period.
///
/// Their holder may be alive, and then sees the new lease as expired. If both took the rows back
/// in every round, neither would ever commit.
#[derive(Debug, Default)]
pub struct TakeoverLimit {
    last_takeover: Option<OffsetDateTime>,
}

impl TakeoverLimit {
    /// The terms of the next round. After a start, or a clock that went back, it takes over at once.
    pub fn next_terms(&mut self, now: OffsetDateTime, duration: Duration) -> LeaseTerms {
        let mut terms = LeaseTerms::new(now, duration);
        match self.last_takeover {
            Some(last) if (last..last + duration).contains(&now) => {
                terms.latest_respected_end = Date::MAX.midnight().assume_utc();
            }
            _ => self.last_takeover = Some(now),
        }
        terms
    }
}

/// Takes or renews the lease `name` for `owner` until `now + duration`. Returns `None` if another owner still holds it. Each
/// claim raises the lease's epoch, a counter by which an earlier holder can tell that it lost the lease.
///
/// A lease that ends later than a new one would is free, because it was taken under a clock that was ahead.
pub async fn claim(
    database: &Database,
    name: &str,
    owner: &str,
    now: OffsetDateTime,
    duration: Duration,
) -> Result<Option<Lease>> {
    const CLAIM: &str = "insert into leases (name, owner, epoch, until_at) values ($1, $2, 1, $3) \
                         on conflict (name) do update set owner = excluded.owner, epoch = leases.epoch + 1, until_at = excluded.until_at \
                         where leases.until_at < $4 or leases.until_at > $5 or leases.owner = excluded.owner returning epoch";

    let _write_lock = database.lock_for_writing().await;
    let epoch: Option<i64> = on!(database, |pool| sqlx::query_scalar(CLAIM)
        .bind(name)
        .bind(owner)
        .bind(Instant(now + duration))
        .bind(Instant(now))
        .bind(Instant(latest_credible_end(now, duration)))
        .fetch_optional(pool)
        .await)?;

    Ok(epoch.map(|epoch| Lease {
        name: name.to_owned(),
        epoch,
    }))
}

/// True if the lease is still the latest. Call this inside the transaction of the guarded write.
pub async fn is_current(tx: &mut Tx, lease: &Lease) -> Result<bool> {
    // The update changes nothing, but locks the row, so that nobody can take over the lease before the commit.
    const CHECK: &str = "update leases set epoch = epoch where name = $1 and epoch = $2";
    let rows = execute!(&mut *tx, |connection| sqlx::query(CHECK)
        .bind(&lease.name)
        .bind(lease.epoch)
        .execute(&mut **connection))?;
    Ok(rows == 1)
}

/// Releases the lease, so that another worker need not wait for its end.
pub async fn release(database: &Database, lease: &Lease, now: OffsetDateTime) -> Result<()> {
    const RELEASE: &str = "update leases set until_at = $3 where name = $1 and epoch = $2";
    execute!(database, |pool| sqlx::query(RELEASE)
        .bind(&lease.name)
        .bind(lease.epoch)
        .bind(Instant(now - Duration::SECOND))
        .execute(pool))?;
    Ok(())
}

/// The names of the leases that other owners hold, and that these terms respect. Unlike a claim, this waits for no lock.
pub async fn list_held_by_others(
    database: &Database,
    owner: &str,
    terms: LeaseTerms,
) -> Result<Vec<String>> {
    const SQL: &str = "select name from leases where until_at between $2 and $3 and owner <> $1";

    Ok(on!(database, |pool| sqlx::query_scalar(SQL)
        .bind(owner)
        .bind(Instant(terms.now))
        .bind(Instant(terms.latest_respected_end))
        .fetch_all(pool)
        .await)?)
}

/// Deletes the leases whose names begin with `prefix` and that ended before this time. A deleted lease starts again at the
/// first epoch, so the writes that it guards need a check of their own.
pub async fn delete_ended(database: &Database, prefix: &str, before: OffsetDateTime) -> Result<()> {
    const SQL: &str = "delete from leases where substr(name, 1, length($1)) = $1 and until_at < $2";

    execute!(database, |pool| sqlx::query(SQL)
        .bind(prefix)
        .bind(Instant(before))
        .execute(pool))?;
    Ok(())
}
