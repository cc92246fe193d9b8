//! SQL of the event log: which tenants have one, the position of each feed, the hash chain, and its pruning.
//!
//! The *head* of a log is its newest event. The *anchor* is its newest deleted event, whose hash the oldest kept event names.

mod attempts;
mod broker;
mod deliveries;
mod endpoints;
pub(crate) mod lost_numbers;
mod metrics;
mod rule_changes;

pub(crate) use self::broker::BrokerCursor;
pub(crate) use self::endpoints::{ReencryptionCounts, stop_endpoints_created_by};

use serde_json::{Map, Value};
use sqlx::types::Json;
use time::OffsetDateTime;
use tongguan_storage::lease::{Lease, is_current};
use tongguan_storage::{self as storage, Database, Instant, Tx, execute, on, transaction};
use tongguan_vocabulary::{Ids, StreamCursor, Tenant};
use uuid::Uuid;

use super::domain::EventFeed;
use crate::Error;
use crate::events::domain::{
    ChainHead, Delivery, DeliveryState, EndpointState, Event, EventReader, FeedEvent,
    RetentionPolicy,
};
use crate::hash_chain::GENESIS_HASH;
use crate::store::parse_tenant;

/// Maximum number of events per transaction, so that new events need not wait long.
const MAX_DELETED_EVENTS: i64 = 5_000;

#[derive(sqlx::FromRow)]
struct EventRow {
    sequence: i64,
    id: Uuid,
    kind: String,
    subject: String,
    recorded_at: Instant,
    data: Json<Map<String, Value>>,
    exporter: String,
    agent: Option<String>,
    previous_sha256: String,
    sha256: String,
}

impl From<EventRow> for Event {
    fn from(row: EventRow) -> Self {
        Self {
            sequence: row.sequence as u64,
            id: row.id,
            kind: row.kind,
            subject: row.subject,
            at: row.recorded_at.0,
            data: row.data.0,
            exporter: row.exporter,
            agent: row.agent,
            previous: row.previous_sha256,
            sha256: row.sha256,
        }
    }
}

/// One page of the log.
pub(crate) struct EventPage {
    pub(crate) events: Vec<Event>,
    pub(crate) next_after: u64,
    pub(crate) has_more: bool,
    /// The last deleted event, which precedes the chain of kept events.
    pub(crate) anchor: ChainHead,
}

const READ_HASH: &str = "select sha256 from events where tenant_id = $1 and sequence = $2";

/// The tables of the event log, of webhooks and of the broker. An event commits together with its deliveries.
#[derive(Clone)]
pub(crate) struct EventStore {
    db: Database,
    ids: Ids,
    /// Formats an event as the body of a webhook message, with or without VINs. The store does not know the wire format.
    webhook_body: fn(&Event, bool) -> String,
}

impl EventStore {
    pub(crate) fn new(db: Database, ids: Ids, webhook_body: fn(&Event, bool) -> String) -> Self {
        Self {
            db,
            ids,
            webhook_body,
        }
    }

    /// The database, for the leases of workers.
    pub(crate) fn database(&self) -> &Database {
        &self.db
    }

    /// Creates the tenant's log, if it does not exist. Returns true if it is new.
    pub(crate) async fn ensure_event_log(
        &self,
        tenant: &Tenant,
        now: OffsetDateTime,
    ) -> Result<bool, Error> {
        const HEAD: &str = "select last_sequence from event_logs where tenant_id = $1";
        const SQL: &str =
            "insert into event_logs (tenant_id, last_sequence, last_sha256, joined_at)
            values ($1, 0, $2, $3)
            on conflict (tenant_id) do nothing";

        let head: Option<i64> = on!(&self.db, |pool| sqlx::query_scalar(HEAD)
            .bind(tenant.as_str())
            .fetch_optional(pool)
            .await)?;
        if head.is_some() {
            return Ok(false);
        }

        let rows = execute!(&self.db, |pool| sqlx::query(SQL)
            .bind(tenant.as_str())
            .bind(GENESIS_HASH)
            .bind(Instant(now))
            .execute(pool))?;
        Ok(rows == 1)
    }

    /// Returns every tenant with an event log, for background tasks only.
    pub(crate) async fn tenants_with_event_log(&self) -> Result<Vec<Tenant>, Error> {
        const SQL: &str = "select tenant_id from event_logs order by tenant_id";

        let rows: Vec<String> = on!(&self.db, |pool| sqlx::query_scalar(SQL)
            .fetch_all(pool)
            .await)?;
        Ok(rows
            .iter()
            .map(|name| parse_tenant("event_logs.tenant_id", name))
            .collect::<Result<_, _>>()?)
    }

