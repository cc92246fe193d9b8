//! How a process starts the registry.

use std::path::{Path, PathBuf};

use tongguan_runtime::lost_data::keys::EncryptionKeyConfig;
use tongguan_runtime::{ComposeError, Role, RunningService, Service, StartContext, async_trait};
use tongguan_storage::seal::{KEY_BYTES, Sealer};
use tongguan_storage::{Database, Migrations, Vault};

use crate::Config;

#[async_trait]
impl Service for Config {
    fn role(&self) -> Role {
        Role::Registry
    }

    fn migrations(&self) -> Migrations {
        crate::migrations()
    }

    async fn start(&self, context: StartContext<'_>) -> Result<RunningService, ComposeError> {
        let serving = crate::serve(
            self.clone(),
            context.database,
            context.access,
            context.clock_and_ids,
            context.tasks,
        );
        RunningService::from_result(self.role(), serving.await)
    }

    fn fill_default_paths(&mut self, data_folder: &Path) {
        if self.vault_key.is_empty() && self.vault_key_file.is_none() {
            self.vault_key_file = Some(data_folder.join("registry-vault.key"));
        }
    }

    fn persistent_path(&self) -> Option<(&'static str, PathBuf)> {
        Some(("registry-vault", self.vault_key_file.clone()?))
    }

    fn encryption_key(&self) -> Option<EncryptionKeyConfig<'_>> {
        Some(EncryptionKeyConfig {
            setting: "vault_key",
            hex: &self.vault_key,
            file: self.vault_key_file.as_deref(),
            old_hex: &self.vault_old_key,
            old_files: &self.vault_old_key_files,
        })
    }

    async fn opens_stored_data(
        &self,
        database: &Database,
        keys: &[[u8; KEY_BYTES]],
        _sealer: &Sealer,
    ) -> Option<bool> {
        let vault = Vault::open(database, keys).ok()?;
        vault.opens_stored_data().await.ok()
    }
}
