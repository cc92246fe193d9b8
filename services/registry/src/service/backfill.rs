//! Brings vehicles that an earlier release stored into the register of bans, beside the daily work.
//!
//! The work never ends, because a replica of the release before may still write while replicas are replaced.

use std::time::Duration;

use super::Service;
use crate::error::Error;
use crate::store::BackfillStep;

/// Pause after a round.
const INTERVAL: Duration = Duration::from_secs(30);

impl Service {
    /// Creates the bans and identifier hashes of vehicles that an earlier release stored, at intervals, until the process
    /// stops.
    pub(crate) async fn backfill_bans_periodically(self) {
        let stopping = self.tasks.stopping();
        let rounds = async {
            while !stopping.is_cancelled() {
                match self.backfill_pending_vehicles().await {
                    Ok(0) => {}
                    Ok(vehicles) => tracing::info!(
                        vehicles,
                        "the register of bars now covers all vehicles of earlier releases"
                    ),
                    Err(error) => tracing::warn!(
                        %error,
                        "vehicles of earlier releases could not be checked for bars; the next round tries again"
                    ),
                }
                tokio::time::sleep(INTERVAL).await;
            }
        };
        stopping.run_until_cancelled(rounds).await;
    }

    /// Runs steps until no vehicle is left; returns the number of vehicles.
    async fn backfill_pending_vehicles(&self) -> Result<usize, Error> {
        let mut total = 0;
        loop {
            let step = BackfillStep {
                authorities: self.authorities.to_vec(),
                at: self.clock_and_ids.clock.now(),
            };
            match self.store.run_backfill_step(step).await? {
                0 => return Ok(total),
                vehicles => total += vehicles,
            }
        }
    }
}
