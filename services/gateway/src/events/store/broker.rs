//! SQL of the broker's cursors, which say how far each tenant's log was published.

use time::OffsetDateTime;
use tongguan_storage::{Instant, execute, on};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::EventStore;
use crate::Error;
use crate::store::parse_tenant;

/// How far a tenant's log is known to be in the stream. The default stands before the first event.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct BrokerCursor {
    /// Number of the last published event in the tenant's log.
    pub(crate) event_sequence: u64,
    /// The stream has that event at or before this message, and the next one after it.
    pub(crate) stream_sequence: u64,
}

#[derive(sqlx::FromRow)]
struct CursorRow {
    tenant_id: String,
    event_sequence: i64,
    stream_sequence: i64,
}

impl EventStore {
    /// Returns the tenants with events that this stream does not have, each with its cursor.
    pub(crate) async fn list_tenants_with_unpublished_events(
        &self,
        stream: &str,
    ) -> Result<Vec<(Tenant, BrokerCursor)>, Error> {
        const SQL: &str = "select l.tenant_id,
                cast(coalesce(c.last_sequence, 0) as bigint) as event_sequence,
                cast(coalesce(c.stream_sequence, 0) as bigint) as stream_sequence
            from event_logs l
            left join broker_cursors c on c.tenant_id = l.tenant_id and c.stream = $1
            where l.last_sequence > coalesce(c.last_sequence, 0)
            order by l.tenant_id";

        let rows: Vec<CursorRow> = on!(&self.db, |pool| sqlx::query_as(SQL)
            .bind(stream)
            .fetch_all(pool)
            .await)?;

        let mut cursors = Vec::with_capacity(rows.len());
        for row in rows {
            let tenant = parse_tenant("event_logs.tenant_id", &row.tenant_id)?;
            let cursor = BrokerCursor {
                event_sequence: row.event_sequence as u64,
                stream_sequence: row.stream_sequence as u64,
            };
            cursors.push((tenant, cursor));
        }
        Ok(cursors)
    }

    /// True if the log has this id at this number. After a restore of the database, the number can belong to another event.
    pub(crate) async fn log_has_event(
        &self,
        tenant: &Tenant,
        sequence: u64,
        id: &str,
    ) -> Result<bool, Error> {
        const SQL: &str = "select id from events where tenant_id = $1 and sequence = $2";

        let stored_id: Option<Uuid> = on!(&self.db, |pool| sqlx::query_scalar(SQL)
            .bind(tenant.as_str())
            .bind(sequence as i64)
            .fetch_optional(pool)
            .await)?;
        Ok(stored_id.is_some_and(|stored_id| stored_id.to_string() == id))
    }

    /// Returns the time of the oldest unpublished event; `None` if all were published. Deleted events do not count.
    pub(crate) async fn oldest_unpublished_event_time(
        &self,
    ) -> Result<Option<OffsetDateTime>, Error> {
        const SQL: &str = "select min((
                select e.recorded_at
                from events e
                where e.tenant_id = l.tenant_id and e.sequence > coalesce(c.last_sequence, 0)
                order by e.sequence
                limit 1))
            from event_logs l
            left join broker_cursors c on c.tenant_id = l.tenant_id";

        let oldest: Option<Instant> = on!(&self.db, |pool| sqlx::query_scalar(SQL)
            .fetch_one(pool)
            .await)?;
        Ok(oldest.map(OffsetDateTime::from))
    }

    /// Stores how far a tenant's log was published to a stream.
    pub(crate) async fn store_broker_cursor(
        &self,
        tenant: &Tenant,
        stream: &str,
        cursor: BrokerCursor,
    ) -> Result<(), Error> {
        const SQL: &str = "insert into broker_cursors (tenant_id, stream, last_sequence, stream_sequence)
            values ($1, $2, $3, $4)
            on conflict (tenant_id) do update
            set stream = excluded.stream, last_sequence = excluded.last_sequence, stream_sequence = excluded.stream_sequence";

        execute!(&self.db, |pool| sqlx::query(SQL)
            .bind(tenant.as_str())
            .bind(stream)
            .bind(cursor.event_sequence as i64)
            .bind(cursor.stream_sequence as i64)
            .execute(pool))?;
        Ok(())
    }

    /// Deletes the cursors that count messages beyond the end of a stream, because it has lost them.
    pub(crate) async fn delete_cursors_beyond(
        &self,
        stream: &str,
        stream_sequence: u64,
    ) -> Result<(), Error> {
        const SQL: &str = "delete from broker_cursors
            where stream = $1 and stream_sequence > $2";

        execute!(&self.db, |pool| sqlx::query(SQL)
            .bind(stream)
            .bind(stream_sequence as i64)
            .execute(pool))?;
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use time::Duration;
    use tongguan_storage::{Database, execute};
    use tongguan_testkit::noon;
    use tongguan_vocabulary::Ids;

    use super::*;
    use crate::events::wire::webhooks::webhook_body;

    tongguan_testkit::on_every_database! {
        crate::migrations();
        oldest_unpublished_event_skips_published_and_deleted_events,
    }

    const PRUNED: &str = "delete from events where sequence <= 2";

    fn minutes_after_noon(number: i64) -> OffsetDateTime {
        noon() + Duration::minutes(number)
    }

    /// Inserts three events, one minute apart, with their numbers as ids.
    async fn insert_three_events(store: &EventStore) {
        const EVENT: &str = "insert into events (tenant_id, sequence, id, kind, subject, recorded_at, data, previous_sha256,
                sha256)
            values ('acme', $1, $2, 'case.opened', 'cases/1', $3, '{}', '', '')";

        for number in 1..=3 {
            execute!(&store.db, |pool| sqlx::query(EVENT)
                .bind(number)
                .bind(Uuid::from_u128(number as u128))
                .bind(Instant(minutes_after_noon(number)))
                .execute(pool))
            .unwrap();
        }
    }

    fn cursor_after(sequence: u64) -> BrokerCursor {
        BrokerCursor {
            event_sequence: sequence,
            stream_sequence: sequence,
        }
    }

    async fn oldest_unpublished_event_skips_published_and_deleted_events(db: Database) {
        let store = EventStore::new(db, Ids::default(), webhook_body);
        let tenant = "acme".parse().unwrap();
        store.ensure_event_log(&tenant, noon()).await.unwrap();
        assert_eq!(store.oldest_unpublished_event_time().await.unwrap(), None);

        insert_three_events(&store).await;
        assert_eq!(
            store.oldest_unpublished_event_time().await.unwrap(),
            Some(minutes_after_noon(1))
        );

        store
            .store_broker_cursor(&tenant, "TONGGUAN", cursor_after(1))
            .await
            .unwrap();
        assert_eq!(
            store.oldest_unpublished_event_time().await.unwrap(),
            Some(minutes_after_noon(2))
        );

        execute!(&store.db, |pool| sqlx::query(PRUNED).execute(pool)).unwrap();
        assert_eq!(
            store.oldest_unpublished_event_time().await.unwrap(),
            Some(minutes_after_noon(3))
        );

        store
            .store_broker_cursor(&tenant, "TONGGUAN", cursor_after(3))
            .await
            .unwrap();
        assert_eq!(store.oldest_unpublished_event_time().await.unwrap(), None);
    }
}
