//! Finds out, in the query that reads a vehicle, whether the register or other tenants have anything about it.
//!
//! Nothing is written when an identifier turns up in a second tenant, so a bulk registration needs no statement for it.
//!
//! Migration 0140 refers to this file by its former name, `store/links.rs`.

use std::collections::HashMap;
use std::sync::LazyLock;

use tongguan_storage::{self as storage, Tx, build_query, chunks, on};
use tongguan_vocabulary::evidence::normalise_identifier;
use tongguan_vocabulary::{Tenant, Vin};

use super::{Store, VehicleSnapshot, parse_tenant};
use crate::domain::{CrossTenantDuplicates, IdentifierKind, Vehicle};

/// Shorter texts, such as 无 or N/A, stand for a missing identifier.
const MIN_IDENTIFIER_CHARS: usize = 5;

/// The tenants that have a VIN. The record that is pending export, or else was changed last, comes first.
const SELECT_TENANTS_WITH_VIN: &str = "\
    select tenant_id \
    from vehicles \
    where vin = $1 and tenant_id not like 'sandbox-%' \
    order by case when state = 'TransferPendingExport' then 0 else 1 end, recorded_at desc, tenant_id";

/// The columns of a [`VehicleRowWithConflictFlags`], for the table `vehicles v`.
pub(super) static VEHICLE_COLUMNS_WITH_FLAGS: LazyLock<String> = LazyLock::new(|| {
    // With a range and an order, PostgreSQL uses the index whatever its statistics say.
    let shared = |column: &str, condition: &str| {
        format!(
            "(select o.{column} from vehicles o \
              where o.{column} >= v.{column} and o.{column} <= v.{column} \
              and o.tenant_id <> v.tenant_id and o.vin <> v.vin{condition} \
              order by o.{column} limit 1) is not null"
        )
    };

    // The bar of an identifier is a subquery. With a join, PostgreSQL may go through all standing bars for each vehicle.
    format!(
        "v.snapshot, v.packed, \
         (select count(b.vin) from bars b where b.vin = v.vin and b.lifted_at is null) as bars, \
         (select count(o.vin) from vehicles o where o.vin = v.vin) as records, \
         exists (select 1 from barred_identifiers i \
                 where i.link in (v.engine_link, v.battery_link, v.plate_link, v.title_link) \
                 and v.vin <> (select b.vin from bars b where b.id = i.bar_id and b.lifted_at is null) \
                ) as has_barred_identifier, \
         ((select count(f.vin) from former_identifiers f \
           where f.link in (v.engine_link, v.title_link) and f.tenant_id = v.tenant_id and f.vin <> v.vin) > 0 \
          or (select o.title_link from vehicles o \
              where o.title_link >= v.title_link and o.title_link <= v.title_link and o.vin <> v.vin \
              order by o.title_link limit 1) is not null \
         ) as may_have_earlier_vins, \
         {} as engine, {} as battery, {} as plate, {} as title_number",
        shared("engine_link", ""),
        shared("battery_link", ""),
        shared("plate_link", " and o.plate <> ''"),
        shared("title_link", ""),
    )
});

/// The row of a vehicle, with the counts and flags of bans and other tenants' records that concern it.
#[expect(
    clippy::struct_excessive_bools,
    reason = "the identifiers are independent of each other"
)]
#[derive(sqlx::FromRow)]
pub(crate) struct VehicleRowWithConflictFlags {
    #[sqlx(flatten)]
    snapshot: VehicleSnapshot,
    bars: i64,
    records: i64,
    has_barred_identifier: bool,
    may_have_earlier_vins: bool,
    engine: bool,
    battery: bool,
    plate: bool,
    title_number: bool,
}

/// A vehicle with flags that say whether bans or other tenants' records must be read for it.
#[expect(
    clippy::struct_excessive_bools,
    reason = "the flags are independent of each other"
)]
#[derive(Clone)]
pub(crate) struct VehicleWithConflictFlags {
    pub(crate) vehicle: Vehicle,
    /// False if no register has a standing bar against the VIN.
    pub(crate) may_be_banned: bool,
    /// False if no other tenant has the VIN.
    pub(crate) may_be_in_other_tenants: bool,
    /// True if a vehicle with another VIN had one of this vehicle's identifiers when it got a standing bar.
    pub(crate) has_barred_identifier: bool,
    /// False if no other vehicle has its certificate number, or had that or its engine number.
    pub(crate) may_have_earlier_vins: bool,
    pub(crate) shared: CrossTenantDuplicates,
}

impl VehicleRowWithConflictFlags {
    pub(super) fn decode(self) -> storage::Result<VehicleWithConflictFlags> {
        Ok(VehicleWithConflictFlags {
            vehicle: self.snapshot.into_vehicle()?,
            may_be_banned: self.bars > 0,
            may_be_in_other_tenants: self.records > 1,
            has_barred_identifier: self.has_barred_identifier,
            may_have_earlier_vins: self.may_have_earlier_vins,
            shared: CrossTenantDuplicates {
                engine: self.engine,
                battery: self.battery,
                plate: self.plate,
                title_number: self.title_number,
            },
        })
    }
}

/// Hashes of the identifiers by which a vehicle is compared across tenants.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct CrossTenantIdentifierHashes {
    pub(super) engine: Option<i64>,
    pub(super) battery: Option<i64>,
    pub(super) plate: Option<i64>,
    pub(super) title_number: Option<i64>,
}

