//! What the rules say about a car, for the declaration of conformity.

use tongguan_facts::{Fact, Kind, is_declarable};
use tongguan_papers::{RuleCheck, RuleResult, RuleStatus, Text};
use tongguan_vocabulary::CN_EXPORT;

use crate::cases::case::Case;
use crate::cases::evidence::{RuleReason, RulesEvaluation};
use crate::cases::judgement::Judgement;
use crate::cases::state_chart::State;
use crate::cases::verdict::{MarketOutcome, RuleEffect, RuleVerdict};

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

    let open_facts = reason
        .missing_facts
        .iter()
        .filter(|name| status == RuleStatus::Unsettled && is_declarable(name))
        .filter_map(|name| Fact::from_name(name))
        .filter(|fact| fact.group() == "vehicle" && fact.kind() == Kind::Flag);

    Some(RuleResult {
        id: reason.rule.clone(),
        category: reason.category.clone(),
        text: Text::new(
            reason.chinese_without_facts(),
            reason.english_without_facts(),
            &reason.ru,
        ),
        instrument: reason.instrument.clone(),
        status,
        open_facts: open_facts.collect(),
    })
}
