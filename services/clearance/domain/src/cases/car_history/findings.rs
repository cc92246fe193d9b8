//! The findings that the cases of a car have, beyond those of the registry and the inspection service.

use std::collections::BTreeSet;

use tongguan_vocabulary::evidence::{CarFinding, DAMAGE_FACT, FindingKind, FindingSource};

use super::{CarHistory, identify_entry};
use crate::cases::Case;
use crate::cases::evidence::{FactMap, GatheredEvidence};
use crate::cases::findings::{damage_in_fact, find_submitted_damage};

const DAMAGE: &str = "damage";

impl CarHistory {
    /// The findings of reports on paper, and the damage that was submitted, unless an authority has dismissed them.
    pub(in crate::cases) fn list_findings(
        &self,
        present: &Case,
        gathered: &GatheredEvidence,
    ) -> Vec<CarFinding> {
        // The decision keeps the findings of an earlier VIN, even if the registry no longer links that VIN.
        let mut findings = present.paper_findings(&present.earlier_evidence);
        findings.extend(self.list_submitted_damage(present, gathered));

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
                    .flat_map(|other| self.list_submitted_damage(other, gathered)),
            );

            for other in self.cases_elsewhere() {
                // A rival's bare word must not appear on a car that was submitted before.
                let came_first =
                    present.submitted_at.is_none() || other.submitted_at <= present.submitted_at;
                let declared = self
                    .list_submitted_damage(other, gathered)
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

        findings.retain(|finding| !self.is_settled(&finding.id));
        findings
    }

    /// Submitted damage only repeats what a report or a declaration said. So a settled or dismissed
    /// finding of its kind covers it, unless the damage was submitted again afterwards.
    fn list_submitted_damage(&self, case: &Case, gathered: &GatheredEvidence) -> Vec<CarFinding> {
        let restated = &case.earlier_evidence.restated_findings;
        let mut damage = find_submitted_damage(case);
        damage.retain(|finding| {
            self.list_ended_findings(finding.kind, gathered)
                .all(|id| restated.contains(&id))
        });
        damage
    }

    /// The ids of the settled findings of this kind, and one id for all dismissed ones.
    fn list_ended_findings(
        &self,
        kind: FindingKind,
        gathered: &GatheredEvidence,
    ) -> impl Iterator<Item = String> {
        let is_dismissed = gathered.other_reports.dismissed_findings.contains(&kind);
        let dismissed = is_dismissed.then(|| format!("dismissed-{}", kind.as_str()));
        let settled = self.list_settled_findings(kind).map(str::to_owned);
        settled.chain(dismissed)
    }

    fn list_settled_findings(&self, kind: FindingKind) -> impl Iterator<Item = &str> {
        let settlements = self.records.settlements.iter();
        settlements
            .filter(move |settlement| settlement.finding == Some(kind))
            .map(|settlement| settlement.entry.as_str())
    }

    /// The ids of the ended findings whose kind of damage these submitted facts state.
    pub(super) fn list_restated_findings(
        &self,
        facts: &FactMap,
        gathered: &GatheredEvidence,
    ) -> Vec<String> {
        damage_in_fact(facts.get(DAMAGE_FACT), FindingSource::Decision)
            .flat_map(|finding| self.list_ended_findings(finding.kind, gathered))
            .collect()
    }

    /// The id of the entry for submitted damage. Damage that is stated again gets a new one.
    pub(super) fn identify_damage(&self, present: &Case, kind: FindingKind) -> String {
        let is_restated = |id: &&str| {
            self.all_cases(present)
                .any(|known| known.case.earlier_evidence.restated_findings.contains(*id))
        };
        let restated: BTreeSet<&str> = self
            .list_settled_findings(kind)
            .filter(is_restated)
            .collect();

        let parts: Vec<&str> = [kind.as_str()].into_iter().chain(restated).collect();
        identify_entry(DAMAGE, &parts)
    }

    /// The submitted damage that an authority has settled, with the id of its entry.
    pub(super) fn list_settled_damage(&self) -> impl Iterator<Item = (&str, CarFinding)> {
        let settlements = self.records.settlements.iter();
        settlements
            .filter(|settlement| !self.is_withheld && settlement.entry.starts_with(DAMAGE))
            .filter_map(|settlement| {
                let finding = CarFinding::new(settlement.finding?, FindingSource::TakenBack);
                Some((settlement.entry.as_str(), finding))
            })
    }
}
