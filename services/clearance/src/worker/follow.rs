//! Follows the peers' event streams, and marks the affected cases for re-evaluation by the worker.
//!
//! The stream position is stored in the same transaction as the marks. So no event is missed or applied twice, even after a
//! crash. Rule packs have no event stream. Their digests, also of versions confirmed for later, are compared at intervals.

use std::collections::{BTreeMap, HashSet};
use std::sync::Arc;
use std::time::Duration;

use futures::StreamExt as _;
use tokio::sync::Notify;
use tongguan_storage::lease::{self, Lease};
use tongguan_storage::losses;
use tongguan_vocabulary::{StreamCursor, Tenant};

use super::Worker;
use crate::cases::store::follow::CONFIRMING_OWNER;
use crate::domain::cases::peer_events::{AffectedCases, PeerEventStream};
use crate::error::Error;
use crate::failpoints::with_fail_points;
use crate::peers::{ActiveRulePack, PeerEvent};

/// Maximum number of events per transaction.
const MAX_EVENTS_PER_COMMIT: usize = 256;
/// Duration of a follower's lease on its stream.
const LEASE_DURATION: time::Duration = time::Duration::seconds(60);
/// How often a follower renews its lease while the stream is silent.
pub(super) const LEASE_RENEWAL_INTERVAL: Duration = Duration::from_secs(20);
/// A new stream counts as working after this silence. A proxy may end each stream before the first renewal.
const FIRST_SILENCE: Duration = Duration::from_secs(5);
const RULES_LEASE: &str = "follow/packs";

/// Suffix of the market name under which the digests of versions confirmed for later are stored.
const SCHEDULED_SUFFIX: &str = "/later";

/// If a stream lasted longer than this, its end can be normal.
const MIN_HEALTHY_DURATION: Duration = Duration::from_secs(1);

/// Why a follower stopped.
enum StreamEndReason {
    /// Another process holds the lease.
    LeaseHeld,
    /// The stream ended.
    StreamEnded,
}

/// The name of the lease on a tenant's stream.
pub(super) fn name_lease(feed: &str, tenant: &str) -> String {
    format!("follow/{feed}/{tenant}")
}

/// Follows the peers' event streams of every tenant until the process stops. Notifies `first_tenant` once there is a tenant.
pub(crate) async fn follow_peer_events(worker: Worker, first_tenant: Arc<Notify>) {
    let stopping = worker.tasks.stopping();
    let poll_interval = Duration::from_millis(worker.config.follow_interval_ms.max(1));
    let mut followed_tenants = HashSet::new();

    while !stopping.is_cancelled() {
        match worker.case_store.followed_tenants().await {
            Ok(tenants) => {
                if followed_tenants.is_empty() && !tenants.is_empty() {
                    first_tenant.notify_one();
                }
                for tenant in tenants {
                    let is_new = followed_tenants.insert(tenant.clone());
                    if !is_new {
                        continue;
                    }

                    for feed in PeerEventStream::ALL {
                        let follower = worker.clone().follow_with_reconnect(tenant.clone(), feed);
                        worker.tasks.spawn("clearance follower", follower);
                    }
                }
            }
            Err(error) => tracing::warn!(%error, "the tenants to follow could not be read"),
        }

        tokio::select! {
            () = stopping.cancelled() => {}
            () = worker.tenant_added.notified() => {}
            () = tokio::time::sleep(poll_interval) => {}
        }
    }
}

/// Checks at intervals whether rule packs have changed or a last day to ship has passed, until the process stops. Starts as soon as
/// there is a first tenant, because an unknown pack counts as changed and would later re-evaluate all new cases.
pub(crate) async fn watch_rule_packs(worker: Worker, first_tenant: Arc<Notify>) {
    let stopping = worker.tasks.stopping();
    tokio::select! {
        () = stopping.cancelled() => {}
        () = first_tenant.notified() => {}
    }

    let owner = worker.ids.next().to_string();
    let pause = Duration::from_millis(worker.config.pack_interval_ms.max(1));
    while !stopping.is_cancelled() {
        if let Err(error) = worker.detect_rule_pack_changes(&owner).await {
            tracing::warn!(%error, "the packs in force could not be read; they are read again");
            worker.give_up_lease(RULES_LEASE, &owner).await;
        }
        if let Err(error) = worker
            .case_store
            .mark_cases_past_last_day(worker.clock.now())
            .await
        {
            tracing::warn!(%error, "the cars past their last day to ship could not be read; they are read again");
        }
        tokio::select! {
            () = stopping.cancelled() => {}
            () = tokio::time::sleep(pause) => {}
        }
    }
}

