//! Inspection reports that a body sent on paper, and whose values the exporter entered.
//!
//! Such a report is a document of the case. It stands in for the inspection where no body has submitted one, and attests nothing.

use tongguan_vocabulary::evidence::{
    CarFinding, CarReading, FindingKind, FindingSource, PaperOrigin,
};

use super::blocker::{BlockerKind, BlockerOrigin, ExportBlocker};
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
            paper: Some(PaperOrigin {
                issuer: self.issuer.clone(),
                identity_matches: result.identity_matches,
            }),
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

    fn all_paper_reports(&self) -> impl Iterator<Item = &Document> {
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
        let has_passed = report
            .statements
            .inspection_result
            .as_ref()
            .is_some_and(|result| result.passed);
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

    /// True if a body's report is an undisputed pass that has expired, and the report on paper is of a later test.
    fn is_outdated_pass(&self, submitted: &InspectionEvidence, paper: &Document) -> bool {
        let has_passed = matches!(
            InspectionVerdict::of(submitted),
            InspectionVerdict::Passed | InspectionVerdict::PassedWithWarnings
        );
        let has_expired = submitted
            .valid_until
            .is_some_and(|last_day| Some(last_day.last()) < self.submitted_on.or(paper.issued));
        let is_older = submitted
            .date
            .is_some_and(|day| Some(day.last()) < paper.issued);

        has_passed && !submitted.under_review && has_expired && is_older
    }

    /// True if the document's file is stored, and is neither blank nor our own print.
    pub(super) fn has_usable_file(&self, document: &Document) -> bool {
        self.provenance
            .iter()
            .flat_map(|provenance| &provenance.uploaded_documents)
            .filter_map(|index| self.documents.get(*index))
            .any(|uploaded| uploaded.id == document.id)
    }

    /// The findings of this case's reports on paper other than `present`, which is the car's report now.
    ///
    /// Only a typing error is forgotten: an entry that was never submitted, and whose file was entered again and is still in sight.
    pub(super) fn find_retracted_paper_findings(
        &self,
        present: Option<&Document>,
    ) -> Vec<CarFinding> {
        let reports: Vec<&Document> = self.all_paper_reports().collect();
        if reports.is_empty() {
            return Vec::new();
        }

        let submitted = self.submitted_documents();
        let in_sight: Vec<&Document> = reports
            .iter()
            .copied()
            .filter(|report| submitted.contains(&report.id))
            .chain(self.paper_report())
            .chain(present)
            .collect();
        let was_mistyped = |report: &Document| {
            let is_entered_again = |other: &&Document| {
                other.id != report.id
                    && other.sha256 == report.sha256
                    && other.attached_at >= report.attached_at
            };
            !submitted.contains(&report.id) && in_sight.iter().any(is_entered_again)
        };

        reports
            .into_iter()
            .filter(|report| {
                present.is_none_or(|present| present.id != report.id) && !was_mistyped(report)
            })
            .flat_map(|report| report.to_findings(FindingSource::TakenBack))
            .collect()
    }

    /// The findings of all reports on paper in this case.
    pub fn paper_findings(&self) -> Vec<CarFinding> {
        let present = self.paper_report();
        present
            .into_iter()
            .flat_map(|report| report.to_findings(FindingSource::Exporter))
            .chain(self.find_retracted_paper_findings(present))
            .collect()
    }

    /// The readings of the selected reports on paper. All but the present one count as taken back.
    pub(super) fn paper_readings(
        &self,
        is_selected: impl Fn(&Document) -> bool,
    ) -> impl Iterator<Item = CarReading> {
        let present = self.paper_report().map(|report| report.id);
        self.all_paper_reports()
            .filter(move |report| is_selected(report))
            .filter_map(move |report| {
                Some(CarReading {
                    is_taken_back: Some(report.id) != present,
                    ..report.to_inspection()?.car_reading()?
                })
            })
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

/// The question to an authority's officer whether the file says what was entered; `None` unless the inspection is on paper.
pub fn ask_authority(gathered: &GatheredEvidence) -> Option<ExportBlocker> {
    let report = gathered
        .inspection
        .as_ref()
        .filter(|inspection| inspection.is_on_paper())?;
    Some(ExportBlocker::new(
        format!("paper-{}", report.id),
        BlockerKind::PaperReport,
        BlockerOrigin::OwnReports,
    ))
}
