//! Shows the machine's clock to the guard of each database, and tells the operator of a jump.

use tongguan_clearance::restored::check_all_cars_again;
use tongguan_language::Language;
use tongguan_storage::clock_guard::{self, ClockJump};
use tongguan_storage::{self as storage, Database};
use tongguan_vocabulary::{Clock, format_time_in_china};

use crate::Role;
use crate::texts::text;

/// Call this before a role starts, and then once a minute. A failure stops nothing.
pub(crate) async fn observe_clock(role: Role, database: &Database, clock: &Clock) {
    if !clock.may_jump()
        && let Err(error) = handle_jump(role, database, clock).await
    {
        tracing::warn!(%error, %role, "cannot store the time");
    }
}

async fn handle_jump(role: Role, database: &Database, clock: &Clock) -> storage::Result<()> {
    let Some(jump) = clock_guard::observe(database, clock.without_offset().now()).await? else {
        return Ok(());
    };
    tracing::warn!(%role, from = %jump.from, to = %jump.to, "the clock has jumped; `tongguan doctor` says what to do");

    // What the worker has concluded from the later date may no longer hold.
    if role == Role::Clearance && !jump.is_ahead() {
        check_all_cars_again(database).await?;
    }
    Ok(())
}

/// A recent jump of the clock that one of these databases knows; one that holds work comes first.
pub(crate) async fn find_clock_jump(
    databases: &[(Role, Database)],
    clock: &Clock,
) -> Option<ClockJump> {
    let mut jumps = Vec::new();
    for (_, database) in databases {
        let jump = clock_guard::find_jump(database, clock.without_offset().now()).await;
        jumps.extend(jump.ok().flatten());
    }
    jumps.into_iter().max_by_key(ClockJump::is_ahead)
}

pub(crate) fn describe_clock_jump(jump: &ClockJump, language: Language) -> String {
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
