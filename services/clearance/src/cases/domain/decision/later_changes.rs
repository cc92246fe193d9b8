//! Late changes of evidence that invalidate a decision automatically.

use tongguan_facts::Fact;
use tongguan_vocabulary::evidence::prohibition_name_by_number;

use super::{Decision, DecisionOutcome, EvidenceReference};
use crate::cases::domain::blocker::ExportBlocker;
use crate::cases::domain::evidence::{GatheredEvidence, InspectionEvidence};
use crate::cases::domain::verdict::{EvidenceOrigin, InspectionVerdict};

/// New evidence that appeared after a car was permitted to leave, and that invalidates the decision.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ChangeAfterDecision {
    /// Explanation in words.
    pub reason: String,
    /// True if it forbids the export. Then no officer can release the vehicle while it applies.
    pub bans_export: bool,
    /// The blockers that stand against the car, if any.
    pub blockers: Vec<ExportBlocker>,
}

impl ChangeAfterDecision {
    /// A change that forbids the export.
    pub fn export_ban(reason: String) -> Self {
        Self {
            bans_export: true,
            ..reason.into()
        }
    }
}

impl From<String> for ChangeAfterDecision {
    fn from(reason: String) -> Self {
        Self {
            reason,
            bans_export: false,
            blockers: Vec::new(),
        }
    }
}

/// Compares a decision with the current vehicle and inspection, without asking the rules, and returns the most severe change that
/// invalidates it: a new legal prohibition, a deregistration, an encumbrance, or a failed, withdrawn or replaced inspection.
/// `None` if there is none.
pub(in crate::cases::domain) fn find_change_after_decision(
    decision: &Decision,
    gathered: &GatheredEvidence,
) -> Option<ChangeAfterDecision> {
    let inspection = gathered.inspection.as_ref();

    // Without a registry record there is nothing else to compare.
    let Some(vehicle) = &gathered.vehicle else {
        // People, or a magic VIN, may have permitted a vehicle that was never registered.
        let was_registered = decision
            .evidence
            .iter()
            .any(|evidence| evidence.kind == EvidenceOrigin::Registry);
        let message = "the vehicle is no longer in the registry";
        return was_registered.then(|| message.to_owned().into());
    };

    // Two people may have decided despite a known situation, so only new situations count.
    let known_situations = decision
        .facts
        .get(Fact::Prohibitions.name())
        .and_then(|situations| situations.get("has").unwrap_or(situations).as_array())
        .cloned()
        .unwrap_or_default();
    let new_prohibition = vehicle.prohibitions.iter().find(|prohibition| {
        prohibition_name_by_number(prohibition.number)
            .is_none_or(|word| !known_situations.iter().any(|situation| situation == word))
    });
    if let Some(prohibition) = new_prohibition {
        return Some(ChangeAfterDecision::export_ban(format!(
            "the registry now shows prohibited situation {}: {}",
            prohibition.number, prohibition.fact
        )));
    }

    if vehicle.deregistered.is_some() {
        let message = "the vehicle was deregistered";
        return Some(ChangeAfterDecision::export_ban(message.to_owned()));
    }

    let used_inspection = decision
        .evidence
        .iter()
        .find(|evidence| evidence.kind == EvidenceOrigin::Inspection);
    // A failed inspection bans the export, unless the decision was made with this very report.
    if let Some(failed) =
        inspection.filter(|current| InspectionVerdict::of(current) == InspectionVerdict::Failed)
        && decision
            .evidence
            .iter()
            .all(|evidence| evidence.id != failed.id)
    {
        return Some(ChangeAfterDecision::export_ban(format!(
            "the newest inspection failed, report {}",
            failed.report_number
        )));
    }

    // A decision that two officers made by override survives the remaining kinds of change.
    if decision.by_override {
        return None;
    }
    // A decision that permits nothing may have known the encumbrance.
    if decision.outcome == DecisionOutcome::Ready
        && let Some(encumbrance) = vehicle.encumbrances.first()
    {
        return Some(ChangeAfterDecision::export_ban(format!(
            "the registry now shows a burden: {encumbrance}"
        )));
    }

    find_inspection_change(decision, used_inspection?, inspection).map(ChangeAfterDecision::from)
}

/// Describes what has happened to the inspection that a decision used; `None` if it still counts.
fn find_inspection_change(
    decision: &Decision,
    decided_on: &EvidenceReference,
    current: Option<&InspectionEvidence>,
) -> Option<String> {
    let Some(current) = current else {
        return Some(format!("the inspection {} was withdrawn", decided_on.id));
    };

    // A request to confirm values matters only if the report counted as passed. Otherwise an officer accepted it despite them.
    let had_passed = decision.facts.get(Fact::InspectionPassed.name()) == Some(&true.into());
    if had_passed && current.awaits_confirmation_of(&decided_on.id) {
        return Some(format!(
            "the body is asked to confirm values that inspection report {} may not state",
            current.report_number
        ));
    }

    // A newer report that only confirms the decision's report does not replace it.
    if decided_on.id != current.id && decided_on.id != current.confirms {
        return Some(format!(
            "the inspection {} was replaced by {}",
            decided_on.id, current.id
        ));
    }
    if current.under_review {
        return Some(format!(
            "inspection {} is under review since the decision",
            current.id
        ));
    }
    None
}
