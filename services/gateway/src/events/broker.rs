//! Publishes events to NATS JetStream.
//!
//! The stream may lose events, because the gateway can publish them again from the event log.
//! One of all replicas publishes each tenant's log in order, with the event's id as `Nats-Msg-Id`. The database stores a cursor
//! for one stream, but the newest event in the stream takes precedence. This prevents lost or repeated events after a crash of
//! the process or a restore of the broker. A recreated stream gets every event that the log still keeps. After a restore of the
//! database, old event numbers can belong to new events. The publisher then continues from the restored cursor.

pub(crate) mod login;

use std::collections::HashSet;
use std::time::Duration;

use async_nats::jetstream::Context;
use async_nats::jetstream::message::PublishMessage;
use async_nats::jetstream::stream::{
    Config as StreamConfig, Info, LastRawMessageErrorKind, RawMessageErrorKind, Stream,
};
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;
use tongguan_storage::lease;
use tongguan_vocabulary::{ClockAndIds, Tenant};

use crate::Error;
use crate::config::NatsConfig;
use crate::events::domain::{Event, EventReader};
use crate::events::store::EventStore;
use crate::events::wire::webhooks::webhook_body;
use crate::store::release_lease;

/// Events read per query.
const PAGE_SIZE: u32 = 500;
/// Validity of the lease without a renewal.
const LEASE_DURATION: time::Duration = time::Duration::seconds(60);
/// Name of the lease for which all replicas compete.
const LEASE_NAME: &str = "event-broker";
/// Pause between two sessions. Each failure in a row doubles it, up to `MAX_BACKOFF`.
const MIN_BACKOFF: Duration = Duration::from_secs(1);
const MAX_BACKOFF: Duration = Duration::from_secs(30);
/// Header with an event's sequence number in its tenant's log.
const SEQUENCE_HEADER: &str = "Tongguan-Sequence";
/// Stands between an event's id and a number, in the `Nats-Msg-Id` of an event that replaces a deleted message.
const ID_SEPARATOR: char = '/';

/// Error text if the stream has lost messages during a session.
const STREAM_REPLACED: &str = "the stream was recreated or restored";

/// Any error that ends a session, from the broker or the database.
type SessionError = async_nats::Error;

/// Copies the event log of every tenant to a NATS JetStream stream.
pub(crate) struct NatsPublisher {
    pub(crate) store: EventStore,
    pub(crate) clock_and_ids: ClockAndIds,
    pub(crate) config: NatsConfig,
    /// Signals new events of this process. Events of other replicas are found by polling each second.
    pub(crate) new_events: watch::Receiver<u64>,
}

/// An open connection to the stream, with what the publisher has learnt about the stream since it connected.
struct JetStreamSession {
    context: Context,
    stream: Stream,
    identity: String,
    /// Sequence number of the stream's last message. An event with a lower one shows that the stream was replaced.
    last_sequence: u64,
    /// Tenants whose newest event in the stream was already looked up.
    looked_up: HashSet<Tenant>,
}

impl NatsPublisher {
    /// Publishes until the process stops.
    pub(crate) async fn run(mut self, stopping: CancellationToken) {
        let owner = self.clock_and_ids.ids.next().to_string();
        let mut backoff = MIN_BACKOFF;

        while !stopping.is_cancelled() {
            let outcome = tokio::select! {
                outcome = self.publish_while_holding_lease(&owner) => outcome,
                () = stopping.cancelled() => break,
            };
            backoff = match outcome {
                Ok(()) => MIN_BACKOFF,
                Err(error) => {
                    tracing::warn!(%error, "cannot publish events to the broker; retrying from the newest event in the stream");
                    (backoff * 2).min(MAX_BACKOFF)
                }
            };
            let _stopping = tokio::time::timeout(backoff, stopping.cancelled()).await;
        }

        let now = self.clock_and_ids.clock.now();
        release_lease(self.store.database(), LEASE_NAME, &owner, now).await;
    }

