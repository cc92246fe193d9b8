//! Reads a backup's manifest, and checks its files against it.

use std::fs;
use std::io;
use std::path::{Component, Path};

use tongguan_language::Language;

use super::{
    Error, FORMAT_VERSION, MANIFEST_FILE, Manifest, ManifestEntry, Result, add_path_to_error,
    file_size_and_sha256,
};
use crate::texts::text;

/// A file of a backup that is not what the manifest says.
pub(crate) struct DamagedFile {
    pub(crate) entry: ManifestEntry,
    /// `None` if the file can be read, but has changed.
    error: Option<io::Error>,
}

impl DamagedFile {
    pub(crate) fn describe(&self, language: Language) -> String {
        let path = &self.entry.path;
        match &self.error {
            Some(error) => format!("{path}: {error}"),
            None => text!(language, "cli-backup-changed-file", file = path),
        }
    }
}

/// Reads a backup's manifest and checks every file against it.
pub fn verify_backup(backup_folder: &Path) -> Result<Manifest> {
    let manifest = read_manifest(backup_folder)?;
    let problems: Vec<String> = find_damaged_files(backup_folder, &manifest)
        .iter()
        .map(|file| file.describe(Language::English))
        .collect();

    if problems.is_empty() {
        Ok(manifest)
    } else {
        Err(Error::Broken(problems))
    }
}

/// Reads a manifest whose paths all lie inside the backup. Checks no other file.
pub(crate) fn read_manifest(backup_folder: &Path) -> Result<Manifest> {
    let path = backup_folder.join(MANIFEST_FILE);
    let json = add_path_to_error(&path, fs::read(&path))?;
    let manifest: Manifest = serde_json::from_slice(&json)
        .map_err(|error| Error::Broken(vec![format!("{MANIFEST_FILE}: {error}")]))?;
    if manifest.format_version != FORMAT_VERSION {
        let problem = format!(
            "{MANIFEST_FILE}: format version {} is not supported",
            manifest.format_version
        );
        return Err(Error::Broken(vec![problem]));
    }

    let problems: Vec<String> = manifest
        .files
        .iter()
        .filter(|entry| {
            !Path::new(&entry.path)
                .components()
                .all(|part| matches!(part, Component::Normal(_)))
        })
        .map(|entry| format!("{}: lies outside the backup", entry.path))
        .collect();
    if problems.is_empty() {
        Ok(manifest)
    } else {
        Err(Error::Broken(problems))
    }
}

pub(crate) fn find_damaged_files(backup_folder: &Path, manifest: &Manifest) -> Vec<DamagedFile> {
    let check = |entry: &ManifestEntry| match file_size_and_sha256(&backup_folder.join(&entry.path))
    {
        Ok(actual) if entry.has_size_and_sha256(&actual) => None,
        result => Some(DamagedFile {
            entry: entry.clone(),
            error: result.err(),
        }),
    };
    manifest.files.iter().filter_map(check).collect()
}
