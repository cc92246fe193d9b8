//! Adds the derived data to each vehicle in a response: prohibitions, notices, bars, and alarms from other tenants.

use std::collections::HashMap;

use time::OffsetDateTime;
use tongguan_access::Caller;
use tongguan_vocabulary::evidence::{BanKind, BanOrigin};
use tongguan_vocabulary::{Tenant, Vin, day_in_china};

use super::Service;
use crate::domain::{
    ExportBan, ExportProhibition, Notice, OdometerReading, OtherTenantRecords, ServiceLife,
    Vehicle, VehicleIdentifier, vin_notices,
};
use crate::error::Error;
use crate::store::VehicleWithConflictFlags;

/// A vehicle with the data derived from it.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct VehicleView {
    pub(crate) vehicle: Vehicle,
    pub(crate) prohibitions: Vec<ExportProhibition>,
    pub(crate) scrapping: ServiceLife,
    pub(crate) notices: Vec<Notice>,
    pub(crate) identities: Vec<VehicleIdentifier>,
    pub(crate) export_bans: Vec<ExportBanView>,
    /// Tenants that have the VIN; only for authorities.
    pub(crate) tenants: Vec<Tenant>,
    /// Highest reading of another tenant; only for authorities and services.
    pub(crate) odometer_elsewhere: Option<OdometerReading>,
    /// Credit code of the exporter that holds the vehicle; only for authorities and services.
    pub(crate) holder: String,
    /// Other VINs in the tenant that may be this car; only for authorities and services.
    pub(crate) earlier_vins: Vec<Vin>,
}

/// A ban without what the caller must not know.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct ExportBanView {
    pub(crate) bar: ExportBan,
    pub(crate) origin: BanOrigin,
}

impl Service {
    /// Builds the response views of a tenant's vehicles, in order: adds their export bans, and the alarms from comparing
    /// them with other tenants' records.
    pub(super) async fn build_current_views(
        &self,
        caller: &Caller,
        tenant: &Tenant,
        vehicles: Vec<VehicleWithConflictFlags>,
    ) -> Result<Vec<VehicleView>, Error> {
        let vins_where = |condition: fn(&VehicleWithConflictFlags) -> bool| -> Vec<Vin> {
            vehicles
                .iter()
                .filter(|stored| condition(stored))
                .map(|stored| stored.vehicle.details.vin)
                .collect()
        };
        let banned_vins = vins_where(|stored| stored.may_be_banned);
        let resold_vins = vins_where(|stored| stored.may_be_in_other_tenants);
        let mut bans_by_vin = self
            .store
            .find_export_bans(tenant, &banned_vins, None)
            .await?;
        let mut records = self
            .store
            .find_vehicles_in_other_tenants(tenant, &resold_vins)
            .await?;

        let now = self.clock_and_ids.clock.now();
        let may_see_other_tenants_data = self.may_see_other_tenants(caller);
        let mut earlier_vins = HashMap::new();
        for VehicleWithConflictFlags {
            vehicle,
            may_have_earlier_vins,
            ..
        } in &vehicles
        {
            if *may_have_earlier_vins && may_see_other_tenants_data {
                earlier_vins.insert(
                    vehicle.details.vin,
                    self.store.find_earlier_vins(tenant, vehicle).await?,
                );
            }
        }

        let views = vehicles.into_iter().map(|stored| {
            let vin = stored.vehicle.details.vin;
            let other_tenants = OtherTenantRecords {
                shared: stored.shared,
                records: records.remove(&vin).unwrap_or_default(),
            };
            let active_bans = bans_by_vin.remove(&vin).unwrap_or_default();

            let mut view = self.build_view(
                stored.vehicle,
                self.redact_export_bans(caller, tenant, active_bans),
                now,
            );
            view.notices
                .extend(other_tenants.conflict_notices(&view.vehicle));
            if stored.has_barred_identifier {
                view.notices.extend(view.vehicle.banned_identifier_alarm());
            }
            if may_see_other_tenants_data {
                view.earlier_vins = earlier_vins.remove(&vin).unwrap_or_default();
                let holder = view.vehicle.parties().exporter();
                view.holder = holder.unwrap_or_default().to_owned();
                let highest = other_tenants.highest_odometer_reading(&view.vehicle);
                view.odometer_elsewhere = highest.map(|reading| OdometerReading {
                    document: String::new(),
                    ..reading.clone()
                });
            }
            view
        });
        Ok(views.collect())
    }

