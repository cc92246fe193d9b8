//! A small file beside each SQLite database, which says that the database existed, and how far it had come.
//!
//! Its number is written after that of the database, so a database with a lower one is an older copy. Its name matches no pattern
//! with which people move or delete the database.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use time::OffsetDateTime;
use tongguan_language::text;
use tongguan_storage::marks::Mark;
use tongguan_storage::{self as storage, Database, On, durable};

use super::{Advice, MANUAL, postgres_marker};
use crate::{Installation, Role, Service};

const PREFIX: &str = "expects-";
const SUFFIX: &str = ".txt";
const EXPLANATION: &str = "Tongguan notices by this file that the database beside it is missing, or was replaced by an older copy.";

/// A database that was in use, and is gone.
struct MissingDatabase {
    role: Role,
    file: PathBuf,
    /// True if its file is there, but has no tables.
    is_empty: bool,
}

/// The marker with this name in the data folder, for something other than a database.
pub fn path_in_data_folder(settings: &dyn Installation, name: &str) -> PathBuf {
    settings
        .shared()
        .data
        .folder
        .join(format!("{PREFIX}{name}{SUFFIX}"))
}

fn path_beside(database_file: &Path) -> PathBuf {
    let name = database_file
        .file_name()
        .unwrap_or_default()
        .to_string_lossy()
        .replace('.', "-");
    database_file.with_file_name(format!("{PREFIX}{name}{SUFFIX}"))
}

fn find_path(settings: &dyn Installation, role: Role) -> Option<PathBuf> {
    settings.sqlite_file(role).as_deref().map(path_beside)
}

/// A marker belongs to its place, so backups leave it out, also while it is being replaced.
pub fn is_marker(path: &Path) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    name.starts_with(PREFIX) && name.contains(SUFFIX)
}

/// Each role that is being restored has a marker, whose last line is the digest of the copy of its database.
pub fn path_of_restore(settings: &dyn Installation, role: Role) -> PathBuf {
    path_in_data_folder(settings, &format!("restore-of-{role}"))
}

/// Fails if the restore of one of these roles was begun and not finished.
pub fn ensure_no_restore_is_unfinished(
    settings: &dyn Installation,
    roles: &[Role],
) -> Result<(), Advice> {
    let markers: Vec<String> = roles
        .iter()
        .map(|role| path_of_restore(settings, *role))
        .filter(|marker| marker.exists())
        .map(|marker| marker.display().to_string())
        .collect();
    if markers.is_empty() {
        return Ok(());
    }
    Err(Advice::new(move |language| {
        text!(
            language,
            "cli-recovery-unfinished-restore",
            files = markers.join(", ")
        )
    }))
}

/// Fails if a role that has served a PostgreSQL database would now get a new SQLite file.
pub(super) fn ensure_none_has_lost_its_address(
    settings: &dyn Installation,
    roles: &[Role],
) -> Result<(), Advice> {
    let moved: Vec<(Role, PathBuf)> = roles
        .iter()
        .filter(|role| settings.database(**role).missing_sqlite_file().is_some())
        .map(|role| (*role, postgres_marker::find_path(settings, *role)))
        .filter(|(_, marker)| marker.exists())
        .collect();
    if moved.is_empty() {
        return Ok(());
    }

    Err(Advice::from_lines(move |language| {
        let describe = |(role, marker): &(Role, PathBuf)| {
            text!(
                language,
                "cli-recovery-was-on-postgres",
                role = role.name(),
                file = marker.display().to_string()
            )
        };
        moved.iter().map(describe).collect()
    }))
}

/// Fails if a database that has a marker is missing or empty. Creates nothing.
pub async fn ensure_none_is_missing(
    settings: &dyn Installation,
    roles: &[Role],
) -> Result<(), Advice> {
    let mut missing = Vec::new();
    for &role in roles {
        if let Some(file) = settings
            .sqlite_file(role)
            .filter(|file| path_beside(file).exists())
            && (!file.exists() || is_empty(settings, role).await)
        {
            missing.push(MissingDatabase {
                role,
                is_empty: file.exists(),
                file,
            });
        }
    }

    if missing.is_empty() {
        Ok(())
    } else {
        Err(advise_on_missing_databases(settings, missing))
    }
}

