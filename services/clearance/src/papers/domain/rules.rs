//! What the rules say about a car, for the declaration of conformity.

use tongguan_papers::{RuleCheck, RuleResult, RuleStatus, Text};
use tongguan_vocabulary::CN_EXPORT;

use crate::cases::domain::case::Case;
use crate::cases::domain::evidence::{RuleReason, RulesEvaluation};
use crate::cases::domain::judgement::Judgement;
use crate::cases::domain::state_chart::State;
use crate::cases::domain::verdict::{MarketOutcome, RuleEffect, RuleVerdict};

/// Reduces the judgement of a car to what its declaration of conformity shows.
pub fn to_rule_check(judgement: &Judgement, case: &Case) -> RuleCheck {
    let Some(evaluation) = judgement.evaluation() else {
        return RuleCheck::Unchecked("the rules were not asked".to_owned());
    };

    // A rule that bans the car is named. Any other ban has no row to show.
    let is_banned_by_rule = evaluation
        .verdicts()
        .iter()
        .any(|verdict| verdict.reasons.iter().any(RuleReason::is_ban));
    let is_stopped = judgement.find_ban().is_some()
        || judgement.rests_on_unconfirmed_values(case)
        || case.state == State::Invalidated;
    if is_stopped && !is_banned_by_rule {
        return RuleCheck::Refused;
    }
    list_rule_results(evaluation)
}

/// Lists the destination's rules that concern the car, and any Chinese rule that bans it.
fn list_rule_results(evaluation: &RulesEvaluation) -> RuleCheck {
    let verdicts = match evaluation {
        RulesEvaluation::Verdicts(verdicts) => verdicts,
        RulesEvaluation::Refused {
            message, fields, ..
        } => return RuleCheck::Unchecked(format!("{message} {}", fields.join("; "))),
    };

    let mut pack = None;
    let mut results = Vec::new();
    for verdict in verdicts {
        // A prohibition that names no banning rule has no row to show, so the whole check counts as refused.
        if verdict.outcome == MarketOutcome::Prohibited
            && !verdict.reasons.iter().any(RuleReason::is_ban)
        {
            return RuleCheck::Refused;
        }

        let is_destination = verdict.market != CN_EXPORT;
        if is_destination {
            pack = Some(format!("{} {}", verdict.market, verdict.version));
        }
        results.extend(
            verdict
                .reasons
                .iter()
                .filter(|reason| is_destination || reason.is_ban())
                .filter_map(to_rule_result),
        );
    }

    match pack {
        Some(pack) => RuleCheck::Checked { pack, results },
        None => RuleCheck::Unchecked("the destination has no rule pack".to_owned()),
    }
}

/// Converts a rule's result into a row of the declaration of conformity. `None` if the rule does not apply, only warns, or sets a
/// duty or tax.
fn to_rule_result(reason: &RuleReason) -> Option<RuleResult> {
    let status = match (&reason.verdict, &reason.effect) {
        _ if reason.is_ban() => RuleStatus::Bars,
        (RuleVerdict::NotApplicable, _) | (_, RuleEffect::Warn | RuleEffect::Levy) => return None,
        (RuleVerdict::Satisfied, _) => RuleStatus::Met,
        (RuleVerdict::Violated, RuleEffect::Require) => RuleStatus::ToDo,
        _ => RuleStatus::Unsettled,
    };

    Some(RuleResult {
        id: reason.rule.clone(),
        text: requirement_text(reason, status),
        instrument: reason.instrument.clone(),
        status,
    })
}

/// The text of a rule for the declaration of conformity, without the car's facts that follow it in brackets. A met rule is cut to
/// its first sentence; for others the reader needs the exceptions too.
fn requirement_text(reason: &RuleReason, status: RuleStatus) -> Text {
    let chinese = reason.zh.split('【').next().unwrap_or_default();
    let english = reason.en.split(" [").next().unwrap_or_default();
    if status != RuleStatus::Met {
        return Text::new(chinese, english, &reason.ru);
    }

    Text::new(
        chinese.split_inclusive('。').next().unwrap_or_default(),
        first_sentence(english),
        first_sentence(&reason.ru),
    )
}

/// The text up to the first full stop before a capital letter, so that "No. 6" stays whole.
fn first_sentence(text: &str) -> &str {
    // `index` is that of a full stop, and the next word begins after it and a space.
    let starts_sentence = |index: &usize| text[index + 2..].starts_with(char::is_uppercase);
    let mut full_stops = text.match_indices(". ").map(|(index, _)| index);

    match full_stops.find(starts_sentence) {
        Some(index) => &text[..=index],
        None => text,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn first_sentence_does_not_end_at_an_abbreviation() {
        let text = "Order No. 6 requires Euro 5. A table says less.";

        assert_eq!(first_sentence(text), "Order No. 6 requires Euro 5.");
        assert_eq!(first_sentence("Нужен Евро-5."), "Нужен Евро-5.");
    }
}
