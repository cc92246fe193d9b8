//! An event of a tenant's log, sealed into a hash chain and shown without personal data.

mod reader;
mod rule_changes;
mod webhook;

pub(crate) use self::reader::EventReader;
pub(crate) use self::rule_changes::{
    Announcement, RuleChange, drop_unsettled_changes, find_rule_changes,
};
pub(crate) use self::webhook::{
    Delivery, DeliveryAttempt, DeliveryState, Endpoint, EndpointState, GIVE_UP_AFTER, KeyRotation,
    LoggedAttempt, MAX_ENDPOINTS, NewEndpoint, SignatureScheme, SigningKey,
};

use serde_json::{Map, Value};
use time::{Duration, OffsetDateTime, UtcOffset};
use tongguan_vocabulary::{StreamCursor, Tenant, Vin};
use uuid::Uuid;

use crate::hash_chain::sha256_of_lines;

/// Event kinds, one per line, each with its description.
const KINDS: &str = include_str!("domain/kinds.txt");

pub(crate) fn event_kinds_with_descriptions() -> impl Iterator<Item = (&'static str, &'static str)>
{
    KINDS.lines().filter_map(|line| line.split_once('|'))
}

/// Source of the events in a log.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum EventFeed {
    Cases,
    Vehicles,
    /// The gateway's own readiness jobs. They have no stream; the transaction that ends a job also writes its event.
    Jobs,
    /// Changes of rules, which the gateway finds by polling.
    Rules,
    /// The same for tariffs and exchange rates.
    Charges,
}

impl EventFeed {
    /// The streams of other services.
    pub(crate) const STREAMS: [Self; 2] = [Self::Cases, Self::Vehicles];

    /// Name of the service that has the events.
    pub(crate) fn service(self) -> &'static str {
        match self {
            Self::Cases => "clearance",
            Self::Vehicles => "registry",
            Self::Jobs => "gateway",
            Self::Rules | Self::Charges => "destinations",
        }
    }

    /// Name in the database.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Cases => "cases",
            Self::Vehicles => "vehicles",
            Self::Jobs => "readiness_jobs",
            Self::Rules => "rules",
            Self::Charges => "charges",
        }
    }
}

/// An event as the feed delivers it.
#[derive(Debug, Clone)]
pub(crate) struct FeedEvent {
    pub(crate) feed: EventFeed,
    /// Number of the event for its subject. In a feed, subject and number identify the event.
    pub(crate) version: u64,
    pub(crate) kind: String,
    pub(crate) subject: String,
    pub(crate) at: OffsetDateTime,
    pub(crate) data: Map<String, Value>,
    /// Exporter of the case or vehicle, or the party that started the job; empty if unknown.
    pub(crate) exporter: String,
    /// Agent that works on the case or vehicle; empty if there is none, and `None` if unknown.
    pub(crate) agent: Option<String>,
    /// Resumes the feed after this event.
    pub(crate) cursor: StreamCursor,
}

impl FeedEvent {
    /// Returns the event's id, which is the same at every read of the feed (UUID version 8, RFC 9562).
    pub(crate) fn id(&self, tenant: &Tenant) -> Uuid {
        self.derive_id(tenant, &self.version.to_string())
    }

    /// The id of an event that has the number of a lost one.
    pub(crate) fn id_after_loss(&self, tenant: &Tenant) -> Uuid {
        self.derive_id(
            tenant,
            &format!("{} {}", self.version, format_rfc3339(self.at)),
        )
    }

    fn derive_id(&self, tenant: &Tenant, version: &str) -> Uuid {
        let digest = sha256_of_lines(&[tenant.as_str(), self.feed.name(), &self.subject, version]);

        let mut bytes = uuid::Bytes::default();
        bytes.copy_from_slice(&digest.as_ref()[..size_of::<uuid::Bytes>()]);
        uuid::Builder::from_custom_bytes(bytes).into_uuid()
    }
}

/// Sequence number and hash of the last event in a chain.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct ChainHead {
    pub(crate) sequence: u64,
    pub(crate) sha256: String,
}

/// Retention policy of an event log.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct RetentionPolicy {
    /// Keep events that were recorded at or after this instant; `None` keeps all.
    pub(crate) since: Option<OffsetDateTime>,
    /// Keep this many of the newest events; `None` keeps all.
    pub(crate) newest: Option<u64>,
}

