//! SQL of webhook deliveries: stores them, finds those that are due, and schedules them again.

use sqlx::types::Json;
use time::OffsetDateTime;
use tongguan_storage::{self as storage, IdempotentRequest, Instant, Tx, execute, on, transaction};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::EventStore;
use super::endpoints::prepare_endpoint_for_sender;
use crate::Error;
use crate::events::domain::{Delivery, DeliveryState, EndpointState, LoggedAttempt};
use crate::store::parse_tenant;

/// Maximum number of messages that are read at once for an endpoint.
const DELIVERIES_PER_READ: i64 = 8;

/// Selects deliveries; the argument adds the table and the conditions.
macro_rules! select_deliveries {
    ($from:literal) => {
        concat!(
            "select id, endpoint_id, event_id, event_sequence, kind, body, state, attempts, attempts_before,
                 next_attempt_at, last_status, last_failure, created_at ",
            $from
        )
    };
}

/// `DUE_ENDPOINTS` and `NEXT_DELIVERIES` use the index of waiting messages, so a backlog is as fast as a single message.
/// `DUE_ENDPOINTS` selects the endpoints first. Otherwise PostgreSQL expects a search for each deleted endpoint, and
/// compiles the statement every time.
const DUE_ENDPOINTS: &str = "with e as materialized (select tenant_id, id
        from webhook_endpoints
        where state <> 'deleted'
          and (not_before is null or not_before <= $1 or not_before > $3))
    select tenant_id, id
    from (select e.tenant_id, e.id, (select d.id
            from webhook_deliveries d
            where d.tenant_id = e.tenant_id
              and d.endpoint_id = e.id
              and d.state = 'pending'
              and (d.next_attempt_at <= $1 or d.next_attempt_at > $3)
            order by d.id
            limit 1) as oldest
        from e) waiting
    where oldest is not null
    order by oldest
    limit $2";
const NEXT_DELIVERIES: &str = select_deliveries!(
    "from webhook_deliveries
     where tenant_id = $1
       and endpoint_id = $2
       and state = 'pending'
       and (next_attempt_at <= $3 or next_attempt_at > $5)
     order by id
     limit $4"
);

#[derive(sqlx::FromRow)]
struct DeliveryRow {
    id: Uuid,
    endpoint_id: Uuid,
    event_id: Uuid,
    event_sequence: i64,
    kind: String,
    body: String,
    state: String,
    attempts: i64,
    attempts_before: i64,
    next_attempt_at: Instant,
    last_status: i64,
    last_failure: String,
    created_at: Instant,
}

impl TryFrom<DeliveryRow> for Delivery {
    type Error = storage::Error;

    fn try_from(row: DeliveryRow) -> Result<Self, storage::Error> {
        let state = DeliveryState::from_name(&row.state)
            .ok_or_else(|| storage::Error::corrupt("webhook_deliveries.state", &row.state))?;
        Ok(Self {
            id: row.id,
            endpoint: row.endpoint_id,
            event: row.event_id,
            sequence: row.event_sequence as u64,
            kind: row.kind,
            body: row.body,
            state,
            attempts: row.attempts as u32,
            attempts_before: row.attempts_before as u32,
            next_attempt: row.next_attempt_at.0,
            last_status: row.last_status as u16,
            last_failure: row.last_failure,
            created: row.created_at.0,
        })
    }
}

impl EventStore {
    /// Deletes the delivered and dead-lettered webhook messages of all tenants that were created before `before`, and returns
    /// their number. First dead-letters any message that still waits for a deleted endpoint.
    pub(crate) async fn prune_deliveries(&self, before: OffsetDateTime) -> Result<u64, Error> {
        const DEAD_LETTER: &str = "update webhook_deliveries
            set state = 'dead', last_failure = 'the endpoint was deleted'
            where state = 'pending'
              and (tenant_id, endpoint_id) in (select tenant_id, id
                from webhook_endpoints
                where state = 'deleted')";
        const SQL: &str =
            "delete from webhook_deliveries where state <> 'pending' and created_at < $1";

        execute!(&self.db, |pool| sqlx::query(DEAD_LETTER).execute(pool))?;
        Ok(execute!(&self.db, |pool| sqlx::query(SQL)
            .bind(Instant(before))
            .execute(pool))?)
    }

