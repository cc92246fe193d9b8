//! The whole configuration: one section per role, and settings of the process; the defaults can be used as they are.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;
use tongguan_runtime::lost_data::Advice;
use tongguan_runtime::settings::{
    AccessSettings, AdminSettings, DataSettings, PeerTlsFiles, RoleSettings, Section,
    SharedSettings,
};
use tongguan_runtime::{Installation, ServerConfig, Service, ShutdownConfig};
use tongguan_storage as storage;
use tongguan_vocabulary::Tenant;

use crate::backup::automatic::BackupFolder;
use crate::backup::place;
use crate::program_name::program_name;
use crate::{Role, lost_data};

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
    /// Lookup in the maintenance records.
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

/// Automatic backups of a process that serves all services on SQLite.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct BackupSettings {
    /// True makes a copy each day, and before a migration.
    pub automatic: bool,
    /// Folder of the copies, best on another disk. Empty means a folder beside the data folder, such as `data-backups`.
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

impl Settings {
    /// The service of a role, with its settings.
    pub fn service(&self, role: Role) -> &dyn Service {
        self.section(role).service
    }

    pub(crate) fn section(&self, role: Role) -> Section<'_> {
        match role {
            Role::Registry => self.registry.as_section(),
            Role::Inspection => self.inspection.as_section(),
            Role::Maintenance => self.maintenance.as_section(),
            Role::Destinations => self.destinations.as_section(),
            Role::Clearance => self.clearance.as_section(),
            Role::Gateway => self.gateway.as_section(),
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

    /// Folder of the automatic backups: the configured one, or else the one beside the data folder. If
    /// that is unusable, they stay inside the data folder.
    pub fn backup_folder(&self) -> PathBuf {
        if !self.backup.folder.as_os_str().is_empty() {
            return self.backup.folder.clone();
        }
        place::find_usable_folder_beside(&self.data.folder)
            .unwrap_or_else(|| self.inner_backup_folder())
    }

    /// The folder of backups inside the data folder. It also takes the copy before a migration if the usual folder fails.
    pub(crate) fn inner_backup_folder(&self) -> PathBuf {
        self.data.folder.join("backups")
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
        let own_path = self.service(role).persistent_path();
        std::iter::once(self.named_signing_key_file()).chain(own_path)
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
        let services: [&mut dyn Service; 6] = [
            &mut self.registry.service,
            &mut self.inspection.service,
            &mut self.maintenance.service,
            &mut self.destinations.service,
            &mut self.clearance.service,
            &mut self.gateway.service,
        ];
        for service in services {
            service.fill_default_paths(&self.data.folder);
        }
        self
    }
}

impl Installation for Settings {
    fn shared(&self) -> SharedSettings<'_> {
        SharedSettings {
            data: &self.data,
            server: &self.server,
            admin: &self.admin.0,
            shutdown: &self.shutdown,
            telemetry: &self.telemetry,
            access: &self.access,
            peers: &self.peers,
            console_url: &self.console.public_url,
        }
    }

    fn list_sections(&self) -> Vec<Section<'_>> {
        Role::ALL.map(|role| self.section(role)).into()
    }

    fn address(&self, role: Role) -> &str {
        self.section(role).address
    }

    fn list_authority_tenants(&self) -> Vec<Tenant> {
        let clearance = &self.clearance.service;
        let registry = &self.registry.service;
        let lists = [
            &clearance.authorities,
            &clearance.importing_authorities,
            &self.inspection.service.authorities,
            &registry.authorities,
            &registry.outside_registers,
        ];
        lists.into_iter().flatten().cloned().collect()
    }

    fn suite_program(&self) -> String {
        program_name()
    }

    fn find_newest_backup(&self, before: Option<OffsetDateTime>) -> Option<PathBuf> {
        let folder = BackupFolder::new(self);
        let copy = match before {
            Some(time) => folder.find_newest_before(time),
            None => folder.find_newest(),
        };
        Some(copy?.path)
    }

    fn advise_on_lost_key(&self, file: &Path) -> Advice {
        lost_data::advise_on_lost_key(self, file)
    }
}

#[cfg(test)]
mod tests {
    use tongguan_runtime::ProgramSettings;
    use tongguan_runtime::config::Layers;

    use super::*;

    type Maintenance = ProgramSettings<tongguan_maintenance::Config>;
    type Registry = ProgramSettings<tongguan_registry::Config>;

    #[test]
    fn program_of_one_service_knows_the_same_authorities_and_peers() {
        let file = r#"
            registry.service.outside_registers = ["police"]
            registry.address = "http://registry:7070"
            inspection.service.authorities = []
            clearance.service.importing_authorities = ["kz-customs"]
            console.public_url = "https://cars.example"
        "#;
        let stated = Layers::defaults()
            .with_text(file)
            .with_variable("TONGGUAN_CLEARANCE__SERVICE__AUTHORITIES", "bureau, port")
            .with_variable("TONGGUAN_REGISTRY__SERVICE__AUTHORITIES", "traffic");

        for layers in [Layers::defaults(), stated] {
            let suite = layers.load::<Settings>().unwrap().settings;
            let programs: [&dyn Installation; 2] = [
                &Maintenance::load(&layers).unwrap(),
                &Registry::load(&layers).unwrap(),
            ];

            for program in programs {
                assert_eq!(
                    program.list_authority_tenants(),
                    suite.list_authority_tenants()
                );
                assert_eq!(
                    program.address(Role::Registry),
                    suite.address(Role::Registry)
                );
                assert_eq!(program.shared().console_url, suite.shared().console_url);
            }
        }
    }

    #[test]
    fn program_of_one_service_checks_its_own_and_the_shared_sections() {
        let load = |text: &str| Registry::load(&Layers::defaults().with_text(text));
        let all_settings = Layers::defaults()
            .load::<Settings>()
            .unwrap()
            .printed()
            .unwrap();

        for text in [
            all_settings.as_str(),
            "clearance.service.of_a_later_version = 1",
        ] {
            let program = load(text).unwrap();
            assert_eq!(
                program.list_sections()[0].service.persistent_path(),
                Settings::default()
                    .with_default_paths()
                    .service(Role::Registry)
                    .persistent_path()
            );
        }
        for (text, name) in [
            ("registry.service.vault_kye = ''", "vault_kye"),
            (
                "registry.service.watch_interval_ms = 'soon'",
                "registry.service.watch_interval_ms",
            ),
            ("server.lisen = ''", "lisen"),
            ("registrie.address = ''", "registrie"),
        ] {
            let message = load(text).err().unwrap().to_string();
            assert!(message.contains(name), "{message}");
        }
    }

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
