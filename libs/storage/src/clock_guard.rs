//! Notices that the machine's clock has jumped, and holds back the work that a wrong date would make irreversible.
//!
//! A serving process stores the time in each of its databases once a minute. A computer that was off for a year looks like one with
//! the wrong year, so a jump ahead stops no request. It only holds the workers that expire and delete: they ask [`trusted_time`].

use std::collections::HashMap;

use time::{Duration, OffsetDateTime};

use crate::{Database, Result, execute, on};

/// 1 January 2026. No version of this program existed before, so a clock that shows an earlier time is wrong.
pub const EARLIEST_TIME: OffsetDateTime =
    OffsetDateTime::UNIX_EPOCH.saturating_add(Duration::seconds(1_767_225_600));
/// A clock that is further ahead of the last stored time has jumped. A weekend or a week's holiday is no jump.
const MAX_STEP_AHEAD: Duration = Duration::days(10);
/// A clock that is further behind it has jumped.
const MAX_STEP_BACK: Duration = Duration::minutes(5);
/// For how much running time a jump is held and reported: a working day, in which somebody will see the date.
pub const HOLD: Duration = Duration::hours(8);
/// The most running time that one observation adds. In a longer gap, the program was not running.
const MAX_RUNNING_STEP: Duration = Duration::minutes(2);

/// A recent jump of the clock.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ClockJump {
    /// The last time before the jump.
    pub from: OffsetDateTime,
    /// The first time after it.
    pub to: OffsetDateTime,
    /// The running time for which it is still held and reported.
    pub time_left: Duration,
}

impl ClockJump {
    /// True for a jump ahead, which holds irreversible work.
    pub fn is_ahead(&self) -> bool {
        self.to > self.from
    }
}

/// The time that a database saw last, and the jump that led to it.
#[derive(Debug, Clone, Copy)]
struct ClockRecord {
    last_seen: OffsetDateTime,
    jump: Option<ClockJump>,
}

impl ClockRecord {
    fn has_jumped_at(&self, now: OffsetDateTime) -> bool {
        !(-MAX_STEP_BACK..=MAX_STEP_AHEAD).contains(&(now - self.last_seen))
    }

    /// The jump that is in force if the clock shows `now`.
    fn jump_at(&self, now: OffsetDateTime) -> Option<ClockJump> {
        if !self.has_jumped_at(now) {
            let running_time = (now - self.last_seen).clamp(Duration::ZERO, MAX_RUNNING_STEP);
            let jump = self.jump?;
            let time_left = jump.time_left - running_time;
            return time_left
                .is_positive()
                .then_some(ClockJump { time_left, ..jump });
        }

        // One wrong date may follow another, so the time before the first stays the trusted one.
        let held_since = self.jump.filter(ClockJump::is_ahead).map(|jump| jump.from);
        Some(ClockJump {
            from: held_since
                .filter(|from| now - *from > MAX_STEP_AHEAD)
                .unwrap_or(self.last_seen),
            to: now,
            time_left: HOLD,
        })
    }
}

/// Stores the machine's time. Call this before a service starts, and then once a minute. If the clock has jumped since the last
/// call, returns that step.
///
/// A time that is certainly wrong, as after a dead battery, is not stored. So its correction is no jump.
pub async fn observe(database: &Database, now: OffsetDateTime) -> Result<Option<ClockJump>> {
    if now < EARLIEST_TIME {
        return Ok(None);
    }

    let previous = read_record(database).await?;
    let jump = previous.and_then(|record| record.jump_at(now));
    write_record(
        database,
        ClockRecord {
            last_seen: now,
            jump,
        },
    )
    .await?;

    let step = |record: ClockRecord| ClockJump {
        from: record.last_seen,
        to: now,
        time_left: HOLD,
    };
    Ok(previous
        .filter(|record| record.has_jumped_at(now))
        .map(step))
}

/// The jump that is in force at `now`, also one that no process has observed yet. Writes nothing.
pub async fn find_jump(database: &Database, now: OffsetDateTime) -> Result<Option<ClockJump>> {
    let record = read_record(database).await?;
    Ok(record.and_then(|record| record.jump_at(now)))
}

/// The time by which a worker expires and deletes: `now`, or during a hold the time before the jump.
pub async fn trusted_time(database: &Database, now: OffsetDateTime) -> Result<OffsetDateTime> {
    let jump = find_jump(database, now).await?;
    Ok(jump
        .filter(ClockJump::is_ahead)
        .map_or(now, |jump| jump.from))
}

/// `None` if no time was ever stored.
async fn read_record(database: &Database) -> Result<Option<ClockRecord>> {
    const READ: &str = "select name, number from database_marks where name like 'clock%'";
    let rows: Vec<(String, i64)> =
        on!(database, |pool| sqlx::query_as(READ).fetch_all(pool).await)?;

    let marks: HashMap<String, i64> = rows.into_iter().collect();
    let read_time = |name: &str| OffsetDateTime::from_unix_timestamp(*marks.get(name)?).ok();
    let read_jump = || {
        let seconds_left = marks
            .get("clock_jump_left")
            .filter(|seconds| **seconds > 0)?;
        Some(ClockJump {
            from: read_time("clock_jump_from")?,
            to: read_time("clock_jump_to")?,
            time_left: Duration::seconds(*seconds_left),
        })
    };
    Ok(read_time("clock_seen").map(|last_seen| ClockRecord {
        last_seen,
        jump: read_jump(),
    }))
}

async fn write_record(database: &Database, record: ClockRecord) -> Result<()> {
    const WRITE: &str = "
        insert into database_marks (name, number)
        values ('clock_seen', $1), ('clock_jump_from', $2), ('clock_jump_to', $3), ('clock_jump_left', $4)
        on conflict (name) do update set number = excluded.number";

    let jump = record.jump;
    execute!(database, |pool| sqlx::query(WRITE)
        .bind(record.last_seen.unix_timestamp())
        .bind(jump.map_or(0, |jump| jump.from.unix_timestamp()))
        .bind(jump.map_or(0, |jump| jump.to.unix_timestamp()))
        .bind(jump.map_or(0, |jump| jump.time_left.whole_seconds()))
        .execute(pool))
    .map(drop)
}