    /// Appends the events of another service's feed to the tenant's log, queues their webhooks, and stores the feed's position,
    /// all in one transaction. Duplicates and events before `retention_start` are skipped. Returns the number of new events;
    /// `None`, with nothing stored, if the lease is stale.
    pub(crate) async fn append_feed_events(
        &self,
        lease: &Lease,
        tenant: &Tenant,
        feed_events: &[FeedEvent],
        retention_start: Option<OffsetDateTime>,
        now: OffsetDateTime,
    ) -> Result<Option<usize>, Error> {
        transaction!(self.db, Error, |tx| {
            if !is_current(tx, lease).await? {
                return Ok(None);
            }

            let mut head = lock_chain_head(tx, tenant).await?;
            let last_skipped = lost_numbers::read_last_skipped_number(tx).await?;
            let mut new_events = Vec::with_capacity(feed_events.len());
            for feed_event in feed_events {
                let is_retained =
                    retention_start.is_none_or(|retention_start| feed_event.at >= retention_start);
                if is_retained
                    && let Some(id) = identify_new_event(tx, tenant, feed_event, now).await?
                {
                    let event = Event::following_chain_head(&head, last_skipped, id, feed_event);
                    head = event.to_chain_head();
                    insert_event(tx, tenant, &event).await?;
                    new_events.push(event);
                }
            }

            update_chain_head(tx, tenant, &head).await?;
            self.queue_webhook_deliveries(tx, tenant, &new_events, now)
                .await?;

            if let Some(last) = feed_events.last() {
                save_cursor(tx, tenant, last.feed, &last.cursor).await?;
            }
            Ok(Some(new_events.len()))
        })
    }

    /// Notes that the feed's service has lost data, and lets the feed begin again.
    pub(crate) async fn rewind_feed(
        &self,
        tenant: &Tenant,
        feed: EventFeed,
        now: OffsetDateTime,
    ) -> Result<(), Error> {
        storage::losses::record(&self.db, feed.service(), now).await?;
        transaction!(self.db, Error, |tx| {
            Ok(save_cursor(tx, tenant, feed, &StreamCursor::default()).await?)
        })
    }

    /// Returns a page of at most `limit` events after the sequence number `after`; 0 starts at the oldest kept event. A party
    /// gets only the events that [`EventReader::may_read`] allows. Fails if `after` lies beyond the log's end, or if retention
    /// has deleted events that follow it.
    pub(crate) async fn list_events(
        &self,
        tenant: &Tenant,
        reader: &EventReader,
        after: u64,
        kind_prefix: &str,
        limit: u32,
    ) -> Result<EventPage, Error> {
        const HEAD: &str = "select last_sequence from event_logs where tenant_id = $1";
        const SQL: &str = "select sequence, id, kind, subject, recorded_at, data, exporter, agent, previous_sha256, sha256
            from events
            where tenant_id = $1
              and sequence > $2
              and substr(kind, 1, length($3)) = $3
                and ($5 = ''
                    or exporter = $5
                    or agent = $5
                    or kind like 'market.%'
                    or kind like 'exchange_rates.%'
                    or ($6 = 'exporter' and exporter = '')
                    or ($6 = 'no_company' and exporter = '' and coalesce(agent, '') = '')
                    or ($6 = 'agent' and agent is null and kind not like 'case.%'))
            order by sequence
            limit $4";

        // The end is read first, so that events added meanwhile are on the next page.
        let head: Option<i64> = on!(&self.db, |pool| sqlx::query_scalar(HEAD)
            .bind(tenant.as_str())
            .fetch_optional(pool)
            .await)?;
        let newest = head.unwrap_or_default() as u64;
        if after > newest {
            return Err(Error::CursorAhead { after, newest });
        }

        // One row more than the limit shows whether another page follows.
        let rows: Vec<EventRow> = on!(&self.db, |pool| sqlx::query_as(SQL)
            .bind(tenant.as_str())
            .bind(i64::try_from(after).unwrap_or(i64::MAX))
            .bind(kind_prefix)
            .bind(i64::from(limit) + 1)
            .bind(reader.party_credit_code())
            .bind(reader.kind_name())
            .fetch_all(pool)
            .await)?;

        // The anchor is the newest event that retention has deleted. It is read last, so that events deleted meanwhile are
        // noticed.
        let anchor = self.read_last_pruned_event(tenant).await?;
        if after != 0 && after < anchor.sequence {
            let oldest = anchor.sequence;
            return Err(Error::CursorPruned { after, oldest });
        }
        if after > anchor.sequence && after < newest {
            self.ensure_event_is_not_lost(tenant, after).await?;
        }

        let mut events: Vec<Event> = rows.into_iter().map(Event::from).collect();
        let more = events.len() > limit as usize;
        events.truncate(limit as usize);
        events.retain(|event| event.sequence > anchor.sequence);

        // After the last page the cursor moves to the end of the log, past the events that the filters left out.
        let start = after.max(anchor.sequence);
        let last = events.last().map_or(start, |event| event.sequence);
        let next_after = if more { last } else { last.max(newest) };
        Ok(EventPage {
            events,
            next_after,
            has_more: more,
            anchor,
        })
    }

