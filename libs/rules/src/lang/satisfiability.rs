//! Decides whether any vehicle can meet several conditions at once.
//!
//! The search follows the [`Branch`]es of the conditions and narrows the possible values of each tested quantity. It treats
//! different quantities as independent, and arithmetic as a test that can go either way. So "impossible" is always right, while
//! "possible" can be wrong.

use tongguan_facts::{Fact, Kind};

use super::branch::{Branch, BranchBuilder, RulePart, SATISFIED, VIOLATED};
use super::code::{CompiledExpressions, NumberNode, Op, Quantifier, TimeUnit};
use super::leaf::{compare_intervals, is_in_list};
use crate::kleene::Kleene;
use crate::slot::Slot;

/// The search gives up after this many steps, and answers "possible".
const MAX_STEPS: usize = 20_000;

/// A condition on a vehicle and its trip.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Condition {
    /// The predicate at this position is true.
    Holds(u32),
    /// The predicate at this position is false.
    Fails(u32),
    /// A date lies between two days, both included.
    During(Fact, i64, i64),
}

/// Whether some vehicle could meet all conditions, found by a depth-first search through their branches. `false` is certain;
/// `true` can be wrong.
pub(crate) fn is_satisfiable(code: &CompiledExpressions, conditions: &[Condition]) -> bool {
    let mut builder = BranchBuilder {
        code,
        part: RulePart::Other,
        branches: Vec::new(),
    };
    // Chain the conditions so that `SATISFIED` is reached only if all of them are met.
    let entry = conditions
        .iter()
        .fold(SATISFIED, |next, condition| match *condition {
            Condition::Holds(position) => builder.add_predicate(position, next, VIOLATED),
            Condition::Fails(position) => builder.add_predicate(position, VIOLATED, next),
            Condition::During(event, from, to) => {
                builder.add_test(Op::Within(event, from, to), 0, next, VIOLATED)
            }
        });

    // Follow both exits of each test, and drop a path when its tests contradict each other.
    let mut paths = vec![(entry, PossibleValuesOnPath::default())];
    for _ in 0..MAX_STEPS {
        let Some((index, assumptions)) = paths.pop() else {
            return false;
        };
        if index == SATISFIED {
            return true;
        }
        let Some(branch) = builder.branches.get(index as usize) else {
            continue;
        };

        let (quantity, passing) = tested_quantity_and_passing_values(code, branch);
        let exits = [(branch.no, passing.complement()), (branch.yes, passing)];
        for (next, values) in exits {
            if let Some(narrowed) = assumptions.restrict_to_values(&quantity, &values) {
                paths.push((next, narrowed));
            }
        }
    }

    // The search gave up, so the conditions are not proved impossible.
    true
}

/// The value that a test examines.
#[derive(Debug, Clone, PartialEq)]
enum TestedQuantity<'a> {
    Fact(Fact),
    Age(TimeUnit, Fact, Fact),
    Stage(Fact),
    /// 1 if the documents are there, otherwise 0.
    Documents(Quantifier, &'a [i64]),
    /// 1 if a test of a set passes, otherwise 0.
    SetTest(&'a Op),
    /// 1 if the predicate at this position is true, otherwise 0.
    Predicate(u32),
}

impl TestedQuantity<'_> {
    /// The values that the schema allows.
    fn allowed_values(&self) -> IntegerSet {
        let Self::Fact(fact) = self else {
            return IntegerSet::between(i64::MIN, i64::MAX);
        };

        match fact.kind() {
            Kind::Flag => IntegerSet::between(0, 1),
            Kind::Int(min, max) => IntegerSet::between(min, max),
            // A slot holds a number in thousandths.
            Kind::Number(min, max) => IntegerSet::between(min * 1000, max * 1000),
            Kind::Code(words) => IntegerSet::from_values((0..).take(words.len())),
            _ => IntegerSet::between(i64::MIN, i64::MAX),
        }
    }
}

