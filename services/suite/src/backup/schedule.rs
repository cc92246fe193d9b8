//! When the embedded default backs itself up: once on each day on which it runs, and before a migration.

use std::io;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;
use tongguan_gateway::BackupStatus;
use tongguan_meters::BACKUP_AGE;
use tongguan_runtime::Installation as _;
use tongguan_runtime::lost_data::clock::find_clock_jump;
use tongguan_runtime::lost_data::is_unreleased_copy;
use tongguan_runtime::lost_data::keys::find_lost_keys;
use tongguan_runtime::lost_data::{Advice, ensure_databases_are_whole, list_losses};
use tongguan_runtime::program_version::is_open_to_older_programs;
use tongguan_storage::examine::count_pending_migrations;
use tongguan_storage::losses::ALL_SERVICES;
use tongguan_storage::{self as storage, Database, losses};
use tongguan_vocabulary::{Clock, day_in_china};

use super::automatic::{BackupFolder, Occasion, Retention, SkipReason};
use super::open_and_migrate;
use super::read_manifest;
use crate::lost_data::FILES;
use crate::program_name::program_name;
use crate::settings::SCRATCH_MARKER;
use crate::texts::text;
use crate::{Role, Settings};

/// How often the process looks whether a copy is due. A skipped one is tried again then.
const INTERVAL: Duration = Duration::from_hours(1);
/// A day's limit. An operator who went back and upgrades again needs a new copy, but a start that
/// fails again and again must not fill the disk.
const MAX_COPIES_BEFORE_MIGRATION: usize = 3;

/// Where a copy goes.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Place {
    BackupFolder,
    DataFolder,
}

pub(crate) struct BackupSchedule {
    settings: Settings,
    clock: Clock,
    started_at: OffsetDateTime,
    /// True if no database existed before this start.
    is_first_start: bool,
    was_skipped: AtomicBool,
}

/// True if one process has all services, and all their databases are files.
pub(crate) fn is_embedded(settings: &Settings, roles: &[Role]) -> bool {
    Role::ALL
        .iter()
        .all(|role| roles.contains(role) && settings.sqlite_file(*role).is_some())
}

impl BackupSchedule {
    /// `None` if a process with these roles makes no backups. Call it before the databases are opened.
    pub(crate) fn for_roles(
        settings: &Settings,
        roles: &[Role],
        clock: &Clock,
    ) -> Option<Arc<Self>> {
        let is_demo = settings.data.folder.join(SCRATCH_MARKER).exists();
        (settings.backup.automatic && is_embedded(settings, roles) && !is_demo).then(|| {
            Arc::new(Self {
                settings: settings.clone(),
                clock: clock.clone(),
                started_at: clock.now(),
                is_first_start: roles
                    .iter()
                    .all(|role| settings.existing_database(*role).is_err()),
                was_skipped: AtomicBool::new(false),
            })
        })
    }

    /// Call this before a database is created or migrated. Returns the copy, if one was due. Fails if none could be made.
    pub(crate) async fn prepare_migration(&self) -> Result<Option<PathBuf>, Advice> {
        let whole = ensure_databases_are_whole(&self.settings, &Role::ALL).await;
        if whole.is_ok()
            && let Err(error) = self.check_for_lost_folder().await
        {
            tracing::warn!(%error, "cannot record that this installation began empty");
        }
        if !self.is_copy_due_before_migration().await {
            return Ok(None);
        }
        whole?;

        let occasion = Occasion::BeforeMigration;
        let first_failure = match self
            .copy(occasion, Retention::KeepAll, Place::BackupFolder)
            .await
        {
            Ok(copy) => return Ok(Some(copy)),
            Err(reason) => reason,
        };
        let last_failure = match self
            .copy(occasion, Retention::KeepAll, Place::DataFolder)
            .await
        {
            Ok(copy) => return Ok(Some(copy)),
            Err(reason) => reason,
        };

        Err(Advice::from_lines(move |language| {
            let mut lines = vec![
                text!(language, "cli-recovery-no-upgrade-backup").to_owned(),
                first_failure.describe(language),
                last_failure.describe(language),
                text!(
                    language,
                    "cli-recovery-migrate-without-backup",
                    command = format!("{} migrate --without-backup", program_name())
                ),
            ];
            lines.dedup();
            lines
        }))
    }

    async fn is_copy_due_before_migration(&self) -> bool {
        if !self.is_any_migration_pending().await {
            return false;
        }

        let copies = BackupFolder::new(&self.settings).list_own(Occasion::BeforeMigration);
        let copies_of_today = copies.iter().filter(|copy| {
            day_in_china(copy.made_at) == self.clock.today_in_china()
                && read_manifest(&copy.path)
                    .is_ok_and(|manifest| manifest.program == env!("CARGO_PKG_VERSION"))
        });
        if copies_of_today.count() >= MAX_COPIES_BEFORE_MIGRATION {
            tracing::warn!(
                "no further backup is made before this migration, because today has several"
            );
            return false;
        }
        true
    }

    async fn is_any_migration_pending(&self) -> bool {
        for role in Role::ALL {
            if self.needs_migration(role).await {
                return true;
            }
        }
        false
    }

    async fn needs_migration(&self, role: Role) -> bool {
        let Ok(config) = self.settings.existing_database(role) else {
            return false;
        };
        let Ok(database) = storage::connect(&config).await else {
            return false;
        };
        let pending =
            count_pending_migrations(&database, &self.settings.service(role).migrations()).await;
        // A release without migrations also closes SQLite to the older program.
        let is_upgrade = self.settings.sqlite_file(role).is_some()
            && is_open_to_older_programs(&database).await.unwrap_or(false);
        storage::close(&database).await;
        is_upgrade || pending.is_ok_and(|count| count > 0)
    }

