//! Retries waiting cases after a clock was set back, that of the machine or of a sandbox. Their timers still use the old time.

use time::OffsetDateTime;
use tongguan_vocabulary::{ClockOffset, Tenant, is_from_future};

use super::Worker;

/// Detects clocks that were set back.
#[derive(Default)]
pub(super) struct ClockTracker {
    /// The machine's time at the last check. `None` before the first, because the clock may have changed while no process ran.
    last_check: Option<OffsetDateTime>,
    /// The sandboxes' clock offsets at the last check.
    offsets: Vec<(Tenant, ClockOffset)>,
    /// Tenants whose clock was set back, and until when to look for their cases. Work that began before may park more.
    recent: Vec<(Tenant, OffsetDateTime)>,
}

impl ClockTracker {
    /// Compares each sandbox's clock offset with that of the last check. A sandbox whose offset shrank or is gone was reset, and
    /// is remembered as such until `until`.
    fn detect_clock_resets(
        &mut self,
        current_offsets: Vec<(Tenant, ClockOffset)>,
        until: OffsetDateTime,
    ) {
        for (tenant, previous_offset) in &self.offsets {
            let current = current_offsets.iter().find(|(other, _)| other == tenant);
            let was_set_back = current.is_none_or(|(_, offset)| offset < previous_offset);
            if was_set_back {
                self.recent.push((tenant.clone(), until));
            }
        }
        self.offsets = current_offsets;
    }
}

impl Worker {
    /// Makes waiting cases due at once if their clock was set back, because their retries may lie far in the future.
    pub(super) async fn retry_waiting_cases(&self, resets: &mut ClockTracker) {
        let now = self.clock.now();
        resets.detect_clock_resets(self.peers.identity().shifts(), now + self.lease_duration());

        if resets
            .last_check
            .is_none_or(|last| is_from_future(last, now))
        {
            // After an error, the next round tries again.
            let Ok(tenants) = self.case_store.followed_tenants().await else {
                return;
            };
            resets
                .recent
                .extend(tenants.into_iter().map(|tenant| (tenant, now)));
        }
        resets.last_check = Some(now);

        for (tenant, _) in &resets.recent {
            let tenant_now = now + self.peers.identity().shift(tenant).duration();
            match self
                .queue
                .retry_waiting_cases(tenant, tenant_now, now)
                .await
            {
                Ok(0) => {}
                Ok(count) => {
                    tracing::info!(%tenant, count, "a clock was set back, so waiting cases are tried again");
                }
                Err(error) => {
                    tracing::warn!(%error, %tenant, "a clock was set back, and waiting cases could not be made due");
                }
            }
        }

        resets.recent.retain(|(_, until)| now < *until);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_clock_set_back_counts_as_a_reset() {
        let tenant: Tenant = "sandbox-a".parse().unwrap();
        let ahead = |days: i64| {
            vec![(
                tenant.clone(),
                ClockOffset::from_micros(days * 86_400_000_000),
            )]
        };
        let mut resets = ClockTracker::default();
        let now = OffsetDateTime::UNIX_EPOCH;
        for clock in [Vec::new(), ahead(1), ahead(90), ahead(90)] {
            resets.detect_clock_resets(clock, now);
            assert!(resets.recent.is_empty());
        }
        resets.detect_clock_resets(Vec::new(), now);
        assert_eq!(resets.recent, [(tenant.clone(), now)]);
    }
}
