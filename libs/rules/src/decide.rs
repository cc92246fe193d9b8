//! The fast path: one car against one market, without allocating.
//!
//! `judge_rule` gives one rule its value and its effect; [`decide`] folds the effects into the outcome.
//! The full answer of [`evaluate`](crate::evaluate) is made from the same judgements.

use serde::Serialize;

use crate::facts::Facts;
use crate::joint_bans::find_joint_bans;
use crate::kleene::Kleene;
use crate::lang::branch::{self, SingleUnknownResult};
use crate::lang::eval::{Evaluator, FactSet};
use crate::pack::{ExecutableRule, Program, RuleEffect};

/// The combined result of all rules.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum Outcome {
    /// No rule prohibits the vehicle, and no condition is open.
    Permitted,
    /// A document, an inspection, or a payment in place of a ban or a certificate is still required.
    Conditional,
    /// A rule cannot be decided, or only a doubtful rule is violated, or there are no rules.
    Undetermined,
    /// A well-sourced rule in force is violated whatever the missing facts are, and no exemption is proved.
    Prohibited,
}

/// The value of one rule.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum Value {
    /// Met, or not applicable.
    Satisfied,
    /// Broken; or one of several bans of which every value of the missing facts breaks at least one.
    Violated,
    /// A fact is missing or not exact enough.
    Unknown,
    /// The rule itself is disputed, unverified, expired without a known successor, or not expressible.
    Undetermined,
}

/// Why a rule has its value, beyond the comparison itself.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum ValueReason {
    /// The facts decide.
    Facts,
    /// The rule does not apply to this vehicle, trip or day.
    NotApplicable,
    /// An exemption, a transition or a curing document applies.
    Exempt,
    /// Withdrawn or superseded.
    NotLive,
    /// The rule has ended, and its successor is unknown.
    ExpiredWithoutSuccessor,
    /// The interpretations of the rule disagree on this vehicle.
    ReadingsDisagree,
    /// The rule's status, source or confidence is too weak for it to decide.
    Doubtful,
    /// The rule language cannot express the rule.
    NotExpressible,
}

/// The result of one rule for one vehicle, with its effect on the outcome.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct RuleJudgement {
    pub(crate) value: Value,
    /// The value before doubt is considered.
    pub(crate) value_before_doubt: Value,
    pub(crate) because: ValueReason,
    pub(crate) effect: RuleEffect,
    pub(crate) missing: FactSet,
    /// True if documents that the rule requires are missing.
    pub(crate) lacks_documents: bool,
}

impl RuleJudgement {
    /// True if the rule is not satisfied, or has an effect on the outcome.
    pub(crate) fn is_open(&self) -> bool {
        self.value != Value::Satisfied || self.effect != RuleEffect::None
    }

    /// The judgement of an unknown rule that is one of the [joint bans](crate::joint_bans).
    pub(crate) fn into_joint_ban(self) -> Self {
        Self {
            value: Value::Violated,
            value_before_doubt: Value::Violated,
            effect: RuleEffect::Prohibit,
            missing: FactSet::default(),
            ..self
        }
    }
}

/// The short answer for one car and one market.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Decision {
    /// The combined result of all rules.
    pub outcome: Outcome,
    /// Bit `n` is set where rule `n` of the pack is violated.
    pub violated: u128,
    /// Rules whose value is unknown.
    pub unknown: u128,
    /// Rules whose value is undetermined, because they are themselves in doubt.
    pub undetermined: u128,
    /// Rules that require a missing document.
    pub documents: u128,
    /// Rules that determine the outcome.
    pub deciding: u128,
    /// Missing facts that would decide the unknown rules.
    pub missing: FactSet,
}

/// Decides whether one car may enter one market, by running every compiled rule. The rule with the worst effect gives the
/// outcome.
pub fn decide(program: &Program, facts: &Facts) -> Decision {
    let mut tally = Tally::new();
    tally.add_rules(program, facts, 0..program.entries.len());
    tally.into_decision(program, facts)
}

/// Like [`decide`], by some rules only: bit `n` of `rule_bits` selects rule `n`. The other rules count as satisfied.
pub fn decide_rules(program: &Program, facts: &Facts, rule_bits: u128) -> Decision {
    let mut tally = Tally::new();
    tally.add_rules(program, facts, program.rule_indices(rule_bits));
    tally.into_decision(program, facts)
}

/// The outcome of [`decide_rules`], without running the rules that cannot make it worse. The worse of the outcomes by two sets of
/// rules is the outcome by both, if each set has its [related bans](Program::with_related_bans).
pub fn decide_outcome(program: &Program, facts: &Facts, rule_bits: u128) -> Outcome {
    let strict_rules = program.rule_indices(rule_bits & program.strict_rules);
    let other_rules = program.rule_indices(rule_bits & !program.strict_rules);

    let mut tally = Tally::new();
    for index in strict_rules.chain(other_rules) {
        // Effects up to `Levy` leave the car permitted.
        if program.rules[index].worst_effect() > tally.worst_effect.max(RuleEffect::Levy) {
            tally.add_rules(program, facts, std::iter::once(index));
        }
    }
    tally.into_decision(program, facts).outcome
}

