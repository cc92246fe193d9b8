//! Tests that read only facts: the leaves of every predicate.

use tongguan_facts::Fact;

use super::code::{CompiledExpressions, EquivalentStage, Op, Quantifier, Relation, TimeUnit};
use crate::day;
use crate::facts::Facts;
use crate::kleene::Kleene;
use crate::slot::Slot;

/// Evaluates a test that reads its facts directly, such as `vehicle.seats <= 9`. The result is `Unknown` if the facts are
/// too vague to decide it. Returns `None` for an op with operands, such as `And`, which the caller must evaluate itself.
#[inline]
pub(crate) fn evaluate_leaf_test(
    code: &CompiledExpressions,
    facts: &Facts,
    op: &Op,
) -> Option<Kleene> {
    Some(match op {
        Op::Const(value) => Kleene::known(*value),
        Op::Within(fact, lo, hi) => is_within(facts.slot(*fact), *lo, *hi),
        Op::Age(unit, from, to, lo, hi) => {
            let age = time_between(*unit, facts.slot(*from), facts.slot(*to));
            is_within(age, *lo, *hi)
        }
        Op::OneOf(fact, bits) => is_code_in_bit_mask(facts.slot(*fact), *bits),
        Op::FactIn(fact, start, end) => is_in_list(
            &code.lists[*start as usize..*end as usize],
            facts.slot(*fact),
        ),
        Op::Members(Quantifier::Any, fact, bits) => {
            let (certain, possible) = certain_and_possible_members(facts, *fact);
            Kleene::from_certainties(certain & bits != 0, possible & bits == 0)
        }
        Op::Members(Quantifier::All, fact, bits) => {
            let (certain, possible) = certain_and_possible_members(facts, *fact);
            Kleene::from_certainties(certain & bits == *bits, possible & bits != *bits)
        }
        Op::Empty(fact) => {
            let (certain, possible) = certain_and_possible_members(facts, *fact);
            Kleene::from_certainties(possible == 0, certain != 0)
        }
        Op::Documents(quantifier, start, end) => {
            let mut document_ids = code.lists[*start as usize..*end as usize].iter();
            Kleene::known(match quantifier {
                Quantifier::Any => document_ids.any(|id| code.has_valid_document(facts, *id)),
                Quantifier::All => document_ids.all(|id| code.has_valid_document(facts, *id)),
            })
        }
        Op::StartsWith(fact, start, end) => starts_with_any(
            facts.text(*fact),
            &code.texts[*start as usize..*end as usize],
        ),
        Op::Stage(fact, lo, hi, start, end) => {
            let equivalents = &code.equivalent_stages[*start as usize..*end as usize];
            let mut slot = stated_or_implied_stage(facts, *fact, equivalents);

            // The test stores "no limit" as `i32::MIN` or `i32::MAX`. An unknown stage reaches further, so it is cut to
            // that range.
            slot.lo = slot.lo.max(i64::from(i32::MIN));
            slot.hi = slot.hi.min(i64::from(i32::MAX));
            is_within(slot, i64::from(*lo), i64::from(*hi))
        }
        Op::And(_)
        | Op::Or(_)
        | Op::Not
        | Op::Choose(..)
        | Op::Same(_)
        | Op::Compare(..)
        | Op::InList(..) => return None,
    })
}

/// The members that a set fact certainly has, and those that it possibly has, as two bit masks with one bit for each member.
#[inline]
fn certain_and_possible_members(facts: &Facts, set_fact: Fact) -> (i64, i64) {
    let slot = facts.slot(set_fact);
    (slot.lo, slot.hi)
}

/// Whether a text begins with one of the prefixes, without regard to ASCII case.
fn starts_with_any(text: Option<&str>, prefixes: &[Box<str>]) -> Kleene {
    let Some(text) = text else {
        return Kleene::Unknown;
    };

    Kleene::known(prefixes.iter().any(|prefix| {
        text.as_bytes()
            .get(..prefix.len())
            .is_some_and(|head| head.eq_ignore_ascii_case(prefix.as_bytes()))
    }))
}

/// The range of emission stages that the car may have in one family, such as Euro. If that stage is not stated, a stage of
/// another family can raise the lower end: a pack may declare that China 6 means at least Euro 5.
fn stated_or_implied_stage(facts: &Facts, fact: Fact, equivalents: &[EquivalentStage]) -> Slot {
    let mut slot = facts.slot(fact);
    // Only an unknown stage has a negative lower bound.
    let is_stated = slot.lo >= 0;
    if is_stated {
        return slot;
    }

    for equivalent in equivalents {
        if facts.slot(equivalent.fact).lo >= equivalent.from {
            slot.lo = slot.lo.max(equivalent.reaches);
        }
    }
    slot
}

