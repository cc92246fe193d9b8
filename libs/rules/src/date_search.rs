//! Moves a plan to other days, and visits only the days on which its decision may change.

use tongguan_facts::Fact;

use crate::day;
use crate::decide::{Decision, decide_rules};
use crate::events::VOYAGE;
use crate::facts::Facts;
use crate::lang::monotonicity::{BoundOrderings, MonotoneTests};
use crate::pack::Pack;
use crate::slot::Slot;
use crate::varying_rules::ALL_RULES;

/// The direction in which a plan is moved.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ShiftDirection {
    Later,
    Earlier,
}

/// Iterates over the days on which the decision may change.
pub(crate) struct DecisionChangeSearch<'a> {
    pack: &'a Pack,
    /// The rules that decide, one bit each.
    rule_bits: u128,
    direction: ShiftDirection,
    /// The original plan; `plan` is the plan on the current day.
    original: &'a Facts,
    plan: Facts,
    moving: Vec<Fact>,
    /// `None` if every day must be checked.
    monotone_tests: Option<MonotoneTests<'a>>,
    /// Spans in which tests may still change, the nearest span last.
    spans: Vec<DaySpan>,
    days: i64,
    max_days: i64,
}

/// A range of shifts, in days, inside which some tests change: after `from`, up to and including `to`.
struct DaySpan {
    from: i64,
    to: i64,
    tests: Vec<ChangingTest>,
}

/// A test with its state at both ends of a span.
struct ChangingTest {
    index: usize,
    at_start: BoundOrderings,
    at_end: BoundOrderings,
}

/// Shifts the date of `moved_event`, and every later step of the voyage with it, by up to `max_days` days. The iterator
/// yields each shift at which the decision may change, in days, with the decision after that shift.
pub(crate) fn search_decision_changes<'a>(
    pack: &'a Pack,
    original: &'a Facts,
    moved_event: Fact,
    direction: ShiftDirection,
    max_days: i64,
) -> DecisionChangeSearch<'a> {
    let moving: Vec<Fact> = dates_shifted_with(original, moved_event).collect();
    start_search(pack, ALL_RULES, original, moving, direction, max_days)
}

/// Postpones `moved_event`, and every later step of the voyage with it, by up to `max_days` days. Returns the first delay at
/// which `is_worse` holds.
///
/// `is_worse` sees a decision by only those of `rule_bits` that the delay can change. It must therefore look at each rule by
/// itself, and must not hold for any rule on the original days.
pub(crate) fn find_first_harmful_delay(
    pack: &Pack,
    rule_bits: u128,
    original: &Facts,
    moved_event: Fact,
    max_days: i64,
    is_worse: impl Fn(&Decision) -> bool,
) -> Option<i64> {
    let program = pack.program();
    let mut moving: Vec<Fact> = dates_shifted_with(original, moved_event).collect();

    let mut whole_period = original.clone();
    for date in &moving {
        let planned = original.slot(*date);
        let hi = day::add_days(planned.hi, max_days);
        whole_period.set_slot(*date, Slot { hi, ..planned });
    }
    let varying_rules =
        program.find_varying_rules(rule_bits, &whole_period, moving.iter().copied().collect());
    if varying_rules == 0 {
        return None;
    }

    // A ban that the delay changes may refuse the car together with one that it does not change.
    let possible_bans = program.find_possible_bans(rule_bits, &whole_period);
    let varying_rules = program.add_related_bans(varying_rules, possible_bans);

    // A date that none of these rules reads need not move, unless a document is checked against it.
    if !original.has_dated_documents() {
        let facts_read = program.facts_read_by(varying_rules);
        moving.retain(|date| facts_read.contains(*date));
    }

    start_search(
        pack,
        varying_rules,
        original,
        moving,
        ShiftDirection::Later,
        max_days,
    )
    .find(|(_, decision)| is_worse(decision))
    .map(|(days, _)| days)
}