/// The results of the rules that have run so far. The order in which rules are added does not matter.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Tally {
    decision: Decision,
    worst_effect: RuleEffect,
}

impl Tally {
    /// Creates a tally to which no rule has been added.
    pub(crate) fn new() -> Self {
        Self {
            decision: Decision {
                outcome: Outcome::Undetermined,
                violated: 0,
                unknown: 0,
                undetermined: 0,
                documents: 0,
                deciding: 0,
                missing: FactSet::default(),
            },
            worst_effect: RuleEffect::None,
        }
    }

    /// Runs the rules with these indices, and records their results.
    #[inline]
    pub(crate) fn add_rules(
        &mut self,
        program: &Program,
        facts: &Facts,
        rule_indices: impl Iterator<Item = usize>,
    ) {
        for index in rule_indices {
            let entry = program.entries[index];
            let rule_bit = || 1_u128 << index;
            let effect =
                match branch::follow_branches(&program.branches, &program.code, facts, entry.entry)
                {
                    branch::SATISFIED => continue,
                    branch::VIOLATED => {
                        self.decision.violated |= rule_bit();
                        entry.on_violated
                    }
                    branch_index => self.decision.record_judgement(
                        &judge_rule_with_unknown_test(program, index, facts, branch_index),
                        rule_bit(),
                    ),
                };

            if effect > self.worst_effect {
                self.worst_effect = effect;
                self.decision.deciding = 0;
            }
            if effect == self.worst_effect && effect > RuleEffect::None {
                self.decision.deciding |= rule_bit();
            }
        }
    }

    /// The decision by the rules that were added.
    pub(crate) fn into_decision(self, program: &Program, facts: &Facts) -> Decision {
        let mut decision = Decision {
            outcome: outcome_of_worst_effect(program, self.worst_effect),
            ..self.decision
        };

        if decision.outcome != Outcome::Prohibited {
            let bans = find_joint_bans(program, facts, decision.unknown, decision.missing);
            if bans != 0 {
                decision.record_joint_bans(program, facts, bans);
            }
        }
        decision
    }
}

/// The outcome of a pack whose rules have at worst this effect.
pub(crate) fn outcome_of_worst_effect(program: &Program, worst_effect: RuleEffect) -> Outcome {
    match worst_effect {
        // A pack without rules has no data, which must not count as permission.
        _ if program.rules.is_empty() => Outcome::Undetermined,
        RuleEffect::Prohibit => Outcome::Prohibited,
        RuleEffect::Refer => Outcome::Undetermined,
        RuleEffect::Condition => Outcome::Conditional,
        RuleEffect::None | RuleEffect::Warn | RuleEffect::Levy => Outcome::Permitted,
    }
}

/// Whether the fast form of a rule finds it satisfied without meeting an unknown test. The rule then has no effect.
pub(crate) fn is_plainly_satisfied(program: &Program, rule_index: usize, facts: &Facts) -> bool {
    let entry = program.entries[rule_index].entry;
    branch::follow_branches(&program.branches, &program.code, facts, entry) == branch::SATISFIED
}

impl Decision {
    /// Records that these unknown rules together prohibit the vehicle.
    #[cold]
    fn record_joint_bans(&mut self, program: &Program, facts: &Facts, bans: u128) {
        self.outcome = Outcome::Prohibited;
        self.deciding = bans;
        self.violated |= bans;
        self.unknown &= !bans;
        self.missing = program
            .rule_indices(self.unknown)
            .flat_map(|index| {
                judge_rule(program, &program.rules[index], facts)
                    .missing
                    .iter()
            })
            .collect();
    }

    /// Records the judgement in the rule's bit and returns the rule's effect.
    fn record_judgement(&mut self, judgement: &RuleJudgement, rule_bit: u128) -> RuleEffect {
        match judgement.value {
            Value::Satisfied => {}
            Value::Violated => self.violated |= rule_bit,
            Value::Unknown => {
                self.unknown |= rule_bit;
                self.missing.extend(judgement.missing);
            }
            Value::Undetermined => self.undetermined |= rule_bit,
        }
        if judgement.lacks_documents {
            self.documents |= rule_bit;
        }
        judgement.effect
    }
}

