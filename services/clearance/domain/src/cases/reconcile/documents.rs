//! Finds documents that are missing, expired, unsealed or incomplete.

use super::DocumentFault;
use super::Severity::{Blocking, Note, Warning};
use super::letter::find_letter_faults;
use super::reconciler::Reconciler;
use crate::cases::case::Case;
use crate::cases::document::{Document, DocumentKind};
use crate::cases::evidence::{InspectionEvidence, VehicleEvidence};
use crate::cases::text::{TextSimilarity, compare_texts, is_foreign_language};

/// Documents needed for every destination (licence guides; No. 6 of 2024).
const REQUIRED_DOCUMENTS: [DocumentKind; 5] = [
    DocumentKind::Contract,
    DocumentKind::RegistrationCertificate,
    DocumentKind::InspectionReport,
    DocumentKind::InspectionBodyDeclaration,
    DocumentKind::DestinationStandardDeclaration,
];

impl Reconciler {
    /// Records a fault for each required document that is missing, and the faults of the attached ones. Faults of an after-sales
    /// letter that is not needed are only notes.
    pub(super) fn record_document_faults(
        &mut self,
        case: &Case,
        vehicle: Option<&VehicleEvidence>,
        inspection: Option<&InspectionEvidence>,
        letter_needed: bool,
    ) {
        for kind in REQUIRED_DOCUMENTS {
            if case.latest_document(kind).is_none() {
                self.faults.push(DocumentFault {
                    code: kind.code().to_owned(),
                    fault: "MISSING".to_owned(),
                    message: format!(
                        "{} is needed for every licence application and is not attached",
                        kind.code()
                    ),
                    document: None,
                    severity: Blocking,
                });
            }
        }

        for document in case.current_documents() {
            if document.kind == DocumentKind::AfterSalesConfirmation {
                for mut fault in find_letter_faults(document, case, vehicle) {
                    if !letter_needed {
                        fault.severity = Note;
                    }
                    self.faults.push(fault);
                }
                continue;
            }

            self.record_faults_of_document(case, document, inspection);
        }

        self.record_faults_of_files(case, letter_needed);
        if inspection.is_none_or(InspectionEvidence::is_on_paper) {
            self.record_faults_of_paper_report(case, vehicle);
        }
    }

    /// Records what a report on paper lacks to stand for the inspection.
    fn record_faults_of_paper_report(&mut self, case: &Case, vehicle: Option<&VehicleEvidence>) {
        let Some(report) = case.paper_report() else {
            return;
        };
        let mut add_fault = |fault, message: &str| {
            self.faults.push(DocumentFault::for_document(
                report,
                Blocking,
                fault,
                message.to_owned(),
            ));
        };

        if !case.has_usable_file(report) {
            add_fault(
                "FILE_NOT_STORED",
                "a report on paper counts only with its file: upload a readable scan",
            );
        }

        let has_odometer =
            vehicle.is_some_and(|vehicle| !matches!(vehicle.powertrain.as_str(), "" | "NONE"));
        if has_odometer && report.statements.odometer.is_none() {
            add_fault(
                "NO_ODOMETER",
                "the odometer reading of the report on paper is not entered",
            );
        }
    }

    /// Records the files that document nothing. Our own print is known to lack its seal, so it cannot stand for a document that
    /// the licence needs.
    fn record_faults_of_files(&mut self, case: &Case, letter_needed: bool) {
        let Some(provenance) = case.decision_records.provenance() else {
            return;
        };
        let current = |index: &usize| {
            case.documents
                .get(*index)
                .filter(|document| case.is_newest_of_its_code(document))
        };

        for document in provenance.own_prints.iter().filter_map(current) {
            let is_letter = document.kind == DocumentKind::AfterSalesConfirmation;
            if REQUIRED_DOCUMENTS.contains(&document.kind) || is_letter && letter_needed {
                let message = format!(
                    "the file of {} is a paper as it was printed here, without a seal: have its issuer seal it, and attach that scan in its place",
                    document.code
                );
                self.faults.push(DocumentFault::for_document(
                    document,
                    Blocking,
                    "OWN_PRINT",
                    message,
                ));
            }
        }

        for document in provenance.blank_files.iter().filter_map(current) {
            let message = format!(
                "the file of {} is blank and documents nothing: attach a readable scan in its place",
                document.code
            );
            self.faults.push(DocumentFault::for_document(
                document,
                Warning,
                "BLANK_FILE",
                message,
            ));
        }
    }

    /// Records the faults of one document other than the after-sales letter: its dates, a missing seal or translation, or a
    /// report number that is not the current one.
    fn record_faults_of_document(
        &mut self,
        case: &Case,
        document: &Document,
        inspection: Option<&InspectionEvidence>,
    ) {
        let applied_on = case.application_date();
        let mut add_fault = |severity, fault, message: String| {
            let fault = DocumentFault::for_document(document, severity, fault, message);
            self.faults.push(fault);
        };

        // The last day given by the inspection body counts, even if the exporter states a later one.
        let inspection_end = match inspection {
            Some(inspection) if document.kind == DocumentKind::InspectionReport => inspection
                .valid_until
                .map(tongguan_vocabulary::PartialDate::last),
            _ => None,
        };
        let last_valid_day = [document.valid_until, inspection_end]
            .into_iter()
            .flatten()
            .min();
        let code = &document.code;
        if let (Some(last_valid_day), Some(application_day)) = (last_valid_day, applied_on)
            && application_day > last_valid_day
        {
            // For other documents a warning is enough, because the rules that require them also check their expiry.
            let is_required = REQUIRED_DOCUMENTS.contains(&document.kind);
            let severity = if is_required { Blocking } else { Warning };
            let message = format!(
                "{code} ended on {last_valid_day}, before the application on {application_day}"
            );
            add_fault(severity, "EXPIRED", message);
        }

        if let (Some(issued), Some(application_day)) = (document.issued, applied_on)
            && issued > application_day
        {
            let message =
                format!("{code} is dated {issued}, after the application on {application_day}");
            add_fault(Warning, "DATED_AFTER_APPLICATION", message);
        }

        match document.kind {
            DocumentKind::Contract => {
                if document.statements.after_sales_terms != Some(true) {
                    let message = "the contract has no after-sales terms, or does not say so";
                    add_fault(Blocking, "NO_AFTER_SALES_TERMS", message.to_owned());
                }
                let language = document.statements.language.as_str();
                if is_foreign_language(language)
                    && case
                        .latest_document(DocumentKind::ContractTranslation)
                        .is_none()
                {
                    let message = format!(
                        "a contract in {language:?} needs a Chinese translation, which prevails"
                    );
                    add_fault(Blocking, "NO_CHINESE_TRANSLATION", message);
                }
            }
            DocumentKind::DestinationStandardDeclaration | DocumentKind::InspectionReport
                if !document.sealed =>
            {
                let message = format!("{code} bears no official seal");
                add_fault(Blocking, "NOT_SEALED", message);
            }
            _ => {}
        }

        if let (DocumentKind::InspectionReport, Some(inspection)) = (document.kind, inspection)
            && !document.number.is_empty()
            && compare_texts(&document.number, &inspection.report_number)
                == TextSimilarity::Different
        {
            let message = format!(
                "the attached report {} is not the current one on record, {}",
                document.number, inspection.report_number
            );
            add_fault(Blocking, "ANOTHER_REPORT", message);
        }
    }
}
