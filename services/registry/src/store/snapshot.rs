//! The two columns that hold a version of a vehicle: JSON text, or a packed record.

use serde::de::DeserializeOwned;
use sqlx::types::{Json, JsonRawValue};
use tongguan_storage::packed::decode_packed_or_json;
use tongguan_storage::{self as storage, Dictionary, RecordColumns};

use crate::domain::Vehicle;

/// A version of a vehicle as it was read, not decoded yet. Queries select `snapshot, packed`.
#[derive(sqlx::FromRow)]
pub(crate) struct VehicleSnapshot {
    snapshot: Json<Box<JsonRawValue>>,
    packed: Option<Vec<u8>>,
}

impl VehicleSnapshot {
    /// The column values for a vehicle.
    pub(super) fn encode(vehicle: &Vehicle) -> storage::Result<RecordColumns> {
        RecordColumns::encode(Dictionary::Vehicle, vehicle)
    }

    pub(super) fn into_vehicle(self) -> storage::Result<Vehicle> {
        self.decode()
    }

    /// Decodes the vehicle, or those of its fields that `T` has.
    pub(super) fn decode<T: DeserializeOwned>(&self) -> storage::Result<T> {
        const COLUMN: &str = "vehicles.snapshot";

        decode_packed_or_json(COLUMN, self.packed.as_deref(), Some(self.snapshot.get()))?
            .ok_or_else(|| storage::Error::corrupt(COLUMN, "it is empty"))
    }
}
