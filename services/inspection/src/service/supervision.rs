//! Officers of authorities see the inspections of all exporters, and each exporter sees who looked.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use tongguan_access::{Caller, Reach};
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
use crate::store::{ACCESS_STREAM, Store, list_accessed_inspections};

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
    /// The tenants whose records the caller finds, in every list and by id.
    pub(super) fn reach<'a>(&self, caller: &'a Caller) -> Reach<'a> {
        caller.reach(&self.config.authorities)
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
            .find_inspections(self.reach(caller).only_tenant(), &[id])
            .await?;
        let mut inspections = self
            .rights
            .retain_visible_records(reader, stored, VehicleAccessMode::ByName)
            .await?;

        self.log_officer_read_of_inspections(caller, GET_INSPECTION, &inspections)
            .await?;
        inspections.pop().ok_or(Error::InspectionNotFound(id))
    }

    /// If the caller reads nationwide, logs the read for the owners of these inspections.
    pub(super) async fn log_officer_read_of_inspections(
        &self,
        caller: &Caller,
        method: &'static str,
        inspections: &[Inspection],
    ) -> Result<(), Error> {
        let ids = inspections.iter().map(|inspection| inspection.id).collect();
        // The log names the inspection only if a single one was opened, not for a list.
        let opened = inspections.first().filter(|_| method == GET_INSPECTION);
        self.log_officer_read(caller, method, opened.map(|inspection| inspection.id), ids)
            .await
    }

    /// Like [`Self::log_officer_read_of_inspections`], for inspections that are known by their ids.
    pub(super) async fn log_officer_read(
        &self,
        caller: &Caller,
        method: &'static str,
        opened: Option<Uuid>,
        shown: Vec<Uuid>,
    ) -> Result<(), Error> {
        if !self.reach(caller).is_nationwide() {
            return Ok(());
        }

        let mut owners = self.store.group_by_owning_tenant(&shown).await?;
        owners.retain(|tenant, _| !tenant.is_sandbox());
        self.log_access(caller, method, opened, owners).await
    }

    /// Logs for the `owner` tenant that an officer of another tenant accessed its data.
    pub(super) async fn log_officer_access_to_tenant(
        &self,
        caller: &Caller,
        method: &'static str,
        owner: &Tenant,
        inspection: Option<Uuid>,
    ) -> Result<(), Error> {
        let owners = BTreeMap::from([(owner.clone(), Vec::new())]);
        self.log_access(caller, method, inspection, owners).await
    }

    async fn log_access(
        &self,
        caller: &Caller,
        method: &'static str,
        inspection: Option<Uuid>,
        mut owners: BTreeMap<Tenant, Vec<Uuid>>,
    ) -> Result<(), Error> {
        owners.remove(&caller.tenant);
        if owners.is_empty() {
            return Ok(());
        }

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
        if !self.reach(caller).is_nationwide() {
            return Ok(caller.tenant.clone());
        }

        let owners = self.store.group_by_owning_tenant(&[id]).await?;
        let owner = owners.into_keys().find(|owner| !owner.is_sandbox());
        Ok(owner.unwrap_or_else(|| caller.tenant.clone()))
    }

    /// The tenant in which the caller finds a stored file. An authority finds it with the first report that shows it, and its read
    /// is logged.
    pub(super) async fn find_tenant_of_evidence(
        &self,
        caller: &Caller,
        sha256: &str,
    ) -> Result<Tenant, Error> {
        if self.reach(caller).is_nationwide()
            && let Some(inspection) = self.store.find_first_inspection_with_file(sha256).await?
        {
            let owner = self.find_tenant_of_inspection(caller, inspection).await?;
            self.log_officer_access_to_tenant(caller, "ReadEvidence", &owner, Some(inspection))
                .await?;
            return Ok(owner);
        }
        Ok(caller.tenant.clone())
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
            let ids: BTreeSet<Uuid> = accesses
                .iter()
                .flat_map(list_accessed_inspections)
                .collect();
            let visible = self
                .rights
                .find_listed_inspections(reader, &Vec::from_iter(ids))
                .await?;
            accesses.retain(|access| {
                let accessed = list_accessed_inspections(access);
                accessed.is_empty() || accessed.iter().any(|id| visible.contains(&id.to_string()))
            });
        }
        Ok((accesses, next_after))
    }

    pub(crate) async fn find_latest_access_number(&self, tenant: &Tenant) -> Result<u64, Error> {
        Ok(outbox::find_latest_number(&self.store.db, tenant, ACCESS_STREAM).await?)
    }
}
