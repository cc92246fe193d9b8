//! SQL of the registry: current vehicles, their history, imports and owners.

mod change;
mod current_vehicles;
mod group;
mod keys;
mod owners;
mod read;
mod register;
mod registration;
mod shared;
mod snapshot;

use time::OffsetDateTime;
use tongguan_storage::{
    self as storage, Committer, Database, Form, Instant, ReadWorker, Reader, Vault, Writer,
};
use tongguan_vocabulary::{Ids, Tenant};
use uuid::Uuid;

use crate::domain::{State, Vehicle};
use crate::error::Error;

pub(crate) use change::ChangeCommand;
pub(crate) use current_vehicles::CurrentVehicles;
pub(crate) use group::Commands;
pub(crate) use owners::OwnerRecord;
pub(crate) use registration::{Key, Outcome, Registered, Registration, Row};
pub(crate) use storage::vault::{AccessRecord, VaultAccess};

use group::{Answer, Command};
use snapshot::Snapshot;

/// Name of the event stream of all vehicles.
pub(crate) const STREAM: &str = "vehicles";

/// Who changes a vehicle, when and why.
#[derive(Debug, Clone)]
pub(crate) struct Entry {
    pub(crate) tenant: Tenant,
    pub(crate) actor: String,
    pub(crate) reason: String,
    pub(crate) document: String,
    pub(crate) at: OffsetDateTime,
    /// Identity of the outbox event.
    pub(crate) event: Uuid,
    /// Storage format of the new version.
    pub(crate) form: Form,
}

/// Filter of a list; empty fields match everything.
#[derive(Debug, Clone, Default)]
pub(crate) struct Filter {
    pub(crate) state: Option<State>,
    pub(crate) exporter: String,
    pub(crate) category: String,
    pub(crate) plate: String,
    /// The first day, its month and its year; empty means any.
    pub(crate) registered_from: Vec<String>,
    pub(crate) registered_until: String,
}

/// One event of a vehicle's history.
#[derive(sqlx::FromRow)]
pub(crate) struct Event {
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
    snapshot: Snapshot,
    #[sqlx(try_from = "Instant")]
    pub(crate) recorded_at: OffsetDateTime,
}

impl Event {
    /// Sets the change of a registration, which is not stored, because the snapshot already contains the details.
    fn complete(mut self) -> Result<Self, storage::Error> {
        #[derive(serde::Deserialize)]
        struct Registered {
            details: serde_json::Value,
        }
        if self.change.is_null() {
            self.change = self.snapshot.read::<Registered>()?.details;
        }
        Ok(self)
    }
}

/// Access to the registry's tables.
#[derive(Clone)]
pub(crate) struct Store {
    db: Database,
    vault: Vault,
    writer: Writer<Commands>,
    reader: Reader<CurrentVehicles>,
    /// Storage format of new versions.
    pub(crate) form: Form,
}

impl Store {
    /// Creates the store, with the background tasks that write and read for it.
    pub(crate) fn new(
        db: Database,
        form: Form,
        vault: Vault,
        ids: Ids,
    ) -> (Self, Committer<Commands>, ReadWorker<CurrentVehicles>) {
        let commands = Commands {
            vault: vault.clone(),
            ids,
        };
        let (writer, committer) = Writer::new(&db, commands);
        let (reader, read_worker) = Reader::new(&db, CurrentVehicles);
        let store = Self {
            db,
            vault,
            writer,
            reader,
            form,
        };
        (store, committer, read_worker)
    }

    /// Stores new vehicles, with one result each. A VIN that the tenant already has is not stored again.
    pub(crate) async fn register(&self, registration: Registration) -> Result<Registered, Error> {
        let command = Command::Register(Box::new(registration));
        match self.writer.run(command).await? {
            Answer::Registered(registered) => Ok(registered),
            Answer::Changed(_) => Err(storage::Error::corrupt("writer", "unexpected type").into()),
        }
    }

    /// Applies a change to the latest version.
    pub(crate) async fn change(&self, command: ChangeCommand) -> Result<Vehicle, Error> {
        let command = Command::Change(Box::new(command));
        match self.writer.run(command).await? {
            Answer::Changed(vehicle) => Ok(*vehicle),
            Answer::Registered(_) => {
                Err(storage::Error::corrupt("writer", "unexpected type").into())
            }
        }
    }
}

/// Fingerprint of the owner for the idempotency key: detects another owner without containing personal data.
pub(crate) fn fingerprint(record: Option<&OwnerRecord>) -> &[u8] {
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
enum Remembered {
    Version(i64),
    /// Older format: the whole vehicle.
    Whole(Box<Vehicle>),
}

/// Reads a version of a vehicle.
const VERSION: &str = "select snapshot, packed from vehicles where tenant_id = $1 and vin = $2 and version = $3 \
                       union all select snapshot, packed from vehicle_events where tenant_id = $1 and vin = $2 and version = $3";

/// Value of a state in its database column.
fn column(state: State) -> &'static str {
    match state {
        State::Registered => "Registered",
        State::TransferPendingExport => "TransferPendingExport",
        State::Deregistered => "Deregistered",
    }
}
