//! The folder of automatic backups: makes a verified copy if there is room, and deletes the expired ones.
//!
//! A copy is named by its time in China, its occasion and its installation, such as `2027-01-02-093000.daily.5f3a9c1e`. Only a copy
//! with such a name, and of this installation, is ever deleted.

#[cfg(test)]
mod tests;

use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};

use time::format_description::BorrowedFormatItem;
use time::format_description::well_known::Rfc3339;
use time::macros::format_description;
use time::{Duration, OffsetDateTime, PrimitiveDateTime};
use tongguan_storage::durable;
use tongguan_vocabulary::CHINA_OFFSET;

use super::{
    MANIFEST_FILE, add_path_to_error, create_backup_after, file_size_and_sha256,
    list_files_to_copy, list_sqlite_files, verify_backup,
};
use crate::{Role, Settings};

/// One process at a time copies and deletes.
pub(super) const LOCK_FILE: &str = ".tongguan-backups";

const DAILY_COPIES: usize = 7;
const KEEP_BEFORE_MIGRATION: Duration = Duration::days(30);
/// The space that a copy leaves free, beyond room for the databases to double.
const RESERVE_BYTES: u64 = 256 << 20;
const TIME_FORMAT: &[BorrowedFormatItem<'_>] =
    format_description!("[year]-[month]-[day]-[hour][minute][second]");

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Occasion {
    Daily,
    BeforeMigration,
    /// The daily copy of an installation that may have begun empty by mistake.
    AfterEmptyStart,
}

impl Occasion {
    const fn name(self) -> &'static str {
        match self {
            Self::Daily => "daily",
            Self::BeforeMigration => "before-upgrade",
            Self::AfterEmptyStart => "after-empty-start",
        }
    }
}

/// Whether old copies may go. After a loss, only they may have the lost data.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Retention {
    DeleteExpired,
    KeepAll,
}

/// A finished and verified copy.
#[derive(Debug, Clone)]
pub(crate) struct BackupCopy {
    pub(crate) path: PathBuf,
    pub(crate) made_at: OffsetDateTime,
    pub(crate) occasion: Occasion,
    /// False for a copy of another installation, or of an earlier one in this place.
    pub(crate) is_own: bool,
}

impl BackupCopy {
    /// When the copy is deleted, if one is made each day.
    pub(crate) fn expires_at(&self) -> OffsetDateTime {
        self.made_at
            + match self.occasion {
                Occasion::Daily | Occasion::AfterEmptyStart => Duration::days(DAILY_COPIES as i64),
                Occasion::BeforeMigration => KEEP_BEFORE_MIGRATION,
            }
    }

    /// The other files are mostly shared with later copies.
    fn count_database_bytes(&self) -> u64 {
        count_bytes(Role::ALL.map(|role| self.path.join(format!("{role}.db"))))
    }
}

