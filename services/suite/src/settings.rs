//! The whole configuration: one section per role, and settings of the process; the defaults can be used as they are.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};
use tongguan_rpc::{Authorities, PeerTls};
use tongguan_runtime::issuers::IssuerConfig;
use tongguan_runtime::{RuntimeConfig, ServerConfig, ShutdownConfig};
use tongguan_storage as storage;

use crate::Role;

/// File that marks the folder of a demo or load run. The program may empty the folder, and backups leave it out.
pub(crate) const SCRATCH_MARKER: &str = ".tongguan-demo";

/// Everything that can be configured.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Settings {
    /// Data folder and simulator.
    pub data: DataSettings,
    /// Automatic backups.
    pub backup: BackupSettings,
    /// The public port.
    pub server: ServerConfig,
    /// The operators' port: health, reflection, log filter.
    pub admin: AdminSettings,
    /// How the process stops.
    pub shutdown: ShutdownConfig,
    /// Logs, traces, metrics.
    pub telemetry: tongguan_telemetry::Config,
    /// Trusted issuers of tokens.
    pub access: AccessSettings,
    /// TLS towards other processes.
    pub peers: PeerTlsFiles,
    /// Registry of vehicles.
    pub registry: RoleSettings<tongguan_registry::Config>,
    /// Reports of accredited inspection bodies.
    pub inspection: RoleSettings<tongguan_inspection::Config>,
    /// Lookup in the national maintenance records.
    pub maintenance: RoleSettings<tongguan_maintenance::Config>,
    /// Import rules of the destination markets.
    pub destinations: RoleSettings<tongguan_destinations::Config>,
    /// Export clearance: cases, licences and certificates.
    pub clearance: RoleSettings<tongguan_clearance::Config>,
    /// Public API in front of the other roles.
    pub gateway: RoleSettings<tongguan_gateway::Config>,
    /// Web pages for people, in front of the gateway.
    pub console: tongguan_console::Config,
    /// Witness that watches a log, for `tongguan serve witness`.
    pub witness: WitnessSettings,
}

/// Data folder and simulator.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct DataSettings {
    /// Folder of the SQLite files, keys and evidence, unless a section names another place.
    pub folder: PathBuf,
    /// For which vehicles the bundled SIMULATED maintenance-record system answers if no source is configured: for all if true,
    /// for none if false, and for sample and sandbox vehicles if not set.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub simulate_national_records: Option<bool>,
}

impl Default for DataSettings {
    fn default() -> Self {
        Self {
            folder: PathBuf::from("data"),
            simulate_national_records: None,
        }
    }
}

/// Automatic backups of a process that serves all services on SQLite.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct BackupSettings {
    /// True makes a copy each day, and before a migration.
    pub automatic: bool,
    /// Folder of the copies, best on another disk. Empty means `data-backups` beside the default data folder, or `backups` inside
    /// any other.
    pub folder: PathBuf,
}

impl Default for BackupSettings {
    fn default() -> Self {
        Self {
            automatic: true,
            folder: PathBuf::new(),
        }
    }
}

/// The operators' port, with defaults of its own.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct AdminSettings(pub ServerConfig);

impl Default for AdminSettings {
    fn default() -> Self {
        Self(ServerConfig::admin())
    }
}

/// Trusted issuers of tokens.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct AccessSettings {
    /// PKCS#8 file of our own token issuer (ES256), the same for every process without an `identity`; empty means
    /// `issuer.p8` in the data folder, made on first start.
    pub issuer_key: String,
    /// File with this process's own identity, from `tongguan identity`. If it is set, `issuer_key` is not used.
    pub identity: PathBuf,
    /// External issuers whose tokens are accepted too. Each has a `name` (its exact `iss`), a `keys_url` (its key set, fetched
    /// over HTTPS) and its `tenants`. For other claim names, set `audience`, `tenant_claim`, `roles_claim`, `organisation_claim`,
    /// `person_claim` and `region_claim`. `roles` and `grantable_scopes` limit its rights; see docs/operation/identity-providers.md.
    pub issuers: Vec<IssuerConfig>,
}

