//! Inspection reports that a body sent on paper, and whose values the exporter entered.
//!
//! Such a report is a document of the case. The rules read it as the inspection if no body has submitted one. Its values never count as
//! attested.

use std::collections::BTreeSet;

use tongguan_vocabulary::evidence::{CarFinding, CarReading, FindingKind, FindingSource};

use super::blocker::{BlockerKind, BlockerOrigin, ExportBlocker};
use super::car_history::identify_entry;
use super::document::InspectionResult;
use super::earlier_evidence::EarlierEvidence;
use super::evidence::{GatheredEvidence, InspectionEvidence};
use super::verdict::InspectionVerdict;
use super::{Case, Document, DocumentKind};

/// The reason that tells readers that a decision rests on a report on paper.
pub(super) const ON_PAPER_REASON: &str = "INSPECTION-ON-PAPER";
/// The reason of the blocker that [`ask_authority`] makes.
pub(super) const ASKS_AUTHORITY_REASON: &str = "HOLD-PAPER-REPORT-IN-REPORTS";

impl Document {
    /// True for an inspection report whose result the exporter entered.
    pub fn is_paper_report(&self) -> bool {
        self.statements.inspection_result.is_some()
    }

    /// The inspection that a report on paper states; `None` for any other document.
    pub fn to_inspection(&self) -> Option<InspectionEvidence> {
        let result = self.statements.inspection_result.as_ref()?;
        let verdict = if result.passed {
            InspectionVerdict::Passed
        } else {
            InspectionVerdict::Failed
        };

        Some(InspectionEvidence {
            id: self.id.to_string(),
            sha256: self.sha256.clone(),
            report_number: self.number.clone(),
            standard: self.statements.standard.clone(),
            date: self.issued.map(Into::into),
            valid_until: self.valid_until.map(Into::into),
            verdict: verdict.as_str().to_owned(),
            accredited: !result.accreditation_number.is_empty(),
            odometer: self.statements.odometer,
            damage: result.damage.clone(),
            battery_soh_percent: result.battery_health_percent,
            paper_issuer: Some(self.issuer.clone()),
            ..InspectionEvidence::default()
        })
    }

    /// The failure, false identity and damage that a report on paper states.
    pub(super) fn to_findings(&self, source: FindingSource) -> Vec<CarFinding> {
        let Some(result) = &self.statements.inspection_result else {
            return Vec::new();
        };

        result
            .damage
            .iter()
            .filter_map(|damage| FindingKind::of_damage(damage))
            .chain((!result.identity_matches).then_some(FindingKind::FalseIdentity))
            .chain((!result.passed).then_some(FindingKind::FailedInspection))
            .map(|kind| CarFinding {
                date: self.issued.map(Into::into),
                id: identify_entry("paper", &[&self.sha256, kind.as_str()]),
                ..CarFinding::new(kind, source)
            })
            .collect()
    }
}

impl Case {
    /// The attached inspection report, if the exporter entered its result.
    pub fn paper_report(&self) -> Option<&Document> {
        self.latest_document(DocumentKind::InspectionReport)
            .filter(|report| report.is_paper_report())
    }

    /// The attached report on paper, if the evidence has it as the car's inspection.
    pub fn counting_paper_report(&self, gathered: &GatheredEvidence) -> Option<&Document> {
        let inspection = gathered.inspection.as_ref()?;
        self.paper_report().filter(|_| inspection.is_on_paper())
    }

    /// The result of the attached report on paper.
    pub(super) fn paper_result(&self) -> Option<&InspectionResult> {
        self.paper_report()?.statements.inspection_result.as_ref()
    }

    fn all_paper_reports(&self) -> impl DoubleEndedIterator<Item = &Document> {
        self.documents
            .iter()
            .filter(|document| document.is_paper_report())
    }

    /// Makes the report on paper the car's inspection, unless a body's own report counts. A pass needs a stored file that is not
    /// blank, which the case's provenance must show.
    pub fn add_paper_report(&self, gathered: &mut GatheredEvidence) {
        let Some(report) = self.paper_report() else {
            return;
        };
        let has_passed = self.paper_result().is_some_and(|result| result.passed);
        if has_passed && !self.has_usable_file(report) {
            return;
        }

        if let Some(submitted) = gathered
            .inspection
            .as_ref()
            .filter(|current| !current.is_on_paper())
        {
            if !self.is_outdated_pass(submitted, report) {
                return;
            }
            gathered
                .other_reports
                .readings
                .extend(submitted.car_reading());
        }
        gathered.inspection = report.to_inspection();
    }

