//! Use cases of the inspection intake.

mod bodies;
mod car_findings;
mod compare;
mod drafts;
mod evidence;
mod failed_inspection_bans;
mod form;
mod intake;
mod referrals;
mod report_pdf;
mod retest;
mod rights;
mod subprocess;
mod supervision;
mod upload;
mod validation;
mod vin_plate;
mod watch;

use std::collections::HashMap;
use std::fmt::Debug;
use std::sync::Arc;

use serde::Serialize;
use tokio::sync::Semaphore;
use tongguan_access::Caller;
use tongguan_files::FileStore;
use tongguan_rpc::{PageToken, Tasks};
use tongguan_storage::{IdempotentRequest, StreamWatch};
use tongguan_vocabulary::{ClockAndIds, Vin};
use uuid::Uuid;

use crate::config::Config;
use crate::domain::anomaly::Anomaly;
use crate::domain::catalogue::{Catalogue, CatalogueVersions, InspectionStandard};
use crate::domain::inspection::Inspection;
use crate::domain::review::ReviewState;
use crate::error::Error;
use crate::peers::{RegistryClient, VehicleAccessMode};
use crate::store::{AnomalyFilter, ChangeContext, InspectionFilter, Store};

pub(crate) use bodies::InspectionBodyChangeRequest;
pub(crate) use car_findings::{DismissRequest, InspectionHistories};
pub(crate) use drafts::DraftRow;
pub(crate) use evidence::EvidenceFile;
pub(crate) use form::{FormRequest, InspectionForm};
pub(crate) use intake::SubmitRequest;
pub(crate) use rights::CallerWithToken;
use rights::check_caller_may_act_for_body;
pub(crate) use upload::UploadHeader;
pub(crate) use vin_plate::PlateReading;
pub(crate) use watch::POLL_INTERVAL;

const DEFAULT_PAGE_SIZE: u32 = 50;
const MAX_PAGE_SIZE: u32 = 1_000;

/// A page of a list, with the token of the next page.
type Page<T> = (Vec<T>, String);

/// A request to withdraw an inspection.
pub(crate) struct WithdrawRequest {
    pub(crate) request_id: String,
    pub(crate) id: Uuid,
    pub(crate) reason: String,
}

/// A request to review an anomaly.
pub(crate) struct ReviewRequest {
    pub(crate) request_id: String,
    pub(crate) id: Uuid,
    /// The new state of the anomaly.
    pub(crate) verdict: ReviewState,
    pub(crate) reason: String,
}

/// The service of the inspection intake.
#[derive(Clone)]
pub(crate) struct Service {
    store: Store,
    /// Wakes the watchers of events.
    pub(crate) stream_watch: StreamWatch,
    objects: FileStore,
    upload_permits: Arc<Semaphore>,
    picture_permits: Arc<Semaphore>,
    registry: RegistryClient,
    ban_sync: Arc<failed_inspection_bans::FailureBanSync>,
    catalogues: Arc<CatalogueVersions>,
    papers: tongguan_papers::ConfiguredLibrary,
    config: Arc<Config>,
    clock_and_ids: ClockAndIds,
    pub(crate) tasks: Tasks,
}

impl Service {
    pub(crate) fn new(
        config: Config,
        store: Store,
        stream_watch: StreamWatch,
        registry: RegistryClient,
        clock_and_ids: ClockAndIds,
        tasks: Tasks,
    ) -> Result<Self, Error> {
        let catalogues = CatalogueVersions::bundled().map_err(Error::Catalogue)?;
        Ok(Self {
            store,
            stream_watch,
            objects: FileStore::new(&config.evidence_bucket, &config.evidence_folder)?,
            picture_permits: Arc::new(Semaphore::new(upload::MAX_CONCURRENT_PICTURES)),
            upload_permits: Arc::new(Semaphore::new(config.max_uploads)),
            registry,
            ban_sync: Arc::default(),
            catalogues: Arc::new(catalogues),
            papers: tongguan_papers::ConfiguredLibrary::read(&config.papers_folder)
                .map_err(Error::PapersFolder)?,
            config: Arc::new(config),
            clock_and_ids,
            tasks,
        })
    }