/// Starts a search in which the dates in `moving` shift together, and the rules in `rule_bits` decide.
fn start_search<'a>(
    pack: &'a Pack,
    rule_bits: u128,
    original: &'a Facts,
    moving: Vec<Fact>,
    direction: ShiftDirection,
    max_days: i64,
) -> DecisionChangeSearch<'a> {
    // Days can be skipped only if all moving dates are exact: with a vague date, the missing facts can differ from day to
    // day.
    let all_exact = moving.iter().all(|fact| original.slot(*fact).is_exact());
    let monotone_tests = if all_exact {
        MonotoneTests::collect_if_all_monotone(
            pack.program(),
            rule_bits,
            original,
            moving.iter().copied().collect(),
        )
    } else {
        None
    };

    let mut search = DecisionChangeSearch {
        pack,
        rule_bits,
        direction,
        original,
        plan: original.clone(),
        moving,
        spans: Vec::new(),
        monotone_tests: None,
        days: 0,
        max_days,
    };

    if let Some(monotone_tests) = &monotone_tests {
        search.shift_trip_dates(max_days);
        let tests = monotone_tests
            .test_indices()
            .map(|index| ChangingTest {
                index,
                at_start: monotone_tests.compare_test_bounds(original, index),
                at_end: monotone_tests.compare_test_bounds(&search.plan, index),
            })
            .filter(|test| test.at_start != test.at_end)
            .collect();
        search.push_span(0, max_days, tests);
    }

    search.monotone_tests = monotone_tests;
    search
}

impl DecisionChangeSearch<'_> {
    /// Moves the plan by this number of days.
    fn shift_trip_dates(&mut self, days: i64) {
        let offset = match self.direction {
            ShiftDirection::Later => days,
            ShiftDirection::Earlier => -days,
        };

        for fact in &self.moving {
            let original = self.original.slot(*fact);
            let lo = day::add_days(original.lo, offset);
            let hi = if original.is_exact() {
                lo
            } else {
                day::add_days(original.hi, offset)
            };
            self.plan.set_slot(*fact, Slot { lo, hi });
        }
    }

    /// The next number of days by which to move the trip; `None` at the end of the search. If every test changes at most in
    /// one direction, bisection skips to the next change. Otherwise each day is visited.
    fn next_shift_to_check(&mut self) -> Option<i64> {
        let Some(monotone_tests) = self.monotone_tests.take() else {
            return Some(self.days + 1).filter(|next| *next <= self.max_days);
        };

        let next = self.bisect_to_next_change(&monotone_tests);
        self.monotone_tests = Some(monotone_tests);
        next
    }

    /// Finds the nearest shift at which a test changes, by bisecting the pending spans down to a single day.
    fn bisect_to_next_change(&mut self, monotone_tests: &MonotoneTests<'_>) -> Option<i64> {
        while let Some(DaySpan { from, to, tests }) = self.spans.pop() {
            if to - from == 1 {
                return Some(to);
            }

            let middle = i64::midpoint(from, to);
            self.shift_trip_dates(middle);

            let mut in_first_half = Vec::new();
            let mut in_second_half = Vec::new();
            for test in tests {
                let middle_state = monotone_tests.compare_test_bounds(&self.plan, test.index);
                if middle_state != test.at_start {
                    in_first_half.push(ChangingTest {
                        at_end: middle_state,
                        ..test
                    });
                }
                if middle_state != test.at_end {
                    in_second_half.push(ChangingTest {
                        at_start: middle_state,
                        ..test
                    });
                }
            }

            self.push_span(middle, to, in_second_half);
            self.push_span(from, middle, in_first_half);
        }
        None
    }

    /// Adds a span as the nearest one, unless no test changes in it.
    fn push_span(&mut self, from: i64, to: i64, changing_tests: Vec<ChangingTest>) {
        if !changing_tests.is_empty() {
            self.spans.push(DaySpan {
                from,
                to,
                tests: changing_tests,
            });
        }
    }
}