/// Judges a rule whose quick evaluation stopped at the test `branch_index`, because a fact was unknown. First tries both
/// results of that test, and evaluates the rule in full only if that does not settle it.
fn judge_rule_with_unknown_test(
    program: &Program,
    rule_index: usize,
    facts: &Facts,
    branch_index: u32,
) -> RuleJudgement {
    let rule = &program.rules[rule_index];
    match branch::try_both_values_of_unknown_test(
        &program.branches,
        &program.code,
        facts,
        branch_index,
    ) {
        Some(SingleUnknownResult::Satisfied) => satisfied_judgement(ValueReason::Facts),
        Some(SingleUnknownResult::Open { missing, applies }) => {
            unknown_judgement(rule.effect_if_unknown(applies), missing, false)
        }
        None => judge_rule(program, rule, facts),
    }
}

/// Evaluates one rule in full: its days in force, its scope, its requirement and its exemptions, in that order.
pub(crate) fn judge_rule(program: &Program, rule: &ExecutableRule, facts: &Facts) -> RuleJudgement {
    if !rule.live {
        return satisfied_judgement(ValueReason::NotLive);
    }

    let mut evaluator = Evaluator::new(&program.code, facts);
    let InForceState {
        in_force,
        expired_without_successor,
    } = check_in_force(program, rule, facts);
    if in_force == Kleene::False && !expired_without_successor {
        return satisfied_judgement(ValueReason::NotApplicable);
    }

    let applies = rule.applies.map_or(Kleene::True, |position| {
        evaluator.evaluate_predicate(position)
    });
    if applies == Kleene::False {
        return satisfied_judgement(ValueReason::NotApplicable);
    }

    if expired_without_successor {
        return undetermined_judgement(rule, applies, ValueReason::ExpiredWithoutSuccessor);
    }
    if !rule.expressible {
        return undetermined_judgement(rule, applies, ValueReason::NotExpressible);
    }

    if in_force.is_unknown() {
        evaluator.missing.insert(rule.decided_by);
    }
    let is_in_scope = in_force.and(applies);
    let RequirementResult {
        is_met,
        readings_disagree,
    } = evaluate_requirement(rule, &mut evaluator);
    let is_valid = |id: &i64| program.code.has_valid_document(facts, *id);
    let lacks_documents = !rule.needs.iter().all(is_valid);
    // A rule without a `require` expression demands only its documents.
    let requirement = match rule.require {
        None => Kleene::known(!lacks_documents),
        Some(_) => is_met,
    };

    if requirement == Kleene::True && !readings_disagree {
        // Accompanying documents are due unless an exemption is proved.
        if !lacks_documents || evaluate_exemptions(rule, facts, &mut evaluator) == Kleene::True {
            return satisfied_judgement(ValueReason::Facts);
        }
        // Missing documents never weigh more than the rule that requires them.
        return if is_in_scope == Kleene::True {
            RuleJudgement {
                effect: rule.on_violated.min(RuleEffect::Condition),
                lacks_documents,
                ..satisfied_judgement(ValueReason::Facts)
            }
        } else {
            unknown_judgement(
                rule.on_unknown.min(RuleEffect::Refer),
                evaluator.missing,
                lacks_documents,
            )
        };
    }

    let exempted = evaluate_exemptions(rule, facts, &mut evaluator);
    if exempted == Kleene::True {
        return satisfied_judgement(ValueReason::Exempt);
    }
    if readings_disagree {
        return undetermined_judgement(rule, applies, ValueReason::ReadingsDisagree);
    }

    // A violation means: in scope, requirement not met, and not exempt.
    if is_in_scope.and(!requirement).and(!exempted).is_unknown() {
        let effect = rule.effect_if_unknown(is_in_scope == Kleene::True);
        return unknown_judgement(effect, evaluator.missing, lacks_documents);
    }

    let (value, because) = match (rule.doubtful, rule.on_violated) {
        (false, _) => (Value::Violated, ValueReason::Facts),
        // A doubtful rule that may still require a document counts as violated.
        (true, RuleEffect::Condition) => (Value::Violated, ValueReason::Doubtful),
        (true, _) => (Value::Undetermined, ValueReason::Doubtful),
    };
    RuleJudgement {
        value,
        value_before_doubt: Value::Violated,
        effect: rule.on_violated,
        lacks_documents,
        ..satisfied_judgement(because)
    }
}

/// Whether the known facts fail every reading of a rule's `require` expression, whether or not the rule applies.
pub(crate) fn fails_requirement(program: &Program, rule: &ExecutableRule, facts: &Facts) -> bool {
    let result = evaluate_requirement(rule, &mut Evaluator::new(&program.code, facts));
    result.is_met == Kleene::False && !result.readings_disagree
}

/// Whether an exemption spares the vehicle from a rule, or a vague fact leaves that open.
pub(crate) fn may_be_exempt(program: &Program, rule: &ExecutableRule, facts: &Facts) -> bool {
    evaluate_exemptions(rule, facts, &mut Evaluator::new(&program.code, facts)) != Kleene::False
}

