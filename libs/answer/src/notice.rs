//! Reports that an answer rests on a rule that changes soon, or whose source is overdue for review.

use time::Date;
use tongguan_api::common::v1::{Answer, MarketAnswer, RuleNotice};
use tongguan_language::text;
use tongguan_rules::{Fact, Facts, Otherwise, Pack, Rule, Slot, day, decide_rules};

use crate::assume::{DEPARTURE_EVENTS, DESTINATION_EVENTS, assume_facts, with_usual_trip};
use crate::dates::parse_day;
use crate::deadline::postpone_event;
use crate::evaluation::with_usual_documents;
use crate::vague_date::judge_each_possible_month;
use crate::{Language, VinFacts, words};

/// Number of days after the arrival in which a rule change still matters, because ships may be late.
const DELAY_MARGIN_DAYS: i64 = 31;

/// The last day on which a rule change can still affect the car: its arrival, plus a margin for delay.
fn last_day_a_rule_change_matters(facts: &Facts) -> day::PackedDay {
    let arrival = facts.slot(Fact::Arrival);
    day::add_days(arrival.lo, DELAY_MARGIN_DAYS)
}

/// Whether a change on this day matters to somebody who asks today about a car with these facts.
pub fn is_change_imminent(change: Date, facts: &Facts, today: Date) -> bool {
    let change = day::from_date(change);
    change > day::from_date(today) && change <= last_day_a_rule_change_matters(facts)
}

/// Whether a new version of a market's rules answers differently for this car than the version before it, once it is in force.
pub fn new_version_changes_answer(
    previous_pack: &Pack,
    new_pack: &Pack,
    first_day: Date,
    facts: &Facts,
    vin: VinFacts<'_>,
    today: Date,
) -> bool {
    let car = assume_facts(facts, vin, today);
    let mut plan = with_usual_documents(car.facts.with_destination(&new_pack.market).into_owned());

    let first_day = day::from_date(first_day);
    // Postpone the trip to the first day of the new version, if it is planned before that.
    if plan.is_known(new_pack.measured_at) && plan.slot(new_pack.measured_at).lo < first_day {
        plan = postpone_event(&plan, new_pack.measured_at, first_day);
    }

    let before = judge_each_possible_month(previous_pack, &plan).answer;
    let after = judge_each_possible_month(new_pack, &plan).answer;
    before.answer != after.answer || before.outlook != after.outlook || before.needs != after.needs
}

/// Brings the notice of a stored answer up to date. The car's facts are no longer known, so only
/// rules that apply to every car count.
pub fn refresh_notice(pack: &Pack, answer: &mut MarketAnswer, today: Date) {
    let has_passed =
        |notice: &mut RuleNotice| parse_day(&notice.changes_on).is_some_and(|day| day <= today);
    answer.notice.take_if(has_passed);

    if answer.notice.is_none() && answer.answer() != Answer::Unavailable {
        let usual = with_usual_trip(&Facts::new(), today);
        answer.notice = find_rule_change_or_review_notice(pack, answer, &usual, today, |rule| {
            rule.applies.is_none()
        });
    }
}

/// Finds the warning to attach to an answer: the earliest upcoming change of a rule that the answer rests on, or else the
/// rule whose review is overdue the longest.
pub(crate) fn find_rule_change_or_review_notice(
    pack: &Pack,
    answer: &MarketAnswer,
    facts: &Facts,
    today: Date,
    applies_to_car: impl Fn(&Rule) -> bool,
) -> Option<RuleNotice> {
    // An answer that still needs a fact does not rest on a rule yet.
    if answer.answer() == Answer::NeedFact {
        return None;
    }

    let today = day::from_date(today);
    let last_day = last_day_a_rule_change_matters(facts);
    let change_day = |rule: &Rule| {
        rule.next_change_after(today)
            .filter(|day| *day <= last_day && rule_change_affects_car(pack, rule, facts, *day))
    };
    let overdue_day = |rule: &Rule| rule.review_deadline().filter(|day| *day < today);

    // A refusal rests on one rule; any other answer rests on every rule that could have refused the car.
    let is_behind_answer = |rule: &&Rule| {
        if answer.answer() == Answer::No {
            return rule.id == answer.rule;
        }
        let can_refuse = !matches!(rule.otherwise, Otherwise::Levy | Otherwise::Warn);
        can_refuse
            && (change_day(rule).is_some() || overdue_day(rule).is_some())
            && applies_to_car(rule)
    };
    let rules: Vec<&Rule> = pack.rules.iter().filter(is_behind_answer).collect();

    if let Some((rule, changes_on)) = rule_id_and_day_of_earliest(&rules, change_day) {
        return Some(RuleNotice {
            rule,
            changes_on,
            ..RuleNotice::default()
        });
    }

    let (rule, overdue_since) = rule_id_and_day_of_earliest(&rules, overdue_day)?;
    Some(RuleNotice {
        rule,
        overdue_since,
        ..RuleNotice::default()
    })
}

