//! The flaws of signed papers, and the warnings about them.

use tongguan_language::{Language, text};
use tongguan_papers::{Kind, Text};
use tongguan_vocabulary::Vin;
use uuid::Uuid;

use crate::cases::Case;
use crate::trade::warning::SaleWarning;

/// Why a signed paper does not show today's sale.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Flaw {
    /// It was voided.
    Void,
    /// A revision has replaced it.
    Replaced,
    /// The values with these labels have changed.
    Outdated(Vec<Text>),
    /// It was signed for other cars.
    OtherCars,
    /// It has one of these flaws, but a newer print is signed. The case may be able to take its scan.
    Superseded {
        /// True if the case can be submitted.
        is_open: bool,
    },
    /// The print that the document may show was voided.
    MaybeVoid,
    /// The values with these labels have changed since the print that the document may show.
    MaybeOutdated(Vec<Text>),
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
        let code = match self.flaw {
            Flaw::Void | Flaw::MaybeVoid => "SIGNED_PAPER_VOID",
            Flaw::Replaced | Flaw::Superseded { .. } => "SIGNED_PAPER_REPLACED",
            Flaw::NotChecked => "SIGNED_PAPERS_NOT_CHECKED",
            _ => "SIGNED_PAPER_OUTDATED",
        };
        let labels = match &self.flaw {
            Flaw::Outdated(labels) | Flaw::MaybeOutdated(labels) => Text::join(labels, ", "),
            _ => Text::default(),
        };

        SaleWarning::new(code, |language| {
            let paper = text!(language, "licence-signed-paper", kind = self.kind.as_str());
            let values = match language {
                Language::Chinese => labels.zh.as_str(),
                Language::Russian => labels.ru.as_str(),
                _ => labels.en.as_str(),
            };
            match self.flaw {
                Flaw::Void => text!(
                    language,
                    "licence-signed-paper-void",
                    paper = paper,
                    vins = vins
                ),
                Flaw::Replaced => text!(
                    language,
                    "licence-signed-paper-replaced",
                    paper = paper,
                    vins = vins
                ),
                Flaw::Outdated(_) => text!(
                    language,
                    "licence-signed-paper-outdated",
                    paper = paper,
                    vins = vins,
                    values = values
                ),
                Flaw::OtherCars => text!(
                    language,
                    "licence-signed-paper-of-others",
                    paper = paper,
                    vins = vins
                ),
                Flaw::Superseded { is_open: true } => text!(
                    language,
                    "licence-signed-paper-to-resend",
                    paper = paper,
                    vins = vins
                ),
                Flaw::Superseded { is_open: false } => text!(
                    language,
                    "licence-signed-paper-superseded",
                    paper = paper,
                    vins = vins
                ),
                Flaw::MaybeVoid => text!(
                    language,
                    "licence-signed-paper-maybe-void",
                    paper = paper,
                    vins = vins
                ),
                Flaw::MaybeOutdated(_) => text!(
                    language,
                    "licence-signed-paper-maybe-outdated",
                    paper = paper,
                    vins = vins,
                    values = values
                ),
                Flaw::TermsWithdrawn => {
                    text!(language, "licence-signed-terms-withdrawn", vins = vins)
                }
                Flaw::NotChecked => text!(language, "licence-signed-papers-not-checked").to_owned(),
            }
        })
    }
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
