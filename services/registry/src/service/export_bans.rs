//! Direct use of the register of bans, by authorities and by the other services.

use tongguan_access::Caller;
use tongguan_vocabulary::Vin;

use super::{ChangeMetadata, ExportBanView, Service, VehicleQuery};
use crate::error::Error;
use crate::store::{AccessedVehicles, BanCommand, BanRequest};

impl Service {
    /// Imposes or lifts one ban for an authority's officer, and returns the bans that then stand against the VIN.
    pub(crate) async fn change_export_ban(
        &self,
        caller: &Caller,
        method: &'static str,
        request: BanRequest,
    ) -> Result<Vec<ExportBanView>, Error> {
        if !self.author_kind_of(caller).is_independent() {
            return Err(Error::NotAnAuthority);
        }

        let vin = request.vin;
        let command = BanCommand {
            context: self.new_change_context(caller, &ChangeMetadata::default()),
            requests: vec![request],
            officer: Some(self.new_officer_access(caller, method)),
        };
        self.store.change_export_bans(command).await?;

        self.find_redacted_export_bans(caller, &caller.tenant, vin, None)
            .await
    }

    /// Enters or lifts bans for another service; returns how many changed.
    pub(crate) async fn record_export_bans(
        &self,
        caller: &Caller,
        requests: Vec<BanRequest>,
    ) -> Result<usize, Error> {
        let command = BanCommand {
            context: self.new_change_context(caller, &ChangeMetadata::default()),
            requests,
            officer: None,
        };
        self.store.change_export_bans(command).await
    }

    /// The bans that stand against a VIN. Only authorities and services may ask about a VIN that they do not have.
    pub(crate) async fn list_export_bans(
        &self,
        caller: &Caller,
        vin: Vin,
    ) -> Result<Vec<ExportBanView>, Error> {
        if self.may_read_all_tenants(caller) {
            for tenant in self.find_tenants_with_vin(caller, vin, None).await? {
                self.record_officer_reads(
                    caller,
                    "ListBars",
                    &tenant,
                    vec![AccessedVehicles::One(vin)],
                )
                .await?;
            }
        } else if !self.may_see_other_tenants(caller) {
            let query = VehicleQuery { vin, tenant: None };
            self.find_accessible_vehicle(caller, "ListBars", &query)
                .await?;
        }
        self.find_redacted_export_bans(caller, &caller.tenant, vin, None)
            .await
    }
}
