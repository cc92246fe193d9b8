//! Reads the amount of a row for one car, from the cells of amount, currency, base, unit and minimum.

use tongguan_charges::{Cost, CostBase, CostStage, Currency, Decimal, Money};
use tongguan_language::{Language, text};

use super::{RowReader, Stated};
use crate::costs::amount::{WrittenAmount, WrittenCurrency, parse_amount, parse_currency};
use crate::costs::faults::SheetCell;
use crate::costs::rate::{Sharing, split_off_base, split_off_minimum, split_off_unit};
use crate::costs::words::{BASES, Column};

const SHARE_SIGNS: [char; 3] = ['%', '％', '‰'];

impl<'a> RowReader<'a, '_> {
    pub(super) fn read_cost(&mut self, stage: Option<CostStage>) -> Option<Cost> {
        // Some sheets have the sign of a share in the column of currencies or units.
        let sign = [Column::Currency, Column::Per]
            .into_iter()
            .filter_map(|column| self.cell(column))
            .find(|cell| is_share_sign(cell.text));
        let amount = self.require(Column::Amount, |text, language| {
            let (amount, _) = split_amount(text);
            match sign.filter(|_| !amount.ends_with(SHARE_SIGNS)) {
                Some(sign) => parse_amount(&[amount, sign.text].concat(), language),
                None => parse_amount(amount, language),
            }
        });
        let base = self.read_base();
        let currency = self.read_currency();

        match amount? {
            (cell, WrittenAmount::Percent(percent)) => {
                let factor = base.map_or(Decimal::ONE, |(_, (_, factor))| factor);
                self.read_share(
                    cell,
                    percent * factor,
                    base.map(|(cell, (base, _))| (cell, base)),
                    stage?,
                )
            }
            (cell, WrittenAmount::Sum(amount, written)) => {
                let count = self.count_cars();
                let sum = self.read_sum(cell, amount, written, currency)?;
                self.warn_of_other_count(sum, count?);
                Some(Cost::Fixed(Money {
                    amount: sum.amount / Decimal::from(count?.cars),
                    ..sum
                }))
            }
        }
    }

    /// The base of a share as it is written, in its own column or beside the amount.
    fn find_base(&self) -> Option<Stated<'a, &'a str>> {
        self.cell(Column::Base)
            .map(|cell| (cell, cell.text))
            .or_else(|| {
                let cell = self.cell(Column::Amount)?;
                Some((cell, split_amount(cell.text).1?))
            })
    }

    fn read_base(&mut self) -> Option<Stated<'a, (CostBase, Decimal)>> {
        let (cell, text) = self.find_base()?;
        Some((
            cell,
            self.faults.check(cell, parse_base(text, self.language))?,
        ))
    }

    /// The currency in its own column, or in a unit such as 元/台.
    fn read_currency(&mut self) -> Option<Currency> {
        let language = self.language;
        let parse = |cell: SheetCell<'_>| parse_currency(split_off_unit(cell.text).0, language);

        match self.cell(Column::Currency) {
            Some(cell) if is_share_sign(cell.text) => None,
            Some(cell) => self.faults.check(cell, parse(cell)),
            None => parse(self.cell(Column::Per)?).ok(),
        }
    }

    /// The minimum for one car: in its own column, beside the amount, or in the name of a share.
    pub(super) fn read_minimum(&mut self, cost: Option<Cost>) -> Option<Money> {
        let beside = |column| {
            let cell = self.cell(column)?;
            Some((cell, split_off_minimum(cell.text).1?))
        };
        let stated = self
            .cell(Column::Minimum)
            .map(|cell| (cell, cell.text))
            .or_else(|| beside(Column::Amount));
        let (cell, text) = stated.or_else(|| {
            beside(Column::Item).filter(|_| matches!(cost, Some(Cost::Share { .. })))
        })?;

        let (of_row, cars_of_row) = match cost? {
            Cost::Fixed(sum) => (Some(sum.currency), self.count_cars()?.cars),
            Cost::Share { .. } => (self.read_currency(), 1),
        };
        let (sum, unit) = split_off_unit(text);
        let cars = match unit.map(Sharing::from_unit) {
            None => Some(cars_of_row),
            Some(Some(Sharing::Cars(cars))) => Some(cars),
            Some(Some(Sharing::CarOrTruck)) => Some(1),
            Some(Some(Sharing::Lot)) if stated.is_some() => Some(cars_of_row),
            Some(_) => None,
        };
        if sum == "0" {
            return None;
        }
        if let Ok(WrittenAmount::Sum(amount, written)) = parse_amount(sum, self.language)
            && let Some(currency) = written.map(|written| written.currency).or(of_row)
            && let Some(cars) = cars
            && amount >= Decimal::ZERO
        {
            return (!amount.is_zero()).then(|| Money {
                amount: amount / Decimal::from(cars),
                currency,
            });
        }
        // An unreadable minimum in a name only gets a warning.
        stated?;
        self.refuse(cell, text!(self.language, "costs-fault-no-minimum"))
    }

    pub(super) fn refuse<T>(&mut self, cell: SheetCell<'_>, reason: &str) -> Option<T> {
        self.faults.add_for_cell(cell, reason);
        None
    }

    fn read_share(
        &mut self,
        amount_cell: SheetCell<'_>,
        percent: Decimal,
        base: Option<Stated<'_, CostBase>>,
        stage: CostStage,
    ) -> Option<Cost> {
        let language = self.language;
        let choices = BASES.list(language, |base| stage.bases().contains(&base));

        match base {
            Some((_, base)) if stage.bases().contains(&base) => {
                return Some(Cost::Share { percent, base });
            }
            Some((cell, _)) => {
                let reason = text!(language, "costs-fault-wrong-base", choices = choices);
                self.faults.add_for_cell(cell, &reason);
            }
            None if self.find_base().is_none() => {
                let reason = text!(language, "costs-fault-no-base", choices = choices);
                self.faults.add_for_cell(amount_cell, &reason);
            }
            // The base has a fault of its own.
            None => {}
        }
        None
    }

    fn read_sum(
        &mut self,
        amount_cell: SheetCell<'_>,
        amount: Decimal,
        written: Option<WrittenCurrency>,
        of_line: Option<Currency>,
    ) -> Option<Money> {
        let language = self.language;
        let currency = match (written, of_line) {
            _ if self.find_base().is_some() => {
                Err(text!(language, "costs-fault-no-percent").to_owned())
            }
            _ if !amount.is_zero() && amount.abs() < Decimal::ONE => {
                Err(text!(language, "costs-fault-fraction").to_owned())
            }
            (Some(written), Some(currency)) if !written.can_mean(currency) => Err(text!(
                language,
                "costs-fault-other-currency",
                currency = currency.as_str()
            )),
            (_, Some(currency)) => Ok(currency),
            // The currency has a fault of its own.
            (_, None) if self.cell(Column::Currency).is_some() => return None,
            (Some(written), None) => Ok(written.currency),
            (None, None) => Err(text!(language, "costs-fault-no-currency").to_owned()),
        };

        let currency = self.faults.check(amount_cell, currency)?;
        Some(Money { amount, currency })
    }
}

/// The amount of a cell without its minimum and its unit, and the base that stands beside it.
fn split_amount(text: &str) -> (&str, Option<&str>) {
    split_off_base(split_off_unit(split_off_minimum(text).0).0)
}

fn is_share_sign(text: &str) -> bool {
    text.strip_prefix(SHARE_SIGNS) == Some("")
}

/// Reads a base with its factor. Insurers write `CIF × 110%`.
fn parse_base(text: &str, language: Language) -> Result<(CostBase, Decimal), String> {
    if let Some((base, factor)) = text.split_once(['*', '×', 'x'])
        && let Ok(WrittenAmount::Percent(percent)) = parse_amount(factor, language)
        && percent > Decimal::ZERO
    {
        return Ok((BASES.parse(base, language)?, percent / Decimal::ONE_HUNDRED));
    }
    Ok((BASES.parse(text, language)?, Decimal::ONE))
}
