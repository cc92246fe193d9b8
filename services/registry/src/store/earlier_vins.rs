//! Finds the other VINs under which a tenant may have registered the same car, so that a fresh record does not shed its past.

use tongguan_storage::{self as storage, Tx, execute, on};
use tongguan_vocabulary::{Tenant, Vin};

use super::Store;
use super::conflict_flags::CrossTenantIdentifierHashes;
use crate::domain::Vehicle;

/// Remembers the engine number and the registration certificate number that a change takes from a vehicle.
pub(super) async fn remember_former_identifiers(
    tx: &mut Tx,
    tenant: &Tenant,
    before: &Vehicle,
    after: &Vehicle,
) -> storage::Result<()> {
    const INSERT: &str = "
        insert into former_identifiers (link, tenant_id, vin)
        values ($1, $2, $3)
        on conflict (link, tenant_id, vin) do nothing";

    let old = CrossTenantIdentifierHashes::for_vehicle(tenant, before);
    let new = CrossTenantIdentifierHashes::for_vehicle(tenant, after);
    for (old, new) in [
        (old.engine, new.engine),
        (old.title_number, new.title_number),
    ] {
        if let Some(link) = old.filter(|_| old != new) {
            execute!(&mut *tx, |connection| sqlx::query(INSERT)
                .bind(link)
                .bind(tenant.as_str())
                .bind(after.details.vin.as_str())
                .execute(&mut **connection))?;
        }
    }
    Ok(())
}

impl Store {
    /// The tenant's deregistered vehicles that had this vehicle's engine number or certificate number, and its other vehicles that
    /// had both. One number alone on a living vehicle is more often a typing error.
    pub(crate) async fn find_earlier_vins(
        &self,
        tenant: &Tenant,
        vehicle: &Vehicle,
    ) -> storage::Result<Vec<Vin>> {
        // Comparing the tenant as an expression makes the database use the indexes on the hashes.
        const SELECT: &str = "
            select shared.vin
            from (
                select vin, link from former_identifiers where link in ($3, $4) and tenant_id = $1
                union
                select vin, engine_link from vehicles where engine_link = $3 and tenant_id || '' = $1
                union
                select vin, title_link from vehicles where title_link = $4 and tenant_id || '' = $1
            ) as shared
            where shared.vin <> $2
            group by shared.vin
            having count(shared.link) > 1
                or (select v.state from vehicles v where v.tenant_id = $1 and v.vin = shared.vin) = 'Deregistered'
            order by shared.vin
            limit 20";

        let hashes = CrossTenantIdentifierHashes::for_vehicle(tenant, vehicle);
        let vins: Vec<String> = on!(&self.db, |pool| sqlx::query_scalar(SELECT)
            .bind(tenant.as_str())
            .bind(vehicle.details.vin.as_str())
            .bind(hashes.engine)
            .bind(hashes.title_number)
            .fetch_all(pool)
            .await)?;
        vins.iter()
            .map(|vin| {
                vin.parse()
                    .map_err(|error| storage::Error::corrupt("vehicles.vin", error))
            })
            .collect()
    }
}
