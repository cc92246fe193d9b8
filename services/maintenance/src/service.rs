//! Use cases of the maintenance lookup.

mod durable;
mod history_cache;

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use futures::future::{OptionFuture, try_join_all};
use time::OffsetDateTime;
use tokio::sync::Notify;
use tongguan_access::Caller;
use tongguan_meters::{BREAKER, QUEUE, SOURCE_IN_FLIGHT, label};
use tongguan_rpc::{PageToken, Tasks};
use tongguan_storage::IdempotentRequest;
use tongguan_vocabulary::{Tenant, Vin, World};
use uuid::Uuid;

use crate::config::Config;
use crate::domain::history::SourceAnswer;
use crate::domain::lookup::{Lookup, LookupRequest, State};
use crate::domain::odometer::{Analysis, Timeline, analyse};
use crate::error::Error;
use crate::fetch::{FetchRequest, Fetcher};
use crate::recalls::{self, Recalls};
use crate::store::{Purged, Store};
use crate::upstream::source_policy::Health;
use crate::upstream::{Upstream, provinces};

use self::history_cache::{HistoryCache, HistoryView};

/// Longest time that a call waits for sources.
const LONGEST_WAIT: Duration = Duration::from_secs(30);
/// Default and greatest time until the deadline of a durable lookup.
const DEADLINE: (time::Duration, time::Duration) =
    (time::Duration::days(7), time::Duration::days(30));

pub(crate) struct Service {
    config: Config,
    fetcher: Arc<Fetcher>,
    history_cache: HistoryCache,
    recalls: Option<recalls::Source>,
    store: Store,
    world: World,
    wake: Notify,
}

/// A history with its request.
pub(crate) struct LookupResult {
    pub(crate) request: LookupRequest,
    pub(crate) view: Arc<HistoryView>,
    /// `None` without a source of recalls.
    pub(crate) recalls: Option<Recalls>,
    /// True if no source was queried.
    pub(crate) cached: bool,
    /// False if the caller needs neither the contents of the repair records nor recalls.
    pub(crate) details: bool,
    pub(crate) now: OffsetDateTime,
}

impl Service {
    pub(crate) fn new(
        config: Config,
        store: Store,
        world: World,
        tasks: Tasks,
    ) -> Result<Self, Error> {
        Ok(Self {
            history_cache: HistoryCache::new(config.cached_answers / 8),
            recalls: recalls::Source::new(&config, world.clock.steady())?,
            fetcher: Arc::new(Fetcher::new(&config, store.clone(), world.clone(), tasks)?),
            config,
            store,
            world,
            wake: Notify::new(),
        })
    }

    /// Returns the history of a vehicle, from the cache or after a short wait.
    pub(crate) async fn look_up(
        &self,
        caller: &Caller,
        request: LookupRequest,
        details: bool,
    ) -> Result<LookupResult, Error> {
        self.permitted(&request)?;
        let sources = self.choose(&request)?;
        self.gather(&caller.tenant, request, &sources, self.wait(), details)
            .await
    }

    /// Starts a durable lookup, or returns an existing one with the same request.
    pub(crate) async fn start(
        &self,
        caller: &Caller,
        request_id: &str,
        canonical: &[u8],
        request: LookupRequest,
        deadline: Option<OffsetDateTime>,
    ) -> Result<Lookup, Error> {
        self.permitted(&request)?;
        self.choose(&request)?;
        let now = self.world.clock.now();
        // The worker uses the server's clock, without a sandbox shift.
        let due = self.world.clock.steady().now();
        let patience = deadline.map_or(DEADLINE.0, |deadline| deadline - now);
        let lookup = Lookup {
            id: self.world.ids.next(),
            request,
            state: State::Running,
            outcome: None,
            failures: Vec::new(),
            attempts: 0,
            next_attempt_at: due,
            deadline_at: due + patience.min(DEADLINE.1),
            created_at: now,
            updated_at: now,
        };
        let once =
            IdempotentRequest::new(&caller.tenant, "StartLookup", request_id, canonical, now);
        let (recent, event) = (now - self.fetcher.ttl.found, self.world.ids.next());
        let started = self
            .store
            .start(&once, &caller.tenant, &lookup, recent, event)
            .await?;
        self.wake.notify_one();
        Ok(started)
    }

