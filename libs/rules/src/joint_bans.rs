//! Finds bans that refuse a vehicle together, whatever its missing facts turn out to be.
//!
//! Kleene's logic looks at one test at a time. If residents may import cars of 3 years and all others cars of 5 years, it leaves
//! both rules unknown for a car of 12 years whose importer is unknown. So the search divides the possible values of a missing
//! fact into cases, and judges the bans in each. A refusal is always proved; a search that runs too long leaves the rules unknown.

use tongguan_facts::{Fact, Kind};

use crate::day;
use crate::decide::{Value, ValueReason, judge_rule, may_be_exempt};
use crate::facts::Facts;
use crate::lang::code::Op;
use crate::lang::eval::FactSet;
use crate::lang::leaf::{evaluate_leaf_test, facts_read_by};
use crate::pack::{ExecutableRule, Program, RuleEffect};
use crate::slot::Slot;

/// Maximum number of cases that one search judges.
const MAX_CASES: usize = 512;

/// Selects those of the `unknown_rules` of which at least one prohibits the vehicle for every value of the `missing` facts.
/// Selects none if some values avoid all bans.
pub(crate) fn find_joint_bans(
    program: &Program,
    facts: &Facts,
    unknown_rules: u128,
    missing: FactSet,
) -> u128 {
    let open_bans = unknown_rules & program.bans;
    if open_bans == 0 || facts.judges_bans_separately() {
        return 0;
    }

    // Kleene's logic is exact for a fact that only one test reads.
    let to_guess = program
        .facts_tested_repeatedly(open_bans)
        .intersection(missing);
    if to_guess.is_empty() {
        return 0;
    }

    let prove_refusal = |bans: u128| {
        let mut search = CaseSearch {
            program,
            facts: facts.clone(),
            remaining_cases: MAX_CASES,
        };
        search.prove_refusal(bans)
    };

    if ordinary_vehicle_avoids_bans(program, facts, open_bans, to_guess) {
        #[cfg(test)]
        assert_eq!(
            prove_refusal(open_bans),
            None,
            "the search must agree with the guess"
        );
        return 0;
    }

    // A ban that the proof can do without is no reason: an old trailer is not refused because it might have been a taxi.
    let mut joint_bans = prove_refusal(open_bans).unwrap_or(0);
    for index in program.rule_indices(joint_bans) {
        joint_bans = prove_refusal(joint_bans & !(1_u128 << index)).unwrap_or(joint_bans);
    }
    joint_bans
}

/// Guesses values of the missing facts that avoid all these bans. Nearly every listing has such values, and the search would judge
/// every ban some dozen times to reach them. False proves nothing.
fn ordinary_vehicle_avoids_bans(
    program: &Program,
    facts: &Facts,
    mut open_bans: u128,
    mut to_guess: FactSet,
) -> bool {
    let mut guessed_facts = facts.clone();

    while !to_guess.is_empty() {
        for fact in to_guess.iter() {
            let stated = guessed_facts.slot(fact);
            if stated.is_exact() {
                return false;
            }
            guessed_facts.set_slot(fact, guess_ordinary_value(fact.kind(), stated));
        }

        let judged_bans = std::mem::take(&mut open_bans);
        let mut missing = FactSet::default();
        for index in program.rule_indices(judged_bans) {
            let rule = &program.rules[index];
            let judgement = judge_rule(program, rule, &guessed_facts);
            let is_unknown = judgement.value == Value::Unknown;

            // An exemption must be proved, so a guess may not claim one.
            let claims_exemption = judgement.because == ValueReason::Exempt
                || is_unknown && may_be_exempt(program, rule, &guessed_facts);
            if judgement.effect == RuleEffect::Prohibit || claims_exemption {
                return false;
            }
            if is_unknown {
                open_bans |= 1_u128 << index;
                missing.extend(judgement.missing);
            }
        }
        to_guess = program
            .facts_tested_repeatedly(open_bans)
            .intersection(missing);
    }
    true
}

/// The latest possible day or emission stage, or else the lowest possible value: no, the first word of a code, or a set without further members.
fn guess_ordinary_value(kind: Kind, stated: Slot) -> Slot {
    let Slot { lo, hi } = restrict_to_schema(kind, stated);
    match kind {
        Kind::Date | Kind::Stage(_) => Slot::exact(hi),
        _ => Slot::exact(lo),
    }
}

impl Program {
    /// Adds to a selection of rules the bans that can refuse a vehicle together with a selected ban.
    pub fn with_related_bans(&self, rule_bits: u128) -> u128 {
        self.add_related_bans(rule_bits, self.bans)
    }