    /// Fails if the log leaps over this number, because it was restored from an older copy.
    async fn ensure_event_is_not_lost(&self, tenant: &Tenant, after: u64) -> Result<(), Error> {
        const SQL: &str = "
            select coalesce(
                (select max(sequence) from events where tenant_id = $1 and sequence <= $2),
                anchor_sequence)
            from event_logs
            where tenant_id = $1";

        let last_kept: i64 = on!(&self.db, |pool| sqlx::query_scalar(SQL)
            .bind(tenant.as_str())
            .bind(after as i64)
            .fetch_one(pool)
            .await)?;
        let newest = last_kept as u64;
        if newest < after {
            return Err(Error::CursorAhead { after, newest });
        }
        Ok(())
    }

    /// `None` if the log has no event with this number.
    pub(crate) async fn read_event_hash(
        &self,
        tenant: &Tenant,
        sequence: u64,
    ) -> Result<Option<String>, Error> {
        Ok(on!(&self.db, |pool| sqlx::query_scalar(READ_HASH)
            .bind(tenant.as_str())
            .bind(sequence as i64)
            .fetch_optional(pool)
            .await)?)
    }

    /// Returns the newest deleted event. If none was deleted, its hash is the one that the first event names.
    pub(crate) async fn read_last_pruned_event(&self, tenant: &Tenant) -> Result<ChainHead, Error> {
        const SQL: &str =
            "select anchor_sequence, anchor_sha256 from event_logs where tenant_id = $1";

        let row: Option<(i64, String)> = on!(&self.db, |pool| sqlx::query_as(SQL)
            .bind(tenant.as_str())
            .fetch_optional(pool)
            .await)?;

        let (sequence, sha256) = row.unwrap_or_else(|| (0, GENESIS_HASH.to_owned()));
        Ok(ChainHead {
            sequence: sequence as u64,
            sha256,
        })
    }

    /// Deletes one batch of the oldest events that have expired under `policy`, and returns their number. The number and hash
    /// of the last one are kept as the log's anchor, so that the remaining hash chain can still be verified.
    pub(crate) async fn prune_events(
        &self,
        tenant: &Tenant,
        policy: RetentionPolicy,
    ) -> Result<u64, Error> {
        const MOVE_ANCHOR: &str =
            "update event_logs set anchor_sequence = $2, anchor_sha256 = $3 where tenant_id = $1";
        const DELETE: &str = "delete from events where tenant_id = $1 and sequence <= $2";

        transaction!(self.db, Error, |tx| {
            lock_chain_head(tx, tenant).await?;
            let Some(delete_through) = find_last_expired_sequence(tx, tenant, policy).await? else {
                return Ok(0);
            };

            let sha256: String = on!(&mut *tx, |connection| sqlx::query_scalar(READ_HASH)
                .bind(tenant.as_str())
                .bind(delete_through)
                .fetch_one(&mut **connection)
                .await)?;
            execute!(&mut *tx, |connection| sqlx::query(MOVE_ANCHOR)
                .bind(tenant.as_str())
                .bind(delete_through)
                .bind(&sha256)
                .execute(&mut **connection))?;

            let deleted = execute!(&mut *tx, |connection| sqlx::query(DELETE)
                .bind(tenant.as_str())
                .bind(delete_through)
                .execute(&mut **connection))?;
            Ok(deleted)
        })
    }

