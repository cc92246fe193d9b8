//! Starts a process: opens its ports and builds its roles.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use futures::future::{OptionFuture, join, join_all, try_join};
use tongguan_api::clearance::v1::GetCheckpointRequest;
use tongguan_api::clearance::v1::export_clearance_client::ExportClearanceClient;
use tongguan_console::{Console, Front};
use tongguan_gateway::HttpApi;
use tongguan_maintenance::simulator;
use tongguan_meters::{POOL_CONNECTIONS, POOL_MAX_CONNECTIONS, label};
use tongguan_rpc::{Channel, LogThrottle, PeerError};
use tongguan_runtime::{Health, Process, Readiness, serve_admin_while};
use tongguan_storage::{Database, close, connect, ping, pool_usage};
use tongguan_telemetry::LogFilter;
use tongguan_vocabulary::{Clock, ClockAndIds, Ids, StorageErrorKind};
use tower::ServiceExt as _;

use crate::backup::schedule::BackupSchedule;
use crate::compose::{ComposeError, format_error_chain};
use crate::doctor::tls;
use crate::lost_data::ensure_data_are_whole;
use crate::lost_data::watch::DataWatch;
use crate::settings::url_scheme;
use crate::{Role, Settings, Suite};

/// Interval between two checks of a role's database. With the check's timeout, callers learn of an outage within ten seconds.
const HEALTH_INTERVAL: Duration = Duration::from_secs(2);

/// Pause between two attempts to start while a database does not respond.
const RETRY_PAUSE: Duration = Duration::from_secs(1);

/// Longest wait for the databases to close. A database that stays open loses nothing.
const CLOSE_TIMEOUT: Duration = Duration::from_secs(2);

/// Clearance's error reason after a witness disagreed: `ERROR_REASON_LOG_BARRED`.
const LOG_BARRED: &str = "LOG_BARRED";

