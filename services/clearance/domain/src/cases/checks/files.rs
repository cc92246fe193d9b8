//! Checks that the file of a document can be that document: it is not blank, not another issuer's paper, and not the scan
//! of a void or replaced one.

use super::field::CaseValues;
use super::{Explanation, SEES_CORRECTIONS_SINCE};
use crate::cases::after_sales_letter::is_after_sales_letter_required;
use crate::cases::case::Case;
use crate::cases::document::{Document, DocumentKind, IssuerKind, MAINTENANCE_PRINTOUT};

/// Reports a needed document whose stored file is blank.
pub(super) fn find_blank_file(values: &CaseValues<'_>) -> Option<Explanation> {
    let case = values.case?;
    let blank = case
        .decision_records
        .provenance()?
        .blank_files
        .iter()
        .filter_map(|index| case.documents.get(*index))
        .find(|document| is_needed(document, case, values))?;

    Some(Explanation {
        facts: vec![("document".to_owned(), blank.code.clone())],
        en: format!("the file of {} is blank", blank.code),
        zh: format!("{}的文件为空白", blank.code),
    })
}

/// Reports the needed documents of which only a hash was sent, where an authority relies on them.
pub(super) fn find_documents_without_file(values: &CaseValues<'_>) -> Option<Explanation> {
    let provenance = values.case?.decision_records.provenance()?;
    let codes = list_needed_codes(values, |index| {
        provenance.needs_files && !provenance.has_file(index)
    })?;

    Some(Explanation {
        facts: cite_documents(&codes),
        en: format!("no file is stored for {}", codes.join(", ")),
        zh: format!("有单证未上传文件（{}）", codes.join("、")),
    })
}

/// Reports the needed documents whose files could not be looked into, and that nobody has confirmed.
pub(super) fn find_unconfirmed_files(values: &CaseValues<'_>) -> Option<Explanation> {
    let provenance = values.case?.decision_records.provenance()?;
    let codes = list_needed_codes(values, |index| provenance.unseen_files.contains(&index))?;

    Some(Explanation {
        facts: cite_documents(&codes),
        en: format!("we could not look into the file of {}", codes.join(", ")),
        zh: format!("有单证的文件内容系统无法查看（{}）", codes.join("、")),
    })
}

/// The codes of the needed documents whose indexes meet a condition; `None` if there are none.
fn list_needed_codes<'a>(
    values: &CaseValues<'a>,
    condition: impl Fn(usize) -> bool,
) -> Option<Vec<&'a str>> {
    let case = values.case?;
    let codes: Vec<&str> = case
        .documents
        .iter()
        .enumerate()
        .filter(|(index, document)| condition(*index) && is_needed(document, case, values))
        .map(|(_, document)| document.code.as_str())
        .collect();
    (!codes.is_empty()).then_some(codes)
}

fn cite_documents(codes: &[&str]) -> Vec<(String, String)> {
    let cite = |code: &&str| ("document".to_owned(), (*code).to_owned());
    codes.iter().map(cite).collect()
}

/// Reports the documents that are scans of void or replaced papers.
pub(super) fn find_obsolete_scans(values: &CaseValues<'_>) -> Option<Explanation> {
    let (mut facts, mut en, mut zh) = (Vec::new(), Vec::new(), Vec::new());
    for scan in values.case?.decision_records.obsolete_scans() {
        let (code, number) = (&scan.code, &scan.print_number);
        let (state, state_zh) = if scan.is_void {
            ("void", "已作废")
        } else {
            ("replaced", "已被修订版取代")
        };
        facts.push((code.clone(), format!("{number} {state}")));
        en.push(format!(
            "the scan of {code} shows print {number}, which is {state}"
        ));
        zh.push(format!("{code}的扫描件为打印件{number}，该单证{state_zh}"));
    }

    (!facts.is_empty()).then(|| Explanation {
        facts,
        en: en.join("; "),
        zh: zh.join("；"),
    })
}

/// Reports one file that is attached as the documents of two issuers. It may hold several papers of one issuer, such as an inspection
/// body's report and its declaration.
pub(super) fn find_file_used_for_many_documents(values: &CaseValues<'_>) -> Option<Explanation> {
    let case = values.case?;
    let has_other_issuer = |first: &Document, second: &Document| match first.kind {
        DocumentKind::RegistrationCertificate => second.kind != first.kind,
        DocumentKind::InspectionReport => !matches!(
            second.kind,
            DocumentKind::InspectionReport | DocumentKind::InspectionBodyDeclaration
        ),
        _ => {
            values.version >= SEES_CORRECTIONS_SINCE
                && issuer_of(first) != issuer_of(second)
                && issuer_of(first) != IssuerKind::Exporter
                && is_needed(first, case, values)
        }
    };

    let submitted = case.submitted_documents();
    case.current_documents().find_map(|first| {
        // A new scan of the contract does not turn its submitted file into a maker's letter.
        let is_letter = first.kind == DocumentKind::AfterSalesConfirmation;
        let second = case
            .documents
            .iter()
            .filter(|second| second.is_current() || is_letter && submitted.contains(&second.id))
            .find(|second| second.sha256 == first.sha256 && has_other_issuer(first, second))?;
        Some(Explanation {
            facts: [first, second]
                .map(|document| (document.code.clone(), document.sha256.clone()))
                .into(),
            en: format!("{} and {} are the same file", first.code, second.code),
            zh: format!("{}与{}为同一文件", first.code, second.code),
        })
    })
}

/// Who issues a document of this kind. The exporter's word counts only where the kind does not say it.
fn issuer_of(document: &Document) -> IssuerKind {
    use DocumentKind as Kind;

    match document.kind {
        Kind::Contract
        | Kind::ContractTranslation
        | Kind::DestinationStandardDeclaration
        | Kind::Invoice
        | Kind::Mandate => IssuerKind::Exporter,
        Kind::RegistrationCertificate => IssuerKind::Authority,
        Kind::InspectionReport | Kind::InspectionBodyDeclaration => IssuerKind::InspectionBody,
        Kind::AfterSalesConfirmation | Kind::ModificationProof => IssuerKind::Manufacturer,
        Kind::Other if document.code == MAINTENANCE_PRINTOUT => IssuerKind::Other,
        Kind::Other => document.issuer_kind,
    }
}

/// True if the decision may rest on the document.
fn is_needed(document: &Document, case: &Case, values: &CaseValues<'_>) -> bool {
    let vehicle = values
        .gathered
        .and_then(|gathered| gathered.vehicle.as_ref());
    let is_kind_needed = match document.kind {
        DocumentKind::Invoice | DocumentKind::Mandate => false,
        // With a letter, the rules see no gain in a changed first registration, so the decision rests on that letter.
        DocumentKind::AfterSalesConfirmation if case.was_first_registration_corrected() => true,
        DocumentKind::AfterSalesConfirmation => is_after_sales_letter_required(
            vehicle.and_then(|vehicle| vehicle.first_registered),
            vehicle.and_then(|vehicle| vehicle.transfer.as_ref()?.date),
            case.application_date(),
        ),
        _ => true,
    };
    is_kind_needed && case.is_newest_of_its_code(document)
}