impl RetentionPolicy {
    /// Returns the time before which data may be deleted. `None` means that data is kept for ever: `retention_days` is 0, or
    /// reaches back before the earliest possible date.
    pub(crate) fn oldest_time_to_keep(
        retention_days: u32,
        now: OffsetDateTime,
    ) -> Option<OffsetDateTime> {
        let retention_days = Some(retention_days).filter(|retention_days| *retention_days > 0)?;
        now.checked_sub(Duration::days(retention_days.into()))
    }
}

/// An event at its position in the log.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Event {
    pub(crate) sequence: u64,
    pub(crate) id: Uuid,
    pub(crate) kind: String,
    pub(crate) subject: String,
    pub(crate) at: OffsetDateTime,
    pub(crate) data: Map<String, Value>,
    /// As in [`FeedEvent`]. Exporter and agent decide who may read the event; readers do not see them, and the hash leaves them out.
    pub(crate) exporter: String,
    pub(crate) agent: Option<String>,
    pub(crate) previous: String,
    pub(crate) sha256: String,
}

impl Event {
    /// Creates the event that follows `head` in the chain, with a number above `last_skipped`.
    pub(crate) fn following_chain_head(
        head: &ChainHead,
        last_skipped: u64,
        id: Uuid,
        feed_event: &FeedEvent,
    ) -> Self {
        let mut event = Self {
            sequence: head.sequence.max(last_skipped) + 1,
            id,
            kind: feed_event.kind.clone(),
            subject: feed_event.subject.clone(),
            at: feed_event.at,
            data: feed_event.data.clone(),
            exporter: feed_event.exporter.clone(),
            agent: feed_event.agent.clone(),
            previous: head.sha256.clone(),
            sha256: String::new(),
        };

        event.sha256 = event.compute_hash();
        event
    }

    /// Creates a test event for an endpoint. Test events are not in the log.
    pub(crate) fn for_test_delivery(id: Uuid, endpoint: Uuid, at: OffsetDateTime) -> Self {
        Self {
            sequence: 0,
            id,
            kind: "test".to_owned(),
            subject: format!("webhooks/endpoints/{endpoint}"),
            at,
            data: Map::new(),
            exporter: String::new(),
            agent: None,
            previous: String::new(),
            sha256: String::new(),
        }
    }

    /// Returns this event as the end of the chain.
    pub(crate) fn to_chain_head(&self) -> ChainHead {
        ChainHead {
            sequence: self.sequence,
            sha256: self.sha256.clone(),
        }
    }

    /// SHA-256 over the fields in the order of the API contract, each followed by a line feed.
    pub(crate) fn compute_hash(&self) -> String {
        let digest = sha256_of_lines(&[
            &self.previous,
            &self.sequence.to_string(),
            &self.id.to_string(),
            &self.kind,
            &self.subject,
            &format_rfc3339(self.at),
            &canonical_json(&self.data),
        ]);
        hex::encode(digest)
    }

    /// Returns the event for readers who may not see VINs: only maker and model remain. The hashes still belong to the full
    /// event, so that readers can follow the links of the chain.
    pub(crate) fn with_masked_vins(mut self) -> Self {
        if let Some(vin) = self.subject.strip_prefix("vehicles/") {
            self.subject = format!("vehicles/{}", mask_vin(vin));
        }
        if let Some(Value::String(vin)) = self.data.get_mut("vin") {
            *vin = mask_vin(vin);
        }
        // Some callers have the VIN in their reference, often as somebody typed it.
        if let Some(Value::String(reference)) = self.data.get_mut("reference") {
            *reference = mask_vins_in_text(reference);
        }
        self
    }
}

/// Masks a VIN. Text that is not a VIN is hidden completely.
fn mask_vin(vin: &str) -> String {
    const VIN_LENGTH: usize = 17;

    match vin.parse::<Vin>() {
        Ok(vin) => vin.masked(),
        Err(_) => "*".repeat(VIN_LENGTH),
    }
}

/// Masks each word of a text that is a VIN, in capitals or not.
fn mask_vins_in_text(text: &str) -> String {
    // Chinese text has no space before a VIN.
    let is_separator = |letter: char| !letter.is_ascii_alphanumeric();

    text.split_inclusive(is_separator)
        .map(|part| {
            let word = part.trim_end_matches(is_separator);
            match word.to_ascii_uppercase().parse::<Vin>() {
                Ok(vin) => part.replacen(word, &vin.masked(), 1),
                Err(_) => part.to_owned(),
            }
        })
        .collect()
}

