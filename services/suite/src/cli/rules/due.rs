//! Lists the rules, tariffs and single values that must be read again at their source, the most used first.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::path::PathBuf;

use clap::Args;
use serde::Serialize;
use time::{Date, Duration};
use tongguan_destinations::Catalogue;
use tongguan_papers::TemplateLibrary;
use tongguan_rules::{Fact, Rule, day, tariff_code};
use tongguan_vocabulary::{CN_EXPORT, Clock};

use super::source_name;
use crate::cli::check::{CarFacts, read_car_facts};
use crate::cli::{CommandError, output};
use crate::doctor::rules::earliest_review_day;

/// The packs that most exported cars meet. Without a car list, they come first.
const MAIN_MARKETS: [&str; 12] = [
    CN_EXPORT, "EAEU", "RU", "KZ", "KG", "UZ", "BY", "AM", "AZ", "GE", "TJ", "AE",
];

#[derive(Debug, Args)]
pub(super) struct DueArgs {
    /// Car list; rules that concern most of its cars come first.
    ///
    /// A car with a destination counts only for that market.
    cars: Option<PathBuf>,
    /// List only rules of these markets, separated by commas; shared rules such as EAEU can be named too.
    #[arg(long, value_name = "MARKETS", value_delimiter = ',', value_parser = super::market_parser())]
    to: Vec<String>,
    /// Also list rules that become due within this number of days.
    #[arg(long, value_name = "DAYS", default_value_t = 30)]
    within: u16,
}

/// One rule, tariff or value to read again.
#[derive(Serialize)]
struct RuleDueForReview {
    review_by: String,
    overdue: bool,
    /// Number of cars in the list that the rule concerns; left out without a list.
    #[serde(skip_serializing_if = "Option::is_none")]
    cars: Option<usize>,
    market: String,
    rule: String,
    /// The statement or the value to compare with the source.
    value: String,
    source: String,
    url: String,
}

impl DueArgs {
    pub(super) fn run(self, catalogue: &Catalogue, json: bool) -> Result<(), CommandError> {
        super::ensure_markets_have_rules(catalogue, &self.to)?;
        let cars = self.cars.as_deref().map(read_car_facts).transpose()?;
        let today = Clock::system().today_in_china();
        let rows =
            find_rules_due_for_review(catalogue, &self.to, cars.as_deref(), today, self.within);
        output::print_json_or_text(json, &rows, || tabulate_due_rules(&rows));
        Ok(())
    }
}

/// The rules and tariffs whose source must be read again within some days. Those that concern most of the `cars` come first,
/// then those of the main markets, then the earliest. Empty `markets` means all.
fn find_rules_due_for_review(
    catalogue: &Catalogue,
    markets: &[String],
    cars: Option<&[CarFacts]>,
    today: Date,
    within_days: u16,
) -> Vec<RuleDueForReview> {
    let last_day = today.saturating_add(Duration::days(i64::from(within_days)));
    let due_tariffs = find_tariffs_due_for_review(catalogue, markets, cars, today, last_day);
    let due_codes = find_due_commodity_codes(cars, today, last_day)
        .filter(|codes| markets.is_empty() || markets.contains(&codes.market));
    let last_day = day::from_date(last_day);
    let today = day::from_date(today);

    // A rule of a layer is part of several packs, but is read again only once.
    let mut due: BTreeMap<(&str, &str), (&Rule, BTreeSet<usize>)> = BTreeMap::new();
    for pack in catalogue.iter() {
        for rule in pack
            .rules
            .iter()
            .filter(|rule| rule.review_deadline().is_some_and(|day| day <= last_day))
        {
            let is_selected = |market: &String| *market == pack.market || *market == rule.from;
            if !markets.is_empty() && !markets.iter().any(is_selected) {
                continue;
            }

            let (_, concerned_cars) = due
                .entry((rule.from.as_str(), rule.id.as_str()))
                .or_insert_with(|| (rule, BTreeSet::new()));
            if pack.layer {
                continue;
            }

            let goes_to_market = |car: &CarFacts| {
                let destination = car.facts.text(Fact::Destination);
                destination
                    .is_none_or(|destination| destination == pack.market || pack.market.len() != 2)
            };
            for (index, car) in cars.unwrap_or_default().iter().enumerate() {
                if goes_to_market(car)
                    && pack.may_apply(rule, &car.facts.with_destination(&pack.market))
                {
                    concerned_cars.insert(index);
                }
            }
        }
    }

    let mut rows: Vec<RuleDueForReview> = due
        .into_values()
        .map(|(rule, concerned_cars)| {
            let review_by = rule.review_deadline().unwrap_or_default();
            RuleDueForReview {
                review_by: day::to_date(review_by)
                    .map_or_else(String::new, |date| date.to_string()),
                overdue: review_by < today,
                cars: cars.map(|_| concerned_cars.len()),
                market: rule.from.clone(),
                rule: rule.id.clone(),
                value: rule.text.en.clone(),
                source: source_name(rule).to_owned(),
                url: rule.source.url.clone().unwrap_or_default(),
            }
        })
        .chain(due_tariffs)
        .chain(due_codes)
        .collect();

    rows.sort_by_cached_key(|row| {
        let is_main = MAIN_MARKETS
            .iter()
            .any(|market| row.market == *market || row.market == tariff_code(market));
        (Reverse(row.cars), !is_main, row.review_by.clone())
    });
    rows
}

