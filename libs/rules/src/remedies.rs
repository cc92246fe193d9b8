//! Finds the fewest documents, changes or days that would make a vehicle eligible.

use serde::Serialize;
use tongguan_facts::Fact;

use crate::bilingual::Bilingual;
use crate::date_search::{ShiftDirection, search_decision_changes};
use crate::day;
use crate::decide::{Outcome, decide};
use crate::events::VOYAGE;
use crate::facts::format_name_and_value;
use crate::facts::{Document, Facts};
use crate::pack::{Pack, Rule};
use crate::ship_by::HORIZON_DAYS;
use crate::slot::Slot;

/// Maximum number of steps tried together, besides the documents that every remedy needs.
const MAX_STEPS: usize = 3;
/// Maximum number of remedies returned.
const MAX_REMEDIES: usize = 8;
/// Maximum number of candidate steps combined.
const MAX_CANDIDATES: usize = 16;

/// One way to a better outcome.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct Remedy {
    /// The outcome it leads to.
    pub outcome: Outcome,
    /// The steps to take.
    pub steps: Vec<RemedyStep>,
}

/// One step of a remedy.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct RemedyStep {
    /// `document`, `change` or `date`.
    pub kind: &'static str,
    /// The document code, or the fact to change.
    pub what: String,
    /// The value to change the fact to.
    pub to: Option<serde_json::Value>,
    /// The name of the document, or a description of the change.
    pub text: Option<Bilingual>,
    /// Who can do it.
    pub who: String,
    /// The step or date of the trip by which it must be done.
    pub by: Option<String>,
    /// The rule that names it; empty for a date.
    pub rule: String,
}

/// A change to the facts by which a remedy is tried out.
#[derive(Clone)]
enum RemedyAction {
    Document(String),
    Set(Fact, Slot),
}

/// A step that may belong to a remedy: how to try it out, and how to show it.
struct RemedyCandidate {
    action: RemedyAction,
    step: RemedyStep,
}

/// The smallest sets of changed facts, added documents or moved dates that lead to the best outcome within reach.
/// Empty if nothing that the rules name improves the outcome.
pub fn find_remedies(pack: &Pack, facts: &Facts) -> Vec<Remedy> {
    let current_outcome = decide(pack.program(), facts).outcome;
    if current_outcome == Outcome::Permitted {
        return Vec::new();
    }

    let documents = missing_document_candidates(pack, facts);
    let cures = find_cure_candidates(pack, facts);

    let mut best: Vec<Remedy> = Vec::new();
    for size in 0..=MAX_STEPS.min(cures.len()) {
        for indices in index_combinations(cures.len(), size) {
            let picked: Vec<&RemedyCandidate> =
                indices.iter().map(|index| &cures[*index]).collect();
            let remedy = build_remedy(pack, facts, &picked, &documents);
            keep_if_best(&mut best, remedy, current_outcome);
        }
        if best
            .first()
            .is_some_and(|remedy| remedy.outcome == Outcome::Permitted)
        {
            break;
        }
    }

    let best_outcome_so_far = best.first().map(|remedy| remedy.outcome);
    best.extend(find_remedy_by_moving_a_date(
        pack,
        facts,
        current_outcome,
        best_outcome_so_far,
    ));
    best.truncate(MAX_REMEDIES);
    best
}

/// Applies the picked cures and all missing documents, then drops the documents that make no difference.
fn build_remedy(
    pack: &Pack,
    facts: &Facts,
    picked_cures: &[&RemedyCandidate],
    documents: &[RemedyCandidate],
) -> Remedy {
    let mut cured_facts = facts.clone();
    for candidate in picked_cures {
        apply_action(&mut cured_facts, &candidate.action);
    }

    let outcome_with = |documents: &[&RemedyCandidate]| {
        let mut facts = cured_facts.clone();
        for document in documents {
            apply_action(&mut facts, &document.action);
        }
        decide(pack.program(), &facts).outcome
    };

    // Take each document away in turn, and put it back if the outcome changes without it.
    let mut needed: Vec<&RemedyCandidate> = documents.iter().collect();
    let outcome = outcome_with(&needed);
    let mut index = 0;
    while index < needed.len() {
        let document = needed.remove(index);
        if outcome_with(&needed) != outcome {
            needed.insert(index, document);
            index += 1;
        }
    }

    let steps = picked_cures
        .iter()
        .chain(&needed)
        .map(|candidate| candidate.step.clone())
        .collect();
    Remedy { outcome, steps }
}

