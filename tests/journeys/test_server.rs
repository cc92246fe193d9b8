//! A suite on its own port, and the binary that users run beside it.

use std::path::Path;
use std::process::Command;

use tongguan::client::with_bearer;
use tongguan::dossier::Dossier;
use tongguan::journey::IssuedCertificate;
use tongguan::start::{StartError, StartedSuite};
use tongguan::{Installation as _, Role, Settings, Suite, demo_env};
use tongguan_access::{Grant, Role as Actor};
use tongguan_api::clearance::v1::export_clearance_client::ExportClearanceClient;
use tongguan_maintenance::simulator;
use tongguan_rpc::{Channel, Tasks, remote};
use tongguan_runtime::Shutdown;
use tongguan_testkit::databases::create_sqlite_file;
use tongguan_vocabulary::{Clock, ClockAndIds, Ids, Tenant};
use tonic::Request;

/// The `grpc-timeout` of a REST call. A busy machine can need more than the default of five seconds.
pub(crate) const CALL_TIMEOUT: &str = "60S";

/// All roles in one process, called over its port.
pub(crate) struct TestServer {
    pub(crate) address: String,
    pub(crate) clock: Clock,
    pub(crate) gateway: Channel,
    pub(crate) suite: Suite,
    pub(crate) tenant: Tenant,
    shutdown: Shutdown,
    tasks: Tasks,
}

impl TestServer {
    pub(crate) async fn start(
        settings: Settings,
        dossiers: &[Dossier],
    ) -> Result<Self, StartError> {
        Self::start_in(demo_env::clock_and_ids(dossiers), settings, dossiers).await
    }

    pub(crate) async fn start_in(
        world: ClockAndIds,
        settings: Settings,
        dossiers: &[Dossier],
    ) -> Result<Self, StartError> {
        let records = demo_env::simulator_config(dossiers);
        Self::start_with_records(world, settings, Some(records)).await
    }

    /// Without simulated `records`, the sources of the settings are asked.
    pub(crate) async fn start_with_records(
        world: ClockAndIds,
        mut settings: Settings,
        records: Option<simulator::Config>,
    ) -> Result<Self, StartError> {
        // The clock stands still, so a case that was parked after a slow answer would never be tried again.
        settings.clearance.service.peer_timeout_ms = 20_000;

        let clock = world.clock.clone();
        // A registry that has an address runs apart, so that a test can take it away.
        let roles: Vec<Role> = Role::ALL
            .into_iter()
            .filter(|role| *role != Role::Registry || settings.registry.address.is_empty())
            .collect();
        create_missing_databases(&settings, &roles).await;
        let started = Box::pin(StartedSuite::start(settings, &roles, world, records)).await?;

        let address = format!("http://{}", started.process.address());
        let gateway = remote(&address).unwrap();
        let suite = Suite::behind_gateway(&gateway, started.suite.access.clone());

        let shutdown = started.process.shutdown.clone();
        let tasks = Tasks::new();
        tasks.spawn("suite of the test", async move {
            started.serve(None).await.unwrap();
        });

        Ok(Self {
            address,
            clock,
            gateway,
            suite,
            tenant: "demo".parse().unwrap(),
            shutdown,
            tasks,
        })
    }

    /// Takes a dossier as far as it gets.
    pub(crate) async fn run(&self, dossier: &Dossier) -> tongguan::journey::Outcome {
        let outcome = demo_env::run_dossier(&self.suite, &self.tenant, &self.clock, dossier);
        Box::pin(outcome).await.unwrap()
    }

    /// Runs a dossier until its certificate is issued.
    pub(crate) async fn certify(&self, dossier: &Dossier) -> IssuedCertificate {
        self.run(dossier).await.certificate.unwrap()
    }

    pub(crate) fn clearance(&self) -> ExportClearanceClient<Channel> {
        ExportClearanceClient::new(self.gateway.clone())
    }

    pub(crate) fn token(&self, role: Actor) -> String {
        let grant = Grant::new(self.tenant.clone(), role.as_str()).role(role);
        self.suite.access.mint_token(&grant.person())
    }

    /// A token of a person who works for the organisation with this credit code.
    pub(crate) fn token_of(&self, role: Actor, organisation: &str) -> String {
        let grant = Grant::new(self.tenant.clone(), role.as_str()).role(role);
        self.suite
            .access
            .mint_token(&grant.organisation(organisation).person())
    }

    pub(crate) fn request_as<M>(&self, role: Actor, message: M) -> Request<M> {
        with_bearer(&self.token(role), message)
    }

    pub(crate) async fn stop(self) {
        self.shutdown.stop();
        self.tasks.stop().await;
    }

    /// Stops the program, moves the computer's clock, and starts it again on the same data.
    pub(crate) async fn restart_after(&mut self, settings: &Settings, jump: time::Duration) {
        self.shutdown.stop();
        self.tasks.stop().await;
        self.clock.advance(jump);

        let world = ClockAndIds {
            clock: self.clock.clone(),
            ids: Ids::random(),
        };
        *self = Box::pin(Self::start_in(world, settings.clone(), &[]))
            .await
            .unwrap();
    }
}

/// Gives the roles copies of migrated SQLite files. A test of the first start or of a lost database uses [`StartedSuite`] itself.
pub(crate) async fn create_missing_databases(settings: &Settings, roles: &[Role]) {
    for &role in roles {
        if let Some(file) = settings.database(role).missing_sqlite_file() {
            create_sqlite_file(&file, &settings.service(role).migrations()).await;
        }
    }
}

/// Returns a command that runs the binary in a folder. Cargo tells the binary's path only to tests of its own package. This test
/// takes the binary that a build of the workspace puts beside it.
pub(crate) fn tongguan_command(folder: &Path) -> Command {
    let test = std::env::current_exe().unwrap();
    // The test is in `debug/build/PACKAGE/HASH/out`.
    let binary = test.ancestors().nth(5).unwrap().join("tongguan");
    assert!(binary.exists(), "build it first: cargo build --workspace");
    let mut command = Command::new(binary);
    command.current_dir(folder);
    // A panic in a server of that process must end it also without `tests/run`, which sets this variable itself.
    if std::env::var_os("TONGGUAN_TEST_PANICS").is_none() {
        command.env("TONGGUAN_TEST_PANICS", folder.join("panics.log"));
    }
    command
}

/// Runs a command to its end; returns the exit code and all output.
pub(crate) fn run_to_end(command: &mut Command) -> (i32, String) {
    let output = command.output().unwrap();
    let text = [output.stdout, output.stderr].concat();
    (
        output.status.code().unwrap(),
        String::from_utf8(text).unwrap(),
    )
}
