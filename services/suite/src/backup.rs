//! A backup: one folder with a copy of every role's database, the files of the data folder, and a manifest of both.
//!
//! Callers are copied before the services that they call: gateway first, registry last. So the later copies contain every record
//! that an earlier copy refers to. Keys and evidence follow. The folder contains keys, so only its owner can read it.

pub(crate) mod automatic;
mod error;
pub mod missing_evidence;
pub(crate) mod place;
mod restore;
pub(crate) mod schedule;
mod verify;

use std::collections::BTreeSet;
use std::fs;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use aws_lc_rs::digest::{Context, SHA256};
use serde::{Deserialize, Serialize};
use tongguan_runtime::Installation as _;
use tongguan_runtime::lost_data::marker::is_marker;
use tongguan_storage::private::create_or_close_folder;
use tongguan_storage::{backup, durable};

pub use self::error::Error;
pub use self::restore::{UnfinishedRestore, restore_backup};
pub use self::verify::verify_backup;
pub(crate) use self::verify::{find_damaged_files, read_manifest};
use crate::settings::SCRATCH_MARKER;
use crate::{Role, Settings};

/// File name of the manifest.
pub const MANIFEST_FILE: &str = "backup.json";
/// Folder in a backup for the files of the data folder.
const DATA_FILES_FOLDER: &str = "files";
/// Folder in a backup for keys and evidence outside the data folder, each under a name such as `evidence`.
const EXTERNAL_FILES_FOLDER: &str = "kept";
/// Version of the manifest's format.
const FORMAT_VERSION: u32 = 1;
/// What SQLite adds to the name of a database for each of its files.
const SQLITE_ENDINGS: [&str; 4] = ["", "-wal", "-shm", "-journal"];

/// Folders that the system keeps at the top of a disk, and that only it may read.
const SYSTEM_FOLDERS: [&str; 6] = [
    "lost+found",
    "System Volume Information",
    "$RECYCLE.BIN",
    ".Trashes",
    ".fseventsd",
    ".Spotlight-V100",
];
/// Smaller files, above all keys, are copied each time. Damage to a linked file is in every backup that shares it.
const MIN_LINKED_BYTES: u64 = 4_096;

/// Content of a backup.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Manifest {
    /// Version of the format.
    #[serde(rename = "form")]
    pub format_version: u32,
    /// Version of the program that made the backup.
    pub program: String,
    /// Time of the backup, RFC 3339.
    pub made_at: String,
    /// All files.
    pub files: Vec<ManifestEntry>,
    /// Paths that could not be copied, because they are broken links.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[serde(rename = "gone")]
    pub broken_links: Vec<String>,
}

/// One file of a backup.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ManifestEntry {
    /// Path in the backup, with `/`.
    pub path: String,
    /// Role that owns the database; `None` for other files.
    pub role: Option<Role>,
    /// Size in bytes.
    pub bytes: u64,
    /// SHA-256, hexadecimal.
    pub sha256: String,
}

impl ManifestEntry {
    /// True if the entry has this size and SHA-256.
    fn has_size_and_sha256(&self, (bytes, sha256): &(u64, String)) -> bool {
        self.bytes == *bytes && self.sha256 == *sha256
    }
}

type Result<T> = std::result::Result<T, Error>;

fn add_path_to_error<T>(path: &Path, result: io::Result<T>) -> Result<T> {
    result.map_err(|error| Error::File(path.to_path_buf(), error))
}

/// Makes a backup of the roles' databases and the data folder in a new folder.
pub async fn create_backup(
    settings: &Settings,
    roles: &[Role],
    backup_folder: &Path,
    made_at: &str,
) -> Result<Manifest> {
    for role in Role::ALL
        .into_iter()
        .rev()
        .filter(|role| roles.contains(role))
    {
        settings.existing_database(role).map_err(Error::Missing)?;
    }
    let mut keys = roles
        .iter()
        .flat_map(|role| settings.required_key_paths(*role));
    if let Some(absent) = keys.find(|path| !path.exists()) {
        return Err(Error::Absent(absent));
    }
    create_backup_after(settings, roles, backup_folder, made_at, None).await
}

