//! Chooses the signed papers on which a car rests, and words the warnings about them.

use std::collections::BTreeMap;

use tongguan_language::{Language, text};
use tongguan_papers::{Kind, Text};
use tongguan_vocabulary::Vin;
use uuid::Uuid;

use super::history::{IssueHistory, StoredPrint};
use super::scans::{
    AttachedPrints, PrintState, SIGNED_KINDS, SignedPrint, find_document_for_paper,
};
use crate::cases::domain::Case;
use crate::trade::domain::Contract;
use crate::trade::domain::warning::SaleWarning;

/// A signed print on which a car rests.
#[derive(Debug, Clone, Copy)]
pub struct SignedPaper<'a> {
    /// The car.
    pub case: &'a Case,
    /// The kind of the paper.
    pub kind: Kind,
    /// The print.
    pub signed: SignedPrint<'a>,
    /// True if a newer print was signed, whose scan the decided case could not take as a document.
    pub is_superseded: bool,
}

/// Lists the prints whose scans are documents of these cases, and those that were signed later.
pub fn list_signed_papers<'a>(
    cases: &[&'a Case],
    attached: &'a AttachedPrints,
    history: &'a IssueHistory,
) -> Vec<SignedPaper<'a>> {
    let last_signed = index_last_signed_prints(history);

    let mut papers = Vec::new();
    for (case, kind) in cases
        .iter()
        .flat_map(|case| SIGNED_KINDS.map(|kind| (*case, kind)))
    {
        let own = attached.find(case, kind).map(|(_, signed)| signed);
        let document = find_document_for_paper(case, kind);
        let is_later = |stored: &StoredPrint| match (own, document) {
            (Some(own), _) => {
                own.stored.print.number != stored.print.number
                    && own.stored.scanned_at <= stored.scanned_at
            }
            (None, Some(document)) => Some(document.attached_at) < stored.scanned_at,
            (None, None) => true,
        };
        let later = last_signed
            .get(&(case.id, kind.as_str()))
            .filter(|stored| is_later(stored))
            .map(|stored| history.with_state(stored))
            // A company goes back to the paper that the case has by voiding the later one.
            .filter(|later| later.state != PrintState::Void || document.is_none());

        // Until the licence, its officer reads the document of the case.
        let own = own.filter(|_| later.is_none() || case.licence.is_none());
        let to_paper = |signed, is_superseded| SignedPaper {
            case,
            kind,
            signed,
            is_superseded,
        };
        papers.extend(own.map(|signed| to_paper(signed, later.is_some())));
        papers.extend(later.map(|signed| to_paper(signed, false)));
    }
    papers
}

/// The print whose scan came last, for each case and kind of paper.
fn index_last_signed_prints(history: &IssueHistory) -> BTreeMap<(Uuid, &str), &StoredPrint> {
    let mut scanned: Vec<&StoredPrint> = history
        .prints
        .iter()
        .rev()
        .filter(|stored| stored.scanned_at.is_some())
        .collect();
    scanned.sort_by_key(|stored| stored.scanned_at);

    let mut last_signed = BTreeMap::new();
    for stored in scanned {
        for id in history.cases_of(&stored.print) {
            last_signed.insert((id, stored.print.kind.as_str()), stored);
        }
    }
    last_signed
}

/// Why a signed paper does not show today's sale.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Flaw {
    /// It was voided.
    Void,
    /// A revision has replaced it.
    Replaced,
    /// The values with these labels have changed.
    Outdated(Vec<Text>),
    /// It has one of these flaws, but a newer print is signed.
    Superseded,
    /// The company's own contract was attached as one with after-sales terms, and has none.
    TermsWithdrawn,
    /// The comparison failed.
    NotChecked,
}

/// A flaw of one car's paper.
#[derive(Debug, Clone)]
pub struct FlawedPaper {
    /// The case of the car.
    pub case_id: Uuid,
    vin: Vin,
    /// The kind of the paper.
    pub kind: Kind,
    /// The flaw.
    pub flaw: Flaw,
}

