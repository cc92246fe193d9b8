//! Tells the registry which agent may change the vehicle of a case.

use tongguan_api::registry::v1 as registry;
use tongguan_api::registry::v1::vehicle_registry_client::VehicleRegistryClient;
use tongguan_rpc::PeerError;
use tongguan_vocabulary::Tenant;

use super::{PeerClients, map_peer_error};
use crate::domain::cases::Case;
use crate::domain::cases::mandate::{agent_of, find_period};
use crate::wire::encode_day;

impl PeerClients {
    /// Gives the registry the current mandates of a case. Repeating the call changes nothing.
    pub(crate) async fn publish_mandate(
        &self,
        tenant: &Tenant,
        case: &Case,
    ) -> Result<(), PeerError> {
        let mandate = case.mandate_for_vehicle();
        let (first_day, last_day) = mandate.and_then(find_period).unzip();
        let request = registry::RecordMandateRequest {
            vin: case.vin.to_string(),
            case_id: case.id.to_string(),
            // An older replica that writes the case drops its mandate history, but keeps its version.
            revision: u32::try_from(case.version).unwrap_or(u32::MAX),
            exporter_code: case.exporter.code.clone(),
            agent_code: mandate.map_or_default(agent_of).to_owned(),
            valid_from: encode_day(first_day.flatten()),
            valid_until: encode_day(last_day),
            revoked_agent_codes: case.mandates.revoked_agents().to_vec(),
        };

        VehicleRegistryClient::new(self.peers.registry.clone())
            .record_mandate(self.build_request(tenant, request, self.timeout))
            .await
            .map_err(map_peer_error("registry"))?;
        Ok(())
    }
}
