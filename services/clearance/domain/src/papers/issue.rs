//! Decides what issuing a draft means: a new paper, a revision, or nothing. A car is on one live invoice.

use std::collections::BTreeSet;

use tongguan_papers::{Draft, IssueMark, Kind};
use uuid::Uuid;

use super::changes::Comparison;
use super::history::{IssueHistory, IssuedPaper, has_same_cases};
use super::{PrintedPaper, hash_to_print_number};

/// The number that a paper already has.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum KnownNumber {
    /// The clerk typed it, or an earlier print of this sale has it.
    Own(String),
    /// The numbers of the invoices that have the cars of a packing list.
    OfInvoices(String),
}

impl KnownNumber {
    /// The number as it is printed.
    pub fn as_str(&self) -> &str {
        match self {
            Self::Own(number) | Self::OfInvoices(number) => number,
        }
    }
}

/// Whether the caller allows a new paper, a revision, or both.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum IssueIntent {
    /// Whichever is due. Only for planning, as for a list or a download.
    IssueOrRevise,
    /// Only a new paper.
    Issue,
    /// Only a revision of the paper with this id.
    Revise(String),
}

/// The effect of issuing a draft.
pub enum IssuePlan<'a> {
    /// This paper says the same already.
    Unchanged(&'a IssuedPaper),
    /// This paper gets its next revision.
    Revise(&'a IssuedPaper),
    /// A new paper is issued.
    New {
        /// `None` for the next of the series.
        number: Option<KnownNumber>,
        /// The paper of the same sale under another number, which becomes void.
        replaces: Option<&'a IssuedPaper>,
    },
}

/// A live paper that has some of the cars of a draft.
#[derive(Debug, Clone)]
pub struct Overlap {
    /// The id of that paper.
    pub paper_id: String,
    /// Its number.
    pub number: String,
    /// The draft's cases whose cars it has.
    pub case_ids: Vec<Uuid>,
}

/// Why a draft is not issued.
#[derive(Debug, Clone)]
pub enum IssueObstacle {
    /// These papers have some of its cars.
    OnOtherPapers(Vec<Overlap>),
    /// These invoices have some of its cars, but only from sales that have ended.
    OnInvoicesOfEndedSales(Vec<Overlap>),
    /// These cases were cancelled or replaced.
    CasesEnded(Vec<Uuid>),
    /// Another paper has its typed number.
    NumberInUse(String),
    /// It needs a number from a series that the company has not confirmed since a restore.
    SeriesUnconfirmed,
    /// The copies of its paper, which has this number, were erased.
    Erased(String),
    /// The paper to revise is void, or has none of the cars.
    NotRevisable,
}

impl IssueHistory {
    /// Plans the issue of a draft. `print` is its record, as yet without a number.
    pub fn plan_issue(
        &self,
        draft: &Draft,
        print: &PrintedPaper,
        intent: &IssueIntent,
    ) -> Result<IssuePlan<'_>, IssueObstacle> {
        let ended: Vec<Uuid> = print
            .case_ids
            .iter()
            .copied()
            .filter(|id| self.cars.has_ended(*id))
            .collect();
        if !ended.is_empty() {
            return Err(IssueObstacle::CasesEnded(ended));
        }

        let mut number = self.find_number(draft, print);
        let earlier = if let IssueIntent::Revise(id) = intent {
            let candidates = match print.contract {
                Some(contract) => Vec::from_iter(self.find_sales_contract(contract)),
                None => self.papers_with_any(draft.kind, &print.case_ids),
            };
            let named = candidates
                .into_iter()
                .find(|paper| paper.id() == id)
                .ok_or(IssueObstacle::NotRevisable)?;
            if draft.kind != Kind::PackingList {
                number = Some(KnownNumber::Own(
                    typed_number(draft).unwrap_or(&named.mark.number).to_owned(),
                ));
            }
            Some(named)
        } else {
            self.find_earlier_paper(draft.kind, number.as_ref(), print)
        };

        if draft.kind == Kind::Invoice {
            self.ensure_no_car_is_billed_twice(print, earlier)?;
        }
        let Some(paper) = earlier else {
            return Ok(IssuePlan::New {
                number,
                replaces: None,
            });
        };

        let keeps_number = number
            .as_ref()
            .is_some_and(|number| number.as_str() == paper.mark.number);
        let comparison = match intent {
            IssueIntent::Revise(_) => Comparison::Complete,
            IssueIntent::IssueOrRevise | IssueIntent::Issue => Comparison::Outdating,
        };
        if paper.marks.is_erased {
            Err(IssueObstacle::Erased(paper.mark.number.clone()))
        } else if keeps_number
            && self
                .find_reasons_to_revise(draft, paper, comparison)
                .is_empty()
        {
            Ok(IssuePlan::Unchanged(paper))
        } else if *intent == IssueIntent::Issue && !self.brings_list_up_to_date(paper, print) {
            Err(IssueObstacle::OnOtherPapers(vec![
                self.find_overlap(paper, &print.case_ids),
            ]))
        } else if keeps_number {
            Ok(IssuePlan::Revise(paper))
        } else {
            Ok(IssuePlan::New {
                number,
                replaces: earlier,
            })
        }
    }

    /// Checks only the cars that `earlier` lacks, so that the double invoices of version 0.3.0 can still be revised.
    fn ensure_no_car_is_billed_twice(
        &self,
        print: &PrintedPaper,
        earlier: Option<&IssuedPaper>,
    ) -> Result<(), IssueObstacle> {
        let added: Vec<Uuid> = print
            .case_ids
            .iter()
            .copied()
            .filter(|id| earlier.is_none_or(|paper| !self.is_on(paper, *id)))
            .collect();

        let of_same_sales: Vec<Overlap> = self
            .papers_with_any(Kind::Invoice, &added)
            .into_iter()
            .map(|paper| self.find_overlap(paper, &added))
            .collect();
        if !of_same_sales.is_empty() {
            return Err(IssueObstacle::OnOtherPapers(of_same_sales));
        }

        let of_ended_sales: Vec<Overlap> = self
            .live_papers(Kind::Invoice)
            .filter(|paper| earlier.is_none_or(|earlier| earlier.id() != paper.id()))
            .map(|paper| self.find_overlap(paper, &added))
            .filter(|overlap| !overlap.case_ids.is_empty())
            .collect();
        if !of_ended_sales.is_empty() {
            return Err(IssueObstacle::OnInvoicesOfEndedSales(of_ended_sales));
        }
        Ok(())
    }

    /// Selects the cases whose cars are on a paper.
    pub fn find_overlap(&self, paper: &IssuedPaper, ids: &[Uuid]) -> Overlap {
        let is_on_paper = |id: &Uuid| {
            paper
                .cars
                .iter()
                .any(|car| self.cars.is_same_car(*car, *id))
        };
        Overlap {
            paper_id: paper.id().to_owned(),
            number: paper.mark.number.clone(),
            case_ids: ids.iter().copied().filter(is_on_paper).collect(),
        }
    }

    /// The number of a print; `None` if it needs the next of the series.
    pub fn find_number(&self, draft: &Draft, print: &PrintedPaper) -> Option<KnownNumber> {
        let own = |paper: &IssuedPaper| KnownNumber::Own(paper.mark.number.clone());
        if let Some(typed) = typed_number(draft) {
            return Some(KnownNumber::Own(typed.to_owned()));
        }
        if draft.kind == Kind::ProformaInvoice {
            return self
                .find_paper_of_sale(self.live_papers(draft.kind), print)
                .map(own);
        }

        // A packing list that is printed before its invoice takes the number that the invoice will have.
        let invoices = self.live_papers(Kind::Invoice);
        let early_lists = self.live_papers(Kind::PackingList).filter(|list| {
            let is_its_invoice = |paper: &IssuedPaper| {
                paper.kind == Kind::Invoice && paper.mark.number == list.mark.number
            };
            !list.latest.is_part_of_invoices && !self.papers.iter().any(is_its_invoice)
        });
        let is_packing_list = draft.kind == Kind::PackingList;

        self.find_paper_of_sale(invoices.clone(), print)
            .map(own)
            .or_else(|| {
                self.join_numbers_of_cars(&invoices, print)
                    .filter(|_| is_packing_list)
            })
            .or_else(|| self.find_paper_of_sale(early_lists.clone(), print).map(own))
            .or_else(|| {
                self.join_numbers_of_cars(&invoices.clone().chain(early_lists), print)
                    .filter(|_| is_packing_list)
            })
    }

    /// The live paper whose place a print takes. An invoice whose number is typed for further cars gains them.
    fn find_earlier_paper(
        &self,
        kind: Kind,
        number: Option<&KnownNumber>,
        print: &PrintedPaper,
    ) -> Option<&IssuedPaper> {
        if let Some(contract) = print.contract {
            return self.find_sales_contract(contract);
        }

        let mut with_number = self
            .live_papers(kind)
            .filter(|paper| number.is_some_and(|number| number.as_str() == paper.mark.number));

        self.find_paper_of_sale(with_number.clone(), print)
            .or_else(|| {
                with_number.find(|paper| match kind {
                    Kind::PackingList => self.brings_list_up_to_date(paper, print),
                    _ => self.has_the_rest(paper, print),
                })
            })
            .or_else(|| self.find_paper_of_sale(self.live_papers(kind), print))
    }

    /// True if a print has the cars that the changed invoice of this packing list has.
    fn brings_list_up_to_date(&self, list: &IssuedPaper, print: &PrintedPaper) -> bool {
        let cars = self.cars.current_cases(&print.case_ids);
        self.find_cars_of_changed_invoice(list)
            .is_some_and(|of_invoice| has_same_cases(&of_invoice, &cars))
    }

    /// The paper for the cars of a print or for its batch, or one from which the other cars have dropped out.
    fn find_paper_of_sale<'a>(
        &self,
        papers: impl Iterator<Item = &'a IssuedPaper>,
        print: &PrintedPaper,
    ) -> Option<&'a IssuedPaper> {
        let cars = self.cars.current_cases(&print.case_ids);
        let is_of_sale = |paper: &&IssuedPaper| {
            let has_dropped_car = paper.cars.iter().any(|id| self.cars.is_dropped(*id));
            let is_of_batch = print.batch.is_some()
                && paper.prints.iter().any(|stored| {
                    stored.print.batch == print.batch
                        && has_same_cases(&stored.print.case_ids, &paper.latest.case_ids)
                });
            has_same_cases(&paper.cars, &cars)
                || (has_dropped_car && self.has_the_rest(paper, print))
                || is_of_batch
        };
        papers
            .filter(is_of_sale)
            .min_by_key(|paper| !has_same_cases(&paper.latest.case_ids, &print.case_ids))
    }

    /// True if a print has all cars of a paper that have not dropped out, and there is such a car.
    fn has_the_rest(&self, paper: &IssuedPaper, print: &PrintedPaper) -> bool {
        let mut rest = paper
            .cars
            .iter()
            .filter(|id| !self.cars.is_dropped(**id))
            .peekable();
        rest.peek().is_some() && rest.all(|id| print.case_ids.contains(id))
    }

    /// The numbers of the papers that have the cars of a print; `None` if a car is on none.
    fn join_numbers_of_cars<'a>(
        &self,
        papers: &(impl Iterator<Item = &'a IssuedPaper> + Clone),
        print: &PrintedPaper,
    ) -> Option<KnownNumber> {
        let mut numbers = BTreeSet::new();
        for id in &print.case_ids {
            let paper = papers.clone().find(|paper| self.is_on(paper, *id))?;
            numbers.insert(paper.mark.number.as_str());
        }
        Some(KnownNumber::OfInvoices(Vec::from_iter(numbers).join(", ")))
    }

    /// The record of a new paper's first issue.
    pub fn build_first_issue(&self, print: PrintedPaper, number: &KnownNumber) -> PrintedPaper {
        let mark = IssueMark {
            number: number.as_str().to_owned(),
            first_date: print.date,
            revision: 0,
        };
        PrintedPaper {
            is_part_of_invoices: matches!(number, KnownNumber::OfInvoices(_)),
            ..self.mark_print(print, mark)
        }
    }

    /// The record of a paper's next revision.
    pub fn build_revision(&self, print: PrintedPaper, paper: &IssuedPaper) -> PrintedPaper {
        let mark = IssueMark {
            revision: paper.mark.revision + 1,
            ..paper.mark.clone()
        };
        PrintedPaper {
            first_print: Some(paper.id().to_owned()),
            is_part_of_invoices: paper.latest.is_part_of_invoices,
            ..self.mark_print(print, mark)
        }
    }

    /// Each issue has a print number of its own, even if it repeats an earlier revision or a void packing list.
    fn mark_print(&self, mut print: PrintedPaper, mark: IssueMark) -> PrintedPaper {
        loop {
            print.number = hash_to_print_number(&[
                print.number.as_bytes(),
                mark.number.as_bytes(),
                &mark.revision.to_be_bytes(),
            ]);
            if self
                .prints
                .iter()
                .all(|stored| stored.print.number != print.number)
            {
                return PrintedPaper {
                    issue: Some(mark),
                    ..print
                };
            }
        }
    }
}

