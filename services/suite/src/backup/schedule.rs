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
use tongguan_storage::examine::count_pending_migrations;
use tongguan_storage::{self as storage, Database, losses};
use tongguan_vocabulary::{Clock, day_in_china};

use super::automatic::{BackupFolder, Occasion, Retention, SkipReason};
use crate::compose::{format_error_chain, migrations, open_and_migrate};
use crate::lost_data::watch::is_unreleased_copy;
use crate::lost_data::{ALL_SERVICES, list_losses, marker};
use crate::settings::SCRATCH_MARKER;
use crate::{Role, Settings};

/// How often the process looks whether a copy is due. A skipped one is tried again then.
const INTERVAL: Duration = Duration::from_hours(1);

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

    /// Call this before a database is created or migrated. Returns what became of a copy, in words, if one was due.
    pub(crate) async fn prepare_migration(&self) -> Option<String> {
        marker::ensure_none_is_missing(&self.settings, &Role::ALL)
            .await
            .ok()?;
        if let Err(error) = self.check_for_lost_folder().await {
            tracing::warn!(%error, "cannot record that this installation began empty");
        }

        // A start that fails again and again must not fill the disk.
        let last = BackupFolder::new(&self.settings).find_newest();
        if last.is_some_and(|copy| {
            copy.occasion == Occasion::BeforeMigration
                && day_in_china(copy.made_at) == self.clock.today_in_china()
        }) {
            return None;
        }

        for role in Role::ALL {
            if self.needs_migration(role).await {
                return Some(
                    self.copy(Occasion::BeforeMigration, Retention::KeepAll)
                        .await,
                );
            }
        }
        None
    }

    async fn needs_migration(&self, role: Role) -> bool {
        let Ok(config) = self.settings.existing_database(role) else {
            return false;
        };
        let Ok(database) = storage::connect(&config).await else {
            return false;
        };
        let pending = count_pending_migrations(&database, &migrations(role)).await;
        storage::close(&database).await;
        pending.is_ok_and(|count| count > 0)
    }

    /// The markers are lost with their folder, but the backups still show that there were data. The start goes on, because
    /// deleting the folder is also how people start afresh.
    async fn check_for_lost_folder(&self) -> storage::Result<()> {
        if self.is_first_start && !BackupFolder::new(&self.settings).list_copies().is_empty() {
            let gateway = open_and_migrate(&self.settings, Role::Gateway).await?;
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
            let (occasion, retention) = match list_losses(databases).await {
                Ok(losses) if losses.is_empty() => (Occasion::Daily, Retention::DeleteExpired),
                Ok(losses) if losses.contains_key(ALL_SERVICES) => {
                    (Occasion::AfterEmptyStart, Retention::KeepAll)
                }
                _ => (Occasion::Daily, Retention::KeepAll),
            };
            let copies = BackupFolder::new(&self.settings).list_own(occasion);
            let is_due = copies
                .iter()
                .all(|copy| day_in_china(copy.made_at) != self.clock.today_in_china());
            // A trial restore may share the folder with its original, whose copies it must not displace.
            if is_due && !is_unreleased_copy(databases).await.unwrap_or_default() {
                self.copy(occasion, retention).await;
            }
            tokio::time::sleep(INTERVAL).await;
        }
    }

    /// Logs and returns what happened.
    async fn copy(&self, occasion: Occasion, retention: Retention) -> String {
        let result = self.copy_on_own_thread(occasion, retention).await;
        self.was_skipped.store(result.is_err(), Ordering::Relaxed);

        match result {
            Ok(path) => {
                let message = format!("made the backup {}", path.display());
                tracing::info!("{message}");
                message
            }
            Err(reason) => {
                let message = format!(
                    "the automatic backup was skipped: {}",
                    format_error_chain(&reason)
                );
                tracing::warn!("{message}");
                message
            }
        }
    }

    /// A stop of the process does not wait for that thread. The next copy removes what it leaves.
    async fn copy_on_own_thread(
        &self,
        occasion: Occasion,
        retention: Retention,
    ) -> Result<PathBuf, SkipReason> {
        let (settings, now) = (self.settings.clone(), self.clock.now());
        let copy = move || {
            let runtime = tokio::runtime::Builder::new_current_thread()
                .enable_all()
                .build()?;
            runtime.block_on(BackupFolder::new(&settings).make_copy(occasion, retention, now))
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