impl FlawedPaper {
    /// Notes a flaw of this car's paper.
    pub fn new(case: &Case, kind: Kind, flaw: Flaw) -> Self {
        Self {
            case_id: case.id,
            vin: case.vin,
            kind,
            flaw,
        }
    }

    fn describe(&self, vins: &str) -> SaleWarning {
        let paper = |language| text!(language, "licence-signed-paper", kind = self.kind.as_str());
        match &self.flaw {
            Flaw::Void => SaleWarning::new("SIGNED_PAPER_VOID", |language| {
                text!(
                    language,
                    "licence-signed-paper-void",
                    paper = paper(language),
                    vins = vins
                )
            }),
            Flaw::Replaced => SaleWarning::new("SIGNED_PAPER_REPLACED", |language| {
                text!(
                    language,
                    "licence-signed-paper-replaced",
                    paper = paper(language),
                    vins = vins
                )
            }),
            Flaw::Superseded => SaleWarning::new("SIGNED_PAPER_REPLACED", |language| {
                text!(
                    language,
                    "licence-signed-paper-superseded",
                    paper = paper(language),
                    vins = vins
                )
            }),
            Flaw::Outdated(labels) => SaleWarning::new("SIGNED_PAPER_OUTDATED", |language| {
                let labels = Text::join(labels, ", ");
                let values = match language {
                    Language::Chinese => labels.zh,
                    Language::Russian => labels.ru,
                    _ => labels.en,
                };
                text!(
                    language,
                    "licence-signed-paper-outdated",
                    paper = paper(language),
                    vins = vins,
                    values = values
                )
            }),
            Flaw::TermsWithdrawn => SaleWarning::new("SIGNED_PAPER_OUTDATED", |language| {
                text!(language, "licence-signed-terms-withdrawn", vins = vins)
            }),
            Flaw::NotChecked => warn_of_unchecked_papers(),
        }
    }
}

impl SignedPaper<'_> {
    /// The flaw that shows without a draft.
    pub fn find_flaw_of_state(&self) -> Option<Flaw> {
        match self.signed.state {
            PrintState::Live => None,
            PrintState::Replaced => Some(Flaw::Replaced),
            PrintState::Void => Some(Flaw::Void),
        }
    }

    /// Notes a flaw of this paper.
    pub fn with_flaw(&self, flaw: Flaw) -> FlawedPaper {
        let is_mended = self.is_superseded && flaw != Flaw::NotChecked;
        let flaw = if is_mended { Flaw::Superseded } else { flaw };
        FlawedPaper::new(self.case, self.kind, flaw)
    }
}

/// True if the case has the company's own contract as one with after-sales terms, and the exporter
/// now states that it has none. A printed contract has its terms among its values.
pub fn are_terms_withdrawn(case: &Case, contract: &Contract, attached: &AttachedPrints) -> bool {
    let has_terms = find_document_for_paper(case, Kind::SalesContract)
        .is_some_and(|scan| scan.statements.after_sales_terms == Some(true));
    has_terms && !contract.after_sales_terms && attached.find(case, Kind::SalesContract).is_none()
}

/// Says that signed papers could not be compared.
pub fn warn_of_unchecked_papers() -> SaleWarning {
    SaleWarning::new("SIGNED_PAPERS_NOT_CHECKED", |language| {
        text!(language, "licence-signed-papers-not-checked")
    })
}

/// Words the flaws of papers. Cars with the same flaw share one warning.
pub fn describe_flaws<'a>(papers: impl IntoIterator<Item = &'a FlawedPaper>) -> Vec<SaleWarning> {
    let mut groups: Vec<(&FlawedPaper, Vec<&str>)> = Vec::new();
    for paper in papers {
        let is_alike = |other: &FlawedPaper| {
            other.flaw == paper.flaw && (other.kind == paper.kind || paper.flaw == Flaw::NotChecked)
        };
        match groups.iter_mut().find(|(first, _)| is_alike(first)) {
            Some((_, vins)) => vins.push(paper.vin.as_str()),
            None => groups.push((paper, vec![paper.vin.as_str()])),
        }
    }

    groups
        .into_iter()
        .map(|(first, vins)| first.describe(&vins.join(", ")))
        .collect()
}
