//! Missing items of a case: documents, facts, and documents that contradict each other.
//!
//! The general sentence of a rule is used only if no concrete item is missing.

use tongguan_api::clearance::v1 as clearance;
use tongguan_api::clearance::v1::difference::Severity;
use tongguan_api::clearance::v1::reason::Weight;
use tongguan_destinations::Catalogue;
use tongguan_rules::{COMMON, Fact};
use tongguan_vocabulary::CN_EXPORT;

use super::deciding_rules::find_rule;
use super::{
    Action, DecisionInputs, RuleReference, RuleText, SourcedValue, Step, StepKind,
    later_application,
};
use crate::journey::Refusal;

/// Steps for the outcomes of the lookup of repair records.
const ACTIONS_BY_LOOKUP_OUTCOME: [(&str, Action); 6] = [
    (
        "maintenance.outcome = not_authorised",
        Action::ReleaseRecords,
    ),
    ("maintenance.outcome = auth_pending", Action::AwaitRecords),
    ("maintenance.outcome = off_hours", Action::RetryRecords),
    ("maintenance.outcome = upstream_down", Action::RetryRecords),
    ("maintenance.outcome = quota", Action::RetryRecords),
    ("maintenance.outcome = bad_input", Action::CheckRecordsInput),
];

/// Lists what must be done before an incomplete case can be decided: fixed remedies, missing facts, missing documents and
/// contradictions, without duplicates. Only if there is none of these are the unmet rules themselves listed.
pub(super) fn steps_for_incomplete_case(
    decision: &clearance::Decision,
    inputs: Option<&DecisionInputs<'_>>,
    catalogue: &Catalogue,
    refused_report: Option<&Refusal>,
) -> Vec<Step> {
    let open_reasons: Vec<_> = decision
        .reasons
        .iter()
        .filter(|reason| reason.weight() == Weight::Asks)
        .collect();

    let mut steps: Vec<Step> = open_reasons
        .iter()
        .filter_map(|reason| step_for_fixed_remedy(&reason.rule_id))
        .collect();
    steps.extend(steps_for_missing_facts(decision, &open_reasons, inputs));
    steps.extend(steps_for_missing_documents(
        decision, inputs, catalogue, &steps,
    ));
    steps.extend(steps_for_contradictions(decision));
    if steps.is_empty() {
        steps.extend(
            open_reasons
                .iter()
                .map(|reason| step_for_unmet_rule(reason, decision, catalogue)),
        );
    }

    // A car whose report was refused needs a corrected report, not another inspection.
    if let Some(refusal) = refused_report {
        for step in &mut steps {
            if step.kind == StepKind::Action(Action::Inspect) {
                step.kind = StepKind::RefusedReport(refusal.clone());
            }
        }
    }

    let mut distinct_steps: Vec<Step> = Vec::new();
    for step in steps {
        if distinct_steps
            .iter()
            .all(|earlier| earlier.kind != step.kind)
        {
            distinct_steps.push(step);
        }
    }
    distinct_steps
}

/// The step for a reason that always has the same remedy.
fn step_for_fixed_remedy(rule_id: &str) -> Option<Step> {
    Some(match rule_id {
        "REGISTRY-NO-VEHICLE" => Step::from_action(Action::Register, "exporter"),
        "INSPECTION-NONE" => Step::from_action(Action::Inspect, "inspection_body"),
        "INSPECTION-UNDER-REVIEW" => Step::from_action(Action::ReviewInspection, "inspection_body"),
        "REGISTRY-VIN-CHECK-DIGIT-WRONG" => Step::from_action(Action::CheckVin, "exporter"),
        "REGISTRY-VIN-TWO-IDENTITIES" => Step::from_action(Action::CheckIdentity, "exporter"),
        "RULES-INCOMPLETE" => Step::from_action(Action::SubmitAgain, "exporter"),
        _ => return None,
    })
}

/// One step for each missing fact that the exporter can state. Facts that only the registry or an inspection can establish are
/// left out. `open_reasons` are the reasons of the decision that ask for something.
fn steps_for_missing_facts(
    decision: &clearance::Decision,
    open_reasons: &[&clearance::Reason],
    inputs: Option<&DecisionInputs<'_>>,
) -> Vec<Step> {
    let mut steps = Vec::new();

    for missing_fact in &decision.missing_facts {
        let fact_group = missing_fact.name.split('.').next().unwrap_or_default();
        let can_be_stated = matches!(fact_group, "vehicle" | "trip" | "importer" | "exporter");
        let is_needed_by_open_rule = open_reasons
            .iter()
            .any(|reason| missing_fact.rule_ids.contains(&reason.rule_id));
        if !can_be_stated || !is_needed_by_open_rule {
            continue;
        }

        // A fact that has a value and is still reported as missing is too imprecise, such as a month where the day decides.
        let vague = inputs
            .zip(Fact::from_name(&missing_fact.name))
            .is_some_and(|(inputs, fact)| inputs.facts.is_known(fact));
        let name = missing_fact.name.clone();
        steps.push(Step::new(StepKind::Fact { name, vague }, "exporter"));
    }
    steps
}

