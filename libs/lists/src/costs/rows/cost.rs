//! Reads the amount of a row for one car, from the cells of amount, currency, base, unit and minimum.

use tongguan_charges::{Cost, CostBase, CostStage, Currency, Decimal, Money};
use tongguan_language::{Language, text};

use super::{RowReader, Stated};
use crate::costs::amount::{WrittenAmount, WrittenCurrency, parse_amount, parse_currency};
use crate::costs::faults::SheetCell;
use crate::costs::rate::{Sharing, names_other_measure, split_off_minimum, split_off_unit};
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
            let (amount, _) = split_off_unit(split_off_minimum(text).0);
            match sign.filter(|_| !amount.ends_with(SHARE_SIGNS)) {
                Some(sign) => parse_amount(&[amount, sign.text].concat(), language),
                None => parse_amount(amount, language),
            }
        });
        let base = self.read(Column::Base, parse_base);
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
                let cars = self.count_cars();
                let sum = self.read_sum(cell, amount, written, currency)?;
                Some(Cost::Fixed(Money {
                    amount: sum.amount / Decimal::from(cars?),
                    ..sum
                }))
            }
        }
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

    /// The unit that a cell states, alone or after an amount or a currency.
    fn find_unit(&self, column: Column) -> Option<Stated<'a, &'a str>> {
        let cell = self.cell(column)?;
        let (before, unit) = split_off_unit(split_off_minimum(cell.text).0);

        let is_only_unit = matches!(column, Column::Per | Column::Cars)
            && parse_currency(before, self.language).is_err();
        Some((cell, if is_only_unit { cell.text } else { unit? }))
    }

    /// The number of cars that share a sum. A unit beats the name of the cost, which may only describe the container.
    fn count_cars(&mut self) -> Option<u32> {
        let language = self.language;

        let mut count = None;
        let mut open_cell = None;
        for column in [Column::Amount, Column::Currency, Column::Per, Column::Cars] {
            let Some((cell, unit)) = self.find_unit(column) else {
                continue;
            };
            match Sharing::from_unit(unit) {
                Some(Sharing::Piece) => {}
                Some(Sharing::Open) => open_cell = Some(cell),
                Some(Sharing::Cars(cars)) if *count.get_or_insert(cars) == cars => {}
                Some(Sharing::Cars(_)) => {
                    return self.refuse(cell, text!(language, "costs-fault-other-count"));
                }
                None => return self.refuse(cell, text!(language, "costs-fault-no-unit")),
            }
        }

        let name = self.cell(Column::Item)?;
        match (count, Sharing::from_name(name.text), open_cell) {
            (None, ..) if names_other_measure(name.text) => {
                self.refuse(name, text!(language, "costs-fault-no-unit"))
            }
            (Some(2..), Some(Sharing::Cars(1)), _) => {
                self.refuse(name, text!(language, "costs-fault-other-count"))
            }
            (Some(cars), ..) | (None, Some(Sharing::Cars(cars)), _) => Some(cars),
            (None, None, None) => Some(1),
            (.., cell) => self.refuse(
                cell.unwrap_or(name),
                text!(language, "costs-fault-how-many-cars"),
            ),
        }
    }

    /// The minimum for one car: in its own column, beside the amount, or in the name of a share.
    pub(super) fn read_minimum(&mut self, cost: Option<Cost>) -> Option<Money> {
        let beside = |column| {
            let cell = self.cell(column)?;
            Some((cell, split_off_minimum(cell.text).1?))
        };
        let (cell, text) = self
            .cell(Column::Minimum)
            .map(|cell| (cell, cell.text))
            .or_else(|| beside(Column::Amount))
            .or_else(|| {
                beside(Column::Item).filter(|_| matches!(cost, Some(Cost::Share { .. })))
            })?;

        let (of_row, cars) = match cost? {
            Cost::Fixed(sum) => (Some(sum.currency), self.count_cars()?),
            Cost::Share { .. } => (self.read_currency(), 1),
        };
        let (sum, unit) = split_off_unit(text);
        if let Ok(WrittenAmount::Sum(amount, written)) = parse_amount(sum, self.language)
            && let Some(currency) = written.map(|written| written.currency).or(of_row)
            && let Some(Sharing::Cars(cars)) =
                unit.map_or(Some(Sharing::Cars(cars)), Sharing::from_unit)
            && amount >= Decimal::ZERO
        {
            return (!amount.is_zero()).then(|| Money {
                amount: amount / Decimal::from(cars),
                currency,
            });
        }
        self.refuse(cell, text!(self.language, "costs-fault-no-minimum"))
    }

    fn refuse<T>(&mut self, cell: SheetCell<'_>, reason: &str) -> Option<T> {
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
            None if self.cell(Column::Base).is_none() => {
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
            _ if self.cell(Column::Base).is_some() => {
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
