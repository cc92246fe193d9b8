//! Composes the roles: each role is built in this process or called in another one.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{fs, io};

use tongguan_access::{Access, ServiceIdentity};
use tongguan_rpc::{
    Channel, Failure, PeerError, Routes, Tasks, not_installed, remote_with_tls_reload,
};
use tongguan_runtime::issuers::{IssuerError, KeySetRefresher};
use tongguan_storage::{self as storage, Database, Migrations, examine};
use tongguan_vocabulary::{Clock, ClockAndIds, StorageErrorKind};
use tonic::Code;

use crate::lost_data::clock::observe_clock;
use crate::lost_data::{Advice, check_for_older_copy, ensure_data_are_whole};
use crate::program_version::ensure_program_is_new_enough;
use crate::texts::text;
use crate::{Role, Settings, providers};

/// The roles of a process, and the resources that they share.
#[derive(Clone)]
pub struct Suite {
    /// Channels to all proto services, in this process or in others.
    pub routes: Routes,
    /// Checks and mints tokens.
    pub access: Access,
    /// The databases of the roles built here.
    pub databases: Vec<(Role, Database)>,
    /// Background work.
    pub tasks: Tasks,
}

/// Why a suite can not be composed.
#[derive(Debug, thiserror::Error)]
pub enum ComposeError {
    /// A needed role is neither built here nor has a configured address.
    #[error("{role} needs {missing}, which this process does not serve: set its address in {}", .missing.address_environment_variable())]
    Missing {
        /// The calling role.
        role: Role,
        /// The missing role.
        missing: Role,
    },
    /// A key file can not be read or made.
    #[error("the key file {} cannot be used", .0.display())]
    Key(PathBuf, #[source] io::Error),
    /// Data or keys are lost, damaged or not meant for this program.
    #[error(transparent)]
    Data(#[from] Advice),
    /// The gateway issues tokens, which an identity cannot do.
    #[error(
        "the gateway issues tokens and needs `access.issuer_key`: name only the other services of this process, or empty `access.identity`"
    )]
    GatewayWithIdentity,
    /// The identity was created for other roles.
    #[error("{path} is not an identity of {role}: create one with `tongguan identity {role} --out FILE`, naming every service of this process", role = .0, path = .1.display())]
    NotInIdentity(Role, PathBuf),
    /// A database can not be used.
    #[error("the database of {0} cannot be used")]
    Database(Role, #[source] storage::Error),
    /// The schema is older than the program; the numbers are those of the missing migrations.
    #[error("the database of {0} lacks the migrations {1:?}: run `tongguan migrate {0}` first")]
    Unmigrated(Role, Vec<i64>),
    /// A role refuses to start.
    #[error("{0} cannot start: {1}")]
    Role(Role, String),
    /// A role cannot start while a dependency is unavailable.
    #[error("{0} cannot start yet: {1}")]
    DependencyUnavailable(Role, String),
    /// An outside issuer can not be trusted as configured.
    #[error(transparent)]
    Outside(#[from] IssuerError),
    /// An address is invalid.
    #[error(transparent)]
    Address(#[from] PeerError),
}

impl ComposeError {
    pub(crate) fn damaged_token_key(file: PathBuf, error: tongguan_access::KeyError) -> Self {
        Self::Data(Advice::new(move |language| {
            text!(
                language,
                "cli-recovery-damaged-token-key",
                file = file.display().to_string(),
                cause = error.to_string()
            )
        }))
    }

    /// The role that could start later without any change, because a dependency does not respond.
    pub(crate) fn unavailable_role(&self) -> Option<Role> {
        match self {
            Self::DependencyUnavailable(role, _) => Some(*role),
            Self::Database(role, error)
                if error.failure_kind() == StorageErrorKind::Unavailable =>
            {
                Some(*role)
            }
            _ => None,
        }
    }
}

impl Suite {
    /// The suite for external callers, which reach all services through the gateway's channel.
    pub fn behind_gateway(gateway: &Channel, access: Access) -> Self {
        let services = Role::ALL.iter().flat_map(|role| role.services());
        Self {
            routes: Routes::new(services.map(|service| ((*service).to_owned(), gateway.clone()))),
            access,
            databases: Vec::new(),
            tasks: Tasks::new(),
        }
    }

    /// The database of a role that was built here.
    pub fn database(&self, role: Role) -> Option<&Database> {
        self.databases
            .iter()
            .find_map(|(built, database)| (*built == role).then_some(database))
    }

    /// Builds the named roles, and connects to the others. `token_clock` decides the lifetime of tokens.
    pub async fn compose(
        settings: &Settings,
        roles: &[Role],
        clock_and_ids: &ClockAndIds,
        token_clock: Clock,
        tasks: &Tasks,
    ) -> Result<Self, ComposeError> {
        Box::pin(ensure_data_are_whole(settings, roles)).await?;
        let access = build_token_verifier(settings, roles, token_clock, tasks)?;
        settings
            .peers
            .read_files()
            .map_err(|(path, error)| ComposeError::Key(path, error))?;

        let mut builder = SuiteBuilder {
            settings,
            access: &access,
            clock_and_ids,
            tasks,
            channels: BTreeMap::new(),
            databases: Vec::new(),
        };
        for role in Role::ALL {
            let address = settings.address(role);
            let is_called = roles.iter().any(|own| own.dependencies().contains(&role));
            if roles.contains(&role) {
                let channel = builder.build_role(role).await?;
                builder.channels.insert(role, channel);
            } else if is_called && !address.is_empty() {
                let tls_files = settings.peers.clone();
                let channel =
                    remote_with_tls_reload(role.name(), address, move || tls_files.load_tls())?;
                builder.channels.insert(role, channel);
            } else if roles.contains(&Role::Gateway) && !roles.iter().any(|own| own.requires(role))
            {
                let setting = role.address_environment_variable();
                tracing::info!(
                    "{role} is not installed, because {setting} is not set; the gateway refuses calls to it"
                );
                builder.channels.insert(role, not_installed(role.name()));
            }
        }

        let routes = builder.channels.into_iter().flat_map(|(role, channel)| {
            let services = role.services().iter();
            services.map(move |service| ((*service).to_owned(), channel.clone()))
        });
        Ok(Self {
            routes: Routes::new(routes),
            databases: builder.databases,
            access,
            tasks: tasks.clone(),
        })
    }
}

/// Builds the verifier and issuer of access tokens from this process's key, and starts to fetch the keys of external issuers.
fn build_token_verifier(
    settings: &Settings,
    roles: &[Role],
    clock: Clock,
    tasks: &Tasks,
) -> Result<Access, ComposeError> {
    let (mut external_issuers, refreshers): (Vec<_>, Vec<_>) = settings
        .access
        .issuers
        .iter()
        .map(KeySetRefresher::new)
        .collect::<Result<_, _>>()?;
    providers::reserve_authority_tenants(
        &mut external_issuers,
        &providers::authority_tenants(settings),
    );

    let access = if let Some(path) = settings.identity_file() {
        Access::with_identity(&read_identity(path, roles)?, external_issuers, &clock)
            .map_err(|error| ComposeError::Key(path.to_owned(), io::Error::other(error)))?
    } else {
        let path = settings.issuer_key();
        let key = storage::secret::read_or_create(&path, tongguan_access::generate_key)
            .map_err(|error| ComposeError::Key(path.clone(), error))?;
        Access::trusting(&key, external_issuers, clock)
            .map_err(|error| ComposeError::damaged_token_key(path, error))?
    };

    for refresher in refreshers {
        refresher.run(tasks);
    }
    Ok(access)
}

/// The identity in this file, if a process with these roles can run with it.
pub(crate) fn read_identity(path: &Path, roles: &[Role]) -> Result<ServiceIdentity, ComposeError> {
    if roles.contains(&Role::Gateway) {
        return Err(ComposeError::GatewayWithIdentity);
    }

    let unusable = |error| ComposeError::Key(path.to_owned(), error);
    let file = fs::read(path).map_err(unusable)?;
    let identity =
        ServiceIdentity::parse(&file).map_err(|error| unusable(io::Error::other(error)))?;

    let services = identity.services();
    let is_missing = |role: &&Role| !services.iter().any(|name| name == role.name());
    match roles.iter().find(is_missing) {
        Some(role) => Err(ComposeError::NotInIdentity(*role, path.to_owned())),
        None => Ok(identity),
    }
}

/// Builds the roles of a process one after the other, and collects their channels and databases.
struct SuiteBuilder<'a> {
    settings: &'a Settings,
    access: &'a Access,
    clock_and_ids: &'a ClockAndIds,
    tasks: &'a Tasks,
    channels: BTreeMap<Role, Channel>,
    databases: Vec<(Role, Database)>,
}

impl SuiteBuilder<'_> {
    /// Opens a role's database, starts its service in this process, and returns the channel to it.
    async fn build_role(&mut self, role: Role) -> Result<Channel, ComposeError> {
        let Self {
            settings,
            access,
            tasks,
            ..
        } = *self;
        let clock_and_ids = self.clock_and_ids.clone();

        // Report a missing peer before the database is created.
        for dependency in role.dependencies() {
            self.peer_channel(role, *dependency)?;
        }
        let database = self.open_database(role).await?;

        match role {
            Role::Registry => {
                let config = settings.registry.service.clone();
                let served =
                    tongguan_registry::serve(config, database, access, clock_and_ids, tasks);
                convert_start_error(role, served.await)
            }
            Role::Maintenance => {
                let config = settings.maintenance.service.clone();
                let served =
                    tongguan_maintenance::serve(config, database, access, clock_and_ids, tasks);
                convert_start_error(role, served.await)
            }
            Role::Destinations => {
                let config = settings.destinations.service.clone();
                let served =
                    tongguan_destinations::serve(config, database, access, clock_and_ids, tasks);
                convert_start_error(role, served.await)
            }
            Role::Inspection => {
                let config = settings.inspection.service.clone();
                let peers = tongguan_inspection::Peers {
                    registry: self.peer_channel(role, Role::Registry)?,
                };
                let served = tongguan_inspection::serve(
                    config,
                    database,
                    peers,
                    access,
                    clock_and_ids,
                    tasks,
                );
                convert_start_error(role, served.await)
            }
            Role::Clearance => {
                let config = settings
                    .clearance
                    .service
                    .clone()
                    .with_console_at(&settings.console.public_url);
                let peers = tongguan_clearance::Peers {
                    registry: self.peer_channel(role, Role::Registry)?,
                    inspection: self.peer_channel(role, Role::Inspection)?,
                    maintenance: self.peer_channel(role, Role::Maintenance)?,
                    destinations: self.peer_channel(role, Role::Destinations)?,
                };
                let served = tongguan_clearance::serve(
                    config,
                    database,
                    peers,
                    access,
                    clock_and_ids,
                    tasks,
                );
                convert_start_error(role, served.await)
            }
            Role::Gateway => {
                let config = settings.gateway.service.clone();
                let peers = tongguan_gateway::Peers {
                    registry: self.peer_channel(role, Role::Registry)?,
                    inspection: self.peer_channel(role, Role::Inspection)?,
                    maintenance: self.peer_channel(role, Role::Maintenance)?,
                    destinations: self.peer_channel(role, Role::Destinations)?,
                    clearance: self.peer_channel(role, Role::Clearance)?,
                };
                let served =
                    tongguan_gateway::serve(config, database, peers, access, clock_and_ids, tasks);
                convert_start_error(role, served.await)
            }
        }
    }

    /// The channel to `peer`, which `role` calls. Fails if the peer is neither built here nor has an address.
    fn peer_channel(&self, role: Role, peer: Role) -> Result<Channel, ComposeError> {
        let missing = ComposeError::Missing {
            role,
            missing: peer,
        };
        self.channels.get(&peer).cloned().ok_or(missing)
    }

    /// Connects to a role's database, and migrates it or checks that it is migrated.
    async fn open_database(&mut self, role: Role) -> Result<Database, ComposeError> {
        let config = self.settings.database(role);
        let to_error = |error| ComposeError::Database(role, error);
        let database = storage::connect(&config).await.map_err(to_error)?;
        let newer_migrations = if migrates_at_start(&config) {
            // A migration would report an outage as its own failure, for which the start does not wait.
            storage::ping(&database).await.map_err(to_error)?;
            storage::migrate(&database, &migrations(role))
                .await
                .map_err(to_error)?
        } else {
            ensure_schema_is_migrated(role, &database).await?
        };

        if !newer_migrations.is_empty() {
            tracing::warn!(%role, migrations = ?newer_migrations, "a newer version migrated the database; this older version continues to use it");
        }
        ensure_program_is_new_enough(role, &database).await?;
        Box::pin(check_for_older_copy(
            self.settings,
            role,
            &database,
            self.clock_and_ids.clock.now(),
        ))
        .await
        .map_err(to_error)?;
        Box::pin(observe_clock(role, &database, &self.clock_and_ids.clock)).await;
        self.databases.push((role, database.clone()));
        Ok(database)
    }
}

/// True if the role migrates this database at its start: always with SQLite, but only with `auto_migrate` for PostgreSQL.
/// Otherwise the operator runs `tongguan migrate`.
pub(crate) fn migrates_at_start(config: &storage::Config) -> bool {
    config.auto_migrate || config.url.starts_with("sqlite")
}

/// Refuses a schema with pending migrations; an orchestrator restarts the process until `tongguan migrate` has run. Returns the
/// migrations of newer versions, because old replicas go on serving during a rolling upgrade.
async fn ensure_schema_is_migrated(
    role: Role,
    database: &Database,
) -> Result<Vec<i64>, ComposeError> {
    let examined = examine::examine_database(database, &migrations(role))
        .await
        .map_err(|error| ComposeError::Database(role, error))?;

    if examined.pending.is_empty() {
        Ok(examined.unknown)
    } else {
        Err(ComposeError::Unmigrated(role, examined.pending))
    }
}

/// The migrations of a role.
pub fn migrations(role: Role) -> Migrations {
    match role {
        Role::Registry => tongguan_registry::migrations(),
        Role::Inspection => tongguan_inspection::migrations(),
        Role::Maintenance => tongguan_maintenance::migrations(),
        Role::Destinations => tongguan_destinations::migrations(),
        Role::Clearance => tongguan_clearance::migrations(),
        Role::Gateway => tongguan_gateway::migrations(),
    }
}

/// Opens a role's database, and updates its schema to this version.
pub(crate) async fn open_and_migrate(settings: &Settings, role: Role) -> storage::Result<Database> {
    let database = storage::connect(&settings.database(role)).await?;
    storage::migrate(&database, &migrations(role)).await?;
    Ok(database)
}

/// Converts the error with which a role failed to start. An unavailable dependency gets its own variant, because the start is
/// then retried.
fn convert_start_error<E: Failure>(
    role: Role,
    start_result: Result<Channel, E>,
) -> Result<Channel, ComposeError> {
    start_result.map_err(|error| {
        let mut message = format_error_chain(&error);
        for violation in error.violations() {
            message = format!(
                "{message}\n  {}: {}",
                violation.field, violation.description
            );
        }

        if error.code() == Code::Unavailable {
            return ComposeError::DependencyUnavailable(role, message);
        }
        ComposeError::Role(role, message)
    })
}

/// An error with all of its causes. The text of some errors, such as those of sqlx, already contains their cause.
pub(crate) fn format_error_chain(error: &dyn std::error::Error) -> String {
    let mut text = error.to_string();
    let mut source = error.source();
    while let Some(cause) = source {
        let message = cause.to_string();
        if !text.contains(&message) {
            text.push_str(": ");
            text.push_str(&message);
        }
        source = cause.source();
    }
    tongguan_rpc::redact_message(&text)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::journey::JourneyError;
    use crate::witness::WitnessError;

    #[test]
    fn each_cause_of_an_error_is_named_once() {
        let cause = "the disk is full";
        let witness = WitnessError::State {
            file: "checkpoint".into(),
            source: io::Error::other(cause),
        };
        let certificate = tongguan_certificate::Error::Key(cause.to_owned());
        let certificate = JourneyError::Certificate(certificate);
        let database = storage::sqlx::Error::Io(io::Error::other(cause));
        let database = ComposeError::Database(Role::Registry, database.into());

        for message in [
            format_error_chain(&witness),
            format_error_chain(&certificate),
            format_error_chain(&database),
        ] {
            assert_eq!(message.matches(cause).count(), 1, "{message}");
        }
    }
}