impl Worker {
    /// Follows one tenant's event stream from a peer service until the process stops, and reconnects with exponential backoff.
    async fn follow_with_reconnect(self, tenant: Tenant, feed: PeerEventStream) {
        let stopping = self.tasks.stopping();
        let lease_owner = format!("{CONFIRMING_OWNER}{}", self.ids.next());
        let max_pause = Duration::from_millis(self.config.follow_interval_ms.max(1));
        let min_pause = max_pause / 8;
        let mut pause = min_pause;

        while !stopping.is_cancelled() {
            pause = match self.follow_stream(&lease_owner, &tenant, feed).await {
                Ok(StreamEndReason::StreamEnded) => min_pause,
                Ok(StreamEndReason::LeaseHeld) => max_pause,
                Err(error) => {
                    let feed = feed.name();
                    tracing::warn!(%error, feed, "a peer's stream broke off; it goes on from its last event");
                    self.give_up_lease(&name_lease(feed, tenant.as_str()), &lease_owner)
                        .await;
                    (pause * 2).min(max_pause)
                }
            };
            tokio::select! {
                () = stopping.cancelled() => {}
                () = tokio::time::sleep(pause) => {}
            }
        }
    }

    /// Reads a peer's event stream from its stored position, and marks the affected cases for re-evaluation. Holds a lease so
    /// that only one process does this, and returns when the stream ends or the lease is lost.
    async fn follow_stream(
        &self,
        owner: &str,
        tenant: &Tenant,
        feed: PeerEventStream,
    ) -> Result<StreamEndReason, Error> {
        let name = name_lease(feed.name(), tenant.as_str());
        let Some(mut lease) = self.renew_lease(&name, owner).await? else {
            return Ok(StreamEndReason::LeaseHeld);
        };

        let stopping = self.tasks.stopping();
        let cursor = self.queue.read_cursor(tenant, feed).await?;
        let opened = match self.peers.open_event_stream(tenant, feed, cursor).await {
            Err(error) if error.is_position_lost() => {
                return self.start_over(&lease, tenant, feed).await;
            }
            opened => opened?,
        };
        if opened.has_lost_data {
            losses::record(self.queue.database(), feed.service(), self.clock.now()).await?;
        }
        let started_at = tokio::time::Instant::now();
        let mut events = opened.events.ready_chunks(MAX_EVENTS_PER_COMMIT);
        let mut max_silence = self.config.fit_into_knowledge_age(FIRST_SILENCE);

        loop {
            let chunk = tokio::select! {
                () = stopping.cancelled() => break,
                chunk = tokio::time::timeout(max_silence, events.next()) => chunk,
            };

            let Some(renewed) = self.renew_lease(&name, owner).await? else {
                return Ok(StreamEndReason::LeaseHeld);
            };
            lease = renewed;

            let chunk = match chunk {
                Ok(Some(chunk)) => chunk,
                // The stream has ended. A timeout only means that it was silent, and the lease has just been renewed.
                Ok(None) => break,
                Err(_silence) => {
                    self.queue.confirm_stream(tenant, feed).await?;
                    max_silence = self.config.fit_into_knowledge_age(LEASE_RENEWAL_INTERVAL);
                    continue;
                }
            };

            let mut stream_error = None;
            let mut received: Vec<PeerEvent> = Vec::with_capacity(chunk.len());
            for result in chunk {
                match result {
                    Ok(event) => received.push(event),
                    Err(error) => stream_error = Some(error),
                }
            }
            if !self
                .process_events_if_lease_held(&lease, tenant, feed, received)
                .await?
            {
                return Ok(StreamEndReason::LeaseHeld);
            }

            match stream_error {
                Some(error) if error.is_position_lost() => {
                    return self.start_over(&lease, tenant, feed).await;
                }
                // Each stream ends at its deadline or when our token expires. That is not a failure.
                Some(error)
                    if (error.is_outage() || error.is_unauthenticated())
                        && started_at.elapsed() > MIN_HEALTHY_DURATION =>
                {
                    break;
                }
                Some(error) => return Err(error.into()),
                None => {}
            }
        }

        self.release_lease(&lease).await?;
        Ok(StreamEndReason::StreamEnded)
    }

