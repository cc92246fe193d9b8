//! Why a backup cannot be made or used, in the operator's language.

use std::error::Error as _;
use std::io;
use std::path::PathBuf;

use tongguan_language::Language;
use tongguan_runtime::format_error_chain;
use tongguan_storage::backup::BackupError;

use crate::Role;
use crate::texts::text;

/// Why a backup can not be made or used.
#[derive(Debug, thiserror::Error)]
#[error("{}", self.describe(Language::English))]
pub enum Error {
    /// A file can not be used.
    File(PathBuf, #[source] io::Error),
    /// A copy can not be written to this path, although its original is readable.
    Write(PathBuf, #[source] io::Error),
    /// The folder must be new or empty.
    NotEmpty(PathBuf),
    /// A restore never overwrites a database.
    Occupied(Vec<String>),
    /// A key is in its place already, but is not the one of the backup.
    KeysDiffer(Vec<String>),
    /// A database is missing; the text names it and the remedy.
    Missing(String),
    /// Keys or evidence are not where the configuration says.
    Absent(PathBuf),
    /// Copies that the configured engines cannot read, each with the setting to change.
    OtherEngine(Vec<String>),
    /// A database can not be copied or read back.
    Database {
        /// The role.
        role: Role,
        /// The cause.
        source: BackupError,
    },
    /// The folder is no complete backup; the texts name every problem.
    Broken(Vec<String>),
}

impl Error {
    /// The error with its causes, which the system words in English.
    pub(crate) fn describe_with_causes(&self, language: Language) -> String {
        let description = self.describe(language);
        match self.source() {
            Some(cause) => format!("{description}: {}", format_error_chain(cause)),
            None => description,
        }
    }

    fn describe(&self, language: Language) -> String {
        let name = |path: &PathBuf| path.display().to_string();
        let list = |heading: &str, lines: &[String]| format!("{heading}\n  {}", lines.join("\n  "));

        match self {
            Self::File(path, _) => text!(language, "cli-backup-unusable-file", file = name(path)),
            Self::Write(path, _) => {
                text!(language, "cli-backup-unwritable-file", file = name(path))
            }
            Self::NotEmpty(path) => text!(language, "cli-backup-not-empty", folder = name(path)),
            Self::Occupied(files) => {
                text!(language, "cli-backup-occupied", files = files.join(", "))
            }
            Self::KeysDiffer(files) => {
                text!(language, "cli-backup-keys-differ", files = files.join(", "))
            }
            Self::Missing(problem) => {
                text!(language, "cli-backup-missing-database", problem = problem)
            }
            Self::Absent(path) => text!(language, "cli-backup-absent", file = name(path)),
            Self::OtherEngine(lines) => list(text!(language, "cli-backup-other-engine"), lines),
            Self::Database { role, .. } => {
                text!(language, "cli-backup-database", role = role.name())
            }
            Self::Broken(lines) => list(text!(language, "cli-backup-broken"), lines),
        }
    }
}
