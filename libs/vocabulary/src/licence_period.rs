//! How long an export licence lasts, and when to apply so that it covers a departure. Every answer takes these days from here.
//!
//! 货物出口许可证管理办法 gives the authority three working days (article 19). A licence lasts at most six months, and never past
//! 31 December (article 30).

use time::{Date, Month};

use crate::working_days::{
    HOLIDAYS_KNOWN_UNTIL, end_of_working_days, last_working_day, latest_start_of_working_days,
};
use crate::{PartialDate, add_months};

const VALIDITY_MONTHS: i32 = 6;
const WORKING_DAYS_TO_ISSUE: usize = 3;

/// Latest possible last day of a licence that is issued on this day.
pub fn latest_licence_end_date(issued: Date) -> Date {
    let year_end =
        Date::from_calendar_date(issued.year(), Month::December, 31).unwrap_or(Date::MAX);
    add_months(issued, VALIDITY_MONTHS).min(year_end)
}

/// The day by which the authority must issue a licence that is applied for on this day.
pub fn licence_due_day(application: Date) -> Date {
    end_of_working_days(application, WORKING_DAYS_TO_ISSUE)
}

/// What limits the days of an export.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct ExportLimits {
    /// The planned departure.
    pub departure: Option<PartialDate>,
    /// The destination admits the car only if it leaves by this day.
    pub ship_by: Option<Date>,
    /// China's rules allow the application only until this day.
    pub apply_by: Option<Date>,
}

impl ExportLimits {
    /// The last day on which the application is allowed and the authority works. If no working day remains, the last allowed day.
    pub fn last_day_to_apply(self, today: Date) -> Option<Date> {
        let apply_by = self.apply_by?;
        Some(
            Some(last_working_day(apply_by))
                .filter(|day| *day >= today)
                .unwrap_or(apply_by),
        )
    }
}

/// The days on which to apply for the licence of a car.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ApplicationPeriod {
    /// The first day whose licence lasts until the planned departure; `None` if today's does, or if none does.
    pub not_before: Option<Date>,
    /// The last day that the rules allow, and that leaves the authority its working days. If no day does any more, the first day
    /// that remains.
    pub last_day: Date,
    /// The end of the last licence that the car can count on, if the planned departure is later.
    pub leave_by: Option<Date>,
    /// The day by which the authority must issue the licence, if even the earliest application cannot count on it in time.
    pub late_issue: Option<Date>,
    /// True if the working days were counted beyond [`HOLIDAYS_KNOWN_UNTIL`], where only weekends are known.
    pub ignores_holidays: bool,
}

impl ApplicationPeriod {
    /// The period for a car with these limits; `None` if it has none.
    pub fn plan(today: Date, limits: ExportLimits) -> Option<Self> {
        let ExportLimits {
            departure, ship_by, ..
        } = limits;
        let last_allowed = limits.last_day_to_apply(today);

        let planned =
            departure.map(|departure| departure.first().min(ship_by.unwrap_or(Date::MAX)));
        let leave_by = last_allowed
            .filter(|day| *day >= today)
            .map(latest_licence_end_date)
            .filter(|licence_end| planned.is_some_and(|planned| *licence_end < planned));
        let not_before = planned
            .map(first_day_of_issue)
            .filter(|day| *day > today && last_allowed.is_none_or(|last| *day <= last));
        let first_day = not_before.unwrap_or(today);

        let last_day_to_ship = [departure.map(PartialDate::last), ship_by, leave_by]
            .into_iter()
            .flatten()
            .min();
        // A car whose last day has passed stays overdue.
        let in_time_to_ship = last_day_to_ship.map(|day| {
            latest_start_of_working_days(day, WORKING_DAYS_TO_ISSUE)
                .max(first_day)
                .min(day)
        });
        let last_day = in_time_to_ship.into_iter().chain(last_allowed).min()?;

        let earliest_issue = licence_due_day(first_day);
        let last_counted_day = last_day_to_ship.filter(|_| in_time_to_ship == Some(last_day));
        Some(Self {
            not_before,
            last_day,
            leave_by,
            late_issue: last_day_to_ship
                .filter(|day| earliest_issue > *day)
                .map(|_| earliest_issue),
            ignores_holidays: last_counted_day.unwrap_or(last_day) > HOLIDAYS_KNOWN_UNTIL,
        })
    }
}

