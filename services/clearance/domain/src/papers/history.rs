//! Issued papers with their revisions. They follow from the recorded prints.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use time::OffsetDateTime;
use tongguan_papers::{IssueMark, Kind};
use uuid::Uuid;

use super::PrintedPaper;
use crate::cases::sale::SoldCars;

impl PrintedPaper {
    /// The number and revision of an issued paper. An invoice from before the series has its typed number, or else its print
    /// number, and keeps it.
    pub fn issue_mark(&self) -> Option<IssueMark> {
        self.issue.clone().or_else(|| {
            let typed =
                Some(self.shared_value("invoice.number")).filter(|number| !number.is_empty());
            (self.kind == Kind::Invoice.as_str()).then(|| IssueMark {
                number: typed.unwrap_or_else(|| self.number.clone()),
                first_date: self.date,
                revision: 0,
            })
        })
    }

    /// The print number of the paper's first issue, which all its revisions and reprints share.
    pub fn paper_id(&self) -> &str {
        self.first_print.as_deref().unwrap_or(&self.number)
    }

    /// 0 for a first issue, and for a draft.
    pub fn revision(&self) -> u32 {
        self.issue.as_ref().map_or(0, |issue| issue.revision)
    }
}

/// A recorded print with its scan, and what has become of its paper.
#[derive(Debug, Clone)]
pub struct StoredPrint {
    /// The print.
    pub print: PrintedPaper,
    /// When it was last printed.
    pub printed_at: OffsetDateTime,
    /// The hash of its sealed scan.
    pub scan_sha256: Option<String>,
    /// When that was attached.
    pub scanned_at: Option<OffsetDateTime>,
    /// The marks on its paper.
    pub marks: PaperMarks,
}

/// Whether an issued paper is void or erased.
#[derive(Debug, Clone, Default)]
pub struct PaperMarks {
    /// When it was voided.
    pub voided_at: Option<OffsetDateTime>,
    /// The exporter's reason for that; empty if there is none.
    pub void_reason: String,
    /// True if its copies were erased.
    pub is_erased: bool,
}

/// One issued paper, with all its revisions.
#[derive(Debug, Clone)]
pub struct IssuedPaper {
    /// Its kind.
    pub kind: Kind,
    /// The number, and the latest revision.
    pub mark: IssueMark,
    /// The newest print of that revision.
    pub latest: PrintedPaper,
    /// The current cases of that revision's cars.
    pub cars: Vec<Uuid>,
    /// All prints, the latest revision first. Version 0.3.0 could record several for one revision.
    pub prints: Vec<StoredPrint>,
    /// Whether it is void or erased.
    pub marks: PaperMarks,
}

impl IssuedPaper {
    /// `None` for the prints of a draft.
    fn from_prints(mut prints: Vec<StoredPrint>, cars: &SoldCars) -> Option<Self> {
        prints.sort_by_key(|stored| Reverse(stored.print.revision()));
        let StoredPrint { print, marks, .. } = prints.first()?.clone();
        Some(Self {
            kind: Kind::from_name(&print.kind)?,
            mark: print.issue_mark()?,
            cars: cars.current_cases(&print.case_ids),
            latest: print,
            prints,
            marks,
        })
    }

    /// The print number of its first issue.
    pub fn id(&self) -> &str {
        self.latest.paper_id()
    }

    /// True until it is voided.
    pub fn is_live(&self) -> bool {
        self.marks.voided_at.is_none()
    }

    /// The print of this revision that has a sealed scan.
    pub fn find_scanned_print(&self, revision: u32) -> Option<&StoredPrint> {
        self.prints
            .iter()
            .find(|stored| stored.print.revision() == revision && stored.scan_sha256.is_some())
    }
}

/// The prints and the issued papers that concern some cars, the newest first.
pub struct IssueHistory {
    /// All prints, drafts too.
    pub prints: Vec<StoredPrint>,
    /// The issued papers, void ones too.
    pub papers: Vec<IssuedPaper>,
    /// The cars on them.
    pub cars: SoldCars,
}

impl IssueHistory {
    /// Sorts prints into their papers.
    pub fn new(newest_first: Vec<StoredPrint>, cars: SoldCars) -> Self {
        let mut by_paper: BTreeMap<&str, Vec<StoredPrint>> = BTreeMap::new();
        for stored in &newest_first {
            by_paper
                .entry(stored.print.paper_id())
                .or_default()
                .push(stored.clone());
        }

        let papers = newest_first
            .iter()
            .filter_map(|stored| by_paper.remove(stored.print.paper_id()))
            .filter_map(|prints| IssuedPaper::from_prints(prints, &cars))
            .collect();
        Self {
            prints: newest_first,
            papers,
            cars,
        }
    }