    /// Stores a message that belongs to no event in the log, such as a test.
    pub(crate) async fn insert_test_delivery(
        &self,
        request: &IdempotentRequest,
        tenant: &Tenant,
        delivery: &Delivery,
        sender: &str,
    ) -> Result<Delivery, Error> {
        transaction!(self.db, Error, |tx| {
            if let Some(id) = request.replay::<Uuid>(tx).await? {
                return read_delivery(tx, tenant, id).await;
            }

            let endpoint =
                prepare_endpoint_for_sender(tx, tenant, delivery.endpoint, sender).await?;
            if endpoint.state == EndpointState::Deleted {
                return Err(Error::EndpointNotFound(endpoint.id));
            }

            insert_delivery(tx, tenant, delivery).await?;
            request.store_response(tx, &delivery.id).await?;
            Ok(delivery.clone())
        })
    }

    /// Schedules one message to be sent again at once. A repeated request returns the message as it is now.
    pub(crate) async fn reschedule_delivery(
        &self,
        request: &IdempotentRequest,
        tenant: &Tenant,
        id: Uuid,
        sender: &str,
        now: OffsetDateTime,
    ) -> Result<Delivery, Error> {
        transaction!(self.db, Error, |tx| {
            let replayed = request.replay::<Uuid>(tx).await?;
            let delivery = read_delivery(tx, tenant, id).await?;
            if replayed.is_some() {
                return Ok(delivery);
            }

            let endpoint =
                prepare_endpoint_for_sender(tx, tenant, delivery.endpoint, sender).await?;
            if endpoint.state == EndpointState::Deleted {
                return Err(Error::DeliveryNotFound(id));
            }

            // A sender may have stored an attempt before the endpoint was locked, so the message is read again.
            let delivery = read_delivery(tx, tenant, id).await?;
            let rescheduled = delivery.clone().rescheduled_for_resend(now);
            update_delivery_if_unchanged(tx, tenant, &rescheduled, delivery.attempts, None).await?;
            request.store_response(tx, &id).await?;
            Ok(rescheduled)
        })
    }

    /// Schedules all undelivered messages since an instant to be sent again. Returns their number.
    pub(crate) async fn reschedule_deliveries_since(
        &self,
        request: &IdempotentRequest,
        tenant: &Tenant,
        endpoint: Uuid,
        since: OffsetDateTime,
        sender: &str,
        now: OffsetDateTime,
    ) -> Result<u64, Error> {
        const SQL: &str = "update webhook_deliveries
            set state = 'pending', attempts_before = attempts, next_attempt_at = $4
            where tenant_id = $1
              and endpoint_id = $2
              and created_at >= $3
              and state <> 'delivered'";

        transaction!(self.db, Error, |tx| {
            if let Some(scheduled) = request.replay(tx).await? {
                return Ok(scheduled);
            }

            let locked = prepare_endpoint_for_sender(tx, tenant, endpoint, sender).await?;
            if locked.state == EndpointState::Deleted {
                return Err(Error::EndpointNotFound(endpoint));
            }

            let scheduled = execute!(&mut *tx, |connection| sqlx::query(SQL)
                .bind(tenant.as_str())
                .bind(endpoint)
                .bind(Instant(since))
                .bind(Instant(now))
                .execute(&mut **connection))?;
            request.store_response(tx, &scheduled).await?;
            Ok(scheduled)
        })
    }

    /// Returns an endpoint's deliveries, newest first, optionally only those in one `state`. `before` is the id of the last
    /// delivery on the previous page.
    pub(crate) async fn list_deliveries(
        &self,
        tenant: &Tenant,
        endpoint: Uuid,
        state: Option<DeliveryState>,
        before: Option<Uuid>,
        limit: u32,
    ) -> Result<Vec<Delivery>, Error> {
        const SQL: &str = select_deliveries!(
            "from webhook_deliveries
             where tenant_id = $1
               and endpoint_id = $2
               and id < $3
               and ($4 = '' or state = $4)
             order by id desc
             limit $5"
        );

        let rows: Vec<DeliveryRow> = on!(&self.db, |pool| sqlx::query_as(SQL)
            .bind(tenant.as_str())
            .bind(endpoint)
            .bind(before.unwrap_or(Uuid::max()))
            .bind(state.map_or("", DeliveryState::as_str))
            .bind(i64::from(limit))
            .fetch_all(pool)
            .await)?;
        Ok(rows
            .into_iter()
            .map(Delivery::try_from)
            .collect::<Result<_, _>>()?)
    }

