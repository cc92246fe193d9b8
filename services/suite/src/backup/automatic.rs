//! The folder of automatic backups: makes a verified copy if there is room, and deletes the expired ones.
//!
//! A copy is named by its time in China, its occasion and its installation, such as `2027-01-02-093000.daily.5f3a9c1e`. Only a copy
//! with such a name, and of this installation, is ever deleted.
//!
//! A wrong clock gives a copy a wrong name. So each copy also has its place in the order in which the copies were made.

mod search;
#[cfg(test)]
pub(super) mod tests;

use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};

use time::format_description::BorrowedFormatItem;
use time::format_description::well_known::Rfc3339;
use time::macros::format_description;
use time::{Duration, OffsetDateTime, PrimitiveDateTime};
use tongguan_language::Language;
use tongguan_runtime::Installation as _;
use tongguan_runtime::lost_data::marker::path_in_data_folder;
use tongguan_storage::durable;
use tongguan_vocabulary::{CHINA_OFFSET, Clock, is_from_future};

use super::place::name_folder_beside;
use super::{
    MANIFEST_FILE, add_path_to_error, create_backup_after, file_size_and_sha256,
    list_files_to_copy, list_sqlite_files, verify_backup,
};
use crate::texts::text;
use crate::{Role, Settings};

/// One process at a time copies and deletes.
pub(super) const LOCK_FILE: &str = ".tongguan-backups";

/// The file in a copy with its [`BackupCopy::order`]. The manifest cannot have it, because earlier versions refuse unknown fields.
const ORDER_FILE: &str = "order.txt";
const MARKER_EXPLANATION: &str =
    "Tongguan notices by this file that the disk with this folder of backups is not connected.";

pub(crate) const DAILY_COPIES: usize = 7;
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
    /// Larger for a copy that was made later: its time in seconds, or one more than that of the copy before it.
    order: i64,
    pub(crate) occasion: Occasion,
    /// False for a copy of another installation, or of an earlier one in this place.
    pub(crate) is_own: bool,
}

impl BackupCopy {
    /// When the copy is deleted, if one is made each day from `now` on.
    pub(crate) fn expires_at(&self, now: OffsetDateTime) -> OffsetDateTime {
        let week = Duration::days(DAILY_COPIES as i64);
        match self.occasion {
            Occasion::Daily => self.made_at.min(now) + week,
            Occasion::AfterEmptyStart => self.made_at + week,
            Occasion::BeforeMigration => self.made_at + KEEP_BEFORE_MIGRATION,
        }
    }

    /// The other files are mostly shared with later copies.
    fn count_database_bytes(&self) -> u64 {
        count_bytes(Role::ALL.map(|role| self.path.join(format!("{role}.db"))))
    }
}

