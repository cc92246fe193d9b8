//! The disclaimer below the amounts. It calls them estimates, and names the day of the exchange rates.

use tongguan_api::common::v1::{CarAnswer, ChargeSummary, LandedPrice, MarketAnswer};
use tongguan_language::{Language, text};

use crate::{Verdict, format_day};

/// Collects the facts for one disclaimer about the amounts of several answers.
#[derive(Debug, Default)]
pub(crate) struct ChargeDisclaimer {
    has_amount: bool,
    oldest_rates_day: Option<String>,
    pub(crate) has_old_rates: bool,
}

impl ChargeDisclaimer {
    pub(crate) fn add(&mut self, answer: &CarAnswer) {
        self.has_amount |= list_prices(answer).any(|price| price.fob.is_some())
            || list_summaries(answer).any(|summary| {
                summary.total.is_some()
                    || summary.largest.iter().any(|charge| charge.amount.is_some())
            });
        self.has_old_rates |= uses_old_rates(answer);
        self.oldest_rates_day = list_summaries(answer)
            .flat_map(|summary| {
                let details = summary.likely_details.as_ref();
                [
                    summary.rates_day.as_str(),
                    details.map_or("", |details| &details.cny_rates_day),
                ]
            })
            .chain(list_prices(answer).map(|price| price.rates_day.as_str()))
            .chain(self.oldest_rates_day.as_deref())
            .filter(|day| !day.is_empty())
            .min()
            .map(str::to_owned);
    }

    /// `None` if there is no amount.
    pub(crate) fn describe(&self, language: Language) -> Option<String> {
        self.has_amount.then(|| {
            describe_disclaimer(
                self.oldest_rates_day.as_deref(),
                self.has_old_rates,
                language,
            )
        })
    }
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

pub(crate) fn describe_disclaimer(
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
