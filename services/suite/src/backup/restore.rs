//! Restores a backup, into a new folder or beside the data of other services. It overwrites nothing.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use tongguan_runtime::Installation as _;
use tongguan_runtime::lost_data::marker::{is_marker, path_of_restore};
use tongguan_storage::backup::{self, BackupError};
use tongguan_storage::durable;
use tongguan_storage::private::create_or_close_folder;

use super::{
    Error, Manifest, ManifestEntry, Result, add_path_to_error, copy_file, file_size_and_sha256,
    join_path, list_sqlite_files,
};
use crate::{Role, Settings};

const MARKER_EXPLANATION: &str = "Tongguan notices by this file that a restore is not finished.";

impl Manifest {
    /// The services whose databases the backup has.
    pub fn roles(&self) -> Vec<Role> {
        self.files.iter().filter_map(|entry| entry.role).collect()
    }

    /// Leaves out the databases, keys and evidence of all other services.
    pub fn retain_roles(&mut self, settings: &Settings, roles: &[Role]) {
        let configured_paths = list_configured_paths(settings);
        self.files.retain(|entry| match entry.role {
            Some(role) => roles.contains(&role),
            None => belongs_to(
                settings,
                roles,
                &restore_target_path(&settings.data.folder, &configured_paths, &entry.path),
            ),
        });
    }
}

/// A restore whose files are in place. No role starts on them until [`UnfinishedRestore::finish`].
#[derive(Debug)]
#[must_use]
pub struct UnfinishedRestore {
    markers: Vec<PathBuf>,
}

impl UnfinishedRestore {
    /// Lets the restored roles start.
    pub fn finish(self) -> Result<()> {
        self.markers
            .iter()
            .try_for_each(|marker| add_path_to_error(marker, fs::remove_file(marker)))
    }
}

/// Restores a checked backup. Its databases must be absent or empty, and its keys absent or the same.
///
/// Every file appears whole or not at all. So the repetition of an interrupted restore copies only what is missing.
pub async fn restore_backup(
    settings: &Settings,
    backup_folder: &Path,
    manifest: &Manifest,
) -> Result<UnfinishedRestore> {
    let mismatches = find_engine_mismatches(settings, manifest);
    if !mismatches.is_empty() {
        return Err(Error::OtherEngine(mismatches));
    }

    // All targets are checked before the first write.
    let databases: Vec<(Role, &ManifestEntry)> = manifest
        .files
        .iter()
        .filter_map(|entry| Some((entry.role?, entry)))
        .collect();
    let new_roles: Vec<Role> = databases
        .iter()
        .filter(|(role, entry)| !was_begun(settings, *role, entry))
        .map(|(role, _)| *role)
        .collect();
    ensure_databases_are_empty(settings, &new_roles).await?;
    let copies = list_missing_files(settings, manifest, &new_roles)?;

    let data_folder = &settings.data.folder;
    add_path_to_error(data_folder, create_or_close_folder(data_folder))?;
    let mut markers = Vec::new();
    for (role, entry) in &databases {
        let marker = path_of_restore(settings, *role);
        durable::replace(
            &marker,
            format!("{MARKER_EXPLANATION}\n{}\n", entry.sha256).as_bytes(),
        )
        .map_err(|error| Error::Write(marker.clone(), error))?;
        markers.push(marker);
    }

    for (role, entry) in databases {
        match backup::restore(&backup_folder.join(&entry.path), &settings.database(role)).await {
            Ok(()) => {}
            Err(BackupError::NotEmpty(_)) if !new_roles.contains(&role) => {}
            Err(source) => return Err(Error::Database { role, source }),
        }
    }
    for (source, target) in copies {
        copy_file(&backup_folder.join(source), &target)?;
    }
    Ok(UnfinishedRestore { markers })
}

/// True if an unfinished restore has begun with this copy of the role's database. If the SQLite file is not there, the role begins
/// anew, so that a leftover write-ahead log is not taken for the database.
fn was_begun(settings: &Settings, role: Role, copy: &ManifestEntry) -> bool {
    let has_marker = fs::read_to_string(path_of_restore(settings, role))
        .is_ok_and(|text| text.lines().last() == Some(&copy.sha256));
    has_marker && settings.existing_database(role).is_ok()
}

