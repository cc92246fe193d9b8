//! The disclaimer below the amounts. It calls them estimates, and names the day of the exchange rates.

use tongguan_api::common::v1::{CarAnswer, ChargeSummary, LandedPrice, MarketAnswer};
use tongguan_language::{Language, text};

use crate::{Verdict, format_day};

/// The disclaimer for the amounts of these answers, with the day of the oldest exchange rates; `None` if there is no amount.
pub(crate) fn format_charge_disclaimer<'a>(
    answers: impl Iterator<Item = &'a CarAnswer> + Clone,
    language: Language,
) -> Option<String> {
    let summaries = || answers.clone().flat_map(list_summaries);
    let prices = || answers.clone().flat_map(list_prices);

    let has_amount = prices().any(|price| price.fob.is_some())
        || summaries().any(|summary| {
            summary.total.is_some() || summary.largest.iter().any(|charge| charge.amount.is_some())
        });
    let rates_day = summaries()
        .flat_map(|summary| {
            let details = summary.likely_details.as_ref();
            [
                summary.rates_day.as_str(),
                details.map_or("", |details| &details.cny_rates_day),
            ]
        })
        .chain(prices().map(|price| price.rates_day.as_str()))
        .filter(|day| !day.is_empty())
        .min();

    has_amount
        .then(|| describe_disclaimer(rates_day, answers.clone().any(uses_old_rates), language))
}

/// True if an amount of the answer rests on exchange rates that were old when the car was judged.
pub fn uses_old_rates(answer: &CarAnswer) -> bool {
    list_summaries(answer).any(|summary| summary.old_exchange_rates)
        || list_prices(answer).any(|price| price.old_exchange_rates)
}

fn list_summaries(answer: &CarAnswer) -> impl Iterator<Item = &ChargeSummary> {
    list_open_markets(answer).filter_map(|market| market.charges.as_deref())
}

fn list_prices(answer: &CarAnswer) -> impl Iterator<Item = &LandedPrice> {
    list_open_markets(answer).filter_map(|market| market.price.as_deref())
}

fn list_open_markets(answer: &CarAnswer) -> impl Iterator<Item = &MarketAnswer> {
    answer
        .markets
        .iter()
        .chain(&answer.private_buyer)
        .filter(|market| !Verdict::of(market).is_refusal())
}

pub(super) fn describe_disclaimer(
    rates_day: Option<&str>,
    is_old: bool,
    language: Language,
) -> String {
    let disclaimer = text!(language, "charges-disclaimer");
    let Some(day_in_words) = rates_day.map(|day| format_day(day, language)) else {
        return disclaimer.to_owned();
    };

    // A Russian date ends with a full stop of its own.
    let day = day_in_words.trim_end_matches('.');
    let rates = if is_old {
        text!(language, "charges-old-rates-of", day = day)
    } else {
        text!(language, "charges-rates-of", day = day)
    };
    [disclaimer, &rates].join(text!(language, "answer-sentence-separator"))
}
