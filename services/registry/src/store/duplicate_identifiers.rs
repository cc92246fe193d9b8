//! Finds engine numbers and battery ids that two vehicles have, raises an alarm on both, and ends it when one loses the
//! identifier.

use std::collections::{BTreeMap, BTreeSet};

use tongguan_storage::{
    self as storage, Column, PushRows as _, Tx, build_query, chunks, chunks_for_bulk_insert,
    execute,
};
use tongguan_vocabulary::{Ids, Vin};

use super::identifier_hashes::tenant_scoped_identifier_hash;
use super::{ChangeContext, versions};
use crate::domain::{DuplicateIdentifier, IdentifierKind, Vehicle, VehicleChange, VehicleDetails};
use crate::error::Error;

/// An identifier, and the tenant's vehicles that have it and are not deregistered.
#[derive(sqlx::FromRow)]
pub(super) struct VehiclesWithIdentifier {
    #[sqlx(rename = "mark")]
    identifier: String,
    /// First and last vehicle by VIN.
    #[sqlx(try_from = "String")]
    first: Vin,
    #[sqlx(try_from = "String")]
    last: Vin,
    /// Number of these vehicles.
    count: i64,
}

/// Where the tables hold one kind of identifier.
struct IdentifierColumns {
    /// Column of `vehicles` with the text.
    text: &'static str,
    /// Column of `vehicles` with the hash.
    hash: &'static str,
    /// Value of `living_marks.kind`.
    kind_name: &'static str,
}

impl IdentifierColumns {
    fn for_kind(kind: IdentifierKind) -> Self {
        match kind {
            IdentifierKind::Battery => Self {
                text: "living_battery",
                hash: "battery_key",
                kind_name: "Battery",
            },
            IdentifierKind::Engine | IdentifierKind::Plate | IdentifierKind::StampedVin => Self {
                text: "living_engine",
                hash: "engine_key",
                kind_name: "Engine",
            },
        }
    }
}

/// Finds which of these identifiers at least `min_holders` vehicles of the tenant have, not counting deregistered ones.
/// Searches the certificates' values in `vehicles`, and the additional current ones in `living_marks`.
async fn find_vehicles_with_identifier(
    tx: &mut Tx,
    context: &ChangeContext,
    kind: IdentifierKind,
    identifiers: &[&str],
    min_holders: i64,
) -> Result<Vec<VehiclesWithIdentifier>, storage::Error> {
    let IdentifierColumns {
        text,
        hash,
        kind_name,
    } = IdentifierColumns::for_kind(kind);
    let tenant = context.tenant.as_str();

    build_query!(
        &mut *tx,
        "select mark, min(vin) as first, max(vin) as last, count(vin) as count from (select ",
        |query| {
            query
                .push(text)
                // Comparing the tenant as an expression makes the database use the index on hashes, not scan the tenant.
                .push(" as mark, vin from vehicles where tenant_id || '' = ");
            query.push_bind(tenant).push(format!(" and {hash} in ("));
            storage::push_list(
                &mut query,
                identifiers
                    .iter()
                    .map(|identifier| tenant_scoped_identifier_hash(tenant, identifier)),
            );
            query.push(format!(" and {text} in ("));
            storage::push_list(&mut query, identifiers.iter().copied());

            query.push(" union all select value as mark, vin from living_marks where tenant_id = ");
            query
                .push_bind(tenant)
                .push(" and kind = ")
                .push_bind(kind_name);
            query.push(" and value in (");
            storage::push_list(&mut query, identifiers.iter().copied());

            query.push(") as shown group by mark having count(vin) >= ");
            query.push_bind(min_holders);
        },
        |connection| query.build_query_as().fetch_all(&mut **connection).await
    )
}

