//! What a service tells the process that starts it.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};

use time::OffsetDateTime;
use tongguan_access::Access;
use tongguan_rpc::{Channel, Failure, Tasks, Violation};
use tongguan_storage::process_mark::RememberedMark;
use tongguan_storage::seal::{KEY_BYTES, Sealer};
use tongguan_storage::{self as storage, Database, Migrations};
use tongguan_vocabulary::ClockAndIds;
use tonic::{Code, async_trait};

use crate::lost_data::keys::EncryptionKeyConfig;
use crate::settings::SharedSettings;
use crate::{ComposeError, Readiness, Role, format_error_chain};

/// The start-up of a service. Each service implements it for its settings, in its `startup.rs`.
#[async_trait]
pub trait Service: Send + Sync + 'static {
    /// Which service this is.
    fn role(&self) -> Role;

    /// The migrations of its database.
    fn migrations(&self) -> Migrations;

    /// Starts the service on its migrated database.
    async fn start(&self, context: StartContext<'_>) -> Result<RunningService, ComposeError>;

    /// The settings that would stop [`Self::start`], as far as that shows without files, database and network.
    fn check_settings(&self) -> Vec<Violation> {
        Vec::new()
    }

    /// Moves files and folders into the data folder if they still have their defaults.
    fn fill_default_paths(&mut self, _data_folder: &Path) {}

    /// The key or folder that must outlast the process, with its name in a backup.
    fn persistent_path(&self) -> Option<(&'static str, PathBuf)> {
        None
    }

    /// Whether the running service can serve, apart from its database. `own` leads to it.
    async fn check_readiness(&self, _own: Channel) -> Readiness {
        Ok(())
    }

    /// Repairs what a loss of data has left, before each start. `is_older_copy` is true if the
    /// database has gone back in time since the last one.
    async fn recover(
        &self,
        _database: &Database,
        _is_older_copy: bool,
        _now: OffsetDateTime,
    ) -> storage::Result<()> {
        Ok(())
    }

    /// Stops what is unsafe after its PostgreSQL database went back in time, until the operator has acted.
    async fn hold_after_loss(&self, _database: &Database) -> storage::Result<()> {
        Ok(())
    }

    /// Skips the numbers that the service may have given out in the time that its database has lost.
    async fn skip_lost_numbers(
        &self,
        _database: &Database,
        _now: OffsetDateTime,
    ) -> storage::Result<()> {
        Ok(())
    }

    /// Takes back what the service has concluded from a date that was too late.
    async fn handle_clock_set_back(&self, _database: &Database) -> storage::Result<()> {
        Ok(())
    }

    /// True if the database is a restored copy that waits for `restore --original-is-stopped`.
    async fn is_unreleased_copy(&self, _database: &Database) -> storage::Result<bool> {
        Ok(false)
    }

    /// The settings of the key with which the service encrypts stored data.
    fn encryption_key(&self) -> Option<EncryptionKeyConfig<'_>> {
        None
    }

    /// Whether these keys open the stored data; `sealer` has the same keys.
    async fn opens_stored_data(
        &self,
        _database: &Database,
        _keys: &[[u8; KEY_BYTES]],
        _sealer: &Sealer,
    ) -> Option<bool> {
        None
    }

    /// The key files that are missing, or that are not those which the stored data need. An
    /// unreadable key or database gives none, because its own error says more.
    async fn find_lost_keys(&self, database: &Database) -> Vec<PathBuf> {
        let find = async {
            let config = self.encryption_key()?;
            let file = config.key_file()?;
            let keys = config.load_keys().ok()?;
            let (current, older) = keys.split_first()?;
            let sealer = Sealer::with_older_keys(current, older).ok()?;

            let opens_data = self.opens_stored_data(database, &keys, &sealer).await?;
            (!opens_data).then(|| file.to_owned())
        };
        find.await.into_iter().collect()
    }

    /// The key files that a start must not create anew while stored data need them.
    fn list_irreplaceable_keys(&self, _is_sqlite: bool) -> Vec<PathBuf> {
        let file = self.encryption_key().and_then(|config| config.key_file());
        file.map(Path::to_owned).into_iter().collect()
    }

    /// The folder of keys that belong to the database. They go when the service starts afresh. The
    /// service can run with a wrong one of them, so the process warns of that at its start.
    fn key_folder(&self) -> Option<&str> {
        None
    }
}

/// What the process gives a service at its start.
pub struct StartContext<'a> {
    /// The service's own database.
    pub database: Database,
    /// Shows at once that this database went back in time.
    pub mark: RememberedMark,
    /// Checks and mints tokens.
    pub access: &'a Access,
    /// The time, and new ids.
    pub clock_and_ids: ClockAndIds,
    /// Background work that the shutdown waits for.
    pub tasks: &'a Tasks,
    /// The settings that belong to no service.
    pub shared: SharedSettings<'a>,
    /// The services that it calls.
    pub peers: PeerChannels<'a>,
}

/// The channels to the services that one role calls.
pub struct PeerChannels<'a> {
    pub(crate) caller: Role,
    pub(crate) channels: &'a BTreeMap<Role, Channel>,
}

impl PeerChannels<'_> {
    /// Fails if the peer is neither in this process nor has an address.
    pub fn get(&self, peer: Role) -> Result<Channel, ComposeError> {
        let missing = ComposeError::Missing {
            role: self.caller,
            missing: peer,
        };
        self.channels.get(&peer).cloned().ok_or(missing)
    }
}

/// A service that has started.
pub struct RunningService {
    /// Leads to all its proto services.
    pub channel: Channel,
    /// Address of the SIMULATED outside system that it has started for itself.
    pub simulator: Option<SocketAddr>,
}

impl RunningService {
    /// Converts the result of a service's `serve`. If a dependency is unavailable, the process
    /// tries again.
    pub fn from_result(
        role: Role,
        result: Result<Channel, impl Failure>,
    ) -> Result<Self, ComposeError> {
        let channel = result.map_err(|error| {
            let message =
                format_error_chain(&error) + &tongguan_rpc::list_violations(&error.violations());
            if error.code() == Code::Unavailable {
                return ComposeError::DependencyUnavailable(role, message);
            }
            ComposeError::Role(role, message)
        })?;

        Ok(Self {
            channel,
            simulator: None,
        })
    }
}
