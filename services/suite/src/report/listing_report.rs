//! The summary of a car list: the number of cars by market and verdict, and the most frequent obstacles.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use tongguan_answer::{Answer, CarAnswer, MarketAnswer, Verdict, words};

use super::ReportFormatter;
use super::columns::{Overflow, format_table, truncate_to_width};
use crate::texts::text;

/// Maximum number of missing facts, and of reasons for a no, in the summary.
const MAX_FREQUENT: usize = 3;
/// Maximum width of the name of a market.
const MARKET_WIDTH: usize = 18;
/// The code under which tables show the answer about leaving China.
const CHINA: &str = "CN";

/// A car of a list with its short answer.
pub(crate) struct AnsweredListing<'a> {
    /// Line of the file.
    pub(crate) line: u64,
    /// What the user knows the car by.
    pub(crate) name: &'a str,
    pub(crate) answer: &'a CarAnswer,
}

/// The number of cars with each verdict in one market.
pub(super) struct MarketCounts<'a> {
    pub(super) code: &'a str,
    name: &'a str,
    cars: BTreeMap<Verdict, usize>,
}

impl ReportFormatter<'_> {
    /// The number of cars by market and answer, the facts that are missing most often, and the most frequent reasons for a no.
    pub(crate) fn summarise_listings(
        &self,
        cars: &[AnsweredListing<'_>],
        unreadable_rows: usize,
    ) -> String {
        let language = self.language;
        let mut counts = vec![
            text!(
                language,
                "cli-check-cars",
                count = cars.len() + unreadable_rows
            ),
            text!(language, "cli-check-answered", count = cars.len()),
        ];
        if unreadable_rows > 0 {
            counts.push(text!(
                language,
                "cli-check-unreadable",
                count = unreadable_rows
            ));
        }

        let mut text = format!("{}\n\n", counts.join(" · "));
        if cars.is_empty() {
            return text;
        }

        text.push_str(&self.tabulate_counts(cars));
        if cars.iter().any(|car| !car.answer.private_buyer.is_empty()) {
            text.push_str(
                &self.wrap_paragraphs(&[text!(language, "cli-check-company-counts").to_owned()]),
            );
        }
        text.push('\n');

        let missing = most_frequent_texts(cars, |_, market| self.list_missing_facts(market));
        let title = text!(language, "cli-check-often-missing");
        text.push_str(&self.format_frequent_items(title, &missing));

        let refusals = most_frequent_texts(cars, |car, market| {
            Vec::from_iter(
                (market.answer() == Answer::No).then(|| self.describe_market_reason(car, market)),
            )
        });
        let title = text!(language, "cli-check-often-refused");
        text.push_str(&self.format_frequent_items(title, &refusals));
        text
    }

    /// The facts that a market's verdict or its figure waits for.
    fn list_missing_facts(&self, market: &MarketAnswer) -> Vec<String> {
        let for_verdict = market
            .needs
            .iter()
            .filter(|_| market.answer() == Answer::NeedFact)
            .map(|need| need.what.as_str());
        let details = market
            .charges
            .iter()
            .flat_map(|charges| &charges.likely_details);
        let for_figure = details
            .flat_map(|details| &details.needs)
            .filter_map(|name| words::find_fact_label(name, self.language));

        for_verdict
            .map(str::to_owned)
            .chain(for_figure.map(str::to_owned))
            .collect()
    }

    /// A table with a row for China and for each market, and a column for each verdict that a car has.
    fn tabulate_counts(&self, cars: &[AnsweredListing<'_>]) -> String {
        let language = self.language;
        let markets = count_by_market(cars);
        let verdicts: BTreeSet<&Verdict> = markets
            .iter()
            .flat_map(|market| market.cars.keys())
            .collect();

        let mut rows = vec![vec![String::new()]];
        rows[0].extend(
            verdicts
                .iter()
                .map(|verdict| verdict.name(language).to_owned()),
        );

        for market in &markets {
            let label = match market.code {
                CHINA => text!(language, "cli-check-leaving-china").to_owned(),
                code => format!("{code} {}", market.name),
            };
            let mut row = vec![truncate_to_width(label.trim(), MARKET_WIDTH)];
            row.extend(verdicts.iter().map(|verdict| {
                market
                    .cars
                    .get(verdict)
                    .map_or("·".to_owned(), ToString::to_string)
            }));
            rows.push(row);
        }
        format_table(&rows, 0, self.page_width(), Overflow::Truncate)
    }

    /// A title, then each item after its number of cars; empty if there are no items.
    fn format_frequent_items(
        &self,
        title: &str,
        items_with_car_counts: &[(String, usize)],
    ) -> String {
        if items_with_car_counts.is_empty() {
            return String::new();
        }

        let rows: Vec<[String; 2]> = items_with_car_counts
            .iter()
            .map(|(item, cars)| [format!("{cars:>7}"), item.clone()])
            .collect();
        format!(
            "{title}\n{}\n",
            format_table(&rows, 1, self.page_width(), Overflow::Truncate)
        )
    }
}

/// The counts of China and of each market, in the order in which they first appear. Both kinds of refusal count as one.
pub(super) fn count_by_market<'a>(cars: &[AnsweredListing<'a>]) -> Vec<MarketCounts<'a>> {
    let mut indexes: BTreeMap<&str, usize> = BTreeMap::new();
    let mut markets: Vec<MarketCounts<'a>> = Vec::new();

    for car in cars {
        for answer in china_and_market_answers(car.answer) {
            let index = *indexes.entry(&answer.market).or_insert_with(|| {
                markets.push(MarketCounts {
                    code: market_code(answer),
                    name: &answer.name,
                    cars: BTreeMap::new(),
                });
                markets.len() - 1
            });
            let verdict = match Verdict::of_trip(car.answer, answer) {
                Verdict::HeldInChina => Verdict::MayNotGo,
                verdict => verdict,
            };
            *markets[index].cars.entry(verdict).or_default() += 1;
        }
    }
    markets
}

