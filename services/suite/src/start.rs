//! Starts a process of `tongguan`, and adds what only this program has: the public API, the
//! console and backups.

use std::ops::Deref;
use std::sync::Arc;

use tongguan_console::{Console, Front};
use tongguan_gateway::{HttpApi, InstallationStatus};
use tongguan_maintenance::simulator;
use tongguan_meters::{FREE_SPACE, label};
use tongguan_rpc::Channel;
use tongguan_runtime::lost_data::DataStatus;
use tongguan_runtime::settings::url_scheme;
use tongguan_runtime::{Process, StartOptions, StartedProcess};
use tongguan_telemetry::LogFilter;
use tongguan_vocabulary::{ClockAndIds, Ids};
use tower::ServiceExt as _;

use crate::backup::schedule::BackupSchedule;
use crate::{Role, Settings};

/// Why a process can not start or serve.
#[derive(Debug, thiserror::Error)]
pub enum StartError {
    /// A port can not be taken, a role can not be built, or serving failed.
    #[error(transparent)]
    Runtime(#[from] tongguan_runtime::Error),
    /// The console can not be served as configured.
    #[error(transparent)]
    Console(#[from] tongguan_console::Error),
}

/// A started process with the parts that `tongguan` adds.
pub struct StartedSuite {
    started: StartedProcess,
    /// Settings of the process.
    pub settings: Settings,
    /// Links that sign users in to the console, if this process serves it.
    pub console: Option<tongguan_console::Links>,
    /// The automatic backups, if this process makes any.
    pub(crate) backups: Option<Arc<BackupSchedule>>,
}

impl Deref for StartedSuite {
    type Target = StartedProcess;

    fn deref(&self) -> &StartedProcess {
        &self.started
    }
}

impl StartedSuite {
    /// Opens the ports and starts the roles. The bundled simulator starts if `simulator_config` is
    /// given or no source is configured.
    pub fn start(
        settings: Settings,
        roles: &[Role],
        clock_and_ids: ClockAndIds,
        simulator_config: Option<simulator::Config>,
    ) -> impl Future<Output = Result<Self, StartError>> {
        let options = StartOptions::new(clock_and_ids);
        Self::start_with(settings, roles, options, simulator_config)
    }

    pub(crate) async fn start_with(
        mut settings: Settings,
        roles: &[Role],
        options: StartOptions,
        simulator_config: Option<simulator::Config>,
    ) -> Result<Self, StartError> {
        settings.maintenance.service.simulator = simulator_config.map(Arc::new);
        let started = StartedProcess::start(Arc::new(settings.clone()), roles, options).await?;

        let mut suite = Self::new(started, settings);
        suite.console = (roles.len() == Role::ALL.len()).then(Default::default);
        Ok(suite)
    }

    /// A process without console and backups.
    pub(crate) fn new(started: StartedProcess, settings: Settings) -> Self {
        Self {
            started,
            settings,
            console: None,
            backups: None,
        }
    }

    /// URL of the public port.
    pub(crate) fn url(&self) -> String {
        let scheme = url_scheme(&self.settings.server);
        format!("{scheme}://{}", self.process.address())
    }

    /// Serves until a stop signal or the process's own shutdown: the public API and the console if
    /// this process has the gateway, otherwise only the gRPC services of its roles.
    pub async fn serve(self, log_filter: Option<LogFilter>) -> Result<(), StartError> {
        let Some(api) = self.build_http_api() else {
            return Ok(self.started.serve_grpc(log_filter).await?);
        };
        self.spawn_backups();
        let report = self.build_status_reporter(api.clone());

        let console = self.console.map(|links| {
            let gateway = Channel::from_service(api.clone().map_err(|never| match never {}));
            let tls = url_scheme(&self.settings.server) == "https";
            Console::new(self.settings.console.clone(), gateway, links, tls)
        });
        let pages = Front::new(console.transpose()?, api);
        let serve = |process: Process| {
            process
                .with_refusal_page(tongguan_console::render_refusal_page)
                .serve(pages, log_filter)
        };
        Ok(self.started.serve_with(serve, report).await?)
    }

    /// `None` if this process does not have the gateway.
    fn build_http_api(&self) -> Option<HttpApi> {
        let health = self.process.health.clone();
        let dependencies = tongguan_gateway::HttpDependencies {
            database: self.suite.database(Role::Gateway)?.clone(),
            version: crate::VERSION,
            routes: self.suite.routes.clone(),
            ready: Arc::new(move || health.is_ready()),
            access: self.suite.access.clone(),
            clock: self.clock.clone(),
            ids: Ids::random(),
            tasks: self.process.tasks.clone(),
        };
        let config = &self.settings.gateway.service;
        Some(tongguan_gateway::build_http_api(config, dependencies))
    }

    /// Makes the daily backups, if there are any, until the process stops.
    fn spawn_backups(&self) {
        let Some(backups) = self.backups.clone() else {
            return;
        };
        let databases = self.suite.databases.clone();
        let stopping = self.process.tasks.stopping();
        self.process.tasks.spawn("backups", async move {
            stopping.run_until_cancelled(backups.run(&databases)).await;
        });
    }

    /// Returns a function that adds the state of the backups to that of the databases, and passes
    /// both to the console.
    fn build_status_reporter(&self, api: HttpApi) -> impl Fn(Option<DataStatus>) + use<> {
        let backups = self.backups.clone();
        let backup_folder = self.settings.backup_folder();

        move |status| {
            let backup = backups.as_deref().map(BackupSchedule::report_status);
            if backups.is_some()
                && let Ok(bytes) = fs4::available_space(&backup_folder)
            {
                FREE_SPACE.set(bytes, &[label("folder", "backups")]);
            }

            // The health checks report a database that does not answer.
            if let Some(status) = status {
                api.report_status(InstallationStatus {
                    clock_jumped: status.clock_jumped,
                    restored_copy: status.restored_copy,
                    data_loss: status.data_loss,
                    backup,
                });
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use tongguan_storage::ping;

    use super::*;

    #[tokio::test]
    async fn service_knows_only_the_peers_that_it_calls() {
        let folder = tempfile::tempdir().unwrap();
        let mut settings = Settings::in_folder(folder.path());
        settings.registry.address = "http://127.0.0.1:1".to_owned();
        settings.clearance.address = "http://127.0.0.1:1".to_owned();

        let start =
            StartedSuite::start(settings, &[Role::Inspection], ClockAndIds::default(), None);
        let started = Box::pin(start).await.unwrap();

        let knows = |role: Role| started.suite.routes.get(role.services()[0]).is_some();
        assert!(knows(Role::Registry) && !knows(Role::Clearance));
        started.process.tasks.stop().await;
    }

    #[tokio::test]
    async fn stopped_process_has_closed_its_databases() {
        let folder = std::env::temp_dir().join(format!("tongguan-start-{}", Ids::random().next()));
        let settings = Settings::in_folder(&folder);
        let start = StartedSuite::start(settings, &[Role::Registry], ClockAndIds::default(), None);
        let started = Box::pin(start).await.unwrap();
        let (_, database) = started.suite.databases[0].clone();
        ping(&database).await.unwrap();

        started.process.shutdown.stop();
        Box::pin(started.serve(None)).await.unwrap();

        assert!(ping(&database).await.is_err());
        std::fs::remove_dir_all(folder).unwrap();
    }
}
