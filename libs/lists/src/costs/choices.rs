//! Finds the rows of a route of which a car pays only one: the rates of one cost for different bodies or drives.

use std::collections::HashMap;

use tongguan_charges::{BodyKind, Cost, CostLine, CostStage, Decimal, DriveKind};
use tongguan_language::text;

use super::amount::format_cost;
use super::faults::Faults;
use super::items::ItemName;
use super::kinds::{find_bodies, has_passenger_car, name_without_kinds};
use super::rows::CostRow;
use super::words::{Column, RowKind};

/// Gives each row that states no bodies those of its name, or else all, and numbers the costs that have several rates.
pub(super) fn settle_choices(rows: &mut [CostRow<'_>], faults: &mut Faults) {
    let costs = group_rates(rows);

    for rates in &costs {
        read_bodies_from_names(rows, rates);
    }
    number_choices(rows, &costs);
    for row in rows.iter() {
        if !row.states_bodies {
            warn_of_body_in_name(row, rows, faults);
        }
        if row.kind.is_none() {
            warn_of_rate_or_surcharge(row, rows, faults);
        }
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

    let digits = |index: &usize| {
        rows[*index]
            .line
            .name
            .replace(|letter: char| !letter.is_ascii_digit(), "")
    };
    let is_general = |index: &&usize| {
        let line = &rows[**index].line;
        line.drives == DriveKind::ALL
            && (line.bodies == BodyKind::ALL
                || line.bodies.is_empty() && find_bodies(&line.name).is_empty())
    };
    for mut rates in by_name.into_values() {
        // "Leg 1" and "leg 2" are two costs if all cars pay both. Otherwise a number may be a length.
        if rates.iter().filter(is_general).count() > 1 {
            rates.sort_by_cached_key(digits);
            costs.extend(
                rates
                    .chunk_by(|left, right| digits(left) == digits(right))
                    .map(<[usize]>::to_vec),
            );
        } else {
            costs.push(rates);
        }
    }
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
    let has_passenger_rate = named.iter().any(|bodies| has_passenger_car(bodies));

    for (index, bodies) in rates.iter().zip(&named) {
        let row = &mut rows[*index];
        if row.states_bodies {
            continue;
        }

        let has_other_body = named
            .iter()
            .any(|other| is_limited(other) && other != bodies);
        if is_limited(bodies) && (has_passenger_car(bodies) || has_other_body) {
            // A car that paid "RoRo SUV" beside "RoRo" or "RoRo saloon" would certainly pay twice.
            let is_other_carriage =
                names_carriage(&row.line) && named.iter().any(|other| other != bodies);
            let is_alternative = has_passenger_rate
                && !row.line.is_surcharge
                && (has_other_body || is_other_carriage);
            row.line.bodies.clone_from(bodies);
            row.line.counts_in_doubt = !is_alternative;
        } else {
            row.line.bodies = BodyKind::ALL.to_vec();
        }
    }
}

fn names_carriage(line: &CostLine) -> bool {
    !line.is_insurance() && ItemName::read(&name_without_kinds(line)).names_carriage()
}

/// Rates with the same name are one choice. So are the remaining rates of a stage, whose names differ in more than the body.
fn number_choices(rows: &mut [CostRow<'_>], costs: &[Vec<usize>]) {
    let stages_with_carriage: Vec<CostStage> = rows
        .iter()
        .map(|row| &row.line)
        .filter(|line| line.drives == DriveKind::ALL && !line.is_surcharge && names_carriage(line))
        .map(|line| line.stage)
        .collect();

    let mut lone_rates: HashMap<CostStage, Vec<usize>> = HashMap::new();
    for rates in costs {
        if !rates.iter().any(|index| rows[*index].line.is_limited()) {
            continue;
        }

        for index in rates {
            rows[*index].line.choice = Some(rates[0]);
        }
        if let [index] = rates[..] {
            // A battery's test report needs no rate for the other drives, but the only carriage does.
            let line = &mut rows[index].line;
            line.is_surcharge |= line.drives != DriveKind::ALL
                && (stages_with_carriage.contains(&line.stage) || !names_carriage(line));
            if !line.is_surcharge {
                lone_rates.entry(line.stage).or_default().push(index);
            }
        }
    }

    for rates in lone_rates.values() {
        join_lone_rates(rows, rates);
    }
}

/// The rates are one choice if their columns give no car two of them. Otherwise those for equally many kinds are.
fn join_lone_rates(rows: &mut [CostRow<'_>], rates: &[usize]) {
    let are_exclusive = rates.iter().all(|index| {
        let line = &rows[*index].line;
        !line.counts_in_doubt
            && rates.iter().all(|other| {
                other == index || !rows[*other].line.may_fit(&line.bodies, &line.drives)
            })
    });

    let mut first_rates = HashMap::new();
    for index in rates {
        let line = &mut rows[*index].line;
        let breadth = (!are_exclusive).then_some((line.bodies.len(), line.drives.len()));
        line.choice = Some(*first_rates.entry(breadth).or_insert(*index));
    }
}

/// Warns of a rate that reads like a surcharge, and of a second carriage for one drive that counts as a surcharge.
fn warn_of_rate_or_surcharge(row: &CostRow<'_>, rows: &[CostRow<'_>], faults: &mut Faults) {
    let line = &row.line;
    let language = faults.language;
    let has_drive = line.drives != DriveKind::ALL;
    if !(has_drive || row.states_bodies && line.is_limited()) {
        return;
    }

    let amount = format_cost(line.cost, language);
    let general = rows
        .iter()
        .find(|other| other.line.choice == line.choice && !other.line.is_limited());
    let is_much_less = |other: &CostLine| match (line.cost, other.cost) {
        (Cost::Fixed(own), Cost::Fixed(usual)) => {
            own.currency == usual.currency && own.amount * Decimal::TWO <= usual.amount
        }
        _ => false,
    };
    let reason = match general {
        Some(general) if row.reads_as_extra || is_much_less(&general.line) => text!(
            language,
            "costs-doubt-instead",
            amount = amount,
            other = format_cost(general.line.cost, language),
            line = general.name.line
        ),
        None if has_drive && line.is_surcharge && !row.reads_as_extra && names_carriage(line) => {
            text!(language, "costs-doubt-on-top", amount = amount)
        }
        _ => return,
    };
    faults.warn(row.name, Column::Kind, &reason);
}

/// Says which cars pay a row that has a body only in its name. Rates of one cost that each name their body leave no doubt.
fn warn_of_body_in_name(row: &CostRow<'_>, rows: &[CostRow<'_>], faults: &mut Faults) {
    let line = &row.line;
    let language = faults.language;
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
