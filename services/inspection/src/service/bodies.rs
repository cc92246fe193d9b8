//! Inspection bodies: a tenant registers its own, and an authority admits and suspends them in every tenant.

use std::sync::Arc;

use tongguan_access::Caller;
use tongguan_rpc::PageToken;
use tongguan_vocabulary::{ClockAndIds, Tenant};
use uuid::Uuid;

use super::callers::Callers;
use super::paging::{Page, decode_page_token};
use super::rights::check_officer_of_company_may_change_body;
use super::supervision::Supervision;
use crate::domain::inspection_body::{InspectionBody, NewInspectionBody};
use crate::error::Error;
use crate::store::{InspectionBodyChange, Store};

const DEFAULT_PAGE_SIZE: u32 = 50;
const MAX_PAGE_SIZE: u32 = 1_000;

/// A request to update or suspend a body.
pub(crate) struct InspectionBodyChangeRequest {
    pub(crate) request_id: String,
    pub(crate) id: Uuid,
    /// The version that the caller read. A suspension needs none.
    pub(crate) etag: Option<String>,
    pub(crate) change: InspectionBodyChange,
}

/// The use cases of inspection bodies.
pub(crate) struct Bodies {
    pub(super) store: Store,
    pub(super) clock_and_ids: ClockAndIds,
    pub(super) callers: Arc<Callers>,
    pub(super) supervision: Arc<Supervision>,
}

impl Bodies {
    /// Registers a body in the caller's tenant. An authority may name another tenant.
    pub(crate) async fn register_inspection_body(
        &self,
        caller: &Caller,
        request_id: &str,
        new_body: NewInspectionBody,
    ) -> Result<InspectionBody, Error> {
        const METHOD: &str = "RegisterBody";

        let idempotency = self
            .callers
            .idempotent_request(caller, METHOD, request_id, &new_body);
        let mut context = self.callers.new_change_context(caller);
        if let Some(tenant) = new_body.tenant.filter(|tenant| *tenant != caller.tenant) {
            if !context.by_authority || tenant.is_sandbox() {
                return Err(Error::NotAnAuthority);
            }
            context.tenant = tenant;
        }

        let body = InspectionBody {
            id: self.clock_and_ids.ids.next(),
            name: new_body.name,
            organisation: new_body.organisation,
            accreditations: new_body.accreditations,
            keys: new_body.keys,
            retest_days: new_body.retest_days,
            suspensions: Vec::new(),
            admitted_by_authority: context.by_authority,
            invited_by: new_body.invited_by,
            version: 1,
            created_at: context.at,
            updated_at: context.at,
        };

        let registered = self
            .store
            .register_inspection_body(&idempotency, &context, &body)
            .await?;

        self.supervision
            .log_officer_access_to_tenant(caller, METHOD, &context.tenant, None)
            .await?;
        Ok(registered)
    }

    /// Updates or suspends an inspection body. If an etag is given, it must be the current one.
    pub(crate) async fn change_inspection_body(
        &self,
        caller: &Caller,
        request: InspectionBodyChangeRequest,
    ) -> Result<InspectionBody, Error> {
        let InspectionBodyChangeRequest {
            request_id,
            id,
            etag,
            change,
        } = request;
        let (method, idempotency) = match &change {
            InspectionBodyChange::Amend { .. } => {
                let method = "UpdateBody";
                (
                    method,
                    self.callers.idempotent_request(
                        caller,
                        method,
                        &request_id,
                        &(id, &etag, &change),
                    ),
                )
            }
            InspectionBodyChange::Suspend(suspension) => {
                let method = "SuspendBody";
                (
                    method,
                    self.callers
                        .idempotent_request(caller, method, &request_id, &(id, suspension)),
                )
            }
            InspectionBodyChange::TakeBackSuspension(_) => {
                let method = "SuspendBody";
                (
                    method,
                    self.callers
                        .idempotent_request(caller, method, &request_id, &(id, &change)),
                )
            }
        };

        if let Some(company) = caller.company_of_officer(&self.callers.config.authorities) {
            let body = self.get_own_inspection_body(caller, id).await?;
            check_officer_of_company_may_change_body(company, &body, &change)?;
        }

        let mut context = self.callers.new_change_context(caller);
        // An authority changes the bodies of every tenant, so the change is made in the tenant that owns this one.
        if context.by_authority {
            context.tenant = self.tenant_of_inspection_body(id).await?;
        }

        let changed = self
            .store
            .change_inspection_body(&idempotency, &context, id, etag, &change)
            .await?;

        self.supervision
            .log_officer_access_to_tenant(caller, method, &context.tenant, None)
            .await?;
        Ok(changed)
    }

    /// A body of the caller's own tenant.
    pub(crate) async fn get_own_inspection_body(
        &self,
        caller: &Caller,
        id: Uuid,
    ) -> Result<InspectionBody, Error> {
        let body = self
            .store
            .find_inspection_bodies(&caller.tenant, &[id])
            .await?
            .pop();
        body.ok_or(Error::BodyNotFound(id))
    }

    /// A body that the caller may see. Authorities see those of every tenant.
    pub(crate) async fn get_visible_inspection_body(
        &self,
        caller: &Caller,
        id: Uuid,
    ) -> Result<InspectionBody, Error> {
        if !self.supervision.reach(caller).is_nationwide() {
            return self.get_own_inspection_body(caller, id).await;
        }

        let tenant = self.tenant_of_inspection_body(id).await?;
        let body = self
            .store
            .find_inspection_bodies(&tenant, &[id])
            .await?
            .pop();
        body.ok_or(Error::BodyNotFound(id))
    }

    /// Lists bodies by id.
    pub(crate) async fn list_inspection_bodies(
        &self,
        caller: &Caller,
        organisation: &str,
        page_token: &str,
        page_size: i32,
    ) -> Result<Page<InspectionBody>, Error> {
        let tokens = PageToken::for_query(&[caller.tenant.as_str(), "ListBodies", organisation]);
        let after = decode_page_token(&tokens, page_token)?.unwrap_or(Uuid::nil());
        let size = PageToken::clamp_size(page_size, DEFAULT_PAGE_SIZE, MAX_PAGE_SIZE);

        let bodies = self
            .store
            .list_inspection_bodies(
                self.supervision.reach(caller).only_tenant(),
                organisation,
                after,
                size + 1,
            )
            .await?;
        Ok(tokens.cut_page(bodies, size, |body| body.id.to_string()))
    }

    async fn tenant_of_inspection_body(&self, id: Uuid) -> Result<Tenant, Error> {
        let owner = self.store.tenant_of_inspection_body(id).await?;
        owner.ok_or(Error::BodyNotFound(id))
    }
}
