//! Shows the machine's clock to the guard of each database, and tells the operator of a jump.

use tongguan_language::{Language, text};
use tongguan_storage::clock_guard::{self, ClockJump};
use tongguan_storage::{self as storage, Database};
use tongguan_vocabulary::{Clock, format_time_in_china};

use crate::{Role, Service};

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