/// The one or two facts that a test reads directly; two `None`s for an op that names no fact.
pub(crate) fn facts_read_by(op: &Op) -> [Option<Fact>; 2] {
    match op {
        Op::Age(_, from, to, ..) => [Some(*from), Some(*to)],
        Op::Within(fact, ..)
        | Op::OneOf(fact, _)
        | Op::FactIn(fact, ..)
        | Op::Members(_, fact, _)
        | Op::Empty(fact)
        | Op::StartsWith(fact, ..)
        | Op::Stage(fact, ..) => [Some(*fact), None],
        _ => [None, None],
    }
}

/// Whether a value, known as an interval, lies from `lo` to `hi`. Unknown if the interval is partly inside.
#[inline]
pub(super) fn is_within(slot: Slot, lo: i64, hi: i64) -> Kleene {
    Kleene::from_certainties(lo <= slot.lo && slot.hi <= hi, slot.hi < lo || hi < slot.lo)
}

/// Whether a code is among those whose bits are set in the mask.
#[inline]
pub(super) fn is_code_in_bit_mask(code: Slot, bit_mask: u64) -> Kleene {
    if code.is_exact() {
        Kleene::known(bit_mask >> code.lo & 1 == 1)
    } else {
        is_code_range_in_bit_mask(code, bit_mask)
    }
}

/// Whether a code that is known only as a range is among those in the mask. Not inlined, because stated codes are exact and
/// ranges are rare.
#[cold]
fn is_code_range_in_bit_mask(Slot { lo, hi }: Slot, bit_mask: u64) -> Kleene {
    const HIGHEST_BIT: i64 = 63;
    if lo < 0 || hi > HIGHEST_BIT {
        return Kleene::Unknown;
    }

    // One bit for each code from `lo` to `hi`.
    let possible = (u64::MAX >> (HIGHEST_BIT - (hi - lo))) << lo;
    let all_are_listed = possible & !bit_mask == 0;
    let none_is_listed = possible & bit_mask == 0;
    Kleene::from_certainties(all_are_listed, none_is_listed)
}

/// Whether a value, known as an interval, is in the list. For a vague value the result is never true: it is false if no
/// item lies in the interval, and otherwise unknown.
#[inline]
pub(super) fn is_in_list(list: &[i64], slot: Slot) -> Kleene {
    if slot.is_exact() {
        return Kleene::known(list.contains(&slot.lo));
    }
    let possible = list.iter().any(|item| slot.lo <= *item && *item <= slot.hi);
    Kleene::from_certainties(false, !possible)
}

/// Compares two values that are known as intervals. The result is known only if it is the same for all their possible values.
#[inline]
pub(super) fn compare_intervals(relation: Relation, left: Slot, right: Slot) -> Kleene {
    match relation {
        Relation::Lt => Kleene::from_certainties(left.hi < right.lo, left.lo >= right.hi),
        Relation::Le => Kleene::from_certainties(left.hi <= right.lo, left.lo > right.hi),
        Relation::Gt => Kleene::from_certainties(left.lo > right.hi, left.hi <= right.lo),
        Relation::Ge => Kleene::from_certainties(left.lo >= right.hi, left.hi < right.lo),
        Relation::Eq => are_equal(left, right),
        Relation::Ne => !are_equal(left, right),
    }
}

/// True for the same exact value, false for disjoint intervals, and otherwise unknown.
#[inline]
fn are_equal(left: Slot, right: Slot) -> Kleene {
    let are_disjoint = left.hi < right.lo || right.hi < left.lo;
    Kleene::from_certainties(left.is_exact() && left == right, are_disjoint)
}

/// Counts the time between two days. The count rises with the second day and falls with the first.
#[inline]
pub(super) fn time_between(unit: TimeUnit, from: Slot, to: Slot) -> Slot {
    if from.is_exact() && to.is_exact() {
        return Slot::exact(time_between_exact_days(unit, from.lo, to.lo));
    }
    time_between_date_ranges(unit, from, to)
}

/// The shortest and the longest time between two dates that are known as ranges. Not inlined, because most dates are exact.
#[cold]
fn time_between_date_ranges(unit: TimeUnit, from: Slot, to: Slot) -> Slot {
    Slot {
        lo: time_between_exact_days(unit, from.hi, to.lo),
        hi: time_between_exact_days(unit, from.lo, to.hi),
    }
}

/// The time between two exact days. Years and months are counted in thousandths.
#[inline]
fn time_between_exact_days(unit: TimeUnit, from: day::PackedDay, to: day::PackedDay) -> i64 {
    match unit {
        TimeUnit::Years => day::years_between(from, to),
        TimeUnit::Months => day::months_between(from, to),
        TimeUnit::Days => day::days_between(from, to),
        TimeUnit::CalendarYears => day::calendar_years_between(from, to),
        TimeUnit::FiscalYears(start) => day::fiscal_years_between(from, to, i64::from(start)),
    }
}
