//! Changes one vehicle: moves the old version into the history and stores the new one.

use sqlx::types::Json;
use tongguan_storage::{
    self as storage, IdempotentRequest, Instant, Tx, Vault, execute, locking, on, outbox,
};
use tongguan_vocabulary::{Ids, Tenant, Vin};
use uuid::Uuid;

use super::keys::mark_hash;
use super::{Entry, OwnerRecord, Remembered, STREAM, Snapshot, VERSION, column, owners, shared};
use crate::domain::{Change, Mark, MarkKind, Permissions, State, Vehicle};
use crate::error::Error;

/// A requested change.
pub(crate) struct ChangeCommand {
    pub(crate) once: IdempotentRequest,
    pub(crate) entry: Entry,
    pub(crate) vin: Vin,
    /// Expected etag; empty if any version will do.
    pub(crate) etag: String,
    pub(crate) change: Change,
    pub(crate) permissions: Permissions,
    pub(crate) owner: Option<OwnerRecord>,
    /// Event id for another vehicle, if the change contradicts that vehicle.
    pub(crate) other_event: Uuid,
}

pub(super) async fn run(
    vault: &Vault,
    ids: &Ids,
    tx: &mut Tx,
    command: &ChangeCommand,
) -> Result<Vehicle, Error> {
    let (entry, vin) = (&command.entry, command.vin);
    match command.once.replay(tx).await? {
        Some(Remembered::Whole(vehicle)) => return Ok(*vehicle),
        Some(Remembered::Version(version)) => {
            let vehicle = version_of(tx, &entry.tenant, vin, version).await?;
            return vehicle.ok_or(Error::VehicleNotFound(vin));
        }
        None => {}
    }
    let before = lock(tx, &entry.tenant, vin)
        .await?
        .ok_or(Error::VehicleNotFound(vin))?;
    if !command.etag.is_empty() && command.etag != before.etag() {
        return Err(Error::EtagMismatch {
            asked: command.etag.clone(),
            now: before.etag(),
        });
    }
    let (after, happened) = before.apply_by(&command.permissions, &command.change, entry.at)?;
    write(tx, entry, &after, happened, &command.change).await?;
    let after = shared::update_alarms(ids, tx, entry, &before, after).await?;
    if let Change::Identify { mark, .. } = &command.change {
        record_second_identity(tx, command, mark).await?;
    }
    if let Some(record) = &command.owner {
        owners::insert(vault, tx, entry, vin, after.version, record).await?;
    }
    let remembered = Remembered::Version(after.version);
    command.once.remember(tx, &remembered).await?;
    Ok(after)
}

/// A newly stamped VIN can belong to another vehicle. That vehicle then gets a second identity, which is an alarm.
async fn record_second_identity(
    tx: &mut Tx,
    command: &ChangeCommand,
    mark: &Mark,
) -> Result<(), Error> {
    let entry = &command.entry;
    let stamped = mark.value.parse::<Vin>().ok();
    let other = stamped.filter(|vin| mark.kind == MarkKind::StampedVin && *vin != command.vin);
    let Some(other) = other else { return Ok(()) };
    let existing = lock(tx, &entry.tenant, other).await?;
    // A deregistered vehicle takes no more changes, so nothing contradicts it.
    if let Some(existing) = existing.filter(|one| one.state != State::Deregistered) {
        let mark = Mark {
            value: command.vin.as_str().to_owned(),
            ..mark.clone()
        };
        let contradicted = Change::Contradict { marks: vec![mark] };
        store_derived_change(tx, entry, command.other_event, &existing, &contradicted).await?;
    }
    Ok(())
}

/// Stores a change that follows from the request in `entry`, as an event of its own.
pub(super) async fn store_derived_change(
    tx: &mut Tx,
    entry: &Entry,
    event: Uuid,
    vehicle: &Vehicle,
    change: &Change,
) -> Result<Vehicle, Error> {
    let (after, happened) = vehicle.apply(change, entry.at)?;
    let entry = Entry {
        event,
        ..entry.clone()
    };
    write(tx, &entry, &after, happened, change).await?;
    Ok(after)
}