/// A quick first filter for duplicates, which reads only indexes. Returns the identifiers whose hash occurs on a second
/// vehicle (`limit 1 offset 1`), or that some vehicle has besides its certificate's (`living_marks`). Nearly always empty.
async fn find_possibly_duplicated_identifiers(
    tx: &mut Tx,
    context: &ChangeContext,
    kind: IdentifierKind,
    identifiers: &[&str],
) -> Result<Vec<String>, storage::Error> {
    let IdentifierColumns {
        hash, kind_name, ..
    } = IdentifierColumns::for_kind(kind);
    let tenant = context.tenant.as_str();

    let mut candidates = Vec::new();
    for chunk in chunks_for_bulk_insert(tx, identifiers) {
        let rows: Vec<String> = build_query!(
            &mut *tx,
            "with m (mark, mark_key) as (",
            |query| {
                let keys = chunk.iter().map(|identifier| {
                    tenant_scoped_identifier_hash(tenant, identifier).map(i64::from)
                });
                query.push_rows(vec![
                    Column::Text(chunk.to_vec()),
                    Column::Int(keys.collect()),
                ]);
                query.push(format!(
                    ") select m.mark from m \
                     where (select v.{hash} from vehicles v where v.{hash} = m.mark_key limit 1 offset 1) is not null \
                     or (select l.vin from living_marks l where l.tenant_id = "
                ));
                query.push_bind(tenant);
                query.push(" and l.kind = ").push_bind(kind_name);
                query.push(" and l.value = m.mark order by l.vin limit 1) is not null");
            },
            |connection| query
                .build_query_scalar()
                .fetch_all(&mut **connection)
                .await
        )?;
        candidates.extend(rows);
    }

    Ok(candidates)
}

/// An identifier that several vehicles have.
pub(super) struct DuplicatedIdentifier<RowKey> {
    pub(super) kind: IdentifierKind,
    pub(super) holders: VehiclesWithIdentifier,
    /// The new vehicles among the holders, as the caller identifies them.
    pub(super) new_rows: Vec<RowKey>,
}

/// Finds the engine numbers and battery ids of new vehicles that another vehicle of the tenant also has. Each of `rows`
/// pairs a new vehicle with the key by which the result refers to it.
pub(super) async fn find_duplicate_identifiers<'a, RowKey: Copy>(
    tx: &mut Tx,
    context: &ChangeContext,
    rows: impl Iterator<Item = (&'a VehicleDetails, RowKey)> + Clone,
) -> Result<Vec<DuplicatedIdentifier<RowKey>>, storage::Error> {
    let mut duplicates = Vec::new();
    for kind in [IdentifierKind::Engine, IdentifierKind::Battery] {
        let mut rows_by_identifier: BTreeMap<&str, Vec<RowKey>> = BTreeMap::new();
        for (details, row) in rows.clone() {
            let identifier = details.identifier(kind);
            if !identifier.is_empty() {
                rows_by_identifier.entry(identifier).or_default().push(row);
            }
        }

        let identifiers: Vec<&str> = rows_by_identifier.keys().copied().collect();
        let repeated =
            find_possibly_duplicated_identifiers(tx, context, kind, &identifiers).await?;
        let repeated: Vec<&str> = repeated.iter().map(String::as_str).collect();
        for chunk in chunks(&repeated) {
            for holders in find_vehicles_with_identifier(tx, context, kind, chunk, 2).await? {
                let new_rows = rows_by_identifier
                    .get(holders.identifier.as_str())
                    .cloned()
                    .unwrap_or_default();
                duplicates.push(DuplicatedIdentifier {
                    kind,
                    holders,
                    new_rows,
                });
            }
        }
    }

    Ok(duplicates)
}

impl VehiclesWithIdentifier {
    /// Records the duplicate identifier on `new_vins`, and on the first and last vehicle that have it. Skips those that
    /// have the alarm already, and two records of one car. Returns the changed vehicles.
    ///
    /// Other holders are left alone, so that a very common identifier does not cause an event for each of them.
    pub(super) async fn raise_duplicate_alarm(
        &self,
        ids: &Ids,
        tx: &mut Tx,
        context: &ChangeContext,
        kind: IdentifierKind,
        new_vins: impl Iterator<Item = Vin>,
    ) -> Result<BTreeMap<Vin, Vehicle>, Error> {
        let new_vins: BTreeSet<Vin> = new_vins.collect();
        let vins: BTreeSet<Vin> = new_vins
            .iter()
            .copied()
            .chain([self.first, self.last])
            .collect();
        let mut vehicles = BTreeMap::new();
        for vin in vins {
            if let Some(vehicle) = versions::lock_vehicle(tx, &context.tenant, vin).await? {
                vehicles.insert(vin, vehicle);
            }
        }

        let mut changed = BTreeMap::new();
        for (vin, vehicle) in &vehicles {
            // Each alarm names one other holder: the first by VIN, or the last for the first itself.
            let other_vin = if *vin == self.first {
                self.last
            } else {
                self.first
            };
            let is_same_car = vehicles
                .get(&other_vin)
                .is_some_and(|other| other.has_other_vin_stamped(*vin));
            if is_same_car
                || vehicle.has_other_vin_stamped(other_vin)
                || vehicle.has_duplicate_identifier(kind, &self.identifier)
            {
                continue;
            }

            let duplicate = VehicleChange::Share(DuplicateIdentifier {
                kind,
                value: self.identifier.clone(),
                other_vin,
                by_stranger: vehicle.is_foreign_to(context.party.as_ref())
                    && !new_vins.contains(vin),
            });
            let updated =
                versions::store_follow_up_change(tx, context, ids.next(), vehicle, &duplicate)
                    .await?;
            changed.insert(*vin, updated);
        }
        Ok(changed)
    }
}

