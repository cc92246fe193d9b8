//! The compiled rules that the evaluator reads, and the effect of each rule value on the verdict.

use std::ops::Range;

use serde::Serialize;
use tongguan_facts::Fact;

use crate::lang::branch::{BranchBuilder, BranchIndex, RulePart, SATISFIED, SLOW, VIOLATED};
use crate::lang::code::{Op, Quantifier, append_to_table};
use crate::lang::eval::FactSet;

/// The effect of a rule on the verdict. The greatest effect of all rules decides.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum RuleEffect {
    /// The rule changes nothing.
    None,
    /// The vehicle is permitted, with a warning.
    Warn,
    /// The vehicle is permitted, and a charge is due.
    Levy,
    /// The vehicle is permitted once a condition is met.
    Condition,
    /// A person must decide.
    Refer,
    /// The vehicle is prohibited.
    Prohibit,
}

/// The fast form of one rule: its first branch, and the effect of a violation.
#[derive(Debug, Clone, Copy)]
pub(crate) struct RuleEntryPoint {
    pub(crate) entry: u32,
    pub(crate) on_violated: RuleEffect,
}

/// The data of one rule that the evaluator needs.
#[derive(Debug, Clone)]
pub(crate) struct ExecutableRule {
    pub(crate) decided_by: Fact,
    /// First and last day in force, packed.
    pub(crate) from: i64,
    pub(crate) to: i64,
    /// True if the successor after the last day is unknown.
    pub(crate) open_ended: bool,
    /// False if the rule was withdrawn or superseded.
    pub(crate) live: bool,
    pub(crate) expressible: bool,
    pub(crate) doubtful: bool,
    pub(crate) applies: Option<u32>,
    pub(crate) unless: Option<u32>,
    pub(crate) exempt: Option<u32>,
    pub(crate) require: Option<u32>,
    pub(crate) alternatives: Vec<u32>,
    /// Ids of documents; any one of them cures a violation.
    pub(crate) cures: Vec<i64>,
    /// Ids of documents that are all required.
    pub(crate) needs: Vec<i64>,
    pub(crate) on_violated: RuleEffect,
    pub(crate) on_unknown: RuleEffect,
    pub(crate) on_undetermined: RuleEffect,
    /// The positions of the ops of all its expressions.
    pub(crate) ops: Range<usize>,
    /// The facts that its expressions and its days in force read.
    pub(crate) reads: FactSet,
    /// True if it requires or checks any document.
    pub(crate) names_documents: bool,
    /// True for a mere fee or warning about the car, which does not bear on whether the car may go, or on what it needs.
    pub(crate) is_side_note: bool,
}

/// Selects the rules that have a property: bit `n` of the result stands for rule `n`.
pub(crate) fn select_rules(
    rules: &[ExecutableRule],
    has_property: impl Fn(&ExecutableRule) -> bool,
) -> u128 {
    (0..rules.len())
        .filter(|index| has_property(&rules[*index]))
        .fold(0, |bits, index| bits | (1_u128 << index))
}

impl ExecutableRule {
    /// The worst effect that any value of the rule can have.
    pub(crate) fn worst_effect(&self) -> RuleEffect {
        self.on_violated
            .max(self.on_unknown)
            .max(self.on_undetermined)
    }

    /// Whether any value of the rule can change the outcome.
    pub(super) fn can_change_outcome(&self) -> bool {
        self.live && self.worst_effect() > RuleEffect::Levy
    }

    /// Whether any value of the rule can prohibit a vehicle or leave the outcome undetermined.
    pub(crate) fn can_prohibit_or_refer(&self) -> bool {
        self.worst_effect() >= RuleEffect::Refer
    }

    /// The effect of the rule when missing facts leave it undecided. Normally this is what the pack chose, `on_unknown`.
    /// But if the pack chose to ignore unknowns and the rule surely applies, a possible ban still goes to a person, and a
    /// possible condition still counts.
    pub(crate) fn effect_if_unknown(&self, surely_applies: bool) -> RuleEffect {
        if self.on_unknown > RuleEffect::None || !surely_applies {
            return self.on_unknown;
        }

        match self.on_violated {
            RuleEffect::Prohibit | RuleEffect::Refer => RuleEffect::Refer,
            RuleEffect::Condition => RuleEffect::Condition,
            RuleEffect::None | RuleEffect::Warn | RuleEffect::Levy => RuleEffect::None,
        }
    }

    /// Converts the rule into a chain of yes-or-no tests, and returns the first. The chain ends in `SATISFIED`, in `VIOLATED`,
    /// or in `SLOW` if the full evaluation must decide. It is built backwards, so that each test knows where to continue.
    pub(super) fn add_branches(
        &self,
        builder: &mut BranchBuilder<'_>,
        constant_lists: &mut Vec<i64>,
    ) -> BranchIndex {
        if !self.live {
            return SATISFIED;
        }
        if !self.expressible {
            return self.add_scope_tests(builder, SLOW);
        }

        let mut add_document_test =
            |quantifier, ids: &[i64], yes, no, builder: &mut BranchBuilder<'_>| {
                let (start, end) = append_to_table(constant_lists, ids.iter().copied());
                builder.add_test(Op::Documents(quantifier, start, end), 0, yes, no)
            };

        builder.part = RulePart::Other;
        // If the requirement fails, an exemption or a curing document can still satisfy the rule.
        let has_plain_violation =
            !self.doubtful && self.needs.is_empty() && self.alternatives.is_empty();
        let mut on_violation = if has_plain_violation { VIOLATED } else { SLOW };
        if has_plain_violation {
            for clause in [self.exempt, self.unless].into_iter().flatten() {
                on_violation = builder.add_predicate(clause, SATISFIED, on_violation);
            }
            if !self.cures.is_empty() {
                on_violation = add_document_test(
                    Quantifier::Any,
                    &self.cures,
                    SATISFIED,
                    on_violation,
                    builder,
                );
            }
        }

        // If the requirement is met, all required documents must also be present.
        let mut on_success = SATISFIED;
        if !self.needs.is_empty() {
            on_success = add_document_test(Quantifier::All, &self.needs, SATISFIED, SLOW, builder);
        }

        builder.part = RulePart::Requirement;
        for reading in self.alternatives.iter().chain(&self.require) {
            on_success = builder.add_predicate(*reading, on_success, on_violation);
        }
        self.add_scope_tests(builder, on_success)
    }

    /// Adds the branches that test whether the rule is in force and applies to the vehicle, and returns the first. They
    /// continue at `if_in_scope`.
    fn add_scope_tests(
        &self,
        builder: &mut BranchBuilder<'_>,
        if_in_scope: BranchIndex,
    ) -> BranchIndex {
        builder.part = RulePart::Scope;
        let mut entry = self.applies.map_or(if_in_scope, |position| {
            builder.add_predicate(position, if_in_scope, SATISFIED)
        });

        builder.part = RulePart::Other;
        // `i64::MAX` means that the rule has no last day, and `i64::MIN` that it has no first day. These tests belong to
        // no expression, so their position is a dummy 0.
        if self.to < i64::MAX {
            // If the successor of an ended rule is unknown, the full evaluation must decide.
            let after_last_day = if self.open_ended { SLOW } else { SATISFIED };
            let test = Op::Within(self.decided_by, i64::MIN, self.to);
            entry = builder.add_test(test, 0, entry, after_last_day);
        }
        if self.from > i64::MIN {
            let test = Op::Within(self.decided_by, self.from, i64::MAX);
            entry = builder.add_test(test, 0, entry, SATISFIED);
        }
        entry
    }
}