    /// A durable lookup, with the answers of its sources so far.
    pub(crate) async fn progress(
        &self,
        caller: &Caller,
        id: Uuid,
    ) -> Result<(Lookup, Option<LookupResult>), Error> {
        let lookup = self.store.find_lookup(&caller.tenant, id).await?;
        let (fetcher, mut answers) = (&self.fetcher, Vec::new());
        for source in self.choose(&lookup.request)? {
            let mut failures = lookup.failures.iter();
            let failed = failures.find(|answer| answer.source == source).cloned();
            let latest = fetcher.latest_answer(&caller.tenant, lookup.request.vin, source, failed);
            answers.extend(latest.await?);
        }
        let result = if answers.is_empty() {
            None
        } else {
            let request = lookup.request.clone();
            let recalls = self.recalls(request.vin, self.wait()).await;
            let result = self.build_result(&caller.tenant, request, answers, true, recalls);
            Some(result.await)
        };
        Ok((lookup, result))
    }

    pub(crate) async fn cancel(&self, caller: &Caller, id: Uuid) -> Result<Lookup, Error> {
        let (now, event) = (self.world.clock.now(), self.world.ids.next());
        self.store.cancel(&caller.tenant, id, now, event).await
    }

    /// Lists the configured sources by id.
    pub(crate) fn list_sources(
        &self,
        token: &str,
        size: i32,
    ) -> Result<(Vec<&Upstream>, String), Error> {
        let tokens = PageToken::of(&["sources"]);
        let after = tokens.decode(token)?.unwrap_or_default();
        let size = PageToken::size(size, 50, 100);
        let sources = self.fetcher.sources.values().map(AsRef::as_ref);
        let rest = sources.filter(|source: &&Upstream| source.province.id > after);
        let found: Vec<&Upstream> = rest.take(size as usize + 1).collect();
        Ok(tokens.page(found, size, |last| last.province.id.clone()))
    }

    /// Health of a source, and the number of lookups that wait for it.
    pub(crate) async fn health(
        &self,
        id: &str,
    ) -> Result<(&Upstream, Health, u64, OffsetDateTime), Error> {
        let source = self.fetcher.sources.get(id);
        let upstream: &Upstream = source.ok_or_else(|| self.unknown(id))?;
        let now = self.world.clock.steady().now();
        Ok((
            upstream,
            upstream.policy.health(now),
            self.store.parked(id).await?,
            now,
        ))
    }

    /// Records metrics: the health of every source, and the number of due lookups.
    pub(crate) async fn measure(&self) {
        let now = self.world.clock.now();
        for (id, upstream) in &self.fetcher.sources {
            let health = upstream.policy.health(now);
            let source = [label("source", id.clone())];
            BREAKER.set(health.breaker_open.into(), &source);
            SOURCE_IN_FLIGHT.set(health.in_flight.into(), &source);
        }
        match self.store.due(now).await {
            Ok(due) => QUEUE.set(due, &[label("queue", "lookups")]),
            Err(error) => tracing::debug!(%error, "the due lookups could not be counted"),
        }
    }

    /// Analyses readings without querying any source.
    pub(crate) fn analyse(
        &self,
        mut timeline: Timeline,
        as_of: Option<time::Date>,
    ) -> (Timeline, Analysis) {
        timeline.as_of = as_of.unwrap_or_else(|| self.world.clock.today_in_china());
        let analysis = analyse(&timeline);
        (timeline, analysis)
    }

    /// Erases the stored data of a vehicle.
    pub(crate) async fn purge(
        &self,
        caller: &Caller,
        request_id: &str,
        canonical: &[u8],
        vin: Vin,
        consent: &str,
        reason: &str,
    ) -> Result<Purged, Error> {
        let now = self.world.clock.now();
        let once =
            IdempotentRequest::new(&caller.tenant, "PurgeHistory", request_id, canonical, now);
        let event = (self.world.ids.next(), now);
        // This process stores an answer either before the erasure, or not at all.
        let _erasing = self.fetcher.erasure.write().await;
        let purged = self
            .store
            .purge(&once, &caller.tenant, &vin, consent, reason, event)
            .await?;
        self.fetcher.forget(&caller.tenant, &vin, consent).await;
        self.history_cache.forget(&caller.tenant, &vin).await;
        OptionFuture::from(self.recalls.as_ref().map(|source| source.forget(&vin))).await;
        Ok(purged)
    }

