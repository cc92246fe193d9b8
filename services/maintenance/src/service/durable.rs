//! Steps of the worker: claims durable lookups, runs attempts, records results, and erases old data.

use std::time::Duration;

use time::OffsetDateTime;

use super::{LONGEST_WAIT, Service};
use crate::domain::history::{Answer, SourceAnswer};
use crate::domain::lookup::State;
use crate::error::Error;
use crate::store::{Claimed, Erased};

impl Service {
    /// Waits for the next tick, or until a lookup is started.
    pub(crate) async fn idle(&self) {
        let tick = Duration::from_millis(self.config.worker_tick_ms.max(10));
        let _woken = tokio::time::timeout(tick, self.wake.notified()).await;
    }

    pub(crate) async fn claim(&self, owner: &str) -> Result<Vec<Claimed>, Error> {
        let now = self.world.clock.now();
        let lease = now + time::Duration::minutes(2);
        let most = self.parallel() as u32;
        Ok(self.store.claim(owner, now, lease, most).await?)
    }

    /// Runs one attempt of a claimed lookup; false if the worker lost the claim meanwhile. If the consent has ended, the lookup
    /// fails, and no source is queried.
    pub(crate) async fn attempt(&self, claimed: &Claimed) -> Result<bool, Error> {
        let (mut lookup, clock) = (claimed.lookup.clone(), &self.world.clock);
        let request = lookup.request.clone();
        if self.permitted(&request).is_ok() {
            let sources = self
                .choose(&request)
                .unwrap_or_else(|_| request.sources.clone());
            let result = self
                .gather(&claimed.tenant, request, &sources, LONGEST_WAIT, true)
                .await?;
            let history = &result.view.history;
            let newest = history.sources.iter().map(SourceAnswer::newest);
            let failures = newest.filter(|answer| !answer.outcome.is_answer());
            let failures = failures.map(|answer| Answer::clone(answer)).collect();
            let first = time::Duration::seconds(i64::from(self.config.park_s.max(1)));
            let now = clock.steady().now();
            lookup = lookup.after_attempt(history.outcome, failures, first, now);
        } else {
            lookup.state = State::Failed;
        }
        lookup.updated_at = clock.now();
        let event = self.world.ids.next();
        self.store.record_attempt(claimed, &lookup, event).await
    }

    pub(crate) async fn erase_old(&self) -> Result<Erased, Error> {
        let now = self.world.clock.now();
        let before = |days: u32| now - time::Duration::days(i64::from(days));
        let raw = before(self.config.raw_days);
        let whole = before(self.config.answer_days);
        // A purge matters only to requests that were running then, and no request to a source takes a day.
        Ok(self.store.erase_old(raw, whole, before(1)).await?)
    }

    pub(crate) fn now(&self) -> OffsetDateTime {
        self.world.clock.now()
    }

    pub(crate) fn parallel(&self) -> usize {
        self.config.worker_parallel.max(1)
    }
}
