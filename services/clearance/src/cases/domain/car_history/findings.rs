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
        // What the decision knew stays, even if the registry no longer links the earlier VIN under which it stands.
        let mut findings = present.paper_findings(&present.earlier_evidence);
        findings.extend(find_submitted_damage(present, gathered));

        if !self.is_withheld {
            findings.extend(
                self.cases_with_papers(present)
                    .flat_map(|other| other.paper_findings_for(present)),
            );
            for other in self.cases_elsewhere() {
                let stated = other
                    .paper_findings(&other.earlier_evidence)
                    .into_iter()
                    .chain(find_submitted_damage(other, gathered));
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
