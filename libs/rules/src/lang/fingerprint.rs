//! Reduces facts to what the rules of one pack can tell about them, so that cars which are alike can share one result.

use std::collections::HashSet;

use tongguan_facts::{Fact, Kind};

use super::code::{CompiledExpressions, NumberNode, NumberRef, Op};
use super::eval::FactSet;
use super::leaf::{evaluate_leaf_test, facts_read_by};
use crate::events::all_trip_events;
use crate::facts::Facts;
use crate::slot::Slot;

/// Everything that the [admission rules](crate::Program::admission_rules) of one pack can tell about a car and its trip.
///
/// Two sets of facts with the same fingerprint get the same result from each of those rules. This stays true if both are
/// changed in the same way: by stating a fact, adding a document, or moving or narrowing a date.
///
/// For example, if the rules only ask whether the engine has more than 1,900 cc, cars with 1,498 and 1,598 cc are alike.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Fingerprint(Vec<u8>);

impl Fingerprint {
    /// Lets a fact count with its whole value, whatever the rules read of it.
    pub fn add_value(&mut self, facts: &Facts, fact: Fact) {
        let precision = Precision::of_fact(facts, fact);
        self.add_precision(precision, facts.slot(fact));
        if matches!(precision, Precision::Exact) {
            self.0.extend_from_slice(&facts.slot(fact).lo.to_le_bytes());
        }
    }

    /// The range of a vague fact always counts, because it decides whether bans refuse a car together.
    fn add_precision(&mut self, precision: Precision, slot: Slot) {
        self.0.push(precision as u8);
        if matches!(precision, Precision::Vague) {
            self.0.extend_from_slice(&slot.lo.to_le_bytes());
            self.0.extend_from_slice(&slot.hi.to_le_bytes());
        }
    }
}

/// The parts of the facts that make up a [`Fingerprint`] for one pack.
#[derive(Debug, Clone, Default)]
pub(crate) struct FingerprintRecipe {
    /// Facts that count with their whole value.
    valued_facts: FactSet,
    /// Facts that the rules only compare with constants, each with its distinct comparisons.
    tests: Vec<(Fact, Vec<Op>)>,
}

/// How well a fact is known. Exemptions and the lists of missing facts depend on it.
#[derive(Clone, Copy)]
enum Precision {
    Unknown,
    Vague,
    Exact,
}

impl FingerprintRecipe {
    /// Finds how the ops at these positions read their facts. `deciding_dates` select the rules in force.
    pub(crate) fn new(
        code: &CompiledExpressions,
        positions: impl Iterator<Item = usize> + Clone,
        deciding_dates: impl Iterator<Item = Fact>,
    ) -> Self {
        let document_deadlines = code.issued_before.iter().chain(&code.valid_on);
        let mut valued_facts: FactSet = all_trip_events()
            .chain(deciding_dates)
            .chain(document_deadlines.map(|(_, event)| *event))
            .chain(code.equivalent_stages.iter().map(|stage| stage.fact))
            .collect();
        for position in positions.clone() {
            add_valued_facts(code, &code.ops[position], &mut valued_facts);
        }

        let mut recipe = Self {
            valued_facts,
            ..Self::default()
        };
        let mut known_tests = HashSet::new();
        for position in positions {
            let test = &code.ops[position];
            if let [Some(fact), None] = facts_read_by(test)
                && !valued_facts.contains(fact)
                && known_tests.insert(test)
            {
                match recipe.tests.iter_mut().find(|(tested, _)| *tested == fact) {
                    Some((_, tests)) => tests.push(test.clone()),
                    None => recipe.tests.push((fact, vec![test.clone()])),
                }
            }
        }
        recipe
    }

    /// The fingerprint of facts without documents. It begins with the digest of the pack, so that no two packs share one.
    pub(crate) fn take_fingerprint(
        &self,
        pack_digest: &str,
        code: &CompiledExpressions,
        facts: &Facts,
    ) -> Fingerprint {
        const USUAL_BYTES: usize = 384;

        let mut fingerprint = Fingerprint(Vec::with_capacity(USUAL_BYTES));
        fingerprint.0.extend_from_slice(pack_digest.as_bytes());
        for fact in self.valued_facts.iter() {
            fingerprint.add_value(facts, fact);
        }

        for (fact, tests) in &self.tests {
            let precision = Precision::of_fact(facts, *fact);
            fingerprint.add_precision(precision, facts.slot(*fact));
            // For any other fact, the results follow from what was just added.
            if matches!(precision, Precision::Exact) {
                let results = tests
                    .iter()
                    .filter_map(|test| evaluate_leaf_test(code, facts, test));
                fingerprint.0.extend(results.map(|result| result as u8));
            }
        }
        fingerprint
    }
}

/// Adds the facts of an op for which the result of a test is not enough: those that it computes with, and those that callers
/// search over.
fn add_valued_facts(code: &CompiledExpressions, op: &Op, facts: &mut FactSet) {
    match op {
        Op::Compare(_, left, right) => {
            add_operands(code, *left, facts);
            add_operands(code, *right, facts);
        }
        Op::InList(number, ..) => add_operands(code, *number, facts),
        Op::Age(_, from, to, ..) => {
            facts.insert(*from);
            facts.insert(*to);
        }
        test => {
            if let [Some(fact), _] = facts_read_by(test)
                && is_searched_over(fact)
            {
                facts.insert(fact);
            }
        }
    }
}

/// Adds the facts from which a number is computed. The condition of a choice is among the ops of its rule.
fn add_operands(code: &CompiledExpressions, number: NumberRef, facts: &mut FactSet) {
    match &code.numbers[number as usize] {
        NumberNode::Const(..) | NumberNode::Issued(_) | NumberNode::Expires(_) => {}
        NumberNode::Fact(fact) => facts.insert(*fact),
        NumberNode::Part(_, inner)
        | NumberNode::Month(inner)
        | NumberNode::Shift(_, inner, _)
        | NumberNode::Scale(inner, _) => add_operands(code, *inner, facts),
        NumberNode::Between(_, left, right)
        | NumberNode::Add(left, right)
        | NumberNode::Sub(left, right)
        | NumberNode::Mul(left, right)
        | NumberNode::Min(left, right)
        | NumberNode::Max(left, right)
        | NumberNode::Choose(_, left, right) => {
            add_operands(code, *left, facts);
            add_operands(code, *right, facts);
        }
    }
}

/// Whether callers try other values of this fact that they derive from the stated one, such as a later day.
fn is_searched_over(fact: Fact) -> bool {
    fact == Fact::ModelYear || matches!(fact.kind(), Kind::Date | Kind::Stage(_))
}

impl Precision {
    fn of_fact(facts: &Facts, fact: Fact) -> Self {
        if facts.slot(fact).is_exact() {
            Self::Exact
        } else if facts.is_known(fact) {
            Self::Vague
        } else {
            Self::Unknown
        }
    }
}
