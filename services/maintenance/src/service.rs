//! Use cases of the maintenance lookup.

mod durable;
mod history_cache;
mod stored_answers;

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use futures::future::{OptionFuture, try_join_all};
use time::OffsetDateTime;
use tokio::sync::Notify;
use tongguan_access::Caller;
use tongguan_meters::{BREAKER_OPEN, QUEUE_DEPTH, SOURCE_IN_FLIGHT, label};
use tongguan_rpc::{PageToken, Tasks};
use tongguan_storage::IdempotentRequest;
use tongguan_vocabulary::{ClockAndIds, Tenant, Vin};
use uuid::Uuid;

use crate::config::Config;
use crate::domain::history::AnswerWithFreshness;
use crate::domain::lookup::{Lookup, LookupRequest, LookupState};
use crate::domain::odometer::{OdometerAnalysis, Timeline, analyse_timeline};
use crate::domain::provider::RecordsRequest;
use crate::error::Error;
use crate::fetch::{FetchRequest, SourceFetcher};
use crate::recalls::{self, RecallLookupResult};
use crate::store::{PurgeCounts, Store};
use crate::upstream::provinces;
use crate::upstream::source::Source;
use crate::upstream::source_limits::SourceHealth;

use self::history_cache::{AssembledHistory, HistoryCache};

/// The subject in the tokens of the clearance service.
const CLEARANCE_SUBJECT: &str = "service:clearance";

const DEFAULT_PAGE_SIZE: u32 = 50;
const MAX_PAGE_SIZE: u32 = 100;

/// Longest time that a call waits for sources.
const MAX_WAIT: Duration = Duration::from_secs(30);
/// Time until the deadline of a durable lookup, if the caller sets none.
const DEFAULT_DEADLINE: time::Duration = time::Duration::days(7);
/// Longest time until the deadline of a durable lookup.
const MAX_DEADLINE: time::Duration = time::Duration::days(30);

pub(crate) struct Service {
    config: Config,
    fetcher: Arc<SourceFetcher>,
    history_cache: HistoryCache,
    recalls: Option<recalls::RecallSource>,
    store: Store,
    clock_and_ids: ClockAndIds,
    wake: Notify,
}

/// A history with its request.
pub(crate) struct LookupResult {
    pub(crate) request: LookupRequest,
    pub(crate) view: Arc<AssembledHistory>,
    /// `None` without a source of recalls.
    pub(crate) recalls: Option<RecallLookupResult>,
    /// True if no source was queried.
    pub(crate) cached: bool,
    /// False if the caller needs neither the contents of the repair records nor recalls.
    pub(crate) details: bool,
    pub(crate) now: OffsetDateTime,
}

/// How sources are queried, beyond what the request says.
#[derive(Clone, Copy)]
struct QueryOptions {
    /// Applies if the request sets no wait.
    default_wait: Duration,
    /// False if the caller needs neither the contents of the repair records nor recalls.
    has_details: bool,
    is_from_clearance: bool,
}

/// A request to start a durable lookup.
pub(crate) struct StartLookupRequest {
    pub(crate) request_id: String,
    /// The encoded request without its id. A retry must have the same bytes.
    pub(crate) canonical: Vec<u8>,
    pub(crate) lookup: LookupRequest,
    pub(crate) deadline: Option<OffsetDateTime>,
}

/// A request to erase the data of a vehicle.
pub(crate) struct PurgeRequest {
    pub(crate) request_id: String,
    /// The encoded request without its id. A retry must have the same bytes.
    pub(crate) canonical: Vec<u8>,
    pub(crate) vin: Vin,
    /// Empty for all consents.
    pub(crate) consent: String,
    pub(crate) reason: String,
}

/// The health of a source at one time.
pub(crate) struct SourceStatus<'a> {
    pub(crate) upstream: &'a Source,
    pub(crate) health: SourceHealth,
    /// Number of lookups that wait for the source.
    pub(crate) parked_lookups: u64,
    pub(crate) now: OffsetDateTime,
}

impl Service {
    pub(crate) fn new(
        config: Config,
        store: Store,
        clock_and_ids: ClockAndIds,
        tasks: Tasks,
    ) -> Result<Self, Error> {
        Ok(Self {
            history_cache: HistoryCache::new(config.cached_answers / 8),
            recalls: recalls::RecallSource::new(&config, clock_and_ids.clock.without_offset())?,
            fetcher: Arc::new(SourceFetcher::new(
                &config,
                store.clone(),
                clock_and_ids.clone(),
                tasks,
            )?),
            config,
            store,
            clock_and_ids,
            wake: Notify::new(),
        })
    }