fn advise_on_missing_databases(
    settings: &dyn Installation,
    missing: Vec<MissingDatabase>,
) -> Advice {
    let backup = settings
        .find_newest_backup(None)
        .map_or_else(|| "BACKUP".to_owned(), |copy| copy.display().to_string());
    let options: Vec<String> = missing
        .iter()
        .map(|database| format!("--service {}", database.role))
        .collect();
    let command = format!(
        "{} restore \"{backup}\" {} --original-is-stopped",
        settings.suite_program(),
        options.join(" ")
    );

    let mut to_remove = Vec::new();
    for database in &missing {
        to_remove.push(path_beside(&database.file).display().to_string());
        let service = settings.find_service(database.role);
        to_remove.extend(service.and_then(Service::key_folder).map(str::to_owned));
    }

    Advice::from_lines(move |language| {
        let problems = missing.iter().map(|database| {
            let file = database.file.display().to_string();
            if database.is_empty {
                text!(language, "cli-recovery-empty-database", file = file)
            } else {
                text!(language, "cli-recovery-missing-database", file = file)
            }
        });
        problems
            .chain([
                text!(language, "cli-recovery-put-back").to_owned(),
                text!(language, "cli-recovery-restore-with", command = &command),
                text!(
                    language,
                    "cli-recovery-start-afresh",
                    files = to_remove.join(", ")
                ),
                text!(language, "cli-recovery-see", manual = MANUAL),
            ])
            .collect()
    })
}

fn read_generation(settings: &dyn Installation, role: Role) -> Option<i64> {
    let text = fs::read_to_string(find_path(settings, role)?).ok()?;
    text.lines().last()?.parse().ok()
}

/// True if a process has served the role's SQLite database. A migration alone leaves the first generation.
pub(crate) fn has_served(settings: &dyn Installation, role: Role) -> bool {
    read_generation(settings, role).is_some_and(|generation| generation > 1)
}

/// False for a database that does not open, because its own error says more.
async fn is_empty(settings: &dyn Installation, role: Role) -> bool {
    let Ok(database) = storage::connect(&settings.database(role)).await else {
        return false;
    };
    let has_schema = storage::has_schema(&database).await;
    storage::close(&database).await;
    matches!(has_schema, Ok(false))
}

/// True if the database is an older copy of the one that the marker was written for.
pub async fn is_ahead_of(
    settings: &dyn Installation,
    role: Role,
    database: &Database,
) -> storage::Result<bool> {
    if let On::Postgres(pool) = database {
        return postgres_marker::is_ahead_of(settings, role, pool).await;
    }
    match read_generation(settings, role) {
        Some(generation) => Ok(generation > Mark::Generation.read(database).await?),
        None => Ok(false),
    }
}

/// Records a loss if the database is older than its marker. Returns true if the service must repair itself, as on SQLite.
///
/// Replicas share a PostgreSQL database, so there the service is held back, and the operator's command repairs it once.
pub async fn record_loss_if_ahead(
    settings: &dyn Installation,
    role: Role,
    database: &Database,
    now: OffsetDateTime,
) -> storage::Result<bool> {
    if !is_ahead_of(settings, role, database).await? {
        return Ok(false);
    }
    match database {
        On::Sqlite(_) => super::record_loss(settings, role, database, now)
            .await
            .map(|()| true),
        On::Postgres(_) => super::hold_and_record_loss(settings, role, database, now)
            .await
            .map(|()| false),
    }
}

/// Makes every earlier copy of the database recognisable. A failure stops nothing.
pub async fn advance(settings: &dyn Installation, role: Role, database: &Database) {
    let Some(path) = find_path(settings, role) else {
        return;
    };
    let advancing = async {
        let generation = Mark::Generation
            .read(database)
            .await
            .map_err(io::Error::other)?
            + 1;
        Mark::Generation
            .raise_to(database, generation)
            .await
            .map_err(io::Error::other)?;
        durable::replace(&path, format!("{EXPLANATION}\n{generation}\n").as_bytes())
    };
    if let Err(error) = advancing.await {
        tracing::warn!(%error, path = %path.display(), "cannot write the marker of a database");
    }
}

/// Writes the marker of a migrated database, unless it has one.
pub(crate) async fn create(settings: &dyn Installation, role: Role, database: &Database) {
    if find_path(settings, role).is_some_and(|path| !path.exists()) {
        advance(settings, role, database).await;
    }
}
