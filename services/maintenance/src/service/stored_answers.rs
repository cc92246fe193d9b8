//! Tells our other services what is stored about vehicles. Nothing here asks a source.

use std::sync::Arc;

use tongguan_access::Caller;
use tongguan_rpc::PageToken;
use tongguan_vocabulary::{StreamCursor, Vin};

use super::history_cache::AssembledHistory;
use super::{LookupResult, Service};
use crate::domain::lookup::LookupRequest;
use crate::error::Error;

impl Service {
    /// The content ids of the answers about each vehicle, in order.
    pub(crate) async fn find_content_ids(
        &self,
        caller: &Caller,
        vins: &[Vin],
    ) -> Result<Vec<Vec<String>>, Error> {
        let answers = self.store.find_answer_ids(&caller.tenant, vins).await?;
        Ok(answers
            .into_iter()
            .map(|ids| ids.into_keys().collect())
            .collect())
    }

    /// One history for each answer about a vehicle that the caller does not know, the oldest first.
    pub(crate) async fn read_stored_histories(
        &self,
        caller: &Caller,
        request: &LookupRequest,
        known_content_ids: &[String],
    ) -> Result<Vec<LookupResult>, Error> {
        let tenant = &caller.tenant;
        let stored = self.store.find_answer_ids(tenant, &[request.vin]).await?;
        let ids: Vec<_> = stored
            .into_iter()
            .flatten()
            .filter(|(content_id, _)| !known_content_ids.contains(content_id))
            .map(|(_, id)| id)
            .collect();

        let now = self.now();
        let today = self.clock_and_ids.clock.today_in_china();
        let answers = self.store.read_answers(tenant, &ids).await?;
        Ok(answers
            .into_iter()
            .map(|answer| {
                let sources = vec![self.fetcher.attach_freshness(Arc::new(answer), None)];
                let view = AssembledHistory::new(request.vin, sources, &request.known, now, today);
                LookupResult {
                    request: request.clone(),
                    view: Arc::new(view),
                    recalls: None,
                    cached: true,
                    details: false,
                    now,
                }
            })
            .collect())
    }

    /// The VINs of the next answers with new records, each with the cursor that resumes after it.
    pub(crate) async fn read_answer_events(
        &self,
        caller: &Caller,
        cursor: &StreamCursor,
    ) -> Result<Vec<(StreamCursor, String)>, Error> {
        let tenant = &caller.tenant;
        let tokens = PageToken::for_query(&[tenant.as_str(), "WatchAnswers"]);

        let after = tokens.decode_position(cursor)?;
        let events = self.store.read_answer_events(tenant, after).await?;
        Ok(events
            .into_iter()
            .map(|(position, vin)| (tokens.encode_position(position), vin))
            .collect())
    }

    /// True if a loss of this service's data is not acknowledged.
    pub(crate) async fn has_lost_data(&self) -> Result<bool, Error> {
        Ok(self.store.has_lost_data().await?)
    }
}