    /// The peer has gone back in time. Tells the operator, checks all cars again, and follows the stream from its beginning.
    async fn start_over(
        &self,
        lease: &Lease,
        tenant: &Tenant,
        feed: PeerEventStream,
    ) -> Result<StreamEndReason, Error> {
        // The loss is stored first, so that no check takes a lost theft report for a withdrawn one.
        losses::record(self.queue.database(), feed.service(), self.clock.now()).await?;
        self.queue
            .mark_affected_cases(
                lease,
                tenant,
                feed,
                &StreamCursor::default(),
                &[AffectedCases::All],
            )
            .await?;

        self.wake_up.notify_one();
        self.release_lease(lease).await?;
        Ok(StreamEndReason::StreamEnded)
    }

    /// True if a loss is on record, or is about to be: after a crash, a follower waits a minute for its lease.
    pub(super) async fn may_have_lost_evidence(&self, tenant: &Tenant) -> Result<bool, Error> {
        let timeout = Duration::from_millis(self.config.peer_timeout_ms);
        for feed in PeerEventStream::ALL {
            let cursor = self.queue.read_cursor(tenant, feed).await?;
            let opened =
                tokio::time::timeout(timeout, self.peers.open_event_stream(tenant, feed, cursor))
                    .await;
            match opened {
                Ok(Ok(opened)) if opened.has_lost_data => return Ok(true),
                Ok(Err(error)) if error.is_position_lost() => return Ok(true),
                _ => {}
            }
        }

        self.check_publication_count(tenant).await?;
        Ok(losses::has_any(self.queue.database()).await?)
    }

    /// Lets another replica try what has failed in this one. If that fails too, the lease ends by itself.
    async fn give_up_lease(&self, name: &str, owner: &str) {
        if let Ok(Some(lease)) = self.renew_lease(name, owner).await {
            let _ends_by_itself = self.release_lease(&lease).await;
        }
    }

    /// Returns the number of confirmed publications of rule packs. Records a loss of them, which may include a ban.
    async fn check_publication_count(&self, tenant: &Tenant) -> Result<u64, Error> {
        let known_count = self.queue.read_publication_count().await?;
        let publications = self.peers.count_publications(tenant).await?;
        let count = publications.confirmed;

        // The known count is stored only once a round, so it can lack the publication that was lost.
        if count < known_count || publications.has_lost_data {
            losses::record(self.queue.database(), "destinations", self.clock.now()).await?;
        }
        Ok(count)
    }

    /// Claims or renews a lease. Returns `None` if another process holds it.
    async fn renew_lease(&self, name: &str, owner: &str) -> Result<Option<Lease>, Error> {
        let now = self.clock.now();
        let claim = lease::claim(self.queue.database(), name, owner, now, LEASE_DURATION);
        Ok(with_fail_points!("hold", claim.await)?)
    }

    /// Releases the lease, so that any process can follow the stream next.
    async fn release_lease(&self, lease: &Lease) -> Result<(), Error> {
        let release = lease::release(self.queue.database(), lease, self.clock.now());
        Ok(with_fail_points!("leave", release.await)?)
    }

    /// Marks the cases that these events affect for re-evaluation, and stores the stream's position with them. Returns false if
    /// the lease was lost.
    async fn process_events_if_lease_held(
        &self,
        lease: &Lease,
        tenant: &Tenant,
        feed: PeerEventStream,
        events: Vec<PeerEvent>,
    ) -> Result<bool, Error> {
        let Some(position) = events.last().map(|last| last.cursor.clone()) else {
            return Ok(true);
        };

        let affected = deduplicate(events.into_iter().filter_map(|event| event.affected));
        if feed == PeerEventStream::Inspections {
            self.trade
                .sync_affected_inspection_orders(tenant, &affected)
                .await?;
        }

        let marked = self
            .queue
            .mark_affected_cases(lease, tenant, feed, &position, &affected)
            .await?;
        // `marked` is the number of marked cases, or `None` if the lease was lost.
        if marked.is_some_and(|marked| marked > 0) {
            self.wake_up.notify_one();
        }
        Ok(marked.is_some())
    }

