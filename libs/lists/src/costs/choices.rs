//! Finds the rows of a route of which a car pays only one: rates for kinds of body, and other alternatives.

use std::collections::HashMap;
use std::sync::LazyLock;

use tongguan_charges::{BodyKind, CostLine, CostStage};
use tongguan_language::{Language, text};

use super::faults::Faults;
use super::items::ItemName;
use super::rows::Stated;
use super::words::ALL_MARKETS;
use crate::values::phrases::{PhraseMatcher, contains_any, normalise_case};

#[rustfmt::skip]
static BODIES: LazyLock<PhraseMatcher<&[BodyKind]>> = LazyLock::new(|| PhraseMatcher::new([
    (BodyKind::PASSENGER, "passenger car*|乘用车|легков*"),
    (&[BodyKind::Saloon], "sedan*|saloon*|hatchback*|小轿车|小车|轿车|三厢车|两厢车|седан*|хэтчбек*"),
    (&[BodyKind::Suv], "suv|suvs|crossover*|jeep|越野车|越野|внедорожник*|кроссовер*|джип*"),
    (&[BodyKind::Mpv], "mpv|mpvs|minivan*|商务车|минивэн*|минивен*"),
    (&[BodyKind::Pickup], "pickup truck*|pickup*|pick-up|皮卡车|皮卡|пикап*"),
    (&[BodyKind::Van], "van|vans|minibus*|面包车|轻客|фургон*|микроавтобус*"),
    (&[BodyKind::Bus], "bus|buses|coach|客车|大巴|автобус*"),
    (&[BodyKind::Truck], "truck|trucks|lorry|卡车|货车|重卡|грузовик*|грузовой|грузовые"),
    (&[BodyKind::Trailer], "trailer*|semi-trailer*|半挂车|挂车|прицеп*|полуприцеп*"),
    // These mean the transport of any car.
    (&[], "轿车运输车|轿车托运"),
]));

fn find_bodies(text: &str) -> Vec<BodyKind> {
    let named = BODIES.find_meanings(&normalise_case(text)).concat();
    BodyKind::ALL
        .iter()
        .copied()
        .filter(|kind| named.contains(kind))
        .collect()
}

/// Reads a cell of the column of bodies.
pub(super) fn parse_bodies(text: &str, language: Language) -> Result<Vec<BodyKind>, String> {
    if ALL_MARKETS.find(text).is_some() {
        return Ok(BodyKind::ALL.to_vec());
    }

    // "Large SUV" is not every SUV.
    let bodies = find_bodies(text);
    let rest = BODIES.remove(&normalise_case(text));
    let has_other_words = rest
        .split(|letter: char| !letter.is_alphanumeric())
        .any(|word| !["", "and", "or", "和", "或", "и", "или"].contains(&word));
    if bodies.is_empty() || has_other_words {
        return Err(text!(language, "costs-fault-no-body").to_owned());
    }
    Ok(bodies)
}

/// A line's name without its kind of body, which the rates of one cost share.
pub(super) fn name_without_body(line: &CostLine) -> String {
    let name = normalise_case(&line.name);
    if line.bodies == BodyKind::ALL {
        name
    } else {
        BODIES.remove(&name)
    }
}

/// The stage and the letters by which the rates of one cost are recognised.
fn identify_cost(line: &CostLine) -> (CostStage, String) {
    (
        line.stage,
        ItemName::read(&name_without_body(line)).essential_letters(),
    )
}