    /// The markers are lost with their folder, but the backups still show that there were data. The start goes on, because
    /// deleting the folder is also how people start afresh.
    async fn check_for_lost_folder(&self) -> storage::Result<()> {
        if self.is_first_start && !BackupFolder::new(&self.settings).list_copies().is_empty() {
            let gateway = open_and_migrate(&self.settings, Role::Gateway).await?;
            let service = self.settings.service(Role::Gateway);
            service.skip_lost_numbers(&gateway, self.started_at).await?;
            losses::record(&gateway, ALL_SERVICES, self.started_at).await?;
            storage::close(&gateway).await;
        }
        Ok(())
    }

    /// Never returns.
    pub(crate) async fn run(&self, databases: &[(Role, Database)]) {
        // The day's one copy should not be that of empty databases.
        if self.is_first_start {
            tokio::time::sleep(INTERVAL).await;
        }

        loop {
            self.copy_if_due(databases).await;
            tokio::time::sleep(INTERVAL).await;
        }
    }

    /// Makes today's copy, unless it exists.
    async fn copy_if_due(&self, databases: &[(Role, Database)]) {
        let losses = list_losses(databases).await;
        let occasion = match &losses {
            Ok(losses) if losses.contains_key(ALL_SERVICES) => Occasion::AfterEmptyStart,
            _ => Occasion::Daily,
        };
        let last = BackupFolder::new(&self.settings).list_own(occasion).pop();
        let is_due =
            last.is_none_or(|copy| day_in_china(copy.made_at) != self.clock.today_in_china());
        // A trial restore may share the folder with its original, whose copies it must not displace.
        if !is_due
            || is_unreleased_copy(&self.settings, databases)
                .await
                .unwrap_or_default()
        {
            return;
        }

        let has_lost_files = self.record_lost_files(databases).await;
        let is_clock_doubted = find_clock_jump(databases, &self.clock)
            .await
            .is_some_and(|jump| jump.is_ahead());
        let retention =
            if losses.is_ok_and(|losses| losses.is_empty()) && !has_lost_files && !is_clock_doubted
            {
                Retention::DeleteExpired
            } else {
                Retention::KeepAll
            };
        let _logged = self.copy(occasion, retention, Place::BackupFolder).await;
    }

    /// Records a loss, and returns true, if the next copy would lack evidence or a key that an earlier one has.
    async fn record_lost_files(&self, databases: &[(Role, Database)]) -> bool {
        let settings = self.settings.clone();
        let find_evidence = move || {
            let backups = BackupFolder::new(&settings);
            backups.find_missing_evidence(&backups.list_own(Occasion::Daily).pop()?)
        };
        let mut has_lost_files =
            !matches!(tokio::task::spawn_blocking(find_evidence).await, Ok(None));
        for (role, database) in databases {
            let lost_keys = find_lost_keys(&self.settings, *role, database).await;
            has_lost_files |= lost_keys.iter().any(|key| {
                BackupFolder::new(&self.settings)
                    .find_other_version(&key.file)
                    .is_some()
            });
        }

        if has_lost_files
            && let Some((_, gateway)) = databases.iter().find(|(role, _)| *role == Role::Gateway)
            && let Err(error) = losses::record(gateway, FILES, self.clock.now()).await
        {
            tracing::warn!(%error, "cannot record that files were lost");
        }
        has_lost_files
    }

    /// Logs and returns what happened.
    async fn copy(
        &self,
        occasion: Occasion,
        retention: Retention,
        place: Place,
    ) -> Result<PathBuf, SkipReason> {
        let result = self.copy_on_own_thread(occasion, retention, place).await;
        // A copy in the data folder does not end the warning about the backup folder.
        if place == Place::BackupFolder {
            self.was_skipped.store(result.is_err(), Ordering::Relaxed);
        }

        match &result {
            Ok(path) => tracing::info!("made the backup {}", path.display()),
            Err(reason) => tracing::warn!("the automatic backup was skipped: {reason}"),
        }
        result
    }

    /// A stop of the process does not wait for that thread. The next copy removes what it leaves.
    async fn copy_on_own_thread(
        &self,
        occasion: Occasion,
        retention: Retention,
        place: Place,
    ) -> Result<PathBuf, SkipReason> {
        let (settings, now) = (self.settings.clone(), self.clock.now());
        let copy = move || {
            let runtime = tokio::runtime::Builder::new_current_thread()
                .enable_all()
                .build()?;
            let backups = match place {
                Place::BackupFolder => BackupFolder::new(&settings),
                Place::DataFolder => BackupFolder::new(&settings).inside_data_folder(),
            };
            runtime.block_on(backups.make_copy(occasion, retention, now))
        };

        let (sender, receiver) = tokio::sync::oneshot::channel();
        std::thread::Builder::new()
            .name("backup".to_owned())
            .spawn(move || drop(sender.send(copy())))?;
        receiver.await.map_err(io::Error::other)?
    }

    /// Sets the metric of the last copy's age, and returns what the console shows.
    pub(crate) fn report_status(&self) -> BackupStatus {
        let last = BackupFolder::new(&self.settings)
            .find_newest()
            .map(|copy| copy.made_at);
        let age = self.clock.now() - last.unwrap_or(self.started_at);
        BACKUP_AGE.set(age.whole_seconds().try_into().unwrap_or(0), &[]);

        BackupStatus {
            last_time: last
                .and_then(|time| time.format(&Rfc3339).ok())
                .unwrap_or_default(),
            skipped: self.was_skipped.load(Ordering::Relaxed),
            beside_data: self.settings.backup.folder.as_os_str().is_empty(),
        }
    }
}

#[cfg(test)]
mod tests;