    /// True if a body's report is an undisputed pass that ends before the application, and the report on paper is of a later test.
    fn is_outdated_pass(&self, submitted: &InspectionEvidence, paper: &Document) -> bool {
        let has_passed = matches!(
            InspectionVerdict::of(submitted),
            InspectionVerdict::Passed | InspectionVerdict::PassedWithWarnings
        );
        let applied_on = self
            .application_date()
            .max(self.trip.application_date)
            .or(paper.issued);
        let has_expired = submitted
            .valid_until
            .is_some_and(|last_day| Some(last_day.last()) < applied_on);
        let is_older = submitted
            .date
            .is_some_and(|day| Some(day.last()) < paper.issued);

        has_passed && !submitted.under_review && has_expired && is_older
    }

    /// True if the document's file is stored, and is neither blank nor our own print.
    pub(super) fn has_usable_file(&self, document: &Document) -> bool {
        self.decision_records
            .provenance()
            .iter()
            .flat_map(|provenance| &provenance.uploaded_documents)
            .filter_map(|index| self.documents.get(*index))
            .any(|uploaded| uploaded.id == document.id)
    }

    /// This case's reports on paper that are evidence for `present`, which is this case or a later one of the car.
    ///
    /// Only a typing error is forgotten: an entry that was never submitted, and whose file was entered again.
    fn list_lasting_paper_reports(&self, present: &Self) -> Vec<&Document> {
        if self.all_paper_reports().next().is_none() {
            return Vec::new();
        }

        let submitted = self.submitted_documents();
        let mut entered_later: BTreeSet<&str> = present
            .all_paper_reports()
            .filter(|_| present.id != self.id)
            .map(|report| report.sha256.as_str())
            .collect();
        self.all_paper_reports()
            .rev()
            .filter(|report| entered_later.insert(&report.sha256) || submitted.contains(&report.id))
            .collect()
    }

    /// The findings of this case's reports on paper, as they count for `present`.
    pub(super) fn paper_findings_for(&self, present: &Self) -> Vec<CarFinding> {
        let newest = present.paper_report();
        // A later test takes nothing back.
        let stands = |report: &Document| {
            newest.is_some_and(|newest| {
                newest.id == report.id
                    || newest.sha256 != report.sha256 && newest.issued > report.issued
            })
        };

        self.list_lasting_paper_reports(present)
            .into_iter()
            .flat_map(|report| {
                report.to_findings(if stands(report) {
                    FindingSource::Exporter
                } else {
                    FindingSource::TakenBack
                })
            })
            .collect()
    }

    /// The findings of the reports on paper in this case and in the car's `earlier` ones, unless they were dismissed.
    pub(super) fn paper_findings(&self, earlier: &EarlierEvidence) -> Vec<CarFinding> {
        self.paper_findings_for(self)
            .into_iter()
            .chain(earlier.paper_findings.iter().cloned())
            .filter(|finding| !earlier.settled.contains(&finding.id))
            .collect()
    }

    /// The readings of this case's reports on paper. All but that of the report of `present` count as taken back.
    pub(super) fn paper_readings_for(&self, present: &Self) -> Vec<CarReading> {
        let newest = present.paper_report().map(|report| report.id);
        self.list_lasting_paper_reports(present)
            .into_iter()
            .filter_map(|report| {
                Some(CarReading {
                    is_taken_back: Some(report.id) != newest,
                    ..report.to_inspection()?.car_reading()?
                })
            })
            .collect()
    }

    /// True if a report on paper was entered or replaced since the decision, so that the rules have not read it.
    pub(super) fn has_unjudged_paper_report(&self) -> bool {
        let (Some(decision), Some(report)) = (
            &self.decision,
            self.latest_document(DocumentKind::InspectionReport),
        ) else {
            return false;
        };

        let id = report.id.to_string();
        self.all_paper_reports().next().is_some()
            && decision.evidence.iter().all(|evidence| evidence.id != id)
    }
}

/// The question to an authority's officer, if the inspection is on paper or any paper has a finding. An answer covers no later entry.
pub fn ask_authority(
    case: &Case,
    gathered: &GatheredEvidence,
    earlier: &EarlierEvidence,
) -> Option<ExportBlocker> {
    let counting = case.counting_paper_report(gathered);
    let findings = case.paper_findings(earlier).len();

    (counting.is_some() || findings > 0).then(|| {
        let report_id = counting.map_or_default(|report| report.id);
        let id = format!(
            "paper-{report_id}-{}-{findings}",
            case.all_paper_reports().count()
        );
        ExportBlocker::new(id, BlockerKind::PaperReport, BlockerOrigin::OwnReports)
    })
}
