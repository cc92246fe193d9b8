//! Selects the rules whose result can change with a date, so that trying many days does not run the other rules again.
//!
//! A selection of rules is a bit mask, as in a [`Decision`]: bit `n` stands for rule `n` of the pack.

use tongguan_facts::Fact;

use crate::decide::{Decision, Tally, is_plainly_satisfied};
use crate::facts::Facts;
use crate::lang::code::Op;
use crate::lang::eval::FactSet;
use crate::pack::{Program, select_rules};

/// The selection of every rule.
pub const ALL_RULES: u128 = u128::MAX;

/// Decides one car for many days of one date, which its facts give as a period.
#[derive(Debug)]
pub struct PeriodDecider<'a> {
    program: &'a Program,
    /// The results of the rules that are the same on every day of the period.
    constant_results: Tally,
    varying_rules: u128,
}

impl<'a> PeriodDecider<'a> {
    /// Prepares the decisions by the selected rules for the days that `date` can have in `facts`, where it must be known.
    pub fn new(program: &'a Program, facts: &Facts, date: Fact, rule_bits: u128) -> Self {
        let dates: FactSet = std::iter::once(date).collect();
        let varying_rules = program.find_varying_rules(rule_bits, facts, dates);

        let mut constant_results = Tally::new();
        constant_results.add_rules(
            program,
            facts,
            program.rule_indices(rule_bits & !varying_rules),
        );

        Self {
            program,
            constant_results,
            varying_rules,
        }
    }

    /// The same result as [`decide_rules`](crate::decide_rules). The facts must be those given to [`PeriodDecider::new`], with the date set
    /// to a day of its period.
    pub fn decide(&self, facts: &Facts) -> Decision {
        let rule_indices = self.program.rule_indices(self.varying_rules);

        let mut tally = self.constant_results;
        tally.add_rules(self.program, facts, rule_indices);
        tally.into_decision(self.program, facts)
    }
}

impl Program {
    /// The indices of the selected rules, in pack order.
    pub(crate) fn rule_indices(&self, rule_bits: u128) -> impl Iterator<Item = usize> {
        let rule_count = self.rules.len();
        let mut remaining = rule_bits;

        std::iter::from_fn(move || {
            let index = remaining.trailing_zeros() as usize;
            // This clears the lowest bit that is set.
            remaining &= remaining.wrapping_sub(1);
            (index < rule_count).then_some(index)
        })
    }

    /// Selects the rules that read a fact.
    pub fn rules_reading(&self, fact: Fact) -> u128 {
        select_rules(&self.rules, |rule| rule.reads.contains(fact))
    }

    /// Selects those of `rule_bits` whose result may differ between the days that `dates` can have in `facts`.
    pub(crate) fn find_varying_rules(
        &self,
        rule_bits: u128,
        facts: &Facts,
        dates: FactSet,
    ) -> u128 {
        let has_dated_documents = facts.has_dated_documents();
        let may_vary = |index: &usize| {
            let rule = &self.rules[*index];
            // A document can be in time on one day and too late on another, although the rule itself reads no date.
            if has_dated_documents && rule.names_documents {
                return true;
            }
            // A test that has a known result for a whole period has that result on each of its days.
            rule.reads.intersects(dates) && !is_plainly_satisfied(self, *index, facts)
        };

        self.rule_indices(rule_bits)
            .filter(may_vary)
            .fold(0, |bits, index| bits | (1_u128 << index))
    }

    /// Selects those bans of `rule_bits` that the facts may violate.
    pub(crate) fn find_possible_bans(&self, rule_bits: u128, facts: &Facts) -> u128 {
        self.rule_indices(rule_bits & self.bans)
            .filter(|index| !is_plainly_satisfied(self, *index, facts))
            .fold(0, |bits, index| bits | (1_u128 << index))
    }

    /// The facts that the selected rules read.
    pub(crate) fn facts_read_by(&self, rule_bits: u128) -> FactSet {
        let mut facts = FactSet::default();
        for index in self.rule_indices(rule_bits) {
            facts.extend(self.rules[index].reads);
        }
        facts
    }

    /// The ops of the expressions of the selected rules.
    pub(crate) fn ops_of(&self, rule_bits: u128) -> Vec<&[Op]> {
        if rule_bits == ALL_RULES {
            return vec![self.code.ops.as_slice()];
        }

        self.rule_indices(rule_bits)
            .map(|index| &self.code.ops[self.rules[index].ops.clone()])
            .collect()
    }
}
