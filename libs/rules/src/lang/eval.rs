//! Evaluates compiled predicates with Kleene logic over intervals, and records which facts are missing.
//!
//! Nothing here allocates, loops over input or can fail: the compiler has limited the depth.

use tongguan_facts::{FACTS, Fact, Kind};

use super::code::{
    CompiledExpressions, DatePart, DateShiftUnit, DocumentId, NumberNode, NumberRef, Op,
    OpPosition, TimeUnit,
};
use super::leaf::{compare_intervals, evaluate_leaf_test, facts_read_by, is_in_list, time_between};
use crate::day;
use crate::facts::Facts;
use crate::kleene::Kleene;
use crate::slot::Slot;

/// A set of facts as bits.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Hash)]
pub struct FactSet([u64; FACTS.len().div_ceil(64)]);

/// Number of facts in one word of a [`FactSet`].
const WORD_BITS: usize = u64::BITS as usize;

/// The index of the 64-bit word of a [`FactSet`] that holds a fact, and the mask of the fact in that word.
fn word_index_and_bit_mask(fact: Fact) -> (usize, u64) {
    let index = fact as usize;
    (index / WORD_BITS, 1 << (index % WORD_BITS))
}

impl FactSet {
    /// Adds a fact.
    #[inline]
    pub fn insert(&mut self, fact: Fact) {
        let (word, bit) = word_index_and_bit_mask(fact);
        self.0[word] |= bit;
    }

    /// Whether a fact is in the set.
    pub fn contains(self, fact: Fact) -> bool {
        let (word, bit) = word_index_and_bit_mask(fact);
        self.0[word] & bit != 0
    }

    /// The number of facts in the set.
    pub fn len(self) -> usize {
        self.0.iter().map(|bits| bits.count_ones() as usize).sum()
    }

    /// Whether the set is empty.
    pub fn is_empty(self) -> bool {
        self == Self::default()
    }

    /// Whether the two sets have a fact in common.
    pub fn intersects(self, other: Self) -> bool {
        self.0
            .into_iter()
            .zip(other.0)
            .any(|(bits, other_bits)| bits & other_bits != 0)
    }

    /// The facts that are in both sets.
    pub(crate) fn intersection(self, other: Self) -> Self {
        Self(std::array::from_fn(|word| self.0[word] & other.0[word]))
    }

    /// Adds every fact of another set.
    pub fn extend(&mut self, other: Self) {
        for (bits, other_bits) in self.0.iter_mut().zip(other.0) {
            *bits |= other_bits;
        }
    }

    /// The facts in the set, in table order.
    pub fn iter(self) -> impl Iterator<Item = Fact> {
        let mut remaining = self.0;

        std::iter::from_fn(move || {
            let word = remaining.iter().position(|bits| *bits != 0)?;
            let bit = remaining[word].trailing_zeros() as usize;
            remaining[word] ^= 1_u64 << bit;
            Some(FACTS[word * WORD_BITS + bit].fact)
        })
    }
}

impl FromIterator<Fact> for FactSet {
    fn from_iter<I: IntoIterator<Item = Fact>>(facts: I) -> Self {
        let mut set = Self::default();
        for fact in facts {
            set.insert(fact);
        }
        set
    }
}

/// One evaluation: the code, the facts, and which missing facts still matter.
pub(crate) struct Evaluator<'a> {
    pub(crate) code: &'a CompiledExpressions,
    facts: &'a Facts,
    pub(crate) missing: FactSet,
}

impl<'a> Evaluator<'a> {
    #[inline]
    pub(crate) fn new(code: &'a CompiledExpressions, facts: &'a Facts) -> Self {
        Self {
            code,
            facts,
            missing: FactSet::default(),
        }
    }

    /// The value of the predicate at `position`.
    #[inline]
    pub(crate) fn evaluate_predicate(&mut self, position: OpPosition) -> Kleene {
        self.evaluate_op(position as usize).0
    }

    /// Evaluates the predicate at `position`; returns its value and the position after it.
    fn evaluate_op(&mut self, position: usize) -> (Kleene, usize) {
        let value = match &self.code.ops[position] {
            Op::And(length) => {
                let end = position + *length as usize;
                return (
                    self.evaluate_and_or_operands(position + 1, end, Kleene::False),
                    end,
                );
            }
            Op::Or(length) => {
                let end = position + *length as usize;
                return (
                    self.evaluate_and_or_operands(position + 1, end, Kleene::True),
                    end,
                );
            }
            Op::Not => {
                let (value, next) = self.evaluate_op(position + 1);
                return (!value, next);
            }
            Op::Choose(else_offset, length) => {
                return (
                    self.evaluate_conditional(position + 1, position + *else_offset as usize),
                    position + *length as usize,
                );
            }
            Op::Same(equal) => {
                let (left, middle) = self.evaluate_op(position + 1);
                let (right, next) = self.evaluate_op(middle);
                let both_known = !left.is_unknown() && !right.is_unknown();
                let value = if both_known {
                    Kleene::known((left == right) == *equal)
                } else {
                    Kleene::Unknown
                };
                return (value, next);
            }
            Op::Compare(relation, left, right) => {
                let missing_before = self.missing;
                let left = self.evaluate_number(*left);
                let right = self.evaluate_number(*right);
                self.forget_missing_if_known(
                    compare_intervals(*relation, left, right),
                    missing_before,
                )
            }
            Op::InList(num, first, end) => {
                let missing_before = self.missing;
                let slot = self.evaluate_number(*num);
                let value = is_in_list(&self.code.lists[*first as usize..*end as usize], slot);
                self.forget_missing_if_known(value, missing_before)
            }
            leaf => self.evaluate_leaf_op(leaf),
        };

        (value, position + 1)
    }

