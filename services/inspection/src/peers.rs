//! Client of the vehicle registry, to compare the inspected vehicle with the registered one and to report failures.

use std::collections::{BTreeSet, HashMap};
use std::time::Duration;

use tongguan_access::{Access, Identity};
use tongguan_api::registry::v1 as pb;
use tongguan_api::registry::v1::vehicle_registry_client::VehicleRegistryClient;
use tongguan_rpc::{Channel, PeerError, wire};
use tongguan_vocabulary::{Tenant, Vin};
use tonic::Request;
use tonic::metadata::AsciiMetadataValue;

use crate::domain::attestation::{AttestedRegistration, SteeringSide};
use crate::domain::registry_comparison::RegisteredVehicle;
use crate::domain::vehicle::{Category, Powertrain};

/// Largest accepted response in bytes: 500 vehicles, each with readings of many years.
const MAX_RESPONSE_BYTES: usize = 16 * 1024 * 1024;

/// Most VINs in one request.
const MAX_VINS: usize = 500;

/// Longest wait for the register of bans, and for the vehicles of a reader.
const TIMEOUT: Duration = Duration::from_secs(5);

/// Connections to the other services that the inspection intake calls.
#[derive(Clone)]
pub struct Peers {
    /// The vehicle registry.
    pub registry: Channel,
}

/// How a caller reaches a vehicle. An agent may read an exporter's vehicle if it knows the VIN, but may not browse for it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum VehicleAccessMode {
    /// The caller names the VIN or the record.
    ByName,
    /// The caller reads a list or a stream of events.
    InLists,
}

impl VehicleAccessMode {
    /// The access mode of a list request. A filter that names one vehicle counts as access by name.
    pub(crate) fn for_list(names_vehicle: bool) -> Self {
        if names_vehicle {
            Self::ByName
        } else {
            Self::InLists
        }
    }
}

/// The `authorization` header of a caller.
#[derive(Clone)]
pub(crate) struct AuthorizationHeader(AsciiMetadataValue);

impl From<AsciiMetadataValue> for AuthorizationHeader {
    fn from(header: AsciiMetadataValue) -> Self {
        Self(header)
    }
}

/// Client of the registry that returns domain types.
#[derive(Clone)]
pub(crate) struct RegistryClient {
    client: VehicleRegistryClient<Channel>,
    identity: Identity,
}

impl RegistryClient {
    pub(crate) fn new(peers: Peers, access: &Access) -> Self {
        Self {
            client: VehicleRegistryClient::new(peers.registry)
                .max_decoding_message_size(MAX_RESPONSE_BYTES),
            identity: Identity::new(access, "inspection", &["registry.read", "registry.peer"]),
        }
    }

    /// Registered vehicles of the tenant; VINs that the tenant does not have are left out.
    pub(crate) async fn find_vehicles(
        &self,
        tenant: &Tenant,
        vins: BTreeSet<Vin>,
    ) -> Result<HashMap<Vin, RegisteredVehicle>, PeerError> {
        let mut vehicles = HashMap::with_capacity(vins.len());
        if vins.is_empty() {
            return Ok(vehicles);
        }

        let message = pb::BatchGetVehiclesRequest {
            vins: vins.iter().map(Vin::to_string).collect(),
            only_listed: false,
        };
        let response = self
            .client
            .clone()
            .batch_get_vehicles(self.identity.request(tenant, message))
            .await
            .map_err(|status| PeerError::from_status("registry", &status))?;

        // The response has one result for each VIN, in order.
        for (vin, result) in vins.into_iter().zip(response.into_inner().results) {
            if let Some(vehicle) = result.vehicle {
                vehicles.insert(vin, decode_registered_vehicle(vehicle)?);
            }
        }
        Ok(vehicles)
    }

