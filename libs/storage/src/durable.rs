//! Writes files so that they survive a power cut. Windows syncs a file only through a handle that may write to it.

use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::time::Duration;

use aws_lc_rs::rand;

/// Creates or overwrites a file.
pub fn write(path: &Path, bytes: &[u8]) -> io::Result<()> {
    let mut file = File::create(path)?;
    file.write_all(bytes)?;
    file.sync_all()
}

/// Copies a file. On Unix the copy gets the permissions of the original, and on Windows those of its folder.
pub fn copy(from: &Path, to: &Path) -> io::Result<()> {
    if cfg!(unix) {
        fs::copy(from, to)?;
        return File::open(to)?.sync_all();
    }

    // `fs::copy` would keep the attribute "read-only", and the copy could then not be synced.
    let mut original = File::open(from)?;
    let mut copy = File::create(to)?;
    io::copy(&mut original, &mut copy)?;
    copy.sync_all()
}

/// Copies a file, so that the copy appears whole or not at all. A repetition removes what an interrupted copy has left.
pub fn copy_atomically(from: &Path, to: &Path) -> io::Result<()> {
    let partial = to.with_added_extension("partial");
    let _never_made = fs::remove_file(&partial);

    let result = copy(from, &partial).and_then(|()| rename(&partial, to));
    if result.is_err() {
        let _never_made = fs::remove_file(&partial);
    }
    result
}

/// Replaces a file in one step, so that a reader, also after a power cut, finds either the old or the new content whole.
pub fn replace(path: &Path, bytes: &[u8]) -> io::Result<()> {
    let temporary = temporary_path_beside(path)?;
    if let Err(error) = write(&temporary, bytes).and_then(|()| rename(&temporary, path)) {
        let _never_made = fs::remove_file(temporary);
        return Err(error);
    }

    // Windows does not open a folder as a file.
    if cfg!(unix) {
        File::open(path.with_file_name("."))?.sync_all()
    } else {
        File::options().write(true).open(path)?.sync_all()
    }
}

/// Renames a file or a folder. On Windows it tries for some seconds, because a virus scanner holds new files open.
pub fn rename(from: &Path, to: &Path) -> io::Result<()> {
    const ACCESS_DENIED: i32 = 5;
    const SHARING_VIOLATION: i32 = 32;
    const RETRIES: u32 = if cfg!(windows) { 50 } else { 0 };
    const PAUSE: Duration = Duration::from_millis(200);

    let mut retries_left = RETRIES;
    loop {
        let result = fs::rename(from, to);
        let code = result.as_ref().err().and_then(io::Error::raw_os_error);
        if retries_left == 0 || !matches!(code, Some(ACCESS_DENIED | SHARING_VIOLATION)) {
            return result;
        }
        retries_left -= 1;
        std::thread::sleep(PAUSE);
    }
}

/// The whole name of a file with an ending that no other writer uses. It is random, because in containers every process may have
/// the same id.
pub(crate) fn temporary_path_beside(path: &Path) -> io::Result<PathBuf> {
    let mut random = [0_u8; 8];
    rand::fill(&mut random).map_err(io::Error::other)?;
    Ok(path.with_added_extension(format!("{}.tmp", hex::encode(random))))
}
