//! The sentences that hold for all cars of a list, each said once.

use std::collections::{BTreeMap, BTreeSet};

use tongguan_api::common::v1::{CarAnswer, MarketAnswer};
use tongguan_language::{Language, SHARED_TEXTS, text};
use tongguan_vocabulary::CN_EXPORT;

use super::footnotes::{describe_excluded_charges, list_answers};
use super::name_market;
use crate::charges::ChargeDisclaimer;
use crate::codes::TARIFF_OVERDUE;
use crate::{Verdict, format_day};

/// The sentences of [`Caveats`] for these cars.
pub fn list_caveats<'a>(
    cars: impl Iterator<Item = &'a CarAnswer>,
    language: Language,
) -> Vec<String> {
    let mut caveats = Caveats::new(language);
    for car in cars {
        caveats.add(car);
    }
    caveats.to_sentences()
}

/// Names the rules and tariffs that are overdue for review, and says how to get newer ones.
pub fn list_overdue_warnings<'a>(
    markets: impl Iterator<Item = &'a MarketAnswer>,
    language: Language,
) -> Vec<String> {
    let mut caveats = Caveats::new(language);
    for market in markets {
        caveats.add_overdue_reviews(market);
    }
    caveats.describe_overdue_reviews()
}

/// The charges that figures leave out, the rules and tariffs that are overdue for review, and the disclaimer. They are
/// collected car by car, so a long list need not be in memory.
#[derive(Debug, Default)]
pub struct Caveats {
    language: Language,
    cars: usize,
    /// The names of the markets, by the clause about the charges that their figures leave out.
    excluded_charges: BTreeMap<String, BTreeSet<String>>,
    has_incomplete_charges: bool,
    has_last_known_rates: bool,
    /// The name of each market with overdue rules, and the subjects of those that decided an answer.
    overdue_markets: Vec<(String, Vec<String>)>,
    overdue_days: BTreeSet<String>,
    /// The names of the markets, by the sentence about their overdue tariffs.
    overdue_tariffs: Vec<(String, Vec<String>)>,
    is_quote: bool,
    disclaimer: ChargeDisclaimer,
}

impl Caveats {
    /// The caveats of no car.
    pub fn new(language: Language) -> Self {
        Self {
            language,
            ..Self::default()
        }
    }

    /// Adds a rendered answer.
    pub fn add(&mut self, car: &CarAnswer) {
        self.cars += 1;
        self.disclaimer.add(car);

        for market in list_answers(car) {
            if let Some(clause) = describe_excluded_charges(market, self.language) {
                self.excluded_charges
                    .entry(clause)
                    .or_default()
                    .insert(market.name.clone());
            }
            if let Some(charges) = &market.charges {
                self.has_incomplete_charges |=
                    charges.incomplete && !Verdict::of(market).is_refusal();
                self.has_last_known_rates |= charges.last_known_rates;
            }
            self.add_overdue_reviews(market);
        }
    }

    fn add_overdue_reviews(&mut self, market: &MarketAnswer) {
        self.is_quote |= market.price.is_some();
        if let Some(notice) = &market.notice
            && !notice.overdue_since.is_empty()
        {
            let name = match market.market.as_str() {
                CN_EXPORT => text!(self.language, "answer-notice-china"),
                _ => name_market(market),
            };
            let subject = SHARED_TEXTS.for_code("answer-subject", &notice.deciding_category);
            add_to_group(
                &mut self.overdue_markets,
                name,
                subject.map(|subject| subject.text(self.language)),
            );
            self.overdue_days.insert(notice.overdue_since.clone());
        }
        for remark in market
            .remarks
            .iter()
            .filter(|remark| remark.code == TARIFF_OVERDUE)
        {
            add_to_group(
                &mut self.overdue_tariffs,
                &remark.what,
                Some(name_market(market)),
            );
        }
    }

    /// True if an amount rests on exchange rates that were old when its car was judged.
    pub fn has_old_rates(&self) -> bool {
        self.disclaimer.has_old_rates
    }

    /// The sentences in the order in which they are shown.
    pub fn to_sentences(&self) -> Vec<String> {
        let language = self.language;
        let separator = text!(language, "answer-detail-separator");

        let mut sentences = Vec::new();
        for (clause, names) in &self.excluded_charges {
            let names: Vec<&str> = names.iter().map(String::as_str).collect();
            sentences.push(text!(
                language,
                "charges-excluded-in",
                clause = clause,
                markets = names.join(separator)
            ));
        }
        if self.has_incomplete_charges {
            sentences.push(text!(language, "charges-incomplete-where-no-total").to_owned());
        }

        sentences.extend(self.describe_overdue_reviews());
        if self.cars > 1 && self.has_last_known_rates {
            sentences.push(text!(language, "cli-charges-last-known-rates").to_owned());
        }
        sentences.extend(self.disclaimer.describe(language));
        sentences
    }

    fn describe_overdue_reviews(&self) -> Vec<String> {
        let language = self.language;
        let separator = text!(language, "answer-detail-separator");

        let mut sentences = Vec::new();
        if let Some(day) = self.overdue_days.first() {
            let markets: Vec<String> = self
                .overdue_markets
                .iter()
                .map(|(name, subjects)| match subjects.as_slice() {
                    [] => name.clone(),
                    _ => text!(
                        language,
                        "answer-subject-of-market",
                        market = name,
                        subject = subjects.join("/")
                    ),
                })
                .collect();
            sentences.push(text!(
                language,
                "answer-notice-reviews-overdue",
                day = format_day(day, language),
                markets = markets.join(separator)
            ));
        }
        for (sentence, markets) in &self.overdue_tariffs {
            sentences.push(text!(
                language,
                "answer-labelled",
                label = markets.join(separator),
                text = sentence
            ));
        }
        // A quote goes to a buyer, who cannot update the rules.
        if !sentences.is_empty() && !self.is_quote {
            sentences.push(text!(language, "answer-notice-newer-rules").to_owned());
        }

        sentences
    }
}

/// Adds a group and a member of it, each only once and in the order of their arrival.
fn add_to_group(groups: &mut Vec<(String, Vec<String>)>, key: &str, member: Option<&str>) {
    match groups.iter_mut().find(|(listed, _)| listed == key) {
        Some((_, members)) => {
            let new_member = member.filter(|member| members.iter().all(|listed| listed != member));
            members.extend(new_member.map(str::to_owned));
        }
        None => groups.push((key.to_owned(), Vec::from_iter(member.map(str::to_owned)))),
    }
}
