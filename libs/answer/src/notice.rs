//! Reports that an answer rests on a rule that changes soon, or whose source is overdue for review.

use time::Date;
use tongguan_api::common::v1::{Answer, MarketAnswer, RuleNotice};
use tongguan_language::text;
use tongguan_rules::{Fact, Facts, Otherwise, Pack, Rule, Slot, day, decide_rules};
use tongguan_vocabulary::CN_EXPORT;

use crate::assume::{DEPARTURE_EVENTS, DESTINATION_EVENTS, assume_facts, with_usual_trip};
use crate::codes::{HAS_LEFT, has_remark};
use crate::dates::parse_day;
use crate::deadline::postpone_event;
use crate::evaluation::with_usual_documents;
use crate::vague_date::judge_each_possible_month;
use crate::{Language, VinFacts, words};

/// Number of days after the arrival in which a rule change still matters, because ships may be late.
const DELAY_MARGIN_DAYS: i64 = 31;
/// Stands for the category of an age limit that only counts a new calendar year.
const CALENDAR_AGE: &str = "calendar_age";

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

    if answer.notice.is_some()
        || answer.answer() == Answer::Unavailable
        || has_remark(answer, HAS_LEFT)
    {
        return;
    }

    let applies_to_all = |rule: &Rule| rule.applies.is_none();
    answer.notice = if pack.market == CN_EXPORT {
        find_review_notice(pack, answer, today, applies_to_all)
    } else {
        let usual = with_usual_trip(&Facts::new(), today);
        find_rule_change_or_review_notice(pack, answer, &usual, today, applies_to_all)
    };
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
    let packed_today = day::from_date(today);
    let last_day = last_day_a_rule_change_matters(facts);
    let change_day = |rule: &Rule| {
        rule.next_change_after(packed_today)
            .filter(|day| *day <= last_day && rule_change_affects_car(pack, rule, facts, *day))
    };

    let Some((rule, changes_on)) = find_earliest_rule(pack, answer, change_day, &applies_to_car)
    else {
        return find_review_notice(pack, answer, today, applies_to_car);
    };
    Some(RuleNotice {
        rule,
        changes_on,
        ..RuleNotice::default()
    })
}

/// Finds the rule behind an answer whose review is overdue the longest.
pub fn find_review_notice(
    pack: &Pack,
    answer: &MarketAnswer,
    today: Date,
    applies_to_car: impl Fn(&Rule) -> bool,
) -> Option<RuleNotice> {
    let today = day::from_date(today);
    let overdue_day = |rule: &Rule| rule.review_deadline().filter(|day| *day < today);

    let (rule, overdue_since) = find_earliest_rule(pack, answer, overdue_day, applies_to_car)?;
    Some(RuleNotice {
        rule,
        overdue_since,
        ..RuleNotice::default()
    })
}

