//! Reads of vehicles and their events, each limited to what the caller may see.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use time::OffsetDateTime;
use tokio::sync::Mutex;
use tongguan_access::Caller;
use tongguan_rpc::PageToken;
use tongguan_vocabulary::{StreamCursor, StreamPosition, Tenant, Vin};

use super::{ExportBanView, Service, VehicleView};
use crate::domain::PartyRole;
use crate::error::Error;
use crate::store::{AccessedVehicles, Filter, VehicleEvent, VehicleWithConflictFlags};

/// Events that a watch reads at once.
const WATCH_PAGE_SIZE: u32 = 100;

/// The vehicle that a read names.
pub(crate) struct VehicleQuery {
    pub(crate) vin: Vin,
    /// The tenant whose record an authority wants.
    pub(crate) tenant: Option<Tenant>,
}

/// The page of a list that a request names.
#[derive(Clone, Copy)]
pub(crate) struct PageRequest<'a> {
    pub(crate) token: &'a str,
    pub(crate) size: i32,
}

/// Result for one VIN of a batch.
pub(crate) enum VinLookupResult {
    Found(Box<VehicleView>),
    /// The caller sees no such vehicle. Authorities and services still get the bans.
    Absent(Vec<ExportBanView>),
}

/// A vehicle that the caller may read, with the tenant that holds the record.
pub(super) struct AccessibleVehicle {
    tenant: Tenant,
    stored: VehicleWithConflictFlags,
    /// All tenants that have the VIN; only for authorities.
    tenants_with_vin: Vec<Tenant>,
}

impl Service {
    /// Reads a vehicle, now or as it was known at `as_of`.
    pub(crate) async fn get_vehicle(
        &self,
        caller: &Caller,
        query: VehicleQuery,
        as_of: Option<OffsetDateTime>,
    ) -> Result<VehicleView, Error> {
        let not_found = || Error::VehicleNotFound(query.vin);
        let record = self
            .find_accessible_vehicle(caller, "GetVehicle", &query)
            .await?;
        let tenant = &record.tenant;

        let view = if let Some(at) = as_of {
            let earlier = self
                .store
                .find_version_as_of(tenant, record.stored.vehicle, at)
                .await?;
            let vehicle = earlier.ok_or_else(not_found)?;
            self.build_view_as_of(caller, tenant, vehicle, at).await?
        } else {
            let mut views = self
                .build_current_views(caller, tenant, vec![record.stored])
                .await?;
            views.pop().ok_or_else(not_found)?
        };

        Ok(VehicleView {
            tenants: record.tenants_with_vin,
            ..view
        })
    }

    /// Finds the vehicle that the caller names and may read; for an authority, in any tenant. Reading another tenant's
    /// vehicle is logged for that tenant.
    pub(super) async fn find_accessible_vehicle(
        &self,
        caller: &Caller,
        method: &'static str,
        query: &VehicleQuery,
    ) -> Result<AccessibleVehicle, Error> {
        let vin = query.vin;
        let mut tenants_with_vin = Vec::new();
        let mut tenant = caller.tenant.clone();
        if self.may_read_all_tenants(caller) {
            tenants_with_vin = self
                .find_tenants_with_vin(caller, vin, query.tenant.as_ref())
                .await?;
            tenant = tenants_with_vin
                .first()
                .cloned()
                .ok_or(Error::VehicleNotFound(vin))?;
        }

        let permissions = self.load_permissions(caller, &[vin]).await?;
        let stored = self
            .store
            .find_vehicle(&tenant, vin)
            .await?
            .filter(|stored| stored.vehicle.is_visible_to(&permissions))
            .ok_or(Error::VehicleNotFound(vin))?;

        self.record_officer_reads(caller, method, &tenant, vec![AccessedVehicles::One(vin)])
            .await?;
        Ok(AccessibleVehicle {
            tenant,
            stored,
            tenants_with_vin,
        })
    }

    /// Reads many vehicles, with one result for each VIN in order. With `only_listed`, a vehicle counts as found only if
    /// the caller would also see it in lists.
    pub(crate) async fn get_vehicles(
        &self,
        caller: &Caller,
        vins: &[Vin],
        only_listed: bool,
    ) -> Result<Vec<VinLookupResult>, Error> {
        let permissions = self.load_permissions(caller, vins).await?;
        let distinct: BTreeSet<Vin> = vins.iter().copied().collect();

        // Group the VINs by the tenant to read them from: for an authority the first that has each, else the caller's own.
        let mut tenants_with_vin: HashMap<Vin, Vec<Tenant>> = HashMap::new();
        let mut vins_by_tenant: BTreeMap<Tenant, Vec<Vin>> = BTreeMap::new();
        if self.may_read_all_tenants(caller) {
            for vin in &distinct {
                let tenants = self.find_tenants_with_vin(caller, *vin, None).await?;
                if let Some(tenant) = tenants.first() {
                    vins_by_tenant.entry(tenant.clone()).or_default().push(*vin);
                }
                tenants_with_vin.insert(*vin, tenants);
            }
        } else {
            vins_by_tenant.insert(caller.tenant.clone(), distinct.iter().copied().collect());
        }

        let mut views: HashMap<Vin, VehicleView> = HashMap::with_capacity(distinct.len());
        for (tenant, vins) in vins_by_tenant {
            let mut stored = self.store.find_vehicles(&tenant, &vins).await?;
            stored.retain(|stored| stored.vehicle.is_visible_to(&permissions));
            if only_listed {
                stored.retain(|stored| stored.vehicle.is_listed_for(&permissions));
            }

            let read_vins = vins.into_iter().map(AccessedVehicles::One).collect();
            self.record_officer_reads(caller, "BatchGetVehicles", &tenant, read_vins)
                .await?;

            for mut view in self.build_current_views(caller, &tenant, stored).await? {
                let vin = view.vehicle.details.vin;
                view.tenants = tenants_with_vin.remove(&vin).unwrap_or_default();
                views.insert(vin, view);
            }
        }

        // Authorities and services also get the bans of VINs that were not found.
        let mut absent: Vec<Vin> = Vec::new();
        if self.may_see_other_tenants(caller) {
            absent.extend(distinct.iter().filter(|vin| !views.contains_key(vin)));
        }
        let bans = self
            .store
            .find_export_bans(&caller.tenant, &absent, None)
            .await?;

        // A view is copied only if the request names its VIN again further on.
        let last_indices: HashMap<Vin, usize> = vins.iter().copied().zip(0..).collect();
        let lookup = |(index, vin): (usize, &Vin)| {
            let view = if last_indices.get(vin) == Some(&index) {
                views.remove(vin)
            } else {
                views.get(vin).cloned()
            };
            if let Some(view) = view {
                return VinLookupResult::Found(Box::new(view));
            }

            let active_bans = bans.get(vin).cloned().unwrap_or_default();
            VinLookupResult::Absent(self.redact_export_bans(caller, &caller.tenant, active_bans))
        };
        Ok(vins.iter().enumerate().map(lookup).collect())
    }