/// Updates the duplicate alarms after a vehicle changed, and returns its latest version. A new identifier that another
/// vehicle has raises an alarm on both. The last vehicle left with an identifier loses its alarm.
pub(super) async fn update_duplicate_alarms(
    ids: &Ids,
    tx: &mut Tx,
    context: &ChangeContext,
    before: &Vehicle,
    mut after: Vehicle,
) -> Result<Vehicle, Error> {
    update_additional_identifier_index(tx, context, before, &after).await?;

    for lost in &before.shared {
        if !after.shared.contains(lost) {
            clear_alarm_on_last_vehicle(ids, tx, context, &after, lost).await?;
        }
    }

    let vin = after.details.vin;
    let old_identifiers = before.current_engine_and_battery_ids();
    let new_identifiers = after.current_engine_and_battery_ids();
    for (kind, value) in new_identifiers.difference(&old_identifiers) {
        for holders in find_vehicles_with_identifier(tx, context, *kind, &[value], 2).await? {
            let mut changed = holders
                .raise_duplicate_alarm(ids, tx, context, *kind, [vin].into_iter())
                .await?;
            after = changed.remove(&vin).unwrap_or(after);
        }
    }

    Ok(after)
}

/// Called after `vehicle` stopped sharing the identifier `lost`. If only one other vehicle still has it, that is no
/// duplicate any more, so its alarm ends too.
async fn clear_alarm_on_last_vehicle(
    ids: &Ids,
    tx: &mut Tx,
    context: &ChangeContext,
    vehicle: &Vehicle,
    lost: &DuplicateIdentifier,
) -> Result<(), Error> {
    for holders in find_vehicles_with_identifier(tx, context, lost.kind, &[&lost.value], 1).await? {
        let last_holder = match holders.count {
            1 => holders.first,
            // The two records turned out to be one car.
            2 if vehicle.has_other_vin_stamped(lost.other_vin) => lost.other_vin,
            _ => continue,
        };
        if last_holder == vehicle.details.vin {
            continue;
        }

        let other = versions::lock_vehicle(tx, &context.tenant, last_holder).await?;
        if let Some(other) =
            other.filter(|other| other.has_duplicate_identifier(lost.kind, &lost.value))
        {
            let unshare = VehicleChange::Unshare {
                kind: lost.kind,
                value: lost.value.clone(),
            };
            versions::store_follow_up_change(tx, context, ids.next(), &other, &unshare).await?;
        }
    }

    Ok(())
}

/// Updates `living_marks`, which holds the current identifiers that differ from the certificate's.
async fn update_additional_identifier_index(
    tx: &mut Tx,
    context: &ChangeContext,
    before: &Vehicle,
    after: &Vehicle,
) -> Result<(), storage::Error> {
    const DELETE: &str = "\
        delete from living_marks \
        where tenant_id = $1 and kind = $2 and value = $3 and vin = $4";
    const INSERT: &str = "\
        insert into living_marks (tenant_id, kind, value, vin) \
        values ($1, $2, $3, $4) \
        on conflict (tenant_id, kind, value, vin) do nothing";

    let additional_identifiers = |vehicle: &Vehicle| {
        let mut identifiers = vehicle.current_engine_and_battery_ids();
        identifiers.retain(|(kind, value)| vehicle.identifier_on_certificate(*kind) != value);
        identifiers
    };
    let old_identifiers = additional_identifiers(before);
    let new_identifiers = additional_identifiers(after);

    let steps = [
        (DELETE, old_identifiers.difference(&new_identifiers)),
        (INSERT, new_identifiers.difference(&old_identifiers)),
    ];
    for (statement, identifiers) in steps {
        for (kind, value) in identifiers {
            execute!(&mut *tx, |connection| sqlx::query(statement)
                .bind(context.tenant.as_str())
                .bind(IdentifierColumns::for_kind(*kind).kind_name)
                .bind(value)
                .bind(after.details.vin.as_str())
                .execute(&mut **connection))?;
        }
    }
    Ok(())
}
