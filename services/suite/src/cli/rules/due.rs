//! Lists the rules and tariffs that must be read again at their source; rules that concern most cars come first.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::path::PathBuf;

use clap::Args;
use serde::Serialize;
use time::{Date, Duration};
use tongguan_destinations::Catalogue;
use tongguan_rules::{Fact, Rule, day, tariff_code};
use tongguan_vocabulary::Clock;

use super::source_name;
use crate::cli::check::{CarFacts, read_car_facts};
use crate::cli::{CommandError, output};
use crate::doctor::rules::earliest_review_day;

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

/// One rule or tariff to read again.
#[derive(Serialize)]
struct RuleDueForReview {
    review_by: String,
    overdue: bool,
    /// Number of cars in the list that the rule concerns; left out without a list.
    #[serde(skip_serializing_if = "Option::is_none")]
    cars: Option<usize>,
    market: String,
    rule: String,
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
/// then the earliest. Empty `markets` means all.
fn find_rules_due_for_review(
    catalogue: &Catalogue,
    markets: &[String],
    cars: Option<&[CarFacts]>,
    today: Date,
    within_days: u16,
) -> Vec<RuleDueForReview> {
    let due_tariffs = find_tariffs_due_for_review(catalogue, markets, cars, today, within_days);
    let last_day = day::from_date(today.saturating_add(Duration::days(i64::from(within_days))));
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
                source: source_name(rule).to_owned(),
                url: rule.source.url.clone().unwrap_or_default(),
            }
        })
        .chain(due_tariffs)
        .collect();

    rows.sort_by(|left, right| {
        right
            .cars
            .cmp(&left.cars)
            .then_with(|| left.review_by.cmp(&right.review_by))
    });
    rows
}

/// The tariffs that are due within some days. A tariff concerns the markets whose tariff is it or extends it.
fn find_tariffs_due_for_review(
    catalogue: &Catalogue,
    markets: &[String],
    cars: Option<&[CarFacts]>,
    today: Date,
    within_days: u16,
) -> Vec<RuleDueForReview> {
    let last_day = today.saturating_add(Duration::days(i64::from(within_days)));

    let mut rows = Vec::new();
    for pack in catalogue.iter_with_tariffs() {
        if pack.tariff.is_none() {
            continue;
        }
        let Some(review_by) = earliest_review_day(pack).filter(|day| *day <= last_day) else {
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
        let first_url = pack.content()["tariff"]["sources"]
            .as_object()
            .and_then(|sources| sources.values().next()?["url"].as_str());
        rows.push(RuleDueForReview {
            review_by: review_by.to_string(),
            overdue: review_by < today,
            cars: cars.map(|cars| cars.iter().filter(is_concerned).count()),
            market: pack.market.clone(),
            rule: pack.market.clone(),
            source: pack.name.en.clone(),
            url: first_url.unwrap_or_default().to_owned(),
        });
    }
    rows
}

fn tabulate_due_rules(rows: &[RuleDueForReview]) -> String {
    if rows.is_empty() {
        return "no rule is due; --within 365 looks further ahead\n".to_owned();
    }

    let mut text = format!(
        "{:<10}  {:>5}  {:<16} source\n",
        "review by", "cars", "rule"
    );
    for row in rows {
        let cars = row
            .cars
            .map_or_else(|| "–".to_owned(), |count| count.to_string());
        let overdue = if row.overdue { " (overdue)" } else { "" };
        let _infallible = writeln!(
            text,
            "{}  {cars:>5}  {:<16} {}{overdue}\n{:36}{}",
            row.review_by, row.rule, row.source, "", row.url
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
    fn rules_that_concern_most_cars_come_first() {
        let catalogue = crate::cli::rules::builtin_catalogue().unwrap();
        let car = |to: &str| {
            let facts = serde_json::json!({ "vehicle.category": "M1", "trip.destination": to });
            CarFacts {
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