    /// Returns at most `limit` endpoints with due messages, longest wait first, without paused endpoints. Only the sender may
    /// call this.
    pub(crate) async fn list_due_endpoints(
        &self,
        now: OffsetDateTime,
        limit: usize,
    ) -> Result<Vec<(Tenant, Uuid)>, Error> {
        let rows: Vec<(String, Uuid)> = on!(&self.db, |pool| sqlx::query_as(DUE_ENDPOINTS)
            .bind(Instant(now))
            .bind(limit as i64)
            .bind(Instant(Delivery::latest_attempt_time(now)))
            .fetch_all(pool)
            .await)?;

        rows.into_iter()
            .map(|(tenant, endpoint)| {
                let tenant = parse_tenant("webhook_endpoints.tenant_id", &tenant)?;
                Ok((tenant, endpoint))
            })
            .collect()
    }

    /// Returns the next due messages to an endpoint, in the order of their events.
    pub(crate) async fn next_due_deliveries(
        &self,
        tenant: &Tenant,
        endpoint: Uuid,
        now: OffsetDateTime,
    ) -> Result<Vec<Delivery>, Error> {
        let rows: Vec<DeliveryRow> = on!(&self.db, |pool| sqlx::query_as(NEXT_DELIVERIES)
            .bind(tenant.as_str())
            .bind(endpoint)
            .bind(Instant(now))
            .bind(DELIVERIES_PER_READ)
            .bind(Instant(Delivery::latest_attempt_time(now)))
            .fetch_all(pool)
            .await)?;
        Ok(rows
            .into_iter()
            .map(Delivery::try_from)
            .collect::<Result<_, _>>()?)
    }
}

pub(super) async fn read_delivery(
    tx: &mut Tx,
    tenant: &Tenant,
    id: Uuid,
) -> Result<Delivery, Error> {
    const SQL: &str =
        select_deliveries!("from webhook_deliveries where tenant_id = $1 and id = $2");

    let row: Option<DeliveryRow> = on!(&mut *tx, |connection| sqlx::query_as(SQL)
        .bind(tenant.as_str())
        .bind(id)
        .fetch_optional(&mut **connection)
        .await)?;
    let row = row.ok_or(Error::DeliveryNotFound(id))?;
    Ok(row.try_into()?)
}

/// Stores a message in the given transaction, which can also store its event.
pub(super) async fn insert_delivery(
    tx: &mut Tx,
    tenant: &Tenant,
    delivery: &Delivery,
) -> Result<(), storage::Error> {
    const SQL: &str = "insert into webhook_deliveries (tenant_id, id, endpoint_id, event_id, event_sequence, kind, body,
            state, attempts, attempts_before, next_attempt_at, last_status, last_failure, created_at)
        values ($1, $2, $3, $4, $5, $6, $7, $8, 0, 0, $9, 0, $10, $11)";

    execute!(&mut *tx, |connection| sqlx::query(SQL)
        .bind(tenant.as_str())
        .bind(delivery.id)
        .bind(delivery.endpoint)
        .bind(delivery.event)
        .bind(delivery.sequence as i64)
        .bind(&delivery.kind)
        .bind(&delivery.body)
        .bind(delivery.state.as_str())
        .bind(Instant(delivery.next_attempt))
        .bind(&delivery.last_failure)
        .bind(Instant(delivery.created))
        .execute(&mut **connection))?;
    Ok(())
}

/// Stores a delivery's new state, provided that the database still has `expected_attempts` as its number of attempts; returns
/// false otherwise. With `None` for `attempt_log`, the stored log stays.
pub(super) async fn update_delivery_if_unchanged(
    tx: &mut Tx,
    tenant: &Tenant,
    delivery: &Delivery,
    expected_attempts: u32,
    attempt_log: Option<&[LoggedAttempt]>,
) -> Result<bool, storage::Error> {
    const SQL: &str = "update webhook_deliveries
        set state = $3, attempts = $4, attempts_before = $5, next_attempt_at = $6, last_status = $7,
            last_failure = $8, attempt_log = coalesce($10, attempt_log)
        where tenant_id = $1 and id = $2 and attempts = $9";

    let rows = execute!(&mut *tx, |connection| sqlx::query(SQL)
        .bind(tenant.as_str())
        .bind(delivery.id)
        .bind(delivery.state.as_str())
        .bind(i64::from(delivery.attempts))
        .bind(i64::from(delivery.attempts_before))
        .bind(Instant(delivery.next_attempt))
        .bind(i64::from(delivery.last_status))
        .bind(&delivery.last_failure)
        .bind(i64::from(expected_attempts))
        .bind(attempt_log.map(Json))
        .execute(&mut **connection))?;
    Ok(rows == 1)
}

