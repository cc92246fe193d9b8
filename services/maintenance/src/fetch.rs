//! Gets a source's answer for one vehicle from memory, database or source; concurrent callers share one request.

mod orders;
pub(crate) mod response;

use std::collections::{BTreeMap, HashMap};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use futures::FutureExt;
use futures::future::{BoxFuture, Shared};
use moka::future::Cache;
use tokio::sync::RwLock;
use tokio_util::sync::{CancellationToken, DropGuard};
use tongguan_meters::{SOURCE_ANSWERS, label};
use tongguan_rpc::Tasks;
use tongguan_storage as storage;
use tongguan_storage::seal::Sealer;
use tongguan_vocabulary::{ClockAndIds, ClockOffset, Tenant, Vin};
use tracing::Instrument as _;

use self::response::{accumulate_changes, build_response};
use crate::config::Config;
use crate::domain::history::{AnswerWithFreshness, SourceResponse};
use crate::domain::outcome::{Outcome, ResponseTtls};
use crate::domain::provider::{MIN_PAID_REPORT_USE, RecordsRequest};
use crate::domain::samples::is_sample_or_sandbox_vehicle;
use crate::encryption;
use crate::error::Error;
use crate::store::{SourceAnswerKey, Store};
use crate::upstream::SourceQueryResult;
use crate::upstream::profile::VehicleToLookUp;
use crate::upstream::source::{Source, build_configured_sources};

/// The key of an answer with the plate of the request, on which a failure can depend.
type RequestKey = (SourceAnswerKey, String);
/// The latest stored answer, and the number of the vehicle's latest purge.
type StoredResponseAndPurgeNumber = (Option<Arc<SourceResponse>>, i64);
/// A shared request: the answer, and true if the source was queried.
type SharedQueryFuture = Shared<BoxFuture<'static, (Arc<SourceResponse>, bool)>>;

/// How long an answer stays in memory. Other replicas can return a purged answer for this time.
const MEMORY_TTL: Duration = Duration::from_mins(1);
/// How often a caller joins a shared request whose answer may turn out to be too old for it.
const MAX_JOIN_ATTEMPTS: usize = 3;
const TIMEOUT_DETAIL: &str =
    "the source did not answer within the wait time; the request to it is still running";

/// Gets the responses of maintenance sources, from memory, from the database, or by querying them.
pub(crate) struct SourceFetcher {
    pub(crate) sources: BTreeMap<String, Arc<Source>>,
    pub(crate) ttl: ResponseTtls,
    simulate_only_samples: bool,
    store: Store,
    sealer: Sealer,
    clock_and_ids: ClockAndIds,
    tasks: Tasks,
    /// Latest successful answers.
    answers: Cache<SourceAnswerKey, Arc<SourceResponse>>,
    /// Latest failures.
    failures: Cache<RequestKey, Arc<SourceResponse>>,
    running_requests: Mutex<HashMap<RequestKey, RunningRequest>>,
    /// Locked for reading while an answer is stored, and for writing while a vehicle's data is erased.
    pub(crate) erasure: RwLock<()>,
}

/// A request in flight. If this is dropped before the answer arrives, the answer is not stored.
struct RunningRequest {
    query_future: SharedQueryFuture,
    consent: String,
    _guard: DropGuard,
}

#[derive(Debug, Clone)]
pub(crate) struct FetchRequest {
    pub(crate) tenant: Tenant,
    pub(crate) records: RecordsRequest,
    /// Greatest accepted age of an answer; replaces the configured fresh period.
    pub(crate) max_age: Option<time::Duration>,
    pub(crate) wait: Duration,
    /// True if clearance asks. It needs no event for a vehicle's first answer, which it judges at once.
    pub(crate) is_from_clearance: bool,
}

impl SourceFetcher {
    pub(crate) fn new(
        config: &Config,
        store: Store,
        clock_and_ids: ClockAndIds,
        tasks: Tasks,
    ) -> Result<Self, Error> {
        Ok(Self {
            sources: build_configured_sources(config, &clock_and_ids)?,
            ttl: config.response_ttls(),
            simulate_only_samples: config.simulate_only_samples,
            sealer: encryption::build_encryptor(config)?,
            store,
            clock_and_ids,
            tasks,
            answers: Cache::builder()
                .max_capacity(config.cached_answers)
                .time_to_live(MEMORY_TTL)
                .build(),
            failures: Cache::builder()
                .max_capacity(config.cached_answers)
                .time_to_live(Duration::from_secs(u64::from(config.refused_s.max(60))))
                .support_invalidation_closures()
                .build(),
            running_requests: Mutex::default(),
            erasure: RwLock::default(),
        })
    }

