//! Searches the automatic backups for keys and evidence that the installation has lost.

use std::path::{Path, PathBuf};

use tongguan_runtime::Installation as _;

use super::{BackupCopy, BackupFolder};
use crate::backup::{file_size_and_sha256, find_path_in_backup, read_manifest, to_slash_path};

/// Photographs and other evidence that a backup has, and the installation no longer has.
pub(crate) struct MissingEvidence {
    pub(crate) count: usize,
    /// The folder in the backup that has them.
    pub(crate) backup: PathBuf,
}

impl BackupFolder<'_> {
    /// The newest backup of a key that differs from the key's file, or any if that file is missing.
    pub(crate) fn find_other_version(&self, file: &Path) -> Option<PathBuf> {
        let path_in_backup = find_path_in_backup(self.settings, file)?;
        let current = file_size_and_sha256(file).ok();

        let mut copies = self.list_copies();
        // The token issuer's key tells installations apart. After its loss, no copy is known to be of this one.
        if file != self.settings.issuer_key() && copies.iter().any(|copy| copy.is_own) {
            copies.retain(|copy| copy.is_own);
        }
        let is_whole_and_differs = |copy: &&BackupCopy| {
            let Ok(version) = file_size_and_sha256(&copy.path.join(&path_in_backup)) else {
                return false;
            };
            let is_whole = read_manifest(&copy.path).is_ok_and(|manifest| {
                manifest
                    .files
                    .iter()
                    .any(|entry| entry.has_size_and_sha256(&version))
            });
            is_whole && Some(version) != current
        };
        Some(
            copies
                .iter()
                .rfind(is_whole_and_differs)?
                .path
                .join(&path_in_backup),
        )
    }

    /// The evidence that a copy has and the installation lacks. Inspection never deletes any.
    pub(crate) fn find_missing_evidence(&self, copy: &BackupCopy) -> Option<MissingEvidence> {
        const DIGEST_LENGTH: usize = 64;

        let config = &self.settings.inspection.service;
        let folder_in_backup = find_path_in_backup(self.settings, &config.evidence_folder)
            .filter(|_| config.evidence_bucket.name.is_empty())?;
        let prefix = format!("{}/", to_slash_path(&folder_in_backup));

        let count = read_manifest(&copy.path)
            .ok()?
            .files
            .iter()
            .filter_map(|entry| entry.path.strip_prefix(&prefix).map(Path::new))
            // Evidence is named by its digest. Another file was only being written.
            .filter(|relative| {
                relative
                    .file_name()
                    .is_some_and(|name| name.len() == DIGEST_LENGTH)
            })
            .filter(|relative| !config.evidence_folder.join(relative).exists())
            .count();
        (count > 0).then(|| MissingEvidence {
            count,
            backup: copy.path.join(folder_in_backup),
        })
    }
}
