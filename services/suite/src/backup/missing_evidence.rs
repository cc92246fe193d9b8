//! Names the photographs that inspection's database has, but a backup lacks, as on a host without their volume.

use std::collections::HashSet;
use std::path::Path;

use tongguan_runtime::lost_data::connect_to_existing_database;
use tongguan_storage::durable;

use super::{Manifest, Result, add_path_to_error};
use crate::{Role, Settings};

/// Lists their digests. It is not in the manifest, whose format older programs must read.
const LIST_FILE: &str = "missing-evidence.txt";

/// The digests of the evidence that a backup which begins now must have.
pub async fn list_expected(settings: &Settings, roles: &[Role]) -> Vec<String> {
    let is_in_folder = settings.inspection.service.evidence_bucket.name.is_empty();
    if !is_in_folder || !roles.contains(&Role::Inspection) {
        return Vec::new();
    }
    let Some(database) = connect_to_existing_database(settings, Role::Inspection).await else {
        return Vec::new();
    };

    // The backup itself reports a database that cannot be read.
    let digests = tongguan_inspection::list_evidence_digests(&database).await;
    tongguan_storage::close(&database).await;
    digests.unwrap_or_default()
}

/// Writes the list into a backup that lacks some of the expected evidence.
pub fn write_list(
    backup_folder: &Path,
    manifest: &Manifest,
    mut expected: Vec<String>,
) -> Result<()> {
    let copied: HashSet<&str> = manifest
        .files
        .iter()
        .filter_map(|entry| entry.path.rsplit('/').next())
        .collect();
    expected.retain(|digest| !copied.contains(digest.as_str()));
    if expected.is_empty() {
        return Ok(());
    }

    let path = backup_folder.join(LIST_FILE);
    add_path_to_error(
        &path,
        durable::write(&path, (expected.join("\n") + "\n").as_bytes()),
    )
}

/// `None` unless the backup has such a list.
pub fn read_warning(backup_folder: &Path) -> Option<String> {
    let path = backup_folder.join(LIST_FILE);
    let count = std::fs::read_to_string(&path).ok()?.lines().count();
    Some(format!(
        "NOT in the backup: {count} of the photographs and other evidence that inspection has stored; {} lists them. \
         Run the backup where inspection.service.evidence_folder is mounted.",
        path.display()
    ))
}
