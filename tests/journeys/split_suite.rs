//! Six roles on six ports, called through the gateway, as in production.

use std::path::Path;
use std::time::Duration;

use tongguan::dossier::Dossier;
use tongguan::journey::Outcome;
use tongguan::start::StartedSuite;
use tongguan::{Installation as _, Role, Settings, Suite, demo_env};
use tongguan_access::{Access, generate_key};
use tongguan_rpc::remote;
use tongguan_runtime::Shutdown;
use tongguan_storage::secret;
use tongguan_vocabulary::Clock;

use crate::test_server::create_missing_databases;

/// Six running roles, and the suite as an external caller sees it.
pub(crate) struct SplitSuite {
    pub(crate) suite: Suite,
    pub(crate) clock: Clock,
    /// URL of the gateway.
    pub(crate) address: String,
    shutdowns: Vec<Shutdown>,
    serving: Vec<tokio::task::JoinHandle<()>>,
}

impl SplitSuite {
    /// Starts each role with its peers' addresses; `database` returns the URL of each role's database.
    pub(crate) async fn start(
        folder: &Path,
        dossiers: &[Dossier],
        database: impl AsyncFn(Role) -> String,
    ) -> Self {
        let mut settings = Settings::in_folder(folder);
        // Connections close after 250 ms here, and no call may fail because of that.
        settings.server.connection_age = Duration::from_millis(250);

        Self::start_with(settings, dossiers, database).await
    }

    /// Like [`Self::start`], with these settings for every role.
    pub(crate) async fn start_with(
        mut settings: Settings,
        dossiers: &[Dossier],
        database: impl AsyncFn(Role) -> String,
    ) -> Self {
        let world = demo_env::clock_and_ids(dossiers);

        let mut shutdowns = Vec::new();
        let mut serving = Vec::new();
        for role in Role::ALL {
            let url = database(role).await;
            let config = settings.database_mut(role);
            config.url = url;
            config.auto_migrate = true;

            let records = Some(demo_env::simulator_config(dossiers));
            let roles = [role];
            create_missing_databases(&settings, &roles).await;
            let starting = StartedSuite::start(
                with_own_key(&settings, role),
                &roles,
                world.clone(),
                records,
            );
            let started = Box::pin(starting).await.unwrap();

            *address_mut(&mut settings, role) = format!("http://{}", started.process.address());
            shutdowns.push(started.process.shutdown.clone());
            serving.push(spawn_server(started));
        }

        let gateway = remote(&settings.gateway.address).unwrap();
        let key = std::fs::read(settings.issuer_key()).unwrap();
        let access = Access::embedded(&key, world.clock.clone()).unwrap();
        let suite = Suite::behind_gateway(&gateway, access);
        Self {
            suite,
            clock: world.clock,
            address: settings.gateway.address.clone(),
            shutdowns,
            serving,
        }
    }

    pub(crate) async fn run(&self, dossier: &Dossier) -> Outcome {
        demo_env::run_dossier(&self.suite, &"demo".parse().unwrap(), &self.clock, dossier)
            .await
            .unwrap()
    }

    /// Stops the roles, the gateway first, and waits until each has drained.
    pub(crate) async fn stop(self) {
        for shutdown in self.shutdowns.iter().rev() {
            shutdown.stop();
        }
        for role in self.serving {
            role.await.unwrap();
        }
    }
}

/// The settings of one process. Only the gateway gets the issuer's key; every other role has an identity of its own.
fn with_own_key(settings: &Settings, role: Role) -> Settings {
    let key = secret::read_or_create(&settings.issuer_key(), generate_key).unwrap();
    let mut settings = settings.clone();
    if role == Role::Gateway {
        return settings;
    }

    let issuer = Access::embedded(&key, Clock::system()).unwrap();
    let identity = issuer.create_identity(&[role.name()]).unwrap();
    settings.access.identity = settings.data.folder.join(format!("{role}-identity.json"));
    std::fs::write(&settings.access.identity, identity.to_bytes()).unwrap();
    settings
}

#[expect(
    clippy::disallowed_methods,
    reason = "each role stands for a separate process, and the test waits until it ends"
)]
fn spawn_server(started: StartedSuite) -> tokio::task::JoinHandle<()> {
    tokio::spawn(async move { started.serve(None).await.unwrap() })
}

pub(crate) fn address_mut(settings: &mut Settings, role: Role) -> &mut String {
    match role {
        Role::Registry => &mut settings.registry.address,
        Role::Inspection => &mut settings.inspection.address,
        Role::Maintenance => &mut settings.maintenance.address,
        Role::Destinations => &mut settings.destinations.address,
        Role::Clearance => &mut settings.clearance.address,
        Role::Gateway => &mut settings.gateway.address,
    }
}

/// Sets the database of every role of an embedded suite.
pub(crate) async fn set_all_databases(
    settings: &mut Settings,
    database: impl AsyncFn(Role) -> String,
) {
    for role in Role::ALL {
        let url = database(role).await;
        let config = settings.database_mut(role);
        config.url = url;
        config.auto_migrate = true;
        config.max_connections = 4;
    }
}
