//! Enters stop orders into the registry's register of bans, and lifts them there.

use tongguan_api::registry::v1 as registry;
use tongguan_api::registry::v1::vehicle_registry_client::VehicleRegistryClient;
use tongguan_rpc::PeerError;

use super::{PeerClients, map_peer_error};
use crate::domain::cases::stop_order::{StopOrder, StopOrderKind};

impl PeerClients {
    /// Gives the register the current state of a stop order. Repeating the call changes nothing.
    pub(crate) async fn publish_export_ban(&self, stop_order: &StopOrder) -> Result<(), PeerError> {
        let kind = match stop_order.kind {
            StopOrderKind::Refused => registry::bar::Kind::Refused,
            StopOrderKind::Revoked => registry::bar::Kind::Revoked,
        };

        // A proposal is entered too, so that the register finds the car again under another VIN.
        let mut reason = format!("see event {} of case {}", stop_order.event, stop_order.case);
        if stop_order.is_proposal {
            reason.insert_str(0, "proposed by one officer: ");
        }

        let request = registry::RecordBarsRequest {
            bars: vec![registry::BarState {
                vin: stop_order.vin.to_string(),
                kind: kind.into(),
                reference: stop_order.id(),
                lifted: !stop_order.is_in_force(),
                by_authority: stop_order.by_authority,
                reason,
            }],
        };

        VehicleRegistryClient::new(self.peers.registry.clone())
            .record_bars(self.build_request(&stop_order.tenant, request, self.timeout))
            .await
            .map_err(map_peer_error("registry"))?;
        Ok(())
    }
}
