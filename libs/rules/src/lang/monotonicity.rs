//! Finds the tests that can change while the dates of a plan move, and checks that each changes in one direction only.
//!
//! These tests compare a date with a constant, an age with a limit, or two days. They pass each limit once and never return. If
//! all tests have the same state on two days, they have it on every day between, so those days are skipped.

use std::cmp::Ordering;

use tongguan_facts::Fact;

use super::code::{CompiledExpressions, NumberNode, NumberRef, Op};
use super::eval::{Evaluator, FactSet};
use super::leaf::time_between;
use super::valid_documents::{event_and_earlier_steps, event_and_later_steps};
use crate::day::interval;
use crate::facts::{Document, Facts};
use crate::pack::Program;
use crate::slot::Slot;

/// The direction in which a number changes as the dates move forward.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Monotonicity {
    Constant,
    Increasing,
    Decreasing,
}

impl Monotonicity {
    /// The direction of the negated number.
    fn reversed(self) -> Self {
        match self {
            Self::Constant => Self::Constant,
            Self::Increasing => Self::Decreasing,
            Self::Decreasing => Self::Increasing,
        }
    }

    /// The combined direction of two numbers; `None` if they change in opposite directions.
    fn combine_with(self, other: Self) -> Option<Self> {
        match (self, other) {
            (left, Self::Constant) | (Self::Constant, left) => Some(left),
            (left, right) => (left == right).then_some(left),
        }
    }
}

/// A test that moving days can change.
#[derive(Debug, Clone, Copy)]
enum DateDependentTest {
    /// A number within bounds.
    Bounds(TestedNumber, i64, i64),
    /// Two numbers compared with each other.
    Against(NumberRef, NumberRef),
}

/// The number that a range test reads: a fact, or the age between two date facts.
#[derive(Debug, Clone, Copy)]
enum TestedNumber {
    Fact(Fact),
    Age(super::code::TimeUnit, Fact, Fact),
}

/// The state of a test: how the ends of one interval compare with the ends of the other.
pub(crate) type BoundOrderings = [Ordering; 4];

/// The tests of a program that can change while some facts move.
pub(crate) struct MonotoneTests<'a> {
    code: &'a CompiledExpressions,
    tests: Vec<DateDependentTest>,
}

impl<'a> MonotoneTests<'a> {
    /// Collects the tests of the selected rules whose result can change when the trip dates in `shifted_dates` are moved.
    /// Returns `None` if a test could change and later change back, because a search over the days may then skip none.
    pub(crate) fn collect_if_all_monotone(
        program: &'a Program,
        rule_bits: u128,
        facts: &Facts,
        shifted_dates: FactSet,
    ) -> Option<Self> {
        let code = &program.code;

        // The moving dates may change which of several documents counts, and so the date that is read.
        let reads_ambiguous_date = |num: &NumberNode| match num {
            NumberNode::Issued(id) | NumberNode::Expires(id) => {
                facts.documents_with_id(*id).count() > 1
            }
            _ => false,
        };
        if code.numbers.iter().any(reads_ambiguous_date) {
            return None;
        }

        let mut tests = find_date_dependent_tests(code, &program.ops_of(rule_bits), shifted_dates)?;
        let mut add_bounds = |fact: Fact, lo: i64, hi: i64| {
            if shifted_dates.contains(fact) {
                tests.push(DateDependentTest::Bounds(TestedNumber::Fact(fact), lo, hi));
            }
        };

        // The days on which each rule is in force.
        for index in program.rule_indices(rule_bits) {
            let rule = &program.rules[index];
            add_bounds(rule.decided_by, rule.from, rule.to);
        }

        // The days on which documents were issued, and on which they expire.
        for (id, event) in &code.issued_before {
            let issue_dates = facts
                .documents_with_id(*id)
                .filter_map(Document::latest_possible_issue_day);
            for Slot { lo, hi } in issue_dates.map(interval) {
                for step in event_and_later_steps(*event) {
                    add_bounds(step, lo, hi);
                }
            }
        }
        for (event, Slot { lo, hi }) in code.required_events_and_expiry_days(facts) {
            for step in event_and_earlier_steps(event) {
                add_bounds(step, lo, hi);
            }
        }

        Some(Self { code, tests })
    }

    /// The indices of all tests.
    pub(crate) fn test_indices(&self) -> std::ops::Range<usize> {
        0..self.tests.len()
    }

