//! Judges a car whose date of manufacture or registration is only known as a period.
//!
//! If the car may go whatever the month, a question for the month would only hold the seller up. The answer is then that of the
//! hardest month, and a remark names the months that are easier.

use tongguan_api::common::v1::{Answer, BetterMonths, MarketAnswer, Need, Outlook};
use tongguan_rules::{Decision, Fact, Facts, Pack, PeriodDecider, Slot, day};

use crate::codes::{EASIER_IF_EARLIER, EASIER_IF_LATER, remark_with_value};
use crate::deadline::set_exact_date;
use crate::judgement::{AnswerSeverity, MarketJudgement, is_permitted, judge_facts};

/// A longer period is not searched, and its question stays.
const MAX_MONTHS: i64 = 120;

/// How hard it is to follow an answer.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct AnswerDifficulty {
    severity: AnswerSeverity,
    outlook: Outlook,
}

impl AnswerDifficulty {
    fn from_answer(answer: &MarketAnswer) -> Self {
        Self {
            severity: AnswerSeverity::from_answer(answer),
            outlook: answer.outlook(),
        }
    }
}

/// A month of the period, with the difficulty of its hardest day.
struct MonthDifficulty {
    first_day: i64,
    difficulty: AnswerDifficulty,
}

/// Judges the facts. If a date of the car is too vague for a rule, judges each of its months, and gives their combined answer
/// if they agree on whether the car may go.
pub(crate) fn judge_each_possible_month(pack: &Pack, facts: &Facts) -> MarketJudgement {
    let mut judgement = judge_facts(pack, facts);
    let Some(months) = judgement
        .vague_date
        .and_then(|date| judge_months(pack, facts, date))
    else {
        return judgement;
    };

    let better_months = find_better_months(months.date_fact, &months.months);
    if let Some(combined) = combine_month_answers(months) {
        judgement = combined;
    }
    judgement.answer.better_months = better_months;
    judgement
}

/// The months of a vague date, and their distinct judgements.
struct JudgedMonths {
    date_fact: Fact,
    months: Vec<MonthDifficulty>,
    variants: Vec<(Decision, MarketJudgement)>,
}

/// Judges each month of a vague date; `None` if there are too many.
fn judge_months(pack: &Pack, facts: &Facts, date_fact: Fact) -> Option<JudgedMonths> {
    let period = facts.slot(date_fact);
    if period.hi > day::add_months(period.lo, MAX_MONTHS) {
        return None;
    }

    // Each distinct decision with its full judgement, which is slow and therefore computed only once.
    let mut variants: Vec<(Decision, MarketJudgement)> = Vec::new();
    let program = pack.program();
    let decider = PeriodDecider::new(program, facts, date_fact, program.admission_rules());
    let mut dated = facts.clone();
    let mut judge_day = |day: i64| {
        set_exact_date(&mut dated, date_fact, day);
        let decision = decider.decide(&dated);
        if let Some((_, known)) = variants.iter().find(|(known, _)| *known == decision) {
            return AnswerDifficulty::from_answer(&known.answer);
        }

        let judgement = judge_facts(pack, &dated);
        let difficulty = AnswerDifficulty::from_answer(&judgement.answer);
        variants.push((decision, judgement));
        difficulty
    };
    let months: Vec<MonthDifficulty> = split_into_months(period)
        .map(|month| MonthDifficulty {
            first_day: month.lo,
            difficulty: judge_day(month.lo).max(judge_day(month.hi)),
        })
        .collect();

    Some(JudgedMonths {
        date_fact,
        months,
        variants,
    })
}

/// The months with the best answer, if they admit the car and are the last or the first ones, but not all.
fn find_better_months(date_fact: Fact, months: &[MonthDifficulty]) -> Option<BetterMonths> {
    let best = months
        .iter()
        .map(|month| month.difficulty)
        .min()
        .filter(|best| best.severity < AnswerSeverity::Open)?;
    if months.iter().all(|month| month.difficulty == best) {
        return None;
    }

    let border = find_border_month(months, |difficulty| difficulty == best)?;
    Some(BetterMonths {
        fact: date_fact.name().to_owned(),
        month: day::to_date(border.first_day)?
            .replace_day(1)
            .ok()?
            .to_string(),
        later: border.includes_later,
        outlook: best.outlook.into(),
    })
}

/// The hardest answer with the steps of all months. `None` if the car may go in some months and not in others.
fn combine_month_answers(judged: JudgedMonths) -> Option<MarketJudgement> {
    let JudgedMonths {
        date_fact,
        months,
        variants,
    } = judged;

    let answers = || variants.iter().map(|(_, judgement)| &judgement.answer);
    if !answers().all(is_permitted) && !answers().all(|answer| answer.answer() == Answer::No) {
        return None;
    }

    let mut hardest = answers()
        .max_by_key(|answer| (AnswerDifficulty::from_answer(answer), answer.needs.len()))?
        .clone();
    for need in answers().flat_map(|answer| &answer.needs) {
        if !hardest.needs.contains(need) {
            hardest.needs.push(need.clone());
        }
    }
    let easier_months =
        remark_on_easier_months(date_fact, &months, AnswerDifficulty::from_answer(&hardest));
    hardest.remarks.extend(easier_months);

    // The first variant is that of the earliest day. The deadline is searched with its facts, because the oldest car
    // reaches an age limit first.
    let (_, oldest) = variants.into_iter().next()?;
    Some(MarketJudgement {
        answer: hardest,
        ..oldest
    })
}

/// The days of a period, month by month.
fn split_into_months(period: Slot) -> impl Iterator<Item = Slot> {
    let first_month = day::pack(day::year(period.lo), day::month(period.lo), 1);

    (0..)
        .map(move |months| day::add_months(first_month, months))
        .take_while(move |first_day| *first_day <= period.hi)
        .map(move |first_day| Slot {
            lo: first_day.max(period.lo),
            hi: day::add_days(day::add_months(first_day, 1), -1).min(period.hi),
        })
}

/// A remark such as "easier if made from May 2020 on", if the last months of a vague date give an easier answer than
/// `hardest`; otherwise the same for its first months. `None` if neither do.
fn remark_on_easier_months(
    date_fact: Fact,
    months: &[MonthDifficulty],
    hardest: AnswerDifficulty,
) -> Option<Need> {
    let border = find_border_month(months, |difficulty| difficulty < hardest)?;
    let code = if border.includes_later {
        EASIER_IF_LATER
    } else {
        EASIER_IF_EARLIER
    };

    let day = day::format_interval(Slot::exact(border.first_day));
    Some(remark_with_value(
        code,
        &format!("{} {day}", date_fact.name()),
    ))
}

/// The innermost month of a run of months at one end of a period.
struct BorderMonth {
    first_day: i64,
    /// True if the run has the later months, false if it has the earlier ones.
    includes_later: bool,
}

/// Finds the run of matching months at the end of a period, or else at its start.
fn find_border_month(
    months: &[MonthDifficulty],
    matches: impl Fn(AnswerDifficulty) -> bool,
) -> Option<BorderMonth> {
    let is_in_run = |month: &&MonthDifficulty| matches(month.difficulty);
    let first_of_later = months.iter().rev().take_while(is_in_run).last();
    let border = first_of_later.or_else(|| months.iter().take_while(is_in_run).last())?;

    Some(BorderMonth {
        first_day: border.first_day,
        includes_later: first_of_later.is_some(),
    })
}
