//! Warns where the name or a remark of a row suggests another amount than its columns give. Nothing here changes a price.

use tongguan_charges::{Cost, CostLine, CostStage};
use tongguan_language::text;

use super::{CostRow, RowReader};
use crate::costs::amount::{WrittenAmount, format_cost, parse_amount};
use crate::costs::faults::SheetCell;
use crate::costs::items::{ItemName, ItemWord};
use crate::costs::kinds::{find_bodies, has_passenger_car, names_drive};
use crate::costs::rate::find_minimum;
use crate::costs::words::Column;
use crate::values::money::to_rough_dollars;
use crate::values::phrases::{contains_any, normalise_case};

impl<'a> RowReader<'a, '_> {
    pub(super) fn name_and_remarks(&self) -> impl Iterator<Item = SheetCell<'a>> + use<'a> {
        self.cell(Column::Item)
            .into_iter()
            .chain(self.table.cells(self.record, Column::Remark))
    }

    /// True if a plus sign, the name or a remark says that the amount comes on top of another.
    pub(super) fn reads_as_extra(&self) -> bool {
        self.cell(Column::Amount)
            .is_some_and(|cell| cell.text.starts_with(['+', '＋']))
            || self
                .name_and_remarks()
                .any(|cell| ItemName::read(cell.text).has(ItemWord::Surcharge))
    }

    pub(super) fn warn_of_last_day_in_remark(&mut self) {
        const WORDS: &str = "有效期|valid until|valid till|valid to|действует до|действует по";

        let mut remarks = self.table.cells(self.record, Column::Remark);
        if self.cell(Column::ValidUntil).is_none()
            && let Some(remark) =
                remarks.find(|cell| contains_any(&normalise_case(cell.text), WORDS))
        {
            self.faults.warn(
                remark,
                Column::ValidUntil,
                text!(self.language, "costs-doubt-last-day"),
            );
        }
    }

    pub(super) fn warn_of_doubts(&mut self, row: &CostRow<'a>, item: &ItemName) {
        let line = &row.line;
        let language = self.language;
        if !line.has_amount() {
            return;
        }
        let amount = &format_cost(line.cost, language);

        if row.kind.is_none() && line.cost.number().is_sign_positive() {
            self.warn_of_kind(row, item, amount);
        }
        if is_unusually_high(line) {
            let reason = text!(language, "costs-doubt-high", amount = amount);
            // The amount may be right, so the column Per lets the prices go on.
            match self.cell(Column::Per).or(self.cell(Column::Cars)) {
                Some(_) => self.faults.remind(row.name, Column::Amount, &reason),
                None => self.faults.warn(row.name, Column::Amount, &reason),
            }
        }

        for cell in self.name_and_remarks() {
            if self.cell(Column::Drive).is_none() && names_drive(cell.text) {
                let reason = text!(language, "costs-doubt-drive", amount = amount);
                self.faults.warn(cell, Column::Drive, &reason);
            }
            if let Some(minimum) = self.find_unused_minimum(line, cell.text) {
                let reason = text!(
                    language,
                    "costs-doubt-minimum",
                    amount = amount,
                    other = self.faults.quote(minimum)
                );
                self.faults.warn(cell, Column::Minimum, &reason);
            }
        }

        // The route decides what a body in the name means.
        if !row.states_bodies && find_bodies(&line.name).is_empty() {
            for remark in self.table.cells(self.record, Column::Remark) {
                if has_passenger_car(&find_bodies(remark.text)) {
                    let reason = text!(language, "costs-doubt-body-all", amount = amount);
                    self.faults.warn(remark, Column::Body, &reason);
                }
            }
        }
    }

    fn warn_of_kind(&mut self, row: &CostRow<'a>, item: &ItemName, amount: &str) {
        let is_surcharge_by_size = item.has(ItemWord::Surcharge)
            && item.has(ItemWord::Condition)
            && !names_drive(row.name.text)
            && !row.states_bodies
            && self.cell(Column::Drive).is_none();
        let option = self
            .name_and_remarks()
            .find(|cell| ItemName::read(cell.text).is_option())
            .or(is_surcharge_by_size.then_some(row.name));

        if item.is_state_charge(row.line.stage) {
            let reason = text!(self.language, "costs-doubt-state-charge", amount = amount);
            self.faults.warn(row.name, Column::Kind, &reason);
        } else if contains_any(
            &normalise_case(row.name.text),
            "discount|优惠|折扣|返利|скидк",
        ) {
            let reason = text!(self.language, "costs-doubt-discount", amount = amount);
            self.faults.warn(row.name, Column::Kind, &reason);
        } else if let Some(cell) = option {
            let reason = text!(self.language, "costs-doubt-option", amount = amount);
            self.faults.warn(cell, Column::Kind, &reason);
        }
    }

    /// The minimum in a name or a remark, if it could raise the line.
    fn find_unused_minimum(&self, line: &CostLine, text: &'a str) -> Option<&'a str> {
        if line.minimum.is_some() || self.cell(Column::Minimum).is_some() {
            return None;
        }

        find_minimum(text).filter(|minimum| {
            match (line.cost, parse_amount(minimum, self.language)) {
                (Cost::Share { .. }, _) => true,
                (Cost::Fixed(sum), Ok(WrittenAmount::Sum(least, currency))) => {
                    least > sum.amount
                        || currency.is_some_and(|written| !written.can_mean(sum.currency))
                }
                (Cost::Fixed(_), _) => false,
            }
        })
    }
}

/// True for a sum for one car that suggests a slipped digit, a wrong currency or a whole shipment.
fn is_unusually_high(line: &CostLine) -> bool {
    const MAX_FREIGHT_DOLLARS: f64 = 15_000.0;
    const MAX_DOLLARS: f64 = 50_000.0;

    let Cost::Fixed(sum) = line.cost else {
        return false;
    };
    let is_for_cars = line.bodies.is_empty() || has_passenger_car(&line.bodies);
    let limit = if line.stage == CostStage::Freight && is_for_cars {
        MAX_FREIGHT_DOLLARS
    } else {
        MAX_DOLLARS
    };

    f64::try_from(sum.amount)
        .ok()
        .and_then(|amount| to_rough_dollars(amount, sum.currency.as_str()))
        .is_some_and(|dollars| dollars > limit)
}
