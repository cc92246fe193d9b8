//! Asks the clock guard which time can be trusted.

use time::OffsetDateTime;
use tongguan_storage::{self as storage, Result};
use tongguan_vocabulary::ClockOffset;

use super::CaseStore;
use crate::domain::cases::calendar::GuardedTime;

impl CaseStore {
    /// Adds to the machine's time the one by which cases end.
    pub(crate) async fn guard_time(&self, now: OffsetDateTime) -> Result<GuardedTime> {
        if ClockOffset::current() != ClockOffset::NONE {
            return Ok(GuardedTime::unguarded(now));
        }
        let trusted = storage::clock_guard::trusted_time(&self.db, now).await?;
        Ok(GuardedTime { now, trusted })
    }
}
