//! Keeps the numbers of lost events from being used again. A reader's cursor then names no event,
//! and the reader is told, instead of skipping the events up to that number.

use time::OffsetDateTime;
use tongguan_storage::marks::Mark;
use tongguan_storage::{Database, Result, Tx, on};

/// The least that the numbers leap.
const MIN_LEAP: i64 = 1_000_000;

/// Lets every tenant's next event follow the time in milliseconds. So the numbers also leap past those
/// that were given out after an earlier restore of the same backup.
pub(crate) async fn skip_lost_event_numbers(
    database: &Database,
    now: OffsetDateTime,
) -> Result<()> {
    const HIGHEST: &str = "select max(last_sequence) from event_logs";

    let highest: Option<i64> = on!(database, |pool| sqlx::query_scalar(HIGHEST)
        .fetch_one(pool)
        .await)?;
    let last_skipped = (now.unix_timestamp() * 1_000).max(highest.unwrap_or(0) + MIN_LEAP);
    Mark::LostEventNumbers
        .raise_to(database, last_skipped)
        .await
}

/// The highest number that a lost event may have had; 0 if none was lost.
pub(super) async fn read_last_skipped_number(tx: &mut Tx) -> Result<u64> {
    const READ: &str = "select number from database_marks where name = $1";

    let number: Option<i64> = on!(&mut *tx, |connection| sqlx::query_scalar(READ)
        .bind(Mark::LostEventNumbers.name())
        .fetch_optional(&mut **connection)
        .await)?;
    Ok(number.unwrap_or(0).unsigned_abs())
}