impl CrossTenantIdentifierHashes {
    /// Hashes the identifiers by which the vehicle is compared with other tenants'. A sandbox's vehicles are never
    /// compared, and get none.
    pub(super) fn for_vehicle(tenant: &Tenant, vehicle: &Vehicle) -> Self {
        if tenant.is_sandbox() {
            return Self::default();
        }

        // Each maker numbers its engines independently.
        let maker = vehicle.details.vin.wmi();
        Self {
            engine: cross_tenant_identifier_hash(
                maker,
                vehicle.identifier_on_certificate(IdentifierKind::Engine),
            ),
            battery: cross_tenant_identifier_hash(
                "",
                vehicle.identifier_on_certificate(IdentifierKind::Battery),
            ),
            plate: cross_tenant_identifier_hash("", vehicle.current_or_last_plate()),
            title_number: cross_tenant_identifier_hash("", &vehicle.details.certificate_number),
        }
    }
}

/// Hashes a normalised identifier with 64-bit FNV-1a; `None` if it is too short to be a real one. The hashes are stored, so
/// the function must never change.
fn cross_tenant_identifier_hash(prefix: &str, identifier: &str) -> Option<i64> {
    const OFFSET_BASIS: u64 = 0xcbf2_9ce4_8422_2325;
    const PRIME: u64 = 0x0100_0000_01b3;

    let identifier = normalise_identifier(identifier);
    if identifier.chars().count() < MIN_IDENTIFIER_CHARS {
        return None;
    }

    let bytes = prefix.bytes().chain(identifier.bytes());
    let sum = bytes.fold(OFFSET_BASIS, |sum, byte| {
        (sum ^ u64::from(byte)).wrapping_mul(PRIME)
    });
    Some(sum.cast_signed())
}

/// The tenants that have a VIN and share a register with `tenant`.
pub(super) async fn find_tenants_with_vin(
    tx: &mut Tx,
    tenant: &Tenant,
    vin: Vin,
) -> storage::Result<Vec<Tenant>> {
    if tenant.is_sandbox() {
        return Ok(vec![tenant.clone()]);
    }

    let names: Vec<String> = on!(&mut *tx, |connection| sqlx::query_scalar(
        SELECT_TENANTS_WITH_VIN
    )
    .bind(vin.as_str())
    .fetch_all(&mut **connection)
    .await)?;
    names.iter().map(|name| parse_tenant(name)).collect()
}

impl Store {
    /// The tenants that have a VIN, without sandboxes. The most relevant record comes first.
    pub(crate) async fn find_tenants_with_vin(&self, vin: Vin) -> storage::Result<Vec<Tenant>> {
        let names: Vec<String> = on!(&self.db, |pool| sqlx::query_scalar(SELECT_TENANTS_WITH_VIN)
            .bind(vin.as_str())
            .fetch_all(pool)
            .await)?;
        names.iter().map(|name| parse_tenant(name)).collect()
    }

    /// Other tenants' records of these VINs. A sandbox has none.
    pub(crate) async fn find_vehicles_in_other_tenants(
        &self,
        tenant: &Tenant,
        vins: &[Vin],
    ) -> storage::Result<HashMap<Vin, Vec<Vehicle>>> {
        let mut records: HashMap<Vin, Vec<Vehicle>> = HashMap::new();
        if tenant.is_sandbox() {
            return Ok(records);
        }

        for chunk in chunks(vins) {
            let rows: Vec<VehicleSnapshot> = build_query!(
                &self.db,
                "select snapshot, packed from vehicles where tenant_id not like 'sandbox-%' and tenant_id <> ",
                |query| {
                    query.push_bind(tenant.as_str()).push(" and vin in (");
                    storage::push_list(&mut query, chunk.iter().map(Vin::as_str));
                    query.push(" order by vin, tenant_id");
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;
            for row in rows {
                let vehicle = row.into_vehicle()?;
                records
                    .entry(vehicle.details.vin)
                    .or_default()
                    .push(vehicle);
            }
        }
        Ok(records)
    }
}

#[cfg(test)]
mod tests {
    use tongguan_testkit::databases;

    use super::*;

    #[tokio::test]
    async fn cross_tenant_comparison_on_sqlite_needs_no_table_scan() {
        let db = databases::sqlite(&crate::migrations()).await;

        let plan: Vec<(i64, i64, i64, String)> = build_query!(
            &db,
            "explain query plan select ",
            |query| {
                query.push(VEHICLE_COLUMNS_WITH_FLAGS.as_str());
                query.push(" from vehicles v where tenant_id = 'acme' and vin = 'X'");
            },
            |pool| query.build_query_as().fetch_all(pool).await
        )
        .unwrap();

        let steps: Vec<&str> = plan.iter().map(|(.., step)| step.as_str()).collect();
        let searches = steps.iter().filter(|step| step.starts_with("SEARCH"));
        assert_eq!(searches.count(), 11, "{steps:?}");
        assert!(
            !steps.iter().any(|step| step.starts_with("SCAN")),
            "{steps:?}"
        );
    }

    #[test]
    fn identifier_hash_is_fnv_1a_of_the_normalised_value() {
        assert_eq!(
            cross_tenant_identifier_hash("foo", "ｂ-a r12"),
            cross_tenant_identifier_hash("foo", "BAR12")
        );
        assert_eq!(
            cross_tenant_identifier_hash("", "12345"),
            Some(0xe575_e888_3c0f_89f8_u64.cast_signed())
        );
        assert_eq!(cross_tenant_identifier_hash("", "N/A"), None);
    }
}
