//! Sends due messages: one replica works at a time, and a slow endpoint does not delay the others.

use std::collections::HashMap;
use std::time::Duration as StdDuration;

use reqwest::Response;
use reqwest::header::RETRY_AFTER;
use time::format_description::well_known::Rfc2822;
use time::{Duration, OffsetDateTime};
use tokio::task::{Id, JoinSet};
use tokio_util::sync::CancellationToken;
use tongguan_storage::{clock_guard, lease};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::{WebhookService, keys, ssrf_guard};
use crate::Error;
use crate::events::domain::{Delivery, DeliveryAttempt};
use crate::store::release_lease;

/// Maximum number of endpoints that get messages in parallel.
const MAX_PARALLEL_ENDPOINTS: usize = 64;
/// Pause for an endpoint if the database could not read or update its messages.
const ERROR_BACKOFF: StdDuration = StdDuration::from_secs(10);
/// Validity of the lease without a renewal.
const LEASE_DURATION: Duration = Duration::seconds(60);
/// How often old messages are deleted.
const PRUNE_INTERVAL: StdDuration = StdDuration::from_hours(1);
/// Maximum number of bytes kept of a response. `RESPONSE_TIMEOUT` limits the time, because a response may never end.
const MAX_RESPONSE_BYTES: usize = 1_000;
const RESPONSE_TIMEOUT: StdDuration = StdDuration::from_secs(1);
/// Name of the lease for which all replicas compete.
const LEASE_NAME: &str = "webhook-deliveries";

impl WebhookService {
    /// Sends due webhooks until the process stops, with one task for each endpoint. Interrupted messages are sent again later,
    /// and receivers recognise them by their id.
    pub(crate) async fn run_sender(self, stopping: CancellationToken) {
        let lease_owner = self.clock_and_ids.ids.next().to_string();
        // Separate tasks, because a request with an open connection must continue while the loop looks for due messages.
        let mut send_tasks = JoinSet::new();
        let mut endpoints_in_progress: HashMap<Id, (Tenant, Uuid)> = HashMap::new();
        let mut prune_ticks = tokio::time::interval(PRUNE_INTERVAL);

        while !stopping.is_cancelled() {
            let due = self
                .claim_due_endpoints(&lease_owner)
                .await
                .unwrap_or_else(|error| {
                    tracing::warn!(%error, "cannot read due webhooks; retrying");
                    Vec::new()
                });
            for target in due {
                if endpoints_in_progress.len() < MAX_PARALLEL_ENDPOINTS
                    && endpoints_in_progress
                        .values()
                        .all(|active| *active != target)
                {
                    let (tenant, endpoint) = target.clone();
                    let task = send_tasks
                        .spawn(self.clone().send_to_endpoint_or_back_off(tenant, endpoint));
                    endpoints_in_progress.insert(task.id(), target);
                }
            }

            tokio::select! {
                Some(finished) = send_tasks.join_next_with_id() => {
                    let id = finished.map_or_else(|error| error.id(), |(id, ())| id);
                    endpoints_in_progress.remove(&id);
                }
                () = self.wake.notified() => {}
                _ = prune_ticks.tick() => self.delete_old_deliveries().await,
                () = tokio::time::sleep(StdDuration::from_secs(1)) => {}
                () = stopping.cancelled() => {}
            }
        }

        // All requests stop before the lease is released, so that the next worker does not send the same messages.
        send_tasks.shutdown().await;
        let now = self.clock_and_ids.clock.now();
        release_lease(self.store.database(), LEASE_NAME, &lease_owner, now).await;
    }

    /// Deletes finished messages after the retention period. The events stay, because they form a hash chain.
    async fn delete_old_deliveries(&self) {
        let pruning = async {
            let now =
                clock_guard::trusted_time(self.store.database(), self.clock_and_ids.clock.now())
                    .await?;
            // A period longer than the calendar keeps everything.
            let before = now
                .checked_sub(self.retention)
                .unwrap_or(OffsetDateTime::UNIX_EPOCH);
            self.store.prune_deliveries(before).await
        };
        match pruning.await {
            Ok(0) => {}
            Ok(count) => tracing::info!(count, "deleted old webhook deliveries"),
            Err(error) => tracing::warn!(%error, "cannot delete old webhook deliveries"),
        }
    }

    /// Returns the endpoints with due messages, if this replica gets the lease to send them; otherwise none.
    async fn claim_due_endpoints(&self, lease_owner: &str) -> Result<Vec<(Tenant, Uuid)>, Error> {
        let now = self.clock_and_ids.clock.now();
        // Twice the limit, because the result includes endpoints that are being served.
        let due = self
            .store
            .list_due_endpoints(now, 2 * MAX_PARALLEL_ENDPOINTS)
            .await?;
        if due.is_empty() {
            return Ok(due);
        }

        let lease = lease::claim(
            self.store.database(),
            LEASE_NAME,
            lease_owner,
            now,
            LEASE_DURATION,
        )
        .await?;
        Ok(if lease.is_some() { due } else { Vec::new() })
    }

