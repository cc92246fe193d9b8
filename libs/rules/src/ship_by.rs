//! Finds how long a verdict stays as good as it is, by moving the plan forward.
//!
//! Each rule has a reference event on the trip, such as the bill of lading or the arrival. The search moves each reference event
//! separately, together with the steps that follow it. So each event has its own last good day.
//!
//! Verdicts need not be monotone in a date: a ban between three and thirty years ends again. So the search does not bisect the
//! verdict, but evaluates every day on which a test changes.

use std::cell::LazyCell;

use serde::Serialize;
use tongguan_facts::Fact;

use crate::date_search::{ShiftDirection, find_first_harmful_delay, search_decision_changes};
use crate::day;
use crate::decide::{Decision, Outcome, Value, decide, decide_rules, judge_rule};
use crate::events::all_trip_events;
use crate::facts::Facts;
use crate::lang::eval::FactSet;
use crate::pack::{Pack, RuleEffect};
use crate::slot::Slot;

/// How far ahead [`ship_by`] looks, in days: five years.
pub const HORIZON_DAYS: i64 = 1_827;

/// The last day on which a verdict stays as good as it is.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum ShippingDeadline {
    /// The verdict gets worse; if it only improves, this is the first improvement.
    Until {
        /// The date that was moved.
        over: &'static str,
        /// The day before the change, `YYYY-MM-DD`.
        last_day: String,
        /// The verdict of today's plan.
        now: Outcome,
        /// The verdict on the day after `last_day`.
        then: Outcome,
        /// Rules that decide on the day after.
        rules: Vec<String>,
    },
    /// The verdict does not change within the days that were checked.
    Holds {
        /// The date that was moved.
        over: &'static str,
        /// The last day that was checked.
        through: String,
    },
    /// The date to move is not known.
    NoDate {
        /// The date to supply.
        over: &'static str,
    },
}

impl ShippingDeadline {
    /// The last day to ship, `YYYY-MM-DD`, if the verdict gets worse on the day after.
    /// An improvement is no deadline and gives `None`.
    pub fn deadline(&self) -> Option<&str> {
        match self {
            Self::Until {
                last_day,
                now,
                then,
                ..
            } if then > now => Some(last_day),
            Self::Until { .. } | Self::Holds { .. } | Self::NoDate { .. } => None,
        }
    }
}

/// The last good days of a plan.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct LastDays {
    /// The last day that the plan reaches first: its event must have happened by then.
    pub first: ShippingDeadline,
    /// The last day of each event that has one.
    pub each: Vec<ShippingDeadline>,
}

/// Postpones each dated trip event that the rules depend on, to find its last good day. Returns all such deadlines, and as
/// `first` the one with the fewest days to spare.
pub fn find_last_days(pack: &Pack, facts: &Facts) -> LastDays {
    let current_outcome = decide(pack.program(), facts).outcome;
    let mut searches: Vec<DeadlineSearchResult> = events_affecting_outcome(pack, facts)
        .into_iter()
        .filter(|event| facts.is_known(*event))
        .map(|event| postpone_until_outcome_changes(pack, facts, current_outcome, event))
        .collect();

    // Deadlines come first, then the nearest change. The sort is stable, so the latest event stays first among equals.
    searches.sort_by_key(|search| {
        (
            search.result.deadline().is_none(),
            search.days_to_change.unwrap_or(i64::MAX),
        )
    });

    // If no postponement changes anything, ask for a missing date, or else report that the outcome holds.
    let first = match searches.first() {
        Some(search) if search.days_to_change.is_some() => search.result.clone(),
        unchanged => match (find_undated_event(pack, facts), unchanged) {
            (Some(event), _) => ShippingDeadline::NoDate { over: event.name() },
            (None, Some(search)) => search.result.clone(),
            (None, None) => ship_by(pack, facts, pack.measured_at),
        },
    };
    let each = searches
        .into_iter()
        .map(|search| search.result)
        .filter(|result| result.deadline().is_some())
        .collect();

    LastDays { first, each }
}

/// The events whose dates can change the outcome of this plan, latest first. Besides the events of the pack, these are the
/// events on which documents with a last day must still be valid.
pub(crate) fn events_affecting_outcome(pack: &Pack, facts: &Facts) -> Vec<Fact> {
    let expiry_events: Vec<Fact> = pack
        .program()
        .code
        .required_events_and_expiry_days(facts)
        .map(|(event, _)| event)
        .collect();
    all_trip_events()
        .rev()
        .filter(|event| pack.events.contains(event) || expiry_events.contains(event))
        .collect()
}

/// The latest event without a date that an unknown rule depends on.
fn find_undated_event(pack: &Pack, facts: &Facts) -> Option<Fact> {
    let program = pack.program();
    let mut missing = FactSet::default();
    for rule in &program.rules {
        let judgement = judge_rule(program, rule, facts);
        // Effects up to `Levy` leave the car permitted, so only stronger ones matter.
        if judgement.value == Value::Unknown && judgement.effect > RuleEffect::Levy {
            missing.extend(judgement.missing);
        }
    }

    pack.events
        .iter()
        .copied()
        .find(|event| missing.contains(*event) && !facts.is_known(*event))
}