/// Why no copy was made.
#[derive(Debug, thiserror::Error)]
pub(super) enum SkipReason {
    #[error("it needs {} MiB of free space, and its disk has {} MiB", .needed >> 20, .free >> 20)]
    NoSpace { needed: u64, free: u64 },
    #[error(transparent)]
    Backup(#[from] super::Error),
    #[error(transparent)]
    Io(#[from] io::Error),
    #[error(transparent)]
    Time(#[from] time::error::Format),
}

pub(crate) struct BackupFolder<'a> {
    settings: &'a Settings,
    path: PathBuf,
    /// Derived from the token issuer's key, which moves with an installation and is new in a new one.
    installation: String,
    free_space: fn(&Path) -> io::Result<u64>,
}

impl<'a> BackupFolder<'a> {
    pub(crate) fn new(settings: &'a Settings) -> Self {
        let (_, mut installation) =
            file_size_and_sha256(&settings.issuer_key()).unwrap_or_default();
        installation.truncate(8);
        Self {
            settings,
            path: settings.backup_folder(),
            installation,
            free_space: |path| fs4::available_space(path),
        }
    }

    /// The copies of all installations, oldest first.
    pub(crate) fn list_copies(&self) -> Vec<BackupCopy> {
        let entries = fs::read_dir(&self.path).into_iter().flatten().flatten();
        let mut copies: Vec<BackupCopy> = entries
            .filter_map(|entry| self.recognise_copy(&entry.path()))
            .collect();
        copies.sort_by_key(|copy| copy.made_at);
        copies
    }

    fn recognise_copy(&self, path: &Path) -> Option<BackupCopy> {
        let (time, rest) = path.file_name()?.to_str()?.split_once('.')?;
        let (occasion, installation) = rest.split_once('.')?;
        let copy = BackupCopy {
            path: path.to_owned(),
            made_at: PrimitiveDateTime::parse(time, TIME_FORMAT)
                .ok()?
                .assume_offset(CHINA_OFFSET),
            occasion: [
                Occasion::Daily,
                Occasion::BeforeMigration,
                Occasion::AfterEmptyStart,
            ]
            .into_iter()
            .find(|known| known.name() == occasion)?,
            is_own: installation == self.installation,
        };
        path.join(MANIFEST_FILE).exists().then_some(copy)
    }

    /// The copies of this installation for one occasion, oldest first.
    pub(super) fn list_own(&self, occasion: Occasion) -> Vec<BackupCopy> {
        let mut copies = self.list_copies();
        copies.retain(|copy| copy.is_own && copy.occasion == occasion);
        copies
    }

    /// The newest copy of this installation.
    pub(crate) fn find_newest(&self) -> Option<BackupCopy> {
        self.list_copies().into_iter().rfind(|copy| copy.is_own)
    }

    /// The newest copy of any installation from before a loss. One of an empty start comes last.
    pub(crate) fn find_newest_before(&self, noticed_at: OffsetDateTime) -> Option<BackupCopy> {
        self.list_copies()
            .into_iter()
            .filter(|copy| copy.made_at <= noticed_at)
            .max_by_key(|copy| (copy.occasion != Occasion::AfterEmptyStart, copy.made_at))
    }

    /// Blocks while it reads and writes files.
    pub(super) async fn make_copy(
        &self,
        occasion: Occasion,
        retention: Retention,
        now: OffsetDateTime,
    ) -> Result<PathBuf, SkipReason> {
        let _lock = add_path_to_error(&self.path, self.lock())?;
        let unfinished = self.path.join(format!("unfinished.{}", self.installation));
        if unfinished.exists() {
            fs::remove_dir_all(&unfinished)?;
        }

        // A service that was never started has no database yet.
        let mut roles = Role::ALL.to_vec();
        roles.retain(|role| {
            occasion != Occasion::BeforeMigration || self.settings.existing_database(*role).is_ok()
        });
        let earlier = self.find_newest().map(|copy| copy.path);
        self.make_room(self.estimate_bytes(earlier.as_deref())?, retention)?;

        create_backup_after(
            self.settings,
            &roles,
            &unfinished,
            &now.format(&Rfc3339)?,
            earlier.as_deref(),
        )
        .await?;
        verify_backup(&unfinished)?;
        let time = now.to_offset(CHINA_OFFSET).format(TIME_FORMAT)?;
        let finished = self
            .path
            .join(format!("{time}.{}.{}", occasion.name(), self.installation));
        durable::rename(&unfinished, &finished)?;

        if retention == Retention::DeleteExpired
            && let Err(error) = self.delete_expired(now)
        {
            tracing::warn!(%error, "cannot delete an expired backup");
        }
        Ok(finished)
    }

    /// Creates no parent of the folder, because that may be a disk which is not mounted.
    fn lock(&self) -> io::Result<File> {
        if !self.path.exists() {
            fs::create_dir(&self.path)?;
        }
        let file = File::create(self.path.join(LOCK_FILE))?;
        file.try_lock()?;
        Ok(file)
    }

    fn estimate_bytes(&self, earlier: Option<&Path>) -> super::Result<u64> {
        let databases = Role::ALL
            .into_iter()
            .flat_map(|role| list_sqlite_files(self.settings, role));
        let new_files = list_files_to_copy(self.settings, &Role::ALL, &self.path)?
            .into_iter()
            .filter(|(_, target)| !earlier.is_some_and(|earlier| earlier.join(target).exists()))
            .map(|(source, _)| source);
        Ok(2 * count_bytes(databases) + count_bytes(new_files) + RESERVE_BYTES)
    }

    /// Deletes the oldest daily copies if that makes enough room, but never the newest.
    fn make_room(&self, needed: u64, retention: Retention) -> Result<(), SkipReason> {
        let mut free = (self.free_space)(&self.path)?;
        let mut spare = self.list_own(Occasion::Daily);
        spare.pop();
        spare.retain(|_| retention == Retention::DeleteExpired);
        if free
            + spare
                .iter()
                .map(BackupCopy::count_database_bytes)
                .sum::<u64>()
            < needed
        {
            return Err(SkipReason::NoSpace { needed, free });
        }

        for copy in spare {
            if free >= needed {
                break;
            }
            free += copy.count_database_bytes();
            fs::remove_dir_all(copy.path)?;
        }
        Ok(())
    }

    /// Daily copies go by their number, so that a holiday leaves more than one. A copy from a clock that was ahead does not count.
    fn delete_expired(&self, now: OffsetDateTime) -> io::Result<()> {
        let daily = self
            .list_own(Occasion::Daily)
            .into_iter()
            .rev()
            .filter(|copy| copy.made_at <= now)
            .skip(DAILY_COPIES);
        let others = self.list_copies().into_iter().filter(|copy| {
            copy.is_own && copy.occasion != Occasion::Daily && copy.expires_at() < now
        });
        daily
            .chain(others)
            .try_for_each(|copy| fs::remove_dir_all(copy.path))
    }
}

fn count_bytes(files: impl IntoIterator<Item = impl AsRef<Path>>) -> u64 {
    files
        .into_iter()
        .flat_map(fs::metadata)
        .map(|file| file.len())
        .sum()
}