/// Like [`create_backup`], but copies the keys that are there, and demands none. Files that an `earlier` backup has already are linked, and take no further space.
async fn create_backup_after(
    settings: &Settings,
    roles: &[Role],
    backup_folder: &Path,
    made_at: &str,
    earlier: Option<&Path>,
) -> Result<Manifest> {
    let mut databases = Vec::new();
    for role in Role::ALL.into_iter().rev() {
        if roles.contains(&role) {
            let database = settings.existing_database(role).map_err(Error::Missing)?;
            databases.push((role, database));
        }
    }

    let mut links = roles
        .iter()
        .flat_map(|role| settings.persistent_paths(*role))
        .filter(|path| path.is_symlink());
    if let Some(absent) = links.find(|path| !path.exists()) {
        return Err(Error::Absent(absent));
    }

    create_empty_folder(backup_folder)?;
    let result = write_backup(settings, roles, databases, backup_folder, made_at, earlier).await;
    if result.is_err() {
        // Remove the incomplete copy, because the next backup needs an empty folder. A mount point stays, but empty.
        let _mounted = fs::remove_dir_all(backup_folder);
    }
    result
}

/// Copies the databases, the data folder, and the keys and evidence outside it into an empty folder, and writes the manifest.
async fn write_backup(
    settings: &Settings,
    roles: &[Role],
    databases: Vec<(Role, tongguan_storage::Config)>,
    backup_folder: &Path,
    made_at: &str,
    earlier: Option<&Path>,
) -> Result<Manifest> {
    // Find unreadable files before the slow copies of the databases.
    let data_folder = &settings.data.folder;
    list_data_files(settings, data_folder, backup_folder)?;

    let mut manifest = Manifest {
        format_version: FORMAT_VERSION,
        program: env!("CARGO_PKG_VERSION").to_owned(),
        made_at: made_at.to_owned(),
        files: Vec::new(),
        broken_links: Vec::new(),
    };
    for (role, config) in databases {
        let path = format!("{role}.{}", backup::file_extension(&config));
        backup::back_up(&config, &backup_folder.join(&path))
            .await
            .map_err(|source| Error::Database { role, source })?;
        manifest
            .files
            .push(manifest_entry_for_file(backup_folder, path, Some(role))?);
    }

    for (source, target) in list_files_to_copy(settings, roles, backup_folder)? {
        if !source.exists() {
            manifest.broken_links.push(source.display().to_string());
            continue;
        }

        let copy = backup_folder.join(&target);
        if !earlier.is_some_and(|earlier| link_if_same(&source, &earlier.join(&target), &copy)) {
            copy_file(&source, &copy)?;
        }
        manifest.files.push(manifest_entry_for_file(
            backup_folder,
            to_slash_path(&target),
            None,
        )?);
    }

    // The manifest is written last, so that an interrupted backup is invalid.
    let path = backup_folder.join(MANIFEST_FILE);
    let json = add_path_to_error(
        &path,
        serde_json::to_vec_pretty(&manifest).map_err(io::Error::from),
    )?;
    add_path_to_error(&path, durable::write(&path, &json))?;
    Ok(manifest)
}

/// The files of the data folder, and the keys and evidence outside it, each with its path in a backup.
fn list_files_to_copy(
    settings: &Settings,
    roles: &[Role],
    backup_folder: &Path,
) -> Result<Vec<(PathBuf, PathBuf)>> {
    let outside = settings
        .paths_outside_data_folder(roles)
        .into_iter()
        .map(|(name, path)| (path, Path::new(EXTERNAL_FILES_FOLDER).join(name)));
    let origins =
        std::iter::once((settings.data.folder.clone(), DATA_FILES_FOLDER.into())).chain(outside);

    let mut files = Vec::new();
    for (origin, path_in_backup) in origins {
        // A key or folder that is missing is created at its first use, or the key is set as a value.
        if origin.is_file() {
            files.push((origin, path_in_backup));
        } else {
            let relative_paths = list_data_files(settings, &origin, backup_folder)?;
            files.extend(
                relative_paths
                    .iter()
                    .map(|relative| (origin.join(relative), path_in_backup.join(relative))),
            );
        }
    }
    Ok(files)
}

