//! The central banks' files on disk: those that a user names, and those that `rates update` saved.

use std::cmp::Reverse;
use std::fs::{self, File};
use std::io::{self, Read as _};
use std::path::Path;

use tongguan_charges::{RateTable, Rates};
use tongguan_destinations::banks::{MAX_READ_BYTES, RateFile};
use tongguan_language::Language;
use tongguan_storage::durable;

use crate::cli::output;
use crate::texts::text;

/// Reads a bank's file. The error names the file and its problem.
pub(in crate::cli) fn read_rate_file(path: &Path) -> Result<RateFile, String> {
    let origin = path.display().to_string();
    let mut bytes = Vec::new();
    File::open(path)
        .and_then(|file| file.take(MAX_READ_BYTES).read_to_end(&mut bytes))
        .map_err(|error| format!("{origin}: {error}"))?;

    let table = RateTable::from_bank_file(&bytes).map_err(|error| format!("{origin}: {error}"))?;
    Ok(RateFile {
        origin,
        bytes,
        table,
        held_back: None,
    })
}

/// The rates of the files in a folder, the newest first, and the reference rates. A damaged file is reported and skipped.
pub(in crate::cli) fn read_saved_rates(folder: &Path, language: Language) -> Rates {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    let paths = entries
        .map(|entry| entry.path())
        .filter(|path| path.extension().is_some_and(|extension| extension == "xml"));

    let mut tables = Vec::new();
    for path in paths {
        match read_rate_file(&path) {
            Ok(file) => tables.push(file.table),
            Err(problem) => {
                output::print_notice(&text!(language, "cli-rates-unreadable", problem = problem));
            }
        }
    }

    tables.sort_by_cached_key(|table| (Reverse(table.day), table.source.clone()));
    Rates::with_reference(tables)
}

/// Replaces the bank's file in one step, so that a reader never sees half of it.
pub(super) fn save_rate_file(folder: &Path, file: &RateFile) -> io::Result<()> {
    let path = folder.join(&file.table.source).with_extension("xml");

    fs::create_dir_all(folder)?;
    durable::replace(&path, &file.bytes)
}
