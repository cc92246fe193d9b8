//! Read queries: vehicles by time or version, lists, histories and the event stream.

use std::collections::{BTreeSet, HashMap};

use time::OffsetDateTime;
use tongguan_storage::{self as storage, Instant, build_query, on, outbox};
use tongguan_vocabulary::{StreamPosition, Tenant, Vin};

use super::conflict_flags::{
    VEHICLE_COLUMNS_WITH_FLAGS, VehicleRowWithConflictFlags, VehicleWithConflictFlags,
};
use super::identifier_hashes::tenant_scoped_identifier_hash;
use super::{
    Filter, SELECT_VERSION, STREAM, Store, VehicleEvent, VehicleSnapshot, state_column_value,
};
use crate::domain::{Party, PartyRole, Vehicle};

impl Store {
    /// The vehicle as it is now.
    pub(crate) async fn find_vehicle(
        &self,
        tenant: &Tenant,
        vin: Vin,
    ) -> Result<Option<VehicleWithConflictFlags>, storage::Error> {
        let row = self.reader.find((tenant.clone(), vin)).await?;
        row.map(VehicleRowWithConflictFlags::decode).transpose()
    }

    /// The version of a vehicle that was known at an instant.
    pub(crate) async fn find_version_as_of(
        &self,
        tenant: &Tenant,
        current: Vehicle,
        instant: OffsetDateTime,
    ) -> Result<Option<Vehicle>, storage::Error> {
        const READ: &str = "\
            select snapshot, packed \
            from vehicle_events \
            where tenant_id = $1 and vin = $2 and recorded_at <= $3 \
            order by version desc \
            limit 1";

        if current.updated_at <= instant {
            return Ok(Some(current));
        }

        let vin = current.details.vin;
        let snapshot: Option<VehicleSnapshot> = on!(&self.db, |pool| sqlx::query_as(READ)
            .bind(tenant.as_str())
            .bind(vin.as_str())
            .bind(Instant(instant))
            .fetch_optional(pool)
            .await)?;
        snapshot.map(VehicleSnapshot::into_vehicle).transpose()
    }

    /// A version of a vehicle. Versions never change.
    pub(crate) async fn find_version(
        &self,
        tenant: &Tenant,
        vin: Vin,
        version: i64,
    ) -> Result<Option<Vehicle>, storage::Error> {
        let row: Option<VehicleSnapshot> = on!(&self.db, |pool| sqlx::query_as(SELECT_VERSION)
            .bind(tenant.as_str())
            .bind(vin.as_str())
            .bind(version)
            .fetch_optional(pool)
            .await)?;
        row.map(VehicleSnapshot::into_vehicle).transpose()
    }

