//! Steps of the worker: claims durable lookups, runs attempts, records results, and erases old data.

use std::time::Duration;

use time::OffsetDateTime;
use tongguan_storage::lease::TakeoverLimit;

use super::{MAX_WAIT, QueryOptions, Service};
use crate::domain::history::{AnswerWithFreshness, SourceResponse};
use crate::domain::lookup::LookupState;
use crate::error::Error;
use crate::store::{ClaimedLookup, ExpiredRowCounts};

impl Service {
    /// Waits for the next tick, or until a lookup is started.
    pub(crate) async fn wait_for_work(&self) {
        let tick = Duration::from_millis(self.config.worker_tick_ms.max(10));
        let _woken = tokio::time::timeout(tick, self.wake.notified()).await;
    }

    /// Claims as many due lookups as the worker runs at once, for two minutes.
    pub(crate) async fn claim_due_lookups(
        &self,
        owner: &str,
        takeovers: &mut TakeoverLimit,
    ) -> Result<Vec<ClaimedLookup>, Error> {
        let now = self.clock_and_ids.clock.now();
        let terms = takeovers.next_terms(now, time::Duration::minutes(2));
        let limit = self.worker_parallelism() as u32;
        Ok(self.store.claim_due_lookups(owner, terms, limit).await?)
    }

    /// Runs one attempt of a claimed lookup; false if the worker lost the claim meanwhile. If the consent has ended, the lookup
    /// fails, and no source is queried.
    pub(crate) async fn run_lookup_attempt(&self, claimed: &ClaimedLookup) -> Result<bool, Error> {
        let clock = &self.clock_and_ids.clock;
        let mut lookup = claimed.lookup.clone();
        let request = lookup.request.clone();

        if self.require_consent(&request).is_ok() {
            let sources = self
                .choose_sources(&request)
                .unwrap_or_else(|_| request.sources.clone());
            let options = QueryOptions {
                default_wait: MAX_WAIT,
                has_details: true,
                is_from_clearance: false,
            };
            let result = self
                .query_sources(&claimed.tenant, request, &sources, options)
                .await?;

            let history = &result.view.history;
            let failures = history
                .sources
                .iter()
                .map(AnswerWithFreshness::latest_attempt)
                .filter(|answer| !answer.outcome.is_conclusive())
                .map(|answer| SourceResponse::clone(answer))
                .collect();
            let first_wait = time::Duration::seconds(i64::from(self.config.park_s.max(1)));
            let now = clock.without_offset().now();
            lookup = lookup.updated_after_attempt(history.outcome, failures, first_wait, now);
        } else {
            lookup.state = LookupState::Failed;
        }

        lookup.updated_at = clock.now();
        let event_id = self.clock_and_ids.ids.next();
        self.store
            .save_attempt_result(claimed, &lookup, event_id)
            .await
    }

    /// Erases raw responses, parsed responses and finished lookups whose retention period has ended.
    pub(crate) async fn erase_expired_data(&self) -> Result<ExpiredRowCounts, Error> {
        let now = self.store.trusted_time(self.now()).await?;
        let days_ago = |days: u32| now - time::Duration::days(i64::from(days));
        let raw_before = days_ago(self.config.raw_days);
        let answers_before = days_ago(self.config.answer_days);
        // Records of purges are kept for one day. They only stop answers to requests that were running at the time, and no
        // request takes that long.
        Ok(self
            .store
            .erase_expired_data(raw_before, answers_before, days_ago(1))
            .await?)
    }

    pub(crate) fn now(&self) -> OffsetDateTime {
        self.clock_and_ids.clock.now()
    }

    pub(crate) fn worker_parallelism(&self) -> usize {
        self.config.worker_parallel.max(1)
    }
}
