//! Keeps an older program from using data that a newer one has worked on: it would drop the fields
//! that it does not know.

use tongguan_language::text;
use tongguan_storage::marks::Mark;
use tongguan_storage::{self as storage, Database, Migrations, On};

use crate::lost_data::Advice;
use crate::{ComposeError, Role};

/// Each part of a version has three digits of the stored number.
const PART: i64 = 1_000;

pub(crate) fn own_number() -> i64 {
    [
        env!("CARGO_PKG_VERSION_MAJOR"),
        env!("CARGO_PKG_VERSION_MINOR"),
        env!("CARGO_PKG_VERSION_PATCH"),
    ]
    .iter()
    .fold(0, |number, part| number * PART + part.parse().unwrap_or(0))
}

/// Migrates a database, and returns the migrations of newer versions that it has. SQLite is closed to
/// older programs at once; on PostgreSQL, their replicas may still serve.
pub async fn migrate_database(
    database: &Database,
    migrations: &Migrations,
) -> storage::Result<Vec<i64>> {
    let newer_migrations = storage::migrate(database, migrations).await?;
    if let On::Sqlite(_) = database {
        refuse_older_programs(database).await?;
    }
    Ok(newer_migrations)
}

pub(crate) async fn refuse_older_programs(database: &Database) -> storage::Result<()> {
    Mark::MinimumProgram.raise_to(database, own_number()).await
}

/// True if an older program can still use the database, so that the next migration ends that.
pub async fn is_open_to_older_programs(database: &Database) -> storage::Result<bool> {
    Ok(Mark::MinimumProgram.read(database).await? < own_number())
}

/// Fails if the database is marked for a later version.
pub async fn ensure_program_is_new_enough(
    role: Role,
    database: &Database,
) -> Result<(), ComposeError> {
    let needed = Mark::MinimumProgram
        .read(database)
        .await
        .map_err(|error| ComposeError::Database(role, error))?;
    if needed <= own_number() {
        return Ok(());
    }

    let version = format!(
        "{}.{}.{}",
        needed / PART / PART,
        needed / PART % PART,
        needed % PART
    );
    let advice = Advice::new(move |language| {
        text!(
            language,
            "cli-recovery-too-new",
            role = role.name(),
            version = &version
        )
    });
    Err(advice.into())
}
