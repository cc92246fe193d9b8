//! Finds the print of which a document is the scan, and what has become of its paper.

use std::collections::BTreeMap;

use tongguan_papers::Kind;

use super::PRINT_NUMBER_DIGITS;
use super::history::{IssueHistory, StoredPrint};
use crate::cases::domain::Case;
use crate::cases::domain::document::{Document, DocumentKind};
use crate::cases::domain::own_records::ObsoleteScan;
use crate::cases::domain::sale::SoldCars;
use crate::trade::domain::scan::PRINTED_CONTRACT_LANGUAGE;

/// The papers that can be voided and revised, and whose scans become documents.
pub const REVISABLE_KINDS: [Kind; 3] = [Kind::SalesContract, Kind::Invoice, Kind::PackingList];

/// All papers whose scans become documents.
pub const SIGNED_KINDS: [Kind; 5] = [
    Kind::SalesContract,
    Kind::Invoice,
    Kind::PackingList,
    Kind::ConformityDeclaration,
    Kind::AfterSalesConfirmation,
];

/// The kind and the code of the document that the scan of a paper becomes.
pub(super) fn document_of_paper(paper: Kind) -> Option<(DocumentKind, &'static str)> {
    let kind = match paper {
        Kind::ConformityDeclaration => DocumentKind::DestinationStandardDeclaration,
        Kind::AfterSalesConfirmation => DocumentKind::AfterSalesConfirmation,
        Kind::Invoice => DocumentKind::Invoice,
        Kind::SalesContract => DocumentKind::Contract,
        Kind::PackingList => return Some((DocumentKind::Other, "packing-list")),
        _ => return None,
    };
    Some((kind, kind.code()))
}

/// The document that stands for this paper in a case, whoever printed it.
pub fn find_document_for_paper(case: &Case, paper: Kind) -> Option<&Document> {
    let (kind, code) = document_of_paper(paper)?;
    case.current_documents()
        .filter(|document| document.kind == kind)
        .filter(|document| kind != DocumentKind::Other || document.code == code)
        .last()
}

/// The print number that a document itself names. Version 0.6.0 remembered only the last scan of
/// each print, so this is the only trace of an earlier one.
pub fn read_print_number(document: &Document) -> Option<&str> {
    let number = match document.kind {
        DocumentKind::Contract if document.statements.language != PRINTED_CONTRACT_LANGUAGE => None,
        DocumentKind::Contract => document.file_name.strip_prefix("sales-contract-"),
        _ => Some(document.number.as_str()),
    };
    number.filter(|number| number.len() == PRINT_NUMBER_DIGITS)
}

/// What has become of a printed paper, the worst last.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum PrintState {
    /// Nothing has, although its values may be outdated.
    Live,
    /// A revision has replaced it.
    Replaced,
    /// It was voided.
    Void,
}

/// A print that came back signed.
#[derive(Debug, Clone, Copy)]
pub struct SignedPrint<'a> {
    /// The print.
    pub stored: &'a StoredPrint,
    /// What has become of it.
    pub state: PrintState,
}

impl IssueHistory {
    /// Adds its state to one of these prints.
    pub fn with_state<'a>(&self, stored: &'a StoredPrint) -> SignedPrint<'a> {
        let state = match self.find_paper(stored.print.paper_id()) {
            Some(paper) if !paper.is_live() => PrintState::Void,
            Some(paper) if paper.latest.revision() > stored.print.revision() => {
                PrintState::Replaced
            }
            _ => PrintState::Live,
        };
        SignedPrint { stored, state }
    }
}

/// The prints whose scans are documents of some cases.
pub struct AttachedPrints {
    /// With the other revisions of their papers.
    history: IssueHistory,
    index_by_number: BTreeMap<String, usize>,
    numbers_by_hash: BTreeMap<String, Vec<String>>,
}

impl AttachedPrints {
    /// `numbers_by_hash` has the prints of which each file was sent as a scan.
    pub fn new(
        newest_first: Vec<StoredPrint>,
        numbers_by_hash: BTreeMap<String, Vec<String>>,
    ) -> Self {
        let numbers = newest_first
            .iter()
            .map(|stored| stored.print.number.clone());
        Self {
            index_by_number: numbers.zip(0..).collect(),
            history: IssueHistory::new(newest_first, SoldCars::default()),
            numbers_by_hash,
        }
    }

    /// The case's document for a paper, if it is the scan of one of our prints.
    ///
    /// One file may have been sent for several prints. Those that name the car come first, because
    /// the others were slips. Among them, the worst state counts.
    pub fn find<'a>(&self, case: &'a Case, kind: Kind) -> Option<(&'a Document, SignedPrint<'_>)> {
        let document = find_document_for_paper(case, kind)?;
        let numbers: Vec<&str> = match self.numbers_by_hash.get(&document.sha256) {
            Some(numbers) => numbers.iter().map(String::as_str).collect(),
            None => Vec::from_iter(read_print_number(document)),
        };

        let signed = numbers
            .into_iter()
            .filter_map(|number| self.history.prints.get(*self.index_by_number.get(number)?))
            .filter(|stored| stored.print.kind == kind.as_str())
            .map(|stored| self.history.with_state(stored))
            .max_by_key(|signed| (signed.stored.print.names_car(case), signed.state))?;
        Some((document, signed))
    }

    /// The case's scans of void or replaced papers.
    pub fn list_obsolete_scans(&self, case: &Case) -> Vec<ObsoleteScan> {
        REVISABLE_KINDS
            .into_iter()
            .filter_map(|kind| self.find(case, kind))
            .filter(|(_, signed)| signed.state != PrintState::Live)
            .map(|(document, signed)| ObsoleteScan {
                code: document.code.clone(),
                print_number: signed.stored.print.number.clone(),
                is_void: signed.state == PrintState::Void,
            })
            .collect()
    }
}