/// Why no copy was made.
#[derive(Debug, thiserror::Error)]
#[error("{}", self.describe(Language::English))]
pub(crate) enum SkipReason {
    NoSpace {
        needed: u64,
        free: u64,
    },
    /// The configured folder had copies, and now has not even the lock file.
    DiskGone {
        folder: PathBuf,
        marker: PathBuf,
    },
    Backup(#[from] super::Error),
    Io(#[from] io::Error),
    Time(#[from] time::error::Format),
}

impl SkipReason {
    pub(crate) fn describe(&self, language: Language) -> String {
        match self {
            Self::NoSpace { needed, free } => text!(
                language,
                "cli-backup-no-space",
                needed = (needed >> 20).to_string(),
                free = (free >> 20).to_string()
            ),
            Self::DiskGone { folder, marker } => text!(
                language,
                "cli-backup-disk-gone",
                folder = folder.display().to_string(),
                marker = marker.display().to_string()
            ),
            Self::Backup(error) => error.describe_with_causes(language),
            Self::Io(error) => error.to_string(),
            Self::Time(error) => error.to_string(),
        }
    }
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

    /// The same, but new copies go into the data folder.
    pub(super) fn inside_data_folder(self) -> Self {
        Self {
            path: self.settings.inner_backup_folder(),
            ..self
        }
    }

    /// The copies of all installations, oldest first.
    pub(crate) fn list_copies(&self) -> Vec<BackupCopy> {
        let settings = self.settings;
        // Copies beside the data folder count also if this user cannot write there.
        let outer = if settings.backup.folder.as_os_str().is_empty() {
            name_folder_beside(&settings.data.folder)
        } else {
            Some(settings.backup.folder.clone())
        };
        let mut folders = Vec::from_iter(outer.into_iter().chain([settings.inner_backup_folder()]));
        folders.dedup_by_key(|folder| fs::canonicalize(folder).ok());

        let entries = folders.iter().flat_map(fs::read_dir).flatten().flatten();
        let mut copies: Vec<BackupCopy> = entries
            .filter_map(|entry| self.recognise_copy(&entry.path()))
            .collect();
        copies.sort_by_key(|copy| (copy.order, copy.made_at));
        copies
    }

    fn recognise_copy(&self, path: &Path) -> Option<BackupCopy> {
        let (time, rest) = path.file_name()?.to_str()?.split_once('.')?;
        let (occasion, installation) = rest.split_once('.')?;
        let made_at = PrimitiveDateTime::parse(time, TIME_FORMAT)
            .ok()?
            .assume_offset(CHINA_OFFSET);
        let copy = BackupCopy {
            path: path.to_owned(),
            made_at,
            order: read_order(path, made_at),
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
            .filter(|copy| !copy.is_own || copy.made_at <= noticed_at)
            .max_by_key(|copy| copy.occasion != Occasion::AfterEmptyStart)
    }

    /// The newest copy of the installation that made `chosen`, if that is another copy.
    pub(crate) fn find_later_copy(&self, chosen: &Path) -> Option<BackupCopy> {
        let newest = self.list_copies().into_iter().rfind(|copy| {
            copy.path.extension() == chosen.extension()
                && copy.occasion != Occasion::AfterEmptyStart
        })?;
        (newest.path.file_name() != chosen.file_name()).then_some(newest)
    }

    /// Fails if the configured folder was used, and is gone or empty now. Its path then leads to the disk below the mount point.
    pub(crate) fn ensure_disk_is_connected(&self) -> Result<(), SkipReason> {
        let marker = self.marker_path();
        let was_used = fs::read_to_string(&marker).is_ok_and(|text| text == self.marker_text());
        if was_used && !self.path.join(LOCK_FILE).exists() {
            return Err(SkipReason::DiskGone {
                folder: self.path.clone(),
                marker,
            });
        }
        Ok(())
    }

    fn marker_path(&self) -> PathBuf {
        path_in_data_folder(self.settings, "backups")
    }

    fn marker_text(&self) -> String {
        format!("{MARKER_EXPLANATION}\n{}\n", self.path.display())
    }

    /// Blocks while it reads and writes files.
    pub(super) async fn make_copy(
        &self,
        occasion: Occasion,
        retention: Retention,
        now: OffsetDateTime,
    ) -> Result<PathBuf, SkipReason> {
        self.ensure_disk_is_connected()?;
        let _lock = add_path_to_error(&self.path, self.lock())?;
        if self.path == self.settings.backup.folder
            && let Err(error) = durable::replace(&self.marker_path(), self.marker_text().as_bytes())
        {
            tracing::warn!(%error, "cannot write the marker of the folder of backups");
        }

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

        let after_last = self
            .list_copies()
            .last()
            .map_or(0, |last| last.order.saturating_add(1));
        let order = now.unix_timestamp().max(after_last);
        durable::write(
            &unfinished.join(ORDER_FILE),
            format!("{order}\n").as_bytes(),
        )?;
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
        spare.retain(|copy| {
            retention == Retention::DeleteExpired && copy.path.starts_with(&self.path)
        });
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

    /// No copy goes before seven later daily ones exist, so that neither a holiday nor a wrong date leaves only one.
    fn delete_expired(&self, now: OffsetDateTime) -> io::Result<()> {
        let mut later_daily_copies = 0;
        for copy in self
            .list_copies()
            .into_iter()
            .rev()
            .filter(|copy| copy.is_own)
        {
            let is_daily = copy.occasion == Occasion::Daily;
            if later_daily_copies >= DAILY_COPIES && (is_daily || copy.expires_at(now) < now) {
                fs::remove_dir_all(copy.path)?;
            }
            later_daily_copies += usize::from(is_daily);
        }
        Ok(())
    }
}

/// A copy of version 0.5.0 has only its time. If that lies in the future, its age is unknown, and it counts as the oldest.
fn read_order(copy: &Path, made_at: OffsetDateTime) -> i64 {
    let stored = fs::read_to_string(copy.join(ORDER_FILE)).ok();
    match stored.and_then(|text| text.trim().parse().ok()) {
        Some(order) => order,
        None if is_from_future(made_at, Clock::system().now()) => 0,
        None => made_at.unix_timestamp(),
    }
}

fn count_bytes(files: impl IntoIterator<Item = impl AsRef<Path>>) -> u64 {
    files
        .into_iter()
        .flat_map(fs::metadata)
        .map(|file| file.len())
        .sum()
}
