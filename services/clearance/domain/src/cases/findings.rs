//! Findings about a car: those that ask an officer, and those that every reader is told.
//!
//! An established finding is a fact, which the rules judge. It is disclosed also where no rule minds it.

use std::collections::BTreeSet;

use serde_json::Value;
use tongguan_facts::Fact;
use tongguan_vocabulary::evidence::known_set_members;
use tongguan_vocabulary::evidence::{DAMAGE_FACT, FindingKind, FindingSource, summarise_findings};
use uuid::Uuid;

use super::blocker::{BlockerKind, BlockerOrigin, ExportBlocker};
use super::car_history::CarHistory;
use super::case::Case;
use super::decision::Decision;
use super::evidence::{CarFinding, GatheredEvidence};
use super::ground::Ground;

/// The facts that say what the repair records show.
const RECORDED_DAMAGE: [(&str, FindingKind); 3] = [
    (Fact::FloodOnRecord.name(), FindingKind::Flood),
    (Fact::FireOnRecord.name(), FindingKind::Fire),
    (Fact::StructuralDamage.name(), FindingKind::StructuralDamage),
];
/// The reason that a total loss in the repair records adds to a decision.
const RECORDED_TOTAL_LOSS: &str = "MAINTENANCE-TOTAL-LOSS";

/// The findings on which an officer must decide: an unconfirmed one that adds something, and a pass by another body.
pub fn to_blockers(findings: &[CarFinding]) -> impl Iterator<Item = ExportBlocker> {
    let is_established = |kind| {
        findings
            .iter()
            .any(|finding| finding.kind == kind && finding.is_established())
    };

    findings.iter().filter_map(move |finding| {
        let origin = match (finding.kind, finding.source) {
            (FindingKind::PassedByOtherBody, _) => BlockerOrigin::OwnReports,
            // The rules cannot judge a finding of a later version.
            (FindingKind::Other, _) => BlockerOrigin::Register,
            (kind, _) if is_established(kind) => return None,
            (_, FindingSource::UnorderedReport) => BlockerOrigin::UnorderedReport,
            _ => BlockerOrigin::OtherTenant,
        };
        let kind = match finding.kind {
            FindingKind::Flood => BlockerKind::Flood,
            FindingKind::Fire => BlockerKind::Fire,
            FindingKind::StructuralDamage => BlockerKind::StructuralDamage,
            FindingKind::FalseIdentity => BlockerKind::FalseIdentity,
            FindingKind::FailedInspection => BlockerKind::FailedInspection,
            FindingKind::PassedByOtherBody => BlockerKind::PassedByOtherBody,
            _ => BlockerKind::Alarm,
        };
        Some(ExportBlocker::new(
            format!("finding-{}", finding.id),
            kind,
            origin,
        ))
    })
}

/// Everything that a reader must be told about the car of a case, one finding of each kind. `is_complete` is false if a
/// service did not answer: the damage that the decision or the officers knew then stands in.
pub fn disclose_findings(
    case: &Case,
    gathered: &GatheredEvidence,
    history: &CarHistory,
    is_complete: bool,
) -> Vec<CarFinding> {
    let mut findings = gathered.findings.clone();
    if let Some(vehicle) = &gathered.vehicle {
        findings.extend(vehicle.alerts());
        let declared = vehicle
            .history
            .damage
            .iter()
            .filter(|_| !vehicle.is_held_by_other_than(&case.exporter.code))
            .filter_map(|damage| FindingKind::of_damage(damage));
        findings.extend(declared.map(|kind| CarFinding::new(kind, FindingSource::Exporter)));
    }

    // An inspection service of an earlier release sends no findings.
    let reported = gathered
        .inspection
        .iter()
        .filter(|report| !report.is_on_paper())
        .flat_map(|report| &report.damage);
    let reported = reported.filter_map(|damage| FindingKind::of_damage(damage));
    findings.extend(reported.map(|kind| CarFinding::new(kind, FindingSource::Inspection)));
    // A report's finding has a day, so it comes first among equals.
    findings.extend_from_slice(&gathered.other_reports.retracted_findings);
    if !case.is_about_strangers_car() {
        findings.extend_from_slice(&case.earlier_evidence.findings);
    }
    findings.extend(history.list_findings(case, gathered));
    findings.extend(damage_in_fact(
        case.declared.get(DAMAGE_FACT),
        FindingSource::Exporter,
    ));

    let recorded = case
        .decision
        .iter()
        .flat_map(Decision::list_recorded_damage)
        .chain(history.later_recorded_damage.iter().copied())
        .chain(case.list_suspending_damage());
    findings.extend(recorded.map(|kind| CarFinding::new(kind, FindingSource::RepairRecords)));

    if !is_complete {
        let decided = case.decision.as_ref();
        findings.extend(damage_in_fact(
            decided.and_then(|decision| decision.facts.get(DAMAGE_FACT)),
            FindingSource::Decision,
        ));
        let accepted = case.list_accepted_recorded_damage();
        findings.extend(accepted.map(|kind| CarFinding::new(kind, FindingSource::RepairRecords)));
        findings.push(CarFinding::not_checked());
    }
    summarise_findings(findings)
}