    /// Forgets a batch of the event ids that guard against duplicates, once their events are too old to be copied again.
    /// Returns true if there were any.
    pub(crate) async fn delete_old_seen_event_ids(
        &self,
        before: OffsetDateTime,
    ) -> Result<bool, Error> {
        const SQL: &str = "delete
            from inbox
            where consumer = 'event-log'
              and event in (select event
                from inbox
                where consumer = 'event-log'
                  and handled_at < $1
                order by handled_at
                limit $2)";

        let rows = execute!(&self.db, |pool| sqlx::query(SQL)
            .bind(Instant(before))
            .bind(MAX_DELETED_EVENTS)
            .execute(pool))?;
        Ok(rows > 0)
    }

    /// Appends an event of the gateway itself to the tenant's log, if there is one, in the transaction of the event.
    pub(crate) async fn append_own_event(
        &self,
        tx: &mut Tx,
        tenant: &Tenant,
        feed_event: &FeedEvent,
    ) -> Result<(), storage::Error> {
        const COUNT_LOGS: &str = "select count(*) from event_logs where tenant_id = $1";

        let logs: i64 = on!(&mut *tx, |connection| sqlx::query_scalar(COUNT_LOGS)
            .bind(tenant.as_str())
            .fetch_one(&mut **connection)
            .await)?;
        if logs == 0 {
            return Ok(());
        }

        let head = lock_chain_head(tx, tenant).await?;
        let last_skipped = lost_numbers::read_last_skipped_number(tx).await?;
        let event =
            Event::following_chain_head(&head, last_skipped, feed_event.id(tenant), feed_event);
        insert_event(tx, tenant, &event).await?;
        update_chain_head(tx, tenant, &event.to_chain_head()).await?;

        let now = feed_event.at;
        self.queue_webhook_deliveries(tx, tenant, &[event], now)
            .await
    }

    /// Creates the webhook messages about events in the transaction of the events, so that no endpoint misses one.
    async fn queue_webhook_deliveries(
        &self,
        tx: &mut Tx,
        tenant: &Tenant,
        events: &[Event],
        now: OffsetDateTime,
    ) -> Result<(), storage::Error> {
        if events.is_empty() {
            return Ok(());
        }

        let endpoints = endpoints::list_active_endpoints(tx, tenant).await?;
        for event in events {
            for endpoint in endpoints
                .iter()
                .filter(|endpoint| endpoint.should_receive(event, now))
            {
                let body = (self.webhook_body)(event, endpoint.sees_vins);
                let mut message =
                    Delivery::for_event(event, self.ids.next(), endpoint.id, body, now);
                if endpoint.state == EndpointState::Failing {
                    // The gateway has given up on this endpoint. Its owner can have the message sent later, with
                    // `RecoverSince`.
                    message.state = DeliveryState::Dead;
                    "the endpoint accepts nothing".clone_into(&mut message.last_failure);
                }
                deliveries::insert_delivery(tx, tenant, &message).await?;
            }
        }
        Ok(())
    }
}

/// Returns the sequence number up to which the policy lets one transaction delete events; `None` if none has expired.
async fn find_last_expired_sequence(
    tx: &mut Tx,
    tenant: &Tenant,
    policy: RetentionPolicy,
) -> Result<Option<i64>, storage::Error> {
    const OLDEST: &str = "select sequence, recorded_at
        from events
        where tenant_id = $1
        order by sequence
        limit $2";
    const LAST_SURPLUS: &str = "select sequence
        from events
        where tenant_id = $1
        order by sequence desc
        limit 1 offset $2";

    // Events expire if the log has too many. They are counted, because the numbers can leap.
    let mut last_surplus: Option<i64> = None;
    if let Some(kept_count) = policy.newest {
        last_surplus = on!(&mut *tx, |connection| sqlx::query_scalar(LAST_SURPLUS)
            .bind(tenant.as_str())
            .bind(i64::try_from(kept_count).unwrap_or(i64::MAX))
            .fetch_optional(&mut **connection)
            .await)?;
    }

    // They also expire by age.
    let oldest: Vec<(i64, Instant)> = on!(&mut *tx, |connection| sqlx::query_as(OLDEST)
        .bind(tenant.as_str())
        .bind(MAX_DELETED_EVENTS)
        .fetch_all(&mut **connection)
        .await)?;
    let expired = oldest.into_iter().take_while(|(sequence, recorded_at)| {
        Some(*sequence) <= last_surplus || policy.since.is_some_and(|since| recorded_at.0 < since)
    });
    Ok(expired.last().map(|(sequence, _)| sequence))
}

