//! Webhooks: endpoints, their keys, deliveries, and when to retry or give up.

use serde::{Deserialize, Serialize};
use time::{Duration, OffsetDateTime};
use tongguan_vocabulary::{CLOCK_TOLERANCE, is_from_future, latest_credible_end};
use uuid::Uuid;

use super::{Event, EventReader};
use crate::unix_micros::to_unix_micros;

/// Maximum number of endpoints per tenant.
pub(crate) const MAX_ENDPOINTS: usize = 20;
/// Time without an accepted message after which nothing more is sent to an endpoint.
pub(crate) const GIVE_UP_AFTER: Duration = Duration::days(5);
/// Maximum pause between attempts to a failing endpoint, unless the receiver asks for a longer one.
const MAX_PAUSE: Duration = Duration::HOUR;
/// No message and no endpoint waits longer: a day, and the tenth that spreads the retries.
const MAX_WAIT: Duration = Duration::hours(27);
/// Maximum number of stored attempts per delivery.
const MAX_LOGGED_ATTEMPTS: usize = 20;
/// Seconds between attempts, as Standard Webhooks proposes. After the last attempt a delivery is dead.
const RETRY_DELAYS_SECONDS: [i64; 9] =
    [5, 300, 1_800, 7_200, 18_000, 36_000, 50_400, 72_000, 86_400];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum EndpointState {
    Active,
    Failing,
    Deleted,
}

impl EndpointState {
    /// Name in the database.
    pub(crate) fn as_str(self) -> &'static str {
        match self {
            Self::Active => "active",
            Self::Failing => "failing",
            Self::Deleted => "deleted",
        }
    }

    pub(crate) fn from_name(text: &str) -> Option<Self> {
        [Self::Active, Self::Failing, Self::Deleted]
            .into_iter()
            .find(|state| state.as_str() == text)
    }
}

/// A signature scheme of Standard Webhooks. The database stores these names with the endpoints.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum SignatureScheme {
    /// Ed25519 over the message.
    V1a,
    /// Ed25519 over the SHA-256 of the endpoint's id and the message.
    V2a,
    /// HMAC-SHA256 over the message, with the endpoint's secret.
    V1,
}

/// A signing key, both halves in base64.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct SigningKey {
    /// PKCS#8. The private half leaves the store only to sign.
    pub(crate) private: String,
    pub(crate) public: String,
    /// End of validity in Unix seconds; `None` for the newest key.
    pub(crate) until: Option<i64>,
}

/// A request for a new key.
#[derive(Debug, Clone)]
pub(crate) struct KeyRotation {
    pub(crate) endpoint: Uuid,
    /// How long the previous keys continue to sign.
    pub(crate) overlap: Duration,
    /// New signature schemes; an empty list keeps those of the endpoint.
    pub(crate) signatures: Vec<SignatureScheme>,
}

/// The requested properties of an endpoint.
pub(crate) struct NewEndpoint {
    pub(crate) url: String,
    pub(crate) kind_prefixes: Vec<String>,
    pub(crate) note: String,
    pub(crate) sees_vins: bool,
    pub(crate) signatures: Vec<SignatureScheme>,
}

/// An address that receives events.
#[derive(Clone)]
pub(crate) struct Endpoint {
    pub(crate) id: Uuid,
    pub(crate) url: String,
    pub(crate) kind_prefixes: Vec<String>,
    pub(crate) note: String,
    pub(crate) state: EndpointState,
    /// True if its creator was allowed to see VINs.
    pub(crate) sees_vins: bool,
    /// The signature schemes of each message.
    pub(crate) signatures: Vec<SignatureScheme>,
    /// Newest first.
    pub(crate) keys: Vec<SigningKey>,
    pub(crate) delivered_through: u64,
    pub(crate) failing_since: Option<OffsetDateTime>,
    /// Nothing is sent to the receiver before this time.
    pub(crate) not_before: Option<OffsetDateTime>,
    pub(crate) created: OffsetDateTime,
    /// The endpoint receives the events that its owner may read.
    pub(crate) owner: EventReader,
    /// The subject who created the endpoint or took it over; empty if it is not known.
    pub(crate) created_by: String,
}

impl SigningKey {
    /// True if the key signs at this time.
    pub(crate) fn is_active_at(&self, now: OffsetDateTime) -> bool {
        self.until.is_none_or(|until| now.unix_timestamp() < until)
    }
}

impl Endpoint {
    /// True if a new event must be sent to this endpoint: it is not older than the endpoint, the endpoint's owner may read it,
    /// and its kind is subscribed to. No prefixes means all kinds.
    pub(crate) fn should_receive(&self, event: &Event, now: OffsetDateTime) -> bool {
        let prefixes = &self.kind_prefixes;
        // The two times come from different machines, so an event that seems slightly older than the endpoint is still sent.
        // An endpoint that was created under a clock that was ahead has no known age.
        let created = if is_from_future(self.created, now) {
            OffsetDateTime::UNIX_EPOCH
        } else {
            self.created
        };
        created - event.at <= CLOCK_TOLERANCE
            && self.owner.may_read(event)
            && (prefixes.is_empty() || prefixes.iter().any(|prefix| event.kind.starts_with(prefix)))
    }

