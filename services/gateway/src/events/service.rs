//! The event log: one follower per tenant and stream copies events from the other services, and readers list them.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;
use std::time::Duration;

use futures::StreamExt as _;
use tokio::sync::{Notify, watch};
use tokio_util::sync::CancellationToken;
use tongguan_access::{Caller, Role};
use tongguan_meters::{FEED_DELAY, label};
use tongguan_rpc::Tasks;
use tongguan_storage::lease;
use tongguan_vocabulary::{ClockAndIds, Tenant};

use crate::Error;
use crate::events::domain::{EventFeed, EventReader, FeedEvent, RetentionPolicy};
use crate::events::metrics::FeedOutages;
use crate::events::peers::FeedClients;
use crate::events::store::{EventPage, EventStore};
use crate::rights::owner_key;
use crate::store::{read_cursor, release_lease};

/// Maximum number of events per transaction.
const MAX_EVENTS_PER_COMMIT: usize = 256;
/// Validity of a follower's lease without a renewal.
const LEASE_DURATION: time::Duration = time::Duration::seconds(60);
/// How often the follower of a silent stream renews its lease.
const LEASE_RENEW_INTERVAL: Duration = Duration::from_secs(20);
/// A stream that is silent for this long has sent all past events.
const CATCH_UP_SILENCE: Duration = Duration::from_millis(100);
/// How long the first reader of a log waits for past events.
const FIRST_READ_TIMEOUT: Duration = Duration::from_secs(5);
/// Maximum pause after a failure.
const MAX_BACKOFF: Duration = Duration::from_secs(30);

/// The use cases of the log. Cheap to clone.
#[derive(Clone)]
pub(crate) struct EventLog {
    store: EventStore,
    peers: FeedClients,
    clock_and_ids: ClockAndIds,
    log_created: Arc<Notify>,
    /// Tenants whose logs began in this process, with the feeds that have not sent all past events yet.
    filling: watch::Sender<HashMap<Tenant, Vec<EventFeed>>>,
    new_events: watch::Sender<u64>,
    keep_days: u32,
    feed_outages: FeedOutages,
    /// Wakes the sender of webhooks.
    webhook_waker: Arc<Notify>,
}

/// Returns the reader that decides which events the caller sees: all of its tenant, or only those of its own organisation.
pub(crate) fn event_reader_for(caller: &Caller) -> EventReader {
    let owner = owner_key(caller);
    if owner.is_empty() {
        EventReader::Tenant
    } else if caller.lacks_company() {
        EventReader::NoCompany
    } else if caller.is_inspection_body() {
        EventReader::Guest(owner)
    } else if caller.has_role(Role::MarketplaceAgent) {
        EventReader::Agent(owner)
    } else {
        EventReader::Exporter(owner)
    }
}

fn lease_name(tenant: &Tenant, feed: EventFeed) -> String {
    format!("events/{}/{tenant}", feed.name())
}

/// Why a follower stopped reading its stream.
enum FeedStopReason {
    /// Another replica holds the lease.
    LeaseHeld,
    /// The stream ended after this many new events.
    StreamEnded(usize),
}

impl EventLog {
    pub(crate) fn new(
        store: EventStore,
        peers: FeedClients,
        clock_and_ids: ClockAndIds,
        webhook_waker: Arc<Notify>,
        keep_days: u32,
    ) -> Self {
        Self {
            keep_days,
            feed_outages: FeedOutages::default(),
            webhook_waker,
            store,
            peers,
            clock_and_ids,
            log_created: Arc::default(),
            filling: watch::Sender::default(),
            new_events: watch::Sender::default(),
        }
    }

    /// Creates the tenant's log, if it does not exist, and starts its feeds.
    pub(crate) async fn ensure_log_exists(&self, tenant: &Tenant) -> Result<(), Error> {
        if self
            .store
            .ensure_event_log(tenant, self.clock_and_ids.clock.now())
            .await?
        {
            let feeds = EventFeed::STREAMS.to_vec();
            self.filling
                .send_modify(|filling| drop(filling.insert(tenant.clone(), feeds)));
            self.log_created.notify_one();
        }
        Ok(())
    }

    /// Creates the tenant's event log if it does not exist, and waits, at most for [`FIRST_READ_TIMEOUT`], until the past
    /// events of the other services have been copied into it.
    pub(crate) async fn ensure_log_has_past_events(&self, tenant: &Tenant) -> Result<(), Error> {
        self.ensure_log_exists(tenant).await?;

        let mut filling = self.filling.subscribe();
        // A tenant is in the map `filling` only while past events are being copied.
        let filled = filling.wait_for(|filling| !filling.contains_key(tenant));
        if tokio::time::timeout(FIRST_READ_TIMEOUT, filled)
            .await
            .is_err()
        {
            // A feed that does not answer must not hold back the events of the others.
            self.filling
                .send_modify(|filling| drop(filling.remove(tenant)));
        }
        Ok(())
    }

