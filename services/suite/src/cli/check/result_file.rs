//! Chooses the file for the workbook of answers, and writes it without overwriting a file of the user.

use std::fs::{self, File};
use std::io::{self, ErrorKind, Read};
use std::path::{Path, PathBuf};

use clap::Args;

use crate::cli::CommandError;

/// Maximum number of default names that are tried.
const MAX_NAMES: u32 = 1_000;

/// Options for the workbook of answers.
#[derive(Debug, Clone, Default, Args)]
pub(super) struct WorkbookArgs {
    /// With a list: workbook (.xlsx) for your rows with their answers; by default LIST-answers.xlsx in the current folder.
    ///
    /// With --costs and without --seller, it has only the prices, and is called LIST-prices.xlsx.
    ///
    /// If the default name is taken, the command adds a number to it. To replace a file that you name, add --overwrite. With
    /// --json, a workbook is written only if you name it.
    #[arg(long, value_name = "FILE")]
    result: Option<PathBuf>,
    /// Replace the file of --result if it exists.
    #[arg(long, requires = "result")]
    overwrite: bool,
    /// With a list: write no workbook.
    #[arg(long, conflicts_with = "result")]
    no_result: bool,
}

impl WorkbookArgs {
    /// True if the user named the workbook.
    pub(super) fn has_file_name(&self) -> bool {
        self.result.is_some()
    }

    /// True if a workbook is written.
    pub(super) fn wants_workbook(&self, prints_json: bool) -> bool {
        self.has_file_name() || !(prints_json || self.no_result)
    }

    /// Refuses a named file that cannot be written, so that the user learns it before a long list is checked.
    pub(super) fn validate_output_path(&self, input_file: &Path) -> Result<(), CommandError> {
        let Some(result) = &self.result else {
            return Ok(());
        };
        let folder = result
            .parent()
            .filter(|folder| !folder.as_os_str().is_empty());

        let problem = if folder.is_some_and(|folder| !folder.is_dir()) {
            "its folder does not exist"
        } else if !result.exists() {
            return Ok(());
        } else if fs::canonicalize(result).ok() == fs::canonicalize(input_file).ok() {
            "--result would overwrite a file that is being read: name another file"
        } else if self.overwrite {
            return Ok(());
        } else {
            "the file exists: name another one, or add --overwrite"
        };
        Err(CommandError::file_error_mapper(result)(problem))
    }

    /// Writes the workbook and returns its path. Its default name is that of the list with `name_suffix`.
    pub(super) fn write_workbook(
        &self,
        list_file: &Path,
        name_suffix: &str,
        workbook: &mut impl Read,
    ) -> io::Result<PathBuf> {
        let Some(result) = &self.result else {
            return write_under_free_name(Path::new(""), list_file, name_suffix, workbook);
        };

        if self.overwrite {
            io::copy(workbook, &mut File::create(result)?)?;
        } else {
            write_new_file(result, workbook)?;
        }
        Ok(result.clone())
    }
}

/// Writes `cars-answers.xlsx` for the list `cars.csv`, or `cars-answers-2.xlsx` if that file exists.
fn write_under_free_name(
    folder: &Path,
    list_file: &Path,
    name_suffix: &str,
    workbook: &mut impl Read,
) -> io::Result<PathBuf> {
    let stem = list_file.file_stem().unwrap_or_default().to_string_lossy();

    for number in 1..=MAX_NAMES {
        let path = folder.join(match number {
            1 => format!("{stem}-{name_suffix}.xlsx"),
            _ => format!("{stem}-{name_suffix}-{number}.xlsx"),
        });
        match write_new_file(&path, workbook) {
            Ok(()) => return Ok(path),
            Err(error) if error.kind() == ErrorKind::AlreadyExists => {}
            Err(error) => return Err(error),
        }
    }
    Err(ErrorKind::AlreadyExists.into())
}

fn write_new_file(path: &Path, content: &mut impl Read) -> io::Result<()> {
    io::copy(content, &mut File::create_new(path)?).map(drop)
}

#[cfg(test)]
mod tests {
    use tongguan_vocabulary::Ids;

    use super::*;

    #[test]
    fn existing_workbook_is_kept_and_the_new_one_gets_a_numbered_name() {
        let folder = std::env::temp_dir().join(format!("tongguan-check-{}", Ids::random().next()));
        fs::create_dir(&folder).unwrap();
        let list = Path::new("stock/cars.csv");

        let first =
            write_under_free_name(&folder, list, "answers", &mut b"first".as_slice()).unwrap();
        let second =
            write_under_free_name(&folder, list, "answers", &mut b"second".as_slice()).unwrap();

        assert_eq!(fs::read(&first).unwrap(), b"first");
        assert_eq!(first, folder.join("cars-answers.xlsx"));
        assert_eq!(second, folder.join("cars-answers-2.xlsx"));
        fs::remove_dir_all(folder).unwrap();
    }
}