/// Stores the next version of a vehicle and its event, and moves the version before into the history.
async fn write(
    tx: &mut Tx,
    entry: &Entry,
    after: &Vehicle,
    happened: &str,
    change: &Change,
) -> Result<(), storage::Error> {
    const KEEP: &str = "insert into vehicle_events (tenant_id, vin, version, kind, actor, reason, document, change, snapshot, packed, recorded_at) \
                           select tenant_id, vin, version, kind, actor, reason, document, change, snapshot, packed, recorded_at from vehicles \
                           where tenant_id = $1 and vin = $2 and version = $3";
    const UPDATE: &str = "update vehicles set version = $3, state = $4, exporter = $5, category = $6, plate = $7, first_registered = $8, \
                          kind = $9, actor = $10, reason = $11, document = $12, change = $13, snapshot = $14, recorded_at = $15, \
                          living_engine = $16, living_battery = $17, engine_key = $18, battery_key = $19, plate_key = $20, packed = $21 \
                          where tenant_id = $1 and vin = $2";
    let (tenant, vin) = (entry.tenant.as_str(), after.details.vin);
    let kept = execute!(&mut *tx, |c| sqlx::query(KEEP)
        .bind(tenant)
        .bind(vin.as_str())
        .bind(after.version - 1)
        .execute(&mut **c))?;
    if kept == 0 {
        // Another writer stored a version since this one was read without a lock, so the transaction runs again.
        return Err(storage::Error::Contended(sqlx::Error::RowNotFound));
    }
    let exporter = after
        .transfer
        .as_ref()
        .map(|transfer| transfer.exporter.as_str());
    let change = serde_json::json!(change);
    let snapshot = Snapshot::record(entry.form, after)?;
    execute!(&mut *tx, |c| sqlx::query(UPDATE)
        .bind(tenant)
        .bind(vin.as_str())
        .bind(after.version)
        .bind(column(after.state))
        .bind(exporter.unwrap_or_default())
        .bind(&after.details.category)
        .bind(&after.details.plate)
        .bind(after.details.first_registered.to_string())
        .bind(happened)
        .bind(&entry.actor)
        .bind(&entry.reason)
        .bind(&entry.document)
        .bind(Json(&change))
        .bind(&snapshot.text)
        .bind(Instant(entry.at))
        .bind(after.certificate_mark(MarkKind::Engine))
        .bind(after.certificate_mark(MarkKind::Battery))
        .bind(mark_hash(tenant, after.certificate_mark(MarkKind::Engine)))
        .bind(mark_hash(tenant, after.certificate_mark(MarkKind::Battery)))
        .bind(mark_hash(tenant, &after.details.plate))
        .bind(snapshot.packed.as_deref())
        .execute(&mut **c))?;
    let event = outbox::Event {
        id: entry.event,
        tenant: entry.tenant.clone(),
        stream: STREAM,
        aggregate: vin.as_str().to_owned(),
        kind: happened.to_owned(),
        payload: serde_json::json!({ "version": after.version }),
        at: entry.at,
    };
    outbox::append(tx, &event).await?;
    Ok(())
}

/// Locks and reads the row, so that changes of one vehicle run one after the other.
pub(super) async fn lock(
    tx: &mut Tx,
    tenant: &Tenant,
    vin: Vin,
) -> Result<Option<Vehicle>, storage::Error> {
    let read = locking!(
        tx,
        "select snapshot, packed from vehicles where tenant_id = $1 and vin = $2"
    );
    let row: Option<Snapshot> = on!(&mut *tx, |c| sqlx::query_as(read)
        .bind(tenant.as_str())
        .bind(vin.as_str())
        .fetch_optional(&mut **c)
        .await)?;
    row.map(Snapshot::vehicle).transpose()
}

async fn version_of(
    tx: &mut Tx,
    tenant: &Tenant,
    vin: Vin,
    version: i64,
) -> Result<Option<Vehicle>, storage::Error> {
    let row: Option<Snapshot> = on!(&mut *tx, |c| sqlx::query_as(VERSION)
        .bind(tenant.as_str())
        .bind(vin.as_str())
        .bind(version)
        .fetch_optional(&mut **c)
        .await)?;
    row.map(Snapshot::vehicle).transpose()
}
