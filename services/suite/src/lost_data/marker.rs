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

use super::MANUAL;
use crate::backup::automatic::BackupFolder;
use crate::program_name::program_name;
use crate::{Role, Settings};

const PREFIX: &str = "expects-";
const SUFFIX: &str = ".txt";
const EXPLANATION: &str = "Tongguan notices by this file that the database beside it is missing, or was replaced by an older copy.";

/// Databases that were in use are gone. The text names them, and the ways on.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub struct MissingDatabases(String);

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
) -> Result<(), MissingDatabases> {
    let mut lines = Vec::new();
    let mut options = Vec::new();
    let mut to_remove = Vec::new();
    for &role in roles {
        let Some(file) = settings
            .sqlite_file(role)
            .filter(|file| path_beside(file).exists())
        else {
            continue;
        };
        let name = file.display();
        if !file.exists() {
            lines.push(format!("{name} is missing, although it was in use."));
        } else if is_empty(settings, role).await {
            lines.push(format!("{name} is empty, although it was in use; its data may be in a lost file {name}-wal."));
        } else {
            continue;
        }

        options.push(format!("--service {role}"));
        to_remove.push(path_beside(&file).display().to_string());
        if role == Role::Clearance {
            to_remove.push(settings.clearance.service.keys.clone());
        }
    }
    if lines.is_empty() {
        return Ok(());
    }

    let backup = BackupFolder::new(settings).find_newest().map_or_else(
        || "BACKUP".to_owned(),
        |copy| copy.path.display().to_string(),
    );
    lines.extend([
        "If the file was only moved, put it back.".to_owned(),
        format!(
            "To restore it, run: {} restore \"{backup}\" {} --original-is-stopped",
            program_name(),
            options.join(" ")
        ),
        format!(
            "To start afresh without these data, move these away: {}",
            to_remove.join(", ")
        ),
        format!("See {MANUAL}"),
    ]);
    Err(MissingDatabases(lines.join("\n  ")))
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
    let text = find_path(settings, role).and_then(|path| fs::read_to_string(path).ok());
    match text.and_then(|text| text.lines().last()?.parse::<i64>().ok()) {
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
