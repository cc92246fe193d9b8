//! Finds the print of which a document is the scan, and what has become of its paper.

use std::collections::{BTreeMap, BTreeSet};

use tongguan_papers::Kind;

use super::history::{IssueHistory, StoredPrint};
use super::{PRINT_NUMBER_DIGITS, PrintedPaper};
use crate::cases::Case;
use crate::cases::document::{Document, DocumentKind};
use crate::cases::own_records::ObsoleteScan;
use crate::cases::sale::SoldCars;
use crate::trade::scan::PRINTED_CONTRACT_LANGUAGE;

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
    /// Its revisions have only left out cars. Tongguan makes those by itself when a sale ends.
    Shortened,
    /// A revision has replaced it.
    Replaced,
    /// It was voided.
    Void,
}

impl PrintState {
    /// True if a scan of the print sends its car to an officer.
    pub fn holds_car(self) -> bool {
        self >= Self::Replaced
    }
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
    /// What has become of one of these prints.
    pub fn find_state(&self, stored: &StoredPrint) -> PrintState {
        match self.find_paper(stored.print.paper_id()) {
            Some(paper) if !paper.is_live() => PrintState::Void,
            Some(paper) if paper.latest.revision() > stored.print.revision() => {
                if has_only_lost_cars(&stored.print, &paper.latest) {
                    PrintState::Shortened
                } else {
                    PrintState::Replaced
                }
            }
            _ => PrintState::Live,
        }
    }
}

/// True if a revision has fewer cars than a print, and the same values. A contract is signed for
/// all its cars together.
fn has_only_lost_cars(print: &PrintedPaper, revision: &PrintedPaper) -> bool {
    if print.contract.is_some() || revision.case_ids.len() >= print.case_ids.len() {
        return false;
    }

    let printed: BTreeSet<_> = print
        .values
        .iter()
        .map(|value| (&value.vin, &value.name, &value.value))
        .collect();
    revision
        .values
        .iter()
        .filter(|value| !value.name.starts_with("total."))
        .all(|value| printed.contains(&(&value.vin, &value.name, &value.value)))
}

/// The prints whose scans are documents of some cases.
pub struct AttachedPrints {
    /// By their numbers.
    prints: BTreeMap<String, (StoredPrint, PrintState)>,
    numbers_by_hash: BTreeMap<String, Vec<String>>,
}

impl AttachedPrints {
    /// The prints come with the other revisions of their papers. `numbers_by_hash` has
    /// the prints of which each file was sent as a scan.
    pub fn new(
        newest_first: Vec<StoredPrint>,
        numbers_by_hash: BTreeMap<String, Vec<String>>,
    ) -> Self {
        let history = IssueHistory::new(newest_first, SoldCars::default());
        let states: Vec<PrintState> = history
            .prints
            .iter()
            .map(|stored| history.find_state(stored))
            .collect();
        let prints = history.prints.into_iter().zip(states);
        Self {
            prints: prints
                .map(|print| (print.0.print.number.clone(), print))
                .collect(),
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
            .filter_map(|number| self.prints.get(number))
            .filter(|(stored, _)| stored.print.kind == kind.as_str())
            .map(|(stored, state)| SignedPrint {
                stored,
                state: *state,
            })
            .max_by_key(|signed| (signed.stored.print.names_car(case), signed.state))?;
        Some((document, signed))
    }

    /// The case's scans of void or replaced papers.
    pub fn list_obsolete_scans(&self, case: &Case) -> Vec<ObsoleteScan> {
        REVISABLE_KINDS
            .into_iter()
            .filter_map(|kind| self.find(case, kind))
            .filter(|(_, signed)| signed.state.holds_car())
            .map(|(document, signed)| ObsoleteScan {
                code: document.code.clone(),
                print_number: signed.stored.print.number.clone(),
                is_void: signed.state == PrintState::Void,
            })
            .collect()
    }
}