/// Adds a remedy that is as good as the best ones, or replaces them if it is better. A better outcome counts first, then
/// fewer steps.
fn keep_if_best(best_remedies: &mut Vec<Remedy>, remedy: Remedy, current_outcome: Outcome) {
    // A smaller `Outcome` is a better one.
    if remedy.outcome >= current_outcome {
        return;
    }

    let rank = |remedy: &Remedy| (remedy.outcome, remedy.steps.len());
    let sorted_steps = |remedy: &Remedy| {
        let mut steps: Vec<String> = remedy
            .steps
            .iter()
            .map(|step| format!("{} {:?}", step.what, step.to))
            .collect();
        steps.sort_unstable();
        steps
    };
    if best_remedies
        .iter()
        .any(|other| sorted_steps(other) == sorted_steps(&remedy))
    {
        return;
    }

    match best_remedies.first().map(rank) {
        Some(best_rank) if rank(&remedy) > best_rank => {}
        Some(best_rank) if rank(&remedy) == best_rank => best_remedies.push(remedy),
        _ => *best_remedies = vec![remedy],
    }
}

fn apply_action(facts: &mut Facts, action: &RemedyAction) {
    match action {
        RemedyAction::Document(code) => facts.add_document(Document::expected(code.clone())),
        RemedyAction::Set(fact, slot) => facts.set_slot(*fact, *slot),
    }
}

/// All missing documents that a rule requires; of several alternatives only the first.
fn missing_document_candidates(pack: &Pack, facts: &Facts) -> Vec<RemedyCandidate> {
    let mut candidates: Vec<RemedyCandidate> = Vec::new();
    let is_available = |code: &String| pack.has_valid_document(facts, code);

    for rule in &pack.rules {
        let open_groups = rule
            .document_groups
            .iter()
            .filter(|group| !group.iter().any(is_available));
        let required = rule
            .needs
            .iter()
            .chain(open_groups.filter_map(|group| group.first()));
        for code in required {
            let listed = candidates
                .iter()
                .any(|candidate| candidate.step.what == *code);
            if !listed && !is_available(code) {
                candidates.push(document_candidate(pack, rule, code));
            }
        }
    }

    candidates
}

/// The step of obtaining a document that a rule asks for.
fn document_candidate(pack: &Pack, rule: &Rule, code: &str) -> RemedyCandidate {
    let document = pack.document(code);
    RemedyCandidate {
        action: RemedyAction::Document(code.to_owned()),
        step: RemedyStep {
            kind: "document",
            what: code.to_owned(),
            to: None,
            text: document.map(|document| document.name.clone()),
            who: document
                .map_or("importer", |document| document.who.as_str())
                .to_owned(),
            by: document.map(|document| document.when.clone()),
            rule: rule.id.clone(),
        },
    }
}

/// The steps that the pack offers as cures for every rule that is violated, unknown or undetermined.
fn find_cure_candidates(pack: &Pack, facts: &Facts) -> Vec<RemedyCandidate> {
    let decision = decide(pack.program(), facts);
    let open_rules = decision.violated | decision.unknown | decision.undetermined;

    let mut cures = Vec::new();
    for (index, rule) in pack.rules.iter().enumerate() {
        let Some(cure) = &rule.cure else { continue };
        let is_open = open_rules >> index & 1 == 1;
        if !is_open {
            continue;
        }
        cures.extend(
            cure.documents
                .iter()
                .map(|code| document_candidate(pack, rule, code)),
        );
        cures.extend(cure.change.iter().map(|change| {
            let (fact, value) = change.set;
            RemedyCandidate {
                action: RemedyAction::Set(fact, value),
                step: RemedyStep {
                    kind: "change",
                    what: change.fact.to_owned(),
                    to: Some(change.to.clone()),
                    text: cure.text.clone().or_else(|| describe_change(fact, value)),
                    who: cure.who.clone(),
                    by: cure.by.map(str::to_owned),
                    rule: rule.id.clone(),
                },
            }
        }));
    }

    cures.truncate(MAX_CANDIDATES);
    cures
}