    /// Adds to a selection those `candidates` that share a fact with a selected ban, directly or through other candidates.
    pub(crate) fn add_related_bans(&self, mut rule_bits: u128, candidates: u128) -> u128 {
        loop {
            let facts = self.facts_read_by(rule_bits & self.bans);
            let related = self
                .rule_indices(candidates & !rule_bits)
                .filter(|index| self.rules[*index].reads.intersects(facts))
                .fold(0, |bits, index| bits | (1_u128 << index));
            if related == 0 {
                return rule_bits;
            }
            rule_bits |= related;
        }
    }

    /// The facts that two of the selected rules read, or that one of them reads twice.
    fn facts_tested_repeatedly(&self, rule_bits: u128) -> FactSet {
        let mut seen = FactSet::default();
        let mut repeated = FactSet::default();
        for index in self.rule_indices(rule_bits) {
            let reads = self.rules[index].reads;
            repeated.extend(self.repeated_facts[index]);
            repeated.extend(seen.intersection(reads));
            seen.extend(reads);
        }
        repeated
    }
}

/// The facts that a rule may read more than once. Those of its arithmetic always count.
pub(crate) fn find_repeated_facts(ops: &[Op], rule: &ExecutableRule) -> FactSet {
    let ops = &ops[rule.ops.clone()];
    if ops
        .iter()
        .any(|op| matches!(op, Op::Compare(..) | Op::InList(..)))
    {
        return rule.reads;
    }

    let mut seen = FactSet::default();
    if rule.from > i64::MIN || rule.to < i64::MAX {
        seen.insert(rule.decided_by);
    }

    let mut repeated = FactSet::default();
    for fact in ops.iter().flat_map(facts_read_by).flatten() {
        if seen.contains(fact) {
            repeated.insert(fact);
        }
        seen.insert(fact);
    }
    repeated
}

/// A depth-first search for values of the missing facts with which no ban prohibits the vehicle.
struct CaseSearch<'a> {
    program: &'a Program,
    /// The facts, narrowed to the current case.
    facts: Facts,
    remaining_cases: usize,
}

/// A ban that the current case leaves unknown.
struct OpenBan {
    index: usize,
    missing: FactSet,
}