/// Returns the end of the chain and locks its row, so that numbers follow the order of commits.
async fn lock_chain_head(tx: &mut Tx, tenant: &Tenant) -> Result<ChainHead, storage::Error> {
    const LOCK: &str = "update event_logs set last_sequence = last_sequence where tenant_id = $1";
    const READ: &str = "select last_sequence, last_sha256 from event_logs where tenant_id = $1";

    execute!(&mut *tx, |connection| sqlx::query(LOCK)
        .bind(tenant.as_str())
        .execute(&mut **connection))?;

    let (sequence, sha256): (i64, String) = on!(&mut *tx, |connection| sqlx::query_as(READ)
        .bind(tenant.as_str())
        .fetch_one(&mut **connection)
        .await)?;
    Ok(ChainHead {
        sequence: sequence as u64,
        sha256,
    })
}

/// Stores the number and the hash of the newest event.
async fn update_chain_head(
    tx: &mut Tx,
    tenant: &Tenant,
    head: &ChainHead,
) -> Result<(), storage::Error> {
    const SQL: &str =
        "update event_logs set last_sequence = $2, last_sha256 = $3 where tenant_id = $1";

    execute!(&mut *tx, |connection| sqlx::query(SQL)
        .bind(tenant.as_str())
        .bind(head.sequence as i64)
        .bind(&head.sha256)
        .execute(&mut **connection))?;
    Ok(())
}

async fn save_cursor(
    tx: &mut Tx,
    tenant: &Tenant,
    feed: EventFeed,
    cursor: &StreamCursor,
) -> Result<(), storage::Error> {
    const SQL: &str = "insert into event_feeds (tenant_id, feed, resume_token, last_event)
        values ($1, $2, $3, $4)
        on conflict (tenant_id, feed) do update set resume_token = excluded.resume_token, last_event = excluded.last_event";

    execute!(&mut *tx, |connection| sqlx::query(SQL)
        .bind(tenant.as_str())
        .bind(feed.name())
        .bind(&cursor.token)
        .bind(cursor.to_last_event())
        .execute(&mut **connection))?;
    Ok(())
}

/// Returns the id under which an event enters the log; `None` if the log has it already.
async fn identify_new_event(
    tx: &mut Tx,
    tenant: &Tenant,
    event: &FeedEvent,
    now: OffsetDateTime,
) -> Result<Option<Uuid>, storage::Error> {
    const SEEN_BEFORE: &str =
        "select event from inbox where consumer = 'event-log' and event = $1 and handled_at < $2";

    // An id is remembered for as long as its event could be copied again. So the later time counts, since a sandbox's clock
    // may be ahead.
    let seen_at = now.max(event.at);
    let usual_id = event.id(tenant);
    if mark_event_as_seen(tx, usual_id, seen_at).await? {
        return Ok(Some(usual_id));
    }

    // If its id was seen before it happened, the event is no repetition. Its service has lost the first one.
    let lost: Option<Uuid> = on!(&mut *tx, |connection| sqlx::query_scalar(SEEN_BEFORE)
        .bind(usual_id)
        .bind(Instant(event.at))
        .fetch_optional(&mut **connection)
        .await)?;
    let other_id = event.id_after_loss(tenant);
    let is_new = lost.is_some() && mark_event_as_seen(tx, other_id, seen_at).await?;
    Ok(is_new.then_some(other_id))
}

/// Remembers an event's id, so that a feed that repeats the event adds no duplicate. Returns false if the id was known.
async fn mark_event_as_seen(
    tx: &mut Tx,
    id: Uuid,
    now: OffsetDateTime,
) -> Result<bool, storage::Error> {
    const SQL: &str = "insert into inbox (consumer, event, handled_at)
        values ('event-log', $1, $2)
        on conflict (consumer, event) do nothing";

    let rows = execute!(&mut *tx, |connection| sqlx::query(SQL)
        .bind(id)
        .bind(Instant(now))
        .execute(&mut **connection))?;
    Ok(rows == 1)
}

async fn insert_event(tx: &mut Tx, tenant: &Tenant, event: &Event) -> Result<(), storage::Error> {
    const SQL: &str = "insert into events (tenant_id, sequence, id, kind, subject, recorded_at, data, previous_sha256,
            sha256, exporter, agent)
        values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11)";

    execute!(&mut *tx, |connection| sqlx::query(SQL)
        .bind(tenant.as_str())
        .bind(event.sequence as i64)
        .bind(event.id)
        .bind(&event.kind)
        .bind(&event.subject)
        .bind(Instant(event.at))
        .bind(Json(&event.data))
        .bind(&event.previous)
        .bind(&event.sha256)
        .bind(&event.exporter)
        .bind(&event.agent)
        .execute(&mut **connection))?;
    Ok(())
}