    /// Returns one source's response about a vehicle: a cached one if it is fresh enough, else the result of a query. If
    /// the source fails, falls back to an older response. The flag is true if the source was not queried.
    pub(crate) async fn get_cached_or_query(
        self: &Arc<Self>,
        source: &str,
        request: &FetchRequest,
    ) -> Result<(AnswerWithFreshness, bool), Error> {
        let now = self.clock_and_ids.clock.now();
        let Some(upstream) = self.sources.get(source) else {
            // Without any configured source, the service knows nothing about the province, so the outcome is not UNSUPPORTED.
            let outcome = if self.sources.is_empty() {
                Outcome::NotAuthorised
            } else {
                Outcome::Unsupported
            };
            let detail = "no source is configured for this province";
            let answer = self.build_failure(source, None, request, outcome, detail);
            return Ok((self.attach_freshness(Arc::new(answer), None), true));
        };
        if let Some(detail) = self.find_reason_to_skip(upstream, request) {
            let answer = SourceResponse {
                simulated: false,
                ..self.build_failure(
                    source,
                    Some(upstream),
                    request,
                    Outcome::Unsupported,
                    detail,
                )
            };
            return Ok((self.attach_freshness(Arc::new(answer), None), true));
        }

        let key = SourceAnswerKey {
            tenant: request.tenant.clone(),
            vin: request.records.vin,
            source: source.to_owned(),
        };
        if upstream.config().is_provider()
            && !upstream.config().may_order_for(request.records.purpose)
        {
            return Ok((self.answer_without_order(&key, request).await?, true));
        }

        let request_key = (key, request.records.plate.clone());
        let key = &request_key.0;
        let forces_query = request.max_age.is_some_and(time::Duration::is_zero);

        // Try the cached answers, then the cached failures, then a query that concurrent callers share. A shared query may
        // return a stored answer that is too old for this caller; then try again.
        let mut received = None;
        for attempt in 0..MAX_JOIN_ATTEMPTS {
            let cached = self
                .answers
                .get(key)
                .await
                .filter(|answer| self.is_fresh_enough(answer, request));
            if attempt == 0 {
                tongguan_meters::count_cache_lookup("maintenance", cached.is_some());
            }
            if let Some(answer) = cached {
                return Ok((self.attach_freshness(answer, None), true));
            }

            if let Some(failure) = self.failures.get(&request_key).await
                && !forces_query
                && (now - failure.fetched_at).abs() <= self.failure_ttl(&failure)
            {
                return Ok((
                    self.fall_back_to_previous_answer(self.find_latest_answer(key).await?, failure),
                    true,
                ));
            }

            let query_future = self.join_or_start_request(upstream, &request_key, request);
            let Ok((answer, was_queried)) = tokio::time::timeout(request.wait, query_future).await
            else {
                break;
            };
            if was_queried || self.is_fresh_enough(&answer, request) {
                received = Some((answer, was_queried));
                break;
            }
        }

        let (answer, was_queried) = received.unwrap_or_else(|| {
            let failure = SourceResponse {
                retry_after: Some(2),
                ..self.build_failure(
                    source,
                    Some(upstream),
                    request,
                    Outcome::UpstreamDown,
                    TIMEOUT_DETAIL,
                )
            };
            (Arc::new(failure), true)
        });

        let source_answer = if answer.outcome.is_conclusive() {
            self.attach_freshness(answer, None)
        } else {
            self.fall_back_to_previous_answer(self.find_latest_answer(key).await?, answer)
        };
        Ok((source_answer, !was_queried))
    }