    /// Notes that a feed has sent all past events, or cannot send them. After the last feed of a tenant, readers who wait for
    /// its new log are woken.
    fn mark_feed_caught_up(&self, tenant: &Tenant, feed: EventFeed) {
        self.filling.send_if_modified(|filling| {
            let Some(feeds) = filling.get_mut(tenant) else {
                return false;
            };

            feeds.retain(|other| *other != feed);
            let filled = feeds.is_empty();
            if filled {
                filling.remove(tenant);
            }
            filled
        });
    }

    /// Returns one page of the events that the caller may read, and the hash of the event with which the next page is asked for.
    pub(crate) async fn list_events(
        &self,
        caller: &Caller,
        after: u64,
        after_sha256: &str,
        kind_prefix: &str,
        limit: u32,
    ) -> Result<(EventPage, String), Error> {
        let tenant = &caller.tenant;
        let page = self
            .store
            .list_events(tenant, &event_reader_for(caller), after, kind_prefix, limit)
            .await?;
        let read_hash =
            async |sequence| {
                let stored = self.store.read_event_hash(tenant, sequence).await?;
                Ok::<_, Error>(stored.or_else(|| {
                    (sequence == page.anchor.sequence).then(|| page.anchor.sha256.clone())
                }))
            };

        let next_sha256 = read_hash(page.next_after).await?;
        if after > 0 && !after_sha256.is_empty() {
            let stored = if after == page.next_after {
                next_sha256.clone()
            } else {
                read_hash(after).await?
            };
            if stored.is_some_and(|stored| stored != after_sha256) {
                return Err(Error::CursorOfOtherLog { after });
            }
        }
        Ok((page, next_sha256.unwrap_or_default()))
    }

    /// Signals new events of this process. Readers also poll each second for events of other replicas.
    pub(crate) fn subscribe_to_new_events(&self) -> watch::Receiver<u64> {
        self.new_events.subscribe()
    }

    /// Follows the streams of every tenant that has an event log, until the process stops.
    pub(crate) async fn copy_all_feeds_until_shutdown(self, tasks: Tasks) {
        let stopping = tasks.stopping();
        let mut followed_tenants = HashSet::new();

        while !stopping.is_cancelled() {
            match self.store.tenants_with_event_log().await {
                Ok(tenants) => {
                    for tenant in tenants {
                        let is_new = followed_tenants.insert(tenant.clone());
                        if !is_new {
                            continue;
                        }

                        for feed in EventFeed::STREAMS {
                            let follower = self.clone().copy_feed_until_shutdown(
                                tenant.clone(),
                                feed,
                                stopping.clone(),
                            );
                            tasks.spawn("event feed", follower);
                        }
                    }
                }
                Err(error) => tracing::warn!(%error, "cannot read the tenants with event logs"),
            }

            tokio::select! {
                () = self.log_created.notified() => {}
                () = tokio::time::sleep(Duration::from_secs(1)) => {}
                () = stopping.cancelled() => {}
            }
        }
    }

    /// Copies the events of one service into a tenant's log, and reconnects with backoff whenever the stream ends or fails.
    async fn copy_feed_until_shutdown(
        self,
        tenant: Tenant,
        feed: EventFeed,
        stopping: CancellationToken,
    ) {
        let lease_owner = self.clock_and_ids.ids.next().to_string();
        let mut backoff = Duration::ZERO;

        while !stopping.is_cancelled() {
            let outcome = match self
                .copy_feed_until_stream_ends(&lease_owner, &tenant, feed, &stopping)
                .await
            {
                Err(Error::Peer(error)) if error.is_position_lost() => self
                    .store
                    .rewind_feed(&tenant, feed, self.clock_and_ids.clock.now())
                    .await
                    .map(|()| FeedStopReason::StreamEnded(0)),
                outcome => outcome,
            };
            if matches!(&outcome, Err(Error::Peer(error)) if error.is_not_installed()) {
                self.mark_feed_caught_up(&tenant, feed);
                break;
            }

            self.report_feed_health(&tenant, feed, outcome.is_ok());
            // After a round that copied nothing, for whatever reason, readers stop waiting for this feed.
            if !matches!(outcome, Ok(FeedStopReason::StreamEnded(copied)) if copied > 0) {
                self.mark_feed_caught_up(&tenant, feed);
            }

            backoff = match outcome {
                // The number counts the copied events: an idle feed pauses, a busy one reconnects at once.
                Ok(FeedStopReason::StreamEnded(0)) => Duration::from_secs(1),
                Ok(FeedStopReason::StreamEnded(_)) => Duration::ZERO,
                Ok(FeedStopReason::LeaseHeld) => Duration::from_secs(5),
                Err(error) => {
                    let feed = feed.name();
                    tracing::warn!(%error, feed, "an event feed failed; retrying from its last event");
                    (backoff * 2).clamp(Duration::from_secs(1), MAX_BACKOFF)
                }
            };
            let _stopping = tokio::time::timeout(backoff, stopping.cancelled()).await;
        }

        // Without this release, events wait a minute after a restart.
        let now = self.clock_and_ids.clock.now();
        release_lease(
            self.store.database(),
            &lease_name(&tenant, feed),
            &lease_owner,
            now,
        )
        .await;
    }