    /// Sends messages to an endpoint. After an error the task stays for a while, so that the endpoint is not tried again at once.
    async fn send_to_endpoint_or_back_off(self, tenant: Tenant, endpoint: Uuid) {
        if let Err(error) = self.send_due_deliveries(&tenant, endpoint).await {
            tracing::warn!(%error, %endpoint, "cannot read or update the deliveries of a webhook endpoint; retrying after a pause");
            tokio::time::sleep(ERROR_BACKOFF).await;
        }
    }

    /// Sends the next messages of an endpoint one after the other, until one is not accepted.
    async fn send_due_deliveries(&self, tenant: &Tenant, endpoint: Uuid) -> Result<(), Error> {
        let now = self.clock_and_ids.clock.now();
        for message in self
            .store
            .next_due_deliveries(tenant, endpoint, now)
            .await?
        {
            let attempt = self.attempt_delivery(tenant, &message).await?;
            let now = self.clock_and_ids.clock.now();
            self.store
                .store_delivery_attempt(tenant, &message, &attempt, now)
                .await?;
            if !attempt.is_accepted() {
                break;
            }
        }
        Ok(())
    }

    /// Signs a message and posts it to its endpoint once. A refusal or a network failure is a failed attempt; only the database
    /// can cause an error.
    async fn attempt_delivery(
        &self,
        tenant: &Tenant,
        message: &Delivery,
    ) -> Result<DeliveryAttempt, Error> {
        let endpoint = self.store.get_endpoint(tenant, message.endpoint).await?;
        let url = match ssrf_guard::parse_endpoint_url(&endpoint.url, self.allows_private_addresses)
        {
            Ok(url) => url,
            Err(reason) => return Ok(failed_attempt(format!("the address {reason}"))),
        };

        let now = self.clock_and_ids.clock.now();
        let id = message.event.to_string();
        let timestamp = now.unix_timestamp();
        let signatures = keys::build_signature_header(
            &self.sealer,
            endpoint.id,
            endpoint.active_keys(now),
            &endpoint.signatures,
            &format!("{id}.{timestamp}.{}", message.body),
        );
        let Some(signatures) = signatures else {
            return Ok(failed_attempt(
                "was not sent: no key of the endpoint can sign; rotate its secret",
            ));
        };

        let request = self
            .client
            .post(url)
            .header("content-type", "application/json")
            .header("webhook-id", id)
            .header("webhook-timestamp", timestamp)
            .header("webhook-signature", signatures)
            .body(message.body.clone());
        Ok(match request.send().await {
            Ok(response) => attempt_from_response(response, now).await,
            Err(error) if error.is_timeout() => failed_attempt("did not answer in time"),
            Err(error) if error.is_connect() => failed_attempt("could not be reached"),
            Err(_) => failed_attempt("the connection broke"),
        })
    }
}

async fn attempt_from_response(response: Response, now: OffsetDateTime) -> DeliveryAttempt {
    let status = response.status();
    let mut attempt = DeliveryAttempt {
        status: status.as_u16(),
        ..DeliveryAttempt::default()
    };

    if !status.is_success() {
        attempt.failure = format!("answered {}", status.as_u16());
        attempt.retry_after = response
            .headers()
            .get(RETRY_AFTER)
            .and_then(|value| parse_retry_after(value.to_str().ok()?, now));
    }

    attempt.response = read_body_prefix(response).await;
    attempt
}

fn failed_attempt(reason: impl Into<String>) -> DeliveryAttempt {
    DeliveryAttempt {
        failure: reason.into(),
        ..DeliveryAttempt::default()
    }
}

/// Reads `Retry-After`: seconds, or an instant (RFC 9110, section 10.2.3).
fn parse_retry_after(value: &str, now: OffsetDateTime) -> Option<Duration> {
    if let Ok(seconds) = value.parse::<u32>() {
        return Some(Duration::seconds(seconds.into()));
    }
    let instant = OffsetDateTime::parse(value, &Rfc2822).ok()?;
    Some((instant - now).max(Duration::ZERO))
}

/// Returns the beginning of a response body, which helps people to find the cause of a failure. No code depends on it.
async fn read_body_prefix(mut response: Response) -> String {
    let mut bytes = Vec::new();
    let read = async {
        while bytes.len() < MAX_RESPONSE_BYTES
            && let Ok(Some(chunk)) = response.chunk().await
        {
            bytes.extend_from_slice(&chunk);
        }
    };
    // The part that arrived in time is kept.
    let _in_time = tokio::time::timeout(RESPONSE_TIMEOUT, read).await;

    bytes.truncate(MAX_RESPONSE_BYTES);
    // PostgreSQL stores no NUL in text.
    String::from_utf8_lossy(&bytes).replace('\0', "\u{fffd}")
}

#[cfg(test)]
mod tests {
    use tongguan_storage::{Database, execute};
    use tongguan_testkit::noon;

    use super::*;
    use crate::events::domain::{DeliveryState, EndpointState, GIVE_UP_AFTER};
    use crate::events::webhooks::tests::webhook_fixture;

