//! The use cases of catalogues of models: storing one, and finding the one that counts for a check.

use std::sync::Arc;
use std::time::Duration;

use moka::future::Cache;
use moka::policy::EvictionPolicy;
use tongguan_access::Caller;
use tongguan_language::Language;
use tongguan_lists::{ModelCatalogue, ModelRows};
use tongguan_rpc::{Tasks, run_blocking};
use tongguan_storage::IdempotentRequest;
use tongguan_vocabulary::{Clock, Tenant};
use tracing::instrument;

use crate::Error;
use crate::idempotency::IdempotencyKey;
use crate::readiness::domain::{
    CatalogueDigests, CatalogueSummary, OwnCatalogue, UploadedListInfo,
};
use crate::readiness::store::{CatalogueStore, PackedModels};
use crate::readiness::wire::catalogues::{CatalogueUpload, read_model_rows, refuse_catalogue};
use crate::rights::owner_of_catalogue;

/// After this time, single checks on every replica use a new catalogue.
const DIGEST_LIFETIME: Duration = Duration::from_secs(5);
const MAX_CACHED_TENANTS: u64 = 10_000;
/// Room for at least four of the largest catalogues.
const MAX_CACHED_BYTES: u64 = 128 << 20;
/// How often an upload starts again because another one has changed the catalogue.
const MAX_TRIES: usize = 3;

/// The catalogue for the checks of one caller.
#[derive(Clone, Default)]
pub(crate) enum CatalogueInUse {
    #[default]
    None,
    Loaded(Arc<ModelCatalogue>),
    /// The catalogue is still being loaded, or cannot be read.
    Unavailable,
}

/// The use cases of catalogues. Cheap to clone.
#[derive(Clone)]
pub(crate) struct CatalogueService {
    pub(crate) store: CatalogueStore,
    clock: Clock,
    tasks: Tasks,
    digests: Cache<Tenant, Arc<CatalogueDigests>>,
    /// By digest, so that no entry is ever outdated.
    loaded: Cache<String, Arc<ModelCatalogue>>,
}

impl CatalogueService {
    pub(crate) fn new(store: CatalogueStore, clock: Clock, tasks: Tasks) -> Self {
        Self {
            store,
            clock,
            tasks,
            digests: Cache::builder()
                .max_capacity(MAX_CACHED_TENANTS)
                .time_to_live(DIGEST_LIFETIME)
                .build(),
            loaded: Cache::builder()
                .max_capacity(MAX_CACHED_BYTES)
                .eviction_policy(EvictionPolicy::lru())
                .weigher(|_, catalogue: &Arc<ModelCatalogue>| {
                    u32::try_from(catalogue.bytes()).unwrap_or(u32::MAX)
                })
                .build(),
        }
    }

    /// Adds the rows of a file to the caller's catalogue, or replaces that.
    #[instrument(skip_all)]
    pub(crate) async fn upload_catalogue(
        &self,
        caller: &Caller,
        upload: CatalogueUpload,
    ) -> Result<CatalogueSummary, Error> {
        let CatalogueUpload { list, replaces } = upload;
        let (tenant, party) = (&caller.tenant, owner_of_catalogue(caller));
        let request =
            list.key
                .to_idempotent_request(caller, "UploadModelCatalogue", self.clock.now());
        let mut earlier_responses =
            IdempotentRequest::find_responses(&self.store.db, &[&request]).await?;
        if let Some(summary) = earlier_responses.pop().flatten() {
            return Ok(summary?);
        }

        let today = self.clock.today_in_china().into();
        // The file keeps its reserved memory until the catalogue is stored.
        let (file, options) = (list.file.clone(), list.options);
        let read = run_blocking(move || read_model_rows(&file, &options, today)).await?;
        let rows = Arc::new(read.rows);

        let mut tries = 0;
        let summary = loop {
            tries += 1;
            let previous = self.store.list_digests(tenant).await?.0.remove(&party);
            let stored = match &previous {
                Some(digest) if !replaces => self.store.find_models(tenant, digest).await?,
                _ => None,
            };
            let new_rows = rows.clone();
            let (models, packed) =
                run_blocking(move || merge_rows(&new_rows, stored.as_ref(), read.language)).await?;

            let summary = CatalogueSummary {
                models: models as u32,
                digest: packed.digest.clone(),
                updated: self.clock.now(),
                list: UploadedListInfo {
                    name: list.name.clone(),
                    language: read.language.code().to_owned(),
                },
                details: read.details.clone(),
            };
            match self
                .store
                .swap_catalogue(
                    &request,
                    tenant,
                    &party,
                    previous.as_deref(),
                    &summary,
                    &packed,
                )
                .await
            {
                Err(Error::CatalogueChanged) if tries < MAX_TRIES => {}
                swapped => break swapped?,
            }
        };

        // The caller's next check on this replica must not find the catalogue still loading.
        drop(rows);
        self.digests.invalidate(tenant).await;
        let _loaded_on_next_use = self.load_catalogue(tenant, &summary.digest).await;
        Ok(summary)
    }

