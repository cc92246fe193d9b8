//! A table of the estimated charges of the first cars of a list.

use tongguan_answer::words::fact_label;
use tongguan_answer::{MarketAnswer, format_amount, format_charge_caveats};
use tongguan_api::common::v1::ChargeBasis;
use tongguan_language::{Language, text};
use tongguan_rules::Fact;
use unicode_width::UnicodeWidthStr;

use super::columns::wrap_text;
use super::{AnsweredListing, ReportFormatter, pad_to_width};

/// Maximum number of cars in the table.
const MAX_CARS: usize = 8;

impl ReportFormatter<'_> {
    /// The totals of the first cars, for as many markets as fit the page, and what is needed for further totals.
    pub(crate) fn tabulate_charges(&self, cars: &[AnsweredListing<'_>]) -> String {
        let language = self.language;
        let shown = &cars[..cars.len().min(MAX_CARS)];
        let markets = || shown.iter().flat_map(|car| &car.answer.markets);

        let mut codes: Vec<&str> = Vec::new();
        for market in markets().filter(|market| self.format_total(market).is_some()) {
            if !codes.contains(&market.market.as_str()) {
                codes.push(&market.market);
            }
        }

        let mut lines = Vec::new();
        if !codes.is_empty() {
            lines.push(text!(language, "cli-charges-heading").to_owned());
            lines.extend(self.format_charge_rows(shown, &codes));
        }
        let mut summaries = markets().filter_map(|market| market.charges.as_ref());
        if summaries.any(|summary| summary.last_known_rates) {
            lines.push(text!(language, "cli-charges-last-known-rates").to_owned());
        }
        for caveat in format_charge_caveats(markets(), language) {
            lines.extend(wrap_text(&caveat, self.page_width()));
        }
        if markets().any(|market| lacks_exchange_rates(market, language)) {
            lines.extend(wrap_text(
                text!(language, "cli-charges-need-rates"),
                self.page_width(),
            ));
        }
        if let Some(disclaimer) =
            tongguan_answer::format_charge_disclaimer(cars.iter().map(|car| car.answer), language)
        {
            lines.extend(wrap_text(&disclaimer, self.page_width()));
        }
        lines.into_iter().map(|line| line + "\n").collect()
    }

    /// The lines of a table with a row for each car and a column for each market. Markets that do not fit the page are named in
    /// a note below it.
    fn format_charge_rows(
        &self,
        cars: &[AnsweredListing<'_>],
        market_codes: &[&str],
    ) -> Vec<String> {
        let heading = text!(self.language, "cli-check-heading-line").to_owned();
        let mut rows: Vec<String> = std::iter::once(heading)
            .chain(cars.iter().map(|car| car.line.to_string()))
            .collect();

        let mut omitted_markets = Vec::new();
        for code in market_codes {
            let totals = cars.iter().map(|car| {
                let market = car
                    .answer
                    .markets
                    .iter()
                    .find(|market| market.market == *code);
                market
                    .and_then(|market| self.format_total(market))
                    .unwrap_or_else(|| "·".to_owned())
            });
            let cells = std::iter::once((*code).to_owned()).chain(totals);

            let column_start = widest_row_width(&rows) + 2;
            let wider_rows: Vec<String> = rows
                .iter()
                .zip(cells)
                .map(|(row, cell)| pad_to_width(row, column_start) + &cell)
                .collect();
            if widest_row_width(&wider_rows) <= self.page_width() {
                rows = wider_rows;
            } else {
                omitted_markets.push(*code);
            }
        }

        if !omitted_markets.is_empty() {
            let note = text!(
                self.language,
                "cli-charges-more-markets",
                markets = omitted_markets.join(" ")
            );
            rows.extend(wrap_text(&note, self.page_width()));
        }
        rows
    }

    fn format_total(&self, market: &MarketAnswer) -> Option<String> {
        let total = market.charges.as_ref()?.total.as_ref()?;
        Some(format_amount(total, self.language))
    }
}

fn widest_row_width(rows: &[String]) -> usize {
    rows.iter().map(|row| row.width()).max().unwrap_or_default()
}

/// True if a market's charges ask for exchange rates, or have amounts but no total.
fn lacks_exchange_rates(market: &MarketAnswer, language: Language) -> bool {
    let rates = fact_label(Fact::ExchangeRates, language);

    market.charges.as_ref().is_some_and(|charges| {
        let has_amounts_without_total = charges.basis() == ChargeBasis::NotKnown
            && !charges.incomplete
            && charges.largest.iter().any(|charge| charge.amount.is_some());
        has_amounts_without_total || charges.text.contains(rates)
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;
    use tongguan_answer::CarAnswer;

    use super::*;

    #[test]
    fn charges_table_shows_the_markets_that_fit_the_page_and_asks_for_missing_exchange_rates() {
        let range =
            json!({ "total": { "value": "10000000", "upTo": "20000000", "currency": "KZT" } });
        let without_rates = json!({ "basis": "CHARGE_BASIS_NOT_KNOWN", "largest": [{ "amount": { "value": "5" } }] });
        let answer: CarAnswer = serde_json::from_value(json!({ "markets": [
            { "market": "KZ", "charges": range }, { "market": "KG", "charges": range },
            { "market": "UZ", "charges": range }, { "market": "RU", "charges": without_rates },
        ] }))
        .unwrap();
        let formatter = ReportFormatter {
            language: Language::English,
            columns: Some(80),
            catalogue: &tongguan_destinations::Catalogue::default(),
        };

        let text = formatter.tabulate_charges(&[AnsweredListing {
            line: 2,
            name: "",
            answer: &answer,
        }]);

        let lines: Vec<&str> = text.lines().collect();
        assert_eq!(
            lines[1].split_whitespace().collect::<Vec<_>>(),
            ["line", "KZ", "KG"]
        );
        assert!(lines[2].ends_with("10,000,000 to 20,000,000 KZT"), "{text}");
        assert!(lines[3].ends_with(": UZ"), "{text}");
        assert!(lines[4].contains("--rates"), "{text}");
    }

    #[test]
    fn overdue_tariff_is_named_once_for_all_cars() {
        let remarks = json!([{ "code": "tariff-overdue", "what": "The rates are overdue." }]);
        let answer: CarAnswer = serde_json::from_value(json!({ "markets": [
            { "market": "KZ", "remarks": remarks }, { "market": "KG", "remarks": remarks },
        ] }))
        .unwrap();
        let formatter = ReportFormatter {
            language: Language::English,
            columns: Some(80),
            catalogue: &tongguan_destinations::Catalogue::default(),
        };
        let cars = [2, 3].map(|line| AnsweredListing {
            line,
            name: "",
            answer: &answer,
        });

        let text = formatter.tabulate_charges(&cars);

        assert_eq!(text, "The rates are overdue.\n");
    }
}