/// One step for each missing document that blocks the licence application. A document is left out while all its rules wait for
/// a fact that `earlier_steps` ask for, because that fact may make it unnecessary.
fn steps_for_missing_documents(
    decision: &clearance::Decision,
    inputs: Option<&DecisionInputs<'_>>,
    catalogue: &Catalogue,
    earlier_steps: &[Step],
) -> Vec<Step> {
    let awaits_fact = |rule_id: &String| {
        let is_asked_for = |name: &str| {
            earlier_steps
                .iter()
                .any(|step| step_asks_for_fact(step, name))
        };
        decision
            .missing_facts
            .iter()
            .any(|fact| fact.rule_ids.contains(rule_id) && is_asked_for(&fact.name))
    };
    let mut steps = Vec::new();

    for document in &decision.missing_documents {
        let is_postponed =
            !document.rule_ids.is_empty() && document.rule_ids.iter().all(awaits_fact);
        if !document.blocks || is_postponed {
            continue;
        }

        let kind = StepKind::Document {
            code: document.code.clone(),
            fault: find_document_fault(decision, &document.code).unwrap_or_default(),
        };
        let supplier = if document.who.is_empty() {
            find_document_supplier(&document.code, catalogue)
        } else {
            document.who.clone()
        };
        steps.push(Step {
            unneeded_from: inputs.and_then(|inputs| {
                later_application::first_day_without_document(inputs, &document.code)
            }),
            ..Step::new(kind, &supplier)
        });
    }
    steps
}

/// The fault for which a supplied document with this code does not count.
fn find_document_fault(decision: &clearance::Decision, document_code: &str) -> Option<String> {
    decision
        .reconciliation
        .as_ref()?
        .faults
        .iter()
        .find(|fault| {
            fault.code == document_code
                && !fault.document_id.is_empty()
                && fault.severity() == Severity::Blocking
        })
        .map(|fault| fault.fault.clone())
}

fn step_asks_for_fact(step: &Step, fact_name: &str) -> bool {
    matches!(&step.kind, StepKind::Fact { name, .. } if name == fact_name)
}

/// Who produces a document, according to China's pack or the common documents.
fn find_document_supplier(document_code: &str, catalogue: &Catalogue) -> String {
    if let Some(document) = catalogue
        .find(CN_EXPORT)
        .and_then(|pack| pack.document(document_code))
    {
        return document.who.clone();
    }

    COMMON
        .iter()
        .find(|(common_code, ..)| *common_code == document_code)
        .map_or("exporter", |(_, _, _, who, _)| *who)
        .to_owned()
}

/// One step for each field on which two sources, such as contract and registry, contradict each other so that the case is
/// blocked.
fn steps_for_contradictions(decision: &clearance::Decision) -> Vec<Step> {
    let to_step = |difference: &clearance::Difference| {
        let kind = StepKind::Difference {
            field: difference.field.clone(),
            expected: SourcedValue {
                source: difference.expected_source.clone(),
                value: difference.expected.clone(),
            },
            actual: SourcedValue {
                source: difference.actual_source.clone(),
                value: difference.actual.clone(),
            },
        };
        Step::new(kind, "exporter")
    };

    decision
        .reconciliation
        .iter()
        .flat_map(|reconciliation| &reconciliation.differences)
        .filter(|difference| difference.severity() == Severity::Blocking)
        .map(to_step)
        .collect()
}

/// Chooses the step for a rule that a case does not meet yet: ask an authority, obtain the repair records, or else satisfy the
/// rule itself. A reason whose rule is not in the catalogue is shown with its own text.
fn step_for_unmet_rule(
    reason: &clearance::Reason,
    decision: &clearance::Decision,
    catalogue: &Catalogue,
) -> Step {
    let Some(reference) = RuleReference::for_reason(reason, decision, catalogue) else {
        let text = RuleText {
            en: reason.text_en.clone(),
            zh: reason.text_zh.clone(),
        };
        let party = match reason.rule_id.as_str() {
            "CHECK-INSPECTED-DAMAGE" => "authority_cn",
            _ => "exporter",
        };
        return Step::new(StepKind::ReasonText(text), party);
    };

    // The rule's legal sources disagree, so the destination's authority must confirm what applies.
    if reason.result == "UNDETERMINED" {
        return Step::from_action(Action::AskAuthority, "importer");
    }

    for (lookup_outcome, action) in ACTIONS_BY_LOOKUP_OUTCOME {
        if reason.facts.iter().any(|fact| fact == lookup_outcome) {
            return Step::from_action(action, "exporter");
        }
    }

    let lacks_client = decision.missing_facts.iter().any(|fact| {
        fact.name == Fact::ReportClientIsExporter.name() && fact.rule_ids.contains(&reason.rule_id)
    });
    if lacks_client {
        return Step::from_action(Action::NameReportClient, "inspection_body");
    }

    // If the inspection left open a fact that the rule needs, a Chinese officer must decide it.
    let reads_inspection = reason
        .facts
        .iter()
        .any(|fact| fact.starts_with("inspection."));
    if reason.result == "UNKNOWN" && reads_inspection {
        return Step::from_action(Action::DecideInspection, "authority_cn");
    }

    let responsible_party = find_rule(&reason.rule_id, decision, catalogue)
        .and_then(|(_, rule)| rule.cure.as_ref())
        .map_or("exporter", |cure| &cure.who);
    Step::new(StepKind::Rule(reference), responsible_party)
}
