//! Finds the rows of a route that would count a cost twice. Such a row is refused if that is certain, and else added with a warning.

use tongguan_charges::{Cost, CostLine, Decimal};
use tongguan_language::text;

use super::amount::format_cost;
use super::faults::Faults;
use super::items::{ItemName, RateName};
use super::kinds::name_without_kinds;
use super::rows::CostRow;
use super::words::{Column, RowKind};

/// True if some car pays both lines, in one stage.
fn are_paid_together(line: &CostLine, other: &CostLine) -> bool {
    let are_equally_narrow = line.is_as_narrow_as(other) && other.is_as_narrow_as(line);
    let is_replaced = line.choice.is_some() && line.choice == other.choice && !are_equally_narrow;

    line.stage == other.stage && !is_replaced && line.may_fit(&other.bodies, &other.drives)
}

/// True for a stated surcharge for other cars than those of the second row. It may have that row's name.
fn is_surcharge_on(row: &CostRow<'_>, other: &CostRow<'_>) -> bool {
    row.kind == Some(RowKind::Surcharge)
        && (row.line.bodies != other.line.bodies || row.line.drives != other.line.drives)
}

/// Refuses a repeated row, and warns of one that may be another variant of the same cost.
pub(super) fn check_alternatives(rows: &[CostRow<'_>], faults: &mut Faults) {
    let language = faults.language;
    let names: Vec<RateName> = rows
        .iter()
        .map(|row| RateName::read(&name_without_kinds(&row.line), row.line.stage))
        .collect();

    for (index, (row, name)) in rows.iter().zip(&names).enumerate() {
        let mut earlier = rows[..index]
            .iter()
            .zip(&names)
            .filter(|(other, _)| are_paid_together(&row.line, &other.line));

        if let Some((twin, _)) = earlier.clone().find(|(other, other_name)| {
            name == *other_name && !is_surcharge_on(row, other) && !is_surcharge_on(other, row)
        }) {
            let reason = text!(language, "costs-fault-repeated-item", line = twin.name.line);
            faults.add_for_cell(row.name, &reason);
        } else if row.kind.is_none()
            && row.line.has_amount()
            && let Some((other, _)) = earlier
                .find(|(other, other_name)| other.line.has_amount() && name.may_exclude(other_name))
        {
            let reason = text!(
                language,
                "costs-doubt-alternative",
                line = other.name.line,
                amount = format_cost(row.line.cost, language),
                other = format_cost(other.line.cost, language)
            );
            faults.warn(row.name, Column::Kind, &reason);
        }
    }
}

/// Checks the rows whose names suggest a total or a whole price.
pub(super) fn check_totals(rows: &[CostRow<'_>], faults: &mut Faults) {
    for (index, row) in rows
        .iter()
        .enumerate()
        .filter(|(_, row)| row.kind.is_none() && row.line.has_amount())
    {
        let total = &row.line;
        let name = ItemName::read(&total.name);
        if !name.is_total() && !name.is_whole_price() {
            continue;
        }

        let above = list_possible_parts(total, &rows[..index]);
        let others = [
            above.clone(),
            list_possible_parts(total, &rows[index + 1..]),
        ]
        .concat();
        let of_stage: Vec<_> = others
            .iter()
            .copied()
            .filter(|line| line.stage == total.stage)
            .collect();
        // "Total freight" beside an insurance is the freight itself.
        if !name.is_whole_price() && of_stage.iter().all(|line| line.is_insurance()) {
            continue;
        }

        // Two legs may cost the same, so a single equal row counts only if the name has no leg of its own.
        let is_own_part = |line: &CostLine| {
            line.stage == total.stage
                && !line.is_insurance()
                && !ItemName::read(&line.name).is_margin()
        };
        let can_be_summed = |parts: &[&CostLine]| match parts {
            [part] => name.is_total_of_freight() && is_own_part(part),
            _ => !parts.is_empty(),
        };
        let is_sum = (0..above.len())
            .map(|first| &above[first..])
            .chain([of_stage.as_slice(), &others])
            .any(|parts| can_be_summed(parts) && is_sum_of(total, parts));
        let has_parts = of_stage.iter().copied().any(is_own_part);

        if is_sum || name.is_total_of_costs() && has_parts {
            faults.add_for_cell(row.name, text!(faults.language, "costs-fault-total"));
        } else {
            let reason = text!(
                faults.language,
                "costs-doubt-total",
                amount = format_cost(total.cost, faults.language)
            );
            faults.warn(row.name, Column::Kind, &reason);
        }
    }
}

fn list_possible_parts<'a>(total: &CostLine, rows: &'a [CostRow<'_>]) -> Vec<&'a CostLine> {
    rows.iter()
        .map(|row| &row.line)
        .filter(|line| line.has_amount() && line.may_fit(&total.bodies, &total.drives))
        .collect()
}

fn is_sum_of(total: &CostLine, parts: &[&CostLine]) -> bool {
    let Cost::Fixed(total) = total.cost else {
        return false;
    };

    let amounts = parts.iter().map(|part| match part.cost {
        Cost::Fixed(sum) if sum.currency == total.currency => Some(sum.amount),
        _ => None,
    });
    amounts
        .sum::<Option<Decimal>>()
        .is_some_and(|sum| sum.round() == total.amount.round())
}