    /// Evaluates the operands of an `And` or an `Or` from `position` to `end`. An operand with `short_circuit_value` decides
    /// the result: false for `And`, true for `Or`.
    #[inline]
    fn evaluate_and_or_operands(
        &mut self,
        mut position: usize,
        end: usize,
        short_circuit_value: Kleene,
    ) -> Kleene {
        let missing_before = self.missing;
        // The result if every operand is known and none decides: true for `And`, false for `Or`.
        let mut value = !short_circuit_value;

        while position < end {
            let (operand, next) = self.evaluate_op(position);
            if operand == short_circuit_value {
                // The facts missing in earlier operands no longer matter.
                self.missing = missing_before;
                return short_circuit_value;
            }
            if operand.is_unknown() {
                value = Kleene::Unknown;
            }
            position = next;
        }
        value
    }

    /// Evaluates `condition ? a : b`. If the condition is unknown, the result is known only if both sides agree.
    fn evaluate_conditional(&mut self, condition_position: usize, else_position: usize) -> Kleene {
        let missing_before = self.missing;
        let (condition, then_position) = self.evaluate_op(condition_position);

        match condition {
            Kleene::True => self.evaluate_op(then_position).0,
            Kleene::False => self.evaluate_op(else_position).0,
            Kleene::Unknown => {
                let then_value = self.evaluate_op(then_position).0;
                let else_value = self.evaluate_op(else_position).0;
                if then_value == else_value {
                    self.forget_missing_if_known(then_value, missing_before)
                } else {
                    Kleene::Unknown
                }
            }
        }
    }

    /// Evaluates a leaf, and records its missing facts if the value is unknown.
    fn evaluate_leaf_op(&mut self, op: &Op) -> Kleene {
        let value = evaluate_leaf_test(self.code, self.facts, op).unwrap_or(Kleene::Unknown);
        if value.is_unknown() {
            record_missing_facts(self.facts, op, &mut self.missing);
        }
        value
    }

    /// Returns `value`. If it is known, the facts that were missing while it was computed no longer matter.
    #[inline]
    fn forget_missing_if_known(&mut self, value: Kleene, missing_before: FactSet) -> Kleene {
        if !value.is_unknown() {
            self.missing = missing_before;
        }
        value
    }

    /// Evaluates an integer expression to the interval of its possible values, and records the facts that keep it from being
    /// exact.
    pub(super) fn evaluate_number(&mut self, num: NumberRef) -> Slot {
        match &self.code.numbers[num as usize] {
            NumberNode::Const(lo, hi) => Slot { lo: *lo, hi: *hi },
            NumberNode::Fact(fact) => {
                let slot = self.facts.slot(*fact);
                if !slot.is_exact() {
                    self.missing.insert(*fact);
                }
                slot
            }
            NumberNode::Between(unit, from, to) => {
                let mut evaluate_end = |day: NumberRef| {
                    let missing_before = self.missing;
                    let slot = self.evaluate_number(day);
                    // If only calendar years are counted, a date known to the year is exact enough.
                    if *unit == TimeUnit::CalendarYears && day::year(slot.lo) == day::year(slot.hi)
                    {
                        self.missing = missing_before;
                    }
                    slot
                };
                let from = evaluate_end(*from);
                let to = evaluate_end(*to);
                time_between(*unit, from, to)
            }
            NumberNode::Part(part, day) => {
                let missing_before = self.missing;
                let slot = map_interval(self.evaluate_number(*day), |day| {
                    extract_date_part(*part, day)
                });
                // A vague date can have an exact part, such as the year of "2019-05". The date is then not missing.
                if slot.is_exact() {
                    self.missing = missing_before;
                }
                slot
            }
            NumberNode::Month(day) => {
                let slot = self.evaluate_number(*day);
                if day::year(slot.lo) == day::year(slot.hi) {
                    map_interval(slot, day::month)
                } else {
                    // A range that crosses New Year includes both December and January.
                    Slot { lo: 1, hi: 12 }
                }
            }
            NumberNode::Shift(DateShiftUnit::Days, day, amount) => {
                map_interval(self.evaluate_number(*day), |day| {
                    day::add_days(day, *amount)
                })
            }
            NumberNode::Shift(DateShiftUnit::Months, day, amount) => {
                map_interval(self.evaluate_number(*day), |day| {
                    day::add_months(day, *amount)
                })
            }
            NumberNode::Scale(num, amount) => map_interval(self.evaluate_number(*num), |value| {
                value.saturating_mul(*amount)
            }),
            NumberNode::Add(left, right) => combine_intervals(
                self.evaluate_number(*left),
                self.evaluate_number(*right),
                i64::saturating_add,
            ),
            NumberNode::Sub(left, right) => combine_intervals(
                self.evaluate_number(*left),
                self.evaluate_number(*right),
                i64::saturating_sub,
            ),
            NumberNode::Mul(left, right) => combine_intervals(
                self.evaluate_number(*left),
                self.evaluate_number(*right),
                i64::saturating_mul,
            ),
            NumberNode::Min(left, right) => combine_intervals(
                self.evaluate_number(*left),
                self.evaluate_number(*right),
                i64::min,
            ),
            NumberNode::Max(left, right) => combine_intervals(
                self.evaluate_number(*left),
                self.evaluate_number(*right),
                i64::max,
            ),
            NumberNode::Choose(condition, then, otherwise) => {
                match self.evaluate_predicate(*condition) {
                    Kleene::True => self.evaluate_number(*then),
                    Kleene::False => self.evaluate_number(*otherwise),
                    Kleene::Unknown => self
                        .evaluate_number(*then)
                        .enclosing_interval(self.evaluate_number(*otherwise)),
                }
            }
            NumberNode::Issued(id) => self.document_date_interval(*id, |document| document.issued),
            NumberNode::Expires(id) => {
                self.document_date_interval(*id, |document| document.expires)
            }
        }
    }

