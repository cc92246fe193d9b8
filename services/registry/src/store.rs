//! SQL of the registry: current vehicles, their history, imports and owners.

mod backfill;
mod change;
mod conflict_flags;
mod current_vehicles;
mod duplicate_identifiers;
mod earlier_vins;
mod export_bans;
mod group_commit;
mod identifier_hashes;
mod mandates;
mod officer_accesses;
mod owners;
mod read;
mod register;
mod registration;
mod snapshot;
mod versions;

use time::OffsetDateTime;
use tongguan_storage::{
    self as storage, Committer, Database, Instant, ReadWorker, Reader, Vault, Writer,
};
use tongguan_vocabulary::{Ids, Tenant};
use uuid::Uuid;

use crate::domain::{Party, Provenance, Transfer, Vehicle, VehicleParties, VehicleState};
use crate::error::Error;

pub(crate) use backfill::BackfillStep;
pub(crate) use change::{ChangeCommand, ChangeOutcome};
pub(crate) use conflict_flags::VehicleWithConflictFlags;
pub(crate) use current_vehicles::VehicleBatchReader;
pub(crate) use export_bans::{BanCommand, BanRequest};
pub(crate) use group_commit::VehicleWriter;
pub(crate) use mandates::CaseMandate;
pub(crate) use officer_accesses::{AccessedVehicles, OfficerAccess, list_accessed_vins};
pub(crate) use owners::OwnerRecord;
pub(crate) use registration::{
    NewVehicleRow, Registration, RegistrationDedupKey, RegistrationResult, RowOutcome,
};
pub(crate) use storage::vault::{AccessRecord, VaultAccess};

use group_commit::{WriteCommand, WriteResult};
use snapshot::VehicleSnapshot;

/// Name of the event stream of all vehicles.
pub(crate) const STREAM: &str = "vehicles";

/// Who changes a vehicle, when and why.
#[derive(Debug, Clone)]
pub(crate) struct ChangeContext {
    pub(crate) tenant: Tenant,
    pub(crate) actor: String,
    /// The party that makes the change; `None` if the caller acts for the whole tenant.
    pub(crate) party: Option<Party>,
    pub(crate) reason: String,
    pub(crate) document: String,
    pub(crate) at: OffsetDateTime,
    /// Identity of the outbox event.
    pub(crate) event: Uuid,
}

impl ChangeContext {
    /// The same context for an event of another vehicle or tenant.
    fn for_other_event(&self, tenant: &Tenant, event: Uuid) -> Self {
        Self {
            tenant: tenant.clone(),
            event,
            ..self.clone()
        }
    }
}

/// Filter of a list; empty fields match everything. Page tokens are bound to its debug output, so its names must stay.
#[derive(Debug, Clone, Default)]
pub(crate) struct Filter {
    pub(crate) state: Option<VehicleState>,
    pub(crate) exporter: String,
    pub(crate) category: String,
    pub(crate) plate: String,
    /// The first day, its month and its year; empty means any.
    pub(crate) registered_from: Vec<String>,
    pub(crate) registered_until: String,
}

/// One event of a vehicle's history.
#[derive(sqlx::FromRow)]
pub(crate) struct VehicleEvent {
    pub(crate) vin: String,
    pub(crate) version: i64,
    pub(crate) kind: String,
    pub(crate) actor: String,
    pub(crate) reason: String,
    pub(crate) document: String,
    /// The change; for a registration, all details.
    #[sqlx(json)]
    pub(crate) change: serde_json::Value,
    #[sqlx(flatten)]
    snapshot: VehicleSnapshot,
    #[sqlx(try_from = "Instant")]
    pub(crate) recorded_at: OffsetDateTime,
    #[sqlx(skip)]
    pub(crate) ownership: VehicleOwnership,
}

/// The fields of a vehicle that say whose it is.
#[derive(Default)]
pub(crate) struct VehicleOwnership {
    transfer: Option<Transfer>,
    pub(crate) provenance: Provenance,
}

impl VehicleOwnership {
    pub(crate) fn parties(&self) -> VehicleParties<'_> {
        VehicleParties::new(self.transfer.as_ref(), &self.provenance)
    }
}

impl VehicleEvent {
    /// Fills in what the event's own columns lack, from the stored vehicle: whose it was, and for a registration its
    /// details.
    fn fill_from_vehicle_snapshot(mut self) -> Result<Self, storage::Error> {
        #[derive(serde::Deserialize)]
        struct SnapshotFields {
            details: serde_json::Value,
            transfer: Option<Transfer>,
            #[serde(default)]
            provenance: Provenance,
        }

        let fields: SnapshotFields = self.snapshot.decode()?;
        if self.change.is_null() {
            self.change = fields.details;
        }
        self.ownership = VehicleOwnership {
            transfer: fields.transfer,
            provenance: fields.provenance,
        };
        Ok(self)
    }
}

