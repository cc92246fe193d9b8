//! Turns a scanned file into a document of a case.
//!
//! Only values that identify the document are filled in. Brand, model and dates of the car stay empty: copied from the registry,
//! they would seem to confirm it.

use time::{Date, OffsetDateTime};
use tongguan_vocabulary::PartialDate;
use uuid::Uuid;

use super::Contract;
use crate::cases::State;
use crate::cases::case::Case;
use crate::cases::document::{Document, DocumentContent, DocumentKind, IssuerKind};
use crate::cases::evidence::InspectionEvidence;

/// The language of a sales contract that we printed, whatever `Contract::language` says of the
/// company's own.
pub const PRINTED_CONTRACT_LANGUAGE: &str = "zh-Hans";

/// An uploaded scan of a document, as its sender describes it. Texts that are not stated are empty.
#[derive(Debug, Clone)]
pub struct Scan {
    /// SHA-256 of the stored file; empty for the report that an inspection body sent.
    pub sha256: String,
    /// Code of the document.
    pub code: String,
    /// True if the document bears its issuer's seal.
    pub sealed: bool,
    /// Name of the issuer.
    pub issuer: String,
    /// Number of the document.
    pub number: String,
    /// Date of issue.
    pub issued: Option<Date>,
    /// Last day of validity.
    pub valid_until: Option<Date>,
    /// The service outlets of a letter, or the contents of a report on paper.
    pub statements: DocumentContent,
    /// Name of the file.
    pub file_name: String,
}

/// The file of a document.
#[derive(Debug, Clone)]
pub struct ScannedFile {
    /// SHA-256 in hex.
    pub sha256: String,
    /// Media type.
    pub media_type: String,
    /// Size in bytes; 0 if unknown.
    pub size_bytes: u64,
}

impl ScannedFile {
    /// The canonical report that the inspection service stores.
    pub fn from_inspection(inspection: &InspectionEvidence) -> Self {
        Self {
            sha256: inspection.sha256.clone(),
            media_type: "application/json".to_owned(),
            size_bytes: 0,
        }
    }
}

/// What is already known about the car of a scan.
#[derive(Debug, Clone, Copy)]
pub struct ScanContext<'a> {
    /// The car's case.
    pub case: &'a Case,
    /// Its contract.
    pub contract: Option<&'a Contract>,
    /// Its current inspection.
    pub inspection: Option<&'a InspectionEvidence>,
}

impl Scan {
    /// Builds the document of one car from the scan, and fills in issuer, number and dates from the case, contract or inspection.
    /// The service sets id, time and author later.
    pub fn to_document(&self, file: ScannedFile, context: ScanContext<'_>) -> Document {
        let mut statements = self.statements.clone();
        if statements.vins.is_empty() {
            statements.vins.push(context.case.vin);
        }

        let mut document = Document {
            id: Uuid::nil(),
            kind: DocumentKind::from_code(&self.code),
            code: self.code.clone(),
            number: self.number.clone(),
            issuer: self.issuer.clone(),
            issuer_kind: IssuerKind::Unstated,
            issued: self.issued,
            valid_until: self.valid_until,
            sha256: file.sha256,
            media_type: file.media_type,
            size_bytes: file.size_bytes,
            sealed: self.sealed,
            statements,
            attached_at: OffsetDateTime::UNIX_EPOCH,
            attached_by: String::new(),
            replaced_by: None,
            file_name: self.file_name.clone(),
        };

        match document.kind {
            DocumentKind::Contract => {
                set_exporter_as_issuer(&mut document, context.case);
                if let Some(contract) = context.contract {
                    fill_from_contract(&mut document, contract);
                }
            }
            DocumentKind::DestinationStandardDeclaration | DocumentKind::Invoice => {
                set_exporter_as_issuer(&mut document, context.case);
            }
            DocumentKind::InspectionReport | DocumentKind::InspectionBodyDeclaration => {
                document.issuer_kind = IssuerKind::InspectionBody;
                if let Some(inspection) = context.inspection
                    && !document.is_paper_report()
                {
                    fill_from_inspection(&mut document, inspection);
                }
            }
            DocumentKind::RegistrationCertificate => document.issuer_kind = IssuerKind::Authority,
            DocumentKind::AfterSalesConfirmation => {
                // The sender names the issuer, and the decision compares that name with the car's manufacturer.
                document.issuer_kind = IssuerKind::Manufacturer;
                document.statements.destination = Some(context.case.destination);
            }
            _ => {}
        }
        document
    }
}

fn set_exporter_as_issuer(document: &mut Document, case: &Case) {
    document.issuer_kind = IssuerKind::Exporter;
    document.statements.destination = Some(case.destination);
    fill_if_empty(&mut document.issuer, &case.exporter.name);
}

fn fill_from_contract(document: &mut Document, contract: &Contract) {
    fill_if_empty(&mut document.number, &contract.number);
    document.issued = document.issued.or(Some(contract.date));
    document.statements.after_sales_terms = Some(contract.after_sales_terms);
    document.statements.language.clone_from(&contract.language);
}

/// The case's scan of its contract, with the after-sales terms that the contract has got since. `None` if nothing is to be
/// added, or if the case was submitted, because the change is then a correction.
///
/// Terms are never taken away: an update that omits them cannot be told from one that denies them.
pub fn add_after_sales_terms(case: &Case, contract: &Contract) -> Option<Document> {
    let attached = case.latest_document(DocumentKind::Contract)?;
    let is_due = case.state == State::Draft
        && contract.after_sales_terms
        && attached.statements.after_sales_terms == Some(false);

    is_due.then(|| {
        let mut scan = attached.clone();
        scan.statements.after_sales_terms = Some(true);
        scan
    })
}

/// Fills the empty fields of an inspection body's document from the inspection on record: the issuer, and for a report its number
/// and dates.
fn fill_from_inspection(document: &mut Document, inspection: &InspectionEvidence) {
    if let Some(body) = &inspection.body {
        fill_if_empty(&mut document.issuer, &body.name);
    }

    if document.kind == DocumentKind::InspectionReport {
        let tested_on = inspection.date.and_then(PartialDate::exact);
        let last_day = inspection.valid_until.and_then(PartialDate::exact);

        fill_if_empty(&mut document.number, &inspection.report_number);
        document.issued = document.issued.or(tested_on);
        document.valid_until = document.valid_until.or(last_day);
        document
            .statements
            .standard
            .clone_from(&inspection.standard);
    }
}

fn fill_if_empty(field: &mut String, value: &str) {
    if field.is_empty() {
        field.push_str(value);
    }
}

/// True if two documents are equal apart from their id and from when and by whom they were attached.
pub fn is_same_document(attached: &Document, new: &Document) -> bool {
    let unstamped = Document {
        id: new.id,
        attached_at: new.attached_at,
        attached_by: new.attached_by.clone(),
        ..attached.clone()
    };
    unstamped == *new
}
