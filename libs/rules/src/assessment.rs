//! The open rules of a verdict, borrowed from the pack and without texts. For callers that evaluate one car many times.

use tongguan_facts::Fact;

use crate::decide::{
    Outcome, RuleJudgement, Value, ValueReason, fails_requirement, is_plainly_satisfied,
    judge_rule, outcome_of_worst_effect,
};
use crate::facts::Facts;
use crate::joint_bans::find_joint_bans;
use crate::lang::eval::FactSet;
use crate::pack::{Pack, Rule, RuleEffect};
use crate::verdict::for_each_missing_document;

/// The outcome and the open rules of a [`Verdict`](crate::Verdict).
#[derive(Debug)]
pub struct Assessment<'a> {
    pack: &'a Pack,
    /// The rules that were evaluated, one bit each.
    rule_bits: u128,
    /// The rules that prohibit the vehicle only together, one bit each.
    joint_bans: u128,
    /// The combined result of all rules.
    pub outcome: Outcome,
    /// The rules that are not satisfied or have an effect, in pack order.
    pub open_rules: Vec<OpenRule<'a>>,
}

/// A rule that is not satisfied, or has an effect on the outcome.
#[derive(Debug, Clone)]
pub struct OpenRule<'a> {
    /// The rule.
    pub rule: &'a Rule,
    /// Its position in the pack.
    pub index: usize,
    judgement: RuleJudgement,
}

/// A document that is still to be produced, or the first of several alternatives.
#[derive(Debug)]
pub struct NeededDocument<'a> {
    /// Its code.
    pub code: &'a str,
    /// The first rule that asks for it.
    pub first_rule: &'a Rule,
    /// All rules that ask for it, one bit each.
    rule_bits: u128,
}

/// Evaluates the selected rules of a pack, with the same results as [`evaluate`](crate::evaluate). Bit `n` of `rule_bits`
/// selects rule `n`; the other rules count as satisfied.
pub fn assess<'a>(pack: &'a Pack, facts: &Facts, rule_bits: u128) -> Assessment<'a> {
    Assessment::collect(pack, facts, rule_bits, |index| {
        find_open_rule(pack, index, facts)
    })
}

/// The rule at this position of the pack with its judgement; `None` if it is satisfied and has no effect.
fn find_open_rule<'a>(pack: &'a Pack, index: usize, facts: &Facts) -> Option<OpenRule<'a>> {
    let program = pack.program();
    if is_plainly_satisfied(program, index, facts) {
        return None;
    }

    let judgement = judge_rule(program, &program.rules[index], facts);
    judgement.is_open().then(|| OpenRule {
        rule: &pack.rules[index],
        index,
        judgement,
    })
}

