//! Finds the cars of a list whose charges differ between two versions of a tariff.

use serde::Serialize;
use tongguan_answer::{ChargeRequest, Language, VinFacts, estimate_charges, format_amount};
use tongguan_destinations::Catalogue;
use tongguan_rules::{Fact, Pack, tariff_code};
use tongguan_vocabulary::Clock;

use crate::cli::check::CarFacts;
use crate::cli::join_texts;

/// A car whose charges in one market change.
#[derive(Debug, Serialize)]
pub(super) struct ChangedCharges {
    line: u64,
    vin: String,
    market: String,
    before: String,
    after: String,
}

/// Compares each car's charges under two catalogues, in every market that uses or extends the tariff. A car with a destination
/// is estimated only for that market.
pub(super) fn find_changed_charges(
    before: &Catalogue,
    after: &Catalogue,
    tariff_market_code: &str,
    cars: &[CarFacts],
) -> Vec<ChangedCharges> {
    let uses_tariff = |market: &Pack| {
        let code = tariff_code(&market.market);
        code == tariff_market_code
            || after
                .packs_extending(tariff_market_code)
                .any(|heir| heir.market == code)
    };
    let markets: Vec<&Pack> = after
        .iter()
        .chain(after.packs_without_rules())
        .map(AsRef::as_ref)
        .filter(|market| !market.layer && uses_tariff(market))
        .collect();

    let mut changed = Vec::new();
    for car in cars {
        let destination = car.facts.text(Fact::Destination);
        for market in &markets {
            if destination.is_some_and(|destination| destination != market.market) {
                continue;
            }

            let old_charges = describe_charges(before, market, car);
            let new_charges = describe_charges(after, market, car);
            if old_charges != new_charges {
                changed.push(ChangedCharges {
                    line: car.line,
                    vin: car.vin.clone(),
                    market: market.market.clone(),
                    before: old_charges,
                    after: new_charges,
                });
            }
        }
    }
    changed
}

/// A car's estimated charges in a market as text: the total, or the amount of each line if there is no total, as without
/// exchange rates.
fn describe_charges(catalogue: &Catalogue, market: &Pack, car: &CarFacts) -> String {
    let today = Clock::system().today_in_china();
    let vin = car.vin.parse().ok();
    let request = ChargeRequest {
        facts: &car.facts,
        vin: VinFacts::from_vin(vin.as_ref(), &car.facts, today),
        today,
        language: Language::English,
        sort_by_total: false,
        pricing: None,
    };
    let estimate = estimate_charges([market], catalogue, request)
        .estimates
        .pop()
        .unwrap_or_default();
    if let Some(total) = &estimate.total {
        return format_amount(total, Language::English);
    }

    let amounts: Vec<String> = estimate
        .lines
        .iter()
        .filter_map(|line| {
            let amount = format_amount(line.amount.as_ref()?, Language::English);
            Some(format!("{} {amount}", line.name))
        })
        .collect();
    if amounts.is_empty() {
        "no estimate".to_owned()
    } else {
        amounts.join(" + ")
    }
}

pub(super) fn describe_changed_charges(changed: &[ChangedCharges], car_count: usize) -> String {
    let changed_cars = changed
        .chunk_by(|left, right| left.line == right.line)
        .count();
    let lines = changed.iter().map(|car| {
        format!(
            "line {} {} to {}: {} → {}\n",
            car.line, car.vin, car.market, car.before, car.after
        )
    });

    format!(
        "\n{changed_cars} of {car_count} cars get other charges\n{}",
        join_texts(lines, "")
    )
}
