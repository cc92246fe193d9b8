//! Holds the trip against the days on which China's rules allow the application for a licence.

use time::Date;
use tongguan_api::common::v1::{MarketAnswer, Need};
use tongguan_rules::{Fact, Facts};
use tongguan_vocabulary::{
    ApplicationPeriod, ExportLimits, latest_licence_end_date, licence_due_day,
};

use crate::assume::stated_departure;
use crate::codes::{APPLY_BY, LATE_LICENCE, LEAVE_BY, read_day, remark_with_value};
use crate::dates::parse_day;
use crate::judgement::is_permitted;
use crate::market::add_uncertain_step;

/// The warning that offers an application from 1 January.
const YEAR_END_RULE: &str = "CN-LIC-8";

/// The last day on which the authority takes the application that China's answer allows; `None` if it sets no such limit.
pub(crate) fn last_day_to_apply(answer: &MarketAnswer, today: Date) -> Option<Date> {
    let limits = ExportLimits {
        apply_by: parse_day(&answer.until)
            .filter(|_| answer.until_event == Fact::ApplicationDate.name()),
        ..ExportLimits::default()
    };
    limits.last_day_to_apply(today)
}

/// False if a licence that is applied for on this day ends before the stated departure, however long the authority takes. In the
/// last days of December it may issue the licence in January.
pub(crate) fn may_last_until_departure(application: Date, stated: &Facts) -> bool {
    let latest_end = latest_licence_end_date(licence_due_day(application));
    stated_departure(stated).is_none_or(|departure| departure <= latest_end)
}

/// Moves the last day to apply to a working day. Says by when the car must leave, if its stated departure is later than that
/// day's licence lasts. The same step replaces the advice to apply in January, if that is too late. `stated` has no assumptions;
/// `application_year` may be one.
pub(crate) fn add_last_days(
    answer: &mut MarketAnswer,
    exporter_steps: &mut [Need],
    stated: &Facts,
    application_year: i64,
    today: Date,
) {
    let Some(last_day) = last_day_to_apply(answer, today) else {
        return;
    };
    answer.until = last_day.to_string();

    let licence_end = latest_licence_end_date(last_day);
    let leave_by = remark_with_value(LEAVE_BY, &licence_end.to_string());

    if stated_departure(stated).is_some_and(|departure| departure > licence_end) {
        add_uncertain_step(answer, &leave_by.code);
    }

    if i64::from(licence_end.year()) <= application_year
        && let Some(step) = exporter_steps
            .iter_mut()
            .find(|step| step.code == YEAR_END_RULE)
    {
        *step = leave_by;
    }
}

/// Says by when to apply so that the licence is there for a stated departure or the last day to leave, unless the answer's own last day says that.
pub(crate) fn add_application_period(
    answer: &mut MarketAnswer,
    exporter_steps: &[Need],
    stated: &Facts,
    today: Date,
) {
    let leave_by = exporter_steps
        .iter()
        .find_map(|step| read_day(step, LEAVE_BY));
    let departure = stated_departure(stated).or(leave_by);
    let Some(departure) = departure.filter(|day| *day >= today && is_permitted(answer)) else {
        return;
    };

    let limits = ExportLimits {
        departure: Some(departure.into()),
        ship_by: None,
        apply_by: last_day_to_apply(answer, today),
    };
    let Some(period) = ApplicationPeriod::plan(today, limits) else {
        return;
    };

    if let Some(issue_day) = period.late_issue {
        answer
            .remarks
            .push(remark_with_value(LATE_LICENCE, &issue_day.to_string()));
    } else if limits.apply_by != Some(period.last_day) {
        answer
            .remarks
            .push(remark_with_value(APPLY_BY, &period.last_day.to_string()));
    }
}

#[cfg(test)]
mod tests {
    use tongguan_api::common::v1::Answer;

    use super::*;
    use crate::codes::need_from_code;

    #[test]
    fn car_must_leave_before_its_last_licence_ends() {
        let year_end = "leave-by = 2026-12-31";
        let half_year = "leave-by = 2027-09-01";

        for (until, departure, needs, step) in [
            ("2026-12-29", Some("2027-01-15"), year_end, year_end),
            ("2026-12-29", None, "", year_end),
            ("2027-03-01", Some("2027-09-02"), half_year, YEAR_END_RULE),
            ("2027-03-01", Some("2027-09-01"), "", YEAR_END_RULE),
        ] {
            let mut stated = Facts::new();
            if let Some(departure) = departure {
                stated.set_text(Fact::Departure, departure).unwrap();
            }
            let mut answer = MarketAnswer {
                answer: Answer::Yes.into(),
                until: until.to_owned(),
                until_event: Fact::ApplicationDate.name().to_owned(),
                ..MarketAnswer::default()
            };
            let mut steps = [need_from_code(YEAR_END_RULE)];

            let today = time::macros::date!(2026 - 12 - 01);
            add_last_days(&mut answer, &mut steps, &stated, 2026, today);

            let codes: Vec<&str> = answer.needs.iter().map(|need| &*need.code).collect();
            assert_eq!(codes.concat(), needs, "{until} {departure:?}");
            assert_eq!(answer.answer() == Answer::Yes, needs.is_empty());
            assert_eq!(steps[0].code, step);
        }
    }
}
