//! Composes the roles: each role is built in this process or called in another one.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::{fs, io};

use tongguan_access::{Access, ServiceIdentity};
use tongguan_language::text;
use tongguan_rpc::{Channel, PeerError, Routes, Tasks, not_installed, remote_with_tls_reload};
use tongguan_storage::{self as storage, Database, examine};
use tongguan_vocabulary::{Clock, ClockAndIds, StorageErrorKind};

use crate::issuers::{IssuerError, KeySetRefresher};
use crate::lost_data::clock::observe_clock;
use crate::lost_data::{Advice, marker};
use crate::program_version::{ensure_program_is_new_enough, migrate_database};
use crate::service::PeerChannels;
use crate::{Installation, Role, Service, StartContext, providers};
use tongguan_storage::process_mark::RememberedMark;

/// The roles of a process, and the resources that they share.
#[derive(Clone)]
pub struct Suite {
    /// Channels to all proto services, in this process or in others.
    pub routes: Routes,
    /// Checks and mints tokens.
    pub access: Access,
    /// The databases of the roles built here.
    pub databases: Vec<(Role, Database)>,
    /// The marks of this process in those databases.
    pub(crate) marks: BTreeMap<Role, RememberedMark>,
    /// Background work.
    pub tasks: Tasks,
    /// Address of the bundled SIMULATED maintenance-record system, if it was started.
    pub simulator: Option<SocketAddr>,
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
    /// The bundled simulator can not listen.
    #[error("the bundled simulator cannot listen")]
    Simulator(#[source] io::Error),
    /// An outside issuer can not be trusted as configured.
    #[error(transparent)]
    Outside(#[from] IssuerError),
    /// An address is invalid.
    #[error(transparent)]
    Address(#[from] PeerError),
}

impl ComposeError {
    /// The key in this file is no key for tokens.
    pub fn damaged_token_key(file: PathBuf, error: tongguan_access::KeyError) -> Self {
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
            marks: BTreeMap::new(),
            tasks: Tasks::new(),
            simulator: None,
        }
    }

    /// The database of a role that was built here.
    pub fn database(&self, role: Role) -> Option<&Database> {
        self.databases
            .iter()
            .find_map(|(built, database)| (*built == role).then_some(database))
    }

    /// Starts the named roles, and connects to those that they call. `token_clock` decides the
    /// lifetime of tokens.
    pub(crate) async fn compose(
        settings: &dyn Installation,
        roles: &[Role],
        clock_and_ids: &ClockAndIds,
        token_clock: Clock,
        tasks: &Tasks,
    ) -> Result<Self, ComposeError> {
        let access = build_token_verifier(settings, roles, token_clock, tasks)?;
        let mut channels = connect_to_peers(settings, roles)?;
        let mut databases = Vec::new();
        let mut marks = BTreeMap::<Role, RememberedMark>::new();
        let mut simulator = None;

        for service in settings.select_services(roles) {
            let role = service.role();
            let peers = PeerChannels {
                caller: role,
                channels: &channels,
            };
            // Report a missing peer before the database is created.
            for dependency in role.dependencies() {
                peers.get(*dependency)?;
            }

            let database = Box::pin(open_database(settings, service, &clock_and_ids.clock)).await?;
            databases.push((role, database.clone()));
            let context = StartContext {
                database,
                mark: marks.entry(role).or_default().clone(),
                access: &access,
                clock_and_ids: clock_and_ids.clone(),
                tasks,
                shared: settings.shared(),
                peers,
            };
            let running = service.start(context).await?;
            channels.insert(role, running.channel);
            simulator = simulator.or(running.simulator);
        }

        let routes = channels.into_iter().flat_map(|(role, channel)| {
            let services = role.services().iter();
            services.map(move |service| ((*service).to_owned(), channel.clone()))
        });
        Ok(Self {
            routes: Routes::new(routes),
            databases,
            marks,
            access,
            tasks: tasks.clone(),
            simulator,
        })
    }
}

/// The channels to the roles that these roles call in other processes.
fn connect_to_peers(
    settings: &dyn Installation,
    roles: &[Role],
) -> Result<BTreeMap<Role, Channel>, ComposeError> {
    let tls_files = settings.shared().peers;
    tls_files
        .read_files()
        .map_err(|(path, error)| ComposeError::Key(path, error))?;

    let mut channels = BTreeMap::new();
    for peer in Role::ALL {
        let is_called = roles.iter().any(|own| own.dependencies().contains(&peer));
        if !is_called || roles.contains(&peer) {
            continue;
        }

        let address = settings.address(peer);
        if !address.is_empty() {
            let tls_files = tls_files.clone();
            let channel =
                remote_with_tls_reload(peer.name(), address, move || tls_files.load_tls())?;
            channels.insert(peer, channel);
        } else if !roles.iter().any(|own| own.requires(peer)) {
            let setting = peer.address_environment_variable();
            tracing::info!(
                "{peer} is not installed, because {setting} is not set; the gateway refuses calls to it"
            );
            channels.insert(peer, not_installed(peer.name()));
        }
    }
    Ok(channels)
}

/// Builds the verifier and issuer of access tokens from this process's key, and starts to fetch the keys of external issuers.
fn build_token_verifier(
    settings: &dyn Installation,
    roles: &[Role],
    clock: Clock,
    tasks: &Tasks,
) -> Result<Access, ComposeError> {
    let (mut external_issuers, refreshers): (Vec<_>, Vec<_>) = settings
        .shared()
        .access
        .issuers
        .iter()
        .map(KeySetRefresher::new)
        .collect::<Result<_, _>>()?;
    let authorities = settings.list_authority_tenants();
    for (issuer, config) in external_issuers
        .iter_mut()
        .zip(&settings.shared().access.issuers)
    {
        providers::close_unnamed_authorities(issuer, config, &authorities);
    }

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
pub fn read_identity(path: &Path, roles: &[Role]) -> Result<ServiceIdentity, ComposeError> {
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

/// Connects to a service's database, migrates it or checks that it is migrated, and notices
/// whether it has gone back in time.
async fn open_database(
    settings: &dyn Installation,
    service: &dyn Service,
    clock: &Clock,
) -> Result<Database, ComposeError> {
    let role = service.role();
    let config = settings.database(role);
    let to_error = |error| ComposeError::Database(role, error);
    let database = storage::connect(&config).await.map_err(to_error)?;

    let newer_migrations = if migrates_at_start(&config) {
        // A migration would report an outage as its own failure, for which the start does not wait.
        storage::ping(&database).await.map_err(to_error)?;
        migrate_database(&database, &service.migrations())
            .await
            .map_err(to_error)?
    } else {
        ensure_schema_is_migrated(service, &database).await?
    };
    if !newer_migrations.is_empty() {
        tracing::warn!(%role, migrations = ?newer_migrations, "a newer version migrated the database; this older version continues to use it");
    }
    ensure_program_is_new_enough(role, &database).await?;

    let now = clock.now();
    let is_older_copy = marker::record_loss_if_ahead(settings, role, &database, now)
        .await
        .map_err(to_error)?;
    service
        .recover(&database, is_older_copy, now)
        .await
        .map_err(to_error)?;
    marker::advance(settings, role, &database).await;
    observe_clock(service, &database, clock).await;
    Ok(database)
}

/// True if the role migrates this database at its start: always with SQLite, but only with `auto_migrate` for PostgreSQL.
/// Otherwise the operator runs `tongguan migrate`.
pub fn migrates_at_start(config: &storage::Config) -> bool {
    config.auto_migrate || config.url.starts_with("sqlite")
}

/// Refuses a schema with pending migrations; an orchestrator restarts the process until `tongguan migrate` has run. Returns the
/// migrations of newer versions, because old replicas go on serving during a rolling upgrade.
async fn ensure_schema_is_migrated(
    service: &dyn Service,
    database: &Database,
) -> Result<Vec<i64>, ComposeError> {
    let role = service.role();
    let examined = examine::examine_database(database, &service.migrations())
        .await
        .map_err(|error| ComposeError::Database(role, error))?;

    if examined.pending.is_empty() {
        Ok(examined.unknown)
    } else {
        Err(ComposeError::Unmigrated(role, examined.pending))
    }
}