    /// A date of a document; every day is possible if the document or the date is unknown.
    fn document_date_interval(
        &self,
        id: DocumentId,
        select_date: impl Fn(&crate::facts::Document) -> Option<tongguan_vocabulary::PartialDate>,
    ) -> Slot {
        self.code
            .newest_document_preferring_valid(self.facts, id)
            .and_then(select_date)
            .map_or(Slot::unknown(Kind::Date), day::interval)
    }
}

/// The facts whose absence or vagueness leaves the test `op` unknown. `position` is where the test stands in `code`.
pub(super) fn missing_facts_of_test(
    code: &CompiledExpressions,
    facts: &Facts,
    op: &Op,
    position: OpPosition,
) -> FactSet {
    // A test such as `a + b < c` reads its facts through operands, so it is evaluated again to collect them.
    let reads_facts_directly = facts_read_by(op)[0].is_some();
    if !reads_facts_directly {
        let mut evaluator = Evaluator::new(code, facts);
        evaluator.evaluate_predicate(position);
        return evaluator.missing;
    }

    let mut missing = FactSet::default();
    record_missing_facts(facts, op, &mut missing);
    missing
}

/// Adds to `missing` each fact that the test reads and that is unknown or vague. If the test counts calendar years, a date
/// known to the year is exact enough.
#[inline]
fn record_missing_facts(facts: &Facts, op: &Op, missing: &mut FactSet) {
    let by_year = matches!(op, Op::Age(TimeUnit::CalendarYears, ..));
    for fact in facts_read_by(op).into_iter().flatten() {
        let slot = facts.slot(fact);
        let exact_enough = by_year && day::year(slot.lo) == day::year(slot.hi);
        if !slot.is_exact() && !exact_enough {
            missing.insert(fact);
        }
    }
}

/// The year of a day, or the first or last day of its year or month.
fn extract_date_part(part: DatePart, day: day::PackedDay) -> i64 {
    let year = day::year(day);
    let month = day::month(day);

    match part {
        DatePart::Year => year,
        DatePart::StartOfYear => day::pack(year, 1, 1),
        DatePart::EndOfYear => day::pack(year, 12, 31),
        DatePart::StartOfMonth => day::pack(year, month, 1),
        DatePart::EndOfMonth => day::add_days(day::add_months(day::pack(year, month, 1), 1), -1),
    }
}

/// Maps an interval through a monotone function, by applying it to both ends.
fn map_interval(slot: Slot, monotone_function: impl Fn(i64) -> i64) -> Slot {
    Slot::exact(monotone_function(slot.lo))
        .enclosing_interval(Slot::exact(monotone_function(slot.hi)))
}

/// Combines two intervals with a function that is monotone in each argument, so its extremes are at the four corners.
fn combine_intervals(left: Slot, right: Slot, function: impl Fn(i64, i64) -> i64) -> Slot {
    let values = [
        function(left.lo, right.lo),
        function(left.lo, right.hi),
        function(left.hi, right.lo),
        function(left.hi, right.hi),
    ];
    Slot {
        lo: values.into_iter().fold(i64::MAX, i64::min),
        hi: values.into_iter().fold(i64::MIN, i64::max),
    }
}