/// Formats an instant in UTC with `Z` and 0, 3 or 6 decimals, like proto3 JSON.
pub(crate) fn format_rfc3339(at: OffsetDateTime) -> String {
    const MICROS_PER_MILLI: u32 = 1_000;

    let at = at.to_offset(UtcOffset::UTC);
    let fraction = match at.microsecond() {
        0 => String::new(),
        micros if micros % MICROS_PER_MILLI == 0 => format!(".{:03}", at.millisecond()),
        micros => format!(".{micros:06}"),
    };

    format!(
        "{}T{:02}:{:02}:{:02}{fraction}Z",
        at.date(),
        at.hour(),
        at.minute(),
        at.second()
    )
}

/// Canonical JSON (RFC 8785). Our numbers are whole and our names are ASCII, so sorting by bytes is the same as sorting by
/// UTF-16.
fn canonical_json(data: &Map<String, Value>) -> String {
    let mut data = Value::Object(data.clone());
    data.sort_all_objects();
    data.to_string()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::hash_chain::GENESIS_HASH;
    use serde_json::json;

    fn feed_event(data: Value) -> FeedEvent {
        FeedEvent {
            feed: EventFeed::Vehicles,
            version: 2,
            kind: "vehicle.status_recorded".into(),
            subject: "vehicles/LSVAU2A37N2100005".into(),
            at: OffsetDateTime::from_unix_timestamp(1_772_424_000).unwrap(),
            data: data.as_object().unwrap().clone(),
            exporter: String::new(),
            agent: None,
            cursor: StreamCursor::default(),
        }
    }

    /// Returns the first event of a log.
    fn first_event(data: Value) -> Event {
        let head = ChainHead {
            sequence: 0,
            sha256: GENESIS_HASH.into(),
        };
        Event::following_chain_head(&head, 0, Uuid::nil(), &feed_event(data))
    }

    #[test]
    fn event_hash_matches_sha256sum_of_its_fields() {
        let event = first_event(json!({"version": 2, "a": "\u{8f66}"}));
        // printf '%s\n' 0000…0 1 00000000-0000-0000-0000-000000000000 vehicle.status_recorded
        //   vehicles/LSVAU2A37N2100005 2026-03-02T04:00:00Z '{"a":"车","version":2}' | sha256sum
        assert_eq!(
            event.sha256,
            "6b803a8bb927bc713de8a415a0281ee203b35f3c51d5ceb301d8ca30262da0e2"
        );

        let next = Event::following_chain_head(
            &event.to_chain_head(),
            0,
            Uuid::nil(),
            &feed_event(json!({})),
        );
        assert_eq!((next.sequence, &next.previous), (2, &event.sha256));
    }

    #[test]
    fn retention_period_longer_than_the_calendar_keeps_everything() {
        let now = OffsetDateTime::UNIX_EPOCH;
        assert_eq!(
            RetentionPolicy::oldest_time_to_keep(7, now),
            Some(now - Duration::WEEK)
        );
        assert_eq!(RetentionPolicy::oldest_time_to_keep(0, now), None);
        assert_eq!(RetentionPolicy::oldest_time_to_keep(u32::MAX, now), None);
    }

    #[test]
    fn masked_vin_keeps_maker_and_model() {
        let masked = first_event(json!({"vin": "LSVAU2A37N2100005"})).with_masked_vins();
        assert_eq!(masked.subject, "vehicles/LSVAU2A3*********");
        assert_eq!(masked.data["vin"], "LSVAU2A3*********");
    }

    #[test]
    fn vin_in_the_callers_reference_is_masked_in_upper_or_lower_case() {
        let masked = |reference: &str| {
            let event = first_event(json!({"reference": reference})).with_masked_vins();
            event.data["reference"].as_str().unwrap().to_owned()
        };

        assert_eq!(masked("LSVAU2A37N2100005"), "LSVAU2A3*********");
        assert_eq!(masked("lsvau2a37n2100005"), "LSVAU2A3*********");
        let part = "ad 7: LSVAU2A37N2100005/2";
        assert_eq!(masked(part), "ad 7: LSVAU2A3*********/2");
        assert_eq!(masked("车架号LSVAU2A37N2100005"), "车架号LSVAU2A3*********");
        assert_eq!(masked("stock-4711"), "stock-4711");
    }

    #[test]
    fn event_id_is_stable_and_differs_by_tenant_and_feed() {
        let (acme, other) = ("acme".parse().unwrap(), "other".parse().unwrap());
        let event = feed_event(json!({}));
        let case = FeedEvent {
            feed: EventFeed::Cases,
            ..event.clone()
        };

        assert_eq!(event.id(&acme), event.id(&acme));
        assert_ne!(event.id(&acme), event.id(&other));
        assert_ne!(event.id(&acme), case.id(&acme));
    }
}
