//! China's working days: Monday to Friday without the public holidays, plus the weekend days that are worked in exchange.
//!
//! The State Council's General Office announces each year in the November before: 国办发明电〔2025〕7号 for 2026 and
//! 国办发明电〔2026〕10号 for 2027. The days are taken from public transcriptions of these notices; those of 2027 from
//! <https://github.com/NateScarlet/holiday-cn/blob/a91748e8d6dd21ede3728a2f5bbb16e3a30daf6e/2027.json>.

use time::macros::date;
use time::{Date, Weekday};

/// The last day of the table. After it, only weekends count as days off.
pub const HOLIDAYS_KNOWN_UNTIL: Date = date!(2027 - 12 - 31);

/// First and last day of each holiday.
const HOLIDAYS: [(Date, Date); 14] = [
    (date!(2026 - 01 - 01), date!(2026 - 01 - 03)),
    (date!(2026 - 02 - 15), date!(2026 - 02 - 23)),
    (date!(2026 - 04 - 04), date!(2026 - 04 - 06)),
    (date!(2026 - 05 - 01), date!(2026 - 05 - 05)),
    (date!(2026 - 06 - 19), date!(2026 - 06 - 21)),
    (date!(2026 - 09 - 25), date!(2026 - 09 - 27)),
    (date!(2026 - 10 - 01), date!(2026 - 10 - 07)),
    (date!(2027 - 01 - 01), date!(2027 - 01 - 03)),
    (date!(2027 - 02 - 05), date!(2027 - 02 - 13)),
    (date!(2027 - 04 - 03), date!(2027 - 04 - 05)),
    (date!(2027 - 05 - 01), date!(2027 - 05 - 05)),
    (date!(2027 - 06 - 09), date!(2027 - 06 - 09)),
    (date!(2027 - 09 - 15), date!(2027 - 09 - 15)),
    (date!(2027 - 10 - 01), date!(2027 - 10 - 07)),
];

/// Saturdays and Sundays on which offices work (调休).
const WORKED_WEEKEND_DAYS: [Date; 11] = [
    date!(2026 - 01 - 04),
    date!(2026 - 02 - 14),
    date!(2026 - 02 - 28),
    date!(2026 - 05 - 09),
    date!(2026 - 09 - 20),
    date!(2026 - 10 - 10),
    date!(2027 - 01 - 31),
    date!(2027 - 02 - 14),
    date!(2027 - 05 - 08),
    date!(2027 - 09 - 26),
    date!(2027 - 10 - 09),
];

fn is_working_day(day: Date) -> bool {
    if matches!(day.weekday(), Weekday::Saturday | Weekday::Sunday) {
        return WORKED_WEEKEND_DAYS.contains(&day);
    }
    !HOLIDAYS
        .iter()
        .any(|(first, last)| (*first..=*last).contains(&day))
}

/// The working day on which a period of `count` working days ends. As in Chinese law, `start` itself is not counted.
pub(crate) fn end_of_working_days(start: Date, count: usize) -> Date {
    std::iter::successors(start.next_day(), |day| day.next_day())
        .filter(|day| is_working_day(*day))
        .take(count)
        .last()
        .unwrap_or(start)
}

/// The last working day up to and including `end`.
pub(crate) fn last_working_day(end: Date) -> Date {
    latest_start_of_working_days(end, 0)
}

/// The last working day on which a period of `count` working days can start, so that it ends by `end`.
pub(crate) fn latest_start_of_working_days(end: Date, count: usize) -> Date {
    std::iter::successors(Some(end), |day| day.previous_day())
        .filter(|day| is_working_day(*day))
        .nth(count)
        .unwrap_or(end)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn period_skips_spring_festival_and_counts_the_sunday_that_is_worked() {
        let wednesday = date!(2027 - 02 - 03);

        let end = end_of_working_days(wednesday, 3);

        // 4, 14 and 15 February are the three working days.
        assert_eq!(end, date!(2027 - 02 - 15));
        assert_eq!(latest_start_of_working_days(end, 3), wednesday);
    }

    #[test]
    fn period_that_must_end_on_a_day_off_ends_on_the_working_day_before() {
        let national_day = date!(2026 - 10 - 03);

        // 28, 29 and 30 September follow the Mid-Autumn holiday.
        let start = latest_start_of_working_days(national_day, 3);

        assert_eq!(start, date!(2026 - 09 - 24));
    }

    #[test]
    fn table_ends_where_it_says_and_exchanges_only_weekend_days() {
        let (_, last_holiday) = HOLIDAYS[HOLIDAYS.len() - 1];
        assert_eq!(last_holiday.year(), HOLIDAYS_KNOWN_UNTIL.year());

        for day in WORKED_WEEKEND_DAYS {
            let is_weekend = matches!(day.weekday(), Weekday::Saturday | Weekday::Sunday);
            assert!(is_weekend, "{day}");
        }
    }
}
