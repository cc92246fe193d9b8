//! Finds the rows of a route of which a car pays only one: the rates of one cost for different bodies or drives.

use std::collections::HashMap;

use tongguan_charges::{BodyKind, CostStage, DriveKind};
use tongguan_language::text;

use super::amount::format_cost;
use super::faults::Faults;
use super::items::ItemName;
use super::kinds::{find_bodies, name_without_kinds};
use super::rows::CostRow;
use super::words::{Column, RowKind};

/// Gives each row that states no bodies those of its name, or else all, and numbers the costs that have several rates.
pub(super) fn settle_choices(rows: &mut [CostRow<'_>], faults: &mut Faults) {
    let costs = group_rates(rows);

    for rates in &costs {
        read_bodies_from_names(rows, rates);
    }
    number_choices(rows, &costs);
    for row in rows.iter().filter(|row| !row.states_bodies) {
        warn_of_body_in_name(row, rows, faults);
    }
}

/// The indices of the rates of each cost. They have the same stage, and the same name apart from body and drive.
fn group_rates(rows: &[CostRow<'_>]) -> Vec<Vec<usize>> {
    let mut by_name: HashMap<_, Vec<usize>> = HashMap::new();
    let mut costs = Vec::new();

    for (index, row) in rows.iter().enumerate() {
        if row.kind == Some(RowKind::Surcharge) {
            costs.push(vec![index]);
        } else {
            let name = ItemName::read(&name_without_kinds(&row.line)).essential_letters();
            by_name
                .entry((row.line.stage, name))
                .or_default()
                .push(index);
        }
    }
    costs.extend(by_name.into_values());
    costs.sort();
    costs
}

/// A truck, a van or a pickup may also be how the car is moved. It is a body only beside the rate of another body.
fn read_bodies_from_names(rows: &mut [CostRow<'_>], rates: &[usize]) {
    let named: Vec<Vec<BodyKind>> = rates
        .iter()
        .map(|index| match &rows[*index] {
            row if row.states_bodies => row.line.bodies.clone(),
            row => find_bodies(&row.line.name),
        })
        .collect();
    let is_limited = |bodies: &[BodyKind]| !bodies.is_empty() && bodies != BodyKind::ALL;
    let has_passenger_car =
        |bodies: &[BodyKind]| bodies.iter().any(|body| BodyKind::PASSENGER.contains(body));
    // A car that paid both "RoRo saloon" and "RoRo SUV" would certainly pay twice.
    let are_alternatives = named.iter().any(|bodies| has_passenger_car(bodies))
        && named.iter().any(|bodies| *bodies != named[0]);

    for (index, bodies) in rates.iter().zip(&named) {
        let row = &mut rows[*index];
        if row.states_bodies {
            continue;
        }

        let has_other_body = named
            .iter()
            .any(|other| is_limited(other) && other != bodies);
        if is_limited(bodies) && (has_passenger_car(bodies) || has_other_body) {
            row.line.bodies.clone_from(bodies);
            row.line.counts_in_doubt = !are_alternatives;
        } else {
            row.line.bodies = BodyKind::ALL.to_vec();
        }
    }
}

/// Rates with the same name are one choice. So are the remaining rates of a stage, whose names differ in more than the body.
fn number_choices(rows: &mut [CostRow<'_>], costs: &[Vec<usize>]) {
    let mut lone_rates = HashMap::new();

    for (number, rates) in costs.iter().enumerate() {
        if !rates.iter().any(|index| rows[*index].line.is_limited()) {
            continue;
        }

        for index in rates {
            let line = &mut rows[*index].line;
            // A cost such as a battery's test report needs no rate for the other drives.
            line.is_surcharge |= rates.len() == 1 && line.drives != DriveKind::ALL;
            line.choice = Some(if rates.len() > 1 || line.is_surcharge {
                number
            } else {
                *lone_rates
                    .entry((line.stage, line.bodies.len()))
                    .or_insert(number)
            });
        }
    }
}

/// Says which cars pay a row that has a body only in its name. Rates of one cost that each name their body leave no doubt.
fn warn_of_body_in_name(row: &CostRow<'_>, rows: &[CostRow<'_>], faults: &mut Faults) {
    let (line, language) = (&row.line, faults.language);
    if !line.has_amount() || find_bodies(&line.name).is_empty() {
        return;
    }
    let amount = format_cost(line.cost, language);
    let mut other_rates = rows
        .iter()
        .filter(|other| other.line.choice == line.choice && other.line.bodies != line.bodies);

    let reason = if line.bodies == BodyKind::ALL {
        let is_freight_by_body = line.stage == CostStage::Freight
            && rows
                .iter()
                .any(|other| other.line.stage == line.stage && other.line.bodies != BodyKind::ALL);
        if !line.is_surcharge && !is_freight_by_body {
            return;
        }
        text!(language, "costs-doubt-body-all", amount = amount)
    } else if let Some(general) = other_rates
        .clone()
        .find(|other| other.line.bodies == BodyKind::ALL)
    {
        text!(
            language,
            "costs-doubt-body-instead",
            amount = amount,
            other = format_cost(general.line.cost, language),
            line = general.name.line
        )
    } else if !line.counts_in_doubt {
        return;
    } else if line.is_surcharge {
        text!(language, "costs-doubt-body-surcharge", amount = amount)
    } else if let Some(other) = other_rates.next() {
        text!(
            language,
            "costs-doubt-body-rate",
            amount = amount,
            line = other.name.line
        )
    } else {
        text!(language, "costs-doubt-body-all", amount = amount)
    };
    faults.warn(row.name, Column::Body, &reason);
}
