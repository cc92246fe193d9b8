//! Late changes of evidence that invalidate a decision automatically.

use tongguan_facts::Fact;
use tongguan_vocabulary::evidence::known_set_members;
use tongguan_vocabulary::evidence::prohibition_name_by_number;

use super::{Decision, DecisionOutcome, EvidenceReference};
use crate::cases::blocker::ExportBlocker;
use crate::cases::evidence::{GatheredEvidence, InspectionEvidence};
use crate::cases::ground::Ground;
use crate::cases::verdict::{EvidenceOrigin, InspectionVerdict};

/// New evidence that appeared after a car was permitted to leave, and that invalidates the decision.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ChangeAfterDecision {
    /// The sentence that is made from the grounds.
    pub reason: String,
    /// At least one ground.
    pub grounds: Vec<Ground>,
    /// True if it forbids the export. Then no officer can release the vehicle while it applies.
    pub bans_export: bool,
    /// The blockers that stand against the car, if any.
    pub blockers: Vec<ExportBlocker>,
}

impl ChangeAfterDecision {
    /// A change that officers can accept.
    pub fn question(ground: Ground) -> Self {
        Self {
            reason: ground.to_string(),
            grounds: vec![ground],
            bans_export: false,
            blockers: Vec::new(),
        }
    }

    /// A change that forbids the export.
    pub fn export_ban(ground: Ground) -> Self {
        Self {
            bans_export: true,
            ..Self::question(ground)
        }
    }
}

/// Compares a decision with the current vehicle and inspection, without asking the rules, and returns the most severe change that
/// invalidates it: a new legal prohibition, a deregistration, an encumbrance, or a failed, withdrawn or replaced inspection.
/// `None` if there is none.
pub(in crate::cases) fn find_change_after_decision(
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
        return was_registered.then(|| ChangeAfterDecision::question(Ground::VehicleUnregistered));
    };

    // Two people may have decided despite a known situation, so only new situations count.
    let known_situations = decision
        .facts
        .get(Fact::Prohibitions.name())
        .map_or_default(known_set_members);
    let new_prohibitions = vehicle.prohibitions.iter().filter(|prohibition| {
        prohibition_name_by_number(prohibition.number)
            .is_none_or(|word| !known_situations.iter().any(|situation| situation == word))
    });
    // A theft comes first, because the case must remember it after its mark is gone.
    let ground = new_prohibitions
        .map(|prohibition| Ground::ProhibitedSituation {
            number: prohibition.number,
            fact: prohibition.fact.clone(),
        })
        .min_by_key(|ground| !ground.is_theft());
    if let Some(ground) = ground {
        return Some(ChangeAfterDecision::export_ban(ground));
    }

    if vehicle.deregistered.is_some() {
        return Some(ChangeAfterDecision::export_ban(Ground::Deregistered));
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
        return Some(ChangeAfterDecision::export_ban(Ground::InspectionFailed {
            report_number: failed.report_number.clone(),
        }));
    }

    // A decision that two officers made by override survives the remaining kinds of change.
    if decision.by_override {
        return None;
    }
    // A decision that permits nothing may have known the encumbrance.
    if decision.outcome == DecisionOutcome::Ready
        && let Some(encumbrance) = vehicle.encumbrances.first()
    {
        return Some(ChangeAfterDecision::export_ban(Ground::Encumbered {
            encumbrance: encumbrance.clone(),
        }));
    }

    find_inspection_change(decision, used_inspection?, inspection)
        .map(ChangeAfterDecision::question)
}

/// Finds what has happened to the inspection that a decision used; `None` if it still counts.
fn find_inspection_change(
    decision: &Decision,
    decided_on: &EvidenceReference,
    current: Option<&InspectionEvidence>,
) -> Option<Ground> {
    let Some(current) = current else {
        return Some(Ground::InspectionWithdrawn {
            id: decided_on.id.clone(),
        });
    };

    // A request to confirm values matters only if the report counted as passed. Otherwise an officer accepted it despite them.
    let had_passed = decision.facts.get(Fact::InspectionPassed.name()) == Some(&true.into());
    if had_passed && current.awaits_confirmation_of(&decided_on.id) {
        return Some(Ground::InspectionToConfirm {
            report_number: current.report_number.clone(),
        });
    }

    // A newer report that only confirms the decision's report does not replace it.
    if decided_on.id != current.id && decided_on.id != current.confirms {
        return Some(Ground::InspectionReplaced {
            old_id: decided_on.id.clone(),
            new_id: current.id.clone(),
        });
    }
    if current.under_review {
        return Some(Ground::InspectionUnderReview {
            id: current.id.clone(),
        });
    }
    None
}
