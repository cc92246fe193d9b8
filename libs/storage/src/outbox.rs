//! The outbox: events stored with their state change, and numbered without gaps per tenant and stream.
//!
//! The number comes from a row that stays locked until the commit, so numbers follow the order of commits. A reader that has seen
//! `n` never finds a late event below `n`. The outbox is the source of truth: any delivery may lose all its data and be replayed.

use std::collections::BTreeMap;

use serde_json::Value;
use time::OffsetDateTime;
use tongguan_vocabulary::{StreamPosition, Tenant};
use uuid::Uuid;

use crate::{
    Column, Database, Error, Instant, PushRows as _, Result, Tx, build_query,
    chunks_for_bulk_insert, fault_injection, on,
};

/// An event to be stored.
#[derive(Debug, Clone)]
pub struct Event {
    /// Identity of the event, for the inbox of its consumers.
    pub id: Uuid,
    /// The tenant.
    pub tenant: Tenant,
    /// Stream of the event, such as `vehicles`.
    pub stream: &'static str,
    /// Id of the changed object, such as a VIN or a case id.
    pub aggregate: String,
    /// Kind of the event, such as `REGISTERED`.
    pub kind: String,
    /// Details of the event.
    pub payload: Value,
    /// Time of the event.
    pub at: OffsetDateTime,
}

/// A stored event.
#[derive(Debug, Clone, PartialEq, sqlx::FromRow)]
pub struct StoredEvent {
    /// Number in its stream, from 1 without gaps.
    pub seq: i64,
    /// Identity of the event.
    pub id: Uuid,
    /// Id of the changed object.
    pub aggregate: String,
    /// Kind of the event.
    pub kind: String,
    /// Details of the event.
    #[sqlx(json)]
    pub payload: Value,
    /// Time of the event.
    #[sqlx(rename = "recorded_at", try_from = "Instant")]
    pub at: OffsetDateTime,
}

impl StoredEvent {
    /// The position of a reader who has this event.
    pub fn position(&self) -> StreamPosition {
        // Some ids are derived from a case and its version, so only the time tells a lost event from the one in its place.
        let time = self.at.unix_timestamp_nanos().unsigned_abs();
        StreamPosition {
            number: self.seq,
            event_id: Some(Uuid::from_u128(self.id.as_u128() ^ time)),
        }
    }
}

/// Stores an event in the transaction of its state change, and returns its number.
pub async fn append(tx: &mut Tx, event: &Event) -> Result<i64> {
    let last = reserve_sequence_numbers(tx, event.tenant.as_str(), event.stream, 1).await?;
    insert_events(tx, &[(last, event)]).await?;
    Ok(last)
}

/// Stores events in the transaction of their state changes, in order and many per statement.
pub async fn append_all(tx: &mut Tx, events: &[Event]) -> Result<()> {
    // Locks the streams in the order of their names, so that two writers never wait for each other.
    let mut streams: BTreeMap<(&str, &str), Vec<&Event>> = BTreeMap::new();
    for event in events {
        streams
            .entry((event.tenant.as_str(), event.stream))
            .or_default()
            .push(event);
    }

    for ((tenant, stream), stream_events) in streams {
        let count = stream_events.len() as i64;
        let last = reserve_sequence_numbers(tx, tenant, stream, count).await?;
        let numbered: Vec<(i64, &Event)> = (last - count + 1..).zip(stream_events).collect();
        for chunk in chunks_for_bulk_insert(tx, &numbered) {
            insert_events(tx, chunk).await?;
        }
    }
    Ok(())
}

/// Reserves `count` numbers of a stream, and returns the last one.
async fn reserve_sequence_numbers(
    tx: &mut Tx,
    tenant: &str,
    stream: &str,
    count: i64,
) -> Result<i64> {
    const NUMBER: &str = "insert into streams (tenant_id, name, last) values ($1, $2, $3) \
                          on conflict (tenant_id, name) do update set last = streams.last + excluded.last returning last";
    on!(&mut *tx, |connection| sqlx::query_scalar(NUMBER)
        .bind(tenant)
        .bind(stream)
        .bind(count)
        .fetch_one(&mut **connection)
        .await)
}

/// Inserts events with their sequence numbers in one statement.
async fn insert_events(tx: &mut Tx, events: &[(i64, &Event)]) -> Result<()> {
    const STORE: &str =
        "insert into outbox (tenant_id, stream, seq, id, aggregate, kind, payload, recorded_at) ";
    // A deliberate bug that only test builds can switch on: it loses every seventh event.
    if fault_injection::is_enabled("lost-event") && events.iter().any(|(seq, _)| seq % 7 == 0) {
        return Ok(());
    }

    build_query!(&mut *tx, STORE, |query| {
        let all_events = || events.iter().map(|(_, event)| *event);
        query.push_rows(vec![
            Column::text(all_events().map(|event| event.tenant.as_str())),
            Column::text(all_events().map(|event| event.stream)),
            Column::int(events.iter().map(|(seq, _)| *seq)),
            Column::Uuid(all_events().map(|event| event.id).collect()),
            Column::text(all_events().map(|event| event.aggregate.as_str())),
            Column::text(all_events().map(|event| event.kind.as_str())),
            Column::Json(
                all_events()
                    .map(|event| event.payload.to_string().into())
                    .collect(),
            ),
            Column::at(all_events().map(|event| event.at)),
        ]);
    })
    .map(drop)
}

/// Returns at most `limit` events of a stream after the one with `after_number`, in order.
pub async fn read_after(
    database: &Database,
    tenant: &Tenant,
    stream: &str,
    after_number: i64,
    limit: u32,
) -> Result<Vec<StoredEvent>> {
    // Without the cast, SQLite prepares the statement again whenever the limit is bound.
    const READ: &str = "\
        select seq, id, aggregate, kind, payload, recorded_at \
        from outbox \
        where tenant_id = $1 and stream = $2 and seq > $3 \
        order by seq \
        limit cast($4 as bigint)";

    on!(database, |pool| sqlx::query_as(READ)
        .bind(tenant.as_str())
        .bind(stream)
        .bind(after_number)
        .bind(i64::from(limit))
        .fetch_all(pool)
        .await)
}

/// Like [`read_after`], for a follower. Fails if the stream no longer has the follower's last event.
pub async fn read_following(
    database: &Database,
    tenant: &Tenant,
    stream: &str,
    last: StreamPosition,
    limit: u32,
) -> Result<Vec<StoredEvent>> {
    if last.number <= 0 {
        return read_after(database, tenant, stream, 0, limit).await;
    }

    let mut events = read_after(database, tenant, stream, last.number - 1, limit + 1)
        .await?
        .into_iter();
    match events.next() {
        Some(event)
            if event.seq == last.number
                && (last.event_id.is_none() || event.position() == last) =>
        {
            Ok(events.collect())
        }
        _ => Err(Error::PositionLost),
    }
}

/// The number of the latest event in a tenant's stream; 0 if it has none.
pub async fn find_latest_number(database: &Database, tenant: &Tenant, stream: &str) -> Result<u64> {
    const READ: &str =
        "select coalesce(max(seq), 0) from outbox where tenant_id = $1 and stream = $2";
    let latest: i64 = on!(database, |pool| sqlx::query_scalar(READ)
        .bind(tenant.as_str())
        .bind(stream)
        .fetch_one(pool)
        .await)?;
    Ok(latest.unsigned_abs())
}