impl Iterator for DecisionChangeSearch<'_> {
    type Item = (i64, Decision);

    fn next(&mut self) -> Option<Self::Item> {
        self.days = self.next_shift_to_check()?;
        self.shift_trip_dates(self.days);
        let decision = decide_rules(self.pack.program(), &self.plan, self.rule_bits);
        Some((self.days, decision))
    }
}

/// The facts that move with `moved_event`: itself, and the known later steps of the voyage that are not dated before it.
fn dates_shifted_with(facts: &Facts, moved_event: Fact) -> impl Iterator<Item = Fact> {
    let start = facts.slot(moved_event).lo;
    let steps_after: &[Fact] = match VOYAGE.iter().position(|step| *step == moved_event) {
        Some(index) => &VOYAGE[index + 1..],
        None => &[],
    };
    let later_steps = steps_after
        .iter()
        .copied()
        .filter(move |fact| facts.is_known(*fact) && facts.slot(*fact).lo >= start);

    std::iter::once(moved_event)
        .filter(|moved_event| facts.is_known(*moved_event))
        .chain(later_steps)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::decide::decide;
    use crate::pack::Pack;
    use crate::ship_by::HORIZON_DAYS;

    /// Evaluates every single day, as a reference for the search that skips days.
    fn decide_every_day(
        pack: &Pack,
        facts: &Facts,
        over: Fact,
        direction: ShiftDirection,
    ) -> Vec<(i64, Decision)> {
        let mut slow = search_decision_changes(pack, facts, over, direction, HORIZON_DAYS);
        slow.monotone_tests = None;
        slow.collect()
    }

    #[test]
    fn date_search_finds_every_day_on_which_the_decision_changes() {
        let packs = [
            include_str!("../tests/packs/ke.yaml"),
            include_str!("../tests/packs/cn-export.yaml"),
            include_str!("../benches/twelve.yaml"),
        ];

        let mut change_count = 0;
        for text in packs {
            let pack = Pack::load(text, &()).unwrap();
            for registered in ["2019", "2021-03", "2024-02-29", "2025-12-31", "2026-05-20"] {
                for trip in [
                    serde_json::json!({ "application_date": "2026-06-01", "arrival": "2026-08-31" }),
                    serde_json::json!({ "departure": "2026-06-01", "arrival": "2026-07-15", "declaration": "2026-07-20" }),
                    serde_json::json!({ "arrival": "2026-06-01", "declaration": "2026-07" }),
                ] {
                    let facts = serde_json::json!({
                        "vehicle": { "first_registered": registered, "category": "M1", "powertrain": "ICE", "steering": "RHD" },
                        "trip": trip,
                        "documents": [
                            { "code": "after-sales-confirmation", "expires": "2026-06-20" },
                            { "code": "ke-cor", "expires": "2026-09-10" },
                        ],
                    });
                    let facts = Facts::from_json(&facts).unwrap();

                    for over in [Fact::Departure, Fact::Arrival, pack.measured_at] {
                        for direction in [ShiftDirection::Later, ShiftDirection::Earlier] {
                            let visited_days: Vec<_> = search_decision_changes(
                                &pack,
                                &facts,
                                over,
                                direction,
                                HORIZON_DAYS,
                            )
                            .collect();
                            let mut last = decide(pack.program(), &facts);
                            let mut remaining_days = visited_days.iter().peekable();
                            for (day, decision) in decide_every_day(&pack, &facts, over, direction)
                            {
                                if remaining_days
                                    .peek()
                                    .is_some_and(|(visited, _)| *visited == day)
                                {
                                    last = remaining_days.next().unwrap().1;
                                    change_count += 1;
                                }
                                assert_eq!(
                                    last, decision,
                                    "{} over {over:?}, day {day}",
                                    pack.market
                                );
                            }
                            assert!(remaining_days.next().is_none());
                        }
                    }
                }
            }
        }

        assert!(change_count > 100, "{change_count}");
    }
}