/// The damage that a case's decision read, or that a correction removed without a second party's confirmation. It counts as taken
/// back, so any source that still states it goes first.
pub(super) fn find_submitted_damage(case: &Case) -> Vec<CarFinding> {
    // The decision and the corrections of such a case hold what the car's holder declared.
    if case.is_about_strangers_car() {
        return Vec::new();
    }

    let decided = case
        .decision
        .as_ref()
        .and_then(|decision| decision.facts.get(DAMAGE_FACT));
    let mut findings: Vec<CarFinding> = damage_in_fact(decided, FindingSource::TakenBack).collect();

    let unconfirmed = case.corrections.iter().filter(|correction| {
        correction.fact == DAMAGE_FACT && !correction.is_confirmed_by_second_party()
    });
    for correction in unconfirmed {
        let before = serde_json::from_str(&correction.before).ok();
        findings.extend(damage_in_fact(before.as_ref(), FindingSource::TakenBack));
    }

    findings
}

impl Case {
    /// The damage in the repair records that officers accepted when they ended a suspension.
    pub(super) fn list_accepted_recorded_damage(&self) -> impl Iterator<Item = FindingKind> {
        let kinds = RECORDED_DAMAGE.map(|(_, kind)| kind);
        kinds
            .into_iter()
            .chain([FindingKind::TotalLoss])
            .filter(|&kind| {
                let question = Ground::DamageOnRecord { kind }.to_string();
                self.officer_answers.settled_questions().contains(&question)
            })
    }

    /// The damage in the repair records for which the certificate is suspended. Erasing the records
    /// does not end that.
    pub(super) fn list_suspending_damage(&self) -> impl Iterator<Item = FindingKind> {
        let grounds = self.grounds_of_suspension().iter();
        grounds.filter_map(|ground| match ground {
            Ground::DamageOnRecord { kind } if self.is_certified() => Some(*kind),
            _ => None,
        })
    }

    /// SHA-256 of the files that the case had when it was first submitted with its present damage. A file that came later stays
    /// new, however often the case is submitted again.
    pub fn files_submitted_with_damage(&self) -> BTreeSet<String> {
        let list_kinds = |damage| -> BTreeSet<FindingKind> {
            damage_in_fact(damage, FindingSource::Decision)
                .map(|finding| finding.kind)
                .collect()
        };
        let decided = self.decision.as_ref();
        let present = list_kinds(decided.and_then(|decision| decision.facts.get(DAMAGE_FACT)));

        let submissions = self.all_decided_submissions();
        let mut submitted: BTreeSet<Uuid> = BTreeSet::new();
        for submission in &submissions {
            submitted.extend(&submission.documents);
            if list_kinds(submission.facts.get(DAMAGE_FACT)).is_superset(&present) {
                break;
            }
        }

        self.documents
            .iter()
            .filter(|document| submitted.contains(&document.id))
            .map(|document| document.sha256.clone())
            .collect()
    }
}

impl Decision {
    /// The kinds of lasting damage that the car had when it was decided.
    pub fn list_known_damage(&self) -> BTreeSet<FindingKind> {
        damage_in_fact(self.facts.get(DAMAGE_FACT), FindingSource::Decision)
            .map(|finding| finding.kind)
            .collect()
    }

    /// The damage that the repair records showed when the case was decided.
    pub fn list_recorded_damage(&self) -> impl Iterator<Item = FindingKind> {
        let is_total_loss = self
            .reasons
            .iter()
            .any(|reason| reason.rule_id() == RECORDED_TOTAL_LOSS);

        RECORDED_DAMAGE
            .into_iter()
            .filter(|(fact, _)| self.facts.get(*fact) == Some(&Value::Bool(true)))
            .map(|(_, kind)| kind)
            .chain(is_total_loss.then_some(FindingKind::TotalLoss))
    }
}

/// The lasting damage in a value of the fact `vehicle.damage`, which is a list, or an object with the list under `has`.
pub(super) fn damage_in_fact(
    damage: Option<&Value>,
    source: FindingSource,
) -> impl Iterator<Item = CarFinding> {
    damage
        .into_iter()
        .flat_map(known_set_members)
        .filter_map(|damage| FindingKind::of_damage(damage.as_str()?))
        .map(move |kind| CarFinding::new(kind, source))
}
