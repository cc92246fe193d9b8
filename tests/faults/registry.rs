//! The registry in its own process, with an exporter and made-up cars.

use std::path::Path;

use tongguan::client::with_bearer;
use tongguan_access::{Access, Grant, Role};
use tongguan_api::common::v1 as common;
use tongguan_api::google::r#type::Date;
use tongguan_api::registry::v1 as pb;
use tongguan_api::registry::v1::vehicle_registry_client::VehicleRegistryClient;
use tongguan_rpc::{Channel, remote};
use tongguan_vocabulary::{Clock, Vin};
use tonic::Request;

use crate::process::Process;

/// The registry in its own process, with a client.
pub(crate) struct RegistryProcess {
    process: Process,
    /// Host and port.
    pub(crate) address: String,
    pub(crate) client: VehicleRegistryClient<Channel>,
}

impl RegistryProcess {
    pub(crate) fn start(folder: &Path) -> Self {
        let process = Process::start(folder, &["registry"], &[]).unwrap();
        let address = process.address.to_string();
        Self {
            process,
            client: VehicleRegistryClient::new(remote(&format!("http://{address}")).unwrap()),
            address,
        }
    }

    /// SIGKILL: no drain, no flush.
    pub(crate) fn kill(self) {
        self.process.kill();
    }
}

/// Makes an exporter's requests, with tokens from the installation's own issuer.
#[derive(Clone)]
pub(crate) struct Exporter {
    token: String,
    /// Token of an exporter of another tenant.
    other_tenant_token: String,
}

impl Exporter {
    pub(crate) fn for_installation(folder: &Path) -> Self {
        let key = std::fs::read(folder.join("data/issuer.p8")).unwrap();
        let access = Access::embedded(&key, Clock::system()).unwrap();
        let token = |tenant: &str| {
            let grant = Grant::new(tenant.parse().unwrap(), "exporter").role(Role::Exporter);
            access.mint_token(&grant)
        };
        Self {
            token: token("acme"),
            other_tenant_token: token("another"),
        }
    }

    pub(crate) fn request<M>(&self, message: M) -> Request<M> {
        with_bearer(&self.token, message)
    }

    /// Makes the same request as a user of another tenant.
    pub(crate) fn request_of_other_tenant<M>(&self, message: M) -> Request<M> {
        with_bearer(&self.other_tenant_token, message)
    }

    pub(crate) fn register_request(&self, number: u32) -> Request<pb::RegisterVehicleRequest> {
        self.request(pb::RegisterVehicleRequest {
            request_id: format!("kill-{number}"),
            vehicle: Some(sample_car(number)),
            ..Default::default()
        })
    }
}

pub(crate) fn sample_car(number: u32) -> pb::VehicleDetails {
    pb::VehicleDetails {
        vin: vin(number),
        brand: "试验牌".into(),
        model: "T1".into(),
        category: common::VehicleCategory::M1.into(),
        vehicle_type: "K33".into(),
        use_nature: "A".into(),
        colour: "A".into(),
        powertrain: common::Powertrain::Ice.into(),
        first_registered: Some(Date {
            year: 2_024,
            month: 5,
            day: 0,
        }),
        ..Default::default()
    }
}

/// Returns a made-up VIN with a correct check digit.
pub(crate) fn vin(number: u32) -> String {
    let draft: Vin = format!("LTGD00000R1{number:06}").parse().unwrap();
    draft.with_check_digit().into()
}