/// Whether a rule is in force on the day that decides.
struct InForceState {
    in_force: Kleene,
    /// True if that day is after the rule's last day, and the rule that follows is unknown.
    expired_without_successor: bool,
}

/// The value of a rule's requirement, over all its interpretations.
struct RequirementResult {
    is_met: Kleene,
    /// True if the vehicle meets one interpretation and fails another.
    readings_disagree: bool,
}

/// Compares the day of the rule's deciding event with the rule's first and last day.
#[inline]
fn check_in_force(program: &Program, rule: &ExecutableRule, facts: &Facts) -> InForceState {
    let mut day = facts.slot(rule.decided_by);
    // An unknown deciding day is assumed not to be before the pack's `as_of` day.
    if !facts.is_known(rule.decided_by) {
        day.lo = program.as_of;
    }

    let has_begun = Kleene::from_certainties(day.lo >= rule.from, day.hi < rule.from);
    let has_not_ended = Kleene::from_certainties(day.hi <= rule.to, day.lo > rule.to);
    InForceState {
        in_force: has_begun.and(has_not_ended),
        expired_without_successor: has_not_ended == Kleene::False && rule.open_ended,
    }
}

/// Evaluates the `require` expression of a rule, and each of its alternative interpretations.
#[inline]
fn evaluate_requirement(rule: &ExecutableRule, evaluator: &mut Evaluator<'_>) -> RequirementResult {
    let main_reading = rule.require.map_or(Kleene::True, |position| {
        evaluator.evaluate_predicate(position)
    });

    if rule.alternatives.is_empty() {
        return RequirementResult {
            is_met: main_reading,
            readings_disagree: false,
        };
    }

    let alternatives = rule
        .alternatives
        .iter()
        .map(|position| evaluator.evaluate_predicate(*position));
    let mut any_true = false;
    let mut any_false = false;
    let mut any_unknown = false;
    for reading in alternatives.chain([main_reading]) {
        any_true |= reading == Kleene::True;
        any_false |= reading == Kleene::False;
        any_unknown |= reading.is_unknown();
    }

    let is_met = if any_unknown {
        Kleene::Unknown
    } else {
        Kleene::known(!any_false)
    };
    RequirementResult {
        is_met,
        readings_disagree: any_true && any_false,
    }
}

/// Whether a curing document, a transition clause or an exemption spares this vehicle from the rule. An exemption must be
/// proved, so a clause whose facts nobody stated counts as false. A clause with a stated but vague fact, such as a year
/// without a month, is `Unknown`.
#[inline]
fn evaluate_exemptions(
    rule: &ExecutableRule,
    facts: &Facts,
    evaluator: &mut Evaluator<'_>,
) -> Kleene {
    if rule
        .cures
        .iter()
        .any(|id| evaluator.code.has_valid_document(facts, *id))
    {
        return Kleene::True;
    }

    let mut exempted = Kleene::False;
    for position in [rule.unless, rule.exempt].into_iter().flatten() {
        let mut clause = Evaluator::new(evaluator.code, facts);
        match clause.evaluate_predicate(position) {
            Kleene::True => return Kleene::True,
            Kleene::Unknown if clause.missing.iter().any(|fact| facts.is_known(fact)) => {
                evaluator.missing.extend(clause.missing);
                exempted = Kleene::Unknown;
            }
            Kleene::Unknown | Kleene::False => {}
        }
    }
    exempted
}

/// The judgement of a rule that lets the vehicle pass.
#[inline]
fn satisfied_judgement(because: ValueReason) -> RuleJudgement {
    RuleJudgement {
        value: Value::Satisfied,
        value_before_doubt: Value::Satisfied,
        because,
        effect: RuleEffect::None,
        missing: FactSet::default(),
        lacks_documents: false,
    }
}

/// The judgement of a rule that missing facts leave open.
#[inline]
fn unknown_judgement(
    effect: RuleEffect,
    missing_facts: FactSet,
    lacks_documents: bool,
) -> RuleJudgement {
    RuleJudgement {
        value: Value::Unknown,
        value_before_doubt: Value::Unknown,
        because: ValueReason::Facts,
        effect,
        missing: missing_facts,
        lacks_documents,
    }
}

/// The judgement of a rule that cannot be decided because of the rule itself, for example because its readings disagree. If
/// it is not certain that the rule applies, its effect is capped at the effect of missing facts.
#[inline]
fn undetermined_judgement(
    rule: &ExecutableRule,
    applies: Kleene,
    because: ValueReason,
) -> RuleJudgement {
    let effect = if applies == Kleene::True {
        rule.on_undetermined
    } else {
        rule.on_undetermined.min(rule.on_unknown)
    };
    RuleJudgement {
        value: Value::Undetermined,
        value_before_doubt: Value::Undetermined,
        effect,
        ..satisfied_judgement(because)
    }
}
