//! Deletes old events, readiness jobs and requests; the hash chain of the remaining events can still be verified.

use std::time::Duration;

use time::OffsetDateTime;
use tokio_util::sync::CancellationToken;
use tongguan_storage::clock_guard;
use tongguan_vocabulary::Clock;

use crate::Error;
use crate::events::domain::RetentionPolicy;
use crate::events::request_log::store::RequestStore;
use crate::events::store::EventStore;
use crate::readiness::store::JobStore;

/// How often old data is looked for.
const SWEEP_INTERVAL: Duration = Duration::from_mins(10);

pub(crate) struct RetentionWorker {
    pub(crate) events: EventStore,
    pub(crate) jobs: JobStore,
    pub(crate) requests: RequestStore,
    pub(crate) clock: Clock,
    pub(crate) keep_events_days: u32,
    pub(crate) keep_events: u64,
    pub(crate) keep_jobs_days: u32,
    pub(crate) keep_requests_days: u32,
}

impl RetentionWorker {
    /// Works until the process stops.
    pub(crate) async fn run(self, stopping: CancellationToken) {
        while !stopping.is_cancelled() {
            if let Err(error) = self.delete_old_events(&stopping).await {
                tracing::warn!(%error, "cannot delete old events; retrying later");
            }
            if let Err(error) = self.delete_old_jobs(&stopping).await {
                tracing::warn!(%error, "cannot delete old readiness jobs; retrying later");
            }
            if let Err(error) = self.delete_old_requests(&stopping).await {
                tracing::warn!(%error, "cannot delete old requests; retrying later");
            }

            let _stopping = tokio::time::timeout(SWEEP_INTERVAL, stopping.cancelled()).await;
        }
    }

    /// Deletes, batch by batch, the events of every tenant that are too old or exceed the maximum number. Then deletes the old
    /// event ids that were kept to detect duplicates.
    async fn delete_old_events(&self, stopping: &CancellationToken) -> Result<(), Error> {
        let policy = RetentionPolicy {
            since: self.retention_cutoff(self.keep_events_days).await?,
            newest: (self.keep_events > 0).then_some(self.keep_events),
        };
        if policy.since.is_none() && policy.newest.is_none() {
            return Ok(());
        }

        for tenant in self.events.tenants_with_event_log().await? {
            let mut deleted = 0;
            loop {
                let batch_size = self.events.prune_events(&tenant, policy).await?;
                deleted += batch_size;
                if batch_size == 0 || stopping.is_cancelled() {
                    break;
                }
            }
            if deleted > 0 {
                tracing::info!(gone = deleted, "deleted old events");
            }
        }

        if let Some(since) = policy.since {
            // Each call deletes one batch, and returns false once nothing is left.
            while !stopping.is_cancelled() && self.events.delete_old_seen_event_ids(since).await? {}
        }
        Ok(())
    }

    async fn delete_old_jobs(&self, stopping: &CancellationToken) -> Result<(), Error> {
        self.jobs.delete_ended_leases(self.clock.now()).await?;
        if let Some(before) = self.retention_cutoff(self.keep_jobs_days).await? {
            while !stopping.is_cancelled() && self.jobs.delete_old_job_rows(before).await? {}
        }
        Ok(())
    }

    async fn delete_old_requests(&self, stopping: &CancellationToken) -> Result<(), Error> {
        if let Some(before) = self.retention_cutoff(self.keep_requests_days).await? {
            while !stopping.is_cancelled() && self.requests.delete_old_requests(before).await? {}
        }
        Ok(())
    }

    async fn retention_cutoff(&self, days: u32) -> Result<Option<OffsetDateTime>, Error> {
        let now = clock_guard::trusted_time(self.events.database(), self.clock.now()).await?;
        Ok(RetentionPolicy::oldest_time_to_keep(days, now))
    }
}
