//! The context of a call: its tenant, its author and its idempotency key.

use std::borrow::Cow;
use std::sync::Arc;

use serde::Serialize;
use tongguan_access::Caller;
use tongguan_rpc::Tasks;
use tongguan_storage::IdempotentRequest;
use tongguan_vocabulary::{Clock, Ids, Tenant};
use uuid::Uuid;

use super::no_authority::TenantsWithoutAuthority;
use crate::cases::store::officer_accesses::AuthorityStore;
use crate::cases::store::{CaseStore, ChangeContext};
use crate::config::Config;
pub(crate) use crate::domain::cases::RecordId;
use crate::error::Error;

/// Says in whose name, in which tenant and with which view of the cases a caller acts. Every use case asks it.
#[derive(Clone)]
pub(crate) struct Callers {
    pub(crate) authority_store: AuthorityStore,
    pub(crate) case_store: CaseStore,
    pub(crate) config: Arc<Config>,
    pub(crate) clock: Clock,
    pub(crate) ids: Ids,
    pub(crate) tasks: Tasks,
    pub(crate) tenants_without_authority: TenantsWithoutAuthority,
}

impl Callers {
    pub(crate) fn change_context(&self, caller: &Caller) -> ChangeContext {
        ChangeContext {
            tenant: caller.tenant.clone(),
            actor: caller.subject.clone(),
            office: caller.office.clone(),
            at: self.clock.now(),
        }
    }

    /// The context of a change that the service itself makes.
    pub(crate) fn system_context(&self, tenant: &Tenant) -> ChangeContext {
        ChangeContext {
            tenant: tenant.clone(),
            actor: "system".to_owned(),
            office: None,
            at: self.clock.now(),
        }
    }

    /// If the caller is an authority's officer, returns a caller that acts within the tenant that owns the record. Other callers,
    /// and records in sandboxes, leave the caller unchanged.
    ///
    /// A call switches once, where it enters. The use cases then read and write in `caller.tenant`, and never switch for each other.
    pub(crate) async fn switch_to_owning_tenant<'a>(
        &self,
        caller: &'a Caller,
        record: RecordId,
    ) -> Result<Cow<'a, Caller>, Error> {
        if !caller.is_authority_officer(&self.config.authorities) {
            return Ok(Cow::Borrowed(caller));
        }
        self.enter_owning_tenant(caller, record).await
    }

    pub(super) async fn enter_owning_tenant<'a>(
        &self,
        caller: &'a Caller,
        record: RecordId,
    ) -> Result<Cow<'a, Caller>, Error> {
        let owner = self.case_store.find_owning_tenant(record).await?;
        Ok(owner
            .filter(|owner| *owner != caller.tenant && !owner.is_sandbox())
            .map_or(Cow::Borrowed(caller), |owner| {
                Cow::Owned(caller.acting_in_tenant(owner))
            }))
    }

    /// Like [`Self::switch_to_owning_tenant`], for an officer's change. Fails if the officer acts for another company.
    pub(crate) async fn switch_for_change<'a>(
        &self,
        caller: &'a Caller,
        record: RecordId,
    ) -> Result<Cow<'a, Caller>, Error> {
        if self.company_of_officer(caller).is_some()
            && let Some(exporter) = self
                .case_store
                .find_exporter_of(&caller.tenant, record)
                .await?
        {
            self.ensure_officer_acts_for(caller, &exporter)?;
        }
        self.switch_to_owning_tenant(caller, record).await
    }

    /// Builds the idempotency record of a request. Each organisation in a tenant has its own keys.
    pub(crate) fn idempotent_request(
        &self,
        caller: &Caller,
        method: &'static str,
        request_id: &str,
        request: &impl Serialize,
    ) -> IdempotentRequest {
        // Serialising plain data to memory cannot fail.
        let canonical = serde_json::to_vec(request).unwrap_or_default();
        let key = caller.scoped_request_id(request_id);
        let now = self.clock.now();
        IdempotentRequest::new(&caller.tenant, method, &key, &canonical, now)
    }

    /// The key for what a call about many records does to one of them. Like the call, it has no
    /// effect without a request id.
    pub(crate) fn idempotent_part(
        &self,
        caller: &Caller,
        step: &'static str,
        request_id: &str,
        record: Uuid,
    ) -> IdempotentRequest {
        let key = if request_id.is_empty() {
            String::new()
        } else {
            format!("{request_id}/{record}")
        };
        self.idempotent_request(caller, step, &key, &())
    }
}