    /// Publishes new events until an error occurs or another replica holds the lease.
    async fn publish_while_holding_lease(&mut self, lease_owner: &str) -> Result<(), SessionError> {
        if !self.try_claim_lease(lease_owner).await? {
            return Ok(());
        }

        for tenant in &self.config.tenants {
            self.store
                .ensure_event_log(&tenant.parse()?, self.clock_and_ids.clock.now())
                .await?;
        }

        let mut session = self.open_session().await?;
        while self.try_claim_lease(lease_owner).await? {
            let unpublished = self
                .store
                .list_tenants_with_unpublished_events(&session.identity)
                .await?;
            for (tenant, cursor) in &unpublished {
                self.publish_new_events(&mut session, lease_owner, tenant, *cursor)
                    .await?;
            }

            if unpublished.is_empty() {
                let _new_events_or_timeout =
                    tokio::time::timeout(MIN_BACKOFF, self.new_events.changed()).await;
                session.ensure_stream_is_whole().await?;
            }
        }
        Ok(())
    }

    /// Takes or renews the lease that lets one replica publish. Returns false if another replica holds it.
    async fn try_claim_lease(&self, owner: &str) -> Result<bool, Error> {
        let now = self.clock_and_ids.clock.now();
        let lease = lease::claim(
            self.store.database(),
            LEASE_NAME,
            owner,
            now,
            LEASE_DURATION,
        )
        .await?;
        Ok(lease.is_some())
    }

    async fn open_session(&self) -> Result<JetStreamSession, SessionError> {
        let context = login::connect(&self.config, &self.config.servers).await?;

        let stream_config = StreamConfig {
            name: self.config.stream.clone(),
            subjects: vec![format!("{}.>", self.config.prefix)],
            ..StreamConfig::default()
        };
        let stream = context.get_or_create_stream(stream_config).await?;

        let info = stream.cached_info();
        // The server may still map the subjects to those of the stream, so publishing goes on.
        if let Err(error) = ensure_stream_takes_prefix(&info.config, &self.config.prefix) {
            tracing::warn!(%error, "the broker may not store the events");
        }

        let identity = stream_identity(info);
        self.store
            .delete_cursors_beyond(&identity, info.state.last_sequence)
            .await?;

        Ok(JetStreamSession {
            identity,
            last_sequence: info.state.last_sequence,
            looked_up: HashSet::new(),
            context,
            stream,
        })
    }

    /// Publishes the events of a tenant's log that the stream does not have yet.
    async fn publish_new_events(
        &self,
        session: &mut JetStreamSession,
        lease_owner: &str,
        tenant: &Tenant,
        stored_cursor: u64,
    ) -> Result<(), SessionError> {
        let mut last_published = stored_cursor;

        // Once in a session, ask the stream where it ends, because the stored cursor can be behind after a crash.
        if session.looked_up.insert(tenant.clone()) {
            let subjects = format!("{}.{tenant}.>", self.config.prefix);
            if let Some((number, id)) = session.find_newest_sequence_and_id(&subjects).await? {
                last_published = if self
                    .store
                    .log_has_or_pruned_event(tenant, number, &id)
                    .await?
                {
                    number
                } else {
                    tracing::warn!(%tenant, number, "the event log lacks the newest event of the stream, probably because the database was restored; publishing again from an earlier event");
                    // A cursor behind the stream was restored with the log and is valid. Any other cannot be trusted, so the
                    // whole log is published again.
                    if stored_cursor < number {
                        stored_cursor
                    } else {
                        0
                    }
                };
            }
        }

        loop {
            let page = match self
                .store
                .list_events(tenant, &EventReader::Tenant, last_published, "", PAGE_SIZE)
                .await
            {
                // Events that were deleted before they were published are skipped.
                Err(Error::CursorPruned { oldest, .. }) => {
                    last_published = oldest;
                    continue;
                }
                page => page?,
            };

            for event in &page.events {
                self.publish_event(session, tenant, event).await?;
                last_published = event.sequence;
            }
            self.store
                .store_last_published_sequence(
                    tenant,
                    &session.identity,
                    last_published,
                    session.last_sequence,
                )
                .await?;

            if !page.has_more || !self.try_claim_lease(lease_owner).await? {
                return Ok(());
            }
        }
    }