/// The path in a backup of a key or of evidence; `None` if backups do not have that file.
fn find_path_in_backup(settings: &Settings, file: &Path) -> Option<PathBuf> {
    if let Ok(relative) = file.strip_prefix(&settings.data.folder) {
        return Some(Path::new(DATA_FILES_FOLDER).join(relative));
    }
    settings
        .paths_outside_data_folder(&Role::ALL)
        .into_iter()
        .find_map(|(name, path)| {
            let relative = file.strip_prefix(path).ok()?;
            Some(join_path(
                &Path::new(EXTERNAL_FILES_FOLDER).join(name),
                relative,
            ))
        })
}

/// Joins two paths. An empty `relative` adds no trailing slash, because `base` may be a file.
fn join_path(base: &Path, relative: &Path) -> PathBuf {
    base.join(relative).components().collect()
}

/// Returns false if `earlier` is small or not the same as `source`, or the disk has no hard links.
fn link_if_same(source: &Path, earlier: &Path, target: &Path) -> bool {
    let is_same = file_size_and_sha256(earlier)
        .ok()
        .filter(|(bytes, _)| *bytes >= MIN_LINKED_BYTES)
        .is_some_and(|earlier| file_size_and_sha256(source).is_ok_and(|source| source == earlier));
    is_same
        && target
            .parent()
            .is_some_and(|folder| create_or_close_folder(folder).is_ok())
        && fs::hard_link(earlier, target).is_ok()
}

/// Creates a folder that only its owner can enter; fails if the folder is not empty.
fn create_empty_folder(folder: &Path) -> Result<()> {
    if folder.exists()
        && add_path_to_error(folder, fs::read_dir(folder))?
            .flatten()
            .any(|entry| !is_system_folder(&entry.path()))
    {
        return Err(Error::NotEmpty(folder.to_path_buf()));
    }
    add_path_to_error(folder, create_or_close_folder(folder))
}

fn copy_file(from: &Path, to: &Path) -> Result<()> {
    if let Some(folder) = to.parent() {
        add_path_to_error(folder, create_or_close_folder(folder))?;
    }

    durable::copy_atomically(from, to).map_err(|error| match file_size_and_sha256(from) {
        Ok(_) => Error::Write(to.to_owned(), error),
        Err(unreadable) => Error::File(from.to_owned(), unreadable),
    })
}

fn is_system_folder(path: &Path) -> bool {
    path.file_name()
        .is_some_and(|name| SYSTEM_FOLDERS.iter().any(|system| name == *system))
}

/// Hashes a file that is already in the backup. `role` is set if the file is the copy of that role's database.
fn manifest_entry_for_file(
    backup_folder: &Path,
    path: String,
    role: Option<Role>,
) -> Result<ManifestEntry> {
    let full_path = backup_folder.join(&path);
    let (bytes, sha256) = add_path_to_error(&full_path, file_size_and_sha256(&full_path))?;
    Ok(ManifestEntry {
        path,
        role,
        bytes,
        sha256,
    })
}

/// Length and SHA-256 of a file, read in pieces.
pub(crate) fn file_size_and_sha256(path: &Path) -> io::Result<(u64, String)> {
    let mut file = fs::File::open(path)?;
    let mut hasher = Context::new(&SHA256);
    let mut buffer = vec![0; 1 << 16];
    let mut bytes = 0;

    while let length @ 1.. = file.read(&mut buffer)? {
        bytes += length as u64;
        hasher.update(&buffer[..length]);
    }
    Ok((bytes, hex::encode(hasher.finish())))
}

