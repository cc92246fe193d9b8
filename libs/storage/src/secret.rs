//! Reads secret files, and creates missing ones so that only their owner can read them.

use std::fs;
use std::io::{self, Write};
use std::path::Path;

use crate::durable::temporary_path_beside;

/// Reads a secret file. If it is missing, `make` creates the bytes, which are then stored.
///
/// Processes that start at the same time get the same bytes, and a full disk leaves no partial file.
pub fn read_or_create<E>(
    path: &Path,
    make: impl FnOnce() -> Result<Vec<u8>, E>,
) -> io::Result<Vec<u8>>
where
    E: Into<Box<dyn std::error::Error + Send + Sync>>,
{
    match fs::read(path) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => {}
        outcome => return outcome,
    }

    if let Some(folder) = path.parent() {
        crate::private::create_folder(folder)?;
    }
    let secret = make().map_err(io::Error::other)?;

    let temporary = temporary_path_beside(path)?;
    // The link appears whole or not at all, and never replaces an existing file.
    let stored =
        write_private_file(&temporary, &secret).and_then(|()| fs::hard_link(&temporary, path));
    let _never_made = fs::remove_file(&temporary);

    match stored {
        Ok(()) => Ok(secret),
        // Another process has created the file in the meantime.
        Err(error) if error.kind() == io::ErrorKind::AlreadyExists => fs::read(path),
        // Some volumes have no hard links (SMB). On a full disk this write fails again.
        Err(_) => write_private_file(path, &secret).map(|()| secret),
    }
}

/// Creates a new file that only its owner can read, and writes the secret to the disk.
fn write_private_file(path: &Path, secret: &[u8]) -> io::Result<()> {
    let mut options = fs::OpenOptions::new();
    options.write(true).create_new(true);
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    let mut file = options.open(path)?;

    let written = file.write_all(secret).and_then(|()| file.sync_all());
    if written.is_err() {
        // The next start would take a partial file for a damaged key.
        drop(file);
        let _already_gone = fs::remove_file(path);
    }
    written
}

#[cfg(test)]
mod tests {
    use std::sync::Barrier;

    use super::*;
    use crate::seal::generate_key;

    #[test]
    fn concurrent_starts_read_the_same_secret_and_leave_no_temporary_file() {
        let folder = std::env::temp_dir().join(format!(
            "tongguan-secret-{}",
            hex::encode(generate_key().unwrap())
        ));
        for round in 0..50 {
            let path = folder.join(format!("{round}.key"));
            let barrier = Barrier::new(8);
            let make = || generate_key().map(|key| key.repeat(512));
            let start = || {
                barrier.wait();
                read_or_create(&path, make).unwrap()
            };

            let secrets: Vec<Vec<u8>> = std::thread::scope(|scope| {
                let started: Vec<_> = (0..8).map(|_| scope.spawn(start)).collect();
                started
                    .into_iter()
                    .map(|thread| thread.join().unwrap())
                    .collect()
            });
            assert!(
                secrets
                    .iter()
                    .all(|secret| secret.len() == 16_384 && *secret == secrets[0])
            );
            assert_eq!(fs::read_dir(&folder).unwrap().count(), round + 1);
        }
        fs::remove_dir_all(folder).unwrap();
    }
}