    /// Returns the maintenance history of a vehicle, from the cache or after a short wait for the sources.
    pub(crate) async fn look_up_history(
        &self,
        caller: &Caller,
        request: LookupRequest,
        include_details: bool,
    ) -> Result<LookupResult, Error> {
        self.require_consent(&request)?;
        let sources = self.choose_sources(&request)?;
        let options = QueryOptions {
            default_wait: self.default_wait(),
            has_details: include_details,
            is_from_clearance: caller.may_call_as_peer_service("maintenance")
                && caller.subject == CLEARANCE_SUBJECT,
        };
        self.query_sources(&caller.tenant, request, &sources, options)
            .await
    }

    /// Starts a lookup that runs in the background and survives restarts, or returns an existing one for the same request.
    pub(crate) async fn start_lookup(
        &self,
        caller: &Caller,
        request: StartLookupRequest,
    ) -> Result<Lookup, Error> {
        self.require_consent(&request.lookup)?;
        self.choose_sources(&request.lookup)?;

        let now = self.clock_and_ids.clock.now();
        // The worker uses the server's clock, without a sandbox shift.
        let server_now = self.clock_and_ids.clock.without_offset().now();
        // The caller's deadline is by the tenant's clock, so it is converted into a duration first.
        let time_limit = request
            .deadline
            .map_or(DEFAULT_DEADLINE, |deadline| deadline - now);
        let lookup = Lookup {
            id: self.clock_and_ids.ids.next(),
            request: request.lookup,
            state: LookupState::Running,
            party: caller.party().unwrap_or_default().to_owned(),
            outcome: None,
            failures: Vec::new(),
            attempts: 0,
            next_attempt_at: server_now,
            deadline_at: server_now + time_limit.min(MAX_DEADLINE),
            created_at: now,
            updated_at: now,
        };

        let idempotency_key = IdempotentRequest::new(
            &caller.tenant,
            "StartLookup",
            &request.request_id,
            &request.canonical,
            now,
        );
        let reuse_after = now - self.fetcher.ttl.found;
        let event_id = self.clock_and_ids.ids.next();
        let started = self
            .store
            .start_lookup(
                &idempotency_key,
                &caller.tenant,
                &lookup,
                reuse_after,
                event_id,
            )
            .await?;

        self.wake.notify_one();
        Ok(started)
    }

    /// Reads a background lookup, with the history from the sources that have answered so far; `None` if none has.
    pub(crate) async fn get_lookup(
        &self,
        caller: &Caller,
        id: Uuid,
    ) -> Result<(Lookup, Option<LookupResult>), Error> {
        let lookup = self.store.find_lookup(&caller.tenant, id).await?;

        let mut answers = Vec::new();
        for source in self.choose_sources(&lookup.request)? {
            let failure = lookup
                .failures
                .iter()
                .find(|answer| answer.source == source)
                .cloned();
            let latest = self
                .fetcher
                .latest_answer_without_query(&caller.tenant, lookup.request.vin, source, failure)
                .await?;
            answers.extend(latest);
        }
        if answers.is_empty() {
            return Ok((lookup, None));
        }

        let request = lookup.request.clone();
        let recalls = self
            .find_recalls(&caller.tenant, request.vin, self.default_wait())
            .await;
        let result = self
            .assemble_lookup_result(&caller.tenant, request, answers, true, recalls)
            .await;
        Ok((lookup, Some(result)))
    }

    /// Cancels a lookup. Parties with the same consent share one, but only the party that started it ends it.
    pub(crate) async fn cancel_lookup(&self, caller: &Caller, id: Uuid) -> Result<Lookup, Error> {
        let lookup = self.store.find_lookup(&caller.tenant, id).await?;
        if !lookup.party.is_empty() && !caller.can_see_party(&lookup.party) {
            return Err(Error::LookupNotFound(id));
        }

        let now = self.clock_and_ids.clock.now();
        let event_id = self.clock_and_ids.ids.next();
        self.store
            .cancel_lookup(&caller.tenant, id, now, event_id)
            .await
    }