/// TLS files for calls to peers with `https` addresses.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct PeerTlsFiles {
    /// PEM file of the authorities that sign peers' certificates. `system` means the authorities that the system trusts; `public`
    /// means the built-in public ones. Empty means both.
    pub authorities: PathBuf,
    /// PEM file of our certificate and its chain, for mutual TLS; empty sends none.
    pub certificate: PathBuf,
    /// PEM file of its private key.
    pub key: PathBuf,
}

impl PeerTlsFiles {
    /// The file of authorities; empty if none is named.
    pub(crate) fn authorities_file(&self) -> &Path {
        let keywords = ["system", "public"].map(Path::new);
        let file = Some(self.authorities.as_path()).filter(|file| !keywords.contains(file));
        file.unwrap_or(Path::new(""))
    }

    /// Reads the files; the text of the error names an unreadable file.
    pub(crate) fn load_tls(&self) -> std::io::Result<PeerTls> {
        self.read_files()
            .map_err(|(path, error)| std::io::Error::other(format!("{}: {error}", path.display())))
    }

    /// Reads the files; the error names an unreadable file.
    pub fn read_files(&self) -> Result<PeerTls, (PathBuf, std::io::Error)> {
        let read = |path: &Path| {
            if path.as_os_str().is_empty() {
                Ok(Vec::new())
            } else {
                std::fs::read(path).map_err(|error| (path.to_path_buf(), error))
            }
        };

        let authorities = match self.authorities.to_str() {
            Some("") => Authorities::Known,
            Some("system") => Authorities::System,
            Some("public") => Authorities::Public,
            _ => Authorities::These(read(&self.authorities)?),
        };
        Ok(PeerTls {
            authorities,
            certificate: read(&self.certificate)?,
            key: read(&self.key)?,
        })
    }
}

/// Settings of a witness, which runs in its own process on another machine than the log.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct WitnessSettings {
    /// Name in cosignatures: 1 to 64 printable characters without space and plus sign.
    pub name: String,
    /// The watched log, as `tongguan log key` prints it.
    pub log: String,
    /// Folder of the witness's key and of its last checkpoint; empty means `witness` in the data folder.
    pub folder: String,
}

impl Default for WitnessSettings {
    fn default() -> Self {
        Self {
            name: "tongguan-witness".to_owned(),
            log: String::new(),
            folder: String::new(),
        }
    }
}

/// Settings of one role: its address, its database and its service.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct RoleSettings<C> {
    /// Address of the role in another process, such as `http://registry:7070`; ignored if this process serves the role.
    pub address: String,
    /// Database of the role; an empty URL means a SQLite file in the data folder.
    pub database: storage::Config,
    /// Settings of the service.
    pub service: C,
}

/// Scheme of a port's URLs: `https` if the port serves TLS.
pub(crate) fn url_scheme(server: &ServerConfig) -> &'static str {
    if server.tls.certificate.as_os_str().is_empty() {
        "http"
    } else {
        "https"
    }
}

impl Settings {
    /// Settings of the process itself: ports and shutdown.
    pub fn runtime_config(&self) -> RuntimeConfig {
        RuntimeConfig {
            server: self.server.clone(),
            admin: self.admin.0.clone(),
            shutdown: self.shutdown.clone(),
        }
    }

    /// The database of a role, with the embedded default filled in.
    pub fn database(&self, role: Role) -> storage::Config {
        let (_, configured) = self.address_and_database(role);
        let mut config = configured.clone();
        if config.url.is_empty() {
            let file = self.database_folder().join(format!("{role}.db"));
            config.url = storage::Config::file(&file).url;
        }
        config
    }

    /// The folder of the default databases. Versions up to 0.5.0 read its name as an address, so the databases of `My%20Cars` may
    /// lie in `My Cars`, and stay there.
    fn database_folder(&self) -> PathBuf {
        let folder = &self.data.folder;
        let as_address = storage::Config {
            url: format!("sqlite://{}", folder.display()),
            ..storage::Config::default()
        };
        let has_databases = |folder: &Path| {
            Role::ALL
                .iter()
                .any(|role| folder.join(format!("{role}.db")).exists())
        };

        as_address
            .sqlite_file()
            .filter(|decoded| decoded != folder && has_databases(decoded) && !has_databases(folder))
            .unwrap_or_else(|| folder.clone())
    }

