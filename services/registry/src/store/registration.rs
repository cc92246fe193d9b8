//! Input and result of a registration.

use serde::{Deserialize, Serialize};
use tongguan_storage::{self as storage, IdempotentRequest, RecordColumns};
use uuid::Uuid;

use super::conflict_flags::CrossTenantIdentifierHashes;
use super::{ChangeContext, OwnerRecord, VehicleSnapshot};
use crate::domain::{BanChange, Party, Vehicle, VehicleDetails, VehicleState};

/// New vehicles of one request.
pub(crate) struct Registration {
    pub(crate) context: ChangeContext,
    pub(crate) key: RegistrationDedupKey,
    pub(crate) rows: Vec<NewVehicleRow>,
}

/// Key that prevents a registration from running twice.
pub(crate) enum RegistrationDedupKey {
    /// A request for one vehicle; a refusal is not stored for replays.
    One(IdempotentRequest),
    /// A request for many vehicles; the outcome of each row is stored for replays.
    Batch(IdempotentRequest),
    /// A message of an import; rows before the import's position were already answered.
    Import {
        id: String,
        first_row: u64,
        end: u64,
    },
}

impl RegistrationDedupKey {
    /// The tenant, method and request id that identify a request; `None` for an import, or without a request id.
    pub(super) fn idempotency_key(&self) -> Option<(&str, &'static str, &str)> {
        match self {
            Self::One(request) | Self::Batch(request) => request.key(),
            Self::Import { .. } => None,
        }
    }
}

/// One new vehicle.
pub(crate) struct NewVehicleRow {
    pub(super) number: u64,
    pub(super) event: Uuid,
    pub(super) details: VehicleDetails,
    pub(super) state: VehicleState,
    /// Exporter of the transfer pending export; empty if there is none.
    pub(super) exporter: String,
    pub(super) party: Option<Party>,
    pub(super) identifier_hashes: CrossTenantIdentifierHashes,
    /// Bans that follow from the vehicle's restrictions; nearly always none.
    pub(super) export_bans: Vec<BanChange>,
    pub(super) snapshot: RecordColumns,
    pub(super) owner: Option<OwnerRecord>,
}

impl NewVehicleRow {
    /// Creates a row. Serialises the vehicle here, so that the single writer need not.
    pub(crate) fn new(
        context: &ChangeContext,
        number: u64,
        event: Uuid,
        vehicle: Vehicle,
        owner: Option<OwnerRecord>,
    ) -> Result<Self, storage::Error> {
        let snapshot = VehicleSnapshot::encode(&vehicle)?;
        let links = CrossTenantIdentifierHashes::for_vehicle(&context.tenant, &vehicle);
        let bans = vehicle.implied_bans().into_iter().collect();

        Ok(Self {
            number,
            event,
            state: vehicle.state,
            exporter: vehicle
                .transfer
                .map_or_default(|transfer| transfer.exporter),
            details: vehicle.details,
            party: vehicle.provenance.party,
            identifier_hashes: links,
            export_bans: bans,
            snapshot,
            owner,
        })
    }
}

/// Outcome of a row.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum RowOutcome {
    /// The row was stored by this call.
    Stored,
    /// The same row was stored by an earlier attempt of the same import.
    Known,
    /// The tenant has the VIN already.
    Taken,
}

/// Result of a registration.
pub(crate) struct RegistrationResult {
    /// One outcome per row, in order.
    pub(crate) outcomes: Vec<RowOutcome>,
    /// True if this is the answer of an earlier request with the same key.
    pub(crate) replayed: bool,
    /// First row of the import that is not answered.
    pub(crate) next_row: u64,
    /// Version of the vehicle that a single registration returns; above 1 if the same commit recorded an alarm.
    pub(crate) version: i64,
}

/// Stored answer of an idempotent registration.
#[derive(Serialize, Deserialize)]
#[serde(untagged)]
pub(super) enum StoredRegistrationResponse {
    Outcomes(Vec<RowOutcome>),
    /// One stored vehicle that was returned with a later version than its first.
    Version(i64),
    /// Older format: one stored vehicle.
    Whole(serde_json::Value),
}