/// The program's table of commodity codes, if its newest edition ends by `last_day`.
fn find_due_commodity_codes(
    cars: Option<&[CarFacts]>,
    today: Date,
    last_day: Date,
) -> Option<RuleDueForReview> {
    let library = TemplateLibrary::built_in().ok()?;
    let edition = library.find_edition(Date::MAX)?;

    (edition.valid_until <= last_day).then(|| RuleDueForReview {
        review_by: edition.valid_until.to_string(),
        overdue: edition.valid_until < today,
        cars: cars.map(<[CarFacts]>::len),
        market: CN_EXPORT.to_owned(),
        rule: "commodity-codes".to_owned(),
        value: format!("commodity codes, built-in edition {}", edition.name),
        source: "China's customs tariff of the new year; add an edition to commodity-codes.yaml (docs/reference/paper-details.md)".to_owned(),
        url: String::new(),
    })
}

/// The tariffs and their dated values that are due by `last_day`. A tariff concerns the markets whose tariff is it or extends it.
fn find_tariffs_due_for_review(
    catalogue: &Catalogue,
    markets: &[String],
    cars: Option<&[CarFacts]>,
    today: Date,
    last_day: Date,
) -> Vec<RuleDueForReview> {
    let mut rows = Vec::new();
    for pack in catalogue.iter_with_tariffs() {
        let Some(tariff) = &pack.tariff else {
            continue;
        };
        let concerns = |market: &str| {
            let code = tariff_code(market);
            pack.market == code
                || catalogue
                    .packs_extending(&pack.market)
                    .any(|heir| heir.market == code)
        };
        if !markets.is_empty() && !markets.iter().any(|market| concerns(market)) {
            continue;
        }

        let is_concerned = |car: &&CarFacts| car.facts.text(Fact::Destination).is_none_or(concerns);
        let mut add_if_due = |review_by: Date, value: String, source: &str, url: &str| {
            if review_by <= last_day {
                rows.push(RuleDueForReview {
                    review_by: review_by.to_string(),
                    overdue: review_by < today,
                    cars: cars.map(|cars| cars.iter().filter(is_concerned).count()),
                    market: pack.market.clone(),
                    rule: pack.market.clone(),
                    value,
                    source: source.to_owned(),
                    url: url.to_owned(),
                });
            }
        };

        for dated in tariff.dated_values() {
            let name = dated.name.in_language("en");
            let (day, value) = match dated.draft_from {
                Some(first_day) => (first_day, format!("{name} (a draft)")),
                None => (dated.last_day, name.to_owned()),
            };
            add_if_due(day, value, &dated.source.title, &dated.source.url);
        }
        if let Some(day) = earliest_review_day(pack) {
            let first_url = pack.content()["tariff"]["sources"]
                .as_object()
                .and_then(|sources| sources.values().next()?["url"].as_str());
            let value = "the rates of all lines; each names its sources in the tariff".to_owned();
            add_if_due(day, value, &pack.name.en, first_url.unwrap_or_default());
        }
    }
    rows
}

fn tabulate_due_rules(rows: &[RuleDueForReview]) -> String {
    if rows.is_empty() {
        return "no rule is due; --within 365 looks further ahead\n".to_owned();
    }

    let mut text = format!(
        "{:<10}  {:>5}  {:<16} value and source\n",
        "review by", "cars", "rule"
    );
    for row in rows {
        let cars = row
            .cars
            .map_or_else(|| "–".to_owned(), |count| count.to_string());
        let overdue = if row.overdue { " (overdue)" } else { "" };
        let _infallible = writeln!(
            text,
            "{}  {cars:>5}  {:<16} {}{overdue}\n{:36}{}\n{:36}{}",
            row.review_by, row.rule, row.value, "", row.source, "", row.url
        );
    }
    text
}

#[cfg(test)]
mod tests {
    use time::macros::date;
    use tongguan_rules::Facts;

    use super::*;

    #[test]
    fn tariff_of_a_selected_market_is_listed_when_its_review_is_due() {
        let catalogue = crate::cli::rules::builtin_catalogue().unwrap();

        let rows = find_rules_due_for_review(
            catalogue,
            &["KE".to_owned()],
            None,
            date!(2040 - 01 - 01),
            0,
        );

        assert!(
            rows.iter()
                .any(|row| row.rule == "KE-TARIFF" && row.overdue)
        );
        assert!(rows.iter().all(|row| row.rule != "RU-TARIFF"));
    }

    #[test]
    fn drafts_reliefs_and_commodity_codes_are_listed_with_the_main_markets_first() {
        let catalogue = crate::cli::rules::builtin_catalogue().unwrap();

        let rows = find_rules_due_for_review(catalogue, &[], None, date!(2027 - 01 - 02), 0);

        let laos = rows.iter().position(|row| row.market == "LA").unwrap();
        for value in [
            "calculation index of 2027 (a draft)",
            "VAT relief",
            "commodity codes",
        ] {
            assert!(
                rows[..laos]
                    .iter()
                    .any(|row| row.value.starts_with(value) && row.overdue),
                "{value}"
            );
        }
        assert!(rows.iter().all(|row| row.market != "UZ-TARIFF"));
    }

    #[test]
    fn rules_that_concern_most_cars_come_first() {
        let catalogue = crate::cli::rules::builtin_catalogue().unwrap();
        let car = |to: &str| {
            let facts = serde_json::json!({ "vehicle.category": "M1", "trip.destination": to });
            CarFacts {
                name: String::new(),
                line: 1,
                vin: String::new(),
                facts: Facts::from_json(&facts).unwrap(),
            }
        };
        let cars = [car("KE"), car("KE"), car("NG")];

        let rows = find_rules_due_for_review(catalogue, &[], Some(&cars), date!(2027 - 07 - 01), 0);

        assert!(rows.iter().all(|row| row.overdue));
        let kenya = rows.iter().position(|row| row.market == "KE").unwrap();
        let nigeria = rows.iter().position(|row| row.market == "NG").unwrap();
        assert_eq!(rows[kenya].cars, Some(2));
        assert!(kenya < nigeria);
    }
}