/// Describes the test of a branch as "this quantity has one of these values": `seats <= 9` gives the fact `seats` and all
/// integers up to 9. A test that is no such range becomes a quantity of its own, which is 1 if the test passes.
fn tested_quantity_and_passing_values<'a>(
    code: &'a CompiledExpressions,
    branch: &'a Branch,
) -> (TestedQuantity<'a>, IntegerSet) {
    let list = |start: u32, end: u32| &code.lists[start as usize..end as usize];

    match branch.test {
        Op::Within(fact, min, max) => (TestedQuantity::Fact(fact), IntegerSet::between(min, max)),
        Op::OneOf(fact, bits) => {
            let words = (0..64).filter(|word| bits >> word & 1 == 1);
            (TestedQuantity::Fact(fact), IntegerSet::from_values(words))
        }
        Op::FactIn(fact, start, end) => {
            let values = IntegerSet::from_values(list(start, end).iter().copied());
            (TestedQuantity::Fact(fact), values)
        }
        Op::Age(unit, from, to, min, max) => (
            TestedQuantity::Age(unit, from, to),
            IntegerSet::between(min, max),
        ),
        Op::Stage(fact, min, max, ..) => {
            let values = IntegerSet::between(min.into(), max.into());
            (TestedQuantity::Stage(fact), values)
        }
        Op::Documents(quantifier, start, end) => {
            let quantity = TestedQuantity::Documents(quantifier, list(start, end));
            (quantity, IntegerSet::between(1, 1))
        }
        Op::Members(..) | Op::Empty(_) => (
            TestedQuantity::SetTest(&branch.test),
            IntegerSet::between(1, 1),
        ),
        _ => {
            let passing = match evaluate_constant_test(code, &branch.test) {
                Some(Kleene::True) => IntegerSet::between(i64::MIN, i64::MAX),
                Some(Kleene::False) => IntegerSet(Vec::new()),
                Some(Kleene::Unknown) | None => IntegerSet::between(1, 1),
            };
            (TestedQuantity::Predicate(branch.position), passing)
        }
    }
}

/// The value of a test that reads no fact, such as one of `trip.destination` in a country's own pack.
fn evaluate_constant_test(code: &CompiledExpressions, test: &Op) -> Option<Kleene> {
    let constant = |number: u32| match code.numbers[number as usize] {
        NumberNode::Const(lo, hi) => Some(Slot { lo, hi }),
        _ => None,
    };

    match *test {
        Op::Compare(relation, left, right) => Some(compare_intervals(
            relation,
            constant(left)?,
            constant(right)?,
        )),
        Op::InList(number, start, end) => {
            let list = &code.lists[start as usize..end as usize];
            Some(is_in_list(list, constant(number)?))
        }
        _ => None,
    }
}

/// The values that each quantity can still have on one path through the branches.
#[derive(Debug, Clone, Default)]
struct PossibleValuesOnPath<'a>(Vec<(TestedQuantity<'a>, IntegerSet)>);

impl<'a> PossibleValuesOnPath<'a> {
    /// A copy in which `quantity` is limited to `values`; `None` if that leaves it no value.
    fn restrict_to_values(
        &self,
        quantity: &TestedQuantity<'a>,
        values: &IntegerSet,
    ) -> Option<Self> {
        let latest = self.0.iter().rfind(|(tested, _)| tested == quantity);
        let remaining = match latest {
            Some((_, possible)) => possible.intersect(values),
            None => quantity.allowed_values().intersect(values),
        };
        if remaining.0.is_empty() {
            return None;
        }

        let mut narrowed = self.clone();
        narrowed.0.push((quantity.clone(), remaining));
        Some(narrowed)
    }
}

/// A set of integers, as sorted ranges that do not overlap and include both ends.
#[derive(Debug, Clone)]
struct IntegerSet(Vec<(i64, i64)>);

impl IntegerSet {
    fn between(min: i64, max: i64) -> Self {
        Self(Vec::from_iter((min <= max).then_some((min, max))))
    }

    fn from_values(values: impl Iterator<Item = i64>) -> Self {
        let mut ranges: Vec<_> = values.map(|value| (value, value)).collect();
        ranges.sort_unstable();
        ranges.dedup();
        Self(ranges)
    }

    /// All integers that are not in the set.
    fn complement(&self) -> Self {
        let mut gaps = Vec::new();
        // `None` once a range has reached `i64::MAX`, so that no gap can follow.
        let mut gap_start = Some(i64::MIN);
        for (min, max) in &self.0 {
            if let Some(start) = gap_start.filter(|start| start < min) {
                gaps.push((start, min - 1));
            }
            gap_start = max.checked_add(1);
        }

        gaps.extend(gap_start.map(|start| (start, i64::MAX)));
        Self(gaps)
    }

    /// The integers that are in both sets.
    fn intersect(&self, other: &Self) -> Self {
        let mut overlaps = Vec::new();
        for &(left_min, left_max) in &self.0 {
            for &(right_min, right_max) in &other.0 {
                let Self(overlap) = Self::between(left_min.max(right_min), left_max.min(right_max));
                overlaps.extend(overlap);
            }
        }
        Self(overlaps)
    }
}
