//! The sections of the settings that all programs share.

use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};
use tongguan_rpc::{Authorities, PeerTls};
use tongguan_storage as storage;

use crate::issuers::IssuerConfig;
use crate::{ServerConfig, Service, ShutdownConfig};

/// The settings that belong to no service.
pub struct SharedSettings<'a> {
    /// Data folder and simulator.
    pub data: &'a DataSettings,
    /// The public port.
    pub server: &'a ServerConfig,
    /// The operators' port.
    pub admin: &'a ServerConfig,
    /// How the process stops.
    pub shutdown: &'a ShutdownConfig,
    /// Logs, traces, metrics.
    pub telemetry: &'a tongguan_telemetry::Config,
    /// Trusted issuers of tokens.
    pub access: &'a AccessSettings,
    /// TLS towards other processes.
    pub peers: &'a PeerTlsFiles,
    /// The address at which people open the console; empty if it is not set.
    pub console_url: &'a str,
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
    pub fn authorities_file(&self) -> &Path {
        let keywords = ["system", "public"].map(Path::new);
        let file = Some(self.authorities.as_path()).filter(|file| !keywords.contains(file));
        file.unwrap_or(Path::new(""))
    }

    /// Reads the files; the text of the error names an unreadable file.
    pub fn load_tls(&self) -> std::io::Result<PeerTls> {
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
pub fn url_scheme(server: &ServerConfig) -> &'static str {
    if server.tls.certificate.as_os_str().is_empty() {
        "http"
    } else {
        "https"
    }
}

/// The [`RoleSettings`] of any service.
pub struct Section<'a> {
    /// Address of the service in another process.
    pub address: &'a str,
    /// Its database, as it is configured.
    pub database: &'a storage::Config,
    /// The service with its settings.
    pub service: &'a dyn Service,
}

impl<C: Service> RoleSettings<C> {
    /// These settings without their type.
    pub fn as_section(&self) -> Section<'_> {
        Section {
            address: &self.address,
            database: &self.database,
            service: &self.service,
        }
    }
}
