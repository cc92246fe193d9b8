//! Notices that another program has replaced or deleted a database file that this process has open.
//!
//! The process would go on writing to a file that no path names any more, and lose all of it when it stops.

use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{fs, io};

use crate::{Installation, Role};

const INTERVAL: Duration = Duration::from_millis(250);

/// The SQLite files of a process, each with the identity that it had at the start.
pub(crate) struct OpenFiles(Vec<(PathBuf, FileIdentity)>);

#[derive(PartialEq, Eq)]
struct FileIdentity {
    device: u64,
    inode: u64,
}

impl OpenFiles {
    /// Call this when the databases are open.
    pub(crate) fn for_roles(settings: &dyn Installation, roles: &[Role]) -> Self {
        let files = roles.iter().filter_map(|role| settings.sqlite_file(*role));
        Self(
            files
                .filter_map(|file| read_identity(&file).ok().map(|identity| (file, identity)))
                .collect(),
        )
    }

    /// Completes with the first path that no longer names its file.
    pub(crate) async fn wait_for_replacement(&self) -> &Path {
        loop {
            tokio::time::sleep(INTERVAL).await;
            let replaced = self
                .0
                .iter()
                .find(|(path, identity)| match read_identity(path) {
                    Ok(current) => current != *identity,
                    Err(error) => error.kind() == io::ErrorKind::NotFound,
                });
            if let Some((path, _)) = replaced {
                return path;
            }
        }
    }
}

/// Does not open the file, because closing it again would end SQLite's locks.
#[cfg(unix)]
fn read_identity(path: &Path) -> io::Result<FileIdentity> {
    use std::os::unix::fs::MetadataExt as _;

    let metadata = fs::metadata(path)?;
    Ok(FileIdentity {
        device: metadata.dev(),
        inode: metadata.ino(),
    })
}

/// Windows lets nobody replace an open database.
#[cfg(not(unix))]
fn read_identity(path: &Path) -> io::Result<FileIdentity> {
    fs::metadata(path).map(|_| FileIdentity {
        device: 0,
        inode: 0,
    })
}