    /// Finds a catalogue version and one of its standards by name. An empty `version` means the latest.
    pub(crate) fn find_catalogue(
        &self,
        standard: &str,
        version: &str,
    ) -> Result<(&Catalogue, &InspectionStandard), Error> {
        self.catalogues
            .find_version(version)
            .and_then(|catalogue| Some((catalogue, catalogue.standard(standard)?)))
            .ok_or_else(|| self.catalogue_not_found_error(standard, version))
    }

    /// Builds the error for an unknown standard or version; it lists those that exist.
    fn catalogue_not_found_error(&self, standard: &str, version: &str) -> Error {
        let available: Vec<String> = self
            .catalogues
            .all_versions()
            .map(|catalogue| {
                let standards: Vec<_> = catalogue
                    .standards
                    .iter()
                    .map(|standard| standard.id.as_str())
                    .collect();
                format!(
                    "{} in version {}",
                    standards.join(" and "),
                    catalogue.version
                )
            })
            .collect();

        Error::CatalogueNotFound {
            standard: standard.to_owned(),
            version: version.to_owned(),
            known: available.join("; "),
        }
    }

    /// Names of all versions of the catalogue, replaced versions first.
    pub(crate) fn catalogue_versions(&self) -> Vec<String> {
        self.catalogues
            .all_versions()
            .map(|catalogue| catalogue.version.clone())
            .collect()
    }

    /// An inspection of the caller's own tenant.
    pub(crate) async fn get_inspection(
        &self,
        caller: &Caller,
        id: Uuid,
    ) -> Result<Inspection, Error> {
        self.store
            .find_inspections(&caller.tenant, &[id])
            .await?
            .pop()
            .ok_or(Error::InspectionNotFound(id))
    }

    /// The newest current inspection of each of these vehicles, as far as the reader may see it.
    async fn find_newest_inspections(
        &self,
        reader: &CallerWithToken,
        vins: &[Vin],
    ) -> Result<HashMap<Vin, Inspection>, Error> {
        let newest = self
            .store
            .find_newest_inspections(&reader.caller.tenant, vins)
            .await?;
        if reader.restricted_to_organisation().is_none() {
            return Ok(newest);
        }

        let visible = self
            .retain_visible_records(
                reader,
                newest.into_values().collect(),
                VehicleAccessMode::ByName,
            )
            .await?;
        Ok(visible
            .into_iter()
            .map(|inspection| (inspection.report.vehicle.vin, inspection))
            .collect())
    }

    /// Lists inspections, the latest first.
    pub(crate) async fn list_inspections(
        &self,
        reader: &CallerWithToken,
        filter: &InspectionFilter,
        page_token: &str,
        page_size: i32,
    ) -> Result<Page<Inspection>, Error> {
        const METHOD: &str = "ListInspections";

        let caller = &*reader.caller;
        let tokens = page_token_codec_for_filter(caller, METHOD, filter, filter.vin);
        let before = decode_page_token(&tokens, page_token)?;
        let size = PageToken::clamp_size(page_size, DEFAULT_PAGE_SIZE, MAX_PAGE_SIZE);

        let tenant = self.tenant_restriction_for(caller);
        let read_before =
            |before, limit| self.store.list_inspections(tenant, filter, before, limit);
        let visibility = VehicleAccessMode::for_list(filter.vin.is_some());
        let page = self
            .read_page_of_visible_records(reader, &tokens, before, size, visibility, read_before)
            .await?;
        self.log_officer_read_of_inspections(caller, METHOD, &page.0)
            .await?;
        Ok(page)
    }

