//! Restores a backup, into a new folder or beside the data of other services. It overwrites nothing.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use tongguan_storage::backup;

use super::{
    Error, Manifest, Result, add_path_to_error, copy_file, create_private_folder,
    file_size_and_sha256, list_sqlite_files,
};
use crate::lost_data::marker::is_marker;
use crate::{Role, Settings};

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

/// Restores a checked backup. Its databases must be absent or empty, and its keys absent or the same.
pub async fn restore_backup(
    settings: &Settings,
    backup_folder: &Path,
    manifest: &Manifest,
) -> Result<()> {
    let mismatches = find_engine_mismatches(settings, manifest);
    if !mismatches.is_empty() {
        return Err(Error::OtherEngine(mismatches));
    }

    // Check all targets before the first write, because an interrupted restore cannot be repeated.
    let roles = manifest.roles();
    let mut occupied: Vec<String> = roles
        .iter()
        .flat_map(|role| list_sqlite_files(settings, *role))
        .collect();
    // SQLite builds that file anew.
    occupied.retain(|file| !file.ends_with("-shm"));
    if !occupied.is_empty() {
        return Err(Error::Occupied(occupied));
    }
    for role in roles {
        backup::ensure_empty(&settings.database(role))
            .await
            .map_err(|source| Error::Database { role, source })?;
    }
    let copies = list_missing_files(settings, manifest)?;

    let data_folder = &settings.data.folder;
    add_path_to_error(data_folder, create_private_folder(data_folder))?;
    for entry in &manifest.files {
        if let Some(role) = entry.role {
            backup::restore(&backup_folder.join(&entry.path), &settings.database(role))
                .await
                .map_err(|source| Error::Database { role, source })?;
        }
    }
    for (source, target) in copies {
        copy_file(&backup_folder.join(source), &target)?;
    }
    Ok(())
}

/// The files to copy, each with its target. An identical key that is already there, for example from a secret, stays.
fn list_missing_files<'a>(
    settings: &Settings,
    manifest: &'a Manifest,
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
            Ok(existing) if is_own && !entry.has_size_and_sha256(&existing) => {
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

/// Joins two paths. An empty `relative` adds no trailing slash, because `base` may be a file.
fn join_path(base: &Path, relative: &Path) -> PathBuf {
    base.join(relative).components().collect()
}