    /// The paper with this id.
    pub fn find_paper(&self, id: &str) -> Option<&IssuedPaper> {
        self.papers.iter().find(|paper| paper.id() == id)
    }

    /// The cases for which a print holds. An issued paper follows its cars into their current cases; a draft does not.
    pub fn cases_of(&self, print: &PrintedPaper) -> Vec<Uuid> {
        match print.issue_mark() {
            Some(_) => self.cars.current_cases(&print.case_ids),
            None => print.case_ids.clone(),
        }
    }

    /// The live papers of one kind.
    pub fn live_papers(&self, kind: Kind) -> impl Iterator<Item = &IssuedPaper> + Clone {
        self.papers
            .iter()
            .filter(move |paper| paper.kind == kind && paper.is_live())
    }

    /// The live sales contract of a contract. There is at most one.
    pub fn find_sales_contract(&self, contract: Uuid) -> Option<&IssuedPaper> {
        self.live_papers(Kind::SalesContract)
            .find(|paper| paper.latest.contract == Some(contract))
    }

    /// True if this file is the scan of another issue of the same sales contract than `print`.
    pub fn is_scan_of_other_revision(&self, print: &PrintedPaper, sha256: &str) -> bool {
        print.contract.is_some()
            && self.prints.iter().any(|other| {
                other.print.contract == print.contract
                    && other.print.number != print.number
                    && other.scan_sha256.as_deref() == Some(sha256)
            })
    }

    /// True if the latest revision of a paper has the sale of this case.
    pub fn is_on(&self, paper: &IssuedPaper, id: Uuid) -> bool {
        paper.cars.contains(&self.cars.current_case(id))
    }

    /// The live papers of one kind that have the sale of any of these cases.
    pub fn papers_with_any(&self, kind: Kind, ids: &[Uuid]) -> Vec<&IssuedPaper> {
        self.live_papers(kind)
            .filter(|paper| ids.iter().any(|id| self.is_on(paper, *id)))
            .collect()
    }

    /// The live paper that has the sales of all these cases, and the fewest others.
    pub fn find_paper_with_all(&self, kind: Kind, ids: &[Uuid]) -> Option<&IssuedPaper> {
        self.papers_with_any(kind, ids)
            .into_iter()
            .filter(|paper| ids.iter().all(|id| self.is_on(paper, *id)))
            .min_by_key(|paper| {
                (
                    paper.cars.len(),
                    !has_same_cases(&paper.latest.case_ids, ids),
                )
            })
    }

    /// The current cases of the cars on a paper that are still sold.
    pub fn remaining_cars(&self, paper: &IssuedPaper) -> Vec<Uuid> {
        paper
            .cars
            .iter()
            .copied()
            .filter(|id| !self.cars.has_ended(*id))
            .collect()
    }

    /// The cars that a packing list must have because its invoice has changed. `None` if it has
    /// them, and for a list that was issued for only a part of an invoice.
    pub fn find_cars_of_changed_invoice(&self, list: &IssuedPaper) -> Option<Vec<Uuid>> {
        if list.kind != Kind::PackingList || list.latest.is_part_of_invoices {
            return None;
        }
        let has_its_number = |paper: &&IssuedPaper| paper.mark.number == list.mark.number;
        let invoice = self.live_papers(Kind::Invoice).find(has_its_number)?;

        // A list with a typed number can be a part without saying so.
        let was_whole = invoice.prints.iter().any(|stored| {
            has_same_cases(&self.cars.current_cases(&stored.print.case_ids), &list.cars)
        });
        let is_packed_elsewhere = |id: &Uuid| {
            let mut lists = self.live_papers(Kind::PackingList);
            !list.cars.contains(id) && lists.any(|other| other.cars.contains(id))
        };
        let mut cars = self.remaining_cars(invoice);
        cars.retain(|id| !is_packed_elsewhere(id));

        (was_whole && !cars.is_empty() && !has_same_cases(&cars, &list.cars)).then_some(cars)
    }

    /// True if a paper still has a car whose sale has ended.
    pub fn has_ended_sale(&self, paper: &IssuedPaper) -> bool {
        paper.cars.iter().any(|id| self.cars.has_ended(*id))
    }

    /// The papers that become void with this one: itself, and the packing lists of an invoice.
    pub fn papers_voided_with<'a>(&'a self, paper: &'a IssuedPaper) -> Vec<&'a IssuedPaper> {
        let lists = self
            .live_papers(Kind::PackingList)
            .filter(|list| paper.kind == Kind::Invoice && list.mark.number == paper.mark.number);
        lists.chain([paper]).collect()
    }
}

pub(super) fn has_same_cases(first: &[Uuid], second: &[Uuid]) -> bool {
    first.len() == second.len() && first.iter().all(|id| second.contains(id))
}
