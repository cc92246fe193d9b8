//! How a process starts inspection.

use std::path::{Path, PathBuf};

use tongguan_runtime::{ComposeError, Role, RunningService, Service, StartContext, async_trait};
use tongguan_storage::Migrations;

use crate::{Config, Peers};

#[async_trait]
impl Service for Config {
    fn role(&self) -> Role {
        Role::Inspection
    }

    fn migrations(&self) -> Migrations {
        crate::migrations()
    }

    async fn start(&self, context: StartContext<'_>) -> Result<RunningService, ComposeError> {
        let peers = Peers {
            registry: context.peers.get(Role::Registry)?,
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

    fn fill_default_paths(&mut self, data_folder: &Path) {
        if self.evidence_folder == Self::default().evidence_folder {
            self.evidence_folder = data_folder.join("evidence");
        }
    }

    fn persistent_path(&self) -> Option<(&'static str, PathBuf)> {
        Some(("evidence", self.evidence_folder.clone()))
    }
}