/// A fact and its target value, in words.
fn describe_change(fact: Fact, slot: Slot) -> Option<Bilingual> {
    let mut facts = Facts::new();
    facts.set_slot(fact, slot);
    Some(format_name_and_value(fact, &facts.describe(fact)?))
}

/// Finds the smallest move of one trip date, later or earlier, that improves the outcome and is at least as good as the
/// remedies found so far. Only dates known to the day are moved.
fn find_remedy_by_moving_a_date(
    pack: &Pack,
    facts: &Facts,
    current_outcome: Outcome,
    best_outcome_so_far: Option<Outcome>,
) -> Option<Remedy> {
    let other_steps = VOYAGE.iter().filter(|step| !pack.events.contains(step));
    let (moved_event, (days, outcome)) = pack
        .events
        .iter()
        .chain(other_steps)
        .copied()
        .filter(|event| facts.slot(*event).is_exact())
        .filter_map(|event| {
            Some((
                event,
                days_to_better_outcome(pack, facts, event, current_outcome, best_outcome_so_far)?,
            ))
        })
        .min_by_key(|(_, (days, _))| days.abs())?;

    let day = Slot::exact(day::add_days(facts.slot(moved_event).lo, days));
    let step = RemedyStep {
        kind: "date",
        what: moved_event.name().to_owned(),
        text: describe_change(moved_event, day),
        to: Some(day::format_interval(day).into()),
        who: "exporter".to_owned(),
        by: None,
        rule: String::new(),
    };

    Some(Remedy {
        outcome,
        steps: vec![step],
    })
}

/// The smallest number of days by which an event must move (negative for earlier) to improve the outcome, and that outcome.
/// It must be at least as good as `best_outcome_so_far`. A smaller `Outcome` is a better one.
fn days_to_better_outcome(
    pack: &Pack,
    facts: &Facts,
    moved_event: Fact,
    current_outcome: Outcome,
    best_outcome_so_far: Option<Outcome>,
) -> Option<(i64, Outcome)> {
    // The search stops at the pack's `as_of` day, because nobody can ship in the past, and at the previous step of the voyage.
    let position = VOYAGE.iter().position(|step| *step == moved_event);
    let earliest_day = VOYAGE[..position.unwrap_or(0)]
        .iter()
        .filter(|step| facts.is_known(**step))
        .map(|step| facts.slot(*step).lo)
        .fold(pack.as_of, i64::max);
    let max_days_back =
        day::days_between(earliest_day, facts.slot(moved_event).lo).clamp(0, HORIZON_DAYS);

    let search = |direction, max_days| {
        search_decision_changes(pack, facts, moved_event, direction, max_days)
            .map(|(days, decision)| (days, decision.outcome))
            .find(|(_, outcome)| {
                *outcome < current_outcome
                    && best_outcome_so_far
                        .is_none_or(|best_outcome_so_far| *outcome <= best_outcome_so_far)
            })
    };
    let later = search(ShiftDirection::Later, HORIZON_DAYS);
    // An earlier day counts only if it is nearer than the later day.
    let nearer = later.map_or(HORIZON_DAYS, |(days, _)| days - 1);
    let earlier = search(ShiftDirection::Earlier, max_days_back.min(nearer));
    earlier.map(|(days, outcome)| (-days, outcome)).or(later)
}

/// All ways to choose `combination_size` of the indices below `item_count`: 2 out of 3 gives `[0, 1]`, `[0, 2]` and
/// `[1, 2]`.
fn index_combinations(item_count: usize, combination_size: usize) -> Vec<Vec<usize>> {
    if combination_size == 0 {
        return vec![Vec::new()];
    }

    let mut combinations = Vec::new();
    for last in combination_size - 1..item_count {
        combinations.extend(
            index_combinations(last, combination_size - 1)
                .into_iter()
                .map(|mut chosen| {
                    chosen.push(last);
                    chosen
                }),
        );
    }
    combinations
}
