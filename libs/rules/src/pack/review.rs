//! Determines when the source of a rule must be reviewed, and on which day the rule changes by its own terms.

use super::Pack;
use super::review_schedule::ReviewSchedule;
use super::rule::{Rule, Status};
use crate::day;
use crate::facts::Facts;
use crate::kleene::Kleene;
use crate::lang::eval::Evaluator;

impl Rule {
    /// The day by which the source must be reviewed, packed as in [`crate::day`]; `None` for a rule that has ended.
    pub fn review_deadline(&self) -> Option<day::PackedDay> {
        (self.review_schedule.review != i64::MAX).then_some(self.review_schedule.review)
    }

    /// The first day after `after` on which the rule begins, ends or changes its limit, packed as in [`crate::day`].
    pub fn next_change_after(&self, after: day::PackedDay) -> Option<day::PackedDay> {
        let ReviewSchedule {
            from, to, yearly, ..
        } = self.review_schedule;
        if matches!(self.status, Status::Withdrawn | Status::Superseded) {
            return None;
        }

        // `i64::MAX` means that the rule has no last day, and `i64::MIN` that it has no first day.
        let day_after_end = (to != i64::MAX).then(|| day::add_days(to, 1));
        // An age limit in calendar years moves on each 1 January while the rule is in force.
        let january = day::pack(day::year(after) + 1, 1, 1);
        let limit_change = (yearly && from < january && january <= to).then_some(january);

        [
            (from != i64::MIN).then_some(from),
            day_after_end,
            limit_change,
        ]
        .into_iter()
        .flatten()
        .filter(|day| *day > after)
        .min()
    }

    /// True if the rule begins on this day, or ended on the day before.
    pub fn begins_or_ends_on(&self, change: day::PackedDay) -> bool {
        let ReviewSchedule { from, to, .. } = self.review_schedule;
        change == from || day::add_days(change, -1) == to
    }
}

impl Pack {
    /// False if the facts rule out the rule's `applies` condition, or if the pack has no such rule. The days on which the
    /// rule is in force are not checked.
    pub fn may_apply(&self, rule: &Rule, facts: &Facts) -> bool {
        let index = self
            .rules
            .iter()
            .position(|candidate| candidate.id == rule.id);
        let code = index.and_then(|index| self.program.rules.get(index));
        code.is_some_and(|code| {
            code.applies.is_none_or(|applies| {
                Evaluator::new(&self.program.code, facts).evaluate_predicate(applies)
                    != Kleene::False
            })
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn load_test_pack(rule: &str) -> Pack {
        let text = format!(
            "market: KE\nname: {{ en: Kenya, zh: 肯尼亚 }}\nversion: 2026.1.1\nrules:\n  - id: KE-1\n    category: age\n    \
             otherwise: prohibit\n    text: {{ en: a rule, zh: 规则 }}\n{rule}"
        );
        Pack::load(&text, &()).unwrap()
    }

    fn format_day(day: Option<i64>) -> Option<String> {
        day.map(|day| day::format_interval(crate::Slot::exact(day)))
    }

    #[test]
    fn review_is_due_when_the_rule_ends_or_six_months_after_reading() {
        let source = "source: { title: a page, read: 2026-11-23, confidence: high";
        let span = "effective: { from: 2024-11-05, to: 2026-11-30, successor: unknown }";
        for (rule, review) in [
            (
                format!("    require: true\n    {source} }}\n"),
                "2027-05-23",
            ),
            (
                format!("    require: true\n    {source}, review: 2027-01-01 }}\n"),
                "2027-01-01",
            ),
            (
                format!("    require: true\n    {span}\n    {source} }}\n"),
                "2026-11-30",
            ),
        ] {
            let pack = load_test_pack(&rule);
            assert_eq!(
                format_day(pack.rules[0].review_deadline()).as_deref(),
                Some(review)
            );
        }

        for ended in [
            "effective: { to: 2012-05-31, successor: none }",
            "effective: { to: 2026-12-31, successor: KE-2 }",
        ] {
            let pack = load_test_pack(&format!(
                "    require: true\n    {ended}\n    {source} }}\n"
            ));
            assert_eq!(pack.rules[0].review_deadline(), None);
        }
    }

    #[test]
    fn calendar_year_limit_changes_on_1_january() {
        let source = "source: { title: a page, read: 2026-11-23, confidence: high }";
        let december = day::pack(2026, 12, 22);

        for (require, changes) in [
            (
                "year(vehicle.first_registered) >= year(trip.arrival) - 7",
                Some("2027-01-01"),
            ),
            (
                "calendar_years(vehicle.manufactured, trip.arrival) <= 5",
                Some("2027-01-01"),
            ),
            (
                "model_year_age(vehicle.model_year, trip.arrival) <= 8",
                Some("2027-01-01"),
            ),
            (
                "model_year_age(vehicle.model_year, plus_months(trip.arrival, -3)) <= 6",
                None,
            ),
            ("years(vehicle.manufactured, trip.arrival) <= 5", None),
            (
                "calendar_years(vehicle.manufactured, vehicle.first_registered) <= 1",
                None,
            ),
        ] {
            let pack = load_test_pack(&format!("    require: '{require}'\n    {source}\n"));
            let next_change = format_day(pack.rules[0].next_change_after(december));
            assert_eq!(next_change.as_deref(), changes, "{require}");
        }
    }
}