/// Gives each line that states no bodies those of its name, or else all, and numbers the costs that have a rate for each body.
pub(super) fn settle_bodies(lines: &mut [Stated<'_, CostLine>], faults: &mut Faults) {
    let costs: Vec<_> = lines.iter().map(|(_, line)| identify_cost(line)).collect();
    let named: Vec<Vec<BodyKind>> = lines
        .iter()
        .map(|(_, line)| {
            if line.bodies.is_empty() {
                find_bodies(&line.name)
            } else {
                line.bodies.clone()
            }
        })
        .collect();
    let is_limited = |bodies: &[BodyKind]| !bodies.is_empty() && bodies != BodyKind::ALL;
    let limited: Vec<usize> = (0..lines.len())
        .filter(|index| is_limited(&named[*index]))
        .collect();

    // A truck, a van or a pickup may also be how the car is moved. It is a body only beside another rate of the same cost.
    let is_sure = |index: usize| {
        named[index]
            .iter()
            .any(|kind| BodyKind::PASSENGER.contains(kind))
            || limited
                .iter()
                .any(|other| costs[*other] == costs[index] && named[*other] != named[index])
    };
    let stages_by_body: Vec<CostStage> = limited
        .iter()
        .filter(|index| is_sure(**index))
        .map(|index| costs[*index].0)
        .collect();

    for (index, (cell, line)) in lines
        .iter_mut()
        .enumerate()
        .filter(|(_, (_, line))| line.bodies.is_empty())
    {
        line.bodies = BodyKind::ALL.to_vec();
        if named[index].is_empty() {
            continue;
        }

        if is_sure(index) {
            line.bodies.clone_from(&named[index]);
        } else if line.is_surcharge
            || line.stage == CostStage::Freight && stages_by_body.contains(&line.stage)
        {
            faults.add_for_cell(*cell, text!(faults.language, "costs-fault-which-body"));
        }
    }
    number_choices(lines, &costs);
}

/// Rates with the same name are one choice. So are the remaining rates of a stage, whose names differ in more than the body.
fn number_choices(lines: &mut [Stated<'_, CostLine>], costs: &[(CostStage, String)]) {
    let mut by_cost: HashMap<_, Vec<usize>> = HashMap::new();
    for (index, cost) in costs.iter().enumerate() {
        by_cost.entry(cost).or_default().push(index);
    }

    let mut first_lone_rates = HashMap::new();
    for (index, cost) in costs.iter().enumerate() {
        let rates = &by_cost[cost];
        if rates
            .iter()
            .all(|rate| lines[*rate].1.bodies == BodyKind::ALL)
        {
            continue;
        }

        let (_, line) = &mut lines[index];
        line.choice = Some(if rates.len() > 1 || line.is_surcharge {
            rates[0]
        } else {
            *first_lone_rates
                .entry((line.stage, line.bodies.len()))
                .or_insert(index)
        });
    }
}

/// Refuses a line that one car would pay together with its twin, or with another variant of the same cost.
pub(super) fn check_alternatives(lines: &[Stated<'_, CostLine>], faults: &mut Faults) {
    check_one_kind_of_shipment(lines, faults);

    let mut earlier: HashMap<_, Vec<(u64, &CostLine, ItemName)>> = HashMap::new();

    for (cell, line) in lines {
        let name = ItemName::read(&name_without_body(line));
        let is_paid_with = |other: &CostLine| {
            let is_replaced = line.choice.is_some()
                && line.choice == other.choice
                && line.bodies.len() != other.bodies.len();
            !is_replaced && line.bodies.iter().any(|body| other.is_for(*body))
        };

        let alike = earlier
            .entry((line.stage, name.without_variant(line.stage)))
            .or_default();
        let fault = alike
            .iter()
            .filter(|(_, other, _)| is_paid_with(other))
            .find_map(|(number, other, other_name)| {
                if name == *other_name {
                    return Some(text!(
                        faults.language,
                        "costs-fault-repeated-item",
                        line = *number
                    ));
                }
                (line.has_amount() && other.has_amount() && name.excludes(other_name, line.stage))
                    .then(|| text!(faults.language, "costs-fault-alternative", line = *number))
            });
        match fault {
            Some(reason) => faults.add_for_cell(*cell, &reason),
            None => alike.push((cell.line, line, name)),
        }
    }
}

/// A car is shipped on its wheels or in a container, whatever else the names of the two rates say.
fn check_one_kind_of_shipment(lines: &[Stated<'_, CostLine>], faults: &mut Faults) {
    let find = |words| {
        lines.iter().find(|(_, line)| {
            line.stage == CostStage::Freight
                && line.has_amount()
                && contains_any(&normalise_case(&line.name), words)
        })
    };

    if let Some((rolled_cell, rolled)) = find("roro|ro-ro|ro/ro|滚装|ро-ро")
        && let Some((boxed_cell, boxed)) = find("container|40hq|40hc|20gp|40gp|集装箱|柜|контейнер")
        && rolled_cell.line != boxed_cell.line
        && rolled.bodies.iter().any(|body| boxed.is_for(*body))
    {
        let reason = text!(
            faults.language,
            "costs-fault-alternative",
            line = rolled_cell.line
        );
        faults.add_for_cell(*boxed_cell, &reason);
    }
}