    tongguan_testkit::on_every_database! {
        crate::migrations();
        failing_endpoint_gets_exponential_backoff_whatever_its_backlog,
        pending_delivery_of_a_deleted_endpoint_is_dead_lettered,
        time_without_deliveries_does_not_count_towards_giving_up_on_an_endpoint,
        endpoint_failure_time_adds_up_across_infrequent_deliveries,
    }

    const GIVEN_UP: &str = "update webhook_deliveries set state = 'dead' where attempts > 0";

    #[test]
    fn retry_after_accepts_seconds_or_an_http_date() {
        let now = noon();
        let parse = |value| parse_retry_after(value, now);
        assert_eq!(parse("120"), Some(Duration::minutes(2)));
        // Noon in China on the same day is 04:00 in GMT.
        assert_eq!(
            parse("Mon, 02 Mar 2026 05:30:00 GMT"),
            Some(Duration::minutes(90))
        );
        assert_eq!(parse("Sun, 01 Mar 2026 05:30:00 GMT"), Some(Duration::ZERO));
        assert_eq!(parse("soon"), None);
    }

    async fn failing_endpoint_gets_exponential_backoff_whatever_its_backlog(db: Database) {
        let (webhooks, caller, endpoint) = webhook_fixture(db, 20).await;
        let clock = &webhooks.clock_and_ids.clock;

        let mut attempt_seconds = Vec::new();
        for second in 0..=100 {
            for (tenant, endpoint) in webhooks
                .store
                .list_due_endpoints(clock.now(), 9)
                .await
                .unwrap()
            {
                webhooks
                    .clone()
                    .send_to_endpoint_or_back_off(tenant, endpoint)
                    .await;
                attempt_seconds.push(second);
            }
            clock.advance(Duration::SECOND);
        }

        assert_eq!(attempt_seconds, [0, 1, 2, 4, 8, 16, 32, 64]);
        let sent = webhooks
            .list_deliveries(&caller, endpoint, None, None, 20)
            .await;
        let attempts: u32 = sent.unwrap().iter().map(|delivery| delivery.attempts).sum();
        assert_eq!(attempts, 8, "one message each time");
    }

    async fn pending_delivery_of_a_deleted_endpoint_is_dead_lettered(db: Database) {
        const DELETED: &str = "update webhook_endpoints set state = 'deleted'";
        let (mut webhooks, caller, endpoint) = webhook_fixture(db, 1).await;
        // The retention period may be longer than the calendar.
        webhooks.retention = Duration::days(u32::MAX.into());

        let store = &webhooks.store;
        let now = webhooks.clock_and_ids.clock.now();
        execute!(store.database(), |pool| sqlx::query(DELETED).execute(pool)).unwrap();
        assert!(store.list_due_endpoints(now, 9).await.unwrap().is_empty());

        webhooks.delete_old_deliveries().await;
        let dead_letters = store
            .list_deliveries(&caller.tenant, endpoint, Some(DeliveryState::Dead), None, 9)
            .await;
        assert_eq!(dead_letters.unwrap().len(), 1);
    }

    async fn time_without_deliveries_does_not_count_towards_giving_up_on_an_endpoint(db: Database) {
        let (webhooks, caller, endpoint) = webhook_fixture(db, 2).await;
        let store = &webhooks.store;
        let tenant = &caller.tenant;
        let state_after_failure = async || {
            webhooks
                .send_due_deliveries(tenant, endpoint)
                .await
                .unwrap();
            webhooks.clock_and_ids.clock.advance(GIVE_UP_AFTER);
            store.get_endpoint(tenant, endpoint).await.unwrap().state
        };

        assert_eq!(state_after_failure().await, EndpointState::Active);
        execute!(store.database(), |pool| sqlx::query(GIVEN_UP).execute(pool)).unwrap();
        // The first failure of the second message, and then the second one.
        assert_eq!(state_after_failure().await, EndpointState::Active);
        assert_eq!(state_after_failure().await, EndpointState::Failing);
    }

    async fn endpoint_failure_time_adds_up_across_infrequent_deliveries(db: Database) {
        let (webhooks, caller, endpoint) = webhook_fixture(db, 2).await;
        let store = &webhooks.store;
        let tenant = &caller.tenant;
        let state_after_days = async |days| {
            webhooks.clock_and_ids.clock.advance(Duration::days(days));
            webhooks
                .send_due_deliveries(tenant, endpoint)
                .await
                .unwrap();
            store.get_endpoint(tenant, endpoint).await.unwrap().state
        };

        // The first message fails for three days, which is all the time that a message has.
        assert_eq!(state_after_days(0).await, EndpointState::Active);
        assert_eq!(state_after_days(3).await, EndpointState::Active);
        execute!(store.database(), |pool| sqlx::query(GIVEN_UP).execute(pool)).unwrap();
        // The month without messages does not count, and the second message adds two days.
        assert_eq!(state_after_days(30).await, EndpointState::Active);
        assert_eq!(state_after_days(2).await, EndpointState::Failing);
    }
}
