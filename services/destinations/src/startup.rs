//! How a process starts the destination rules.

use tongguan_runtime::{ComposeError, Role, RunningService, Service, StartContext, async_trait};
use tongguan_storage::Migrations;

use crate::Config;

#[async_trait]
impl Service for Config {
    fn role(&self) -> Role {
        Role::Destinations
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
}
