//! Enters failed inspections in the registry's register of bans, and lifts the ban when the car passes.

use std::sync::Arc;
use std::time::Duration;

use tokio::sync::{Mutex, Notify};
use tongguan_rpc::Tasks;
use tongguan_storage::{self as storage, chunks};
use tongguan_vocabulary::{Tenant, Vin};

use crate::error::Error;
use crate::peers::RegistryClient;
use crate::store::{CarSelection, Store};

/// Pause between two searches of all cars. They find bans that an earlier release or a crash left unreported.
const SWEEP_INTERVAL: Duration = Duration::from_mins(10);
/// Pause after the registry could not be told.
const RETRY_INTERVAL: Duration = Duration::from_secs(3);

/// Coordinates the requests and the background task that send "failed inspection" bans to the registry.
#[derive(Default)]
pub(super) struct FailureBanSync {
    /// Held while the registry is told, so that an older state never overtakes a newer one.
    lock: Mutex<()>,
    retry: Notify,
}

/// Keeps the registry's bans for failed inspections up to date.
pub(crate) struct FailureBans {
    pub(super) store: Store,
    pub(super) registry: RegistryClient,
    pub(super) ban_sync: Arc<FailureBanSync>,
    pub(super) tasks: Tasks,
}

impl FailureBans {
    /// Imposes or lifts the export ban "failed inspection" in the registry, after the inspections of these vehicles
    /// changed. The change is already stored, so an error only leaves the work to the background task.
    pub(super) async fn sync_failed_inspection_bans(&self, tenant: &Tenant, vins: &[Vin]) {
        for chunk in chunks(vins) {
            if let Err(error) = self
                .send_pending_bans_to_registry(CarSelection::Of(tenant, chunk))
                .await
            {
                tracing::warn!(%error, "the register of bars could not be told of an inspection; a background task tries again");
                self.ban_sync.retry.notify_one();
                return;
            }
        }
    }

    /// Sends the registry every ban that it has not received yet, at intervals, until the process stops.
    pub(crate) async fn sync_failed_inspection_bans_periodically(self: Arc<Self>) {
        let stopping = self.tasks.stopping();
        let sweeps = async {
            while !stopping.is_cancelled() {
                match self.send_pending_bans_to_registry(CarSelection::All).await {
                    Ok(()) => {
                        let retry = self.ban_sync.retry.notified();
                        let _elapsed = tokio::time::timeout(SWEEP_INTERVAL, retry).await;
                    }
                    Err(error) => {
                        tracing::warn!(%error, "the register of bars could not be told of failed inspections; the next round tries again");
                        tokio::time::sleep(RETRY_INTERVAL).await;
                    }
                }
            }
        };
        stopping.run_until_cancelled(sweeps).await;
    }

    /// Sends the registry the "failed inspection" bans of these cars that it has not received, and records that it has
    /// them.
    async fn send_pending_bans_to_registry(&self, cars: CarSelection<'_>) -> Result<(), Error> {
        // Nearly always there is nothing to tell, and then no request waits for the lock.
        while !self
            .store
            .find_bans_not_sent_to_registry(cars)
            .await?
            .is_empty()
        {
            let _lock = self.ban_sync.lock.lock().await;
            // Read again under the lock: another task may have sent some meanwhile.
            let unreported = self.store.find_bans_not_sent_to_registry(cars).await?;

            for bans in unreported.chunk_by(|ban, next| ban.tenant_id == next.tenant_id) {
                let tenant: Tenant = bans[0]
                    .tenant_id
                    .parse()
                    .map_err(|error| storage::Error::corrupt("inspections.tenant_id", error))?;
                let states = bans
                    .iter()
                    .map(|ban| (ban.vin.clone(), ban.is_lifted()))
                    .collect();
                self.registry.record_failure_bans(&tenant, states).await?;
                self.store.mark_bans_sent_to_registry(bans).await?;
            }
        }
        Ok(())
    }
}
