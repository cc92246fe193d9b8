//! The worker for durable lookups: claims due lookups, queries sources and records results; also erases old data.

use std::sync::Arc;

use futures::StreamExt;
use tongguan_access::Access;
use tongguan_rpc::Tasks;
use tongguan_storage::lease::TakeoverLimit;

use crate::service::Service;
use crate::store::ExpiredRowCounts;

/// Starts the worker, which runs until `tasks` stop. Several processes may run one: each lookup has one claim at a time.
pub(crate) fn spawn_lookup_worker(
    service: Arc<Service>,
    owner: String,
    access: Access,
    tasks: &Tasks,
) {
    let stopping = tasks.stopping();
    tasks.spawn("maintenance lookups", async move {
        let mut last_erasure = None;
        let mut takeovers = TakeoverLimit::default();

        while stopping
            .run_until_cancelled(attempt_due_lookups(
                &service,
                &owner,
                &mut takeovers,
                &access,
            ))
            .await
            .is_some()
        {
            let now = service.now();
            service.record_metrics().await;

            if last_erasure
                .is_none_or(|last: time::OffsetDateTime| (now - last).abs() > time::Duration::HOUR)
            {
                match service.erase_expired_data().await {
                    Ok(erased) => {
                        last_erasure = Some(now);
                        log_erasure(erased);
                    }
                    // The next round tries again.
                    Err(error) => tracing::warn!(%error, "expired data could not be erased"),
                }
            }

            let _stopped = stopping.run_until_cancelled(service.wait_for_work()).await;
        }
    });
}

fn log_erasure(erased: ExpiredRowCounts) {
    if erased != ExpiredRowCounts::default() {
        let ExpiredRowCounts {
            raw,
            answers,
            lookups,
        } = erased;
        tracing::info!(raw, answers, lookups, "expired data was erased");
    }
}

/// Claims the lookups that are due, and runs one attempt of each concurrently.
async fn attempt_due_lookups(
    service: &Service,
    owner: &str,
    takeovers: &mut TakeoverLimit,
    access: &Access,
) {
    let claimed = match service.claim_due_lookups(owner, takeovers).await {
        Ok(claimed) => claimed,
        Err(error) => return tracing::warn!(%error, "due lookups could not be claimed"),
    };

    let attempts = futures::stream::iter(claimed).map(|claimed| async move {
        // The answers of a sandbox are fresh by the sandbox's own clock.
        let clock_offset = access.shift(&claimed.tenant);
        if let Err(error) = clock_offset.scope(service.run_lookup_attempt(&claimed)).await {
            // The lease expires, and a worker tries the lookup again.
            tracing::warn!(%error, lookup = %claimed.lookup.id, "a lookup attempt failed; it is retried after the lease expires");
        }
    });
    attempts
        .buffer_unordered(service.worker_parallelism())
        .collect::<()>()
        .await;
}
