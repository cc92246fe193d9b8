//! Who may settle or reopen an entry of a car's history, and what follows for the case at once.

use std::collections::BTreeSet;

use tongguan_vocabulary::Tenant;

use super::{DecisionContext, OfficerAction, OfficerActionError};
use crate::cases::Case;
use crate::cases::car_history::timeline::{HistoryEntry, Observation};
use crate::cases::car_history::{CarHistory, Reopening, Settlement};
use crate::cases::case::PermissionObstacle;
use crate::cases::ground::Ground;

/// The change of a car's settlements that one call makes.
#[derive(Debug, Clone)]
pub enum SettlementChange {
    /// An entry is settled.
    Settle(Settlement),
    /// These settlements of one entry are taken back.
    Reopen {
        /// The officer's word.
        reopening: Reopening,
        /// The settlements that it ends.
        settlements: Vec<Settlement>,
        /// The exporters that had the car, each with its tenant. Any of their cases may be this car
        /// under a corrected VIN.
        exporters: BTreeSet<(Tenant, String)>,
    },
}

/// Ends an entry for this case and for the car's later ones. Where no authority works, the company may be one person, who then needs
/// a new file.
pub fn settle_entry(
    case: &mut Case,
    context: &mut DecisionContext,
    action: &OfficerAction,
    history: &CarHistory,
    entry: &HistoryEntry,
) -> Result<(), OfficerActionError> {
    let office = &action.officer.office;
    let by_authority = action.authorities.is_authority(office);
    if !action.authorities.may_settle(office, &action.tenant, entry) {
        let obstacle = match entry.observation {
            Observation::Stop => PermissionObstacle::TwoOfficersRequired {
                matter: "a stop".to_owned(),
            },
            _ => PermissionObstacle::AuthorityRequired {
                matter: "this entry of the car's history".to_owned(),
            },
        };
        return Err(obstacle.into());
    }
    if !by_authority && !context.has_stored_file_besides(&entry.known_files) {
        let matter = match entry.observation {
            Observation::Reading(_) => "this reading stood when the car was last submitted",
            _ => "this entry was recorded against the car",
        };
        let matter = matter.to_owned();
        return Err(PermissionObstacle::NewDocumentRequired { matter }.into());
    }

    let mut settlement = Settlement {
        vin: case.vin,
        entry: entry.id.clone(),
        finding: None,
        by_authority,
    };
    match &entry.observation {
        Observation::Finding(finding) => settlement.finding = Some(finding.kind),
        Observation::Stop => lift_stop(case, context, action, &entry.id),
        _ => {}
    }
    // An officer who permits a waiting case afterwards relies on the settlement too.
    if entry.waived_blocker().is_some() || case.can_be_submitted() && case.decision.is_some() {
        case.officer_answers
            .waive_blocker(entry.waiver_id().to_owned());
    }
    if !by_authority {
        case.officer_answers.record_self_settlement();
    }

    let mut history = history.clone();
    history.records.settlements.push(settlement.clone());
    history.update_supervision(case);

    context.settlement = Some(SettlementChange::Settle(settlement));
    Ok(())
}

fn lift_stop(case: &mut Case, context: &mut DecisionContext, action: &OfficerAction, id: &str) {
    for stop in context.stops.iter_mut().filter(|stop| stop.id() == id) {
        stop.lifted_at.get_or_insert(action.at);
    }
    if case.can_be_submitted() {
        case.mark_decision_as_outdated(Ground::StopLifted);
    }
}

/// Makes a settled entry count again. The worker then judges the car's permitted cases, and asks
/// an officer about those that relied on the settlement.
pub fn reopen_entry(
    case: &mut Case,
    context: &mut DecisionContext,
    action: &OfficerAction,
    history: &CarHistory,
    entry: &HistoryEntry,
) -> Result<(), OfficerActionError> {
    let office = &action.officer.office;
    if !action.authorities.may_reopen(office, history, entry) {
        let matter = "reopening this entry of the car's history".to_owned();
        return Err(PermissionObstacle::AuthorityRequired { matter }.into());
    }

    let reopening = Reopening {
        id: action.decision,
        vin: case.vin,
        entry: entry.id.clone(),
        waived_blocker: Some(entry.waiver_id().to_owned()),
        by_authority: action.authorities.is_authority(office),
    };
    // The officer who decides a waiting case sees the entry again, if the decision names it.
    let is_in_decision = match entry.waived_blocker() {
        Some(id) => case
            .decision_records
            .blockers()
            .iter()
            .any(|blocker| blocker.id == id),
        None => !case.earlier_evidence.settled.contains(&entry.id),
    };
    if case.can_be_submitted() && is_in_decision {
        case.apply_reopening(&reopening);
    }

    let mut history = history.clone();
    let settlements = &mut history.records.settlements;
    let taken_back = settlements
        .extract_if(.., |settlement| settlement.entry == entry.id)
        .collect();
    history.update_supervision(case);

    let exporters = history
        .all_cases(case)
        .filter(|known| reopening.by_authority || *known.tenant == history.tenant)
        .map(|known| (known.tenant.clone(), known.case.exporter.code.clone()))
        .collect();
    context.settlement = Some(SettlementChange::Reopen {
        reopening,
        settlements: taken_back,
        exporters,
    });
    Ok(())
}
