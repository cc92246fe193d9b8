//! Officers of authorities see the inspections of all exporters, and each exporter sees who looked.

use std::collections::BTreeSet;
use std::sync::Arc;

use tongguan_access::{Caller, Role};
use tongguan_rpc::{PageToken, Tasks};
use tongguan_storage::outbox;
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::CallerWithToken;
use super::callers::Callers;
use super::rights::Rights;
use crate::config::Config;
use crate::domain::inspection::Inspection;
use crate::error::Error;
use crate::peers::VehicleAccessMode;
use crate::store::{ACCESS_STREAM, Store};

const DEFAULT_PAGE_SIZE: u32 = 100;
const MAX_PAGE_SIZE: u32 = 1_000;

/// The method that shows one inspection; other methods show lists.
const GET_INSPECTION: &str = "GetInspection";

/// Lets officers read across tenants, and logs that they did.
pub(crate) struct Supervision {
    pub(super) store: Store,
    pub(super) config: Arc<Config>,
    pub(super) tasks: Tasks,
    pub(super) callers: Arc<Callers>,
    pub(super) rights: Arc<Rights>,
}

impl Supervision {
    /// True for an officer or auditor of a configured authority, outside sandboxes.
    fn may_read_all_tenants(&self, caller: &Caller) -> bool {
        let roles = [Role::LicenceOfficer, Role::CustomsOfficer, Role::Auditor];
        roles.into_iter().any(|role| caller.has_role(role))
            && self.config.authorities.contains(&caller.tenant)
            && !caller.tenant.is_sandbox()
    }

    /// The tenant whose inspections the caller sees; `None` means all tenants.
    pub(super) fn tenant_restriction_for<'a>(&self, caller: &'a Caller) -> Option<&'a Tenant> {
        (!self.may_read_all_tenants(caller)).then_some(&caller.tenant)
    }

    /// Reads an inspection that the caller may see.
    pub(crate) async fn get_visible_inspection(
        &self,
        reader: &CallerWithToken,
        id: Uuid,
    ) -> Result<Inspection, Error> {
        let caller = &*reader.caller;
        let stored = self
            .store
            .find_inspections(self.tenant_restriction_for(caller), &[id])
            .await?;
        let mut inspections = self
            .rights
            .retain_visible_records(reader, stored, VehicleAccessMode::ByName)
            .await?;

        self.log_officer_read_of_inspections(caller, GET_INSPECTION, &inspections)
            .await?;
        inspections.pop().ok_or(Error::InspectionNotFound(id))
    }

    /// If the caller is an officer of an authority, logs the read for each other tenant that owns one of these inspections.
    pub(super) async fn log_officer_read_of_inspections(
        &self,
        caller: &Caller,
        method: &'static str,
        inspections: &[Inspection],
    ) -> Result<(), Error> {
        if !self.may_read_all_tenants(caller) || inspections.is_empty() {
            return Ok(());
        }

        let ids: Vec<Uuid> = inspections.iter().map(|inspection| inspection.id).collect();
        let mut owners = self.store.find_owning_tenants(&ids).await?;
        owners.remove(&caller.tenant);
        if owners.is_empty() {
            return Ok(());
        }

        // The log names the inspection only if a single one was opened, not for a list.
        let inspection = ids.first().copied().filter(|_| method == GET_INSPECTION);
        let store = self.store.clone();
        let context = self.callers.new_change_context(caller);
        let recording = async move {
            store
                .record_officer_access(&context, method, inspection, &owners)
                .await
        };
        Ok(self.tasks.run_to_completion(recording).await?)
    }

    /// Logs for the `owner` tenant that an officer of another tenant accessed its data.
    pub(super) async fn log_officer_access_to_tenant(
        &self,
        caller: &Caller,
        method: &'static str,
        owner: &Tenant,
        inspection: Option<Uuid>,
    ) -> Result<(), Error> {
        if *owner == caller.tenant {
            return Ok(());
        }

        let owners = BTreeSet::from([owner.clone()]);
        let store = self.store.clone();
        let context = self.callers.new_change_context(caller);
        let recording = async move {
            store
                .record_officer_access(&context, method, inspection, &owners)
                .await
        };
        Ok(self.tasks.run_to_completion(recording).await?)
    }

    /// The tenant in which the caller finds this inspection: its owner for an authority, and else the caller's own.
    pub(super) async fn find_tenant_of_inspection(
        &self,
        caller: &Caller,
        id: Uuid,
    ) -> Result<Tenant, Error> {
        if !self.may_read_all_tenants(caller) {
            return Ok(caller.tenant.clone());
        }

        let owners = self.store.find_owning_tenants(&[id]).await?;
        let owner = owners.into_iter().find(|owner| !owner.is_sandbox());
        Ok(owner.unwrap_or_else(|| caller.tenant.clone()))
    }

    /// The tenant whose anomalies the caller lists. An authority that names an inspection sees those of its owner.
    pub(super) async fn resolve_tenant_for_anomaly_list(
        &self,
        caller: &Caller,
        inspection: Option<Uuid>,
    ) -> Result<Tenant, Error> {
        let Some(id) = inspection.filter(|_| self.may_read_all_tenants(caller)) else {
            return Ok(caller.tenant.clone());
        };

        let owner = self.find_tenant_of_inspection(caller, id).await?;
        self.log_officer_access_to_tenant(caller, "ListAnomalies", &owner, inspection)
            .await?;
        Ok(owner)
    }

    /// Lists the log of officers who accessed the reader's inspections, starting after the entry with the number `after`. Also
    /// returns the number after which the next page starts.
    pub(crate) async fn list_officer_accesses(
        &self,
        reader: &CallerWithToken,
        after: u64,
        page_size: i32,
    ) -> Result<(Vec<outbox::StoredEvent>, u64), Error> {
        let tenant = &reader.caller.tenant;
        let sequence = i64::try_from(after).unwrap_or(i64::MAX);
        let size = PageToken::clamp_size(page_size, DEFAULT_PAGE_SIZE, MAX_PAGE_SIZE);
        let mut accesses =
            outbox::read_after(&self.store.db, tenant, ACCESS_STREAM, sequence, size).await?;
        let next_after = accesses
            .last()
            .map_or(after, |access| access.seq.unsigned_abs());

        if reader.restricted_to_organisation().is_some() {
            let ids: Vec<Uuid> = accesses
                .iter()
                .flat_map(|access| access.aggregate.parse())
                .collect();
            let visible = self.rights.find_listed_inspections(reader, &ids).await?;
            accesses.retain(|access| {
                access.aggregate.is_empty() || visible.contains(&access.aggregate)
            });
        }
        Ok((accesses, next_after))
    }
}
