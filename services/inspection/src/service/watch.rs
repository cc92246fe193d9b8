//! Reads events about inspections and bodies, in the order of commits.

use std::sync::Arc;

use tongguan_rpc::PageToken;
use tongguan_storage::outbox;
use tongguan_vocabulary::StreamCursor;
use uuid::Uuid;

use super::CallerWithToken;
use super::rights::Rights;
use crate::error::Error;
use crate::store::{STREAM, Store};

/// How often the service looks for new events, for all watchers together.
pub(crate) const POLL_INTERVAL: std::time::Duration = std::time::Duration::from_millis(250);
/// Events read at once.
const PAGE_SIZE: u32 = 256;

/// Reads the events that a caller may see.
pub(crate) struct Events {
    pub(super) store: Store,
    pub(super) rights: Arc<Rights>,
}

impl Events {
    /// True if a loss of this service's data is not acknowledged.
    pub(crate) async fn has_lost_data(&self) -> Result<bool, Error> {
        Ok(self.store.has_lost_data().await?)
    }

    /// Reads the next events that the reader may see after `cursor`, each with the cursor that resumes after it. Empty
    /// only if the reader has seen all.
    pub(crate) async fn read_events(
        &self,
        reader: &CallerWithToken,
        cursor: &StreamCursor,
    ) -> Result<Vec<(StreamCursor, outbox::StoredEvent)>, Error> {
        let tenant = &reader.caller.tenant;
        let tokens = PageToken::for_query(&[tenant.as_str(), "WatchInspections"]);
        let mut position = tokens.decode_position(cursor)?;

        loop {
            let events =
                outbox::read_following(&self.store.db, tenant, STREAM, position, PAGE_SIZE).await?;
            let Some(last) = events.last() else {
                return Ok(Vec::new());
            };
            position = last.position();

            let visible = self.retain_visible_events(reader, events).await?;
            if !visible.is_empty() {
                return Ok(visible
                    .into_iter()
                    .map(|event| (tokens.encode_position(event.position()), event))
                    .collect());
            }
        }
    }

    /// Removes the events about inspections that the reader may not see. Events about bodies are for the whole tenant.
    async fn retain_visible_events(
        &self,
        reader: &CallerWithToken,
        mut events: Vec<outbox::StoredEvent>,
    ) -> Result<Vec<outbox::StoredEvent>, Error> {
        if reader.restricted_to_organisation().is_none() {
            return Ok(events);
        }

        // An event's `aggregate` is the id of the inspection or body that it is about.
        let subjects: Vec<Uuid> = events
            .iter()
            .flat_map(|event| event.aggregate.parse())
            .collect();
        let visible = self
            .rights
            .find_listed_inspections(reader, &subjects)
            .await?;

        events
            .retain(|event| event.kind.starts_with("BODY_") || visible.contains(&event.aggregate));
        Ok(events)
    }
}