/// The id of the rule with the earliest day, and that day as `YYYY-MM-DD`.
fn rule_id_and_day_of_earliest(
    rules: &[&Rule],
    day_of: impl Fn(&Rule) -> Option<i64>,
) -> Option<(String, String)> {
    let (rule, earliest) = rules
        .iter()
        .filter_map(|rule| Some((rule, day_of(rule)?)))
        .min_by_key(|(_, day)| *day)?;

    Some((rule.id.clone(), day::format_interval(Slot::exact(earliest))))
}

/// Whether a rule judges the car differently on the day of its change than on the day before.
fn rule_change_affects_car(
    pack: &Pack,
    rule: &Rule,
    facts: &Facts,
    change_day: day::PackedDay,
) -> bool {
    let Some(rule_index) = pack
        .rules
        .iter()
        .position(|candidate| candidate.id == rule.id)
    else {
        return false;
    };

    let mut trial_facts = facts.with_destination(&pack.market).into_owned();
    // Whether the rule is violated, unknown or undetermined if the whole trip happens on this day.
    let mut rule_state_on = |day: i64| {
        let events = DEPARTURE_EVENTS
            .into_iter()
            .chain(DESTINATION_EVENTS)
            .chain([Fact::Arrival]);
        for event in events {
            trial_facts.set_between(event, day, day).ok()?;
        }
        let decision = decide_rules(pack.program(), &trial_facts, 1 << rule_index);
        Some([decision.violated, decision.unknown, decision.undetermined])
    };

    rule_state_on(day::add_days(change_day, -1)) != rule_state_on(change_day)
}

/// A notice in one sentence.
pub(crate) fn describe_notice(notice: &RuleNotice, pack: &Pack, language: Language) -> String {
    if notice.changes_on.is_empty() {
        let day = crate::dates::format_day(&notice.overdue_since, language);
        return text!(language, "answer-notice-review-overdue", day = day);
    }

    let market = words::market_name(pack, language);
    // The last letter of the name lets a translation choose its grammatical form.
    let last_letter: String = market.chars().last().into_iter().collect();
    let category = pack
        .rule(&notice.rule)
        .map_or("unknown", |rule| &rule.category);
    let day = crate::dates::format_day(&notice.changes_on, language);

    text!(
        language,
        "answer-notice-rule-changes",
        market = market,
        ending = last_letter,
        category = category,
        day = day
    )
}

#[cfg(test)]
mod tests {
    use time::macros::date;

    use super::*;
    use crate::{VinFacts, judge_car, render_answer};

    fn kenya_pack(rule: &str) -> Pack {
        let text = format!(
            "market: KE\nname: {{ en: Kenya, zh: 肯尼亚 }}\nversion: 2026.1.1\nrules:\n  - id: KE-AGE-1\n    category: age\n    \
             otherwise: prohibit\n    text: {{ en: At most 8 years., zh: 不超过8年。 }}\n    {rule}\n    \
             source: {{ title: a page, read: 2026-11-23, confidence: high }}\n"
        );
        Pack::load(&text, &()).unwrap()
    }

    fn rendered_reason(pack: &Pack, registered: &str, today: Date, language: Language) -> String {
        let mut facts = Facts::new();
        facts.set_text(Fact::FirstRegistered, registered).unwrap();
        let answer = judge_car(None, [pack], &facts, VinFacts::default(), today);
        let answer = render_answer(answer, language, |_, _| Some(pack));
        answer.markets[0].because.clone()
    }

    #[test]
    fn imminent_change_of_age_limit_is_announced_in_each_language() {
        let pack =
            kenya_pack("require: 'year(vehicle.first_registered) >= year(trip.arrival) - 7'");
        let today = date!(2026 - 12 - 22);

        for (language, expected) in [
            (
                Language::English,
                "Kenya's age limit changes on 1 January 2027.",
            ),
            (Language::Chinese, "肯尼亚的车龄限制自2027年1月1日起变化。"),
            (
                Language::Russian,
                "Кения: ограничение возраста меняется 1 января 2027 г.",
            ),
        ] {
            // Only the car of 2019 passes the old limit and fails the new one.
            for registered in ["2015-05", "2019-05", "2022-05"] {
                let because = rendered_reason(&pack, registered, today, language);
                assert_eq!(
                    because.ends_with(expected),
                    registered == "2019-05",
                    "{because}"
                );
            }
        }

        let spring = rendered_reason(&pack, "2022-05", date!(2027 - 03 - 01), Language::English);
        assert_eq!(spring, "No rule stands against it.");
    }

    #[test]
    fn overdue_review_is_announced_in_each_language() {
        let pack = kenya_pack("require: 'years(vehicle.first_registered, trip.arrival) <= 8'");

        for (language, expected) in [
            (Language::English, "checked again by 23 May 2027"),
            (Language::Chinese, "2027年5月23日前复核"),
            (Language::Russian, "до 23 мая 2027 г."),
        ] {
            let because = rendered_reason(&pack, "2022-05", date!(2027 - 06 - 01), language);
            assert!(because.contains(expected), "{because}");
        }
    }
}
