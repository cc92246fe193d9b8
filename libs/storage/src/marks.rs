//! Numbers that describe a database as a whole.

use crate::migrate::has_table;
use crate::{Database, Result, execute, on};

/// One such number.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mark {
    /// Grows while the database is served, so that an older copy has a lower one.
    Generation,
    /// The oldest version of the program that may use the database.
    MinimumProgram,
    /// Not 0 while SQLite's write-ahead log may still have pages from before an erasure.
    ErasedPagesInLog,
    /// When the operator last restored the database or acknowledged a loss, as a [process mark](crate::process_mark).
    LossesSettled,
    /// A random number that only the copies of a PostgreSQL database share.
    Identity,
    /// New events of the gateway get higher numbers than this, because lost events may have had the lower ones.
    LostEventNumbers,
}

impl Mark {
    /// Its row in the table `database_marks`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Generation => "generation",
            Self::MinimumProgram => "minimum_program",
            Self::ErasedPagesInLog => "erased_pages_in_log",
            Self::LossesSettled => "losses_settled",
            Self::Identity => "identity",
            Self::LostEventNumbers => "lost_event_numbers",
        }
    }

    /// Returns 0 if the mark was never set, also in a database that is not migrated yet.
    pub async fn read(self, database: &Database) -> Result<i64> {
        const READ: &str = "select number from database_marks where name = $1";
        if !has_table(database, "database_marks").await? {
            return Ok(0);
        }

        let number: Option<i64> = on!(database, |pool| sqlx::query_scalar(READ)
            .bind(self.name())
            .fetch_optional(pool)
            .await)?;
        Ok(number.unwrap_or_default())
    }

    /// Sets the mark back to 0.
    pub(crate) async fn clear(self, database: &Database) -> Result<()> {
        const CLEAR: &str = "delete from database_marks where name = $1";
        execute!(database, |pool| sqlx::query(CLEAR)
            .bind(self.name())
            .execute(pool))
        .map(drop)
    }

    /// Sets the mark, unless it is higher already.
    pub async fn raise_to(self, database: &Database, number: i64) -> Result<()> {
        const RAISE: &str = "
            insert into database_marks (name, number)
            values ($1, $2)
            on conflict (name) do update set number = excluded.number
            where database_marks.number < excluded.number";
        execute!(database, |pool| sqlx::query(RAISE)
            .bind(self.name())
            .bind(number)
            .execute(pool))
        .map(drop)
    }
}