    /// Compares both ends of the tested value with both ends of its limit. If these four orderings are equal for two sets
    /// of facts, the test has the same result for both.
    pub(crate) fn compare_test_bounds(&self, facts: &Facts, test_index: usize) -> BoundOrderings {
        let (left, right) = match &self.tests[test_index] {
            DateDependentTest::Bounds(TestedNumber::Fact(fact), lo, hi) => {
                (facts.slot(*fact), Slot { lo: *lo, hi: *hi })
            }
            DateDependentTest::Bounds(TestedNumber::Age(unit, from, to), lo, hi) => (
                time_between(*unit, facts.slot(*from), facts.slot(*to)),
                Slot { lo: *lo, hi: *hi },
            ),
            DateDependentTest::Against(left, right) => {
                let mut evaluator = Evaluator::new(self.code, facts);
                (
                    evaluator.evaluate_number(*left),
                    evaluator.evaluate_number(*right),
                )
            }
        };

        [
            left.lo.cmp(&right.lo),
            left.lo.cmp(&right.hi),
            left.hi.cmp(&right.lo),
            left.hi.cmp(&right.hi),
        ]
    }
}

/// Finds the tests whose result can change when the trip dates in `shifted_dates` move later. `None` if a test could change
/// and then change back, as "the month is May" does.
fn find_date_dependent_tests(
    code: &CompiledExpressions,
    ops: &[&[Op]],
    shifted_dates: FactSet,
) -> Option<Vec<DateDependentTest>> {
    let moves = |fact: &Fact| shifted_dates.contains(*fact);
    let direction = |num: &NumberRef| monotonicity_of(code, shifted_dates, *num);

    let mut tests = Vec::new();
    for op in ops.iter().copied().flatten() {
        match op {
            Op::Within(fact, lo, hi) if moves(fact) => {
                tests.push(DateDependentTest::Bounds(
                    TestedNumber::Fact(*fact),
                    *lo,
                    *hi,
                ));
            }
            // If both ends move, the age can go up and down, because months differ in length.
            Op::Age(_, from, to, ..) if moves(from) && moves(to) => return None,
            Op::Age(unit, from, to, lo, hi) if moves(from) || moves(to) => {
                tests.push(DateDependentTest::Bounds(
                    TestedNumber::Age(*unit, *from, *to),
                    *lo,
                    *hi,
                ));
            }
            // A moving date can enter a list of days and leave it again.
            Op::FactIn(fact, ..) if moves(fact) => return None,
            Op::Compare(_, left, right) => {
                // The comparison changes only once if `left - right` moves in one direction.
                let difference = direction(left)?.combine_with(direction(right)?.reversed())?;
                if difference != Monotonicity::Constant {
                    tests.push(DateDependentTest::Against(*left, *right));
                }
            }
            Op::InList(num, ..) if direction(num)? != Monotonicity::Constant => return None,
            _ => {}
        }
    }

    Some(tests)
}

/// Whether an integer expression rises, falls or stays constant as the dates are shifted forward; `None` if it may do both.
fn monotonicity_of(
    code: &CompiledExpressions,
    shifted_dates: FactSet,
    num: NumberRef,
) -> Option<Monotonicity> {
    let direction = |num: NumberRef| monotonicity_of(code, shifted_dates, num);
    match &code.numbers[num as usize] {
        NumberNode::Fact(fact) if shifted_dates.contains(*fact) => Some(Monotonicity::Increasing),
        NumberNode::Const(..)
        | NumberNode::Fact(_)
        | NumberNode::Issued(_)
        | NumberNode::Expires(_) => Some(Monotonicity::Constant),
        NumberNode::Between(_, from, to) => {
            direction(*to)?.combine_with(direction(*from)?.reversed())
        }
        NumberNode::Part(_, day) | NumberNode::Shift(_, day, _) => direction(*day),
        // The month number starts again at 1 each year, so it has a direction only if its date stays fixed.
        NumberNode::Month(day) => direction(*day).filter(|trend| *trend == Monotonicity::Constant),
        NumberNode::Scale(num, factor) if *factor < 0 => {
            direction(*num).map(Monotonicity::reversed)
        }
        NumberNode::Scale(num, _) => direction(*num),
        NumberNode::Sub(left, right) => {
            direction(*left)?.combine_with(direction(*right)?.reversed())
        }
        NumberNode::Mul(left, right) => {
            let constant = (direction(*left)?, direction(*right)?)
                == (Monotonicity::Constant, Monotonicity::Constant);
            constant.then_some(Monotonicity::Constant)
        }
        // The tests of a condition are also tests of the program. While none of them changes, the chosen side stays the
        // same.
        NumberNode::Add(left, right)
        | NumberNode::Min(left, right)
        | NumberNode::Max(left, right)
        | NumberNode::Choose(_, left, right) => direction(*left)?.combine_with(direction(*right)?),
    }
}
