//! While a process serves: keeps the markers and the stored time current, and reports losses, backups and free space as metrics and to the console.

use std::sync::Arc;
use std::time::Duration;

use tongguan_clearance::restored::is_issuing_suspended;
use tongguan_gateway::{HttpApi, InstallationStatus};
use tongguan_meters::{DATA_LOSSES, FREE_SPACE, label};
use tongguan_storage::{self as storage, Database, erased_pages};
use tongguan_vocabulary::Clock;

use super::clock::{find_clock_jump, observe_clock};
use super::{list_losses, marker, measure_free_space};
use crate::backup::schedule::BackupSchedule;
use crate::{Role, Settings};

const INTERVAL: Duration = Duration::from_secs(5);
const ROUNDS_PER_MINUTE: u64 = 60 / INTERVAL.as_secs();

pub(crate) struct DataWatch {
    pub(crate) settings: Settings,
    pub(crate) databases: Vec<(Role, Database)>,
    pub(crate) backups: Option<Arc<BackupSchedule>>,
    pub(crate) clock: Clock,
}

impl DataWatch {
    /// Never returns.
    pub(crate) async fn run(&self, gateway: Option<HttpApi>) {
        for round in 1_u64.. {
            // The health checks report a database that does not answer.
            if let Ok(status) = self.read_status().await
                && let Some(gateway) = &gateway
            {
                gateway.report_status(status);
            }
            self.record_free_space();

            tokio::time::sleep(INTERVAL).await;
            if round.is_multiple_of(ROUNDS_PER_MINUTE) {
                self.advance_markers().await;
                self.finish_erasures().await;
            }
        }
    }

    pub(crate) async fn advance_markers(&self) {
        for (role, database) in &self.databases {
            marker::advance(&self.settings, *role, database).await;
            observe_clock(*role, database, &self.clock).await;
        }
    }

    async fn finish_erasures(&self) {
        for (role, database) in &self.databases {
            if let Err(error) = erased_pages::retry_truncation(database).await {
                tracing::warn!(%error, %role, "cannot empty the write-ahead log after an erasure yet");
            }
        }
    }

    async fn read_status(&self) -> storage::Result<InstallationStatus> {
        let backup = self.backups.as_deref().map(BackupSchedule::report_status);
        let losses = list_losses(&self.databases).await?;
        DATA_LOSSES.set(losses.len() as u64, &[]);

        let clock_jump = find_clock_jump(&self.databases, &self.clock).await;

        Ok(InstallationStatus {
            clock_jumped: clock_jump.is_some_and(|jump| jump.is_ahead()),
            restored_copy: is_unreleased_copy(&self.databases).await?,
            data_loss: !losses.is_empty(),
            backup,
        })
    }

    fn record_free_space(&self) {
        let roles = self.databases.iter().map(|(role, _)| *role);
        if let Some(bytes) = measure_free_space(&self.settings, roles) {
            FREE_SPACE.set(bytes, &[label("folder", "data")]);
        }
        if self.backups.is_some()
            && let Ok(bytes) = fs4::available_space(self.settings.backup_folder())
        {
            FREE_SPACE.set(bytes, &[label("folder", "backups")]);
        }
    }
}

/// True if clearance's database is among these, and waits for `restore --original-is-stopped`.
pub(crate) async fn is_unreleased_copy(databases: &[(Role, Database)]) -> storage::Result<bool> {
    match databases.iter().find(|(role, _)| *role == Role::Clearance) {
        Some((_, database)) => is_issuing_suspended(database).await,
        None => Ok(false),
    }
}
