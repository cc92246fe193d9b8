//! A small file beside each SQLite database, which says that the database existed, and how far it had come.
//!
//! Its number is written after that of the database, so a database with a lower one is an older copy. Its name matches no pattern
//! with which people move or delete the database.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use time::OffsetDateTime;
use tongguan_storage::marks::Mark;
use tongguan_storage::{self as storage, Database, durable};

use super::{Advice, MANUAL};
use crate::backup::automatic::BackupFolder;
use crate::program_name::program_name;
use crate::texts::text;
use crate::{Role, Settings};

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
pub(crate) fn path_in_data_folder(settings: &Settings, name: &str) -> PathBuf {
    settings.data.folder.join(format!("{PREFIX}{name}{SUFFIX}"))
}

fn path_beside(database_file: &Path) -> PathBuf {
    let name = database_file
        .file_name()
        .unwrap_or_default()
        .to_string_lossy()
        .replace('.', "-");
    database_file.with_file_name(format!("{PREFIX}{name}{SUFFIX}"))
}

fn find_path(settings: &Settings, role: Role) -> Option<PathBuf> {
    settings.sqlite_file(role).as_deref().map(path_beside)
}

/// A marker belongs to its place, so backups leave it out, also while it is being replaced.
pub(crate) fn is_marker(path: &Path) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    name.starts_with(PREFIX) && name.contains(SUFFIX)
}

/// Fails if a database that has a marker is missing or empty. Creates nothing.
pub(crate) async fn ensure_none_is_missing(
    settings: &Settings,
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

fn advise_on_missing_databases(settings: &Settings, missing: Vec<MissingDatabase>) -> Advice {
    let backup = BackupFolder::new(settings).find_newest().map_or_else(
        || "BACKUP".to_owned(),
        |copy| copy.path.display().to_string(),
    );
    let options: Vec<String> = missing
        .iter()
        .map(|database| format!("--service {}", database.role))
        .collect();
    let command = format!(
        "{} restore \"{backup}\" {} --original-is-stopped",
        program_name(),
        options.join(" ")
    );

    let mut to_remove = Vec::new();
    for database in &missing {
        to_remove.push(path_beside(&database.file).display().to_string());
        if database.role == Role::Clearance {
            to_remove.push(settings.clearance.service.keys.clone());
        }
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

fn read_generation(settings: &Settings, role: Role) -> Option<i64> {
    let text = fs::read_to_string(find_path(settings, role)?).ok()?;
    text.lines().last()?.parse().ok()
}

/// True if a process has served the role's SQLite database. A migration alone leaves the first generation.
pub(crate) fn has_served(settings: &Settings, role: Role) -> bool {
    read_generation(settings, role).is_some_and(|generation| generation > 1)
}

/// False for a database that does not open, because its own error says more.
async fn is_empty(settings: &Settings, role: Role) -> bool {
    let Ok(database) = storage::connect(&settings.database(role)).await else {
        return false;
    };
    let has_schema = storage::has_schema(&database).await;
    storage::close(&database).await;
    matches!(has_schema, Ok(false))
}

/// True if the database is an older copy of the one that the marker was written for.
pub(crate) async fn is_ahead_of(
    settings: &Settings,
    role: Role,
    database: &Database,
) -> storage::Result<bool> {
    match read_generation(settings, role) {
        Some(generation) => Ok(generation > Mark::Generation.read(database).await?),
        None => Ok(false),
    }
}

/// Records a loss, and returns true, if the database is older than its marker.
pub(crate) async fn record_loss_if_ahead(
    settings: &Settings,
    role: Role,
    database: &Database,
    now: OffsetDateTime,
) -> storage::Result<bool> {
    let is_ahead = is_ahead_of(settings, role, database).await?;
    if is_ahead {
        storage::losses::record(database, role.name(), now).await?;
    }
    Ok(is_ahead)
}

/// Makes every earlier copy of the database recognisable. A failure stops nothing.
pub(crate) async fn advance(settings: &Settings, role: Role, database: &Database) {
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
pub(crate) async fn create(settings: &Settings, role: Role, database: &Database) {
    if find_path(settings, role).is_some_and(|path| !path.exists()) {
        advance(settings, role, database).await;
    }
}