/// The most frequent texts about the answers, each with its number of cars.
fn most_frequent_texts(
    cars: &[AnsweredListing<'_>],
    texts_of: impl Fn(&CarAnswer, &MarketAnswer) -> Vec<String>,
) -> Vec<(String, usize)> {
    let mut counts: BTreeMap<String, usize> = BTreeMap::new();
    for car in cars {
        let texts: BTreeSet<String> = china_and_market_answers(car.answer)
            .flat_map(|market| texts_of(car.answer, market))
            .collect();
        for text in texts {
            *counts.entry(text).or_default() += 1;
        }
    }

    let mut counts: Vec<(String, usize)> = counts.into_iter().collect();
    counts.sort_by_key(|(_, cars)| Reverse(*cars));
    counts.truncate(MAX_FREQUENT);
    counts
}

fn china_and_market_answers(answer: &CarAnswer) -> impl Iterator<Item = &MarketAnswer> {
    answer.leaving_china.iter().chain(&answer.markets)
}

pub(super) fn market_code(market: &MarketAnswer) -> &str {
    match market.market.as_str() {
        "" | tongguan_vocabulary::CN_EXPORT => CHINA,
        code => code,
    }
}

#[cfg(test)]
mod tests {
    use tongguan_answer::{Language, Outlook};
    use unicode_width::UnicodeWidthStr;

    use super::*;

    fn market_answer(code: &str, answer: Answer, outlook: Outlook) -> MarketAnswer {
        MarketAnswer {
            market: code.to_owned(),
            answer: answer.into(),
            outlook: outlook.into(),
            because: format!(
                "The rule of {code} decides, and its text is longer than any column of the table."
            ),
            ..MarketAnswer::default()
        }
    }

    fn formatter(language: Language) -> ReportFormatter<'static> {
        ReportFormatter {
            language,
            columns: Some(80),
            catalogue: tongguan_destinations::embedded_catalogue()
                .as_ref()
                .unwrap(),
        }
    }

    fn answered_listings(answer: &CarAnswer, count: u64) -> Vec<AnsweredListing<'_>> {
        (2..count + 2)
            .map(|line| AnsweredListing {
                line,
                name: "S-17 甲牌 乙车 2021款 1.5L 自动舒适版 国VI",
                answer,
            })
            .collect()
    }

    #[test]
    fn long_list_fits_a_terminal_in_every_language() {
        let codes = ["RU", "KZ", "KG", "UZ", "AE", "GE", "NG", "GH"];
        let answer = CarAnswer {
            markets: codes
                .map(|code| market_answer(code, Answer::No, Outlook::Unspecified))
                .into(),
            leaving_china: Some(market_answer("CN-EXPORT", Answer::Yes, Outlook::Routine)),
            ..CarAnswer::default()
        };
        let cars = answered_listings(&answer, 20_000);

        for language in Language::offered() {
            let formatter = formatter(language);
            let text = formatter.summarise_listings(&cars, 3) + &formatter.tabulate_listings(&cars);

            assert!(text.lines().count() <= 40, "{text}");
            assert!(text.lines().all(|line| line.width() <= 80), "{text}");
            assert!(text.contains("20003") && text.contains("19985"), "{text}");
        }
    }

    #[test]
    fn summary_counts_conditional_answers_separately_by_their_likelihood() {
        let answer = CarAnswer {
            markets: vec![market_answer("RU", Answer::YesIf, Outlook::Unlikely)],
            ..CarAnswer::default()
        };

        let text =
            formatter(Language::English).summarise_listings(&answered_listings(&answer, 7), 0);

        let russia = text.lines().find(|line| line.starts_with("RU")).unwrap();
        let cells: Vec<&str> = russia.split_whitespace().collect();
        assert_eq!(cells, ["RU", "7"]);
        assert!(text.contains("unlikely\nRU"), "{text}");
    }

    #[test]
    fn car_banned_from_export_is_not_shown_as_accepted_by_its_market() {
        let answer = CarAnswer {
            markets: vec![market_answer("KZ", Answer::Yes, Outlook::Routine)],
            leaving_china: Some(market_answer("CN-EXPORT", Answer::No, Outlook::Unspecified)),
            ..CarAnswer::default()
        };

        let text = formatter(Language::English).tabulate_listings(&answered_listings(&answer, 1));

        assert!(text.contains("KZ: may not leave China"), "{text}");
        assert!(!text.contains("may go"), "{text}");
    }

    #[test]
    fn table_has_both_buyers_figures_and_names_an_overdue_tariff_once() {
        let market = |code: &str, yuan: &str| {
            serde_json::json!({
                "market": code, "answer": "ANSWER_YES", "remarks": [{ "code": "tariff-overdue", "what": "Overdue." }],
                "charges": { "likely": { "value": "1" }, "likelyDetails": { "inCny": { "value": yuan } } },
            })
        };
        let answer = serde_json::from_value(serde_json::json!({
            "markets": [market("RU", "210000"), market("GE", "7400")], "privateBuyer": [market("RU", "45000")],
        }))
        .unwrap();

        let text = formatter(Language::English).tabulate_listings(&answered_listings(&answer, 2));

        assert_eq!(text.matches("✓ 45 / ✓ 210  ✓ 7.4").count(), 2, "{text}");
        assert_eq!(text.matches("Overdue.").count(), 1, "{text}");
    }
}
