//! Finds how many cars share the sum of a row, and warns if no column settles that.

use tongguan_charges::{Decimal, Money};
use tongguan_language::text;

use super::{RowReader, Stated};
use crate::costs::amount::{format_sum, parse_currency};
use crate::costs::faults::SheetCell;
use crate::costs::rate::{
    Sharing, find_load, names_other_measure, split_off_minimum, split_off_unit,
};
use crate::costs::words::Column;

/// The number of cars that share a sum.
#[derive(Clone, Copy)]
pub(super) struct CarCount<'a> {
    pub(super) cars: u32,
    /// True if a unit leaves no doubt.
    is_stated: bool,
    /// A unit such as 票, which may serve several cars.
    lot: Option<SheetCell<'a>>,
}

impl<'a> RowReader<'a, '_> {
    /// The unit that a cell states, alone or after an amount or a currency.
    fn find_unit(&self, column: Column) -> Option<Stated<'a, &'a str>> {
        let cell = self.cell(column)?;
        let (before, unit) = split_off_unit(split_off_minimum(cell.text).0);

        let is_only_unit = matches!(column, Column::Per | Column::Cars)
            && parse_currency(before, self.language).is_err();
        Some((cell, if is_only_unit { cell.text } else { unit? }))
    }

    /// Counts the cars that share a sum. A unit beats the name of the cost, which may only describe the container.
    pub(super) fn count_cars(&mut self) -> Option<CarCount<'a>> {
        let language = self.language;

        let mut stated = None;
        let mut container = None;
        let mut lot = None;
        let mut is_car_or_truck = false;
        for column in [Column::Amount, Column::Currency, Column::Per, Column::Cars] {
            let Some((cell, unit)) = self.find_unit(column) else {
                continue;
            };
            match Sharing::from_unit(unit) {
                Some(Sharing::Piece) => {}
                Some(Sharing::Open) => container = Some(cell),
                Some(Sharing::Lot) => lot = Some(cell),
                Some(Sharing::CarOrTruck) => is_car_or_truck = true,
                Some(Sharing::Cars(cars)) if *stated.get_or_insert(cars) == cars => {}
                Some(Sharing::Cars(_)) => {
                    return self.refuse(cell, text!(language, "costs-fault-other-count"));
                }
                None => return self.refuse(cell, text!(language, "costs-fault-no-unit")),
            }
        }

        let name = self.cell(Column::Item)?.text;
        let named = match Sharing::from_name(name) {
            Some(Sharing::Cars(cars)) if !names_other_measure(name) => Some(cars),
            _ => None,
        };
        let cars = match (stated.or(is_car_or_truck.then_some(1)).or(named), container) {
            (Some(cars), _) => cars,
            (None, None) => 1,
            (None, Some(cell)) => {
                return self.refuse(cell, text!(language, "costs-fault-how-many-cars"));
            }
        };
        Some(CarCount {
            cars,
            is_stated: stated.is_some() || container.is_some() && cars > 1,
            lot,
        })
    }

    /// Warns if the name, a remark or a vague unit allows another amount for one car.
    pub(super) fn warn_of_other_count(&mut self, sum: Money, count: CarCount<'a>) {
        if count.is_stated || sum.amount.is_zero() {
            return;
        }
        let language = self.language;
        let amount = format_sum(sum, count.cars);

        for cell in self.name_and_remarks().chain(count.lot) {
            let is_lot = count.lot.is_some_and(|lot| lot.heading == cell.heading);
            let reason = match find_load(cell.text).or(is_lot.then_some(Sharing::Open)) {
                _ if count.cars > 1 => text!(
                    language,
                    "costs-doubt-divided",
                    amount = &amount,
                    other = format_sum(sum, 1),
                    cars = count.cars
                ),
                Some(Sharing::Cars(cars)) => text!(
                    language,
                    "costs-doubt-load",
                    amount = &amount,
                    other = format_sum(sum, cars),
                    cars = cars
                ),
                Some(_) => text!(
                    language,
                    "costs-doubt-open-load",
                    amount = &amount,
                    other = format_sum(sum, 4)
                ),
                None if names_other_measure(cell.text) => {
                    let twice = Money {
                        amount: sum.amount * Decimal::TWO,
                        ..sum
                    };
                    text!(
                        language,
                        "costs-doubt-measure",
                        amount = &amount,
                        other = format_sum(twice, 1)
                    )
                }
                None => continue,
            };
            return self.faults.warn(cell, Column::Per, &reason);
        }
    }
}
