//! Results of cars as text for exporters.

mod car_report;
mod columns;
mod decision_text;
mod list_report;
mod listing_report;
mod listing_table;
mod price_table;
mod step_text;
mod story;
#[cfg(test)]
mod tests;
mod words;

use time::Date;
use tongguan_destinations::Catalogue;
use tongguan_language::Language;

pub use self::car_report::DetailOptions;
pub(crate) use self::columns::pad_to_width;
pub(crate) use self::listing_report::ListSummary;
use crate::answer::{CarContext, CaseAnswer, to_exact_day};
use crate::dossier::Dossier;
use crate::journey::{Outcome, UNANSWERED};

/// Columns of a page if the output is no terminal.
const DEFAULT_PAGE_WIDTH: usize = 100;

/// Formats answers as text in one language, with texts from the rules.
#[derive(Clone, Copy)]
pub struct ReportFormatter<'a> {
    /// Language.
    pub language: Language,
    /// Columns of the terminal; absent if the text goes into a file, where lines may be long.
    pub columns: Option<usize>,
    /// The rules.
    pub catalogue: &'a Catalogue,
}

/// One car with its answer.
pub struct AnsweredCase<'a> {
    /// Its number in the list, from 1.
    pub number: usize,
    /// Make of the car, as in its documents.
    pub make: &'a str,
    /// Result of the car.
    pub outcome: &'a Outcome,
    /// The short answer.
    pub answer: CaseAnswer,
}

/// The answer of one car in four cells of a table.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AnswerCells {
    /// Whether the car may go.
    pub answer: String,
    /// The next step; empty if nothing is left to do.
    pub next: String,
    /// Who takes the next step.
    pub who: String,
    /// Last day for the next step.
    pub by: Option<Date>,
}

impl<'a> AnsweredCase<'a> {
    /// Builds the answer for the car of a dossier.
    pub fn new(
        number: usize,
        dossier: &'a Dossier,
        outcome: &'a Outcome,
        catalogue: &Catalogue,
    ) -> Self {
        let context = CarContext {
            temporary_plate: dossier
                .transfer
                .as_ref()
                .and_then(|transfer| to_exact_day(transfer.temporary_plate_until)),
            refused_report: outcome
                .refusals
                .iter()
                .find(|refusal| refusal.step == "SubmitInspection"),
            refused_licence: outcome
                .refusals
                .iter()
                .find(|refusal| refusal.concerns_licence()),
        };

        let answer = match &outcome.case {
            Some(case) => CaseAnswer::from_case(case, context, catalogue),
            None if outcome.state == UNANSWERED => CaseAnswer::for_service_outage(),
            None => CaseAnswer::from_refusals(&outcome.refusals),
        };

        Self {
            number,
            make: &dossier.vehicle.brand,
            outcome,
            answer,
        }
    }
}

impl ReportFormatter<'_> {
    /// Width of running text in columns.
    fn page_width(&self) -> usize {
        const MIN_WIDTH: usize = 60;
        const MAX_WIDTH: usize = 120;

        self.columns
            .unwrap_or(DEFAULT_PAGE_WIDTH)
            .clamp(MIN_WIDTH, MAX_WIDTH)
    }
}
