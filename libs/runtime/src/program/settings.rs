//! The settings of a program that contains one service.
//!
//! It reads the same file and variables as `tongguan`, and checks its own section and the shared
//! ones. Of the others it reads only what decides whom it calls and whom it trusts.

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use tongguan_access::{default_authorities, default_importing_authorities};
use tongguan_vocabulary::Tenant;

use crate::config::Layers;
use crate::settings::{
    AccessSettings, AdminSettings, DataSettings, PeerTlsFiles, RoleSettings, Section,
    SharedSettings,
};
use crate::{ConfigError, Installation, Role, ServerConfig, Service, ShutdownConfig};

/// The settings of the program of the service `S`.
pub struct ProgramSettings<S> {
    sections: Sections,
    own: RoleSettings<S>,
    /// Why variables of the environment are ignored, and which values look mistyped.
    pub(crate) warnings: Vec<String>,
}

#[derive(Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Sections {
    data: DataSettings,
    backup: Skipped,
    server: ServerConfig,
    admin: AdminSettings,
    shutdown: ShutdownConfig,
    telemetry: tongguan_telemetry::Config,
    access: AccessSettings,
    peers: PeerTlsFiles,
    registry: Peer<RegistryTenants>,
    inspection: Peer<InspectionTenants>,
    maintenance: Peer<Skipped>,
    destinations: Peer<Skipped>,
    clearance: Peer<ClearanceTenants>,
    gateway: Peer<Skipped>,
    console: Console,
    witness: Skipped,
}

/// A table with any keys.
#[derive(Default, Serialize, Deserialize)]
struct Skipped {}

#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct Peer<T> {
    address: String,
    service: T,
}

#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct Console {
    public_url: String,
}

#[derive(Serialize, Deserialize)]
#[serde(transparent)]
struct Authorities(Vec<Tenant>);

impl Default for Authorities {
    fn default() -> Self {
        Self(default_authorities())
    }
}

#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct RegistryTenants {
    authorities: Authorities,
    outside_registers: Vec<Tenant>,
}

#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct InspectionTenants {
    authorities: Authorities,
}

#[derive(Serialize, Deserialize)]
#[serde(default)]
struct ClearanceTenants {
    authorities: Authorities,
    importing_authorities: Vec<Tenant>,
}

impl Default for ClearanceTenants {
    fn default() -> Self {
        Self {
            authorities: Authorities::default(),
            importing_authorities: default_importing_authorities(),
        }
    }
}

impl<S: Service + Default + Serialize + DeserializeOwned> ProgramSettings<S> {
    /// Reads the settings, and moves paths that nobody set into the data folder.
    pub fn load(layers: &Layers) -> Result<Self, ConfigError> {
        let name = S::default().role().name();
        let (loaded, mut own) = layers.load_with_section::<Sections, RoleSettings<S>>(name)?;
        own.service.fill_default_paths(&loaded.settings.data.folder);

        Ok(Self {
            sections: loaded.settings,
            own,
            warnings: loaded.warnings,
        })
    }

    pub(crate) fn service(&self) -> &S {
        &self.own.service
    }
}

impl<S: Service> Installation for ProgramSettings<S> {
    fn shared(&self) -> SharedSettings<'_> {
        let sections = &self.sections;
        SharedSettings {
            data: &sections.data,
            server: &sections.server,
            admin: &sections.admin.0,
            shutdown: &sections.shutdown,
            telemetry: &sections.telemetry,
            access: &sections.access,
            peers: &sections.peers,
            console_url: &sections.console.public_url,
        }
    }

    fn list_sections(&self) -> Vec<Section<'_>> {
        vec![self.own.as_section()]
    }

    fn address(&self, role: Role) -> &str {
        let sections = &self.sections;
        match role {
            Role::Registry => &sections.registry.address,
            Role::Inspection => &sections.inspection.address,
            Role::Maintenance => &sections.maintenance.address,
            Role::Destinations => &sections.destinations.address,
            Role::Clearance => &sections.clearance.address,
            Role::Gateway => &sections.gateway.address,
        }
    }

    fn list_authority_tenants(&self) -> Vec<Tenant> {
        let clearance = &self.sections.clearance.service;
        let registry = &self.sections.registry.service;
        let lists = [
            &clearance.authorities.0,
            &clearance.importing_authorities,
            &self.sections.inspection.service.authorities.0,
            &registry.authorities.0,
            &registry.outside_registers,
        ];
        lists.into_iter().flatten().cloned().collect()
    }
}
