//! Records which officers of authorities read or changed vehicles, for the tenants that own the vehicles.

use std::collections::HashSet;

use serde_json::{Value, json};
use time::OffsetDateTime;
use tongguan_storage::{self as storage, Tx, outbox, transaction};
use tongguan_vocabulary::{Ids, Tenant, Vin};

use super::Store;
use crate::domain::Vehicle;

/// Outbox stream of the accesses. The aggregate of an event is the VIN, or empty if a list was shown.
const ACCESS_STREAM: &str = "vehicle_visits";

/// One call by an authority's officer, which is logged for the tenants whose vehicles it touches.
#[derive(Debug, Clone)]
pub(crate) struct OfficerAccess {
    pub(crate) office: Tenant,
    pub(crate) actor: String,
    pub(crate) method: &'static str,
    pub(crate) at: OffsetDateTime,
}

/// The vehicles of one entry in the log.
pub(crate) enum AccessedVehicles {
    One(Vin),
    /// A list. It keeps one VIN for each of its owners, which decides who sees the entry.
    List(Vec<Vin>),
}

impl AccessedVehicles {
    pub(crate) fn list_of<'a>(vehicles: impl Iterator<Item = &'a Vehicle>) -> Self {
        let mut owners = HashSet::new();
        let first_of_each_owner = vehicles.filter(|vehicle| {
            let parties = vehicle.parties();
            owners.insert((parties.exporter(), parties.registrant_other_than_exporter()))
        });
        Self::List(
            first_of_each_owner
                .map(|vehicle| vehicle.details.vin)
                .collect(),
        )
    }
}

/// The VINs whose parties see an entry. There are none for a list up to version 0.3.0.
pub(crate) fn list_accessed_vins(access: &outbox::StoredEvent) -> Vec<Vin> {
    let shown = access.payload["shown"].as_array().into_iter().flatten();
    shown
        .filter_map(Value::as_str)
        .chain([access.aggregate.as_str()])
        .flat_map(str::parse)
        .collect()
}

impl OfficerAccess {
    /// The event for the owner of a vehicle. The authority gets no record of accesses to its own vehicles.
    fn new_access_log_event(
        &self,
        ids: &Ids,
        owner: &Tenant,
        vehicles: &AccessedVehicles,
        is_write: bool,
    ) -> Option<outbox::Event> {
        let (aggregate, shown) = match vehicles {
            AccessedVehicles::One(vin) => (String::from(*vin), &[][..]),
            AccessedVehicles::List(vins) => (String::new(), vins.as_slice()),
        };

        (*owner != self.office).then(|| outbox::Event {
            id: ids.next(),
            tenant: owner.clone(),
            stream: ACCESS_STREAM,
            aggregate,
            kind: self.method.to_owned(),
            payload: json!({ "office": self.office.as_str(), "actor": self.actor, "write": is_write, "shown": shown }),
            at: self.at,
        })
    }
}

/// Logs that the officer changed these tenants' records of a VIN.
pub(super) async fn record_officer_writes(
    ids: &Ids,
    tx: &mut Tx,
    officer: &OfficerAccess,
    owners: &[Tenant],
    vin: Vin,
) -> storage::Result<()> {
    let events: Vec<outbox::Event> = owners
        .iter()
        .filter_map(|owner| {
            officer.new_access_log_event(ids, owner, &AccessedVehicles::One(vin), true)
        })
        .collect();
    outbox::append_all(tx, &events).await
}

impl Store {
    /// Logs that the officer read vehicles of a tenant.
    pub(crate) async fn record_officer_reads(
        &self,
        ids: &Ids,
        officer: &OfficerAccess,
        owner: &Tenant,
        reads: &[AccessedVehicles],
    ) -> storage::Result<()> {
        let events: Vec<outbox::Event> = reads
            .iter()
            .filter_map(|vehicles| officer.new_access_log_event(ids, owner, vehicles, false))
            .collect();
        if events.is_empty() {
            return Ok(());
        }

        transaction!(self.db, storage::Error, |tx| {
            outbox::append_all(tx, &events).await
        })
    }

    /// Accesses to the tenant's vehicles after a number, oldest first.
    pub(crate) async fn list_officer_accesses(
        &self,
        tenant: &Tenant,
        after: i64,
        limit: u32,
    ) -> storage::Result<Vec<outbox::StoredEvent>> {
        outbox::read_after(&self.db, tenant, ACCESS_STREAM, after, limit).await
    }

    pub(crate) async fn find_latest_access_number(&self, tenant: &Tenant) -> storage::Result<u64> {
        outbox::find_latest_number(&self.db, tenant, ACCESS_STREAM).await
    }
}