    /// The database of a role that was started before. If the file is missing, the error names the remedy.
    pub(crate) fn existing_database(&self, role: Role) -> Result<storage::Config, String> {
        let config = self.database(role);
        let Some(path) = config.missing_sqlite_file() else {
            return Ok(config);
        };

        let here = std::env::current_dir().unwrap_or_default();
        Err(format!(
            "{} does not exist (current folder: {}): run this in the folder where the suite is started, or pass its configuration file with --config",
            path.display(),
            here.display()
        ))
    }

    /// Address and configured database of a role.
    fn address_and_database(&self, role: Role) -> (&str, &storage::Config) {
        fn split_section<C>(section: &RoleSettings<C>) -> (&str, &storage::Config) {
            (&section.address, &section.database)
        }

        match role {
            Role::Registry => split_section(&self.registry),
            Role::Inspection => split_section(&self.inspection),
            Role::Maintenance => split_section(&self.maintenance),
            Role::Destinations => split_section(&self.destinations),
            Role::Clearance => split_section(&self.clearance),
            Role::Gateway => split_section(&self.gateway),
        }
    }

    /// The configured database of a role.
    pub fn database_mut(&mut self, role: Role) -> &mut storage::Config {
        match role {
            Role::Registry => &mut self.registry.database,
            Role::Inspection => &mut self.inspection.database,
            Role::Maintenance => &mut self.maintenance.database,
            Role::Destinations => &mut self.destinations.database,
            Role::Clearance => &mut self.clearance.database,
            Role::Gateway => &mut self.gateway.database,
        }
    }

    /// Address of a role in another process; empty if there is none.
    pub fn address(&self, role: Role) -> &str {
        let (address, _) = self.address_and_database(role);
        address
    }

    /// Folder with the witness's key and last checkpoint.
    pub fn witness_folder(&self) -> PathBuf {
        match self.witness.folder.as_str() {
            "" => self.data.folder.join("witness"),
            path => PathBuf::from(path),
        }
    }

    /// Folder with the banks' files that `tongguan rates update` saved.
    pub fn rates_folder(&self) -> PathBuf {
        self.data.folder.join("rates")
    }

    /// Folder of the automatic backups. A configured data folder may be the only place where the process can write.
    pub fn backup_folder(&self) -> PathBuf {
        if !self.backup.folder.as_os_str().is_empty() {
            self.backup.folder.clone()
        } else if self.data.folder == DataSettings::default().folder {
            PathBuf::from("data-backups")
        } else {
            self.inner_backup_folder()
        }
    }

    /// The folder of backups inside the data folder. It also takes the copy before a migration if the usual folder fails.
    pub(crate) fn inner_backup_folder(&self) -> PathBuf {
        self.data.folder.join("backups")
    }

    /// The file of a role's database; `None` unless that is SQLite.
    pub(crate) fn sqlite_file(&self, role: Role) -> Option<PathBuf> {
        self.database(role).sqlite_file()
    }

    /// The token issuer's key file.
    pub fn issuer_key(&self) -> PathBuf {
        match self.access.issuer_key.as_str() {
            "" => self.data.folder.join("issuer.p8"),
            path => PathBuf::from(path),
        }
    }

    /// The file with this process's own identity, if it has one instead of the issuer's key.
    pub fn identity_file(&self) -> Option<&Path> {
        Some(self.access.identity.as_path()).filter(|path| !path.as_os_str().is_empty())
    }

    /// The file with the key that signs this process's tokens, and its name in a backup.
    fn named_signing_key_file(&self) -> (&'static str, PathBuf) {
        match self.identity_file() {
            Some(path) => ("identity", path.to_owned()),
            None => ("issuer", self.issuer_key()),
        }
    }

    /// Files and folders of a role that must outlast its process: keys and evidence.
    pub fn persistent_paths(&self, role: Role) -> Vec<PathBuf> {
        self.named_persistent_paths(role)
            .map(|(_, path)| path)
            .collect()
    }