    /// Withdraws a current inspection.
    pub(crate) async fn withdraw_inspection(
        &self,
        caller: &Caller,
        request: WithdrawRequest,
    ) -> Result<Inspection, Error> {
        let WithdrawRequest {
            request_id,
            id,
            reason,
        } = request;

        let inspection = self.get_inspection(caller, id).await?;
        let body = self
            .get_own_inspection_body(caller, inspection.report.body)
            .await?;
        check_caller_may_act_for_body(caller, &body)?;

        let context = self.new_change_context(caller);
        let idempotency =
            self.idempotent_request(caller, "WithdrawInspection", &request_id, &(id, &reason));
        let store = self.store.clone();
        let work = async move {
            store
                .withdraw_inspection(&idempotency, &context, id, &reason)
                .await
        };
        let withdrawn = self.tasks.run_to_completion(work).await?;

        let vin = withdrawn.report.vehicle.vin;
        self.sync_failed_inspection_bans(&caller.tenant, &[vin])
            .await;
        Ok(withdrawn)
    }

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

        let tenant = self
            .resolve_tenant_for_anomaly_list(caller, filter.inspection)
            .await?;
        let read_before = |before, limit| self.store.list_anomalies(&tenant, filter, before, limit);
        let visibility =
            VehicleAccessMode::for_list(filter.vin.is_some() || filter.inspection.is_some());
        self.read_page_of_visible_records(reader, &tokens, before, size, visibility, read_before)
            .await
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
            self.idempotent_request(caller, METHOD, &request_id, &(id, verdict, &reason));
        let mut context = self.new_change_context(caller);
        // An authority reviews the anomalies of every tenant, so the change is made in the tenant that owns this one.
        if context.by_authority {
            let owner = self.store.tenant_of_anomaly(id).await?;
            context.tenant = owner.ok_or(Error::AnomalyNotFound(id))?;
        }

        let tenant = context.tenant.clone();
        let store = self.store.clone();
        let work = async move {
            store
                .review_anomaly(&idempotency, &context, id, verdict, &reason)
                .await
        };
        let anomaly = self.tasks.run_to_completion(work).await?;

        self.sync_failed_inspection_bans(&tenant, &[anomaly.vin])
            .await;
        self.log_officer_access_to_tenant(caller, METHOD, &tenant, Some(anomaly.inspection))
            .await?;
        Ok(anomaly)
    }

    /// Records who makes a change, in which tenant, and when.
    fn new_change_context(&self, caller: &Caller) -> ChangeContext {
        ChangeContext {
            tenant: caller.tenant.clone(),
            actor: caller.subject.clone(),
            by_authority: caller.is_authority_officer(&self.config.authorities),
            at: self.clock_and_ids.clock.now(),
            ids: self.clock_and_ids.ids.clone(),
        }
    }

    /// Builds the idempotency key of a request, with a fingerprint of its `body` to detect a key that is reused for other
    /// content.
    fn idempotent_request(
        &self,
        caller: &Caller,
        method: &'static str,
        request_id: &str,
        body: &impl Serialize,
    ) -> IdempotentRequest {
        // Only a request with a key is compared with an earlier one.
        let canonical = if request_id.is_empty() {
            Vec::new()
        } else {
            serde_json::to_vec(body).unwrap_or_default()
        };
        IdempotentRequest::new(
            &caller.tenant,
            method,
            request_id,
            &canonical,
            self.clock_and_ids.clock.now(),
        )
    }
}

/// Builds the codec for the page tokens of one filtered list. The VIN is passed separately because the filter's debug
/// output masks it: two VINs of one maker would share their tokens.
fn page_token_codec_for_filter(
    caller: &Caller,
    method: &str,
    filter: &impl Debug,
    vin: Option<Vin>,
) -> PageToken {
    let filter = format!("{filter:?}");
    let vin = vin.map(|vin| vin.to_string()).unwrap_or_default();
    PageToken::for_query(&[caller.tenant.as_str(), method, &filter, &vin])
}

/// The last id of the page before; `None` for the first page.
fn decode_page_token(tokens: &PageToken, token: &str) -> Result<Option<Uuid>, Error> {
    let key = tokens.decode(token)?;
    Ok(key.and_then(|key| key.parse().ok()))
}