impl CaseSearch<'_> {
    /// The bans that refuse every vehicle of the current case; `None` if that cannot be proved.
    fn prove_refusal(&mut self, bans: u128) -> Option<u128> {
        self.remaining_cases = self.remaining_cases.checked_sub(1)?;

        let mut open_bans = Vec::new();
        for index in self.program.rule_indices(bans) {
            let judgement = judge_rule(self.program, &self.program.rules[index], &self.facts);
            if judgement.effect == RuleEffect::Prohibit {
                return Some(1 << index);
            }
            if judgement.value == Value::Unknown {
                let missing = judgement.missing;
                open_bans.push(OpenBan { index, missing });
            }
        }

        let open_bits = select_bans(open_bans.iter());
        let fact = self.choose_fact(&open_bans, open_bits)?;
        let waiting_for_fact =
            select_bans(open_bans.iter().filter(|ban| ban.missing.contains(fact)));
        let cases = self.divide_values(fact, waiting_for_fact)?;

        let stated = self.facts.slot(fact);
        let mut refusing_bans = 0;
        for case in cases {
            self.facts.set_slot(fact, case);
            let bans_of_case = self.prove_refusal(open_bits)?;

            // Bans that do not wait for this fact refuse the other cases too.
            if bans_of_case & waiting_for_fact == 0 {
                refusing_bans = bans_of_case;
                break;
            }
            refusing_bans |= bans_of_case;
        }

        self.facts.set_slot(fact, stated);
        Some(refusing_bans)
    }

    /// The missing fact to divide next. Dates come last, because they have the most cases.
    fn choose_fact(&self, open_bans: &[OpenBan], open_bits: u128) -> Option<Fact> {
        let shared_facts = self.program.facts_tested_repeatedly(open_bits);

        open_bans
            .iter()
            .flat_map(|ban| {
                let candidates = ban.missing.intersection(shared_facts).iter();
                candidates.map(|fact| (fact, ban.missing.len()))
            })
            .min_by_key(|(fact, missing_count)| (fact.kind() == Kind::Date, *missing_count))
            .map(|(fact, _)| fact)
    }

    /// Divides the possible values of a fact into cases that cover them all. `bans` are the rules that wait for the fact.
    fn divide_values(&self, fact: Fact, bans: u128) -> Option<Vec<Slot>> {
        let stated = self.facts.slot(fact);
        let Slot { lo, hi } = restrict_to_schema(fact.kind(), stated);
        if lo == hi {
            return (!stated.is_exact()).then(|| vec![Slot::exact(lo)]);
        }

        if matches!(fact.kind(), Kind::Set(_)) {
            let open_members = hi & !lo & self.members_in_unknown_tests(fact, bans);
            let member = 1 << open_members.checked_ilog2()?;
            let without_member = Slot {
                lo,
                hi: hi & !member,
            };
            let with_member = Slot {
                lo: lo | member,
                hi,
            };
            return Some(vec![without_member, with_member]);
        }

        let is_date = fact.kind() == Kind::Date;
        let step = |value, amount| {
            if is_date {
                day::add_days(value, amount)
            } else {
                value + amount
            }
        };
        let limit = self
            .limits_in_tests(fact, bans)
            .into_iter()
            .flat_map(|(first, last)| {
                let before_first = (lo < first && first <= hi).then(|| step(first, -1));
                [before_first, Some(last)]
            })
            .flatten()
            // A test such as "before 1 May" can end on a packed value that is no day.
            .find(|last| (lo..hi).contains(last) && (!is_date || day::to_date(*last).is_some()));
        if let Some(last) = limit {
            let rest = step(last, 1);
            return Some(vec![Slot { lo, hi: last }, Slot { lo: rest, hi }]);
        }

        // Without a limit to divide at, the values are halved. If any value avoids the bans, one of the ends usually does.
        let length = if is_date {
            day::days_between(lo, hi)
        } else {
            hi - lo
        };
        let middle = step(lo, length / 2);
        let rest = step(middle, 1);
        Some(vec![
            Slot::exact(hi),
            Slot::exact(lo),
            Slot { lo, hi: middle },
            Slot { lo: rest, hi },
        ])
    }

    /// The tests of these bans that read a fact directly and are unknown in the current case.
    fn unknown_tests(&self, fact: Fact, bans: u128) -> impl Iterator<Item = &Op> {
        let code = &self.program.code;

        self.program
            .rule_indices(bans)
            .flat_map(move |index| &code.ops[self.program.rules[index].ops.clone()])
            .filter(move |test| facts_read_by(test)[0] == Some(fact))
            .filter(move |test| {
                evaluate_leaf_test(code, &self.facts, test).is_some_and(crate::Kleene::is_unknown)
            })
    }

    /// The members of a set that the unknown tests ask about, as a bit mask.
    fn members_in_unknown_tests(&self, set: Fact, bans: u128) -> i64 {
        self.unknown_tests(set, bans)
            .fold(0, |members, test| match test {
                Op::Members(_, _, tested) => members | tested,
                _ => i64::MAX,
            })
    }

    /// The first and last value of each range with which the bans compare a fact, including their days in force.
    fn limits_in_tests(&self, fact: Fact, bans: u128) -> Vec<(i64, i64)> {
        let mut limits: Vec<(i64, i64)> = self
            .program
            .rule_indices(bans)
            .map(|index| &self.program.rules[index])
            .filter(|rule| rule.decided_by == fact)
            .map(|rule| (rule.from, rule.to))
            .collect();

        for test in self.unknown_tests(fact, bans) {
            match *test {
                Op::Within(_, first, last) => limits.push((first, last)),
                Op::Stage(_, first, last, ..) => limits.push((first.into(), last.into())),
                Op::OneOf(_, words) => {
                    let listed = (0..64).filter(|word| words >> word & 1 == 1);
                    limits.extend(listed.map(|word| (word, word)));
                }
                Op::FactIn(_, start, end) => {
                    let listed = &self.program.code.lists[start as usize..end as usize];
                    limits.extend(listed.iter().map(|value| (*value, *value)));
                }
                _ => {}
            }
        }
        limits
    }
}

fn select_bans<'a>(bans: impl Iterator<Item = &'a OpenBan>) -> u128 {
    bans.fold(0, |bits, ban| bits | (1_u128 << ban.index))
}

/// The part of a slot that the schema allows. The slot of an unknown fact is wider.
fn restrict_to_schema(kind: Kind, slot: Slot) -> Slot {
    let (min, max) = match kind {
        Kind::Set(words) => {
            let all_words = i64::MAX >> (63 - words.len());
            return Slot {
                lo: slot.lo,
                hi: slot.hi & all_words,
            };
        }
        Kind::Int(min, max) => (min, max),
        // A slot holds a number in thousandths.
        Kind::Number(min, max) => (min * 1_000, max * 1_000),
        Kind::Code(words) => (0, words.len() as i64 - 1),
        Kind::Stage(_) => (0, i32::MAX.into()),
        Kind::Flag | Kind::Date | Kind::Country | Kind::Text => return slot,
    };

    Slot {
        lo: slot.lo.clamp(min, max),
        hi: slot.hi.clamp(min, max),
    }
}
