//! Finds the place beside the data folder for the automatic backups, so that they outlast that folder.

use std::fs;
use std::path::{Path, PathBuf};

/// The folder `NAME-backups` beside the data folder `NAME`. `None` for a root folder.
pub(crate) fn name_folder_beside(data_folder: &Path) -> Option<PathBuf> {
    // A path such as `.` has no name of its own.
    let named = match data_folder.file_name() {
        Some(_) => data_folder.to_owned(),
        None => fs::canonicalize(data_folder).ok()?,
    };

    let mut name = named.file_name()?.to_owned();
    name.push("-backups");
    Some(named.with_file_name(name))
}

/// The folder of backups beside the data folder, if it can be written or created. It is not created beside a volume, because it would
/// then end with the container.
pub(crate) fn find_usable_folder_beside(data_folder: &Path) -> Option<PathBuf> {
    let beside = name_folder_beside(data_folder)?;
    let absolute = std::path::absolute(&beside).ok()?;
    let nearest = absolute.ancestors().find(|folder| folder.is_dir())?;

    let is_on_no_volume = !beside.is_dir() && is_mount_point(data_folder);
    (is_writable(nearest) && !is_on_no_volume).then_some(beside)
}

#[cfg(unix)]
fn is_writable(folder: &Path) -> bool {
    rustix::fs::access(folder, rustix::fs::Access::WRITE_OK).is_ok()
}

#[cfg(not(unix))]
fn is_writable(folder: &Path) -> bool {
    let probe = folder.join(format!(".tongguan-probe-{}", std::process::id()));
    fs::create_dir(&probe)
        .and_then(|()| fs::remove_dir(&probe))
        .is_ok()
}

#[cfg(unix)]
fn is_mount_point(folder: &Path) -> bool {
    use std::os::unix::fs::MetadataExt as _;

    let device_of = |path: &Path| fs::metadata(path).map(|metadata| metadata.dev()).ok();
    device_of(folder) != device_of(&folder.join(".."))
}

#[cfg(not(unix))]
fn is_mount_point(_folder: &Path) -> bool {
    false
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn folder_of_backups_is_named_after_the_data_folder() {
        for (data_folder, expected) in [
            ("data", Some("data-backups")),
            ("/var/lib/tongguan/", Some("/var/lib/tongguan-backups")),
            ("/", None),
        ] {
            assert_eq!(
                name_folder_beside(Path::new(data_folder)),
                expected.map(PathBuf::from)
            );
        }
    }

    #[test]
    #[cfg(target_os = "linux")]
    fn no_folder_is_created_beside_a_mount_point() {
        assert_eq!(find_usable_folder_beside(Path::new("/dev/shm")), None);
    }
}
