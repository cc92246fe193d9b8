//! Tracks deregistration after the exit: the deadline of two months, and how well an exporter meets it.

use serde::{Deserialize, Serialize};
use time::{Date, Duration, OffsetDateTime, Time, UtcOffset};
use tongguan_vocabulary::{CHINA_OFFSET, add_months};

/// Recorded exit of a vehicle.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct VehicleExit {
    /// Day of export clearance.
    pub date: Date,
    /// Number of the export declaration.
    pub declaration: String,
    /// Exit port.
    pub port: String,
}

/// Last day for the deregistration: within two months after export clearance (注销登记).
pub fn deregistration_deadline(exit: Date) -> Date {
    add_months(exit, 2)
}

/// The hour in China at which reminders go out.
const REMINDER_TIME: Time = time::macros::time!(09:00);

/// Time of the next reminder after `after`: `days_before` the deadline, and once on the day after it. `None` after the last
/// reminder.
pub fn next_reminder_time(
    deadline: Date,
    days_before: &[u16],
    after: OffsetDateTime,
) -> Option<OffsetDateTime> {
    let days_before_deadline = days_before
        .iter()
        .map(|days| deadline.saturating_sub(Duration::days(i64::from(*days))));
    let day_after_deadline = deadline.saturating_add(Duration::DAY);

    days_before_deadline
        .chain([day_after_deadline])
        .map(|day| day.with_time(REMINDER_TIME).assume_offset(CHINA_OFFSET))
        .map(|china_time| china_time.to_offset(UtcOffset::UTC))
        .filter(|reminder| *reminder > after)
        .min()
}

/// The event kind and the text of a reminder to deregister an exported car: due or overdue, depending on `today`.
pub fn describe_reminder(deadline: Date, today: Date) -> (&'static str, String) {
    let days_left = (deadline - today).whole_days();
    if days_left < 0 {
        (
            "DEREGISTRATION_OVERDUE",
            format!(
                "the deregistration was due by {deadline}, {} days ago",
                -days_left
            ),
        )
    } else {
        (
            "DEREGISTRATION_DUE",
            format!("{days_left} days are left to deregister the vehicle, by {deadline}"),
        )
    }
}

/// How many of an exporter's exported cars were deregistered in China in time, late, or not yet.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct DeregistrationScore {
    /// Not deregistered yet.
    pub open: u64,
    /// Not deregistered, and past the deadline. Included in `open`.
    pub overdue: u64,
    /// Deregistered in time.
    pub closed_in_time: u64,
    /// Deregistered late.
    pub closed_late: u64,
}

impl DeregistrationScore {
    /// Share of due movements that were deregistered in time, 0 to 100; `None` if none is due.
    pub fn on_time_percentage(self) -> Option<f64> {
        let due = self.overdue + self.closed_in_time + self.closed_late;
        (due > 0).then(|| self.closed_in_time as f64 * 100.0 / due as f64)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use time::macros::date;
    use tongguan_vocabulary::day_in_china;

    #[test]
    fn deregistration_deadline_is_two_months_clamped_to_the_month_end() {
        assert_eq!(
            deregistration_deadline(date!(2026 - 03 - 15)),
            date!(2026 - 05 - 15)
        );
        assert_eq!(
            deregistration_deadline(date!(2026 - 12 - 31)),
            date!(2027 - 02 - 28)
        );
        assert_eq!(
            deregistration_deadline(date!(2027 - 12 - 30)),
            date!(2028 - 02 - 29)
        );
    }

    #[test]
    fn reminders_come_before_the_last_day_and_once_after_it() {
        let deadline = date!(2026 - 05 - 10);
        let mut now = time::macros::datetime!(2026-03-10 04:00 UTC);
        let mut reminders = Vec::new();
        while let Some(next) = next_reminder_time(deadline, &[3, 30, 14], now) {
            let day = day_in_china(next);
            reminders.push((day, describe_reminder(deadline, day).0));
            now = next;
        }
        assert_eq!(
            reminders,
            [
                (date!(2026 - 04 - 10), "DEREGISTRATION_DUE"),
                (date!(2026 - 04 - 26), "DEREGISTRATION_DUE"),
                (date!(2026 - 05 - 07), "DEREGISTRATION_DUE"),
                (date!(2026 - 05 - 11), "DEREGISTRATION_OVERDUE"),
            ]
        );
    }

    #[test]
    fn deregistration_score_ignores_cars_not_yet_due() {
        let mut score = DeregistrationScore {
            open: 1,
            ..DeregistrationScore::default()
        };
        assert_eq!(score.on_time_percentage(), None);
        (score.overdue, score.closed_in_time, score.closed_late) = (1, 2, 1);
        assert_eq!(score.on_time_percentage(), Some(50.0));
    }
}