/// Among the rules that an answer rests on, the id of the one with the earliest day, and that day as `YYYY-MM-DD`.
fn find_earliest_rule(
    pack: &Pack,
    answer: &MarketAnswer,
    day_of: impl Fn(&Rule) -> Option<i64>,
    applies_to_car: impl Fn(&Rule) -> bool,
) -> Option<(String, String)> {
    // A refusal rests on one rule, and a question for a fact on none yet. Any other answer rests on every rule that could
    // have refused the car.
    let is_refusal = answer.answer() == Answer::No;
    let is_candidate = |rule: &&Rule| match answer.answer() {
        Answer::NeedFact => false,
        Answer::No => rule.id == answer.rule,
        _ => !matches!(rule.otherwise, Otherwise::Levy | Otherwise::Warn),
    };

    // Whether a rule applies takes an evaluation, so that is asked last, and only until one does.
    let mut dated_rules: Vec<(i64, &Rule)> = pack
        .rules
        .iter()
        .filter(is_candidate)
        .filter_map(|rule| Some((day_of(rule)?, rule)))
        .collect();
    // Many rules share one day. Among them, those that decide the answer come first.
    dated_rules
        .sort_by_key(|(day, rule)| (*day, rule.id != answer.until_rule, rule.id != answer.rule));
    let (earliest, rule) = dated_rules
        .into_iter()
        .find(|(_, rule)| is_refusal || applies_to_car(rule))?;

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

fn describe_overdue_review(notice: &RuleNotice, language: Language) -> String {
    let day = crate::dates::format_day(&notice.overdue_since, language);
    text!(language, "answer-notice-review-overdue", day = day)
}

/// The reason of a rendered answer, without the sentence about an overdue review.
pub(crate) fn reason_without_overdue_review(answer: &MarketAnswer) -> &str {
    match &answer.notice {
        Some(notice) if notice.changes_on.is_empty() => reason_and_notice(answer).0,
        _ => &answer.because,
    }
}

/// A notice in one sentence.
pub(crate) fn describe_notice(notice: &RuleNotice, pack: &Pack, language: Language) -> String {
    if notice.changes_on.is_empty() {
        return describe_overdue_review(notice, language);
    }

    let change_day = parse_day(&notice.changes_on).map(day::from_date);
    let category = match pack.rule(&notice.rule) {
        None => "unknown",
        // The limit stays, and the car's age in calendar years rises.
        Some(rule)
            if rule.category == "age"
                && change_day.is_some_and(|day| !rule.begins_or_ends_on(day)) =>
        {
            CALENDAR_AGE
        }
        Some(rule) => &rule.category,
    };
    describe_rule_change(
        notice,
        &words::market_name(pack, language),
        category,
        language,
    )
}

/// The two parts of a rendered reason: the deciding rule, and the sentence of its notice. The reason of an older replica
/// stays whole.
pub(crate) fn reason_and_notice(answer: &MarketAnswer) -> (&str, &str) {
    match &answer.notice {
        Some(notice) if !notice.text.is_empty() => (&notice.because_without_notice, &notice.text),
        _ => (&answer.because, ""),
    }
}

fn describe_rule_change(
    notice: &RuleNotice,
    market: &str,
    category: &str,
    language: Language,
) -> String {
    let day = crate::dates::format_day(&notice.changes_on, language);
    if category == CALENDAR_AGE {
        return text!(
            language,
            "answer-notice-age-rises",
            market = market,
            day = day
        );
    }

    // The last letter of the name lets a translation choose its grammatical form.
    let last_letter: String = market.chars().last().into_iter().collect();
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
    use crate::{CarAnswer, VinFacts, format_for_terminal, judge_car, render_answer};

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
    fn new_calendar_year_of_an_age_limit_is_announced_in_each_language() {
        let pack =
            kenya_pack("require: 'year(vehicle.first_registered) >= year(trip.arrival) - 7'");
        let today = date!(2026 - 12 - 22);

        for (language, expected) in [
            (
                Language::English,
                "Kenya counts calendar years, so the vehicle is a year older from 1 January 2027.",
            ),
            (
                Language::Chinese,
                "肯尼亚按日历年计算车龄，自2027年1月1日起车龄增加一年。",
            ),
            (
                Language::Russian,
                "Кения: возраст считают по календарным годам, машина станет на год старше 1 января 2027 г.",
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

    /// A rendered answer whose export rule and whose market's rule both had to be reviewed by 23 May 2027.
    fn answer_from_two_packs(today: Date) -> CarAnswer {
        let kenya = kenya_pack("require: 'years(vehicle.first_registered, trip.arrival) <= 8'");
        let china = "market: CN-EXPORT\nname: { en: China, zh: 中国 }\nversion: 2026.1.1\nrules:\n  \
            - { id: CN-1, category: ban, require: 'year(vehicle.first_registered) >= 2000', otherwise: prohibit, \
            text: { en: Too old., zh: 过旧。 }, source: { title: a page, read: 2026-11-23, confidence: high } }\n";
        let china = Pack::load(china, &()).unwrap();
        let mut facts = Facts::new();
        facts.set_text(Fact::FirstRegistered, "2022-05").unwrap();

        let answer = judge_car(Some(&china), [&kenya], &facts, VinFacts::default(), today);
        render_answer(answer, Language::English, |market, _| {
            [&china, &kenya]
                .into_iter()
                .find(|pack| pack.market == market)
        })
    }

    #[test]
    fn overdue_review_of_an_export_rule_is_announced() {
        let in_time = answer_from_two_packs(date!(2027 - 05 - 23));
        let late = answer_from_two_packs(date!(2027 - 05 - 24));

        assert_eq!(in_time.leaving_china.unwrap().notice, None);
        let leaving = late.leaving_china.unwrap();
        assert_eq!(leaving.notice.unwrap().overdue_since, "2027-05-23");
        assert!(leaving.because.contains("checked again by 23 May 2027"));
    }

    #[test]
    fn terminal_names_all_overdue_rules_once_and_says_how_to_get_newer_ones() {
        let answer = answer_from_two_packs(date!(2027 - 06 - 01));

        let output = format_for_terminal(&answer, Language::English);

        assert_eq!(output.matches("checked again").count(), 1, "{output}");
        assert!(
            output.contains("(the age limit of Kenya, China)"),
            "{output}"
        );
        assert_eq!(output.matches("tongguan rules new").count(), 1, "{output}");
    }
}