fn typed_number(draft: &Draft) -> Option<&str> {
    draft.shared_value(draft.kind.number_name()?)
}

#[cfg(test)]
mod tests {
    use serde_json::json;
    use time::macros::date;
    use tongguan_papers::{Car, Consignment, TemplateLibrary};

    use super::*;
    use crate::cases::sale::SoldCars;
    use crate::papers::history::{PaperMarks, StoredPrint};

    const VIN: &str = "LSVTGE018N0001030";

    fn invoice_at(price: &str) -> Draft {
        let mut car = Car::default();
        car.values.set("car.vin", VIN);
        car.values.set("car.brand", "大众");
        car.values.set("car.price", price);
        let consignment = Consignment {
            cars: vec![car],
            batch: None,
            contract: tongguan_papers::Values::default(),
            day: date!(2026 - 12 - 29),
            is_simulated: false,
        };
        TemplateLibrary::built_in()
            .unwrap()
            .draft_paper(&consignment, Kind::Invoice, "")
    }

    /// An invoice as the version before the number series stored it.
    fn earlier_invoice(number: &str, case_ids: &[Uuid]) -> StoredPrint {
        let print = json!({
            "number": number, "kind": "invoice", "case_ids": case_ids, "batch": null, "date": date!(2026 - 12 - 01),
            "values": [
                { "vin": "", "name": "invoice.number", "value": "" },
                { "vin": VIN, "name": "car.brand", "value": "大众" },
                { "vin": VIN, "name": "car.price", "value": "9400.50" },
            ],
        });
        StoredPrint {
            print: serde_json::from_value(print).unwrap(),
            printed_at: time::OffsetDateTime::UNIX_EPOCH,
            scan_sha256: None,
            scanned_at: None,
            marks: PaperMarks::default(),
        }
    }

    #[test]
    fn double_invoice_of_an_earlier_version_keeps_its_print_number_as_its_number() {
        let prints = vec![
            earlier_invoice("AAAAAAAAAAAA", &[Uuid::nil(), Uuid::max()]),
            earlier_invoice("D767AB610CE6", &[Uuid::nil()]),
        ];
        let history = IssueHistory::new(prints, SoldCars::default());

        for (price, revision) in [("9400.50", 0), ("9900.00", 1)] {
            let draft = invoice_at(price);
            let print = PrintedPaper::new(&draft, vec![Uuid::nil()], None, date!(2026 - 12 - 29));

            let mark = match history
                .plan_issue(&draft, &print, &IssueIntent::IssueOrRevise)
                .unwrap()
            {
                IssuePlan::Unchanged(paper) => paper.latest.issue_mark(),
                IssuePlan::Revise(paper) => history.build_revision(print, paper).issue_mark(),
                IssuePlan::New { .. } => None,
            };

            let expected = IssueMark {
                number: "D767AB610CE6".to_owned(),
                first_date: date!(2026 - 12 - 01),
                revision,
            };
            assert_eq!(mark, Some(expected));
        }
    }
}