    /// Moves `failing_since` forward by the time since the last pause ended. Nothing was sent in that time, so it must not
    /// count towards giving up on the endpoint. If a manual resend cleared the pause, the count starts again.
    pub(crate) fn exclude_idle_time_from_failure_duration(&mut self, now: OffsetDateTime) {
        let failure = self.failing_since.zip(self.not_before);
        self.failing_since =
            failure.map(|(since, pause_end)| since + (now - pause_end).max(Duration::ZERO));
    }

    /// Pauses all messages to the endpoint after a failed attempt, and returns how long the endpoint has been failing. The
    /// pause lasts as long as the failure has so far, within limits, so it doubles each time. A longer `Retry-After` takes
    /// precedence.
    pub(crate) fn pause_after_failure(
        &mut self,
        attempt: &DeliveryAttempt,
        now: OffsetDateTime,
    ) -> Duration {
        let failing_since = self.failing_since.unwrap_or(now).min(now);
        self.failing_since = Some(failing_since);
        let failing_for = now - failing_since;
        let pause = failing_for.clamp(Duration::SECOND, MAX_PAUSE);
        self.not_before = Some(now + pause.max(attempt.requested_delay().unwrap_or_default()));
        failing_for
    }

    /// Returns the keys that sign at this time, newest first.
    pub(crate) fn active_keys(&self, now: OffsetDateTime) -> impl Iterator<Item = &SigningKey> {
        self.keys.iter().filter(move |key| key.is_active_at(now))
    }

    /// Adds a new key in first place. The previous keys sign for the overlap at most.
    pub(crate) fn rotate_keys(
        &mut self,
        new_key: SigningKey,
        rotation: &KeyRotation,
        now: OffsetDateTime,
    ) {
        const MAX_PREVIOUS_KEYS: usize = 4;

        if !rotation.signatures.is_empty() {
            self.signatures.clone_from(&rotation.signatures);
        }

        let overlap_end = (now + rotation.overlap).unix_timestamp();
        let mut keys = vec![new_key];
        keys.extend(
            self.active_keys(now)
                .take(MAX_PREVIOUS_KEYS)
                .cloned()
                .map(|mut key| {
                    key.until = Some(
                        key.until
                            .map_or(overlap_end, |until| until.min(overlap_end)),
                    );
                    key
                }),
        );
        self.keys = keys;
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum DeliveryState {
    Pending,
    Delivered,
    Dead,
}

impl DeliveryState {
    /// Name in the database.
    pub(crate) fn as_str(self) -> &'static str {
        match self {
            Self::Pending => "pending",
            Self::Delivered => "delivered",
            Self::Dead => "dead",
        }
    }

    pub(crate) fn from_name(text: &str) -> Option<Self> {
        [Self::Pending, Self::Delivered, Self::Dead]
            .into_iter()
            .find(|state| state.as_str() == text)
    }
}

/// One message to one endpoint.
#[derive(Debug, Clone)]
pub(crate) struct Delivery {
    pub(crate) id: Uuid,
    pub(crate) endpoint: Uuid,
    pub(crate) event: Uuid,
    /// Sequence number of the event; 0 for a test.
    pub(crate) sequence: u64,
    pub(crate) kind: String,
    pub(crate) body: String,
    pub(crate) state: DeliveryState,
    pub(crate) attempts: u32,
    /// Number of attempts before the last manual resend.
    pub(crate) attempts_before: u32,
    pub(crate) next_attempt: OffsetDateTime,
    pub(crate) last_status: u16,
    pub(crate) last_failure: String,
    pub(crate) created: OffsetDateTime,
}

/// The result of one attempt.
#[derive(Debug, Clone, Default)]
pub(crate) struct DeliveryAttempt {
    /// HTTP status; 0 if there was no response.
    pub(crate) status: u16,
    /// Reason of the failure in one phrase; empty if the message was accepted.
    pub(crate) failure: String,
    /// The delay that the receiver asked for.
    pub(crate) retry_after: Option<Duration>,
    /// The beginning of the response body.
    pub(crate) response: String,
}

/// An attempt as stored with its delivery.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct LoggedAttempt {
    /// End of the attempt, in microseconds since 1970.
    pub(crate) micros: i64,
    pub(crate) status: u16,
    pub(crate) failure: String,
    pub(crate) response: String,
}

impl DeliveryAttempt {
    pub(crate) fn is_accepted(&self) -> bool {
        (200..300).contains(&self.status)
    }

