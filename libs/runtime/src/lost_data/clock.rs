//! Shows the machine's clock to the guard of each database, and tells the operator of a jump or an offset.

use std::ops::RangeInclusive;

use time::{Duration, OffsetDateTime};
use tongguan_language::{Language, text};
use tongguan_meters::{CLOCK_OFFSET, label};
use tongguan_rpc::LogThrottle;
use tongguan_storage::clock_guard::{self, ClockJump};
use tongguan_storage::{self as storage, Database};
use tongguan_vocabulary::{Clock, format_time_in_china};

use crate::{Role, Service};

/// Leases of workers last 30 seconds, and replicas compare them with their own clocks.
const MAX_CLOCK_OFFSET: Duration = Duration::seconds(10);

/// Reports how far the database's time lies outside the span in which this process asked for it.
pub(super) fn report_clock_offset(
    role: Role,
    asked: RangeInclusive<OffsetDateTime>,
    database_time: OffsetDateTime,
    warnings: &LogThrottle,
) {
    let ahead_by = database_time.max(*asked.start()).min(*asked.end()) - database_time;
    let seconds = ahead_by.whole_seconds();
    CLOCK_OFFSET.set(seconds.unsigned_abs(), &[label("service", role.name())]);

    if ahead_by.abs() > MAX_CLOCK_OFFSET && warnings.should_log() {
        tracing::warn!(%role, seconds_ahead = seconds, "the clock of this machine differs from that of its database; synchronise both");
    }
}

/// Call this before a role starts, and then once a minute. A failure stops nothing.
pub(crate) async fn observe_clock(service: &dyn Service, database: &Database, clock: &Clock) {
    if !clock.may_jump()
        && let Err(error) = handle_jump(service, database, clock).await
    {
        tracing::warn!(%error, role = %service.role(), "cannot store the time");
    }
}

async fn handle_jump(
    service: &dyn Service,
    database: &Database,
    clock: &Clock,
) -> storage::Result<()> {
    let Some(jump) = clock_guard::observe(database, clock.without_offset().now()).await? else {
        return Ok(());
    };
    tracing::warn!(role = %service.role(), from = %jump.from, to = %jump.to, "the clock has jumped; `tongguan doctor` says what to do");

    if !jump.is_ahead() {
        service.handle_clock_set_back(database).await?;
    }
    Ok(())
}

/// A recent jump of the clock that one of these databases knows; one that holds work comes first.
pub async fn find_clock_jump(databases: &[(Role, Database)], clock: &Clock) -> Option<ClockJump> {
    let mut jumps = Vec::new();
    for (_, database) in databases {
        let jump = clock_guard::find_jump(database, clock.without_offset().now()).await;
        jumps.extend(jump.ok().flatten());
    }
    jumps.into_iter().max_by_key(ClockJump::is_ahead)
}

/// Says what happened, and what to do.
pub fn describe_clock_jump(jump: &ClockJump, language: Language) -> String {
    let [from, to] = [jump.from, jump.to].map(format_time_in_china);
    if jump.is_ahead() {
        let hours = jump.time_left.unsigned_abs().as_secs().div_ceil(3_600);
        text!(
            language,
            "cli-recovery-clock-ahead",
            from = from,
            to = to,
            hours = hours.to_string()
        )
    } else {
        text!(language, "cli-recovery-clock-back", from = from, to = to)
    }
}

#[cfg(test)]
mod tests {
    use tongguan_testkit::log::Log;

    use super::*;

    #[test]
    fn skewed_clock_is_named_but_a_slow_commit_is_not() {
        let database_time = OffsetDateTime::UNIX_EPOCH;
        let report = |asked_after: i64, answered_after: i64| {
            let [from, until] = [asked_after, answered_after]
                .map(|seconds| database_time + Duration::seconds(seconds));
            let log = Log::default();
            tracing::subscriber::with_default(log.clone(), || {
                report_clock_offset(
                    Role::Clearance,
                    from..=until,
                    database_time,
                    &LogThrottle::default(),
                );
            });
            log.take()
        };

        assert!(report(180, 181).contains("180"));
        assert!(report(-181, -180).contains("-180"));
        assert_eq!(report(0, 19), "");
    }
}
