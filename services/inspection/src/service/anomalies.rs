//! Lists the anomalies of inspections, and records a reviewer's decision on one.

use std::sync::Arc;

use tongguan_access::Caller;
use tongguan_rpc::PageToken;
use uuid::Uuid;

use super::CallerWithToken;
use super::callers::Callers;
use super::failed_inspection_bans::FailureBans;
use super::paging::{
    DEFAULT_PAGE_SIZE, MAX_PAGE_SIZE, Page, decode_page_token, page_token_codec_for_filter,
};
use super::rights::Rights;
use super::supervision::Supervision;
use crate::domain::anomaly::Anomaly;
use crate::domain::review::ReviewState;
use crate::error::Error;
use crate::peers::VehicleAccessMode;
use crate::store::{AnomalyFilter, Store};

/// A request to review an anomaly.
pub(crate) struct ReviewRequest {
    pub(crate) request_id: String,
    pub(crate) id: Uuid,
    /// The new state of the anomaly.
    pub(crate) verdict: ReviewState,
    pub(crate) reason: String,
}

/// The use cases of anomalies.
pub(crate) struct Anomalies {
    pub(super) store: Store,
    pub(super) callers: Arc<Callers>,
    pub(super) rights: Arc<Rights>,
    pub(super) failure_bans: Arc<FailureBans>,
    pub(super) supervision: Arc<Supervision>,
}

impl Anomalies {
    /// Lists anomalies, the latest first.
    pub(crate) async fn list_anomalies(
        &self,
        reader: &CallerWithToken,
        filter: &AnomalyFilter,
        page_token: &str,
        page_size: i32,
    ) -> Result<Page<Anomaly>, Error> {
        let caller = &*reader.caller;
        let tokens = page_token_codec_for_filter(caller, "ListAnomalies", filter, filter.vin);
        let before = decode_page_token(&tokens, page_token)?;
        let size = PageToken::clamp_size(page_size, DEFAULT_PAGE_SIZE, MAX_PAGE_SIZE);

        let reach = self.supervision.reach(caller);
        let read_before = |before, limit| self.store.list_anomalies(reach, filter, before, limit);
        let visibility =
            VehicleAccessMode::for_list(filter.vin.is_some() || filter.inspection.is_some());
        let (anomalies, next) = self
            .rights
            .read_page_of_visible_records(reader, &tokens, before, size, visibility, read_before)
            .await?;

        let shown = anomalies
            .iter()
            .map(|anomaly| anomaly.inspection)
            .chain(filter.inspection)
            .collect();
        self.supervision
            .log_officer_read(caller, "ListAnomalies", filter.inspection, shown)
            .await?;
        Ok((anomalies, next))
    }

    /// Records a reviewer's decision on an anomaly, and updates the vehicle's export ban to match.
    pub(crate) async fn resolve_anomaly(
        &self,
        caller: &Caller,
        request: ReviewRequest,
    ) -> Result<Anomaly, Error> {
        const METHOD: &str = "ResolveAnomaly";

        let ReviewRequest {
            request_id,
            id,
            verdict,
            reason,
        } = request;
        let idempotency =
            self.callers
                .idempotent_request(caller, METHOD, &request_id, &(id, verdict, &reason));
        if let Some(company) = caller.company_of_officer(&self.callers.config.authorities) {
            let concerned = self.store.inspection_of_anomaly(&caller.tenant, id).await?;
            let inspection = self
                .store
                .find_inspections(&caller.tenant, concerned.as_slice())
                .await?
                .pop();
            if inspection.is_some_and(|inspection| {
                !["", company].contains(&inspection.report.client.as_str())
            }) {
                return Err(Error::OfficerOfOneCompany);
            }
        }

        let mut context = self.callers.new_change_context(caller);
        // An authority reviews the anomalies of every tenant, so the change is made in the tenant that owns this one.
        if context.by_authority {
            let owner = self.store.tenant_of_anomaly(id).await?;
            context.tenant = owner.ok_or(Error::AnomalyNotFound(id))?;
        }

        let anomaly = self
            .store
            .review_anomaly(&idempotency, &context, id, verdict, &reason)
            .await?;

        self.failure_bans
            .sync_failed_inspection_bans(&context.tenant, &[anomaly.vin])
            .await;
        self.supervision
            .log_officer_access_to_tenant(caller, METHOD, &context.tenant, Some(anomaly.inspection))
            .await?;
        Ok(anomaly)
    }
}