/// Moves `moved_event` forward (with every later step of the voyage) until the outcome gets worse. Checks [`HORIZON_DAYS`] ahead.
///
/// If the rules have several reference events, [`find_last_days`] checks each of them.
pub fn ship_by(pack: &Pack, facts: &Facts, moved_event: Fact) -> ShippingDeadline {
    if facts.is_known(moved_event) {
        let current_outcome = decide(pack.program(), facts).outcome;
        postpone_until_outcome_changes(pack, facts, current_outcome, moved_event).result
    } else {
        ShippingDeadline::NoDate {
            over: moved_event.name(),
        }
    }
}

/// The result of moving one event forward.
struct DeadlineSearchResult {
    /// Days from the plan to the change; `None` if the outcome does not change.
    days_to_change: Option<i64>,
    result: ShippingDeadline,
}

/// Postpones a trip event by up to [`HORIZON_DAYS`], and reports the first day on which the outcome is worse than
/// `current_outcome`. If it never is, reports the first improvement, or that nothing changes. A vague date starts from its
/// first possible day.
fn postpone_until_outcome_changes(
    pack: &Pack,
    facts: &Facts,
    current_outcome: Outcome,
    moved_event: Fact,
) -> DeadlineSearchResult {
    let is_exact_date = facts.slot(moved_event).is_exact();
    let planned_day = facts.slot(moved_event).lo;
    let mut plan = facts.clone();
    plan.set_slot(moved_event, Slot::exact(planned_day));
    let format_day = |days| day::format_interval(Slot::exact(day::add_days(planned_day, days)));

    let mut change = None;
    for (days, later_decision) in search_decision_changes(
        pack,
        &plan,
        moved_event,
        ShiftDirection::Later,
        HORIZON_DAYS,
    ) {
        let is_worse = later_decision.outcome > current_outcome;
        // With a vague date, an improvement may come from making the date exact and not from waiting, so it does not count.
        let is_better = is_exact_date && later_decision.outcome < current_outcome;
        if is_worse || (is_better && change.is_none()) {
            change = Some((days, later_decision));
        }
        // After an improvement the search goes on, because a worse day may follow. But nothing is worse than a ban.
        if is_worse || current_outcome == Outcome::Prohibited && change.is_some() {
            break;
        }
    }

    let Some((days, later_decision)) = change else {
        return DeadlineSearchResult {
            days_to_change: None,
            result: ShippingDeadline::Holds {
                over: moved_event.name(),
                through: format_day(HORIZON_DAYS),
            },
        };
    };
    DeadlineSearchResult {
        days_to_change: Some(days),
        result: ShippingDeadline::Until {
            over: moved_event.name(),
            last_day: format_day(days - 1),
            now: current_outcome,
            then: later_decision.outcome,
            rules: rule_ids_from_bits(pack, later_decision.deciding),
        },
    }
}

/// The trip event with the fewest days to spare, and its last good day as `YYYY-MM-DD`. One day later the car is
/// prohibited, or one more rule cannot be decided. `None` if the car is already prohibited, or if no deadline lies within
/// [`HORIZON_DAYS`].
pub fn earliest_deadline(pack: &Pack, facts: &Facts) -> Option<(Fact, String)> {
    let mut plan = facts.clone();

    // The search starts on the first day of a vague date, which gives the same last good day.
    for event in all_trip_events().filter(|event| facts.is_known(*event)) {
        plan.set_slot(event, Slot::exact(facts.slot(event).lo));
    }

    let program = pack.program();
    let strict_rules = program.strict_rules;
    // Without a change within the horizon, the present decision is not needed.
    let current_decision = LazyCell::new(|| decide_rules(program, &plan, strict_rules));
    let is_worse = |later_decision: &Decision| is_worse_than(later_decision, &current_decision);

    let mut nearest: Option<(i64, Fact)> = None;
    for event in events_affecting_outcome(pack, facts) {
        if !facts.is_known(event) {
            continue;
        }

        // Only a nearer day can replace the one that was found.
        let max_days = nearest.map_or(HORIZON_DAYS, |(days, _)| days - 1);
        if let Some(days) =
            find_first_harmful_delay(pack, strict_rules, &plan, event, max_days, is_worse)
        {
            nearest = Some((days, event));
        }
    }

    let (days, event) = nearest.filter(|_| current_decision.outcome != Outcome::Prohibited)?;
    let last = day::add_days(plan.slot(event).lo, days - 1);
    Some((event, day::format_interval(Slot::exact(last))))
}

/// Whether a later decision prohibits the car, or cannot decide a rule that the current one can.
fn is_worse_than(later: &Decision, current: &Decision) -> bool {
    match later.outcome {
        Outcome::Prohibited => true,
        Outcome::Undetermined => {
            // Bit masks with one bit per rule. Rules that are undecided already cannot make the outcome worse, nor can a
            // requirement that is violated today and may have ended by then.
            let is_undetermined = current.outcome == Outcome::Undetermined;
            let already_undecided = if is_undetermined { current.deciding } else { 0 };
            let may_have_ended = later.unknown & current.violated;
            later.deciding & !already_undecided & !may_have_ended != 0
        }
        Outcome::Permitted | Outcome::Conditional => false,
    }
}

/// The ids of the rules whose bits are set.
pub(crate) fn rule_ids_from_bits(pack: &Pack, rule_bits: u128) -> Vec<String> {
    pack.rules
        .iter()
        .enumerate()
        .filter(|(index, _)| rule_bits >> index & 1 == 1)
        .map(|(_, rule)| rule.id.clone())
        .collect()
}