/// The first day on which a licence can be issued that lasts until `departure`.
fn first_day_of_issue(departure: Date) -> Date {
    let new_year = departure.replace_ordinal(1).unwrap_or(departure);
    let half_year_earlier = add_months(departure, -VALIDITY_MONTHS).max(new_year);

    // Six months from 28 February end on 28 August, so a departure on 31 August needs a licence of March.
    if latest_licence_end_date(half_year_earlier) < departure {
        half_year_earlier.next_day().unwrap_or(departure)
    } else {
        half_year_earlier
    }
}

#[cfg(test)]
mod tests {
    use time::Duration;
    use time::macros::date;

    use super::*;

    fn period(today: Date, departure: Date) -> ApplicationPeriod {
        period_until(today, departure, None)
    }

    fn period_until(today: Date, departure: Date, apply_by: Option<Date>) -> ApplicationPeriod {
        let limits = ExportLimits {
            departure: Some(departure.into()),
            ship_by: None,
            apply_by,
        };
        ApplicationPeriod::plan(today, limits).unwrap()
    }

    #[test]
    fn period_ends_when_the_rules_stop_allowing_the_application() {
        let period = period_until(
            date!(2026 - 12 - 28),
            date!(2027 - 01 - 20),
            Some(date!(2027 - 01 - 05)),
        );

        assert_eq!(period.not_before, Some(date!(2027 - 01 - 01)));
        assert_eq!(period.last_day, date!(2027 - 01 - 05));
        assert_eq!(period.leave_by, None);
    }

    #[test]
    fn car_without_a_working_day_in_the_new_year_must_leave_in_the_old_one() {
        for apply_by in [date!(2026 - 12 - 31), date!(2027 - 01 - 02)] {
            let period = period_until(date!(2026 - 12 - 28), date!(2027 - 01 - 20), Some(apply_by));

            assert_eq!(period.not_before, None);
            assert_eq!(period.last_day, date!(2026 - 12 - 28));
            assert_eq!(period.leave_by, Some(date!(2026 - 12 - 31)));
        }
    }

    #[test]
    fn departure_in_the_new_year_waits_for_1_january() {
        let period = period(date!(2026 - 12 - 27), date!(2027 - 01 - 14));

        let expected = ApplicationPeriod {
            not_before: Some(date!(2027 - 01 - 01)),
            last_day: date!(2027 - 01 - 11),
            leave_by: None,
            late_issue: None,
            ignores_holidays: false,
        };
        assert_eq!(period, expected);
    }

    #[test]
    fn departure_right_after_the_new_year_holiday_may_come_before_its_licence() {
        let period = period(date!(2026 - 12 - 27), date!(2027 - 01 - 05));

        assert_eq!(period.last_day, date!(2027 - 01 - 01));
        assert_eq!(period.late_issue, Some(date!(2027 - 01 - 06)));
    }

    #[test]
    fn period_beyond_the_holiday_table_says_so() {
        let period = period(date!(2028 - 01 - 10), date!(2028 - 01 - 28));

        assert_eq!(period.not_before, None);
        assert_eq!(period.last_day, date!(2028 - 01 - 25));
        assert!(period.ignores_holidays);
    }

    #[test]
    fn first_day_of_issue_is_the_earliest_whose_licence_lasts() {
        for days in 0..731 {
            let departure = date!(2027 - 01 - 01) + Duration::days(days);

            let first_day = first_day_of_issue(departure);

            assert!(latest_licence_end_date(first_day) >= departure);
            assert!(latest_licence_end_date(first_day - Duration::DAY) < departure);
        }
    }
}