    /// Reports whether a feed runs, so that operators see feeds that fall behind.
    fn report_feed_health(&self, tenant: &Tenant, feed: EventFeed, is_running: bool) {
        let now = self.clock_and_ids.clock.now();
        self.feed_outages
            .update_feed_state(tenant, feed, is_running, now);
    }

    /// Copies events from one service's stream into the tenant's log, starting at the stored resume token. A lease ensures that
    /// only one replica does so. Returns when the stream ends or fails, the process stops, or another replica holds the lease.
    async fn copy_feed_until_stream_ends(
        &self,
        lease_owner: &str,
        tenant: &Tenant,
        feed: EventFeed,
        stopping: &CancellationToken,
    ) -> Result<FeedStopReason, Error> {
        let lease_name = lease_name(tenant, feed);
        let claim_lease = || {
            let now = self.clock_and_ids.clock.now();
            lease::claim(
                self.store.database(),
                &lease_name,
                lease_owner,
                now,
                LEASE_DURATION,
            )
        };
        if claim_lease().await?.is_none() {
            return Ok(FeedStopReason::LeaseHeld);
        }

        let cursor = read_cursor(self.store.database(), tenant, feed.name()).await?;
        let mut chunks = self
            .peers
            .open_event_feed(tenant, feed, cursor)
            .await?
            .ready_chunks(MAX_EVENTS_PER_COMMIT);
        let mut copied = 0;
        let mut silence_limit = CATCH_UP_SILENCE;

        loop {
            let chunk = tokio::select! {
                () = stopping.cancelled() => return Ok(FeedStopReason::StreamEnded(copied)),
                chunk = tokio::time::timeout(silence_limit, chunks.next()) => chunk,
            };

            // The first silence means that all past events have arrived. Later ones only renew the lease.
            let is_first_silence = chunk.is_err() && silence_limit != LEASE_RENEW_INTERVAL;
            if is_first_silence {
                self.mark_feed_caught_up(tenant, feed);
                silence_limit = LEASE_RENEW_INTERVAL;
                continue;
            }

            let Some(lease) = claim_lease().await? else {
                return Ok(FeedStopReason::LeaseHeld);
            };
            let chunk = match chunk {
                Ok(Some(chunk)) => chunk,
                Ok(None) => return Ok(FeedStopReason::StreamEnded(copied)),
                Err(_silence) => {
                    self.report_feed_health(tenant, feed, true);
                    continue;
                }
            };

            let mut stream_error = None;
            let mut events: Vec<FeedEvent> = Vec::with_capacity(chunk.len());
            for item in chunk {
                match item {
                    Ok(event) => events.push(event),
                    Err(error) => stream_error = Some(error),
                }
            }
            match self.append_feed_events(&lease, tenant, &events).await? {
                Some(count) => copied += count,
                None => return Ok(FeedStopReason::LeaseHeld),
            }

            if let Some(error) = stream_error {
                // Streams routinely end when their access token expires or their deadline passes. So an error counts as a
                // failure only if nothing was copied and the token was still valid.
                return if copied > 0 || error.is_unauthenticated() {
                    Ok(FeedStopReason::StreamEnded(copied))
                } else {
                    Err(error.into())
                };
            }

            self.report_feed_health(tenant, feed, true);
        }
    }

    /// Appends events to the tenant's log and wakes its readers. Returns how many were new; `None` if the lease was lost.
    async fn append_feed_events(
        &self,
        lease: &lease::Lease,
        tenant: &Tenant,
        events: &[FeedEvent],
    ) -> Result<Option<usize>, Error> {
        let now = self.clock_and_ids.clock.now();
        let retention_start = RetentionPolicy::oldest_time_to_keep(self.keep_days, now);
        let copied = self
            .store
            .append_feed_events(lease, tenant, events, retention_start, now)
            .await?;

        if copied.is_some_and(|copied| copied > 0) {
            for event in events {
                let age = (now - event.at).as_seconds_f64();
                FEED_DELAY.record(age.max(0.0), &[label("feed", event.feed.name())]);
            }
            self.new_events.send_modify(|count| *count += 1);
            self.webhook_waker.notify_one();
        }
        Ok(copied)
    }
}