    /// Returns one page of the configured sources, sorted by id, with the token of the next page.
    pub(crate) fn list_sources(
        &self,
        page_token: &str,
        page_size: i32,
    ) -> Result<(Vec<&Source>, String), Error> {
        let tokens = PageToken::for_query(&["sources"]);
        let after: String = tokens.decode(page_token)?.unwrap_or_default();
        let page_size = PageToken::clamp_size(page_size, DEFAULT_PAGE_SIZE, MAX_PAGE_SIZE);

        let sources: Vec<&Source> = self
            .fetcher
            .sources
            .values()
            .map(AsRef::as_ref)
            .filter(|source: &&Source| source.id() > after.as_str())
            .take(page_size as usize + 1)
            .collect();
        Ok(tokens.cut_page(sources, page_size, |last| last.id().to_owned()))
    }

    /// Health of a source, and the number of lookups that wait for it.
    pub(crate) async fn source_status(&self, id: &str) -> Result<SourceStatus<'_>, Error> {
        let upstream: &Source = self
            .fetcher
            .sources
            .get(id)
            .ok_or_else(|| self.unknown_source_error(id))?;
        let now = self.clock_and_ids.clock.without_offset().now();

        Ok(SourceStatus {
            upstream,
            health: upstream.limits().health(now),
            parked_lookups: self.store.count_waiting_lookups(id).await?,
            now,
        })
    }

    /// Records metrics: the health of every source, and the number of due lookups.
    pub(crate) async fn record_metrics(&self) {
        let now = self.clock_and_ids.clock.now();
        for (id, upstream) in &self.fetcher.sources {
            let health = upstream.limits().health(now);
            let source = [label("source", id.clone())];
            BREAKER_OPEN.set(health.breaker_open.into(), &source);
            SOURCE_IN_FLIGHT.set(health.in_flight.into(), &source);
        }

        match self.store.count_due_lookups(now).await {
            Ok(due) => QUEUE_DEPTH.set(due, &[label("queue", "lookups")]),
            Err(error) => tracing::debug!(%error, "the due lookups could not be counted"),
        }
    }

    /// Analyses readings without querying any source.
    pub(crate) fn analyse_odometer(
        &self,
        mut timeline: Timeline,
        as_of: Option<time::Date>,
    ) -> (Timeline, OdometerAnalysis) {
        timeline.as_of = as_of.unwrap_or_else(|| self.clock_and_ids.clock.today_in_china());
        let analysis = analyse_timeline(&timeline);
        (timeline, analysis)
    }

    /// Erases a vehicle's data from the database and from every cache.
    pub(crate) async fn purge_history(
        &self,
        caller: &Caller,
        request: &PurgeRequest,
    ) -> Result<PurgeCounts, Error> {
        let PurgeRequest {
            request_id,
            canonical,
            vin,
            consent,
            reason,
        } = request;
        let now = self.clock_and_ids.clock.now();
        let idempotency_key =
            IdempotentRequest::new(&caller.tenant, "PurgeHistory", request_id, canonical, now);
        let event = (self.clock_and_ids.ids.next(), now);

        // Storing an answer takes this lock for reading. So an answer is either stored before the erasure and erased, or
        // not stored.
        let _erasing = self.fetcher.erasure.write().await;
        let purged = self
            .store
            .purge_vehicle(
                &idempotency_key,
                &caller.tenant,
                vin,
                consent,
                reason,
                event,
            )
            .await?;

        self.fetcher
            .evict_vehicle(&caller.tenant, vin, consent)
            .await;
        self.history_cache.evict_vehicle(&caller.tenant, vin).await;
        if let Some(recalls) = &self.recalls {
            recalls.evict_vehicle(vin).await;
        }
        self.store.truncate_log().await;
        Ok(purged)
    }

    fn default_wait(&self) -> Duration {
        Duration::from_millis(self.config.wait_ms)
    }

    fn require_consent(&self, request: &LookupRequest) -> Result<(), Error> {
        let today = self.clock_and_ids.clock.today_in_china();
        if request.consent.covers(today) {
            return Ok(());
        }
        Err(Error::ConsentExpired {
            id: request.consent.id.clone(),
            today,
        })
    }

    /// Chooses the sources: those named, else the plate's province, the national exchange or the
    /// default provider, else all that cost nothing. If the province is known but none of the three
    /// is configured, no other province is queried, because it would not know the vehicle.
    fn choose_sources(&self, request: &LookupRequest) -> Result<Vec<String>, Error> {
        let configured = &self.fetcher.sources;
        if !request.sources.is_empty() {
            let is_unknown =
                |id: &&String| !configured.contains_key(*id) && provinces::find(id).is_none();
            if let Some(id) = request.sources.iter().find(is_unknown) {
                return Err(self.unknown_source_error(id));
            }
            let chosen: BTreeSet<&String> = request.sources.iter().collect();
            return Ok(chosen.into_iter().cloned().collect());
        }

        let province =
            provinces::find_by_plate(&request.known.plate).map(|province| province.id.as_str());
        let preferred = province
            .into_iter()
            .chain(["national", &self.config.default_provider])
            .find(|id| configured.contains_key(*id));
        if let Some(id) = preferred.or(province) {
            return Ok(vec![id.to_owned()]);
        }

        let free = configured
            .values()
            .filter(|source| !source.config().is_commercial());
        Ok(free.map(|source| source.id().to_owned()).collect())
    }

    fn unknown_source_error(&self, id: &str) -> Error {
        let configured: Vec<&str> = self.fetcher.sources.keys().map(String::as_str).collect();
        Error::SourceUnknown {
            id: id.chars().take(40).collect(),
            known: configured.join(","),
        }
    }

    /// Gets the responses of all `sources`, and the recalls, concurrently. Then assembles the history.
    async fn query_sources(
        &self,
        tenant: &Tenant,
        request: LookupRequest,
        sources: &[String],
        options: QueryOptions,
    ) -> Result<LookupResult, Error> {
        let details = options.has_details;
        let fetch = FetchRequest {
            is_from_clearance: options.is_from_clearance,
            tenant: tenant.clone(),
            records: RecordsRequest {
                vin: request.vin,
                plate: request.known.plate.clone(),
                consent: request.consent.clone(),
                purpose: request.purpose,
            },
            max_age: request
                .max_age_s
                .map(|seconds| time::Duration::seconds(i64::try_from(seconds).unwrap_or(i64::MAX))),
            wait: request
                .wait_ms
                .map_or(options.default_wait, Duration::from_millis)
                .min(MAX_WAIT)
                .min(wait_allowed_by_caller_deadline()),
        };

        let queries = sources
            .iter()
            .map(|source| self.fetcher.get_cached_or_query(source, &fetch));
        let recalls =
            OptionFuture::from(details.then(|| self.find_recalls(tenant, request.vin, fetch.wait)));
        let (responses, recalls) = futures::join!(try_join_all(queries), recalls);
        let responses = responses?;

        let cached = responses.iter().all(|(_, from_cache)| *from_cache);
        let answers = responses.into_iter().map(|(answer, _)| answer).collect();
        let result = self
            .assemble_lookup_result(tenant, request, answers, cached, recalls.flatten())
            .await;
        Ok(LookupResult { details, ..result })
    }

    /// Open recalls of a vehicle; `None` without a source of recalls.
    async fn find_recalls(
        &self,
        tenant: &Tenant,
        vin: Vin,
        wait: Duration,
    ) -> Option<RecallLookupResult> {
        if self.config.recalls.simulated && !self.fetcher.may_use_simulator_for(tenant, vin) {
            return None;
        }

        let source = self.recalls.as_ref()?;
        Some(source.find_open_recalls(vin, wait).await)
    }

    /// Assembles the history from the responses, or takes it from the cache. `cached` is true if no source was queried.
    async fn assemble_lookup_result(
        &self,
        tenant: &Tenant,
        request: LookupRequest,
        answers: Vec<AnswerWithFreshness>,
        cached: bool,
        recalls: Option<RecallLookupResult>,
    ) -> LookupResult {
        let now = self.clock_and_ids.clock.now();
        let today = self.clock_and_ids.clock.today_in_china();

        // Most vehicles are looked up only once, so a history is cached from the second lookup on.
        let view = if cached {
            self.history_cache
                .get_or_assemble(tenant, request.vin, answers, &request.known, now, today)
                .await
        } else {
            let history = AssembledHistory::new(request.vin, answers, &request.known, now, today);
            Arc::new(history)
        };

        LookupResult {
            request,
            view,
            recalls,
            cached,
            details: true,
            now,
        }
    }
}

/// Time until the caller's deadline, minus 150 ms for the response. A caller with little time then gets the known outcomes
/// instead of an expired deadline.
fn wait_allowed_by_caller_deadline() -> Duration {
    tongguan_rpc::remaining().map_or(MAX_WAIT, |left| {
        left.saturating_sub(Duration::from_millis(150))
    })
}
