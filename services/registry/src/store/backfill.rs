//! Enters the bans and the hashes of vehicles that an earlier release stored or changed.

use std::collections::BTreeSet;

use sqlx::types::Json;
use time::OffsetDateTime;
use tongguan_storage::{self as storage, Tx, execute, locking, on};
use tongguan_vocabulary::{Ids, Tenant, Vin};

use super::conflict_flags::CrossTenantIdentifierHashes;
use super::{ChangeContext, Store, VehicleSnapshot, WriteCommand, export_bans, parse_tenant};
use crate::domain::{BanChange, BanOwner, DeregistrationReason, Vehicle, VehicleState};
use crate::error::Error;

/// Vehicles in one commit; few, because other writes wait for it.
pub(super) const VEHICLES_PER_STEP: usize = 200;

/// One step of the backfill.
pub(crate) struct BackfillStep {
    /// A restriction in the tenant of an authority counts as recorded by that authority.
    pub(crate) authorities: Vec<Tenant>,
    pub(crate) at: OffsetDateTime,
}

#[derive(sqlx::FromRow)]
struct UnindexedVehicleRow {
    tenant_id: String,
    actor: String,
    #[sqlx(flatten)]
    snapshot: VehicleSnapshot,
    bars: i64,
}

impl Store {
    /// Runs one step; returns the number of vehicles in it, which is 0 if none is left.
    pub(crate) async fn run_backfill_step(&self, step: BackfillStep) -> Result<usize, Error> {
        const FIRST: &str = "\
            select vin \
            from vehicles \
            where indexed_version <> version \
            order by vin \
            limit 1";

        let first: Option<String> = on!(&self.db, |pool| sqlx::query_scalar(FIRST)
            .fetch_optional(pool)
            .await)?;
        if first.is_none() {
            return Ok(0);
        }
        self.write_and_count_changes(WriteCommand::Backfill(step))
            .await
    }
}

/// Processes the next vehicles that an earlier release stored or changed: stores their identifier hashes, and imposes or
/// lifts bans to match their restrictions. Returns the number of vehicles.
pub(super) async fn backfill_vehicles(
    ids: &Ids,
    tx: &mut Tx,
    step: &BackfillStep,
) -> Result<usize, Error> {
    let pending = locking!(
        tx,
        "select v.tenant_id, v.actor, v.snapshot, v.packed, \
         (select count(b.vin) from bars b where b.vin = v.vin and b.lifted_at is null) as bars \
         from vehicles v where indexed_version <> version order by vin, tenant_id limit $1"
    );
    let rows: Vec<UnindexedVehicleRow> = on!(&mut *tx, |connection| sqlx::query_as(pending)
        .bind(VEHICLES_PER_STEP as i64)
        .fetch_all(&mut **connection)
        .await)?;

    let count = rows.len();
    for row in rows {
        let vehicle = row.snapshot.into_vehicle()?;
        let vin = vehicle.details.vin;
        let context = ChangeContext {
            tenant: parse_tenant(&row.tenant_id)?,
            actor: row.actor,
            party: None,
            reason: "marked before the register of bars existed".to_owned(),
            document: String::new(),
            at: step.at,
            event: ids.next(),
        };
        store_identifier_hashes(tx, &context.tenant, &vehicle).await?;

        let expected = expected_export_bans(tx, step, &context.tenant, &vehicle).await?;
        let mut changes = Vec::new();
        // Lift the tenant's own bans that the vehicle's restrictions no longer imply.
        if row.bars > 0 {
            let active_bans = export_bans::read_active_bans(tx, &context.tenant, vin).await?;
            changes = active_bans
                .iter()
                .filter_map(|ban| ban.lifting_if_imposed_by_tenant(&context.tenant))
                .filter(|lifting| {
                    !expected
                        .iter()
                        .any(|ban| ban.clone().into_lift_request() == *lifting)
                })
                .collect();
        }
        changes.extend(expected);

        let applied = export_bans::apply_ban_changes(ids, tx, &context, vin, changes).await?;
        let informed = std::slice::from_ref(&context.tenant);
        export_bans::notify_tenants_with_vin(ids, tx, &context, vin, &applied, informed).await?;
    }
    Ok(count)
}

async fn store_identifier_hashes(
    tx: &mut Tx,
    tenant: &Tenant,
    vehicle: &Vehicle,
) -> storage::Result<()> {
    const UPDATE: &str = "\
        update vehicles \
        set engine_link = $3, battery_link = $4, plate_link = $5, title_link = $6, indexed_version = version \
        where tenant_id = $1 and vin = $2";

    let links = CrossTenantIdentifierHashes::for_vehicle(tenant, vehicle);
    execute!(&mut *tx, |connection| sqlx::query(UPDATE)
        .bind(tenant.as_str())
        .bind(vehicle.details.vin.as_str())
        .bind(links.engine)
        .bind(links.battery)
        .bind(links.plate)
        .bind(links.title_number)
        .execute(&mut **connection))?;
    Ok(())
}

/// The bans that follow from the vehicle's restrictions and its deregistration.
async fn expected_export_bans(
    tx: &mut Tx,
    step: &BackfillStep,
    tenant: &Tenant,
    vehicle: &Vehicle,
) -> storage::Result<BTreeSet<BanChange>> {
    let mut expected = vehicle.implied_bans();

    // Older releases did not record who wrote a vehicle. If it is in an authority's tenant, its bans count as that
    // authority's.
    if vehicle.provenance.registered_by.is_unknown() && step.authorities.contains(tenant) {
        let of_authority = |ban| BanChange {
            owner: BanOwner::Authority,
            ..ban
        };
        expected = expected.into_iter().map(of_authority).collect();
    }

    if vehicle.state == VehicleState::Deregistered {
        let reason = read_deregistration_reason(tx, tenant, vehicle.details.vin).await?;
        let owner = BanOwner::for_caller(vehicle.is_deregistered_by_authority());
        expected.extend(reason.and_then(|reason| BanChange::for_deregistration(reason, owner)));
    }
    Ok(expected)
}

/// The reason of the latest deregistration, which only its event has.
async fn read_deregistration_reason(
    tx: &mut Tx,
    tenant: &Tenant,
    vin: Vin,
) -> storage::Result<Option<DeregistrationReason>> {
    const READ: &str = "\
        select change \
        from ( \
            select change, version \
            from vehicles \
            where tenant_id = $1 and vin = $2 and kind = 'DEREGISTERED' \
            union all \
            select change, version \
            from vehicle_events \
            where tenant_id = $1 and vin = $2 and kind = 'DEREGISTERED' ) as deregistrations \
        order by version desc \
        limit 1";

    let change: Option<Json<serde_json::Value>> =
        on!(&mut *tx, |connection| sqlx::query_scalar(READ)
            .bind(tenant.as_str())
            .bind(vin.as_str())
            .fetch_optional(&mut **connection)
            .await)?;
    let reason = change
        .as_ref()
        .and_then(|change| change["Deregister"]["reason"].as_str());
    Ok(reason.and_then(DeregistrationReason::from_code))
}