    /// Returns the delay that the receiver asked for, limited to one day.
    pub(crate) fn requested_delay(&self) -> Option<Duration> {
        self.retry_after.map(|delay| delay.min(Duration::DAY))
    }

    /// Adds the attempt to the log of its delivery, which keeps only the newest ones.
    pub(crate) fn append_to_log(&self, log: &mut Vec<LoggedAttempt>, now: OffsetDateTime) {
        log.push(LoggedAttempt {
            micros: to_unix_micros(now),
            status: self.status,
            failure: self.failure.clone(),
            response: self.response.clone(),
        });
        log.drain(..log.len().saturating_sub(MAX_LOGGED_ATTEMPTS));
    }
}

impl Delivery {
    /// An attempt or the end of a pause that is set for a later time than this was set under a clock that was ahead, and is due.
    pub(crate) fn latest_attempt_time(now: OffsetDateTime) -> OffsetDateTime {
        latest_credible_end(now, MAX_WAIT)
    }

    /// Creates the message about an event for an endpoint. The message is due at once.
    pub(crate) fn for_event(
        event: &Event,
        id: Uuid,
        endpoint: Uuid,
        body: String,
        now: OffsetDateTime,
    ) -> Self {
        Self {
            id,
            endpoint,
            event: event.id,
            sequence: event.sequence,
            kind: event.kind.clone(),
            body,
            state: DeliveryState::Pending,
            attempts: 0,
            attempts_before: 0,
            next_attempt: now,
            last_status: 0,
            last_failure: String::new(),
            created: now,
        }
    }

    /// Returns the delivery after an attempt: delivered, scheduled for its next retry, or dead once the retries are used up.
    pub(crate) fn after_attempt(mut self, attempt: &DeliveryAttempt, now: OffsetDateTime) -> Self {
        self.attempts += 1;
        self.last_status = attempt.status;
        self.last_failure.clone_from(&attempt.failure);

        let attempts_since_resend = self.attempts.saturating_sub(self.attempts_before) as usize;
        if attempt.is_accepted() {
            self.state = DeliveryState::Delivered;
        } else if let Some(delay) =
            RETRY_DELAYS_SECONDS.get(attempts_since_resend.saturating_sub(1))
        {
            // Adds up to a tenth of the delay, so that a recovered receiver does not get all messages at once. The last byte
            // of the id serves as a random number from 0 to 255.
            let jitter = i64::from(self.id.as_bytes()[15]) * delay / 2_560;
            let requested = attempt.requested_delay().unwrap_or_default();
            self.next_attempt = now + Duration::seconds(delay + jitter).max(requested);
        } else {
            self.state = DeliveryState::Dead;
        }

        self
    }

    /// Returns the delivery, scheduled for a manual resend.
    pub(crate) fn rescheduled_for_resend(mut self, now: OffsetDateTime) -> Self {
        self.state = DeliveryState::Pending;
        self.attempts_before = self.attempts;
        self.next_attempt = now;
        self
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sample_delivery() -> Delivery {
        let id = Uuid::nil();
        let now = OffsetDateTime::UNIX_EPOCH;
        Delivery::for_event(
            &Event::for_test_delivery(id, id, now),
            id,
            id,
            String::new(),
            now,
        )
    }

    fn failed_attempt(retry_after: Option<Duration>) -> DeliveryAttempt {
        DeliveryAttempt {
            status: 503,
            failure: "answered 503".into(),
            retry_after,
            ..DeliveryAttempt::default()
        }
    }

    #[test]
    fn ten_failures_dead_letter_a_delivery_and_resend_restarts_backoff() {
        let now = OffsetDateTime::UNIX_EPOCH;
        let mut message = sample_delivery();

        for pause in RETRY_DELAYS_SECONDS {
            message = message.after_attempt(&failed_attempt(None), now);
            assert_eq!(message.state, DeliveryState::Pending);
            assert_eq!(message.next_attempt, now + Duration::seconds(pause));
        }

        message = message.after_attempt(&failed_attempt(None), now);
        assert_eq!((message.state, message.attempts), (DeliveryState::Dead, 10));

        message = message
            .rescheduled_for_resend(now)
            .after_attempt(&failed_attempt(None), now);
        assert_eq!(message.state, DeliveryState::Pending);
        assert_eq!(message.next_attempt, now + Duration::seconds(5));
    }

    #[test]
    fn retry_after_is_honoured_up_to_one_day() {
        let now = OffsetDateTime::UNIX_EPOCH;
        let hour = sample_delivery().after_attempt(&failed_attempt(Some(Duration::HOUR)), now);
        assert_eq!(hour.next_attempt, now + Duration::HOUR);

        let year = sample_delivery().after_attempt(&failed_attempt(Some(Duration::days(365))), now);
        assert_eq!(year.next_attempt, now + Duration::DAY);
    }
}
