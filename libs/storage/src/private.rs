//! Keeps the other users of a machine out of the stored data. On Windows, files inherit the
//! permissions of their folder.

use std::fs::DirBuilder;
use std::io;
use std::path::Path;

/// Creates a folder and its missing parents for their owner alone. One that exists stays as it is.
pub fn create_folder(folder: &Path) -> io::Result<()> {
    let mut builder = DirBuilder::new();
    #[cfg(unix)]
    std::os::unix::fs::DirBuilderExt::mode(&mut builder, 0o700);
    builder.recursive(true).create(folder)
}

/// Like [`create_folder`], but closes a folder that exists to other users too.
pub fn create_or_close_folder(folder: &Path) -> io::Result<()> {
    create_folder(folder)?;
    #[cfg(unix)]
    std::fs::set_permissions(folder, std::os::unix::fs::PermissionsExt::from_mode(0o700))?;
    Ok(())
}

/// Takes all rights to a SQLite database from those who are neither its owner nor in its group.
#[cfg(unix)]
pub(crate) fn close_database_to_others(file: &Path) {
    use std::fs::{self, Permissions};
    use std::os::unix::fs::PermissionsExt as _;
    const OTHERS: u32 = 0o007;

    for ending in ["", "-wal", "-shm"] {
        let mut path = file.as_os_str().to_owned();
        path.push(ending);
        let mode = fs::metadata(&path).map_or(0, |metadata| metadata.permissions().mode());

        // Some file systems have no permissions, and only the owner may change them.
        if mode & OTHERS != 0
            && let Err(error) = fs::set_permissions(&path, Permissions::from_mode(mode & !OTHERS))
        {
            tracing::debug!(%error, "a database stays readable for other users");
        }
    }
}

#[cfg(all(test, unix))]
mod tests {
    use std::fs::{self, Permissions};
    use std::os::unix::fs::PermissionsExt as _;

    use crate::{Config, close, connect};

    #[tokio::test]
    async fn other_users_can_read_neither_a_new_folder_nor_an_existing_database() {
        let parent = tempfile::tempdir().unwrap();
        let file = parent.path().join("data/cars.db");
        let config = Config {
            url: format!("sqlite://{}", file.display()),
            ..Config::default()
        };
        close(&connect(&config).await.unwrap()).await;
        fs::set_permissions(&file, Permissions::from_mode(0o644)).unwrap();

        close(&connect(&config).await.unwrap()).await;

        let modes = [parent.path().join("data"), file]
            .map(|path| fs::metadata(path).unwrap().permissions().mode() & 0o777);
        assert_eq!(modes, [0o700, 0o640]);
    }
}
