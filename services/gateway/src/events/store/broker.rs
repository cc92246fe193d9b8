//! SQL of the broker's cursors, which say how far each tenant's log was published.

use time::OffsetDateTime;
use tongguan_storage::{Instant, execute, on};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::EventStore;
use crate::Error;
use crate::store::parse_tenant;

impl EventStore {
    /// Returns the tenants with events that this stream does not have, each with its last published event.
    pub(crate) async fn list_tenants_with_unpublished_events(
        &self,
        stream: &str,
    ) -> Result<Vec<(Tenant, u64)>, Error> {
        const SQL: &str =
            "select l.tenant_id, cast(coalesce(c.last_sequence, 0) as bigint) as published
            from event_logs l
            left join broker_cursors c on c.tenant_id = l.tenant_id and c.stream = $1
            where l.last_sequence > coalesce(c.last_sequence, 0)
            order by l.tenant_id";

        let rows: Vec<(String, i64)> = on!(&self.db, |pool| sqlx::query_as(SQL)
            .bind(stream)
            .fetch_all(pool)
            .await)?;

        let mut cursors = Vec::with_capacity(rows.len());
        for (tenant_id, last_published) in rows {
            let tenant = parse_tenant("event_logs.tenant_id", &tenant_id)?;
            cursors.push((tenant, last_published as u64));
        }
        Ok(cursors)
    }

    /// Checks an event found in the message broker against the tenant's log. True if the log has the same id at this sequence
    /// number, or retention has already deleted that number. False suggests that the database was restored from an older
    /// backup.
    pub(crate) async fn log_has_or_pruned_event(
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

        if let Some(stored_id) = stored_id {
            return Ok(stored_id.to_string() == id);
        }

        let last_deleted = self.read_last_pruned_event(tenant).await?;
        Ok(sequence <= last_deleted.sequence)
    }

    /// Returns the time of the oldest unpublished event; `None` if all were published. Deleted events do not count.
    pub(crate) async fn oldest_unpublished_event_time(
        &self,
    ) -> Result<Option<OffsetDateTime>, Error> {
        // The next event to publish follows the last published one or the last deleted one (the anchor), whichever is later.
        const SQL: &str = "select min(e.recorded_at)
            from event_logs l
            left join broker_cursors c on c.tenant_id = l.tenant_id
            join events e on e.tenant_id = l.tenant_id
                and e.sequence = 1 + case when c.last_sequence > l.anchor_sequence
                    then c.last_sequence else l.anchor_sequence end";

        let oldest: Option<Instant> = on!(&self.db, |pool| sqlx::query_scalar(SQL)
            .fetch_one(pool)
            .await)?;
        Ok(oldest.map(OffsetDateTime::from))
    }

    /// Stores how far a tenant's log was published to a stream, which then ended at `stream_sequence`.
    pub(crate) async fn store_last_published_sequence(
        &self,
        tenant: &Tenant,
        stream: &str,
        last_sequence: u64,
        stream_sequence: u64,
    ) -> Result<(), Error> {
        const SQL: &str = "insert into broker_cursors (tenant_id, stream, last_sequence, stream_sequence)
            values ($1, $2, $3, $4)
            on conflict (tenant_id) do update
            set stream = excluded.stream, last_sequence = excluded.last_sequence, stream_sequence = excluded.stream_sequence";

        execute!(&self.db, |pool| sqlx::query(SQL)
            .bind(tenant.as_str())
            .bind(stream)
            .bind(last_sequence as i64)
            .bind(stream_sequence as i64)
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
        event_from_the_broker_is_known_only_if_it_is_stored_or_was_pruned,
    }

    const PRUNED: &str = "update event_logs set anchor_sequence = 2";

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

    async fn event_from_the_broker_is_known_only_if_it_is_stored_or_was_pruned(db: Database) {
        const GONE: &str = "delete from events where sequence <= 2";

        let store = EventStore::new(db, Ids::default(), webhook_body);
        let tenant = "acme".parse().unwrap();
        store.ensure_event_log(&tenant, noon()).await.unwrap();
        insert_three_events(&store).await;
        let knows_event = async |number: u64, id: u128| {
            let id = Uuid::from_u128(id).to_string();
            store
                .log_has_or_pruned_event(&tenant, number, &id)
                .await
                .unwrap()
        };

        assert!(knows_event(3, 3).await);
        assert!(!knows_event(2, 3).await, "the number is another event's");
        assert!(!knows_event(4, 4).await, "the log ends before it");

        for sql in [PRUNED, GONE] {
            execute!(&store.db, |pool| sqlx::query(sql).execute(pool)).unwrap();
        }
        assert!(knows_event(2, 2).await, "it was let go");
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
            .store_last_published_sequence(&tenant, "TONGGUAN", 1, 1)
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
            .store_last_published_sequence(&tenant, "TONGGUAN", 3, 3)
            .await
            .unwrap();
        assert_eq!(store.oldest_unpublished_event_time().await.unwrap(), None);
    }
}
