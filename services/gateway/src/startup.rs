//! How a process starts the gateway's services. `tongguan` adds its HTTP API.

use std::path::{Path, PathBuf};

use time::OffsetDateTime;
use tongguan_runtime::lost_data::keys::EncryptionKeyConfig;
use tongguan_runtime::{ComposeError, Role, RunningService, Service, StartContext, async_trait};
use tongguan_storage::seal::{KEY_BYTES, Sealer};
use tongguan_storage::{self as storage, Database, Migrations};

use crate::events::store::lost_numbers::skip_lost_event_numbers;
use crate::{Config, Peers, can_decrypt_webhook_secrets};

#[async_trait]
impl Service for Config {
    fn role(&self) -> Role {
        Role::Gateway
    }

    fn migrations(&self) -> Migrations {
        crate::migrations()
    }

    async fn start(&self, context: StartContext<'_>) -> Result<RunningService, ComposeError> {
        let peers = Peers {
            registry: context.peers.get(Role::Registry)?,
            inspection: context.peers.get(Role::Inspection)?,
            maintenance: context.peers.get(Role::Maintenance)?,
            destinations: context.peers.get(Role::Destinations)?,
            clearance: context.peers.get(Role::Clearance)?,
        };
        let serving = crate::serve(
            self.clone(),
            context.database,
            peers,
            context.access,
            context.clock_and_ids,
            context.tasks,
        );
        RunningService::from_result(self.role(), serving.await)
    }

    async fn skip_lost_numbers(
        &self,
        database: &Database,
        now: OffsetDateTime,
    ) -> storage::Result<()> {
        skip_lost_event_numbers(database, now).await
    }

    fn fill_default_paths(&mut self, data_folder: &Path) {
        if self.webhook_key.is_empty() && self.webhook_key_file.is_none() {
            self.webhook_key_file = Some(data_folder.join("gateway-webhooks.key"));
        }
    }

    fn persistent_path(&self) -> Option<(&'static str, PathBuf)> {
        Some(("gateway-webhooks", self.webhook_key_file.clone()?))
    }

    fn encryption_key(&self) -> Option<EncryptionKeyConfig<'_>> {
        Some(EncryptionKeyConfig {
            setting: "webhook_key",
            hex: &self.webhook_key,
            file: self.webhook_key_file.as_deref(),
            old_hex: &self.webhook_old_key,
            old_files: &self.webhook_old_key_files,
        })
    }

    async fn opens_stored_data(
        &self,
        database: &Database,
        _keys: &[[u8; KEY_BYTES]],
        sealer: &Sealer,
    ) -> Option<bool> {
        if self.webhook_key_lost {
            return Some(true);
        }
        can_decrypt_webhook_secrets(database, sealer).await.ok()
    }
}