    /// Asks the registry, with the caller's own token, which of these vehicles the caller may read.
    pub(crate) async fn find_readable_vins(
        &self,
        authorization: &AuthorizationHeader,
        vins: BTreeSet<Vin>,
        visibility: VehicleAccessMode,
    ) -> Result<BTreeSet<Vin>, PeerError> {
        let mut readable = BTreeSet::new();

        for chunk in Vec::from_iter(vins).chunks(MAX_VINS) {
            let mut request = Request::new(pb::BatchGetVehiclesRequest {
                vins: chunk.iter().map(Vin::to_string).collect(),
                only_listed: visibility == VehicleAccessMode::InLists,
            });
            request
                .metadata_mut()
                .insert("authorization", authorization.0.clone());
            request.set_timeout(TIMEOUT);
            let response = self
                .client
                .clone()
                .batch_get_vehicles(request)
                .await
                .map_err(|status| PeerError::from_status("registry", &status))?;

            for (vin, result) in chunk.iter().zip(response.into_inner().results) {
                if result.vehicle.is_some() {
                    readable.insert(*vin);
                }
            }
        }
        Ok(readable)
    }

    /// Sets the export ban "failed inspection" in the registry. `bans` holds each VIN with true to lift its ban, or false
    /// to impose it.
    pub(crate) async fn record_failure_bans(
        &self,
        tenant: &Tenant,
        bans: Vec<(String, bool)>,
    ) -> Result<(), PeerError> {
        let states = bans.into_iter().map(|(vin, is_lifted)| pb::BarState {
            vin,
            kind: pb::bar::Kind::FailedInspection.into(),
            reference: "inspection".to_owned(),
            lifted: is_lifted,
            by_authority: false,
            reason: if is_lifted {
                "the car passed a later inspection".to_owned()
            } else {
                "the car failed an inspection".to_owned()
            },
        });
        let message = pb::RecordBarsRequest {
            bars: states.collect(),
        };

        let mut request = self.identity.request(tenant, message);
        request.set_timeout(TIMEOUT);
        self.client
            .clone()
            .record_bars(request)
            .await
            .map_err(|status| PeerError::from_status("registry", &status))?;
        Ok(())
    }
}

/// Takes from the registry's message the fields that reports are compared with. Skips odometer readings that cannot be
/// decoded.
fn decode_registered_vehicle(vehicle: pb::Vehicle) -> Result<RegisteredVehicle, PeerError> {
    let alerts = tongguan_cars::evidence::convert_alerts(&vehicle);
    let details = vehicle.details.ok_or(PeerError::Incomplete {
        peer: "registry",
        what: "details",
    })?;

    let readings = vehicle.odometer_readings.iter().filter_map(|reading| {
        let day = wire::partial_date(reading.date.as_ref()?).ok()?;
        let odometer = wire::parse_odometer(reading.odometer.as_ref()?).ok()?;
        Some((day, odometer))
    });

    let transfer = vehicle.transfer.clone().unwrap_or_default();
    Ok(RegisteredVehicle {
        brand: details.brand,
        model: details.model,
        // An older registry names no holder.
        holder: if vehicle.holder.is_empty() {
            transfer.exporter.clone()
        } else {
            vehicle.holder
        },
        exporter_code: transfer.exporter,
        exporter_name: transfer.exporter_name,
        category: Category::try_from(details.category).ok(),
        powertrain: Powertrain::try_from(details.powertrain).ok(),
        readings: readings.collect(),
        registration: AttestedRegistration {
            first_registered: details
                .first_registered
                .and_then(|day| wire::partial_date(&day).ok()),
            manufactured: details
                .manufactured
                .and_then(|day| wire::partial_date(&day).ok()),
            use_nature: details.use_nature,
            steering: SteeringSide::try_from(details.steering).ok(),
        },
        engine_number: details.engine_number,
        colour: details.colour,
        plate: details.plate,
        battery_id: details.battery_id,
        curb_mass_kg: details.curb_mass_kg,
        gross_mass_kg: details.gross_mass_kg,
        axles: details.axle_count,
        alerts,
    })
}