    /// Lists vehicles by VIN: the caller's own, or for an authority those of the `requested` tenant. Returns a page and the token
    /// of the next one.
    pub(crate) async fn list_vehicles(
        &self,
        caller: &Caller,
        requested: Option<Tenant>,
        filter: Filter,
        page: PageRequest<'_>,
    ) -> Result<(Vec<VehicleView>, String), Error> {
        const METHOD: &str = "ListVehicles";

        let tenant = requested
            .filter(|tenant| self.may_read_all_tenants(caller) && !tenant.is_sandbox())
            .unwrap_or_else(|| caller.tenant.clone());
        // The list is limited to the caller's party, except that an inspection body may find any car by its plate.
        let party = self
            .permissions_of(caller)
            .party
            .filter(|party| party.role != PartyRole::InspectionBody || filter.plate.is_empty());

        let tokens = PageToken::for_query(&[tenant.as_str(), METHOD, &format!("{filter:?}")]);
        let after = tokens.decode(page.token)?.unwrap_or_default();
        let size = PageToken::clamp_size(page.size, 50, 1_000);
        let stored = self
            .store
            .list_vehicles(&tenant, party.as_ref(), &filter, &after, size + 1)
            .await?;
        let (vehicles, next) =
            tokens.cut_page(stored, size, |stored| stored.vehicle.details.vin.into());

        if !vehicles.is_empty() {
            let shown = AccessedVehicles::list_of(vehicles.iter().map(|stored| &stored.vehicle));
            self.record_officer_reads(caller, METHOD, &tenant, vec![shown])
                .await?;
        }
        Ok((
            self.build_current_views(caller, &tenant, vehicles).await?,
            next,
        ))
    }

    /// The history of a vehicle, oldest first: a page and the token of the next one.
    pub(crate) async fn list_vehicle_events(
        &self,
        caller: &Caller,
        query: VehicleQuery,
        page: PageRequest<'_>,
    ) -> Result<(Vec<VehicleEvent>, String), Error> {
        const METHOD: &str = "ListVehicleEvents";

        let tenant = self
            .find_accessible_vehicle(caller, METHOD, &query)
            .await?
            .tenant;

        let tokens = PageToken::for_query(&[tenant.as_str(), METHOD, query.vin.as_str()]);
        let after = tokens
            .decode(page.token)?
            .and_then(|key| key.parse().ok())
            .unwrap_or(0);
        let size = PageToken::clamp_size(page.size, 100, 1_000);
        let events = self
            .store
            .list_events(&tenant, query.vin, after, size + 1)
            .await?;
        Ok(tokens.cut_page(events, size, |event| event.version.to_string()))
    }

    /// True if a loss of this service's data is not acknowledged.
    pub(crate) async fn has_lost_data(&self) -> Result<bool, Error> {
        Ok(self.store.has_lost_data().await?)
    }

    /// Reads the next events that the caller may see after `cursor`, each with the cursor that resumes after it.
    /// `skipped` remembers up to which sequence number there were only other parties' events, so that they are not read
    /// again.
    pub(crate) async fn read_new_events(
        &self,
        caller: &Caller,
        cursor: &StreamCursor,
        skipped: &Mutex<StreamPosition>,
    ) -> Result<Vec<(StreamCursor, VehicleEvent)>, Error> {
        let party = self.permissions_of(caller).party;
        let tokens = PageToken::for_query(&[caller.tenant.as_str(), "WatchVehicles"]);
        let resumed = tokens.decode_position(cursor)?;
        let mut skipped = skipped.lock().await;

        loop {
            let after = resumed.max(*skipped);
            let events = self
                .store
                .read_event_stream(&caller.tenant, after, WATCH_PAGE_SIZE)
                .await?;
            let Some(last) = events.last().map(|(position, _)| *position) else {
                return Ok(Vec::new());
            };

            let visible: Vec<(StreamCursor, VehicleEvent)> = events
                .into_iter()
                .filter(|(_, event)| {
                    let parties = event.ownership.parties();
                    party
                        .as_ref()
                        .is_none_or(|party| parties.is_listed_for_party(party))
                })
                .map(|(position, event)| (tokens.encode_position(position), event))
                .collect();
            if !visible.is_empty() {
                return Ok(visible);
            }
            *skipped = last;
        }
    }
}
