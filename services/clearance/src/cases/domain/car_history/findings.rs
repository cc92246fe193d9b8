//! The findings that the cases of a car have, beyond those of the registry and the inspection service.

use tongguan_vocabulary::evidence::{CarFinding, FindingSource};

use super::CarHistory;
use crate::cases::domain::Case;
use crate::cases::domain::evidence::GatheredEvidence;
use crate::cases::domain::findings::find_submitted_damage;

impl CarHistory {
    /// The findings of reports on paper, and the damage that was submitted, unless an authority has dismissed them.
    pub(in crate::cases::domain) fn list_findings(
        &self,
        present: &Case,
        gathered: &GatheredEvidence,
    ) -> Vec<CarFinding> {
        // The decision keeps the findings of an earlier VIN, even if the registry no longer links that VIN.
        let mut findings = present.paper_findings(&present.earlier_evidence);
        findings.extend(find_submitted_damage(present, gathered));

        if !self.is_withheld {
            findings.extend(
                self.cases_with_papers(present)
                    .flat_map(|other| other.paper_findings_for(present)),
            );

            // From its submission on, the case has the earlier damage among its corrections.
            let predecessor = self
                .holders_cases()
                .filter(|other| present.decision.is_none() && other.decision.is_some())
                .max_by_key(|other| other.created_at);
            findings.extend(
                predecessor
                    .into_iter()
                    .flat_map(|other| find_submitted_damage(other, gathered)),
            );

            for other in self.cases_elsewhere() {
                // A rival's bare word must not appear on a car that was submitted before.
                let came_first =
                    present.submitted_at.is_none() || other.submitted_at <= present.submitted_at;
                let declared = find_submitted_damage(other, gathered)
                    .into_iter()
                    .filter(|_| came_first);
                let stated = other
                    .paper_findings(&other.earlier_evidence)
                    .into_iter()
                    .chain(declared);
                findings.extend(stated.map(|finding| CarFinding {
                    source: FindingSource::OtherTenant,
                    ..finding
                }));
            }
        }

        findings.retain(|finding| !self.is_dismissed(finding));
        findings
    }

    /// A finding without an id only repeats what a report or a declaration said, so it goes with any dismissal of its kind.
    pub(super) fn is_dismissed(&self, finding: &CarFinding) -> bool {
        self.records.settlements.iter().any(|settlement| {
            settlement.entry == finding.id
                || finding.id.is_empty() && settlement.finding == Some(finding.kind)
        })
    }
}
