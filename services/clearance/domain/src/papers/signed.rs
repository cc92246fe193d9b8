//! Chooses the signed papers on which a car rests.

use std::collections::BTreeMap;

use time::OffsetDateTime;
use tongguan_papers::Kind;
use uuid::Uuid;

use super::flaws::{Flaw, FlawedPaper};
use super::history::{IssueHistory, StoredPrint};
use super::scans::{
    AttachedPrints, PrintState, SIGNED_KINDS, SignedPrint, find_document_for_paper,
};
use crate::cases::Case;
use crate::trade::Contract;

/// A signed print on which a car rests.
#[derive(Debug, Clone, Copy)]
pub struct SignedPaper<'a> {
    /// The car.
    pub case: &'a Case,
    /// The kind of the paper.
    pub kind: Kind,
    /// The print.
    pub signed: SignedPrint<'a>,
    /// How the print belongs to the car.
    pub link: Link,
}

/// How a print belongs to a car.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Link {
    /// It is the last one that was signed for the car.
    Signed,
    /// Its scan is the document of the case, which could not take that of a newer print.
    Superseded,
    /// The document of the case was not sent as the scan of any print. It may show this one.
    Presumed,
}

/// Lists the prints whose scans are documents of these cases, and those that were signed later.
pub fn list_signed_papers<'a>(
    cases: &[&'a Case],
    attached: &'a AttachedPrints,
    history: &'a IssueHistory,
) -> Vec<SignedPaper<'a>> {
    let mut prints_of_cars: BTreeMap<(Uuid, &str), Vec<SignedPrint<'a>>> = BTreeMap::new();
    for stored in history.prints.iter().rev() {
        let state = history.find_state(stored);
        for id in history.cases_of(&stored.print) {
            let prints = prints_of_cars.entry((id, &stored.print.kind)).or_default();
            prints.push(SignedPrint { stored, state });
        }
    }

    let mut papers = Vec::new();
    for case in cases {
        for kind in SIGNED_KINDS {
            let prints = prints_of_cars.remove(&(case.id, kind.as_str()));
            let own = attached.find(case, kind).map(|(_, signed)| signed);
            let chosen = choose_prints(case, kind, own, &prints.unwrap_or_default());
            papers.extend(chosen.into_iter().map(|(signed, link)| SignedPaper {
                case,
                kind,
                signed,
                link,
            }));
        }
    }
    papers
}

/// Chooses among a car's prints of one kind. `own` is the one whose scan is the case's document.
fn choose_prints<'a>(
    case: &Case,
    kind: Kind,
    own: Option<SignedPrint<'a>>,
    oldest_first: &[SignedPrint<'a>],
) -> Vec<(SignedPrint<'a>, Link)> {
    let document = find_document_for_paper(case, kind);
    let is_later = |stored: &StoredPrint| match own {
        Some(own) => {
            own.stored.print.number != stored.print.number
                && own.stored.scanned_at <= stored.scanned_at
        }
        None => document.map(|document| document.attached_at) < stored.scanned_at,
    };
    let later = oldest_first
        .iter()
        .copied()
        .max_by_key(|signed| signed.stored.scanned_at)
        .filter(|signed| is_later(signed.stored))
        // A company goes back to the paper that the case has by voiding the later one.
        .filter(|signed| signed.state != PrintState::Void || document.is_none());

    match (own, later) {
        // Until the licence, its officer reads the document of the case.
        (Some(own), Some(later)) if case.licence.is_none() => {
            vec![(own, Link::Superseded), (later, Link::Signed)]
        }
        (_, Some(signed)) | (Some(signed), None) => vec![(signed, Link::Signed)],
        (None, None) => document
            .and_then(|document| presume_print(document.attached_at, oldest_first))
            .map_or_default(|presumed| vec![(presumed, Link::Presumed)]),
    }
}

/// The print that a file which was attached at this time most likely shows: the last one before it.
/// Without that, the first later print still tells which values have changed since.
fn presume_print<'a>(
    attached_at: OffsetDateTime,
    oldest_first: &[SignedPrint<'a>],
) -> Option<SignedPrint<'a>> {
    let mut prints = oldest_first.iter().copied();
    let is_earlier = |signed: &SignedPrint<'_>| signed.stored.printed_at <= attached_at;

    // A print that came back as another file is not this one.
    let earlier = prints.clone().rfind(is_earlier).filter(|signed| {
        let voided_at = signed.stored.marks.voided_at;
        signed.stored.scan_sha256.is_none() && voided_at.is_none_or(|time| time > attached_at)
    });
    match earlier {
        Some(void) if void.state == PrintState::Void => Some(void),
        // A revision matters only if it has changed a value of this car.
        _ => Some(SignedPrint {
            state: PrintState::Live,
            ..earlier.or_else(|| prints.find(|signed| !is_earlier(signed)))?
        }),
    }
}

impl SignedPaper<'_> {
    /// The flaw that shows without a draft.
    pub fn find_flaw_of_state(&self) -> Option<Flaw> {
        match self.signed.state {
            PrintState::Void => Some(Flaw::Void),
            PrintState::Shortened | PrintState::Replaced => Some(Flaw::Replaced),
            PrintState::Live if self.signed.stored.print.names_car(self.case) => None,
            PrintState::Live => Some(Flaw::OtherCars),
        }
    }

    /// Notes a flaw of this paper.
    pub fn with_flaw(&self, flaw: Flaw) -> FlawedPaper {
        let flaw = match (self.link, flaw) {
            (Link::Superseded, flaw) if flaw != Flaw::NotChecked => Flaw::Superseded {
                is_open: self.case.can_be_submitted(),
            },
            (Link::Presumed, Flaw::Void) => Flaw::MaybeVoid,
            (Link::Presumed, Flaw::Outdated(labels)) => Flaw::MaybeOutdated(labels),
            (_, flaw) => flaw,
        };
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