/// Marks as violated the unknown rules that together prohibit the vehicle, and selects them.
fn mark_joint_bans(pack: &Pack, facts: &Facts, open_rules: &mut [OpenRule<'_>]) -> u128 {
    let mut unknown_rules = 0;
    let mut missing = FactSet::default();
    for open in &*open_rules {
        if open.effect() == RuleEffect::Prohibit {
            return 0;
        }
        if open.value() == Value::Unknown {
            unknown_rules |= 1_u128 << open.index;
            missing.extend(open.judgement.missing);
        }
    }

    let joint_bans = find_joint_bans(pack.program(), facts, unknown_rules, missing);
    for open in open_rules {
        if joint_bans >> open.index & 1 == 1 {
            open.judgement = open.judgement.into_joint_ban();
        }
    }
    joint_bans
}

impl<'a> Assessment<'a> {
    /// Builds an assessment from the result of `open_rule_at` for the position of each selected rule.
    fn collect(
        pack: &'a Pack,
        facts: &Facts,
        rule_bits: u128,
        open_rule_at: impl Fn(usize) -> Option<OpenRule<'a>>,
    ) -> Self {
        let mut open_rules = Vec::with_capacity(pack.rules.len());
        open_rules.extend(
            pack.program()
                .rule_indices(rule_bits)
                .filter_map(open_rule_at),
        );
        let joint_bans = mark_joint_bans(pack, facts, &mut open_rules);
        let worst_effect = open_rules.iter().map(OpenRule::effect).max();

        Self {
            pack,
            rule_bits,
            joint_bans,
            outcome: outcome_of_worst_effect(
                pack.program(),
                worst_effect.unwrap_or(RuleEffect::None),
            ),
            open_rules,
        }
    }

    /// The same result as [`assess`], for facts that differ from the assessed ones only in their documents.
    #[must_use]
    pub fn with_other_documents(&self, facts: &Facts) -> Self {
        Self::collect(self.pack, facts, self.rule_bits, |index| {
            let is_joint_ban = self.joint_bans >> index & 1 == 1;
            if is_joint_ban || self.pack.program().rules[index].names_documents {
                find_open_rule(self.pack, index, facts)
            } else {
                self.open_rule(index).cloned()
            }
        })
    }

    /// The open rule at this position of the pack; `None` if that rule is satisfied and has no effect.
    pub fn open_rule(&self, index: usize) -> Option<&OpenRule<'a>> {
        self.open_rules.iter().find(|open| open.index == index)
    }

    /// The missing facts of a rule, in the order of a verdict: those that an earlier rule misses too come first.
    pub fn missing_facts_in_order(&self, rule: &OpenRule<'_>) -> Vec<Fact> {
        let mut facts: Vec<Fact> = rule.missing_facts().iter().collect();
        facts.sort_by_key(|fact| {
            self.open_rules
                .iter()
                .position(|open| open.missing_facts().contains(*fact))
        });
        facts
    }

    /// The documents that are still to be produced, in the order of a verdict. `facts` are those that were assessed.
    pub fn needed_documents(&self, facts: &Facts) -> Vec<NeededDocument<'a>> {
        let mut documents: Vec<NeededDocument<'a>> = Vec::new();

        for open in &self.open_rules {
            let rule_bit = 1_u128 << open.index;
            for_each_missing_document(self.pack, facts, open.rule, &open.judgement, |codes| {
                let Some(first) = codes.iter().find_map(|code| self.pack.document(code)) else {
                    return;
                };

                let code = first.code.as_str();
                match documents.iter_mut().find(|document| document.code == code) {
                    Some(document) => document.rule_bits |= rule_bit,
                    None => documents.push(NeededDocument {
                        code,
                        first_rule: open.rule,
                        rule_bits: rule_bit,
                    }),
                }
            });
        }
        documents
    }

    /// Whether the facts fail the requirement of a rule, so that the rule is violated if it applies.
    pub fn fails_requirement(&self, rule: &OpenRule<'_>, facts: &Facts) -> bool {
        let program = self.pack.program();
        fails_requirement(program, &program.rules[rule.index], facts)
    }

    /// The effect that an open rule has with other facts.
    pub fn effect_with_other_facts(&self, rule: &OpenRule<'_>, facts: &Facts) -> RuleEffect {
        let program = self.pack.program();
        judge_rule(program, &program.rules[rule.index], facts).effect
    }
}

impl OpenRule<'_> {
    /// Its value.
    pub fn value(&self) -> Value {
        self.judgement.value
    }

    /// Why it has this value.
    pub fn because(&self) -> ValueReason {
        self.judgement.because
    }

    /// Its effect on the outcome.
    pub fn effect(&self) -> RuleEffect {
        self.judgement.effect
    }

    /// The facts that would decide it. None are reported for a rule without an effect.
    pub fn missing_facts(&self) -> FactSet {
        if self.judgement.effect == RuleEffect::None {
            FactSet::default()
        } else {
            self.judgement.missing
        }
    }
}

impl NeededDocument<'_> {
    /// Whether this rule asks for the document.
    pub fn is_needed_by(&self, rule: &OpenRule<'_>) -> bool {
        self.rule_bits & (1_u128 << rule.index) != 0
    }
}