/// Access to the registry's tables.
#[derive(Clone)]
pub(crate) struct Store {
    db: Database,
    vault: Vault,
    writer: Writer<VehicleWriter>,
    reader: Reader<VehicleBatchReader>,
}

impl Store {
    /// Creates the store, with the background tasks that write and read for it.
    pub(crate) fn new(
        db: Database,
        vault: Vault,
        ids: Ids,
    ) -> (
        Self,
        Committer<VehicleWriter>,
        ReadWorker<VehicleBatchReader>,
    ) {
        let commands = VehicleWriter {
            vault: vault.clone(),
            ids,
        };

        let (writer, committer) = Writer::new(&db, commands);
        let (reader, read_worker) = Reader::new(&db, VehicleBatchReader);
        let store = Self {
            db,
            vault,
            writer,
            reader,
        };
        (store, committer, read_worker)
    }

    pub(crate) async fn has_lost_data(&self) -> Result<bool, tongguan_storage::Error> {
        tongguan_storage::losses::has_any(&self.db).await
    }

    /// Stores new vehicles, with one result each. A VIN that the tenant already has is not stored again.
    pub(crate) async fn register_vehicles(
        &self,
        registration: Registration,
    ) -> Result<RegistrationResult, Error> {
        let command = WriteCommand::Register(Box::new(registration));
        match self.writer.run(command).await? {
            WriteResult::Registered(registered) => Ok(registered),
            _ => Err(unexpected_result_error()),
        }
    }

    /// Applies a change to the latest version.
    pub(crate) async fn change_vehicle(
        &self,
        command: ChangeCommand,
    ) -> Result<ChangeOutcome, Error> {
        let command = WriteCommand::Change(Box::new(command));
        match self.writer.run(command).await? {
            WriteResult::Changed(changed) => Ok(*changed),
            _ => Err(unexpected_result_error()),
        }
    }

    /// Enters and lifts bans; returns how many changed.
    pub(crate) async fn change_export_bans(&self, command: BanCommand) -> Result<usize, Error> {
        self.write_and_count_changes(WriteCommand::Bars(Box::new(command)))
            .await
    }

    async fn write_and_count_changes(&self, command: WriteCommand) -> Result<usize, Error> {
        match self.writer.run(command).await? {
            WriteResult::Counted(count) => Ok(count),
            _ => Err(unexpected_result_error()),
        }
    }
}

fn unexpected_result_error() -> Error {
    storage::Error::corrupt("writer", "unexpected type").into()
}

fn parse_tenant(name: &str) -> Result<Tenant, storage::Error> {
    name.parse()
        .map_err(|error| storage::Error::corrupt("vehicles.tenant_id", error))
}

/// Values of the columns `party` and `party_role`.
fn party_column_values(party: Option<&Party>) -> [&str; 2] {
    party.map_or(["", ""], |party| [&party.code, party.role.as_str()])
}

/// Fingerprint of the owner for the idempotency key: detects another owner without containing personal data.
pub(crate) fn owner_fingerprint(record: Option<&OwnerRecord>) -> &[u8] {
    record.map_or(&[], |record| record.fingerprint.as_slice())
}

impl Vehicle {
    /// Opaque version that callers send back.
    pub(crate) fn etag(&self) -> String {
        format!("v{}", self.version)
    }
}

/// Stored answer of an idempotent change: the version that it returned.
#[derive(serde::Serialize, serde::Deserialize)]
#[serde(untagged)]
enum StoredChangeResponse {
    Version(i64),
    /// Older format: the whole vehicle.
    Whole(Box<Vehicle>),
    /// An authority changed the record of this tenant.
    Elsewhere {
        tenant: String,
        version: i64,
    },
    /// An authority marked a VIN without changing a record.
    OnlyBars {
        marked_at: OffsetDateTime,
    },
}

/// Reads a version of a vehicle.
const SELECT_VERSION: &str = "\
    select snapshot, packed \
    from vehicles \
    where tenant_id = $1 and vin = $2 and version = $3 \
    union all \
    select snapshot, packed \
    from vehicle_events \
    where tenant_id = $1 and vin = $2 and version = $3";

/// Value of a state in its database column.
fn state_column_value(state: VehicleState) -> &'static str {
    match state {
        VehicleState::Registered => "Registered",
        VehicleState::TransferPendingExport => "TransferPendingExport",
        VehicleState::Deregistered => "Deregistered",
    }
}