    /// Says why a source does not serve this vehicle at all; `None` if it may be asked.
    fn find_reason_to_skip(&self, source: &Source, request: &FetchRequest) -> Option<&'static str> {
        let config = source.config();
        if config.is_provider() && request.tenant.is_sandbox() {
            Some("a sandbox orders no reports")
        } else if config.simulated
            && !self.may_use_simulator_for(&request.tenant, request.records.vin)
        {
            Some(
                "no source is configured, and the simulator answers only for sample and sandbox vehicles",
            )
        } else {
            None
        }
    }

    /// Answers a lookup whose purpose may not order. A report that was ordered for another purpose
    /// still counts. Without one, it is as if the installation had no source.
    async fn answer_without_order(
        &self,
        key: &SourceAnswerKey,
        request: &FetchRequest,
    ) -> Result<AnswerWithFreshness, Error> {
        let detail = "this installation orders no reports for this purpose";
        let refusal =
            self.build_failure(&key.source, None, request, Outcome::NotAuthorised, detail);

        Ok(match self.find_latest_answer(key).await? {
            Some(answer) if self.is_fresh_enough(&answer, request) => {
                self.attach_freshness(answer, None)
            }
            Some(answer) => self.attach_freshness(answer, Some(Arc::new(refusal))),
            None => self.attach_freshness(Arc::new(refusal), None),
        })
    }

    /// Builds a response for a source that was not asked, or has not answered.
    fn build_failure(
        &self,
        source_id: &str,
        source: Option<&Source>,
        request: &FetchRequest,
        outcome: Outcome,
        detail: &str,
    ) -> SourceResponse {
        let mut result = SourceQueryResult::without_rows(outcome, detail, None);
        build_response(
            source_id,
            source.map(Source::description),
            &request.records.consent.id,
            &mut result,
            &self.clock_and_ids,
        )
    }

    /// True if a simulator may answer for this vehicle.
    pub(crate) fn may_use_simulator_for(&self, tenant: &Tenant, vin: Vin) -> bool {
        !self.simulate_only_samples || is_sample_or_sandbox_vehicle(tenant, vin)
    }

    /// How long a failure is returned again: as long as configured, but only until the caller may retry.
    fn failure_ttl(&self, failure: &SourceResponse) -> time::Duration {
        let ttl = self.ttl.fresh_period(failure.outcome);
        failure
            .retry_after
            .map_or(ttl, |wait| ttl.min(time::Duration::seconds(wait.into())))
    }

    /// True if the answer is young enough for the caller: within the request's `max_age`, but never expired, or by default
    /// within the fresh period of its outcome. A `max_age` of 0 accepts only a recently paid report.
    fn is_fresh_enough(&self, answer: &SourceResponse, request: &FetchRequest) -> bool {
        let max_age = request.max_age.map_or_else(
            || self.ttl.fresh_period(answer.outcome),
            |age| age.min(self.ttl.usable),
        );
        let max_age = if answer.is_paid() {
            max_age.max(MIN_PAID_REPORT_USE)
        } else {
            max_age
        };

        let now = self.clock_and_ids.clock.now();
        !max_age.is_zero()
            && now - answer.fetched_at <= max_age
            && !tongguan_vocabulary::is_from_future(answer.fetched_at, now)
    }

    /// The latest stored answer, combined with a later failure of the source. Does not query the source.
    pub(crate) async fn latest_answer_without_query(
        &self,
        tenant: &Tenant,
        vin: Vin,
        source: String,
        failure: Option<SourceResponse>,
    ) -> Result<Option<AnswerWithFreshness>, Error> {
        let key = SourceAnswerKey {
            tenant: tenant.clone(),
            vin,
            source,
        };
        let previous = self.find_latest_answer(&key).await?;

        Ok(match failure {
            Some(failure) => Some(self.fall_back_to_previous_answer(previous, Arc::new(failure))),
            None => previous.map(|answer| self.attach_freshness(answer, None)),
        })
    }

    /// Removes answers and failures about a vehicle from memory. Requests in flight under this consent still answer their
    /// callers, but their answers are not stored. An empty consent stands for all consents.
    pub(crate) async fn evict_vehicle(&self, tenant: &Tenant, vin: &Vin, consent: &str) {
        self.running_requests
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .retain(|(key, _), running| {
                let consent_matches = consent.is_empty() || consent == running.consent;
                let is_evicted = consent_matches && key.tenant == *tenant && key.vin == *vin;
                !is_evicted
            });

        for source in self.sources.keys() {
            let key = SourceAnswerKey {
                tenant: tenant.clone(),
                vin: *vin,
                source: source.clone(),
            };
            self.answers.invalidate(&key).await;
        }

        let tenant = tenant.clone();
        let vin = *vin;
        let is_about_vehicle = move |(key, _): &RequestKey, _: &Arc<SourceResponse>| {
            key.tenant == tenant && key.vin == vin
        };
        if let Err(error) = self.failures.invalidate_entries_if(is_about_vehicle) {
            tracing::warn!(%error, "cached failures could not be removed; they stay in the cache until they expire");
        }
    }

    /// Adds the older answer to a failure, so that its findings are not lost. A province's refusal of
    /// the authorisation stands alone.
    fn fall_back_to_previous_answer(
        &self,
        previous: Option<Arc<SourceResponse>>,
        failure: Arc<SourceResponse>,
    ) -> AnswerWithFreshness {
        match previous {
            Some(answer)
                if failure.outcome.is_temporary_failure() || failure.overrules_older_answer() =>
            {
                self.attach_freshness(answer, Some(failure))
            }
            _ => self.attach_freshness(failure, None),
        }
    }

    pub(crate) fn attach_freshness(
        &self,
        answer: Arc<SourceResponse>,
        refresh: Option<Arc<SourceResponse>>,
    ) -> AnswerWithFreshness {
        AnswerWithFreshness::new(answer, refresh, &self.ttl, self.clock_and_ids.clock.now())
    }

    /// The latest answer, from memory or the database.
    async fn find_latest_answer(
        &self,
        key: &SourceAnswerKey,
    ) -> Result<Option<Arc<SourceResponse>>, Error> {
        match self.answers.get(key).await {
            Some(answer) => Ok(Some(answer)),
            None => Ok(self.load_stored_answer(key).await?.0),
        }
    }

    /// Reads the latest answer from the database, and keeps it in memory.
    async fn load_stored_answer(
        &self,
        key: &SourceAnswerKey,
    ) -> Result<StoredResponseAndPurgeNumber, Error> {
        let (stored, purge) = self
            .store
            .find_answer_and_purge_number(
                &key.tenant,
                &key.vin,
                &key.source,
                self.clock_and_ids.clock.now(),
            )
            .await?;
        let stored = stored.map(Arc::new);
        if let Some(answer) = &stored {
            self.answers.insert(key.clone(), answer.clone()).await;
        }
        Ok((stored, purge))
    }

    /// Joins the running request for this vehicle and source, or starts one that continues even if all callers leave.
    ///
    /// A request caches its answer before it leaves `running_requests`, and this function checks both. So the source is
    /// never queried twice.
    fn join_or_start_request(
        self: &Arc<Self>,
        upstream: &Arc<Source>,
        request_key: &RequestKey,
        request: &FetchRequest,
    ) -> SharedQueryFuture {
        let mut running_requests = self
            .running_requests
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        // Join only a request that has no result yet. One that has just ended can still be listed, with an answer that is
        // too old for this caller.
        if let Some(running) = running_requests.get(request_key)
            && running.query_future.peek().is_none()
        {
            return running.query_future.clone();
        }

        let newest = self.answers.get(&request_key.0).now_or_never().flatten();
        if let Some(answer) = newest.filter(|answer| self.is_fresh_enough(answer, request)) {
            return futures::future::ready((answer, false)).boxed().shared();
        }

        // The request runs in its own task, so the clock shift of a sandbox and the first caller's trace are passed on.
        let erased = CancellationToken::new();
        let load = self.clone().load_stored_or_query(
            upstream.clone(),
            request_key.0.clone(),
            request.clone(),
            erased.clone(),
        );
        let shared_request: SharedQueryFuture = ClockOffset::current()
            .scope(load)
            .in_current_span()
            .boxed()
            .shared();
        let running = RunningRequest {
            query_future: shared_request.clone(),
            consent: request.records.consent.id.clone(),
            _guard: erased.drop_guard(),
        };
        running_requests.insert(request_key.clone(), running);

        self.tasks.spawn(
            "maintenance question",
            self.clone()
                .complete_shared_request(request_key.clone(), shared_request.clone()),
        );
        shared_request
    }

    /// Returns the stored response if it is fresh enough, and otherwise queries the source; the flag is true for a query.
    /// Reads the database and not only memory, because another process may have stored a later response or erased this one.
    async fn load_stored_or_query(
        self: Arc<Self>,
        upstream: Arc<Source>,
        key: SourceAnswerKey,
        request: FetchRequest,
        erased: CancellationToken,
    ) -> (Arc<SourceResponse>, bool) {
        let stored = self.load_stored_answer(&key).await;
        if let Err(error) = &stored {
            tracing::warn!(%error, "a stored answer could not be read");
        }

        match stored {
            Ok((Some(answer), _)) if self.is_fresh_enough(&answer, &request) => (answer, false),
            stored => {
                let answer = self
                    .query_and_store(&upstream, key, &request, stored, &erased)
                    .await;
                (answer, true)
            }
        }
    }

    /// Drives a shared request to its end, and then removes it from `running_requests`.
    async fn complete_shared_request(
        self: Arc<Self>,
        request_key: RequestKey,
        shared_request: SharedQueryFuture,
    ) {
        shared_request.clone().await;

        // After an erasure, the entry may belong to a later request.
        let mut running_requests = self
            .running_requests
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        if running_requests
            .get(&request_key)
            .is_some_and(|running| running.query_future.ptr_eq(&shared_request))
        {
            running_requests.remove(&request_key);
        }
    }

    /// Queries the source, notes how its records differ from the `stored` response, and stores and caches the result. A
    /// failure is only cached. Nothing is kept if the vehicle's data is erased meanwhile, by this process (`erased`) or by
    /// another.
    async fn query_and_store(
        &self,
        upstream: &Source,
        key: SourceAnswerKey,
        request: &FetchRequest,
        stored: Result<StoredResponseAndPurgeNumber, Error>,
        erased: &CancellationToken,
    ) -> Arc<SourceResponse> {
        let source = key.source.as_str();
        let mut fetched = match upstream {
            Source::Province(client) => {
                let vehicle = VehicleToLookUp {
                    vin: request.records.vin,
                    plate: request.records.plate.clone(),
                };
                client.query(&vehicle).await
            }
            Source::Provider(provider) => {
                let order_key = self.find_order_key(provider, &key, request, &stored);
                provider.query(&request.records, order_key).await
            }
        };
        let consent = &request.records.consent.id;
        let mut answer = build_response(
            source,
            Some(upstream.description()),
            consent,
            &mut fetched,
            &self.clock_and_ids,
        );

        let labels = [
            label("source", source.to_owned()),
            label("outcome", answer.outcome.as_str()),
        ];
        SOURCE_ANSWERS.add(1, &labels);
        tracing::info!(
            source,
            vin = request.records.vin.masked(),
            outcome = answer.outcome.as_str(),
            rows = answer.rows,
            "a maintenance source was asked"
        );

        let _storing = self.erasure.read().await;
        if erased.is_cancelled() {
            return Arc::new(answer);
        }
        if !answer.outcome.is_conclusive() {
            let answer = Arc::new(answer);
            self.failures
                .insert((key, request.records.plate.clone()), answer.clone())
                .await;
            return answer;
        }

        // A purge erases a vehicle's data, and purges are numbered. The answer is stored only if none came after the one
        // seen before the query. If that read failed, 0 makes every purge still on record count.
        let purge_number = stored.as_ref().map_or(0, |(_, purge_number)| *purge_number);
        // Try a failed read again: without the previous answer, a vanished record would go unnoticed.
        let stored = if stored.is_err() {
            self.load_stored_answer(&key).await
        } else {
            stored
        };
        let is_news = match stored {
            Ok((Some(previous), _)) => {
                answer.changes = accumulate_changes(&previous, &answer);
                answer.content_id() != previous.content_id()
            }
            Ok((None, _)) => !request.is_from_clearance,
            Err(error) => {
                tracing::warn!(%error, "the previous answer could not be read");
                true
            }
        };
        let is_announced = is_news && answer.has_content();

        let answer = Arc::new(answer);
        match self
            .encrypt_and_store(request, &answer, &fetched.raw, purge_number, is_announced)
            .await
        {
            Ok(true) => {}
            // The vehicle was purged meanwhile, so the answer is not cached either.
            Ok(false) => return answer,
            Err(error) => {
                tracing::warn!(%error, "an answer could not be stored; it is only cached in memory");
            }
        }

        self.failures
            .invalidate(&(key.clone(), request.records.plate.clone()))
            .await;
        self.answers.insert(key, answer.clone()).await;
        answer
    }

    /// Stores a response with its raw bytes encrypted. Returns false, and stores nothing, if the vehicle was purged after
    /// the purge with the number `purge_number`.
    async fn encrypt_and_store(
        &self,
        request: &FetchRequest,
        answer: &Arc<SourceResponse>,
        raw: &[u8],
        purge_number: i64,
        is_announced: bool,
    ) -> Result<bool, storage::Error> {
        let (record, raw) = Store::encode_answer(answer, raw)?;
        let sealed = self
            .sealer
            .seal(&format!("{}/{}", request.tenant, answer.id), &raw)?;
        let answer = answer.clone();
        self.store
            .save_answer(
                &request.tenant,
                &request.records.vin,
                answer,
                (record, sealed),
                purge_number,
                is_announced,
            )
            .await
    }
}

#[cfg(test)]
mod tests;
