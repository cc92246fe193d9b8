//! SQL for the metrics of waiting webhook messages.

use time::OffsetDateTime;
use tongguan_storage::marks::Mark;
use tongguan_storage::{Instant, on};

use super::EventStore;
use crate::Error;

/// Due messages of all tenants that are not sent yet. Those to paused receivers do not count, because they delay nobody else.
pub(crate) struct DeliveryBacklog {
    pub(crate) due: u64,
    /// Largest backlog of a log: the events from the oldest that waits for an endpoint to the last.
    pub(crate) lag: u64,
}

impl EventStore {
    /// Counts the messages that wait to be sent, and how far the slowest endpoint is behind its log.
    pub(crate) async fn measure_delivery_backlog(
        &self,
        now: OffsetDateTime,
    ) -> Result<DeliveryBacklog, Error> {
        // A test event is not in the log. The numbers that the log has leapt over do not count.
        const SQL: &str = "select count(d.id),
                max(case
                    when d.event_sequence <= 0 then null
                    when d.event_sequence <= $2 and l.last_sequence > $2 then l.last_sequence - $2 + 1
                    else l.last_sequence - d.event_sequence + 1 end)
            from webhook_deliveries d
            join webhook_endpoints e on e.tenant_id = d.tenant_id and e.id = d.endpoint_id
            left join event_logs l on l.tenant_id = d.tenant_id
            where d.state = 'pending'
              and d.next_attempt_at <= $1
              and e.state <> 'deleted'
              and (e.not_before is null or e.not_before <= $1)";

        let last_skipped = Mark::LostEventNumbers.read(&self.db).await?;
        let (due, lag): (i64, Option<i64>) = on!(&self.db, |pool| sqlx::query_as(SQL)
            .bind(Instant(now))
            .bind(last_skipped)
            .fetch_one(pool)
            .await)?;

        Ok(DeliveryBacklog {
            due: due as u64,
            lag: lag.unwrap_or_default() as u64,
        })
    }
}