#[cfg(test)]
mod tests {
    use time::Duration;
    use tongguan_storage::Database;
    use tongguan_testkit::noon;
    use tongguan_vocabulary::Ids;

    use super::*;
    use crate::events::domain::{DeliveryAttempt, Endpoint, Event};
    use crate::events::wire::webhooks::webhook_body;

    tongguan_testkit::on_every_database! { crate::migrations(); retry_after_pauses_every_delivery_to_the_endpoint }

    /// The query plan is SQLite's, because PostgreSQL chooses by the size of the table.
    #[tokio::test]
    async fn queries_for_pending_deliveries_use_the_database_index() {
        let Database::Sqlite(pool) =
            tongguan_testkit::databases::sqlite(&crate::migrations()).await
        else {
            return;
        };
        for sql in [DUE_ENDPOINTS, NEXT_DELIVERIES] {
            let explain = sqlx::AssertSqlSafe(format!("explain query plan {sql}"));
            let plan: Vec<(i64, i64, i64, String)> =
                sqlx::query_as(explain).fetch_all(&pool).await.unwrap();
            let searches = plan.iter().filter(|step| step.3.starts_with("SEARCH "));
            let (own, other): (Vec<_>, Vec<_>) =
                searches.partition(|step| step.3.contains(" webhook_deliveries_waiting "));
            assert!(!own.is_empty() && other.is_empty(), "{plan:?}");
        }
    }

    async fn retry_after_pauses_every_delivery_to_the_endpoint(db: Database) {
        let store = EventStore::new(db, Ids::default(), webhook_body);
        let tenant = "acme".parse().unwrap();
        let request = IdempotentRequest::new(&tenant, "Test", "", b"", noon());
        let endpoint = Endpoint {
            id: Uuid::from_u128(1),
            url: String::new(),
            kind_prefixes: Vec::new(),
            note: String::new(),
            state: EndpointState::Active,
            sees_vins: false,
            signatures: Vec::new(),
            keys: Vec::new(),
            delivered_through: 0,
            failing_since: None,
            not_before: None,
            created: noon(),
            owner: crate::events::domain::EventReader::Tenant,
            created_by: String::new(),
        };

        store
            .create_endpoint(&request, &tenant, &endpoint)
            .await
            .unwrap();
        store.ensure_event_log(&tenant, noon()).await.unwrap();
        const LOG: &str = "update event_logs set last_sequence = 9";

        execute!(&store.db, |pool| sqlx::query(LOG).execute(pool)).unwrap();

        let message = |number| {
            let id = Uuid::from_u128(number);
            let event = Event::for_test_delivery(id, endpoint.id, noon());
            let sequence = number as u64;
            let test = Delivery::for_event(&event, id, endpoint.id, String::new(), noon());
            Delivery { sequence, ..test }
        };
        let send = async |number| {
            store
                .insert_test_delivery(&request, &tenant, &message(number), "wang")
                .await
                .unwrap();
        };
        let waiting = async |at| {
            let waiting = store.measure_delivery_backlog(at).await.unwrap();
            (waiting.due, waiting.lag)
        };
        let due = async |at| -> Vec<u128> {
            if store.list_due_endpoints(at, 9).await.unwrap().is_empty() {
                return Vec::new();
            }
            let next = store.next_due_deliveries(&tenant, endpoint.id, at).await;
            next.unwrap()
                .iter()
                .map(|delivery| delivery.id.as_u128())
                .collect()
        };

        for number in 1..=3 {
            send(number).await;
        }

        let busy = DeliveryAttempt {
            status: 429,
            failure: "answered 429".into(),
            retry_after: Some(Duration::HOUR),
            response: String::new(),
        };
        store
            .store_delivery_attempt(&tenant, &message(1), &busy, noon())
            .await
            .unwrap();

        let early = noon() + Duration::minutes(59);
        assert!(due(early).await.is_empty());
        assert_eq!(waiting(early).await, (0, 0), "it alarms nobody");
        assert_eq!(waiting(noon() + Duration::HOUR).await, (3, 9));
        assert_eq!(
            due(noon() + Duration::HOUR).await,
            [1, 2, 3],
            "and none overtakes another"
        );

        send(4).await;
        assert_eq!(due(noon()).await, [2, 3, 4], "a test by hand ends the wait");
    }
}