    /// The tenant's vehicles with these VINs, in any order.
    pub(crate) async fn find_vehicles(
        &self,
        tenant: &Tenant,
        vins: &[Vin],
    ) -> Result<Vec<VehicleWithConflictFlags>, storage::Error> {
        let mut vehicles = Vec::with_capacity(vins.len());
        for chunk in storage::chunks(vins) {
            let rows: Vec<VehicleRowWithConflictFlags> = build_query!(
                &self.db,
                "select ",
                |query| {
                    query.push(VEHICLE_COLUMNS_WITH_FLAGS.as_str());
                    query.push(" from vehicles v where tenant_id = ");
                    query.push_bind(tenant.as_str()).push(" and vin in (");
                    storage::push_list(&mut query, chunk.iter().map(Vin::as_str));
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;
            vehicles.extend(rows);
        }
        vehicles
            .into_iter()
            .map(VehicleRowWithConflictFlags::decode)
            .collect()
    }

    /// Vehicles that match the filter, sorted by VIN, starting after `after`.
    pub(crate) async fn list_vehicles(
        &self,
        tenant: &Tenant,
        party: Option<&Party>,
        filter: &Filter,
        after: &str,
        limit: u32,
    ) -> Result<Vec<VehicleWithConflictFlags>, storage::Error> {
        let clauses = [
            (" and exporter = ", filter.exporter.as_str()),
            (" and category = ", &filter.category),
            (" and plate = ", &filter.plate),
            // A date without day or month sorts before its first possible day, so that day decides here.
            (" and first_registered <= ", &filter.registered_until),
            (
                " and state = ",
                filter.state.map_or_default(state_column_value),
            ),
        ];

        let plate_key = tenant_scoped_identifier_hash(tenant.as_str(), &filter.plate);
        // Comparing tenant and VIN as expressions makes the query planner use the index on plates. Otherwise it may scan all
        // vehicles of the tenant.
        let as_expression = if plate_key.is_some() { " || ''" } else { "" };

        let rows: Vec<VehicleRowWithConflictFlags> = build_query!(
            &self.db,
            "select ",
            |query| {
                query.push(VEHICLE_COLUMNS_WITH_FLAGS.as_str());
                query.push(" from vehicles v where tenant_id");
                query
                    .push(format!("{as_expression} = "))
                    .push_bind(tenant.as_str());
                query
                    .push(format!(" and vin{as_expression} > "))
                    .push_bind(after);

                for (clause, value) in clauses.iter().filter(|(_, value)| !value.is_empty()) {
                    query.push(clause).push_bind(*value);
                }

                // The same rule as in `VehicleParties::is_listed_for_party`.
                if party.is_some_and(Party::lacks_company) {
                    query.push(" and party = '' and exporter = ''");
                } else if let Some(party) = party {
                    query.push(" and ((party = ").push_bind(party.code.as_str());
                    query.push(" and (party_role = 'InspectionBody') = ");
                    query
                        .push_bind(party.role == PartyRole::InspectionBody)
                        .push(")");
                    match party.role {
                        PartyRole::Exporter => {
                            query.push(" or exporter = ").push_bind(party.code.as_str());
                            query.push(" or (exporter = '' and party_role <> 'Exporter'))");
                        }
                        PartyRole::Agent => {
                            query.push(" or party = '')");
                        }
                        PartyRole::InspectionBody => {
                            query.push(")");
                        }
                    }
                }

                // The index leaves out empty exporters. SQLite uses it only if the query repeats this condition.
                if !filter.exporter.is_empty() {
                    query.push(" and exporter <> ''");
                }
                if plate_key.is_some() {
                    query.push(" and plate_key = ").push_bind(plate_key);
                }

                // The bound is given as day, month and year. A stored date that has only that month or year may lie after
                // the bound, so it matches too.
                if let [from, month, year] = &filter.registered_from[..] {
                    query.push(" and (first_registered >= ");
                    query.push_bind(from.as_str());
                    query.push(" or first_registered in (");
                    storage::push_list(&mut query, [month.as_str(), year.as_str()]);
                    query.push(")");
                }

                query
                    .push(format!(" order by vin{as_expression} limit "))
                    .push_bind(i64::from(limit));
            },
            |pool| query.build_query_as().fetch_all(pool).await
        )?;
        rows.into_iter()
            .map(VehicleRowWithConflictFlags::decode)
            .collect()
    }

    /// Events of a vehicle after a version, oldest first.
    pub(crate) async fn list_events(
        &self,
        tenant: &Tenant,
        vin: Vin,
        after: i64,
        limit: u32,
    ) -> Result<Vec<VehicleEvent>, storage::Error> {
        const READ: &str = "\
            select vin, version, kind, actor, reason, document, change, snapshot, packed, recorded_at \
            from vehicle_events \
            where tenant_id = $1 and vin = $2 and version > $3 \
            union all \
            select vin, version, kind, actor, reason, document, change, snapshot, packed, recorded_at \
            from vehicles \
            where tenant_id = $1 and vin = $2 and version > $3 \
            order by version \
            limit $4";

        let rows: Vec<VehicleEvent> = on!(&self.db, |pool| sqlx::query_as(READ)
            .bind(tenant.as_str())
            .bind(vin.as_str())
            .bind(after)
            .bind(i64::from(limit))
            .fetch_all(pool)
            .await)?;
        rows.into_iter()
            .map(VehicleEvent::fill_from_vehicle_snapshot)
            .collect()
    }

    /// Reads the events of all the tenant's vehicles after the sequence number `after`, each with its number. The outbox
    /// holds only VIN and version, so the events are then read from the vehicle tables.
    pub(crate) async fn read_event_stream(
        &self,
        tenant: &Tenant,
        after: StreamPosition,
        limit: u32,
    ) -> Result<Vec<(StreamPosition, VehicleEvent)>, storage::Error> {
        const COLUMNS: &str = "\
            select vin, version, kind, actor, reason, document, change, snapshot, packed, recorded_at \
            from ";

        let stored = outbox::read_following(&self.db, tenant, STREAM, after, limit).await?;
        if stored.is_empty() {
            return Ok(Vec::new());
        }

        let version =
            |event: &outbox::StoredEvent| event.payload["version"].as_i64().unwrap_or_default();
        let vins: BTreeSet<&str> = stored
            .iter()
            .map(|event| event.aggregate.as_str())
            .collect();
        let versions: BTreeSet<i64> = stored.iter().map(version).collect();

        let rows: Vec<VehicleEvent> = build_query!(
            &self.db,
            COLUMNS,
            |query| {
                for (index, table) in ["vehicles", "vehicle_events"].into_iter().enumerate() {
                    if index > 0 {
                        query.push(" union all ").push(COLUMNS);
                    }
                    query.push(table).push(" where tenant_id = ");
                    query.push_bind(tenant.as_str()).push(" and vin in (");
                    storage::push_list(&mut query, vins.iter().copied());
                    query.push(" and version in (");
                    storage::push_list(&mut query, versions.iter().copied());
                }
            },
            |pool| query.build_query_as().fetch_all(pool).await
        )?;

        let mut by_version: HashMap<(String, i64), VehicleEvent> = rows
            .into_iter()
            .map(|row| ((row.vin.clone(), row.version), row))
            .collect();
        let mut events = Vec::with_capacity(stored.len());
        for event in &stored {
            let row = by_version
                .remove(&(event.aggregate.clone(), version(event)))
                .ok_or_else(|| storage::Error::corrupt("outbox.payload", "no such version"))?;
            events.push((event.position(), row.fill_from_vehicle_snapshot()?));
        }
        Ok(events)
    }
}