/// Why a process can not start or serve.
#[derive(Debug, thiserror::Error)]
pub enum StartError {
    /// A port can not be taken, or serving failed.
    #[error(transparent)]
    Runtime(#[from] tongguan_runtime::Error),
    /// A role can not be built.
    #[error(transparent)]
    Compose(#[from] ComposeError),
    /// The console can not be served as configured.
    #[error(transparent)]
    Console(#[from] tongguan_console::Error),
    /// The public API needs the gateway's role in the same process.
    #[error("the public API needs the gateway in the same process")]
    NoGateway,
    /// The bundled simulator can not listen.
    #[error("the bundled simulator cannot listen")]
    Simulator(#[from] std::io::Error),
}

/// The parts of a start that the configuration does not give.
#[derive(Clone)]
pub(crate) struct StartOptions {
    pub(crate) clock_and_ids: ClockAndIds,
    /// The clock for the lifetime of tokens.
    pub(crate) token_clock: Clock,
    pub(crate) simulator_config: Option<simulator::Config>,
    /// The automatic backups, which only `tongguan serve` makes.
    pub(crate) backups: Option<Arc<BackupSchedule>>,
}

impl StartOptions {
    pub(crate) fn new(
        clock_and_ids: ClockAndIds,
        simulator_config: Option<simulator::Config>,
    ) -> Self {
        Self {
            token_clock: clock_and_ids.clock.clone(),
            clock_and_ids,
            simulator_config,
            backups: None,
        }
    }
}

/// A process with open ports and built roles.
pub struct StartedSuite {
    /// Ports, health, background work.
    pub process: Process,
    /// The roles.
    pub suite: Suite,
    /// Address of the bundled SIMULATED maintenance-record system, if it was started.
    pub simulator: Option<SocketAddr>,
    /// Settings of the process.
    pub settings: Settings,
    /// Links that sign users in to the console, if this process serves it.
    pub console: Option<tongguan_console::Links>,
    /// The automatic backups, if this process makes any.
    pub(crate) backups: Option<Arc<BackupSchedule>>,
    pub(crate) clock: Clock,
    roles: Vec<Role>,
}

impl StartedSuite {
    /// Opens the ports, starts the bundled simulator and builds the roles. The simulator starts if `simulator_config` is given or no
    /// source is configured.
    pub fn start(
        settings: Settings,
        roles: &[Role],
        clock_and_ids: ClockAndIds,
        simulator_config: Option<simulator::Config>,
    ) -> impl Future<Output = Result<Self, StartError>> {
        let options = StartOptions::new(clock_and_ids, simulator_config);
        Self::start_with(settings, roles, options)
    }

    /// Starts the process with these options.
    ///
    /// Retries while a PostgreSQL server does not respond yet. Between two attempts the public port is closed, so that callers do
    /// not wait for an answer, and the operators' port says what the process waits for.
    pub(crate) async fn start_with(
        settings: Settings,
        roles: &[Role],
        options: StartOptions,
    ) -> Result<Self, StartError> {
        let warning_throttle = LogThrottle::default();
        loop {
            let attempt = Self::try_start(settings.clone(), roles, options.clone());
            let error = match Box::pin(attempt).await {
                Err(StartError::Compose(error)) => error,
                outcome => return outcome,
            };

            let uses_database_server = |role| !settings.database(role).url.starts_with("sqlite:");
            let Some(role) = error
                .unavailable_role()
                .filter(|role| uses_database_server(*role))
            else {
                return Err(error.into());
            };

            let health = Health::new().await;
            let wait = wait_for_database(&settings, role, &error, &health, &warning_throttle);
            Box::pin(serve_admin_while(&settings.admin.0, health.clone(), wait)).await?;
        }
    }

    /// One attempt to start: opens the ports, starts the maintenance-record simulator if it is needed, builds the roles, and
    /// begins the health checks.
    async fn try_start(
        mut settings: Settings,
        roles: &[Role],
        options: StartOptions,
    ) -> Result<Self, StartError> {
        let StartOptions {
            clock_and_ids,
            token_clock,
            simulator_config,
            backups,
        } = options;

        // The port comes first. While an older version holds it, its users still work, and a copy would miss that work.
        let mut process = Process::reserve(&settings.runtime_config()).await?;
        if roles.contains(&Role::Gateway) {
            // A browser knows no other replica, so it waits for the start.
            process = process.open()?;
        }
        if let Some(backups) = &backups {
            Box::pin(ensure_data_are_whole(&settings, roles))
                .await
                .map_err(ComposeError::Data)?;
            Box::pin(backups.prepare_migration())
                .await
                .map_err(ComposeError::Data)?;
        }

        let simulate_setting = settings.data.simulate_national_records;
        let needs_simulator =
            simulate_setting != Some(false) && settings.maintenance.service.sources.is_empty();
        settings.maintenance.service.simulate_only_samples =
            needs_simulator && simulate_setting.is_none();
        let simulator_config = simulator_config.or_else(|| {
            needs_simulator.then(|| simulator::Config {
                invent: true,
                ..simulator::Config::default()
            })
        });

        let mut simulator = None;
        if let Some(simulator_config) =
            simulator_config.filter(|_| roles.contains(&Role::Maintenance))
        {
            let address = simulator::simulate(simulator_config, &process.tasks).await?;
            let simulated = tongguan_maintenance::Config::simulated(address);
            let service = &mut settings.maintenance.service;
            service.sources = simulated.sources;
            if service.recalls.base_url.is_empty() {
                service.recalls = simulated.recalls;
            }
            simulator = Some(address);
        }

        let composed = Suite::compose(
            &settings,
            roles,
            &clock_and_ids,
            token_clock,
            &process.tasks,
        )
        .await;
        if composed.is_err() {
            // Stop the tasks of the roles that were built. A task that waits for an unresponsive database ends later.
            let _timed_out = tokio::time::timeout(RETRY_PAUSE, process.tasks.stop()).await;
        }
        let suite = composed?;

        let started = Self {
            process: process.open()?,
            suite,
            simulator,
            settings,
            console: (roles.len() == Role::ALL.len()).then(Default::default),
            backups,
            roles: roles.to_vec(),
            clock: clock_and_ids.clock,
        };
        started.start_health_checks().await;
        started.spawn_metrics_task();
        Ok(started)
    }

    /// URL of the public port.
    pub(crate) fn url(&self) -> String {
        let scheme = url_scheme(&self.settings.server);
        format!("{scheme}://{}", self.process.address())
    }

    /// True if this process serves the public API.
    pub fn serves_gateway(&self) -> bool {
        self.roles.contains(&Role::Gateway)
    }

    /// Starts the periodic readiness checks. A role is ready while its database responds; clearance also needs a log with which
    /// no witness disagrees.
    async fn start_health_checks(&self) {
        for (role, database) in &self.suite.databases {
            let database = database.clone();
            let clearance = self
                .suite
                .routes
                .get(role.services()[0])
                .filter(|_| *role == Role::Clearance)
                .cloned();
            let check = move || {
                let database = database.clone();
                let clearance = clearance.clone();
                async move {
                    let log_check = OptionFuture::from(clearance.map(check_log_readiness));
                    try_join(check_database_readiness(&database), async {
                        log_check.await.unwrap_or(Ok(()))
                    })
                    .await
                    .map(drop)
                }
            };

            let Process { health, tasks, .. } = &self.process;
            health
                .watch(tasks, role.services(), HEALTH_INTERVAL, check)
                .await;
        }
    }

    /// Updates the metrics of the connection pools and of TLS certificates that must be replaced.
    fn spawn_metrics_task(&self) {
        const ROUNDS_PER_MINUTE: u64 = 60 / HEALTH_INTERVAL.as_secs();

        let databases = self.suite.databases.clone();
        let settings = self.settings.clone();
        let clock = Clock::system();
        let stopping = self.process.tasks.stopping();
        self.process.tasks.spawn("measures", async move {
            let mut ticks = tokio::time::interval(HEALTH_INTERVAL);
            for round in 0_u64.. {
                tokio::select! {
                    () = stopping.cancelled() => return,
                    _ = ticks.tick() => {}
                }
                // This reads every certificate file, so once per minute is enough.
                if round.is_multiple_of(ROUNDS_PER_MINUTE) {
                    tls::record_expiry_metrics(&settings, &clock);
                }

                for (role, database) in &databases {
                    let pool = pool_usage(database);
                    let name = || label("db.client.connection.pool.name", role.name());
                    let state = |state| [name(), label("db.client.connection.state", state)];
                    POOL_CONNECTIONS.set(pool.used.into(), &state("used"));
                    POOL_CONNECTIONS.set(pool.idle.into(), &state("idle"));
                    POOL_MAX_CONNECTIONS.set(pool.max_connections.into(), &[name()]);
                }
            }
        });
    }

    /// Serves until a stop signal or the process's own shutdown: the public API and the console if this process has the
    /// gateway, otherwise only the gRPC services of its roles and their health.
    pub async fn serve(self, log_filter: Option<LogFilter>) -> Result<(), StartError> {
        let watch = Arc::new(DataWatch {
            settings: self.settings.clone(),
            databases: self.suite.databases.clone(),
            backups: self.backups.clone(),
            clock: self.clock.clone(),
        });

        if self.serves_gateway() {
            let health = self.process.health.clone();
            let database = self
                .suite
                .database(Role::Gateway)
                .ok_or(StartError::NoGateway)?
                .clone();
            let dependencies = tongguan_gateway::HttpDependencies {
                version: crate::VERSION,
                routes: self.suite.routes,
                ready: Arc::new(move || health.is_ready()),
                access: self.suite.access.clone(),
                database,
                clock: self.clock,
                ids: Ids::random(),
                tasks: self.process.tasks.clone(),
            };
            let gateway_api =
                tongguan_gateway::build_http_api(&self.settings.gateway.service, dependencies);

            spawn_data_watch(&self.process, watch.clone(), Some(gateway_api.clone()));

            let console = self.console.map(|links| {
                let gateway =
                    Channel::from_service(gateway_api.clone().map_err(|never| match never {}));
                let tls = url_scheme(&self.settings.server) == "https";
                Console::new(self.settings.console.clone(), gateway, links, tls)
            });
            let pages = Front::new(console.transpose()?, gateway_api);
            let process = self
                .process
                .with_priorities(&self.suite.access)
                .with_refusal_page(tongguan_console::render_refusal_page);
            process.serve(pages, log_filter).await?;
        } else {
            spawn_data_watch(&self.process, watch.clone(), None);
            let process = self.process.with_priorities(&self.suite.access);
            let names = self.roles.iter().flat_map(|role| role.services());
            let channels = names
                .filter_map(|name| Some(((*name).to_owned(), self.suite.routes.get(name)?.clone())))
                .collect();
            process.serve_grpc(channels, log_filter).await?;
        }

        let _timed_out = tokio::time::timeout(CLOSE_TIMEOUT, watch.advance_markers()).await;
        close_databases(&self.suite.databases).await;
        Ok(())
    }
}

/// Closes the connections of a stopped process.
async fn close_databases(databases: &[(Role, Database)]) {
    let closed = join_all(databases.iter().map(|(_, database)| close(database)));
    if tokio::time::timeout(CLOSE_TIMEOUT, closed).await.is_err() {
        tracing::warn!("a database did not close in time");
    }
}

/// Runs the watch, and the daily backups if there are any, until the process stops.
fn spawn_data_watch(process: &Process, watch: Arc<DataWatch>, gateway: Option<HttpApi>) {
    let stopping = process.tasks.stopping();
    process.tasks.spawn("data watch", async move {
        let backups = watch
            .backups
            .as_ref()
            .map(|backups| backups.run(&watch.databases));
        stopping
            .run_until_cancelled(join(watch.run(gateway), OptionFuture::from(backups)))
            .await;
    });
}

/// Pauses at least once, and then until the role's database responds. Reports the reason of the wait to `health` and the log.
async fn wait_for_database(
    settings: &Settings,
    role: Role,
    start_error: &ComposeError,
    health: &Health,
    warning_throttle: &LogThrottle,
) {
    let config = settings.database(role);
    let mut reason = format_error_chain(start_error);

    loop {
        if warning_throttle.should_log() {
            tracing::warn!(
                error = reason,
                "the start failed because a dependency is unavailable; retrying"
            );
        }
        health.report(role.services()[0], Err(reason)).await;
        tokio::time::sleep(RETRY_PAUSE).await;

        let outcome = async { ping(&connect(&config).await?).await };
        match outcome.await {
            Err(error) if error.failure_kind() == StorageErrorKind::Unavailable => {
                reason = format_error_chain(&ComposeError::Database(role, error));
            }
            _ => return,
        }
    }
}

/// A role whose connections are all in use is busy, but ready. Avoiding it would only overload the other replicas.
async fn check_database_readiness(database: &Database) -> Readiness {
    match ping(database).await {
        Err(error) if !error.is_pool_exhausted() => Err(format_error_chain(&error)),
        _ => Ok(()),
    }
}

/// Not ready if a witness saw a log that the stored one does not continue. All other errors are ignored here.
async fn check_log_readiness(clearance: Channel) -> Readiness {
    let mut client = ExportClearanceClient::new(clearance);
    match client.get_checkpoint(GetCheckpointRequest {}).await {
        Ok(_) => Ok(()),
        Err(status) => match PeerError::from_status("clearance", &status) {
            PeerError::Refused {
                reason, message, ..
            } if reason == LOG_BARRED => Err(message),
            _ => Ok(()),
        },
    }
}

#[cfg(test)]
mod tests {
    use super::*;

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
