//! Who may settle an entry of a car's history, and what follows for the case at once.

use super::{DecisionContext, OfficerAction, OfficerActionError};
use crate::cases::domain::Case;
use crate::cases::domain::car_history::Settlement;
use crate::cases::domain::car_history::timeline::{HistoryEntry, Observation};
use crate::cases::domain::case::PermissionObstacle;

/// Ends an entry for this case and for the car's later ones. Where no authority works, the company may be one person, who then needs
/// a new file.
pub fn settle_entry(
    case: &mut Case,
    context: &mut DecisionContext,
    action: &OfficerAction,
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
        let matter = "this entry was recorded against the car".to_owned();
        return Err(PermissionObstacle::NewDocumentRequired { matter }.into());
    }

    let mut settlement = Settlement {
        entry: entry.id.clone(),
        finding: None,
        by_authority,
    };
    match &entry.observation {
        Observation::Finding(finding) => settlement.finding = Some(finding.kind),
        Observation::LowMileage(low) => {
            case.low_mileages.remove(&low.reading.odometer.to_km());
        }
        Observation::Hold { cause, .. } => {
            case.waived_blockers.insert(cause.clone());
        }
        Observation::Difference(_) => {
            case.waived_blockers.insert(entry.id.clone());
        }
        Observation::Stop => {
            for stop in context
                .stops
                .iter_mut()
                .filter(|stop| stop.id() == entry.id)
            {
                stop.lifted_at.get_or_insert(action.at);
            }
            if case.can_be_submitted() && case.decision.is_some() {
                case.suspended_because
                    .get_or_insert_with(|| "a stop of the car was lifted".to_owned());
            }
        }
        Observation::Step(_) | Observation::Reading(_) | Observation::Correction(_) => {}
    }

    case.is_self_settled |= !by_authority;
    context.settlement = Some(settlement);
    Ok(())
}
