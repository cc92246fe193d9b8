//! Writes files so that they survive a power cut. Windows syncs a file only through a handle that may write to it.

use std::fs::{self, File};
use std::io::{self, Write};
use std::path::Path;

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

/// Replaces a file in a folder, so that after a power cut either the old or the new content is whole. It allows one writer.
pub fn replace(folder: &Path, name: &str, bytes: &[u8]) -> io::Result<()> {
    let path = folder.join(name);
    let temporary = path.with_extension("new");
    write(&temporary, bytes)?;
    fs::rename(temporary, &path)?;

    // Windows does not open a folder as a file.
    if cfg!(unix) {
        File::open(folder)?.sync_all()
    } else {
        File::options().write(true).open(path)?.sync_all()
    }
}