    pub(crate) async fn describe_catalogue(&self, caller: &Caller) -> Result<OwnCatalogue, Error> {
        let summary = self
            .store
            .find_summary(&caller.tenant, &owner_of_catalogue(caller))
            .await?;
        let uses_catalogue_of_tenant = summary.is_none()
            && self
                .store
                .list_digests(&caller.tenant)
                .await?
                .select_for("")
                .is_some();
        Ok(OwnCatalogue {
            summary,
            uses_catalogue_of_tenant,
        })
    }

    #[instrument(skip_all)]
    pub(crate) async fn delete_catalogue(
        &self,
        caller: &Caller,
        key: &IdempotencyKey,
    ) -> Result<OwnCatalogue, Error> {
        let request = key.to_idempotent_request(caller, "DeleteModelCatalogue", self.clock.now());
        self.store
            .delete_catalogue(&request, &caller.tenant, &owner_of_catalogue(caller))
            .await?;

        self.digests.invalidate(&caller.tenant).await;
        self.describe_catalogue(caller).await
    }

    /// The catalogue for somebody who waits for an answer. One that takes longer than `limit` goes on loading for later checks.
    pub(crate) async fn find_for_check(&self, caller: &Caller, limit: Duration) -> CatalogueInUse {
        let party = owner_of_catalogue(caller);
        if let Some(digests) = self.digests.get(&caller.tenant).await {
            let Some(digest) = digests.select_for(&party) else {
                return CatalogueInUse::None;
            };
            if let Some(catalogue) = self.loaded.get(digest).await {
                return CatalogueInUse::Loaded(catalogue);
            }
        }

        let (service, tenant) = (self.clone(), caller.tenant.clone());
        let loading = self.tasks.run_to_completion(async move {
            let reading = async { service.store.list_digests(&tenant).await.map(Arc::new) };
            let digests = service
                .digests
                .try_get_with_by_ref(&tenant, reading)
                .await
                .ok()?;
            service.load_selected(&tenant, &digests, &party).await.ok()
        });
        let found = tokio::time::timeout(limit, Box::pin(loading)).await;
        found.ok().flatten().unwrap_or(CatalogueInUse::Unavailable)
    }

    /// The catalogue as it is stored now. A job waits until it is loaded.
    pub(crate) async fn load_for_job(
        &self,
        tenant: &Tenant,
        party: &str,
    ) -> Result<CatalogueInUse, Error> {
        let digests = self.store.list_digests(tenant).await?;
        self.load_selected(tenant, &digests, party).await
    }

    async fn load_selected(
        &self,
        tenant: &Tenant,
        digests: &CatalogueDigests,
        party: &str,
    ) -> Result<CatalogueInUse, Error> {
        match digests.select_for(party) {
            Some(digest) => Ok(CatalogueInUse::Loaded(
                self.load_catalogue(tenant, digest).await?,
            )),
            None => Ok(CatalogueInUse::None),
        }
    }

    /// Loads a catalogue. Concurrent callers wait for the first one's result.
    async fn load_catalogue(
        &self,
        tenant: &Tenant,
        digest: &str,
    ) -> Result<Arc<ModelCatalogue>, Error> {
        let loading = async {
            let Some(packed) = self.store.find_models(tenant, digest).await? else {
                self.digests.invalidate(tenant).await;
                return Err(Error::CatalogueChanged);
            };
            let catalogue =
                run_blocking(move || packed.read_lines(|lines| ModelCatalogue::from_lines(lines)))
                    .await?;
            Ok(Arc::new(catalogue))
        };

        self.loaded
            .try_get_with_by_ref(digest, loading)
            .await
            .map_err(|error| {
                tracing::warn!(%error, "cannot load a catalogue of models");
                Error::CatalogueNotLoaded
            })
    }
}

/// The number of models and their stored form, with those of the `stored` rows that the new ones do not replace.
fn merge_rows(
    rows: &ModelRows,
    stored: Option<&PackedModels>,
    language: Language,
) -> Result<(usize, PackedModels), Error> {
    let merged = stored
        .map(|stored| stored.read_lines(|lines| rows.with_stored_lines(lines)))
        .transpose()?
        .transpose()
        .map_err(|error| refuse_catalogue(error, &[], language))?;

    let lines = merged.as_ref().unwrap_or(rows).lines();
    Ok((lines.len(), PackedModels::pack(lines)?))
}
