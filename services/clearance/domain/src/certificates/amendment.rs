//! An amendment is a correction, with its rules. Only the authority that granted a licence changes what the licence names.

use tongguan_vocabulary::Tenant;

use crate::cases::Case;
use crate::cases::case::PermissionObstacle;
use crate::cases::correction::{CorrectionStatus, merge_corrections};
use crate::cases::judgement::Approval;

/// The officer who amends a certificate.
#[derive(Debug, Clone)]
pub struct AmendingOfficer {
    /// The subject of the officer's token.
    pub subject: String,
    /// The officer's authority; `None` for an officer of the exporter's tenant.
    pub authority: Option<Tenant>,
}

impl AmendingOfficer {
    /// If the case does not say which authority recorded its licence, any authority counts.
    fn is_from_licensing_authority(&self, case: &Case) -> bool {
        let licensing_office = case
            .licence
            .as_ref()
            .and_then(|licence| licence.office.as_ref());
        self.authority
            .as_ref()
            .is_some_and(|authority| licensing_office.is_none_or(|office| office == authority))
    }
}

/// Takes the judged vehicle into the case, and keeps the old values as corrections.
pub fn amend_case(
    approval: &Approval,
    case: &mut Case,
    officer: &AmendingOfficer,
) -> Result<(), PermissionObstacle> {
    let Some((certified, current)) = case.vehicle.as_ref().zip(approval.vehicle()) else {
        return Ok(());
    };
    if let Some(values) = certified.name_other_licensed_values(current)
        && !officer.is_from_licensing_authority(case)
    {
        return Err(PermissionObstacle::NamedByLicence { values });
    }

    // A certified case takes no new document, but an authority can see the original at its own desk.
    let mut corrections = approval.corrections().to_vec();
    for correction in &mut corrections {
        if correction.status != CorrectionStatus::Open {
            continue;
        }
        if officer.authority.is_none() {
            let fact = correction.fact.clone();
            return Err(PermissionObstacle::AmendmentFavoursExporter { fact });
        }
        correction.status = CorrectionStatus::Confirmed;
        correction.confirmed_by.clone_from(&officer.subject);
    }

    merge_corrections(&mut case.corrections, corrections);
    case.vehicle = Some(current.clone());
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cases::case::VehicleSummary;
    use crate::cases::correction::Correction;
    use crate::samples::sample_case;

    #[test]
    fn only_an_authority_confirms_a_favourable_change_by_amendment() {
        let mut case = Case {
            vehicle: Some(VehicleSummary::default()),
            ..sample_case()
        };
        let fact = "vehicle.model_year".to_owned();
        let correction = Correction {
            is_confirmed_by_author: false,
            fact: fact.clone(),
            before: "2021".into(),
            after: "2022".into(),
            status: CorrectionStatus::Open,
            confirmed_by: String::new(),
            author: None,
            known_files: [].into(),
        };
        let approval = Approval::for_test(&case, vec![correction]);
        let officer_of = |authority| AmendingOfficer {
            subject: "li".into(),
            authority,
        };

        let by_own_officer = amend_case(&approval, &mut case, &officer_of(None));
        let by_authority = amend_case(&approval, &mut case, &officer_of("commerce".parse().ok()));

        assert_eq!(
            by_own_officer,
            Err(PermissionObstacle::AmendmentFavoursExporter { fact })
        );
        assert_eq!(by_authority, Ok(()));
        assert_eq!(case.corrections[0].status, CorrectionStatus::Confirmed);
    }
}
