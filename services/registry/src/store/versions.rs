//! Versions of a vehicle: locks the current one, stores the next, and moves the old one into the history.

use sqlx::types::Json;
use tongguan_storage::{self as storage, Instant, Tx, execute, locking, on, outbox};
use tongguan_vocabulary::{Tenant, Vin};
use uuid::Uuid;

use super::conflict_flags::CrossTenantIdentifierHashes;
use super::identifier_hashes::tenant_scoped_identifier_hash;
use super::{ChangeContext, SELECT_VERSION, STREAM, VehicleSnapshot, state_column_value};
use crate::domain::{IdentifierKind, Vehicle, VehicleChange};
use crate::error::Error;

/// Stores a change that follows from the current request, such as an alarm on another vehicle, as an event of its own.
/// Returns the new version.
pub(super) async fn store_follow_up_change(
    tx: &mut Tx,
    context: &ChangeContext,
    event: Uuid,
    vehicle: &Vehicle,
    change: &VehicleChange,
) -> Result<Vehicle, Error> {
    let (after, event_kind) = vehicle.apply(change, context.at)?;
    let context = ChangeContext {
        event,
        ..context.clone()
    };
    write_version(tx, &context, &after, event_kind, change).await?;
    Ok(after)
}

/// Stores the next version of a vehicle and its event, and moves the version before into the history.
pub(super) async fn write_version(
    tx: &mut Tx,
    context: &ChangeContext,
    after: &Vehicle,
    event_kind: &str,
    change: &VehicleChange,
) -> Result<(), storage::Error> {
    let vin = after.details.vin;
    archive_version(tx, &context.tenant, vin, after.version - 1).await?;
    update_current_row(tx, context, after, event_kind, change).await?;

    let event = outbox::Event {
        id: context.event,
        tenant: context.tenant.clone(),
        stream: STREAM,
        aggregate: vin.as_str().to_owned(),
        kind: event_kind.to_owned(),
        payload: serde_json::json!({ "version": after.version }),
        at: context.at,
    };
    outbox::append(tx, &event).await?;
    Ok(())
}

/// Copies the current row into the history. It must have this version.
async fn archive_version(
    tx: &mut Tx,
    tenant: &Tenant,
    vin: Vin,
    version: i64,
) -> Result<(), storage::Error> {
    const ARCHIVE: &str = "\
        insert into vehicle_events (tenant_id, vin, version, kind, actor, reason, document, change, snapshot, packed, \
            recorded_at) \
        select tenant_id, vin, version, kind, actor, reason, document, change, snapshot, packed, recorded_at \
        from vehicles \
        where tenant_id = $1 and vin = $2 and version = $3";

    let archived = execute!(&mut *tx, |connection| sqlx::query(ARCHIVE)
        .bind(tenant.as_str())
        .bind(vin.as_str())
        .bind(version)
        .execute(&mut **connection))?;
    if archived == 0 {
        // Another writer stored a version since this one was read without a lock, so the transaction runs again.
        return Err(storage::Error::Contended(sqlx::Error::RowNotFound));
    }
    Ok(())
}

/// Overwrites the vehicle's row with its new version and the event that led to it, including the columns for filters and
/// duplicate searches.
async fn update_current_row(
    tx: &mut Tx,
    context: &ChangeContext,
    after: &Vehicle,
    event_kind: &str,
    change: &VehicleChange,
) -> Result<(), storage::Error> {
    const UPDATE: &str = "\
        update vehicles \
        set version = $3, state = $4, exporter = $5, category = $6, plate = $7, first_registered = $8, kind = $9, \
            actor = $10, reason = $11, document = $12, change = $13, snapshot = $14, recorded_at = $15, \
            living_engine = $16, living_battery = $17, engine_key = $18, battery_key = $19, plate_key = $20, \
            packed = $21, engine_link = $22, battery_link = $23, plate_link = $24, title_link = $25, \
            indexed_version = case when indexed_version = version then $3 else indexed_version end \
        where tenant_id = $1 and vin = $2";

    let tenant = context.tenant.as_str();
    let vin = after.details.vin;
    let exporter = after
        .transfer
        .as_ref()
        .map(|transfer| transfer.exporter.as_str());
    let change = serde_json::json!(change);
    let snapshot = VehicleSnapshot::encode(after)?;
    let links = CrossTenantIdentifierHashes::for_vehicle(&context.tenant, after);

    execute!(&mut *tx, |connection| sqlx::query(UPDATE)
        .bind(tenant)
        .bind(vin.as_str())
        .bind(after.version)
        .bind(state_column_value(after.state))
        .bind(exporter.unwrap_or_default())
        .bind(&after.details.category)
        .bind(&after.details.plate)
        .bind(after.details.first_registered.to_string())
        .bind(event_kind)
        .bind(&context.actor)
        .bind(&context.reason)
        .bind(&context.document)
        .bind(Json(&change))
        .bind(&snapshot.text)
        .bind(Instant(context.at))
        .bind(after.identifier_on_certificate(IdentifierKind::Engine))
        .bind(after.identifier_on_certificate(IdentifierKind::Battery))
        .bind(tenant_scoped_identifier_hash(
            tenant,
            after.identifier_on_certificate(IdentifierKind::Engine)
        ))
        .bind(tenant_scoped_identifier_hash(
            tenant,
            after.identifier_on_certificate(IdentifierKind::Battery)
        ))
        .bind(tenant_scoped_identifier_hash(tenant, &after.details.plate))
        .bind(snapshot.packed.as_slice())
        .bind(links.engine)
        .bind(links.battery)
        .bind(links.plate)
        .bind(links.title_number)
        .execute(&mut **connection))?;
    Ok(())
}

/// Locks and reads the row, so that changes of one vehicle run one after the other.
pub(super) async fn lock_vehicle(
    tx: &mut Tx,
    tenant: &Tenant,
    vin: Vin,
) -> Result<Option<Vehicle>, storage::Error> {
    let sql = locking!(
        tx,
        "select snapshot, packed from vehicles where tenant_id = $1 and vin = $2"
    );
    let row: Option<VehicleSnapshot> = on!(&mut *tx, |connection| sqlx::query_as(sql)
        .bind(tenant.as_str())
        .bind(vin.as_str())
        .fetch_optional(&mut **connection)
        .await)?;
    row.map(VehicleSnapshot::into_vehicle).transpose()
}

pub(super) async fn read_version(
    tx: &mut Tx,
    tenant: &Tenant,
    vin: Vin,
    version: i64,
) -> Result<Option<Vehicle>, storage::Error> {
    let row: Option<VehicleSnapshot> = on!(&mut *tx, |connection| sqlx::query_as(SELECT_VERSION)
        .bind(tenant.as_str())
        .bind(vin.as_str())
        .bind(version)
        .fetch_optional(&mut **connection)
        .await)?;
    row.map(VehicleSnapshot::into_vehicle).transpose()
}