    /// Publishes one event and waits for the acknowledgement, so that a lost event never follows a later one.
    async fn publish_event(
        &self,
        session: &mut JetStreamSession,
        tenant: &Tenant,
        event: &Event,
    ) -> Result<(), SessionError> {
        let subject = format!("{}.{tenant}.{}", self.config.prefix, event.kind);
        let message = PublishMessage::build()
            .header(SEQUENCE_HEADER, event.sequence.to_string())
            .payload(webhook_body(event, self.config.sees_vins).into());

        // `Nats-Expected-Last-Sequence` would keep the event out of a replaced stream. But older servers store that header, and a
        // stream that sources ours then drops the message.
        let mut id = event.id.to_string();
        loop {
            let message = message.clone().message_id(&id);
            let ack = session
                .context
                .send_publish(subject.clone(), message)
                .await?
                .await?;

            if ack.stream != self.config.stream {
                return Ok(());
            }
            if !ack.duplicate {
                return session.confirm_order(ack.sequence).await;
            }
            if session.has_message(ack.sequence).await? {
                return Ok(());
            }
            // The broker still remembers the id of a message that `confirm_order` deleted.
            id = format!("{}{ID_SEPARATOR}{}", event.id, ack.sequence);
        }
    }
}

/// Fails if no subject of the stream begins with the prefix, as after a change of that setting.
fn ensure_stream_takes_prefix(stream: &StreamConfig, prefix: &str) -> Result<(), SessionError> {
    let begins_with_prefix = |subject: &String| {
        let mut tokens = subject.split('.');
        for word in prefix.split('.') {
            match tokens.next() {
                Some(">") => return true,
                Some(token) if token == "*" || token == word => {}
                _ => return false,
            }
        }
        tokens.next().is_some()
    };

    if stream.subjects.iter().any(begins_with_prefix) {
        return Ok(());
    }
    let message = format!(
        "the stream {} takes only the subjects {}: add {prefix}.> to them, or change `gateway.service.nats.prefix` or `gateway.service.nats.stream`",
        stream.name,
        stream.subjects.join(", ")
    );
    Err(message.into())
}

/// Identifies a stream by name and creation time, because a recreated stream has the same name.
fn stream_identity(info: &Info) -> String {
    format!("{}@{}", info.config.name, info.created)
}

impl JetStreamSession {
    /// Fails if the stream was deleted, recreated or restored to an earlier message. Otherwise notes where it ends.
    async fn ensure_stream_is_whole(&mut self) -> Result<(), SessionError> {
        let info = self.stream.info().await?;
        if stream_identity(info) != self.identity || info.state.last_sequence < self.last_sequence {
            return Err(STREAM_REPLACED.into());
        }

        self.last_sequence = info.state.last_sequence;
        Ok(())
    }

    /// Fails if a new message went to a replaced stream, and deletes it there, because the earlier events must come first.
    async fn confirm_order(&mut self, sequence: u64) -> Result<(), SessionError> {
        // A gap is harmless if somebody else publishes to the same stream.
        let has_gap = sequence > self.last_sequence + 1;
        let is_replaced = sequence <= self.last_sequence
            || has_gap && stream_identity(self.stream.info().await?) != self.identity;
        if is_replaced {
            self.stream.delete_message(sequence).await?;
            return Err(STREAM_REPLACED.into());
        }

        self.last_sequence = sequence;
        Ok(())
    }

    async fn has_message(&self, sequence: u64) -> Result<bool, SessionError> {
        match self.stream.get_raw_message(sequence).await {
            Ok(_) => Ok(true),
            Err(error) if error.kind() == RawMessageErrorKind::NoMessageFound => Ok(false),
            Err(error) => Err(error.into()),
        }
    }

    /// Returns the sequence number and id of the newest event that the stream holds under these subjects.
    async fn find_newest_sequence_and_id(
        &self,
        subject_filter: &str,
    ) -> Result<Option<(u64, String)>, SessionError> {
        match self
            .stream
            .get_last_raw_message_by_subject(subject_filter)
            .await
        {
            Ok(message) => {
                let header = |name: &str| message.headers.get(name).map(ToString::to_string);
                let number = header(SEQUENCE_HEADER).and_then(|number| number.parse().ok());
                let id = header("Nats-Msg-Id")
                    .and_then(|id| id.split(ID_SEPARATOR).next().map(str::to_owned));
                Ok(number.zip(id))
            }
            Err(error) if error.kind() == LastRawMessageErrorKind::NoMessageFound => Ok(None),
            Err(error) => Err(error.into()),
        }
    }
}
