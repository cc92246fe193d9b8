//! A row of each serving process in its PostgreSQL database, by which a lost commit is noticed.
//!
//! The process raises the row's number every second, and remembers it. A database with a lower
//! number has lost a commit that it had acknowledged. No two processes share a row, because one
//! would catch up the number that the other remembers.

use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use sqlx_postgres::PgPool;
use time::OffsetDateTime;
use tongguan_vocabulary::Ids;

use crate::marks::Mark;
use crate::migrate::has_table;
use crate::primary::ensure_writable;
use crate::{Database, On, Result, with_statement_timeout};

/// How often a process raises its number.
pub const INTERVAL: Duration = Duration::from_secs(1);

/// The database's time in milliseconds since 1970, as SQL.
macro_rules! database_time {
    () => {
        "(extract(epoch from clock_timestamp()) * 1000)::bigint"
    };
}

/// The row of one process, with the last number whose commit the database has acknowledged.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ProcessMark {
    /// The random name of the row.
    pub name: String,
    /// The database's time in milliseconds since 1970, unless that has gone back.
    pub number: i64,
}

/// How a database compares with a remembered mark.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MarkState {
    /// The database has the number, or the operator has settled all losses up to that time.
    Kept,
    /// The database has a lower number, so it is an older copy.
    Lower,
    /// The database lacks the row, so it is an older copy or another database.
    Missing,
}

#[derive(sqlx::FromRow)]
struct StoredNumbers {
    read_only: String,
    number: Option<i64>,
    settled: Option<i64>,
}

impl ProcessMark {
    /// Adds a new row for a process of this program version.
    pub async fn create(pool: &PgPool, version: i64) -> Result<Self> {
        const CREATE: &str = concat!(
            "insert into database_marks (name, number) values ($1, ",
            database_time!(),
            ") returning number"
        );

        let name = format!("process/{version}/{}", Ids::random().next());
        // Unlike `fetch_one`, this waits for the commit.
        let insert = sqlx::query_scalar(CREATE).bind(&name).fetch_all(pool);
        let numbers: Vec<i64> = with_statement_timeout(insert).await?;
        let number = numbers.first().copied().ok_or(sqlx::Error::RowNotFound)?;
        Ok(Self { name, number })
    }

    /// Raises the number, and returns the database's time. `None` if the database lacks the number.
    pub async fn raise(&mut self, pool: &PgPool) -> Result<Option<OffsetDateTime>> {
        const RAISE: &str = concat!(
            "update database_marks set number = greatest(number + 1, ",
            database_time!(),
            ") ",
            "where name = $1 and number >= $2 ",
            "returning number, clock_timestamp()"
        );

        let update = sqlx::query_as(RAISE)
            .bind(&self.name)
            .bind(self.number)
            .fetch_all(pool);
        let rows: Vec<(i64, OffsetDateTime)> = with_statement_timeout(update).await?;
        Ok(rows.first().map(|(number, time)| {
            self.number = *number;
            *time
        }))
    }

    /// Compares the database with this mark. A standby is an outage, because it may only be late.
    pub async fn compare(&self, pool: &PgPool) -> Result<MarkState> {
        const READ: &str = "
            select current_setting('transaction_read_only') as read_only,
                (select number from database_marks where name = $1) as number,
                (select number from database_marks where name = $2) as settled";
        if !has_table(&On::Postgres(pool.clone()), "database_marks").await? {
            return Ok(MarkState::Missing);
        }

        let read = sqlx::query_as(READ)
            .bind(&self.name)
            .bind(Mark::LossesSettled.name())
            .fetch_one(pool);
        let stored: StoredNumbers = with_statement_timeout(read).await?;
        if stored.number.max(stored.settled) >= Some(self.number) {
            return Ok(MarkState::Kept);
        }

        ensure_writable(&stored.read_only)?;
        Ok(stored
            .number
            .map_or(MarkState::Missing, |_| MarkState::Lower))
    }
}

/// The mark of a running process, for a service that cannot wait a second to learn of a loss.
#[derive(Clone, Default)]
pub struct RememberedMark(Arc<Mutex<Option<ProcessMark>>>);

impl RememberedMark {
    /// `None` until the row is created, and on SQLite.
    pub fn get(&self) -> Option<ProcessMark> {
        self.0
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .clone()
    }

    /// Call this only after the commit.
    pub fn set(&self, mark: ProcessMark) {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = Some(mark);
    }

    /// True if the database has gone back behind this mark.
    pub async fn is_lost(&self, database: &Database) -> Result<bool> {
        match (database, self.get()) {
            (On::Postgres(pool), Some(mark)) => Ok(mark.compare(pool).await? != MarkState::Kept),
            _ => Ok(false),
        }
    }
}

/// Returns [`Mark::Identity`], and chooses it if the database has none.
pub async fn establish_identity(pool: &PgPool) -> Result<i64> {
    const CHOOSE: &str =
        "insert into database_marks (name, number) values ($1, $2) on conflict (name) do nothing";

    let random = Ids::random().next().as_u64_pair().1 >> 1;
    let insert = sqlx::query(CHOOSE)
        .bind(Mark::Identity.name())
        .bind(random.cast_signed())
        .execute(pool);
    with_statement_timeout(insert).await?;
    Mark::Identity.read(&On::Postgres(pool.clone())).await
}

/// Makes all earlier marks count as kept, so that one loss alarms once. Does nothing on SQLite.
pub async fn settle_losses(database: &Database) -> Result<()> {
    const NOW: &str = concat!("select ", database_time!());
    const DELETE: &str = "delete from database_marks where name like 'process/%' and number < $1";
    let On::Postgres(pool) = database else {
        return Ok(());
    };

    let now: i64 = with_statement_timeout(sqlx::query_scalar(NOW).fetch_one(pool)).await?;
    Mark::LossesSettled.raise_to(database, now).await?;
    with_statement_timeout(sqlx::query(DELETE).bind(now).execute(pool)).await?;
    Ok(())
}

/// The lowest program version of the processes that have raised their number lately. Rows of 0.7.0
/// and earlier name no version, and count as 0.
pub async fn find_oldest_running_version(pool: &PgPool) -> Result<Option<i64>> {
    const MAX_SILENCE_MILLISECONDS: i64 = 10_000;
    const RUNNING: &str = concat!(
        "select name from database_marks where name like 'process/%' and number > ",
        database_time!(),
        " - $1"
    );

    let read = sqlx::query_scalar(RUNNING)
        .bind(MAX_SILENCE_MILLISECONDS)
        .fetch_all(pool);
    let names: Vec<String> = with_statement_timeout(read).await?;

    let version_in = |name: &String| name.split('/').nth(1)?.parse().ok();
    Ok(names.iter().map(|name| version_in(name).unwrap_or(0)).min())
}

/// True if a process serves this PostgreSQL database. Finding out takes some seconds.
pub async fn is_served(database: &Database) -> Result<bool> {
    const NEWEST: &str = "select max(number) from database_marks where name like 'process/%'";
    let On::Postgres(pool) = database else {
        return Ok(false);
    };
    let read_newest =
        || with_statement_timeout(sqlx::query_scalar::<_, Option<i64>>(NEWEST).fetch_one(pool));

    let before = read_newest().await?;
    if before.is_none() {
        return Ok(false);
    }
    tokio::time::sleep(INTERVAL * 3).await;
    Ok(read_newest().await? > before)
}