    fn wait(&self) -> Duration {
        Duration::from_millis(self.config.wait_ms)
    }

    fn permitted(&self, request: &LookupRequest) -> Result<(), Error> {
        let today = self.world.clock.today_in_china();
        if request.consent.covers(today) {
            return Ok(());
        }
        Err(Error::ConsentExpired {
            id: request.consent.id.clone(),
            today,
        })
    }

    /// Chooses the sources: those named, else the plate's province, else the national exchange, else all. If the province is
    /// known but neither is configured, no other province is queried, because it would not know the vehicle.
    fn choose(&self, request: &LookupRequest) -> Result<Vec<String>, Error> {
        if !request.sources.is_empty() {
            if let Some(id) = request
                .sources
                .iter()
                .find(|id| provinces::find(id).is_none())
            {
                return Err(self.unknown(id));
            }
            let chosen: BTreeSet<&String> = request.sources.iter().collect();
            return Ok(chosen.into_iter().cloned().collect());
        }
        let configured = &self.fetcher.sources;
        let province =
            provinces::of_plate(&request.known.plate).map(|province| province.id.as_str());
        let one = province
            .into_iter()
            .chain(["national"])
            .find(|id| configured.contains_key(*id));
        Ok(match one.or(province) {
            Some(id) => vec![id.to_owned()],
            None => configured.keys().cloned().collect(),
        })
    }

    fn unknown(&self, id: &str) -> Error {
        let known: Vec<&str> = self.fetcher.sources.keys().map(String::as_str).collect();
        Error::SourceUnknown {
            id: id.chars().take(40).collect(),
            known: known.join(","),
        }
    }

    async fn gather(
        &self,
        tenant: &Tenant,
        request: LookupRequest,
        sources: &[String],
        wait: Duration,
        details: bool,
    ) -> Result<LookupResult, Error> {
        let fetch = FetchRequest {
            tenant: tenant.clone(),
            vin: request.vin,
            plate: request.known.plate.clone(),
            consent: request.consent.id.clone(),
            max_age: request
                .max_age_s
                .map(|seconds| time::Duration::seconds(i64::try_from(seconds).unwrap_or(i64::MAX))),
            wait: request
                .wait_ms
                .map_or(wait, Duration::from_millis)
                .min(LONGEST_WAIT)
                .min(within_deadline()),
        };
        let asked = sources
            .iter()
            .map(|source| self.fetcher.get(source, &fetch));
        let recalls = OptionFuture::from(details.then(|| self.recalls(fetch.vin, fetch.wait)));
        let (got, recalls) = futures::join!(try_join_all(asked), recalls);
        let got = got?;
        let cached = got.iter().all(|(_, alone)| *alone);
        let answers = got.into_iter().map(|(answer, _)| answer).collect();
        let result = self.build_result(tenant, request, answers, cached, recalls.flatten());
        Ok(LookupResult {
            details,
            ..result.await
        })
    }

    /// Open recalls of a vehicle; `None` without a source of recalls.
    async fn recalls(&self, vin: Vin, wait: Duration) -> Option<Recalls> {
        let source = self.recalls.as_ref();
        OptionFuture::from(source.map(|source| source.of(vin, wait))).await
    }

    async fn build_result(
        &self,
        tenant: &Tenant,
        request: LookupRequest,
        answers: Vec<SourceAnswer>,
        cached: bool,
        recalls: Option<Recalls>,
    ) -> LookupResult {
        let now = self.world.clock.now();
        let today = self.world.clock.today_in_china();
        let view = self
            .history_cache
            .get_or_assemble(tenant, request.vin, answers, &request.known, now, today)
            .await;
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
fn within_deadline() -> Duration {
    tongguan_rpc::remaining().map_or(LONGEST_WAIT, |left| {
        left.saturating_sub(Duration::from_millis(150))
    })
}
