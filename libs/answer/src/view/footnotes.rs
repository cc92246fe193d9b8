//! The assumptions below the lines of the markets.

use tongguan_api::common::v1::{CarAnswer, MarketAnswer};
use tongguan_language::{Language, text};

use crate::verdict::Verdict;

/// The assumptions behind the figures and the conditions of each yes, as one sentence; `None` if there are none.
pub(crate) fn describe_main_assumptions(car: &CarAnswer, language: Language) -> Option<String> {
    let open_markets =
        || list_answers(car).filter(|market| !Verdict::of_trip(car, market).is_refusal());
    let of_figures = open_markets()
        .filter_map(|market| market.charges.as_ref()?.likely_details.as_ref())
        .flat_map(|details| &details.assumed);
    let conditions = open_markets()
        .flat_map(|market| &market.conditions)
        .map(|condition| &condition.what);

    let clauses = without_repeats(
        car.main_assumptions
            .iter()
            .chain(of_figures)
            .chain(conditions),
    );
    (!clauses.is_empty() && open_markets().next().is_some()).then(|| {
        text!(
            language,
            "answer-labelled",
            label = text!(language, "answer-title-assumed"),
            text = clauses.join(text!(language, "answer-list-separator"))
        )
    })
}

/// The charges that a market's figure leaves out, as a clause; `None` if it leaves out none, or is not shown.
pub(super) fn describe_excluded_charges(
    market: &MarketAnswer,
    language: Language,
) -> Option<String> {
    let excluded = &market.charges.as_ref()?.likely_details.as_ref()?.excluded;

    (!excluded.is_empty() && !Verdict::of(market).is_refusal()).then(|| {
        text!(
            language,
            "charges-excluded",
            charges = excluded.join(text!(language, "charges-list-separator"))
        )
    })
}

pub(super) fn list_answers(car: &CarAnswer) -> impl Iterator<Item = &MarketAnswer> + Clone {
    car.markets
        .iter()
        .chain(&car.private_buyer)
        .chain(&car.leaving_china)
}

fn without_repeats<'a>(texts: impl Iterator<Item = &'a String>) -> Vec<String> {
    let mut distinct = Vec::new();
    for text in texts {
        if !distinct.contains(text) {
            distinct.push(text.clone());
        }
    }
    distinct
}
