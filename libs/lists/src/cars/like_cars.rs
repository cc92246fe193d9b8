//! Finds what the like cars of a list cost, for each car whose own price is far from that.

use std::collections::HashMap;

use tongguan_charges::UNUSUAL_PRICE_FACTOR;
use tongguan_language::text;
use tongguan_rules::Fact;

use crate::cars::listing::name_of_car;
use crate::cars::row::CarRow;
use crate::values::money::{CURRENCY, PRICE, PURCHASE_CURRENCY, PURCHASE_PRICE};
use crate::values::phrases::normalise_case;
use crate::values::units::HORSEPOWER;
use crate::values::value::Value;

/// Like cars are at most this many years apart.
const MAX_YEARS_APART: i32 = 2;
/// A car is compared with at most this many older and this many younger ones.
const NEIGHBOURS: usize = 12;
/// Old and very strong cars are compared only within their series, because their make decides their price.
const MAX_AGE_IN_CLASS: i32 = 10;
const MAX_KW_IN_CLASS: f64 = 250.0;

/// The ways in which cars are alike, the closest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Likeness {
    Series,
    /// Cars of any series with the same category and drive.
    Class,
}

struct PricedCar {
    /// Its position among the rows.
    index: usize,
    year: i32,
    price: f64,
    /// Its power in kW and its displacement.
    engine: [Option<f64>; 2],
}

impl PricedCar {
    fn is_like(&self, other: &Self) -> bool {
        const MAX_ENGINE_RATIO: f64 = 1.4;

        let mut sizes = self
            .engine
            .iter()
            .zip(other.engine)
            .filter_map(|(own, other)| own.zip(other));
        self.index != other.index
            && (self.year - other.year).abs() <= MAX_YEARS_APART
            && sizes.all(|(own, other)| own.max(other) <= MAX_ENGINE_RATIO * own.min(other))
    }
}

/// Gives each car with an unusual sale or purchase price the usual one as a fact, and a note with both.
pub(crate) fn compare_prices(rows: &mut [CarRow]) {
    for (field, currency, usual_fact) in [
        (PRICE, CURRENCY, Fact::UsualPrice),
        (PURCHASE_PRICE, PURCHASE_CURRENCY, Fact::UsualPurchasePrice),
    ] {
        let mut is_compared = vec![false; rows.len()];

        for likeness in [Likeness::Series, Likeness::Class] {
            for cars in group_cars(rows, field, currency, likeness) {
                for (position, car) in cars.iter().enumerate() {
                    if !is_compared[car.index]
                        && let Some(usual) = find_usual_price(&cars, position, likeness)
                    {
                        is_compared[car.index] = true;
                        note_if_unusual(&mut rows[car.index], field, car.price, usual_fact, usual);
                    }
                }
            }
        }
    }
}

/// The priced cars of each series or class, apart by currency, and sorted by age.
fn group_cars(
    rows: &[CarRow],
    field: &str,
    currency: &str,
    likeness: Likeness,
) -> Vec<Vec<PricedCar>> {
    let newest_year = rows.iter().filter_map(read_year).max().unwrap_or_default();
    let mut groups: HashMap<_, Vec<PricedCar>> = HashMap::new();

    for (index, row) in rows.iter().enumerate() {
        let Some(price) = read_positive(row, field) else {
            continue;
        };
        let year = read_year(row).unwrap_or_default();
        let horsepower = read_positive(row, Fact::PowerHp.name());
        let engine = [
            read_positive(row, "power_kw").or(horsepower.map(|hp| hp * HORSEPOWER)),
            read_positive(row, "engine_cc"),
        ];
        let group = match likeness {
            Likeness::Series => name_series(row),
            Likeness::Class
                if engine == [None, None]
                    || year + MAX_AGE_IN_CLASS < newest_year
                    || engine[0] > Some(MAX_KW_IN_CLASS) =>
            {
                continue;
            }
            Likeness::Class => [
                row.text("category").unwrap_or("M1"),
                row.text("powertrain").unwrap_or("ICE"),
            ]
            .concat(),
        };
        if !group.is_empty() {
            let car = PricedCar {
                index,
                year,
                price,
                engine,
            };
            groups
                .entry((row.text(currency), group))
                .or_default()
                .push(car);
        }
    }

    let mut groups: Vec<_> = groups.into_values().collect();
    for cars in &mut groups {
        cars.sort_by_key(|car| car.year);
    }
    groups
}

/// The middle price of a car's series. Prices within a class spread widely, so there it is the one nearest to the car's own.
/// `None` if too few cars are like it.
fn find_usual_price(cars: &[PricedCar], position: usize, likeness: Likeness) -> Option<f64> {
    let car = &cars[position];
    let near =
        &cars[position.saturating_sub(NEIGHBOURS)..cars.len().min(position + NEIGHBOURS + 1)];
    let mut prices: Vec<f64> = near
        .iter()
        .filter(|other| car.is_like(other))
        .map(|other| other.price)
        .collect();
    prices.sort_by(f64::total_cmp);

    let (low, high) = match (likeness, prices.len()) {
        (Likeness::Series, count @ 2..) => ((count - 1) / 2, count / 2),
        (Likeness::Class, count @ 2..) => (0, count - 1),
        _ => return None,
    };
    Some(car.price.clamp(prices[low], prices[high]))
}

fn note_if_unusual(row: &mut CarRow, field: &str, price: f64, usual_fact: Fact, usual: f64) {
    if price.max(usual) > f64::from(UNUSUAL_PRICE_FACTOR) * price.min(usual) {
        let reason = text!(
            row.language,
            "lists-cell-unusual-price",
            usual = usual.to_string()
        );
        row.warnings
            .push(row.fault(field, &price.to_string(), reason));
        row.set(usual_fact.name(), Value::Number(usual));
    }
}

/// The first two words of a car's name that are no year, which are usually its make and its series.
fn name_series(row: &CarRow) -> String {
    let name = normalise_case(&name_of_car(row));
    let is_year = |word: &&str| word.ends_with('款') || word.len() == 4 && word.starts_with("20");
    name.split_whitespace()
        .skip_while(is_year)
        .take_while(|word| !is_year(word))
        .take(2)
        .collect()
}

fn read_positive(row: &CarRow, field: &str) -> Option<f64> {
    match row.get(field)? {
        Value::Number(number) if *number > 0.0 => Some(*number),
        _ => None,
    }
}

fn read_year(row: &CarRow) -> Option<i32> {
    ["first_registered", "manufactured", "model_year"]
        .into_iter()
        .find_map(|field| match row.get(field)? {
            Value::Date(date) => Some(date.year()),
            Value::Number(year) => Some(*year as i32),
            _ => None,
        })
}