    /// Compares the digests of the rule packs with the stored ones, and marks the cases that a changed pack affects for
    /// re-evaluation. Does nothing if another process holds the lease.
    async fn detect_rule_pack_changes(&self, lease_owner: &str) -> Result<(), Error> {
        let tenants = self.case_store.followed_tenants().await?;
        // All tenants have the same rule packs, but a call must name one.
        let Some(any_tenant) = tenants.first() else {
            return Ok(());
        };
        let Some(lease) = self.renew_lease(RULES_LEASE, lease_owner).await? else {
            return Ok(());
        };

        let in_force = self.peers.packs_in_force(any_tenant).await?;
        let scheduled_packs = self
            .peers
            .scheduled_pack_digests_by_market(any_tenant)
            .await?;
        let publication_count = self.check_publication_count(any_tenant).await?;
        let stored_digests = self.queue.read_pack_digests().await?;
        let packs = current_pack_digests_by_name(&in_force, scheduled_packs, &stored_digests);

        let changed_packs: Vec<(&str, &str)> = packs
            .iter()
            .map(|(name, digest)| (name.as_str(), digest.as_str()))
            .filter(|(name, digest)| {
                stored_digests
                    .get(*name)
                    .is_none_or(|stored| stored != digest)
            })
            .collect();
        let affected = deduplicate(changed_packs.iter().flat_map(|(name, _)| {
            let market = name.strip_suffix(SCHEDULED_SUFFIX).unwrap_or(name);
            cases_affected_by_pack_of(market, &in_force)
        }));

        let marked_count = self
            .queue
            .mark_affected_by_packs(
                &lease,
                &tenants,
                &changed_packs,
                publication_count,
                &affected,
            )
            .await?;
        if marked_count.is_some_and(|marked_count| marked_count > 0) {
            self.wake_up.notify_one();
        }

        self.release_lease(&lease).await
    }
}

/// The current digests of the rule packs, under the names by which they are stored: the market for a pack in force, and the
/// market with [`SCHEDULED_SUFFIX`] for its scheduled versions. A stored schedule that no longer exists gets an empty digest.
fn current_pack_digests_by_name(
    in_force: &[ActiveRulePack],
    scheduled_packs: BTreeMap<String, String>,
    stored_digests: &BTreeMap<String, String>,
) -> BTreeMap<String, String> {
    let mut packs: BTreeMap<String, String> = stored_digests
        .keys()
        .filter(|name| name.ends_with(SCHEDULED_SUFFIX))
        .map(|name| (name.clone(), String::new()))
        .collect();
    packs.extend(
        scheduled_packs
            .into_iter()
            .map(|(market, digests)| (format!("{market}{SCHEDULED_SUFFIX}"), digests)),
    );
    packs.extend(
        in_force
            .iter()
            .map(|pack| (pack.market.clone(), pack.digest.clone())),
    );
    packs
}

/// Removes duplicates. [`AffectedCases::All`] replaces every other value.
fn deduplicate(affected: impl Iterator<Item = AffectedCases>) -> Vec<AffectedCases> {
    let affected: HashSet<AffectedCases> = affected.collect();
    if affected.contains(&AffectedCases::All) {
        vec![AffectedCases::All]
    } else {
        affected.into_iter().collect()
    }
}

/// Returns the cases whose verdicts depend on a market's pack. China's pack affects all cases. A layer also affects the markets
/// that build on it.
fn cases_affected_by_pack_of(market: &str, packs: &[ActiveRulePack]) -> Vec<AffectedCases> {
    if market == tongguan_vocabulary::CN_EXPORT {
        return vec![AffectedCases::All];
    }

    let dependent = packs
        .iter()
        .filter(|other| other.layers.iter().any(|layer| layer == market))
        .map(|other| other.market.as_str());
    std::iter::once(market)
        .chain(dependent)
        .map(|market| AffectedCases::Destination(market.to_owned()))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pack_change_affects_its_market_and_dependent_markets() {
        let market = |name: &str, layers: &[&str]| ActiveRulePack {
            market: name.to_owned(),
            digest: String::new(),
            has_scheduled_version: false,
            layers: layers.iter().map(|layer| (*layer).to_owned()).collect(),
        };
        let all = [
            market("EAEU", &[]),
            market("KZ", &["EAEU"]),
            market("KE", &[]),
        ];
        let to = |name: &str| AffectedCases::Destination(name.to_owned());
        assert_eq!(
            cases_affected_by_pack_of("EAEU", &all),
            [to("EAEU"), to("KZ")]
        );
        assert_eq!(cases_affected_by_pack_of("KE", &all), [to("KE")]);
        assert_eq!(
            cases_affected_by_pack_of("CN-EXPORT", &all),
            [AffectedCases::All]
        );
    }
}