async fn ensure_databases_are_empty(settings: &Settings, roles: &[Role]) -> Result<()> {
    let mut occupied: Vec<String> = roles
        .iter()
        .flat_map(|role| list_sqlite_files(settings, *role))
        .collect();
    // SQLite builds that file anew.
    occupied.retain(|file| !file.ends_with("-shm"));
    if !occupied.is_empty() {
        return Err(Error::Occupied(occupied));
    }

    for &role in roles {
        backup::ensure_empty(&settings.database(role))
            .await
            .map_err(|source| Error::Database { role, source })?;
    }
    Ok(())
}

/// The files to copy, each with its target. An identical key that is already there, for example from a secret, stays. Only the
/// keys of `new_roles` must be identical, because an unfinished restore may have replaced others.
fn list_missing_files<'a>(
    settings: &Settings,
    manifest: &'a Manifest,
    new_roles: &[Role],
) -> Result<Vec<(&'a str, PathBuf)>> {
    let configured_paths = list_configured_paths(settings);
    let roles = manifest.roles();

    let mut copies = Vec::new();
    let mut differing = Vec::new();
    for entry in manifest.files.iter().filter(|entry| entry.role.is_none()) {
        let target = restore_target_path(&settings.data.folder, &configured_paths, &entry.path);
        let is_own = belongs_to(settings, &roles, &target);
        // A service that is not restored keeps its folder as it is, so that nothing which it has erased comes back.
        let is_of_other_service = !is_own
            && configured_paths
                .values()
                .any(|path| target.starts_with(path) && path.exists());
        // The other services use the present key for tokens, and that of the backup may have been withdrawn.
        let is_token_key =
            target == settings.issuer_key() || settings.identity_file() == Some(&target);
        let stays = is_token_key && roles.len() < Role::ALL.len() && target.exists();
        if is_of_other_service || stays || is_marker(&target) {
            continue;
        }

        match file_size_and_sha256(&target) {
            Ok(existing)
                if belongs_to(settings, new_roles, &target)
                    && !entry.has_size_and_sha256(&existing) =>
            {
                differing.push(target.display().to_string());
            }
            Ok(_) => {}
            Err(_) if !target.exists() => copies.push((entry.path.as_str(), target)),
            Err(error) => return Err(Error::File(target, error)),
        }
    }

    if differing.is_empty() {
        Ok(copies)
    } else {
        Err(Error::KeysDiffer(differing))
    }
}

fn list_configured_paths(settings: &Settings) -> BTreeMap<&'static str, PathBuf> {
    Role::ALL
        .into_iter()
        .flat_map(|role| settings.named_persistent_paths(role))
        .collect()
}

fn belongs_to(settings: &Settings, roles: &[Role], file: &Path) -> bool {
    roles
        .iter()
        .flat_map(|role| settings.persistent_paths(*role))
        .any(|path| file.starts_with(path))
}

/// Target of a file in a backup: below the data folder, or the configured path of its setting.
fn restore_target_path(
    data_folder: &Path,
    configured_paths: &BTreeMap<&str, PathBuf>,
    path_in_backup: &str,
) -> PathBuf {
    if let Some(external) = path_in_backup.strip_prefix("kept/") {
        let (name, relative) = external.split_once('/').unwrap_or((external, ""));
        if let Some(base) = configured_paths.get(name) {
            return join_path(base, Path::new(relative));
        }
    }

    data_folder.join(
        path_in_backup
            .strip_prefix("files/")
            .unwrap_or(path_in_backup),
    )
}

/// Copies that the configured databases cannot read, each with the setting to change.
fn find_engine_mismatches(settings: &Settings, manifest: &Manifest) -> Vec<String> {
    manifest
        .files
        .iter()
        .filter_map(|entry| Some((entry.role?, &entry.path)))
        .filter(|(role, path)| !path.ends_with(backup::file_extension(&settings.database(*role))))
        .map(|(role, path)| {
            let scheme = if path.ends_with("dump") {
                "postgres"
            } else {
                "sqlite"
            };
            let section = role.name().to_uppercase();
            format!("{path}: set TONGGUAN_{section}__DATABASE__URL to a {scheme}:// address")
        })
        .collect()
}