    /// Files and folders as in [`Self::persistent_paths`], each with its name in a backup.
    pub(crate) fn named_persistent_paths(
        &self,
        role: Role,
    ) -> impl Iterator<Item = (&'static str, PathBuf)> {
        let registry = &self.registry.service;
        let inspection = &self.inspection.service;
        let maintenance = &self.maintenance.service;
        let gateway = &self.gateway.service;
        let keys = &self.clearance.service.keys;

        let (name, path) = match role {
            Role::Registry => ("registry-vault", registry.vault_key_file.clone()),
            Role::Inspection => ("evidence", Some(inspection.evidence_folder.clone())),
            Role::Maintenance => ("maintenance-raw", maintenance.raw_key_file.clone()),
            Role::Destinations => ("", None),
            Role::Clearance => ("clearance-keys", (!keys.is_empty()).then(|| keys.into())),
            Role::Gateway => ("gateway-webhooks", gateway.webhook_key_file.clone()),
        };
        let role_path = path.map(|path| (name, path));
        std::iter::once(self.named_signing_key_file()).chain(role_path)
    }

    /// The roles' files and folders outside the data folder.
    pub(crate) fn paths_outside_data_folder(
        &self,
        roles: &[Role],
    ) -> BTreeMap<&'static str, PathBuf> {
        roles
            .iter()
            .flat_map(|role| self.named_persistent_paths(*role))
            .filter(|(_, path)| !path.starts_with(&self.data.folder))
            .collect()
    }

    /// Keys that must exist after the first start of a role.
    pub(crate) fn required_key_paths(&self, role: Role) -> Vec<PathBuf> {
        let clearance = &self.clearance.service;
        let (_, signing_key) = self.named_signing_key_file();
        let mut keys = vec![signing_key];
        if role == Role::Clearance
            && !clearance.keys.is_empty()
            && clearance.pkcs11.module.is_empty()
        {
            keys.push(PathBuf::from(&clearance.keys));
        }
        keys
    }

    /// Settings for demos and tests: all files under `folder`, ports chosen by the system.
    pub fn in_folder(folder: &Path) -> Self {
        let mut settings = Self::default();
        folder.clone_into(&mut settings.data.folder);
        "127.0.0.1:0".clone_into(&mut settings.server.listen);
        "127.0.0.1:0".clone_into(&mut settings.admin.0.listen);
        settings.with_default_paths()
    }

    /// Moves files and folders of the services to the data folder if they still have their defaults.
    #[must_use]
    pub fn with_default_paths(mut self) -> Self {
        let folder = &self.data.folder;

        let inspection = &mut self.inspection.service;
        if inspection.evidence_folder == tongguan_inspection::Config::default().evidence_folder {
            inspection.evidence_folder = folder.join("evidence");
        }
        let clearance = &mut self.clearance.service;
        if clearance.keys == tongguan_clearance::Config::default().keys {
            clearance.keys = folder.join("clearance-keys").display().to_string();
        }

        let gateway = &mut self.gateway.service;
        if gateway.webhook_key.is_empty() && gateway.webhook_key_file.is_none() {
            gateway.webhook_key_file = Some(folder.join("gateway-webhooks.key"));
        }
        let maintenance = &mut self.maintenance.service;
        if maintenance.raw_key.is_empty() && maintenance.raw_key_file.is_none() {
            maintenance.raw_key_file = Some(folder.join("maintenance-raw.key"));
        }
        let registry = &mut self.registry.service;
        if registry.vault_key.is_empty() && registry.vault_key_file.is_none() {
            registry.vault_key_file = Some(folder.join("registry-vault.key"));
        }
        self
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn databases_lie_in_the_data_folder_unless_an_earlier_version_put_them_beside_it() {
        let parent = tempfile::tempdir().unwrap();
        let settings = Settings::in_folder(&parent.path().join("My%20Cars"));
        let find_file = || settings.sqlite_file(Role::Registry).unwrap();
        assert_eq!(find_file(), parent.path().join("My%20Cars/registry.db"));

        std::fs::create_dir(parent.path().join("My Cars")).unwrap();
        std::fs::write(parent.path().join("My Cars/gateway.db"), "").unwrap();

        assert_eq!(find_file(), parent.path().join("My Cars/registry.db"));
    }
}