    /// Builds the view of a vehicle with the bans that stood at `at`. Alarms from other tenants are left out, because they
    /// have no history and a repeated request must get the same response.
    pub(super) async fn build_view_as_of(
        &self,
        caller: &Caller,
        tenant: &Tenant,
        vehicle: Vehicle,
        at: OffsetDateTime,
    ) -> Result<VehicleView, Error> {
        let vin = vehicle.details.vin;
        let bans = self
            .find_redacted_export_bans(caller, tenant, vin, Some(at))
            .await?;
        Ok(self.build_view(vehicle, bans, at))
    }

    /// The bans against a VIN, now or at `as_of`, relative to `tenant`.
    pub(super) async fn find_redacted_export_bans(
        &self,
        caller: &Caller,
        tenant: &Tenant,
        vin: Vin,
        as_of: Option<OffsetDateTime>,
    ) -> Result<Vec<ExportBanView>, Error> {
        let mut bans = self.store.find_export_bans(tenant, &[vin], as_of).await?;
        Ok(self.redact_export_bans(caller, tenant, bans.remove(&vin).unwrap_or_default()))
    }

    /// True for callers who may learn about a VIN what their tenant has not recorded.
    pub(super) fn may_see_other_tenants(&self, caller: &Caller) -> bool {
        caller.may_call_as_peer_service("registry") || self.may_read_all_tenants(caller)
    }

    /// Removes from bans who imposed them and why, unless the caller is an authority. Another tenant's ban also loses its
    /// reference, and so does a stop for a caller who may not know the case that it names.
    pub(super) fn redact_export_bans(
        &self,
        caller: &Caller,
        tenant: &Tenant,
        bans: Vec<ExportBan>,
    ) -> Vec<ExportBanView> {
        let is_authority = self.may_read_all_tenants(caller);
        let is_service = caller.may_call_as_peer_service("registry");
        let sees_own_tenants_cases =
            caller.party().is_none() || caller.own_exporter_code().is_some();

        let redact = |mut ban: ExportBan| {
            let origin = ban.origin_as_seen_by(tenant);
            let names_case = matches!(ban.kind, BanKind::Refused | BanKind::Revoked);
            let may_know_case =
                is_service || (origin == BanOrigin::OwnTenant && sees_own_tenants_cases);
            if !is_authority {
                ban.tenant.clear();
                ban.reason.clear();
                if origin == BanOrigin::AnotherTenant || (names_case && !may_know_case) {
                    ban.reference.clear();
                }
            }
            ExportBanView { bar: ban, origin }
        };
        bans.into_iter().map(redact).collect()
    }

    /// Derives what a response shows besides the vehicle itself: service life, export prohibitions on that day, and
    /// notices.
    pub(super) fn build_view(
        &self,
        vehicle: Vehicle,
        bans: Vec<ExportBanView>,
        at: OffsetDateTime,
    ) -> VehicleView {
        let details = &vehicle.details;
        let scrapping = self.scrapping.find_service_life(details);

        let mut prohibitions = vehicle.export_prohibitions_on(&scrapping, day_in_china(at));
        for ban_prohibition in bans.iter().filter_map(|view| view.bar.proven_prohibition()) {
            if prohibitions
                .iter()
                .all(|other| other.number != ban_prohibition.number)
            {
                prohibitions.push(ban_prohibition);
            }
        }
        prohibitions.sort_by_key(|prohibition| prohibition.number);

        let mut notices = vin_notices(details.vin, details.first_registered, &self.makers);
        notices.extend(vehicle.identifier_conflict_notices());
        notices.extend(vehicle.duplicate_component_notices());
        notices.extend(vehicle.strangers_claim_notice());

        VehicleView {
            identities: vehicle.identifier_history(),
            prohibitions,
            notices,
            scrapping,
            export_bans: bans,
            tenants: Vec::new(),
            odometer_elsewhere: None,
            holder: String::new(),
            earlier_vins: Vec::new(),
            vehicle,
        }
    }
}
