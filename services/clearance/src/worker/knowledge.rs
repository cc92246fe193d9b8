//! Reads what other replicas and commands have stored: the hold, the losses, the followers' confirmations and the trust bundle.
//!
//! An age is the running time of this process in which a follower's number has stood still. So no clock can falsify it, and it
//! grows neither before the start nor while the machine sleeps.

use std::collections::HashMap;
use std::time::Duration;

use tongguan_meters::KNOWLEDGE_AGE;
use tongguan_rpc::LogThrottle;

use super::Worker;
use super::follow::LEASE_RENEWAL_INTERVAL;
use crate::cases::store::follow::{FollowerRow, RULES_FEED};
use crate::certificates::knowledge::KnowledgeAges;
use crate::error::Error;

/// How often the hold and the losses are read.
const ROUND: Duration = Duration::from_secs(1);
/// How often the confirmations and the trust bundle are read.
const READING_INTERVAL: Duration = Duration::from_secs(5);

/// If the reads of one round took longer, the machine has slept.
const MAX_READING_TIME: Duration = Duration::from_mins(1);

/// The last number of one follower, and for how long it has stood still.
struct Silence {
    confirmations: i64,
    time: Duration,
}

/// The silence of each follower, by its tenant and its feed.
#[derive(Default)]
struct Silences(HashMap<(String, String), Silence>);

impl Silences {
    fn lengthen(&mut self, time: Duration) {
        for silence in self.0.values_mut() {
            silence.time += time;
        }
    }

    /// Ends the silence of the followers that have confirmed.
    fn update(&mut self, rows: Vec<FollowerRow>) {
        let mut earlier = std::mem::take(&mut self.0);
        for FollowerRow {
            tenant_id,
            feed,
            confirmations,
        } in rows
        {
            let key = (tenant_id, feed);
            let silence = earlier
                .remove(&key)
                .filter(|silence| silence.confirmations == confirmations)
                .unwrap_or(Silence {
                    confirmations,
                    time: Duration::ZERO,
                });
            self.0.insert(key, silence);
        }
    }

    /// The silences beyond the intervals at which streams and rules are confirmed.
    fn to_ages(&self, stream_interval: Duration, rules_interval: Duration) -> KnowledgeAges {
        let mut ages = KnowledgeAges::default();
        for ((tenant, feed), silence) in &self.0 {
            if feed == RULES_FEED {
                ages.rules = silence.time.saturating_sub(rules_interval);
            } else if silence.time > stream_interval
                && let Ok(tenant) = tenant.parse()
            {
                let age = ages.tenants.entry(tenant).or_default();
                *age = silence.time.saturating_sub(stream_interval).max(*age);
            }
        }
        ages
    }
}

/// Keeps the issuer's knowledge current until the process stops.
pub(crate) async fn watch_knowledge(worker: Worker) {
    let config = &worker.config;
    let knowledge = &worker.issuer.knowledge;
    let rounds_per_reading = config.fit_into_knowledge_age(READING_INTERVAL).as_secs();
    let stream_interval = config.fit_into_knowledge_age(LEASE_RENEWAL_INTERVAL)
        + Duration::from_millis(config.follow_interval_ms);
    let rules_interval = Duration::from_millis(config.pack_interval_ms);

    let mut silences = Silences::default();
    let warnings = LogThrottle::default();
    let watching = async {
        for round in 0..u64::MAX {
            let started_at = tokio::time::Instant::now();
            let mut read = knowledge.read_hold_and_losses().await.map(drop);
            if round.is_multiple_of(rounds_per_reading) {
                read = read.and(worker.read_confirmations(&mut silences).await);
                read = read.and(worker.issuer.load_newer_trust_bundle().await);
            }
            if let Err(error) = read {
                tracing::debug!(%error, "the state of the other replicas could not be read");
            }

            let ages = silences.to_ages(stream_interval, rules_interval);
            let seconds = ages.greatest().as_secs();
            knowledge.set_ages(ages);
            KNOWLEDGE_AGE.set(seconds, &[]);
            if knowledge.is_too_old() && warnings.should_log() {
                tracing::error!(
                    seconds,
                    "clearance cannot follow the registry, the inspections, the repair records or the rules, so it renews no status list"
                );
            }

            let reading_time = started_at.elapsed().min(MAX_READING_TIME);
            tokio::time::sleep(ROUND).await;
            silences.lengthen(reading_time + ROUND);
        }
    };
    worker.tasks.stopping().run_until_cancelled(watching).await;
}

impl Worker {
    async fn read_confirmations(&self, silences: &mut Silences) -> Result<(), Error> {
        let mut rows = self.queue.list_confirmations().await?;
        // A watcher of the rules that has never succeeded has no row.
        if !rows.is_empty() && rows.iter().all(|row| row.feed != RULES_FEED) {
            rows.push(FollowerRow {
                tenant_id: String::new(),
                feed: RULES_FEED.to_owned(),
                confirmations: 0,
            });
        }

        silences.update(rows);
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_follower_that_stands_still_has_an_age() {
        let minutes = Duration::from_mins;
        let rows = |of_busy: i64| {
            [("busy", of_busy), ("stuck", 7)]
                .map(|(tenant, confirmations)| FollowerRow {
                    tenant_id: tenant.to_owned(),
                    feed: "vehicles".to_owned(),
                    confirmations,
                })
                .into()
        };
        let mut silences = Silences::default();

        silences.update(rows(1));
        silences.lengthen(minutes(10));
        silences.update(rows(2));

        let ages = silences.to_ages(minutes(1), minutes(1));
        assert_eq!(
            ages.tenants,
            HashMap::from([("stuck".parse().unwrap(), minutes(9))])
        );
    }
}