/// Relative paths of the files in the data folder, without databases, demos, load runs and backups. Links are followed, because
/// evidence and keys may be on another disk.
fn list_data_files(
    settings: &Settings,
    folder: &Path,
    backup_folder: &Path,
) -> Result<BTreeSet<PathBuf>> {
    let databases: Vec<PathBuf> = Role::ALL
        .into_iter()
        .filter_map(|role| settings.sqlite_file(role))
        .collect();
    let backup_folder = fs::canonicalize(backup_folder).ok();
    let mut files = BTreeSet::new();
    let mut unvisited_folders = vec![folder.to_path_buf()];

    while let Some(current) = unvisited_folders.pop() {
        if !current.exists() {
            continue;
        }

        for entry in add_path_to_error(&current, fs::read_dir(&current))? {
            let path = add_path_to_error(&current, entry)?.path();
            if is_sqlite_file(&path, &databases) || is_marker(&path) || is_system_folder(&path) {
                continue;
            }

            let metadata = match fs::metadata(&path) {
                // A broken link is listed, so that the manifest can name it.
                Err(error) if error.kind() == io::ErrorKind::NotFound => None,
                result => Some(add_path_to_error(&path, result)?),
            };
            if metadata.as_ref().is_some_and(fs::Metadata::is_dir) {
                if should_back_up_folder(&path, backup_folder.as_deref()) {
                    unvisited_folders.push(path);
                }
            } else if metadata.is_none_or(|metadata| metadata.is_file()) {
                files.insert(path.strip_prefix(folder).unwrap_or(&path).to_path_buf());
            }
        }
    }
    Ok(files)
}

/// False for the folders of demos, load runs and backups, and for a link to a parent folder, which would cause an endless loop.
fn should_back_up_folder(folder: &Path, backup_folder: Option<&Path>) -> bool {
    let is_generated = [SCRATCH_MARKER, MANIFEST_FILE, automatic::LOCK_FILE]
        .iter()
        .any(|marker| folder.join(marker).exists());
    let canonical = fs::canonicalize(folder).ok();
    let is_loop = folder
        .ancestors()
        .skip(1)
        .any(|parent| fs::canonicalize(parent).ok() == canonical);

    !is_generated && !is_loop && canonical.as_deref() != backup_folder
}

/// True for a SQLite database or one of its journal files. These are not copied as files: they change meanwhile, and closing one
/// would end the locks that this process holds on it.
fn is_sqlite_file(path: &Path, databases: &[PathBuf]) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    SQLITE_ENDINGS
        .iter()
        .filter_map(|ending| name.strip_suffix(ending))
        .map(Path::new)
        .any(|database| {
            database
                .extension()
                .is_some_and(|extension| extension == "db")
                || databases
                    .iter()
                    .any(|configured| configured.file_name() == database.file_name())
        })
}

/// The files of a role's SQLite database that exist.
fn list_sqlite_files(settings: &Settings, role: Role) -> Vec<String> {
    let files = settings
        .sqlite_file(role)
        .into_iter()
        .flat_map(|file| SQLITE_ENDINGS.map(|ending| format!("{}{ending}", file.display())));
    files.filter(|file| Path::new(file).exists()).collect()
}

/// The path with `/` as separator on every operating system, as the manifest stores it.
fn to_slash_path(path: &Path) -> String {
    let parts: Vec<_> = path.iter().map(|part| part.to_string_lossy()).collect();
    parts.join("/")
}

/// Opens a role's database, and updates its schema to this version.
pub(crate) async fn open_and_migrate(
    settings: &Settings,
    role: Role,
) -> tongguan_storage::Result<tongguan_storage::Database> {
    let database = tongguan_storage::connect(&settings.database(role)).await?;
    tongguan_runtime::program_version::migrate_database(
        &database,
        &settings.service(role).migrations(),
    )
    .await?;
    Ok(database)
}
